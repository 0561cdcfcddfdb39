//! The rules that all commands share for their input and output.

use std::fs::{self, File};
use std::io::{BufRead, BufReader};
use std::path::PathBuf;
use std::process::{Command, Stdio};

use tempfile::TempDir;

use super::Answer;

const SCENARIO: &str = "raft 1\ntitle Tiny\nservers 3\nat 0ms timeout S1\nat 40ms note The end.\n";
const IDLE_PROGRAM: &str = r#"while read -r line; do echo '{"effects":[],"role":"follower","term":0}'; done"#;
const TABLE: &str = "a: 1 1 2\nb: 1 1\nc: 1\n";
const CLASS: &str = "Name,Link\nAda,#solved=half.w11s12t3s34.end\n";

/// Each command line with an input in place of `@`, a content for it, and a part of the output.
const READERS: &[(&str, &str, &str)] = &[
    ("check @", SCENARIO, "2 steps"),
    ("run @", SCENARIO, "The end."),
    ("why @ why is S2 not leader?", SCENARIO, "S1"),
    ("export @ --as transcript", SCENARIO, "S3"),
    ("format @", "raft 1\ntitle   Tiny\n", "title Tiny"),
    ("link @", SCENARIO, "#s2."),
    ("text @", SCENARIO, "title Tiny"),
    ("rule @", "raft 1\nrule majority = voters / 2 + 1\n", "majority"),
    ("explore --from @ --seeds 0..1 --each 100 --jobs 1 --json", SCENARIO, "\"seeds\":1"),
    ("explore --json --merge @", include_str!("json/explore.json"), "\"seeds\":"),
    ("find @", "x509: certificate has expired\n", "certificate"),
    ("trace @", include_str!("files/votes.jsonl"), "2 events"),
    ("logs @", TABLE, "c cannot win"),
    ("exam --edition 2 --questions 0 --own winner=@", TABLE, "[1][1][2]"),
    ("grade levels=3 @", CLASS, "1 of 1 solved"),
    ("grade @ solved.raft", include_str!("files/exercise.raft"), "1 of 1 solved"),
    ("open @ --no-browser --port 0 --page page.html", SCENARIO, "/#s2."),
    ("open --no-browser --port 0 --page @", "<head>", "http://127.0.0.1:"),
    #[cfg(unix)]
    ("play @ --no-browser --port 0 --page page.html -- sh idle.sh", SCENARIO, "http://127.0.0.1:"),
    #[cfg(unix)]
    ("test --replay @ -- sh idle.sh", SCENARIO, "Tiny"),
];

/// The working directory of a test.
struct Workspace(TempDir);

impl Workspace {
    fn new(files: &[(&str, &str)]) -> Workspace {
        let workspace = Workspace(TempDir::new().expect("a folder"));
        files.iter().for_each(|(name, text)| workspace.write(name, text));
        workspace
    }

    fn path(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    fn write(&self, name: &str, text: &str) {
        fs::create_dir_all(self.path(name).parent().expect("a folder")).expect("a folder");
        fs::write(self.path(name), text).expect("a file");
    }

    fn read(&self, name: &str) -> String {
        fs::read_to_string(self.path(name)).expect("a file")
    }

    fn count(&self, folder: &str) -> usize {
        fs::read_dir(self.path(folder)).expect("a folder").count()
    }

    /// Runs a command line, which can end with `< FILE`. A command that serves the page is stopped once it does.
    fn run(&self, line: &str) -> Answer {
        let (line, stdin) = match line.split_once(" < ") {
            Some((line, file)) => (line, File::open(self.path(file)).expect("a file").into()),
            None => (line, Stdio::null()),
        };
        let stdout = tempfile::NamedTempFile::new().expect("a file");
        let mut child = Command::new(env!("CARGO_BIN_EXE_raftlab"))
            .args(line.split(' '))
            .current_dir(&self.0)
            .stdin(stdin)
            .stdout(stdout.reopen().expect("the file"))
            .stderr(Stdio::piped())
            .spawn()
            .expect("raftlab starts");
        let (mut err, mut serves) = (String::new(), false);
        for note in BufReader::new(child.stderr.take().expect("a pipe")).lines() {
            err += &(note.expect("text") + "\n");
            serves = err.contains("Ctrl+C");
            if serves {
                child.kill().expect("it runs");
                break;
            }
        }
        let status = child.wait().expect("it ends");
        let code = if serves { 0 } else { status.code().expect("it exits by itself") };
        Answer { code, out: fs::read_to_string(stdout).expect("text"), err }
    }

    #[track_caller]
    fn check(&self, line: &str, codes: &[i32], says: &str) {
        let Answer { code, out, err } = self.run(line);
        assert!(codes.contains(&code) && (out.contains(says) || err.contains(says)), "{line}: {code}\n{out}{err}");
    }
}

#[test]
fn every_command_treats_each_kind_of_input_alike() {
    let here = Workspace::new(&[
        ("empty.txt", "\u{feff} \r\n"),
        ("page.html", "<!doctype html><head>"),
        ("solved.raft", include_str!("files/solved.raft")),
        ("idle.sh", IDLE_PROGRAM),
    ]);
    for (line, content, says) in READERS {
        here.write("input", content);
        let with = |input| line.replace('@', input);
        here.check(&with("input"), &[0, 1], says);
        here.check(&(with("-") + " < input"), &[0, 1], says);
        here.check(&with("empty.txt"), &[2], "empty.txt: the file is empty");
        here.check(&with("-"), &[2], "standard input is empty");
        here.check(&with("missing.txt"), &[2], "missing.txt: no such file");
        for reader in [with("input"), with("-") + " < input"] {
            let overwriting = format!("--out ./input {reader}");
            if line.starts_with("format") {
                // Windows cannot replace the file while standard input keeps it open.
                if cfg!(windows) && reader.ends_with("< input") {
                    continue;
                }
                assert_eq!(here.run(&overwriting).code, 0);
                assert!(here.read("input").contains(says));
            } else {
                here.check(&overwriting, &[2], "would replace this input");
                assert_eq!(here.read("input"), *content, "{overwriting}");
            }
        }
        assert_eq!(here.count("."), 5, "{line} leaves a file behind");
    }
}

#[test]
fn the_table_has_every_command_that_reads() {
    let help = Workspace::new(&[]).run("--help").out;
    let listed = help.lines().skip_while(|line| *line != "Commands:").skip(1).take_while(|line| !line.is_empty());
    let commands = listed.filter(|line| !line.starts_with("   ")).filter_map(|line| line.split_whitespace().next());
    let is_tested = |command: &str| {
        READERS.iter().any(|(line, ..)| line.starts_with(command)) || !cfg!(unix) && ["play", "test"].contains(&command)
    };
    assert_eq!(
        commands.filter(|command| !is_tested(command)).collect::<Vec<_>>(),
        ["new", "completions", "man", "help"]
    );
}

#[test]
fn a_file_that_is_read_unasked_or_skipped_is_named() {
    let here = Workspace::new(&[
        ("week3", TABLE),
        ("empty.log", ""),
        ("votes.jsonl", include_str!("files/votes.jsonl")),
        ("class/list.csv", CLASS),
        ("class/.late.csv", CLASS),
        ("levels/half.raft", include_str!("../../../library/levels/half.raft")),
        ("levels/plain.raft", SCENARIO),
        ("typo/a.raft", &include_str!("../../../library/levels/half.raft").replace("\nlevel ", "\nLevel ")),
    ]);
    for (line, code, says) in [
        ("logs week3", 0, "reading the file week3"),
        ("logs week4", 2, "week4: no such file"),
        ("logs 1 - 1 < week3", 0, "S2 cannot win"),
        ("find nextIndex votes.jsonl", 0, "the file votes.jsonl is not read"),
        ("trace empty.log votes.jsonl", 1, "empty.log: the file is empty and is skipped"),
        ("trace - - < votes.jsonl", 2, "only once"),
        ("grade levels=3 class", 0, ".late.csv is skipped"),
        ("grade levels=3 class empty.log", 1, "cannot read empty.log"),
        ("grade typo class", 0, "a.raft counts as a level after repairs"),
        ("grade levels class", 0, "plain.raft is skipped"),
        ("grade levels=3 class --out class/list.csv", 2, "would replace this input"),
    ] {
        here.check(line, &[code], says);
    }
}

#[test]
fn a_command_that_stops_after_its_first_output_changes_no_file() {
    let here = Workspace::new(&[("a.raft", SCENARIO), ("b.raft", SCENARIO)]);
    here.check("check a.raft b.raft --out b.raft", &[2], "would replace this input");
    assert_eq!((&*here.read("b.raft"), here.count(".")), (SCENARIO, 2));
}

#[test]
fn pictures_replace_neither_a_foreign_file_nor_their_input() {
    for format in ["slides", "frames"] {
        let here = Workspace::new(&[("a.raft", SCENARIO), ("mine/001.svg", "<svg/>")]);
        here.check(&format!("export a.raft --as {format} --out mine"), &[2], "001.svg: raftlab did not write");
        assert_eq!((&*here.read("mine/001.svg"), here.count("mine")), ("<svg/>", 1));
        assert_eq!(here.run(&format!("export a.raft --as {format} --out new")).code, 0);
        here.check(&format!("export new/001.svg --as {format} --out new"), &[2], "would replace this input");
    }
}

#[cfg(unix)]
#[test]
fn a_test_replaces_its_own_failures_but_no_edited_file_and_not_its_program() {
    let here = Workspace::new(&[("idle.sh", IDLE_PROGRAM)]);
    let line = "test --stage election --random --seeds 1..2 --failures saved -- sh idle.sh";
    for _ in 0..2 {
        here.check(line, &[1], "--replay saved/");
    }
    let saved: Vec<_> = here.path("saved").read_dir().expect("a folder").flatten().map(|file| file.path()).collect();
    assert_eq!(saved.len(), 2);

    let scenario = "saved/election-seed-1.raft";
    let edited = here.read(scenario) + "after 1s crash S1\n";
    here.write(scenario, &edited);
    for _ in 0..2 {
        here.check(line, &[1], "--replay saved/election-seed-1.2.raft");
    }
    assert_eq!(here.read(scenario), edited);

    here.write("saved/election-seed-1.2.jsonl", "mine");
    here.check(line, &[1], "--replay saved/election-seed-1.3.raft");
    assert_eq!(here.read("saved/election-seed-1.2.jsonl"), "mine");
    here.check(&line.replace("--random", "--random --junit idle.sh"), &[2], "would replace this input");
}

#[test]
fn only_a_misleading_extension_gets_a_note() {
    let here = Workspace::new(&[("a.raft", SCENARIO), ("class.csv", CLASS)]);
    for (line, right, wrong, content) in [
        ("export a.raft --as svg", "svg", "PNG", "an SVG picture"),
        ("export a.raft --as report", "html", "pdf", "an HTML page"),
        ("export a.raft --as slides", "v2", "pptx", "a folder"),
        ("run a.raft", "txt", "json", "plain text"),
        ("run a.raft --metrics", "json", "csv", "JSON"),
        ("run a.raft --metrics --csv", "csv", "json", "a CSV table"),
        ("grade levels=3 class.csv --csv", "csv", "xlsx", "a CSV table"),
        ("exam --questions 1 --class 1", "csv", "html", "a CSV table"),
        ("exam --questions 1 --as moodle", "xml", "html", "XML"),
    ] {
        let answer = here.run(&format!("{line} --out b.{right}"));
        assert!(answer.code == 0 && !answer.err.contains("extension"), "{line}: {}", answer.err);
        here.check(&format!("{line} --out b.{wrong}"), &[0], &format!("b.{wrong} is {content}"));
    }
}

#[test]
fn the_problems_of_a_log_without_raft_events_are_saved() {
    let log = "2024-01-01T00:00:00.000Z [ERROR] agent: write /data: no space left on device";
    let here = Workspace::new(&[("a.log", log)]);
    here.check("trace a.log --out report", &[2], "known problems");
    assert!(!here.read("report").is_empty());
}

#[cfg(unix)]
#[test]
fn the_output_respects_links_permissions_and_streams() {
    use std::os::unix::fs::{PermissionsExt, symlink};

    let here = Workspace::new(&[("a.raft", SCENARIO), ("private", "old")]);
    fs::set_permissions(here.path("private"), PermissionsExt::from_mode(0o600)).expect("our file");
    symlink("private", here.path("to-private")).expect("a link");
    symlink("a.raft", here.path("to-input")).expect("a link");
    here.check("link a.raft --out to-input", &[2], "would replace this input");
    assert_eq!(here.run("link a.raft --out to-private").code, 0);
    assert!(here.read("private").starts_with("#s2."));
    assert_eq!(here.path("private").metadata().expect("a file").permissions().mode() & 0o777, 0o600);
    symlink("new", here.path("to-new")).expect("a link");
    assert_eq!(here.run("link a.raft --out to-new").code, 0);
    assert!(here.read("new").starts_with("#s2."));
    here.check("link a.raft --out /dev/fd/1", &[0], "#s2.");
    here.check("link a.raft --out -", &[0], "#s2.");
}
