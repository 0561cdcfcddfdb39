//! The caption under the picture: the author's note while it lasts, and otherwise what the cluster does now.
//!
//! A caption follows from the present moment and the records before it, so it is the same after playing, stepping and
//! opening a link. It names a phase and not a single event, because the automatic pace waits for each caption. Where
//! the outcome is open, it says how things are and predicts nothing. `tests/it/judge/situations.rs` checks each
//! sentence.

mod cluster;
mod elections;
mod given_up;
mod load;
mod members;
mod outcomes;
mod replication;
mod waiting;

use alloc::borrow::ToOwned;
use alloc::vec::Vec;

use raft_core::{Note, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::outside::Reportable;
use raft_sim_engine::world::run::Run;
use raft_sim_engine::world::run::by_move::RunByMove;
use raft_sim_scenario::text::{Form, Text};
use raft_sim_scenario::{Action, Trigger};

pub use cluster::Cluster;

/// The number of entries at the end of a log, and of the latest records, that a caption looks at.
const RECENT: usize = 64;

/// The caption of a moment.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Caption {
    /// Its sentences.
    pub text: Text,
    /// Its subject.
    pub situation: Situation,
    /// True if it says that the cluster does not keep up with its load.
    pub is_overloaded: bool,
}

/// The subject of a caption.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Situation {
    /// The scenario's author explains the moment.
    Note,
    /// The cluster is stuck until a server restarts or resumes.
    TooFewUp,
    /// The trouble lasts until the network is healed.
    NeedsHealing,
    /// Something is under way, such as an election or a write.
    UnderWay,
    /// A new leader has not committed an entry of its term yet.
    Elected,
    /// Nothing is under way.
    Calm,
    /// The cluster is under load, and the numbers of the caption change all the time.
    Measured,
}

impl Caption {
    /// Returns true if a reader of the earlier caption need not start again: at most the measurements have changed.
    pub fn continues(&self, earlier: &Caption) -> bool {
        self.situation == earlier.situation && (self.situation == Situation::Measured || self.text == earlier.text)
    }

    /// Appends a sentence, if there is one.
    fn with(self, remark: Option<Text>) -> Caption {
        let Some(remark) = remark else { return self };
        let mut sentences = match self.text.form() {
            Form::Sentences(all) => all.to_vec(),
            _ => Vec::from([self.text]),
        };
        sentences.push(remark);
        Caption { text: Text::sentences(sentences), ..self }
    }
}

impl Situation {
    fn says(self, text: impl Into<Text>) -> Caption {
        Caption { text: text.into(), situation: self, is_overloaded: false }
    }
}

/// Returns the caption of a run. `past` has its records without the routine ones, the latest first.
pub fn caption<'r>(run: &Run, past: impl Iterator<Item = &'r Record> + Clone) -> Caption {
    if run.is_halted()
        && let Some(failure) = run.failures().last()
    {
        return Situation::Note.says(text!("The scenario fails: {reason}.", reason = &failure.text));
    }

    match latest_note(run) {
        Some(note) if run.world().problem().is_none() && !have_roles_changed_since_note(past.clone()) => {
            Situation::Note.says(note)
        }
        _ => without_notes(run.world(), &mut { past }),
    }
}

/// Like [`caption`], for a position inside a step. Only the notes since the step's last action are about this moment.
pub fn caption_inside_step(position: &RunByMove, past: &mut dyn Iterator<Item = &Record>) -> Caption {
    let run = position.run();
    let next = position.next_line();
    let done = &run.scenario().steps[next.step].actions[..next.action];
    let first_remark = done.iter().rposition(|action| !action.is_remark()).map_or(0, |last_action| last_action + 1);

    match notes_of(&done[first_remark..]) {
        Some(notes) => Situation::Note.says(notes),
        None => without_notes(run.world(), past),
    }
}

/// Returns the caption of a moment about which its author says nothing.
pub fn without_notes(world: &World, past: &mut dyn Iterator<Item = &Record>) -> Caption {
    if world.problem().is_some() {
        return Situation::Note.says(text!("The program has failed, so the run ends here."));
    }
    if world.omits(Reportable::Role) {
        return Situation::Calm.says(text!("The program reports no roles, so the leader is unknown."));
    }

    let cluster = Cluster::of(world);
    if let Some(caption) = cluster.repeated_elections() {
        return caption;
    }

    let recent = Vec::from_iter(past.take(RECENT));
    match cluster.leader_or_caption(&recent) {
        Ok(leader) => {
            let caption = cluster.replication(leader, &recent);
            let has_room = matches!(caption.situation, Situation::Calm | Situation::Measured);
            if has_room { caption.with(cluster.cancelled_transfer(leader, &recent)) } else { caption }
        }
        Err(caption) => caption.with(cluster.exhausted_client()),
    }
}

/// Returns the notes among some actions as one text.
fn notes_of(actions: &[Action]) -> Option<Text> {
    let notes = actions.iter().filter_map(|action| match action {
        Action::Note(note) => Some(Text::from(note.to_owned())),
        _ => None,
    });
    notes.clone().next().is_some().then(|| Text::sentences(notes))
}

/// Returns the notes of the latest step that has any, unless a later step has gone on with the story.
fn latest_note(run: &Run) -> Option<Text> {
    for step in run.scenario().steps.iter().take(run.steps_done()).rev() {
        if let Some(notes) = notes_of(&step.actions) {
            return Some(notes);
        }

        // A later action or stop makes the note outdated.
        let has_effect = |action: &Action| !action.is_remark() || action.makes_stop();
        // A step with `after 0ms` is the exception, because a note often announces the actions of the same instant.
        if step.trigger != Trigger::After(Time::ZERO) && step.actions.iter().any(has_effect) {
            return None;
        }
    }
    None
}

/// Returns true if a server has changed its role later than the latest note, which may then be false.
fn have_roles_changed_since_note<'r>(past: impl Iterator<Item = &'r Record>) -> bool {
    // The records come the latest first. A change at the same instant as the note does not count.
    let mut changed_at = None;
    for record in past {
        match &record.what {
            _ if changed_at.is_some_and(|at| record.at < at) => return true,
            What::Says(_) => return false,
            What::Decided(_, Note::Campaigns { .. } | Note::Leads { .. } | Note::StepsDown { led: true, .. }) => {
                changed_at = Some(record.at);
            }
            _ => {}
        }
    }
    // The records do not reach back to the note, so it counts as outdated.
    true
}
