//! A failure of a lab in the student's terms, with the lines of the code that led to it.
//!
//! The sentence of a line comes from the run. Which lines are named is a guess from the kind of problem.

use std::collections::{BTreeMap, BTreeSet};

use raft_core::{Index, RoleName, ServerId, Term, Time};
use raft_sim_engine::programs::checks::{Problem, Unchecked};
use raft_sim_engine::programs::fields::{LostValue, ProgramField};
use raft_sim_engine::programs::lab_words::in_lab_words;
use raft_sim_explain::export::millis;
use raft_sim_scenario::programs::contract::Fault;
use raft_sim_suite::failure::Answered;
use raft_sim_suite::{Effect, Input, cause_sentence};

use super::contract::{Rule, applied_indexes, requests};
use super::message::LabMessage;
use super::steps::{LabStep, Variable, brief, steps, with_me};
use super::story::events;
use super::terms::{IdleTerm, SnapshotTerm};
use super::timeouts::ElectionWait;
use super::watch::{BAD_MESSAGE, BAD_SNAPSHOT, WRONG_START};
use crate::lab::{Lab, UnsentField};
use crate::suite::story::StoryLine;

/// The shortest election timeout of the paper (§5.2). An election sooner after a heartbeat shows a missing reset.
const SHORTEST_TIMEOUT: Time = Time::millis(150);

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

/// A line of the student's code, and what it did.
#[derive(Clone)]
pub struct Suspect {
    /// The file, the line and the function, perhaps with those of the caller.
    pub place: String,
    /// The sentence.
    pub action: String,
    /// The record of its step.
    record: Option<usize>,
}

impl Suspect {
    /// Returns the place without its caller.
    fn line(&self) -> &str {
        self.place.split(", called at ").next().unwrap_or_default()
    }
}

impl Diagnosis {
    /// Explains the problem of an inspected run.
    pub fn of(lab: &Lab, run: &Answered, problem: &Problem) -> Diagnosis {
        let steps = steps(run);
        let evidence = Evidence { lab, steps: &steps };
        let (category, family) = classify(problem);
        let mut text = in_lab_words(problem, |term| evidence.leader_of(term));
        let mut suspects = evidence.loss(problem).unwrap_or_default();
        let has_loss = !suspects.is_empty();
        match problem {
            Problem::Expected { condition, found } => suspects.extend(evidence.stall(condition, found, &mut text)),
            _ => suspects.extend(evidence.suspects(problem).into_iter().flatten()),
        }
        if let Problem::Program { server, fault } = problem {
            // These texts are about the code, and not about one server.
            let of_code = (category != Category::Crash).then(|| fault.text.clone());
            text = of_code.or_else(|| panic_text(*server, &fault.text)).unwrap_or(text);
        }
        // The lines of a stall are a weak guess, and a rule of the contract is its own problem.
        let is_reliable = has_loss || matches!(category, Category::Crash | Category::Safety);
        let mut cause = suspects.first().filter(|_| is_reliable).map(|suspect| suspect.line().to_owned());
        let unsent = evidence.unsent_fields(problem);
        if let Some(UnsentField { name, place, .. }) = unsent.first().filter(|_| category != Category::Contract) {
            text = format!("The RPC field {name} begins in lower case, so the receiver never gets its value.\n{text}");
            suspects.retain(|_| is_reliable);
            suspects.splice(..0, unsent.iter().copied().map(declared));
            cause = Some(place.clone());
        } else if matches!(problem, Problem::Expected { condition, .. } if !has_loss && !is_prohibition(condition))
            && let Some(wait) = ElectionWait::too_long(&steps)
        {
            text = format!("{}\n{text}", wait.explanation());
            let mut terms = evidence.changes(wait.step.server, Variable::Term);
            suspects.splice(..0, terms.find(|(step, _)| step.record == wait.step.record).and_then(changed));
            cause = Some("election timeout".into());
        }
        let mut seen = BTreeSet::new();
        suspects.retain(|suspect| seen.insert(suspect.place.clone()));
        let is_harmless =
            matches!(*problem, Problem::VoteChanged { term, to, .. } if to.is_some() && evidence.leader_of(term) == to);
        let events = events(run, &steps, &suspects.iter().filter_map(|suspect| suspect.record).collect());
        Diagnosis { category, text, suspects, cause, family, is_harmless, events }
    }

    /// Returns each line to look at with what it did, unless the text has it already.
    pub fn places(&self) -> impl Iterator<Item = String> {
        let suspects = self.suspects.iter().filter(|suspect| !suspect.action.is_empty());
        suspects.map(|suspect| format!("{}: {}", suspect.place, suspect.action))
    }
}

/// Returns true for a condition that more time does not help to meet.
fn is_prohibition(condition: &str) -> bool {
    matches!(condition.split(' ').next(), Some("no" | "not"))
}

/// Returns the category of a problem, and a name for all problems that the same mistake tends to cause.
fn classify(problem: &Problem) -> (Category, &'static str) {
    use Problem as P;
    match problem {
        P::Program { fault, .. } => match (fault.kind, Rule::with_title(fault.kind)) {
            (_, Some(Rule::IdleRpcs | Rule::BurstRpcs)) => (Category::Contract, "RPCs"),
            (WRONG_START, _) | (_, Some(_)) => (Category::Contract, fault.kind),
            (BAD_SNAPSHOT, _) => (Category::Safety, "applyCh"),
            (IdleTerm::TITLE | SnapshotTerm::TITLE, _) => (Category::Safety, fault.kind),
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
    let rest = text.lines().skip(1).filter(|line| !is_reason(line) && !line.trim_start().starts_with("input: "));
    Some(rest.fold(format!("{server} stops with {reason}"), |text, line| text + "\n" + line))
}

/// Returns the first line of the student's code that the text of a fault names.
fn first_place(text: &str) -> Option<String> {
    let is_place = |place: &str| place.rsplit_once(".go:").is_some_and(|(_, line)| line.parse::<u32>().is_ok());
    let mut lines = text.lines().skip(1).filter_map(|line| line.trim().split_once(": "));
    lines.find_map(|(place, rest)| {
        let function = rest.strip_prefix("in ").map(|function| format!(" in {}", function.replace("(*Raft).", "")));
        is_place(place.split(" in ").next()?).then(|| format!("{place}{}", function.unwrap_or_default()))
    })
}

/// The facts of a failed run.
struct Evidence<'a> {
    lab: &'a Lab,
    steps: &'a [LabStep<'a>],
}

impl Evidence<'_> {
    fn suspects(&self, problem: &Problem) -> Vec<Option<Suspect>> {
        use Problem as P;
        use Variable as V;
        match *problem {
            P::Program { server, ref fault } if fault.kind == IdleTerm::TITLE => self.of_needless_election(server),
            P::Program { server, ref fault } => self.of_fault(server, fault),
            P::TermDecreased { server, .. } => vec![self.change(server, V::Term)],
            P::VoteChanged { server, term, .. } => {
                vec![self.vote_reset(server, term), self.change(server, V::Vote), self.handler(server)]
            }
            P::VoteKept { server, .. } => vec![self.change(server, V::Term)],
            P::VoteForOldLog { server, .. } => vec![self.change(server, V::Vote).or_else(|| self.handler(server))],
            P::TwoLeaders { second: server, .. } | P::NotElected { server, .. } => vec![self.change(server, V::Role)],
            P::LogsDiffer { server, .. } | P::RemovedApplied { server, .. } => {
                vec![self.change(server, V::Log).or_else(|| self.handler(server))]
            }
            P::NotCommitted { server, cause: Some(Unchecked::OfFollower { from, .. }), .. } => {
                vec![self.change(server, V::Match), self.change(server, V::Commit), self.handler(from)]
            }
            P::NotCommitted { server, copies, need, .. } if copies < need && self.leads(server) => {
                vec![self.change(server, V::Commit), self.change(server, V::Match), self.applies(server)]
            }
            P::NotCommitted { server, .. } | P::AppliedDifferently { server, .. } => {
                vec![self.change(server, V::Commit), self.change(server, V::Log), self.applies(server)]
            }
            P::AppliedAgain { server, .. } | P::Skipped { server, .. } | P::UnknownCommand { server, .. } => {
                vec![self.applies(server), self.change(server, V::Applied), self.handler_of(server, "snap")]
            }
            P::RestoredOld { server, .. } | P::UnknownSnapshot { server, .. } => {
                vec![self.handler_of(server, "snap"), self.applies(server)]
            }
            P::NotRestored { server, .. } => {
                vec![self.method("Snapshot", "gets the snapshot"), self.effect(server, "(write)", "saves")]
            }
            P::Storm(ref storm) => vec![self.calls(storm.server)],
            _ => Vec::new(),
        }
    }

    fn of_fault(&self, server: ServerId, fault: &Fault) -> Vec<Option<Suspect>> {
        let leader = self.leader().unwrap_or(server);
        vec![match Rule::with_title(fault.kind) {
            Some(Rule::Indexes) => self.changes(leader, Variable::Log).next().and_then(changed),
            Some(Rule::IdleRpcs | Rule::BurstRpcs) => self.calls(server),
            Some(Rule::Backtracking) => self.change(leader, Variable::Next).or_else(|| self.calls(leader)),
            Some(Rule::Trimming) => self.method("Snapshot", "has to trim the log"),
            None if fault.kind == SnapshotTerm::TITLE => self.method("Snapshot", "has to keep the term of this entry"),
            None if fault.kind == WRONG_START => self.method("Start", "returns this result"),
            // The text has the line already.
            None => first_place(&fault.text).map(|place| Suspect { place, action: String::new(), record: None }),
        }]
    }

    /// Returns the handler that ignored a heartbeat, or else the leader's last call, and the start of the election.
    fn of_needless_election(&self, server: ServerId) -> Vec<Option<Suspect>> {
        let end = self.steps.last().map_or(Time::ZERO, |step| step.at);
        let has_heartbeat = self
            .of(server)
            .filter(|step| end.since(step.at) < SHORTEST_TIMEOUT)
            .any(|step| matches!(step.input, Input::Message { body, .. } if LabMessage::read(body).is_of_leader()));
        let first = if has_heartbeat { self.handler(server) } else { self.leader().and_then(|id| self.calls(id)) };
        vec![first, self.change(server, Variable::Term)]
    }

    /// Returns the fields in lower case that can have caused a problem.
    fn unsent_fields(&self, problem: &Problem) -> Vec<&UnsentField> {
        // labgob panics at such a field of a reply, even if nothing reads it.
        let is_of_gob = matches!(problem, Problem::Program { fault, .. }
            if fault.kind == BAD_MESSAGE || first_place(&fault.text).is_some_and(|place| place.starts_with("labgob/")));
        let is_called = |method: &str| {
            self.steps.iter().flat_map(|step| requests(&step.extended.answer)).any(|request| request.method == method)
        };
        let fields = self.lab.unsent_fields.iter();
        fields.filter(|field| is_of_gob || field.is_needed && is_called(&field.method)).collect()
    }

    /// Returns the lines that set and saved a persistent variable which a restart lost, if the problem can follow from it.
    fn loss(&self, problem: &Problem) -> Option<Vec<Suspect>> {
        let (variable, server) = match *problem {
            Problem::TermDecreased { server, .. } => (Variable::Term, Some(server)),
            Problem::VoteChanged { server, .. } => (Variable::Vote, Some(server)),
            Problem::TwoLeaders { .. } => (Variable::Vote, None),
            Problem::Expected { .. } => (Variable::Log, None),
            _ if matches!(classify(problem), (_, LOG_FAMILY)) => (Variable::Log, None),
            _ => return None,
        };
        let mut restarts = self.steps.iter().rev().filter(|step| server.is_none_or(|server| server == step.server));
        let (restart, LostValue { before, after, .. }) = restarts.find_map(|step| {
            Some((step, step.lost.iter().find(|lost| Variable::of(&lost.before) == Some(variable))?))
        })?;
        let earlier = || self.of(restart.server).filter(|step| step.record < restart.record);
        let change = earlier().rfind(|step| step.changes.iter().any(|field| field.name == before.name))?;
        let saves_later = |step: &&LabStep| step.record >= change.record && step.saves_after(&before.name);
        let (name, after) = (&before.name, brief(after));
        let mut sets = changed((change, before));
        let Some(save) = earlier().rfind(saves_later) else {
            sets.as_mut()?.action +=
                &format!(", and does not call persist() before it crashes. It restarts with {after}");
            return Some(sets.into_iter().collect());
        };
        let action = format!("saves, but restarts with {name} {after}: persist() or readPersist() leaves it out");
        Some(suspect(save, save.source("(write)"), &action).into_iter().chain(sets).collect())
    }

    /// Rewrites the text of a missed expectation if a server lags, and returns the lines to look at.
    fn stall(&self, condition: &str, found: &str, text: &mut String) -> Vec<Suspect> {
        let mut applied: BTreeMap<ServerId, (Index, usize)> = BTreeMap::new();
        let mut highest = Index(0);
        for step in self.steps {
            let (index, rejections) = applied.entry(step.server).or_default();
            if matches!(step.input, Input::Start(_)) {
                (*index, *rejections) = (Index(0), 0);
            }
            for effect in &step.extended.answer.effects {
                match effect {
                    Effect::Apply { index: new, .. } | Effect::Restore { index: new, .. } => {
                        (*index, *rejections) = (*new, 0)
                    }
                    Effect::Send { body, .. } => *rejections += usize::from(LabMessage::read(body).is_rejection()),
                    _ => {}
                }
            }
            highest = applied_indexes(&step.extended.answer).fold(highest, Index::max);
        }
        let is_awaited = |server: ServerId| found.contains(&format!("{server} has "));
        let lagging = applied.into_iter().find(|(server, (index, _))| *index < highest && is_awaited(*server));
        let leader = self.leader();
        let Some((server, (index, rejections))) = lagging else {
            // Only a client that waits says something about the leader's replication.
            let leader = leader.filter(|_| condition.starts_with('C'));
            return [Variable::Next, Variable::Commit].iter().filter_map(|of| self.change(leader?, *of)).collect();
        };
        let rejected = if rejections > 0 { format!(" and rejected {rejections} requests") } else { String::new() };
        let cause = cause_sentence(found).map(|sentence| format!(" {sentence}."));
        *text = format!(
            "{server} applied {index} of {highest} entries{rejected}. The scenario expects \"{condition}\".{}",
            cause.unwrap_or_default()
        );
        let next = leader.and_then(|leader| self.change(leader, Variable::Next));
        let suspects = match rejections {
            0 => [self.change(server, Variable::Commit), self.handler(server), next],
            _ => [next, self.handler(server), None],
        };
        suspects.into_iter().flatten().collect()
    }

    fn of(&self, server: ServerId) -> impl DoubleEndedIterator<Item = &LabStep<'_>> {
        self.steps.iter().filter(move |step| step.server == server)
    }

    fn leader_steps(&self) -> impl Iterator<Item = &LabStep<'_>> {
        self.steps.iter().filter(|step| step.extended.answer.report.role == Some(RoleName::Leader))
    }

    fn leader_of(&self, term: Term) -> Option<ServerId> {
        self.leader_steps().find(|step| step.extended.answer.report.term == Some(term)).map(|step| step.server)
    }

    /// Returns the leader of the highest term, if it still leads at the end.
    fn leader(&self) -> Option<ServerId> {
        let newest = self.leader_steps().max_by_key(|step| step.extended.answer.report.term)?;
        Some(newest.server).filter(|server| self.leads(*server))
    }

    fn leads(&self, server: ServerId) -> bool {
        self.of(server).rev().find_map(|step| step.extended.answer.report.role) == Some(RoleName::Leader)
    }

    /// Returns the changes of a variable on a server, the first one first.
    fn changes(&self, server: ServerId, variable: Variable) -> impl DoubleEndedIterator<Item = Change<'_>> {
        self.of(server).filter_map(move |step| {
            Some((step, step.changes.iter().find(|field| Variable::of(field) == Some(variable))?))
        })
    }

    /// Returns the line that changed a variable last.
    fn change(&self, server: ServerId, variable: Variable) -> Option<Suspect> {
        self.changes(server, variable).next_back().and_then(changed)
    }

    /// Returns the line that cleared the vote within its term, between the two votes.
    fn vote_reset(&self, server: ServerId, term: Term) -> Option<Suspect> {
        let votes = |step: &&LabStep| {
            let report = &step.extended.answer.report;
            report.term == Some(term) && report.vote.flatten().is_some()
        };
        let first_vote = self.of(server).find(votes)?.record;
        self.changes(server, Variable::Vote).rev().nth(1).filter(|(step, _)| step.record > first_vote).and_then(changed)
    }

    /// Returns the handler of the last request that a server got.
    fn handler(&self, server: ServerId) -> Option<Suspect> {
        self.handler_of(server, "")
    }

    /// Does the same for the requests whose method has a word in its name.
    fn handler_of(&self, server: ServerId, word: &str) -> Option<Suspect> {
        self.of(server).rev().find_map(|step| {
            let Input::Message { from, body } = step.input else { return None };
            let request = Some(LabMessage::read(body))
                .filter(|message| message.is_request && message.method.to_lowercase().contains(word))?;
            suspect(step, self.lab.place_of(&request.method).as_deref(), &format!("handles the request of {from}"))
        })
    }

    fn applies(&self, server: ServerId) -> Option<Suspect> {
        self.effect(server, "(apply)", "sends on applyCh")
    }

    fn calls(&self, server: ServerId) -> Option<Suspect> {
        self.effect(server, "(send)", "sends a request")
    }

    fn effect(&self, server: ServerId, effect: &str, action: &str) -> Option<Suspect> {
        self.of(server).rev().find_map(|step| suspect(step, step.source(effect), action))
    }

    fn method(&self, name: &str, action: &str) -> Option<Suspect> {
        Some(Suspect { place: self.lab.place_of(name)?, action: action.into(), record: None })
    }
}

/// A field with its new value, and the step that set it.
type Change<'a> = (&'a LabStep<'a>, &'a ProgramField);

fn changed((step, field): Change) -> Option<Suspect> {
    let (old, new) = (brief(field.previous.as_deref()?), brief(&field.value));
    let values = if old == new { String::new() } else { format!(" from {old} to {new}") };
    suspect(step, field.source.as_deref(), &format!("changes {}{values}", field.name))
}

fn declared(field: &UnsentField) -> Suspect {
    let action = format!("{} needs a capital letter", field.name);
    Suspect { place: field.place.clone(), action, record: None }
}

fn suspect(step: &LabStep, place: Option<&str>, action: &str) -> Option<Suspect> {
    let action = format!("at {}, {} {action}", millis(step.at), with_me(step.server));
    Some(Suspect { place: place?.into(), action, record: Some(step.record) })
}
