//! The shapes of messages. A request is filled and a reply is hollow. A capsule has words, and a token has only a sign.

use alloc::string::String;
use alloc::vec::Vec;

use raft_sim_scenario::MessageKind;
use raft_sim_scenario::text::Text;

use super::glyphs::{ASK, NO, YES};
use super::{Line, Sheet};
use crate::caption::Caption;
use crate::geometry::{Point, Rect, draw};
use crate::lettering::Font;
use crate::marks::{Colour, Label, Mark, Pen, Shape};
use crate::moment::{Load, MessageState, request_of};
use crate::text;

/// The greatest number of entries that a capsule shows one by one.
const LISTED: usize = 3;

/// The number of bytes from which an entry is large, so that its message is thick and shows its size.
const LARGE_ENTRY: usize = 10_000;

/// The amount that a capsule says, the most first.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Detail {
    /// Its name and its load.
    Name,
    /// Its load.
    Load,
    /// Its load in a few letters.
    Brief,
}

/// A message with words. Its marks start at its left edge, around the height 0.
pub struct Capsule {
    pub marks: Vec<Mark>,
    pub width: f64,
    pub height: f64,
}

impl Capsule {
    /// Returns the capsule of a message; `None` if it has no words at this detail.
    pub fn of(sheet: &Sheet<'_>, message: &MessageState<'_>, detail: Detail, colour: Colour) -> Option<Capsule> {
        // Several candidates fill the lane with their messages.
        let is_of_election = sheet.view.has_wide_lane && request_of(message.kind) == MessageKind::Vote;
        let is_large = sheet.seating.word_size >= 15.0 && detail != Detail::Brief && !is_of_election;
        let (height, size) =
            if is_large || large_size(message).is_some() { (32.0, 14.0) } else { (22.0, sheet.view.smallest()) };
        let (font, is_hollow) = (Font::bold(size), message.is_reply());
        let ink = if is_hollow { colour } else { Colour::On };
        let label =
            |name, words, room, colour| Label::new(name, Point::default(), font.fit_pair(words, room), font, colour);
        let mut line = Line::default();
        line.make_room(0.0, if detail == Detail::Brief { 3.0 } else { height / 5.0 });
        let start = line.width;
        if detail == Detail::Name {
            if let Some(agrees) = message.agrees {
                let at = line.make_room(2.0, 12.0);
                line.marks.push(if agrees { YES } else { NO }.lined(at, ink, 2.0));
            }
            let words = sheet.view.say(text::message(message, sheet.moment.parts));
            if !words.is_empty() {
                add_centred(&mut line, 4.0, label("kind", words, 150.0, ink));
            }
        }
        for (words, own) in load(sheet, message, detail) {
            match own.filter(|_| detail != Detail::Brief) {
                Some(own) => {
                    let label = label("cmd", sheet.view.say_within(words, font, 84.0), 84.0, own);
                    let (gap, wide) = (if line.width > start { 5.0 } else { 2.0 }, font.width(&label.words) + 10.0);
                    let chip = Rect::around(line.make_room(gap, wide), wide, if is_large { 22.0 } else { 17.0 });
                    line.marks.push(Shape::plate(chip, 4.0).filled(Colour::Card).into());
                    line.marks.push(Label { at: chip.centre(), ..label }.into());
                }
                None => {
                    // Indexes are never cut.
                    let is_value = own.is_some() || matches!(message.load, Load::Operation(_));
                    let room = if detail == Detail::Brief { 56.0 } else { 110.0 };
                    let words = sheet.view.say_within(words, font, room);
                    add_centred(&mut line, 3.0, label("cmd", words, if is_value { room } else { f64::MAX }, ink));
                }
            }
        }
        if let Some(bytes) = large_size(message) {
            add_centred(&mut line, 5.0, label("size", text::size(bytes), f64::MAX, ink));
        }
        if line.width == start {
            return None;
        }
        let width = line.width + start + 3.0;
        let plate = Shape::plate(Rect::new(0.0, -height / 2.0, width, height / 2.0), height / 2.0).named("face");
        let (fill, rim) = if is_hollow { (Colour::Card, colour) } else { (colour, Colour::Card) };
        line.marks.insert(0, plate.filled(fill).lined(Pen::new(rim, 2.0)).into());
        Some(Capsule { marks: line.marks, width, height })
    }
}

/// Returns the bytes of a message's entries, if one of them is large.
fn large_size(message: &MessageState<'_>) -> Option<usize> {
    let Load::Entries(_, entries) = message.load else { return None };
    let sizes = || entries.iter().map(|entry| entry.payload.len());
    sizes().any(|size| size >= LARGE_ENTRY).then(|| sizes().sum())
}

/// Adds a text by its middle, so that a narrow font leaves equal margins.
fn add_centred(line: &mut Line, gap: f64, label: Label) {
    let at = line.make_room(gap, label.font.width(&label.words));
    line.marks.push(Label { at, ..label }.into());
}

/// Returns the pieces of a message's load. An entry has the colour of its own term.
fn load<'a>(sheet: &Sheet<'_>, message: &MessageState<'a>, detail: Detail) -> Vec<(Caption<'a>, Option<Colour>)> {
    let parts = sheet.moment.parts;
    let one = |words| Vec::from([(Caption::plain(words), None)]);
    match message.load {
        Load::Nothing | Load::Entries(_, []) => Vec::new(),
        Load::Entries(first, entries) => {
            let (last, most) = (first.0 + entries.len() as u64 - 1, if detail == Detail::Brief { 1 } else { LISTED });
            let listed = entries.iter().take(most).map(|entry| {
                (Caption::of_entry(sheet.moment, entry), Some(Colour::of(parts.term_of_entry(entry.term))))
            });
            let listed: Vec<_> = listed.filter(|(caption, _)| !caption.text.is_empty()).collect();
            match detail {
                // The writes of a load differ only in their numbers.
                _ if sheet.moment.has_load && sheet.view.is_moving => one(Text::verbatim(text::range(first.0, last))),
                _ if listed.len() == entries.len() => listed,
                _ if first.0 == last => one(text::entry(last)),
                Detail::Load => one(text::entries(first.0, last)),
                _ => one(Text::verbatim(text::range(first.0, last))),
            }
        }
        Load::Range(first, last) => one(Text::verbatim(text::range(first.0, last.0))),
        Load::Snapshot(last) if detail == Detail::Load => one(text::snapshot(last)),
        Load::Snapshot(last) => one(Text::verbatim(text::range(1, last.0))),
        Load::Operation(operation) => Vec::from([(Caption::of_operation(operation), None)]),
    }
}

/// A message without words.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Token {
    /// A heartbeat.
    Dot,
    /// A reply without news.
    HollowDot,
    /// A request in a crowd.
    Speck,
    /// A reply in a crowd.
    HollowSpeck,
    /// A request for a vote.
    Ask,
    /// Another request.
    Parcel,
    Yes,
    No,
}

impl Token {
    pub fn of(message: &MessageState<'_>, is_crowd: bool) -> Token {
        match (message.is_reply(), message.agrees) {
            (true, Some(false)) => Token::No,
            (true, _) if is_crowd => Token::HollowSpeck,
            (true, Some(true)) if !message.is_routine => Token::Yes,
            (true, _) => Token::HollowDot,
            _ if is_crowd => Token::Speck,
            _ if message.is_routine => Token::Dot,
            _ if matches!(message.kind, MessageKind::Vote | MessageKind::PreVote) => Token::Ask,
            _ => Token::Parcel,
        }
    }

    pub fn diameter(self) -> f64 {
        match self {
            Token::Speck | Token::HollowSpeck => 6.5,
            Token::Dot | Token::HollowDot => 10.0,
            _ => 20.0,
        }
    }
}

/// All tokens of one kind and colour. They share their paths, so a thousand messages need only a few elements.
pub struct TokenPaths {
    pub token: Token,
    pub colour: Colour,
    /// A line without length for each token, whose round ends are a disc.
    discs: String,
    signs: String,
}

impl TokenPaths {
    pub fn new(token: Token, colour: Colour) -> TokenPaths {
        TokenPaths { token, colour, discs: String::new(), signs: String::new() }
    }

    /// Returns the marks of a single token.
    pub fn one(token: Token, at: Point, colour: Colour) -> Vec<Mark> {
        let (mut paths, mut marks) = (TokenPaths::new(token, colour), Vec::new());
        paths.add(at);
        paths.finish(&mut marks);
        marks
    }

    pub fn add(&mut self, at: Point) {
        draw(&mut self.discs, &[("M", at.x), (" ", at.y)], "h.01");
        match self.token {
            Token::Dot | Token::HollowDot | Token::Speck | Token::HollowSpeck => {}
            Token::Ask => ASK.trace(&mut self.signs, at),
            Token::Parcel => draw(&mut self.signs, &[("M", at.x - 3.5), (" ", at.y - 3.0)], "h7v6h-7z"),
            Token::Yes => YES.trace(&mut self.signs, at),
            Token::No => NO.trace(&mut self.signs, at),
        }
    }

    pub fn finish(self, marks: &mut Vec<Mark>) {
        let (diameter, is_hollow) =
            (self.token.diameter(), !matches!(self.token, Token::Dot | Token::Speck | Token::Ask | Token::Parcel));
        let inside =
            is_hollow.then(|| Shape::path(self.discs.clone()).lined(Pen::new(Colour::Card, (diameter - 4.0).max(4.0))));
        marks.push(Shape::path(self.discs).named("token").lined(Pen::new(self.colour, diameter)).into());
        marks.extend(inside.map(Mark::from));
        if !self.signs.is_empty() {
            let pen = Pen::new(if is_hollow { self.colour } else { Colour::On }, 1.9);
            marks.push(Shape::path(self.signs).lined(pen).into());
        }
    }
}
