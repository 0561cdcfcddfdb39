//! Finds the *pieces* from which a file was pasted together: the logs of servers, and their rotated files.
//!
//! A *stretch* ends where the time goes back. It can still have several pieces, because the time goes forward to the
//! log of a server whose clock is ahead, and from one server's oldest file to the next server's newest. So a stretch is
//! also cut into *turns*, wherever another server writes.
//!
//! Servers also take turns in a log that a collector has mixed. There, a line without a name can be any server's, so
//! such a log must stay whole. The turns count as pieces only if they are few, and the log shows that it was pasted.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::vec::Vec;

use super::sample::{self, Author};
use super::{Line, Part, Section};
use crate::MOST_SERVERS;
use crate::time_stamps::{JITTER, SECOND};

const MAX_PIECES: usize = 2 * MOST_SERVERS;
/// A stretch is mixed if a server has more turns in it. Two of its rotated files can enclose another server's.
const MAX_TURNS: usize = 2;
/// The number of lines about Raft whose server is looked up. Of a longer log, a sample is enough.
const MAX_AUTHORS: usize = 5_000;
/// In a mixed log, a server's first line seldom comes this long after another server's last line about the same term.
const LONG_PAUSE: i64 = 60 * SECOND;

impl Section {
    /// Returns the pieces of some lines in their order, without those that are copies.
    pub(super) fn pieces(&self, lines: &[Line], texts: &[&str]) -> Vec<Part> {
        let stretches = stretches(lines, texts);
        if stretches.len() > MAX_PIECES {
            return Vec::from([self.part(lines, texts)]);
        }

        let stretches = self.without_copies(&stretches, texts);
        let step = 1 + lines.iter().filter(|line| line.may_have_fact).count() / MAX_AUTHORS;
        let turns: Option<Vec<Vec<&[Line]>>> = stretches.iter().map(|stretch| turns(stretch, step, texts)).collect();
        let turns = turns.unwrap_or_default().concat();
        if !(stretches.len() + 1..=MAX_PIECES).contains(&turns.len()) {
            return stretches;
        }

        let turns = self.without_copies(&turns, texts);
        if self.are_pasted(&turns) { turns } else { stretches }
    }

    fn without_copies(&self, all: &[&[Line]], texts: &[&str]) -> Vec<Part> {
        let mut pieces: Vec<Part> = Vec::new();
        for lines in all {
            let piece = self.part(lines, texts);
            if !pieces.iter().any(|earlier| piece.is_copy_from(earlier, texts)) {
                pieces.push(piece);
            }
        }
        pieces
    }

    /// Returns true if the turns, of which there is at least one, are separate logs and not the mix of several.
    fn are_pasted(&self, turns: &[Part]) -> bool {
        let time_goes_back = |tolerance| turns.windows(2).any(|pair| pair[1].begins_before_end_of(&pair[0], tolerance));

        let names: Vec<_> = turns.iter().flat_map(|turn| &turn.servers).collect();
        let has_rotated_files = BTreeSet::from_iter(&names).len() < names.len();
        if has_rotated_files {
            // The servers of a test have the same names in its next run.
            return self.is_of_real_servers && time_goes_back(JITTER);
        }

        let ends: Vec<_> = turns.iter().filter_map(|turn| turn.marks.first().zip(turn.marks.last())).collect();
        let term_goes_back = ends.windows(2).any(|pair| {
            let ((_, last), (first, _)) = (pair[0], pair[1]);
            first.term < last.term || (first.term == last.term && last.line.is_before(&first.line, LONG_PAUSE))
        });
        // A member that replaces another one has a new id, and often the same file.
        let has_replacement = self.is_of_real_servers && turns[1..].iter().any(|turn| turn.begins_empty);
        time_goes_back(0) || term_goes_back || has_replacement
    }
}

/// Cuts lines wherever the time goes back by more than threads explain, or a copy of the whole stretch begins. A short
/// log can be within one second.
fn stretches<'a>(lines: &'a [Line], texts: &[&str]) -> Vec<&'a [Line]> {
    let dated: Vec<usize> = (0..lines.len()).filter(|index| lines[*index].is_dated()).collect();
    let are_equal = |(one, other): (&usize, &usize)| lines[*one].is_copy_of(&lines[*other], texts);

    let mut cuts = Vec::new();
    let mut start = 0;
    for nth in 1..dated.len() {
        let (stretch, rest) = (&dated[start..nth], &dated[nth..]);
        let (previous, line) = (&lines[dated[nth - 1]], &lines[dated[nth]]);
        // A server can write one line several times in a second.
        let begins_copy =
            !line.is_copy_of(previous, texts) && stretch.len() <= rest.len() && stretch.iter().zip(rest).all(are_equal);
        if begins_copy || line.is_before(previous, JITTER) {
            cuts.push(dated[nth]);
            start = nth;
        }
    }
    cut_at(lines, &cuts)
}

/// Cuts a stretch wherever another server writes, by every `step`th line about Raft. Returns `None` if it is mixed.
fn turns<'a>(stretch: &'a Part, step: usize, texts: &[&str]) -> Option<Vec<&'a [Line]>> {
    let lines = &*stretch.lines;
    if stretch.servers.len() < 2 {
        return Some(Vec::from([lines]));
    }

    let authors = sample::authors(lines, step, texts, stretch.is_of_real_servers);
    let turns: Vec<&[Author]> = authors.chunk_by(|one, next| one.server == next.server).collect();
    let mut counts: BTreeMap<&str, usize> = BTreeMap::new();
    for turn in &turns {
        *counts.entry(&turn[0].server).or_default() += 1;
    }
    if counts.values().any(|count| *count > MAX_TURNS) {
        return None;
    }

    let cut = |pair: &[&[Author]]| Some(joint(lines, pair[0].last()?.index, pair[1].first()?.index));
    Some(cut_at(lines, &Vec::from_iter(turns.windows(2).filter_map(cut))))
}

/// Returns the index at which the next server's log begins, between the `last` line that names one server and the
/// `first` that names the next: where the time goes back, or else after the longest pause.
fn joint(lines: &[Line], last: usize, first: usize) -> usize {
    let dated: Vec<usize> = (last..=first).filter(|index| lines[*index].is_dated()).collect();
    let size_of_step = |pair: &&[usize]| {
        let (before, after) = (&lines[pair[0]], &lines[pair[1]]);
        (after.is_before(before, 0), after.at.0 - before.at.0)
    };
    dated.windows(2).max_by_key(size_of_step).map_or(first, |pair| pair[1])
}

/// Cuts lines before each of some rising indexes.
fn cut_at<'a>(lines: &'a [Line], cuts: &[usize]) -> Vec<&'a [Line]> {
    let bounds = [&[0], cuts, &[lines.len()]].concat();
    bounds.windows(2).map(|bounds| &lines[bounds[0]..bounds[1]]).collect()
}
