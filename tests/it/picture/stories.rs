//! A story has one layout, with room for its messages.

use std::sync::Arc;

use raft_library::scenarios::{BROKEN, SHIPPED, find};
use raft_sim::explain::storyboard::{Storyboard, Walk};
use raft_sim::scenario::parse;
use raft_sim_picture::geometry::Rect;
use raft_sim_picture::{Arrangement, Seating, View};

use super::Findings;
use super::layout::check_layout;

/// The viewer's picture on a desktop, in an embed and on a phone.
const SIZES: [(f64, f64); 3] = [(880.0, 540.0), (624.0, 300.0), (374.0, 480.0)];

fn positions(text: &str) -> Vec<Walk> {
    let board = Storyboard::of(&Arc::new(parse(text).unwrap().scenario));
    [board.beginning].into_iter().chain(board.stops.into_iter().map(|stop| stop.at)).chain([board.end]).collect()
}

fn view_of(positions: &[Walk], (width, height): (f64, f64)) -> View<'static> {
    let mut view = View::new(width, height, Arrangement::Rows);
    view.is_phone = width < 400.0;
    view.has_wide_lane = true;
    view.has_idle_clients = true;
    for position in positions {
        position.reserve_room(&mut view.extent);
        let world = position.world();
        view.final_index = world.servers().iter().map(|it| it.log().last_index().0).fold(view.final_index, u64::max);
    }
    view
}

fn first_server(position: &Walk, view: &View<'_>) -> Rect {
    let seating = Seating::of(&position.moment(), view);
    seating.body(&seating.servers[0])
}

#[test]
#[ignore = "long: each event of each story"]
fn a_server_keeps_its_size_through_a_story_and_only_a_partition_moves_it() {
    let mut findings = Findings::default();
    for shipped in SHIPPED.iter().chain(BROKEN) {
        let positions = positions(shipped.text);
        for size in SIZES {
            let view = view_of(&positions, size);
            let first = first_server(&positions[0], &view);
            for (number, position) in positions.iter().enumerate() {
                findings.place = format!("{} at position {number}, {size:?}", shipped.name);
                let server = first_server(position, &view);
                let is_same =
                    (server.width() - first.width()).abs() < 0.01 && (server.height() - first.height()).abs() < 0.01;
                findings.check("a server keeps its size", is_same, &(first, server));
                if position.world().network().cuts.is_empty() {
                    findings.check("a server keeps its row", server == first, &(first, server));
                }
                check_layout(&mut findings, &position.moment(), &view);
            }
        }
    }
    findings.conclude(&["a server keeps its row"]);
}

#[test]
fn the_three_walls_of_figure_8_leave_room_for_discs() {
    let positions = positions(find("figure-8").unwrap().text);
    assert!(first_server(&positions[0], &view_of(&positions, SIZES[0])).height() >= 50.0);
}

#[test]
fn a_phone_has_a_lane_beside_logs_of_any_length() {
    for (entries, lane) in [(2, 120.0), (4, 75.0), (12, 50.0), (40, 50.0)] {
        let positions = positions(&format!("raft 1\nstart S1 term 1 log{}\nat 0ms note A.\n", " 1".repeat(entries)));
        let left = first_server(&positions[0], &view_of(&positions[..2], SIZES[2])).left;
        assert!(left >= lane, "{left} px beside {entries} entries");
    }
}

#[test]
fn a_low_entry_shows_its_value_while_the_caption_names_it() {
    let positions = positions(find("snapshot-keeps-conflict").unwrap().text);
    let named = positions[4].highlight("S1 has kept d=4.");
    let mut view = view_of(&positions, (624.0, 245.0));
    view.mentions = &named;
    // The count under the logs would name the value, too.
    view.has_facts = false;
    let drawn = raft_sim_picture::picture(&positions[4].moment(), &view);
    assert!(drawn.labels().iter().any(|(label, _)| label.words == "d=4"));
}
