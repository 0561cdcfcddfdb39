//! A steady load (`set load 1000/s`): writes of many clients that the page does not show.
//!
//! The leader receives each write at its due time, without a message: the load measures the cluster and not the
//! clients. Each write is one entry, `load=1`, `load=2`, …, and no client waits for it. The event list leaves out
//! single entries during a load.

use raft_core::{Input, Note, ProposalId, ServerId, Time};
use raft_sim_scenario::MessageKind;

use super::event_log::{Trace, What};
use super::event_queue::Event;
use super::kv_store::{Operation, Request, Sessions};
use super::node_host::Server;
use crate::world::World;

/// The maximum number of uncommitted entries. A leader with more takes no more of the load.
const MAX_UNCOMMITTED: u64 = 4_096;

/// The maximum memory for the entries of a run, in bytes. `raftlab run` and the comparison in the page keep two runs,
/// and both together stay below 1 GB.
const MAX_BYTES: u64 = if cfg!(test) { 700_000 } else { 400_000_000 };

/// The memory of an entry that is on all servers: its command, and the data that the checks keep.
const BYTES_PER_ENTRY: u64 = 256;

/// The memory of each server's copy.
const BYTES_PER_COPY: u64 = 32;

/// The proposal number of every write of the load. No client waits for its answer.
pub(crate) const PROPOSAL: ProposalId = ProposalId(u64::MAX);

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
    /// True if the entries use all the memory for entries.
    is_full: bool,
    /// The last leader that refused the load because of its memory, and the length of its log.
    refused: Option<(ServerId, u64)>,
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
        self.load = Load { rate, since: self.now, nth: 0, ..self.load };
        self.next_load();
    }

    /// Schedules the next write. The nth write is due n / rate seconds after the start, rounded down.
    fn next_load(&mut self) {
        self.load.nth += 1;
        // With a rate of 0, there is no next write.
        let after = (self.load.nth * 1_000_000).checked_div(self.load.rate.into());
        self.load.next = after.map(|micros| {
            let due = self.load.since + Time(micros);
            (due, self.schedule(due, Event::Load))
        });
    }

    /// Executes one write of the load.
    pub(crate) fn load_writes(&mut self, trace: &mut Trace) {
        self.next_load();
        let Some(leader) = self.leading().filter(|leader| self.accepts_load(leader)) else {
            return self.metrics.loaded(false);
        };
        let id = leader.id;
        let entries = leader.log().last_index().0 - leader.log().base().index.0;
        let is_full = self.bytes_of_entries() >= MAX_BYTES;
        let was_full = core::mem::replace(&mut self.load.is_full, is_full);
        if is_full {
            if !was_full {
                self.load.refused = Some((id, entries));
                self.record(&mut trace.recorder, || What::RefusesLoad(id, entries));
            }
            return self.metrics.loaded(false);
        }
        self.load.serial += 1;
        let value = alloc::format!("{}", self.load.serial).as_str().into();
        let operation = Operation::Set { key: "load".into(), value };
        let command = Request { client: None, serial: 0, sessions: Sessions::All, operation }
            .encode(self.settings.all().entry_size);
        self.feed(id, Input::Propose(PROPOSAL, command), trace);
    }

    /// Returns true if a leader is running and has room for another uncommitted entry.
    fn accepts_load(&self, leader: &Server) -> bool {
        // With a broken rule, a leader can lack entries that it has committed. It takes no load.
        let uncommitted = leader.view().and_then(|view| view.last.index.0.checked_sub(view.commit.0));
        let has_room = uncommitted.is_some_and(|count| count < MAX_UNCOMMITTED);
        // A program that does not report its log only seems to lack them.
        leader.runs() && (has_room || self.hides_log(leader.id))
    }

    /// Returns about how much memory the entries take. The checks keep an entry until each server has it in a snapshot.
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
        BYTES_PER_ENTRY * last.saturating_sub(first) + BYTES_PER_COPY * copies
    }

    /// Returns the last leader that refused the load because of the memory that its entries need, and the length of its
    /// log.
    pub fn refused_load(&self) -> Option<(ServerId, u64)> {
        self.load.refused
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
        // The checks keep the entries that a crashed server lacks.
        let (count, entries) = refusals("set snapshot-every 500\nat 0ms crash S3\n");
        assert!(count == 1 && entries * BYTES_PER_ENTRY < MAX_BYTES, "{count} {entries}");
    }
}
