//! Writes a run of the simulator as a trace. The lines contain the changes of the servers after each move: an event of
//! the queue, an action of a step, or one of its deliveries.

use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{Entry, Index, Log, Message, Position, ServerId, Term, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::kv_store::caption;
use raft_sim_engine::world::network::{Flight, Parcel, Place};
use raft_sim_engine::world::node_host::Server;
use raft_sim_engine::world::run::Run;
use raft_sim_engine::world::run::by_move::RunByMove;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{MessageKind, Protocol, Scenario};

use crate::{MOST_BYTES, MOST_LINES};

/// The room that stays free for the last line, and for the renaming of lost votes.
const RESERVED_BYTES: usize = 4_096;

/// The trace of a run.
#[derive(Clone, Debug, Default)]
pub struct WrittenTrace {
    /// The lines.
    pub text: String,
    /// The time of the first move that is left out, because the reader would refuse a longer trace.
    pub cut_at: Option<Time>,
    lines: u64,
}

impl WrittenTrace {
    /// Returns the sentence about a trace that is cut.
    pub fn warning(&self) -> Option<Text> {
        Some(text!(
            "The trace ends at {time}, and the rest of the run is left out: a log has at most {size} MiB and {lines} lines.",
            time = Text::verbatim(self.cut_at?),
            size = MOST_BYTES / 1024 / 1024,
            lines = MOST_LINES
        ))
    }

    /// Adds the lines of a move if the reader accepts them all, and one more. Returns false otherwise.
    fn add(&mut self, lines: &str) -> bool {
        let count = self.lines + lines.lines().count() as u64;
        let fits = count < MOST_LINES && self.text.len() + lines.len() + RESERVED_BYTES <= MOST_BYTES;
        if fits {
            self.text.push_str(lines);
            self.lines = count;
        }
        fits
    }
}

/// The last written state of a server.
#[derive(Debug, Default)]
struct WrittenState {
    is_down: bool,
    /// True until the lines after a restart have said which term and vote the disk has kept.
    is_restarted: bool,
    term: Term,
    vote: Option<ServerId>,
    leads: bool,
    log: Log,
    commit: Index,
    /// The terms of the votes that are still on their way to the disk.
    unsaved_votes: Vec<Term>,
}

/// Returns the trace of a scenario up to a time; without a time, up to its last step. `budget` limits the events.
pub fn write(scenario: Arc<Scenario>, until: Option<Time>, budget: usize) -> WrittenTrace {
    TraceWriter::new(scenario, until, budget).finish()
}

/// The work of [`write()`], one move at a time, for a caller that must not block.
#[derive(Debug)]
pub struct TraceWriter {
    position: RunByMove,
    trace: Trace,
    until: Option<Time>,
    /// The events that may still be written; 0 at the end. The start of the run counts as an event.
    remaining: usize,
    written: BTreeMap<ServerId, WrittenState>,
    out: WrittenTrace,
}

impl TraceWriter {
    /// Begins a trace, with the arguments of [`write()`].
    pub fn new(scenario: Arc<Scenario>, until: Option<Time>, budget: usize) -> TraceWriter {
        let mut trace = Trace::silent();
        let position = RunByMove::new(Run::new(scenario, &mut trace));
        let out = WrittenTrace::default();
        TraceWriter { position, trace, until, remaining: budget, written: BTreeMap::new(), out }
    }

    /// Writes the last move and makes the next one. Returns its time, or `None` at the end.
    pub fn step(&mut self) -> Option<Time> {
        let goes_on = self.remaining > 0 && self.write_last_move() && self.make_next_move();
        if !goes_on {
            self.remaining = 0;
        }
        goes_on.then(|| self.position.run().world().now())
    }

    /// Makes the remaining steps, and returns the trace.
    pub fn finish(mut self) -> WrittenTrace {
        while self.step().is_some() {}

        // Servers that lose their state look like those of a new cluster, which would explain the violation away.
        let world = self.position.run().world();
        if !world.checker().violations().is_empty()
            && let Some(first) = world.servers().first()
        {
            self.out.text += &line(world.now(), first.id, "one-cluster", "");
        }
        self.out
    }

    /// Returns false if the trace has no room for the move.
    fn write_last_move(&mut self) -> bool {
        let world = self.position.run().world();
        let ended = self.trace.ended_flights.replace(Vec::new()).unwrap_or_default();
        let mut lines = String::new();
        for server in world.servers() {
            let received = ended.iter().rfind(|flight| flight.to == Place::Server(server.id));
            let state = self.written.entry(server.id).or_default();
            state.mark_lost_votes(world, server, &mut self.out.text);
            state.write_changes(world, server, received.map(Arc::as_ref), &mut lines);
        }

        let fits = self.out.add(&lines);
        if !fits {
            self.out.cut_at = Some(world.now());
        }
        fits
    }

    /// Returns false if the run has reached the end of the trace.
    fn make_next_move(&mut self) -> bool {
        if !self.position.is_inside_step() {
            self.remaining -= 1;
            if self.position.run().has_reached(self.until) {
                return false;
            }
        }
        self.position.advance(&mut self.trace).is_some()
    }
}

/// Returns a line of the trace. Each of the `fields` starts with a comma.
fn line(at: Time, server: ServerId, event: &str, fields: &str) -> String {
    format!("{{\"t\":{}.{:03},\"server\":\"{server}\",\"event\":\"{event}\"{fields}}}\n", at.0 / 1_000, at.0 % 1_000)
}

impl WrittenState {
    /// Writes the changes of the last move, in which the server may have received a message.
    fn write_changes(&mut self, world: &World, server: &Server, received: Option<&Flight>, out: &mut String) {
        let mut write_line = |event: &str, fields: &str| out.push_str(&line(world.now(), server.id, event, fields));
        self.write_restarts(server, &mut write_line);
        if !server.is_up() {
            return;
        }

        // The line about a new leader must come before the first entry of its term.
        self.write_election_changes(server, &mut write_line);

        // The reader of a trace judges logs by the rules of Raft.
        if world.protocol() == Protocol::Raft {
            self.write_snapshot(world, server, received, &mut write_line);
            self.write_entries(server.log(), &mut write_line);
            self.write_commit(server.commit(), &mut write_line);
        }
        self.commit = server.commit();
    }

    /// Renames the line of each vote that a crash catches on its way to the disk. Raft has not sent such a vote, so the
    /// server may vote again, and the reader must not count it.
    fn mark_lost_votes(&mut self, world: &World, server: &Server, out: &mut String) {
        let disk = server.disk().state;
        self.unsaved_votes.retain(|term| *term > disk.term || (*term == disk.term && disk.voted_for.is_none()));
        if server.is_writing() {
            return;
        }

        // A bug can send a vote before it is on the disk, or never write it.
        let are_unsent = !server.is_up() && world.bugs().is_empty();
        for term in self.unsaved_votes.drain(..) {
            let fields = |event: &str| format!("\"server\":\"{}\",\"event\":\"{event}\",\"term\":{term},", server.id);
            let vote = fields("vote");
            if are_unsent && let Some(start) = out.rfind(&vote) {
                out.replace_range(start..start + vote.len(), &fields("unsaved-vote"));
            }
        }
    }

    fn write_restarts(&mut self, server: &Server, write_line: &mut impl FnMut(&str, &str)) {
        let was_up = !self.is_down;
        let event = match (was_up, server.is_up()) {
            (true, false) => "crash",
            (false, true) => "restart",
            // The server crashed and restarted in one move.
            (true, true) if server.commit() < self.commit => "restart",
            _ => return,
        };

        write_line(event, "");
        self.is_down = !server.is_up();
        self.is_restarted = true;
        self.leads = false;
        self.commit = Index(0);
    }

    fn write_election_changes(&mut self, server: &Server, write_line: &mut impl FnMut(&str, &str)) {
        let term = server.term();
        if core::mem::take(&mut self.is_restarted) || term != self.term {
            write_line("term", &format!(",\"term\":{term}"));
            self.term = term;
            self.vote = None;
            self.leads = false;
        }

        let vote = server.voted_for();
        if vote != self.vote
            && let Some(to) = vote
        {
            write_line("vote", &format!(",\"term\":{term},\"for\":\"{to}\""));
            if server.is_writing() {
                self.unsaved_votes.push(term);
            }
        }
        self.vote = vote;

        let leads = server.leads();
        if leads != self.leads {
            write_line(if leads { "leader" } else { "follower" }, &format!(",\"term\":{term}"));
        }
        self.leads = leads;
    }

    /// Writes a new snapshot. One move can store entries, commit them and replace them with a snapshot. Their lines
    /// come first, because the reader could not compare them with the commits of other servers afterwards.
    fn write_snapshot(
        &mut self,
        world: &World,
        server: &Server,
        received: Option<&Flight>,
        write_line: &mut impl FnMut(&str, &str),
    ) {
        let base = server.log().base();
        if base == self.log.base() {
            return;
        }

        // A disk can lose its snapshot, and a bug can install a stale one.
        let event = if base.index < self.log.base().index { "older-snapshot" } else { "snapshot" };
        let replaced = if server.leads() {
            with_own_entries(&self.log, world, base)
        } else {
            with_received_entries(&self.log, received, base)
        };
        if replaced.holds(base) {
            self.write_entries(&replaced, write_line);
            // A snapshot from the leader says nothing about the server's own entries.
            if received.is_none_or(|flight| flight.kind() != MessageKind::Snapshot) {
                self.write_commit(self.commit.max(base.index.min(server.commit())), write_line);
            }
            self.log.compact(base);
        } else {
            self.log = Log::after(base);
        }

        write_line(event, &format!(",\"index\":{},\"term\":{}", base.index, base.term));
    }

    fn write_commit(&mut self, commit: Index, write_line: &mut impl FnMut(&str, &str)) {
        if commit != self.commit {
            write_line("commit", &format!(",\"index\":{commit}"));
            self.commit = commit;
        }
    }

    /// Writes the differences to a log with the same snapshot.
    fn write_entries(&mut self, log: &Log, write_line: &mut impl FnMut(&str, &str)) {
        let old = &self.log;
        if old.last() == log.last() {
            return;
        }

        // The last common entry: the logs are identical up to there (§5.3).
        let mut common = old.last_index().min(log.last_index());
        while common > log.base().index && old.term(common) != log.term(common) {
            common = common.previous();
        }
        if old.last_index() > common {
            write_line("truncate", &format!(",\"index\":{}", common.next()));
        }

        for n in common.0 + 1..=log.last_index().0 {
            let Some(entry) = log.entry(Index(n)) else { continue };
            let value = caption(&entry.payload).replace(['"', '\\'], "?");
            write_line("append", &format!(",\"index\":{n},\"term\":{},\"value\":\"{value}\"", entry.term));
        }
        self.log = log.clone();
    }
}

/// Returns a log with the entries of a message, if these extend it to a position that it lacks.
fn with_received_entries(log: &Log, received: Option<&Flight>, wanted: Position) -> Log {
    let mut log = log.clone();
    if let Some(Flight { parcel: Parcel::Raft(envelope), .. }) = received
        && let Message::AppendEntries { previous, entries, .. } | Message::StreamEntries { previous, entries, .. } =
            &envelope.message
        && log.holds(*previous)
        && !log.holds(wanted)
    {
        log.truncate(previous.index.next());
        log.append_all(entries);
    }
    log
}

/// Returns a leader's log with the entries of its term up to a position. Only the checker still has them.
fn with_own_entries(log: &Log, world: &World, wanted: Position) -> Log {
    let mut log = log.clone();
    for index in (log.last_index().0 + 1..=wanted.index.0).map(Index) {
        let Some(payload) = world.checker().created_payload(Position { index, ..wanted }) else { break };
        log.append(Entry { term: wanted.term, payload: payload.clone() });
    }
    log
}

#[cfg(test)]
mod tests {
    use raft_sim_scenario::parse;

    use super::*;

    #[test]
    fn a_move_is_added_whole_and_only_while_the_last_line_has_room() {
        let mut trace = WrittenTrace { lines: MOST_LINES - 3, ..WrittenTrace::default() };
        assert_eq!(["a\nb\nc\n", "d\ne\n", "f\n"].map(|lines| trace.add(lines)), [false, true, false]);
        assert_eq!(trace.text, "d\ne\n");
    }

    #[test]
    #[ignore = "long: a trace of 64 MiB"]
    fn the_trace_of_a_long_load_ends_within_the_limits_of_the_reader() {
        let text =
            "raft 1\nset load 10000/s\nset batch 1000\nset snapshot-every 1000\nat 0ms timeout S1\nat 80s mark end";
        let trace = write(Arc::new(parse(text).expect("a scenario").scenario), None, usize::MAX);
        assert!(trace.warning().is_some_and(|warning| warning.contains("at most 64 MiB")));
        assert!((MOST_BYTES / 2..=MOST_BYTES).contains(&trace.text.len()));
        assert!(trace.text.lines().count() as u64 <= MOST_LINES);
    }
}
