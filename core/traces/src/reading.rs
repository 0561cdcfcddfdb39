//! A log that is read and checked in slices.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use super::report::LogCheck;
use super::{Format, LogReader, MOST_BYTES, MOST_LINE, MOST_SERVERS, Replay, Report, Sighting, TraceError, etcd};

/// A log that is read in slices, so that a page can show the progress.
pub struct Reading<T> {
    files: Vec<(String, T)>,
    /// The number of files that are read, and the number of bytes of the next one.
    file: usize,
    at: usize,
    /// The state between lines, which only interaction tests need.
    etcd: Option<etcd::InteractionTest>,
    reader: LogReader,
    keeps: bool,
    judge: Option<LogCheck>,
}

impl<T: AsRef<str>> Reading<T> {
    /// Starts to read a log. Without a format, each line can have its own.
    pub fn new(text: T, format: Option<Format>) -> Result<Reading<T>, TraceError> {
        Reading::of_files(Vec::from([(String::new(), text)]), format)
    }

    /// Starts to read the logs of the servers of one cluster, each with the name of its file.
    pub fn of_files(files: Vec<(String, T)>, format: Option<Format>) -> Result<Reading<T>, TraceError> {
        let bytes: usize = files.iter().map(|(_, text)| text.as_ref().len()).sum();
        if bytes > MOST_BYTES || files.len() > MOST_SERVERS {
            let most = MOST_BYTES / 1024 / 1024;
            return Err(TraceError::new(0, format!("a log has at most {most} MiB and {MOST_SERVERS} files")));
        }
        let interaction = match (format, &*files) {
            (Some(format), _) => format == Format::Etcd,
            (None, [(_, text)]) => Format::is_interaction_test(text.as_ref()),
            (None, _) => false,
        };
        let etcd = interaction.then(etcd::InteractionTest::default);
        let reader = LogReader { only: format, ..LogReader::default() };
        Ok(Reading { files, file: 0, at: 0, etcd, reader, keeps: false, judge: None })
    }

    /// Also stores the changes, for a replay.
    pub fn to_replay(mut self) -> Reading<T> {
        self.keeps = true;
        self
    }

    /// Sets the name of the server whose lines contain no name, such as a log of a single server.
    pub fn of_server(mut self, name: &str) -> Reading<T> {
        self.reader.home = Some(name.to_string());
        self
    }

    /// Returns the progress in thousandths.
    pub fn progress(&self) -> u64 {
        let size = |files: &[(String, T)]| files.iter().map(|(_, text)| text.as_ref().len() as u64).sum::<u64>();
        let done = size(&self.files[..self.file]) + self.at as u64;
        let read = (done * 800).checked_div(size(&self.files)).unwrap_or(800);
        read + self.judge.as_ref().map_or(0, |judge| judge.progress(&self.reader) / 5)
    }

    /// Reads this number of lines, or checks their facts. Returns true if the check is complete.
    pub fn go_on(&mut self, lines: u64) -> Result<bool, TraceError> {
        if let Some(judge) = &mut self.judge {
            return Ok(judge.go_on(&self.reader, lines));
        }
        if let Some((name, text)) = self.files.get(self.file) {
            if self.at == 0 {
                let paths: Vec<&str> = self.files.iter().map(|(name, _)| &**name).collect();
                self.reader.begin_file(name, server_of_file(name, &paths));
            }
            let text = text.as_ref();
            // Some programs end a line with only a carriage return.
            let end = if text.bytes().take(MOST_LINE).any(|byte| byte == b'\n') { '\n' } else { '\r' };
            for line in text[self.at..].split_inclusive(end).take(usize::try_from(lines).unwrap_or(usize::MAX)) {
                self.at += line.len();
                self.reader.next_line(line, &mut self.etcd).map_err(|error| self.reader.in_file(error))?;
            }
            if self.at == text.len() {
                self.reader.end_file();
                (self.file, self.at) = (self.file + 1, 0);
            }
        }
        if self.file == self.files.len() {
            if let Some(etcd) = &mut self.etcd {
                etcd.end(&mut self.reader);
            }
            self.reader.end()?;
            self.judge = Some(LogCheck::new(self.keeps));
        }
        Ok(false)
    }

    /// Returns the known problems of real servers in the log, the one that explains most first. They are there after the
    /// last line, also if the log is refused because it has nothing to check.
    #[doc(hidden)]
    pub fn sightings(&self) -> &[Sighting] {
        &self.reader.server_log.sightings
    }

    /// Returns the result of a complete check, and the changes for a replay if they were stored.
    pub fn end(self) -> Result<(Report, Replay), TraceError> {
        let mut judge = self.judge.unwrap_or_else(|| LogCheck::new(self.keeps));
        judge.go_on(&self.reader, u64::MAX);
        Ok(judge.end(self.reader, self.etcd.is_some()))
    }
}

/// Returns `node-1` for `logs/node-1.log`.
fn file_stem(path: &str) -> &str {
    let name = path.rsplit(['/', '\\']).next().unwrap_or(path);
    name.split_once('.').map_or(name, |(stem, _)| stem)
}

/// Returns the server of a file: `node-1` for `logs/node-1.log`, and `s1` for `s1/raft.log` beside `s2/raft.log`.
fn server_of_file<'a>(path: &'a str, all: &[&str]) -> &'a str {
    let folders = |path: &'a str| path.rsplit(['/', '\\']).skip(1);
    let others: Vec<&str> =
        all.iter().copied().filter(|other| *other != path && file_stem(other) == file_stem(path)).collect();
    let differs = |(place, folder): &(usize, &str)| {
        others.iter().any(|other| other.rsplit(['/', '\\']).nth(place + 1) != Some(*folder))
    };
    let own = folders(path).enumerate().find(differs).map(|(_, folder)| folder);
    own.filter(|folder| !folder.is_empty() && !folder.starts_with('.')).unwrap_or_else(|| file_stem(path))
}
