//! One figure from several moments, like Figure 8 of the paper: lettered panels with captions, and a key.
//!
//! A figure is made for print. It is only as large as its content, and no meaning depends on a colour.
//!
//! The panels fill rows from left to right. A *sign* is a symbol in a panel, such as the filled circle of a leader, and
//! the key below the last row explains the signs that occur.

mod panel;

use alloc::collections::BTreeSet;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::ops::Range;

use raft_sim_scenario::characters::{in_direction_of, reads_right_to_left};
use raft_sim_scenario::labels::Labels;
use raft_sim_scenario::text::Text;

use crate::description::in_words;
use crate::geometry::{Point, Rect, point};
use crate::lettering::{Font, wrapped};
use crate::marks::{Anchor, Colour, Group, Label, Mark, Subject};
use crate::moment::ShownParts;
use crate::{Arrangement, View, svg};
use panel::Grid;
pub use panel::Panel;

/// The width at which panels start a new row. In a column of 16 cm, a caption then has 8 pt.
const MAX_WIDTH: f64 = 780.0;

const MIN_PANEL_WIDTH: f64 = 170.0;
/// The width up to which a panel grows for its caption. Its logs can make it wider.
const MAX_CAPTION_WIDTH: f64 = 320.0;

const MARGIN: f64 = 10.0;
const GAP: f64 = 20.0;
const GAP_ABOVE_CAPTION: f64 = 6.0;
const GAP_AFTER_LETTER: f64 = 4.0;

const CAPTION: Font = Font::regular(14.0);
const KEY: Font = Font::regular(13.0);

/// The number of letters from (a) to (z).
const MAX_LETTERS: usize = 26;

/// The text below a panel.
struct Caption<'p> {
    /// `(a)`, `1.`, or nothing.
    letter: String,
    words: &'p str,
}

/// Returns the SVG file of a figure. A single panel has no letter. `warning`, such as a broken rule, is about all
/// panels.
pub fn figure(
    title: &str,
    panels: &[Panel<'_>],
    warning: Text,
    labels: &Labels,
    translate: fn(Text) -> String,
) -> String {
    let view = View { labels, translate, ..View::new(MAX_WIDTH, 0.0, Arrangement::Logs) };
    let grid = Grid::of(panels, &view);
    let (per_row, panel_width) = arrange(panels, grid.width());
    let captions = captions(panels, labels);

    let mut signs = BTreeSet::new();
    let mut marks = Vec::new();
    let mut top = MARGIN;
    for (panels, captions) in panels.chunks(per_row).zip(captions.chunks(per_row)) {
        let mut row_height: f64 = 0.0;
        for (column, (panel, caption)) in panels.iter().zip(captions).enumerate() {
            let mut block = Block { marks: grid.draw(panel, &mut signs), height: grid.height() + GAP_ABOVE_CAPTION };
            add_panel_texts(&mut block, panel, caption, panel_width, &view);

            row_height = row_height.max(block.height);
            marks.push(block.at(point(MARGIN + column as f64 * (panel_width + GAP), top)));
        }
        top += row_height + GAP;
    }

    let width = per_row as f64 * (panel_width + GAP) - GAP;
    let mut key = Block::default();
    key.add_paragraph("fault", &view.say(warning), 0.0..width, Font::bold(KEY.size), Colour::Fault);
    for (panel, caption) in panels.iter().zip(&captions).filter(|(panel, _)| !panel.answer.is_empty()) {
        key.add_paragraph("answer", &format!("{} {}", caption.letter, panel.answer), 0.0..width, KEY, Colour::Ink);
    }
    let meanings = view.say(Text::sentences(signs.into_iter().map(|sign| sign.meaning(ShownParts::of(labels)))));
    key.add_paragraph("key", &meanings, 0.0..width, KEY, Colour::Soft);
    let area = Rect::new(0.0, 0.0, width + 2.0 * MARGIN, top + key.height);
    marks.push(key.at(point(MARGIN, top - MARGIN)));

    let mut description = String::new();
    for (panel, Caption { letter, words: caption }) in panels.iter().zip(&captions) {
        let facts = Text::sentences(in_words(&panel.moment).into_iter().chain(panel.faults()));
        description += &format!("{letter} {caption} {} ", view.say(facts));
    }
    svg::document(area, title, description.trim(), &svg::elements_of(&marks))
}

/// Adds a panel's letter, and beside it the caption, the summary of the mechanisms, and the faults.
fn add_panel_texts(block: &mut Block, panel: &Panel<'_>, caption: &Caption<'_>, width: f64, view: &View<'_>) {
    let indent = if caption.letter.is_empty() { 0.0 } else { CAPTION.width(&caption.letter) + GAP_AFTER_LETTER };
    let letter_start = line_start(caption.words, &(0.0..width));
    block.add_label("letter", &caption.letter, letter_start, Font::bold(CAPTION.size), Colour::Ink);

    let edges = if reads_right_to_left(caption.words) { 0.0..width - indent } else { indent..width };
    block.add_paragraph("caption", caption.words, edges, CAPTION, Colour::Ink);

    for fact in panel.moment.mechanisms.summary() {
        block.add_paragraph("mechanism", &view.say(fact), indent..width, KEY, Colour::Soft);
    }
    for fault in panel.faults() {
        block.add_paragraph("fault", &view.say(fault), indent..width, Font::bold(KEY.size), Colour::Fault);
    }
}

/// Returns the number of panels in a row, and their width. The rows are about equally full.
fn arrange(panels: &[Panel<'_>], content_width: f64) -> (usize, f64) {
    // Each panel counts with a gap after it, which the last one in a row does not need.
    let room = MAX_WIDTH - 2.0 * MARGIN + GAP;
    let max_per_row = ((room / (content_width.max(MIN_PANEL_WIDTH) + GAP)) as usize).max(1);
    let rows = panels.len().div_ceil(max_per_row).max(1);
    let per_row = panels.len().div_ceil(rows).max(1);

    let available = room / per_row as f64 - GAP;
    let for_captions = panels.iter().map(|panel| CAPTION.width(&panel.caption) + GAP).fold(MIN_PANEL_WIDTH, f64::max);
    (per_row, available.min(for_captions).min(MAX_CAPTION_WIDTH).max(content_width))
}

/// Returns the caption of each panel. It keeps the author's letter if all panels have one, and gets a number where a
/// new letter would be ambiguous.
fn captions<'p>(panels: &'p [Panel<'_>], labels: &Labels) -> Vec<Caption<'p>> {
    // The servers of Figure 7 are called (a) to (f).
    let mut servers = panels.iter().flat_map(|panel| &panel.moment.servers);
    let servers_have_letters = servers.any(|server| split_letter(&labels.name(server.id)).is_some());

    let own_letters = panels.iter().filter_map(|panel| split_letter(&panel.caption)).count();
    let keeps_own_letters = own_letters == panels.len() && !servers_have_letters;
    let needs_numbers = servers_have_letters || own_letters > 0 || panels.len() > MAX_LETTERS;

    let mut captions = Vec::new();
    for (index, panel) in panels.iter().enumerate() {
        let words = &*panel.caption;
        captions.push(if panels.len() == 1 {
            Caption { letter: String::new(), words }
        } else if keeps_own_letters && let Some((letter, rest)) = split_letter(words) {
            Caption { letter: letter.into(), words: rest }
        } else if needs_numbers {
            Caption { letter: format!("{}.", index + 1), words }
        } else {
            Caption { letter: format!("({})", char::from(b'a' + index as u8)), words }
        });
    }
    captions
}

/// Splits a text that starts with a letter such as `(a)`.
fn split_letter(text: &str) -> Option<(&str, &str)> {
    matches!(text.as_bytes(), [b'(', b'a'..=b'z', b')', ..]).then(|| (&text[..3], text[3..].trim_start()))
}

/// Returns the edge at which the lines of a text start in its reading direction, and their anchor.
fn line_start(words: &str, edges: &Range<f64>) -> (f64, Anchor) {
    if reads_right_to_left(words) { (edges.end, Anchor::End) } else { (edges.start, Anchor::Start) }
}

/// Marks with lines of text below them.
#[derive(Default)]
struct Block {
    marks: Vec<Mark>,
    height: f64,
}

impl Block {
    /// Adds words to the current line, without ending it.
    fn add_label(&mut self, name: &'static str, words: &str, (x, anchor): (f64, Anchor), font: Font, colour: Colour) {
        let label = Label::new(name, point(x, self.height + font.height() / 2.0), words.into(), font, colour);
        self.marks.push(label.anchored(anchor).into());
    }

    /// Adds a paragraph between two edges.
    fn add_paragraph(&mut self, name: &'static str, words: &str, edges: Range<f64>, font: Font, colour: Colour) {
        let start = line_start(words, &edges);
        for line in wrapped(words, font, edges.end - edges.start) {
            self.add_label(name, &in_direction_of(words, line), start, font, colour);
            self.height += font.height() + 1.0;
        }
    }

    fn at(self, corner: Point) -> Mark {
        Group::new(Subject::Part(""), corner, self.marks).into()
    }
}
