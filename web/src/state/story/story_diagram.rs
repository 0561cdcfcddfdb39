//! The diagram that takes the place of a story's picture: an embed names it, and in the viewer the reader chooses it.

use std::cell::RefCell;

use raft_sim_engine::share_link::route::Diagram;

use super::diagram_link::{named_in_link, opened_by_link};
use crate::signal::*;
use crate::state::page::Page;
use crate::state::place::activity::Layout;
use crate::state::workspace::DiagramKind;

#[derive(Default)]
struct StoryDiagram {
    /// The diagram; `None` for the cluster.
    chosen: RwSignal<Option<DiagramKind>>,
    /// The title of the story for which it was chosen.
    title: RefCell<Option<String>>,
}

impl Page {
    /// Returns the diagram that is in the place of the picture, and subscribes to it.
    pub(crate) fn story_diagram(self) -> Option<DiagramKind> {
        let layout = self.layout.get_untracked();
        if self.is_embed {
            // A chapter, a level and the whiteboard need the picture for their own controls.
            return if matches!(layout, Layout::Viewer | Layout::Tools) { self.embed_options.diagram } else { None };
        }

        let tells_story = matches!(layout, Layout::Viewer | Layout::Present) && self.bookmark.with(Option::is_some);
        if tells_story { self.state::<StoryDiagram>().chosen.get() } else { None }
    }

    /// Shows a diagram in the viewer, or the cluster.
    pub(crate) fn choose_story_diagram(self, kind: Option<DiagramKind>) {
        self.set_selection(None);
        self.state::<StoryDiagram>().chosen.set(kind);
    }

    /// Returns the diagram for a link to the viewer, and does not subscribe to it. That of an embed is in its options.
    pub(crate) fn diagram_for_link(self) -> Option<Diagram> {
        if self.is_embed || !self.is_in_viewer() {
            return None;
        }
        named_in_link(&self.scenario(), self.state::<StoryDiagram>().chosen.get_untracked())
    }

    /// Chooses the diagram that the link to the open story names, or else the story's own.
    pub(crate) fn show_linked_diagram(self, linked: Option<Diagram>) {
        let StoryDiagram { chosen, title } = self.state();
        let scenario = self.scenario();
        title.replace(Some(scenario.title.clone()));
        chosen.set(opened_by_link(&scenario, linked));
    }

    /// Chooses the open story's own diagram, unless the reader returns to this story.
    pub(super) fn reset_story_diagram(self) {
        let is_same_story = self.state::<StoryDiagram>().title.borrow().as_ref() == Some(&self.scenario().title);
        if !is_same_story {
            self.show_linked_diagram(None);
        }
    }
}
