//! The shape of a message. A request is filled, and a reply is hollow.

use alloc::string::String;
use alloc::vec::Vec;

use super::queue::Queue;
use super::{LARGE_WORDS, words};
use crate::geometry::{Point, Rect, draw, point};
use crate::lettering::Font;
use crate::marks::{Colour, Label, Mark, Pen, Shape};
use crate::motion::Form;
use crate::parts::glyphs::{Glyph, NO, YES};
use crate::parts::{Line, Sheet};
use crate::text;

/// The diameter of a message without words.
pub const DOT: f64 = 10.0;

/// The diameter of a reply that has only its tick or cross.
const SIGN: f64 = 18.0;

/// The font size below which words cannot be read, so that a token which has shrunk further is drawn as a dot.
const SMALLEST_WORDS: f64 = 9.0;

/// A message, or a queue of them.
pub struct Token {
    pub form: Form,
    pub size: Point,
    /// Its words and signs, from its left edge.
    content: Vec<Mark>,
    colour: Colour,
    is_hollow: bool,
}

impl Token {
    /// Returns the token of a queue in a form. [`Form::Sign`] becomes a dot if the message has no tick or cross.
    pub fn of(sheet: &Sheet<'_>, queue: &Queue<'_>, form: Form) -> Token {
        let message = queue.first();
        let colour = queue.colour();
        let is_hollow = message.is_reply();
        let dot = Token { form: Form::Dot, size: point(DOT, DOT), content: Vec::new(), colour, is_hollow };

        // A stale read gets no tick.
        let is_stale = sheet.view.has_facts && message.read.is_some_and(|read| read.is_stale);
        let answer = if is_stale { None } else { message.agrees.map(|agrees| if agrees { YES } else { NO }) };

        match (form, answer) {
            (Form::Dot, _) | (Form::Sign, None) => dot,
            (Form::Sign, Some(answer)) => {
                let content = Vec::from([answer.lined(point(SIGN / 2.0, 0.0), dot.ink(), 1.8)]);
                Token { form, size: point(SIGN, SIGN), content, ..dot }
            }
            (Form::Named | Form::Short | Form::Brief, _) => dot.with_words(sheet, queue, form, answer),
        }
    }

    /// Widens a dot to a pill with a tick or cross and the words of a form.
    fn with_words(self, sheet: &Sheet<'_>, queue: &Queue<'_>, form: Form, answer: Option<Glyph>) -> Token {
        let ink = self.ink();
        let is_large = sheet.seating.word_size >= LARGE_WORDS && sheet.seating.is_on_ring && form != Form::Brief;
        let font = Font::bold(if is_large { 14.0 } else { sheet.view.smallest() });
        let padding = if is_large { 8.0 } else { 5.0 };

        let mut line = Line { width: padding, ..Line::default() };
        if let Some(answer) = answer {
            let at = line.make_room(0.0, 10.0);
            line.marks.push(answer.lined(at, ink, 2.0));
        }
        for (name, words) in texts(sheet, queue, form, font) {
            let gap = if line.marks.is_empty() { 0.0 } else { 4.0 };
            // A text is centred, so that a narrow font leaves equal margins.
            let at = line.make_room(gap, font.width(&words));
            line.marks.push(Label::new(name, at, words, font, ink).into());
        }

        let height = if is_large { 26.0 } else { 22.0 };
        Token { form, size: point(line.width + padding, height), content: line.marks, ..self }
    }

    /// Returns the token for equal messages on neighbouring lines: a reply keeps only its sign beside their number.
    pub fn of_several(sheet: &Sheet<'_>, queue: &Queue<'_>, count: usize) -> Token {
        let mut token = Token::of(sheet, queue, if queue.first().agrees.is_some() { Form::Sign } else { Form::Brief });
        let font = Font::bold(sheet.view.smallest());
        let words = text::times(count);
        let width = font.width(&words);

        let at = point(token.size.x - 1.0 + width / 2.0, 0.0);
        token.content.push(Label::new("merged", at, words, font, token.ink()).into());
        token.size.x += width + 4.0;
        token
    }

    fn ink(&self) -> Colour {
        if self.is_hollow { self.colour } else { Colour::On }
    }

    /// Returns the least scale at which its words can be read; 0 if it has none.
    pub fn least_readable_scale(&self) -> f64 {
        let mut least = 0.0;
        for mark in &self.content {
            if let Mark::Label(label) = mark {
                least = f64::max(least, SMALLEST_WORDS / label.font.size);
            }
        }
        least
    }

    /// Returns the area that it covers at a scale.
    pub fn area(&self, centre: Point, scale: f64) -> Rect {
        Rect::around(centre, self.size.x * scale, self.size.y * scale)
    }

    /// Returns its marks, which start at its left edge.
    pub fn into_marks(self) -> Vec<Mark> {
        let size = self.size;
        let face = Shape::plate(Rect::new(0.0, -size.y / 2.0, size.x, size.y / 2.0), size.y / 2.0).named("face");
        let (fill, rim) = if self.is_hollow { (Colour::Card, self.colour) } else { (self.colour, Colour::Card) };
        let mut marks = self.content;
        marks.insert(0, face.filled(fill).lined(Pen::new(rim, 1.6)).into());
        marks
    }
}

/// Returns the texts of a token from the left, each with the name of its kind.
fn texts(sheet: &Sheet<'_>, queue: &Queue<'_>, form: Form, font: Font) -> Vec<(&'static str, String)> {
    let mut texts = Vec::new();
    let kind = words::kind(sheet, queue, form);
    if !kind.is_empty() {
        texts.push(("kind", font.fit(sheet.view.say(kind), 150.0)));
    }
    // The size of a large entry replaces its index, because the two would read as one number.
    match words::size(queue.first()) {
        Some(size) => texts.push(("size", size)),
        None => texts.extend(words::load(sheet, queue, form, font).map(|load| ("cmd", load))),
    }
    if queue.messages.len() > 1 {
        texts.push(("queued", text::times(queue.messages.len())));
    }
    texts
}

/// Returns the dashed line around a held message.
pub fn held_sign(area: Rect, colour: Colour) -> Mark {
    let pen = Pen::new(colour, 1.4).dashed(2.5, 3.5);
    Shape::plate(area.grown(2.5), area.height() / 2.0 + 2.5).named("held").lined(pen).into()
}

/// Messages without words. Those of one colour share a path, so a thousand of them need only a few elements.
pub struct Dots {
    diameter: f64,
    /// The paths, by colour and by whether their dots are hollow.
    paths: Vec<((Colour, bool), String)>,
}

impl Dots {
    pub fn new(diameter: f64) -> Dots {
        Dots { diameter, paths: Vec::new() }
    }

    /// Returns the marks of a single dot.
    pub fn one(at: Point, colour: Colour, is_hollow: bool) -> Vec<Mark> {
        let mut dots = Dots::new(DOT);
        dots.add(at, colour, is_hollow);
        dots.into_marks()
    }

    pub fn add(&mut self, at: Point, colour: Colour, is_hollow: bool) {
        // A dot is a very short line with round ends, so the width of the pen is its diameter.
        draw(path_for(&mut self.paths, (colour, is_hollow)), &[("M", at.x), (" ", at.y)], "h.01");
    }

    pub fn into_marks(self) -> Vec<Mark> {
        let mut marks = Vec::new();
        for ((colour, is_hollow), path) in self.paths {
            let inside = Pen::new(Colour::Card, (self.diameter - 4.0).max(4.0));
            let hole = is_hollow.then(|| Shape::path(path.clone()).named("hollow").lined(inside));
            marks.push(Shape::path(path).named("token").lined(Pen::new(colour, self.diameter)).into());
            marks.extend(hole.map(Mark::from));
        }
        marks
    }
}

/// Returns the path that collects all shapes of a style, and starts it if there is none.
pub fn path_for<Style: PartialEq>(paths: &mut Vec<(Style, String)>, style: Style) -> &mut String {
    let known = paths.iter().position(|(own, _)| *own == style);
    let index = known.unwrap_or(paths.len());
    if known.is_none() {
        paths.push((style, String::new()));
    }
    &mut paths[index].1
}
