//! The tests of a stage, and their verdicts. `raftlab test` and the page both run these tests, each with its own
//! programs, seeds and order.

use alloc::boxed::Box;
use alloc::format;
use alloc::string::{String, ToString};
use core::ops::Range;

use raft_core::Time;
use raft_sim_engine::programs::checks::Problem;
use raft_sim_scenario::programs::contract::Feature;
use raft_sim_scenario::{Action, Scenario};

use super::failure::Answered;
use super::prerequisites::{ignores_timeouts, missing_prerequisite};
use super::run::{Director, Until};
use super::schedule::Schedule;
use super::stages::Stage;

/// The cure for [`Verdict::NoChosenLeader`].
pub const CHOOSING_A_LEADER: &str = "Name the election timer \"election\", and start an election whenever it expires. Or list \"timeout\" in \"supports\", and start one on that input.";

/// A test of a stage: a fixed scenario, or a search with random faults.
pub struct Test(TestKind);

enum TestKind {
    Fixed(Box<Scenario>),
    Search(&'static Stage, Range<u64>),
}

/// The result of a test. `F` is the caller's description of a failure.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(tag = "result", rename_all = "lowercase"))]
pub enum Verdict<F> {
    /// No problem was found.
    Passed,
    /// The test is not possible with this program.
    Skipped {
        /// The reason, such as an optional input that the program does not handle.
        reason: String,
    },
    /// The test is not possible, because it cannot make a server start an election. Nearly all tests need this, so the
    /// program does not pass.
    #[cfg_attr(feature = "serde", serde(rename = "skipped"))]
    NoChosenLeader {
        /// The step at which this showed.
        reason: String,
    },
    /// The program made a mistake.
    Failed(F),
}

impl Test {
    /// Returns the fixed scenarios of a stage.
    pub fn fixed(stage: &Stage) -> impl Iterator<Item = Test> + '_ {
        stage.scenarios().map(|scenario| Test(TestKind::Fixed(Box::new(scenario))))
    }

    /// Returns the search of a stage with these seeds.
    pub fn search(stage: &'static Stage, seeds: Range<u64>) -> Test {
        Test(TestKind::Search(stage, seeds))
    }

    /// Returns true if the faults are random.
    pub fn is_search(&self) -> bool {
        matches!(self.0, TestKind::Search(..))
    }

    /// Returns the numbers of its runs. A search has one run for each seed, and a fixed scenario a single run.
    pub fn runs(&self) -> Range<u64> {
        match &self.0 {
            TestKind::Fixed(_) => 0..1,
            TestKind::Search(_, seeds) => seeds.clone(),
        }
    }

    /// Plays the run with this number. `play` connects it to the programs.
    pub fn play(&self, number: u64, play: impl FnOnce(&Scenario, &mut dyn Director) -> Answered) -> Answered {
        match &self.0 {
            TestKind::Fixed(scenario) => {
                let mut run = play(scenario, &mut Until(Time::ZERO));
                if let Some(missing) = missing_prerequisite(&run.played) {
                    run.played.problem = Some(missing);
                }
                run
            }
            TestKind::Search(stage, _) => {
                let title = format!("{} with random faults, seed {number}", stage.name);
                let (scenario, mut schedule) = Schedule::new(&title, number, stage.faults);
                play(&scenario, &mut schedule)
            }
        }
    }

    /// Returns the title and the verdict of the test. It takes one item of `runs` for each of [`Test::runs`], in that
    /// order, and stops at the first failure.
    /// `describe` gets this run, its problem, and a name that is unique in the stage.
    pub fn judge<F>(
        &self,
        mut runs: impl Iterator<Item = Answered>,
        describe: impl FnOnce(&Answered, &Problem, &str) -> F,
    ) -> (String, Verdict<F>) {
        let verdict = |run: Answered, name: &str| Verdict::of(&run, |problem| describe(&run, problem, name));
        match &self.0 {
            TestKind::Fixed(scenario) => {
                let run = runs.next().expect("the caller plays each run of a test");
                (scenario.title.clone(), verdict(run, &scenario.title))
            }
            TestKind::Search(_, seeds) => match seeds.clone().zip(runs).find(|(_, run)| run.fails()) {
                Some((seed, run)) => (format!("random faults, seed {seed}"), verdict(run, &format!("seed {seed}"))),
                None => (format!("random faults, seeds {} to {}", seeds.start, seeds.end - 1), Verdict::Passed),
            },
        }
    }
}

impl<F> Verdict<F> {
    /// Returns the verdict on one run. `describe` gets the problem if it is a mistake of the program.
    pub fn of(run: &Answered, describe: impl FnOnce(&Problem) -> F) -> Verdict<F> {
        let Some(problem) = &run.played.problem else { return Verdict::Passed };
        if !problem.is_of_scenario() {
            return Verdict::Failed(describe(problem));
        }

        let reason = problem.to_string();
        let chooses_leader = run.played.scenario.actions().any(|action| matches!(action, Action::Timeout(_)));
        if chooses_leader && ignores_timeouts(&run.played) {
            Verdict::NoChosenLeader { reason }
        } else {
            Verdict::Skipped { reason }
        }
    }
}

/// Returns the reason why a program with these optional inputs skips a stage.
pub fn reason_to_skip(stage: &Stage, supports: &[Feature]) -> Option<String> {
    let missing = stage.needs.iter().find(|feature| !supports.contains(feature))?;
    Some(format!("the program does not support \"{}\"", missing.name()))
}
