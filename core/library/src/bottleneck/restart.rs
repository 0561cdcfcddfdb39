//! The present cluster as a new scenario: its settings, links, members, leader and standing faults, without its past.

use raft_core::{Membership, ServerId, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::network::Place;
use raft_sim_engine::world::node_host::{Condition, Server};
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::clock::Pace;
use raft_sim_scenario::{Action, Change, End, Scenario, Scope, Select, Set, Step, Trigger, Which, Who};

use super::timing::Timing;

/// The settings that could spoil the first election. They begin together with the load.
const LATER_SETTINGS: [&str; 6] = ["election-timeout", "loss", "latency-slow", "fsync-slow", "network", "load"];

/// A scenario that first elects the present leader undisturbed. Its last step starts the faults and the load.
///
/// A running cluster can keep a leader that it could not elect again, for example after its links became slow.
pub(super) struct Restart {
    scenario: Scenario,
    /// The time of the last step.
    pub(super) load_start: Time,
}

impl Restart {
    pub(super) fn of(run: &Run, timing: &Timing) -> Restart {
        let world = run.world();
        let leader = established_leader(world);
        let load_start = if leader.is_some() { timing.first_election() } else { Time::ZERO };
        let (later, mut settings): (Vec<Set>, Vec<Set>) =
            present_settings(run).into_iter().partition(|set| LATER_SETTINGS.contains(&set.change.name()));
        for set in &later {
            if let Change::ElectionTimeout(range) = &set.change {
                let longer = range.start + load_start..range.end + load_start;
                settings.push(Set { change: Change::ElectionTimeout(longer), on: set.on });
            }
        }

        let mut steps = Vec::new();
        if let Some(leader) = leader {
            steps.push(Step { trigger: Trigger::At(Time::ZERO), actions: vec![Action::Timeout(Who::Server(leader))] });
        }
        let actions = later.into_iter().map(Action::Set).chain(standing_faults(world)).collect();
        steps.push(Step { trigger: Trigger::At(load_start), actions });

        let old = run.scenario();
        let members = members(world);
        let scenario = Scenario {
            protocol: old.protocol,
            servers: members.voters.clone(),
            learners: members.learners.clone(),
            spares: world.ids().filter(|id| !members.voters.contains(id) && !members.learners.contains(id)).collect(),
            sites: old.sites.clone(),
            clients: old.clients,
            seed: old.seed,
            settings,
            bugs: old.bugs.clone(),
            rules: old.rules.clone(),
            steps,
            ..Scenario::default()
        };
        Restart { scenario, load_start }
    }

    /// Returns the scenario with a change, which happens as the load starts.
    pub(super) fn with(&self, change: &[Action]) -> Scenario {
        let mut scenario = self.scenario.clone();
        if !change.is_empty() {
            scenario.steps.push(Step { trigger: Trigger::At(self.load_start), actions: change.to_vec() });
        }
        scenario
    }
}

/// Returns the leader if it is a voter and has committed an entry of its term. A leader without any may not last.
pub(super) fn established_leader(world: &World) -> Option<ServerId> {
    let leader = world.leading()?;
    let has_committed = leader.log().term(leader.commit()) == Some(leader.term());
    (has_committed && members(world).voters.contains(&leader.id)).then_some(leader.id)
}

/// Returns the configuration of the leader, or else that of the latest log.
pub(super) fn members(world: &World) -> &Membership {
    // A server that waits to join has no configuration.
    let views = world.leading().into_iter().chain(world.servers()).filter_map(Server::view);
    let latest = views.filter(|view| !view.members.voters.is_empty()).max_by_key(|view| {
        let is_leader = world.leader() == Some(view.id);
        (is_leader, view.last)
    });
    latest.map_or(world.members_at_start(), |view| view.members)
}

/// Returns the latest value of each setting in each scope. The election timeout is always among them.
fn present_settings(run: &Run) -> Vec<Set> {
    let scenario = run.scenario();
    let actions = scenario.steps.iter().take(run.steps_done()).flat_map(|step| &step.actions);
    let changes = actions.filter_map(|action| if let Action::Set(set) = action { Some(set) } else { None });
    let timeout = run.world().settings().all().election_timeout.clone();
    let mut latest = vec![Set { change: Change::ElectionTimeout(timeout), on: Scope::All }];
    for set in scenario.settings.iter().chain(changes) {
        latest.retain(|earlier| earlier.on != set.on || earlier.change.name() != set.change.name());
        latest.push(set.clone());
    }
    latest
}

/// Returns the actions that bring a healthy cluster into the state of this one.
fn standing_faults(world: &World) -> Vec<Action> {
    let mut faults = Vec::new();
    for server in world.servers() {
        let who = Who::Server(server.id);
        if server.pace() != Pace::TRUE {
            faults.push(Action::Clock(who, server.pace()));
        }
        match server.condition() {
            Condition::Up => {}
            Condition::Paused => faults.push(Action::Pause(who)),
            Condition::Down => faults.push(Action::Crash(who)),
        }
    }
    for &(from, to) in &world.network().cuts {
        let both = world.is_cut(to, from);
        if !both || from < to {
            faults.push(Action::Cut { from: Who::Server(from), to: Who::Server(to), both });
        }
    }
    for hold in &world.network().holds {
        let link = hold.link.map(|(from, to)| (end(from), end(to)));
        faults.push(Action::Hold(Select { link, kind: hold.kind, which: Which::All }));
    }
    faults
}

fn end(place: Place) -> End {
    match place {
        Place::Server(id) => End::Server(Who::Server(id)),
        Place::Client(id) => End::Client(id),
    }
}
