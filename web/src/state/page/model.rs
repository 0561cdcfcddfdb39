//! The part of the state that is not in signals: the run, and the data that one frame leaves for the next.

use std::sync::Arc;

use raft_core::{ServerId, Time};
use raft_sim_engine::share_link::View;
use raft_sim_picture::motion::Motion;
use raft_sim_scenario::Scenario;

use crate::drawing::emphasis::Emphasis;
use crate::drawing::{Painter, Screen};
use crate::state::place::navigation::Origin;
use crate::state::playback::Playback;
use crate::state::run::time::Rush;
use crate::state::run::turns::RenderTurns;

/// The part of the state that no component listens to.
#[derive(Default)]
pub struct Model {
    /// The run.
    pub playback: Playback,
    /// The number of calls of `Page::show_new_run`, by which a feature notices another run.
    pub(crate) opened_runs: u64,
    /// The number of times that Undo, Redo or a branch has brought another version of a run.
    pub(crate) returns: u64,
    /// The number of moves and edits, by which a feature tells an action from the passing of time.
    pub(crate) changes: u64,
    /// The URL that opened the run, set by `app/url/run.rs`. It describes the run only while both have the same
    /// scenario.
    pub(crate) origin: Option<Origin>,
    /// The moment that this URL has opened, always with its time. Unlike `origin`, it outlasts the user's actions.
    pub(crate) opening_view: View,
    /// The run before any edit, with which `Page::is_edited` compares.
    pub(crate) unedited: Option<Arc<Scenario>>,

    /// The picture of the cluster.
    pub(crate) cluster_screen: Screen,
    /// The positions from which the messages of that picture move, and to which they head.
    pub(crate) motion: Motion,
    /// True if the pictures must be drawn again although the run has not changed. `Page::redraw_soon` sets it, and the
    /// next drawing clears it.
    pub(crate) is_stale: bool,
    /// The network link under the pointer.
    pub(crate) pointed_link: Option<(ServerId, ServerId)>,
    /// The message on which the pointer is down. Time waits, so that it is still there for the click.
    pub(crate) pressed_message: Option<u64>,
    /// Writes the moving parts directly to their elements.
    pub(crate) painter: Painter,
    /// The places where the fact under the pointer appears.
    pub(crate) emphasis: Emphasis,
    /// True if a highlight has marked the pictures.
    pub(crate) has_highlight_marks: bool,

    /// The part of the page that the next frame draws, if a busy run leaves no time for all of them.
    pub(crate) render_turns: RenderTurns,
    /// The real time of the frames that `state/run/time.rs` has skipped because of reduced motion or too many events. It
    /// has yet to be simulated, except under a heavy load, which skips only the drawing.
    pub(crate) pending_micros: u64,
    /// The phase of very fast play, which simulates in one frame and draws in the next.
    pub(crate) rush: Rush,
    /// The browser's `prefers-reduced-motion`.
    pub(crate) reduced_motion: bool,

    /// The earliest real time of the next throttled update of `page.moment`, in microseconds.
    pub(crate) moment_due_micros: u64,
    /// The same for the description of the space-time diagram.
    pub(crate) diagram_due_micros: u64,
    /// The same for the logs.
    pub(crate) logs_due_micros: u64,

    /// The time up to which the author of this run's link has compared it with another; zero if the link names none.
    pub(crate) linked_end: Time,
    /// True while a default run, a trial or a template is as `app/url/run.rs` opened it. Its URL then has no moment.
    /// Each move and each edit clears it.
    pub(crate) is_untouched: bool,
    /// True while an embed is not visible. It is then paused.
    pub(crate) is_away: bool,
    /// True if `raftlab play` serves the page. Its program plays every run that has no texts about the built-in Raft.
    pub(crate) has_served_program: bool,
}

impl Model {
    /// Records that the user has moved or edited the run.
    pub(crate) fn note_change(&mut self) {
        self.is_untouched = false;
        self.changes += 1;
    }
}
