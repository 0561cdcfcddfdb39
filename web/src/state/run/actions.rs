//! The user's actions on the run: faults, requests and messages.
//!
//! [`Page::act`] adds an action to the scenario as a step, so a share link replays it. `page.tried` records the actions
//! for the home page's tour.

use std::ops::Range;

use raft_core::{ServerId, Time};
use raft_sim_classroom::whiteboard::has_bare_terms;
use raft_sim_engine::world::free_client::free_client;
use raft_sim_engine::world::kv_store::Operation;
use raft_sim_engine::world::node_host::Condition;
use raft_sim_explain::why::Step;
use raft_sim_scenario::budget::Fault;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{self as scenario, Action, Heal, Reconfiguration, Select, Who, text};

use super::membership;
use super::open_run::Role;
use crate::signal::*;
use crate::state::keymap::Command;
use crate::state::learning::progress::Tried;
use crate::state::page::Page;
use crate::state::place::activity::Layout;
use crate::state::playback::{Edit, Playback};

impl Page {
    /// Returns false for a kind of action that the run's line `allow` rules out, and subscribes to that. The author of
    /// an exercise can do anything.
    pub fn offers(&self, fault: Fault) -> bool {
        // A menu asks once, as it opens.
        if is_observed() {
            self.version.track();
        }
        self.read(|playback| {
            *playback.role() == Role::Author || playback.scenario().allow.is_none_or(|budget| budget.left(fault) > 0)
        })
    }

    /// Like [`Page::offers`], for an action.
    pub fn offers_action(&self, action: &Action) -> bool {
        Fault::of(action).is_none_or(|fault| self.offers(fault))
    }

    /// Like [`Page::offers`], for a command about a message.
    pub fn offers_move(&self, command: Command) -> bool {
        match command {
            Command::Drop => self.offers(Fault::Drop),
            Command::Duplicate => self.offers(Fault::Duplicate),
            _ => true,
        }
    }

    /// Executes an action now. Returns false if it is impossible.
    pub fn act(&self, action: Action) -> bool {
        self.act_all(vec![action])
    }

    /// Executes actions now, as one step. Returns false and changes nothing if one of them is impossible.
    pub fn act_all(&self, actions: Vec<Action>) -> bool {
        if self.embed_options.readonly {
            return false;
        }

        if let Some(fault) = actions.iter().filter_map(Fault::of).find(|fault| !untrack(|| self.offers(*fault))) {
            self.refuse(text!(
                "the line “allow” of this run permits {limit}",
                limit = Text::verbatim(fault.counted(0))
            ));
            return false;
        }

        let cuts_links = actions
            .iter()
            .any(|action| matches!(action, Action::Partition(_) | Action::Isolate(_) | Action::Cut { .. }));

        // This can open the whiteboard, which makes its moves in a way of its own.
        self.experiment();
        if !self.make_move(Edit::Act(actions)) {
            return false;
        }

        self.tried.update(|tried| tried.wall |= cuts_links);
        // The action replaces the URL that opened the run, so offer a link back to it.
        self.keep_way_to_origin();
        true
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

    /// Notes something that the user has tried, for the tour of the home page.
    pub fn note_tried(&self, note: impl FnOnce(&mut Tried)) {
        self.tried.update(note);
    }

    /// Crashes the leader.
    pub fn crash_leader(&self) {
        if self.act(Action::Crash(Who::Leader)) {
            // An open menu has the actions of a running server.
            self.hide_menu();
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
            self.refuse_with(reason);
            return false;
        }
        self.act(action)
    }

    /// Makes a manual network automatic, and plays.
    pub fn let_flow(&self) {
        if self.read(Playback::can_flow) && self.apply(Edit::LetFlow) {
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
