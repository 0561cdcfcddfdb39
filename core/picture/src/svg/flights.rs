//! The messages of an animation, each of which moves through the keyframes of its flight.

use alloc::string::String;
use alloc::vec::Vec;
use core::ops::Range;

use super::file::written;
use crate::geometry::{Curve, Point, mix};
use crate::moment::{MessageState, Moment};
use crate::parts::{Flight, Pose};
use crate::seating::Seating;
use crate::view::View;

/// A part of a message's flight in which its curve stays the same.
#[derive(Debug)]
pub(super) struct Leg {
    pub id: u64,
    /// The tick of its start.
    pub since: u32,
    /// The shares of the flight at its start, and at the latest moment.
    pub shares: Range<f64>,
    /// The elements of the curve.
    pub trail: String,
    /// The elements of the message, around the origin.
    pub body: String,
    route: Option<Curve>,
    is_lost: bool,
    poses: Vec<Pose>,
}

impl Leg {
    /// Returns the leg of a message that starts at a tick; `None` if the picture does not show it.
    pub fn of(
        scene: &Moment<'_>,
        message: &MessageState<'_>,
        view: &View<'_>,
        seating: &Seating,
        since: u32,
    ) -> Option<Leg> {
        let flight = Flight::of(scene, message, view, seating)?;
        Some(Leg {
            id: message.id,
            since,
            shares: message.share..message.share,
            trail: written(&flight.arrow),
            body: written(&flight.token),
            route: seating.route(message.from, message.to, message.is_reply()),
            is_lost: message.never_arrives(),
            poses: flight.poses,
        })
    }

    /// Returns true if its message still moves on the same curve.
    pub fn goes_on(&self, message: &MessageState<'_>, seating: &Seating) -> bool {
        let route = seating.route(message.from, message.to, message.is_reply());
        !message.is_held && (message.never_arrives(), route) == (self.is_lost, self.route)
    }

    /// Returns the ticks, places and scales between which the message moves straight, until the tick of its end.
    pub fn stops(&self, end: u32) -> Vec<(u32, Point, f64)> {
        let Range { start: first, end: last } = self.shares;
        let mut stops = Vec::from([self.stop_at(self.since, first)]);
        for &Pose { time: share, centre: at, scale } in &self.poses {
            if first < share && share < last {
                let passed = (share - first) / (last - first);
                stops.push((self.since + (passed * f64::from(end - self.since)) as u32, at, scale));
            }
        }
        stops.push(self.stop_at(end, last));
        stops
    }

    fn stop_at(&self, tick: u32, share: f64) -> (u32, Point, f64) {
        let last = self.poses.len() - 1;
        let next = (1..last).find(|next| share <= self.poses[*next].time).unwrap_or(last);
        let (from, to) = (self.poses[next - 1], self.poses[next]);
        let passed = (share - from.time) / (to.time - from.time);
        (tick, from.centre.towards(to.centre, passed), mix(from.scale, to.scale, passed))
    }
}
