//! Duties of a host (core/raft/HOST.md) that a healthy cluster never needs.

use std::collections::BTreeMap;
use std::fs;
use std::io::{BufRead, BufReader, Write as _};
use std::net::TcpListener;
use std::sync::mpsc;
use std::thread;

use mio::Poll;
use raft_core::*;

use super::cluster::{Cluster, wait_for};
use super::example::file::RecordFile;
use super::example::inbox::Alarm;
use super::example::link::{Link, MAX_UNSENT};
use super::example::protocol::{Reply, Request, write_line};

/// Returns a message with which S2 makes S1 store and commit its first entry.
fn first_entry(term: u64, payload: Payload) -> Envelope {
    let entries = Entry { term: Term(term), payload }.into();
    let message = Message::AppendEntries { previous: Position::default(), entries, commit: Index(1), round: 1 };
    Envelope { from: ServerId(2), to: ServerId(1), term: Term(term), message }
}

#[test]
fn a_server_stops_instead_of_overwriting_a_committed_entry() {
    let mut cluster = Cluster::new("kv-store-overwritten");
    cluster.start(1);

    let mut lines = Vec::new();
    for term in [1, 2] {
        write_line(&mut lines, &Request::Raft(term, first_entry(term, Payload::Noop))).expect("a line");
    }
    let mut stream = cluster.socket(1);
    stream.write_all(&lines).expect("an open connection");
    assert_eq!(cluster.await_failure(1), "the leader overwrites the committed entry 1\n");
}

#[test]
fn puts_are_refused_before_the_indexes_run_out() {
    let mut cluster = Cluster::new("kv-store-last-index");
    cluster.options = "--no-trace";
    let last = Position { term: Term(1), index: Index(Index::MAX.0 - 1_000) };
    // The image is a map without keys.
    let snapshot = Snapshot { last, membership: Membership::of([1, 2, 3].map(ServerId)).into(), image: [0][..].into() };
    for id in 1..=3 {
        let mut file = RecordFile::open(&cluster.folder, ServerId(id)).expect("a disk");
        file.store(&Write::State(HardState { term: last.term, voted_for: None })).expect("a write");
        file.store(&Write::Snapshot { snapshot: snapshot.clone(), base: last }).expect("a write");
    }
    cluster.start_all();

    for id in 1..=3 {
        assert_eq!(cluster.read(id, &["x"]), [None]);
        let reply = cluster.connect(id).ask(&Request::Put("x".into(), "1".into())).expect("a reply");
        assert_eq!(
            reply,
            Reply::Unavailable { unavailable: "the log has no indexes left".into(), may_take_effect: false }
        );
    }
}

#[test]
fn a_link_to_a_server_that_does_not_read_neither_blocks_nor_grows() {
    const COMMAND_BYTES: usize = 1 << 20;
    // This is far more than the queue and the buffers of the system can hold.
    const MESSAGES: u64 = (16 * MAX_UNSENT / COMMAND_BYTES) as u64;

    let cluster = Cluster::new("kv-store-link");
    let listener = TcpListener::bind("127.0.0.1:0").expect("a port");
    let greeting = format!("[{},0]\n", listener.local_addr().expect("an address").port());
    fs::write(cluster.file(1, "port"), &greeting).expect("a file");
    let poll = Poll::new().expect("an event loop");
    let mut link = Link::new(&cluster.folder, ServerId(1), Alarm::new(&poll).expect("an alarm"));

    // The link returns before the server greets, and then while the server reads nothing.
    link.queue(0, first_entry(1, Payload::Noop)).expect("a line");
    link.flush();
    let (mut stream, _) = listener.accept().expect("the link");
    stream.write_all(greeting.as_bytes()).expect("an open connection");
    let large = first_entry(1, Payload::Command(vec![7; COMMAND_BYTES].into()));
    for number in 1..MESSAGES {
        link.queue(number, large.clone()).expect("a line");
        link.flush();
    }

    // Once the server reads, it gets whole lines, and later messages again.
    let (arrived, numbers) = mpsc::channel();
    thread::spawn(move || {
        for line in BufReader::new(stream).lines().map_while(Result::ok) {
            // Decoding the commands would take long.
            let (number, _) = serde_json::from_str::<BTreeMap<&str, (u64, &str)>>(&line).expect("a whole line")["Raft"];
            _ = arrived.send(number);
        }
    });
    let mut received = Vec::new();
    wait_for("a later message", || {
        link.queue(MESSAGES, first_entry(1, Payload::Noop)).expect("a line");
        link.flush();
        received.extend(numbers.try_iter());
        received.iter().position(|number| *number == MESSAGES)
    });
    received.retain(|number| *number < MESSAGES);
    assert!(received.starts_with(&[0, 1, 2]) && received.len() < MESSAGES as usize / 2, "{received:?}");
}
