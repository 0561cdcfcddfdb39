//! The reason for a client's wait (§8, thesis §6.4). `outcome.rs` explains a request that has ended.
//!
//! A *call* is one operation of a client, and an *attempt* is one sending of it to a server. While that server works on
//! the request, the client gets the cause of the entry or the read that it waits for.
//!
//! An attempt that is not `open` was refused, and its client is about to retry. A reason starts with two clauses,
//! "state: cause", and `explaining` replaces the state but keeps the cause.

use raft_core::{Note, Position, ServerId};
use raft_sim_engine::world::client::{Attempt, Call, Client};
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_engine::world::network::{Flight, Parcel, Place, Reply};
use raft_sim_engine::world::node_host::{Reading, Server};
use raft_sim_scenario::Reads;
use raft_sim_scenario::text::Text;

use super::attempts::lost;
use super::obstacle::both;
use super::{Claim, Inspector, Reason};
use crate::narration::quoted;

impl Inspector<'_> {
    pub(super) fn client(&self, client: &Client) -> Reason {
        let unused = || Reason::plain(text!("{client} has sent no request yet.", client = client.id));
        self.request(client, client.serial).unwrap_or_else(unused)
    }

    /// Explains the request with a serial number; `None` if the client has not sent it.
    pub(super) fn request(&self, client: &Client, serial: u64) -> Option<Reason> {
        if client.is_paused() && serial >= client.serial {
            return Some(Reason::plain(text!("{client} is paused.", client = client.id)).claiming(Claim::Blocked));
        }

        let call = client.calls(serial).last()?;
        let reason = match &call.result {
            Some((ended, verdict)) => self.result(client, call, *ended, verdict),
            None => self.wait(client, client.waits_for()?)?.and(self.earlier_attempts(client.id, call)),
        };
        Some(self.brief(reason))
    }

    /// Returns the sentence about the failed attempts of an open call. It is empty during the first attempt.
    fn earlier_attempts(&self, client: ClientId, call: &Call) -> Text {
        let count = call.tries;
        if count <= 1 {
            return Text::default();
        }

        let mut failed = self.attempts(client, call, self.records.len());
        failed.pop();
        match self.most_telling_failure(&failed) {
            // A fault that lasts is named already.
            Some(cause) if self.lasting_trouble().is_none() => text!("Earlier, {cause}.", cause),
            _ => text!("{client} has sent this request {count} times.", client, count),
        }
    }

    fn wait(&self, waiting: &Client, attempt: &Attempt) -> Option<Reason> {
        let client = waiting.id;
        let server = attempt.asked;
        let request = quoted(&attempt.wish.operation);
        let state = text!("{client} waits for the answer to {request}", client, request = &request);

        let answer = self
            .flight(Place::Server(server), Place::Client(client), &|flight| is_of_attempt(flight, waiting, attempt));
        if let Some(flight @ Flight { parcel: Parcel::Answer { reply: Reply::Outcome(_), .. }, .. }) = answer {
            let cause = in_flight(flight, text!("the answer of {server}", server));
            return Some(Reason::new(Claim::Announced, state, cause).see("§8"));
        }

        let host = self.world.server(server)?;
        let may_be_working = host.runs() && attempt.open && answer.is_none();
        if may_be_working {
            if let Some(entry) = pending_entry(host, waiting, attempt) {
                let index = entry.index;
                let state = text!(
                    "{client} waits for {server} to commit {request} as entry {index}",
                    client,
                    server,
                    request,
                    index
                );
                return Some(self.wait_for_entry(host, entry, state));
            }
            if let Some(read) = pending_read(host, waiting) {
                return self.wait_for_read(host, read, state);
            }
        }

        let cause = self.stalled_attempt(waiting, attempt, answer);
        let needs_majority =
            !attempt.wish.operation.is_read() || matches!(self.world.settings().all().reads, Reads::Log | Reads::Index);
        let reason = Reason::new(Claim::Waiting, state, cause).see("§8");
        if !needs_majority {
            return Some(reason);
        }

        // No server would do better, so the fate of this attempt is not the reason.
        if let Some(blocked) = self.nobody_can_win() {
            let state = text!("{client} finds no leader with a majority for {request}", client, request);
            return Some(blocked.explaining(state));
        }
        Some(reason.and(self.leader_trouble(server).unwrap_or_default()))
    }

    /// Returns a sentence if the cluster has no working leader, or the server that a client has asked hears none.
    fn leader_trouble(&self, server: ServerId) -> Option<Text> {
        let Some(leader) = self.world.leader() else { return Some(self.no_leader().first) };
        if let Some(stuck) = self.stuck_leader() {
            return Some(stuck.first);
        }

        let state = text!("{server} does not hear the leader {leader}", server, leader);
        Some(text!("{state}: {cause}.", state, cause = self.silence(server, leader)?))
    }

    /// Says why no server works on an attempt. `refusal` is the server's answer, if one is in flight.
    fn stalled_attempt(&self, client: &Client, attempt: &Attempt, refusal: Option<&Flight>) -> Text {
        let server = attempt.asked;
        if let Some(flight) = refusal {
            both(self.refusal(server), in_flight(flight, text!("the refusal")))
        } else if !attempt.open {
            let reaction = match client.avoided_leader(client.serial, attempt.tries) {
                Some(leader) => text!(
                    "{client} ignores a repeated redirect to the outdated leader {leader}",
                    client = client.id,
                    leader
                ),
                None => text!("{client} pauses before it goes on", client = client.id),
            };
            both(self.refusal(server), reaction)
        } else if let Some(fault) = self.fault(server, server) {
            text!("it has asked {server}, but {fault}", server, fault = fault.clause(server, &[server]))
        } else {
            self.missing_answer(client, attempt)
        }
    }

    /// Says why a server has last turned a client away.
    fn refusal(&self, server: ServerId) -> Text {
        let refuses =
            |note: &Note| matches!(note, Note::Redirects { .. } | Note::RefusesCommand { .. } | Note::FailsRead { .. });
        match self.last_decision(server, &refuses) {
            Some((_, Note::RefusesCommand { .. })) => text!("{server} refused it during a leadership transfer", server),
            Some((_, Note::Redirects { leader: Some(leader) })) => {
                text!("{server} refused it in favour of {leader}", server, leader)
            }
            Some((_, Note::FailsRead { .. })) => text!("{server} gave the read up when no leader confirmed it", server),
            _ => text!("{server} refused it for lack of a known leader", server),
        }
    }

    fn wait_for_entry(&self, host: &Server, entry: Position, state: Text) -> Reason {
        let reason = if self.committed_at(entry.index) == Some(entry) {
            self.knowledge(host, entry)
        } else if host.leads() {
            self.uncommitted(host, entry).naming(entry)
        } else {
            self.entry(entry)
        };

        // The claims about an entry do not carry over, because a client can also get its answer from another server.
        let claim = if reason.claim == Claim::Blocked { Claim::Blocked } else { Claim::Waiting };
        reason.claiming(claim).explaining(state)
    }

    /// Names the next step of a read, and the fault that keeps it from happening.
    fn wait_for_read(&self, host: &Server, read: &Reading, state: Text) -> Option<Reason> {
        let server = host.id;
        let leader = host.view()?.leader.unwrap_or(server);
        let leading = self.world.server(leader)?;
        let leader_view = if leading.leads() { leading.view() } else { None };

        // `from` is the read index, which is known once the leader has confirmed the read.
        let need = match read.from {
            Some(index) => text!("{server} must first apply the log up to index {index}", server, index),
            None if leader_view.is_some_and(|view| leading.log().term(view.commit) != Some(view.term)) => {
                text!("{leader} must first commit an entry of its own term", leader)
            }
            None if leader == server => text!("a majority must first confirm that {server} still leads", server),
            None => text!("{server} must first get a read index from {leader}", server, leader),
        };

        let fault = match (self.fault(server, leader), leader_view) {
            (Some(fault), _) => Some(fault.clause(server, &[leader])),
            (None, Some(view)) if read.from.is_none() => self.lost_majority(&view).map(|shortfall| shortfall.cause),
            (None, _) => None,
        };

        let cause = match fault {
            Some(fault) => text!("{need}, but {fault}", need, fault),
            None => need,
        };
        Some(Reason::new(Claim::Waiting, state, cause).see("thesis §6.4"))
    }

    /// Says why a running server does not work on a client's request.
    fn missing_answer(&self, client: &Client, attempt: &Attempt) -> Text {
        let server = attempt.asked;
        let is_own = |flight: &&&Flight| [flight.from, flight.to].contains(&Place::Client(client.id));
        match self.flights.iter().filter(is_own).rfind(|flight| is_of_attempt(flight, client, attempt)) {
            Some(flight) if flight.to == Place::Server(server) => {
                in_flight(flight, text!("its request to {server}", server))
            }
            Some(flight) => in_flight(flight, text!("the answer of {server}", server)),
            None => {
                let last = client.last_call().and_then(|call| self.attempts(client.id, call, self.records.len()).pop());
                last.and_then(|last| self.mishap(&last)).unwrap_or_else(|| text!("no answer has arrived"))
            }
        }
    }

    /// Returns a sentence if a fault or the timing keeps the cluster from having a leader with a majority.
    pub(super) fn lasting_trouble(&self) -> Option<Text> {
        match self.nobody_can_win().or_else(|| self.stuck_leader()) {
            Some(reason) => Some(reason.first),
            None => Some(text!("Elections tend to repeat, because {cause}.", cause = self.bad_timing()?)),
        }
    }
}

/// Returns the entry that a server has appended for the present attempt, unless it has applied that index.
fn pending_entry(host: &Server, client: &Client, attempt: &Attempt) -> Option<Position> {
    let process = host.process()?;
    let (index, write) = process.waiting.iter().find(|(_, write)| {
        write.client == client.id && write.serial == client.serial && write.tries == attempt.tries
    })?;
    (*index > process.applied).then_some(Position { term: write.term, index: *index })
}

fn pending_read<'a>(host: &'a Server, client: &Client) -> Option<&'a Reading> {
    host.process()?.reads.values().find(|read| read.client == client.id && read.serial == client.serial)
}

/// Returns true if a message between a client and a server belongs to the present attempt.
fn is_of_attempt(flight: &Flight, client: &Client, attempt: &Attempt) -> bool {
    let (Parcel::Request { serial, tries, .. } | Parcel::Answer { serial, tries, .. }) = flight.parcel else {
        return false;
    };
    (serial, tries) == (client.serial, attempt.tries)
}

fn in_flight(flight: &Flight, message: Text) -> Text {
    match (flight.lost, flight.held) {
        (Some(_), _) => lost(message),
        (None, Some(_)) => text!("the network holds {message}", message),
        (None, None) => text!("{message} is still on its way", message),
    }
}
