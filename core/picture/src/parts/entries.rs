//! One entry of a log. It is dashed while it is only stored, and filled once its server knows that it is committed.
//! Until it is on the disk, it is dotted.
//!
//! An entry shows its *content* (a [`Caption`] such as `x=2`), its term, or both. A *lit* entry is one that the picture
//! stresses: it has its full colour, and the others are pale.
//!
//! ```text
//! ┌────────┐
//! │  x=2   │            ┌────────┐   ┌─────┐         ┌───┐
//! │ term 3 │            │ x=2 t3 │   │ x=2 │         │ 3 │
//! └────────┘            └────────┘   └─────┘         └───┘
//! content_above_term    one_line     content_alone   term_alone
//! ```

use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::{Index, Position, Term};

use super::columns::Grid;
use super::{GREY, Sheet};
use crate::caption::Caption;
use crate::entry_size::{BEFORE_TERM, PADDING, TWO_LINES, content_width};
use crate::geometry::{Point, Rect, bounded, point};
use crate::lettering::Font;
use crate::marks::{Anchor, Colour, EntryState, Group, Label, Mark, Pen, Shape, Subject, hue};
use crate::moment::{RaftPart, ServerState};
use crate::text;

/// The usual limit for the font size of an entry's content.
const CONTENT_SIZE: f64 = 15.0;

/// The font size of an entry's content for each pixel of the entry's height.
pub const CONTENT_SIZE_PER_HEIGHT: f64 = 0.37;

/// The width below which `term 3` is not even tried.
const MIN_WIDTH_FOR_TERM_WORDS: f64 = 36.0;

/// The term of a hole in a log, which only Multi-Paxos has.
pub const HOLE_TERM: Term = Term(0);

/// The height from which an entry has three lines.
const THREE_LINES: f64 = 50.0;

pub fn state_at(server: &ServerState<'_>, index: u64) -> EntryState {
    let is_hole = server.entry(index).is_some_and(|entry| entry.term == HOLE_TERM);
    if is_hole { EntryState::Unsaved } else { state_on_disk(server, index) }
}

/// Like [`state_at`], but treats a hole of Multi-Paxos like any other entry.
pub fn state_on_disk(server: &ServerState<'_>, index: u64) -> EntryState {
    match (index <= server.commit.0, index <= server.durable.0) {
        (true, true) => EntryState::Committed,
        (true, false) => EntryState::CommittedInMemory,
        (false, true) => EntryState::Stored,
        (false, false) => EntryState::Unsaved,
    }
}

/// Returns the shape of an entry. Its state alone decides if its border is solid, dashed or dotted, so that a pale
/// entry does not seem to have another state than a lit one.
pub fn plate(area: Rect, hue: u8, state: EntryState, is_lit: bool) -> Shape {
    let (strong, tint) = (Colour::Term(hue), Colour::Tint(hue));
    let is_large = area.height() >= 40.0;
    let plate = Shape::plate(area.grown(-0.75), (area.height().min(area.width()) / 5.0).min(8.0)).named("face");

    // In the narrowest columns, a strong line would look like a part of the number.
    let is_narrow = area.width() < 14.0 && area.height() > 14.0;
    let line_width = if is_narrow {
        0.9
    } else if !is_lit && state == EntryState::Committed {
        // The fill already shows the shape. The hairline is for printers and forced colours, which can drop the fill.
        0.5
    } else if is_lit && is_large {
        2.0
    } else {
        1.3
    };
    let pen = Pen::new(strong, line_width).pale(!is_lit || is_narrow);

    match state {
        EntryState::Committed => plate.filled(if is_lit { strong } else { tint }).lined(pen),
        EntryState::Stored if is_large => plate.filled(Colour::Card).lined(pen.dashed(4.0, 5.0)),
        EntryState::Stored => plate.filled(Colour::Card).lined(pen.dashed(2.5, 3.5)),
        EntryState::CommittedInMemory => plate.filled(tint).lined(Pen::new(strong, 2.0).dashed(0.1, 5.0)),
        EntryState::Unsaved => plate.filled(Colour::Card).lined(pen.dashed(0.1, 5.0)),
        EntryState::InSnapshot => plate.filled(Colour::Tint(GREY)).lined(Pen::new(Colour::Edge, 1.0)),
    }
}

/// An entry that is about to be drawn.
pub struct Cell<'s> {
    pub sheet: &'s Sheet<'s>,
    pub grid: &'s Grid,
    /// Its area in its row.
    pub area: Rect,
    pub at: Position,
    pub state: EntryState,
    pub is_lit: bool,
}

impl Cell<'_> {
    /// Returns its marks. `caption` is its content, if the columns show that.
    pub fn draw(&self, caption: Caption<'_>) -> Group {
        let face = Rect::around(Point::default(), self.grid.width, self.area.height());
        let mut plate = plate(face, hue(self.shown_term()), self.state, self.is_lit);
        if self.is_disputed()
            && let Some(pen) = &mut plate.pen
        {
            pen.is_pale = false;
        }

        let mut marks = Vec::from([plate.into()]);
        marks.extend(self.labels(caption).into_iter().map(Mark::from));
        Group::new(Subject::Entry(self.at, self.state), self.area.centre(), marks)
    }

    /// Returns true for a stored entry from the first conflict on. Only its border has the colour of its term, so this
    /// border must not turn pale.
    fn is_disputed(&self) -> bool {
        self.state == EntryState::Stored && self.grid.fork.is_some_and(|fork| fork <= self.at.index.0)
    }

    /// Returns the content, the term, or both, as far as the picture needs them and has room.
    fn labels(&self, caption: Caption<'_>) -> Vec<Label> {
        let Sheet { moment, view, .. } = self.sheet;
        // The first chapters of the course have no terms, so the content can fill most of the height.
        if !moment.parts.has(RaftPart::EntryTerms) {
            let size = bounded(self.area.height() * 0.7, view.smallest(), 19.0);
            return [self.content(caption, Point::default(), size, self.room())].into();
        }
        if !self.grid.shows_content() {
            return [if view.is_whiteboard { self.large_term() } else { self.small_term() }].into();
        }
        if caption.text.is_empty() {
            return [self.term_alone()].into();
        }
        if self.grid.drops_terms || self.grid.has_term_above(self.at.index.0) {
            return self.content_alone(caption);
        }
        if self.area.height() >= TWO_LINES { self.content_above_term(caption) } else { self.one_line(caption) }
    }

    /// Returns the term of an entry without content. It is small wherever a large number could pass for a value.
    fn term_alone(&self) -> Label {
        // Only an imported trace sets this function, which returns its logged values. These can be plain numbers.
        let is_imported_trace = self.sheet.moment.caption.is_some();
        if is_imported_trace {
            return self.small_term();
        }
        if self.sheet.view.is_whiteboard {
            return self.large_term();
        }

        // A 3 is clearly a term if most entries have only terms, as in Figure 7, or if "term 3" is above its column.
        let is_clearly_a_term = self.grid.has_bare_terms || self.grid.has_term_above(self.at.index.0);
        if is_clearly_a_term { self.term_as_content() } else { self.small_term() }
    }

    /// Returns the number of the term, as large as a content would be.
    fn term_as_content(&self) -> Label {
        let largest = Font { size: self.content_size(), is_bold: self.is_lit || self.is_disputed() };
        let font = self.fitted(largest, &self.number());
        Label::new("num", Point::default(), self.number(), font, self.ink())
    }

    fn content_alone(&self, caption: Caption<'_>) -> Vec<Label> {
        if self.area.height() >= TWO_LINES
            && let Some(lines) = self.key_above_value(&caption, 0.0)
        {
            return lines.into();
        }
        [self.content(caption, Point::default(), self.content_size(), self.room())].into()
    }

    /// Breaks a content into two lines around `y`, such as `colour` and `=red`; `None` if it fits into one line, or if
    /// its value does not.
    fn key_above_value(&self, caption: &Caption<'_>, y: f64) -> Option<[Label; 2]> {
        let small = self.small();
        if small.width(&caption.text) <= self.room() {
            return None;
        }
        let (key, value) = caption.two_lines(|text| self.sheet.view.say(text))?;
        if small.width(&value) > self.room() {
            return None;
        }

        let key = small.fit(key, self.room());
        let half = small.height() / 2.0;
        Some([
            Label::new("cmd-key", point(0.0, y - half), key, small, self.ink()),
            Label::new("cmd", point(0.0, y + half), value, small, self.ink()),
        ])
    }

    /// Returns the number of the term in large digits, for the square entries of the whiteboard.
    fn large_term(&self) -> Label {
        let small = self.small();
        let digits = self.at.term.0.to_string();
        // The digits take about half of the height. Of a narrow entry, only a nearly square part counts.
        let usable_height = self.area.height().min(self.grid.width * 1.3);
        let size = bounded(usable_height * 0.52, small.size, 28.0);
        let large = Font { size, is_bold: size > small.size && self.grid.width > 20.0 };
        let font = self.fitted(large, &digits);
        Label::new("num", Point::default(), font.fit(digits, self.grid.width), font, self.ink())
    }

    /// Returns `term 3` in the smallest font, or `t3` or `3` if that does not fit.
    fn small_term(&self) -> Label {
        // Without a line for the legend, nothing says that a bare 1 is a term, and not a value.
        let Sheet { view, seating, .. } = self.sheet;
        let is_unexplained = view.has_key && seating.legend_y.is_none() && !seating.is_compact;
        let words = match term_words(self.sheet, self.at.term, self.room()) {
            Some(words) => words,
            None if is_unexplained || hides_values(self.sheet, self.grid) => self.short_term(self.room()),
            None => self.number(),
        };
        Label::new("num", Point::default(), words, self.small(), self.ink())
    }

    fn content_above_term(&self, caption: Caption<'_>) -> Vec<Label> {
        let height = self.area.height();
        let line = self.small().height();
        let term = term_words(self.sheet, self.at.term, self.room()).unwrap_or_else(|| self.short_term(self.room()));
        if height >= THREE_LINES
            && let Some([key, value]) = self.key_above_value(&caption, -line / 2.0)
        {
            return [key, value, Label::new("num", point(0.0, line), term, self.small(), self.ink())].into();
        }

        let offset = line_offset(height);
        let content = self.content(caption, point(0.0, -offset), self.content_size(), self.room());
        let is_large = self.sheet.view.is_slide && height >= 42.0;
        let font = if is_large { self.fitted(Font::bold(16.0), &term) } else { self.small() };
        [content, Label::new("num", point(0.0, offset + 0.5), term, font, self.ink())].into()
    }

    fn content_size(&self) -> f64 {
        let view = self.sheet.view;
        let largest = if view.is_slide || view.is_whiteboard { 18.0 } else { CONTENT_SIZE };
        bounded(self.area.height() * CONTENT_SIZE_PER_HEIGHT, 14.0, largest)
    }

    fn one_line(&self, caption: Caption<'_>) -> Vec<Label> {
        let small = self.small();
        let term = self.short_term(self.room() / 2.0);
        let term_width = small.width(&term) + BEFORE_TERM;
        let content = self.content(caption, point(-term_width / 2.0, 0.0), small.size, self.room() - term_width);
        if content.words.is_empty() {
            return [self.small_term()].into();
        }

        [content, Label::new("num", point(self.room() / 2.0, 0.0), term, small, self.ink()).anchored(Anchor::End)]
            .into()
    }

    fn content(&self, caption: Caption<'_>, at: Point, size: f64, room: f64) -> Label {
        content(self.sheet, caption, at, Font { size, is_bold: self.is_lit }, room, self.ink())
    }

    /// Returns `t3`, or only the number if that does not fit into a width.
    fn short_term(&self, room: f64) -> String {
        let words = (self.sheet.view.translate)(text::short_term(self.at.term));
        if self.small().width(&words) <= room { words } else { self.number() }
    }

    fn number(&self) -> String {
        self.small().fit(self.at.term.0.to_string(), self.grid.width)
    }

    /// Returns the largest font up to this one in which words fit.
    fn fitted(&self, largest: Font, words: &str) -> Font {
        let font = largest.shrunk(words, self.room(), self.small().size);
        if font.width(words) <= self.room() { font } else { self.small() }
    }

    fn room(&self) -> f64 {
        self.grid.width - PADDING
    }

    fn small(&self) -> Font {
        Font::regular(self.sheet.view.smallest())
    }

    /// Returns the term whose colour the entry has. It differs from its own only in a chapter that hides terms.
    fn shown_term(&self) -> Term {
        self.sheet.moment.parts.term_of_entry(self.at.term)
    }

    fn ink(&self) -> Colour {
        if self.is_lit && self.state == EntryState::Committed { Colour::On } else { Colour::of_term(self.shown_term()) }
    }
}

/// Returns the distance from the middle of an entry to each of its two lines: a fifth of its height, but at least half
/// a line, so that they do not overlap.
pub fn line_offset(height: f64) -> f64 {
    bounded(height * 0.2, 8.2, 10.5)
}

/// Returns true if the entries at an index have room for a content, at least in its short form.
pub fn shows_whole(sheet: &Sheet<'_>, grid: &Grid, index: Index, caption: Caption<'_>) -> bool {
    let font = Font::regular(sheet.view.smallest());
    let has_term = sheet.moment.parts.has(RaftPart::EntryTerms) && !grid.drops_terms;
    let is_beside_term = has_term && grid.height < TWO_LINES && !grid.has_term_above(index.0);
    let room = grid.width - PADDING - if is_beside_term { font.width("t1") + BEFORE_TERM } else { 0.0 };
    grid.shows_content() && content_width(font, &sheet.view.say_within(caption, font, room)) <= room
}

/// Returns true if entries have values that narrow columns leave out. A bare term would then pass for such a value,
/// except in the game and on the whiteboard, which are about terms.
pub fn hides_values(sheet: &Sheet<'_>, grid: &Grid) -> bool {
    let view = sheet.view;
    let keeps_numbers = grid.has_bare_terms || view.is_board || view.is_whiteboard || view.is_exam;
    !keeps_numbers && !grid.shows_content()
}

/// Returns `term 3` if it fits into a width.
pub fn term_words(sheet: &Sheet<'_>, term: Term, room: f64) -> Option<String> {
    let words = (room >= MIN_WIDTH_FOR_TERM_WORDS).then(|| sheet.view.say(text::term(term)))?;
    (Font::regular(sheet.view.smallest()).width(&words) <= room).then_some(words)
}

/// Returns the content of an entry, as large and as bold as its room allows.
pub fn content(sheet: &Sheet<'_>, caption: Caption<'_>, at: Point, largest: Font, room: f64, ink: Colour) -> Label {
    let is_bold = largest.is_bold && caption.text != text::NO_OP;
    let words = sheet.view.say_within(caption, Font::regular(sheet.view.smallest()), room);
    let mut font = Font { is_bold, ..largest }.shrunk(&words, room - 4.0, sheet.view.smallest());
    font.is_bold &= font.width(&words) <= room;

    let least_width = content_width(font, &words);
    if least_width <= room && font.width(&words) > room {
        return Label { condensed_width: Some(least_width), ..Label::new("cmd", at, words, font, ink) };
    }
    Label::new("cmd", at, font.fit_pair(words, room), font, ink)
}
