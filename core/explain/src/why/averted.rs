//! The search for an action that prevents a condition.
//!
//! The search first runs the world without its script. Then it tries single actions at the start, the mildest first.
//! Like [`Search`](super::Search), it executes each action on a copy of the world.

use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_engine::world::World;
use raft_sim_engine::world::built_in::BuiltIn;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::node_host::Condition;
use raft_sim_scenario::{Action, Heal, Predicate, Who};

use super::takes::{Found, Step, take};

/// The maximum number of events after one action.
const MAX_EVENTS: usize = 20_000;

/// The progress of the search.
#[derive(Clone, Debug)]
pub struct Averting {
    root: World,
    predicate: Predicate,
    until: Time,
    /// The actions that are still to be tried, the next one last. `None` stands for doing nothing.
    untried: Vec<Option<Step>>,
    current: Option<Attempt>,
    found: Found,
    trace: Trace,
}

/// The run after one action.
#[derive(Clone, Debug)]
struct Attempt {
    step: Option<Step>,
    world: World,
    /// The number of events since the action.
    events: usize,
}

impl Averting {
    /// Starts the search for an action after which the condition does not become true until a moment, inclusive.
    pub fn new(world: BuiltIn<&World>, predicate: Predicate, until: Time) -> Averting {
        let world = world.into_inner();
        let mut untried: Vec<Option<Step>> = actions(world).into_iter().map(|action| Some(Step::Do(action))).collect();
        untried.insert(0, None);
        untried.reverse();

        let root = world.clone();
        Averting { root, predicate, until, untried, current: None, found: Found::NotYet, trace: Trace::silent() }
    }

    /// Finishes the search and returns the action. The result has no steps if the condition does not occur without the
    /// script.
    pub fn finish(mut self) -> Found {
        while self.advance(usize::MAX) == &Found::NotYet {}
        self.found
    }

    /// Continues for about this number of events.
    pub fn advance(&mut self, events: usize) -> &Found {
        for _ in 0..events {
            if self.found != Found::NotYet {
                break;
            }

            if let Some(attempt) = self.current.take() {
                self.continue_attempt(attempt);
            } else if let Some(step) = self.untried.pop() {
                self.begin_attempt(step);
            } else {
                self.found = Found::None { within: 1 };
            }
        }
        &self.found
    }

    fn begin_attempt(&mut self, step: Option<Step>) {
        let mut world = self.root.clone();
        let is_possible = match &step {
            Some(step) => take(&mut world, step, &mut self.trace),
            None => true,
        };
        if is_possible {
            self.current = Some(Attempt { step, world, events: 0 });
        }
    }

    /// Executes the next event. Gives up an action that does not help.
    fn continue_attempt(&mut self, mut attempt: Attempt) {
        if attempt.world.holds(&self.predicate) || attempt.events == MAX_EVENTS {
            return;
        }
        if attempt.world.next_due().is_none_or(|due| due > self.until) {
            self.found = Found::Way(attempt.step.into_iter().collect());
            return;
        }

        attempt.world.step(&mut self.trace);
        attempt.events += 1;
        self.current = Some(attempt);
    }
}

/// Returns the possible actions, the mildest first.
fn actions(world: &World) -> Vec<Action> {
    let mut actions = Vec::new();
    if !world.network().cuts.is_empty() {
        actions.push(Action::Heal(Heal::All));
    }
    for server in world.servers() {
        match server.condition() {
            Condition::Down => actions.push(Action::Restart(Who::Server(server.id))),
            Condition::Paused => actions.push(Action::Resume(Who::Server(server.id))),
            Condition::Up => {}
        }
    }

    let messages = || world.flights().into_iter().filter_map(|flight| world.select(flight.id));
    actions.extend(messages().map(Action::Deliver));
    actions.extend(messages().map(Action::Drop));

    let running = world.servers().iter().filter(|server| server.runs());
    actions.extend(running.map(|server| Action::Crash(Who::Server(server.id))));
    actions
}

#[cfg(test)]
mod tests {
    use alloc::sync::Arc;

    use super::*;
    use raft_sim_engine::world::run::Run;
    use raft_sim_scenario::parse;

    /// Searches for an action that prevents the condition of the question in the second after it.
    fn averted(text: &str) -> (World, Predicate, Found) {
        let scenario = Arc::new(parse(text).expect("a scenario").scenario);
        let quiz = scenario.actions().find_map(|action| match action {
            Action::Ask(quiz) => Some(quiz.clone()),
            _ => None,
        });
        let Some(raft_sim_scenario::Answers::Run(predicate)) = quiz.map(|quiz| quiz.answers) else {
            panic!("a question")
        };
        let mut run = Run::new(scenario, &mut Trace::silent());
        while !run.is_over() {
            run.step(&mut Trace::silent());
        }
        let world = run.world().clone();
        let found = Averting::new(
            BuiltIn::of(&world).expect("no program"),
            (*predicate).clone(),
            world.now() + Time::seconds(1),
        )
        .finish();
        (world, *predicate, found)
    }

    #[test]
    fn healing_links_prevents_a_leader_from_stepping_down() {
        let text = "raft 1\nservers 3\nset check-quorum on\nat 0ms timeout S1\nwhen S1 is leader\nisolate S1\n\
                    after 1ms ask \"Will S1 step down?\" = not S1 is leader\n";
        let (mut world, predicate, found) = averted(text);
        assert_eq!(found, Found::Way([Step::Do(Action::Heal(Heal::All))].into()));
        let until = world.now() + Time::seconds(1);
        world.act(&Action::Heal(Heal::All), &mut Trace::silent()).expect("an action");
        while world.next_due().is_some_and(|due| due <= until) {
            world.step(&mut Trace::silent());
            assert!(!world.holds(&predicate));
        }
    }

    #[test]
    fn scripted_changes_need_no_action_and_present_conditions_cannot_be_prevented() {
        let ask = |what: &str| {
            averted(&alloc::format!("raft 1\nservers 3\nset network manual\nat 0ms ask \"Will it?\" = {what}\n")).2
        };
        assert_eq!(ask("S1 is leader"), Found::Way(Vec::new()));
        assert_eq!(ask("safe"), Found::None { within: 1 });
    }
}
