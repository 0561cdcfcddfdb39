//! A random run with all settings, and with every fault that Raft tolerates.
//!
//! Each step is drawn for the present world, and only the possible actions enter the scenario. The run keeps the
//! assumptions of leases: equal settings, clocks within the drift, and no early timeout after a promise.

use std::collections::VecDeque;

use raft_core::{ServerId, Time, Timer};
use raft_sim::explore::Chance;
use raft_sim::explore::draw::{self, Idle};
use raft_sim::scenario::{Action, Change, Network, Protocol, Reads, Scenario, Step, Trigger, Who, parse};
use raft_sim::world::World;
use raft_sim::world::event_log::Trace;
use raft_sim::world::node_host::{Condition, Server};

use super::settings;

/// The number of steps that are drawn.
const STEPS: usize = 150;

const CLIENTS: u64 = 7;

pub struct Schedule {
    chance: Chance,
    scenario: Scenario,
    world: World,
    servers: u64,
    has_leases: bool,
    /// The next steps, each with the milliseconds before it and its lines.
    plan: VecDeque<(u64, String)>,
    steps_drawn: usize,
    trace: Trace,
}

impl Schedule {
    pub fn new(seed: u64, protocol: Protocol) -> Schedule {
        let mut chance = Chance::new(seed);
        let voters = *chance.pick(&[2, 3, 3, 3, 3, 4, 5]);
        let has_spare = protocol == Protocol::Raft && chance.once_in(3);
        let servers = voters + u64::from(has_spare);

        let mut lines = vec![format!("raft 1\nservers {voters}\nclients {CLIENTS}\nseed {seed}")];
        lines.extend(has_spare.then(|| format!("spares S{servers}")));
        if chance.once_in(4) {
            lines.extend((1..=voters).map(|server| format!("start S{server} term 2 log 1:x=0 2:y=1 commit 1")));
        }
        // Half of the settings keep their defaults, because a cluster with every obstacle does nothing.
        for setting in settings::drawn() {
            if setting.name == "reads" || chance.once_in(2) {
                lines.push(settings::for_all(setting, &mut chance));
            }
        }
        let has_leases = lines.iter().any(|line| line == "set reads lease");
        lines.extend(has_leases.then(|| "set check-quorum on".into()));

        let scenario = parse(&lines.join("\n")).expect("a header").scenario;
        let scenario = if protocol == Protocol::Raft { scenario } else { scenario.with_protocol(protocol) };
        let mut trace = Trace::silent();
        let world = World::new(&scenario, &mut trace);
        Schedule { chance, scenario, world, servers, has_leases, plan: VecDeque::new(), steps_drawn: 0, trace }
    }

    pub fn world(&self) -> &World {
        &self.world
    }

    pub fn scenario(&self) -> &Scenario {
        &self.scenario
    }

    pub fn has_lacked_sessions(&self) -> bool {
        let actions = self.scenario.actions();
        let later = actions.filter_map(|action| if let Action::Set(set) = action { Some(set) } else { None });
        self.scenario.settings.iter().chain(later).any(|set| set.change == Change::Sessions(false))
    }

    /// Waits, and executes one step. Returns false after the last one.
    pub fn advance(&mut self) -> bool {
        let planned = self.plan.pop_front();
        let wait = planned.as_ref().map_or_else(|| *self.chance.pick(&[0, 1, 5, 10, 20, 50, 200]), |(wait, _)| *wait);
        let at = self.world.now() + Time::millis(wait);
        self.world.step_until(at, usize::MAX, &mut self.trace);
        self.world.reach(at);
        self.scenario.steps.push(Step { trigger: Trigger::At(at), actions: Vec::new() });

        match planned {
            Some((_, lines)) => self.execute_lines(&lines),
            // No event comes between the actions of one step.
            None => (0..*self.chance.pick(&[1, 1, 1, 2, 4])).for_each(|_| self.execute_random_action()),
        }
        if self.world.settings().network() == Network::Manual && !self.chance.once_in(4) {
            self.execute(Action::Settle(Vec::new()));
        }

        self.steps_drawn += 1;
        self.steps_drawn < STEPS
    }

    fn execute(&mut self, action: Action) {
        if self.world.act(&action, &mut self.trace).is_ok() {
            self.scenario.steps.last_mut().expect("a step has begun").actions.push(action);
        }
    }

    fn execute_lines(&mut self, lines: &str) {
        let text = format!("raft 1\nservers {}\nclients {CLIENTS}\nat 0ms\n{lines}", self.servers);
        for action in parse(&text).expect(lines).scenario.steps.remove(0).actions {
            self.execute(action);
        }
    }

    fn execute_random_action(&mut self) {
        let server = 1 + self.chance.below(self.servers);
        let who = draw::server(server);
        let action = match self.chance.below(40) {
            0..=3 => return self.change_setting(),
            4 | 5 => return self.plan_stale_read(),
            6..=9 => return self.execute_lines(&format!("read x from S{server} by C5")),
            10..=12 => self.act_on_message(),
            13 => self.may_time_out(ServerId(server as u32)).then_some(Action::Timeout(who)),
            14 => Some(Action::Snapshot(who)),
            15 => Some(Action::Transfer { to: who, via: None }),
            16 => Some(Action::Reconfigure { change: draw::change(&mut self.chance, self.servers), via: None }),
            17 => return self.execute_lines(&format!("crash S{server}\nrestart S{server}")),
            18 | 19 => return self.repair(),
            _ => Some(self.fault_or_request()),
        };

        if let Some(action) = action {
            self.execute(action);
        }
    }

    fn change_setting(&mut self) {
        let setting = *self.chance.pick(&settings::drawn());
        let line = settings::for_any(setting, self.servers, &mut self.chance);

        let concerns_leases =
            if self.has_leases { settings::OF_LEASES.contains(&setting.name) } else { line == "set reads lease" };
        if !concerns_leases {
            self.execute_lines(&line);
        }
    }

    fn fault_or_request(&mut self) -> Action {
        let paces: &[&str] = match self.world.settings().all().clock_drift_percent {
            ..20 if self.has_leases => &["x1"],
            20..75 if self.has_leases => &["x0.9", "x1", "x1.1"],
            _ => &["x0.5", "x0.9", "x1.1", "x2"],
        };
        let numbers = |condition| {
            let servers = self.world.servers().iter().filter(|server| server.condition() == condition);
            servers.map(|server| u64::from(server.id.0)).collect()
        };
        let mut idle = Idle { down: numbers(Condition::Down), paused: numbers(Condition::Paused) };
        draw::fault(&mut self.chance, self.servers, paces, &mut idle)
    }

    fn act_on_message(&mut self) -> Option<Action> {
        let flights = self.world.flights();
        let flight = flights.get(self.chance.below(flights.len().max(1) as u64) as usize)?;
        let actions: [fn(_) -> Action; 4] = [Action::Deliver, Action::Drop, Action::Duplicate, Action::Hold];
        Some(self.chance.pick(&actions)(self.world.select(flight.id)?))
    }

    fn may_time_out(&self, id: ServerId) -> bool {
        let may_have_promised =
            |server: &Server| server.is_writing() || server.other_timers().any(|(timer, _)| timer == Timer::Lease);
        !self.has_leases || !self.world.server(id).is_some_and(may_have_promised)
    }

    fn repair(&mut self) {
        self.execute_lines("heal\nrelease all");
        for who in (1..=self.servers).map(draw::server) {
            self.execute(Action::Restart(who));
            if self.is_paused(who) {
                self.execute(Action::Resume(who));
            }
        }
    }

    fn is_paused(&self, who: Who) -> bool {
        let server = self.world.resolve(who).ok().and_then(|id| self.world.server(id));
        server.is_some_and(|server| server.condition() == Condition::Paused)
    }

    /// Stalls the leader and cuts it off. Once its successor has had time for a write, a client reads at the old one.
    fn plan_stale_read(&mut self) {
        let Some(old) = self.world.leader() else { return };
        if !self.plan.is_empty() || self.world.settings().all().reads == Reads::Log {
            return;
        }

        let read = format!("read x from {old} by C6");
        let (stall, end) = match self.chance.below(5) {
            0 => (String::new(), read),
            1 => (format!("pause {old}"), format!("{read}\nresume {old}\ndeliver C6->{old}")),
            2 => (format!("pause {old}"), read),
            _ => {
                // Each `set` ends the lease, so the disk gets slow well before the write.
                self.execute_lines(&format!("set fsync 1200ms on {old}"));
                (format!("write y=2 to {old} by C7"), read)
            }
        };
        self.repair();
        self.plan.extend([
            (100, stall),
            (25, format!("isolate {old}")),
            (600, format!("write x={} to leader by C6", self.steps_drawn)),
            (200, end),
            (50, format!("resume {old}")),
            (450, format!("heal\nset fsync 0ms on {old}")),
        ]);
    }
}
