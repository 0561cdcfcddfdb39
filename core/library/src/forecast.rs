//! The effect of the numbers of a real cluster: many simulated runs in which nothing fails, the leader crashes, or a site
//! fails. Each run is a scenario, so that a reader can open it.

mod etcd;

use std::fmt::Write;
use std::sync::Arc;

use raft_core::Time;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::{Scenario, parse};

/// The number of runs for each fault. They differ only in their seeds, from 1 on.
pub const RUNS: u64 = 30;

/// The time that a run without a fault lasts, once there is a leader.
pub const CALM: Time = Time::seconds(20);

/// The longest time that a run waits for a leader.
pub const PATIENCE: Time = Time::seconds(60);

/// The round trip between two servers of one site, if there are several sites.
const NEAR: Time = Time(500);

/// The most events of a run. A cluster with numbers that do not fit each other can be busy without end.
const MOST_EVENTS: usize = 40_000;

/// The most servers and sites.
pub const MOST: u64 = 9;

/// The numbers of a cluster.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Numbers {
    /// The number of voting servers, 1 to [`MOST`].
    pub servers: u64,
    /// The number of sites. The servers are spread over them as evenly as possible.
    pub sites: u64,
    /// The time for a message and its reply: between two sites, or between two servers if there is one site.
    pub round_trip: Time,
    /// The duration of a disk write.
    pub disk_write: Time,
    /// The interval between two heartbeats.
    pub heartbeat: Time,
    /// The shortest election timeout. The longest is twice as long, as in etcd and Consul.
    pub election_timeout: Time,
}

/// The defaults of etcd, with three servers in one site.
impl Default for Numbers {
    fn default() -> Numbers {
        Numbers {
            servers: 3,
            sites: 1,
            round_trip: Time::millis(2),
            disk_write: Time::millis(5),
            heartbeat: Time::millis(100),
            election_timeout: Time::seconds(1),
        }
    }
}

/// A cluster whose disks sometimes stall.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Cluster {
    /// The usual numbers.
    pub numbers: Numbers,
    /// The duration of one disk write in a hundred. 0 means that the disks never stall.
    pub disk_stall: Time,
}

/// The event that a run examines.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fault {
    /// Nothing fails.
    None,
    /// The leader crashes.
    Leader,
    /// All servers of a site crash, counted from 0. The leader is one of them.
    Site(u64),
}

/// The result of a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Outcome {
    /// The time from the fault to the next leader, if there was one in time.
    pub without_leader: Option<Time>,
    /// The number of terms that began after the fault, or without one.
    pub terms: u64,
}

/// The results of all runs with one fault.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Summary {
    /// The fault.
    pub fault: Fault,
    /// The number of runs.
    pub runs: u64,
    /// Half of the runs had a leader again within this time.
    pub half: Option<Time>,
    /// The longest time without a leader, if every run had one again.
    pub longest: Option<Time>,
    /// The number of runs with more terms than necessary: an election failed, or the leader changed without a fault.
    pub unsteady: u64,
    /// The number of runs without a leader in time.
    pub never: u64,
    /// The seed of a run that shows the most frequent result.
    pub seed: u64,
}

impl Numbers {
    /// Returns the nearest numbers that a run can have.
    pub fn valid(self) -> Numbers {
        let (least, most) = (Time::millis(1), Time::seconds(60));
        let servers = self.servers.clamp(1, MOST);
        Numbers {
            servers,
            sites: self.sites.clamp(1, servers),
            round_trip: self.round_trip.min(Time::seconds(10)),
            disk_write: self.disk_write.min(Time::seconds(10)),
            heartbeat: self.heartbeat.clamp(least, most),
            election_timeout: self.election_timeout.clamp(least, most),
        }
    }

    /// Returns the faults to examine. The runs without a fault are the longest, so they come last.
    pub fn faults(self) -> Vec<Fault> {
        let sites = if self.sites > 1 { self.sites } else { 0 };
        std::iter::once(Fault::Leader).chain((0..sites).map(Fault::Site)).chain([Fault::None]).collect()
    }

    /// Returns the servers of a site, from the first to the last.
    pub fn servers_of(self, site: u64) -> std::ops::RangeInclusive<u64> {
        let first = |site: u64| (site * self.servers).div_ceil(self.sites);
        first(site) + 1..=first(site + 1)
    }

    /// Returns the run with this fault and seed.
    pub fn scenario(self, fault: Fault, seed: u64) -> Scenario {
        Cluster { numbers: self, disk_stall: Time::ZERO }.scenario(fault, seed)
    }

    fn text(self, fault: Fault, seed: u64) -> String {
        let Numbers { servers, round_trip, disk_write, heartbeat, election_timeout, .. } = self;
        let title = match fault {
            Fault::None => "Your cluster without a fault",
            Fault::Leader => "Your cluster: the leader crashes",
            Fault::Site(_) => "Your cluster: a site fails",
        };
        let half = |time: Time| Time(time.0 / 2);
        let latency = half(if self.sites > 1 { NEAR } else { round_trip });
        let mut text = format!(
            "raft 1\ntitle {title}\nservers {servers}\nseed {seed}\nset latency {latency}\nset fsync {disk_write}\n\
             set heartbeat {heartbeat}\nset election-timeout {election_timeout}..{}\nset pre-vote on\n\
             set check-quorum on\nset disk-blocks on\nset speed 1\n",
            Time(2 * election_timeout.0)
        );
        let mut add = |line: std::fmt::Arguments<'_>| _ = writeln!(text, "{line}");
        if self.sites > 1 {
            for site in 0..self.sites {
                let servers: Vec<String> = self.servers_of(site).map(|server| format!("S{server}")).collect();
                add(format_args!("site site{} {}", site + 1, servers.join(" ")));
            }
            for (one, other) in (1..=self.sites).flat_map(|one| (one + 1..=self.sites).map(move |other| (one, other))) {
                add(format_args!("set latency {} on site{one}-site{other}", half(round_trip)));
            }
        }
        let lost = match fault {
            Fault::None | Fault::Leader => 1..=1,
            Fault::Site(site) => self.servers_of(site),
        };
        add(format_args!("at 0ms timeout S{0}\nwhen S{0} is leader within {PATIENCE}", lost.start()));
        if fault == Fault::None {
            add(format_args!("set load 10/s\nafter {CALM} mark the end"));
        } else {
            add(format_args!("after {election_timeout}"));
            lost.for_each(|server| add(format_args!("crash S{server}")));
            add(format_args!("when leader within {PATIENCE}\nmark a leader again"));
        }
        text
    }
}

impl Cluster {
    /// Returns the nearest cluster that a run can have.
    pub fn valid(self) -> Cluster {
        Cluster { numbers: self.numbers.valid(), disk_stall: self.disk_stall.min(Time::seconds(10)) }
    }

    /// Returns the run with this fault and seed.
    pub fn scenario(self, fault: Fault, seed: u64) -> Scenario {
        let mut text = self.numbers.text(fault, seed);
        if self.disk_stall > self.numbers.disk_write {
            let stall = format!("set fsync-slow {}\nat 0ms timeout", self.disk_stall);
            text = text.replacen("at 0ms timeout", &stall, 1);
        }
        parse(&text).expect("the numbers are valid").scenario
    }
}

/// The runs, as far as they are carried out.
pub struct Forecast {
    cluster: Cluster,
    faults: Vec<Fault>,
    outcomes: Vec<Outcome>,
    present: Option<CurrentRun>,
    silent: Trace,
}

/// The run that is carried out.
struct CurrentRun {
    run: Run,
    events: usize,
    /// The time and the highest term when the first leader was lost, or when the calm began.
    since: Option<(Time, u64)>,
}

impl Forecast {
    /// No run is carried out yet.
    pub fn new(numbers: Numbers) -> Forecast {
        Forecast::of(Cluster { numbers, disk_stall: Time::ZERO })
    }

    /// The same for a cluster whose disks can stall.
    pub fn of(cluster: Cluster) -> Forecast {
        let cluster = cluster.valid();
        let faults = cluster.numbers.faults();
        Forecast { cluster, faults, outcomes: Vec::new(), present: None, silent: Trace::silent() }
    }

    /// Returns the numbers of the runs.
    pub fn numbers(&self) -> Numbers {
        self.cluster.numbers
    }

    /// Carries out this many events. Returns true if all runs are finished.
    pub fn go(&mut self, events: usize) -> bool {
        for _ in 0..events {
            let Some(fault) = self.faults.get(self.outcomes.len() / RUNS as usize).copied() else { return true };
            let seed = self.outcomes.len() as u64 % RUNS + 1;
            let present = self.present.get_or_insert_with(|| {
                let run = Run::new(Arc::new(self.cluster.scenario(fault, seed)), &mut self.silent);
                CurrentRun { run, events: 0, since: None }
            });
            if let Some(outcome) = present.step(fault, &mut self.silent) {
                self.outcomes.push(outcome);
                self.present = None;
            }
        }
        self.outcomes.len() == self.faults.len() * RUNS as usize
    }

    /// Returns the share of the runs that are finished, in percent.
    pub fn percent(&self) -> usize {
        self.outcomes.len() * 100 / (self.faults.len() * RUNS as usize)
    }

    /// Returns the results of each fault whose runs are finished.
    pub fn summaries(&self) -> Vec<Summary> {
        let groups = self.faults.iter().zip(self.outcomes.chunks_exact(RUNS as usize));
        groups.map(|(fault, outcomes)| summary(*fault, outcomes)).collect()
    }
}

impl CurrentRun {
    /// Carries out an event. Returns the result at the end of the run.
    fn step(&mut self, fault: Fault, silent: &mut Trace) -> Option<Outcome> {
        let run = &mut self.run;
        // Both kinds of runs have three steps: the first election, the fault or the calm, and the result.
        let begun = if fault == Fault::None { 2 } else { 3 };
        if run.steps_done() >= begun && self.since.is_none() {
            self.since = Some((run.world().now(), term(run)));
        }
        self.events += 1;
        if !run.is_over() && self.events < MOST_EVENTS && run.step(silent) {
            return None;
        }
        let done = run.is_over() && !run.is_halted();
        Some(match self.since {
            Some((since, before)) => Outcome {
                without_leader: done.then(|| run.world().now().since(since)),
                terms: term(run).saturating_sub(before),
            },
            None => Outcome { without_leader: None, terms: term(run) },
        })
    }
}

fn term(run: &Run) -> u64 {
    run.world().servers().iter().map(|server| server.term().0).max().unwrap_or(0)
}

fn summary(fault: Fault, outcomes: &[Outcome]) -> Summary {
    let mut times: Vec<Time> = outcomes.iter().filter_map(|outcome| outcome.without_leader).collect();
    times.sort_unstable();
    let half = outcomes.len().div_ceil(2) - 1;
    let never = outcomes.len() - times.len();
    let necessary = u64::from(fault != Fault::None);
    let typical = outcomes.iter().position(|outcome| outcome.without_leader == times.get(half).copied()).unwrap_or(0);
    Summary {
        fault,
        runs: outcomes.len() as u64,
        half: times.get(half).copied(),
        longest: times.last().copied().filter(|_| never == 0),
        unsteady: outcomes.iter().filter(|outcome| outcome.terms > necessary).count() as u64,
        never: never as u64,
        seed: typical as u64 + 1,
    }
}

#[cfg(test)]
mod tests;
