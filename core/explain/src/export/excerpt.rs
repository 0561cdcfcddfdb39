//! The part of a run that an export shows. Every export gets it from here, so all have the same start, end and names.
//!
//! An excerpt holds two positions in the run, its start and its end, and the records between them. It is built by
//! advancing the end, one [`Move`] at a time.
//!
//! A story that is drawn on the whiteboard can begin with a hidden *set-up*, in which clients write *fillers*: the
//! entries that the author has only drawn. The excerpt of a story leaves these requests out.

mod replay;

use alloc::string::{String, ToString};
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_engine::share_link::View;
use raft_sim_engine::share_link::route::{self, Route};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::kv_store::Operation;
use raft_sim_engine::world::network::Place;
use raft_sim_engine::world::run::Failure;
use raft_sim_picture::cause::Cause;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::labels::Labels;
use raft_sim_scenario::text::Text;

use super::messages::MessageLog;
use super::pace::Pace;
use crate::intervals::{Intervals, TermStart};
use crate::storyboard::{Ending, Line, Move, Walk, hidden_steps};

pub use replay::ExcerptReplay;

/// The maximum number of stored records. The export names the number of the others.
pub const MOST_RECORDS: usize = 100_000;

/// The number of earlier elections that a part remembers at least.
const KEPT_TERM_STARTS: usize = 4_096;

/// A part of a run, and the world at its end.
#[derive(Clone, Debug)]
pub struct Excerpt {
    /// The start of the part.
    pub from: Time,
    /// The end of the part.
    pub to: Time,
    /// The events.
    pub records: Vec<Record>,
    /// The number of records that are not stored because there are too many.
    pub left_out: usize,
    /// The intervals since the start of the run.
    pub lanes: Intervals,
    /// The latest starts of terms, oldest first. They can lie before the excerpt.
    pub(super) term_starts: Vec<TermStart>,
    pub(super) start: Walk,
    pub(super) end: Walk,
    /// The number of moves from the start to the end.
    pub(super) moves: usize,
    /// The pauses that diagrams insert for moves by hand. `store` collects them, and `play` finishes them.
    pub(super) pace: Pace,
    /// The messages that its stops are about.
    pub(super) causes: Vec<Cause>,
    pub(super) messages: MessageLog,
    /// Returns a text in the reader's language.
    pub(super) translate: fn(Text) -> String,
    /// True if the part leaves out the clients of a drawn story's set-up.
    hides_set_up: bool,
}

/// The end of a part.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Until {
    /// The end of the story.
    End,
    /// The first stop, or the beginning of a story without one.
    FirstStop,
    /// The last step and its expectations.
    LastStep,
    /// A time, after all its events.
    Time(Time),
    /// An event, by its number.
    Event(u64),
    /// The stop that ends with this line, which can lie inside a step.
    Stop(Line),
    /// An event, and a time between it and the next one. Later events can have this time too.
    Moment {
        /// The time.
        at: Time,
        /// The number of the event.
        event: u64,
    },
}

impl Until {
    /// Returns its time, if it names one.
    pub fn time(self) -> Option<Time> {
        if let Until::Time(at) | Until::Moment { at, .. } = self { Some(at) } else { None }
    }

    /// Lowers a budget of states to those up to its event, if it names one. The start of a run is a state too.
    pub fn states_within(self, budget: usize) -> usize {
        let (Until::Event(event) | Until::Moment { event, .. }) = self else { return budget };
        event.saturating_add(1).min(budget as u64) as usize
    }

    fn is_reached(self, walk: &Walk) -> bool {
        match self {
            Until::End => walk.ending().is_some_and(|ending| ending != Ending::TooLong),
            Until::FirstStop => walk.next_stop().is_none_or(|next| next.line != walk.stops()[0].line),
            Until::LastStep => walk.is_script_over() && walk.event().is_some(),
            Until::Time(time) => walk.next_due().is_none_or(|due| due > time),
            Until::Stop(line) => walk.next_line() > line,
            Until::Event(last) | Until::Moment { event: last, .. } => walk.event().is_some_and(|event| event >= last),
        }
    }

    /// Limits the events of a walk. On its way to a step, a time or an event, it may go past the end of the story.
    pub(super) fn prepare(self, walk: Walk, budget: usize) -> Walk {
        let walk = walk.with_max_events(budget as u64);
        if matches!(self, Until::End | Until::FirstStop | Until::Stop(_)) { walk } else { walk.endless() }
    }

    pub(super) fn next_move(self, walk: &mut Walk) -> Option<Move> {
        if self.is_reached(walk) { None } else { walk.next() }
    }
}

impl Excerpt {
    /// Runs a scenario and returns the part between two times; `None` for `to` means the last step. Returns `None` if
    /// the run exceeds the budget of events.
    pub fn of(scenario: Arc<Scenario>, from: Time, to: Option<Time>, budget: usize) -> Option<Excerpt> {
        ExcerptReplay::from_start(&scenario, from, to.map_or(Until::LastStep, Until::Time), budget).finish()
    }

    /// Returns a part of a run as programs read it: with its whole set-up, and with `S1` whatever its name is.
    pub fn for_programs(scenario: &Scenario, from: Time, until: Until, budget: usize) -> Option<Excerpt> {
        ExcerptReplay::for_programs(scenario, from, until, budget).finish()
    }

    /// Returns a part of a story as people read it: with its names, and without its hidden set-up. Without `from`, a
    /// drawn story starts at its first stop. Returns `None` if the run exceeds the budget of events.
    pub fn of_story(story: &Arc<Scenario>, from: Option<Time>, until: Until, budget: usize) -> Option<Excerpt> {
        ExcerptReplay::of_story(story, from, until, budget).finish()
    }

    /// Returns the part with a function that translates the texts of its exports.
    #[must_use]
    pub fn translated(self, translate: fn(Text) -> String) -> Excerpt {
        Excerpt { translate, ..self }
    }

    /// Returns the first position of a story in the viewer, the moves from there without the records of the set-up, and
    /// its end. `visit` gets the position after each move. Returns `None` if the run exceeds the budget of events.
    pub(super) fn moves_of_story(
        story: &Arc<Scenario>,
        budget: usize,
        visit: &mut dyn FnMut(&Walk),
    ) -> Option<(Walk, Vec<Move>, Walk)> {
        let mut start = Until::End.prepare(Walk::new(story), budget);
        if story.opens_at_first_stop() {
            while Until::FirstStop.next_move(&mut start).is_some() {}
        }

        let hides_set_up = has_set_up(story);
        let mut excerpt = Excerpt { hides_set_up, ..Excerpt::at(start) };
        let mut moves = Vec::new();
        while let Some(step) = excerpt.advance(Until::End) {
            moves.push(step);
            visit(&excerpt.end);
        }
        Until::End.is_reached(&excerpt.end).then_some((excerpt.start, moves, excerpt.end))
    }

    /// Returns the part that has only one position.
    pub(super) fn at(walk: Walk) -> Excerpt {
        let world = walk.world();
        Excerpt {
            from: world.now(),
            to: world.now(),
            records: Vec::new(),
            left_out: 0,
            lanes: Intervals::starting_at(world, world.now()),
            term_starts: TermStart::all_in(world, world.now()),
            start: walk.clone(),
            end: walk,
            moves: 0,
            pace: Pace::default(),
            causes: Vec::new(),
            messages: MessageLog::default(),
            translate: String::from,
            hides_set_up: false,
        }
    }

    /// Makes the next move, and tracks its visible records.
    fn advance(&mut self, until: Until) -> Option<Move> {
        // The client of a filler can get its answer long after the set-up.
        let hidden_clients = self.hidden_clients();
        let mut step = until.next_move(&mut self.end)?;
        if self.hides_set_up {
            step.records.retain(|record| !belongs_to_set_up(&record.what, &hidden_clients));
        }

        for record in &step.records {
            self.track(record);
        }
        Some(step)
    }

    /// Returns the clients that belong to the hidden set-up at the end.
    pub(super) fn hidden_clients(&self) -> Vec<Place> {
        if self.hides_set_up { filler_clients(self.world()) } else { Vec::new() }
    }

    /// Keeps the records of a move up to [`MOST_RECORDS`], and counts the others.
    fn store(&mut self, step: Move) {
        let room = MOST_RECORDS - self.records.len();
        // An animation needs no records, and so rests at the later stops too.
        if room > 0 || step.stop.is_some() {
            self.pace.add(&step, self.moves, self.records.len(), self.end.world());
        }
        if room > 0 {
            self.messages.add(&step, self.records.len(), self.end.ended_flights());
            self.causes.extend(self.end.cause().cloned());
        }

        self.moves += 1;
        self.left_out += step.records.len().saturating_sub(room);
        self.records.extend(step.records.into_iter().take(room));
    }

    /// Moves the clocks of both positions to the requested times, which can lie between two events.
    fn set_time_range(&mut self, from: Time, until: Until) {
        // If a link's time does not fit its event, the event decides.
        if let Some(time) = until.time()
            && self.end.next_due().is_none_or(|due| due >= time)
        {
            self.end.pass_time(time);
        }
        self.to = self.world().now();

        self.from = from.min(self.to);
        self.start.pass_time(self.from);
    }

    /// Updates the intervals and the starts of terms.
    fn track(&mut self, record: &Record) {
        self.lanes.read(record);

        if let Some(start) = TermStart::of(record) {
            if self.term_starts.len() == 2 * KEPT_TERM_STARTS {
                self.term_starts.drain(..KEPT_TERM_STARTS);
            }
            self.term_starts.push(start);
        }
    }

    /// Returns the part with the times that a diagram shows, if moves by hand make them differ from the real ones.
    pub(super) fn paced(&self) -> Option<Excerpt> {
        if self.pace.is_real_time() {
            return None;
        }

        let start = Excerpt::at(self.start.clone()).translated(self.translate);
        let mut paced = Excerpt { to: self.to + self.pace.added(), ..start };
        for (index, record) in self.records.iter().enumerate() {
            let record = self.pace.retimed(index, record);
            paced.track(&record);
            paced.records.push(record);
        }
        Some(paced)
    }

    /// Returns the world at the end.
    pub fn world(&self) -> &World {
        self.end.world()
    }

    /// Returns the position at the end.
    pub fn end(&self) -> &Walk {
        &self.end
    }

    /// Returns the link that a picture of the part may have.
    pub fn picture_route(&self) -> Option<Route> {
        (!self.end.withholds_answer()).then(|| self.route())
    }

    /// Returns the link to the end.
    pub fn route(&self) -> Route {
        let to_story = Route::from(route::Place::Scenario(self.story().clone()));
        // Only the number of a stop addresses a moment inside a step.
        if self.end.event().is_none() && self.end.present_stop().is_some() {
            return Route { stop: Some(self.end.stops_reached().to_string()), ..to_story };
        }

        // A link with only a time opens after all events of that time, but at zero before them.
        let is_at_start = self.world().events() == 0;
        let is_time_enough = Until::Time(self.to).is_reached(&self.end) && (self.to > Time::ZERO || is_at_start);
        let event = if is_time_enough { None } else { self.end.event() };
        Route { view: View { at: Some(self.to), event, ..View::default() }, ..to_story }
    }

    /// Returns the steps and expectations that failed until the end.
    pub fn failures(&self) -> &[Failure] {
        self.end.failures()
    }

    /// Returns the title of the scenario.
    pub fn title(&self) -> &str {
        title_of(self.story())
    }

    /// Returns all servers, then all clients.
    pub fn places(&self) -> impl Iterator<Item = Place> + '_ {
        let servers = self.world().servers().iter().map(|server| Place::Server(server.id));
        let clients = self.world().clients().iter().map(|client| Place::Client(client.id));
        let takes_part = |client: Place| {
            self.records.iter().any(|record| {
                record.what.subject() == Some(client)
                    || record.what.ended_trip().is_some_and(|(trip, _)| trip.from == client)
            })
        };
        servers.chain(clients.filter(move |client| !self.hides_set_up || takes_part(*client)))
    }

    pub(super) fn story(&self) -> &Arc<Scenario> {
        self.end.story()
    }

    pub(super) fn labels(&self) -> &Labels {
        &self.story().labels
    }

    /// Returns a text in the reader's language, with the names of the story.
    pub(super) fn say(&self, text: impl Into<Text>) -> String {
        (self.translate)(self.labels().named(text.into()))
    }

    /// Returns the title in the reader's language.
    pub(super) fn shown_title(&self) -> String {
        self.say(String::from(self.title()))
    }
}

pub(super) fn title_of(scenario: &Scenario) -> &str {
    match scenario.title.as_str() {
        "" => "A run of Raft",
        title => title,
    }
}

pub(super) fn is_filler(operation: &Operation) -> bool {
    *operation == Operation::filler()
}

fn has_set_up(story: &Scenario) -> bool {
    story.is_drawn() || hidden_steps(story) > 0
}

/// Returns the clients that belong to the hidden set-up at a position of a story.
pub(super) fn set_up_clients(walk: &Walk) -> Vec<Place> {
    if has_set_up(walk.story()) { filler_clients(walk.world()) } else { Vec::new() }
}

/// Returns the clients whose last request is a filler.
fn filler_clients(world: &World) -> Vec<Place> {
    let clients = world.clients().iter();
    let writers = clients.filter(|client| client.last_call().is_some_and(|call| is_filler(&call.operation)));
    writers.map(|client| Place::Client(client.id)).collect()
}

fn belongs_to_set_up(what: &What, filler_clients: &[Place]) -> bool {
    if let What::Asks { operation, .. } | What::Ended { operation, .. } = what {
        return is_filler(operation);
    }
    let Some((trip, _)) = what.ended_trip() else { return false };
    filler_clients.contains(&trip.from) || filler_clients.contains(&trip.to)
}

/// Returns the number of moves before the first caption or question. Returns 0 if only remarks follow that text,
/// because skipping would then leave nothing to show.
fn moves_before_first_stop(mut walk: Walk, until: Until) -> usize {
    let mut moves = core::iter::from_fn(|| until.next_move(&mut walk));
    let Some(first_text) = moves.position(|step| step.records.iter().any(|record| record.what.is_text())) else {
        return 0;
    };

    let has_later_action = moves.any(|step| !step.is_remark);
    if has_later_action { first_text } else { 0 }
}
