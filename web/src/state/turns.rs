//! The distribution of drawing work over several frames.

/// The part of the page that a frame draws besides the messages. With many events per frame, the parts take turns: no
/// eye sees the difference between two frames, and each frame has a third of the work.
#[derive(Clone, Copy, PartialEq, Eq, Default)]
pub enum Turn {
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

impl Turn {
    /// Returns true if this frame draws the part.
    pub fn of(self, part: Turn) -> bool {
        self == Turn::All || self == part || (self == Turn::Picture && part != Turn::Diagram)
    }
}

/// The order in which frames draw the parts.
#[derive(Default)]
pub struct Turns {
    last: Turn,
    /// The number of events before the last frame.
    events: u64,
}

/// The number of events since the previous frame above which the parts take turns.
const MUCH: u64 = 40;

impl Turns {
    /// Returns the part that the next frame draws.
    pub fn next(&mut self, crowd: bool, events: u64) -> Turn {
        let much = crowd || events > self.events + MUCH;
        self.events = events;
        self.last = match self.last {
            _ if !much => Turn::All,
            Turn::Logs => Turn::Diagram,
            Turn::Diagram => Turn::Rest,
            _ => Turn::Logs,
        };
        self.last
    }
}
