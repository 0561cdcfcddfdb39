//! The moments that become slides, and their words.

use alloc::format;
use alloc::string::ToString;
use alloc::sync::Arc;

use raft_core::Time;
use raft_sim_scenario::document::Document;

use super::*;
use crate::lesson::LessonScript;

fn slides(text: &str) -> Deck {
    let mut deck = Deck::new(String::from);
    let document = Document::parse(&["raft 1\nservers 3\n", text].concat()).expect("a scenario");
    deck.add_run(&Arc::new(document.first_run().scenario.clone()), Time::ZERO, "#run");
    deck
}

fn headings(deck: &Deck) -> Vec<&str> {
    deck.slides().iter().map(Slide::heading).collect()
}

fn body(slide: &Slide) -> Vec<&str> {
    slide.paragraphs.iter().map(|paragraph| &*paragraph.words).collect()
}

#[test]
fn each_text_and_mark_has_a_slide_whose_notes_give_the_reasons() {
    let deck = slides(
        "title Mine\nat 0ms timeout S1\nwhen leader\nnote S1 leads. It has a majority.\nat 100ms crash S1\nmark a\n\
         at 110ms mark b\n",
    );
    assert_eq!(headings(&deck)[..3], ["S1 leads.", "S1 crashes.", "The cluster at 110ms."]);
    let [first, second, _, end] = deck.slides() else { panic!("four slides") };
    assert!(end.heading().contains("term 2") && end.svg().contains(">leader<"), "{}", end.heading());
    assert_eq!((body(first), &*first.label, &*second.label), (["It has a majority."].into(), "Mine", "Mine · a"));
    assert!(first.notes().iter().any(|note| note.contains("leader of term 1") && note.ends_with("(§5.2)")));
    assert!(second.notes().iter().all(|note| !first.notes().contains(note)));
    assert!(first.link() == "#run&stop=1" && second.link().starts_with("#run&event="));
}

#[test]
fn a_question_hides_the_marks_with_the_title() {
    let deck = slides("title Mine\nat 0ms timeout S1\nmark c\nask \"Who wins?\" (S1) S2\nat 90ms mark d\nnote So.\n");
    let labels: Vec<&str> = deck.slides().iter().map(|slide| &*slide.label).collect();
    assert_eq!(labels[..2], ["", "Mine · d"]);
}

#[test]
fn each_stop_of_one_step_has_its_own_link_unless_the_run_is_an_exercise() {
    let steps = "at 0ms crash S1\nnote One.\ncrash S2\nnote Two.\n";
    assert!(slides(steps).slides()[..2].iter().map(Slide::link).eq(["#run&stop=1", "#run&stop=2"]));
    assert_eq!(slides(&["goal leader within 2s\n", steps].concat()).slides()[0].link(), "#run&event=1");
}

#[test]
fn the_answer_is_in_the_notes_of_its_question_and_on_the_next_slide() {
    for (question, choices, answer) in [
        ("ask \"Who wins?\" (S1) S2\nbecause It is first.", "S1 · S2", "The answer is: S1. It is first."),
        ("ask order \"Who wins?\" S2 S1", "S1 · S2", "The answer is: S2, S1."),
        ("ask \"Who wins?\" = S2 is leader", "Yes · No", "The answer is: No."),
    ] {
        let deck = slides(&format!("at 0ms timeout S1\n{question}\nat 100ms expect leader\n"));
        let [asking, next, _] = deck.slides() else { panic!("three slides: {:?}", headings(&deck)) };
        assert_eq!((asking.heading(), body(asking), &*asking.notes()[0]), ("Who wins?", [choices].into(), answer));
        assert_eq!((next.heading(), body(next)), ("Who wins?", [answer].into()));
        assert!(!asking.svg().contains("The answer"));
    }
}

#[test]
fn an_answer_names_its_question_and_follows_the_whole_caption_of_the_next_stop() {
    let deck = slides(
        "at 0ms timeout S1\nask \"Who wins?\" (S1) S2\nat 5ms mark asked\nwhen leader\nstop S1 leads. It won.\n\
         ask \"For long?\" (Yes) No\nat 200ms stop It stays. It sends heartbeats.\n",
    );
    let [asking, answer, mark, leads, stays] = deck.slides() else { panic!("five slides: {:?}", headings(&deck)) };
    assert!(body(mark).is_empty());
    assert_eq!(body(stays), ["It sends heartbeats.", "Previous question: For long? The answer is: Yes."]);

    // A slide with a new question leaves the answer to one of its own.
    assert_eq!((answer.heading(), body(answer)), ("Who wins?", ["The answer is: S1."].into()));
    assert!(answer.picture == asking.picture);
    assert_eq!(body(leads), ["It won.", "For long?  Yes · No"]);
}

#[test]
fn a_heading_ends_with_a_sentence_and_not_with_an_abbreviation() {
    for (heading, rest) in [
        ("See Fig. 8 of the paper.", "It has five panels."),
        ("S1 wins, i.e. it has two votes.", "It leads."),
        ("A follower (e.g. S2) votes.", "S1 wins."),
        ("Der 1. Server gewinnt.", "Er führt."),
        ("S1 stores entry 2.", "S2 does not."),
        ("C1 has its answer.", "x=1 is saved."),
        ("The logs matched.", "matchIndex is 2."),
        ("Who wins?", "nobody knows."),
    ] {
        assert_eq!(heading_and_rest(&format!("{heading} {rest}")), (heading, rest));
    }
}

#[test]
fn the_conclusion_of_a_story_is_its_last_slide_and_a_failure_is_reported() {
    let concluded = slides("at 0ms timeout S1\nwhen leader\nwrite x=1\nnote The end.\nafter 5ms crash S3\n");
    assert_eq!((headings(&concluded), concluded.failure()), (["The end."].into(), None));

    let failing = slides("at 0ms timeout S1\nnote One.\nwhen S3 is leader within 100ms\nnote Two.\n");
    assert!(failing.failure().is_some_and(|warning| warning.starts_with("The story fails at 100ms")));
}

#[test]
fn a_run_without_texts_has_a_slide_for_each_turn_and_a_long_one_says_that_it_is_cut() {
    let deck = slides("at 0ms timeout S1\nat 100ms crash S2\nat 120ms restart S2\n");
    assert_eq!(headings(&deck).len(), 3, "{:?}", headings(&deck));
    assert!(headings(&deck)[0].contains("leader") && headings(&deck)[1] == "S2 crashes." && !deck.is_cut());
    assert_eq!(headings(&slides("set network manual\n")), ["The cluster at 0ms."]);
    let long = slides(&(1..=101).map(|n| format!("at {n}ms mark m{n}\n")).collect::<String>());
    assert_eq!((long.slides().len(), long.is_cut()), (MOST_SLIDES, true));
}

#[test]
fn a_lesson_has_a_slide_for_each_stop_with_its_deed_and_its_rule() {
    let script = LessonScript::read(
        "raft 1\nonly 1 rule majority = 1\nat 0ms isolate S1\ntimeout S1\nonly 1 at 5ms stop S1 leads alone.\n\
         switch Ask a majority\nonly 2 at 5ms stop S1 waits.\npress Heal\nonly 2 at 6ms heal\nstop Healed.",
    );
    let mut deck = Deck::new(String::from);
    deck.add_lesson("Chapter 1".into(), &script.expect("a lesson"), &|place, _| place.to_string());
    deck.conclude(3, "Ask all.".into(), "§5".into());
    assert_eq!(headings(&deck), ["S1 leads alone.", "S1 waits.", "Healed."]);
    let [alone, waiting, healed] = deck.slides() else { panic!("three slides") };
    assert_eq!((body(alone), body(healed)), (["New rule: Ask a majority"].into(), ["Ask all."].into()));
    assert_eq!((&*waiting.next, healed.link()), ("Next: Heal", "2"));
    assert!(alone.svg().contains(">leader<") && !waiting.svg().contains(">leader<"));
}

#[test]
fn a_bare_answer_of_a_lesson_stands_above_the_heading_and_not_between_two_sentences() {
    let script =
        "raft 1\nat 0ms timeout S1\nstop S1 asks.\nask \"Who wins?\" (S1) S2\nwhen leader\nstop S1 leads. It won.";
    let mut deck = Deck::new(String::from);
    deck.add_lesson("One".into(), &LessonScript::read(script).expect("a lesson"), &|place, _| place.to_string());
    let [asking, next] = deck.slides() else { panic!("two slides: {:?}", headings(&deck)) };
    assert_eq!((&*asking.label, &*next.label, body(next)), ("One", "One · The answer is: S1.", ["It won."].into()));
}

#[test]
fn a_long_text_shrinks_and_stays_text() {
    let size = |words: &str| {
        let deck = slides(&format!("at 0ms stop One. {words}\n"));
        let body = deck.slides()[0].texts().into_iter().find(|text| text.role == TextRole::Body).expect("a body");
        (body.size, deck.slides()[0].svg())
    };
    let (short, svg) = size("<b>&");
    assert!(svg.contains(">&lt;b&gt;&amp;</text>"));
    for long in ["Word ".repeat(90), "领导者".repeat(80), "W".repeat(250)] {
        assert!(size(&long).0 < short);
    }
}

#[test]
fn a_slide_does_not_call_links_healed_that_its_picture_shows_cut() {
    let deck = slides("at 0ms isolate S1\nat 5ms heal\npartition S1 S2 | S3\nat 7ms heal\nisolate S2\nat 9ms heal\n");
    let is_healed = |slide: &Slide| slide.svg().contains("All links are healed");
    // The last two slides show the election that follows.
    assert_eq!(deck.slides().iter().map(is_healed).collect::<Vec<_>>(), [false, false, false, true, false, false]);
}

#[test]
fn long_notes_start_with_a_step_and_say_at_their_end_that_they_are_cut() {
    let deck =
        slides("at 0ms timeout S1\nat 100ms timeout S2\nat 200ms timeout S3\nat 300ms timeout S1\nat 400ms mark a\n");
    let notes = deck.slides()[0].notes();
    assert!(notes[0].starts_with('S') && notes[MAX_NOTES].starts_with("These notes leave out"), "{notes:?}");
}

#[test]
fn only_an_entry_whose_term_still_has_its_leader_needs_copies() {
    let deck = slides(
        "set network manual\nat 0ms timeout S1\nat 5ms deliver S1->S2 vote\nat 10ms deliver S2->S1 vote-reply\n\
         at 15ms note S1 has entry 1.\nat 20ms crash S1\ntimeout S2\nnote Only S1 has entry 1.\n",
    );
    let [leads, gone] = deck.slides() else { panic!("two slides") };
    assert!(leads.svg().contains(">lacks 1 copy<") && gone.svg().contains(">of an old term<"));
}

#[test]
fn a_slide_does_not_grow_with_the_log() {
    let svg = |seconds: u8| slides(&format!("set load 90/s\nat {seconds}s note The end.\n")).slides()[0].svg();
    let (short, long) = (svg(1), svg(4));
    assert!(long.contains("earlier entries") && long.len() < short.len() * 3 / 2, "{} {}", short.len(), long.len());
}

#[test]
fn a_slide_shows_the_world_at_the_line_of_its_stop() {
    let deck = slides("set network manual\nat 0ms timeout S1\nsettle\nnote S1 leads.\ncrash S1\nnote S1 is down.\n");
    assert_eq!(deck.slides().iter().map(|slide| slide.svg().contains(">crashed<")).collect::<Vec<_>>(), [false, true]);
}

#[test]
fn a_drawn_story_hides_its_set_up_has_whole_cards_and_keeps_its_look_when_time_passes() {
    let starts: String = (1..=3).map(|n| format!("start S{n} term 11 log{}\n", " 11".repeat(34))).collect();
    let story = format!(
        "drawn\nname S1 Ann\nset network manual\nset no-op off\n{starts}at 0ms timeout S1\nsettle\nwrite _=_ to S1\nsettle\n\
         drop all\nat 0ms stop Start.\nat 0ms heartbeat S1\nat 0ms deliver S1->S2\nat 0ms stop A heartbeat.\n"
    );
    let deck = slides(&story);
    let [start, heartbeat] = deck.slides() else { panic!("two slides: {:?}", headings(&deck)) };
    assert!(start.notes().is_empty() && start.svg().contains(">Ann<"), "{:?}", start.notes());
    let svg = heartbeat.svg();
    for (field, value) in [("prevLogIndex", ">35"), ("prevLogTerm", ">12"), ("leaderCommit", ">35")] {
        let (_, rest) = svg.split_once(&format!(">{field}</text>")).expect("the field");
        assert!(rest.split("</text>").next().is_some_and(|next| next.ends_with(value)), "{field}");
    }
    assert!(slides(&(story + "at 20ms\nat 20ms stop Later.\n")).slides()[..2] == *deck.slides());
}

#[test]
fn slides_name_a_broken_rule_and_explain_its_violation_once() {
    let deck = slides(
        "drawn\nname S1 Ann\nset network manual\nset no-op off\nbug double-vote\n\
         at 0ms timeout S1\nat 0ms timeout S3\nat 0ms stop Two ask.\n\
         at 0ms settle S1 S2\nat 0ms settle S2 S3\nat 0ms stop Both win.\nat 0ms crash S2\nat 0ms stop Later.\n",
    );
    let [before, harm, later] = deck.slides() else { panic!("three slides: {:?}", headings(&deck)) };
    let rule = "Bug: A server votes for every candidate that asks.";
    assert!(before.svg().contains(&alloc::format!(">{rule}<")) && before.notes()[0].contains("at most one"));
    assert!(body(harm)[0].starts_with("Election Safety is violated: ") && body(harm)[0].contains("Ann"));
    assert!(body(later).is_empty() && later.svg().contains(">Election Safety is violated. Bug: A server"));
    assert_eq!(later.warning, alloc::format!("Election Safety is violated. {rule}"));
}
