//! A user's action becomes a step of the scenario, so that a replay has it too. It must meet the world that is shown,
//! and a refused action must change nothing.
//!
//! An *instant* is all events of one time. In a replay, a step comes after the messages and timers of its instant. If
//! some of them are still due, no step can stand at the shown moment, and `act_within_instant` finds the nearest place.

use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, MAX_CLIENTS, MAX_STEPS, Scenario, Select, Step, Trigger, Which};

use super::{SLICE, Timeline};
use crate::world::World;
use crate::world::actions::ActError;
use crate::world::event_log::Trace;
use crate::world::network::Flight;
use crate::world::node_host::Server;
use crate::world::run::by_move::RunByMove;

/// The reason why an action was refused.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Refused {
    /// It cannot be done now.
    Impossible(ActError),
    /// The scenario is full.
    TooManySteps,
}

impl Refused {
    /// Returns the reason as a clause.
    pub fn text(&self) -> Text {
        match self {
            Refused::Impossible(error) => error.text(),
            Refused::TooManySteps => text!("a scenario has at most {count} steps", count = MAX_STEPS),
        }
    }
}

impl core::fmt::Display for Refused {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        f.write_str(&self.text())
    }
}

impl Timeline {
    /// Executes an action now. In the past this starts a new branch and keeps the old one. The remaining steps of the
    /// script are removed. A request can name the client after the last one, which the scenario then gets.
    pub fn act(&mut self, action: Action) -> Result<(), Refused> {
        // An action comes after all events of the same time, here and in the replay.
        self.finish_given(usize::MAX);
        self.act_here(alloc::vec![action])
    }

    /// Executes actions as one step on the world that is shown. Unlike [`Timeline::act`], it also removes the later
    /// steps of the same time, such as an action that the user has stepped back. A refusal changes nothing.
    pub fn act_here(&mut self, actions: Vec<Action>) -> Result<(), Refused> {
        if self.scenario_until_here().steps.len() >= MAX_STEPS {
            return Err(Refused::TooManySteps);
        }
        let expected = after_actions(self.world(), &actions)?;

        if !has_due_events(self.world()) {
            self.cut_script();
            self.append_step(actions);
            return Ok(());
        }

        // This way moves before it knows whether the actions are possible.
        let mut attempt = self.clone();
        attempt.cut_script();
        attempt.act_within_instant(&actions, &expected)?;
        *self = attempt;
        Ok(())
    }

    /// Like [`Timeline::act_here`], but those of the first `given` steps that are due now happen first.
    pub fn act_after_given(&mut self, given: usize, actions: Vec<Action>) -> Result<(), Refused> {
        if !self.is_given_due(given) {
            return self.act_here(actions);
        }

        let mut attempt = self.clone();
        attempt.finish_given(given);
        attempt.act_here(actions)?;
        *self = attempt;
        Ok(())
    }

    /// Executes those of the first `given` steps that are due now.
    pub fn finish_given(&mut self, given: usize) {
        while self.is_given_due(given) && self.execute_event() {}
    }

    fn is_given_due(&self, given: usize) -> bool {
        self.run.steps_done() < given && !self.run.has_reached(Some(self.now()))
    }

    /// Adds the step just before the present time if the replay then has the `expected` world, as when a message is
    /// dropped that has not arrived yet. Otherwise the step follows the instant.
    fn act_within_instant(&mut self, actions: &[Action], expected: &World) -> Result<(), Refused> {
        if let Some(scenario) = self.with_step_before_instant(actions, expected) {
            let now = self.now();
            let event = self.events() + 1;
            self.adopt(scenario);
            self.seek_moment(now, event);
            return Ok(());
        }

        let shown = self.world().clone();
        self.finish_instant();
        let actions = on_same_messages(actions, &shown, self.world())?;
        after_actions(self.world(), &actions)?;
        self.append_step(actions);
        Ok(())
    }

    /// Returns the scenario with a step one microsecond before the present, if its replay leads to the expected world.
    fn with_step_before_instant(&self, actions: &[Action], expected: &World) -> Option<Scenario> {
        let time = Time(self.now().0.checked_sub(1)?);
        let mut run = self.glance(time, usize::MAX)?;
        // The new step must be the last one.
        if run.steps_done() < self.run.steps_done() {
            return None;
        }

        let actions = on_same_messages(actions, self.world(), run.world()).ok()?;
        let scenario = with_step(self.scenario(), time, actions);
        run.rewrite(Arc::new(scenario.clone()));
        while run.world().events() <= self.events() && run.step(&mut Trace::silent()) {}

        let is_done = run.steps_done() == scenario.steps.len();
        (is_done && look_alike(run.world(), expected)).then_some(scenario)
    }

    /// Adds a step at the present time to a script that is over, and executes it.
    fn append_step(&mut self, actions: Vec<Action>) {
        self.rewrite(with_step(self.scenario(), self.now(), actions));
        self.execute_next_step();
    }

    fn execute_next_step(&mut self) {
        let steps_before = self.run.steps_done();
        // The step need not be the next event: the deadline of an expectation at the same time comes first.
        while self.run.steps_done() == steps_before && !self.run.is_halted() && self.execute_event() {}
    }

    /// Removes the lines of the script that have not happened, as an action would, and keeps the old run as a branch.
    /// Of a step that is open or has failed, the finished lines stay.
    pub fn cut_script(&mut self) {
        let scenario = self.scenario_until_here();
        self.keep_branch(&scenario);

        let position = self.position();
        if !position.is_inside_step() && !position.run().is_halted() {
            return self.rewrite(scenario);
        }

        // The past changes too, because the unfinished step ends earlier. Without a finished line, it loses its event.
        let loses_event = scenario.steps.len() == position.run().steps_done();
        let now = self.now();
        let event = self.events() - u64::from(loses_event);
        self.adopt(scenario);
        self.seek_moment(now, event);
    }

    fn position(&self) -> RunByMove {
        self.open_step().cloned().unwrap_or_else(|| RunByMove::new(self.run.clone()))
    }

    fn scenario_until_here(&self) -> Scenario {
        // An open step has the scenario from the time when it was opened, whose title can have changed since.
        Scenario { steps: self.position().scenario_until_here().steps, ..Scenario::clone(self.scenario()) }
    }

    fn seek_moment(&mut self, time: Time, event: u64) {
        while !self.approach_moment(time, event, SLICE) {}
    }

    /// Adds a text for people at the current time: a mark or a note. The run has the same events as before, so this
    /// starts no branch, and the later steps stay. Returns the latest time that was shown. The later part must be
    /// simulated again.
    pub fn annotate(&mut self, text: Action) -> Result<Time, Refused> {
        self.finish_given(usize::MAX);
        self.annotate_here(text)
    }

    /// Adds a text right after the present step, and keeps the later steps. See [`Timeline::annotate`].
    pub fn annotate_here(&mut self, text: Action) -> Result<Time, Refused> {
        let end = self.end;
        if self.run.is_halted() {
            // The script has ended with a failed step. A new step replaces the rest of it.
            return self.act(text).map(|()| end);
        }
        if self.scenario().steps.len() >= MAX_STEPS {
            return Err(Refused::TooManySteps);
        }

        self.finish_instant();
        if self.run.is_halted() {
            return self.annotate_here(text);
        }
        self.rewrite(self.run.with_action_now(text));
        self.execute_next_step();
        Ok(end)
    }

    /// Executes the events of the world that are due now. In a replay, they come before a step of this time.
    fn finish_instant(&mut self) {
        while has_due_events(self.run.world()) && self.execute_event() {}
    }
}

fn has_due_events(world: &World) -> bool {
    world.next_due().is_some_and(|due| due <= world.now())
}

/// Returns the number of clients that an action needs: a request can name the one after the last.
fn clients_for(action: &Action, clients: u32) -> u32 {
    match action {
        Action::Request { by: Some(client), .. } if client.0 == clients + 1 => client.0.min(MAX_CLIENTS),
        _ => clients,
    }
}

/// Executes actions on a copy of a world.
fn after_actions(world: &World, actions: &[Action]) -> Result<World, Refused> {
    let mut world = world.clone();
    for action in actions {
        world.add_clients(clients_for(action, world.clients().len() as u32));
        world.act(action, &mut Trace::silent()).map_err(Refused::Impossible)?;
    }
    Ok(world)
}

/// Returns a scenario with one more step, and with the clients that it needs.
fn with_step(scenario: &Scenario, time: Time, actions: Vec<Action>) -> Scenario {
    let mut scenario = scenario.clone();
    for action in &actions {
        scenario.clients = clients_for(action, scenario.clients);
    }
    scenario.steps.push(Step { trigger: Trigger::At(time), actions });
    scenario
}

/// Returns the actions that handle the same messages in another world. A message is named by its position among those
/// in flight, which each arrival changes.
fn on_same_messages(actions: &[Action], shown: &World, other: &World) -> Result<Vec<Action>, Refused> {
    use Action::{Deliver, Drop, Duplicate, Hold, Release};

    let mut actions = actions.to_vec();
    for action in &mut actions {
        if let Deliver(select) | Drop(select) | Duplicate(select) | Hold(select) | Release(select) = action
            && let Select { which: Which::Nth(_), .. } = select
        {
            let id = shown.one_selected(select).map_err(Refused::Impossible)?;
            *select = other.select(id).ok_or(Refused::Impossible(ActError::NoMessage))?;
        }
    }
    Ok(actions)
}

/// Returns true if two worlds have the same picture. Their digests differ as soon as any time differs by a microsecond.
fn look_alike(a: &World, b: &World) -> bool {
    let server = |it: &Server| (it.condition(), it.term(), it.voted_for(), it.leads(), it.log().last(), it.commit());
    let flight = |it: &Flight| (it.id, it.due, it.held.is_some(), it.lost.is_some());

    a.now() == b.now()
        && a.servers().iter().map(server).eq(b.servers().iter().map(server))
        && a.flights().into_iter().map(flight).eq(b.flights().into_iter().map(flight))
}
