//! The *loud* entries, which have their full colour while all others are pale.
//!
//! A picture chooses one [`Rule`]: usually the entries that the caption is about, or else the newest write. A no-op
//! is loud only if the caption names it. The facts of a violation are loud under each rule.
//!
//! The *board* of the game and the *whiteboard* are played by hand, and choose their rule alike. A *sandbox* is a run
//! that no author has prepared, and always has a loud write. A *fork* is the first index at which logs conflict.

use alloc::vec::Vec;

use raft_core::{Index, Payload, Position};
use raft_sim_engine::world::node_host::Condition;

use super::Subjects;
use super::entries::{Held, SEARCHED_ENTRIES, WHOLE_LOGS, is_about_entries};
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
    /// The writes among these entries, and among those that a server has just received.
    News(Vec<Span>),
    /// None but the facts of a violation, which are always loud.
    Violation,
}

/// The entries of one term from an index up to a position.
struct Span {
    first: Index,
    last: Position,
}

impl Span {
    fn contains(&self, at: Position) -> bool {
        at.term == self.last.term && (self.first..=self.last.index).contains(&at.index)
    }
}

impl<'s> Subjects<'s> {
    pub fn loud_entries(self) -> LoudEntries<'s> {
        let rule = self.loudness_rule();
        let fork = if self.view.is_sandbox { self.moment.fork() } else { None };
        let named_fork = fork.filter(|index| self.stressed.contains(&Mention::Entries(*index, *index, None)));
        LoudEntries { subjects: self, rule, named_fork }
    }

    fn loudness_rule(self) -> Rule {
        if self.stressed.iter().any(is_about_entries) {
            return Rule::Named;
        }
        if self.view.is_board || self.view.is_whiteboard {
            return if self.has_sentence() { Rule::Named } else { Rule::Ends };
        }
        if self.moment.shows_violation() {
            return Rule::Violation;
        }
        if !self.has_sentence() || self.stressed.contains(&WHOLE_LOGS) {
            return Rule::News(self.newest());
        }

        // For a caption without entries, `named_entries` returns the writes of the clients that it names, if any.
        let named: Vec<Span> =
            self.named_entries().iter().map(|held| Span { first: held.at.index, last: held.at }).collect();
        // In a sandbox, a write that turned pale during an election would look less safe than before.
        Rule::News(if named.is_empty() && self.view.is_sandbox { self.newest() } else { named })
    }

    /// Returns the uncommitted entries of each leader, or its last write. Without a leader, it is the latest write of
    /// any log, in a story only while that is uncommitted.
    fn newest(self) -> Vec<Span> {
        let moment = self.moment;
        let mut spans = Vec::new();
        for leader in moment.servers.iter().filter(|server| server.leads()) {
            if let Some(Held { at: last, .. }) = self.last_write(leader) {
                spans.push(Span { first: leader.commit.next().min(last.index), last });
            }
        }

        // In a story without a leader, a committed entry is no news: the leader was lost after that commit.
        if moment.leader().is_none()
            && let Some(furthest) = moment.servers.iter().max_by_key(|server| server.last())
            && let Some(Held { at: last, entry, .. }) = self.last_write(furthest)
            && (self.view.is_sandbox || !moment.is_committed(last.index, entry))
        {
            spans.push(Span { first: last.index, last });
        }
        spans
    }

    /// Returns the last entry of a server that is no no-op, unless the author has given only its term.
    fn last_write(self, server: &'s ServerState<'s>) -> Option<Held<'s>> {
        let mut latest_first = (1..=server.last().index.0).rev().take(SEARCHED_ENTRIES as usize);
        let index = latest_first.find(|index| !self.is_quiet_no_op(server, *index))?;
        Held::of(server, index).filter(|held| !self.moment.is_drawn(held.entry))
    }

    /// Returns true for a no-op that a leader has appended. An exam keeps the picture of its release, where it is loud.
    fn is_quiet_no_op(self, server: &ServerState<'_>, index: u64) -> bool {
        let Some(entry) = server.entry(index) else { return false };
        matches!(entry.payload, Payload::Noop) && !self.moment.is_drawn(entry) && !self.view.is_exam
    }
}

impl LoudEntries<'_> {
    /// Returns true if an entry of a server is loud. `entry_text` is in English.
    pub fn contains(&self, server: &ServerState<'_>, at: Position, entry_text: &str) -> bool {
        let Subjects { moment, view, stressed } = self.subjects;
        let clash = moment.mechanisms.violation.as_ref();
        if clash.is_some_and(|clash| clash.facts.contains(&(server.id, Some(at.index)))) {
            return true;
        }

        // The last committed entry stays loud after a named fork, or the fork would look like the commit index.
        if at.index == server.commit && self.named_fork.is_some_and(|fork| fork < at.index.0) {
            return true;
        }

        let is_running = server.condition != Condition::Down;
        match &self.rule {
            Rule::Named => {
                stressed.iter().any(|mention| mention.names_entry(at, entry_text) && self.applies_to(mention, server))
            }
            Rule::Ends => {
                let first_loud = if view.is_whiteboard { server.commit.next() } else { server.commit };
                is_running && at.index >= first_loud
            }
            Rule::News(spans) => {
                let is_news = has_just_arrived(moment, server, at.index) || spans.iter().any(|span| span.contains(at));
                is_running && is_news && !self.subjects.is_quiet_no_op(server, at.index.0)
            }
            Rule::Violation => false,
        }
    }

    /// Returns true if a mention means the entries of a server. In "S1 sends entries 5 to 11 to S3", the copies in
    /// other rows would drown the two that matter.
    fn applies_to(&self, mention: &Mention, server: &ServerState<'_>) -> bool {
        let is_range = matches!(mention, Mention::Entries(first, last, _) if first < last) && *mention != WHOLE_LOGS;
        let names_server = self.subjects.stressed.iter().any(|other| matches!(other, Mention::Server(_)));
        !is_range || !names_server || self.subjects.stresses_server(server)
    }
}

/// Returns true if a server has just passed a consistency check before this index.
fn has_just_arrived(moment: &Moment<'_>, server: &ServerState<'_>, index: Index) -> bool {
    moment.checks.iter().any(|check| check.passes && check.server == server.id && check.index < index)
}
