//! The folders, skeletons and versions of Go that students have.

use std::fs;
use std::os::unix::fs::symlink;
use std::path::Path;

use super::{BALLOT, Desk, MONARCH, PERSISTER, SURVIVES, answer, check};

const APPLIES: &str = "at 10ms write x=1\nexpect S3 x = 1 within 2s";

#[test]
fn a_lab_is_found_by_its_file_and_deep_in_a_repository() {
    let desk = Desk::with("deep", BALLOT);
    let test =
        |lab| answer(desk.command(env!("CARGO_BIN_EXE_raftlab")).args(["test", "--lab", lab]).env("PATH", &desk.0));
    // The next step after finding the lab is to ask Go for its version.
    check(&test("my lab/src/raft/raft.go"), 2, &["cannot start `go`"]);
    check(&test("."), 2, &["cannot start `go`"]);
    desk.write("../../mp2/src/raft/raft.go", BALLOT);
    check(&test("."), 2, &["several labs: name one of mp2/src/raft, my lab/src/raft"]);
    desk.write("../../p2/src/raft/raft.go", "package raft\nfunc NewPeer(");
    check(&test("p2"), 2, &["as in CMU 15-440. --lab does not support this interface"]);
}

#[test]
#[ignore = "needs Go"]
fn a_skeleton_can_lack_labgob_and_have_the_oldest_persister_and_apply_message() {
    let raft = MONARCH
        .replace("CommandValid: true", "UseSnapshot: false")
        .replace("CommandValid", "UseSnapshot")
        .replace("CommandIndex", "Index")
        .replace("r.disk.Save(state, snapshot)", "r.disk.SaveRaftState(state)");
    let desk = Desk::with("no labgob", &raft);
    let save = "func (p *Persister) SaveRaftState(state []byte) { p.files[0] = state }\n\
                func (p *Persister) SaveSnapshot(snapshot []byte) { p.files[1] = snapshot }";
    desk.write("raft/persister.go", &(PERSISTER.replace("Save(", "unused(") + save));
    fs::remove_dir_all(desk.path("labgob")).expect("a folder");
    check(&desk.replay("", SURVIVES), 0, &["1 passed"]);
}

#[test]
#[ignore = "needs Go"]
fn a_skeleton_without_a_persister_is_never_restarted() {
    let raft = MONARCH
        .replace("disk *Persister, out chan ApplyMsg) *Raft {", "out chan ApplyMsg) *Raft { disk := new(Persister)")
        .replace("Persister", "Memory")
        .replace(".Save(", ".Keep(")
        .replace(") Snapshot(", ") unused(");
    let desk = Desk::with("no persister", &raft);
    desk.write("raft/persister.go", &PERSISTER.replace("Persister", "Memory").replace("Save(", "Keep("));
    check(&desk.replay("", APPLIES), 0, &["1 passed"]);
    let stages = answer(&mut desk.test(&["--stage", "persistence"]));
    check(&stages, 1, &["15 skipped: the lab has no such part"]);
    assert!(!stages.out.contains("Next comes"), "{}", stages.out);
}

#[test]
#[ignore = "needs Go"]
fn modules_come_from_a_relative_replacement_or_from_vendor() {
    let raft = MONARCH.replace("\"course/labrpc\"", "\"course/labrpc\"; _ \"modules.invalid/colours\"");
    let desk = Desk::with("modules", &raft);
    let colours = "require modules.invalid/colours v1.0.0\nreplace modules.invalid/colours => ../colours\n";
    desk.write("go.mod", &format!("module course\ngo 1.21\n{colours}"));
    desk.write("../colours/go.mod", "module modules.invalid/colours\ngo 1.21\n");
    desk.write("../colours/colours.go", "package colours");
    check(&desk.replay("", APPLIES), 0, &["1 passed"]);

    check(&answer(desk.command("go").args(["mod", "vendor"]).current_dir(desk.path(""))), 0, &[]);
    fs::remove_dir_all(desk.path("../colours")).expect("a folder");
    check(&desk.replay("", APPLIES), 0, &["1 passed"]);

    // Each package is a module of its own.
    desk.write("raft/raft.go", MONARCH);
    desk.write(
        "raft/go.mod",
        "module mine\ngo 1.21\nrequire course/labrpc v0.0.0\nreplace (\n\tcourse/labrpc => ../labrpc\n)",
    );
    check(&desk.replay("", APPLIES), 0, &["1 passed"]);
}

#[test]
#[ignore = "needs Go"]
fn modules_come_from_a_workspace() {
    let raft = MONARCH.replace("course/labrpc", "labrpc");
    let desk = Desk::with("workspace", &raft);
    fs::remove_file(desk.path("go.mod")).expect("a file");
    desk.write("raft/go.mod", "module raft\ngo 1.21\n");
    desk.write("labrpc/go.mod", "module labrpc\ngo 1.21\n");
    desk.write("go.work", "go 1.21\n\nuse (\n\t./raft\n\t./labrpc // the network\n)\n");
    check(&desk.replay("", APPLIES), 0, &["1 passed"]);

    // One module is outside the folder of the labs.
    desk.write("raft/raft.go", &raft.replace("\"labrpc\"", "\"labrpc\"; _ \"modules.invalid/colours\""));
    desk.write("../colours/go.mod", "module modules.invalid/colours\ngo 1.21\n");
    desk.write("../colours/colours.go", "package colours");
    desk.write("go.work", "go 1.21\nuse ./raft\nuse labrpc\nuse \"../colours\"\n");
    check(&desk.replay("", APPLIES), 0, &["1 passed"]);
}

/// Builds a folder of links to another folder, in which one file has another text.
fn link_except(from: &Path, to: &Path, file: &Path, text: &str) {
    fs::create_dir_all(to).expect("a folder");
    for name in fs::read_dir(from).expect("a folder").flatten().map(|entry| entry.file_name()) {
        match file.strip_prefix(&name) {
            Ok(rest) if rest.as_os_str().is_empty() => fs::write(to.join(name), text).expect("a file"),
            Ok(rest) => link_except(&from.join(&name), &to.join(name), rest, text),
            Err(_) => symlink(from.join(&name), to.join(name)).expect("a link"),
        }
    }
}

#[test]
#[ignore = "needs Go"]
fn a_go_without_a_line_that_only_makes_runs_repeat_gets_a_warning() {
    let desk = Desk::with("future", MONARCH);
    let root = answer(desk.command("go").args(["env", "GOROOT"])).out;
    let (root, file) = (Path::new(root.trim()), Path::new("src/math/rand/rand.go"));
    let text = fs::read_to_string(root.join(file))
        .expect("a file")
        .replace("func Seed(seed int64) {", "func Seed(seed  int64) {");
    link_except(root, &desk.0.join("go"), file, &text);
    fs::write(desk.0.join("run.raft"), format!("raft 1\nservers 3\n{APPLIES}\n")).expect("a file");
    let run = answer(desk.test(&["--replay", "run.raft"]).env("GOROOT", desk.0.join("go")));
    check(&run, 0, &["runs may not repeat", "math/rand/rand.go", "go run golang.org/dl/", "1 passed"]);
}
