//! The path of the actions, and the truth of the sentences.

use raft_core::{RoleName, Time};
use raft_sim_engine::world::kv_store::{Operation, caption};

use super::*;
use crate::state::run::first_run;
use crate::state::scenarios;

fn write(value: u64) -> Action {
    let operation = Operation::Set { key: "x".into(), value: value.to_string().as_str().into() };
    Action::Request { operation, to: None, by: None }
}

/// Carries out an action, as the page does.
fn carry_out(playback: &mut Playback, tried: &mut Tried, tour_action: TourAction, value: u64) {
    tried.write |= tour_action == TourAction::Write;
    tried.crash |= tour_action == TourAction::CrashLeader;
    tried.wall |= tour_action == TourAction::Wall;
    let action = match tour_action {
        TourAction::Write => write(value),
        TourAction::CrashLeader => Action::Crash(Who::Leader),
        TourAction::Restart(id) => Action::Restart(Who::Server(id)),
        TourAction::Wall => wall(playback.world()),
        TourAction::Heal => Action::Heal(raft_sim_scenario::Heal::All),
        TourAction::Course | TourAction::Share => return,
    };
    playback.act(action).expect("a deed that is due is possible");
}

/// Checks the claims of a sentence against the world, by its words.
#[track_caller]
fn check_truth(says: &str, world: &World) {
    let words: Vec<&str> = says.split(' ').map(|word| word.trim_end_matches(['.', ',', '?', ':'])).collect();
    assert!(words.len() <= 15, "{says}");
    let named = |word: &&str| world.servers().iter().find(|server| server.id.to_string() == *word);
    let servers: Vec<&Server> = words.iter().filter_map(named).collect();
    let write = words.iter().find(|word| word.starts_with("x=")).copied().unwrap_or_default();
    let is_committed = world.servers().iter().any(|server| {
        server.log().iter().take(server.commit().0 as usize).any(|entry| caption(&entry.payload) == write)
    });
    let waits = world.clients().iter().any(|client| client.waits_for().is_some());
    let role = |server: &Server| server.view().map(|view| view.role);
    let named_down = || servers[..servers.len() - 1].iter().map(|server| server.id);
    let claims: [(&str, &dyn Fn() -> bool); 12] = [
        (" is committed", &|| is_committed),
        ("“saved”", &|| is_committed && !waits),
        ("still has", &|| is_committed && servers[servers.len() - 1].leads()),
        (" waits ", &|| waits),
        ("must store", &|| waits && servers[0].leads()),
        ("has crashed", &|| role(servers[0]).is_none()),
        (" down, but", &|| world.servers().iter().filter(|it| !it.is_up()).map(|it| it.id).eq(named_down())),
        ("asks for votes", &|| servers.iter().any(|server| role(server) == Some(RoleName::Candidate))),
        ("o server leads", &|| world.leader().is_none()),
        (" leads:", &|| servers[0].leads()),
        ("is elected", &|| servers[0].leads()),
        ("both lead", &|| servers[0].leads() && servers[1].leads() && servers[0].term() < servers[1].term()),
    ];
    for (claim, holds) in claims {
        assert!(!says.contains(claim) || holds(), "at {}: {says}", world.now());
    }
}

#[test]
fn the_deeds_are_a_write_a_crash_and_a_wall_whenever_the_reader_presses() {
    for patience in [0, 1, 3, 10, 40] {
        let (mut playback, mut tried) = (Playback::new(first_run::with_value()), Tried::default());
        let (mut tour_actions, mut said, mut waited) = (Vec::new(), String::new(), 0);
        while tour_actions.last() != Some(&TourAction::Course) {
            assert!(playback.now() < Time::seconds(20), "{tour_actions:?}: {said}");
            let Hint { says, tour_action, is_due, .. } = hint(&playback, tried, Pointer::Mouse);
            check_truth(&says, playback.world());
            said.push_str(&says);
            waited = if is_due { waited + 1 } else { 0 };
            if waited > patience {
                carry_out(&mut playback, &mut tried, tour_action, 2);
                tour_actions.push(tour_action);
                waited = 0;
            } else {
                playback.step(1);
            }
        }
        use TourAction::*;
        assert!(matches!(tour_actions[..], [Write, CrashLeader, Restart(_), Wall, Heal, Course]), "{tour_actions:?}");
        for part in [
            "C1 writes x=2",
            "x=2 is committed",
            "“saved”",
            "still has x=2",
            "draw a line",
            "reaches no majority",
            "both lead",
        ] {
            assert!(said.contains(part), "{part} after {patience} events");
        }
    }
}

#[test]
fn each_sentence_is_true_of_its_moment_whatever_the_reader_does() {
    for seed in 0..40u64 {
        let scenario = raft_sim_scenario::Scenario { seed, ..first_run::with_value() };
        let (mut playback, mut tried) = (Playback::new(scenario), Tried::default());
        for n in 1..600u64 {
            let chance = (seed * 1_000 + n).wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 40;
            let who = Who::Server(ServerId(1 + (chance / 100 % 5) as u32));
            let hint = hint(&playback, tried, Pointer::Mouse);
            check_truth(&hint.says, playback.world());
            match chance % 100 {
                0 => _ = playback.act(Action::Crash(who)),
                1 => _ = playback.act(Action::Isolate(who)),
                2 | 3 => _ = playback.act(write(n + 1)),
                4..10 if hint.is_due => carry_out(&mut playback, &mut tried, hint.tour_action, n + 1),
                _ => _ = playback.step(1),
            }
        }
    }
}

#[test]
fn a_leader_that_nobody_hears_is_not_praised() {
    let says = |fault: Option<Action>| {
        let mut playback = Playback::new(scenarios::first());
        playback.seek(Time::seconds(1));
        let leader = playback.world().leader().expect("a leader");
        if let Some(fault) = fault {
            playback.act(fault).expect("an action");
        }
        hint(&playback, Tried::default(), Pointer::Mouse).says.replace(&leader.to_string(), "S*")
    };
    assert_eq!(says(None), "S* leads: every write goes through it.");
    assert_eq!(says(Some(Action::Pause(Who::Leader))), "The leader S* is paused, so it sends no heartbeats.");
    assert_eq!(says(Some(Action::Isolate(Who::Leader))), "S* reaches no majority, so it cannot commit a new write.");
    let rival = says(Some(Action::Timeout(Who::Server(ServerId(1)))));
    assert_eq!(rival, "S1 asks for votes in a new term, while S* still leads.");
}

#[test]
fn after_all_deeds_come_the_course_and_sharing() {
    let mut playback = Playback::new(scenarios::first());
    playback.seek(Time::seconds(1));
    let tried = Tried { crash: true, write: true, wall: true, ..Tried::default() };
    assert_eq!(hint(&playback, tried, Pointer::Mouse).tour_action, TourAction::Course);
    assert_eq!(hint(&playback, Tried { course: true, ..tried }, Pointer::Mouse).tour_action, TourAction::Share);
}

#[test]
fn the_caption_names_all_crashed_servers() {
    let mut playback = Playback::new(first_run::with_value());
    playback.seek(Time::seconds(1));

    let mut crash_leader = || {
        let crashed = playback.world().leader().expect("a leader");
        playback.act(Action::Crash(Who::Leader)).expect("a crash");
        playback.seek(playback.now() + Time::seconds(3));
        (crashed, playback.world().leader().expect("a new leader"), hint(&playback, Tried::default(), Pointer::Mouse))
    };
    let (first, leader, Hint { says, .. }) = crash_leader();
    assert_eq!(*says, format!("{first} is down, but the leader {leader} still has x=1."));
    let (second, leader, Hint { says, .. }) = crash_leader();
    assert_eq!(*says, format!("{first} and {second} are down, but the leader {leader} still has x=1."));
}

#[test]
fn only_a_mouse_is_invited_to_draw_a_wall() {
    let mut playback = Playback::new(first_run::with_value());
    playback.seek(Time::seconds(1));
    let tried = Tried { crash: true, write: true, ..Tried::default() };
    assert!(hint(&playback, tried, Pointer::Mouse).says.contains("draw a line"));
    assert_eq!(hint(&playback, tried, Pointer::Finger).says, "What if the network splits?");
}

const FRAME_MICROS: u64 = 20_000;

/// Plays the tour at the automatic pace for a visitor who presses each button this long after it is enabled. Returns
/// the longest real time for which the button is disabled.
fn longest_wait(hesitation_micros: u64) -> u64 {
    let mut playback = Playback::new(first_run::with_value());
    playback.seek(first_run::opening_time(&first_run::with_value()));
    playback.play();

    let mut tried = Tried::default();
    let (mut enabled_for, mut disabled_for, mut longest) = (0, 0, 0);
    loop {
        let Hint { tour_action, is_due, .. } = hint(&playback, tried, Pointer::Mouse);
        if is_due && tour_action == TourAction::Course {
            return longest;
        }

        enabled_for = if is_due { enabled_for + FRAME_MICROS } else { 0 };
        disabled_for = if is_due { 0 } else { disabled_for + FRAME_MICROS };
        longest = longest.max(disabled_for);
        assert!(longest < 120_000_000, "the tour is stuck before {tour_action:?}");

        if enabled_for > hesitation_micros {
            carry_out(&mut playback, &mut tried, tour_action, 2);
            playback.play();
            enabled_for = 0;
        }
        playback.tick(FRAME_MICROS, || true);
    }
}

#[test]
fn for_48_of_50_click_times_no_step_of_the_tour_takes_more_than_ten_seconds() {
    let mut waits: Vec<u64> = (0..50).map(|visitor| longest_wait(500_000 + visitor * 140_000)).collect();
    waits.sort_unstable();
    assert!(waits[47] <= 10_000_000, "{waits:?} µs");
}
