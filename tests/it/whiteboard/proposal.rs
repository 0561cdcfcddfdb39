//! The whiteboard proposes the most important changes since the previous stop.

use raft_sim::scenario::{Scenario, parse};
use raft_sim::world::event_log::{Record, Trace};
use raft_sim::world::run::Run;
use raft_sim_classroom::whiteboard::{caption_of_last_move, proposed_caption};

/// A drawn start: the hidden set-up elects S1.
const DRAWN: &str = "set network manual\nat 0ms timeout S1\nsettle\nwrite _=_ to S1\nsettle\ndrop all";

/// Plays a start, and then each move as a step of its own.
fn played(start: &str, moves: &str) -> (Scenario, Vec<Record>) {
    let steps: Vec<String> = moves.split_terminator("; ").map(|action| format!("after 0ms {action}")).collect();
    let size = if start.starts_with("servers") { "" } else { "servers 3\n" };
    let scenario = parse(&format!("raft 1\n{size}{start}\n{}", steps.join("\n"))).unwrap().scenario;
    let mut trace = Trace::new();
    let mut run = Run::new(scenario.clone().into(), &mut trace);
    assert!(run.finish(1_000, &mut trace) && run.failures().is_empty(), "{moves}: {:?}", run.failures());
    (scenario, trace.drain().collect())
}

#[test]
fn a_proposal_tells_the_main_changes_since_the_previous_stop() {
    let watched = "at 0ms timeout S1\nat 100ms set network manual";
    for (start, moves, expected) in [
        (DRAWN, "", "This is the start."),
        (DRAWN, "write x=1 to S1; crash S1; drop all", "C1 sends x=1 to S1. S1 crashes."),
        (DRAWN, "crash S3; stop Down.; heartbeat S1", "S1 sends heartbeats."),
        (DRAWN, "crash S3; restart S3; crash S3", "S3 restarts. S3 crashes."),
        (DRAWN, "pause S2; write x=1 to S1; drop all", "S2 is paused. C1 sends x=1 to S1."),
        (DRAWN, "set pre-vote on", "Setting changed: pre-vote on."),
        (watched, "heartbeat S1", "S1 sends heartbeats."),
        (
            "set network manual\nrule majority = 1",
            "timeout S1; timeout S2; crash S1; crash S2",
            "Election Safety is violated: S1 and S2 are both leaders of term 1. S2 crashes.",
        ),
    ] {
        let (scenario, records) = played(start, moves);
        assert_eq!(proposed_caption(&scenario, &records), expected, "{moves}");
    }
}

#[test]
fn a_proposal_sums_up_a_round() {
    let seven = "servers 7\nset network manual";
    let ahead = "set network manual\nstart S1 log 1\nstart S2 log 1 1\nstart S3 log 1 1";
    for (start, moves, expected) in [
        (seven, "timeout S1; stop Asked.; deliver all", "S2, S3, S4, S5, S6 and S7 vote for S1."),
        (seven, "timeout S1; deliver all; deliver all", "S2, S3, S4, S5, S6 and S7 vote for S1. S1 becomes the leader"),
        (
            seven,
            "timeout S1; deliver all; drop all; crash S2; crash S3; stop Down.; timeout S1; deliver all",
            "S1 starts an election for term 2, and asks for votes. S4, S5, S6 and S7 vote for S1.",
        ),
        (
            seven,
            "timeout S1; deliver S1->S2; drop all; timeout S1; deliver S1->S3",
            "S1 starts an election for term 2, and asks for votes. S3 votes for S1.",
        ),
        (ahead, "timeout S1; stop Asked.; deliver all", "S2 and S3 do not vote for S1."),
        (DRAWN, "write x=1 to S1; settle", "S2 and S3 store entry 3. C1 hears “saved”."),
    ] {
        let (scenario, records) = played(start, moves);
        let caption = proposed_caption(&scenario, &records);
        assert!(caption.starts_with(expected), "{moves}: {caption}");
    }
}

#[test]
fn a_reader_is_told_the_last_move_alone() {
    let (scenario, records) = played(DRAWN, "crash S3; heartbeat S1; mark here");
    assert_eq!(caption_of_last_move(&scenario, &records), "S1 sends heartbeats.");
}

#[test]
fn an_election_does_not_hide_the_rejection_after_it() {
    let start = "set network manual\nstart S1 log 4 5 5\nstart S2 log 4 6 6 6\nstart S3 log 4 6 6 6";
    for moves in ["timeout S2; deliver all; deliver all; deliver all", "timeout S2; settle"] {
        let (scenario, records) = played(start, moves);
        let caption = proposed_caption(&scenario, &records).to_string();
        assert!(caption.starts_with("S2 becomes the leader of term 7. "), "{caption}");
        assert!(caption.contains("S1 rejects the AppendEntries of S2"), "{caption}");
    }
}

#[test]
fn a_proposal_tells_of_an_overwrite_after_the_rejections() {
    // Figure 8 (d).
    let start = "servers 5\nset network manual\nset no-op off\nstart S1 term 4 log 1 2 4\nstart S2 term 4 log 1 2\n\
                 start S3 term 4 log 1 2\nstart S4 term 4 log 1\nstart S5 term 4 log 1 3";
    let (scenario, records) = played(start, "crash S1; timeout S5; settle");
    assert_eq!(
        proposed_caption(&scenario, &records),
        "S5 becomes the leader of term 5. S2, S3 and S4 reject the AppendEntries of S5. \
         S2 and S3 remove their entries from index 2 on."
    );
}
