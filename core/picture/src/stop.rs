//! The picture of a story's stop, wherever it appears. All intended differences between those places are in this file.

use alloc::string::String;
use alloc::vec::Vec;

use raft_sim_scenario::labels::Labels;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Scenario};

use crate::extent::Extent;
use crate::mechanisms::{Mechanism, MechanismSet};
use crate::mentions::Mention;
use crate::moment::{Moment, RaftPart, ShownParts};
use crate::subjects::is_told_without_logs;
use crate::view::{Arrangement, View};

/// A place that shows a story.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Surface {
    /// The page, with a story of the library or of a share link.
    Viewer,
    /// An embed, and what stands for it: its preview, its printed sheet, and a card of the library.
    Embed,
    /// A slide.
    Slide,
}

impl Surface {
    /// Chooses between the ring and the rows. Only a story of the library can lose its logs because of its captions,
    /// since that rule knows only English words.
    pub fn arrangement(self, story: &Scenario, is_of_library: bool) -> Arrangement {
        const NEED_ROWS: [Mechanism; 6] = [
            Mechanism::Durability,
            Mechanism::Snapshots,
            Mechanism::NextIndex,
            Mechanism::CommitIndex,
            Mechanism::Sessions,
            Mechanism::Windows,
        ];

        let parts = ShownParts::of(&story.labels);
        let has_logs = match self {
            _ if !parts.has(RaftPart::Logs) && !parts.has(RaftPart::Disks) => false,
            _ if story.is_drawn() || ["logs", "disks"].iter().any(|word| story.labels.shows(word)) => true,
            _ if NEED_ROWS.iter().any(|mechanism| MechanismSet::named(&story.labels).has(*mechanism)) => true,
            _ if is_of_library && is_told_without_logs(story) => false,
            // An embed is too small to spend its width on no-ops.
            Surface::Embed => is_about_logs(story),
            Surface::Viewer | Surface::Slide => true,
        };
        if has_logs { Arrangement::Rows } else { Arrangement::Ring }
    }
}

/// The choices that a story makes for the picture of one position.
#[derive(Clone, Debug)]
pub struct StopPicture<'a> {
    /// The result of [`Surface::arrangement`], or the author's choice.
    pub arrangement: Arrangement,
    /// The names of the servers, and the first column.
    pub labels: &'a Labels,
    /// True for a story that was drawn on the whiteboard. It becomes [`View::is_whiteboard`].
    pub is_drawn: bool,
    /// True while the picture must not give an answer away.
    pub has_open_question: bool,
    /// The things that the stop is about.
    pub mentions: Vec<Mention>,
    /// The entries that its texts name.
    pub named: Vec<Mention>,
    /// The room that the story needs.
    pub extent: Extent,
    /// The index that its logs reach.
    pub final_index: u64,
    /// Returns a text in the reader's language.
    pub translate: fn(Text) -> String,
}

impl StopPicture<'_> {
    /// Returns the view of the stop's moment, for a picture of this size.
    pub fn view(&self, moment: &Moment<'_>, surface: Surface, (width, height): (f64, f64)) -> View<'_> {
        let view = View {
            labels: self.labels,
            is_whiteboard: self.is_drawn,
            // A drawn story leaves the conclusions to its captions, unless an entry is lost.
            has_facts: !self.has_open_question && (!self.is_drawn || moment.has_lost_entry()),
            mentions: &self.mentions,
            named: &self.named,
            extent: self.extent,
            final_index: self.final_index,
            translate: self.translate,
            ..View::new(width, height, self.arrangement)
        };

        match surface {
            Surface::Viewer | Surface::Embed => View { has_wide_lane: true, ..view },
            Surface::Slide => View { is_slide: true, has_progress: self.is_drawn && !moment.has_chosen_parts, ..view },
        }
    }
}

/// Returns true if a scenario starts with entries, or has a step that adds or removes some.
fn is_about_logs(scenario: &Scenario) -> bool {
    let changes_logs = |action: &Action| {
        matches!(
            action,
            Action::Request { .. } | Action::Reconfigure { .. } | Action::Snapshot(_) | Action::Lose { .. }
        )
    };

    // Only rows have disks and snapshots.
    let mechanisms = MechanismSet::of_text(scenario);
    mechanisms.has(Mechanism::Durability)
        || mechanisms.has(Mechanism::Snapshots)
        || scenario.starts.iter().any(|start| !start.log.is_empty())
        || scenario.actions().any(changes_logs)
}
