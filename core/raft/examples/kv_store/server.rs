//! The host of one server: an event loop that gives the core its inputs and executes its effects.
//!
//! Each turn takes all requests that have arrived, and only then proposes, writes and sends. A busier server therefore
//! makes larger batches, and an idle one adds no delay.

use std::collections::{BTreeMap, HashMap};
use std::io::{self, Write as _};
use std::path::Path;
use std::time::{Duration, Instant};
use std::{fs, mem};

use mio::Poll;
use raft_core::*;

use super::calls::Calls;
use super::disk::Disk;
use super::inbox::Inbox;
use super::protocol::{Link, Request};
use super::trace::Trace;
use super::{SERVERS, random};

/// The limits of one message.
const BATCH: Batch = Batch { entries: 1_024, bytes: 1 << 20 };

struct Server {
    id: ServerId,
    node: Node,
    /// The effects of the core's last step.
    effects: Outbox,
    disk: Disk,
    trace: Trace,
    inbox: Inbox,
    links: BTreeMap<ServerId, Link>,
    /// The messages of this turn, with their numbers.
    unsent: Vec<(u64, Envelope)>,
    timers: BTreeMap<Timer, Instant>,
    calls: Calls,
    /// The number of the last proposal, read or message. It starts at random, so that a restart repeats no `ReadId`.
    last_number: u64,
    /// The state machine, which has the entries up to `applied`.
    values: HashMap<String, String>,
    applied: Index,
}

fn config() -> Config {
    Config {
        // A timeout must be much longer than an `fsync` (§5.6).
        election_timeout: Time::millis_range(500, 1_000),
        heartbeat: Time::millis(100),
        election: Election::PreVote,
        check_quorum: true,
        batch: BATCH,
        // A follower acknowledges only what is on its disk, so this window also limits the queue of that disk.
        replication: Replication::Pipelined(Flow { messages: 16, bytes: 4 * BATCH.bytes, adaptive: false }),
        backtrack: Backtrack::Term,
        // Otherwise, a read on a follower would wait for the next heartbeat.
        eager_commit: true,
        ..Config::default()
    }
}

/// Runs a server until a file cannot be written.
pub fn serve(folder: &Path, id: ServerId, has_trace: bool) -> io::Result<()> {
    fs::create_dir_all(folder)?;
    let poll = Poll::new()?;
    let (disk, stored) = Disk::open(folder, id, Inbox::waker(&poll)?)?;
    let trace = if has_trace { Trace::open(folder, id, &stored)? } else { Trace::off(id) };

    // The disk has neither the commit index nor the state machine, so the server learns anew what to apply.
    let commit = Index(0);
    let mut effects = Outbox::default();
    let mut server = Server {
        id,
        node: Node::start(id, config(), stored, commit, &mut effects),
        effects,
        disk,
        trace,
        inbox: Inbox::open(folder, id, poll)?,
        links: SERVERS.into_iter().filter(|to| *to != id).map(|to| (to, Link::new(folder, to))).collect(),
        unsent: Vec::new(),
        timers: BTreeMap::new(),
        calls: Calls::default(),
        // 48 random bits, which leaves room to count up.
        last_number: random() >> 16,
        values: HashMap::new(),
        applied: Index(0),
    };
    server.execute_effects()?;

    loop {
        server.receive_requests()?;
        server.finish_write()?;
        server.fire_timers()?;
        server.submit_calls()?;
        server.finish_turn()?;
    }
}

impl Server {
    /// Waits for a request, the disk or the next timer, and handles all requests that have arrived.
    fn receive_requests(&mut self) -> io::Result<()> {
        let next_timer = self.timers.values().min();
        let wait = next_timer.map_or(Duration::MAX, |end| end.saturating_duration_since(Instant::now()));

        for (connection, request) in self.inbox.receive(wait)? {
            match request {
                // A leader that hears no replies steps down, so a server with a working disk takes over.
                Request::Raft(..) if self.disk.hangs() => {}
                Request::Raft(number, envelope) => {
                    self.trace.received(number);
                    self.step(Input::Message(envelope))?;
                }
                Request::Put(key, value) => self.calls.accept(connection, key, Some(value)),
                Request::Get(key) => self.calls.accept(connection, key, None),
            }
        }
        Ok(())
    }

    fn finish_write(&mut self) -> io::Result<()> {
        // An error ends the process: after a failed `fsync`, the content of the disk is unknown.
        let Some((token, write)) = self.disk.finished_write()? else { return Ok(()) };
        self.trace.stored(&write);
        self.step(Input::Persisted(token))
    }

    fn fire_timers(&mut self) -> io::Result<()> {
        let now = Instant::now();
        // One at a time, because a timer can restart or stop another.
        while let Some((&timer, _)) = self.timers.iter().find(|(_, end)| **end <= now) {
            self.timers.remove(&timer);
            self.step(Input::TimerFired(timer))?;
        }
        Ok(())
    }

    /// Gives the core all new gets as one read, and all new puts as one proposal.
    fn submit_calls(&mut self) -> io::Result<()> {
        let number = self.next_number();
        if self.calls.take_gets(number) {
            self.step(Input::Read(ReadId(number)))?;
        }

        // Group commit: the puts that arrive during one `fsync` share the next one.
        if self.node.role() == RoleName::Leader && self.disk.is_busy() {
            return Ok(());
        }
        let number = self.next_number();
        let commands = self.calls.take_puts(number)?;
        if !commands.is_empty() {
            self.step(Input::ProposeBatch(ProposalId(number), commands))?;
        }
        Ok(())
    }

    /// Starts the next disk write, sends the messages of this turn, and answers the clients.
    fn finish_turn(&mut self) -> io::Result<()> {
        self.step(Input::Applied(self.applied))?;
        self.disk.start_write()?;

        self.trace.committed(&self.node.view());
        // A cause must be in the trace before another process can write down its effect.
        self.trace.flush()?;
        for (number, envelope) in self.unsent.drain(..) {
            if let Some(link) = self.links.get(&envelope.to) {
                link.send(number, envelope);
            }
        }

        self.calls.answer(self.applied, self.node.log(), &self.values);
        self.calls.expire();
        for (client, reply) in self.calls.replies.drain(..) {
            self.inbox.reply(client, &reply)?;
        }
        Ok(())
    }

    fn step(&mut self, input: Input) -> io::Result<()> {
        self.node.step(input, &Rules::PAPER, &mut self.effects);
        self.execute_effects()
    }

    fn execute_effects(&mut self) -> io::Result<()> {
        // `execute` needs all of `self`. The empty outbox is put back to reuse its memory.
        let mut effects = mem::take(&mut self.effects);
        for effect in effects.drain() {
            self.execute(effect)?;
        }
        self.effects = effects;
        Ok(())
    }

    fn execute(&mut self, effect: Effect) -> io::Result<()> {
        match effect {
            Effect::Send(envelope) => {
                let number = self.next_number();
                self.trace.sent(number, &envelope);
                self.unsent.push((number, envelope));
            }
            Effect::Arm(timer, range) => {
                let micros = range.start.0 + random() % (range.end - range.start).0.max(1);
                self.timers.insert(timer, Instant::now() + Duration::from_micros(micros));
            }
            Effect::Disarm(timer) => _ = self.timers.remove(&timer),
            Effect::Persist(token, write) => self.disk.enqueue(token, write),
            Effect::Apply(indexes) => {
                self.applied = *indexes.end();
                for entry in self.node.log().pieces(indexes).flatten() {
                    if let Payload::Command(command) = &entry.payload {
                        let (key, value) = serde_json::from_slice(command.bytes())?;
                        self.values.insert(key, value);
                    }
                }
            }
            Effect::Restore(_) => return Err(io::Error::other("this store has no snapshots")),
            Effect::Answer(ProposalId(number), Answer::Appended(first)) => self.calls.await_entries(number, first),
            Effect::Answer(ProposalId(number), _) => self.calls.refuse(number, "this server is not the leader"),
            Effect::Read(ReadId(number), ReadAnswer::At(index)) => self.calls.await_index(number, index),
            Effect::Read(ReadId(number), _) => self.calls.refuse(number, "this server knows no leader"),
            Effect::Note(Note::Leads { term, .. }) => {
                self.trace.leads(term);
                _ = writeln!(io::stdout(), "{} is the leader of term {term}", self.id);
            }
            Effect::Note(_) => {}
        }
        Ok(())
    }

    fn next_number(&mut self) -> u64 {
        self.last_number += 1;
        self.last_number
    }
}
