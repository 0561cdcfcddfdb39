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
