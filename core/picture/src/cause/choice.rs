//! The messages among which a stop chooses, and the meaning of `point messages`.

use alloc::vec::Vec;

use raft_sim_engine::world::World;
use raft_sim_scenario::{Fate, MessageChoice, MessageKind};

use super::past::{PastMessages, Period};
use super::{Cause, EndedMessage};
use crate::moment::{MessageState, ShownParts, message_state, request_of};

/// The most messages of one link that a cause has.
const MAX_QUEUE: usize = 32;

/// The messages that a stop can show: the past ones in the order of their ends, then those in flight.
#[derive(Debug)]
pub struct Candidates<'a> {
    pub(super) past: &'a PastMessages,
    pub(super) world: &'a World,
    pub(super) all: Vec<Candidate<'a>>,
    parts: ShownParts,
}

#[derive(Debug)]
pub(super) struct Candidate<'a> {
    pub message: MessageState<'a>,
    pub period: Period,
    pub ended: Option<&'a EndedMessage>,
}

impl<'a> Candidates<'a> {
    /// Collects the messages that a picture with these parts can show.
    pub fn new(past: &'a PastMessages, world: &'a World, parts: ShownParts) -> Candidates<'a> {
        let mut all = Vec::new();
        for (ended, period) in &past.ended {
            all.push(Candidate { message: ended.state(world), period: *period, ended: Some(ended) });
        }
        for flight in world.flights().into_iter().filter(|flight| !past.is_repetition(flight)) {
            all.push(Candidate { message: message_state(world, flight), period: past.period_of(flight), ended: None });
        }
        all.retain(|candidate| parts.has_message(&candidate.message));
        Candidates { past, world, all, parts }
    }

    /// Adds the messages that an author has chosen to a cause. Returns false if there is no such message.
    pub fn choose(&self, choice: &MessageChoice, cause: &mut Cause) -> bool {
        if choice.fate == Some(Fate::InFlight) && !choice.is_first {
            return self.add_all_in_flight(choice, cause);
        }
        let mut chosen: Vec<&Candidate<'_>> = self.all.iter().filter(|it| is_chosen(&it.message, choice)).collect();
        prefer(&mut chosen, &|it| it.period > Period::BeforeStop);
        prefer(&mut chosen, &|it| !it.message.is_routine);
        if choice.is_first {
            prefer(&mut chosen, &|it| it.message.has_ended);
            chosen.reverse();
        } else {
            prefer(&mut chosen, &|it| !self.past.is_outdated(&it.message));
        }
        self.add_last_of_each_pair(&chosen, cause);
        choice.kind.is_none() || !chosen.is_empty()
    }

    /// Adds the messages as the sandbox shows them, which includes repetitions and whole queues.
    fn add_all_in_flight(&self, choice: &MessageChoice, cause: &mut Cause) -> bool {
        cause.has_all_flights = true;
        let mut has_found = false;
        for flight in self.world.flights() {
            let message = message_state(self.world, flight);
            if is_chosen(&message, choice) && self.parts.has_message(&message) {
                cause.add_flight(message.id);
                has_found = true;
            }
        }
        has_found
    }

    /// Adds one message for each asker and its partner, so that a reply replaces its request. A message in flight
    /// brings the queue before it along.
    pub(super) fn add_last_of_each_pair(&self, chosen: &[&Candidate<'_>], cause: &mut Cause) {
        let mut pairs = Vec::new();
        for Candidate { message, ended, .. } in chosen.iter().rev() {
            let pair = if message.is_reply() { (message.to, message.from) } else { (message.from, message.to) };
            if pairs.contains(&pair) {
                continue;
            }
            pairs.push(pair);
            if cause.has(message.id) {
                continue;
            }
            match *ended {
                Some(ended) => cause.ended.push(ended.clone()),
                None => {
                    let queue = chosen.iter().rev().map(|it| &it.message).filter(|it| is_queued_with(it, message));
                    queue.take(MAX_QUEUE).for_each(|it| cause.add_flight(it.id));
                }
            }
            if matches!(message.kind, MessageKind::VoteReply | MessageKind::PreVoteReply)
                && !self.past.is_outdated(message)
                && let Some(last) = self.request_before(message).and_then(|request| request.position)
            {
                cause.last_entries.push((message.to, last));
            }
        }
    }

    fn request_before(&self, reply: &MessageState<'_>) -> Option<&MessageState<'a>> {
        let mut earlier = self.all.iter().map(|it| &it.message).filter(|it| it.has_ended && it.id < reply.id);
        earlier.rfind(|it| it.kind == request_of(reply.kind) && it.from == reply.to && it.to == reply.from)
    }
}

fn is_queued_with(one: &MessageState<'_>, other: &MessageState<'_>) -> bool {
    let queue = |it: &MessageState<'_>| (it.from, it.to, it.kind, it.term, it.agrees, it.is_held, it.is_lost);
    !one.has_ended && queue(one) == queue(other)
}

fn is_chosen(message: &MessageState<'_>, choice: &MessageChoice) -> bool {
    let has_fate = match choice.fate {
        None => true,
        Some(Fate::Arrived) => message.has_ended && !message.is_lost,
        Some(Fate::Lost) => message.is_lost,
        Some(Fate::Held) => message.is_held,
        Some(Fate::Refused) => message.agrees == Some(false),
        Some(Fate::InFlight) => !message.has_ended,
        Some(_) => false,
    };
    has_fate && choice.matches(message.kind, message.from.end(), message.to.end())
}

/// Keeps only the better items, if there are any.
pub(super) fn prefer<T>(items: &mut Vec<T>, is_better: &dyn Fn(&T) -> bool) {
    if items.iter().any(is_better) {
        items.retain(is_better);
    }
}
