//! Servers and clients that enter a run after its start.

use raft_core::{ServerId, Time};
use raft_sim::scenario::{Action, Scenario, format, parse, read};
use raft_sim::timeline::Timeline;

fn scenario(text: &str) -> Scenario {
    parse(&format!("raft 1\n{text}")).unwrap_or_else(|error| panic!("{error}")).scenario
}

fn action(words: &str) -> Action {
    scenario(&format!("clients 8\nat 0ms {words}")).steps[0].actions[0].clone()
}

/// Returns the digest after each of the first events.
fn digests(timeline: &mut Timeline, events: u64) -> Vec<u64> {
    let after = |event| {
        timeline.seek_event(event);
        timeline.run().world().digest()
    };
    (0..=events).map(after).collect()
}

#[test]
fn a_new_server_or_client_changes_no_earlier_digest_and_its_text_replays() {
    for seed in 0..effort::runs(20) {
        for words in ["add S6", "reconfigure S1 S2 S3 S6 S9", "write y=1 by C2"] {
            // The client tries one server after another, so a late `spares` line would change its way.
            let mut timeline = Timeline::new(scenario(&format!("seed {seed}\nat 0ms write x=1")));
            timeline.seek(Time::seconds(1));
            let events = timeline.events();
            let before = digests(&mut timeline.clone(), events);
            timeline.act(action(words)).unwrap();
            timeline.seek(Time::seconds(2));
            let (all, world) = (timeline.events(), timeline.run().world().clone());
            assert!(world.cluster().votes(ServerId(6)) || world.clients()[1].last_call().is_some(), "{words}");
            let mut replay = Timeline::new(read(&format(timeline.scenario())).unwrap().scenario);
            assert_eq!(digests(&mut replay, events), before, "seed {seed}: {words}");
            assert_eq!(digests(&mut replay, all), digests(&mut timeline, all), "seed {seed}: {words}");
        }
    }
}

#[test]
fn new_servers_wait_for_a_leader_and_join_in_their_order_on_its_side_of_a_partition() {
    let text = "servers 3\nat 0ms add S4\nadd S5\nexpect no leader\nwhen leader config = S1 S2 S3 S4\n\
                when leader config = S1 S2 S3 S4 S5\nafter 1s transfer to S1\nafter 1s partition S2\nadd S6\n\
                expect S6 commit >= 5 within 1s\nexpect safe";
    let mut timeline = Timeline::new(scenario(text));
    while !timeline.run().is_over() && timeline.step() {}
    assert_eq!(timeline.run().failures(), []);
    let world = timeline.run().world();
    assert!(world.is_cut(ServerId(2), ServerId(6)) && !world.is_cut(ServerId(1), ServerId(6)));
    assert!(world.metrics().series().columns().all(|column| column.servers.len() == 6));
}

#[test]
fn a_server_has_a_name_only_from_its_start_on_and_a_run_has_at_most_15() {
    let mistake = |text: &str| parse(&format!("raft 1\n{text}")).unwrap_err().to_string();
    assert!(mistake("at 1s crash S6\nadd S6").contains("there is no server \"S6\""));
    assert!(mistake("at 1s add S6 via S7").contains("there is no server \"S7\""));
    assert!(mistake("servers 14\nat 1s reconfigure S1 S15 S16").contains("15"));
    let mut timeline = Timeline::new(scenario("servers 15"));
    let before = timeline.run().world().digest();
    assert_eq!(timeline.act(action("add S16")).unwrap_err().to_string(), "there is no server S16");
    assert_eq!(timeline.run().world().digest(), before);
}
