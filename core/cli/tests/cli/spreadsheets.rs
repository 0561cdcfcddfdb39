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
    match turn % 4 {
        0 => text.into(),
        1 => marked.into(),
        2 => marked.encode_utf16().flat_map(u16::to_le_bytes).collect(),
        _ => marked.encode_utf16().flat_map(u16::to_be_bytes).collect(),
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
        ["name", "student_number", "email", "Link"],
        ["Groß, Zoë", "0070011", "", WIN],
        ["Groß, Zoë", "0070012", "", ""],
        ["Ben", "0070013", "b@x.org", WIN],
    ];
    let expected = "Groß, Zoë|0070011||solved Groß, Zoë|0070012||missing Ben|0070013|b@x.org|solved";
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
fn each_kind_of_results_ends_with_the_joined_rows_and_the_columns_of_the_input() {
    for work in ["levels=3", "#exam=2.mixed.medium.3.7", "core/cli/tests/cli/files/exercise.raft"] {
        let list = format!("email,name,reason,Link\n=a@x.org,Ada,007,\nb@x.org,Ben,,{WIN}\n=A@x.org,Ada,008,\n");
        let csv = raftlab(&["grade", "--csv", "--by", "email", work, "-"], &list).out;
        let lines: Vec<&str> = csv.lines().collect();
        assert!(lines[0].ends_with(",rows,email,input_name,input_reason,Link"), "{csv}");
        assert!(lines[1].ends_with(",\"1; 3\",\"'=a@x.org\",Ada,007,") && lines.len() == 3, "{csv}");
    }
}
