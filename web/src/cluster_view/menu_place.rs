//! The place of a menu in the picture. Plain data.

use raft_sim_picture::Seating;
use raft_sim_picture::geometry::{Point, Rect, point};

/// The distance between two places that are tried.
const STEP: usize = 8;

/// Returns the upper left corner for a menu of a size: inside `room`, clear of its `target` with its role and its
/// log, over as few servers as possible, and as near to the target as possible.
pub fn nearest_free(seating: &Seating, target: Rect, room: Rect, width: f64, height: f64) -> Point {
    let places = |from: f64, to: f64| (from as u32 + 4..=to.max(from + 4.0) as u32).step_by(STEP).map(f64::from);
    let corners = places(room.top, room.bottom - height)
        .flat_map(|y| places(room.left, room.right - width).map(move |x| point(x, y)));
    let seat = seating.servers.iter().find(|seat| seating.body(seat) == target);
    let own = seat.map_or(target, |seat| seating.with_words_and_log(seat));
    let cost = |corner: &Point| {
        let (menu, centre) = (Rect::new(0.0, 0.0, width, height).moved(*corner), target.centre());
        let covers = |area: Rect| u32::from(area.grown(6.0).overlaps(menu));
        let covered: u32 = seating.servers.iter().map(|seat| covers(seating.body(seat))).sum();
        let nearest = point(centre.x.min(menu.right).max(menu.left), centre.y.min(menu.bottom).max(menu.top));
        (covers(target), covers(own), covered, (4.0 * nearest.distance(centre) + menu.centre().distance(centre)) as u32)
    };
    corners.min_by_key(cost).unwrap_or_default()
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
