//! The trial of runs whose settings change, as they do on the sandbox's sliders: the sentences of short runs, and the
//! captions and warnings of runs that are long enough to measure a load and to stall.

use raft_core::{ServerId, Time};
use raft_sim::checks::stability::Unstable::{EqualTimeouts, SlowNetwork};
use raft_sim::explain::narration::stalls::{unstable, warning};
use raft_sim::explore::Chance;
use raft_sim::scenario::{Scenario, Step, Trigger, parse};
use raft_sim::text;
use raft_sim::text::Text;
use raft_sim::world::World;
use raft_sim::world::event_log::Trace;

use super::captions::Played;
use super::sentence::Sentence;
use super::{Judge, kinds_in, runs, stalls};
use crate::tidy;

const SHORT_RUNS: u64 = 100;
const LONG_RUNS: u64 = 300;

/// The number of times that a long run changes its settings.
const PHASES: usize = 4;

/// The number of events after which a long run starts no further phase.
const MAX_EVENTS: u64 = 10_000;

/// Runs with each kind of warning. Their short timeouts make a stall come soon.
const STALLED: [&str; 5] = [
    "at 1ms set latency 200ms",
    "at 1ms set heartbeat 300ms",
    "at 0ms timeout S1\nat 100ms set election-timeout 100ms\nset latency 10ms\nat 300ms crash S1",
    "set disk-blocks on\nat 0ms timeout S1\nat 100ms set fsync 10s\nwrite x=1 to S1",
    "set never-leads on on S3\nat 0ms timeout S1\nat 100ms set latency 10s on S1->S3\n\
     at 200ms write x=1 to S1",
];

fn scenario_until(lines: &str, end: &str) -> Scenario {
    let header = "raft 1\nservers 3\nset election-timeout 50ms..100ms\nset heartbeat 20ms\nset latency 5ms";
    parse(&format!("{header}\n{lines}\nat {end} mark end")).unwrap_or_else(|error| panic!("{lines}: {error}")).scenario
}

fn warnings(world: &World) -> Vec<Text> {
    let stall = world.stall().map(|stall| warning(&stall, world.now()));
    stall.into_iter().chain(world.unstable().map(|cause| unstable(&cause))).collect()
}

fn holds(warning: &Text, played: &Played) -> Option<bool> {
    stalls::holds(&Sentence::of(warning), &played.moment, &played.observed)
}

impl Judge {
    fn warnings(&mut self, played: &Played, scenario: &Scenario) {
        for warning in warnings(&played.moment.after) {
            self.see(&warning);
            if holds(&warning, played) != Some(true) {
                self.report(vec![(warning, "a warning".into())], scenario, played.moment.after.now());
            }
        }
    }

    fn long_run(&mut self, seed: u64) {
        let mut chance = Chance::new(seed);
        let mut trace = Trace::new();
        let mut scenario = runs::long_header(seed, &mut chance);
        let mut played = Played::new(&World::new(&scenario, &mut trace));
        for _ in 0..PHASES {
            for _ in 0..=chance.below(3) {
                let world = &mut played.moment.after;
                let draw = if chance.once_in(5) { runs::fault } else { runs::setting };
                if let Some(action) = draw(world, &mut chance).filter(|action| world.act(action, &mut trace).is_ok()) {
                    scenario.steps.push(Step { trigger: Trigger::At(world.now()), actions: vec![action] });
                    played.add(trace.drain().collect());
                }
            }
            let end = played.moment.after.now() + Time::millis(*chance.pick(&[300, 1_200, 2_500, 6_000]));
            while played.moment.after.now() < end {
                // A reader sees a few frames per second, at any point of the metrics' ticks.
                played.pass(Time(1 + chance.below(200_000)), &mut trace);
                self.caption(&played, &scenario);
                self.warnings(&played, &scenario);
            }
            if played.moment.after.events() > MAX_EVENTS {
                return;
            }
        }
    }
}

#[test]
fn no_sentence_is_false_while_the_settings_change() {
    let mut judge = Judge::default();
    for seed in 0..effort::runs(SHORT_RUNS) {
        judge.run(seed, runs::action_or_setting);
        judge.captions_of_seed(seed, runs::action_or_setting);
    }
    judge.must_be_silent();
}

#[test]
fn no_caption_and_no_warning_is_false_in_long_runs_whose_settings_change() {
    let mut judge = Judge::default();
    (0..effort::runs(LONG_RUNS)).for_each(|seed| judge.long_run(seed));
    judge.must_be_silent();
}

#[test]
fn each_kind_of_warning_is_judged_and_true() {
    let mut judge = Judge::default();
    for lines in STALLED {
        let scenario = scenario_until(lines, "2s");
        judge.warnings(&Played::to_end(&scenario, |_| {}), &scenario);
    }
    judge.must_be_silent();
    let source = tidy::text("core/explain/src/narration/stalls.rs");
    let of_warnings = source.split_once("pub fn refuses_load").unwrap().0;
    let mut all = kinds_in(&[(String::new(), of_warnings.into())]);
    // Only a program gets this warning, which the tests of `raftlab` check.
    all.retain(|kind| !kind.starts_with("{server} has not applied"));
    assert_eq!(Vec::from_iter(all.difference(&judge.kinds)), [""; 0], "no run has these warnings");
}

/// Returns runs, each with a false warning that its end once had.
fn former_mistakes() -> Vec<(Scenario, Text)> {
    let ms = Time::millis;
    let all = Text::list([1, 2, 3].map(ServerId));
    let time = Text::verbatim("1.9 s");
    let no_leader = text!("No leader for {time}, although {servers} are up and connected.", time, servers = all);
    let slow = unstable(&SlowNetwork { latency: ms(500)..ms(501), timeout: ms(50)..ms(100) });
    let equal = || unstable(&EqualTimeouts(ms(100)));
    [
        ("set disk-blocks on\nset load 100/s\nat 0ms timeout S1\nat 100ms set fsync 70ms", no_leader),
        ("set latency 200ms\nset latency 500ms on S1-S2\nset latency 500ms on S1-S3", slow),
        ("set election-timeout 100ms\nat 1ms crash S1\ncrash S2", equal()),
        ("set election-timeout 5s..10s\nat 1ms set election-timeout 100ms", equal()),
    ]
    .map(|(lines, former)| (scenario_until(lines, "2s"), former))
    .into()
}

#[test]
fn each_former_warning_is_found_false_and_is_gone() {
    let mut judge = Judge::default();
    for (scenario, former) in former_mistakes() {
        let played = Played::to_end(&scenario, |_| {});
        assert_eq!(holds(&former, &played), Some(false), "{former}");
        judge.warnings(&played, &scenario);
    }
    judge.must_be_silent();
}
