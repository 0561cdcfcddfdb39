//! The law of a teacher's exercise that asks for a rule: each spelling of the paper's rule solves it, no wrong rule
//! does, and the page, the shared link and the grader agree.

use raft_sim_scenario::rule::expression::Operator;
use raft_sim_scenario::rule::{EditedRule, Expression, Rule, Type};

use super::*;
use crate::exercise::rule_task::{self, attempt_with, counterexample, draft_of, read_draft};

fn typed(rule: Rule, expression: &str) -> EditedRule {
    rule_task::read(rule, expression).unwrap_or_else(|error| panic!("{expression}: {error}"))
}

/// Returns an expression that differs from the paper's by its construction.
fn wrong_expression(rule: Rule) -> String {
    let paper = rule.row().paper;
    match rule.row().answer {
        Type::Truth => format!("not ({paper})"),
        Type::Position => "77@77".into(),
        _ => format!("({paper}) + 1"),
    }
}

/// Swaps the operands of some operators for which their order does not matter.
fn commute(expression: &mut Expression, chance: &mut Chance) {
    let (operands, commutes) = match expression {
        Expression::Pair(operator, operands) => {
            use Operator::{Add, And, Multiply, Or};
            (operands, matches!(operator, Add | Multiply | And | Or | Operator::Compare(Compare::Eq)))
        }
        Expression::Extreme(_, operands) => (operands, true),
        _ => return,
    };
    if commutes && chance.once_in(2) {
        operands.reverse();
    }
    operands.iter_mut().for_each(|operand| commute(operand, chance));
}

/// Returns the paper's rule after random identities of algebra.
fn any_spelling(rule: Rule, chance: &mut Chance) -> EditedRule {
    let identities: &[&str] = match rule.row().answer {
        Type::Truth => &["not (not (#))", "(#) and true", "false or (#)", "if (#) then true else false"],
        Type::Position => &["if true then (#) else 0@0"],
        _ => &["(#) + 0", "1 * (#)", "(#) / 1", "max(#, 0)"],
    };
    let mut text = rule.row().paper.to_owned();
    for _ in 0..chance.below(3) {
        text = chance.pick(identities).replace('#', &text);
    }

    let mut edited = typed(rule, &text);
    commute(&mut edited.expression, chance);
    edited
}

fn homework(wrong: &EditedRule) -> Scenario {
    read(&format!(
        "raft 1\ntitle Homework\nservers 4\nrule {wrong}\ngoal rule {}\nat 0ms timeout S1",
        wrong.rule.name()
    ))
}

/// Returns the verdicts of the page, of the recipient of its link, and of the grader.
fn verdicts(file: &Scenario, playback: &Playback) -> [&'static str; 3] {
    let link = playback.route_to_moment().to_string();
    let Place::Scenario(linked) = Route::parse(&link).expect("a link").place else { panic!("{link}") };
    let graded = Exercise::new(file.clone()).expect("a goal").grade(&link).verdict;
    [attempt(playback).verdict.word(), Attempt::of(&linked).expect("an exercise").verdict.word(), graded.word()]
}

fn with_rules_tab(file: &Scenario, rules: Vec<EditedRule>) -> Playback {
    let mut playback = opened(file.clone());
    playback.edit_rules(rules);
    playback
}

#[test]
fn each_spelling_of_the_papers_rule_solves_a_teachers_exercise_and_no_wrong_rule_does() {
    let mut bugs_tried = 0;
    for (seed, rule) in (0..).zip(Rule::all()) {
        let chance = &mut Chance::new(seed);
        let wrong = typed(rule, &wrong_expression(rule));
        let file = homework(&wrong);

        let mut answers = vec![(typed(rule, rule.row().paper), "solved"), (wrong, "not-reached")];
        answers.extend((0..effort::runs(20)).map(|_| (any_spelling(rule, chance), "solved")));
        for line in Bug::all().filter_map(|bug| bug.row().as_rule()) {
            let of_bug = EditedRule::parse(line).expect("a rule");
            if of_bug.rule == rule {
                bugs_tried += 1;
                answers.push((of_bug, "not-reached"));
            }
        }

        for (answer, expected) in answers {
            let written = vec![answer];
            // The card of the exercise, or the Rules tab.
            let playback = if chance.once_in(2) {
                edited(&file, attempt_with(&file, &written))
            } else {
                with_rules_tab(&file, written.clone())
            };
            assert_eq!(verdicts(&file, &playback), [expected; 3], "{}", written[0]);
        }

        // A run without the line has the paper's rule, which nobody has written. Only the grader knows that it had one.
        let without_line = verdicts(&file, &with_rules_tab(&file, Vec::new()));
        assert_eq!(without_line, ["other-run", "other-run", "not-reached"], "{}", rule.name());
    }
    assert_eq!(bugs_tried, Bug::all().filter(|bug| bug.row().as_rule().is_some()).count());
}

fn edited(exercise: &Scenario, edit: Edit) -> Playback {
    let mut playback = Playback::new(exercise.clone());
    playback.edit(edit);
    playback
}

fn majority(expression: &str) -> EditedRule {
    typed(Rule::find("majority").expect("a rule"), expression)
}

/// Returns the attempt as the page has it, with the exercise that it remembers.
fn recalled(playback: &Playback) -> Attempt {
    let mut attempt = attempt(playback);
    attempt.recall(playback.role().exercise().map(|exercise| Scenario::clone(exercise)));
    attempt
}

#[test]
fn a_counterexample_is_no_exercise_and_hands_in_the_exercise_with_its_rule() {
    let file = homework(&majority("voters / 2"));
    let other = read("raft 1\nservers 6\nat 0ms timeout S2\nat 1ms timeout S3");
    let playback = edited(&file, counterexample(&file, &[majority("3")], other));
    assert_eq!(*playback.exercise(), file);
    assert!(attempt(&playback).start().is_none(), "its link alone is no exercise");

    let Shared::Counterexample(route, _) = recalled(&playback).shared(None) else { panic!("no attempt") };
    let verdict = Exercise::new(file).expect("a goal").grade(&route.to_string()).verdict;
    assert!(matches!(verdict, Verdict::RuleWrong { rule, .. } if rule == "majority = 3"));
}

#[test]
fn the_link_for_students_never_has_the_answer_that_their_teacher_has_tried() {
    let file = homework(&majority("voters / 2"));
    let mut of_author = opened(read("raft 1\ngoal no leader"));
    of_author.edit(Edit::Type(Box::new(file.clone())));

    for mut playback in [opened(file.clone()), of_author] {
        playback.edit_rules(vec![majority("voters / 2 + 1")]);
        let route = recalled(&playback).students_route(None).expect("a link");
        assert!(matches!(route.place, Place::Scenario(task) if task.rules == file.rules && !task.is_attempt()));
        assert_eq!(attempt(&playback).students_route(None), None, "the link of the solution lacks the given rule");
    }
}

#[test]
fn an_exercise_can_ask_for_several_rules_and_give_none() {
    let file = read("raft 1\nrule majority = 1\ngoal rule majority\ngoal rule up-to-date\nat 0ms timeout S1");
    let mut playback = opened(file.clone());
    assert_eq!((draft_of(&file).as_str(), attempt(&playback).at(Time::ZERO)), ("1\n", None));
    assert!(act(&mut playback, "crash S1").is_err(), "the attempt would have the paper's rule");

    for (draft, expected) in [("voters / 2 + 1\ntrue", "not-reached"), ("voters / 2 + 1\ncandidate >= voter", "solved")]
    {
        let written = read_draft(&file.rules_to_write, draft).expect("two rules");
        let playback = edited(&file, attempt_with(&file, &written));
        assert_eq!(verdicts(&file, &playback), [expected; 3]);

        let start = Arc::new(recalled(&playback).start().expect("a start").clone());
        assert_eq!(draft_of(&start), "1\n", "starting over gives no answer");
    }
}
