//! `raftlab why`: explains a server, an entry or a client, and finds the steps that would end its wait.

mod older_records;
mod report;
mod slow_writes;

use std::io::Write;
use std::process::ExitCode;

use clap::Args;
use raft_core::Time;
use raft_library::bottleneck;
use raft_sim_explain::why::{ASKED_ABOUT, AskError, ask, ask_about, ask_past};

use self::report::Report;
use crate::arguments::time;
use crate::input::Input;
use crate::outcome::Outcome;
use crate::output::Output;

/// Explain a server, an entry, a client or slow writes, and find what helps
#[derive(Args)]
#[command(after_help = QUESTIONS)]
pub struct Why {
    #[command(flatten)]
    input: Input,
    /// The question
    #[arg(required = true)]
    question: Vec<String>,
    /// Ask at this simulated time [default: the last step]
    #[arg(long, value_name = "TIME", value_parser = time)]
    at: Option<Time>,
    /// Print the answer as JSON
    #[arg(long)]
    json: bool,
}

const QUESTIONS: &str = "\
Questions:
  why is S3 the leader?
  why is S3 not leader?
  why did S3 step down?
  why did S3 lose the election?
  why is nobody leader?
  why was there no leader?
  why is entry 3 committed?
  why is entry 4 not committed?
  what happened to entry 2@1?
  why does S3 not know that entry 4 is committed?
  why does C1 #2 wait?
  why are writes slow?";

impl Why {
    /// Answers the question.
    pub fn run(self, out: &mut Output) -> Outcome {
        let timeline = self.input.load()?.timeline(self.at);
        let world = timeline.world();
        let text = self.question.join(" ");

        // There are three kinds of questions, tried in this order: why something has not happened (`ask`), why it has
        // (`ask_about`), and why writes are slow.
        let report = match ask(&text, world) {
            Ok(question) => Ok(Report::why_not(question, &timeline)),
            Err(AskError::NotUnderstood(_)) => ask_about(&text, world).map(|asked| Report::why(asked, &timeline)),
            Err(error) => Err(error),
        };
        let report = match report {
            Ok(report) => report.or_past(ask_past(&text, &timeline)),
            Err(AskError::NotUnderstood(_)) if bottleneck::is_asked(&text) => {
                return slow_writes::answer(&timeline, self.json, out);
            }
            Err(error @ AskError::NotUnderstood(_)) => {
                return Err(format!("{error}\n  {}\n  why are writes slow?", ASKED_ABOUT.join("\n  ")).into());
            }
            Err(error) => return Err(error.to_string().into()),
        };

        if self.json {
            writeln!(out, "{}", report.as_json())?;
        } else {
            report.print(out)?;
        }
        Ok(ExitCode::SUCCESS)
    }
}
