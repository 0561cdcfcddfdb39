//! A stop shows what it is about, and nothing that no caption explains.

use raft_sim_picture::marks::{Colour, Mark, Subject};
use raft_sim_picture::{Picture, picture};

use super::stops::{ShownStop, visit_stops, visit_story};

const INLINE: (f64, f64) = (688.0, 368.0);
const PHONE: (f64, f64) = (358.0, 368.0);
const DESKTOP: (f64, f64) = (1_100.0, 520.0);

fn drawn(stop: &ShownStop<'_>, size: (f64, f64)) -> Picture {
    picture(&stop.moment, &stop.view(size))
}

fn library_stops(name: &str, size: (f64, f64)) -> Vec<Picture> {
    let mut pictures = Vec::new();
    visit_stops(&|other| other == name, &mut |stop| pictures.push(drawn(stop, size)));
    pictures
}

fn own_stops(text: &str) -> Vec<Picture> {
    let mut pictures = Vec::new();
    visit_story("own", text, &mut |stop| pictures.push(drawn(stop, INLINE)));
    pictures
}

fn words<'p>(drawn: &'p Picture, name: &str) -> Vec<&'p str> {
    drawn.labels().into_iter().filter(|(label, _)| label.name == name).map(|(label, _)| label.words.as_str()).collect()
}

/// Returns the numbers of the full and of the hollow crowns.
fn crowns(drawn: &Picture) -> [usize; 2] {
    ["crown", "hollow-crown"].map(|name| {
        let mut count = 0;
        drawn.visit(&mut |mark, _, _| count += usize::from(matches!(mark, Mark::Shape(shape) if shape.name == name)));
        count
    })
}

#[test]
fn a_crown_is_hollow_while_another_server_leads_a_higher_term_even_in_compact_rows() {
    for size in [INLINE, PHONE] {
        let stops = library_stops("demo=minority-leader-and-heal", size);
        assert_eq!(stops.iter().map(crowns).collect::<Vec<_>>(), [[1, 0], [1, 0], [1, 1], [1, 1], [1, 1], [1, 0]]);
        let leaders = words(&stops[2], "role").into_iter().filter(|role| *role == "leader").count();
        assert_eq!(leaders, if size == PHONE { 0 } else { 2 });
    }
}

#[test]
fn leaders_of_one_term_keep_full_crowns() {
    let stops = library_stops("demo=double-vote", INLINE);
    assert_eq!(crowns(stops.last().unwrap()), [2, 0]);
}

#[test]
fn a_server_shows_one_value_and_keeps_its_role() {
    for stop in &library_stops("demo=leader-crash", INLINE)[3..] {
        assert!(words(stop, "value").iter().all(|value| value.starts_with("x=1") && !value.contains('y')));
        assert!(words(stop, "value").len() >= 4);
        assert_eq!(words(stop, "role").len(), 5);
    }
}

#[test]
fn an_answered_write_has_no_redirect_and_its_equal_replies_have_one_label() {
    let stops = library_stops("demo=leader-crash", INLINE);
    for (stop, label) in [(&stops[0], "entry 2"), (&stops[3], "entry 4")] {
        assert!(stop.messages.len() >= 4);
        assert_eq!(words(stop, "kind").into_iter().filter(|kind| *kind == label).count(), 1);
        assert_eq!(words(stop, "attempt"), [""; 0]);
        assert!(stop.labels().iter().all(|(label, _)| label.words != "not the leader"));
    }
}

#[test]
fn a_client_keeps_its_row_in_a_chapter() {
    let mut checked = 0;
    visit_stops(&|name| matches!(name, "lesson=copies" | "lesson=one-leader"), &mut |stop| {
        let seating = drawn(stop, DESKTOP).seating;
        if seating.servers.len() < 3 {
            return;
        }
        for ((client, card), seat) in seating.clients.iter().zip(&seating.servers) {
            assert!((card.centre().y - seat.at.y).abs() < 1.0, "{client} in {} at stop {}", stop.name, stop.number);
            checked += 1;
        }
    });
    assert!(checked > 20);
}

#[test]
fn a_story_without_messages_gives_their_room_to_its_logs() {
    let log = "term 1 log 1:a=1 1:a=2 1:a=3 1:a=4 1:a=5 1:a=6 1:a=7 1:a=8 1:a=9 1:a=0";
    let start = format!("raft 1\nservers 3\nset network manual\nstart S1 {log}\nat 0ms note The logs.\n");
    let left_edge = |drawn: &Picture| drawn.seating.body(&drawn.seating.servers[0]).left;

    let silent = &own_stops(&start)[0];
    assert!(left_edge(silent) < 20.0);
    assert_eq!(silent.columns.first, 1);

    let with_election = &own_stops(&format!("{start}at 1ms timeout S1\nnote S1 asks.\n"))[0];
    assert!(left_edge(with_election) > 100.0);
}

#[test]
fn a_client_of_a_drawn_start_appears_only_if_the_author_uses_it() {
    let start = "raft 1\nservers 3\nclients 2\nset network manual\n\
                 at 0ms timeout S1\nsettle\nwrite a=1 to S1\nsettle\nwrite b=2 to S1 by C2\ndrop all\n";
    let clients = |story: &str| -> Vec<Vec<u32>> {
        let ids = |drawn: &Picture| drawn.seating.clients.iter().map(|(id, _)| id.0).collect();
        own_stops(&[start, story].concat()).iter().map(ids).collect()
    };

    assert_eq!(clients("at 0ms stop The logs.\nat 0ms write a=1 to S1\nat 0ms stop Again.\n"), [vec![], vec![1]]);
    assert_eq!(clients("at 0ms stop C2 waits.\n"), [[2]]);
}

#[test]
fn a_no_op_is_loud_only_if_the_caption_names_it() {
    let loud_entries = |caption: &str| {
        let text = format!(
            "raft 1\nservers 3\nat 0ms timeout S1\nat 100ms write x=1\nat 300ms timeout S2\nat 600ms note {caption}"
        );
        let mut loud_texts = Vec::new();
        own_stops(&text)[0].visit(&mut |mark, _, groups| {
            if let (Mark::Label(label), Some(Subject::Entry(..))) = (mark, groups.last())
                && label.colour == Colour::On
            {
                loud_texts.push(label.words.clone());
            }
        });
        loud_texts.dedup();
        loud_texts
    };
    assert_eq!(loud_entries("Nothing happens."), ["x=1"]);
    assert_eq!(loud_entries("Entry 3 is empty."), ["no-op"]);
}
