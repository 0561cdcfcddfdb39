//! The settings that belong to a load: they give a preset the figures of its real system, and are named only if missing.

use raft_core::Time;
use raft_library::bottleneck::Analysis;
use raft_library::trials::TRIALS;
use raft_library::{companions, scenarios};
use raft_sim::metrics::WriteFigures;
use raft_sim::scenario::presets::PRESETS;
use raft_sim::scenario::{Action, Scenario, Scope, Set, parse};
use raft_sim::timeline::Timeline;

fn scenario(lines: &str) -> Scenario {
    parse(&format!("raft 1\nservers 3\n{lines}\n")).unwrap().scenario
}

fn missing(scenario: &Scenario) -> Vec<&'static str> {
    companions::missing(scenario).iter().map(|companion| companion.change.name()).collect()
}

fn played(scenario: Scenario) -> Timeline {
    let mut timeline = Timeline::new(scenario);
    timeline.seek(Time::millis(1_500));
    timeline
}

fn last_second(timeline: &Timeline) -> WriteFigures {
    timeline.run().world().metrics().writes().unwrap().recent()
}

#[test]
fn a_missing_companion_cures_its_preset_and_the_answer_names_the_same_setting() {
    for (lines, setting, latency_ms) in [
        ("preset tikv-8\nset latency 1ms\nset fsync 10ms\nset load 200/s", "disk-blocks", 30),
        ("preset etcd-3.6\nset latency 25ms\nset entry-size 400KB\nset load 200/s", "window-bytes", 55),
        (
            "preset hashicorp-raft-1.7\nset latency 1ms\nset fsync 10ms\nset load 200/s\nat 0ms crash S3",
            "disk-blocks",
            40,
        ),
    ] {
        let mut scenario = scenario(&format!("{lines}\nat 0ms timeout S1"));
        assert_eq!(missing(&scenario), [setting]);
        let slow = played(scenario.clone());
        assert!(last_second(&slow).median > Some(Time::millis(200)), "{lines}: {:?}", last_second(&slow));

        let report = Analysis::of(&slow).unwrap().finish();
        let best = &report.suggestions[0];
        assert!(matches!(&*best.actions, [Action::Set(set)] if set.change.name() == setting), "{lines}: {best:?}");

        let added = companions::unset(&scenario, &[]).into_iter().map(|it| Set { change: it.change, on: Scope::All });
        scenario.settings.extend(added);
        assert_eq!(missing(&scenario), [""; 0]);
        let cured = last_second(&played(scenario));
        assert!(cured.committed > 190 && cured.median < Some(Time::millis(latency_ms)), "{lines}: {cured:?}");
    }
}

#[test]
fn a_companion_is_missing_only_if_it_matters_and_has_no_value() {
    for (lines, expected) in [
        ("set fsync 2ms", &[][..]),
        ("set load 10/s", &[]),
        ("at 1s set load 10/s\nat 2s set fsync 2ms on S2", &["disk-blocks"]),
        ("set load 10/s\nset fsync 2ms\nset disk-blocks off", &[]),
        ("set load 10/s\nset fsync 2ms\nat 5s set disk-blocks on", &[]),
        ("set load 10/s\nset replication pipelined", &["ordered-links"]),
        ("set load 10/s\nset replication pipelined\nset latency 5ms\nset entry-size 1MB", &[]),
        ("preset etcd-3.6\nset load 10/s\nset fsync 2ms", &[]),
        ("preset etcd-3.6\nset load 10/s\nset entry-size 1MB\nset window-bytes 1MiB", &[]),
        ("preset consul-1\nset load 10/s\nset entry-size 1MB", &["window-bytes", "batch-bytes"]),
        ("preset nats-2\nset load 10/s", &[]),
        ("preset nats-2\nset load 1000/s", &["window"]),
    ] {
        assert_eq!(missing(&scenario(lines)), expected, "{lines}");
    }
}

#[test]
fn the_trials_and_stories_lack_no_companion() {
    let stories = scenarios::SHIPPED.iter().chain(scenarios::FIXES).map(|story| story.text);
    for text in TRIALS.iter().map(|trial| trial.scenario).chain(stories) {
        let scenario = parse(text).unwrap().scenario;
        assert_eq!(missing(&scenario), [""; 0], "{}", scenario.title);
    }
}

#[test]
fn a_preset_has_a_caveat_if_its_system_uses_the_disk_differently() {
    let has_caveat = |name: &&str| companions::group_commit_caveat(&scenario(&format!("preset {name}"))).is_some();
    let names = Vec::from_iter(PRESETS.iter().map(|preset| preset.name).filter(has_caveat));
    assert_eq!(names, ["hashicorp-raft-1.7", "consul-1", "nats-2", "tikv-8"]);
}
