//! The captions of a cluster with a working leader: repairs of logs, the requests of clients, and tolerated faults.

use alloc::vec::Vec;

use raft_core::{Index, Note, Payload, Progress, ServerId, State, View};
use raft_sim_engine::world::client::{Call, Client, Verdict};
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::kv_store::{ClientId, Operation, Request};
use raft_sim_engine::world::node_host::Server;
use raft_sim_picture::moment::first_conflict;
use raft_sim_picture::text::payload;
use raft_sim_scenario::Protocol;
use raft_sim_scenario::rule::RuleTable;
use raft_sim_scenario::text::Text;

use super::Situation::{Calm, Elected, UnderWay};
use super::cluster::{Link, configuration};
use super::{Caption, Cluster, RECENT};

/// The number of missing committed entries from which a follower is behind. The slowest one often lacks one.
const BEHIND: u64 = 2;

impl Cluster<'_> {
    /// Returns the caption of a cluster with this leader.
    pub(super) fn replication(&self, leader: &Server, recent: &[&Record]) -> Caption {
        let Some(view) = leader.view() else { return Calm.says(self.calm(leader, recent)) };
        if let Some(server) = view.transfer {
            return UnderWay.says(text!(
                "{leader} tries to hand its leadership over to {server}.",
                leader = leader.id,
                server
            ));
        }
        if let Some(text) = self.membership_change(&view) {
            return UnderWay.says(text);
        }
        if self.world.settings().all().load > 0 {
            return self.under_load(leader);
        }
        if let Some(text) = self.repair(leader, &view, recent).or_else(|| self.open_request(leader)) {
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
            None => Calm.says(self.calm(leader, recent)),
        }
    }

    /// Describes a follower whose log the leader cannot simply extend.
    fn repair(&self, leader: &Server, view: &View<'_>, recent: &[&Record]) -> Option<Text> {
        let (log, leader) = (leader.log(), leader.id);
        let gets_snapshot = |(_, progress): &(_, &Progress)| matches!(progress.state, State::Snapshot { .. });
        // An edited rule can make a leader send a snapshot although its log is complete.
        if let Some((follower, _)) = self.followers(view).find(gets_snapshot).filter(|_| log.base().index > Index(0)) {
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
        let replaced = recent.iter().find_map(|record| {
            let What::Decided(server, Note::Truncates { from, .. }) = &record.what else { return None };
            let (follower, progress) = self.followers(view).find(|(follower, _)| follower.id == *server)?;
            // The new entry can be that of an earlier leader, or with a broken rule the same one again.
            let term = follower.log().term(from.index).filter(|term| *term != from.term)?;
            (progress.matched < from.index && log.term(from.index) == Some(term)).then_some((*server, *from))
        });
        if let Some((server, removed)) = replaced {
            return self.lost_write(server, removed).or(Some(text!(
                "{server} has overwritten its log from entry {index} on with the leader's entries.",
                server,
                index = removed.index
            )));
        }
        self.followers(view).find_map(|(follower, _)| {
            let index = first_conflict(follower.log(), log)?;
            Some(text!(
                "The log of {server} conflicts with the leader's at entry {index}.",
                server = follower.id,
                index
            ))
        })
    }

    /// Returns the followers that the leader reaches and whose logs are known.
    fn followers<'a>(&'a self, view: &'a View<'_>) -> impl Iterator<Item = (&'a Server, &'a Progress)> {
        let is_seen = |progress: &&Progress| {
            self.round_trip(view.id, progress.server) != Link::Dead && !self.world.hides_log(progress.server)
        };
        view.followers.iter().filter(is_seen).filter_map(|it| Some((self.world.server(it.server)?, it)))
    }

    /// Describes the requests for which clients wait.
    fn open_request(&self, leader: &Server) -> Option<Text> {
        let open = self.calls().filter(|(_, call)| call.result.is_none());
        let open: Vec<_> = open.map(|(client, call)| (client, call, index_of_write(leader, client, call))).collect();
        let is_commit_backed = || self.is_commit_backed(leader);
        let (log, commit, term, leader) = (leader.log(), leader.commit(), leader.term(), leader.id);
        let asks_leader =
            |client| self.world.client(client).and_then(Client::waits_for).is_some_and(|it| it.asked == leader);
        // A majority alone does not commit an entry of an older term: Figure 8.
        let is_old = |index: Index| index > commit && log.term(index) < Some(term);
        if let Some((client, call, _)) =
            open.iter().find(|(client, _, index)| asks_leader(*client) && index.is_some_and(is_old))
        {
            let write = Text::verbatim(&call.operation);
            return Some(text!(
                "{leader} has {write} from an older term. {client} waits for its commit.",
                leader,
                write,
                client
            ));
        }
        if let Some(text) = self.wait_for_crashed_server() {
            return Some(text);
        }
        let [(client, call, index)] = open[..] else {
            return (!open.is_empty()).then(|| self.several_requests(leader));
        };
        let write = Text::verbatim(&call.operation);
        Some(match index {
            _ if !matches!(call.operation, Operation::Set { .. }) => {
                text!("{client} waits for the answer to {request}.", client, request = write)
            }
            _ if !asks_leader(client) && index.is_none_or(is_old) => {
                text!("{client} wants to write {write}, and needs the leader {leader}.", client, write, leader)
            }
            Some(index) if index <= commit && !is_commit_backed() => {
                text!(
                    "{leader} counts {write} as committed. {client} still waits for the answer.",
                    leader,
                    write,
                    client
                )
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

    /// Returns true if the logs show that a leader's commit index is right: a majority has that entry, and it is of the
    /// leader's term (§5.4.2). A broken rule or somebody's program can count an entry as committed without that.
    fn is_commit_backed(&self, leader: &Server) -> bool {
        let (index, term) = (leader.commit(), leader.term());
        let has_it = |server: &Server| server.log().term(index) == Some(term) || server.log().base().index > index;
        let stores = |id| self.world.server(id).is_some_and(has_it);
        has_it(leader) && configuration(leader).is_some_and(|members| self.tally(members, &stores).agreed)
    }

    /// Describes a cluster in which nothing is under way.
    fn calm(&self, leader: &Server, recent: &[&Record]) -> Text {
        let last = leader.log().entry(leader.log().last_index()).map(|entry| &entry.payload);
        let latest_result = match last {
            _ if leader.commit() != leader.log().last_index() || !self.is_commit_backed(leader) => None,
            Some(members @ Payload::Membership(_)) => {
                Some(text!("The new configuration with {voters} is committed.", voters = payload(members)))
            }
            Some(Payload::Command(_)) => self
                .saved_write(leader)
                .map(|(client, write)| text!("{client} hears “saved”: {write} is committed.", client, write)),
            _ => None,
        };
        let is_alone = || configuration(leader).is_some_and(|members| members.all() == [leader.id]);
        let news = self
            .fault(leader)
            .or_else(|| self.latest_loss(recent))
            .or(latest_result)
            .or_else(|| self.doubtful_majority(leader));
        news.unwrap_or_else(|| match is_alone() {
            true => text!("{leader} is the only member, so it is a majority by itself.", leader = leader.id),
            false => text!("{leader} is the leader. Its followers wait for its heartbeats.", leader = leader.id),
        })
    }

    /// Describes a fault that has not cut the leader off.
    pub fn fault(&self, leading: &Server) -> Option<Text> {
        let leader = leading.id;
        let tolerated = match self.down {
            _ if self.has_cuts => text!("Links are cut, but the leader {leader} still reaches a majority.", leader),
            Some(server) => {
                text!("{server} is down, but the leader {leader} still reaches a majority.", server, leader)
            }
            None => {
                let server = self.world.ids().find(|id| !self.runs(*id))?;
                text!("{server} is paused, but the leader {leader} still reaches a majority.", server, leader)
            }
        };
        Some(self.doubtful_majority(leading).unwrap_or(tolerated))
    }

    /// Describes a majority that may never answer, or that is none by the rules of the paper.
    fn doubtful_majority(&self, leading: &Server) -> Option<Text> {
        let leader = leading.id;
        let members = configuration(leading)?;
        let answers: &dyn Fn(ServerId) -> bool = &|voter| self.round_trip(leader, voter) != Link::Dead;
        Some(match self.link_to_majority(leading) {
            Link::Held => text!("{leader} leads, but the network holds messages back.", leader),
            Link::Lossy => {
                text!("{leader} leads, but the network loses some of its messages or their replies.", leader)
            }
            Link::Clear if !members.tally(&RuleTable::default(), answers).agreed => {
                let voters = members.all_voters();
                text!(
                    "{leader} reaches {have} of {all} voters, which the changed rule counts as a majority.",
                    leader,
                    have = voters.iter().filter(|voter| answers(**voter)).count(),
                    all = voters.len()
                )
            }
            Link::Clear | Link::Dead => return None,
        })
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
    pub(super) fn calls(&self) -> impl Iterator<Item = (ClientId, &Call)> {
        self.clients().filter_map(|client| Some((client.id, client.last_call()?)))
    }

    /// Returns the clients of the picture, which hides those that only write the entries of a drawn log.
    pub(super) fn clients(&self) -> impl Iterator<Item = &Client> {
        let filler = Operation::filler();
        self.world.clients().iter().filter(move |client| client.last_call().is_none_or(|call| call.operation != filler))
    }
}

/// Returns the index at which the leader has the write of a call.
pub(super) fn index_of_write(leader: &Server, client: ClientId, call: &Call) -> Option<Index> {
    let is_it = |index: &Index| leader.log().entry(*index).is_some_and(|it| Request::is_in(it, client, call.serial));
    (1..=leader.log().last_index().0).rev().take(RECENT).map(Index).find(is_it)
}
