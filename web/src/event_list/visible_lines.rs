//! The visible lines of the event list: a limited number around the current moment, and more on demand.
//!
//! Lines come from two sources. The *listed* records are the notable ones of the whole run. The *stored* records also
//! have routine events, but cover only a stretch around the present moment.
//!
//! While the lines change too fast to be read, the list is *brief*: it has only about as many as the panel can show.
//!
//! `history.current(n)` counts the listed records among the run's first `n` records, so it is an index into `listed`.

use std::borrow::Borrow;
use std::cell::Cell;
use std::sync::Arc;

use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_explain::narration::{Weight, line, line_at, own_rule};
use raft_sim_scenario::Scenario;

use crate::drawing::history::main_records;
use crate::host::scheduler;
use crate::signal::*;
use crate::state::page::{EventLine, EventList, Model, Page};
use crate::state::playback::Playback;
use crate::text::{common, setting_text};

/// The number of lines before the present moment. Each additional page adds twice as many.
const PAST_LINES: usize = 60;
const MAX_BRIEF_PAST_LINES: usize = 24;
const PAST_LINES_PER_FUTURE_LINE: usize = 3;

/// The number of records before a note in which its event is searched.
const MAX_NOTE_DISTANCE: usize = 60;

// Estimates for the height of a line, in pixels.
const ONE_ROW_HEIGHT: f64 = 28.0;
const EXTRA_ROW_HEIGHT: f64 = 17.0;
const WIDTH_BESIDE_TEXT: f64 = 110.0;
/// No font has narrower letters on average.
const LETTER_WIDTH: f64 = 5.5;
const MIN_LETTERS_PER_ROW: f64 = 10.0;

/// The size of the panel in pixels, which `view` measures whenever it scrolls to the current line.
pub(super) struct PanelSize {
    pub width: Cell<f64>,
    pub height: Cell<f64>,
}

impl Default for PanelSize {
    fn default() -> Self {
        PanelSize { width: Cell::new(600.0), height: Cell::new(600.0) }
    }
}

/// The shortest real time between two updates of the event list, in microseconds.
const UPDATE_INTERVAL: u64 = 120_000;

/// The real time after which a brief list gets its remaining lines.
const SETTLE_MILLIS: u64 = 2 * UPDATE_INTERVAL / 1_000;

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

impl ListInputs {
    fn of(playback: &Playback, shows_routine: bool) -> ListInputs {
        let past_records = playback.record_count();
        ListInputs {
            version: playback.version(),
            current_line: if shows_routine { past_records } else { playback.history.current(past_records) },
            known_lines: playback.history.listed.len(),
            plays_under_load: playback.is_playing() && playback.world().is_under_heavy_load(),
            stored_records: shows_routine.then(|| (playback.first_record(), playback.all_records().len())),
        }
    }
}

/// The state of the event list between two updates.
#[derive(Default)]
struct ListUpdates {
    /// The inputs of the lines on the screen. [`show_all_lines`] clears them to force an update.
    shown: Cell<Option<ListInputs>>,
    /// The earliest real time of the next throttled update, in microseconds.
    due: Cell<u64>,
    is_brief: Cell<bool>,
    /// The number of additional pages that the user has opened. Playing or opening another run resets it.
    pages: Cell<usize>,
    /// The last seen value of [`Model::opened_runs`].
    opened_runs: Cell<u64>,
}

/// Updates the lines if they have changed. Without `at_once`, this happens only at intervals.
pub fn follow(model: &Model, page: Page, at_once: bool, real_micros: u64) {
    let updates = page.state::<ListUpdates>();
    let is_new_run = updates.opened_runs.replace(model.opened_runs) != model.opened_runs;
    if is_new_run {
        updates.pages.set(0);
    }

    let playback = &model.playback;
    let shows_routine = page.shows_routine_events.get_untracked();
    let inputs = ListInputs::of(playback, shows_routine);
    let is_due = at_once || real_micros >= updates.due.get();
    if !is_due || updates.shown.get() == Some(inputs) {
        return;
    }
    updates.shown.set(Some(inputs));

    // A drag along the time bar and a heavy load replace all lines in each update.
    let may_replace_all = !page.playing.get_untracked() || inputs.plays_under_load;
    // `due` is still one interval after the previous update, so this means "less than 1.5 intervals ago".
    let was_just_updated = real_micros < updates.due.get() + UPDATE_INTERVAL / 2;
    let is_brief = may_replace_all && was_just_updated;
    updates.is_brief.set(is_brief);
    updates.due.set(real_micros + UPDATE_INTERVAL);

    if playback.is_playing() {
        updates.pages.set(0);
    }
    page.event_list.set_if_new(build_list(page, playback, updates, shows_routine));

    if is_brief && !inputs.plays_under_load {
        scheduler::later(SETTLE_MILLIS, move || add_remaining_lines(page, updates));
    }
}

fn build_list(page: Page, playback: &Playback, updates: &ListUpdates, shows_routine: bool) -> EventList {
    let panel = page.state::<PanelSize>();
    let pages = updates.pages.get();
    let max_past = if updates.is_brief.get() {
        let fitting_lines = (panel.height.get() / ONE_ROW_HEIGHT) as usize + 1;
        fitting_lines.min(MAX_BRIEF_PAST_LINES)
    } else {
        PAST_LINES * (2 * pages + 1)
    };

    let mut list = if shows_routine { lines_with_routine(playback, max_past) } else { main_lines(playback, max_past) };
    if updates.is_brief.get() {
        trim_to_panel(&mut list, panel);
    }
    EventList { pages, ..list }
}

/// Removes the lines that the panel cannot show, because the others wrap.
fn trim_to_panel(list: &mut EventList, panel: &PanelSize) {
    let kept_past = count_visible(&list.lines[..list.past], panel);
    if kept_past == list.past {
        return;
    }

    let end = list.past + kept_past / PAST_LINES_PER_FUTURE_LINE;
    list.later |= list.lines.len() > end;
    list.lines.truncate(end);

    list.earlier = true;
    list.lines.drain(..list.past - kept_past);
    list.past = kept_past;
}

/// Estimates how many of the last lines fill the panel.
fn count_visible(lines: &[Arc<EventLine>], panel: &PanelSize) -> usize {
    let letters_per_row = ((panel.width.get() - WIDTH_BESIDE_TEXT) / LETTER_WIDTH).max(MIN_LETTERS_PER_ROW) as usize;

    let mut free_height = panel.height.get();
    for (count, line) in lines.iter().rev().enumerate() {
        if free_height <= 0.0 {
            return count;
        }
        let extra_rows = line.title.len() / letters_per_row + line.detail.len().div_ceil(letters_per_row);
        free_height -= ONE_ROW_HEIGHT + EXTRA_ROW_HEIGHT * extra_rows as f64;
    }
    lines.len()
}

fn main_lines(playback: &Playback, max_past: usize) -> EventList {
    let listed = &playback.history.listed;
    let (past, future) = listed.split_at(playback.history.current(playback.record_count()));

    let past_lines = main_records(past).rev().filter_map(|(index, _)| listed_line(playback, index));
    let future_lines = main_records(future).filter_map(|(index, _)| listed_line(playback, past.len() + index));
    collect_lines(past_lines, future_lines, max_past)
}

/// Returns the lines of all stored records, such as arrivals, disk writes and heartbeats, between listed ones:
///
/// ```text
/// older listed | stored … present … stored | newer listed
/// ```
fn lines_with_routine(playback: &Playback, max_past: usize) -> EventList {
    let stored = playback.all_records();
    let first_stored = playback.first_record();
    let present = playback.record_count() - first_stored;
    let from_stored = |index: usize| line_of_record(playback.scenario(), stored, index, first_stored + index);

    let history = &playback.history;
    let older = 0..history.current(first_stored);
    let newer = history.current(first_stored + stored.len())..history.listed.len();
    let from_listed = |index: usize| listed_line(playback, index);

    let past_lines = (0..present).rev().filter_map(from_stored).chain(older.rev().filter_map(from_listed));
    let future_lines = (present..stored.len()).filter_map(from_stored).chain(newer.filter_map(from_listed));
    collect_lines(past_lines, future_lines, max_past)
}

/// Takes lines from two iterators that both lead away from the present moment.
fn collect_lines(
    past_lines: impl Iterator<Item = EventLine>,
    future_lines: impl Iterator<Item = EventLine>,
    max_past: usize,
) -> EventList {
    // One extra line on each side shows whether there are more.
    let mut lines: Vec<_> = past_lines.take(max_past + 1).map(Arc::new).collect();
    let earlier = lines.len() > max_past;
    lines.truncate(max_past);
    lines.reverse();
    let past = lines.len();

    let max_future = max_past / PAST_LINES_PER_FUTURE_LINE;
    lines.extend(future_lines.take(max_future + 1).map(Arc::new));
    let later = lines.len() > past + max_future;
    lines.truncate(past + max_future);

    EventList { lines, past, earlier, later, pages: 0 }
}

fn listed_line(playback: &Playback, index: usize) -> Option<EventLine> {
    let listed = &playback.history.listed;
    line_of_record(playback.scenario(), listed, index, listed[index].place)
}

/// Returns the line of `records[index]`, if it has its own.
fn line_of_record(
    scenario: &Scenario,
    records: &[impl Borrow<Record>],
    index: usize,
    number_in_run: usize,
) -> Option<EventLine> {
    let record = records[index].borrow();
    let line = line_at(records, index)?;
    let title = match &record.what {
        What::Says(note) if repeats_event(note, record, &records[..index]) => return None,
        What::Changed(set) => setting_text::event_line(set),
        _ => line.text,
    };

    // A program's decisions and crashes get no reason: it may not follow Raft, or may not have stored its state.
    let is_unknown = scenario.programs.are_needed() && matches!(record.what, What::Decided(..) | What::Crashed(_, 0));
    let own_rule = own_rule(record, scenario);
    let section = if own_rule.is_some() { None } else { line.section };
    let reason = if is_unknown { None } else { own_rule.or(line.why) };

    Some(EventLine {
        place: number_in_run,
        event: record.event,
        at: common::stamp(record.at),
        title,
        detail: reason.unwrap_or_default(),
        section,
        is_important: line.weight == Weight::Story,
        note: record.what.is_text() || matches!(record.what, What::Marks(_)),
    })
}

/// Returns true if a note is the very sentence of an event of its moment, as in a run that the search has found.
fn repeats_event(note: &str, note_record: &Record, earlier: &[impl Borrow<Record>]) -> bool {
    // The note about a violation comes only at the end of the run, so a violation matches at any time.
    let can_be_meant = |record: &&Record| record.at == note_record.at || matches!(record.what, What::Violates(_));
    let mut candidates = earlier.iter().rev().take(MAX_NOTE_DISTANCE).map(Borrow::borrow).filter(can_be_meant);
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
