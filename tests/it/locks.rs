//! Keys that expire, paused clients and fencing tokens: what a client of a lock can rely on.

use std::sync::Arc;

use raft_core::{ServerId, Time};
use raft_sim::explain::inspect::{Subject, explain};
use raft_sim::explain::narration::line;
use raft_sim::scenario::parse;
use raft_sim::timeline::Timeline;
use raft_sim::world::World;
use raft_sim::world::event_log::{Record, Trace, What};
use raft_sim::world::kv_store::{ClientId, Operation};
use raft_sim::world::run::Run;

/// Plays steps on a cluster with the leader S1, and checks every condition of the steps.
#[track_caller]
fn played(steps: &str) -> (World, Vec<Record>) {
    let text =
        format!("raft 1\nservers 3\nclients 2\nset latency 1ms..2ms\nat 0ms timeout S1\nwhen S1 is leader\n{steps}");
    let scenario = parse(&text).unwrap_or_else(|error| panic!("{error}\n{text}")).scenario;
    let mut trace = Trace::new();
    let mut run = Run::new(Arc::new(scenario), &mut trace);
    assert!(run.finish(usize::MAX, &mut trace));
    assert_eq!(run.failures(), [], "{text}");
    assert_eq!(run.world().checker().violations(), [], "{text}");
    (run.world().clone(), trace.drain().collect())
}

/// Returns the times at which a leader removed a key that had expired.
fn expiries(events: &[Record]) -> Vec<(Time, ServerId)> {
    let expires = |record: &Record| match record.what {
        What::Expires { server, .. } => Some((record.at, server)),
        _ => None,
    };
    events.iter().filter_map(expires).collect()
}

#[test]
fn a_key_expires_on_all_servers_at_the_same_index() {
    let (world, _) = played(
        "write x=1 ttl 500ms by C1\nwhen C1 got ok\n  write y=1 by C1\nafter 400ms expect S1 x = 1 and S3 x = 1\n\
         after 200ms expect not S1 x = 1 and not S2 x = 1 and not S3 x = 1 and S3 y = 1\nread x by C2\n\
         after 100ms expect linearizable\n",
    );
    let removed = world.servers().iter().map(|server| {
        let caption = |entry: &raft_core::Entry| raft_sim::world::kv_store::caption(&entry.payload);
        server.log().iter().map(caption).position(|caption| caption == "expire x")
    });
    let removed: Vec<_> = removed.collect();
    assert!(removed[0].is_some() && removed.iter().all(|index| *index == removed[0]), "{removed:?}");
}

#[test]
fn a_key_that_is_written_again_lives_longer_or_forever() {
    let (_, events) = played(
        "write x=1 ttl 500ms\nafter 300ms write x=2 ttl 500ms\nafter 300ms expect S1 x = 2\nwrite x=3\n\
         after 2s expect S1 x = 3\n",
    );
    assert_eq!(expiries(&events), []);
}

#[test]
fn a_new_leader_measures_the_time_from_the_start() {
    let (world, events) = played(
        "lock job ttl 1s by C2\nafter 900ms expect S2 job = C2\ncrash S1\nwhen leader within 2s\n\
         after 900ms expect leader job = C2\nafter 200ms expect not leader job = C2\n",
    );
    assert_eq!(expiries(&events).iter().map(|(_, leader)| Some(*leader)).collect::<Vec<_>>(), [world.leader()]);

    // The run says so at the election, and again at the removal, one whole time to live later.
    let leader = world.leader().unwrap();
    let restart = format!("{leader} starts the time to live of job again: 1s from now.");
    let restart = events.iter().find(|record| line(record).text.as_str() == restart).expect("a line at the election");
    let removal = events.iter().find(|record| matches!(record.what, What::Expires { .. })).unwrap();
    assert_eq!(removal.at, restart.at + Time::seconds(1));
    assert!(line(removal).why.unwrap().contains("started this time again"));
}

#[test]
fn only_a_client_that_fails_to_take_a_prolonged_lock_hears_of_the_new_leader() {
    for (change, is_prolonged) in [("transfer to S2", true), ("heal", false)] {
        let text = format!(
            "raft 1\nservers 3\nclients 2\nat 0ms timeout S1\nat 200ms lock job ttl 2s by C1\nat 1s {change}\n\
             at 1500ms lock job ttl 2s by C2\n"
        );
        let mut timeline = Timeline::new(parse(&text).unwrap().scenario);
        timeline.seek(Time::seconds(4));

        let reason = explain(Subject::Client(ClientId(2)), &timeline).reason.unwrap().text();
        assert_eq!(reason.contains("S2 started the time to live of job again"), is_prolonged, "{reason}");
        let mut reasons = timeline.records().iter().filter_map(|record| line(record).why);
        assert_eq!(reasons.any(|why| why.contains("started this time again")), is_prolonged, "{change}");
    }
}

#[test]
fn the_leaders_clock_measures_the_time_to_live() {
    let (_, events) = played("lock job ttl 1s\nafter 500ms clock S1 x2\nafter 1s expect not S1 job = C1\n");
    let (at, _) = expiries(&events)[0];
    // About half a second at normal speed, and the rest in half the time.
    assert!(Time::millis(700) < at && at < Time::millis(850), "{at}");
}

#[test]
fn only_one_client_gets_a_lock_until_it_expires() {
    played(
        "lock job ttl 1s by C1\nafter 100ms lock job ttl 1s by C2\nafter 100ms expect C1 holds job and not C2 holds job\n\
         expect C2 got failed\nafter 700ms lock job ttl 1s by C1\nafter 500ms expect C1 got ok and S1 job = C1\n\
         after 600ms lock job ttl 1s by C2\nafter 100ms expect C2 got ok and S1 job = C2\nexpect linearizable\n",
    );
}

#[test]
fn a_paused_client_still_believes_that_it_holds_its_lock() {
    let (world, _) = played(
        "lock job ttl 1s by C1\nwhen C1 got ok\n  pause C1\n  write data=old token job by C1\n\
         after 1.1s lock job ttl 10s by C2\nwhen C2 got ok\n  write data=new token job by C2\nwhen C2 got ok\n\
         expect C1 holds job and C2 holds job\nresume C1\nwhen C1 got failed\n\
         expect S1 data = new and C2 holds job and not C1 holds job\nexpect linearizable\n",
    );
    let asked = world.clients()[0].last_call().map(|call| call.operation.clone());
    let Some(Operation::SetWith { token: Some(token), .. }) = asked else { panic!("{asked:?}") };
    assert!(token.index.is_some(), "the client sends the number of its token");
}

#[test]
fn answers_and_timeouts_wait_for_a_paused_client() {
    played(
        "set client-timeout 100ms\nwrite x=1 to S1 by C1\npause C1\nafter 1s expect S1 x = 1 and not C1 got ok\n\
         resume C1\nafter 100ms expect C1 got ok\nwrite x=2 by C1\nafter 50ms expect C1 got ok\n",
    );
}

#[test]
fn a_write_without_a_valid_token_changes_nothing() {
    played(
        "write data=1 token job by C1\nafter 50ms expect C1 got failed and not S1 data = 1\nlock job ttl 1s by C1\n\
         after 50ms write data=2 token job by C1\nafter 50ms expect C1 got ok\ndelete job by C1\n\
         after 50ms write data=3 token job by C1\nafter 50ms expect C1 got failed and S1 data = 2\n",
    );
}

#[test]
fn a_failed_cas_ends_a_lock_only_if_it_shows_another_value() {
    played(
        "lock job ttl 1s by C1\nafter 50ms cas job a b by C1\nafter 50ms expect C1 got failed and C1 holds job\n\
         write x=1 token job by C1\nafter 50ms expect C1 got ok and S1 x = 1\n\
         after 1s lock job ttl 1s by C2\nafter 50ms expect C1 holds job\ncas job a b by C1\n\
         after 50ms expect C1 got failed and not C1 holds job\n",
    );
}

#[test]
fn a_snapshot_contains_the_keys_that_expire() {
    played(
        "set snapshot-every 2\ncrash S3\nlock job ttl 2s by C1\nafter 50ms write a=1\nafter 50ms write b=1\n\
         after 50ms write c=1\nafter 50ms restart S3\nafter 500ms expect S3 job = C1\ntransfer to S3\n\
         when S3 is leader within 2s\nafter 1.9s expect S3 job = C1\nafter 200ms expect not S1 job = C1\n",
    );
}

#[test]
fn a_run_with_locks_can_be_left_and_entered_at_any_time() {
    let text = "raft 1\nservers 3\nclients 2\nat 0ms timeout S1\nafter 100ms lock job ttl 300ms by C1\n\
                after 100ms pause C1\nwrite x=1 token job by C1\nafter 400ms lock job ttl 300ms by C2\n\
                after 100ms resume C1\nafter 1s\n";
    let scenario = parse(text).expect("a scenario").scenario;
    let mut timeline = Timeline::new(scenario.clone());
    timeline.seek(Time::seconds(2));
    for at in [0, 150, 250, 450, 650, 750, 1_500].map(Time::millis) {
        timeline.seek(at);
        let mut alone = Timeline::new(scenario.clone());
        alone.seek(at);
        assert!(timeline.run().world() == alone.run().world(), "{at}");
    }
}
