//! Play and pause. Only this file changes whether time runs, and the other modules ask for one of its transitions.

use super::pace::FixedClock;
use super::{Autoplay, Playback};

/// The state of the play button. A new run is paused.
#[derive(Default)]
pub(super) struct Transport {
    is_playing: bool,
}

impl Playback {
    /// Returns true while time runs.
    pub fn is_playing(&self) -> bool {
        self.transport.is_playing
    }

    /// Starts to play, or shows the next halt if the current event has another one.
    pub fn play(&mut self) {
        if self.reader().is_some() {
            self.autoplay(Autoplay::Notes);
            return;
        }
        // These two depend on the halt that the user is leaving, so they come first.
        self.count_note_as_read();
        self.decline_choice();
        self.halts.show_next();
        self.transport.is_playing = self.halt().is_none() && !self.is_by_hand();
        self.fixed_clock = FixedClock::default();
    }

    /// Pauses. A moving lesson skips to its next stop.
    pub fn pause(&mut self) {
        self.skip_to_stop();
        self.finish_instant_of_load();
        self.autoplay(Autoplay::Off);
        self.stand_still();
    }

    /// Pauses at exactly this event, unlike [`Playback::pause`].
    pub fn stand_still(&mut self) {
        self.transport.is_playing = false;
    }

    /// Lets a lesson or the viewer move or wait. They have stops of their own, so no halt is involved.
    pub(super) fn drive_on(&mut self, moves: bool) {
        self.transport.is_playing = moves;
    }
}
