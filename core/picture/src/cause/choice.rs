//! The messages among which a stop chooses, and the meaning of `point messages`.
//!
//! A [`Candidate`] is such a message, and not a server in an election. A choice starts with all that match the author's
//! words, narrows them down with [`prefer`], and keeps one for each pair of *asker* (the sender of a request) and
//! receiver.

use alloc::vec::Vec;

use raft_core::Position;
use raft_sim_engine::world::World;
use raft_sim_scenario::{Fate, MessageChoice, MessageKind};

use super::Cause;
use super::ended::{EndedMessage, is_news};
use super::past::{PastMessage, PastMessages, Period};
use crate::moment::{MessageState, ShownParts, message_state, request_of};

/// The most messages of one link that a cause has.
const MAX_QUEUE: usize = 32;

/// The messages that a stop can show: the past ones in the order of their ends, then those in flight.
#[derive(Debug)]
pub struct Candidates<'a> {
    pub(super) past: &'a PastMessages,
    pub(super) world: &'a World,
    pub(super) all: Vec<Candidate<'a>>,
    /// The same with the refusals that `show` leaves out. An author who points at a reply must not get an older "yes".
    pointable: Vec<Candidate<'a>>,
    parts: ShownParts,
}

#[derive(Clone, Debug)]
pub(super) struct Candidate<'a> {
    pub message: MessageState<'a>,
    pub period: Period,
    pub is_news: bool,
    pub ended: Option<&'a EndedMessage>,
}

impl<'a> Candidates<'a> {
    /// Collects the messages that a picture with these parts can show.
    pub fn new(past: &'a PastMessages, world: &'a World, parts: ShownParts) -> Candidates<'a> {
        let mut all = Vec::new();
        for PastMessage { ended, period } in &past.messages {
            let message = ended.state(world);
            // A duplicate that a step has just delivered is what its stop is about.
            let is_news = ended.is_news || (!message.is_routine && past.is_trigger(&message, world.now()));
            all.push(Candidate { message, period: *period, is_news, ended: Some(ended) });
        }
        for flight in world.flights().into_iter().filter(|flight| !past.is_repetition(flight)) {
            let message = message_state(world, flight);
            let is_news = is_news(world, &message);
            all.push(Candidate { message, period: past.period_of(flight), is_news, ended: None });
        }

        // The reply to a heartbeat can be news, which only a reader who knows acknowledgements understands.
        let as_news = |Candidate { message, is_news, .. }: &Candidate<'a>| MessageState {
            is_routine: message.is_routine && !is_news,
            ..*message
        };
        let is_shown =
            |candidate: &Candidate<'a>| parts.has_message(&candidate.message) && parts.has_message(&as_news(candidate));
        all.retain(|candidate| is_shown(candidate) || candidate.message.agrees == Some(false));
        let pointable = all.clone();
        all.retain(is_shown);
        Candidates { past, world, all, pointable, parts }
    }

    /// Adds the messages that an author has chosen to a cause. Returns false if there is no such message.
    pub fn choose(&self, choice: &MessageChoice, cause: &mut Cause) -> bool {
        if choice.fate == Some(Fate::InFlight) && !choice.is_first {
            return self.add_all_in_flight(choice, cause);
        }

        let candidates = if choice.kind.is_some() { &self.pointable } else { &self.all };
        let mut chosen: Vec<&Candidate<'_>> =
            candidates.iter().filter(|candidate| is_chosen(&candidate.message, choice)).collect();
        // Each preference chooses among what the earlier ones have left, so the first one matters most.
        prefer(&mut chosen, &|candidate| candidate.period > Period::BeforeStop);
        prefer(&mut chosen, &|candidate| candidate.is_news);
        prefer(&mut chosen, &|candidate| candidate.is_news || !candidate.message.is_routine);
        if choice.is_first {
            prefer(&mut chosen, &|candidate| candidate.message.has_ended);
            // `add_last_of_each_pair` takes the last message, which is the earliest in the reversed list.
            chosen.reverse();
        } else {
            // A late message is no less the subject if its arrival has led to the stop.
            prefer(&mut chosen, &|Candidate { message, .. }| {
                !self.past.is_outdated(message) || self.past.is_trigger(message, self.world.now())
            });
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

    /// Adds the last message between each asker and its receiver, so that a reply replaces its request. If that message
    /// is in flight, the similar ones ahead of it on its link are added too.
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
                    let latest_first = chosen.iter().rev().map(|candidate| &candidate.message);
                    for queued in latest_first.filter(|other| is_queued_with(other, message)).take(MAX_QUEUE) {
                        cause.add_flight(queued.id);
                    }
                }
            }
            if let Some(last) = self.last_entry_voted_on(message) {
                cause.last_entries.push((message.to, last));
            }
        }
    }

    /// Returns the last entry that the request before a vote or pre-vote names, unless a later election has begun.
    fn last_entry_voted_on(&self, reply: &MessageState<'_>) -> Option<Position> {
        let is_vote = matches!(reply.kind, MessageKind::VoteReply | MessageKind::PreVoteReply);
        if !is_vote || self.past.is_outdated(reply) {
            return None;
        }

        let request = self.all.iter().map(|candidate| &candidate.message).rfind(|request| {
            let is_earlier = request.has_ended && request.id < reply.id;
            let is_on_link = request.from == reply.to && request.to == reply.from;
            is_earlier && is_on_link && request.kind == request_of(reply.kind)
        })?;
        request.position
    }
}

/// Returns true if `one` is still on its way, and has the link, the look and the fate of `other`.
fn is_queued_with(one: &MessageState<'_>, other: &MessageState<'_>) -> bool {
    let has_same_link = one.from == other.from && one.to == other.to;
    let has_same_look = one.kind == other.kind && one.term == other.term && one.agrees == other.agrees;
    let has_same_fate = one.is_held == other.is_held && one.is_lost == other.is_lost;
    !one.has_ended && has_same_link && has_same_look && has_same_fate
}

fn is_chosen(message: &MessageState<'_>, choice: &MessageChoice) -> bool {
    let has_fate = match choice.fate {
        None => true,
        Some(Fate::Arrived) => message.has_ended && !message.is_lost,
        Some(Fate::Lost) => message.is_lost,
        Some(Fate::Held) => message.is_held,
        Some(Fate::Refused) => message.agrees == Some(false),
        Some(Fate::InFlight) => !message.has_ended,
    };
    has_fate && choice.matches(message.kind, message.from.end(), message.to.end())
}

/// Keeps only the better items, if there are any.
pub(super) fn prefer<T>(items: &mut Vec<T>, is_better: &dyn Fn(&T) -> bool) {
    if items.iter().any(is_better) {
        items.retain(is_better);
    }
}
