//! The ring without logs: a regular polygon whose servers are in reading order, two on each level. A wall passes
//! between two levels. The ring becomes an ellipse only where a circle has no room for the servers and their words.
//!
//! ```text
//!         (S1)            a level of one, at a pole
//!    (S2)      (S3)       a level of two
//!      (S4)  (S5)
//! ```
//!
//! The *depth* of a level is its distance from the first one. The *reach* is the greatest distance that a server may
//! have from the ring's vertical axis. The *backdrop* is the disc behind a ring without walls.

use alloc::vec::Vec;
use core::f64::consts::{FRAC_PI_2, PI};
use core::ops::Range;

use raft_core::ServerId;

use super::clients::{self, ClientPlace};
use super::heights::{Rows, SMALLEST_DISC, TWO_ABREAST, pill_half_height, smallest_disc};
use super::{Island, Seat, Seating, TIGHT, seat_count};
use crate::geometry::{Rect, bounded, mix, point};
use crate::moment::Moment;
use crate::view::View;

/// The length of a line between two neighbours, on which a token has room.
const SHORTEST_LINE: f64 = 66.0;

/// The distance from the edge of the picture to the middle of a server whose words are above or under it.
const BESIDE_LIFTED_WORDS: f64 = 45.0;

/// The height of three lines of words above or under a server.
const LIFTED_WORDS: f64 = 46.0;

/// The width that two servers need side by side if their words include notes.
const TWO_ABREAST_WITH_NOTES: f64 = 420.0;

/// The distance between two levels whose servers are on different sides, in radii of a disc.
const CLOSE_SPACING: f64 = 1.5;

/// The same for servers above each other, which need a gap.
const WIDE_SPACING: f64 = 2.15;

/// The least space between two servers above each other.
const LEVEL_GAP: f64 = 4.0;

/// The ratio of width to height that a ring must keep beside a column of clients.
const ROUND_ENOUGH: f64 = 0.8;

/// The height beyond which a ring claims no further width from the clients.
const AMPLE_RING: f64 = 400.0;

/// The ratio of width to height below which a ring is stretched to an ellipse.
const NARROW_RING: f64 = 0.7;

/// A lower limit for a sine that is used as a divisor.
const MIN_SINE: f64 = 0.1;

/// The most servers that a phone shows as large discs.
const MAX_LARGE_ON_PHONE: f64 = 5.0;

/// The radius of a ring with only one level, which its height does not determine.
const FLAT_RING_RADIUS: f64 = 130.0;

/// The further distance between the levels of a narrow ring.
const NARROW_RING_STRETCH: f64 = 36.0;

/// The position of the words of the servers.
#[derive(Clone, Copy, PartialEq)]
enum Words {
    Beside,
    /// Above or under each server beside which they do not fit.
    Lifted,
}

/// One or two servers at the same height.
struct Level {
    island: usize,
    servers: Vec<ServerId>,
    /// The number of servers above it.
    before: usize,
    /// The cosine of its angle in the polygon: 1 at the top of the ring, and -1 at the bottom.
    cosine: f64,
}

/// The limits of a ring.
struct Room {
    /// The least y of the first level.
    top: f64,
    /// The greatest y of the last level.
    bottom: f64,
    reach: f64,
    has_backdrop: bool,
    /// The limits of the backdrop, which extends beyond a first or last level of two.
    backdrop_top: f64,
    backdrop_bottom: f64,
}

impl Room {
    fn height(&self) -> f64 {
        self.bottom - self.top
    }

    /// Returns the radius of the largest backdrop.
    fn largest_backdrop(&self, first: &Level) -> f64 {
        let under_first_level = (self.backdrop_bottom - self.top) / (1.0 + first.cosine);
        under_first_level.min((self.backdrop_bottom - self.backdrop_top) / 2.0)
    }

    /// Returns the y of the first level that centres the ring. `height` is the depth of the last level.
    fn centred_top(&self, levels: &[Level], height: f64, radius_y: f64) -> f64 {
        let backdrop_beyond =
            |level: &Level| if self.has_backdrop { radius_y * (1.0 - level.cosine.abs()) } else { 0.0 };
        let min_y = self.top.max(self.backdrop_top + backdrop_beyond(&levels[0]));
        let max_y = self.bottom.min(self.backdrop_bottom - backdrop_beyond(&levels[levels.len() - 1])) - height;
        bounded((min_y + max_y) / 2.0, self.top, self.bottom - height)
    }
}

/// Returns the number of servers on a full level. A site's band needs levels of its own, and a narrow picture has no
/// room for two servers with their words.
pub(super) fn per_level(moment: &Moment<'_>, view: &View<'_>) -> usize {
    let narrowest = if view.server_notes.is_empty() { TWO_ABREAST } else { TWO_ABREAST_WITH_NOTES };
    if moment.sites.is_empty() && view.width >= narrowest { 2 } else { 1 }
}

/// Returns the greatest number of levels in a run with this many islands, each of which can have a level of one.
pub(super) fn level_count(moment: &Moment<'_>, view: &View<'_>, islands: usize) -> usize {
    let seats = seat_count(moment, view);
    if per_level(moment, view) == 1 { seats } else { ((seats + islands) / 2).min(seats) }
}

impl Seating {
    /// Puts the servers on a ring without logs.
    pub(super) fn round(moment: &Moment<'_>, view: &View<'_>) -> Seating {
        let (mut seating, rows) = Seating::sized_beside_column(moment, view)
            .unwrap_or_else(|| Seating::sized_for_ring(ClientPlace::Above, moment, view));
        let per_level = per_level(moment, view);
        let levels = levels(&rows.groups, per_level);
        seating.servers = moment.servers.iter().map(|server| Seat::of(server.id)).collect();
        seating.lane = seating.width - seating.client_column();
        if levels.is_empty() {
            return seating;
        }

        // On a phone, words beside the servers would leave a narrow ellipse.
        let is_polygon = per_level == 2 && rows.groups.len() == 1 && levels.len() > 1;
        if seating.width < TIGHT && seating.has_discs && is_polygon {
            let mut lifted = seating.clone();
            lifted.words.y = lifted.words.y.min(LIFTED_WORDS);
            lifted.spread_levels(&levels, &rows, Words::Lifted);
            if lifted.has_room_for_words() {
                return lifted;
            }
        }

        seating.spread_levels(&levels, &rows, Words::Beside);
        seating
    }

    /// Returns the sizes with a column of clients, unless that column would leave too narrow a ring.
    fn sized_beside_column(moment: &Moment<'_>, view: &View<'_>) -> Option<(Seating, Rows)> {
        if !clients::allows(ClientPlace::Column, moment, view) {
            return None;
        }

        let (seating, rows) = Seating::sized_for_ring(ClientPlace::Column, moment, view);
        let is_wide_enough = 2.0 * seating.reach_with_words_beside() >= ROUND_ENOUGH * rows.room.min(AMPLE_RING);
        (seating.has_discs && is_wide_enough).then_some((seating, rows))
    }

    /// Returns a seating with sizes, but without positions.
    fn sized_for_ring(client_place: ClientPlace, moment: &Moment<'_>, view: &View<'_>) -> (Seating, Rows) {
        let mut seating = Seating { is_on_ring: true, ring_only_progress: 1.0, ..Seating::blank(view, client_place) };
        let rows = seating.divide_height(moment, view);
        seating.set_ring_server_height(moment, view, &rows);
        seating.set_server_width_and_words(moment, view);
        (seating, rows)
    }

    /// Chooses between discs and pills, and sets `half.y` and `pitch`, for the moment of the run with the most walls.
    fn set_ring_server_height(&mut self, moment: &Moment<'_>, view: &View<'_>, rows: &Rows) {
        let seats = seat_count(moment, view) as f64;
        let islands = rows.frame.islands as f64;
        let per_level = per_level(moment, view) as f64;
        let steps = rows.count - islands;

        // Single servers take turns on the two sides, so their discs can be higher than their levels.
        let is_staggered = per_level == 1.0 && self.can_stagger(seats);
        let radii_per_step = if is_staggered { CLOSE_SPACING } else { WIDE_SPACING };
        let fitting_radius = (rows.room / (steps * radii_per_step + 2.0 * islands)).min(self.width / (seats + 5.0));

        self.has_discs = fitting_radius >= smallest_disc(view);
        self.half.y = if self.has_discs {
            // Smaller discs leave longer lines for the messages.
            let largest = match self.width < TIGHT {
                true if seats > MAX_LARGE_ON_PHONE => SMALLEST_DISC,
                true => 29.0,
                false => 46.0,
            };
            bounded(rows.room / (seats + 5.0), SMALLEST_DISC, largest).min(fitting_radius)
        } else {
            pill_half_height(rows.room / rows.count)
        };

        let step = if steps > 0.0 { (rows.room - 2.0 * islands * self.half.y) / steps } else { rows.room };
        self.pitch = step / per_level;
    }

    /// Returns the greatest distance of a server from the ring's axis at which its words fit beside it.
    fn reach_with_words_beside(&self) -> f64 {
        (self.width - self.client_column()) / 2.0 - self.half.x - self.word_gap() - self.words.x - 4.0
    }

    /// Puts the levels on the largest ring that has room. It starts as a circle, and then grows higher if the levels
    /// are too close, and wider if the lines are too short for tokens. There must be at least one level.
    fn spread_levels(&mut self, levels: &[Level], rows: &Rows, words: Words) {
        let room = self.room_for_levels(levels, rows, words);
        let radius = self.largest_circle(levels, &room);

        let height = if levels.len() > 1 {
            let min_height = self.min_ring_height(levels, rows, &room, words);
            (radius * height_in_radii(levels)).max(min_height).min(room.height())
        } else {
            0.0
        };
        let depths = self.depths(levels, rows, height);
        let radius_y = height / height_in_radii(levels);

        // `depths` can move a level away from its angle in the polygon. Its sine then follows from its new depth, so
        // that its servers stay on the backdrop's edge.
        let is_on_circle = room.has_backdrop && has_pairs(levels);
        let first_cosine = levels[0].cosine;
        let sine_of =
            |n: usize| sine(if is_on_circle { first_cosine - depths[n] / radius_y } else { levels[n].cosine });
        let max_sine = (0..levels.len()).map(sine_of).fold(MIN_SINE, f64::max);
        let radius_x = bounded(radius.max(self.radius_for_tokens()), 0.0, room.reach / max_sine);

        let top = room.centred_top(levels, height, radius_y);
        let centre = point(self.ring_axis(radius_x * max_sine), top + radius_y * first_cosine);
        self.oval = Rect::around(centre, 2.0 * radius_x, 2.0 * radius_y);

        for (n, level) in levels.iter().enumerate() {
            self.seat_level(level, top + depths[n], radius_x * sine_of(n), words);
        }
        self.pitch = self.ring_pitch(levels, &depths);
        self.surround_islands(rows);
    }

    fn room_for_levels(&self, levels: &[Level], rows: &Rows, words: Words) -> Room {
        let is_lifted = words == Words::Lifted;
        let margin =
            |level: &Level| self.half.y + if is_lifted && level.servers.len() == 2 { self.words.y } else { 0.0 };
        let under_rows = rows.frame.height_with(1) - rows.frame.head;

        Room {
            top: rows.frame.head + margin(&levels[0]),
            bottom: self.height - under_rows - margin(&levels[levels.len() - 1]),
            reach: if is_lifted { self.width / 2.0 - BESIDE_LIFTED_WORDS } else { self.reach_with_words_beside() },
            has_backdrop: rows.groups.len() == 1 && self.servers.len() > 2,
            // The backdrop may go behind the heading and the key.
            backdrop_top: rows.frame.head - 22.0,
            backdrop_bottom: self.height - 4.0,
        }
    }

    /// Returns the radius of the largest circle whose servers and backdrop have room.
    fn largest_circle(&self, levels: &[Level], room: &Room) -> f64 {
        let mut radius = if levels.len() > 1 { room.height() / height_in_radii(levels) } else { FLAT_RING_RADIUS };
        if room.has_backdrop {
            radius = radius.min(room.largest_backdrop(&levels[0])).min(self.lane / 2.0 - 4.0);
        }

        let max_sine = levels.iter().map(|level| sine(level.cosine)).fold(MIN_SINE, f64::max);
        radius.min(room.reach / max_sine)
    }

    /// Returns the distance that the last level needs from the first.
    fn min_ring_height(&self, levels: &[Level], rows: &Rows, room: &Room, words: Words) -> f64 {
        // A narrow ring must be higher, so that its lines are still long enough.
        let is_narrow = words == Words::Beside && 2.0 * room.reach < room.height() * NARROW_RING;
        let step = self.min_step(levels) + if is_narrow { NARROW_RING_STRETCH } else { 0.0 };

        let walls = rows.groups.len() - 1;
        let plain_steps = levels.len() - 1 - walls;
        let height = plain_steps as f64 * step + walls as f64 * self.min_step_across_wall(rows).max(step);
        if is_narrow { height.max(NARROW_RING * room.height()) } else { height }
    }

    /// Returns the radius from which the line between two neighbours has room for a token.
    fn radius_for_tokens(&self) -> f64 {
        // Half a side of a regular polygon with n corners is sin(π/n) radii long.
        let half_side = sine(cosine(PI / self.servers.len().max(2) as f64));
        (self.half.x + SHORTEST_LINE / 2.0) / half_side
    }

    /// Returns the x of the ring's centre, which keeps the middle of the picture unless the clients need it.
    fn ring_axis(&self, half_width: f64) -> f64 {
        let after_clients = self.client_column() + self.lane / 2.0 - self.reach_with_words_beside() + half_width;
        if self.client_column() > 0.0 { after_clients.max(self.width / 2.0) } else { self.width / 2.0 }
    }

    /// Returns the height per server, measured between the first two levels that have no wall between them.
    fn ring_pitch(&self, levels: &[Level], depths: &[f64]) -> f64 {
        let step = match levels.windows(2).position(|pair| pair[0].island == pair[1].island) {
            Some(n) => depths[n + 1] - depths[n],
            None => 2.0 * self.half.y + LEVEL_GAP,
        };
        if has_pairs(levels) { step / 2.0 } else { step }
    }

    /// Returns the distance that two levels need for their servers and words.
    fn min_step(&self, levels: &[Level]) -> f64 {
        let step = (2.0 * self.half.y + LEVEL_GAP).max(self.words.y + 2.0);
        // Single servers take turns on the two sides, so their levels may overlap.
        if has_pairs(levels) { step } else { step * 0.75 }
    }

    fn min_step_across_wall(&self, rows: &Rows) -> f64 {
        2.0 * self.half.y + rows.frame.divider()
    }

    /// Returns the depth of each level in a ring of this height.
    fn depths(&self, levels: &[Level], rows: &Rows, height: f64) -> Vec<f64> {
        let (first, last) = (&levels[0], &levels[levels.len() - 1]);
        let even_step = height / (levels.len() - 1).max(1) as f64;

        // With walls or without pairs, all steps are equal, except that a step across a wall can be longer.
        let walls = last.island;
        if walls > 0 || !has_pairs(levels) {
            let across_wall = even_step.max(self.min_step_across_wall(rows));
            let plain_steps = (levels.len() - 1 - walls).max(1);
            let step = (height - walls as f64 * across_wall) / plain_steps as f64;
            let depth =
                |(n, level): (usize, &Level)| (n - level.island) as f64 * step + level.island as f64 * across_wall;
            return levels.iter().enumerate().map(depth).collect();
        }

        // Near the poles, the levels of a polygon are close together. They move towards even steps as far as they must.
        let polygon_depth = |level: &Level| height * (first.cosine - level.cosine) / height_in_radii(levels);
        let first_step = levels.get(1).map_or(even_step, polygon_depth);
        let evenness = bounded((self.min_step(levels) - first_step) / (even_step - first_step).max(0.1), 0.0, 1.0);
        levels.iter().enumerate().map(|(n, level)| mix(polygon_depth(level), n as f64 * even_step, evenness)).collect()
    }

    fn seat_level(&mut self, level: &Level, y: f64, from_axis: f64, words: Words) {
        let is_pair = level.servers.len() == 2;
        let from_axis = if is_pair { from_axis.max(self.half.x + 5.0) } else { from_axis };
        let is_lifted = words == Words::Lifted && from_axis > self.reach_with_words_beside();
        let centre = self.oval.centre();
        let to_words = self.half.x + self.word_gap();

        for (n, id) in level.servers.iter().enumerate() {
            let Some(seat) = self.servers.iter_mut().find(|seat| seat.id == *id) else { continue };
            let is_right = if is_pair { n == 1 } else { level.before.is_multiple_of(2) };
            seat.side = if is_right { 1.0 } else { -1.0 };
            seat.at = point(centre.x + seat.side * from_axis, y);
            seat.row = level.before + n;
            seat.island = level.island;
            seat.to_words = to_words;

            if is_lifted {
                let is_above = y <= centre.y;
                seat.lift = if is_above { -1.0 } else { 1.0 };
                // Words above the second level move outwards, away from those of the first server.
                let to_edge = if is_above && level.before == 1 { centre.x - from_axis } else { BESIDE_LIFTED_WORDS };
                seat.to_words = (to_edge - 4.0 - self.words.x).min(6.0);
            }
        }
    }

    /// Sets the areas of the islands. A wall runs halfway between two of them.
    fn surround_islands(&mut self, rows: &Rows) {
        let y_of = |id: Option<&ServerId>| id.and_then(|id| self.seat(*id)).map_or(0.0, |seat| seat.at.y);
        let span_of = |servers: &Vec<ServerId>| y_of(servers.first()) - self.half.y..y_of(servers.last()) + self.half.y;
        let mut spans: Vec<Range<f64>> = rows.groups.iter().map(span_of).collect();

        // Two neighbours grow towards each other until only the divider is between them.
        for n in 1..spans.len() {
            let spare = spans[n].start - spans[n - 1].end - rows.frame.divider();
            let above_wall = ((spare - rows.frame.foot) / 2.0).max(0.0);
            spans[n - 1].end += above_wall;
            spans[n].start -= spare - above_wall;
        }

        for (n, (servers, span)) in rows.groups.iter().zip(spans).enumerate() {
            let is_last = n + 1 == rows.groups.len();
            self.add_island(Island::around(servers.clone(), span.start, span.end, rows.frame.foot), is_last);
        }
    }

    /// Returns true if the words of each server are inside the picture, and clear of the other servers and words.
    fn has_room_for_words(&self) -> bool {
        let picture = Rect::new(0.0, 0.0, self.width, self.height);
        self.servers.iter().all(|seat| {
            let words = self.words_area(seat);
            let mut others = self.servers.iter().filter(|other| other.id != seat.id);
            picture.contains(words)
                && others.all(|other| !words.overlaps(self.body(other)) && !words.overlaps(self.words_area(other)))
        })
    }
}

/// Divides the islands into levels, from the top.
fn levels(islands: &[Vec<ServerId>], per_level: usize) -> Vec<Level> {
    let count: usize = islands.iter().map(Vec::len).sum();
    let mut levels = Vec::new();
    let mut before = 0;
    for (island, servers) in islands.iter().enumerate() {
        // A server that is left over takes a pole if it can: the upper one in the first island, or else the lower one.
        let (at_pole, others) = servers.split_at(if island == 0 { servers.len() % per_level } else { 0 });
        for servers in at_pole.chunks(1).chain(others.chunks(per_level)) {
            let is_left_over = per_level == 2 && servers.len() == 1;
            let cosine = if is_left_over && before == 0 {
                1.0
            } else if is_left_over && before + 1 == count {
                -1.0
            } else {
                cosine(PI * (before as f64 + servers.len() as f64 / 2.0) / count as f64)
            };
            levels.push(Level { island, servers: servers.to_vec(), before, cosine });
            before += servers.len();
        }
    }
    levels
}

/// Returns the distance from the first level to the last on a circle of radius 1. It is never 0.
fn height_in_radii(levels: &[Level]) -> f64 {
    (levels[0].cosine - levels[levels.len() - 1].cosine).max(0.001)
}

fn has_pairs(levels: &[Level]) -> bool {
    levels.iter().any(|level| level.servers.len() == 2)
}

/// Returns the cosine of an angle from 0 to π. This series is exact enough, and much less code than that of `libm`.
fn cosine(angle: f64) -> f64 {
    // The Taylor series of sin x, in Horner's form: x (1 - x²/(2·3) (1 - x²/(4·5) (…))).
    let x = FRAC_PI_2 - angle;
    x * [72.0, 42.0, 20.0, 6.0].into_iter().fold(1.0, |rest, divisor| 1.0 - x * x / divisor * rest)
}

/// Returns the sine that belongs to a cosine.
fn sine(cosine: f64) -> f64 {
    libm::sqrt((1.0 - cosine * cosine).max(0.0))
}
