//! One version of a story, with the unfinished work that its text cannot hold.
//!
//! A caption is either *proposed* by the whiteboard or *typed* by the author. If an edit changes what happens at a
//! stop, a proposed caption is rewritten, and a typed one is *flagged* for the author to check.

use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::hasher::Digest;
use raft_sim_scenario::pointer::caption_of;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Scenario, Step};

use super::setup::Setup;
use super::strip::{Strip, StripStop, with_caption};
use super::writes::choose_clients;
use crate::possible_logs::start_lines::add_votes;

/// The moment at which the author works.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Cursor {
    /// The number of finished steps. It locates the moment if an edit has made the time and the event invalid.
    pub steps: usize,
    /// The time.
    pub now: Time,
    /// The number of events.
    pub event: u64,
}

impl Cursor {
    /// Returns the present moment of a run.
    pub fn of(run: &Run) -> Cursor {
        Cursor { steps: run.steps_done(), now: run.world().now(), event: run.world().events() }
    }
}

/// A story with its author's unfinished work.
#[derive(Clone, PartialEq, Debug)]
pub struct Drawing {
    /// The story.
    pub story: Arc<Scenario>,
    /// The start as the author has typed it. The story cannot tell which of its terms were typed.
    pub start: Option<Setup>,
    /// The reason why the story does not have this start.
    pub refusal: Option<Text>,
    /// The half-typed caption of the next new stop. It follows the author from move to move.
    pub(super) typed: Option<String>,
    /// The state of each stop, in the order of their steps. `set_story` moves or drops states, and each replay adds the
    /// missing ones. So removing a state makes the next replay accept that stop's caption as fitting.
    pub(super) stops: Vec<StopState>,
    /// The half-typed replacements of notes. The key is the digest of the note's text, because edits move its step.
    pub(super) typed_notes: Vec<(u64, String)>,
}

/// The things that the whiteboard remembers about a stop.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct StopState {
    pub step: usize,
    /// True if the author has kept the proposal as it was.
    pub is_proposed: bool,
    /// The digest of the stop's proposal, or for a typed caption of its picture, when the caption was written.
    pub written_for: u64,
    /// The half-typed replacement of the caption.
    pub typed: Option<String>,
}

impl StopState {
    /// Returns the state of a stop whose caption fits its picture.
    pub(super) fn of(stop: &StripStop, is_proposed: bool) -> StopState {
        let written_for = if is_proposed { Digest::of(&stop.proposals.current.as_str()) } else { stop.picture };
        StopState { step: stop.step, is_proposed, written_for, typed: None }
    }

    fn is_outdated(&self, stop: &StripStop) -> bool {
        stop.event.is_some() && self.written_for != StopState::of(stop, self.is_proposed).written_for
    }

    fn mark_up_to_date(&mut self, stop: &StripStop) {
        self.written_for = StopState::of(stop, self.is_proposed).written_for;
    }
}

impl Drawing {
    pub(super) fn of(story: Arc<Scenario>) -> Drawing {
        Drawing { story, start: None, refusal: None, typed: None, stops: Vec::new(), typed_notes: Vec::new() }
    }

    /// Returns the half-typed caption of the stop in a step, or for `None` that of a new stop.
    pub fn typed(&self, stop: Option<usize>) -> Option<&str> {
        match stop {
            Some(step) => self.state(step)?.typed.as_deref(),
            None => self.typed.as_deref(),
        }
    }

    /// Returns the half-typed replacement of a `note`, or of a step's second `stop`. Only the sandbox edits these.
    pub fn typed_note(&self, note: &str) -> Option<&str> {
        let digest = Digest::of(&note);
        self.typed_notes.iter().find(|(of, _)| *of == digest).map(|(_, typed)| typed.as_str())
    }

    /// Returns the half-typed replacement of each of [`Drawing::captions`]. A blank text replaces nothing.
    pub fn replacements(&self) -> Vec<Option<&str>> {
        let mut replacements = Vec::new();
        for (step, Step { actions, .. }) in self.story.steps.iter().enumerate() {
            let first_stop = actions.iter().position(|action| matches!(action, Action::Stop { .. }));
            for (index, action) in actions.iter().enumerate() {
                let Some(caption) = action.caption() else { continue };
                let typed = if first_stop == Some(index) { self.typed(Some(step)) } else { self.typed_note(caption) };
                replacements.push(typed.filter(|typed| has_words(typed)));
            }
        }
        replacements
    }

    /// Returns the half-typed caption of a new stop, unless it is blank.
    pub fn new_caption(&self) -> Option<&str> {
        self.typed.as_deref().filter(|typed| has_words(typed))
    }

    /// Returns true if the author has typed words that the story lacks.
    pub fn has_typed_captions(&self) -> bool {
        self.new_caption().is_some() || self.replacements().iter().any(Option::is_some)
    }

    /// Discards the half-typed captions. The next replay accepts their stops as fitting.
    pub(super) fn forget_typed_captions(&mut self) {
        self.typed = None;
        self.typed_notes.clear();
        self.stops.retain(|state| state.typed.is_none());
    }

    /// Returns the text of each `note` and `stop`.
    pub fn captions(&self) -> impl Iterator<Item = &str> {
        self.story.actions().filter_map(Action::caption)
    }

    /// Returns true if the picture of a stop has changed since its author typed or confirmed the caption.
    pub fn is_flagged(&self, stop: &StripStop) -> bool {
        self.state(stop.step).is_some_and(|state| !state.is_proposed && state.is_outdated(stop))
    }

    fn state(&self, step: usize) -> Option<&StopState> {
        self.stops.iter().find(|state| state.step == step)
    }

    pub(super) fn state_mut(&mut self, step: usize) -> Option<&mut StopState> {
        self.stops.iter_mut().find(|state| state.step == step)
    }

    /// Replaces the story. Each stop takes its state to its new step. Equal steps would make this ambiguous, so
    /// `first_edited` names the first step that can differ, if the caller knows it.
    pub(super) fn set_story(&mut self, mut story: Scenario, first_edited: Option<usize>) {
        story.drop_stale_pointers();
        let diff = StepDiff::of(&self.story, &story, first_edited);
        self.story = Arc::new(story);

        for state in core::mem::take(&mut self.stops) {
            let Some(step) = diff.new_index(state.step) else { continue };
            if caption_of(&self.story.steps[step]).is_some() {
                self.stops.push(StopState { step, ..state });
            }
        }

        let digests: Vec<u64> = self.captions().map(|text| Digest::of(&text)).collect();
        self.typed_notes.retain(|(digest, _)| digests.contains(digest));
        // Forget an emptied caption field, so that it shows the next proposal.
        self.typed.take_if(|typed| typed.is_empty());
    }

    /// Completes a story whose start or moves the author has changed since `before`: its start gets the votes that its
    /// logs imply, and each write an idle client. A story that is only opened or reworded must keep its run.
    pub(super) fn complete_edit(&mut self, before: &Scenario) {
        let mut scenario = self.story.clone();
        let is_move = |action: &&Action| !action.is_remark();
        let has_other_start = scenario.starts != before.starts || scenario.servers != before.servers;
        let has_other_moves = !scenario.actions().filter(is_move).eq(before.actions().filter(is_move));
        let is_drawn = self.story.is_drawn() && scenario.goals.is_empty();

        if has_other_start || (is_drawn && has_other_moves) {
            add_votes(Arc::make_mut(&mut scenario));
            if is_drawn {
                choose_clients(&mut scenario);
            }
            self.story = Arc::unwrap_or_clone(scenario).with_look_of(&self.story).into();
        }
    }

    /// Plays the story, and rewrites the proposed captions that no longer fit.
    pub(super) fn replay(&mut self, translate: fn(Text) -> String) -> Strip {
        self.update_captions(Strip::of(&self.story), translate)
    }

    /// Does the same for a story that has just been opened. That is no edit, so an earlier release's proposal stays.
    pub(super) fn first_replay(&mut self, translate: fn(Text) -> String) -> Strip {
        let strip = Strip::of(&self.story);
        for stop in &strip.stops {
            if let Some(state) = self.state_mut(stop.step)
                && state.is_proposed
                && stop.proposals.earlier.iter().any(|proposal| state.written_for == Digest::of(&proposal.as_str()))
            {
                state.mark_up_to_date(stop);
            }
        }
        self.update_captions(strip, translate)
    }

    fn update_captions(&mut self, strip: Strip, translate: fn(Text) -> String) -> Strip {
        // A link does not say which captions were proposed, but their words do.
        let state_of = |stop: &StripStop| match self.state(stop.step) {
            Some(state) => state.clone(),
            None => {
                let is_proposed = stop.proposals.all().any(|proposal| translate(proposal.clone()) == stop.caption);
                StopState::of(stop, is_proposed)
            }
        };
        self.stops = strip.stops.iter().map(state_of).collect();

        let mut reworded: Option<Scenario> = None;
        for (state, stop) in self.stops.iter_mut().zip(&strip.stops) {
            if state.is_proposed && state.is_outdated(stop) {
                state.mark_up_to_date(stop);
                let scenario = reworded.as_ref().unwrap_or(&self.story);
                reworded = Some(with_caption(scenario, stop.step, Some(translate(stop.proposals.current.clone()))));
            }
        }

        let Some(scenario) = reworded else { return strip };
        self.set_story(scenario, Some(0));
        Strip::of(&self.story)
    }
}

fn has_words(typed: &str) -> bool {
    !typed.trim().is_empty()
}

/// The difference between two lists of steps: both have the same prefix and suffix, and the steps between are edited.
struct StepDiff {
    prefix_len: usize,
    suffix_len: usize,
    old_len: usize,
    new_len: usize,
}

impl StepDiff {
    fn of(old: &Scenario, new: &Scenario, first_edited: Option<usize>) -> StepDiff {
        // A stop with another pointer is still the same stop.
        let [old, new] = [old, new].map(|story| story.without_labels().steps);
        // So is a stop that was separated from its neighbour.
        let counts = |action: &&Action| **action != Action::NewStop;
        let is_same = |(a, b): &(&Step, &Step)| a.actions.iter().filter(counts).eq(b.actions.iter().filter(counts));
        let prefix_len = old.iter().zip(&new).take(first_edited.unwrap_or(old.len())).take_while(is_same).count();
        let suffix_len = old[prefix_len..].iter().rev().zip(new[prefix_len..].iter().rev()).take_while(is_same).count();
        StepDiff { prefix_len, suffix_len, old_len: old.len(), new_len: new.len() }
    }

    /// Returns `None` for an edited step, unless the number of steps is unchanged.
    fn new_index(&self, old_index: usize) -> Option<usize> {
        if old_index >= self.old_len - self.suffix_len {
            Some(old_index + self.new_len - self.old_len)
        } else if old_index < self.prefix_len || self.old_len == self.new_len {
            Some(old_index)
        } else {
            None
        }
    }
}
