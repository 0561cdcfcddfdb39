//! The cards of random messages in random runs, compared with what those runs then do.

use std::collections::{BTreeMap, BTreeSet};

use raft_core::{Index, Message, RoleName};
use raft_sim::explain::exchange::{Fate, Followed, Leg, NextKind, follow};
use raft_sim::explore::Chance;
use raft_sim::explore::draw::{self, Idle};
use raft_sim::scenario::{Scenario, format_action, parse};
use raft_sim::timeline::Timeline;
use raft_sim::world::World;
use raft_sim::world::broken_rules::Bug;
use raft_sim::world::event_log::{Trace, What};
use raft_sim::world::network::{Flight, Parcel, Place, Reply};
use raft_sim::world::node_host::Server;

use super::words;
use crate::chaos;

/// The most events of a run.
const EVENTS: u64 = 1_500;

/// Phrases that the thorough test must have met.
const RARE: [&str; 12] = [
    "Deleted:",
    "is broken here",
    "leaves after",
    "never leaves",
    "crashes while this message waits",
    "A duplicate",
    "tries again",
    "ignores this outdated reply",
    "steps down",
    "is the leader of",
    "and answers",
    "This heartbeat repeats",
];

#[test]
fn each_card_is_true_each_reply_is_its_own_and_the_run_is_unchanged() {
    let mut met = BTreeMap::new();
    for seed in 0..effort::runs(300) {
        follow_in_random_run(seed, &mut met);
    }
    println!("{met:#?}");
    assert!(met["replies"] > 100);
    if effort::is_thorough() {
        assert!(RARE.iter().all(|phrase| met.contains_key(phrase)), "{met:#?}");
    }
}

/// Returns a small cluster whose faults come so often that they meet messages in flight and replies behind a disk.
fn frequent_faults(seed: u64, chance: &mut Chance) -> Scenario {
    let mut lines = vec![format!("raft 1\nservers 3\nclients 6\nseed {seed}\nset loss 5%\nset duplicate 15%")];
    lines.extend(draw::settings(&["replication", "backtrack", "batch"], chance));
    lines.push(format!("set fsync {}ms\nset disk-blocks {}", chance.pick(&[0, 5, 30]), chance.pick(&["on", "off"])));
    let mut idle = Idle::default();
    for step in 1..100 {
        lines.push(format!("at {}ms {}", 70 * step, format_action(&draw::fault(chance, 3, &["x1"], &mut idle))));
    }
    parse(&lines.join("\n")).unwrap().scenario
}

fn follow_in_random_run(seed: u64, met: &mut BTreeMap<&str, usize>) {
    let mut chance = Chance::new(seed);
    let mut scenario = if seed % 4 == 1 { chaos::scenario(seed) } else { frequent_faults(seed, &mut chance) };
    if seed % 3 == 2 {
        scenario.bugs.push(*chance.pick(&Bug::all().collect::<Vec<_>>()));
    }
    let mut timeline = Timeline::new(scenario.clone());
    let mut replies = BTreeSet::new();
    let mut followed = 0;
    let mut receiver = None;
    while timeline.events() < EVENTS && !timeline.run().is_over() && timeline.step() {
        let world = timeline.run().world();
        // For a while, all messages to one server are followed, so that two of them could claim the same reply.
        if chance.below(50) == 0 {
            receiver = Some(Place::Server(chance.pick(world.servers()).id));
        }
        for flight in world.flights().into_iter().filter(|it| it.id > followed && Some(it.to) == receiver).take(8) {
            let leg = follow(&timeline, Followed::new(flight.id, timeline.events())).unwrap();
            let card = format!("seed {seed}, message {}\n{}", flight.id, words(&leg.ended));
            check_end(&timeline, &leg, &card);
            if let Some(next) = leg.next {
                let after = follow(&timeline, next.message).expect(&card).flight;
                assert_eq!((after.from, after.to), (flight.to, flight.from), "{card}");
                if next.kind == NextKind::Reply {
                    check_reply(&leg, &after, &card);
                    assert!(replies.insert(after.id), "another request has the same reply: {card}");
                    *met.entry("replies").or_default() += 1;
                }
            } else if leg.ended.is_accepted.is_some() && world.full_since().is_none() {
                assert!(card.contains("The reply waits"), "{card}");
            }
            for phrase in RARE.into_iter().filter(|phrase| card.contains(phrase)).chain(["messages"]) {
                *met.entry(phrase).or_default() += 1;
            }
        }
        followed = world.flights_sent();
    }
    let mut untouched = Timeline::new(scenario);
    untouched.seek_event(timeline.events());
    assert_eq!(timeline.run().world().digest(), untouched.run().world().digest(), "seed {seed}");
    assert!(timeline.scenario() == untouched.scenario() && timeline.branches().is_empty(), "seed {seed}");
}

/// Plays to the event that a leg names, and compares its card with that event.
fn check_end(timeline: &Timeline, leg: &Leg, card: &str) {
    let Some(end) = leg.end else { return };
    let mut run = timeline.run().clone();
    while run.world().events() + 1 < end.event {
        run.step(&mut Trace::silent());
    }
    let before = run.world().clone();
    let mut trace = Trace::new();
    run.step(&mut trace);
    let after = run.world();
    let has_message = |world: &World| world.flights().iter().any(|it| it.id == leg.flight.id);
    assert!(after.now() == end.time && !has_message(after), "{card}");
    let fate = trace.drain().find_map(|record| match record.what {
        What::Lost(..) | What::Crashed(..) => Some(Fate::Lost),
        What::Waits(_) => Some(Fate::Waits),
        _ => None,
    });
    assert_eq!(leg.fate, fate.unwrap_or(Fate::Arrives), "{card}");
    assert!(leg.fate == Fate::Lost || has_message(&before), "{card}");
    assert!(!leg.ended.verdict.is_empty(), "{card}");
    if leg.ended.checks.is_empty() {
        return;
    }
    assert_eq!(leg.ended.checks.iter().filter(|check| check.decides).count(), 1, "{card}");
    let id = leg.flight.to.server().unwrap();
    let change = Change { card, old: before.server(id).unwrap(), new: after.server(id).unwrap() };
    change.check_term_and_role();
    match message(&leg.flight) {
        Message::AppendEntries { .. } => {
            change.check_log();
            change.check_timer(after);
        }
        Message::RequestVote { .. } => {
            change.check_vote(leg);
            change.check_timer(after);
        }
        Message::RequestVoteReply { .. } => {}
        _ => {
            change.check_progress(leg.flight.from);
            change.check_retry(&before, after);
            change.check_commit(&before, after);
        }
    }
}

/// A card, and its receiver before and after the delivery.
struct Change<'a> {
    card: &'a str,
    old: &'a Server,
    new: &'a Server,
}

impl Change<'_> {
    /// Returns the numbers between a phrase and the end of its sentence; `None` if the card lacks the phrase.
    fn numbers(&self, phrase: &str) -> Option<Vec<u64>> {
        let sentence = self.card.split_once(phrase)?.1.split('.').next()?;
        Some(sentence.split([' ', ',']).filter_map(|word| word.parse().ok()).collect())
    }

    /// Returns the first and the last of those numbers.
    fn range(&self, phrase: &str) -> Option<(Index, Index)> {
        self.numbers(phrase).map(|numbers| (Index(numbers[0]), Index(numbers[numbers.len() - 1])))
    }

    fn check_term_and_role(&self) {
        let Change { card, old, new } = self;
        let adopts = format!("{} is newer than {}, so {} adopts it", new.term(), old.term(), new.id);
        assert_eq!(card.contains(&adopts), new.term() > old.term(), "{card}");
        assert_eq!(card.contains("is the leader of"), new.leads() && !old.leads(), "{card}");
        let follows = |server: &Server| server.view().unwrap().role == RoleName::Follower;
        assert_eq!(card.contains("steps down"), follows(new) && !follows(old), "{card}");
    }

    fn check_log(&self) {
        let Change { card, old, new } = self;
        let deleted = self.range("Deleted: ");
        if let Some((first, last)) = deleted {
            assert_eq!(last, old.log().last_index(), "{card}");
            assert!(old.log().term(first) != new.log().term(first) || card.contains("is broken"), "{card}");
        } else {
            assert!(new.log().holds(old.log().last()) || new.log().base().index > old.log().last_index(), "{card}");
        }
        let first_free = deleted.map_or(old.log().last_index().next(), |(first, _)| first);
        match self.range("Appended: ") {
            Some(appended) => assert_eq!(appended, (first_free, new.log().last_index()), "{card}"),
            None => assert_eq!(old.log().last(), new.log().last(), "{card}"),
        }
        let commit = self.range("Raise commitIndex From").or(self.range("Raise commitIndex It stays"));
        assert_eq!(commit.unwrap_or((old.commit(), old.commit())), (old.commit(), new.commit()), "{card}");
    }

    fn check_timer(&self, after: &World) {
        let Change { card, old, new } = self;
        if card.contains("restarts its timer") {
            assert_eq!(new.election_timer().unwrap().0, after.now(), "{card}");
        } else if card.contains("replies") {
            assert_eq!(new.election_timer(), old.election_timer(), "{card}");
        }
    }

    fn check_vote(&self, leg: &Leg) {
        let Change { card, old, new } = self;
        if card.contains("replies true") {
            assert_eq!(new.voted_for(), leg.flight.from.server(), "{card}");
        } else {
            assert!([None, old.voted_for()].contains(&new.voted_for()), "{card}");
        }
    }

    fn check_progress(&self, follower: Place) {
        let card = self.card;
        let progress = |server: &Server| {
            let known = server.view()?.followers.iter().find(|it| Place::Server(it.server) == follower)?;
            Some((known.next.0, known.matched.0))
        };
        let Some(((old_next, old_match), (next, matched))) = progress(self.old).zip(progress(self.new)) else { return };
        let change = (matched != old_match).then(|| vec![old_match, matched, next]);
        assert_eq!(self.numbers("matchIndex of"), change, "{card}");
        assert!(self.numbers("nextIndex goes from").is_none_or(|said| said == [old_next, next, matched]), "{card}");
        assert!(self.numbers(". nextIndex is").is_none_or(|said| said == [next, matched]), "{card}");
    }

    fn check_retry(&self, before: &World, after: &World) {
        let Some((first, _)) = self.range("tries again from") else { return };
        let retry = after.flights().into_iter().find(|it| it.id > before.flights_sent()).expect(self.card);
        let begins_there = match message(retry) {
            Message::AppendEntries { previous, .. } => previous.index.next() == first,
            Message::InstallSnapshot { last, .. } => first <= last.index,
            _ => false,
        };
        assert!(begins_there, "{}", self.card);
    }

    fn check_commit(&self, before: &World, after: &World) {
        let Change { card, old, new } = self;
        let committed = (new.commit() > old.commit()).then(|| (old.commit().next(), new.commit()));
        assert_eq!(self.range(" commits "), committed, "{card}");
        for client in after.clients() {
            let is_answered = after.flights().iter().any(|it| {
                let is_outcome = matches!(it.parcel, Parcel::Answer { reply: Reply::Outcome(_), .. });
                is_outcome && it.id > before.flights_sent() && it.to == Place::Client(client.id)
            });
            assert_eq!(card.contains(&client.id.to_string()), is_answered, "{card}");
        }
    }
}

fn check_reply(request: &Leg, reply: &Flight, card: &str) {
    let arrival = request.end.unwrap().time;
    assert!(reply.sent >= arrival && reply.id > request.flight.id, "{card}");
    assert_eq!(card.contains("leaves after"), reply.sent > arrival, "{card}");
    let is_accepted = match (message(&request.flight), message(reply)) {
        (Message::AppendEntries { previous, entries, round, .. }, Message::AppendAccepted { matched, round: echo }) => {
            assert_eq!((previous.index.0 + entries.len() as u64, round), (matched.0, echo), "{card}");
            true
        }
        (Message::AppendEntries { previous, round, .. }, Message::AppendRefused { previous: at, round: echo, .. }) => {
            assert!(previous.index == *at && [0, *round].contains(echo), "{card}");
            false
        }
        (Message::RequestVote { .. }, Message::RequestVoteReply { refused }) => refused.is_none(),
        (Message::AppendEntries { .. } | Message::RequestVote { .. }, other) => panic!("{other:?} answers {card}"),
        _ => return,
    };
    assert!(request.ended.checks.is_empty() || card.contains(&format!("replies {is_accepted}")), "{card}");
}

fn message(flight: &Flight) -> &Message {
    let Parcel::Raft(envelope) = &flight.parcel else { panic!("{flight:?} is no message of Raft") };
    &envelope.message
}
