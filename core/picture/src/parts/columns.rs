//! The columns of the logs: one for each index, narrower in fixed steps. Before entries get too narrow for their
//! content, the earlier ones fold into a bar on the left. In a sandbox, the first conflict keeps its column in that bar.

use alloc::string::ToString;
use alloc::vec::Vec;

use raft_core::{Payload, Term};

use super::entries::PADDING;
use super::terms::{self, TermHeading};
use super::{Sheet, removed, retries};
use crate::caption::Caption;
use crate::geometry::{Rect, bounded, point};
use crate::lettering::Font;
use crate::marks::Columns;
use crate::mechanisms::Mechanism;
use crate::moment::{Moment, RaftPart};

/// The widths of a column.
const WIDTHS: [f64; 16] =
    [120.0, 88.0, 64.0, ROOMY, 51.0, 47.0, 44.0, 41.0, 37.0, 33.0, 28.0, 23.0, 20.5, 18.0, 15.0, 12.5];

/// The width of the logs below which they get the narrowest columns before they fold, so that a phone shows Figure 7.
const CRAMPED: f64 = 300.0;

/// The width below which no column shows the content of its entries.
const READABLE: f64 = 41.0;

/// The width from which an entry has room for "term 1".
const ROOMY: f64 = 55.0;

/// The width from which the content of an entry does not widen the columns any more.
const LONG_VALUE: f64 = 51.0;

/// The height from which an entry has two lines.
pub const TWO_LINES: f64 = 34.0;

/// The width of the logs in a file that has grown to show all entries.
const POSTER: f64 = 1_300.0;

/// The number of latest entries whose content decides the width of a column.
const MEASURED: u64 = 8;

/// The least width of the bar with the folded entries.
const THINNEST_FOLD: f64 = 14.0;

/// The room after the last column, for the signs at the end of a log.
const END: f64 = 12.0;

/// The share of the folded width that is before a kept column. The entries after it differ, and need their terms.
const BEFORE_KEPT: f64 = 0.36;

/// The share of the logs' width that the two folds beside a kept column get at least.
const AROUND_KEPT: f64 = 0.2;

/// A bar of folded entries, which can be empty.
#[derive(Clone, Copy)]
pub struct Fold {
    /// The index before its first entry.
    pub after: u64,
    pub last: u64,
    pub left: f64,
    pub width: f64,
}

impl Fold {
    /// Returns the right edge of an index in whole pixels, so that a further entry seldom changes a stripe.
    fn edge(self, index: u64) -> f64 {
        let count = (self.last - self.after).max(1);
        self.left + ((index - self.after).saturating_mul((self.width - 4.0) as u64) / count) as f64
    }
}

/// The positions of the indexes.
pub struct Grid {
    pub columns: Columns,
    /// The left edge of the logs.
    pub left: f64,
    /// The right edge of the logs.
    pub right: f64,
    /// The width of the bar with the folded entries; 0 without them.
    pub fold: f64,
    /// The first index at which logs conflict.
    pub fork: Option<u64>,
    /// The distance between two columns.
    pub step: f64,
    /// The width of an entry.
    pub width: f64,
    /// The height of an entry.
    pub height: f64,
    /// The terms above the columns.
    pub terms: Vec<TermHeading>,
    /// True if the logs consist mainly of entries that have only a term, as in Figure 7.
    pub has_bare_terms: bool,
    /// The width from which a column shows content.
    readable: f64,
}

impl Grid {
    pub fn of(sheet: &Sheet<'_>) -> Grid {
        let (left, right) = sheet.seating.logs;
        let mut space = Space::of(sheet);
        let (mut step, mut fold) = match space.step_for_whole_logs() {
            Some(step) => (step, space.hidden),
            None => space.step_and_fold(),
        };
        if let Some(squeezed) = space.squeezed_for_subjects(step, fold) {
            (step, fold) = squeezed;
            space.readable = space.readable.min(step);
        }
        let mut count = (((space.room - fold) / step) as u64).max(1);
        let mut first = space.first_column(count);
        let fork = sheet.moment.fork();
        let mut kept = None;
        if let Some(index) = fork
            && space.may_keep(index)
            && (index < first || first + count <= space.end)
        {
            (first, count) = space.columns_beside(index, step);
            fold = libm::floor(space.room - count as f64 * step);
            kept = (index < first).then_some(index);
        }
        if first == 1 {
            fold = 0.0;
            count = count.max((space.room / step) as u64);
        }
        let mut grid = Grid {
            columns: Columns { first, count, last: sheet.moment.last_index(), kept },
            left,
            right,
            fold,
            fork,
            step,
            width: entry_width(step),
            height: if step < 20.0 { space.height.min(24.0) } else { space.height },
            terms: Vec::new(),
            has_bare_terms: space.has_bare_terms,
            readable: space.readable,
        };
        grid.terms = terms::headings(sheet, &grid);
        grid
    }

    /// Returns true if the term of the entries at an index stands above them.
    pub fn has_term_above(&self, index: u64) -> bool {
        self.terms.iter().any(|heading| heading.run.contains(index))
    }

    /// Returns the last index that has a column.
    pub fn last_shown(&self) -> u64 {
        self.columns.first + self.columns.count - 1
    }

    /// Returns true if an index has a column.
    pub fn shows(&self, index: u64) -> bool {
        (self.columns.first..=self.last_shown()).contains(&index) || self.columns.kept == Some(index)
    }

    /// Returns the bars of folded entries, from the left.
    pub fn folds(&self) -> impl Iterator<Item = Fold> + use<> {
        let whole = Fold { after: 0, last: self.columns.first - 1, left: self.left, width: self.fold };
        let parts = match self.columns.kept {
            None => [Some(whole), None],
            Some(kept) => {
                let spare = self.fold - self.step;
                let width = if kept > 1 { libm::floor(spare * BEFORE_KEPT).max(THINNEST_FOLD) } else { 0.0 };
                let later = Fold { after: kept, left: self.left + width + self.step, width: spare - width, ..whole };
                [Some(Fold { last: kept - 1, width, ..whole }), Some(later)]
            }
        };
        parts.into_iter().flatten()
    }

    /// Returns the right edge of an index, folded or not; for 0, the left edge of the logs.
    pub fn edge(&self, index: u64) -> f64 {
        match index.min(self.last_shown()).checked_sub(self.columns.first) {
            Some(before) => self.left + self.fold + (before + 1) as f64 * self.step,
            None => self.folds().find(|fold| index <= fold.last).map_or(self.left, |fold| fold.edge(index)),
        }
    }

    /// Returns the middle of a column.
    pub fn middle(&self, index: u64) -> f64 {
        self.edge(index) - self.step / 2.0
    }

    /// Returns the area of an entry in the row at a height.
    pub fn cell(&self, index: u64, y: f64) -> Rect {
        Rect::around(point(self.middle(index), y), self.width, self.height)
    }

    /// Returns true if an entry has room for its content beside its term.
    pub fn shows_content(&self) -> bool {
        self.step >= self.readable
    }
}

/// The room for the columns, and the demands on it.
struct Space<'s> {
    sheet: &'s Sheet<'s>,
    room: f64,
    /// The first index that is not folded in any case.
    start: u64,
    /// The width for the entries before `start`.
    hidden: f64,
    /// The last index that needs a column.
    end: u64,
    /// The height of an entry.
    height: f64,
    /// The width of the highest term as a number.
    digits: f64,
    /// The width from which a column shows content.
    readable: f64,
    /// True if it is better to show only terms than to fold.
    prefers_terms: bool,
    has_bare_terms: bool,
}

impl<'s> Space<'s> {
    fn of(sheet: &'s Sheet<'s>) -> Space<'s> {
        let Sheet { moment, view, seating, .. } = sheet;
        let has_end = view.has_progress || view.first_column.is_some();
        let room = seating.logs.1 - seating.logs.0 - if has_end { END } else { 0.0 };
        let ringed = sheet.subjects.ringed_index();
        let ends = moment.servers.iter().map(|server| removed::last_column(sheet, server));
        let end = ends.chain(ringed).max().unwrap_or(0);
        let mut start = view.labels.first_index().min(ringed.unwrap_or(u64::MAX)).min(end.max(1));
        let mut hidden = if start > 1 { (room * 0.25).min(96.0) } else { 0.0 };
        // In a lesson about snapshots, the entries that all servers have dropped give up their columns.
        let dropped = moment.servers.iter().filter_map(|server| Some(server.log?.base().index.0)).min().unwrap_or(0);
        if dropped >= 4 && sheet.subjects.is_about(Mechanism::Snapshots) {
            start = dropped + 1;
            hidden = (room * 0.55).min(130.0);
        }
        let height = entry_height(sheet, room);
        let digits = Font::regular(view.smallest()).width(&highest_term(moment).0.to_string());
        let readable = readable_step(sheet, height, digits);
        let has_no_room = room < readable + narrowest_fold(room);
        let has_bare_terms = has_bare_terms(moment);
        let prefers_terms = view.is_whiteboard || view.is_board || room >= POSTER || has_no_room || has_bare_terms;
        Space { sheet, room, start, hidden, end, height, digits, readable, prefers_terms, has_bare_terms }
    }

    /// Returns the widest step at which nothing more has to fold.
    fn step_for_whole_logs(&self) -> Option<f64> {
        // On the whiteboard, only a configuration needs a wide entry.
        let mut entries = self.sheet.moment.servers.iter().filter_map(|server| server.log).flat_map(|log| log.iter());
        let is_square =
            self.sheet.view.is_whiteboard && !entries.any(|it| matches!(it.payload, Payload::Membership(_)));
        let count = (self.end + 1 - self.start).max(2) as f64;
        let fits = |step: f64| step * count <= self.room - self.hidden;
        WIDTHS
            .into_iter()
            .find(|step| fits(*step) && self.suits_entries(*step, is_square) && self.leaves_remarks(*step))
    }

    fn suits_entries(&self, step: f64, is_square: bool) -> bool {
        let is_too_wide = step >= 100.0 && self.height < 44.0 || step >= 80.0 && is_square;
        let is_too_narrow = step <= 20.0 && self.room >= CRAMPED || entry_width(step) < self.digits + 2.0;
        let hides_content = step < self.readable && !self.prefers_terms;
        // Only the large digits of a square gain from a column that is still too narrow for a value.
        let wastes_room = !is_square && (30.0..READABLE).contains(&step);
        !(is_too_wide || is_too_narrow || hides_content || wastes_room)
    }

    /// Returns true if a step leaves room for remarks, or if the content of the entries needs it.
    fn leaves_remarks(&self, step: f64) -> bool {
        let Sheet { view, seating, .. } = self.sheet;
        let for_content = if self.height < TWO_LINES {
            88.0
        } else if view.is_phone {
            44.0
        } else {
            ROOMY
        };
        if step <= self.readable.max(for_content) || seating.reserved.remarks == 0.0 {
            return true;
        }
        let count = (self.end.max(view.final_index) + 1 - self.start).max(2) as f64;
        step * count <= seating.logs.1 - seating.logs.0 + END - self.hidden - seating.reserved.remarks
    }

    /// Returns the step and the width of the fold, for logs that do not fit.
    fn step_and_fold(&self) -> (f64, f64) {
        if self.room >= 480.0 && self.height >= TWO_LINES {
            return (self.readable.max(ROOMY), 150.0);
        }
        if self.prefers_terms {
            let narrowest = if self.room < 200.0 { 23.0 } else { 28.0 };
            return ((self.digits + 6.0).max(narrowest), (self.room * 0.34).min(150.0));
        }
        // A snapshot needs room for its name.
        let has_snapshot = self.sheet.moment.servers.iter().filter_map(|it| it.log).any(|log| log.base().index.0 > 0);
        let for_snapshot = if has_snapshot { self.room * 0.3 } else { 0.0 };
        let for_columns = self.room - narrowest_fold(self.room).max(for_snapshot);
        let count = libm::floor(for_columns / self.readable).max(1.0);
        let widest = (for_columns / count).min(ROOMY);
        let step = WIDTHS.into_iter().find(|step| *step <= widest).unwrap_or(0.0).max(self.readable);
        (step, libm::floor(self.room - count * step))
    }

    /// Returns a narrower step and fold if only these have columns for the entries that the picture is about.
    fn squeezed_for_subjects(&self, step: f64, fold: f64) -> Option<(f64, f64)> {
        if fold == self.hidden || self.prefers_terms || self.sheet.view.first_column.is_some() {
            return None;
        }
        let indexes = self.sheet.subjects.indexes();
        // The least important entries give up their columns first.
        (2..=indexes.len()).rev().find_map(|kept| {
            let count = (indexes[..kept].iter().max()? - indexes[..kept].iter().min()? + 1) as f64;
            let squeezed = libm::floor((self.room - THINNEST_FOLD) / count).min(step);
            let is_needed = count * step > self.room - fold;
            let fits = is_needed && entry_width(squeezed) >= readable_width(self.sheet, self.height, self.digits);
            fits.then(|| (squeezed, libm::floor(self.room - count * squeezed)))
        })
    }

    /// Returns true if nothing more important than a conflict decides about the columns.
    fn may_keep(&self, conflict: u64) -> bool {
        let Sheet { moment, view, subjects, .. } = self.sheet;
        let is_free = view.first_column.is_none() && subjects.ringed_index().is_none() && !moment.shows_violation();
        view.is_sandbox && is_free && (self.start..=self.end).contains(&conflict)
    }

    /// Returns the first of the latest columns that fit beside the column of a conflict, and their number. They start
    /// at the conflict, unless entries have to fold in between.
    fn columns_beside(&self, conflict: u64, step: f64) -> (u64, u64) {
        let unbroken = (((self.room - THINNEST_FOLD) / step) as u64).max(1);
        let for_folds = (self.room * AROUND_KEPT).max(2.0 * THINNEST_FOLD);
        let latest = ((self.room - for_folds - step) / step) as u64;
        let needed = self.end + 1 - conflict;
        if needed <= unbroken || latest == 0 {
            return (conflict, needed.min(unbroken));
        }
        let first = self.end + 1 - latest;
        // A deposed leader can have the longest log, but entries are committed at the end of the new leader's.
        match self.sheet.moment.leader().map(|leader| leader.last().index.0) {
            Some(last) if last <= conflict || last >= first => (first, latest),
            Some(last) if last < conflict + unbroken => (conflict, unbroken),
            Some(last) => (last, latest),
            None => (first, latest),
        }
    }

    /// Returns the first of `count` columns. They show the reader's choice, or else the latest entries that leave the
    /// focus in view.
    fn first_column(&self, count: u64) -> u64 {
        let latest = (self.end + 1).saturating_sub(count).max(self.start);
        if let Some(chosen) = self.sheet.view.first_column {
            let wanted = if chosen > self.end { self.sheet.subjects.ringed_index().unwrap_or(chosen) } else { chosen };
            return wanted.min(latest).max(1);
        }
        if latest == self.start {
            return latest;
        }
        let mut lowest = u64::MAX;
        let mut highest = 0;
        for index in self.sheet.subjects.indexes() {
            if highest.max(index) - lowest.min(index) < count {
                lowest = lowest.min(index);
                highest = highest.max(index);
            }
        }
        lowest.min(latest).max(self.start).max(1)
    }
}

fn narrowest_fold(room: f64) -> f64 {
    (room * 0.14).max(THINNEST_FOLD)
}

fn entry_height(sheet: &Sheet<'_>, room: f64) -> f64 {
    let pitch = sheet.seating.pitch;
    let highest = if room < CRAMPED { 44.0 } else { 54.0 };
    let height = bounded(pitch - 12.0, (pitch - 5.0).min(35.0), highest);
    // The copies of a request have words above and under them.
    let between_lines = pitch - 2.0 * retries::LINE;
    let has_lines = sheet.subjects.is_about(Mechanism::Sessions) && between_lines >= 35.0;
    if has_lines { height.min(between_lines) } else { height }
}

/// Returns the narrowest step at which the latest entries show their content, at least in its short form.
fn readable_step(sheet: &Sheet<'_>, height: f64, digits: f64) -> f64 {
    let needed = readable_width(sheet, height, digits);
    WIDTHS.into_iter().rfind(|step| entry_width(*step) >= needed).unwrap_or(needed * 1.1)
}

/// Returns the width that these entries need for it.
fn readable_width(sheet: &Sheet<'_>, height: f64, digits: f64) -> f64 {
    let font = Font::regular(sheet.view.smallest());
    let mut content = font.width("noop");
    if let Some(server) = sheet.moment.servers.iter().max_by_key(|server| server.last().index) {
        let last = server.last().index.0;
        for entry in (last.saturating_sub(MEASURED)..=last).filter_map(|index| server.entry(index)) {
            let shortest = sheet.view.say_within(Caption::in_log(sheet.moment, entry), font, content);
            content = content.max(font.width(&shortest));
        }
    }
    // A long value is cut, so that it does not fold all others.
    content = content.min(LONG_VALUE);
    let is_beside_term = height < TWO_LINES && sheet.moment.parts.has(RaftPart::EntryTerms);
    PADDING + if is_beside_term { content + digits + 9.0 } else { content.max(digits) }
}

/// Returns true if a log consists mainly of entries that have only a term, as in Figure 7.
fn has_bare_terms(moment: &Moment<'_>) -> bool {
    let middle = moment.last_index() / 2 + 1;
    let mut entries = moment.servers.iter().filter_map(|server| server.entry(middle));
    entries.any(|entry| Caption::in_log(moment, entry).text.is_empty())
}

/// Returns the width of an entry in a column.
fn entry_width(step: f64) -> f64 {
    match step {
        64.0.. => step - step / 11.0,
        20.0.. => step - 4.0,
        _ => step - 2.0,
    }
}

/// Returns a term that no entry exceeds.
fn highest_term(moment: &Moment<'_>) -> Term {
    let is_ordered = moment.has_matching_logs();
    let terms = moment.servers.iter().map(|it| if is_ordered { it.last().term } else { it.last().term.max(it.term) });
    terms.max().unwrap_or_default()
}
