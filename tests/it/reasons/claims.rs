//! The meaning of each claim, tried on copies of the world.

use std::collections::{BTreeMap, BTreeSet};

use raft_core::{Index, Position, ServerId, Term, Time};
use raft_sim::explain::inspect::{Claim, Reason, Subject, answer, explain};
use raft_sim::explain::why::{Answer, Fact, Question};
use raft_sim::scenario::{Action, Change, Scope, Set, Who};
use raft_sim::timeline::Timeline;
use raft_sim::world::World;
use raft_sim::world::event_log::Trace;
use raft_sim::world::network::Place;
use raft_sim::world::node_host::Server;

use super::{at, runs};

/// The time for which a claim that something does not happen is tried.
const TRIAL: Time = Time::millis(700);

/// The entries that were called committed or lost, each with the newest term of that moment.
#[derive(Default)]
pub struct Fates(BTreeMap<(Position, Claim), Term>);

impl Fates {
    /// Checks the earlier claims against the servers of a later moment.
    pub fn check(&self, timeline: &Timeline) {
        for (&(entry, claim), &term) in &self.0 {
            for server in timeline.run().world().servers().iter().filter(|it| it.log().base().index <= entry.index) {
                let has_it = server.log().term(entry.index) == Some(entry.term);
                let has_committed = server.commit() >= entry.index;
                let is_false = match claim {
                    Claim::Lost => has_it && has_committed,
                    _ => !has_it && (has_committed || server.leads() && server.term() >= term),
                };
                assert!(!is_false, "{entry} was {claim:?}, but see {} {}", server.id, runs::replay(timeline));
            }
        }
    }
}

/// Checks all claims of a moment, and notes their kinds.
pub fn check_moment(timeline: &Timeline, fates: &mut Fates, seen: &mut BTreeSet<(&'static str, Claim)>) {
    let world = timeline.run().world();
    for subject in runs::subjects(world) {
        let Some(reason) = explain(subject, timeline).reason else { continue };
        if let (Subject::Entry(entry), Claim::Committed | Claim::Lost) = (subject, reason.claim) {
            fates.0.entry((entry, reason.claim)).or_insert(world.servers().iter().map(Server::term).max().unwrap());
        }
        assert!(holds(subject, &reason, world), "{} {}", reason.text(), runs::replay(timeline));
        let kind = match subject {
            Subject::Cluster => "cluster",
            Subject::Server(_) => "server",
            Subject::Entry(_) => "entry",
            Subject::Client(_) => "client",
        };
        seen.insert((kind, reason.claim));
    }
    let index = world.checker().committed();
    for server in world.servers().iter().filter(|server| server.commit() < index).map(|server| server.id) {
        let question = Question::NotKnown(server, index);
        let reason = answer(question, timeline).unwrap();
        let knows = |world: &World| world.server(server).unwrap().commit() >= index;
        let holds = match reason.claim {
            Claim::Announced => some_delivery(world, Place::Server(server), 0, &knows),
            Claim::Blocked | Claim::OldTerm => !happens_under_this_leader(world, &knows),
            _ => true,
        };
        assert!(holds, "{} {}", reason.text(), runs::replay(timeline));
        seen.insert(("knowledge", reason.claim));
        // Without a leader, the facts are about the messages of an election.
        let facts =
            if world.leader().is_some() { Answer::to(question, world, timeline.records()).reasons } else { Vec::new() };
        for fact in &facts {
            if let Some(is_kept) = keeps_promise(&fact.fact, server, index, world) {
                assert!(is_kept, "{question} {fact:?} {}", runs::replay(timeline));
                seen.insert(("fact", Claim::Announced));
            }
        }
    }
}

fn holds(subject: Subject, reason: &Reason, world: &World) -> bool {
    match (subject, reason.claim) {
        (Subject::Cluster, Claim::Blocked) => !happens(world, &|later| later.leader().is_some()),
        (Subject::Server(id), Claim::Blocked | Claim::Outdated | Claim::Defeated) => {
            let now = world.server(id).unwrap();
            let succeeds = |it: &Server| !now.leads() || it.commit() > now.log().last_index();
            !happens(world, &|later| {
                later.server(id).is_some_and(|it| it.leads() && it.term() == now.term() && succeeds(it))
            })
        }
        (Subject::Entry(entry), Claim::Blocked | Claim::OldTerm) => {
            !happens_under_this_leader(world, &|later| later.checker().committed_term(entry.index) == Some(entry.term))
        }
        (Subject::Client(id), Claim::Announced) => {
            let serial = world.client(id).unwrap().serial;
            let has_result = |later: &World| later.client(id).unwrap().calls(serial).all(|call| call.result.is_some());
            some_delivery(world, Place::Client(id), 0, &has_result)
        }
        _ => true,
    }
}

/// Returns true if a condition comes about without any action.
fn happens(start: &World, condition: &dyn Fn(&World) -> bool) -> bool {
    condition(&play_until(start, condition))
}

fn play_until(start: &World, condition: &dyn Fn(&World) -> bool) -> World {
    let mut world = start.clone();
    while !condition(&world) && world.now() < start.now() + TRIAL && world.step(&mut Trace::silent()) {}
    world
}

/// Like [`happens`], but before another leader or a further entry intervenes.
fn happens_under_this_leader(start: &World, condition: &dyn Fn(&World) -> bool) -> bool {
    let leadership = |world: &World| world.leading().map(|leader| (leader.term(), leader.log().last()));
    let end = play_until(start, &|later| condition(later) || leadership(later) != leadership(start));
    condition(&end) && leadership(&end) == leadership(start)
}

/// Returns true if the delivery of one message, with a number after `after`, brings a condition about.
fn some_delivery(world: &World, to: Place, after: u64, condition: &dyn Fn(&World) -> bool) -> bool {
    world.flights().iter().any(|flight| {
        flight.to == to && flight.id > after && flight.lost.is_none() && condition(&delivered(world, flight.id))
    })
}

fn delivered(world: &World, message: u64) -> World {
    let mut later = world.clone();
    later.act(&Action::Deliver(world.select(message).unwrap()), &mut Trace::silent()).unwrap();
    later
}

/// Returns true if the message that a fact announces tells a server of a commit; `None` for other facts.
fn keeps_promise(fact: &Fact, server: ServerId, index: Index, world: &World) -> Option<bool> {
    let knows = |world: &World| world.server(server).unwrap().commit() >= index;
    match *fact {
        Fact::UnderWay { trip, .. } if world.server(server)?.runs() => Some(knows(&delivered(world, trip.id))),
        Fact::NextWord { leader, .. } => {
            let mut later = world.clone();
            for action in
                [Action::Set(Set { change: Change::Loss(0), on: Scope::All }), Action::Heartbeat(Who::Server(leader))]
            {
                later.act(&action, &mut Trace::silent()).unwrap();
            }
            Some(some_delivery(&later, Place::Server(server), world.flights_sent(), &knows))
        }
        _ => None,
    }
}

/// A leader that does not know of a commit has no message that brings the news.
#[test]
fn the_promise_of_a_useless_message_is_found_false() {
    let text = "servers 3\nset no-op off\nset latency 5ms\nstart S1 term 1 log 1\nstart S2 term 1 log 1\n\
                start S3 term 1 log 1 commit 1\nat 0ms timeout S1";
    let leader = ServerId(1);
    let server = ServerId(2);
    let index = Index(1);
    for millis in [112, 130] {
        let timeline = at(text, millis);
        let world = timeline.run().world();
        let former = match world.flights().iter().find(|flight| flight.to == Place::Server(server)) {
            Some(heartbeat) => Fact::UnderWay { trip: heartbeat.trip(), left: Time::millis(3) },
            None => Fact::NextWord { leader, server, left: Time::millis(30) },
        };
        assert_eq!(keeps_promise(&former, server, index, world), Some(false));
        check_moment(&timeline, &mut Fates::default(), &mut BTreeSet::new());
        assert_eq!(answer(Question::NotKnown(server, index), &timeline).unwrap().section, Some("§5.4.2"));
    }
}
