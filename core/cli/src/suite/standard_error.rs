//! The standard error of a program, step by step.
//!
//! A thread empties the pipe, so that a program can write any amount. After an answer, the caller takes the rest from
//! the pipe itself. A line that is written before an answer therefore belongs to this step in every run.

use std::process::ChildStderr;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread::{JoinHandle, spawn};

use raft_sim_suite::protocol::shown;

/// The last bytes that are kept, at least.
const KEPT_BYTES: usize = 256 * 1024;

const MAX_STEP_LINES: usize = 20;
const MAX_ERROR_LINES: usize = 12;
const MAX_LINE_CHARACTERS: usize = 300;

/// The standard error of one process.
pub struct StandardError {
    #[cfg(unix)]
    pipe: Arc<ChildStderr>,
    tail: Arc<Mutex<ErrorTail>>,
    reader: JoinHandle<()>,
}

/// The last bytes of standard error.
#[derive(Default)]
struct ErrorTail {
    bytes: Vec<u8>,
    /// The offset in `bytes` at which the current step begins.
    step_start: usize,
}

impl StandardError {
    /// Reads a pipe until the process closes it.
    #[cfg(unix)]
    pub fn new(pipe: ChildStderr) -> StandardError {
        use rustix::event::{PollFd, PollFlags, poll};
        let pipe = Arc::new(pipe);
        let tail = Arc::<Mutex<ErrorTail>>::default();

        let (thread_pipe, thread_tail) = (pipe.clone(), tail.clone());
        let reader = spawn(move || {
            let mut ends = [PollFd::new(&*thread_pipe, PollFlags::IN)];
            while rustix::io::retry_on_intr(|| poll(&mut ends, None)).is_ok() {
                let has_read = thread_tail.lock().unwrap_or_else(PoisonError::into_inner).read_waiting(&thread_pipe);
                // An empty pipe alone is not the end, because the caller may have taken the bytes first.
                let has_hung_up = ends[0].revents() != PollFlags::IN;
                if has_hung_up && !has_read {
                    return;
                }
            }
        });
        StandardError { pipe, tail, reader }
    }

    /// Reads a pipe until the process closes it.
    #[cfg(not(unix))]
    pub fn new(mut pipe: ChildStderr) -> StandardError {
        let tail = Arc::<Mutex<ErrorTail>>::default();
        let thread_tail = tail.clone();
        let reader = spawn(move || {
            let mut bytes = [0; 4_096];
            while let Ok(read @ 1..) = std::io::Read::read(&mut pipe, &mut bytes) {
                thread_tail.lock().unwrap_or_else(PoisonError::into_inner).add(&bytes[..read]);
            }
        });
        StandardError { tail, reader }
    }

    /// Returns true if the process has closed the pipe, and all of it is read.
    pub fn is_closed(&self) -> bool {
        self.reader.is_finished()
    }

    /// Ends the current step, and returns its last lines. On Windows the step of a line is unknown, so there are none.
    pub fn end_step(&self) -> Vec<String> {
        if cfg!(not(unix)) {
            return Vec::new();
        }

        let tail = &mut *self.tail();
        let from = std::mem::replace(&mut tail.step_start, tail.bytes.len());
        let text = String::from_utf8_lossy(&tail.bytes[from..]);

        let mut lines = text.lines().rev().filter(|line| !line.trim().is_empty());
        let mut last: Vec<String> =
            lines.by_ref().take(MAX_STEP_LINES).map(|line| shown(line, MAX_LINE_CHARACTERS)).collect();
        if lines.next().is_some() {
            last.push("…".to_owned());
        }
        last.reverse();
        last
    }

    /// Returns the text of the current step.
    pub fn of_step(&self) -> String {
        let tail = self.tail();
        String::from_utf8_lossy(&tail.bytes[tail.step_start..]).into_owned()
    }

    /// Returns the last lines for an error, or those from the last panic of the current step on.
    pub fn last_lines(&self) -> String {
        let text = String::from_utf8_lossy(&self.tail().bytes).into_owned();
        let lines: Vec<&str> = text.trim_end().lines().collect();

        let is_panic = |line: &str| line.starts_with("panic:") || line.contains("panicked at");
        let start = match lines.iter().rposition(|line| is_panic(line)) {
            Some(panic) if self.of_step().lines().any(is_panic) => panic,
            _ => lines.len().saturating_sub(MAX_ERROR_LINES),
        };

        let quote = |line: &&str| format!("\n    | {}", shown(line, MAX_LINE_CHARACTERS));
        let quoted: String = lines[start..].iter().take(MAX_ERROR_LINES).map(quote).collect();
        if quoted.is_empty() { quoted } else { format!("\n    standard error:{quoted}") }
    }

    /// Returns the tail with everything that the process has written.
    fn tail(&self) -> MutexGuard<'_, ErrorTail> {
        #[cfg_attr(not(unix), allow(unused_mut, reason = "only the thread reads"))]
        let mut tail = self.tail.lock().unwrap_or_else(PoisonError::into_inner);
        #[cfg(unix)]
        tail.read_waiting(&self.pipe);
        tail
    }
}

impl ErrorTail {
    /// Adds the bytes that wait in a pipe. Returns false if there are none.
    #[cfg(unix)]
    fn read_waiting(&mut self, pipe: &ChildStderr) -> bool {
        let Ok(waiting @ 1..) = rustix::io::ioctl_fionread(pipe) else { return false };
        let mut bytes = vec![0; waiting as usize];
        let Ok(read) = rustix::io::read(pipe, &mut bytes[..]) else { return false };
        self.add(&bytes[..read]);
        true
    }

    fn add(&mut self, bytes: &[u8]) {
        self.bytes.extend_from_slice(bytes);
        if self.bytes.len() > 2 * KEPT_BYTES {
            let surplus = self.bytes.len() - KEPT_BYTES;
            self.bytes.drain(..surplus);
            self.step_start = self.step_start.saturating_sub(surplus);
        }
    }
}
