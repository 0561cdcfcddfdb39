//! The layout of the picture: all its numbers that are not in the stylesheet.
//!
//! One unit is one CSS pixel, whatever the size of the box. Type and click targets therefore keep their size, and only
//! distances shrink.

use core::f64::consts::PI;

pub use raft_sim_picture::geometry::{Point, circle, draw, tenths, translate};

/// A shape that is drawn at many positions, as path data. Only the start of its outline depends on the position, so the
/// rest is formatted once.
#[derive(Clone, PartialEq, Debug)]
pub struct Stamp {
    start: Point,
    rest: String,
}

impl Stamp {
    /// Creates an outline from a start and the following steps, as in [`draw`].
    pub fn new(start: Point, steps: &[(&str, f64)], end: &str) -> Stamp {
        let mut rest = String::new();
        draw(&mut rest, steps, end);
        Stamp { start, rest }
    }

    /// Creates a circle.
    pub fn circle(r: f64) -> Stamp {
        let mut stamp = Stamp::new(Point { x: -r, y: 0.0 }, &[], "");
        for across in [2.0 * r, -2.0 * r] {
            draw(&mut stamp.rest, &[("a", r), (" ", r)], " 0 1 0 ");
            draw(&mut stamp.rest, &[("", across)], " 0");
        }
        stamp.rest.push('z');
        stamp
    }

    /// Adds the shape around a point.
    pub fn press(&self, path: &mut String, at: Point) {
        draw(path, &[("M", at.x + self.start.x), (" ", at.y + self.start.y)], &self.rest);
    }
}

/// The ring of servers with the clients beside it.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Ring {
    /// Width of the box.
    pub width: f64,
    /// Height of the box.
    pub height: f64,
    /// Radius of a server.
    pub server: f64,
    /// Half the size of a message.
    pub message: f64,
    /// The servers, in order, the first one on top, clockwise.
    pub servers: Vec<Point>,
    /// The clients, in order, from the upper right corner down.
    pub clients: Vec<Point>,
    /// The height of a client. Many clients are lower.
    pub client_height: f64,
    /// The sites of the scenario.
    pub sites: Vec<SiteArea>,
}

/// The area of a site. Its servers are side by side.
#[derive(Clone, PartialEq, Debug)]
pub struct SiteArea {
    /// The name of the site.
    pub name: String,
    /// The positions of its servers, clockwise.
    pub servers: Vec<Point>,
    /// The position of its name.
    pub label: Point,
}

/// The distance from a server to the edge of the band of its site.
pub const SITE_EDGE: f64 = 17.0;

/// The height of the label of a message.
pub const TAG: f64 = 18.0;

/// Width and height of a client.
pub const CLIENT: (f64, f64) = (80.0, 44.0);

/// The maximum radius of the ring. A larger one is hard to see as a whole.
const LARGEST: f64 = 218.0;

/// Half the minimum width of a ring in a low box.
const FLATTEST: f64 = 150.0;

impl Ring {
    /// Creates a ring that fits into a box.
    pub fn fit(width: f64, height: f64, servers: usize, clients: usize) -> Ring {
        Ring::around(width, height, (0..servers).map(|n| on_circle(n, servers)).collect(), clients, 16.0)
    }

    /// Creates a ring in which the servers of a site are side by side. A site has a name and the places of its servers
    /// in the list.
    pub fn fit_sites(width: f64, height: f64, count: usize, clients: usize, sites: &[(String, Vec<usize>)]) -> Ring {
        const GAP: f64 = 0.6;
        let with_site = |n: &usize| sites.iter().any(|(_, servers)| servers.contains(n));
        let others = (0..count).filter(|n| !with_site(n)).map(|n| Vec::from([n]));
        let groups: Vec<Vec<usize>> = sites.iter().map(|(_, servers)| servers.clone()).chain(others).collect();
        let whole = count as f64 + GAP * groups.len() as f64;
        let mut unit: Vec<Point> = (0..count).map(|n| on_circle(n, count)).collect();
        if count > 2 {
            let mut turn = 0.0;
            for group in groups {
                for n in group {
                    unit[n] = on_ring(turn / whole);
                    turn += 1.0;
                }
                turn += GAP;
            }
        }
        let edge = if sites.is_empty() { 16.0 } else { SITE_EDGE + 3.0 };
        let mut ring = Ring::around(width, height, unit, clients, edge);
        let middle = mean(&ring.servers);
        let area = |(name, places): &(String, Vec<usize>)| {
            let servers: Vec<Point> = places.iter().map(|n| ring.servers[*n]).collect();
            // The name stands in the inner half of the band, beside the servers.
            let wide = 3.5 * name.chars().count() as f64;
            let covers = |at: Point, server: &Point| {
                let (x, y) = ((server.x - at.x).abs() - wide, (server.y - at.y).abs() - 7.0);
                Point::default().distance(Point { x: x.max(0.0), y: y.max(0.0) }) < ring.server + 8.0
            };
            let start = mean(&servers);
            let inward = |n: u32| {
                let share = f64::from(n) / 40.0;
                start.plus((middle.x - start.x) * share, (middle.y - start.y) * share)
            };
            let free = (0..=40).map(inward).find(|at| !servers.iter().any(|server| covers(*at, server)));
            SiteArea { name: name.clone(), servers, label: free.unwrap_or(middle).plus(0.0, 4.0) }
        };
        ring.sites = sites.iter().map(area).collect();
        if !sites.is_empty() {
            ring.move_clients();
        }
        ring
    }

    /// Moves each client that would cover the band of a site to the nearest free place at the edge of the picture.
    fn move_clients(&mut self) {
        let (low, high) = (CLIENT.0 / 2.0 + 6.0, CLIENT.1 / 2.0 + 6.0);
        let (right, bottom) = (self.width - low, self.height - high);
        let steps = |from: f64, to: f64| (0..=12).map(move |n| from + (to - from) * f64::from(n) / 12.0);
        let sides = steps(high, bottom).flat_map(|y| [Point { x: right, y }, Point { x: low, y }]);
        let ends = steps(low, right).flat_map(|x| [Point { x, y: high }, Point { x, y: bottom }]);
        let edge: Vec<Point> = sides.chain(ends).collect();
        for n in 0..self.clients.len() {
            let here = self.clients[n];
            if self.is_free(here, n) {
                continue;
            }
            let free = edge.iter().filter(|place| self.is_free(**place, n));
            // A place beside the links is better than a near one.
            let effort = |place: &Point| place.distance(here) + if self.covers_link(*place) { self.width } else { 0.0 };
            let nearest = free.min_by(|a, b| effort(a).total_cmp(&effort(b)));
            self.clients[n] = nearest.copied().unwrap_or(here);
        }
    }

    /// Returns true if the box of a client at this place covers a link.
    fn covers_link(&self, at: Point) -> bool {
        let others = |n: usize| self.servers[n + 1..].iter();
        self.servers.iter().enumerate().any(|(n, from)| others(n).any(|to| from_box(at, *from, *to) < 4.0))
    }

    /// Returns true if the box of a client at this place covers no server, no band of a site and no other client.
    fn is_free(&self, at: Point, client: usize) -> bool {
        let is_off_band = |site: &SiteArea| {
            let next = site.servers.iter().skip(1).chain(site.servers.last());
            let mut lines = site.servers.iter().zip(next);
            lines.all(|(from, to)| from_box(at, *from, *to) > self.server + SITE_EDGE)
        };
        let is_apart = |(n, other): (usize, &Point)| {
            n == client || (other.x - at.x).abs() > CLIENT.0 + 2.0 || (other.y - at.y).abs() > CLIENT.1 + 2.0
        };
        self.sites.iter().all(is_off_band)
            && self.servers.iter().all(|server| from_box(at, *server, *server) > self.server + 4.0)
            && self.clients.iter().enumerate().all(is_apart)
    }

    /// Returns the position of a label beside a message: to the right if there is room, inside the picture, and not over
    /// a server.
    pub fn label(&self, at: Point, width: f64) -> Point {
        let away = self.message + 7.0;
        let inside = |x: f64, y: f64| {
            let highest = |size: f64| (size - 4.0).max(4.0);
            Point { x: x.clamp(4.0, highest(self.width - width)), y: y.clamp(2.0, highest(self.height - TAG)) }
        };
        let free = |label: &Point| {
            let covers = |server: &Point| {
                let corner =
                    Point { x: server.x.clamp(label.x, label.x + width), y: server.y.clamp(label.y, label.y + TAG) };
                server.distance(corner) < self.server
            };
            let covers_message = (label.x..label.x + width).contains(&at.x) && (label.y..label.y + TAG).contains(&at.y);
            !covers_message && !self.servers.iter().any(covers)
        };
        let (middle, beside) = (at.x - width / 2.0, at.y - TAG / 2.0);
        let (right, left) = (at.x + away, at.x - away - width);
        let (above, below) = (at.y - away - TAG, at.y + away);
        let places = [(right, beside), (left, beside), (middle, above), (middle, below)];
        // Further away on both sides, for a message between two servers.
        let corners = [(right, above), (left, above), (right, below), (left, below)];
        let mut all = places.into_iter().chain(corners).map(|(x, y)| inside(x, y));
        all.find(free).unwrap_or_else(|| inside(right, beside))
    }

    /// Creates a ring that fits into a box, from the positions of its servers on a circle of radius 1. `edge` is the
    /// least distance of a server from the top.
    fn around(width: f64, height: f64, unit: Vec<Point>, clients: usize, edge: f64) -> Ring {
        let servers = unit.len();
        let small = width.min(height);
        let crowd = if servers > 9 {
            0.72
        } else if servers > 7 {
            0.85
        } else {
            1.0
        };
        // A server is large enough for the name of its role, unless the box is very small.
        let server = f64::max(small / 11.6, f64::min(small / 9.5, 27.5)).clamp(19.0, 42.0) * crowd;
        // Space for the term above a server, the leader's outer ring below it, and both beside it.
        let (side, above, below) = (server + 22.0, server + edge, server + 21.0);
        // In a narrow box, a few clients are in the corners.
        let beside = if clients > 4 || clients > 0 && width > 560.0 { CLIENT.0 + 20.0 } else { 0.0 };
        let (top, bottom) = bounds(unit.iter().map(|p| p.y));
        let (left, right) = bounds(unit.iter().map(|p| p.x));
        let tall = ((height - above - below) / (bottom - top).max(0.5)).clamp(20.0, LARGEST);
        // In a low box the ring is wider than high, so that messages have enough distance. In a narrow box it is higher
        // than wide.
        let free = width - 2.0 * side - beside;
        let most = (tall * 1.12).max(f64::min(tall * 1.8, FLATTEST));
        let wide = (free / (right - left).max(0.5)).clamp(20.0, most);
        let tall = tall.min(wide * 1.35);
        let middle = Point {
            x: (width - beside) / 2.0 - wide * (left + right) / 2.0 + beside * 0.2,
            y: above + ((height - above - below) - tall * (bottom - top)) / 2.0 - tall * top,
        };
        let servers = unit.iter().map(|p| middle.plus(p.x * wide, p.y * tall)).collect();
        let (clients, client_height) = beside_ring(width, height, clients, beside == 0.0);
        Ring {
            width,
            height,
            server,
            message: (server / 5.2).clamp(4.6, 6.5),
            servers,
            clients,
            client_height,
            sites: Vec::new(),
        }
    }
}

/// Returns the distance between the box of a client and a line.
fn from_box(at: Point, from: Point, to: Point) -> f64 {
    const PARTS: u32 = 24;
    let distance = |n: u32| {
        let share = f64::from(n) / f64::from(PARTS);
        let point = from.plus((to.x - from.x) * share, (to.y - from.y) * share);
        let x = ((point.x - at.x).abs() - CLIENT.0 / 2.0).max(0.0);
        let y = ((point.y - at.y).abs() - CLIENT.1 / 2.0).max(0.0);
        (x * x + y * y).sqrt()
    };
    (0..=PARTS).map(distance).fold(f64::MAX, f64::min)
}

fn bounds(values: impl Iterator<Item = f64>) -> (f64, f64) {
    values.fold((0.0, 0.0), |(low, high), v| (f64::min(low, v), f64::max(high, v)))
}

/// Returns the position of one of `count` servers on a circle of radius 1. The first one is at the top, and the others
/// follow clockwise.
pub fn on_circle(n: usize, count: usize) -> Point {
    let turn = n as f64 / count.max(1) as f64;
    // A single server is in the middle, and two are side by side.
    match count {
        1 => Point::default(),
        2 => Point { x: if n == 0 { -1.0 } else { 1.0 }, y: 0.0 },
        _ => on_ring(turn),
    }
}

/// Returns a position on a circle of radius 1, in turns from the top, clockwise.
fn on_ring(turn: f64) -> Point {
    Point { x: sine(turn), y: -sine(turn + 0.25) }
}

fn mean(points: &[Point]) -> Point {
    let sum = points.iter().fold(Point::default(), |sum, point| sum.plus(point.x, point.y));
    let count = points.len().max(1) as f64;
    Point { x: sum.x / count, y: sum.y / count }
}

/// Returns the sine of an angle in turns, from 0 up. Its precision of a millionth needs far less code than the library
/// function.
fn sine(turns: f64) -> f64 {
    let turns = turns - turns.floor();
    let (turns, sign) = if turns < 0.5 { (turns, 1.0) } else { (turns - 0.5, -1.0) };
    let x = 2.0 * PI * turns.min(0.5 - turns);
    let s = x * x;
    // A Taylor series, added from its smallest term.
    let series = [110.0, 72.0, 42.0, 20.0, 6.0].into_iter().fold(1.0, |rest, divisor| 1.0 - s / divisor * rest);
    sign * x * series
}

/// Returns positions along the right side, and the height of a client. If there is no room beside the ring, they are in
/// the corners.
fn beside_ring(width: f64, height: f64, clients: usize, corners: bool) -> (Vec<Point>, f64) {
    let rows = if corners { clients.div_ceil(2) } else { clients };
    let step = ((height - 40.0) / rows.max(1) as f64).min(CLIENT.1 + if corners { 4.0 } else { 14.0 });
    let high = (step - 3.0).clamp(20.0, CLIENT.1);
    let top = if high < CLIENT.1 {
        high / 2.0 + 6.0
    } else if height > 420.0 && !corners {
        56.0
    } else {
        30.0
    };
    let inset = CLIENT.0 / 2.0 + 14.0;
    let place = |n: usize| match (corners, n % 2) {
        (true, 1) => Point { x: inset, y: top + step * (n / 2) as f64 },
        (true, _) => Point { x: width - inset, y: top + step * (n / 2) as f64 },
        (false, _) => Point { x: width - inset, y: top + step * n as f64 },
    };
    ((0..clients).map(place).collect(), high)
}

/// The path of a message between two places. It goes from edge to edge, a little to the right of the middle, so that
/// requests and replies do not overlap.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct MessagePath {
    /// The start.
    pub start: Point,
    /// The end.
    pub end: Point,
}

impl MessagePath {
    /// Creates the path between two circles.
    pub fn between(from: Point, to: Point, gap_from: f64, gap_to: f64) -> MessagePath {
        let length = from.distance(to).max(1.0);
        let (dx, dy) = ((to.x - from.x) / length, (to.y - from.y) / length);
        let (rx, ry) = (-dy * 4.5, dx * 4.5);
        let (gap_from, gap_to) = if gap_from + gap_to > length * 0.8 { (0.0, 0.0) } else { (gap_from, gap_to) };
        MessagePath {
            start: from.plus(dx * gap_from + rx, dy * gap_from + ry),
            end: to.plus(-dx * gap_to + rx, -dy * gap_to + ry),
        }
    }

    /// Returns the point at a share of the path, in thousandths.
    pub fn at(self, thousandths: u64) -> Point {
        let share = thousandths as f64 / 1_000.0;
        Point {
            x: self.start.x + (self.end.x - self.start.x) * share,
            y: self.start.y + (self.end.y - self.start.y) * share,
        }
    }

    /// Returns the point that is this many pixels behind the given share of the way, or the start.
    pub fn behind(self, thousandths: u64, pixels: f64) -> Point {
        let length = self.start.distance(self.end).max(1.0);
        let back = (pixels / length * 1_000.0) as u64;
        self.at(thousandths.saturating_sub(back))
    }
}

/// The matrix of logs.
pub mod logs {
    /// Returns the height of a row, its gap included. Seven logs fit into the page.
    pub fn row(servers: usize) -> f64 {
        if servers > 6 { 31.0 } else { 34.0 }
    }

    /// The height of a cell.
    pub const CELL: f64 = 27.0;
    /// The width of a column, its gap included, while all entries fit.
    pub const WIDE: f64 = 62.0;
    /// The least width of a column. Its cell has the command above the term.
    pub const NARROW: f64 = 27.0;
    /// The number of entries that a narrow column makes room for, as in Figure 7.
    pub const ENTRIES: f64 = 12.0;
    /// The gap between columns.
    pub const GAP: f64 = 6.0;
    /// The width of the server's name and role.
    pub const LEFT: f64 = 86.0;
    /// The height of the numbers above.
    pub const TOP: f64 = 20.0;

    /// The space to the right of the last column. It contains the next entry to send, which is wider than a cell.
    pub const RIGHT: f64 = 24.0;

    /// The visible columns.
    #[derive(Clone, Copy, PartialEq, Debug, Default)]
    pub struct Grid {
        /// The index of the first one.
        pub first: u64,
        /// Their number.
        pub count: usize,
        /// The width of one.
        pub wide: f64,
    }

    impl Grid {
        /// Returns the left edge of the column of an index.
        pub fn x(self, index: u64) -> f64 {
            LEFT + self.wide * (index as f64 - self.first as f64)
        }

        /// Returns true if a cell has room for its command only above its term.
        pub fn is_narrow(self) -> bool {
            self.wide < WIDE
        }
    }

    /// Returns the number of columns that fit into a width, and their width. `last` is the last index of all logs. One
    /// more column is for the next entry, and its arrow has the room to the right.
    pub fn columns(width: f64, last: u64) -> (usize, f64) {
        let room = width - LEFT - RIGHT;
        let all = (last + 1) as f64;
        let wide = if all * WIDE <= room { WIDE } else { (room / (ENTRIES + 1.0)).floor().clamp(NARROW, WIDE) };
        (((room / wide) as usize).clamp(2, 40), wide)
    }
}

/// The scrub bar.
pub mod scrub {
    use raft_core::Time;

    /// The left edge and the height of the track.
    pub const TRACK: (f64, f64) = (4.0, 18.0);
    /// The baseline of the numbers under it.
    pub const NUMBERS: f64 = 40.0;
    /// The free space at both ends, for the names of the lines above.
    pub const PAD: f64 = 34.0;
    /// The free space if there are no lines above: the knob stays inside.
    pub const SLIM: f64 = 9.0;
    /// The least distance between two numbers.
    pub const TICK: f64 = 92.0;

    /// Returns the time span of the scrub bar and the diagram, with room to the right of the known history. It grows in
    /// steps of less than a hundredth, so that nothing jumps.
    pub fn span(end: Time) -> Time {
        let need = (end.0 + end.0 / 50).max(500_000);
        let step = need.next_power_of_two() / 256;
        Time(need.div_ceil(step) * step)
    }

    /// Returns a step of 1, 2 or 5 times a power of ten microseconds that leaves enough space for the numbers.
    pub fn tick(span: u64, width: f64) -> u64 {
        let least = span as f64 * TICK / width.max(1.0);
        let mut step = 1_000u64;
        loop {
            for factor in [1, 2, 5] {
                if (step * factor) as f64 >= least {
                    return step * factor;
                }
            }
            step = step.saturating_mul(10);
        }
    }
}

/// Formats a position in whole pixels.
pub fn whole(x: f64) -> String {
    (x as i64).to_string()
}

#[cfg(test)]
mod tests {
    use super::*;
    use raft_core::Time;

    #[track_caller]
    fn check_fits(width: f64, height: f64, servers: usize, clients: usize) {
        let ring = Ring::fit(width, height, servers, clients);
        assert_eq!(ring.servers.len(), servers);
        for (n, p) in ring.servers.iter().enumerate() {
            let r = ring.server;
            assert!(p.x - r >= 0.0 && p.x + r <= width && p.y - r >= 0.0 && p.y + r <= height, "{p:?} in {ring:?}");
            for q in &ring.servers[n + 1..] {
                assert!(p.distance(*q) > 2.0 * r, "{p:?} meets {q:?} at {width}x{height}");
            }
        }
    }

    #[test]
    fn servers_are_inside_the_picture_and_do_not_overlap() {
        for (width, height) in
            [(652.0, 480.0), (390.0, 380.0), (640.0, 320.0), (320.0, 300.0), (320.0, 180.0), (1_400.0, 900.0)]
        {
            for servers in 1..=7 {
                check_fits(width, height, servers, 1);
            }
        }
        // The smallest ring with all cards: at 1280x800, at 1024x640, and in a figure.
        for (width, height) in [(652.0, 226.0), (522.0, 228.0), (640.0, 160.0)] {
            for servers in 1..=9 {
                check_fits(width, height, servers, 1);
            }
        }
        for servers in [9, 11, 15] {
            check_fits(652.0, 480.0, servers, 2);
        }
    }

    #[test]
    fn servers_of_a_site_are_nearer_to_each_other_than_to_other_servers() {
        let sites = [("east".into(), vec![0, 2]), ("west".into(), vec![1, 3])];
        for (width, height) in [(650.0, 450.0), (390.0, 320.0)] {
            let ring = Ring::fit_sites(width, height, 5, 1, &sites);
            let [s1, s2, s3, s4, s5] = ring.servers[..] else { panic!("five servers") };
            assert!(s1.distance(s3) < s3.distance(s2) && s2.distance(s4) < s4.distance(s5), "{ring:?}");
            assert!(s1.distance(s3) > 2.0 * ring.server, "they do not touch");
            assert_eq!(ring.sites.iter().map(|site| site.servers.clone()).collect::<Vec<_>>(), [[s1, s3], [s2, s4]]);
        }
    }

    #[test]
    fn the_band_of_a_site_is_inside_the_picture() {
        let sites = [("a".into(), vec![0]), ("b".into(), vec![1, 2]), ("c".into(), vec![3, 4])];
        for (width, height) in [(652.0, 480.0), (390.0, 380.0), (640.0, 320.0), (320.0, 300.0)] {
            let ring = Ring::fit_sites(width, height, 5, 1, &sites);
            let edge = ring.server + SITE_EDGE;
            let fits = |p: &Point| p.x >= edge && p.x + edge <= width && p.y >= edge && p.y + edge <= height;
            assert!(ring.servers.iter().all(fits), "{width}x{height}: {ring:?}");
        }
    }

    #[test]
    fn a_client_covers_no_band_of_a_site() {
        let east_and_west = [("east".into(), vec![0, 1]), ("west".into(), vec![2, 3])];
        let three = [("a".into(), vec![0]), ("b".into(), vec![1, 2]), ("c".into(), vec![3, 4])];
        let all: [&[(String, Vec<usize>)]; 2] = [&east_and_west, &three];
        for (width, height) in [(652.0, 480.0), (652.0, 380.0), (390.0, 380.0), (390.0, 460.0), (640.0, 320.0)] {
            for (sites, clients) in all.into_iter().flat_map(|sites| [(sites, 1), (sites, 2)]) {
                let ring = Ring::fit_sites(width, height, 5, clients, sites);
                for (n, client) in ring.clients.iter().enumerate() {
                    assert!(ring.is_free(*client, n), "{client:?} at {width}x{height}: {ring:?}");
                    assert!(client.x >= CLIENT.0 / 2.0 && client.x <= width - CLIENT.0 / 2.0, "{client:?}");
                }
            }
        }
    }

    #[test]
    fn the_label_of_a_message_covers_no_server() {
        for (width, height) in [(652.0, 480.0), (390.0, 380.0), (360.0, 300.0)] {
            let ring = Ring::fit(width, height, 5, 1);
            let pairs = ring.servers.iter().flat_map(|from| ring.servers.iter().map(move |to| (*from, *to)));
            for (from, to) in pairs.filter(|(from, to)| from != to) {
                let path = MessagePath::between(from, to, ring.server, ring.server);
                for part in 0..=20 {
                    let at = path.at(part * 50);
                    let label = ring.label(at, 70.0);
                    for server in &ring.servers {
                        let corner = Point {
                            x: server.x.clamp(label.x, label.x + 70.0),
                            y: server.y.clamp(label.y, label.y + TAG),
                        };
                        assert!(server.distance(corner) >= ring.server, "{at:?}: {label:?} at {width}x{height}");
                    }
                }
            }
        }
    }

    #[test]
    fn clients_do_not_overlap_the_servers() {
        for (width, height) in [(652.0, 480.0), (390.0, 380.0), (390.0, 460.0), (360.0, 380.0)] {
            let ring = Ring::fit(width, height, 5, 3);
            for (client, server) in ring.clients.iter().flat_map(|c| ring.servers.iter().map(move |s| (c, s))) {
                let (x, y) = ((client.x - server.x).abs(), (client.y - server.y).abs());
                let (x, y) = ((x - CLIENT.0 / 2.0).max(0.0), (y - CLIENT.1 / 2.0).max(0.0));
                assert!((x * x + y * y).sqrt() > ring.server, "{client:?} touches {server:?} at {width}x{height}");
            }
        }
    }

    #[test]
    fn a_circle_is_round_whatever_their_number() {
        for count in 3..=15 {
            for n in 0..count {
                let (place, angle) = (on_circle(n, count), 2.0 * PI * n as f64 / count as f64 - PI / 2.0);
                let exact = Point { x: angle.cos(), y: angle.sin() };
                assert!(place.distance(exact) < 1e-6, "{n} of {count}: {place:?}");
            }
        }
    }

    #[test]
    fn numbers_are_written_to_a_tenth() {
        for (number, text) in [
            (0.0, "0.0"),
            (12.34, "12.3"),
            (-0.04, "0.0"),
            (-0.5, "-0.5"),
            (-12.97, "-13.0"),
            (99.96, "100.0"),
            (1e6, "1000000.0"),
            (f64::MAX, "214748364.7"),
        ] {
            assert_eq!(Tenths(number).to_string(), text);
        }
        let mut path = String::new();
        circle(&mut path, Point { x: 10.0, y: 5.0 }, 2.0);
        assert_eq!(path, "M8.0 5.0a2.0 2.0 0 1 0 4.0 0a2.0 2.0 0 1 0 -4.0 0z");
    }

    #[test]
    fn opposite_messages_pass_each_other() {
        let (a, b) = (Point { x: 0.0, y: 0.0 }, Point { x: 100.0, y: 0.0 });
        let there = MessagePath::between(a, b, 20.0, 20.0);
        let back = MessagePath::between(b, a, 20.0, 20.0);
        assert_eq!(there.at(500), Point { x: 50.0, y: 4.5 });
        assert_eq!(back.at(500), Point { x: 50.0, y: -4.5 });
        assert_eq!(there.at(0), Point { x: 20.0, y: 4.5 });
        assert_eq!(there.behind(500, 30.0), Point { x: 20.0, y: 4.5 });
    }

    #[test]
    fn eight_clients_overlap_neither_each_other_nor_a_server() {
        for (width, height) in [(652.0, 325.0), (522.0, 300.0), (390.0, 400.0)] {
            let ring = Ring::fit(width, height, 5, 8);
            for (n, client) in ring.clients.iter().enumerate() {
                assert!(client.y + ring.client_height / 2.0 <= height, "{ring:?}");
                let apart = |other: &Point| {
                    (other.x - client.x).abs() >= CLIENT.0 || (other.y - client.y).abs() >= ring.client_height
                };
                assert!(ring.clients[n + 1..].iter().all(apart), "{width}x{height}: {ring:?}");
                let beside = |server: &Point| server.x + ring.server < client.x - CLIENT.0 / 2.0;
                assert!(ring.servers.iter().all(beside), "{width}x{height}: {ring:?}");
            }
        }
    }

    #[test]
    fn twelve_entries_fit_beside_the_ring() {
        // The widths of the logs at 1280 and at 1024 pixels.
        for width in [594.0, 470.0] {
            assert_eq!(logs::columns(width, 3).1, logs::WIDE, "a few entries have wide cells");
            let (columns, wide) = logs::columns(width, 12);
            assert!(columns > 12, "{columns} at {width}");
            assert_eq!(logs::columns(width, 13), (columns, wide), "a longer log does not change the cells");
        }
    }

    #[test]
    fn the_time_axis_grows_without_a_jump() {
        let spans: Vec<u64> = (0..20_000).map(|n| scrub::span(Time::millis(n)).0).collect();
        let grows = |pair: &[u64]| pair[0] <= pair[1] && (pair[1] - pair[0]) * 100 <= pair[0];
        assert!(spans.windows(2).all(grows));
        assert!(spans.iter().zip(0..).all(|(span, n)| *span > n * 1_000));
    }

    #[test]
    fn ticks_are_round_and_far_enough_apart() {
        for span in [1, 5_000, 1_000_000, 7_300_000, 86_400_000_000] {
            let step = scrub::tick(span, 1_200.0);
            assert!(step as f64 / span as f64 * 1_200.0 >= scrub::TICK - 0.001);
            assert!(matches!(step.to_string().trim_end_matches('0'), "1" | "2" | "5"));
        }
    }
}
