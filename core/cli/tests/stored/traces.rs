//! Traces that released versions exported.

use serde_json::{Value, json};

use super::raftlab;

/// Version 0.1.13 wrote this trace, with the events `unsaved-vote`, `older-snapshot` and `one-cluster`. S3 loses a vote
/// that it has not sent, which is harmless. Later S2 and S3 lose their disks, and S2 leads term 1 beside S1.
#[test]
fn a_trace_with_lost_votes_and_disks_has_the_same_findings() {
    let read: Value =
        serde_json::from_str(&raftlab(["trace", "--json", "tests/stored/files/lost-disks.jsonl"])).expect("JSON");
    assert_eq!(json!([read["events"], read["clusters"], read["passedOver"], read["problem"]]), json!([48, 1, 1, null]));

    let findings = read["findings"].as_array().expect("a list").iter();
    let findings: Value = findings.map(|found| json!([found["rule"], found["line"], found["earlier"]])).collect();
    assert_eq!(findings, json!([["one-vote", 42, 4], ["election-safety", 45, 10]]));
}
