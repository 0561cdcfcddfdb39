//! A newcomer can read the first stories without their captions: nothing seems lost, safe or connected that is not.

use raft_core::{ServerId, Time};
use raft_sim::scenario::labels::NO_LABELS;
use raft_sim::scenario::parse;
use raft_sim::world::network::Place;
use raft_sim_picture::geometry::point;
use raft_sim_picture::marks::{Colour, Group, Mark, Subject};
use raft_sim_picture::mechanisms::MechanismSet;
use raft_sim_picture::{Arrangement, Picture, View, picture};

use super::layout::check_layout;
use super::runs::Played;
use super::stops::visit_stops;
use super::{Findings, reading};

const DESKTOP: (f64, f64) = (880.0, 544.0);
const INLINE: (f64, f64) = (688.0, 348.0);
const PHONE: (f64, f64) = (374.0, 498.0);
const SIZES: [(f64, f64); 3] = [DESKTOP, INLINE, PHONE];

const LEADER_CRASH: &str = "demo=leader-crash";
const MINORITY: &str = "demo=minority-leader-and-heal";

/// Returns the picture of each stop of a story, and checks its layout.
fn pictures(name: &str, size: (f64, f64)) -> Vec<Picture> {
    let mut findings = Findings::default();
    let mut all = Vec::new();
    visit_stops(&|it| it == name, &mut |stop| {
        findings.place = format!("{name} stop {}, {size:?}", stop.number);
        check_layout(&mut findings, &stop.moment, &stop.view(size));
        all.push(picture(&stop.moment, &stop.view(size)));
    });
    findings.conclude(&[]);
    all
}

fn played(lines: &str, milliseconds: u64) -> Played {
    let mut played = Played::new(parse(&format!("raft 1\nset latency 10ms\n{lines}\n")).unwrap().scenario);
    played.advance(Time::millis(milliseconds));
    played
}

fn words<'p>(drawn: &'p Picture, name: &str) -> Vec<&'p str> {
    drawn.labels().into_iter().filter(|(it, _)| it.name == name).map(|(it, _)| it.words.as_str()).collect()
}

fn groups_of(drawn: &Picture, is_wanted: fn(Subject) -> bool) -> Vec<&Group> {
    reading::groups(drawn).into_iter().map(|(group, _)| group).filter(|group| is_wanted(group.subject)).collect()
}

#[test]
fn a_value_stays_in_its_servers_and_logs_when_a_client_turns_to_another_key() {
    for size in SIZES {
        let stops = pictures(LEADER_CRASH, size);
        assert_eq!(words(&stops[3], "value"), ["x=1"; 4], "{size:?}");
        assert_eq!(words(&stops[5], "value"), ["x=1"; 5], "{size:?}");
        for drawn in &stops {
            let entries = groups_of(drawn, |subject| matches!(subject, Subject::Entry(..)));
            let copies = entries.iter().filter(|entry| reading::text(entry, "cmd") == Some("x=1"));
            assert_eq!(copies.count(), 5, "{size:?}, {:?}", drawn.columns);
        }
    }
}

#[test]
fn a_phone_cuts_no_entry_of_a_short_log() {
    for drawn in pictures(MINORITY, PHONE) {
        assert_eq!(words(&drawn, "cmd").into_iter().find(|it| it.contains('…')), None);
    }
}

#[test]
fn an_entry_that_the_committed_log_excludes_does_not_lack_copies() {
    for size in SIZES {
        assert_eq!(words(&pictures(MINORITY, size)[3], "standing"), ["in conflict", "committed"], "{size:?}");
    }
}

#[test]
fn an_entry_after_the_committed_log_is_in_conflict_if_its_term_is_lower() {
    let run = played(
        "clients 2\nat 0ms timeout S1\nat 100ms partition S1 S2 | S3 S4 S5\nwrite x=1 to S1 by C1\nat 110ms write x=2 to S1 by C2\n\
         at 120ms timeout S3",
        190,
    );
    let mentions = raft_sim_picture::mentions::stressed("S1 has x=2.");
    let mut view = View::new(DESKTOP.0, DESKTOP.1, Arrangement::Rows);
    view.mentions = &mentions;
    assert_eq!(run.world().checker().committed().0, 2);
    assert_eq!(words(&picture(&run.moment(), &view), "standing"), ["in conflict"]);
}

#[test]
fn a_client_is_on_the_side_of_its_server() {
    for size in SIZES.into_iter().chain([(374.0, 456.0), (358.0, 368.0)]) {
        let seating = &pictures(MINORITY, size)[3].seating;
        let wall = seating.wall_above(ServerId(3)).unwrap();
        for (client, server, is_under_wall) in [(0, 1, false), (1, 4, true)] {
            let from = Place::Client(seating.clients[client].0);
            let line = seating.route(from, Place::Server(ServerId(server)), false).unwrap();
            assert!((0..=10).all(|step| (line.at(f64::from(step) / 10.0).y > wall) == is_under_wall), "{size:?}");
        }
    }
}

#[test]
fn a_replaced_write_is_struck_out_in_its_own_column() {
    for size in SIZES {
        let drawn = &pictures(MINORITY, size)[5];
        let successor = groups_of(drawn, |subject| matches!(subject, Subject::Entry(at, _) if at.index.0 == 3))[0];
        let removed = groups_of(drawn, |subject| matches!(subject, Subject::Replaced(_)));
        let shown: Vec<_> = removed.iter().map(|entry| (reading::text(entry, "cmd"), entry.at.x)).collect();
        assert_eq!(shown, [(Some("x=lost"), successor.at.x); 2], "{size:?}");
    }
}

#[test]
fn in_the_lowest_rows_a_line_leads_from_a_replaced_write_to_its_column() {
    let drawn = &pictures(MINORITY, (640.0, 260.0))[5];
    let successor = groups_of(drawn, |subject| matches!(subject, Subject::Entry(at, _) if at.index.0 == 3))[0];
    let column = reading::area(reading::face(successor)).moved(successor.at);
    let shapes = reading::groups(drawn).into_iter().flat_map(|(group, _)| reading::shapes(group));
    let starts = shapes.filter(|shape| shape.name == "trail").map(|trail| reading::number(&reading::path(trail)[1..]));
    assert_eq!(starts.filter(|x| (column.left..column.right).contains(x)).count(), 2);
}

#[test]
fn the_key_has_one_sign_for_committed_also_on_the_home_page() {
    let run = played("at 0ms timeout S1", 45);
    let mut moment = run.moment();
    moment.keep_only_basics();
    let mut view = View::new(DESKTOP.0, DESKTOP.1, Arrangement::Rows);
    view.is_sandbox = true;
    let drawn = picture(&moment, &view);

    let key = groups_of(&drawn, |subject| subject == Subject::Part("legend"))[0];
    assert_eq!(reading::texts(key, ""), ["stored", "this server knows it is committed"]);
    assert_eq!(Vec::from_iter(reading::shapes(key).flat_map(|sign| sign.fill)), [Colour::Card, Colour::Tint(0)]);

    let bracket = groups_of(&drawn, |subject| matches!(subject, Subject::Committed(_)))[0];
    assert_eq!(reading::texts(bracket, ""), ["committed, not yet known to all"]);
}

#[test]
fn a_name_keeps_clear_of_the_rim_of_a_small_disc() {
    for size in SIZES {
        let drawn = &pictures(MINORITY, size)[0];
        for server in groups_of(drawn, |subject| matches!(subject, Subject::Server(_))) {
            let face = reading::face(server);
            let inner_radius = (reading::area(face).height() - face.pen.unwrap().width) / 2.0;
            let is_name = |mark: &&Mark| matches!(mark, Mark::Label(label) if label.name == "name");
            let Some(Mark::Label(name)) = server.marks.iter().find(is_name) else { panic!("a server has a name") };

            // A capital letter reaches 0.37 of the font's size above the middle of its line.
            let corner = point(name.area().right, name.at.y - 0.37 * name.font.size);
            assert!(corner.distance(point(0.0, 0.0)) + 2.0 <= inner_radius, "{size:?}: {corner:?} in {inner_radius}");
        }
    }
}

#[test]
fn a_single_rail_is_named_after_what_it_counts() {
    for (pre_vote, milliseconds, title) in [("off", 5, "votes"), ("on", 5, "pre-votes"), ("off", 105, "copies")] {
        let run = played(&format!("set pre-vote {pre_vote}\nat 0ms timeout S1\nat 100ms write x=1"), milliseconds);
        let mut moment = run.moment();
        moment.show_mechanisms(
            run.world(),
            &run.records,
            MechanismSet::named(&NO_LABELS.showing(Some(vec!["voters"]))),
        );
        let drawn = picture(&moment, &View::new(DESKTOP.0, DESKTOP.1, Arrangement::Rows));
        assert_eq!(words(&drawn, "rail-title"), [title]);
    }
}

#[test]
fn a_drawn_story_keeps_its_servers_in_a_column_unless_its_author_asks_for_the_ring() {
    let run = played("servers 3\nset network manual", 0);
    let mut view = View::new(INLINE.0, INLINE.1, Arrangement::Rows);
    view.is_whiteboard = true;
    let seats = picture(&run.moment(), &view).seating.servers;
    assert!(seats.iter().all(|seat| seat.at.x == seats[0].at.x));

    view.insists_on_ring = true;
    assert!(picture(&run.moment(), &view).seating.has_ring_beside_logs());
}

#[test]
fn no_doomed_entry_stands_in_the_band_of_a_committed_one() {
    for size in SIZES {
        let drawn = &pictures(MINORITY, size)[4];
        let ground = reading::groups(drawn)[0].0;
        let band = reading::shapes(ground).find(|shape| shape.name == "counted").map(reading::area).unwrap();
        let rows = [2, 3].map(|server| drawn.seating.seat(ServerId(server)).unwrap().at.y);
        assert!(rows[0] < band.top && band.top < rows[1], "{size:?}: {band:?}, {rows:?}");
    }
}

#[test]
fn the_key_does_not_turn_a_majority_into_a_majority_stored() {
    for drawn in pictures(MINORITY, PHONE) {
        let key = groups_of(&drawn, |subject| subject == Subject::Part("legend"));
        assert!(key.iter().all(|key| reading::texts(key, "") != ["stored"]));
    }
}

#[test]
fn the_key_of_a_low_picture_with_many_walls_is_in_no_row() {
    let mut keys = 0;
    for drawn in pictures("demo=figure-8", (624.0, 238.0)) {
        for key in groups_of(&drawn, |subject| subject == Subject::Part("legend")) {
            keys += usize::from(!key.marks.is_empty());
            // The lowest row has 24 px.
            assert!(drawn.seating.servers.iter().all(|seat| (seat.at.y - key.at.y).abs() > 12.0), "{:?}", key.at);
        }
    }
    assert!(keys > 0);
}
