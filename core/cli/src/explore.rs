//! `raftlab explore`: searches for a schedule that violates a safety property, on all cores.
//!
//! A *schedule* is a sequence of steps, such as deliveries, timeouts and faults. Each seed is one search, which tries
//! many schedules. The schedule of the lowest successful seed is shortened and printed as a scenario.

mod obstacles;
mod parallel;
mod report;
mod table;

use std::ops::Range;
use std::time::{Duration, Instant};

use clap::{Args, ValueHint};
use cpu_time::ThreadTime;
use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_engine::world::built_in::BuiltIn;
use raft_sim_explore::{Budget, Goal, Minimiser, PHASE, Start};
use raft_sim_scenario as scenario;
use raft_sim_scenario::budget::Fault;
use raft_sim_scenario::rule::EditedRule;
use raft_sim_scenario::{Protocol, Scenario};

use crate::arguments::{bugs, count, duration, seeds};
use crate::check::MAX_EVENTS;
use crate::input::load;
use crate::outcome::Outcome;
use crate::output::{Output, note};
use report::Finding;
pub use report::Report;

/// The time of a search without any limit.
const DEFAULT_TIME: Duration = Duration::from_secs(60);

/// Search for a run that violates a safety property
#[derive(Args, Clone, Default)]
pub struct Explore {
    /// Switch on a bug from docs/injectable-bugs.md; repeat the option for more bugs
    #[arg(long = "bug", value_name = "NAME", value_parser = bugs(), hide_possible_values = true)]
    bugs: Vec<Bug>,
    /// Search in clusters of this protocol: raft or multi-paxos [default: that of the bugs, else raft]
    #[arg(long, value_name = "NAME", value_parser = protocol, conflicts_with = "from")]
    protocol: Option<Protocol>,
    /// Redefine a rule, for example "majority = voters / 2"; repeat the option for more rules
    #[arg(long = "rule", value_name = "RULE", value_parser = EditedRule::parse)]
    rules: Vec<EditedRule>,
    /// Start at the end of this scenario [default: any small cluster]
    #[arg(long, value_name = "FILE", allow_hyphen_values = true, value_hint = ValueHint::FilePath)]
    from: Option<String>,
    /// Search for a state in which this predicate holds [default: a violation]
    #[arg(long, value_name = "PREDICATE")]
    goal: Option<String>,
    /// Limit the faults of one schedule; faults that are not listed are forbidden
    #[arg(long, value_name = "FAULTS", value_parser = budget, default_value_t = Budget::default())]
    budget: Budget,
    /// Try the seeds from A to B (exclusive) [default: from 0 on]
    #[arg(long, value_name = "A..B", value_parser = seeds)]
    seeds: Option<Range<u64>>,
    /// Limit the events of one seed, for example 500k
    #[arg(long, value_name = "N", value_parser = count, default_value_t = PHASE)]
    each: u64,
    /// Limit the events of all seeds together, for example 100M
    #[arg(long, value_name = "N", value_parser = count)]
    events: Option<u64>,
    /// Limit the real time [default: 60s without --seeds, --events and --cpu]
    #[arg(long, value_name = "TIME", value_parser = duration)]
    time: Option<Duration>,
    /// Limit the CPU time of each thread
    #[arg(long, value_name = "TIME", value_parser = duration)]
    cpu: Option<Duration>,
    /// Set the number of threads [default: one for each core]
    #[arg(long, value_name = "N", value_parser = count)]
    jobs: Option<u64>,
    /// Search at random, without guidance (baseline)
    #[arg(long)]
    blind: bool,
    /// Print the result as JSON
    #[arg(long)]
    json: bool,
    /// Search for every bug in turn and print the effort as a Markdown table
    #[arg(long)]
    table: bool,
    /// Merge results of --json from several machines
    #[arg(long)]
    merge: bool,
    /// The results to merge, with --merge
    #[arg(value_name = "FILE", requires = "merge", value_hint = ValueHint::FilePath)]
    files: Vec<String>,
}

impl Explore {
    /// Searches and prints the result.
    pub fn run(mut self, out: &mut Output) -> Outcome {
        if self.merge {
            return report::merge(&self.files)?.print(self.json, out);
        }

        if self.seeds.is_none() && self.cpu.is_none() && self.events.is_none() {
            self.time.get_or_insert(DEFAULT_TIME);
        }
        if self.table { table::print(&self, out) } else { self.search()?.print(self.json, out) }
    }

    /// Searches for a violation in any small cluster with these rules, for this long.
    pub fn with_rules(rules: Vec<EditedRule>, time: Duration) -> Result<Report, String> {
        Explore { rules, each: PHASE, time: Some(time), ..Explore::default() }.search()
    }

    fn search(&self) -> Result<Report, String> {
        let start = self.start()?;
        let goal = self.goal(&start)?;
        if goal == Goal::Broken && !self.table {
            obstacles::of(&start, &self.budget).into_iter().for_each(note);
        }

        let started = Instant::now();
        let cpu_started = ThreadTime::now();
        let seeds = self.seeds.clone().unwrap_or(0..u64::MAX);
        let totals = parallel::search(self, &start, &goal, seeds.clone(), started);
        let found = totals.found.map(|(seed, minimiser)| minimise(seed, minimiser));

        Ok(Report {
            first_seed: seeds.start,
            seeds: totals.seeds,
            runs: totals.progress.runs,
            events: totals.progress.events,
            worlds: totals.progress.worlds,
            ways: totals.progress.ways,
            states: totals.progress.states,
            millis: started.elapsed().as_millis() as u64,
            busy_millis: totals.cpu_time.as_millis() as u64,
            cpu_millis: (totals.cpu_time + cpu_started.elapsed()).as_millis() as u64,
            found,
        })
    }

    fn protocol(&self) -> Protocol {
        self.protocol.or(self.bugs.first().copied().map(Protocol::of_bug)).unwrap_or_default()
    }

    /// Returns an error if a bug or a rule belongs to another protocol.
    fn check_protocol(&self, protocol: Protocol) -> Result<(), String> {
        let title = protocol.title();
        match self.bugs.iter().find(|bug| Protocol::of_bug(**bug) != protocol) {
            Some(bug) => Err(format!("--bug {}: {title} has no such bug: leave it out", bug.name())),
            None if protocol != Protocol::Raft && !self.rules.is_empty() => {
                Err(format!("--rule: {title} has no such rule: write a --bug of docs/paxos.md"))
            }
            None => Ok(()),
        }
    }

    /// Returns the state from which the search starts, with the bugs and rules of the command line added to `--from`.
    fn start(&self) -> Result<Start, String> {
        let Some(file) = &self.from else {
            self.check_protocol(self.protocol())?;
            return Ok(Start::Anywhere(self.bugs.clone()));
        };

        let loaded = load(file)?;
        // A link can show a moment before the end.
        let moment = loaded.time(None);
        let mut scenario = loaded.scenario();
        self.check_protocol(scenario.protocol)?;

        for bug in &self.bugs {
            if !scenario.bugs.contains(bug) {
                scenario.bugs.push(*bug);
            }
        }
        for edited in &self.rules {
            scenario.rules.retain(|other| other.rule != edited.rule);
            scenario.rules.push(edited.clone());
        }
        scenario.hide_outdated_texts();

        let scenario = BuiltIn::of(scenario).map_err(|why| format!("{file}: {why}"))?;
        let start = match moment {
            Some(at) => Start::moment(scenario, at, MAX_EVENTS),
            None => Start::end_of(scenario, MAX_EVENTS),
        };
        start.map_err(|why| format!("{file}: {why}"))
    }

    /// Returns the predicate of `--goal`, or else the goal of violating any safety property.
    fn goal(&self, start: &Start) -> Result<Goal, String> {
        let Some(text) = &self.goal else {
            // No property may be violated at the start already.
            start.must_be_whole().map_err(|why| format!("--from: {why}"))?;
            return Ok(Goal::Broken);
        };

        // The scenario tells the parser which servers and clients the predicate may name.
        let scenario = match start {
            Start::Anywhere(_) => Scenario { servers: Scenario::first_servers(3), clients: 4, ..Scenario::default() },
            Start::Moment(scenario, _) => (**scenario).clone(),
        };
        match scenario::read_condition(text, &scenario).map_err(|error| format!("--goal: {error}"))? {
            (predicate, None) => Ok(Goal::Holds(predicate)),
            (predicate, Some(time)) => Err(format!(
                "--goal: a search cannot keep the limit \"within {time}\": write \"{}\"",
                scenario::format_predicate(&predicate)
            )),
        }
    }
}

fn budget(text: &str) -> Result<Budget, String> {
    let budget = Budget::parse(text)?;
    match budget.left(Fault::Step) {
        0 => Err("a schedule needs steps: write a limit such as \"50 steps\", or leave it out".into()),
        _ => Ok(budget),
    }
}

fn protocol(name: &str) -> Result<Protocol, String> {
    Protocol::find(name).ok_or_else(|| format!("write {}", Protocol::NAMES.join(" or ")))
}

/// Shortens the schedule that a seed has found, however long that takes.
fn minimise(seed: u64, mut minimiser: Minimiser) -> Finding {
    // `run` adds this to the events so far, so `u64::MAX` could overflow.
    const UNLIMITED: u64 = u64::MAX / 2;

    let found_ops = minimiser.ops().len() as u64;
    minimiser.run(UNLIMITED);

    let scenario = minimiser.scenario();
    let (tests, _events) = minimiser.effort();
    Finding {
        seed,
        promise: minimiser.property().map(|property| property.name().to_owned()),
        found_ops,
        ops: minimiser.ops().len() as u64,
        servers: (scenario.servers.len() + scenario.learners.len() + scenario.spares.len()) as u64,
        tests,
        scenario: scenario::format(&scenario.as_played()),
    }
}
