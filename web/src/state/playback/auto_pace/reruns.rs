//! The pace of the elections that follow a split vote, which are called *reruns* here.
//!
//! The user has just watched an election, and each further one would take as long. So all reruns together get a fixed
//! real time, however many fail. Their own captions would change too fast to be read, and one sentence replaces them.
//! A run that is paused, or that has a chosen speed or further steps of an author, shows each election as usual.

use std::ops::Range;
use std::sync::Arc;

use raft_core::{Note, Term, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Trace, What};
use raft_sim_engine::world::node_host::Server;
use raft_sim_engine::world::run::Run;
use raft_sim_explain::is_split;
use raft_sim_explain::situation::Situation;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Scenario, text};

use super::{EVENTS_AHEAD, has_load};
use crate::state::playback::Playback;

/// The real time from the split vote to the start of the election that succeeds, in microseconds.
const FAILURES_MICROS: u64 = 800_000;

/// The real time of the election that succeeds, whose votes can still be seen. Both times add up to what the
/// sentence takes to read.
const SUCCESS_MICROS: u64 = 1_000_000;

/// A split vote, with the result of simulating its reruns in advance.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct SplitVote {
    /// The scenario, which an action of the user changes.
    scenario: Arc<Scenario>,
    /// The events that were simulated.
    events: Range<u64>,
    /// `None` if no winner is in sight.
    reruns: Option<Reruns>,
}

/// The elections from a split vote to the next leader.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Reruns {
    split_term: Term,
    from: Time,
    last_term_begins: Time,
    won_at: Time,
    /// The event in which a candidate wins.
    pub last_event: u64,
}

impl Playback {
    /// Returns the reruns through which the automatic pace is hurrying.
    pub(in crate::state::playback) fn reruns(&self) -> Option<Reruns> {
        if self.plays_at_auto_pace() { self.known_split_vote()?.reruns } else { None }
    }

    /// Looks for the end of the reruns if the last frame has ended in a new split vote.
    pub(in crate::state::playback) fn notice_split_vote(&mut self) {
        let is_reading = self.reading.as_ref().is_some_and(|reading| reading.left > 0);
        let is_free_run = self.run().is_over() && !has_load(self.world());
        if is_reading || !is_free_run || !self.plays_at_auto_pace() || self.known_split_vote().is_some() {
            return;
        }

        if is_split(self.world(), highest_term(self.world())) && self.caption().situation == Situation::UnderWay {
            self.auto_pace.split_vote = Some(SplitVote::ahead(self.run()));
        }
    }

    fn plays_at_auto_pace(&self) -> bool {
        self.is_playing() && self.transport.glide().is_none() && self.steady_pace().is_none()
    }

    fn known_split_vote(&self) -> Option<&SplitVote> {
        let split_vote = self.auto_pace.split_vote.as_ref()?;
        let is_same_run = Arc::ptr_eq(&split_vote.scenario, self.scenario());
        (is_same_run && split_vote.events.contains(&self.world().events())).then_some(split_vote)
    }
}

impl SplitVote {
    fn ahead(run: &Run) -> SplitVote {
        let mut future = run.clone();
        let reruns = Reruns::simulate(&mut future);
        SplitVote { scenario: run.scenario().clone(), events: run.world().events()..future.world().events(), reruns }
    }
}

impl Reruns {
    /// Advances a run from a split vote until a candidate wins.
    fn simulate(run: &mut Run) -> Option<Reruns> {
        let split_term = highest_term(run.world());
        let from = run.world().now();

        let mut last_term_begins = from;
        let mut trace = Trace::new();
        for _ in 0..EVENTS_AHEAD {
            let term_before = highest_term(run.world());
            // The future is unknown until the user's program answers.
            if !run.step(&mut trace) || run.world().question().is_some() {
                return None;
            }

            let world = run.world();
            if highest_term(world) > term_before {
                last_term_begins = world.now();
            }
            if trace.drain().any(|record| matches!(record.what, What::Decided(_, Note::Leads { .. }))) {
                let reruns =
                    Reruns { split_term, from, last_term_begins, won_at: world.now(), last_event: world.events() };
                // With a broken rule, a candidate can win the split term after all.
                return (highest_term(world) > split_term).then_some(reruns);
            }
        }
        None
    }

    /// Returns the time at which a frame with this many real microseconds ends.
    pub fn time_after(&self, now: Time, real_micros: u64) -> Time {
        let (start, end, duration_micros) = if now < self.last_term_begins {
            (self.from, self.last_term_begins, FAILURES_MICROS)
        } else {
            (self.last_term_begins, self.won_at, SUCCESS_MICROS)
        };

        let step = Time((end.since(start).0 * real_micros).div_ceil(duration_micros));
        (now + step).min(end)
    }

    /// Returns the sentence that is true during all of them.
    pub fn caption(&self) -> Text {
        text!("Split vote in term {term}: elections repeat until a candidate wins.", term = self.split_term)
    }
}

fn highest_term(world: &World) -> Term {
    world.servers().iter().map(Server::term).max().unwrap_or_default()
}
