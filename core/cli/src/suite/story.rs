//! The story of a failed run: its events, condensed to those that a reader needs.
//!
//! `events` and `lab::story` write a line for each event. Two lines are *similar* if they have the same [`shape`], as
//! the heartbeats of one leader do. A *stall* is a long end of a run without progress.

use std::collections::{BTreeMap, BTreeSet};

use raft_core::Time;
use raft_sim_explain::export::millis;
use raft_sim_suite::{Record, What};

/// The number of last events that appear even if they change nothing.
const ALWAYS_SHOWN: usize = 4;

/// The maximum number of events in a condensed story. A longer one loses its beginning.
const MAX_LINES: usize = 80;

/// The time without progress from which the end of a run is a stall.
const MIN_STALL: Time = Time::seconds(1);

/// The number of similar events in a stall from which one line stands for all.
const MIN_REPEATS: usize = 3;

/// The log lines of a program in an excerpt, and those of one step.
const EXCERPT_PRINTS: usize = 8;
const EXCERPT_PRINTS_OF_A_STEP: usize = 3;

/// An event of the story.
#[derive(Clone, Default)]
pub struct StoryLine {
    /// The simulated time.
    pub at: Time,
    /// The sentence.
    pub text: String,
    /// The program's own log lines of a step.
    pub printed: Vec<String>,
    /// The text that similar events share. Only steps of programs and retries of clients have one.
    pub shape: Option<String>,
    /// True for an action of the scenario.
    pub is_action: bool,
    /// True for a line that a condensed story leaves out, such as a step that changes nothing.
    pub is_quiet: bool,
    /// True for an action of the scenario, and for a step that applies a command for the first time on its server.
    pub is_progress: bool,
    /// True for a step that the report names, and that each excerpt therefore keeps.
    pub is_key: bool,
}

impl StoryLine {
    /// Returns the line of an action or of a client.
    pub fn of_scenario(Record { at, what }: &Record) -> Option<StoryLine> {
        let line = |text| StoryLine { at: *at, text, ..StoryLine::default() };
        match what {
            What::Act(action) => {
                Some(StoryLine { is_action: true, is_progress: true, ..line(format!("scenario: {}", action.trim())) })
            }
            What::Client { sentence, is_retry } => {
                Some(StoryLine { shape: is_retry.then(|| shape(sentence)), ..line(sentence.clone()) })
            }
            _ => None,
        }
    }

    fn render(&self) -> impl Iterator<Item = String> {
        let printed = self.printed.iter().map(|text| format!("{:>12}      | {text}", ""));
        [format!("{:>12}  {}", millis(self.at), self.text)].into_iter().chain(printed)
    }
}

/// Renders the events of a run. `all` keeps every line.
pub fn story(mut lines: Vec<StoryLine>, all: bool) -> Vec<String> {
    let mut surplus = 0;
    if !all {
        condense(&mut lines);
        surplus = lines.len().saturating_sub(MAX_LINES);
    }

    let earlier = (surplus > 0).then(|| format!("{:>12}  {surplus} earlier lines: --all prints them", "…"));
    earlier.into_iter().chain(lines[surplus..].iter().flat_map(StoryLine::render)).collect()
}

/// Returns a heading and `count` events. It prefers key steps, then the last events, and then actions.
pub fn excerpt(events: &[StoryLine], count: usize) -> Vec<String> {
    let mut lines = events.to_vec();
    condense(&mut lines);
    let total = lines.len();

    let mut ranked: Vec<(usize, StoryLine)> = lines.into_iter().enumerate().collect();
    ranked.sort_by_key(|(index, line)| {
        let age = total - index;
        let is_recent = age <= count / 2;
        (!line.is_key, !is_recent, !line.is_action, age)
    });
    ranked.truncate(count);

    // The best-ranked steps keep their last log lines.
    let mut prints_left = EXCERPT_PRINTS;
    for (_, line) in &mut ranked {
        let kept = line.printed.len().min(EXCERPT_PRINTS_OF_A_STEP).min(prints_left);
        line.printed.drain(..line.printed.len() - kept);
        prints_left -= kept;
    }

    ranked.sort_by_key(|(index, _)| *index);
    let heading = if total > count { format!("The run, {count} of {total} events:") } else { "The run:".into() };
    [heading].into_iter().chain(ranked.iter().flat_map(|(_, line)| line.render())).collect()
}

/// Removes the steps that change nothing, and repetitions.
fn condense(lines: &mut Vec<StoryLine>) {
    for line in lines.iter_mut().rev().take(ALWAYS_SHOWN) {
        line.is_quiet = false;
    }

    // Folding counts quiet lines and changes `is_quiet`, so it must precede their removal.
    fold_stall(lines);
    lines.retain(|line| !line.is_quiet);
    if lines.len() > MAX_LINES {
        keep_last_rounds(lines);
    }
}

/// Shows each event that repeats in a stall once, with its count. This includes steps that change nothing: a message
/// that is rejected again and again explains the stall.
fn fold_stall(lines: &mut [StoryLine]) {
    let last_progress = lines.iter().rposition(|line| line.is_progress).unwrap_or_default();
    let stall = &mut lines[last_progress..];
    let is_long = matches!(stall, [first, .., last] if last.at.since(first.at) >= MIN_STALL);
    if !is_long {
        return;
    }

    let mut similar: BTreeMap<String, Vec<&mut StoryLine>> = BTreeMap::new();
    for line in stall.iter_mut().skip(1) {
        if let Some(shape) = line.shape.clone() {
            similar.entry(shape).or_default().push(line);
        }
    }

    for mut group in similar.into_values().filter(|group| group.len() >= MIN_REPEATS) {
        let Some(last) = group.pop() else { continue };
        last.text += &format!(" [{} more like this since {}]", group.len(), millis(group[0].at));
        last.is_quiet = false;
        for earlier in group {
            earlier.is_quiet = true;
        }
    }
}

/// Keeps only the last of all similar lines.
fn keep_last_rounds(lines: &mut Vec<StoryLine>) {
    let mut later = BTreeSet::new();
    lines.reverse();
    lines.retain(|line| line.shape.clone().is_none_or(|shape| later.insert(shape)));
    lines.reverse();
}

/// Returns a line without its numbers and the content of its lists. The names of servers and clients stay, so
/// `S1: term 3` and `S1: term 4` have the same shape, but `S2: term 3` has another.
pub fn shape(text: &str) -> String {
    let mut shape = String::new();
    let mut previous = ' ';
    let mut list_depth = 0_usize;
    for c in text.chars() {
        match c {
            '[' => list_depth += 1,
            ']' => list_depth = list_depth.saturating_sub(1),
            _ => {}
        }

        let is_number = c.is_ascii_digit() && !matches!(previous, 'S' | 'C');
        if list_depth == 0 && !is_number {
            shape.push(c);
        }
        previous = c;
    }
    shape
}
