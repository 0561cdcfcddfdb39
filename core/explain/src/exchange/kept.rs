//! The followed message that a stop keeps with `point messages followed`.
//!
//! The line counts the messages of the stop's *instant*: those in flight, and those whose flights have ended at that
//! time. The editor, which writes the line, and the story, which reads it, find them with the same replay.
//!
//! The replay advances by *moves*, each of which delivers at most one message. Saved stories contain the resulting
//! number, so the order of the messages must not change.

use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_engine::timeline::Timeline;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::network::Flight;
use raft_sim_engine::world::run::Run;
use raft_sim_engine::world::run::by_move::RunByMove;
use raft_sim_picture::Moment;
use raft_sim_picture::card::MessageFacts;
use raft_sim_scenario::MessageChoice;

use super::replay::Replay;
use super::{Followed, card_in_flight, route_after_arrival};
use crate::figure_2::Delivery;

/// The messages of one moment of a run, oldest first.
pub struct PresentMessages {
    /// The run before the first event of this time.
    start: Run,
    messages: Vec<PresentMessage>,
}

struct PresentMessage {
    flight: Flight,
    /// The number of moves from the start to the end of its flight; `None` while it is in flight.
    moves_to_end: Option<usize>,
}

/// The followed message of a stop.
#[derive(Clone, Debug)]
pub(crate) struct KeptMessage {
    pub flight: Flight,
    pub card: MessageFacts,
    has_arrived: bool,
}

impl PresentMessages {
    /// Returns the present moment of a timeline; `None` if the replay would need a user's program.
    pub fn of(timeline: &Timeline) -> Option<PresentMessages> {
        let start = match timeline.now().0.checked_sub(1) {
            Some(just_before) => timeline.glance(Time(just_before), usize::MAX)?,
            None => timeline.run_at(0),
        };
        Some(PresentMessages::between(start, &RunByMove::new(timeline.run().clone())))
    }

    /// Returns the moment of `present`. `start` is the same run before the first event of that time.
    pub(crate) fn between(start: Run, present: &RunByMove) -> PresentMessages {
        let mut instant = PresentMessages { start: start.clone(), messages: Vec::new() };

        let mut replay = Replay::new(start);
        let mut moves = 0;
        while replay.is_before(present) && replay.advance().is_some() {
            moves += 1;
            for flight in &replay.log.ended {
                instant.insert(flight, Some(moves));
            }
        }

        for flight in present.run().world().flights() {
            instant.insert(flight, None);
        }
        instant
    }

    /// Keeps the latest state of a message, because one that waits at its receiver ends more than once.
    fn insert(&mut self, flight: &Flight, moves_to_end: Option<usize>) {
        let message = PresentMessage { flight: flight.clone(), moves_to_end };
        match self.messages.binary_search_by_key(&flight.id, |known| known.flight.id) {
            Ok(index) => self.messages[index] = message,
            Err(index) => self.messages.insert(index, message),
        }
    }

    /// Returns the line that follows a message; `None` if this moment does not have it.
    pub fn choice_of(&self, flight: &Flight) -> Option<MessageChoice> {
        let mut choice = MessageChoice {
            kind: Some(flight.kind()),
            from: [flight.from.end()].into(),
            to: [flight.to.end()].into(),
            ..MessageChoice::default()
        };

        // The line counts the messages of this kind on this link, from 1.
        let index = self.matching(&choice).position(|message| message.flight.id == flight.id)?;
        choice.followed = Some(u32::try_from(index + 1).ok()?);
        Some(choice)
    }

    /// Returns the message that a line follows.
    pub fn followed(&self, choice: &MessageChoice) -> Option<Followed> {
        Some(Followed::new(self.find(choice)?.flight.id, self.start.world().events()))
    }

    /// Returns the message that a line follows, with its card. `world` and `records` are those of this moment.
    pub(crate) fn kept(&self, choice: &MessageChoice, world: &World, records: &[Record]) -> Option<KeptMessage> {
        let PresentMessage { flight, moves_to_end } = self.find(choice)?;
        let mut card = card_in_flight(world, flight, records);
        let Some(moves) = *moves_to_end else {
            return Some(KeptMessage { flight: flight.clone(), card, has_arrived: false });
        };

        let mut replay = Replay::new(self.start.clone());
        for _ in 0..moves {
            replay.advance()?;
        }

        let obstacle = replay.log.obstacle(flight, replay.world());
        if !matches!(obstacle, Some(What::Lost(..))) {
            card.route = route_after_arrival(flight);
        }
        let before = replay.world_before_move();
        Delivery { flight, before: &before, after: replay.world(), log: &replay.log }.explain(&mut card);
        Some(KeptMessage { flight: flight.clone(), card, has_arrived: obstacle.is_none() })
    }

    fn find(&self, choice: &MessageChoice) -> Option<&PresentMessage> {
        let index = choice.followed?.checked_sub(1)?;
        self.matching(choice).nth(index as usize)
    }

    fn matching<'a>(&'a self, choice: &MessageChoice) -> impl Iterator<Item = &'a PresentMessage> {
        self.messages
            .iter()
            .filter(|PresentMessage { flight, .. }| choice.matches(flight.kind(), flight.from.end(), flight.to.end()))
    }
}

impl KeptMessage {
    /// Highlights the message in the picture of its stop, and adds it there if it has already arrived.
    pub fn show_in<'a>(&'a self, moment: &mut Moment<'a>, world: &World) {
        if self.has_arrived {
            moment.show_arrived(world, &self.flight);
        }
        moment.single_out(self.flight.id);
    }
}
