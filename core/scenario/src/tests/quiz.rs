//! Tests of `ask`: valid questions and errors.

use alloc::string::String;
use alloc::vec::Vec;

use super::super::*;
use super::{S1, S2, S3, check_action, check_mistake};

#[test]
fn a_question_can_have_the_reason_for_its_right_answer() {
    let text = "raft 1\nat 0ms\n  ask \"Who?\" S1 (S2)\n  because S1 # = (down).\n  ask \"Why?\" = leader\n";
    let scenario = super::scenario(text);
    assert_eq!(format(&scenario), text);
    let [who, reason, why] = &scenario.steps[0].actions[..] else { panic!("{scenario:?}") };
    assert_eq!(reason, &Action::Because("S1 # = (down).".into()));
    let reason_for = |action: &Action| match action {
        Action::Ask(quiz) => scenario.reason(quiz).map(String::from),
        _ => None,
    };
    assert_eq!((reason_for(who), reason_for(why)), (Some("S1 # = (down).".into()), None));
}

#[test]
fn the_text_of_a_scenario_without_its_question_reads_back() {
    let mut scenario = super::scenario("raft 1\nat 0ms\nask \"Who?\" S1 (S2)\nbecause S1 is down.\ncrash S1\n");
    scenario.steps[0].actions.remove(0);
    assert_eq!(format(&scenario), "raft 1\nat 0ms crash S1\n");
}

#[test]
fn a_reason_needs_a_question_on_the_line_above() {
    check_mistake("because S1 is down.", "2:8: expected \"ask\" on the line above, found \"because\"");
    check_mistake(
        "note because S1 is down.\nbecause So.",
        "3:1: expected \"ask\" on the line above, found \"because\"",
    );
    let ask = "ask \"Who?\" S1 (S2)";
    check_mistake(&alloc::format!("{ask}\nbecause"), "3:8: a text is missing");
    check_mistake(
        &alloc::format!("{ask}\nbecause So.\nbecause So."),
        "4:1: expected \"ask\" on the line above, found \"because\"",
    );
    check_mistake(
        &alloc::format!("{ask}\nat 1ms because So."),
        "3:8: expected \"ask\" on the line above, found \"because\"",
    );
    // The mistake is in the question, and not in its reason.
    for ask in ["ask S1", "at 0ms ask S1", "when leadr ask \"Who?\" S1 (S2)"] {
        assert_eq!(mistakes(&alloc::format!("raft 1\nat 1ms\n{ask}\nbecause So.")).len(), 1, "{ask}");
    }
}

#[test]
fn questions_to_the_reader() {
    let choice = |answers: &[(&str, bool)]| {
        let answer = |(text, right): &(&str, bool)| Answer { text: (*text).into(), right: *right, so: None };
        answers.iter().map(answer).collect::<Vec<_>>()
    };
    let ask = |question: &str, answers| Action::Ask(Quiz { question: question.into(), answers }.into());
    check_action(
        "ask \"Who can win?\" S1 (S2 S3) S4",
        ask("Who can win?", Answers::Choice(choice(&[("S1", false), ("S2", true), ("S3", true), ("S4", false)]))),
    );
    check_action(
        "ask \"In what order?\" (\"S1, then S2\") 2@1",
        ask("In what order?", Answers::Choice(choice(&[("S1, then S2", true), ("2@1", false)]))),
    );
    check_action(
        "ask all \"Which are committed?\" 1@1 (2@1 3@2)",
        ask("Which are committed?", Answers::All(choice(&[("1@1", false), ("2@1", true), ("3@2", true)]))),
    );
    check_action(
        "ask order \"Who comes first?\" S2 \"the client\" S1",
        ask("Who comes first?", Answers::Order(choice(&[("S2", true), ("the client", true), ("S1", true)]))),
    );
    let mut so = choice(&[("S1", false), ("S3", false), ("order", true)]);
    so[0].so = Some(Predicate::Is(S1, State::Down).or(Predicate::Is(S2, State::Leader)).into());
    so[2].so = Some(Predicate::Quiet.into());
    check_action("ask \"Who?\" S1 {S1 is down or S2 is leader} S3 (order {quiet})", ask("Who?", Answers::Choice(so)));
    let leads = Predicate::LeaderIs(S3);
    check_action("ask \"Will S3 lead?\" = leader is S3", ask("Will S3 lead?", Answers::Run(leads.into())));
    let text = |answer: &str| ask("Why S1?", Answers::Text(answer.into()));
    check_action("ask text \"Why S1?\"", text(""));
    check_action("ask text \"Why S1?\" = Its \"timer\" = 0 # first", text("Its \"timer\" = 0 # first"));
    check_mistake("ask text \"Why S1?\" =", "2:28: a text is missing");
    check_mistake("ask text \"Why S1?\" S1 (S2)", "2:27: \"S1\" is unexpected here: end the line before it");
    check_mistake(
        &alloc::format!("ask text \"Why?\" = {}", "x".repeat(2_001)),
        "2:26: this text is too long: at most 2000 characters are allowed",
    );
    check_mistake("ask S1", "2:12: expected a question in \"quotation marks\", found \"S1\"");
    check_mistake("ask \"Who?", "2:12: expected a second quotation mark, found \"\"Who?\"");
    check_mistake("ask \"Who?\" S1 S2", "2:19: expected the right answers in parentheses, found \"S1\"");
    check_mistake("ask \"Who?\" (S1", "2:22: a closing \")\" after the right answers is missing");
    check_mistake("ask \"Who?\" (S1)", "2:23: a second answer such as \"No\" is missing");
    check_mistake(
        "ask \"Who?\" S1 {S1 is leader (S2)",
        "2:36: expected a closing \"}\" after the condition, found \"(S2)\"",
    );
    check_mistake("ask \"Who?\" S1 {S1 is leader", "2:35: a closing \"}\" after the condition is missing");
    check_mistake(
        "ask \"Who?\" S1 {S1 is leader now} (S2)",
        "2:36: expected a closing \"}\" after the condition, found \"now\"",
    );
    check_mistake(
        "ask \"Who?\" S1 {S1 is leader # } (S2)",
        "2:36: expected a closing \"}\" after the condition, found \"#\"",
    );
    check_mistake(
        "ask \"Who?\" S1 {linearizable} (S2)",
        "2:23: this condition can be checked at one moment only: write it after \"expect\", without \"within\"",
    );
    check_mistake(
        "ask order \"Who?\" S1 (S2)",
        "2:28: expected answers in their right order, without parentheses, found \"(S2)\"",
    );
    check_mistake(
        "ask order \"Who?\" S1 {leader} S2",
        "2:25: expected answers in their right order, without parentheses, found \"S1\"",
    );
    check_mistake("ask order \"Who?\" S1", "2:27: a second answer such as \"No\" is missing");
    check_mistake(
        "ask all \"Who?\" = leader",
        "2:23: expected an answer: a word, or words in \"quotation marks\", found \"=\"",
    );
    check_mistake("ask all \"Who?\" S1 S2", "2:23: expected the right answers in parentheses, found \"S1\"");
    check_mistake("ask most \"Who?\" S1 (S2)", "2:12: expected a question in \"quotation marks\", found \"most\"");
    check_mistake("ask \"Who?\" S1 (S1)", "2:23: the answer \"S1\" is given twice");
}
