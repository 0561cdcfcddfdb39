//! A forecast for a real cluster, from its numbers: many simulated runs in which nothing fails, the leader crashes, or
//! a site fails. Each run is a scenario, so that a reader can open it.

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
const TRIP_WITHIN_SITE: Time = Time(500);

/// The most events of a run. A cluster with numbers that do not fit each other can be busy without end.
const MAX_EVENTS: usize = 40_000;

/// The longest round trip, disk write or stall.
const MAX_DELAY: Time = Time::seconds(10);

/// The limits of the heartbeat interval and the election timeout.
const MIN_TIMER: Time = Time::millis(1);
const MAX_TIMER: Time = Time::seconds(60);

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
    /// The time from the fault to the next leader, if there was one in time. A complete run without a fault has
    /// [`CALM`] here.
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
    /// The seed of a run with the median time without a leader.
    pub seed: u64,
}

impl Numbers {
    /// Returns the nearest numbers that a run can have.
    pub fn valid(self) -> Numbers {
        let servers = self.servers.clamp(1, MOST);
        Numbers {
            servers,
            sites: self.sites.clamp(1, servers),
            round_trip: self.round_trip.min(MAX_DELAY),
            disk_write: self.disk_write.min(MAX_DELAY),
            heartbeat: self.heartbeat.clamp(MIN_TIMER, MAX_TIMER),
            election_timeout: self.election_timeout.clamp(MIN_TIMER, MAX_TIMER),
        }
    }

    /// Returns the faults to examine. The runs without a fault are the longest, so they come last.
    pub fn faults(self) -> Vec<Fault> {
        let sites = if self.sites > 1 { self.sites } else { 0 };
        std::iter::once(Fault::Leader).chain((0..sites).map(Fault::Site)).chain([Fault::None]).collect()
    }

    /// Returns the servers of a site, from the first to the last.
    pub fn servers_of(self, site: u64) -> std::ops::RangeInclusive<u64> {
        let servers_before = |site: u64| (site * self.servers).div_ceil(self.sites);
        servers_before(site) + 1..=servers_before(site + 1)
    }

    /// Returns the run with this fault and seed.
    pub fn scenario(self, fault: Fault, seed: u64) -> Scenario {
        Cluster { numbers: self, disk_stall: Time::ZERO }.scenario(fault, seed)
    }

    /// Returns the first lines of a scenario: its title and the settings of all servers.
    fn header(self, fault: Fault, seed: u64) -> String {
        let Numbers { servers, round_trip, disk_write, heartbeat, election_timeout, .. } = self;
        let title = match fault {
            Fault::None => "Your cluster without a fault",
            Fault::Leader => "Your cluster: the leader crashes",
            Fault::Site(_) => "Your cluster: a site fails",
        };
        let local_trip = if self.sites > 1 { TRIP_WITHIN_SITE } else { round_trip };
        let latency = Time(local_trip.0 / 2);
        format!(
            "raft 1\ntitle {title}\nservers {servers}\nseed {seed}\nset latency {latency}\nset fsync {disk_write}\n\
             set heartbeat {heartbeat}\nset election-timeout {election_timeout}..{}\nset pre-vote on\n\
             set check-quorum on\nset disk-blocks on\nset speed 1\n",
            Time(2 * election_timeout.0)
        )
    }

    /// Appends the servers of each site, and the latency between each two sites.
    fn write_sites(self, text: &mut String) {
        for site in 0..self.sites {
            let servers: Vec<String> = self.servers_of(site).map(|server| format!("S{server}")).collect();
            _ = writeln!(text, "site site{} {}", site + 1, servers.join(" "));
        }

        let latency = Time(self.round_trip.0 / 2);
        for one in 1..=self.sites {
            for other in one + 1..=self.sites {
                _ = writeln!(text, "set latency {latency} on site{one}-site{other}");
            }
        }
    }

    /// Appends the steps, whose number [`CurrentRun::step`] relies on. Each `at`, `when` or `after` begins one.
    fn write_steps(self, fault: Fault, text: &mut String) {
        // The first of the servers that would crash becomes the leader.
        let victims = match fault {
            Fault::None | Fault::Leader => 1..=1,
            Fault::Site(site) => self.servers_of(site),
        };
        _ = writeln!(text, "at 0ms timeout S{0}\nwhen S{0} is leader within {PATIENCE}", victims.start());

        if fault == Fault::None {
            _ = writeln!(text, "set load 10/s\nafter {CALM} mark the end");
        } else {
            _ = writeln!(text, "after {}", self.election_timeout);
            for server in victims {
                _ = writeln!(text, "crash S{server}");
            }
            _ = writeln!(text, "when leader within {PATIENCE}\nmark a leader again");
        }
    }
}

impl Cluster {
    /// Returns the nearest cluster that a run can have.
    pub fn valid(self) -> Cluster {
        Cluster { numbers: self.numbers.valid(), disk_stall: self.disk_stall.min(MAX_DELAY) }
    }

    /// Returns the run with this fault and seed.
    pub fn scenario(self, fault: Fault, seed: u64) -> Scenario {
        let mut text = self.numbers.header(fault, seed);
        if self.numbers.sites > 1 {
            self.numbers.write_sites(&mut text);
        }
        if self.disk_stall > self.numbers.disk_write {
            _ = writeln!(text, "set fsync-slow {}", self.disk_stall);
        }
        self.numbers.write_steps(fault, &mut text);

        parse(&text).expect("the numbers are valid").scenario
    }
}

/// All runs of a cluster, which [`Forecast::go`] simulates in slices.
pub struct Forecast {
    cluster: Cluster,
    faults: Vec<Fault>,
    /// The results so far: [`RUNS`] of them for each fault in turn, in the order of their seeds.
    outcomes: Vec<Outcome>,
    current: Option<CurrentRun>,
    silent: Trace,
}

struct CurrentRun {
    run: Run,
    events: usize,
    /// The time and the highest term at the crash or, without a fault, when the first leader was elected.
    baseline: Option<(Time, u64)>,
}

impl Forecast {
    /// Prepares the runs, without simulating any.
    pub fn new(numbers: Numbers) -> Forecast {
        Forecast::of(Cluster { numbers, disk_stall: Time::ZERO })
    }

    /// Does the same for a cluster whose disks can stall.
    pub fn of(cluster: Cluster) -> Forecast {
        let cluster = cluster.valid();
        let faults = cluster.numbers.faults();
        Forecast { cluster, faults, outcomes: Vec::new(), current: None, silent: Trace::silent() }
    }

    /// Returns the numbers of the runs.
    pub fn numbers(&self) -> Numbers {
        self.cluster.numbers
    }

    /// Simulates at most this many events. Returns true if all runs are finished.
    pub fn go(&mut self, events: usize) -> bool {
        for _ in 0..events {
            let Some(fault) = self.faults.get(self.outcomes.len() / RUNS as usize).copied() else { return true };
            let seed = self.outcomes.len() as u64 % RUNS + 1;
            let current = self.current.get_or_insert_with(|| {
                let run = Run::new(Arc::new(self.cluster.scenario(fault, seed)), &mut self.silent);
                CurrentRun { run, events: 0, baseline: None }
            });

            if let Some(outcome) = current.step(fault, &mut self.silent) {
                self.outcomes.push(outcome);
                self.current = None;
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
        let groups = self.faults.iter().zip(self.outcomes.as_chunks::<{ RUNS as usize }>().0);
        groups.map(|(fault, outcomes)| summary(*fault, outcomes)).collect()
    }
}

impl CurrentRun {
    /// Simulates one event. Returns the result at the end of the run.
    fn step(&mut self, fault: Fault, silent: &mut Trace) -> Option<Outcome> {
        let run = &mut self.run;
        // The measurement begins after the forced timeout, the wait for the leader, and the crash if there is one.
        let setup_steps = if fault == Fault::None { 2 } else { 3 };
        if run.steps_done() >= setup_steps && self.baseline.is_none() {
            self.baseline = Some((run.world().now(), highest_term(run)));
        }

        self.events += 1;
        if !run.is_over() && self.events < MAX_EVENTS && run.step(silent) {
            return None;
        }

        let is_complete = run.is_over() && !run.is_halted();
        Some(match self.baseline {
            Some((start, term_at_start)) => Outcome {
                without_leader: is_complete.then(|| run.world().now().since(start)),
                terms: highest_term(run).saturating_sub(term_at_start),
            },
            None => Outcome { without_leader: None, terms: highest_term(run) },
        })
    }
}

fn highest_term(run: &Run) -> u64 {
    run.world().servers().iter().map(|server| server.term().0).max().unwrap_or(0)
}

fn summary(fault: Fault, outcomes: &[Outcome]) -> Summary {
    let mut times: Vec<Time> = outcomes.iter().filter_map(|outcome| outcome.without_leader).collect();
    times.sort_unstable();
    let never = outcomes.len() - times.len();

    // Runs that never had a leader again count as the slowest, so there may be no median.
    let median = times.get(outcomes.len().div_ceil(2) - 1).copied();
    let typical = outcomes.iter().position(|outcome| outcome.without_leader == median).unwrap_or(0);

    let necessary_terms = u64::from(fault != Fault::None);
    Summary {
        fault,
        runs: outcomes.len() as u64,
        half: median,
        longest: if never == 0 { times.last().copied() } else { None },
        unsteady: outcomes.iter().filter(|outcome| outcome.terms > necessary_terms).count() as u64,
        never: never as u64,
        seed: typical as u64 + 1,
    }
}

#[cfg(test)]
mod tests;
