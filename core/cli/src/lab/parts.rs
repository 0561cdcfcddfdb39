//! The parts of a half-finished lab, and the tests that it can pass.

use raft_sim_engine::world::World;
use raft_sim_scenario::{Action, Scenario, Step};
use raft_sim_suite::Feature;
use raft_sim_suite::run::Director;
use raft_sim_suite::stages::Stage;

use super::hooks::SAVES;
use super::source::GoFile;

/// A part of the lab. Each one needs those before it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum LabPart {
    /// Part A.
    Election,
    /// Part B.
    Log,
    /// Part C.
    Persistence,
    /// Part D.
    Snapshots,
}

impl LabPart {
    /// Returns its name, and the sign that it is missing.
    fn words(self) -> (&'static str, &'static str) {
        match self {
            LabPart::Election => ("part A, leader election", "your code sends no request"),
            LabPart::Log => ("part B, the log", "your code creates no ApplyMsg"),
            LabPart::Persistence => ("part C, persistence", "your code saves nothing in the Persister"),
            LabPart::Snapshots => ("part D, log compaction", "your method Snapshot is empty"),
        }
    }
}

/// The progress of a student.
pub struct LabParts {
    /// The parts that the code shows no sign of, in the order of the course.
    missing: Vec<LabPart>,
    /// The parts that the skeleton has no interface for.
    absent: Vec<LabPart>,
}

impl LabParts {
    /// Looks for each part in the student's files.
    pub(super) fn of(files: &[GoFile]) -> LabParts {
        let count = |code: &str| files.iter().map(|file| file.code.matches(code).count()).sum::<usize>();
        let has = |signs: &[&str]| signs.iter().any(|sign| count(sign) > 0);
        let snapshot =
            files.iter().find_map(|file| file.code[file.function(Some("Raft"), "Snapshot")?..].split_once('{'));
        let parts = [
            // The skeleton has one call, in a function that nothing uses.
            (LabPart::Election, count(".Call(") > usize::from(count("sendRequestVote(") == 1)),
            (LabPart::Log, has(&["ApplyMsg{", "ApplyMsg {", "CommandValid:", ".CommandValid", ".Command ="])),
            (LabPart::Persistence, has(&SAVES)),
            (LabPart::Snapshots, snapshot.is_none_or(|(_, body)| !body.trim_start().starts_with('}'))),
        ];
        let missing = parts.into_iter().filter(|(_, is_written)| !is_written).map(|(part, _)| part).collect();
        let interfaces = [(LabPart::Persistence, has(&["Persister"])), (LabPart::Snapshots, snapshot.is_some())];
        let absent = interfaces.into_iter().filter(|(_, exists)| !exists).map(|(part, _)| part).collect();
        LabParts { missing, absent }
    }

    /// Returns true if the skeleton has a part, written or not.
    pub fn asks_for(&self, part: LabPart) -> bool {
        !self.absent.contains(&part)
    }

    /// Returns the sentence about the part to write next.
    pub fn next(&self) -> Option<String> {
        let (name, sign) = self.missing.iter().find(|part| self.asks_for(**part))?.words();
        Some(format!("Next comes {name}: {sign}."))
    }

    /// Returns true if a stage tests something that the lab asks for.
    pub fn covers(&self, stage: &Stage) -> bool {
        stage.needs.iter().all(|feature| *feature == Feature::Snapshot && self.asks_for(LabPart::Snapshots))
            && (stage.name != "persistence" || self.asks_for(LabPart::Persistence))
    }

    /// Returns the reason why the lab skips a whole stage. The first stage always runs.
    pub fn reason_to_skip_stage(&self, stage: &Stage) -> Option<String> {
        if !self.covers(stage) {
            return Some("the lab has no such part".into());
        }
        self.lacks(|part| match part {
            LabPart::Election => stage.name != "election",
            LabPart::Log => stage.faults.requests,
            LabPart::Persistence => stage.name == "persistence",
            LabPart::Snapshots => stage.faults.snapshots,
        })
    }

    /// Returns the reason why the lab skips a fixed scenario.
    pub fn reason_to_skip(&self, scenario: &Scenario) -> Option<String> {
        let actions = || scenario.steps.iter().flat_map(|step| &step.actions);
        self.lacks(|part| match part {
            LabPart::Log => actions().any(|action| matches!(action, Action::Request { .. })),
            LabPart::Persistence => actions().any(|action| matches!(action, Action::Restart(_))),
            LabPart::Election | LabPart::Snapshots => false,
        })
    }

    /// Returns the reason why the lab skips a test that needs these parts.
    pub fn lacks(&self, is_needed: impl Fn(LabPart) -> bool) -> Option<String> {
        let part = *self.missing.iter().find(|part| is_needed(**part))?;
        Some(if self.asks_for(part) { format!("needs {}", part.words().0) } else { "the lab has no Persister".into() })
    }

    /// Returns a director with only those faults of another one that the lab can survive.
    pub fn survivable<'a>(&self, director: &'a mut dyn Director) -> impl Director + use<'a> {
        SurvivableFaults { director, has_crashes: !self.missing.contains(&LabPart::Persistence) }
    }
}

struct SurvivableFaults<'a> {
    director: &'a mut dyn Director,
    has_crashes: bool,
}

impl Director for SurvivableFaults<'_> {
    fn next(&mut self, world: &World) -> Option<Step> {
        let mut step = self.director.next(world)?;
        step.actions.retain(|action| self.has_crashes || !matches!(action, Action::Crash(_) | Action::Restart(_)));
        Some(step)
    }
}
