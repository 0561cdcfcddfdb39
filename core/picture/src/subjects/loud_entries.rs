//! The entries that have their full colour: those that the caption is about, or else the newest. All others are pale.

use alloc::vec::Vec;

use raft_core::{Index, Position};
use raft_sim_engine::world::node_host::Condition;

use super::Subjects;
use super::entries::{WHOLE_LOGS, is_about_entries};
use crate::mentions::Mention;
use crate::moment::{Moment, ServerState};

/// The loud entries of a picture.
pub struct LoudEntries<'s> {
    subjects: Subjects<'s>,
    rule: Rule,
    /// The first conflict, if the caption of a sandbox names it.
    named_fork: Option<u64>,
}

enum Rule {
    /// The entries that the sentence names.
    Named,
    /// The end of each log, which the reader of a board changes.
    Ends,
    /// These entries, and those that a server has just received.
    News(Vec<Span>),
    /// None but the facts of a violation, which are always loud.
    Conflict,
}

/// The entries of one term from an index up to a position.
struct Span {
    first: Index,
    last: Position,
}

impl<'s> Subjects<'s> {
    pub fn loud_entries(self) -> LoudEntries<'s> {
        let is_board = self.view.is_board || self.view.is_whiteboard;
        let rule = if self.stressed.iter().any(is_about_entries) || (is_board && self.has_sentence()) {
            Rule::Named
        } else if is_board {
            Rule::Ends
        } else if self.moment.shows_violation() {
            Rule::Conflict
        } else if self.has_sentence() && !self.stressed.contains(&WHOLE_LOGS) {
            // A sentence about servers leaves the logs pale, and a client stands for its write.
            Rule::News(self.named_entries().iter().map(|held| Span { first: held.at.index, last: held.at }).collect())
        } else {
            Rule::News(newest(self.moment))
        };
        let fork = if self.view.is_sandbox { self.moment.fork() } else { None };
        let named_fork = fork.filter(|index| self.stressed.contains(&Mention::Entries(*index, *index, None)));
        LoudEntries { subjects: self, rule, named_fork }
    }
}

impl LoudEntries<'_> {
    /// Returns true if an entry of a server is loud. `caption` is its English text.
    pub fn contains(&self, server: &ServerState<'_>, at: Position, caption: &str) -> bool {
        let Subjects { moment, view, stressed } = self.subjects;
        let clash = moment.mechanisms.violation.as_ref();
        if clash.is_some_and(|clash| clash.facts.contains(&(server.id, Some(at.index)))) {
            return true;
        }
        // As the last solid entry of its row, the conflict would pass for the end of the committed ones.
        if at.index == server.commit && self.named_fork.is_some_and(|fork| fork < at.index.0) {
            return true;
        }
        let is_running = server.condition != Condition::Down;
        match &self.rule {
            Rule::Named => stressed.iter().any(|it| it.names_entry(at, caption) && self.applies_to(it, server)),
            Rule::Ends => {
                is_running && at.index >= if view.is_whiteboard { server.commit.next() } else { server.commit }
            }
            Rule::News(spans) => {
                let is_in =
                    |span: &Span| at.term == span.last.term && (span.first..=span.last.index).contains(&at.index);
                let has_arrived =
                    moment.checks.iter().any(|it| it.passes && it.server == server.id && it.index < at.index);
                is_running && (has_arrived || spans.iter().any(is_in))
            }
            Rule::Conflict => false,
        }
    }

    /// Returns true if a mention means the entries of a server. In "S1 sends entries 5 to 11 to S3", the copies in other
    /// rows would drown the two that matter.
    fn applies_to(&self, mention: &Mention, server: &ServerState<'_>) -> bool {
        let is_range = matches!(mention, Mention::Entries(first, last, _) if first < last) && *mention != WHOLE_LOGS;
        let names_server = self.subjects.stressed.iter().any(|it| matches!(it, Mention::Server(_)));
        !is_range || !names_server || self.subjects.stresses_server(server)
    }
}

/// Returns the open entries of each leader, or its last one. Without a leader, it is the latest entry of any log,
/// unless that is committed.
fn newest(moment: &Moment<'_>) -> Vec<Span> {
    let mut ends = Vec::new();
    for leader in moment.servers.iter().filter(|server| server.leads()) {
        ends.push((leader, leader.commit.next().min(leader.last().index)));
    }
    if ends.is_empty() {
        // The loss of the leader is newer than any commit.
        let is_open = |server: &&ServerState<'_>| {
            let last = server.last().index;
            server.entry(last.0).is_some_and(|entry| !moment.is_committed(last, entry))
        };
        let furthest = moment.servers.iter().max_by_key(|server| server.last());
        ends.extend(furthest.filter(is_open).map(|it| (it, it.last().index)));
    }
    // An entry that the author has drawn is no change.
    ends.retain(|(server, _)| server.entry(server.last().index.0).is_some_and(|entry| !moment.is_drawn(entry)));
    ends.into_iter().map(|(server, first)| Span { first, last: server.last() }).collect()
}
