//! Lasting faults among five servers with the default settings. Each subject that a fault blocks names it at any
//! moment, whatever its role and its claim, and the caption agrees.
//!
//! A *decoy* is a fault that blocks nothing: each run has a short crash and a short pause that are over before the
//! fault begins, and some have a lasting one too.

use raft_core::{Index, Position, ServerId, Term, Time};
use raft_sim::explain::inspect::{Subject, answer, explain, holders};
use raft_sim::explain::situation::{Situation, without_notes};
use raft_sim::explain::why::Question;
use raft_sim::explore::Chance;
use raft_sim::timeline::{Timeline, is_routine};
use raft_sim::world::kv_store::ClientId;

use super::{at, check, runs};

/// S1 is elected, and the decoys pass. The fault follows at [`PLANTED_AT`].
const START: &str = "at 0ms timeout S1\nat 100ms crash S4\nat 160ms restart S4\nat 200ms pause S4\n\
                     at 240ms resume S4";
const PLANTED_AT: u64 = 400;
const PASSED_DECOYS: [&str; 4] = ["S4 was down", "S4 was paused", "while it was", "because S4 crashed"];

const MOMENTS: u64 = 24;

/// The entry of a write that S1 gets after the fault.
const ENTRY: Position = Position { index: Index(2), term: Term(1) };

struct Fault {
    steps: &'static str,
    /// The servers that it blocks.
    servers: &'static [u32],
    extent: Extent,
    /// An answer names the fault with one of these phrases.
    names: &'static [&'static str],
    /// An answer must have none of these, which would blame a lasting decoy.
    decoys: &'static [&'static str],
}

/// The subjects that a fault blocks besides its servers.
#[derive(Clone, Copy, PartialEq)]
enum Extent {
    Servers,
    /// The write of C1, and its entry.
    Write,
    /// That write, and the whole cluster.
    Cluster,
    /// All subjects, but only while no server leads, because an election can succeed by chance.
    Elections,
}

const ALL: &[u32] = &[1, 2, 3, 4, 5];

const FAULTS: [Fault; 14] = [
    Fault {
        steps: "crash S1\ncrash S2\ncrash S3\nwrite x=1",
        servers: &[4, 5],
        extent: Extent::Cluster,
        names: &["S1, S2 and S3 are down", "S1, S2 and S3 were down"],
        decoys: &[],
    },
    Fault {
        steps: "crash S2\ncrash S3\ncrash S5\nwrite x=1",
        servers: &[1, 4],
        extent: Extent::Cluster,
        names: &["S2, S3 and S5 are down", "S2, S3 and S5 were down"],
        decoys: &[],
    },
    Fault {
        steps: "pause S1\npause S2\npause S3\nwrite x=1",
        servers: &[4, 5],
        extent: Extent::Cluster,
        names: &["S1, S2 and S3 are paused", "S1, S2 and S3 were paused"],
        decoys: &[],
    },
    Fault {
        steps: "partition S1 S2 | S3 S4 | S5\nwrite x=1",
        servers: ALL,
        extent: Extent::Cluster,
        names: &["cut off from"],
        decoys: &[],
    },
    Fault {
        steps: "cut S2->S1\ncut S3->S1\ncut S4->S1\nwrite x=1",
        servers: ALL,
        extent: Extent::Cluster,
        names: &["the way from S2, S3 and S4 to S1"],
        decoys: &[],
    },
    Fault {
        steps: "set loss 100%\nwrite x=1",
        servers: ALL,
        extent: Extent::Cluster,
        names: &["the network loses all", "the network lost"],
        decoys: &[],
    },
    Fault {
        steps: "partition S4 S5\ncut S2-S3",
        servers: &[4, 5],
        extent: Extent::Servers,
        names: &["is cut off from S1, S2 and S3"],
        decoys: &["S2 is cut", "S3 is cut"],
    },
    Fault {
        steps: "partition S1 S2\nwrite x=1 to S1",
        servers: &[1, 2],
        extent: Extent::Write,
        names: &["cut off from"],
        decoys: &[],
    },
    Fault {
        steps: "isolate S5\nset fsync 1s on S2",
        servers: &[5],
        extent: Extent::Servers,
        names: &["S5 is cut off from S1, S2, S3 and S4"],
        decoys: &["disk"],
    },
    Fault {
        steps: "cut S1->S5\ncut S2->S5\ncut S3->S5\ncut S4->S5",
        servers: &[5],
        extent: Extent::Servers,
        names: &["the way from S1, S2, S3 and S4 to S5 is cut"],
        decoys: &[],
    },
    Fault {
        steps: "remove S5\ncrash S2",
        servers: &[5],
        extent: Extent::Servers,
        names: &["has removed it"],
        decoys: &["down", "crash"],
    },
    Fault {
        steps: "crash S5\nremove S5\nafter 90ms restart S5",
        servers: &[5],
        extent: Extent::Servers,
        names: &["has removed it"],
        decoys: &[],
    },
    Fault {
        steps: "set latency 140ms\ncrash S1\nwrite x=1",
        servers: &[2, 3, 4, 5],
        extent: Extent::Elections,
        names: &["round trip"],
        decoys: &["disk"],
    },
    Fault {
        steps: "set fsync 200ms\ncrash S1\nwrite x=1",
        servers: &[2, 3, 4, 5],
        extent: Extent::Elections,
        names: &["slow disk"],
        decoys: &["round trip"],
    },
];

#[test]
fn each_blocked_subject_names_the_lasting_fault() {
    let mut failures = Vec::new();
    for fault in &FAULTS {
        failures.extend((0..effort::runs(50).max(2)).find_map(|seed| check_run(fault, seed).err()));
    }
    assert!(failures.is_empty(), "{} faults fail:\n{}", failures.len(), failures.join("\n"));
}

/// Asks at moments that lie close together at first, and end after the client has given up.
fn check_run(fault: &Fault, seed: u64) -> Result<(), String> {
    let mut chance = Chance::new(seed);
    let text = format!("seed {seed}\n{START}\nat {PLANTED_AT}ms {}", fault.steps);
    // The timing blocks nobody before the first election.
    let onset = if fault.extent == Extent::Elections { 350 } else { 100 };
    let mut timeline = at(&text, PLANTED_AT + onset);

    let mut asked = 0;
    for moment in 1..=MOMENTS {
        let answers = answers(fault, &timeline);
        for said in &answers {
            check_answer(fault, said, &timeline)
                .map_err(|error| format!("{error}: {said} {}", runs::replay(&timeline)))?;
        }
        asked += answers.len();
        timeline.seek(timeline.now() + Time::millis(moment * (20 + chance.below(40))));
    }
    assert!(asked > 0, "{text}");
    Ok(())
}

/// Returns the answers about all subjects that a fault blocks now.
fn answers(fault: &Fault, timeline: &Timeline) -> Vec<String> {
    let world = timeline.run().world();
    if fault.extent == Extent::Elections && world.leader().is_some() {
        return Vec::new();
    }

    let mut subjects = Vec::from_iter(fault.servers.iter().map(|id| Subject::Server(ServerId(*id))));
    let is_saved = world.checker().first_applied(ClientId(1), 1).is_some();
    if fault.extent != Extent::Servers && !is_saved {
        subjects.push(Subject::Client(ClientId(1)));
        if !holders(world, ENTRY).is_empty() {
            subjects.push(Subject::Entry(ENTRY));
        }
    }

    let mut reasons = Vec::from_iter(subjects.into_iter().map(|subject| explain(subject, timeline).reason));
    if matches!(fault.extent, Extent::Cluster | Extent::Elections) {
        reasons.push(answer(Question::NoLeader, timeline));
    }
    reasons.into_iter().map(|reason| reason.map(|reason| reason.text().to_string()).unwrap_or_default()).collect()
}

fn check_answer(fault: &Fault, said: &str, timeline: &Timeline) -> Result<(), String> {
    if !fault.names.iter().any(|name| said.contains(name)) {
        return Err("the fault is not named".into());
    }
    if fault.decoys.iter().chain(&PASSED_DECOYS).any(|decoy| said.contains(decoy)) {
        return Err("a decoy is blamed".into());
    }
    if said.split(". ").count() > 3 {
        return Err("more than three sentences".into());
    }
    check_caption(said, timeline)
}

fn check_caption(said: &str, timeline: &Timeline) -> Result<(), String> {
    let world = timeline.run().world();
    let mut past = timeline.records().iter().rev().filter(|record| !is_routine(&record.what));
    let caption = without_notes(world, &mut past);
    let has_working_leader = matches!(caption.situation, Situation::Calm | Situation::Elected);
    let has_no_majority = caption.situation == Situation::TooFewUp || caption.text.contains("No server reaches");

    let is_leader_stuck = world.leader().is_some_and(|id| said.contains(&format!("{id} still leads, but cannot")));
    let is_hopeless = said.contains("o server can win") || said.contains("finds no leader with a majority");
    let contradicts = (is_hopeless && !has_no_majority)
        || (has_working_leader && (is_leader_stuck || said.contains("No server leads")))
        || (has_no_majority && (said.contains("still collecting") || said.contains("waits for votes")))
        || (said.contains("have split the vote") && caption.text.contains("compete"));
    if contradicts { Err(format!("the caption says “{}”", caption.text)) } else { Ok(()) }
}

#[test]
fn the_size_of_a_majority_does_not_come_from_a_deposed_leader() {
    // S1 misses the sixth voter, and appends a configuration of its own at a higher index.
    let text = "clients 4\nat 0ms timeout S1\nat 100ms partition S1 S2 | S3 S4 S5\nat 110ms timeout S5\n\
                at 120ms write x=1 to S1 by C2\nat 120ms write x=2 to S1 by C3\nat 120ms write x=3 to S1 by C4\n\
                at 250ms add S6\nat 600ms crash S5\nat 610ms add S7\nat 620ms write x=4 to S5";
    check(text, 700, Subject::Client(ClientId(1)), "A majority needs 4 of the 6 voters.");
}
