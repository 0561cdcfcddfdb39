//! The part of the state that is not in signals: the run, and the data that one frame leaves for the next.

use raft_core::{ServerId, Time};
use raft_sim_scenario::labels::Labelled;

use crate::drawing::emphasis::Emphasis;
use crate::drawing::painter::Painter;
use crate::drawing::screen::Screen;
use crate::state::navigation::Origin;
use crate::state::playback::Playback;
use crate::state::time::Rush;
use crate::state::turns::RenderTurns;

/// The state that determines the lines of the event list: the version of the run, the present line, the number of known
/// lines, and for all events the start and the length of the stored records.
pub(crate) type EventListBasis = (u64, usize, usize, Option<(usize, usize)>);

/// The part of the state that no component listens to.
#[derive(Default)]
pub struct Model {
    /// The run.
    pub playback: Playback,
    /// The link that opened the run.
    pub(crate) origin: Option<Origin>,
    /// The run as the user found it in this place; `None` if it counts as edited anyway.
    pub(crate) unedited: Option<Labelled>,
    /// The picture of the cluster.
    pub(crate) cluster_screen: Screen,
    /// The picture of the logs, beside a ring.
    pub(crate) log_screen: Screen,
    /// The replies in flight that had news when they were first drawn, see `cluster_view/paint.rs`.
    pub(crate) replies_with_news: Vec<u64>,
    /// True if the pictures must be drawn again although the run has not changed.
    pub(crate) is_stale: bool,
    /// The link under the pointer.
    pub(crate) pointed_link: Option<(ServerId, ServerId)>,
    pub(crate) painter: Painter,
    /// The places where the fact under the pointer appears.
    pub(crate) emphasis: Emphasis,
    /// True if a highlight has marked the pictures.
    pub(crate) has_highlight_marks: bool,
    pub(crate) render_turns: RenderTurns,
    pub(crate) event_list_shown: Option<EventListBasis>,
    pub(crate) event_list_due: u64,
    pub(crate) event_list_brief: bool,
    pub(crate) event_list_pages: usize,
    /// The real time for which the run still has to advance. It collects frames that were skipped because of reduced
    /// motion or too many events.
    pub(crate) pending_micros: u64,
    pub(crate) rush: Rush,
    pub(crate) reduced_motion: bool,
    pub(crate) moment_due: u64,
    pub(crate) diagram_due: u64,
    pub(crate) logs_due: u64,
    /// A jump that takes more than one frame.
    pub(crate) seek_target: Option<Time>,
    /// The time of the next jump.
    pub(crate) next_seek: Option<Time>,
    /// True for the first scenario before any action of the reader.
    pub(crate) is_untouched: bool,
    /// True while an embed is not visible. It is then paused.
    pub(crate) is_away: bool,
    pub(crate) announced: usize,
    pub(crate) announce_due: u64,
}
