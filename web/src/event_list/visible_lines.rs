//! The visible lines of the event list: a limited number around the current moment, and more on demand.

use std::borrow::Borrow;
use std::cell::Cell;
use std::sync::Arc;

use leptos::prelude::*;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_explain::narration::{Weight, line, line_at, own_rule};
use raft_sim_scenario::Scenario;

use crate::dom::scheduler;
use crate::dom::signal::SetIfNew as _;
use crate::drawing::history::main_records;
use crate::state::app_state::{EventLine, EventList, Model, Page};
use crate::state::playback::Playback;
use crate::text::{common, setting_text};

/// The number of lines before the present moment, and after it. Each additional page adds twice as many.
const BEFORE: usize = 60;
const AFTER: usize = 20;
/// The most lines before the present moment during a drag through time. A third as many follow it.
const GLANCE: usize = 24;

/// The height of a line with one row of text, in pixels.
const LOWEST_LINE: f64 = 28.0;

/// The width and height of the panel, in pixels.
pub(super) struct EventListRoom(pub Cell<(f64, f64)>);

impl Default for EventListRoom {
    fn default() -> Self {
        EventListRoom(Cell::new((600.0, 600.0)))
    }
}

/// The shortest real time between two updates of the event list, in microseconds.
const UPDATE_INTERVAL: u64 = 120_000;

/// The inputs of the event list. While they stay equal, so do its lines.
#[derive(Clone, Copy, PartialEq, Eq)]
struct ListInputs {
    version: u64,
    current_line: usize,
    known_lines: usize,
    /// A pause ends the brief list of a heavy load.
    plays_under_load: bool,
    /// The start and the length of the stored records, if routine events are shown. Only stored ones have lines.
    stored_records: Option<(usize, usize)>,
}

/// The state of the event list between two updates.
#[derive(Default)]
struct ListUpdates {
    shown: Cell<Option<ListInputs>>,
    /// The earliest real time of the next throttled update, in microseconds.
    due: Cell<u64>,
    /// True while the list has only the lines that fit into the panel.
    is_brief: Cell<bool>,
    /// The number of additional pages that the user has opened.
    pages: Cell<usize>,
    /// The last seen value of [`Model::opened_runs`].
    opened_runs: Cell<u64>,
}

/// Updates the lines if they have changed. Without `at_once`, this happens only at intervals.
pub fn follow(model: &Model, page: Page, at_once: bool, real: u64) {
    let updates = page.state::<ListUpdates>();
    let is_new_run = updates.opened_runs.replace(model.opened_runs) != model.opened_runs;
    if is_new_run {
        updates.pages.set(0);
    }
    let playback = &model.playback;
    let shows_routine = page.shows_routine_events.get_untracked();
    let records = playback.record_count();
    let plays_under_load = playback.is_playing() && playback.world().is_under_heavy_load();
    let inputs = ListInputs {
        version: playback.version(),
        current_line: if shows_routine { records } else { playback.history.current(records) },
        known_lines: playback.history.listed.len(),
        plays_under_load,
        stored_records: shows_routine.then(|| (playback.first_record(), playback.all_records().len())),
    };
    let is_due = at_once || real >= updates.due.get();
    if !is_due || updates.shown.get() == Some(inputs) {
        return;
    }
    updates.shown.set(Some(inputs));
    // A drag along the bar and a heavy load replace all lines each time. Only the visible ones are built meanwhile.
    let is_fleeting = !page.playing.get_untracked() || plays_under_load;
    let is_brief = is_fleeting && real < updates.due.get() + UPDATE_INTERVAL / 2;
    updates.is_brief.set(is_brief);
    updates.due.set(real + UPDATE_INTERVAL);
    if playback.is_playing() {
        updates.pages.set(0);
    }
    page.event_list.set_if_new(visible_part(page, playback, shows_routine, updates.pages.get(), is_brief));
    if is_brief && !plays_under_load {
        scheduler::later(2 * UPDATE_INTERVAL / 1_000, move || add_remaining_lines(page, updates));
    }
}

/// Returns the lines around the present moment. `pages` is the number of additional pages; `brief` is true while the
/// lines change too fast to be read.
fn visible_part(page: Page, playback: &Playback, shows_routine: bool, pages: usize, brief: bool) -> EventList {
    let times = 2 * pages + 1;
    let (width, height) = page.state::<EventListRoom>().0.get();
    let glance = ((height / LOWEST_LINE) as usize + 1).min(GLANCE);
    let most = if brief { (glance, glance / 3) } else { (BEFORE * times, AFTER * times) };
    let mut lines = if shows_routine { every_step(playback, most) } else { lines(playback, most) };
    if brief {
        keep_filling(&mut lines, width, height);
    }
    EventList { pages, ..lines }
}

/// Removes the lines that a panel of this size cannot show, because the others wrap.
fn keep_filling(list: &mut EventList, width: f64, mut height: f64) {
    // No font has narrower letters on average.
    let per_row = ((width - 110.0) / 5.5).max(10.0) as usize;
    let is_visible = |line: &&Arc<EventLine>| {
        let (rows, has_room) = (line.title.len() / per_row + line.detail.len().div_ceil(per_row), height > 0.0);
        height -= LOWEST_LINE + 17.0 * rows as f64;
        has_room
    };
    let kept = list.lines[..list.past].iter().rev().take_while(is_visible).count();
    if kept < list.past {
        (list.earlier, list.later) = (true, list.later || list.lines.len() > list.past + kept / 3);
        list.lines.truncate(list.past + kept / 3);
        list.lines.drain(..list.past - kept);
        list.past = kept;
    }
}

fn lines(playback: &Playback, most: (usize, usize)) -> EventList {
    let listed = &playback.history.listed;
    let (past, future) = listed.split_at(playback.history.current(playback.record_count()));
    let of = |n: usize| line_of_record(playback.scenario(), listed, n, listed[n].place);
    let before = main_records(past).rev().filter_map(|(n, _)| of(n));
    around(before, main_records(future).filter_map(|(n, _)| of(past.len() + n)), most)
}

/// Returns all events: those of the event list, and near the present moment also arrivals, disk writes and heartbeats.
fn every_step(playback: &Playback, most: (usize, usize)) -> EventList {
    let (first, records, place) = (playback.first_record(), playback.all_records(), playback.record_count());
    let (listed, scenario) = (&playback.history.listed, playback.scenario());
    let of = |n: usize| line_of_record(scenario, listed, n, listed[n].place);
    let here = place - first;
    let kept = |from: usize, to: usize| (from..to).filter_map(|n| line_of_record(scenario, records, n, first + n));
    let older = (0..listed.partition_point(|item| item.place < first)).rev().filter_map(of);
    let newer = (listed.partition_point(|item| item.place < first + records.len())..listed.len()).filter_map(of);
    around(kept(0, here).rev().chain(older), kept(here, records.len()).chain(newer), most)
}

/// Combines the lines before the present moment, the latest first, with those after it.
fn around(
    before: impl Iterator<Item = EventLine>,
    after: impl Iterator<Item = EventLine>,
    (most, least): (usize, usize),
) -> EventList {
    let mut lines: Vec<_> = before.take(most + 1).map(Arc::new).collect();
    let earlier = lines.len() > most;
    lines.truncate(most);
    lines.reverse();
    let past = lines.len();
    lines.extend(after.take(least + 1).map(Arc::new));
    let later = lines.len() > past + least;
    lines.truncate(past + least);
    EventList { lines, past, earlier, later, pages: 0 }
}

/// Returns the line of a record, if it has its own. `place` is the number of the record in the run.
fn line_of_record(scenario: &Scenario, records: &[impl Borrow<Record>], n: usize, place: usize) -> Option<EventLine> {
    let (record, line) = (records[n].borrow(), line_at(records, n)?);
    let title = match &record.what {
        What::Says(note) if repeats_event(note, record, &records[..n]) => return None,
        What::Changed(statement) => setting_text::event_line(statement).unwrap_or(line.text),
        _ => line.text,
    };
    // These reasons are those of Raft. A program may have others, and may not have written its state to disk.
    let is_unknown = scenario.programs.are_needed() && matches!(record.what, What::Decided(..) | What::Crashed(_, 0));
    Some(EventLine {
        place,
        event: record.event,
        at: common::stamp(record.at),
        title,
        detail: own_rule(record, scenario).or(line.why).filter(|_| !is_unknown).unwrap_or_default(),
        section: line.section,
        is_important: line.weight == Weight::Story,
        note: record.what.is_text() || matches!(record.what, What::Marks(_)),
    })
}

/// Returns true if a note is the very sentence of an event of its moment, as in a run that the search has found.
fn repeats_event(note: &str, own: &Record, earlier: &[impl Borrow<Record>]) -> bool {
    // The note about a violation waits for the end of its run.
    let can_be_meant = |record: &&Record| record.at == own.at || matches!(record.what, What::Violates(_));
    let mut candidates = earlier.iter().rev().take(BEFORE).map(Borrow::borrow).filter(can_be_meant);
    candidates.any(|record| !record.what.is_text() && line(record).text.as_str() == note)
}

/// Adds the remaining lines if the reader has stayed at this moment.
fn add_remaining_lines(page: Page, updates: &ListUpdates) {
    if updates.is_brief.get() && scheduler::clock() >= updates.due.get() {
        show_all_lines(page, updates);
    }
}

/// Shows more lines on both sides, until time runs again.
pub fn more_lines(page: Page) {
    let updates = page.state::<ListUpdates>();
    updates.pages.set(updates.pages.get() + 1);
    show_all_lines(page, updates);
}

/// Forces an update that is not brief.
fn show_all_lines(page: Page, updates: &ListUpdates) {
    updates.shown.set(None);
    updates.due.set(0);
    page.refresh();
}
