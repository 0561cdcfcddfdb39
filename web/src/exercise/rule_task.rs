//! An exercise that asks for rules, such as a step of "Write Raft". Plain data; `rule_view` shows it.
//!
//! A *draft* has the typed expressions, one on each line, in the order of the lines `goal rule`. Checking it opens an
//! attempt: the exercise with these rules. After a wrong rule, a *counterexample* takes its place, which is another run
//! in which that rule fails. It keeps the exercise's `given` line, so that it never passes for an exercise itself.

use std::sync::Arc;

use raft_core::compact;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::rule::{EditedRule, Rule, Type};
use raft_sim_scenario::text::Text;

use crate::state::learning::course::Nearly;
use crate::state::playback::Edit;

/// The reader's work on an exercise, beside what its run has.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Work {
    /// The digest of the exercise.
    pub exercise: u32,
    /// The draft; `None` before the reader types.
    pub draft: Option<String>,
    /// The number of the last shown hint, from 1; 0 before the first one.
    pub hints: usize,
    /// The answer of the page to the last check. Typing resets this and the two fields after it.
    pub says: Text,
    /// The run that the reader expects to fail with a rule that is nearly right.
    pub guess: Option<String>,
    /// True while the page shows the run in which that rule fails. The draft is right, but the run is no solution.
    pub shows_other: bool,
}

/// Returns the draft with the rules of a run. A rule that it lacks has an empty line.
pub fn draft_of(run: &Scenario) -> String {
    let line = |rule: &Rule| run.edited_rule(*rule).map(|edited| edited.expression.shown(*rule).to_string());
    run.rules_to_write.iter().map(|rule| line(rule).unwrap_or_default()).collect::<Vec<_>>().join("\n")
}

/// Returns the expression at a position of a draft.
pub fn line_of(draft: &str, position: usize) -> &str {
    draft.split('\n').nth(position).unwrap_or_default()
}

/// Reads all expressions of a draft.
pub fn read_draft(rules: &[Rule], draft: &str) -> Result<Vec<EditedRule>, Text> {
    rules.iter().enumerate().map(|(position, rule)| read(*rule, line_of(draft, position))).collect()
}

/// Returns the edit that shows the attempt at an exercise with these rules.
pub fn attempt_with(exercise: &Scenario, written: &[EditedRule]) -> Edit {
    Edit::Attempt { exercise: Arc::new(exercise.clone()), run: Box::new(exercise.clone().with_rules(written)) }
}

/// Returns the edit that shows a run in which one of these rules fails, as a counterexample for an exercise.
pub fn counterexample(exercise: &Scenario, written: &[EditedRule], run: Scenario) -> Edit {
    let (title, rules_to_write) = (exercise.title.clone(), exercise.rules_to_write.clone());
    let run = Scenario { title, rules_to_write, ..run }.with_rules(written);
    Edit::Attempt { exercise: Arc::new(exercise.clone()), run: Box::new(run) }
}

/// Returns the runs of a question in alphabetical order, so that the order does not reveal the answer.
pub fn choices(nearly: &Nearly) -> Vec<String> {
    let mut runs = nearly.runs.clone();
    compact::sort(&mut runs);
    runs
}

/// Reads a typed expression.
pub fn read(rule: Rule, text: &str) -> Result<EditedRule, Text> {
    EditedRule::typed(rule, text).map_err(|error| error.text().capital())
}

/// Returns the inputs of a rule, and the words and signs that its expression can have.
pub fn words(rule: Rule) -> Vec<String> {
    let row = rule.row();
    let mut words = Vec::new();
    for input in row.inputs {
        match input.kind {
            Type::Position => words.extend([".index", ".term"].map(|part| [input.name, part].concat())),
            _ => words.push(input.name.to_owned()),
        }
    }

    let can_be_none = row.inputs.iter().any(|input| matches!(input.kind, Type::MaybeNumber | Type::MaybeServer));
    if can_be_none {
        words.push("none".to_owned());
    }

    let has_boolean_input = row.inputs.iter().any(|input| input.kind == Type::Truth);
    let operators: &[&str] = match row.answer {
        Type::Truth if has_boolean_input => &["and", "or", "not"],
        Type::Truth => &["=", "!=", "<", "<=", ">", ">=", "and", "or", "not"],
        _ => &["+", "-", "*", "/", "min(a, b)", "max(a, b)"],
    };
    words.extend(operators.iter().map(|word| (*word).to_owned()));
    words
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use raft_library::counterexamples::{known_runs, worse_runs};
    use raft_sim_scenario::parse;

    use super::*;
    use crate::state::learning::course::Course;
    use crate::state::scenarios;

    #[test]
    fn the_course_has_twelve_steps_from_majority_to_may_change_in_term() {
        let course = Course::read(crate::state::learning::course::RULES).expect("the course");
        let names: Vec<&str> = course.chapters.iter().map(|lesson| &*lesson.scenario).collect();
        assert_eq!(names, scenarios::RULES.iter().map(|shipped| shipped.name).collect::<Vec<_>>());
        assert_eq!((names.len(), names[0], names[11]), (12, "majority", "may-change-in-term"));
        assert!(course.chapters.iter().all(|lesson| lesson.hints.len() == 3));
    }

    /// The first run of each question fails with the rule of the question.
    #[test]
    fn a_rule_that_is_nearly_right_fails_in_a_known_or_simple_run() {
        let course = Course::read(crate::state::learning::course::RULES).expect("the course");
        let asked: Vec<_> = course.chapters.iter().filter(|lesson| !lesson.nearly.rule.is_empty()).collect();
        assert_eq!(asked.len(), 7, "the rules that compare two inputs");
        for lesson in asked {
            let rule = Rule::find(&lesson.scenario).expect("a rule");
            let edited = [read(rule, &lesson.nearly.rule).expect("a valid expression")];
            assert!(lesson.nearly.runs.len() == 3 && !lesson.nearly.because.is_empty(), "{}", lesson.title);
            let fails = known_runs(&edited).finish().is_some() || worse_runs(&edited).finish().is_some();
            assert!(fails, "{}", edited[0]);
        }
    }

    /// A reader can write the paper's rule with the words that the step lists.
    #[test]
    fn the_listed_words_are_enough_for_the_papers_rule() {
        for shipped in scenarios::RULES {
            let rule = parse(shipped.text).expect("a scenario").scenario.rules_to_write[0];
            let listed: BTreeSet<String> = words(rule).into_iter().collect();
            for word in rule.row().paper.split([' ', '(', ')', ',']).filter(|word| !word.is_empty()) {
                let is_there = listed.iter().any(|known| known.split('(').next() == Some(word));
                assert!(is_there || word.parse::<u64>().is_ok(), "{}: {word}", rule.name());
            }
        }
    }
}
