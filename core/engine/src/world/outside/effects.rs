//! The effects of *programs*, the user's own Raft servers: messages, timers, disk writes, applied commands and answers
//! to clients. A program can be wrong, so an effect can fail with a [`Problem`], which stops all programs.

use alloc::string::{String, ToString};
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{
    Answer, Command, HardState, Image, Index, Payload, Position, ProposalId, ReadAnswer, RoleName, ServerId, Snapshot,
    Term, Timer, Token, Write,
};
use raft_sim_scenario::MessageKind;
use raft_sim_scenario::programs::contract::{Effect, Fault, Feature, Input, kind as kind_of, quoted_kind};
use raft_sim_scenario::programs::extensions::ELECTION;

use super::Outside;
use crate::programs::checks::{Problem, Unchecked};
use crate::programs::storm::Repeated;
use crate::world::World;
use crate::world::event_log::{Trace, What};
use crate::world::kv_store::Request;
use crate::world::network::{Parcel, Place, Reply};
use crate::world::node_host::{Alarm, Host, Server, Waiting};
use crate::world::participant::{OpenRequest, Program, ProgramDisk, Writing};
use crate::world::proposals::AttemptId;
use crate::world::standing::Standing;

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
                let token = Token(program.written);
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
            let text = alloc::format!("The program sends a message to server {}. {}", to.0, others);
            return Err(Problem::Program { server: id, fault: Fault { kind: "unknown receiver", text } });
        }

        // A *storm* is a message that a program repeats far too often.
        if let Some(outside) = &mut self.outside {
            let is_storm = outside.storms.count(self.now, id, Repeated::Messages(to));
            if is_storm {
                self.fail_with_storm(id, Repeated::Messages(to), &body, trace);
                return Ok(());
            }
        }

        let kind = kind.unwrap_or_else(|| MessageKind::like(&kind_of(&body)));
        self.send(Place::Server(id), Place::Server(to), Parcel::from_program(kind, body));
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

    /// Checks that a program may apply a command, applies it to the server's store, and replies to the waiting client.
    fn apply_command(
        &mut self,
        id: ServerId,
        index: Index,
        command: &Arc<str>,
        trace: &mut Trace,
    ) -> Result<(), Problem> {
        let skipped_snapshot = self.unrestored(id).filter(|saved| index > *saved);
        let Some(outside) = &mut self.outside else { return Ok(()) };
        let server = self.servers.iter_mut().find(|server| server.id == id);
        let Some(process) = server.and_then(Server::process_mut) else { return Ok(()) };

        let Some(encoded) = outside.commands.get(command).cloned() else {
            return Err(Problem::UnknownCommand { server: id, command: command.clone() });
        };
        if let Some(snapshot) = skipped_snapshot {
            return Err(Problem::NotRestored { server: id, snapshot });
        }

        let before = Standing::of(&process.node);
        let Some(program) = process.node.program_mut() else { return Ok(()) };
        let Some(request) = Request::decode(&encoded) else { return Ok(()) };
        outside.check_apply(id, program, index, command)?;
        let position = outside.learn_entry(program, index, encoded);
        let proposals = program.take_proposals(command);

        let applied = process.store.apply(index, &request);
        let first = process.applied.next();
        process.applied = index;

        let after = Standing::of(&process.node);
        let is_first_to_apply = index > outside.committed;
        outside.committed = outside.committed.max(index);
        let arrival = outside.arrivals.remove(command);
        self.measure(id, before, after, None);
        if is_first_to_apply {
            if let Some(arrival) = arrival {
                self.measure_commit_since(arrival);
            }
            self.count_commit(position.term, Some(&request));
        }

        // A program does not say where it appends a command, so the client's index is known only now.
        for proposal in proposals {
            self.handle_proposal_answer(id, proposal, Answer::Appended(position));
        }
        self.track_expiry(id, index, &request.operation, &applied);

        let waiting = self.process_mut(id).and_then(|process| process.waiting.remove(&index));
        if let Some(Waiting { client, serial, tries, .. }) = waiting {
            self.reply(id, client, serial, tries, Reply::Outcome(applied.outcome));
        }

        self.record(&mut trace.recorder, || What::Applied { server: id, first: first.min(index), last: index });
        if let Some(raft_core::Input::Compact(index, image)) = self.due_snapshot(id, index) {
            self.give_snapshot(id, index, image);
        }
        Ok(())
    }

    /// Adds the likely cause to the problem that a server applied an entry that is not committed.
    fn with_cause(&self, id: ServerId, mut problem: Problem) -> Problem {
        if let Problem::NotCommitted { index, term, cause, .. } = &mut problem {
            *cause = self.unchecked_message(id, Position { term: *term, index: *index });
        }
        problem
    }

    /// Returns the message after which a server applied `entry`, if its sender has the same term and lacks the entry.
    fn unchecked_message(&self, id: ServerId, entry: Position) -> Option<Unchecked> {
        let program = self.program(id)?;
        let Some(Input::Message { from, body }) = &program.last else { return None };
        let sender = &self.program(*from)?.report;
        let sender_log = sender.log.as_ref()?;

        // An entry before the start of the sender's log may be in its snapshot.
        let theirs = sender_log.term(entry.index);
        let sender_lacks_entry = entry.index >= sender_log.first && theirs != Some(entry.term);
        if sender.term != program.report.term || !sender_lacks_entry {
            return None;
        }

        let message = quoted_kind(body);
        match (sender.role, program.report.role) {
            (Some(RoleName::Leader), _) => Some(Unchecked::OfLeader { leader: *from, message, theirs }),
            (_, Some(RoleName::Leader)) => Some(Unchecked::OfFollower { from: *from, message }),
            _ => None,
        }
    }

    /// Gives a program a snapshot of its state machine, as a text such as `x=1 y=2 C1#4`. The world keeps the real
    /// `image`, and finds it by this text when a program restores the snapshot.
    pub(super) fn give_snapshot(&mut self, id: ServerId, index: Index, image: Image) {
        let Some(process) = self.process_mut(id) else { return };
        let values = process.store.iter().map(|(key, value)| alloc::format!("{key}={value}"));
        let sessions = process.store.sessions().map(|(client, serial, _)| alloc::format!("{client}#{serial}"));
        let data: Arc<str> = values.chain(sessions).collect::<Vec<_>>().join(" ").into();

        let Some(program) = process.node.program_mut().filter(|program| program.supports.contains(&Feature::Snapshot))
        else {
            return;
        };
        program.saved = index;
        program.inputs.push_back(Input::Snapshot { index, data: data.clone() });
        let progress = program.progress;

        if let Some(server) = self.server_mut(id) {
            server.stored.get_or_insert_default().saved = index;
        }
        if let Some(outside) = &mut self.outside {
            Arc::make_mut(&mut outside.snapshots).insert((index, data), (image, progress));
        }
    }

    fn restore_program(&mut self, id: ServerId, index: Index, data: Arc<str>) -> Result<(), Problem> {
        let known = self.outside.as_ref().and_then(|outside| outside.snapshots.get(&(index, data)).cloned());
        let Some((image, progress)) = known else { return Err(Problem::UnknownSnapshot { server: id, index }) };

        let Some(program) = self.program_mut(id) else { return Ok(()) };
        let applied = program.progress.index;
        if index < applied {
            return Err(Problem::RestoredOld { server: id, index, applied });
        }

        // A snapshot that the program has not seen yet is older.
        program.inputs.retain(|input| !matches!(input, Input::Snapshot { .. }));
        program.progress = progress;
        program.saved = index;

        let last = Position { term: program.log.term(index).unwrap_or_default(), index };
        let membership = program.members.clone();
        self.restore(id, &Snapshot { last, membership, image });
        if let Some(server) = self.server_mut(id) {
            server.stored.get_or_insert_default().saved = index;
        }
        Ok(())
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

impl Outside {
    /// Checks that a command is committed and agrees with those that were applied before, and advances the program's
    /// applied index.
    fn check_apply(
        &mut self,
        id: ServerId,
        program: &mut Program,
        index: Index,
        command: &Arc<str>,
    ) -> Result<(), Problem> {
        let committed = self.majority.apply(id, &program.report, index);
        match self.checks.apply(id, &mut program.progress, index, command) {
            // Applying an uncommitted entry is the cause of differing commands, so it is reported instead of them.
            Ok(()) | Err(Problem::AppliedDifferently { .. }) if committed.is_err() => committed,
            applied => applied,
        }
    }

    /// Stores the content of an applied entry. Returns its position, with term 0 if the program has not reported it.
    fn learn_entry(&mut self, program: &mut Program, index: Index, command: Command) -> Position {
        let payload = Payload::Command(command);
        program.learn(index, &payload);

        let position = Position { term: program.log.term(index).unwrap_or_default(), index };
        if position.term > Term(0) {
            Arc::make_mut(&mut self.entries).insert(position, payload);
        }
        position
    }
}

impl Program {
    /// Closes the open requests for a command, and returns their proposals.
    fn take_proposals(&mut self, command: &Arc<str>) -> Vec<ProposalId> {
        let is_this_command =
            |request: &OpenRequest| matches!(request, OpenRequest::Command(_, text) if text == command);

        let mut proposals = Vec::new();
        for (_, request) in self.requests.extract_if(.., |_, request| is_this_command(request)) {
            if let OpenRequest::Command(proposal, _) = request {
                proposals.push(proposal);
            }
        }
        proposals
    }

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
