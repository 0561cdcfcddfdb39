//! The start of a search: any small cluster with the given bugs, or one moment of a scenario.

use alloc::boxed::Box;
use alloc::format;
use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_engine::world::World;
use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_engine::world::built_in::BuiltIn;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::rng::Chance;
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::{Protocol, Scenario, Scope, parse};

use super::draw;

/// The start of the schedules.
#[derive(Clone, Debug)]
pub enum Start {
    /// Any small cluster, with any settings and these bugs.
    Anywhere(Vec<Bug>),
    /// This moment of this scenario, with its settings and bugs.
    Moment(Arc<Scenario>, Box<World>),
}

impl Start {
    /// Returns a moment of a scenario as a start. The remaining steps of the scenario are removed.
    pub fn moment(scenario: BuiltIn<Scenario>, at: Time, events: usize) -> Result<Start, String> {
        let mut trace = Trace::silent();
        let mut run = Run::new(Arc::new(scenario.into_inner()), &mut trace);
        if !run.advance(at, events, &mut trace) {
            return Err(format!("the scenario does not reach {at} within {events} events"));
        }
        Ok(Start::Moment(Arc::new(run.scenario_until_now()), Box::new(run.world().clone())))
    }

    /// Returns the end of a scenario as a start, after all its steps.
    pub fn end_of(scenario: BuiltIn<Scenario>, events: usize) -> Result<Start, String> {
        let (run, has_ended) = Run::played(scenario.into_inner(), events);
        if !has_ended {
            return Err(format!("the scenario does not reach its last step within {events} events"));
        }
        match run.failures().first() {
            Some(failure) => Err(format!("the scenario fails at {}: {}", failure.at, failure.what)),
            None => Ok(Start::Moment(run.scenario().clone(), Box::new(run.world().clone()))),
        }
    }

    /// Returns an error if a safety property is violated at the start.
    pub fn must_be_whole(&self) -> Result<(), String> {
        let Start::Moment(_, world) = self else { return Ok(()) };
        match world.checker().violations().first() {
            Some(violation) => Err(format!(
                "{} is already violated at {}: choose an earlier time",
                violation.property().name(),
                violation.at
            )),
            None => Ok(()),
        }
    }
}

/// The settings about time. With a manual network they have no effect or hide violations.
const TIMING_SETTINGS: [&str; 5] = ["set loss", "set duplicate", "set latency", "set bandwidth", "set load"];

/// Returns a random small cluster. Most have a manual network, because it allows every order of messages.
pub(crate) fn anywhere(protocol: Protocol, bugs: &[Bug], chance: &mut Chance) -> Scenario {
    let voters = *chance.pick(&[3, 3, 3, 3, 4, 5]);
    let spares = if chance.once_in(3) { 1 + chance.below(2) } else { 0 };
    let is_manual = !chance.once_in(4);

    let mut lines = alloc::vec![format!("raft 1\nservers {voters}")];
    if spares > 0 {
        let names: String = (voters + 1..=voters + spares).map(|number| format!(" S{number}")).collect();
        lines.push(format!("spares{names}"));
    }
    lines.push(String::from("clients 4"));
    if is_manual {
        lines.push(String::from("set network manual\nset election-timeout 5s..6s"));
    } else {
        lines.push(format!("seed {}", 1 + chance.below(1_000)));
    }

    // A slow disk of one server keeps its writes incomplete for a long time.
    if chance.once_in(4) {
        lines.push(format!("set fsync 50ms on S{}", 1 + chance.below(voters)));
    }

    // Half of the settings keep their defaults: many changes at once can hide the effect of one.
    for setting in draw_settings(is_manual, chance) {
        if chance.once_in(2) {
            lines.push(setting);
        }
    }

    // Leases depend on time, most of all if messages are fast compared with timeouts.
    if !is_manual && !chance.once_in(3) {
        lines.push(String::from("set check-quorum on\nset reads lease"));
        if chance.once_in(2) {
            lines.push(String::from("set latency 1ms..2ms"));
        }
    }

    let mut scenario = parse(&lines.join("\n")).map(|parsed| parsed.scenario).unwrap_or_default();
    scenario.bugs = bugs.to_vec();
    if protocol == Protocol::Raft { scenario } else { for_other_protocol(scenario, protocol) }
}

/// Converts a cluster of Raft, and removes its spares.
fn for_other_protocol(mut scenario: Scenario, protocol: Protocol) -> Scenario {
    // The terms of a server follow from its number, so a gap in the numbers is worth testing. The first spare replaces
    // the last voter: S1 S2 S4.
    if let (Some(spare), Some(last)) = (scenario.spares.first(), scenario.servers.last_mut()) {
        let gone = Scope::Server(core::mem::replace(last, *spare));
        scenario.settings.retain(|set| set.on != gone);
    }
    Scenario { spares: Vec::new(), ..scenario.with_protocol(protocol) }
}

fn draw_settings(is_manual: bool, chance: &mut Chance) -> Vec<String> {
    let named = [draw::settings(draw::PROMISES, chance), draw::settings(draw::SETTINGS, chance)];
    let drawn = [named.concat(), draw::other_settings(chance)].concat();
    if !is_manual {
        return drawn;
    }

    // Leases need timers that expire on time, which a manual network does not have.
    let fits = |line: &String| !TIMING_SETTINGS.iter().any(|word| line.starts_with(word)) && line != "set reads lease";
    drawn.into_iter().filter(fits).collect()
}
