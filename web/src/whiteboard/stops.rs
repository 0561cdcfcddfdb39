//! The stops that the strip lists, and the one whose caption is in the field.
//!
//! Each caption is listed with the moment after its step. The session's editor knows that moment for a `stop`. For a
//! note, this module replays the story itself.

use std::sync::Arc;

use raft_core::Time;
use raft_sim_classroom::whiteboard::Thumbnail;
use raft_sim_explain::storyboard::{Line, Walk};
use raft_sim_scenario::Scenario;

use super::caption::Caption;
use super::{draft, session};
use crate::signal::*;
use crate::state::page::Page;
use crate::state::playback::Playback;

/// A caption with its moment.
#[derive(Clone, PartialEq)]
pub struct ListedStop {
    pub caption: Caption,
    pub line: Line,
    /// The number of events after its step; `None` if the story does not get there.
    pub event: Option<u64>,
    pub thumbnail: Thumbnail,
}

/// A stop that the author has clicked. The moment alone cannot tell which: a step can have several captions, and a
/// stop that the story does not reach has none.
#[derive(Clone, Copy, PartialEq)]
struct Choice {
    line: Line,
    /// The choice holds while the run stays at this position.
    made_at: Position,
}

#[derive(Clone, Copy, PartialEq)]
struct Position {
    now: Time,
    events: u64,
    captions: usize,
}

impl Position {
    fn of(playback: &Playback) -> Position {
        Position { now: playback.now(), events: playback.world().events(), captions: Caption::all(playback).len() }
    }
}

/// The moment after a step.
#[derive(Clone, PartialEq)]
struct StepEnd {
    event: u64,
    thumbnail: Thumbnail,
}

#[derive(Default)]
struct Stops {
    listed: RwSignal<Vec<ListedStop>>,
    choice: RwSignal<Option<Choice>>,
}

/// Returns the stops in their order, and subscribes to them.
pub fn listed(page: Page) -> Vec<ListedStop> {
    page.state::<Stops>().listed.get()
}

/// Keeps the list in step with the story, while the current owner exists.
pub fn follow(page: Page) {
    page.state::<Stops>().choice.set(None);
    let captions = Memo::new(move |_| {
        page.version.track();
        page.read(Caption::all)
    });

    // The editor replays only up to its last `stop`, so notes need their own replay. Its story ends at the last note,
    // so that a later action leaves this memo equal and causes no replay.
    let up_to_notes = Memo::new(move |_| {
        page.version.track();
        let last_note = captions.get().iter().rfind(|caption| matches!(caption, Caption::Note(..)))?.line()?;
        let mut scenario = Scenario::clone(&page.scenario());
        scenario.steps.truncate(last_note.step + 1);
        Some(scenario.with_look_of(&page.scenario()).into())
    });
    let step_ends = Memo::new(move |_| up_to_notes.get().as_ref().map(replay_steps).unwrap_or_default());

    react(move || {
        let stops = captions.get().into_iter().filter_map(|caption| locate(page, caption, step_ends)).collect();
        page.state::<Stops>().listed.set_if_new(stops);
    });
}

/// Finds the moment of a caption, and subscribes to it.
fn locate(page: Page, caption: Caption, step_ends: Memo<Vec<StepEnd>>) -> Option<ListedStop> {
    let line = caption.line()?;
    let end = match caption {
        Caption::Note(..) => step_ends.with(|ends| ends.get(line.step).cloned()),
        _ => session::read(page, |session| {
            let stop = session.editor.strip().stops.iter().find(|stop| stop.step == line.step)?;
            Some(StepEnd { event: stop.event?, thumbnail: stop.thumbnail.clone() })
        }),
    };

    Some(match end {
        Some(StepEnd { event, thumbnail }) => ListedStop { caption, line, event: Some(event), thumbnail },
        None => ListedStop { caption, line, event: None, thumbnail: Thumbnail::default() },
    })
}

/// Returns the end of each step that a story reaches.
fn replay_steps(story: &Arc<Scenario>) -> Vec<StepEnd> {
    let mut walk = Walk::from_start(story);
    let mut ends = Vec::new();
    while ends.len() < story.steps.len() && walk.next().is_some() {
        if walk.steps_done() > ends.len() {
            let thumbnail = Thumbnail::of(walk.world(), story.labels.first_index());
            ends.push(StepEnd { event: walk.world().events(), thumbnail });
        }
    }
    ends
}

/// Returns the caption of the present moment, and subscribes to it.
pub fn current(page: Page) -> Caption {
    let choice = page.state::<Stops>().choice.get();
    let found = page.watch(|playback| match choice {
        Some(choice) if choice.made_at == Position::of(playback) => {
            Caption::all(playback).into_iter().find(|caption| caption.line() == Some(choice.line))
        }
        _ => {
            let step = playback.step_with_text_here()?;
            Caption::all(playback).into_iter().find(|caption| caption.line().is_some_and(|line| line.step == step))
        }
    });
    found.unwrap_or(Caption::New)
}

/// Returns the next stop that the run reaches, or the one before, and subscribes to it.
pub(super) fn neighbour(page: Page, is_forward: bool) -> Option<ListedStop> {
    let events = Some(page.watch(|playback| playback.world().events()));
    let mut reached = listed(page).into_iter().filter(|stop| stop.event.is_some());
    match (current(page).line(), is_forward) {
        (Some(line), true) => reached.find(|stop| stop.line > line),
        (Some(line), false) => reached.rfind(|stop| stop.line < line),
        (None, true) => reached.find(|stop| stop.event > events),
        (None, false) => reached.rfind(|stop| stop.event <= events),
    }
}

/// Goes to a stop. If the story does not reach it, the sandbox still lets its author edit the caption.
pub fn show(page: Page, stop: &ListedStop) {
    if let Some(event) = stop.event {
        draft::close(page);
        page.hide_menu();
        page.change(|playback| {
            playback.seek_event(event);
            if !playback.open_kept_card() {
                playback.forget_card();
            }
        });
    }

    // Only the sandbox records a choice: on the whiteboard, `Caption::keep` edits the stop of the present moment.
    if !page.read(Playback::is_by_hand) {
        page.pause();
        page.state::<Stops>().choice.set(Some(Choice { line: stop.line, made_at: page.read(Position::of) }));
    }
}
