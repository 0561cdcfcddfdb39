//! `raftlab logs`: says whether some logs can exist, and what can happen next.

use std::io::Write;

use clap::Args;
use raft_core::{ServerId, Term};
use raft_sim_classroom::possible_logs::{Candidate, Committed, Contradiction, Fate, Logs as Given, Origin, Outlook};
use raft_sim_engine::share_link::{View, encode};
use raft_sim_scenario::parse;
use serde_json::{Value, json};

use crate::outcome::{Outcome, verdict};
use crate::output::Output;

/// Say whether some logs can exist, who can win, and which entries can be lost
#[derive(Args)]
#[command(after_help = FORMS)]
pub struct Logs {
    /// The log of each server: the terms of its entries from index 1
    #[arg(required = true, value_name = "LOG")]
    logs: Vec<String>,
    /// Let each new leader append an empty entry (§8)
    #[arg(long)]
    no_op: bool,
    /// Add an entry whose write a client knows to be successful: its index and its term
    #[arg(long, value_name = "INDEX@TERM")]
    confirmed: Vec<String>,
    /// Print only the scenario of the run that leads to the logs
    #[arg(long, conflicts_with = "json")]
    run: bool,
    /// Print the result as JSON
    #[arg(long)]
    json: bool,
}

const FORMS: &str = "\
Forms of a log:
  \"S1: 1 1 2\"                  three entries
  \"S1: none\"                   no entry
  \"S1: 1 1 2 term 3 vote S2\"   the current term, and the vote in this term
  \"S1: 1 1 2 commit 2\"         the commit index that the server knows";

impl Logs {
    /// Prints the answer. Exit code 1 means that no run has these logs.
    pub fn run(self, out: &mut Output) -> Outcome {
        let mut logs = Given::read(self.logs.iter().map(String::as_str)).map_err(|error| error.to_string())?;
        logs.no_op = self.no_op;
        for entry in &self.confirmed {
            let entry = logs.read_entry(entry).map_err(|error| format!("--confirmed {entry}: {error}"))?;
            logs.confirmed.push(entry);
        }
        let answer = logs.run();
        let is_possible = answer.is_ok();
        match answer {
            Ok(run) if self.run => write!(out, "{}", run.scenario)?,
            Ok(run) if self.json => writeln!(out, "{}", possible(&run, &logs.outlook()))?,
            Ok(run) => print(&run, &logs.outlook(), out)?,
            Err(reason) if self.json => writeln!(out, "{}", impossible(&reason))?,
            Err(reason) => writeln!(out, "These logs are impossible.\n{}", reason.text)?,
        }
        Ok(verdict(is_possible))
    }
}

fn print(run: &Origin, outlook: &Outlook, out: &mut Output) -> std::io::Result<()> {
    writeln!(out, "These logs are possible.\n\nNext election:")?;
    for candidate in &outlook.candidates {
        writeln!(out, "  {}", candidate.text())?;
    }
    if !outlook.entries.is_empty() {
        writeln!(out, "\nEntry  Term  Committed  Can be lost       Servers")?;
    }
    for fate @ Fate { at, servers, committed, .. } in &outlook.entries {
        let lost = outlook.loss(fate);
        let servers: Vec<String> = servers.iter().map(ToString::to_string).collect();
        let (index, term, committed) = (at.index.0, at.term.0, committed.name());
        writeln!(out, "{index:>5}  {term:>4}  {committed:<9}  {lost:<16}  {}", servers.join(" "))?;
    }
    let leaders: Vec<String> = run.leaders.iter().map(|(term, server)| format!("{server} in term {term}")).collect();
    let leaders = if leaders.is_empty() { "none".into() } else { leaders.join(", ") };
    writeln!(out, "\nLeaders of the shortest run: {leaders}")?;
    let link = parse(&run.scenario).map(|parsed| encode(&parsed.scenario, &View::default()));
    writeln!(out, "{}", link.unwrap_or_default())
}

fn possible(run: &Origin, outlook: &Outlook) -> Value {
    let leader = |(term, server): &(Term, ServerId)| json!({ "term": term.0, "server": name(server) });
    let candidate = |Candidate { server, voters, can_win }: &Candidate| json!({ "server": name(server), "canWin": can_win, "voters": voters.iter().map(name).collect::<Vec<_>>() });
    let entry = |Fate { at, servers, committed, lost_if_wins }: &Fate| {
        json!({
            "index": at.index.0,
            "term": at.term.0,
            "servers": servers.iter().map(name).collect::<Vec<_>>(),
            "committed": Committed::name(*committed),
            "lostIfWins": lost_if_wins.as_ref().map(name),
        })
    };
    json!({
        "possible": true,
        "candidates": outlook.candidates.iter().map(candidate).collect::<Vec<_>>(),
        "entries": outlook.entries.iter().map(entry).collect::<Vec<_>>(),
        "leaders": run.leaders.iter().map(leader).collect::<Vec<_>>(),
        "run": run.scenario,
    })
}

fn impossible(reason: &Contradiction) -> Value {
    let cells = reason.cells.map(|cell| json!({ "server": name(&cell.server), "index": cell.index.0 }));
    json!({ "possible": false, "reason": reason.text.to_string(), "cells": cells })
}

fn name(server: &ServerId) -> String {
    server.to_string()
}
