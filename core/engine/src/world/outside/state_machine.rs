//! The key-value store of a *program*, a user's own Raft server.
//!
//! The world owns the store, and a program sees commands and snapshots only as texts. When it applies or restores such
//! a text, the world looks up the real data in [`Outside`], checks that Raft allows the step, and changes the store.

use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{Answer, Command, Image, Index, Payload, Position, ProposalId, RoleName, ServerId, Snapshot, Term};
use raft_sim_scenario::programs::contract::{Feature, Input, quoted_kind};

use super::Outside;
use crate::programs::checks::{Problem, Unchecked};
use crate::world::World;
use crate::world::event_log::{Trace, What};
use crate::world::kv_store::Request;
use crate::world::load::serial_of;
use crate::world::network::Reply;
use crate::world::node_host::{Server, Waiting};
use crate::world::participant::{OpenRequest, Program};
use crate::world::server_summary::ServerSummary;

impl World {
    /// Checks that a program may apply a command, applies it to the server's store, and replies to the waiting client.
    pub(super) fn apply_command(
        &mut self,
        id: ServerId,
        index: Index,
        command: &Arc<str>,
        trace: &mut Trace,
    ) -> Result<(), Problem> {
        // After a restart, a program must restore its snapshot before it applies a later entry.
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

        let before = ServerSummary::of(&process.node);
        let Some(program) = process.node.program_mut() else { return Ok(()) };
        let Some(request) = Request::decode(&encoded) else { return Ok(()) };
        outside.check_apply(id, program, index, command)?;
        let position = outside.learn_entry(program, index, encoded);
        let proposals = program.take_proposals(command);

        let applied = process.store.apply(index, &request);
        // Programs apply only commands, so the record below also covers the no-ops and configurations before this one.
        let first = process.applied.next();
        process.applied = index;

        let after = ServerSummary::of(&process.node);
        self.measure(id, before, after, None);
        let is_known_commit = index <= self.committed();
        self.track_commit(position, command, &request);

        // A program does not say where it appends a command, so the client's index is known only now.
        for proposal in proposals {
            self.handle_proposal_answer(id, proposal, Answer::Appended(position));
        }
        self.track_expiry(id, index, &request.operation, &applied, is_known_commit);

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

    /// Counts an entry as committed when the first server applies it, because programs report no commit index.
    fn track_commit(&mut self, entry: Position, command: &Arc<str>, request: &Request) {
        let Some(outside) = &mut self.outside else { return };
        let arrival = outside.arrivals.remove(command);
        if entry.index <= outside.committed {
            return;
        }

        outside.committed = entry.index;
        if let Some(arrival) = arrival {
            self.measure_commit_since(arrival);
        }
        self.count_commit(entry, serial_of(request));
    }

    /// Adds the likely cause to the problem that a server applied an entry that is not committed.
    pub(super) fn with_cause(&self, id: ServerId, mut problem: Problem) -> Problem {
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

    pub(super) fn restore_program(&mut self, id: ServerId, index: Index, data: Arc<str>) -> Result<(), Problem> {
        let known = self.outside.as_ref().and_then(|outside| outside.snapshots.get(&(index, data)).cloned());
        let Some((image, progress)) = known else { return Err(Problem::UnknownSnapshot { server: id, index }) };

        let Some(program) = self.program_mut(id) else { return Ok(()) };
        let applied = program.progress.index;
        if index < applied {
            return Err(Problem::RestoredOld { server: id, index, applied });
        }

        // Snapshots that still wait in the input queue are no newer than the restored one, so they are dropped.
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
}
