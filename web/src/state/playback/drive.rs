//! The *drive* of a run is what moves it forward: the clock, the user by hand, a lesson, a level of the game, or the
//! viewer. It also decides whether the chosen speed applies.

use super::lesson::NextStop;
use super::level::ShownLevel;
use super::story::ViewerState;
use super::{Pace, Playback};
use crate::state::place::activity::Layout;

/// The way in which a run moves, which follows from the activity around it.
#[derive(Clone, Debug)]
pub(super) enum Drive {
    /// Time runs until the user or the scenario pauses it.
    Clock {
        /// False in a layout that has no control for the speed, and therefore plays at the automatic pace.
        obeys_speed: bool,
        /// True if the layout shows the caption, so that the automatic pace leaves time to read it.
        has_caption: bool,
    },
    /// On the whiteboard, time never runs.
    ByHand,
    /// A lesson moves to its next stop. Only an embedding page or a key can choose its speed.
    Lesson { stop: NextStop, obeys_speed: bool },
    /// A level is paused at the end of the player's moves.
    Level(ShownLevel),
    /// The viewer moves from stop to stop.
    Viewer(Box<ViewerState>),
}

impl Drive {
    /// The drive of a run with all tools.
    pub(super) const FREE: Drive = Drive::Clock { obeys_speed: true, has_caption: true };
}

impl Playback {
    /// Returns the speed at which the run plays; `None` for the automatic pace.
    pub fn fixed_pace(&self) -> Option<Pace> {
        if self.obeys_speed() { self.pace } else { None }
    }

    pub(super) fn obeys_speed(&self) -> bool {
        matches!(self.drive, Drive::Clock { obeys_speed: true, .. } | Drive::Lesson { obeys_speed: true, .. })
    }

    /// Sets the speed, even in a layout that has no control for it.
    pub fn set_pace(&mut self, pace: Option<Pace>) {
        self.pace = pace;
        if let Drive::Clock { obeys_speed, .. } | Drive::Lesson { obeys_speed, .. } = &mut self.drive {
            *obeys_speed = true;
        }
    }

    /// Chooses the drive for a layout of the page. A lesson, a level and the viewer keep theirs.
    pub fn adapt_to(&mut self, layout: Layout, has_caption: bool) {
        match &mut self.drive {
            Drive::Lesson { obeys_speed, .. } => *obeys_speed = false,
            Drive::Level(_) | Drive::Viewer(_) => {}
            Drive::Clock { .. } | Drive::ByHand if layout == Layout::Whiteboard => {
                self.drive = Drive::ByHand;
                self.stand_still();
            }
            Drive::Clock { .. } | Drive::ByHand => {
                let obeys_speed = matches!(layout, Layout::Tools | Layout::Present);
                self.drive = Drive::Clock { obeys_speed, has_caption };
            }
        }
    }
}
