//! Checks of each answer, for mistakes from which a cluster often recovers before the end of a scenario.
//!
//! The engine has the other checks. These are apart, because recordings that are older than a check must replay without
//! it (`recording.rs`). A [`Fault`] takes the place of the wrong answer, so every copy of the run ends there.

mod earlier;
mod idle_term;

use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;

use raft_core::{Index, Position, RoleName, ServerId, Term, Time};
use raft_sim_engine::programs::checks::cause_sentence;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::programs::contract::{Effect, Fault, Input, Report};
use raft_sim_scenario::programs::extensions::Extensions;

use super::records::{Record, What};
use super::timers::first_timer_mistake;
pub use earlier::with_implied_check;
use idle_term::IdleTerm;

/// The kind of fault of a server that starts a term although nothing has failed.
pub const IDLE_TERM: &str = "a leader without faults stays leader";

/// The kind of fault of a server that replaces an entry that it has applied.
pub const REPLACED_APPLIED: &str = "applied entry replaced";

/// The kind of fault of a leader that lacks an applied entry.
pub const INCOMPLETE_LEADER: &str = "leader without an applied entry";

/// The kind of fault of a server that grants a request of an earlier term.
pub const OUTDATED_VOTE: &str = "vote for an outdated request";

/// The history of a run, as far as these checks need it.
pub(crate) struct Watch {
    servers: BTreeMap<ServerId, WatchedServer>,
    /// The entry with the highest index that any server has applied, if its term is known.
    newest_applied: Option<AppliedEntry>,
    /// `None` without the line `watch idle-term`.
    idle_term: Option<IdleTerm>,
}

#[derive(Default)]
struct WatchedServer {
    /// The state that it has reported since its last start.
    state: Report,
    /// The last index that it has applied since its last start.
    applied: Index,
    /// Its highest term, also before a crash.
    highest_term: Option<Term>,
}

#[derive(Clone, Copy)]
struct AppliedEntry {
    entry: Position,
    server: ServerId,
    /// The term of this server at that time. The entry was committed in this term or before it.
    server_term: Term,
}

/// An input of a server, with its answer.
struct WatchedStep<'a> {
    at: Time,
    server: ServerId,
    input: &'a Input,
    /// The fields that the answer reports.
    report: &'a Report,
}

impl Watch {
    pub(crate) fn of(scenario: &Scenario) -> Watch {
        let idle_term = IdleTerm::applies_to(scenario).then(IdleTerm::default);
        Watch { servers: BTreeMap::new(), newest_applied: None, idle_term }
    }

    /// Checks the answer in the last record.
    pub(crate) fn check_last(&mut self, records: &[Record], extensions: Extensions) -> Result<(), Fault> {
        let Some(Record { at, what: What::Step { server, input, answer: Some(answer) } }) = records.last() else {
            return Ok(());
        };
        let step = WatchedStep { at: *at, server: *server, input, report: &answer.report };

        if let Some(text) = self.outdated_vote(&step) {
            return Err(Fault { kind: OUTDATED_VOTE, text });
        }
        if let Some(text) = self.replaced_entry(&step) {
            return Err(Fault { kind: REPLACED_APPLIED, text });
        }
        if let Some(text) = self.incomplete_leader(&step) {
            return Err(Fault { kind: INCOMPLETE_LEADER, text });
        }

        let watched = self.servers.entry(*server).or_default();
        watched.update(&step, &answer.effects);
        if self.newest_applied.is_none_or(|newest| newest.entry.index < watched.applied) {
            self.newest_applied = watched.last_applied(*server).or(self.newest_applied);
        }

        let Some(idle_term) = &mut self.idle_term else { return Ok(()) };
        let Some(election) = idle_term.needless_election(&step, &watched.state) else { return Ok(()) };
        // A program that keeps its own time needs no timers.
        let cause = if extensions == Extensions::default() { first_timer_mistake(records) } else { None };
        Err(Fault { kind: IDLE_TERM, text: format!("{election}.{}", cause_sentence(cause.as_ref())) })
    }

    /// Describes a vote for a server that has never been in the voter's term.
    fn outdated_vote(&self, step: &WatchedStep) -> Option<String> {
        let WatchedStep { server, input: Input::Message { from, .. }, report, .. } = step else { return None };
        let before = &self.servers.get(server)?.state;
        let term = before.term?;
        let theirs = self.servers.get(from)?.highest_term?;

        let votes_for_sender = report.vote == Some(Some(*from)) && before.vote != report.vote;
        let keeps_term = report.term.is_none_or(|new| new == term);
        (votes_for_sender && keeps_term && theirs < term).then(|| {
            format!(
                "{server} voted for {from} in term {term}, although {from} has only reached term {theirs}. A server \
                 refuses a request of an earlier term (§5.1, Figure 2)."
            )
        })
    }

    /// Describes a message after which a server has another entry at the last index that it has applied.
    fn replaced_entry(&self, step: &WatchedStep) -> Option<String> {
        let WatchedStep { server, input: input @ Input::Message { .. }, report, .. } = step else { return None };
        let WatchedServer { state, applied, .. } = self.servers.get(server)?;
        let old = state.log.as_ref()?.term(*applied)?;
        let new = report.log.as_ref()?.term(*applied)?;

        (old != new).then(|| {
            format!(
                "{server} had applied index {applied} (term {old}), and replaced it by an entry of term {new} after \
                 {}. A committed entry stays in the log (§5.4.3).",
                input.in_words()
            )
        })
    }

    /// Describes a new leader that lacks an entry which was applied in an earlier term (Leader Completeness). Its
    /// followers would soon remove this entry, and seem to be at fault.
    fn incomplete_leader(&self, step: &WatchedStep) -> Option<String> {
        let WatchedStep { server, report, .. } = step;
        let before = &self.servers.get(server)?.state;
        let term = report.term.or(before.term)?;
        let log = report.log.as_ref().or(before.log.as_ref())?;
        let AppliedEntry { entry: Position { term: entry_term, index }, server: applier, server_term } =
            self.newest_applied?;

        let becomes_leader = report.role == Some(RoleName::Leader) && before.role != report.role;
        let lacks_entry = index >= log.first && log.term(index) != Some(entry_term);
        (becomes_leader && term > server_term && lacks_entry).then(|| {
            format!(
                "{server} leads term {term} without the entry at index {index} (term {entry_term}), which {applier} \
                 has applied. An applied entry is in the log of every later leader (§5.4)."
            )
        })
    }
}

impl WatchedServer {
    fn last_applied(&self, server: ServerId) -> Option<AppliedEntry> {
        let term = self.state.log.as_ref()?.term(self.applied)?;
        Some(AppliedEntry { entry: Position { term, index: self.applied }, server, server_term: self.state.term? })
    }

    fn update(&mut self, step: &WatchedStep, effects: &[Effect]) {
        if matches!(step.input, Input::Start(_)) {
            *self = WatchedServer { highest_term: self.highest_term, ..WatchedServer::default() };
        }
        self.state.update(step.report);
        self.highest_term = self.highest_term.max(self.state.term);

        for effect in effects {
            if let Effect::Apply { index, .. } = effect {
                self.applied = *index;
            }
        }
    }
}
