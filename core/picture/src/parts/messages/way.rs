//! The way of a message, and its motion. A token grows out of its sender, drifts slowly over the stretch where it can
//! be read, and shrinks into its receiver. Its place depends only on its line and its share of the flight.

use raft_sim_engine::world::network::Place;

use crate::geometry::{Curve, Point, bounded, mix};
use crate::moment::MessageState;
use crate::parts::Sheet;
use crate::seating::{Track, WALL};

/// The share of a line, from the server that asks, over which the lines of a broadcast are too close for tokens.
const CROWDED: f64 = 0.42;

/// The room for an arrowhead or a cross, between a token and the end of its line.
const TIP: f64 = 9.0;

/// The share of a line in a ring at which a message is lost.
const LOST_AT: f64 = 0.8;

/// The share of a flight in which a token fades, if its link was cut behind it.
const FADING: f64 = 0.2;

/// The line of a message from its sender to its end.
#[derive(Clone, Copy)]
pub struct Way {
    pub curve: Curve,
    /// For a lost message, the rest of the line to its receiver.
    pub untravelled: Option<Curve>,
    /// The share of the time on `curve` that has passed.
    pub time: f64,
    /// True if its link was cut behind it, so that it disappears where it was.
    pub fades: bool,
    pub opacity: f64,
    /// True if the line is shared with others at its end, and false if at its start.
    converges: bool,
    /// True if only the segment at the other end is free for a token.
    has_branch: bool,
}

/// A token's state at one time of its flight.
#[derive(Clone, Copy)]
pub struct Keyframe {
    pub time: f64,
    /// Its share of the curve.
    pub share: f64,
    /// Its size, from 0 for a dot to 1.
    pub growth: f64,
}

impl Way {
    pub fn of(sheet: &Sheet<'_>, message: &MessageState<'_>, track: Track) -> Option<Way> {
        Some(Way::on(sheet, message, sheet.seating.line(message.asker(), message.asked(), track)?))
    }

    /// Returns the way on the line from the message's asker.
    pub fn on(sheet: &Sheet<'_>, message: &MessageState<'_>, line: Curve) -> Way {
        let returns = message.asker() != message.from;
        let curve = if returns { line.reversed() } else { line };
        let has_branch = !sheet.seating.is_spread || message.asker().server().is_none();
        let time = if message.has_ended { 0.5 } else { message.share };
        let whole = Way { curve, untravelled: None, time, fades: false, opacity: 1.0, converges: returns, has_branch };
        if !message.never_arrives() {
            return whole;
        }
        let end = place_of_loss(sheet, message, curve);
        let way = Way { curve: curve.until(end), untravelled: Some(curve.after(end)), ..whole };
        match message.cut_at {
            Some(cut_at) if cut_at > end => {
                Way { time: cut_at, fades: true, opacity: 1.0 - (time - cut_at) / FADING, ..whole }
            }
            Some(_) => Way { time: (time / end).min(1.0), ..way },
            None => way,
        }
    }

    /// Returns true if the message is lost at the end of the curve.
    pub fn ends_at_cross(&self) -> bool {
        self.untravelled.is_some()
    }

    /// Returns the curve from the end that it shares with others.
    fn outwards(&self) -> Curve {
        if self.converges { self.curve.reversed() } else { self.curve }
    }

    /// Returns the distance along the line between the centres of two tokens of a size that touch.
    pub fn extent_of(&self, size: Point) -> f64 {
        let outwards = self.outwards();
        let heading = outwards.last_corner().heading(outwards.end());
        size.y + (size.x - size.y) * heading.x.abs()
    }

    /// Returns the start of the flight, both ends of the readable stretch, and the end of the flight.
    pub fn keyframes(&self, size: Point) -> [Keyframe; 4] {
        let outwards = self.outwards();
        let length = outwards.length();
        let half_token = self.extent_of(size) / 2.0;
        let has_tip_outside = !self.converges;
        let mut far = 1.0 - (half_token + if has_tip_outside { TIP } else { 0.0 }) / length;
        let mut near = if self.has_branch {
            let branch = outwards.last_corner().distance(outwards.end());
            (1.0 - (branch - half_token - TIP) / length).min(far)
        } else {
            CROWDED.max((half_token + if has_tip_outside { 0.0 } else { TIP }) / length)
        };
        if near > far {
            near = mix(near, far, 0.5);
            far = near;
        }
        let frames = [
            Keyframe { time: 0.0, share: 0.0, growth: 0.0 },
            Keyframe { time: if self.has_branch { 0.28 } else { 0.17 }, share: bounded(near, 0.0, 1.0), growth: 1.0 },
            Keyframe { time: 0.9, share: bounded(far, 0.0, 1.0), growth: 1.0 },
            Keyframe { time: 1.0, share: 1.0, growth: 0.0 },
        ];
        if !self.converges {
            return frames;
        }
        [3, 2, 1, 0].map(|n| Keyframe { time: 1.0 - frames[n].time, share: 1.0 - frames[n].share, ..frames[n] })
    }

    /// Returns the state of a token of a size at a time of its flight.
    pub fn state_at(&self, time: f64, size: Point) -> Keyframe {
        let frames = self.keyframes(size);
        let next = (1..3).find(|next| time <= frames[*next].time).unwrap_or(3);
        let (from, to) = (frames[next - 1], frames[next]);
        let passed = bounded((time - from.time) / (to.time - from.time), 0.0, 1.0);
        let growth = mix(from.growth, to.growth, passed);
        // It stays small for most of the way on which it has neighbours.
        Keyframe { time, share: mix(from.share, to.share, passed), growth: growth * growth * growth }
    }
}

/// Returns the share of its line at which a message is lost: at a wall, at the cross of a cut link, or near its end.
fn place_of_loss(sheet: &Sheet<'_>, message: &MessageState<'_>, curve: Curve) -> f64 {
    if let Some(at_wall) = wall_ahead(sheet, message).and_then(|y| curve.share_at_height(y)) {
        return at_wall;
    }
    // A cut link that is drawn already has a cross. Otherwise, a longer line leaves room for the token.
    let is_cut_drawn = sheet.view.is_moving || !message.replaces_cut();
    let ends_at_cut = is_cut_drawn && is_link_cut(sheet, message.from, message.to);
    if ends_at_cut || !sheet.seating.is_spread {
        place_of_cut(sheet, curve, is_link_cut(sheet, message.to, message.from))
    } else {
        LOST_AT
    }
}

/// Returns the share of a line that has the cross, if it is cut.
pub fn place_of_cut(sheet: &Sheet<'_>, curve: Curve, is_cut_both_ways: bool) -> f64 {
    if !sheet.seating.is_spread {
        // On a trunk, a cross would not say whose link it is.
        1.0 - 7.0 / curve.length()
    } else if is_cut_both_ways {
        0.5
    } else {
        LOST_AT
    }
}

pub fn is_link_cut(sheet: &Sheet<'_>, from: Place, to: Place) -> bool {
    from.server().zip(to.server()).is_some_and(|link| sheet.moment.cuts.contains(&link))
}

/// Returns the height of the first wall between a message's sender and its receiver.
pub fn wall_ahead(sheet: &Sheet<'_>, message: &MessageState<'_>) -> Option<f64> {
    let island = |place: Place| Some(sheet.seating.seat(place.server()?)?.island);
    let (from, to) = (island(message.from)?, island(message.to)?);
    if from == to {
        return None;
    }
    let own = sheet.seating.islands.get(from)?;
    Some(if from < to { own.bottom + WALL / 2.0 } else { own.top - WALL / 2.0 })
}
