//! Points, rectangles and curves, and their numbers as text. One unit is one CSS pixel.

mod curve;

use alloc::string::String;

pub use curve::Curve;

/// A position. `y` grows downwards.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct Point {
    /// The distance from the left edge.
    pub x: f64,
    /// The distance from the upper edge.
    pub y: f64,
}

/// Creates a point.
pub const fn point(x: f64, y: f64) -> Point {
    Point { x, y }
}

impl Point {
    /// Returns the point moved by these distances.
    #[must_use]
    pub fn plus(self, x: f64, y: f64) -> Point {
        point(self.x + x, self.y + y)
    }

    /// Returns the point at a share of the way to another one.
    #[must_use]
    pub fn towards(self, other: Point, share: f64) -> Point {
        point(mix(self.x, other.x, share), mix(self.y, other.y, share))
    }

    /// Returns the distance to another point.
    pub fn distance(self, other: Point) -> f64 {
        let (x, y) = (self.x - other.x, self.y - other.y);
        libm::sqrt(x * x + y * y)
    }

    /// Returns the direction to another point, with the length 1.
    pub(crate) fn heading(self, other: Point) -> Point {
        let length = self.distance(other).max(0.001);
        point((other.x - self.x) / length, (other.y - self.y) / length)
    }

    /// Returns the distance to the line segment between two points.
    pub fn off(self, from: Point, to: Point) -> f64 {
        let (dx, dy) = (to.x - from.x, to.y - from.y);
        let squared_length = (dx * dx + dy * dy).max(f64::MIN_POSITIVE);

        // The projection onto the line, as a share of the segment.
        let share = ((self.x - from.x) * dx + (self.y - from.y) * dy) / squared_length;
        self.distance(from.towards(to, bounded(share, 0.0, 1.0)))
    }
}

/// Returns the number at a share of the way from one number to another.
pub(crate) fn mix(from: f64, to: f64, share: f64) -> f64 {
    from + (to - from) * share
}

/// Returns the nearest number between two limits, and `low` if they cross. `f64::clamp` would panic there, and its
/// message would bring the formatting of floats into the page's first download.
pub fn bounded(number: f64, low: f64, high: f64) -> f64 {
    number.min(high).max(low)
}

/// A rectangle.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub struct Rect {
    /// Its left edge.
    pub left: f64,
    /// Its upper edge.
    pub top: f64,
    /// Its right edge.
    pub right: f64,
    /// Its lower edge.
    pub bottom: f64,
}

impl Rect {
    /// Creates a rectangle from its edges.
    pub const fn new(left: f64, top: f64, right: f64, bottom: f64) -> Rect {
        Rect { left, top, right, bottom }
    }

    /// Creates a rectangle from its centre and its size.
    pub fn around(centre: Point, width: f64, height: f64) -> Rect {
        Rect::new(centre.x - width / 2.0, centre.y - height / 2.0, centre.x + width / 2.0, centre.y + height / 2.0)
    }

    /// Returns its width.
    pub fn width(self) -> f64 {
        self.right - self.left
    }

    /// Returns its height.
    pub fn height(self) -> f64 {
        self.bottom - self.top
    }

    /// Returns its centre.
    pub fn centre(self) -> Point {
        point(self.left, self.top).towards(point(self.right, self.bottom), 0.5)
    }

    /// Returns the rectangle moved by the coordinates of a point.
    #[must_use]
    pub fn moved(self, by: Point) -> Rect {
        Rect::new(self.left + by.x, self.top + by.y, self.right + by.x, self.bottom + by.y)
    }

    /// Returns the rectangle with a margin on all sides.
    #[must_use]
    pub fn grown(self, margin: f64) -> Rect {
        Rect::new(self.left - margin, self.top - margin, self.right + margin, self.bottom + margin)
    }

    /// Returns true if the rectangles share an area.
    pub fn overlaps(self, other: Rect) -> bool {
        self.left < other.right && other.left < self.right && self.top < other.bottom && other.top < self.bottom
    }

    /// Returns true if the other rectangle is inside this one.
    pub fn contains(self, other: Rect) -> bool {
        self.left <= other.left && other.right <= self.right && self.top <= other.top && other.bottom <= self.bottom
    }
}

/// Adds steps to an SVG path, each a command and a number: `[("M", 1.0), (" ", 2.0)]` and `"z"` add `M1.0 2.0z`.
pub fn draw(path: &mut String, steps: &[(&str, f64)], end: &str) {
    for (command, number) in steps {
        path.push_str(command);
        write(path, *number);
    }
    path.push_str(end);
}

/// Returns the path of these steps.
pub fn path(steps: &[(&str, f64)], end: &str) -> String {
    let mut path = String::new();
    draw(&mut path, steps, end);
    path
}

/// Adds a circle to a path, as two arcs.
pub fn circle(path: &mut String, at: Point, r: f64) {
    draw(path, &[("M", at.x - r), (" ", at.y), ("a", r), (" ", r), (" 0 1 0 ", 2.0 * r)], " 0");
    draw(path, &[("a", r), (" ", r), (" 0 1 0 ", -2.0 * r)], " 0z");
}

/// Returns a number with one decimal place.
pub fn tenths(number: f64) -> String {
    path(&[("", number)], "")
}

/// Returns the value of a `transform` that moves to a point.
pub fn translate(to: Point) -> String {
    path(&[("translate(", to.x), (" ", to.y)], ")")
}

/// Writes a number with one decimal place. The formatter of `core` for `f64` is slow, and has 20 KB of code.
fn write(text: &mut String, number: f64) {
    const DECIMAL_POINT: usize = 10;

    let tenths = (number.abs() * 10.0 + 0.5) as u32;
    if number < 0.0 && tenths > 0 {
        text.push('-');
    }

    let mut digits = *b"          .0";
    digits[DECIMAL_POINT + 1] += (tenths % 10) as u8;

    // The whole part is written from the right, and has at least one digit.
    let mut whole = tenths / 10;
    let mut first = DECIMAL_POINT;
    loop {
        first -= 1;
        digits[first] = b'0' + (whole % 10) as u8;
        whole /= 10;
        if whole == 0 {
            break;
        }
    }

    text.push_str(core::str::from_utf8(&digits[first..]).expect("digits are ASCII"));
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_number_has_one_decimal_place() {
        for (number, text) in [(0.0, "0.0"), (-0.04, "0.0"), (-0.06, "-0.1"), (9.96, "10.0"), (1234.56, "1234.6")] {
            assert_eq!(tenths(number), text);
        }
    }
}
