//! Keys that expire. The leader measures their time to live and proposes a log entry that removes the key, so that all
//! servers remove it at the same index. etcd's leases work this way.
//!
//! A new leader does not know how much time has passed, so it measures each time to live from the start.
//!
//! A time to live ([`Limit`]) is identified by `written`, the log index of the write that started it.

use alloc::boxed::Box;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{Index, Input, ProposalId, ServerId, Term, Time};

use super::client::PATIENCE;
use super::event_log::{Recorder, Trace, What};
use super::event_queue::{Event, Expiry};
use super::kv_store::{Applied, Limit, Operation, Outcome, Request, Sessions};
use super::node_host::{Host, Server};
use super::server_summary::ServerSummary;
use crate::checks::linearizability::Commit;
use crate::world::World;

/// The removal of a key, for the check of the clients' answers.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Removal {
    pub(crate) key: Arc<str>,
    /// The index of the write that started the time to live.
    pub(crate) written: Index,
    /// The time at which a leader first proposed it.
    pub(crate) proposed: Time,
    /// Its commit, once a server has applied it.
    pub(crate) applied: Option<Commit>,
}

impl World {
    /// Follows up an operation that a server has applied at `index`, if it removes a key or gives one a time to live.
    /// `is_known_commit` is true if a server has applied it before, so that an earlier leader has started that time.
    #[inline]
    pub(super) fn track_expiry(
        &mut self,
        id: ServerId,
        index: Index,
        operation: &Operation,
        applied: &Applied,
        is_known_commit: bool,
    ) {
        if let Operation::Expire { written, .. } = operation {
            self.record_removal(*written, index, &applied.outcome);
        }
        if applied.done && operation.ttl().is_some() {
            self.measure_ttl(id, index, is_known_commit);
        }
    }

    /// A leader starts to measure the time to live of the key that this entry wrote.
    fn measure_ttl(&mut self, id: ServerId, written: Index, is_restarted: bool) {
        let Some((key, limit)) = self.limit_of(id, written) else { return };
        self.expire_after(id, key, written, limit.ttl, is_restarted);
    }

    /// A new leader measures the time to live of all keys from the start.
    pub(crate) fn measure_every_ttl(&mut self, id: ServerId) {
        let store = self.server(id).and_then(Server::store);
        let written: Vec<Index> =
            store.into_iter().flat_map(|store| store.limits()).map(|(_, limit)| limit.written).collect();
        for index in written {
            self.measure_ttl(id, index, true);
        }
    }

    /// Records what [`World::measure_every_ttl`] does. Call it after the record of the election.
    pub(crate) fn record_restarted_ttls(&self, id: ServerId, recorder: &mut Recorder) {
        let Some(store) = self.server(id).and_then(Server::store) else { return };
        for (key, limit) in store.limits() {
            self.record(recorder, || What::RestartsTtl { server: id, key: key.clone(), ttl: limit.ttl });
        }
    }

    /// Returns the key whose last write has this index, with its time to live.
    fn limit_of(&self, id: ServerId, written: Index) -> Option<(Arc<str>, Limit)> {
        let mut limits = self.server(id)?.store()?.limits();
        limits.find(|(_, limit)| limit.written == written).map(|(key, limit)| (key.clone(), *limit))
    }

    /// Schedules the expiry of a key by the server's own clock. Does nothing unless the server leads.
    fn expire_after(&mut self, id: ServerId, key: Arc<str>, written: Index, duration: Time, is_restarted: bool) {
        let Some(server) = self.server(id) else { return };
        let Some(term) = leading_term(server) else { return };

        let due = self.now + server.pace().lasts(duration).max(Time(1));
        self.schedule(due, Event::Expiry(id, Box::new(Expiry { key, written, term, is_restarted })));
    }

    /// The time to live of a key is over: the leader that measured it proposes to remove the key.
    pub(crate) fn expire(&mut self, id: ServerId, expiry: Box<Expiry>, trace: &mut Trace) {
        if let Some(Server { host: Host::Paused(_, inbox), .. }) = self.server_mut(id) {
            return inbox.push(Event::Expiry(id, expiry));
        }

        // Expiry events are never cancelled. This one is outdated if the leader changed or the key was written again.
        let Expiry { key, written, term, is_restarted } = *expiry;
        if self.server(id).and_then(leading_term) != Some(term) {
            return;
        }
        let Some((_, Limit { ttl, .. })) = self.limit_of(id, written) else { return };

        self.record(&mut trace.recorder, || What::Expires { server: id, key: key.clone(), ttl, is_restarted });
        if !self.removals.iter().any(|removal| removal.written == written) {
            let removal = Removal { key: key.clone(), written, proposed: self.now, applied: None };
            Arc::make_mut(&mut self.removals).push(removal);
        }

        let operation = Operation::Expire { key, written };
        let request = Request { client: None, serial: 0, operation, sessions: Sessions::All };
        // The index serves as the ID. It is above the operator's ID, 0, and below those of clients and of the load.
        let proposal = ProposalId(written.0);
        self.feed(id, Input::Propose(proposal, request.encode(Request::UNPADDED)), trace);
    }

    /// A leader that transfers its leadership accepts no entries. If it stays the leader, it tries again.
    pub(crate) fn expire_later(&mut self, id: ServerId, written: Index) {
        if let Some((key, _)) = self.limit_of(id, written) {
            self.expire_after(id, key, written, PATIENCE, false);
        }
    }

    /// Records that a server applied the removal of a key, which is the entry at `index`.
    fn record_removal(&mut self, written: Index, index: Index, outcome: &Outcome) {
        let commit = Commit { index, at: self.now };
        let removals = Arc::make_mut(&mut self.removals);
        match outcome {
            Outcome::Done => {
                if let Some(removal) = removals.iter_mut().find(|removal| removal.written == written) {
                    removal.applied.get_or_insert(commit);
                }
            }
            // The key was written again before, so it stays.
            _ => removals.retain(|removal| removal.written != written || removal.applied.is_some()),
        }
    }
}

/// Returns the term of a server if it is a leader.
fn leading_term(server: &Server) -> Option<Term> {
    ServerSummary::of(&server.process()?.node).leads()
}
