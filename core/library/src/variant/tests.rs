//! No text of a story appears in another run, and nobody else's text is removed.

use raft_sim_engine::share_link::View;
use raft_sim_scenario::{Action, format, parse};

use super::*;
use crate::scenarios::{self, BROKEN, FIXES, SHIPPED, Shipped};

fn remarks(scenario: &Scenario) -> impl Iterator<Item = &Action> {
    scenario.actions().filter(|action| action.is_remark())
}

fn read(text: &str) -> Scenario {
    parse(text).expect("a scenario").scenario
}

fn open(given: &Scenario, seed: Option<u64>, servers: Option<u32>) -> Option<Variant> {
    let view = View { seed, servers, ..View::default() };
    Variant::find(given, &view.apply(given.clone()).expect("the steps name no missing server"))
}

fn leader_crash() -> &'static str {
    scenarios::find("leader-crash").expect("a story").text
}

#[test]
fn no_story_keeps_a_caption_with_three_other_seeds() {
    for Shipped { name, text } in SHIPPED.iter().chain(BROKEN).chain(FIXES) {
        // A share link contains the formatted text.
        let story = read(&format(&read(text)));
        assert!(open(&story, Some(story.seed), None).is_none(), "{name} stays a story with its own seed");
        assert!(remarks(&story).count() > 0, "{name}");
        for seed in [1, 4, 1_000].map(|distance| story.seed + distance) {
            let variant = open(&story, Some(seed), None).unwrap_or_else(|| panic!("{name} with seed {seed}"));
            let shown = read(&format(&variant.scenario));
            assert_eq!((variant.name, shown.seed), (*name, seed));
            assert_eq!(shown.title, format!("Variant of “{}”", story.title));
            assert_eq!((shown.about.first(), remarks(&shown).next()), (None, None), "{name} with seed {seed}");
        }
    }
}

#[test]
fn only_another_size_makes_a_variant() {
    let story = read(leader_crash());
    assert!(open(&story, None, Some(5)).is_none());
    assert_eq!(open(&story, None, Some(7)).expect("a variant").scenario.servers.len(), 7);
}

#[test]
fn a_variant_runs_like_the_whole_script_and_does_not_fail() {
    let story = read(leader_crash());
    let after_five_seconds = |scenario: Scenario| {
        let (mut run, _) = Run::played(scenario, 0);
        let mut trace = raft_sim_engine::world::event_log::Trace::silent();
        assert!(run.advance(raft_core::Time::seconds(5), MAX_EVENTS, &mut trace));
        run
    };
    for seed in 4..12 {
        let variant = open(&story, Some(seed), None).expect("a variant");
        let whole = after_five_seconds(Scenario { seed, ..story.clone() });
        let plain = after_five_seconds(variant.scenario);
        assert_eq!(plain.world().digest(), whole.world().digest(), "seed {seed}");
        assert_eq!((plain.failures().len(), variant.is_cut), (0, whole.is_halted()), "seed {seed}");
    }
}

#[test]
fn a_scenario_with_a_text_or_a_setting_of_its_own_keeps_its_captions() {
    let text = leader_crash();
    for own in [
        format!("{text}note Mine.\n"),
        format!("{text}expect S1 term = 9\n"),
        text.replace("\ntitle ", "\ntitle My "),
        text.replace("\nseed ", "\nset latency 3ms\nseed "),
    ] {
        assert!(open(&read(&own), Some(7), None).is_none(), "{own}");
    }
    assert!(open(&read(&format!("{text}crash S1\n")), Some(7), None).is_some(), "an experiment adds no text");
    assert!(open(&read(scenarios::EXERCISES[0].text), Some(77), None).is_none());
}
