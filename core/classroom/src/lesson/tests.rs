//! Tests of reading a lesson.

use alloc::string::ToString;

use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::run::Run;
use raft_sim_picture::Moment;

use raft_sim_picture::moment::RaftPart;

use super::*;

const TWO_RUNS: &str = "raft 1
servers 3
only 1 rule majority = 1
show roles
only 2 show terms
at 0ms isolate S1
at 5ms stop S1 is alone.
press End its timer
at 100ms timeout S1
only 1 at 105ms stop S1 leads.
expect S1 is leader
switch Ask a majority
only 2 at 105ms ask \"Does S1 win?\" Yes (No)
because It reaches nobody.
expect S1 is leader
";

#[test]
fn each_run_has_its_own_lines_and_the_shared_ones() {
    let script = LessonScript::read(TWO_RUNS).expect("a lesson");
    let stops = script.stops();
    assert_eq!(stops.iter().map(|stop| stop.line).collect::<Vec<_>>(), [7, 10, 7, 13]);
    assert_eq!(stops[0].button, Some(Button::Deed("End its timer".into())));
    assert_eq!(stops[1].button, Some(Button::Switch("Ask a majority".into())));
    assert_eq!((&*stops[3].reason, stops[3].claims), ("It reaches nobody.", 1));
    let runs = [&stops[0].run, &stops[3].run];
    assert_eq!(runs.map(|run| run.scenario().rules.len()), [1, 0]);
    assert_eq!(runs.map(|run| run.parts().has(RaftPart::Terms)), [false, true]);
}

#[test]
fn a_false_claim_has_its_line() {
    let script = LessonScript::read(TWO_RUNS).expect("a lesson");
    assert_eq!(script.false_claims().iter().map(|(_, claim)| claim.line).collect::<Vec<_>>(), [15]);
}

#[test]
fn a_timer_that_a_step_ends_runs_out_before_this_step() {
    let script = LessonScript::read(&TWO_RUNS.replace("show roles", "show timers")).expect("a lesson");
    let (lesson, mut trace) = (&script.stops()[0].run, Trace::new());
    let mut run = Run::new(Arc::new(lesson.scenario().clone()), &mut trace);
    let mut timer_at = |millis| {
        run.advance(Time::millis(millis), MAX_EVENTS, &mut trace);
        [Moment::of(run.world(), &[]), lesson.moment(run.world(), &[])].map(|moment| moment.servers[0].timer)
    };
    let ([real, early], [_, late]) = (timer_at(50), timer_at(99));
    assert!(early == real && late > Some(0.0) && late < Some(0.03), "{real:?} {early:?} {late:?}");
}

#[test]
fn a_mistake_has_its_line_its_text_and_the_right_form() {
    for (from, to, line, found, says) in [
        ("show roles", "show rolls", 4, "rolls", "did you mean \"roles\""),
        ("only 2 show", "only 3 show", 5, "3", "must be from 1 to 2"),
        ("only 2 show", "only show", 5, "show", "only 1 bug double-vote"),
        ("press End its timer", "press", 8, "", "such as \"press Crash S1\""),
        (
            "press End its timer\nat 100ms timeout S1",
            "at 100ms timeout S1\npress End",
            9,
            "press End",
            "needs a \"stop\"",
        ),
        ("only 1 at 105ms stop", "at 105ms stop", 12, "switch", "start its step with \"only\""),
        ("ask \"", "ask all \"", 13, "only 2 at 105ms ask all \"Does S1 win?\" Yes (No)", "one question with a choice"),
        ("only 2 at 105ms", "only 2 at 9000s\nonly 2 at 9001s", 13, "only 2 at 9000s", "at most 50"),
        ("only 1 rule", "only 1 rulle", 3, "rulle", "did you mean \"rule\""),
        ("at 100ms timeout S1", "when S3 term = 9 within 1ms", 9, "when S3 term = 9 within 1ms", "does not reach"),
    ] {
        let mistake = LessonScript::read(&TWO_RUNS.replace(from, to)).expect_err(to);
        assert_eq!((mistake.line, &*mistake.found), (line, found), "{mistake}");
        assert!(mistake.to_string().contains(says), "{mistake}");
    }
}

#[test]
fn an_ordinary_scenario_is_no_lesson() {
    assert!(is_lesson(TWO_RUNS));
    assert!(!is_lesson("raft 1\nabout only a show\nat 0ms stop press it\n# show logs\n"));
}

#[test]
fn the_language_has_a_word_for_each_part_of_the_picture() {
    assert_eq!(RaftPart::ALL.map(|(_, word)| word), raft_sim_scenario::document::PICTURE_PARTS);
}

const WITH_CHOICE: &str = "raft 1
at 5ms stop Choose.
only 1 switch Wait
only 1 option alone: Decide alone
detour alone
only 1 rule majority = 1
at 0ms timeout S1
only 1 at 5ms stop S1 leads at once.
expect S1 is leader
switch Choose again
only 2 at 5ms expect no leader
";

#[test]
fn a_wrong_rule_has_stops_of_its_own_and_a_control_run_whose_claims_count() {
    let script = LessonScript::read(WITH_CHOICE).expect("a lesson");
    let choices = script.stops()[0].choices();
    let names: Vec<_> = choices.iter().map(|(words, detour)| (*words, detour.map(|it| &*it.name))).collect();
    assert_eq!((script.stops().len(), names), (2, [("Decide alone", Some("alone")), ("Wait", None)].into()));
    let detour = &script.stops()[0].options[0];
    assert_eq!((detour.script.stops().len(), detour.control.as_ref().map(|run| run.rules.len())), (1, Some(0)));
    assert!(script.false_claims().is_empty() && script.stops()[1].choices().is_empty());
    let script = LessonScript::read(&WITH_CHOICE.replace("no leader", "leader")).expect("a lesson");
    assert_eq!(script.false_claims().iter().map(|(_, claim)| claim.line).collect::<Vec<_>>(), [11]);
}

#[test]
fn the_stops_of_a_last_run_belong_to_the_right_rule_only_if_it_says_control() {
    for (added, of_rule, of_control) in
        [("", 1, 0), ("only 2 control", 1, 0), ("stop S1 waits.", 2, 0), ("stop S1 waits.\nonly 2 control", 1, 1)]
    {
        let script = LessonScript::read(&[WITH_CHOICE, added].concat()).expect(added);
        let detour = &script.stops()[0].options[0];
        assert_eq!((detour.script.stops().len(), detour.control_stops().len()), (of_rule, of_control), "{added}");
    }
}

#[test]
fn a_mistake_in_a_choice_has_its_line_and_the_right_form() {
    for (from, to, line, says) in [
        ("option alone:", "option lonely:", 4, "\"detour lonely\""),
        ("option alone:", "option", 4, "such as \"option deputy: Make S2 the deputy\""),
        ("only 1 option", "option", 4, "the run of a \"switch\""),
        ("only 1 option alone: Decide alone", "", 5, "no stop offers this detour"),
        ("detour alone", "only 1 detour alone", 5, "at the start of its line"),
        ("detour alone", "detour alone\nat 1ms stop Hm.\ndetour alone", 7, "the line"),
        ("Choose again", "Choose again\noption alone: Again", 11, "a detour has no \"option\""),
        ("detour alone", "price High.\ndetour alone", 5, "\"detour NAME\" above a price"),
        ("detour alone", "detour alone\nonly 1 price High.", 6, "without \"only\""),
        ("detour alone", "detour alone\ncontrol", 6, "\"only 3 control\""),
        ("detour alone", "only 2 control\ndetour alone", 5, "the last run of a detour"),
        ("only 2 at 5ms", "only 2 when S3 term = 9 within 1ms\n", 11, "does not reach"),
    ] {
        let mistake = LessonScript::read(&WITH_CHOICE.replace(from, to)).expect_err(to);
        assert!(mistake.line == line && mistake.to_string().contains(says), "{mistake}");
    }
}

#[test]
fn a_slide_asks_for_the_rule_and_the_next_one_answers() {
    let mut deck = crate::slides::Deck::new(String::from);
    deck.add_lesson(Text::default(), &LessonScript::read(WITH_CHOICE).expect("a lesson"), &|_, _| String::new());
    let [asks, answers] = deck.slides() else { panic!("two slides") };
    assert!(asks.svg().contains("Which rule would you add?  Decide alone · Wait") && !asks.svg().contains("New rule"));
    assert!(asks.notes().iter().any(|note| note.ends_with("fails on another. S1 leads at once.")));
    assert!(answers.svg().contains("New rule: Wait"));
}

#[test]
fn the_notes_of_a_slide_give_the_price_of_a_trade_off() {
    let text = WITH_CHOICE.replace("detour alone", "detour alone\nprice It needs luck.");
    let mut deck = crate::slides::Deck::new(String::from);
    deck.add_lesson(Text::default(), &LessonScript::read(&text).expect("a lesson"), &|_, _| String::new());
    let notes = deck.slides()[0].notes().join("\n");
    assert!(
        notes.contains("S1 leads at once. Works, at a price. It needs luck.") && !notes.contains("fails"),
        "{notes}"
    );
}
