//! Command lines with their exit code, what they print, and what they say beside it.

use std::fs;
use std::path::PathBuf;
use std::process::{Command, Stdio};

use super::{Answer, raftlab_in};

/// The folder of the files in the command lines.
const FILES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/cli/files");
/// The link of `cluster.raft`.
const CLUSTER: &str = "#s2.nBPdmcAU0V8sAAg5yT5eIY9Zy5_StvX-ZD0JkB0kWrNbD";
/// The link of `solved.raft`.
const SOLVED: &str = "#s2.d1TgwAU0Wq3L42yj8-x0IAV6-nkZXXPqHO";

/// Runs a command line. A `_` in it is a space within a word.
pub fn answer(line: &str) -> Answer {
    let line = line.replace("{cluster}", CLUSTER).replace("{solved}", SOLVED);
    // A link has `_`, too.
    let words = line.split(' ').map(|word| if word.contains('#') { word.to_owned() } else { word.replace('_', " ") });
    let words: Vec<String> = words.collect();
    raftlab_in(FILES, &words.iter().map(String::as_str).collect::<Vec<_>>(), "")
}

#[test]
fn each_command_line_has_its_effect_or_is_refused() {
    let mut wrong = String::new();
    for (line, code, out, err) in LINES {
        let found = answer(line);
        let has = |text: &str, part: &str| if part.is_empty() { text.is_empty() } else { text.contains(part) };
        let is_short = *code != 2 || found.err.lines().count() <= 8;
        if found.code != *code || !has(&found.out, out) || !has(&found.err, err) || !is_short {
            wrong += &format!("\nraftlab {line}\n  exit {}\n{:.600}\n{}", found.code, found.out, found.err);
        }
    }
    assert!(wrong.is_empty(), "{wrong}");
}

/// A command line, its exit code, a part of its output, and a part of what it says on standard error. An empty part
/// stands for no output.
const LINES: &[(&str, i32, &str, &str)] = &[
    ("logs S1:_1 S2:_2 S3:_1", 0, "S2 can win with the votes of S1 and S3.", ""),
    ("logs --no-op S1:_1 S2:_2 S3:_1", 1, "These logs are impossible.\nNobody could win term 2 with an empty log", ""),
    (
        "logs --json S1:_1_2 S2:_2 S3:_1",
        1,
        "\"cells\":[{\"index\":2,\"server\":\"S1\"},{\"index\":1,\"server\":\"S2\"}]",
        "",
    ),
    ("logs --run 1_1 1 none", 0, "expect S1 log = 1 1\n", ""),
    ("logs S1:_1_x", 2, "", "log 1: \"x\" is not a term from 1 to 99: write \"S1: 1 1 2\""),
    ("logs S1:_1 server/2_1", 2, "", "log 2: \"server/2\" is not the name of a server: write \"S1: 1 1 2\""),
    ("logs S1:_1 S1:_1", 2, "", "log 2: S1 has two logs: give each server one log"),
    ("logs S1:_1_term", 2, "", "log 1: \"term\" needs a number: write \"term 2\""),
    (
        "logs S1:_1 --confirmed 1",
        2,
        "",
        "--confirmed 1: \"1\" is not an entry: write its index and its term, such as 2@1",
    ),
    ("logs S1:_1 --confirmed 1@2", 2, "", "--confirmed 1@2: no log has entry 1 of term 2"),
    // Options have the same effect before and after the name of the command.
    ("run --state --until 50ms cluster.raft", 0, "{\"t\":50000,", ""),
    ("--until 50ms --state run cluster.raft", 0, "{\"t\":50000,", ""),
    ("--state run cluster.raft --until=50ms", 0, "{\"t\":50000,", ""),
    ("--at 50ms --json why cluster.raft why_is_nobody_leader", 0, "\"at_us\":50000", ""),
    ("--as mermaid export --to 50ms cluster.raft", 0, "sequenceDiagram", ""),
    ("--csv grade exercise.raft {solved}", 0, "1,Ada,solved,", ""),
    // An option that one command has works for others, too.
    ("run --to 50ms --state cluster.raft", 0, "{\"t\":", "without effect here: --to 50ms"),
    ("run --from 150ms --until 210ms cluster.raft", 0, "  200.000 ms", ""),
    ("run --json --until 50ms cluster.raft", 0, "{\"format\":\"raft-playground-run\"", ""),
    ("export --as json --to 50ms cluster.raft", 0, "{\"format\":\"raft-playground-run\"", ""),
    (
        "--json check cluster.raft",
        0,
        "{\"passed\":1,\"failed\":0,\"files\":[{\"file\":\"cluster.raft\",\"result\":\"ok\"",
        "",
    ),
    ("check --json failing.raft", 1, "\"result\":\"failed\",\"failures\":[{\"line\":3,", ""),
    ("check --json typo.raft", 2, "\"result\":\"error\",\"errors\":[\"typo.raft:5:8: ", ""),
    ("grade --json exercise.raft {solved}", 0, "[{\"number\":1,\"name\":\"Ada\",\"verdict\":\"solved\"", ""),
    ("run --until-true S1_is_leader --state cluster.raft", 0, "{\"t\":20000,", ""),
    ("run --until-true S1_is_leader --until 5ms cluster.raft", 1, "", "did not hold until 5ms"),
    // An option without effect is named.
    ("run --csv --state cluster.raft", 0, "{\"t\":900000,", "without effect here: --csv"),
    ("run --metrics --state cluster.raft", 0, "{\"from\":0,", "without effect here: --state"),
    ("format --until 5s cluster.raft", 0, "raft 1\n", "without effect here: --until 5s"),
    ("export --as shiviz --view log cluster.raft", 0, "S1 {\"S1\":1}", "without effect here: --view"),
    ("export --as report --from 1ms cluster.raft", 0, "<!doctype html>", "without effect here: --from"),
    ("export --as svg --view metrics --from 1ms cluster.raft", 0, "<svg", "without effect here: --from"),
    ("export --as svg --view ring --slower 2 cluster.raft", 0, "<svg", "without effect here: --slower"),
    ("run --from 5s --until 1s cluster.raft", 0, "", "the run ends at 1s, before --from 5s"),
    ("export --as transcript --from 5s cluster.raft", 0, "", "the run ends at 900ms, before --from 5s"),
    // A file too many is refused.
    ("run cluster.raft failing.raft", 2, "", "'failing.raft' is one too many for `raftlab run`"),
    ("format cluster.raft failing.raft", 2, "", "'failing.raft' is one too many"),
    ("link cluster.raft failing.raft", 2, "", "'failing.raft' is one too many"),
    ("check cluster.raft s2.raft", 0, "2 passed, 0 failed", ""),
    // The parts of a link count.
    ("run --state {cluster}&at=50ms", 0, "{\"t\":50000,", ""),
    ("run --state {cluster}&event=4", 0, "{\"t\":20000,", ""),
    ("run --state --until 60ms {cluster}&at=50ms", 0, "{\"t\":60000,", ""),
    ("format {cluster}&seed=9", 0, "\nseed 9\n", ""),
    ("text {cluster}&seed=9&servers=4", 0, "\nservers 4\nseed 9\n", ""),
    ("link {cluster}&at=50ms", 0, "&at=50ms&digest=", ""),
    (
        "explore --from {cluster}&at=50ms --goal S1_is_leader --seeds 0..1",
        1,
        "timeout S1\nat 70ms expect S1 is leader",
        "",
    ),
    ("format {cluster}&seed=x", 2, "", "\"seed=x\""),
    ("format #demo=two-leaders", 0, "title ", ""),
    ("run #demo=first-election&servers=3", 0, "leader", "a plain run"),
    ("check #demo=first-election&servers=1", 0, "1 passed", "a plain run"),
    ("run #demo=figure-8&servers=3", 2, "", "with its `&servers`"),
    ("format #demo=no-such-name", 2, "", "no scenario has the name `no-such-name`: try `raftlab find`"),
    ("find wiped_disk", 0, "A wiped disk under its old name", ""),
    ("find --limit 1 --json tocommit(3730)_is_out_of_range", 0, "\"name\":\"", ""),
    ("find --url=https://example.org/raft/ nextIndex", 0, "  https://example.org/raft/a/next-index.html\n", ""),
    ("find --url=https://example.org/raft/ wiped disk", 0, "  https://example.org/raft/s/wiped-disk.html\n", ""),
    ("find nextIndex", 0, "What are nextIndex and matchIndex for?", ""),
    ("find does batching improve throughput", 0, "  raftlab open '#trial=batch'\n", ""),
    ("find --url=https://example.org/raft/ group commit", 0, "  https://example.org/raft/#trial=group-commit\n", ""),
    // zsh and cmd would pass a comment after the command on as arguments.
    ("find why does raft need a majority", 0, "  raftlab run '#demo=three-of-five-dead' --until 680ms\n", ""),
    ("find xylophone", 1, "", "nothing fits"),
    ("find x509:_certificate_has_expired", 0, "This is no fault of Raft.", ""),
    ("find --json database_space_exceeded", 1, "[]", "size limit"),
    ("find", 2, "", "WORDS"),
    ("format #src=https://example.org/x.raft", 2, "", "download https://example.org/x.raft first"),
    ("format s2.raft", 0, "title Three servers\n", ""),
    // A wrong option gets the nearest one and the usage of its command.
    ("run --util 2s cluster.raft", 2, "", "'--until'\n\nUsage: raftlab run "),
    ("link --ulr cluster.raft", 2, "", "'--url'\n\nUsage: raftlab link "),
    ("grade --cvs exercise.raft {solved}", 2, "", "'--csv'\n\nUsage: raftlab grade "),
    ("rnu cluster.raft", 2, "", "'run'"),
    ("run --until soon cluster.raft", 2, "", "write 250us, 20ms or 1.5s"),
    ("export --as gif cluster.raft", 2, "", "mermaid"),
    ("explore --bug double-vot", 2, "", "'double-vote'"),
    ("why cluster.raft", 2, "", "<QUESTION>"),
    // A file that does not exist is an error of its command.
    ("check no.raft", 2, "ERROR   no.raft: ", ""),
    ("run no.raft", 2, "", "no.raft: "),
    ("why no.raft why is nobody leader?", 2, "", "no.raft: "),
    ("export --as svg no.raft", 2, "", "no.raft: "),
    ("trace no.jsonl", 2, "", "no.jsonl: "),
    ("format no.raft", 2, "", "no.raft: "),
    ("link no.raft", 2, "", "no.raft: "),
    ("explore --from no.raft", 2, "", "no.raft: "),
    ("explore --merge no.json", 2, "", "no.json: "),
    ("grade no.raft {solved}", 2, "", "no.raft: "),
    ("grade exercise.raft {solved} no.csv", 2, "", "no.csv: no such file"),
    ("run --out no/such/folder cluster.raft", 2, "", "no/such/folder: "),
    // A whole address opens by itself.
    ("link cluster.raft", 0, "#s2.nBPdmc", ""),
    ("link --url=https://example.org/raft/ cluster.raft", 0, "https://example.org/raft/#s2.nBPdmc", ""),
    ("link --url https://example.org/raft/ cluster.raft", 0, "https://example.org/raft/#s2.nBPdmc", ""),
    ("link --url=example.org cluster.raft", 2, "", "write the full URL"),
    // A class list can be a spreadsheet, or a folder of a learning platform.
    (
        "grade exercise.raft class.xlsx",
        1,
        "\nsolved      2: Zoë: at 31.998ms; same run as Ada\nmissing     3: Eve: ",
        "",
    ),
    ("grade exercise.raft submissions", 1, "onlinetext.html: at 31.998ms\nunreadable  2: Zoe_1002_", ""),
    // One broken solution does not stop the others.
    ("grade exercise.raft typo.raft solved.raft", 1, "solved      2: solved.raft: ", ""),
    ("grade exercise.raft typo.raft solved.raft", 1, "unreadable  1: typo.raft: line 5:8: ", ""),
];

/// A folder that goes when the test ends.
struct Folder(PathBuf);

impl Folder {
    fn new(name: &str) -> Folder {
        let path = std::env::temp_dir().join(format!("raftlab-{name}-{}", std::process::id()));
        fs::create_dir_all(&path).expect("a folder");
        Folder(path)
    }

    fn path(&self, name: &str) -> String {
        self.0.join(name).display().to_string()
    }
}

impl Drop for Folder {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.0);
    }
}

#[test]
fn every_command_writes_its_output_to_a_file() {
    let folder = Folder::new("out");
    for line in [
        "check cluster.raft",
        "run cluster.raft",
        "run --metrics cluster.raft",
        "explore --merge ../json/explore.json",
        "why cluster.raft why is nobody leader?",
        "grade --csv exercise.raft {solved}",
        "export --as svg cluster.raft",
        "trace votes.jsonl",
        "format cluster.raft",
        "link cluster.raft",
        "text {cluster}",
        "completions bash",
        "man",
    ] {
        let (file, printed) = (folder.path("file"), answer(line));
        let written = answer(&format!("{line} --out {file}"));
        assert_eq!((written.code, &*written.out), (printed.code, ""), "{line}: {}", written.err);
        assert_eq!(fs::read_to_string(&file).expect("a file"), printed.out, "{line}");
    }
}

#[test]
fn url_without_a_value_is_that_of_the_build_or_else_a_local_one() {
    let Answer { code, out, err } = answer("link --url cluster.raft");
    assert_eq!(code, 0, "{err}");
    let built_for = option_env!("PLAYGROUND_URL").unwrap_or_default();
    if built_for.is_empty() {
        assert!(out.starts_with("http://127.0.0.1:8080/#s2.nBPdmc"), "{out}");
        assert!(err.contains("opens on this machine only"), "{err}");
    } else {
        assert!(out.starts_with(&format!("{built_for}#s2.nBPdmc")), "{out}");
        assert_eq!(err, "");
    }
}

#[test]
fn a_closed_pipe_ends_a_command_quietly() {
    for (arguments, code) in [(["run", "--all", "cluster.raft"], 0), (["check", "cluster.raft", "failing.raft"], 1)] {
        let mut child = Command::new(env!("CARGO_BIN_EXE_raftlab"))
            .args(arguments)
            .current_dir(FILES)
            .stdout(Stdio::piped())
            .stderr(Stdio::piped())
            .spawn()
            .expect("raftlab starts");
        drop(child.stdout.take());
        let output = child.wait_with_output().expect("it ends");
        assert_eq!((output.status.code(), &*output.stderr), (Some(code), &b""[..]), "{arguments:?}");
    }
}

#[test]
fn a_link_that_no_page_could_open_is_refused() {
    let folder = Folder::new("long");
    // Random letters do not get shorter.
    let mut random = 1_u64;
    let mut letter = || {
        random = random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        char::from(b'a' + (random >> 60) as u8)
    };
    let notes = (0..300).map(|time| format!("at {time}ms note {}\n", (0..80).map(|_| letter()).collect::<String>()));
    let file = folder.path("long.raft");
    fs::write(&file, format!("raft 1\n{}", notes.collect::<String>())).expect("a file");
    let refused = raftlab_in(FILES, &["link", &file], "");
    assert_eq!((refused.code, &*refused.out), (2, ""), "{}", refused.err);
    assert!(refused.err.contains("16 KiB"), "{}", refused.err);
}
