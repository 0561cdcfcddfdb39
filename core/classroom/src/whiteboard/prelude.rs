//! The prelude of a story: one step before its first stop, in which real Raft reaches the drawn start.
//!
//! 1. The disks start without the entries of the leader's term.
//! 2. The leader wins its election.
//! 3. Clients write the entries of this term, and each reaches the servers that should have it.
//! 4. All other messages are dropped, and the servers that should be down crash.
//!
//! Stored links contain only the drawing, so the prelude of a start that once had one must not change.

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
    let prelude = alone(scenario);
    let mut trace = Trace::silent();
    let mut world = World::new(&prelude, &mut trace);
    for action in prelude.actions() {
        _ = world.act(action, &mut trace);
    }
    world
}

const DROP_ALL: Action = Action::Drop(Select { link: None, kind: None, which: Which::All });

/// Writes the `start` lines and the prelude of a setup into a scenario without steps.
pub(super) fn write(setup: &Setup, scenario: &mut Scenario) -> Result<(), Text> {
    if let Some(leader) = setup.leader() {
        check_election(setup, leader)?;
    }

    let mut prelude = Prelude::begin(setup, scenario, Commits::AtOnce);
    if let Err(why) = prelude.play() {
        prelude = Prelude::begin(setup, scenario, Commits::Delayed);
        prelude.play().map_err(|_| why)?;
    }

    for action in &prelude.actions {
        if let Action::Request { by: Some(client), .. } = action {
            scenario.clients = scenario.clients.max(client.0);
        }
    }

    if !prelude.actions.is_empty() {
        scenario.steps.push(Step { trigger: Trigger::At(Time::ZERO), actions: prelude.actions });
    }
    Ok(())
}

/// The time at which the leader commits the entries of its term.
#[derive(Clone, Copy, PartialEq)]
enum Commits {
    /// Before it writes the next one.
    AtOnce,
    /// Only after the followers with a lower typed commit index have their entries, which would tell them of it.
    Delayed,
}

/// Returns true if a server is in the leader's term, and has not voted for another one. This includes the leader.
fn follows_leader(setup: &Setup, row: &SetupRow) -> bool {
    let Some(leader) = setup.leader() else { return false };
    setup.term_of(leader) == setup.term_of(row) && row.vote.is_none_or(|vote| vote == leader.id)
}

/// Returns the number of entries that a server had before the leader's term.
fn earlier_entries(setup: &Setup, row: &SetupRow) -> usize {
    let term = setup.term_of(row);
    if follows_leader(setup, row) {
        row.log.partition_point(|(entry_term, _)| *entry_term < term)
    } else {
        row.log.len()
    }
}

fn end_before_election(setup: &Setup, row: &SetupRow) -> Position {
    let count = earlier_entries(setup, row);
    Position { term: row.log[..count].last().map_or(Term(0), |(term, _)| *term), index: Index(count as u64) }
}

/// Returns the state of a server before the election, which will raise the term of the leader's followers by one.
/// `check_election` must have passed, so that this term is above 0.
fn start_of(setup: &Setup, row: &SetupRow) -> Start {
    let term = setup.term_of(row);
    let count = earlier_entries(setup, row);
    let commit = row.commit.unwrap_or_default().min(Index(count as u64));
    let (term, vote) = if follows_leader(setup, row) { (Term(term.0 - 1), None) } else { (term, row.vote) };
    Start { server: row.id, term, vote, log: row.log[..count].into(), commit }
}

/// Returns the highest commit index that the leader may have while it still has to send entries after `index`.
fn commit_limit(setup: &Setup, leader: &SetupRow, index: usize) -> Index {
    let limits =
        |row: &&SetupRow| row.id == leader.id || (follows_leader(setup, row) && row.common_entries(leader) > index);
    setup.rows.iter().filter(limits).filter_map(|row| row.commit).min().unwrap_or(Index(u64::MAX))
}

/// Fails if the leader could not win its term, or if another server has entries of this term that the leader lacks.
fn check_election(setup: &Setup, leader: &SetupRow) -> Result<(), Text> {
    let term = setup.term_of(leader);
    // A server in a higher term may have voted for the leader before, but a prelude has only one election.
    let has_higher_term = setup.rows.iter().any(|row| setup.term_of(row) > term);
    let refuse = |reason: Text, details: Vec<Text>| {
        let server = leader.id;
        let verdict = if has_higher_term {
            text!("The whiteboard cannot start with {server} as the old leader of term {term}.", server, term)
        } else {
            text!("{server} cannot be the leader of term {term}.", server, term)
        };
        Err(Text::sentences([verdict, reason].into_iter().chain(details)))
    };

    if term == Term(0) || !follows_leader(setup, leader) {
        return refuse(text!("A leader has a term above 0, and has voted for itself."), Vec::new());
    }
    if let Some(reason) = setup.rows.iter().find_map(|row| entry_conflict(setup, leader, term, row)) {
        return refuse(reason, Vec::new());
    }

    // Demand a majority even if a broken rule needs none, because the prelude would hide such an election.
    let own_end = end_before_election(setup, leader);
    let refusals: Vec<Text> = setup.rows.iter().filter_map(|row| vote_refusal(setup, term, own_end, row)).collect();
    let have = setup.rows.len() - refusals.len();
    let need = setup.rows.len() / 2 + 1;
    if have < need {
        return refuse(text!("Votes: {have}. Needed: {need}.", have, need), refusals);
    }
    Ok(())
}

/// Returns the reason why the leader cannot give a server its drawn entries of the leader's term.
fn entry_conflict(setup: &Setup, leader: &SetupRow, term: Term, row: &SetupRow) -> Option<Text> {
    if !row.log.iter().any(|(entry_term, _)| *entry_term == term) {
        return None;
    }

    let (other, server) = (row.id, leader.id);
    if row.common_entries(leader) < row.log.len() {
        Some(text!("{other} has an entry of this term, but its log is not a part of the leader's.", other))
    } else if !follows_leader(setup, row) {
        Some(text!("{other} has an entry of this term, so the whiteboard needs it to follow {server}.", other, server))
    } else {
        None
    }
}

/// Returns the reason why a server has not voted for the leader, which campaigned with this term and end of its log.
fn vote_refusal(setup: &Setup, term: Term, leader_end: Position, row: &SetupRow) -> Option<Text> {
    let other = row.id;
    let own_term = setup.term_of(row);
    if own_term != term {
        Some(text!("{other} is in term {own}.", other, own = own_term))
    } else if !follows_leader(setup, row) {
        Some(text!("{other} has voted for another server.", other))
    } else if end_before_election(setup, row) > leader_end {
        Some(text!("The log of {other} is more up to date.", other))
    } else {
        None
    }
}

/// A prelude in the making, with the world that it has led to.
struct Prelude<'a> {
    setup: &'a Setup,
    commits: Commits,
    world: World,
    actions: Vec<Action>,
}

impl<'a> Prelude<'a> {
    /// Writes the `start` lines, and begins with their world.
    fn begin(setup: &'a Setup, scenario: &mut Scenario, commits: Commits) -> Prelude<'a> {
        let start_line = |row: &SetupRow| {
            let mut start = start_of(setup, row);
            if commits == Commits::Delayed && row.role == SetupRole::Leader {
                start.commit = start.commit.min(commit_limit(setup, row, start.log.len()));
            }
            start
        };
        let is_needed = |start: &Start| start.term > Term(0) || start.vote.is_some();
        scenario.starts = setup.rows.iter().map(start_line).filter(is_needed).collect();

        // The prelude can use any client, and the scenario gets as many as were needed.
        let world = World::new(&Scenario { clients: MAX_CLIENTS, ..scenario.clone() }, &mut Trace::silent());
        Prelude { setup, commits, world, actions: Vec::new() }
    }

    /// Adds all actions. [`prelude_of`] recognises a prelude by its end: `drop all`, then only crashes and settings.
    fn play(&mut self) -> Result<(), Text> {
        let setup = self.setup;
        let mut settings_to_restore = Vec::new();
        if let Some(leader) = setup.leader() {
            settings_to_restore = self.use_plain_settings();
            self.elect(leader);
            self.write_entries(leader)?;
        }

        let down: Vec<&SetupRow> = setup.rows.iter().filter(|row| row.role == SetupRole::Down).collect();
        if setup.leader().is_some() || !down.is_empty() {
            self.act(DROP_ALL);
        }
        for row in &setup.rows {
            self.compare(row)?;
        }

        for row in down {
            self.act(Action::Crash(Who::Server(row.id)));
        }
        for change in settings_to_restore {
            self.set(change);
        }
        Ok(())
    }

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
        let settings = self.world.settings().all().clone();
        let mut undo = Vec::new();
        let plain = [Change::Network(Network::Manual), Change::NoOp(false), Change::Fsync(Time::ZERO)];
        for change in plain {
            if let Some(original) = settings.current(change.name()).filter(|original| *original != change) {
                undo.push(original);
                self.set(change);
            }
        }
        undo
    }

    fn deliver(&mut self, from: ServerId, to: ServerId, kind: Option<MessageKind>, which: Which) {
        let link = Some((End::Server(Who::Server(from)), End::Server(Who::Server(to))));
        self.act(Action::Deliver(Select { link, kind, which }));
    }

    fn settle(&mut self, leader: ServerId, followers: &[ServerId]) {
        if !followers.is_empty() {
            self.act(Action::Settle([&[leader], followers].concat().into_iter().map(Who::Server).collect()));
        }
    }

    fn followers(&self, leader: &SetupRow, is_chosen: impl Fn(&SetupRow) -> bool) -> Vec<ServerId> {
        let rows = self.setup.rows.iter().filter(|row| row.id != leader.id && follows_leader(self.setup, row));
        rows.filter(|row| is_chosen(row)).map(|row| row.id).collect()
    }

    /// Lets the leader win. Its first heartbeat must not repair a drawn log or raise a typed commit index, so it
    /// reaches only the followers for which it does neither.
    fn elect(&mut self, leader: &SetupRow) {
        let end = end_before_election(self.setup, leader);
        let commit = commit_of(&self.world, leader.id);
        let may_get_heartbeat = |row: &SetupRow| {
            let matches_end = end.index == Index(0) || row.has_entry(end);
            matches_end && row.commit.is_none_or(|typed| typed >= commit)
        };
        let reached = self.followers(leader, may_get_heartbeat);
        let only_voting = self.followers(leader, |row| !may_get_heartbeat(row));

        self.act(Action::Timeout(Who::Server(leader.id)));
        for voter in only_voting {
            self.deliver(leader.id, voter, Some(MessageKind::Vote), Which::Oldest);
            self.deliver(voter, leader.id, Some(MessageKind::VoteReply), Which::Oldest);
        }
        self.settle(leader.id, &reached);
    }

    /// Writes the entries of the leader's own term, one after the other.
    fn write_entries(&mut self, leader: &SetupRow) -> Result<(), Text> {
        let term = self.setup.term_of(leader);
        for (index, (_, write)) in (1..).zip(&leader.log).skip(earlier_entries(self.setup, leader)) {
            // Each uncommitted entry keeps its client waiting.
            let Some(client) = self.world.clients().iter().find(|client| client.waits_for().is_none()) else {
                let count = MAX_CLIENTS;
                return Err(text!("A drawn leader has at most {count} uncommitted entries of its own term.", count));
            };

            // C1 is the default, so the scenario need not name it.
            let by = (client.id.0 > 1).then_some(client.id);
            let operation = write.clone().unwrap_or_else(Operation::filler);
            self.act(Action::Request { operation, to: Some(Who::Server(leader.id)), by });

            let entry = Position { term, index: Index(index) };
            match self.commits {
                Commits::AtOnce => self.replicate(leader, entry),
                Commits::Delayed => self.replicate_with_late_replies(leader, entry),
            }
        }
        Ok(())
    }

    /// Copies the leader's newest entry to the followers that are drawn with it.
    fn replicate(&mut self, leader: &SetupRow, entry: Position) {
        let holders = self.followers(leader, |row| row.has_entry(entry));
        let is_majority_with_leader = holders.len() >= self.setup.rows.len() / 2;
        let must_stay_uncommitted = leader.commit.is_some_and(|commit| commit < entry.index);
        if is_majority_with_leader && must_stay_uncommitted {
            self.copy_without_replies(leader.id, &holders);
        } else {
            self.settle(leader.id, &holders);
        }

        // The leader may still wait for a reply that never comes. A heartbeat makes it send again.
        let mut servers = holders.iter().filter_map(|id| self.world.server(*id));
        if servers.any(|server| server.log().last_index() < entry.index) {
            self.act(Action::Heartbeat(Who::Server(leader.id)));
            self.settle(leader.id, &holders);
        }

        // A follower with exactly this commit index must learn it before the leader's grows.
        let committers = self.followers(leader, |row| row.has_entry(entry) && row.commit == Some(entry.index));
        if !committers.is_empty() {
            self.act(Action::Heartbeat(Who::Server(leader.id)));
            self.settle(leader.id, &committers);
        }
    }

    /// Does the same, but lets the replies wait for as long as they would raise the leader's commit index too far.
    fn replicate_with_late_replies(&mut self, leader: &SetupRow, entry: Position) {
        let holders = self.followers(leader, |row| row.has_entry(entry));
        self.send_heartbeat(leader.id, &holders);

        // The replies arrive in their order, so the commit index passes each value that a follower should learn.
        let limit = commit_limit(self.setup, leader, entry.index.0 as usize);
        while let Some(reply) = self.next_reply(leader.id, limit) {
            let before = commit_of(&self.world, leader.id);
            self.act(reply);

            let commit = commit_of(&self.world, leader.id);
            if commit > before {
                let learners = self.followers(leader, |row| row.has_entry(entry) && row.commit == Some(commit));
                self.send_heartbeat(leader.id, &learners);
            }
        }
    }

    /// Returns the delivery of the oldest reply after which the leader's commit index is still within a limit.
    fn next_reply(&self, leader: ServerId, limit: Index) -> Option<Action> {
        let replies = self.world.flights().into_iter().filter(|flight| flight.to.server() == Some(leader));
        replies.filter_map(|flight| self.world.select(flight.id)).map(Action::Deliver).find(|delivery| {
            let mut trial = self.world.clone();
            trial.act(delivery, &mut Trace::silent()).is_ok() && commit_of(&trial, leader) <= limit
        })
    }

    /// Lets some followers get all that the leader has for them. Their replies wait.
    fn send_heartbeat(&mut self, leader: ServerId, followers: &[ServerId]) {
        if !followers.is_empty() {
            self.act(Action::Heartbeat(Who::Server(leader)));
        }
        for follower in followers {
            self.deliver(leader, *follower, None, Which::All);
        }
    }

    fn copy_without_replies(&mut self, leader: ServerId, holders: &[ServerId]) {
        self.act(DROP_ALL);
        self.act(Action::Heartbeat(Who::Server(leader)));
        for holder in holders {
            self.deliver(leader, *holder, None, Which::All);
        }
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
                "The whiteboard cannot start with the commit index {typed} for {server}: on its way to these logs, the server gets {real}.",
                typed,
                server = row.id,
                real = server.commit()
            )),
            None => Ok(()),
        }
    }
}

fn commit_of(world: &World, id: ServerId) -> Index {
    world.server(id).expect("the scenario has each drawn server").commit()
}
