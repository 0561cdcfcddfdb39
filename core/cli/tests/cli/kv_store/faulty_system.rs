//! The example on a system whose `fsync` waits or fails, or whose `accept` fails. The C library's functions are
//! replaced, so the example needs no switch for these tests, and cannot pass them without a real `fsync`.

use std::fs;
use std::io::Read;
use std::process::Command;

use super::cluster::{Cluster, wait_for};
use super::example::protocol::{Reply, Request};

fn stopped_cluster(name: &str) -> Cluster {
    let mut cluster = Cluster::new(name);
    let library = cluster.folder.join("faulty_system.so");
    let source = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/cli/kv_store/faulty_system.c");
    let mut compiler = Command::new("cc");
    compiler.args(["-shared", "-fPIC", "-Wall", "-Werror", source, "-o"]).arg(&library);
    assert!(compiler.status().expect("the C compiler that links Rust programs").success());
    cluster.preload = Some(library);
    cluster
}

/// Returns a running cluster that has committed a write.
fn cluster(name: &str) -> Cluster {
    let mut cluster = stopped_cluster(name);
    cluster.start_all();
    cluster.put("x", "1");
    cluster
}

fn create(cluster: &Cluster, id: u32, ending: &str) {
    fs::write(cluster.file(id, ending), "").expect("a file");
}

fn has_on_disk(cluster: &Cluster, id: u32, key: &str) -> bool {
    let bytes = serde_json::to_string(key.as_bytes()).expect("JSON");
    fs::read_to_string(cluster.file(id, "disk")).expect("a disk").contains(bytes.trim_matches(['[', ']']))
}

#[test]
fn a_write_is_acknowledged_only_after_a_majority_has_synced_it() {
    let cluster = cluster("kv-store-held");
    // First the leader's own copy must not count, then that of a follower.
    for holds_leader in [true, false] {
        // On a busy machine, an election can come between. Then the write does not reach the two files.
        let mut keys = (0..).map(|attempt| format!("held-{holds_leader}-{attempt}"));
        wait_for("a write that two servers hold", || {
            cluster.put("x", "2");
            let leader = cluster.leader();
            let followers = [leader % 3 + 1, (leader + 1) % 3 + 1];
            let held = if holds_leader { [leader, followers[0]] } else { followers };
            held.iter().for_each(|id| create(&cluster, *id, "hold"));

            let key = keys.next()?;
            let reply = cluster.connect(leader).ask(&Request::Put(key.clone(), "3".into()));
            assert!(!matches!(reply, Ok(Reply::Value(_))), "acknowledged without fsync on {held:?}");

            let was_held = |id: &u32| has_on_disk(&cluster, *id, &key) && cluster.file(*id, "held").exists();
            let both_held = held.iter().all(was_held);
            for (id, ending) in held.iter().flat_map(|id| [(id, "hold"), (id, "held")]) {
                let _ = fs::remove_file(cluster.file(*id, ending));
            }
            both_held.then_some(())
        });
    }
    cluster.put("x", "4");
    cluster.check_trace();
}

#[test]
fn the_others_replace_a_leader_whose_disk_hangs() {
    let cluster = cluster("kv-store-hanging");
    let old_leader = cluster.leader();
    create(&cluster, old_leader, "hold");
    // The followers' copies can commit the first write, but the second one waits for the leader's disk.
    cluster.put("x", "2");
    cluster.put("x", "3");
    assert_ne!(cluster.leader(), old_leader);

    fs::remove_file(cluster.file(old_leader, "hold")).expect("a file");
    assert_eq!(cluster.read(old_leader, &["x"]), [Some("3".into())]);
    cluster.check_trace();
}

#[test]
fn a_failed_fsync_stops_the_server() {
    let mut cluster = cluster("kv-store-failed");
    let leader = cluster.leader();
    // The server frees its port when it stops, so nobody may call it again.
    let mut connection = cluster.connect(leader);
    fs::remove_file(cluster.file(leader, "port")).expect("a file");
    create(&cluster, leader, "fail");
    let _ = connection.ask(&Request::Put("x".into(), "2".into()));

    let server = cluster.servers.get_mut(&leader).expect("a server");
    assert_eq!(wait_for("its end", || server.try_wait().expect("a process")).code(), Some(1));
    let errors = fs::read_to_string(cluster.file(leader, "errors")).expect("its errors");
    assert!(errors.starts_with(&format!("cannot write S{leader}.disk: Input/output error")), "{errors}");
    cluster.put("x", "3");
    cluster.check_trace();
}

#[test]
fn a_connection_is_accepted_after_accept_has_failed() {
    // S1 runs alone, because the connection of another server would wake its listener.
    let mut cluster = stopped_cluster("kv-store-full");
    create(&cluster, 1, "full");
    cluster.start(1);
    let mut stream = cluster.socket(1);
    wait_for("a failed accept", || cluster.file(1, "refused").exists().then_some(()));
    fs::remove_file(cluster.file(1, "full")).expect("a file");
    stream.read_exact(&mut [0]).expect("the start of the greeting");
}
