//! The history of the user's changes in the sandbox: actions, settings, rules, text, branches and captions.
//!
//! A timeline is too large to keep one for each change, so a checkpoint has only the scenario and the moment.

use std::sync::Arc;

use raft_core::Time;
use raft_sim_classroom::whiteboard::{Cursor, Drawing};
use raft_sim_engine::timeline::Branch;
use raft_sim_scenario::Scenario;

use super::long_seek::OnReturn;
use super::{Playback, Seek};
use crate::state::quiz::Halt;

/// The number of changes that can be undone.
const MAX_CHECKPOINTS: usize = 100;

/// A direction in the history.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Travel {
    /// To before the last change.
    Undo,
    /// To the moment at which the user has undone it.
    Redo,
}

/// The run at a moment to which the user can return.
pub struct Checkpoint {
    run: Arc<Scenario>,
    cursor: Cursor,
    /// The furthest time that the run had reached.
    end: Time,
    /// The text, question or violation at which the run was waiting for the user.
    halt: Option<Halt>,
    branch_name: String,
    branches: Vec<Branch>,
    /// The story with its half-typed captions, if the change was that of a caption.
    pub story: Option<Drawing>,
}

/// The checkpoints on both sides of the present version, each with the nearest one last.
#[derive(Default)]
pub struct UndoHistory {
    earlier: Vec<Checkpoint>,
    undone: Vec<Checkpoint>,
}

impl UndoHistory {
    /// Adds the checkpoint from before a change.
    pub fn remember(&mut self, before: Checkpoint) {
        if self.earlier.len() == MAX_CHECKPOINTS {
            self.earlier.remove(0);
        }
        self.earlier.push(before);
        self.undone.clear();
    }

    /// Returns the checkpoint to which a direction leads.
    pub fn next(&self, travel: Travel) -> Option<&Checkpoint> {
        if travel == Travel::Undo { self.earlier.last() } else { self.undone.last() }
    }
}

/// Takes one step in the history, and pauses. `story` is the present one, for the way back.
pub fn travel(playback: &mut Playback, travel: Travel, story: Option<Drawing>) {
    let present = Checkpoint { story, ..Checkpoint::of(playback) };
    let UndoHistory { earlier, undone } = &mut playback.undo;
    let (from, to) = if travel == Travel::Undo { (earlier, undone) } else { (undone, earlier) };

    let Some(checkpoint) = from.pop() else { return };
    to.push(present);
    checkpoint.restore(playback);
}

impl Checkpoint {
    /// Returns the checkpoint of the present moment.
    pub fn of(playback: &Playback) -> Checkpoint {
        Checkpoint {
            run: playback.scenario().clone(),
            cursor: playback.cursor(),
            end: playback.end(),
            halt: playback.halt().cloned(),
            branch_name: playback.name().into(),
            branches: playback.branches().into(),
            story: None,
        }
    }

    /// Returns its simulated time.
    pub fn time(&self) -> Time {
        self.cursor.now
    }

    /// Returns true if the run has another scenario by now.
    pub fn is_outdated(&self, playback: &Playback) -> bool {
        !Arc::ptr_eq(&self.run, playback.scenario())
    }

    /// Returns true if an action has since replaced the part of the run after this moment.
    pub fn has_become_branch(&self, playback: &Playback) -> bool {
        let is_this = |branch: &Branch| Arc::ptr_eq(&branch.scenario, &self.run);
        playback.run().steps_done() > self.cursor.steps && playback.branches().last().is_some_and(is_this)
    }

    fn restore(self, playback: &mut Playback) {
        self.restore_branches(playback);

        let seek = Seek::Return(self.cursor, OnReturn::Show(self.halt));
        playback.return_to(playback.with_present_answers(&self.run), seek, self.end);
    }

    /// Returns to the branches of the checkpoint. Naming is no step of the history, so each branch that still exists
    /// keeps its present name, and one with a name stays even if it began after the checkpoint.
    fn restore_branches(&self, playback: &mut Playback) {
        let is_run = |branch: &Branch, run: &Scenario| branch.scenario.eq_without_labels(run);
        let mut unmatched = playback.branches().to_vec();
        let mut take_name = |run: &Scenario| {
            let index = unmatched.iter().position(|branch| is_run(branch, run))?;
            Some(unmatched.remove(index).name)
        };

        let mut branches = self.branches.clone();
        let mut place_of_open = None;
        for (index, branch) in branches.iter_mut().enumerate() {
            match take_name(&branch.scenario) {
                Some(name) => branch.name = name,
                None if is_run(branch, playback.scenario()) => place_of_open = Some(index),
                None => {}
            }
        }

        let open_name = playback.name().to_owned();
        let name = match (take_name(&self.run), place_of_open) {
            // The change has only edited the open branch.
            (None, None) => open_name,
            (name, Some(index)) => {
                branches[index].name = open_name;
                name.unwrap_or_else(|| self.branch_name.clone())
            }
            // The change has begun the open branch.
            (Some(name), None) => {
                let scenario = playback.scenario().clone();
                unmatched.push(Branch { scenario, from: self.time(), end: playback.end(), name: open_name });
                name
            }
        };

        branches.extend(unmatched.into_iter().filter(|branch| !branch.name.is_empty()));
        playback.set_branches(name, branches);
    }
}

#[cfg(test)]
mod tests {
    use raft_sim_scenario::parse;

    use super::super::MAX_EVENTS_PER_SEEK;
    use super::*;

    fn playback(text: &str) -> Playback {
        Playback::new(parse(&format!("raft 1\nservers 3\n{text}")).expect("a scenario").scenario)
    }

    fn seek(playback: &mut Playback, to: Time) {
        while !playback.seek(to) {}
    }

    fn act(playback: &mut Playback, words: &str) {
        let mut scenario = parse(&format!("raft 1\nclients 3\nat 0ms {words}")).expect("an action").scenario;
        playback.act_all(scenario.steps.remove(0).actions).expect("a possible action");
    }

    /// Returns everything that the page shows of a run.
    fn seen(playback: &Playback) -> impl PartialEq + std::fmt::Debug + use<> {
        let moment = (playback.now(), playback.end(), playback.world().events(), playback.world().digest());
        (
            moment,
            raft_sim_scenario::format(playback.scenario()),
            playback.branches().len(),
            playback.history.listed.clone(),
        )
    }

    #[test]
    fn undo_and_redo_return_to_each_version_at_its_moment() {
        let changes: [fn(&mut Playback); 7] = [
            |playback| act(playback, "set load 50/s"),
            |playback| act(playback, "write x=1 by C2"),
            |playback| act(playback, "crash S2"),
            |playback| playback.add_stop("Look.").expect("a short text"),
            |playback| playback.replace(Scenario { seed: 7, ..Scenario::clone(playback.scenario()) }),
            |playback| act(playback, "set replication pipelined"),
            |playback| _ = playback.take_branch(0),
        ];
        let mut playback = playback("at 0ms timeout S1\nat 800ms write y=1");
        let mut versions = Vec::new();
        for (change, millis) in changes.into_iter().zip([0, 300, 200, 500, 700, 450, 600]) {
            seek(&mut playback, Time::millis(millis));
            versions.push(seen(&playback));
            let before = Checkpoint::of(&playback);
            change(&mut playback);
            playback.undo.remember(before);
            seek(&mut playback, Time::seconds(1));
        }
        versions.push(seen(&playback));
        playback.play();
        let (back, forward) = (versions.iter().rev().skip(1), versions.iter().skip(1));
        for (way, version) in back.map(|it| (Travel::Undo, it)).chain(forward.map(|it| (Travel::Redo, it))) {
            travel(&mut playback, way, None);
            assert_eq!(seen(&playback), *version, "{way:?}");
            assert!(!playback.is_playing());
        }
    }

    #[test]
    fn named_branches_survive_edits_undo_and_redo() {
        let mut playback = playback("at 0ms timeout S1");
        for (millis, words) in [(500, "write x=1"), (200, "crash S2")] {
            seek(&mut playback, Time::millis(millis));
            let before = Checkpoint::of(&playback);
            act(&mut playback, words);
            playback.undo.remember(before);
        }
        playback.rename(None, "crash");
        playback.rename(Some(0), "write");

        let before = Checkpoint::of(&playback);
        playback.replace(Scenario { seed: 7, ..Scenario::clone(playback.scenario()) });
        playback.undo.remember(before);
        assert_eq!(playback.name(), "crash");

        let names_after = [
            (Travel::Undo, ["crash", "write"]),
            (Travel::Undo, ["write", "crash"]),
            (Travel::Undo, ["write", "crash"]),
            (Travel::Redo, ["write", "crash"]),
            (Travel::Redo, ["crash", "write"]),
        ];
        for (way, expected) in names_after {
            travel(&mut playback, way, None);
            let others = playback.branches().iter().map(|branch| branch.name.as_str());
            assert_eq!(Vec::from_iter([playback.name()].into_iter().chain(others)), expected);

            let crash = playback.branches().iter().find(|branch| branch.name == "crash");
            let crash = crash.map_or(playback.scenario(), |branch| &branch.scenario);
            assert!(raft_sim_scenario::format(crash).contains("crash S2"));
        }
    }

    #[test]
    fn undo_in_a_long_run_returns_to_its_event_among_those_of_one_time() {
        let mut playback = playback("at 300ms crash S1\nat 300ms crash S2\nat 300ms restart S1");
        seek(&mut playback, Time::seconds(300));
        seek(&mut playback, Time::millis(300));
        playback.step(-2);
        let (version, before) = (seen(&playback), Checkpoint::of(&playback));
        act(&mut playback, "write x=1");
        playback.undo.remember(before);

        travel(&mut playback, Travel::Undo, None);
        assert!(!playback.is_seeking() && playback.lacks_history(), "the moment comes first");
        while playback.lacks_history() {
            playback.extend_history(MAX_EVENTS_PER_SEEK);
        }
        assert_eq!(seen(&playback), version);
    }

    #[test]
    fn a_long_run_under_load_is_not_replayed_from_its_start() {
        let mut playback = playback("set load 3000/s\nset replication pipelined\nset window 128\nat 0ms timeout S1");
        seek(&mut playback, Time::seconds(3));
        assert!(playback.world().events() > 2 * MAX_EVENTS_PER_SEEK as u64);
        let state = |it: &Playback| (it.now(), it.end(), it.world().digest(), it.history.leaders.clone());
        let (version, before) = (state(&playback), Checkpoint::of(&playback));
        act(&mut playback, "set batch 1");
        assert!(!before.has_become_branch(&playback));
        playback.undo.remember(before);
        seek(&mut playback, Time::seconds(4));
        travel(&mut playback, Travel::Undo, None);
        assert_eq!(state(&playback), version);
    }
}
