//! `raftlab why`: explains why a condition does not hold, and finds the steps that would achieve it.

mod slow_writes;

use std::io::Write;
use std::process::ExitCode;

use clap::Args;
use raft_core::Time;
use raft_library::bottleneck;
use raft_sim_engine::world::World;
use raft_sim_explain::export::millis;
use raft_sim_explain::narration::answer::{AnswerLine, lines};
use raft_sim_explain::narration::why as text;
use raft_sim_explain::why::{Answer, AskError, Found, Goal, Search, Step, ask};
use raft_sim_scenario::format_action;
use serde_json::{Value, json};

use crate::arguments::time;
use crate::input::Input;
use crate::outcome::Outcome;
use crate::output::Output;

/// Explain why a condition does not hold or why writes are slow, and find what helps
#[derive(Args)]
#[command(after_help = QUESTIONS)]
pub struct Why {
    #[command(flatten)]
    input: Input,
    /// The question
    #[arg(required = true)]
    question: Vec<String>,
    /// Ask at this simulated time [default: the last step]
    #[arg(long, aliases = ["until", "to"], value_name = "TIME", value_parser = time)]
    at: Option<Time>,
    /// Print the answer as JSON
    #[arg(long)]
    json: bool,
}

const QUESTIONS: &str = "\
Questions:
  why is S3 not leader?
  why is nobody leader?
  why is entry 4 not committed?
  why does S3 not know that entry 4 is committed?
  why does C1 #2 wait?
  why are writes slow?";

impl Why {
    /// Answers the question.
    pub fn run(self, out: &mut Output) -> Outcome {
        let timeline = self.input.load()?.timeline(self.at);
        let world = timeline.run().world();
        let asked = self.question.join(" ");
        let question = match ask(&asked, world) {
            Ok(question) => question,
            Err(AskError::NotUnderstood(_)) if bottleneck::is_asked(&asked) => {
                return slow_writes::answer(&timeline, self.json, out);
            }
            Err(error @ AskError::NotUnderstood(_)) => return Err(format!("{error}\n  why are writes slow?").into()),
            Err(error) => return Err(error.to_string().into()),
        };
        let answer = Answer::to(question, world, timeline.records());
        let found = Search::new(Goal::of(question, world), world).finish();
        if self.json {
            writeln!(out, "{}", as_json(&answer, &found, world))?;
        } else {
            out.write_all(as_text(&answer, &found, world).as_bytes())?;
        }
        Ok(ExitCode::SUCCESS)
    }
}

fn as_text(answer: &Answer, found: &Found, world: &World) -> String {
    let mut text = format!("{} (at {})\n", answer.question, millis(world.now()));
    for AnswerLine { text: sentence, section, since } in lines(answer) {
        let section = section.map(|section| format!(" · {section}")).unwrap_or_default();
        let since = since.map(|since| format!("  (event {}, {})", since.event, millis(since.at)));
        text.push_str(&format!("  {sentence}{section}{}\n", since.unwrap_or_default()));
    }
    if answer.so {
        text.push_str(&format!("What would it take? {}\n", text::found(found)));
        for (number, step) in way(found).iter().enumerate() {
            text.push_str(&format!("  {}. {}  [{}]\n", number + 1, text::step(world, step), script(step)));
        }
    }
    text
}

fn way(found: &Found) -> &[Step] {
    match found {
        Found::Way(steps) => steps,
        _ => &[],
    }
}

/// The step as a scenario has it.
fn script(step: &Step) -> String {
    match step {
        Step::Do(action) => format_action(action),
        Step::Wait(until) => format!("at {until}"),
    }
}

fn as_json(answer: &Answer, found: &Found, world: &World) -> Value {
    let reasons = answer.reasons.iter().map(|reason| {
        let (text, section) = text::fact(&reason.fact);
        let (event, at) = (reason.since.map(|since| since.event), reason.since.map(|since| since.at.0));
        json!({ "text": text, "section": section, "event": event, "at_us": at })
    });
    let steps = way(found).iter();
    let steps = steps.map(|step| json!({ "text": text::step(world, step), "script": script(step) }));
    json!({
        "question": answer.question.to_string(),
        "at_us": world.now().0,
        "so": answer.so,
        "reasons": reasons.collect::<Vec<_>>(),
        "found": matches!(found, Found::Way(_)),
        "takes": steps.collect::<Vec<_>>(),
    })
}
