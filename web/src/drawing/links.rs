//! The links in the picture: those that a drawn line cuts, the one under the pointer, and the next one for a key.

use raft_core::ServerId;
use raft_sim_engine::world::network::Place;
use raft_sim_picture::Seating;

use super::geometry::Point;
use super::partition;

/// A link between two servers, the smaller one first.
pub type Link = (ServerId, ServerId);

/// The links that a line cuts.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Cutting {
    /// No link.
    Nothing,
    /// Every link between these groups, and none within them.
    Groups(Vec<Vec<ServerId>>),
    /// These links.
    Links(Vec<Link>),
}

/// Returns the links that a line cuts, as groups if the line divides the network.
pub fn cutting(servers: &[(ServerId, Point)], line: &[Point]) -> Cutting {
    let mut cut: Vec<Link> = Vec::new();
    for ((a, a_centre), (b, b_centre)) in pairs(servers) {
        if crosses(line, a_centre, b_centre) {
            cut.push((a.min(b), a.max(b)));
        }
    }
    if cut.is_empty() {
        return Cutting::Nothing;
    }

    let both_ways: Vec<Link> = cut.iter().flat_map(|&(a, b)| [(a, b), (b, a)]).collect();
    let ids: Vec<ServerId> = servers.iter().map(|(id, _)| *id).collect();
    let groups = partition::sides(&both_ways, &ids);
    let is_between_groups = |(a, b): &Link| !groups.iter().any(|group| group.contains(a) && group.contains(b));
    if cut.iter().all(is_between_groups) { Cutting::Groups(groups) } else { Cutting::Links(cut) }
}

/// Extends a roughly horizontal line to both edges of a picture, and returns any other line unchanged. In rows, the
/// servers are in one column, so a wall that is drawn beside that column would otherwise cross no link.
pub fn levelled(line: &[Point], width: f64) -> Vec<Point> {
    const MIN_WALL_WIDTH: f64 = 60.0;

    let (Some(first), Some(last)) = (line.first(), line.last()) else { return Vec::new() };
    let (across, down) = (last.x - first.x, last.y - first.y);
    let is_wall = across.abs() >= MIN_WALL_WIDTH && across.abs() >= 2.0 * down.abs();
    if !is_wall {
        return line.to_vec();
    }

    let (start, end) = if across > 0.0 { (0.0, width) } else { (width, 0.0) };
    [&[Point { x: start, y: first.y }], line, &[Point { x: end, y: last.y }]].concat()
}

/// Returns the link whose line is nearest to a point, within a distance. In straight rows, all links of a server
/// overlap next to it, and the link to the leader wins that tie.
pub fn link_at(seating: &Seating, leader: Option<ServerId>, at: Point, within: f64) -> Option<Link> {
    let distance = |(a, b): Link| {
        let tie_break = if leader == Some(a) || leader == Some(b) { 0.0 } else { 0.01 };
        Some(seating.route(Place::Server(a), Place::Server(b), false)?.distance(at) + tie_break)
    };

    let servers = server_centres(seating);
    let links = pairs(&servers).map(|((a, _), (b, _))| (a, b));
    let measured = links.filter_map(|link| Some((distance(link)?, link)));
    let near = measured.filter(|(distance, _)| *distance <= within);
    near.min_by(|(a, _), (b, _)| a.total_cmp(b)).map(|(_, link)| link)
}

/// Returns the servers with their centres.
pub fn server_centres(seating: &Seating) -> Vec<(ServerId, Point)> {
    seating.servers.iter().map(|seat| (seat.id, seat.at)).collect()
}

/// Returns the link after the selected one, or else the first link of the selected server, or else the very first.
pub fn next_link(servers: &[ServerId], link: Option<Link>, server: Option<ServerId>) -> Option<Link> {
    let next = match (link, server) {
        (Some(link), _) => pairs(servers).skip_while(|other| *other != link).nth(1),
        (None, Some(id)) => pairs(servers).find(|(a, b)| *a == id || *b == id),
        (None, None) => None,
    };
    next.or_else(|| pairs(servers).next())
}

/// Returns each item with each later one.
fn pairs<T: Copy>(items: &[T]) -> impl Iterator<Item = (T, T)> {
    items.iter().enumerate().flat_map(|(index, a)| items[index + 1..].iter().map(move |b| (*a, *b)))
}

/// Returns true if a line crosses the segment from `a` to `b`. Two segments cross if each separates the other's ends.
fn crosses(line: &[Point], a: Point, b: Point) -> bool {
    let separates = |(from, to), (p, q)| (side(from, to, p) > 0.0) != (side(from, to, q) > 0.0);
    line.windows(2).any(|points| {
        let segment = (points[0], points[1]);
        separates((a, b), segment) && separates(segment, (a, b))
    })
}

/// Returns a number whose sign shows on which side of the line from `a` to `b` a point is.
fn side(a: Point, b: Point, c: Point) -> f64 {
    (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x)
}

#[cfg(test)]
mod tests {
    use raft_sim_picture::moment::ServerState;
    use raft_sim_picture::{Arrangement, Moment, View};

    use super::*;

    /// Returns five servers; the first one is at the top, and the others follow clockwise.
    fn five() -> Vec<(ServerId, Point)> {
        let places = [(0.0, -100.0), (95.0, -31.0), (59.0, 81.0), (-59.0, 81.0), (-95.0, -31.0)];
        places.iter().zip(1..).map(|((x, y), n)| (ServerId(n), Point { x: *x, y: *y })).collect()
    }

    fn ids(all: &[u32]) -> Vec<ServerId> {
        all.iter().copied().map(ServerId).collect()
    }

    #[track_caller]
    fn check_cutting(line: &[(f64, f64)], expected: Cutting) {
        let line: Vec<Point> = line.iter().map(|(x, y)| Point { x: *x, y: *y }).collect();
        assert_eq!(cutting(&five(), &line), expected);
    }

    #[test]
    fn a_line_across_the_ring_partitions_it() {
        check_cutting(&[(-150.0, 20.0), (150.0, 20.0)], Cutting::Groups(vec![ids(&[1, 2, 5]), ids(&[3, 4])]));
        check_cutting(
            &[(-60.0, -150.0), (-60.0, 20.0), (60.0, 150.0)],
            Cutting::Groups(vec![ids(&[1, 2, 3]), ids(&[4, 5])]),
        );
    }

    #[test]
    fn a_line_around_a_server_isolates_it() {
        let around = [(-60.0, -120.0), (-20.0, -60.0), (20.0, -60.0), (60.0, -120.0)];
        check_cutting(&around, Cutting::Groups(vec![ids(&[1]), ids(&[2, 3, 4, 5])]));
    }

    #[test]
    fn a_short_line_cuts_only_the_links_that_it_crosses() {
        check_cutting(&[(0.0, 60.0), (0.0, 100.0)], Cutting::Links(vec![(ServerId(3), ServerId(4))]));
        check_cutting(&[(300.0, 0.0), (320.0, 90.0)], Cutting::Nothing);
        check_cutting(&[(0.0, 90.0)], Cutting::Nothing);
        check_cutting(&[], Cutting::Nothing);
    }

    #[test]
    fn a_level_line_between_two_rows_is_a_wall_wherever_it_is() {
        let rows: Vec<_> = (1..=3).map(|n| (ServerId(n), Point { x: 100.0, y: 50.0 * f64::from(n) })).collect();
        let cut = |to: Point| cutting(&rows, &levelled(&[Point { x: 400.0, y: 120.0 }, to], 600.0));
        assert_eq!(cut(Point { x: 300.0, y: 130.0 }), Cutting::Groups(vec![ids(&[1, 2]), ids(&[3])]));
        assert_eq!(cut(Point { x: 380.0, y: 120.0 }), Cutting::Nothing);
        assert_eq!(cut(Point { x: 320.0, y: 20.0 }), Cutting::Nothing);
    }

    #[test]
    fn a_link_is_found_on_its_curve_in_both_arrangements() {
        let mut moment = Moment::default();
        moment.servers = ids(&[1, 2, 3, 4, 5]).into_iter().map(ServerState::new).collect();
        for arrangement in [Arrangement::Ring, Arrangement::Rows] {
            let seating = Seating::of(&moment, &View::new(800.0, 500.0, arrangement));
            let (a, b) = (ServerId(1), ServerId(5));
            let middle = seating.route(Place::Server(a), Place::Server(b), false).expect("a curve").at(0.45);
            assert_eq!(link_at(&seating, None, middle, 6.0), Some((a, b)));
            assert_eq!(link_at(&seating, None, Point { x: 790.0, y: 10.0 }, 6.0), None);
        }
    }

    #[test]
    fn a_branch_means_the_link_to_the_leader() {
        let mut moment = Moment::default();
        moment.servers = ids(&[1, 2, 3, 4, 5]).into_iter().map(ServerState::new).collect();
        let seating = Seating::of(&moment, &View::new(374.0, 500.0, Arrangement::Rows));
        let on_branch = seating.servers[3].at.plus(-50.0, 0.0);
        assert_eq!(link_at(&seating, Some(ServerId(2)), on_branch, 6.0), Some((ServerId(2), ServerId(4))));
    }

    #[test]
    fn links_come_one_after_another() {
        let all = ids(&[1, 2, 3]);
        let link = |a, b| Some((ServerId(a), ServerId(b)));
        assert_eq!(next_link(&all, None, None), link(1, 2));
        assert_eq!(next_link(&all, None, Some(ServerId(3))), link(1, 3));
        assert_eq!(next_link(&all, link(1, 3), None), link(2, 3));
        assert_eq!(next_link(&all, link(2, 3), None), link(1, 2));
        assert_eq!(next_link(&ids(&[1]), None, None), None);
    }
}
