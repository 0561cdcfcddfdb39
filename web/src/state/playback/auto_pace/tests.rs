//! The automatic pace, as a reader sees it frame by frame.

use std::collections::BTreeMap;

use raft_sim_engine::timeline::Timeline;
use raft_sim_scenario::{Action, parse};

use super::*;
use crate::state::playback::Playback;
use crate::state::run::first_run;
use crate::state::scenarios;

#[test]
fn a_message_with_news_flies_for_about_a_second_and_a_wait_is_short() {
    for frame in [8_333, 16_667, 50_000] {
        let mut playback = Playback::new(scenarios::first());
        playback.play();
        let (mut flights, mut real) = (BTreeMap::new(), 0);
        while playback.now() < Time::millis(500) {
            let before = playback.now();
            playback.tick(frame, || true);
            real += frame;
            assert!(playback.now().since(before) <= Time(frame / 4 + 1), "a frame of {frame} µs jumps");
            news(playback.world()).for_each(|flight| *flights.entry(flight.id).or_insert(0) += frame);
        }
        assert!(flights.len() > 12, "an election and the first entry: {flights:?}");
        assert!(flights.values().all(|real| *real > 700_000), "frames of {frame} µs: {flights:?}");
        assert!(real < 15_000_000, "{real}");
    }
}

const FRAME: u64 = 50_000;

/// The captions of a scenario with their real times, and the longest real time of only heartbeats.
struct Watched {
    captions: Vec<(String, u64)>,
    longest_idle: u64,
    playback: Playback,
}

/// Plays a scenario to its last step at the automatic pace. The reader goes on at each halt.
fn watch(scenario: Scenario) -> Watched {
    let mut playback = Playback::new(scenario);
    playback.pace = None;
    let (mut captions, mut idle, mut longest_idle) = (Vec::<(String, u64)>::new(), 0, 0);
    loop {
        let caption = playback.caption().text.to_string();
        if captions.last().is_none_or(|(last, _)| *last != caption) {
            captions.push((caption, 0));
            idle = 0;
        }
        if playback.run().is_over() {
            return Watched { captions, longest_idle, playback };
        }
        while !playback.is_playing() {
            playback.play();
        }
        let steps = playback.run().steps_done();
        playback.tick(FRAME, || true);
        captions.last_mut().expect("a caption").1 += FRAME;
        let world = playback.world();
        let is_reading = playback.reading.as_ref().is_some_and(|reading| reading.left > 0);
        let is_busy = news(world).next().is_some() || has_load(world) || steps != playback.run().steps_done();
        idle = if is_reading || is_busy { 0 } else { idle + FRAME };
        longest_idle = longest_idle.max(idle);
    }
}

#[test]
fn each_shipped_scenario_shows_every_note_and_no_caption_for_less_than_a_second_and_a_half() {
    let mut faults = Vec::new();
    use scenarios::{BROKEN, EXERCISES, FIXES, RULES, SHIPPED};
    for shipped in [SHIPPED, BROKEN, EXERCISES, FIXES, RULES].into_iter().flatten() {
        let (name, scenario) = (shipped.name, parse(shipped.text).expect("a valid scenario").scenario);
        let Watched { captions, playback, .. } = watch(scenario.clone());
        // The last caption stays.
        let short = captions.iter().rev().skip(1).filter(|(_, real)| *real < 1_500_000);
        faults.extend(short.map(|(caption, real)| format!("{name}: {real} µs for: {caption}")));
        for action in scenario.actions() {
            if matches!(action, Action::Note(note) if !captions.iter().any(|(caption, _)| caption.contains(note))) {
                faults.push(format!("{name}: never shown: {action:?}"));
            }
        }
        let mut plain = Timeline::new(scenario);
        plain.seek_event(playback.world().events());
        plain.approach(playback.now(), usize::from(plain.now() < playback.now()));
        assert_eq!(plain.run().world().digest(), playback.world().digest(), "{name}");
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
}

#[test]
fn a_long_wait_for_a_step_takes_at_most_three_seconds() {
    for wait in ["300ms", "2s", "30s"] {
        let text = format!("raft 1\nservers 3\nat 0ms timeout S1\nafter {wait} crash S2");
        let idle = watch(parse(&text).expect("a valid scenario").scenario).longest_idle;
        assert!((1..=3_000_000).contains(&idle), "{wait}: {idle} µs");
    }
}

#[test]
fn a_light_load_plays_at_a_constant_speed() {
    let mut playback = Playback::new(
        parse("raft 1\nset load 50/s\nat 0ms timeout S1\nat 4s crash S2").expect("a valid scenario").scenario,
    );
    playback.seek(Time::seconds(1));
    playback.play();
    for _ in 0..60 {
        let before = playback.now();
        playback.tick(FRAME, || true);
        assert!(playback.now().since(before).0.abs_diff(40_000) <= 1, "at {before}");
    }
}

#[test]
fn the_first_write_of_the_home_page_goes_straight_to_the_leader_and_is_sent_once() {
    let mut playback = Playback::new(first_run::with_value());
    playback.seek(Time::millis(500));
    let write = parse("raft 1\nat 0ms write x=2").expect("a valid scenario").scenario.steps[0].actions[0].clone();
    playback.act(write).expect("a possible write");
    playback.play();
    let (mut sent, mut real) = (BTreeMap::new(), 0);
    while playback.world().clients()[0].waits_for().is_some() {
        sent.extend(playback.world().flights().iter().map(|flight| (flight.id, flight.kind())));
        playback.tick(FRAME, || true);
        real += FRAME;
    }
    let count = |kind| sent.values().filter(|it| **it == kind).count();
    assert_eq!((count(MessageKind::Request), count(MessageKind::Append)), (1, 4));
    assert!(real <= 5_000_000, "{real} µs");
}

#[test]
fn a_wait_for_a_crashed_server_takes_little_longer_than_reading_its_caption() {
    let text = "raft 1\nservers 5\nat 0ms timeout S1\nat 100ms crash S1\nat 1s write x=1\nat 1600ms mark end\n";
    let Watched { captions, .. } = watch(parse(text).expect("a scenario").scenario);
    let (_, real) = captions.iter().find(|(text, _)| text.starts_with("C1 asks S1, which is down.")).expect("a wait");
    assert!(*real < 2_500_000, "{real} µs");
}

#[test]
fn the_elections_after_a_split_vote_pass_under_one_caption_and_the_run_stays_the_same() {
    let text = "raft 1\nservers 3\nset election-timeout 150ms..160ms\nat 0ms timeout S1\ntimeout S2\ntimeout S3";
    let scenario = parse(text).expect("a valid scenario").scenario;
    let mut playback = Playback::new(scenario.clone());
    playback.play();
    let mut captions = Vec::new();
    while playback.world().leader().is_none() {
        captions.push(playback.caption().text);
        playback.tick(FRAME, || true);
        assert!(playback.is_playing());
    }

    let shared = "Split vote in term 1: elections repeat until a candidate wins.";
    let shown_micros = captions.iter().rev().take_while(|caption| **caption == shared).count() as u64 * FRAME;
    assert!((1_600_000..2_500_000).contains(&shown_micros), "{shown_micros} µs");
    assert!(playback.world().leading().expect("a leader").term().0 > 2, "several elections fail");

    let mut plain = Timeline::new(scenario);
    plain.seek_event(playback.world().events());
    assert_eq!(plain.run().world().digest(), playback.world().digest());

    playback.pause();
    playback.step(-1);
    assert_ne!(playback.caption().text, shared);
}
