//! Puts the lines of a log in order, before anything reads them.
//!
//! Operators paste the logs of several servers one after another, add rotated files, and export the newest line first.
//! [`arrange`] turns all of these into the simplest input: one [`Part`] for each server, with its oldest line first.
//!
//! 1. A file with the newest line first is reversed.
//! 2. It is divided by the prefixes of its lines, and cut into *stretches* wherever its time goes back.
//! 3. The stretches of one server are joined again. A stretch moves to an earlier place only if the terms show that it
//!    belongs there, as with rotated files. Otherwise a clock was set back, and the lines keep their order.
//!
//! So lines are never sorted within a stretch, and the output of tests is not touched at all. The facts of the parts
//! are merged by time after they are read, because only their messages show how the clocks differ.

mod scan;
mod sample;

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::string::String;
use alloc::vec::Vec;

use super::MOST_SERVERS;
use super::time_stamps::{JITTER, Moment};
use sample::Sample;
use scan::Section;
pub(crate) use scan::{Line, Scan};

/// The lines of one server in their order, or lines that cannot be divided by server.
pub(crate) struct Part {
    pub lines: Vec<Line>,
    /// The name for the reader: that of its file, or of its server if the file has several parts.
    pub name: String,
    /// The server of the lines that name none.
    pub default_server: String,
    /// The names of the servers that write the lines.
    servers: BTreeSet<String>,
    is_of_real_servers: bool,
}

/// Returns the parts of a log, the oldest first. `texts` has the text of each file.
pub(crate) fn arrange(scan: Scan, texts: &[&str]) -> Vec<Part> {
    let mut sections = scan.sections;
    for section in &mut sections {
        if section.has_newest_line_first(texts) {
            section.lines.reverse();
        }
    }

    let mut parts: Vec<Part> = sections.iter().flat_map(|section| section.parts(texts)).collect();
    // Each part has a clock, and the time to compare the clocks grows steeply with their number.
    if parts.len() > MOST_SERVERS {
        parts = whole_files(sections, texts);
    }

    // The order in which the user gave the parts counts only for those without a time.
    parts.sort_by_cached_key(|part| part.first_dated().map(|line| (line.at, line.text(texts))));
    join_rotated_files(parts, texts)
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

/// Appends each part to the one that it continues. The parts must be sorted by their start.
fn join_rotated_files(parts: Vec<Part>, texts: &[&str]) -> Vec<Part> {
    let mut joined: Vec<Part> = Vec::new();
    for part in parts {
        match joined.iter_mut().find(|earlier| part.continues(earlier, texts)) {
            Some(earlier) => earlier.insert(earlier.lines.len(), part),
            None => joined.push(part),
        }
    }
    joined
}

impl Section {
    /// Returns true if the times and the terms fall more often than they rise.
    fn has_newest_line_first(&self, texts: &[&str]) -> bool {
        if !self.can_be_arranged() {
            return false;
        }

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
        let sample = self.sample(&self.lines, texts);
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
            let divided = self.logs_in_a_row(&lines, texts).or_else(|| self.joined_stretches(&lines, texts));
            parts.extend(divided.unwrap_or_else(|| Vec::from([self.part(&lines, texts)])));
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

    /// Returns the stretches if each has servers of its own. Even a tiny step back then begins another log.
    fn logs_in_a_row(&self, lines: &[Line], texts: &[&str]) -> Option<Vec<Part>> {
        let stretches = self.stretches(lines, 0, texts)?;
        let mut seen = BTreeSet::new();
        for stretch in &stretches {
            if stretch.servers.is_empty() || !seen.is_disjoint(&stretch.servers) {
                return None;
            }
            seen.extend(stretch.servers.iter().cloned());
        }
        Some(stretches)
    }

    /// Joins the stretches of each server. Returns `None` if the lines of several servers are mixed, or name none.
    fn joined_stretches(&self, lines: &[Line], texts: &[&str]) -> Option<Vec<Part>> {
        let stretches = self.stretches(lines, JITTER, texts)?;
        if stretches.iter().all(|stretch| stretch.servers.is_empty()) {
            return None;
        }

        let mut parts: Vec<Part> = Vec::new();
        let mut previous = 0;
        for stretch in stretches {
            let mut owners = (0..parts.len()).filter(|index| !parts[*index].servers.is_disjoint(&stretch.servers));
            let owner = match (owners.next(), owners.next()) {
                (_, Some(_)) => return None,
                // NATS names its server only when it starts.
                (None, _) if !parts.is_empty() && stretch.servers.iter().eq([&self.default_server]) => Some(previous),
                (owner, _) => owner,
            };

            previous = owner.unwrap_or(parts.len());
            match parts.get_mut(previous) {
                Some(part) => part.insert(part.earlier_place(&stretch, texts).unwrap_or(part.lines.len()), stretch),
                None => parts.push(stretch),
            }
        }
        Some(parts)
    }

    /// Cuts the lines wherever the time goes back by more than `tolerance`. Returns `None` if it does so too often.
    fn stretches(&self, lines: &[Line], tolerance: i64, texts: &[&str]) -> Option<Vec<Part>> {
        let mut bounds = Vec::from([0]);
        let mut previous: Option<&Line> = None;
        for (index, line) in lines.iter().enumerate().filter(|(_, line)| line.is_dated()) {
            if previous.replace(line).is_some_and(|previous| line.is_before(previous, tolerance)) {
                bounds.push(index);
            }
        }
        if bounds.len() > MOST_SERVERS {
            return None;
        }

        bounds.push(lines.len());
        Some(bounds.windows(2).map(|bounds| self.part(&lines[bounds[0]..bounds[1]], texts)).collect())
    }

    fn part(&self, lines: &[Line], texts: &[&str]) -> Part {
        let can_be_arranged = self.can_be_arranged();
        Part {
            lines: lines.to_vec(),
            name: self.name.clone(),
            default_server: self.default_server.clone(),
            servers: if can_be_arranged { self.sample(lines, texts).servers } else { BTreeSet::new() },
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

    fn last_dated(&self) -> Option<&Line> {
        self.lines.iter().rfind(|line| line.is_dated())
    }

    fn insert(&mut self, index: usize, other: Part) {
        self.lines.splice(index..index, other.lines);
        self.servers.extend(other.servers);
    }

    fn terms(&self, lines: &[Line], texts: &[&str]) -> Option<sample::Terms> {
        Sample::of(lines, texts, &self.default_server, self.is_of_real_servers).terms
    }

    /// Returns the index at which a stretch of the same server belongs, if it is an older piece of a rotated log.
    fn earlier_place(&self, stretch: &Part, texts: &[&str]) -> Option<usize> {
        let first = stretch.first_dated()?;
        let next = self.lines.iter().position(|line| line.at > first.at)?;
        if !self.is_of_real_servers || self.lines[next].is_before(stretch.last_dated()?, JITTER) {
            return None;
        }

        let index = if self.lines[..next].iter().any(Line::is_dated) { next } else { 0 };
        let (before, after) = self.lines.split_at(index);
        let is_older = match [before, &stretch.lines, after].map(|lines| self.terms(lines, texts)) {
            [before, Some(own), Some(after)] => {
                before.is_none_or(|before| before.can_precede(own)) && own.can_precede(after) && !after.can_precede(own)
            }
            // No election is in the way.
            [None, _, None] => index == 0,
            _ => false,
        };
        is_older.then_some(index)
    }

    /// Returns true if this is the next file of the real server that wrote `earlier`.
    fn continues(&self, earlier: &Part, texts: &[&str]) -> bool {
        let (Some(first), Some(last)) = (self.first_dated(), earlier.last_dated()) else { return false };
        if !self.is_of_real_servers || !earlier.is_of_real_servers || first.is_before(last, JITTER) {
            return false;
        }

        // A quiet file may not name its server. `etcd.log.1` then belongs to `etcd.log`.
        let is_unnamed = self.servers.is_empty() || earlier.servers.is_empty();
        let is_namesake = first.file != last.file && self.default_server == earlier.default_server;
        if self.servers.is_disjoint(&earlier.servers) && !(is_unnamed && is_namesake) {
            return false;
        }

        // A new cluster with the same names begins with the first term again.
        match [earlier, self].map(|part| part.terms(&part.lines, texts)) {
            [Some(earlier), Some(own)] => earlier.can_precede(own),
            _ => true,
        }
    }
}
