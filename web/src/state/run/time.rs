//! The work of each animation frame, which connects the [`Playback`] to the page.
//!
//! A frame does one of three things: it continues a long seek or search, animates the story in the viewer, or lets
//! simulated time pass. Playing has a budget of CPU time, so a busy run slows down instead of dropping frames. Beside the
//! last two, a frame completes the history of a long run that has changed.
//!
//! In a *rush*, a frame has too many events to both simulate and draw them, so only every second frame draws.

use raft_core::Time;
use raft_sim_engine::share_link::View;
use raft_sim_engine::world::World;

use crate::host::scheduler;
use crate::state::page::tasks::Task;
use crate::state::page::{Model, Page};
use crate::state::playback::{MAX_EVENTS_PER_SEEK, Pace, Playback, SearchEnd, Seek};

/// The CPU time in microseconds for which a frame may simulate. It needs the rest for drawing.
const FRAME_BUDGET: u64 = 1_800;

/// The budget under a heavy load, which plays in real time and has a simpler picture.
const LOAD_FRAME_BUDGET: u64 = 6_000;

/// The budget of a frame under a heavy load that draws nothing.
const LOAD_RUSH_FRAME_BUDGET: u64 = 14_500;

/// The budget of a frame that draws nothing.
const RUSH_FRAME_BUDGET: u64 = 4_000;

/// The budget in the viewer, which draws only one picture, and simulates ahead of it.
const VIEWER_FRAME_BUDGET: u64 = 8_000;

/// The budget for the history, and the number of events between two checks of it.
const HISTORY_FRAME_BUDGET: u64 = 6_000;
const HISTORY_EVENTS_PER_CHECK: usize = 200;

/// The number of events in a frame above which fast play is a rush: messages arrive before an eye can follow them.
const RUSH_EVENTS: u64 = 160;

/// The real microseconds between two pictures with reduced motion.
const REDUCED_MOTION_INTERVAL: u64 = 500_000;

/// The number of ticks for such an interval, because one [`Playback::tick`] counts at most 100 ms.
const REDUCED_MOTION_TICKS: u64 = 5;

/// The state of a rush. Fast play alternates between `Undrawn` and `Drawn`. Under a heavy load, the drawing frame
/// simulates too, so the state alternates between `Undrawn` and `None`.
#[derive(Clone, Copy, PartialEq, Eq, Default)]
pub(crate) enum Rush {
    /// Each frame processes events and draws them.
    #[default]
    None,
    /// The previous frame simulated events, and this one draws them.
    Undrawn,
    /// The previous frame only drew, so this one simulates with [`RUSH_FRAME_BUDGET`].
    Drawn,
}

/// The work that is left for the page after a frame has changed the model.
#[derive(Default)]
struct FrameOutcome {
    needs_drawing: bool,
    /// True if a seek, a search, the viewer's animation or the work on the history has just ended.
    has_arrived: bool,
    /// The view of the link whose moment a seek has just reached.
    reached_link: Option<View>,
    /// The result of a search that has just ended.
    search_result: Option<SearchEnd>,
}

impl Model {
    /// Returns true if a seek or a search continues in the next frame.
    pub(crate) fn is_seeking(&self) -> bool {
        self.playback.is_seeking() || self.playback.is_searching()
    }

    /// Returns the present time and the latest known one, as they will be after an unfinished seek.
    pub(crate) fn moment_and_end(&self) -> (Time, Time) {
        let moment = self.playback.goal_or_now();
        (moment, self.playback.end().max(moment))
    }

    /// Returns true if the next frame shows another picture although the run may be the same.
    fn is_unsettled(&self) -> bool {
        self.is_stale || self.cluster_screen.is_sliding() || self.playback.is_preparing()
    }

    fn advance_frame(&mut self, real_micros: u64) -> FrameOutcome {
        if self.is_seeking() {
            return self.continue_seek();
        }

        let has_completed_history = self.extend_history();
        let outcome = self.play_frame(real_micros);
        FrameOutcome { has_arrived: outcome.has_arrived || has_completed_history, ..outcome }
    }

    /// Returns true if the history was incomplete, and is complete now.
    fn extend_history(&mut self) -> bool {
        if !self.playback.lacks_history() {
            return false;
        }

        let mut has_time = scheduler::time(HISTORY_FRAME_BUDGET);
        // The number of parts is limited, in case the browser's clock does not advance.
        for _ in 0..MAX_EVENTS_PER_SEEK / HISTORY_EVENTS_PER_CHECK {
            self.playback.extend_history(HISTORY_EVENTS_PER_CHECK);
            if !self.playback.lacks_history() || !has_time() {
                break;
            }
        }
        !self.playback.lacks_history()
    }

    fn play_frame(&mut self, real_micros: u64) -> FrameOutcome {
        // Time waits while the pointer is down on a message, so that it is still there for the click.
        if self.pressed_message.is_some() {
            return FrameOutcome::default();
        }
        if self.playback.reader().is_some() {
            return self.animate_story(real_micros);
        }

        let has_moved = self.advance_time(real_micros);
        FrameOutcome { needs_drawing: has_moved || self.is_unsettled(), ..FrameOutcome::default() }
    }

    /// Continues a seek or a search.
    fn continue_seek(&mut self) -> FrameOutcome {
        let link = if let Some(Seek::Link(view)) = self.playback.unfinished_seek() { Some(*view) } else { None };
        self.playback.continue_seek();
        let search_result = self.playback.continue_search();

        let has_arrived = !self.is_seeking();
        let reached_link = if has_arrived { link } else { None };
        FrameOutcome { needs_drawing: true, has_arrived, reached_link, search_result }
    }

    fn animate_story(&mut self, real_micros: u64) -> FrameOutcome {
        let has_moved = self.playback.tick_story(real_micros, &mut scheduler::time(VIEWER_FRAME_BUDGET));
        FrameOutcome {
            needs_drawing: has_moved || self.is_stale || self.cluster_screen.is_sliding(),
            has_arrived: has_moved && !self.playback.is_playing(),
            ..FrameOutcome::default()
        }
    }

    /// Lets time run for this many real microseconds. Returns true if there is something new to draw.
    fn advance_time(&mut self, real_micros: u64) -> bool {
        self.pending_micros += real_micros;

        // With reduced motion, the picture changes in larger steps with pauses between them.
        let skips_picture = self.reduced_motion && self.pending_micros < REDUCED_MOTION_INTERVAL;
        if self.playback.world().is_under_heavy_load() {
            return self.advance_under_load(real_micros, skips_picture);
        }
        if skips_picture {
            return false;
        }

        if self.rush == Rush::Undrawn {
            self.rush = Rush::Drawn;
            return true;
        }
        self.simulate_pending_time()
    }

    /// Simulates the real time of this frame and of skipped ones, and starts or ends a rush. Returns true if this frame
    /// has something new to draw.
    fn simulate_pending_time(&mut self) -> bool {
        let real_micros = std::mem::take(&mut self.pending_micros);
        let mut has_time = scheduler::time(if self.rush == Rush::None { FRAME_BUDGET } else { RUSH_FRAME_BUDGET });
        let events_before = self.playback.world().events();

        let ticks = if self.reduced_motion { REDUCED_MOTION_TICKS } else { 1 };
        let mut has_moved = false;
        for _ in 0..ticks {
            has_moved |= self.playback.tick(real_micros / ticks, &mut has_time);
        }

        let plays_fast = self.playback.is_playing() && self.playback.fixed_pace().is_some_and(Pace::is_fast);
        let has_many_events = self.playback.world().events() > events_before + RUSH_EVENTS;
        let is_rush = plays_fast && !self.reduced_motion && (has_many_events || !has_time());
        self.rush = if is_rush { Rush::Undrawn } else { Rush::None };
        has_moved && !is_rush
    }

    /// Simulates in every frame, because one frame could not catch up with skipped ones. A machine that lags draws only
    /// every second frame. Returns true if there is something new to draw.
    fn advance_under_load(&mut self, real_micros: u64, skips_picture: bool) -> bool {
        let has_undrawn_events = self.rush == Rush::Undrawn;
        let only_simulates = skips_picture || (self.playback.lags() && !has_undrawn_events);
        let budget = if only_simulates { LOAD_RUSH_FRAME_BUDGET } else { LOAD_FRAME_BUDGET };
        let has_moved = self.playback.tick(real_micros, scheduler::time(budget));

        // A run that has just paused is drawn in any case, because no further frame may come.
        if only_simulates && self.playback.is_playing() {
            self.rush = Rush::Undrawn;
            return false;
        }

        self.rush = Rush::None;
        // Under load, this time is already simulated. It only times the next picture with reduced motion.
        self.pending_micros = 0;
        has_moved
    }
}

impl Page {
    /// Handles a frame. Returns true if another frame is needed, because something moves and is visible.
    pub fn frame(&self, real_micros: u64) -> bool {
        if self.is_embed && self.with(|model| model.is_away) {
            return false;
        }

        if self.continue_log_introduction(real_micros) {
            self.refresh_throttled();
            return true;
        }

        let outcome = self.try_update(|model| model.advance_frame(real_micros)).unwrap_or_default();
        if outcome.has_arrived {
            // This may be the last frame, so the texts cannot wait for their turn.
            self.refresh();
        } else if outcome.needs_drawing {
            self.refresh_throttled();
        }

        if let Some(view) = outcome.reached_link {
            self.compare_with_link(&view);
        }
        if let Some(search_result) = outcome.search_result {
            self.dispatch(Task::SearchEnded(search_result));
        }

        if self.read(Playback::needs_program) {
            self.dispatch(Task::AskProgram);
            // A program that is busy or has failed is asked again.
            return true;
        }
        self.with(|model| {
            model.playback.is_playing() || model.is_seeking() || model.playback.lacks_history() || model.is_unsettled()
        })
    }

    /// Shows a notice if the run, which has reached the moment of its link, lacks the state of the link's digest.
    pub(crate) fn compare_with_link(&self, view: &View) {
        // The digest is that of the built-in Raft.
        let is_comparable = !self.scenario().programs.are_needed();
        if is_comparable && view.digest.is_some_and(|expected| expected != self.world(World::digest)) {
            self.inform(
                "This run differs from the shared one.",
                "The link was made with an earlier version of the playground. In this version, the same steps lead to \
                 a different state.",
            );
        }
    }
}
