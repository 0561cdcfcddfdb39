//! The caption below an exported picture. SVG does not wrap text, so each line is an element of its own.

use alloc::string::String;
use alloc::vec::Vec;

use raft_sim_scenario::characters::{in_direction_of, reads_right_to_left};

use super::file::element;
use crate::geometry::point;
use crate::lettering::Font;
use crate::marks::{Anchor, Colour, Label};
use crate::view::View;

const FONT: Font = Font::regular(18.0);
const LINE_HEIGHT: f64 = 25.0;

/// A longer caption would be higher than the picture.
const MAX_LINES: usize = 20;

/// The space above the caption and on each side.
const MARGIN: f64 = 8.0;

/// The distance from the picture to the middle of the first line.
const FIRST_LINE_Y: f64 = 21.0;

/// The start of the Chinese characters in Unicode. A line can end after each of them.
const FIRST_CJK: char = '\u{2E80}';

/// The characters that must not start a line.
const CJK_PUNCTUATION: [char; 6] = ['，', '。', '；', '：', '？', '、'];

/// Returns the height of a caption with a number of lines.
pub fn caption_height(lines: usize) -> f64 {
    if lines == 0 { 0.0 } else { MARGIN + LINE_HEIGHT * lines as f64 }
}

/// Returns an element for each line of a caption. Their origin is the lower left corner of the picture.
pub fn caption_elements(text: &str, view: &View<'_>) -> Vec<String> {
    let (x, anchor) =
        if reads_right_to_left(text) { (view.width - MARGIN, Anchor::End) } else { (MARGIN, Anchor::Start) };

    let mut elements = Vec::new();
    for (index, line) in wrap(text, view.width - 2.0 * MARGIN).iter().enumerate() {
        let at = point(x, FIRST_LINE_Y + LINE_HEIGHT * index as f64);
        let label = Label::new("", at, in_direction_of(text, line), FONT, Colour::Ink);
        elements.push(element(&label.anchored(anchor).into()));
    }
    elements
}

/// Breaks a caption into lines. The last line takes all the rest, and ends with `…` if that is too long.
fn wrap(text: &str, width: f64) -> Vec<String> {
    // Each line keeps room for one more character, such as a punctuation mark.
    let fits = |line: &str, word: &str| FONT.width(line) + FONT.width(word) + FONT.size <= width;

    let mut lines: Vec<String> = Vec::new();
    for word in text.split_inclusive(|letter| letter == ' ' || letter >= FIRST_CJK) {
        let must_stay_on_line = lines.len() == MAX_LINES || word.starts_with(CJK_PUNCTUATION);
        match lines.last_mut() {
            Some(line) if must_stay_on_line || fits(line, word) => line.push_str(word),
            _ => lines.push(word.into()),
        }
    }
    lines.into_iter().map(|line| FONT.fit(line.trim_end().into(), width)).collect()
}
