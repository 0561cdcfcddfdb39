//! The standard input and output of a program: one line in, one line out.
//!
//! A thread does everything that may block, so a program that reads nothing or writes nothing cannot block `raftlab`. A
//! short input with a quick answer needs no thread, which saves a quarter of the time of a test.

use std::io::{BufRead, BufReader, Read, Write};
use std::process::{ChildStdin, ChildStdout};
use std::sync::mpsc::{Receiver, RecvTimeoutError, Sender, channel};
use std::sync::{Arc, Mutex, PoisonError};
use std::thread::spawn;
use std::time::Duration;

/// The longest answer in bytes.
pub const LONGEST_ANSWER: u64 = 16 * 1024 * 1024;

/// The bytes that a pipe with room takes at once: `PIPE_BUF`.
const SHORT: usize = if cfg!(target_os = "linux") { 4_096 } else { 512 };

/// The time in which an answer counts as quick.
const QUICK: Duration = Duration::from_millis(20);

/// The result of one attempt to read a line.
pub enum OutputLine {
    Text(String),
    /// The program wrote this line without an input.
    Surplus(String),
    TooLong,
    /// The program closed its output, or reads no input any more.
    End,
}

/// The connection to one program.
pub struct Pipes {
    ends: Arc<Mutex<PipeEnds>>,
    /// The inputs for the thread; `None` for one that is written already.
    inputs: Sender<Option<String>>,
    answers: Receiver<OutputLine>,
    /// True while the thread works on an input.
    is_busy: bool,
}

struct PipeEnds {
    stdin: ChildStdin,
    stdout: BufReader<ChildStdout>,
}

impl Pipes {
    /// Connects to a program.
    pub fn new(stdin: ChildStdin, stdout: ChildStdout) -> Pipes {
        let ends = Arc::new(Mutex::new(PipeEnds { stdin, stdout: BufReader::new(stdout) }));
        let ((inputs, lines), (to_us, answers), shared) = (channel(), channel(), ends.clone());
        spawn(move || {
            lines.iter().try_for_each(|input| {
                let line = shared.lock().unwrap_or_else(PoisonError::into_inner).exchange(input);
                to_us.send(line)
            })
        });
        Pipes { ends, inputs, answers, is_busy: false }
    }

    /// Sends an input, and returns a quick answer. [`Pipes::wait`] returns any other.
    pub fn send(&mut self, input: String) -> Option<OutputLine> {
        let mut left = Some(input);
        if !self.is_busy
            && let Some(line) = self.ends.lock().unwrap_or_else(PoisonError::into_inner).exchange_quickly(&mut left)
        {
            return Some(line);
        }
        self.is_busy = true;
        self.inputs.send(left).err().map(|_| OutputLine::End)
    }

    /// Returns the answer if it arrives in this time.
    pub fn wait(&mut self, time: Duration) -> Option<OutputLine> {
        let line = self.answers.recv_timeout(time);
        self.is_busy = matches!(line, Err(RecvTimeoutError::Timeout));
        (!self.is_busy).then(|| line.unwrap_or(OutputLine::End))
    }
}

impl PipeEnds {
    /// Writes an input and reads the answer, as far as this cannot block. Takes the input if it is written.
    fn exchange_quickly(&mut self, input: &mut Option<String>) -> Option<OutputLine> {
        let is_idle = || self.stdout.buffer().is_empty() && self.ready(true, Duration::ZERO) == (true, false);
        let input = input.take_if(|input| input.len() <= SHORT && is_idle())?;
        if self.stdin.write_all(input.as_bytes()).is_err() {
            return Some(OutputLine::End);
        }
        let is_whole = |bytes: &[u8]| bytes.starts_with(b"{") && bytes.ends_with(b"\n");
        (self.is_readable(QUICK) && self.stdout.fill_buf().is_ok_and(is_whole)).then(|| read_line(&mut self.stdout))
    }

    /// Writes an input, and reads one line after it.
    fn exchange(&mut self, input: Option<String>) -> OutputLine {
        match input {
            Some(_) if self.has_surplus() => match read_line(&mut self.stdout) {
                OutputLine::Text(text) => OutputLine::Surplus(text),
                other => other,
            },
            Some(input) if self.stdin.write_all(input.as_bytes()).is_err() => OutputLine::End,
            _ => read_line(&mut self.stdout),
        }
    }

    /// Returns true if the program wrote something without an input, or closed its output. An empty line is nothing.
    fn has_surplus(&mut self) -> bool {
        while self.is_readable(Duration::ZERO) {
            let Ok(bytes) = self.stdout.fill_buf() else { return true };
            let blank = bytes.iter().take_while(|byte| byte.is_ascii_whitespace()).count();
            let is_surplus = blank == 0 || blank < bytes.len();
            self.stdout.consume(blank);
            if is_surplus {
                return true;
            }
        }
        false
    }

    /// Returns true if the program has written something that nobody has read, at the latest after this time.
    fn is_readable(&self, within: Duration) -> bool {
        !self.stdout.buffer().is_empty() || self.ready(false, within).1
    }

    /// Returns whether the input has room, if that is asked, and whether the output has data. It waits for one of them,
    /// for a time below one second.
    #[cfg(unix)]
    fn ready(&self, to_write: bool, within: Duration) -> (bool, bool) {
        use rustix::event::{PollFd, PollFlags, Timespec, poll};
        let mut ends = [PollFd::new(self.stdout.get_ref(), PollFlags::IN), PollFd::new(&self.stdin, PollFlags::OUT)];
        let time = Timespec { tv_sec: 0, tv_nsec: within.subsec_nanos() as _ };
        let is_known = poll(&mut ends[..=usize::from(to_write)], Some(&time)).is_ok();
        let has = |end: &PollFd, flag| is_known && end.revents().intersects(flag);
        (has(&ends[1], PollFlags::OUT), has(&ends[0], PollFlags::IN))
    }

    #[cfg(not(unix))]
    fn ready(&self, _: bool, _: Duration) -> (bool, bool) {
        (false, false)
    }
}

/// Reads the next line that is not empty.
fn read_line(stdout: &mut impl BufRead) -> OutputLine {
    loop {
        let mut bytes = Vec::new();
        match stdout.take(LONGEST_ANSWER).read_until(b'\n', &mut bytes) {
            Ok(_) if bytes.ends_with(b"\n") => {
                // Programs for .NET begin their output with a byte order mark.
                let text =
                    String::from_utf8(bytes).unwrap_or_else(|error| String::from_utf8_lossy(error.as_bytes()).into());
                match text.trim_start_matches('\u{feff}').trim() {
                    "" => {}
                    text => return OutputLine::Text(text.to_owned()),
                }
            }
            Ok(read) if read as u64 == LONGEST_ANSWER => return OutputLine::TooLong,
            _ => return OutputLine::End,
        }
    }
}
