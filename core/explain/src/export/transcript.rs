//! The output of `raftlab run`, with one line for each fact.

use alloc::format;
use alloc::string::String;

use raft_core::Time;
use raft_sim_engine::world::event_log::Record;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::text::Text;

use super::Excerpt;
use crate::narration::{Weight, line_at};

/// Returns the records of a part in words. `all` includes routine events such as heartbeats.
pub fn transcript(excerpt: &Excerpt, all: bool) -> String {
    let say = |text: Text| excerpt.say(text);
    let line = |index| transcript_line(excerpt.story(), &excerpt.records, index, all, &say);
    let lines = (0..excerpt.records.len()).filter_map(line);
    let remarks = excerpt.omissions().into_iter().map(|omission| format!("({})\n", say(omission)));
    lines.chain(remarks).collect()
}

/// Returns a record of a run in words with a line end; `None` for a record that is left out, or that another line
/// tells. `>` marks the texts of the scenario's author, and `say` gives a sentence its names and its language.
pub fn transcript_line(
    scenario: &Scenario,
    records: &[Record],
    index: usize,
    all: bool,
    say: &dyn Fn(Text) -> String,
) -> Option<String> {
    let line = line_at(records, index)?;
    if line.weight == Weight::Routine && !all {
        return None;
    }

    let line = line.under_rules(&records[index], scenario);
    let section = line.section.map(|section| format!(" [{section}]")).unwrap_or_default();
    let why = line.why.map(|why| format!(" {}", say(why))).unwrap_or_default();
    let mark = if records[index].what.is_text() { "> " } else { "" };
    Some(format!("{:>12}  {mark}{}{why}{section}\n", millis(records[index].at), say(line.text)))
}

/// Returns milliseconds with three decimals, so that columns are aligned.
pub fn millis(time: Time) -> String {
    format!("{}.{:03} ms", time.0 / 1_000, time.0 % 1_000)
}
