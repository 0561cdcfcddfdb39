//! Each of the eight terms of Figure 7 has its own colour, and a file has the colours of the page.

use std::collections::BTreeSet;

use raft_core::{Term, Time};
use raft_library::scenarios::find;
use raft_sim::explain::export::{self, Excerpt};
use raft_sim::scenario::parse;
use raft_sim_picture::marks::{Colour, Mark, TERM_COLOURS, hue};
use raft_sim_picture::svg::{dark, light, roomy_rows, themed};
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
fn colours_repeat_only_after_term_8() {
    assert_eq!([0, 1, 7, 8, 9, 17].map(|term| hue(Term(term))), [0, 1, 7, 8, 1, 1]);
    let mut drawn = BTreeSet::new();
    visit_stops(&|name| name == "demo=figure-7", &mut |stop| {
        for view in [View::new(1_200.0, 600.0, Arrangement::Rows), roomy_rows(&stop.moment, true, 1)] {
            drawn.extend(hues(&picture(&stop.moment, &view)));
        }
    });
    assert!(drawn.contains(&7) && drawn.contains(&8), "{drawn:?}");
}

#[test]
fn a_file_has_the_colours_of_the_page() {
    use Colour::{Card, Edge, Faint, Fault, FaultTint, Ink, Line, On, Soft, Term, Tint};
    let tokens = include_str!("../../../www/styles/tokens.css");
    let terms = (0..=TERM_COLOURS).flat_map(|hue| [Term(hue), Tint(hue)]);

    for colour in [Card, Faint, Line, Edge, Soft, Ink, On, Fault, FaultTint].into_iter().chain(terms) {
        let property = themed(colour).replace("var(", "").replace(')', ": ");
        // The light theme comes first, and the dark one second.
        let values = tokens.lines().filter_map(|line| line.trim().strip_prefix(&property)?.strip_suffix(';'));
        assert_eq!(Vec::from_iter(values.take(2)), [light(colour), dark(colour)], "{property}");
    }
}

#[test]
fn an_export_gives_term_8_its_own_colour() {
    let story = parse(find("figure-7").unwrap().text).unwrap().scenario;
    let excerpt = Excerpt::of(story.into(), Time::ZERO, None, 10_000).unwrap();
    for draw in [export::ring, export::rows, export::log] {
        assert!(draw(&excerpt).contains(light(Colour::Term(8))));
    }
}
