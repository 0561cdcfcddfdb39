//! The captions that tell the outcome of a partition: a retry on its other side, a lost write, or a deposed leader.
//!
//! `recent` has the latest record first.

use raft_core::{Note, Payload, Position, RuleSet, ServerId, StepDown};
use raft_sim_engine::world::client::Verdict;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::kv_store::{Operation, Request};
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::Protocol;
use raft_sim_scenario::text::Text;

use super::Cluster;
use super::replication::index_of_write;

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

    /// Describes a client's write that a server has removed, and that has taken effect nowhere.
    pub(super) fn lost_write(&self, server: ServerId, removed: Position) -> Option<Text> {
        let checker = self.world.checker();
        let Payload::Command(command) = checker.created_payload(removed)? else { return None };
        let request = Request::decode(command).filter(|request| !request.operation.is_read())?;
        // A filler only builds a log that was drawn on the whiteboard, so it is nobody's write.
        if request.operation == Operation::filler() {
            return None;
        }

        let client = request.client?;
        let is_lost = checker.committed_term(removed.index)? != removed.term
            && checker.first_applied(client, request.serial).is_none();
        (is_lost && self.is_predictable()).then(|| {
            text!(
                "{server} has lost {write}, which was never confirmed: the leader's log has replaced it.",
                server,
                write = request.operation
            )
        })
    }

    /// Describes a lost write until a request or an election follows, because the repair itself is over in a moment.
    pub(super) fn latest_loss(&self, recent: &[&Record]) -> Option<Text> {
        for record in recent {
            match record.what {
                What::Decided(server, Note::Truncates { from, .. }) => return self.lost_write(server, from),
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

        let rules = &self.world.in_force().rules;
        let accepts = |voter: &Server| rules.up_to_date(view.last, voter.log().last());
        let can_win = self.tally(view.members, &|id| self.world.server(id).is_none_or(accepts)).agreed;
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
            None if self.are_votes_under_way() => None,
            None => Some(text!("{candidate} has too few votes: its log is too old to win.", candidate)),
        }
    }
}
