//! The arrows between the boxes, and their words.
//!
//! Arrows towards the leader and loops arch above the boxes, and arrows back hang under them, each on a *level* of its
//! own. The words of an arrow stand outside it. With little room, only the lit arrow has words.

use alloc::string::String;
use alloc::vec::Vec;

use raft_core::ServerId;

use super::Role::{self, Candidate, Follower, Leader, PreCandidate};
use super::arch::Arch;
use super::layout::MIN_FONT_SIZE;
use super::{Cause, Roles, text};
use crate::geometry::{Rect, bounded, mix, point};
use crate::lettering::{ARIAL_WIDTH_RATIO, Font, wrapped};
use crate::marks::{Colour, Group, Label, Mark, Pen, Shape};
use crate::view::View;

/// The free space between an arrow and its words.
const GAP: f64 = 3.0;

/// The free space between the words of two arrows.
const WORDS_GAP: f64 = 10.0;

/// The most lines of words on an arrow.
const MAX_LINES: usize = 3;

/// The width that the words of a loop need.
const MAX_LOOP_WORDS_WIDTH: f64 = 150.0;

/// The share of its width at each end of a lower arrow in which it is too shallow to pass the words of another.
const FLANK: f64 = 0.2;

/// The course of an arrow. Each end is a box with a share of its width.
#[derive(Clone, Copy)]
struct Route {
    from: (Role, f64),
    to: (Role, f64),
    /// 0 above the boxes, and from 1 on under them.
    level: usize,
}

const PLAIN: [Route; 5] = [
    Route { from: (Follower, 0.4), to: (Candidate, 0.12), level: 0 },
    Route { from: (Candidate, 0.4), to: (Candidate, 0.6), level: 0 },
    Route { from: (Candidate, 0.88), to: (Leader, 0.7), level: 0 },
    Route { from: (Candidate, 0.7), to: (Follower, 0.6), level: 1 },
    Route { from: (Leader, 0.7), to: (Follower, 0.12), level: 2 },
];

const WITH_PRE_VOTE: [Route; 8] = [
    Route { from: (Follower, 0.4), to: (PreCandidate, 0.12), level: 0 },
    Route { from: (PreCandidate, 0.4), to: (PreCandidate, 0.6), level: 0 },
    Route { from: (PreCandidate, 0.88), to: (Candidate, 0.4), level: 0 },
    Route { from: (Candidate, 0.6), to: (Leader, 0.7), level: 0 },
    Route { from: (PreCandidate, 0.4), to: (Follower, 0.6), level: 1 },
    Route { from: (Candidate, 0.4), to: (PreCandidate, 0.6), level: 1 },
    Route { from: (Candidate, 0.9), to: (Follower, 0.25), level: 2 },
    Route { from: (Leader, 0.8), to: (Follower, 0.06), level: 3 },
];

/// The arrows that have words.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Worded {
    All,
    Lit,
    None,
}

/// An arrow with its horizontal positions.
struct Arrow {
    from: Role,
    to: Role,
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
    worded: Worded,
    /// The height of an arch above the boxes, and of the first one under them.
    rise: f64,
    line_height: f64,
}

impl Arrows {
    /// Creates the arrows between a row of boxes, with room for their words. The heights of the boxes do not matter.
    pub fn between(row: &[(Role, Rect)], roles: &Roles<'_>, view: &View<'_>, rise: f64) -> Arrows {
        let course = Course { row, routes: routes(roles) };
        let arrow = |route: &Route| {
            let mut arrow = Arrow {
                from: route.from.0,
                to: route.to.0,
                level: route.level,
                tail_x: course.x(route.from),
                tip_x: course.x(route.to),
                room: if route.level == 0 { course.room_above(route) } else { course.room_below(route) },
                line_count: 0,
            };
            arrow.line_count = arrow.needed_lines(roles, view);
            arrow
        };

        let all = course.routes.iter().map(arrow).collect();
        Arrows { all, worded: Worded::All, rise, line_height: view.smallest() + 3.0 }
    }

    /// Returns true if all arrows keep their words. Otherwise, at most the lit one does, and has the whole width of the
    /// row.
    pub fn keep_words_if(&mut self, has_room: bool, roles: &Roles<'_>, (left, right): (f64, f64)) -> bool {
        if has_room && roles.names_causes && self.all.iter().all(|arrow| arrow.line_count <= MAX_LINES) {
            return true;
        }

        // A remark means that no arrow is lit.
        self.worded = if roles.names_causes && roles.remark.is_none() { Worded::Lit } else { Worded::None };
        for arrow in &mut self.all {
            arrow.line_count = usize::from(self.worded == Worded::Lit && arrow.is_lit(roles));
            if arrow.level == 0 {
                arrow.room = (left, right);
            }
        }
        false
    }

    // Both heights are the same whichever arrow is lit, so that the boxes stay in place.
    pub fn height_above(&self) -> f64 {
        let words = if self.worded == Worded::Lit { self.line_height } else { self.height_of_words(0) };
        self.rise + GAP + words
    }

    pub fn height_below(&self) -> f64 {
        let last = self.all.iter().map(|arrow| arrow.level).max().unwrap_or(0);
        match self.worded {
            Worded::Lit => last as f64 * self.rise + GAP + self.line_height,
            Worded::All | Worded::None => self.depth(last) + GAP + self.height_of_words(last),
        }
    }

    fn height_of_words(&self, level: usize) -> f64 {
        let line_counts = self.all.iter().filter(|arrow| arrow.level == level).map(|arrow| arrow.line_count);
        line_counts.max().unwrap_or(0) as f64 * self.line_height
    }

    /// Returns the distance of a level's apex from the lower edge of the boxes. An arrow keeps further from the words
    /// of the previous level than their own arrow does.
    fn depth(&self, level: usize) -> f64 {
        level as f64 * self.rise + (1..level).map(|inner| self.height_of_words(inner)).sum::<f64>()
    }

    /// Returns the line from one role to another, if there is one. `boxes` is the area of the row of boxes.
    pub fn arch_between(&self, from: Role, to: Role, boxes: Rect) -> Option<Arch> {
        Some(self.arch(self.all.iter().find(|arrow| (arrow.from, arrow.to) == (from, to))?, boxes))
    }

    fn arch(&self, arrow: &Arrow, boxes: Rect) -> Arch {
        let (end_y, apex_y) = match arrow.level {
            0 => (boxes.top - 1.0, boxes.top - self.rise),
            level => (boxes.bottom + 1.0, boxes.bottom + self.depth(level)),
        };
        Arch { tail: point(arrow.tail_x, end_y), tip: point(arrow.tip_x, end_y), apex_y }
    }

    /// Draws the arrows, and lights that of the latest transition in a colour.
    pub fn draw(&self, boxes: Rect, roles: &Roles<'_>, view: &View<'_>, lit_colour: Colour) -> Vec<Mark> {
        let draw = |arrow: &Arrow| {
            let is_lit = arrow.is_lit(roles);
            let pen = if is_lit { Pen::new(lit_colour, 3.0) } else { Pen::new(Colour::Edge, 1.5) };
            let arch = self.arch(arrow, boxes);
            let mut marks: Vec<Mark> = Vec::from([
                Shape::path(arch.line()).named("way").lined(pen).into(),
                Shape::path(arch.head()).filled(pen.colour).lined(Pen { width: pen.width - 1.0, ..pen }).into(),
            ]);

            if arrow.line_count > 0 {
                let font = Font { size: view.smallest(), is_bold: is_lit };
                let words = if is_lit { arrow.lit_words(roles, view) } else { arrow.usual_words(roles, view) };
                let colour = if is_lit { lit_colour } else { Colour::Soft };
                marks.extend(self.labels(arrow, arch.apex_y, &words, font, colour));
            }
            Group::part(if is_lit { "transition lit" } else { "transition" }, marks).into()
        };
        self.all.iter().map(draw).collect()
    }

    /// Returns the lines of an arrow's words, outside its apex and as near to it as their room allows.
    fn labels(&self, arrow: &Arrow, apex_y: f64, words: &str, mut font: Font, colour: Colour) -> Vec<Mark> {
        let mut lines = arrow.lines(words, font);
        if lines.len() > arrow.line_count {
            lines = Vec::from([words]);
            font = font.shrunk(words, arrow.room.1 - arrow.room.0, MIN_FONT_SIZE);
        }

        let half_width = lines.iter().map(|line| font.width(line)).fold(0.0, f64::max) / 2.0;
        let x = bounded(arrow.tail_x.midpoint(arrow.tip_x), arrow.room.0 + half_width, arrow.room.1 - half_width);
        let top = if arrow.level == 0 { apex_y - GAP - lines.len() as f64 * self.line_height } else { apex_y + GAP };

        let label = |(n, line): (usize, &&str)| {
            let at = point(x, top + (n as f64 + 0.5) * self.line_height);
            Label::new("cause", at, (*line).into(), font, colour).into()
        };
        lines.iter().enumerate().map(label).collect()
    }
}

impl Arrow {
    fn is_lit(&self, roles: &Roles<'_>) -> bool {
        roles.latest.is_some_and(|latest| (latest.from, latest.to) == (self.from, self.to))
    }

    fn usual_words(&self, roles: &Roles<'_>, view: &View<'_>) -> String {
        view.say(text::usual_causes(self.from, self.to, roles.has_check_quorum))
    }

    /// Returns the number of lines for its usual words, and for those that name the usual number of servers.
    fn needed_lines(&self, roles: &Roles<'_>, view: &View<'_>) -> usize {
        let (cause, servers): (Cause, &[ServerId]) = match (self.from, self.to) {
            (_, Follower) => (Cause::HigherTerm, &[ServerId(1)]),
            (_, Leader) => (Cause::Votes, &[ServerId(1)]),
            (PreCandidate, Candidate) => (Cause::PreVotes, &[ServerId(1)]),
            _ => (Cause::Timeout, &[ServerId(1), ServerId(2)]),
        };
        let lit = self.lines(&view.say(text::event(servers, cause)), Font::bold(view.smallest())).len();
        lit.max(self.lines(&self.usual_words(roles, view), Font::regular(view.smallest())).len())
    }

    /// Returns the longest words for the latest transition that fit: with the servers' names, their number, or neither.
    fn lit_words(&self, roles: &Roles<'_>, view: &View<'_>) -> String {
        let Some(cause) = roles.latest.map(|latest| latest.cause) else { return String::new() };
        let servers = roles.latest_servers();

        let counted = (servers.len() > 1).then(|| text::counted_event(servers.len(), cause));
        let mut forms = [Some(text::event(&servers, cause)), counted].into_iter().flatten().map(|form| view.say(form));
        let fits = |words: &String| self.lines(words, Font::bold(view.smallest())).len() <= self.line_count;
        forms.find(fits).unwrap_or_else(|| view.say(text::cause(cause)))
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

/// The routes between a row of boxes, from which each arrow gets its ends and the room for its words.
struct Course<'a> {
    row: &'a [(Role, Rect)],
    routes: &'a [Route],
}

impl Course<'_> {
    fn area(&self, role: Role) -> Rect {
        self.row.iter().find(|(other, _)| *other == role).map(|(_, area)| *area).unwrap_or_default()
    }

    /// Returns the horizontal position of a route's end.
    fn x(&self, (role, share): (Role, f64)) -> f64 {
        let area = self.area(role);
        mix(area.left, area.right, share)
    }

    /// Returns the limits of the words of a box's loop, if it has one.
    fn loop_room(&self, role: Role) -> Option<(f64, f64)> {
        let area = self.area(role);
        let half_width = area.width().min(MAX_LOOP_WORDS_WIDTH) / 2.0;
        let has_loop = self.routes.iter().any(|route| route.from.0 == role && route.to.0 == role);
        has_loop.then_some((area.centre().x - half_width, area.centre().x + half_width))
    }

    /// The words of a loop come first, and two other arrows share the box between them.
    fn room_above(&self, route: &Route) -> (f64, f64) {
        let (from, to) = (route.from.0, route.to.0);
        let left = match self.loop_room(from) {
            Some(room) if from == to => return room,
            Some((_, loop_right)) => loop_right + WORDS_GAP,
            None if from == Follower => self.area(from).left,
            None => self.area(from).centre().x + WORDS_GAP / 2.0,
        };
        let right = match self.loop_room(to) {
            Some((loop_left, _)) => loop_left - WORDS_GAP,
            None if to == Leader => self.area(to).right,
            None => self.area(to).centre().x - WORDS_GAP / 2.0,
        };
        (left, right)
    }

    /// The words stay inside the next arch, and on their side of a neighbour.
    fn room_below(&self, route: &Route) -> (f64, f64) {
        let [left, right] = match self.routes.iter().find(|outer| outer.level > route.level) {
            Some(outer) => [FLANK, 1.0 - FLANK].map(|share| mix(self.x(outer.to), self.x(outer.from), share)),
            None => [self.area(Follower).left, self.area(Leader).right],
        };

        let is_neighbour = |other: &&Route| other.level == route.level && other.from.0 != route.from.0;
        match self.routes.iter().find(is_neighbour) {
            Some(other) if other.to.0 == route.from.0 => (left, self.x(route.from) + WORDS_GAP),
            Some(_) => (self.x(route.to), right),
            None => (left, right),
        }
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
