//! `raftlab logs`: says whether some logs can exist, and what can happen next.

use std::io::Write;

use clap::Args;
use raft_core::{ServerId, Term};
use raft_sim_classroom::class_list::is_workbook;
use raft_sim_classroom::possible_logs::{
    Candidate, Committed, Contradiction, EntryRisk, Fate, LogAnswer, LogTable, PastedQuestion, ServerLog,
};
use raft_sim_engine::share_link::{View, encode};
use raft_sim_scenario::characters::shown;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{MAX_BYTES, parse};
use raft_sim_traces::decode::decode;
use serde_json::{Value, json};

use crate::outcome::{Outcome, verdict};
use crate::output::{Output, note};
use crate::source::{read_bytes, sole_file};
use crate::workbook;

/// Check whether logs can exist, who can win, and which entries can be lost
#[derive(Args)]
#[command(after_help = FORMS)]
pub struct Logs {
    /// The log of each server: the terms of its entries. One argument can be a whole table, its file, or - for standard input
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
  \"S1: 1 1 2 commit 2\"         the commit index that the server knows
  \"S1: 1 1 2 leader\"           the leader of the newest term
  \"S1: 1 1 2 down\"             a server that stays down
  \"(a) [1][1][2]\"              other names and brackets, as a course prints them
  \"S1: (1,1) (2,1) (3,2)\"      pairs: the number that counts up is the index
  \"index 10 11 12\"             before the logs: they start at index 10";

impl Logs {
    /// Prints the answer. Exit code 1 means that no run has these logs.
    pub fn run(self, out: &mut Output) -> Outcome {
        let question = read_question(&self.logs)?;
        if let Some(warning) = question.warning() {
            note(question.unread.iter().fold(warning.to_string(), |all, line| format!("{all}\n  {}", shown(line))));
        }
        let mut table = question.table;
        table.logs.no_op = self.no_op;
        for entry in &self.confirmed {
            let entry = table.logs.read_entry(entry).map_err(|error| format!("--confirmed {entry}: {error}"))?;
            table.logs.confirmed.push(entry);
        }
        let answer = table.answer();
        match &answer {
            Ok(answer) if self.run => write!(out, "{}", answer.origin.scenario)?,
            Ok(answer) if self.json => writeln!(out, "{}", possible(&table, answer))?,
            Err(reason) if self.json => writeln!(out, "{}", impossible(&table, reason))?,
            Ok(answer) => {
                writeln!(out, "These logs are possible.")?;
                print_table(&table, out)?;
                print_answer(&table, answer, out)?;
            }
            Err(reason) => {
                writeln!(out, "These logs are impossible.\n{}", table.with_names(&reason.text))?;
                print_table(&table, out)?;
            }
        }
        Ok(verdict(answer.is_ok()))
    }
}

fn read_question(arguments: &[String]) -> Result<PastedQuestion, String> {
    if let Some(file) = sole_file(arguments)? {
        return PastedQuestion::read(&[&read_table(file)?]).map_err(|error| format!("{file}: {error}"));
    }
    let texts: Vec<&str> = arguments.iter().map(String::as_str).collect();
    let question = PastedQuestion::read(&texts).map_err(|error| error.to_string())?;
    match arguments {
        // A mistyped file name would be a cluster of one server with an empty log.
        [word] if *word == question.table.name(ServerId(1)) => {
            Err(format!("{word}: no such file; for a server with an empty log, write \"{word}: none\""))
        }
        _ => Ok(question),
    }
}

/// Reads the text of a table from a file, or from the first filled sheet of a workbook.
pub fn read_table(file: &str) -> Result<String, String> {
    let bytes = read_bytes(file, 4 * MAX_BYTES)?;
    if !is_workbook(&bytes) {
        return Ok(decode(&bytes).0.into_owned());
    }
    let mut sheets = workbook::read(file, &bytes).map_err(|what| format!("{file} is {what}"))?.into_iter();
    let (_, rows) = sheets.next().ok_or_else(|| format!("{file}: the workbook is empty"))?;
    sheets.for_each(|(name, _)| note(format!("{file}: the sheet \"{name}\" is skipped: only the first one is read")));
    let line =
        |row: &Vec<String>| row.iter().map(|cell| cell.replace(['\t', '\r', '\n'], " ") + "\t").collect::<String>();
    Ok(rows.iter().map(|row| line(row) + "\n").collect())
}

/// Prints the logs as they were read, in a form that the command reads, too.
fn print_table(table: &LogTable, out: &mut Output) -> std::io::Result<()> {
    let (rows, first) = (&table.logs.servers, table.first().0 as usize);
    let width = rows.iter().map(|row| columns(&table.name(row.server)) + 1).fold("index".len(), usize::max);
    let last = rows.iter().map(|row| row.log.len()).fold(first, usize::max);
    writeln!(out, "\nThe logs as read, for a cluster of {}:", rows.len())?;
    let mut line = |name: &str, cells: &dyn Fn(usize) -> Option<String>, facts: &str| {
        let cells: String = (first..=last).map(|index| format!("{:>3}", cells(index).unwrap_or_default())).collect();
        writeln!(out, "{}", format!("  {}{cells}  {facts}", padded(name, width)).trim_end())
    };
    line("index", &|index| Some(index.to_string()), "")?;
    for ServerLog { server, log, .. } in rows {
        line(&(table.name(*server) + ":"), &|index| log.get(index - 1).map(Term::to_string), &table.facts(*server))?;
    }
    table.assumptions().iter().try_for_each(|sentence| writeln!(out, "  {}", table.with_names(sentence)))
}

fn print_answer(table: &LogTable, answer: &LogAnswer, out: &mut Output) -> std::io::Result<()> {
    let print_all = |title: &str, sentences: &[Text], out: &mut Output| {
        writeln!(out, "\n{title}")?;
        sentences.iter().try_for_each(|sentence| writeln!(out, "  {}", table.with_names(sentence)))
    };
    print_all("Next election:", &answer.candidates, out)?;
    let risks = answer.risks.iter().map(|risk| table.with_names(&risk.text));
    let entries: Vec<_> =
        answer.outlook.entries.iter().zip(risks).filter(|(fate, _)| fate.at.index >= table.first()).collect();
    let width = entries.iter().map(|(_, risk)| columns(risk)).fold(16, usize::max);
    if !entries.is_empty() {
        writeln!(out, "\nEntry  Term  Committed  {:width$}  Servers", "Can be lost")?;
    }
    for (Fate { at, servers, committed, .. }, risk) in entries {
        let servers: Vec<String> = servers.iter().map(|server| table.name(*server)).collect();
        let (index, term, committed) = (at.index.0, at.term.0, committed.name());
        writeln!(out, "{index:>5}  {term:>4}  {committed:<9}  {}  {}", padded(&risk, width), servers.join(" "))?;
    }
    answer.missing_fact.iter().try_for_each(|sentence| writeln!(out, "{}", table.with_names(sentence)))?;
    print_all("The shortest run:", &answer.history, out)?;
    table.names_in_runs().iter().try_for_each(|sentence| writeln!(out, "  {sentence}"))?;
    let link = parse(&answer.origin.scenario).map(|parsed| encode(&parsed.scenario, &View::default()));
    writeln!(out, "{}", link.unwrap_or_default())
}

/// Returns the width of a text in a terminal, where Chinese characters and emoji take two columns.
fn columns(text: &str) -> usize {
    text.chars().map(|c| if c >= '\u{2E80}' { 2 } else { 1 }).sum()
}

fn padded(text: &str, width: usize) -> String {
    text.to_owned() + &" ".repeat(width.saturating_sub(columns(text)))
}

fn possible(table: &LogTable, answer: &LogAnswer) -> Value {
    let leader = |(term, server): &(Term, ServerId)| json!({ "term": term.0, "server": name(server) });
    let candidate = |Candidate { server, voters, can_win }: &Candidate| json!({ "server": name(server), "canWin": can_win, "voters": voters.iter().map(name).collect::<Vec<_>>() });
    let entry = |(Fate { at, servers, committed, lost_if_wins }, risk): (&Fate, &EntryRisk)| {
        json!({
            "index": at.index.0,
            "term": at.term.0,
            "servers": servers.iter().map(name).collect::<Vec<_>>(),
            "committed": Committed::name(*committed),
            "lostIfWins": lost_if_wins.as_ref().map(name),
            "neverCommitted": risk.is_doomed,
        })
    };
    json!({
        "possible": true,
        "logs": as_read(table),
        "candidates": answer.outlook.candidates.iter().map(candidate).collect::<Vec<_>>(),
        "entries": answer.outlook.entries.iter().zip(&answer.risks).map(entry).collect::<Vec<_>>(),
        "leaders": answer.origin.leaders.iter().map(leader).collect::<Vec<_>>(),
        "run": answer.origin.scenario,
    })
}

fn impossible(table: &LogTable, reason: &Contradiction) -> Value {
    let cells = reason.cells.map(|cell| json!({ "server": name(&cell.server), "index": cell.index.0 }));
    json!({ "possible": false, "logs": as_read(table), "reason": reason.text.to_string(), "cells": cells })
}

fn as_read(table: &LogTable) -> Value {
    let row = |ServerLog { server, log, .. }: &ServerLog| {
        let terms: Vec<u64> = log.iter().map(|term| term.0).collect();
        json!({ "server": name(server), "name": table.name(*server), "terms": terms, "facts": table.facts(*server) })
    };
    table.logs.servers.iter().map(row).collect()
}

fn name(server: &ServerId) -> String {
    server.to_string()
}
