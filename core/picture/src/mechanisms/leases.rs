//! The leases of leaders and the promises of their followers, in true time from now (thesis §6.4.1).
//!
//! A leader with a lease answers reads alone, and a follower *promises* not to vote for a while. The lease is safe
//! until the promises of a majority have ended.

use alloc::vec::Vec;

use raft_core::{RuleSet, ServerId, Term, Time, Timer};
use raft_sim_engine::world::World;
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::text::Text;

use super::remark::{duration, joined};
use crate::wording::Wording;

/// The remaining time of a lease whose timer does not run.
pub const ENDLESS: Time = Time(u64::MAX);

/// The lease or the promise of a server.
#[derive(Clone, Debug)]
pub struct Span {
    pub server: ServerId,
    pub term: Term,
    pub words: Text,
    pub is_lease: bool,
    /// The remaining time; zero for a server with neither a lease nor a promise.
    pub left: Time,
}

impl Span {
    pub fn time(&self) -> Text {
        if self.left == ENDLESS { text!("never ends") } else { duration(self.left) }
    }
}

/// The spans of all servers.
#[derive(Clone, Debug)]
pub struct Leases {
    pub spans: Vec<Span>,
    /// The holder of the oldest lease, and the time until a majority may elect another server.
    pub safe: Option<(ServerId, Time)>,
    /// True if a later term has a leader already.
    is_replaced: bool,
    /// The length of the time axis.
    pub axis: Time,
}

impl Leases {
    /// Returns the time from which a lease is unsafe, if it lasts longer.
    pub fn unsafe_from(&self, span: &Span) -> Option<Time> {
        self.safe.filter(|(holder, safe)| *holder == span.server && span.left > *safe).map(|(_, safe)| safe)
    }

    /// Returns the meaning of the end of the safe time.
    pub fn limit(&self) -> Wording {
        match self.is_replaced {
            true => Wording { long: text!("another server has won"), short: text!("replaced") },
            false => Wording { long: text!("another server can win"), short: text!("others can win") },
        }
    }

    pub fn in_words(&self, has_open_question: bool) -> impl Iterator<Item = Text> {
        self.spans.iter().filter(|span| span.left > Time::ZERO).map(move |span| {
            let words = joined(span.words.clone(), span.time());
            let shows_harm = !has_open_question && self.unsafe_from(span).is_some();
            if shows_harm { joined(words, text!("reads can be stale")) } else { words }
        })
    }
}

pub fn read(world: &World) -> Leases {
    let spans: Vec<_> = world.servers().iter().map(|server| span(world, server)).collect();
    let holder = spans.iter().filter(|span| span.is_lease).min_by_key(|span| span.term);
    let is_replaced = holder.zip(world.leading()).is_some_and(|(holder, leader)| holder.term < leader.term());
    let safe = holder.and_then(|holder| Some((holder.server, safe_time(world, &spans, holder.server, is_replaced)?)));
    Leases { spans, safe, is_replaced, axis: Time(world.settings().all().election_timeout.start.0 * 2) }
}

/// Returns the time until a majority may elect another server than the holder of a lease.
fn safe_time(world: &World, spans: &[Span], holder: ServerId, is_replaced: bool) -> Option<Time> {
    let members = world.server(holder)?.view()?.members;
    if is_replaced {
        return Some(Time::ZERO);
    }

    let can_elect = |after: &Time| {
        let is_free = |id| id != holder && spans.iter().any(|span| span.server == id && span.left <= *after);
        members.tally(&world.in_force().rules, &is_free as &dyn Fn(ServerId) -> bool).agreed
    };
    spans.iter().map(|span| span.left).filter(can_elect).min()
}

fn span(world: &World, host: &Server) -> Span {
    let server = host.id;
    let settings = world.settings().all();
    let is_lease = host.view().is_some_and(|view| view.read_lease.is_some());

    // A broken rule lets a server vote although its timer runs.
    let heard_recently = true;
    let is_transfer = false;
    let keeps_promises = world.in_force().rules.sticks_to_leader(heard_recently, settings.check_quorum, is_transfer);
    let promise = if keeps_promises { host.other_timers().find(|(timer, _)| *timer == Timer::Lease) } else { None };

    let (words, left) = if is_lease {
        (text!("{server} has a lease", server), host.read_lease().map_or(ENDLESS, |due| due.since(world.now())))
    } else if host.leads() {
        (text!("{server} has no lease", server), Time::ZERO)
    } else if !host.is_up() && keeps_promises {
        // After a restart, a server waits for a whole timeout before it votes.
        (text!("{server} will not vote", server), settings.election_timeout.start)
    } else if let Some((_, due)) = promise {
        (text!("{server} will not vote", server), due.since(world.now()))
    } else {
        (text!("{server} may vote", server), Time::ZERO)
    };
    Span { server, term: host.term(), words, is_lease, left }
}
