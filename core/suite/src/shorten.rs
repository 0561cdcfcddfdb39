//! Shortens a scenario that fails: removes steps, faults and settings as long as the run still fails in the same way.
//!
//! If a safety rule is violated, everything can go. If the cluster makes no progress, only faults can go, and requests
//! that the expected condition does not mention: without the request, nobody expects an answer.

use alloc::format as f;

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
    let (mut best, mut left) = (scenario.clone(), runs);
    let mut attempt = |best: &mut Scenario, next: Scenario| {
        let is_valid = left > 0 && next != *best && has_text(&next);
        left -= usize::from(is_valid);
        let shorter = is_valid && fails(&next);
        if shorter {
            *best = next;
        }
        shorter
    };
    if condition.is_some() {
        // An unfinished program makes no progress even without faults, and each of its runs lasts until the time limit.
        let calm = without_faults(&best, condition);
        attempt(&mut best, calm);
    }
    loop {
        let before = best.clone();
        remove_steps(&mut best, condition, &mut attempt);
        remove_actions(&mut best, condition, &mut attempt);
        remove_settings(&mut best, condition.is_some(), &mut attempt);
        if best == before {
            return best;
        }
    }
}

/// Returns true if a text can describe the scenario. A step may refer to something that is gone, such as a server.
fn has_text(scenario: &Scenario) -> bool {
    // A played scenario has the answers of its programs, which no text contains.
    let programs = scenario.programs.clone();
    parse(&format(scenario)).is_ok_and(|parsed| Scenario { programs, ..parsed.scenario } == *scenario)
}

/// Tries to replace the best scenario. Returns true if the new one fails in the same way.
type Attempt<'a> = dyn FnMut(&mut Scenario, Scenario) -> bool + 'a;

/// Returns true if an action can go although a condition is expected.
fn can_go(action: &Action, condition: Option<&str>) -> bool {
    let Some(condition) = condition else { return true };
    match action {
        Action::Request { operation, by, .. } => {
            let client = by.unwrap_or(ClientId(1));
            !condition.contains(&f!("{client} ")) && !condition.contains(&f!(" {} ", operation.key()))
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
fn changes_nothing(scenario: &Scenario, place: (usize, usize)) -> bool {
    let steps = scenario.steps.iter().zip(0..).take(place.0 + 1);
    let before = steps.flat_map(|(step, at)| {
        let most = if at == place.0 { place.1 } else { usize::MAX };
        step.actions.iter().take(most)
    });
    match &scenario.steps[place.0].actions[place.1] {
        Action::Heal(_) => {
            let is_cut = |cut, action: &Action| match action {
                Action::Cut { .. } | Action::Partition(_) | Action::Isolate(_) => true,
                Action::Heal(Heal::All) => false,
                _ => cut,
            };
            !before.fold(false, is_cut)
        }
        Action::Clock(who, pace) => {
            let set = |now, action: &Action| match action {
                Action::Clock(other, pace) if other == who => *pace,
                _ => now,
            };
            before.fold(Pace::TRUE, set) == *pace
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

/// Returns the scenario without all actions that can go, and without their repairs.
fn without_faults(scenario: &Scenario, condition: Option<&str>) -> Scenario {
    let mut calm = scenario.clone();
    let stays =
        |action: &Action| !can_go(action, condition) && !matches!(action, Action::Restart(_) | Action::Resume(_));
    for step in 0..calm.steps.len() {
        calm.steps[step].actions.retain(stays);
        for action in (0..calm.steps[step].actions.len()).rev() {
            if changes_nothing(&calm, (step, action)) {
                calm.steps[step].actions.remove(action);
            }
        }
    }
    calm.steps.retain(|step| !is_empty(step));
    calm
}

/// Removes runs of steps: first half of them, at the end single ones.
fn remove_steps(best: &mut Scenario, condition: Option<&str>, attempt: &mut Attempt) {
    let can_go = |step: &Step| step.actions.iter().all(|action| can_go(action, condition));
    let mut length = best.steps.len().div_ceil(2);
    while length > 0 {
        let mut start = 0;
        while start < best.steps.len() {
            let end = (start + length).min(best.steps.len());
            let mut next = best.clone();
            let is_possible = next.steps.drain(start..end).all(|step| can_go(&step));
            if !is_possible || !attempt(best, next) {
                start = end;
            }
        }
        length /= 2;
    }
}

/// Removes single actions. A crash goes together with the restart after it, and a pause with the resume.
fn remove_actions(best: &mut Scenario, condition: Option<&str>, attempt: &mut Attempt) {
    let mut place = (0, 0);
    while let Some(step) = best.steps.get(place.0) {
        let Some(action) = step.actions.get(place.1) else {
            place = (place.0 + 1, 0);
            continue;
        };
        let partner = partner(action).and_then(|partner| find(best, place, &partner));
        let is_possible = can_go(action, condition) || changes_nothing(best, place);
        let mut next = best.clone();
        if let Some((step, action)) = partner {
            next.steps[step].actions.remove(action);
        }
        next.steps[place.0].actions.remove(place.1);
        next.steps.retain(|step| !is_empty(step));
        if !is_possible || !attempt(best, next) {
            place.1 += 1;
        }
    }
}

/// A step that does nothing and waits for nothing.
fn is_empty(step: &Step) -> bool {
    step.actions.is_empty() && matches!(step.trigger, Trigger::At(_))
}

/// The action that makes no sense without another one.
fn partner(action: &Action) -> Option<Action> {
    match action {
        Action::Crash(who @ Who::Server(_)) => Some(Action::Restart(*who)),
        Action::Pause(who @ Who::Server(_)) => Some(Action::Resume(*who)),
        _ => None,
    }
}

/// The place of the next action of this kind.
fn find(scenario: &Scenario, from: (usize, usize), wanted: &Action) -> Option<(usize, usize)> {
    let steps = scenario.steps.iter().enumerate().skip(from.0);
    let mut actions = steps.flat_map(|(step, of)| (0..of.actions.len()).map(move |action| (step, action)));
    actions.find(|place| *place > from && scenario.steps[place.0].actions[place.1] == *wanted)
}

/// Removes settings and clients, and makes the cluster smaller. A smaller cluster survives fewer faults, so it stays if
/// progress is expected.
fn remove_settings(best: &mut Scenario, expects_progress: bool, attempt: &mut Attempt) {
    for place in (0..best.settings.len()).rev() {
        let mut next = best.clone();
        next.settings.remove(place);
        attempt(best, next);
    }
    if best.servers.len() > 3 && !expects_progress {
        let next = Scenario { servers: Scenario::first_servers(3), ..best.clone() };
        attempt(best, next);
    }
    for clients in 1..best.clients {
        if attempt(best, Scenario { clients, ..best.clone() }) {
            break;
        }
    }
}
