//! Play and pause. Only this file changes whether time runs, and the other modules ask for one of its transitions.
//!
//! A *halt* is a text, a question or a violation at which the run waits for the user.

use raft_sim_explain::exchange::EventTime;

use super::glide::Glide;
use super::pace::FixedClock;
use super::{Autoplay, Playback};

/// The state of the play button. A new run is paused.
#[derive(Default)]
pub(super) struct Transport {
    is_playing: bool,
    /// The goal of a run that plays only up to one event.
    glide: Option<Glide>,
}

impl Transport {
    pub fn glide(&self) -> Option<Glide> {
        self.glide
    }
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

        if let Some(following) = &mut self.following {
            following.resumes = false;
        }
        self.start(None);
    }

    /// Plays like [`Playback::play`], and pauses at an event.
    pub(super) fn glide_to(&mut self, goal: EventTime) {
        self.start(Some(Glide::new(self.now(), goal)));
    }

    fn start(&mut self, glide: Option<Glide>) {
        if self.has_program_ended() {
            return self.halt_if_answers_end();
        }

        // These two depend on the halt that the user is leaving, so they come first.
        self.count_note_as_read();
        self.decline_choice();

        self.halts.show_next();
        let can_play = self.halt().is_none() && !self.is_by_hand();
        self.transport = if can_play { Transport { is_playing: true, glide } } else { Transport::default() };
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
        self.transport = Transport::default();
    }

    /// Lets a lesson or the viewer move or wait. They have stops of their own, so no halt is involved.
    pub(super) fn drive_on(&mut self, moves: bool) {
        self.transport = Transport { is_playing: moves, glide: None };
    }
}
