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

/// Breaks a caption into lines. A word that is wider than a line can break after any letter.
fn wrap(text: &str, width: f64) -> Vec<String> {
    let words = text.split_inclusive(|letter| letter == ' ' || letter >= FIRST_CJK);
    let pieces = words.flat_map(|word| {
        let is_too_wide = FONT.width(word.trim_end()) > width;
        word.split_inclusive(move |_| is_too_wide)
    });

    let mut lines: Vec<String> = Vec::new();
    for piece in pieces {
        // Each line keeps room for one more character, which only punctuation may use.
        let room = if piece.starts_with(CJK_PUNCTUATION) { width } else { width - FONT.size };
        match lines.last_mut() {
            Some(line) if piece == " " || FONT.width(line) + FONT.width(piece) <= room => line.push_str(piece),
            _ => lines.push(piece.into()),
        }
    }
    lines.iter().map(|line| line.trim_end().into()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_letter_of_a_caption_is_on_a_line_that_fits() {
        let url = ["See https://example.org/", &"a-long-path/".repeat(20), " for more."].concat();
        for text in [url, "ผู้นำ".repeat(60), "领导者。".repeat(500), "。".repeat(99), "A word. ".repeat(250)]
        {
            let lines = wrap(&text, 600.0);
            assert_eq!(lines.concat().replace(' ', ""), text.replace(' ', ""));
            assert!(lines.iter().all(|line| FONT.width(line) <= 600.0), "{lines:?}");
        }
        assert!(wrap(&"A word. ".repeat(250), 600.0).iter().all(|line| line.ends_with(['A', '.'])));
    }
}
