//! The writes of a drawn story, which must not do nothing.
//!
//! A client has one request at a time, and queues the next one. A move names the client that was idle when it was made,
//! but after an edit, that client can still wait for an entry to commit. Such a write is *stuck*, like one that a
//! leader does not append for any other reason.

use alloc::sync::Arc;

use raft_core::{Index, ServerId};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::kv_store::{ClientId, Operation};
use raft_sim_engine::world::run::Run;
use raft_sim_engine::world::run::by_move::{Line, RunByMove};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, MAX_CLIENTS, Network, Scenario, Who};

/// The number of events after which the search ends. Moves by hand need far fewer.
const MAX_EVENTS: u64 = 50_000;

/// A write that has no effect at its move.
pub(super) struct StuckWrite {
    pub line: Line,
    obstacle: Obstacle,
}

enum Obstacle {
    /// Its client is busy, but another one is idle or can be added.
    BusyClient {
        client: ClientId,
        idle: ClientId,
    },
    NoIdleClient,
    NotAppended(ServerId),
}

impl StuckWrite {
    /// Returns the first one of a scenario.
    pub fn first(scenario: &Arc<Scenario>) -> Option<StuckWrite> {
        let last_step = scenario.steps.iter().rposition(|step| step.actions.iter().any(is_write))?;
        let trace = &mut Trace::silent();
        let mut run = RunByMove::new(Run::new(scenario.clone(), trace));

        while run.run().steps_done() <= last_step && !run.run().is_halted() && run.run().world().events() < MAX_EVENTS {
            let line = run.next_line();
            let is_action_next = run.is_inside_step() || run.run().is_script_next();
            // With an automatic network, time passes, and a queued write gets its turn.
            let is_by_hand = run.run().world().settings().network() == Network::Manual;
            let write = match scenario.steps[line.step].actions.get(line.action) {
                Some(action) if is_action_next && is_by_hand && is_write(action) => action,
                _ => {
                    run.advance(trace)?;
                    continue;
                }
            };

            let before = run.run().world().clone();
            while run.next_line() == line {
                run.advance(trace).filter(|_| !run.run().is_halted())?;
            }
            if let Some(obstacle) = Obstacle::of(write, &before, run.run().world()) {
                return Some(StuckWrite { line, obstacle });
            }
        }
        None
    }

    /// Returns the reason as a clause.
    pub fn reason(&self) -> Text {
        match self.obstacle {
            Obstacle::BusyClient { client, .. } => text!("{client} still waits for an answer", client),
            Obstacle::NoIdleClient => text!("all {count} clients still wait for an answer", count = MAX_CLIENTS),
            Obstacle::NotAppended(server) => text!("{server} appends no entry", server),
        }
    }
}

impl Obstacle {
    /// Compares the worlds around a write.
    fn of(write: &Action, before: &World, after: &World) -> Option<Obstacle> {
        let Action::Request { to, by, .. } = write else { return None };

        let client = by.unwrap_or(ClientId(1));
        let is_idle = |id: &ClientId| {
            let client = before.clients().iter().find(|client| client.id == *id);
            client.is_none_or(|client| client.waits_for().is_none() && client.wishes.is_empty() && !client.is_paused())
        };
        if !is_idle(&client) {
            let idle = (1..=MAX_CLIENTS).map(ClientId).find(is_idle);
            return Some(idle.map_or(Obstacle::NoIdleClient, |idle| Obstacle::BusyClient { client, idle }));
        }

        let Some(Who::Server(id)) = *to else { return None };
        let last_index = |world: &World| world.server(id).map_or(Index(0), |server| server.log().last_index());
        let is_leader = before.server(id).is_some_and(|server| server.leads());
        (is_leader && last_index(after) == last_index(before)).then_some(Obstacle::NotAppended(id))
    }
}

/// Gives each write whose client is busy an idle one, up to the first write that this cannot help.
pub(super) fn choose_clients(scenario: &mut Arc<Scenario>) {
    while let Some(StuckWrite { line, obstacle: Obstacle::BusyClient { idle, .. } }) = StuckWrite::first(scenario) {
        let scenario = Arc::make_mut(scenario);
        scenario.clients = scenario.clients.max(idle.0);
        if let Action::Request { by, .. } = &mut scenario.steps[line.step].actions[line.action] {
            // C1 is the default, so the scenario need not name it.
            *by = (idle.0 > 1).then_some(idle);
        }
    }
}

fn is_write(action: &Action) -> bool {
    matches!(action, Action::Request { operation: Operation::Set { .. }, .. })
}
