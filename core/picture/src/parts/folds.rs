//! The start of a log: its snapshot, and the entries that have no column.
//!
//! These entries are squeezed into a bar, the *fold*. It consists of *stripes*, which are runs of entries with the same
//! term and state. Where the terms are too many or too costly to find, a grey stripe covers several of them.

use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::{Index, Log, Position, Term};
use raft_sim_scenario::Protocol;

use super::columns::Grid;
use super::entries::{self, HOLE_TERM, state_at};
use super::glyphs::{ELLIPSIS, UPRIGHT_ELLIPSIS};
use super::{GREY, Sheet, removed, snapshots};
use crate::entry_size::{PADDING, TWO_LINES};
use crate::geometry::{Point, Rect};
use crate::lettering::Font;
use crate::marks::{Colour, EntryState, Group, Label, Mark, Subject, hue};
use crate::moment::{Moment, RaftPart, ServerState};
use crate::text;

/// The greatest number of coloured stripes in a fold.
const MAX_STRIPES: usize = 10;

/// The greatest number of folded entries whose terms are read one by one, in a log whose terms can decrease.
const MAX_SCANNED: u64 = 256;

struct Stripe {
    /// The index before its first entry.
    after: u64,
    last: u64,
    /// `None` for a grey stripe.
    term: Option<Term>,
}

/// Returns the snapshot and the stripes of a log, whose middle line is at y = 0.
pub fn marks(sheet: &Sheet<'_>, grid: &Grid, server: &ServerState<'_>) -> Vec<Mark> {
    let Some(log) = server.log else { return Vec::new() };
    let base = log.base();
    let is_compacted = base.index > Index(0);
    if grid.columns.first <= 1 && !is_compacted {
        return Vec::new();
    }

    let mut marks = Vec::new();
    if is_compacted {
        marks.push(snapshot(sheet, grid, server, base));
    }

    let mut labels = Vec::new();
    for fold in grid.folds() {
        let start = base.index.0.max(fold.after);
        let end = log.last_index().0.min(fold.last);
        for Stripe { after, last, term } in stripes(sheet.moment, server, log, start, end) {
            let area = area_of(grid, after, last);
            let hue = term.map_or(GREY, |term| hue(sheet.moment.parts.term_of_entry(term)));
            let mut plate = entries::plate(area, hue, state_at(server, last), false);
            let follows_conflict = grid.columns.kept.is_some_and(|conflict| conflict < last);
            if follows_conflict {
                plate.pen = plate.pen.map(|pen| pen.pale(false));
            }
            marks.push(plate.into());

            let mut label = None;
            if let Some(term) = term
                && sheet.moment.parts.has(RaftPart::EntryTerms)
                && !grid.has_term_above(last)
            {
                let words = entries::term_words(sheet, term, area.width() - PADDING);
                let words = words.unwrap_or_else(|| (sheet.view.translate)(text::short_term(term)));
                label = fitting_label(sheet, area, [words, term.0.to_string()], Colour::Term(hue));
            }
            // A phone seldom has room for "entries" above a fold, so a blank stripe would pass for an empty entry.
            if label.is_none() && sheet.view.is_phone {
                label = ellipsis(area, Colour::Term(hue));
            }
            labels.extend(label);
        }
    }
    Vec::from([Group::part("fold", marks).into(), Group::part("fold", labels).into()])
}

/// Returns the block for the entries up to `base`. It has no name if they are only unknown, and in no snapshot.
fn snapshot(sheet: &Sheet<'_>, grid: &Grid, server: &ServerState<'_>, base: Position) -> Mark {
    let area = area_of(grid, 0, base.index.0);
    let mut marks = Vec::from([entries::plate(area, GREY, EntryState::InSnapshot, false).into()]);
    let has_room = |height| removed::leave_room(sheet, grid, server, base.index, height);
    let content = sheet.moment.mechanisms.snapshots.iter().find(|content| content.server == server.id);
    if let Some(content) = content.filter(|_| has_room(grid.height.min(TWO_LINES))) {
        marks = snapshots::marks(sheet, grid, content, area);
    } else if server.has_snapshot && has_room(sheet.view.smallest()) {
        let names = [sheet.view.say(text::snapshot(base.index)), sheet.view.say(text::SNAPSHOT)];
        marks.extend(fitting_label(sheet, area, names, Colour::Ink));
    }

    let subject = if server.has_snapshot { Subject::Entry(base, EntryState::InSnapshot) } else { Subject::Part("") };
    Group::new(subject, Point::default(), marks).into()
}

/// Returns the area of the entries `after + 1..=last`, which is at least 2 px wide.
fn area_of(grid: &Grid, after: u64, last: u64) -> Rect {
    let half_height = if grid.fold > 0.0 { (grid.height / 2.0).min(11.0) } else { grid.height / 2.0 };
    let left = grid.edge(after) + 1.0;
    Rect::new(left, -half_height, (grid.edge(last) - 1.0).max(left + 2.0), half_height)
}

fn fitting_label(sheet: &Sheet<'_>, area: Rect, choices: [String; 2], colour: Colour) -> Option<Mark> {
    let font = Font::regular(sheet.view.smallest());
    let words = choices.into_iter().find(|words| !words.is_empty() && font.width(words) + PADDING <= area.width())?;
    Some(Label::new("", area.centre(), words, font, colour).into())
}

/// Returns three dots for a stripe, unless it is too thin for them.
fn ellipsis(area: Rect, colour: Colour) -> Option<Mark> {
    let dots = match area.width() {
        16.0.. => ELLIPSIS,
        6.0.. => UPRIGHT_ELLIPSIS,
        _ => return None,
    };
    Some(dots.lined(area.centre(), colour, 2.0))
}

/// Divides the entries `start + 1..=end` into stripes. More than [`MAX_STRIPES`] would be too thin. Then only the
/// latest term keeps its colour, or only the first stripes in a log whose terms can decrease.
fn stripes(moment: &Moment<'_>, server: &ServerState<'_>, log: &Log, start: u64, end: u64) -> Vec<Stripe> {
    let with_grey_up_to = |last_grey: u64| {
        let mut stripes = Vec::new();
        let mut after = start;
        while after < end {
            let may_have_term = after >= last_grey && stripes.len() < MAX_STRIPES;
            let limit = if after < last_grey { last_grey } else { end };
            let stripe = stripe_after(moment, server, after, limit, may_have_term);
            after = stripe.last;
            stripes.push(stripe);
        }
        stripes
    };

    // First try without a grey part at the start.
    let stripes = with_grey_up_to(start);
    if stripes.len() > MAX_STRIPES
        && moment.has_matching_logs()
        && let Some(latest_term) = log.term(Index(end))
    {
        let previous_term = Term(latest_term.0.saturating_sub(1));
        return with_grey_up_to(last_up_to(log, previous_term, start, end));
    }
    stripes
}

/// Returns the longest stripe that starts after an index, and does not go beyond `end`.
fn stripe_after(moment: &Moment<'_>, server: &ServerState<'_>, after: u64, end: u64, may_have_term: bool) -> Stripe {
    let first = after + 1;
    let state = state_at(server, first);
    let limit = match state {
        EntryState::Committed => end.min(server.commit.0).min(server.durable.0),
        EntryState::CommittedInMemory => end.min(server.commit.0),
        EntryState::Stored => end.min(server.durable.0),
        EntryState::Unsaved | EntryState::InSnapshot => end,
    };

    // With Log Matching, terms never decrease, which allows a binary search. Other logs need a scan.
    let is_ordered = moment.has_matching_logs();
    let can_find_end = is_ordered || limit - first < MAX_SCANNED;
    let term_at = |index| server.entry(index).map(|entry| entry.term);
    let term = if may_have_term && can_find_end { term_at(first).filter(|term| *term != HOLE_TERM) } else { None };

    let last = match (term, server.log) {
        (Some(term), Some(log)) if is_ordered => last_up_to(log, term, first, limit),
        // Only a hole can end a grey stripe early. Raft has none, and Multi-Paxos none among its committed entries.
        (None, _) if moment.protocol == Protocol::Raft || state == EntryState::Committed => limit,
        _ => {
            let differs = |&index: &u64| state_at(server, index) != state || (term.is_some() && term_at(index) != term);
            (first..=limit).find(differs).map_or(limit, |index| index - 1)
        }
    };
    Stripe { after, last, term }
}

/// Returns the last index in a range whose term is at most this one. The terms of the log must not decrease.
fn last_up_to(log: &Log, term: Term, mut first: u64, mut last: u64) -> u64 {
    while first < last {
        let middle = last - (last - first) / 2;
        if log.term(Index(middle)) <= Some(term) { first = middle } else { last = middle - 1 }
    }
    first
}
