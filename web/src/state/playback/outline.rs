//! The outline of a story: a snapshot, called a *station*, of each position at which the viewer can wait. Position 0 is
//! the beginning, position n is the nth stop (a moment with a caption), and the last one is the end.
//!
//! A [`Walk`] called the *scout* simulates ahead of the picture, one *move* (an event, an action or a delivery) at a
//! time. A story from a link can be arbitrarily long, so each frame extends the outline by only a few moves.
//!
//! A *step* of the scenario is one event, but can take several moves. A stop can therefore lie inside a step.

use std::collections::VecDeque;
use std::sync::Arc;

use raft_sim_classroom::prediction::Prediction;
use raft_sim_engine::timeline::is_routine;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_explain::storyboard::{Ending, Move, Reached, Walk};
use raft_sim_picture::extent::Extent;
use raft_sim_scenario::Scenario;

use super::changes::state_digest;
use super::schedule::{Schedule, ScheduleBuilder};

/// The number of the latest records that are kept for the summary at the end of the story.
const MAX_LAST_RECORDS: usize = 100;

/// The beginning, a stop or the end.
#[derive(Clone, Debug)]
pub(super) struct Station {
    pub walk: Walk,
    /// The timing of the animation from the previous station.
    pub schedule: Schedule,
    /// The question that the run has decided since the previous station.
    pub outcome: Option<Outcome>,
}

/// The run's answer to a question about what will happen.
#[derive(Clone, Copy, Debug)]
pub(super) struct Outcome {
    /// The position of the question.
    pub asked_at: usize,
    pub prediction: Prediction,
}

/// A question about what will happen, which the run has yet to decide.
#[derive(Clone, Copy, Debug)]
struct OpenQuestion {
    /// The position of the question.
    asked_at: usize,
    /// True once a `stop` or an `ask` has happened in a later event than the question.
    has_passed_halt: bool,
}

/// The stations of a story, as far as they are known.
#[derive(Clone, Debug)]
pub(super) struct Outline {
    /// The beginning, the stops, and the end unless nothing happens after the last stop.
    pub stations: Vec<Station>,
    /// The number of stops among them.
    pub stops: usize,
    /// The highest index in their logs.
    pub longest_log: u64,
    /// The room that they need in the picture, and the partitions between them.
    pub extent: Extent,
    /// The reason why the story ends, once all stations are known.
    pub ending: Option<Ending>,
    /// The story as far as it has been simulated.
    pub scout: Walk,
    /// The latest records since the last stop, without the routine ones.
    pub last_records: VecDeque<Record>,
    next_schedule: ScheduleBuilder,
    open_question: Option<OpenQuestion>,
    /// The outcome for the next station.
    outcome: Option<Outcome>,
}

impl Outline {
    pub fn new(story: &Arc<Scenario>) -> Outline {
        let scout = Walk::new(story);
        let mut extent = Extent::default();
        extent.include(story, scout.world());
        Outline {
            stations: vec![Station { walk: scout.clone(), schedule: Schedule::default(), outcome: None }],
            stops: 0,
            longest_log: 0,
            extent,
            ending: None,
            next_schedule: ScheduleBuilder::new(scout.world()),
            scout,
            last_records: VecDeque::new(),
            open_question: None,
            outcome: None,
        }
    }

    /// Simulates at most this many further moves.
    pub fn extend(&mut self, moves: usize) {
        for _ in 0..moves {
            if self.ending.is_some() {
                return;
            }

            // The schedule needs the world after each move.
            let mut made = Vec::new();
            let reached = self.scout.advance(1, &mut made);
            if let Some(last_move) = made.pop() {
                self.add_move(last_move);
            }
            match reached {
                Reached::Stop(index) => self.add_stop(index),
                Reached::End(ending) => self.finish(ending),
                _ => {}
            }
        }
    }

    /// Records the move that the scout has just made.
    fn add_move(&mut self, last_move: Move) {
        self.next_schedule.add(&last_move, self.scout.world());
        self.watch_question(&last_move);

        // A partition needs room in the picture even if it heals before the next stop.
        if last_move.records.iter().any(|record| matches!(record.what, What::Cut(_) | What::Partitioned(_))) {
            self.extent.include(self.scout.story(), self.scout.world());
        }

        self.last_records.extend(last_move.records.into_iter().filter(|record| !is_routine(&record.what)));
        let surplus = self.last_records.len().saturating_sub(MAX_LAST_RECORDS);
        self.last_records.drain(..surplus);
    }

    fn add_stop(&mut self, index: usize) {
        self.last_records.clear();
        self.add_station();
        self.stops += 1;
        if self.scout.stops()[index].condition().is_some() {
            self.open_question = Some(OpenQuestion { asked_at: self.stops, has_passed_halt: false });
        }
    }

    /// Decides an open question: yes as soon as its condition holds, and no at its deadline.
    ///
    /// Keep the rule in line with [`Walk::comes_true`], which is not called because it would simulate a second time.
    fn watch_question(&mut self, last_move: &Move) {
        let Some(question) = &mut self.open_question else { return };
        let world_at_question = self.stations[question.asked_at].walk.world();
        let stops = self.scout.stops();

        // The deadline is the next `stop` or `ask`. The rest of the question's own step has the same event number, and
        // does not count.
        let mut later_records = last_move.records.iter().filter(|record| record.event > world_at_question.events());
        if later_records.any(|record| matches!(record.what, What::Stops(_) | What::Poses(_))) {
            question.has_passed_halt = true;
        }
        // Only one question can be open, so another one is a deadline even in the same step.
        let reaches_next_question = last_move.stop.is_some_and(|index| stops[index].question.is_some());
        let is_at_deadline = question.has_passed_halt || reaches_next_question;

        // The condition is checked after whole events, unless a stop inside a step has to show the outcome.
        let is_inside_step = self.scout.event().is_none();
        let must_show_outcome = is_at_deadline && last_move.stop.is_some();
        if is_inside_step && !must_show_outcome {
            return;
        }

        let condition = stops[question.asked_at - 1].condition();
        let holds = condition
            .is_some_and(|condition| world_at_question.holds(condition) || self.scout.world().holds(condition));
        if holds || is_at_deadline {
            self.decide(holds);
        }
    }

    fn decide(&mut self, yes: bool) {
        if let Some(question) = self.open_question.take() {
            let world = self.scout.world();
            let prediction = Prediction { yes, at: world.now(), event: world.events() };
            self.outcome = Some(Outcome { asked_at: question.asked_at, prediction });
        }
    }

    fn add_station(&mut self) {
        let world = self.scout.world();
        for server in world.servers() {
            self.longest_log = self.longest_log.max(server.log().last_index().0);
        }
        self.scout.reserve_room(&mut self.extent);

        let schedule = std::mem::replace(&mut self.next_schedule, ScheduleBuilder::new(world)).finish();
        self.stations.push(Station { walk: self.scout.clone(), schedule, outcome: self.outcome.take() });
    }

    fn finish(&mut self, ending: Ending) {
        self.ending = Some(ending);
        if let Some(question) = self.open_question {
            let condition = self.scout.stops()[question.asked_at - 1].condition();
            self.decide(condition.is_some_and(|condition| self.scout.world().holds(condition)));
        }
        self.add_station();
        self.extent.finish(self.scout.world());

        // An end that shows nothing new would cost the user a click, so the last stop serves as the end.
        let last_stop = &self.stations[self.stops];
        let end = &self.stations[self.stops + 1];
        let ends_with_question = self.scout.stops().last().is_some_and(|stop| stop.question.is_some());
        let has_news = end.schedule.has_news()
            || end.outcome.is_some()
            || looks_different(last_stop.walk.world(), end.walk.world());
        if self.ending == Some(Ending::Complete) && !ends_with_question && !has_news {
            self.stations.pop();
        }
    }
}

/// Compares the state that can change although only heartbeats travel, such as a follower's commit index.
fn looks_different(a: &World, b: &World) -> bool {
    state_digest(a) != state_digest(b) || a.checker().violations().len() != b.checker().violations().len()
}
