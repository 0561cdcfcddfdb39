//! The moving messages of an animation.
//!
//! A message's *token* is its drawing, and a [`Pose`] is the token's position and size at one point of the flight. A
//! *share* is the fraction of the flight that is over, from 0 to 1. A [`Spot`] calls it `flown`, and its own `share` is
//! a fraction of the line. Times are *ticks*, which are thousandths of a percent of the animation.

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
    /// The poses of the flight, by ascending share.
    poses: Vec<Pose>,
}

/// The position and size of a token at a tick. Between two keyframes, it moves in a straight line.
pub(super) struct Keyframe {
    pub tick: u32,
    pub centre: Point,
    pub scale: f64,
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
    pub fn continues(&self, message: &MessageState<'_>, seating: &Seating) -> bool {
        let route = seating.route(message.from, message.to, message.is_reply());
        !message.is_held && message.never_arrives() == self.is_lost && route == self.route
    }

    /// Returns the keyframes of a leg that ends at the tick `end`: its start, the poses that it passes, and its end.
    pub fn keyframes(&self, end: u32) -> Vec<Keyframe> {
        let keyframe = |tick, pose: Pose| Keyframe { tick, centre: pose.centre, scale: pose.scale };
        let Range { start: first_share, end: last_share } = self.shares;

        let mut keyframes = Vec::from([keyframe(self.since, self.pose_at(first_share))]);
        for pose in &self.poses {
            let share = pose.spot.flown;
            if first_share < share && share < last_share {
                let fraction_of_leg = (share - first_share) / (last_share - first_share);
                let tick = self.since + (fraction_of_leg * f64::from(end - self.since)) as u32;
                keyframes.push(keyframe(tick, *pose));
            }
        }
        keyframes.push(keyframe(end, self.pose_at(last_share)));
        keyframes
    }

    /// Returns the token's pose after the share `flown` of its flight, interpolated between the two nearest poses.
    pub fn pose_at(&self, flown: f64) -> Pose {
        let next = self.poses.partition_point(|pose| pose.spot.flown <= flown);
        let from = self.poses[next.saturating_sub(1)];
        if next == 0 || next == self.poses.len() {
            return from;
        }

        let to = self.poses[next];
        let fraction = (flown - from.spot.flown) / (to.spot.flown - from.spot.flown);
        let spot = Spot {
            flown,
            share: mix(from.spot.share, to.spot.share, fraction),
            shift: from.spot.shift.towards(to.spot.shift, fraction),
            growth: mix(from.spot.growth, to.spot.growth, fraction),
            ..from.spot
        };
        Pose { spot, centre: from.centre.towards(to.centre, fraction), scale: mix(from.scale, to.scale, fraction) }
    }
}
