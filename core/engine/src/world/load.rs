//! A steady load (`set load 1000/s`): writes of many clients that the page does not show.
//!
//! The leader receives each write at its due time, without a message: the load measures the cluster and not the
//! clients. Each write is one entry, `load=1`, `load=2`, …, and no client waits for it. The event list leaves out
//! single entries during a load.

use raft_core::{Answer, Index, Input, Note, Position, ProposalId, ServerId, Time};
use raft_sim_scenario::MessageKind;

use super::event_log::{Trace, What};
use super::event_queue::Event;
use super::kv_store::{Operation, Request, Sessions};
use super::node_host::Server;
use crate::metrics::Writes;
use crate::world::World;

/// The maximum number of uncommitted entries. A leader with more takes no more of the load.
pub const MAX_UNCOMMITTED: u64 = 4_096;

/// The number of writes per second from which nobody can read single entries.
pub const HEAVY_RATE: u32 = 100;

/// The number of waiting writes up to which single entries can be read again after a heavy load.
const READABLE_BACKLOG: u64 = 16;

/// The key that the load writes.
pub const KEY: &str = "load";

/// The maximum memory for the entries of a run, in bytes. `raftlab run` and the comparison in the page keep two runs,
/// and both together stay below 1 GB.
const MAX_BYTES: u64 = if cfg!(test) { 700_000 } else { 400_000_000 };

/// The memory of an entry that is on all servers: its command, and the data that the checks keep.
pub(crate) const BYTES_PER_ENTRY: u64 = 256;

/// The memory of each server's copy.
const BYTES_PER_COPY: u64 = 32;

/// The proposal number of a write is this plus its serial number. The numbers of clients' requests are lower.
pub(crate) const FIRST_PROPOSAL: u64 = 0xff << 56;

/// The progress of the load.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct Load {
    /// The number of writes per second.
    rate: u32,
    since: Time,
    /// The number of writes since `since`.
    nth: u64,
    /// The number of writes since the start of the run.
    serial: u64,
    /// The next write in the event queue.
    next: Option<(Time, u64)>,
    /// True if the entries had reached [`MAX_BYTES`] at the last check.
    is_full: bool,
    /// The last leader that refused the load because of its memory, and the length of its log.
    refused: Option<(ServerId, u64)>,
    /// True from the end of a heavy load until a new write finds its backlog gone.
    is_draining: bool,
    /// The number of entries that the checks have forgotten although a server is behind them.
    /// `forgetting.rs` counts them anew at each snapshot.
    pub(super) entries_in_gaps: u64,
}

/// The reason why a write of the load is not proposed.
enum Refusal {
    /// No running leader can take it.
    NoLeader,
    /// The leader has [`MAX_UNCOMMITTED`] uncommitted entries.
    TooManyUncommitted,
    /// The entries take [`MAX_BYTES`].
    OutOfMemory,
}

impl World {
    /// Starts, changes or stops the load according to the settings.
    pub(crate) fn set_load(&mut self) {
        let rate = self.settings.all().load;
        if rate == self.load.rate {
            return;
        }

        if let Some(next) = self.load.next.take() {
            self.queue.remove(&next);
        }
        if rate < self.load.rate {
            self.network.flood_guard.restart_count();
        }

        self.load = Load { rate, since: self.now, nth: 0, is_draining: self.is_under_heavy_load(), ..self.load };
        let index = self.committed();
        let last_committed = Position { term: self.checker.committed_term(index).unwrap_or_default(), index };
        self.metrics.start_writes(self.now, last_committed);
        self.schedule_next_write();
    }

    /// Returns true if there are too many writes to read single entries. Only a change of the load makes it true, and
    /// it stays true until the backlog is gone, so it does not flicker.
    pub fn is_under_heavy_load(&self) -> bool {
        self.load.rate >= HEAVY_RATE || (self.load.is_draining && self.waiting_writes() > READABLE_BACKLOG)
    }

    /// Returns the time of the last change of the load.
    pub fn load_since(&self) -> Time {
        self.load.since
    }

    /// Returns true if the load is refused because the entries have reached the simulator's memory limit.
    pub fn is_full_of_entries(&self) -> bool {
        self.load.is_full
    }

    /// Returns true if the load has proposed the write with this serial number.
    pub(crate) fn has_loaded(&self, serial: u64) -> bool {
        (1..=self.load.serial).contains(&serial)
    }

    pub(super) fn waiting_writes(&self) -> u64 {
        self.metrics.writes().map_or(0, Writes::waiting)
    }

    /// Schedules the next write. The nth write is due n / rate seconds after the start, rounded down.
    fn schedule_next_write(&mut self) {
        self.load.nth += 1;

        // With a rate of 0, there is no next write.
        let Some(micros) = (self.load.nth * Time::seconds(1).0).checked_div(self.load.rate.into()) else {
            self.load.next = None;
            return;
        };
        let due = self.load.since + Time(micros);
        self.load.next = Some((due, self.schedule(due, Event::Load)));
    }

    /// Executes one write of the load.
    pub(crate) fn load_writes(&mut self, trace: &mut Trace) {
        self.schedule_next_write();
        self.load.is_draining &= self.waiting_writes() > READABLE_BACKLOG;

        let leader = match self.leader_for_load() {
            Ok(leader) => leader,
            Err(refusal) => return self.refuse_write(refusal),
        };
        let id = leader.id;
        let log_length = leader.log().last_index().0 - leader.log().base().index.0;
        // A program does not say where it appends a command. No commit reaches the index `u64::MAX`, so the write
        // counts as lost only once an entry of a later term is committed.
        let assumed_position = self.has_programs().then(|| Position { term: leader.term(), index: Index(u64::MAX) });

        let was_full = self.load.is_full;
        self.load.is_full = self.bytes_of_entries() >= MAX_BYTES;
        if self.load.is_full {
            if !was_full {
                self.load.refused = Some((id, log_length));
                self.record(&mut trace.recorder, || What::RefusesLoad(id, log_length));
            }
            return self.refuse_write(Refusal::OutOfMemory);
        }

        self.load.serial += 1;
        let serial = self.load.serial;
        let command = request_of(serial).encode(self.settings.all().entry_size);
        if let Some(writes) = &mut self.metrics.writes {
            writes.offer(self.now, serial, id, assumed_position);
        }
        self.feed(id, Input::Propose(ProposalId(FIRST_PROPOSAL + serial), command), trace);
    }

    /// Returns the leader if it is running and has room for another uncommitted entry.
    fn leader_for_load(&self) -> Result<&Server, Refusal> {
        let leader = self.leading().filter(|leader| leader.runs()).ok_or(Refusal::NoLeader)?;
        let uncommitted = leader.view().and_then(|view| view.last.index.0.checked_sub(view.commit.0));
        match uncommitted {
            Some(..MAX_UNCOMMITTED) => Ok(leader),
            // The count means nothing for a program that does not report its log.
            _ if self.hides_log(leader.id) => Ok(leader),
            Some(_) => Err(Refusal::TooManyUncommitted),
            // With a broken rule, a leader can lack entries that it has committed.
            None => Err(Refusal::NoLeader),
        }
    }

    fn refuse_write(&mut self, refusal: Refusal) {
        self.metrics.loaded(false);
        if let Some(writes) = &mut self.metrics.writes {
            writes.refuse(matches!(refusal, Refusal::TooManyUncommitted));
        }
    }

    /// Counts a server's answer to a write of the load.
    pub(super) fn count_load_answer(&mut self, serial: u64, answer: Answer) {
        let entry = if let Answer::Appended(at) = answer { Some(at) } else { None };
        self.metrics.loaded(entry.is_some());
        if let Some(writes) = &mut self.metrics.writes {
            writes.answer(serial, entry);
        }
    }

    /// Returns about how much memory the entries take. See `forgetting.rs` for those that the checks keep.
    fn bytes_of_entries(&self) -> u64 {
        let mut copies = 0;
        let mut first = u64::MAX;
        let mut last = 0;
        for log in self.servers.iter().map(Server::log) {
            let base = log.base().index.0;
            let end = log.last_index().0;
            copies += end - base;
            first = first.min(base);
            last = last.max(end);
        }

        let distinct_entries = last.saturating_sub(first.saturating_add(self.load.entries_in_gaps));
        BYTES_PER_ENTRY * distinct_entries + BYTES_PER_COPY * copies
    }

    /// Returns the last leader that refused the load because of the memory that its entries need, and the length of its
    /// log.
    pub fn refused_load(&self) -> Option<(ServerId, u64)> {
        self.load.refused
    }

    /// Returns the size of the load's commands. Each contains its serial number, so they grow, most of all in the first
    /// second. This is their size a second from now.
    pub fn load_command_bytes(&self) -> usize {
        let settings = self.settings.all();
        request_of(self.load.serial + u64::from(settings.load)).encode(settings.entry_size).len()
    }
}

/// Returns the write of the load with this serial number.
pub(crate) fn request_of(serial: u64) -> Request {
    let value = alloc::format!("{}", serial).as_str().into();
    let operation = Operation::Set { key: KEY.into(), value };
    Request { client: None, serial: 0, sessions: Sessions::All, operation }
}

/// Returns true for a write of the load.
#[inline]
pub(super) fn is_write(request: &Request) -> bool {
    request.client.is_none() && matches!(&request.operation, Operation::Set { key, .. } if &**key == KEY)
}

/// Returns the serial number of a write of the load, or `None` for another request.
pub(crate) fn serial_of(request: &Request) -> Option<u64> {
    match &request.operation {
        Operation::Set { value, .. } if is_write(request) => value.parse().ok(),
        _ => None,
    }
}

impl What {
    /// Returns true if the event concerns a single entry.
    pub(crate) fn is_of_an_entry(&self) -> bool {
        match self {
            What::Decided(_, note) => matches!(
                note,
                Note::AppendsCommand { .. }
                    | Note::Stores { .. }
                    | Note::Matches { .. }
                    | Note::Commits { .. }
                    | Note::LearnsCommit { .. }
                    | Note::NotCommitted { .. }
            ),
            What::Arrived(trip) | What::WaitsForDisk(trip) => matches!(
                trip.kind,
                MessageKind::Append | MessageKind::AppendReply | MessageKind::Stream | MessageKind::StreamAck
            ),
            What::Paxos(_, note) => matches!(note, raft_paxos::Note::Misses { .. }),
            What::Applied { .. } | What::Synced(_) => true,
            _ => false,
        }
    }
}

#[cfg(test)]
mod tests {
    use alloc::sync::Arc;

    use super::*;
    use crate::world::run::Run;
    use raft_sim_scenario::parse;

    /// Returns the number of refusals by the leader, and the number of entries in the logs.
    fn refusals(settings: &str) -> (usize, u64) {
        let text =
            alloc::format!("raft 1\nservers 3\nset latency 1ms\nset load 10000/s\n{settings}at 0ms timeout S1\n");
        let scenario = parse(&text).expect("a scenario").scenario;
        let mut trace = Trace::new();
        let mut run = Run::new(Arc::new(scenario), &mut trace);
        run.advance(Time::millis(400), usize::MAX, &mut trace);
        let refuses = |what: &What| matches!(what, What::RefusesLoad(ServerId(1), _));
        let count = trace.drain().filter(|record| refuses(&record.what)).count();
        (count, run.world().servers().iter().map(|server| server.log().last_index().0).max().unwrap_or(0))
    }

    #[test]
    fn a_load_that_would_fill_the_memory_is_refused_with_a_message() {
        let (count, most) = refusals("");
        assert!(count == 1 && most * BYTES_PER_ENTRY < MAX_BYTES, "{count} {most}");
        let (count, entries) = refusals("set snapshot-every 500\n");
        assert!(count == 0 && entries > most, "snapshots make room: {entries}");
        // The checks keep the first thousands of entries that a crashed server lacks.
        let (count, entries) = refusals("set snapshot-every 500\nat 0ms crash S3\n");
        assert!(count == 1 && entries * BYTES_PER_ENTRY < MAX_BYTES, "{count} {entries}");
    }
}
