//! The standard error of a program, step by step.
//!
//! A thread empties the pipe, so that a program can write any amount. After an answer, the caller takes the rest from the
//! pipe itself. A line that is written before an answer therefore belongs to this step in every run.

use std::process::ChildStderr;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread::{JoinHandle, spawn};

use raft_sim_suite::protocol::shown;

/// The last bytes that are kept, at least.
const KEPT: usize = 256 * 1024;

/// The most lines of one step.
const LINES_OF_A_STEP: usize = 20;

/// The most lines that an error shows.
const LINES_OF_AN_ERROR: usize = 12;

/// The most characters of a line.
const LONGEST_LINE: usize = 300;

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
    /// The place at which the current step begins.
    step: usize,
}

impl StandardError {
    /// Reads a pipe until the process closes it.
    #[cfg(unix)]
    pub fn new(pipe: ChildStderr) -> StandardError {
        use rustix::event::{PollFd, PollFlags, poll};
        let (pipe, tail) = (Arc::new(pipe), Arc::<Mutex<ErrorTail>>::default());
        let (source, shared) = (pipe.clone(), tail.clone());
        let reader = spawn(move || {
            let mut ends = [PollFd::new(&*source, PollFlags::IN)];
            while rustix::io::retry_on_intr(|| poll(&mut ends, None)).is_ok() {
                let has_read = shared.lock().unwrap_or_else(PoisonError::into_inner).read_waiting(&source);
                if !has_read && ends[0].revents() != PollFlags::IN {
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
        let shared = tail.clone();
        let reader = spawn(move || {
            let mut bytes = [0; 4_096];
            while let Ok(read @ 1..) = std::io::Read::read(&mut pipe, &mut bytes) {
                shared.lock().unwrap_or_else(PoisonError::into_inner).add(&bytes[..read]);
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
        let from = std::mem::replace(&mut tail.step, tail.bytes.len());
        let text = String::from_utf8_lossy(&tail.bytes[from..]);
        let mut lines = text.lines().rev().filter(|line| !line.trim().is_empty());
        let mut last: Vec<String> =
            lines.by_ref().take(LINES_OF_A_STEP).map(|line| shown(line, LONGEST_LINE)).collect();
        last.extend(lines.next().map(|_| "…".to_owned()));
        last.reverse();
        last
    }

    /// Returns the text of the current step.
    pub fn of_step(&self) -> String {
        let tail = self.tail();
        String::from_utf8_lossy(&tail.bytes[tail.step..]).into_owned()
    }

    /// Returns the last lines for an error, or those from the last panic of the current step on.
    pub fn last_lines(&self) -> String {
        let text = String::from_utf8_lossy(&self.tail().bytes).into_owned();
        let lines: Vec<&str> = text.trim_end().lines().collect();
        let is_panic = |line: &str| line.starts_with("panic:") || line.contains("panicked at");
        let panic = lines.iter().rposition(|line| is_panic(line)).filter(|_| self.of_step().lines().any(is_panic));
        let last = lines.iter().skip(panic.unwrap_or(lines.len().saturating_sub(LINES_OF_AN_ERROR)));
        let last: String =
            last.take(LINES_OF_AN_ERROR).map(|line| format!("\n    | {}", shown(line, LONGEST_LINE))).collect();
        if last.is_empty() { last } else { format!("\n    standard error:{last}") }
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
        rustix::io::read(pipe, &mut bytes[..]).map(|read| self.add(&bytes[..read])).is_ok()
    }

    fn add(&mut self, bytes: &[u8]) {
        self.bytes.extend_from_slice(bytes);
        if self.bytes.len() > 2 * KEPT {
            let surplus = self.bytes.len() - KEPT;
            self.bytes.drain(..surplus);
            self.step = self.step.saturating_sub(surplus);
        }
    }
}
