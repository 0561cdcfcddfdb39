//! The positions of a story at which its reader can wait. A link is untrusted, so they are simulated in slices.

use std::collections::VecDeque;

use raft_sim_classroom::prediction::Prediction;
use raft_sim_engine::timeline::is_routine;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_explain::storyboard::{Ending, Move, Walk};
use raft_sim_picture::extent::Extent;
use raft_sim_scenario::labels::Labelled;

use super::schedule::{Draft, Schedule};

/// The number of the latest records from which the end picks what it tells.
const LAST_RECORDS: usize = 100;

/// The beginning, a stop or the end.
#[derive(Clone, Debug)]
pub(super) struct Station {
    pub walk: Walk,
    /// The way from the station before.
    pub schedule: Schedule,
    /// The position of a question that the run has answered on this way, and the answer.
    pub outcome: Option<(usize, Prediction)>,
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
    /// The position up to which the story is simulated.
    pub scout: Walk,
    /// The latest records since the last stop, without the routine ones.
    pub last_records: VecDeque<Record>,
    draft: Draft,
    /// The position of a question that the run has yet to answer, and whether this event is its last chance.
    open_question: Option<(usize, bool)>,
    outcome: Option<(usize, Prediction)>,
}

impl Outline {
    pub fn new(story: &Labelled) -> Outline {
        let scout = Walk::new(story);
        let mut extent = Extent::default();
        extent.include(scout.world());
        Outline {
            stations: vec![Station { walk: scout.clone(), schedule: Schedule::default(), outcome: None }],
            stops: 0,
            longest_log: 0,
            extent,
            ending: None,
            draft: Draft::new(scout.world(), true),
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
            let Some(step) = self.scout.next() else { return self.finish() };
            self.draft.add(&step, self.scout.world());
            self.watch_question(&step);
            if step.records.iter().any(|record| matches!(record.what, What::Cut(_) | What::Partitioned(_))) {
                self.extent.include(self.scout.world());
            }
            self.last_records.extend(step.records.into_iter().filter(|record| !is_routine(&record.what)));
            let surplus = self.last_records.len().saturating_sub(LAST_RECORDS);
            self.last_records.drain(..surplus);
            if let Some(index) = step.stop {
                self.last_records.clear();
                self.add_station();
                self.stops += 1;
                if self.scout.stops()[index].condition().is_some() {
                    self.open_question = Some((self.stops, false));
                }
            }
        }
    }

    /// Decides an open question as [`Walk::comes_true`] does, without a second simulation.
    fn watch_question(&mut self, step: &Move) {
        let Some((position, is_due)) = &mut self.open_question else { return };
        let asked = self.stations[*position].walk.world();
        let mut later = step.records.iter().filter(|record| record.event > asked.events());
        *is_due |= later.any(|record| matches!(record.what, What::Stops(_) | What::Poses(_)));
        let stops = self.scout.stops();
        let is_last_chance = step.stop.is_some_and(|index| *is_due || stops[index].question.is_some());
        if self.scout.event().is_some() || is_last_chance {
            let condition = stops[*position - 1].condition();
            let holds = condition.is_some_and(|it| asked.holds(it) || self.scout.world().holds(it));
            if holds || *is_due || is_last_chance {
                self.decide(holds);
            }
        }
    }

    fn decide(&mut self, yes: bool) {
        if let Some((position, _)) = self.open_question.take() {
            let world = self.scout.world();
            self.outcome = Some((position, Prediction { yes, at: world.now(), event: world.events() }));
        }
    }

    fn add_station(&mut self) {
        let world = self.scout.world();
        let schedule = std::mem::replace(&mut self.draft, Draft::new(world, false)).finish();
        let logs = world.servers().iter().map(|server| server.log().last_index().0);
        self.longest_log = logs.fold(self.longest_log, u64::max);
        self.extent.include(world);
        self.stations.push(Station { walk: self.scout.clone(), schedule, outcome: self.outcome.take() });
    }

    fn finish(&mut self) {
        self.ending = self.scout.ending().or(Some(Ending::Halted));
        let condition = self.open_question.and_then(|(position, _)| self.scout.stops()[position - 1].condition());
        self.decide(condition.is_some_and(|condition| self.scout.world().holds(condition)));
        self.add_station();
        let (last_stop, end) = (&self.stations[self.stops], &self.stations[self.stops + 1]);
        let is_asked = self.scout.stops().last().is_some_and(|stop| stop.question.is_some());
        let has_news = end.schedule.has_news() || end.outcome.is_some() || facts(last_stop) != facts(end);
        if self.ending == Some(Ending::Complete) && !is_asked && !has_news {
            self.stations.pop();
        }
    }
}

/// Returns what can change although only heartbeats travel.
fn facts(station: &Station) -> (u64, usize) {
    let world = station.walk.world();
    (super::changes::state_digest(world), world.checker().violations().len())
}
