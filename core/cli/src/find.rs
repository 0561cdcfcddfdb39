//! `raftlab find`: the answer to a question, and the scenarios that show it.

use std::io::Write;

use clap::Args;
use raft_library::scenarios::fix_of;
use raft_library::search::{Found, Hit, Library};
use raft_library::trials::{self, Trial};
use raft_sim_traces::problems::LogDiagnosis;
use serde_json::{Value, json};

use crate::arguments::count;
use crate::convert::{LOCAL, base};
use crate::log_advice;
use crate::log_file::read_log;
use crate::outcome::{Outcome, verdict};
use crate::output::{Output, note};
use crate::source::sole_file;

/// Find the answer to a question, and the scenarios that show it
#[derive(Args)]
#[command(after_help = EXAMPLES)]
pub struct Find {
    /// A question, a name of the paper, a symptom or lines of a log; or one log file, or - for standard input
    #[arg(required = true, value_name = "WORDS")]
    words: Vec<String>,
    /// Print at most this many results
    #[arg(long, value_name = "N", value_parser = count, default_value_t = 3)]
    limit: u64,
    /// Print the URL of each answer and scenario in your playground, for a ticket or a chat [default: $PLAYGROUND_URL, else that
    /// of `cargo xtask serve`]
    #[arg(long, value_name = "URL", num_args = 0..=1, require_equals = true, default_missing_value = "")]
    url: Option<String>,
    /// Print the scenarios as JSON
    #[arg(long)]
    json: bool,
}

const EXAMPLES: &str = "\
Examples:
  raftlab find nextIndex
  raftlab find \"why does my leader change when the disk is slow\"
  raftlab find \"tocommit(3730) is out of range [lastIndex(0)]\"
  journalctl -u etcd | raftlab find -";

const NOTHING: &str = "nothing fits: no answer or known problem matches this. Try fewer words, a name such as \
    nextIndex, a problem such as \"the leader changes often\", or the warnings and errors of your log";

impl Find {
    /// Prints the results that fit, the best first.
    pub fn run(self, out: &mut Output) -> Outcome {
        let library = Library::new();
        let question = sole_file(&self.words)?.map_or_else(|| Ok(self.words.join(" ")), read_log)?;
        let hits: Vec<Hit<'_>> = library.search(&question).into_iter().take(self.limit as usize).collect();
        let address = self.url.map(base).transpose()?;
        let trials = trials::search(&question).into_iter().take(self.limit as usize);
        let trials: Vec<String> = trials.map(|trial| trial_text(trial, address.as_deref())).collect();
        if hits.is_empty() && trials.is_empty() {
            note(NOTHING);
        }
        if self.json {
            // The list has only scenarios. A trial is none, and a problem outside Raft has none.
            trials.iter().for_each(|trial| note(trial.trim_end()));
            hits.iter().filter(|hit| hit.found.is_none()).for_each(|hit| note(problem(hit, &question).trim_end()));
            let found = hits.iter().filter_map(|hit| Some(as_json(&hit.found?, hit, address.as_deref())));
            let found: Vec<Value> = found.collect();
            writeln!(out, "{}", json!(found))?;
            return Ok(verdict(!found.is_empty()));
        }
        let text = |hit: &Hit<'_>| {
            problem(hit, &question)
                + &hit.found.map(|found| as_text(&found, hit, address.as_deref())).unwrap_or_default()
        };
        let mut results: Vec<String> = hits.iter().map(text).collect();
        let has_answer = hits.first().is_some_and(|hit| hit.fits);
        if !has_answer && let Some(first) = results.first_mut() {
            first.insert_str(0, "Related scenarios:\n\n");
        }
        // As on the page, trials follow an answer, and come before scenarios that have only some of the words.
        let position = usize::from(has_answer);
        results.splice(position..position, trials);
        results.truncate(self.limit as usize);
        out.write_all(results.join("\n").as_bytes())?;
        Ok(verdict(!results.is_empty()))
    }
}

fn trial_text(trial: &Trial, address: Option<&str>) -> String {
    let link = format!("#trial={}", trial.name);
    let page = address.map(|address| format!("  {address}{link}\n")).unwrap_or_default();
    format!("Try this: {}\n  {}\n  raftlab open '{link}'\n{page}", trial.title, trial.about)
}

/// Returns what a known line of a log proves, with its possible causes and checks.
fn problem(hit: &Hit<'_>, log: &str) -> String {
    let Some(LogDiagnosis { line: number, meaning, advice, .. }) = &hit.diagnosis else { return String::new() };
    let line = hit.quoted_line(log).map(|line| format!("  line {number}: {line}\n"));
    format!("The log says: {meaning}.\n{}{}", line.unwrap_or_default(), log_advice::as_text(advice, "  "))
}

fn as_text(found: &Found<'_>, hit: &Hit<'_>, address: Option<&str>) -> String {
    let entry = found.entry;
    let name = entry.shipped.name;
    let head = match found.answer {
        Some(answer) => format!("{}\n  {}\n", answer.question, answer.text),
        None if hit.diagnosis.is_some() => format!("  See the mechanism: {}\n", entry.title),
        None => format!("{}\n  {}\n", entry.title, entry.about),
    };
    let until = found.answer.map(|answer| format!(" --until {}", answer.moment.at)).unwrap_or_default();
    let title = found.answer.map(|_| format!("    # {}", entry.title)).unwrap_or_default();
    let run = format!("  raftlab run '{}'{until}{title}\n", link(name));
    let fix = fix_of(name).map(|fix| format!("  The same run with the fix: raftlab run '{}'\n", link(fix.name)));
    let pages = address.map(|address| {
        let answer = found.answer.and_then(|answer| answer_page(address, answer.name));
        answer.into_iter().chain([page(address, name)]).map(|page| format!("  {page}\n")).collect::<String>()
    });
    [head, run, fix.unwrap_or_default(), pages.unwrap_or_default()].concat()
}

fn as_json(found: &Found<'_>, hit: &Hit<'_>, address: Option<&str>) -> Value {
    let entry = found.entry;
    let name = entry.shipped.name;
    let answer = found.answer.map(|answer| {
        json!({
            "name": answer.name,
            "question": answer.question,
            "text": answer.text,
            "link": answer.moment.link(),
            "page": address.and_then(|address| answer_page(address, answer.name)),
        })
    });
    let problem = hit.diagnosis.as_ref().map(|found| log_advice::as_json(found.problem, &found.meaning, &found.advice));
    json!({
        "name": name,
        "title": entry.title,
        "about": entry.about,
        "answer": answer,
        "problem": problem,
        "fits": hit.fits,
        "link": link(name),
        "fix": fix_of(name).map(|fix| link(fix.name)),
        "page": address.map(|address| page(address, name)),
    })
}

/// Returns the link that `raftlab` and the playground open.
fn link(name: &str) -> String {
    format!("#demo={name}")
}

/// Returns the address of the scenario in a playground. A release has a page for each scenario, and chats show a preview
/// of this page.
fn page(address: &str, name: &str) -> String {
    release(address).map_or_else(|| format!("{LOCAL}{}", link(name)), |folder| format!("{folder}/s/{name}.html"))
}

/// Returns the address of the page of an answer. Only a release has it.
fn answer_page(address: &str, name: &str) -> Option<String> {
    release(address).map(|folder| format!("{folder}/a/{name}.html"))
}

/// Returns the folder of a release, or `None` for the playground of `cargo xtask serve`.
fn release(address: &str) -> Option<&str> {
    let folder = address.trim_end_matches("index.html").trim_end_matches('/');
    (folder != LOCAL.trim_end_matches('/')).then_some(folder)
}
