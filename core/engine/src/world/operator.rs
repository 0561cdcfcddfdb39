//! The operator who adds servers. If a leader accepts a request and does not finish it, the operator repeats it at the
//! next leader.
//!
//! A new server first catches up, which takes some time (thesis §4.2.1). Only the leader that accepted the request
//! knows of it. The next leader finds only a learner in its log.

use core::cmp::Ordering;

use raft_core::{Change, Input, RoleName, ServerId, Term};
use raft_sim_scenario::{Action, Reconfiguration, Who};

use super::event_log::{Trace, What};
use super::node_host::Server;
use super::proposals::OPERATOR;
use crate::world::World;

/// The term of a request that waits for the first leader that is ready. It is below the term of every leader.
const NOT_SENT: Term = Term(0);

/// A request to make a server a voter. It stays open until the change is committed or a leader gives up.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Join {
    server: ServerId,
    /// The term of the leader that accepted it, or [`NOT_SENT`].
    term: Term,
}

impl World {
    /// Gives a server a request to change the cluster. During a write that blocks the server, the request waits.
    pub(crate) fn change_members(&mut self, via: ServerId, change: Change, trace: &mut Trace) {
        let new_voter = match change {
            Change::Add(server) | Change::Promote(server) => Some(server),
            _ => None,
        };

        self.feed(via, Input::Reconfigure(OPERATOR, change), trace);
        if let Some(server) = new_voter {
            self.begin_join(via, server);
        }
    }

    /// Adds a server as soon as a leader is ready for another change.
    pub(crate) fn join_when_ready(&mut self, server: ServerId, trace: &mut Trace) {
        // The requests are served from the end of the list.
        self.joins.insert(0, Join { server, term: NOT_SENT });
        if let Some(leader) = self.leader() {
            self.continue_joins(leader, trace);
        }
    }

    /// Returns the servers that wait for a leader that is ready to add them.
    pub fn waiting_newcomers(&self) -> impl Iterator<Item = ServerId> {
        self.joins.iter().rev().filter(|join| join.term == NOT_SENT).map(|join| join.server)
    }

    /// Stores a request to add a server if the leader accepted it.
    pub(crate) fn begin_join(&mut self, leader: ServerId, server: ServerId) {
        if let Some(term) = self.term_while_adding(leader, server) {
            self.joins.retain(|join| join.server != server);
            self.joins.push(Join { server, term });
        }
    }

    /// Removes a request to add a server if a later request says that the server must not vote.
    pub(crate) fn cancel_joins(&mut self, change: &Change) {
        match change {
            Change::Remove(server) => self.joins.retain(|join| join.server != *server),
            Change::Become { voters, .. } => self.joins.retain(|join| voters.contains(&join.server)),
            _ => {}
        }
    }

    /// Returns the leader's term while the leader is still adding a server: the server catches up, or its vote is not
    /// committed yet.
    fn term_while_adding(&self, leader: ServerId, server: ServerId) -> Option<Term> {
        let view = self.server(leader)?.view().filter(|view| view.role == RoleName::Leader)?;
        let is_promotion_uncommitted = view.members.votes(server) && view.members_index > view.commit;
        (view.joining == Some(server) || is_promotion_uncommitted).then_some(view.term)
    }

    /// Updates the open requests after a step of a leader: removes finished and abandoned requests, and repeats those
    /// of earlier leaders.
    pub(crate) fn continue_joins(&mut self, leader: ServerId, trace: &mut Trace) {
        if self.joins.is_empty() {
            return;
        }
        let Some(server) = self.server(leader).filter(|server| server.runs()) else { return };
        let Some(view) = server.view().filter(|view| view.role == RoleName::Leader) else { return };
        let term = view.term;

        // A leader handles one change at a time, and none until it has committed an entry of its own term.
        let is_last_change_done = view.members_index <= view.commit && !view.members.is_joint();
        let is_busy = view.joining.is_some() || view.transfer.is_some();
        let is_ready = is_last_change_done && !is_busy && server.log().term(view.commit) == Some(term);

        // Going backwards keeps the remaining indexes valid after a removal.
        for index in (0..self.joins.len()).rev() {
            let join = self.joins[index];
            let is_voter =
                self.server(leader).and_then(Server::view).is_some_and(|view| view.members.votes(join.server));

            match join.term.cmp(&term) {
                // This leader has finished the request, or has given up.
                Ordering::Equal if self.term_while_adding(leader, join.server).is_none() => {
                    _ = self.joins.remove(index)
                }
                // An earlier leader already made the server a voter, so this one only has to commit that.
                Ordering::Less if is_voter => self.joins[index].term = term,
                // This leader does not know of the request.
                Ordering::Less if is_ready => {
                    self.joins[index].term = term;
                    // The leader's step calls this function again and can change the list, so the loop must end.
                    return self.send_join(leader, join, trace);
                }
                _ => {}
            }
        }
    }

    /// Asks a leader to add a server, for the first time or again.
    fn send_join(&mut self, leader: ServerId, join: Join, trace: &mut Trace) {
        self.record(&mut trace.recorder, || match join.term {
            NOT_SENT => {
                let change = Reconfiguration::Add(Who::Server(join.server));
                What::Wants(leader, Action::Reconfigure { change, via: None }.into())
            }
            _ => What::Repeats(leader, join.server),
        });
        self.feed(leader, Input::Reconfigure(OPERATOR, Change::Add(join.server)), trace);
    }
}
