//! The time that a server needs to stop.
//!
//! A line such as `received signal` only begins a *shutdown*, during which the server can still lead. The shutdown
//! lasts as long as its lines follow each other closely. All times are microseconds.

use super::LogReader;
use super::time_stamps::{Moment, SECOND};

/// The longest pause between the lines of a shutdown.
const MAX_PAUSE: i64 = 2 * SECOND;

/// The lines of a writer after its line about a stop.
#[derive(Clone, Copy, Default, Debug)]
pub(crate) struct Shutdown {
    /// The time from that line to the last line of the shutdown.
    pub lasts: i64,
    /// The time from then to the writer's next line. `None` if there is none.
    pub silence: Option<i64>,
}

/// A shutdown whose lines may go on.
#[derive(Debug)]
pub(crate) struct OpenShutdown {
    /// The index of its signal.
    signal: usize,
    last_line: Moment,
}

impl LogReader {
    /// Adds the current line, which has the time `at`, to the shutdown of its writer. If the line is about a stop, it
    /// must be the last signal, and begins another shutdown.
    pub(crate) fn follow_shutdown(&mut self, at: Moment, is_stop: bool) {
        let signals = &mut self.server_log.signals;
        let writer = &mut self.writers[self.writer];

        if let Some(open) = &mut writer.shutdown
            && at > open.last_line
        {
            // A stop without a time stamp has the time of the next line.
            let pause = if open.last_line == Moment::UNKNOWN { 0 } else { at.0 - open.last_line.0 };
            let shutdown = &mut signals[open.signal].shutdown;
            if pause <= MAX_PAUSE {
                shutdown.lasts += pause;
                open.last_line = at;
            } else {
                shutdown.silence = Some(pause);
                writer.shutdown = None;
            }
        }

        if is_stop {
            writer.shutdown = Some(OpenShutdown { signal: signals.len() - 1, last_line: at });
        }
    }
}
