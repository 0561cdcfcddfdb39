//! The changes and faults that the charts of a load mark.

use raft_core::{Note, Time};
use raft_sim_engine::world::event_log::What;
use raft_sim_picture::text::grouped;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::history::History;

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
    let mut marks: Vec<LoadMark> = Vec::new();
    for item in history.listed.iter().rev() {
        let Some((kind, name)) = describe(&item.record.what) else { continue };
        let at = item.record.at;
        marks.pop_if(|last| last.at == at && last.kind <= kind);
        if marks.len() == MAX_MARKS {
            break;
        }
        if marks.last().is_none_or(|last| last.at != at) {
            marks.push(LoadMark { at, name, kind });
        }
    }
    marks.reverse();
    marks
}

fn describe(what: &What) -> Option<(MarkKind, Text)> {
    use MarkKind::{Fault, Other};
    Some(match what {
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
