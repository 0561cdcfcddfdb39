//! The answer to "Why are writes slow?", found by experiment.
//!
//! It replays the past for the cause, and continues the present for the cures:
//!
//! 1. `past.rs` finds the recent steps of the run, and `window.rs` chooses the period to explain.
//! 2. `causes.rs` replays that period with one of `ideals.rs`, or without one of its `faults.rs`. `suspects.rs` rules
//!    out the factors whose arithmetic does not fit, and `blame.rs` tells a fault from the obstacle that it exposed.
//! 3. `cures.rs` applies each change of `remedies.rs`, and ranks those that help.
//! 4. `wording.rs` and `reasons.rs` write the sentences of the `report.rs`, about the servers of `quorum.rs`.
//!
//! These steps read as if the results of all experiments were known. A function that lacks one returns a `Need` as its
//! error. `lab.rs` then runs the experiment in slices, and the function is called again from its start.
//!
//! # Method
//!
//! - **Period.** The later half of the time since the load, a setting or the members changed, up to about 5,000 writes.
//!   If too little time has passed, the copy first runs on. If a fault of the last second costs writes, the period is
//!   the second after it. If writes are still missing after a failover, it begins then. During an outage, it begins
//!   after the last commit.
//! - **Cause.** The period is replayed with one factor made ideal: faults, rules, loss, bandwidth, disks or the
//!   leader's sending limits. That factor is the cause if 90 % of the missing writes now commit. When at most 2 % are
//!   missing, it must instead cut the latency by a third. If no factor does, the answer tries the election timeout,
//!   several factors together, the simulator's limits and the network latency. A factor is tried only if its values can
//!   produce the symptom. The answer blames it only if commits wait for it, or if it makes the leader step down.
//!   Without a leader, it blames the sending limits only if lifting them alone helps.
//! - **Faults.** Once a connected majority has had time to elect, the search goes on with the fault left in. The answer
//!   names the obstacle that it finds, and the fault too if it still lasts.
//! - **Cures.** Each change is applied now, and measured after queued work is done. If the cluster recovers from its
//!   faults by itself, the period is replayed with the change instead.
//! - **Ranking.** Cures are ranked by throughput. Within 5 %, settings come before faster hardware and repairs, and
//!   then the lower latency wins. The answer warns if a change would depose the leader, or if its figures vary. An
//!   experiment counts as not measured after a million events, or once all together have had ten million. So does a
//!   transfer that is cancelled.
//!
//! # Example
//!
//! ```
//! use raft_library::bottleneck::{Analysis, Cause};
//! use raft_sim_engine::timeline::Timeline;
//!
//! let text = "raft 1\nservers 3\nset latency 10ms\nset batch 1\nset load 100/s\n";
//! let timeline = Timeline::new(raft_sim_scenario::parse(text).unwrap().scenario);
//! let report = Analysis::of(&timeline).unwrap().finish();
//! assert!(report.diagnosis.headline.starts_with("The cluster commits 50 of 100 writes/s, because"));
//! assert_eq!(report.diagnosis.causes, [Cause::Limits]);
//! assert_eq!(report.suggestions[0].name, "Pipelined");
//! ```

mod past;
mod window;
mod causes;
mod blame;
mod suspects;
mod quorum;
mod factors;
mod ideals;
mod faults;
mod cures;
mod remedies;
mod wording;
mod reasons;
mod report;
mod lab;
mod experiment;
mod meter;
mod figures;
mod timing;
mod cluster;

use raft_sim_engine::timeline::Timeline;
use raft_sim_engine::world::World;

use self::lab::{Lab, Need};
use self::remedies::Remedy;
use self::window::Window;

pub use self::factors::Cause;
pub use self::figures::{Figures, Latency};
pub use self::report::{Diagnosis, Report, Suggestion};

/// The question that this module answers.
pub const QUESTION: &str = "Why are writes slow?";

/// The share of the progress that belongs to the search for the cause.
const CAUSE_PERCENT: usize = 30;

/// A text with more words is probably a log, which can contain "slow" by chance.
const MAX_QUESTION_WORDS: usize = 12;

/// The reason why a run has no answer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Obstacle {
    /// No writes arrive.
    NoLoad,
    /// The servers are a user's program or its recording, which cannot be replayed with a change.
    Programs,
}

impl Obstacle {
    /// Returns the obstacle at a moment, if there is one.
    pub fn of(world: &World) -> Option<Obstacle> {
        if world.has_programs() {
            return Some(Obstacle::Programs);
        }
        (world.settings().all().load == 0).then_some(Obstacle::NoLoad)
    }
}

/// Returns true if a text asks what limits the cluster, such as "why is it so slow?" or "bottleneck".
pub fn is_asked(text: &str) -> bool {
    let text = text.to_lowercase();
    let words: Vec<&str> = text.split(|c: char| !c.is_alphanumeric()).filter(|word| !word.is_empty()).collect();
    if words.len() > MAX_QUESTION_WORDS {
        return false;
    }

    let has_any = |wanted: &[&str]| words.iter().any(|word| wanted.contains(word));
    let names_bottleneck = has_any(&["bottleneck", "bottlenecks", "overloaded"]);
    let is_about_slow_writes = has_any(&["write", "writes", "commit", "commits", "cluster", "it"])
        && has_any(&["slow", "slower", "slowly", "faster", "limits"]);
    let is_about_bad_figure = has_any(&["throughput", "latency", "backlog"])
        && has_any(&["why", "low", "high", "limit", "limits", "growing", "grows", "improve"]);
    // "Bottleneck", or "slow" and "write".
    let asks_in_chinese = text.contains("瓶颈") || (text.contains('慢') && text.contains('写'));

    names_bottleneck || is_about_slow_writes || is_about_bad_figure || words == ["why", "slow"] || asks_in_chinese
}

/// The search for the answer. It works on copies, and in slices, so the run on the screen can go on.
pub struct Analysis {
    lab: Lab,
    explained: Option<Explained>,
}

/// The state of a search that knows the cause.
struct Explained {
    window: Window,
    diagnosis: Diagnosis,
    remedies: Vec<Remedy>,
    /// The number of experiments that it took to find the cause.
    experiments: usize,
}

impl Analysis {
    /// Prepares the answer for the present moment of a run. Its later steps do not count.
    pub fn of(timeline: &Timeline) -> Result<Analysis, Obstacle> {
        let world = timeline.run().world();
        match Obstacle::of(world) {
            Some(obstacle) => Err(obstacle),
            None => Ok(Analysis { lab: Lab::new(timeline, window::horizon(world)), explained: None }),
        }
    }

    /// Simulates at most this many events. Returns the report once it is complete.
    pub fn advance(&mut self, events: usize) -> Option<Report> {
        // The steps below need an idle lab: it runs one experiment at a time, and first collects the past actions.
        if self.lab.is_busy() {
            self.lab.advance(events);
            return None;
        }

        if let Some(Explained { window, diagnosis, remedies, .. }) = &self.explained {
            match cures::report(&self.lab, window, diagnosis, remedies) {
                Ok(report) => return Some(report),
                Err(need) => self.lab.start(need),
            }
        } else {
            match self.explain() {
                Ok(explained) => self.explained = Some(explained),
                Err(need) => self.lab.start(need),
            }
        }
        None
    }

    fn explain(&self) -> Result<Explained, Need> {
        let lab = &self.lab;
        let window = Window::choose(lab)?;
        let finding = causes::find(lab, &window)?;
        let diagnosis = wording::diagnosis(lab.present().world(), &window, finding.as_ref());
        Ok(Explained { window, diagnosis, remedies: remedies::all(lab.present()), experiments: lab.experiments() })
    }

    /// Returns the figures and their cause, which are known long before the cures.
    pub fn diagnosis(&self) -> Option<&Diagnosis> {
        self.explained.as_ref().map(|explained| &explained.diagnosis)
    }

    /// Returns the estimated progress in percent. It never falls.
    pub fn percent_done(&self) -> usize {
        let done = self.lab.experiments();
        // The number of experiments for the cause is unknown, so each one adds less.
        let Some(explained) = &self.explained else { return CAUSE_PERCENT * done / (done + 2) };

        // One experiment for each remedy, and one for the unchanged run.
        let planned = explained.remedies.len() + 1;
        CAUSE_PERCENT + (100 - CAUSE_PERCENT) * (done - explained.experiments).min(planned) / planned
    }

    /// Runs all experiments at once.
    pub fn finish(mut self) -> Report {
        const EVENTS_PER_SLICE: usize = 10_000;
        loop {
            if let Some(report) = self.advance(EVENTS_PER_SLICE) {
                return report;
            }
        }
    }
}
