//! The places of moving tokens. Each goes on from its previous place, grows out of its sender and shrinks into its
//! receiver with its words, and is smaller while it passes another one.

use alloc::vec::Vec;

use super::placing::Placed;
use crate::geometry::{Point, Rect, bounded, mix, point};
use crate::motion::{Form, Spot};
use crate::parts::Sheet;

/// The least scale of a token.
const SMALLEST: f64 = 0.4;

/// The share of a flight in which a token moves from the side of its line to the middle, or back.
const GLIDE: f64 = 0.1;

/// Returns the scale of a token that has grown by a share.
pub fn scale_of(growth: f64) -> f64 {
    mix(SMALLEST, 1.0, growth)
}

impl Placed<'_> {
    /// Lets the token start from where it was, and glide to its line. Trunks move at once when another server starts or
    /// stops asking, and the token would jump with them, even backwards.
    pub fn lag_behind_moved_trunk(&mut self, sheet: &Sheet<'_>) {
        let (message, track) = (self.queue.first(), self.queue.track);
        let Some(earlier) = &mut self.earlier else { return };
        let has_moved = (earlier.track.trunk, earlier.track.at_asker) != (track.trunk, track.at_asker);
        if !has_moved || message.is_held || sheet.seating.is_spread {
            return;
        }
        let from_asker = if message.asker() == message.from { earlier.share } else { 1.0 - earlier.share };
        let place_on = |track| Some(sheet.seating.line(message.asker(), message.asked(), track)?.at(from_asker));
        if let Some((before, now)) = place_on(earlier.track).zip(place_on(track)) {
            earlier.shift = earlier.shift.plus(before.x - now.x, before.y - now.y);
        }
    }

    /// Puts the token where it is after a share of its flight.
    pub fn fly(&mut self, sheet: &Sheet<'_>, flown: f64) {
        let earlier = self.earlier.unwrap_or(Spot::START);
        let goal = if sheet.view.is_moving { sheet.view.motion.goal(self.queue.first()) } else { None };
        self.share = self.share_between(earlier, goal, flown);
        self.growth = if self.token.form == Form::Dot { 1.0 } else { self.growth_after(earlier, goal, flown) };
        self.scale = scale_of(self.growth);
        self.shift = self.shift_between(earlier, goal, flown);
        let at = self.way.curve.at(self.share).plus(self.shift.x, self.shift.y);
        // The limits are those of the grown token, so that a change of its size does not push it back. Only a branch
        // ends so close to the right limit that a small token must get nearer.
        let room = sheet.seating.message_area();
        let half_width = self.token.size.x / 2.0;
        let right_margin = if sheet.seating.is_spread { half_width } else { half_width * self.scale };
        let x = bounded(at.x, room.left + half_width, room.right - right_margin);
        self.area = self.token.area(point(x, at.y), self.scale);
    }

    /// Returns the token's share of its way. Of the way that was left at its earlier place, it covers as much as a
    /// token that had come from the sender, so the result is the same at every frame rate.
    fn share_between(&self, earlier: Spot, goal: Option<Spot>, flown: f64) -> f64 {
        let way = &self.way;
        let plain = |flown| match self.token.form {
            Form::Dot => way.time_at(flown),
            _ => way.share_at(way.time_at(flown), self.token.size),
        };
        let start = (earlier.share / way.reach).min(1.0);
        let (end, plain_end) = goal.map_or((1.0, 1.0), |goal| (goal.share / way.reach, plain(goal.flown)));
        let plain_start = plain(earlier.flown);
        if plain_end <= plain_start {
            return start;
        }
        mix(start, bounded(end, start, 1.0), (plain(flown) - plain_start) / (plain_end - plain_start))
    }

    fn growth_after(&self, earlier: Spot, goal: Option<Spot>, flown: f64) -> f64 {
        let (before, now) = (self.way.time_at(earlier.flown), self.way.time_at(flown));
        let grown = self.way.readable_times();
        let risen = if before < grown.start { bounded(now / grown.start, earlier.growth, 1.0) } else { earlier.growth };
        if self.queue.first().is_held {
            1.0
        } else if goal.is_some() || now <= grown.end {
            risen
        } else if before < 1.0 {
            risen * (1.0 - now) / (1.0 - before.max(grown.end))
        } else {
            0.0
        }
    }

    fn shift_between(&self, earlier: Spot, goal: Option<Spot>, flown: f64) -> Point {
        let (target, span) = match goal {
            Some(goal) if goal.flown - flown < GLIDE => (goal.shift, goal.flown - earlier.flown),
            _ => (self.shift_from_other_direction(), GLIDE / 2.0),
        };
        if span <= 0.0 {
            return earlier.shift;
        }
        earlier.shift.towards(target, bounded((flown - earlier.flown) / span, 0.0, 1.0))
    }

    /// Returns the shift that keeps the token on its own side, where a link has a line for each direction.
    fn shift_from_other_direction(&self) -> Point {
        let Some(gap) = self.queue.direction_gap else { return Point::default() };
        let ahead = self.way.curve.heading_at(self.share);
        let size = self.token.size;
        let across = (size.y + (size.x - size.y) * ahead.y.abs()) * self.scale + 2.0;
        let distance = (across - gap.width).max(0.0) / 2.0 * gap.opening;
        point(-ahead.y * distance, ahead.x * distance)
    }
}

/// Shrinks the tokens with words that would cover each other.
pub fn make_room(all: &mut [Placed<'_>]) {
    let has_words =
        |placed: &Placed<'_>| placed.token.form != Form::Dot && !placed.has_reached_cross() && !placed.is_merged;
    let areas: Vec<(usize, Rect)> =
        all.iter().enumerate().filter(|(_, placed)| has_words(placed)).map(|(n, placed)| (n, placed.area)).collect();
    for &(n, area) in &areas {
        let others = areas.iter().filter(|(other, _)| *other != n);
        let room = others.map(|(_, other)| scale_to_touch(area, *other)).fold(1.0, f64::min);
        let placed = &mut all[n];
        // A browser lays a text out again for each new scale, and SVG gets only one decimal place anyway.
        placed.scale = (libm::floor(placed.scale * room * 10.0 + 0.001) / 10.0).max(SMALLEST);
        placed.area = placed.token.area(area.centre(), placed.scale);
    }
}

/// Returns the factor by which two areas must shrink so that they only touch.
fn scale_to_touch(one: Rect, other: Rect) -> f64 {
    let across = (one.centre().x - other.centre().x).abs() / (one.width() + other.width());
    let down = (one.centre().y - other.centre().y).abs() / (one.height() + other.height());
    2.0 * across.max(down)
}
