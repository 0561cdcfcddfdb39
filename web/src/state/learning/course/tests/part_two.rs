//! Tests of "Raft in production", whose harm is often a delay, and whose rules are settings or actions.

use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_scenario::format_action;

use super::*;

/// The stops at which not all messages can be halfway, by the title of their run and their milliseconds.
const NOT_HALFWAY: [(&str, &[u64]); 4] = [
    // Pipelined messages follow each other on one link.
    ("Waiting for each reply", &[295, 305]),
    // Messages queue on links with little bandwidth.
    ("No limit", &[305, 525]),
    ("The large entry", &[275, 555]),
    ("A longer timeout", &[1205, 1715]),
];

pub(super) fn is_exempt_from_halfway(stop: &LessonStop, now: Time) -> bool {
    let is_now = |times: &[u64]| times.iter().any(|time| Time::millis(*time) == now);
    NOT_HALFWAY.iter().any(|(title, times)| *title == stop.run.scenario().title && is_now(times))
}

fn chapter(name: &str) -> LessonScript {
    let course = Course::first();
    script(&course.chapters[course.number(name).expect(name) - 1])
}

/// Returns the faults and requests of a detour's run, without the actions that play its rule.
fn faults(detour: &str, scenario: &Scenario) -> Vec<(Trigger, String)> {
    let of_rule: &[&str] = match detour {
        "fixed-wait" | "one-at-a-time" => &["reconfigure", "add"],
        "watchdog" => &["crash", "restart"],
        _ => &[],
    };
    let all = events(scenario).into_iter().map(|(trigger, action)| (trigger.clone(), format_action(action)));
    all.filter(|(_, action)| used(of_rule, action).is_none()).collect()
}

fn end_of(scenario: &Scenario) -> Run {
    Run::played(scenario.clone(), 50_000).0
}

#[test]
fn each_other_rule_survives_one_fault_and_suffers_from_another_that_the_right_rule_survives() {
    let mut trade_offs = Vec::new();
    for script in scripts_of_part(1) {
        let right = script.stops().last().expect("a stop").run.scenario();
        assert!(survives(right) && script.detours().next().is_some(), "{}", right.title);
        for (_, detour) in script.detours() {
            let (name, stops) = (&*detour.name, detour.script.stops());
            let [first, second] = [&stops[0], &stops[stops.len() - 1]].map(|stop| stop.run.scenario());
            let control = detour.control.as_ref().expect("a run with the right rule");
            // This rule harms no client. Its claims show the unfinished change, which the control run finishes.
            let is_harmless = name == "one-at-a-time";
            assert_eq!([first, second, control].map(survives), [true, is_harmless, true], "{name}");
            assert_eq!((&first.bugs, &first.rules), (&second.bugs, &second.rules), "{name}");
            assert!(control.bugs.is_empty() && control.rules.is_empty(), "{name}");
            assert!(faults(name, control).starts_with(&faults(name, second)), "{name}");
            let is_safe = end_of(second).world().holds(&Predicate::Linearizable);
            // A delay is a harm only if the right rule has answered by then.
            assert!(!is_safe || end_of(control).world().now() <= end_of(second).world().now(), "{name}");
            assert!(is_safe || detour.price.is_none(), "{name}");
            trade_offs.extend(detour.price.is_some().then(|| detour.name.clone()));
        }
    }
    assert_eq!(
        trade_offs,
        ["never-retry", "one-at-a-time", "ignore-candidates", "watchdog", "no-window", "longer-timeout"]
    );
}

#[test]
fn each_chapter_has_at_most_ten_stops_and_two_predictions() {
    for script in scripts_of_part(1) {
        let predictions = script.stops().iter().filter(|stop| stop.question.is_some()).count();
        assert!(script.stops().len() <= 10 && predictions == 2, "{}", script.stops()[0].text);
    }
}

#[test]
fn clients_wait_as_long_as_the_captions_say() {
    // The messages between a client and the leader add 20 ms.
    for (name, stop, client, milliseconds) in [
        ("cheap-reads", 3, 2, 240),
        ("cheap-reads", 6, 2, 40),
        ("long-log", 3, 2, 120),
        ("long-log", 6, 2, 60),
        ("round-trips", 3, 3, 300),
        ("round-trips", 5, 3, 200),
        ("round-trips", 9, 3, 120),
    ] {
        let mut playback = at(&chapter(name).stops()[stop - 1]);
        let waited = |playback: &Playback| {
            let call = playback.world().client(ClientId(client))?.last_call()?;
            Some(call.result.as_ref()?.0.since(call.invoked))
        };
        if waited(&playback).is_none() {
            playback.release_to_clock();
            playback.seek(Time::seconds(1));
        }
        assert_eq!(waited(&playback), Some(Time::millis(milliseconds)), "{name} {stop}");
    }
}

#[test]
fn the_captions_on_the_way_tell_of_each_mechanism() {
    for (name, stop, expected) in [
        ("applied-twice", 2, "append"),
        ("cheap-reads", 5, "it first asks a majority"),
        ("cheap-reads", 9, "S2 delays the read"),
        ("long-log", 4, "S1 takes a snapshot up to entry 7"),
        ("long-log", 6, "S3 installs the snapshot up to entry 7"),
        ("new-server", 2, "S1 appends a new configuration"),
        ("returning-server", 9, "S3 grants S2 a pre-vote"),
        ("deaf-leader", 7, "S1 hears no majority, and steps down"),
        ("round-trips", 9, "S2 rejects the AppendEntries of S1"),
    ] {
        let script = chapter(name);
        let stop = &script.stops()[stop - 1];
        let said = Text::sentences(stop.run.captions(at(stop).records()));
        assert!(said.contains(expected), "{name}: {said}");
    }
}

#[test]
fn the_reader_continues_in_the_latest_part_that_is_begun() {
    let course = Course::first();
    let next = |chapters: Range<usize>| {
        let names: Vec<&str> = course.chapters[chapters].iter().map(|lesson| &*lesson.scenario).collect();
        course.next(&Done::read(&names.join(" ")))
    };
    assert_eq!([0..0, 0..12, 12..14, 12..21, 0..21].map(next), [Some(0), Some(12), Some(14), Some(0), None]);
}

#[test]
fn the_right_rule_is_not_usually_the_first_the_last_the_longest_or_the_shortest() {
    let mut counts = [0; 4];
    for script in scripts_of_part(1) {
        let stop = &script.stops()[script.detours().next().expect("a choice").0];
        let rules = || stop.choices().into_iter().map(|(words, _)| words);
        let marked =
            [rules().min(), rules().max(), rules().max_by_key(|it| it.len()), rules().min_by_key(|it| it.len())];
        counts.iter_mut().zip(marked).for_each(|(count, rule)| *count += usize::from(rule == stop.switch()));
    }
    assert!(counts.iter().all(|count| (2..=5).contains(count)), "{counts:?}");
}
