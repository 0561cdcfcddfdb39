//! The stops of a story, as the embedding page sees them: the command `go-to-stop`, and the message `current-stop`.

use leptos::prelude::*;
use leptos::wasm_bindgen::JsValue;
use raft_sim_engine::share_link::route::Route;

use crate::state::activity::{END, is_stop_of_story, stop_name};
use crate::state::app_state::Page;
use crate::state::playback::StoryCommand;

/// The viewer's position in its story.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct CurrentStop {
    /// The position at which the viewer waits, or to which it moves.
    position: usize,
    stop_count: usize,
}

impl CurrentStop {
    /// Returns `None` outside the viewer.
    pub fn of(page: Page) -> Option<CurrentStop> {
        page.read(|playback| {
            let reader = playback.reader()?;
            // A run can end before it reaches all stops of its text.
            let stop_count = reader.ending().map_or(reader.walk().stops().len(), |(_, reached)| reached);
            Some(CurrentStop { position: reader.bookmark().position, stop_count })
        })
    }
}

/// Returns the fields of the message `current-stop`.
pub fn message_fields(current: Option<CurrentStop>) -> [(&'static str, JsValue); 2] {
    let Some(CurrentStop { position, stop_count }) = current else {
        return [("stop", JsValue::NULL), ("stops", JsValue::NULL)];
    };
    let stop = if position == END { JsValue::from(stop_name(END)) } else { JsValue::from(position as f64) };
    [("stop", stop), ("stops", JsValue::from(stop_count as f64))]
}

/// Plays the way to a position. A reader who has left the story for an experiment returns to it.
pub fn go_to(page: Page, position: usize) -> Result<(), String> {
    if !page.is_in_viewer() {
        return_to_story(page);
    }

    let current = CurrentStop::of(page).ok_or("go-to-stop: this embed does not show a story in the viewer")?;
    if position != END && position > current.stop_count {
        let last = current.stop_count;
        return Err(format!("go-to-stop: the story has no stop {position}; write a number up to {last}, or \"end\""));
    }

    page.turn(StoryCommand::PlayTo(position));
    Ok(())
}

fn return_to_story(page: Page) {
    let Some(sandbox) = untrack(|| page.activity()).sandbox().cloned() else { return };
    match sandbox.back {
        // The way back has the story without the reader's changes.
        Some(back) if is_stop_of_story(&back) => _ = page.go(Route::clone(&back)),
        _ if page.can_open_in_viewer() => page.open_in_viewer(0),
        _ => {}
    }
}
