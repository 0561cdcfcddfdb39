//! The path of a command through a server. The host *proposes* the command for the log, remembers the client that waits
//! for the new entry, and replies when it has applied that entry to the store.
//!
//! The ID of a proposal shows its origin. It is 0 for the operator, and otherwise its top byte decides: 0 for the
//! removal of an expired key, `0xff` for a write of the load, and else the number of a client.

use raft_core::{Answer, Entry, Index, Input, Payload, Position, ProposalId, ServerId, Term};
use raft_sim_scenario::Protocol;

use super::event_log::{Recorder, Trace, What};
use super::kv_store::{ClientId, Outcome, Request};
use super::network::{Parcel, Place, Reply};
use super::node_host::Waiting;
use crate::world::{World, load};

/// The proposal number of requests to change the cluster. No client sends them.
pub(crate) const OPERATOR: ProposalId = ProposalId(0);

/// One attempt of a client's request. It is packed into the ID of a proposal or read, which the node returns with its
/// answer, so the host needs no table to find the client.
#[derive(Clone, Copy)]
pub(crate) struct AttemptId {
    pub(crate) client: ClientId,
    /// The number of the attempt, from 1.
    pub(crate) tries: u32,
    /// The serial number of the request.
    pub(crate) serial: u64,
}

impl AttemptId {
    const CLIENT_SHIFT: u32 = 56;
    const TRIES_SHIFT: u32 = 40;

    /// Returns 8 bits for the client, 16 for the attempt and 40 for the serial number.
    #[inline]
    pub(super) fn pack(self) -> u64 {
        (u64::from(self.client.0) << Self::CLIENT_SHIFT) | (u64::from(self.tries) << Self::TRIES_SHIFT) | self.serial
    }

    /// Reverses [`Self::pack`]. Returns `None` if the ID names no client: clients are numbered from 1.
    #[inline]
    pub(super) fn unpack(ProposalId(bits): ProposalId) -> Option<AttemptId> {
        let client = ClientId((bits >> Self::CLIENT_SHIFT) as u32);
        let tries = (bits >> Self::TRIES_SHIFT) as u32 & 0xffff;
        let serial = bits & ((1 << Self::TRIES_SHIFT) - 1);
        (client.0 > 0).then_some(AttemptId { client, tries, serial })
    }
}

impl World {
    /// Asks a server to append a client's request to its log.
    pub(crate) fn propose(&mut self, id: ServerId, client: ClientId, tries: u32, request: Request, trace: &mut Trace) {
        let proposal = ProposalId(AttemptId { client, tries, serial: request.serial }.pack());
        let command = request.encode(self.settings.all().entry_size);
        self.feed(id, Input::Propose(proposal, command), trace);
    }

    /// Handles a node's immediate answer to a proposal. A client hears of a redirect now, but of success only when its
    /// entry is applied.
    pub(super) fn handle_proposal_answer(&mut self, id: ServerId, proposal: ProposalId, answer: Answer) {
        if proposal == OPERATOR {
            // The server's own notes report the result.
            return;
        }
        if let Some(serial) = proposal.0.checked_sub(load::FIRST_PROPOSAL) {
            return self.count_load_answer(serial, answer);
        }
        let Some(AttemptId { client, tries, serial }) = AttemptId::unpack(proposal) else {
            // The proposal removes a key that expired, and its ID is the index of the write that set the key.
            if matches!(answer, Answer::HandingOver(_)) {
                self.expire_later(id, Index(proposal.0));
            }
            return;
        };

        match answer {
            Answer::Appended(at) => {
                if let Some(process) = self.process_mut(id) {
                    process.waiting.insert(at.index, Waiting { term: at.term, client, serial, tries });
                }
            }
            // The entry was not appended: the client can retry at the next leader.
            Answer::HandingOver(_) => self.reply(id, client, serial, tries, Reply::NotLeader(None)),
            // Only a membership change gets this answer, and the check for `OPERATOR` has handled that.
            Answer::Refused(_) => {}
            Answer::NotLeader(leader) => self.reply(id, client, serial, tries, Reply::NotLeader(leader)),
        }
    }

    /// Applies committed entries to a server's store and answers the waiting clients.
    pub(super) fn apply(&mut self, id: ServerId, first: Index, last: Index, recorder: &mut Recorder) {
        self.applied += last.0 - first.previous().0;
        for index in Index::all(first..=last) {
            let Some(process) = self.process_mut(id) else { return };
            let Some(entry) = process.node.log().entry(index).cloned() else { return };
            let server_term = process.node.brief().term;

            let request = Request::of_entry(&entry);
            // The metrics read the store and the checker as they were before this entry.
            self.measure_applied(id, index, &entry, request.as_ref());

            let Some(process) = self.process_mut(id) else { return };
            let applied = request.as_ref().map(|request| process.store.apply(index, request));
            process.applied = index;
            let waiting = process.waiting.remove(&index).filter(|waiting| self.is_awaited(&entry, waiting));
            let is_first_to_apply = index > self.checker.committed();
            self.report_applied(id, server_term, index, &entry);

            // No-ops and configurations do not concern the store or a client.
            let (Some(request), Some(applied)) = (request, applied) else { continue };
            self.track_expiry(id, index, &request.operation, &applied, !is_first_to_apply);
            // `done` is false for a retry that the client's session recognised.
            if applied.done {
                self.checker.record_execution(self.now, id, index, &request);
                self.checker.fresh().applied(&request, index, &applied.outcome);
                if is_first_to_apply && applied.outcome != Outcome::OldToken && !load::is_write(&request) {
                    self.commits.push((Position { term: entry.term, index }, self.now));
                }
            }

            if let Some(waiting) = waiting {
                self.reply(id, waiting.client, waiting.serial, waiting.tries, Reply::Outcome(applied.outcome));
            }
        }
        self.record(recorder, || What::Applied { server: id, first, last });

        // Logs can share only full chunks of entries.
        if self.process_mut(id).is_some_and(|process| process.node.log().closed() >= first) {
            self.share_entries(id, first..=last);
        }
        self.answer_reads(id);
    }

    /// Tells the checker that a server has applied an entry.
    #[inline]
    fn report_applied(&mut self, id: ServerId, server_term: Term, index: Index, entry: &Entry) {
        // `checker.applied` comes last, because it advances the commit index that the other step reads.
        if let Payload::Membership(members) = &entry.payload {
            self.checker.reconfigured(self.now, index, &self.setup.members, members);
        }
        self.checker.applied(self.now, id, server_term, index, entry);
    }

    /// Returns true if a client waits for this entry, and not for another one at the same index.
    pub fn is_awaited(&self, entry: &Entry, waiting: &Waiting) -> bool {
        // In Multi-Paxos, a later leader can have given the entry another term.
        waiting.term == entry.term
            || (self.protocol() == Protocol::MultiPaxos && Request::is_in(entry, waiting.client, waiting.serial))
    }

    /// Sends a server's reply to one attempt of a client's request.
    pub(super) fn reply(&mut self, id: ServerId, client: ClientId, serial: u64, tries: u32, reply: Reply) {
        self.send(Place::Server(id), Place::Client(client), Parcel::Answer { serial, tries, reply });
    }
}
