//! The line that a message follows.

use alloc::string::String;

use super::{Point, draw};

/// The greatest number of points: a client's line has up to four corners.
const MAX_POINTS: usize = 6;

const CORNER_RADIUS: f64 = 10.0;

/// A line of straight segments, which is drawn with round corners. A *share* is a fraction of its length: 0 is its
/// start, and 1 its end.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct Curve {
    points: [Point; MAX_POINTS],
    segment_count: usize,
}

impl Curve {
    /// Creates the line through up to six points.
    pub(crate) fn through(points: &[Point]) -> Curve {
        let mut curve = Curve { points: [points[0]; MAX_POINTS], segment_count: 0 };
        for point in &points[1..] {
            curve.extend_to(*point);
        }
        curve
    }

    /// Adds a segment, unless it would be too short to have a direction. Panics beyond [`MAX_POINTS`].
    pub(crate) fn extend_to(&mut self, point: Point) {
        let end = self.end();
        if (end.x - point.x).abs() + (end.y - point.y).abs() > 0.1 {
            self.segment_count += 1;
            self.points[self.segment_count] = point;
        }
    }

    fn points(&self) -> &[Point] {
        &self.points[..=self.segment_count]
    }

    fn segments(&self) -> impl Iterator<Item = (Point, Point)> {
        self.points().windows(2).map(|ends| (ends[0], ends[1]))
    }

    pub(crate) fn is_straight(&self) -> bool {
        self.segment_count <= 1
    }

    pub(crate) fn end(&self) -> Point {
        self.points[self.segment_count]
    }

    /// Returns the start of the last segment.
    pub(crate) fn last_corner(&self) -> Point {
        self.points[self.segment_count.saturating_sub(1)]
    }

    /// Returns the length, which is never 0, so that one can divide by it.
    pub(crate) fn length(&self) -> f64 {
        self.segments().map(|(from, to)| from.distance(to)).sum::<f64>().max(0.1)
    }

    pub(crate) fn reversed(mut self) -> Curve {
        self.points[..=self.segment_count].reverse();
        self
    }

    /// Returns the point at a share of the curve.
    pub fn at(self, share: f64) -> Point {
        if self.is_straight() {
            return self.points[0].towards(self.end(), share);
        }
        self.until(share).end()
    }

    /// Returns the direction at a share of the curve, with the length 1.
    pub(crate) fn heading_at(&self, share: f64) -> Point {
        let part = if self.is_straight() { *self } else { self.until(share.max(0.01)) };
        part.last_corner().heading(part.end())
    }

    /// Returns the part before a share.
    pub(crate) fn until(&self, share: f64) -> Curve {
        let mut part = Curve::through(&self.points[..1]);
        let mut remaining = share * self.length();

        for (from, to) in self.segments() {
            let length = from.distance(to);
            if remaining <= length {
                part.extend_to(from.towards(to, remaining.max(0.0) / length));
                break;
            }
            part.extend_to(to);
            remaining -= length;
        }
        part
    }

    /// Returns the part after a share.
    pub(crate) fn after(&self, share: f64) -> Curve {
        self.reversed().until(1.0 - share).reversed()
    }

    /// Returns the curve moved by a distance to the right of its direction.
    pub(crate) fn beside(mut self, distance: f64) -> Curve {
        let heading = self.points[0].heading(self.end());
        for point in &mut self.points {
            *point = point.plus(-heading.y * distance, heading.x * distance);
        }
        self
    }

    /// Returns the share at which the curve first crosses a height.
    pub(crate) fn share_at_height(&self, y: f64) -> Option<f64> {
        let mut passed = 0.0;
        for (from, to) in self.segments() {
            let length = from.distance(to);
            if (from.y < y) != (to.y < y) {
                return Some((passed + length * (y - from.y) / (to.y - from.y)) / self.length());
            }
            passed += length;
        }
        None
    }

    /// Returns the distance of a point from the curve.
    pub fn distance(self, from: Point) -> f64 {
        self.segments().map(|(start, end)| from.off(start, end)).fold(f64::MAX, f64::min)
    }

    /// Adds the curve to a path.
    pub fn trace(self, path: &mut String) {
        let mut add = |command, at: Point| draw(path, &[(command, at.x), (" ", at.y)], "");

        add("M", self.points[0]);
        for around in self.points().windows(3) {
            // A quadratic curve rounds the corner, and takes at most half of each segment.
            let corner = around[1];
            let near_corner = |other| corner.towards(other, (CORNER_RADIUS / corner.distance(other)).min(0.5));
            add("L", near_corner(around[0]));
            add("Q", corner);
            add(" ", near_corner(around[2]));
        }
        add("L", self.end());
    }

    /// Adds a triangular arrowhead at the end of the curve to a path.
    pub(crate) fn trace_tip(&self, path: &mut String) {
        let end = self.end();
        let back = end.heading(self.last_corner());
        // A barb is 8 px behind the tip, and `side` px beside the line.
        let barb = |side: f64| end.plus(8.0 * back.x - side * back.y, 8.0 * back.y + side * back.x);
        let (left, right) = (barb(4.0), barb(-4.0));

        draw(path, &[("M", left.x), (" ", left.y), ("L", end.x), (" ", end.y), (" ", right.x), (" ", right.y)], "z");
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::geometry::point;

    #[test]
    fn a_curve_is_cut_where_it_crosses_a_height() {
        let down = Curve::through(&[point(80.0, 0.0), point(0.0, 0.0), point(0.0, 200.0), point(80.0, 200.0)]);
        for curve in [down, down.reversed()] {
            let share = curve.share_at_height(60.0).expect("it crosses");
            assert!(curve.until(share).end().distance(point(0.0, 60.0)) < 0.01);
            assert!(curve.after(share).at(0.0).distance(point(0.0, 60.0)) < 0.01);
            assert_eq!(curve.share_at_height(201.0), None);
        }
    }
}
