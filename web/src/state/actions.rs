//! The user's actions on the run: faults, requests, messages, and changes of the rules.
//!
//! [`Page::act`] adds an action to the scenario as a step, so a share link replays it. A change of the rules or of the
//! text instead simulates the run again from its start. `page.tried` records the actions for the home page's tour.

use std::ops::Range;

use leptos::prelude::*;
use raft_core::{ServerId, Time};
use raft_sim_classroom::whiteboard::has_bare_terms;
use raft_sim_engine::timeline::Branch;
use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_engine::world::free_client::free_client;
use raft_sim_engine::world::kv_store::Operation;
use raft_sim_engine::world::node_host::Condition;
use raft_sim_explain::why::Step;
use raft_sim_scenario::rule::EditedRule;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{self as scenario, Action, Heal, Reconfiguration, Scenario, Select, Who};

use super::activity::{Layout, RunKind};
use super::app_state::Page;
use super::keymap::Command;
use super::playback::undo::Checkpoint;
use super::playback::{Pace, Playback};
use super::tasks::Task;
use super::{first_run, membership, undo};
use crate::text::common;
use crate::text::language::Say;

impl Page {
    /// Executes an action now. Returns false if it is impossible.
    pub fn act(&self, action: Action) -> bool {
        self.act_all(vec![action])
    }

    /// Executes actions now, as one step. Returns false and changes nothing if one of them is impossible.
    pub fn act_all(&self, actions: Vec<Action>) -> bool {
        if self.embed_options.readonly {
            return false;
        }

        self.experiment_here();
        // Undo returns to this checkpoint.
        let before = self.read(Checkpoint::of);
        if let Err(reason) = self.make_move(&|playback| playback.act_all(actions.clone())) {
            self.refuse(reason);
            return false;
        }
        undo::remember(*self, before);

        let cuts_links = actions
            .iter()
            .any(|action| matches!(action, Action::Partition(_) | Action::Isolate(_) | Action::Cut { .. }));
        self.tried.update(|tried| tried.wall |= cuts_links);
        // The action replaces the URL that opened the run, so offer a link back to it.
        self.keep_way_to_origin();

        // The home page promises that the data is safe, so a fault such as a wiped disk moves the run to the sandbox.
        let is_on_home_page = self.layout.get_untracked() == Layout::Start;
        if is_on_home_page && first_run::kind_of(&self.scenario()) != RunKind::Home {
            self.show_tools();
        }
        true
    }

    /// Tells the user why an action is not possible.
    pub fn refuse(&self, why: Text) {
        self.inform(self.refusal_heading(), common::error(why));
    }

    /// Returns the heading of a refusal. It names the time, because the notice stays while the run goes on.
    fn refusal_heading(&self) -> Text {
        scenario::text!("This action was not possible at {time}.", time = common::moment(self.now()))
    }

    /// Executes one step of a solution. Returns false if it is impossible.
    pub fn take(&self, step: &Step) -> bool {
        match step {
            Step::Do(action) => self.act(action.clone()),
            Step::Wait(until) => {
                self.seek(*until);
                true
            }
        }
    }

    /// Crashes the leader.
    pub fn crash_leader(&self) {
        if self.act(Action::Crash(Who::Leader)) {
            // An open menu has the actions of a running server.
            self.is_menu_open.set(false);
            self.tried.update(|tried| tried.crash = true);
        }
    }

    /// Crashes a running server, or restarts one that is down.
    pub fn crash_or_restart(&self, id: ServerId) {
        let Some(condition) = self.condition(id) else { return };
        if condition == Condition::Down {
            self.act(Action::Restart(Who::Server(id)));
        } else {
            let was_leader = self.cluster.with_untracked(|cluster| cluster.leader == Some(id));
            if self.act(Action::Crash(Who::Server(id))) && was_leader {
                self.tried.update(|tried| tried.crash = true);
            }
        }
    }

    /// Restarts a server. A running server crashes first, and a paused one resumes.
    pub fn restart(&self, id: ServerId) -> bool {
        let who = Who::Server(id);
        match self.condition(id) {
            Some(Condition::Up) => self.act(Action::Crash(who)) && self.act(Action::Restart(who)),
            Some(Condition::Paused) => self.act(Action::Resume(who)),
            Some(Condition::Down) => self.act(Action::Restart(who)),
            None => false,
        }
    }

    /// Pauses a running server, or resumes a paused one.
    pub fn pause_or_resume(&self, id: ServerId) {
        let who = Who::Server(id);
        match self.condition(id) {
            Some(Condition::Paused) => self.act(Action::Resume(who)),
            Some(Condition::Up) => self.act(Action::Pause(who)),
            _ => false,
        };
    }

    /// Returns the condition of a server: up, paused or down.
    pub fn condition(&self, id: ServerId) -> Option<Condition> {
        self.world(|world| world.server(id).map(|server| server.condition()))
    }

    /// Returns the value that the write button writes next. It differs from the present value of x, and from a write
    /// that is under way.
    pub fn next_value(&self) -> u32 {
        let applied = self.world(|world| world.leading()?.store()?.value("x")?.parse::<u16>().ok());
        let requested = self.read(last_written_value);
        u32::from(applied.max(requested).unwrap_or(0)) + 1
    }

    /// Returns the label of the write button, and subscribes to it.
    pub fn write_label(&self) -> Text {
        self.moment.track();
        scenario::text!("Write x={value}", value = self.next_value())
    }

    /// Writes the next value, to one server or to the current leader.
    pub fn write_next(&self, to: Option<ServerId>) {
        // Where the drawn entries show only their terms, the new entry gets no visible command either.
        let shows_only_terms = self.layout.get_untracked() == Layout::Whiteboard && has_bare_terms(&self.scenario());
        let operation = if shows_only_terms {
            Operation::filler()
        } else {
            Operation::Set { key: "x".into(), value: self.next_value().to_string().as_str().into() }
        };
        self.request(operation, to);
    }

    /// Sends a client's request.
    pub fn request(&self, operation: Operation, to: Option<ServerId>) -> bool {
        let is_write = matches!(operation, Operation::Set { .. });
        let by = self.read(|playback| free_client(playback.scenario(), playback.world()));
        let is_sent = self.act(Action::Request { operation, to: to.map(Who::Server), by });
        if !is_sent || !is_write {
            return is_sent;
        }

        if self.layout.get_untracked() == Layout::Start && !self.tried.get_untracked().write {
            self.introduce_logs();
        }
        self.tried.update(|tried| tried.write = true);
        true
    }

    /// Asks the leader for a membership change. Returns false if that is impossible or the leader rejects it.
    pub fn reconfigure(&self, change: Reconfiguration) -> bool {
        let action = Action::Reconfigure { change, via: None };
        if let Some(reason) = self.world(|world| membership::rejection(world, &action)) {
            self.inform(self.refusal_heading(), reason);
            return false;
        }
        self.act(action)
    }

    /// Runs the same scenario without these rules, up to the present moment or to the first violation.
    pub fn switch_rules(&self, off: Vec<Bug>) {
        self.restart_run(|playback| playback.switch_rules(off));
    }

    /// Runs the same scenario with these edited rules, up to the present moment or to the first violation.
    pub fn edit_rules(&self, rules: Vec<EditedRule>) {
        let now = self.now();
        let before = self.scenario();
        if before.rules == rules {
            return;
        }

        self.restart_run(|playback| {
            playback.edit_rules(rules);
            // The run with the earlier rules stays as a branch, so that the user can compare the two.
            let branch =
                Branch { scenario: before.clone(), from: Time::ZERO, end: now, name: common::EARLIER_RULES.said() };
            playback.put_branch(0, branch);
        });
        self.dispatch(Task::ShowRuleChange(before));
    }

    /// Replaces the run, for example by that of an edited text, and goes to the same time.
    pub fn rewrite(&self, scenario: Scenario) {
        if self.embed_options.readonly {
            return;
        }
        if !has_same_participants(&self.scenario(), &scenario) {
            self.reset_selections();
        }

        self.restart_run(|playback| {
            let old_pace = Pace::of_scenario(playback.scenario());
            playback.replace(scenario);

            // The user's choice of speed stays, unless the edit changes the scenario's own speed.
            let new_pace = Pace::of_scenario(playback.scenario());
            if new_pace != old_pace {
                playback.pace = new_pace;
            }
        });
        self.pace.set(self.read(|playback| playback.pace));
    }

    /// Simulates the run again from its start.
    fn restart_run(&self, restart: impl FnOnce(&mut Playback)) {
        let before = self.read(Checkpoint::of);
        self.change(restart);
        undo::remember(*self, before);

        self.update(|model| model.painter.forget());
        self.refresh();
    }

    /// Makes a manual network automatic, and plays.
    pub fn let_flow(&self) {
        let before = self.read(Checkpoint::of);
        if self.change(Playback::let_flow) {
            undo::remember(*self, before);
            self.keep_way_to_origin();
            self.play();
        }
    }

    /// Heals all links.
    pub fn heal(&self) {
        self.act(Action::Heal(Heal::All));
    }

    /// Executes an action on a message in flight.
    pub fn act_on_message(&self, id: u64, action: fn(Select) -> Action) {
        let select = self.world(|world| world.select(id));
        if let Some(select) = select {
            self.act(action(select));
        }
    }

    /// Returns true if a message is held.
    pub fn is_held(&self, id: u64) -> bool {
        self.world(|world| world.flights().iter().any(|flight| flight.id == id && flight.held.is_some()))
    }
}

/// Returns the number in the latest write of x so far: that of a step, or else one in the initial logs.
fn last_written_value(playback: &Playback) -> Option<u16> {
    let value_of = |operation: &Operation| match operation {
        Operation::Set { key, value } if &**key == "x" => value.parse::<u16>().ok(),
        _ => None,
    };

    let scenario = playback.scenario();
    let past_steps = scenario.steps.iter().take(playback.run().steps_done());
    for action in past_steps.flat_map(|step| &step.actions).rev() {
        if let Action::Request { operation, .. } = action
            && let Some(value) = value_of(operation)
        {
            return Some(value);
        }
    }

    let initial_entries = scenario.starts.iter().flat_map(|start| &start.log);
    initial_entries.rev().find_map(|(_, operation)| value_of(operation.as_ref()?))
}

/// Returns true if two scenarios have the same servers and clients.
fn has_same_participants(a: &Scenario, b: &Scenario) -> bool {
    a.servers == b.servers
        && a.learners == b.learners
        && a.spares == b.spares
        && a.newcomers() == b.newcomers()
        && a.clients == b.clients
}

/// Returns the action for the key of a message.
pub fn message_action(command: Command, held: bool) -> fn(Select) -> Action {
    match command {
        Command::Drop => Action::Drop,
        Command::Duplicate => Action::Duplicate,
        Command::Hold if held => Action::Release,
        Command::Hold => Action::Hold,
        _ => Action::Deliver,
    }
}

/// Returns the half-open range between two times in milliseconds. Equal limits give a range with exactly that time.
pub fn whole_milliseconds(low: u64, high: u64) -> Range<Time> {
    if low == high { Time::millis(low)..Time(low * 1_000 + 1) } else { Time::millis(low)..Time::millis(high) }
}
