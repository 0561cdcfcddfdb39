//! The meaning of a link to a run of an exercise. The exercise decides it, and the share dialog shows it.

use raft_sim_engine::share_link::route::Route;
use raft_sim_scenario::text::Text;

/// The meaning of the link to the open run.
#[derive(Clone, PartialEq, Debug)]
pub enum Shared {
    /// Nobody has worked on the exercise, and this is the route for students.
    Exercise(Box<Route>),
    /// The run solves the exercise, with this verdict.
    Solution(Text),
    /// The run does not solve it, for this reason.
    Unsolved(Text),
    /// The run only shows how the reader's rule fails. The route has the exercise with that rule, and gets this
    /// verdict.
    Counterexample(Box<Route>, Text),
}
