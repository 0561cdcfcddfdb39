//! Tables of logs and class lists, as people and their spreadsheets save them.

use std::fs;

use serde_json::Value;

use super::{Answer, raftlab};

const WIN: &str = "#solved=half.w11s12t3s34.end";

/// Returns a table with each separator, quoting, layout and line ending. The encodings take turns.
fn saved_forms(rows: &[[&str; 4]]) -> Vec<Vec<u8>> {
    let mut forms = Vec::new();
    for separator in [",", ";", "\t"] {
        for quotes_all in [false, true] {
            let quoted = |cell: &str| match quotes_all || cell.contains(separator) {
                true => format!("\"{cell}\""),
                false => cell.to_owned(),
            };
            let lines: Vec<String> = rows.iter().map(|row| row.map(quoted).join(separator)).collect();
            let blank = [""; 4].map(quoted).join(separator);
            let spaced = lines.iter().flat_map(|line| [blank.clone(), line.clone(), blank.clone()]).collect();
            let with_margin = lines.iter().map(|line| format!("{separator}{line}{separator}")).collect();
            let with_hint = [vec![format!("sep={separator}")], lines.clone()].concat();
            for layout in [lines, spaced, with_margin, with_hint] {
                for end in ["\n", "\r\n", "\r"] {
                    forms.push(encoded(&(layout.join(end) + end), forms.len()));
                }
            }
        }
    }
    forms
}

fn encoded(text: &str, turn: usize) -> Vec<u8> {
    let marked = format!("\u{feff}{text}");
    match turn % 5 {
        0 => text.into(),
        1 => marked.into(),
        2 => marked.encode_utf16().flat_map(u16::to_le_bytes).collect(),
        3 => marked.encode_utf16().flat_map(u16::to_be_bytes).collect(),
        _ => encoding_rs::WINDOWS_1252.encode(text).0.into(),
    }
}

fn run_on(arguments: &[&str], content: &[u8]) -> Answer {
    let file = tempfile::NamedTempFile::new().expect("a file");
    fs::write(&file, content).expect("a file");
    raftlab(&[arguments, &[&file.path().to_string_lossy()]].concat(), "")
}

/// Returns the logs as they were read, or the error.
pub fn logs(content: &[u8]) -> String {
    let answer = run_on(&["logs", "--json"], content);
    let Ok(json) = serde_json::from_str::<Value>(&answer.out) else { return answer.err };
    let rows = json["logs"].as_array().expect("logs").iter();
    rows.map(|row| format!("{}{}", row["name"].as_str().expect("a name"), row["terms"])).collect::<Vec<_>>().join(" ")
}

/// Returns `name|number|email|verdict` of each student.
fn students(answer: &Answer) -> String {
    let rows: Vec<Value> = serde_json::from_str(&answer.out).expect(&answer.err);
    let fields = ["name", "student_number", "email", "verdict"];
    rows.iter().map(|row| fields.map(|field| row[field].as_str().unwrap_or("")).join("|")).collect::<Vec<_>>().join(" ")
}

#[test]
fn a_table_of_logs_is_the_same_in_each_saved_form() {
    let rows = [["Node", "1", "2", "3"], ["S1", "1", "1", "(2,x=é)"], ["S2", "1", "1", ""], ["S3", "", "", ""]];
    for form in saved_forms(&rows) {
        assert_eq!(logs(&form), "S1[1,1,2] S2[1,1] S3[]", "{:?}", String::from_utf8_lossy(&form));
    }
}

#[test]
fn a_class_list_is_the_same_in_each_saved_form() {
    let rows = [
        ["Name", "Kennziffer", "Email", "Link"],
        ["Groß, Zoë", "0070011", "", WIN],
        ["Groß, Zoë", "0070012", "", ""],
        ["Ben", "0070013", "b@x.org", WIN],
    ];
    let expected =
        "Groß, Zoë (0070011)|0070011||solved Groß, Zoë (0070012)|0070012||missing Ben|0070013|b@x.org|solved";
    for form in saved_forms(&rows) {
        let answer = run_on(&["grade", "--json", "levels=3"], &form);
        assert_eq!(students(&answer), expected, "{:?}", String::from_utf8_lossy(&form));
    }
}

#[test]
fn the_layout_of_a_table_adds_no_server_and_no_entry() {
    for (table, expected) in [
        ("1;1;2\n1;1;\n-;-;-", "S1[1,1,2] S2[1,1] S3[]"),
        ("Server,1,2\n1,1,1\n2,1,", "S1[1,1] S2[1]"),
        ("Server 1,1,1\nServer 2,1,", "Server 1[1,1] Server 2[1]"),
        ("Host,1,2\nalpha,1,1\nbeta,1,", "alpha[1,1] beta[1]"),
        ("Server name,1,2\nAnn,1,1\nBob,1,", "Ann[1,1] Bob[1]"),
        ("```\n节点1：[1,1] [2,3]\n节点2：[1,1]\n```", "节点1[1,3] 节点2[1]"),
        ("a 1,1,2\nb 1,1", "a[1,1,2] b[1,1]"),
        ("a;1 1 2\nb;1", "a[1,1,2] b[1]"),
        ("S1: 1; S2: 1\nS3: 1; S4: 1", "S1[1] S2[1] S3[1] S4[1]"),
        ("The logs after a crash,,\nS1,1,1\nS2,1,", "S1[1,1] S2[1]"),
        ("| a | 1 |\n| | |\n| b | 1 |", "a[1] b[1]"),
        ("  2 3 ← slots\na: 2\nb: 2 2", "a[1,2] b[1,2,2]"),
    ] {
        assert_eq!(logs(table.as_bytes()), expected, "{table}");
    }
}

#[test]
fn an_ambiguous_table_of_logs_is_refused() {
    for (table, error) in [
        ("S1,1,,2\nS2,1,1,", "log 1: entry 2 is missing"),
        ("S1: 1,,2", "log 1: entry 2 is missing"),
        ("S1\t\t2\nS2\t1\t2", "log 1: entry 1 is missing"),
        ("1,1\n,\n1,", "log 2: the row is blank"),
        ("Server,,2\nS1,1,1\nS2,1,", "write an index above each entry"),
        (",1,2\n,1,1\n,1,", "the indexes or a log"),
        ("Week 3,,\nS1,1,1\nS2,1,", "\"Week 3\" does not look like a server"),
        ("Knoten;1;2\nS1;1;1\nS2;1;", "write \"index\""),
        ("S1,1,1\nS2,1,\nTotal,2,1", "\"Total\" does not look like a server"),
        ("S1;S2\n1;1\n2;", "\"S2\" is not a term"),
        ("S1: 1 2 <- down\nS2: 1", "\"<-\" is not a term"),
        ("S1: 1 \u{1b}2", "U+001B"),
    ] {
        let answer = logs(table.as_bytes());
        assert!(answer.contains(error), "{table}: {answer}");
    }
}

#[test]
fn rows_with_different_numbers_are_never_merged_silently() {
    let two = "Ada (70011)|70011||solved Ada (70012)|70012||missing";
    for (list, expected, note) in [
        ("Name,ID,Link\nAda,70011,WIN\nAda,70012,", two, "separately"),
        ("姓名,学号,链接\nAda,70011,WIN\nAda,70012,", two, "separately"),
        ("ID,Name,Xyz,Link\n1,Ada,70011,WIN\n2,Ada,70012,", two, "separately"),
        ("Ada,70011,WIN\nAda,70012,", two, "separately"),
        ("Name,TA email,Link\nAda,t@x.org,WIN\nBen,t@x.org,", "Ada|||solved Ben|||missing", ""),
        (
            "Name,Xyz,Link\nAda,21-1-1017,WIN\nAda,21-1-1042,",
            "Ada (21-1-1017)|21-1-1017||solved Ada (21-1-1042)|21-1-1042||missing",
            "separately",
        ),
        (
            "identifier,github_username,github_id,name,link\nAda L,al,880011,,WIN\n70012,bn,880012,Zed,\nc@x.org,,,,\n,dee,880013,,WIN",
            "Ada L|||solved 70012|||missing c@x.org|||missing dee|||solved",
            "",
        ),
        ("github_username,roster_identifier,student_repository_name,link\nal,Ada,raft-al,WIN", "Ada|||solved", ""),
        ("Name,GitHub user ID,ID,Link\nAda,880011,70011,WIN", "Ada|70011||solved", ""),
        ("Name,User role,Link\nAda,Student,WIN\nBen,Student,", "Ada|||solved Ben|||missing", ""),
        ("Name,ID,Link\nAda,,\nAda,70011,WIN\nAda,70012,", &format!("Ada|||missing {two}"), "separately"),
        ("Name,Xyz,Link\nAda,70011,WIN\n,70012,WIN", "Ada|70011||solved 70012|70012||solved", ""),
        ("Name,Xyz,Link\nAda,k17,WIN\nAda,k23,", "Ada (k17)|||solved Ada (k23)|||missing", "separately"),
        (
            "Name,Response ID,Link\nAda,70011,WIN\nAda,70012,",
            "Ada (70011)|||solved Ada (70012)|||missing",
            "separately",
        ),
        ("ID,Name,Link\n1,Ada,\n2,Ben,\n3,Ada,WIN", "Ada|||solved Ben|||missing", "name alone"),
        ("Name,Xyz,Link\nAda,2026-12-01,\nAda,2026-12-02,WIN", "Ada|||solved", "name alone"),
        ("Name,ID,Email,Link\nAda,70011,a@x.org,\nAda,70012,A@x.org,WIN", "Ada|70011|a@x.org|solved", "70011; 70012"),
        ("Name,Course roll no,Link\nAda,1017,WIN\nAda,1042,", "Ada (1017)|||solved Ada (1042)|||missing", "separately"),
        ("Name,Student ID,Link\nAda,17,\nA. L.,17,WIN", "Ada|17||solved", "Ada; A. L."),
        ("Name,Tutor email,Group ID,Link\nAda,t@x.org,7,WIN\nBen,t@x.org,7,", "Ada|||solved Ben|||missing", ""),
        ("Name,Student ID,Link\nAda,2E+11,WIN\nBen,2E+11,", "Ada|2E+11||solved Ben|2E+11||missing", "rounded"),
        ("Name,ID,Link\nL, Ada,70011,WIN\nName,ID,Link\nBen,70012,WIN", "L, Ada|70011||solved Ben|70012||solved", ""),
    ] {
        let answer = raftlab(&["grade", "--json", "levels=3", "-"], &list.replace("WIN", WIN));
        assert_eq!(students(&answer), expected, "{list}");
        assert!(answer.err.contains(note) && answer.err.is_empty() == note.is_empty(), "{list}: {}", answer.err);
    }
}

#[test]
fn namesakes_in_different_lists_stay_apart() {
    let folder = tempfile::TempDir::new().expect("a folder");
    fs::create_dir(folder.path().join("late")).expect("a folder");
    fs::write(folder.path().join("a.csv"), format!("Name,ID,Link\nAda,71,{WIN}\nBen,72,")).expect("a file");
    fs::write(folder.path().join("late/b.csv"), format!("Name,ID,Link\nAda,73,\nBen,72,{WIN}")).expect("a file");
    fs::write(folder.path().join("zoe.csv"), "seed,time_us\n1,150000\n2,170000").expect("a file");
    let answer = raftlab(&["grade", "--json", "levels=3", &folder.path().to_string_lossy()], "");
    assert_eq!(students(&answer), "Ada (71)|71||solved Ben|72||solved Ada (73)|73||missing zoe|||unreadable");
}

#[test]
fn each_kind_of_results_ends_with_the_number_and_the_address() {
    for work in ["levels=3", "#exam=2.mixed.medium.3.7", "core/cli/tests/cli/files/exercise.raft"] {
        let csv = |list| raftlab(&["grade", "--csv", work, "-"], list).out;
        let without = csv("Name,Link\nAda,\n");
        let (header, row) = without.trim_end().split_once('\n').expect("two lines");
        let expected = format!("{header},student_number,email\n{row},007,\"'=a@x.org\"\n");
        assert_eq!(csv("Email,Name,Student ID,Link\n=a@x.org,Ada,007,\n"), expected);
    }
}
