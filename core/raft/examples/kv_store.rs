//! A key-value store on three processes, with TCP on 127.0.0.1 and a file with `fsync`.
//!
//! `kv_store FOLDER serve 1` runs one of the servers 1 to 3, and `kv_store FOLDER put KEY VALUE` and
//! `kv_store FOLDER get KEY` are clients. The folder has each server's disk and address, and `trace.jsonl`, which
//! `raftlab trace` checks and the page plays.
//!
//! The store takes no snapshots, so its files only grow. It has no sessions (§8), so a `put` that the client repeats
//! after a lost reply can be applied twice. It trusts every program on this machine.

use std::collections::{BTreeMap, VecDeque};
use std::fs::{self, File};
use std::hash::{BuildHasher, RandomState};
use std::io::{self, BufRead, BufReader, Read, Write as _};
use std::net::{TcpListener, TcpStream};
use std::path::{Path, PathBuf};
use std::sync::mpsc::{self, Receiver, Sender, SyncSender};
use std::thread;
use std::time::{Duration, Instant, SystemTime};

use raft_core::*;
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

const SERVERS: [ServerId; 3] = [ServerId(1), ServerId(2), ServerId(3)];

/// The time after which a silent server counts as unreachable.
const TIMEOUT: Duration = Duration::from_secs(3);

fn main() {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    if let Err(error) = run(&arguments.iter().map(String::as_str).collect::<Vec<_>>()) {
        eprintln!("{error}");
        std::process::exit(1);
    }
}

/// Runs a server or a client.
pub fn run(arguments: &[&str]) -> io::Result<()> {
    let (folder, request) = match *arguments {
        [folder, "serve", id @ ("1" | "2" | "3")] => {
            return serve(Path::new(folder), ServerId(id.parse().map_err(io::Error::other)?));
        }
        [folder, "put", key, value] => (folder, Request::Put(key.into(), value.into())),
        [folder, "get", key] => (folder, Request::Get(key.into())),
        _ => return Err(io::Error::other("usage: kv_store FOLDER (serve 1|2|3 | put KEY VALUE | get KEY)")),
    };
    let value = call(Path::new(folder), &request, Duration::from_secs(10))?;
    writeln!(io::stdout(), "{}", value.ok_or_else(|| io::Error::other("the key has no value"))?)
}

/// A line of JSON to a server.
#[derive(Serialize, Deserialize)]
pub enum Request {
    /// A message of another server, with its number in the trace. It has no reply.
    Raft(u64, Envelope),
    /// Sets a key to a value.
    Put(String, String),
    /// Reads a key.
    Get(String),
}

/// The way back to a client, for the value of its key. A server that drops it closes the connection.
type Reply = Sender<Option<String>>;

/// Asks the servers in turn until one answers.
pub fn call(folder: &Path, request: &Request, limit: Duration) -> io::Result<Option<String>> {
    let start = Instant::now();
    while start.elapsed() < limit {
        if let Some(value) = SERVERS.into_iter().find_map(|server| ask(folder, server, request).ok()) {
            return Ok(value);
        }
        thread::sleep(Duration::from_millis(50));
    }
    Err(io::Error::other("no leader answers: a put may still take effect"))
}

/// Asks one server for the value of a key after the request. Only the leader answers a `Put`.
pub fn ask(folder: &Path, server: ServerId, request: &Request) -> io::Result<Option<String>> {
    let mut stream = connect(folder, server)?;
    write_line(stream.get_ref(), request)?;
    Ok(serde_json::from_str(&read_line(&mut stream)?)?)
}

/// The host of one server: it gives the core its inputs, and executes its effects.
struct Server {
    id: ServerId,
    node: Node,
    disk: File,
    trace: Trace,
    peers: BTreeMap<ServerId, SyncSender<Request>>,
    timers: BTreeMap<Timer, Instant>,
    /// The inputs that are ready. The core gets them after the effects of its last step.
    inputs: VecDeque<Input>,
    /// The number of the last request or message. It starts at random, so that a restart repeats no `ReadId`.
    last_number: u64,
    /// The clients that wait for the core's answer, with their keys.
    asking: BTreeMap<u64, (String, Reply)>,
    /// The clients that wait until an index is applied. For a write, its entry must still have this term.
    waiting: Vec<(Index, Option<Term>, String, Reply)>,
    values: BTreeMap<String, String>,
    applied: Index,
}

fn serve(folder: &Path, id: ServerId) -> io::Result<()> {
    fs::create_dir_all(folder)?;
    let (disk, stored) = recover(folder, id)?;
    let trace = Trace::open(folder, id, &stored)?;
    let requests = listen(folder, id)?;
    let config = Config {
        // A timeout must be much longer than an `fsync` (§5.6).
        election_timeout: Time::millis_range(500, 1_000),
        heartbeat: Time::millis(100),
        election: Election::PreVote,
        eager_commit: true,
        ..Config::default()
    };
    let mut out = Outbox::default();
    let mut server = Server {
        id,
        node: Node::start(id, config, stored, Index(0), &mut out),
        disk,
        trace,
        peers: SERVERS.into_iter().filter(|to| *to != id).map(|to| (to, link(folder.into(), to))).collect(),
        timers: BTreeMap::new(),
        inputs: VecDeque::new(),
        last_number: random() >> 16,
        asking: BTreeMap::new(),
        waiting: Vec::new(),
        values: BTreeMap::new(),
        applied: Index(0),
    };
    loop {
        // An error ends the process: after a failed `fsync`, the content of the disk is unknown.
        out.drain().try_for_each(|effect| server.execute(effect))?;
        let input = server.next_input(&requests)?;
        server.node.step(input, &Rules::PAPER, &mut out);
    }
}

impl Server {
    /// Returns the next result of an effect, or waits for a timer or a request.
    fn next_input(&mut self, requests: &Receiver<(Request, Reply)>) -> io::Result<Input> {
        if let Some(input) = self.inputs.pop_front() {
            // Here the trace already has the term in which the server learned of the commit.
            if let Input::Applied(index) = input {
                self.trace.event("commit", json!({ "index": index }))?;
            }
            return Ok(input);
        }
        self.answer_clients();
        loop {
            let now = Instant::now();
            let wait = match self.timers.iter().min_by_key(|(_, end)| **end) {
                Some((&timer, &end)) if end <= now => {
                    self.timers.remove(&timer);
                    return Ok(Input::TimerFired(timer));
                }
                next => next.map_or(TIMEOUT, |(_, end)| *end - now),
            };
            let Ok((request, reply)) = requests.recv_timeout(wait) else { continue };
            self.last_number += 1;
            let (key, input) = match request {
                Request::Raft(number, envelope) => {
                    self.trace.event("receive", json!({ "message": number }))?;
                    return Ok(Input::Message(envelope));
                }
                Request::Put(key, value) => {
                    let command = serde_json::to_vec(&(&key, value))?;
                    (key, Input::Propose(ProposalId(self.last_number), command.into()))
                }
                Request::Get(key) => (key, Input::Read(ReadId(self.last_number))),
            };
            self.asking.insert(self.last_number, (key, reply));
            return Ok(input);
        }
    }

    fn execute(&mut self, effect: Effect) -> io::Result<()> {
        match effect {
            Effect::Send(envelope) => {
                self.last_number += 1;
                let (to, kind) = (envelope.to, format!("{:?}", envelope.message.kind()));
                self.trace.event("send", json!({ "to": to.to_string(), "message": self.last_number, "type": kind }))?;
                // A full queue loses the message, and Raft sends it again.
                _ = self.peers.get(&to).map(|peer| peer.try_send(Request::Raft(self.last_number, envelope)));
            }
            Effect::Arm(timer, range) => {
                let micros = range.start.0 + random() % (range.end - range.start).0.max(1);
                self.timers.insert(timer, Instant::now() + Duration::from_micros(micros));
            }
            Effect::Disarm(timer) => _ = self.timers.remove(&timer),
            Effect::Persist(token, write) => {
                persist(&mut self.disk, &write)?;
                self.trace.stored(&write)?;
                self.inputs.push_back(Input::Persisted(token));
            }
            Effect::Apply(indexes) => {
                for entry in self.node.log().pieces(indexes.clone()).flatten() {
                    if let Payload::Command(command) = &entry.payload {
                        let (key, value) = serde_json::from_slice(command.bytes())?;
                        self.values.insert(key, value);
                    }
                }
                self.applied = *indexes.end();
                self.inputs.push_back(Input::Applied(self.applied));
            }
            Effect::Restore(_) => return Err(io::Error::other("this store has no snapshots")),
            Effect::Answer(ProposalId(number), Answer::Appended(at)) => self.wait_for(number, at.index, Some(at.term)),
            Effect::Read(ReadId(number), ReadAnswer::At(index)) => self.wait_for(number, index, None),
            Effect::Answer(ProposalId(number), _) | Effect::Read(ReadId(number), _) => _ = self.asking.remove(&number),
            Effect::Note(Note::Leads { term, .. }) => {
                self.trace.event("leader", json!({ "term": term }))?;
                _ = writeln!(io::stdout(), "{} is the leader of term {term}", self.id);
            }
            Effect::Note(_) => {}
        }
        Ok(())
    }

    fn wait_for(&mut self, number: u64, index: Index, term: Option<Term>) {
        self.waiting.extend(self.asking.remove(&number).map(|(key, reply)| (index, term, key, reply)));
    }

    fn answer_clients(&mut self) {
        for (index, term, key, reply) in self.waiting.extract_if(.., |(index, ..)| *index <= self.applied) {
            // With another term, a later leader has replaced the client's entry.
            if term.is_none() || term == self.node.log().term(index) {
                _ = reply.send(self.values.get(&key).cloned());
            }
        }
    }
}

fn random() -> u64 {
    RandomState::new().hash_one(0)
}

/// Appends a record to the disk: one line with a checksum and the write.
fn persist(disk: &mut File, write: &Write) -> io::Result<()> {
    let json = serde_json::to_string(write)?;
    disk.write_all(format!("{:08x} {json}\n", crc32fast::hash(json.as_bytes())).as_bytes())?;
    disk.sync_data()
}

/// Returns the JSON of a record that is complete and has the right checksum.
fn intact(record: &[u8]) -> Option<&[u8]> {
    let (checksum, json) = record.strip_suffix(b"\n")?.split_at_checked(9)?;
    (checksum == format!("{:08x} ", crc32fast::hash(json)).as_bytes()).then_some(json)
}

/// Opens a server's disk, and repeats its writes in memory.
fn recover(folder: &Path, id: ServerId) -> io::Result<(File, Durable)> {
    let mut disk = File::options().read(true).append(true).create(true).open(folder.join(format!("{id}.disk")))?;
    disk.try_lock().map_err(|error| io::Error::other(format!("{id} seems to run already: {error}")))?;
    let mut bytes = Vec::new();
    disk.read_to_end(&mut bytes)?;
    let (mut stored, mut length) = (Durable::new(Membership::of(SERVERS)), 0);
    let mut records = bytes.split_inclusive(|byte| *byte == b'\n');
    for record in records.by_ref() {
        let Some(json) = intact(record) else { break };
        stored.write(&serde_json::from_slice(json)?);
        length += record.len();
    }
    // A crash can tear only the last record, which the server has not acknowledged. It may have acknowledged all others.
    if records.any(|record| intact(record).is_some()) {
        return Err(io::Error::other(format!("{id}.disk is damaged after byte {length}")));
    }
    disk.set_len(length as u64)?;
    // The last process may have ended before its `fsync`. A new file also needs its name on the disk.
    disk.sync_all()?;
    if cfg!(unix) {
        fs::canonicalize(folder)?.ancestors().take(2).try_for_each(|folder| File::open(folder)?.sync_all())?;
    }
    Ok((disk, stored))
}

/// Listens on a free port, writes its address to the folder, and returns the requests of all connections.
fn listen(folder: &Path, id: ServerId) -> io::Result<Receiver<(Request, Reply)>> {
    let listener = TcpListener::bind("127.0.0.1:0")?;
    let greeting = (listener.local_addr()?.port(), random());
    fs::write(folder.join(format!("{id}.port")), serde_json::to_string(&greeting)?)?;
    let (inbox, requests) = mpsc::channel();
    thread::spawn(move || {
        for stream in listener.incoming().flatten() {
            let inbox = inbox.clone();
            thread::spawn(move || read_requests(stream, greeting, &inbox));
        }
    });
    Ok(requests)
}

fn read_requests(stream: TcpStream, greeting: (u16, u64), inbox: &Sender<(Request, Reply)>) -> io::Result<()> {
    write_line(&stream, &greeting)?;
    let mut stream = BufReader::new(stream);
    loop {
        let request = serde_json::from_str(&read_line(&mut stream)?)?;
        let is_client = !matches!(request, Request::Raft(..));
        let (reply, value) = mpsc::channel();
        inbox.send((request, reply)).map_err(io::Error::other)?;
        if is_client {
            return write_line(stream.get_ref(), &value.recv_timeout(TIMEOUT).map_err(io::Error::other)?);
        }
    }
}

/// Returns the queue of messages to a server. It has its own thread, so that a slow server delays no other one.
fn link(folder: PathBuf, to: ServerId) -> SyncSender<Request> {
    let (queue, requests) = mpsc::sync_channel(256);
    thread::spawn(move || {
        let mut open = None;
        for request in requests {
            let stream = open.or_else(|| connect(&folder, to).ok());
            open = stream.filter(|stream| write_line(stream.get_ref(), &request).is_ok());
        }
    });
    queue
}

fn connect(folder: &Path, to: ServerId) -> io::Result<BufReader<TcpStream>> {
    let greeting: (u16, u64) = serde_json::from_slice(&fs::read(folder.join(format!("{to}.port")))?)?;
    let stream = TcpStream::connect_timeout(&([127, 0, 0, 1], greeting.0).into(), TIMEOUT)?;
    stream.set_nodelay(true)?;
    stream.set_read_timeout(Some(TIMEOUT))?;
    stream.set_write_timeout(Some(TIMEOUT))?;
    let mut stream = BufReader::new(stream);
    // After a crash, another program can get the server's port.
    let is_server = serde_json::from_str::<(u16, u64)>(&read_line(&mut stream)?)? == greeting;
    if is_server { Ok(stream) } else { Err(io::Error::other("another program has the port")) }
}

fn write_line(mut stream: &TcpStream, value: &impl Serialize) -> io::Result<()> {
    stream.write_all((serde_json::to_string(value)? + "\n").as_bytes())
}

fn read_line(stream: &mut BufReader<TcpStream>) -> io::Result<String> {
    stream.lines().next().unwrap_or_else(|| Err(io::ErrorKind::UnexpectedEof.into()))
}

/// A server's writer of the trace. All servers append to one file, so its lines are in the order of the events.
struct Trace {
    file: File,
    server: ServerId,
    start: SystemTime,
}

impl Trace {
    fn open(folder: &Path, server: ServerId, stored: &Durable) -> io::Result<Trace> {
        // The first server creates an empty file, whose time is the start for all.
        let append = |name| File::options().append(true).create(true).open(folder.join(name));
        let mut trace = Trace { file: append("trace.jsonl")?, server, start: append("start")?.metadata()?.modified()? };
        if stored.state.term > Term(0) {
            // The last process may have ended between a write and its line.
            trace.event("restart", json!({}))?;
            trace.stored(&Write::State(stored.state))?;
            trace.stored(&Write::Log { first: Index(1), entries: stored.log.iter().cloned().collect() })?;
        }
        Ok(trace)
    }

    fn stored(&mut self, write: &Write) -> io::Result<()> {
        match write {
            Write::State(HardState { term, voted_for: None }) => self.event("term", json!({ "term": term })),
            Write::State(HardState { term, voted_for: Some(candidate) }) => {
                self.event("vote", json!({ "term": term, "for": candidate.to_string() }))
            }
            Write::Log { first, entries } => entries.iter().zip(first.0..).try_for_each(|(entry, index)| {
                let bytes = if let Payload::Command(command) = &entry.payload { command.bytes() } else { &[] };
                let value = serde_json::from_slice(bytes).map(|(key, value): (String, String)| key + "=" + &value);
                self.event("append", json!({ "index": index, "term": entry.term, "value": value.unwrap_or_default() }))
            }),
            Write::Snapshot { base, .. } => self.event("snapshot", json!(base)),
        }
    }

    fn event(&mut self, event: &str, mut fields: Value) -> io::Result<()> {
        fields["t"] = json!(self.start.elapsed().unwrap_or_default().as_millis() as u64);
        fields["server"] = json!(self.server.to_string());
        fields["event"] = json!(event);
        // The line break comes first, so that a line that a crash has cut does not damage the next one.
        self.file.write_all(format!("\n{fields}").as_bytes())
    }
}
