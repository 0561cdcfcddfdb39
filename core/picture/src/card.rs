//! The card of a message: its fields, and the checks of Figure 2 that its receiver makes. The page shows this data as
//! a dialog, and a slide draws it.
//!
//! From the top, a drawn card has a tinted header with the title and the fields, the numbered checks, and the verdict.

use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::Term;
use raft_sim_scenario::text::Text;

pub use crate::deciding::DecidingEntry;
use crate::geometry::{Point, Rect, bounded, path, point};
use crate::lettering::{Font, wrapped};
use crate::marks::{Anchor, Colour, Label, Mark, Pen, Shape};
use crate::parts::glyphs::{NO, YES};
use crate::view::View;

/// A message with its fields, and what its receiver does with it.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct MessageFacts {
    /// The name of the RPC.
    pub name: Text,
    /// Its sender and its receiver.
    pub route: Text,
    /// Its term; 0 for a message of a client.
    pub term: Term,
    /// The names of its fields, as in Figure 2, with their values.
    pub fields: Vec<(&'static str, Text)>,
    /// The receiver's checks in their order; none before the delivery, and for other kinds of messages.
    pub checks: Vec<Check>,
    /// The result of the delivery; empty before it.
    pub verdict: Text,
    /// The success that the reply to a request reports, if the receiver sends one.
    pub is_accepted: Option<bool>,
    /// The entry that decided.
    pub deciding: Option<DecidingEntry>,
    /// The names of the fields that Figure 2 lacks. They get a star, which one of the notes explains.
    pub marked: Vec<&'static str>,
    /// The footnotes.
    pub notes: Vec<Text>,
}

/// A step of the receiver.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Check {
    /// The question, or the name of the step.
    pub question: Text,
    /// The answer with the real values; empty if the step is not reached.
    pub answer: Text,
    /// True if the receiver goes on, false if it stops here, and `None` if the step is not reached.
    pub passes: Option<bool>,
    /// True if a broken rule has answered otherwise than the paper's.
    pub is_broken: bool,
    /// True for the step that decided. If there is a [`MessageFacts::deciding`] entry, this step is about it.
    pub decides: bool,
}

/// The space between the edge of a card and its text.
const PADDING: f64 = 12.0;

/// The font sizes to try. A card takes the first with which it fits into its area, or else the last.
const FONT_SIZES: [f64; 7] = [17.0, 16.0, 15.0, 14.0, 13.0, 12.0, 11.0];

/// The margin on each side of a check's text: for its number on the left, and its tick or cross on the right.
const CHECK_MARGIN: f64 = 18.0;

impl MessageFacts {
    /// Draws the card into an area. Returns its marks, and the point on its right edge beside the deciding check.
    pub(crate) fn draw(&self, view: &View<'_>, area: Rect) -> (Vec<Mark>, Option<Point>) {
        let layouts = FONT_SIZES.map(|font_size| self.lay_out(view, area, font_size));
        let fitting = layouts.iter().position(|sheet| sheet.y <= area.bottom).unwrap_or(layouts.len() - 1);
        let CardSheet { marks, y: bottom, header_bottom, deciding_y, .. } = layouts[fitting].clone();

        let plate = |bottom| Shape::plate(Rect { bottom, ..area }, 12.0);
        let header = plate(header_bottom).filled(Colour::tint_of(self.term));
        let frame = plate(bottom).lined(Pen::new(Colour::of_term(self.term), 2.0));

        let marks = [header.into(), frame.into()].into_iter().chain(marks).collect();
        (marks, deciding_y.map(|y| point(area.right, y)))
    }

    /// Lays out the content in one font size. It can run past the bottom of the area.
    fn lay_out(&self, view: &View<'_>, area: Rect, font_size: f64) -> CardSheet {
        let mut sheet = CardSheet {
            left: area.left + PADDING,
            width: area.width() - 2.0 * PADDING,
            font_size,
            y: area.top + 8.0,
            ..CardSheet::default()
        };

        let title = [view.say(&self.name), view.say(&self.route)].join(" · ");
        sheet.write(&title, 0.0, Font::bold(font_size + 1.0), Colour::of_term(self.term));
        sheet.write_fields(view, self);
        sheet.header_bottom = sheet.y + 6.0;
        sheet.y += 8.0;

        for (check, number) in self.checks.iter().zip(1_u32..) {
            sheet.y += font_size * 0.3;
            sheet.write_check(view, area, check, number);
        }

        sheet.y += font_size * 0.5;
        sheet.write(&view.say(&self.verdict), 0.0, Font::bold(font_size), Colour::Ink);
        sheet.y += 8.0;
        sheet
    }
}

/// Returns the line from a card to the bottom of an entry. It runs below the entry's row.
pub(crate) fn line_to_entry(from: Point, entry: Rect) -> Mark {
    let steps = [("M", from.x), (" ", from.y), ("h", 8.0), ("V", entry.bottom + 6.0), ("H", entry.centre().x)];
    Shape::path(path(&steps, "v-6")).lined(Pen::new(Colour::Ink, 1.6)).into()
}

/// The content of a card, written from the top down.
#[derive(Clone, Default)]
struct CardSheet {
    /// The left edge of the text.
    left: f64,
    /// The width of the text.
    width: f64,
    font_size: f64,
    marks: Vec<Mark>,
    /// The top of the next line.
    y: f64,
    header_bottom: f64,
    /// The middle of the check that decided.
    deciding_y: Option<f64>,
}

impl CardSheet {
    /// Writes the fields. Two share a line only if both fit, because the values are what the checks compare.
    fn write_fields(&mut self, view: &View<'_>, facts: &MessageFacts) {
        let regular = Font::regular(self.font_size);
        let bold = Font::bold(self.font_size);

        // The start of the free space in the current line, while that line has only one field.
        let mut free_from: Option<f64> = None;
        for (name, value) in &facts.fields {
            let name = [*name, if facts.marked.contains(name) { "*" } else { "" }].concat();
            let name_width = regular.width(&name) + 4.0;
            let value = bold.fit(view.say(value), self.width - name_width);
            let field_width = name_width + bold.width(&value);

            let offset = match free_from.take() {
                // A second field starts as near to the middle as it can.
                Some(free) if free + field_width <= self.width => {
                    bounded(self.width / 2.0, free, self.width - field_width)
                }
                _ => {
                    self.y += regular.height();
                    free_from = Some(field_width + PADDING);
                    0.0
                }
            };

            let x = self.left + offset;
            let y = self.y - regular.height() / 2.0;
            self.put(point(x, y), name, regular, Colour::Soft);
            self.put(point(x + name_width, y), value, bold, Colour::Ink);
        }

        if !facts.marked.is_empty() {
            self.write(&view.say(text!("* not in Figure 2")), 0.0, regular, Colour::Soft);
        }
    }

    /// Writes a check with its number and its tick or cross, and frames it if it decided.
    fn write_check(&mut self, view: &View<'_>, card: Rect, check: &Check, number: u32) {
        let regular = Font::regular(self.font_size);
        let colour = if check.is_broken { Colour::Fault } else { Colour::Ink };
        let top = self.y;
        let first_line_y = top + regular.height() / 2.0;

        self.put(point(self.left, first_line_y), number.to_string(), Font::bold(self.font_size), Colour::Soft);
        self.write(&view.say(&check.question), CHECK_MARGIN, regular, Colour::Soft);
        self.write(&view.say(&check.answer), CHECK_MARGIN, regular, colour);
        if let Some(passes) = check.passes {
            let sign = if passes { YES } else { NO };
            self.marks.push(sign.lined(point(self.left + self.width - 6.0, first_line_y), colour, 2.2));
        }

        if check.decides {
            let frame = Rect::new(card.left + 4.0, top - 2.0, card.right - 4.0, self.y + 2.0);
            self.marks.push(Shape::plate(frame, 8.0).lined(Pen::new(Colour::Ink, 1.6)).into());
            self.deciding_y = Some(frame.centre().y);
        }
    }

    fn put(&mut self, at: Point, words: String, font: Font, colour: Colour) {
        self.marks.push(Label::new("", at, words, font, colour).anchored(Anchor::Start).into());
    }

    /// Writes a paragraph with a margin on both sides, and moves below it.
    fn write(&mut self, words: &str, margin: f64, font: Font, colour: Colour) {
        for line in wrapped(words, font, self.width - 2.0 * margin) {
            self.put(point(self.left + margin, self.y + font.height() / 2.0), line.into(), font, colour);
            self.y += font.height();
        }
    }
}
