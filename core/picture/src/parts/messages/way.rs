//! The way of a message: its line, the point at which it is lost, and the stretch on which its token can be read.
//!
//! Three fractions from 0 to 1 describe its progress:
//!
//! - `flown` is the part of its flight that has passed in the simulation.
//! - A *time* is the same for the travelled curve alone, which ends early if the message is lost.
//! - A *share* is a position on this curve. It is not the time, because a token lingers where it can be read.
//!
//! The lines of a broadcast meet at the *asker*, the sender of the requests. In straight rows, they share a vertical
//! *trunk*, and only the *branch* to the other server is their own.

use core::ops::Range;

use raft_sim_engine::world::network::Place;

use crate::geometry::{Curve, Point, Rect, bounded, mix};
use crate::moment::MessageState;
use crate::motion::{Spot, Track};
use crate::parts::Sheet;
use crate::seating::WALL;

/// The share of a line, from the server that asks, over which the lines of a broadcast are too close for tokens.
const CROWDED: f64 = 0.42;

/// The room for an arrowhead or a cross, between a token and the end of its line.
const TIP: f64 = 9.0;

/// The width of the cross at which a message is lost.
pub const CROSS: f64 = 14.0;

/// The share of a line in a ring at which a message is lost.
const LOST_AT: f64 = 0.8;

/// The share of a flight in which a token fades, if its link was cut behind it.
const FADING: f64 = 0.2;

/// The times between which the token of a request has its full size. Those of a reply count from the end.
const READABLE_TIMES: Range<f64> = 0.17..0.9;

/// The later start of these times for a token that must first reach its branch.
const READABLE_ON_BRANCH: f64 = 0.28;

/// The line of a message from its sender to its end.
#[derive(Clone, Copy)]
pub struct Way {
    pub curve: Curve,
    /// For a lost message, the rest of the line to its receiver.
    pub untravelled: Option<Curve>,
    /// The share of the whole line that `curve` covers.
    pub reach: f64,
    /// True if its link was cut behind it, so that it disappears where it was.
    pub fades: bool,
    pub opacity: f64,
    /// The share of the flight that the message needs for `curve`.
    pub duration: f64,
    /// The time at which the token stops moving; 1 unless it fades.
    last_time: f64,
    /// True if the line meets the others of its broadcast at its end, and false if at its start.
    returns_to_asker: bool,
    /// True if a token can rest only on the segment that is furthest from the asker: in straight rows, or for a client.
    has_branch: bool,
}

impl Way {
    /// Returns the way of a message that was at `earlier` in the previous picture.
    pub fn of(sheet: &Sheet<'_>, message: &MessageState<'_>, track: Track, earlier: Option<Spot>) -> Option<Way> {
        Some(Way::on(sheet, message, sheet.seating.line(message.asker(), message.asked(), track)?, earlier))
    }

    /// Returns the way on the line from the message's asker.
    pub fn on(sheet: &Sheet<'_>, message: &MessageState<'_>, line: Curve, earlier: Option<Spot>) -> Way {
        let returns_to_asker = message.asker() != message.from;
        let curve = if returns_to_asker { line.reversed() } else { line };
        let whole = Way {
            curve,
            untravelled: None,
            reach: 1.0,
            fades: false,
            opacity: 1.0,
            duration: 1.0,
            last_time: 1.0,
            returns_to_asker,
            has_branch: !sheet.seating.is_on_ring || message.asker().server().is_none(),
        };
        // A moving token needs to know where it will end, but a still does not look ahead.
        let ends_early = if sheet.view.is_moving { message.never_arrives() } else { message.is_stopped() };
        if ends_early { whole.cut_short(sheet, message, earlier) } else { whole }
    }

    /// Turns a whole way into that of a lost message, which ends at a cross or fades where it is.
    fn cut_short(self, sheet: &Sheet<'_>, message: &MessageState<'_>, earlier: Option<Spot>) -> Way {
        let curve = self.curve;
        // The reach is never 0, because shares are divided by it.
        let reach = share_of_loss(sheet, message, curve).max(0.01);
        let spot_at_cut = message.cut_at.map(|cut_at| Spot { flown: cut_at, share: cut_at, ..Spot::START });
        let spot_past_loss = earlier.or(spot_at_cut).filter(|spot| spot.share > reach + 0.001);

        // A moving message that is past the place of its loss does not go back there, unless the user has just put a
        // wall in its way: it would then seem to have crossed this wall. In a still, any such message would.
        let meets_new_wall =
            (sheet.view.is_sandbox || message.is_as_in_sandbox) && wall_ahead(sheet, message).is_some();
        if sheet.view.is_moving
            && !meets_new_wall
            && let Some(spot) = spot_past_loss
        {
            let opacity = spot.opacity - (message.share - spot.flown) / FADING;
            return Way { fades: true, opacity, last_time: spot.flown, ..self };
        }

        // `cut_at` is the part of the flight that had passed when the link was cut.
        let duration = match message.cut_at {
            None => 1.0,
            // A token that lags behind its time still needs a moment to get there.
            Some(cut_at) if earlier.is_some() => bounded(cut_at + FADING, reach, 1.0),
            Some(_) => reach,
        };
        Way { curve: curve.until(reach), untravelled: Some(curve.after(reach)), reach, duration, ..self }
    }

    /// Returns true if the message is lost at the end of the curve.
    pub fn ends_at_cross(&self) -> bool {
        self.untravelled.is_some()
    }

    /// Returns the share of the time on the curve that has passed after a share of the flight.
    pub fn time_at(&self, flown: f64) -> f64 {
        (flown / self.duration).min(self.last_time)
    }

    /// Returns the times in which a token has its full size.
    pub fn readable_times(&self) -> Range<f64> {
        let start = if self.has_branch { READABLE_ON_BRANCH } else { READABLE_TIMES.start };
        self.in_direction(start, READABLE_TIMES.end)
    }

    /// Returns the share at which a moving token of a size is at a time. It hurries near the asker, where the lines
    /// are crowded. A reply on a trunk moves evenly, because it would otherwise crawl along its short branch and then
    /// race along the long trunk.
    pub fn share_at(&self, time: f64, size: Point) -> f64 {
        if self.has_branch && self.returns_to_asker {
            return time;
        }

        // The share is linear in each of three phases: before, on and after the readable stretch.
        let times = self.readable_times();
        let shares = self.readable_shares(size);
        if time < times.start {
            shares.start * time / times.start
        } else if time > times.end {
            mix(shares.end, 1.0, (time - times.end) / (1.0 - times.end))
        } else {
            mix(shares.start, shares.end, (time - times.start) / (times.end - times.start))
        }
    }

    /// Returns the share nearest to that of a time at which a resting token of a size can be read.
    pub fn readable_share_at(&self, time: f64, size: Point) -> f64 {
        let times = self.readable_times();
        let shares = self.readable_shares(size);
        mix(shares.start, shares.end, bounded((time - times.start) / (times.end - times.start), 0.0, 1.0))
    }

    /// Returns the share at which an arrived token of a size rests: at its arrowhead, unless others share that one.
    pub fn share_on_arrival(&self, size: Point, is_alone: bool) -> f64 {
        if self.has_branch && !is_alone {
            return self.readable_share_at(0.5, size);
        }
        let distance_to_end = half_along(size, self.curve.heading_at(1.0)) + 2.0 * TIP;
        (1.0 - distance_to_end / self.curve.length()).max(0.5)
    }

    /// Returns the stretch on which a token of a size covers neither a server nor a line of the same broadcast.
    fn readable_shares(&self, size: Point) -> Range<f64> {
        let outwards = if self.returns_to_asker { self.curve.reversed() } else { self.curve };
        let length = outwards.length();
        let half_token = half_along(size, outwards.heading_at(1.0));

        // `near` and `far` count from the asker. The arrowhead needs room at the end to which the message flies.
        let (near_tip, far_tip) = if self.returns_to_asker { (TIP, 0.0) } else { (0.0, TIP) };
        let far = 1.0 - (half_token + far_tip) / length;
        let near = if self.has_branch {
            let branch = outwards.last_corner().distance(outwards.end());
            (1.0 - (branch - half_token - TIP) / length).min(far)
        } else {
            CROWDED.max((half_token + near_tip) / length)
        };

        // On a line that is too short, the limits cross, and the stretch is only the point between them.
        let middle = mix(near, far, 0.5);
        self.in_direction(bounded(near.min(middle), 0.0, 1.0), bounded(far.max(middle), 0.0, 1.0))
    }

    /// Turns two shares that count from the server that asks into a range in the direction of travel.
    fn in_direction(&self, near: f64, far: f64) -> Range<f64> {
        if self.returns_to_asker { 1.0 - far..1.0 - near } else { near..far }
    }
}

/// Returns half the length that a token of a size covers on a line with this direction.
fn half_along(size: Point, heading: Point) -> f64 {
    (size.y + (size.x - size.y) * heading.x.abs()) / 2.0
}

/// Returns the share of its line at which a message is lost: at a wall, at the cross of a cut link, or near its end.
fn share_of_loss(sheet: &Sheet<'_>, message: &MessageState<'_>, curve: Curve) -> f64 {
    if let Some(at_wall) = wall_ahead(sheet, message).and_then(|y| curve.share_at_height(y)) {
        return at_wall;
    }

    // A cut link that is drawn already has a cross. Otherwise, a longer line leaves room for the token.
    let is_cut_drawn = sheet.view.is_moving || !message.replaces_cut();
    let ends_at_cut = is_cut_drawn && is_link_cut(sheet, message.from, message.to);
    if ends_at_cut || !sheet.seating.is_on_ring {
        share_of_cut(sheet, curve, is_link_cut(sheet, message.to, message.from))
    } else {
        LOST_AT
    }
}

/// Returns the share of a line that has the cross, if it is cut.
pub fn share_of_cut(sheet: &Sheet<'_>, curve: Curve, is_cut_both_ways: bool) -> f64 {
    if !sheet.seating.is_on_ring {
        // The cross is at the end of the branch, because on the shared trunk it would not show which link is cut.
        1.0 - CROSS / 2.0 / curve.length()
    } else if !is_cut_both_ways {
        LOST_AT
    } else if sheet.seating.words_beside(Rect::around(curve.at(0.5), CROSS, CROSS)).is_some() {
        // In the middle, the cross would seem to belong to the words of a server. It moves towards the lower end of
        // the line, which is the same point for both directions.
        if curve.at(0.0).y < curve.end().y { LOST_AT } else { 1.0 - LOST_AT }
    } else {
        0.5
    }
}

pub fn is_link_cut(sheet: &Sheet<'_>, from: Place, to: Place) -> bool {
    from.server().zip(to.server()).is_some_and(|link| sheet.moment.cuts.contains(&link))
}

/// Returns true for a message that arrived over a link which has been cut since.
pub fn has_passed_cut(sheet: &Sheet<'_>, message: &MessageState<'_>) -> bool {
    message.has_ended && !message.is_lost && is_link_cut(sheet, message.from, message.to)
}

/// Returns the y coordinate of the first wall between a message's sender and its receiver.
pub fn wall_ahead(sheet: &Sheet<'_>, message: &MessageState<'_>) -> Option<f64> {
    let island = |endpoint: Place| Some(sheet.seating.seat(endpoint.server()?)?.island);
    let (from, to) = (island(message.from)?, island(message.to)?);
    if from == to {
        return None;
    }

    let own = sheet.seating.islands.get(from)?;
    Some(if from < to { own.bottom + WALL / 2.0 } else { own.top - WALL / 2.0 })
}
