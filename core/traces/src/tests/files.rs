//! A verdict depends neither on the order or the division of the files, nor on other violations.

use super::*;

/// Checks the numbers of violations and of unclear findings for two files in both orders, and for one file with their
/// lines in the order of time.
#[track_caller]
fn check_files(first: &str, second: &str, expected: (usize, usize)) {
    let mut lines: Vec<&str> = first.split_inclusive('\n').chain(second.split_inclusive('\n')).collect();
    lines.sort_unstable();
    let joined = lines.concat();

    let (first, second) = (("s1.log", first), ("s2.log", second));
    for files in [&[first, second][..], &[second, first], &[("all.log", &joined)]] {
        let report = merged(files);
        assert_eq!((report.findings.len(), report.unclear.len()), expected, "{files:?}");
    }
}

#[test]
fn the_order_and_the_division_of_files_change_no_verdict() {
    let leads = "2024-05-02 10:00:00.100 S1 becomes leader of term 1\n";
    let leads_too = "2024-05-02 10:00:09.000 S2 becomes leader of term 1\n";
    check_files(leads, leads_too, (1, 0));

    // Without its line end, "term 1" may be the start of "term 12".
    let later = format!("{leads}2024-05-02 10:00:08.000 S1 becomes follower in term 12\n");
    check_files(&later, leads_too.trim_end(), (0, 0));

    let in_group = |line: &str, group| format!("2024-05-02 10:00:00.000 ready\n{}", line.replace(" S", group));
    check_files(&in_group(leads, " [orders] S"), &in_group(leads_too, " [users] S"), (0, 1));
}

#[test]
fn the_start_of_a_test_in_one_file_divides_no_cluster() {
    let first = "=== RUN   TestElection\n2024-05-02 10:00:00.100 S1 becomes leader of term 1\n";
    let second = "2024-05-02 10:00:09.000 S2 becomes leader of term 1\n";
    for files in [[("a.log", first), ("b.log", second)], [("b.log", second), ("a.log", first)]] {
        assert_eq!(merged(&files).findings.len(), 1, "{files:?}");
    }
}

#[test]
fn many_violations_of_one_rule_hide_no_other() {
    let votes: String = (1..=60).map(|term| format!("vote S1 {term} S2; vote S1 {term} S3; ")).collect();
    let leaders: String = (61..=120).map(|term| format!("leader S2 {term}; leader S3 {term}; ")).collect();
    let entries = "term S4 121; term S5 121; append S4 1 121 a; append S5 1 121 b";
    let report = check(&lines(&format!("{votes}{leaders}{entries}")), None).expect("a log");

    let mut rules: Vec<&str> = report.first_findings(8).iter().map(|finding| finding.rule.name()).collect();
    rules.dedup();
    assert_eq!(rules, [Rule::OneVote.name(), "election-safety", "log-matching"]);
    assert!(report.more);
}

#[test]
fn the_number_of_a_files_server_is_no_term() {
    let leaders =
        |line| merged(&[("node1.log", "node 1 votes for 2 in term 1\n"), ("node2.log", line)]).leadership.len();
    assert_eq!([leaders("elected as leader: 2\n"), leaders("elected as leader: 1\n")], [0, 1]);
}
