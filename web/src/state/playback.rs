//! The playback of a run: the current moment, the speed, and the pauses for the user.
//!
//! A *scenario* is a list of steps, and a *run* is its simulation. The run advances by *events*, such as a timeout or
//! the arrival of a message, and each event leaves *records* of what happened. The *world* is the state of all servers,
//! clients and messages at one moment.
//!
//! The engine's [`Timeline`] can go to any moment of a run. [`Playback`] adds what a media player has: play, pause and
//! speed. This file has its state, and each submodule adds the methods for one job. None of them needs a browser.
//! Only [`Playback::apply`] changes the run.

// Moving through time.
mod transport;
mod turning_points;
mod drive;
mod frame;
mod pace;
mod auto_pace;
mod load;
mod reading;
mod moves;
mod seeking;
mod long_seek;
mod search;
mod program;
mod links;
mod changes;
mod glide;
mod following;

// The input of the picture.
mod moment;
pub mod destination;

// Waiting for the user.
mod halts;
mod answers;
mod script_end;

// Changing the run.
mod edit;
mod exercise;
mod version;
mod captions;

// The drives other than the clock. The last five modules are the viewer's.
mod by_hand;
mod lesson;
mod level;
mod story;
mod reader;
mod outline;
mod schedule;
mod printout;

use std::sync::Arc;

use raft_core::Time;
use raft_sim_engine::timeline::{Branch, Timeline};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::Record;
use raft_sim_engine::world::run::Run;
use raft_sim_explain::storyboard::{first_shown_event, without_setup};
use raft_sim_scenario::Scenario;
use raft_sim_scenario::labels::Labels;

use super::run::open_run::OpenRun;
use crate::drawing::history::History;

use auto_pace::AutoPace;
use drive::Drive;
use edit::GuardedTimeline;
pub use edit::{
    Applied, BranchEdit, Cause, Edit, StoryVersion, Travel, TypedCaptions, UndoHistory, UndoStep, for_program,
};
pub use exercise::attempt_behind;
use following::Following;
use halts::Halts;
use load::Speedometer;
pub use long_seek::Seek;
use moves::Move;
use pace::FixedClock;
pub use pace::Pace;
pub use printout::Printout;
pub use program::LOOKAHEAD;
use program::ProgramWait;
pub use reader::{Bookmark, CoverPhase, Reader};
use reading::Reading;
use script_end::AtScriptEnd;
pub use search::{InVain, SearchEnd};
pub use story::{Autoplay, OpenStep, StoryCommand, is_story};
use transport::Transport;
use version::Version;

/// The maximum number of events in one frame of a search, or for one step. It keeps the page responsive in a huge
/// scenario.
pub const MAX_EVENTS_PER_FRAME: usize = 4_000;

/// The number of events between two checks of the clock. A run with too many events for a frame plays slower, and its
/// picture still moves smoothly.
const EVENTS_PER_CLOCK_CHECK: usize = 50;

/// The maximum number of events in one frame of a seek.
pub const MAX_EVENTS_PER_SEEK: usize = 8_000;

/// A run with its playback state.
pub struct Playback {
    timeline: GuardedTimeline,
    version: Version,
    /// The summary of the records that the views draw. After a rewind, it includes the future.
    pub history: History,
    /// The versions before and after the present one.
    pub undo: UndoHistory,

    drive: Drive,
    transport: Transport,
    /// The chosen speed; `None` for the automatic pace.
    pub pace: Option<Pace>,
    fixed_clock: FixedClock,
    auto_pace: AutoPace,
    speedometer: Speedometer,
    /// The simulated time for which the last frame under a heavy load had no CPU time left.
    shortfall: Time,
    /// The caption for which the automatic pace leaves reading time.
    reading: Option<Reading>,
    unfinished: Option<Move>,
    program: ProgramWait,
    following: Option<Following>,

    halts: Halts,
    at_script_end: AtScriptEnd,

    /// True in an inline embed, whose viewer skips the introduction and the questions.
    pub is_inline: bool,
}

impl Default for Playback {
    /// The run of a first visit.
    fn default() -> Playback {
        Playback::new(super::scenarios::first())
    }
}

impl Playback {
    /// Creates the playback of a scenario, paused at its start.
    pub fn new(scenario: impl Into<Arc<Scenario>>) -> Playback {
        Playback::open(OpenRun::new(scenario))
    }

    /// Creates the playback of a run, paused at its start.
    pub fn open(run: OpenRun) -> Playback {
        let pace = Pace::of_scenario(&run.scenario);
        let timeline = GuardedTimeline::open(run);
        let mut playback = Playback {
            version: Version::new(timeline.scenario()),
            timeline,
            history: History::default(),
            undo: UndoHistory::default(),
            drive: Drive::FREE,
            transport: Transport::default(),
            pace,
            fixed_clock: FixedClock::default(),
            auto_pace: AutoPace::default(),
            speedometer: Speedometer::default(),
            shortfall: Time::ZERO,
            at_script_end: AtScriptEnd::PlaysOn,
            reading: None,
            unfinished: None,
            program: ProgramWait::default(),
            following: None,
            halts: Halts::default(),
            is_inline: false,
        };

        playback.show_start();
        playback
    }

    /// Returns the current world.
    pub fn world(&self) -> &World {
        match self.reader() {
            // The timeline follows the viewer only from event to event.
            Some(reader) => reader.walk().world(),
            None => self.timeline.world(),
        }
    }

    /// Returns the timeline, with which a feature can look at other moments.
    pub fn timeline(&self) -> &Timeline {
        &self.timeline
    }

    /// Returns the current run with the remaining steps of its scenario.
    pub fn run(&self) -> &Run {
        self.timeline.run()
    }

    /// Returns the author's names and display options.
    pub fn labels(&self) -> &Labels {
        &self.scenario().labels
    }

    /// Returns the scenario.
    pub fn scenario(&self) -> &Arc<Scenario> {
        self.timeline.scenario()
    }

    /// Returns the scenario as the user's own links have it, in the history and in saved work. A story of the library
    /// lacks its line `supplied` there while that hides nothing.
    pub fn linked_scenario(&self) -> Arc<Scenario> {
        self.version.linked()
    }

    /// Returns the scenario as other people get it in a link, an embed or an export: without a sample solution.
    pub fn shared_scenario(&self) -> Arc<Scenario> {
        let run = self.linked_scenario();
        if run.has_sample_solution() { Arc::new(run.for_students()) } else { run }
    }

    /// Returns the name of this branch.
    pub fn name(&self) -> &str {
        self.timeline.name()
    }

    /// Returns the other branches, oldest first. An action in the past starts a new branch, and the old one is kept.
    pub fn branches(&self) -> &[Branch] {
        self.timeline.branches()
    }

    /// Returns a number that no other run has. It changes with the scenario, so with each action of the user. The
    /// number of an event, a record or a message identifies something only together with this version.
    pub fn version(&self) -> u64 {
        self.version.number()
    }

    /// Returns the current time.
    pub fn now(&self) -> Time {
        self.world().now()
    }

    /// Returns the latest time that was shown.
    pub fn end(&self) -> Time {
        self.timeline.end().max(self.now())
    }

    /// Returns the number of records up to the present moment.
    pub fn record_count(&self) -> usize {
        self.timeline.place()
    }

    /// Returns the stored records up to the current moment.
    pub fn records(&self) -> &[Record] {
        self.timeline.records()
    }

    /// Like [`Self::records`], without the hidden set-up of a drawn story.
    pub fn shown_records(&self) -> &[Record] {
        without_setup(self.scenario(), self.records())
    }

    /// Returns all stored records, including later ones.
    pub fn all_records(&self) -> &[Record] {
        self.timeline.all_records()
    }

    /// Returns the number of records before [`Self::records`], which a long run no longer stores.
    pub fn first_record(&self) -> usize {
        self.timeline.first_record()
    }

    /// Updates the history and the version. Call it after each move of the timeline.
    fn sync_history(&mut self) {
        if let Some(previous) = self.version.update(self.timeline.scenario())
            && !previous.eq_without_labels(self.scenario())
        {
            self.cancel_glide();
            self.forget_wait();
        }

        if let Some(divergence) = self.timeline.take_divergence() {
            self.history.cut(divergence.records, divergence.time);
        }
        self.history.first_shown_event = first_shown_event(self.scenario());
        self.history.read(self.timeline.first_record(), self.timeline.all_records());
    }
}

#[cfg(test)]
mod tests;
