//! The prelude of a story: one step before its first stop, in which real Raft reaches the drawn start.
//!
//! 1. The disks start without the entries of the leader's term.
//! 2. The leader wins its election.
//! 3. Clients write the entries of this term, and each reaches the servers that should have it.
//! 4. All other messages are dropped, and the servers that should be down crash.

use alloc::vec;
use alloc::vec::Vec;

use raft_core::{Index, Position, ServerId, Term, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::kv_store::Operation;
use raft_sim_explain::storyboard::prelude_of;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{
    Action, Change, End, MAX_CLIENTS, MessageKind, Network, Scenario, Scope, Select, Set, Start, Step, Trigger, Which,
    Who,
};

use super::setup::{Setup, SetupRole, SetupRow};

/// Returns a scenario with only its prelude.
pub(super) fn alone(scenario: &Scenario) -> Scenario {
    Scenario { steps: prelude_of(scenario).cloned().into_iter().collect(), ..scenario.clone() }
}

/// Returns the world after the prelude of a scenario.
pub(super) fn world_after(scenario: &Scenario) -> World {
    let (mut trace, prelude) = (Trace::silent(), alone(scenario));
    let mut world = World::new(&prelude, &mut trace);
    prelude.steps.iter().flat_map(|step| &step.actions).for_each(|action| _ = world.act(action, &mut trace));
    world
}

const DROP_ALL: Action = Action::Drop(Select { link: None, kind: None, which: Which::All });

/// Writes the `start` lines and the prelude of a setup into a scenario without steps.
pub(super) fn write(setup: &Setup, scenario: &mut Scenario) -> Result<(), Text> {
    let leader = setup.leader();
    leader.map_or(Ok(()), |leader| check_election(setup, leader))?;
    let is_needed = |start: &Start| start.term > Term(0) || start.vote.is_some();
    scenario.starts = setup.rows.iter().map(|row| start_of(setup, row)).filter(is_needed).collect();
    let world = World::new(&Scenario { clients: MAX_CLIENTS, ..scenario.clone() }, &mut Trace::silent());
    let mut prelude = Prelude { setup, world, actions: Vec::new() };
    let settings = leader.map(|_| prelude.use_plain_settings()).unwrap_or_default();
    if let Some(leader) = leader {
        prelude.elect(leader);
        prelude.replicate(leader)?;
    }
    let down: Vec<&SetupRow> = setup.rows.iter().filter(|row| row.role == SetupRole::Down).collect();
    if leader.is_some() || !down.is_empty() {
        prelude.act(DROP_ALL);
    }
    setup.rows.iter().try_for_each(|row| prelude.compare(row))?;
    down.iter().for_each(|row| prelude.act(Action::Crash(Who::Server(row.id))));
    settings.into_iter().for_each(|change| prelude.set(change));
    let clients = prelude.actions.iter().filter_map(|it| if let Action::Request { by, .. } = it { *by } else { None });
    scenario.clients = clients.map(|client| client.0).fold(scenario.clients, u32::max);
    let actions = Some(prelude.actions).filter(|actions| !actions.is_empty());
    scenario.steps.extend(actions.map(|actions| Step { trigger: Trigger::At(Time::ZERO), actions }));
    Ok(())
}

/// Returns true if a server is in the leader's term, and has not voted for another one.
fn takes_part(setup: &Setup, row: &SetupRow) -> bool {
    setup
        .leader()
        .is_some_and(|it| setup.term_of(it) == setup.term_of(row) && row.vote.is_none_or(|vote| vote == it.id))
}

/// Returns the number of entries that a server had before the leader's term.
fn earlier_entries(setup: &Setup, row: &SetupRow) -> usize {
    let term = setup.term_of(row);
    if takes_part(setup, row) { row.log.partition_point(|(own, _)| *own < term) } else { row.log.len() }
}

fn end_before_election(setup: &Setup, row: &SetupRow) -> Position {
    let count = earlier_entries(setup, row);
    Position { term: row.log[..count].last().map_or(Term(0), |(term, _)| *term), index: Index(count as u64) }
}

fn start_of(setup: &Setup, row: &SetupRow) -> Start {
    let (term, count) = (setup.term_of(row), earlier_entries(setup, row));
    let commit = row.commit.unwrap_or_default().min(Index(count as u64));
    let (term, vote) = if takes_part(setup, row) { (Term(term.0 - 1), None) } else { (term, row.vote) };
    Start { server: row.id, term, vote, log: row.log[..count].into(), commit }
}

/// Fails if the leader could not win its term, or if another server has entries of this term that are not the leader's.
fn check_election(setup: &Setup, leader: &SetupRow) -> Result<(), Text> {
    let (server, term, own_end) = (leader.id, setup.term_of(leader), end_before_election(setup, leader));
    let refused = |reasons: Vec<Text>| {
        let verdict = text!("{server} cannot be the leader of term {term}.", server, term);
        Err(Text::sentences([verdict].into_iter().chain(reasons)))
    };
    if term == Term(0) || !takes_part(setup, leader) {
        return refused(vec![text!("A leader has a term above 0, and has voted for itself.")]);
    }
    for row in setup.rows.iter().filter(|row| row.log.iter().any(|(own, _)| *own == term)) {
        let is_prefix = row.log.len() <= leader.log.len() && row.log.iter().zip(&leader.log).all(|(a, b)| a.0 == b.0);
        if !is_prefix || !takes_part(setup, row) {
            let other = row.id;
            let reason = match is_prefix {
                true => {
                    text!(
                        "{other} has an entry of this term, so the whiteboard needs it to follow {server}.",
                        other,
                        server
                    )
                }
                false => text!("{other} has an entry of this term, but its log is not a part of the leader's.", other),
            };
            return refused(vec![reason]);
        }
    }
    let objection = |row: &SetupRow| match (row.id, setup.term_of(row)) {
        (other, own) if own != term => Some(text!("{other} is in term {own}.", other, own)),
        (other, _) if !takes_part(setup, row) => Some(text!("{other} has voted for another server.", other)),
        (other, _) if end_before_election(setup, row) > own_end => {
            Some(text!("The log of {other} is more up to date.", other))
        }
        _ => None,
    };
    let objections: Vec<Text> = setup.rows.iter().filter_map(objection).collect();
    let (have, need) = (setup.rows.len() - objections.len(), setup.rows.len() / 2 + 1);
    // A broken rule can elect it anyway, but the author should see this happen.
    match have >= need {
        true => Ok(()),
        false => refused([text!("Votes: {have}. Needed: {need}.", have, need)].into_iter().chain(objections).collect()),
    }
}

/// A prelude in the making, with the world that it has led to.
struct Prelude<'a> {
    setup: &'a Setup,
    world: World,
    actions: Vec<Action>,
}

impl Prelude<'_> {
    /// Adds an action if it is possible. The comparison at the end finds what is then missing.
    fn act(&mut self, action: Action) {
        if self.world.act(&action, &mut Trace::silent()).is_ok() {
            self.actions.push(action);
        }
    }

    fn set(&mut self, change: Change) {
        self.act(Action::Set(Set { change, on: Scope::All }));
    }

    /// Switches off what would add entries or need time. Returns the changes that undo this.
    fn use_plain_settings(&mut self) -> Vec<Change> {
        let (now, mut undo) = (self.world.settings().all().clone(), Vec::new());
        let plain = [Change::Network(Network::Manual), Change::NoOp(false), Change::Fsync(Time::ZERO)];
        for change in plain {
            if let Some(own) = now.current(change.name()).filter(|own| *own != change) {
                undo.push(own);
                self.set(change);
            }
        }
        undo
    }

    fn on_link(from: ServerId, to: ServerId, kind: Option<MessageKind>, which: Which) -> Select {
        Select { link: Some((End::Server(Who::Server(from)), End::Server(Who::Server(to)))), kind, which }
    }

    fn settle(&mut self, leader: ServerId, followers: &[ServerId]) {
        if !followers.is_empty() {
            self.act(Action::Settle([&[leader], followers].concat().into_iter().map(Who::Server).collect()));
        }
    }

    fn followers(&self, leader: &SetupRow, is_chosen: impl Fn(&SetupRow) -> bool) -> Vec<ServerId> {
        let rows = self.setup.rows.iter().filter(|row| row.id != leader.id && takes_part(self.setup, row));
        rows.filter(|row| is_chosen(row)).map(|row| row.id).collect()
    }

    /// Lets the leader win. Its first heartbeat reaches only the servers that it changes nothing in.
    fn elect(&mut self, leader: &SetupRow) {
        let (setup, id) = (self.setup, leader.id);
        let (end, commit) = (end_before_election(setup, leader), start_of(setup, leader).commit);
        let is_unchanged = |row: &SetupRow| {
            let has_end =
                end.index == Index(0) || row.log.get(end.index.0 as usize - 1).is_some_and(|it| it.0 == end.term);
            has_end && row.commit.is_none_or(|own| own >= commit)
        };
        let (voters, reached) = (self.followers(leader, |_| true), self.followers(leader, is_unchanged));
        self.act(Action::Timeout(Who::Server(id)));
        for voter in voters.iter().filter(|voter| !reached.contains(voter)) {
            self.act(Action::Deliver(Prelude::on_link(id, *voter, Some(MessageKind::Vote), Which::Oldest)));
            self.act(Action::Deliver(Prelude::on_link(*voter, id, Some(MessageKind::VoteReply), Which::Oldest)));
        }
        self.settle(id, &reached);
    }

    /// Writes the entries of the leader's own term, one after the other.
    fn replicate(&mut self, leader: &SetupRow) -> Result<(), Text> {
        let (id, term) = (leader.id, self.setup.term_of(leader));
        for (index, (_, write)) in (1..).zip(&leader.log).skip(earlier_entries(self.setup, leader)) {
            let client =
                self.world.clients().iter().find(|client| client.waits_for().is_none()).map(|client| client.id);
            let too_many = || {
                text!("A drawn leader has at most {count} uncommitted entries of its own term.", count = MAX_CLIENTS)
            };
            let (operation, by) = (write.clone().unwrap_or_else(Operation::filler), client.ok_or_else(too_many)?);
            self.act(Action::Request { operation, to: Some(Who::Server(id)), by: Some(by).filter(|by| by.0 > 1) });
            let has_it = |row: &SetupRow| row.log.get(index - 1).is_some_and(|(own, _)| *own == term);
            let holders = self.followers(leader, has_it);
            let would_commit = holders.len() >= self.setup.rows.len() / 2;
            if would_commit && leader.commit.is_some_and(|commit| commit.0 < index as u64) {
                self.copy_without_replies(id, &holders);
            } else {
                self.settle(id, &holders);
            }
            if holders.iter().any(|it| self.world.server(*it).is_some_and(|it| it.log().last_index().0 < index as u64))
            {
                // The leader still waits for a reply that never comes.
                self.act(Action::Heartbeat(Who::Server(id)));
                self.settle(id, &holders);
            }
            let learners = self.followers(leader, |row| has_it(row) && row.commit == Some(Index(index as u64)));
            if !learners.is_empty() {
                self.act(Action::Heartbeat(Who::Server(id)));
                self.settle(id, &learners);
            }
        }
        Ok(())
    }

    fn copy_without_replies(&mut self, leader: ServerId, holders: &[ServerId]) {
        self.act(DROP_ALL);
        self.act(Action::Heartbeat(Who::Server(leader)));
        holders.iter().for_each(|to| self.act(Action::Deliver(Prelude::on_link(leader, *to, None, Which::All))));
        self.act(DROP_ALL);
    }

    /// Fails if a server is not as it was drawn.
    fn compare(&self, row: &SetupRow) -> Result<(), Text> {
        let server = self.world.server(row.id).expect("the scenario has each drawn server");
        let has_log = server.log().iter().map(|entry| entry.term).eq(row.log.iter().map(|(term, _)| *term));
        if !has_log || server.term() != self.setup.term_of(row) || server.leads() != (row.role == SetupRole::Leader) {
            return Err(text!(
                "With these rules and settings, no election leads to this start. Draw it without a leader, and let {server} time out.",
                server = self.setup.leader().map_or(row.id, |leader| leader.id)
            ));
        }
        match row.commit.filter(|typed| *typed != server.commit()) {
            Some(typed) => Err(text!(
                "{server} cannot have the commit index {typed}: on the way to these logs, it gets {real}.",
                server = row.id,
                typed,
                real = server.commit()
            )),
            None => Ok(()),
        }
    }
}
