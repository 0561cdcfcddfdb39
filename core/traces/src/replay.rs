//! The replay of a trace: the change on each line, and the state of the servers after it.

use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::{Payload, ServerId};
use raft_sim_scenario::text::Text;

use super::{Change, Journal, Server, ServerNames};

/// The number of changes between two stored states.
const KEYFRAME_INTERVAL: usize = 1_000;

/// The change on a line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Step {
    /// The line.
    pub line: u64,
    /// The server.
    pub server: ServerId,
    /// The change.
    pub change: Change,
}

/// All changes of a trace.
#[derive(Clone, Debug, Default)]
pub struct Replay {
    steps: Vec<Step>,
    /// The servers before every [`KEYFRAME_INTERVAL`]th change.
    keyframes: Vec<BTreeMap<ServerId, Server>>,
    pub(crate) names: ServerNames,
    pub(crate) journal: Journal,
}

impl Replay {
    /// Adds a change. `before` are the servers before it.
    pub(crate) fn write(&mut self, step: Step, before: &BTreeMap<ServerId, Server>) {
        if self.steps.len().is_multiple_of(KEYFRAME_INTERVAL) {
            self.keyframes.push(before.clone());
        }
        self.steps.push(step);
    }

    /// Returns the messages, the times and the problem of the trace.
    pub fn journal(&self) -> &Journal {
        &self.journal
    }

    /// Returns the changes in order.
    pub fn steps(&self) -> &[Step] {
        &self.steps
    }

    /// Returns all servers of the trace in order.
    pub fn servers(&self) -> impl Iterator<Item = ServerId> + '_ {
        self.names.ids()
    }

    /// Returns the name of a server in the trace.
    pub fn name(&self, id: ServerId) -> &str {
        self.names.name(id)
    }

    /// Returns the number of changes up to and including a line.
    pub fn up_to(&self, line: u64) -> usize {
        self.steps.partition_point(|step| step.line <= line)
    }

    /// Returns the servers after this number of changes. Servers without a change have their initial state.
    pub fn after(&self, steps: usize) -> BTreeMap<ServerId, Server> {
        let steps = steps.min(self.steps.len());
        // If the last change completes an interval, no keyframe follows it.
        let keyframe = (steps / KEYFRAME_INTERVAL).min(self.keyframes.len().saturating_sub(1));
        let mut servers = self.keyframes.get(keyframe).cloned().unwrap_or_default();
        for step in &self.steps[keyframe * KEYFRAME_INTERVAL..steps] {
            servers.entry(step.server).or_default().apply(step.line, &step.change);
        }

        for id in self.servers() {
            servers.entry(id).or_default();
        }
        servers
    }

    /// Returns a change in English.
    pub fn said(&self, step: &Step) -> String {
        self.sentence(step).into()
    }

    /// Returns a change as a translatable sentence.
    pub fn sentence(&self, step: &Step) -> Text {
        let who = Text::verbatim(self.name(step.server));
        match &step.change {
            Change::Term(term) => text!("{who} is in term {term}", who, term),
            Change::Votes(term, to) if *to == step.server => {
                text!("{who} starts an election in term {term}", who, term)
            }
            Change::Votes(term, to) => {
                text!("{who} votes for {whom} in term {term}", who, whom = Text::verbatim(self.name(*to)), term)
            }
            Change::Leads(term) => text!("{who} leads term {term}", who, term),
            Change::Stores(place, Payload::Noop) => text!("{who} stores an empty entry at {place}", who, place),
            Change::Stores(place, payload) => {
                text!("{who} stores {what} at {place}", who, what = Text::verbatim(value(payload)), place)
            }
            Change::Truncates(from) => text!("{who} removes its entries from {from} on", who, from),
            Change::Commits(index) => text!("{who} has committed entries up to {index}", who, index),
            Change::Applies(index) => text!("{who} has applied entries up to {index}", who, index),
            Change::Snapshot(last) => text!("{who} has a snapshot up to {last}", who, last),
            Change::Crashes => text!("{who} crashes", who),
            Change::Restarts => text!("{who} restarts", who),
            Change::Misses(before) => text!("no line says what {who} stores up to {before}", who, before),
            Change::Begins => text!("another cluster begins, with a new {who}", who),
        }
    }
}

/// Returns the logged value of an entry, or its beginning.
pub fn value(payload: &Payload) -> String {
    const MAX_CHARS: usize = 40;

    let Payload::Command(command) = payload else { return String::new() };
    // The value was read from a text.
    let text = String::from_utf8_lossy(command.bytes());
    match text.char_indices().nth(MAX_CHARS) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_string(),
    }
}
