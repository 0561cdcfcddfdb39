//! `raftlab open`: the page, served on this machine.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::process::{Child, Command, Stdio};

use super::{file, raftlab};

/// A running `raftlab open`. It ends with the test.
pub struct Server(Child);

impl Drop for Server {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

const PAGE: &str = "<!doctype html><head><title>The page</title>";

/// Starts the program with a page, and returns the address that it prints.
fn serve(arguments: &[&str]) -> (Server, String) {
    serve_with("open", arguments)
}

fn serve_with(command: &str, arguments: &[&str]) -> (Server, String) {
    let mut raftlab = Command::new(env!("CARGO_BIN_EXE_raftlab"));
    raftlab.current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../.."));
    serve_from(raftlab, command, arguments)
}

pub fn serve_from(mut raftlab: Command, command: &str, arguments: &[&str]) -> (Server, String) {
    let page = tempfile::NamedTempFile::with_prefix("raftlab page ").expect("a temporary file");
    std::fs::write(&page, PAGE).expect("a temporary file");
    let mut child = raftlab
        .args([command, "--no-browser", "--port", "0", "--page"])
        .arg(page.path())
        .args(arguments)
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .spawn()
        .expect("raftlab starts");
    let mut address = String::new();
    BufReader::new(child.stdout.take().expect("a pipe")).read_line(&mut address).expect("a line");
    (Server(child), address.trim().to_owned())
}

pub fn get(address: &str, path: &str) -> String {
    ask(address, &format!("GET {path}"), "")
}

/// Sends a request with these additional lines.
pub fn ask(address: &str, what: &str, lines: &str) -> String {
    let host = address.trim_start_matches("http://").split('/').next().expect("a host");
    let mut connection = TcpStream::connect(host).expect("the server listens");
    let host = if lines.contains("Host:") { String::new() } else { format!("Host: {host}\r\n") };
    write!(connection, "{what} HTTP/1.1\r\n{host}{lines}\r\n").expect("it reads");
    let mut answer = String::new();
    connection.read_to_string(&mut answer).expect("it answers");
    answer
}

#[test]
fn open_serves_the_page_with_a_scenario() {
    let (_server, address) = serve(&[&file("leader-crash")]);
    let link = &address[address.find('#').expect("a link")..];
    assert_eq!(raftlab(&["text", link], "").out, raftlab(&["format", &file("leader-crash")], "").out);
    for path in ["/", "/?lang=zh"] {
        let answer = get(&address, path);
        assert!(answer.starts_with("HTTP/1.1 200 OK\r\n") && answer.ends_with(PAGE), "{answer}");
    }
    assert!(get(&address, "/elsewhere").starts_with("HTTP/1.1 404"), "no other file is served");
}

/// A browser test shows that the page opens this file: tests/e2e/app-one-file.test.mjs.
#[test]
fn open_serves_the_page_with_a_recording() {
    // Windows forbids angle brackets in the name of a file.
    let run = if cfg!(unix) { "<run>" } else { "run" };
    let recording = std::env::temp_dir().join(format!("it's a {run} {}.jsonl", std::process::id()));
    std::fs::write(&recording, r#"{"server":"S1","event":"vote","term":3,"for":"S2"}"#).expect("a temporary file");
    let (_server, address) = serve(&[recording.to_str().expect("a path in UTF-8")]);
    assert!(address.ends_with('/'), "{address}");
    let answer = get(&address, "/");
    let start = format!("<head><script data-dropped='{{\"name\":\"it&#39;s a {run} ");
    let (_, element) = answer.split_once(&start).expect("a script");
    assert!(
        element.contains(r#""text":"{\"server\":\"S1\""#) && element.ends_with("<title>The page</title>"),
        "{answer}"
    );

    let foreign = ask(&address, "GET /", "Host: other.invalid\r\n");
    assert!(!foreign.contains("data-dropped") && foreign.contains("only at the URL that raftlab printed"), "{foreign}");
    // A link in the user's mail or notes still opens the page.
    assert_eq!(ask(&address, "GET /", "Sec-Fetch-Site: cross-site\r\n"), answer);

    std::fs::write(&recording, "no recording").expect("a temporary file");
    let refused = raftlab(&["open", "--no-browser", recording.to_str().expect("a path in UTF-8")], "");
    assert!(refused.code == 2 && refused.err.contains(".jsonl: nothing was checked"), "{}", refused.err);
}

/// A browser test opens such a file: tests/e2e/share-one-file.test.mjs.
#[test]
fn export_writes_the_page_with_a_run() {
    let page = std::env::temp_dir().join(format!("raftlab export {}.html", std::process::id()));
    let (start, end) = ("<head><meta name=\"raft-run\" content=\"", "\"></head>");
    let text = "raft 1\ntitle \"></script><b>\nservers 3\n";
    let export = |more: &[&str]| {
        raftlab(&[&["export", "-", "--as", "html", "--page", page.to_str().expect("UTF-8")], more].concat(), text)
    };
    std::fs::write(&page, [start, end].concat()).expect("a temporary file");
    for (options, view) in [(&[][..], ""), (&["--at", "1s"], "&amp;at=1s"), (&["--from", "20ms"], "&amp;at=20ms")] {
        let file = export(options).out;
        let link =
            file.strip_prefix(start).and_then(|rest| rest.strip_suffix(&[view, end].concat())).expect("the page");
        assert!(!link.contains(['<', '"', '&']), "{link}");
        assert_eq!(raftlab(&["text", link], "").out, raftlab(&["format", "-"], text).out);
    }
    std::fs::write(&page, PAGE).expect("a temporary file");
    let refused = export(&[]);
    assert!(refused.code == 2 && refused.out.is_empty() && refused.err.starts_with("--page: "), "{}", refused.err);
}

#[test]
fn open_names_its_mistakes() {
    let missing = raftlab(&["open", "--no-browser", "--page", "no-page.html"], "");
    assert_eq!(missing.code, 2);
    assert!(missing.err.starts_with("--page no-page.html: "), "{}", missing.err);
    let scenario = raftlab(&["open", "--no-browser", "-"], "raft 1\nservers many\n");
    assert_eq!(scenario.code, 2);
    assert!(scenario.err.starts_with("-:2:"), "{}", scenario.err);
}

/// A browser test shows what the page makes of this: tests/e2e/app-one-file.test.mjs.
#[test]
fn play_runs_the_program_for_its_own_page_only() {
    if !Command::new("python3").arg("--version").output().is_ok_and(|output| output.status.success()) {
        eprintln!("skipped: python3 is not installed");
        return;
    }
    let program =
        "import sys\nfor line in sys.stdin: print('{\"effects\":[],\"role\":\"leader\",\"term\":1}', flush=True)";
    let (_server, address) = serve_with("play", &["--", "python3", "-c", program]);
    let page = get(&address, "/");
    let key = page.split("<head><script data-play=\"").nth(1).and_then(|rest| rest.split('"').next()).expect("a key");
    // Another site can send a request, but does not know the key.
    for lines in ["", "x-raftlab: 0\r\n", "Origin: http://example.com\r\n"] {
        assert!(ask(&address, "POST /run?1000", lines).starts_with("HTTP/1.1 404"), "{lines}");
    }
    for lines in ["Host: other.invalid\r\n", "Sec-Fetch-Site: cross-site\r\n", "Sec-Fetch-Site: same-site\r\n"] {
        let answer = ask(&address, "GET /", lines);
        assert!(!answer.contains(key) && answer.contains("only at the URL that raftlab printed"), "{answer}");
        assert!(ask(&address, "POST /run?1000", &format!("{lines}X-Raftlab: {key}\r\n")).starts_with("HTTP/1.1 404"));
    }
    let answer = ask(&address, "POST /run?1000", &format!("X-Raftlab: {key}\r\n"));
    let (_, recording) = answer.split_once("\r\n\r\n").expect("a body");
    let played = raft_sim::programs::recording::read(recording).expect("a recording");
    assert_eq!(played.problem.expect("a problem").kind(), "two leaders in one term");
}
