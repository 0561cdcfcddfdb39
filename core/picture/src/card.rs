//! The card of a message: its fields, and the checks of Figure 2 that its receiver makes. The page shows this data as
//! a dialog, and a slide draws it.

use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::Term;
use raft_sim_scenario::text::Text;

pub use crate::deciding::DecidingEntry;
use crate::geometry::{Point, Rect, path, point};
use crate::lettering::{Font, wrapped};
use crate::marks::{Anchor, Colour, Label, Mark, Pen, Shape};
use crate::parts::glyphs::{NO, YES};
use crate::view::View;

/// A message with its fields, and what its receiver does with it.
#[derive(Clone, PartialEq, Debug, Default)]
#[non_exhaustive]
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
#[non_exhaustive]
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

impl MessageFacts {
    /// Draws the card into an area. Returns its marks, and the point on its right edge beside the deciding check.
    pub(crate) fn draw(&self, view: &View<'_>, area: Rect) -> (Vec<Mark>, Option<Point>) {
        let sizes = [17.0, 16.0, 15.0, 14.0, 13.0, 12.0, 11.0].map(|size| self.lines(view, area, size));
        let fitting = sizes.iter().position(|sheet| sheet.y <= area.bottom).unwrap_or(sizes.len() - 1);
        let CardSheet { marks, y, head, deciding, .. } = sizes[fitting].clone();
        let plate = |bottom| Shape::plate(Rect { bottom, ..area }, 12.0);
        let frame = plate(y).lined(Pen::new(view.colour_of(self.term), 2.0));
        let ground = [plate(head).filled(view.tint_of(self.term)).into(), frame.into()];
        (ground.into_iter().chain(marks).collect(), deciding.map(|y| point(area.right, y)))
    }

    fn lines(&self, view: &View<'_>, area: Rect, size: f64) -> CardSheet {
        let (left, width) = (area.left + PADDING, area.width() - 2.0 * PADDING);
        let mut sheet = CardSheet { y: area.top + 8.0, ..CardSheet::default() };
        let (regular, bold) = (Font::regular(size), Font::bold(size));
        let title = [view.say(&self.name), view.say(&self.route)].join(" · ");
        sheet.write(&title, left, width, Font::bold(size + 1.0), view.colour_of(self.term));
        // Two fields share a line only if both fit, because the values are what the checks compare.
        let mut free = None;
        for (name, value) in &self.fields {
            let name = [*name, if self.marked.contains(name) { "*" } else { "" }].concat();
            let indent = regular.width(&name) + 4.0;
            let value = bold.fit(view.say(value), width - indent);
            let needed = indent + bold.width(&value);
            let beside = free.take().filter(|free| free + needed <= width);
            if beside.is_none() {
                sheet.y += regular.height();
                free = Some(needed + PADDING);
            }
            let x = left + beside.map_or(0.0, |free: f64| free.max((width / 2.0).min(width - needed)));
            let y = sheet.y - regular.height() / 2.0;
            sheet.put(point(x, y), name, regular, Colour::Soft);
            sheet.put(point(x + indent, y), value, bold, Colour::Ink);
        }
        if !self.marked.is_empty() {
            sheet.write(&view.say(text!("* not in Figure 2")), left, width, regular, Colour::Soft);
        }
        sheet.head = sheet.y + 6.0;
        sheet.y += 8.0;
        for (check, number) in self.checks.iter().zip(1_u32..) {
            sheet.y += size * 0.3;
            let (top, middle) = (sheet.y, sheet.y + regular.height() / 2.0);
            sheet.put(point(left, middle), number.to_string(), bold, Colour::Soft);
            sheet.write(&view.say(&check.question), left + 18.0, width - 36.0, regular, Colour::Soft);
            let colour = if check.is_broken { Colour::Fault } else { Colour::Ink };
            sheet.write(&view.say(&check.answer), left + 18.0, width - 36.0, regular, colour);
            let sign = check.passes.map(|passes| if passes { YES } else { NO });
            sheet.marks.extend(sign.map(|sign| sign.lined(point(left + width - 6.0, middle), colour, 2.2)));
            if check.decides {
                let around = Rect::new(area.left + 4.0, top - 2.0, area.right - 4.0, sheet.y + 2.0);
                sheet.marks.push(Shape::plate(around, 8.0).lined(Pen::new(Colour::Ink, 1.6)).into());
                sheet.deciding = Some(around.centre().y);
            }
        }
        sheet.y += size * 0.5;
        sheet.write(&view.say(&self.verdict), left, width, bold, Colour::Ink);
        sheet.y += 8.0;
        sheet
    }
}

/// Returns the line from a card to the bottom of an entry. It runs below the entry's row.
pub(crate) fn line_to_entry(from: Point, entry: Rect) -> Mark {
    let steps = [("M", from.x), (" ", from.y), ("h", 8.0), ("V", entry.bottom + 6.0), ("H", entry.centre().x)];
    Shape::path(path(&steps, "v-6")).lined(Pen::new(Colour::Ink, 1.6)).into()
}

/// A card in the making, from the top.
#[derive(Clone, Default)]
struct CardSheet {
    marks: Vec<Mark>,
    y: f64,
    /// The lower edge of the fields.
    head: f64,
    deciding: Option<f64>,
}

impl CardSheet {
    fn put(&mut self, at: Point, words: String, font: Font, colour: Colour) {
        self.marks.push(Label::new("", at, words, font, colour).anchored(Anchor::Start).into());
    }

    fn write(&mut self, words: &str, left: f64, width: f64, font: Font, colour: Colour) {
        for line in wrapped(words, font, width) {
            self.put(point(left, self.y + font.height() / 2.0), line.into(), font, colour);
            self.y += font.height();
        }
    }
}
