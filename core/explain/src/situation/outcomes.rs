//! The captions that tell the outcome of a partition: a stuck, retried or lost write, or a deposed leader.
//!
//! `recent` has the latest record first.

use alloc::vec::Vec;

use raft_core::{Index, Note, Payload, Position, ServerId, StepDown, Term};
use raft_sim_engine::world::client::{Call, Client, Verdict};
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::kv_store::{ClientId, Operation, Request};
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::Protocol;
use raft_sim_scenario::text::Text;

use super::replication::index_of_write;
use super::{Cluster, RECENT};
use crate::facts::copies::holds;
use crate::facts::tally;
use crate::facts::votes::{accepts_log, are_votes_under_way};

/// The greatest number of lost writes that a caption names.
const MAX_NAMED_WRITES: usize = 3;

impl Cluster<'_> {
    /// Describes a client that retries a write which a cut-off leader could not commit. Without this caption, the entry
    /// in that leader's log would look like the saved one.
    pub(super) fn retry_elsewhere(&self, outdated: &Server, newest: &Server) -> Option<Text> {
        let old = outdated.id;
        let leader = newest.id;

        // The latest call must be a retried write, with an uncommitted copy in the conflicting part of the old log.
        let (client, call) = self.calls().max_by_key(|(_, call)| call.invoked)?;
        let index = index_of_write(outdated, client, call).filter(|index| *index > outdated.commit())?;
        let is_in_conflict = self.conflict(outdated, newest)? <= index;
        let is_retried_write = !call.operation.is_read() && call.tries != 1;
        if !is_in_conflict || !is_retried_write {
            return None;
        }

        let write = Text::verbatim(&call.operation);
        if let Some(attempt) = self.world.client(client)?.waits_for() {
            return self.world.is_cut(old, attempt.asked).then(|| {
                text!(
                    "{old} could not commit {write}, so {client} retries on the other side of the partition.",
                    old,
                    write,
                    client
                )
            });
        }

        let saved_index = self.world.checker().first_applied(client, call.serial)?;
        let is_saved =
            matches!(call.result, Some((_, Verdict::Ok(_)))) && newest.log().term(saved_index) == Some(newest.term());
        (is_saved && self.world.is_cut(old, leader)).then(|| {
            text!(
                "{old} could not commit {write}. {client} retried on the other side, where {leader} saved it.",
                old,
                write,
                client,
                leader
            )
        })
    }

    /// Describes a write that a cut-off leader has appended in vain, until a client makes the next request.
    pub(super) fn stuck_write(&self, outdated: &Server, newest: &Server) -> Option<Text> {
        let first_conflict = self.conflict(outdated, newest)?;
        let is_stuck = |(client, call): &(ClientId, &Call)| {
            let Some(index) = index_of_write(outdated, *client, call) else { return false };
            let is_open_write = !call.operation.is_read()
                && index > outdated.commit()
                && self.world.checker().first_applied(*client, call.serial).is_none();

            // Once its client has left, the first conflicting entry has the caption about the conflict.
            let attempt = self.world.client(*client).and_then(Client::waits_for);
            let is_awaited = attempt.is_some_and(|attempt| attempt.asked == outdated.id);
            is_open_write && (index > first_conflict || (index == first_conflict && is_awaited))
        };

        let (_, call) = self.calls().filter(is_stuck).max_by_key(|(_, call)| call.invoked)?;
        // The picture stresses what the caption names, so an old write would keep all later commits pale.
        if self.calls().any(|(_, other)| other.invoked > call.invoked) {
            return None;
        }

        self.is_predictable().then(|| {
            text!(
                "{old} and {leader} both lead. {write} is stuck on {old}, which reaches no majority.",
                old = outdated.id,
                leader = newest.id,
                write = Text::verbatim(&call.operation)
            )
        })
    }

    /// Describes the latest writes that have taken effect nowhere, among the entries that a server has removed.
    pub(super) fn lost_writes(&self, server: ServerId, first: Position, last: Index) -> Option<Text> {
        // A committed entry in the place of the first one also rules out all later ones.
        let is_ruled_out = self.world.checker().committed_term(first.index)? != first.term;
        if !is_ruled_out || !self.is_predictable() {
            return None;
        }

        let mut lost: Vec<Request> = Vec::new();
        for index in (first.index.0..=last.0).rev().take(RECENT) {
            if lost.len() < MAX_NAMED_WRITES
                && let Some(entry) = self.removed_entry(first, Index(index))
                && let Some(write) = self.unapplied_write(entry)
                && !lost.contains(&write)
            {
                lost.insert(0, write);
            }
        }

        let writes = Text::list(lost.iter().map(|write| Text::verbatim(&write.operation)));
        match lost.len() {
            0 => None,
            1 => Some(text!(
                "{server} has lost {write}, which was never confirmed: the leader's log has replaced it.",
                server,
                write = writes
            )),
            _ => Some(text!(
                "{server} has lost {writes}, which were never confirmed: the leader's log has replaced them.",
                server,
                writes
            )),
        }
    }

    /// Returns the entry that a server had at an index before it removed all from `first` on, if that is certain. The
    /// record has no term for it, so it must be the only entry there that can follow `first`.
    fn removed_entry(&self, first: Position, index: Index) -> Option<Position> {
        if index == first.index {
            return Some(first);
        }

        let leader = self.world.leading()?;
        if leader.term().0.saturating_sub(first.term.0) > RECENT as u64 {
            return None;
        }

        let mut possible =
            (first.term.0..leader.term().0).map(|term| Position { term: Term(term), index }).filter(|entry| {
                self.world.checker().created_payload(*entry).is_some() && !holds(self.world, leader, *entry)
            });
        let entry = possible.next()?;
        possible.next().is_none().then_some(entry)
    }

    /// Returns the client's write in an entry, unless it has taken effect through any entry.
    fn unapplied_write(&self, entry: Position) -> Option<Request> {
        let checker = self.world.checker();
        let Payload::Command(command) = checker.created_payload(entry)? else { return None };
        let request = Request::decode(command)?;

        // A filler only builds a log that was drawn on the whiteboard, so it is nobody's write.
        let is_write = !request.operation.is_read() && request.operation != Operation::filler();
        let is_applied = checker.first_applied(request.client?, request.serial).is_some();
        (is_write && !is_applied).then_some(request)
    }

    /// Describes a lost write until a request or an election follows, because the repair itself is over in a moment.
    pub(super) fn latest_loss(&self, recent: &[&Record]) -> Option<Text> {
        for record in recent {
            match record.what {
                What::Decided(server, Note::Truncates { from, last, .. }) => {
                    return self.lost_writes(server, from, last);
                }
                What::Asks { .. } | What::Wants(..) | What::Restarted(_) | What::Decided(_, Note::Leads { .. }) => {
                    break;
                }
                _ => {}
            }
        }
        None
    }

    /// Describes the only candidate if too many voters have newer logs (§5.4.1).
    pub(super) fn hopeless_candidate(&self, recent: &[&Record]) -> Option<Text> {
        let (term, candidates) = self.latest_candidates()?;
        let [candidate] = candidates[..] else { return None };
        let view = self.world.server(candidate)?.view()?;

        let may_vote = |voter| self.world.server(voter).is_none() || accepts_log(self.world, voter, candidate);
        let can_win = tally(self.world, view.members, &may_vote).agreed;
        if can_win || self.world.protocol() != Protocol::Raft || !self.is_predictable() {
            return None;
        }

        let deposed = recent.iter().find_map(|record| match record.what {
            What::Decided(old, Note::StepsDown { led: true, reason: StepDown::HigherTerm { term: newer, .. } }) => {
                (newer == term).then_some(old)
            }
            _ => None,
        });
        match deposed {
            Some(old) => Some(text!(
                "{candidate}'s higher term has deposed {old}, but {candidate}'s log is too old to win.",
                candidate,
                old
            )),
            None if are_votes_under_way(self.world) => None,
            None => Some(text!("{candidate} has too few votes: its log is too old to win.", candidate)),
        }
    }
}
