//! The captions of a cluster with a working leader: membership changes, repairs of logs, and the requests of clients.

use alloc::vec::Vec;

use raft_core::{Index, Note, Payload, Progress, State, View};
use raft_sim_engine::world::client::{Call, Client, Verdict};
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::kv_store::{ClientId, Operation, Request};
use raft_sim_engine::world::node_host::{Condition, Server};
use raft_sim_picture::text::payload;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::Protocol;

use super::Situation::{Calm, Elected, UnderWay};
use super::{Caption, Cluster};
use crate::narration::names;

/// The number of entries at the end of a log, and of the latest records, that a caption looks at.
const RECENT: usize = 64;

/// The number of missing committed entries from which a follower is behind. The slowest one often lacks one.
const BEHIND: u64 = 2;

impl Cluster<'_> {
    /// Returns the caption of a cluster with this leader.
    pub(super) fn replication<'r>(&self, leader: &Server, past: impl Iterator<Item = &'r Record>) -> Caption {
        let Some(view) = leader.view() else { return Calm.says(self.calm(leader)) };
        if let Some(text) = self.membership_change(&view) {
            return UnderWay.says(text);
        }
        let rate = self.world.settings().all().load;
        if rate > 0 {
            let load = text!("{leader} receives {rate} writes per second.", leader = leader.id, rate);
            return Calm.says(Text::sentences([load].into_iter().chain(self.fault(leader))));
        }
        if let Some(text) = self.repair(leader, &view, past).or_else(|| self.open_request(leader)) {
            return UnderWay.says(text);
        }
        let (log, term) = (leader.log(), leader.term());
        if log.last().term == term && log.term(leader.commit()) != Some(term) {
            return Elected.says(text!("{leader} is elected for term {term}.", leader = leader.id, term));
        }
        let is_behind = |(follower, _): &(&Server, _)| follower.log().last_index().0 + BEHIND <= view.commit.0;
        match self.followers(&view).find(is_behind) {
            Some((Server { id: server, .. }, _)) => UnderWay.says(text!(
                "{server} is behind, and needs the missing entries from {leader}.",
                server,
                leader = leader.id
            )),
            None => Calm.says(self.calm(leader)),
        }
    }

    fn membership_change(&self, view: &View<'_>) -> Option<Text> {
        let leader = view.id;
        if view.members.is_joint() {
            return Some(text!(
                "Joint consensus: a decision needs a majority of the old servers ({old}) and a majority of the new servers ({new}).",
                old = names(&view.members.outgoing),
                new = names(&view.members.voters)
            ));
        }
        if let Some(server) = view.joining {
            return Some(text!(
                "{server} is a learner: it catches up with {leader} before it may vote.",
                server,
                leader
            ));
        }
        if view.members_index > view.commit {
            let voters = payload(&Payload::Membership(view.members.clone().into()));
            return Some(text!("{leader} replicates a new configuration with {voters}.", leader, voters));
        }
        let server = self.world.waiting_newcomers().next()?;
        Some(text!("{server} has started, and waits until {leader} can add it.", server, leader))
    }

    /// Describes a follower whose log the leader cannot simply extend.
    fn repair<'r>(&self, leader: &Server, view: &View<'_>, past: impl Iterator<Item = &'r Record>) -> Option<Text> {
        let (log, leader) = (leader.log(), leader.id);
        if let Some((follower, _)) = self.followers(view).find(|(_, it)| matches!(it.state, State::Snapshot { .. })) {
            let server = follower.id;
            return Some(text!(
                "{leader} sends {server} a snapshot: the entries that {server} needs are compacted.",
                leader,
                server
            ));
        }
        // A leader of Multi-Paxos gives old entries its own term, which is no conflict.
        if self.world.protocol() != Protocol::Raft {
            return None;
        }
        let replaced = past.take(RECENT).find_map(|record| {
            let What::Decided(server, Note::Truncates { from, .. }) = &record.what else { return None };
            let (_, progress) = self.followers(view).find(|(follower, _)| follower.id == *server)?;
            (progress.matched < from.index).then_some((server, from.index))
        });
        if let Some((server, index)) = replaced {
            return Some(text!(
                "{server} has overwritten its log from entry {index} on with the leader's entries.",
                server,
                index
            ));
        }
        self.followers(view).find_map(|(follower, _)| {
            let differs =
                |index: &Index| follower.log().term(*index).zip(log.term(*index)).is_some_and(|(a, b)| a != b);
            let last_shared = follower.log().last_index().min(log.last_index());
            let index = (1..=last_shared.0).rev().take(RECENT).map(Index).take_while(differs).last()?;
            Some(text!(
                "The log of {server} conflicts with the leader's at entry {index}.",
                server = follower.id,
                index
            ))
        })
    }

    /// Returns the followers that the leader reaches and whose logs are known.
    fn followers<'a>(&'a self, view: &'a View<'_>) -> impl Iterator<Item = (&'a Server, &'a Progress)> {
        let is_seen = |it: &&Progress| self.reaches(view.id, it.server) && !self.world.hides_log(it.server);
        view.followers.iter().filter(is_seen).filter_map(|it| Some((self.world.server(it.server)?, it)))
    }

    /// Describes the requests for which clients wait.
    fn open_request(&self, leader: &Server) -> Option<Text> {
        let open = self.calls().filter(|(_, call)| call.result.is_none());
        let open: Vec<_> = open.map(|(client, call)| (client, call, index_of_write(leader, client, call))).collect();
        let (log, commit, term, leader) = (leader.log(), leader.commit(), leader.term(), leader.id);
        // A majority alone does not commit an entry of an older term: Figure 8.
        let is_old = |index: Index| index > commit && log.term(index) < Some(term);
        if let Some((client, call, _)) = open.iter().find(|(.., index)| index.is_some_and(is_old)) {
            let write = Text::verbatim(&call.operation);
            return Some(text!(
                "{leader} has {write} from an older term. {client} waits for its commit.",
                leader,
                write,
                client
            ));
        }
        let [(client, call, index)] = open[..] else {
            return (!open.is_empty())
                .then(|| text!("Several clients wait for answers. {leader} is the leader.", leader));
        };
        let write = Text::verbatim(&call.operation);
        let asks_leader = self.world.client(client).and_then(Client::waits_for).is_some_and(|it| it.asked == leader);
        Some(match index {
            _ if !matches!(call.operation, Operation::Set { .. }) => {
                text!("{client} waits for the answer to {request}.", client, request = write)
            }
            None if !asks_leader => {
                text!("{client} wants to write {write}, and needs the leader {leader}.", client, write, leader)
            }
            Some(index) if index <= commit => {
                text!("{write} is committed. {client} still waits for the answer.", write, client)
            }
            _ => text!(
                "{client} writes {write}, which the leader {leader} must store on a majority.",
                client,
                write,
                leader
            ),
        })
    }

    /// Describes a cluster in which nothing is under way.
    fn calm(&self, leader: &Server) -> Text {
        let last = leader.log().entry(leader.log().last_index()).map(|entry| &entry.payload);
        let latest_result = match last {
            Some(members @ Payload::Membership(_)) => {
                Some(text!("The new configuration with {voters} is committed.", voters = payload(members)))
            }
            Some(Payload::Command(_)) => self
                .saved_write(leader)
                .map(|(client, write)| text!("{client} hears “saved”: {write} is committed.", client, write)),
            _ => None,
        };
        self.fault(leader).or(latest_result).unwrap_or_else(|| match self.members.all().len() {
            1 => text!("{leader} is the only member, so it is a majority by itself.", leader = leader.id),
            _ => text!("{leader} is the leader. Its followers wait for its heartbeats.", leader = leader.id),
        })
    }

    /// Describes a fault that the cluster tolerates.
    pub fn fault(&self, leader: &Server) -> Option<Text> {
        let (leader, is_paused) = (leader.id, |server: &&Server| server.condition() == Condition::Paused);
        match (self.down, self.world.servers().iter().find(is_paused)) {
            _ if self.has_cuts => {
                Some(text!("Links are cut, but the leader {leader} still reaches a majority.", leader))
            }
            (Some(server), _) => {
                Some(text!("{server} is down, but the leader {leader} still reaches a majority.", server, leader))
            }
            (None, paused) => paused.map(|Server { id: server, .. }| {
                text!("{server} is paused, but the leader {leader} still reaches a majority.", server, leader)
            }),
        }
    }

    /// Returns a client and its latest write, if that has succeeded and the leader has its value.
    pub fn saved_write(&self, leader: &Server) -> Option<(ClientId, Text)> {
        let saved = self.calls().filter(|(_, call)| match (&call.operation, &call.result) {
            (Operation::Set { key, value }, Some((_, Verdict::Ok(_)))) => {
                leader.store().and_then(|store| store.value(key)) == Some(&**value)
            }
            _ => false,
        });
        saved.max_by_key(|(_, call)| call.invoked).map(|(client, call)| (client, Text::verbatim(&call.operation)))
    }

    /// Returns the latest call of each client.
    fn calls(&self) -> impl Iterator<Item = (ClientId, &Call)> {
        self.world.clients().iter().filter_map(|client| Some((client.id, client.last_call()?)))
    }
}

/// Returns the index at which the leader has the write of a call.
fn index_of_write(leader: &Server, client: ClientId, call: &Call) -> Option<Index> {
    let is_it = |index: &Index| leader.log().entry(*index).is_some_and(|it| Request::is_in(it, client, call.serial));
    (1..=leader.log().last_index().0).rev().take(RECENT).map(Index).find(is_it)
}
