//! The bugs of docs/injectable-bugs.md, in the core of this project behind the protocol: the test suite finds each of them.
//!
//! The servers run in this process, and not in one process each, so thousands of runs take seconds.
//! `BUGS=all cargo test --profile checked -p raftlab bugs -- --ignored --nocapture` runs all bugs and prints a table.
//! `SEEDS` sets the number of seeds for each search. Without it, the test of the correct core uses one.

#[path = "../../examples/raft_core/messages.rs"]
mod messages;
#[path = "../../examples/raft_core/server.rs"]
#[allow(clippy::duplicate_mod)]
mod server;

use std::collections::BTreeMap;
use std::env;
use std::sync::Mutex;
use std::thread;

use raft_core::ServerId;
use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_engine::world::rules_in_force::InForce;
use raft_sim_suite::run::play_on;
use raft_sim_suite::schedule::Schedule;
use raft_sim_suite::stages::{STAGES, Stage};
use raft_sim_suite::{Answer, Fault, Input, InputContext, Played, Programs, play, protocol};

use server::Server;

/// The seeds of each search.
const SEEDS: u64 = 60;

/// The bugs that are always tested. Each one is found by another check.
const SHORT: [&str; 5] =
    ["double-vote", "term-not-persisted", "no-uptodate-check", "commit-old-term", "read-without-quorum"];

/// The servers of a cluster in this process. They get the lines of the protocol.
pub struct Local {
    pub bugs: Vec<Bug>,
    pub servers: BTreeMap<ServerId, Server>,
}

impl Programs for Local {
    fn step(&mut self, id: ServerId, input: &Input, _: InputContext) -> Result<Answer, Fault> {
        let line = serde_json::from_str(&protocol::line_without_context(input)).expect("an input is JSON");
        let starts = matches!(input, Input::Start(_));
        if starts {
            let server = Server::start(&line, InForce::new(&self.bugs)).expect("a valid start");
            self.servers.insert(id, server);
        }
        let server = self.servers.get_mut(&id).expect("a server starts first");
        if !starts {
            server.receive(&line).expect("a valid input");
        }
        Ok(protocol::answer(&server.answer().to_string(), starts).expect("a valid answer"))
    }

    fn stop(&mut self, server: ServerId) {
        self.servers.remove(&server);
    }
}

/// The settings of these bugs make a test fail, too. Such a test shows nothing.
const WITH_SETTINGS: [(&str, &str); 3] = [
    ("commit-clamped-to-own-last", "no-noop"),
    ("commit-old-term", "no-noop"),
    ("read-before-current-term-commit", "no-noop"),
];

/// Returns the first failure of the suite: the stage, the test and the problem.
fn failure(bug: Option<Bug>, seeds: u64) -> Option<[String; 3]> {
    let with = |bug: Option<Bug>| Local { bugs: bug.into_iter().collect(), servers: BTreeMap::new() };
    let same = WITH_SETTINGS.iter().find(|(name, _)| bug.is_some_and(|bug| bug.name() == *name));
    let same = same.and_then(|(_, settings)| Bug::find(settings));
    let found = |stage: &Stage, title: &str, run: &dyn Fn(&mut Local) -> Played| {
        let mistake = |bug| run(&mut with(bug)).problem.filter(|problem| !problem.is_of_scenario());
        let problem = mistake(bug)?;
        let counts = same.is_none() || mistake(same).is_none();
        let first = problem.to_string().lines().next()?.to_owned();
        counts.then(|| [stage.name.to_owned(), title.to_owned(), first])
    };
    let fixed = |stage: &'static Stage| {
        stage.scenarios().find_map(|scenario| found(stage, &scenario.title, &|local| play(&scenario, local)))
    };
    let search = |seed: u64| {
        STAGES.iter().find_map(|stage| {
            let run = |local: &mut Local| {
                let (scenario, mut schedule) = Schedule::new("random faults", seed, stage.faults);
                play_on(&scenario, &mut schedule, local)
            };
            found(stage, &format!("random faults, seed {seed}"), &run)
        })
    };
    STAGES.iter().find_map(fixed).or_else(|| (1..=seeds).find_map(search))
}

/// The bugs that a run of the suite does not show, with the reason.
const HIDDEN: [(&str, &str); 10] = [
    ("no-noop", "Figure 2 has no empty entry of a new leader: the next write commits the entries before it"),
    ("snapshot-without-sessions", "the state machine and its client sessions belong to raftlab"),
    ("no-dedup", "the state machine and its client sessions belong to raftlab"),
    ("direct-config-jump", "joint consensus is optional, so a program without it skips these tests"),
    ("auto-leave-by-proposer-only", "no test replaces a leader that can finish joint consensus"),
    ("transfer-to-lagging", "the protocol has no transfer of leadership"),
    ("stale-leader-ignored", "the old leader learns the new term from the new leader when the links are repaired"),
    ("no-check-quorum", "Raft is correct without CheckQuorum, and clients ask another server"),
    ("prevote-bumps-term", "Raft is correct without PreVote, and elects a new leader in time"),
    ("prevote-ignores-lease", "Raft is correct without PreVote, and elects a new leader in time"),
];

#[test]
#[ignore = "long: the whole suite"]
fn the_suite_finds_each_bug() {
    let chosen = env::var("BUGS").unwrap_or_default();
    let is_chosen = |bug: &Bug| match &*chosen {
        "" => SHORT.contains(&bug.name()),
        "all" => true,
        some => some.split(',').any(|name| name == bug.name()),
    };
    let seeds = env::var("SEEDS").ok().and_then(|seeds| seeds.parse().ok()).unwrap_or(SEEDS);
    let bugs = Mutex::new(Bug::all().filter(is_chosen).collect::<Vec<_>>().into_iter());
    let missed = Mutex::new(Vec::new());
    thread::scope(|scope| {
        for _ in 0..thread::available_parallelism().map_or(1, usize::from) {
            scope.spawn(|| {
                loop {
                    let Some(bug) = bugs.lock().expect("no thread fails").next() else { return };
                    let name = bug.name();
                    let hidden = HIDDEN.iter().find(|(hidden, _)| *hidden == name);
                    if let Some((_, reason)) = hidden {
                        println!("| `{name}` | | | not visible: {reason} |");
                        continue;
                    }
                    match failure(Some(bug), seeds) {
                        Some([stage, test, problem]) => println!("| `{name}` | {stage} | {test} | {problem} |"),
                        None => missed.lock().expect("no thread fails").push(name),
                    }
                }
            });
        }
    });
    let missed = missed.into_inner().expect("no thread fails");
    assert!(missed.is_empty(), "not found: {missed:?}");
}

/// A check that accuses a correct program would make the whole suite worthless.
/// Raft is correct with and without the empty entry of a new leader. `SEEDS=112` makes 2,016 random runs.
#[test]
#[ignore = "long: the whole suite"]
fn the_core_without_a_bug_passes() {
    let seeds = env::var("SEEDS").ok().and_then(|seeds| seeds.parse().ok()).unwrap_or(1);
    thread::scope(|scope| {
        for legal in [None, Bug::find("no-noop")] {
            scope.spawn(move || assert_eq!(failure(legal, seeds), None));
        }
    });
}
