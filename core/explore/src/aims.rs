//! Short sequences of operations that test the rules of Raft.
//!
//! Examples: an election by a bare majority, entries that reach only one follower, a leader that crashes with entries
//! on few servers, two servers that are leaders in turn. The sequences use knowledge of the protocol and no knowledge
//! of the bugs.
//!
//! Each sequence is a method that returns its first action, and queues the later steps as [`Aim`]s. An aim becomes an
//! action only when its turn comes, because it may refer to a message that does not exist yet.
//! The order of the draws determines the schedule of each seed, even where a drawn value is not used.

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
use super::walk::{Walk, is_running_leader, may_campaign, select, servers_flights};

/// The values that clients write.
const VALUES: [&str; 5] = ["1", "2", "3", "4", "5"];

/// The maximum number of messages with which a follower catches up.
const CATCH_UP_MESSAGES: u8 = 8;

/// A planned step of a sequence. It is skipped if it is impossible when its turn comes.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Aim {
    /// The server's election timer expires.
    Campaign(ServerId),
    /// The server's election timer expires, and just enough servers vote for it.
    Elect(ServerId),
    /// The leader sends heartbeats.
    Heartbeat(ServerId),
    /// The newest message from the first server to the second arrives.
    Newest(ServerId, ServerId),
    /// The oldest message from the first server to the second arrives.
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
    Wait(Time),
    /// Time passes until the server's promise to vote only for its leader ends.
    OutlastLease(ServerId),
    /// A client writes at another leader.
    WriteElsewhere(ServerId),
    /// The server is isolated.
    Isolate(ServerId),
}

impl Walk<'_> {
    pub(crate) fn plan(&mut self, aims: impl IntoIterator<Item = Aim>) {
        self.aims.extend(aims);
    }

    /// A server starts an election, and just enough servers vote for it.
    pub(crate) fn elect(&mut self, world: &World) -> Option<Action> {
        let id = self.pick_server(world, |server| may_campaign(world, server))?;
        self.action_for(Aim::Elect(id), world)
    }

    /// Returns the timeout of a server, and puts its vote requests and their replies before all other aims.
    fn start_election(&mut self, id: ServerId, world: &World) -> Option<Action> {
        let candidate = world.server(id).filter(|server| may_campaign(world, server))?;
        let voters = self.pick_voters(candidate, world)?;

        // With PreVote, the first round trip carries the pre-votes, and the second one the votes.
        let rounds = if world.settings().all().pre_vote { 2 } else { 1 };
        for _ in 0..rounds {
            for voter in voters.iter().rev() {
                self.aims.push_front(Aim::Newest(*voter, id));
                self.aims.push_front(Aim::Newest(id, *voter));
            }
        }
        Some(Action::Timeout(Who::Server(id)))
    }

    /// Picks just enough other voters for a majority, if possible among those that would grant their vote (§5.4.1).
    fn pick_voters(&mut self, candidate: &Server, world: &World) -> Option<Vec<ServerId>> {
        let members = candidate.view()?.members;
        let needed = members.voters.len() / 2;
        let mut voters: Vec<ServerId> = members.voters.iter().copied().filter(|id| *id != candidate.id).collect();

        let log_end = candidate.log().last();
        let ignores_logs = world.protocol() == Protocol::MultiPaxos;
        let would_grant = |id: &ServerId| {
            world.server(*id).is_some_and(|voter| voter.runs() && (ignores_logs || voter.log().last() <= log_end))
        };
        if voters.iter().copied().filter(would_grant).count() >= needed {
            voters.retain(would_grant);
        }

        while voters.len() > needed {
            let index = self.chance.below(voters.len() as u64) as usize;
            voters.swap_remove(index);
        }
        Some(voters)
    }

    /// Returns one action of an [`Aim::CatchUp`], and queues the rest.
    fn catch_up(&mut self, leader: ServerId, follower: ServerId, left: u8, world: &World) -> Option<Action> {
        let server = world.server(leader).filter(|server| server.runs())?;
        let progress = server.view()?.followers.iter().find(|progress| progress.server == follower)?;
        if left == 0 || progress.matched >= server.log().last_index() {
            return None;
        }
        self.aims.push_front(Aim::CatchUp(leader, follower, left - 1));

        let (one, two) = (Place::Server(leader), Place::Server(follower));
        let is_between = |flight: &&Flight| [(one, two), (two, one)].contains(&(flight.from, flight.to));
        let is_of_term =
            |flight: &&Flight| matches!(&flight.parcel, Parcel::Raft(envelope) if envelope.term == server.term());
        match servers_flights(world).filter(is_between).find(is_of_term) {
            Some(flight) => select(world, flight).map(Action::Deliver),
            None => Some(Action::Heartbeat(Who::Server(leader))),
        }
    }

    /// A leader's entries reach one follower, and the leader receives the acknowledgement.
    pub(crate) fn replicate(&mut self, world: &World) -> Option<Action> {
        let leader = self.pick_server(world, is_running_leader)?;
        let other = self.pick_server(world, |server| server.id != leader && server.runs())?;

        match self.chance.below(3) {
            0 => self.plan([Aim::Write(leader)]),
            1 => self.plan([Aim::Heartbeat(leader)]),
            _ => {}
        }
        let there_and_back = [Aim::Newest(leader, other), Aim::Newest(other, leader)];
        self.plan(there_and_back);
        if self.chance.once_in(2) {
            self.plan(there_and_back);
        }

        let next = self.aims.pop_front()?;
        self.action_for(next, world)
    }

    /// A leader accepts a write and crashes, before or after one follower has it. Another server becomes leader.
    pub(crate) fn leader_fails(&mut self, world: &World) -> Option<Action> {
        let leader = self.pick_server(world, is_running_leader)?;
        let other = self.pick_server(world, |server| server.id != leader && server.runs())?;
        if self.chance.once_in(2) {
            self.plan([Aim::Newest(leader, other), Aim::Newest(other, leader)]);
        }
        self.plan([Aim::Crash(leader)]);

        let next = self.pick_server(world, |server| server.id != leader && server.runs())?;
        let voter = self.pick_server(world, |server| server.id != leader && server.id != next)?;
        if self.chance.once_in(2) {
            self.plan([Aim::Restart(leader)]);
        }
        self.plan([Aim::Campaign(next), Aim::Newest(next, voter), Aim::Newest(voter, next)]);
        self.action_for(Aim::Write(leader), world)
    }

    /// Two servers are leaders in turn, and their entries reach few other servers (Figures 7 and 8).
    pub(crate) fn take_turns(&mut self, world: &World, budget: &Budget) -> Option<Action> {
        let one = self.pick_server(world, Server::runs)?;
        let two = self.pick_server(world, |server| server.id != one && server.runs())?;
        let changes_members = budget.left(Fault::Change) > 1 && self.chance.once_in(2);

        for turn in 0..2 + self.chance.below(3) {
            let (leader, other) = if turn % 2 == 0 { (one, two) } else { (two, one) };

            // The old leader restarts, learns of the new leader, or knows nothing yet.
            let has_led = turn >= 2;
            match self.chance.below(4) {
                0 | 1 if has_led => self.plan([Aim::Crash(leader), Aim::Restart(leader)]),
                2 if has_led => self.plan([Aim::Oldest(other, leader)]),
                _ => {}
            }

            // The first election can fail, because votes of its term may already be given.
            self.plan([Aim::Elect(leader), Aim::Elect(leader)]);
            if changes_members && self.chance.below(3) > 0 {
                self.plan([Aim::Change(leader)]);
            } else {
                let writes = self.chance.below(3) as usize;
                self.plan([Aim::Write(leader); 2].into_iter().take(writes));
            }
            self.plan_catch_ups(leader, world);
        }

        let next = self.aims.pop_front()?;
        self.action_for(next, world)
    }

    /// Only the later of two entries reaches a follower of Multi-Paxos, or only its leader has forgotten them. Then
    /// more elections follow.
    pub(crate) fn uneven_logs(&mut self, world: &World) -> Option<Action> {
        let first = self.pick_server(world, Server::runs)?;
        let other = self.pick_server(world, |server| server.id != first && server.runs())?;

        self.plan([
            Aim::CatchUp(first, other, CATCH_UP_MESSAGES),
            Aim::WriteMore(first),
            Aim::WriteMore(first),
            Aim::Newest(first, other),
        ]);

        let second = if self.chance.once_in(2) { first } else { other };
        self.plan([Aim::Crash(first), Aim::Restart(first), Aim::Elect(second), Aim::WriteMore(second)]);
        self.plan_catch_ups(second, world);
        self.plan([Aim::Elect(first), Aim::Elect(first)]);
        self.action_for(Aim::Elect(first), world)
    }

    /// None, one or some of the other servers catch up with a leader.
    fn plan_catch_ups(&mut self, leader: ServerId, world: &World) {
        match self.chance.below(3) {
            0 => {}
            1 => {
                let other = self.pick_server(world, |server| server.id != leader);
                self.plan(other.map(|other| Aim::CatchUp(leader, other, CATCH_UP_MESSAGES)));
            }
            _ => {
                for server in world.servers().iter().filter(|server| server.id != leader) {
                    if self.chance.once_in(2) {
                        self.plan([Aim::CatchUp(leader, server.id, CATCH_UP_MESSAGES)]);
                    }
                }
            }
        }
    }

    /// A new leader confirms a write to a client. Then a client reads at the old leader.
    pub(crate) fn read_at_an_old_leader(&mut self, world: &World) -> Option<Action> {
        let old = self.pick_server(world, is_running_leader)?;
        let new = self.pick_server(world, |server| server.id != old && server.runs())?;
        let voter = self.pick_server(world, |server| ![old, new].contains(&server.id) && server.runs())?;

        self.plan([Aim::Newest(new, voter), Aim::Newest(voter, new)]);
        self.plan([Aim::Write(new), Aim::Newest(new, voter), Aim::Newest(voter, new)]);
        self.plan([Aim::Newest(new, voter), Aim::Newest(voter, new), Aim::Read(old)]);
        self.action_for(Aim::Campaign(new), world)
    }

    /// Mostly adds or removes one voter of the leader's configuration, which needs no joint consensus (thesis §4.1).
    fn draw_change(&mut self, leader: ServerId, world: &World) -> Reconfiguration {
        let servers = world.servers();
        if self.chance.once_in(4) {
            return draw::change(self.chance, servers.len() as u64);
        }

        let id = servers[self.chance.below(servers.len() as u64) as usize].id;
        let is_voter =
            world.server(leader).and_then(Server::view).is_some_and(|view| view.members.voters.contains(&id));
        if is_voter { Reconfiguration::Remove(Who::Server(id)) } else { Reconfiguration::Add(Who::Server(id)) }
    }

    /// A leader loses the connection to one other server or to all. The others elect a new leader, a client writes
    /// there, and another client reads at the old leader (thesis §6.4.1).
    pub(crate) fn cut_off_leader(&mut self, world: &World) -> Option<Action> {
        let old = self.pick_server(world, is_running_leader)?;
        let other = self.pick_server(world, |server| server.id != old && server.runs())?;

        let mut draw_wait = |millis: &[u64]| Aim::Wait(Time::millis(*self.chance.pick(millis)));
        let before_election = draw_wait(&[0, 1, 5, 20, 50]);
        let before_write = draw_wait(&[2, 5, 20, 50]);
        let before_read = draw_wait(&[5, 10, 30, 60]);
        let cuts_one_link_first = self.chance.once_in(2);

        self.plan([Aim::OutlastLease(other), if cuts_one_link_first { Aim::Isolate(old) } else { before_election }]);
        self.plan([Aim::Campaign(other), before_write, Aim::WriteElsewhere(old), before_read, Aim::Read(old)]);
        match cuts_one_link_first {
            true => Some(Action::Cut { from: Who::Server(old), to: Who::Server(other), both: true }),
            false => self.action_for(Aim::Isolate(old), world),
        }
    }

    /// Returns the next action towards an aim; `None` if it is impossible now.
    pub(crate) fn action_for(&mut self, aim: Aim, world: &World) -> Option<Action> {
        let runs = |id| world.server(id).is_some_and(Server::runs);
        let leads = |id| world.server(id).is_some_and(is_running_leader);

        match aim {
            Aim::Campaign(id) => world
                .server(id)
                .is_some_and(|server| may_campaign(world, server))
                .then_some(Action::Timeout(Who::Server(id))),
            Aim::Elect(id) => self.start_election(id, world),
            Aim::Change(id) => leads(id).then(|| {
                let change = self.draw_change(id, world);
                Action::Reconfigure { change, via: Some(Who::Server(id)) }
            }),
            Aim::Heartbeat(id) => leads(id).then_some(Action::Heartbeat(Who::Server(id))),
            Aim::Crash(id) => runs(id).then_some(Action::Crash(Who::Server(id))),
            Aim::Restart(id) => {
                world.server(id).is_some_and(|server| !server.is_up()).then_some(Action::Restart(Who::Server(id)))
            }
            Aim::Isolate(id) => Some(Action::Isolate(Who::Server(id))),
            Aim::WriteElsewhere(id) => {
                let others = world.servers().iter().filter(|server| server.id != id && is_running_leader(server));
                self.action_for(Aim::Write(others.max_by_key(|server| server.term())?.id), world)
            }
            // The schedule needs an action after the wait. The minimiser removes this note.
            Aim::Wait(_) | Aim::OutlastLease(_) => Some(Action::Note("later".into())),
            Aim::Newest(from, to) => select(world, on_link(world, from, to).last()?).map(Action::Deliver),
            Aim::Oldest(from, to) => select(world, on_link(world, from, to).next()?).map(Action::Deliver),
            Aim::CatchUp(leader, other, left) => self.catch_up(leader, other, left, world),
            Aim::Write(id) | Aim::WriteMore(id) => {
                let is_free = |client: &&Client| matches!(aim, Aim::Write(_)) || client.current.is_none();
                let by = world.clients().iter().find(is_free)?.id;
                let value = (*self.chance.pick(&VALUES)).into();
                let operation = Operation::Set { key: "x".into(), value };
                runs(id).then_some(Action::Request { operation, to: Some(Who::Server(id)), by: Some(by) })
            }
            Aim::Read(id) => {
                // C2 reads if it exists, because C1 may be busy with a write.
                let by = ClientId(world.clients().len().min(2) as u32);
                let operation = Operation::Get { key: "x".into() };
                runs(id).then_some(Action::Request { operation, to: Some(Who::Server(id)), by: Some(by) })
            }
        }
    }
}

/// Returns the time that an aim waits before an action.
pub(crate) fn wait_before(aim: Aim, world: &World) -> Time {
    let lease = |id| world.server(id)?.other_timers().find(|(timer, _)| *timer == Timer::Lease);
    match aim {
        Aim::Wait(time) => time,
        Aim::OutlastLease(id) => lease(id).map_or(Time::ZERO, |(_, due)| due.since(world.now()) + Time(1)),
        _ => Time::ZERO,
    }
}

fn on_link(world: &World, from: ServerId, to: ServerId) -> impl Iterator<Item = &Flight> {
    let link = (Place::Server(from), Place::Server(to));
    servers_flights(world).filter(move |flight| (flight.from, flight.to) == link)
}
