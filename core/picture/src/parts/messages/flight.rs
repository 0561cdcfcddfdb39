//! A message for an exported animation, which moves its *token* (the travelling shape) from keyframe to keyframe.
//!
//! A keyframe is a [`Pose`]. A *share* of a flight is a fraction of its time, from 0 to 1.

use alloc::vec::Vec;

use super::arrows::Arrows;
use super::crowd;
use super::placing::Placed;
use super::queue::Queue;
use super::token::Dots;
use crate::geometry::{Point, mix, point};
use crate::marks::{Group, Mark, Subject};
use crate::moment::{MessageState, Moment};
use crate::motion::{Form, Spot};
use crate::parts::Sheet;
use crate::seating::Seating;
use crate::view::View;

/// The number of poses after the first one, for a whole flight on a line with corners.
const POSES_AROUND_CORNERS: usize = 9;

/// The whole flight of one message, for an animation that moves the token itself.
pub struct Flight {
    pub arrow: Vec<Mark>,
    /// The token, around the origin.
    pub token: Vec<Mark>,
    /// The poses between which the token moves straight, from the message's present place to its end.
    pub poses: Vec<Pose>,
}

/// A token at one time of its flight.
#[derive(Clone, Copy, Debug)]
pub struct Pose {
    /// Its place on its line.
    pub spot: Spot,
    pub centre: Point,
    pub scale: f64,
}

impl Flight {
    /// Returns the flight of a message; `None` if the picture does not show it.
    pub fn of(moment: &Moment<'_>, message: &MessageState<'_>, view: &View<'_>, seating: &Seating) -> Option<Flight> {
        let view = View { is_moving: true, ..*view };
        let sheet = Sheet::new(moment, &view, seating);
        let mut queue = Queue::of_one(&sheet, message);
        if moment.streams.is_empty() {
            queue.keep_right(&sheet, &moment.messages.iter().collect::<Vec<_>>());
        }
        let mut placed = Placed::new(&sheet, queue)?;
        if placed.way.fades || crowd::is_in_flow(&sheet, message) {
            return None;
        }

        let is_dot = placed.token.form == Form::Dot;
        let size = placed.token.size;
        // An animation cannot swap a token for a dot, so the token stops shrinking. Files have scales in tenths.
        let least_scale = libm::ceil(placed.token.least_readable_scale() * 10.0) / 10.0;
        let mut poses = Vec::new();
        for flown in key_shares(&placed, message.share) {
            placed.fly(&sheet, flown);
            let spot = Spot { flown, ..placed.spots(&sheet).next()? };
            poses.push(Pose { spot, centre: placed.area.centre(), scale: placed.scale.max(least_scale) });
        }

        let colour = placed.queue.colour();
        let mut arrows = Arrows::default();
        arrows.add(&placed.queue, &placed.way, 0.0);
        let token = if is_dot {
            Dots::one(Point::default(), colour, message.is_reply())
        } else {
            Vec::from([Group::new(Subject::Part(""), point(-size.x / 2.0, 0.0), placed.token.into_marks()).into()])
        };
        Some(Flight { arrow: arrows.into_marks(), token, poses })
    }
}

/// Returns the shares of a flight, from `start` on, between which its token can move straight and evenly.
fn key_shares(placed: &Placed<'_>, start: f64) -> Vec<f64> {
    // A token with words has three phases: it grows, has its full size, and shrinks. These are their borders.
    let readable = placed.way.readable_times();
    let phases: &[f64] =
        if placed.token.form == Form::Dot { &[0.0, 1.0] } else { &[0.0, readable.start, readable.end, 1.0] };
    // A line with corners needs more poses, which the phases share equally.
    let steps = if placed.way.curve.is_straight() { 1 } else { POSES_AROUND_CORNERS / (phases.len() - 1) };

    let mut shares = Vec::from([start]);
    for phase in phases.windows(2) {
        let times = (1..=steps).map(|step| mix(phase[0], phase[1], step as f64 / steps as f64));
        shares.extend(times.map(|time| time * placed.way.duration).filter(|share| *share > start));
    }
    shares
}
