//! Following an exchange: each way in which a message or its reply can end.

mod random;

use raft_core::{ServerId, Time};
use raft_sim::explain::exchange::{Fate, Followed, Leg, NextKind, follow};
use raft_sim::scenario::{Action, MessageKind, parse};
use raft_sim::timeline::Timeline;
use raft_sim::world::network::Place;
use raft_sim_picture::card::MessageFacts;

/// Returns a run in which each message takes 10 ms. S1 is the leader from 20 ms on, with heartbeats at 70 ms, 120 ms
/// and so on.
fn run(head: &str, steps: &str) -> Timeline {
    let text =
        format!("raft 1\nservers 3\nset latency 10ms\nset election-timeout 60s\n{head}\nat 0ms timeout S1\n{steps}");
    Timeline::new(parse(&text).unwrap().scenario)
}

/// Returns a run in which entry 2 travels to the followers from 85 ms to 95 ms.
fn write(steps: &str) -> Timeline {
    run("", &format!("at 75ms write x=7 to S1\n{steps}"))
}

/// Moves to a time, and follows the latest message of a kind that is on its way to a server.
#[track_caller]
fn click(timeline: &mut Timeline, millis: u64, kind: MessageKind, to: u32) -> Leg {
    timeline.seek(Time::millis(millis));
    let flights = timeline.run().world().flights();
    let flight = flights.iter().rfind(|it| it.kind() == kind && it.to == Place::Server(ServerId(to))).unwrap();
    follow(timeline, Followed::new(flight.id, timeline.events())).unwrap()
}

/// Moves to the end of a leg, and follows the next message.
#[track_caller]
fn go_on(timeline: &mut Timeline, leg: &Leg) -> Leg {
    timeline.seek_event(leg.end.unwrap().event);
    follow(timeline, leg.next.unwrap().message).unwrap()
}

fn words(card: &MessageFacts) -> String {
    let mut lines = vec![format!("{} {}", card.name, card.route)];
    for (name, value) in &card.fields {
        lines.push(format!("{name} {value}{}", if card.marked.contains(name) { " *" } else { "" }));
    }
    for check in &card.checks {
        lines.push(format!("{}{} {}", if check.decides { "> " } else { "" }, check.question, check.answer));
    }
    lines.extend([&card.verdict].into_iter().chain(&card.notes).map(ToString::to_string));
    lines.join("\n")
}

#[track_caller]
fn check_says(card: &MessageFacts, phrases: &[&str]) {
    let words = words(card);
    for phrase in phrases {
        assert!(words.contains(phrase), "{phrase:?} is not in:\n{words}");
    }
}

#[test]
fn an_entry_is_followed_to_its_commit() {
    let timeline = &mut write("");
    let request = click(timeline, 86, MessageKind::Append, 2);
    assert_eq!(request.outlook(timeline.run().world()), "It arrives in 9 ms.");
    check_says(request.facts(timeline.run().world()), &["AppendEntries from S1 to S2", "entries 2: x=7, term 1"]);
    let reply = go_on(timeline, &request);
    check_says(
        request.facts(timeline.run().world()),
        &[
            "has reached S2",
            "> Does entry 1 (prevLogIndex) have",
            "Appended: entry 2.",
            "S2 restarts its timer, and replies true.",
        ],
    );
    check_says(
        &reply.ended,
        &["matchIndex 2 *", "goes from 1 to 2", "S1 commits entry 2, and answers C1.", "* Not in Figure 2"],
    );
    assert_eq!(reply.next, None);
}

#[test]
fn a_vote_request_is_followed_to_the_win_or_to_the_reason_of_its_refusal() {
    let timeline = &mut run("", "");
    let request = click(timeline, 1, MessageKind::Vote, 2);
    check_says(&request.ended, &["S2 votes for S1, restarts its timer, and replies true."]);
    check_says(&go_on(timeline, &request).ended, &["> Are the votes a majority? Yes.", "S1 is the leader of term 1."]);

    let timeline = &mut run("", "at 1ms timeout S3");
    let request = click(timeline, 2, MessageKind::Vote, 2);
    check_says(&request.ended, &["> Is votedFor null or candidateId? No. S2 has voted for S1.", "S2 replies false."]);
    check_says(&go_on(timeline, &request).ended, &["No. S2 already voted for S1 in this term."]);
}

#[test]
fn each_fate_of_a_request_is_named() {
    for (steps, fate, end, phrase) in [
        ("at 90ms drop S1->S2", Fate::Lost, 90, "is dropped"),
        ("at 90ms isolate S2", Fate::Lost, 95, "the link is cut"),
        ("at 90ms crash S2", Fate::Lost, 95, "S2 is down"),
        ("at 90ms pause S2", Fate::Waits, 95, "S2 is paused"),
        ("at 90ms pause S2\nat 3000s resume S2", Fate::Waits, 95, "S2 is paused"),
        ("at 90ms pause S2\nat 200ms crash S2", Fate::Lost, 200, "S2 crashes while this message waits"),
        ("at 90ms pause S2\nat 200ms resume S2", Fate::Arrives, 200, "Appended: entry 2."),
        ("at 90ms duplicate S1->S2", Fate::Arrives, 95, "A duplicate of it is in flight."),
        ("at 90ms settle", Fate::Arrives, 90, "Appended: entry 2."),
    ] {
        let timeline = &mut write(steps);
        let leg = click(timeline, 86, MessageKind::Append, 2);
        assert_eq!((leg.fate, leg.end.unwrap().time), (fate, Time::millis(end)), "{steps}");
        check_says(&leg.ended, &[phrase]);
        assert_eq!(leg.next.is_some(), fate == Fate::Arrives, "{steps}");
        if leg.next.is_some() {
            check_says(&go_on(timeline, &leg).ended, &["matchIndex of S2 goes from 1 to 2"]);
        }
    }
}

#[test]
fn a_held_message_has_no_end_until_the_user_delivers_it_however_late() {
    let timeline = &mut write("");
    let id = click(timeline, 86, MessageKind::Append, 2).flight.id;
    let message = Followed::new(id, timeline.events());
    timeline.act(Action::Hold(timeline.run().world().select(id).unwrap())).unwrap();
    let leg = follow(timeline, message).unwrap();
    assert_eq!((leg.fate, leg.end), (Fate::Held, None));
    assert_eq!(leg.outlook(timeline.run().world()), "It is held.");
    timeline.seek(Time::seconds(100));
    timeline.act(Action::Deliver(timeline.run().world().select(id).unwrap())).unwrap();
    check_says(follow(timeline, message).unwrap().facts(timeline.run().world()), &["S2 already has entry 2"]);
}

#[test]
fn a_reply_waits_for_the_disk_behind_earlier_replies() {
    let timeline = &mut write("at 84ms set fsync 70ms on S2\nat 87ms duplicate S1->S2");
    let first = click(timeline, 86, MessageKind::Append, 2);
    let copy = click(timeline, 88, MessageKind::Append, 2);
    let heartbeat = click(timeline, 121, MessageKind::Append, 2);
    check_says(&first.ended, &["The reply waits for the disk of S2, and leaves after 70 ms."]);
    check_says(&heartbeat.ended, &["This heartbeat repeats entry 2", "leaves after 35 ms."]);
    assert!(first.sent.notes.is_empty());
    let reply = go_on(timeline, &first);
    assert_eq!(reply.outlook(timeline.run().world()), "S2 has not sent it yet.");
    assert_eq!([copy, heartbeat].map(|leg| leg.next.unwrap().message.id - reply.flight.id), [1, 2]);
}

#[test]
fn a_reply_that_never_leaves_is_not_replaced_by_a_later_one() {
    for (steps, phrase) in
        [("at 100ms crash S2\nrestart S2", "never leaves: S2 crashes first"), ("at 100ms pause S2", "until S2 resumes")]
    {
        let leg = click(&mut write(&format!("at 84ms set fsync 70ms on S2\n{steps}")), 86, MessageKind::Append, 2);
        check_says(&leg.ended, &[phrase]);
        assert_eq!(leg.next, None);
    }
}

#[test]
fn an_ignored_request_has_no_reply() {
    let leg = click(&mut run("set check-quorum on", "at 100ms timeout S3"), 101, MessageKind::Vote, 2);
    check_says(&leg.ended, &["S2 ignores"]);
    assert_eq!((leg.fate, leg.next), (Fate::Arrives, None));
}

#[test]
fn the_next_messages_lead_through_a_whole_log_repair() {
    let logs = "start S1 term 3 log 1 3 3 3 3 3 3\nstart S2 term 2 log 1 2 2 2 2 2 2\nset backtrack entry";
    for seed in 0..20 {
        // Heartbeats repeat the requests, and with these latencies their replies often come first.
        let head = format!("{logs}\nseed {seed}\nset batch 4");
        let timeline = &mut run(&head, "at 21ms set latency 5ms..40ms");
        let mut leg = click(timeline, 21, MessageKind::Append, 2);
        let mut retries = 0;
        while let Some(next) = leg.next {
            retries += usize::from(next.kind == NextKind::Retry);
            assert!(retries < 20, "seed {seed}");
            leg = go_on(timeline, &leg);
        }
        timeline.seek_event(leg.end.unwrap().event);
        let servers = timeline.run().world().servers();
        assert!(retries >= 3 && servers[1].log().last() == servers[0].log().last(), "seed {seed}");
    }
}

#[test]
fn a_repair_explains_its_jump_and_ends_with_the_matching_log() {
    let timeline = &mut run("start S1 term 1 log 1 1 1\nstart S3 term 1 log 1 1 1", "");
    let request = click(timeline, 21, MessageKind::Append, 2);
    let rejection = go_on(timeline, &request);
    check_says(&rejection.ended, &["nextIndex goes from 4 to 1", "Figure 2 lowers nextIndex by 1."]);
    let retry = go_on(timeline, &rejection);
    check_says(&retry.sent, &["entries 1: term 1; …; 4: no-op, term 2"]);
    check_says(
        &go_on(timeline, &retry).ended,
        &["> Is success true? Yes.", "Entry 4 is already committed.", "the log of S2 matches up to entry 4."],
    );
}

#[test]
fn only_a_pipelining_leader_has_the_note_on_next_index() {
    for (head, has_note) in [("", false), ("set replication pipelined", true)] {
        let timeline = &mut run(head, "at 75ms write x=7 to S1");
        let request = click(timeline, 86, MessageKind::Append, 2);
        assert_eq!(words(&go_on(timeline, &request).ended).contains("nextIndex rises before"), has_note);
    }
}

#[test]
fn other_messages_get_their_sentence_of_the_event_list_and_no_checks() {
    let request = click(&mut write(""), 76, MessageKind::Request, 1);
    check_says(&request.ended, &["command x=7", "S1 appends the command as entry 2@1."]);
    let prepare = click(&mut run("protocol multi-paxos", ""), 1, MessageKind::Vote, 2);
    check_says(&prepare.ended, &["wantsAfter 0", "S2 votes for S1"]);
    for leg in [request, prepare] {
        assert!(leg.ended.checks.is_empty() && leg.next.is_none());
    }
}

#[test]
fn a_message_beyond_the_limit_of_the_replay_has_only_its_fields() {
    let timeline = &mut write("at 84ms set latency 50s on S1-S2\nset load 5000/s");
    let leg = click(timeline, 110, MessageKind::Append, 2);
    assert_eq!((leg.fate, leg.end, leg.next), (Fate::Unknown, None, None));
    assert_eq!(leg.ended, leg.sent);
}

#[test]
fn a_refusing_reply_gives_its_reason_before_it_arrives() {
    for (logs, millis, kind, reason) in [
        (
            "start S3 term 0",
            35,
            MessageKind::AppendReply,
            "S3 refuses: its log ends at index 0, before prevLogIndex 1.",
        ),
        (
            "start S3 term 1 log 1",
            35,
            MessageKind::AppendReply,
            "its entry at prevLogIndex 1 does not have prevLogTerm",
        ),
        ("start S3 term 2 log 2 2", 15, MessageKind::VoteReply, "The log of S3 was more up to date"),
    ] {
        let timeline = &mut run(&format!("start S1 term 2 log 2\n{logs}"), "");
        check_says(&click(timeline, millis, kind, 1).sent, &[reason]);
    }
    let timeline = &mut run("", "at 75ms timeout S3");
    check_says(&click(timeline, 82, MessageKind::AppendReply, 1).sent, &["S3 refuses: it is already in term 2."]);
}

#[test]
fn a_follower_that_catches_up_shows_the_minimum_and_answers_a_snapshot() {
    let behind = "crash S3\nat 50ms write x=1\nwrite x=2\nat 200ms restart S3";
    let request = click(&mut run("set batch 1", behind), 225, MessageKind::Append, 3);
    check_says(
        &request.ended,
        &["From 0 to 1. That is the minimum of leaderCommit (3) and the request's last index (1)."],
    );
    let timeline = &mut run("", &format!("{behind}\nsnapshot S1"));
    let snapshot = click(timeline, 225, MessageKind::Snapshot, 3);
    assert_eq!(go_on(timeline, &snapshot).sent.name, "InstallSnapshot reply");
}
