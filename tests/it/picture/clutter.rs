//! The picture stresses its subject, and keeps the meaning of whatever it dims or shortens.

use raft_core::{ServerId, Time};
use raft_sim::scenario::parse;
use raft_sim::world::network::Place;
use raft_sim_picture::marks::{Colour, Subject};
use raft_sim_picture::mentions::stressed;
use raft_sim_picture::{Arrangement, Picture, View, picture};

use super::reading;
use super::runs::Played;

/// Returns the rows after the first second of a run, beside a caption.
fn rows(lines: &str, width: f64, caption: &str) -> Picture {
    rows_of_size(lines, (width, 480.0), caption)
}

fn rows_of_size(lines: &str, (width, height): (f64, f64), caption: &str) -> Picture {
    let scenario = parse(&format!("raft 1\n{lines}\n")).unwrap().scenario;
    let mut played = Played::new(scenario.clone());
    played.advance(Time::seconds(1));
    let mut moment = played.moment();
    moment.read_scenario(&scenario);
    let mentions = stressed(caption);
    let mut view = View::new(width, height, Arrangement::Rows);
    view.mentions = &mentions;
    view.has_idle_clients = true;
    view.has_wide_lane = true;
    picture(&moment, &view)
}

#[test]
fn a_dimmed_leader_stays_filled() {
    let face = |caption| {
        let drawn = rows("at 0ms timeout S1", 640.0, caption);
        let leader = reading::groups(&drawn).into_iter().find(|(it, _)| it.subject == Subject::Server(ServerId(1)));
        reading::face(leader.unwrap().0).clone()
    };
    assert_eq!(face("S2 waits.").fill, Some(Colour::Term(1)));
    assert_ne!(face("S2 waits."), face("S1 leads."));
}

fn words<'p>(drawn: &'p Picture, name: &str) -> Vec<&'p str> {
    drawn.labels().into_iter().filter(|(it, _)| it.name == name).map(|(it, _)| it.words.as_str()).collect()
}

#[test]
fn the_working_links_are_drawn_where_most_links_are_cut() {
    let five_cuts = "at 0ms cut S1-S2\ncut S1-S3\ncut S1-S4\ncut S2-S3\ncut S2-S4";
    for width in [360.0, 640.0, 1280.0] {
        for (sixth, working, cut) in [("", 0, 5), ("cut S3-S4", 4, 0), ("cut S3->S4", 0, 6)] {
            let drawn = rows(&format!("{five_cuts}\n{sixth}"), width, "");
            let shapes = || reading::groups(&drawn).into_iter().flat_map(|(group, _)| reading::shapes(group));
            let curves =
                shapes().filter(|it| it.name == "open-links").flat_map(|it| reading::starts(reading::path(it)));
            assert_eq!((curves.count(), shapes().filter(|it| it.name == "cut").count()), (working, cut), "{width} px");
            assert_eq!(words(&drawn, "").contains(&"only these links work"), working > 0);
        }
    }
}

#[test]
fn the_arrow_of_a_one_way_cut_leads_from_the_sender_to_a_cross_beside_the_open_direction() {
    for width in [360.0, 640.0, 1280.0] {
        let drawn = rows("servers 3\nset election-timeout 5s..6s\nat 0ms cut S3->S1", width, "");
        let shapes = || reading::groups(&drawn).into_iter().flat_map(|(group, _)| reading::shapes(group));
        let shape = |name| shapes().filter(|it| it.name == name).last().unwrap();
        let cross = reading::area(shape("fault")).centre();
        let open = drawn.seating.route(Place::Server(ServerId(1)), Place::Server(ServerId(3)), false).unwrap();
        let start_of = |name| reading::starts(reading::path(shape(name))).next().unwrap();
        assert!(start_of("cut").distance(open.at(1.0)) < 15.0, "{width} px");
        assert!(start_of("one-way").distance(cross) < 35.0, "{width} px");
        assert!(open.distance(cross) > 9.0, "{width} px");
    }
}

#[test]
fn a_term_without_a_key_does_not_look_like_a_value() {
    let logs = [1, 2, 3, 4, 5].map(|n| format!("start S{n} term 1 log{}\n", " 1".repeat(10))).concat();
    for (height, term) in [(800.0, "1"), (260.0, "t1")] {
        let drawn = rows_of_size(&format!("{logs}set no-op off\nat 0ms timeout S1"), (640.0, height), "");
        assert_eq!(words(&drawn, "num"), [term; 50]);
    }
}

#[test]
fn a_narrow_entry_has_a_short_form_instead_of_half_a_word() {
    let run = "servers 3\nspares S4\nat 0ms timeout S1\nat 100ms append x a\nat 300ms delete x\nat 500ms add S4";
    let mut seen = Vec::new();
    for width in (360..1280).step_by(20) {
        seen.extend(words(&rows(run, width.into(), ""), "cmd").into_iter().map(String::from));
    }
    assert_eq!(seen.iter().find(|it| it.contains('…')), None);
    for short in ["x+a", "del x", "+S4"] {
        assert!(seen.iter().any(|it| it == short), "{short}");
    }
}

#[test]
fn only_a_run_with_requests_shows_idle_clients() {
    for (later, expected) in [("crash S1", &[][..]), ("write x=1", &["no request"])] {
        let drawn = rows(&format!("servers 1\nat 5s {later}"), 640.0, "");
        assert_eq!([words(&drawn, "value"), words(&drawn, "heard")].concat(), expected);
    }
}
