//! The messages of an animation, each of which moves through the keyframes of its flight.

use alloc::string::String;
use alloc::vec::Vec;
use core::ops::Range;

use super::file::written;
use crate::geometry::{Curve, Point, mix};
use crate::moment::{MessageState, Moment};
use crate::motion::Spot;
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
        for &Pose { spot: Spot { flown: share, .. }, centre: at, scale } in &self.poses {
            if first < share && share < last {
                let passed = (share - first) / (last - first);
                stops.push((self.since + (passed * f64::from(end - self.since)) as u32, at, scale));
            }
        }
        stops.push(self.stop_at(end, last));
        stops
    }

    fn stop_at(&self, tick: u32, share: f64) -> (u32, Point, f64) {
        let pose = self.pose_at(share);
        (tick, pose.centre, pose.scale)
    }

    /// Returns the token's pose after a share of its flight.
    pub fn pose_at(&self, flown: f64) -> Pose {
        let next = self.poses.partition_point(|pose| pose.spot.flown <= flown);
        let from = self.poses[next.saturating_sub(1)];
        if next == 0 || next == self.poses.len() {
            return from;
        }
        let to = self.poses[next];
        let passed = (flown - from.spot.flown) / (to.spot.flown - from.spot.flown);
        let spot = Spot {
            flown,
            share: mix(from.spot.share, to.spot.share, passed),
            shift: from.spot.shift.towards(to.spot.shift, passed),
            growth: mix(from.spot.growth, to.spot.growth, passed),
            ..from.spot
        };
        Pose { spot, centre: from.centre.towards(to.centre, passed), scale: mix(from.scale, to.scale, passed) }
    }
}
