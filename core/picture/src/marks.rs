//! The picture: a tree of groups, shapes and texts.

use alloc::string::String;
use alloc::vec::Vec;

use raft_core::{Index, Position, ServerId};
use raft_sim_engine::world::kv_store::ClientId;

pub use crate::colour::{Colour, TERM_COLOURS, hue};
use crate::geometry::{Point, Rect, point};
use crate::lettering::Font;
use crate::seating::Seating;

/// The picture of a moment.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Picture {
    /// Its size, and the positions of its servers and clients.
    pub seating: Seating,
    /// One group for each [`Layer`](crate::Layer), from the back to the front.
    pub marks: Vec<Mark>,
    /// The messages, each with its number and the area that it covers.
    pub messages: Vec<(u64, Rect)>,
    /// The indexes that have a column.
    pub columns: Columns,
    /// The areas of the remarks about refused votes, each with its voter.
    pub(crate) refusals: Vec<(ServerId, Rect)>,
    /// The areas that its messages had to avoid.
    pub(crate) obstacles: crate::obstacles::Obstacles,
    /// The places of its messages in flight, from which the next picture goes on.
    pub(crate) spots: Vec<crate::motion::Spot>,
}

/// The part of the logs that has one column for each index.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Columns {
    /// The first index with a column. Earlier entries are folded.
    pub first: u64,
    /// The number of columns that fit; 0 without logs.
    pub count: u64,
    /// The end of the longest log.
    pub last: u64,
    /// The one index before `first` that still has a column, between folded entries: the first conflict in a sandbox.
    pub kept: Option<u64>,
}

impl Columns {
    /// Returns the indexes that have a column.
    pub fn indexes(self) -> impl Iterator<Item = u64> + Clone {
        self.kept.into_iter().chain(self.first..self.first + self.count)
    }
}

impl Picture {
    /// Calls a function for each mark, with the origin of its coordinates and the groups around it.
    pub fn visit<'p>(&'p self, call: &mut dyn FnMut(&'p Mark, Point, &[Subject])) {
        visit(&self.marks, Point::default(), &mut Vec::new(), call);
    }

    /// Returns all texts with the areas that they cover at most.
    pub fn labels(&self) -> Vec<(&Label, Rect)> {
        let mut labels = Vec::new();
        self.visit(&mut |mark, origin, _| {
            if let Mark::Label(label) = mark
                && !label.words.is_empty()
            {
                labels.push((label, label.area().moved(origin)));
            }
        });
        labels
    }

    /// Returns the area of the entry in [`View::deciding`](crate::View::deciding).
    pub fn deciding_area(&self) -> Option<Rect> {
        let mut found = None;
        self.visit(&mut |mark, origin, _| {
            if let Mark::Shape(Shape { name: "deciding", outline: Outline::Box(area, _), .. }) = mark {
                found = Some(area.moved(origin));
            }
        });
        found
    }

    /// Returns the number of the message that is nearest to a point, within a distance from its edge.
    pub fn message_at(&self, at: Point, reach: f64) -> Option<u64> {
        let near = self.messages.iter().filter(|(_, area)| area.grown(reach).contains(Rect::around(at, 0.0, 0.0)));
        near.min_by_key(|(_, area)| area.centre().distance(at) as u32).map(|(id, _)| *id)
    }

    /// Returns the voter whose remark about a refused vote is at a point.
    pub fn refusal_at(&self, at: Point) -> Option<ServerId> {
        self.refusals.iter().find(|(_, area)| area.contains(Rect::around(at, 0.0, 0.0))).map(|(voter, _)| *voter)
    }
}

pub(crate) fn visit<'p>(
    marks: &'p [Mark],
    origin: Point,
    ancestors: &mut Vec<Subject>,
    call: &mut dyn FnMut(&'p Mark, Point, &[Subject]),
) {
    for mark in marks {
        call(mark, origin, ancestors);
        if let Mark::Group(group) = mark {
            ancestors.push(group.subject);
            visit(&group.marks, origin.plus(group.at.x, group.at.y), ancestors, call);
            ancestors.pop();
        }
    }
}

/// A part of the picture.
#[derive(Clone, PartialEq, Debug)]
pub enum Mark {
    /// Marks that belong together.
    Group(Group),
    /// A line or an area.
    Shape(Shape),
    /// A text.
    Label(Label),
}

/// Marks that belong together. Their coordinates start at the position of the group, so a thing that only moves keeps
/// its marks.
#[derive(Clone, PartialEq, Debug)]
pub struct Group {
    /// The thing that it shows.
    pub subject: Subject,
    /// Its position.
    pub at: Point,
    /// Its rotation in degrees, clockwise.
    pub turn: f64,
    /// The factor of its size, which is less than 1 only for a moving token.
    pub scale: f64,
    /// Its opacity, from 0 to 1.
    pub opacity: f64,
    /// Its marks, from the back to the front.
    pub marks: Vec<Mark>,
}

impl Group {
    /// Creates a group at a position.
    pub(crate) fn new(subject: Subject, at: Point, marks: Vec<Mark>) -> Group {
        Group { subject, at, turn: 0.0, scale: 1.0, opacity: 1.0, marks }
    }

    /// Creates a group that only holds marks together.
    pub(crate) fn part(name: &'static str, marks: Vec<Mark>) -> Group {
        Group::new(Subject::Part(name), Point::default(), marks)
    }
}

/// The thing that a group shows.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Subject {
    /// A part of the picture, by its name.
    Part(&'static str),
    /// A server with its role and term.
    Server(ServerId),
    /// A client.
    Client(ClientId),
    /// The log of a server.
    Log(ServerId),
    /// An entry of a log.
    Entry(Position, EntryState),
    /// An entry that was removed from a log a moment ago.
    Replaced(Position),
    /// A message with a text, by its number.
    Message(u64),
    /// The number of copies of an entry.
    Count(Position),
    /// The bracket under the entries that are committed in the cluster, with its last index.
    Committed(Index),
    /// The number of running voters in a group of a partition, with the first server of this group.
    Majority(ServerId),
}

/// The knowledge of a server about one of its entries.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum EntryState {
    /// The server knows that the entry is committed.
    Committed,
    /// The server knows that the entry is committed, but its own disk lacks it.
    CommittedInMemory,
    /// The entry is on disk.
    Stored,
    /// The entry is not on disk yet.
    Unsaved,
    /// The entry is the last one in the server's snapshot.
    InSnapshot,
}

/// A line or an area.
#[derive(Clone, PartialEq, Debug)]
pub struct Shape {
    /// The name of its kind, or nothing.
    pub name: &'static str,
    /// Its outline.
    pub outline: Outline,
    /// The colour inside.
    pub fill: Option<Colour>,
    /// The line along the outline.
    pub pen: Option<Pen>,
}

/// The outline of a shape.
#[derive(Clone, PartialEq, Debug)]
pub enum Outline {
    /// A rectangle, and the radius of its corners.
    Box(Rect, f64),
    /// A path of SVG.
    Path(String),
}

impl Shape {
    /// Creates a rectangle with round corners, without colours.
    pub(crate) fn plate(area: Rect, radius: f64) -> Shape {
        Shape { name: "", outline: Outline::Box(area, radius), fill: None, pen: None }
    }

    /// Creates a path without colours.
    pub(crate) fn path(path: String) -> Shape {
        Shape { name: "", outline: Outline::Path(path), fill: None, pen: None }
    }

    pub(crate) fn named(self, name: &'static str) -> Shape {
        Shape { name, ..self }
    }

    pub(crate) fn filled(self, colour: Colour) -> Shape {
        Shape { fill: Some(colour), ..self }
    }

    pub(crate) fn lined(self, pen: Pen) -> Shape {
        Shape { pen: Some(pen), ..self }
    }
}

/// The style of a line. Its ends and corners are round.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Pen {
    /// Its colour.
    pub colour: Colour,
    /// Its width.
    pub width: f64,
    /// The lengths of a dash and of a gap.
    pub dashes: Option<(f64, f64)>,
    /// True for a line that lets the ground shine through.
    pub is_pale: bool,
}

impl Pen {
    pub(crate) fn new(colour: Colour, width: f64) -> Pen {
        Pen { colour, width, dashes: None, is_pale: false }
    }

    pub(crate) fn dashed(self, dash: f64, gap: f64) -> Pen {
        Pen { dashes: Some((dash, gap)), ..self }
    }

    pub(crate) fn pale(self, is_pale: bool) -> Pen {
        Pen { is_pale, ..self }
    }
}

/// A line of text, in the reader's language.
#[derive(Clone, PartialEq, Debug)]
pub struct Label {
    /// The name of its kind, or nothing.
    pub name: &'static str,
    /// Its anchor, at half of its height.
    pub at: Point,
    /// The place of the anchor in the text.
    pub anchor: Anchor,
    /// Its words.
    pub words: String,
    /// Its size and weight.
    pub font: Font,
    /// Its colour.
    pub colour: Colour,
    /// The width into which its letters are condensed; `None` for their natural width.
    pub(crate) condensed_width: Option<f64>,
}

/// The place in a text that has a fixed position.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Anchor {
    /// The left end.
    Start,
    /// The middle.
    Middle,
    /// The right end.
    End,
}

impl Label {
    /// Creates a text whose middle is at a point.
    pub(crate) fn new(name: &'static str, at: Point, words: String, font: Font, colour: Colour) -> Label {
        Label { name, at, anchor: Anchor::Middle, words, font, colour, condensed_width: None }
    }

    pub(crate) fn anchored(self, anchor: Anchor) -> Label {
        Label { anchor, ..self }
    }

    /// Returns the area that it covers at most, in the coordinates of its group.
    pub fn area(&self) -> Rect {
        let width = self.condensed_width.unwrap_or_else(|| self.font.width(&self.words));
        let shift = match self.anchor {
            Anchor::Start => width / 2.0,
            Anchor::Middle => 0.0,
            Anchor::End => -width / 2.0,
        };
        Rect::around(point(self.at.x + shift, self.at.y), width, self.font.height())
    }
}

impl From<Group> for Mark {
    fn from(group: Group) -> Mark {
        Mark::Group(group)
    }
}

impl From<Shape> for Mark {
    fn from(shape: Shape) -> Mark {
        Mark::Shape(shape)
    }
}

impl From<Label> for Mark {
    fn from(label: Label) -> Mark {
        Mark::Label(label)
    }
}
