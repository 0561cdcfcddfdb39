//! Finds the position of a menu in the picture, by trying each point of a grid.

use raft_sim_picture::Seating;
use raft_sim_picture::geometry::{Point, Rect, point};

/// The distance between two points of the grid.
const GRID_STEP: usize = 8;

/// The distance of the grid from the left and the upper edge of the room.
pub const MARGIN: f64 = 4.0;

/// The distance below which a menu counts as covering an area.
const CLEARANCE: f64 = 6.0;

/// The weight of the distance to the menu's edge, against that of the distance to its centre.
const EDGE_WEIGHT: f64 = 4.0;

/// Returns the upper left corner for a menu of a size: inside `room`, clear of its `target` with its role and its
/// log, over as few servers as possible, and as near to the target as possible.
pub fn nearest_free(seating: &Seating, target: Rect, room: Rect, width: f64, height: f64) -> Point {
    let target_seat = seating.servers.iter().find(|seat| seating.body(seat) == target);
    let target_with_log = target_seat.map_or(target, |seat| seating.with_words_and_log(seat));
    let centre = target.centre();

    let cost = |corner: &Point| {
        let menu = Rect::new(0.0, 0.0, width, height).moved(*corner);
        let covers = |area: Rect| area.grown(CLEARANCE).overlaps(menu);
        let covered_servers = seating.servers.iter().filter(|seat| covers(seating.body(seat))).count();

        let nearest_edge = point(centre.x.min(menu.right).max(menu.left), centre.y.min(menu.bottom).max(menu.top));
        let distance = EDGE_WEIGHT * nearest_edge.distance(centre) + menu.centre().distance(centre);

        // The most important criterion comes first.
        (covers(target), covers(target_with_log), covered_servers, distance as u32)
    };

    let row = |y| grid(room.left, room.right - width).map(move |x| point(x, y));
    let corners = grid(room.top, room.bottom - height).flat_map(row);
    corners.min_by_key(cost).unwrap_or_default()
}

/// Returns the coordinates to try on one axis. A menu that is larger than the room still gets the first one.
fn grid(from: f64, to: f64) -> impl Iterator<Item = f64> {
    let first = (from + MARGIN) as i32;
    let last = first.max(to as i32);
    (first..=last).step_by(GRID_STEP).map(f64::from)
}

#[cfg(test)]
mod tests {
    use raft_core::ServerId;
    use raft_sim_picture::moment::ServerState;
    use raft_sim_picture::{Arrangement, Moment, View};

    use super::*;

    #[test]
    fn a_menu_covers_no_server_and_is_beside_its_own_wherever_there_is_room() {
        let mut moment = Moment::default();
        moment.servers = (1..=5).map(|n| ServerState::new(ServerId(n))).collect();
        let menu_at = |corner: Point| Rect::new(0.0, 0.0, 240.0, 200.0).moved(corner);
        for arrangement in [Arrangement::Ring, Arrangement::Rows] {
            let seating = Seating::of(&moment, &View::new(820.0, 440.0, arrangement));
            let is_free = |menu: Rect| seating.servers.iter().all(|other| !seating.body(other).overlaps(menu));
            for seat in &seating.servers {
                let (body, room) = (seating.body(seat), Rect::new(0.0, 0.0, 820.0, 640.0));
                let menu = menu_at(nearest_free(&seating, body, room, 240.0, 200.0));
                assert!(is_free(menu), "{menu:?}");
                assert!(!menu.overlaps(seating.with_words_and_log(seat)), "{menu:?} covers the words of {seat:?}");
                let is_beside = |menu: Rect| menu.grown(24.0).overlaps(body);
                // Its neighbours can stand in the way.
                let corners = (4..570).flat_map(|x| (4..430).map(move |y| point(f64::from(x), f64::from(y))));
                let is_clear = |menu: Rect| is_free(menu) && !menu.overlaps(seating.with_words_and_log(seat));
                let has_room = corners.map(menu_at).any(|other| is_beside(other) && is_clear(other.grown(14.0)));
                assert!(is_beside(menu) || !has_room, "{menu:?} is far from {seat:?}");
            }
        }
    }
}
