//! A *halt* pauses the run to show the user something: a `stop` or an `ask` of the scenario, the first violation of a
//! safety property, or a problem with the user's program.
//!
//! The simulation does not wait by itself. So the playback moves first, looks for a halt in the new records, and
//! rewinds to it if it has gone too far.

use std::collections::VecDeque;

use raft_sim_engine::checks::safety::Violation;
use raft_sim_engine::world::event_log::What;
use raft_sim_scenario::Trigger;

use super::{MAX_EVENTS_PER_SEEK, Playback};
use crate::state::quiz::{Asked, Halt};
use crate::state::quiz_text;

impl Playback {
    /// Returns the reason why the run waits for the user.
    pub fn halt(&self) -> Option<&Halt> {
        self.waits.as_ref()
    }

    /// Pauses, and shows this halt.
    pub fn halt_with(&mut self, halt: Halt) {
        self.playing = false;
        self.waits = Some(halt);
    }

    /// Waits for the reader if the scenario starts with a text or a question.
    pub fn halt_at_start(&mut self) {
        self.halt_if_due(0);
    }

    /// Waits for the reader if the latest event has a text or a question.
    pub fn halt_at_event(&mut self) {
        let earlier = self.records().partition_point(|record| record.event < self.timeline.events());
        self.halt_if_due(self.first_record() + earlier);
        // A text stays while the reader acts on it, and each action is a step at its time.
        let now = self.now();
        let latest_step = self.scenario().steps.iter().take(self.run().steps_done()).next_back();
        if self.waits.is_none() && !self.is_lesson() && latest_step.is_some_and(|it| it.trigger == Trigger::At(now)) {
            let mut of_this_time = self.records().iter().rev().take_while(|record| record.at == now);
            self.waits = of_this_time.find_map(|record| match &record.what {
                What::Stops(text) => Some(Halt::Said(text.clone())),
                What::Poses(quiz) => Some(Halt::Asked(Asked::new(quiz.clone(), self.scenario()))),
                _ => None,
            });
        }
    }

    /// Waits for the reader if the scenario asked for it since `before`.
    pub(super) fn halt_if_due(&mut self, before: usize) {
        if self.is_lesson() {
            self.playing &= !self.is_at_stop();
            return;
        }
        let new = self.timeline.records_from(before);
        let mut stops = new.iter().filter_map(|record| match &record.what {
            What::Stops(text) => Some((record.event, Halt::Said(text.clone()))),
            What::Poses(quiz) => Some((record.event, Halt::Asked(Asked::new(quiz.clone(), self.scenario())))),
            What::Violates(violation) if self.is_first_violation(violation) => Some((record.event, Halt::Violated)),
            What::Fails(failure) if self.scenario().programs.are_needed() => {
                let words = quiz_text::mistake(failure, self.world().problem()).to_string();
                Some((record.event, Halt::Said(words)))
            }
            _ => None,
        });
        let first = stops.next();
        let first_at = first.as_ref().map_or(u64::MAX, |(event, _)| *event);
        let more = stops.take_while(|(at, _)| *at == first_at).map(|(_, halt)| halt);
        let mut halts: VecDeque<Halt> = first.map(|(_, halt)| halt).into_iter().chain(more).collect();
        let predicted =
            self.answered.as_ref().and_then(|asked| asked.prediction).map_or(u64::MAX, |prediction| prediction.event);
        let event = first_at.min(if predicted <= self.timeline.events() { predicted } else { u64::MAX });
        if event == u64::MAX {
            if self.playing
                && !self.has_live_program
                && let Some(question) = self.timeline.run().world().question()
            {
                let words = quiz_text::no_answer(question).to_string();
                (self.playing, self.waits) = (false, Some(Halt::Said(words)));
            }
            return;
        }
        if event == predicted {
            // The result of the question is shown after the answer.
            halts.retain(|_| first_at == event);
            self.answered.take().into_iter().for_each(|asked| halts.push_front(Halt::Asked(asked)));
        }
        // Fast play can have passed the event. The run waits at the time of the event, whatever the frame rate.
        let at = new.iter().find(|record| record.event == event).map_or(self.now(), |record| record.at);
        if event < self.timeline.events() {
            self.timeline.seek_event(event);
        } else if at < self.now() {
            self.timeline.approach(at, MAX_EVENTS_PER_SEEK);
        }
        self.playing = false;
        self.waits = halts.pop_front();
        self.next = halts;
    }

    /// Returns true for the first violation of the run. Only this one pauses play.
    fn is_first_violation(&self, violation: &Violation) -> bool {
        self.world().checker().violations().first() == Some(violation)
    }

    /// Ends the pause, because the reader goes to another moment.
    pub(super) fn forget_stop(&mut self) {
        (self.waits, self.answered) = (None, None);
        self.next.clear();
    }
}
