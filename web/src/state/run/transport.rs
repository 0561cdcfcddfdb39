//! The user's commands that move through time: play, pause, seek, step and speed. `time.rs` does the work that they
//! leave for the next frames.
//!
//! A story, a lesson or a level moves its run by itself. To move freely, a command first takes the run into the
//! sandbox, with [`Page::unfold_story`] or [`Page::leave_stage`].

use raft_core::Time;

use crate::signal::*;
use crate::state::keymap::Command;
use crate::state::page::Page;
use crate::state::page::tasks::Task;
use crate::state::playback::{Pace, Playback};

impl Page {
    /// Starts to play, after an unfinished seek has reached its goal.
    pub fn play(&self) {
        // A lesson and a level decide for themselves what Play does.
        if self.read(Playback::is_staged) {
            self.dispatch(Task::Command(Command::Play));
            return;
        }

        self.hide_poster();
        self.hide_menu();
        self.adjust(Playback::play);
    }

    /// Removes the poster of an embed, because its run is about to move.
    pub fn hide_poster(&self) {
        self.poster.set_if_new(false);
    }

    /// Lets an embed that has a poster wait behind it again.
    pub fn restore_poster(&self) {
        self.poster.set_if_new(self.embed_options.poster);
    }

    /// Pauses.
    pub fn pause(&self) {
        self.change(Playback::pause);
    }

    /// Pauses for a dialog. Unlike [`Page::pause`], it lets an unfinished seek reach its goal.
    pub fn pause_behind_dialog(&self) {
        self.adjust(Playback::pause);
    }

    /// Starts to play, or pauses.
    pub fn toggle(&self) {
        if self.playing.get_untracked() {
            self.pause();
        } else {
            self.play();
        }
    }

    /// Goes to a time.
    pub fn seek(&self, to: Time) {
        self.unfold_story();
        self.leave_stage();

        self.change(|playback| playback.seek(to));
    }

    /// Goes to the moment after an event.
    pub fn seek_event(&self, event: u64) {
        self.unfold_story();
        self.change(|playback| playback.seek_event(event));
    }

    /// Goes this many events forward, or back if negative.
    pub fn step(&self, events: i64) -> u64 {
        self.unfold_story();
        self.leave_stage();
        self.hide_poster();
        if events < 0 {
            self.tried.update(|tried| tried.back = true);
        }

        let done = self.change(|playback| playback.step(events));
        self.dispatch(Task::SayStep);
        done
    }

    /// Goes to the next line of the event list.
    pub fn next_listed_event(&self) {
        self.change(Playback::next_listed_event);
    }

    /// Sets the speed; `None` is the automatic pace.
    pub fn set_pace(&self, pace: Option<Pace>) {
        self.unfold_story();
        self.pace.set(pace);
        self.adjust(|playback| playback.set_pace(pace));
    }

    /// Returns the current time.
    pub fn now(&self) -> Time {
        self.read(Playback::now)
    }
}
