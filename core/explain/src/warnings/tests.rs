//! Scenarios with a warning, each beside its right form.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_sim_scenario::document::Document;
use raft_sim_scenario::read;

/// Returns the warnings about these lines, of which the first is line 3.
fn warnings(lines: &str) -> Vec<String> {
    let source = format!("raft 1\nservers 4\n{lines}\n");
    let parsed = read(&source).expect(lines);
    let all = super::of_text(&parsed, &source).into_iter().chain(super::of_run(&parsed, 100_000));
    all.map(|warning| format!("{}: {}", warning.line, warning.text)).collect()
}

/// Checks that a text has one warning, and none once its part `wrong` is replaced by `right`.
#[track_caller]
fn check(lines: &str, line: u32, advice: &str, (wrong, right): (&str, &str)) {
    let found = warnings(lines);
    let [warning] = &found[..] else { panic!("{lines}: {found:?}") };
    assert!(warning.starts_with(&format!("{line}: ")) && warning.contains(advice), "{lines}: {warning}");
    assert_eq!(warnings(&lines.replace(wrong, right)), [""; 0], "{lines}");
}

#[test]
fn an_expectation_that_cannot_fail_gets_a_warning() {
    check("at 1s expect safe within 10s", 3, "\"after 10s expect safe\"", (" within 10s", ""));
    check("at 1s expect not violated log-matching within 1s", 3, "after 1s", ("not", "leader and not"));
    check("at 1s expect S1 commit >= 0", 3, "write \">\"", (">=", ">"));
    check("at 1s expect leader or no leader", 3, "its opposite", ("no leader", "quiet"));
    check("clients 2\nat 1s write x=1\nexpect not C2 got ok", 5, "by C2", ("x=1", "x=1 by C2"));
    check("at 1s write x=7\nexpect S3 x != none", 4, "such as 7", ("none", "7"));
    check("at 1s write x=7\nexpect not S3 x = 8", 4, "no step writes x=8", ("write", "append x 1\nwrite"));
    check("at 1s expect S1 commitIndex != 2", 3, "write \"commit\"", ("commitIndex", "commit"));
}

#[test]
fn an_expectation_that_holds_only_because_of_a_crash_gets_a_warning() {
    for condition in ["S2 x != 1", "not S2 x = 1", "S2 applied < 2", "commit < 2 on S2", "not S2 config = S1 S2"] {
        let lines = format!("at 0ms timeout S1\nwrite x=1\nat 1s crash S2\nexpect {condition}");
        check(&lines, 6, "\"expect S2 is down\"", ("expect", "expect S2 is down and"));
    }
    check("at 0ms write x=1\nat 2s expect S2 x != 1 within 2s\nat 3s crash S2", 4, "S2 is down", ("crash", "pause"));
    assert_eq!(warnings("at 1s crash S2\nexpect S2 commit = 0 and S2 term < 9"), [""; 0]);
}

#[test]
fn a_missing_vote_that_equals_a_missing_leader_gets_a_warning() {
    check("at 0ms expect S2 vote = leader", 3, "S2 has not voted", ("= leader", "= none"));
    check(
        "at 0ms expect not S2 vote != leader",
        3,
        "\"leader\" names no server",
        ("expect", "timeout S1\nat 1s expect"),
    );
}

#[test]
fn a_rejected_request_gets_a_warning_unless_a_remark_follows() {
    let early = "at 0ms timeout S1\nwhen S1 is leader\nremove S4";
    check(early, 5, "\"when leader commit >= 1\"", ("remove", "when leader commit >= 1 remove"));
    for remark in ["note Too early.", "stop Too early.", "mark rejected"] {
        check(early, 5, "S1 rejects", ("S4", &format!("S4\n{remark}")));
    }

    let settled = |lines| format!("at 0ms timeout S1\nat 1s\n{lines}");
    check(&settled("remove S4\nremove S3"), 6, ">= 2", ("remove S3", "when leader commit >= 2 remove S3"));
    check(&settled("remove S4 via S2"), 5, "leave out", (" via S2", ""));
    check(&settled("transfer to S1"), 5, "other voters", ("to S1", "to S2"));
    check(&settled("transfer to S2\nremove S4"), 6, "leader is S2", ("remove", "at 2s remove"));
    check(
        &format!("set network manual\n{early}").replace("when S1 is leader", "settle\nwrite x=1\nremove S3"),
        8,
        ">= 3",
        ("remove S4", ""),
    );
}

#[test]
fn a_request_that_waits_for_a_disk_keeps_its_line() {
    let lines = "set disk-blocks on\nat 0ms timeout S1\nat 1s set fsync 40ms on S1\nwrite x=1 to S1\n\
                 when S1 last = 2@1\nafter 5ms promote S2\nremove S4";
    check(lines, 8, "not a learner", ("promote S2", ""));
}

#[test]
fn a_setting_that_is_not_what_it_seems_gets_a_warning() {
    let range = "set fsync 1ms..100ms\nat 2s set fsync 1ms";
    check(range, 4, "up to 100ms: add \"set fsync-jitter 0ms\"", ("2s", "2s set fsync-jitter 0ms\n"));
    check(&format!("{range} on S2"), 4, "0ms on S2", ("on S2", "on S2\nset fsync-jitter 0ms on S2"));
    check("set latency 5ms rarely 1s\nat 2s set latency 5ms..9ms", 4, "latency-slow 0ms", ("9ms", "9ms rarely 0ms"));
    assert_eq!(warnings("set fsync-jitter 9ms\nat 1s set fsync 1ms\nnote We set fsync 1ms..9ms"), [""; 0]);
}

#[test]
fn each_run_of_a_lesson_has_its_own_settings() {
    let warned_lines = |header: &str, detour: &str| -> Vec<u32> {
        let source = format!(
            "raft 1\n{header}\nonly 1 at 25ms stop One.\nswitch Right\noption other: Other\nonly 2 at 25ms stop Two.\n\
             detour other\n{detour}\nonly 1 at 25ms stop Three.\nswitch Back\nonly 2 at 25ms stop Four.\n"
        );
        let document = Document::read(&source).expect(&source);
        super::of_document(&document, &source, 1_000).iter().map(|warning| warning.line).collect()
    };

    assert_eq!(warned_lines("set latency 5ms rarely 1s", "set latency 10ms"), [0; 0]);
    assert_eq!(warned_lines("only 1 set latency 5ms rarely 1s\nonly 2 set latency 10ms", ""), [0; 0]);
    assert_eq!(warned_lines("set latency 5ms rarely 1s\nonly 2 at 5ms set latency 10ms", ""), [3]);
}
