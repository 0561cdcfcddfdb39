//! Tests that a stop is about the same things wherever it appears.

use std::collections::BTreeSet;
use std::sync::Arc;

use raft_core::Time;
use raft_library::recognition::has_library_captions;
use raft_library::{scenarios, stories};
use raft_sim_classroom::slides::Deck;
use raft_sim_engine::share_link::{self, Source};
use raft_sim_explain::export::Until;
use raft_sim_picture::marks::{Colour, Mark};
use raft_sim_picture::stop::Surface;
use raft_sim_picture::{Arrangement, Picture, picture};
use raft_sim_scenario::Scenario;
use raft_sim_scenario::parse;

use crate::share::linked_moment::LinkedMoment;
use crate::share::preview::Preview;
use crate::state::playback::{Edit, Playback, Printout, Reader};

/// A size at which few columns fold, so that each surface can show the whole subject.
const SIZE: (f64, f64) = (1_400.0, 600.0);

fn parsed(text: &str) -> Arc<Scenario> {
    Arc::new(parse(text).expect("a scenario").scenario)
}

fn through_share_link(story: &Arc<Scenario>) -> Arc<Scenario> {
    let link = share_link::encode(story, &share_link::View::default());
    let Source::Scenario(scenario, _) = share_link::decode(&link).expect("a link").source else {
        panic!("no scenario")
    };
    Arc::new(*scenario)
}

fn reader_at(story: &Arc<Scenario>, stop: usize) -> Reader {
    let mut reader = Reader::new(story, stop);
    reader.prepare(&mut || true);
    reader
}

fn draw(reader: &Reader, surface: Surface, arrangement: Arrangement) -> Picture {
    let mut moment = reader.moment();
    if reader.has_open_question() {
        moment.hide_verdicts();
    }
    picture(&moment, &reader.picture(arrangement, String::from).view(&moment, surface, SIZE))
}

fn print(printout: &Printout, arrangement: Arrangement) -> Picture {
    printout.draw(arrangement, SIZE, String::from, |moment, view| picture(moment, &view))
}

fn preview(story: &Arc<Scenario>, until: Until, arrangement: Arrangement) -> Preview {
    Preview::of(story, until, arrangement == Arrangement::Rows, 300_000).expect("a short run")
}

/// Returns the servers, clients and entries that have a strong colour or a strong outline.
fn loud_things(drawn: &Picture) -> BTreeSet<String> {
    use raft_sim_picture::marks::Subject::{Client, Entry, Server};
    let mut loud = BTreeSet::new();
    drawn.visit(&mut |mark, _, around| {
        let is_loud = match (mark, around.last()) {
            (Mark::Shape(shape), Some(Server(_) | Entry(..))) if shape.name == "face" => {
                matches!(shape.fill, Some(Colour::Term(_))) || shape.pen.is_some_and(|pen| !pen.is_pale)
            }
            (Mark::Label(label), Some(Client(_))) => label.colour == Colour::Ink,
            _ => false,
        };
        if is_loud {
            loud.insert(format!("{around:?}"));
        }
    });
    loud
}

fn check_slide(name: &str, reader: &Reader, arrangement: Arrangement) {
    let walk = reader.walk();
    let mut deck = Deck::new(String::from);
    deck.set_library_story(has_library_captions(walk.story()));
    deck.add_run(walk.story(), Time::ZERO, "#story");
    let mut style = walk.style();
    style.has_warning = true;
    style.is_ring = arrangement == Arrangement::Ring;
    style.mentions = Some(reader.picture(arrangement, String::from).mentions);
    let expected = Some(walk.picture("", reader.has_open_question(), String::from, &style));
    assert!(deck.slides().iter().any(|slide| slide.picture == expected), "{name}: no slide has the viewer's subject");
}

#[test]
fn each_key_stop_has_the_same_subject_on_each_surface() {
    for stories::Story { name, key_stop, .. } in stories::all() {
        let story = parsed(scenarios::find(name).expect("a story").text);
        let reader = reader_at(&story, key_stop);
        let in_viewer = Surface::Viewer.arrangement(&story, true);

        let linked = through_share_link(&story);
        let is_recognised = has_library_captions(&linked);
        assert!(is_recognised, "{name}");
        let linked_reader = reader_at(&linked, key_stop);
        let of_link = draw(&linked_reader, Surface::Viewer, Surface::Viewer.arrangement(&linked, is_recognised));
        assert!(of_link == draw(&reader, Surface::Viewer, in_viewer), "{name}: the link has another picture");
        check_slide(name, &reader, in_viewer);

        // An embed leaves out logs that have only no-ops.
        let in_embed = Surface::Embed.arrangement(&linked, is_recognised);
        let subject = |reader: &Reader, surface| loud_things(&draw(reader, surface, in_embed));
        let expected = subject(&reader, Surface::Viewer);
        assert_eq!(subject(&linked_reader, Surface::Embed), expected, "{name}: embed");
        // A preview cannot show a stop inside a step.
        if let Some(event) = reader.walk().event() {
            let drawn = preview(&linked, Until::Event(event), in_embed).picture(SIZE.0, String::from);
            assert_eq!(loud_things(&drawn), expected, "{name}: preview");
        }

        // Print ends at the first question, which can come before the key stop.
        let printout = Printout::of(&linked, &mut || true).expect("a stop");
        let expected = subject(&reader_at(&story, printout.pictured_stop()), Surface::Viewer);
        assert_eq!(loud_things(&print(&printout, in_embed)), expected, "{name}: print");
        assert_eq!(printout.pictured_stop(), key_stop.min(printout.stops().len()), "{name}");
    }
}

#[test]
fn a_story_of_the_sandbox_previews_its_first_stop_and_prints_all() {
    let mut author = Playback::new(parsed("raft 1\nservers 3\nat 0ms timeout S1\n"));
    author.seek(Time::millis(5));
    author.edit(Edit::AddStop("S1 asks.".into()));
    author.open_card(author.world().flights()[0].id);
    author.find_leg();
    author.follow(false);
    author.edit(Edit::AddStop("S2 votes.".into()));
    let story = author.scenario().clone();
    let in_embed = |position| draw(&reader_at(&story, position), Surface::Embed, Arrangement::Rows);

    let preview = preview(&story, LinkedMoment::Beginning.until(&story), Arrangement::Rows);
    assert_eq!(preview.world().now(), Time::millis(5));
    assert_eq!(loud_things(&preview.picture(SIZE.0, String::from)), loud_things(&in_embed(0)));

    let printout = Printout::of(&story, &mut || true).expect("a stop");
    assert_eq!(printout.stops().len(), 2);
    assert!(print(&printout, Arrangement::Rows) == in_embed(2));
    let routes = [1, 2].map(|stop| printout.followed_card(stop).map(|card| card.route.as_str()));
    assert_eq!(routes, [None, Some("has reached S2")]);
}

#[test]
fn only_a_story_of_the_library_loses_its_logs_because_of_its_captions() {
    let chinese = "raft 1\ntitle Split vote\nat 0ms timeout S1\nat 100ms write x=1\nat 200ms stop 这条日志已经提交。\n";
    let double_vote = scenarios::find("double-vote").expect("a story").text;
    for (text, expected) in [(chinese, Arrangement::Rows), (double_vote, Arrangement::Ring)] {
        let story = through_share_link(&parsed(text));
        for surface in [Surface::Viewer, Surface::Embed, Surface::Slide] {
            assert_eq!(surface.arrangement(&story, has_library_captions(&story)), expected, "{surface:?}");
        }
    }
}

#[test]
fn a_reply_that_a_new_wall_has_stopped_ends_at_that_wall_for_the_reader_too() {
    let mut author = Playback::new(parsed("raft 1\nseed 3\nat 270ms partition S1 S3 | S2 S4 S5\n"));
    author.seek(Time::millis(270));
    author.edit(Edit::AddStop("A wall.".into()));
    let reader = reader_at(author.scenario(), 1);
    let moment = author.moment();
    assert!(moment.messages.iter().any(|message| message.is_routine && message.cut_at.is_some()));
    let stop = reader.picture(Arrangement::Rows, String::from);
    let mut in_sandbox = stop.view(&moment, Surface::Viewer, SIZE);
    in_sandbox.is_sandbox = true;
    for drawn in [picture(&moment, &in_sandbox), draw(&reader, Surface::Viewer, Arrangement::Rows)] {
        let words: Vec<&str> = drawn.labels().into_iter().map(|(label, _)| &*label.words).collect();
        let has_reply = drawn.labels().iter().any(|(label, _)| label.name == "kind" && label.words == "entry 1");
        assert!(words.contains(&"cut link") && !has_reply, "{words:?}");
    }
}
