//! A message for an exported animation.

use alloc::vec::Vec;

use super::arrows::Arrows;
use super::crowd;
use super::placing::Placed;
use super::queue::Queue;
use super::token::{Dots, Form};
use crate::geometry::{Point, mix, point};
use crate::marks::{Group, Mark, Subject};
use crate::moment::{MessageState, Moment};
use crate::parts::Sheet;
use crate::seating::Seating;
use crate::view::View;

/// The whole flight of one message, for an animation that moves the token itself.
pub struct Flight {
    pub arrow: Vec<Mark>,
    /// The token, around the origin.
    pub token: Vec<Mark>,
    /// The poses between which the token moves straight, from the time 0 to the time 1.
    pub poses: Vec<Pose>,
}

/// A token at one time of its flight.
#[derive(Clone, Copy, Debug)]
pub struct Pose {
    /// The share of the flight's time.
    pub time: f64,
    pub centre: Point,
    pub scale: f64,
}

impl Flight {
    /// Returns the flight of a message; `None` if the picture does not show it.
    pub fn of(moment: &Moment<'_>, message: &MessageState<'_>, view: &View<'_>, seating: &Seating) -> Option<Flight> {
        let view = View { is_moving: true, ..*view };
        let sheet = Sheet::new(moment, &view, seating);
        let mut placed = Placed::new(&sheet, Queue::of_one(&sheet, message))?;
        if placed.way.fades || crowd::is_in_flow(&sheet, message) {
            return None;
        }
        let is_dot = placed.token.form == Form::Dot;
        let size = placed.token.size;
        let phases = placed.way.keyframes(size).map(|frame| frame.time);
        let phases: &[f64] = if is_dot { &[0.0, 1.0] } else { &phases };
        // The animation moves straight between keyframes, so corners need more of them.
        let steps = if placed.way.curve.is_straight() { 1 } else { 9 / (phases.len() - 1) };
        let within = |phase: &[f64], step| mix(phase[0], phase[1], step as f64 / steps as f64);
        let mut poses = Vec::new();
        for time in phases.windows(2).flat_map(|phase| (0..steps).map(|step| within(phase, step))).chain([1.0]) {
            placed.fly(&sheet, time);
            poses.push(Pose { time, centre: placed.area.centre(), scale: placed.area.width() / size.x });
        }
        let colour = placed.queue.colour();
        let mut arrows = Arrows::default();
        arrows.add(message, &placed.way, 0.0, colour);
        let token = if is_dot {
            Dots::one(Point::default(), colour, message.is_reply())
        } else {
            Vec::from([Group::new(Subject::Part(""), point(-size.x / 2.0, 0.0), placed.token.marks(1.0)).into()])
        };
        Some(Flight { arrow: arrows.into_marks(), token, poses })
    }
}
