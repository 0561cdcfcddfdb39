//! Following a message as its card offers it, without a browser.

use raft_core::Time;
use raft_sim_scenario::{Action, Select, parse};

use super::*;
use crate::state::playback::Edit;
use crate::state::selection::reveal::Reveal;

const ELECTION: &str = "raft 1\nservers 3\nset latency 10ms\nat 0ms timeout S1\n";

/// Returns a run with the open card of its first RequestVote.
fn opened(more_steps: &str, plays: bool) -> Playback {
    let mut playback = Playback::new(parse(&[ELECTION, more_steps].concat()).expect("a scenario").scenario);
    playback.seek(Time::millis(4));
    if plays {
        playback.play();
    }
    playback.open_card(playback.world().flights()[0].id);
    playback.find_leg();
    playback
}

fn card(playback: &mut Playback) -> FollowedCard {
    playback.find_leg();
    FollowedCard::of(playback, EmbedOptions::WHOLE, Checks::Shown).expect("an open card")
}

fn follow(playback: &mut Playback, frame_micros: u64) {
    playback.follow(true);
    assert!((0..1_000).any(|_| !playback.tick(frame_micros, || true)), "the run pauses");
}

fn act(playback: &mut Playback, action: fn(Select) -> Action) {
    let select = playback.followed_message().and_then(|id| playback.world().select(id)).expect("a message in flight");
    playback.apply(Edit::Act(vec![action(select)])).expect("a possible action");
}

fn position(playback: &Playback) -> (u64, Time) {
    (playback.world().events(), playback.now())
}

#[test]
fn following_ends_at_the_same_event_at_any_frame_rate_and_changes_no_step() {
    let mut jumped = opened("", false);
    jumped.follow(false);
    jumped.follow(false);
    assert!(card(&mut jumped).facts.verdict.contains("S1 is the leader"));
    for frame_micros in [4_000, 16_667, 100_000] {
        let mut playback = opened("", false);
        let version = playback.version();
        follow(&mut playback, frame_micros);
        follow(&mut playback, frame_micros);
        assert_eq!(position(&playback), position(&jumped));
        assert_eq!(playback.world().digest(), jumped.world().digest());
        assert_eq!(playback.version(), version);
    }
}

#[test]
fn back_retraces_each_card_and_its_moment() {
    let mut playback = opened("", false);
    let mut seen = Vec::new();
    for _ in 0..2 {
        seen.push((card(&mut playback), position(&playback)));
        playback.follow(false);
    }
    seen.push((card(&mut playback), position(&playback)));
    playback.seek(Time::millis(25));
    assert_eq!(&*card(&mut playback).facts.condition, "Earlier, at 20.0 ms:");
    while let Some(earlier) = seen.pop() {
        playback.follow_back();
        assert_eq!((card(&mut playback), position(&playback)), earlier);
    }
    assert_eq!(card(&mut playback).back, None);
}

#[test]
fn a_rewind_before_the_reply_shows_its_request_again() {
    let mut playback = opened("", false);
    let request = card(&mut playback);
    playback.follow(false);
    playback.follow(false);
    playback.seek(Time::millis(4));
    assert_eq!(card(&mut playback), request);
}

#[test]
fn closing_resumes_only_a_run_that_the_click_paused() {
    for (was_playing, pauses_by_hand, resumes) in [(true, false, true), (false, false, false), (true, true, false)] {
        let mut playback = opened("", was_playing);
        assert!(!playback.is_playing());
        follow(&mut playback, 16_667);
        if pauses_by_hand {
            playback.play();
            playback.pause();
        }
        playback.close_card();
        assert_eq!(playback.is_playing(), resumes);
    }
}

#[test]
fn the_card_follows_the_actions_on_its_message() {
    let mut playback = opened("", false);
    act(&mut playback, Action::Hold);
    assert_eq!(card(&mut playback).onward, Some(Onward::PlayOn));
    act(&mut playback, Action::Release);
    assert!(matches!(card(&mut playback).onward, Some(Onward::Follow(_))));
    act(&mut playback, Action::Deliver);
    let delivered = card(&mut playback);
    assert!(delivered.moves.is_empty() && !delivered.facts.checks.is_empty());
}

#[test]
fn a_stop_of_the_scenario_or_a_seek_interrupts_following() {
    let mut playback = opened("at 7ms stop Look.", false);
    follow(&mut playback, 100_000);
    assert_eq!((playback.now(), playback.halt().is_some()), (Time::millis(7), true));
    follow(&mut playback, 100_000);
    assert_eq!(playback.now(), Time::millis(10));
    playback.follow(true);
    playback.seek(Time::millis(90));
    assert!(!playback.is_playing());
}

#[test]
fn an_exam_has_only_fields_and_an_embed_without_controls_gains_none() {
    let mut playback = opened("", false);
    playback.follow(false);
    let with = |option: &str, value: &str| {
        let options = EmbedOptions::read(|name| (name == option).then(|| value.to_owned()));
        FollowedCard::of(&playback, options, Reveal::of(&playback, None, options.exam).checks).expect("an open card")
    };
    let exam = with("exam", "1");
    assert!(!exam.facts.fields.is_empty() && exam.facts.checks.is_empty() && exam.facts.verdict.is_empty());
    let bare = with("controls", "0");
    assert_eq!((exam.onward, bare.onward, bare.back), (None, None, None));
}
