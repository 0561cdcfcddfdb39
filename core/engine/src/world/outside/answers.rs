//! The answers of *programs*, the user's own Raft servers.
//!
//! A program answers each input with effects and a *report* of its role, term, vote and log. Unlike a built-in server,
//! it does not explain its decisions, so this module infers the [`Note`]s for the event list from successive reports.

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
use crate::world::participant::{LogChange, Participant, Program};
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
        let Some(outside) = &mut self.outside else { return Ok(()) };
        let server = self.servers.iter_mut().find(|server| server.id == id);
        let Some(Server { host: Host::Up(process), stored: Some(stored), .. }) = server else { return Ok(()) };
        let before = Standing::of(&process.node);
        let Participant::Program(program) = &mut process.node else { return Ok(()) };
        if matches!(input, Input::Start(_)) {
            program.supports.clone_from(&answer.supports);
            program.context.extensions = extended.extensions;
            outside.extensions = extended.extensions;
            if let Some(fields) = outside.fields.get_mut(&id) {
                Arc::make_mut(fields).restart(self.now);
            }
        }
        if !extended.fields.is_empty() {
            Arc::make_mut(outside.fields.entry(id).or_default()).update(self.now, extended);
        }
        program.effects.extend(answer.effects.iter().cloned());
        // The term and vote before this report. A failed check is returned only at the end, so that the event list
        // still shows what the program did.
        let promised = program.promise;
        let checked = outside.checks.report(id, &mut program.promise, &program.report, &answer.report);
        let is_same_log = answer.report.log.is_none() || answer.report.log == program.report.log;
        program.report.update(&answer.report);
        let checked = checked
            .and_then(|()| outside.majority.report(id, &answer.report, &program.report))
            .and_then(|()| outside.elections.check(id, input, answer, promised, &program.report));
        let applied = program.progress.index;
        let last = answer.report.log.as_ref().map(Terms::last);
        let lacks_first =
            stored.saved > Index(0) && answer.report.log.as_ref().is_some_and(|log| log.first == Index(1));
        let checked = match last.filter(|last| *last < applied) {
            // The report lacks the start of the log, so all other checks of the log are wrong.
            Some(last) if lacks_first => Err(Problem::RemovedApplied { server: id, last, applied, lacks_first }),
            Some(last) => checked.and(Err(Problem::RemovedApplied { server: id, last, applied, lacks_first })),
            None => checked,
        };
        let mut notes = Vec::new();
        if !is_same_log && let Some(log) = &answer.report.log {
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
        let saw_higher_term = after.term > before.term && from.is_some();
        if before.role == RoleName::Leader && after.role != RoleName::Leader && !saw_higher_term {
            self.record(&mut trace.recorder, || What::GivesUp(id));
        }
        let earlier_vote = if promised.term == after.term { promised.vote } else { None };
        let changes = self.infer_decisions(id, from, earlier_vote, before, after);
        // The log lines of each heartbeat would bury the event list.
        let is_routine =
            |effect: &Effect| matches!(effect, Effect::Send { .. } | Effect::SetTimer { .. } | Effect::StopTimer(_));
        let matters =
            before != after || !changes.is_empty() || checked.is_err() || !answer.effects.iter().all(is_routine);
        for note in changes.into_iter().chain(notes) {
            self.record(&mut trace.recorder, || What::Decided(id, note));
        }
        let printed = if matters { &extended.printed[..] } else { &[] };
        for text in printed.iter().chain(&answer.note) {
            self.record(&mut trace.recorder, || What::Notes(id, text.clone()));
        }
        let after = self.server(id).and_then(Server::process).map_or(after, |process| Standing::of(&process.node));
        self.measure(id, before, after, from);
        checked
    }

    /// Returns the decisions that a report shows, and updates the program's known votes and leader. `from` is the
    /// sender if the input was a message, and `earlier_vote` is the vote that the program had already cast in its
    /// current term.
    fn infer_decisions(
        &mut self,
        id: ServerId,
        from: Option<ServerId>,
        earlier_vote: Option<ServerId>,
        before: Standing,
        after: Standing,
    ) -> Vec<Note> {
        let sender = from.and_then(|from| self.program(from));
        // The format of a message is the program's own, so the sender's state stands in for its content.
        let sender_leads = sender.is_some_and(|sender| {
            sender.report.role == Some(RoleName::Leader) && sender.report.term == Some(after.term)
        });
        let has_senders_vote =
            sender.is_some_and(|sender| sender.promise.vote == Some(id) && sender.promise.term == after.term);
        let end_of = |id: ServerId| self.program(id).map(|program| program.log.last()).unwrap_or_default();
        let is_new_term = after.term > before.term;
        let became = |role| after.role == role && (is_new_term || before.role != role);
        let vote = self.program(id).and_then(|program| program.report.vote.flatten());
        let mut notes = Vec::new();
        if is_new_term && after.role == RoleName::Follower {
            match from {
                Some(from) if before.role != RoleName::Follower => notes.push(Note::StepsDown {
                    reason: StepDown::HigherTerm { term: after.term, from },
                    led: before.role == RoleName::Leader,
                }),
                Some(from) => notes.push(Note::AdoptsTerm { term: after.term, from }),
                None => {}
            }
        }
        // A single voter wins at once, and never reports that it is a candidate.
        let won_at_once = after.role == RoleName::Leader && is_new_term;
        if became(RoleName::Candidate) || won_at_once {
            notes.push(Note::Campaigns { term: after.term, cause: Cause::Timeout });
        }
        if let Some(to) = vote
            && to != id
            && earlier_vote.is_none()
        {
            notes.push(Note::GrantsVote { to, theirs: end_of(to), ours: end_of(id) });
        }
        let follows = after.role == RoleName::Follower && sender_leads;
        let Some(program) = self.program_mut(id) else { return notes };
        if is_new_term || became(RoleName::Candidate) {
            program.votes.clear();
            program.leader = None;
            if vote == Some(id) {
                program.votes.push(id);
            }
        }
        if let Some(from) = from
            && has_senders_vote
            && !program.votes.contains(&from)
        {
            program.votes.push(from);
        }
        if became(RoleName::Leader) {
            notes.push(Note::Leads { term: after.term, votes: program.votes.clone() });
        }
        if let Some(leader) = from
            && follows
            && program.leader != Some(leader)
        {
            program.leader = Some(leader);
            notes.push(Note::Follows { leader, term: after.term });
        }
        notes
    }
}

/// Updates the world's copy of a program's log, and returns the changes. A report has only the terms of the entries, so
/// `entries` collects the contents that are known.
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
    let LogChange { appended, removed } = program.follow(log, |at| entries.get(&at).cloned().unwrap_or(Payload::Noop));
    let leads = program.report.role == Some(RoleName::Leader);
    let mut notes = Vec::new();
    if let Some((from, last)) = removed {
        let theirs = program.log.term(from.index).unwrap_or_default();
        notes.push(Note::Truncates { from, last, theirs });
    }
    let (first, last) = appended.into_inner();
    if first > last {
        return notes;
    }
    match program.log.entry(last).map(|entry| &entry.payload) {
        Some(Payload::Command(_)) if leads => notes.push(Note::AppendsCommand { at: program.log.last() }),
        Some(Payload::Noop) if leads => notes.push(Note::AppendsNoop { at: program.log.last() }),
        _ if leads => {}
        _ => notes.push(Note::Stores { first, last }),
    }
    notes
}
