//! `raftlab rule`: compares a rule with the paper's and shows a run in which it fails.

use std::io::Write;
use std::time::Duration;

use clap::{Args, ValueHint};
use raft_library::counterexamples::{known_runs, worse_runs};
use raft_sim_scenario as scenario;
use raft_sim_scenario::rule::table::TABLE;
use raft_sim_scenario::rule::{Comparison, EditedRule, Rule as Row};
use serde_json::json;

use crate::arguments::duration;
use crate::explore::Explore;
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
        let rules = read(rule)?;
        let compared: Vec<(&EditedRule, Comparison)> = rules.iter().map(|edited| (edited, edited.compare())).collect();
        let is_same = compared.iter().all(|(_, comparison)| *comparison == Comparison::Same);
        let is_safe = compared.iter().all(|(_, comparison)| comparison.is_safe());
        let known = if is_safe { None } else { known_runs(&rules).finish().map(|run| scenario::format(&run)) };
        let must_search = !is_safe && known.is_none();
        let search = if must_search { Some(Explore::with_rules(rules.clone(), self.time)?) } else { None };
        let violates = known.is_some() || search.as_ref().is_some_and(|report| report.found.is_some());
        // Without a violation, the rule can still stop the cluster.
        let stalled = if violates || is_same { None } else { worse_runs(&rules).finish() };
        let stalled = stalled.map(|run| scenario::format(&run));
        let fails = violates || stalled.is_some();
        if self.json {
            let rule = |(edited, comparison): &(&EditedRule, Comparison)| {
                json!({
                    "rule": edited.to_string(),
                    "paper": edited.rule.paper().to_string(),
                    "verdict": comparison.name(),
                    "text": comparison.text(edited.rule).to_string(),
                })
            };
            let rules: Vec<_> = compared.iter().map(rule).collect();
            writeln!(out, "{}", json!({ "rules": rules, "stalled": stalled, "known": known, "search": search }))?;
            return Ok(verdict(!fails));
        }
        for (edited, comparison) in &compared {
            let row = edited.rule.row();
            writeln!(out, "# {edited}\n# {}", comparison.text(edited.rule))?;
            if *comparison != Comparison::Same {
                writeln!(out, "# The paper's rule ({}): {}\n# {}", row.section, edited.rule.paper(), row.why)?;
            }
        }
        match &search {
            Some(report) if report.found.is_some() => return report.print(false, out),
            Some(_) => writeln!(out, "# We found no violation in {:?}. The rule may be safe.", self.time)?,
            None => {}
        }
        match (known, stalled) {
            (Some(run), _) => write!(out, "# This run violates a safety property.\n{run}")?,
            (None, Some(run)) => write!(out, "# The cluster does not reach the goal of this run.\n{run}")?,
            (None, None) if is_same => {}
            (None, None) => writeln!(out, "# The cluster reaches the goals of all simple runs.")?,
        }
        Ok(verdict(!fails))
    }
}

/// Reads the text of a rule, or the rules of a scenario.
fn read(text: &str) -> Result<Vec<EditedRule>, String> {
    let line = text.trim_start();
    let line = line.strip_prefix("rule ").unwrap_or(line);
    let end = line.find(|c: char| !c.is_ascii_alphanumeric() && c != '-' && c != '_').unwrap_or(line.len());
    let (name, rest) = line.split_at(end);
    // The name of a file can contain a colon, too.
    let is_known = || Row::find(&name.replace('_', "-").to_lowercase()).is_some();
    let is_rule = rest.trim_start().starts_with('=') || rest.trim_start().starts_with(':') && is_known();
    if is_rule && !is_file(text) {
        return EditedRule::parse(line).map(|rule| vec![rule]).map_err(|error| error.to_string());
    }
    let rules = load(text)?.scenario().rules;
    if rules.is_empty() {
        return Err(format!("{text}: the scenario has no rule: add a line such as \"rule majority = voters / 2\""));
    }
    Ok(rules)
}

/// Prints the paper's rules.
fn list(json: bool, out: &mut Output) -> Outcome {
    for row in TABLE {
        match json {
            true => writeln!(
                out,
                "{}",
                json!({ "rule": row.name, "paper": row.paper, "means": row.means, "why": row.why, "section": row.section })
            )?,
            false => {
                writeln!(out, "{} = {}\n    {} ({})\n    {}", row.name, row.paper, row.means, row.section, row.why)?
            }
        }
    }
    Ok(verdict(true))
}
