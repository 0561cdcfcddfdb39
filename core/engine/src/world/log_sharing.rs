//! Shared memory for log entries. Servers and their disks mostly have the same entries, and a long run stores many
//! keyframes, so equal entries are stored once.
//!
//! A log keeps its older entries in reference-counted chunks. Here, as in `raft_core::Log`, a *run* is such a chunk.

use alloc::sync::Arc;
use alloc::vec::Vec;
use core::ops::RangeInclusive;

use raft_core::{Entry, Index, ServerId};

use super::node_host::Server;
use crate::world::World;

impl World {
    /// Shares the memory of these applied entries with another server that has the same entries. Applied entries rarely
    /// change.
    pub(crate) fn share_entries(&mut self, id: ServerId, applied: RangeInclusive<Index>) {
        let Some(process) = self.server(id).and_then(Server::process) else { return };
        let others = || self.servers().iter().filter(|server| server.id != id).filter_map(Server::process);
        let run_of_another = |first| others().find_map(|other| other.node.log().run_from(first));

        let mut runs: Vec<(Index, Arc<[Entry]>)> = Vec::new();
        for (first, own) in process.node.log().runs_ending_in(applied) {
            let shared = match run_of_another(first) {
                Some(other) if other == own => other,
                // The server can still share its chunk with its own disk.
                _ => own,
            };
            runs.push((first, shared.clone()));
        }
        if runs.is_empty() {
            return;
        }

        let Some(process) = self.process_mut(id) else { return };
        for (first, run) in &runs {
            process.node.share_log(*first, run);
            process.disk.durable.log.share(*first, run);
        }
    }
}

#[cfg(test)]
mod tests {
    use alloc::vec::Vec;

    use raft_core::Time;

    use super::*;
    use crate::timeline::Timeline;
    use raft_sim_scenario::parse;

    #[test]
    fn entries_that_all_servers_applied_are_stored_once() {
        let text = "raft 1\nservers 3\nseed 4\nset load 100/s\nat 3s crash S3\nat 4s restart S3\n";
        let mut run = Timeline::new(parse(text).expect("a scenario").scenario);
        run.seek(Time::seconds(6));
        let servers = run.run().world().servers();
        let logs = servers.iter().flat_map(|server| {
            let process = server.process().expect("all are up");
            [process.node.log(), &process.disk.durable.log]
        });
        let runs: Vec<Vec<_>> = logs
            .map(|log| {
                log.runs_ending_in(Index(64)..=Index(256)).map(|(first, run)| (first, Arc::as_ptr(run))).collect()
            })
            .collect();
        assert!(runs[0].len() >= 4, "{runs:?}");
        assert!(runs.iter().all(|of| *of == runs[0]), "{runs:?}");
    }
}
