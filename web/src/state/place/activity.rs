//! The activity: the one thing that is open, such as the sandbox, a lesson or the library.
//!
//! This is plain data, and `navigation.rs` applies its transitions to the page. A route is the parsed form of a URL.
//!
//! State outside the scenario survives a reload if it has a part of `Route`, a field of `Sandbox`, and lines in
//! `Activity::of_run` and `Activity::complete`.

mod sandbox;
mod routes;
#[cfg(test)]
mod tests;

use std::sync::Arc;

use raft_sim_engine::share_link::route::{Place, Route};

use crate::state::learning::open_game::OpenGame;
use crate::state::learning::open_lesson::OpenLesson;

pub use routes::{
    ABOUT, END, RunKind, asks_for_story, has_moment, is_stop_of_story, library_scenario, stop_name, stop_position,
};
pub use sandbox::{Mode, Sandbox, ShownAnswer, Tools};

/// The thing that is open. The layout, the URL and the title of the tab follow from it.
#[derive(Clone, PartialEq)]
pub enum Activity {
    /// The home page with its own run: see `first_run.rs`.
    Home,
    /// A run that the user can change freely.
    Sandbox(Box<Sandbox>),
    /// A lesson at one of its stops.
    Lesson(OpenLesson),
    /// A level with the moves so far.
    Level(Arc<OpenGame>),
    /// A section of the library.
    Library(Box<OpenLibrary>),
    /// A URL whose content stayed in another tab.
    Missing(Box<Route>),
}

/// The name of the library's section with all exercises, to which the game leads.
pub const EXERCISES_SECTION: &str = "exercises";

/// The name of the library's section with the contents of the course.
pub const COURSE_SECTION: &str = "course";

/// The library, and the place from which the user came.
#[derive(Clone, PartialEq)]
pub struct OpenLibrary {
    /// The name of the section in a URL.
    pub section: &'static str,
    /// The place to which closing the library returns. The page still has its run.
    pub behind: Activity,
    /// The story that the user has just left.
    pub last_story: Option<&'static str>,
}

/// A layout of the page.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Layout {
    /// The home page: what Raft is for, the picture with one sentence and one action, and links to the other places.
    Start,
    /// A lesson: the picture, with a conversation below it.
    Lesson,
    /// A level of the game: its goal, the picture with the moves, and a strip.
    Level,
    /// An exercise: its task, the picture, and the playback controls.
    Exercise,
    /// The viewer: the picture, one caption, and the way from stop to stop.
    Viewer,
    /// An answer: the same frame, with the answer to a question of the user.
    Answer,
    /// A presentation: the same, large.
    Present,
    /// The whiteboard: the picture with waiting messages, a caption, and the stops.
    Whiteboard,
    /// All tools at once.
    Tools,
    /// The library, which shows no run.
    Library,
    /// A message in place of a run.
    Missing,
}

impl Layout {
    /// Returns the name for the stylesheet.
    pub fn name(self) -> &'static str {
        match self {
            Layout::Start => "start",
            Layout::Lesson => "lesson",
            Layout::Viewer | Layout::Answer => "story",
            Layout::Level => "level",
            Layout::Exercise => "exercise",
            Layout::Present => "present",
            Layout::Whiteboard => "board",
            Layout::Tools => "tools",
            Layout::Library => "library",
            Layout::Missing => "missing",
        }
    }
}

impl From<Sandbox> for Activity {
    fn from(sandbox: Sandbox) -> Activity {
        Activity::Sandbox(Box::new(sandbox))
    }
}

impl Activity {
    /// Returns the layout, during a presentation or outside one.
    pub fn layout(&self, is_presenting: bool) -> Layout {
        if is_presenting && self.can_be_presented() {
            return Layout::Present;
        }

        match self {
            Activity::Home => Layout::Start,
            Activity::Lesson(_) => Layout::Lesson,
            Activity::Level(_) => Layout::Level,
            Activity::Library(_) => Layout::Library,
            Activity::Missing(_) => Layout::Missing,
            Activity::Sandbox(sandbox) => match sandbox.mode {
                Mode::Auto(Tools::Shown) => Layout::Tools,
                Mode::Auto(Tools::Hidden) if sandbox.answer.is_some() => Layout::Answer,
                Mode::Auto(Tools::Hidden) => Layout::Exercise,
                Mode::Whiteboard { .. } => Layout::Whiteboard,
                Mode::Viewer => Layout::Viewer,
            },
        }
    }

    /// Returns true if the activity has a presentation mode.
    pub fn can_be_presented(&self) -> bool {
        match self {
            Activity::Home | Activity::Lesson(_) => true,
            Activity::Sandbox(sandbox) => !sandbox.is_on_whiteboard(),
            Activity::Level(_) | Activity::Library(_) | Activity::Missing(_) => false,
        }
    }

    /// Returns the sandbox in which the open run can continue: the open one, or a new one that links back to here.
    pub fn to_sandbox(&self) -> Sandbox {
        match self.sandbox() {
            Some(sandbox) => sandbox.clone(),
            None => self.new_sandbox(),
        }
    }

    fn new_sandbox(&self) -> Sandbox {
        Sandbox { back: self.way_back(), ..Sandbox::default() }
    }

    /// Returns the sandbox, if it is one.
    pub fn sandbox(&self) -> Option<&Sandbox> {
        if let Activity::Sandbox(sandbox) = self { Some(sandbox) } else { None }
    }

    /// Returns the library, if it is open.
    pub fn library(&self) -> Option<&OpenLibrary> {
        if let Activity::Library(library) = self { Some(library) } else { None }
    }

    /// Returns the route of the activity; `None` where it also depends on the run, which the user can change.
    pub fn fixed_route(&self) -> Option<Route> {
        match self {
            Activity::Home | Activity::Sandbox(_) => None,
            Activity::Lesson(lesson) => Some(lesson.route()),
            Activity::Level(game) => Some(game.route.clone()),
            Activity::Library(library) => Some(Place::Library(library.section.into()).into()),
            Activity::Missing(route) => Some(Route::clone(route)),
        }
    }

    /// Returns the lesson or level to which a run that opens from here leads back.
    pub fn way_back(&self) -> Option<Box<Route>> {
        match self {
            Activity::Lesson(_) | Activity::Level(_) => {
                self.fixed_route().map(|route| Box::new(Route { back: None, ..route }))
            }
            // A back link to a moment or a story leads to the original of the open run, so another run does not inherit
            // it.
            Activity::Sandbox(sandbox) => {
                let back = sandbox.back.as_ref()?;
                let belongs_to_run = has_moment(&back.view) || is_stop_of_story(back);
                if belongs_to_run { None } else { Some(back.clone()) }
            }
            Activity::Library(library) => library.behind.way_back(),
            Activity::Home | Activity::Missing(_) => None,
        }
    }

    /// Returns the activity after another run has been opened.
    #[must_use]
    pub fn with_new_run(&self) -> Activity {
        self.new_sandbox().into()
    }

    /// Returns the activity that shows the same run with all tools.
    #[must_use]
    pub fn with_tools(&self) -> Activity {
        self.to_sandbox().with_tools().into()
    }

    /// Returns the activity that shows the same run without the tools, if there is one.
    pub fn without_tools(&self, run: RunKind) -> Option<Activity> {
        let sandbox = self.sandbox()?;
        if sandbox.answer.is_some() || run == RunKind::Exercise {
            return Some(sandbox.clone().without_tools().into());
        }
        (run == RunKind::Home).then_some(Activity::Home)
    }
}
