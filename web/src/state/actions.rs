//! The reader's actions on the run: faults, requests, messages.

use std::ops::Range;

use leptos::prelude::*;
use raft_core::{ServerId, Time};
use raft_sim_classroom::whiteboard::has_bare_terms;
use raft_sim_engine::timeline::Branch;
use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_engine::world::kv_store::Operation;
use raft_sim_engine::world::node_host::Condition;
use raft_sim_explain::why::Step;
use raft_sim_scenario::rule::EditedRule;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{
    self as scenario, Action, Change, Heal, MAX_SERVERS, Reconfiguration, Scenario, Scope, Select, Who,
};

use super::activity::{Layout, RunKind};
use super::app_state::Page;
use super::keymap::Command;
use super::playback::{Pace, Playback};
use super::tasks::Task;
use super::{first_run, membership};
use crate::text::common;
use crate::text::language::Say;

impl Page {
    /// Executes an action now. Returns false if it is impossible.
    pub fn act(&self, action: Action) -> bool {
        if self.embed_options.readonly {
            return false;
        }
        self.experiment_here();
        let is_wall = matches!(action, Action::Partition(_) | Action::Isolate(_) | Action::Cut { .. });
        match self.make_move(&|playback| playback.act(action.clone())) {
            Ok(()) => {
                self.tried.update(|tried| tried.wall |= is_wall);
                self.keep_way_to_origin();
                if self.layout.get_untracked() == Layout::Start && first_run::kind_of(&self.labelled()) != RunKind::Home
                {
                    self.show_tools();
                }
                true
            }
            Err(why) => {
                self.refuse(why);
                false
            }
        }
    }

    /// Tells the reader why an action is not possible.
    pub fn refuse(&self, why: Text) {
        self.inform(self.refusal(), common::error(why));
    }

    /// Returns the heading of a refusal. It names the time, because the notice stays while the run goes on.
    fn refusal(&self) -> Text {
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

    /// Changes a global setting now.
    pub fn set(&self, change: Change) -> bool {
        self.act(Action::Set(scenario::Set { change, on: Scope::All }))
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
            let led = self.cluster.with_untracked(|cluster| cluster.leader == Some(id));
            if self.act(Action::Crash(Who::Server(id))) && led {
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
        let present = self.world(|world| world.leading()?.store()?.value("x")?.parse::<u16>().ok());
        let latest = self.read(|playback| {
            let scenario = playback.scenario();
            let at_start = scenario.starts.iter().flat_map(|start| &start.log).filter_map(|(_, it)| it.as_ref());
            let done = scenario.steps.iter().take(playback.run().steps_done()).flat_map(|step| &step.actions);
            let requested = done.filter_map(|action| match action {
                Action::Request { operation, .. } => Some(operation),
                _ => None,
            });
            requested.rev().chain(at_start.rev()).find_map(|operation| match operation {
                Operation::Set { key, value } if &**key == "x" => value.parse().ok(),
                _ => None,
            })
        });
        u32::from(present.max(latest).unwrap_or(0)) + 1
    }

    /// Returns the label of the write button, and subscribes to it.
    pub fn write_label(&self) -> Text {
        self.moment.track();
        scenario::text!("Write x={value}", value = self.next_value())
    }

    /// Writes the next value, to one server or to the current leader.
    pub fn write_next(&self, to: Option<ServerId>) {
        let operation = match self.layout.get_untracked() == Layout::Whiteboard && has_bare_terms(&self.labelled()) {
            true => Operation::filler(),
            false => Operation::Set { key: "x".into(), value: self.next_value().to_string().as_str().into() },
        };
        self.request(operation, to);
    }

    /// Sends a client's request.
    pub fn request(&self, operation: Operation, to: Option<ServerId>) -> bool {
        let writes = matches!(operation, Operation::Set { .. });
        let by = self.read(|playback| membership::free_client(playback.scenario(), playback.world()));
        let done = self.act(Action::Request { operation, to: to.map(Who::Server), by });
        if done && writes {
            self.tried.update(|tried| tried.write = true);
        }
        done
    }

    /// Adds a server to the running cluster.
    pub fn add_server(&self) {
        match self.read(|playback| membership::next_server(playback.scenario(), playback.world())) {
            Some(id) => _ = self.reconfigure(Reconfiguration::Add(Who::Server(id))),
            None if self.scenario().programs.are_needed() => self.refuse("a program joins only as a spare".into()),
            None => self.refuse(scenario::text!("a run has at most {count} servers", count = MAX_SERVERS)),
        }
    }

    /// Asks the leader for a membership change. Returns false if that is impossible or the leader rejects it.
    pub fn reconfigure(&self, change: Reconfiguration) -> bool {
        let action = Action::Reconfigure { change, via: None };
        let rejection = self.world(|world| membership::rejection(world, &action));
        rejection.iter().for_each(|why| self.inform(self.refusal(), why.clone()));
        rejection.is_none() && self.act(action)
    }

    /// Runs the same scenario without these rules, up to the present moment or to the first violation.
    pub fn switch_rules(&self, off: Vec<Bug>) {
        let now = self.now();
        let there = self.change(|playback| playback.switch_rules(off));
        self.begin_again(now, there);
    }

    /// Runs the same scenario with these edited rules, up to the present moment or to the first violation.
    pub fn edit_rules(&self, rules: Vec<EditedRule>) {
        let now = self.now();
        let before = self.scenario();
        if before.rules == rules {
            return;
        }
        let there = self.change(|playback| {
            let there = playback.edit_rules(rules);
            let branch =
                Branch { scenario: before.clone(), from: Time::ZERO, end: now, name: common::EARLIER_RULES.said() };
            playback.put_branch(0, branch);
            there
        });
        self.begin_again(now, there);
        self.dispatch(Task::ShowRuleChange(before));
    }

    /// Replaces the run, for example by that of an edited text, and goes to the same time.
    pub fn rewrite(&self, scenario: Scenario) {
        if self.embed_options.readonly {
            return;
        }
        let was = self.scenario();
        let who =
            |of: &Scenario| (of.servers.clone(), of.learners.clone(), of.spares.clone(), of.newcomers(), of.clients);
        if who(&was) != who(&scenario) {
            self.reset_selections();
        }
        let now = self.now();
        let there = self.change(|playback| {
            let pace = |playback: &Playback| Pace::of_scenario(playback.scenario());
            let before = pace(playback);
            let there = playback.replace(scenario);
            if pace(playback) != before {
                playback.pace = pace(playback);
            }
            there
        });
        self.pace.set(self.read(|playback| playback.pace));
        self.begin_again(now, there);
    }

    /// Shows a run that was restarted. `there` is false while it has not reached the present moment.
    fn begin_again(&self, now: Time, there: bool) {
        self.update(|model| {
            model.seek_target = Some(now).filter(|_| !there);
            model.painter.forget();
        });
        self.refresh(true);
    }

    /// Makes a manual network automatic, and plays.
    pub fn let_flow(&self) {
        if self.change(Playback::let_flow) {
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

/// Returns a range of times that contains both limits in whole milliseconds. Ranges of settings are half-open.
pub fn whole_milliseconds(low: u64, high: u64) -> Range<Time> {
    if low == high { Time::millis(low)..Time(low * 1_000 + 1) } else { Time::millis(low)..Time::millis(high) }
}
