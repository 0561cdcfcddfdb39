//! A process and all that it starts, which end together.
//!
//! A wrapper such as `sh -c`, `go run` or a `.bat` file starts the real program as its child. So each tree has its own
//! process group on Unix, and its own job object on Windows.

use std::collections::BTreeSet;
use std::ffi::{OsStr, OsString};
use std::io;
use std::process::{ChildStderr, ChildStdin, ChildStdout, ExitStatus, Stdio};
use std::sync::{Mutex, MutexGuard, PoisonError};

use process_wrap::std::{ChildWrapper, CommandWrap};

/// The first processes of all running trees.
static RUNNING: Mutex<BTreeSet<u32>> = Mutex::new(BTreeSet::new());

/// A running tree. Dropping it kills all its processes.
pub struct ProcessTree(Box<dyn ChildWrapper>);

impl ProcessTree {
    /// Starts a program with pipes as its standard streams.
    pub fn start(program: &OsStr, arguments: &[OsString]) -> io::Result<ProcessTree> {
        let mut command = CommandWrap::with_new(program, |command| {
            command.args(arguments).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
        });
        #[cfg(unix)]
        command.wrap(process_wrap::std::ProcessGroup::leader());
        // Windows then also ends the tree when this process ends, in whatever way.
        #[cfg(windows)]
        command.wrap(process_wrap::std::KillOnDrop).wrap(process_wrap::std::JobObject);

        let child = command.spawn()?;
        RUNNING.lock().unwrap_or_else(PoisonError::into_inner).insert(child.id());
        Ok(ProcessTree(child))
    }

    /// Returns the ID of the first process.
    pub fn id(&self) -> u32 {
        self.0.id()
    }

    /// Returns the pipes. Call it only once.
    pub fn take_pipes(&mut self) -> (ChildStdin, ChildStdout, ChildStderr) {
        let stdin = self.0.stdin().take().expect("a pipe");
        let stdout = self.0.stdout().take().expect("a pipe");
        let stderr = self.0.stderr().take().expect("a pipe");
        (stdin, stdout, stderr)
    }

    /// Returns the status of the first process, if it has ended.
    pub fn exit_status(&mut self) -> Option<ExitStatus> {
        self.0.inner_mut().try_wait().ok().flatten()
    }

    /// Sends SIGQUIT to the first process, at which Go prints its stacks. Returns false if no signal was sent.
    pub fn quit(&mut self) -> bool {
        #[cfg(unix)]
        if self.exit_status().is_none() {
            use rustix::process::{Signal, kill_process};
            return pid(self.id()).is_some_and(|pid| kill_process(pid, Signal::QUIT).is_ok());
        }
        false
    }
}

impl Drop for ProcessTree {
    fn drop(&mut self) {
        // An error means that the tree has ended already.
        let _ = self.0.start_kill();
        RUNNING.lock().unwrap_or_else(PoisonError::into_inner).remove(&self.id());

        // The first process may have left its group.
        let first = self.0.inner_mut();
        let _ = first.start_kill();
        let _ = first.wait();
    }
}

/// Ends all trees, whose process groups get no Ctrl+C of the terminal. Returns the lock on their list.
pub fn kill_all() -> MutexGuard<'static, BTreeSet<u32>> {
    let running = RUNNING.lock().unwrap_or_else(PoisonError::into_inner);
    #[cfg(unix)]
    for group in running.iter().copied().filter_map(pid) {
        // An error means that the group has ended already.
        let _ = rustix::process::kill_process_group(group, rustix::process::Signal::KILL);
    }
    running
}

#[cfg(unix)]
fn pid(id: u32) -> Option<rustix::process::Pid> {
    rustix::process::Pid::from_raw(i32::try_from(id).ok()?)
}
