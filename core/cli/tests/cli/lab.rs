//! `--lab`, with the small programs of `tests/labs`, none of which is a Raft. `cargo xtask test lab` installs Go.

mod causes;
mod contract;
mod layouts;
mod reports;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use crate::Answer;
use crate::page::{ask, get, serve_from};

const MONARCH: &str = include_str!("../labs/monarch.go");
const BALLOT: &str = include_str!("../labs/ballot.go");
const HEIR: &str = include_str!("../labs/heir.go");
const PERSISTER: &str = include_str!("../labs/persister.go");

/// The steps of a run in which a command must survive a crash of all servers.
const SURVIVES: &str = "at 10ms write x=1\nwhen S3 x = 1 within 2s\nafter 200ms crash S1\ncrash S2\ncrash S3\n\
                        restart S1\nrestart S2\nrestart S3\nwrite y=2\nexpect S2 x = 1 and S2 y = 2 within 2s";

/// The folder of a test, with a lab in `my lab`.
struct Desk(PathBuf);

impl Desk {
    fn with(name: &str, raft: &str) -> Desk {
        // The tests run with two versions of Go at the same time.
        let folder = std::env::var("LAB_FOLDER").unwrap_or("labs".into());
        let desk = Desk(Path::new(env!("CARGO_TARGET_TMPDIR")).join(folder).join(name));
        let _ = fs::remove_dir_all(&desk.0);
        desk.write("go.mod", "module course\n\ngo 1.15\n\nrequire modules.invalid/checker v1.0.0\n");
        desk.write("labrpc/labrpc.go", include_str!("../labs/labrpc.go"));
        desk.write("labgob/labgob.go", include_str!("../labs/labgob.go"));
        desk.write("raft/persister.go", PERSISTER);
        desk.write("raft/raft.go", raft);
        desk
    }

    fn path(&self, file: &str) -> PathBuf {
        self.0.join("my lab/src").join(file)
    }

    fn write(&self, file: &str, text: &str) {
        fs::create_dir_all(self.path(file).parent().expect("a folder")).expect("a folder");
        fs::write(self.path(file), text).expect("a file");
    }

    fn command(&self, program: &str) -> Command {
        let mut command = Command::new(program);
        command.current_dir(&self.0).env("XDG_CACHE_HOME", self.0.join("cache")).env("GOPROXY", "off");
        command.env("GOCACHE", Path::new(env!("CARGO_TARGET_TMPDIR")).join("go-cache"));
        command
    }

    fn test(&self, options: &[&str]) -> Command {
        let mut command = self.command(env!("CARGO_BIN_EXE_raftlab"));
        command.args(["test", "--lab", "my lab"]).args(options);
        command
    }

    fn replay(&self, habit: &str, steps: &str) -> Answer {
        let servers = if steps.starts_with("servers") { "" } else { "servers 3\n" };
        let header = if steps.starts_with("raft 1") { String::new() } else { format!("raft 1\n{servers}") };
        fs::write(self.0.join("run.raft"), format!("{header}{steps}\n")).expect("a file");
        answer(self.test(&["--replay", "run.raft", "--all"]).env("HABIT", habit))
    }
}

fn answer(command: &mut Command) -> Answer {
    let output = command.output().expect("the command starts");
    let [out, err] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).expect("text"));
    Answer { code: output.status.code().expect("it exits by itself"), out, err }
}

#[track_caller]
fn check(answer: &Answer, code: i32, parts: &[&str]) {
    let text = format!("{}{}", answer.out, answer.err);
    assert_eq!(answer.code, code, "{text}");
    parts.iter().for_each(|part| assert!(text.contains(part), "{part} is not in:\n{text}"));
}

/// Returns the place of the monarch's line with this comment.
fn place_of(habit: &str) -> String {
    place_in(MONARCH, habit)
}

fn place_in(program: &str, habit: &str) -> String {
    let line = program.lines().position(|line| line.ends_with(&format!("// {habit}"))).expect("a marked line");
    format!("raft/raft.go:{}", line + 1)
}

#[test]
fn a_folder_without_a_lab_is_named() {
    let desk = Desk::with("no lab", "package raft\n// func Make(\n");
    check(&answer(&mut desk.test(&[])), 2, &["my lab: no lab here", "src/raft1"]);
    check(&answer(&mut desk.test(&["--", "python3"])), 2, &["cannot be used with"]);
    check(&answer(desk.command(env!("CARGO_BIN_EXE_raftlab")).args(["test", "."])), 2, &["raftlab test --lab ."]);
    desk.write("raft/raft.go", BALLOT);
    fs::remove_dir_all(desk.path("labrpc")).expect("a folder");
    check(&answer(&mut desk.test(&[])), 2, &["labrpc is missing beside raft"]);
}

#[test]
fn a_missing_old_or_unknown_go_gets_the_versions_of_the_docs() {
    let desk = Desk::with("no go", BALLOT);
    let test = || answer(desk.test(&[]).env("PATH", &desk.0));
    let tested = "tested with Go 1.22 and Go 1.26";
    assert!(include_str!("../../../../docs/go-labs.md").contains(tested));
    check(&test(), 2, &["cannot start `go`", tested]);
    // `go env` runs the script `env`. A program that was just written can be busy while other tests start processes.
    std::os::unix::fs::symlink("/bin/sh", desk.0.join("go")).expect("a link");
    let command = "go run golang.org/dl/go1.26.0@latest download && export PATH=";
    for (version, error) in [("go1.17.2", "go1.17.2 is too old"), ("go1.99", "does not know the runtime of go1.99")] {
        fs::write(desk.0.join("env"), format!("echo {version}; pwd")).expect("a file");
        check(&test(), 2, &[error, tested, command]);
    }
}

#[test]
#[ignore = "needs Go"]
fn commands_and_snapshots_survive_a_crash_and_the_folder_stays_as_it_is() {
    let desk = Desk::with("survives", MONARCH);
    let files = || answer(desk.command("find").args(["my lab", "-type", "f", "-exec", "cksum", "{}", "+"])).out;
    let before = files();
    check(&desk.replay("", SURVIVES), 0, &["1 passed"]);
    let story = desk.replay("", &format!("set snapshot-every 1\n{SURVIVES}\nafter 2s expect no leader"));
    check(&story, 1, &["expects \"no leader\"", "restores the snapshot at index 1", "does not see the logs"]);
    let lost_call = "at 0ms isolate S3\nwrite x=1\nafter 1s heal\nexpect S3 x = 1 within 2s";
    check(&desk.replay("", lost_call), 0, &["1 passed"]);
    assert!(before.contains("raft.go") && files() == before);
}

#[test]
#[ignore = "needs Go"]
fn a_lab_without_a_module_has_relative_imports_and_the_older_persister() {
    let older = |text: &str| text.replace("course/", "../").replace("Save(", "SaveStateAndSnapshot(");
    let desk = Desk::with("oldest", &older(MONARCH).replace("100 * time", "pace * time"));
    desk.write("raft/persister.go", &older(PERSISTER));
    desk.write("raft/server.go", "package raft\ntype rfsrv struct{}\nconst pace = 100\n");
    fs::remove_file(desk.path("go.mod")).expect("a file");
    check(&desk.replay("", SURVIVES), 0, &["1 passed"]);
}

#[test]
#[ignore = "needs Go"]
fn a_lab_with_a_tester_package_builds_without_the_modules_of_this_tester() {
    let desk = Desk::with("newest", "package raft");
    let raft = MONARCH
        .replace("*Persister", "*tester.Persister")
        .replace("\"course/labrpc\"", "\"course/labrpc\"; \"course/tester1\"")
        .replace(") *Raft {", ") interface{} { tester.Annotate(\"a\", \"b\", \"c\")");
    desk.write("raft1/raft.go", &raft);
    desk.write("raft1/test.go", "package raft\nimport \"testing\"\nvar _ testing.T = tester.Config");
    desk.write("tester1/persister.go", &PERSISTER.replace("package raft", "package tester"));
    desk.write("tester1/checks.go", "package tester\nimport _ \"modules.invalid/checker\"");
    check(&desk.replay("", SURVIVES), 0, &["1 passed"]);
}

#[test]
#[ignore = "needs Go"]
fn a_run_repeats_with_its_log_lines_and_all_chance_comes_from_the_seed() {
    let desk = Desk::with("repeats", MONARCH);
    let run = |seed| desk.replay("dice", &format!("seed {seed}\nat 10ms write x=1\nat 400ms expect no leader")).out;
    let (first, other) = (run(2), run(3));
    assert_eq!(first, run(2));
    let dice: Vec<&str> = first.lines().filter(|line| line.contains("| dice")).collect();
    assert!(dice.len() == 6 && dice.iter().all(|line| !other.contains(line)), "{first}{other}");
    let (before, _) = first.split_once("| obeys [{1 C1#1 x=1}]").expect("a log line");
    assert!(before.trim_end().lines().last().is_some_and(|step| step.contains("S2 (me=1): ")), "{first}");
    assert!(!first.contains("asked for the state") && !first.contains("gob"), "{first}");
}

#[test]
#[ignore = "needs Go"]
fn a_panic_and_a_hang_have_their_file_and_line() {
    let desk = Desk::with("places", MONARCH);
    let steps = "clients 2\nset snapshot-every 1\nat 10ms write x=1\nwrite y=1 by C2\nat 5s expect safe";
    for (habit, text) in [
        ("panic", "index out of range [7]"),
        ("fatal", "I give up"),
        ("unlock", "unlock of unlocked mutex"),
        ("deadlock", "(*Raft).GetState waits for a lock"),
        ("spin", "(*Raft).Start loops without a pause"),
        ("holds", "(*Raft).apply sends on a channel"),
        ("count", "A goroutine runs and does not block"),
    ] {
        check(&desk.replay(habit, steps), 1, &[text, &place_of(habit)]);
    }
}

#[test]
#[ignore = "needs Go"]
fn the_checks_see_the_log_and_the_snapshots_of_a_lab() {
    let desk = Desk::with("checks", MONARCH);
    check(&desk.replay("hasty", SURVIVES), 1, &["S1 applied index 1 (term 1) before it was committed"]);
    let steps = "set snapshot-every 2\nat 10ms write x=1\nwrite x=2\nwrite x=3\nat 2s expect safe";
    check(&desk.replay("rewinds", steps), 1, &["sent the snapshot at index 2 on applyCh after index 3"]);
}

#[test]
#[ignore = "needs Go"]
fn a_vote_is_judged_at_its_moment_and_a_delayed_lock_shows_a_second_one() {
    let desk = Desk::with("votes", BALLOT);
    let run = |seed| {
        desk.replay("", &format!("servers 15\nseed {seed}\nat 0ms timeout S1\ntimeout S2\nat 200ms expect safe"))
    };
    check(&run(1), 0, &["1 passed"]);
    check(&run(2), 1, &["voted for both", "is candidate, term 1, votes for S1"]);
}

#[test]
#[ignore = "needs Go"]
fn a_half_finished_lab_hears_what_comes_next_and_can_paste_the_command_of_a_failure() {
    let desk = Desk::with("half", BALLOT);
    let suite = answer(&mut desk.test(&["--seeds", "1..2", "--failures", "Ada's runs"]));
    let skipped = ["skipped: needs part C, persistence", "agreement    3 skipped: needs part B, the log"];
    check(&suite, 1, &[skipped[0], skipped[1], "Next comes part B, the log"]);
    assert!(!suite.out.contains("membership") && !suite.out.contains(" crashes"), "{}", suite.out);
    check(&answer(&mut desk.test(&["--random", "--stage", "failures"])), 1, &["0 failed, 1 skipped"]);
    let pasted = suite.out.lines().find_map(|line| line.split_once("raftlab test --replay")).expect("a command").1;
    let line = format!("\"$0\" test --replay{pasted}");
    let again = answer(desk.command("sh").args(["-c", &line, env!("CARGO_BIN_EXE_raftlab")]));
    check(&again, 1, &["FAILED   three servers elect a leader"]);
}

#[test]
#[ignore = "needs Go"]
fn play_builds_a_saved_file_and_names_a_compile_error() {
    let desk = Desk::with("play", MONARCH);
    let (_server, address) =
        serve_from(desk.command(env!("CARGO_BIN_EXE_raftlab")), "play", &["--lab", "my lab/src/raft"]);
    let page = get(&address, "/");
    let key = page.split("data-play=\"").nth(1).and_then(|rest| rest.split('"').next()).expect("a key");
    let ask = |what| {
        ask(&address, what, &format!("X-Raftlab: {key}\r\n")).split_once("\r\n\r\n").expect("a body").1.to_owned()
    };
    let problem = || raft_sim::programs::recording::read(&ask("POST /run?300000")).expect("a recording").problem;
    assert_eq!(problem(), None);
    let known = ask("GET /changed?");
    desk.write("raft/raft.go", &MONARCH.replace("Term++ // panic", "Trem++"));
    assert_ne!(ask("GET /changed?"), known);
    let place = format!("my lab/src/{}:", place_of("panic"));
    assert!(ask("POST /run?1000").contains(&place));
    check(&answer(&mut desk.test(&[])), 2, &["the lab does not compile", &place, "Trem"]);
    desk.write("raft/raft.go", &MONARCH.replace("return 1, r.me == 0", "return 1, true"));
    assert_eq!(problem().expect("a problem").kind(), "two leaders in one term");
}

/// The adapter compiles only inside a lab, and with its overlay.
#[test]
#[ignore = "needs Go"]
fn the_adapter_is_formatted_and_vetted() {
    let desk = Desk::with("vet", MONARCH);
    let differences =
        answer(Command::new("gofmt").args(["-d", "adapter", "tests/labs"]).current_dir(env!("CARGO_MANIFEST_DIR")));
    assert_eq!((differences.code, &*differences.out), (0, ""));
    check(&desk.replay("", ""), 0, &[]);
    let built = fs::read_dir(desk.0.join("cache/raftlab")).expect("a cache").flatten().next().expect("a lab").path();
    let mut vet = desk.command("go");
    vet.args(["vet", "-tags=faketime", "-trimpath", "-overlay=../overlay/list.json", "./..."]).env("CGO_ENABLED", "0");
    check(&answer(vet.current_dir(built.join("module"))), 0, &[]);
}
