//! The cards after a request to add a server or to move the leadership.

use raft_sim::explain::inspect::explain;

use super::{at, check, server};

/// S1 is elected after 20 ms, and commits its first entry after 40 ms.
const ELECTION: &str = "servers 3\nset latency 10ms\nat 0ms timeout S1";

fn history(text: &str, millis: u64, number: u32) -> String {
    let lines = explain(server(number), &at(text, millis)).history;
    Vec::from_iter(lines.iter().map(|line| line.text.to_string())).join("\n")
}

#[test]
fn a_server_that_waits_to_be_added_says_what_it_waits_for() {
    for (before, millis, cause) in [
        ("", 5, "only a leader can add a server, and there is none."),
        ("", 30, "S1 must first commit an entry of its own term."),
        ("at 100ms pause S1", 100, "the leader S1 is paused."),
        ("at 100ms transfer to S2", 100, "S1 is transferring its leadership."),
        (
            "at 100ms isolate S1\nat 100ms add S4",
            100,
            "S1 must first finish an earlier membership change. S1 has no majority: S1 is cut off from S2 and S3.",
        ),
    ] {
        let text = format!("{ELECTION}\n{before}\nat {millis}ms add S5");
        check(&text, millis + 1, server(5), &format!("S5 waits to be added: {cause}"));
    }
    check(&format!("spares S4\n{ELECTION}"), 100, server(4), "no current configuration includes it");
}

#[test]
fn the_history_of_a_new_server_begins_when_it_starts() {
    let faults = "after 50ms partition S1 S2 | S3\nafter 10ms heal";
    for add in ["at 100ms add S4", "after 40ms add S4"] {
        for (spares, times) in [("", 1), ("spares S4", 2)] {
            let lines = history(&format!("{spares}\n{ELECTION}\n{faults}\n{add}\n{faults}"), 170, 4);
            assert_eq!(["partitioned", "healed"].map(|word| lines.matches(word).count()), [times; 2], "{lines}");
        }
    }
}

#[test]
fn the_history_of_a_leader_has_the_requests_that_it_rejects() {
    for (steps, expected) in [
        ("at 100ms transfer to S4", "S1 rejects the leadership transfer"),
        ("at 100ms remove S2\nat 100ms remove S3", "S1 rejects the configuration change"),
    ] {
        let lines = history(&format!("spares S4\n{ELECTION}\n{steps}"), 101, 1);
        assert!(lines.contains(expected), "{lines}");
    }
}
