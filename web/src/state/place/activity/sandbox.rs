//! The sandbox, its modes, and the transitions between them. Plain data: `mode.rs` and `open_story.rs` apply them.
//!
//! A story is a scenario with captions, and a stop is one of its captioned moments. The user reads a story in the
//! viewer, and edits it on the whiteboard. An experiment works on a copy, so it drops the id of the saved story and
//! gets a link back to the original.

use raft_library::trials::Trial;
use raft_sim_engine::share_link::route::Route;
use raft_sim_scenario::text::Text;

use super::is_stop_of_story;

/// The way in which the user moves through the run of a sandbox.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Mode {
    /// Time runs, and messages arrive by themselves.
    Auto(Tools),
    /// The clock is stopped, and the user delivers each message by hand.
    Whiteboard {
        /// The form of Auto to which the switch leads.
        returns_to: Tools,
    },
    /// The user reads a story, from stop to stop.
    Viewer,
}

/// The visibility of the tools, such as the side panel and the buttons for faults.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tools {
    /// The full sandbox.
    Shown,
    /// An exercise or an answer appears with only its own controls.
    Hidden,
}

impl Default for Mode {
    fn default() -> Mode {
        Mode::Auto(Tools::Shown)
    }
}

/// The context of a run that the user can change. The run itself is in the `Playback`.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Sandbox {
    /// Auto, the whiteboard or the viewer.
    pub mode: Mode,
    /// The scenario of the library from which the run began.
    pub library_scenario: Option<&'static str>,
    /// The trial from which the run began.
    pub trial: Option<&'static Trial>,
    /// The answer that the run shows.
    pub answer: Option<ShownAnswer>,
    /// The rules that the user has typed for an exercise, one on each line.
    pub typed_rule: Option<String>,
    /// The id of the saved story that changes of the run overwrite.
    pub saved_story: Option<String>,
    /// The target of the back link: the lesson, level, story or moment that the user left to experiment.
    pub back: Option<Box<Route>>,
}

impl Sandbox {
    /// Returns the whiteboard for a saved story, or for an unsaved one. It has no back link, which would lead to an
    /// outdated draft after the first edit.
    pub fn editing(saved_story: Option<String>) -> Sandbox {
        Sandbox { saved_story, ..Sandbox::default() }.on_whiteboard()
    }

    /// Returns true in [`Mode::Whiteboard`].
    pub fn is_on_whiteboard(&self) -> bool {
        matches!(self.mode, Mode::Whiteboard { .. })
    }

    /// Returns true in [`Mode::Viewer`].
    pub fn is_in_viewer(&self) -> bool {
        self.mode == Mode::Viewer
    }

    /// Returns true for an experiment that began in the viewer. It asks "what if", so it does not keep the old ending.
    /// Once it is saved, it is a story of its own.
    pub fn is_what_if(&self) -> bool {
        self.saved_story.is_none() && self.back.as_deref().is_some_and(is_stop_of_story)
    }

    /// Switches to the whiteboard, and remembers whether Auto showed the tools.
    #[must_use]
    pub fn on_whiteboard(self) -> Sandbox {
        let returns_to = match self.mode {
            Mode::Auto(tools) | Mode::Whiteboard { returns_to: tools } => tools,
            Mode::Viewer => Tools::Shown,
        };
        Sandbox { mode: Mode::Whiteboard { returns_to }, ..self }
    }

    /// Switches from the whiteboard to Auto with the same run, which is still saved as the same story.
    #[must_use]
    pub fn off_whiteboard(self) -> Sandbox {
        match self.mode {
            Mode::Whiteboard { returns_to } => Sandbox { mode: Mode::Auto(returns_to), ..self },
            Mode::Auto(_) | Mode::Viewer => self,
        }
    }

    /// Switches from the whiteboard to Auto with a copy of the run. If the original is a story, `story` is its route,
    /// and replaces the back link.
    #[must_use]
    pub fn playing_copy(self, story: Option<Route>) -> Sandbox {
        let mut copy = self.off_whiteboard();
        let saved_story = copy.saved_story.take();
        if let Some(story) = story {
            copy.back = Some(Box::new(Route { saved_story, ..story }));
        }
        copy
    }

    /// Returns from a copy to the story of its back link: the inverse of [`Sandbox::playing_copy`].
    #[must_use]
    pub fn back_on_whiteboard(mut self) -> Sandbox {
        self.saved_story = self.back.take().and_then(|back| back.saved_story);
        self.on_whiteboard()
    }

    /// Switches to the viewer, which shows neither an answer nor a field for a rule.
    #[must_use]
    pub fn in_viewer(self) -> Sandbox {
        Sandbox { mode: Mode::Viewer, answer: None, typed_rule: None, ..self }
    }

    /// Leaves the viewer for an experiment, with a link back to a stop.
    #[must_use]
    pub fn experimenting(self, mode: Mode, stop: Route) -> Sandbox {
        Sandbox { mode, library_scenario: self.library_scenario, back: Some(Box::new(stop)), ..Sandbox::default() }
    }

    /// Switches to Auto with all tools, whose changes do not overwrite a saved story.
    #[must_use]
    pub fn with_tools(self) -> Sandbox {
        Sandbox { mode: Mode::Auto(Tools::Shown), saved_story: None, ..self }
    }

    /// Hides the tools of Auto. On the whiteboard, this takes effect after the switch to Auto.
    #[must_use]
    pub fn without_tools(self) -> Sandbox {
        let mode = match self.mode {
            Mode::Auto(_) => Mode::Auto(Tools::Hidden),
            Mode::Whiteboard { .. } => Mode::Whiteboard { returns_to: Tools::Hidden },
            Mode::Viewer => Mode::Viewer,
        };
        Sandbox { mode, ..self }
    }
}

/// The answer to a question of the user.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ShownAnswer {
    /// Its name in a URL.
    pub name: String,
    /// The question.
    pub question: &'static str,
    /// The answer.
    pub text: Text,
    /// The lesson that explains it, from 1.
    pub lesson: Option<usize>,
}

#[cfg(test)]
mod tests;
