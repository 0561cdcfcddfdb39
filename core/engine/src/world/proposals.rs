//! The path of a command through a server. The host *proposes* the command for the log, remembers the client that waits
//! for the new entry, and replies when it has applied that entry to the store.

use raft_core::{Answer, Entry, Index, Input, Payload, ProposalId, ServerId};
use raft_sim_scenario::Protocol;

use super::event_log::{Recorder, Trace, What};
use super::kv_store::{ClientId, Operation, Request};
use super::network::{Parcel, Place, Reply};
use super::node_host::Waiting;
use crate::world::{World, load};

/// The proposal number of requests to change the cluster. No client sends them.
pub(crate) const OPERATOR: ProposalId = ProposalId(0);

impl World {
    pub(crate) fn propose(&mut self, id: ServerId, client: ClientId, tries: u32, request: Request, trace: &mut Trace) {
        let proposal = ProposalId(u64::from(client.0) << 56 | u64::from(tries) << 40 | request.serial);
        let command = request.encode(self.settings.all().entry_size);
        self.feed(id, Input::Propose(proposal, command), trace);
    }

    /// Sends the answer to the client. The number of the proposal contains the client, the attempt and the serial
    /// number.
    pub(super) fn handle_proposal_answer(&mut self, id: ServerId, proposal: ProposalId, answer: Answer) {
        if proposal == OPERATOR {
            // The server's own notes report the result.
            return;
        }
        if proposal == load::PROPOSAL {
            return self.metrics.loaded(matches!(answer, Answer::Appended(_)));
        }
        let Some((client, tries, serial)) = decode_proposal(proposal) else {
            // The proposal removes a key that expired.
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
            let term = process.node.brief().term;
            let request = Request::of_entry(&entry);
            let applied = request.as_ref().map(|request| process.store.apply(index, request));
            process.applied = index;
            let waiting = process.waiting.remove(&index).filter(|waiting| self.is_awaited(&entry, waiting));
            if let Payload::Membership(members) = &entry.payload {
                let start = &self.setup.members;
                self.checker.reconfigured(self.now, index, start, members);
            }
            self.checker.applied(self.now, id, term, index, &entry);
            let (Some(request), Some(applied)) = (request, applied) else { continue };
            if let Operation::Expire { written, .. } = request.operation {
                self.record_removal(written, &applied.outcome);
            }
            if applied.done && request.operation.ttl().is_some() {
                self.measure_ttl(id, index);
            }
            if applied.done {
                self.checker.done(self.now, id, index, &request);
                self.checker.fresh().applied(&request, index);
            }
            if let Some(waiting) = waiting {
                self.reply(id, waiting.client, waiting.serial, waiting.tries, Reply::Outcome(applied.outcome));
            }
        }
        self.record(recorder, || What::Applied { server: id, first, last });
        if self.process_mut(id).is_some_and(|process| process.node.log().closed() >= first) {
            self.share_entries(id, first..=last);
        }
        self.answer_reads(id);
    }

    /// Returns true if a client waits for this entry, and not for another one at the same index.
    #[doc(hidden)]
    pub fn is_awaited(&self, entry: &Entry, waiting: &Waiting) -> bool {
        // In Multi-Paxos, a later leader can have given the entry another term.
        waiting.term == entry.term
            || self.protocol() == Protocol::MultiPaxos && Request::is_in(entry, waiting.client, waiting.serial)
    }

    /// Sends a server's reply to one attempt of a client's request.
    pub(super) fn reply(&mut self, id: ServerId, client: ClientId, serial: u64, tries: u32, reply: Reply) {
        self.send(Place::Server(id), Place::Client(client), Parcel::Answer { serial, tries, reply });
    }
}

/// Returns the client behind a proposal, the number of its attempt, and the serial number of its request.
pub(crate) fn decode_proposal(proposal: ProposalId) -> Option<(ClientId, u32, u64)> {
    let client = ClientId((proposal.0 >> 56) as u32);
    let (tries, serial) = ((proposal.0 >> 40) as u32 & 0xffff, proposal.0 & ((1 << 40) - 1));
    (client.0 > 0).then_some((client, tries, serial))
}
