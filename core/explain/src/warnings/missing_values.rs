//! The expectations that are *empty*: they hold only because something is missing.
//!
//! A server that is down has no store, no configuration and no commit index, so `!=`, `<` and `not` hold for all of
//! them. And without a leader, `S2 vote = leader` holds for a server that has not voted.

use alloc::vec::Vec;

use raft_core::{ServerId, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::run::by_move::Line;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Compare, Field, On, Predicate, State, Who};

/// The expectations that can be empty, and have not held yet.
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
            && can_be_empty(action)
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
                let lack = lack(world, &expectation.predicate);
                warnings.extend(lack.map(|lack| (expectation.line, lack.warning())));
            } else if expectation.has_limit {
                self.open.push(expectation);
            }
        }
        warnings
    }
}

/// The missing thing on which a true condition relies.
#[derive(Clone, Copy)]
enum Lack {
    /// This server is down.
    Memory(ServerId),
    /// This server has not voted, and the role with which its vote is compared has no server.
    Vote(ServerId, Who),
}

impl Lack {
    fn warning(self) -> Text {
        match self {
            Lack::Memory(server) => text!(
                "this holds only because {server} is down, and has nothing in memory: restart {server} first, or write \"expect {server} is down\"",
                server
            ),
            Lack::Vote(server, role) => text!(
                "this holds only because {server} has not voted, and \"{role}\" names no server: add \"and {server} vote != none\", or write \"{server} vote = none\"",
                server,
                role = Text::verbatim(role)
            ),
        }
    }
}

/// Returns true for an expectation that can be empty.
pub(super) fn can_be_empty(action: &Action) -> bool {
    matches!(action, Action::Expect { predicate, .. } if has_risky_part(predicate))
}

fn has_risky_part(predicate: &Predicate) -> bool {
    match predicate {
        Predicate::And(parts) | Predicate::Or(parts) => parts.iter().any(has_risky_part),
        _ => holds_without_memory(predicate) || vote_for_role(predicate).is_some(),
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

/// Returns the voter and the role in a condition such as `S2 vote = leader`.
fn vote_for_role(predicate: &Predicate) -> Option<(Who, Who)> {
    match without_not(predicate) {
        (Predicate::Vote(_, _, None | Some(Who::Server(_))), _) => None,
        (Predicate::Vote(voter, compare, Some(role)), is_negated) => {
            (is_negated != (*compare == Compare::Eq)).then_some((*voter, *role))
        }
        _ => None,
    }
}

fn without_not(predicate: &Predicate) -> (&Predicate, bool) {
    if let Predicate::Not(inner) = predicate { (inner, true) } else { (predicate, false) }
}

/// Returns the lack on which a true condition relies, unless the condition says that the server is down.
fn lack(world: &World, predicate: &Predicate) -> Option<Lack> {
    match predicate {
        Predicate::And(parts) => {
            let is_said = |lack: &Lack| matches!(lack, Lack::Memory(id) if parts.contains(&Predicate::Is(Who::Server(*id), State::Down)));
            parts.iter().filter_map(|part| lack(world, part)).find(|lack| !is_said(lack))
        }
        Predicate::Or(parts) => {
            let true_parts = parts.iter().filter(|part| world.holds(part));
            let lacks: Option<Vec<Lack>> = true_parts.map(|part| lack(world, part)).collect();
            lacks?.first().copied()
        }
        _ if let Some((voter, role)) = vote_for_role(predicate) => {
            let voter = world.resolve(voter).ok()?;
            world.resolve(role).is_err().then_some(Lack::Vote(voter, role))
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
            servers.find(|server| !server.is_up()).map(|server| Lack::Memory(server.id))
        }
    }
}
