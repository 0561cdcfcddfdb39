//! One entry of a log. It is dashed while it is only stored, and filled once its server knows that it is committed.

use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::{Entry, Position, Term};
use raft_sim_scenario::text::Text;

use super::Sheet;
use super::columns::Grid;
use crate::caption::Caption;
use crate::geometry::{Point, Rect, bounded, path, point};
use crate::lettering::Font;
use crate::marks::{Anchor, Colour, EntryState, Group, Label, Mark, Pen, Shape, Subject};
use crate::mentions::Mention;
use crate::moment::{RaftPart, Replaced};
use crate::text;

/// Returns the shape of an entry. A pale entry keeps its kind of line, so it is no third state.
pub fn plate(area: Rect, colour: u8, state: EntryState, is_lit: bool) -> Shape {
    let (strong, tint) = (Colour::Term(colour), Colour::Tint(colour));
    let is_large = area.height() >= 40.0;
    let plate = Shape::plate(area.grown(-0.75), (area.height().min(area.width()) / 5.0).min(8.0)).named("face");
    // In the narrowest columns, a strong line would look like a part of the number.
    let is_narrow = area.width() < 14.0 && area.height() > 14.0;
    let width = match () {
        () if is_narrow => 0.9,
        () if is_lit && is_large => 2.0,
        () => 1.3,
    };
    let pen = Pen::new(strong, width).pale(!is_lit || is_narrow);
    match state {
        EntryState::Committed => plate.filled(if is_lit { strong } else { tint }).lined(pen),
        EntryState::Stored if is_large => plate.filled(Colour::Card).lined(pen.dashed(4.0, 5.0)),
        EntryState::Stored => plate.filled(Colour::Card).lined(pen.dashed(2.5, 3.5)),
        EntryState::Unsaved => plate.filled(Colour::Card).lined(pen.dashed(0.1, 5.0)),
        EntryState::InSnapshot => plate.filled(Colour::Tint(0)).lined(Pen::new(Colour::Edge, 1.0)),
    }
}

/// Returns an entry at a position. `caption` is its content, if the columns show that.
pub fn entry(
    sheet: &Sheet<'_>,
    grid: &Grid,
    at: Position,
    caption: Caption<'_>,
    state: EntryState,
    is_lit: bool,
) -> Group {
    let (parts, shown_term) = (sheet.moment.parts, sheet.moment.parts.term_of_entry(at.term));
    let ink = match (is_lit, state) {
        (true, EntryState::Committed) => Colour::On,
        (false, _) if !sheet.mentions.is_empty() => Colour::Soft,
        _ => Colour::of(shown_term),
    };
    let area = Rect::around(Point::default(), grid.width, grid.height);
    let mut marks = Vec::with_capacity(3);
    marks.push(plate(area, crate::marks::hue(shown_term), state, is_lit).into());
    let (room, small) = (grid.width - if grid.step < 52.0 { 2.0 } else { 5.0 }, Font::regular(sheet.view.smallest()));
    let number = |room| small.fit(at.term.0.to_string(), room);
    let abbreviation = || (sheet.view.translate)(text::short_term(at.term));
    let short_term =
        |room| Some(abbreviation()).filter(|words| small.width(words) <= room).unwrap_or_else(|| number(room));
    let is_bare = caption.text.is_empty() && grid.shows_content() && sheet.moment.caption.is_none();
    // A value that the sentence names must be found, so it takes even the margins of a low entry.
    let is_squeezed_in = grid.height < 34.0
        && sheet.mentions.iter().any(|it| matches!(it, Mention::Value(_)) && it.names_entry(at, &caption.text))
        && small.width(&caption.text) + small.width(&abbreviation()) + 5.0 <= grid.width;
    let room = if is_squeezed_in && !grid.shows_content() { grid.width - 3.0 } else { room };
    if !parts.has(RaftPart::EntryTerms) {
        marks.push(content(sheet, caption, Point::default(), 19.0, room, ink, is_lit).into());
    } else if sheet.view.is_whiteboard && !grid.shows_content() || is_bare {
        let (digits, size) =
            (at.term.0.to_string(), bounded(grid.height.min(grid.width * 1.3) * 0.52, small.size, 28.0));
        let font =
            Font { size, is_bold: size > small.size && grid.width > 20.0 }.shrunk(&digits, room - 4.0, small.size);
        let font = if font.width(&digits) <= room { font } else { small };
        let ink = if sheet.view.is_slide && ink == Colour::Soft { Colour::of(shown_term) } else { ink };
        marks.push(Label::new("num", Point::default(), font.fit(digits, grid.width), font, ink).into());
    } else if !(grid.shows_content() || is_squeezed_in) || caption.text.is_empty() {
        // Where the key has no room to explain it, a bare 1 reads as the value of x=1.
        let is_unexplained = sheet.view.has_key && sheet.seating.key.is_none();
        let prefixed = || is_unexplained.then(abbreviation).filter(|words| small.width(words) + 4.0 <= room);
        let term = term_words(sheet, at.term, room).or_else(prefixed).unwrap_or_else(|| number(grid.width));
        marks.push(Label::new("num", Point::default(), term, small, ink).into());
    } else if grid.height >= 34.0 {
        let largest = if caption.text == text::NO_OP { 15.0 } else { bounded(grid.height * 0.37, 14.0, 19.0) };
        let apart = bounded(grid.height * 0.2, 8.2, 10.5);
        marks.push(content(sheet, caption, point(0.0, -apart), largest, room, ink, is_lit).into());
        let term = term_words(sheet, at.term, grid.width - 4.0).unwrap_or_else(|| short_term(grid.width));
        let is_large = sheet.view.is_slide && grid.height >= 42.0;
        let font = if is_large { Font::bold(16.0).shrunk(&term, room, small.size) } else { small };
        let font = if font.width(&term) <= room { font } else { small };
        let ink = if sheet.view.is_slide && ink == Colour::Soft { Colour::of(shown_term) } else { ink };
        marks.push(Label::new("num", point(0.0, apart + 0.5), term, font, ink).into());
    } else {
        let (margin, gap) = (if grid.step > 64.0 { 2.0 } else { 0.0 }, if is_squeezed_in { 2.0 } else { 5.0 });
        let term = Label::new("num", point(room / 2.0 - margin, 0.0), short_term(room / 2.0), small, ink)
            .anchored(Anchor::End);
        let beside = small.width(&term.words) + margin + gap;
        marks.push(content(sheet, caption, point(-beside / 2.0, 0.0), small.size, room - beside, ink, true).into());
        marks.push(term.into());
    }
    Group::new(Subject::Entry(at, state), point(grid.middle(at.index.0), 0.0), marks)
}

/// Returns `term 3` if it fits into a width.
pub fn term_words(sheet: &Sheet<'_>, term: Term, room: f64) -> Option<String> {
    let words = (room >= 36.0).then(|| sheet.view.say(text::term(term)))?;
    (Font::regular(sheet.view.smallest()).width(&words) <= room).then_some(words)
}

/// Returns the content of an entry, as large and as bold as its room allows.
fn content(
    sheet: &Sheet<'_>,
    caption: Caption<'_>,
    at: Point,
    size: f64,
    room: f64,
    ink: Colour,
    is_lit: bool,
) -> Label {
    let is_bold = is_lit && caption.text != text::NO_OP;
    let words = sheet.view.say_within(caption, Font::regular(sheet.view.smallest()), room);
    let mut font = Font { size, is_bold }.shrunk(&words, room - 4.0, sheet.view.smallest());
    font.is_bold &= font.width(&words) <= room;
    Label::new("cmd", at, font.fit_pair(words, room), font, ink)
}

/// Returns an entry that falls out of its log, struck out. `left` is the end of this log.
pub fn replaced(sheet: &Sheet<'_>, grid: &Grid, replaced: &Replaced<'_>, left: f64) -> Option<Mark> {
    let (pitch, small) = (sheet.seating.pitch, Font::regular(sheet.view.smallest()));
    let width = (grid.right - left - 4.0).min(grid.width.max(84.0));
    if width < small.width(&replaced.at.term.0.to_string()) + 4.0 {
        return None;
    }
    let (room, area) = (width - 4.0, Rect::around(Point::default(), width, grid.height));
    let plate = Shape::plate(area, 6.0).named("face").filled(Colour::FaultTint).lined(Pen::new(Colour::Fault, 1.5));
    let word = sheet.view.say(text::replaced(replaced.count));
    let has_word = grid.height >= 34.0 && small.width(&word) <= room;
    let y = if has_word { -bounded(grid.height * 0.2, 8.2, 10.5) } else { 0.0 };
    let entry = replaced.payload.map(|payload| Entry { term: replaced.at.term, payload: payload.clone() });
    let caption = entry
        .as_ref()
        .map(|entry| Caption::of_entry(sheet.moment, entry))
        .filter(|caption| !caption.text.is_empty() && room >= 32.0);
    let term = term_words(sheet, replaced.at.term, room).map_or(replaced.at.term.into(), Text::verbatim);
    let caption = caption.unwrap_or(Caption::plain(term));
    let size = if has_word { bounded(grid.height * 0.37, 14.0, 19.0) } else { small.size };
    let content = content(sheet, caption, point(0.0, y), size, room, Colour::Fault, true);
    let struck = content.area().grown(2.0);
    let stroke = Shape::path(path(&[("M", struck.left), (" ", y), ("H", struck.right)], ""));
    let mut marks = Vec::from([plate.into(), content.into(), stroke.lined(Pen::new(Colour::Fault, 1.2)).into()]);
    if has_word {
        marks.push(Label::new("", point(0.0, 0.5 - y), word, small, Colour::Fault).into());
    }
    // It falls as far as the next row allows.
    let (depth, turn) = (bounded((pitch - grid.height) / 2.0 - 4.0, 0.0, 14.0), bounded(pitch / 8.0 - 2.0, 0.0, 9.0));
    let at = point(left + 3.0 + width / 2.0, depth * replaced.fallen);
    let group = Group::new(Subject::Replaced(replaced.at), at, marks);
    Some(Group { turn: turn * (0.4 + 0.6 * replaced.fallen), ..group }.into())
}
