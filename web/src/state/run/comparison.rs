//! The runs that a part of the page can ask *Compare* to show, and those that *Compare* asks the user's program to play.

use std::cell::RefCell;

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

/// A run that the user's program is asked to play beside the open one.
pub struct SideRun {
    /// Its scenario. Any answers in it are ignored.
    pub scenario: Scenario,
    /// The time up to which the answers are needed.
    pub until: Time,
    /// Takes the scenario with the answers.
    pub then: Box<dyn FnOnce(Scenario)>,
}

/// The runs that wait for the user's program, oldest first: `page.state::<SideRuns>()`.
#[derive(Default)]
pub struct SideRuns(pub RefCell<Vec<SideRun>>);
