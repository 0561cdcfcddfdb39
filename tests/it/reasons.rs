//! The reasons and histories of servers, entries and clients. A true fact need not be the reason, so these tests act
//! on what a reason says.

mod aftermath;
mod causes;
mod claims;
mod entries;
mod histories;
mod planted;
mod promises;
mod requests;
mod runs;
mod stories;

use std::collections::BTreeSet;

use raft_core::{Index, Position, ServerId, Term, Time};
use raft_sim::explain::exchange::follow;
use raft_sim::explain::inspect::{Claim, Subject, explain, named};
use raft_sim::scenario::{MessageKind, parse};
use raft_sim::timeline::Timeline;
use raft_sim::world::kv_store::ClientId;
use raft_sim_picture::mentions::mentions;

/// S3 leads, is cut off with S1, and gets a write. The client's retry is saved on the other side.
const PARTITION: &str = "seed 3\nat 270ms partition S1 S3 | S2 S4 S5\nat 280ms write x=1\nat 1300ms heal";

fn at(text: &str, millis: u64) -> Timeline {
    let mut timeline = Timeline::new(parse(&format!("raft 1\n{text}\n")).expect(text).scenario);
    timeline.seek(Time::millis(millis));
    timeline
}

fn entry(index: u64, term: u64) -> Subject {
    Subject::Entry(Position { index: Index(index), term: Term(term) })
}

fn server(number: u32) -> Subject {
    Subject::Server(ServerId(number))
}

#[track_caller]
fn check(text: &str, millis: u64, subject: Subject, expected: &str) {
    let reason = explain(subject, &at(text, millis)).reason.unwrap().text();
    assert!(reason.contains(expected), "{reason}");
}

#[test]
fn the_claims_at_random_moments_hold() {
    let mut seen = BTreeSet::new();
    for seed in 0..effort::runs(400).max(60) {
        let mut fates = claims::Fates::default();
        runs::play(seed, |timeline| {
            fates.check(timeline);
            claims::check_moment(timeline, &mut fates, &mut seen);
        });
    }
    for (subject, claims) in [
        ("cluster", &[Claim::Blocked, Claim::Waiting][..]),
        ("server", &[Claim::Blocked, Claim::Outdated, Claim::Defeated, Claim::Waiting]),
        ("entry", &[Claim::Committed, Claim::Lost, Claim::OldTerm, Claim::Blocked, Claim::Waiting]),
        ("client", &[Claim::Announced, Claim::Blocked, Claim::Waiting]),
        ("knowledge", &[Claim::Announced, Claim::OldTerm, Claim::Blocked]),
        ("fact", &[Claim::Announced]),
    ] {
        claims.iter().for_each(|claim| assert!(seen.contains(&(subject, *claim)), "no {subject} was {claim:?}"));
    }
}

#[test]
fn a_write_to_a_minority_is_explained_from_each_side() {
    check(PARTITION, 300, server(3), "S3 still leads, but cannot commit new writes: S3 is cut off from S2, S4 and S5.");
    check(PARTITION, 1010, server(3), "S3 still leads, because no message of a newer term has reached it.");
    check(
        PARTITION,
        1010,
        server(1),
        "S1 still follows S3: it has not heard that S4 leads term 3, because S1 is cut off",
    );
    check(PARTITION, 1010, server(4), "S4 leads term 3, because S2, S4 and S5 voted for it.");
    check(PARTITION, 1010, entry(3, 3), "Entry 3 is committed: S4 counted 3 of 5 copies in its own term.");
    check(PARTITION, 1600, entry(2, 1), "removed it to match S4. C1's retry was saved as entry 3");
    check(PARTITION, 1010, Subject::Client(ClientId(1)), "x=1 is saved: it was committed as entry 3.");
}

#[test]
fn a_lost_write_a_retry_and_a_stale_read_are_called_so() {
    let client = Subject::Client(ClientId(1));
    check(&PARTITION.replace("x=1", "x=1 to S3"), 1600, client, "C1's request x=1 is lost: entry 2 of term 3");
    check(PARTITION, 1010, entry(3, 3), "It is C1's retry of entry 2 of term 1.");
    let twice = "at 0ms timeout S1\nat 300ms partition S1 S2 | S3 S4 S5\nat 310ms write x=2";
    check(twice, 3000, entry(3, 1), "It is C1's retry of entry 2 of term 1, and a later retry was saved as entry 3");
    let stale = format!("set reads local\n{}", PARTITION.replace("heal", "read x from S3"));
    check(&stale, 1400, client, "S3 read locally, without checking with a majority, and this stale answer lacks");
}

#[test]
fn names_lead_to_their_subjects_and_lines_to_their_messages() {
    let timeline = at(PARTITION, 1010);
    let reason = explain(Subject::Client(ClientId(1)), &timeline).reason.unwrap();
    let subjects = mentions(&reason.first).into_iter().filter_map(|(_, mention)| named(&mention, &reason.entries));
    assert_eq!(Vec::from_iter(subjects), [Subject::Client(ClientId(1)), entry(3, 3)]);
    let history = explain(entry(3, 3), &timeline).history;
    let commit = history.iter().find(|line| line.text.starts_with("S4 commits")).unwrap();
    let reply = follow(&timeline, commit.message.unwrap()).unwrap();
    assert_eq!((reply.flight.kind(), reply.end.unwrap().event), (MessageKind::AppendReply, commit.event));
    let history = explain(Subject::Cluster, &timeline).history;
    let actions = history.iter().filter(|line| line.is_action).map(|line| line.at);
    assert_eq!(Vec::from_iter(actions), [270, 280].map(Time::millis));
    assert!(history.iter().any(|line| line.text == "Nobody won term 2: S4 and S5 split the vote."));
}

#[test]
fn an_explanation_ignores_the_future_and_the_passing_of_time() {
    let mut rewound = at(PARTITION, 2000);
    rewound.seek(Time::millis(1010));
    for subject in [Subject::Cluster, server(1), server(3), entry(2, 1), entry(3, 3), Subject::Client(ClientId(1))] {
        assert_eq!(explain(subject, &rewound), explain(subject, &at(PARTITION, 1234)));
    }
}

#[test]
fn failing_elections_get_their_cause() {
    let in_step = "servers 2\nset election-timeout 100ms\nat 0ms timeout S1\ntimeout S2";
    check(in_step, 50, Subject::Cluster, "S1 and S2 have split the vote of term 1");
    check(in_step, 2000, Subject::Cluster, "equal election timeouts split the vote");
    check("set latency 300ms", 3000, Subject::Cluster, "a round trip takes longer than the election timeout");
    check("at 0ms timeout S2\nat 99ms crash S2", 100, Subject::Cluster, "the leader S2 crashed");
}

#[test]
fn a_later_event_does_not_hide_the_reason() {
    check(
        &PARTITION.replace("1300ms heal", "400ms pause S3"),
        410,
        entry(2, 1),
        "S3 is cut off from S2, S4 and S5, and",
    );
    check("servers 2\nat 0ms timeout S1\ndrop all\ntimeout S2", 1, server(1), "the network lost S1's messages");
    let text = "set check-quorum on\nat 0ms timeout S1\nat 200ms cut S1->S2\nat 220ms timeout S2\nat 260ms isolate S2";
    check(text, 270, server(2), "S2 cannot win term 2: S1, S3, S4 and S5 still trusted a leader");
}

#[test]
fn a_follower_says_why_it_lags_or_has_stepped_down() {
    let start = "servers 3\nset latency 10ms\nat 0ms timeout S1\nat 100ms";
    let behind = format!("set batch 1\n{start} crash S3\nwrite x=1\nwrite x=2\nat 300ms restart S3");
    check(&behind, 335, server(3), "S3 lags behind its leader S1: it missed entries while it was down.");
    check(&format!("{start} timeout S2"), 115, server(1), "S1 stepped down when S2 told it of term 2.");
}

#[test]
fn a_changed_rule_or_a_damaged_disk_voids_all_promises() {
    for (text, cause) in [
        (format!("rule up-to-date = true\n{PARTITION}"), "the rule up-to-date is changed"),
        (format!("{PARTITION}\nwipe S2"), "“wipe S2” has damaged a disk"),
    ] {
        for subject in [entry(2, 1), entry(3, 3)] {
            let said = explain(subject, &at(&text, 1300)).reason.unwrap().text();
            assert!(said.contains(cause) && !said.contains("never") && !said.contains("future"), "{said}");
        }
    }
    assert_eq!(explain(server(1), &at("protocol multi-paxos", 500)).reason, None);
}

#[test]
fn only_a_rule_that_is_known_to_be_unsafe_is_said_to_void_the_guarantees() {
    let other_words = "rule majority = 1 + voters / 2";
    let with_wrong_rule = format!("{other_words}\nrule up-to-date = true");
    for (rules, blamed) in [
        (other_words, None),
        ("rule majority = voters / 2 + 1", None),
        ("rule majority = min(voters, voters / 2 + 2)", None),
        ("rule majority = voters / 2", Some("the rule majority is changed")),
        (with_wrong_rule.as_str(), Some("the rule up-to-date is changed")),
    ] {
        let timeline = at(&format!("{rules}\nat 0ms timeout S1\nat 100ms write x=1"), 400);
        let said = explain(entry(2, 1), &timeline).reason.unwrap().text();
        assert_eq!(said.contains("guarantees may not hold"), blamed.is_some(), "{rules}: {said}");
        assert!(said.contains(blamed.unwrap_or("is committed")), "{rules}: {said}");
    }
}

#[test]
fn a_reason_that_rests_on_an_edited_rule_names_it_and_does_not_cite_the_paper() {
    use raft_sim::explain::narration::answer::lines;
    use raft_sim::explain::why::{Answer, ask};

    let elected = "at 0ms timeout S1\nat 100ms";
    for (rule, steps, question) in [
        ("majority = voters / 2 + 2", "at 0ms crash S3", "why is there no leader?"),
        ("majority = voters", &format!("{elected} crash S3\nwrite x=1 to S1"), "why is entry 2 not committed?"),
        ("majority = voters", &format!("{elected} crash S3\nwrite x=1 to S1"), "why does C1 wait?"),
        ("up-to-date = false", "at 150ms timeout S1", "why is S1 not leader?"),
        ("may-vote-for = false", "at 150ms timeout S1", "why is there no leader?"),
        ("counts-for-commit = false", &format!("{elected} write x=1"), "why is entry 2 not committed?"),
        ("previous-matches = false", &format!("{elected} write x=1"), "why is entry 2 not committed?"),
        ("follower-commit = 0", &format!("{elected} write x=1"), "why does S2 not know that entry 2 is committed?"),
        ("may-read = false", &format!("set reads index\n{elected} read x from S1"), "why does C1 wait?"),
    ] {
        // The second rule has nothing to do with any of the questions.
        let timeline = at(&format!("servers 3\nrule {rule}\nrule installs-snapshot = false\n{steps}"), 240);
        let question = ask(question, timeline.world()).unwrap();
        let named = format!("This run has its own rule: {rule}.");

        let reason = raft_sim::explain::inspect::answer(question, &timeline).unwrap();
        let text = reason.text();
        assert!(text.contains(&named) && !text.contains("snapshot") && reason.section.is_none(), "{rule}: {text}");

        let facts = lines(&Answer::to(question, timeline.world(), timeline.records()));
        let own_rules =
            Vec::from_iter(facts.iter().map(|line| line.text.as_str()).filter(|it| it.contains("own rule")));
        assert_eq!(own_rules, [named], "{question}");
        let cites_majority = facts.iter().any(|line| line.text.contains("A majority is") && line.section.is_some());
        assert!(!(rule.starts_with("majority") && cites_majority), "{question}");
    }
}

#[test]
fn retries_and_joint_consensus_are_counted_as_raft_does() {
    let start = "servers 3\nset latency 10ms\nat 0ms timeout S1\nat 100ms";
    check(&format!("{start} write x=1\nat 200ms retry C1"), 300, entry(3, 1), "sessions skip it as a duplicate");
    check(
        &format!("{start} write x=1"),
        125,
        entry(2, 1),
        "is safe on a majority, but the leader S1 does not know that yet: the replies of S2 and S3",
    );
    check(&format!("{start} reconfigure S1 S4 S5"), 500, entry(2, 1), "of 3 old and 2 of 3 new voters");
}

#[test]
fn a_load_changes_no_card_of_a_healthy_cluster() {
    let mut timeline = at("set replication pipelined\nset window 256\nset load 1000/s\nat 0ms timeout S1", 300);
    let cards =
        |timeline: &Timeline| [Subject::Cluster, server(1), server(2), entry(9, 1)].map(|it| explain(it, timeline));
    let first = cards(&timeline);
    assert_eq!(first[3].gap.as_deref(), Some("Under load, single writes are not recorded."));
    for millis in (307..500).step_by(7) {
        timeline.seek(Time::millis(millis));
        assert_eq!(cards(&timeline), first);
    }
}

#[test]
fn a_read_is_stale_only_if_a_stale_answer_has_reached_its_client() {
    let start = "servers 3\nset reads local\nset latency 10ms\nat 0ms timeout S1\nat 100ms isolate S3\nwrite x=1\n\
                 at 200ms read x from S3";
    for (rest, is_stale) in [
        ("", true),
        ("at 300ms read x from S3", true),
        ("at 300ms read x from S1", false),
        ("at 300ms delete x to S1\nat 400ms read x from S1", false),
        ("at 215ms drop S3->C1\nheal\nat 600ms retry C1", false),
    ] {
        let reason = explain(Subject::Client(ClientId(1)), &at(&format!("{start}\n{rest}"), 700)).reason.unwrap().first;
        assert!(reason.contains("read locally") && reason.contains("stale") == is_stale, "{rest}: {reason}");
    }
}
