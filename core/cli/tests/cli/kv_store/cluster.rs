//! Servers of the example as processes.
//!
//! `cargo test NAME` builds no examples. So this program contains the example, and starts itself as each server.

use std::collections::BTreeMap;
use std::io::{BufRead, BufReader, Write as _};
use std::net::TcpStream;
use std::path::{Path, PathBuf};
use std::process::{self, Child, Command, Stdio};
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::{Duration, Instant};
use std::{env, fs, io, thread};

use raft_core::{Position, ServerId, Write};
use serde_json::Value;

use super::example;
use super::example::protocol::{Client, Connection, Greeting, Reply, Request};
use crate::raftlab;

/// The limit of each wait. Only a failing test reaches it.
pub const LIMIT: Duration = Duration::from_secs(120);

/// The test that a new process runs to become a server.
const SERVER_TEST: &str = "kv_store::every_acknowledged_write_survives_sigkill_of_the_leader";

pub struct Cluster {
    pub folder: PathBuf,
    pub servers: BTreeMap<u32, Child>,
    /// The words after `serve ID`.
    pub options: &'static str,
    /// A library that each server loads.
    pub preload: Option<PathBuf>,
}

impl Cluster {
    pub fn new(name: &str) -> Cluster {
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
        let _ = fs::remove_dir_all(&folder);
        fs::create_dir_all(&folder).expect("a folder");
        Cluster { folder, servers: BTreeMap::new(), options: "", preload: None }
    }

    /// Returns the path of a server's file.
    pub fn file(&self, id: u32, ending: &str) -> PathBuf {
        self.folder.join(format!("S{id}.{ending}"))
    }

    pub fn start(&mut self, id: u32) {
        let mut server = Command::new(env::current_exe().expect("this program"));
        server.args(["--exact", SERVER_TEST]).env("KV_STORE_FOLDER", &self.folder);
        server.env("KV_STORE_COMMAND", format!("serve {id} {}", self.options));
        if let Some(library) = &self.preload {
            server.env("LD_PRELOAD", library).env("FAULT_CONTROL", self.folder.join(format!("S{id}")));
        }
        server.stdin(Stdio::piped()).stdout(Stdio::null());
        server.stderr(fs::File::create(self.file(id, "errors")).expect("a file"));
        self.servers.insert(id, server.spawn().expect("a server"));
    }

    pub fn start_all(&mut self) {
        (1..=3).for_each(|id| self.start(id));
    }

    /// Sends SIGKILL. The file with the port is emptied first, so that nobody calls a port that is free again.
    pub fn kill(&mut self, id: u32) {
        let _ = fs::File::options().write(true).truncate(true).open(self.file(id, "port"));
        if let Some(mut server) = self.servers.remove(&id) {
            let _ = server.kill().and_then(|()| server.wait());
        }
    }

    pub fn kill_all(&mut self) {
        (1..=3).for_each(|id| self.kill(id));
    }

    /// Waits until a server has ended with an error, and returns its message.
    pub fn await_failure(&mut self, id: u32) -> String {
        let server = self.servers.get_mut(&id).expect("a server");
        assert_eq!(wait_for("its end", || server.try_wait().expect("a process")).code(), Some(1));
        fs::read_to_string(self.file(id, "errors")).expect("its errors")
    }

    /// Returns the writes in a server's file, without those in JSON and an unfinished one.
    pub fn records(&self, id: u32) -> Vec<Write> {
        let disk = fs::read_to_string(self.file(id, "disk")).unwrap_or_default();
        disk.lines().filter_map(|record| example::encoding::decode(record.get(9..)?.as_bytes()).ok()).collect()
    }

    /// Returns the last index of the snapshot in a server's file, or 0.
    pub fn snapshot_index(&self, id: u32) -> u64 {
        // A snapshot is the second record, and starts with its variant and its last position. Decoding its image after
        // each write would be slow.
        const SNAPSHOT_VARIANT: u8 = 2;
        let Ok(disk) = fs::File::open(self.file(id, "disk")) else { return 0 };
        let record = BufReader::new(disk).lines().nth(1).and_then(Result::ok).unwrap_or_default();
        match example::encoding::decode::<(u8, Position)>(record.get(9..9 + 32).unwrap_or_default().as_bytes()) {
            Ok((SNAPSHOT_VARIANT, last)) => last.index.0,
            _ => 0,
        }
    }

    /// Returns the leader of the latest term in the trace.
    pub fn leader(&self) -> u32 {
        let trace = fs::read_to_string(self.folder.join("trace.jsonl")).expect("a trace");
        let lines = trace.lines().filter(|line| line.contains(r#""event":"leader""#));
        let leaders = lines.filter_map(|line| serde_json::from_str::<Value>(line).ok());
        let latest = leaders.max_by_key(|event| event["term"].as_u64()).expect("a leader");
        latest["server"].as_str().and_then(|name| name[1..].parse().ok()).expect("a server")
    }

    pub fn connect(&self, id: u32) -> Connection {
        wait_for("a connection", || Connection::open(&self.folder, ServerId(id)).ok())
    }

    /// Connects to a server's port, and leaves its greeting unread.
    pub fn socket(&self, id: u32) -> TcpStream {
        let read_greeting = || serde_json::from_slice(&fs::read(self.file(id, "port")).ok()?).ok();
        let (port, _): Greeting = wait_for("a port", read_greeting);
        let stream = TcpStream::connect(("127.0.0.1", port)).expect("a connection");
        stream.set_read_timeout(Some(LIMIT)).expect("a socket");
        stream
    }

    /// Repeats a put until it is acknowledged, which is safe because no other client writes its key.
    pub fn put(&self, key: &str, value: &str) {
        let request = Request::Put(key.into(), value.into());
        let written = wait_for("a leader", || Client::new(&self.folder).call(&request, LIMIT).ok());
        assert_eq!(written.as_deref(), Some(value));
    }

    /// Gives new keys their [`large_value`] until a condition holds, and returns them.
    pub fn write_until(&self, what: &str, is_done: impl Fn(&Cluster) -> bool) -> Vec<String> {
        static LAST_KEY: AtomicU64 = AtomicU64::new(0);
        let mut keys = Vec::new();
        wait_for(what, || {
            let key = format!("key-{}", LAST_KEY.fetch_add(1, Ordering::Relaxed));
            self.put(&key, &large_value(&key));
            keys.push(key);
            is_done(self).then_some(())
        });
        keys
    }

    /// Requires that these keys have their [`large_value`] on all servers.
    pub fn check_values(&self, keys: &[String]) {
        assert!(!keys.is_empty());
        for id in 1..=3 {
            for (key, value) in keys.iter().zip(self.read(id, keys)) {
                assert!(value == Some(large_value(key)), "S{id} has lost the acknowledged write of {key}");
            }
        }
    }

    /// Reads from the state machine of one server.
    pub fn read(&self, id: u32, keys: &[impl AsRef<str>]) -> Vec<Option<String>> {
        let mut connection = self.connect(id);
        let mut read = |key: &str| match connection.ask(&Request::Get(key.into())) {
            Ok(Reply::Value(value)) => Some(value),
            Ok(_) => None,
            Err(_) => {
                connection = self.connect(id);
                None
            }
        };
        keys.iter().map(|key| wait_for("a value", || read(key.as_ref()))).collect()
    }

    /// Ends the servers, and requires that `raftlab trace` finds no fault. Returns the commit index that it saw.
    pub fn check_trace(mut self) -> usize {
        self.kill_all();
        let answer = raftlab(&["trace", self.folder.join("trace.jsonl").to_str().expect("a path in UTF-8")], "");
        assert_eq!(answer.code, 0, "{}{}", answer.out, answer.err);
        // Servers that forget their terms would count as a second cluster, and not as a violation.
        assert!(!answer.out.contains("unclear") && !answer.out.contains("clusters"), "{}", answer.out);
        let after_label = answer.out.split("commit index ").nth(1);
        after_label.and_then(|rest| rest.split_whitespace().next()?.parse().ok()).expect("a commit index")
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        self.kill_all();
    }
}

/// Returns a value of which about 32 fill the log up to its first snapshot.
pub fn large_value(key: &str) -> String {
    key.repeat(32 * 1024 / key.len())
}

#[track_caller]
pub fn wait_for<T>(what: &str, mut found: impl FnMut() -> Option<T>) -> T {
    let start = Instant::now();
    loop {
        if let Some(found) = found() {
            return found;
        }
        assert!(start.elapsed() < LIMIT, "the test still waits for {what}");
        thread::sleep(Duration::from_millis(20));
    }
}

/// Runs the example if this process was started as a server.
pub fn serve_if_asked() {
    let (Ok(folder), Ok(command)) = (env::var("KV_STORE_FOLDER"), env::var("KV_STORE_COMMAND")) else { return };
    // The pipe closes when the test ends, even if a signal ends it.
    thread::spawn(|| {
        let _ = io::copy(&mut io::stdin(), &mut io::sink());
        process::exit(0)
    });
    let arguments: Vec<&str> = [folder.as_str()].into_iter().chain(command.split_whitespace()).collect();
    let _ = writeln!(io::stderr(), "{}", example::run(&arguments).expect_err("a server ends only with an error"));
    process::exit(1)
}
