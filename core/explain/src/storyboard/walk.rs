//! A position in a story, and the moves from there to its end.
//!
//! A [`Walk`] advances a run move by move, and keeps what the picture of its position needs besides the world:
//!
//! - the *card* of one message, with its fields and its receiver's checks;
//! - at a stop, the thing that the author *points* at, the message that the stop *follows*, and the *cause*, which is
//!   the set of messages to show.
//!
//! A run is divided into these units:
//!
//! - A *step* of the scenario is a trigger with its actions. A [`Line`] is the position of one action.
//! - An *event* is a whole step, or one item of the simulator's queue, such as an arrival or a timeout.
//! - A [`Move`] is one action of a step, one delivery of such an action, or an event without actions.
//! - An *instant* is all moves at the same simulated time.
//!
//! A followed message may have arrived before its stop, so the walk finds it by replaying the stop's instant.

use alloc::sync::Arc;
use alloc::vec::Vec;
use core::ops::Range;

use raft_core::Time;
use raft_sim_engine::timeline::Timeline;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Failure, Record, Trace, What};
use raft_sim_engine::world::network::Flight;
use raft_sim_engine::world::run::Run;
use raft_sim_engine::world::run::by_move::{Line, Moved, RunByMove};
use raft_sim_picture::Moment;
use raft_sim_picture::card::MessageFacts;
use raft_sim_picture::cause::{Candidates, Cause, PastMessages};
use raft_sim_picture::mechanisms::{MechanismSet, lasting_key};
use raft_sim_picture::mentions::{Mention, stressed};
use raft_sim_picture::moment::{EXCHANGE_RECORDS, Pointed, RaftPart, ShownParts};
use raft_sim_scenario::{Action, Predicate, Scenario, Trigger};

use super::aftermath;
use super::script::{StopText, hidden_steps, stops_in};
use crate::exchange::{KeptMessage, PresentMessages};
use crate::figure_2::{fields, next_delivery};

/// The number of events after which a story ends, so that a link cannot keep a page busy. An idle cluster of five
/// servers reaches it after about half an hour.
pub const MAX_STORY_EVENTS: u64 = 300_000;

/// The number of moves that a walk can make beyond its limit of events. One step can hold millions of deliveries.
const MAX_EXTRA_MOVES: u64 = 200_000;

/// A position in a story. As an iterator, it makes the moves up to the story's end.
///
/// It keeps no history, so a copy costs about as much as its world.
#[derive(Clone, Debug)]
pub struct Walk {
    story: Arc<Scenario>,
    stops: Arc<[StopText]>,
    run: RunByMove,
    trace: Trace,
    stops_reached: usize,
    moves_made: u64,
    /// The number of records of the present event, which grows with each move inside a step.
    records_of_event: usize,
    max_events: u64,
    /// The number of the story's last event, which is known when the script is over.
    last_event: Option<u64>,

    /// The records that the picture depends on.
    recent: Vec<Record>,
    mechanisms: MechanismSet,
    /// The card of the message that was just delivered by hand. A `deliver` move copies it from `coming_card`. It is
    /// cleared when the clock advances, and by any other move except a remark or a `set`.
    delivered_card: Option<MessageFacts>,
    /// The card for the current step, if that delivers a single message. `begin_event` replaces it before each event,
    /// because building it needs the world before the delivery.
    coming_card: Option<MessageFacts>,

    /// The index of the stop that the last move has reached. After every move, `update_stop` resets this field, the
    /// next three and `cause`, and fills them again at a stop. Of these, `pass_time` clears `followed` and `cause`.
    pub(super) present_stop: Option<usize>,
    /// The target of the present stop's pointer.
    pointed: Option<Pointed>,
    /// The card of this target, if it is a message.
    pointed_card: Option<MessageFacts>,
    /// The message that the present stop follows.
    followed: Option<Arc<KeptMessage>>,
    /// The time of the last move. Only `begin_instant` changes this field and the next.
    instant: Option<Time>,
    /// The run before the first move of that time, if a stop may need it to find its followed message.
    before_instant: Option<Arc<Run>>,

    past_messages: PastMessages,
    /// The messages that the present stop is about.
    cause: Option<Cause>,
    unmet_choices: Vec<Failure>,
}

/// An event of the queue, an action, or one delivery of an action such as `settle`.
#[derive(Clone, PartialEq, Debug)]
pub struct Move {
    /// Its time.
    pub at: Time,
    /// The line of its action, if it has one.
    pub line: Option<Line>,
    /// Its records.
    pub records: Vec<Record>,
    /// The numbers of the messages that it sends.
    pub sent: Range<u64>,
    /// True for a text, a mark, an expectation or a wait, which changes nothing but the time.
    pub is_remark: bool,
    /// The index of the stop that it reaches.
    pub stop: Option<usize>,
}

/// The reason why a walk has paused.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Reached {
    /// The stop with this index.
    Stop(usize),
    /// The end of the story.
    End(Ending),
    /// The end of the budget.
    Budget,
}

/// The reason why a story ends.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Ending {
    /// Its script is over, and the pending work has its result.
    Complete,
    /// A step is impossible or its condition never holds, as the last failure says; or a program has not answered.
    Halted,
    /// It exceeds the limit of events.
    TooLong,
}

impl Walk {
    /// Returns the beginning of a story, which follows its hidden set-up.
    pub fn new(story: &Arc<Scenario>) -> Walk {
        Walk::after_steps(story, hidden_steps(story))
    }

    /// Returns the start of a run, before any set-up.
    pub fn from_start(story: &Arc<Scenario>) -> Walk {
        Walk::after_steps(story, 0)
    }

    /// Returns a story at the stop with this number, from 1. The number 0 is its beginning. If the run does not reach
    /// the stop, the result is its end.
    pub fn at_stop(story: &Arc<Scenario>, number: usize) -> Walk {
        let mut walk = Walk::new(story);
        while walk.stops_reached < number {
            // One move at a time, because the moves of a long story would fill the memory.
            if let Reached::End(_) = walk.advance(1, &mut Vec::new()) {
                break;
            }
        }
        walk
    }

    fn after_steps(story: &Arc<Scenario>, hidden: usize) -> Walk {
        let mut trace = Trace::new();
        let mut run = Run::new(story.clone(), &mut trace);
        while run.steps_done() < hidden && !run.is_halted() && run.step(&mut trace) {
            // The records and the metrics of a hidden step are no part of the story.
            trace = Trace::new();
            run.measure_anew();
        }

        let mut walk = Walk {
            story: story.clone(),
            stops: stops_in(story).into(),
            mechanisms: MechanismSet::used_by(story, story.is_drawn(), run.world()),
            run: RunByMove::new(run),
            trace,
            stops_reached: 0,
            moves_made: 0,
            records_of_event: 0,
            max_events: MAX_STORY_EVENTS,
            last_event: None,
            recent: Vec::new(),
            delivered_card: None,
            coming_card: None,
            present_stop: None,
            pointed: None,
            pointed_card: None,
            followed: None,
            instant: None,
            before_instant: None,
            past_messages: PastMessages::default(),
            cause: None,
            unmet_choices: Vec::new(),
        };
        walk.find_end();
        walk
    }

    /// Returns the walk with another limit than [`MAX_STORY_EVENTS`].
    #[must_use]
    pub fn with_max_events(self, max_events: u64) -> Walk {
        Walk { max_events, ..self }
    }

    /// Returns a walk that goes on after the story's end, up to its limit of events.
    #[must_use]
    pub fn endless(self) -> Walk {
        Walk { last_event: Some(u64::MAX), ..self }
    }

    /// Makes at most `budget` moves towards the next stop, and appends them to `moves`. At the stop, [`Walk::world`] is
    /// the world that its caption describes. The viewer, other embeds and `raftlab` all get there with this function.
    pub fn advance(&mut self, budget: usize, moves: &mut Vec<Move>) -> Reached {
        for next in self.by_ref().take(budget) {
            let stop = next.stop;
            moves.push(next);
            if let Some(index) = stop {
                return Reached::Stop(index);
            }
        }
        self.ending().map_or(Reached::Budget, Reached::End)
    }

    /// Returns the time of the next move, even after the story's end.
    pub fn next_due(&self) -> Option<Time> {
        self.run.next_due()
    }

    /// Moves the clock towards a time, at most to that of the next move. If it advances, the picture loses the messages
    /// of the old instant, which may have arrived already. The author's pointer stays until the next move.
    pub fn pass_time(&mut self, time: Time) {
        let before = self.world().now();
        self.run.pass_time(time);
        if self.world().now() > before {
            self.delivered_card = None;
            self.cause = None;
            self.followed = None;
        }
    }

    /// Returns the reason why the story ends here; `None` if it goes on.
    pub fn ending(&self) -> Option<Ending> {
        let has_reached = |last: u64| self.event().is_some_and(|event| event >= last);
        if self.last_event.is_some_and(has_reached) || self.next_due().is_none() {
            let is_complete = self.steps_done() == self.story.steps.len();
            return Some(if is_complete { Ending::Complete } else { Ending::Halted });
        }

        let max_moves = self.max_events.saturating_add(MAX_EXTRA_MOVES);
        (has_reached(self.max_events) || self.moves_made >= max_moves).then_some(Ending::TooLong)
    }

    /// Returns the whole scenario with its labels, including the steps that are still to come.
    pub fn story(&self) -> &Arc<Scenario> {
        &self.story
    }

    /// Returns all stops of the story's text.
    pub fn stops(&self) -> &[StopText] {
        &self.stops
    }

    /// Returns the number of stops up to this position.
    pub fn stops_reached(&self) -> usize {
        self.stops_reached
    }

    /// Returns the first line that is not finished.
    pub fn next_line(&self) -> Line {
        self.run.next_line()
    }

    /// Moves a timeline of the same story to this position, even inside a step.
    pub fn show_in(&self, timeline: &mut Timeline) {
        timeline.seek_position(&self.run, self.records_of_event);
    }

    /// Returns the stop that the last move has reached.
    pub fn present_stop(&self) -> Option<&StopText> {
        self.stops.get(self.present_stop?)
    }

    /// Returns the stop that comes next.
    pub fn next_stop(&self) -> Option<&StopText> {
        self.stops.get(self.stops_reached)
    }

    /// Returns the world after the last move, which may be in the middle of a step.
    pub fn world(&self) -> &World {
        self.run.run().world()
    }

    /// Returns the number of events so far; `None` inside a step, which no event number addresses.
    pub fn event(&self) -> Option<u64> {
        (!self.run.is_inside_step()).then(|| self.world().events())
    }

    /// Returns the number of moves since the beginning.
    pub(crate) fn moves_made(&self) -> u64 {
        self.moves_made
    }

    /// Returns the messages that have arrived or were lost in the last move.
    pub(crate) fn ended_flights(&self) -> &[Arc<Flight>] {
        self.trace.ended_flights.as_deref().unwrap_or_default()
    }

    /// Returns the number of records since an earlier position that a load has hidden. They include the arrivals of
    /// entries and of their acknowledgements.
    pub(crate) fn skipped_since(&self, earlier: &Walk) -> usize {
        self.trace.skipped() - earlier.trace.skipped()
    }

    /// Returns the number of finished steps.
    pub fn steps_done(&self) -> usize {
        self.run.run().steps_done()
    }

    /// Returns true if no step and no expectation is left.
    pub fn is_script_over(&self) -> bool {
        self.run.run().is_over()
    }

    /// Returns the false expectations so far, and the step that has halted the script.
    pub fn failures(&self) -> &[Failure] {
        self.run.run().failures()
    }

    /// Returns the lines `point messages` that have found no message so far.
    pub fn unmet_choices(&self) -> &[Failure] {
        &self.unmet_choices
    }

    /// Returns the target of the present stop's pointer.
    pub fn pointed(&self) -> Option<Pointed> {
        self.pointed
    }

    /// Returns the messages that the present stop is about.
    pub fn cause(&self) -> Option<&Cause> {
        self.cause.as_ref()
    }

    /// Returns the content of a still picture, in the story's look. A stop shows its cause.
    pub fn moment(&self) -> Moment<'_> {
        let mut moment = self.moment_with_all_parts();
        if let Some(cause) = &self.cause {
            moment.show_cause(self.world(), cause);
        }
        if let Some(followed) = &self.followed {
            followed.show_in(&mut moment, self.world());
        }
        moment.obey_show(&self.story.labels);
        moment
    }

    /// Returns the content of a moving picture, which has the messages in flight.
    pub fn moment_in_motion(&self) -> Moment<'_> {
        let mut moment = self.moment_with_all_parts();
        moment.obey_show(&self.story.labels);
        moment
    }

    fn moment_with_all_parts(&self) -> Moment<'_> {
        let mut moment = Moment::of(self.world(), &self.recent);
        moment.read_scenario(&self.story);
        let caption = self.present_stop().map(StopText::caption).unwrap_or_default();
        moment.show_mechanisms(self.world(), &self.recent, self.mechanisms.at_stop(&caption));
        moment.pointed = self.pointed;
        moment
    }

    /// Returns the one card to show: that of the followed message, else of the one pointed at, else of the one just
    /// delivered by hand. Nobody has asked for the last one, so it needs the paper's names.
    pub fn card(&self) -> Option<&MessageFacts> {
        let has_names = ShownParts::of(&self.story.labels).has(RaftPart::Names);
        let followed_card = self.followed.as_ref().map(|followed| &followed.card);
        followed_card.or(self.pointed_card()).or(self.delivered_card.as_ref().filter(|_| has_names))
    }

    /// Returns the number of the message that the stop follows.
    pub fn followed_message(&self) -> Option<u64> {
        self.followed.as_ref().map(|followed| followed.flight.id)
    }

    /// Returns the card of the waiting message that the stop points at, without the checks that give the answer away.
    pub fn pointed_card(&self) -> Option<&MessageFacts> {
        self.pointed_card.as_ref()
    }

    /// Returns the things that keep their colour beside a caption in the reader's language. A drawn story has none,
    /// because it looks as it did on the whiteboard.
    pub fn highlight(&self, caption: &str) -> Vec<Mention> {
        if self.story.is_drawn() { Vec::new() } else { stressed(caption) }
    }

    /// Returns whether a condition holds after some event up to the next `stop` or `ask`, or up to the story's end;
    /// `None` if the story is too long to tell.
    pub fn comes_true(&self, condition: &Predicate) -> Option<bool> {
        let mut ahead = self.clone();
        let mut has_passed_stop = false;
        loop {
            let is_between_events = ahead.event().is_some();
            if is_between_events {
                let holds = ahead.world().holds(condition);
                if holds || has_passed_stop {
                    return Some(holds);
                }
            }

            let Some(step) = ahead.next() else {
                return if ahead.ending() == Some(Ending::TooLong) { None } else { Some(false) };
            };
            let mut of_later_events = step.records.iter().filter(|record| record.event > self.world().events());
            has_passed_stop |= of_later_events.any(|record| matches!(record.what, What::Stops(_) | What::Poses(_)));
        }
    }

    /// Returns an ordinary run in which the current event is over.
    pub fn run_after_step(&self) -> Run {
        self.run.after_step()
    }

    /// Returns the scenario up to the last finished line. At a stop, its run ends in this world.
    pub fn scenario_until_here(&self) -> Scenario {
        self.run.scenario_until_here()
    }

    /// Saves what later moves need of the run as it is before the next event.
    fn begin_event(&mut self) {
        self.records_of_event = 0;
        self.begin_instant();

        // A card costs a copy of the run, so the events of the queue get none.
        let run = self.run.run();
        self.coming_card = if run.is_script_next() { next_delivery(run) } else { None };
    }

    /// Copies the run before the first move of a new time, if a stop with a followed message can have that time.
    fn begin_instant(&mut self) {
        let due = self.next_due();
        if self.instant == due {
            return;
        }
        self.instant = due;

        let steps = &self.story.steps;
        let is_later = |stop: &StopText| matches!(steps[stop.line.step].trigger, Trigger::At(time) if Some(time) > due);
        let mut possible_stops = self.stops[self.stops_reached..].iter().take_while(|stop| !is_later(stop));
        let needs_copy = possible_stops.any(|stop| stop.followed().is_some());
        self.before_instant = needs_copy.then(|| Arc::new(self.run.run().clone()));
    }

    /// Leaves the previous stop, and enters the next one if the last move has passed its last line.
    fn update_stop(&mut self) {
        self.present_stop = None;
        self.pointed = None;
        self.pointed_card = None;
        self.followed = None;
        self.cause = None;

        let is_at_stop = self.next_stop().is_some_and(|stop| stop.line < self.run.next_line());
        if !is_at_stop {
            return;
        }
        let stop = self.stops_reached;
        self.stops_reached += 1;
        self.present_stop = Some(stop);

        // The cause comes last, because it includes the messages of the other two.
        self.find_pointed(stop);
        self.followed = self.find_followed(stop);
        self.find_cause(stop);
    }

    fn find_pointed(&mut self, stop: usize) {
        let Some(pointer) = &self.stops[stop].pointer else { return };
        let world = self.run.run().world();
        self.pointed = Pointed::of(world, pointer);

        if let Some(id) = self.pointed.and_then(Pointed::message) {
            let flight = world.flights().into_iter().find(|flight| flight.id == id);
            self.pointed_card = flight.map(|flight| fields(world, flight));
        }
    }

    fn find_followed(&self, stop: usize) -> Option<Arc<KeptMessage>> {
        let choice = self.stops[stop].followed()?;
        let instant = PresentMessages::between(Run::clone(self.before_instant.as_ref()?), &self.run);
        instant.kept(choice, self.world(), &self.recent).map(Arc::new)
    }

    fn find_cause(&mut self, stop: usize) {
        let stop = &self.stops[stop];
        let world = self.run.run().world();

        // A drawn story keeps the waiting messages that its author saw on the whiteboard.
        if !self.story.is_drawn() || !stop.message_choices.is_empty() {
            let candidates = Candidates::new(&self.past_messages, world, ShownParts::of(&self.story.labels));
            let with_all_parts = || Candidates::new(&self.past_messages, world, ShownParts::default());
            let mut cause =
                stop.cause(&candidates, with_all_parts, self.followed.is_some(), world.now(), &mut self.unmet_choices);
            for id in self.pointed.and_then(Pointed::message).into_iter().chain(self.followed_message()) {
                cause.add_flight(id);
            }
            self.cause = Some(cause);
        }

        self.past_messages.pass_stop(world);
    }

    /// Determines the story's last event, as soon as the script has halted or is over.
    fn find_end(&mut self) {
        if self.last_event.is_some() {
            return;
        }

        let run = self.run.run();
        let last_stop = self.stops.last();
        let is_cut_off = run.is_over() && last_stop.is_some_and(|stop| aftermath::is_cut_off(&self.story, stop));
        if run.is_halted() || is_cut_off {
            self.last_event = Some(run.world().events());
        } else if run.is_over() {
            self.last_event = Some(aftermath::last_event(run.world(), last_stop.and_then(StopText::condition)));
        }
    }

    /// Keeps the last [`EXCHANGE_RECORDS`] records, and the latest one with each [`lasting_key`].
    fn remember(&mut self, records: &[Record]) {
        for record in records.iter().filter(|record| !record.what.is_text()) {
            if let Some(key) = lasting_key(&record.what) {
                self.recent.retain(|earlier| lasting_key(&earlier.what) != Some(key));
            }
            self.recent.push(record.clone());

            if let Some(expired) = self.recent.len().checked_sub(EXCHANGE_RECORDS + 1)
                && lasting_key(&self.recent[expired].what).is_none()
            {
                self.recent.remove(expired);
            }
        }
    }
}

impl Iterator for Walk {
    type Item = Move;

    /// Makes one move, and updates the cards and the stop for the new position.
    fn next(&mut self) -> Option<Move> {
        if self.ending().is_some() {
            return None;
        }
        if !self.run.is_inside_step() {
            self.begin_event();
        }

        let time_before = self.world().now();
        let first_sent = self.world().flights_sent() + 1;
        // A trace collects the ended flights only while this field is `Some`.
        self.trace.ended_flights = Some(Vec::new());
        let moved = self.run.advance(&mut self.trace)?;
        self.moves_made += 1;

        let at = self.world().now();
        let records: Vec<Record> = self.trace.drain().collect();
        // The first move also has the records of the world's creation.
        let event = self.world().events();
        self.records_of_event += records.iter().filter(|record| record.event == event).count();

        let line = if let Moved::Action(line) = moved { Some(line) } else { None };
        let action = line.map(|line| &self.story.steps[line.step].actions[line.action]);
        let is_remark = action.map_or(moved == Moved::Wait, Action::is_remark);

        // The last of the many messages that `settle` delivers matters no more than the others.
        let is_settling = matches!(action, Some(Action::Settle { .. }));

        // A card stays until the world changes again.
        let keeps_card = at == time_before && (is_remark || matches!(action, Some(Action::Set(_))));
        if matches!(action, Some(Action::Deliver(_))) {
            self.delivered_card.clone_from(&self.coming_card);
        } else if !keeps_card {
            self.delivered_card = None;
        }

        // `update_stop` reads `recent` and `past_messages`, so both must have this move first.
        self.remember(&records);
        let ended = self.trace.ended_flights.as_deref().unwrap_or_default();
        self.past_messages.add(self.run.run().world(), &records, ended, first_sent);
        if is_settling {
            self.past_messages.forget_trigger();
        }
        self.find_end();
        self.update_stop();

        let sent = first_sent..self.world().flights_sent() + 1;
        Some(Move { at, line, records, sent, is_remark, stop: self.present_stop })
    }
}
