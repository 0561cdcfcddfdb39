//! The example of `raft-core` as three processes, with `raftlab trace` as the judge of their trace.
//!
//! `cargo test NAME` builds no examples. So this program contains the example, and starts itself as each server.

#[path = "../../../raft/examples/kv_store.rs"]
#[expect(dead_code, reason = "the test calls `run` in the place of `main`")]
mod example;

use std::collections::BTreeMap;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{self, Child, Command, Stdio};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, mpsc};
use std::time::{Duration, Instant};
use std::{env, fs, io, thread};

use raft_core::ServerId;
use serde_json::Value;

use crate::raftlab;
use example::Request;

/// The limit of each wait. Only a failing test reaches it.
const LIMIT: Duration = Duration::from_secs(120);

/// The test that a new process runs to become a server.
const SERVER_TEST: &str = "kv_store::every_acknowledged_write_survives_sigkill_of_the_leader";

struct Cluster {
    folder: PathBuf,
    servers: BTreeMap<u32, Child>,
}

impl Cluster {
    fn new(name: &str) -> Cluster {
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
        let _ = fs::remove_dir_all(&folder);
        fs::create_dir_all(&folder).expect("a folder");
        Cluster { folder, servers: BTreeMap::new() }
    }

    fn start(&mut self, id: u32) {
        let mut server = Command::new(env::current_exe().expect("this program"));
        server.args(["--exact", SERVER_TEST]).env("KV_STORE_FOLDER", &self.folder).env("KV_STORE_ID", id.to_string());
        self.servers.insert(id, server.stdin(Stdio::piped()).stdout(Stdio::null()).spawn().expect("a server"));
    }

    /// Sends SIGKILL. The file with the port goes first, so that nobody calls a port that is free again.
    fn kill(&mut self, id: u32) {
        let _ = fs::remove_file(self.folder.join(format!("S{id}.port")));
        if let Some(mut server) = self.servers.remove(&id) {
            let _ = server.kill().and_then(|()| server.wait());
        }
    }

    fn leader(&self) -> u32 {
        let trace = fs::read_to_string(self.folder.join("trace.jsonl")).expect("a trace");
        let events = trace.lines().filter_map(|line| serde_json::from_str::<Value>(line).ok());
        let leaders = events.filter(|event| event["event"] == "leader");
        let latest = leaders.max_by_key(|event| event["term"].as_u64()).expect("a leader");
        latest["server"].as_str().and_then(|name| name[1..].parse().ok()).expect("a server")
    }

    /// Reads from the state machine of one server.
    fn read(&self, id: u32, key: &str) -> Option<String> {
        let start = Instant::now();
        loop {
            match example::ask(&self.folder, ServerId(id), &Request::Get(key.into())) {
                Ok(value) => return value,
                Err(error) => assert!(start.elapsed() < LIMIT, "S{id} does not answer: {error}"),
            }
            thread::sleep(Duration::from_millis(50));
        }
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        (1..=3).for_each(|id| self.kill(id));
    }
}

/// Runs the example if this process was started as a server.
fn serve_if_asked() {
    let (Ok(folder), Ok(id)) = (env::var("KV_STORE_FOLDER"), env::var("KV_STORE_ID")) else { return };
    // The pipe closes when the test ends, also if a signal ends it.
    thread::spawn(|| {
        let _ = io::copy(&mut io::stdin(), &mut io::sink());
        process::exit(0)
    });
    let _ = writeln!(io::stderr(), "S{id} ends: {:?}", example::run(&[&folder, "serve", &id]));
    process::exit(1)
}

#[test]
fn every_acknowledged_write_survives_sigkill_of_the_leader() {
    serve_if_asked();
    let mut cluster = Cluster::new("kv-store");
    (1..=3).for_each(|id| cluster.start(id));

    // Three clients write all the time. The value of each key is the key.
    let (acknowledge, acknowledged) = mpsc::channel();
    let stop = Arc::new(AtomicBool::new(false));
    let clients = ["a", "b", "c"].map(|client| {
        let (folder, acknowledge, stop) = (cluster.folder.clone(), acknowledge.clone(), stop.clone());
        thread::spawn(move || {
            for key in (0..).map(|n| format!("{client}{n}")).take_while(|_| !stop.load(Ordering::Relaxed)) {
                example::call(&folder, &Request::Put(key.clone(), key.clone()), LIMIT).expect("a leader");
                acknowledge.send(key).expect("the test runs");
            }
        })
    });
    let mut keys = Vec::new();
    let mut await_writes = || {
        keys.extend(acknowledged.try_iter());
        keys.extend((0..10).map(|_| acknowledged.recv_timeout(LIMIT).expect("an acknowledged write")));
    };

    await_writes();
    let leader = cluster.leader();
    cluster.kill(leader);
    await_writes();

    // SIGKILL seldom tears a write, so the test adds the start of a record.
    let disk = fs::File::options().append(true).open(cluster.folder.join(format!("S{leader}.disk")));
    disk.and_then(|mut disk| disk.write_all(br#"1c291ca3 {"Log":{"fir"#)).expect("a disk");
    cluster.start(leader);
    cluster.read(leader, "a0");
    await_writes();

    // The two other servers would hide a lost disk. After a crash of all three, only the disks have the writes.
    (1..=3).for_each(|id| cluster.kill(id));
    stop.store(true, Ordering::Relaxed);
    (1..=3).for_each(|id| cluster.start(id));
    clients.into_iter().for_each(|client| client.join().expect("the last write succeeds"));
    keys.extend(acknowledged.try_iter());
    for (id, key) in (1..=3).flat_map(|id| keys.iter().map(move |key| (id, key))) {
        assert_eq!(cluster.read(id, key).as_ref(), Some(key), "S{id} has lost an acknowledged write");
    }

    let trace = cluster.folder.join("trace.jsonl");
    drop(cluster);
    let answer = raftlab(&["trace", trace.to_str().expect("a path in UTF-8")], "");
    assert_eq!(answer.code, 0, "{}{}", answer.out, answer.err);
    // Servers that forget their terms would count as a second cluster, and not as a violation.
    assert!(!answer.out.contains("unclear") && !answer.out.contains("clusters"), "{}", answer.out);
    // The check has seen every write.
    let commit = answer.out.split("commit index ").nth(1).and_then(|rest| rest.split_whitespace().next()?.parse().ok());
    assert!(commit > Some(keys.len()), "{}", answer.out);
}

#[test]
fn a_server_does_not_start_from_a_disk_that_is_damaged_before_its_last_record() {
    let cluster = Cluster::new("kv-store-damaged");
    let json = r#"{"State":{"term":1,"voted_for":2}}"#;
    let record = format!("{:08x} {json}\n", crc32fast::hash(json.as_bytes()));
    fs::write(cluster.folder.join("S1.disk"), record.replace(":2", ":3") + &record).expect("a disk");
    let (result, ended) = mpsc::channel();
    let folder = cluster.folder.to_str().expect("a path in UTF-8").to_owned();
    thread::spawn(move || result.send(example::run(&[&folder, "serve", "1"])));
    let error = ended.recv_timeout(LIMIT).expect("the server ends").expect_err("an error");
    assert_eq!(error.to_string(), "S1.disk is damaged after byte 0");
}

#[test]
fn the_example_has_at_most_400_lines() {
    assert!(include_str!("../../../raft/examples/kv_store.rs").lines().count() <= 400);
}
