//! The coordinates of a sequence diagram, its lines, and the room that its words have taken.

use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_sim_engine::world::network::Place;

use super::{AxisPosition, Sequence};
use crate::arrow_labels::FONT;
use crate::geometry::{Point, Rect, path, point};
use crate::lettering::Font;
use crate::marks::{Anchor, Colour, Label, Mark, Pen, Shape};
use crate::parts::name_among;
use crate::view::View;

/// The font of the lines' names, and the width beyond which one is cut.
const NAME_FONT: Font = Font::bold(13.0);
const MAX_NAME_WIDTH: f64 = 84.0;

/// The free space at both ends of the lines.
const MARGIN: f64 = 10.0;

/// The height of the words above the first line, and of those under the last one.
pub const WORDS_HEIGHT: f64 = 22.0;

/// The height of the axis with its times.
const AXIS_HEIGHT: f64 = 22.0;

/// The greatest distance between two lines.
const MAX_LINE_DISTANCE: f64 = 90.0;

/// The share of the width to which the part before the focus shrinks.
const SHARE_BEFORE_FOCUS: f64 = 0.18;

/// The width beyond which the usual flight of a message does not grow.
const MAX_FLIGHT_WIDTH: f64 = 110.0;

/// The opacity of the past.
pub const PAST_OPACITY: f64 = 0.2;

/// A diagram that is being drawn.
pub struct Sheet<'a> {
    pub content: &'a Sequence,
    pub view: &'a View<'a>,
    /// The area from the first line to the last one.
    pub lines: Rect,
    pub line_distance: f64,
    /// The horizontal position at which the focus begins.
    focus_x: f64,
    /// The pixels per unit of the axis in the focus.
    scale: f64,
    /// The areas that are no place for further words.
    pub taken: Vec<Rect>,
    /// The words for the states.
    pub words: Vec<Mark>,
}

impl<'a> Sheet<'a> {
    pub fn new(content: &'a Sequence, view: &'a View<'a>) -> Sheet<'a> {
        let axis_height = if content.ticks.is_empty() { 0.0 } else { AXIS_HEIGHT };
        let gaps = content.lines.len().saturating_sub(1) as f64;
        let free_height = (view.height - axis_height - 2.0 * WORDS_HEIGHT).max(gaps);
        let line_distance = (free_height / gaps.max(1.0)).min(MAX_LINE_DISTANCE);
        let top = WORDS_HEIGHT + (free_height - gaps * line_distance) / 2.0;

        let name_widths = content.lines.iter().map(|line| NAME_FONT.width(&line_name(*line, &content.lines, view)));
        let left = name_widths.fold(0.0, f64::max) + MARGIN;
        let lines = Rect::new(left, top, (view.width - MARGIN).max(left + 1.0), top + gaps * line_distance);

        // The focus takes its share of the width, and the part before it gets the rest, but never a larger scale.
        let before = content.focus.start.since(content.start).0 as f64;
        let length = content.focus.end.since(content.focus.start).0.max(1) as f64;
        let max_scale = content.flight.map_or(f64::MAX, |flight| MAX_FLIGHT_WIDTH / flight.0.max(1) as f64);
        let even_scale = lines.width() / (before + length);
        let scale = (lines.width() * (1.0 - SHARE_BEFORE_FOCUS) / length).max(even_scale).min(max_scale);
        let focus_x = left + (lines.width() - length * scale).min(before * scale);

        Sheet { content, view, lines, line_distance, focus_x, scale, taken: Vec::new(), words: Vec::new() }
    }

    /// Returns the horizontal position of a place on the axis, which can lie beyond both ends of the lines.
    pub fn x(&self, at: AxisPosition) -> f64 {
        let Sequence { start, focus, .. } = self.content;
        let from_focus = at.0 as f64 - focus.start.0 as f64;
        if from_focus >= 0.0 || focus.start <= *start {
            return self.focus_x + from_focus * self.scale;
        }
        self.focus_x + from_focus * (self.focus_x - self.lines.left) / focus.start.since(*start).0 as f64
    }

    /// Returns the vertical position of the line of a server or client, if it has one.
    pub fn y(&self, line: Place) -> Option<f64> {
        let row = self.content.lines.iter().position(|other| *other == line)?;
        Some(self.lines.top + row as f64 * self.line_distance)
    }

    /// Returns the left and the right end of a stretch, as far as it is visible at present.
    pub fn span(&self, from: AxisPosition, to: Option<AxisPosition>) -> Option<(f64, f64)> {
        let Sequence { start, now, .. } = *self.content;
        let from = from.max(start);
        let to = to.unwrap_or(now).min(now);
        (from < to).then(|| (self.x(from), self.x(to).min(self.lines.right)))
    }

    /// Returns the area in which words can stand.
    pub fn bounds(&self) -> Rect {
        let Rect { left, top, bottom, .. } = self.lines;
        Rect::new(left - 2.0, top - WORDS_HEIGHT, self.view.width, bottom + WORDS_HEIGHT)
    }

    /// Draws the lines with their names, and keeps words away from them. A vertical line is the present moment.
    pub fn draw_lines(&mut self) -> Vec<Mark> {
        let now_x = self.x(self.content.now).min(self.lines.right);
        let now = path(&[("M", now_x), (" ", self.lines.top), ("V", self.lines.bottom + WORDS_HEIGHT)], "");
        let mut marks = Vec::from([Shape::path(now).lined(Pen::new(Colour::Edge, 1.0).pale(true)).into()]);

        for &line in &self.content.lines {
            let y = self.y(line).unwrap_or_default();
            let name = line_name(line, &self.content.lines, self.view);
            let name = Label::new("lane-name", point(2.0, y), name, NAME_FONT, Colour::Ink);
            marks.push(level(self.lines.left, self.lines.right, y, Pen::new(Colour::Line, 1.4)));
            marks.push(name.anchored(Anchor::Start).into());
            self.taken.push(Rect::new(0.0, y - 3.0, self.view.width, y + 3.0));
        }
        marks
    }

    /// Returns true if words have room in an area.
    pub fn is_free(&self, area: Rect) -> bool {
        self.bounds().contains(area) && !self.taken.iter().any(|other| other.overlaps(area))
    }

    pub fn write(&mut self, area: Rect, words: String, colour: Colour) {
        self.taken.push(Rect { left: area.left - 4.0, right: area.right + 4.0, ..area });
        let start = point(area.left, area.centre().y);
        self.words.push(Label::new("label", start, words, FONT, colour).anchored(Anchor::Start).into());
    }
}

/// Returns the area of words that begin at a point.
pub fn area_from(start: Point, words: &str) -> Rect {
    let width = FONT.width(words);
    Rect::around(start.plus(width / 2.0, 0.0), width, FONT.size + 1.0)
}

/// Returns a horizontal line.
pub fn level(left: f64, right: f64, y: f64, pen: Pen) -> Mark {
    Shape::path(path(&[("M", left), (" ", y), ("H", right)], "")).lined(pen).into()
}

/// Returns a red cross, the sign of a loss or a crash.
pub fn cross(at: Point) -> Mark {
    let lines = path(&[("M", at.x - 3.5), (" ", at.y - 3.5)], "l7 7m0 -7l-7 7");
    Shape::path(lines).lined(Pen::new(Colour::Fault, 2.0)).into()
}

fn line_name(line: Place, all: &[Place], view: &View<'_>) -> String {
    let mut others = all.iter().filter(|other| **other != line).map(|other| view.say(*other));
    name_among(view.say(line), &mut others, NAME_FONT, MAX_NAME_WIDTH).unwrap_or_else(|| line.to_string())
}
