//! The marks of a picture, as a reader sees them.

use raft_sim_picture::geometry::{Point, Rect, point};
use raft_sim_picture::marks::{Colour, Group, Mark, Outline, Shape, Subject};
use raft_sim_picture::{Layer, Picture};

/// Returns all groups, each with the origin of its marks.
pub fn groups(picture: &Picture) -> Vec<(&Group, Point)> {
    let mut all = Vec::new();
    picture.visit(&mut |mark, origin, _| {
        if let Mark::Group(group) = mark {
            all.push((group, origin.plus(group.at.x, group.at.y)));
        }
    });
    all
}

/// Returns the words of the texts of a kind in a group.
pub fn texts<'p>(group: &'p Group, name: &str) -> Vec<&'p str> {
    let words = |mark: &'p Mark| match mark {
        Mark::Label(label) if label.name == name => Some(label.words.as_str()),
        _ => None,
    };
    group.marks.iter().filter_map(words).collect()
}

/// Returns the words of the first text of a kind in a group.
pub fn text<'p>(group: &'p Group, name: &str) -> Option<&'p str> {
    texts(group, name).first().copied()
}

/// Returns the words above the line that stands for the term of the entries at a position.
pub fn term_above(picture: &Picture, x: f64) -> Option<&str> {
    let Mark::Group(facts) = &picture.marks[Layer::Facts as usize] else { panic!("a layer is a group") };
    let terms = facts.marks.iter().find_map(|mark| match mark {
        Mark::Group(group) if group.subject == Subject::Part("terms") => Some(group),
        _ => None,
    })?;
    let spans_x = |line: &Shape| {
        let (start, end) = path(line).split_once('H').unwrap();
        (number(&start[1..])..number(end)).contains(&x)
    };
    shapes(terms).zip(texts(terms, "run-term")).find(|(line, _)| spans_x(line)).map(|(_, words)| words)
}

/// Returns the term of an entry as a reader without colours finds it: in the entry, or else above its column.
pub fn term_of_entry<'p>(picture: &'p Picture, entry: &'p Group) -> Option<&'p str> {
    text(entry, "num").or_else(|| term_above(picture, entry.at.x))
}

pub fn shapes(group: &Group) -> impl Iterator<Item = &Shape> {
    group.marks.iter().filter_map(|mark| if let Mark::Shape(shape) = mark { Some(shape) } else { None })
}

pub fn face(group: &Group) -> &Shape {
    shapes(group).find(|shape| shape.name == "face").unwrap()
}

pub fn area(shape: &Shape) -> Rect {
    let Outline::Box(area, _) = shape.outline else { panic!("{shape:?} is no box") };
    area
}

pub fn path(shape: &Shape) -> &str {
    if let Outline::Path(path) = &shape.outline { path } else { "" }
}

/// Returns the number at the start of a text.
pub fn number(text: &str) -> f64 {
    text[..text.find(|letter: char| !"-.0123456789".contains(letter)).unwrap_or(text.len())].parse().unwrap()
}

/// Returns the points at which the pieces of a path start.
pub fn starts(path: &str) -> impl Iterator<Item = Point> {
    path.split('M').skip(1).map(|piece| point(number(piece), number(piece.split_once(' ').unwrap().1)))
}

/// Returns the centre and radius of each message without words.
pub fn tokens(groups: &[(&Group, Point)]) -> Vec<(Point, f64)> {
    let all = groups.iter().flat_map(|(group, _)| shapes(group)).filter(|shape| shape.name == "token");
    let all = all.filter(|shape| shape.pen.unwrap().colour != Colour::Soft);
    all.flat_map(|shape| starts(path(shape)).map(|at| (at, shape.pen.unwrap().width / 2.0))).collect()
}

/// A row of pips.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Pips {
    pub filled: usize,
    /// The number before the stroke, or all without a stroke.
    pub needed: usize,
    pub all: usize,
}

pub fn pips(group: &Group) -> Vec<Pips> {
    let shapes: Vec<&Shape> = shapes(group).collect();
    let row = |n: usize| {
        let all = || starts(path(shapes[n])).chain(starts(path(shapes[n + 1])));
        let stroke =
            shapes.get(n + 2).filter(|it| it.fill.is_none() && it.pen.is_some_and(|pen| pen.colour == Colour::Ink));
        let stroke = stroke.and_then(|it| starts(path(it)).next()).map_or(f64::MAX, |at| at.x);
        let needed = all().filter(|at| at.x < stroke).count();
        Pips { filled: starts(path(shapes[n])).count(), needed, all: all().count() }
    };
    (0..shapes.len()).filter(|n| shapes[*n].name == "pips").map(row).collect()
}

/// Returns true if the shown words stand for a text, or for the short form of an entry with this text.
pub fn abbreviates(shown: &str, whole: &str) -> bool {
    let short = match whole.split(' ').collect::<Vec<_>>()[..] {
        ["old", "+", "new"] => "joint".into(),
        // The tests of entries compare the server in "+S4" with the change.
        [_, "voter" | "voters", ..] if shown.starts_with("+S") || shown.starts_with("−S") => return true,
        [_, "voter" | "voters", ..] if shown.starts_with("↑S") || shown.ends_with("votes") => return true,
        [_, "voter" | "voters", ..] => "config".into(),
        ["append", key, value] => format!("{key}+{value}"),
        ["read", key] => format!("get {key}"),
        ["cas", key, _, _] => format!("cas {key}"),
        ["delete", key] => format!("del {key}"),
        ["expire", key] => format!("exp {key}"),
        _ => whole.into(),
    };
    let is_value = |(key, value): (&str, &str)| key.len() >= 3 && shown.strip_prefix('=').unwrap_or(shown) == value;
    whole.split_once('=').is_some_and(is_value) || elides(shown, whole) || elides(shown, &short)
}

/// Returns true if the shown words are a text, in which each `…` stands for some letters.
fn elides(shown: &str, whole: &str) -> bool {
    let Some((start, rest)) = shown.split_once('…') else { return shown == whole };
    let Some(left) = whole.strip_prefix(start) else { return false };
    left.char_indices().map(|(at, letter)| at + letter.len_utf8()).any(|at| elides(rest, &left[at..]))
}
