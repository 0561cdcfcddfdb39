//! The effects of *programs*, the user's own Raft servers: messages, timers, disk writes and answers to clients. A
//! program can be wrong, so an effect can fail with a [`Problem`], which stops all programs.
//!
//! The effects that apply a command or restore a snapshot are in `state_machine.rs`.

use alloc::string::{String, ToString};
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{Answer, HardState, Index, ReadAnswer, ServerId, Timer, Token, Write};
use raft_sim_scenario::MessageKind;
use raft_sim_scenario::programs::contract::{Effect, Fault, Input, kind as kind_of};
use raft_sim_scenario::programs::extensions::ELECTION;

use crate::programs::checks::Problem;
use crate::programs::storm::Repeated;
use crate::world::World;
use crate::world::event_log::Trace;
use crate::world::network::{Parcel, Place};
use crate::world::node_host::{Alarm, Host, Server};
use crate::world::participant::{OpenRequest, Program, ProgramDisk, Writing};
use crate::world::proposals::AttemptId;

impl World {
    pub(super) fn execute_program_effect(
        &mut self,
        id: ServerId,
        effect: Effect,
        trace: &mut Trace,
    ) -> Result<(), Problem> {
        match effect {
            Effect::Send { to, kind, body } => self.send_program_message(id, to, kind, body, trace)?,
            Effect::SetTimer { timer, after } => {
                let alarm = self.stop_timer(id, &timer);
                self.arm(id, alarm, &after);
            }
            Effect::StopTimer(timer) => _ = self.stop_timer(id, &timer),
            Effect::Write { id: number, data } => {
                let Some(program) = self.program_mut(id) else { return Ok(()) };
                program.written += 1;
                program.promise_at_write = program.promise;
                let token = Token(program.written);
                // With a `number`, the program continues and later gets `Input::Written`. Without one, it waits.
                program.writes.push_back(Writing { token, id: number, data });

                // The data stays in `program.writes`. A write of the term and vote gives it the timing of the disk.
                let state = HardState { term: program.promise.term, voted_for: program.promise.vote };
                if let Some(token) = self.persist(id, token, Write::State(state), &mut trace.recorder) {
                    self.complete_program_write(id, token);
                }
            }
            Effect::Apply { index, command } => {
                self.apply_command(id, index, &command, trace).map_err(|problem| self.with_cause(id, problem))?;
            }
            Effect::Restore { index, data } => self.restore_program(id, index, data)?,
            Effect::Answer(request) => self.answer_request(id, request, trace)?,
            Effect::Reject { id: request, leader } => self.reject_request(id, request, leader),
        }
        Ok(())
    }

    fn send_program_message(
        &mut self,
        id: ServerId,
        to: ServerId,
        kind: Option<MessageKind>,
        body: Arc<str>,
        trace: &mut Trace,
    ) -> Result<(), Problem> {
        if to == id || self.server(to).is_none() {
            let others = self.describe_other_servers(id);
            let rule = if to == id { "A server sends itself no message. " } else { "" };
            let text = alloc::format!("The program sends a message to server {}. {rule}{others}", to.0);
            return Err(Problem::Program { server: id, fault: Fault { kind: "unknown receiver", text } });
        }

        if let Some(program) = self.program_mut(id) {
            // A message that has waited for a write can be older than the program's term.
            let has_waited = matches!(program.last, Some(Input::Written(_)));
            program.announced = if has_waited { program.promise_at_write } else { program.promise };
        }

        // In a *storm*, a program sends far too many messages to one server, whatever their content.
        if let Some(outside) = &mut self.outside {
            let is_storm = outside.storms.count(self.now, id, Repeated::Messages(to));
            if is_storm {
                self.fail_with_storm(id, Repeated::Messages(to), &body, trace);
                return Ok(());
            }
        }

        let kind = kind.unwrap_or_else(|| MessageKind::like(&kind_of(&body)));
        self.send(Place::Server(id), Place::Server(to), Parcel::Program { kind, body });
        Ok(())
    }

    fn describe_other_servers(&self, id: ServerId) -> String {
        let others = self.servers.iter().filter(|server| server.id != id).map(|server| server.id.0.to_string());
        alloc::format!("The other servers are {}.", others.collect::<Vec<_>>().join(", "))
    }

    /// Stops a timer, even if it has fired while the server was busy, and returns its ID.
    pub(super) fn stop_timer(&mut self, id: ServerId, timer: &Arc<str>) -> Alarm {
        let Some(program) = self.program_mut(id) else { return Alarm::from(Timer::Election) };

        program.inputs.retain(|input| !matches!(input, Input::Timer(name) if name == timer));
        let alarm = program.alarm(timer);
        self.disarm(id, alarm);
        alarm
    }

    /// A write of a program is on disk, and so is every write before it.
    pub(super) fn complete_program_write(&mut self, id: ServerId, token: Token) {
        let Some(Server { host: Host::Up(process) | Host::Paused(process, _), stored, .. }) = self.server_mut(id)
        else {
            return;
        };
        if let Some(program) = process.node.program_mut() {
            program.finish_writes(stored.get_or_insert_default(), |write| write.token <= token);
        }
    }

    /// A program answers a read, or says that a change is committed.
    fn answer_request(&mut self, id: ServerId, request: u64, trace: &mut Trace) -> Result<(), Problem> {
        let unrestored = self.unrestored(id);
        let Some(open_request) = self.program_mut(id).and_then(|program| program.requests.remove(&request)) else {
            return Ok(());
        };

        match open_request {
            OpenRequest::Read(read) => {
                if let Some(snapshot) = unrestored {
                    return Err(Problem::NotRestored { server: id, snapshot });
                }
                // The program has decided that the read is safe now, so it waits for no index.
                self.handle_read_answer(id, read, ReadAnswer::At(Index(0)));
            }
            OpenRequest::Change => self.change_done(trace),
            OpenRequest::Command(..) => {
                let text = alloc::format!(
                    "The program answers request {request}, which is a command. A client gets the answer to a command \
                     when the server applies it: use \"answer\" only for \"read\" and \"change\"."
                );
                return Err(Problem::Program { server: id, fault: Fault { kind: "answer to a command", text } });
            }
        }
        Ok(())
    }

    fn reject_request(&mut self, id: ServerId, request: u64, leader: Option<ServerId>) {
        let Some(program) = self.program_mut(id) else { return };
        // A command that the program declines later can be in its log, and take effect.
        let is_late = !matches!(program.last, Some(Input::Command { id: last, .. }) if last == request);

        match program.requests.remove(&request) {
            Some(OpenRequest::Command(proposal, _)) => {
                if is_late && let Some(AttemptId { client, serial, .. }) = AttemptId::unpack(proposal) {
                    self.may_arrive_later(client, serial);
                }
                self.handle_proposal_answer(id, proposal, Answer::NotLeader(leader));
            }
            Some(OpenRequest::Read(read)) => self.handle_read_answer(id, read, ReadAnswer::NotLeader(leader)),
            Some(OpenRequest::Change) => self.change_declined(leader),
            None => {}
        }
    }
}

impl Program {
    /// Returns the ID of the timer with this name. An unknown name gets a new ID.
    fn alarm(&mut self, name: &Arc<str>) -> Alarm {
        if let Some(timer) = [Timer::Election, Timer::Heartbeat].into_iter().find(|timer| name_of(*timer) == &**name) {
            return timer.into();
        }
        if let Some(slot) = self.timers.iter().position(|known| known == name) {
            return Alarm::custom(slot);
        }

        self.timers.push(name.clone());
        Alarm::custom(self.timers.len() - 1)
    }

    pub(super) fn name(&self, alarm: Alarm) -> Arc<str> {
        match alarm.timer() {
            Ok(timer) => name_of(timer).into(),
            Err(slot) => self.timers.get(slot).cloned().unwrap_or_default(),
        }
    }

    /// Finishes the first writes for which the condition holds.
    pub(crate) fn finish_writes(&mut self, stored: &mut ProgramDisk, is_done: impl Fn(&Writing) -> bool) {
        while let Some(write) = self.writes.pop_front_if(|write| is_done(write)) {
            for (key, value) in write.data {
                match value {
                    Some(value) => stored.data.insert(key, value),
                    None => stored.data.remove(&key),
                };
            }
            self.inputs.extend(write.id.map(Input::Written));
        }
    }
}

/// Returns the name of a timer in the protocol with programs.
fn name_of(timer: Timer) -> &'static str {
    match timer {
        Timer::Election => ELECTION,
        Timer::Heartbeat => "heartbeat",
        _ => "",
    }
}
