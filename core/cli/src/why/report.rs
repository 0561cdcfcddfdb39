//! The answer to a question about one moment, as text or JSON.

use raft_core::Position;
use raft_sim_engine::timeline::Timeline;
use raft_sim_engine::world::World;
use raft_sim_explain::export::millis;
use raft_sim_explain::inspect::{self, Explanation, Subject};
use raft_sim_explain::narration::answer::{AnswerLine, lines};
use raft_sim_explain::narration::why as text;
use raft_sim_explain::why::{Answer, Asked, Found, Goal, Question, Search, Step};
use raft_sim_scenario::format_action;
use serde_json::{Value, json};

/// Everything that the command says about a question.
pub struct Report {
    question: String,
    /// False if the question assumes something untrue, as "why is S3 the leader?" does about a follower.
    premise_holds: bool,
    explanation: Explanation,
    /// The facts behind the explanation; `None` if they would be about another entry at the same index.
    facts: Option<Answer>,
    /// The result of the search for steps that end the wait. Only a "why not" question has one.
    found: Option<Found>,
}

impl Report {
    /// Answers a question such as "why is entry 4 not committed?".
    pub fn why_not(question: Question, timeline: &Timeline) -> Report {
        let world = timeline.run().world();
        let facts = Answer::to(question, world, timeline.records());
        let mut explanation = inspect::explain(Subject::of(question, world), timeline);
        explanation.reason = inspect::answer(question, timeline);

        let found = Some(Search::new(Goal::of(question, world), world).finish());
        Report { question: question.to_string(), premise_holds: facts.so, explanation, facts: Some(facts), found }
    }

    /// Answers a question such as "why is entry 3 committed?".
    pub fn why(asked: Asked, timeline: &Timeline) -> Report {
        let world = timeline.run().world();
        // Term 0 means that the question has no term, and that no log has the entry or the protocol is Multi-Paxos.
        let name = |entry: Position| if entry.term.0 == 0 { entry.index.to_string() } else { entry.to_string() };
        let (question, premise_holds) = match asked {
            Asked::Leader(server) => (format!("Why is {server} the leader?"), Goal::Leads(server).is_reached(world)),
            Asked::Committed(entry) => {
                (format!("Why is entry {} committed?", name(entry)), Goal::Committed(entry).is_reached(world))
            }
            Asked::Fate(entry) => (format!("What happened to entry {}?", name(entry)), true),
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
        let facts = has_facts.then(|| Answer::to(opposite, world, timeline.records()));
        Report { question, premise_holds, explanation, facts, found: None }
    }

    /// Returns the reason and the history. A "why not" question with a true premise also gets the facts, and the steps
    /// that would end the wait.
    pub fn as_text(&self, world: &World) -> String {
        let Explanation { reason, history, gap, .. } = &self.explanation;
        let mut rows = vec![format!("{} (at {})", self.question, millis(world.now()))];
        match reason {
            Some(reason) => rows.push(format!("  {}{}", reason.text(), cited(reason.section))),
            None => rows.extend(self.fact_rows()),
        }

        // `gap` is a sentence about what the history lacks.
        if !history.is_empty() || gap.is_some() {
            rows.push("History".into());
            rows.extend(gap.iter().map(|gap| format!("  {gap}")));
            rows.extend(history.iter().map(|line| format!("  {:>10}  {}", millis(line.at), line.text)));
        }

        if self.premise_holds
            && let Some(found) = &self.found
        {
            // Without a reason, the facts are at the top already.
            if reason.is_some() {
                rows.push("Facts".into());
                rows.extend(self.fact_rows());
            }
            rows.push(format!("What would it take? {}", text::found(found)));
            for (index, step) in self.remedy_steps().iter().enumerate() {
                rows.push(format!("  {}. {}  [{}]", index + 1, text::step(world, step), script(step)));
            }
        }
        rows.join("\n") + "\n"
    }

    fn fact_rows(&self) -> impl Iterator<Item = String> {
        self.facts.iter().flat_map(lines).map(|AnswerLine { text, section, since }| {
            let since = since.map(|since| format!("  (event {}, {})", since.event, millis(since.at)));
            format!("  {text}{}{}", cited(section), since.unwrap_or_default())
        })
    }

    /// Returns the same keys for every question.
    pub fn as_json(&self, world: &World) -> Value {
        let Explanation { reason, history, gap, .. } = &self.explanation;
        let answer = reason.as_ref().map(|reason| json!({ "text": reason.text(), "section": reason.section }));
        let history = history.iter().map(|line| json!({ "text": line.text, "event": line.event, "at_us": line.at.0 }));
        let reasons = self.facts.iter().flat_map(|facts| &facts.reasons).map(|reason| {
            let (text, section) = text::fact(&reason.fact);
            let event = reason.since.map(|since| since.event);
            let at = reason.since.map(|since| since.at.0);
            json!({ "text": text, "section": section, "event": event, "at_us": at })
        });
        let steps =
            self.remedy_steps().iter().map(|step| json!({ "text": text::step(world, step), "script": script(step) }));

        json!({
            "question": self.question,
            "at_us": world.now().0,
            "so": self.premise_holds,
            "answer": answer,
            "history": history.collect::<Vec<_>>(),
            "history_gap": gap,
            "reasons": reasons.collect::<Vec<_>>(),
            "found": matches!(self.found, Some(Found::Way(_))),
            "takes": steps.collect::<Vec<_>>(),
        })
    }

    fn remedy_steps(&self) -> &[Step] {
        match &self.found {
            Some(Found::Way(steps)) => steps,
            _ => &[],
        }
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
