//! Runs with one obstacle: the first sentence names it, and removing it ends the wait.

use raft_core::{Index, ServerId, Time};
use raft_sim::explain::inspect::answer;
use raft_sim::explain::why::{Found, Goal, Question, Search, Step};
use raft_sim::explore::Chance;
use raft_sim::scenario::format_action;
use raft_sim::world::built_in::BuiltIn;
use raft_sim::world::kv_store::ClientId;

use super::{at, runs};

const ENTRY: Question = Question::NotCommitted(Index(1));
const CLIENT: Question = Question::Waits(ClientId(1), Some(1));
const KNOWN: Question = Question::NotKnown(ServerId(3), Index(1));

/// The steps after S1 is elected by three servers, the questions, the words for the obstacle, and its repair.
const OBSTACLES: [(&str, &[Question], &str, &str); 11] = [
    ("crash S2\ncrash S3\nwrite x=1", &[ENTRY, CLIENT], "S2 and S3 are down", "restart S2"),
    ("pause S2\npause S3\nwrite x=1", &[ENTRY, CLIENT], "S2 and S3 are paused", "resume S2"),
    ("cut S2->S1\ncut S3->S1\nwrite x=1", &[ENTRY, CLIENT], "from S2 and S3 to S1 is cut", "heal"),
    ("hold S2->S1\nhold S3->S1\nwrite x=1", &[ENTRY, CLIENT], "holds S1's messages", "release S2->S1"),
    ("crash S1\ncrash S2\nwrite x=1", &[Question::NoLeader, CLIENT], "S1 and S2 are down", "restart S1"),
    ("crash S1\ncut S2-S3", &[Question::NoLeader], "S2 is cut off from S3", "heal"),
    ("crash S1\nset loss 100%", &[Question::NoLeader], "the network loses all", "set loss 0%"),
    ("isolate S3\nwrite x=1", &[KNOWN], "S3 is cut off from S1", "heal"),
    ("crash S3\nwrite x=1", &[KNOWN], "S3 is down", "restart S3"),
    ("write x=1\npause C1", &[CLIENT], "C1 is paused", "resume C1"),
    (
        "write x=1\nwhen S2 last = 1@1 crash S1\nwhen leader mark elected",
        &[ENTRY],
        "counts copies only in its own term",
        "write y=1 to leader by C2",
    ),
];

#[test]
fn the_first_sentence_names_the_obstacle_whose_repair_ends_the_wait() {
    for seed in 0..effort::runs(50) {
        let mut chance = Chance::new(seed);
        for (steps, questions, obstacle, repair) in OBSTACLES {
            let header = "servers 3\nclients 2\nset no-op off\nset pre-vote on\nset client-timeout 4s";
            let text = format!("{header}\nseed {seed}\nat 0ms timeout S1\nat 200ms {steps}");
            let stuck = at(&text, 2_000 + chance.below(1_000));
            for question in questions {
                let first = answer(*question, &stuck).unwrap().first;
                assert!(first.contains(obstacle), "{first} {}", runs::replay(&stuck));
                let goal = Goal::of(*question, stuck.run().world());
                assert!(!goal.is_reached(stuck.run().world()));
                let mut repaired = stuck.clone();
                assert!(runs::act(&mut repaired, repair));
                while !goal.is_reached(repaired.run().world()) {
                    assert!(
                        repaired.step() && repaired.now() < Time::seconds(15),
                        "{question} {}",
                        runs::replay(&repaired)
                    );
                }
            }
        }
    }
}

#[test]
fn the_search_first_tries_plain_repairs() {
    let quiet =
        "set no-op off\nat 0ms timeout S1\nat 99ms write x=1 to S1\nwhen S1 commit = 1 crash S1\nafter 20ms timeout S2";
    for (text, question, repairs) in [
        (
            "servers 7\nat 0ms crash S1\ncrash S2\ncrash S3\ncrash S4\ncrash S5",
            Question::NoLeader,
            "restart S1, restart S2",
        ),
        ("servers 2\nat 0ms pause S2", Question::NoLeader, "resume S2"),
        ("servers 8\nat 0ms partition S1 S2 S3 S4", Question::NoLeader, "heal"),
        (quiet, KNOWN, "write w=1 to S2 by C1"),
    ] {
        let mut timeline = at(text, 1_000);
        let goal = Goal::of(question, timeline.run().world());
        let Found::Way(way) = Search::new(goal.clone(), BuiltIn::of(timeline.run().world()).unwrap()).finish() else {
            panic!("{text}")
        };
        let mut actions = Vec::new();
        for step in way {
            match step {
                Step::Wait(until) => timeline.seek(until),
                Step::Do(action) => {
                    actions.push(format_action(&action));
                    timeline.act(action).unwrap();
                }
            }
        }
        assert_eq!(actions.join(", "), repairs);
        assert!(goal.is_reached(timeline.run().world()), "{text}");
    }
}
