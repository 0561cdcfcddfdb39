//! The one thing that is open, and the transitions between such things. Plain data: `navigation.rs` applies them.

#[cfg(test)]
mod tests;

use std::sync::Arc;

use raft_sim_engine::share_link::View;
use raft_sim_engine::share_link::route::{Frame, Place, Route};

use super::open_game::OpenGame;
use super::open_lesson::OpenLesson;

/// The position of the end of a story, whose number only a simulation can tell.
pub const END: usize = usize::MAX;

/// The thing that is open. The layout, the URL and the title of the tab follow from it.
#[derive(Clone, PartialEq)]
pub enum Activity {
    /// The home page with its own run, about which its headline makes a claim.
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

/// The surroundings of a free run.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Sandbox {
    /// True if an exercise or an answer appears without the tools.
    pub hides_tools: bool,
    /// True if the run is on the whiteboard.
    pub is_by_hand: bool,
    /// True if the viewer tells the run.
    pub is_story: bool,
    /// The scenario of the library from which the run began.
    pub library_scenario: Option<&'static str>,
    /// The answer that the run shows.
    pub answer: Option<ShownAnswer>,
    /// The rule that the user has typed in a step of "Write Raft".
    pub typed_rule: Option<String>,
    /// The id of the saved story that the run is.
    pub saved_story: Option<String>,
    /// The place that the user left to experiment.
    pub back: Option<Box<Route>>,
}

/// The answer to a question of the user.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ShownAnswer {
    /// Its name in a URL.
    pub name: String,
    /// The question.
    pub question: &'static str,
    /// The answer.
    pub text: &'static str,
    /// The lesson that explains it, from 1.
    pub lesson: Option<usize>,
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
    /// An exercise: its task, the picture, and the controls of time.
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

/// The facts about a run that decide in which layouts it can appear.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RunKind {
    /// The cluster of the home page, of which the headline is true.
    Home,
    /// A scenario with a goal.
    Exercise,
    /// A story as the whiteboard draws it, which opens there.
    DrawnStory,
    /// A scenario whose goal is a rule. Only the steps of "Write Raft" have a field for it outside the tools.
    RuleTask,
    /// Any other run.
    Other,
}

impl RunKind {
    /// Returns true if the run has a task.
    pub fn has_task(self) -> bool {
        matches!(self, RunKind::Exercise | RunKind::RuleTask)
    }
}

impl From<Sandbox> for Activity {
    fn from(sandbox: Sandbox) -> Activity {
        Activity::Sandbox(Box::new(sandbox))
    }
}

impl Activity {
    /// Returns the layout.
    pub fn layout(&self, is_presenting: bool) -> Layout {
        match self {
            Activity::Level(_) => Layout::Level,
            Activity::Library(_) => Layout::Library,
            Activity::Missing(_) => Layout::Missing,
            Activity::Sandbox(sandbox) if sandbox.is_by_hand => Layout::Whiteboard,
            _ if is_presenting => Layout::Present,
            Activity::Home => Layout::Start,
            Activity::Lesson(_) => Layout::Lesson,
            Activity::Sandbox(sandbox) if sandbox.is_story => Layout::Viewer,
            Activity::Sandbox(sandbox) if !sandbox.hides_tools => Layout::Tools,
            Activity::Sandbox(sandbox) if sandbox.answer.is_some() => Layout::Answer,
            Activity::Sandbox(_) => Layout::Exercise,
        }
    }

    /// Returns the sandbox, if it is one.
    pub fn sandbox(&self) -> Option<&Sandbox> {
        if let Activity::Sandbox(sandbox) = self { Some(sandbox) } else { None }
    }

    /// Returns the library, if it is open.
    pub fn library(&self) -> Option<&OpenLibrary> {
        if let Activity::Library(library) = self { Some(library) } else { None }
    }

    /// Returns the route of an activity that determines its run, or has none.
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
                self.fixed_route().map(|it| Box::new(Route { back: None, ..it }))
            }
            // The way back to a linked moment or a story belongs to the run of that link.
            Activity::Sandbox(sandbox) => {
                sandbox.back.clone().filter(|back| !has_moment(&back.view) && !is_stop_of_story(back))
            }
            Activity::Library(library) => library.behind.way_back(),
            Activity::Home | Activity::Missing(_) => None,
        }
    }

    /// Returns the activity after another run has been opened.
    #[must_use]
    pub fn with_new_run(&self) -> Activity {
        Sandbox { back: self.way_back(), ..Sandbox::default() }.into()
    }

    /// Returns the activity that shows the same run with all tools.
    #[must_use]
    pub fn with_tools(&self) -> Activity {
        self.sandbox().map_or_else(
            || self.with_new_run(),
            |it| {
                Sandbox { hides_tools: false, is_by_hand: false, is_story: false, saved_story: None, ..it.clone() }
                    .into()
            },
        )
    }

    /// Returns the activity that shows the same run without the tools, if there is one.
    pub fn without_tools(&self, run: RunKind) -> Option<Activity> {
        let sandbox = self.sandbox()?;
        // Without the tools, only the library's steps of "Write Raft" have a field for a rule.
        let is_rule_step = run == RunKind::RuleTask && sandbox.library_scenario.is_some();
        if sandbox.answer.is_some() || run == RunKind::Exercise || is_rule_step {
            return Some(Sandbox { hides_tools: true, ..sandbox.clone() }.into());
        }
        (run == RunKind::Home).then_some(Activity::Home)
    }

    /// Returns the activity for the route of a run. The caller has looked up the names of the route for `sandbox`.
    pub fn of_run(route: &Route, sandbox: Sandbox, run: RunKind, is_embed: bool) -> Activity {
        if sandbox.is_story {
            return Sandbox { saved_story: route.saved_story.clone(), back: route.back.clone(), ..sandbox }.into();
        }
        let is_by_hand = match route.frame {
            Some(frame) => frame == Frame::Board,
            None if matches!(route.place, Place::Board(_)) => true,
            // A scenario of the library can pass for a drawn story, but its texts are written for the tools.
            None => run == RunKind::DrawnStory && sandbox.library_scenario.is_none(),
        };
        let hides_tools = match route.frame {
            // The URL does not say to which layout "Auto" leads from the whiteboard.
            Some(Frame::Board) => run.has_task() && !is_embed,
            Some(frame) => frame != Frame::Tools,
            None if route.place == Place::Home => true,
            None => run.has_task() && sandbox.library_scenario.is_some() && !is_embed,
        };
        let with_tools = Activity::from(Sandbox {
            is_by_hand,
            typed_rule: route.typed_rule.clone(),
            saved_story: route.saved_story.clone(),
            back: route.back.clone(),
            ..sandbox
        });
        with_tools.without_tools(run).filter(|_| hides_tools).unwrap_or(with_tools)
    }

    /// Adds the parts to the route of a run that [`Activity::of_run`] needs to arrive here, and no others.
    pub fn complete(&self, mut route: Route, run: RunKind) -> Route {
        let sandbox = self.sandbox().cloned().unwrap_or_default();
        let frame = match self.layout(false) {
            Layout::Start => Frame::Home,
            Layout::Exercise => Frame::Exercise,
            Layout::Answer => Frame::Answer,
            Layout::Whiteboard => Frame::Board,
            _ => Frame::Tools,
        };
        route.frame = (!sandbox.is_story && implied_frame(&route, &sandbox, run) != Some(frame)).then_some(frame);
        if library_scenario(&route) != sandbox.library_scenario {
            route.library_scenario = Some(sandbox.library_scenario.unwrap_or_default().into());
        }
        route.saved_story = sandbox.saved_story;
        Route { answer: sandbox.answer.map(|it| it.name), typed_rule: sandbox.typed_rule, back: sandbox.back, ..route }
    }
}

/// Returns the frame that the URL of the screen can leave out; `None` if a URL without a frame means something else.
fn implied_frame(route: &Route, sandbox: &Sandbox, run: RunKind) -> Option<Frame> {
    let is_of_library = sandbox.library_scenario.is_some();
    match route.place {
        // It would be a share link, which runs the built-in Raft in place of the missing program.
        _ if route.needs_program => None,
        // It would be a share link, and the next action would offer a way back to it.
        Place::Scenario(_) => None,
        // The plain link to a task opens without the tools on the page, and with them in an embed.
        _ if is_of_library && run.has_task() => None,
        // A link to a moment shows only the run, without the library's texts around it.
        _ if is_of_library && has_moment(&route.view) => None,
        Place::Board(_) => Some(Frame::Board),
        // It would open on the whiteboard or with the tools, depending on where it comes from.
        _ if run == RunKind::DrawnStory => None,
        Place::Home => Some(Frame::Home),
        _ => Some(Frame::Tools),
    }
}

/// Returns the scenario of the library that a route works on. A share link to a moment of one only shows its run.
pub fn library_scenario(route: &Route) -> Option<&str> {
    match (&route.library_scenario, &route.place) {
        (Some(name), _) => Some(name.as_str()).filter(|name| !name.is_empty()),
        (None, Place::Demo(name)) => {
            let has_task = matches!(route.frame, Some(Frame::Tools | Frame::Exercise | Frame::Board));
            (has_task || !has_moment(&route.view)).then_some(name)
        }
        _ => None,
    }
}

/// Returns true if a link opens paused at a moment.
pub fn has_moment(view: &View) -> bool {
    view.at.is_some() || view.event.is_some()
}

/// The name of the answer that is the description of the open scenario.
pub const ABOUT: &str = "about";

/// Returns true if a route opens the viewer, provided that its run is a story.
pub fn asks_for_story(route: &Route) -> bool {
    let View { select, speed, compare, .. } = route.view;
    let has_tool = select.is_some() || speed.is_some() || compare.is_some() || route.needs_program;
    let is_bare = match route.answer.as_deref() {
        Some(answer) => answer == ABOUT && route.frame.is_none_or(|frame| frame == Frame::Answer),
        None => route.frame.is_none(),
    };
    is_bare && !has_tool && !has_moment(&route.view) && !matches!(route.place, Place::Board(_))
}

/// Returns true if a way back leads to the viewer.
pub fn is_stop_of_story(route: &Route) -> bool {
    route.stop.is_some() && matches!(route.place, Place::Demo(_) | Place::Scenario(_))
}

/// Returns the value of `&stop=` for a position in a story.
pub fn stop_name(position: usize) -> String {
    if position == END { "end".into() } else { position.to_string() }
}

/// Returns the position for a value of `&stop=`, in a story with this many stops.
pub fn stop_position(name: &str, stops: usize) -> Option<usize> {
    if name == stop_name(END) { Some(END) } else { name.parse().ok().filter(|number| *number <= stops) }
}
