//! The places of moving tokens. Each goes on from its previous place, grows out of its sender and shrinks into its
//! receiver with its words, and is smaller while it passes another one. While it is too small for its words, it is
//! drawn as a dot.
//!
//! A token moves from `earlier`, its [`Spot`] in the previous picture, towards its *goal*, the spot at the coming stop
//! if that is known. `flown` is the part of the flight that has passed, and decides three values:
//!
//! - the *share*: the position on the line, from 0 to 1;
//! - the *growth*: the size, from 0 for the smallest to 1;
//! - the *shift*: the offset from the line, in pixels.

use alloc::vec::Vec;

use super::placing::Placed;
use crate::geometry::{Point, Rect, bounded, mix, point};
use crate::motion::{Form, Spot, Track};
use crate::parts::Sheet;

/// The least scale of a token.
const MIN_SCALE: f64 = 0.4;

/// The share of a flight in which a token moves from the side of its line to the middle, or back.
const GLIDE: f64 = 0.1;

/// Returns the scale of a token that has grown by a share.
pub fn scale_of(growth: f64) -> f64 {
    mix(MIN_SCALE, 1.0, growth)
}

impl Placed<'_> {
    /// Lets the token start from where it was, and glide to its line. Call this before [`Placed::fly`].
    ///
    /// In straight rows, each server that sends requests has a vertical line, its *trunk*. Trunks move at once when
    /// their number changes, and the token would jump with them, even backwards.
    pub fn lag_behind_moved_trunk(&mut self, sheet: &Sheet<'_>) {
        let message = self.queue.first();
        let track = self.queue.track;
        let Some(earlier) = &mut self.earlier else { return };
        let place = |track: Track| (track.trunk, track.at_asker, track.is_split);
        let has_moved = place(earlier.track) != place(track);
        if !has_moved || message.is_held || sheet.seating.is_on_ring {
            return;
        }

        let from_asker = if message.asker() == message.from { earlier.share } else { 1.0 - earlier.share };
        let point_on = |track| Some(sheet.seating.line(message.asker(), message.asked(), track)?.at(from_asker));
        if let Some((before, now)) = point_on(earlier.track).zip(point_on(track)) {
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
        // The token stays inside the area for messages. Its margins are those of its full size, so that growing does
        // not push it back. In straight rows, its line ends at the right edge, so that margin shrinks with the token.
        let room = sheet.seating.message_area();
        let half_width = self.token.size.x / 2.0;
        let right_margin = if sheet.seating.is_on_ring { half_width } else { half_width * self.scale };
        let x = bounded(at.x, room.left + half_width, room.right - right_margin);
        self.area = self.token.area(point(x, at.y), self.scale);
    }

    /// Returns the token's share of its way. An *undisturbed* token, which has come straight from its sender, sets the
    /// pace: if it has covered half of its remaining way since `earlier`, so does this one. The result is therefore the
    /// same at every frame rate.
    fn share_between(&self, earlier: Spot, goal: Option<Spot>, flown: f64) -> f64 {
        let way = &self.way;
        let undisturbed = |flown| match self.token.form {
            Form::Dot => way.time_at(flown),
            _ => way.share_at(way.time_at(flown), self.token.size),
        };

        // A spot's share is of the whole line, of which a lost message travels only `reach`.
        let start = (earlier.share / way.reach).min(1.0);
        let end = goal.map_or(1.0, |goal| goal.share / way.reach);
        let undisturbed_start = undisturbed(earlier.flown);
        let undisturbed_end = goal.map_or(1.0, |goal| undisturbed(goal.flown));
        if undisturbed_end <= undisturbed_start {
            return start;
        }

        let progress = (undisturbed(flown) - undisturbed_start) / (undisturbed_end - undisturbed_start);
        mix(start, bounded(end, start, 1.0), progress)
    }

    fn growth_after(&self, earlier: Spot, goal: Option<Spot>, flown: f64) -> f64 {
        if self.queue.first().is_held {
            return 1.0;
        }
        let before = self.way.time_at(earlier.flown);
        let now = self.way.time_at(flown);
        let full_size = self.way.readable_times();

        // The token grows until the time of its full size begins. On the way to a goal, it does not shrink again.
        let is_growing = before < full_size.start;
        let growth = if is_growing { bounded(now / full_size.start, earlier.growth, 1.0) } else { earlier.growth };
        if goal.is_some() || now <= full_size.end {
            return growth;
        }

        // Afterwards, it shrinks evenly, and reaches 0 on arrival.
        if before < 1.0 { growth * (1.0 - now) / (1.0 - before.max(full_size.end)) } else { 0.0 }
    }

    fn shift_between(&self, earlier: Spot, goal: Option<Spot>, flown: f64) -> Point {
        // `span` is the part of the flight in which the shift would reach its target.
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

        // The token moves to its right by half of the extent across the line that does not fit into the gap.
        let across = (size.y + (size.x - size.y) * ahead.y.abs()) * self.scale + 2.0;
        let distance = (across - gap.width).max(0.0) / 2.0 * gap.opening;
        point(-ahead.y * distance, ahead.x * distance)
    }
}

/// Shrinks the tokens with words that would cover each other.
pub fn make_room(all: &mut [Placed<'_>]) {
    let has_words =
        |placed: &Placed<'_>| placed.token.form != Form::Dot && !placed.has_reached_cross() && !placed.is_merged;
    let areas: Vec<(usize, Rect)> = all
        .iter()
        .enumerate()
        .filter(|(_, placed)| has_words(placed))
        .map(|(index, placed)| (index, placed.area))
        .collect();

    for &(index, area) in &areas {
        let others = areas.iter().filter(|(other, _)| *other != index);
        let factor = others.map(|(_, other)| scale_to_touch(area, *other)).fold(1.0, f64::min);
        let placed = &mut all[index];
        // Round down to tenths: a browser lays a text out again for each new scale, and SVG gets only one decimal place
        // anyway. The 0.001 absorbs rounding errors.
        placed.scale = (libm::floor(placed.scale * factor * 10.0 + 0.001) / 10.0).max(MIN_SCALE);
        placed.area = placed.token.area(area.centre(), placed.scale);
    }
}

/// Returns the factor by which two areas must shrink so that they only touch.
fn scale_to_touch(one: Rect, other: Rect) -> f64 {
    let across = (one.centre().x - other.centre().x).abs() / (one.width() + other.width());
    let down = (one.centre().y - other.centre().y).abs() / (one.height() + other.height());
    2.0 * across.max(down)
}
