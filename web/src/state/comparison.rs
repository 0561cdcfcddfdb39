//! The runs that a part of the page can ask *Compare* to show.

use raft_core::Time;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::text::Text;

/// Two runs that are not branches of the open one. They take its labels, and no URL contains them.
#[derive(Clone, PartialEq, Debug)]
pub struct GivenRuns {
    /// Their names, as the titles of their pictures.
    pub names: [Text; 2],
    /// Their scenarios.
    pub scenarios: [Scenario; 2],
    /// The time from which their writes count, such as the end of the first election.
    pub start: Time,
    /// The time up to which they are measured.
    pub end: Time,
}
