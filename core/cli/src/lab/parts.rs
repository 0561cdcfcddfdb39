//! The parts of a half-finished lab, and the tests that it can pass.
//!
//! The *skeleton* is the code that the course hands out. Some courses leave out persistence or snapshots.

use raft_sim_engine::world::World;
use raft_sim_scenario::{Action, Scenario, Step};
use raft_sim_suite::Feature;
use raft_sim_suite::run::Director;
use raft_sim_suite::stages::Stage;

use super::hooks::SAVE_CALLS;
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
    fn name_and_sign(self) -> (&'static str, &'static str) {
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
    not_in_skeleton: Vec<LabPart>,
}

impl LabParts {
    /// Looks for each part in the student's files.
    pub(super) fn of(files: &[GoFile]) -> LabParts {
        let count = |code: &str| files.iter().map(|file| file.code.matches(code).count()).sum::<usize>();
        let has = |signs: &[&str]| signs.iter().any(|sign| count(sign) > 0);

        // The skeleton has one call, in `sendRequestVote`. It does not count while that function is only declared.
        let unused_calls = usize::from(count("sendRequestVote(") == 1);
        let snapshot_body = files.iter().find_map(|file| {
            let declaration = &file.code[file.function(Some("Raft"), "Snapshot")?..];
            declaration.split_once('{').map(|(_, body)| body.trim_start())
        });
        let has_empty_snapshot = snapshot_body.is_some_and(|body| body.starts_with('}'));

        let parts = [
            (LabPart::Election, count(".Call(") > unused_calls),
            (LabPart::Log, has(&["ApplyMsg{", "ApplyMsg {", "CommandValid:", ".CommandValid", ".Command ="])),
            (LabPart::Persistence, has(&SAVE_CALLS)),
            (LabPart::Snapshots, !has_empty_snapshot),
        ];
        let missing = parts.into_iter().filter(|(_, is_written)| !is_written).map(|(part, _)| part).collect();

        let mut not_in_skeleton = Vec::new();
        if !has(&["Persister"]) {
            not_in_skeleton.push(LabPart::Persistence);
        }
        if snapshot_body.is_none() {
            not_in_skeleton.push(LabPart::Snapshots);
        }
        LabParts { missing, not_in_skeleton }
    }

    /// Returns true if the skeleton has a part, written or not.
    pub fn asks_for(&self, part: LabPart) -> bool {
        !self.not_in_skeleton.contains(&part)
    }

    /// Returns the sentence about the part to write next.
    pub fn next(&self) -> Option<String> {
        let (name, sign) = self.missing.iter().find(|part| self.asks_for(**part))?.name_and_sign();
        Some(format!("Next comes {name}: {sign}."))
    }

    /// Returns true if a stage tests something that the lab asks for.
    pub fn covers(&self, stage: &Stage) -> bool {
        // Snapshots are the only optional input that a lab can handle.
        let supports = |feature: &Feature| *feature == Feature::Snapshot && self.asks_for(LabPart::Snapshots);
        let lacks_persister = stage.name == "persistence" && !self.asks_for(LabPart::Persistence);
        stage.needs.iter().all(supports) && !lacks_persister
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
        let actions = || scenario.actions();
        self.lacks(|part| match part {
            LabPart::Log => actions().any(|action| matches!(action, Action::Request { .. })),
            LabPart::Persistence => actions().any(|action| matches!(action, Action::Restart(_))),
            LabPart::Election | LabPart::Snapshots => false,
        })
    }

    /// Returns the reason why the lab skips a test that needs these parts.
    pub fn lacks(&self, is_needed: impl Fn(LabPart) -> bool) -> Option<String> {
        let part = *self.missing.iter().find(|part| is_needed(**part))?;
        let (name, _) = part.name_and_sign();
        // Only persistence can be both missing and not in the skeleton.
        Some(if self.asks_for(part) { format!("needs {name}") } else { "the lab has no Persister".into() })
    }

    /// Wraps a director, and drops its crashes and restarts if the lab saves nothing yet.
    pub fn survivable<'a>(&self, director: &'a mut dyn Director) -> impl Director + use<'a> {
        SurvivableFaults { director, allows_crashes: !self.missing.contains(&LabPart::Persistence) }
    }
}

struct SurvivableFaults<'a> {
    director: &'a mut dyn Director,
    allows_crashes: bool,
}

impl Director for SurvivableFaults<'_> {
    fn next(&mut self, world: &World) -> Option<Step> {
        let mut step = self.director.next(world)?;
        if !self.allows_crashes {
            step.actions.retain(|action| !matches!(action, Action::Crash(_) | Action::Restart(_)));
        }
        Some(step)
    }
}
