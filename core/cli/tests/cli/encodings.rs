//! A file is read in the right encoding, or refused with the line and the cure.

use std::fs;

use encoding_rs::{Encoding, GBK, SHIFT_JIS, WINDOWS_1250, WINDOWS_1251, WINDOWS_1252};
use tempfile::TempDir;

use super::{Answer, raftlab_in};

/// Each command line, and the content of its file `input`. The output repeats the word that replaces `@` in line 2.
const READERS: [(&str, &str); 5] = [
    ("format input", "raft 1\ntitle @\n"),
    ("export input --as mermaid", "raft 1\ntitle @\nat 1ms note @\n"),
    ("logs input", "a: 1 1\n@: 1\n"),
    ("grade levels=3 input", "Name,Link\n@,#solved=half.w11s12t3s34.end\nBen,\n"),
    (
        "trace input",
        "{\"server\":\"a\",\"event\":\"leader\",\"term\":1}\n{\"server\":\"@\",\"event\":\"leader\",\"term\":1}\n",
    ),
];

const WORDS: [(&str, &Encoding); 5] =
    [("Zoë", WINDOWS_1252), ("węzeł", WINDOWS_1250), ("Выборы", WINDOWS_1251), ("选举", GBK), ("選挙", SHIFT_JIS)];

fn run(folder: &TempDir, line: &str) -> Answer {
    raftlab_in(folder.path().to_str().expect("a plain path"), &Vec::from_iter(line.split(' ')), "")
}

fn folder_with(input: &[u8]) -> TempDir {
    let folder = TempDir::new().expect("a folder");
    fs::write(folder.path().join("input"), input).expect("a file");
    folder
}

#[test]
fn another_encoding_is_refused_until_it_is_named() {
    for (line, content) in READERS {
        for (word, encoding) in WORDS {
            let text = content.replace('@', word);
            let folder = folder_with(&encoding.encode(&text).0);

            let Answer { code, out, err } = run(&folder, line);
            assert!(code == 2 && out.is_empty(), "{line}, {word}: {out}");
            assert!(err.contains("line 2 is not UTF-8") && err.contains("--encoding"), "{line}, {word}: {err}");

            let named = run(&folder, &format!("{line} --encoding {}", encoding.name()));
            assert!(named.out.contains(word), "{line}, {word}: {}{}", named.out, named.err);
        }
    }
}

#[test]
fn a_byte_order_mark_needs_no_option_and_comes_before_it() {
    for (line, content) in READERS {
        let marked = format!("\u{feff}{}", content.replace('@', "选举"));
        let little = marked.encode_utf16().flat_map(u16::to_le_bytes).collect();
        let big = marked.encode_utf16().flat_map(u16::to_be_bytes).collect();
        for bytes in [little, big, marked.into_bytes()] {
            for option in ["", " --encoding windows-1252"] {
                let answer = run(&folder_with(&bytes), &format!("{line}{option}"));
                assert!(answer.out.contains("选举"), "{line}{option}: {}{}", answer.out, answer.err);
            }
        }
    }
}

#[test]
fn a_refused_file_is_not_overwritten() {
    let utf_16 = Vec::from_iter("raft 1\ntitle Votes\n".encode_utf16().flat_map(u16::to_le_bytes));
    for bytes in [GBK.encode("raft 1\ntitle 选举\nat 1ms note 同时投票\n").0.into_owned(), utf_16] {
        let folder = folder_with(&bytes);
        let answer = run(&folder, "format input --out input");
        assert!(answer.code == 2 && answer.err.contains("is not UTF-8"), "{}", answer.err);
        assert_eq!(fs::read(folder.path().join("input")).expect("the file"), bytes);
    }
}

#[test]
fn a_servers_log_and_a_single_hand_in_are_read_anyway() {
    let log =
        folder_with(b"\xE2\x86\n008256 VOTE S3 Granting Vote to S1 at T1\n008257 VOTE S3 Granting Vote to S2 at T1\n");
    assert_eq!(run(&log, "trace input").code, 1);
    assert_eq!(run(&folder_with(b"Zo\xEB: #solved=half.w11s12t3s34.end\n"), "grade levels=3 input").code, 0);
}

#[test]
fn the_encoding_of_a_class_list_does_not_apply_to_its_exercise() {
    let level = "raft 1\nlevel alone\ntitle Führung\nabout Elect.\nservers 3\nrule majority = 1\ngoal leader\nbest 1\n";
    let folder = folder_with(b"name,link\nZo\xEB,#solved=alone.t1.end\n");
    fs::write(folder.path().join("level.raft"), level).expect("a file");
    let answer = run(&folder, "grade level.raft input --encoding windows-1252");
    assert!(
        answer.out.contains("Zoë: 1 of 1") && answer.out.contains("Führung: 1 move"),
        "{}{}",
        answer.out,
        answer.err
    );
}
