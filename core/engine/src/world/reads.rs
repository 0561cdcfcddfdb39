//! Reads without a log entry (thesis §6.4): the handling of a client's read at a server.
//!
//! A read waits at its server as a [`Reading`]. The node names the index that the store must reach (ReadIndex), and the
//! host answers from the store once it has applied that index.

use raft_core::{Index, Input, ReadAnswer, ReadId, ServerId};
use raft_sim_scenario as scenario;

use super::event_log::Trace;
use super::kv_store::{ClientId, Operation, Outcome, Request};
use super::network::Reply;
use super::node_host::Reading;
use super::proposals::AttemptId;
use crate::world::World;

impl World {
    /// Returns true if reads need no log entry.
    pub(crate) fn reads_bypass_log(&self) -> bool {
        self.settings.all().reads != scenario::Reads::Log
    }

    /// Returns true if an operation adds no log entry, so that an unanswered attempt cannot take effect later.
    pub(crate) fn bypasses_log(&self, operation: &Operation) -> bool {
        operation.is_read() && self.reads_bypass_log()
    }

    /// Handles a client's request at a server. Reads may have their own path. All other requests go through the log.
    pub(crate) fn request(&mut self, id: ServerId, client: ClientId, tries: u32, request: Request, trace: &mut Trace) {
        let serial = request.serial;
        match request.operation {
            Operation::Get { key } if self.reads_bypass_log() => {
                let is_local = self.settings.all().reads == scenario::Reads::Local;
                // A local read waits for no entry. Any other read first needs its index from the node.
                let from = is_local.then_some(Index(0));
                self.read(id, Reading { client, serial, tries, key, from }, trace);
            }
            _ => self.propose(id, client, tries, request, trace),
        }
    }

    fn read(&mut self, id: ServerId, reading: Reading, trace: &mut Trace) {
        let Reading { client, serial, tries, .. } = reading;
        let read = ReadId(AttemptId { client, tries, serial }.pack());
        let Some(process) = self.process_mut(id) else { return };

        // A client has one operation in progress. Its earlier reads are obsolete.
        process.reads.retain(|_, other| other.client != client || other.serial >= serial);
        let is_local = reading.from.is_some();
        let is_new = process.reads.insert(read, reading).is_none();

        if is_local {
            // The server asks no other server, so the value can be old.
            let known_violations = self.checker.violations().len();
            self.answer_reads(id);
            self.report_violations(known_violations, trace);
        } else if is_new {
            // A duplicated request is processed once.
            self.feed(id, Input::Read(read), trace);
        }
    }

    /// Stores the index that ReadIndex returned for a read, or reports that the read failed.
    pub(crate) fn handle_read_answer(&mut self, id: ServerId, read: ReadId, answer: ReadAnswer) {
        let Some(process) = self.process_mut(id) else { return };
        match answer {
            ReadAnswer::At(index) => {
                if let Some(reading) = process.reads.get_mut(&read) {
                    reading.from = Some(index);
                }
                self.answer_reads(id);
            }
            ReadAnswer::NotLeader(leader) => {
                let Some(Reading { client, serial, tries, .. }) = process.reads.remove(&read) else { return };
                self.reply(id, client, serial, tries, Reply::NotLeader(leader));
            }
        }
    }

    /// Answers the reads whose index is applied now.
    pub(crate) fn answer_reads(&mut self, id: ServerId) {
        let now = self.now;
        while let Some(process) = self.process_mut(id) {
            let applied = process.applied;
            let ready = process.reads.iter().find(|(_, reading)| reading.from.is_some_and(|from| from <= applied));
            let Some(read) = ready.map(|(read, _)| *read) else { return };
            let Some(Reading { client, serial, tries, key, .. }) = process.reads.remove(&read) else { return };

            let value = process.store.values.get(&key).cloned();
            self.checker.read(now, id, applied, AttemptId { client, tries, serial }, &key);
            self.reply(id, client, serial, tries, Reply::Outcome(Outcome::Value(value)));
        }
    }
}
