//! The measures of an entry, on which the seating and the drawing of the logs must agree.

use crate::lettering::Font;
use crate::text::NO_OP;

/// The width of an entry that its text leaves free: the border and a gap, on both sides together.
pub const PADDING: f64 = 6.5;

/// The gap between the content and the term in one line.
pub const BEFORE_TERM: f64 = 3.5;

/// The height from which an entry has two lines.
pub const TWO_LINES: f64 = 34.0;

/// The least distance between the entries of two rows.
pub const BETWEEN_ROWS: f64 = 5.0;

/// The least width of the bar with the folded entries.
pub const THINNEST_FOLD: f64 = 14.0;

/// The height of a removed entry under its successor.
pub const STRIP: f64 = 17.0;

/// Returns the least width of a content. Nearly every log has a "no-op", whose hyphen would cost a phone one of its few
/// columns, so its letters can be condensed by that much.
pub fn content_width(font: Font, content: &str) -> f64 {
    font.width(if content == NO_OP { "noop" } else { content })
}

/// Returns true if a row has room for a removed entry under a successor of this height.
pub fn has_room_for_strip(pitch: f64, successor: f64) -> bool {
    STRIP + successor <= pitch - 3.0
}
