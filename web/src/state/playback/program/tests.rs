//! Each move must end where it ends in a run whose answers are all known in advance.

use std::collections::BTreeMap;

use raft_core::{RoleName, ServerId, Term};
use raft_sim_engine::timeline::go_to::{Goal, Stop};
use raft_sim_scenario::{Action, Who, parse, parse_condition};
use raft_sim_suite::run::{Until, play_on};
use raft_sim_suite::{Answer, Effect, Input, InputContext, Programs, Reply, Report};

use super::*;
use crate::program::{Setting, for_program};
use crate::state::playback::undo::{self, Checkpoint, Travel};
use crate::state::playback::{InVain, SearchEnd};

/// A user's program that has only Raft's election. Its messages are texts such as `ask 3`.
#[derive(Default)]
struct Election(BTreeMap<ServerId, Voter>);

#[derive(Default)]
struct Voter {
    peers: Vec<ServerId>,
    term: u64,
    has_voted: bool,
    /// The votes for this server in its term.
    votes: usize,
}

impl Voter {
    fn leads(&self) -> bool {
        2 * self.votes > self.peers.len() + 1
    }

    fn send(&self, to: ServerId, kind: &str) -> Effect {
        Effect::Send { to, kind: None, body: format!("{kind} {}", self.term).into() }
    }

    /// Sends a message to all peers, and restarts the timer.
    fn broadcast(&self, kind: &str) -> Vec<Effect> {
        self.peers.iter().map(|peer| self.send(*peer, kind)).chain([self.timer()]).collect()
    }

    fn timer(&self) -> Effect {
        let millis = if self.leads() { 90..100 } else { 150..300 };
        Effect::SetTimer { timer: "timer".into(), after: Time::millis(millis.start)..Time::millis(millis.end) }
    }

    fn receive(&mut self, from: ServerId, body: &str) -> Vec<Effect> {
        let (kind, term) = body.split_once(' ').expect("a kind and a term");
        let term: u64 = term.parse().expect("a term");
        if term > self.term {
            self.term = term;
            self.has_voted = false;
            self.votes = 0;
        }

        match kind {
            _ if term < self.term => Vec::new(),
            "ask" if !self.has_voted => {
                self.has_voted = true;
                vec![self.send(from, "yes"), self.timer()]
            }
            "yes" => {
                self.votes += 1;
                if self.leads() { self.broadcast("beat") } else { Vec::new() }
            }
            "beat" => vec![self.timer()],
            _ => Vec::new(),
        }
    }
}

impl Programs for Election {
    fn step(&mut self, server: ServerId, input: &Input, _: InputContext) -> Reply {
        let voter = self.0.entry(server).or_default();
        let effects = match input {
            Input::Start(start) => {
                voter.peers = start.voters.iter().copied().filter(|id| *id != server).collect();
                vec![voter.timer()]
            }
            Input::Timer(_) if voter.leads() => voter.broadcast("beat"),
            Input::Timer(_) => {
                voter.term += 1;
                voter.has_voted = true;
                voter.votes = 1;
                voter.broadcast("ask")
            }
            Input::Message { from, body } => voter.receive(*from, body),
            _ => Vec::new(),
        };

        let role = match voter.votes {
            0 => RoleName::Follower,
            _ if voter.leads() => RoleName::Leader,
            _ => RoleName::Candidate,
        };
        let report = Report { role: Some(role), term: Some(Term(voter.term)), ..Report::default() };
        Ok(Answer { effects, report, ..Answer::default() })
    }

    fn stop(&mut self, server: ServerId) {
        self.0.remove(&server);
    }
}

const OWN_STORY: &str = "raft 1\ntitle Mine\nservers 3\nwhen leader\nnote We have a leader.\n";

fn scenario(text: &str) -> Scenario {
    parse(text).expect("a scenario").scenario
}

fn library_story() -> Scenario {
    let story = scenario(raft_library::scenarios::find("first-election").expect("a story").text);
    for_program(&story, Setting { is_played: true, is_recording: false, is_explained: false, is_shipped: true })
}

fn answered(scenario: &Scenario, until: Time) -> Scenario {
    play_on(scenario, &mut Until(until), &mut Election::default()).scenario
}

/// Opens a run as the page does, with the first answers of a live program.
fn live(story: &Scenario) -> Playback {
    let mut playback = Playback::new(answered(story, LOOKAHEAD));
    playback.has_live_program = true;
    playback
}

/// Does the work of the page's frames until nothing waits. Returns the result of a search.
fn settle(playback: &mut Playback) -> Option<SearchEnd> {
    for _ in 0..100 {
        playback.continue_seek();
        let result = playback.continue_search();
        if playback.needs_program() {
            playback.take_answers(answered(playback.scenario(), playback.time_to_ask_for()));
        } else if !playback.has_unfinished_move() {
            return result;
        }
    }
    panic!("the move never ends");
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
    let ways_back: [Move; 2] =
        [|playback| assert!(playback.take_branch(0)), |playback| undo::travel(playback, Travel::Undo, None)];
    let story = scenario("raft 1\nservers 3\n");

    for go_back in ways_back {
        let mut playback = Playback::new(play_on(&story, &mut Until(LOOKAHEAD), &mut Idle).scenario);
        playback.has_live_program = true;
        playback.seek(Time::millis(100));
        playback.copy_to_branch();
        let before = Checkpoint::of(&playback);
        playback.undo.remember(before);

        playback.replace(answered(&Scenario { seed: story.seed + 1, ..story.clone() }, LOOKAHEAD));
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
    playback.cancel_retry();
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
        assert_eq!(is_failure, playback.has_live_program);
        assert!(playback.end() < Time::seconds(6), "{}", playback.end());
    }
}

#[test]
fn a_prediction_waits_for_the_program_and_keeps_its_question() {
    let story = scenario("raft 1\nservers 3\nat 10ms ask \"Will there be a leader?\" = leader\nat 3s stop Done.\n");
    // The program has answered only up to the question.
    let programs = answered(&scenario("raft 1\nservers 3\n"), Time::millis(20)).programs;
    let mut playback = Playback::new(Scenario { programs, ..story });
    playback.has_live_program = true;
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
    let before = Checkpoint::of(&playback);
    playback.act(Action::Crash(Who::Leader)).expect("a server leads");
    playback.undo.remember(before);
    seek(&mut playback, 3_000);

    undo::travel(&mut playback, Travel::Undo, None);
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
