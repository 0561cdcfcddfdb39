//! The logs of real servers have one table of leaders, in whichever order their lines come.

use super::real_clusters::{ending, etcd, hashicorp, nats};
use super::*;

/// Returns the rows of the table of leaders, without the date and the hour.
fn table(files: &[(&str, &str)]) -> Vec<String> {
    let report = merged(files);
    assert_eq!((report.clusters, report.all().count()), (1, 0), "{report:?}");
    let row = |reign: &LeaderInterval| {
        let end = reign.lost.zip(report.ending(reign)).map(|((at, _), Ending { reason, gap })| {
            format!(" to {at}, {reason:?}, {}", gap.map(Gap::text).unwrap_or_default())
        });
        format!("{} from {}{}", reign.leader, reign.from, end.unwrap_or_default()).replace("2026-03-02 10:00:", "")
    };
    report.leadership[0].leaders.iter().map(row).collect()
}

fn reversed(log: &str) -> String {
    log.split_inclusive('\n').rev().collect()
}

#[test]
fn logs_in_a_row_and_in_reverse_have_the_leaders_of_separate_files() {
    let of_nats = [
        nats("10 starts a; 11 leads; 15 starts a; 15 ready; 21 follows b"),
        nats("10 starts b; 12 follows a; 20 leads"),
    ];
    let of_etcd = [
        etcd(
            "01.000 a1 became leader at term 2; 35.000 etcdserver: restarting member a1 in cluster c7 at commit index 9",
        ),
        etcd(
            "28.500 lost the TCP streaming connection with peer a1; 30.000 b2 became candidate at term 3; \
             30.010 b2 became leader at term 3",
        ),
    ];
    for ([a, b], expected) in [
        (&of_nats, ["a from 11.000 to 15.000, Stopped, at least 5s", "b from 20.000"]),
        (&of_etcd, ["a1 from 01.000 to 28.500, Stopped, 1.51s", "b2 from 30.010"]),
    ] {
        assert_eq!(table(&[("a.log", a), ("b.log", b)]), expected);

        let pod =
            |name: &str, log: &str| log.lines().map(|line| format!("[pod/{name}/db] {line}\n")).collect::<String>();
        for log in [format!("{a}{b}"), format!("{b}{a}"), pod("a", a) + &pod("b", b)] {
            assert_eq!(table(&[("all.log", &log)]), expected, "{log}");
            assert_eq!(table(&[("all.log", &reversed(&log))]), expected, "{log}");
        }
        let tailed = format!("==> a.log <==\n{}\n==> b.log <==\n{b}", reversed(a));
        assert_eq!(table(&[("-", &tailed)]), expected);
    }
}

#[test]
fn rotated_files_are_one_log() {
    let oldest = hashicorp(1, "00.000 candidate 2; 00.010 leader; 02.000 follower; 03.000 candidate 3");
    let old =
        hashicorp(1, "03.010 leader; 10.000 failed to contact quorum of nodes; 10.000 follower; 11.000 candidate 4");
    let new = hashicorp(1, "11.010 leader; 20.000 follower; 21.000 candidate 5; 21.010 leader");
    let expected = table(&[("raft.log", &format!("{oldest}{old}{new}"))]);
    assert_eq!(expected[1], "10.0.0.1:8300 from 03.010 to 10.000, NoMajority, 1.01s");

    assert_eq!(table(&[("raft.log", &new), ("raft.log.1", &old), ("raft.log.2", &oldest)]), expected);
    for log in [format!("{new}{old}{oldest}"), format!("{oldest}{new}{old}")] {
        assert_eq!(table(&[("-", &log)]), expected, "{log}");
    }
}

#[test]
fn a_clock_that_was_set_back_hides_the_times_that_depend_on_it() {
    let log = hashicorp(
        1,
        "30.000 candidate 2; 30.010 leader; 40.000 follower; 10.000 candidate 3; 10.010 leader; 12.000 follower; \
         50.000 candidate 4; 50.010 leader",
    );
    let expected = [
        "10.0.0.1:8300 from 30.010 to 40.000, Unknown, an unknown time",
        "10.0.0.1:8300 from ? to ?, Unknown, an unknown time",
        "10.0.0.1:8300 from 50.010",
    ];
    assert_eq!(table(&[("a.log", &log)]), expected);
    assert!(merged(&[("a.log", &log)]).notes[0].starts_with("The time goes back on line 4"));

    // The terms show that these lines are no older file.
    let log = etcd(
        "30.000 a1 became leader at term 2; 40.000 a1 became follower at term 2; 10.000 a1 became leader at term 3",
    );
    assert_eq!(table(&[("a.log", &log)])[1], "a1 from ?");
}

#[test]
fn a_date_in_a_banner_does_not_cut_a_log() {
    let log = hashicorp(1, "00.000 candidate 2; 00.010 leader")
        + "Version: 1.15.0, built 2023-09-22T16:53:10Z\n"
        + &hashicorp(1, "05.000 failed to contact quorum of nodes; 05.000 follower; 06.000 candidate 3; 06.010 leader");
    let report = merged(&[("a.log", &log)]);
    assert_eq!((ending(&report), report.notes.len()), ((Reason::NoMajority, "1.01s".into()), 0));
}

#[test]
fn a_line_keeps_its_number_when_it_moves() {
    let log =
        etcd("01.000 a1 became leader at term 2; 02.000 wal: sync duration of 1.4s; 03.000 b2 became leader at term 2");
    let log = reversed(&(log + &etcd("04.000 bye")));
    let mut reading = Reading::new(&log, None).expect("a log");
    while reading.go_on(1) == Ok(false) {}
    assert_eq!(reading.sightings()[0].line, 3);

    let (report, _) = reading.end().expect("an end");
    let finding = report.all().next().expect("two leaders");
    assert_eq!(
        [Some(finding.line), finding.earlier].map(|line| line.map(|line| report.place(line).1)),
        [Some(2), Some(4)]
    );
}

#[test]
fn the_output_of_tests_keeps_its_order() {
    let test = |name: &str, second: u8, leader: &str| {
        format!("=== RUN   {name}\n2026-03-02 10:00:{second} {leader} becomes leader at T1\n")
    };
    let report = check(&[test("A", 30, "S1"), test("B", 20, "S2"), test("C", 10, "S3")].concat(), None).expect("a log");
    assert_eq!((report.clusters, report.all().count(), report.place(2)), (3, 0, (0, 2)));
}

/// Returns the log of a member of etcd 3.4 in three files, one for each of the terms 2 to 4. The members lead
/// in turn, for an hour each.
fn member_of_etcd(member: u64, hours_ahead: u64) -> [String; 3] {
    let id = |member: u64| format!("8e9e05c5216469{member:02}");
    [2, 3, 4].map(|term| {
        let (own, leader) = (id(member), id(term - 2));
        let role = if own == leader { "leader" } else { "follower" };
        let start = format!("2026-03-02 {}:00", 10 + term + hours_ahead);
        format!(
            "{start}:01.000 I | raft: {own} became {role} at term {term}\n\
             {start}:01.010 I | raft: raft.node: {own} elected leader {leader} at term {term}\n\
             {start}:02.000 I | etcdserver: published {{Name:m{member} ClientURLs:[]}} to cluster c7\n"
        )
    })
}

#[test]
fn pasted_logs_of_etcd_are_cut_where_their_server_changes_and_have_its_name() {
    let oldest_first = |member, hours_ahead| member_of_etcd(member, hours_ahead).concat();
    let newest_first = |member| member_of_etcd(member, 0).into_iter().rev().collect::<String>();
    let names = |log: String| {
        let rows = table(&[("-", &log)]);
        Vec::from_iter(rows.iter().filter_map(|row| row.split(' ').next())).join(" ")
    };

    assert_eq!(names([0, 1, 2].map(newest_first).concat()), "m0 m1 m2");
    for hours in [[0, 0, 0], [0, 5, 0], [0, 0, 5], [0, 3, 6]] {
        let log = [0, 1, 2].map(|member| oldest_first(member, hours[member as usize])).concat();
        assert_eq!(names(log), "m0 m1 m2", "{hours:?}");
    }
}

#[test]
fn a_line_that_is_pasted_twice_counts_once() {
    let [old, middle, new] = ["01.000 a1 became leader at term 2", "05.000 wal: sync duration of 1.4s", "09.000 bye"];
    let whole = etcd(&format!("{old}; {middle}; {middle}; {new}"));
    let (start, end) = (etcd(&format!("{old}; {middle}")), etcd(&format!("{middle}; {middle}; {new}")));

    for (files, copies) in [
        (&[("a.log", &*whole)][..], 0),
        (&[("-", &whole.repeat(3))], 8),
        (&[("a.log", &whole), ("copy.log", &whole)], 4),
        (&[("a.log", &end), ("a.log.1", &start)], 1),
        (&[("-", &format!("{whole}{start}"))], 2),
    ] {
        let mut reading = Reading::of_files(files.iter().map(|(name, text)| (name.to_string(), *text)).collect(), None)
            .expect("files");
        while reading.go_on(u64::MAX) == Ok(false) {}
        assert_eq!(reading.sightings()[0].count, 2, "{files:?}");

        let (report, _) = reading.end().expect("an end");
        assert_eq!(
            (report.lines, report.events, report.notes.len()),
            (4 + copies, 1, copies.min(1) as usize),
            "{files:?}"
        );
    }
}

#[test]
fn two_runs_of_a_test_that_begin_alike_are_no_copies() {
    let run = |winner: &str| {
        format!(
            "2026-03-02 10:00:01 S1 votes for S1 at T1\n2026-03-02 10:00:02 S2 votes for S1 at T1\n\
             2026-03-02 10:00:03 S1 votes for {winner} at T2\n2026-03-02 10:00:04 S2 votes for {winner} at T2\n"
        )
    };
    let report = check(&(run("S1") + &run("S2")), None).expect("a log");
    assert_eq!((report.clusters, report.events, report.findings.len()), (2, 8, 0));
}

#[test]
fn the_wrapping_of_docker_changes_nothing() {
    let wrapped = |log: &str| {
        let record = |(line, second): (&str, u64)| {
            let line = line.replace('"', "\\\"");
            format!(r#"{{"log":"{line}\n","stream":"stderr","time":"2026-03-02T08:00:{second}.123456789Z"}}"#) + "\n"
        };
        log.lines().zip(10..).map(record).collect::<String>()
    };
    let first = format!("[WARNING] an old flag\n{}", etcd("01 a1 became leader at term 2"));
    let second =
        etcd(r#"28.500 lost TCP streaming connection {"remote-peer-id":"a1"}; 30.010 b2 became leader at term 3"#);
    let report = merged(&[("a.log", &first), ("b.log", &second)]);
    assert_eq!(ending(&report), (Reason::Unreachable, "1.51s".into()));
    assert_eq!(merged(&[("a.log", &wrapped(&first)), ("b.log", &wrapped(&second))]), report);

    // This program writes no times.
    let log = wrapped("S1 becomes leader at T1\nS2 becomes leader at T2\n");
    assert_eq!(table(&[("a.log", &log)])[1], "S2 from 2026-03-02 08:00:11.123");
}

#[test]
fn times_are_utc_only_if_their_lines_say_so() {
    for (zones, is_utc) in [
        (["Z", "Z"], true),
        (["+0800", " UTC"], true),
        (["", ""], false),
        (["Z", ""], false),
        (["", "Z"], false),
        ([" UTC+8", " UTC+8"], false),
    ] {
        let [first, second] =
            [2, 3].map(|n| format!("2026-03-02 10:00:0{n}{} a{n} became leader at term {n}\n", zones[n - 2]));
        assert_eq!(merged(&[("a.log", &first), ("b.log", &second)]).are_times_utc, is_utc, "{zones:?}");
        assert_eq!(merged(&[("-", &(first + &second))]).are_times_utc, is_utc, "{zones:?}");
    }
}

#[test]
fn a_member_that_is_replaced_in_its_file_keeps_its_lines() {
    let (old, new) = ("8e9e05c521646901", "8e9e05c521646902");
    let first = etcd(&format!(
        "01.000 {old} became leader at term 2; 01.100 etcdserver: published {{Name:m1 ClientURLs:[]}}; \
         05.000 received terminated signal, shutting down; 40.000 {new} became follower at term 0; \
         40.100 {new} became follower at term 3; 40.200 etcdserver: published {{Name:m1 ClientURLs:[]}}"
    ));
    let second = etcd("07.000 b2 became candidate at term 3; 07.010 b2 became leader at term 3");
    assert_eq!(
        table(&[("a.log", &first), ("b.log", &second)])[0],
        "m1 from 01.000 to 05.000, Stopped, at least 2.009s"
    );
}
