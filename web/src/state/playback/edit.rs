//! The one way to change the open run: [`Playback::apply`] with an [`Edit`].
//!
//! An edit only says what changes. `apply` then makes the *repairs*, which keep the other features true of the changed
//! run (`repairs.rs`), and takes the checkpoint for Undo. Outside this module, the timeline can only move
//! (`guarded.rs`), so no other code can change the run and forget one of these.
//!
//! A new kind of edit needs a variant, a row in [`Edit::treatment`], and an arm in `execute`.

mod guarded;
mod repairs;

mod acting;
mod replays;
mod stops;
mod captions;
mod servers;
mod branches;
mod undo;

use std::sync::Arc;

use raft_core::Time;
use raft_sim_classroom::whiteboard::Cursor;
use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_explain::storyboard::Line;
use raft_sim_scenario::programs::answers::Answers;
use raft_sim_scenario::rule::EditedRule;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Scenario};

pub use self::branches::BranchEdit;
pub use self::captions::TypedCaptions;
pub(super) use self::guarded::GuardedTimeline;
pub use self::servers::for_program;
use self::undo::Checkpoint;
pub use self::undo::{StoryVersion, Travel, UndoHistory, UndoStep};
use super::{Pace, Playback};
use crate::state::run::open_run::{OpenRun, Role};
use crate::state::run::work::DraftField;

/// A change of the open run.
#[derive(Debug)]
pub enum Edit {
    /// Executes actions now, as one step. In the past this starts a new branch, and the old one is kept.
    Act(Vec<Action>),
    /// Makes a manual network automatic, if [`Playback::can_flow`].
    LetFlow,
    /// Lets time pass without the later steps. An empty step records this.
    Wait(Time),
    /// Ends the script at the stop inside a step at which the reader has left the viewer.
    CutOpenStep,

    /// Plays another version of the scenario up to the same time. If only words differ, the moment and the end stay.
    Replace(Box<Scenario>),
    /// Like `Replace`, for a text that the user has typed. Only this makes them the author of an exercise.
    Type(Box<Scenario>),
    /// Replays the run with exactly these bugs and edited rules, up to the present time or the first violation.
    Rules { bugs: Vec<Bug>, rules: Vec<EditedRule> },
    /// Like `Replace`, but stays at the start. `Page::enter_variant` uses it for a version that gets its own place.
    Variant(Box<Scenario>),
    /// Shows another run from its start as the user's attempt at an exercise, such as one in which their rule fails.
    Attempt { exercise: Arc<Scenario>, run: Box<Scenario> },
    /// Returns to the start of this exercise, without the user's steps and rules.
    StartOver(Box<Scenario>),

    /// Gives the run another title.
    Title(String),
    /// Adds a stop at the present moment, even right after another one.
    AddStop(String),
    /// Adds, replaces or, for an empty text, removes the user's caption of the present moment.
    CaptionHere(String),
    /// Replaces one of [`Playback::captions`], or removes it for an empty text.
    Caption(Line, String),
    /// Keeps all captions that an author has only typed.
    TypedCaptions(TypedCaptions),
    /// Writes the user's answer to the shown question. Until it is final, the question's reason stays hidden.
    Answer { text: String, is_final: bool },
    /// Keeps the text of a field that a button has yet to apply, or forgets it for `None`.
    Draft(DraftField, Option<String>),
    /// Takes a version of the story editor. It precedes the [`Edit::Story`] that shows it, and is the step for Undo.
    Drawing(Box<StoryVersion>, UndoStep),
    /// Shows the story of an editor at the editor's moment.
    Story(Arc<Scenario>, Cursor),
    /// Like `Story`, for the story of which Auto has played a copy. Undo forgets that copy.
    ReturnToStory(Arc<Scenario>, Cursor),

    /// Lists all texts as supplied, as those of a chapter are.
    SupplyAll,
    /// Removes the label `show`, because the reader experiments with the run.
    ShowEverything,

    /// Lets the user's program be the servers, from the start of the run.
    UseProgram,
    /// Lets the program of `raftlab play` take over at the present time. Nobody has asked for it, so it is no step.
    DefaultToProgram,
    /// Takes more answers of the program, and goes on with the move that has waited for them.
    Answers(Answers),
    /// Takes the answers of a changed program, and plays them up to the present time.
    NewProgram(Answers),

    /// Switches to another branch, and goes to the time at which it separates. The open branch is kept.
    TakeBranch(usize),
    /// Changes the list of branches.
    Branch(BranchEdit),
    /// Takes one step in the history, and pauses.
    Travel(Travel),
}

/// The meaning of an edit for the repairs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Cause {
    /// The user acts on the world that is shown, so an unfinished move ends.
    Action,
    /// The user changes the run in another way. Like an action, this begins an attempt at an exercise.
    Change,
    /// A story editor changes the run. This begins an attempt too, but the editor decides about the look.
    Editor,
    /// A version returns that the user has had before.
    Return,
    /// The page completes the run, and the user sees no change.
    Page,
}

/// The differences in how [`Playback::apply`] treats the edits.
#[derive(Clone, Copy)]
struct Treatment {
    cause: Cause,
    undo: UndoStep,
    /// True if the user must be told when it turns their exercise into another one.
    reports_other_exercise: bool,
}

/// The consequences of an edit that the user must be told.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Applied {
    /// True if Undo has another step now.
    pub is_undo_step: bool,
    /// The time of an action that has turned the later run into a branch.
    pub replaced_future: Option<Time>,
    /// True if the user has turned the exercise that they were solving into another one.
    pub is_other_exercise: bool,
}

impl Edit {
    /// Returns its meaning.
    pub fn cause(&self, playback: &Playback) -> Cause {
        self.treatment(playback).cause
    }

    /// Returns true if it brings words of the user, which nobody could make again by a few clicks.
    pub fn is_typed(&self) -> bool {
        match self {
            Edit::Type(_) | Edit::Title(_) | Edit::Answer { .. } | Edit::Branch(BranchEdit::Rename(..)) => true,
            Edit::AddStop(_) | Edit::CaptionHere(_) | Edit::Caption(..) | Edit::TypedCaptions(_) => true,
            Edit::Draft(_, text) => text.is_some(),
            Edit::Drawing(_, step) => *step != UndoStep::None,
            Edit::Rules { rules, .. } => !rules.is_empty(),
            _ => false,
        }
    }

    /// Returns true if the user has asked for it, even if Undo does not stop at it.
    pub fn is_users(&self, playback: &Playback) -> bool {
        self.cause(playback) != Cause::Page || matches!(self, Edit::Branch(_) | Edit::Draft(..))
    }

    fn treatment(&self, playback: &Playback) -> Treatment {
        let (cause, undo) = match self {
            Edit::Act(_) | Edit::LetFlow | Edit::Wait(_) | Edit::AddStop(_) => (Cause::Action, UndoStep::Own),
            Edit::Replace(_) | Edit::Type(_) | Edit::Rules { .. } | Edit::Variant(_) => (Cause::Change, UndoStep::Own),
            Edit::Attempt { .. } => (Cause::Change, UndoStep::Own),
            Edit::Title(_) | Edit::Caption(..) | Edit::TypedCaptions(_) => (Cause::Change, UndoStep::Own),
            // A second start of the program leaves nothing to return to.
            Edit::UseProgram if playback.has_live_program() => (Cause::Change, UndoStep::None),
            Edit::UseProgram => (Cause::Change, UndoStep::Own),
            Edit::TakeBranch(_) | Edit::StartOver(_) => (Cause::Return, UndoStep::Own),
            // Their fields save while the user types.
            Edit::CaptionHere(_) | Edit::Answer { .. } => (Cause::Action, UndoStep::Typing),
            // The way back is the link to the story's stop.
            Edit::CutOpenStep => (Cause::Action, UndoStep::None),
            // The editor only follows another edit.
            Edit::Drawing(_, UndoStep::None) => (Cause::Page, UndoStep::None),
            Edit::Drawing(_, step) => (Cause::Editor, *step),
            Edit::Story(..) | Edit::ReturnToStory(..) => (Cause::Editor, UndoStep::None),
            // A field has the browser's own undo.
            Edit::Draft(..) => (Cause::Page, UndoStep::None),
            Edit::Travel(_) => (Cause::Return, UndoStep::None),
            // Names outlast Undo, and a deleted branch has a button that restores it.
            Edit::Branch(_) => (Cause::Page, UndoStep::None),
            Edit::SupplyAll | Edit::ShowEverything => (Cause::Page, UndoStep::None),
            Edit::DefaultToProgram | Edit::Answers(_) | Edit::NewProgram(_) => (Cause::Page, UndoStep::None),
        };
        // Redo makes a change once more.
        let reports_other_exercise = cause == Cause::Change || matches!(self, Edit::Travel(Travel::Redo));
        Treatment { cause, undo, reports_other_exercise }
    }
}

impl Playback {
    /// Makes an edit with all its repairs. The error says why the edit is impossible, and the run is then unchanged.
    pub fn apply(&mut self, edit: Edit) -> Result<Applied, Text> {
        let Treatment { cause, undo, reports_other_exercise } = edit.treatment(self);
        let is_typed = edit.is_typed();
        self.timeline.work.document = Some(self.document());
        let before = Checkpoint::of(self);
        if cause == Cause::Action {
            self.unfinished = None;
        }

        self.execute(edit)?;
        self.timeline.work.has_typed_text |= is_typed;
        self.repair(&before.run.scenario, cause);
        self.sync_history();
        if cause != Cause::Action {
            self.confirm_answers(&before.run.scenario);
        }
        self.follow_speed_of_scenario(&before.run.scenario);
        debug_assert!(
            self.timeline.is_consistent(),
            "the scenario disagrees with the servers or with its `supplied` line"
        );

        let is_other_exercise = reports_other_exercise && self.has_made_other_exercise(&before.run);
        let replaced_future = (cause == Cause::Action && before.has_become_branch(self)).then(|| before.time());
        let is_undo_step = self.remember(before, cause, undo);
        Ok(Applied { is_undo_step, replaced_future, is_other_exercise })
    }

    fn execute(&mut self, edit: Edit) -> Result<(), Text> {
        match edit {
            Edit::Act(actions) => self.act_now(actions)?,
            Edit::LetFlow => self.let_flow()?,
            Edit::Wait(until) => self.wait_until(until)?,
            Edit::CutOpenStep => self.cut_open_step(),
            Edit::Replace(scenario) => self.replace(*scenario),
            Edit::Type(scenario) => self.replace_by_typed(*scenario),
            Edit::Rules { bugs, rules } => self.change_rules(bugs, rules),
            Edit::Variant(scenario) => self.begin_variant(*scenario),
            Edit::Attempt { exercise, run } => self.show_attempt(exercise, *run),
            Edit::StartOver(exercise) => self.show_from_start(exercise.with_labels_of(self.scenario())),
            Edit::Title(title) => self.receive(Scenario { title, ..Scenario::clone(self.scenario()) }),
            Edit::AddStop(typed) => self.add_stop(&typed)?,
            Edit::CaptionHere(typed) => self.set_caption_here(&typed)?,
            Edit::Caption(line, typed) => self.edit_caption(line, &typed)?,
            Edit::TypedCaptions(typed) => self.keep_typed_captions(typed)?,
            Edit::Answer { text, is_final } => self.write_answer(&text, is_final),
            Edit::Draft(field, text) => self.timeline.work.set_draft(field, text),
            Edit::Drawing(version, _) => self.undo.story = Some(*version),
            Edit::Story(story, cursor) => self.show_story(&story, cursor),
            Edit::ReturnToStory(story, cursor) => {
                self.forget_copy_of(&story);
                self.show_story(&story, cursor);
            }
            Edit::SupplyAll => self.receive(Scenario::clone(self.scenario()).supplied_from(0)),
            Edit::ShowEverything => {
                let labels = self.scenario().labels.showing(None);
                self.receive(Scenario { labels, ..Scenario::clone(self.scenario()) });
            }
            Edit::UseProgram => self.use_program(),
            Edit::DefaultToProgram => self.hand_to_program(Scenario::clone(self.scenario()), self.goal_or_now()),
            Edit::Answers(answers) => self.take_answers(answers),
            Edit::NewProgram(answers) => self.take_new_program(answers),
            Edit::TakeBranch(index) => self.take_branch(index)?,
            Edit::Branch(edit) => self.edit_branches(edit)?,
            Edit::Travel(travel) => self.travel(travel),
        }
        Ok(())
    }

    fn has_made_other_exercise(&self, before: &OpenRun) -> bool {
        let was_solving = before.scenario.is_exercise() && before.extras.role != Role::Author;
        was_solving && *self.role() == Role::Author
    }

    /// The user's choice of speed stays, unless an edit changes the scenario's own speed.
    fn follow_speed_of_scenario(&mut self, previous: &Scenario) {
        let pace = Pace::of_scenario(self.scenario());
        if pace != Pace::of_scenario(previous) {
            self.pace = pace;
        }
    }
}
