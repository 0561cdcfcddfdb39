//! The conditions under which the viewer shows a story's [`Cover`].
//!
//! The cover only replaces the picture of position 0. The reader's walk stays at the beginning, so links, events and
//! the state that an embedding page reads know nothing of it.

use std::sync::Arc;

use raft_library::cover::Cover;
use raft_sim_engine::world::World;
use raft_sim_scenario::Scenario;

use super::{Phase, Reader};
use crate::state::playback::Playback;

/// The real seconds in which the cover fades out. `www/styles/cover.css` has the same time.
const FADE_SECONDS: f64 = 0.2;

/// The state of the cover, for the views.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum CoverPhase {
    /// The picture shows the run.
    #[default]
    Hidden,
    /// The story waits at its beginning, behind the cover.
    Shown,
    /// The story has started, and its motion waits until the cover has faded out.
    Fading,
}

/// A reader's cover.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct CoverState {
    /// The pictured position; `None` if the story has no cover.
    position: Option<usize>,
    pub phase: CoverPhase,
    /// The real seconds for which it has been fading.
    faded_seconds: f64,
}

impl CoverState {
    /// Lets real time pass.
    pub fn fade(&mut self, seconds: f64) {
        self.faded_seconds += seconds;
        if self.faded_seconds >= FADE_SECONDS {
            self.phase = CoverPhase::Hidden;
        }
    }
}

impl Reader {
    /// Opens a story as its link does.
    pub fn with_cover(story: &Arc<Scenario>) -> Reader {
        let mut reader = Reader::new(story, 0);
        reader.add_cover();
        reader
    }

    fn add_cover(&mut self) {
        let Some(wanted) = Cover::position_for(&self.outline.stations[0].walk) else { return };

        // The first picture must not wait for more simulation, and no other may replace it a moment later.
        let is_simulated = wanted <= self.outline.stops;
        self.cover.position = Some(if is_simulated { wanted } else { 0 });
        self.update_cover();
    }

    /// Returns the cover while the story waits behind it.
    pub fn cover(&self) -> Option<Cover<'_>> {
        let position = self.cover.position?;
        let walk = &self.outline.stations[position].walk;
        (self.cover.phase == CoverPhase::Shown).then_some(Cover { walk, position })
    }

    /// Shows, fades or hides the cover, after the reader has left for a position.
    pub(super) fn update_cover(&mut self) {
        let Some(pictured) = self.cover.position else { return };
        let starts_moving = self.cover.phase == CoverPhase::Shown && matches!(self.phase, Phase::Moving { .. });

        self.cover.faded_seconds = 0.0;
        self.cover.phase = if self.position == 0 {
            CoverPhase::Shown
        } else if starts_moving && pictured > 0 {
            CoverPhase::Fading
        } else {
            CoverPhase::Hidden
        };
    }
}

impl Playback {
    /// Gives the story that has just opened in the viewer its cover.
    pub fn add_cover(&mut self) {
        if let Some(reader) = self.reader_mut() {
            reader.add_cover();
        }
    }

    /// Shows the run itself, until the reader next returns to the beginning.
    pub fn hide_cover(&mut self) {
        if let Some(reader) = self.reader_mut() {
            reader.cover.phase = CoverPhase::Hidden;
        }
    }

    /// Returns the cover while the open story waits behind it.
    pub fn cover(&self) -> Option<Cover<'_>> {
        self.reader()?.cover()
    }

    /// Returns the world that the picture shows, which is that of a cover while there is one.
    pub fn pictured_world(&self) -> &World {
        self.cover().map_or_else(|| self.world(), |cover| cover.walk.world())
    }

    /// Returns the state of the open story's cover.
    pub fn cover_phase(&self) -> CoverPhase {
        self.reader().map_or(CoverPhase::Hidden, |reader| reader.cover.phase)
    }

    /// Returns true if the story has a cover at its beginning.
    pub fn has_cover(&self) -> bool {
        self.reader().is_some_and(|reader| reader.cover.position.is_some())
    }
}
