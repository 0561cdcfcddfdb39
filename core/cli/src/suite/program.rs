//! The program that `raftlab test` and `raftlab play` run: a command line, or a lab.

use std::ffi::{OsStr, OsString};
use std::path::PathBuf;
use std::sync::OnceLock;
use std::time::Duration;

use clap::{Args, ValueHint};
use raft_core::Time;
use raft_sim_engine::checks::linearizability::Verdict;
use raft_sim_scenario::Scenario;
use raft_sim_suite::failure::Answered;
use raft_sim_suite::run::{Director, Until, play_on};

use super::cluster::{Cluster, Pool};
use super::lab::log_layout;
use super::lab::watch::WatchedCluster;
use super::process::{self, Limits};
use crate::arguments::{count, duration};
use crate::lab::{Lab, stacks};
use crate::output::note;
use crate::source::{extension, protect};

/// A program with the limits of its processes.
#[derive(Args)]
pub struct Program {
    /// Build and run the Go code of a Raft lab in or below this folder, instead of a program
    #[arg(long = "lab", value_name = "FOLDER", value_hint = ValueHint::DirPath, conflicts_with = "command")]
    lab_folder: Option<PathBuf>,
    /// Limit the real time for one answer of the program
    #[arg(long, value_name = "TIME", value_parser = duration, default_value = "5s")]
    answer_time: Duration,
    /// Limit the memory of each server, with its child processes, in MiB
    #[arg(long, value_name = "MIB", value_parser = count, default_value = "1024")]
    memory: u64,
    /// The program and its arguments
    #[arg(
        last = true,
        required_unless_present = "lab_folder",
        value_name = "PROGRAM",
        value_hint = ValueHint::CommandWithArguments
    )]
    pub command: Vec<OsString>,
    /// The lab, after [`Program::build`].
    #[arg(skip)]
    pub lab: Option<Lab>,
    /// The argument that tells the lab's adapter how to read a log after a snapshot, once a run has needed it.
    #[arg(skip)]
    log_layout: OnceLock<Option<&'static str>>,
}

impl Program {
    /// Builds a lab from its files as they are now. Any other program is built by its author.
    pub fn build(&mut self) -> Result<(), String> {
        self.lab = self.lab_folder.as_deref().map(Lab::build).transpose()?;
        self.log_layout.take();

        // No output file may replace a file of the program.
        let mut sources: Vec<PathBuf> = self.command.iter().map(PathBuf::from).collect();
        for folder in self.lab.iter().flat_map(|lab| &lab.folders) {
            let Ok(entries) = std::fs::read_dir(folder) else { continue };
            sources.extend(entries.flatten().map(|entry| entry.path()).filter(|path| extension(path) == "go"));
        }
        for path in sources.iter().filter(|path| path.is_file()) {
            protect(path);
        }
        Ok(())
    }

    /// Returns the name for a title.
    pub fn name(&self) -> String {
        match &self.lab_folder {
            Some(folder) => format!("the lab in {}", folder.display()),
            None => process::name(&self.command),
        }
    }

    /// Returns the command that runs the scenario of a file with this program, to be pasted into a shell.
    pub(super) fn replay_command(&self, file: &str) -> String {
        let program = match &self.lab_folder {
            Some(folder) => format!("--lab {}", shell_word(folder)),
            None => format!("-- {}", self.command.iter().map(shell_word).collect::<Vec<_>>().join(" ")),
        };
        format!("raftlab test --replay {} {program}", shell_word(file))
    }

    /// Returns the command that opens the scenario of a file on the page, if the program is a lab.
    pub(super) fn play_command(&self, file: &str) -> Option<String> {
        Some(format!("raftlab play {} --lab {}", shell_word(file), shell_word(self.lab_folder.as_ref()?)))
    }

    /// Plays a scenario, and then the steps of a director. Without a pool, each start has a new process.
    pub(super) fn play(&self, scenario: &Scenario, director: &mut dyn Director, pool: Option<&Pool>) -> Answered {
        let run = match &self.lab {
            Some(lab) => self.play_lab(lab, &self.lab_arguments(lab, scenario), scenario, director),
            None => {
                let mut cluster = Cluster::new(&self.command, self.limits(), pool);
                let played = play_on(scenario, director, &mut cluster);
                Answered { played, answers: cluster.answers }
            }
        };

        if run.played.is_unchecked {
            note(format!("seed {}: {}", scenario.seed, Verdict::GaveUp));
        }
        run
    }

    /// Plays like [`Program::play`], but the answers of a lab also have the fields of its Raft, which is slower.
    pub(super) fn inspect(&self, scenario: &Scenario, director: &mut dyn Director) -> Answered {
        let Some(lab) = &self.lab else { return self.play(scenario, director, None) };
        let mut arguments = self.lab_arguments(lab, scenario);
        arguments.push("inspect");
        self.play_lab(lab, &arguments, scenario, director)
    }

    fn limits(&self) -> Limits {
        Limits { answer: self.answer_time, memory: self.memory.saturating_mul(1024 * 1024) }
    }

    /// Returns the arguments of the adapter that depend on the scenario. They are read in `adapter/host/start.go`.
    fn lab_arguments(&self, lab: &Lab, scenario: &Scenario) -> Vec<&'static str> {
        if !log_layout::has_snapshots(scenario) {
            return Vec::new();
        }

        // The first scenario with snapshots after each build causes one extra run, which measures the layout.
        let layout = self.log_layout.get_or_init(|| {
            let arguments = ["snapshots", log_layout::MEASURE];
            let measurement = self.play_lab(lab, &arguments, &log_layout::scenario(), &mut Until(Time::ZERO));
            log_layout::argument(&measurement.played)
        });
        ["snapshots"].into_iter().chain(*layout).collect()
    }

    fn play_lab(&self, lab: &Lab, arguments: &[&str], scenario: &Scenario, director: &mut dyn Director) -> Answered {
        let command: Vec<OsString> = lab.command.iter().cloned().chain(arguments.iter().map(OsString::from)).collect();
        let cluster = Cluster::new(&command, self.limits(), None).with_stack_reader(&stacks::read);
        let mut watched = WatchedCluster::new(cluster, scenario);

        let played = play_on(scenario, &mut lab.parts.survivable(director), &mut watched);
        Answered { played, answers: watched.cluster.answers }
    }
}

/// Quotes a word for the shell of this system, if it needs quotes.
pub fn shell_word(word: impl AsRef<OsStr>) -> String {
    let word = word.as_ref().to_string_lossy();
    let is_plain = |c: char| c.is_alphanumeric() || "/._-+=:,@".contains(c) || c == std::path::MAIN_SEPARATOR;
    if !word.is_empty() && word.chars().all(is_plain) {
        word.into()
    } else if cfg!(windows) {
        format!("\"{}\"", word.replace('"', "\"\""))
    } else {
        format!("'{}'", word.replace('\'', r"'\''"))
    }
}
