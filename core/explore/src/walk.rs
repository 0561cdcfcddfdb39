//! The next operation of a random walk, drawn for the current world.
//!
//! Most operations are random choices among the possible ones. Planned sequences (see [`Aim`]) reach states that random
//! choices rarely reach.
//!
//! In each `match` on a random number, the count of an arm's numbers is its weight. If the arm's guard fails, the next
//! arm with that number applies. Any change of a weight or of the order of the draws changes the schedule of each seed.
//!
//! A new operation belongs here or in `aims.rs`, and needs a limit in `core/scenario/src/budget.rs`.

use alloc::collections::VecDeque;
use alloc::vec::Vec;

use raft_core::{ServerId, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::network::{Flight, Parcel, Place};
use raft_sim_engine::world::node_host::{Condition, Server};
use raft_sim_engine::world::rng::Chance;
use raft_sim_scenario::budget::{Budget, Fault};
use raft_sim_scenario::{Action, Heal, Network, Protocol, Reads, Select, Which, Who};

use super::aims::{Aim, wait_before};
use super::draw;
use super::play::{Op, has_promised};

/// The drift between the paces `x0.5` and `x2`. Clocks only get other paces if the settings tolerate it.
const DRAWN_DRIFT_PERCENT: u32 = 75;

/// The number of messages that count as the newest ones.
const NEWEST_MESSAGES: u64 = 4;

pub(crate) struct Walk<'a> {
    pub(crate) chance: &'a mut Chance,
    pub(crate) aims: VecDeque<Aim>,
    /// True if it uses planned sequences.
    is_guided: bool,
}

impl<'a> Walk<'a> {
    pub(crate) fn new(chance: &'a mut Chance, is_guided: bool) -> Walk<'a> {
        Walk { chance, aims: VecDeque::with_capacity(32), is_guided }
    }

    /// Returns true if a planned sequence is not finished.
    pub(crate) fn has_plan(&self) -> bool {
        !self.aims.is_empty()
    }

    /// Returns the next operation; `None` if the drawn one is impossible.
    pub(crate) fn next(&mut self, world: &World, budget: &Budget) -> Option<Op> {
        while let Some(aim) = self.aims.pop_front() {
            let wait = wait_before(aim, world);
            if let Some(action) = self.action_for(aim, world) {
                return Some(Op { wait, action });
            }
        }

        let manual = is_manual(world);
        let wait = self.wait(manual);
        let action = if manual {
            self.draw_for_manual_network(world, budget)
        } else {
            self.draw_for_timed_network(world, budget)
        };
        Some(Op { wait, action: action? })
    }

    /// Returns the wait before the next operation. With a manual network only disks and clients need time.
    fn wait(&mut self, manual: bool) -> Time {
        let millis = match manual {
            true => *self.chance.pick(&[0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 10, 10, 100]),
            false => *self.chance.pick(&[0, 0, 1, 3, 10, 20, 40, 80, 150, 400]),
        };
        Time::millis(millis)
    }

    /// Draws an operation for a network that delivers messages itself: a fault, a request, or sometimes a manual action
    /// on one message.
    fn draw_for_timed_network(&mut self, world: &World, budget: &Budget) -> Option<Action> {
        match self.chance.below(28) {
            0 => self.campaign(world),
            1 => self.change(world, budget),
            2 => self.message(world, Action::Drop),
            3 => self.message(world, Action::Duplicate),
            4 => self.message(world, Action::Deliver),
            5..=7 => self.request(world),
            8 if budget.left(Fault::Loss) > 0 => self.lose_data(world),
            9 if self.is_guided => self.crash_and_restart(world),
            10..=13 if self.is_guided => self.cut_off_leader(world),
            _ => self.fault(world),
        }
    }

    fn fault(&mut self, world: &World) -> Option<Action> {
        let tolerates_drift = world.settings().all().clock_drift_percent >= DRAWN_DRIFT_PERCENT;
        let paces: &[&str] = if tolerates_drift { &["x0.5", "x0.9", "x1.1", "x2"] } else { &["x1"] };
        match draw::fault(self.chance, world.servers().len() as u64, paces, &mut idle(world)) {
            // Discard requests, which `Walk::request` draws with a weight of their own.
            Action::Request { .. } | Action::Retry(_) => None,
            fault => Some(fault),
        }
    }

    fn draw_for_manual_network(&mut self, world: &World, budget: &Budget) -> Option<Action> {
        // The numbers from 45 on are only for guided walks, and mostly select planned sequences.
        match self.chance.below(if self.is_guided { 66 } else { 45 }) {
            0..=19 => self.message(world, Action::Deliver),
            20 if !self.is_guided && self.chance.once_in(6) => {
                self.at_random_server(world, Server::is_up, Action::Snapshot)
            }
            20..=25 => Some(self.settle(world)),
            26..=28 => self.campaign(world),
            29..=30 => {
                let leader = world.servers().iter().find(|server| is_running_leader(server))?;
                Some(Action::Heartbeat(Who::Server(leader.id)))
            }
            31..=34 => self.request(world),
            35 => self.at_random_server(world, Server::is_up, Action::Crash),
            36..=37 => {
                // The run from which the walk starts can have cut links.
                let heal = || (!world.network().cuts.is_empty()).then_some(Action::Heal(Heal::All));
                self.at_random_server(world, |server| !server.is_up(), Action::Restart).or_else(heal)
            }
            38 => self.message(world, Action::Drop),
            39..=40 => self.message(world, Action::Duplicate),
            41 if self.chance.once_in(3) => self.pause_or_resume(world),
            43 if self.is_guided && world.protocol() == Protocol::MultiPaxos => self.uneven_logs(world),
            42..=43 => self.change(world, budget),
            44 if budget.left(Fault::Loss) > 0 => self.lose_data(world),
            45..=47 => self.crash_and_restart(world),
            48..=54 => self.elect(world),
            55..=58 => self.replicate(world),
            59..=60 => self.old_message(world),
            61 => self.leader_fails(world),
            62 => self.read_at_an_old_leader(world),
            63..=64 => self.take_turns(world, budget),
            _ => self.at_random_server(world, Server::is_up, Action::Snapshot),
        }
    }

    pub(crate) fn pick_server(&mut self, world: &World, fits: impl Fn(&Server) -> bool) -> Option<ServerId> {
        let count = world.servers().iter().filter(|server| fits(server)).count() as u64;
        if count == 0 {
            return None;
        }

        let nth = self.chance.below(count) as usize;
        world.servers().iter().filter(|server| fits(server)).nth(nth).map(|server| server.id)
    }

    /// Returns an action at a random server that fits.
    fn at_random_server(
        &mut self,
        world: &World,
        fits: impl Fn(&Server) -> bool,
        action: fn(Who) -> Action,
    ) -> Option<Action> {
        self.pick_server(world, fits).map(|id| action(Who::Server(id)))
    }

    fn campaign(&mut self, world: &World) -> Option<Action> {
        self.at_random_server(world, |server| may_campaign(world, server), Action::Timeout)
    }

    /// Crashes a server, preferably during a disk write, and restarts it later.
    fn crash_and_restart(&mut self, world: &World) -> Option<Action> {
        let id = self.pick_server(world, Server::is_writing).or_else(|| self.pick_server(world, Server::is_up))?;
        self.plan([Aim::Restart(id)]);
        Some(Action::Crash(Who::Server(id)))
    }

    fn pause_or_resume(&mut self, world: &World) -> Option<Action> {
        let resume = self.at_random_server(world, |server| server.condition() == Condition::Paused, Action::Resume);
        resume.or_else(|| self.at_random_server(world, Server::runs, Action::Pause))
    }

    fn lose_data(&mut self, world: &World) -> Option<Action> {
        let who = Who::Server(self.pick_server(world, |_| true)?);
        Some(match self.chance.below(3) {
            0 => Action::Wipe(who),
            1 => Action::Lose { who, last: 1 + self.chance.below(2) as u32 },
            _ => Action::ForgetVote(who),
        })
    }

    /// Draws a configuration change at a leader, or sometimes a leadership transfer.
    fn change(&mut self, world: &World, budget: &Budget) -> Option<Action> {
        if budget.left(Fault::Change) == 0 {
            return None;
        }

        let via = self.pick_server(world, is_running_leader)?;
        if self.chance.once_in(6) {
            return Some(Action::Transfer {
                to: Who::Server(self.pick_server(world, |_| true)?),
                via: Some(Who::Server(via)),
            });
        }
        let change = draw::change(self.chance, world.servers().len() as u64);
        Some(Action::Reconfigure { change, via: Some(Who::Server(via)) })
    }

    /// Draws a request, mostly at a server that considers itself the leader.
    fn request(&mut self, world: &World) -> Option<Action> {
        if self.chance.once_in(4) {
            let has_known_client = |action: &Action| match action {
                Action::Request { by: Some(by), .. } | Action::Retry(by) => by.0 as usize <= world.clients().len(),
                _ => true,
            };
            return Some(draw::request(self.chance, world.servers().len() as u64)).filter(has_known_client);
        }

        let reads = world.settings().all().reads != Reads::Log && self.chance.once_in(2);
        let at = self.pick_server(world, is_running_leader).or_else(|| self.pick_server(world, Server::runs))?;
        self.action_for(if reads { Aim::Read(at) } else { Aim::Write(at) }, world)
    }

    /// Delivers all messages among some of the servers.
    fn settle(&mut self, world: &World) -> Action {
        let mut group = Vec::new();
        for server in world.servers() {
            if self.chance.below(5) < 3 {
                group.push(Who::Server(server.id));
            }
        }

        // An empty group means all servers.
        let is_subgroup = group.len() > 1 && group.len() < world.servers().len();
        Action::Settle(if is_subgroup { group } else { Vec::new() })
    }

    /// Selects a message in flight between servers. Half of the time it is one of the newest.
    fn message(&mut self, world: &World, action: impl FnOnce(Select) -> Action) -> Option<Action> {
        let count = servers_flights(world).count() as u64;
        if count == 0 {
            return None;
        }

        let among = if self.chance.once_in(2) { count.min(NEWEST_MESSAGES) } else { count };
        let nth = count - 1 - self.chance.below(among);
        let flight = servers_flights(world).nth(nth as usize)?;
        select(world, flight).map(action)
    }

    /// Delivers the first waiting message whose term is not newer than its receiver's.
    fn old_message(&mut self, world: &World) -> Option<Action> {
        let is_old = |flight: &&Flight| match (&flight.parcel, flight.to) {
            (Parcel::Raft(envelope), Place::Server(to)) => {
                world.server(to).is_some_and(|server| server.is_up() && envelope.term <= server.term())
            }
            _ => false,
        };
        let flight = servers_flights(world).find(is_old)?;
        select(world, flight).map(Action::Deliver)
    }
}

/// Returns true if a server's election timer may expire now.
pub(crate) fn may_campaign(world: &World, server: &Server) -> bool {
    !has_promised(world, server) && server.runs() && !server.leads()
}

fn is_manual(world: &World) -> bool {
    world.settings().all().network == Network::Manual
}

/// Returns true if the server is a leader and not paused.
pub(crate) fn is_running_leader(server: &Server) -> bool {
    server.runs() && server.leads()
}

fn idle(world: &World) -> draw::Idle {
    let in_condition = |condition| {
        let fits = world.servers().iter().filter(move |server| server.condition() == condition);
        fits.map(|server| u64::from(server.id.0)).collect()
    };
    draw::Idle { down: in_condition(Condition::Down), paused: in_condition(Condition::Paused) }
}

/// Returns the messages between servers that will not be lost. Held messages are in sending order.
pub(crate) fn servers_flights(world: &World) -> impl Iterator<Item = &Flight> {
    let moving = moving_messages(world);
    let is_between_servers =
        |flight: &&Flight| matches!((flight.from, flight.to), (Place::Server(_), Place::Server(_)));
    moving
        .chain(world.network().held.iter().map(|flight| &**flight))
        .filter(|flight| flight.lost.is_none())
        .filter(is_between_servers)
}

/// Returns the selection of one message: the oldest of its kind on its link, or its position among them.
pub(crate) fn select(world: &World, flight: &Flight) -> Option<Select> {
    let kind = flight.kind();
    let is_alike = |other: &&Flight| other.from == flight.from && other.to == flight.to && other.kind() == kind;
    let held = &world.network().held;
    let earlier = held[..held.partition_point(|other| other.id < flight.id)].iter().map(|other| &**other);
    let moving = moving_messages(world).filter(|other| other.id < flight.id);
    let before = earlier.chain(moving).filter(is_alike).filter(|other| other.lost.is_none()).count();

    let which = if before == 0 { Which::Oldest } else { Which::Nth(u32::try_from(before).ok()? + 1) };
    Some(Select { link: Some((flight.from.end(), flight.to.end())), kind: Some(kind), which })
}

/// Returns the messages that move by themselves. With manual delivery, there are none.
fn moving_messages(world: &World) -> impl Iterator<Item = &Flight> {
    (!is_manual(world)).then(|| world.arrivals()).into_iter().flatten()
}
