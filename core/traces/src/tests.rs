//! Tests with logs of each format, from correct and incorrect programs.

use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use super::*;

mod files;
mod orders;
mod real_clusters;

/// Returns `term S1 1; vote S1 1 S1` as lines of JSON.
fn lines(short: &str) -> String {
    let mut out = String::new();
    for one in short.split(';').map(str::trim).filter(|one| !one.is_empty()) {
        let words: Vec<&str> = one.split(' ').collect();
        let fields: &[&str] = match words[0] {
            "term" | "leader" => &["term"],
            "vote" => &["term", "for"],
            "append" => &["index", "term", "value"],
            "snapshot" => &["index", "term"],
            "commit" | "truncate" | "apply" => &["index"],
            _ => &[],
        };
        out.push_str(&format!("{{\"t\":1.5,\"server\":\"{}\",\"event\":\"{}\"", words[1], words[0]));
        for (field, value) in fields.iter().zip(&words[2..]) {
            let quoted = matches!(*field, "for" | "value");
            let value = if quoted { format!("\"{value}\"") } else { value.to_string() };
            out.push_str(&format!(",\"{field}\":{value}"));
        }
        out.push_str("}\n");
    }
    out
}

#[track_caller]
fn findings(short: &str) -> Vec<String> {
    let report = check(&lines(short), None).unwrap_or_else(|error| panic!("{error}"));
    let mut all: Vec<&Finding> = report.all().collect();
    all.sort_by_key(|found| found.line);
    all.iter().map(|found| format!("{}: {}: {}", found.line, found.rule.name(), found.text)).collect()
}

/// Checks the beginnings of all findings.
#[track_caller]
fn check_finds(short: &str, expected: &[&str]) {
    let found = findings(short);
    assert_eq!(found.len(), expected.len(), "{found:?}");
    for (found, expected) in found.iter().zip(expected) {
        assert!(found.starts_with(expected), "{found}, not {expected}");
    }
}

/// Checks the beginnings of the violations in a log, with their lines.
#[track_caller]
fn check_violations(text: &str, expected: &[&str]) {
    let report = check(text, None).unwrap_or_else(|error| panic!("{error}"));
    let found: Vec<String> = report.findings.iter().map(|found| format!("{}: {}", found.line, found.text)).collect();
    assert_eq!(found.len(), expected.len(), "{found:?}\n{text}");
    for (found, expected) in found.iter().zip(expected) {
        assert!(found.starts_with(expected), "{found}, not {expected}");
    }
}

/// Checks that a log has no violation and this number of facts.
#[track_caller]
fn check_innocent(text: &str, events: u64) {
    check_violations(text, &[]);
    assert_eq!(check(text, None).map(|report| report.events), Ok(events), "{text}");
}

#[test]
fn a_correct_run_has_no_findings() {
    check_finds(
        "term S1 1; vote S1 1 S1; vote S2 1 S1; leader S1 1; append S1 1 1 x; append S2 1 1 x; commit S1 1; commit S2 1; \
         restart S2; term S2 1; vote S3 2 S3; leader S3 2",
        &["12: leader-completeness: "],
    );
    check_finds("vote S1 1 S1; leader S1 1; append S1 1 1; append S2 1 1; commit S1 1; apply S1 1; commit S2 1", &[]);
}

#[test]
fn every_rule_is_broken_at_its_line() {
    check_finds(
        "vote S2 5 S1; term S1 5; vote S2 5 S3",
        &["3: one-vote: S2 voted twice in term 5: for S1, then for S3"],
    );
    check_finds("vote S2 5 S1; restart S2; vote S2 5 S3", &["3: one-vote: S2 voted twice in term 5"]);
    check_finds("term S2 5; vote S2 4 S3", &["2: one-vote: S2 votes in term 4, and was in term 5 before"]);
    check_finds("term S2 5; term S2 4", &["2: term-grows: S2 goes back from term 5 to term 4"]);
    check_finds("leader S1 3; leader S2 3", &["2: election-safety: "]);
    check_finds("append S1 1 1; commit S1 1; commit S1 0", &["3: commit-grows: S1 goes back from commit index 1 to 0"]);
    check_finds("append S1 1 1; commit S1 2", &["2: no-gaps: S1 commits entry 2, and its log ends at entry 1"]);
    check_finds("append S1 1 1; append S1 3 1", &["2: no-gaps: S1 goes from entry 1 to entry 3"]);
    check_finds("append S1 1 1 a; append S2 1 1 b", &["2: log-matching: "]);
    check_finds("append S1 1 1; append S1 2 2; append S2 1 2; append S2 2 2", &["4: log-matching: "]);
    check_finds("leader S1 1; append S1 1 1; truncate S1 1", &["3: leader-append-only: "]);
    check_finds("append S1 1 1; commit S1 1; append S2 1 2; commit S2 1", &["4: state-machine-safety: "]);
    check_finds("append S1 1 1; commit S1 1; leader S2 2", &["3: leader-completeness: "]);
}

#[test]
fn what_a_restarted_server_forgets_starts_no_new_cluster() {
    let first = "vote S1 1 S1; vote S2 1 S1; leader S1 1";
    let starts = "restart S1; restart S2; restart S3";
    let forgets = |server: &str| format!("crash {server}; restart {server}; term {server} 0");
    let [one, two, three] = ["S1", "S2", "S3"].map(forgets);
    let third_wins = "vote S3 1 S3; vote S2 1 S3; leader S3 1";
    let second_wins = "vote S2 1 S2; vote S3 1 S2; leader S2 1";

    // The numbers of clusters and of violations.
    for (short, expected) in [
        (format!("{first}; {two}; {third_wins}"), (1, 2)),
        (format!("{first}; {two}; {second_wins}"), (1, 2)),
        (format!("{first}; {two}; vote S2 1 S2"), (1, 1)),
        (format!("{first}; {one}; {two}; {three}; {third_wins}"), (1, 2)),
        // This program also logs its first starts, so only a restart of all servers can be its next test.
        (format!("{starts}; {first}; {two}; {third_wins}"), (1, 2)),
        (format!("{starts}; {first}; {one}; {two}; {three}; {third_wins}"), (2, 0)),
    ] {
        let report = check(&lines(&short), None).expect("a trace");
        assert_eq!(((report.clusters, report.findings.len()), &*report.unclear), (expected, &[][..]), "{short}");
    }
}

#[test]
fn a_snapshot_contradicts_another_committed_entry_at_its_index() {
    let expected = "S2 commits an entry of term 2 at index 1, where S1 committed one of term 1";
    check_violations(&lines("snapshot S1 1 1; snapshot S2 1 2"), &[&format!("2: {expected}")]);
    check_violations(&lines("append S1 1 1 a; commit S1 1; snapshot S2 1 2"), &[&format!("3: {expected}")]);
    check_violations(&lines("append S1 1 1 a; commit S1 1; snapshot S2 1 1; snapshot S1 1 1"), &[]);
}

#[test]
fn a_finding_names_the_earlier_line_that_it_contradicts() {
    let earlier =
        |short: &str| check(&lines(short), None).expect("a trace").all().next().and_then(|found| found.earlier);
    assert_eq!(earlier("vote S2 5 S1; term S1 5; vote S2 5 S3"), Some(1));
    assert_eq!(earlier("term S1 1; leader S1 3; leader S2 3"), Some(2));
    assert_eq!(earlier("append S1 1 1 a; append S2 1 1 b"), Some(1));
    assert_eq!(earlier("append S1 1 1; commit S1 1; leader S2 2"), Some(2));
}

#[test]
fn names_are_those_of_the_trace() {
    let found = findings("leader alpha 3; leader n1 3");
    assert!(found[0].contains("alpha") && found[0].contains("n1"), "{found:?}");
}

#[test]
fn a_trace_may_begin_in_the_middle_of_a_run() {
    check_finds("append S1 7 3 a; append S2 7 3 a; commit S1 7; commit S2 7", &[]);
    check_finds(
        "snapshot S1 6 2; append S1 7 3 a; commit S1 7; snapshot S2 6 2; append S2 7 4 b; commit S2 7",
        &["6: state-machine-safety: "],
    );
}

#[test]
fn an_event_that_lacks_a_field_is_refused_with_its_line() {
    let good = lines("term S1 1");
    for (bad, word) in [
        ("{\"server\":\"S1\",\"event\":\"vote\",\"term\":1}", "no field \"for\""),
        ("{\"server\":\"S1\",\"event\":\"leader\"}", "no field \"term\""),
        ("{\"server\":\"S1\",\"event\":\"term\",\"term\":-1}", "whole number"),
        ("{\"server\":\"S1\",\"event\":\"term\",\"term\":9999999999999999999}", "more than"),
    ] {
        let error = check(&format!("{good}{bad}\n"), None).expect_err("it is refused");
        assert!(error.line == 2 && error.what.contains(word), "{error}, not {word}");
    }
    let crowd: String = (0..80).map(|n| lines(&format!("term S{n} 1"))).collect();
    assert_eq!(check(&crowd, None).expect_err("a crowd").line, MOST_SERVERS as u64 + 1);
}

#[test]
fn other_lines_between_events_are_skipped() {
    let (good, more) = (lines("vote S2 5 S1"), lines("vote S2 5 S3"));
    for other in [
        "nonsense",
        "{]",
        "{\"server\":\"S1\"}",
        "{\"a\":1}",
        &format!("{{\"a\":{}", "[".repeat(60_000)),
        &"x".repeat(70_000),
    ] {
        let report = check(&format!("{good}{other}\n{more}"), None).expect("a log");
        assert_eq!((report.events, report.passed, report.findings.len()), (2, 1, 1), "{other:.40}");
    }
}

#[test]
fn a_log_in_which_nothing_is_recognised_was_not_checked() {
    let error = |text: &str| check(text, None).expect_err("nothing to check").to_string();
    assert!(error("").starts_with("nothing was checked"));
    let said = error("hello\nworld\n003842 VOTE S0 raised a hand\n");
    assert!(
        said.starts_with("nothing was checked") && said.contains("\n  1: hello\n  2: world\n  3: 003842 VOTE"),
        "{said}"
    );
    let said = error("S1 votes for S2\nS2 becomes leader\n");
    assert!(said.contains("without a term: 2. The first one is line 1."), "{said}");
    assert!(error("S1 T3 wants to become leader\n").starts_with("nothing was checked"));
    assert!(error("becomes leader at term 3\n").contains("without the name of the server"));
    assert!(error("=== RUN   TestElection\n--- PASS: TestElection (1.2s)\nPASS\n").contains("test runner"));
}

#[test]
fn huge_indexes_are_gaps_and_need_no_memory() {
    check_finds("append S1 1 1; append S1 999999999999 1", &["2: no-gaps: "]);
    check_finds("append S1 999999999999 1; snapshot S2 999999999999 1; commit S1 999999999999", &["1: no-gaps: "]);
}

#[test]
fn print_outs_of_the_labs_are_read() {
    let text = "000001 TIMR S0 Not Leader, checking election timeout\n\
        000008 TERM S1 Converting to Candidate, calling election T:1\n\
        000009 VOTE S3 Granting Vote to S1 at T1\n\
        000010 VOTE S4 Granting Vote to S1 at T1\n\
        000012 LEAD S1 Achieved Majority for T1 (3), converting to Leader\n\
        test_test.go: some other line\n\
        000020 VOTE S4 Granting Vote to S2 at T1\n\
        000021 LEAD S2 Achieved Majority for T1 (3), converting to Leader\n";
    let report = check(text, None).expect("a log");
    assert_eq!((report.format, report.servers, report.term, report.events), (Format::Dslogs, 4, 1, 6));
    check_violations(text, &["7: S4 voted twice in term 1: for S1, then for S2", "8: S1 and S2 both lead term 1"]);
}

/// Different ways to log that S1 votes for S2 in term 5.
const VOTES: [&str; 24] = [
    "000104 VOTE S1 Granting Vote to S2 at T5",
    "S1|T5 votes for S2",
    "[S1 T5 Follower] voted for S2",
    "000104 T5 VOTE S1 grants vote to S2",
    "server 1, term 5: granted my vote to server 2",
    "2021/05/05 12:12:12 [node 1] [term 5] vote granted for node 2",
    "node1 term5 voted for node2",
    "[1] votes for 2 in term 5",
    "raft 1 (term=5) granting vote request from peer 2",
    "\u{1b}[31m[S1][term-5][Follower]\u{1b}[0m granting vote to S2 for term 5",
    "Server 1 [currentTerm: 5] votes for candidate 2",
    "> 000104 VOTE S1 Grant Vote -> S2, T:5",
    "raft_test.go:30: S1 received RequestVote, voted for S2 (T5)",
    "[S1 stderr] maelstrom.process: Granting vote to S2 for term 5",
    "server 1 同意向 server 2 投票, term = 5",
    "S1: converting to follower (T4 -> T5), vote for S2",
    "S1 Granting vote to S2 at term 5, lastLogTerm: 9, votedFor: 2",
    "time=12:01 level=INFO msg=\"granted vote\" node=1 term=5 candidate=2",
    "{\"level\":\"info\",\"ts\":1.5,\"msg\":\"granted vote\",\"node\":1,\"term\":5,\"candidate\":2}",
    "{\"log\":\"S1 votes for S2 at T5\\n\",\"stream\":\"stdout\"}",
    "{\"Server\":\"S1\",\"Event\":\"Vote\",\"Term\":5,\"VotedFor\":\"S2\"}",
    "{\u{201c}server\u{201d}:\u{201c}S1\u{201d},\u{201c}event\u{201d}:\u{201c}vote\u{201d},\u{201c}term\u{201d}:5,\u{201c}for\u{201d}:\u{201c}S2\u{201d}}",
    "run.jsonl:3:{\"server\":1,\"event\":\"vote\",\"term\":\"5\",\"for\":2}",
    "{&quot;server&quot;:&quot;S1&quot;,&quot;event&quot;:&quot;vote&quot;,&quot;term&quot;:5,&quot;for&quot;:&quot;S2&quot;}",
];

#[test]
fn a_vote_is_recognised_in_many_words() {
    for vote in VOTES {
        let twice = format!("S1 votes for S3 at T5\n{vote}\n");
        let report = check(&twice, None).expect("a log");
        let expected = |name: &str| report.findings.iter().any(|found| found.line == 2 && found.text.starts_with(name));
        assert!(expected("S1 voted twice in term 5: for S3, then for "), "{vote}: {:?}", report.findings);
        check_innocent(&format!("S3 votes for S1 at T5\n{vote}\nS1 votes for S3 at T6\n"), 3);
    }
}

#[test]
fn requests_and_replies_are_read_as_go_prints_them() {
    let voter = "{Node 2}'s state is {state Follower, term 0}} after processing RequestVote, RequestVoteArgs {Term:1, \
        CandidateId:0, LastLogIndex:0, LastLogTerm:0} and RequestVoteReply {Term:1, VoteGranted:true}\n";
    let candidate = "{Node 0} receives RequestVoteReply {Term:1 VoteGranted:true} from {Node 2} after sending \
        RequestVoteArgs {Term:1 CandidateId:0 LastLogIndex:0 LastLogTerm:0}\n";
    let leader =
        "{Node 0} sends AppendEntriesArgs {Term:1 LeaderId:0 PrevLogIndex:0 PrevLogTerm:0 Entries:[]} to {Node 1}\n";
    let state = "{Node 1} {currentTerm:1 leaderId:2 lastApplied:0}\n";
    check_innocent(&[voter, candidate, leader, state].concat(), 3);
    check_innocent(&[voter, &candidate.replace("Id:0", "Id:1").replace("true", "false")].concat(), 1);
    check_violations(
        &[voter, &candidate.replace("Id:0", "Id:1")].concat(),
        &["2: S2 voted twice in term 1: for S0, then for S1"],
    );
    check_violations(
        &[leader, &leader.replace("LeaderId:0", "LeaderId:2")].concat(),
        &["2: S0 and S2 both lead term 1"],
    );
}

#[test]
fn the_records_of_a_go_test_are_read() {
    let record = |test: &str, output: &str| {
        format!(
            "{{\"Time\":\"2024-01-01T00:00:00Z\",\"Action\":\"output\",\"Test\":\"{test}\",\"Output\":\"{output}\\n\"}}\n"
        )
    };
    let (first, second) = ("S1 votes for S2 at T5", "S1 votes for S3 at T5");
    check_violations(&[record("TestA", first), record("TestA", second)].concat(), &["2: S1 voted twice in term 5"]);
    check_innocent(&[record("TestA", first), record("TestB", second)].concat(), 2);
}

#[test]
fn lines_without_a_vote_do_not_count() {
    for other in [
        "000100 VOTE S1 Is NOT Granting Vote to S2 at T5",
        "S1 rejects vote for S2 at T5",
        "S1 refuses to vote for S2 (T5)",
        "S1 T5 already voted for S2",
        "S1 didn't vote for S2 in term 5",
        "S1 T5 granting vote to S2: false",
        "S1 denied vote to S2, term 5",
        "S1 T5 requests vote from S2",
        "S1 T5 asks S2 to vote for S1",
        "S1 T5 got vote from S2",
        "S1 T5: vote granted from S2",
        "S1 T5: vote granted by S2",
        "S1 T5 PreVote granted to S2",
        "S1 T5 would vote for S2",
        "S1 {term 5, votedFor 2}",
        "S1 T5 拒绝向 S2 投票",
        "S1 T5 stale vote request from S2 ignored, not granting vote to S2",
    ] {
        check_innocent(&format!("S1 votes for S3 at T5\n{other}\n"), 1);
    }
}

#[test]
fn a_leader_is_recognised_in_many_words() {
    for leads in [
        "S1 becomes leader at T5",
        "000021 LEAD S1 Achieved Majority for T5 (3), converting to Leader",
        "S1 Received majority votes at T5. Become leader.",
        "[node 1] term 5: Candidate -> Leader",
        "S1(5,Candidate) T5 won the election",
        "[RAFT 1] ====LEADER ELECTED! votes=2, Term=5====",
        "S1 got a vote from S2 and became the leader of term 5",
        "server 1 is elected as leader for term 5",
        "raft 1 state changed from candidate to leader, term: 5",
        "I am the leader now (node 1, term 5)",
        "S1 switch to leader, T5",
        "INFO[0007] became leader      node=1 term=5",
        "server 1 成为了新的 leader, term 5",
        "005886 LEAD 1成为了Leader,term=5",
        "raft.node: 3 elected leader 1 at term 5",
        "raft: 1 became leader at term 5",
        "{\"level\":\"info\",\"ts\":\"2021-07-01T12:00:00.000Z\",\"caller\":\"raft/raft.go:765\",\"msg\":\"1 became leader at term 5\"}",
        "{\"src\":\"n1\",\"dest\":\"n2\",\"body\":{\"type\":\"append_entries\",\"term\":5}}",
        "Sent {:dest=>\"n2\", :src=>\"n1\", :body=>{:type=>\"append_entries\", :term=>5}}",
        "Sent {dest: \"n2\", src: \"n1\", body: {type: \"append_entries\", term: 5}}",
        "Sent {'dest': 'n2', 'src': 'n1', 'body': {'type': 'append_entries', 'term': 5}}",
    ] {
        let report = check(&format!("S3 becomes leader at T5\n{leads}\n"), None).expect("a log");
        let found: Vec<(u64, Option<u64>)> = report.findings.iter().map(|found| (found.line, found.earlier)).collect();
        assert_eq!(found, [(2, Some(1))], "{leads}: {:?}", report.findings);
    }
}

#[test]
fn lines_without_a_leader_do_not_count() {
    for other in [
        "S1 T5 is not the leader",
        "S1 T5 no longer leader",
        "S1 T5 cannot become leader",
        "S1 T5 failed to become leader",
        "S1 T5 lost the election",
        "S1 T5 wants to become leader",
        "S1 (Leader, T5): newer term, stepping down",
        "S1 T5 heartbeat from leader S3",
        "S1: S3 became leader at T5",
        "S1 T5 leader changed to S3",
        "S1 T5: election result: false",
        "000021 LEAD S1 T5 sending heartbeats",
        "S1 T5 becomes follower of leader S3",
    ] {
        let text = format!("S3 becomes leader at T5\n{other}\n");
        check_violations(&text, &[]);
        assert!(check(&text, None).is_ok_and(|report| report.leaders == 1), "{other}");
    }
}

#[test]
fn a_number_without_a_name_may_not_be_a_term() {
    let text = "Candidate[1][5]: Won Election!\nCandidate[2][5]: Won Election!\n";
    check_innocent(text, 2);
    let report = check(text, None).expect("a log");
    assert!(
        report.unclear[0].certainty.text().is_some_and(|why| why.contains("number without a name")),
        "{:?}",
        report.findings
    );
}

#[test]
fn no_part_of_a_time_a_duration_or_an_address_is_a_term() {
    for other in [
        "2026-03-24T17:42:28Z",
        "2026-03-24T17:42:28.123+01:00",
        "time=2026-03-24T17:42:28.123+01:00 level=INFO",
        "{\"T\":\"2026-03-24T17:42:28Z\"}",
        "T=2026-03-24",
        "2026-03-24T17",
        "20260324T174228Z",
        "2026/03/24 17:42:28",
        "[T 17:42:28,123]",
        "T17:42",
        "[24/Mar/2026:17:42:28 +0000]",
        "24 Mar 2026",
        "24.03.2026",
        "epoch=1774374148",
        "T=1774374148.123",
        "T 008256",
        "[T=150ms]",
        "T=1.5s",
        "(1m30s)",
        "(150 ms)",
        "|150毫秒",
        "[2h]",
        "[10.0.1.2:8300]",
        "[10.0.1.2]",
        "(::1)",
        "[8300]",
        ":8300",
    ] {
        check_innocent(&format!("{other} node 1 became leader term=2\n{other} node 2 became leader term=3\n"), 2);
        // Without a term, the lines prove nothing.
        for line in [
            |id, other| format!("{other} S{id} becomes leader\n"),
            |id, other| format!("S{id} becomes leader {other}\n"),
            |id, other| format!("S{id} {other} becomes leader\n"),
        ] {
            let text = [1, 2].map(|id| line(id, other)).concat();
            let said = check(&text, None).map(|report| report.term).expect_err(&text).to_string();
            assert!(said.contains("without a term"), "{said}\n{text}");
        }
    }
}

#[test]
fn no_part_of_an_address_is_a_server() {
    let vote = |voter: &str, to: &str| format!("node {voter}:5001 votes for node {to}:5001 in term 2\n");
    let said = check(&[vote("10.0.0.1", "172.16.0.2"), vote("10.0.0.3", "192.168.0.4")].concat(), None);
    assert!(said.is_err(), "three servers are no server 10 that voted twice: {said:?}");
    check_violations(
        "S1 grants S2s vote request, votes for S2 in term 5\nS1 votes for S3 in term 5\n",
        &["2: S1 voted twice"],
    );
}

#[test]
fn each_test_has_a_cluster_of_its_own() {
    let test = |leader: &str, line: &str| {
        format!("{line}\nS2 votes for {leader} at T1\nS3 votes for {leader} at T1\n{leader} becomes leader at T1\n")
    };
    for border in [
        "Test (3A): initial election (reliable network)...",
        "  ... Passed --   3.1  3   44   14212    0",
        "=== RUN   TestReElection",
        "--- PASS: TestInitialElection (3.04s)",
        "ok  \t6.5840/raft\t11.6s",
        "test election ... ok",
        "tests/test_raft.py::test_election PASSED",
        "[ RUN      ] Raft.Election",
        "Round #3 for TestReElection",
        "{\"Time\":\"2024-01-01T00:00:00Z\",\"Action\":\"run\",\"Test\":\"TestB\"}",
    ] {
        let text = format!("{}{}", test("S1", ""), test("S4", border));
        check_innocent(&text, 6);
        assert_eq!(check(&text, None).map(|report| report.clusters), Ok(2), "{border}");
    }
    let wrong = format!("{}{}S3 votes for S1 at T1\n", test("S1", ""), test("S4", "PASS"));
    check_violations(&wrong, &["9: S3 voted twice in term 1: for S4, then for S1"]);
}

#[test]
fn a_new_cluster_needs_no_line_that_says_so() {
    let run = |first: &str, second: &str, value: &str| {
        let votes = format!("term {first} 1; vote {first} 1 {first}; vote {second} 1 {first}; leader {first} 1; ");
        let entry =
            format!("append {first} 1 1 {value}; append {second} 1 1 {value}; commit {first} 1; commit {second} 1; ");
        lines(&format!("{votes}{entry}"))
    };
    let text = format!("{}{}", run("S1", "S2", "a"), run("S2", "S1", "b"));
    check_innocent(&text, 16);
    assert_eq!(check(&text, None).map(|report| report.clusters), Ok(2));
    for lines in 1..16 {
        check_innocent(&text.split_inclusive('\n').take(lines).collect::<String>(), lines as u64);
    }
}

#[test]
fn one_server_in_an_earlier_term_may_belong_to_a_new_cluster() {
    let first = "S1 votes for S1 at T1\nS2 votes for S1 at T1\nS1 becomes leader at T1\nS2 becomes leader at T2\n";
    let second = "S3 votes for S3 at T1\nS2 votes for S3 at T1\nS3 becomes leader at T1\n";
    check_innocent(&[first, second].concat(), 7);
    // Without the second term, S2 continues its earlier state.
    let log = [first, second].concat().replace("S2 becomes leader at T2\n", "");
    check_violations(&log, &["5: S2 voted twice in term 1", "6: S1 and S3 both lead term 1"]);
}

#[test]
fn servers_of_an_earlier_test_may_go_on_writing() {
    let text = "S1 votes for S2 at T7\nS2 becomes leader at T7\nTest (2A): election after network failure ...\n\
        S1 votes for S1 at T8\nS1 votes for S2 at T1\nS2 becomes leader at T1\nS1 votes for S1 at T9\n\
        S1 votes for S3 at T8\n";
    check_innocent(text, 7);
}

#[test]
fn each_raft_group_of_a_process_is_checked_on_its_own() {
    let region = |region: u64, peer: u64, what: &str| {
        format!(
            "[2024/07/23 14:56:04.610 +00:00] [INFO] [raft.rs:1228] [\"became {what} at term 6\"] [term=6] \
             [raft_id={peer}] [region_id={region}]\n"
        )
    };
    let leaders = [region(8, 49, "leader"), region(9, 50, "leader")].concat();
    check_innocent(&leaders, 2);
    check_violations(&[&*leaders, &region(8, 51, "leader")].concat(), &["3: 49 and 51 both lead term 6"]);
    let channel = |name: &str, leader: u64| {
        format!(
            "2019-10-22 20:44:45.632 UTC [orderer.consensus.etcdraft] becomeLeader -> INFO 044 {leader} became leader at \
             term 3 channel={name} node={leader}\n"
        )
    };
    check_innocent(&[channel("system", 3), channel("mine", 1)].concat(), 2);
    check_violations(&[channel("system", 3), channel("system", 1)].concat(), &["2: 3 and 1 both lead term 3"]);
    check_innocent("[gid 100][S1] becomes leader at T1\n[gid 101][S2] becomes leader at T1\n", 2);
    check_innocent("Test (5A): static shards ...\nS1 becomes leader at T1\nS2 becomes leader at T1\n", 2);
}

#[test]
fn a_line_with_an_old_term_proves_nothing() {
    let log = |now: &str| {
        format!(
            "S2 starts, T:1\nLEAD S2 majority for T1, converting to Leader\nVOTE S1 elect {now}\nLEAD S1 majority for T1, converting to Leader\n"
        )
    };
    check_innocent(&log("T:3"), 2);
    check_violations(&log("T:1"), &["4: S2 and S1 both lead term 1"]);
    check_innocent("S1 becomes leader at T1\n{Node 2} receives majority votes in term 1\n", 2);
}

#[test]
fn mixed_tests_prove_nothing() {
    let votes = "S1 votes for S2 at T1\nS1 votes for S3 at T1\n";
    check_violations(&format!("running 1 test\n{votes}"), &["3: "]);
    check_innocent(&format!("running 5 tests\n{votes}"), 2);
    check_innocent(&format!("=== CONT  TestA\n{votes}"), 2);
}

const ETCD: &str = "\
add-nodes 3 voters=(1,2,3) index=4
----
INFO newRaft 1 [peers: [1,2,3], term: 0, commit: 4, applied: 4, lastindex: 4, lastterm: 1]
INFO newRaft 2 [peers: [1,2,3], term: 0, commit: 4, applied: 4, lastindex: 4, lastterm: 1]

campaign 1
----
INFO 1 became candidate at term 2

stabilize
----
> 1 handling Ready
  Ready MustSync=true:
  Lead:0 State:StateCandidate
  HardState Term:2 Vote:1 Commit:4
  Messages:
  1->2 MsgVote Term:2 Log:1/4
> 2 handling Ready
  Ready MustSync=true:
  HardState Term:2 Vote:1 Commit:4
  Messages:
  2->1 MsgVoteResp Term:2 Log:0/0
> 1 handling Ready
  Ready MustSync=true:
  Lead:1 State:StateLeader
  HardState Term:2 Vote:1 Commit:5
  Entries:
  2/5 EntryNormal \"\"
  CommittedEntries:
  2/5 EntryNormal \"\"
  Messages:
  1->2 MsgApp Term:2 Log:1/4 Commit:4 Entries:[2/5 EntryNormal \"\"]
> 2 handling Ready
  Ready MustSync=true:
  HardState Term:2 Vote:3 Commit:5
  Entries:
  2/5 EntryNormal \"other\"
";

#[test]
fn interaction_tests_of_etcd_are_read() {
    let report = check(ETCD, None).expect("a trace");
    assert_eq!((report.format, report.term, report.leaders, report.commit), (Format::Etcd, 2, 1, 5));
    let found: Vec<String> =
        report.findings.iter().map(|found| format!("{}: {}", found.line, found.rule.name())).collect();
    assert_eq!(found, ["35: one-vote", "37: log-matching"]);
}

#[test]
fn unlogged_steps_of_an_etcd_test_are_no_violation() {
    let silent = ETCD.replace("campaign 1\n", "log-level none\n");
    let report = check(&silent, None).expect("a trace");
    let found: Vec<&str> = report.findings.iter().map(|found| found.rule.name()).collect();
    assert_eq!(found, ["one-vote"], "logs are not judged by half of what happens to them");
}

#[test]
fn messages_of_maelstrom_are_read_as_json_and_as_edn() {
    let json = "{\"src\":\"n1\",\"dest\":\"n2\",\"body\":{\"type\":\"request_vote\",\"term\":1,\"candidate_id\":\"n1\"}}\n\
        {\"src\":\"c1\",\"dest\":\"n1\",\"body\":{\"type\":\"write\",\"key\":1,\"value\":2}}\n\
        {\"src\":\"n2\",\"dest\":\"n1\",\"body\":{\"type\":\"request_vote_res\",\"term\":1,\"vote_granted\":true}}\n\
        {\"src\":\"n2\",\"dest\":\"n3\",\"body\":{\"type\":\"request_vote_res\",\"term\":1,\"vote_granted\":true}}\n";
    let edn = ":net {:time 12, :type :send, :message #msg{:id 1, :src \"n1\", :dest \"n2\", :body {:type \"append_entries\", :term 3}}}\n\
        {:time 13, :type :send, :message {:id 1, :src \"n2\", :dest \"n1\", :body {:type \"append_entries\" :term 3}}}\n";
    for (text, line, rule) in [
        (json, 4, Rule::OneVote),
        (edn, 2, Rule::SafetyProperty(raft_sim_engine::checks::safety::SafetyProperty::ElectionSafety)),
    ] {
        let report = check(text, Some(Format::Maelstrom)).expect("a trace");
        assert_eq!(report.findings.len(), 1, "{:?}", report.findings);
        assert_eq!((report.findings[0].line, report.findings[0].rule), (line, rule));
        assert_eq!(Format::of(text), Some(Format::Maelstrom));
    }
}

#[test]
fn an_etcd_server_writes_who_votes_and_leads() {
    let line = |msg: &str| {
        format!(
            "{{\"level\":\"info\",\"ts\":\"2021-07-01T12:00:00.000Z\",\"caller\":\"raft/raft.go:700\",\"msg\":\"{msg}\"}}\n"
        )
    };
    let (one, two, three) = ("8e9e05c52164694d", "91bc3c398fb3c146", "fd422379fda50e48");
    let vote = |to: &str| {
        line(&format!("{one} [logterm: 1, index: 3, vote: 0] cast MsgVote for {to} [logterm: 1, index: 3] at term 2"))
    };
    let pre = line(&format!(
        "{one} [logterm: 1, index: 3, vote: 0] cast MsgPreVote for {three} [logterm: 1, index: 3] at term 1"
    ));
    let refused = line(&format!(
        "{one} [logterm: 1, index: 3, vote: {two}] rejected MsgVote from {three} [logterm: 1, index: 3] at term 2"
    ));
    let leads = line(&format!("{two} became leader at term 2"));
    check_innocent(&[&*vote(two), &pre, &refused, &leads].concat(), 2);
    check_violations(&[&*vote(two), &leads, &vote(three)].concat(), &["3: 8e9e05c52164694d voted twice in term 2"]);
    // Data from before a restart may not have reached the disk.
    let restart =
        line(&format!("newRaft {one} [peers: [], term: 1, commit: 3, applied: 0, lastindex: 3, lastterm: 1]"));
    check_innocent(&[&*vote(two), &restart, &vote(three)].concat(), 3);
    let text = format!("2021-07-01 12:00:00.000000 I | raft: {one} became leader at term 2\n");
    assert_eq!(check(&text, None).map(|report| report.format), Ok(Format::EtcdServer));
}

#[test]
fn messages_may_be_late_and_are_sent_and_received() {
    let line = |what: &str, id: u64, from: &str, to: &str, body: &str| {
        format!(
            "2024-05-22 22:30:00,348{{GMT}}\tINFO\t[{from} stdout] maelstrom.net: :{what} \
             #maelstrom.net.message.Message{{:id {id}, :src \"{from}\", :dest \"{to}\", :body {{{body}}}}}\n"
        )
    };
    let ask = line("send", 1, "n1", "n2", ":type \"request_vote\", :term 3, :msg_id 4");
    let late = line("send", 2, "n2", "n1", ":type \"append_entries_res\", :term 2");
    // The reply has the previous term of the server.
    let grant = |what: &str| {
        line(what, 3, "n2", "n1", ":type \"request_vote_res\", :term 2, :vote_granted true, :in_reply_to 4")
    };
    let earlier = line("send", 0, "n2", "n3", ":type \"request_vote_res\", :term 2, :vote_granted true");
    check_innocent(&[&*earlier, &ask, &grant("send"), &grant("recv"), &late].concat(), 4);
    let other = line("send", 5, "n2", "n3", ":type \"request_vote_res\", :term 3, :vote_granted true");
    check_violations(&[&*ask, &grant("send"), &other].concat(), &["3: n2 voted twice in term 3: for n1, then for n3"]);
    let start = line("send", 6, "c0", "n1", ":type \"init\", :node_id \"n1\"");
    check_innocent(&[&*start, &ask, &grant("send"), &start, &other].concat(), 3);
}

#[test]
fn objects_are_read_as_they_were_saved() {
    let whole = lines("vote S1 1 S1; vote S2 1 S1; leader S1 1; append S1 1 1 x=1");
    let objects: Vec<&str> = whole.lines().collect();
    let pretty: Vec<String> =
        objects.iter().map(|one| one.replace(',', ",\n    ").replace('{', "  {\n    ").replace('}', "\n  }")).collect();
    let wrapped: Vec<String> = objects.iter().map(|one| format!("{}\n{}", &one[..30], &one[30..])).collect();
    let sheet = |one: &&str| format!("\"{}\"", one.replace('"', "\"\"").replace(',', "\",\""));
    let table =
        "server;event;term;index;for;value\nS1;vote;1;;S1;\nS2;vote;1;;S1;\nS1;leader;1;;;\nS1;append;1;1;;\"x=1\"\n";
    for text in [
        whole.replace('\n', "\r\n"),
        whole.replace('\n', "\r"),
        whole.replace("S1", "Ｓ１"),
        format!("[{}]", objects.join(",")),
        format!("[\n{}\n]\n", objects.join(",\n")),
        format!("[\n{}\n]\n", pretty.join(",\n")),
        wrapped.join("\n"),
        objects.iter().map(sheet).collect::<Vec<_>>().join("\n"),
        format!("```json\n{whole}```\n"),
        whole.replace('{', "> {"),
        whole.replace('{', "node-1  | {"),
        whole.replace('\n', "\0\n"),
        table.to_string(),
        table.replace(';', "\t"),
    ] {
        let report = check(&text, None).unwrap_or_else(|error| panic!("{error}\n{text}"));
        assert_eq!((report.events, report.servers, report.leaders), (4, 2, 1), "{text}");
        assert!(report.findings.is_empty(), "{:?}\n{text}", report.findings);
    }
}

#[test]
fn an_incomplete_log_has_no_certain_finding() {
    let mut short = String::from("vote S1 1 S1; vote S2 1 S1; leader S1 1; ");
    for n in 1..=6 {
        short.push_str(&format!("append S1 {n} 1 v{n}; append S2 {n} 1 v{n}; commit S1 {n}; commit S2 {n}; "));
    }
    short.push_str("append S1 7 1 lost; crash S1; vote S2 2 S2; vote S3 2 S2; leader S2 2; append S2 7 2 new; ");
    short.push_str("restart S1; term S1 2; append S1 7 2 new; append S3 1 1 v1; commit S2 7; commit S1 7; ");
    short.push_str(
        "truncate S1 8; vote S1 3 S1; vote S2 3 S1; leader S1 3; append S1 8 3 last; append S2 8 3 last; commit S1 8",
    );
    let text = lines(&short);
    let all: Vec<&str> = text.split_inclusive('\n').collect();
    check_violations(&text, &[]);
    for from in 0..all.len() {
        check_violations(&all[from..].concat(), &[]);
        check_violations(&all[..=from].concat(), &[]);
        for missing in 1..4 {
            let rest = [&all[..from], all.get(from + missing..).unwrap_or_default()].concat().concat();
            let report = check(&rest, None).expect("a log");
            // Without the line on which S1 replaces an entry, S1 seems to keep the old one.
            let replaces = |line: &&str| line.contains("S1\",\"event\":\"append\",\"index\":7,\"term\":2");
            let replaced = all[from..].iter().take(missing).any(replaces);
            let expected = |found: &Finding| replaced && matches!(found.certainty, Certainty::IfComplete(_));
            assert!(report.findings.iter().all(expected), "{missing} from {from}: {:?}", report.findings);
        }
    }
    // The lines of one server after those of the other, and every second pair of lines in reverse order.
    let of = |name: &str| all.iter().filter(|line| line.contains(name)).copied().collect::<String>();
    check_violations(&["r\":\"S3", "r\":\"S2", "r\":\"S1"].map(of).concat(), &[]);
    for first in 0..all.len() - 1 {
        let mut swapped = all.clone();
        swapped.swap(first, first + 1);
        check_violations(&swapped.concat(), &[]);
    }
}

#[test]
fn a_trace_is_walked_through_from_anywhere_to_anywhere() {
    let mut short = String::new();
    for n in 1..=400 {
        let term = 1 + n / 50;
        short.push_str(&format!("term S1 {term}; vote S1 {term} S1; leader S1 {term}; append S1 {n} {term} v{n}; "));
        short.push_str(&format!("append S2 {n} {term} v{n}; commit S1 {n}; "));
        if n % 100 == 0 {
            short.push_str(&format!("crash S1; restart S1; snapshot S2 {} {}; ", n - 10, 1 + (n - 10) / 50));
        }
    }
    let text = lines(&short);
    let read = |text: String| {
        let mut reading = Reading::new(text, None).expect("a trace").to_replay();
        while !reading.go_on(7).expect("lines") {}
        reading.end().expect("an end")
    };
    let (report, whole) = read(text.clone());
    assert!(report.findings.is_empty() && whole.steps().len() > 1_200, "{}", whole.steps().len());
    for lines in [0, 1, 2, 50, 999, 1_500, report.lines / 2, report.lines] {
        let part: String = text.split_inclusive('\n').take(lines as usize).collect();
        let stood = whole.after(whole.up_to(lines));
        assert_eq!(stood.len(), report.servers);
        // An empty text has no format.
        let expected = if lines == 0 { BTreeMap::new() } else { read(part).1.after(usize::MAX) };
        for (id, server) in &stood {
            assert_eq!(server, expected.get(id).unwrap_or(&Server::default()), "{id} after {lines} lines");
        }
    }
}

#[test]
fn changes_are_described_with_the_names_of_the_trace() {
    let text = "{\"server\":\"ann\",\"event\":\"vote\",\"term\":1,\"for\":\"bob\"}\n\
                {\"server\":\"bob\",\"event\":\"append\",\"index\":1,\"term\":1,\"value\":\"x=1\"}\n";
    let mut reading = Reading::new(text, None).expect("a trace").to_replay();
    assert_eq!(reading.go_on(1), Ok(false));
    assert!((50..200).contains(&reading.progress()));
    while !reading.go_on(5).expect("lines") {}
    let (_, replay) = reading.end().expect("an end");
    let said: Vec<String> = replay.steps().iter().map(|step| replay.said(step)).collect();
    assert_eq!(said, ["ann is in term 1", "ann votes for bob in term 1", "bob stores x=1 at 1@1"]);
}

#[test]
fn a_name_loses_characters_that_reorder_the_text_around_it() {
    let text = findings("vote \u{202e}left\u{2066} 1 S2; vote \u{202e}left\u{2066} 1 S3").join("\n");
    assert!(text.contains("left voted twice in term 1"), "{text:?}");
    assert!(!text.chars().any(raft_sim_scenario::characters::is_forbidden), "{text:?}");
}

/// Returns the report for the logs of several servers, each with the name of its file.
#[track_caller]
fn merged(files: &[(&str, &str)]) -> Report {
    let files = files.iter().map(|(name, text)| (name.to_string(), text.to_string())).collect();
    let mut reading = Reading::of_files(files, None).expect("files");
    while !reading.go_on(3).expect("lines") {}
    reading.end().expect("an end").0
}

/// Returns `term leader without` for each leader of the largest Raft group.
fn leaders(report: &Report) -> Vec<String> {
    let leaders = report.leadership.first().map_or(&[][..], |group| &group.leaders);
    let term = |reign: &LeaderInterval| reign.term.map_or("?".into(), |term| term.to_string());
    let without = |reign: &LeaderInterval| reign.without.map_or(String::new(), |gap| format!(" {} ms", gap / 1_000));
    leaders.iter().map(|reign| format!("{} {}{}", term(reign), reign.leader, without(reign))).collect()
}

const ETCD_A: &str = "\
2024-05-02 10:00:00.100000 I | raft: a1 is starting a new election at term 4
2024-05-02 10:00:00.100100 I | raft: a1 became candidate at term 5
2024-05-02 10:00:00.110000 I | raft: a1 received MsgVoteResp from b2 at term 5
2024-05-02 10:00:00.110100 I | raft: a1 became leader at term 5
2024-05-02 10:03:20.000000 W | etcdserver: failed to send out heartbeat on time (exceeded the 100ms timeout for 1.8s, to b2)
";
const ETCD_B: &str = "\
2024-05-02 10:00:00.105000 I | raft: b2 became follower at term 5
2024-05-02 10:00:00.105100 I | raft: b2 [logterm: 4, index: 3, vote: 0] cast MsgVote for a1 [logterm: 4, index: 3] at term 5
2024-05-02 10:00:00.112000 I | raft: raft.node: b2 elected leader a1 at term 5
2024-05-02 10:03:21.500000 I | raft: b2 is starting a new election at term 5
2024-05-02 10:03:21.500100 I | raft: b2 became candidate at term 6
2024-05-02 10:03:21.700000 I | raft: b2 became leader at term 6
";

#[test]
fn the_logs_of_several_servers_tell_who_led_each_term() {
    let report = merged(&[("a.log", ETCD_A), ("b.log", ETCD_B)]);
    assert_eq!(leaders(&report), ["5 a1 200 ms", "6 b2"]);
    let group = &report.leadership[0];
    assert_eq!(group.leaders[0].lost.map(|(_, loss)| loss), Some(Loss::Slow));
    assert!(report.findings.is_empty(), "{:?}", report.findings);
}

#[test]
fn an_excerpt_without_the_name_of_its_program_tells_who_led_each_term() {
    for prefix in ["2021-09-11 14:46:26.865712 I | raft: ", "(member-1) (19804): raft 2024/02/17 09:53:19 INFO: "] {
        let text =
            format!("{prefix}a1 became follower at term 58\n{prefix}raft.node: a1 elected leader b2 at term 58\n");
        let report = check(&text, None).expect("a log");
        assert_eq!(leaders(&report), ["58 b2"], "{text}");
    }
}

#[test]
fn clocks_that_differ_are_corrected_by_messages() {
    let report = merged(&[("a.log", ETCD_A), ("b.log", &ETCD_B.replace("10:0", "09:5"))]);
    assert_eq!(leaders(&report), ["5 a1 200 ms", "6 b2"]);
    // Ten minutes between the vote request and its reply. Of two clocks, the one whose log begins first counts.
    assert_eq!(&report.leadership[0].leaders[1].from.to_string()[..19], "2024-05-02 09:53:21");
    assert!(report.notes[0].starts_with("The clock of a.log is "), "{:?}", report.notes);

    // The clock that most servers agree with counts.
    let third = ETCD_B.lines().take(3).map(|line| line.replace("b2", "c3") + "\n").collect::<String>();
    let report = merged(&[("a.log", ETCD_A), ("b.log", &ETCD_B.replace("10:0", "09:5")), ("c.log", &third)]);
    assert_eq!(&report.leadership[0].leaders[1].from.to_string()[..19], "2024-05-02 10:03:21");

    // An equal clock does not change, and a server without messages limits nothing.
    let silent = "2024-05-02 10:00:01 I | raft: c3 became follower at term 4\n";
    let report = merged(&[("a.log", ETCD_A), ("b.log", ETCD_B), ("c.log", silent)]);
    assert!(report.notes[0].starts_with("The clock of b.log agrees"), "{:?}", report.notes);
    assert!(report.notes[1].starts_with("The clocks of c.log and a.log may differ"), "{:?}", report.notes);
}

#[test]
fn a_violation_between_two_files_names_both() {
    let other = "2024-05-02 10:00:00.200000 I | raft: c3 became leader at term 5\n";
    let report = merged(&[("a.log", ETCD_A), ("c.log", other)]);
    assert_eq!(report.findings.len(), 1, "{:?}", report.findings);
    let found = &report.findings[0];
    assert_eq!(report.place(found.line), (1, 1));
    assert_eq!(found.earlier.map(|line| report.place(line)), Some((0, 4)));
    assert_eq!(found.text, "a1 and c3 both lead term 5");
}

#[test]
fn leaders_of_hashicorp_raft_are_found() {
    let line = |time: &str, node: u64, what: &str| {
        let what = what.replace('@', &format!("10.0.0.{node}:8300"));
        format!("2024-03-01T09:54:{time}Z [INFO]  agent.server.raft: {what}\n")
    };
    let stands = |time: &str, node: u64, term: u64| {
        line(time, node, &format!("entering candidate state: node=\"Node at @ [Candidate]\" term={term}"))
    };
    let leads = |time: &str, node: u64| line(time, node, "entering leader state: leader=\"Node at @ [Leader]\"");
    let follows = |time: &str, node: u64| {
        line(time, node, "entering follower state: follower=\"Node at @ [Follower]\" leader-address= leader-id=")
    };
    let first = [stands("10.000", 1, 2), leads("10.100", 1), follows("20.000", 1)].concat();
    // The server loses the election in term 3 and wins in term 4.
    let second = [follows("09.000", 2), stands("21.000", 2, 3), stands("23.000", 2, 4), leads("23.500", 2)].concat();
    let report = merged(&[("one.log", &first), ("two.log", &second)]);
    assert_eq!(leaders(&report), ["2 10.0.0.1:8300 3500 ms", "4 10.0.0.2:8300"]);
    assert_eq!(report.format, Format::Hashicorp);
    let old = "    2016/05/02 00:59:57 [INFO] raft: Node at 10.0.0.3:8300 [Candidate] entering Candidate state in term 7\n    \
               2016/05/02 00:59:58 [INFO] raft: Election won. Tally: 2\n    \
               2016/05/02 00:59:58 [INFO] raft: Node at 10.0.0.3:8300 [Leader] entering Leader state\n";
    assert_eq!(leaders(&merged(&[("x.log", old)])), ["7 10.0.0.3:8300"]);
}

#[test]
fn leaders_of_nats_are_found() {
    let line =
        |time: &str, id: &str, what: &str| format!("[7] 2022/09/09 01:40:{time} [DBG] RAFT [{id} - _meta_] {what}\n");
    let wins = |second: u64, id: &str, term: u64| {
        let ask = format!("Sending out voteRequest {{term:{term} lastTerm:0 lastIndex:0 candidate:{id} reply:}}");
        let at = |part: &str| format!("{second}.{part}");
        [
            line(&at("1"), id, "Switching to candidate"),
            line(&at("2"), id, &ask),
            line(&at("3"), id, "Switching to leader"),
        ]
        .concat()
    };
    let starts = |name: &str, id: &str| {
        format!(
            "[7] 2022/09/09 01:39:00.0 [INF]   Name:     {name}\n[7] 2022/09/09 01:39:00.0 [INF]   Node:     {id}\n"
        )
    };
    let first = [starts("n1", "AaAa"), wins(10, "AaAa", 3), line("30.0", "AaAa", "Switching to follower")].concat();
    let own = "[7] 2022/09/09 01:40:32.4 [INF] Self is new JetStream cluster metadata leader\n";
    let second = [&*starts("n2", "BbBb"), &wins(32, "BbBb", 4), own].concat();
    assert_eq!(leaders(&merged(&[("1.log", &first), ("2.log", &second)])), ["3 n1 2300 ms", "4 n2"]);
    let plain = "[1] 2024/02/12 06:16:49.5 [INF] JetStream cluster new metadata leader: n1/east\n\
                 [1] 2024/02/12 06:17:00.0 [INF] JetStream cluster no metadata leader\n\
                 [1] 2024/02/12 06:17:05.0 [INF] JetStream cluster new metadata leader: n2/east\n";
    assert_eq!(leaders(&merged(&[("n3.log", plain)])), ["? n1 5000 ms", "? n2"]);
}

#[test]
fn the_faults_of_a_real_cluster_are_played_with_the_same_leaders() {
    let report = merged(&[("a.log", ETCD_A), ("b.log", ETCD_B)]);
    let scenario = report.rerun().expect("a scenario");
    let text = raft_sim_scenario::format(&scenario);
    for step in ["servers 3", "when S1 is leader", "pause S1", "when S2 is leader", "resume S1"] {
        assert!(text.contains(step), "{step}: {text}");
    }
    let mut trace = raft_sim_engine::world::event_log::Trace::silent();
    let mut run = raft_sim_engine::world::run::Run::new(scenario.into(), &mut trace);
    assert!(run.finish(100_000, &mut trace) && run.failures().is_empty(), "{:?}", run.failures());
}

#[test]
fn the_queues_and_partitions_of_a_broker_are_raft_groups() {
    let queue = |name: &str, node: &str| {
        format!(
            "2025-11-20 13:04:34.159+00:00 [notice] <0.386.0> queue '{name}' in vhost '/': candidate -> leader in term: 2\n\
             2025-11-20 13:04:35.155+00:00 [info] <0.400.0> queue '{name}' in vhost '/': granting vote for \
             {{'%2F_{name}','rabbit@{node}'}} with last {{index, term}} {{646,19}} for term 3 previous term was 2\n"
        )
    };
    let logs = [("a.log", [queue("q1", "b"), queue("q2", "c")].concat()), ("b.log", queue("q3", "c"))];
    let report = merged(&[(logs[0].0, &logs[0].1), (logs[1].0, &logs[1].1)]);
    assert!(report.all().next().is_none() && report.leadership.len() == 3, "{report:?}");
    assert!(report.leadership.iter().all(|group| ["a", "b"].contains(&&*group.leaders[0].leader)), "{report:?}");
    let vote = |node: &str| queue("q1", node).lines().skip(1).map(|line| format!("{line}\n")).collect::<String>();
    let report = merged(&[("a.log", &[vote("b"), vote("c")].concat()), ("b.log", &vote("b")), ("c.log", &vote("b"))]);
    assert_eq!(report.findings[0].text, "a voted twice in term 3: for b, then for c");
}

#[test]
fn servers_have_the_names_of_their_lines_then_of_their_prefixes_then_of_their_files() {
    let names = |files: &[(&str, &str)]| -> Vec<String> {
        merged(files).leadership.iter().flat_map(|group| &group.leaders).map(|reign| reign.leader.clone()).collect()
    };
    let other = ("z.log", "2024-05-02 10:00:09 node=zoe became leader term=9\n");
    for (line, expected) in [
        ("node=alpha became leader term=2", "alpha"),
        ("server_id=\"kv-a\" became leader term=2", "kv-a"),
        ("kv-1 became leader at term 2", "kv-1"),
        ("[kv-1]: became leader at term 2", "kv-1"),
        ("msg=\"became leader\" node=alpha term=2", "alpha"),
        ("became leader at term 2", "east"),
    ] {
        let text = format!("2024-05-02 10:00:00 {line}\n");
        assert_eq!(names(&[("east.log", &text), other]), [expected, "zoe"], "{line}");
    }
    let text = "2024-05-02 10:00:00 became leader at term 2\n";
    let later = "2024-05-02 10:00:09 became leader at term 3\n";
    assert_eq!(names(&[("logs/s1/raft.log", text), ("logs/s2/raft.log", later)]), ["s1", "s2"]);
    let text = "west-1  | 2024-05-02 10:00:00 became leader at term 2\n";
    assert_eq!(names(&[("east.log", text), other]), ["west-1", "zoe"]);
}

#[test]
fn a_line_without_a_server_accuses_nobody_alone() {
    let votes = "votes for S2 in term 5\nvotes for S3 in term 5\n";
    let report = merged(&[("run.log", votes)]);
    assert!(report.findings.is_empty() && report.unclear.len() == 1, "{report:?}");
    // Here each server has its own file.
    let report = merged(&[("a.log", votes), ("b.log", "votes for S2 in term 5\n")]);
    assert_eq!(report.findings[0].text, "a voted twice in term 5: for S2, then for S3");
}

#[test]
fn servers_of_two_clusters_may_lead_the_same_term() {
    let leads = |prefix: &str, name: &str| format!("{prefix}{name} became leader at term 2\n");
    let unclear = |text: &str| {
        let report = check(text, None).expect("a log");
        assert!(report.findings.is_empty(), "{text}: {:?}", report.findings);
        report.unclear[0].certainty.text().expect("a reason").to_string()
    };
    let (one, two) = ("8e9e05c52164694d", "91bc3c398fb3c146");
    assert!(unclear(&[leads("", one), leads("", two)].concat()).contains("no line shows that"));
    assert!(unclear(&[leads("a-1 | ", "node 1"), leads("b-2 | ", "node 2")].concat()).contains("no line shows that"));
    let same = [leads("a-1 | ", "node 1"), leads("b-1 | ", "node 1"), leads("b-2 | ", "node 2")].concat();
    assert!(unclear(&same).contains("two programs write as 1, on lines 1 and 2"));
    let some = [leads("group 7: ", "node 9"), leads("", "node 1"), leads("", "node 2")].concat();
    assert!(unclear(&some).contains("do not name theirs"));
    check_violations(&[leads("a-1 | ", "node 1"), leads("a-2 | ", "node 2")].concat(), &["2: 1 and 2 both lead"]);
}

#[test]
fn consul_writes_its_log_as_json_without_the_server() {
    let line = |time: &str, message: &str, more: &str| {
        format!(
            "{{\"@level\":\"info\",\"@message\":\"{message}\",\"@module\":\"agent.server.raft\",\
             \"@timestamp\":\"2024-03-01T10:00:{time}Z\",{more}}}\n"
        )
    };
    let stands =
        |time: &str, term: u64| line(time, "entering candidate state", &format!("\"node\":{{}},\"term\":{term}"));
    let leads = |time: &str| line(time, "entering leader state", "\"leader\":{}");
    let first = [stands("01.000", 2), leads("01.003"), line("05.003", "entering follower state", "\"follower\":{}")];
    let report = merged(&[("east.log", &first.concat()), ("west.log", &[stands("08.9", 3), leads("09.000")].concat())]);
    assert_eq!(leaders(&report), ["2 east 3997 ms", "3 west"]);
}

#[test]
fn journald_keeps_the_time_and_the_host_of_a_message_in_other_fields() {
    let line = |host: &str, second: u64, message: &str| {
        let long = "x".repeat(500);
        format!(
            "{{\"_CMDLINE\":\"{long}\",\"MESSAGE\":\"{message}\",\"_HOSTNAME\":\"{host}\",\"_SYSTEMD_UNIT\":\"kv.service\",\
             \"_UID\":\"{long}\",\"__REALTIME_TIMESTAMP\":\"17192308{second}981000\",\"_EXE\":\"{long}\"}}\n"
        )
    };
    let text = [line("east", 32, "became leader in term 2"), line("west", 36, "became leader in term 3")].concat();
    let report = merged(&[("all.json", &text), ("other.log", "nothing\n")]);
    assert_eq!(leaders(&report), ["2 east 0 ms", "3 west"]);
    assert_eq!(report.leadership[0].leaders[1].from.to_string(), "2024-06-24 12:07:16.981");
    let note = "No line of other.log is understood, so its server was not checked.";
    assert!(report.notes.iter().any(|known| &**known == note), "{:?}", report.notes);
}

#[test]
fn the_line_that_explains_a_lost_leader_is_known() {
    let report = merged(&[("a.log", ETCD_A), ("b.log", ETCD_B)]);
    let causes = report.causes().map(|(reign, cause)| (&*reign.leader, reign.term, report.place(cause.line)));
    assert_eq!(causes.collect::<Vec<_>>(), [("a1", Some(5), (0, 5))]);
}

#[test]
fn an_interaction_test_has_hexadecimal_and_decimal_numbers() {
    let text = ETCD.replace("newRaft 1 ", "newRaft a ").replace("> 1 handling", "> 10 handling");
    assert_eq!(check(&text, None).map(|report| report.servers), Ok(4), "10 and the servers 1, 2 and 3");
    let fork = ETCD.replace("Lead:1 State:StateLeader", "State:StateLeader");
    assert_eq!(check(&fork, None).map(|report| report.leaders), Ok(1));
}

#[test]
fn a_log_without_dates_shows_none() {
    let text = "nats-0  | 21:43:26.018 [INF] Self is new JetStream cluster metadata leader\n\
                nats-1  | 00:03:26.018 [INF] Self is new JetStream cluster metadata leader\n";
    let report = merged(&[("all.log", text)]);
    let times = report.leadership[0].leaders.iter().map(|reign| format!("{} {}", reign.leader, reign.from));
    assert_eq!(times.collect::<Vec<_>>(), ["nats-0 21:43:26.018", "nats-1 day 2 00:03:26.018"]);
}

#[test]
fn a_line_that_is_cut_names_no_other_server_and_no_other_term() {
    let log = |n: u64, term: u64| format!("2024-05-02 10:00:{n} S{n} becomes leader at T{term}\n");
    let whole = [log(11, 9), log(12, 10), log(13, 11), log(14, 12)].concat();
    for at in (0..whole.len()).filter(|at| *at > 0) {
        for part in [&whole[..at], &whole[at..]] {
            if let Ok(report) = check(part, None) {
                assert!(report.findings.is_empty(), "{:?}\n{part}", report.findings);
            }
        }
    }
    check_violations("S1 becomes leader at T5\nS2 becomes leader at T5", &["2: S1 and S2 both lead term 5"]);
}

#[test]
fn two_leaders_are_certain_only_if_they_lead_one_cluster_in_one_run() {
    for (text, is_certain) in [
        ("kv-0 became leader in term 2\nkv-1 became leader in term 2\n", true),
        ("node_a became leader in term 2\nnode_b became leader in term 2\n", true),
        ("S1 is now the leader (term 2)\nS2 starts an election\nS2 is now the leader (term 2)\n", true),
        ("orders-0 became leader in term 2\nusers-1 became leader in term 2\n", false),
        ("[orders] [S1] became leader in term 2\n[users] [S2] became leader in term 2\n", false),
        ("raft[orders] S1 became leader in term 2\nraft[users] S2 became leader in term 2\n", false),
        ("[orders] [S1] became leader in term 2\n[orders] [S2] became leader in term 2\n", true),
        ("[INFO] S1 became leader in term 2\n[WARN] S2 became leader in term 2\n", true),
        ("kv-100-0 became leader in term 2\nkv-101-1 became leader in term 2\n", false),
        ("S1 became leader in term 2\n=== partition test ===\nS2 became leader in term 2\n", false),
        ("S1 became leader in term 2\nStarting cluster\nS2 became leader in term 2\n", false),
    ] {
        let report = check(text, None).expect("a log");
        assert_eq!((report.findings.len(), report.unclear.len()), (is_certain.into(), (!is_certain).into()), "{text}");
    }
}

#[test]
fn colours_and_typographic_spaces_hide_neither_an_event_nor_its_date() {
    let text =
        "{\"time\":\"2026-03-24T17:42:28Z\",\"msg\":\"\\u001b[32mbecame leader\\u001b[0m\",\"node\":1,\"term\":2}\n";
    assert_eq!(check(text, None).map(|report| report.leaders), Ok(1));
    let text = "2026/03/24\u{a0}17:42:28 node=alpha became leader term=2\n";
    let report = merged(&[("a.log", text), ("b.log", "2026/03/24 17:42:29 node=beta became leader term=3\n")]);
    let [first, second] = &*report.leadership[0].leaders else { panic!("{report:?}") };
    assert_eq!(second.from.0 - first.from.0, 1_000_000);
}

#[test]
fn unclear_findings_do_not_hide_a_later_certain_one() {
    let leads = |name: &str, term: u64| format!("{name} became leader in term {term}\n");
    let unclear: String = (1..=100).map(|term| leads("orders-0", term) + &leads("users-1", term)).collect();
    let report = check(&(unclear + &leads("orders-0", 200) + &leads("orders-1", 200)), None).expect("a log");

    assert_eq!(Vec::from_iter(report.findings.iter().map(|finding| finding.line)), [202]);
    assert!(!report.unclear.is_empty());
}
