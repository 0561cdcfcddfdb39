//! A whole story on the axis of its sequence diagram, which a viewer uncovers move by move.
//!
//! `traffic` chooses the messages to show, and `axis` gives each move its position. A *scene* is the part of the story
//! that leads to one stop. It has the diagram's focus, and all before the previous stop is its past.

pub(super) mod traffic;
mod axis;

use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;
use core::ops::Range;

use raft_core::{Time, compact};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, Trip};
use raft_sim_engine::world::network::Place;
use raft_sim_picture::arrow_labels::Rank;
use raft_sim_picture::cause::Cause;
use raft_sim_picture::sequence::{AxisPosition, Bar, Message, Partition, Progress, Sequence};
use raft_sim_picture::stroke::Stroke;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::text::Text;

use super::Excerpt;
use super::excerpt::set_up_clients;
use crate::intervals::{Cuts, Intervals, Stretch, TermStart, bars};
use crate::storyboard::{Move, Walk};
use axis::{Axis, share_of};
use traffic::Sent;

/// The most events of a story. A diagram could not show more, and the page simulates them in one frame.
const MAX_EVENTS: usize = 10_000;

/// The number of arrows in a story above which only a sample is drawn.
const MAX_ARROWS: usize = 800;

/// The number of flights by which a scene reaches back for a message that it is not about.
const MAX_LEAD_FLIGHTS: u64 = 2;

/// The number of flights after a stop in which its exchanges run out.
const LEFTOVER_FLIGHTS: u64 = 5;

/// A story with the positions of its events.
#[derive(Clone, Debug)]
pub struct Chronicle {
    /// The records, with the times of the run.
    pub records: Vec<Record>,
    /// The shown messages in the order of their ends, and then those that are still in flight at the story's end.
    passages: Vec<Passage>,
    /// The position at which the first routine message is sent.
    first_routine: Option<AxisPosition>,
    bars: Vec<Bar>,
    partitions: Vec<(Cuts, AxisPosition, Option<AxisPosition>)>,
    /// The beginning, each stop, and the end.
    scenes: Vec<Scene>,
    axis: Axis,
    start: Walk,
    end: Walk,
}

/// The way of a message.
#[derive(Clone, Debug)]
struct Passage {
    trip: Trip,
    load: Text,
    leaves: AxisPosition,
    /// The position of its arrival or loss, which lies beyond the axis if the story ends earlier.
    ends: AxisPosition,
    is_lost: bool,
    /// The position at which its *exchange* begins: the requests that leave together, and their replies.
    exchange: AxisPosition,
    /// The end of its reply, or else its own. A reply would be a riddle if its request had faded.
    matters_until: AxisPosition,
    /// The index of its request among all passages.
    request: Option<usize>,
}

/// The way to a stop.
#[derive(Clone, Debug, Default)]
struct Scene {
    /// The time of the stop, and its position.
    at: Time,
    position: AxisPosition,
    /// The position at which the story rests there.
    rest: AxisPosition,
    past_until: AxisPosition,
    /// The messages that the stop is about.
    cause: Option<Cause>,
    /// The exchanges that these messages belong to.
    exchanges: Vec<AxisPosition>,
    /// The position up to which the exchanges of the previous stop only run out, and so are past, too.
    leftovers_until: AxisPosition,
    focus: Range<AxisPosition>,
}

impl Scene {
    fn is_about(&self, passage: &Passage) -> bool {
        self.cause.as_ref().is_some_and(|cause| cause.has(passage.trip.id))
    }

    fn rank(&self, passage: &Passage) -> Rank {
        if self.is_about(passage) {
            return Rank::Subject;
        }

        // A client's answer is a result, and needs no request to be understood.
        let is_past = if Stroke::of(passage.trip.kind) == Stroke::Client {
            passage.ends <= self.past_until
        } else {
            passage.exchange <= self.past_until && passage.matters_until <= self.leftovers_until
        };
        // The arrival of a message can begin an exchange, as a refusal begins the retry.
        let explains_subject = self.exchanges.contains(&passage.exchange) || self.exchanges.contains(&passage.ends);
        if is_past && !explains_subject { Rank::Past } else { Rank::Present }
    }

    /// Returns the rank of each passage at a position. A request is not past while its reply is not.
    fn ranks(&self, passages: &[Passage], now: AxisPosition) -> Vec<Rank> {
        // On the way to a stop, the leftovers of the previous one fade only when they end.
        let own_rank = |passage: &Passage| {
            let rank = self.rank(passage);
            if passage.ends > now { rank.min(Rank::Present) } else { rank }
        };
        let mut ranks: Vec<Rank> = passages.iter().map(own_rank).collect();

        for (index, reply) in passages.iter().enumerate() {
            let needs_request = ranks[index] != Rank::Past && Stroke::of(reply.trip.kind) != Stroke::Client;
            if needs_request
                && reply.leaves < now
                && let Some(request) = reply.request
            {
                ranks[request] = ranks[request].min(Rank::Present);
            }
        }
        ranks
    }
}

impl Chronicle {
    /// Simulates a story; `None` if it is too long.
    pub fn of(story: &Arc<Scenario>) -> Option<Chronicle> {
        let mut causes = Vec::new();
        let mut loads = Vec::new();
        let (start, moves, end) = Excerpt::moves_of_story(story, MAX_EVENTS, &mut |walk| {
            loads.extend(walk.ended_flights().iter().map(|flight| (flight.id, traffic::load(walk.world(), flight))));
            if walk.present_stop().is_some() {
                causes.push(walk.cause().cloned());
            }
        })?;

        let hidden = set_up_clients(&end);
        let mut in_flight = end.world().flights();
        in_flight.retain(|flight| !hidden.contains(&flight.from) && !hidden.contains(&flight.to));
        loads.extend(in_flight.iter().map(|flight| (flight.id, traffic::load(end.world(), flight))));
        compact::sort_by_key(&mut loads, |(id, _)| *id);

        let all_causes: Vec<&Cause> = causes.iter().flatten().chain(start.cause()).collect();
        let sent = traffic::of(&moves, in_flight.iter().map(|flight| flight.trip()).collect(), &all_causes);
        let axis = Axis::of(&moves, &sent, start.world(), end.world());
        let routine = sent.iter().filter(|message| !message.is_shown);

        let mut chronicle = Chronicle {
            records: Vec::new(),
            passages: passages(&sent, &loads, &moves, &axis),
            first_routine: routine.map(|message| axis.departure(message.trip.id)).min(),
            bars: Vec::new(),
            partitions: Vec::new(),
            scenes: Vec::new(),
            axis,
            start,
            end,
        };
        chronicle.read_states(moves);
        chronicle.add_scenes(causes);
        Some(chronicle)
    }

    /// Keeps the records, and finds the bars and the partitions in them.
    fn read_states(&mut self, moves: Vec<Move>) {
        // Many moves can have one time, so the intervals count moves instead.
        let mut lanes = Intervals::starting_at(self.start.world(), Time::ZERO);
        let mut term_starts = TermStart::all_in(self.start.world(), Time::ZERO);
        for (step, number) in moves.into_iter().zip(1..) {
            for record in &step.records {
                let numbered = Record { at: Time(number), ..record.clone() };
                lanes.read(&numbered);
                term_starts.extend(TermStart::of(&numbered));
            }
            self.records.extend(step.records);
        }

        let position = |number: Time| self.axis.steps[number.0 as usize].position;
        let on_axis = |Stretch { what, from, to }| (what, position(from), to.map(position));
        self.bars = bars(&mut lanes.states.iter(), &term_starts, &position);
        self.partitions = lanes.parted.into_iter().map(on_axis).collect();
    }

    /// Divides the story into scenes. `causes` has an item for each stop that a move reaches.
    fn add_scenes(&mut self, causes: Vec<Option<Cause>>) {
        let steps = &self.axis.steps;
        let stops = steps.iter().filter(|step| step.stop.is_some()).zip(causes);

        let mut scenes = Vec::new();
        let mut past_until = AxisPosition::default();
        for (step, cause) in [(&steps[0], self.start.cause().cloned())].into_iter().chain(stops) {
            let axis::Step { at, position, rest, .. } = *step;
            scenes.push(Scene { at, position, rest, past_until, cause, ..Scene::default() });
            past_until = position;
        }

        // The end repeats the last caption, so it continues that scene.
        if let Some((last, end)) = scenes.last().zip(steps.last()) {
            scenes.push(Scene { at: end.at, position: end.position, rest: end.rest, ..last.clone() });
        }

        for scene in &mut scenes {
            scene.exchanges = self.passages.iter().filter(|it| scene.is_about(it)).map(|it| it.exchange).collect();
            // A stop that names no message of its own can be about any that has just ended.
            let flights = if scene.exchanges.is_empty() { 0 } else { LEFTOVER_FLIGHTS };
            scene.leftovers_until = scene.position.min(scene.past_until + AxisPosition(self.axis.flight.0 * flights));
            scene.focus = self.focus_of(scene);
        }
        self.scenes = scenes;
    }

    /// Returns the part of the axis that has the changes and messages of a scene, with room for the last ones to arrive.
    fn focus_of(&self, scene: &Scene) -> Range<AxisPosition> {
        let flight = self.axis.flight;
        let earliest = scene.past_until.since(AxisPosition(flight.0 * MAX_LEAD_FLIGHTS));
        let margin = AxisPosition(flight.0 / 4);

        let states = self.bars.iter().map(|bar| (bar.from, bar.to));
        let stretches = states.chain(self.partitions.iter().map(|(_, from, to)| (*from, *to)));
        let changes = stretches.flat_map(|(from, to)| [Some(from), to]).flatten().filter(|at| *at > scene.past_until);
        let mut focus = changes.fold(scene.position, AxisPosition::min)..scene.rest + margin;

        let ranks = scene.ranks(&self.passages, self.length() + flight);
        for (passage, rank) in self.passages.iter().zip(ranks).filter(|(passage, _)| passage.leaves < scene.rest) {
            match rank {
                Rank::Subject => focus.start = focus.start.min(passage.leaves),
                Rank::Present => focus.start = focus.start.min(passage.leaves.max(earliest)),
                Rank::Past => continue,
            }
            focus.end = focus.end.max(passage.ends.min(scene.rest + flight + flight));
        }
        focus.start.since(margin)..focus.end
    }

    /// Returns the diagram up to a position. The functions give the words for a time, and for the cut links.
    pub fn sequence(&self, now: AxisPosition, tick: fn(Time) -> String, cuts: &dyn Fn(&Cuts) -> Text) -> Sequence {
        let index = self.scenes.partition_point(|scene| scene.rest < now).min(self.scenes.len() - 1);
        let scene = &self.scenes[index];
        let previous = &self.scenes[index.saturating_sub(1)];

        // The focus moves from the previous scene to this one in the first half of the way.
        let half_way = AxisPosition(scene.rest.since(previous.rest).0 / 2);
        let shifted = |from: AxisPosition, to| from.part_way(to, now.since(previous.rest), half_way);
        let focus = shifted(previous.focus.start, scene.focus.start)..shifted(previous.focus.end, scene.focus.end);

        let has_time = self.end.world().now() > self.start.world().now();
        let reached = self.scenes[..=index].iter().rev().filter(|scene| has_time && scene.position <= now);
        let partition = |(links, from, to): &(Cuts, _, _)| Partition { words: cuts(links), from: *from, to: *to };

        Sequence {
            lines: self.lines(),
            focus,
            flight: Some(self.axis.flight),
            past_until: scene.past_until,
            now,
            bars: self.bars.clone(),
            partitions: self.partitions.iter().map(partition).collect(),
            messages: self.messages(scene, now),
            ticks: reached.map(|scene| (scene.position, tick(scene.at))).collect(),
            breaks: self.axis.breaks.clone(),
            omission: self.omission(now),
            ..Sequence::default()
        }
    }

    /// Returns the servers, also those that join later, and the clients that have a message in the story.
    fn lines(&self) -> Vec<Place> {
        let world = self.end.world();
        let takes_part =
            |client: &Place| self.passages.iter().any(|it| it.trip.from == *client || it.trip.to == *client);
        let clients = world.clients().iter().map(|client| Place::Client(client.id));
        world.ids().map(Place::Server).chain(clients.filter(takes_part)).collect()
    }

    fn messages(&self, scene: &Scene, now: AxisPosition) -> Vec<Message> {
        let ranks = scene.ranks(&self.passages, now);

        // A sample keeps a request together with its replies.
        let keeps_one_in = self.passages.len().div_ceil(MAX_ARROWS);
        let first_of_pair = |index: usize| self.passages[index].request.unwrap_or(index);
        let subjects = (0..ranks.len()).filter(|index| ranks[*index] == Rank::Subject);
        let pairs_of_subjects: Vec<usize> = subjects.map(first_of_pair).collect();
        let is_kept = |first: usize| first.is_multiple_of(keeps_one_in) || pairs_of_subjects.contains(&first);

        let mut messages = Vec::new();
        for (index, (passage, rank)) in self.passages.iter().zip(ranks).enumerate() {
            let Passage { trip, leaves, ends, is_lost, .. } = *passage;
            if leaves >= now || !is_kept(first_of_pair(index)) {
                continue;
            }

            let progress = match (ends <= now, is_lost) {
                (false, _) => Progress::InFlight,
                (true, false) => Progress::Arrived,
                (true, true) => Progress::Lost,
            };
            messages.push(Message { trip, load: passage.load.clone(), leaves, ends, progress, rank });
        }
        messages
    }

    fn omission(&self, now: AxisPosition) -> Option<Text> {
        if self.end.skipped_since(&self.start) > 0 || self.passages.len() > MAX_ARROWS {
            return Some(text!("only some messages are drawn"));
        }
        self.first_routine.is_some_and(|first| first < now).then(|| text!("routine heartbeats are not drawn"))
    }

    /// Returns the world at the beginning.
    pub fn first_world(&self) -> &World {
        self.start.world()
    }

    /// Returns the length of the axis.
    pub fn length(&self) -> AxisPosition {
        self.axis.length()
    }

    /// Returns the number of past moves at a position of the same story.
    pub fn moves_at(&self, walk: &Walk) -> usize {
        let moves = walk.moves_made().saturating_sub(self.start.moves_made());
        (moves as usize).min(self.axis.steps.len() - 1)
    }

    /// Returns the number of past moves at the stop with an index.
    pub fn moves_until_stop(&self, index: usize) -> usize {
        self.axis.steps.iter().position(|step| step.stop == Some(index)).unwrap_or(0)
    }

    /// Returns the number of past moves in a world between two events; `None` after the story's end.
    pub fn moves_in(&self, world: &World) -> Option<usize> {
        let is_over = world.events() > self.end.world().events();
        let is_past = |step: &axis::Step| step.events <= world.events() && step.at <= world.now();
        (!is_over).then(|| self.axis.steps.partition_point(is_past).saturating_sub(1))
    }

    /// Returns the records of the first moves.
    pub fn records_of(&self, moves: usize) -> &[Record] {
        &self.records[..self.axis.steps[moves].records]
    }

    /// Returns the position of a time that lies between a number of moves and the next one.
    pub fn position(&self, moves: usize, now: Time) -> AxisPosition {
        let last = self.axis.steps[moves];
        let Some(next) = self.axis.steps.get(moves + 1) else { return last.rest };
        // The next move itself is still to come.
        let distance = next.position.since(last.rest + AxisPosition(1));
        last.rest + share_of(now.min(next.at).since(last.at), next.at.since(last.at), distance)
    }
}

/// Returns the ways of the shown messages. `loads` has the words for their contents, sorted by their numbers.
fn passages(sent: &[Sent], loads: &[(u64, Text)], moves: &[Move], axis: &Axis) -> Vec<Passage> {
    let shown: Vec<usize> = (0..sent.len()).filter(|index| sent[*index].is_shown).collect();
    let end_of = |message: &Sent| message.end.map(|end| axis.steps[end.step + 1].position);
    let passage = |message: &Sent| {
        let request = message.request.map_or(message, |request| &sent[request]);
        let trip = message.trip;
        let load = loads.binary_search_by_key(&trip.id, |(id, _)| *id).map(|index| loads[index].1.clone());
        let ends = end_of(message).unwrap_or(axis.length() + axis.flight);
        Passage {
            trip,
            load: traffic::reason_for_refusing(message, request, moves).or(load.ok()).unwrap_or_default(),
            leaves: axis.departure(trip.id),
            ends,
            exchange: axis.departure(request.trip.id),
            is_lost: message.end.is_some_and(|end| end.is_lost),
            matters_until: message.reply.and_then(|reply| end_of(&sent[reply])).unwrap_or(ends),
            request: message.request.and_then(|request| shown.binary_search(&request).ok()),
        }
    };
    shown.iter().map(|index| passage(&sent[*index])).collect()
}
