//! The law of order: the table of leaders does not depend on how an operator hands over the lines, and fewer lines say
//! less, but nothing else. The leaders and their times come from the simulated run.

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

#[test]
fn the_table_of_leaders_is_the_same_in_any_order_and_fewer_lines_do_not_contradict_it() {
    let runs: Vec<Vec<Change>> = (0..effort::runs(24).max(6))
        .map(|seed| changes(&raft_sim::scenario::format(&chaos::scenario(seed)), Some(Time::seconds(5))))
        .collect();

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

        let log_of = |changes: &[Change]| joined(lines(form, collector, (1, "orders"), changes, &|_| 0));
        let of_server = |n: u64| Vec::from_iter(run.iter().copied().filter(|(_, server, ..)| *server == n));
        let mut files = Vec::from_iter((1..=9).map(|n| (format!("s{n}.log"), log_of(&of_server(n)))));
        files.retain(|(_, text)| !text.is_empty());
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

        let mut shuffled = files.clone();
        shuffled.sort_by_cached_key(|_| chance.below(1_000));
        let in_a_row: String = shuffled.iter().map(|(_, text)| &**text).collect();
        let merged = log_of(run);
        let is_dated = !matches!(form, Student | LogrusShort) || !matches!(collector, Collector::None | Compose);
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

    let examples: String = wrong.iter().map(|(kind, example)| format!("{kind}: {example}\n\n")).collect();
    assert!(wrong.is_empty(), "{} kinds:\n{examples}", wrong.len());
    assert!(changes_of_leader > effort::runs(500) as usize / 2, "{changes_of_leader}");
}
