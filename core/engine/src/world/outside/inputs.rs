//! The inputs of *programs*, the user's own Raft servers.
//!
//! Inputs wait in a queue until the program's earlier effects are done. The world then looks up the recorded answer to
//! the next input. Without one, it stops with a [`Question`], which the caller passes to the real program.

use alloc::boxed::Box;
use alloc::string::{String, ToString};
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{Command, Durable, HardState, ProposalId, ServerId};
use raft_sim_scenario::programs::answers::{History, Question};
use raft_sim_scenario::programs::contract::{Input, Start};
use raft_sim_scenario::programs::extensions::WAKE;
use raft_sim_scenario::text::Text;

use super::MOST_INPUTS;
use super::clock::ProgramClock;
use crate::programs::checks::Problem;
use crate::programs::lab_words::in_lab_words;
use crate::programs::storm::{Repeated, Storm};
use crate::world::World;
use crate::world::event_log::{Failure, Trace, What};
use crate::world::kv_store::Request;
use crate::world::node_host::{Alarm, Host, Server};
use crate::world::participant::{OpenRequest, Participant, Program, ProgramDisk};

impl World {
    /// Returns the program of a server that starts, with its first input; `None` if the servers are not programs.
    pub(crate) fn new_program(&mut self, id: ServerId) -> Option<Program> {
        let outside = self.outside.as_mut()?;
        let initial_members = self.setup.members.clone();
        let starts = *outside.starts.entry(id).and_modify(|starts| *starts += 1).or_insert(1);
        let history = History::new(outside.starts.values().sum());
        let seed = outside.seed;
        let members = outside.changes.members(&initial_members);

        let stored = self.server_mut(id)?.stored.get_or_insert_default();
        let data = stored.data.clone().into_iter().collect();
        let promise = stored.promise;

        let mut program = Program::new(id, history, promise, members);
        program.context.seed = seed;
        program.context.starts = starts;
        program.clock = ProgramClock::new(self.now);

        program.inputs.push_back(Input::Start(Start {
            server: id,
            voters: if initial_members.contains(id) { initial_members.voters } else { Vec::new() },
            disk: data,
            election_timeout: self.settings.election_timeout(id),
            heartbeat: self.settings.heartbeat(id),
        }));
        Some(program)
    }

    /// Translates the input of a built-in server for a program, and runs the program.
    pub(crate) fn drive_program(&mut self, id: ServerId, input: Option<raft_core::Input>, trace: &mut Trace) {
        use raft_core::Input as RaftInput;
        match input {
            Some(RaftInput::Persisted(token)) => self.complete_program_write(id, token),
            Some(RaftInput::TimerFired(timer)) => return self.fire_program_timer(id, timer.into(), trace),
            Some(RaftInput::Propose(proposal, command)) => self.propose_to_program(id, proposal, command),
            Some(RaftInput::Read(read)) => {
                if let Some(request) = self.register_request(id, OpenRequest::Read(read)) {
                    self.add_input(id, Input::Read { id: request });
                }
            }
            Some(RaftInput::Compact(index, image)) => self.give_snapshot(id, index, image),
            _ => {}
        }
        self.run_program(id, trace);
    }

    fn add_input(&mut self, id: ServerId, input: Input) {
        if let Some(program) = self.program_mut(id) {
            program.inputs.push_back(input);
        }
    }

    /// Gives an input to a server.
    pub(crate) fn feed_program(&mut self, id: ServerId, input: Input, trace: &mut Trace) {
        self.add_input(id, input);
        self.run_program(id, trace);
    }

    /// A timer of a program fires.
    pub(crate) fn fire_program_timer(&mut self, id: ServerId, alarm: Alarm, trace: &mut Trace) {
        let now = self.now;
        let Some(timer) = self.program(id).map(|program| program.name(alarm)) else { return };
        let Some(outside) = &mut self.outside else { return };

        // Wake-ups cannot cause a storm: the program's clock already limits their rate.
        let is_wake = outside.extensions.clock && &*timer == WAKE;
        if !is_wake && outside.storms.count(now, id, Repeated::Timer(timer.clone())) {
            return self.fail_with_storm(id, Repeated::Timer(timer), "", trace);
        }

        self.feed_program(id, Input::Timer(timer), trace);
    }

    /// Stops the programs because of a *storm*: one of them repeats a message or a timer far too often.
    pub(super) fn fail_with_storm(&mut self, id: ServerId, action: Repeated, body: &str, trace: &mut Trace) {
        let last = self.program(id).and_then(|program| program.last.as_ref());
        self.fail(Problem::Storm(Storm::new(id, action, body, last)), trace);
    }

    /// Stores a request until the program answers it, and returns its new ID.
    pub(crate) fn register_request(&mut self, id: ServerId, open_request: OpenRequest) -> Option<u64> {
        let outside = self.outside.as_mut()?;
        outside.requests += 1;
        outside.storms.request();
        let request = outside.requests;
        self.program_mut(id)?.requests.insert(request, open_request);
        Some(request)
    }

    /// Gives a program a command as a text such as `C1#4 x=1`. The world keeps the real command under this text.
    fn propose_to_program(&mut self, id: ServerId, proposal: ProposalId, command: Command) {
        let Some(Request { client, serial, operation, .. }) = Request::decode(&command) else { return };
        let text: Arc<str> = match client {
            Some(client) => alloc::format!("{client}#{serial} {operation}").into(),
            None => operation.to_string().into(),
        };

        let hides_log = self.hides_log(id);
        if let Some(outside) = &mut self.outside {
            // Without a reported log, the commit latency is measured from the command's arrival.
            if hides_log {
                outside.arrivals.insert(text.clone(), self.now);
            }
            Arc::make_mut(&mut outside.commands).entry(text.clone()).or_insert(command);
        }

        if let Some(request) = self.register_request(id, OpenRequest::Command(proposal, text.clone())) {
            self.add_input(id, Input::Command { id: request, command: text });
        }
    }

    /// The operator wants other voters.
    pub(crate) fn ask_for_voters(&mut self, id: ServerId, voters: Vec<ServerId>, trace: &mut Trace) {
        if let Some(outside) = &mut self.outside {
            outside.majority.voters_change();
        }
        if let Some(request) = self.register_request(id, OpenRequest::Change) {
            self.feed_program(id, Input::Change { id: request, voters }, trace);
        }
    }

    /// Executes a program's queued effects and inputs until none is left, or it has to wait for its disk or an answer.
    pub(crate) fn run_program(&mut self, id: ServerId, trace: &mut Trace) {
        let now = self.now;
        while self.question().is_none() && self.problem().is_none() {
            let Some(Server { host: Host::Up(process), stored: Some(stored), pace, .. }) = self.server_mut(id) else {
                return;
            };
            let Participant::Program(program) = &mut process.node else { return };
            if program.is_writing() {
                return;
            }

            if let Some(effect) = program.effects.pop_front() {
                if let Err(problem) = self.execute_program_effect(id, effect, trace) {
                    self.fail(problem, trace);
                }
                continue;
            }

            if program.writes.is_empty() {
                make_report_durable(program, stored, &mut process.disk.durable);
            }

            // `ask_program` only queues the answer's effects, which the next iterations execute.
            let Some((input, context)) = program.next_input(now, *pace) else { return };
            let history = program.inputs_so_far.after(&input, context);
            self.ask_program(id, input, history, trace);
        }
    }

    /// Handles the recorded answer to an input, or stops with a question. `history` identifies all inputs of the
    /// program, up to this one.
    pub(super) fn ask_program(&mut self, id: ServerId, input: Input, history: History, trace: &mut Trace) {
        let context = self.program(id).map(|program| program.context).unwrap_or_default();
        let Some(outside) = &mut self.outside else { return };
        let Some(reply) = outside.answers.after(history) else {
            outside.question = Some(Question { server: id, input, inputs: history });
            outside.context = context;
            return;
        };

        let is_idle = matches!(&*reply, Ok(answer) if answer.effects.is_empty());
        // A program that polls its clock is not in an endless loop.
        let is_idle_wake_up = is_idle && context.extensions.is_wake(&input);
        if !is_idle_wake_up {
            outside.inputs += 1;
        }
        let is_endless = outside.inputs > MOST_INPUTS;

        let Some(program) = self.program_mut(id) else { return };
        program.inputs_so_far = history;
        let previous_input = program.last.replace(input.clone());
        if is_endless {
            let last = previous_input.as_ref().map_or_else(String::new, Input::in_words);
            return self.fail(Problem::Endless { inputs: MOST_INPUTS, server: id, last }, trace);
        }

        match &*reply {
            Err(fault) => self.fail(Problem::Program { server: id, fault: fault.clone() }, trace),
            Ok(answer) => {
                let checked = self.handle_report(id, &input, answer, trace);
                if let Err(problem) = checked.and_then(|()| self.set_wake_up(id, answer.wake)) {
                    self.fail(problem, trace);
                }
            }
        }
    }

    /// Stops the programs because of a mistake.
    fn fail(&mut self, problem: Problem, trace: &mut Trace) {
        let Some(outside) = self.outside.as_mut().filter(|outside| outside.problem.is_none()) else { return };
        let text = if outside.extensions.lab {
            in_lab_words(&problem, |term| outside.checks.leader_of(term))
        } else {
            problem.to_string()
        };
        outside.problem = Some(problem);

        // The further lines, such as a traceback, are too long for the event list.
        let sentence = text.lines().next().unwrap_or_default().trim_end_matches('.');
        let at = self.now;
        let found = Text::verbatim(sentence);
        // No step of the script has failed, so `step` is a placeholder.
        let failure = Failure { step: 0, action: None, at, what: text, text: found.clone(), found };
        self.record(&mut trace.recorder, || What::Fails(Box::new(failure)));
    }
}

/// Copies the reported term, vote and log to the disk. Without an unfinished write, the term and vote behind the last
/// message must survive a crash.
fn make_report_durable(program: &Program, stored: &mut ProgramDisk, disk: &mut Durable) {
    stored.promise = program.announced;
    disk.state = HardState { term: program.promise.term, voted_for: program.promise.vote };

    let is_same_log = disk.log.base() == program.log.base() && disk.log.last() == program.log.last();
    if !is_same_log {
        disk.log.clone_from(&program.log);
    }
}
