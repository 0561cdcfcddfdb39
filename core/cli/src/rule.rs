//! `raftlab rule`: compares a rule with the paper's and shows a run in which it fails.
//!
//! The search for such a run has three stages, and ends at the first run that it finds:
//!
//! 1. Replay the known counterexamples, unless the comparison shows that the rules are safe.
//! 2. Under the same condition, let the explorer search for a violation.
//! 3. Look for a *stalled* run, which is safe but goes worse than with the paper's rules, unless the rules equal those.

use std::io::{self, Write};
use std::process::ExitCode;
use std::time::Duration;

use clap::{Args, ValueHint};
use raft_library::counterexamples::{known_runs, worse_runs};
use raft_sim_scenario as scenario;
use raft_sim_scenario::rule::table::TABLE;
use raft_sim_scenario::rule::{Comparison, EditedRule, Rule as RuleKind};
use serde_json::{Value, json};

use crate::arguments::duration;
use crate::explore::{Explore, Report};
use crate::input::load;
use crate::outcome::{Outcome, verdict};
use crate::output::Output;
use crate::source::is_file;

/// Compare a rule of Raft with the paper's, and show a run in which it fails
#[derive(Args)]
pub struct Rule {
    /// A rule such as "majority = voters / 2", or a scenario with rules [default: list all rules]
    #[arg(value_name = "RULE", allow_hyphen_values = true, value_hint = ValueHint::FilePath)]
    rule: Option<String>,
    /// Limit the real time of the search for a violation
    #[arg(long, value_name = "TIME", value_parser = duration, default_value = "20s")]
    time: Duration,
    /// Print the result as JSON
    #[arg(long)]
    json: bool,
}

impl Rule {
    /// Prints the comparison of each rule, and a run in which they fail. Exit code 1 means that there is such a run.
    pub fn run(self, out: &mut Output) -> Outcome {
        let Some(rule) = &self.rule else { return list(self.json, out) };
        let analysis = Analysis::of(&read(rule)?, self.time)?;

        if self.json {
            writeln!(out, "{}", analysis.as_json())?;
        } else {
            analysis.print_comparisons(out)?;
            analysis.print_run(self.time, out)?;
        }
        Ok(verdict(!analysis.has_violation() && analysis.stalled_run.is_none()))
    }
}

/// The comparison of some rules with the paper's, and the result of each stage. A run is the text of its scenario.
struct Analysis {
    comparisons: Vec<(EditedRule, Comparison)>,
    known_run: Option<String>,
    /// `None` if the explorer was not needed.
    search: Option<Report>,
    stalled_run: Option<String>,
}

impl Analysis {
    fn of(rules: &[EditedRule], search_time: Duration) -> Result<Analysis, String> {
        let comparisons = rules.iter().map(|edited| (edited.clone(), edited.compare())).collect();
        let mut analysis = Analysis { comparisons, known_run: None, search: None, stalled_run: None };

        let is_safe = analysis.comparisons.iter().all(|(_, comparison)| comparison.is_safe());
        if !is_safe {
            match known_runs(rules).finish() {
                Some(run) => analysis.known_run = Some(scenario::format(&run)),
                None => analysis.search = Some(Explore::with_rules(rules.to_vec(), search_time)?),
            }
        }

        if !analysis.has_violation() && !analysis.equals_paper() {
            analysis.stalled_run = worse_runs(rules).finish().map(|run| scenario::format(&run));
        }
        Ok(analysis)
    }

    fn equals_paper(&self) -> bool {
        self.comparisons.iter().all(|(_, comparison)| *comparison == Comparison::Same)
    }

    fn has_violation(&self) -> bool {
        self.known_run.is_some() || self.search.as_ref().is_some_and(|report| report.found.is_some())
    }

    fn as_json(&self) -> Value {
        let rule = |(edited, comparison): &(EditedRule, Comparison)| {
            json!({
                "rule": edited.to_string(),
                "paper": edited.rule.paper().to_string(),
                "verdict": comparison.name(),
                "text": comparison.text(edited.rule).to_string(),
            })
        };
        let rules: Vec<_> = self.comparisons.iter().map(rule).collect();
        json!({ "rules": rules, "stalled": self.stalled_run, "known": self.known_run, "search": self.search })
    }

    /// Prints the comparisons as comments of the scenario that follows them.
    fn print_comparisons(&self, out: &mut Output) -> io::Result<()> {
        for (edited, comparison) in &self.comparisons {
            writeln!(out, "# {edited}\n# {}", comparison.text(edited.rule))?;
            if *comparison != Comparison::Same {
                let row = edited.rule.row();
                writeln!(out, "# The paper's rule ({}): {}\n# {}", row.section, edited.rule.paper(), row.why)?;
            }
        }
        Ok(())
    }

    fn print_run(&self, search_time: Duration, out: &mut Output) -> io::Result<()> {
        if let Some(run) = &self.known_run {
            return write!(out, "# This run violates a safety property.\n{run}");
        }

        if let Some(report) = &self.search {
            if report.found.is_some() {
                return out.write_all(report.text().as_bytes());
            }
            writeln!(out, "# We found no violation in {search_time:?}. The rule may be safe.")?;
        }

        match &self.stalled_run {
            Some(run) => write!(out, "# The cluster does not reach the goal of this run.\n{run}"),
            None if self.equals_paper() => Ok(()),
            None => writeln!(out, "# The cluster reaches the goals of all simple runs."),
        }
    }
}

/// Reads the text of a rule, or the rules of a scenario.
fn read(text: &str) -> Result<Vec<EditedRule>, String> {
    let line = text.trim_start();
    let line = line.strip_prefix("rule ").unwrap_or(line);
    if looks_like_rule(line) && !is_file(text) {
        return EditedRule::parse(line).map(|rule| vec![rule]).map_err(|error| error.to_string());
    }

    let rules = load(text)?.scenario().rules;
    if rules.is_empty() {
        return Err(format!("{text}: the scenario has no rule: add a line such as \"rule majority = voters / 2\""));
    }
    Ok(rules)
}

/// Returns true for `NAME = …`, and for `NAME: …` with the name of a rule. A path or a link can contain a colon, too.
fn looks_like_rule(line: &str) -> bool {
    let name_end = line.find(|c: char| !c.is_ascii_alphanumeric() && c != '-' && c != '_').unwrap_or(line.len());
    let (name, rest) = line.split_at(name_end);
    match rest.trim_start().chars().next() {
        Some('=') => true,
        Some(':') => RuleKind::find(&name.replace('_', "-").to_lowercase()).is_some(),
        _ => false,
    }
}

/// Prints the paper's rules.
fn list(json: bool, out: &mut Output) -> Outcome {
    for row in TABLE {
        if json {
            let rule = json!({
                "rule": row.name,
                "paper": row.paper,
                "means": row.means,
                "why": row.why,
                "section": row.section,
            });
            writeln!(out, "{rule}")?;
        } else {
            writeln!(out, "{} = {}\n    {} ({})\n    {}", row.name, row.paper, row.means, row.section, row.why)?;
        }
    }
    Ok(ExitCode::SUCCESS)
}
