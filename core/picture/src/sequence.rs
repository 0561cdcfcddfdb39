//! The sequence diagram: a line for each server and client, time from left to right, and an arrow for each message.
//!
//! A [`Sequence`] is the content up to one moment, with [`AxisPosition`]s in the place of times. The part of the axis
//! that the moment is about is its *focus*, and gets most of the width. The *past* is pale, and has no words.
//!
//! - `sheet`: the coordinates, the lines, and the room that words have taken.
//! - `states`: the bars on the lines, and the partitions behind them.
//! - `messages`: the arrows. [`arrow_labels`](crate::arrow_labels) names them.
//! - `axis`: the times.

mod sheet;
mod states;
mod messages;
mod axis;

use alloc::string::String;
use alloc::vec::Vec;
use core::ops::{Add, Range};

use raft_core::{ServerId, Term, Time};
use raft_sim_engine::world::event_log::Trip;
use raft_sim_engine::world::network::Place;
use raft_sim_scenario::text::Text;

use crate::arrow_labels::Rank;
use crate::marks::{Group, Mark};
use crate::view::View;
use sheet::Sheet;

/// A place on the axis, or the distance between two. The axis of a story is not to scale, so this is not a time.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub struct AxisPosition(pub u64);

impl AxisPosition {
    /// Returns the position of a time, or the length of a duration, where the axis is to scale.
    pub fn to_scale(time: Time) -> AxisPosition {
        AxisPosition(time.0)
    }

    /// Returns the distance from an earlier position, and 0 from a later one.
    #[must_use]
    pub fn since(self, earlier: AxisPosition) -> AxisPosition {
        AxisPosition(self.0.saturating_sub(earlier.0))
    }

    /// Returns the position after `part` of `whole` of the way to another one, and at most that one.
    #[must_use]
    pub fn part_way(self, other: AxisPosition, part: AxisPosition, whole: AxisPosition) -> AxisPosition {
        if part >= whole { other } else { self.towards(other, part.0 as f64 / whole.0 as f64) }
    }

    /// Returns the position at a share of the way to another one.
    #[must_use]
    pub fn towards(self, other: AxisPosition, share: f64) -> AxisPosition {
        AxisPosition(crate::geometry::mix(self.0 as f64, other.0 as f64, share) as u64)
    }
}

impl Add for AxisPosition {
    type Output = AxisPosition;

    fn add(self, distance: AxisPosition) -> AxisPosition {
        AxisPosition(self.0.saturating_add(distance.0))
    }
}

/// The content of a sequence diagram.
#[derive(Clone, Debug, Default)]
pub struct Sequence {
    /// The servers, and then the clients.
    pub lines: Vec<Place>,
    /// The left end of the axis.
    pub start: AxisPosition,
    /// The focus, whose end is the right end of the axis.
    pub focus: Range<AxisPosition>,
    /// The usual length of a message's flight, which limits how far the focus is enlarged; `None` for no limit.
    pub flight: Option<AxisPosition>,
    /// The end of the past.
    pub past_until: AxisPosition,
    /// The present moment. Nothing after it is drawn.
    pub now: AxisPosition,
    /// The states of the servers. The roles of one server are in the order of time.
    pub bars: Vec<Bar>,
    /// The times with cut links.
    pub partitions: Vec<Partition>,
    /// The messages that have an arrow, in the order of their ends.
    pub messages: Vec<Message>,
    /// The times under the axis, the most important first. Without any, there is no axis.
    pub ticks: Vec<(AxisPosition, String)>,
    /// The places at which the axis leaves out a wait.
    pub breaks: Vec<AxisPosition>,
    /// The words about messages that have no arrow.
    pub omission: Option<Text>,
    /// True during a question, which the yes or no of a reply in flight could answer.
    pub hides_verdicts: bool,
}

/// A stretch of a server's line.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Bar {
    /// The server.
    pub server: ServerId,
    /// Its meaning.
    pub kind: BarKind,
    /// The term of a role or of heartbeats, if it is known. A pre-vote has term 0.
    pub term: Option<Term>,
    /// Its beginning.
    pub from: AxisPosition,
    /// Its end, if it has one.
    pub to: Option<AxisPosition>,
}

/// The meaning of a bar.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum BarKind {
    /// The server is a leader.
    Leader,
    /// The server asks for votes or pre-votes.
    Candidate,
    /// The server is down.
    Crashed,
    /// The server is paused.
    Paused,
    /// Heartbeats arrive, too many for arrows.
    Heartbeats,
    /// Such heartbeats or their replies are lost.
    LostHeartbeats,
}

/// A time with cut links.
#[derive(Clone, Debug)]
pub struct Partition {
    /// The groups or the links, such as `S1 | S2 S3`.
    pub words: Text,
    /// Its beginning.
    pub from: AxisPosition,
    /// Its end, if it has one.
    pub to: Option<AxisPosition>,
}

/// A message with an arrow.
#[derive(Clone, Debug)]
pub struct Message {
    /// Its sender, receiver and kind.
    pub trip: Trip,
    /// Its entry, operation, result or reason; empty if it has none, or if that is not known.
    pub load: Text,
    /// The position at which it is sent.
    pub leaves: AxisPosition,
    /// The position at which it arrives or is lost, which can lie ahead.
    pub ends: AxisPosition,
    /// Its state at the present moment.
    pub progress: Progress,
    /// Its part in the diagram.
    pub rank: Rank,
}

/// The state of a message.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Progress {
    /// It is on its way.
    InFlight,
    /// It has reached its receiver.
    Arrived,
    /// It is lost.
    Lost,
}

impl Sequence {
    /// Draws the diagram in the size of a view, whose names and language it has, too.
    pub fn marks(&self, view: &View<'_>) -> Vec<Mark> {
        let mut sheet = Sheet::new(self, view);
        let arrows = messages::arrows(&sheet);

        let mut ground = states::draw_partitions(&mut sheet);
        ground.extend(sheet.draw_lines());
        ground.extend(states::draw_bars(&mut sheet, &arrows));
        ground.extend(axis::draw(&mut sheet));
        let names = messages::draw_names(&sheet, &arrows);

        let layers =
            [("ground", ground), ("messages", messages::draw(&arrows)), ("words", sheet.words), ("names", names)];
        layers.into_iter().map(|(name, marks)| Group::part(name, marks).into()).collect()
    }
}
