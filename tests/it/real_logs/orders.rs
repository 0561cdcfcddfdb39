//! The law of order: the table of leaders does not depend on how an operator hands over the lines, and fewer lines say
//! less, but nothing else. The leaders and their times come from the simulated run.

use std::collections::BTreeSet;

use raft_sim::explore::Chance;
use raft_sim::formats::foreign_traces::{Ending, Gap, LeaderInterval, Moment, Reading, Reason};

use super::*;

/// The moment at which [`time`] begins, in microseconds of its day.
const START: i64 = (17 * 60 + 42) * 60 * SECOND;
const SECOND: i64 = 1_000_000;
const DAY: i64 = 86_400 * SECOND;

/// A row of the table. Its times are microseconds of the run, and `None` if the table has a `?`.
#[derive(Clone, PartialEq, Debug)]
struct Row {
    term: Option<u64>,
    leader: u64,
    from: Option<i64>,
    end: Option<(Option<i64>, Ending)>,
}

/// Returns the server that has this name in a line, a prefix or a file.
fn server_named(name: &str) -> u64 {
    let names = |n: u64| {
        let of_lines = [format!("8e9e05c50001{n:04x}"), format!("10.1.0.{n}:8300"), format!("Na1t{n}xYz")];
        of_lines.into_iter().chain(["", "S", "s", "orders", "orders-"].map(|start| format!("{start}{n}")))
    };
    let of_tikv = || name.strip_suffix('1')?.parse().ok();
    (1..=9).find(|n| names(*n).any(|known| known == name)).or_else(of_tikv).unwrap_or_else(|| panic!("{name}"))
}

fn table(files: &[(String, String)]) -> Vec<Row> {
    let mut reading = Reading::of_files(files.to_vec(), None).expect("files");
    loop {
        match reading.go_on(u64::MAX) {
            Ok(false) => {}
            Ok(true) => break,
            Err(error) if error.what.contains("no line says") => return Vec::new(),
            Err(error) => panic!("{error}"),
        }
    }

    let (report, _) = reading.end().expect("an end");
    assert!(report.findings.is_empty(), "{:?}\n{files:#?}", report.findings);
    let time = |at: Moment| (at != Moment::default()).then(|| at.0 % DAY - START);
    let row = |reign: &LeaderInterval| Row {
        term: reign.term,
        leader: server_named(&reign.leader),
        from: time(reign.from),
        end: reign.lost.map(|(at, _)| time(at)).zip(report.ending(reign)),
    };
    report.leadership.iter().flat_map(|group| &group.leaders).map(row).collect()
}

fn one_file(text: String) -> Vec<(String, String)> {
    vec![("all.log".into(), text)]
}

fn reversed(text: &str) -> String {
    text.split_inclusive('\n').rev().collect()
}

fn lines_where(text: &str, keep: impl Fn(usize, &str) -> bool) -> String {
    text.split_inclusive('\n').enumerate().filter(|(nth, line)| keep(*nth, line)).map(|(_, line)| line).collect()
}

/// Returns the log of each server that has a line.
fn files_of(form: Form, collector: Collector, run: &[Change]) -> Vec<(String, String)> {
    let file = |n: u64| {
        let own = Vec::from_iter(run.iter().copied().filter(|(_, server, ..)| *server == n));
        (format!("s{n}.log"), joined(lines(form, collector, (1, "orders"), &own, &|_| 0)))
    };
    (1..=9).map(file).filter(|(_, text)| !text.is_empty()).collect()
}

fn shuffled(mut files: Vec<(String, String)>, chance: &mut Chance) -> Vec<(String, String)> {
    files.sort_by_cached_key(|_| chance.below(1_000));
    files
}

fn cat(files: &[(String, String)]) -> String {
    files.iter().map(|(_, text)| &**text).collect()
}

/// Returns a log as Docker's `json-file` driver stores it, by a clock in another zone.
fn in_docker(text: &str) -> String {
    let record = |(nth, line): (usize, &str)| {
        let line = line.replace('\\', "\\\\").replace('"', "\\\"").replace('\t', "\\t");
        format!("{{\"log\":\"{line}\\n\",\"stream\":\"stderr\",\"time\":\"2026-03-24T09:00:00.{nth:09}Z\"}}\n")
    };
    text.lines().enumerate().map(record).collect()
}

/// Returns up to four files for each server, in the order of their names: `s1.log`, `s1.log.1`, … The newest is first.
fn rotated(form: Form, collector: Collector, run: &[Change], chance: &mut Chance) -> Vec<(String, String)> {
    let mut files = Vec::new();
    for (name, text) in files_of(form, collector, run) {
        let server = server_named(name.trim_end_matches(".log"));
        let times = Vec::from_iter(run.iter().filter(|change| change.1 == server).map(|(at, ..)| *at as i64));
        let mut lines = Vec::from_iter(text.split_inclusive('\n'));
        // hashicorp/raft begins with a line about its members.
        let first_change = lines.len() - times.len();

        // A file can end within an election, but it is not full after a second or two.
        let lasts = |times: &[i64]| times.last().zip(times.first()).is_some_and(|(to, from)| to - from > 2 * SECOND);
        let mut end = times.len();
        let mut pieces = Vec::new();
        for _ in 0..3 {
            let start = chance.below(end as u64) as usize;
            if lasts(&times[..start]) && lasts(&times[start..end]) {
                pieces.push(lines.split_off(first_change + start));
                end = start;
            }
        }
        pieces.push(lines);

        let name = |age: usize| if age == 0 { name.clone() } else { format!("{name}.{age}") };
        files.extend(pieces.iter().enumerate().map(|(age, lines)| (name(age), lines.concat())));
    }
    files
}

/// Returns true if a row is an election of the run. A time stamp can have whole seconds.
fn is_true(row: &Row, run: &[Change]) -> bool {
    run.iter().any(|&(at, server, term, event)| {
        let is_then = row.from.is_none_or(|from| (0..SECOND).contains(&(at as i64 - from)));
        matches!(event, Event::Leads) && server == row.leader && row.term.is_none_or(|own| own == term) && is_then
    })
}

/// Returns true if a row of some lines says no more than the rows of all lines.
fn follows_from(row: &Row, whole: &[Row]) -> bool {
    whole.iter().enumerate().any(|(nth, full)| {
        let is_same = full.leader == row.leader
            && (row.term.is_none() || row.term == full.term)
            && (row.from.is_none() || row.from == full.from);
        let Some((to, ending)) = row.end else { return is_same };
        let Some((full_to, full_ending)) = full.end else { return false };

        // Fewer lines can show the end later, and less of the time until the next leader.
        let outage = whole.get(nth + 1).and_then(|next| Some(next.from? - full_to?)).unwrap_or(0).max(0);
        let is_gap_true = match ending.gap {
            Some(Gap::Exact(_)) => ending.gap == full_ending.gap,
            Some(Gap::AtLeast(least)) => least.0 as i64 <= outage,
            Some(Gap::Unknown) | None => true,
        };
        // If the true successor is missing, the lines of a later one can show a reason.
        let has_other_successor = ending.gap == Some(Gap::Unknown) && full_ending.reason == Reason::Unknown;
        let is_reason_true = [Reason::Unknown, full_ending.reason].contains(&ending.reason) || has_other_successor;
        is_same && (to.is_none() || to >= full_to) && is_gap_true && is_reason_true
    })
}

fn runs() -> Vec<Vec<Change>> {
    let run = |seed| changes(&raft_sim::scenario::format(&chaos::scenario(seed)), Some(Time::seconds(5)));
    (0..effort::runs(24).max(6)).map(run).collect()
}

/// Returns a run that lasts minutes, so that a file can have several seconds, and has only the lines of real servers.
/// The simulator's trace also repeats a vote after a restart, and has a candidate's term before its vote.
fn like_real_servers(run: &[Change]) -> Vec<Change> {
    let mut votes = BTreeSet::new();
    let mut changes = Vec::new();
    for (index, &(at, server, term, event)) in run.iter().enumerate() {
        let is_logged = match (event, run.get(index + 1)) {
            (Event::Votes(_), _) => votes.insert((server, term)),
            (Event::Follows, Some(&(_, next, _, Event::Votes(to)))) => {
                (next, to) != (server, server) || votes.contains(&(server, term))
            }
            _ => true,
        };
        if is_logged {
            changes.push((100 * at, server, term, event));
        }
    }
    changes
}

fn is_dated(form: Form, collector: Collector) -> bool {
    !matches!(form, Student | LogrusShort) || !matches!(collector, Collector::None | Compose)
}

#[track_caller]
fn check_none_is_wrong(wrong: &BTreeMap<String, String>) {
    let examples: String = wrong.iter().map(|(kind, example)| format!("{kind}: {example}\n\n")).collect();
    assert!(wrong.is_empty(), "{} kinds:\n{examples}", wrong.len());
}

#[test]
fn the_table_of_leaders_is_the_same_in_any_order_and_fewer_lines_do_not_contradict_it() {
    let runs = runs();
    let mut wrong = BTreeMap::new();
    let mut changes_of_leader = 0;
    for seed in 0..effort::runs(500) {
        let mut chance = Chance::new(seed);
        let form = *chance.pick(&FORMS);
        let collector = *chance.pick(&COLLECTORS);
        let run = chance.pick(&runs);
        if form == HashicorpJson && !collector.names() {
            continue;
        }

        let files = files_of(form, collector, run);
        let whole = table(&files);
        let mut fault = |kind: &str, rows: &[Row]| {
            let example = || format!("seed {seed}, {collector:?}:\n{rows:?}\ninstead of\n{whole:?}");
            wrong.entry(format!("{form:?}, {kind}")).or_insert_with(example);
        };

        let elections = run.iter().filter(|(.., event)| matches!(event, Event::Leads)).count();
        if whole.len() != elections || !whole.iter().all(|row| is_true(row, run)) {
            fault("separate files", &[]);
        }
        changes_of_leader += elections.saturating_sub(1);

        let shuffled = shuffled(files, &mut chance);
        let in_a_row = cat(&shuffled);
        let merged = joined(lines(form, collector, (1, "orders"), run, &|_| 0));
        let is_dated = is_dated(form, collector);
        for (kind, files) in [
            ("reversed files", shuffled.iter().map(|(name, text)| (name.clone(), reversed(text))).collect()),
            ("in a row, reversed", one_file(reversed(&in_a_row))),
            ("in a row", one_file(in_a_row.clone())),
            ("merged, reversed", one_file(reversed(&merged))),
            ("merged", one_file(merged.clone())),
            ("shuffled files", shuffled.clone()),
        ] {
            let rows = table(&files);
            let is_right = if is_dated { rows == whole } else { rows.iter().all(|row| follows_from(row, &whole)) };
            if !is_right {
                fault(kind, &rows);
            }
        }

        let [from, to] = [(); 2].map(|()| chance.below(merged.lines().count() as u64) as usize);
        let excerpt = lines_where(&merged, |nth, _| (from.min(to)..=from.max(to)).contains(&nth));
        for (kind, files) in [
            ("excerpt", one_file(excerpt)),
            ("leader", one_file(lines_where(&merged, |_, line| line.contains("leader")))),
            ("leader, in a row", one_file(lines_where(&in_a_row, |_, line| line.contains("leader")))),
            ("some servers", shuffled[..=chance.below(shuffled.len() as u64) as usize].to_vec()),
        ] {
            let rows = table(&files);
            if !rows.iter().all(|row| follows_from(row, &whole)) {
                fault(kind, &rows);
            }
        }
    }

    check_none_is_wrong(&wrong);
    assert!(changes_of_leader > effort::runs(500) as usize / 2, "{changes_of_leader}");
}

#[test]
fn rotated_files_repeats_docker_and_a_wrong_clock_change_no_table() {
    let runs = Vec::from_iter(runs().iter().map(|run| like_real_servers(run)));

    let mut wrong = BTreeMap::new();
    let mut rotations = 0;
    for seed in 0..effort::runs(300) {
        let mut chance = Chance::new(seed);
        let form = *chance.pick(&FORMS);
        let collector = *chance.pick(&COLLECTORS);
        let run = chance.pick(&runs);
        if !is_dated(form, collector) || (form == HashicorpJson && !collector.names()) {
            continue;
        }
        let mut compare = |kind: &str, files: &[(String, String)], expected: &[Row]| {
            let rows = table(files);
            if rows != expected {
                let example = || format!("seed {seed}, {collector:?}:\n{rows:?}\ninstead of\n{expected:?}");
                wrong.entry(format!("{form:?}, {kind}")).or_insert_with(example);
            }
        };

        let files = shuffled(files_of(form, collector, run), &mut chance);
        let whole = table(&files);
        let elections = run.iter().filter(|(.., event)| matches!(event, Event::Leads)).count();
        assert!(whole.len() == elections && whole.iter().all(|row| is_true(row, run)), "seed {seed}: {whole:?}");

        let twice = shuffled([files.clone(), files.clone()].concat(), &mut chance);
        let merged = joined(lines(form, collector, (1, "orders"), run, &|_| 0));
        compare("each file twice", &twice, &whole);
        compare("each log twice in a row", &one_file(cat(&twice)), &whole);
        compare("in a row, twice", &one_file(cat(&files).repeat(2)), &whole);
        compare("merged, twice", &one_file(merged.repeat(2)), &whole);
        compare("Docker", &Vec::from_iter(files.iter().map(|(name, text)| (name.clone(), in_docker(text)))), &whole);
        compare("Docker, in a row", &one_file(in_docker(&cat(&files))), &whole);

        // Only real servers rotate their logs. The files of a test can be its runs.
        if matches!(form, EtcdText | EtcdJson | Hashicorp | HashicorpJson | Nats | Tikv) {
            let by_name = rotated(form, collector, run, &mut chance);
            rotations += by_name.len() - files.len();
            let in_any_order = shuffled(by_name.clone(), &mut chance);
            compare("rotated", &in_any_order, &whole);
            compare("rotated, in a row", &one_file(cat(&by_name)), &whole);
            compare("rotated, in a row in any order", &one_file(cat(&in_any_order)), &whole);
            compare("rotated, in a row, twice", &one_file(cat(&by_name).repeat(2)), &whole);
        }

        // One clock is ahead of all others, or behind them.
        let (_, odd_server, ..) = *chance.pick(run);
        let is_ahead = chance.below(2) == 0;
        let offset = chance.pick(&[5, 60, 5 * 60]) * 60 * SECOND as u64;
        let by_own_clock = |&(at, server, term, event): &Change| {
            (at + if (server == odd_server) == is_ahead { offset } else { 0 }, server, term, event)
        };
        let skewed = files_of(form, collector, &Vec::from_iter(run.iter().map(by_own_clock)));
        let skewed = shuffled(skewed, &mut chance);
        let of_files = table(&skewed);
        let leaders = |rows: &[Row]| Vec::from_iter(rows.iter().map(|row| (row.term, row.leader)));
        assert_eq!(leaders(&of_files), leaders(&whole), "seed {seed}");
        compare("a wrong clock, in a row", &one_file(cat(&skewed)), &of_files);
    }

    check_none_is_wrong(&wrong);
    assert!(rotations > effort::runs(300) as usize / 4, "{rotations}");
}
