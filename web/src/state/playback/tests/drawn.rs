//! Tests that the reader of a story sees what its author saw at a stop, and nothing of the hidden set-up.

use std::sync::Arc;

use raft_core::{Index, Position, Term};
use raft_library::scenarios::SHIPPED;
use raft_sim_classroom::whiteboard::Setup;
use raft_sim_explain::inspect::{Subject, explain};
use raft_sim_explore::Chance;
use raft_sim_picture::description::in_words;
use raft_sim_picture::roles::{ExtraBoxes, Roles, Transitions};
use raft_sim_picture::stop::Surface;
use raft_sim_picture::{Arrangement, picture};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Scenario, format, parse};

use crate::drawing::history::last_line;
use crate::highlights::safety;
use crate::inspector::heading::of_entry;
use crate::state::playback::{Drive, Edit, Playback, Reader};

const SIZE: (f64, f64) = (1_100.0, 500.0);

/// S1 is newly elected, and no follower has heard from it.
const NEW_LEADER: &str = "start S1 term 2 log 1 2 2 2\nstart S2 term 2 log 1\nstart S3 term 2 log 1 2 2 2\n\
                          at 0ms timeout S1\ndeliver all\ndeliver all\ndrop all";

/// Only the leader S1 has entry 2.
const OWN_ENTRY: &str = "start S1 term 1 log 1\nstart S2 term 1 log 1\nstart S3 term 1 log 1\n\
                         at 0ms timeout S1\nsettle\nwrite _=_ to S1\ndrop all";

/// The set-up removes an entry of S2.
const OVERWRITTEN: &str = "start S1 term 2 log 2\nstart S2 term 2 log 1\nstart S3 term 2 log 2\n\
                           at 0ms timeout S1\nsettle\nwrite _=_ to S1\nsettle\ndrop all";

/// S3 has the longest log, with an old last term.
const OLD_LAST_TERM: &str = "start S1 term 3 log 1 3\nstart S2 term 3 log 1 3\nstart S3 term 3 log 1 2 2";

/// Returns a drawn story with a step for each move.
fn drawn(start: &str, moves: &[&str]) -> Arc<Scenario> {
    let steps: Vec<String> = moves.iter().map(|words| format!("at 0ms {words}")).collect();
    let text = format!("raft 1\nservers 3\nset network manual\nset no-op off\ndrawn\n{start}\n{}", steps.join("\n"));
    Arc::new(parse(&text).expect("a story").scenario)
}

fn whiteboard_after(story: &Scenario, steps: usize) -> Playback {
    let mut author = Playback { drive: Drive::ByHand, ..Playback::default() };
    author.edit(Edit::Story(story.clone().into(), author.cursor()));
    author.show_steps(steps);
    author
}

fn reader_at(story: &Arc<Scenario>, stop: usize) -> Reader {
    let mut reader = Reader::new(story, stop);
    reader.prepare(&mut || true);
    reader
}

/// Returns the words of the labels with a name in the embed of a stop.
fn labels(story: &Arc<Scenario>, stop: usize, name: &str) -> Vec<String> {
    let reader = reader_at(story, stop);
    let moment = reader.moment();
    let choices = reader.picture(Arrangement::Rows, String::from);
    let shown = picture(&moment, &choices.view(&moment, Surface::Embed, SIZE));
    let named = shown.labels().into_iter().filter(|(label, _)| label.name == name);
    named.map(|(label, _)| label.words.to_string()).collect()
}

/// Makes a random move or a stop. An impossible move changes nothing.
fn any_work(author: &mut Playback, chance: &mut Chance) {
    let server = 1 + chance.below(3);
    let words: String = match chance.below(12) {
        0..4 => {
            let caption = *chance.pick(&["Look.", "See nextIndex.", "See commitIndex."]);
            return author.edit(Edit::CaptionHere(caption.into()));
        }
        4..7 => "deliver all".into(),
        7 => (*chance.pick(&["settle", "drop all"])).into(),
        _ => format!("{} S{server}", chance.pick(&["timeout", "heartbeat", "write x=1 to", "crash", "restart"])),
    };
    let mut scenario = parse(&format!("raft 1\nat 0ms {words}")).expect("a move").scenario;
    _ = author.apply(Edit::Act(scenario.steps.remove(0).actions));
}

/// Compares the pictures of a stop, apart from the messages and their checks, for which the whiteboard has cards.
fn check_stop(story: &Arc<Scenario>, reader: &Reader) {
    let author = whiteboard_after(story, reader.walk().steps_done());
    let drawn = author.moment();
    let mut read = reader.moment();
    read.messages.clear();
    read.checks.clear();
    read.latest_request = None;

    let choices = reader.picture(Arrangement::Rows, String::from);
    let [on_whiteboard, in_viewer] =
        [&drawn, &read].map(|moment| picture(moment, &choices.view(moment, Surface::Viewer, SIZE)));
    let place = format!("stop {} of\n{}", reader.walk().stops_reached(), format(story));
    assert_eq!(in_words(&drawn), in_words(&read), "{place}");
    assert!(on_whiteboard == in_viewer, "{place}");
}

#[test]
fn at_each_stop_the_reader_has_the_picture_of_the_whiteboard() {
    let templates = ["figure-7", "figure-8"].map(|name| Arc::new(Setup::template(name).expect("a template").1));
    let own = [NEW_LEADER, OWN_ENTRY, OVERWRITTEN, OLD_LAST_TERM].map(|start| drawn(start, &[]));
    let mut stops = 0;
    for seed in 0..effort::runs(60).max(4) {
        let chance = &mut Chance::new(seed);
        for start in templates.iter().chain(&own) {
            let mut author = whiteboard_after(start, start.steps.len());
            for _ in 0..12 {
                any_work(&mut author, chance);
            }

            let story = author.scenario();
            for stop in 1..=reader_at(story, 0).walk().stops().len() {
                check_stop(story, &reader_at(story, stop));
                stops += 1;
            }
        }
    }
    assert!(stops > 10, "{stops}");
}

#[test]
fn the_whiteboard_states_the_facts_of_the_viewer_at_each_stop_of_the_library() {
    let mut stops = 0;
    for shipped in SHIPPED.iter().filter(|shipped| shipped.text.contains("set network manual")) {
        let story = Arc::new(parse(shipped.text).expect("a story").scenario);
        for position in reader_at(&story, 0).positions().filter(|walk| walk.present_stop().is_some()) {
            let mut author = Playback { drive: Drive::ByHand, ..Playback::new(story.clone()) };
            author.show_position(position);
            let mut read = position.moment();
            read.messages.clear();
            let [on_whiteboard, in_viewer] = [author.moment(), read].map(|it| Text::sentences(in_words(&it)));
            assert_eq!(on_whiteboard.as_str(), in_viewer.as_str(), "{}", shipped.name);
            stops += 1;
        }
    }
    assert!(stops > 10, "{stops}");
}

#[test]
fn only_a_stop_whose_caption_names_an_index_labels_it() {
    let moves = [
        "stop S1 leads.",
        "stop Its nextIndex is 5.",
        "heartbeat S1",
        "deliver all",
        "deliver all",
        "stop One rejection lowers nextIndex.",
        "settle",
        "stop No commitIndex has moved.",
    ];
    let story = drawn(NEW_LEADER, &moves);
    assert_eq!(labels(&story, 1, "next-label"), [""; 0]);
    assert_eq!(labels(&story, 2, "next-label"), ["nextIndex 5"; 2]);
    assert_eq!(labels(&story, 3, "next-label"), ["nextIndex 2", "nextIndex 5"]);
    assert_eq!(labels(&story, 4, "next-label"), [""; 0]);
    assert_eq!(labels(&story, 4, "remark-head"), ["commitIndex 0"; 3]);
}

#[test]
fn a_refusal_has_its_reason_while_it_waits() {
    let moves = ["timeout S3", "deliver all", "stop Both.", "deliver S1->S3", "stop One.", "drop all", "stop None."];
    let story = drawn(OLD_LAST_TERM, &moves);
    for (stop, waiting) in [(1, 2), (2, 1), (3, 0)] {
        assert_eq!(labels(&story, stop, "remark-head"), vec!["refused S3"; waiting]);
        assert_eq!(labels(&story, stop, "remark-detail"), vec!["last entry: term 3 > 2"; waiting]);
    }
}

#[test]
fn the_first_sending_that_the_reader_sees_is_no_repetition() {
    let story = drawn(OWN_ENTRY, &["heartbeat S1", "stop S1 sends."]);
    assert_eq!(labels(&story, 1, "exchange-detail"), ["from S1: entry 2, after entry 1 of term 1"]);
}

#[test]
fn no_card_and_no_listed_event_tells_of_the_set_up() {
    let figure_8 = Arc::new(Setup::template("figure-8").expect("a template").1);
    for story in [figure_8, drawn(OWN_ENTRY, &[])] {
        let author = whiteboard_after(&story, 1);
        assert_eq!(last_line(&author.history.listed).map(|line| line.text), None);

        let entries = [1, 2].map(|n| Position { term: Term(n), index: Index(n) });
        let servers = author.world().ids().map(Subject::Server);
        for subject in servers.chain(entries.map(Subject::Entry)).chain([Subject::Cluster]) {
            let card = explain(subject, author.timeline());
            assert_eq!(card.history, [], "{subject:?}");
            assert!(!format!("{:?}", card.reason).contains("lost"), "{:?}", card.reason);
        }

        for entry in entries {
            let heading = of_entry(author.world(), entry);
            assert!(heading.starts_with(&format!("term {}, on ", entry.term)), "{heading}");
            let gap = explain(Subject::Entry(entry), author.timeline()).gap.expect("a sentence");
            assert_eq!(gap, "The scenario starts with this entry, so it has no earlier history.");
        }
    }
}

#[test]
fn the_highlight_of_commits_names_only_the_values_that_the_author_gave() {
    let author = whiteboard_after(&drawn(OWN_ENTRY, &["heartbeat S1", "settle", "write x=1 to S1"]), 4);
    let captions = [1, 2, 3].map(|index| safety(author.world(), Index(index)).remove(0).caption);
    assert_eq!(captions, ["", "", "x=1"]);
}

#[test]
fn the_diagrams_of_the_sandbox_begin_after_the_set_up() {
    let story = drawn(OWN_ENTRY, &["crash S1"]);
    let [at_start, after_crash] = [1, 2].map(|steps| whiteboard_after(&story, steps));
    assert!(!at_start.records().is_empty() && at_start.shown_records().is_empty());
    assert!(at_start.history.after_setup().is_empty() && at_start.history.lanes.calls.is_empty());

    for author in [&at_start, &after_crash] {
        let mut from_start = Transitions::starting_in(at_start.world());
        author.shown_records().iter().for_each(|record| from_start.read(record));

        let moment = author.moment();
        let [shown, expected] = [author.history.transitions(author.record_count()), from_start]
            .map(|transitions| Roles::of(&moment, author.world(), &transitions, ExtraBoxes::default()).in_words());
        assert_eq!(shown, expected);
    }
}

#[test]
fn a_message_that_the_author_drops_is_named_as_lost() {
    let story = drawn(OWN_ENTRY, &["heartbeat S1", "drop all"]);
    let author = whiteboard_after(&story, 3);
    let card = explain(Subject::Entry(Position { term: Term(2), index: Index(2) }), author.timeline());
    assert!(card.reason.expect("a reason").first.contains("the network lost S1's messages"));
}
