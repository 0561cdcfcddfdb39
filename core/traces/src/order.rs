//! Puts the lines of a log in order, before anything reads them.
//!
//! Operators paste the logs of several servers one after another, add rotated files, paste a log twice, and export the
//! newest line first. [`arrange`] turns all of these into the simplest input: one [`Part`] for each server, with its
//! oldest line first.
//!
//! 1. A file with the newest line first is reversed.
//! 2. It is divided by the prefixes of its lines, and [`cutting`] finds the *pieces* from which it was pasted together.
//! 3. [`joining`] puts the pieces of each server together again, also those in other files.
//!
//! So lines are never sorted within a piece, and the output of tests is not touched at all. The facts of the parts are
//! merged by time after they are read, because only their messages show how the clocks differ.

mod scan;
mod sample;
mod cutting;
mod joining;

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

use super::MOST_SERVERS;
use super::time_stamps::Moment;
use sample::{Sample, TermMark};
use scan::Section;
pub(crate) use scan::{Line, Scan};

/// The lines of a log in their order.
pub(crate) struct Arrangement {
    /// The oldest part comes first.
    pub parts: Vec<Part>,
    /// For each file, the number of its lines that are in no part, because they repeat others.
    pub repeats: Vec<u64>,
}

/// The lines of one server in their order, or lines that cannot be divided by server.
pub(crate) struct Part {
    pub lines: Vec<Line>,
    /// The name for the reader: that of its file, or of its server if the file has several parts.
    pub name: String,
    /// The server of the lines that name none.
    pub default_server: String,
    /// The names of the servers that write the lines.
    servers: BTreeSet<String>,
    /// The terms in a sample of its lines, in the same order.
    marks: Vec<TermMark>,
    /// True if it begins with a new member in term 0.
    begins_empty: bool,
    is_of_real_servers: bool,
}

/// Puts a log in order. `texts` has the text of each file.
pub(crate) fn arrange(scan: Scan, texts: &[&str]) -> Arrangement {
    let mut sections = scan.sections;
    let mut repeats = vec![0; texts.len()];
    for section in &mut sections {
        repeats[section.file] += section.lines.len() as u64;
        if section.can_be_arranged() {
            let sample = section.sample(&section.lines, texts);
            section.is_of_real_servers |= sample.is_of_etcd;
            if section.has_newest_line_first(&sample) {
                section.lines.reverse();
            }
        }
    }

    let mut parts: Vec<Part> = sections.iter().flat_map(|section| section.parts(texts)).collect();
    // Each part has a clock, and the time to compare the clocks grows steeply with their number.
    if parts.len() > MOST_SERVERS {
        parts = whole_files(sections, texts);
    }

    // The order in which the user gave the parts counts only for those without a time.
    parts.sort_by_cached_key(|part| (part.times(), part.first_dated().map(|line| line.text(texts))));
    let parts = joining::join_files(parts, texts);

    for line in parts.iter().flat_map(|part| &part.lines) {
        repeats[line.file as usize] -= 1;
    }
    Arrangement { parts, repeats }
}

/// Returns one part for each file.
fn whole_files(mut sections: Vec<Section>, texts: &[&str]) -> Vec<Part> {
    sections.dedup_by(|next, first| {
        let is_same_file = next.file == first.file;
        if is_same_file {
            first.lines.append(&mut next.lines);
        }
        is_same_file
    });
    sections.iter().map(|section| section.part(&section.lines, texts)).collect()
}

impl Section {
    /// Returns true if the times and the terms fall more often than they rise.
    fn has_newest_line_first(&self, sample: &Sample) -> bool {
        let mut rises = 0;
        let mut falls = 0;
        let mut previous: BTreeMap<u32, &Line> = BTreeMap::new();
        for line in self.lines.iter().filter(|line| line.is_dated()) {
            if let Some(previous) = previous.insert(line.source, line) {
                rises += usize::from(previous.is_before(line, 0));
                falls += usize::from(line.is_before(previous, 0));
            }
        }

        // The step from one server's log to the next goes against the direction of both.
        let joints = sample.server_count.saturating_sub(previous.len());
        let certain_falls = falls.saturating_sub(rises + joints) + sample.falls;
        let certain_rises = rises.saturating_sub(falls + joints) + sample.rises;
        certain_falls > certain_rises
    }

    fn parts(&self, texts: &[&str]) -> Vec<Part> {
        if !self.can_be_arranged() {
            return Vec::from([self.part(&self.lines, texts)]);
        }

        let mut by_source: BTreeMap<u32, Vec<Line>> = BTreeMap::new();
        for line in &self.lines {
            by_source.entry(line.source).or_default().push(*line);
        }
        if by_source.len() > MOST_SERVERS {
            return Vec::from([self.part(&self.lines, texts)]);
        }

        let mut parts = Vec::new();
        for mut lines in by_source.into_values() {
            forget_stray_times(&mut lines);
            parts.extend(joining::join_pieces(self.pieces(&lines, texts), texts));
        }

        if parts.len() > 1 {
            for part in &mut parts {
                if let Some(server) = part.servers.first() {
                    part.name = server.clone();
                }
            }
        }
        parts
    }

    fn part(&self, lines: &[Line], texts: &[&str]) -> Part {
        let can_be_arranged = self.can_be_arranged();
        let Sample { servers, marks, begins_empty, .. } =
            if can_be_arranged { self.sample(lines, texts) } else { Sample::default() };
        Part {
            lines: lines.to_vec(),
            name: self.name.clone(),
            default_server: self.default_server.clone(),
            servers,
            marks,
            begins_empty,
            is_of_real_servers: can_be_arranged && self.is_of_real_servers,
        }
    }

    fn sample(&self, lines: &[Line], texts: &[&str]) -> Sample {
        Sample::of(lines, texts, &self.default_server, self.is_of_real_servers)
    }
}

/// Removes each time that fits neither neighbour and is no event's, such as the build date in a server's banner.
fn forget_stray_times(lines: &mut [Line]) {
    let dated: Vec<usize> = (0..lines.len()).filter(|index| lines[*index].is_dated()).collect();
    for indexes in dated.windows(3) {
        let [before, line, after] = [0, 1, 2].map(|nth| lines[indexes[nth]]);
        let is_out_of_order = line.is_before(&before, 0) || after.is_before(&line, 0);
        if is_out_of_order && before.is_dated() && !after.is_before(&before, 0) && !line.may_have_fact {
            lines[indexes[1]].at = Moment::UNKNOWN;
        }
    }
}

impl Part {
    pub(crate) fn first_dated(&self) -> Option<&Line> {
        self.lines.iter().find(|line| line.is_dated())
    }

    /// Returns its first and its last line with a time.
    fn span(&self) -> Option<(&Line, &Line)> {
        Some((self.first_dated()?, self.lines.iter().rfind(|line| line.is_dated())?))
    }

    /// Returns the times of these two lines, by which parts are sorted.
    fn times(&self) -> Option<(Moment, Moment)> {
        self.span().map(|(first, last)| (first.at, last.at))
    }

    /// Returns true if it certainly begins before another part ends, by more than `tolerance`.
    fn begins_before_end_of(&self, other: &Part, tolerance: i64) -> bool {
        self.first_dated().zip(other.span()).is_some_and(|(first, (_, last))| first.is_before(last, tolerance))
    }

    /// Returns true if another part has all its lines with a time, in a row.
    fn is_copy_from(&self, other: &Part, texts: &[&str]) -> bool {
        let Some(first) = self.first_dated() else { return false };
        let mut originals =
            other.lines.iter().filter(|line| line.is_dated()).skip_while(|line| !first.is_copy_of(line, texts));
        let mut own = self.lines.iter().filter(|line| line.is_dated());
        own.all(|line| originals.next().is_some_and(|original| line.is_copy_of(original, texts)))
    }
}
