//! Random clusters with a planted cause: the answer must name it and a cure, and each cure must keep its promise.
//! Beside a decoy, which looks worse but costs no write, it must name the same cause and not the decoy.

use std::sync::Arc;

use raft_core::Time;
use raft_library::bottleneck::Cause::{self, Bandwidth, Disk, Faults, Latency, Limits, Loss, Timers};
use raft_library::bottleneck::{Figures, Report, Suggestion};
use raft_sim::metrics::WriteFigures;
use raft_sim::scenario::{format, parse, parse_time};
use raft_sim::timeline::Timeline;
use raft_sim::world::event_log::Trace;
use raft_sim::world::run::Run;

use super::{answer, charts, diagnose, diagnosis_of, names, run_until};

/// The settings that the page adds to a load.
const FOR_LOAD: &str = "set ordered-links on\nset backtrack term\nset snapshot-every 10000\nset snapshot-margin 5000\n";

/// The time of the question.
const ASKED_AT: Time = Time::seconds(5);

/// A small generator, so that a seed names its cluster.
struct Dice(u64);

impl Dice {
    fn between(&mut self, low: u64, high: u64) -> u64 {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        low + (self.0 >> 33) % (high - low + 1)
    }
}

/// A random cluster that keeps up with its load, and that no setting makes faster.
struct Healthy {
    text: String,
    servers: u64,
    /// The shortest round trip, in milliseconds.
    round_trip: u64,
    load: u64,
}

fn healthy(seed: u64, dice: &mut Dice) -> Healthy {
    let servers = [3, 3, 5][dice.between(0, 2) as usize];
    let latency = dice.between(10, 20);
    let longest = latency + dice.between(0, 1) * dice.between(1, 4);
    let jitter = if longest > latency { format!("..{longest}ms") } else { String::new() };
    let load = dice.between(200, 400);
    let text = format!(
        "raft 1\nservers {servers}\nseed {seed}\nset latency {latency}ms{jitter}\nset replication pipelined\n\
         set window 64\nset load {load}/s\n{FOR_LOAD}at 0ms timeout S1\n"
    );
    Healthy { text, servers, round_trip: 2 * latency, load }
}

/// A way to slow a healthy cluster down.
struct Plant {
    causes: &'static [Cause],
    /// The words of the changes that help, one of which the answer must have. None is needed if there are none.
    cures: &'static [&'static str],
    steps: fn(&Healthy, &mut Dice) -> String,
}

const PLANTS: [Plant; 23] = [
    Plant {
        causes: &[Limits],
        cures: &["Pipelined", "Streaming", "entries per message"],
        steps: |cluster, dice| {
            let batch = (cluster.load * cluster.round_trip * dice.between(30, 70) / 100_000).max(1);
            format!("at 1s set replication stop-and-wait; set batch {batch}")
        },
    },
    // A flapping link.
    Plant {
        causes: &[Faults],
        cures: &["PreVote", "Election timeout"],
        steps: |_, dice| {
            let outage = dice.between(400, 600);
            (1..5).map(|second| format!("at {second}s isolate follower\nafter {outage}ms heal\n")).collect()
        },
    },
    // Two limits at once.
    Plant {
        causes: &[Bandwidth, Limits],
        cures: &["in flight", "entries per message"],
        steps: |cluster, dice| {
            let bandwidth = cluster.load * dice.between(55, 75) / 100;
            format!("at 1s set batch 2; set window 1; set entry-size 1KB; set bandwidth {bandwidth}KB/s")
        },
    },
    // A slider that has just moved.
    Plant {
        causes: &[Disk],
        cures: &["Half the disk time"],
        steps: |_, dice| {
            format!("at {}ms set disk-blocks on; set fsync {}ms", dice.between(4_700, 5_000), dice.between(25, 40))
        },
    },
    // A fresh crash.
    Plant { causes: &[Faults], cures: &[], steps: |_, dice| format!("at {}ms crash S1", dice.between(4_700, 5_000)) },
    // Mild flaws around one culprit.
    Plant {
        causes: &[Limits],
        cures: &["messages in flight", "entries per message"],
        steps: |_, dice| {
            let flaws = "set fsync 200us; set bandwidth 20MB/s; set loss 1% on S1->S3; clock S2 x1.05";
            format!("at 500ms {flaws}\nat 1s set batch 1; set window {}", dice.between(1, 3))
        },
    },
    // Disk stalls.
    Plant {
        causes: &[Disk],
        cures: &["Half the disk time", "no group commit"],
        steps: |_, dice| {
            let stall = dice.between(300, 500);
            format!("at 500ms set election-timeout 2s..4s\nat 1s set disk-blocks on; set fsync 1ms rarely {stall}ms")
        },
    },
    Plant {
        causes: &[Limits],
        cures: &["messages in flight", "entries per message"],
        steps: |_, dice| format!("at 1s set batch 1; set window {}", dice.between(1, 3)),
    },
    Plant {
        causes: &[Limits],
        cures: &["B in flight"],
        steps: |_, dice| format!("at 1s set entry-size 1KB; set batch 2; set window-bytes {}KB", dice.between(1, 2)),
    },
    Plant {
        causes: &[Disk],
        cures: &["Group commit"],
        steps: |cluster, dice| format!("at 1s set fsync {}us", dice.between(1_500_000, 3_000_000) / cluster.load),
    },
    Plant {
        causes: &[Bandwidth],
        cures: &["Twice the bandwidth"],
        steps: |cluster, dice| {
            let bandwidth = cluster.load * 2 * dice.between(60, 80) / 100;
            format!("at 1s set entry-size 2KB; set batch 4; set window-bytes 48KB; set bandwidth {bandwidth}KB/s")
        },
    },
    // A distant leader keeps up, and its latency is its round trip.
    Plant {
        causes: &[],
        cures: &["as the leader"],
        steps: |cluster, dice| {
            let latency = dice.between(35, 50);
            (2..=cluster.servers).map(|other| format!("at 1s set latency {latency}ms on S1-S{other}\n")).collect()
        },
    },
    Plant {
        causes: &[Faults],
        cures: &["Restart"],
        steps: |cluster, _| format!("at 1s crash S2; crash S3{}", if cluster.servers == 3 { "" } else { "; crash S1" }),
    },
    Plant {
        causes: &[Faults],
        cures: &["Heal"],
        steps: |cluster, _| {
            format!("at 1s partition {}", if cluster.servers == 3 { "S1 | S2 | S3" } else { "S1 S2 | S3 S4 | S5" })
        },
    },
    Plant {
        causes: &[Bandwidth],
        cures: &["Streaming", "Election timeout"],
        steps: |_, dice| {
            format!("at 1s set load 2/s; set bandwidth 1MB/s; set entry-size {}KB", dice.between(350, 450))
        },
    },
    Plant {
        causes: &[Timers],
        cures: &["Election timeout"],
        steps: |cluster, _| {
            let timeout = format!("{}ms..{}ms", cluster.round_trip / 4, cluster.round_trip / 2);
            format!("at 0ms set election-timeout {timeout}")
        },
    },
    Plant {
        causes: &[Loss],
        cures: &["No lost messages"],
        steps: |_, dice| format!("at 1s set loss {}%", dice.between(50, 60)),
    },
    // Pipelining would reset the timers more often.
    Plant {
        causes: &[Timers],
        cures: &["Election timeout", "heartbeat", "Pipelined"],
        steps: |cluster, dice| {
            let shortest = cluster.round_trip * dice.between(60, 90) / 100;
            format!("at 1s set replication stop-and-wait; set election-timeout {shortest}ms..{}ms", 2 * shortest)
        },
    },
    // The crash only exposes that no election can end.
    Plant {
        causes: &[Timers],
        cures: &["Election timeout"],
        steps: |_, dice| {
            let latency = dice.between(190, 230);
            format!(
                "at 900ms set window 512; set latency 100ms\nat 1s set latency {latency}ms\nat 2s crash S1\nafter 300ms restart S1"
            )
        },
    },
    Plant {
        causes: &[Faults, Timers],
        cures: &["Allow elections"],
        steps: |_, dice| format!("at 1s set never-leads on\nat {}ms crash S1", dice.between(1_500, 3_500)),
    },
    Plant {
        causes: &[Faults, Timers],
        cures: &["as the leader"],
        steps: |_, dice| {
            let lowered = dice.between(2_000, 3_000);
            format!(
                "at 1s set election-timeout 30s..60s\nat 1500ms crash S1\nat {lowered}ms set election-timeout 150ms..300ms"
            )
        },
    },
    // One server deposes each other leader, and cannot win.
    Plant {
        causes: &[Timers],
        cures: &["Election timeout", "PreVote"],
        steps: |_, dice| format!("at 1s set load 20/s; set election-timeout {}ms..18ms on S2", dice.between(8, 15)),
    },
    // After a crash, the majority needs a distant server.
    Plant {
        causes: &[Faults, Latency],
        cures: &["Restart", "as the leader"],
        steps: |cluster, dice| {
            let crashes = if cluster.servers == 3 { "crash S3" } else { "crash S3; crash S4" };
            format!("at 1s set latency {}ms on S1-S2\nat 2s {crashes}", dice.between(50, 70))
        },
    },
];

/// Returns true if the charts show at least the promised throughput within a tenth, and the latency within a share.
fn is_kept(promise: Figures, shown: &WriteFigures, latency_percent: u64) -> bool {
    let has_latency =
        |promised: Time| shown.median.is_some_and(|median| median.0 * 100 <= promised.0 * (100 + latency_percent));
    shown.per_second(shown.committed * 100) >= promise.tenths_per_second * 9
        && promise.latency.median().is_none_or(has_latency)
}

/// Applies a change as the page does, and returns the figures that break its promise. They must hold in its own period
/// and, unless it has a warning that they will not, in the next one.
fn broken_promise(timeline: &Timeline, report: &Report, suggestion: &Suggestion) -> Option<WriteFigures> {
    let mut applied = timeline.clone();
    applied.act_here(suggestion.actions.clone()).expect("a possible change");
    let scenario = Arc::new(parse(&format(&suggestion.scenario)).expect("a scenario").scenario);
    let mut run = if report.is_replayed { Run::new(scenario, &mut Trace::silent()) } else { applied.run().clone() };
    let period = &suggestion.period;
    let mut shown = vec![(charts(&mut run, period.start, period.end), 10)];
    let varies = suggestion.warning.as_ref().is_some_and(|it| it.contains("vary") || it.contains("long queue"));
    if !report.is_replayed && !varies {
        let end = period.end + period.end.since(period.start).max(Time::seconds(3));
        // With one message in flight, the median drifts from 1.25 to 1.5 round trips as two followers fall into step.
        shown.push((charts(&mut run, period.end, end), 25));
    }
    assert!(!run.is_halted() && run.world().checker().violations().is_empty());
    shown.into_iter().find(|(shown, percent)| !is_kept(suggestion.figures, shown, *percent)).map(|(shown, _)| shown)
}

#[test]
fn the_answer_names_a_planted_cause_and_each_cure_keeps_its_promise() {
    let mut failures = Vec::new();
    for seed in 0..effort::runs(10 * PLANTS.len() as u64).max(PLANTS.len() as u64) {
        let mut dice = Dice(seed);
        let cluster = healthy(seed, &mut dice);
        let plant = &PLANTS[seed as usize % PLANTS.len()];
        let text = format!("{}{}\n", cluster.text, (plant.steps)(&cluster, &mut dice));
        let timeline = run_until(&text, ASKED_AT);
        assert!(!timeline.run().is_halted(), "{text}");
        let report = answer(&timeline);
        let mut fail = |problem: String| failures.push(format!("{problem}\n{}\n{text}", report.diagnosis.headline));
        if report.diagnosis.causes != plant.causes {
            fail(format!("{:?} instead of {:?}", report.diagnosis.causes, plant.causes));
        }
        let has_cure = names(&report).iter().any(|name| plant.cures.iter().any(|cure| name.contains(cure)));
        if !has_cure && !plant.cures.is_empty() {
            fail(format!("{:?} lacks {:?}", names(&report), plant.cures));
        }
        for suggestion in &report.suggestions {
            let warns_of_failover = suggestion.warning.as_ref().is_some_and(|it| it.contains("failover then takes"));
            if !report.is_replayed && warns_of_failover != suggestion.name.starts_with("Election timeout") {
                fail(format!("{} has the warning {:?}", suggestion.name, suggestion.warning));
            }
            if let Some(shown) = broken_promise(&timeline, &report, suggestion) {
                fail(format!("{} promises {:?}, and gives {shown:?}", suggestion.name, suggestion.figures));
            }
        }
    }
    assert!(failures.is_empty(), "{} failures\n{}", failures.len(), failures.join("\n"));
}

/// A flaw that costs no write. `S0` stands for a server that no commit needs.
struct Decoy {
    steps: &'static str,
    /// The words with which a sentence would blame it.
    words: &'static str,
}

const DECOYS: [Decoy; 5] = [
    Decoy { steps: "at 100ms set fsync 777ms on S0", words: "777 ms" },
    Decoy { steps: "at 100ms set bandwidth 3KB/s on S1-S0", words: " 3 KB/s" },
    Decoy { steps: "at 100ms set loss 93% on S1-S0", words: "lose 93 %" },
    Decoy { steps: "at 100ms set latency 888ms on S1-S0", words: "888 ms" },
    Decoy { steps: "at 1010ms crash S0\nat 1110ms restart S0", words: "S0 crashed" },
];

#[test]
fn no_sentence_blames_a_decoy() {
    let first = std::env::var("FIRST_SEED").map_or(0, |seed| seed.parse().expect("a number"));
    let runs = effort::runs(2 * (PLANTS.len() * DECOYS.len()) as u64).max(PLANTS.len() as u64);
    let mut failures = Vec::new();
    for seed in first..first + runs {
        let mut dice = Dice(seed);
        let cluster = healthy(seed, &mut dice);
        let plant = &PLANTS[seed as usize % PLANTS.len()];
        let decoy = &DECOYS[seed as usize % DECOYS.len()];
        let steps = (plant.steps)(&cluster, &mut dice);
        // After a fault or under heavy loss, any voter may be needed, so only a learner is spare.
        let is_learner = plant.causes.iter().any(|cause| [Faults, Timers, Loss].contains(cause));
        let spare = format!("S{}", cluster.servers + u64::from(is_learner));
        let role = if is_learner { "learners S0\nseed" } else { "set never-leads on on S0\nseed" };
        let text = (cluster.text.replace("seed", role) + &merged(&steps, decoy.steps)).replace("S0", &spare);
        let timeline = run_until(&text, ASKED_AT);
        assert!(!timeline.run().is_halted(), "{text}");
        let diagnosis = diagnose(&timeline);
        let said = diagnosis.evidence.iter().fold(diagnosis.headline.to_string(), |all, it| format!("{all} {it}"));
        let names_spare_disk = said.contains(&spare) && decoy.steps.contains("fsync");
        if said.contains(&decoy.words.replace("S0", &spare)) || names_spare_disk {
            failures.push(format!("seed {seed} blames the decoy: {said}\n{text}"));
        } else if diagnosis.causes != plant.causes {
            failures.push(format!("seed {seed} has {:?} for {:?}: {said}\n{text}", diagnosis.causes, plant.causes));
        }
    }
    assert!(failures.is_empty(), "{} of {runs} fail\n{}", failures.len(), failures.join("\n"));
}

/// Merges two lists of steps by their times.
fn merged(one: &str, other: &str) -> String {
    let mut now = Time::ZERO;
    let mut steps = Vec::new();
    for line in one.lines().chain(other.lines()) {
        let [trigger, time, actions] = line.splitn(3, ' ').collect::<Vec<_>>()[..] else { panic!("{line}") };
        let time = parse_time(time).expect("a time");
        now = if trigger == "at" { time } else { now + time };
        steps.push((now, actions));
    }
    steps.sort_by_key(|(time, _)| *time);
    steps.iter().map(|(time, actions)| format!("at {time} {actions}\n")).collect()
}

#[test]
fn a_healthy_cluster_has_no_cause_and_gets_no_false_advice() {
    for seed in 0..effort::runs(50).max(2) {
        let cluster = healthy(seed, &mut Dice(!seed));
        let timeline = run_until(&cluster.text, ASKED_AT);
        let report = answer(&timeline);
        let diagnosis = &report.diagnosis;
        assert!(diagnosis.keeps_up && diagnosis.causes.is_empty() && diagnosis.recovering.is_none(), "{diagnosis:?}");
        assert_eq!(names(&report), ["Half the network latency"], "{}", cluster.text);
        assert_eq!(broken_promise(&timeline, &report, &report.suggestions[0]), None, "{}", cluster.text);
    }
}

#[test]
fn an_outage_is_not_averaged_with_the_commits_before_it() {
    for (steps, moments) in [
        ("set load 100/s, at 10s partition S1 | S2 | S3", &[10_500, 11_050, 14_000][..]),
        ("set load 100/s, at 1s crash S2, at 10s crash S3", &[14_000]),
        ("set load 100/s, set election-timeout 4s..5s, at 10s crash S1", &[12_000]),
        ("set load 10/s, at 200s crash S2; crash S3", &[201_500]),
    ] {
        for &millis in moments {
            let headline = diagnosis_of(&format!("servers 3, at 0ms timeout S1, {steps}"), millis).headline;
            assert!(headline.starts_with("Nothing commits, because"), "{steps}, at {millis} ms: {headline}");
        }
    }
}
