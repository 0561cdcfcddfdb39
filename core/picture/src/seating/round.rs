//! The ring without logs: a regular polygon whose servers are in reading order, two on each level. A wall passes
//! between two levels. The ring becomes an ellipse only where a circle has no room for the servers and their words.

use alloc::vec::Vec;
use core::f64::consts::{FRAC_PI_2, PI};

use raft_core::ServerId;

use super::clients::{self, ClientPlace};
use super::heights::{Rows, SMALLEST_DISC, TWO_ABREAST, smallest_disc};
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

/// The ratio of width to height that a ring must keep beside a column of clients.
const ROUND_ENOUGH: f64 = 0.8;

/// The height beyond which a ring claims no further width from the clients.
const AMPLE_RING: f64 = 400.0;

/// The ratio of width to height below which a ring is stretched to an ellipse.
const NARROW_RING: f64 = 0.7;

/// The most servers that a phone shows as large discs.
const MAX_LARGE_ON_PHONE: f64 = 5.0;

/// One or two servers at the same height.
struct Level {
    island: usize,
    servers: Vec<ServerId>,
    /// The number of servers above it.
    before: usize,
    /// The cosine of its angle in the polygon: 1 at the top of the ring, and -1 at the bottom.
    cosine: f64,
}

/// The heights between which a ring has room.
struct Room {
    /// The highest place of the first level.
    first: f64,
    /// The lowest place of the last level.
    last: f64,
    /// The limits of the disc behind the servers, which reaches beyond a level of two.
    disc: (f64, f64),
}

impl Room {
    fn height(&self) -> f64 {
        self.last - self.first
    }

    /// Returns the radius of the largest disc, if the first level has this cosine.
    fn largest_disc(&self, first_cosine: f64) -> f64 {
        ((self.disc.1 - self.first) / (1.0 + first_cosine)).min((self.disc.1 - self.disc.0) / 2.0)
    }

    /// Returns the place of the first level that centres a ring, whose disc reaches this far above and under its levels.
    fn top_of(&self, height: f64, above: f64, under: f64) -> f64 {
        let (highest, lowest) = (self.first.max(self.disc.0 + above), self.last.min(self.disc.1 - under) - height);
        bounded((highest + lowest) / 2.0, self.first, self.last - height)
    }
}

/// Returns the number of servers on a full level. A site's band needs levels of its own, and a narrow picture has no
/// room for two servers with their words.
pub(super) fn per_level(moment: &Moment<'_>, view: &View<'_>) -> usize {
    let narrowest = if view.server_notes.is_empty() { TWO_ABREAST } else { TWO_ABREAST_WITH_NOTES };
    if moment.sites.is_empty() && view.width >= narrowest { 2 } else { 1 }
}

/// Returns the greatest number of levels in a run with this many islands, each of which can leave one server over.
pub(super) fn level_count(moment: &Moment<'_>, view: &View<'_>, islands: usize) -> usize {
    let seats = seat_count(moment, view);
    if per_level(moment, view) == 1 { seats } else { ((seats + islands) / 2).min(seats) }
}

impl Seating {
    /// Returns the places of the servers on a ring without logs.
    pub(super) fn round(moment: &Moment<'_>, view: &View<'_>) -> Seating {
        let sized = |place| {
            let mut seating = Seating { is_spread: true, ring: 1.0, ..Seating::blank(view, place) };
            let rows = seating.divide_height(moment, view);
            seating.size_ring_discs(moment, view, &rows);
            seating.size_servers(moment, view);
            (seating, rows)
        };
        let leaves_ring = |(seating, rows): &(Seating, Rows)| {
            seating.is_round && 2.0 * seating.reach_with_words_beside() >= ROUND_ENOUGH * rows.room.min(AMPLE_RING)
        };
        let beside = clients::allows(ClientPlace::Column, moment, view).then(|| sized(ClientPlace::Column));
        let (mut seating, rows) = beside.filter(leaves_ring).unwrap_or_else(|| sized(ClientPlace::Above));
        let per_level = per_level(moment, view);
        let levels = levels(&rows.groups, per_level);
        seating.servers = moment.servers.iter().map(|server| Seat::of(server.id)).collect();
        seating.lane = seating.width - seating.client_column();
        if levels.is_empty() {
            return seating;
        }
        // On a phone, words beside the servers would leave a narrow ellipse.
        if seating.width < TIGHT && seating.is_round && per_level == 2 && rows.groups.len() == 1 && levels.len() > 1 {
            let mut lifted = seating.clone();
            lifted.words.y = lifted.words.y.min(LIFTED_WORDS);
            lifted.spread_levels(&levels, &rows, true);
            if lifted.has_room_for_words() {
                return lifted;
            }
        }
        seating.spread_levels(&levels, &rows, false);
        seating
    }

    /// Sets the shape and the height of a server, for the moment of the run with the most walls.
    fn size_ring_discs(&mut self, moment: &Moment<'_>, view: &View<'_>, rows: &Rows) {
        let (seats, islands) = (seat_count(moment, view) as f64, rows.frame.islands as f64);
        let per_level = per_level(moment, view) as f64;
        let steps = rows.count - islands;
        // Single servers take turns on the two sides, so their discs can be higher than their levels.
        let is_staggered = per_level == 1.0 && self.can_stagger(seats);
        let radii_per_step = if is_staggered { CLOSE_SPACING } else { WIDE_SPACING };
        let fitting = (rows.room / (steps * radii_per_step + 2.0 * islands)).min(self.width / (seats + 5.0));
        self.is_round = fitting >= smallest_disc(view);
        self.half.y = if self.is_round {
            // Smaller discs leave longer lines for the messages.
            let largest = match self.width < TIGHT {
                true if seats > MAX_LARGE_ON_PHONE => SMALLEST_DISC,
                true => 29.0,
                false => 46.0,
            };
            bounded(rows.room / (seats + 5.0), SMALLEST_DISC, largest).min(fitting)
        } else {
            (rows.room / rows.count / 2.0 - 1.5).min(16.0)
        };
        let step = if steps > 0.0 { (rows.room - 2.0 * islands * self.half.y) / steps } else { rows.room };
        self.pitch = step / per_level;
    }

    /// Returns the greatest distance of a server from the ring's axis at which its words fit beside it.
    fn reach_with_words_beside(&self) -> f64 {
        (self.width - self.client_column()) / 2.0 - self.half.x - self.word_gap() - self.words.x - 4.0
    }

    /// Puts the levels on the largest ring that has room. With `lifts_words`, words go above or under their server
    /// where they do not fit beside it.
    fn spread_levels(&mut self, levels: &[Level], rows: &Rows, lifts_words: bool) {
        let room = self.room_for_levels(levels, rows, lifts_words);
        let (first, last) = (levels[0].cosine, levels[levels.len() - 1].cosine);
        let span = (first - last).max(0.001);
        let has_disc = rows.groups.len() == 1 && self.servers.len() > 2;
        let reach = if lifts_words { self.width / 2.0 - BESIDE_LIFTED_WORDS } else { self.reach_with_words_beside() };
        let mut radius = if levels.len() > 1 { room.height() / span } else { 130.0 };
        if has_disc {
            radius = radius.min(room.largest_disc(first)).min(self.lane / 2.0 - 4.0);
        }
        radius = radius.min(reach / levels.iter().map(|level| sine(level.cosine)).fold(0.1, f64::max));

        // The lines of a narrow ring get their length from its height.
        let is_narrow = !lifts_words && 2.0 * reach < room.height() * NARROW_RING;
        let least_step = self.least_step(levels) + if is_narrow { 36.0 } else { 0.0 };
        let gap = 2.0 * self.half.y + rows.frame.divider();
        let walls = rows.groups.len() - 1;
        let lowest = (levels.len() - 1 - walls) as f64 * least_step + walls as f64 * gap.max(least_step);
        let lowest = if is_narrow { lowest.max(NARROW_RING * room.height()) } else { lowest };
        let height = if levels.len() > 1 { (radius * span).max(lowest).min(room.height()) } else { 0.0 };
        let depths = self.depths(levels, height, gap);
        let half_height = height / span;

        // Levels that have moved stay on the circle. Between walls, the ring is no circle anyway.
        let is_on_circle = has_disc && has_pairs(levels);
        let across = |n: usize| sine(if is_on_circle { first - depths[n] / half_height } else { levels[n].cosine });
        let widest = (0..levels.len()).map(across).fold(0.1, f64::max);
        let half_side = sine(cosine(PI / self.servers.len().max(2) as f64));
        let for_tokens = (self.half.x + SHORTEST_LINE / 2.0) / half_side;
        let half_width = bounded(radius.max(for_tokens), 0.0, reach / widest);

        let beyond = |cosine: f64| if has_disc { half_height * (1.0 - cosine.abs()) } else { 0.0 };
        let top = room.top_of(height, beyond(first), beyond(last));
        // The ring keeps the middle of the picture unless the clients need it.
        let after_clients =
            self.client_column() + self.lane / 2.0 - self.reach_with_words_beside() + half_width * widest;
        let middle = if self.client_column() > 0.0 { after_clients.max(self.width / 2.0) } else { self.width / 2.0 };
        self.oval = Rect::around(point(middle, top + half_height * first), 2.0 * half_width, 2.0 * half_height);
        for (n, level) in levels.iter().enumerate() {
            self.seat_level(level, top + depths[n], half_width * across(n), lifts_words);
        }
        let steps = levels.windows(2).zip(depths.windows(2)).filter(|(pair, _)| pair[0].island == pair[1].island);
        let step = steps.map(|(_, depths)| depths[1] - depths[0]).next().unwrap_or(2.0 * self.half.y + 4.0);
        self.pitch = if has_pairs(levels) { step / 2.0 } else { step };
        self.surround_islands(rows);
    }

    fn room_for_levels(&self, levels: &[Level], rows: &Rows, lifts_words: bool) -> Room {
        let margin =
            |level: &Level| self.half.y + if lifts_words && level.servers.len() == 2 { self.words.y } else { 0.0 };
        let under_rows = rows.frame.height_with(1) - rows.frame.head;
        Room {
            first: rows.frame.head + margin(&levels[0]),
            last: self.height - under_rows - margin(&levels[levels.len() - 1]),
            // The disc may go behind the heading and the key.
            disc: (rows.frame.head - 22.0, self.height - 4.0),
        }
    }

    /// Returns the distance that two levels need for their servers and words.
    fn least_step(&self, levels: &[Level]) -> f64 {
        (2.0 * self.half.y + 4.0).max(self.words.y + 2.0) * if has_pairs(levels) { 1.0 } else { 0.75 }
    }

    /// Returns the distance of each level from the first, in a ring of this height. Two levels with a wall between
    /// them are at least `gap` apart.
    fn depths(&self, levels: &[Level], height: f64, gap: f64) -> Vec<f64> {
        let (first, last) = (&levels[0], &levels[levels.len() - 1]);
        let even = height / (levels.len() - 1).max(1) as f64;
        if last.island > 0 || !has_pairs(levels) {
            let across_wall = even.max(gap);
            let steps = (levels.len() - 1 - last.island).max(1);
            let step = (height - last.island as f64 * across_wall) / steps as f64;
            let depth =
                |(n, level): (usize, &Level)| (n - level.island) as f64 * step + level.island as f64 * across_wall;
            return levels.iter().enumerate().map(depth).collect();
        }
        let regular = |level: &Level| height * (first.cosine - level.cosine) / (first.cosine - last.cosine).max(0.001);
        // Near the poles, the levels of a polygon are close together. They spread out as far as they must.
        let closest = levels.get(1).map_or(even, regular);
        let evenness = bounded((self.least_step(levels) - closest) / (even - closest).max(0.1), 0.0, 1.0);
        levels.iter().enumerate().map(|(n, level)| mix(regular(level), n as f64 * even, evenness)).collect()
    }

    /// Puts the servers of a level at a height, and at a distance from the ring's axis.
    fn seat_level(&mut self, level: &Level, y: f64, across: f64, lifts_words: bool) {
        let is_pair = level.servers.len() == 2;
        let across = if is_pair { across.max(self.half.x + 5.0) } else { across };
        let is_lifted = lifts_words && across > self.reach_with_words_beside();
        let (centre, words) = (self.oval.centre(), self.words.x);
        let to_words = self.half.x + self.word_gap();
        for (n, id) in level.servers.iter().enumerate() {
            let Some(seat) = self.servers.iter_mut().find(|seat| seat.id == *id) else { continue };
            let is_right = if is_pair { n == 1 } else { level.before.is_multiple_of(2) };
            seat.side = if is_right { 1.0 } else { -1.0 };
            seat.at = point(centre.x + seat.side * across, y);
            seat.row = level.before + n;
            seat.island = level.island;
            seat.to_words = to_words;
            if is_lifted {
                seat.lift = if y <= centre.y { -1.0 } else { 1.0 };
                // Above a server, they move outwards, away from the words of the first server.
                let to_edge = if y <= centre.y && level.before == 1 { centre.x - across } else { BESIDE_LIFTED_WORDS };
                seat.to_words = (to_edge - 4.0 - words).min(6.0);
            }
        }
    }

    /// Sets the areas of the islands. A wall runs halfway between two of them.
    fn surround_islands(&mut self, rows: &Rows) {
        let height_of = |id: Option<&ServerId>| id.and_then(|id| self.seat(*id)).map_or(0.0, |seat| seat.at.y);
        let edges = |servers: &Vec<ServerId>| {
            (height_of(servers.first()) - self.half.y, height_of(servers.last()) + self.half.y)
        };
        let mut edges: Vec<(f64, f64)> = rows.groups.iter().map(edges).collect();
        for n in 1..edges.len() {
            let spare = edges[n].0 - edges[n - 1].1 - rows.frame.divider();
            let above_wall = ((spare - rows.frame.foot) / 2.0).max(0.0);
            edges[n - 1].1 += above_wall;
            edges[n].0 -= spare - above_wall;
        }
        for (n, (servers, (top, bottom))) in rows.groups.iter().zip(edges).enumerate() {
            self.add_island(Island::around(servers.clone(), top, bottom, rows.frame.foot), n + 1 == rows.groups.len());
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
            let is_at_pole = per_level == 2 && servers.len() == 1 && (before == 0 || before + 1 == count);
            let cosine = match is_at_pole {
                true if before == 0 => 1.0,
                true => -1.0,
                false => cosine(PI * (before as f64 + servers.len() as f64 / 2.0) / count as f64),
            };
            levels.push(Level { island, servers: servers.to_vec(), before, cosine });
            before += servers.len();
        }
    }
    levels
}

fn has_pairs(levels: &[Level]) -> bool {
    levels.iter().any(|level| level.servers.len() == 2)
}

/// Returns the cosine of an angle from 0 to π. This series is exact enough, and much less code than that of `libm`.
fn cosine(angle: f64) -> f64 {
    let x = FRAC_PI_2 - angle;
    x * [72.0, 42.0, 20.0, 6.0].into_iter().fold(1.0, |rest, divisor| 1.0 - x * x / divisor * rest)
}

/// Returns the sine that belongs to a cosine.
fn sine(cosine: f64) -> f64 {
    libm::sqrt((1.0 - cosine * cosine).max(0.0))
}
