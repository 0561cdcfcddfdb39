//! Short random runs with 1 to 15 servers and all faults, and moments of them.

use std::sync::Arc;

use raft_core::Time;
use raft_sim::explore::Chance;
use raft_sim::explore::draw::{self, Idle};
use raft_sim::scenario::{Action, Protocol, Scenario, format_action, parse};
use raft_sim::world::World;
use raft_sim::world::event_log::{Record, Trace};
use raft_sim::world::run::Run;
use raft_sim_picture::Moment;

/// The length of a random run in milliseconds.
const LONG: u64 = 4_000;

const KEYS: [&str; 4] = ["x", "x", "city", "temperature_outside"];
const VALUES: [&str; 5] = ["7", "42", "Rome", "WWWWWW", "a_value_that_is_longer_than_any_server"];

/// Returns the run of a seed. The seed also counts through the numbers of servers, and each seventh run has Multi-Paxos.
pub fn random(seed: u64) -> Scenario {
    with_protocol(seed, if seed % 7 == 6 { Protocol::MultiPaxos } else { Protocol::Raft }, "")
}

/// Returns the run of a seed with a protocol, and one more line in its header.
pub fn with_protocol(seed: u64, protocol: Protocol, line: &str) -> Scenario {
    let mut chance = Chance::new(seed);
    // Most readers have a few servers.
    let servers = if seed.is_multiple_of(2) { 1 + seed / 2 % 15 } else { *chance.pick(&[3, 5, 5]) };
    let mut lines = header(&mut chance, seed, servers);
    lines.push(line.into());
    let (mut idle, mut at, has_changes) = (Idle::default(), 300, chance.once_in(3));
    while at < LONG {
        lines.push(format!("at {at}ms"));
        for action in actions(&mut chance, servers, has_changes, &mut idle) {
            // Only a client that has asked can ask again.
            let has_asked = |client| lines.iter().any(|line| line.ends_with(client));
            lines.push(if action.strip_prefix("retry").is_none_or(has_asked) { action } else { "heal".into() });
        }
        at += 10 + chance.below(140);
    }
    let text = lines.join("\n");
    let scenario = parse(&text).unwrap_or_else(|error| panic!("seed {seed}: {error}")).scenario;
    if protocol == Protocol::Raft { scenario } else { crate::chaos::as_paxos(scenario) }
}

fn header(chance: &mut Chance, seed: u64, servers: u64) -> Vec<String> {
    let voters = if servers > 3 && chance.once_in(3) { servers - 2 } else { servers };
    let mut lines = vec![format!("raft 1\nservers {voters}\nclients 8\nseed {seed}")];
    if voters < servers {
        lines.push(format!("learners S{}\nspares S{servers}", servers - 1));
    }
    if servers > 1 && chance.once_in(5) {
        let site = |rest| (1..=servers).filter(|n| n % 2 == rest).map(|n| format!(" S{n}")).collect::<String>();
        lines.push(format!("site east{}\nsite somewhere_far_in_the_west{}", site(0), site(1)));
    }
    if chance.once_in(4) {
        let term = *chance.pick(&[8, 97, 4_321, 987_654]);
        let log: String =
            (0..chance.below(60)).map(|n| format!(" {}", (1 + n / 3 * (term / 16 + 1)).min(term))).collect();
        let log = if log.is_empty() { log } else { format!(" log{log}") };
        lines.extend((1..=voters).map(|n| format!("start S{n} term {term}{log}")));
    }
    if !chance.once_in(3) {
        lines.extend(draw::settings(draw::SETTINGS, chance));
        lines.extend(draw::settings(draw::PROMISES, chance));
        lines.extend(draw::other_settings(chance));
    }
    if chance.once_in(12) {
        lines.push(
            "set load 1000/s\nset replication pipelined\nset batch 2\nset window 64\nset ordered-links on".into(),
        );
    }
    lines
}

/// Returns the actions of one step.
fn actions(chance: &mut Chance, servers: u64, has_changes: bool, idle: &mut Idle) -> Vec<String> {
    let (one, client, key) = (1 + chance.below(servers), 1 + chance.below(8), *chance.pick(&KEYS));
    let running = (1..=servers).filter(|server| !idle.down.contains(server) && !idle.paused.contains(server));
    vec![match chance.below(24) {
        0..=2 if has_changes && running.clone().next().is_some() => {
            let change = format_action(&Action::Reconfigure { change: draw::change(chance, servers), via: None });
            return running.map(|server| format!("{change} via S{server}")).collect();
        }
        3..=6 => format!("write {key}={} by C{client}", chance.pick(&VALUES)),
        7 => format!("read {key} from S{one} by C{client}"),
        8 if servers > 1 => format!("hold S{one}->S{} append", 1 + one % servers),
        9 if servers > 2 => format!("partition S{one} | S{}", 1 + one % servers),
        10 if !idle.down.is_empty() => format!("wipe S{}", chance.pick(&idle.down)),
        11 if !idle.down.is_empty() => format!("restart S{}", idle.down.remove(0)),
        12 => "heal".into(),
        _ => format_action(&draw::fault(chance, servers, &["x0.5", "x1", "x1.25"], idle)),
    }]
}

/// A run that keeps its records.
pub struct Played {
    pub run: Run,
    trace: Trace,
    pub records: Vec<Record>,
}

impl Played {
    pub fn new(scenario: Scenario) -> Played {
        let mut trace = Trace::new();
        Played { run: Run::new(Arc::new(scenario), &mut trace), trace, records: Vec::new() }
    }

    pub fn advance(&mut self, until: Time) {
        self.run.advance(until, 50_000, &mut self.trace);
        self.records.extend(self.trace.drain());
    }

    pub fn world(&self) -> &World {
        self.run.world()
    }

    pub fn moment(&self) -> Moment<'_> {
        let mut moment = Moment::of(self.world(), &self.records);
        moment.sites = &self.run.scenario().sites;
        moment
    }
}

/// Calls a function at a number of random moments of a random run.
pub fn visit(scenario: Scenario, moments: u64, call: &mut dyn FnMut(&Played)) {
    visit_until(Time::millis(LONG), scenario, moments, call);
}

/// Calls a function at random moments of a written scenario, and at its end.
pub fn visit_written(text: &str, moments: u64, call: &mut dyn FnMut(&Played)) {
    let scenario = parse(text).unwrap().scenario;
    let end = Run::played(scenario.clone(), 20_000).0.world().now();
    visit_until(end, scenario, moments, call);
}

fn visit_until(end: Time, scenario: Scenario, moments: u64, call: &mut dyn FnMut(&Played)) {
    let (mut chance, step) = (Chance::new(scenario.seed), end.0 / moments + 1);
    let mut played = Played::new(scenario);
    for n in 1..=moments {
        played.advance(if n == moments { end } else { Time(n * step - chance.below(step)) });
        call(&played);
    }
    assert!(!played.run.is_halted(), "a step is impossible: {:?}", played.run.failures());
}
