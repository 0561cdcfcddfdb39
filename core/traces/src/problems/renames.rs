//! A server of NATS that restarts with another name. The logs of several servers in one file must not look like this.

use alloc::string::String;

use crate::time_stamps::stamp;

/// The reader of the starts and stops in one file.
#[derive(Default)]
pub(super) struct NameReader {
    /// The name in the current start.
    name: Option<String>,
    last: Option<ServerStart>,
    /// True if two servers ran at the same time.
    has_several_servers: bool,
}

struct ServerStart {
    name: String,
    /// The writer of its lines, and the directory of its store.
    place: (Option<String>, String),
    stopped_at: Option<i64>,
}

impl NameReader {
    /// Reads a line with a clue, and returns whether a server opens the store of a stopped one with another name.
    pub(super) fn read(&mut self, clue: &str, line: &str) -> Option<bool> {
        let now = stamp(line)?.at.0;
        let value = || line.rsplit_once(": ").map(|(_, value)| String::from(value.trim()));
        match clue {
            "own-name" => self.name = value(),
            "server-stops" => self.last.as_mut()?.stopped_at = Some(now),
            _ => {
                let place = (crate::origin::split(line).name.as_deref().map(String::from), value()?);
                let old = self.last.replace(ServerStart { name: self.name.take()?, place, stopped_at: None })?;
                let new = self.last.as_ref().filter(|new| new.name != old.name)?;
                self.has_several_servers |= old.stopped_at.is_none_or(|stop| now < stop);
                return Some(!self.has_several_servers && new.place == old.place);
            }
        }
        None
    }
}
