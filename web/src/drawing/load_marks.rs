//! The changes and faults that the charts of a load mark.

use raft_core::{Note, Time};
use raft_sim_engine::world::event_log::What;
use raft_sim_picture::text::grouped;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::history::{History, ListedRecord};

/// The number of marks: the latest ones.
const MAX_MARKS: usize = 200;

/// Everything that was done to the cluster at one moment.
#[derive(Clone, PartialEq, Debug)]
pub struct LoadMark {
    /// The moment.
    pub at: Time,
    /// A few words about the most important change.
    pub name: Text,
    /// Its kind.
    pub kind: MarkKind,
}

/// The kinds of changes, from the least important.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum MarkKind {
    /// A setting, a repair or a request of the operator.
    Other,
    /// Another load, which can bring other settings with it.
    Load,
    /// A fault.
    Fault,
}

/// Returns the marks of a run in order.
pub fn marks(history: &History) -> Vec<LoadMark> {
    let moments = history.listed.chunk_by(|earlier, later| earlier.record.at == later.record.at);
    let mut marks: Vec<LoadMark> = moments.rev().filter_map(mark).take(MAX_MARKS).collect();
    marks.reverse();
    marks
}

/// Returns the mark of one moment, which names the last of its most important changes. A user who pauses the run makes
/// all changes at one moment.
fn mark(moment: &[ListedRecord]) -> Option<LoadMark> {
    let changes = moment.iter().filter_map(|item| Some((&item.record, describe(&item.record.what)?)));
    let (record, (kind, name)) = changes.max_by_key(|(_, (kind, _))| *kind)?;
    let name = describe_links(&record.what, moment).unwrap_or(name);
    Some(LoadMark { at: record.at, name, kind })
}

/// Names all links that get the same setting at one moment, because each direction has a record of its own.
fn describe_links(what: &What, moment: &[ListedRecord]) -> Option<Text> {
    let (setting, ..) = link_setting(what)?;
    let changes = moment.iter().filter_map(|item| link_setting(&item.record.what));
    let directions: Vec<_> = changes.filter(|(other, ..)| *other == setting).map(|(_, from, to)| (from, to)).collect();
    let mut links = Vec::new();
    for &(from, to) in &directions {
        if !directions.contains(&(to, from)) {
            links.push(format!("{from}→{to}"));
        } else if from < to {
            links.push(format!("{from}–{to}"));
        }
    }
    Some(Text::verbatim(format!("{setting} on {}", links.join(", "))))
}

/// Splits `set latency 40ms on S1->S2` into the setting and the two ends of the link.
fn link_setting(what: &What) -> Option<(&str, &str, &str)> {
    let What::Changed(action) = what else { return None };
    let (setting, link) = action.strip_prefix("set ")?.rsplit_once(" on ")?;
    let (from, to) = link.split_once("->")?;
    Some((setting, from, to))
}

fn describe(what: &What) -> Option<(MarkKind, Text)> {
    use MarkKind::{Fault, Other};
    Some(match what {
        // *By hand* takes no time, so it explains nothing in a chart.
        What::Changed(action) if action.starts_with("set network ") => return None,
        What::Changed(action) => describe_setting(action.strip_prefix("set ").unwrap_or(action)),
        What::Crashed(server, _) => (Fault, text!("{server} crashes", server)),
        What::Paused(server) => (Fault, text!("{server} pauses", server)),
        What::Cut(_) | What::Partitioned(_) => (Fault, text!("links cut")),
        What::ClockRuns(server, _) => (Fault, text!("clock of {server}", server)),
        What::Restarted(server) => (Other, text!("{server} restarts", server)),
        What::Resumed(server) => (Other, text!("{server} resumes", server)),
        What::Healed(_) => (Other, text!("links healed")),
        What::Decided(_, Note::HandsOver { to, .. }) => (Other, text!("transfer to {server}", server = to)),
        What::Wants(_, action) | What::HoldRule(action) => (Other, Text::verbatim(action)),
        _ => return None,
    })
}

/// Shortens a setting in the words of a scenario, which is all that its record has.
fn describe_setting(setting: &str) -> (MarkKind, Text) {
    if let Some(load) = setting.strip_prefix("load ") {
        let rate: u64 = load.strip_suffix("/s").and_then(|rate| rate.parse().ok()).unwrap_or(0);
        return (MarkKind::Load, text!("{rate} writes/s", rate = grouped(rate)));
    }
    (MarkKind::Other, Text::verbatim(setting.strip_prefix("replication ").unwrap_or(setting)))
}
