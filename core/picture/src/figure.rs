//! One figure from several moments, like Figure 8 of the paper: lettered panels with captions, and a key.
//!
//! A figure is made for print. It is only as large as its content, and no meaning depends on a colour.

mod panel;

use alloc::collections::BTreeSet;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_sim_scenario::characters::{in_direction_of, reads_right_to_left};
use raft_sim_scenario::labels::Labels;
use raft_sim_scenario::text::Text;

use crate::description::in_words;
use crate::geometry::{Point, Rect, point};
use crate::lettering::{Font, wrapped};
use crate::marks::{Anchor, Colour, Group, Label, Mark, Subject};
use crate::{Arrangement, View, svg};
use panel::Grid;
pub use panel::Panel;

/// The width at which panels start a new row. In a column of 16 cm, a caption then has 8 pt.
const MAX_WIDTH: f64 = 780.0;

/// The least width of a panel, and the width up to which it grows for its caption.
const PANEL_WIDTHS: (f64, f64) = (170.0, 320.0);

const MARGIN: f64 = 10.0;
const GAP: f64 = 20.0;
const CAPTION: Font = Font::regular(14.0);
const KEY: Font = Font::regular(13.0);

/// Returns the SVG file of a figure. A single panel has no letter. `warning`, such as a broken rule, is about all panels.
pub fn figure(
    title: &str,
    panels: &[Panel<'_>],
    warning: Text,
    labels: &Labels,
    translate: fn(Text) -> String,
) -> String {
    let view = View { labels, translate, ..View::new(MAX_WIDTH, 0.0, Arrangement::Logs).with_eight_hues() };
    let grid = Grid::of(panels, &view);
    let (per_row, panel_width) = arrange(panels, grid.width());
    let captions = lettered(panels, labels);
    let mut signs = BTreeSet::new();
    let mut marks = Vec::new();
    let mut top = MARGIN;
    for (panels, captions) in panels.chunks(per_row).zip(captions.chunks(per_row)) {
        let mut row_height: f64 = 0.0;
        for (column, (panel, (letter, caption))) in panels.iter().zip(captions).enumerate() {
            let mut block = Block { marks: grid.draw(panel, &mut signs), height: grid.height() + 6.0 };
            let indent = if letter.is_empty() { 0.0 } else { CAPTION.width(letter) + 4.0 };
            let (start, edges) = if reads_right_to_left(caption) {
                ((panel_width, Anchor::End), 0.0..panel_width - indent)
            } else {
                ((0.0, Anchor::Start), indent..panel_width)
            };
            block.put("letter", letter, start, Font::bold(CAPTION.size), Colour::Ink);
            block.write("caption", caption, edges, CAPTION, Colour::Ink);
            for fact in panel.moment.mechanisms.summary() {
                block.write("mechanism", &view.say(fact), indent..panel_width, KEY, Colour::Soft);
            }
            for fault in panel.faults() {
                block.write("fault", &view.say(fault), indent..panel_width, Font::bold(KEY.size), Colour::Fault);
            }
            row_height = row_height.max(block.height);
            marks.push(block.at(point(MARGIN + column as f64 * (panel_width + GAP), top)));
        }
        top += row_height + GAP;
    }
    let width = per_row as f64 * (panel_width + GAP) - GAP;
    let mut key = Block::default();
    key.write("fault", &view.say(warning), 0.0..width, Font::bold(KEY.size), Colour::Fault);
    let meanings = view.say(Text::sentences(signs.into_iter().map(panel::Sign::meaning)));
    key.write("key", &meanings, 0.0..width, KEY, Colour::Soft);
    let area = Rect::new(0.0, 0.0, width + 2.0 * MARGIN, top + key.height);
    marks.push(key.at(point(MARGIN, top - MARGIN)));
    let described = panels.iter().zip(&captions).map(|(panel, (letter, caption))| {
        let facts = Text::sentences(in_words(&panel.moment).into_iter().chain(panel.faults()));
        format!("{letter} {caption} {} ", view.say(facts))
    });
    svg::document(area, title, described.collect::<String>().trim(), &svg::elements_of(&marks))
}

/// Returns the number of panels in a row, and their width. The rows are about equally full.
fn arrange(panels: &[Panel<'_>], content_width: f64) -> (usize, f64) {
    let room = MAX_WIDTH - 2.0 * MARGIN + GAP;
    let fitting = ((room / (content_width.max(PANEL_WIDTHS.0) + GAP)) as usize).max(1);
    let rows = panels.len().div_ceil(fitting).max(1);
    let per_row = panels.len().div_ceil(rows).max(1);
    let wanted = panels.iter().map(|panel| CAPTION.width(&panel.caption) + GAP).fold(PANEL_WIDTHS.0, f64::max);
    (per_row, (room / per_row as f64 - GAP).min(wanted).min(PANEL_WIDTHS.1).max(content_width))
}

/// Returns the letter and the caption of each panel.
fn lettered<'p>(panels: &'p [Panel<'_>], labels: &Labels) -> Vec<(String, &'p str)> {
    let mut servers = panels.iter().flat_map(|panel| &panel.moment.servers);
    // The servers of Figure 7 are called (a) to (f).
    let are_letters_taken = servers.any(|server| split_letter(&labels.name(server.id)).is_some());
    let own_letters = panels.iter().filter_map(|panel| split_letter(&panel.caption)).count();
    let letter = |(index, panel): (usize, &'p Panel<'_>)| match split_letter(&panel.caption) {
        _ if panels.len() == 1 => (String::new(), &*panel.caption),
        Some((own, caption)) if own_letters == panels.len() && !are_letters_taken => (own.into(), caption),
        _ if are_letters_taken || own_letters > 0 || panels.len() > 26 => (format!("{}.", index + 1), &*panel.caption),
        _ => (format!("({})", char::from(b'a' + index as u8)), &*panel.caption),
    };
    panels.iter().enumerate().map(letter).collect()
}

/// Splits a text that starts with a letter such as `(a)`.
fn split_letter(text: &str) -> Option<(&str, &str)> {
    matches!(text.as_bytes(), [b'(', b'a'..=b'z', b')', ..]).then(|| (&text[..3], text[3..].trim_start()))
}

/// Marks with lines of text below them.
#[derive(Default)]
struct Block {
    marks: Vec<Mark>,
    height: f64,
}

impl Block {
    /// Adds words to the next line.
    fn put(&mut self, name: &'static str, words: &str, (x, anchor): (f64, Anchor), font: Font, colour: Colour) {
        let label = Label::new(name, point(x, self.height + font.height() / 2.0), words.into(), font, colour);
        self.marks.push(label.anchored(anchor).into());
    }

    /// Adds a paragraph between two edges.
    fn write(&mut self, name: &'static str, words: &str, edges: core::ops::Range<f64>, font: Font, colour: Colour) {
        let start = if reads_right_to_left(words) { (edges.end, Anchor::End) } else { (edges.start, Anchor::Start) };
        for line in wrapped(words, font, edges.end - edges.start) {
            self.put(name, &in_direction_of(words, line), start, font, colour);
            self.height += font.height() + 1.0;
        }
    }

    fn at(self, corner: Point) -> Mark {
        Group::new(Subject::Part(""), corner, self.marks).into()
    }
}
