//! Snapshots of a server (§7): when the server writes and reads its state machine.
//!
//! The state machine is the key-value *store*, and an *image* is its encoding as bytes.

use raft_core::{Image, Index, Input, ServerId, Snapshot};
use raft_sim_scenario::Who;

use super::actions::ActError;
use super::event_log::Trace;
use super::kv_store::Store;
use crate::world::World;

impl World {
    /// `snapshot S1`: takes a snapshot.
    pub(crate) fn snapshot(&mut self, who: Who, trace: &mut Trace) -> Result<(), ActError> {
        let id = self.running(who)?;
        let (index, image) = self.newer_image(id).ok_or(ActError::NothingToKeep(id))?;
        self.note_terms_up_to(id, index);
        self.feed(id, Input::Compact(index, image), trace);
        Ok(())
    }

    /// Returns the snapshot that a server has to take after it applied so many entries, if the settings request one.
    pub(crate) fn due_snapshot(&mut self, id: ServerId, applied: Index) -> Option<Input> {
        let every = u64::from(self.settings.snapshot_every(id));
        let last = self.server(id)?.view()?.snapshot.index;
        if every == 0 || applied.0 < last.0 + every {
            return None;
        }

        self.note_terms_up_to(id, applied);
        let store = self.server(id)?.store()?;
        Some(Input::Compact(applied, self.image_of(store)))
    }

    /// Returns a snapshot of a server that has applied an entry since its last snapshot.
    fn newer_image(&self, id: ServerId) -> Option<(Index, Image)> {
        let server = self.server(id)?;
        let view = server.view()?;
        if view.applied <= view.snapshot.index {
            return None;
        }
        Some((view.applied, self.image_of(server.store()?)))
    }

    /// Encodes a store for a snapshot. A bug of the scenario can leave out the sessions.
    fn image_of(&self, store: &Store) -> Image {
        self.setup.in_force.habits.image_of(store)
    }

    /// Replaces a server's store by the content of a snapshot.
    pub(crate) fn restore(&mut self, id: ServerId, snapshot: &Snapshot) {
        self.adopt_compacted_terms(id, snapshot.last);

        let Some(process) = self.process_mut(id) else { return };
        // Images come from `image_of`, and no simulated fault corrupts bytes, so decoding is not expected to fail.
        process.store = Store::from_image(&snapshot.image).unwrap_or_default();
        // This server cannot tell whether the snapshot contains these clients' commands.
        process.waiting.retain(|index, _| *index > snapshot.last.index);
        process.applied = snapshot.last.index;
        self.answer_reads(id);
    }
}
