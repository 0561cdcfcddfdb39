//! The `set` lines that do not set what they seem to.
//!
//! A scenario no longer shows how a value was written, so this file reads the text. A *long form* such as
//! `set fsync 1ms..5ms rarely 1s` stands for several settings, and a later `set fsync 1ms` replaces only the first.
//! The others are its *leftovers*.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_scenario::document::lines_of_runs;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Change, read};

use super::LineWarning;

/// The first words of a step.
const TRIGGERS: [&str; 3] = ["at", "after", "when"];

/// The statements whose text can contain the word `set`.
const TEXTS: [&str; 5] = ["note", "stop", "mark", "ask", "because"];

/// A `set` statement.
struct SetLine<'a> {
    number: u32,
    /// The number of triggers up to this line.
    step: usize,
    /// The word after `on`; `None` for the whole cluster.
    scope: Option<&'a str>,
    changes: Vec<Change>,
}

pub(super) fn warnings(source: &str) -> Vec<LineWarning> {
    let mut warnings: Vec<LineWarning> = Vec::new();
    for run in lines_of_runs(source) {
        let lines = set_lines(&run);
        for (position, line) in lines.iter().enumerate() {
            // The runs of a lesson share most of their lines.
            if warnings.iter().all(|warning| warning.line != line.number) {
                warnings.extend(leftover(&lines, position).map(|text| LineWarning { line: line.number, text }));
            }
        }
    }
    warnings
}

/// Returns the statements of a run about disks and latencies.
fn set_lines(run: &[(u32, String)]) -> Vec<SetLine<'_>> {
    let mut lines = Vec::new();
    let mut step = 0;
    for (number, line) in run {
        let words: Vec<&str> = line.split_whitespace().take_while(|word| !word.starts_with('#')).collect();
        let starts_step = words.first().is_some_and(|word| TRIGGERS.contains(word));
        step += usize::from(starts_step);

        let Some(start) = words.iter().position(|word| word.eq_ignore_ascii_case("set")) else { continue };
        let is_statement = start == 0 || starts_step && !words[..start].iter().any(|word| TEXTS.contains(word));
        let mut parts = words[start + 1..].split(|word| *word == "on");
        let words = parts.next().unwrap_or_default();
        let scope = parts.next().and_then(|scope| scope.first().copied());

        let is_relevant = |name: &&str| ["fsync", "latency"].iter().any(|start| name.starts_with(start));
        if is_statement
            && words.first().is_some_and(is_relevant)
            && let Ok(parsed) = read(&format!("raft 1\nset {}\n", words.join(" ")))
        {
            let changes = parsed.scenario.settings.into_iter().map(|set| set.change).collect();
            lines.push(SetLine { number: *number, step, scope, changes });
        }
    }
    lines
}

impl SetLine<'_> {
    fn change_of(&self, setting: &str) -> Option<&Change> {
        self.changes.iter().find(|change| change.name() == setting)
    }
}

/// Returns a warning if the line at a position seems to replace a long form, and leaves a part of it.
fn leftover(lines: &[SetLine<'_>], position: usize) -> Option<Text> {
    let line = &lines[position];
    let (base, extras): (Time, &[&str]) = match line.changes.first()? {
        Change::Fsync(time) => (*time, &["fsync-jitter", "fsync-slow"]),
        Change::Latency(range) => (range.start, &["latency-slow"]),
        _ => return None,
    };

    extras.iter().find_map(|setting| {
        // A line for the same server or link overrides one for all, in any order.
        let until_next_step = &lines[..lines.partition_point(|other| other.step <= line.step)];
        let last_for = |scope| {
            let mut setters = until_next_step.iter().filter(|other| other.change_of(setting).is_some());
            setters.rfind(|other| other.scope == scope)
        };
        let origin = last_for(line.scope).or_else(|| last_for(None))?;
        if origin.number >= line.number || origin.changes.len() == 1 {
            return None;
        }

        let longest = match *origin.change_of(setting)? {
            Change::FsyncJitter(jitter @ Time(1..)) => base + jitter,
            Change::FsyncSlow(slow @ Time(1..)) | Change::LatencySlow(slow @ Time(1..)) => slow,
            _ => return None,
        };
        let scope = line.scope.map(|scope| format!(" on {scope}")).unwrap_or_default();
        Some(text!(
            "a part of line {line} still applies, so the time can be up to {time}: add \"{right}\"",
            line = origin.number,
            time = Text::verbatim(longest),
            right = Text::verbatim(format!("set {setting} 0ms{scope}"))
        ))
    })
}
