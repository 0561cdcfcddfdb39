//! Short sequences of operations that test the rules of Raft.
//!
//! Examples: an election by a bare majority, entries that reach only one follower, a leader that crashes with entries
//! on few servers, two servers that are leaders in turn. The sequences use knowledge of the protocol and no knowledge
//! of the bugs.

use alloc::vec::Vec;

use raft_core::{ServerId, Time, Timer};
use raft_sim_engine::world::World;
use raft_sim_engine::world::client::Client;
use raft_sim_engine::world::kv_store::{ClientId, Operation};
use raft_sim_engine::world::network::{Flight, Parcel, Place};
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::budget::{Budget, Fault};
use raft_sim_scenario::{Action, Protocol, Reconfiguration, Who};

use super::draw;
use super::walk::{Walk, is_running_leader, may_stand, select, servers_flights};

/// The values that clients write.
const VALUES: [&str; 5] = ["1", "2", "3", "4", "5"];

/// A planned step of a sequence. It is skipped if it is impossible when its turn comes.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Aim {
    /// The server's election timer expires.
    Stand(ServerId),
    /// The server's election timer expires, and just enough servers vote for it.
    Elect(ServerId),
    /// The leader sends heartbeats.
    Heartbeat(ServerId),
    /// The newest message on a link arrives.
    Newest(ServerId, ServerId),
    /// The oldest message on a link arrives.
    Oldest(ServerId, ServerId),
    /// Delivers the messages between a leader and a follower in order, until the follower has the leader's log and the
    /// leader knows it, or until this many messages.
    CatchUp(ServerId, ServerId, u8),
    /// A client writes at a server.
    Write(ServerId),
    /// A client that waits for no answer writes at a server.
    WriteMore(ServerId),
    /// Another client reads at a server.
    Read(ServerId),
    /// A leader receives a request to change the cluster.
    Change(ServerId),
    Crash(ServerId),
    Restart(ServerId),
    /// Simulated time passes.
    Pass(Time),
    /// Time passes until the server's promise to vote only for its leader ends.
    Outlast(ServerId),
    /// A client writes at another leader.
    WriteElsewhere(ServerId),
    /// The server is isolated.
    Isolate(ServerId),
}

/// The sequences.
impl Walk<'_> {
    pub(crate) fn aim(&mut self, aims: impl IntoIterator<Item = Aim>) {
        self.aims.extend(aims);
    }

    /// A server starts an election, and just enough servers vote for it.
    pub(crate) fn elect(&mut self, world: &World) -> Option<Action> {
        let id = self.any(world, |server| may_stand(world, server))?;
        self.toward(Aim::Elect(id), world)
    }

    /// Requests just enough votes from servers that would grant them, if there are enough (§5.4.1).
    fn elect_it(&mut self, id: ServerId, world: &World) -> Option<Action> {
        let server = world.server(id).filter(|server| may_stand(world, server))?;
        let members = server.view()?.members;
        let need = members.voters.len() / 2;
        let mut others: Vec<ServerId> = members.voters.iter().copied().filter(|other| *other != id).collect();
        let (own, any_log) = (server.log().last(), world.protocol() == Protocol::MultiPaxos);
        let would = |other: &ServerId| {
            world.server(*other).is_some_and(|other| other.runs() && (any_log || other.log().last() <= own))
        };
        if others.iter().copied().filter(would).count() >= need {
            others.retain(would);
        }
        while others.len() > need {
            let place = self.chance.below(others.len() as u64) as usize;
            others.swap_remove(place);
        }
        let rounds = if world.settings().all().pre_vote { 2 } else { 1 };
        // A follower that sees a newer term for the first time needs a second request.
        for _ in 0..rounds {
            for other in others.iter().rev() {
                self.aims.push_front(Aim::Newest(*other, id));
                self.aims.push_front(Aim::Newest(id, *other));
            }
        }
        Some(Action::Timeout(Who::Server(id)))
    }

    fn catch_up(&mut self, leader: ServerId, other: ServerId, left: u8, world: &World) -> Option<Action> {
        let server = world.server(leader).filter(|server| server.runs())?;
        let known = server.view()?.followers.iter().find(|known| known.server == other)?;
        if left == 0 || known.matched >= server.log().last_index() {
            return None;
        }
        self.aims.push_front(Aim::CatchUp(leader, other, left - 1));
        let (one, two) = (Place::Server(leader), Place::Server(other));
        let between = |flight: &&Flight| [(one, two), (two, one)].contains(&(flight.from, flight.to));
        let said = |flight: &&Flight| matches!(&flight.parcel, Parcel::Raft(said) if said.term == server.term());
        match servers_flights(world).filter(between).find(said) {
            Some(flight) => select(world, flight).map(Action::Deliver),
            None => Some(Action::Heartbeat(Who::Server(leader))),
        }
    }

    /// A leader's entries reach one follower, and the leader receives the acknowledgement.
    pub(crate) fn replicate(&mut self, world: &World) -> Option<Action> {
        let leader = self.any(world, is_running_leader)?;
        let other = self.any(world, |server| server.id != leader && server.runs())?;
        let there_and_back = [Aim::Newest(leader, other), Aim::Newest(other, leader)];
        let first = self.chance.below(3);
        if first == 0 {
            self.aim([Aim::Write(leader)]);
        }
        if first == 1 {
            self.aim([Aim::Heartbeat(leader)]);
        }
        self.aim(there_and_back);
        if self.chance.once_in(2) {
            self.aim(there_and_back);
        }
        let next = self.aims.pop_front()?;
        self.toward(next, world)
    }

    /// A leader accepts a write and crashes, before or after one follower has it. Another server becomes leader.
    pub(crate) fn leader_fails(&mut self, world: &World) -> Option<Action> {
        let leader = self.any(world, is_running_leader)?;
        let other = self.any(world, |server| server.id != leader && server.runs())?;
        if self.chance.once_in(2) {
            self.aim([Aim::Newest(leader, other), Aim::Newest(other, leader)]);
        }
        self.aim([Aim::Crash(leader)]);
        let next = self.any(world, |server| server.id != leader && server.runs())?;
        let voter = self.any(world, |server| server.id != leader && server.id != next)?;
        if self.chance.once_in(2) {
            self.aim([Aim::Restart(leader)]);
        }
        self.aim([Aim::Stand(next), Aim::Newest(next, voter), Aim::Newest(voter, next)]);
        self.toward(Aim::Write(leader), world)
    }

    /// Two servers are leaders in turn, and their entries reach few other servers (Figures 7 and 8).
    pub(crate) fn take_turns(&mut self, world: &World, budget: &Budget) -> Option<Action> {
        let one = self.any(world, Server::runs)?;
        let two = self.any(world, |server| server.id != one && server.runs())?;
        let changes = budget.left(Fault::Change) > 1 && self.chance.once_in(2);
        for turn in 0..2 + self.chance.below(3) {
            let (leads, other) = if turn % 2 == 0 { (one, two) } else { (two, one) };
            // The old leader restarts, learns of the new leader, or knows nothing yet.
            match self.chance.below(4) {
                _ if turn < 2 => {}
                0 | 1 => self.aim([Aim::Crash(leads), Aim::Restart(leads)]),
                2 => self.aim([Aim::Oldest(other, leads)]),
                _ => {}
            }
            // The first election can fail, because votes of its term may already be given.
            self.aim([Aim::Elect(leads), Aim::Elect(leads)]);
            if changes && self.chance.below(3) > 0 {
                self.aim([Aim::Change(leads)]);
            } else {
                let writes = self.chance.below(3) as usize;
                self.aim([Aim::Write(leads); 2].into_iter().take(writes));
            }
            self.reaches_few(leads, world);
        }
        let next = self.aims.pop_front()?;
        self.toward(next, world)
    }

    /// Only the later of two entries reaches a follower of Multi-Paxos, or only its leader has forgotten them. Then more
    /// elections follow.
    pub(crate) fn uneven_logs(&mut self, world: &World) -> Option<Action> {
        let first = self.any(world, Server::runs)?;
        let other = self.any(world, |server| server.id != first && server.runs())?;
        self.aim([
            Aim::CatchUp(first, other, 8),
            Aim::WriteMore(first),
            Aim::WriteMore(first),
            Aim::Newest(first, other),
        ]);
        let second = if self.chance.once_in(2) { first } else { other };
        self.aim([Aim::Crash(first), Aim::Restart(first), Aim::Elect(second), Aim::WriteMore(second)]);
        self.reaches_few(second, world);
        self.aim([Aim::Elect(first), Aim::Elect(first)]);
        self.toward(Aim::Elect(first), world)
    }

    /// None, one or some of the other servers catch up with a leader.
    fn reaches_few(&mut self, leader: ServerId, world: &World) {
        const MESSAGES: u8 = 8;
        match self.chance.below(3) {
            0 => {}
            1 => {
                let other = self.any(world, |server| server.id != leader);
                self.aim(other.map(|other| Aim::CatchUp(leader, other, MESSAGES)));
            }
            _ => {
                for server in world.servers().iter().filter(|server| server.id != leader) {
                    if self.chance.once_in(2) {
                        self.aim([Aim::CatchUp(leader, server.id, MESSAGES)]);
                    }
                }
            }
        }
    }

    /// A new leader confirms a write to a client. Then a client reads at the old leader.
    pub(crate) fn read_at_an_old_leader(&mut self, world: &World) -> Option<Action> {
        let old = self.any(world, is_running_leader)?;
        let new = self.any(world, |server| server.id != old && server.runs())?;
        let voter = self.any(world, |server| ![old, new].contains(&server.id) && server.runs())?;
        self.aim([Aim::Newest(new, voter), Aim::Newest(voter, new)]);
        self.aim([Aim::Write(new), Aim::Newest(new, voter), Aim::Newest(voter, new)]);
        self.aim([Aim::Newest(new, voter), Aim::Newest(voter, new), Aim::Read(old)]);
        self.toward(Aim::Stand(new), world)
    }

    /// Mostly adds or removes one voter of the leader's configuration, which needs no joint consensus (thesis §4.1).
    fn one_more_or_less(&mut self, leader: ServerId, world: &World) -> Reconfiguration {
        let servers = world.servers();
        if self.chance.once_in(4) {
            return draw::change(self.chance, servers.len() as u64);
        }
        let id = servers[self.chance.below(servers.len() as u64) as usize].id;
        let votes = world.server(leader).and_then(Server::view).is_some_and(|view| view.members.voters.contains(&id));
        if votes { Reconfiguration::Remove(Who::Server(id)) } else { Reconfiguration::Add(Who::Server(id)) }
    }

    /// A leader loses the connection to one other server or to all. The others elect a new leader, a client writes
    /// there, and another client reads at the old leader (thesis §6.4.1).
    pub(crate) fn out_of_touch(&mut self, world: &World) -> Option<Action> {
        let old = self.any(world, is_running_leader)?;
        let other = self.any(world, |server| server.id != old && server.runs())?;
        let mut pass = |millis: &[u64]| Aim::Pass(Time::millis(*self.chance.pick(millis)));
        let (little, elected, told) = (pass(&[0, 1, 5, 20, 50]), pass(&[2, 5, 20, 50]), pass(&[5, 10, 30, 60]));
        let with_one_first = self.chance.once_in(2);
        self.aim([Aim::Outlast(other), if with_one_first { Aim::Isolate(old) } else { little }]);
        self.aim([Aim::Stand(other), elected, Aim::WriteElsewhere(old), told, Aim::Read(old)]);
        match with_one_first {
            true => Some(Action::Cut { from: Who::Server(old), to: Who::Server(other), both: true }),
            false => self.toward(Aim::Isolate(old), world),
        }
    }

    /// Returns the next action towards an aim.
    pub(crate) fn toward(&mut self, aim: Aim, world: &World) -> Option<Action> {
        let up = |id| world.server(id).is_some_and(Server::runs);
        let leads = |id| world.server(id).is_some_and(is_running_leader);
        match aim {
            Aim::Stand(id) => world
                .server(id)
                .is_some_and(|server| may_stand(world, server))
                .then_some(Action::Timeout(Who::Server(id))),
            Aim::Elect(id) => self.elect_it(id, world),
            Aim::Change(id) => leads(id).then(|| {
                let change = self.one_more_or_less(id, world);
                Action::Reconfigure { change, via: Some(Who::Server(id)) }
            }),
            Aim::Heartbeat(id) => leads(id).then_some(Action::Heartbeat(Who::Server(id))),
            Aim::Crash(id) => up(id).then_some(Action::Crash(Who::Server(id))),
            Aim::Restart(id) => {
                world.server(id).is_some_and(|server| !server.is_up()).then_some(Action::Restart(Who::Server(id)))
            }
            Aim::Isolate(id) => Some(Action::Isolate(Who::Server(id))),
            Aim::WriteElsewhere(id) => {
                let others = world.servers().iter().filter(|server| server.id != id && is_running_leader(server));
                self.toward(Aim::Write(others.max_by_key(|server| server.term())?.id), world)
            }
            // The schedule needs an action after the wait. The minimiser removes this note.
            Aim::Pass(_) | Aim::Outlast(_) => Some(Action::Note("later".into())),
            Aim::Newest(from, to) => select(world, on_link(world, from, to).last()?).map(Action::Deliver),
            Aim::Oldest(from, to) => select(world, on_link(world, from, to).next()?).map(Action::Deliver),
            Aim::CatchUp(leader, other, left) => self.catch_up(leader, other, left, world),
            Aim::Write(id) | Aim::WriteMore(id) => {
                let is_free = |client: &&Client| matches!(aim, Aim::Write(_)) || client.current.is_none();
                let by = world.clients().iter().find(is_free)?.id;
                let value = (*self.chance.pick(&VALUES)).into();
                let operation = Operation::Set { key: "x".into(), value };
                up(id).then_some(Action::Request { operation, to: Some(Who::Server(id)), by: Some(by) })
            }
            Aim::Read(id) => {
                let by = ClientId(world.clients().len().min(2) as u32);
                let operation = Operation::Get { key: "x".into() };
                up(id).then_some(Action::Request { operation, to: Some(Who::Server(id)), by: Some(by) })
            }
        }
    }
}

/// Returns the time that an aim waits before an action.
pub(crate) fn passes(aim: Aim, world: &World) -> Time {
    let promise = |id| world.server(id)?.other_timers().find(|(timer, _)| *timer == Timer::Lease);
    match aim {
        Aim::Pass(time) => time,
        Aim::Outlast(id) => promise(id).map_or(Time::ZERO, |(_, due)| due.since(world.now()) + Time(1)),
        _ => Time::ZERO,
    }
}

fn on_link(world: &World, from: ServerId, to: ServerId) -> impl Iterator<Item = &Flight> {
    let link = (Place::Server(from), Place::Server(to));
    servers_flights(world).filter(move |flight| (flight.from, flight.to) == link)
}
