//! An exchange, message by message: a request, its receiver's checks, its reply, and the vote, commit or retry that
//! results.
//!
//! [`follow`] finds the future of a message in a bounded replay of a copy of the run. The run itself stays as it is.
//!
//! The way of one message is a [`Leg`]. It has two *cards*: one with the message's fields while it is in flight, and
//! one that adds the receiver's checks and the result.
//!
//! A *step* is a trigger of the scenario with its actions. The replay advances by *moves*, each of which delivers at
//! most one message.

mod kept;
mod next;
mod replay;

use raft_core::Time;
use raft_sim_engine::timeline::Timeline;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::network::{Flight, Loss};
use raft_sim_engine::world::run::Run;
use raft_sim_picture::card::MessageFacts;
use raft_sim_picture::moment::is_repeat;
use raft_sim_scenario::text::Text;

pub(crate) use self::kept::KeptMessage;
pub use self::kept::PresentMessages;
use self::replay::Replay;
use crate::figure_2::{self, Delivery};
use crate::narration::duration;

/// A message of a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Followed {
    /// The number of the message.
    pub id: u64,
    /// A number of events after which the message is in flight, or is about to be sent.
    pub since: u64,
}

impl Followed {
    /// Returns the message with this number, which is in flight after `since` events.
    pub fn new(id: u64, since: u64) -> Followed {
        Followed { id, since }
    }
}

/// The moment after an event.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct EventTime {
    /// The number of the event.
    pub event: u64,
    /// Its time.
    pub time: Time,
}

/// One message of an exchange, from its departure to its effect.
#[derive(Clone, PartialEq, Debug)]
pub struct Leg {
    /// The message.
    pub flight: Flight,
    /// Its card before the end.
    pub sent: MessageFacts,
    /// Its fate if the user does nothing more.
    pub fate: Fate,
    /// The moment at which its fate shows; `None` if it is held, or its fate is unknown.
    pub end: Option<EventTime>,
    /// Its card from then on.
    pub ended: MessageFacts,
    /// The message that continues the exchange.
    pub next: Option<Next>,
}

/// The end of a message's way.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fate {
    /// Its receiver handles it.
    Arrives,
    /// Its receiver never sees it.
    Lost,
    /// It is held, and no step releases it soon.
    Held,
    /// It waits at a paused receiver, which no step resumes soon.
    Waits,
    /// The replay would be too long, or would need a user's program.
    Unknown,
}

/// The message that continues an exchange.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Next {
    /// Its part in the exchange.
    pub kind: NextKind,
    /// The message.
    pub message: Followed,
}

/// The part of a message in an exchange that has begun.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NextKind {
    /// The reply that a request has caused.
    Reply,
    /// The leader's next request to a follower that is still behind.
    Retry,
}

/// Returns the card of a message before its delivery, with a note if the records show that it repeats an entry.
pub fn fields(timeline: &Timeline, flight: &Flight) -> MessageFacts {
    fields_after(timeline.run().world(), flight, timeline.all_records())
}

fn fields_after(world: &World, flight: &Flight, records: &[Record]) -> MessageFacts {
    let trip = flight.trip();
    let mut card = figure_2::fields(world, flight);
    if is_repeat(world, &trip, records)
        && let Some(index) = trip.gist.first()
    {
        card.notes.push(text!(
            "This heartbeat repeats entry {index}, because {leader} had no acknowledgement for it.",
            index,
            leader = flight.from
        ));
    }
    card
}

fn card_in_flight(world: &World, flight: &Flight, records: &[Record]) -> MessageFacts {
    let mut card = fields_after(world, flight, records);
    card.route = text!("from {from} to {to}", from = flight.from, to = flight.to);
    card
}

fn route_after_arrival(flight: &Flight) -> Text {
    text!("has reached {receiver}", receiver = flight.to)
}

/// Follows a message to its end. Returns `None` if the run has no such message.
pub fn follow(timeline: &Timeline, message: Followed) -> Option<Leg> {
    let mut replay = Replay::new(replay_start(timeline, message));
    while in_flight(replay.world(), message.id).is_none() {
        replay.advance()?;
    }

    let flight = in_flight(replay.world(), message.id)?.clone();
    let sent = card_in_flight(timeline.run().world(), &flight, timeline.all_records());
    let mut leg = Leg { flight, ended: sent.clone(), sent, fate: Fate::Unknown, end: None, next: None };
    if !replay.world().has_programs() {
        leg.play_to_end(&mut replay);
    }
    Some(leg)
}

/// Returns the run from which to replay. It is as late as possible, because a message can be held for any time.
fn replay_start(timeline: &Timeline, message: Followed) -> Run {
    if in_flight(timeline.run().world(), message.id).is_some() {
        return timeline.run().clone();
    }

    let mut records = timeline.all_records().iter();
    let end = records.rfind(|record| record.what.ended_trip().is_some_and(|(trip, _)| trip.id == message.id));
    timeline.run_at(end.map_or(message.since, |record| record.event.saturating_sub(1)))
}

fn in_flight(world: &World, id: u64) -> Option<&Flight> {
    world.flights().into_iter().find(|flight| flight.id == id)
}

fn is_held(world: &World, id: u64) -> bool {
    world.network().held.iter().any(|flight| flight.id == id)
}

impl Leg {
    /// Returns true if a world of this run is at the end of the message's way, or later.
    pub fn has_ended(&self, world: &World) -> bool {
        self.end.is_some_and(|end| world.events() >= end.event)
    }

    /// Returns the card that is true of a world of this run.
    pub fn facts(&self, world: &World) -> &MessageFacts {
        if self.has_ended(world) { &self.ended } else { &self.sent }
    }

    /// Returns the state of the message before its end, such as "It arrives in 9 ms."
    pub fn outlook(&self, world: &World) -> Text {
        if self.has_ended(world) {
            return Text::default();
        }
        if self.flight.id > world.flights_sent() {
            return text!("{sender} has not sent it yet.", sender = self.flight.from);
        }

        let receiver = self.flight.to;
        let state = match in_flight(world, self.flight.id) {
            None if self.end.is_some() => text!("It waits until {receiver} resumes.", receiver),
            None => text!("It is no longer in flight."),
            Some(flight) if flight.held.is_some() => text!("It is held."),
            Some(flight) if flight.waited => text!("It waits until {receiver} is ready for it.", receiver),
            Some(flight) if flight.lost == Some(Loss::Cut) => text!("It will be lost: the link was cut."),
            Some(flight) if flight.lost.is_some() || self.fate == Fate::Lost => text!("It will be lost."),
            Some(flight) => {
                let time = Text::verbatim(duration(flight.due.since(world.now())));
                // A step of the scenario, or a busy receiver, can change the time.
                if self.end.is_some_and(|end| end.time == flight.due) {
                    text!("It arrives in {time}.", time)
                } else {
                    text!("It is due in {time}.", time)
                }
            }
        };
        Text::sentences([state].into_iter().chain(self.duplicate_note(world)))
    }

    fn duplicate_note(&self, world: &World) -> Option<Text> {
        let own = &self.flight;
        let is_duplicate = |other: &&Flight| {
            let is_on_link = (other.from, other.to) == (own.from, own.to);
            other.id != own.id && is_on_link && other.parcel == own.parcel && other.vote == own.vote
        };
        world.flights().iter().any(is_duplicate).then(|| text!("A duplicate of it is in flight."))
    }

    /// Replays until the message's fate is final. Its flight can end several times, because a receiver that is paused
    /// or writes to its disk lets it wait.
    fn play_to_end(&mut self, replay: &mut Replay) {
        let id = self.flight.id;
        let receiver = self.flight.to;
        let mut is_at_receiver = self.flight.waited;

        while !self.is_stuck(replay) && replay.advance().is_some() {
            if is_at_receiver && replay.has_crashed(receiver) {
                self.end_with(Fate::Lost, replay);
                self.ended.verdict = text!("{receiver} crashes while this message waits, so it is lost.", receiver);
                return;
            }

            let has_flight_ended = replay.log.ended.iter().any(|flight| flight.id == id);
            if !has_flight_ended {
                continue;
            }

            is_at_receiver = true;
            match replay.log.obstacle(&self.flight, replay.world()) {
                // The message is queued again, so its flight ends once more in a later move.
                Some(What::WaitsForDisk(_)) => {}
                // A later step can still resume the receiver, and replace this fate.
                Some(What::Waits(_)) => self.explain_end(Fate::Waits, replay),
                Some(_) => return self.explain_end(Fate::Lost, replay),
                None => return self.explain_end(Fate::Arrives, replay),
            }
        }

        if self.end.is_none() && is_held(replay.world(), id) {
            self.fate = Fate::Held;
        }
    }

    /// Returns true if only a step could move the message, and the scenario has none left.
    fn is_stuck(&self, replay: &Replay) -> bool {
        replay.is_script_over() && !replay.world().arrivals().any(|flight| flight.id == self.flight.id)
    }

    /// Ends the leg with the replay's last move. After an arrival, the replay goes on to find the next message.
    fn explain_end(&mut self, fate: Fate, replay: &mut Replay) {
        self.end_with(fate, replay);

        let before = replay.world_before_move();
        let delivery = Delivery { flight: &self.flight, before: &before, after: replay.world(), log: &replay.log };
        delivery.explain(&mut self.ended);
        self.ended.notes.extend(self.duplicate_note(replay.world()));

        if fate == Fate::Arrives {
            self.next = next::find(&self.flight, replay, &mut self.ended.notes);
        }
    }

    fn end_with(&mut self, fate: Fate, replay: &Replay) {
        self.fate = fate;
        self.end = Some(EventTime { event: replay.world().events(), time: replay.world().now() });
        self.ended = self.sent.clone();
        if fate != Fate::Lost {
            self.ended.route = route_after_arrival(&self.flight);
        }
    }
}
