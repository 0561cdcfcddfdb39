//! The visible lines of the story: a limited number around the current moment, and more on demand.

use std::borrow::Borrow;
use std::cell::Cell;
use std::sync::Arc;

use leptos::prelude::*;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_explain::narration::{Weight, line_at, own_rule};
use raft_sim_scenario::Scenario;

use crate::dom::scheduler;
use crate::dom::signal::SetIfNew as _;
use crate::drawing::history::{StoryRecord, told};
use crate::state::app_state::{Model, Page, Story, StoryLine};
use crate::state::playback::Playback;
use crate::text::common;

/// The number of lines before the present moment, and after it. Each additional page adds twice as many.
const BEFORE: usize = 60;
const AFTER: usize = 20;
/// The most lines before the present moment during a drag through time. A third as many follow it.
const GLANCE: usize = 24;

/// The height of a line with one row of text, in pixels.
const LOWEST_LINE: f64 = 28.0;

/// The width and height of the panel, in pixels.
pub(super) struct StoryRoom(pub Cell<(f64, f64)>);

impl Default for StoryRoom {
    fn default() -> Self {
        StoryRoom(Cell::new((600.0, 600.0)))
    }
}

/// The shortest real time between two updates of the story, in microseconds.
const STORY: u64 = 120_000;

/// Updates the lines if they have changed. Without `now`, this happens only at intervals.
pub fn follow(model: &mut Model, page: Page, now: bool, real: u64) {
    let (playback, every) = (&model.playback, page.every.get_untracked());
    let place = if every { playback.place() } else { playback.history.current(playback.place()) };
    // Small steps have lines only as far as their records are stored.
    let stored = every.then(|| (playback.first_record(), playback.all_records().len()));
    let key = Some((playback.version(), place, playback.history.story.len(), stored));
    if key == model.story_shown || !now && real < model.story_due {
        return;
    }
    model.story_shown = key;
    // During a drag along the bar only the visible lines are updated, and the others after it.
    model.story_brief = !page.playing.get_untracked() && real < model.story_due + STORY / 2;
    model.story_due = real + STORY;
    if playback.playing {
        model.story_pages = 0;
    }
    page.story.set_if_new(tell(page, playback, every, model.story_pages, model.story_brief));
    if model.story_brief {
        scheduler::later(2 * STORY / 1_000, move || tell_whole(page));
    }
}

/// Returns the lines around the present moment. `pages` is the number of additional pages; `brief` is true while the
/// reader drags through time.
fn tell(page: Page, playback: &Playback, every: bool, pages: usize, brief: bool) -> Story {
    let times = 2 * pages + 1;
    let (width, height) = page.state::<StoryRoom>().0.get();
    let glance = ((height / LOWEST_LINE) as usize + 1).min(GLANCE);
    let most = if brief { (glance, glance / 3) } else { (BEFORE * times, AFTER * times) };
    let mut lines = if every { every_step(playback, most) } else { lines(playback, most) };
    if brief {
        keep_filling(&mut lines, width, height);
    }
    Story { pages, ..lines }
}

/// Removes the lines that a panel of this size cannot show, because the others wrap.
fn keep_filling(story: &mut Story, width: f64, mut height: f64) {
    // No font has narrower letters on average.
    let per_row = ((width - 110.0) / 5.5).max(10.0) as usize;
    let is_visible = |line: &&Arc<StoryLine>| {
        let (rows, has_room) = (line.title.len() / per_row + line.detail.len().div_ceil(per_row), height > 0.0);
        height -= LOWEST_LINE + 17.0 * rows as f64;
        has_room
    };
    let kept = story.lines[..story.past].iter().rev().take_while(is_visible).count();
    if kept < story.past {
        (story.earlier, story.later) = (true, story.later || story.lines.len() > story.past + kept / 3);
        story.lines.truncate(story.past + kept / 3);
        story.lines.drain(..story.past - kept);
        story.past = kept;
    }
}

fn lines(playback: &Playback, most: (usize, usize)) -> Story {
    let story = &playback.history.story;
    let (past, future) = story.split_at(playback.history.current(playback.place()));
    let of = |items: &[StoryRecord], n: usize| told_line(playback.scenario(), items, n, items[n].place);
    let before = told(past).rev().filter_map(|(n, _)| of(past, n));
    around(before, told(future).filter_map(|(n, _)| of(future, n)), most)
}

/// Returns all events: those of the story, and near the present moment also arrivals, disk writes and heartbeats.
fn every_step(playback: &Playback, most: (usize, usize)) -> Story {
    let (first, records, place) = (playback.first_record(), playback.all_records(), playback.place());
    let (story, scenario) = (&playback.history.story, playback.scenario());
    let of = |n: usize| told_line(scenario, story, n, story[n].place);
    let here = place - first;
    let kept = |from: usize, to: usize| (from..to).filter_map(|n| told_line(scenario, records, n, first + n));
    let older = (0..story.partition_point(|item| item.place < first)).rev().filter_map(of);
    let newer = (story.partition_point(|item| item.place < first + records.len())..story.len()).filter_map(of);
    around(kept(0, here).rev().chain(older), kept(here, records.len()).chain(newer), most)
}

/// Combines the lines before the present moment, the latest first, with those after it.
fn around(
    before: impl Iterator<Item = StoryLine>,
    after: impl Iterator<Item = StoryLine>,
    (most, least): (usize, usize),
) -> Story {
    let mut lines: Vec<_> = before.take(most + 1).map(Arc::new).collect();
    let earlier = lines.len() > most;
    lines.truncate(most);
    lines.reverse();
    let past = lines.len();
    lines.extend(after.take(least + 1).map(Arc::new));
    let later = lines.len() > past + least;
    lines.truncate(past + least);
    Story { lines, past, earlier, later, pages: 0 }
}

/// Returns the line of a record, if it has its own. `place` is the number of the record in the run.
fn told_line(scenario: &Scenario, records: &[impl Borrow<Record>], n: usize, place: usize) -> Option<StoryLine> {
    let (record, line) = (records[n].borrow(), line_at(records, n)?);
    // These reasons are those of Raft. A program may have others, and may not have written its state to disk.
    let is_unknown = scenario.programs.are_needed() && matches!(record.what, What::Decided(..) | What::Crashed(_, 0));
    Some(StoryLine {
        place,
        event: record.event,
        at: common::stamp(record.at),
        title: line.text,
        detail: own_rule(record, scenario).or(line.why).filter(|_| !is_unknown).unwrap_or_default(),
        section: line.section,
        big: line.weight == Weight::Story,
        note: record.what.is_text() || matches!(record.what, What::Marks(_)),
    })
}

/// Adds the remaining lines if the reader has stayed at this moment.
fn tell_whole(page: Page) {
    let owed = page.try_update(|model| {
        let owed = model.story_brief && scheduler::clock() >= model.story_due;
        if owed {
            tell_anew(model);
        }
        owed
    });
    if owed == Some(true) {
        page.refresh(true);
    }
}

/// Shows more lines on both sides, until time runs again.
pub fn more_lines(page: Page) {
    page.update(|model| {
        model.story_pages += 1;
        tell_anew(model);
    });
    page.refresh(true);
}

/// Requests all lines with the next picture.
fn tell_anew(model: &mut Model) {
    (model.story_shown, model.story_due) = (None, 0);
}
