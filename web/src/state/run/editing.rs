//! [`Page::apply`], by which every feature changes the open run. [`Playback::apply`] repairs the run itself, and this
//! file adapts the page around it: the layout, the selection and the notices.

use std::cell::RefCell;
use std::sync::{Arc, Weak};

use raft_core::Time;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Scenario, text};

use super::work::DraftField;
use super::{first_run, undo};
use crate::signal::*;
use crate::state::page::{Page, Topic};
use crate::state::place::activity::{Layout, RunKind};
use crate::state::playback::{Applied, Cause, Edit, Playback};
use crate::state::recent;
use crate::text::common;

/// Fires when the extras of the run may have changed. `Page::branches` would rebuild the field with a branch's name.
#[derive(Default)]
struct ExtrasChanges(Trigger);

/// The run that the user has last turned into another exercise.
#[derive(Default)]
struct OriginalExercise(RefCell<Option<Arc<Scenario>>>);

/// The run that the page has last made of the user's rule. Its steps are not the user's.
#[derive(Default)]
struct CheckedRun(RefCell<Weak<Scenario>>);

impl Page {
    /// Makes an edit. If it is impossible, a notice says why, and the result is false.
    pub fn apply(&self, edit: Edit) -> bool {
        if needs_sandbox(&edit) && self.embed_options.readonly {
            return false;
        }
        self.try_apply(edit).map_err(|why| self.refuse(why)).is_ok()
    }

    /// Like [`Page::apply`], for a caller that shows the reason of a refusal itself.
    pub fn try_apply(&self, edit: Edit) -> Result<(), Text> {
        if needs_sandbox(&edit) {
            self.experiment();
        }

        let CheckedRun(checked) = self.state();
        let is_check = matches!(edit, Edit::Attempt { .. });
        let replaces_check = is_check && checked.borrow().as_ptr() == Arc::as_ptr(&self.scenario());
        if !replaces_check && self.read(|playback| drops_work(&edit, playback)) {
            recent::set_aside(*self);
        }

        let cause = self.read(|playback| edit.cause(playback));
        let is_users = self.read(|playback| edit.is_users(playback));
        let is_typed = edit.is_typed();
        let is_travel = matches!(edit, Edit::Travel(_));
        let before = self.scenario();
        let result = self.update(|model| model.playback.apply(edit));
        if is_check {
            checked.replace(Arc::downgrade(&self.scenario()));
        }

        // The selected server or message can be missing in the other version.
        if is_travel || (cause == Cause::Change && !has_same_participants(&before, &self.scenario())) {
            self.reset_selections();
        }
        if let Ok(applied) = result
            && cause != Cause::Page
        {
            self.follow_users_edit(&before, cause, applied);
        }
        if result.is_ok() && is_users {
            recent::note_edit(*self, is_typed);
        }
        self.pace.set_if_new(self.read(|playback| playback.pace));
        self.refresh();
        self.notify_extras();
        result.map(|_| ())
    }

    /// Makes an edit that puts another run at its start, and takes that run to a time.
    pub fn apply_from_start(&self, edit: Edit, at: Time, playing: bool) {
        self.reset_selections();
        self.apply(edit);
        self.show_new_run(at, playing);
    }

    fn follow_users_edit(&self, before: &Arc<Scenario>, cause: Cause, applied: Applied) {
        self.update(|model| {
            model.note_change();
            model.returns += u64::from(cause == Cause::Return);
            if cause != Cause::Action {
                model.painter.forget();
            }
        });

        self.withdraw_notice(Topic::Refusal);
        self.follow_exercise(before, applied.is_other_exercise);
        undo::follow(*self, applied);

        // The home page promises that the data is safe, so a fault such as a wiped disk moves the run to the sandbox.
        let is_on_home_page = self.layout.get_untracked() == Layout::Start;
        if is_on_home_page && first_run::kind_of(&self.scenario()) != RunKind::Home {
            self.show_tools();
        }
    }

    /// Says that the run is another exercise, until the original one returns.
    fn follow_exercise(&self, before: &Arc<Scenario>, is_other_exercise: bool) {
        let OriginalExercise(original) = self.state();
        if is_other_exercise {
            original.replace(Some(before.clone()));
            let consequence = text!("Its solutions do not count for the original one. Undo takes your change back.");
            self.inform_about(Topic::OtherExercise, text!("This is now another exercise."), consequence);
        } else if original.borrow().as_ref().is_some_and(|original| original.eq_without_labels(&self.scenario())) {
            self.withdraw_notice(Topic::OtherExercise);
        }
    }

    /// Tells the user why an action is not possible.
    pub fn refuse(&self, why: Text) {
        self.refuse_with(common::error(why));
    }

    /// Shows the sentence about a refusal. The heading names the time, because the notice stays while the run goes on.
    pub(super) fn refuse_with(&self, sentence: Text) {
        let heading = text!("This action was not possible at {time}.", time = common::moment(self.now()));
        self.inform_about(Topic::Refusal, heading, sentence);
    }

    /// Returns the text in a field that a button has yet to apply, and subscribes to it.
    pub fn draft(&self, field: DraftField) -> Option<String> {
        self.track_extras();
        self.read(|playback| playback.work().draft(field).map(String::from))
    }

    /// Keeps the text of such a field with the run, or forgets it for `None`.
    pub fn set_draft(&self, field: DraftField, text: Option<String>) {
        if self.read(|playback| playback.work().draft(field) != text.as_deref()) {
            self.apply(Edit::Draft(field, text));
        }
    }

    /// Subscribes to the extras of the run, such as its branches with their names.
    pub fn track_extras(&self) {
        self.branches.track();
        self.state::<ExtrasChanges>().0.track();
    }

    pub(super) fn notify_extras(&self) {
        self.state::<ExtrasChanges>().0.notify();
    }
}

/// Returns true if an edit takes work out of the run, although the user neither deletes nor undoes that.
fn drops_work(edit: &Edit, playback: &Playback) -> bool {
    let run = playback.scenario();
    match edit {
        Edit::Type(typed) => playback.is_other_document(typed),
        Edit::Variant(variant) => !variant.steps.starts_with(&run.steps),
        Edit::Rules { .. } => run.has_sample_solution(),
        Edit::Attempt { .. } => run.has_sample_solution() || !run.is_intact() || run.steps.len() > run.given_steps(),
        _ => false,
    }
}

/// Returns true for an edit after which a story, a lesson or a level can no longer drive the run.
fn needs_sandbox(edit: &Edit) -> bool {
    matches!(edit, Edit::Act(_) | Edit::Replace(_) | Edit::Type(_) | Edit::Rules { .. })
}

/// Returns true if two scenarios have the same servers and clients.
fn has_same_participants(a: &Scenario, b: &Scenario) -> bool {
    a.servers == b.servers
        && a.learners == b.learners
        && a.spares == b.spares
        && a.newcomers() == b.newcomers()
        && a.clients == b.clients
}
