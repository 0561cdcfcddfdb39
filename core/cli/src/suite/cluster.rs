//! The programs of a cluster, as one process for each running server.

use std::collections::{BTreeMap, HashMap, VecDeque};
use std::ffi::OsString;
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use raft_core::ServerId;
use raft_sim_scenario::characters::without_escape_codes;
use raft_sim_scenario::programs::extensions::InputContext;
use raft_sim_suite::{Answer, Fault, Feature, Input, Programs, Reply, protocol};

use super::process::{DOES_NOT_START, ENDED, Limits, ProgramProcess};

/// The time that a program has to start, at least. Some programs compile themselves first.
const MIN_START_TIME: Duration = Duration::from_secs(30);

const MAX_CACHED_BYTES: usize = 1_024;

/// Processes that wait for another start. To start a process can take longer than a whole run.
#[derive(Default)]
pub struct Pool(Mutex<VecDeque<ProgramProcess>>);

/// A function that finds the source lines of a panic or a hang in the standard error of a failed step.
pub type StackReader<'a> = &'a dyn Fn(&str) -> Option<String>;

/// The programs of one cluster.
pub struct Cluster<'a> {
    command: &'a [OsString],
    limits: Limits,
    /// The processes that it may use. Without a pool, each start has a new process.
    pool: Option<&'a Pool>,
    programs: BTreeMap<ServerId, ProgramProcess>,
    /// The lines of all answers in their order, each with the log lines of its step.
    pub answers: Vec<String>,
    cache: AnswerCache,
    stack_reader: Option<StackReader<'a>>,
}

/// The short answers by their line. More than half of all answers repeat an earlier one.
#[derive(Default)]
struct AnswerCache(HashMap<String, Answer>);

impl AnswerCache {
    /// Reads the answer to an input, unless it was read before.
    fn read(&mut self, input: &Input, context: InputContext, text: &str) -> Reply {
        // Only the answer to a start may have `supports`, so the same line can be malformed after another input. The
        // answers of a program with a clock rarely repeat, because they contain times.
        if matches!(input, Input::Start(_)) || context.extensions.clock || text.len() > MAX_CACHED_BYTES {
            return protocol::answer_to(input, context, text);
        }
        if let Some(answer) = self.0.get(text) {
            return Ok(answer.clone());
        }

        let answer = protocol::answer_to(input, context, text)?;
        self.0.insert(text.to_owned(), answer.clone());
        Ok(answer)
    }
}

impl<'a> Cluster<'a> {
    /// Creates a cluster. No program runs yet.
    pub fn new(command: &'a [OsString], limits: Limits, pool: Option<&'a Pool>) -> Cluster<'a> {
        Cluster {
            command,
            limits,
            pool,
            programs: BTreeMap::new(),
            answers: Vec::new(),
            cache: AnswerCache::default(),
            stack_reader: None,
        }
    }

    /// Lets a function explain a program that ends or is late. A late one gets SIGQUIT, on which Go prints its stacks.
    pub fn with_stack_reader(self, reader: StackReader<'a>) -> Cluster<'a> {
        Cluster { stack_reader: Some(reader), ..self }
    }

    fn reuse_or_spawn(&self) -> Result<ProgramProcess, Fault> {
        // The longest-idle process often ran another server, which exposes a program that keeps state in memory.
        let idle = self.pool.and_then(|pool| pool.0.lock().unwrap_or_else(PoisonError::into_inner).pop_front());
        match idle {
            Some(program) => Ok(program),
            None => ProgramProcess::start(self.command).map_err(|text| Fault { kind: DOES_NOT_START, text }),
        }
    }
}

impl Programs for Cluster<'_> {
    fn step(&mut self, server: ServerId, input: &Input, context: InputContext) -> Reply {
        let is_start = matches!(input, Input::Start(_));
        let mut limits = self.limits;
        if is_start {
            self.programs.insert(server, self.reuse_or_spawn()?);
            limits.answer = limits.answer.max(MIN_START_TIME);
        }
        let program = self.programs.get_mut(&server).expect("a server starts before its other inputs");

        // The flag stays off if this step fails, so that the process does not return to the pool.
        let could_restart = std::mem::take(&mut program.can_restart);
        let text = program
            .ask(&protocol::line(input, context), limits)
            .map_err(|fault| explain(fault, &protocol::shown_input(input, context), program, self.stack_reader))?;

        // A malformed answer is recorded, too.
        let reply = self.cache.read(input, context, &text);
        self.answers.push(protocol::with_printed(text, program.errors.end_step()));

        let answer = reply?;
        program.can_restart = if is_start { answer.supports.contains(&Feature::Restart) } else { could_restart };
        Ok(answer)
    }

    fn stop(&mut self, server: ServerId) {
        let Some(program) = self.programs.remove(&server) else { return };
        if let Some(pool) = self.pool
            && program.can_restart
        {
            pool.0.lock().unwrap_or_else(PoisonError::into_inner).push_back(program);
        }
    }
}

/// Prepares a fault for the report. If the program has ended or is late, adds its input and its last output.
fn explain(fault: Fault, input: &str, program: &mut ProgramProcess, stack_reader: Option<StackReader>) -> Fault {
    let Fault { kind, mut text } = fault;
    if kind == Fault::LATE && stack_reader.is_none() {
        text.push_str(" It must write one line for each input, and flush its output.");
    }

    if kind == ENDED || kind == Fault::LATE {
        let output = match stack_reader.and_then(|read| read(&program.stacks())) {
            Some(calls) => format!("\n{calls}"),
            None => program.errors.last_lines(),
        };
        text = format!("{text}\n    input:  {input}{output}");
    }
    Fault { kind, text: without_escape_codes(&text) }
}
