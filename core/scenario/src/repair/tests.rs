//! Tests of scenario text as people save, type and paste it: its meaning, and the places of its mistakes.

use alloc::format;
use alloc::string::{String, ToString};

use raft_core::ServerId;

use super::*;
use crate::document::Document;
use crate::parse;
use crate::{State, Who, format};

const TEXT: &str = "raft 1\n\
    title Größe zählt: the leader's first write;\n\
    servers 5\n\
    set latency 10ms..20ms\n\
    at 0ms timeout S1\n\
    when S1 is leader within 2s\n\
    \x20 partition S1 S2 | S3 S4 S5\n\
    \x20 write x=1 to S1\n\
    \x20 ask \"Who’s the leader – S1?\" \"S1 is\" (No)\n\
    after 100ms cut S1->S3\n\
    expect commit >= 1 on S1 S2\n";

/// Checks the meaning of a statement, in the header or in a step.
#[track_caller]
fn check_means(written: &str, canonical: &str) {
    let text = |statement: &str| match is_trigger(statement.split(' ').next().unwrap_or_default()) {
        true => format!("raft 1\nclients 2\n{statement}\n"),
        false => format!("raft 1\nclients 2\nat 0ms\n{statement}\n"),
    };
    let header = |statement: &str| format!("raft 1\n{statement}\n");
    let wanted = [text(canonical), header(canonical)].into_iter().find_map(|text| parse(&text).ok());
    let wanted = wanted.unwrap_or_else(|| panic!("{canonical}")).scenario;
    let texts = [text(written), format!("raft 1\nclients 2\n{written}\n"), header(written)];
    let read: Vec<_> = texts.iter().map(|text| read(text)).collect();
    let found = read.iter().flatten().any(|parsed| parsed.scenario == wanted);
    assert!(found, "{written}: {:?}", read.iter().map(|read| read.as_ref().map(|read| format(&read.scenario))));
}

/// Checks the mistakes in a text.
#[track_caller]
fn check_refused(written: &str, wanted: &[&str]) {
    let mistakes = read(written).expect_err("it has mistakes");
    assert_eq!(mistakes.iter().map(ToString::to_string).collect::<Vec<_>>(), wanted, "\n{written}");
    assert_eq!(Document::repaired(written).ok(), None);
}

/// Checks the scenario that is read from a text.
#[track_caller]
fn check_reads(written: &str, canonical: &str) {
    let wanted = parse(canonical).expect("canonical text").scenario;
    let parsed = read(written).unwrap_or_else(|mistakes| panic!("{}\n{written}", mistakes[0]));
    assert_eq!(format(&parsed.scenario), format(&wanted), "\n{written}");
    let repaired = Document::repaired(written).expect("it reads");
    assert_eq!(parse(&repaired).map(|parsed| parsed.scenario), Ok(wanted));
    assert!(!repaired.ends_with("\n\n"), "{repaired:?}");
}

fn each_line(change: impl Fn(&str) -> String) -> String {
    TEXT.lines().map(|line| change(line) + "\n").collect()
}

#[test]
fn a_text_that_parses_stays_as_it_is() {
    for text in
        [TEXT, "raft 1\nat 0ms write x=1;\n", "raft 1\nwhen C1 got ok, within 2s\n", "raft 1\nat 0ms cas x 1, 2\n"]
    {
        assert_eq!(read(text), Ok(parse(text).expect("a scenario")));
        assert_eq!(Document::repaired(text).as_deref(), Ok(text));
    }
}

#[test]
fn the_text_around_a_scenario_is_ignored() {
    check_reads(&format!("```raft\n{TEXT}```\n"), TEXT);
    check_reads(&format!("This is it:\n\n~~~\n# Mine.\n\n{TEXT}~~~\nWhat do you think?\n"), TEXT);
    check_reads(&format!("{TEXT}```"), TEXT);
    check_reads(&each_line(|line| format!("> {line}")), TEXT);
    check_reads(&each_line(|line| format!(">> {line}")), TEXT);
    let quoted = each_line(|line| format!("> {line}"));
    check_reads(
        &format!("Hello,\n\nYou wrote:\n> Look at this:\n> ```raft\n{quoted}> ```\nIt fails.\n-- \nAnn\n"),
        TEXT,
    );
    check_reads(&format!("On Monday you wrote:\n{quoted}\nWhy does S1 win?\n"), TEXT);
    let numbered: String = TEXT.lines().zip(1..).map(|(line, n)| format!("{n:>4}  {line}\n")).collect();
    check_reads(&numbered, TEXT);
    check_reads(&numbered.replace("  raft", ": raft"), TEXT);
    check_reads(&each_line(|line| format!("+{line}")), TEXT);
    check_reads(&each_line(|line| format!("• {line}")), TEXT);
    check_reads(&format!("\"{}\"\n", TEXT.trim_end().replace('"', "\"\"")), TEXT);
}

#[test]
fn a_mail_program_breaks_long_lines() {
    let about = "about The entry is on a minority only, and the leader is about to crash. Will the entry survive?";
    let quoted = "> raft 1\n> about The entry is on a minority only, and the leader is about to\n> crash. Will the \
        entry survive?\n> servers 3\n> at 0ms timeout S1\n";
    check_reads(quoted, &format!("raft 1\n{about}\nservers 3\nat 0ms timeout S1\n"));
    // Outside a mail the broken line is a mistake. A misspelt statement in a mail is also a mistake.
    check_refused(
        &quoted.replace("> ", ""),
        &["3:1: the action \"crash\" has no time: write a time before it, such as \"at 0ms\""],
    );
    let misspelt = quoted.replace("> crash. Will the entry survive?\n", "").replace("servers", "severs");
    check_refused(&misspelt, &["3:3: unknown statement \"severs\"; did you mean \"servers\"?"]);
}

#[test]
fn every_line_end_and_invisible_character_is_read() {
    for end in ["\r\n", "\r", "\u{2028}", "\u{85}", "\u{B}", " \n", "\t\r\n"] {
        check_reads(&TEXT.replace('\n', end), TEXT);
    }
    check_reads("\u{FEFF}\u{FEFF}raft\u{A0}1\nat\u{A0}0ms\u{A0}crash\u{A0}S1\u{A0}\n", "raft 1\nat 0ms crash S1\n");
    check_reads(&TEXT.replace("S1", "\u{200B}S\u{2060}1\u{200B}"), TEXT);
    check_reads(&TEXT.replace("timeout", "time\u{AD}out").replace("->", "➡\u{FE0F}"), TEXT);
}

#[test]
fn a_semicolon_ends_a_line() {
    check_reads(&each_line(|line| format!("{line};")), TEXT);
    // A text keeps its semicolon, and a value does not.
    check_reads(
        "raft 1\nat 0ms crash S2;\nwrite x=1;\nnote why;\nexpect S1 x = 1;\n",
        "raft 1\nat 0ms crash S2\nwrite x=1\nnote why;\nexpect S1 x = 1\n",
    );
    check_reads("raft 1\nat 0ms crash S2; write x=1; note a; b\n", "raft 1\nat 0ms crash S2\nwrite x=1\nnote a; b\n");
}

#[test]
#[rustfmt::skip]
fn typographic_signs_are_read_as_plain_signs() {
    for (written, canonical) in [
        ("cut S1→S3", "cut S1->S3"), ("cut S1 → S3", "cut S1->S3"), ("cut S1 -> S3", "cut S1->S3"),
        ("cut S1=>S3", "cut S1->S3"), ("cut S1-->S3", "cut S1->S3"), ("cut S3 ← S1", "cut S1->S3"),
        ("cut S1–S3", "cut S1-S3"), ("cut S1 – S3", "cut S1-S3"), ("cut S1 <-> S3", "cut S1-S3"),
        ("cut S1-&gt;S3", "cut S1->S3"), ("drop S1 → S2 append", "drop S1->S2 append"),
        ("set loss 5% on S1 → S2", "set loss 5% on S1->S2"), ("drop C1 → S2", "drop C1->S2"),
        ("cut S1 > S3", "cut S1->S3"), ("cut S1-\\>S3\\", "cut S1->S3"), ("partition S1 \\| S2", "partition S1 | S2"),
        ("forget–vote S1", "forget-vote S1"), ("set pre‑vote on", "set pre-vote on"),
        ("expect S1 term ≥ 3", "expect S1 term >= 3"), ("expect S1 term≥3", "expect S1 term >= 3"),
        ("expect S1 term ≠ 3", "expect S1 term != 3"), ("expect S1 term == 3", "expect S1 term = 3"),
        ("expect S1 term => 3", "expect S1 term >= 3"), ("expect S1 term &gt;= 3", "expect S1 term >= 3"),
        ("clock S1 ×1,5", "clock S1 x1.5"), ("clock S1 1.5x", "clock S1 x1.5"),
        ("ｃｒａｓｈ　Ｓ１", "crash S1"), ("crash S₁", "crash S1"), ("retry С1", "retry C1"), ("crash “S1”", "crash S1"), ("crash `S1`.", "crash S1"),
    ] {
        check_means(written, canonical);
    }
}

#[test]
#[rustfmt::skip]
fn numbers_have_a_point_and_a_unit_without_a_space() {
    for (written, canonical) in [
        ("at 1,5s crash S1", "at 1.5s crash S1"), ("at 20 ms crash S1", "at 20ms crash S1"),
        ("at 20 MS: crash S1", "at 20ms crash S1"), ("after 2 seconds crash S1", "after 2s crash S1"),
        ("after 2 min heal", "after 120s heal"), ("at 250µs heal", "at 250us heal"), ("at 1.500,5ms heal", "at 1500.5ms heal"),
        ("set latency 10ms–20ms", "set latency 10ms..20ms"), ("set latency 10 ms - 20 ms", "set latency 10ms..20ms"),
        ("set latency 10–20ms", "set latency 10ms..20ms"), ("set latency 10ms…20ms", "set latency 10ms..20ms"),
        ("set latency 10ms to 20ms", "set latency 10ms..20ms"), ("set latency 0,5ms .. 1,5ms", "set latency 0.5ms..1.5ms"),
        ("set latency = 10ms..20ms", "set latency 10ms..20ms"), ("set latency: 10ms..20ms;", "set latency 10ms..20ms"),
        ("set loss 5 %", "set loss 5%"), ("set pre-vote True", "set pre-vote on"), ("set no-op 0", "set no-op off"), ("set batch 1,000", "set batch 1000"), ("set batch-bytes 64 kib", "set batch-bytes 64KiB"),
        ("set bandwidth 1 MB / s", "set bandwidth 1MB/s"), ("set load 1000 per second", "set load 1000/s"),
        ("set speed 0,05", "set speed 1/20"), ("set speed ½", "set speed 1/2"), ("at 0 heal", "at 0ms heal"), ("seed: 1,234,567", "seed 1234567"),
    ] {
        check_means(written, canonical);
    }
}

#[test]
#[rustfmt::skip]
fn capitals_and_separators_do_not_matter() {
    for (written, canonical) in [
        ("Crash s1", "crash S1"), ("CRASH Leader", "crash leader"), ("When s1 Is Leader Within 2 S Crash s1", "when S1 is leader within 2s crash S1"),
        ("Title: My run", "title My run"), ("servers = 3", "servers 3"), ("servers: S1, S2, S4", "servers S1 S2 S4"),
        ("Learners: s6, s7", "learners S6 S7"), ("seed:7", "seed 7"), ("set election_timeout 1s", "set election-timeout 1s"),
        ("settle S1, S2", "settle S1 S2"), ("settle S1,S2", "settle S1 S2"), ("cas x, 1, 2", "cas x 1 2"),
        ("partition S1, S2 | S3, S4, S5", "partition S1 S2 | S3 S4 S5"), ("partition s1 s2 / s3 s4 s5", "partition S1 S2 | S3 S4 S5"),
        ("partition {S1, S2} {S3, S4, S5}", "partition S1 S2 | S3 S4 S5"), ("partition S1,S2", "partition S1 S2"),
        ("partition S1 S2; S3 S4 S5;", "partition S1 S2 | S3 S4 S5"),
        ("expect S1 log = 1, 1, 2", "expect S1 log = 1 1 2"), ("expect S1 log = 1,100", "expect S1 log = 1 100"),
        ("start S1 log 1,1,2", "start S1 log 1 1 2"), ("expect commit >= 2 on S1, S2", "expect commit >= 2 on S1 S2"),
        ("- crash S1", "crash S1"), ("crash S1 // why", "crash S1 # why"), ("-- why", "# why"), ("==== Steps ====", "# Steps"),
        ("write \"x\"=\"1\"", "write x=1"), ("write x == 1", "write x=1"),
        ("ask “Who – S1?” “S1 is” (No)", "ask \"Who – S1?\" \"S1 is\" (No)"),
        ("ask „Wer?“ S1 («S2 → S3»)", "ask \"Wer?\" S1 (\"S2 → S3\")"), ("ask 'Who?' S1 (S2);", "ask \"Who?\" S1 (S2)"),
    ] {
        check_means(written, canonical);
    }
}

#[test]
fn ambiguous_text_is_refused_with_its_possible_meanings() {
    let refused = |line: &str, wanted: &str| check_refused(&format!("raft 1\nat 0ms\n{line}\n"), &[wanted]);
    refused("set fsync 1,500ms", "3:11: \"1,500ms\" is unclear: write \"1500ms\" or \"1.5ms\"");
    refused("set fsync 5m", "3:11: \"5m\" is unclear: write \"5ms\" or \"300s\"");
    refused("set latency 10–20", "3:13: \"10–20\" is unclear: write \"10ms..20ms\"");
    refused("set batch-bytes 64K", "3:17: \"64K\" is unclear: write \"64KB\" or \"64KiB\"");
    refused("set bandwidth 100Mb/s", "3:15: \"100Mb/s\" is unclear: write \"12500KB/s\" or \"100MB/s\"");
    refused("set bandwidth 64 kb / s", "3:15: \"64 kb / s\" is unclear: write \"8KB/s\" or \"64KB/s\"");
    refused("partition S1,S2 S3,S4,S5", "3:11: \"S1,S2 S3,S4,S5\" is unclear: write \"S1 S2 | S3 S4 S5\"");
    refused("partition S1 S2 - S3", "3:11: \"S1 S2 - S3\" is unclear: write \"S1 S2 | S3\"");
    check_refused(
        &format!("```\n{TEXT}```\nor\n```\n{TEXT}```\n"),
        &["16:1: a second scenario starts here: keep one of them, or make two files"],
    );
    check_refused(
        "{\\rtf1\\ansi raft 1",
        &["1:1: this is a Rich Text document, not plain text: save it as plain text"],
    );
}

#[test]
fn an_error_has_its_place_in_the_text_as_it_was_written() {
    check_refused(
        "On Monday you wrote:\r\n>  raft 1;\r\n>  at 1,5 s Crash s9;\r\n>  cut S1 → S7\r\n>  crsh S1\r\n",
        &[
            "3:19: there is no server \"s9\" in this scenario: write \"servers 9\" in the header",
            "4:8: there is no server \"S7\" in this scenario: write \"servers 7\" in the header",
            "5:4: unknown action \"crsh\"; did you mean \"crash\"?",
        ],
    );
    let parsed = read("```\n\nraft 1\nAt 5ms\n  Crash s1\n```\n").expect("a scenario");
    assert_eq!((parsed.lines.trigger(0), parsed.lines.action(0, 0)), (4, 5));
}

#[test]
fn characters_that_hide_or_reorder_text_stay_refused() {
    for c in ['\u{202E}', '\u{2066}', '\u{200F}', '\u{1B}', '\u{0}', '\u{E0041}'] {
        let mistakes = read(&format!("> raft 1\n> title a{c}b\n")).expect_err("it is refused");
        assert_eq!((mistakes[0].line, mistakes[0].column), (2, 10));
        assert_eq!(mistakes[0].problem, Problem::Forbidden(c));
    }
}

#[test]
fn a_condition_is_read_like_a_line() {
    let scenario = Scenario::default();
    let (predicate, within) = read_condition("s1 Is Leader within 1,5 s", &scenario).expect("a condition");
    assert_eq!(predicate, Predicate::Is(Who::Server(ServerId(1)), State::Leader));
    assert_eq!(within, Some(Time::millis(1_500)));
    let error = read_condition("s1 is lost", &scenario).expect_err("no state");
    assert_eq!((error.column, error.found.as_str()), (7, "lost"));
}

#[test]
fn work_is_bounded() {
    let garbage = "word, word; “word” → 1,5\n".repeat(2_000);
    assert!(read(&format!("raft 1\nat 0ms\n{garbage}")).is_err());
    let entries = "1, ".repeat(9_000);
    assert!(read(&format!("raft 1\nstart S1 log {entries}\n")).is_ok());
}

#[test]
fn minutes_that_overflow_get_no_suggestion() {
    let mistakes = read("raft 1\nset fsync 999999999999999999m\n").expect_err("no time");
    assert!(mistakes[0].wanted().is_some_and(|wanted| wanted.contains("time")), "{}", mistakes[0]);
}
