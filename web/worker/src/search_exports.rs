//! The functions for `www/search/search.js`. Times and large counts are `f64`, because a `u64` would be a `BigInt`.

use raft_core::Time;
use wasm_bindgen::prelude::wasm_bindgen;

use crate::job::{Finding, Job, Origin, Stage};

/// A search for a violation, with its result once it has ended.
#[wasm_bindgen]
pub struct Search {
    job: Job,
    finding: Option<Finding>,
}

#[wasm_bindgen]
impl Search {
    /// Starts a search at a time of a run, in microseconds, or without a time from any small cluster.
    pub fn find(text: &str, at: Option<f64>, budget: &str, seed: u32) -> Result<Search, String> {
        let origin = at.map_or(Origin::Anywhere, |at| Origin::Moment(Time(at as u64)));
        Ok(Search { job: Job::find(text, &origin, budget, seed.into())?, finding: None })
    }

    /// A search through this many random runs.
    pub fn histories(count: u32, seed: u32) -> Search {
        Search { job: Job::histories(count.into(), seed.into()), finding: None }
    }

    /// Continues for about this many events. Returns 0 while it searches, 1 while it shortens a schedule, and 2 at
    /// the end.
    pub fn run(&mut self, events: u32) -> u8 {
        match self.job.run(events.into()) {
            Stage::Searching => 0,
            Stage::Shortening => 1,
            Stage::Done => {
                self.finding = self.job.finding();
                2
            }
        }
    }

    /// The number of schedules tried so far.
    pub fn runs(&self) -> f64 {
        self.job.tally().runs as f64
    }

    /// The number of events in these schedules.
    pub fn events(&self) -> f64 {
        self.job.tally().events as f64
    }

    /// Takes the shortest schedule so far as the result, when the caller stops early.
    pub fn settle(&mut self) {
        self.finding = self.job.finding();
    }

    /// The found schedule as the text of a scenario.
    pub fn scenario(&self) -> Option<String> {
        self.finding.as_ref().map(|finding| finding.scenario.clone())
    }

    /// The violated safety property.
    pub fn promise(&self) -> Option<String> {
        self.finding.as_ref().map(|finding| finding.property.to_owned())
    }

    /// The start of the schedule, in microseconds.
    pub fn begins(&self) -> f64 {
        self.finding.as_ref().map_or(0.0, |finding| finding.begins.0 as f64)
    }

    /// The number of steps before shortening.
    pub fn found_steps(&self) -> u32 {
        self.finding.as_ref().map_or(0, |finding| finding.steps_found as u32)
    }

    /// The number of steps after shortening.
    pub fn steps(&self) -> u32 {
        self.finding.as_ref().map_or(0, |finding| finding.steps_left as u32)
    }

    /// The number of servers.
    pub fn servers(&self) -> u32 {
        self.finding.as_ref().map_or(0, |finding| finding.servers as u32)
    }
}
