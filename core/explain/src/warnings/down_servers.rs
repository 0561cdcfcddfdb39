//! The expectations that are *empty*: they hold only because a server is down.
//!
//! Such a server has no store, no configuration and no commit index, so `!=`, `<` and `not` hold for all of them.

use alloc::vec::Vec;

use raft_core::{ServerId, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::run::by_move::Line;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Compare, Field, On, Predicate, State, Who};

/// The expectations about a server's memory that have not held yet.
#[derive(Default)]
pub(super) struct OpenExpectations {
    open: Vec<Expectation>,
}

struct Expectation {
    line: Line,
    predicate: Predicate,
    until: Time,
    /// False for a plain `expect`, which is checked once.
    has_limit: bool,
}

impl OpenExpectations {
    pub(super) fn is_empty(&self) -> bool {
        self.open.is_empty()
    }

    /// Adds an action that has just happened, if it is such an expectation.
    pub(super) fn add(&mut self, line: Line, action: &Action, world: &World) {
        if let Action::Expect { predicate, within } = action
            && is_about_memory(action)
        {
            let until = world.now() + within.unwrap_or_default();
            self.open.push(Expectation { line, predicate: predicate.clone(), until, has_limit: within.is_some() });
        }
    }

    /// Removes the expectations that are decided now, and returns a warning for each empty one.
    pub(super) fn take_empty(&mut self, world: &World) -> Vec<(Line, Text)> {
        let mut warnings = Vec::new();
        for expectation in core::mem::take(&mut self.open) {
            if world.now() > expectation.until {
                continue;
            }

            if world.holds(&expectation.predicate) {
                let server = down_server(world, &expectation.predicate);
                warnings.extend(server.map(|server| (expectation.line, warning(server))));
            } else if expectation.has_limit {
                self.open.push(expectation);
            }
        }
        warnings
    }
}

fn warning(server: ServerId) -> Text {
    text!(
        "this holds only because {server} is down, and has nothing in memory: restart {server} first, or write \"expect {server} is down\"",
        server
    )
}

/// Returns true for an expectation that can be empty.
pub(super) fn is_about_memory(action: &Action) -> bool {
    matches!(action, Action::Expect { predicate, .. } if has_memory_part(predicate))
}

fn has_memory_part(predicate: &Predicate) -> bool {
    match predicate {
        Predicate::And(parts) | Predicate::Or(parts) => parts.iter().any(has_memory_part),
        _ => holds_without_memory(predicate),
    }
}

/// Returns true for a simple condition on the memory that a server without one can meet. `S2 commit = 0` is none,
/// because it describes the loss.
fn holds_without_memory(predicate: &Predicate) -> bool {
    let (condition, is_negated) = without_not(predicate);
    let compare = match condition {
        Predicate::Value { compare, .. }
        | Predicate::Number { field: Field::Commit | Field::Applied, compare, .. }
        | Predicate::CommitOn { compare, .. } => compare,
        Predicate::Config { .. } => return is_negated,
        _ => return false,
    };
    is_negated != matches!(compare, Compare::Ne | Compare::Lt | Compare::Le)
}

fn without_not(predicate: &Predicate) -> (&Predicate, bool) {
    if let Predicate::Not(inner) = predicate { (inner, true) } else { (predicate, false) }
}

/// Returns the server on whose crash a true condition relies, unless the condition says that it is down.
fn down_server(world: &World, predicate: &Predicate) -> Option<ServerId> {
    match predicate {
        Predicate::And(parts) => {
            let is_unsaid = |id: &ServerId| !parts.contains(&Predicate::Is(Who::Server(*id), State::Down));
            parts.iter().filter_map(|part| down_server(world, part)).find(is_unsaid)
        }
        Predicate::Or(parts) => {
            let true_parts = parts.iter().filter(|part| world.holds(part));
            let servers: Option<Vec<ServerId>> = true_parts.map(|part| down_server(world, part)).collect();
            servers?.first().copied()
        }
        _ if !holds_without_memory(predicate) => None,
        _ => {
            let subjects = match without_not(predicate).0 {
                Predicate::Value { who, .. } | Predicate::Number { who, .. } | Predicate::Config { who, .. } => {
                    core::slice::from_ref(who)
                }
                Predicate::CommitOn { on: On::Servers(servers), .. } => servers,
                _ => &[],
            };
            let mut servers = subjects.iter().filter_map(|who| world.server(world.resolve(*who).ok()?));
            servers.find(|server| !server.is_up()).map(|server| server.id)
        }
    }
}
