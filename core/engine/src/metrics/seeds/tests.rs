//! The statistics as a table of cases, and runs against those of `raftlab run --metrics`.

use alloc::string::ToString;
use alloc::vec;

use super::*;
use crate::metrics::Report;

fn plan(text: &str, until: Option<Time>) -> Plan {
    let parsed = parse(&alloc::format!("raft 1\n{text}")).expect("a scenario");
    Plan::new(BuiltIn::of(parsed.scenario).expect("no program"), Time::ZERO, until).with_lines(parsed.lines)
}

/// A run that was without a leader for this long.
fn run(seed: u64, leaderless: u64) -> Sample {
    Sample {
        seed,
        from: 0,
        to: 1_000,
        leaderless,
        longest_leaderless: 0,
        leader_changes: 0,
        commit_p50: None,
        commit_p99: None,
        answer_p99: None,
        failed_writes: 0,
        open_writes: 0,
        elections: Default::default(),
        violations: vec![],
        problems: vec![],
        longest_until_commit: 0,
        has_load: false,
        write_p50: None,
        write_p99: None,
        met_backlog_limit: false,
        met_memory_limit: false,
        is_unchecked: false,
    }
}

/// Checks median, p90, p99 and the highest value, each with its seed, and the number of runs above 0.
#[track_caller]
fn check_spread(values: &[u64], expected: [(u64, u64); 4], above_zero: usize) {
    let samples: Vec<Sample> = values.iter().zip(0..).map(|(value, seed)| run(seed, *value)).collect();
    let spread = Spread::of(&MEASURES[0], &samples).expect("values");
    assert_eq!(spread.quantiles().map(|Ranked { value, seed }| (value, seed)), expected);
    assert_eq!((spread.runs, spread.above_zero), (values.len(), above_zero));
}

#[test]
fn a_quantile_is_the_value_of_a_run_and_names_its_lowest_seed() {
    check_spread(&[7], [(7, 0); 4], 1);
    check_spread(&[0, 0, 0], [(0, 0); 4], 0);
    check_spread(&[9, 1], [(1, 1), (9, 0), (9, 0), (9, 0)], 2);
    check_spread(&[5, 5, 0, 5], [(5, 0); 4], 3);
    check_spread(&[u64::MAX, 0, u64::MAX], [(u64::MAX, 0); 4], 2);
    let hundred: Vec<u64> = (1..=100).rev().collect();
    check_spread(&hundred, [(50, 50), (90, 10), (99, 1), (100, 0)], 100);
    let thousand: Vec<u64> = (0..1_000).collect();
    check_spread(&thousand, [(499, 499), (899, 899), (989, 989), (999, 999)], 999);
}

#[test]
fn a_run_without_a_value_does_not_count() {
    let commits = MEASURES.iter().find(|measure| measure.name == "commitP50").expect("the metric");
    let mut samples = vec![run(0, 0), run(1, 0), run(2, 0)];
    assert_eq!(Spread::of(commits, &samples), None);
    samples[1].commit_p50 = Some(4);
    let spread = Spread::of(commits, &samples).expect("a value");
    assert_eq!((spread.runs, spread.max), (1, Ranked { value: 4, seed: 1 }));
    assert_eq!(Summary::of(&Scenario::default(), &[]).metrics, []);
}

#[test]
fn a_run_has_the_metrics_of_the_same_scenario_with_this_seed() {
    let text =
        "set latency 10ms\nwhen leader write x=1\nafter 300ms crash leader\nafter 1s write y=2\nafter 1s note End.";
    let plan = plan(text, None);
    for seed in [0, 3, u64::MAX] {
        let sample = plan.sample(seed);
        let mut trace = Trace::silent();
        let mut alone = Run::new(Arc::new(plan.of_seed(seed)), &mut trace);
        alone.finish(usize::MAX, &mut trace);
        let report = Report::of(alone.world());
        assert_eq!((sample.seed, sample.to, sample.leaderless), (seed, report.to, report.leaderless));
        assert_eq!(sample.leader_changes + 1, report.elections.count);
        assert_eq!((sample.commit_p50, sample.commit_p99), (Some(report.commits.p50), Some(report.commits.p99)));
        assert_eq!(
            sample.longest_leaderless,
            report.leaderless_spans.iter().map(|(from, to)| to - from).max().expect("a start")
        );
        assert_eq!((sample.failed_writes, sample.open_writes, sample.problems), (0, 0, vec![]));
    }
}

#[test]
fn the_result_does_not_depend_on_the_slices() {
    let plan = plan("set loss 10%\nwhen leader write x=1\nafter 100ms crash leader", Some(Time::seconds(1)));
    let in_slices = |events| {
        let mut samples = Samples::new(plan.clone(), 5..12);
        while !samples.go(events) {}
        samples.found().to_vec()
    };
    let whole: Vec<Sample> = (5..12).map(|seed| plan.sample(seed)).collect();
    assert_eq!(in_slices(1), whole);
    assert_eq!(in_slices(977), whole);
}

#[test]
fn a_step_that_another_seed_cannot_do_is_a_problem_with_its_line() {
    let plan = plan("servers 3\nwhen leader expect S1 is leader\ntransfer to S1", Some(Time::seconds(2)));
    let samples: Vec<Sample> = (0..20).map(|seed| plan.sample(seed)).collect();
    let summary = plan.summary(&samples);
    let [expectation, ..] = &*summary.problems else { panic!("{summary:?}") };
    assert_eq!((expectation.first.kind, expectation.first.line), (ProblemKind::Expectation, Some(3)));
    assert!((1..20).contains(&expectation.runs), "{expectation:?}");
    assert!(expectation.first.text.starts_with("expected S1 is leader, but "), "{expectation:?}");
    let first = samples.iter().find(|run| !run.problems.is_empty()).expect("a problem");
    assert_eq!(first.seed, expectation.seed);
}

#[test]
fn failed_writes_are_those_without_success_also_of_a_load() {
    let failed = |text, until| {
        let sample = plan(text, Some(Time::seconds(until))).sample(1);
        (sample.failed_writes, sample.open_writes)
    };
    assert_eq!(failed("clients 2\nwhen leader write x=1\nwrite y=1 by C2", 1), (0, 0));
    let lost = "servers 3\nat 0ms crash S1\ncrash S2\ncrash S3\nwrite x=1\nread x\nwrite x=2";
    assert_eq!(failed(lost, 1), (0, 2));
    assert_eq!(failed(lost, 600), (2, 0));
    // Nobody leads before the first election.
    assert!(failed("set load 1000/s", 1).0 > 100);
}

#[test]
fn a_run_that_is_too_long_ends_with_a_problem() {
    let mut plan = plan("servers 3", Some(Time::seconds(1_000)));
    plan.max_events = 500;
    let sample = plan.sample(1);
    let [Problem { kind: ProblemKind::Length, line: None, text, .. }] = &*sample.problems else { panic!("{sample:?}") };
    assert_eq!(text.to_string(), "the run ends early, after 500 events");
    assert!(sample.to < 1_000_000_000);
}

#[test]
fn csv_has_a_row_for_each_run_and_the_same_number_of_cells_everywhere() {
    let plan = plan("when leader write x=1\nafter 1s expect S1 is leader", None);
    let samples: Vec<Sample> = (0..10).map(|seed| plan.sample(seed)).collect();
    let table = csv(&samples, &plan.summary(&samples), |seed| alloc::format!("#s2.x&seed={seed}"));
    let rows: Vec<Vec<&str>> = table.lines().map(|row| row.split(',').collect()).collect();
    assert_eq!(rows.len(), 1 + 10 + 6);
    assert!(rows.iter().all(|row| row.len() == rows[0].len()), "{table}");
    assert!(rows[10].ends_with(&["#s2.x&seed=9"]) && table.contains(",expectation:3,#"), "{table}");
}
