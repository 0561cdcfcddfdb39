//! A server's possible knowledge of the other servers. No server sees the whole cluster: it knows the content of the
//! messages that it received, and what their senders knew when they sent them (happened-before, after Lamport). It is
//! read from the records of a run.

use alloc::collections::BTreeMap;
use alloc::vec::Vec;

use raft_core::{Index, Position, RoleName, ServerId, Term, Time};
use raft_sim_engine::world::event_log::{Record, Trip, What};
use raft_sim_engine::world::network::Place;
use raft_sim_scenario::MessageKind;

/// The possible knowledge of one server about each of the others.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Knowledge {
    /// The server that has the knowledge.
    pub server: ServerId,
    /// The knowledge about each of the others, in order.
    pub others: Vec<Heard>,
}

/// The possible knowledge about another server.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Heard {
    /// The other server.
    pub server: ServerId,
    /// The time up to which this server can know its actions, by any path of messages; `None` if there was no path.
    pub until: Option<Time>,
    /// The last message from it; `None` if this server received none since it last started.
    pub said: Option<Said>,
}

/// The last message from another server.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Said {
    /// The time at which it was sent. The state may have changed since.
    pub sent: Time,
    /// The sender's term.
    pub term: Term,
    /// The sender's role.
    pub role: RoleName,
    /// The highest known position of the sender's log in that term. Its term is 0 if the sender confirmed that its log
    /// matches the receiver's log up to this index.
    pub log: Position,
    /// The first entry of the message, if it contained the entries up to `log`.
    pub first: Option<Index>,
}

/// The maximum number of records to read. Newer messages have replaced older knowledge.
const MAX_RECORDS: usize = 100_000;

impl Knowledge {
    /// Returns the possible knowledge of a server at a time, from the records up to that time.
    pub fn of(server: ServerId, now: Time, servers: &[ServerId], records: &[Record]) -> Knowledge {
        // For each server and client, the latest moment that can have influenced this server.
        let mut known_until = BTreeMap::from([(Place::Server(server), now)]);
        let mut said: BTreeMap<ServerId, Said> = BTreeMap::new();
        let mut is_after_last_crash = true;

        // Going backwards, each arrival that this server can know of adds its sender's past, up to the time of sending.
        for record in records.iter().rev().take(MAX_RECORDS) {
            match &record.what {
                What::Arrived(trip) => {
                    if known_until.get(&trip.to).is_some_and(|until| *until >= record.at) {
                        let sent = known_until.entry(trip.from).or_insert(trip.sent);
                        *sent = trip.sent.max(*sent);
                    }
                    if is_after_last_crash && trip.to == Place::Server(server) {
                        merge_message(&mut said, trip);
                    }
                }
                // A crash loses the data in memory.
                What::Crashed(id, _) if *id == server => is_after_last_crash = false,
                _ => {}
            }
        }

        let others = servers.iter().filter(|id| **id != server).map(|id| Heard {
            server: *id,
            until: known_until.get(&Place::Server(*id)).copied(),
            said: said.get(id).copied(),
        });
        Knowledge { server, others: others.collect() }
    }

    /// Returns true if this server can know about an event at a server and time.
    pub fn covers(&self, server: ServerId, at: Time) -> bool {
        let is_known = |heard: &Heard| heard.server == server && heard.until.is_some_and(|until| at <= until);
        server == self.server || self.others.iter().any(is_known)
    }
}

/// Merges a message into the knowledge about its sender. Messages can overtake each other, so the term and the time of
/// sending decide which one is newer.
fn merge_message(said: &mut BTreeMap<ServerId, Said>, trip: &Trip) {
    let (Place::Server(from), Some(role)) = (trip.from, role(trip.kind)) else { return };
    let message =
        Said { sent: trip.sent, term: trip.gist.term(), role, log: trip.gist.last(), first: trip.gist.first() };

    let known = said.entry(from).or_insert(message);
    if message.term > known.term {
        *known = message;
    } else if message.term == known.term && message.sent > known.sent {
        *known = Said { log: known.log, first: known.first, ..message };
    }

    // Within a term a log only grows, so the longer position is the newer one.
    if message.term == known.term && message.log.index > known.log.index {
        known.log = message.log;
        known.first = message.first;
    }
}

/// Returns the role of a server that sends such a message.
fn role(kind: MessageKind) -> Option<RoleName> {
    Some(match kind {
        MessageKind::PreVote => RoleName::PreCandidate,
        MessageKind::Vote => RoleName::Candidate,
        MessageKind::Append
        | MessageKind::Heartbeat
        | MessageKind::Snapshot
        | MessageKind::Stream
        | MessageKind::TimeoutNow
        | MessageKind::ReadIndexReply => RoleName::Leader,
        MessageKind::PreVoteReply
        | MessageKind::VoteReply
        | MessageKind::AppendReply
        | MessageKind::SnapshotReply
        | MessageKind::HeartbeatReply
        | MessageKind::StreamOpen
        | MessageKind::StreamAck
        | MessageKind::ReadIndex => RoleName::Follower,
        MessageKind::Request | MessageKind::Answer => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::sync::Arc;
    use raft_core::{Envelope, Message};
    use raft_sim_engine::world::event_log::{MessageSummary, Trace};
    use raft_sim_engine::world::network::Parcel;
    use raft_sim_engine::world::run::Run;
    use raft_sim_scenario::parse;

    const S: [ServerId; 4] = [ServerId(0), ServerId(1), ServerId(2), ServerId(3)];

    fn arrives(from: usize, to: usize, sent: u64, at: u64) -> Record {
        let (from, to) = (Place::Server(S[from]), Place::Server(S[to]));
        let kind = MessageKind::Heartbeat;
        let trip = Trip {
            id: at,
            from,
            to,
            kind,
            sent: Time::millis(sent),
            gist: Default::default(),
            request: None,
            is_routine: false,
        };
        Record { at: Time::millis(at), event: at, what: What::Arrived(trip) }
    }

    fn until(knowledge: &Knowledge) -> Vec<Option<u64>> {
        knowledge.others.iter().map(|heard| heard.until.map(|at| at.0 / 1_000)).collect()
    }

    #[test]
    fn knowledge_spreads_with_messages_and_excludes_later_events() {
        let records = [arrives(1, 2, 10, 20), arrives(2, 3, 25, 40), arrives(1, 2, 30, 50)];
        let of = |n: usize, at| Knowledge::of(S[n], Time::millis(at), &S[1..], &records);
        assert_eq!(until(&of(3, 60)), [Some(10), Some(25)], "S2 had heard of S1 at 10 when it spoke at 25");
        assert_eq!(until(&of(2, 60)), [Some(30), None]);
        assert_eq!(until(&of(1, 60)), [None, None], "nobody has told S1 anything");
        assert!(of(3, 60).covers(S[1], Time::millis(10)) && !of(3, 60).covers(S[1], Time::millis(11)));
        assert!(of(3, 60).covers(S[3], Time::millis(59)));
    }

    #[test]
    fn a_late_message_adds_no_knowledge() {
        let records = [arrives(1, 2, 30, 35), arrives(1, 2, 10, 50)];
        let knowledge = Knowledge::of(S[2], Time::millis(60), &S[1..], &records);
        assert_eq!(until(&knowledge), [Some(30), None]);
        assert_eq!(knowledge.others[0].said.expect("it spoke").sent, Time::millis(30));
    }

    #[test]
    fn a_newer_term_replaces_the_position_of_a_log() {
        let asks = |term, index, sent, at| {
            let last = Position { term: Term(term - 1), index: Index(index) };
            let message = Message::RequestVote { last, transfer: false };
            let parcel = Parcel::Raft(Envelope { from: S[1], to: S[2], term: Term(term), message });
            let mut record = arrives(1, 2, sent, at);
            if let What::Arrived(trip) = &mut record.what {
                trip.gist = MessageSummary::of(&parcel);
            }
            record
        };
        // The message of the older term arrives last, and has the longer log.
        let records = [asks(5, 2, 30, 35), asks(2, 9, 10, 50)];
        let said = Knowledge::of(S[2], Time::millis(60), &S[1..], &records).others[0].said.expect("it spoke");
        assert_eq!((said.term, said.log.index), (Term(5), Index(2)));
    }

    fn run(text: &str, to: u64) -> (Vec<Record>, Run) {
        let mut trace = Trace::new();
        let mut run = Run::new(Arc::new(parse(text).expect("a scenario").scenario), &mut trace);
        while !run.advance(Time::millis(to), 1_000, &mut trace) {}
        (trace.drain().collect(), run)
    }

    const STORY: &str = "raft 1\nservers 3\nset latency 10ms\nat 0ms timeout S1\nat 100ms write x=1\n";

    #[test]
    fn replies_show_the_progress_of_followers_and_heartbeats_the_leader() {
        let (records, run) = run(STORY, 165);
        let world = run.world();
        let of = |n: usize| Knowledge::of(S[n], world.now(), &S[1..], &records).others;
        let leader = of(1);
        assert!(leader.iter().all(|heard| heard.said.expect("they answered").role == RoleName::Follower));
        assert_eq!(leader[0].said.expect("it answered").log.index, Index(2));
        let told = of(2)[0].said.expect("the leader spoke");
        assert_eq!((told.role, told.term, told.log), (RoleName::Leader, Term(1), world.servers()[0].log().last()));
        assert_eq!(of(2)[1].said, None, "followers do not speak to each other");
        assert!(of(2)[1].until.is_some(), "but the leader had heard of it");
    }

    #[test]
    fn a_crash_deletes_knowledge() {
        let story = [STORY, "at 150ms crash S2\nat 151ms restart S2\n"].concat();
        let (records, run) = run(&story, 152);
        let knowledge = Knowledge::of(S[2], run.world().now(), &S[1..], &records);
        assert!(knowledge.others.iter().all(|heard| heard.said.is_none()));
    }
}
