//! The introduction of the logs, which the first write on the home page brings into the picture.
//!
//! One thing happens at a time: the servers slide into rows under a sentence that names the logs, and only then does
//! the request leave. The write is part of the run from the click on, and only the clock waits.

use std::cell::Cell;

use raft_core::Time;
use raft_sim_engine::world::World;

use crate::signal::*;
use crate::state::page::Page;
use crate::state::place::activity::Layout;

/// The real time of the introduction. The servers slide for less than half of it.
const DURATION_MICROS: u64 = 1_800_000;

/// The most that one frame counts. The first one can follow a long rest of the page.
const MAX_FRAME_MICROS: u64 = 100_000;

#[derive(Default)]
struct LogIntroduction {
    /// The moment of the write while the introduction lasts.
    waits_at: RwSignal<Option<(u64, Time)>>,
    micros_left: Cell<u64>,
}

fn moment_of(world: &World) -> (u64, Time) {
    (world.events(), world.now())
}

impl Page {
    /// Starts the introduction at the present moment.
    pub(super) fn introduce_logs(&self) {
        let introduction = self.state::<LogIntroduction>();
        introduction.micros_left.set(DURATION_MICROS);
        introduction.waits_at.set(Some(self.world(moment_of)));
    }

    /// Returns true during the introduction, and subscribes to that. A step or another action ends it at once.
    pub(crate) fn is_introducing_logs(&self, world: &World) -> bool {
        self.state::<LogIntroduction>().waits_at.get() == Some(moment_of(world)) && self.layout.get() == Layout::Start
    }

    /// Counts a frame towards the introduction. Returns true if the clock has to wait in it.
    pub(super) fn continue_log_introduction(&self, real_micros: u64) -> bool {
        let introduction = self.state::<LogIntroduction>();
        if introduction.waits_at.get_untracked().is_none() {
            return false;
        }

        let micros_left = introduction.micros_left.get().saturating_sub(real_micros.min(MAX_FRAME_MICROS));
        introduction.micros_left.set(micros_left);

        let is_interrupted =
            self.with(|model| model.is_seeking() || !untrack(|| self.is_introducing_logs(model.playback.world())));
        if micros_left == 0 || is_interrupted {
            introduction.waits_at.set(None);
            self.redraw_soon();
        }
        !is_interrupted
    }
}
