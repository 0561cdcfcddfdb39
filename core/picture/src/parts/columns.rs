//! The columns of the logs, one for each index.
//!
//! The *step* is the distance between two columns, and gets smaller as the logs grow. Before entries get too narrow for
//! their content, the earlier ones move into a bar on the left, the *fold*. In a sandbox, the *fork* (the first index
//! at which logs conflict) stays visible as a *kept* column inside the fold.
//!
//! ```text
//!  1–6    7    8–20    21    22
//! ▭▭▭▭▭ [x=1] ▭▭▭▭▭▭ [x=2] [x=3]
//! └────── fold ─────┘└step┘
//! ```

use alloc::string::ToString;
use alloc::vec::Vec;

use raft_core::{Payload, Term};

use super::terms::{self, TermHeading};
use super::{Sheet, removed, retries};
use crate::caption::Caption;
use crate::entry_size::{BETWEEN_ROWS, PADDING, THINNEST_FOLD, TWO_LINES, content_width};
use crate::geometry::{Rect, bounded, point};
use crate::lettering::Font;
use crate::marks::Columns;
use crate::mechanisms::Mechanism;
use crate::mentions::Mention;
use crate::moment::{Moment, RaftPart};
use crate::named::{Demand, Named, SHORT_LOG, THINNEST_GAP};
use crate::text;

/// The usual steps, the widest first.
const STEPS: [f64; 16] =
    [120.0, 88.0, 64.0, ROOMY, 51.0, 47.0, 44.0, 41.0, 37.0, 33.0, 28.0, 23.0, 20.5, 18.0, 15.0, 12.5];

/// The width of the logs below which they get the narrowest columns before they fold, so that a phone shows Figure 7.
const CRAMPED: f64 = 300.0;

/// The width below which no column shows the content of its entries.
const READABLE: f64 = 41.0;

/// The width from which an entry has room for "term 1".
const ROOMY: f64 = 55.0;

/// The width that a phone can afford for such an entry.
const ROOMY_ON_PHONE: f64 = 44.0;

/// The width from which the content of an entry does not widen the columns any more.
const LONG_VALUE: f64 = 51.0;

/// The step below which entries are low, and have only a thin gap between them.
const TINY: f64 = 20.0;

/// The number of entries that all servers must have dropped before a lesson about snapshots folds them.
const MIN_DROPPED_TO_FOLD: u64 = 4;

/// The width of the logs from which they can afford a wide fold beside roomy columns.
const SPACIOUS: f64 = 480.0;

/// The width of the fold in spacious logs.
const WIDE_FOLD: f64 = 150.0;

/// The width of the logs in a file that has grown to show all entries.
const POSTER: f64 = 1_300.0;

/// The number of entries before the last one whose content also decides the width of a column.
const MEASURED_ENTRIES: u64 = 8;

/// The room after the last column, for the signs at the end of a log.
const END_MARGIN: f64 = 12.0;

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
    /// Returns the right edge of an index in whole pixels, so that a further entry seldom changes the drawn bar.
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
    /// True if low entries leave out their terms, because their contents need the width.
    pub drops_terms: bool,
    /// The width from which a column shows content.
    readable_step: f64,
}

impl Grid {
    pub fn of(sheet: &Sheet<'_>) -> Grid {
        let (left, right) = sheet.seating.logs;
        let mut space = Space::of(sheet);

        // Divide the width between the fold and the columns.
        let mut widths = match space.step_for_whole_logs() {
            Some(step) => Widths { step, fold: space.min_fold },
            None => space.widths_for_long_logs(),
        };
        let mut min_width = 0.0;
        if let Some(demand) = space.demand() {
            min_width = demand.entry_width(sheet.moment, sheet.view, sheet.seating.pitch);
            widths = space.widths_for_demand(demand, widths);
            if demand.content > 0 {
                space.readable_step = space.readable_step.min(widths.step);
            }
        } else if let Some(squeezed) = space.squeezed_for_subjects(widths) {
            widths = squeezed;
            space.readable_step = space.readable_step.min(squeezed.step);
        }
        let Widths { step, mut fold } = widths;

        // Choose the indexes that get these columns.
        let mut count = (((space.room - fold) / step) as u64).max(1);
        let mut first = space.first_column(count);

        // In a sandbox, choose again if these columns leave out the fork or the end of the logs.
        let fork = sheet.moment.fork();
        let mut kept = None;
        if let Some(index) = fork
            && space.may_keep(index)
            && (index < first || first + count <= space.end)
        {
            (first, count) = space.columns_beside(index, step);
            fold = libm::floor(space.room - count as f64 * step);
            kept = (index < first).then_some(index);

            // Without room for both, the write that the caption names matters more than the fork.
            if kept.is_none()
                && let Some(write) = space.named_write(index)
            {
                first = first.max((write + 1).saturating_sub(count));
            }
        }

        // An empty fold gives its room to further columns.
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
            width: entry_width(step).max(min_width),
            height: if step < TINY { space.height.min(24.0) } else { space.height },
            terms: Vec::new(),
            has_bare_terms: space.has_bare_terms,
            drops_terms: space.drops_terms,
            readable_step: space.readable_step,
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

    /// Returns true if an index and the next one are both before the first regular column.
    pub fn is_inside_fold(&self, index: u64) -> bool {
        index > 0 && index + 1 < self.columns.first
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

    /// Returns the right edge of an index, folded or not; for 0, the left edge of the logs. An index beyond the picture
    /// gets the edge of the last column.
    pub fn edge(&self, index: u64) -> f64 {
        match index.min(self.last_shown()).checked_sub(self.columns.first) {
            Some(column) => self.left + self.fold + (column + 1) as f64 * self.step,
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
        self.step >= self.readable_step
    }
}

#[derive(Clone, Copy)]
struct Widths {
    step: f64,
    fold: f64,
}

/// The room for the columns, and the demands on it.
struct Space<'s> {
    sheet: &'s Sheet<'s>,
    room: f64,
    /// The first index that is not folded in any case.
    start: u64,
    /// The width for the entries before `start`.
    min_fold: f64,
    /// The last index that needs a column.
    end: u64,
    /// The height of an entry.
    height: f64,
    /// The width of the highest term as a number.
    term_width: f64,
    /// The width from which a column shows content.
    readable_step: f64,
    /// True if it is better to show only terms than to fold.
    prefers_terms: bool,
    drops_terms: bool,
    named: Named,
    /// The indexes that should have a column, the most important one first.
    wanted: Vec<u64>,
    has_bare_terms: bool,
}

impl<'s> Space<'s> {
    fn of(sheet: &'s Sheet<'s>) -> Space<'s> {
        let Sheet { moment, view, seating, .. } = sheet;
        // The whiteboard hides the progress at a stop, which must not move its columns.
        let is_edited_by_hand = view.is_board && view.is_whiteboard;
        let has_end_signs = view.has_progress || is_edited_by_hand || view.first_column.is_some();
        let room = seating.logs.1 - seating.logs.0 - if has_end_signs { END_MARGIN } else { 0.0 };

        // An entry with a ring around it needs a column, also outside the range that the author has chosen.
        let ringed = sheet.subjects.ringed_index();
        let ends = moment.servers.iter().map(|server| removed::last_column(sheet, server));
        let end = ends.chain(ringed).max().unwrap_or(0);
        let mut start = view.labels.first_index().min(ringed.unwrap_or(u64::MAX)).min(end.max(1));
        let mut min_fold = if start > 1 { (room * 0.25).min(96.0) } else { 0.0 };

        // In a lesson about snapshots, the entries that all servers have dropped give up their columns.
        let dropped = moment.servers.iter().filter_map(|server| Some(server.log?.base().index.0)).min().unwrap_or(0);
        if dropped >= MIN_DROPPED_TO_FOLD && sheet.subjects.is_about(Mechanism::Snapshots) {
            start = dropped + 1;
            min_fold = (room * 0.55).min(130.0);
        }

        let height = entry_height(sheet, room);
        let term_width = Font::regular(view.smallest()).width(&highest_term(moment).0.to_string());
        let has_bare_terms = moment.has_bare_terms();
        let is_about_terms = view.is_whiteboard || view.is_board || has_bare_terms;
        let is_at_stop = !view.is_moving && view.first_column.is_none();
        let named = if is_at_stop { Named::of(moment, view.named) } else { Named::default() };

        // A low entry has its term beside its content. In a story, it gives up the term before a value folds, unless
        // only the terms tell conflicting logs apart.
        let has_term_beside = height < TWO_LINES && moment.parts.has(RaftPart::EntryTerms);
        let step_with = |has_term_beside| readable_step(sheet, has_term_beside, term_width);
        let needs_terms = is_about_terms || (moment.fork().is_some() && !named.has_value);
        let has_values = view.extent.clients > 0;
        let columns = (end + 1).saturating_sub(start).min(SHORT_LOG) as f64;
        let drops_terms = has_term_beside && has_values && !needs_terms && columns * step_with(true) > room - min_fold;

        let readable_step = step_with(has_term_beside && !drops_terms);
        let has_no_room = room < readable_step + narrowest_fold(room);
        let prefers_terms = is_about_terms || room >= POSTER || has_no_room;
        let wanted = wanted_indexes(sheet, &named, start, end);
        Space {
            sheet,
            room,
            start,
            min_fold,
            end,
            height,
            term_width,
            readable_step,
            prefers_terms,
            drops_terms,
            named,
            wanted,
            has_bare_terms,
        }
    }

    /// Returns the widest step at which nothing more has to fold.
    fn step_for_whole_logs(&self) -> Option<f64> {
        // On the whiteboard, only a configuration needs a wide entry.
        let mut entries = self.sheet.moment.servers.iter().filter_map(|server| server.log).flat_map(|log| log.iter());
        let is_square =
            self.sheet.view.is_whiteboard && !entries.any(|entry| matches!(entry.payload, Payload::Membership(_)));

        let count = (self.end + 1 - self.start).max(2) as f64;
        let fits = |step: f64| step <= self.widest_step() && step * count <= self.room - self.min_fold;
        STEPS.into_iter().find(|step| fits(*step) && self.suits_entries(*step, is_square) && self.leaves_remarks(*step))
    }

    /// Returns the limit for a step. The logs of a sandbox grow, so they start narrow, and the first writes move no
    /// column. Only configurations need more.
    fn widest_step(&self) -> f64 {
        let Sheet { moment, view, .. } = self.sheet;
        if !view.is_sandbox || moment.mechanisms.set.has(Mechanism::Voters) {
            return f64::MAX;
        }
        self.readable_step.max(if view.is_phone { ROOMY_ON_PHONE } else { ROOMY })
    }

    /// Returns true if entries look right at a step. `is_square` is for the entries of the whiteboard.
    fn suits_entries(&self, step: f64, is_square: bool) -> bool {
        let is_too_wide = (step >= 100.0 && self.height < 44.0) || (step >= 80.0 && is_square);
        let is_too_narrow = (step <= TINY && self.room >= CRAMPED) || entry_width(step) < self.term_width + 2.0;
        let hides_content = step < self.readable_step && !self.prefers_terms;
        // Such a column is too narrow for content, and wider than a term needs. Only a square fills it with its digits.
        let wastes_room = !is_square && (30.0..READABLE).contains(&step);
        !(is_too_wide || is_too_narrow || hides_content || wastes_room)
    }

    /// Returns true if a step leaves room for remarks, or if the content of the entries needs it.
    fn leaves_remarks(&self, step: f64) -> bool {
        let Sheet { view, seating, .. } = self.sheet;
        // Up to this step, content matters more than remarks. In one line, it shares the width with the term.
        let for_content = if self.height < TWO_LINES {
            88.0
        } else if view.is_phone {
            ROOMY_ON_PHONE
        } else {
            ROOMY
        };
        if step <= self.readable_step.max(for_content) || seating.reserved.remarks == 0.0 {
            return true;
        }

        let count = (self.end.max(view.final_index) + 1 - self.start).max(2) as f64;
        step * count <= seating.logs.1 - seating.logs.0 + END_MARGIN - self.min_fold - seating.reserved.remarks
    }

    /// Returns the widths for logs that do not fit.
    fn widths_for_long_logs(&self) -> Widths {
        if self.room >= SPACIOUS && self.height >= TWO_LINES {
            return Widths { step: self.readable_step.max(ROOMY), fold: WIDE_FOLD };
        }
        if self.prefers_terms {
            let narrowest = if self.room < 200.0 { 23.0 } else { 28.0 };
            return Widths { step: (self.term_width + 6.0).max(narrowest), fold: (self.room * 0.34).min(WIDE_FOLD) };
        }

        // A snapshot needs room for its name.
        let has_snapshot =
            self.sheet.moment.servers.iter().filter_map(|server| server.log).any(|log| log.base().index.0 > 0);
        let for_snapshot = if has_snapshot { self.room * 0.3 } else { 0.0 };
        let for_columns = self.room - narrowest_fold(self.room).max(for_snapshot);

        // Take as many readable columns as fit, and leave the rest to the fold.
        let count = libm::floor(for_columns / self.readable_step).max(1.0);
        let widest = (for_columns / count).min(ROOMY);
        let step = STEPS.into_iter().find(|step| *step <= widest).unwrap_or(0.0).max(self.readable_step);
        Widths { step, fold: libm::floor(self.room - count * step) }
    }

    /// Returns the demand of as many wanted entries as fit; `None` if no stop claims the room.
    fn demand(&self) -> Option<Demand> {
        let Sheet { moment, view, .. } = self.sheet;
        if self.named.indexes.is_empty() && !wants_whole_logs(self.sheet) {
            return None;
        }

        // The least important entries are last, and give up their columns first.
        let fits = |demand: &Demand| demand.width(moment, view, self.sheet.seating.pitch) <= self.room;
        for length in (1..=self.wanted.len()).rev() {
            let (others, last) = (&self.wanted[..length - 1], self.wanted[length - 1]);
            let Some(demand) = self.named.demand(moment, &self.wanted[..length]) else { continue };
            let with_content = if self.drops_terms { demand.without_term() } else { demand };
            if fits(&with_content) {
                return Some(with_content);
            }

            // Entries that are named by their indexes give up their contents before one of them folds.
            let would_fold_named = self.named.indexes.contains(&last) && !others.contains(&last);
            let only_terms = demand.without_content();
            if would_fold_named && !self.named.has_value && fits(&only_terms) {
                return Some(only_terms);
            }
        }
        None
    }

    /// Returns the `usual` widths if they meet a demand, and otherwise the nearest ones that do.
    fn widths_for_demand(&self, demand: Demand, usual: Widths) -> Widths {
        let columns = f64::from(demand.columns);
        let min_step = demand.entry_width(self.sheet.moment, self.sheet.view, self.sheet.seating.pitch) + THINNEST_GAP;
        // Any further columns must not cut their contents either.
        let for_all = if demand.content > 0 { min_step.max(self.readable_step) } else { min_step };
        if usual.step >= for_all && columns * usual.step <= self.room - usual.fold {
            return usual;
        }

        // Wider entries fold nothing if the whole logs still fit. A step in 64ths of a pixel divides without an error.
        let comfortable = usual.step.max(for_all).max(min_step + 3.0);
        let step_in = |room: f64, count: f64| libm::floor((room / count).min(comfortable) * 64.0) / 64.0;
        let whole = step_in(self.room - self.min_fold, (self.end + 1).saturating_sub(self.start).max(1) as f64);
        if whole >= for_all {
            return Widths { step: whole, fold: self.min_fold };
        }

        let for_columns = self.room - demand.fold_width();
        let step = step_in(for_columns, columns);
        let count = libm::floor(for_columns / step);
        Widths { step, fold: libm::floor(self.room - count * step) }
    }

    /// Returns a narrower step and fold if the entries that the picture is about do not all get a column otherwise.
    fn squeezed_for_subjects(&self, Widths { step, fold }: Widths) -> Option<Widths> {
        let fits_whole_logs = fold == self.min_fold;
        if fits_whole_logs || self.prefers_terms || self.sheet.view.first_column.is_some() {
            return None;
        }

        // The least important entries are last, and give up their columns first.
        let indexes = &self.wanted;
        for length in (2..=indexes.len()).rev() {
            let wanted = &indexes[..length];
            let count = (wanted.iter().max()? - wanted.iter().min()? + 1) as f64;
            let squeezed = libm::floor((self.room - THINNEST_FOLD) / count).min(step);
            let is_needed = count * step > self.room - fold;
            let has_terms = self.sheet.moment.parts.has(RaftPart::EntryTerms) && !self.drops_terms;
            let readable = readable_width(self.sheet, has_terms && self.height < TWO_LINES, self.term_width);
            if is_needed && entry_width(squeezed) >= readable {
                return Some(Widths { step: squeezed, fold: libm::floor(self.room - count * squeezed) });
            }
        }
        None
    }

    /// Returns true if a conflict may keep its column. That needs a sandbox in which the reader has chosen no columns,
    /// no entry has a ring, and no violation is shown.
    fn may_keep(&self, conflict: u64) -> bool {
        let Sheet { moment, view, subjects, .. } = self.sheet;
        let is_free = view.first_column.is_none() && subjects.ringed_index().is_none() && !moment.shows_violation();
        view.is_sandbox && is_free && (self.start..=self.end).contains(&conflict)
    }

    /// Returns the index of a leader's write that the caption of a still on a phone names by its value, unless the
    /// caption also names the conflict.
    fn named_write(&self, conflict: u64) -> Option<u64> {
        let Sheet { view, subjects, .. } = self.sheet;
        if !view.is_phone || view.is_moving {
            return None;
        }

        let named = subjects.named_entries();
        if named.iter().any(|held| held.at.index.0 == conflict) {
            return None;
        }
        let names_value = |entry| view.mentions.contains(&Mention::Value(text::caption(entry).into()));
        named.iter().find(|held| held.holder.leads() && names_value(held.entry)).map(|held| held.at.index.0)
    }

    /// Returns the first of the latest columns that fit beside the column of a conflict, and their number. They start
    /// at the conflict, unless entries have to fold in between.
    fn columns_beside(&self, conflict: u64, step: f64) -> (u64, u64) {
        // The columns that fit after one fold, and after two folds with the kept column between them.
        let after_one_fold = (((self.room - THINNEST_FOLD) / step) as u64).max(1);
        let for_folds = (self.room * AROUND_KEPT).max(2.0 * THINNEST_FOLD);
        let after_two_folds = ((self.room - for_folds - step) / step) as u64;
        let needed = self.end + 1 - conflict;
        if needed <= after_one_fold || after_two_folds == 0 {
            return (conflict, needed.min(after_one_fold));
        }

        // A deposed leader can have the longest log, but entries are committed at the end of the new leader's. So the
        // columns move left if they would hide this end.
        let first = self.end + 1 - after_two_folds;
        let leader_end = self.sheet.moment.leader().map(|leader| leader.last().index.0);
        let hidden_leader_end = leader_end.filter(|&last| conflict < last && last < first);
        match hidden_leader_end {
            None => (first, after_two_folds),
            Some(last) if last < conflict + after_one_fold => (conflict, after_one_fold),
            Some(last) => (last, after_two_folds),
        }
    }

    /// Returns the first of `count` columns. They show the reader's choice, or else the latest entries that include
    /// those that the picture is about.
    fn first_column(&self, count: u64) -> u64 {
        let latest = (self.end + 1).saturating_sub(count).max(self.start);
        if let Some(chosen) = self.sheet.view.first_column {
            // A choice beyond the end means that the reader follows the latest entries.
            let wanted = if chosen > self.end { self.sheet.subjects.ringed_index().unwrap_or(chosen) } else { chosen };
            return wanted.min(latest).max(1);
        }
        if latest == self.start {
            return latest;
        }

        // Widen a range by each index that the picture is about, in the order of importance, if it then still fits.
        let mut lowest = u64::MAX;
        let mut highest = 0;
        for &index in &self.wanted {
            if highest.max(index) - lowest.min(index) < count {
                lowest = lowest.min(index);
                highest = highest.max(index);
            }
        }
        lowest.min(latest).max(self.start).max(1)
    }
}

/// Returns true if the logs fold as late as they can, also between the stops: if the servers have given up their words
/// for entries with content, or if a phone shows a story with short logs.
fn wants_whole_logs(sheet: &Sheet<'_>) -> bool {
    let Sheet { moment, view, seating, .. } = sheet;
    let has_lost_words = seating.is_compact && view.extent.demands.has_content();
    let is_short_story = view.extent.is_known() && view.final_index.max(moment.last_index()) <= SHORT_LOG;
    (has_lost_words || ((view.is_phone || view.is_figure(moment)) && is_short_story)) && view.first_column.is_none()
}

/// Returns the indexes that should have a column, the most important one first. The logs reach from `start` to `end`.
fn wanted_indexes(sheet: &Sheet<'_>, named: &Named, start: u64, end: u64) -> Vec<u64> {
    let mut columns = named.indexes.clone();
    // The author can have folded a named entry on purpose.
    columns.retain(|index| (start..=end).contains(index));

    // A removed entry that falls out of its log is after the last one.
    for server in &sheet.moment.servers {
        if named.is_removed_by(server) && removed::in_columns(sheet, server).is_empty() {
            columns.push(removed::last_column(sheet, server));
        }
    }

    let mut wanted = sheet.subjects.indexes(&columns);
    if wants_whole_logs(sheet) && start <= end {
        // Most logs start with a no-op, which is the first to fold.
        wanted.extend([end, (start + 1).min(end), start]);
    }
    wanted
}

fn narrowest_fold(room: f64) -> f64 {
    (room * 0.14).max(THINNEST_FOLD)
}

fn entry_height(sheet: &Sheet<'_>, room: f64) -> f64 {
    let pitch = sheet.seating.pitch;
    let highest = if room < CRAMPED { 44.0 } else { 54.0 };
    // The entries of two rows are 12 px apart. That shrinks to 5 px before they lose their second line.
    let two_lines = TWO_LINES + 1.0;
    let height = bounded(pitch - 12.0, (pitch - BETWEEN_ROWS).min(two_lines), highest);

    // The entries of a retried request have words above and under them.
    let between_lines = pitch - 2.0 * retries::LINE;
    let has_lines = sheet.subjects.is_about(Mechanism::Sessions) && between_lines >= two_lines;
    if has_lines { height.min(between_lines) } else { height }
}

/// Returns the narrowest step at which the latest entries show their content, at least in its short form.
fn readable_step(sheet: &Sheet<'_>, has_term_beside: bool, term_width: f64) -> f64 {
    let needed = readable_width(sheet, has_term_beside, term_width);
    // Beyond the usual steps, the gap between two entries is a tenth of their width, as in `entry_width`.
    STEPS.into_iter().rfind(|step| entry_width(*step) >= needed).unwrap_or(needed * 1.1)
}

/// Returns the width of an entry at which the latest entries show their content, at least in its short form.
fn readable_width(sheet: &Sheet<'_>, has_term_beside: bool, term_width: f64) -> f64 {
    let font = Font::regular(sheet.view.smallest());
    let mut content = content_width(font, text::NO_OP);
    if let Some(server) = sheet.moment.servers.iter().max_by_key(|server| server.last().index) {
        let last = server.last().index.0;
        for entry in (last.saturating_sub(MEASURED_ENTRIES)..=last).filter_map(|index| server.entry(index)) {
            let shortest = sheet.view.say_within(Caption::in_log(sheet.moment, entry), font, content);
            content = content.max(content_width(font, &shortest));
        }
    }

    // A long value is cut, so that it does not fold all others.
    content = content.min(LONG_VALUE);
    PADDING + if has_term_beside { content + term_width + 9.0 } else { content.max(term_width) }
}

/// Returns the width of an entry in a column.
fn entry_width(step: f64) -> f64 {
    match step {
        64.0.. => step - step / 11.0,
        TINY.. => step - 4.0,
        _ => step - 2.0,
    }
}

/// Returns a term that no entry exceeds.
fn highest_term(moment: &Moment<'_>) -> Term {
    let is_ordered = moment.has_matching_logs();
    let terms = moment
        .servers
        .iter()
        .map(|server| if is_ordered { server.last().term } else { server.last().term.max(server.term) });
    terms.max().unwrap_or_default()
}
