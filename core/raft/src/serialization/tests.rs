//! Tests of messages and stored state (Figure 2) as JSON.

use alloc::string::{String, ToString};
use alloc::sync::Arc;
use alloc::vec::Vec;
use alloc::{format, vec};
use core::fmt::Debug;

use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::*;

const LAST: Position = Position { term: Term(1), index: Index(2) };

fn members() -> Membership {
    Membership::with_learners([1, 2, 3].map(ServerId), [ServerId(4)])
}

fn entries() -> Entries {
    let payloads = [Payload::Noop, Payload::Command(vec![7; 17].into()), Payload::Membership(Arc::new(members()))];
    payloads.into_iter().map(|payload| Entry { term: Term(1), payload }).collect()
}

fn writes() -> [Write; 3] {
    let snapshot = Snapshot { last: LAST, membership: Arc::new(members()), image: Image::from(&b"x=1"[..]) };
    [
        Write::State(HardState { term: Term(1), voted_for: Some(ServerId(2)) }),
        Write::Log { first: Index(1), entries: entries() },
        Write::Snapshot { snapshot, base: LAST },
    ]
}

fn disk() -> Durable {
    let mut disk = Durable::new(members());
    writes().iter().for_each(|write| disk.write(write));
    disk
}

fn from_s2(message: Message) -> Envelope {
    Envelope { from: ServerId(2), to: ServerId(1), term: Term(2), message }
}

fn envelopes() -> [Envelope; 17] {
    let (index, piece) = (Index(3), Image::from(&b"abc"[..]).piece(1, 1));
    let later = Position { index: Index(9), ..LAST };
    [
        Message::RequestPreVote { next: Term(3), last: LAST },
        Message::PreVoteReply { next: Term(3), refused: Some(VoteRefusal::Removed { committed: later }) },
        Message::RequestVote { last: later, transfer: false },
        Message::RequestVoteReply { refused: None },
        Message::AppendEntries { previous: LAST, entries: entries(), commit: index, round: 1 },
        Message::AppendAccepted { matched: index, round: 1 },
        Message::AppendRefused { previous: index, last: Index(2), hint: LAST, round: 1 },
        Message::InstallSnapshot { last: later, membership: Arc::new(members()), offset: 0, of: 1, piece },
        Message::PieceAccepted { last: LAST, offset: 0, received: 1 },
        Message::ReadIndex { id: ReadId(1) },
        Message::ReadIndexReply { id: ReadId(1), index: Some(index) },
        Message::Heartbeat { commit: index, sent: Some(index), round: 1 },
        Message::HeartbeatReply { verified: index, round: 1 },
        Message::StreamOpen { epoch: 1, last: LAST },
        Message::StreamReset { epoch: 1, at: LAST },
        Message::StreamEntries { epoch: 1, previous: LAST, entries: entries(), commit: index },
        Message::StreamAck { epoch: 1, matched: index },
    ]
    .map(from_s2)
}

fn json(value: &impl Serialize) -> String {
    serde_json::to_string(value).expect("JSON")
}

#[track_caller]
fn check_round_trip<T: Serialize + DeserializeOwned + PartialEq + Debug>(value: T) {
    assert_eq!(serde_json::from_str::<T>(&json(&value)).expect("a valid value"), value);
}

#[test]
fn messages_and_stored_state_are_read_as_they_were_written() {
    check_round_trip(envelopes());
    check_round_trip(writes());
    check_round_trip(disk());
    check_round_trip(Durable::default());
    assert!(serde_json::to_string(&Command::standing_for(b"x", 100)).is_err());
}

#[track_caller]
fn check_refused<T: Serialize + DeserializeOwned + Debug>(value: &T, right: &str, wrong: &str, problem: &str) {
    let error = serde_json::from_str::<T>(&json(value).replacen(right, wrong, 1)).expect_err("an invalid value");
    assert!(error.to_string().contains(problem), "{error}");
}

#[test]
fn a_value_that_breaks_an_invariant_is_refused() {
    check_refused(&members(), "[1,2,3]", "[1,2,2]", "twice");
    check_refused(&members(), "[1,2,3]", "[2,1,3]", "ascending");
    check_refused(&members(), "[4]", "[3]", "twice");
    check_refused(&writes()[1], r#""first":1"#, r#""first":0"#, "first index");
    check_refused(&writes()[2], r#""index":2"#, r#""index":1"#, "after the end of the snapshot");
    check_refused(&disk(), r#""index":2"#, r#""index":9"#, "does not continue");
}

/// Returns the values that are accepted after one number of the JSON is replaced by an extreme one.
fn with_extreme_numbers<T: Serialize + DeserializeOwned>(value: &T) -> Vec<T> {
    let text = json(value);
    // Each number of these values is one digit.
    let digits = text.match_indices(|c: char| c.is_ascii_digit());
    let changed = digits.flat_map(|(at, _)| {
        [0, u64::MAX / 2, u64::MAX].map(|number| format!("{}{number}{}", &text[..at], &text[at + 1..]))
    });
    changed.filter_map(|text| serde_json::from_str(&text).ok()).collect()
}

/// Gives a server a message, and then makes it append an entry and start an election.
fn exercise(mut node: Node, envelope: Envelope) {
    let propose = Input::Propose(ProposalId(1), vec![1].into());
    let timers = Timer::ALL.map(Input::TimerFired);
    for input in [Input::Message(envelope), propose].into_iter().chain(timers).chain(win_election()) {
        node.step(input, &Rules::PAPER, &mut Outbox::default());
    }
}

fn win_election() -> [Input; 3] {
    let vote = from_s2(Message::RequestVoteReply { refused: None });
    [Input::TimerFired(Timer::Election), Input::Persisted(Token(u64::MAX)), Input::Message(vote)]
}

#[test]
fn no_accepted_number_makes_a_server_panic() {
    let start = |disk| Node::start(ServerId(1), Config::default(), disk, Index(0), &mut Outbox::default());
    let (follower, mut leader) = (start(disk()), start(disk()));
    win_election().into_iter().for_each(|input| leader.step(input, &Rules::PAPER, &mut Outbox::default()));
    assert_eq!(leader.role(), RoleName::Leader);
    for envelope in envelopes().iter().flat_map(with_extreme_numbers) {
        exercise(follower.clone(), envelope.clone());
        exercise(leader.clone(), envelope);
    }
    for disk in with_extreme_numbers(&disk()) {
        exercise(start(disk), from_s2(Message::TimeoutNow));
    }
}
