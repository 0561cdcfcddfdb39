//! The captions of a cluster with a working leader: repairs of logs, the requests of clients, and tolerated faults.
//!
//! [`Cluster::replication`] tries the subjects by their priority, and the first that applies is the caption.
//!
//! `recent` has the latest record first, and `view` is always the leader's state.

use alloc::vec::Vec;

use raft_core::{Index, Note, Payload, Progress, ServerId, State, View};
use raft_sim_engine::world::client::{Call, Client, Verdict};
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::kv_store::{ClientId, Operation, Request};
use raft_sim_engine::world::node_host::{Condition, Server};
use raft_sim_picture::moment::first_conflict;
use raft_sim_picture::text::payload;
use raft_sim_scenario::Protocol;
use raft_sim_scenario::rule::RuleTable;
use raft_sim_scenario::text::Text;

use super::Situation::{Calm, Elected, UnderWay};
use super::cluster::configuration;
use super::{Caption, Cluster, RECENT};
use crate::facts::links::{Link, reaches};
use crate::facts::reports::is_committed;
use crate::facts::tally;
use crate::narration::names;

/// The number of missing committed entries from which a follower is behind. The slowest one often lacks one.
const MIN_LAG: u64 = 2;

/// A request for which a client waits.
struct OpenRequest<'a> {
    client: ClientId,
    call: &'a Call,
    /// The index of its entry in the leader's log, if it has one there.
    index: Option<Index>,
    /// True if the client's current attempt went to the leader.
    asks_leader: bool,
    /// True if its entry is uncommitted and of an older term, so that a majority alone does not commit it (Figure 8).
    is_of_old_term: bool,
}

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
        if let Some(text) = self.repair(leader, &view, recent).or_else(|| self.waiting_clients(leader)) {
            return UnderWay.says(text);
        }

        let log = leader.log();
        let term = leader.term();
        let awaits_first_commit = log.last().term == term && log.term(leader.commit()) != Some(term);
        // A program does not apply its empty entry, so its commit shows only in the logs.
        if awaits_first_commit && (!self.world.has_programs() || is_committed(self.world, log.last()) == Some(false)) {
            return Elected.says(text!("{leader} is elected for term {term}.", leader = leader.id, term));
        }

        let is_behind = |(follower, _): &(&Server, _)| follower.log().last_index().0 + MIN_LAG <= view.commit.0;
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
        let log = leader.log();

        let gets_snapshot = |(_, progress): &(_, &Progress)| matches!(progress.state, State::Snapshot { .. });
        // An edited rule can make a leader send a snapshot although its log is complete.
        let is_compacted = log.base().index > Index(0);
        if is_compacted && let Some((follower, _)) = self.followers(view).find(gets_snapshot) {
            let server = follower.id;
            return Some(text!(
                "{leader} sends {server} a snapshot: the entries that {server} needs are compacted.",
                leader = leader.id,
                server
            ));
        }

        // A leader of Multi-Paxos gives old entries its own term, which is no conflict.
        if self.world.protocol() != Protocol::Raft {
            return None;
        }

        if let Some(text) = recent.iter().find_map(|record| self.overwritten_log(leader, view, record)) {
            return Some(text);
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

    /// Describes the entries that a follower has removed in this record, if the leader's entry has replaced the first
    /// one and the leader has no acknowledgement of it yet.
    fn overwritten_log(&self, leader: &Server, view: &View<'_>, record: &Record) -> Option<Text> {
        let What::Decided(server, Note::Truncates { from: removed, last, .. }) = record.what else { return None };
        let (follower, progress) = self.followers(view).find(|(follower, _)| follower.id == server)?;

        // The new entry can be that of an earlier leader, or with a broken rule the same one again.
        let new_term = follower.log().term(removed.index)?;
        let is_from_leader = new_term != removed.term && leader.log().term(removed.index) == Some(new_term);
        if !is_from_leader || progress.matched >= removed.index {
            return None;
        }

        self.lost_writes(server, removed, last).or(Some(text!(
            "{server} has overwritten its log from entry {index} on with the leader's entries.",
            server,
            index = removed.index
        )))
    }

    /// Returns the followers that the leader reaches and whose logs are known.
    fn followers<'a>(&'a self, view: &'a View<'_>) -> impl Iterator<Item = (&'a Server, &'a Progress)> {
        let is_seen = |progress: &&Progress| {
            reaches(self.world, view.id, progress.server) && !self.world.hides_log(progress.server)
        };
        view.followers
            .iter()
            .filter(is_seen)
            .filter_map(|progress| Some((self.world.server(progress.server)?, progress)))
    }

    /// Describes the requests for which clients wait.
    fn waiting_clients(&self, leader: &Server) -> Option<Text> {
        let open = self.open_requests(leader);
        if let Some(request) = open.iter().find(|request| request.asks_leader && request.is_of_old_term) {
            return Some(text!(
                "{leader} has {write} from an older term. {client} waits for its commit.",
                leader = leader.id,
                write = Text::verbatim(&request.call.operation),
                client = request.client
            ));
        }
        if let Some(text) = self.wait_for_crashed_server() {
            return Some(text);
        }

        match &open[..] {
            [] => None,
            [request] => Some(self.single_request(leader, request)),
            _ => Some(self.several_requests(leader.id)),
        }
    }

    fn open_requests(&self, leader: &Server) -> Vec<OpenRequest<'_>> {
        let mut open = Vec::new();
        for (client, call) in self.calls().filter(|(_, call)| call.result.is_none()) {
            let index = index_of_write(leader, client, call);
            let attempt = self.world.client(client).and_then(Client::waits_for);
            let asks_leader = attempt.is_some_and(|attempt| attempt.asked == leader.id);
            let is_of_old_term =
                index.is_some_and(|index| index > leader.commit() && leader.log().term(index) < Some(leader.term()));
            open.push(OpenRequest { client, call, index, asks_leader, is_of_old_term });
        }
        open
    }

    /// Describes how far the only open request has come.
    fn single_request(&self, leading: &Server, request: &OpenRequest<'_>) -> Text {
        let leader = leading.id;
        let client = request.client;
        let write = Text::verbatim(&request.call.operation);
        let seeks_leader = !request.asks_leader && (request.index.is_none() || request.is_of_old_term);
        let counts_as_committed = request.index.is_some_and(|index| index <= leading.commit());

        if !matches!(request.call.operation, Operation::Set { .. }) {
            text!("{client} waits for the answer to {request}.", client, request = write)
        } else if seeks_leader {
            text!("{client} wants to write {write}, and needs the leader {leader}.", client, write, leader)
        } else if !counts_as_committed {
            text!("{client} writes {write}, which the leader {leader} must store on a majority.", client, write, leader)
        } else if self.is_commit_backed(leading) {
            text!("{write} is committed. {client} still waits for the answer.", write, client)
        } else {
            text!("{leader} counts {write} as committed. {client} still waits for the answer.", leader, write, client)
        }
    }

    /// Returns true if the logs show that a leader's commit index is right: a majority has that entry, and it is of the
    /// leader's term (§5.4.2). A broken rule or somebody's program can count an entry as committed without that.
    fn is_commit_backed(&self, leader: &Server) -> bool {
        let index = leader.commit();
        let term = leader.term();
        let has_entry = |server: &Server| server.log().term(index) == Some(term) || server.log().base().index > index;
        let stores = |id| self.world.server(id).is_some_and(has_entry);
        has_entry(leader) && configuration(leader).is_some_and(|members| tally(self.world, members, &stores).agreed)
    }

    /// Describes a cluster in which nothing is under way.
    fn calm(&self, leader: &Server, recent: &[&Record]) -> Text {
        let news = self
            .fault(leader)
            .or_else(|| self.latest_loss(recent))
            .or_else(|| self.latest_commit(leader))
            .or_else(|| self.doubtful_majority(leader));

        if let Some(news) = news {
            news
        } else if configuration(leader).is_some_and(|members| members.all() == [leader.id]) {
            text!("{leader} is the only member, so it is a majority by itself.", leader = leader.id)
        } else {
            text!("{leader} is the leader. Its followers wait for its heartbeats.", leader = leader.id)
        }
    }

    /// Reports a configuration or a write if the leader's log ends with one, and all of that log is committed.
    fn latest_commit(&self, leader: &Server) -> Option<Text> {
        let last_index = leader.log().last_index();
        if leader.commit() != last_index || !self.is_commit_backed(leader) {
            return None;
        }

        match &leader.log().entry(last_index)?.payload {
            members @ Payload::Membership(_) => {
                Some(text!("The new configuration with {voters} is committed.", voters = payload(members)))
            }
            Payload::Command(_) => {
                let (client, write) = self.saved_write(leader)?;
                Some(text!("{client} hears “saved”: {write} is committed.", client, write))
            }
            Payload::Noop => None,
        }
    }

    /// Describes a fault that has not cut the leader off.
    pub fn fault(&self, leading: &Server) -> Option<Text> {
        let leader = leading.id;
        let down = self.servers_that_are(Condition::Down);
        let paused = self.servers_that_are(Condition::Paused);

        let tolerated = match (&down[..], &paused[..]) {
            _ if self.has_cuts => text!("Links are cut, but the leader {leader} still reaches a majority.", leader),
            ([], []) => return None,
            ([server], []) => {
                text!("{server} is down, but the leader {leader} still reaches a majority.", server, leader)
            }
            ([], [server]) => {
                text!("{server} is paused, but the leader {leader} still reaches a majority.", server, leader)
            }
            (_, []) => text!(
                "{servers} are down, but the leader {leader} still reaches a majority.",
                servers = names(&down),
                leader
            ),
            _ => text!(
                "{servers} are not running, but the leader {leader} still reaches a majority.",
                servers = names(&[down, paused].concat()),
                leader
            ),
        };
        Some(self.doubtful_majority(leading).unwrap_or(tolerated))
    }

    /// Describes a majority that may never answer, or that is none by the rules of the paper.
    fn doubtful_majority(&self, leading: &Server) -> Option<Text> {
        let leader = leading.id;
        let members = configuration(leading)?;
        let answers: &dyn Fn(ServerId) -> bool = &|voter| reaches(self.world, leader, voter);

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
    let has_write =
        |index: &Index| leader.log().entry(*index).is_some_and(|entry| Request::is_in(entry, client, call.serial));
    (1..=leader.log().last_index().0).rev().take(RECENT).map(Index).find(has_write)
}
