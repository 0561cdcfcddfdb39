//! The stops of a story or a lesson, as the embedding page sees them: the commands `go-to-stop` and `seek`,
//! and the message `current-stop`.

use std::sync::Arc;

use raft_core::Time;
use raft_sim_engine::share_link::route::{Place, Route};

use crate::signal::*;
use crate::state::learning::open_lesson::OpenLesson;
use crate::state::page::Page;
use crate::state::place::activity::{END, is_stop_of_story};
use crate::state::playback::StoryCommand;

/// The viewer's position in its story.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct CurrentStop {
    /// The position at which the viewer waits, or to which it moves.
    pub position: usize,
    /// The number of stops.
    pub stop_count: usize,
}

impl CurrentStop {
    /// Returns `None` outside the viewer and lessons.
    pub fn of(page: Page) -> Option<CurrentStop> {
        if let Some(lesson) = page.lesson.get_untracked() {
            // A detour stays at the stop of its choice.
            let index = lesson.detour.as_deref().map_or(lesson.stop_index, |(choice, _)| *choice);
            let stop_count = lesson.script.stops().len();
            return Some(CurrentStop { position: stop_count.min(index + 1), stop_count });
        }

        page.read(|playback| {
            let reader = playback.reader()?;
            // A run can end before it reaches all stops of its text.
            let stop_count = reader.ending().map_or(reader.walk().stops().len(), |(_, reached)| reached);
            Some(CurrentStop { position: reader.bookmark().position, stop_count })
        })
    }
}

/// Plays the way to a position. A reader who has left the story for an experiment returns to it.
pub fn go_to(page: Page, position: usize) -> Result<(), String> {
    if CurrentStop::of(page).is_none() {
        return_to_story(page);
    }

    let current = CurrentStop::of(page).ok_or("go-to-stop: this embed does not show a story in the viewer")?;
    if position != END && position > current.stop_count {
        let last = current.stop_count;
        return Err(format!("go-to-stop: the story has no stop {position}; write a number up to {last}, or \"end\""));
    }

    match page.lesson.get_untracked() {
        Some(lesson) => {
            let main_line = OpenLesson { detour: None, ..lesson };
            page.go(main_line.at(position.clamp(1, current.stop_count) - 1, None).route());
        }
        None => _ = page.turn(StoryCommand::PlayTo(position)),
    }
    Ok(())
}

/// Goes to a time. An inline embed stays inline, so a lesson goes to its last stop up to then.
pub fn seek(page: Page, time: Time) {
    match page.lesson.get_untracked() {
        Some(lesson) if page.embed_options.is_inline => {
            let run = &lesson.stop().run;
            let mut own_stops = lesson.stops().iter().enumerate().filter(|(_, stop)| Arc::ptr_eq(&stop.run, run));
            let first = own_stops.next().map_or(0, |(index, _)| index);
            let index = own_stops.rfind(|(_, stop)| stop.at <= time).map_or(first, |(index, _)| index);
            if index != lesson.stop_index {
                page.go(lesson.at(index, None).route());
            }
        }
        None if page.embed_options.is_inline && page.is_in_viewer() => _ = page.turn(StoryCommand::Seek(time)),
        _ => page.seek(time),
    }
}

fn return_to_story(page: Page) {
    let Some(sandbox) = untrack(|| page.activity()).sandbox().cloned() else { return };
    match sandbox.back {
        // The way back has the story without the reader's changes.
        Some(back) if is_stop_of_story(&back) || matches!(back.place, Place::Lesson(_) | Place::Text(_)) => {
            _ = page.go(Route::clone(&back))
        }
        _ if page.can_open_in_viewer() => page.open_in_viewer(0),
        _ => {}
    }
}
