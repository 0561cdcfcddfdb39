//! A log that is read and checked in slices.

use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use super::order::{Arrangement, Part, Scan, arrange};
use super::report::LogCheck;
use super::writers::LogFile;
use super::{Format, LogReader, MOST_BYTES, MOST_SERVERS, Replay, Report, Sighting, TraceError, etcd};

/// The thousandths of the progress for scanning the lines, reading them, and checking their facts.
const SCAN_SHARE: u64 = 200;
const READING_SHARE: u64 = 600;
const CHECK_SHARE: u64 = 200;

/// A log that is read in slices, so that a page can show the progress.
pub struct Reading<T> {
    files: Vec<(String, T)>,
    /// The first pass over the lines, until it has put them in order.
    scan: Option<Scan>,
    parts: Vec<Part>,
    /// The number of parts that are read, and the number of lines of the next one.
    part: usize,
    line: usize,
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
        let log_files = files.iter().map(|(name, _)| LogFile { name: name.clone(), ..LogFile::default() }).collect();
        Ok(Reading {
            files,
            scan: Some(Scan::default()),
            parts: Vec::new(),
            part: 0,
            line: 0,
            etcd,
            reader: LogReader { chosen_format: format, files: log_files, ..LogReader::default() },
            stores_replay: false,
            check: None,
        })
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
        let share = |share: u64, done: u64, all: u64| (share * done).checked_div(all).unwrap_or(share);
        if let Some(scan) = &self.scan {
            let size = |files: &[(String, T)]| files.iter().map(|(_, text)| text.as_ref().len() as u64).sum::<u64>();
            return share(SCAN_SHARE, size(&self.files[..scan.file]) + scan.offset as u64, size(&self.files));
        }

        let lines = self.parts.iter().map(|part| part.lines.len() as u64).sum();
        let checked = self.check.as_ref().map_or(0, |check| check.progress(&self.reader));
        SCAN_SHARE + share(READING_SHARE, self.reader.line_number, lines) + share(CHECK_SHARE, checked, 1_000)
    }

    /// Scans or reads this number of lines, or checks their facts. Returns true if the check is complete.
    pub fn go_on(&mut self, lines: u64) -> Result<bool, TraceError> {
        if let Some(check) = &mut self.check {
            return Ok(check.advance(&self.reader, lines));
        }

        let count = usize::try_from(lines).unwrap_or(usize::MAX);
        if self.scan.is_some() {
            self.scan_lines(count)?;
            return Ok(false);
        }

        self.read_lines(count)?;
        if self.part == self.parts.len() {
            if let Some(etcd) = &mut self.etcd {
                etcd.flush(&mut self.reader);
            }
            self.reader.end()?;
            self.check = Some(LogCheck::new(self.stores_replay));
        }
        Ok(false)
    }

    /// Scans up to `count` lines, and puts all lines in order after the last one.
    fn scan_lines(&mut self, count: usize) -> Result<(), TraceError> {
        let (names, texts): (Vec<&str>, Vec<&str>) =
            self.files.iter().map(|(name, text)| (name.as_str(), text.as_ref())).unzip();
        if let Some(scan) = &mut self.scan
            && let Some(text) = texts.get(scan.file)
        {
            return scan.advance(&names, text, count);
        }

        let Arrangement { parts, repeats } = arrange(self.scan.take().unwrap_or_default(), &texts);
        self.parts = parts;
        for (file, repeats) in self.reader.files.iter_mut().zip(repeats) {
            file.repeats = repeats;
        }
        Ok(())
    }

    /// Reads up to `count` lines, and stops at the end of the current part.
    fn read_lines(&mut self, count: usize) -> Result<(), TraceError> {
        let Some(part) = self.parts.get(self.part) else { return Ok(()) };
        if self.line == 0 {
            self.reader.begin_part(part);
        }

        let texts: Vec<&str> = self.files.iter().map(|(_, text)| text.as_ref()).collect();
        for line in part.lines[self.line..].iter().take(count) {
            self.line += 1;
            let text = line.text(&texts);
            self.reader.next_line(line, text, &mut self.etcd).map_err(|error| self.reader.in_file(error))?;
        }

        if self.line == part.lines.len() {
            self.reader.end_part();
            self.part += 1;
            self.line = 0;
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
