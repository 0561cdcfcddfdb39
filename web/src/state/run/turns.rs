//! Spreads the drawing of a busy run over three frames, in which the parts of the page take turns.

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
