//! A log that is read and checked in slices.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use super::report::LogCheck;
use super::{Format, LogReader, MOST_BYTES, MOST_LINE, MOST_SERVERS, Replay, Report, Sighting, TraceError, etcd};

/// The thousandths of the progress that reading the lines takes. Checking their facts takes the rest.
const READING_SHARE: u64 = 800;

/// A log that is read in slices, so that a page can show the progress.
pub struct Reading<T> {
    files: Vec<(String, T)>,
    /// The number of files that are read, and the number of bytes of the next one.
    file: usize,
    offset: usize,
    /// The state between lines, which only interaction tests need.
    etcd: Option<etcd::InteractionTest>,
    reader: LogReader,
    stores_replay: bool,
    /// The check, which begins after the last line.
    check: Option<LogCheck>,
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

        let is_interaction_test = match (format, &*files) {
            (Some(format), _) => format == Format::Etcd,
            (None, [(_, text)]) => Format::is_interaction_test(text.as_ref()),
            (None, _) => false,
        };
        let etcd = is_interaction_test.then(etcd::InteractionTest::default);
        let reader = LogReader { chosen_format: format, ..LogReader::default() };
        Ok(Reading { files, file: 0, offset: 0, etcd, reader, stores_replay: false, check: None })
    }

    /// Also stores the changes, for a replay.
    pub fn to_replay(mut self) -> Reading<T> {
        self.stores_replay = true;
        self
    }

    /// Sets the name of the server whose lines contain no name, such as a log of a single server.
    pub fn of_server(mut self, name: &str) -> Reading<T> {
        self.reader.default_server = Some(name.to_string());
        self
    }

    /// Returns the progress in thousandths.
    pub fn progress(&self) -> u64 {
        let size = |files: &[(String, T)]| files.iter().map(|(_, text)| text.as_ref().len() as u64).sum::<u64>();
        let done = size(&self.files[..self.file]) + self.offset as u64;
        let read = (done * READING_SHARE).checked_div(size(&self.files)).unwrap_or(READING_SHARE);
        let checked = self.check.as_ref().map_or(0, |check| check.progress(&self.reader));
        read + checked * (1_000 - READING_SHARE) / 1_000
    }

    /// Reads this number of lines, or checks their facts. Returns true if the check is complete.
    pub fn go_on(&mut self, lines: u64) -> Result<bool, TraceError> {
        if let Some(check) = &mut self.check {
            return Ok(check.advance(&self.reader, lines));
        }

        self.read_lines(usize::try_from(lines).unwrap_or(usize::MAX))?;
        if self.file == self.files.len() {
            if let Some(etcd) = &mut self.etcd {
                etcd.flush(&mut self.reader);
            }
            self.reader.end()?;
            self.check = Some(LogCheck::new(self.stores_replay));
        }
        Ok(false)
    }

    /// Reads up to `count` lines, and stops at the end of the current file.
    fn read_lines(&mut self, count: usize) -> Result<(), TraceError> {
        let Some((name, text)) = self.files.get(self.file) else { return Ok(()) };
        let text = text.as_ref();
        if self.offset == 0 {
            let paths: Vec<&str> = self.files.iter().map(|(name, _)| &**name).collect();
            self.reader.begin_file(name, server_of_file(name, &paths));
        }

        // Some programs end a line with only a carriage return.
        let line_end = if text.bytes().take(MOST_LINE).any(|byte| byte == b'\n') { '\n' } else { '\r' };
        for line in text[self.offset..].split_inclusive(line_end).take(count) {
            self.offset += line.len();
            self.reader.next_line(line, &mut self.etcd).map_err(|error| self.reader.in_file(error))?;
        }

        if self.offset == text.len() {
            self.reader.end_file();
            self.file += 1;
            self.offset = 0;
        }
        Ok(())
    }

    /// Returns the known problems of real servers in the log, the one that explains most first. They are there after
    /// the last line, even if the log is refused because it has nothing to check.
    pub fn sightings(&self) -> &[Sighting] {
        &self.reader.server_log.sightings
    }

    /// Returns the result of a complete check, and the changes for a replay if they were stored.
    pub fn end(self) -> Result<(Report, Replay), TraceError> {
        let mut check = self.check.unwrap_or_else(|| LogCheck::new(self.stores_replay));
        check.advance(&self.reader, u64::MAX);
        let is_interaction_test = self.etcd.is_some();
        Ok(check.end(self.reader, is_interaction_test))
    }
}

/// Returns `node-1` for `logs/node-1.log`.
fn file_stem(path: &str) -> &str {
    let name = path.rsplit(['/', '\\']).next().unwrap_or(path);
    name.split_once('.').map_or(name, |(stem, _)| stem)
}

/// Returns the server of a file: `node-1` for `logs/node-1.log`, and `s1` for `s1/raft.log` beside `s2/raft.log`.
fn server_of_file<'a>(path: &'a str, all: &[&str]) -> &'a str {
    let stem = file_stem(path);
    let namesakes: Vec<&str> = all.iter().copied().filter(|other| *other != path && file_stem(other) == stem).collect();

    let differs =
        |&(level, folder): &(usize, &str)| namesakes.iter().any(|other| folders(other).nth(level) != Some(folder));
    match folders(path).enumerate().find(differs) {
        Some((_, folder)) if !folder.is_empty() && !folder.starts_with('.') => folder,
        _ => stem,
    }
}

/// Returns the folders of a file, the innermost first.
fn folders(path: &str) -> impl Iterator<Item = &str> {
    path.rsplit(['/', '\\']).skip(1)
}
