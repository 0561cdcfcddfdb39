//! Compaction, and followers that need a snapshot.

use std::fs;

use raft_core::{Index, Log, Position, Term};

use super::cluster::{Cluster, large_value};
use super::example::calls::Calls;
use super::example::protocol::Reply;
use super::example::state::State;

#[test]
fn the_file_stays_small_while_one_key_is_overwritten() {
    let mut cluster = Cluster::new("kv-store-bounded");
    cluster.options = "--no-trace";
    cluster.start_all();

    // These are 2.5 MiB of values. A file has at most 1 MiB of entries and a few more, in Base64.
    let value = large_value("x");
    for _ in 0..(5 << 19) / value.len() {
        cluster.put("x", &value);
    }
    cluster.check_values(&["x".into()]);
    for id in 1..=3 {
        let bytes = fs::metadata(cluster.file(id, "disk")).expect("a disk").len();
        assert!(bytes < 2 << 20, "S{id}.disk has {bytes} bytes");
    }
}

#[test]
fn a_second_start_is_refused_after_a_compaction() {
    let mut cluster = Cluster::new("kv-store-second-start");
    cluster.start_all();
    let keys = cluster.write_until("a snapshot", |cluster| cluster.snapshot_index(1) > 0);

    let first = cluster.servers.remove(&1).expect("a server");
    cluster.start(1);
    let errors = cluster.await_failure(1);
    cluster.servers.insert(1, first);
    assert!(errors.starts_with("S1 seems to run already"), "{errors}");

    cluster.check_values(&keys);
    cluster.check_trace();
}

#[cfg(unix)]
#[test]
fn writes_go_on_while_a_follower_is_stopped() {
    use rustix::process::{Pid, Signal, kill_process};

    let mut cluster = Cluster::new("kv-store-stopped");
    cluster.start_all();
    cluster.put("x", "1");
    let follower = cluster.leader() % 3 + 1;
    let process = Pid::from_child(&cluster.servers[&follower]);

    // Four clients write until the others have removed entries that the follower lacks.
    kill_process(process, Signal::STOP).expect("a server");
    let is_left_behind = |cluster: &Cluster| (1..=3).all(|id| id == follower || cluster.snapshot_index(id) > 0);
    let keys: Vec<String> = std::thread::scope(|scope| {
        let clients = [(); 4].map(|()| scope.spawn(|| cluster.write_until("snapshots", is_left_behind)));
        clients.into_iter().flat_map(|client| client.join().expect("all writes succeed")).collect()
    });
    kill_process(process, Signal::CONT).expect("a server");

    cluster.check_values(&keys);
    cluster.check_trace();
}

#[test]
fn a_put_has_an_unknown_outcome_if_a_snapshot_hides_its_entry() {
    let at = |index| Position { term: Term(1), index: Index(index) };
    let mut calls = Calls::default();
    for client in [1, 2] {
        calls.accept(mio::Token(client), "x".into(), Some("1".into()));
    }
    calls.take_puts(7).expect("two commands");
    calls.await_entries(7, at(4));

    // The log still knows the term of the snapshot's last entry.
    let mut state = State::default();
    state.applied = Index(5);
    calls.answer(&state, &Log::after(at(5)));
    let unknown = Reply::Unavailable {
        unavailable: "the outcome is unknown: a snapshot has replaced the entry".into(),
        may_take_effect: true,
    };
    assert_eq!(calls.replies, [(mio::Token(1), unknown), (mio::Token(2), Reply::Value(Some("1".into())))]);
}
