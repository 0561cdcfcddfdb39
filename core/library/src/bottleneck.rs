//! The answer to "Why are writes slow?", found by experiment.
//!
//! The present cluster starts again without its backlog (`restart.rs`): once unchanged, and once for each change that
//! applies (`remedies.rs`). `timing.rs` says how long such a run must be, `lab.rs` runs it, and `figures.rs` measures it.
//! `ranking.rs` asks for the runs and ranks the changes. `report.rs` has the result and its sentences.
//!
//! ```
//! use raft_library::bottleneck::Analysis;
//! use raft_sim_engine::world::run::Run;
//!
//! let text = "raft 1\nservers 3\nset latency 10ms\nset batch 1\nset load 100/s\n";
//! let (run, _) = Run::played(raft_sim_scenario::parse(text).unwrap().scenario, 1);
//! let report = Analysis::of(&run).unwrap().finish();
//! assert_eq!(report.headline(), "The cluster commits 50 of 100 writes/s.");
//! assert_eq!(report.suggestions[0].name, "Pipelined");
//! ```

mod figures;
mod lab;
mod ranking;
mod remedies;
mod report;
mod restart;
mod timing;

use std::sync::Arc;

use raft_core::Time;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::run::Run;

use self::lab::Lab;
use self::restart::established_leader;
use self::timing::Timing;

pub use self::figures::{Figures, Latency};
pub use self::report::{Report, Suggestion};

/// The question that this module answers.
pub const QUESTION: &str = "Why are writes slow?";

/// The number of events after which a run is measured as far as it has come.
const MAX_EVENTS_PER_RUN: u64 = 250_000;

/// A text with more words is probably a log, which can contain "slow" by chance.
const MAX_QUESTION_WORDS: usize = 12;

/// The reason why a run has no answer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Obstacle {
    /// No writes arrive.
    NoLoad,
    /// The servers are a user's program or its recording, which cannot be started again from here.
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
    let words: Vec<&str> = text.split(|letter: char| !letter.is_alphanumeric()).filter(|it| !it.is_empty()).collect();
    let has = |any: &[&str]| words.iter().any(|word| any.contains(word));
    let about_writes = has(&["write", "writes", "commit", "commits", "cluster", "it"]);
    let about_figure = has(&["throughput", "latency", "backlog"]);
    let is_complaint = has(&["why", "low", "high", "limit", "limits", "growing", "grows", "improve"]);
    let is_chinese = text.contains("瓶颈") || (text.contains('慢') && text.contains('写'));
    words.len() <= MAX_QUESTION_WORDS
        && (has(&["bottleneck", "bottlenecks", "overloaded"])
            || (about_writes && has(&["slow", "slower", "slowly", "faster", "limits"]))
            || (about_figure && is_complaint)
            || words == ["why", "slow"]
            || is_chinese)
}

/// The search for the answer. It works on copies, and in slices, so the run on the screen can go on.
pub struct Analysis {
    /// The run at the moment of the question.
    asked: Run,
    stage: Stage,
}

enum Stage {
    /// A copy of the run goes on until it has a leader, because the question can come before or during an election.
    AwaitsLeader {
        present: Box<Run>,
        deadline: Time,
    },
    Experiments(Box<Lab>),
}

impl Analysis {
    /// Prepares the answer for the present moment of a run. Its later steps do not count.
    pub fn of(run: &Run) -> Result<Analysis, Obstacle> {
        if let Some(obstacle) = Obstacle::of(run.world()) {
            return Err(obstacle);
        }
        let mut present = Box::new(run.clone());
        present.rewrite(Arc::new(run.scenario_until_now()));
        let deadline = run.world().now() + Timing::of(run.world()).time_for_elections(run.world().settings());
        Ok(Analysis { asked: run.clone(), stage: Stage::AwaitsLeader { present, deadline } })
    }

    /// Simulates at most this many events. Returns the report once it is complete.
    pub fn advance(&mut self, events: usize) -> Option<Report> {
        let (present, deadline) = match &mut self.stage {
            Stage::Experiments(lab) if lab.is_running() => {
                lab.advance(events);
                return None;
            }
            Stage::Experiments(lab) => {
                match ranking::conclude(lab, self.asked.world()) {
                    Ok(report) => return Some(report),
                    Err(missing) => lab.start(missing),
                }
                return None;
            }
            Stage::AwaitsLeader { present, deadline } => (present, *deadline),
        };
        let mut trace = Trace::silent();
        for _ in 0..events {
            let spent = present.world().events() - self.asked.world().events();
            let gives_up = present.has_reached(Some(deadline)) || spent >= MAX_EVENTS_PER_RUN;
            if gives_up || established_leader(present.world()).is_some() {
                self.stage = Stage::Experiments(Box::new(Lab::new(Run::clone(present), spent)));
                break;
            }
            present.step(&mut trace);
        }
        None
    }

    /// Runs all experiments at once.
    pub fn finish(mut self) -> Report {
        loop {
            if let Some(report) = self.advance(10_000) {
                return report;
            }
        }
    }
}
