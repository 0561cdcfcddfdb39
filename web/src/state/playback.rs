//! The playback of a run: the current moment, the speed, and the pauses for the reader.

// Moving through time.
mod drive;
mod frame;
mod pace;
mod auto_pace;
mod reading;
mod seeking;
mod changes;

// Waiting for the user.
mod halts;
mod answers;
mod script_end;

// Changing the run.
mod editing;
mod branches;
mod texts;
mod captions;

// The drives other than the clock. The last four modules are the viewer's.
mod by_hand;
mod lesson;
mod level;
mod story;
mod reader;
mod outline;
mod schedule;

use std::collections::VecDeque;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use raft_core::Time;
use raft_sim_engine::timeline::Timeline;
use raft_sim_engine::timeline::go_to::Search;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::Record;
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::labels::{Labelled, Labels};

use super::quiz::{Asked, Halt};
use crate::drawing::history::History;

use auto_pace::AutoPace;
pub use branches::shared_steps;
use drive::Drive;
pub use pace::Pace;
pub use reader::{Bookmark, Reader};
use reading::Reading;
use script_end::AtScriptEnd;
pub use story::{Autoplay, OpenStep, StoryCommand, is_story};

/// The maximum number of events in one frame of a search, or for one step. It keeps the page responsive in a huge
/// scenario.
pub const MAX_EVENTS_PER_FRAME: usize = 4_000;

/// The number of events between two looks at the clock. A run with too many events for a frame plays slower, and its
/// picture still moves smoothly.
const EVENTS_PER_CLOCK_CHECK: usize = 50;

/// The maximum number of events in one frame of a jump.
pub const MAX_EVENTS_PER_SEEK: usize = 8_000;

/// The latest version that a run has got.
static LAST_VERSION: AtomicU64 = AtomicU64::new(0);

/// A run with its playback state.
pub struct Playback {
    timeline: Timeline,
    /// The history of the run, the future after the present moment included.
    pub history: History,
    /// The names and the look, which all branches share.
    pub(super) labels: Arc<Labels>,
    drive: Drive,
    /// True while time runs.
    pub playing: bool,
    /// The chosen speed; `None` for the automatic pace.
    pub pace: Option<Pace>,
    /// The remainder of the last frame in fractions of a microsecond.
    carry: u64,
    auto_pace: AutoPace,
    at_script_end: AtScriptEnd,
    reading: Option<Reading>,
    /// The reason why the run waits for the reader.
    waits: Option<Halt>,
    /// The question whose answer the run determines.
    answered: Option<Asked>,
    /// The other texts and questions of the same event.
    next: VecDeque<Halt>,
    /// The running search.
    search: Option<Search>,
    /// The version of the run, and the scenario that it stands for.
    version: (u64, Option<Arc<Scenario>>),
    /// True if the reader's program runs behind the page, and answers when the run needs it.
    pub has_live_program: bool,
    /// True if the run was opened from a file with the answers of a program.
    pub is_recording: bool,
}

impl Default for Playback {
    /// The run of a first visit.
    fn default() -> Playback {
        Playback::plain(super::scenarios::first())
    }
}

impl Playback {
    /// Creates the playback of a scenario that has no labels.
    pub fn plain(scenario: Scenario) -> Playback {
        Playback::new(Labelled::plain(scenario))
    }

    /// Creates the playback of a run, paused at its start.
    pub fn new(Labelled { scenario, labels, .. }: Labelled) -> Playback {
        let mut playback = Playback {
            pace: Pace::of_scenario(&scenario),
            timeline: Timeline::new(Arc::unwrap_or_clone(scenario)),
            history: History::default(),
            labels,
            drive: Drive::FREE,
            playing: false,
            carry: 0,
            auto_pace: AutoPace::default(),
            at_script_end: AtScriptEnd::PlaysOn,
            reading: None,
            waits: None,
            answered: None,
            next: VecDeque::new(),
            search: None,
            version: (0, None),
            has_live_program: false,
            is_recording: false,
        };
        playback.sync_history();
        // The scenario can start with a text or a question.
        playback.halt_if_due(0);
        playback
    }

    /// Returns the current world.
    pub fn world(&self) -> &World {
        self.reader().map_or(self.timeline.run().world(), |reader| reader.walk().world())
    }

    /// Returns the current run with the remaining steps of its scenario.
    pub fn run(&self) -> &Run {
        self.timeline.run()
    }

    /// Returns the scenario with its names and its look, which a share link contains.
    pub fn labelled(&self) -> Labelled {
        Labelled::new(self.scenario().clone(), self.labels.clone())
    }

    /// Returns the names and the look.
    pub fn labels(&self) -> &Labels {
        &self.labels
    }

    /// Returns the scenario.
    pub fn scenario(&self) -> &Arc<Scenario> {
        self.timeline.scenario()
    }

    /// Returns a number that no other run has. It changes with the scenario, so with each action of the reader. The
    /// number of an event, a record or a message identifies something only together with this version.
    pub fn version(&self) -> u64 {
        self.version.0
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

    /// Returns all stored records, including later ones.
    pub fn all_records(&self) -> &[Record] {
        self.timeline.all_records()
    }

    /// Returns the number of records before [`Self::records`].
    pub fn first_record(&self) -> usize {
        self.timeline.first_record()
    }

    /// Returns the world after this many events. The present moment stays.
    pub fn world_at(&self, event: u64) -> World {
        let mut timeline = self.timeline.clone();
        timeline.seek_event(event);
        timeline.run().world().clone()
    }

    /// Returns the run at a time, unless its replay needs more than `budget` events. The present moment stays.
    pub fn run_at(&self, time: Time, budget: usize) -> Option<Run> {
        self.timeline.glance(time, budget)
    }

    /// Starts to play.
    pub fn play(&mut self) {
        if self.reader().is_some() {
            return self.autoplay(Autoplay::Notes);
        }
        self.count_note_as_read();
        self.decline_choice();
        self.waits = self.next.pop_front();
        self.playing = self.waits.is_none() && !self.is_by_hand();
        self.carry = 0;
    }

    /// Pauses. A lesson does that only at a stop.
    pub fn pause(&mut self) {
        self.skip_to_stop();
        self.autoplay(Autoplay::Off);
        self.playing = false;
    }

    /// Returns true if the run waits for the reader's program.
    pub fn needs_program(&self) -> bool {
        self.has_live_program && self.world().question().is_some()
    }

    /// Reads the new records, and gives a changed run a new version.
    fn sync_history(&mut self) {
        let scenario = self.timeline.scenario();
        if !self.version.1.as_ref().is_some_and(|known| Arc::ptr_eq(known, scenario)) {
            // No move on the whiteboard may change the look of a story.
            if let (Drive::ByHand, Some(before)) = (&self.drive, self.version.1.take()) {
                self.labels = Labelled::new(before, self.labels.clone()).with_scenario(scenario.clone()).labels;
            }
            self.version = (LAST_VERSION.fetch_add(1, Ordering::Relaxed) + 1, Some(scenario.clone()));
        }
        self.history.read(self.timeline.first_record(), self.timeline.all_records());
    }
}

#[cfg(test)]
mod tests;
