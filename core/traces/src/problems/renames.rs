//! A server of NATS that restarts with another name. The logs of several servers in one file must not look like this.

use alloc::string::String;

use crate::prefixes;
use crate::time_stamps::{Moment, stamp};

/// The reader of the starts and stops in one file.
#[derive(Default)]
pub(super) struct NameReader {
    /// The name of a server that starts, until it names its store.
    name: Option<String>,
    last: Option<ServerStart>,
    /// True if two servers ran at the same time.
    has_several_servers: bool,
}

struct ServerStart {
    name: String,
    writer: Option<String>,
    store_directory: String,
    stopped_at: Option<Moment>,
}

impl NameReader {
    /// Reads a line with a clue. Returns true if a server opens the store of a stopped one with another name.
    pub(super) fn read(&mut self, clue: &str, line: &str) -> bool {
        let Some(stamp) = stamp(line) else { return false };
        match (clue, &mut self.last) {
            ("own-name", _) => self.name = last_value(line),
            ("server-stops", Some(last)) => last.stopped_at = Some(stamp.at),
            ("own-store", _) => return self.read_store(line, stamp.at),
            _ => {}
        }
        false
    }

    /// Completes a start, because a server logs its name first and then the directory of its store.
    /// Example: `[INF]   Store Directory: "/js"`.
    fn read_store(&mut self, line: &str, now: Moment) -> bool {
        let Some(store_directory) = last_value(line) else { return false };
        let Some(name) = self.name.take() else { return false };
        let new = ServerStart { name, writer: prefixes::split(line).name, store_directory, stopped_at: None };

        let mut is_renamed = false;
        if let Some(old) = &self.last
            && old.name != new.name
        {
            self.has_several_servers |= old.stopped_at.is_none_or(|stop| now < stop);
            is_renamed =
                !self.has_several_servers && new.writer == old.writer && new.store_directory == old.store_directory;
        }
        self.last = Some(new);
        is_renamed
    }
}

fn last_value(line: &str) -> Option<String> {
    line.rsplit_once(": ").map(|(_, value)| value.trim().into())
}
