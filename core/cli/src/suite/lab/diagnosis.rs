//! A failure of a lab in the student's terms, with the lines of the code that led to it.
//!
//! A *suspect* is such a line. The sentence about it comes from the run (`evidence`), but the choice of lines is a
//! guess from the kind of problem (`suspects` and `stall`).

use std::collections::BTreeSet;

use raft_core::ServerId;
use raft_sim_engine::programs::checks::Problem;
use raft_sim_engine::programs::lab_words::in_lab_words;
use raft_sim_suite::failure::Answered;
use raft_sim_suite::watch::{IDLE_TERM, INCOMPLETE_LEADER, OUTDATED_VOTE, REPLACED_APPLIED};

use super::contract::Rule;
use super::evidence::{Evidence, Suspect};
use super::stall::Stall;
use super::steps::{Variable, steps};
use super::story::events;
use super::terms::SnapshotTerm;
use super::timeouts::ElectionWait;
use super::watch::{BAD_SNAPSHOT, WRONG_START};
use crate::lab::{Lab, UnsentField};
use crate::suite::story::StoryLine;

/// The [`Diagnosis::family`] of the problems with the entries of a log.
const LOG_FAMILY: &str = "log";

/// The kinds of problems that a summary keeps apart, in the order in which it lists them.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Category {
    /// The code panics or hangs, or does something that the adapter cannot follow.
    Crash,
    /// The code breaks a rule of Raft.
    Safety,
    /// The cluster does not do in time what a scenario expects.
    Progress,
    /// The code breaks a rule that only the lab has.
    Contract,
}

/// The explanation of one failed run.
#[derive(Clone)]
pub struct Diagnosis {
    /// The kind of problem.
    pub category: Category,
    /// The problem.
    pub text: String,
    /// The lines to look at, the most likely one first.
    pub suspects: Vec<Suspect>,
    /// The line or the mistake behind the failure, if the run shows it. Each cause is a problem of its own.
    pub cause: Option<String>,
    /// A name for all failures that one mistake tends to cause. It groups those without a known cause.
    pub family: &'static str,
    /// True if this run does no harm yet, so that another run of the same problem is a better example.
    pub is_harmless: bool,
    /// All events of the run.
    pub events: Vec<StoryLine>,
}

impl Diagnosis {
    /// Explains the problem of a run. Only a run of `Program::inspect` has the lines that changed each field.
    pub fn of(lab: &Lab, run: &Answered, problem: &Problem) -> Diagnosis {
        let steps = steps(run);
        let evidence = Evidence { lab, steps: &steps };
        let (category, family) = classify(problem);
        let mut text = describe(problem, category, &evidence);

        // A value that a restart has lost is the best explanation, so its lines come first.
        let mut suspects = suspects_of_loss(problem, family, &evidence).unwrap_or_default();
        let has_loss = !suspects.is_empty();
        if let Problem::Expected { condition, found, cause } = problem {
            let stall = Stall::new(&steps, condition, found);
            text = stall.text(cause.as_ref()).unwrap_or(text);
            suspects.extend(stall.suspects(&evidence));
        } else {
            suspects.extend(evidence.suspects(problem));
        }

        // A stall gets no cause, because its suspects are a weak guess. A broken rule of the contract needs none.
        let is_reliable = has_loss || matches!(category, Category::Crash | Category::Safety);
        let cause = if is_reliable { suspects.first().map(|suspect| suspect.line().to_owned()) } else { None };
        let is_harmless = is_harmless(problem, &evidence);
        let mut diagnosis = Diagnosis { category, text, suspects, cause, family, is_harmless, events: Vec::new() };

        // An unsent field or a long election timeout replaces this cause, because each leads to many problems.
        let unsent = evidence.unsent_fields(problem);
        if !unsent.is_empty() && category != Category::Contract {
            diagnosis.blame_unsent_fields(&unsent);
        } else if !has_loss && may_need_more_time(problem) {
            diagnosis.blame_long_timeout(&evidence);
        }

        let mut seen = BTreeSet::new();
        diagnosis.suspects.retain(|suspect| seen.insert(suspect.location.clone()));
        let key_steps = diagnosis.suspects.iter().filter_map(|suspect| suspect.record).collect();
        diagnosis.events = events(run, &steps, &key_steps);
        diagnosis
    }

    /// Makes the first of these fields the cause.
    fn blame_unsent_fields(&mut self, fields: &[&UnsentField]) {
        // Without a cause, the suspects so far were only a weak guess.
        if self.cause.is_none() {
            self.suspects.clear();
        }
        let declarations = fields.iter().map(|field| Suspect {
            location: field.location.clone(),
            action: format!("{} needs a capital letter", field.name),
            record: None,
        });
        self.suspects.splice(..0, declarations);

        let UnsentField { name, location, .. } = fields[0];
        let text = &self.text;
        self.text = format!("The RPC field {name} begins in lower case, so the receiver never gets its value.\n{text}");
        self.cause = Some(location.clone());
    }

    /// Makes the election timeout the cause, if it is too long.
    fn blame_long_timeout(&mut self, evidence: &Evidence) {
        let Some(wait) = ElectionWait::too_long(evidence.steps) else { return };
        self.text = format!("{}\n{}", wait.explanation(), self.text);
        self.cause = Some("election timeout".into());

        let election =
            evidence.changes(wait.step.server, Variable::Term).find(|(step, _)| step.record == wait.step.record);
        if let Some(suspect) = election.and_then(Suspect::of_change) {
            self.suspects.insert(0, suspect);
        }
    }

    /// Returns each line to look at with what it did, unless the text has it already.
    pub fn places(&self) -> impl Iterator<Item = String> {
        let suspects = self.suspects.iter().filter(|suspect| !suspect.action.is_empty());
        suspects.map(|suspect| format!("{}: {}", suspect.location, suspect.action))
    }
}

fn describe(problem: &Problem, category: Category, evidence: &Evidence) -> String {
    let text = in_lab_words(problem, |term| evidence.leader_of(term));
    match problem {
        Problem::Program { server, fault } if category == Category::Crash => {
            panic_text(*server, &fault.text).unwrap_or(text)
        }
        // These texts are about the code, and not about one server.
        Problem::Program { fault, .. } => fault.text.clone(),
        _ => text,
    }
}

/// Returns the lines that set and saved a persistent variable which a restart lost, if the problem can follow from it.
fn suspects_of_loss(problem: &Problem, family: &str, evidence: &Evidence) -> Option<Vec<Suspect>> {
    match *problem {
        Problem::TermDecreased { server, .. } => evidence.loss(Variable::Term, Some(server)),
        Problem::VoteChanged { server, .. } => evidence.loss(Variable::Vote, Some(server)),
        Problem::TwoLeaders { .. } => evidence.loss(Variable::Vote, None),
        Problem::Expected { .. } => evidence.loss(Variable::Log, None),
        _ if family == LOG_FAMILY => evidence.loss(Variable::Log, None),
        _ => None,
    }
}

/// Returns true for a second vote that goes to the leader of its term.
fn is_harmless(problem: &Problem, evidence: &Evidence) -> bool {
    let Problem::VoteChanged { term, to: Some(candidate), .. } = *problem else { return false };
    evidence.leader_of(term) == Some(candidate)
}

/// Returns true for a missed expectation, unless it forbids something, as `no leader` does.
fn may_need_more_time(problem: &Problem) -> bool {
    let Problem::Expected { condition, .. } = problem else { return false };
    !matches!(condition.split(' ').next(), Some("no" | "not"))
}

/// Returns the category of a problem, and a name for all problems that the same mistake tends to cause.
fn classify(problem: &Problem) -> (Category, &'static str) {
    use Problem as P;
    match problem {
        P::Program { fault, .. } => match (fault.kind, Rule::of_fault(fault.kind)) {
            (_, Some(Rule::IdleRpcs | Rule::BurstRpcs)) => (Category::Contract, "RPCs"),
            (WRONG_START, _) | (_, Some(_)) => (Category::Contract, fault.kind),
            (BAD_SNAPSHOT, _) => (Category::Safety, "applyCh"),
            (INCOMPLETE_LEADER | REPLACED_APPLIED, _) => (Category::Safety, LOG_FAMILY),
            (OUTDATED_VOTE, _) => (Category::Safety, "votes"),
            (IDLE_TERM | SnapshotTerm::FAULT, _) => (Category::Safety, fault.kind),
            _ => (Category::Crash, fault.kind),
        },
        P::TwoLeaders { .. } | P::VoteChanged { .. } | P::VoteKept { .. } | P::NotElected { .. } => {
            (Category::Safety, "votes")
        }
        P::LogsDiffer { .. }
        | P::NotCommitted { .. }
        | P::AppliedDifferently { .. }
        | P::RemovedApplied { .. }
        | P::NotLinearizable(_) => (Category::Safety, LOG_FAMILY),
        P::AppliedAgain { .. }
        | P::Skipped { .. }
        | P::NotRestored { .. }
        | P::RestoredOld { .. }
        | P::UnknownCommand { .. }
        | P::UnknownSnapshot { .. } => (Category::Safety, "applyCh"),
        P::Expected { .. } | P::Storm(_) | P::Endless { .. } => (Category::Progress, "progress"),
        _ => (Category::Safety, problem.kind()),
    }
}

/// Returns the text of a panic with its reason first, and without the input of the adapter.
fn panic_text(server: ServerId, text: &str) -> Option<String> {
    let is_reason = |line: &&str| ["panic: ", "fatal error: "].iter().any(|start| line.trim_start().starts_with(start));
    let reason = text.lines().find(is_reason)?.trim_start();
    // `explain` in `suite/cluster.rs` writes a heading, the input, and then the program's output.
    let rest = text.lines().skip(1).filter(|line| !is_reason(line) && !line.trim_start().starts_with("input: "));

    let rest: String = rest.map(|line| format!("\n{line}")).collect();
    Some(format!("{server} stops with {reason}{rest}"))
}
