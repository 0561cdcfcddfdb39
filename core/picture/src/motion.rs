//! The memory that joins the frames of a moving picture, so that no message jumps.
//!
//! A *token* is the drawn shape of one or more messages, and a *still* is a picture in which time does not run.
//!
//! A still puts each token where it can be read, and not where its time alone would put it. A moving token therefore
//! goes on from its place in the previous picture, and heads for its place at the coming stop, if that is known. A
//! still never takes a place from here: it depends on the moment and the view alone.

use alloc::vec::Vec;

use crate::geometry::Point;
use crate::moment::{MessageState, Moment};

/// The places of the messages in the previous picture and at the coming stop.
#[derive(Clone, Debug, Default)]
pub struct Motion {
    /// The latest spot of each message. `Motion::remember`, in `parts/steering.rs`, updates it after each picture.
    earlier: Vec<Spot>,
    /// The spots at the coming stop. `head_for` sets them together with `destination`, and `end_heading` clears both.
    pub(crate) goals: Vec<Spot>,
    /// The caller's number for the coming stop.
    pub(crate) destination: Option<u64>,
}

/// The motion of a picture that follows no other one.
pub(crate) static NO_MOTION: Motion = Motion { earlier: Vec::new(), goals: Vec::new(), destination: None };

/// The place of a message in one picture. It is relative to the message's line, so it stays valid while servers slide.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) struct Spot {
    pub id: u64,
    /// The first of the messages that shared the token.
    pub first_of_token: u64,
    pub track: Track,
    /// The share of the flight that had passed.
    pub flown: f64,
    /// The share of the whole line to the receiver.
    pub share: f64,
    /// The distance from there to the token's centre.
    pub shift: Point,
    /// The token's size, from 0 for the smallest to 1.
    pub growth: f64,
    pub opacity: f64,
    /// The token's form, if it rested.
    pub resting_form: Option<Form>,
    /// True if the message has been in a brief token together with others.
    pub was_brief_in_queue: bool,
    /// True if the token has appeared in a still, and has not moved since.
    pub is_new: bool,
}

impl Spot {
    /// The place of a message at the moment of its sending.
    pub const START: Spot = Spot {
        id: 0,
        first_of_token: 0,
        track: Track { trunk: 0, at_asker: 0.0, aside: 0.0, is_split: false },
        flown: 0.0,
        share: 0.0,
        shift: Point { x: 0.0, y: 0.0 },
        growth: 0.0,
        opacity: 1.0,
        resting_form: None,
        was_brief_in_queue: false,
        is_new: true,
    };
}

/// The offsets that keep a line apart from others between the same rows.
#[derive(Clone, Copy, PartialEq, Debug, Default)]
pub(crate) struct Track {
    /// The number of its *trunk*, from the left. That is the vertical part of a line in straight rows.
    pub trunk: usize,
    /// In straight rows, its distance below the middle of the server that asks.
    pub at_asker: f64,
    /// The same at the other server. In a ring, the distance to the right of the direct line.
    pub aside: f64,
    /// True if its trunk is split into one vertical line for each server that is asked.
    pub is_split: bool,
}

/// The amount that a token says, the most first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Form {
    /// The name of its exchange, and its load.
    Named,
    /// Only what differs.
    Short,
    /// The same in a few letters.
    Brief,
    /// No words, except for the tick or cross of a reply.
    Sign,
    /// Nothing.
    Dot,
}

impl Form {
    pub fn smaller(self) -> Form {
        match self {
            Form::Named => Form::Short,
            Form::Short => Form::Brief,
            Form::Brief => Form::Sign,
            Form::Sign | Form::Dot => Form::Dot,
        }
    }
}

impl Motion {
    /// Returns the number that [`Motion::head_for`] has got for the coming stop.
    pub fn destination(&self) -> Option<u64> {
        self.destination
    }

    /// Forgets the coming stop.
    pub fn end_heading(&mut self) {
        self.destination = None;
        self.goals.clear();
    }

    pub(crate) fn forget_ended(&mut self, moment: &Moment<'_>) {
        let is_in_flight = |id| moment.messages.iter().chain(&moment.tucked_away).any(|message| message.id == id);
        self.earlier.retain(|spot| is_in_flight(spot.id));
    }

    pub(crate) fn set(&mut self, spot: Spot) {
        match self.earlier.iter_mut().find(|known| known.id == spot.id) {
            Some(known) => *known = spot,
            None => self.earlier.push(spot),
        }
    }

    /// Returns the latest place of a message, unless the run has gone back since.
    pub(crate) fn earlier(&self, message: &MessageState<'_>) -> Option<Spot> {
        let spot = self.earlier.iter().find(|spot| spot.id == message.id)?;
        (!message.has_ended && spot.flown <= message.share).then_some(*spot)
    }

    /// Returns the place of a message at the coming stop.
    pub(crate) fn goal(&self, message: &MessageState<'_>) -> Option<Spot> {
        self.goals.iter().find(|spot| spot.id == message.id && message.share <= spot.flown).copied()
    }
}
