//! Other programs have six colours for terms, and our own pictures have eight.

use std::collections::BTreeSet;

use raft_core::{Term, Time};
use raft_library::scenarios::find;
use raft_sim::explain::export::{self, Excerpt};
use raft_sim::scenario::parse;
use raft_sim_picture::marks::{Colour, Mark, hue};
use raft_sim_picture::svg::{light, roomy_rows};
use raft_sim_picture::{Arrangement, Picture, View, picture};

use super::stops::visit_stops;

fn hues(drawn: &Picture) -> BTreeSet<u8> {
    let mut colours = Vec::new();
    drawn.visit(&mut |mark, _, _| match mark {
        Mark::Shape(shape) => colours.extend(shape.fill.into_iter().chain(shape.pen.map(|pen| pen.colour))),
        Mark::Label(label) => colours.push(label.colour),
        _ => {}
    });
    let number = |colour| if let Colour::Term(hue) | Colour::Tint(hue) = colour { Some(hue) } else { None };
    colours.into_iter().filter_map(number).collect()
}

#[test]
fn terms_7_and_8_repeat_the_first_colours_unless_a_view_asks_for_eight() {
    assert_eq!([0, 1, 6, 7, 8, 13].map(|term| hue(Term(term))), [0, 1, 6, 1, 2, 1]);
    let mut of_eight = BTreeSet::new();
    visit_stops(&|name| name == "demo=figure-7", &mut |stop| {
        for view in [View::new(1_200.0, 600.0, Arrangement::Rows), roomy_rows(&stop.moment, true, 1)] {
            assert_eq!(hues(&picture(&stop.moment, &view)).last(), Some(&6), "stop {}", stop.number);
            of_eight.extend(hues(&picture(&stop.moment, &view.with_eight_hues())));
        }
    });
    assert!(of_eight.contains(&7) && of_eight.contains(&8), "{of_eight:?}");
}

#[test]
fn an_export_gives_term_8_its_own_colour() {
    let story = parse(find("figure-7").unwrap().text).unwrap().scenario;
    let excerpt = Excerpt::of(story.into(), Time::ZERO, None, 10_000).unwrap();
    for draw in [export::ring, export::rows, export::log] {
        assert!(draw(&excerpt).contains(light(Colour::Term(8))));
    }
}
