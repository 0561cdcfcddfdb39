//! `raftlab`: runs, checks, searches and converts Raft scenarios in a terminal and in CI.
//!
//! Each command has a module. Its options are the fields of one type there.
//!
//! The exit code is 0 for success, 1 for a negative result, and 2 for invalid input.

mod arguments;
mod check;
mod command_line;
mod convert;
mod exam;
mod explore;
mod export;
mod find;
mod grade;
mod document;
mod input;
mod lab;
mod load_notes;
mod log_advice;
mod log_file;
mod logs;
mod new;
mod open;
mod outcome;
mod output;
mod page;
mod play;
mod rule;
mod run;
mod setup;
mod signals;
mod slides;
mod source;
mod suite;
mod trace;
mod why;
mod workbook;

use std::io::{Write, stderr};
use std::path::PathBuf;
use std::process::ExitCode;

use clap::{ArgAction, CommandFactory, Parser, Subcommand, ValueHint};
use encoding_rs::Encoding;
use raft_sim_scenario::characters::without_escape_codes;

use output::Output;

/// The explorer allocates two messages for each event.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// Run, check and search Raft scenarios
#[derive(Parser)]
#[command(name = "raftlab", version, args_override_self = true, disable_version_flag = true, after_help = AFTER_HELP)]
struct Arguments {
    /// Print version
    #[arg(short = 'V', long, action = ArgAction::Version)]
    version: Option<bool>,
    /// Write the output to this file
    #[arg(
        long,
        global = true,
        display_order = 100,
        value_name = "FILE",
        allow_hyphen_values = true,
        value_hint = ValueHint::AnyPath
    )]
    out: Option<PathBuf>,
    /// Read files without a byte-order mark in this encoding, such as windows-1252 or gbk [default: utf-8]
    #[arg(long, global = true, display_order = 101, value_name = "NAME", value_parser = source::encoding)]
    encoding: Option<&'static Encoding>,
    #[command(subcommand)]
    command: Option<Command>,
}

const AFTER_HELP: &str = "\
Exit codes:
  0  Success
  1  A check failed, `explore` or `rule` found a run, or `find` found nothing
  2  An invalid command line or input";

#[derive(Subcommand)]
enum Command {
    Open(open::Open),
    Find(find::Find),
    Check(check::Check),
    Run(run::Run),
    Explore(explore::Explore),
    Rule(rule::Rule),
    Why(why::Why),
    Logs(logs::Logs),
    Exam(exam::WriteExam),
    Grade(grade::Grade),
    Export(export::Export),
    Trace(trace::Trace),
    Test(suite::TestSuite),
    Play(play::Play),
    New(new::New),
    Format(convert::Format),
    Link(convert::Link),
    Text(convert::Text),
    Completions(setup::Completions),
    Man(setup::Man),
}

fn main() -> ExitCode {
    let arguments = command_line::read(std::env::args_os());
    let out = &mut Output::new(arguments.out);
    // The encoding of a class list is not that of its exercise, so `grade` applies it later.
    if !matches!(arguments.command, Some(Command::Grade(_))) {
        source::use_encoding(arguments.encoding);
    }

    let outcome = match arguments.command {
        None => setup::print_help(Arguments::command(), out),
        Some(Command::Open(open)) => open.run(out),
        Some(Command::Find(find)) => find.run(out),
        Some(Command::Check(check)) => check.run(out),
        Some(Command::Run(run)) => run.run(out),
        Some(Command::Explore(explore)) => explore.run(out),
        Some(Command::Rule(rule)) => rule.run(out),
        Some(Command::Why(why)) => why.run(out),
        Some(Command::Logs(logs)) => logs.run(out),
        Some(Command::Exam(exam)) => exam.run(out),
        Some(Command::Grade(grade)) => grade.run(arguments.encoding, out),
        Some(Command::Export(export)) => export.run(out),
        Some(Command::Trace(trace)) => trace.run(out),
        Some(Command::Test(test)) => test.run(out),
        Some(Command::Play(play)) => play.run(out),
        Some(Command::New(new)) => new.run(out),
        Some(Command::Format(format)) => format.run(out.in_place()),
        Some(Command::Link(link)) => link.run(out),
        Some(Command::Text(text)) => text.run(out),
        Some(Command::Completions(completions)) => completions.run(Arguments::command(), out),
        Some(Command::Man(man)) => man.run(Arguments::command(), out),
    };

    // After an error, the file of `--out` keeps its old content.
    let outcome = outcome.and_then(|code| {
        out.finish()?;
        Ok(code)
    });
    outcome.unwrap_or_else(|error| {
        let _ = writeln!(stderr(), "{}", without_escape_codes(&error.to_string()));
        ExitCode::from(outcome::INVALID_INPUT)
    })
}
