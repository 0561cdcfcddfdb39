//! Replaces crowded heartbeats by bands, so that elections, entries and requests stand out in a long window.
//!
//! A message is *idle* if it brings no news: a heartbeat, the same entries again with the same fate, or an unchanged
//! reply to either. A *band* lies on a follower's line, and covers a time in which its leader's messages have one fate.

use core::ops::Range;

use raft_core::{ServerId, Term, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{MessageSummary, Trip};
use raft_sim_engine::world::network::Place;
use raft_sim_scenario::MessageKind;

use super::Frame;

/// The pixels between two heartbeats below which they crowd.
const MIN_DISTANCE: f64 = 20.0;

/// The fate of the heartbeats in a band.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Fate {
    Arrived,
    Lost,
    ReplyLost,
}

/// A time in which the heartbeats from one leader to one follower have the same fate.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Band {
    pub follower: ServerId,
    pub term: Term,
    pub fate: Fate,
    /// The time at which the first message ended.
    pub from: Time,
    /// The same for the last one.
    pub to: Time,
}

impl Band {
    /// Returns the horizontal range of its visible part, and its vertical position.
    pub fn position(&self, frame: &Frame) -> Option<(Range<f64>, f64)> {
        /// The width that keeps a single heartbeat visible.
        const MIN_WIDTH: f64 = 1.0;

        let y = frame.place(Place::Server(self.follower))?;
        let (left, right) = frame.cut(self.from, self.to + Time(1))?;
        Some((left..right.max(left + MIN_WIDTH), y))
    }
}

/// The recent traffic between a leader and a follower.
#[derive(Clone, Copy, Default)]
struct Exchange {
    last_entries: Option<(MessageSummary, Fate)>,
    last_reply: Option<MessageSummary>,
    /// True if the leader's latest message was not idle.
    has_news: bool,
    /// The index of the band that the leader's next message may extend.
    request_band: Option<usize>,
    /// The same for the next lost reply.
    reply_band: Option<usize>,
}

/// Builds the bands from the ended messages, which it must get in the order of time.
pub struct BandBuilder {
    pub bands: Vec<Band>,
    /// The longest silence within a band.
    pub max_gap: Time,
    /// A square table with a row for each server as the leader, and a column for each as the follower.
    exchanges: Vec<Exchange>,
    servers: Vec<ServerId>,
}

impl BandBuilder {
    /// Returns `None` if the frame has room for the arrow of each heartbeat.
    pub fn if_crowded(frame: &Frame, world: &World) -> Option<BandBuilder> {
        let interval = world.settings().all().heartbeat;
        (frame.x(interval) - frame.x(Time::ZERO) < MIN_DISTANCE).then(|| BandBuilder::new(world))
    }

    pub fn new(world: &World) -> BandBuilder {
        let interval = world.settings().all().heartbeat;
        let servers: Vec<ServerId> = world.ids().collect();
        BandBuilder {
            bands: Vec::new(),
            // Latency varies, and a leader may skip a heartbeat after it has sent entries.
            max_gap: Time(interval.0.saturating_mul(3)),
            exchanges: vec![Exchange::default(); servers.len() * servers.len()],
            servers,
        }
    }

    /// Adds a message that has ended at a time. Returns true if it is idle, and so needs no arrow.
    pub fn add(&mut self, trip: &Trip, at: Time, is_lost: bool) -> bool {
        use MessageKind::*;
        let is_idle = match trip.kind {
            Heartbeat | Append | Stream | Snapshot => self.add_request(trip, at, is_lost),
            HeartbeatReply | AppendReply | StreamAck => self.add_reply(trip, at, is_lost),
            _ => None,
        };
        is_idle == Some(true)
    }

    fn add_request(&mut self, trip: &Trip, at: Time, is_lost: bool) -> Option<bool> {
        let follower = trip.to.server()?;
        let index = self.exchange_index(trip.from.server()?, follower)?;
        let fate = if is_lost { Fate::Lost } else { Fate::Arrived };

        // Entries count as a heartbeat too, so they do not interrupt a band.
        let band = Band { follower, term: trip.gist.term(), fate, from: at, to: at };
        let request_band = self.extend_or_start(self.exchanges[index].request_band, band);
        let exchange = &mut self.exchanges[index];
        exchange.request_band = Some(request_band);

        if trip.kind == MessageKind::Heartbeat {
            exchange.has_news = false;
        } else {
            // The chunks of a snapshot have equal summaries, and so have the messages of an external program.
            let may_differ = trip.kind == MessageKind::Snapshot || trip.gist == MessageSummary::default();
            exchange.has_news = exchange.last_entries != Some((trip.gist, fate)) || (may_differ && !is_lost);
            exchange.last_entries = Some((trip.gist, fate));
        }
        Some(!exchange.has_news)
    }

    fn add_reply(&mut self, trip: &Trip, at: Time, is_lost: bool) -> Option<bool> {
        let follower = trip.from.server()?;
        let index = self.exchange_index(trip.to.server()?, follower)?;

        let mut reply_band = None;
        if is_lost {
            let band = Band { follower, term: trip.gist.term(), fate: Fate::ReplyLost, from: at, to: at };
            reply_band = Some(self.extend_or_start(self.exchanges[index].reply_band, band));
        }

        let exchange = &mut self.exchanges[index];
        exchange.reply_band = reply_band;
        let previous = exchange.last_reply.replace(trip.gist);
        Some(!exchange.has_news && previous == Some(trip.gist))
    }

    fn exchange_index(&self, leader: ServerId, follower: ServerId) -> Option<usize> {
        let row = self.servers.iter().position(|id| *id == leader)?;
        let column = self.servers.iter().position(|id| *id == follower)?;
        Some(row * self.servers.len() + column)
    }

    /// Joins a band to the one at the index `latest` if it continues that one. Returns the index of the result.
    fn extend_or_start(&mut self, latest: Option<usize>, next: Band) -> usize {
        if let Some(index) = latest {
            let band = &mut self.bands[index];
            if band.term == next.term && band.fate == next.fate && next.from.since(band.to) <= self.max_gap {
                band.to = next.to;
                return index;
            }
        }

        self.bands.push(next);
        self.bands.len() - 1
    }
}
