//! The state of a search for a violation: its progress and its result. Plain data; `script` runs the search, and `view`
//! shows it.

#[cfg(target_arch = "wasm32")]
pub(crate) mod view;
#[cfg(target_arch = "wasm32")]
mod script;
pub mod text;

use raft_core::Time;
use raft_sim_explore::Budget;
use raft_sim_scenario::text::Text;

use self::text as texts;

/// The default fault budget of a search.
pub const BUDGET: &str = "3 crashes, 6 drops, 3 duplicates, 3 partitions, 1 pause, 2 clocks";

/// The target of a search.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Target {
    /// A run that violates a safety property.
    #[default]
    Violation,
    /// A fixed number of random runs with all rules. The search must find nothing.
    RandomRuns,
}

/// The state of a search.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub enum Stage {
    /// No search was started.
    #[default]
    Idle,
    /// The search has started and reported nothing yet.
    Starting,
    /// Nothing was found yet.
    Searching,
    /// A violation was found, and its schedule is being shortened.
    Shortening,
    /// The result is complete.
    Found(Finding),
    /// The search ended without a result.
    NotFound,
    /// The reader has ended it.
    Cancelled,
    /// The reader has ended it after it found a violation.
    CancelledShortening,
    /// This file of the search did not load.
    NotLoaded(String),
    /// The search failed.
    Failed(String),
}

/// A found schedule.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Finding {
    /// Its text.
    pub scenario: String,
    /// The violated safety property.
    pub property: String,
    /// The time at which it differs from the current run.
    pub diverges_at: Time,
    /// The number of its steps before it was shortened.
    pub original_steps: u64,
    /// The number of its steps now.
    pub steps: u64,
    /// The number of its servers.
    pub servers: u64,
}

/// The amount of work so far.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Tally {
    /// The number of schedules.
    pub runs: u64,
    /// The number of events.
    pub events: u64,
    /// The duration.
    pub milliseconds: u64,
}

/// A search.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Search {
    /// The target.
    pub target: Target,
    /// Its state.
    pub stage: Stage,
    /// The amount of work so far.
    pub tally: Tally,
}

impl Search {
    /// Returns true while the search runs.
    pub fn is_running(&self) -> bool {
        matches!(self.stage, Stage::Starting | Stage::Searching | Stage::Shortening)
    }

    /// Ends the search, if it runs.
    pub fn cancel(&mut self) {
        if self.is_running() {
            self.stage = if self.stage == Stage::Shortening { Stage::CancelledShortening } else { Stage::Cancelled };
        }
    }

    /// Returns the text about the search.
    pub fn status(&self) -> Text {
        let tried = texts::tried(&self.tally);
        match &self.stage {
            Stage::Idle | Stage::NotLoaded(_) => Text::default(),
            Stage::Starting => texts::BEGINS.into(),
            Stage::Searching => texts::searching(tried),
            Stage::Shortening => texts::shortening(tried),
            Stage::Found(found) => texts::found(found, tried),
            Stage::NotFound => texts::not_found(tried),
            Stage::Cancelled => texts::cancelled(tried),
            Stage::CancelledShortening => texts::CANCELLED.into(),
            Stage::Failed(why) => texts::failed(why),
        }
    }
}

/// Returns the error in a fault budget, if there is one.
pub fn budget_error(text: &str) -> Option<String> {
    Budget::parse(text).err()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_default_fault_budget_is_that_of_the_explorer() {
        assert_eq!(Budget::parse(BUDGET), Ok(Budget::default()));
        assert!(budget_error("2 cats").is_some_and(|why| why.contains("cats")));
        assert_eq!(budget_error(""), None);
    }

    #[test]
    fn a_cancelled_search_does_not_deny_what_it_has_found() {
        for (stage, denies) in [(Stage::Searching, true), (Stage::Shortening, false)] {
            let mut search = Search { stage, ..Search::default() };
            search.cancel();
            assert_eq!((search.is_running(), search.status().as_str().contains("No violation")), (false, denies));
        }
    }
}
