//! The answers of the programs: their reports, and the decisions that these show.

use alloc::collections::BTreeMap;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{Cause, Command, Index, Membership, Note, Payload, Position, RoleName, ServerId, StepDown};
use raft_sim_scenario::programs::contract::{Effect, Input, Terms};
use raft_sim_scenario::programs::extensions::ExtendedAnswer;

use crate::programs::checks::Problem;
use crate::world::World;
use crate::world::event_log::{Trace, What};
use crate::world::node_host::{Host, Server};
use crate::world::participant::{Participant, Program};
use crate::world::standing::Standing;

impl World {
    /// Checks what a program reports, and remembers it.
    pub(super) fn handle_report(
        &mut self,
        id: ServerId,
        input: &Input,
        extended: &ExtendedAnswer,
        trace: &mut Trace,
    ) -> Result<(), Problem> {
        let answer = &extended.answer;
        let index = self.servers.iter().position(|server| server.id == id);
        let (Some(outside), Some(Server { host: Host::Up(process), stored: Some(stored), .. })) =
            (&mut self.outside, index.map(|index| &mut self.servers[index]))
        else {
            return Ok(());
        };
        let before = Standing::of(&process.node);
        let Participant::Program(program) = &mut process.node else { return Ok(()) };
        if matches!(input, Input::Start(_)) {
            program.supports.clone_from(&answer.supports);
            (program.context.extensions, outside.extensions) = (extended.extensions, extended.extensions);
        }
        if let Some(fields) = outside.fields.get_mut(&id).filter(|_| matches!(input, Input::Start(_))) {
            Arc::make_mut(fields).restart(self.now);
        }
        if !extended.fields.is_empty() {
            Arc::make_mut(outside.fields.entry(id).or_default()).update(self.now, extended);
        }
        program.effects.extend(answer.effects.iter().cloned());
        let promised = program.promise;
        let checked = outside.checks.report(id, &mut program.promise, &program.report, &answer.report);
        let is_same_log = answer.report.log.is_none() || answer.report.log == program.report.log;
        program.report.update(&answer.report);
        let checked = checked
            .and_then(|()| outside.majority.report(id, &answer.report, &program.report))
            .and_then(|()| outside.elections.check(id, input, answer, promised, &program.report));
        let (applied, last) = (program.progress.index, answer.report.log.as_ref().map(Terms::last));
        let lacks_first =
            stored.saved > Index(0) && answer.report.log.as_ref().is_some_and(|log| log.first == Index(1));
        let checked = match last.filter(|last| *last < applied) {
            // The report lacks the start of the log, so all other checks of the log are wrong.
            Some(last) if lacks_first => Err(Problem::RemovedApplied { server: id, last, applied, lacks_first }),
            Some(last) => checked.and(Err(Problem::RemovedApplied { server: id, last, applied, lacks_first })),
            None => checked,
        };
        let mut notes = Vec::new();
        if let Some(log) = answer.report.log.as_ref().filter(|_| !is_same_log) {
            notes.extend(follow_log(program, input, log, &outside.commands, &mut outside.entries));
        }
        if matches!(input, Input::Start(_)) {
            // These entries come from the disk.
            notes.clear();
        }
        let after = Standing::of(&process.node);
        let from = match input {
            Input::Message { from, .. } => Some(*from),
            _ => None,
        };
        let has_heard = after.term > before.term && from.is_some();
        if before.role == RoleName::Leader && after.role != RoleName::Leader && !has_heard {
            self.record(&mut trace.recorder, || What::GivesUp(id));
        }
        let changes =
            self.infer_decisions(id, from, promised.vote.filter(|_| promised.term == after.term), (before, after));
        // The log lines of each heartbeat would bury the story.
        let is_routine =
            |effect: &Effect| matches!(effect, Effect::Send { .. } | Effect::SetTimer { .. } | Effect::StopTimer(_));
        let matters =
            before != after || !changes.is_empty() || checked.is_err() || !answer.effects.iter().all(is_routine);
        for note in changes.into_iter().chain(notes) {
            self.record(&mut trace.recorder, || What::Decided(id, note));
        }
        for text in extended.printed.iter().filter(|_| matters).chain(&answer.note) {
            self.record(&mut trace.recorder, || What::Notes(id, text.clone()));
        }
        let after = self.server(id).and_then(Server::process).map_or(after, |process| Standing::of(&process.node));
        self.measure(id, before, after, from);
        checked
    }

    /// Returns the decisions that a report shows.
    fn infer_decisions(
        &mut self,
        id: ServerId,
        from: Option<ServerId>,
        vote: Option<ServerId>,
        (before, after): (Standing, Standing),
    ) -> Vec<Note> {
        let sender = from.and_then(|from| self.program(from));
        let leads = sender.is_some_and(|sender| {
            sender.report.role == Some(RoleName::Leader) && sender.report.term == Some(after.term)
        });
        let votes = sender.is_some_and(|sender| sender.promise.vote == Some(id) && sender.promise.term == after.term);
        let end_of = |id: ServerId| self.program(id).map(|program| program.log.last()).unwrap_or_default();
        let is_new = after.term > before.term;
        let mut notes = Vec::new();
        let now = self.program(id).and_then(|program| program.report.vote.flatten());
        let stood = matches!(after.role, RoleName::Candidate) && (is_new || before.role != RoleName::Candidate);
        if is_new && after.role == RoleName::Follower {
            match from {
                Some(from) if before.role != RoleName::Follower => notes.push(Note::StepsDown {
                    reason: StepDown::HigherTerm { term: after.term, from },
                    led: before.role == RoleName::Leader,
                }),
                Some(from) => notes.push(Note::AdoptsTerm { term: after.term, from }),
                None => {}
            }
        }
        if stood || after.role == RoleName::Leader && is_new {
            notes.push(Note::Campaigns { term: after.term, cause: Cause::Timeout });
        }
        if let Some(to) = now.filter(|to| *to != id && vote.is_none()) {
            notes.push(Note::GrantsVote { to, theirs: end_of(to), ours: end_of(id) });
        }
        let is_leader = after.role == RoleName::Leader && (is_new || before.role != RoleName::Leader);
        let follows = after.role == RoleName::Follower && leads;
        let Some(program) = self.program_mut(id) else { return notes };
        if is_new || stood {
            program.votes.clear();
            program.leader = None;
            program.votes.extend(now.filter(|to| *to == id));
        }
        if let Some(from) = from.filter(|from| votes && !program.votes.contains(from)) {
            program.votes.push(from);
        }
        if is_leader {
            notes.push(Note::Leads { term: after.term, votes: program.votes.clone() });
        }
        if let Some(leader) = from.filter(|from| follows && program.leader != Some(*from)) {
            program.leader = Some(leader);
            notes.push(Note::Follows { leader, term: after.term });
        }
        notes
    }
}

/// Follows a reported log, and returns the changes.
fn follow_log(
    program: &mut Program,
    input: &Input,
    log: &Terms,
    commands: &BTreeMap<Arc<str>, Command>,
    entries: &mut Arc<BTreeMap<Position, Payload>>,
) -> Vec<Note> {
    // The answer to a request shows the content of the entry that it adds.
    let added = log.end().filter(|end| end.index == program.log.last_index().next());
    let content = match input {
        Input::Command { command, .. } => commands.get(command).map(|command| Payload::Command(command.clone())),
        Input::Change { voters, .. } => Some(Payload::Membership(Arc::new(Membership::of(voters.iter().copied())))),
        _ => None,
    };
    if let Some((at, content)) = added.zip(content) {
        Arc::make_mut(entries).entry(at).or_insert(content);
    }
    let (new, removed) = program.follow(log, |at| entries.get(&at).cloned().unwrap_or(Payload::Noop));
    let leads = program.report.role == Some(RoleName::Leader);
    let mut notes = Vec::new();
    if let Some((from, last)) = removed {
        let theirs = program.log.term(from.index).unwrap_or_default();
        notes.push(Note::Truncates { from, last, theirs });
    }
    let (first, last) = new.into_inner();
    match program.log.entry(last).map(|entry| &entry.payload) {
        _ if first > last => {}
        Some(Payload::Command(_)) if leads => notes.push(Note::AppendsCommand { at: program.log.last() }),
        Some(Payload::Noop) if leads => notes.push(Note::AppendsNoop { at: program.log.last() }),
        _ if leads => {}
        _ => notes.push(Note::Stores { first, last }),
    }
    notes
}
