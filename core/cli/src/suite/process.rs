//! The programs of a cluster as processes, with limits of time, memory and output.

use std::collections::{BTreeMap, BTreeSet, HashMap, VecDeque};
use std::ffi::OsString;
use std::io;
use std::process::{Child, Command, Stdio};
use std::sync::{Mutex, PoisonError};
use std::thread::sleep;
use std::time::{Duration, Instant};

use raft_core::ServerId;
use raft_sim_scenario::characters::without_escape_codes;
use raft_sim_scenario::programs::extensions::{ExtendedAnswer, ExtendedReply, InputContext};
use raft_sim_suite::{Answer, Fault, Feature, Input, Programs, protocol};
use sysinfo::{Pid, ProcessRefreshKind, ProcessesToUpdate, System};

use super::pipes::{LONGEST_ANSWER, OutputLine, Pipes};
use super::standard_error::StandardError;

/// The time between two looks at the memory of a program that does not answer.
const SLICE: Duration = Duration::from_millis(50);

/// The number of inputs between two looks at the memory of a program that answers.
const INPUTS_PER_LOOK: u64 = 256;

/// The time that a program has to start, at least. Some programs compile themselves first.
const START: Duration = Duration::from_secs(30);

/// The bytes of the longest answer that is kept for a repetition.
const LONGEST_KEPT: usize = 1_024;

/// The kind of fault of a program that ended by itself.
const ENDED: &str = "ended";

/// The kind of fault of a program that does not answer in time.
pub const LATE: &str = "no answer";

/// The limits of one program.
#[derive(Clone, Copy, Debug)]
pub struct Limits {
    /// The time for one answer.
    pub answer: Duration,
    /// The memory in bytes.
    pub memory: u64,
}

/// Processes that wait for another start. To start a process can take longer than a whole run.
#[derive(Default)]
pub struct Pool(Mutex<VecDeque<ProgramProcess>>);

/// A function that finds the place of a panic or a hang in the standard error of a failed step.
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
    known: AnswerCache,
    stack_reader: Option<StackReader<'a>>,
}

/// The short answers by their line. More than half of all answers repeat an earlier one.
#[derive(Default)]
struct AnswerCache(HashMap<String, ExtendedAnswer>);

impl AnswerCache {
    /// Reads the answer to an input, unless it was read before.
    fn read(&mut self, input: &Input, context: InputContext, text: &str) -> ExtendedReply {
        // The answers of a program with a clock differ in their times.
        if matches!(input, Input::Start(_)) || context.extensions.clock || text.len() > LONGEST_KEPT {
            return protocol::extended_answer_to(input, context, text);
        }
        if let Some(answer) = self.0.get(text) {
            return Ok(answer.clone());
        }
        protocol::extended_answer_to(input, context, text)
            .inspect(|answer| _ = self.0.insert(text.to_owned(), answer.clone()))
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
            known: AnswerCache::default(),
            stack_reader: None,
        }
    }

    /// Lets a function explain a program that ends or is late. A late program gets SIGQUIT, on which Go prints its stacks.
    pub fn with_stack_reader(self, reader: StackReader<'a>) -> Cluster<'a> {
        Cluster { stack_reader: Some(reader), ..self }
    }

    fn idle(&self) -> Option<ProgramProcess> {
        // The process of another server shows a program that keeps its state.
        self.pool?.0.lock().unwrap_or_else(PoisonError::into_inner).pop_front()
    }
}

impl Programs for Cluster<'_> {
    fn step(&mut self, server: ServerId, input: &Input) -> Result<Answer, Fault> {
        self.extended_step(server, input, InputContext::default()).map(|extended| extended.answer)
    }

    fn extended_step(&mut self, server: ServerId, input: &Input, context: InputContext) -> ExtendedReply {
        let to_start = matches!(input, Input::Start(_));
        if to_start {
            let new = || ProgramProcess::start(self.command).map_err(|text| Fault { kind: "does not start", text });
            let program = self.idle().map_or_else(new, Ok)?;
            self.programs.insert(server, program);
        }
        let program = self.programs.get_mut(&server).expect("a server starts before its other inputs");
        let time = if to_start { self.limits.answer.max(START) } else { self.limits.answer };
        let line = protocol::extended_line(input, context);
        // After a mistake, the process ends.
        let could_restart = std::mem::take(&mut program.can_restart);
        let text = program.ask(&line, time, self.limits).map_err(|Fault { kind, mut text }| {
            if [ENDED, LATE].contains(&kind) {
                if kind == LATE && self.stack_reader.is_none() {
                    text.push_str(" It must write one line for each input, and flush its output.");
                }
                let place = self.stack_reader.and_then(|read| read(&program.stacks()));
                let place = place.map_or_else(|| program.errors.last_lines(), |place| format!("\n{place}"));
                text = format!("{text}\n    input:  {}{place}", protocol::shown_input(input, context));
            }
            Fault { kind, text: without_escape_codes(&text) }
        })?;
        let answer = self.known.read(input, context, &text);
        self.answers.push(protocol::with_printed(text, program.errors.end_step()));
        program.can_restart = answer.as_ref().is_ok_and(|extended| match to_start {
            true => extended.answer.supports.contains(&Feature::Restart),
            false => could_restart,
        });
        answer
    }

    fn stop(&mut self, server: ServerId) {
        let program = self.programs.remove(&server);
        if let (Some(pool), Some(program)) = (self.pool, program.filter(|program| program.can_restart)) {
            pool.0.lock().unwrap_or_else(PoisonError::into_inner).push_back(program);
        }
    }
}

/// One running program.
struct ProgramProcess {
    child: Child,
    pipes: Pipes,
    errors: StandardError,
    /// The memory of processes, where the operating system tells it.
    system: Option<System>,
    asked: u64,
    /// True if it handles another start.
    can_restart: bool,
}

/// The process groups of all running programs. They end with this process.
static RUNNING: Mutex<BTreeSet<u32>> = Mutex::new(BTreeSet::new());

/// Ends all programs when a signal ends this process. Their process groups get no Ctrl+C of the terminal.
pub fn end_with_signals() {
    // An error means that the handler is there already.
    let _ = ctrlc::set_handler(|| {
        let running = RUNNING.lock().unwrap_or_else(PoisonError::into_inner);
        running.iter().for_each(|id| end_group(*id));
        std::process::exit(130);
    });
}

/// Ends a process and everything that it started.
fn end_group(id: u32) {
    #[cfg(unix)]
    if let Some(group) = i32::try_from(id).ok().and_then(rustix::process::Pid::from_raw) {
        // An error means that the group has ended already.
        let _ = rustix::process::kill_process_group(group, rustix::process::Signal::KILL);
    }
    #[cfg(not(unix))]
    let _ = id;
}

/// Keeps the thread of a job, and the programs that it starts, on one core, if there is a job for each core.
///
/// A job and its programs take turns. To wake another core for each turn costs a quarter of the time.
pub fn stay_on_a_core(job: usize, jobs: usize) {
    #[cfg(target_os = "linux")]
    if let Ok(allowed) = rustix::thread::sched_getaffinity(None) {
        use rustix::thread::{CpuSet, sched_setaffinity};
        let cores: Vec<usize> = (0..CpuSet::MAX_CPU).filter(|core| allowed.is_set(*core)).collect();
        if let Some(core) = cores.get(job).filter(|_| cores.len() == jobs) {
            let mut one = CpuSet::new();
            one.set(*core);
            // After an error, the job runs on any core.
            let _ = sched_setaffinity(None, &one);
        }
    }
    #[cfg(not(target_os = "linux"))]
    let _ = (job, jobs);
}

/// Lets the real timers of this thread, and of the programs that it starts, end a little late.
///
/// A program has only simulated timers. But the runtime of Go looks at each blocked read after 20 µs, and these looks
/// cost an eighth of the time.
pub fn relax_timers() {
    // After an error, the timers stay as they are.
    #[cfg(target_os = "linux")]
    let _ = rustix::thread::set_current_timer_slack(std::num::NonZeroU64::new(4_000_000));
}

/// Returns a command line as a person types it.
pub fn name(command: &[OsString]) -> String {
    let words: Vec<_> = command.iter().map(|word| word.to_string_lossy()).collect();
    words.join(" ")
}

impl ProgramProcess {
    fn start(command: &[OsString]) -> Result<ProgramProcess, String> {
        let (program, arguments) = command.split_first().ok_or("there is no program to start")?;
        let mut line = Command::new(program);
        line.args(arguments).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        // A group of its own: the processes that the program starts end with it.
        #[cfg(unix)]
        std::os::unix::process::CommandExt::process_group(&mut line, 0);
        let explain = |error: io::Error| format!("cannot start {}: {error}", name(command));
        let mut child = line.spawn().map_err(explain)?;
        RUNNING.lock().unwrap_or_else(PoisonError::into_inner).insert(child.id());
        let (stdin, stdout) = (child.stdin.take().expect("a pipe"), child.stdout.take().expect("a pipe"));
        let stderr = child.stderr.take().expect("a pipe");
        let pipes = Pipes::new(stdin, stdout);
        let errors = StandardError::new(stderr);
        Ok(ProgramProcess { child, pipes, errors, system: System::new().ok(), asked: 0, can_restart: false })
    }

    /// Gives an input to the program and waits for the answer.
    fn ask(&mut self, line: &str, time: Duration, limits: Limits) -> Result<String, Fault> {
        self.asked += 1;
        if self.asked.is_multiple_of(INPUTS_PER_LOOK) {
            self.check_memory(limits)?;
        }
        let began = Instant::now();
        let mut quick = self.pipes.send(format!("{line}\n"));
        loop {
            match quick.take().or_else(|| self.pipes.wait(SLICE)) {
                Some(OutputLine::Text(text)) => return Ok(text),
                Some(OutputLine::Surplus(text)) => {
                    let text = format!(
                        "The program wrote a second line for one input. It must write exactly one line for each input, and \
                         messages for yourself to standard error.\n    second line: {}",
                        protocol::shown(&text, 300)
                    );
                    return Err(Fault { kind: "second answer", text });
                }
                Some(OutputLine::TooLong) => {
                    let text =
                        format!("The program wrote more than {LONGEST_ANSWER} bytes without an end of the line.");
                    return Err(Fault { kind: "too much output", text });
                }
                Some(OutputLine::End) => return Err(self.ended()),
                None => self.check_memory(limits)?,
            }
            if began.elapsed() > time {
                return Err(Fault { kind: LATE, text: format!("The program did not answer within {time:?}.") });
            }
        }
    }

    fn check_memory(&mut self, limits: Limits) -> Result<(), Fault> {
        let pid = Pid::from_u32(self.child.id());
        let kind = ProcessRefreshKind::nothing().with_memory();
        let Some(system) = &mut self.system else { return Ok(()) };
        system.refresh_processes_specifics(ProcessesToUpdate::Some(&[pid]), true, kind);
        match system.process(pid) {
            Some(process) if process.memory() > limits.memory => {
                let text = format!("The program uses more than {} MiB of memory.", limits.memory / (1024 * 1024));
                Err(Fault { kind: "too much memory", text })
            }
            _ => Ok(()),
        }
    }

    /// Describes a program that ended by itself.
    fn ended(&mut self) -> Fault {
        let status = within_a_second(|| self.child.try_wait().ok().flatten());
        let how = status.map_or("closed its output".to_owned(), |status| format!("ended ({status})"));
        // The last lines can still be on their way.
        if status.is_some() {
            within_a_second(|| self.errors.is_closed().then_some(()));
        }
        Fault { kind: ENDED, text: format!("The program {how} instead of an answer.") }
    }

    /// Asks a program that still runs for its stacks, and returns the standard error of the current step.
    fn stacks(&mut self) -> String {
        #[cfg(unix)]
        if let Ok(None) = self.child.try_wait() {
            use rustix::process::{Pid, Signal, kill_process};
            // An error means that the program has ended already.
            let _ = kill_process(Pid::from_child(&self.child), Signal::QUIT);
            within_a_second(|| self.errors.is_closed().then_some(()));
        }
        self.errors.of_step()
    }
}

impl Drop for ProgramProcess {
    fn drop(&mut self) {
        end_group(self.child.id());
        RUNNING.lock().unwrap_or_else(PoisonError::into_inner).remove(&self.child.id());
        // An error means that the program has ended already.
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// Asks again and again until there is a result, for at most a second.
fn within_a_second<T>(mut ask: impl FnMut() -> Option<T>) -> Option<T> {
    let began = Instant::now();
    while began.elapsed() < Duration::from_secs(1) {
        if let Some(result) = ask() {
            return Some(result);
        }
        sleep(Duration::from_millis(5));
    }
    None
}
