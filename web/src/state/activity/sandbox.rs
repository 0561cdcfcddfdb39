//! The sandbox.

use raft_sim_engine::share_link::route::Route;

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
