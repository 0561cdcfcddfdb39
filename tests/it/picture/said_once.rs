//! The picture says each thing once, and one subject is loud. Nothing is lost by that: each term can still be read.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use raft_core::{Position, Term, Time};
use raft_library::scenarios::find;
use raft_sim::explain::export::figure;
use raft_sim::explain::storyboard::Storyboard;
use raft_sim::scenario::parse;
use raft_sim_picture::marks::{Colour, EntryState, Group, Subject, hue};
use raft_sim_picture::moment::RaftPart;
use raft_sim_picture::svg::light;
use raft_sim_picture::{Arrangement, Picture, View, picture};

use super::runs::Played;
use super::stops::{ShownStop, visit_stops};
use super::{Findings, reading};

const DESKTOP: (f64, f64) = (880.0, 540.0);
const SIZES: [(f64, f64); 3] = [DESKTOP, (624.0, 300.0), (374.0, 480.0)];

/// Returns the picture of a stop on a desktop, after a change of its view.
fn changed_stop(name: &str, number: usize, change: fn(&mut View<'_>)) -> Picture {
    let mut drawn = None;
    visit_stops(&|it| it == name, &mut |stop| {
        if stop.name == name && stop.number == number {
            let mut view = stop.view(DESKTOP);
            change(&mut view);
            drawn = Some(picture(&stop.moment, &view));
        }
    });
    drawn.unwrap()
}

fn stop(name: &str, number: usize) -> Picture {
    changed_stop(name, number, |_| {})
}

fn words<'p>(drawn: &'p Picture, name: &str) -> Vec<&'p str> {
    drawn.labels().into_iter().filter(|(it, _)| it.name == name).map(|(it, _)| it.words.as_str()).collect()
}

fn entries(drawn: &Picture) -> Vec<(Position, &Group)> {
    let entry = |(group, _): (&'_ Group, _)| match group.subject {
        Subject::Entry(at, state) if state != EntryState::InSnapshot => Some(at),
        _ => None,
    };
    reading::groups(drawn).into_iter().filter_map(|it| Some((entry(it)?, it.0))).collect()
}

fn loud(drawn: &Picture) -> BTreeSet<String> {
    let loud = entries(drawn).into_iter().filter(|(_, entry)| !reading::face(entry).pen.unwrap().is_pale);
    loud.map(|(at, _)| at.to_string()).collect()
}

fn counted(drawn: &Picture) -> Vec<String> {
    let subjects = reading::groups(drawn).into_iter().map(|(group, _)| group.subject);
    subjects.filter_map(|it| if let Subject::Count(at) = it { Some(at.to_string()) } else { None }).collect()
}

fn has_bracket(drawn: &Picture) -> bool {
    reading::groups(drawn).iter().any(|(group, _)| matches!(group.subject, Subject::Committed(_)))
}

#[test]
fn the_term_of_each_entry_of_the_first_stories_and_the_figures_can_be_read_without_colour() {
    let stories =
        ["first-election", "write-and-commit", "leader-crash", "minority-leader-and-heal", "figure-7", "figure-8"];
    check_stops(&|name| stories.iter().any(|story| name.strip_prefix("demo=") == Some(story)), &[]);
}

#[test]
#[ignore = "long: each stop of each story and chapter"]
fn each_stop_has_readable_terms_and_names_its_violation_once() {
    check_stops(&|_| true, &["a visible violation has its name once"]);
}

#[test]
fn the_name_of_a_violation_does_not_touch_the_frames_of_two_leaders() {
    let mut findings = Findings::default();
    visit_stops(&|name| name == "demo=double-vote", &mut |stop| {
        for size in SIZES.into_iter().chain([(880.0, 544.0)]) {
            findings.place = format!("stop {}, {size:?}", stop.number);
            let drawn = picture(&stop.moment, &stop.view(size));
            let labels = drawn.labels();
            let Some((_, name)) = labels.iter().find(|(label, _)| label.name == "violated") else { continue };
            let shapes = reading::groups(&drawn).into_iter().flat_map(|(group, _)| reading::shapes(group));
            for frame in shapes.filter(|shape| shape.name == "conflict").map(reading::area) {
                findings.check("the name is clear of a frame", !frame.overlaps(*name), &(name, frame));
            }
        }
    });
    findings.conclude(&["the name is clear of a frame"]);
}

fn check_stops(is_wanted: &dyn Fn(&str) -> bool, more: &[&str]) {
    let mut findings = Findings::default();
    visit_stops(is_wanted, &mut |stop| {
        for size in SIZES {
            findings.place = format!("{} stop {}, {size:?}", stop.name, stop.number);
            let drawn = picture(&stop.moment, &stop.view(size));
            check_terms(&mut findings, stop, &drawn);
            if stop.moment.shows_violation() {
                findings.check("a visible violation has its name once", words(&drawn, "violated").len() == 1, &());
            }
        }
    });
    findings.conclude(&[&["a term above its entry", "each entry of a conflict states its term"], more].concat());
}

fn check_terms(findings: &mut Findings, stop: &ShownStop<'_>, drawn: &Picture) {
    if !stop.moment.parts.has(RaftPart::EntryTerms) {
        return;
    }
    for (at, entry) in entries(drawn) {
        let read = reading::term_of_entry(drawn, entry);
        // In a low row without room for both, the value outlasts the term.
        let face = reading::area(reading::face(entry));
        if read.is_none() && reading::text(entry, "cmd").is_some() && face.height() < 34.0 && face.width() < 64.0 {
            continue;
        }
        let number = read.map(|words| words.trim_start_matches(|letter: char| !letter.is_ascii_digit()));
        findings.check("a reader finds the term of an entry", number == Some(&at.term.0.to_string()), &(at, read));
        let is_inside = reading::text(entry, "num").is_some();
        let is_above = reading::term_above(drawn, entry.at.x).is_some();
        let has_rival =
            stop.world.servers().iter().any(|it| it.log().entry(at.index).is_some_and(|it| it.term != at.term));
        if has_rival {
            findings.check("each entry of a conflict states its term", is_inside && !is_above, &at);
        } else if is_above && reading::text(entry, "cmd").is_some() {
            findings.check("a term above its entry", !is_inside, &at);
        }
    }
}

#[test]
fn a_partition_says_each_term_name_and_count_once() {
    let drawn = stop("demo=minority-leader-and-heal", 4);
    assert_eq!(words(&drawn, "run-term"), ["term 1"]);
    assert_eq!(words(&drawn, "num"), [&["term 1"; 2][..], &["term 2"; 6]].concat());
    assert_eq!(words(&drawn, "standing"), ["in conflict", "committed"]);
    assert!(words(&drawn, "row-name").is_empty() && words(&drawn, "majority").is_empty() && !has_bracket(&drawn));
    assert_eq!(loud(&drawn), ["3@1", "4@2"].map(String::from).into());
}

#[test]
fn a_committed_entry_is_pale_after_its_leader_has_crashed() {
    assert_eq!(loud(&stop("demo=leader-crash", 2)), BTreeSet::new());
}

#[test]
fn a_duplicated_request_shows_both_copies() {
    assert_eq!(words(&stop("demo=duplicate-request", 4), "queued"), ["(2×)"]);
}

#[test]
fn a_side_beside_a_rail_keeps_its_own_count() {
    assert!(words(&stop("demo=stale-read", 3), "majority").contains(&"group: 3 of 5 · a majority"));
}

#[test]
fn a_side_without_a_count_says_its_size() {
    assert_eq!(words(&stop("demo=figure-8", 4), "majority"), ["group: 1 of 5 · no majority"]);
}

#[test]
fn an_entry_without_a_value_is_no_larger_than_other_text() {
    let drawn = stop("demo=figure-8", 4);
    assert!(words(&drawn, "num").contains(&"1"));
    assert!(drawn.labels().iter().all(|(label, _)| label.name != "num" || label.font.size <= 15.0));
}

#[test]
fn each_entry_keeps_its_term_where_the_reader_compares_terms() {
    let name = "demo=minority-leader-and-heal";
    for drawn in [
        stop("lesson=who-may-lead", 2),
        changed_stop(name, 4, |view| view.is_board = true),
        changed_stop(name, 4, |view| view.is_whiteboard = true),
    ] {
        assert!(!entries(&drawn).is_empty() && words(&drawn, "num").len() == entries(&drawn).len());
    }
}

#[test]
fn without_a_caption_only_the_newest_entry_of_each_leader_is_loud() {
    let drawn = changed_stop("demo=minority-leader-and-heal", 4, |view| view.mentions = &[]);
    assert_eq!(loud(&drawn), ["3@1", "4@2"].map(String::from).into());
}

#[test]
fn the_late_write_is_counted_and_both_values_are_whole() {
    let drawn = stop("demo=lock-holder-stalls", 5);
    assert_eq!(counted(&drawn), ["7@1"]);
    assert_eq!(words(&drawn, "value")[0], "data=old");
    assert_eq!(words(&drawn, "cmd").into_iter().chain(words(&drawn, "value")).find(|it| it.contains('…')), None);
}

#[test]
fn a_configuration_has_one_name_at_each_stop_and_width() {
    let mut names: BTreeMap<(String, Position), BTreeSet<String>> = BTreeMap::new();
    visit_stops(&|name| name == "lesson=three-to-five", &mut |stop| {
        for size in SIZES {
            let drawn = picture(&stop.moment, &stop.view(size));
            for (at, entry) in entries(&drawn) {
                let logs = stop.world.servers().iter().map(|server| server.log());
                let payload = &logs.filter(|log| log.holds(at)).find_map(|log| log.entry(at.index)).unwrap().payload;
                if matches!(payload, raft_core::Payload::Membership(_)) {
                    let kind = (raft_sim_picture::text::payload(payload).into(), at);
                    names.entry(kind).or_default().extend(reading::text(entry, "cmd").map(String::from));
                }
            }
        }
    });
    let of_five: BTreeSet<_> = names.iter().filter(|((kind, _), _)| kind == "5 voters").flat_map(|it| it.1).collect();
    assert_eq!(Vec::from_iter(of_five), ["config"]);
}

#[test]
fn a_light_load_has_whole_entries_and_no_values_in_its_servers() {
    let mut played = Played::new(
        parse(
            "raft 1
servers 3
set load 2/s
at 0ms timeout S1
",
        )
        .unwrap()
        .scenario,
    );
    played.advance(Time::seconds(10));
    let drawn = picture(&played.moment(), &View::new(800.0, 300.0, Arrangement::Rows));
    assert!(words(&drawn, "value").is_empty() && words(&drawn, "cmd-key").contains(&"load"));
    assert_eq!(words(&drawn, "cmd").into_iter().find(|it| it.contains('…')), None);
}

#[test]
fn each_term_of_figure_7_has_its_own_colour() {
    let colours: BTreeSet<_> = (0..=8).map(|term| light(Colour::Term(hue(Term(term))))).collect();
    assert_eq!(colours.len(), 9);
}

#[test]
fn a_low_row_of_a_candidate_says_its_role_its_term_and_its_votes() {
    let mut played = Played::new(
        parse(
            "raft 1
at 0ms timeout S1
",
        )
        .unwrap()
        .scenario,
    );
    played.advance(Time::millis(1));
    for height in [200.0, 270.0, 300.0, 500.0] {
        let drawn = picture(&played.moment(), &View::new(800.0, height, Arrangement::Rows));
        let groups = reading::groups(&drawn);
        let (candidate, _) = groups.iter().find(|(it, _)| matches!(it.subject, Subject::Server(_))).unwrap();
        assert_eq!(reading::text(candidate, "role"), Some("candidate"), "{height} px");
        assert!(reading::text(candidate, "term").is_some() && reading::pips(candidate).len() == 1, "{height} px");
    }
}

#[test]
fn a_printed_figure_states_terms_in_its_boxes_only_where_the_logs_disagree() {
    let story = parse(find("minority-leader-and-heal").unwrap().text).unwrap().scenario;
    let board = Storyboard::of(&Arc::new(story));
    let svg = figure(&board, &[&board.stops[3]], String::from);
    let count = |class: &str| svg.matches(&format!("<text class=\"{class}\"")).count();
    assert_eq!((count("run-term"), count("num")), (2, 5));
}

#[test]
fn a_stale_answer_has_its_value_and_no_tick() {
    let drawn = stop("demo=lease-not-checked", 3);
    let groups = reading::groups(&drawn);
    let (answer, _) = groups.iter().find(|(group, _)| matches!(group.subject, Subject::Message(_))).unwrap();
    assert_eq!((reading::text(answer, "kind"), reading::shapes(answer).count()), (Some("x=1"), 1));
}

#[test]
fn each_entry_states_its_term_where_the_reader_compares_terms() {
    assert_eq!(words(&stop("demo=figure-6", 1), "num").len(), 30);
    assert_eq!(words(&stop("demo=longer-log", 2), "num").len(), 8);
}

#[test]
fn a_client_of_a_story_appears_with_its_first_request() {
    let cards = |number| stop("demo=figure-8", number).seating.clients.len();
    assert_eq!((cards(1), cards(2)), (1, 2));
}
