//! Tests of exercises, verdict by verdict.

use alloc::format;

use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_engine::share_link::{View, encode};
use raft_sim_scenario::exercise::Given;
use raft_sim_scenario::parse;

use super::*;

const EXERCISE: &str = "raft 1\ntitle Two leaders\nservers 3\nseed 3\nset latency 10ms\n\
    goal leader and not one leader within 5s\nallow 1 partition\n\nat 0ms timeout S1\nwhen S1 is leader\n";

#[track_caller]
fn verdict_of(text: &str) -> Verdict {
    let exercise = Exercise::new(parse(EXERCISE).expect("an exercise").scenario).expect("a goal");
    let solution = parse(text).expect("a scenario").scenario;
    exercise.grade(&encode(&solution, &View::default())).verdict
}

/// Checks the verdict on the exercise with additional steps.
#[track_caller]
fn check_steps(steps: &str, expected: &str) {
    let verdict = verdict_of(&format!("{EXERCISE}{steps}"));
    assert_eq!(format!("{}: {verdict}", verdict.word()), expected);
}

/// Checks the verdict on the exercise with a changed line.
#[track_caller]
fn check_changed(line: &str, to: &str, expected: &str) {
    assert!(EXERCISE.contains(line));
    let verdict = verdict_of(&format!("{}isolate S1\n", EXERCISE.replace(line, to)));
    assert_eq!(format!("{}: {verdict}", verdict.word()), expected);
}

#[test]
fn a_solution_is_the_exercise_with_steps_after_its_own() {
    let verdict = verdict_of(&format!("{EXERCISE}isolate S1\n"));
    assert_eq!(
        verdict,
        Verdict::Other(Difference::Step("when S1 is leader".into())),
        "a step of the exercise has one more"
    );
    assert!(verdict_of(&format!("{EXERCISE}after 0ms isolate S1\nnote Look.\nset speed 1\n")).is_solved());
}

#[test]
fn a_solution_can_hide_the_supplied_texts_about_the_future() {
    for text in ["expect S1 is leader within 1s", "ask \"Who leads next?\" S1 (S2 S3)\nbecause S1 is cut off."] {
        let task = parse(&format!("{EXERCISE}{text}\n")).expect("an exercise").scenario.supplied_from(0);
        let solution = format!("{}after 0ms isolate S1\n", raft_sim_scenario::format(&task));
        let solution = parse(&solution).expect("a scenario").scenario.into_attempt_at(&task);
        assert!(solution.actions().any(Action::is_hidden), "{text}");

        let on_page = Verdict::of_attempt(&solution).expect("a goal");
        assert!(on_page.is_solved(), "{text}: {on_page}");
        let without_solution = Exercise::new(solution.clone()).expect("a goal");
        assert_eq!(without_solution.scenario().steps, task.steps, "the text returns for the next attempt");

        let exercise = Exercise::new(task).expect("a goal");
        assert_eq!(exercise.grade(&encode(&solution, &View::default())).verdict, on_page, "{text}");
    }
}

#[test]
fn labels_are_free() {
    let exercise = Exercise::new(parse(EXERCISE).expect("an exercise").scenario).expect("a goal");
    let text = EXERCISE.replace("seed 3", "seed 3\ndrawn\nname S1 Ada") + "after 0ms isolate S1\n";
    let run = Arc::new(parse(&text).expect("a solution").scenario);
    assert!(exercise.grade(&Route::from(Place::Scenario(run)).to_string()).verdict.is_solved());
    assert!(exercise.grade_text(&text).verdict.is_solved());
}

#[test]
fn texts_are_free() {
    let solution = EXERCISE.replace("title Two leaders", "title Mine\nauthor Ada\nabout How I did it.");
    let exercise = Exercise::new(parse(EXERCISE).expect("an exercise").scenario).expect("a goal");
    let solution = parse(&format!("{solution}after 0ms isolate S1\n")).expect("a scenario").scenario;
    let graded = exercise.grade(&encode(&solution, &View::default()));
    assert_eq!(graded.author.as_deref(), Some("Ada"));
    assert!(graded.verdict.is_solved());
}

#[test]
fn a_solution_without_the_reasons_of_the_exercise_still_matches() {
    let ask = "when S1 is leader\n  ask \"Who leads?\" (S1) S2\n";
    let old = EXERCISE.replace("when S1 is leader\n", ask);
    let new = [&old, "  because It got two votes.\n"].concat();
    let exercise = Exercise::new(parse(&new).expect("an exercise").scenario).expect("a goal");
    for text in [old, new.replace("It got two votes", "S2 voted for it"), new] {
        assert!(exercise.grade_text(&format!("{text}after 0ms isolate S1\n")).verdict.is_solved(), "{text}");
    }
}

#[test]
fn forbidden_actions_are_named() {
    check_steps(
        "after 0ms isolate S1\nafter 1ms isolate S2\n",
        "over-budget: line 11: `isolate S2`: the exercise allows 1 partition",
    );
    check_steps("after 0ms crash S1\n", "over-budget: line 10: `crash S1`: the exercise allows 0 crashes");
    check_steps(
        "after 0ms set loss 100%\n",
        "forbidden: line 10: `set loss 100%`: settings must stay as in the exercise",
    );
    check_steps("after 0ms wipe S1\n", "over-budget: line 10: `wipe S1`: the exercise allows 0 losses");
}

#[test]
fn missed_goals_are_named() {
    check_steps("", "not-reached: `leader and not one leader` does not hold by 5.02s: S1 is the leader");
    check_steps(
        "after 0ms restart S1\n",
        "not-reached: `leader and not one leader` does not hold by 5.02s: S1 is the leader; a step failed: \
         the action is not possible: S1 is already up",
    );
}

#[test]
fn another_run_is_distinguished_from_the_exercise() {
    let missing = |line| format!("other-run: the line `{line}` of the exercise is missing");
    check_changed("seed 3", "seed 4", &missing("seed 3"));
    check_changed("servers 3", "servers 4", &missing("servers 3"));
    check_changed("set latency 10ms", "set latency 11ms", &missing("set latency 10ms"));
    check_changed("seed 3", "seed 3\nbug double-vote", "other-run: `bug double-vote` is not in the exercise");
    let step = "other-run: the step `at 0ms timeout S1` of the exercise is missing or changed: add your steps after it";
    check_changed("timeout S1", "timeout S2", step);
}

#[test]
fn a_solution_counts_when_the_texts_of_the_exercise_change() {
    let exercise = |words: &str| {
        parse(&format!("raft 1\nservers 3\ngoal no leader\nat 0ms timeout S1\nwhen leader stop {words}\n"))
    };
    let of_today = Exercise::new(exercise("Crash the leader.").expect("an exercise").scenario).expect("a goal");
    let of_yesterday = exercise("Let it fall.\nafter 0ms crash leader").expect("a solution");
    assert!(of_today.judge(&of_yesterday.scenario, &of_yesterday.lines).is_solved());
}

#[test]
fn the_goal_of_the_exercise_counts_and_not_that_of_the_solution() {
    let text = |goal: &str| format!("raft 1\nservers 3\ngoal {goal}\nat 0ms timeout S1\n");
    let verdict = |goal: &str, of_solution: &str| {
        let exercise = Exercise::new(parse(&text(goal)).expect("an exercise").scenario).expect("a goal");
        exercise.grade_text(&format!("{}after 1s timeout S2\n", text(of_solution))).verdict.word()
    };
    assert_eq!(verdict("S1 is leader or S2 is leader", "S1 is leader"), "solved");
    assert_eq!(verdict("S3 is down", "S1 is leader"), "not-reached", "an easier goal helps nobody");
}

#[test]
fn changes_by_a_link_count() {
    let exercise = Exercise::new(parse(EXERCISE).expect("an exercise").scenario).expect("a goal");
    let solution = parse(&format!("{EXERCISE}after 0ms isolate S1\n")).expect("a scenario").scenario;
    let graded = |view| exercise.grade(&encode(&solution, &view)).verdict;
    assert!(graded(View { seed: Some(3), at: Some(Time::millis(7)), ..View::default() }).is_solved());
    let other = graded(View { seed: Some(4), ..View::default() });
    assert_eq!(other, Verdict::Other(Difference::Added("seed 4".into())));
    assert_eq!(
        graded(View { servers: Some(5), ..View::default() }),
        Verdict::Other(Difference::Added("servers 5".into()))
    );
}

#[test]
fn invalid_solutions_have_a_reason_too() {
    let exercise = Exercise::new(parse(EXERCISE).expect("an exercise").scenario).expect("a goal");
    let link = encode(&parse(EXERCISE).expect("an exercise").scenario, &View::default());
    let word = |link: &str| exercise.grade(link).verdict.word();
    assert_eq!(word("#demo=two-leaders"), "other-run");
    assert_eq!(word("#src=https://example.org/x.raft"), "other-run");
    for link in
        ["", "#", "nonsense", &link[..link.len() / 2], "#s9.abc", "#s1.%%%", "\u{202E}#s1.x", &"A".repeat(1 << 20)]
    {
        assert_eq!(word(link), "unreadable", "{link:.20}");
    }
}

#[test]
fn goals_come_one_after_another() {
    let text = "raft 1\nservers 3\ngoal S1 term = 2\ngoal S1 term = 1 within 1s\n";
    let exercise = Exercise::new(parse(text).expect("an exercise").scenario).expect("goals");
    let solution = parse(&format!("{text}at 0ms timeout S1\nat 5ms timeout S1\n")).expect("a scenario");
    let verdict = exercise.judge(&solution.scenario, &solution.lines);
    assert!(matches!(verdict, Verdict::NotReached { goal: 2, of: 2, .. }), "term 1 was before: {verdict}");
}

#[test]
fn a_solution_has_the_answers_and_explanations_of_its_reader() {
    let text = "raft 1\nservers 3\ngoal no leader\nat 0ms timeout S1\nwhen leader ask text \"Why S1?\"";
    let exercise = Exercise::new(parse(text).expect("an exercise").scenario).expect("a goal");
    assert_eq!(exercise.questions(), ["Why S1?"]);
    let graded =
        |answer: &str, more: &str| exercise.grade_text(&format!("{text}{answer}\nafter 5ms crash leader{more}\n"));
    let ada = graded(" = Its timer = 0 \"first\".", "\nat 90ms\n mark the end\n note Nobody leads.\n note It waits.");
    assert!(ada.verdict.is_solved(), "{}", ada.verdict);
    assert_eq!(ada.written.answers, ["Its timer = 0 \"first\"."]);
    assert_eq!(ada.written.explanations, ["the end: Nobody leads.", "It waits."]);
    let ben = graded("", "");
    assert_eq!(ben.written, Written { answers: [String::new()].into(), explanations: Vec::new() });
    assert_eq!(ada.run, ben.run, "texts do not make another run");
}

/// Returns the verdict's word for a solution, after the exercise has gone through `format`, as it does in a link.
fn word_of(exercise: &str, solution: &str) -> &'static str {
    let formatted = raft_sim_scenario::format(&parse(exercise).expect("an exercise").scenario);
    let exercise = Exercise::new(parse(&formatted).expect("an exercise").scenario).expect("a goal");
    exercise.grade_text(solution).verdict.word()
}

#[test]
fn a_limit_counts_even_if_it_equals_its_default() {
    for (limit, action, count) in
        [("4 changes", "transfer to S2", 4), ("12 requests", "write x=1", 12), ("100 steps", "heal", 100)]
    {
        let limited = EXERCISE.replace("1 partition", &format!("1 partition, {limit}"));
        let solution = |count| format!("{EXERCISE}{}", format!("after 1ms {action}\n").repeat(count));
        assert_ne!(word_of(&limited, &solution(count)), "over-budget", "{limit}");
        assert_eq!(word_of(&limited, &solution(count + 1)), "over-budget", "{limit}");
        assert_ne!(word_of(EXERCISE, &solution(count + 1)), "over-budget", "{limit} is not named");
    }
}

#[test]
fn a_solution_keeps_the_last_line_of_a_repeated_setting() {
    let with = |lines: &str| EXERCISE.replace("set latency 10ms\n", lines);
    let exercise = with("set pre-vote on\nset pre-vote off\nset pre-vote on\n");
    assert_eq!(word_of(&exercise, &with("set pre-vote on\nset pre-vote off\n")), "other-run");
}

#[test]
fn a_solution_that_edits_its_given_line_or_its_demands_gains_nothing() {
    let exercise = "raft 1\nservers 3\ngoal no leader with crash-after-write within 1s\nallow 1 crash\n\
        at 0ms timeout S1\nwhen leader write x=1\nwhen C1 got ok\n";
    for (from, to, steps, expected) in [
        ("", "", "after 1ms crash S1", "solved"),
        (" with crash-after-write", "", "after 1ms timeout S2", "not-reached"),
        ("crash-after-write", "own-commit", "after 1ms timeout S2", "not-reached"),
        ("", "", "after 1ms crash S2\nafter 1ms crash S1", "over-budget"),
        ("", "", "after 1ms set loss 1%\nafter 1ms crash S1", "forbidden"),
        ("servers 3", "servers 3\nseed 2", "after 1ms crash S1", "other-run"),
        ("timeout S1", "timeout S2", "after 1ms crash S2", "other-run"),
    ] {
        let text = format!("{}{steps}\n", exercise.replacen(from, to, 1));
        let mut run = parse(&text).expect("a solution").scenario;
        // Each count, first without a digest, and then with the one that fits the edited run.
        for steps in 0..=6 {
            run.given = Some(Given { steps, digest: None });
            for given in [run.given, Some(run.given_line())] {
                let solution = raft_sim_scenario::format(&Scenario { given, ..run.clone() });
                assert_eq!(word_of(exercise, &solution), expected, "{solution}");
            }
        }
    }
}

#[test]
fn the_steps_after_the_given_ones_are_no_part_of_the_teachers_exercise() {
    let with_sample = EXERCISE.replace("seed 3", "seed 3\ngiven 2") + "after 0ms isolate S1\n";
    assert_eq!(word_of(&with_sample, &format!("{EXERCISE}after 5ms isolate S1\n")), "solved");
    assert_eq!(word_of(&with_sample, EXERCISE), "not-reached");
}

#[test]
fn a_run_without_the_line_of_its_rule_solves_no_exercise() {
    let task = |rule: &str| format!("raft 1\nservers 4\n{rule}\ngoal rule majority\nat 0ms timeout S1\n");
    let (wrong, right) = (task("rule majority = voters / 2"), task("rule majority = voters / 2 + 1"));
    assert_eq!(
        [&wrong, &right, &task("")].map(|solution| word_of(&wrong, solution)),
        ["not-reached", "solved", "not-reached"]
    );
    assert_eq!([&right, &task("")].map(|solution| word_of(&task(""), solution)), ["solved", "other-run"]);
}
