//! "Why are writes slow?": the answer is true of the run, names its cause, and keeps its promises.

mod planted;

use raft_core::Time;
use raft_library::bottleneck::{Analysis, Cause, Diagnosis, Latency, Obstacle, Report, is_asked};
use raft_library::random_faults::{Next, RandomFaults};
use raft_library::trials::Trial;
use raft_sim::metrics::WriteFigures;
use raft_sim::scenario::{Action, Change, parse};
use raft_sim::timeline::Timeline;
use raft_sim::world::event_log::Trace;
use raft_sim::world::run::Run;

/// Runs a scenario in which `;` separates the actions of one moment.
fn run_until(text: &str, time: Time) -> Timeline {
    let text = &text.replace("; ", "\nafter 0ms ");
    let scenario = parse(text).unwrap_or_else(|error| panic!("{error}\n{text}")).scenario;
    let mut timeline = Timeline::new(scenario);
    timeline.seek(time);
    timeline
}

fn answer(timeline: &Timeline) -> Report {
    Analysis::of(timeline).expect("a load").finish()
}

/// Returns the first part of the answer, without the experiments for the cures.
fn diagnose(timeline: &Timeline) -> Diagnosis {
    let mut analysis = Analysis::of(timeline).expect("a load");
    while analysis.diagnosis().is_none() {
        analysis.advance(10_000);
    }
    analysis.diagnosis().unwrap().clone()
}

fn run_lines(lines: &str, millis: u64) -> Timeline {
    run_until(&format!("raft 1\n{}\n", lines.replace(", ", "\n")), Time::millis(millis))
}

fn answer_to(lines: &str, millis: u64) -> Report {
    answer(&run_lines(lines, millis))
}

fn diagnosis_of(lines: &str, millis: u64) -> Diagnosis {
    diagnose(&run_lines(lines, millis))
}

fn names(report: &Report) -> Vec<&str> {
    report.suggestions.iter().map(|suggestion| suggestion.name.as_str()).collect()
}

/// Plays a run to the end of a period, and returns what its charts show for that period.
fn charts(run: &mut Run, from: Time, to: Time) -> WriteFigures {
    run.advance(to, usize::MAX, &mut Trace::silent());
    run.world().metrics().writes().unwrap().between(from, to)
}

/// Returns the number that follows some words in a sentence, and the word after it.
fn figure_after<'a>(sentence: &'a str, words: &str) -> Option<(f64, &'a str)> {
    let mut rest = sentence.split_once(words)?.1.split_whitespace();
    Some((rest.next()?.replace(',', "").parse().ok()?, rest.next()?.trim_end_matches([',', '.'])))
}

fn time_after(sentence: &str, words: &str) -> Option<Time> {
    let (number, unit) = figure_after(sentence, words)?;
    Some(Time((number * if unit == "s" { 1e6 } else { 1e3 }).round() as u64))
}

#[test]
fn under_random_faults_and_membership_changes_the_first_sentence_agrees_with_the_charts() {
    let mut blames_faults = false;
    for seed in 0..effort::runs(60).max(3) {
        let mode = ["stop-and-wait", "pipelined", "streaming"][seed as usize % 3];
        let text = format!(
            "raft 1\nservers 4\nseed {seed}\nset replication {mode}\nset ordered-links on\nset backtrack term\nset load 100/s\n"
        );
        let mut timeline = run_until(&text, Time::ZERO);
        let mut faults = RandomFaults::default();
        let mut changes =
            parse("raft 1\nservers 4\nat 0ms add S5\n  remove S2\n").unwrap().scenario.steps.remove(0).actions;
        for frame in 1..50 + seed * 17 % 60 {
            timeline.seek(Time(frame * 100_003));
            if let Next::Step(actions) = faults.next(timeline.run()) {
                timeline.act_here(actions).unwrap();
            }
            let is_due = !changes.is_empty() && frame * changes.len() as u64 >= 20 + seed % 20;
            if is_due && timeline.act(changes[0].clone()).is_ok() {
                changes.remove(0);
            }
        }
        assert!(changes.is_empty(), "seed {seed}");

        let diagnosis = diagnose(&timeline);
        let period = diagnosis.period_text(timeline.now());
        let end = time_after(&period, " to ").unwrap();
        assert_eq!(period.contains("ahead"), end > timeline.now());
        let shown = charts(&mut timeline.run().clone(), time_after(&period, "from").unwrap(), end);
        let said = diagnosis.headline.as_str();
        let rate = shown.committed_per_second() as f64;
        let agrees = if let Some((committed, _)) = figure_after(said, "The cluster commits") {
            (committed - rate).abs() <= 2.0
        } else if let Some(time) = time_after(said, "rites take") {
            let quantile = if said.contains("slowest") { shown.p99 } else { shown.median };
            quantile.is_some_and(|shown| shown.0.abs_diff(time.0) <= shown.0 / 10)
        } else if said == "The cluster keeps up with 100 writes/s." {
            shown.refused + shown.lost == 0 && (rate - 100.0).abs() <= 5.0
        } else {
            said.starts_with("Nothing commits") && shown.committed == 0
        };
        assert!(agrees && diagnosis.causes != [Cause::Unknown], "seed {seed}: {said} {period}\n{shown:?}");
        blames_faults |= diagnosis.causes.contains(&Cause::Faults);
    }
    assert!(blames_faults);
}

#[test]
fn the_first_sentence_names_the_servers_and_values_behind_each_cause() {
    for (header, steps, millis, ending) in [
        (
            "set fsync 40ms on S2, set fsync 40ms on S3, set disk-blocks on",
            "",
            3_000,
            "disk writes on S2 and S3 take 40 ms.",
        ),
        ("set fsync 1ms rarely 100ms, set latency 1ms", "", 0, "1 % of the disk writes stall for 100 ms."),
        ("set heartbeat 400ms, set load 2/s", "", 0, "too short for a heartbeat every 400 ms."),
        (
            "set election-timeout 2s..3s",
            "at 3010ms crash leader",
            3_100,
            "Nothing commits, because S1 crashed at 3.0 s.",
        ),
        (
            "",
            "at 2s crash S2, when S1 commit >= 120 within 5s, after 0ms crash follower",
            4_000,
            "S3 crashed at 2.4 s.",
        ),
        ("", "at 3s crash S1, at 3050ms restart S2", 3_100, "because S1 crashed at 3.0 s."),
        ("", "at 1s cut S1->S3, at 1s cut S2->S3", 4_000, "the incoming links of S3 were cut at 1.0 s."),
        (
            "bug prevote-bumps-term, set pre-vote on",
            "at 2s isolate S3, at 3s heal",
            4_000,
            "the servers have the bug prevote-bumps-term.",
        ),
        ("set disk-blocks on, set fsync 15ms, set fsync 90ms on S3", "", 0, "disk writes on S1 and S2 take 15 ms."),
        // Commits wait for the distant S3 only because of this disk.
        ("set latency 40ms on S1-S3, set fsync 90ms on S2, set disk-blocks on", "", 0, "disk writes on S2 take 90 ms."),
        (
            "set latency 60ms on S1-S2",
            "at 1s crash S3",
            4_000,
            "the leader S1 needs S2 for a majority, at a round trip of 120 ms.",
        ),
        (
            "set latency 50ms on S1-S3, set latency 50ms on S2-S3, set never-leads on on S2, set election-timeout 500ms..600ms",
            "at 1s crash S1, at 3s restart S1",
            20_000,
            "because the leader S3 needs a round trip of 100 ms to reach a majority.",
        ),
        ("set election-timeout 200ms", "at 2s crash S1", 9_000, "too alike, so candidates split the votes."),
        (
            "set election-timeout 5ms..9ms on S3",
            "",
            0,
            "an election timeout of 5.0 ms on S3 is too short for a heartbeat every 50 ms.",
        ),
        ("set load 10/s", "at 200s crash S1", 200_100, "because S1 crashed at 200.0 s."),
    ] {
        let cluster = "servers 3, set latency 10ms, set replication pipelined, set load 50/s";
        let lines = format!("{cluster}, {header}, at 0ms timeout S1, {steps}");
        let headline = diagnosis_of(&lines, millis).headline;
        assert!(headline.ends_with(ending), "{lines}: {headline}");
    }
}

#[test]
fn the_trials_get_their_causes_and_cures_when_asked_before_the_first_election() {
    let trial = |name| answer(&run_until(Trial::find(name).unwrap().scenario, Time::ZERO));
    let millis = |latency: Latency| latency.median().map(|median| median.0 / 1_000);

    let report = trial("pipelining");
    assert_eq!(
        report.diagnosis.headline,
        "The cluster commits 2,133 of 3,000 writes/s, because stop-and-wait sends only 64 entries per round trip."
    );
    assert_eq!(report.diagnosis.evidence[0], "At 64 entries per round trip of 30 ms, that is 2,133 per second.");
    assert_eq!(names(&report), ["Pipelined", "512 entries per message", "Half the network latency"]);
    assert_eq!(report.suggestions[0].figures.throughput(), "3,000");
    assert_eq!(millis(report.suggestions[0].figures.latency), Some(30));

    let report = trial("far-leader");
    assert!(report.diagnosis.keeps_up && report.diagnosis.evidence[0].ends_with("is the round trip to a majority."));
    assert_eq!(names(&report), ["S2 as the leader", "Half the network latency"]);

    let report = trial("large-entries");
    assert_eq!(report.diagnosis.causes, [Cause::Bandwidth]);
    assert_eq!(names(&report)[..2], ["Streaming", "Election timeout of 1.0 s to 2.0 s"]);
}

#[test]
fn later_steps_do_not_count_even_if_they_were_played() {
    let text = "raft 1\nservers 3\nset latency 10ms\nset batch 1\nset load 100/s\nat 0ms timeout S1\nat 3s crash S1\n";
    let mut rewound = run_until(text, Time::seconds(6));
    rewound.seek(Time::seconds(2));
    let report = answer(&rewound);
    assert_eq!(report.diagnosis.causes, [Cause::Limits]);
    assert_eq!(report, answer(&run_until(text, Time::seconds(2))));
}

#[test]
fn a_cluster_recovers_only_while_its_backlog_drains() {
    let lines = "servers 3, set latency 10ms, set batch 1, set load 200/s, at 0ms timeout S1, at 6s set batch 8";
    assert_eq!(diagnosis_of(lines, 5_900).recovering, None);
    let draining = diagnosis_of(lines, 6_000);
    assert!(!draining.keeps_up && draining.recovering.is_some_and(|it| it.contains("commits 400 writes/s")));
    let drained = diagnosis_of(lines, 18_000);
    assert!(drained.keeps_up && drained.recovering.is_none());
}

#[test]
fn a_batch_that_outlasts_the_election_timeout_is_named_and_is_no_recovery() {
    let lines = "servers 3, set backtrack term, set latency 1ms, set bandwidth 1MB/s, set entry-size 8KB, set load 50/s, \
        at 0ms timeout S1, at 500ms crash S3, at 4s restart S3";
    let report = answer_to(lines, 20_000);
    let diagnosis = &report.diagnosis;
    assert!(!diagnosis.keeps_up && diagnosis.recovering.is_none() && !report.is_replayed, "{diagnosis:?}");
    assert!(diagnosis.headline.contains("S3 has not caught up since its restart at 4.0 s"), "{diagnosis:?}");
    assert!(diagnosis.evidence[1].starts_with("A full message of 64 entries takes 514 ms"), "{diagnosis:?}");
    assert_eq!(report.suggestions[0].figures.throughput(), "50");
}

#[test]
fn a_latency_that_has_levelled_off_at_the_limit_does_not_keep_growing() {
    let lines = "servers 3, set latency 20ms, set load 4000/s, at 0ms timeout S1";
    let latency = |millis| diagnosis_of(lines, millis).figures.unwrap().latency_text();
    assert_eq!(latency(3_000), "keeps growing");
    assert_eq!(latency(7_000), "2.5 s");
}

#[test]
fn a_run_that_earlier_settings_have_blocked_is_cured_as_it_is() {
    // Both streams wait behind a few very slow batches, while heartbeats keep the leader in office.
    let lines = "servers 3, set latency 10ms, set replication streaming, set load 500/s, at 0ms timeout S1, \
        at 1s set latency 100s, at 1010ms set latency 10ms";
    let report = answer_to(lines, 2_500);
    assert_eq!(report.diagnosis.headline, "Nothing commits, because earlier settings have left a backlog.");
    assert_eq!(report.suggestions[0].figures.throughput(), "500");
}

#[test]
fn the_answer_right_after_a_repair_is_about_the_repaired_cluster() {
    let text = "raft 1\nservers 3\nset load 50/s\nat 0ms timeout S1\nat 1s crash S2; crash S3\n";
    let mut timeline = run_until(text, Time::seconds(25));
    timeline.act_here(answer(&timeline).suggestions.remove(0).actions).unwrap();
    assert!(answer(&timeline).diagnosis.keeps_up);
}

#[test]
fn a_change_that_leaves_a_growing_disk_queue_does_not_come_first() {
    let lines = "servers 3, set latency 2ms, set fsync 4ms, set replication pipelined, set window 2, set load 800/s, \
        at 0ms timeout S1";
    let report = answer_to(lines, 1_000);
    assert!(report.diagnosis.evidence.iter().any(|it| it.contains("long queue")), "{:?}", report.diagnosis);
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
fn each_sufficient_repair_is_offered_and_only_healing_deposes_a_partitioned_leader() {
    let lines = "servers 5, set latency 5ms, set load 50/s, at 0ms timeout S1, \
        at 500ms partition S1 S2 | S3 S4 S5; crash S4";
    let report = answer_to(lines, 2_000);
    assert_eq!(names(&report), ["Restart S4", "Heal all links"]);

    let warnings: Vec<_> = report.suggestions.iter().map(|repair| repair.warning.as_deref()).collect();
    assert_eq!(warnings, [None, Some("Tried on the present run, this deposed the leader S1.")]);
}

#[test]
fn a_change_whose_figures_may_not_last_has_a_warning() {
    for (lines, name, warning) in [
        ("set fsync 1ms rarely 100ms, set disk-blocks on", "Half the disk time", "Chance plays a part"),
        ("set fsync 30ms", "Stop-and-wait", "A disk has a long queue"),
    ] {
        let cluster = "servers 3, set latency 2ms, set replication pipelined, set window 512, set load 200/s";
        let report = answer_to(&format!("{cluster}, {lines}, at 0ms timeout S1"), 1_000);
        let found = report.suggestions.iter().find(|it| it.name.starts_with(name)).and_then(|it| it.warning.as_ref());
        assert!(found.is_some_and(|it| it.contains(warning)), "{lines}: {found:?} in {:?}", names(&report));
    }
}

#[test]
fn a_cancelled_transfer_is_not_measured() {
    let lines = "servers 3, set replication pipelined, set load 50/s, set latency 10ms, at 0ms timeout S1, \
        at 500ms set latency 90ms on S1-S2; set latency 90ms on S1-S3";
    let report = answer_to(lines, 2_000);
    assert_eq!(report.not_in_effect, ["another leader"]);
    assert!(report.without_effect.iter().all(|name| name != "another leader"));
}

#[test]
#[ignore = "long: needs thousands of writes under way"]
fn a_window_of_nearly_empty_messages_is_named_without_their_size() {
    let report = answer_to("servers 3, preset etcd-3.6, set latency 100ms, set load 15000/s, at 0ms timeout S1", 3_000);
    assert!(report.diagnosis.headline.ends_with("only 512 messages in flight."), "{:?}", report.diagnosis);
    assert_eq!(names(&report)[..2], ["4,096 messages in flight", "Adaptive batching"]);
}

#[test]
#[ignore = "long: the highest load"]
fn the_highest_load_gets_its_cause() {
    assert_eq!(diagnosis_of("set load 100000/s, at 0ms timeout S1", 0).causes, [Cause::Limits]);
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
    let mut progress = Vec::new();
    let slice = || {
        progress.push(analysis.percent_done());
        analysis.advance(7)
    };
    let sliced = std::iter::repeat_with(slice).flatten().next();
    assert!(progress.is_sorted() && progress[0] == 0 && progress.last() > Some(&50));
    assert_eq!(sliced, Some(answer(&run)));
    assert_eq!(Analysis::of(&run_until("raft 1\n", Time::ZERO)).err(), Some(Obstacle::NoLoad));
}

#[test]
#[ignore = "long: several runs reach the limit of events"]
fn an_experiment_that_is_cut_short_clears_nothing() {
    let report = answer_to("servers 9, set latency 1ms, set window 512, set load 40000/s, at 0ms timeout S1", 0);
    assert!(report.is_cut_short && report.diagnosis.causes == [Cause::Limits], "{:?}", report.diagnosis);
    assert_eq!(report.not_measured, ["replication mode"]);
    assert!(report.without_effect.iter().all(|name| name != "replication mode"));
}

#[test]
#[ignore = "long: needs thousands of writes under way"]
fn the_limit_of_the_simulator_is_named_as_such() {
    let lines = "servers 2, set latency 250ms, set election-timeout 2s..4s, set replication pipelined, set window 5000, \
        set load 10000/s, at 0ms timeout S1";
    assert_eq!(diagnosis_of(lines, 0).causes, [Cause::Simulator]);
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

#[test]
fn without_a_leader_the_sending_limits_get_no_blame() {
    let diagnosis = diagnosis_of("set fsync 200ms, set batch 1, set load 100/s", 3_000);
    assert_eq!(diagnosis.causes, [Cause::Disk], "{diagnosis:?}");
}

#[test]
fn a_batch_that_its_bytes_limit_is_named_with_its_real_number_of_entries() {
    let diagnosis = diagnosis_of("servers 3, set latency 50ms, set batch-bytes 1KiB, set load 600/s", 3_000);
    assert!(
        diagnosis.headline.ends_with("only 48 entries (the batch limit of 1 KiB) per round trip."),
        "{diagnosis:?}"
    );
    assert_eq!(diagnosis.evidence[0], "At 48 entries per round trip of 100 ms, that is 480 per second.");
}

#[test]
fn check_quorum_cures_a_leader_that_gets_no_replies() {
    let report = answer_to("servers 3, set load 20/s, at 0ms timeout S1, at 1s cut S2->S1; cut S3->S1", 4_000);
    assert!(names(&report).contains(&"CheckQuorum"), "{:?}", names(&report));
}
