//! The arrows between the boxes, and the words on them.
//!
//! An arrow leaves its box, runs level, and enters the other box. Arrows towards the leader and loops run above the
//! boxes, and arrows back run under them, each on a *level* of its own. The words stand above the level part.

use alloc::string::String;
use alloc::vec::Vec;

use super::Role::{self, Candidate, Follower, Leader, PreCandidate};
use super::{Roles, text};
use crate::geometry::{Curve, Rect, bounded, mix, point};
use crate::lettering::{ARIAL_WIDTH_RATIO, Font, wrapped};
use crate::marks::{Colour, Group, Label, Mark, Pen, Shape};
use crate::view::View;

/// The free space between an arrow and a box, or its words.
const GAP: f64 = 3.0;

/// The width that the words of a loop need.
const MAX_LOOP_WORDS_WIDTH: f64 = 124.0;

/// The course of an arrow. Each end is a box with a share of its width.
#[derive(Clone, Copy)]
struct Route {
    from: (Role, f64),
    to: (Role, f64),
    /// 0 above the boxes, and from 1 on under them.
    level: usize,
}

const PLAIN: [Route; 5] = [
    Route { from: (Follower, 0.4), to: (Candidate, 0.14), level: 0 },
    Route { from: (Candidate, 0.38), to: (Candidate, 0.62), level: 0 },
    Route { from: (Candidate, 0.86), to: (Leader, 0.6), level: 0 },
    Route { from: (Candidate, 0.86), to: (Follower, 0.26), level: 1 },
    Route { from: (Leader, 0.6), to: (Follower, 0.12), level: 2 },
];

const WITH_PRE_VOTE: [Route; 8] = [
    Route { from: (Follower, 0.4), to: (PreCandidate, 0.14), level: 0 },
    Route { from: (PreCandidate, 0.38), to: (PreCandidate, 0.62), level: 0 },
    Route { from: (PreCandidate, 0.86), to: (Candidate, 0.4), level: 0 },
    Route { from: (Candidate, 0.6), to: (Leader, 0.7), level: 0 },
    Route { from: (PreCandidate, 0.45), to: (Follower, 0.32), level: 1 },
    Route { from: (Candidate, 0.7), to: (PreCandidate, 0.62), level: 1 },
    Route { from: (Candidate, 0.86), to: (Follower, 0.2), level: 2 },
    Route { from: (Leader, 0.7), to: (Follower, 0.08), level: 3 },
];

/// An arrow with its horizontal positions.
pub(super) struct Arrow {
    pub from: Role,
    pub to: Role,
    level: usize,
    tail_x: f64,
    tip_x: f64,
    /// The left and the right limit of its words.
    room: (f64, f64),
    /// The number of lines that its words may take.
    line_count: usize,
}

/// All arrows of a diagram.
pub(super) struct Arrows {
    all: Vec<Arrow>,
    /// The distance of an arrow without words from the boxes, or from the level before it.
    rise: f64,
    line_height: f64,
}

impl Arrows {
    /// Creates the arrows between a row of boxes, with room for their words. The heights of the boxes do not matter.
    pub fn between(row: &[(Role, Rect)], roles: &Roles<'_>, view: &View<'_>, rise: f64) -> Arrows {
        let routes = routes(roles);
        let area = |role| row.iter().find(|(other, _)| *other == role).map(|(_, area)| *area).unwrap_or_default();
        let x = |(role, share)| mix(area(role).left, area(role).right, share);
        let has_loop = |role| routes.iter().any(|route| route.from.0 == role && route.to.0 == role);
        let loop_room = |role| {
            let half_width = area(role).width().min(MAX_LOOP_WORDS_WIDTH) / 2.0;
            (area(role).centre().x - half_width, area(role).centre().x + half_width)
        };

        let arrow = |route: &Route| {
            let (from, to) = (route.from.0, route.to.0);
            let room = if route.level > 0 {
                (x(route.to) + 2.0 * GAP, x(route.from) - GAP)
            } else if from == to {
                loop_room(from)
            } else {
                // The words of a loop come first, and two other arrows share the box between them.
                let left = match from {
                    Follower => area(from).left,
                    _ if has_loop(from) => loop_room(from).1 + GAP,
                    _ => area(from).centre().x + GAP,
                };
                let right = match to {
                    Leader => area(to).right,
                    _ if has_loop(to) => loop_room(to).0 - GAP,
                    _ => area(to).centre().x - GAP,
                };
                (left, right)
            };

            let mut arrow =
                Arrow { from, to, level: route.level, tail_x: x(route.from), tip_x: x(route.to), room, line_count: 0 };
            // Only above the boxes does a lit arrow repeat its usual words, which are then bold.
            let font = Font { size: view.smallest(), is_bold: route.level == 0 };
            arrow.line_count = arrow.lines(&arrow.usual_words(roles, view), font).len();
            arrow
        };
        Arrows { all: routes.iter().map(arrow).collect(), rise, line_height: view.smallest() + 3.0 }
    }

    /// Returns the greatest number of lines on an arrow.
    pub fn most_lines(&self) -> usize {
        self.all.iter().map(|arrow| arrow.line_count).max().unwrap_or(0)
    }

    /// Takes away the room for words.
    pub fn drop_words(&mut self) {
        for arrow in &mut self.all {
            arrow.line_count = 0;
        }
    }

    pub fn height_above(&self) -> f64 {
        self.rise + GAP + self.height_of_words(0)
    }

    pub fn height_below(&self) -> f64 {
        self.depth(self.all.iter().map(|arrow| arrow.level).max().unwrap_or(0)) + GAP
    }

    fn height_of_words(&self, level: usize) -> f64 {
        let line_counts = self.all.iter().filter(|arrow| arrow.level == level).map(|arrow| arrow.line_count);
        line_counts.max().unwrap_or(0) as f64 * self.line_height
    }

    /// Returns the distance of a level from the lower edge of the boxes.
    fn depth(&self, level: usize) -> f64 {
        (1..=level).map(|level| (self.height_of_words(level) + self.rise / 2.0).max(self.rise)).sum()
    }

    pub fn find(&self, from: Role, to: Role) -> Option<&Arrow> {
        self.all.iter().find(|arrow| (arrow.from, arrow.to) == (from, to))
    }

    /// Returns the line of an arrow. `boxes` is the area of the row of boxes.
    pub fn curve(&self, arrow: &Arrow, boxes: Rect) -> Curve {
        let (end_y, level_y) = match arrow.level {
            0 => (boxes.top - 1.0, boxes.top - self.rise),
            level => (boxes.bottom + 1.0, boxes.bottom + self.depth(level)),
        };
        let Arrow { tail_x, tip_x, .. } = *arrow;
        Curve::through(&[point(tail_x, end_y), point(tail_x, level_y), point(tip_x, level_y), point(tip_x, end_y)])
    }

    /// Draws the arrows, and lights that of the latest transition in a colour.
    pub fn draw(&self, boxes: Rect, roles: &Roles<'_>, view: &View<'_>, lit_colour: Colour) -> Vec<Mark> {
        let draw = |arrow: &Arrow| {
            let lit = roles.latest.filter(|latest| (latest.from, latest.to) == (arrow.from, arrow.to));
            let pen = if lit.is_some() { Pen::new(lit_colour, 3.0) } else { Pen::new(Colour::Edge, 1.5) };

            let curve = self.curve(arrow, boxes);
            let (mut line, mut tip) = (String::new(), String::new());
            curve.trace(&mut line);
            curve.trace_tip(&mut tip);
            let mut marks: Vec<Mark> = Vec::from([
                Shape::path(line).named("way").lined(pen).into(),
                Shape::path(tip).filled(pen.colour).lined(Pen { width: pen.width - 1.0, ..pen }).into(),
            ]);

            if arrow.line_count > 0 {
                let font = Font { size: view.smallest(), is_bold: lit.is_some() };
                let words = match lit {
                    Some(latest) => {
                        let with_name = view.say(text::event(latest));
                        let fits = arrow.lines(&with_name, font).len() <= arrow.line_count;
                        if fits { with_name } else { view.say(text::cause(latest.from, latest.cause)) }
                    }
                    None => arrow.usual_words(roles, view),
                };
                let colour = if lit.is_some() { lit_colour } else { Colour::Soft };
                marks.extend(self.labels(arrow, curve.at(0.5).y, &words, font, colour));
            }
            Group::part(if lit.is_some() { "transition lit" } else { "transition" }, marks).into()
        };
        self.all.iter().map(draw).collect()
    }

    /// Returns the lines of an arrow's words, above its level part and as near to its middle as their room allows.
    fn labels(&self, arrow: &Arrow, level_y: f64, words: &str, font: Font, colour: Colour) -> Vec<Mark> {
        let lines = arrow.lines(words, font);
        let half_width = lines.iter().map(|line| font.width(line)).fold(0.0, f64::max) / 2.0;
        let x = bounded(arrow.tail_x.midpoint(arrow.tip_x), arrow.room.0 + half_width, arrow.room.1 - half_width);
        let top = level_y - GAP - lines.len() as f64 * self.line_height;

        let label = |(n, line): (usize, &&str)| {
            let at = point(x, top + (n as f64 + 0.5) * self.line_height);
            Label::new("cause", at, (*line).into(), font, colour).into()
        };
        lines.iter().enumerate().map(label).collect()
    }
}

impl Arrow {
    fn usual_words(&self, roles: &Roles<'_>, view: &View<'_>) -> String {
        view.say(text::usual_causes(self.from, self.to, roles.has_check_quorum))
    }

    /// Breaks words into as few lines as its room allows, of similar lengths.
    fn lines<'w>(&self, words: &'w str, font: Font) -> Vec<&'w str> {
        let room = (self.room.1 - self.room.0) * ARIAL_WIDTH_RATIO;
        let longest = wrapped(words, font, room);
        let even_width = font.width(words) / longest.len() as f64 + 1.5 * font.size;
        let even = wrapped(words, font, even_width.min(room));
        if even.len() == longest.len() { even } else { longest }
    }
}

/// Chooses the arrows by the setting, unless only the others have the latest transition: a leadership transfer skips
/// the pre-vote, and a setting can change.
fn routes(roles: &Roles<'_>) -> &'static [Route] {
    let (usual, other): (&[Route], &[Route]) =
        if roles.has_pre_vote { (&WITH_PRE_VOTE, &PLAIN) } else { (&PLAIN, &WITH_PRE_VOTE) };
    let latest = roles.latest.map(|latest| (latest.from, latest.to));
    let has_latest = |routes: &[Route]| routes.iter().any(|route| Some((route.from.0, route.to.0)) == latest);
    if has_latest(other) && !has_latest(usual) { other } else { usual }
}
