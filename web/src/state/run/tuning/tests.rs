//! Tests of the sliders' steps, typed values and remarks.

use raft_core::Time;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_scenario::settings::TABLE;
use raft_sim_scenario::{Action, Set, parse};

use super::scale::Thumb;
use super::*;
use crate::state::playback::{Edit, Playback};
use crate::text::setting_text;

fn row(name: &str) -> &'static Setting {
    Setting::find(name).expect("a setting")
}

fn after_one_second(lines: &str) -> Playback {
    let mut playback = Playback::new(parse(&format!("raft 1\nservers 3\n{lines}\n")).expect("a scenario").scenario);
    while !playback.seek(Time::seconds(1)) {}
    playback
}

#[test]
fn every_step_of_every_slider_is_valid_and_can_be_typed_as_it_is_shown() {
    for setting in TABLE {
        assert_ne!(setting_text::label(setting), setting.name);
        let default = value_in(&Scoped::default(), setting, Scope::All);
        let steps = scale::steps(setting);
        assert!(steps.is_empty() || scale::ends(&default).iter().all(|end| steps.contains(end)), "{}", setting.name);
        for (index, step) in steps.iter().enumerate() {
            for (thumb, end) in [(Thumb::Lower, 0), (Thumb::Upper, 1), (Thumb::Single, 0)] {
                let change = scale::moved(&default, thumb, *step);
                assert_eq!(scale::nearest(&steps, scale::ends(&change)[end]), index, "{change:?}");
                assert_eq!(typed::read(setting, &setting_text::value(&change)), Ok(change));
            }
        }
    }
    assert_eq!(scale::steps(row("load")).last(), Some(&20_000));
    assert_eq!(scale::steps(row("window")).last(), Some(&512));
}

#[test]
fn a_typed_value_is_exact_or_refused() {
    for (name, text, expected) in [
        ("load", " 54,321 ", Some("54321/s")),
        ("load", "100001", None),
        ("load", "1,5", None),
        ("load", "", None),
        ("latency", "1-2 s", Some("1s..2s")),
        ("latency", "0.25", Some("250us")),
        ("latency", "0,250", None),
        ("latency", "10 20", None),
        ("latency", "20 to 10", None),
        ("latency", "-5", None),
        ("heartbeat", "0", None),
        ("loss", "101", None),
        ("batch", "0", None),
        ("bandwidth", "8 kB/s", Some("8KB/s")),
        ("bandwidth", "8", None),
        ("bandwidth", "1GB/s", Some("1000MB/s")),
        ("bandwidth", "12.5MB/s", Some("12500KB/s")),
        ("bandwidth", "1 Gbps", Some("125MB/s")),
        ("bandwidth", "100 mb/s", None),
        ("bandwidth", "0", Some("unlimited")),
        ("load", "3k", Some("3000/s")),
        ("load", "1.5 K/s", Some("1500/s")),
        ("load", "0", Some("off")),
        ("batch", "1.5", None),
        ("batch-bytes", "1.5 kb", Some("1500B")),
        ("heartbeat", "2 sec", Some("2s")),
        ("election-timeout", "1 to 1.5 seconds", Some("1s..1.5s")),
    ] {
        assert_eq!(typed::read(row(name), text).ok().map(|change| change.to_string()).as_deref(), expected, "{text}");
    }
}

#[test]
fn a_refused_value_gets_the_limits_of_its_field() {
    for (name, text, expected, limit) in [
        ("loss", "0.5", "Enter a whole number from 0 to 100.", "100"),
        ("load", "200000", "Enter a whole number from 0 to 100,000.", "100,000"),
        ("batch", "many", "Enter a whole number from 1 to 10,000.", "10,000"),
        ("heartbeat", "0", "Enter a time from 1 ms to one day,", "86400 s"),
        ("batch-bytes", "2 GB", "Enter a size from 1 B to 1 GiB,", "1 GiB"),
        ("bandwidth", "10 Gbps", "Enter a rate up to 1 GiB/s,", "1 GiB/s"),
    ] {
        let advice = typed::read(row(name), text).expect_err(text);
        assert!(advice.starts_with(expected), "{advice:?}");
        assert!(typed::read(row(name), limit).is_ok(), "{limit}");
    }
}

const DISK_QUEUE: &str = "set load 200/s\nat 0ms timeout S1\nat 800ms set fsync 30ms on S1";

#[test]
fn remarks_name_other_values_queues_and_settings_without_effect() {
    for (lines, name, expected) in [
        ("", "window", "No effect with stop-and-wait."),
        ("set latency 50ms on S1-S3\nset latency 1ms on S2->S1", "latency", "50 ms for S1–S3; 1 ms for S2→S1."),
        ("protocol multi-paxos", "pre-vote", "Multi-Paxos has no PreVote here."),
        (DISK_QUEUE, "fsync", "30 ms for S1. The disk of S1 is busy for another"),
        ("set latency 1s\nat 900ms set latency 1ms", "latency", "Queued messages need up to"),
    ] {
        let remarks = remarks::all(after_one_second(lines).run(), row(name), &[Scope::All]);
        assert!(remarks.contains(expected), "{name}: {remarks}");
        let plain = after_one_second("set replication pipelined\nset fsync 1ms");
        assert_eq!(remarks::all(plain.run(), row(name), &[Scope::All]), "");
    }
}

#[test]
fn the_first_load_brings_the_settings_that_the_run_does_not_set() {
    let mut playback = after_one_second("set snapshot-every 0\nat 5ms set ordered-links off");
    let mut sets = vec![Set { change: Change::Load(10), on: Scope::All }];
    sets.extend(load::companions(playback.run()));
    playback.apply(Edit::Act(sets.into_iter().map(Action::Set).collect())).expect("a possible step");
    assert_eq!(playback.scenario().steps.len(), 2);
    let remark = load::remark(playback.run()).expect("a remark");
    assert_eq!(remark, "Also switched on for the load: group commit, log repair by term and a snapshot margin.");
    assert_eq!(load::companions(playback.run()), []);

    let over_a_queue = load::companions(after_one_second(DISK_QUEUE).run());
    assert!(over_a_queue.iter().any(|set| set.change == Change::DiskBlocks(true)));
}

#[test]
fn the_first_load_of_a_preset_brings_what_its_system_has_and_says_what_differs() {
    let mut playback = after_one_second("preset hashicorp-raft-1.7\nset backtrack entry");
    let mut sets = vec![Set { change: Change::Load(10), on: Scope::All }];
    sets.extend(load::companions(playback.run()));
    playback.apply(Edit::Act(sets.into_iter().map(Action::Set).collect())).expect("a possible step");
    assert_eq!(
        load::remark(playback.run()).expect("a remark"),
        "Also switched on for the load: group commit, unlimited bytes in flight and unlimited bytes per message. \
         Unlike in hashicorp/raft, group commit also delays heartbeats here."
    );
}

#[test]
fn a_disk_that_is_normal_again_follows_the_slider() {
    let server = ServerId(2);
    for usual in [5, 80] {
        let mut world = after_one_second(&format!("set fsync {usual}ms\nset fsync 1ms on S3")).world().clone();
        let apply = |world: &mut World, set| {
            for action in step(world, vec![set]) {
                world.act(&action, &mut Trace::silent()).expect("a possible action");
            }
        };
        for is_slow in [true, false] {
            let (_, set) = disk_switch(world.settings(), server);
            apply(&mut world, set);
            assert_eq!(world.settings().fsync(server) > Time::millis(usual), is_slow);
        }
        assert_eq!(world.settings().fsync(server), Time::millis(usual));
        apply(&mut world, Set { change: Change::Fsync(Time::millis(9)), on: Scope::All });
        assert_eq!([1, 2, 3].map(|id| world.settings().fsync(ServerId(id))), [9, 9, 1].map(Time::millis));
    }
}
