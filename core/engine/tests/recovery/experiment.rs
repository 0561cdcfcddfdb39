//! A run that a test steers step by step, and its figures. Times are in microseconds.

use std::sync::Arc;

use raft_core::Time;
use raft_sim_engine::world::World;
use raft_sim_engine::world::client::Verdict;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::kv_store::Outcome;
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::settings::Setting;
use raft_sim_scenario::{Scenario, parse};

use crate::cluster::SECOND;

#[derive(Clone)]
pub struct Experiment {
    pub world: World,
    /// The header and the steps so far.
    text: String,
}

/// The figures of a period.
#[derive(Debug)]
pub struct Figures {
    /// The committed writes per second.
    pub throughput: u64,
    /// The mean time from the offer of a write to its commit.
    pub latency: u64,
    pub bytes_per_write: u64,
    /// The number of committed entries that the slowest server has not committed at the end.
    pub lag: u64,
    pub elections: u64,
}

impl Experiment {
    /// Starts a cluster in which S1 asks for votes at once.
    pub fn start(header: &str) -> Experiment {
        let text = format!("raft 1\n{header}\n");
        let run = Run::new(Arc::new(scenario(&text)), &mut Trace::silent());
        let mut experiment = Experiment { world: run.world().clone(), text };
        experiment.act("timeout S1");
        experiment
    }

    pub fn now(&self) -> u64 {
        self.world.now().0
    }

    /// Returns the text of a scenario that repeats the run until now.
    pub fn scenario(&self) -> String {
        format!("{}at {}us mark end\n", self.text, self.now())
    }

    #[track_caller]
    pub fn act(&mut self, action: &str) {
        assert!(self.try_act(action), "`{action}` is impossible after\n{}", self.scenario());
    }

    /// Executes an action, or returns false if it is impossible now.
    pub fn try_act(&mut self, action: &str) -> bool {
        let line = format!("at {}us {action}\n", self.now());
        let steps = scenario(&format!("raft 1\nservers 15\n{line}")).steps;
        let is_done = self.world.act(&steps[0].actions[0], &mut Trace::silent()).is_ok();
        if is_done {
            self.text += &line;
        }
        is_done
    }

    /// Lets time pass, and requires that the run stays safe.
    pub fn wait(&mut self, duration: u64) {
        let end = Time(self.now() + duration);
        self.world.step_until(end, usize::MAX, &mut Trace::silent());
        self.world.reach(end);
        assert_eq!(self.world.checker().violations(), [], "{}", self.scenario());
    }

    /// Reads in each mode that the protocol has. Returns the first mode that gives no value within `patience`.
    pub fn failing_read_mode(&mut self, patience: u64) -> Option<&'static str> {
        let modes = Setting::find("reads").expect("a setting").words;
        modes.iter().copied().find(|mode| self.try_act(&format!("set reads {mode}")) && !self.reads_load(patience))
    }

    fn reads_load(&mut self, patience: u64) -> bool {
        const POLLS: u64 = 100;
        self.act("read load");
        for _ in 0..POLLS {
            self.wait(patience / POLLS);
            if let Some((_, verdict)) = self.world.clients()[0].last_call().and_then(|call| call.result.as_ref()) {
                return matches!(verdict, Verdict::Ok(Outcome::Value(Some(_))));
            }
        }
        false
    }

    /// Lets time pass, and returns its figures.
    pub fn measure(&mut self, duration: u64) -> Figures {
        let before = Totals::of(&self.world);
        self.wait(duration);
        let after = Totals::of(&self.world);
        let writes = after.writes - before.writes;
        let members = self.world.servers().iter().filter(|server| self.world.cluster().contains(server.id));
        let slowest = members.map(|server| server.commit().0).min().unwrap_or(0);
        Figures {
            throughput: writes * SECOND / duration,
            latency: (after.latency - before.latency) / writes.max(1),
            bytes_per_write: (after.bytes - before.bytes) / writes.max(1),
            lag: self.world.committed().0 - slowest,
            elections: after.elections - before.elections,
        }
    }
}

/// The sums since the start of a run.
struct Totals {
    writes: u64,
    latency: u64,
    bytes: u64,
    elections: u64,
}

impl Totals {
    fn of(world: &World) -> Totals {
        let metrics = world.metrics();
        let latencies = metrics.write_latencies().expect("the run has a load");
        Totals {
            writes: latencies.count(),
            latency: latencies.sum().0,
            bytes: metrics.messages().map(|(_, counted)| counted.bytes).sum(),
            elections: metrics.campaigns(),
        }
    }
}

fn scenario(text: &str) -> Scenario {
    parse(text).unwrap_or_else(|error| panic!("{error:?} in\n{text}")).scenario
}
