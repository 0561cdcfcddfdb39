//! Each move must end where it ends in a run whose answers are all known in advance.

use raft_core::{RoleName, ServerId, Term};
use raft_sim_engine::timeline::go_to::{Goal, Stop};
use raft_sim_scenario::{Action, Scenario, Who, parse, parse_condition};
use raft_sim_suite::run::{Until, play_on};
use raft_sim_suite::{Answer, Effect, Input, InputContext, Programs, Reply, Report};

use super::*;
use crate::state::playback::tests::stand_in::{answered, settle};
use crate::state::playback::{BranchEdit, Edit, InVain, SearchEnd, Travel};
use crate::state::run::open_run::OpenRun;

const OWN_STORY: &str = "raft 1\ntitle Mine\nservers 3\nwhen leader\nnote We have a leader.\n";

fn scenario(text: &str) -> Scenario {
    parse(text).expect("a scenario").scenario
}

fn library_story() -> Scenario {
    scenario(raft_library::scenarios::find("first-election").expect("a story").text)
}

/// Opens a run on the user's program, which has given some answers.
fn with_answers(story: &Scenario, answered: Scenario) -> Playback {
    let mut playback = Playback::open(OpenRun::new(story.clone()).on(Servers::Program));
    playback.edit(Edit::NewProgram(answered.programs));
    playback
}

/// Opens a run as the page does, with the first answers of a live program.
fn live(story: &Scenario) -> Playback {
    let mut playback = Playback::open(OpenRun::new(story.clone()).on(Servers::Program));
    settle(&mut playback);
    playback
}

fn seek(playback: &mut Playback, millis: u64) {
    playback.seek(Time::millis(millis));
    settle(playback);
}

/// Returns a run in which the user has just crashed the leader, so that the program has answered nothing after it.
fn after_crash(story: &Scenario) -> Playback {
    let mut playback = live(story);
    seek(&mut playback, 2_000);
    playback.act(Action::Crash(Who::Leader)).expect("a server leads");
    playback
}

fn search_condition(playback: &mut Playback, condition: &str) {
    let (predicate, _) = parse_condition(condition, playback.scenario()).expect("a condition");
    playback.start_search(Goal::Holds(predicate), Time::seconds(20), InVain::Stay);
}

fn search_next(playback: &mut Playback, stop: Stop) {
    playback.start_search(Goal::Next(stop), Time::seconds(20), InVain::Return);
}

type Move = fn(&mut Playback);

const MOVES: [(&str, Move); 9] = [
    ("next election", |playback| search_next(playback, Stop::Election)),
    ("next message", |playback| search_next(playback, Stop::Message)),
    ("condition", |playback| search_condition(playback, "leader")),
    ("condition in vain", |playback| search_condition(playback, "not safe")),
    ("typed time", |playback| _ = playback.seek(Time::seconds(25))),
    ("steps", |playback| _ = playback.step(40)),
    ("next change", Playback::next_change),
    ("next listed event", Playback::next_listed_event),
    ("clicker", Playback::go_to_next_turning_point),
];

#[test]
fn each_move_waits_for_the_program() {
    for story in [library_story(), scenario(OWN_STORY)] {
        for (name, go) in MOVES {
            let mut waiting = after_crash(&story);
            let mut complete = Playback::new(answered(waiting.scenario(), Time::seconds(70)));
            complete.jump_to_moment(waiting.cursor());

            for round in 0..3 {
                go(&mut waiting);
                go(&mut complete);
                let what = format!("{name} in {}, round {round}", story.title);
                assert_eq!(settle(&mut waiting), settle(&mut complete), "{what}");
                assert_eq!(waiting.cursor(), complete.cursor(), "{what}");
                assert_eq!(waiting.records().last(), complete.records().last(), "{what}");
                assert_eq!(waiting.is_playing(), complete.is_playing(), "{what}");
                assert_eq!(waiting.end(), complete.end(), "{what}");
            }
        }
    }
}

/// An earlier version of the user's program, which never begins an election.
struct Idle;

impl Programs for Idle {
    fn step(&mut self, _: ServerId, _: &Input, _: InputContext) -> Reply {
        let report = Report { role: Some(RoleName::Follower), term: Some(Term(0)), ..Report::default() };
        let timer = Effect::SetTimer { timer: "timer".into(), after: Time::millis(150)..Time::millis(300) };
        Ok(Answer { effects: vec![timer], report, ..Answer::default() })
    }

    fn stop(&mut self, _: ServerId) {}
}

#[test]
fn a_branch_and_undo_show_the_present_program() {
    let ways_back: [Move; 2] = [
        |playback| assert!(playback.apply(Edit::TakeBranch(0)).is_ok()),
        |playback| playback.edit(Edit::Travel(Travel::Undo)),
    ];
    let story = scenario("raft 1\nservers 3\n");

    for go_back in ways_back {
        let mut playback = with_answers(&story, play_on(&story, &mut Until(LOOKAHEAD), &mut Idle).scenario);
        playback.seek(Time::millis(100));
        playback.edit(Edit::Branch(BranchEdit::Copy));

        playback.edit(Edit::Replace(Box::new(Scenario { seed: story.seed + 1, ..story.clone() })));
        playback.edit(Edit::NewProgram(answered(playback.scenario(), LOOKAHEAD).programs));
        go_back(&mut playback);
        seek(&mut playback, 1_000);

        let mut expected = live(&story);
        seek(&mut expected, 1_000);
        assert!(playback.world().leader().is_some());
        assert_eq!(playback.world().digest(), expected.world().digest());
    }
}

#[test]
fn the_election_after_a_crash_is_found() {
    let mut playback = after_crash(&scenario(OWN_STORY));
    search_next(&mut playback, Stop::Election);

    assert_eq!(settle(&mut playback), Some(SearchEnd::Found));
    assert!(playback.world().leader().is_some() && playback.now() > Time::millis(2_100), "{}", playback.now());
}

#[test]
fn an_action_during_the_wait_happens_with_the_answers() {
    let mut playback = live(&scenario(OWN_STORY));
    seek(&mut playback, 2_000);
    let leader = playback.world().leader().expect("a leader");
    let follower = playback.world().ids().find(|id| *id != leader).expect("a follower");

    playback.act(Action::Crash(Who::Server(leader))).expect("it runs");
    playback.step(100);
    assert!(playback.needs_program());
    playback.cancel_move();
    playback.act(Action::Crash(Who::Server(follower))).expect("it runs");
    assert!(playback.act(Action::Restart(Who::Server(leader))).is_err(), "it would replace the second crash");

    let now = playback.now();
    settle(&mut playback);
    assert_eq!((playback.world().up().count(), playback.now()), (1, now));
}

#[test]
fn a_search_in_vain_leaves_the_run_as_it_was() {
    for mut playback in [Playback::new(scenario(OWN_STORY)), live(&scenario(OWN_STORY))] {
        seek(&mut playback, 2_000);
        let before = (playback.cursor(), playback.end(), playback.history.listed.clone());

        for goal in [Goal::Next(Stop::Crash), Goal::Previous(Stop::Crash)] {
            playback.start_search(goal, Time::seconds(20), InVain::Return);
            assert_eq!(settle(&mut playback), Some(SearchEnd::Nowhere));
            assert_eq!((playback.cursor(), playback.end(), playback.history.listed.clone()), before);
        }

        playback.act(Action::Crash(Who::Leader)).expect("a server leads");
        assert!(playback.branches().is_empty());
    }
}

#[test]
fn a_move_ends_with_the_reason_where_no_answer_can_come() {
    let recording = Playback::new(answered(&scenario(OWN_STORY), LOOKAHEAD));
    let failed = live(&scenario("raft 1\nservers 3\nat 3s expect no leader\n"));

    for mut playback in [recording, failed] {
        search_next(&mut playback, Stop::Crash);
        assert!(matches!(settle(&mut playback), Some(SearchEnd::Unanswered(at)) if at >= Time::seconds(3)));

        seek(&mut playback, 30_000);
        let is_failure = match playback.halt() {
            Some(Halt::Program(reason)) => matches!(reason, ProgramHalt::Failed(_)),
            other => panic!("{other:?}"),
        };
        assert_eq!(is_failure, playback.has_live_program());
        assert!(playback.end() < Time::seconds(6), "{}", playback.end());
    }
}

#[test]
fn a_prediction_waits_for_the_program_and_keeps_its_question() {
    let story = scenario("raft 1\nservers 3\nat 10ms ask \"Will there be a leader?\" = leader\nat 3s stop Done.\n");
    // The program has answered only up to the question.
    let mut playback = with_answers(&story, answered(&scenario("raft 1\nservers 3\n"), Time::millis(20)));
    playback.step(100);

    playback.answer(0);
    assert!(playback.needs_program());
    settle(&mut playback);
    while playback.tick(100_000, || true) {}

    let Some(Halt::Asked(asked)) = playback.halt() else { panic!("the question returns") };
    assert!(asked.prediction.is_some_and(|outcome| outcome.yes) && playback.world().leader().is_some());
}

#[test]
fn the_timeline_is_whole_again_after_undo() {
    let mut playback = live(&scenario(OWN_STORY));
    seek(&mut playback, 12_000);
    seek(&mut playback, 2_000);
    playback.act(Action::Crash(Who::Leader)).expect("a server leads");
    seek(&mut playback, 3_000);

    playback.edit(Edit::Travel(Travel::Undo));
    settle(&mut playback);
    assert_eq!((playback.now(), playback.end()), (Time::seconds(2), Time::seconds(12)));
    assert!(playback.timeline().glance(Time::seconds(11), usize::MAX).is_some(), "the preview of a later time");
}

#[test]
fn an_export_gets_the_answers_up_to_its_end() {
    let mut playback = after_crash(&scenario(OWN_STORY));
    let moment = playback.cursor();

    for _ in 0..10 {
        if playback.asks_program_until(Time::seconds(30), usize::MAX) {
            settle(&mut playback);
        }
    }
    assert_eq!(playback.cursor(), moment);
    assert!(playback.timeline().glance(Time::seconds(30), usize::MAX).is_some());
}

#[test]
fn a_pause_before_the_first_answers_keeps_the_moment_at_which_a_run_opens() {
    let mut playback = Playback::open(OpenRun::new(scenario(OWN_STORY)).on(Servers::Program));
    playback.seek(Time::seconds(12));
    playback.cancel_move();
    assert_eq!((playback.goal_or_now(), playback.time_to_ask_for()), (Time::seconds(12), Time::seconds(17)));

    settle(&mut playback);
    assert_eq!(playback.now(), Time::seconds(12));
}

#[test]
fn the_built_in_raft_stands_in_only_while_a_rule_is_off() {
    let mut playback = live(&scenario(OWN_STORY));
    seek(&mut playback, 2_000);
    let digest = playback.world().digest();

    playback.switch_rules(Vec::from_iter(raft_sim_engine::world::broken_rules::Bug::find("double-vote")));
    let mut built_in = Playback::new(scenario(&OWN_STORY.replace("servers 3", "servers 3\nbug double-vote")));
    seek(&mut built_in, 2_000);
    assert_eq!((playback.has_live_program(), playback.world().digest()), (false, built_in.world().digest()));

    playback.switch_rules(Vec::new());
    settle(&mut playback);
    assert_eq!((playback.has_live_program(), playback.world().digest()), (true, digest));
}

#[test]
fn an_edited_recording_plays_on_the_built_in_raft_until_undo() {
    let mut playback = Playback::new(answered(&scenario(OWN_STORY), LOOKAHEAD));
    seek(&mut playback, 2_000);
    let digest = playback.world().digest();

    playback.edit(Edit::Title("Other words".into()));
    assert_eq!(playback.world().digest(), digest);
    playback.edit(Edit::Type(Box::new(Scenario { seed: 9, ..scenario(OWN_STORY) })));
    assert!(!playback.scenario().programs.are_needed() && playback.now() == Time::seconds(2));

    playback.edit(Edit::Travel(Travel::Undo));
    assert_eq!((playback.servers(), playback.world().digest()), (Servers::Recording, digest));
}

#[test]
fn a_typed_expectation_that_fails_ends_the_run_as_it_does_after_a_reload() {
    let failing = scenario(&format!("{OWN_STORY}at 1s expect no leader\n"));
    let mut reloaded = live(&failing);
    seek(&mut reloaded, 3_000);

    let mut edited = live(&scenario(OWN_STORY));
    seek(&mut edited, 3_000);
    edited.edit(Edit::Type(Box::new(failing)));
    settle(&mut edited);

    assert!(matches!(edited.halt(), Some(Halt::Program(ProgramHalt::Failed(_)))), "{:?}", edited.halt());
    assert_eq!(edited.cursor(), reloaded.cursor());
}
