//! One version of a story, with the work that its text has no place for.

use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::hasher::Digest;
use raft_sim_scenario::labels::Labelled;
use raft_sim_scenario::pointer::{Pointer, Pointers, caption_of};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, End, Scenario, Step, Who};

use super::setup::Setup;
use super::strip::{Strip, StripStop, with_caption};

/// The moment at which the author works.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct Cursor {
    /// The number of finished steps. It decides if an edit has made the other two impossible.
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
    pub story: Labelled,
    /// The start as the author has typed it. The story cannot tell which of its terms were typed.
    pub start: Option<Setup>,
    /// The reason why the story does not have this start.
    pub refusal: Option<Text>,
    /// The half-typed caption of the next new stop. It follows the author from move to move.
    pub(super) typed: Option<String>,
    /// In the order of their steps.
    pub(super) stops: Vec<StopState>,
    /// The half-typed replacements of notes, each with the digest of the note's text, which no other edit moves.
    pub(super) typed_notes: Vec<(u64, String)>,
}

/// The things that the whiteboard remembers about a stop.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct StopState {
    pub step: usize,
    /// True if the author has kept the proposal as it was.
    pub is_proposed: bool,
    /// The digest of the moment for which the caption was written.
    pub written_for: u64,
    /// The half-typed replacement of the caption.
    pub typed: Option<String>,
}

impl StopState {
    /// Returns the state of a stop whose caption fits its picture.
    pub(super) fn of(stop: &StripStop, is_proposed: bool) -> StopState {
        let written_for = if is_proposed { Digest::of(&stop.proposals[0].as_str()) } else { stop.picture };
        StopState { step: stop.step, is_proposed, written_for, typed: None }
    }

    fn is_outdated(&self, stop: &StripStop) -> bool {
        stop.event.is_some() && self.written_for != StopState::of(stop, self.is_proposed).written_for
    }
}

impl Drawing {
    pub(super) fn of(story: Labelled) -> Drawing {
        Drawing { story, start: None, refusal: None, typed: None, stops: Vec::new(), typed_notes: Vec::new() }
    }

    /// Returns the half-typed caption of the stop in a step, or for `None` that of a new stop.
    pub fn typed(&self, stop: Option<usize>) -> Option<&str> {
        stop.map_or(self.typed.as_deref(), |step| self.state(step)?.typed.as_deref())
    }

    /// Returns the half-typed replacement of a `note`, or of a step's second `stop`. Only the sandbox edits these.
    pub fn typed_note(&self, note: &str) -> Option<&str> {
        let digest = Digest::of(&note);
        self.typed_notes.iter().find(|(of, _)| *of == digest).map(|(_, typed)| typed.as_str())
    }

    /// Returns the text of each `note` and `stop`.
    pub fn captions(&self) -> impl Iterator<Item = &str> {
        self.story.scenario.steps.iter().flat_map(|step| &step.actions).filter_map(Action::caption)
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

    /// Replaces the story. Each stop takes its pointer and its state to its new step. Equal steps would make this
    /// ambiguous, so `edited` names the first step that can differ.
    pub(super) fn set_story(&mut self, story: Labelled, edited: usize) {
        let old = core::mem::replace(&mut self.story, story);
        let new = self.story.scenario.clone();
        let (before, after) = (&old.scenario.steps, &new.steps);
        let is_same = |(a, b): &(&Step, &Step)| a.actions == b.actions;
        let head = before.iter().zip(after).take(edited).take_while(is_same).count();
        let tail = before[head..].iter().rev().zip(after[head..].iter().rev()).take_while(is_same).count();
        Arc::make_mut(&mut self.story.labels).pointers = Pointers::NONE;
        self.stops.retain_mut(|state| {
            let mut pointer = old.pointer(state.step).filter(|pointer| has_servers_of(&new, pointer)).cloned();
            if state.step + tail >= before.len() {
                state.step = state.step + after.len() - before.len();
            } else if state.step >= head && before.len() != after.len() {
                return false;
            }
            if let Some(Pointer::Entry(at)) = &mut pointer {
                let renumbered =
                    (at.index.0 + self.story.labels.first_index()).saturating_sub(old.labels.first_index());
                at.index.0 = renumbered.max(1);
            }
            self.story.set_pointer(state.step, pointer);
            caption_of(&after[state.step]).is_some()
        });
        let digests: Vec<u64> = self.captions().map(|text| Digest::of(&text)).collect();
        self.typed_notes.retain(|(digest, _)| digests.contains(digest));
        // An emptied field gets the next proposal.
        self.typed.take_if(|typed| typed.is_empty());
    }

    /// Plays the story, and lets the proposed captions follow it. `say` translates them.
    pub(super) fn replay(&mut self, say: fn(Text) -> String) -> Strip {
        self.follow(Strip::of(&self.story), say)
    }

    /// Does the same for a story that has just been opened. That is no edit, so a proposal of release 0.1.5 stays.
    pub(super) fn first_replay(&mut self, say: fn(Text) -> String) -> Strip {
        let strip = Strip::of(&self.story);
        for stop in &strip.stops {
            if let Some(state) = self.state_mut(stop.step)
                && state.is_proposed
                && state.written_for == Digest::of(&stop.proposals[1].as_str())
            {
                state.written_for = StopState::of(stop, true).written_for;
            }
        }
        self.follow(strip, say)
    }

    fn follow(&mut self, strip: Strip, say: fn(Text) -> String) -> Strip {
        // A link does not say which captions were proposed, but their words do.
        let guess =
            |stop: &StripStop| StopState::of(stop, stop.proposals.iter().any(|it| say(it.clone()) == stop.caption));
        self.stops =
            strip.stops.iter().map(|stop| self.state(stop.step).cloned().unwrap_or_else(|| guess(stop))).collect();
        let mut reworded: Option<Scenario> = None;
        for (state, stop) in self.stops.iter_mut().zip(&strip.stops) {
            if state.is_proposed && state.is_outdated(stop) {
                state.written_for = StopState::of(stop, true).written_for;
                let caption = say(stop.proposals[0].clone());
                reworded =
                    Some(with_caption(reworded.as_ref().unwrap_or(&self.story.scenario), stop.step, Some(caption)));
            }
        }
        let Some(scenario) = reworded else { return strip };
        self.set_story(self.story.with_scenario(scenario), 0);
        Strip::of(&self.story)
    }
}

/// Returns false if a pointer names a server that is gone, which the parser would refuse.
fn has_servers_of(scenario: &Scenario, pointer: &Pointer) -> bool {
    let all = [&scenario.servers[..], &scenario.learners, &scenario.spares, &scenario.newcomers()].concat();
    let is_gone = |end: End| matches!(end, End::Server(Who::Server(id)) if !all.contains(&id));
    match pointer {
        Pointer::Server(id) => all.contains(id),
        Pointer::Message(select) => select.link.is_none_or(|(from, to)| !is_gone(from) && !is_gone(to)),
        _ => true,
    }
}
