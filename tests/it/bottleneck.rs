//! "Why are writes slow?": the answer names a planted limit, keeps its promise, and gives no false advice.

use std::sync::Arc;

use raft_core::Time;
use raft_library::bottleneck::{Analysis, Latency, Obstacle, Report, Suggestion, is_asked};
use raft_library::trials::Trial;
use raft_sim::metrics::WriteFigures;
use raft_sim::scenario::{Action, Change, Scenario, Step, Trigger, format, parse};
use raft_sim::world::event_log::Trace;
use raft_sim::world::run::Run;

/// The settings that the page adds to a load.
const FOR_LOAD: &str = "set ordered-links on\nset backtrack term\nset snapshot-every 10000\nset snapshot-margin 5000\n";

/// The time at which a planted limit has lasted for a second and a half.
const ASKED_AT: Time = Time::millis(2_500);

/// A small generator, so that a seed names its cluster.
struct Dice(u64);

impl Dice {
    fn between(&mut self, low: u64, high: u64) -> u64 {
        self.0 = self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        low + (self.0 >> 33) % (high - low + 1)
    }
}

/// A random cluster that keeps up with its load, and that no setting makes faster.
struct Healthy {
    text: String,
    servers: u64,
    /// The shortest round trip, in milliseconds.
    round_trip: u64,
    load: u64,
}

fn healthy(seed: u64, dice: &mut Dice) -> Healthy {
    let servers = [3, 3, 5][dice.between(0, 2) as usize];
    let latency = dice.between(10, 20);
    let longest = latency + dice.between(0, 1) * dice.between(1, 4);
    let jitter = if longest > latency { format!("..{longest}ms") } else { String::new() };
    let load = dice.between(200, 400);
    let text = format!(
        "raft 1\nservers {servers}\nseed {seed}\nset latency {latency}ms{jitter}\nset replication pipelined\n\
         set window 64\nset load {load}/s\n{FOR_LOAD}at 0ms timeout S1\n"
    );
    Healthy { text, servers, round_trip: 2 * latency, load }
}

/// A function that returns the actions of a limit, and the words of the changes that remove it.
type Plant = fn(&Healthy, &mut Dice) -> (String, &'static [&'static str]);

const LIMITS: [Plant; 11] = [
    |cluster, dice| {
        let batch = (cluster.load * cluster.round_trip * dice.between(30, 70) / 100_000).max(1);
        (
            format!("set replication stop-and-wait; set batch {batch}"),
            &["Pipelined", "Streaming", "entries per message"],
        )
    },
    |_, dice| {
        (format!("set batch 1; set window {}", dice.between(1, 3)), &["messages in flight", "entries per message"])
    },
    |_, dice| (format!("set entry-size 1KB; set window-bytes {}KB", dice.between(1, 2)), &["B in flight"]),
    |cluster, dice| (format!("set fsync {}us", dice.between(1_500_000, 3_000_000) / cluster.load), &["Group commit"]),
    |cluster, dice| {
        let bandwidth = cluster.load * 2 * dice.between(60, 80) / 100;
        (
            format!("set entry-size 2KB; set batch 4; set window-bytes 48KB; set bandwidth {bandwidth}KB/s"),
            &["Twice the bandwidth"],
        )
    },
    |cluster, dice| {
        let latency = dice.between(35, 50);
        let links = (2..=cluster.servers).map(|other| format!("set latency {latency}ms on S1-S{other}"));
        (links.collect::<Vec<_>>().join("; "), &["as the leader"])
    },
    |cluster, _| {
        (if cluster.servers == 3 { "crash S2; crash S3" } else { "crash S1; crash S2; crash S5" }.into(), &["Restart"])
    },
    |cluster, _| {
        (if cluster.servers == 3 { "partition S1 | S2 | S3" } else { "partition S1 S2 | S3 S4 | S5" }.into(), &["Heal"])
    },
    |_, dice| {
        let size = dice.between(350, 450);
        (format!("set load 2/s; set bandwidth 1MB/s; set entry-size {size}KB"), &["Streaming", "Election timeout"])
    },
    |cluster, _| {
        let timeout = format!("{}ms..{}ms", cluster.round_trip / 4, cluster.round_trip / 2);
        (format!("set election-timeout {timeout}; timeout S2"), &["Election timeout"])
    },
    |_, dice| (format!("set loss {}%", dice.between(50, 60)), &["No lost messages"]),
];

/// Runs a scenario in which `;` separates the actions of one moment.
fn run_until(text: &str, time: Time) -> Run {
    let text = &text.replace("; ", "\nafter 0ms ");
    let scenario = parse(text).unwrap_or_else(|error| panic!("{error}\n{text}")).scenario;
    let mut run = Run::new(Arc::new(scenario), &mut Trace::silent());
    run.advance(time, usize::MAX, &mut Trace::silent());
    assert!(!run.is_halted(), "{text}");
    run
}

fn answer(run: &Run) -> Report {
    Analysis::of(run).expect("a load").finish()
}

fn answer_to(lines: &str, millis: u64) -> Report {
    answer(&run_until(&format!("raft 1\n{}\n", lines.replace(", ", "\n")), Time::millis(millis)))
}

fn names(report: &Report) -> Vec<&str> {
    report.suggestions.iter().map(|suggestion| suggestion.name.as_str()).collect()
}

/// Makes a change in the run itself, lets the backlog drain, and returns the figures of the time after that.
fn after_applying(run: &Run, suggestion: &Suggestion) -> WriteFigures {
    let mut scenario = run.scenario_until_now();
    scenario.steps.push(Step { trigger: Trigger::At(run.world().now()), actions: suggestion.actions.clone() });
    let mut run = run.clone();
    run.rewrite(Arc::new(scenario));
    let settings = run.world().settings().all();
    // Few writes, and stalls by chance, need a long time to average out.
    let (drained, end) = if settings.load < 10 || settings.loss_percent > 0 { (10, 50) } else { (10, 13) };
    run.advance(Time::seconds(end), usize::MAX, &mut Trace::silent());
    assert!(!run.is_halted() && run.world().checker().violations().is_empty());
    run.world().metrics().writes().unwrap().between(Time::seconds(drained), Time::seconds(end))
}

fn is_within_a_tenth(one: u64, other: u64) -> bool {
    one.abs_diff(other) * 10 <= other
}

#[test]
fn the_answer_names_a_planted_limit_and_its_first_change_keeps_its_promise() {
    let mut failures = Vec::new();
    for seed in 0..effort::runs(220).max(LIMITS.len() as u64) {
        let mut dice = Dice(seed);
        let cluster = healthy(seed, &mut dice);
        let (limit, cures) = LIMITS[seed as usize % LIMITS.len()](&cluster, &mut dice);
        let text = format!("{}at 1s {limit}\n", cluster.text);
        let run = run_until(&text, ASKED_AT);
        let report = answer(&run);
        if !names(&report).iter().any(|name| cures.iter().any(|cure| name.contains(cure))) {
            failures.push(format!("{:?} lacks {cures:?}:\n{text}", names(&report)));
            continue;
        }
        let first = &report.suggestions[0];
        let figures = after_applying(&run, first);
        let tenths = figures.per_second(figures.committed * 10);
        if !is_within_a_tenth(tenths, first.figures.tenths_per_second) {
            failures.push(format!("{} promises {:?}, and gives {figures:?}:\n{text}", first.name, first.figures));
        }
    }
    assert!(failures.is_empty(), "{} failures\n{}", failures.len(), failures.join("\n"));
}

#[test]
fn a_healthy_cluster_gets_no_false_advice() {
    for seed in 0..effort::runs(50).max(2) {
        let cluster = healthy(seed, &mut Dice(!seed));
        let run = run_until(&cluster.text, ASKED_AT);
        let report = answer(&run);
        assert!(report.keeps_up() && report.lag.is_none(), "{report:?}");
        assert_eq!(names(&report), ["Half the network latency"], "{}", cluster.text);
        let half = &report.suggestions[0];
        let promised = half.figures.latency.median().expect("a steady run");
        assert!(is_within_a_tenth(after_applying(&run, half).median.unwrap().0, promised.0), "{}", cluster.text);
    }
}

#[test]
fn the_trials_get_their_cures_when_asked_before_the_first_election() {
    let trial = |name| answer(&run_until(Trial::find(name).unwrap().scenario, Time::ZERO));
    let millis = |latency: Latency| latency.median().map(|median| median.0 / 1_000);

    let report = trial("pipelining");
    let unchanged = report.unchanged.unwrap();
    assert!(unchanged.tenths_per_second == 21_333 && unchanged.latency == Latency::KeepsGrowing);
    assert_eq!(names(&report), ["Pipelined", "512 entries per message", "Half the network latency"]);
    assert_eq!(report.suggestions[0].figures.throughput(), "3,000");
    assert_eq!(millis(report.suggestions[0].figures.latency), Some(30));
    assert_eq!(report.footnote(), "No improvement: heartbeat interval and another leader.");

    let report = trial("batch");
    assert_eq!(report.headline(), "The cluster commits 400 of 1,000 writes/s.");
    assert_eq!(names(&report)[..2], ["Pipelined", "64 entries per message"]);

    let report = trial("far-leader");
    assert!(report.keeps_up() && millis(report.unchanged.unwrap().latency).is_some_and(|it| it.abs_diff(160) < 5));
    assert_eq!(names(&report), ["S2 as the leader", "Half the network latency"]);

    let report = trial("large-entries");
    assert_eq!(report.headline(), "The cluster commits none of its 2 writes/s.");
    assert_eq!(names(&report)[..2], ["Streaming", "Election timeout of 1.0 s to 2.0 s"]);
}

#[test]
fn the_restart_has_the_present_members_leader_settings_and_faults_and_is_a_valid_text() {
    let lines = "servers 4, set load 50/s, set latency 30ms on S1-S2, at 0ms timeout S1, at 300ms add S5, \
        at 900ms remove S4, at 1200ms transfer to S3, at 1500ms set batch 2; set batch 3; crash S1; clock S2 x1.1, \
        at 1600ms cut S5->S2; hold S2->S5 append, at 5s crash S3";
    let report = answer_to(lines, 2_000);
    let text = format(&report.scenario);
    assert_eq!(parse(&text).expect("a scenario").scenario, report.scenario);
    for part in
        ["servers S1 S2 S3 S5", "set batch 3", "30ms on S1", "timeout S3", "crash S1", "x1.1", "cut S5->S2", "hold"]
    {
        assert!(text.contains(part), "{part} in {text}");
    }
    assert!(!text.contains("set batch 2") && !text.contains("crash S3"), "{text}");
    for Suggestion { scenario, .. } in &report.suggestions {
        assert_eq!(Scenario { steps: report.scenario.steps.clone(), ..scenario.clone() }, report.scenario);
    }
}

#[test]
fn a_leader_stays_although_its_links_are_now_too_slow_for_an_election() {
    let lines = "servers 3, set latency 10ms, set load 50/s, at 0ms timeout S1, at 200ms set latency 100ms, \
        at 1s set latency 190ms, at 2s set latency 280ms";
    let report = answer_to(lines, 4_000);
    assert!(report.keeps_up(), "{}", report.headline());
}

#[test]
fn a_run_with_a_backlog_from_earlier_settings_is_still_recovering() {
    let lines = "servers 3, set latency 10ms, set batch 1, set load 200/s, at 0ms timeout S1, at 3s set batch 8";
    assert_eq!(answer_to(lines, 2_900).lag, None);
    let report = answer_to(lines, 4_000);
    assert!(report.keeps_up() && report.lag.is_some_and(|lag| lag.contains("still recovering")));
    assert_eq!(answer_to(lines, 9_000).lag, None);
    assert_eq!(answer_to("set loss 40%, set load 300/s", 3_000).lag, None, "it never recovers");
}

#[test]
fn a_run_that_never_reaches_the_speed_of_its_restart_is_cured_as_it_is() {
    // Both streams wait behind a few very slow batches, while heartbeats keep the leader in office.
    let text = "raft 1\nservers 3\nset latency 10ms\nset replication streaming\nset load 500/s\n\
        at 0ms timeout S1\nat 1s set latency 100s\nat 1010ms set latency 10ms\n";
    let run = run_until(text, ASKED_AT);
    let report = answer(&run);
    assert_eq!(report.headline(), "The cluster commits none of its 500 writes/s.");
    assert!(report.is_stuck && report.lag.is_none());
    assert!(is_within_a_tenth(after_applying(&run, &report.suggestions[0]).committed_per_second(), 500));
}

#[test]
fn a_change_that_leaves_a_growing_disk_queue_does_not_come_first() {
    let lines =
        "servers 3, set latency 2ms, set fsync 4ms, set replication pipelined, set load 800/s, at 0ms timeout S1";
    assert_eq!(names(&answer_to(lines, 1_000))[0], "Group commit");
    let report = answer_to(&format!("set window 2, {lines}"), 1_000);
    assert!(report.keeps_up() && report.headline().ends_with("further behind."), "{}", report.headline());
    assert_eq!(names(&report)[0], "Group commit");
}

#[test]
fn a_change_that_deposes_the_leader_has_a_warning() {
    // The near follower is cut off, and raises its term with each timeout.
    let lines = "servers 3, set latency 1ms, set latency 30ms on S1-S2, set replication pipelined, set load 50/s, \
        at 0ms timeout S1, at 200ms isolate S3";
    let warning = |millis| {
        let report = answer_to(lines, millis);
        report.suggestions.into_iter().find(|it| it.name == "Heal all links").expect("the cure").warning
    };
    assert_eq!(warning(210), None);
    assert_eq!(warning(2_000).as_deref(), Some("Tried on the present run, this deposed the leader S1."));
}

#[test]
fn a_change_after_which_the_present_elections_go_on_comes_last_and_has_a_warning() {
    let text = format!(
        "raft 1\nseed 26\nset latency 20ms..24ms\nset replication pipelined\nset window 64\nset load 228/s\n{FOR_LOAD}\
         at 0ms timeout S1\nat 1s set entry-size 2KB; set window-bytes 16KB; set bandwidth 319KB/s\n"
    );
    let report = answer(&run_until(&text, Time::seconds(3)));
    let [first, .., last] = &report.suggestions[..] else { panic!("{report:?}") };
    assert!(last.name == "Twice the bandwidth", "{:?}", names(&report));
    assert!(last.figures.tenths_per_second > first.figures.tenths_per_second);
    assert!(last.warning.as_ref().is_some_and(|warning| warning.contains("gave only")), "{:?}", last.warning);
}

#[test]
fn a_server_that_has_lost_its_disk_is_not_restarted() {
    let report = answer_to("servers 3, set load 50/s, at 0ms timeout S1, at 500ms wipe S2; crash S3", 1_000);
    assert_eq!(names(&report), ["Restart S3"]);
    let report = answer_to("servers 3, set load 50/s, at 0ms timeout S1, at 500ms wipe S2; wipe S3", 1_000);
    assert_eq!(report.introduction(), "None of the changes that were tried makes it faster.");
}

#[test]
fn multi_paxos_gets_only_changes_that_it_has() {
    let report = answer_to("protocol multi-paxos, servers 3, set latency 10ms, set batch 1, set load 100/s", 0);
    assert_eq!(names(&report)[0], "Pipelined");
}

#[test]
fn a_change_also_reaches_links_with_their_own_value() {
    let report = answer_to("servers 2, set latency 10ms, set latency 40ms on S1->S2, set load 20/s", 0);
    let half = report.suggestions.iter().find(|it| it.name == "Half the network latency").expect("a gain");
    let latency = |action: &Action| match action {
        Action::Set(set) if matches!(set.change, Change::Latency(_)) => set.to_string(),
        other => panic!("{other:?}"),
    };
    assert_eq!(half.actions.iter().map(latency).collect::<Vec<_>>(), ["latency 5ms", "latency 20ms on S1->S2"]);
}

#[test]
fn the_size_of_the_slices_changes_nothing() {
    let run = run_until("raft 1\nservers 3\nset batch 1\nset load 60/s\n", Time::millis(100));
    let mut analysis = Analysis::of(&run).unwrap();
    let sliced = std::iter::repeat_with(|| analysis.advance(7)).flatten().next();
    assert_eq!(sliced, Some(answer(&run)));
    assert_eq!(Analysis::of(&run_until("raft 1\n", Time::ZERO)).err(), Some(Obstacle::NoLoad));
}

#[test]
#[ignore = "long: several runs reach the limit of events"]
fn a_very_busy_cluster_is_cut_short_and_says_so() {
    let report =
        answer_to("servers 7, set latency 1ms, set replication pipelined, set window 512, set load 20000/s", 0);
    assert!(report.keeps_up() && report.footnote().contains("cut short"), "{report:?}");
}

#[test]
fn the_question_is_known_in_several_wordings() {
    for (text, is_it) in [
        ("Why are writes slow?", true),
        ("why is it so slow", true),
        ("what is the bottleneck", true),
        ("low throughput", true),
        ("why is the latency so high?", true),
        ("为什么写入很慢？", true),
        ("slow follower", false),
        ("why is entry 4 not committed?", false),
        ("why is it so", false),
    ] {
        assert_eq!(is_asked(text), is_it, "{text}");
    }
}
