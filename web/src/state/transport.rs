//! The user's commands that move through time: play, pause, seek, step and speed. `time.rs` does the work that they
//! leave for the next frames.
//!
//! A story, a lesson or a level moves its run by itself. To move freely, a command first takes the run into the
//! sandbox, with [`Page::unfold_story`] or [`Page::experiment`].

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_engine::timeline::Branch;

use super::app_state::Page;
use super::keymap::Command;
use super::playback::{Pace, Playback};
use super::tasks::Task;

/// Fires when a branch gets another name. `Page::branches` does not, or it would rebuild the field with the name.
#[derive(Default)]
struct BranchNames(Trigger);

impl Page {
    /// Starts to play, after an unfinished seek has reached its goal.
    pub fn play(&self) {
        // A lesson and a level decide for themselves what Play does.
        if self.read(Playback::is_staged) {
            self.dispatch(Task::Command(Command::Play));
            return;
        }

        self.poster.set(false);
        self.is_menu_open.set(false);
        self.during_seek(|| self.change(Playback::play));
    }

    /// Pauses.
    pub fn pause(&self) {
        self.change(Playback::pause);
    }

    /// Pauses for a dialog. Unlike [`Page::pause`], it lets an unfinished seek reach its goal.
    pub fn pause_behind_dialog(&self) {
        self.during_seek(|| self.pause());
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
        self.experiment();

        self.change(|playback| playback.seek(to));
    }

    /// Gives a run that has just been opened its other branches, and names the current one.
    pub fn restore_branches(&self, name: &str, branches: impl Iterator<Item = Branch>) {
        // `change` would cancel the seek to the saved moment, which takes several frames in a long run.
        self.update(|model| model.playback.set_branches(name.into(), branches.collect()));
        self.refresh();
        self.state::<BranchNames>().0.notify();
    }

    /// Names another branch, or the current one for `None`. Returns false if there is no room for another name.
    pub fn rename(&self, index: Option<usize>, name: &str) -> bool {
        let has_room = self.update(|model| model.playback.rename(index, name));
        self.refresh();
        self.state::<BranchNames>().0.notify();
        has_room
    }

    /// Subscribes to the branches and their names.
    pub fn track_branches(&self) {
        self.branches.track();
        self.state::<BranchNames>().0.track();
    }

    /// Goes to the moment after an event.
    pub fn seek_event(&self, event: u64) {
        self.unfold_story();
        self.change(|playback| playback.seek_event(event));
    }

    /// Goes this many events forward, or back if negative.
    pub fn step(&self, events: i64) -> u64 {
        self.unfold_story();
        self.experiment();
        self.poster.set(false);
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
        self.change(|playback| playback.set_pace(pace));
    }

    /// Returns the current time.
    pub fn now(&self) -> Time {
        self.read(Playback::now)
    }
}
