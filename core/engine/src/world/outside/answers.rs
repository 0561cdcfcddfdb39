//! The answers of *programs*, the user's own Raft servers.
//!
//! A program answers each input with effects and a *report* of its role, term, vote and log. Unlike a built-in server,
//! it does not explain its decisions, so this module infers the [`Note`]s for the event list from successive reports.
//!
//! A program's [`Promise`] is the term and vote that it reported last. An omitted field keeps its value.

use alloc::collections::BTreeMap;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{Cause, Command, Index, Membership, Note, Payload, Position, RoleName, ServerId, StepDown, Time};
use raft_sim_scenario::programs::contract::{Answer, Effect, Input, Report, Terms};

use super::Outside;
use crate::programs::checks::{Problem, Promise};
use crate::world::World;
use crate::world::event_log::{Trace, What};
use crate::world::node_host::{Host, Server};
use crate::world::participant::{LogChange, Participant, Program, ProgramDisk};
use crate::world::server_summary::ServerSummary;

/// The change of a program's state by one input.
struct Transition {
    /// The sender, if the input was a message.
    from: Option<ServerId>,
    old_promise: Promise,
    before: ServerSummary,
    after: ServerSummary,
}

impl Transition {
    fn is_new_term(&self) -> bool {
        self.after.term > self.before.term
    }

    /// Returns true if the program has taken this role, or has it again in a new term.
    fn became(&self, role: RoleName) -> bool {
        self.after.role == role && (self.is_new_term() || self.before.role != role)
    }

    /// Returns true if a leader has stepped down although no message had a higher term.
    fn gave_up_leading(&self) -> bool {
        let saw_higher_term = self.is_new_term() && self.from.is_some();
        self.before.role == RoleName::Leader && self.after.role != RoleName::Leader && !saw_higher_term
    }
}

impl World {
    /// Stores and checks a program's answer, and records the decisions that it shows.
    pub(super) fn handle_report(
        &mut self,
        id: ServerId,
        input: &Input,
        answer: &Answer,
        trace: &mut Trace,
    ) -> Result<(), Problem> {
        let Some(outside) = &mut self.outside else { return Ok(()) };
        let server = self.servers.iter_mut().find(|server| server.id == id);
        let Some(Server { host: Host::Up(process), stored: Some(stored), .. }) = server else { return Ok(()) };
        let before = ServerSummary::of(&process.node);
        let Participant::Program(program) = &mut process.node else { return Ok(()) };

        let old_promise = program.promise;
        let changed_log = answer.report.log.as_ref().filter(|log| program.report.log.as_ref() != Some(log));
        let is_start = matches!(input, Input::Start(_));
        if is_start {
            outside.store_start_answer(id, program, answer, self.now);
        }
        if !answer.fields.is_empty() {
            Arc::make_mut(outside.fields.entry(id).or_default()).update(self.now, answer);
        }
        program.effects.extend(answer.effects.iter().cloned());

        // A failed check is returned only at the end, so that the event list still shows what the program did.
        let checked = outside.store_and_check_report(id, program, stored, input, answer);

        let change = changed_log.map(|log| follow_log(program, input, log, &outside.commands, &mut outside.entries));
        // The entries of a start come from the disk.
        let change = if is_start { None } else { change };
        if let Some(LogChange { appended, .. }) = &change
            && self.metrics.counts()
        {
            let entries = || Index::all(appended.clone()).filter_map(|index| program.log.entry(index));
            self.metrics.stored(id, entries().count(), entries().map(|entry| entry.payload.len()).sum());
        }
        let log_notes = change.map(|change| infer_log_notes(program, change)).unwrap_or_default();

        let from = if let Input::Message { from, .. } = input { Some(*from) } else { None };
        let after = ServerSummary::of(&process.node);
        let transition = Transition { from, old_promise, before, after };
        let has_decided = self.record_decisions(id, &transition, log_notes, trace);
        if transition.became(RoleName::Leader) {
            self.measure_every_ttl(id);
            self.record_restarted_ttls(id, &mut trace.recorder);
        }

        // The printed lines of each heartbeat would bury the event list.
        let is_notable = before != after || has_decided || checked.is_err() || !answer.effects.iter().all(is_routine);
        let printed = if is_notable { &answer.printed[..] } else { &[] };
        for text in printed.iter().chain(&answer.note) {
            self.record(&mut trace.recorder, || What::Notes(id, text.clone()));
        }

        // The inferred decisions may have changed the leader that the program follows.
        let after = self.server(id).and_then(Server::process).map_or(after, |process| ServerSummary::of(&process.node));
        self.measure(id, before, after, from);
        checked
    }

    /// Records the decisions about terms and elections, and then `log_notes`. Returns true if it has inferred a note
    /// besides `log_notes`.
    fn record_decisions(
        &mut self,
        id: ServerId,
        transition: &Transition,
        log_notes: Vec<Note>,
        trace: &mut Trace,
    ) -> bool {
        if transition.gave_up_leading() {
            self.record(&mut trace.recorder, || What::GivesUp(id));
        }

        let mut notes = Vec::new();
        notes.extend(infer_term_change(transition));
        notes.extend(self.infer_granted_vote(id, transition));
        self.reset_election_if_new(id, transition);
        notes.extend(self.track_votes(id, transition));
        notes.extend(self.track_leader(id, transition));

        let has_decided = !notes.is_empty();
        for note in notes.into_iter().chain(log_notes) {
            self.record(&mut trace.recorder, || What::Decided(id, note));
        }
        has_decided
    }

    /// Returns a note if the program has just voted for another server.
    fn infer_granted_vote(&self, id: ServerId, transition: &Transition) -> Option<Note> {
        let program = self.program(id)?;
        let candidate = program.report.vote.flatten()?;
        let had_voted = transition.old_promise.term == transition.after.term && transition.old_promise.vote.is_some();
        if candidate == id || had_voted {
            return None;
        }

        let theirs = self.program(candidate).map(|candidate| candidate.log.last()).unwrap_or_default();
        Some(Note::GrantsVote { to: candidate, theirs, ours: program.log.last() })
    }

    /// Forgets the program's leader and the votes of others when a new term or a new election begins.
    fn reset_election_if_new(&mut self, id: ServerId, transition: &Transition) {
        let Some(program) = self.program_mut(id) else { return };
        if transition.is_new_term() || transition.became(RoleName::Candidate) {
            program.votes.clear();
            program.leader = None;
            if program.report.vote.flatten() == Some(id) {
                program.votes.push(id);
            }
        }
    }

    /// Counts the sender's vote, and returns a note if the program has won the election. The format of a message is
    /// the program's own, so the sender's state stands in for its content.
    fn track_votes(&mut self, id: ServerId, transition: &Transition) -> Option<Note> {
        let term = transition.after.term;
        let sender = transition.from.and_then(|from| self.program(from));
        let has_senders_vote = sender.is_some_and(|sender| sender.promise == Promise { term, vote: Some(id) });

        let program = self.program_mut(id)?;
        if let Some(from) = transition.from
            && has_senders_vote
            && !program.votes.contains(&from)
        {
            program.votes.push(from);
        }
        transition.became(RoleName::Leader).then(|| Note::Leads { term, votes: program.votes.clone() })
    }

    /// Remembers the sender as a follower's leader if it leads the same term. Returns a note if this leader is new.
    fn track_leader(&mut self, id: ServerId, transition: &Transition) -> Option<Note> {
        let term = transition.after.term;
        let from = transition.from?;
        let sender = self.program(from)?;
        let follows_sender =
            transition.after.role == RoleName::Follower && sender.leads() && sender.report.term == Some(term);

        let program = self.program_mut(id)?;
        if !follows_sender || program.leader == Some(from) {
            return None;
        }
        program.leader = Some(from);
        Some(Note::Follows { leader: from, term })
    }
}

impl Outside {
    /// Stores the features that a starting program announces, and tells its shown variables of the restart.
    fn store_start_answer(&mut self, id: ServerId, program: &mut Program, answer: &Answer, now: Time) {
        program.supports.clone_from(&answer.supports);
        program.context.extensions = answer.extensions;
        self.extensions = answer.extensions;
        if let Some(fields) = self.fields.get_mut(&id) {
            Arc::make_mut(fields).restart(now);
        }
    }

    /// Forgets the vote of an earlier term if its omission may mean `null`, as with `omitempty` in Go. That is possible
    /// until a program has reported a `null`.
    fn forget_unclear_vote(&mut self, id: ServerId, state: &mut Report, report: &Report) {
        self.reports_null_votes |= report.vote == Some(None);
        if !self.reports_null_votes && report.vote.is_none() && report.term > state.term {
            state.vote = None;
            self.majority.vote_is_unknown(id);
        }
    }

    /// Merges a new report into the program's earlier ones, even if it fails a check.
    fn store_and_check_report(
        &mut self,
        id: ServerId,
        program: &mut Program,
        disk: &ProgramDisk,
        input: &Input,
        answer: &Answer,
    ) -> Result<(), Problem> {
        let Report { role, vote, log, .. } = &answer.report;
        let [had_role, had_vote, had_log] = self.reported.unwrap_or_default();
        self.reported = Some([had_role || role.is_some(), had_vote || vote.is_some(), had_log || log.is_some()]);
        self.forget_unclear_vote(id, &mut program.report, &answer.report);

        // The first check compares the new report with the old one, and the others need the merged report.
        let old_promise = program.promise;
        let checked = self.checks.report(id, &mut program.promise, &program.report, &answer.report);
        program.report.update(&answer.report);
        let checked = checked
            .and_then(|()| self.majority.report(id, &program.report))
            .and_then(|()| self.elections.check(id, input, answer, old_promise, &program.report));

        let Some(log) = &answer.report.log else { return checked };
        let applied = program.progress.index;
        if log.last() >= applied {
            return checked;
        }

        // The log ends before an applied entry. If it starts at 1 after a snapshot, the report may lack its first
        // index. All other checks of the log are then wrong, so this problem replaces theirs.
        let lacks_first = disk.saved > Index(0) && log.first == Index(1);
        if !lacks_first {
            checked?;
        }
        Err(Problem::RemovedApplied { server: id, last: log.last(), applied, lacks_first })
    }
}

/// Returns a note if the program has started an election, or has adopted the higher term of a message.
fn infer_term_change(transition: &Transition) -> Option<Note> {
    let term = transition.after.term;

    // A single voter wins at once, and never reports that it is a candidate.
    let won_at_once = transition.after.role == RoleName::Leader && transition.is_new_term();
    if transition.became(RoleName::Candidate) || won_at_once {
        return Some(Note::Campaigns { term, cause: Cause::Timeout });
    }

    let follows_in_new_term = transition.after.role == RoleName::Follower && transition.is_new_term();
    if !follows_in_new_term {
        return None;
    }

    let from = transition.from?;
    Some(match transition.before.role {
        RoleName::Follower => Note::AdoptsTerm { term, from },
        role => Note::StepsDown { reason: StepDown::HigherTerm { term, from }, led: role == RoleName::Leader },
    })
}

/// Returns true for the kinds of effects that a heartbeat has.
fn is_routine(effect: &Effect) -> bool {
    matches!(effect, Effect::Send { .. } | Effect::SetTimer { .. } | Effect::StopTimer(_))
}

/// Updates the world's copy of a program's log, and returns the changes. A report has only the terms of the entries, so
/// `entries` collects the contents that are known.
fn follow_log(
    program: &mut Program,
    input: &Input,
    log: &Terms,
    commands: &BTreeMap<Arc<str>, Command>,
    entries: &mut Arc<BTreeMap<Position, Payload>>,
) -> LogChange {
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

    program.follow(log, |at| entries.get(&at).cloned().unwrap_or(Payload::Noop))
}

/// Returns the notes about a change of a program's log.
fn infer_log_notes(program: &Program, LogChange { appended, removed }: LogChange) -> Vec<Note> {
    let mut notes = Vec::new();
    if let Some((from, last)) = removed {
        let theirs = program.log.term(from.index).unwrap_or_default();
        notes.push(Note::Truncates { from, last, theirs });
    }

    let (first, last) = appended.into_inner();
    if first > last {
        return notes;
    }
    // An entry of unknown content counts as a no-op, but can also be a request that the program appends late.
    let opens_term = program.log.term(last.previous()) != program.log.term(last);
    let is_empty = opens_term && program.requests.is_empty();
    match program.log.entry(last).map(|entry| &entry.payload) {
        _ if !program.leads() => notes.push(Note::Stores { first, last }),
        Some(Payload::Command(_)) => notes.push(Note::AppendsCommand { at: program.log.last() }),
        Some(Payload::Noop) if is_empty => notes.push(Note::AppendsNoop { at: program.log.last() }),
        Some(Payload::Noop) => notes.push(Note::Stores { first, last }),
        _ => {}
    }
    notes
}
