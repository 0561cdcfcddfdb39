//! The answer to a question about one moment, as text or JSON.

use std::cell::LazyCell;
use std::io::{self, Write};
use std::iter;

use raft_core::Position;
use raft_sim_engine::timeline::Timeline;
use raft_sim_engine::world::built_in::BuiltIn;
use raft_sim_explain::export::millis;
use raft_sim_explain::inspect::{self, Explanation, Subject};
use raft_sim_explain::narration::answer::{AnswerLine, lines};
use raft_sim_explain::narration::why as words;
use raft_sim_explain::storyboard::without_setup;
use raft_sim_explain::why::{Answer, Asked, Found, Goal, PastEvent, Question, Search, Step};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{format_action, text};
use serde_json::{Value, json};

use super::older_records;

/// Everything that the command says about a question.
pub struct Report<'a> {
    timeline: &'a Timeline,
    subject: Subject,
    question: Text,
    /// False if the question assumes something untrue, as "why is S3 the leader?" does about a follower.
    premise_holds: bool,
    explanation: Explanation,
    /// The facts behind the explanation; `None` if they would be about another entry at the same index.
    facts: Option<Answer>,
    /// The goal of the search for steps that end the wait. Only a "why not" question has one.
    goal: Option<Goal>,
}

/// Returns the heading for a question about an event that the records do not have.
fn no_such_event(event: PastEvent) -> Text {
    let what = match event {
        PastEvent::LostLeadership(server) => text!("leadership that {server} has lost", server),
        PastEvent::LostElection(server) => text!("election that {server} has lost", server),
        PastEvent::Won(server) => text!("election that {server} has won", server),
        PastEvent::NoLeader => "earlier time without a leader".into(),
        PastEvent::Uncommitted(entry) => format!("cause that delayed entry {entry}").into(),
    };
    text!("The recorded events show no {what}", what)
}

impl<'a> Report<'a> {
    /// Answers a question such as "why is entry 4 not committed?".
    pub fn why_not(question: Question, timeline: &'a Timeline) -> Report<'a> {
        let world = timeline.world();
        let facts = Answer::to(question, world, without_setup(timeline.scenario(), timeline.records()));
        let subject = Subject::of(question, world);
        let mut explanation = inspect::explain(subject, timeline);
        explanation.reason = inspect::answer(question, timeline);

        let goal = Some(Goal::of(question, world));
        Report {
            timeline,
            subject,
            question: question.sentence(),
            premise_holds: facts.so,
            explanation,
            facts: Some(facts),
            goal,
        }
    }

    /// Answers a question such as "why is entry 3 committed?".
    pub fn why(asked: Asked, timeline: &'a Timeline) -> Report<'a> {
        let world = timeline.world();
        // Term 0 means that the question has no term, and that no log has the entry or the protocol is Multi-Paxos.
        let name = |entry: Position| if entry.term.0 == 0 { entry.index.to_string() } else { entry.to_string() };
        let (question, premise_holds) = match asked {
            Asked::Leader(server) => {
                (text!("Why is {server} the leader?", server), Goal::Leads(server).is_reached(world))
            }
            Asked::Committed(entry) => {
                (format!("Why is entry {} committed?", name(entry)).into(), Goal::Committed(entry).is_reached(world))
            }
            Asked::Fate(entry) => (format!("What happened to entry {}?", name(entry)).into(), true),
        };

        let (subject, opposite) = match asked {
            Asked::Leader(server) => (Subject::Server(server), Question::NotLeader(server)),
            Asked::Committed(entry) | Asked::Fate(entry) => {
                (Subject::Entry(entry), Question::NotCommitted(entry.index))
            }
        };
        let explanation = inspect::explain(subject, timeline);

        // The facts come from the opposite question, which names an entry only by its index, and so can mean another
        // one. They are then left out, unless there is no reason to show instead.
        let has_facts = explanation.reason.is_none() || Subject::of(opposite, world) == subject;
        let facts =
            has_facts.then(|| Answer::to(opposite, world, without_setup(timeline.scenario(), timeline.records())));
        Report { timeline, subject, question, premise_holds, explanation, facts, goal: None }
    }

    /// Answers about an event instead, if it has happened, unless the present state has lasted since then.
    pub fn or_past(self, event: Option<PastEvent>) -> Report<'a> {
        let Some(event) = event else { return self };
        let Some(reason) = inspect::explain_past(event, self.timeline) else {
            // The question in the present tense is not the user's, and its answer would contradict it.
            return if self.premise_holds { self } else { Report { question: no_such_event(event), ..self } };
        };
        let present = self.explanation.reason.as_ref();
        if self.premise_holds && present.is_some_and(|present| present.text().contains(reason.first.as_str())) {
            return self;
        }

        let question = match event {
            PastEvent::LostLeadership(server) => text!("Why did {server} lose its leadership?", server),
            PastEvent::LostElection(server) => text!("Why did {server} lose an election?", server),
            PastEvent::Won(server) => text!("Why did {server} win?", server),
            PastEvent::NoLeader => "Why was there no leader?".into(),
            PastEvent::Uncommitted(entry) => format!("Why was entry {entry} not committed sooner?").into(),
        };
        let mut explanation = self.explanation;
        explanation.reason = Some(reason);
        Report { question, premise_holds: true, explanation, facts: None, goal: None, ..self }
    }

    /// Prints the reason and the history. A "why not" question with a true premise also gets the facts, and the steps
    /// that would end the wait. The history and the steps can take seconds, so each part appears when it is ready.
    pub fn print(&self, out: &mut dyn Write) -> io::Result<()> {
        print_rows(out, self.reason_rows())?;
        print_rows(out, self.history_rows())?;
        if !self.premise_holds || self.goal.is_none() {
            return Ok(());
        }

        // Without a reason, the facts are at the top already.
        if self.explanation.reason.is_some() {
            writeln!(out, "Facts")?;
            print_rows(out, self.fact_rows())?;
        }
        print_rows(out, self.remedy_rows())
    }

    fn reason_rows(&self) -> Vec<String> {
        let mut rows = vec![format!("{} (at {})", self.named(self.question.clone()), millis(self.timeline.now()))];
        match &self.explanation.reason {
            Some(reason) => rows.push(format!("  {}{}", self.named(reason.text()), cited(reason.section))),
            None => rows.extend(self.fact_rows()),
        }
        rows
    }

    fn history_rows(&self) -> Vec<String> {
        // `gap` is a sentence about what the history lacks.
        let Explanation { history, gap, .. } = self.with_older_history();
        if history.is_empty() && gap.is_none() {
            return Vec::new();
        }

        let mut rows = vec!["History".into()];
        rows.extend(gap.into_iter().map(|gap| format!("  {}", self.named(gap))));
        rows.extend(history.into_iter().map(|line| format!("  {:>10}  {}", millis(line.at), self.named(line.text))));
        rows
    }

    fn remedy_rows(&self) -> Vec<String> {
        let Some(found) = self.search() else { return Vec::new() };
        let world = self.timeline.world();

        let mut rows = vec![format!("What would it take? {}", self.named(words::found(&found)))];
        for (index, step) in steps_of(&found).iter().enumerate() {
            rows.push(format!("  {}. {}  [{}]", index + 1, self.named(words::step(world, step)), script(step)));
        }
        rows
    }

    fn fact_rows(&self) -> impl Iterator<Item = String> {
        self.facts.iter().flat_map(lines).map(|AnswerLine { text, section, since }| {
            let since = since.map(|since| format!("  (event {}, {})", since.event, millis(since.at)));
            format!("  {}{}{}", self.named(text), cited(section), since.unwrap_or_default())
        })
    }

    /// Returns a sentence with the names of the servers. JSON keeps `S1`.
    fn named(&self, text: Text) -> Text {
        self.timeline.scenario().labels.named(text)
    }

    /// Returns the same keys for every question.
    pub fn as_json(&self) -> Value {
        let world = self.timeline.world();
        let Explanation { reason, history, gap, .. } = self.with_older_history();
        let found = self.search();

        let answer = reason.as_ref().map(|reason| json!({ "text": reason.text(), "section": reason.section }));
        let history = history.iter().map(|line| json!({ "text": line.text, "event": line.event, "at_us": line.at.0 }));
        let facts = self.facts.iter().flat_map(|answer| iter::repeat(answer).zip(&answer.reasons));
        let reasons = facts.map(|(answer, reason)| {
            let (text, section) = words::fact_in(answer, &reason.fact);
            let event = reason.since.map(|since| since.event);
            let at = reason.since.map(|since| since.at.0);
            json!({ "text": text, "section": section, "event": event, "at_us": at })
        });
        let steps = found
            .iter()
            .flat_map(steps_of)
            .map(|step| json!({ "text": words::step(world, step), "script": script(step) }));

        json!({
            "question": self.question,
            "at_us": world.now().0,
            "so": self.premise_holds,
            "answer": answer,
            "history": history.collect::<Vec<_>>(),
            "history_gap": gap,
            "reasons": reasons.collect::<Vec<_>>(),
            "found": matches!(found, Some(Found::Way(_))),
            "takes": steps.collect::<Vec<_>>(),
        })
    }

    fn with_older_history(&self) -> Explanation {
        let Report { timeline, subject, .. } = *self;
        let older = LazyCell::new(|| older_records::replay(timeline));
        // A history that is full asks for no older record, and so needs no replay.
        let mut latest_first = iter::once(&older).flat_map(|older| older.iter().rev());

        let mut explanation = self.explanation.clone();
        inspect::add_older(&mut explanation, subject, &mut latest_first, timeline.world(), timeline);
        explanation
    }

    fn search(&self) -> Option<Found> {
        Some(Search::new(self.goal.clone()?, BuiltIn::of(self.timeline.world()).ok()?).finish())
    }
}

fn print_rows(out: &mut dyn Write, rows: impl IntoIterator<Item = String>) -> io::Result<()> {
    for row in rows {
        writeln!(out, "{row}")?;
    }
    out.flush()
}

fn steps_of(found: &Found) -> &[Step] {
    match found {
        Found::Way(steps) => steps,
        _ => &[],
    }
}

fn cited(section: Option<&str>) -> String {
    section.map(|section| format!(" · {section}")).unwrap_or_default()
}

/// Returns a step in the language of scenarios.
fn script(step: &Step) -> String {
    match step {
        Step::Do(action) => format_action(action),
        Step::Wait(until) => format!("at {until}"),
    }
}
