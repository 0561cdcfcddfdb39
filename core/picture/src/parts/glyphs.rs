//! Small signs without letters, and *pips*: a row of circles, one for each voter, such as `●●○|○○` for 2 of 5.

use alloc::string::String;
use alloc::vec::Vec;

use raft_core::Tally;

use crate::geometry::{Point, Rect, circle, draw, path};
use crate::marks::{Colour, Mark, Pen, Shape};

/// A sign of about 12 px, as the steps of a path that starts at its centre.
#[derive(Clone, Copy)]
pub struct Glyph(&'static str);

pub const YES: Glyph = Glyph("m-4.5 .5l3 3l6-7");
pub const SMALL_YES: Glyph = Glyph("m-3.3 .4l2.2 2.2l4.4-5.2");
pub const NO: Glyph = Glyph("m-3.7-3.7l7.4 7.4m0-7.4l-7.4 7.4");
pub const BARRED: Glyph = Glyph("m-4.2 4.2a6 6 0 0 1 8.4-8.4a6 6 0 0 1-8.4 8.4l8.4-8.4");
pub const LARGE_NO: Glyph = Glyph("m-6-6l12 12m0-12l-12 12");
pub const ASK: Glyph = Glyph("m-3-2.6c0-3.6 6-3.6 6 0c0 2-3 2-3 4.2m0 3.4h.01");
pub const PAUSE: Glyph = Glyph("m-2.5-4v8m5-8v8");
pub const WAIT: Glyph = Glyph("m-4-5.5h8l-8 11h8z");
pub const MORE: Glyph = Glyph("m-2-4l4 4l-4 4");
pub const ELLIPSIS: Glyph = Glyph("m-4 0h.01m4 0h.01m4 0h.01");
pub const UPRIGHT_ELLIPSIS: Glyph = Glyph("m0-4v.01m0 4v.01m0 4v.01");
pub const NEXT: Glyph = Glyph("m-4-6l10 6l-10 6z");
pub const CLOCK: Glyph = Glyph("m0-3v3l2 1.5m-7.5-1.5a5.5 5.5 0 1 0 11 0a5.5 5.5 0 1 0-11 0");
pub const DISK: Glyph = Glyph("m-5.5-4a5.5 2.2 0 1 0 11 0a5.5 2.2 0 1 0-11 0v8a5.5 2.2 0 0 0 11 0v-8");
const CROWN: Glyph = Glyph("m-6 4.5v-8l3.3 3.2l2.7-4.7l2.7 4.7l3.3-3.2v8z");
pub const PERSON: Glyph = Glyph("m-7 8.5a7 7 0 0 1 14 0zm3.2-12.7a3.8 3.8 0 1 0 7.6 0a3.8 3.8 0 1 0-7.6 0z");

impl Glyph {
    fn shape(self, at: Point) -> Shape {
        Shape::path(path(&[("M", at.x), (" ", at.y)], self.0))
    }

    /// Returns the sign as a line.
    pub fn lined(self, at: Point, colour: Colour, width: f64) -> Mark {
        self.shape(at).lined(Pen::new(colour, width)).into()
    }

    /// Returns the sign as an area.
    pub fn filled(self, at: Point, colour: Colour) -> Mark {
        self.shape(at).filled(colour).into()
    }
}

/// Returns the crown of a leader. It is hollow while another server leads a higher term.
pub fn crown(at: Point, colour: Colour, is_hollow: bool) -> Mark {
    if is_hollow {
        CROWN.shape(at).named("hollow-crown").lined(Pen::new(colour, 1.2)).into()
    } else {
        CROWN.shape(at).named("crown").filled(colour).into()
    }
}

/// Adds the sign of a fault: a cross in a red disc.
pub fn add_fault(marks: &mut Vec<Mark>, at: Point) {
    let disc = Shape::plate(Rect::around(at, 18.0, 18.0), 9.0).named("fault");
    marks.push(disc.filled(Colour::Fault).lined(Pen::new(Colour::Card, 2.0)).into());
    marks.push(NO.lined(at, Colour::On, 1.8));
}

/// Adds the sign of a violation: a warning triangle. A cross would mean a cut link.
pub fn add_warning(marks: &mut Vec<Mark>, at: Point) {
    let triangle = Glyph("m0-10.5l11.5 19.5h-23z").shape(at).named("warning-sign");
    marks.push(triangle.filled(Colour::Fault).lined(Pen::new(Colour::Card, 1.5)).into());
    marks.push(Glyph("m0-3.5v5m0 3.7h.01").lined(at, Colour::On, 2.0));
}

/// The greatest number of voters that have pips.
pub const MAX_PIPS: usize = 7;

/// The gap for the stroke after the pips of a majority.
pub const MAJORITY_GAP: f64 = 4.0;

/// Returns the width of the pips of a count, if one pip has this width.
pub fn pips_width(count: Tally, step: f64) -> f64 {
    count.of as f64 * step + MAJORITY_GAP
}

/// Adds one pip for each voter around a centre: those that agree are filled, and a stroke follows the majority.
pub fn add_pips(marks: &mut Vec<Mark>, centre: Point, count: Tally, step: f64, colour: Colour) {
    add_votes(marks, centre, count, 0, step, colour);
}

/// Adds the same pips, with a cross in place of the last ones for each refusal.
pub fn add_votes(marks: &mut Vec<Mark>, centre: Point, count: Tally, refusals: usize, step: f64, colour: Colour) {
    let start = centre.plus(-pips_width(count, step) / 2.0, 0.0);
    let [mut filled, mut empty, mut crosses] = <[String; 3]>::default();
    let radius = step * 0.36;
    for n in 0..count.of {
        let gap = if n >= count.need { MAJORITY_GAP } else { 0.0 };
        let at = start.plus((n as f64 + 0.5) * step + gap, 0.0);
        if n < count.have {
            circle(&mut filled, at, radius);
        } else if n + refusals < count.of {
            circle(&mut empty, at, radius);
        } else {
            add_cross(&mut crosses, at, radius.min(3.7));
        }
    }

    marks.push(Shape::path(filled).named("pips").filled(colour).lined(Pen::new(colour, 1.2)).into());
    marks.push(Shape::path(empty).named("missing-pips").filled(Colour::Card).lined(Pen::new(Colour::Edge, 1.2)).into());
    if count.need < count.of {
        let top = start.plus(count.need as f64 * step + MAJORITY_GAP / 2.0, -step * 0.55);
        let stroke = path(&[("M", top.x), (" ", top.y), ("v", step * 1.1)], "");
        marks.push(Shape::path(stroke).lined(Pen::new(Colour::Ink, 1.0)).into());
    }
    if !crosses.is_empty() {
        marks.push(Shape::path(crosses).named("refusals").lined(Pen::new(Colour::Ink, (step * 0.2).min(1.7))).into());
    }
}

/// Adds a cross like [`NO`] to a path, which reaches `half` from its centre to each side.
fn add_cross(path: &mut String, at: Point, half: f64) {
    let size = 2.0 * half;
    draw(path, &[("M", at.x - half), (" ", at.y - half), ("l", size), (" ", size)], "");
    draw(path, &[("m0 ", -size), ("l", -size), (" ", size)], "");
}
