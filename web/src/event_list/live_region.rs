//! The announcements for screen readers: the effect of a step, and the news while the run plays.

use std::cell::Cell;

use raft_sim_explain::narration::line_at;
use raft_sim_scenario::text::Text;

use crate::drawing::history::main_records;
use crate::signal::*;
use crate::state::page::{Model, Page};
use crate::state::playback::Playback;
use crate::text::common;

/// The most lines of the event list in the announcement of a step.
const MAX_LINES_OF_STEP: usize = 4;

/// The shortest real time between two announcements during play, in microseconds.
const ANNOUNCEMENT_INTERVAL: u64 = 1_500_000;

/// Announces the events of a step. In an exam, it announces only the time, because the events explain the run.
pub fn say_step(page: Page) {
    page.announcement.set(if page.embed_options.exam {
        Text::verbatim(common::moment(page.now()))
    } else {
        page.read(describe_last_event)
    });
}

fn describe_last_event(playback: &Playback) -> Text {
    let event = playback.world().events();
    let records = playback.records();
    let first_of_event = records.iter().rposition(|record| record.event != event).map_or(0, |earlier| earlier + 1);
    let records = &records[first_of_event..];
    let mut lines: Vec<_> = (0..records.len()).filter_map(|index| line_at(records, index)).collect();

    // Only the most important lines are announced: a server's answer, but not the arrival of the request.
    let Some(max_weight) = lines.iter().map(|line| line.weight).max() else { return common::quiet(playback.now()) };
    lines.retain(|line| line.weight == max_weight);

    let omitted = lines.len().saturating_sub(MAX_LINES_OF_STEP);
    common::and_more(Text::sentences(lines.into_iter().take(MAX_LINES_OF_STEP).map(|line| line.text)), omitted)
}

/// The state between two announcements.
#[derive(Default)]
struct Announcer {
    /// The number of past lines of the event list at the last announcement.
    announced_lines: Cell<usize>,
    /// The value of [`Model::opened_runs`] at that time.
    opened_runs: Cell<u64>,
    /// The value of [`Model::changes`] at that time.
    changes: Cell<u64>,
    /// The earliest real time of the next announcement during play, in microseconds.
    due: Cell<u64>,
}

/// Announces new lines of the event list: the effect of the user's action at once, and other events at intervals.
///
/// `at_once` is true for a refresh that is not throttled. It skips the interval only while the run is paused.
pub fn follow(model: &Model, page: Page, at_once: bool, real_micros: u64) {
    let announcer = page.state::<Announcer>();
    let playback = &model.playback;
    let past_lines = playback.history.current(playback.record_count());

    let is_new_run = announcer.opened_runs.get() != model.opened_runs;
    let has_moved = is_new_run || announcer.announced_lines.get() != past_lines;
    let follows_action = announcer.changes.get() != model.changes;
    let is_due = follows_action || real_micros >= announcer.due.get() || (at_once && !playback.is_playing());
    if !has_moved || !is_due {
        return;
    }

    let announced_lines = announcer.announced_lines.replace(past_lines);
    announcer.opened_runs.set(model.opened_runs);
    announcer.changes.set(model.changes);
    announcer.due.set(real_micros + ANNOUNCEMENT_INTERVAL);

    // The lines with which a run opens are no news.
    if is_new_run {
        return;
    }
    // An exam, a lesson, a level and the viewer announce no events, and only describe the picture.
    if page.embed_options.exam || playback.is_staged() || playback.reader().is_some() {
        return;
    }
    if let Some(news) = news(playback, announced_lines) {
        page.announcement.set_if_new(news);
    }
}

/// Returns the newest line of the event list since the last announcement, and the number of other new lines.
fn news(playback: &Playback, announced_lines: usize) -> Option<Text> {
    let past_lines = playback.history.current(playback.record_count());

    // After a step back, no line is new, so the latest one of the whole past is announced alone.
    let has_advanced = announced_lines < past_lines;
    let first_line = if has_advanced { announced_lines } else { 0 };
    let listed = playback.history.listed.get(first_line..past_lines)?;

    let mut records = main_records(listed);
    let (newest_index, _) = records.next_back()?;
    let newest = line_at(listed, newest_index)?.text;
    let omitted = if has_advanced { records.count() } else { 0 };
    Some(common::and_more(newest, omitted))
}
