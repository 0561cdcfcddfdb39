//! A program as a process, with limits of time, memory and output.

use std::ffi::OsString;
use std::io;
use std::thread::sleep;
use std::time::{Duration, Instant};

use raft_sim_suite::{Fault, protocol};

use super::memory;
use super::pipes::{LONGEST_ANSWER, OutputLine, Pipes};
use super::process_tree::ProcessTree;
use super::standard_error::StandardError;

/// The memory of a program is checked by time while it does not answer, and by inputs while it does.
const MEMORY_CHECK_INTERVAL: Duration = Duration::from_millis(50);
const INPUTS_PER_MEMORY_CHECK: u64 = 256;

/// The most characters of a surplus line in an error.
const MAX_SHOWN: usize = 300;

/// The kind of fault of a command that cannot be spawned.
pub const DOES_NOT_START: &str = "does not start";

/// The kind of fault of a program that ended by itself.
pub const ENDED: &str = "ended";

/// The limits of one program.
#[derive(Clone, Copy, Debug)]
pub struct Limits {
    /// The time for one answer.
    pub answer: Duration,
    /// The memory in bytes.
    pub memory: u64,
}

/// One running program. Dropping it kills the process.
pub struct ProgramProcess {
    child: ProcessTree,
    pipes: Pipes,
    pub errors: StandardError,
    input_count: u64,
    /// True if it can be reused for another start. `Cluster` sets this from the answer to a start, and clears it when a
    /// step fails.
    pub can_restart: bool,
}

/// Returns a command line as a person types it.
pub fn name(command: &[OsString]) -> String {
    let words: Vec<_> = command.iter().map(|word| word.to_string_lossy()).collect();
    words.join(" ")
}

impl ProgramProcess {
    pub fn start(command: &[OsString]) -> Result<ProgramProcess, String> {
        let (program, arguments) = command.split_first().ok_or("there is no program to start")?;
        let explain = |error: io::Error| format!("cannot start {}: {error}", name(command));
        let mut child = ProcessTree::start(program, arguments).map_err(explain)?;

        let (stdin, stdout, stderr) = child.take_pipes();
        let pipes = Pipes::new(stdin, stdout);
        let errors = StandardError::new(stderr);
        Ok(ProgramProcess { child, pipes, errors, input_count: 0, can_restart: false })
    }

    /// Gives an input to the program and waits for the answer.
    pub fn ask(&mut self, line: &str, limits: Limits) -> Result<String, Fault> {
        self.input_count += 1;
        if self.input_count.is_multiple_of(INPUTS_PER_MEMORY_CHECK) {
            self.check_memory(limits)?;
        }

        let began = Instant::now();
        let mut quick_answer = self.pipes.send(format!("{line}\n"));
        loop {
            match quick_answer.take().or_else(|| self.pipes.wait(MEMORY_CHECK_INTERVAL)) {
                Some(OutputLine::Text(text)) => return Ok(text),
                Some(OutputLine::Surplus(text)) => {
                    let text = format!(
                        "The program wrote a second line for one input. It must write exactly one line for each input, \
                         and messages for yourself to standard error.\n    second line: {}",
                        protocol::shown(&text, MAX_SHOWN)
                    );
                    return Err(Fault { kind: Fault::SECOND_ANSWER, text });
                }
                Some(OutputLine::TooLong) => {
                    let text =
                        format!("The program wrote more than {LONGEST_ANSWER} bytes without an end of the line.");
                    return Err(Fault { kind: Fault::TOO_MUCH_OUTPUT, text });
                }
                Some(OutputLine::End) => return Err(self.ended()),
                None => self.check_memory(limits)?,
            }

            if began.elapsed() > limits.answer {
                let text = format!("The program did not answer within {:?}.", limits.answer);
                return Err(Fault { kind: Fault::LATE, text });
            }
        }
    }

    fn check_memory(&self, limits: Limits) -> Result<(), Fault> {
        if memory::used_by(self.child.id()) <= limits.memory {
            return Ok(());
        }
        let text = format!("The program uses more than {} MiB of memory.", limits.memory / (1024 * 1024));
        Err(Fault { kind: Fault::TOO_MUCH_MEMORY, text })
    }

    /// Describes a program that ended by itself.
    fn ended(&mut self) -> Fault {
        let status = within_a_second(|| self.child.exit_status());
        let how = status.map_or("closed its output".to_owned(), |status| format!("ended ({status})"));

        // The last lines can still be on their way.
        if status.is_some() {
            within_a_second(|| self.errors.is_closed().then_some(()));
        }
        Fault { kind: ENDED, text: format!("The program {how} instead of an answer.") }
    }

    /// Asks a program that still runs for its stacks, and returns the standard error of the current step.
    pub fn stacks(&mut self) -> String {
        if self.child.quit() {
            within_a_second(|| self.errors.is_closed().then_some(()));
        }
        self.errors.of_step()
    }
}

/// Polls until there is a result, for at most a second.
fn within_a_second<T>(mut poll: impl FnMut() -> Option<T>) -> Option<T> {
    let began = Instant::now();
    while began.elapsed() < Duration::from_secs(1) {
        if let Some(result) = poll() {
            return Some(result);
        }
        sleep(Duration::from_millis(5));
    }
    None
}
