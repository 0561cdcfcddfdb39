//! The version of a run, by which cached results notice that their scenario has changed.

use std::cell::OnceCell;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use raft_sim_scenario::Scenario;

use crate::state::run::supplied_texts::without_needless_list;

/// All playbacks share the counter, so that a newly opened run never repeats a number.
static NEXT_NUMBER: AtomicU64 = AtomicU64::new(1);

/// A scenario with a number that no other version has.
pub(super) struct Version {
    number: u64,
    scenario: Arc<Scenario>,
    linked: OnceCell<Arc<Scenario>>,
}

impl Version {
    pub fn new(scenario: &Arc<Scenario>) -> Version {
        let number = NEXT_NUMBER.fetch_add(1, Ordering::Relaxed);
        Version { number, scenario: scenario.clone(), linked: OnceCell::new() }
    }

    pub fn number(&self) -> u64 {
        self.number
    }

    /// Returns its scenario for a link. The URL needs it at every move, so it is computed only once.
    pub fn linked(&self) -> Arc<Scenario> {
        self.linked.get_or_init(|| without_needless_list(&self.scenario)).clone()
    }

    /// Takes a new number if the scenario has changed, and then returns the previous scenario.
    pub fn update(&mut self, scenario: &Arc<Scenario>) -> Option<Arc<Scenario>> {
        // Comparing pointers is enough: nobody can change a scenario in place while this `Arc` shares it.
        if Arc::ptr_eq(&self.scenario, scenario) {
            return None;
        }

        let previous = std::mem::replace(self, Version::new(scenario));
        Some(previous.scenario)
    }
}
