//! `raftlab explore`: searches for a schedule that violates a safety property, on all cores.
//!
//! Each seed is one search. The lowest seed that finds a schedule counts, so the result does not
//! depend on the number of threads or their speed.

mod report;
mod table;

use std::ops::Range;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};

use clap::{Args, ValueHint};
use cpu_time::ThreadTime;
use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_explore::{Budget, Explorer, Goal, Minimiser, PHASE, Progress, Start};
use raft_sim_scenario as scenario;
use raft_sim_scenario::rule::EditedRule;
use raft_sim_scenario::{Protocol, Scenario};

use crate::arguments::{bugs, count, duration, seeds, threads};
use crate::check::MOST_EVENTS;
use crate::input::load;
use crate::outcome::Outcome;
use crate::output::Output;
use report::{Finding, Report};

/// The events between two looks at the limits of a search.
const SLICE: u64 = 20_000;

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
    #[arg(long, value_name = "FAULTS", value_parser = Budget::parse, default_value_t = Budget::default())]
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
        let (began, here) = (Instant::now(), ThreadTime::now());
        let seeds = self.seeds.clone().unwrap_or(0..u64::MAX);
        let shared = SharedSearch {
            next: AtomicU64::new(seeds.start),
            end: seeds.end,
            lowest: AtomicU64::new(u64::MAX),
            spent: AtomicU64::new(0),
            sum: Mutex::new(SearchTotals::default()),
        };
        std::thread::scope(|scope| {
            for _ in 0..threads(self.jobs) {
                scope.spawn(|| shared.work(self, &start, &goal, began));
            }
        });
        let sum = shared.sum.into_inner().unwrap_or_else(PoisonError::into_inner);
        let found = sum.found.map(|(seed, mut minimiser)| {
            let found_ops = minimiser.ops().len() as u64;
            minimiser.run(u64::MAX / 2);
            let scenario = minimiser.scenario();
            Finding {
                seed,
                promise: minimiser.property().map(|promise| promise.name().to_owned()),
                found_ops,
                ops: minimiser.ops().len() as u64,
                servers: (scenario.servers.len() + scenario.learners.len() + scenario.spares.len()) as u64,
                tests: minimiser.effort().0,
                scenario: scenario::format(&scenario),
            }
        });
        Ok(Report {
            first_seed: seeds.start,
            seeds: sum.seeds,
            runs: sum.progress.runs,
            events: sum.progress.events,
            worlds: sum.progress.worlds,
            ways: sum.progress.ways,
            states: sum.progress.states,
            millis: began.elapsed().as_millis() as u64,
            busy_millis: sum.busy.as_millis() as u64,
            cpu_millis: (sum.busy + here.elapsed()).as_millis() as u64,
            found,
        })
    }

    fn protocol(&self) -> Protocol {
        self.protocol.or(self.bugs.first().copied().map(Protocol::of_bug)).unwrap_or_default()
    }

    /// Returns an error if a bug or a rule belongs to another protocol.
    fn must_fit(&self, protocol: Protocol) -> Result<(), String> {
        let title = protocol.title();
        match self.bugs.iter().find(|bug| Protocol::of_bug(**bug) != protocol) {
            Some(bug) => Err(format!("--bug {}: {title} has no such bug: leave it out", bug.name())),
            None if protocol != Protocol::Raft && !self.rules.is_empty() => {
                Err(format!("--rule: {title} has no such rule: write a --bug of docs/paxos.md"))
            }
            None => Ok(()),
        }
    }

    fn start(&self) -> Result<Start, String> {
        let Some(file) = &self.from else {
            return self.must_fit(self.protocol()).map(|()| Start::Anywhere(self.bugs.clone()));
        };
        let loaded = load(file)?;
        // A link can show a moment before the end.
        let moment = loaded.time(None);
        let mut scenario = loaded.scenario();
        self.must_fit(scenario.protocol)?;
        for bug in &self.bugs {
            if !scenario.bugs.contains(bug) {
                scenario.bugs.push(*bug);
            }
        }
        for edited in &self.rules {
            scenario.rules.retain(|other| other.rule != edited.rule);
            scenario.rules.push(edited.clone());
        }
        let start = match moment {
            Some(at) => Start::moment(scenario, at, MOST_EVENTS),
            None => Start::end_of(scenario, MOST_EVENTS),
        };
        start.map_err(|why| format!("{file}: {why}"))
    }

    /// Reads the predicate as a step of a scenario with the same servers and clients.
    fn goal(&self, start: &Start) -> Result<Goal, String> {
        let Some(text) = &self.goal else {
            return start.must_be_whole().map(|()| Goal::Broken).map_err(|why| format!("--from: {why}"));
        };
        let scenario = match start {
            Start::Anywhere(_) => Scenario { servers: Scenario::first_servers(3), clients: 4, ..Scenario::default() },
            Start::Moment(scenario, _) => (**scenario).clone(),
        };
        let read = scenario::read_condition(text, &scenario).map_err(|error| format!("--goal: {error}"));
        read.map(|(predicate, _)| Goal::Holds(predicate))
    }

    fn is_late(&self, spent: u64, began: Instant, here: ThreadTime) -> bool {
        self.time.is_some_and(|time| began.elapsed() >= time)
            || self.cpu.is_some_and(|time| here.elapsed() >= time)
            || self.events.is_some_and(|events| spent >= events)
    }
}

fn protocol(name: &str) -> Result<Protocol, String> {
    Protocol::find(name).ok_or_else(|| format!("write {}", Protocol::NAMES.join(" or ")))
}

/// The state that all threads share.
struct SharedSearch {
    /// The next seed.
    next: AtomicU64,
    /// The seed after the last one.
    end: u64,
    /// The lowest seed that found a schedule.
    lowest: AtomicU64,
    /// The events of all seeds.
    spent: AtomicU64,
    sum: Mutex<SearchTotals>,
}

#[derive(Default)]
struct SearchTotals {
    progress: Progress,
    /// The number of seeds that were tried.
    seeds: u64,
    /// The processor time of all threads.
    busy: Duration,
    found: Option<(u64, Minimiser)>,
}

impl SharedSearch {
    fn work(&self, search: &Explore, start: &Start, goal: &Goal, began: Instant) {
        let here = ThreadTime::now();
        let late = || search.is_late(self.spent.load(Ordering::Relaxed), began, here);
        loop {
            let seed = self.next.fetch_add(1, Ordering::Relaxed);
            if seed >= self.end || seed > self.lowest.load(Ordering::Relaxed) || late() {
                break;
            }
            let explorer = Explorer::new(start.clone(), search.budget, seed).toward(goal.clone()).blind(search.blind);
            let mut explorer = explorer.under(search.rules.clone()).with_protocol(search.protocol());
            let mut before = 0;
            loop {
                let progress = explorer.run(SLICE.min(search.each - before));
                self.spent.fetch_add(progress.events - before, Ordering::Relaxed);
                before = progress.events;
                let wanted = seed <= self.lowest.load(Ordering::Relaxed);
                if progress.found || !wanted || progress.events >= search.each || late() {
                    break;
                }
            }
            self.add(seed, &explorer);
        }
        self.sum.lock().unwrap_or_else(PoisonError::into_inner).busy += here.elapsed();
    }

    fn add(&self, seed: u64, explorer: &Explorer) {
        let mut sum = self.sum.lock().unwrap_or_else(PoisonError::into_inner);
        let (one, all) = (explorer.progress(), &mut sum.progress);
        all.runs += one.runs;
        all.events += one.events;
        all.worlds += one.worlds;
        all.ways = all.ways.max(one.ways);
        all.states = all.states.max(one.states);
        sum.seeds += 1;
        if let Some(minimiser) = explorer.minimiser()
            && sum.found.as_ref().is_none_or(|(lowest, _)| seed < *lowest)
        {
            sum.found = Some((seed, minimiser));
            self.lowest.fetch_min(seed, Ordering::Relaxed);
        }
    }
}
