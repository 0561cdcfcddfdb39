//! The texts that a playback shows after each kind of change.

use raft_core::Time;
use raft_library::counterexamples::known_runs;
use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_engine::world::event_log::What;
use raft_sim_engine::world::run::Run;
use raft_sim_explain::storyboard::stops_in;
use raft_sim_scenario::{Action, Scenario, Who, format, parse};

use crate::state::playback::{Edit, Playback, Travel};
use crate::state::scenarios::{self, BROKEN};

fn read(text: &str) -> Scenario {
    parse(text).expect(text).scenario
}

fn story(name: &str) -> Scenario {
    read(scenarios::find(name).expect(name).text)
}

fn opened_at(scenario: Scenario, millis: u64) -> Playback {
    let mut playback = Playback::new(scenario);
    while !playback.seek(Time::millis(millis)) {}
    playback
}

/// Returns the playback that a reload or a link opens.
fn reopened(playback: &Playback) -> Playback {
    let scenario = read(&format(playback.scenario()));
    assert_eq!(scenario, **playback.scenario());
    opened_at(scenario, playback.now().0 / 1_000)
}

/// Returns the captions, questions, marks and expectations in the records of the first second.
fn said(playback: &mut Playback) -> Vec<String> {
    while !playback.seek(Time::seconds(1)) {}
    let words = playback.records().iter().filter_map(|record| match &record.what {
        What::Says(text) | What::Stops(text) | What::Marks(text) => Some(text.to_string()),
        What::Holds(condition) => Some(condition.to_string()),
        What::Poses(quiz) => Some(quiz.question.clone()),
        What::Fails(failure) if failure.what.starts_with("expected") => Some(failure.what.clone()),
        _ => None,
    });
    words.collect()
}

#[test]
fn the_texts_of_each_broken_story_leave_with_its_bug_and_return_after_a_reload() {
    for shipped in BROKEN {
        let original = read(shipped.text);
        if original.bugs.is_empty() {
            continue;
        }

        let mut playback = Playback::new(original.clone());
        playback.switch_rules(Vec::new());
        assert!(stops_in(playback.scenario()).is_empty(), "{}", shipped.name);
        let is_check = |action: &Action| matches!(action, Action::Expect { .. } | Action::Mark(_));
        assert!(!playback.scenario().actions().any(is_check), "{}", shipped.name);

        // Multi-Paxos loses the actions that only its bug allows.
        let keeps_actions = playback.scenario().actions().count() == original.actions().count();
        if keeps_actions {
            let mut playback = reopened(&playback);
            playback.switch_rules(original.bugs.clone());
            assert_eq!(*playback.shared_scenario(), original, "{}", shipped.name);
        }
    }
}

#[test]
fn each_change_of_the_setup_hides_the_texts_of_the_library_until_undo() {
    let changes: [fn(&mut Playback); 6] = [
        |playback| playback.switch_rules(Vec::new()),
        |playback| playback.edit_rules(read("raft 1\nrule may-vote-for = false").rules),
        |playback| playback.edit(Edit::Replace(Box::new(Scenario { seed: 7, ..Scenario::clone(playback.scenario()) }))),
        |playback| {
            playback.edit(Edit::Replace(Box::new(read(&format(playback.scenario()).replace("servers 3", "servers 5")))))
        },
        |playback| {
            playback.edit(Edit::Replace(Box::new(read(&format(playback.scenario()).replace("5s..6s", "4s..6s")))))
        },
        |playback| {
            playback.edit(Edit::Title("Mine".into()));
            *playback = reopened(playback);
            playback.switch_rules(Vec::new());
        },
    ];
    for change in changes {
        let mut playback = Playback::new(story("double-vote"));
        let original = said(&mut playback);
        assert!(original.iter().any(|text| text.starts_with("S2 votes again")), "{original:?}");

        change(&mut playback);
        assert_eq!(said(&mut playback), [""; 0]);
        assert_eq!(said(&mut reopened(&playback)), [""; 0]);

        playback.edit(Edit::Travel(Travel::Undo));
        assert_eq!(said(&mut playback), original);
    }
}

#[test]
fn the_texts_of_a_search_leave_with_the_rule_that_it_blames() {
    let rules = read("raft 1\nrule may-vote-for = true").rules;
    let found = known_runs(&rules).finish().expect("a counterexample").supplied_from(0);
    let mut playback = Playback::new(read(&format(&found)));
    let original = said(&mut playback);
    assert!(original.iter().any(|text| text.contains("violated")), "{original:?}");

    playback.edit_rules(Vec::new());
    assert_eq!(said(&mut playback), [""; 0]);
    let mut playback = reopened(&playback);
    playback.edit_rules(rules);
    assert_eq!(said(&mut playback), original);
}

#[test]
fn the_texts_of_the_library_are_not_about_the_users_program() {
    let original = story("leader-crash");
    let mut playback = Playback::new(original.clone());
    playback.edit(Edit::UseProgram);
    assert!(playback.has_live_program() && stops_in(playback.scenario()).is_empty());
    // Its link opens on the built-in Raft.
    assert_eq!(*Playback::new(read(&format(&playback.shared_scenario()))).shared_scenario(), original);

    playback.edit(Edit::Travel(Travel::Undo));
    assert_eq!(*playback.shared_scenario(), original);
}

#[test]
fn each_story_of_the_library_opens_with_its_list_and_is_shared_without_it() {
    for shipped in scenarios::SHIPPED.iter().chain(BROKEN) {
        let original = read(shipped.text);
        let playback = Playback::new(original.clone());
        assert_eq!(playback.labels().supplied, original.fingerprints(0), "{}", shipped.name);
        assert_eq!(*playback.shared_scenario(), original, "{}", shipped.name);
    }
}

#[test]
fn the_texts_of_the_user_stay() {
    let own = read("raft 1\ntitle Mine\nservers 3\nat 0ms timeout S1\nnote One.\nat 200ms stop Two.\nexpect leader\n");
    let mut playback = Playback::new(own.clone());
    let bugs = Vec::from_iter(Bug::find("double-vote"));
    playback.switch_rules(bugs.clone());
    assert_eq!(**playback.scenario(), Scenario { bugs, ..own });
    assert_eq!(said(&mut playback), ["One.", "Two.", "leader"]);
}

#[test]
fn a_stop_of_the_user_in_a_story_of_the_library_stays_and_hides_nothing() {
    // The stop at 5 ms shortens the next step's `after 10ms`.
    for adds_stop_first in [true, false] {
        let mut playback = Playback::new(story("double-vote"));
        let of_library = said(&mut playback);
        let bugs = playback.scenario().bugs.clone();

        if !adds_stop_first {
            playback.switch_rules(Vec::new());
        }
        playback.seek(Time::millis(5));
        playback.edit(Edit::AddStop("Mine.".into()));
        playback.switch_rules(Vec::new());
        assert_eq!(said(&mut playback), ["Mine."]);

        let mut playback = reopened(&playback);
        playback.switch_rules(bugs);
        let (own, others): (Vec<_>, Vec<_>) = said(&mut playback).into_iter().partition(|text| text == "Mine.");
        assert_eq!((own.len(), others), (1, of_library));
    }
}

#[test]
fn an_action_hides_only_the_texts_about_the_future_that_it_replaces() {
    let text = "raft 1\nservers 3\nat 0ms timeout S1\nat 100ms crash S1\nnote The leader is down.\n\
                ask \"Who is next?\" (S2) S3\nexpect leader within 800ms\nat 900ms restart S1\nnote It is back.\n";
    let mut playback = opened_at(read(text).supplied_from(0), 120);
    let crash = Action::Crash(Who::Server(raft_core::ServerId(2)));
    playback.act(crash).expect("S2 is up");

    let (replayed, _) = Run::played(Scenario::clone(playback.scenario()), usize::MAX);
    assert_eq!((playback.now(), playback.world().digest()), (Time::millis(120), replayed.world().digest()));
    assert_eq!(said(&mut playback), ["The leader is down."]);

    assert!(playback.apply(Edit::TakeBranch(0)).is_ok());
    assert_eq!(said(&mut playback).last().map(String::as_str), Some("It is back."));
    assert!(!playback.scenario().actions().any(Action::is_hidden));
}
