//! The logs at a stop: entries can be read, the count is about the caption, and removed entries stay in their columns.

use std::sync::Arc;

use raft_core::{Position, Time};
use raft_sim::explain::export::figure;
use raft_sim::explain::storyboard::Storyboard;
use raft_sim::scenario::parse;
use raft_sim_picture::marks::{EntryState, Group, Mark, Subject};
use raft_sim_picture::mentions::{Mention, stressed};
use raft_sim_picture::{Arrangement, Picture, View, picture, text};

use super::runs::Played;
use super::stops::{ShownStop, visit_stops};
use super::{Findings, reading};

const DESKTOP: (f64, f64) = (880.0, 540.0);
const EMBED: (f64, f64) = (624.0, 300.0);
const PHONE: (f64, f64) = (374.0, 480.0);

fn stop_picture(name: &str, number: usize, size: (f64, f64)) -> Picture {
    let mut drawn = None;
    visit_stops(&|it| it == name, &mut |stop| {
        if stop.name == name && stop.number == number {
            drawn = Some(picture(&stop.moment, &stop.view(size)));
        }
    });
    drawn.unwrap()
}

fn entries(drawn: &Picture) -> Vec<&Group> {
    let groups = reading::groups(drawn).into_iter().map(|(group, _)| group);
    groups.filter(|it| matches!(it.subject, Subject::Entry(_, state) if state != EntryState::InSnapshot)).collect()
}

fn contents(drawn: &Picture) -> Vec<&str> {
    entries(drawn).into_iter().map(|entry| reading::text(entry, "cmd").unwrap_or("")).collect()
}

fn counted(drawn: &Picture) -> Vec<Position> {
    let subjects = reading::groups(drawn).into_iter().map(|(group, _)| group.subject);
    subjects.filter_map(|it| if let Subject::Count(at) = it { Some(at) } else { None }).collect()
}

fn counted_on_rail(drawn: &Picture) -> Option<u64> {
    drawn.labels().iter().find_map(|(label, _)| label.words.strip_prefix("copies of entry ")?.parse().ok())
}

#[test]
#[ignore = "long: each stop of each story and chapter"]
fn the_logs_of_each_stop_are_legible_and_count_the_entry_of_the_caption() {
    let mut findings = Findings::default();
    visit_stops(&|_| true, &mut |stop| {
        for size in [DESKTOP, EMBED, PHONE] {
            findings.place = format!("{} stop {}, {size:?}", stop.name, stop.number);
            let drawn = picture(&stop.moment, &stop.view(size));
            check_margins(&mut findings, &drawn);
            check_counts(&mut findings, stop, &drawn);
        }
    });
    findings.conclude(&[
        "text keeps clear of the border",
        "a rail's title stands apart",
        "the caption names the counted entry",
    ]);
}

fn check_margins(findings: &mut Findings, drawn: &Picture) {
    for entry in entries(drawn) {
        let face = reading::area(reading::face(entry));
        // Figure 7 on a phone has no pixel to spare.
        let margin = if face.width() < 14.0 { 0.5 } else { 2.4 };
        for mark in &entry.marks {
            let Mark::Label(label) = mark else { continue };
            let gap = (label.area().left - face.left).min(face.right - label.area().right);
            findings.check("text keeps clear of the border", gap >= margin, &(label, face));
        }
    }
    let labels = drawn.labels();
    for (title, area) in labels.iter().filter(|(label, _)| label.name == "rail-title") {
        let mut after =
            labels.iter().filter(|(it, _)| it.at.y == title.at.y && it.at.x > title.at.x && it.name != title.name);
        findings.check("a rail's title stands apart", after.all(|it| it.1.left >= area.right + 11.9), title);
    }
}

fn check_counts(findings: &mut Findings, stop: &ShownStop<'_>, drawn: &Picture) {
    let mut named = stressed(&stop.caption);
    let all = || stop.world.servers().iter().flat_map(|server| server.log().iter());
    named.retain(|mention| match mention {
        // "Next, C1 writes x=2" is not about an entry yet.
        Mention::Value(value) => all().any(|entry| text::caption(entry).as_str() == value),
        other => matches!(other, Mention::Entries(..)),
    });
    if named.is_empty() {
        return;
    }
    for index in counted(drawn).iter().map(|at| at.index.0).chain(counted_on_rail(drawn)) {
        let stored = || stop.world.servers().iter().filter_map(|it| it.log().entry(raft_core::Index(index)));
        let is_named = named.iter().any(|mention| match mention {
            Mention::Entries(first, last, _) => (*first..=*last).contains(&index),
            value => stored().any(|entry| *value == Mention::Value(text::caption(entry).into())),
        });
        findings.check("the caption names the counted entry", is_named, &(index, &stop.caption));
    }
}

#[test]
fn a_count_is_about_the_entry_of_the_caption_or_absent() {
    let counts = counted(&stop_picture("demo=figure-8", 4, DESKTOP));
    assert_eq!(counts.iter().map(Position::to_string).collect::<Vec<_>>(), ["2@2"]);
    assert_eq!(counted_on_rail(&stop_picture("demo=learner-promotion", 2, DESKTOP)), None);
    assert_eq!(counted_on_rail(&stop_picture("demo=learner-promotion", 3, DESKTOP)), Some(8));
}

#[test]
fn a_phone_folds_the_entries_that_the_caption_is_not_about_but_shows_figure_7_whole() {
    for (name, number, value) in [("lesson=new-server", 4, "x=5"), ("lesson=deaf-leader", 5, "x=2")] {
        let drawn = stop_picture(name, number, PHONE);
        let shown = contents(&drawn);
        assert!(shown.contains(&value) && !shown.contains(&""), "{name}: {shown:?}");
    }
    let columns = stop_picture("demo=figure-7", 1, PHONE).columns;
    assert!(columns.first == 1 && columns.count >= 12, "{columns:?}");
}

#[test]
fn folded_entries_on_a_phone_look_neither_blank_nor_lost() {
    let drawn = stop_picture("demo=leader-crash", 5, (358.0, 480.0));
    assert!(drawn.labels().iter().any(|(label, _)| label.words == "ends at 2"), "the log of S3");

    let folds = reading::groups(&drawn).into_iter().filter(|(group, _)| group.subject == Subject::Part("fold"));
    let ellipses = folds.flat_map(|(group, _)| reading::shapes(group)).filter(|shape| shape.name != "face");
    assert_eq!(ellipses.count(), 5);
}

#[test]
fn a_growing_log_folds_and_its_configurations_name_their_changes() {
    let writes = "after 50ms write x=1\n".repeat(14);
    let run = format!("raft 1\nservers 3\nspares S4\nat 0ms timeout S1\n{writes}at 1s add S4\nat 2s remove S3\n");
    let mut played = Played::new(parse(&run).unwrap().scenario);
    played.advance(Time::millis(2_001));
    let drawn = picture(&played.moment(), &View::new(760.0, 400.0, Arrangement::Logs));
    assert!(drawn.columns.first > 1);
    let shown = contents(&drawn);
    assert!(shown.windows(4).any(|it| it == ["x=1", "+S4", "votes", "−S3"]), "{shown:?}");
    assert!(entries(&drawn).iter().any(|entry| reading::text(entry, "cmd-key") == Some("S4")), "the promoted server");
}

#[test]
fn each_removed_entry_is_struck_out_in_its_column() {
    // The log of S3 branches off that of S2, so the first removed entry does not tell the others.
    let run = "raft 1\nservers 3\nset network manual\nset no-op off\nstart S1 term 4 log 1 4\nstart S2 term 4 log 1 2 3 3\n\
        start S3 term 4 log 1 2 2 2\nat 0ms timeout S1\nsettle\nstop The logs match.\n";
    let board = Storyboard::of(&Arc::new(parse(run).unwrap().scenario));
    for (width, height) in [DESKTOP, EMBED, PHONE] {
        let mut view = View::new(width, height, Arrangement::Rows);
        view.is_whiteboard = true;
        let drawn = picture(&board.stops[0].at.moment(), &view);
        let columns: Vec<f64> = entries(&drawn).iter().map(|entry| entry.at.x).collect();
        let mut removed = Vec::new();
        for (group, at) in reading::groups(&drawn).into_iter().filter(|it| matches!(it.0.subject, Subject::Replaced(_)))
        {
            let index = 1.0 + (at.x - columns[0]) / (columns[1] - columns[0]);
            removed.push(format!("{index:.0}@{}", reading::text(group, "cmd").unwrap()));
        }
        assert_eq!(removed, ["2@2", "3@3", "4@3", "2@2", "3@2", "4@2"], "{width} px");
    }
    let svg = figure(&board, &[&board.stops[0]], String::from);
    let red = svg.split("</text>").filter_map(|it| it.rsplit_once("<text")?.1.split_once('>'));
    let red: Vec<_> = red.filter(|(attributes, _)| attributes.contains("#ba2a1c")).map(|(_, words)| words).collect();
    assert_eq!(red, ["2", "3", "3", "2", "2", "2"]);
}
