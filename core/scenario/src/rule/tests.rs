//! Tests of expressions: results, errors, canonical text, completion, and the comparison with the paper.

use alloc::string::{String, ToString};
use alloc::vec;
use alloc::vec::Vec;

use raft_core::{Index, Position, Rules, Term};

use super::*;
use crate::{format, parse};

#[test]
fn the_papers_expressions_give_the_answers_of_the_core() {
    for (rule, answers) in Rule::all().zip(table::answers_of(&Rules::PAPER)) {
        let paper = rule.paper();
        assert!(!answers.is_empty());
        for (inputs, answer) in answers {
            assert_eq!(paper.expression.result(&inputs), answer, "{paper} for {inputs:?}");
        }
        assert_eq!(paper.to_string(), alloc::format!("{} = {}", rule.name(), rule.row().paper), "the canonical text");
    }
}

#[track_caller]
fn result(text: &str, inputs: &[Value]) -> Value {
    EditedRule::parse(text).expect("a rule").expression.result(inputs)
}

fn at(index: u64, term: u64) -> Value {
    Value::Position(Position { term: Term(term), index: Index(index) })
}

#[test]
fn numbers_stay_within_their_limits() {
    #[track_caller]
    fn check(expression: &str, expected: u64) {
        assert_eq!(result(&alloc::format!("majority = {expression}"), &[Value::Number(5)]), Value::Number(expected));
    }
    check("voters / 0", 0);
    check("voters - 6", 0);
    check("voters-1", 4);
    check("7 / 2", 3);
    check("1000000000000 * 1000000000000", crate::MAX_NUMBER);
    check("1000000000000 + 1", crate::MAX_NUMBER);
    check("1 + 2 * 3 - 1", 6);
    check("(1 + 2) * 3", 9);
    check("min(voters, 3) + max(1, 2)", 5);
    check("if voters > 4 then 1 else 2", 1);
    check("if voters > 5 then 1 else if voters = 5 then 3 else 2", 3);
}

#[test]
fn none_is_smaller_than_every_number_and_counts_as_0() {
    let previous = at(3, 0);
    for (expression, expected) in [
        ("own-term = previous.term", false),
        ("own-term < previous.term", true),
        ("own-term = none", true),
        ("own-term + 1 = 1", true),
        ("not own-term = none", false),
    ] {
        let text = alloc::format!("previous-matches = {expression}");
        assert_eq!(result(&text, &[previous, Value::None]), Value::Truth(expected), "{expression}");
    }
    assert_eq!(result("snapshot-base = last.index@own-term", &[at(3, 2), Value::None]), at(3, 0));
}

#[test]
fn positions_compare_their_terms_first() {
    let text = "up-to-date = candidate >= voter";
    assert_eq!(result(text, &[at(1, 2), at(9, 1)]), Value::Truth(true));
    assert_eq!(result(text, &[at(1, 2), at(2, 2)]), Value::Truth(false));
}

#[test]
fn kinds_of_messages_have_their_words() {
    let text = "adopts-term = message != pre-vote and message != pre-vote-reply";
    let message = |kind| [Value::Message(kind)];
    assert_eq!(result(text, &message(crate::MessageKind::PreVote)), Value::Truth(false));
    assert_eq!(result(text, &message(crate::MessageKind::Vote)), Value::Truth(true));
}

#[test]
fn a_rule_has_one_canonical_text() {
    #[track_caller]
    fn check(text: &str, expected: &str) {
        let edited = EditedRule::parse(text).expect("a rule");
        assert_eq!(edited.to_string(), expected);
        assert_eq!(EditedRule::parse(expected), Ok(edited));
    }
    check("majority=((voters)/2)+(1)", "majority = voters / 2 + 1");
    check("majority = voters - (1 - 1)", "majority = voters - (1 - 1)");
    check("majority = 1 + (if voters == 1 then 1 else 2)", "majority = 1 + (if voters = 1 then 1 else 2)");
    check("joint-majority = !(new && old) || !!new", "joint-majority = not (new and old) or not not new");
    check("joint-majority = (not new) = old", "joint-majority = (not new) = old");
    check("candidate-last = 4@2 # a comment", "candidate-last = 4@2");
    check("may-vote-for = voted-for == null", "may-vote-for = voted-for = none");
    check("candidate-last = last.index @ (term + 1)", "candidate-last = last.index@(term + 1)");
    check("majority = max( voters,min(1,2) )", "majority = max(voters, min(1, 2))");
}

#[test]
fn a_wrong_rule_says_what_to_write() {
    #[track_caller]
    fn check(text: &str, expected: &str) {
        assert_eq!(EditedRule::parse(text).expect_err("a mistake").to_string(), expected, "{text}");
    }
    check("majorty = 1", r#"1:1: unknown rule "majorty"; did you mean "majority"?"#);
    check("quorum = 1", r#"1:1: unknown rule "quorum"; did you mean "majority"?"#);
    check("", "1:1: a rule such as up-to-date is missing");
    check("up_to_date = true", r#"1:1: unknown rule "up_to_date"; did you mean "up-to-date"?"#);
    check("majority 2", r#"1:10: expected "=" after the name of the rule, found "2""#);
    check("majority =", "1:11: a number or an input of the rule is missing");
    check("majority = voter / 2", r#"1:12: expected "voters", found "voter"; did you mean "voters"?"#);
    check("majority = voters > 2", r#"1:12: expected a number, found "voters > 2""#);
    check("majority = voters 2", r#"1:19: expected an operator such as "and" or "=", found "2""#);
    check("majority = (voters / 2", r#"1:23: an operator or ")" is missing"#);
    check("majority = if voters then 1 else 2", r#"1:15: expected true or false, found "voters""#);
    check(
        "majority = 99999999999999999999",
        r#"1:12: a number must be from 0 to 1000000000000, not "99999999999999999999""#,
    );
    check(
        "up-to-date = candidate.index >= voter",
        r#"1:33: expected a number, found "voter"; did you mean "voter.index"?"#,
    );
    check(
        "up-to-date = candidate.lenght > 1",
        r#"1:14: expected "candidate" or "voter", found "candidate.lenght"; did you mean "candidate.index"?"#,
    );
    check(
        "up-to-date = candidate. > 1",
        r#"1:14: expected "candidate" or "voter", found "candidate."; did you mean "candidate"?"#,
    );
    check("up-to-date = candidate.term = none", r#"1:31: expected a number, found "none""#);
    check("may-vote-for = candidate > 1", r#"1:16: expected a number, found "candidate""#);
    check(
        "counts-for-commit = term.index = 1",
        r#"1:21: expected "entry-term" or "term", found "term.index"; did you mean "term"?"#,
    );
    check(
        "majority = if voters ≥ 3 then 2 else 1",
        r#"1:22: expected an operator such as "and" or "=", found "≥"; did you mean ">="?"#,
    );
    check(
        "majority = if voters => 3 then 2 else 1",
        r#"1:22: expected an operator such as "and" or "=", found "=>"; did you mean ">="?"#,
    );
    check(
        "up-to-date = candidate === voter",
        r#"1:24: expected an operator such as "and" or "=", found "==="; did you mean "="?"#,
    );
    check(
        "previous-matches = own-term = previous",
        r#"1:31: expected a number or none, found "previous"; did you mean "previous.term"?"#,
    );
    check(
        "stream-follows = previous <= match-index",
        r#"1:18: expected a number, found "previous"; did you mean "previous.index"?"#,
    );
    check("changes-by-log = x", r#"1:18: expected true or false, found "x""#);
}

#[test]
fn a_hostile_rule_is_refused() {
    for text in ["(".repeat(60_000), "not ".repeat(10_000), "1 + ".repeat(10_000), "if true then ".repeat(4_000)] {
        let error = EditedRule::parse(&alloc::format!("majority = {text}")).expect_err("too long");
        assert!(error.to_string().contains("at most 100 are allowed"), "{error}");
    }
}

#[test]
fn a_rule_is_a_line_of_the_header() {
    let text =
        "raft 1\nrule majority = voters / 2\nrule up-to-date = candidate.index >= voter.index\nat 0ms timeout S1\n";
    let scenario = parse(text).expect("a scenario").scenario;
    assert_eq!(scenario.rules.len(), 2);
    assert_eq!(format(&scenario), text);
    let twice = "raft 1\nrule majority = 1\nrule majority = 2\n";
    assert_eq!(parse(twice).expect_err("a mistake").to_string(), r#"3:6: the rule "majority" is given twice"#);
}

#[test]
fn the_words_that_fit_are_offered() {
    #[track_caller]
    fn check(line: &str, expected: &[&str]) {
        let text = String::from("raft 1\n") + line;
        let help = crate::complete(&text, text.len());
        let offers: Vec<&str> = help.offers.iter().map(|offer| &*offer.word).collect();
        assert_eq!(offers, expected, "{line}");
    }
    check("rule major", &["majority"]);
    check("rule majority = v", &["voters"]);
    check("rule up-to-date = candidate.", &["candidate.index", "candidate.term"]);
    check("rule follower-commit = min(leader-", &["leader-commit"]);
    check("rule majority = voters > 1 a", &["and"]);
    check("rule majority = if voters > 1 th", &["then"]);
    check("rule adopts-term = message = time", &["timeout-now"]);
}

#[test]
fn an_edited_rule_is_compared_with_the_papers() {
    #[track_caller]
    fn check(text: &str, expected: &str) {
        let comparison = EditedRule::parse(text).expect("a rule").compare();
        assert_eq!(comparison.name(), expected, "{text}: {comparison:?}");
    }
    for rule in Rule::all() {
        check(&rule.paper().to_string(), "same");
    }
    check("majority = (voters + 2) / 2", "same");
    check("majority = voters / 2", "weaker");
    check("majority = (voters + 1) / 2", "weaker");
    check("majority = voters", "stricter");
    check("majority = 3", "different");
    check("majority = if voters = 900 then 1 else voters / 2 + 1", "weaker");
    check("up-to-date = candidate >= voter", "same");
    check("up-to-date = not voter > candidate", "same");
    check("up-to-date = candidate > voter", "stricter");
    check("up-to-date = candidate.index >= voter.index", "different");
    check("up-to-date = candidate.term >= voter.term", "weaker");
    check("counts-for-commit = entry-term >= term", "same");
    check("counts-for-commit = false", "stricter");
    check("previous-matches = previous.index = 0 or own-term = previous.term", "same");
    check("conflicts = true", "different");
    check("grants-pre-vote = false", "stricter");
    check("answers-old-leader = false", "stricter");
    check("follower-commit = min(leader-commit, last-index)", "weaker");
    check("follower-commit = if leader-commit < match-index then leader-commit else match-index", "same");
    check("may-vote-for = true", "weaker");
    check("pre-vote-term = term + 1", "stricter");
    check("pre-vote-term = term - 1", "weaker");
    check("resets-timer = true", "stricter");
    check("resets-timer = grants-vote", "weaker");

    // Mistakes that no small input shows.
    for mistake in [
        "candidate.index > voter.index + 3",
        "candidate.index = voter.index + 40",
        "candidate.index > voter.index + 5 + 5 + 5 + 5 + 5 + 5",
        "candidate.index > voter.index * 9 * 9",
        "candidate.index = 7 * 7",
        "candidate.index * candidate.index = 49",
        "candidate.index / 7 = 9",
        "candidate.index - 30 > voter.index and candidate.index < 40",
        "1 > 2 or 1 > 2 or 1 > 2 or candidate.index = 77",
        "candidate.index = 10 and voter.index = 20 and candidate.term = 30 and voter.term = 40",
    ] {
        check(&alloc::format!("up-to-date = candidate >= voter or {mistake}"), "weaker");
    }
    check("accepts-leader = leader-term >= term or leader-term / 7 = 9", "weaker");
    check("majority = if voters * voters = 94249 then 1 else voters / 2 + 1", "weaker");
    check("majority = min(voters / 2 + 1, 4 * 4 * 4)", "weaker");
    check("follower-commit = min(min(leader-commit, match-index), last-index / 2 + 9)", "stricter");
    check("conflicts = own-term * own-term != leader-term * leader-term", "same");
}

#[test]
fn a_comparison_names_leases_if_safety_depends_on_them() {
    for (rule, names_leases) in [
        ("resets-timer = grants-vote", true),
        ("resets-timer = not from-leader", true),
        ("ignores-candidates = false", true),
        ("resets-timer = true", false),
        ("ignores-candidates = hears-leader", false),
        ("majority = 1", false),
    ] {
        let edited = EditedRule::parse(rule).expect("a rule");
        let text = edited.compare().text(edited.rule);
        assert_eq!(text.contains("only with leases"), names_leases, "{rule}: {text}");
    }
}

#[test]
fn a_difference_has_the_smallest_inputs() {
    let half = EditedRule::parse("majority = (voters + 1) / 2").expect("a rule").compare();
    let expected = Difference { inputs: vec![Value::Number(2)], paper: Value::Number(2), edited: Value::Number(1) };
    assert_eq!(half, Comparison::Weaker(expected));
}
