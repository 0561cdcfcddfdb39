//! Shortens a scenario that fails: removes steps, faults and settings as long as the run still fails in the same way.
//!
//! If a safety rule is violated, any action can be removed. If an expectation is missed, only faults can, and requests
//! that the expected *condition* does not mention: without its request, even a correct cluster would miss it.

use raft_sim_engine::programs::checks::Problem;
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_scenario::clock::Pace;
use raft_sim_scenario::{Action, Heal, Scenario, Scoped, Step, Trigger, Who, format, parse};

/// Returns the shortest scenario that was found within a number of runs. `fails` runs a scenario and returns true if it
/// fails in the same way.
pub fn shorten(
    scenario: &Scenario,
    problem: &Problem,
    runs: usize,
    mut fails: impl FnMut(&Scenario) -> bool,
) -> Scenario {
    let condition = match problem {
        Problem::Expected { condition, .. } => Some(&**condition),
        _ => None,
    };
    let mut shortener = Shortener { best: scenario.clone(), condition, runs_left: runs, fails: &mut fails };

    // First try without any fault. An unfinished program fails even then, which saves many runs up to the time limit.
    if condition.is_some() {
        shortener.attempt(without_faults(scenario, condition));
    }

    loop {
        let before = shortener.best.clone();
        shortener.remove_steps();
        shortener.remove_actions();
        shortener.simplify_header();
        if shortener.best == before {
            return shortener.best;
        }
    }
}

struct Shortener<'a> {
    /// The shortest scenario that is known to fail.
    best: Scenario,
    /// The text of the missed expectation, or `None` for any other problem.
    condition: Option<&'a str>,
    runs_left: usize,
    fails: &'a mut dyn FnMut(&Scenario) -> bool,
}

/// The position of an action in a scenario.
#[derive(Clone, Copy)]
struct ActionIndex {
    step: usize,
    action: usize,
}

impl Shortener<'_> {
    /// Runs a candidate. Returns true if it still fails, and has therefore replaced the best scenario.
    fn attempt(&mut self, candidate: Scenario) -> bool {
        if self.runs_left == 0 || candidate == self.best || !round_trips(&candidate) {
            return false;
        }

        self.runs_left -= 1;
        let still_fails = (self.fails)(&candidate);
        if still_fails {
            self.best = candidate;
        }
        still_fails
    }

    /// Removes blocks of steps: first halves, then quarters, and at the end single steps.
    fn remove_steps(&mut self) {
        let mut length = self.best.steps.len().div_ceil(2);
        while length > 0 {
            let mut start = 0;
            while start < self.best.steps.len() {
                let end = (start + length).min(self.best.steps.len());
                let mut candidate = self.best.clone();
                candidate.steps.drain(start..end);

                let mut actions = self.best.steps[start..end].iter().flat_map(|step| &step.actions);
                let may_remove = actions.all(|action| is_removable(action, self.condition));
                let was_removed = may_remove && self.attempt(candidate);
                if !was_removed {
                    start = end;
                }
            }
            length /= 2;
        }
    }

    /// Removes single actions, each with its repair.
    fn remove_actions(&mut self) {
        let mut at = ActionIndex { step: 0, action: 0 };
        while let Some(step) = self.best.steps.get(at.step) {
            let Some(action) = step.actions.get(at.action) else {
                at = ActionIndex { step: at.step + 1, action: 0 };
                continue;
            };

            let may_remove = is_removable(action, self.condition) || changes_nothing(&self.best, at);
            let was_removed = may_remove && self.attempt(without_action(&self.best, at));
            if !was_removed {
                at.action += 1;
            }
        }
    }

    /// Removes settings, servers and clients.
    fn simplify_header(&mut self) {
        for index in (0..self.best.settings.len()).rev() {
            let mut candidate = self.best.clone();
            candidate.settings.remove(index);
            self.attempt(candidate);
        }

        // A smaller cluster survives fewer faults, so it can miss an expectation without any bug.
        if self.best.servers.len() > 3 && self.condition.is_none() {
            self.attempt(Scenario { servers: Scenario::first_servers(3), ..self.best.clone() });
        }

        for clients in 1..self.best.clients {
            if self.attempt(Scenario { clients, ..self.best.clone() }) {
                break;
            }
        }
    }
}

/// Returns true if the scenario survives formatting and parsing. It does not if a step names a removed server.
fn round_trips(scenario: &Scenario) -> bool {
    // A played scenario has the answers of its programs, which no text contains.
    let programs = scenario.programs.clone();
    parse(&format(scenario)).is_ok_and(|parsed| Scenario { programs, ..parsed.scenario } == *scenario)
}

/// Returns true unless the expected condition may depend on an action.
fn is_removable(action: &Action, condition: Option<&str>) -> bool {
    let Some(condition) = condition else { return true };
    match action {
        Action::Request { operation, by, .. } => {
            let client = by.unwrap_or(ClientId(1));
            let names_client = condition.contains(&alloc::format!("{client} "));
            !names_client && !condition.contains(&alloc::format!(" {} ", operation.key()))
        }
        Action::Crash(_)
        | Action::Pause(_)
        | Action::Clock(..)
        | Action::Wipe(_)
        | Action::Timeout(_)
        | Action::Cut { .. }
        | Action::Partition(_)
        | Action::Isolate(_) => true,
        _ => false,
    }
}

/// Returns true if an action repairs something that is not broken, or sets a value that is set already.
fn changes_nothing(scenario: &Scenario, at: ActionIndex) -> bool {
    let actions = &scenario.steps[at.step].actions;
    let before = scenario.steps[..at.step].iter().flat_map(|step| &step.actions).chain(&actions[..at.action]);

    match &actions[at.action] {
        Action::Heal(_) => {
            let mut since_last_heal = before.rev().take_while(|action| !matches!(action, Action::Heal(Heal::All)));
            !since_last_heal
                .any(|action| matches!(action, Action::Cut { .. } | Action::Partition(_) | Action::Isolate(_)))
        }
        Action::Clock(who, pace) => {
            let last_pace = before.rev().find_map(|action| match action {
                Action::Clock(other, pace) if other == who => Some(*pace),
                _ => None,
            });
            last_pace.unwrap_or(Pace::TRUE) == *pace
        }
        Action::Set(set) => {
            let mut settings = Scoped::new(&scenario.settings);
            for action in before {
                if let Action::Set(set) = action {
                    settings.apply(set);
                }
            }

            let earlier = settings.clone();
            settings.apply(set);
            settings == earlier
        }
        _ => false,
    }
}

/// Returns the scenario without all removable actions, and without their repairs.
fn without_faults(scenario: &Scenario, condition: Option<&str>) -> Scenario {
    let mut calm = scenario.clone();
    let stays =
        |action: &Action| !is_removable(action, condition) && !matches!(action, Action::Restart(_) | Action::Resume(_));

    for step in 0..calm.steps.len() {
        calm.steps[step].actions.retain(stays);
        for action in (0..calm.steps[step].actions.len()).rev() {
            if changes_nothing(&calm, ActionIndex { step, action }) {
                calm.steps[step].actions.remove(action);
            }
        }
    }

    calm.steps.retain(|step| !is_empty(step));
    calm
}

/// Returns the scenario without an action and its repair.
fn without_action(scenario: &Scenario, at: ActionIndex) -> Scenario {
    let mut shorter = scenario.clone();

    // The repair comes later, so removing it first keeps `at` valid.
    if let Some(repair) = find_repair(scenario, at) {
        shorter.steps[repair.step].actions.remove(repair.action);
    }
    shorter.steps[at.step].actions.remove(at.action);
    shorter.steps.retain(|step| !is_empty(step));
    shorter
}

/// Finds the restart after a crash, or the resume after a pause.
fn find_repair(scenario: &Scenario, fault: ActionIndex) -> Option<ActionIndex> {
    let repair = match scenario.steps[fault.step].actions[fault.action] {
        Action::Crash(who @ Who::Server(_)) => Action::Restart(who),
        Action::Pause(who @ Who::Server(_)) => Action::Resume(who),
        _ => return None,
    };

    (fault.step..scenario.steps.len()).find_map(|step| {
        let first = if step == fault.step { fault.action + 1 } else { 0 };
        let offset = scenario.steps[step].actions[first..].iter().position(|action| *action == repair)?;
        Some(ActionIndex { step, action: first + offset })
    })
}

/// Returns true for a step that does nothing and waits for nothing.
fn is_empty(step: &Step) -> bool {
    step.actions.is_empty() && matches!(step.trigger, Trigger::At(_))
}
