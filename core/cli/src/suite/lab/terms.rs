//! A check for the term of a snapshot. A cluster often recovers from a wrong one before a scenario ends.

use std::collections::BTreeMap;

use raft_core::{Index, ServerId, Term};
use raft_sim_suite::{Answer, Input};

use super::effects::{applied_indexes, requests};
use super::message::LabMessage;

/// The check that a snapshot keeps the term of its last entry (§7).
#[derive(Default)]
pub struct SnapshotTerm {
    /// The highest term so far.
    term: Term,
    /// The highest term when each index was first applied. Its entry cannot have a later one.
    applied_in: BTreeMap<Index, Term>,
    /// The index of each server's last call of `Snapshot`.
    snapshots: BTreeMap<ServerId, Index>,
    /// The highest term when the latest command arrived.
    last_command_in: Term,
}

impl SnapshotTerm {
    /// The kind of its faults.
    pub const FAULT: &str = "a snapshot keeps the term of its last entry";

    /// Checks the next step: no request may give the snapshot's last entry a term later than the one that applied it.
    pub fn check(&mut self, server: ServerId, input: &Input, answer: &Answer) -> Result<(), String> {
        self.term = self.term.max(answer.report.term.unwrap_or_default());
        for index in applied_indexes(answer) {
            self.applied_in.entry(index).or_insert(self.term);
        }
        match input {
            Input::Snapshot { index, .. } => _ = self.snapshots.insert(server, *index),
            Input::Command { .. } => self.last_command_in = self.term,
            _ => {}
        }

        let Some(index) = self.snapshots.get(&server) else { return Ok(()) };
        let Some(&applied_in) = self.applied_in.get(index) else { return Ok(()) };

        // In a lab that counts from 0, this index in another request means the next entry. That entry can have a later
        // term if a command has arrived in one.
        let is_certain = |request: &LabMessage| request.is_snapshot() || self.last_command_in <= applied_in;
        for request in requests(answer).filter(is_certain) {
            if let Some((field, term)) = request.term_at(*index).filter(|(_, term)| *term > applied_in) {
                return Err(format!(
                    "After Snapshot({index}), {server} sends {} with {field} {term} for index {index}, but this entry \
                     was applied in term {applied_in}. A snapshot keeps the term of its last entry, not currentTerm (§7).",
                    request.method
                ));
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use raft_sim_scenario::programs::extra_check::ExtraCheck;
    use raft_sim_suite::stages::STAGES;

    #[test]
    fn the_stages_have_the_scenario_of_the_check() {
        let scenarios = STAGES.iter().flat_map(|stage| stage.scenarios());
        assert_eq!(scenarios.filter(|scenario| scenario.watch == Some(ExtraCheck::SnapshotTerm)).count(), 1);
    }
}
