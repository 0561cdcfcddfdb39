//! The example of `raft-core` as three processes, with `raftlab trace` as the judge of their trace.

#[path = "../../../raft/examples/kv_store/main.rs"]
#[expect(dead_code, reason = "the test calls `run` in the place of `main`")]
mod example;

mod cluster;
mod damaged_disk;
mod duties;
#[cfg(all(target_os = "linux", target_env = "gnu"))]
mod faulty_system;
mod formats;
mod links;
mod snapshots;

use std::io::{BufRead, BufReader, ErrorKind, Write};
use std::net::TcpListener;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, mpsc};
use std::time::Duration;
use std::{fs, thread};

use cluster::{Cluster, LIMIT, wait_for};
use example::calls::{Calls, MAX_BYTES, MAX_CALLS};
use example::file::HEAD_RECORDS;
use example::inbox::MAX_LINE;
use example::protocol::{Client, Reply, Request};
use example::trace::MAX_TRACE_BYTES;
use raft_core::{Envelope, Index, Message, Position, ServerId, Term};

#[test]
fn every_acknowledged_write_survives_sigkill_of_the_leader() {
    const CLIENTS: usize = 16;
    cluster::serve_if_asked();
    let mut cluster = Cluster::new("kv-store");
    cluster.start_all();

    // The clients write as long as the test takes their keys, so each kill comes in the middle of writes. The value of
    // each key is the key.
    let (acknowledge, acknowledged) = mpsc::sync_channel(4 * CLIENTS);
    let is_over = Arc::new(AtomicBool::new(false));
    let start_client = |number| {
        let (mut client, acknowledge, is_over) = (Client::new(&cluster.folder), acknowledge.clone(), is_over.clone());
        thread::spawn(move || {
            for key in (0..).map(|n| format!("{number}-{n}")).take_while(|_| !is_over.load(Ordering::Relaxed)) {
                // Each key has only one value, so a put with an unknown outcome can be repeated.
                let value = wait_for("a leader", || client.call(&Request::Put(key.clone(), key.clone()), LIMIT).ok());
                assert_eq!(value.as_ref(), Some(&key));
                acknowledge.send(key).expect("the test runs");
            }
        })
    };
    let clients: Vec<_> = (0..CLIENTS).map(start_client).collect();
    drop(acknowledge);
    let mut keys = Vec::new();
    let mut await_writes = || {
        // More than the channel and the clients can hold, so some were acknowledged after this call began.
        keys.extend((0..6 * CLIENTS).map(|_| acknowledged.recv_timeout(LIMIT).expect("an acknowledged write")));
    };

    await_writes();
    let leader = cluster.leader();
    await_writes();
    cluster.kill(leader);
    let is_batch = |write: &_| matches!(write, raft_core::Write::Log { entries, .. } if entries.len() > 1);
    assert!(cluster.records(leader)[HEAD_RECORDS..].iter().any(is_batch), "no writes share an fsync");
    await_writes();

    // SIGKILL seldom tears a write, so the test adds the start of a record.
    let disk = fs::File::options().append(true).open(cluster.file(leader, "disk"));
    disk.and_then(|mut disk| disk.write_all(b"1c291ca3 AQ4BAQEJ")).expect("a disk");
    cluster.start(leader);
    cluster.read(leader, &["0-0"]);
    await_writes();

    // The two other servers would hide a lost disk. After a crash of all three, only the disks have the writes.
    cluster.kill_all();
    is_over.store(true, Ordering::Relaxed);
    cluster.start_all();
    keys.extend(acknowledged.iter());
    clients.into_iter().for_each(|client| client.join().expect("the last write succeeds"));
    for id in 1..=3 {
        for (key, value) in keys.iter().zip(cluster.read(id, &keys)) {
            assert_eq!(value.as_ref(), Some(key), "S{id} has lost an acknowledged write");
        }
    }

    assert!(cluster.check_trace() > keys.len(), "the trace lacks writes");
}

#[test]
fn a_bad_request_gets_an_error_and_leaves_the_connection_usable() {
    let mut cluster = Cluster::new("kv-store-bad-requests");
    cluster.options = "--no-trace";
    cluster.start_all();
    cluster.put("x", "1");
    cluster.read(1, &["x"]);

    let mut stream = cluster.socket(1);
    let mut replies = BufReader::new(stream.try_clone().expect("a socket")).lines().skip(1);
    let envelope = Envelope { from: ServerId(7), to: ServerId(1), term: Term(9), message: Message::TimeoutNow };
    let message = serde_json::to_string(&Request::Raft(1, envelope)).expect("JSON");
    let large_put = format!(r#"{{"Put":["x","{}"]}}"#, "9".repeat(300_000));
    let large_get = format!(r#"{{"Get":"{}"}}"#, "x".repeat(300_000));
    let rows: [(&[u8], &str); 9] = [
        (b"put x 2", r#"expected value at line 1 column 1: write {"Put":["KEY","VALUE"]} or {"Get":"KEY"}"#),
        (br#"{"Delete":"x"}"#, "unknown variant `Delete`"),
        (b"{\"Get\":\"\xff\"}", "invalid unicode"),
        (b"", "EOF while parsing"),
        (br#"{"Raft":[1,"AA?A"]}"#, "Invalid symbol 63, offset 2"),
        (message.as_bytes(), "S1 takes no message from S7 to S1"),
        (large_put.as_bytes(), "the key and the value have 300001 bytes: the limit is 262144"),
        (large_get.as_bytes(), "the key has 300000 bytes: the limit is 262144"),
        (&vec![b' '; MAX_LINE + 100], "the request has more than 8388608 bytes"),
    ];
    for (line, error) in rows {
        stream.write_all(&[line, b"\n"].concat()).expect("an open connection");
        let reply = serde_json::from_str(&replies.next().expect("a reply").expect("a line")).expect("JSON");
        assert!(matches!(&reply, Reply::Invalid { invalid } if invalid.starts_with(error)), "{reply:?}");
    }

    // Requests that arrive together get their replies in order.
    stream.write_all(b"{\"Get\":\"x\"}\n?\n").expect("an open connection");
    let mut next_reply = || replies.next().expect("a reply").expect("a line");
    assert!(!next_reply().starts_with(r#"{"invalid""#));
    assert!(next_reply().starts_with(r#"{"invalid""#));

    // The command line reports such an error, instead of trying the other servers.
    let folder = cluster.folder.to_str().expect("a path in UTF-8");
    let error = example::run(&[folder, "put", "x", &"9".repeat(300_000)]).expect_err("too large");
    assert!(error.to_string().ends_with("the limit is 262144"), "{error}");
    assert_eq!(cluster.read(1, &["x"]), [Some("1".into())]);
    assert!(!cluster.folder.join("trace.jsonl").exists());
}

#[test]
fn a_request_that_reaches_no_server_has_no_effect() {
    let cluster = Cluster::new("kv-store-no-servers");
    for request in [Request::Get("x".into()), Request::Put("x".into(), "1".into())] {
        let error = Client::new(&cluster.folder).call(&request, Duration::from_millis(100)).expect_err("no server");
        assert_eq!(error.to_string(), "no leader answers");
    }
}

#[test]
fn a_client_repeats_a_put_only_after_a_refusal_that_rules_out_its_effect() {
    let put = Request::Put("x".into(), "1".into());
    let get = Request::Get("x".into());
    let refused = r#"{"unavailable":"no leader","may_take_effect":false}"#;
    let timed_out = r#"{"unavailable":"too late","may_take_effect":true}"#;
    let value = r#""1""#;
    // An empty reply closes the connection.
    for (request, replies, outcome) in [
        (&put, &[refused, value][..], "1"),
        (&put, &[refused, timed_out], "too late: the put may still take effect"),
        (&put, &[""], "the server has not replied: the put may still take effect"),
        (&get, &["", value], "1"),
    ] {
        let cluster = Cluster::new("kv-store-repeats");
        let listener = TcpListener::bind("127.0.0.1:0").expect("a port");
        let greeting = format!("[{},0]\n", listener.local_addr().expect("an address").port());
        fs::write(cluster.file(1, "port"), &greeting).expect("a file");

        let found = thread::scope(|scope| {
            scope.spawn(|| {
                for reply in replies {
                    let (mut client, _) = listener.accept().expect("the client");
                    client.write_all(greeting.as_bytes()).expect("an open connection");
                    BufReader::new(&client).read_line(&mut String::new()).expect("a request");
                    client.write_all(reply.as_bytes()).expect("an open connection");
                }
            });
            Client::new(&cluster.folder).call(request, Duration::from_secs(30))
        });
        assert_eq!(found.map_or_else(|error| error.to_string(), Option::unwrap_or_default), outcome);
    }
}

#[test]
fn a_put_without_a_majority_may_still_take_effect() {
    let mut calls = Calls::default();
    calls.accept(mio::Token(1), "x".into(), Some("1".into()));
    calls.take_puts(7).expect("a command");
    calls.await_entries(7, Position { term: Term(1), index: Index(4) });
    // This one waits for the first batch, so no log has it.
    calls.accept(mio::Token(2), "x".into(), Some("2".into()));

    wait_for("two timeouts", || {
        calls.expire();
        (calls.replies.len() == 2).then_some(())
    });
    for (client, reply) in calls.replies {
        let unavailable = "the request has timed out".into();
        assert_eq!(reply, Reply::Unavailable { unavailable, may_take_effect: client == mio::Token(1) });
    }
}

#[test]
fn the_trace_ends_at_a_size_that_raftlab_reads_and_the_store_goes_on() {
    let mut cluster = Cluster::new("kv-store-long-trace");
    let trace = cluster.folder.join("trace.jsonl");
    fs::File::create(&trace).and_then(|file| file.set_len(MAX_TRACE_BYTES - 100_000)).expect("a file");
    cluster.start_all();

    let notes = |cluster: &Cluster| {
        let errors = |id| fs::read_to_string(cluster.file(id, "errors")).expect("a file");
        [1, 2, 3].map(|id| errors(id).matches("ends its trace").count())
    };
    let size = || fs::metadata(&trace).expect("a trace").len();
    cluster.write_until("the end of the trace", |cluster| notes(cluster) == [1; 3]);
    let last_size = size();
    assert!(last_size <= raft_sim_traces::MOST_BYTES as u64);

    cluster.put("x", "1");
    assert_eq!(cluster.read(1, &["x"]), [Some("1".into())]);
    assert_eq!((size(), notes(&cluster)), (last_size, [1; 3]));
}

#[test]
fn a_full_server_refuses_a_call_at_once() {
    for (value_bytes, capacity) in [(1, MAX_CALLS), (MAX_BYTES / 16 - 1, 16)] {
        let mut calls = Calls::default();
        for client in 0..=capacity {
            calls.accept(mio::Token(client), "x".into(), Some("1".repeat(value_bytes)));
        }
        let refusal = Reply::Unavailable { unavailable: "this server is overloaded".into(), may_take_effect: false };
        assert_eq!(calls.replies, [(mio::Token(capacity), refusal)]);
    }
}

#[test]
fn a_new_client_does_not_wait_for_a_frozen_server() {
    let cluster = Cluster::new("kv-store-frozen");
    let [frozen, leader] = [1, 2].map(|id| {
        let listener = TcpListener::bind("127.0.0.1:0").expect("a port");
        let port = listener.local_addr().expect("an address").port();
        fs::write(cluster.file(id, "port"), format!("[{port},0]\n")).expect("a file");
        listener
    });
    thread::scope(|scope| {
        let client = scope.spawn(|| cluster.put("x", "1"));
        let (to_frozen, _) = frozen.accept().expect("the client");
        let (mut to_leader, _) = leader.accept().expect("the client");
        let greeting = fs::read_to_string(cluster.file(2, "port")).expect("a file");
        writeln!(to_leader, r#"{greeting}"1""#).expect("an open connection");
        client.join().expect("the write succeeds");

        // A client that had waited for S1 until its timeout would have closed this connection.
        to_frozen.set_nonblocking(true).expect("a socket");
        assert_eq!(to_frozen.peek(&mut [0]).map_err(|error| error.kind()), Err(ErrorKind::WouldBlock));
    });
}
