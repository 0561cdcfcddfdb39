//! Runs with the numbers of some clusters, and the limits of the numbers.

use super::*;

fn all(numbers: Numbers) -> Vec<Summary> {
    let mut forecast = Forecast::new(numbers);
    while !forecast.go(1_000) {}
    assert_eq!(forecast.percent(), 100);
    forecast.summaries()
}

#[test]
fn servers_are_spread_over_the_sites() {
    let spread = |servers, sites| {
        let numbers = Numbers { servers, sites, ..Numbers::default() };
        (0..sites).map(|site| numbers.servers_of(site).count()).collect::<Vec<_>>()
    };
    assert_eq!(spread(5, 2), [3, 2]);
    assert_eq!(spread(5, 3), [2, 2, 1]);
    assert_eq!(spread(3, 3), [1, 1, 1]);
    assert_eq!(spread(9, 1), [9]);
}

#[test]
fn the_defaults_of_etcd_keep_their_leader_and_replace_a_crashed_one() {
    let found = all(Numbers::default());
    assert_eq!(found.iter().map(|summary| summary.fault).collect::<Vec<_>>(), [Fault::Leader, Fault::None]);
    assert_eq!((found[1].unsteady, found[1].never), (0, 0));
    let (half, longest) = (found[0].half.expect("a leader"), found[0].longest.expect("a leader in each run"));
    // A follower waits for one to two election timeouts, less the time since the last heartbeat.
    assert!(half > Time::millis(900) && half < Time::seconds(2), "{half}");
    assert!(longest >= half && longest < Time::seconds(5), "{longest}");
}

#[test]
#[ignore = "long: many runs for each forecast"]
fn the_loss_of_the_larger_of_two_sites_stops_the_cluster() {
    let found = all(Numbers { servers: 5, sites: 2, round_trip: Time::millis(30), ..Numbers::default() });
    let never: Vec<u64> = found.iter().map(|summary| summary.never).collect();
    assert_eq!(never, [0, RUNS, 0, 0], "S1 to S3 are a majority");
}

#[test]
fn an_election_timeout_below_the_round_trip_loses_leaders_without_a_fault() {
    let numbers = Numbers { round_trip: Time::seconds(1), election_timeout: Time::millis(250), ..Numbers::default() };
    let calm = &all(numbers)[1];
    assert!(calm.never + calm.unsteady > RUNS / 2, "{calm:?}");
}

#[test]
fn the_result_does_not_depend_on_the_slices_and_the_run_can_be_opened() {
    let numbers = Numbers { servers: 5, ..Numbers::default() };
    let first = |slice| {
        let mut forecast = Forecast::new(numbers);
        forecast.faults = vec![Fault::Leader];
        while !forecast.go(slice) {}
        forecast.outcomes
    };
    let found = first(7);
    assert_eq!(found, first(10_000));
    let scenario = Arc::new(numbers.scenario(Fault::Leader, 1));
    let mut run = Run::new(scenario, &mut Trace::silent());
    assert!(run.finish(100_000, &mut Trace::silent()) && run.failures().is_empty());
    let crashed = run.world().now().since(found[0].without_leader.expect("a leader"));
    assert!(crashed >= numbers.election_timeout && crashed < Time::seconds(2), "{crashed}");
}

#[test]
fn any_numbers_become_valid_ones() {
    let time = Time(u64::MAX);
    let numbers = Numbers {
        servers: 99,
        sites: 0,
        round_trip: time,
        disk_write: time,
        heartbeat: Time::ZERO,
        election_timeout: Time::ZERO,
    };
    let valid = Forecast::new(numbers).numbers();
    assert_eq!((valid.servers, valid.sites), (MOST, 1));
    for fault in valid.faults() {
        assert_eq!(valid.scenario(fault, 1).servers.len(), 9);
    }
    let small = Numbers { servers: 0, sites: 5, ..numbers }.valid();
    assert_eq!((small.servers, small.sites), (1, 1));
}
