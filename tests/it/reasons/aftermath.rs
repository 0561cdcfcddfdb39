//! The reasons of servers, clients and entries keep what led to their state, also when the fault is over.

use raft_sim::explain::inspect::{Subject, answer, explain};
use raft_sim::explain::why::Question;
use raft_sim::world::kv_store::ClientId;

use super::{at, check, entry, server};

const CLIENT: Subject = Subject::Client(ClientId(1));

/// Returns a scenario in which S1 leads three servers and has saved a=1. S2 times out long before S3.
fn after(settings: &str, steps: &str) -> String {
    let header = "servers 3\nset latency 10ms\nset election-timeout 5s on S3";
    format!("{header}\n{settings}\nat 0ms timeout S1\nat 100ms write a=1\nat 300ms {steps}")
}

#[test]
fn a_new_leader_says_what_ended_the_last_leadership() {
    for (steps, cause) in [
        ("crash S1\nat 1s restart S1", "the leader S1 crashed"),
        ("pause S1\nat 1s resume S1", "the leader S1 was paused"),
        ("isolate S1\nat 1s heal", "the leader S1 was cut off from S2"),
        ("cut S1->S2\nat 1s heal", "the way from the leader S1 to S2 was cut"),
        ("set loss 100% on S1->S2", "the network lost the heartbeats of the leader S1 to S2"),
        ("set latency 400ms on S1->S2", "the network delayed the heartbeats of the leader S1 to S2"),
        ("timeout S2", "the election timer of S2 was made to expire early"),
        ("transfer to S2", "S1 transferred its leadership to S2"),
        ("remove S1", "S1 stepped down after its removal from the voters"),
    ] {
        check(&after("", steps), 1500, server(2), &format!("voted for it. An election began because {cause}."));
    }
}

#[test]
fn a_step_down_that_nobody_could_notice_causes_no_election() {
    let text = "seed 157\nset check-quorum on\nat 0ms timeout S5\nat 200ms write x=1\nat 500ms isolate S5\n\
                at 520ms write x=2";
    check(text, 1204, server(4), "An election began because the leader S5 was cut off from S4.");
    check(text, 1204, server(4), "A newer term has begun on S5, and S4 is cut off from S5.");
}

#[test]
fn a_leader_says_why_it_has_outlasted_a_fault() {
    let deaf = after("", "cut S2->S1\ncut S3->S1\nat 1s heal");
    check(&deaf, 1500, server(1), "S1 stayed the leader even while the way from S2 and S3 to S1 was cut.");
    let quiet = after("set pre-vote on", "isolate S2\nat 1s heal");
    check(&quiet, 1500, server(1), "S2 asked for pre-votes because the leader S1 was cut off from S2, but");
}

#[test]
fn a_leader_says_why_its_shorter_log_could_win() {
    let given = "servers 2\nstart S1 term 2 log 1 1 1\nstart S2 term 2 log 2\nat 0ms timeout S2";
    check(given, 500, server(2), "S1 had a longer log, but that of S2 was more up to date");
    check(&after("", "isolate S1\nwrite b=1 to S1"), 1500, server(2), "S2 lacked entries of S1, but");
}

#[test]
fn a_follower_keeps_the_cause_of_its_last_setback() {
    check(&after("", "crash S1\nat 1s restart S1"), 1500, server(1), "S1 led term 1 until it crashed");
    check(&after("", "isolate S1\nat 1s heal"), 1500, server(1), "because the leader S1 was cut off from S2");
    let behind = after("", "isolate S3\nwrite b=1\nat 400ms crash S1\nheal\ntimeout S3");
    check(&behind, 1500, server(3), "S3 lost the election of term 2: the log of S3 was too old for S2");
    let quiet = after("set pre-vote on", "isolate S2\nat 1s heal");
    check(&quiet, 1500, server(2), "S2 asked for pre-votes because the leader S1 was cut off from S2, but");
    let slow = "servers 3\nset fsync 140ms on S2\nat 0ms timeout S2\ntimeout S1\nat 500ms set fsync 0ms on S2";
    check(slow, 5, server(2), "S2 must write its own vote to disk before it asks S3");
    check(slow, 1000, server(2), "the vote requests of S2 waited 140 ms for its disk");
}

#[test]
fn a_server_that_was_no_candidate_says_why_another_has_won() {
    let three = |settings, steps| format!("servers 3\n{settings}\nat 0ms timeout S1\nat 300ms {steps}");
    for (text, cause) in [
        (after("", "crash S1"), "S2 timed out before S3, whose election timeout is longer, and S3 voted for S2."),
        (three("", "clock S3 x0.1\nat 400ms crash S1"), "S2 timed out before S3, whose clock ran slow"),
        (three("", "timeout S2"), "the election timer of S2 was made to expire early, and S3 voted for S2."),
        (three("set never-leads on on S3", "crash S1"), "S3 starts no elections, because of its setting"),
        (after("", "crash S3\ntimeout S2\nat 1s restart S3"), "S3 was down when S2 started the election of term 2."),
        (after("", "pause S3\ntimeout S2\nat 1s resume S3"), "S3 was paused when S2 started the election"),
        (
            after("", "crash S3\nwrite b=1\nat 400ms crash S1\nrestart S3"),
            "S3 could not have won term 2: the log of S3 was too old for S2, and S1 was down.",
        ),
    ] {
        check(&text, 1500, server(3), cause);
    }
    let transfer = after("", "crash S3\ntransfer to S3\nat 1s restart S3");
    check(&transfer, 1500, server(3), "S1 gave up a transfer to S3: S3 was down.");
    check(&three("spares S4", "add S4"), 1500, server(4), "S4 was not a voter when S1 started the election of term 1.");
}

/// The vote request of S2 waits for the disk of S3, which crashes, so no record shows that S3 was asked.
#[test]
fn a_voter_without_an_answer_stays_a_voter_when_another_server_joins() {
    let text = "servers 3\nspares S4\nset fsync 200ms on S3\nset disk-blocks on\nset election-timeout 2s\n\
                at 0ms timeout S1\nat 100ms timeout S2\nat 150ms crash S3\nat 160ms restart S3\nat 200ms add S4";
    check(text, 1500, server(3), "and a majority voted for S2.");
}

#[test]
fn a_wait_names_a_transfer_a_slow_disk_or_a_slow_link() {
    for (steps, cause) in [
        ("isolate S2\ntransfer to S2", "S1 refused it while transferring the leadership to S2"),
        ("set fsync 90ms on S2\ncrash S3", "the commit waited 90 ms for the disk of S2"),
        ("set fsync 90ms on S1\ncrash S3", "for the disk of S1"),
        ("set latency 80ms on S2->S1\ncrash S3", "the commit waited 80 ms for a message from S2 to S1"),
    ] {
        check(&after("", &format!("{steps}\nwrite b=1")), 3000, CLIENT, cause);
    }
    let lossy = after("", "crash S3\nset loss 100% on S1->S2\nwrite b=1\nat 360ms set loss 0% on S1->S2");
    check(&lossy, 3000, CLIENT, "the network lost S1's messages to or from S2");
}

#[test]
fn an_election_whose_candidate_has_stopped_says_so() {
    for (stop, cause) in
        [("crash", "S1 crashed before it had counted"), ("pause", "S1 was paused before it had counted")]
    {
        let text = format!("servers 3\nset latency 10ms\nat 0ms timeout S1\nat 15ms {stop} S1");
        check(&text, 50, Subject::Cluster, cause);
        check(&text, 50, server(2), cause);

        let history = explain(Subject::Cluster, &at(&text, 2000)).history;
        assert!(history.iter().any(|line| line.text.contains(&format!("Nobody won term 1: {cause}"))), "{history:?}");
    }
}

#[test]
fn a_late_copy_has_a_line_of_its_own() {
    let history = explain(entry(3, 1), &at(&after("", "crash S3\nwrite b=1\nat 600ms restart S3"), 1000)).history;
    let five = "at 0ms timeout S1\nat 100ms crash S3\ncrash S4\ncrash S5\nwrite x=1 to S1\nat 400ms restart S3";
    for history in [history, explain(entry(2, 1), &at(five, 1000)).history] {
        assert_eq!(history.iter().filter(|line| line.text.contains("is copied to")).count(), 2, "{history:?}");
    }
}

#[test]
fn a_count_says_whose_copies_or_votes_do_not_count() {
    check(&after("", "crash S3\nremove S1"), 500, entry(3, 1), "without its own: the new configuration removes it");
    check(
        &after("learners S4", "crash S2\ncrash S3\nwrite b=1"),
        500,
        entry(3, 1),
        "without S4: learners do not count",
    );

    let removed = after("", "crash S3\nremove S3\nat 600ms crash S1\ncrash S2\nrestart S3");
    check(&removed, 2000, Subject::Cluster, "S1 and S2 are down, and no running server is a voter that may lead.");
}

#[test]
fn a_lost_entry_says_why_its_leader_did_not_commit_it() {
    for (steps, cause) in [
        ("isolate S1\nwrite b=1 to S1\nat 1s heal", "S1 could not commit the entry while S1 was cut off"),
        ("pause S1\nwrite b=1 to S1\nat 1s resume S1", "the leadership changed because the leader S1 was paused"),
    ] {
        check(&after("", steps), 1500, entry(3, 1), &format!("will never be committed: {cause}"));
    }
}

#[test]
fn a_restart_or_a_wipe_explains_a_missing_value() {
    check(&after("", "crash S3"), 310, server(3), "Its values were in memory");
    check(&after("", "crash S3\nrestart S3"), 301, server(3), "so it applies a=1 from its log only when");
    check(&after("", "wipe S3"), 310, server(3), "S3 is down, and its disk was wiped.");
    check(&after("", "wipe S3\nrestart S3"), 335, server(3), "it lost its log when its disk was wiped");
    check(&after("", "wipe S1\nwipe S2\nwipe S3"), 310, CLIENT, "Entry 2 is lost");
}

#[test]
fn a_read_says_what_made_it_safe() {
    for (mode, source) in [
        ("log", "orders it after all earlier writes"),
        ("index", "in a round of heartbeats that S1 still led"),
        ("lease", "under the lease of S1"),
        ("local", "without checking with a majority"),
    ] {
        let settings = format!("set check-quorum on\nset reads {mode}");
        check(&after(&settings, "read a"), 500, CLIENT, source);
        if mode != "log" {
            check(&after(&settings, "read a from S2"), 500, CLIENT, source);
        }
    }
}

#[test]
fn a_client_keeps_the_cause_of_its_failure_or_delay() {
    let read = after("set reads index", "isolate S1\nread a from S1\nat 1s heal");
    check(&read, 2000, CLIENT, "no majority confirmed S1 as the leader while S1 was cut off from S2 and S3");
    let outage = after("", "crash S1\ncrash S3\nwrite b=1\nat 10s restart S1");
    check(&outage, 12_000, CLIENT, "after 20 attempts: no leader was elected while S1 and S3 were down");
    let frozen = outage.replace("crash", "pause").replace("restart", "resume");
    check(&frozen, 12_000, CLIENT, "no leader was elected while S1 and S3 were paused");
    check(&after("", "crash S1\nwrite b=1"), 2000, CLIENT, "It had to wait, because S1 was down");

    let harmless = explain(CLIENT, &at(&after("", "crash S3\nwrite b=1"), 2000)).reason.unwrap();
    assert!(harmless.rest.is_empty(), "{}", harmless.text());
}

#[test]
fn a_paused_or_isolated_leader_is_the_reason_for_no_leader() {
    let said = |steps| answer(Question::NoLeader, &at(&after("", steps), 350)).map(|reason| reason.first);
    assert!(said("pause S1").unwrap().ends_with("S1 is paused."));
    assert!(said("isolate S1").unwrap().ends_with("S1 is cut off from S2 and S3."));
    assert_eq!(said("isolate S3"), None);

    let paxos = at(&after("protocol multi-paxos", "pause S1"), 350);
    assert!(answer(Question::NoLeader, &paxos).unwrap().first.ends_with("S1 is paused."));
}

#[test]
fn each_extension_cites_its_section_of_the_thesis() {
    for (settings, steps, subject, section) in [
        ("set check-quorum on", "isolate S1", server(1), "thesis §6.2"),
        ("learners S4", "mark now", server(4), "thesis §4.2.1"),
        ("", "transfer to S2", server(2), "thesis §3.10"),
        ("set check-quorum on", "cut S1->S2\ntimeout S2", server(2), "thesis §4.2.3"),
    ] {
        let reason = explain(subject, &at(&after(settings, steps), 350)).reason.unwrap();
        assert_eq!(reason.section, Some(section), "{}", reason.text());
    }
}

#[test]
fn a_paused_leader_is_not_replaced_because_of_a_split_vote() {
    let steps = "pause S1\ntimeout S2\ntimeout S3\nat 350ms timeout S2";
    let reason = answer(Question::NoLeader, &at(&after("", steps), 355)).unwrap();
    assert!(reason.text().contains("Nobody won term 2: S2 and S3 split the vote."), "{}", reason.text());
}

/// S3 needs the vote of S1, and S1 that of the learner S4, whose log is the newest.
#[test]
fn a_learner_that_stands_in_can_still_win() {
    let text = "servers 3\nlearners S4\nset network manual\nat 0ms timeout S1\nsettle S1 S2 S3 S4\nheartbeat S1\n\
                settle S1 S2 S3 S4\npromote S4\ndrop all\ntimeout S2\ndeliver S2->S3 vote\ndeliver S3->S2 vote-reply\n\
                deliver S2->S4 append\ndrop all\ncrash S2\ncrash S1\nrestart S1\nset network auto";
    let reason = answer(Question::NoLeader, &at(text, 50)).unwrap();
    assert!(reason.first.starts_with("No server leads"), "{}", reason.text());
    assert_eq!(answer(Question::NoLeader, &at(text, 3000)), None);
}
