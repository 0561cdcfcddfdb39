//! The columns of the logs: one for each index, narrower in fixed steps. Entries that do not fit fold into a bar on the
//! left.

use super::Sheet;
use crate::geometry::bounded;
use crate::marks::Columns;

/// The widths of a column.
const WIDTHS: [f64; 7] = [120.0, 88.0, 64.0, 52.0, 44.0, 28.0, 23.0];

/// The width from which a column shows the content of its entries.
const READABLE: f64 = 44.0;

/// The room after the last column, for the signs at the end of a log.
const END: f64 = 12.0;

/// The positions of the indexes.
pub struct Grid {
    pub columns: Columns,
    /// The left edge of the logs.
    pub left: f64,
    /// The right edge of the logs.
    pub right: f64,
    /// The width of the bar with the folded entries; 0 without them.
    pub fold: f64,
    /// The distance between two columns.
    pub step: f64,
    /// The width of an entry.
    pub width: f64,
    /// The height of an entry.
    pub height: f64,
}

impl Grid {
    pub fn of(sheet: &Sheet<'_>) -> Grid {
        let (seating, last) = (sheet.seating, sheet.moment.last_index());
        let (left, right) = seating.logs;
        let has_end = sheet.view.has_progress || sheet.view.first_column.is_some();
        let room = right - left - if has_end { END } else { 0.0 };
        // A replaced entry falls out after the end of its log.
        let fallen = sheet.moment.servers.iter().filter(|server| server.replaced.is_some());
        let needed = fallen.map(|server| server.last().index.0 + 1).fold(last, u64::max);
        let height = bounded(seating.pitch - 12.0, (seating.pitch - 5.0).min(35.0), 54.0).min(if room < 300.0 {
            44.0
        } else {
            54.0
        });
        let widths = WIDTHS.into_iter().filter(|width| *width < 100.0 || height >= 44.0);
        let whole = widths.into_iter().find(|width| width * needed.max(2) as f64 <= room);
        let (step, fold) = match whole {
            Some(step) => (step, 0.0),
            None if room >= 480.0 && height >= 34.0 => (52.0, 150.0),
            None => (if room < 200.0 { 23.0 } else { 28.0 }, (room * 0.34).min(150.0)),
        };
        let count = (((room - fold) / step) as u64).max(1);
        let latest = (needed + 1).saturating_sub(count).max(1);
        let first = sheet.view.first_column.unwrap_or(latest).min(latest).max(1);
        let (fold, count) = if first == 1 { (0.0, count.max((room / step) as u64)) } else { (fold, count) };
        let width = step - if step > 60.0 { step / 11.0 } else { 4.0 };
        Grid { columns: Columns { first, count, last }, left, right, fold, step, width, height }
    }

    /// Returns the last index that has a column.
    pub fn last_shown(&self) -> u64 {
        self.columns.first + self.columns.count - 1
    }

    /// Returns true if an index has a column.
    pub fn shows(&self, index: u64) -> bool {
        (self.columns.first..=self.last_shown()).contains(&index)
    }

    /// Returns the right edge of an index, folded or not; for 0, the left edge of the logs.
    pub fn edge(&self, index: u64) -> f64 {
        let folded = self.columns.first - 1;
        match index.min(self.last_shown()).checked_sub(self.columns.first) {
            Some(before) => self.left + self.fold + (before + 1) as f64 * self.step,
            None => self.left + index as f64 / folded.max(1) as f64 * (self.fold - 4.0).max(0.0),
        }
    }

    /// Returns the middle of a column.
    pub fn middle(&self, index: u64) -> f64 {
        self.edge(index) - self.step / 2.0
    }

    /// Returns true if an entry has room for its content beside its term.
    pub fn shows_content(&self) -> bool {
        self.step >= READABLE && (self.height >= 34.0 || self.step >= 64.0)
    }
}
