//! The duration of elections: many runs of one setup that differ only in their random numbers, as in thesis Figure
//! 6.14. All servers have just received a heartbeat when the leader crashes.

use alloc::collections::BTreeMap;
use alloc::sync::Arc;
use alloc::vec::Vec;
use alloc::{format, string::String, vec};

use raft_core::Time;
use raft_sim_scenario::{Action, Change, Network, Predicate, Protocol, Scenario, Set, Step, Trigger, Who};

use crate::world::built_in::BuiltIn;
use crate::world::event_log::Trace;
use crate::world::run::Run;

/// The number of runs. Their seeds start at 1.
pub const RUNS: u64 = 1_000;

/// The simulated time after which a run without a leader ends.
pub const PATIENCE: Time = Time::seconds(10);

/// The maximum number of events in a run.
const MAX_EVENTS: usize = 20_000;

/// The result of a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Election {
    /// Its seed.
    pub seed: u64,
    /// The time until there was a leader; `None` if the run reached the limit.
    pub took: Option<Time>,
    /// The number of terms. More than one means that votes were split or late.
    pub terms: u64,
}

/// The runs so far.
#[derive(Clone, Debug)]
pub struct Elections {
    setup: Scenario,
    current: Option<ElectionRun>,
    found: Vec<Election>,
    silent: Trace,
}

impl Elections {
    /// Creates the sample without any run.
    pub fn new(setup: BuiltIn<Scenario>) -> Elections {
        Elections { setup: setup.into_inner(), current: None, found: Vec::new(), silent: Trace::silent() }
    }

    /// Returns the results so far, by seed.
    pub fn found(&self) -> &[Election] {
        &self.found
    }

    /// Continues for this number of events. Returns true if all runs are complete.
    pub fn go(&mut self, events: usize) -> bool {
        for _ in 0..events {
            let seed = self.found.len() as u64 + 1;
            if seed > RUNS {
                return true;
            }

            let current = self.current.get_or_insert_with(|| ElectionRun::new(&self.setup, seed, &mut self.silent));
            if let Some(election) = current.step(&mut self.silent) {
                self.found.push(election);
                self.current = None;
            }
        }
        self.found.len() as u64 >= RUNS
    }
}

/// A run in progress.
#[derive(Clone, Debug)]
struct ElectionRun {
    seed: u64,
    run: Run,
    initial_terms: u64,
    events: usize,
}

impl ElectionRun {
    fn new(setup: &Scenario, seed: u64, trace: &mut Trace) -> ElectionRun {
        let run = Run::new(Arc::new(of_seed(setup, seed)), trace);
        ElectionRun { seed, initial_terms: count_terms(&run), run, events: 0 }
    }

    /// Executes one event, or returns the result if there is a leader or a limit is reached.
    fn step(&mut self, trace: &mut Trace) -> Option<Election> {
        // A leader counts only after the first step, which has the crash.
        let has_leader = self.run.world().leader().is_some() && self.run.steps_done() > 0;
        let is_over = has_leader || self.events >= MAX_EVENTS || self.run.next_due().is_none_or(|due| due > PATIENCE);
        if is_over {
            let took = has_leader.then(|| self.run.world().now());
            let terms = count_terms(&self.run).saturating_sub(self.initial_terms);
            return Some(Election { seed: self.seed, took, terms });
        }

        self.events += 1;
        self.run.step(trace);
        None
    }
}

fn count_terms(run: &Run) -> u64 {
    // Multi-Paxos skips the terms of other servers, and each candidate uses its own.
    if run.world().protocol() == Protocol::MultiPaxos {
        return run.world().metrics().campaigns();
    }
    run.world().servers().iter().map(|server| server.term().0).max().unwrap_or(0)
}

/// Returns a scenario for elections like those of a run: its servers, its bugs, and the settings after the given number
/// of steps.
pub fn setup(scenario: &Scenario, done: usize) -> Scenario {
    let sets = scenario.steps.iter().take(done).flat_map(|step| &step.actions).filter_map(|action| match action {
        Action::Set(set) => Some(set),
        _ => None,
    });

    // The last line of each setting applies.
    let mut last: BTreeMap<(&str, _), &Set> = BTreeMap::new();
    for set in scenario.settings.iter().chain(sets) {
        last.insert((set.change.name(), set.on), set);
    }

    // No user is there to deliver messages, and writes do not affect an election.
    let is_relevant =
        |set: &&Set| !matches!(set.change, Change::Network(Network::Manual) | Change::Load(_) | Change::Speed(_));

    let about = if loses_its_leader(scenario) { ABOUT_CRASH } else { ABOUT_START };
    Scenario {
        title: String::from("How long until there is a new leader?"),
        about: vec![String::from(about)],
        author: None,
        lang: None,
        settings: last.into_values().filter(is_relevant).cloned().collect(),
        steps: steps(scenario),
        ..scenario.clone()
    }
}

const ABOUT_CRASH: &str = "The leader crashes right after a heartbeat to every server. The others wait, start an \
    election and vote (§5.2, §9.3).";
const ABOUT_START: &str = "The servers start. They wait, start an election and vote (§5.2).";

/// Returns true if the leader can crash: a majority of three or more servers remains.
fn loses_its_leader(scenario: &Scenario) -> bool {
    scenario.servers.len() > 2
}

fn steps(scenario: &Scenario) -> Vec<Step> {
    let mut crash = Step { trigger: Trigger::At(Time::ZERO), actions: Vec::new() };
    // All election timers start at time 0, as after a heartbeat, so the first server can stand for the old leader.
    if loses_its_leader(scenario) {
        crash.actions.push(Action::Crash(Who::Server(scenario.servers[0])));
    }

    let trigger = Trigger::When { predicate: Predicate::SomeLeader, within: Some(PATIENCE) };
    let wait_for_leader = Step { trigger, actions: vec![Action::Mark("a leader".into())] };
    vec![crash, wait_for_leader]
}

/// Returns the setup with another setting.
pub fn with(mut setup: Scenario, change: Change) -> Scenario {
    let set = Set { change, on: raft_sim_scenario::Scope::All };
    setup.settings.retain(|old| (old.change.name(), old.on) != (set.change.name(), set.on));
    setup.settings.push(set);
    setup
}

/// Returns one run of a setup as a scenario that the page can open.
pub fn of_seed(setup: &Scenario, seed: u64) -> Scenario {
    Scenario { seed, title: format!("{} Seed {seed}", setup.title), ..setup.clone() }
}

#[cfg(test)]
mod tests {
    use super::*;
    use raft_sim_scenario::{format as written, parse};

    fn all(text: &str) -> Elections {
        let scenario = parse(text).expect("a scenario").scenario;
        let mut elections = Elections::new(BuiltIn::of(setup(&scenario, scenario.steps.len())).expect("no program"));
        while !elections.go(1_000) {}
        elections
    }

    fn times(elections: &Elections) -> Vec<Time> {
        elections.found().iter().filter_map(|election| election.took).collect()
    }

    #[test]
    fn every_election_takes_at_least_a_timeout_and_a_round_trip() {
        let elections = all("raft 1\nset latency 10ms\n");
        let times = times(&elections);
        assert_eq!(times.len() as u64, RUNS);
        assert!(times.iter().all(|took| *took >= Time::millis(150 + 20)), "{:?}", times.iter().min());
        let at_once = elections.found().iter().filter(|election| election.terms == 1).count();
        assert!((600..1_000).contains(&at_once), "{at_once}");
    }

    #[test]
    fn an_opened_run_has_the_counted_result() {
        let scenario = parse("raft 1\nservers 3\nset loss 10%\n").expect("a scenario").scenario;
        let setup = setup(&scenario, 0);
        let mut elections = Elections::new(BuiltIn::of(setup.clone()).expect("no program"));
        while elections.found().len() < 20 {
            elections.go(64);
        }
        for found in elections.found() {
            let text = written(&of_seed(&setup, found.seed));
            let mut trace = Trace::silent();
            let mut run = Run::new(Arc::new(parse(&text).expect("its own text").scenario), &mut trace);
            run.finish(100_000, &mut trace);
            assert_eq!(Some(run.world().now()), found.took);
        }
    }

    #[test]
    fn the_result_does_not_depend_on_the_slices() {
        let scenario = parse("raft 1\nset election-timeout 100ms..120ms\n").expect("a scenario").scenario;
        let found = |slice| {
            let mut elections = Elections::new(BuiltIn::of(setup(&scenario, 0)).expect("no program"));
            while elections.found().len() < 50 {
                elections.go(slice);
            }
            elections.found()[..50].to_vec()
        };
        assert_eq!(found(1), found(977));
    }

    #[test]
    fn a_narrow_range_of_timeouts_splits_votes() {
        let terms = |text| all(text).found().iter().map(|election| election.terms).sum::<u64>();
        let wide = terms("raft 1\nset election-timeout 150ms..300ms\n");
        let narrow = terms("raft 1\nset election-timeout 150ms..155ms\n");
        assert!(narrow > 2 * wide, "{narrow} {wide}");
    }

    #[test]
    fn the_settings_are_those_in_force() {
        let text =
            "raft 1\nset latency 5ms\nat 1ms set latency 7ms\nat 2ms set network manual\nat 3ms set latency 9ms\n";
        let scenario = parse(text).expect("a scenario").scenario;
        let texts = |done| setup(&scenario, done).settings.iter().map(|set| format!("{set}")).collect::<Vec<_>>();
        assert_eq!(texts(0), ["latency 5ms"]);
        assert_eq!(texts(2), ["latency 7ms"]);
        assert_eq!(texts(3), ["latency 9ms"]);
        let changed = with(setup(&scenario, 3), Change::Latency(Time::millis_range(1, 2)));
        assert_eq!(changed.settings.len(), 1);
    }

    #[test]
    fn a_cluster_that_cannot_elect_stops_in_time() {
        let elections = all("raft 1\nservers 3\nset loss 100%\nset election-timeout 1s..2s\n");
        assert!(times(&elections).is_empty());
        assert!(elections.found().iter().all(|election| election.terms > 1));
    }
}
