//! The one history of the user's changes, in the sandbox and on the whiteboard: actions, settings, rules, text,
//! servers, branches, and all edits of a story.
//!
//! A timeline is too large to keep one for each change, so a checkpoint has only the [`OpenRun`], the moment, and
//! the version of the story editor.

use std::sync::Arc;

use raft_core::Time;
use raft_sim_classroom::whiteboard::{Cursor, Drawing};
use raft_sim_engine::timeline::Branch;
use raft_sim_scenario::Scenario;

use super::repairs::as_played_by;
use super::{Cause, Playback};
use crate::state::learning::quiz::Halt;
use crate::state::playback::long_seek::{OnReturn, Seek};
use crate::state::run::first_run;
use crate::state::run::open_run::{Extras, OpenRun, Servers};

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

/// The place of an edit in the history.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum UndoStep {
    /// It is a step.
    Own,
    /// It is one step together with the keystrokes right before it.
    Typing,
    /// It is a keystroke that replaces a selection. It begins a step, so that Undo returns those words.
    TypingAnew,
    /// Undo does not stop at it.
    None,
}

/// A story as its editor has it, with the half-typed captions and all else that its scenario lacks.
#[derive(Clone, PartialEq, Debug)]
pub struct StoryVersion {
    /// The number of the editing session. One run can pass through several stories.
    pub session: u64,
    /// The version.
    pub drawing: Drawing,
}

/// The run at a moment to which the user can return.
pub struct Checkpoint {
    pub(super) run: OpenRun,
    cursor: Cursor,
    /// The furthest time that the run had reached.
    end: Time,
    /// The text, question or violation at which the run was waiting for the user.
    halt: Option<Halt>,
    story: Option<StoryVersion>,
}

/// The checkpoints on both sides of the present version, each with the nearest one last.
#[derive(Default)]
pub struct UndoHistory {
    earlier: Vec<Checkpoint>,
    undone: Vec<Checkpoint>,
    /// The branches that the user has deleted. The checkpoints still have them.
    pub(super) deleted: Vec<Arc<Scenario>>,
    /// The moment at which the user is typing, if the latest edit was a keystroke.
    typing_at: Option<Cursor>,
    /// True while further edits belong to the latest step, as those of one click do.
    pub is_joining: bool,
    /// The latest version of a story editor.
    pub(super) story: Option<StoryVersion>,
}

impl UndoHistory {
    /// Returns the latest version of a story editor. After Undo, the editor has to take it.
    pub fn story(&self) -> Option<&StoryVersion> {
        self.story.as_ref()
    }

    /// Returns the checkpoint to which a direction leads.
    pub fn next(&self, travel: Travel) -> Option<&Checkpoint> {
        if travel == Travel::Undo { self.earlier.last() } else { self.undone.last() }
    }

    /// Adds the checkpoint from before a change, unless that joins the latest step. Returns true if it is added.
    fn add(&mut self, before: Checkpoint, step: UndoStep, after: Cursor) -> bool {
        let goes_on_typing = step == UndoStep::Typing && self.typing_at == Some(before.cursor);
        self.typing_at = (step != UndoStep::Own).then_some(after);
        self.undone.clear();
        if self.is_joining || goes_on_typing {
            return false;
        }

        if self.earlier.len() == MAX_CHECKPOINTS {
            self.earlier.remove(0);
        }
        self.earlier.push(before);
        true
    }
}

impl Checkpoint {
    pub(super) fn of(playback: &Playback) -> Checkpoint {
        Checkpoint {
            run: playback.open_run(),
            cursor: playback.cursor(),
            end: playback.end(),
            halt: playback.halt().cloned(),
            story: playback.undo.story.clone(),
        }
    }

    /// Returns its simulated time.
    pub fn time(&self) -> Time {
        self.cursor.now
    }

    /// Returns true if an action has since replaced the part of the run after this moment.
    pub(super) fn has_become_branch(&self, playback: &Playback) -> bool {
        let is_this = |branch: &Branch| Arc::ptr_eq(&branch.scenario, &self.run.scenario);
        playback.run().steps_done() > self.cursor.steps && playback.branches().last().is_some_and(is_this)
    }
}

impl Playback {
    /// Records an edit in the history, if it has changed the run. Returns true if Undo has another step.
    pub(super) fn remember(&mut self, before: Checkpoint, cause: Cause, step: UndoStep) -> bool {
        let is_unchanged = Arc::ptr_eq(&before.run.scenario, self.scenario())
            && before.run.extras.servers == self.servers()
            && before.story == self.undo.story;
        if is_unchanged || cause == Cause::Page || step == UndoStep::None {
            return false;
        }
        self.undo.add(before, step, self.cursor())
    }

    /// Removes the step that has turned a story into the open run, because that story is about to return.
    pub(super) fn forget_copy_of(&mut self, story: &Arc<Scenario>) {
        if self.scenario() != story {
            self.undo.earlier.pop_if(|checkpoint| checkpoint.run.scenario == *story);
            self.undo.undone.clear();
        }
    }

    pub(super) fn travel(&mut self, travel: Travel) {
        let present = Checkpoint::of(self);
        let UndoHistory { earlier, undone, typing_at, .. } = &mut self.undo;
        let (from, to) = if travel == Travel::Undo { (earlier, undone) } else { (undone, earlier) };

        let Some(checkpoint) = from.pop() else { return };
        to.push(present);
        *typing_at = None;
        self.restore(checkpoint);
    }

    fn restore(&mut self, checkpoint: Checkpoint) {
        let (name, branches) = self.branches_to_restore(&checkpoint);
        let Checkpoint { run: OpenRun { scenario, extras }, cursor, end, halt, story } = checkpoint;
        let Extras { name: _, branches: _, servers, role, work } = extras;

        let scenario = Arc::unwrap_or_clone(scenario);
        if servers == self.servers() {
            self.receive(scenario);
        } else {
            self.timeline.servers = servers;
            self.begin_with_answers(as_played_by(servers, scenario, None));
        }
        self.timeline.role = role;
        // The fields keep their texts.
        self.timeline.work.document = work.document;
        self.undo.story = story;
        self.timeline.inner.set_branches(name, branches);
        self.return_to(Seek::Return(cursor, OnReturn::Show(halt)), end);
    }

    /// Returns the name and the branches of a checkpoint. Naming and deleting are no steps of the history: a deleted
    /// branch stays away, each other one keeps its present name, and a named or restored one stays even if it is newer.
    fn branches_to_restore(&self, checkpoint: &Checkpoint) -> (String, Vec<Branch>) {
        let OpenRun { scenario, extras } = &checkpoint.run;
        let mut unmatched = self.branches().to_vec();
        let mut take_name = |run: &Scenario| {
            let index = unmatched.iter().position(|branch| is_same_branch(&branch.scenario, run))?;
            Some(unmatched.remove(index).name)
        };

        let mut branches = extras.branches.clone();
        branches.retain(|branch| !self.is_deleted(&branch.scenario));
        let mut place_of_open = None;
        for (index, branch) in branches.iter_mut().enumerate() {
            match take_name(&branch.scenario) {
                Some(name) => branch.name = name,
                None if is_same_branch(&branch.scenario, self.scenario()) => place_of_open = Some(index),
                None => {}
            }
        }

        let open_name = self.name().to_owned();
        let name = match (take_name(scenario), place_of_open) {
            // The change has only edited the open branch.
            (None, None) => open_name,
            (name, Some(index)) => {
                branches[index].name = open_name;
                name.unwrap_or_else(|| extras.name.clone())
            }
            // The change has begun the open branch.
            (Some(name), None) => {
                unmatched.push(Branch { from: checkpoint.time(), name: open_name, ..self.as_branch() });
                name
            }
        };

        let is_restored = |branch: &Branch| self.undo.deleted.iter().any(|run| is_same_branch(run, &branch.scenario));
        for named in unmatched.into_iter().filter(|branch| !branch.name.is_empty() || is_restored(branch)) {
            let scenario = as_played_by(extras.servers, Scenario::clone(&named.scenario), None).into();
            branches.push(Branch { scenario, ..named });
        }
        (name, branches)
    }

    /// Returns true if the user has deleted a branch, and has neither restored it nor made it again.
    fn is_deleted(&self, branch: &Scenario) -> bool {
        let is_this = |run: &Arc<Scenario>| is_same_branch(run, branch);
        let mut present = self.branches().iter().map(|other| &other.scenario).chain([self.scenario()]);
        self.undo.deleted.iter().any(is_this) && !present.any(is_this)
    }
}

/// Returns true if two scenarios are the same branch, whichever servers play them.
fn is_same_branch(a: &Scenario, b: &Scenario) -> bool {
    if a.programs == b.programs && a.starts == b.starts {
        return a.eq_without_labels(b);
    }
    let [a, b] = [a, b].map(|run| as_played_by(Servers::BuiltIn, first_run::without_value(run.clone()), None));
    a.eq_without_labels(&b)
}

#[cfg(test)]
mod tests {
    use raft_sim_scenario::parse;

    use super::*;
    use crate::state::playback::{BranchEdit, Edit, MAX_EVENTS_PER_SEEK};

    fn playback(text: &str) -> Playback {
        Playback::new(parse(&format!("raft 1\nservers 3\n{text}")).expect("a scenario").scenario)
    }

    fn seek(playback: &mut Playback, to: Time) {
        while !playback.seek(to) {}
    }

    fn act(playback: &mut Playback, words: &str) {
        let mut scenario = parse(&format!("raft 1\nclients 3\nat 0ms {words}")).expect("an action").scenario;
        playback.edit(Edit::Act(scenario.steps.remove(0).actions));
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
            |playback| playback.edit(Edit::AddStop("Look.".into())),
            |playback| {
                playback.edit(Edit::Replace(Box::new(Scenario { seed: 7, ..Scenario::clone(playback.scenario()) })))
            },
            |playback| act(playback, "set replication pipelined"),
            |playback| _ = playback.apply(Edit::TakeBranch(0)).is_ok(),
        ];
        let mut playback = playback("at 0ms timeout S1\nat 800ms write y=1");
        let mut versions = Vec::new();
        for (change, millis) in changes.into_iter().zip([0, 300, 200, 500, 700, 450, 600]) {
            seek(&mut playback, Time::millis(millis));
            versions.push(seen(&playback));
            change(&mut playback);
            seek(&mut playback, Time::seconds(1));
        }
        versions.push(seen(&playback));
        playback.play();
        let (back, forward) = (versions.iter().rev().skip(1), versions.iter().skip(1));
        for (way, version) in back.map(|it| (Travel::Undo, it)).chain(forward.map(|it| (Travel::Redo, it))) {
            playback.edit(Edit::Travel(way));
            assert_eq!(seen(&playback), *version, "{way:?}");
            assert!(!playback.is_playing());
        }
    }

    #[test]
    fn named_branches_survive_edits_undo_and_redo() {
        let mut playback = playback("at 0ms timeout S1");
        for (millis, words) in [(500, "write x=1"), (200, "crash S2")] {
            seek(&mut playback, Time::millis(millis));
            act(&mut playback, words);
        }
        playback.edit(Edit::Branch(BranchEdit::Rename(None, "crash".into())));
        playback.edit(Edit::Branch(BranchEdit::Rename(Some(0), "write".into())));

        playback.edit(Edit::Replace(Box::new(Scenario { seed: 7, ..Scenario::clone(playback.scenario()) })));
        assert_eq!(playback.name(), "crash");

        let names_after = [
            (Travel::Undo, ["crash", "write"]),
            (Travel::Undo, ["write", "crash"]),
            (Travel::Undo, ["write", "crash"]),
            (Travel::Redo, ["write", "crash"]),
            (Travel::Redo, ["crash", "write"]),
        ];
        for (way, expected) in names_after {
            playback.edit(Edit::Travel(way));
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
        let version = seen(&playback);
        act(&mut playback, "write x=1");

        playback.edit(Edit::Travel(Travel::Undo));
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
        let version = state(&playback);
        act(&mut playback, "set batch 1");
        assert!(playback.branches().is_empty());
        seek(&mut playback, Time::seconds(4));
        playback.edit(Edit::Travel(Travel::Undo));
        assert_eq!(state(&playback), version);
    }

    #[test]
    fn the_keystrokes_of_one_caption_are_one_step() {
        let mut playback = playback("at 0ms timeout S1");
        for (millis, typed) in [(100, "O"), (100, "One."), (200, "T"), (200, "Two.")] {
            if playback.now() != Time::millis(millis) {
                seek(&mut playback, Time::millis(millis));
            }
            playback.edit(Edit::CaptionHere(typed.into()));
        }

        for expected in [&["One."][..], &[]] {
            playback.edit(Edit::Travel(Travel::Undo));
            assert_eq!(Vec::from_iter(playback.captions().into_iter().map(|(_, text)| text)), expected);
        }
    }

    #[test]
    fn each_edit_of_a_rule_leaves_one_branch_and_none_twice() {
        let mut playback = playback("at 0ms timeout S1");
        let rules = |text: &str| parse(&format!("raft 1\n{text}")).expect("rules").scenario.rules;
        let [paper, one, two] = ["", "rule majority = 1", "rule majority = 2"].map(rules);

        for (edited, others) in [(&one, vec![&paper]), (&paper, vec![&one]), (&two, vec![&one, &paper])] {
            playback.edit_rules(edited.clone());
            assert_eq!(Vec::from_iter(playback.branches().iter().map(|branch| &branch.scenario.rules)), others);
        }
    }
}
