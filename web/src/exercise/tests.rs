//! Tests of attempts, and the law that the page, its URL and the grader agree.

mod rules;

use raft_core::ServerId;
use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_engine::world::rng::Chance;
use raft_sim_scenario::{Action, Who, format, parse};

use super::hand_in::BuiltIn;
use super::*;
use crate::state::learning::quiz::Halt;
use crate::state::playback::{Applied, Edit, Playback, Travel};
use crate::state::scenarios;
use crate::state::sharing::shared_run::Shared;

fn read(text: &str) -> Scenario {
    parse(text).expect("a scenario").scenario
}

fn shipped(name: &str) -> Scenario {
    read(scenarios::find(name).expect("an exercise").text)
}

fn opened(exercise: Scenario) -> Playback {
    let mut playback = Playback::new(exercise);
    playback.show_task();
    playback
}

fn attempt(playback: &Playback) -> Attempt {
    Attempt::of(playback.scenario()).expect("an exercise")
}

fn act(playback: &mut Playback, words: &str) -> Result<Applied, Text> {
    playback.apply(Edit::Act(read(&format!("raft 1\nat 0ms {words}")).steps.remove(0).actions))
}

#[test]
fn a_scenario_without_a_goal_is_not_an_exercise() {
    assert!(Attempt::of(&Arc::new(scenarios::first())).is_none());
}

#[test]
fn a_goal_counts_from_the_moment_at_which_it_is_reached() {
    let mut playback = opened(shipped("two-leaders"));
    assert!(matches!(playback.halt(), Some(Halt::Said(_))) && !playback.scenario().is_attempt());
    act(&mut playback, "isolate leader").expect("there is a leader");
    assert_eq!(attempt(&playback).at(playback.now()), None);
    assert!(matches!(attempt(&playback).at(Time::seconds(4)), Some(Standing::Reached(_))));
}

#[test]
fn an_action_beyond_the_limits_is_reported_at_once() {
    let mut playback = opened(shipped("two-leaders"));
    act(&mut playback, "crash S1").expect("S1 is up");
    let said = attempt(&playback).at(playback.now()).expect("a result").says();
    assert_eq!(said, "“crash S1” is not allowed. This exercise allows only: 0 crashes.");
}

#[test]
fn an_action_before_the_given_steps_changes_nothing() {
    let mut playback = Playback::new(shipped("two-leaders"));
    assert!(playback.act(Action::Crash(Who::Server(ServerId(1)))).is_err());
    assert_eq!(**playback.scenario(), shipped("two-leaders"));
}

#[test]
fn each_task_with_a_question_has_an_answer() {
    for exercise in scenarios::EXERCISES.iter().map(|exercise| Arc::new(shipped(exercise.name))) {
        let answer = Attempt::of(&exercise).and_then(|attempt| attempt.answer());
        assert_eq!(answer.is_some(), exercise.about.concat().contains('?'), "{:?}", exercise.given_line());
    }

    let has_answer = |run| Attempt::of(&Arc::new(run)).is_some_and(|attempt| attempt.answer().is_some());
    assert!(has_answer(Scenario { about: vec!["Other words.".into()], ..shipped("two-leaders") }));
    assert!(!has_answer(Scenario { seed: 77, ..shipped("two-leaders") }), "a teacher's copy can ask for it");
}

#[test]
fn starting_over_restores_a_copy_with_its_own_seed() {
    let copy = Scenario { seed: 77, ..shipped("two-leaders") };
    let restores = |attempt: &Attempt| Scenario { given: None, ..attempt.start().expect("a start").clone() } == copy;
    let mut playback = opened(copy.clone());
    assert_eq!(attempt(&playback).at(playback.now()), None);

    act(&mut playback, "crash S1").expect("S1 is up");
    let before = attempt(&playback);
    assert!(restores(&before));

    playback.edit(Edit::Replace(Box::new(Scenario { seed: 78, ..Scenario::clone(playback.scenario()) })));
    assert!(restores(&before.follow(playback.scenario()).expect("an exercise")));
    assert!(attempt(&playback).start().is_none(), "the link alone lacks the first seed");
}

#[test]
fn typed_steps_are_a_solution_unless_the_user_writes_the_exercise() {
    let given_after = |texts: &[&str]| {
        let mut playback = opened(read("raft 1\ngoal no leader\nwhen leader\n"));
        for text in texts {
            let typed = read(&format!("raft 1\n{text}"));
            playback.edit(Edit::Type(Box::new(typed)));
        }
        playback.scenario().given.map(|given| given.steps)
    };
    assert_eq!(given_after(&["goal no leader\nwhen leader\nafter 1ms crash S1"]), Some(1));
    assert_eq!(given_after(&["goal quiet\nwhen leader", "goal quiet\nwhen leader\nafter 1ms crash S1"]), None);
}

#[test]
fn another_seed_is_another_run_unless_the_user_writes_the_exercise() {
    let reseeded = Scenario { seed: 77, ..shipped("two-leaders") };
    let mut playback = opened(shipped("two-leaders"));
    playback.edit(Edit::Variant(Box::new(reseeded.clone())));
    assert_eq!(attempt(&playback).verdict.word(), "other-run");

    let mut playback = opened(shipped("two-leaders"));
    playback.edit(Edit::Type(Box::new(Scenario { seed: 76, ..shipped("two-leaders") })));
    playback.edit(Edit::Variant(Box::new(reseeded.clone())));
    assert_eq!(**playback.scenario(), reseeded);
}

#[test]
fn a_student_who_types_another_exercise_is_told_so_once_and_so_is_the_reader_of_their_link() {
    let original = shipped("two-leaders");
    let changes = [Scenario { seed: 77, ..original.clone() }, Scenario { allow: None, ..original.clone() }];
    for changed in changes {
        let mut playback = opened(original.clone());
        let mut is_told = |typed| playback.apply(Edit::Type(Box::new(typed))).expect("a text").is_other_exercise;
        assert!(!is_told(Scenario { about: vec!["My notes.".into()], ..original.clone() }));
        assert!(is_told(changed.clone()));
        assert!(!is_told(Scenario { clients: 2, ..changed }));

        playback.show_readers_turn();
        act(&mut playback, "isolate leader").expect("there is a leader");
        assert!(!is_about(&read(&format(playback.scenario())), &original));

        (0..3).for_each(|_| playback.edit(Edit::Travel(Travel::Undo)));
        act(&mut playback, "isolate leader").expect("there is a leader");
        assert!(playback.scenario().is_attempt() && is_about(playback.scenario(), &original));
    }
}

#[test]
fn starting_over_returns_the_teachers_rule_and_no_sample_solution() {
    let task = "raft 1\nservers 4\nrule majority = voters / 2\ngoal rule majority\ngiven 1\nat 0ms timeout S1\n";
    let mut playback = opened(read(&format!("{task}at 1s crash S1")));
    playback.edit_rules(read("raft 1\nrule majority = 3").rules);

    let mut attempt = attempt(&playback);
    attempt.recall(playback.role().exercise().map(|exercise| Scenario::clone(exercise)));
    let start = attempt.start().expect("a start");
    assert_eq!((&start.rules, &start.steps), (&read(task).rules, &read(task).steps));
}

#[test]
fn a_half_typed_answer_is_in_the_run_and_leaves_its_question_open() {
    let mut playback = opened(read("raft 1\ngoal no leader\nwhen leader ask text \"Why?\"\nbecause It was first."));
    playback.edit(Edit::Answer { text: "Its".into(), is_final: false });
    playback.edit(Edit::Answer { text: "Its timer".into(), is_final: false });
    assert!(format(playback.scenario()).contains("\"Why?\" = Its timer\n"));
    assert!(matches!(playback.halt(), Some(Halt::Asked(asked)) if !asked.given));
}

#[test]
fn a_link_has_the_written_answer_of_a_student_but_not_that_of_the_author() {
    let task = "raft 1\ngoal no leader\ngiven 1\nwhen leader ask text \"Why?\"";
    let author = opened(read(&format!("{task} = Its timer")));
    assert_eq!(*author.shared_scenario(), read(task));
    assert!(matches!(attempt(&author).shared(None), Shared::Exercise(_)));

    let mut student = opened(read(task));
    student.edit(Edit::Answer { text: "Its timer".into(), is_final: true });
    assert!(format(&student.shared_scenario()).contains("\"Why?\" = Its timer\n"));
    assert!(matches!(attempt(&student).shared(None), Shared::Unsolved(_)));
}

#[test]
fn a_link_is_the_exercise_a_solution_or_an_attempt() {
    let built_in = BuiltIn { name: "majority", scenario: shipped("majority") };
    let mut playback = Playback::new(shipped("majority"));
    let demo = Route::from(Place::Demo("majority".into()));
    assert_eq!(attempt(&playback).shared(Some(&built_in)), Shared::Exercise(demo.into()));

    let mut write = |rule: &str| {
        playback.edit_rules(read(&format!("raft 1\nrule majority = {rule}")).rules);
        attempt(&playback).shared(None)
    };
    assert!(matches!(write("1"), Shared::Unsolved(why) if why.contains("majority = 1")));
    assert!(matches!(write("voters / 2 + 1"), Shared::Solution(why) if why.contains("voters / 2 + 1")));
}

#[test]
fn a_missed_time_limit_is_explained_once_it_is_over() {
    for (within, says) in [(" within 1s", Some("its time limit of 1s has ended at 1200.0 ms")), ("", None)] {
        let mut playback = opened(read(&format!("raft 1\ngoal S2 is down{within}\nat 200ms stop Go.")));
        let mut missed_at = |millis| {
            while !playback.seek(Time::millis(millis)) {}
            attempt(&playback).missed(playback.world()).map(|standing| standing.says().to_string())
        };
        assert_eq!(missed_at(1_200), None, "an action still counts");
        match (missed_at(1_201), says) {
            (Some(missed), Some(says)) => assert!(missed.contains(says), "{missed}"),
            (missed, says) => assert_eq!(missed.as_deref(), says),
        }
    }
}

#[test]
fn an_author_who_edits_their_sample_solution_begins_no_attempt() {
    let file = "raft 1\ngoal no leader\ngiven 1\nwhen leader\nafter 1ms crash leader\n";
    let mut playback = opened(read(file));
    playback.edit(Edit::Type(Box::new(read(&format!("{file}after 1ms crash S1")))));
    assert_eq!((playback.scenario().steps.len(), playback.shared_scenario().steps.len()), (3, 1));
}

/// Returns the file of a teacher: a built-in exercise, a copy of one, or a random exercise.
fn any_exercise(chance: &mut Chance) -> Scenario {
    if chance.once_in(2) {
        let goal = chance.pick(&[
            "no leader",
            "C1 got ok",
            "S2 is down",
            "leader and not one leader",
            "leader with own-commit",
            "no leader with crash-after-write",
        ]);
        let allow = chance.pick(&["", "allow 1 crash", "allow 1 partition", "allow 2 crashes, 1 partition"]);
        let steps = chance.pick(&["", "at 1ms stop Go.", "when leader stop Go.", "at 0ms timeout S1\nwhen leader"]);
        return read(&format!("raft 1\nseed {}\ngoal {goal} within 2s\n{allow}\n{steps}", chance.below(1_000)));
    }

    let mut exercise = shipped(chance.pick(scenarios::EXERCISES).name);
    if chance.once_in(4) {
        return exercise;
    }
    if chance.once_in(2) {
        exercise.title = "Homework".into();
    }
    if chance.once_in(2) {
        exercise.seed = chance.below(1_000);
    }
    let is_of_earlier_release = chance.once_in(2);
    for goal in &mut exercise.goals {
        // A short limit keeps the test fast.
        goal.within = Some(Time::seconds(2));
        if is_of_earlier_release {
            goal.demand = None;
        }
    }
    exercise
}

/// The things that a student did, as the test has counted them.
#[derive(Default)]
struct Work {
    explanations: Vec<String>,
    has_changed_setup: bool,
}

fn play_at_random(playback: &mut Playback, chance: &mut Chance) -> Work {
    const MOVES: [&str; 8] = [
        "write x=1",
        "write x=2",
        "crash leader",
        "crash S2",
        "isolate leader",
        "timeout S3",
        "heal",
        "set latency 7ms",
    ];
    let mut work = Work::default();
    if chance.once_in(4) {
        // Most exercises refuse this.
        _ = act(playback, "timeout S2");
    }
    playback.show_readers_turn();
    if playback.scenario().steps.len() > playback.run().steps_done() {
        return work;
    }

    for number in 0..chance.below(5) {
        if chance.once_in(2) {
            // The field saves each keystroke, and the student can delete everything again.
            playback.edit(Edit::CaptionHere("Half".into()));
            if chance.once_in(4) {
                playback.edit(Edit::CaptionHere(String::new()));
            } else {
                work.explanations.push(format!("Explanation {number}."));
                playback.edit(Edit::CaptionHere(format!("Explanation {number}.")));
            }
        }

        let words = *chance.pick(&MOVES);
        work.has_changed_setup |= act(playback, words).is_ok() && words.starts_with("set");
        let later = playback.now() + Time::millis(1 + chance.below(300));
        while !playback.seek(later) {}
    }

    match chance.below(16) {
        0 => playback.edit(Edit::Replace(Box::new(Scenario { seed: 1_000, ..Scenario::clone(playback.scenario()) }))),
        1 => playback.switch_rules(Vec::from_iter(Bug::find("no-dedup"))),
        _ => return work,
    }
    Work { has_changed_setup: true, ..work }
}

#[test]
fn the_page_its_url_and_the_grader_agree_and_no_explanation_is_lost() {
    let mut words = std::collections::BTreeMap::new();
    for seed in 0..effort::runs(2_000) {
        let chance = &mut Chance::new(seed);
        let file = any_exercise(chance);
        let mut playback = Playback::new(file.clone());
        let at_start = attempt(&playback);
        let work = play_at_random(&mut playback, chance);

        let playing = at_start.follow(playback.scenario()).expect("an exercise").verdict;
        let url = playback.route_to(playback.url_view()).to_string();
        let Place::Scenario(linked) = Route::parse(&url).expect("a URL").place else { panic!("{url}") };
        let reopened = Attempt::of(&linked).expect("an exercise").verdict;
        let graded = Exercise::new(file).expect("a goal").grade(&url);

        let context = format!("seed {seed}\n{}", format(&linked));
        assert_eq!(playing, reopened, "{context}");
        match graded.verdict {
            // Only the grader has the line that differs.
            Verdict::Other(_) => assert_eq!(playing.word(), "other-run", "{context}"),
            verdict => assert_eq!(playing, verdict, "{context}"),
        }
        assert_eq!(graded.written.explanations, work.explanations, "{context}");
        assert!(!(work.has_changed_setup && playing.is_solved()), "{context}");
        *words.entry(playing.word()).or_insert(0) += 1;
    }

    println!("{words:?}");
    assert!(words.len() >= if effort::is_thorough() { 5 } else { 3 }, "{words:?}");
}

#[test]
fn the_link_for_students_has_no_step_of_a_sample_solution() {
    let mut solved = 0;
    let runs = effort::runs(500);
    for seed in 0..runs {
        let chance = &mut Chance::new(seed);
        let task = any_exercise(chance);
        let mut tried = Playback::new(task.clone());
        play_at_random(&mut tried, chance);
        let given = Some(Given { steps: task.steps.len(), digest: None });
        let file = Scenario { given, steps: tried.scenario().steps.clone(), ..task.clone() };
        let exercise = Exercise::new(file.clone()).expect("a goal");
        // Some random goals need no step.
        if exercise.judge_run(&task).is_solved() {
            continue;
        }
        solved += u64::from(exercise.judge_run(&file).is_solved());

        let Shared::Exercise(route) = attempt(&opened(file)).shared(None) else { panic!("seed {seed}") };
        let link = route.to_string();
        let Place::Scenario(linked) = Route::parse(&link).expect("a link").place else { panic!("{link}") };
        assert_eq!(linked.steps, task.steps, "seed {seed}");
        assert!(!exercise.grade(&link).verdict.is_solved(), "seed {seed}");
    }
    println!("{solved} of {runs} samples solve their exercise");
    assert!(solved > 0 || !effort::is_thorough());
}
