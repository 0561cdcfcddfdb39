//! Spreads the drawing of a busy run over three frames, in which the parts of the page take turns.

use crate::state::page::Model;

/// The part of the page that a frame draws besides the messages. With many events per frame, the parts take turns: no
/// eye sees the difference between two frames, and each frame has a third of the work.
#[derive(Clone, Copy, PartialEq, Eq, Default)]
pub enum RenderPart {
    /// All of them.
    #[default]
    All,
    /// The whole picture of the cluster, without the diagram.
    Picture,
    /// The logs.
    Logs,
    /// The space-time diagram and the scrub bar, which share their axis.
    Diagram,
    /// Roles, timers and texts.
    Rest,
}

impl RenderPart {
    /// Returns true if this frame draws the part.
    pub fn includes(self, part: RenderPart) -> bool {
        match self {
            RenderPart::All => true,
            RenderPart::Picture => part != RenderPart::Diagram,
            _ => self == part,
        }
    }
}

/// The order in which frames draw the parts.
#[derive(Default)]
pub struct RenderTurns {
    last: RenderPart,
    /// The number of events before the last frame.
    events: u64,
}

/// The number of events since the previous frame above which the parts take turns.
const BUSY_EVENTS: u64 = 40;

impl RenderTurns {
    /// Returns the part that the next frame draws. `events` is the run's total so far. The parts of a crowded picture
    /// take turns however few events are new.
    pub fn next(&mut self, is_crowded: bool, events: u64) -> RenderPart {
        let is_busy = is_crowded || events > self.events + BUSY_EVENTS;
        self.events = events;

        self.last = match self.last {
            _ if !is_busy => RenderPart::All,
            RenderPart::Logs => RenderPart::Diagram,
            RenderPart::Diagram => RenderPart::Rest,
            RenderPart::Rest | RenderPart::All | RenderPart::Picture => RenderPart::Logs,
        };
        self.last
    }
}

/// The number of messages above which the parts of the page take turns.
const MAX_UNCROWDED_MESSAGES: usize = 120;

/// The real time between two updates of a text while the run plays.
const TEXT_INTERVAL_MICROS: u64 = 100_000;

/// The work of one frame.
#[derive(Clone, Copy)]
pub struct RenderPlan {
    /// The part whose turn it is.
    pub part: RenderPart,
    /// The real time of the frame, as opposed to the simulated time.
    pub real_micros: u64,
    /// True if the frame recomputes what is too costly for every frame, such as the elements to mark.
    pub recomputes: bool,
    /// True if the frame updates the descriptions of the diagram and the scrub bar for screen readers.
    pub updates_descriptions: bool,
    /// True if no part waits for its turn or its interval.
    pub is_forced: bool,
    /// True if a server has another role, term or condition than in the previous picture.
    pub have_servers_changed: bool,
}

impl RenderPlan {
    /// Takes the next turn, and restarts the intervals that are due. A stale picture needs all parts.
    pub fn next(model: &mut Model, real_micros: u64, is_forced: bool, is_stale: bool) -> RenderPlan {
        let events = model.playback.world().events();
        let is_crowded = model.cluster_screen.picture.messages.len() > MAX_UNCROWDED_MESSAGES;
        let draws_all = is_forced || is_stale;
        let part = if draws_all { RenderPart::All } else { model.render_turns.next(is_crowded, events) };

        let recomputes =
            part.includes(RenderPart::Rest) && take_if_due(&mut model.moment_due_micros, draws_all, real_micros);
        let updates_descriptions =
            part.includes(RenderPart::Diagram) && take_if_due(&mut model.diagram_due_micros, is_forced, real_micros);
        RenderPlan { part, real_micros, recomputes, updates_descriptions, is_forced, have_servers_changed: false }
    }

    /// Returns the plan for a paused run in which only the picture has something new.
    pub fn picture_only(real_micros: u64, is_stale: bool) -> RenderPlan {
        RenderPlan {
            part: RenderPart::Picture,
            real_micros,
            recomputes: is_stale,
            updates_descriptions: false,
            is_forced: false,
            have_servers_changed: false,
        }
    }

    /// Returns true if this frame draws the part.
    pub fn draws(self, part: RenderPart) -> bool {
        self.part.includes(part)
    }
}

/// Returns true if an update is forced or its time has come, and then schedules the next one.
pub fn take_if_due(due_micros: &mut u64, is_forced: bool, real_micros: u64) -> bool {
    let is_due = is_forced || real_micros >= *due_micros;
    if is_due {
        *due_micros = real_micros + TEXT_INTERVAL_MICROS;
    }
    is_due
}
