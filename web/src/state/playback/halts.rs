//! A *halt* pauses the run to show the user something: a `stop` or an `ask` of the scenario, the first violation of a
//! safety property, or a problem with the user's program.
//!
//! The simulation does not wait by itself. So the playback moves first, looks for a halt in the new records, and
//! rewinds to it if it has gone too far.

use std::collections::VecDeque;

use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_scenario::Trigger;

use super::{MAX_EVENTS_PER_SEEK, Playback};
use crate::state::learning::quiz::{Asked, Halt, ProgramHalt};

/// The halt on the screen, and those that are known to follow it.
#[derive(Default)]
pub(super) struct Halts {
    pub shown: Option<Halt>,
    /// The remaining halts of the same event. Each press of Play shows the next one.
    queued: VecDeque<Halt>,
    /// An answered question about what will happen. It is shown again at the event that decides it.
    undecided: Option<Asked>,
}

/// The halts of one event, in the order in which they are shown. There is at least one.
struct DueHalts {
    event: u64,
    halts: VecDeque<Halt>,
}

impl Halts {
    /// Forgets all halts, because the user goes to another moment.
    pub fn clear(&mut self) {
        self.shown = None;
        self.clear_upcoming();
    }

    /// Forgets the halts that have not been shown yet.
    pub fn clear_upcoming(&mut self) {
        self.queued.clear();
        self.undecided = None;
    }

    /// Closes the shown halt, and shows the next one of its event if there is one.
    pub fn show_next(&mut self) {
        self.shown = self.queued.pop_front();
    }

    /// Keeps an answered question until the run reaches the event of its `prediction`.
    pub fn await_outcome(&mut self, asked: Asked) {
        self.undecided = Some(asked);
    }

    pub fn awaits_outcome(&self) -> bool {
        self.undecided.is_some()
    }

    fn show_in_order(&mut self, halts: VecDeque<Halt>) {
        self.queued = halts;
        self.show_next();
    }

    /// Returns whichever is due first: the halts that were found in the records, or the outcome of the undecided
    /// question. If both have the same event, it returns both, with the outcome in front.
    fn merge_outcome(&mut self, recorded: Option<DueHalts>, current_event: u64) -> Option<DueHalts> {
        let Some(outcome) = self.undecided.as_ref().and_then(|asked| asked.prediction) else { return recorded };
        let has_earlier_halt = recorded.as_ref().is_some_and(|due| due.event < outcome.event);
        if outcome.event > current_event || has_earlier_halt {
            return recorded;
        }

        let mut halts = match recorded {
            Some(due) if due.event == outcome.event => due.halts,
            // The run rewinds to the outcome, so it will find later halts again.
            _ => VecDeque::new(),
        };
        halts.push_front(Halt::Asked(self.undecided.take()?));
        Some(DueHalts { event: outcome.event, halts })
    }
}

impl Playback {
    /// Returns the reason why the run waits for the user.
    pub fn halt(&self) -> Option<&Halt> {
        self.halts.shown.as_ref()
    }

    /// Pauses, and shows this halt.
    pub fn halt_with(&mut self, halt: Halt) {
        self.stand_still();
        self.halts.shown = Some(halt);
    }

    /// Waits for the user if the scenario starts with a text or a question.
    pub fn halt_at_start(&mut self) {
        self.halt_if_due(0);
    }

    /// Waits for the user if the latest event has a text or a question.
    pub fn halt_at_event(&mut self) {
        let earlier = self.records().partition_point(|record| record.event < self.timeline.events());
        self.halt_if_due(self.first_record() + earlier);
        if self.halt().is_some() || self.is_lesson() {
            return;
        }

        // A text stays while the user acts on it. Each action adds a step at the same time, so the text can belong to
        // an earlier event of this time.
        let now = self.now();
        let latest_step = self.scenario().steps.iter().take(self.run().steps_done()).next_back();
        if latest_step.is_some_and(|step| step.trigger == Trigger::At(now)) {
            let mut records_of_now = self.records().iter().rev().take_while(|record| record.at == now);
            self.halts.shown = records_of_now.find_map(|record| self.scripted_halt(record));
        }
    }

    /// Pauses at the first halt in the records from this number on, if there is one.
    pub(super) fn halt_if_due(&mut self, first_new_record: usize) {
        // A lesson shows its own texts, and waits only at its stops.
        if self.is_lesson() {
            if self.is_at_stop() {
                self.stand_still();
            }
            return;
        }

        let records = self.timeline.records_from(first_new_record);
        let recorded = self.first_halts(records);
        let Some(due) = self.halts.merge_outcome(recorded, self.timeline.events()) else {
            if self.is_playing() {
                self.halt_if_answers_end();
            }
            return;
        };

        // Fast play can have passed the event. The run waits at the time of the event, whatever the frame rate.
        let time = records.iter().find(|record| record.event == due.event).map_or(self.now(), |record| record.at);
        if due.event < self.timeline.events() {
            self.timeline.seek_event(due.event);
        } else if time < self.now() {
            // No later event has happened, so only the clock goes back.
            self.timeline.approach(time, MAX_EVENTS_PER_SEEK);
        }

        self.stand_still();
        self.halts.show_in_order(due.halts);
    }

    /// Returns the halts of the first event that has any.
    fn first_halts(&self, records: &[Record]) -> Option<DueHalts> {
        for of_event in records.chunk_by(|a, b| a.event == b.event) {
            let halts: VecDeque<Halt> = of_event.iter().filter_map(|record| self.halt_for(record)).collect();
            if !halts.is_empty() {
                return Some(DueHalts { event: of_event[0].event, halts });
            }
        }
        None
    }

    fn halt_for(&self, record: &Record) -> Option<Halt> {
        match &record.what {
            What::Violates(violation) => {
                // One violation often causes many more, which would interrupt play again and again.
                let is_first = self.world().checker().violations().first() == Some(violation);
                is_first.then_some(Halt::Violated)
            }
            What::Fails(_) if self.world().problem().is_some() && record.event == self.world().events() => {
                Some(Halt::Program(ProgramHalt::Mistake))
            }
            What::Fails(failure) if self.scenario().programs.are_needed() => {
                Some(Halt::Program(ProgramHalt::Failed(failure.clone())))
            }
            _ => self.scripted_halt(record),
        }
    }

    /// Returns the halt for the record of a `stop` or an `ask`.
    fn scripted_halt(&self, record: &Record) -> Option<Halt> {
        match &record.what {
            What::Stops(text) => Some(Halt::Said(text.clone())),
            What::Poses(quiz) => Some(Halt::Asked(Asked::new(quiz.clone(), self.scenario()))),
            _ => None,
        }
    }
}
