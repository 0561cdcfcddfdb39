//! Joins the pieces of each server's log, and leaves out the lines that two of them share.
//!
//! A piece with earlier times is an older file of a rotated log, or else the server's clock was set back. The terms
//! decide, because they never *fall* from one line of a server to a later one. After a setback, the lines keep their
//! order.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::string::String;
use alloc::vec::Vec;

use super::sample::TermMark;
use super::{Line, Part};
use crate::time_stamps::{JITTER, Moment};

/// Returns one part for each server of a file. Its lines stay in one part if they name no server, or are mixed.
pub(super) fn join_pieces(pieces: Vec<Part>, texts: &[&str]) -> Vec<Part> {
    let owners = owners(&pieces);
    let mut by_owner: BTreeMap<usize, Vec<Part>> = BTreeMap::new();
    for (index, piece) in pieces.into_iter().enumerate() {
        by_owner.entry(owners.as_ref().map_or(0, |owners| owners[index])).or_default().push(piece);
    }

    let join = |mut pieces: Vec<Part>| {
        let can_be_rotated = owners.is_some() && pieces[0].is_of_real_servers;
        if can_be_rotated && are_whole_files(&pieces) {
            pieces.sort_by_key(Part::times);
        }
        pieces.into_iter().reduce(|mut part, piece| {
            if can_be_rotated {
                part.add_rotated(piece, texts)
            } else {
                part.append(piece)
            }
            part
        })
    };
    by_owner.into_values().filter_map(join).collect()
}

/// Returns true if the pieces of a server follow each other without an overlap, and their terms allow this order.
fn are_whole_files(pieces: &[Part]) -> bool {
    let mut sorted = Vec::from_iter(pieces);
    sorted.sort_by_key(|piece| piece.times());

    let overlap = sorted.windows(2).any(|pair| pair[1].begins_before_end_of(pair[0], JITTER));
    let falls_as_given = falls(pieces.iter().flat_map(|piece| &piece.marks));
    !overlap && falls(sorted.iter().flat_map(|piece| &piece.marks)) <= falls_as_given
}

/// Numbers the server of each piece, in the order of their first pieces. Returns `None` if no piece names a server, or
/// one has the lines of two that other pieces keep apart.
fn owners(pieces: &[Part]) -> Option<Vec<usize>> {
    if pieces.iter().all(|piece| piece.servers.is_empty()) {
        return None;
    }

    let mut servers: Vec<BTreeSet<String>> = Vec::new();
    let mut owners: Vec<usize> = Vec::new();
    for piece in pieces {
        let mut known = (0..servers.len()).filter(|index| !servers[*index].is_disjoint(&piece.servers));
        let owner = match (known.next(), known.next()) {
            (_, Some(_)) => return None,
            // NATS names its server only when it starts.
            (None, _) if piece.servers.iter().eq([&piece.default_server]) => owners.last().copied(),
            (owner, _) => owner,
        };

        owners.push(owner.unwrap_or(servers.len()));
        match owner {
            Some(owner) => servers[owner].extend(piece.servers.iter().cloned()),
            None => servers.push(piece.servers.clone()),
        }
    }
    Some(owners)
}

/// Adds each part to the one that it continues, and leaves out copies. The parts must be sorted by their start.
pub(super) fn join_files(parts: Vec<Part>, texts: &[&str]) -> Vec<Part> {
    let mut joined: Vec<Part> = Vec::new();
    for part in parts {
        if joined.iter().any(|earlier| part.has_server_of(earlier) && part.is_copy_from(earlier, texts)) {
            continue;
        }
        match joined.iter_mut().find(|earlier| part.continues(earlier, texts)) {
            Some(earlier) => earlier.add_rotated(part, texts),
            None => joined.push(part),
        }
    }
    joined
}

impl Part {
    fn has_server_of(&self, other: &Part) -> bool {
        // A quiet file may not name its server. `etcd.log.1` then belongs to `etcd.log`.
        let is_unnamed = self.servers.is_empty() || other.servers.is_empty();
        let file = |part: &Part| part.lines.first().map(|line| line.file);
        let is_namesake = file(self) != file(other) && self.default_server == other.default_server;
        !self.servers.is_disjoint(&other.servers) || (is_unnamed && is_namesake)
    }

    /// Returns true if this is the next file of the real server that wrote `earlier`, or overlaps with it.
    fn continues(&self, earlier: &Part, texts: &[&str]) -> bool {
        if !self.is_of_real_servers || !earlier.is_of_real_servers || !self.has_server_of(earlier) {
            return false;
        }
        if earlier.new_lines(self, texts).len() < self.lines.len() {
            return true;
        }

        // A new cluster with the same names begins with the first term again.
        let terms_go_on = falls(earlier.marks.iter().chain(&self.marks)) == falls(&earlier.marks) + falls(&self.marks);
        terms_go_on && !self.begins_before_end_of(earlier, JITTER)
    }

    /// Returns true if a line of a piece is certainly between its first and its last line.
    fn encloses_line_of(&self, piece: &Part) -> bool {
        let Some((first, last)) = self.span() else { return false };
        piece.lines.iter().any(|line| first.is_before(line, JITTER) && line.is_before(last, JITTER))
    }

    fn append(&mut self, piece: Part) {
        self.lines.extend(piece.lines);
        self.marks.extend(piece.marks);
        self.servers.extend(piece.servers);
    }

    /// Adds a piece of the same real server: by its times if it is an older file, or else at the end.
    fn add_rotated(&mut self, piece: Part, texts: &[&str]) {
        let is_older = piece.times() < self.times();
        let marks = by_time(&self.marks, &piece.marks, is_older, |mark| &mark.line);
        let (falls_by_time, falls_at_end) = (falls(&marks), falls(self.marks.iter().chain(&piece.marks)));

        let lines = self.new_lines(&piece, texts);
        let shares_lines = lines.len() < piece.lines.len();
        // An older and a newer file in a row are one piece.
        let fits_around = !self.encloses_line_of(&piece) && falls_by_time <= falls_at_end;
        // Lines without a name may be another server's, whose terms fit between these too.
        let names_server = piece.servers.iter().any(|name| *name != piece.default_server);
        let fits_between = names_server && falls_by_time < falls_at_end;
        if !(shares_lines || fits_around || fits_between) {
            return self.append(piece);
        }

        self.lines = by_time(&self.lines, &lines, is_older, |line| line);
        self.marks = marks;
        self.servers.extend(piece.servers);
    }

    /// Returns the lines of a piece that this part lacks. A line without a time goes with the line before it.
    fn new_lines(&self, piece: &Part, texts: &[&str]) -> Vec<Line> {
        let times = piece.lines.iter().filter(|line| line.is_dated()).map(|line| line.at);
        let Some((from, to)) = times.clone().min().zip(times.max()) else { return piece.lines.clone() };

        // A server can write a line twice in one second, so each of its lines stands for only one copy.
        let mut known: BTreeMap<(Moment, &str), usize> = BTreeMap::new();
        for line in self.lines.iter().filter(|line| (from..=to).contains(&line.at)) {
            *known.entry(line.content(texts)).or_default() += 1;
        }

        let mut lines = Vec::new();
        let mut is_new = true;
        for line in &piece.lines {
            if line.is_dated() {
                let count = known.get_mut(&line.content(texts)).filter(|count| **count > 0);
                is_new = count.is_none();
                if let Some(count) = count {
                    *count -= 1;
                }
            }
            if is_new {
                lines.push(*line);
            }
        }
        lines
    }
}

/// Returns the number of times that the term of a server falls.
fn falls<'a>(marks: impl IntoIterator<Item = &'a TermMark>) -> usize {
    let mut terms = BTreeMap::new();
    let mut falls = 0;
    for mark in marks {
        falls += usize::from(terms.insert(mark.replica, mark.term) > Some(mark.term));
    }
    falls
}

/// Merges the items of a part and of a piece by the times of their lines. It begins with the older of the two, and
/// stays with one until the other is certainly earlier, because a file can end within a second.
fn by_time<T: Copy>(of_part: &[T], of_piece: &[T], is_piece_older: bool, line: impl Fn(&T) -> &Line) -> Vec<T> {
    let (mut current, mut other) = if is_piece_older { (of_piece, of_part) } else { (of_part, of_piece) };
    let mut merged = Vec::with_capacity(current.len() + other.len());
    while let Some((next, rest)) = current.split_first() {
        if line(next).is_dated() && other.first().is_some_and(|first| line(first).is_before(line(next), 0)) {
            core::mem::swap(&mut current, &mut other);
        } else {
            merged.push(*next);
            current = rest;
        }
    }
    merged.extend(other);
    merged
}
