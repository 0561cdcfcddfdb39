//! The first pass over a log, which notes the place, the time and the source of each line.
//!
//! A line's *source* is the container, pod or host in its prefix. A *section* is a file, or the lines under one of the
//! headings that `tail` writes before each of several files.

use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use crate::prefixes::{self, PrefixedLine};
use crate::tidy::tidy;
use crate::time_stamps::{self, Moment};
use crate::time_zones::Zones;
use crate::{MOST_LINE, MOST_LINES, TraceError, docker, lines, runner, signals, text};

/// The number of bytes at the start of a section that show whether its program writes time stamps.
const MAX_LOOK_AHEAD_BYTES: usize = 16 * 1024;

/// A line of a file. The limits of a log make 32 bits enough.
#[derive(Clone, Copy)]
pub(crate) struct Line {
    /// Its file from 0, and its number there from 1.
    pub file: u32,
    pub number: u32,
    /// Its bytes in the file, with its line end.
    start: u32,
    end: u32,
    /// Its first time stamp, and the unit of the last digit in microseconds.
    pub at: Moment,
    precision: u32,
    /// The number of its source in its section, or 0 for none.
    pub(super) source: u32,
    pub(super) may_have_fact: bool,
    /// True if it is a record of Docker from a program that writes no time stamps.
    pub needs_docker_time: bool,
}

impl Line {
    pub(crate) fn text<'a>(&self, texts: &[&'a str]) -> &'a str {
        &texts[self.file as usize][self.start as usize..self.end as usize]
    }

    pub(super) fn is_dated(&self) -> bool {
        self.at != Moment::UNKNOWN
    }

    /// Returns its time and its text, which a copy of it has too.
    pub(super) fn content<'a>(&self, texts: &[&'a str]) -> (Moment, &'a str) {
        (self.at, self.text(texts).trim())
    }

    pub(super) fn is_copy_of(&self, other: &Line, texts: &[&str]) -> bool {
        self.at == other.at && self.content(texts) == other.content(texts)
    }

    /// Returns true if its time is certainly earlier than another line's, by more than `tolerance`.
    pub(super) fn is_before(&self, other: &Line, tolerance: i64) -> bool {
        self.at.0 + i64::from(self.precision) + tolerance <= other.at.0
    }
}

#[derive(Default)]
pub(super) struct Section {
    pub file: usize,
    pub name: String,
    /// The server that it is named after.
    pub default_server: String,
    pub lines: Vec<Line>,
    pub is_of_real_servers: bool,

    /// True if a line belongs to a test runner, a table or an object that spans lines.
    keeps_order: bool,
    /// True if a line looks like the start of another run. Real servers also write such lines.
    has_heading: bool,
    needs_docker_time: bool,
    job: Option<String>,
    sources: BTreeMap<String, u32>,
    zones: Zones,
    now: Moment,
}

/// The lines of a log so far.
#[derive(Default)]
pub(crate) struct Scan {
    pub(super) sections: Vec<Section>,
    lines: u64,
    /// The number of files that are done, and the bytes and lines of the next one.
    pub file: usize,
    pub offset: usize,
    number: u32,
}

impl Scan {
    /// Notes up to `count` lines, and stops at the end of the current file. `names` has the names of all files.
    pub(crate) fn advance(&mut self, names: &[&str], text: &str, count: usize) -> Result<(), TraceError> {
        let has_headings = text.get(..MOST_LINE).unwrap_or(text).lines().next().and_then(tail_heading).is_some();
        if self.offset == 0 && !has_headings {
            self.begin_section(names[self.file], server_of_file(names[self.file], names), text);
        }

        // Some programs end a line with only a carriage return.
        let line_end = if text.bytes().take(MOST_LINE).any(|byte| byte == b'\n') { '\n' } else { '\r' };
        for line in text[self.offset..].split_inclusive(line_end).take(count) {
            if has_headings && let Some(path) = tail_heading(line) {
                // The files of different folders often have one name, and the later headings are not known yet.
                self.begin_section(path, if path.contains('/') { path } else { file_stem(path) }, text);
            }
            self.add(line)?;
        }

        if self.offset == text.len() {
            self.file += 1;
            self.offset = 0;
            self.number = 0;
        }
        Ok(())
    }

    fn begin_section(&mut self, name: &str, server: &str, text: &str) {
        let rest = &text[self.offset..];
        self.sections.push(Section {
            file: self.file,
            name: name.into(),
            default_server: server.into(),
            needs_docker_time: docker::has_undated_lines(&rest[..rest.floor_char_boundary(MAX_LOOK_AHEAD_BYTES)]),
            ..Section::default()
        });
    }

    fn add(&mut self, text: &str) -> Result<(), TraceError> {
        self.lines += 1;
        self.number += 1;
        if self.lines > MOST_LINES {
            let what = format!("a log has at most {MOST_LINES} lines");
            return Err(TraceError { line: self.number.into(), what, file: self.file });
        }

        let mut line = Line {
            file: self.file as u32,
            number: self.number,
            start: self.offset as u32,
            end: (self.offset + text.len()) as u32,
            at: Moment::UNKNOWN,
            precision: 1,
            source: 0,
            may_have_fact: false,
            needs_docker_time: false,
        };
        self.offset += text.len();

        if let Some(section) = self.sections.last_mut() {
            // The format of this project has no time stamps, and its traces can be very long.
            if !text.starts_with("{\"t\":") && !text.starts_with("{\"server\":") {
                section.describe(&mut line, text);
            }
            section.lines.push(line);
        }
        Ok(())
    }
}

impl Section {
    /// Returns false for the output of tests, and for lines without times.
    pub(super) fn can_be_arranged(&self) -> bool {
        let is_test = self.has_heading && !self.is_of_real_servers;
        self.now != Moment::UNKNOWN && !self.keeps_order && !is_test
    }

    /// Sets the time and the source of the next line, and notes what it says about the whole section.
    fn describe(&mut self, line: &mut Line, raw: &str) {
        let text = &*tidy(raw);
        line.needs_docker_time = self.needs_docker_time;
        let docker_time = if self.needs_docker_time { docker::time(raw) } else { None };
        if let Some(stamp) = docker_time.or_else(|| time_stamps::first_stamp(text)) {
            self.now = self.zones.align(stamp, self.now);
            line.at = self.now;
            line.precision = stamp.precision as u32;
        }

        let PrefixedLine { name, job, line: text } = prefixes::split(text);
        line.may_have_fact = text::may_have_fact(text);
        line.source = match name {
            Some(name) => {
                // The programs of one host stay together, because the kernel's line can explain the server's.
                let host = name.split('/').next().unwrap_or_default();
                let next = self.sources.len() as u32 + 1;
                *self.sources.entry(host.to_string()).or_insert(next)
            }
            None if line.is_dated() => 0,
            // A message goes on, as in a stack trace.
            None => self.lines.last().map_or(0, |previous| previous.source),
        };

        let is_other_job = job.is_some_and(|job| self.job.get_or_insert_with(|| job.into()).as_str() != job);
        let is_table = self.lines.is_empty() && lines::Table::of_header(text).is_some();
        self.keeps_order |= is_other_job || is_table || text == "{" || runner::is_of_runner(text);
        self.is_of_real_servers = self.is_of_real_servers || signals::is_of_real_server(text);
        if !self.is_of_real_servers && !self.has_heading && !self.lines.is_empty() {
            self.has_heading = !text.starts_with('{') && runner::may_begin(text);
        }
    }
}

/// Returns the file in `==> etcd.log <==`.
fn tail_heading(line: &str) -> Option<&str> {
    line.trim_end().strip_prefix("==> ")?.strip_suffix(" <==")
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
