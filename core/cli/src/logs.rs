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
use serde_json::{Value, json};

use crate::outcome::{Outcome, verdict};
use crate::output::{Output, note};
use crate::source::{checked_text, decode, read_bytes, sole_file};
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
            let lines: String = question.unread.iter().map(|line| format!("\n  {}", shown(line))).collect();
            note(format!("{warning}{lines}"));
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
            Ok(answer) if self.json => writeln!(out, "{}", possible_json(&table, answer))?,
            Err(reason) if self.json => writeln!(out, "{}", impossible_json(&table, reason))?,
            Ok(answer) => {
                writeln!(out, "These logs are possible.")?;
                print_table(&table, out)?;
                print_answer(&table, answer, out)?;
            }
            Err(reason) => {
                let reason = table.with_names(&reason.text);
                match table.old_leader() {
                    Some(remark) => writeln!(out, "{reason}\n{remark}")?,
                    None => writeln!(out, "These logs are impossible.\n{reason}")?,
                }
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

/// Reads the text of a table from a file, or from the first filled sheet of a workbook, with a tab after each cell.
pub fn read_table(file: &str) -> Result<String, String> {
    let bytes = read_bytes(file, 4 * MAX_BYTES)?;
    if !is_workbook(&bytes) {
        return checked_text(file, decode(&bytes));
    }

    let mut sheets = workbook::Workbook::open(file, &bytes, workbook::MergedCells::InFirstRow)
        .map_err(|what| format!("{file} is {what}"))?;
    let (name, sheet) = sheets.next().ok_or_else(|| format!("{file}: the workbook is empty"))?;
    let refusal = |what: workbook::Fault| format!("{file}: the sheet \"{name}\" is {what}");
    let sheet = sheet.map_err(refusal)?;
    for (name, _) in sheets {
        note(format!("{file}: the sheet \"{name}\" is skipped: only the first one is read"));
    }

    let mut text = String::new();
    let width = sheet.width();
    for mut row in sheet.rows() {
        row.resize(width, String::new());
        text.extend(row.iter().map(|cell| cell.replace(['\t', '\r', '\n'], " ") + "\t"));
        text.push('\n');
        if text.len() > 4 * MAX_BYTES {
            return Err(refusal(workbook::Fault::TooLarge));
        }
    }
    Ok(text)
}

/// Prints the logs as they were read, in a form that the command reads, too.
fn print_table(table: &LogTable, out: &mut Output) -> std::io::Result<()> {
    let rows = &table.logs.servers;
    let first_index = table.first().0 as usize;
    let last_index = rows.iter().map(|row| row.log.len()).fold(first_index, usize::max);
    let label = |server| table.name(server) + ":";
    let label_width = rows.iter().map(|row| display_width(&label(row.server))).fold("index".len(), usize::max);
    let line = |label: &str, cells: Vec<String>, facts: &str| {
        let cells: String = cells.iter().map(|cell| format!("{cell:>3}")).collect();
        format!("  {}{cells}  {facts}", padded(label, label_width)).trim_end().to_owned()
    };

    writeln!(out, "\nThe logs as read, for a cluster of {}:", rows.len())?;
    let indexes = (first_index..=last_index).map(|index| index.to_string());
    writeln!(out, "{}", line("index", indexes.collect(), ""))?;
    for ServerLog { server, log, .. } in rows {
        // `log` starts at index 1, even if the table starts later.
        let terms = (first_index..=last_index).map(|index| log.get(index - 1).map(Term::to_string).unwrap_or_default());
        writeln!(out, "{}", line(&label(*server), terms.collect(), &table.facts(*server)))?;
    }
    print_sentences(table, &table.assumptions(), out)
}

fn print_answer(table: &LogTable, answer: &LogAnswer, out: &mut Output) -> std::io::Result<()> {
    writeln!(out, "\nNext election:")?;
    print_sentences(table, &answer.candidates, out)?;

    print_entries(table, answer, out)?;
    if let Some(sentence) = &answer.missing_fact {
        writeln!(out, "{}", table.with_names(sentence))?;
    }

    writeln!(out, "\nThe shortest run:")?;
    print_sentences(table, &answer.history, out)?;
    if let Some(sentence) = table.names_in_runs() {
        writeln!(out, "  {sentence}")?;
    }
    let link = parse(&answer.origin.scenario).map(|parsed| encode(&parsed.scenario, &View::default()));
    writeln!(out, "{}", link.unwrap_or_default())
}

/// Prints a table that says for each entry whether it is committed and can be lost.
fn print_entries(table: &LogTable, answer: &LogAnswer, out: &mut Output) -> std::io::Result<()> {
    const MIN_RISK_WIDTH: usize = 16;

    // The user's table can start after index 1, and the entries before its start are left out.
    // `risks` has one element for each entry, in the same order.
    let risks = answer.risks.iter().map(|risk| table.with_names(&risk.text));
    let entries: Vec<_> =
        answer.outlook.entries.iter().zip(risks).filter(|(fate, _)| fate.at.index >= table.first()).collect();
    if entries.is_empty() {
        return Ok(());
    }

    let width = entries.iter().map(|(_, risk)| display_width(risk)).fold(MIN_RISK_WIDTH, usize::max);
    writeln!(out, "\nEntry  Term  Committed  {:width$}  Servers", "Can be lost")?;
    for (Fate { at, servers, committed, .. }, risk) in entries {
        let (index, term) = (at.index.0, at.term.0);
        let committed = committed.name();
        let servers: Vec<String> = servers.iter().map(|server| table.name(*server)).collect();
        writeln!(out, "{index:>5}  {term:>4}  {committed:<9}  {}  {}", padded(&risk, width), servers.join(" "))?;
    }
    Ok(())
}

/// Prints indented sentences, with the user's names for the servers.
fn print_sentences(table: &LogTable, sentences: &[Text], out: &mut Output) -> std::io::Result<()> {
    for sentence in sentences {
        writeln!(out, "  {}", table.with_names(sentence))?;
    }
    Ok(())
}

/// Returns the width of a text in a terminal, where Chinese characters and emoji take two columns.
fn display_width(text: &str) -> usize {
    const FIRST_WIDE: char = '\u{2E80}';
    text.chars().map(|c| if c >= FIRST_WIDE { 2 } else { 1 }).sum()
}

fn padded(text: &str, width: usize) -> String {
    text.to_owned() + &" ".repeat(width.saturating_sub(display_width(text)))
}

fn possible_json(table: &LogTable, answer: &LogAnswer) -> Value {
    let leader = |(term, server): &(Term, ServerId)| json!({ "term": term.0, "server": name(server) });
    let candidate = |Candidate { server, voters, can_win }: &Candidate| {
        let voters: Vec<String> = voters.iter().map(name).collect();
        json!({ "server": name(server), "canWin": can_win, "voters": voters })
    };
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
        "logs": logs_json(table),
        "candidates": answer.outlook.candidates.iter().map(candidate).collect::<Vec<_>>(),
        "entries": answer.outlook.entries.iter().zip(&answer.risks).map(entry).collect::<Vec<_>>(),
        "leaders": answer.origin.leaders.iter().map(leader).collect::<Vec<_>>(),
        "run": answer.origin.scenario,
    })
}

fn impossible_json(table: &LogTable, reason: &Contradiction) -> Value {
    let cells = reason.cells.map(|cell| json!({ "server": name(&cell.server), "index": cell.index.0 }));
    json!({ "possible": false, "logs": logs_json(table), "reason": reason.text.to_string(), "cells": cells })
}

fn logs_json(table: &LogTable) -> Value {
    let row = |ServerLog { server, log, .. }: &ServerLog| {
        let terms: Vec<u64> = log.iter().map(|term| term.0).collect();
        json!({ "server": name(server), "name": table.name(*server), "terms": terms, "facts": table.facts(*server) })
    };
    table.logs.servers.iter().map(row).collect()
}

/// Returns `S1` and so on, by which the JSON refers to servers, whatever the user calls them.
fn name(server: &ServerId) -> String {
    server.to_string()
}
