//! The cause of a stop whose author has not chosen one. The rule is simple on purpose, because `point messages` can
//! correct it.
//!
//! The guess has up to three parts:
//!
//! 1. One *exchange* between servers: a group of recent messages with one purpose, such as the votes for a winner.
//! 2. The latest message of a client. Beside an exchange, the caption must name that client.
//! 3. The held messages of a kind that the caption names, however old they are.

use alloc::vec::Vec;

use raft_sim_engine::world::kv_store::Outcome;
use raft_sim_engine::world::network::{Parcel, Place, Reply};
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::MessageKind;

use super::Cause;
use super::choice::{Candidate, Candidates, prefer};
use super::past::Period;
use crate::mentions::{Mention, mentions};
use crate::moment::{MessageState, request_of};

/// The thing that the messages of an exchange have in common.
#[derive(Clone, Copy)]
enum Purpose {
    VotesForWinner,
    Election,
    PreVote,
    Snapshot,
    Refusals,
    LikeLatestLoss,
    AcksForCommit,
    Replication,
    AnyRequest,
    AnyReply,
}

/// All purposes, the most important one first.
const RANKING: [Purpose; 10] = [
    Purpose::VotesForWinner,
    Purpose::Election,
    Purpose::PreVote,
    Purpose::Snapshot,
    Purpose::Refusals,
    Purpose::LikeLatestLoss,
    Purpose::AcksForCommit,
    Purpose::Replication,
    Purpose::AnyRequest,
    Purpose::AnyReply,
];

impl Candidates<'_> {
    /// Returns the most important of the latest exchanges. `caption` is the author's text and not its translation, so
    /// all languages show the same.
    pub fn guess(&self, caption: &str, has_question: bool) -> Cause {
        let named: Vec<Mention> = mentions(caption).into_iter().map(|(_, mention)| mention).collect();
        let mut news = self.showable(has_question);

        let mut held = news.clone();
        held.retain(|candidate| candidate.message.is_held && has_named_kind(candidate, &named));

        news.retain(|candidate| candidate.period == Period::Latest && !self.is_settled(&candidate.message));
        let (mut of_clients, of_servers): (Vec<_>, Vec<_>) =
            news.into_iter().partition(|candidate| request_of(candidate.message.kind) == MessageKind::Request);

        let exchange = self.best_exchange(&of_servers, &named);
        if exchange.is_some() {
            of_clients.retain(|candidate| is_named(candidate.message.asker(), &named));
        }
        keep_latest_link(&mut of_clients);

        let mut cause = Cause::default();
        // The value that a client has read needs no other message beside it.
        let shows_read_value = of_clients.last().copied().is_some_and(is_read_value);
        if !shows_read_value && let Some(exchange) = exchange {
            self.add_last_of_each_pair(&exchange, &mut cause);
        }
        self.add_last_of_each_pair(&of_clients, &mut cause);
        self.add_last_of_each_pair(&held, &mut cause);
        cause
    }

    /// Returns the messages that are news, and would neither mislead the reader nor answer a question.
    fn showable(&self, has_question: bool) -> Vec<&Candidate<'_>> {
        let mut showable = Vec::new();
        for candidate in self.all.iter().filter(|candidate| candidate.is_news) {
            let message = &candidate.message;
            let has_arrived = message.has_ended && !message.is_lost;
            // The arrow of a message that arrived before its link was cut would suggest that the link still works.
            let crosses_wall = has_arrived && self.world.network().is_cut(message.from, message.to);
            // A reply in flight tells what happens next.
            let spoils_question = has_question && !message.has_ended && message.is_reply();

            if !crosses_wall && !spoils_question {
                showable.push(candidate);
            }
        }
        showable
    }

    /// Returns true if a message no longer matters: its election was decided earlier, or its refusal is repaired.
    fn is_settled(&self, message: &MessageState<'_>) -> bool {
        if self.past.is_outdated(message) {
            return true;
        }

        if matches!(request_of(message.kind), MessageKind::Vote | MessageKind::PreVote) {
            let candidate = message.asker().server();
            let leads = candidate.and_then(|id| self.world.server(id)).is_some_and(Server::leads);
            return leads && self.past.latest.winner != candidate;
        }

        let is_repair = |later: &MessageState<'_>| {
            later.id > message.id && later.from == message.from && later.acknowledged.is_some()
        };
        let was_refusal =
            message.kind == MessageKind::AppendReply && message.has_ended && message.agrees == Some(false);
        was_refusal && self.all.iter().any(|candidate| is_repair(&candidate.message))
    }

    /// Returns the most important exchange. It prefers those with a kind of message that the caption names, among them
    /// those with the message that has triggered the stop, and then those with a named server.
    fn best_exchange<'c>(&self, news: &[&'c Candidate<'c>], named: &[Mention]) -> Option<Vec<&'c Candidate<'c>>> {
        let mut exchanges = self.exchanges(news);
        prefer(&mut exchanges, &|exchange| exchange.iter().any(|candidate| has_named_kind(candidate, named)));
        prefer(&mut exchanges, &|exchange| {
            exchange.iter().any(|candidate| self.past.is_trigger(&candidate.message, self.world.now()))
        });
        prefer(&mut exchanges, &|exchange| {
            exchange
                .iter()
                .any(|Candidate { message, .. }| is_named(message.from, named) || is_named(message.to, named))
        });
        exchanges.into_iter().next()
    }

    /// Groups messages between servers into exchanges, the most important one first. A message can be in several.
    fn exchanges<'c>(&self, news: &[&'c Candidate<'c>]) -> Vec<Vec<&'c Candidate<'c>>> {
        let winner = self.past.latest.winner;
        let committer = self.past.latest.committer;
        // A lost message gets no exchange of its own if the leader has committed anyway.
        let latest_loss =
            if committer.is_none() { news.iter().rfind(|candidate| candidate.message.is_lost) } else { None };
        let lost_kind = latest_loss.map(|candidate| candidate.message.kind);

        let belongs = |message: &MessageState<'_>, purpose| match purpose {
            Purpose::VotesForWinner => message.kind == MessageKind::VoteReply && message.to.server() == winner,
            Purpose::Election => request_of(message.kind) == MessageKind::Vote,
            Purpose::PreVote => request_of(message.kind) == MessageKind::PreVote,
            Purpose::Snapshot => message.kind == MessageKind::Snapshot,
            Purpose::Refusals => message.agrees == Some(false),
            Purpose::LikeLatestLoss => Some(message.kind) == lost_kind,
            Purpose::AcksForCommit => {
                message.has_ended && message.agrees == Some(true) && message.to.server() == committer
            }
            Purpose::Replication => matches!(message.kind, MessageKind::Append | MessageKind::Stream),
            Purpose::AnyRequest => !message.is_reply(),
            Purpose::AnyReply => message.is_reply(),
        };

        let mut exchanges = Vec::new();
        for purpose in RANKING {
            let exchange: Vec<_> =
                news.iter().copied().filter(|candidate| belongs(&candidate.message, purpose)).collect();
            if !exchange.is_empty() {
                exchanges.push(exchange);
            }
        }
        exchanges
    }
}

/// Keeps the messages on the link of the last one. A duplicate travels with its original, and their token counts both.
fn keep_latest_link(candidates: &mut Vec<&Candidate<'_>>) {
    let Some(Candidate { message: latest, .. }) = candidates.last().copied() else { return };
    candidates.retain(|Candidate { message, .. }| message.from == latest.from && message.to == latest.to);
}

fn has_named_kind(candidate: &Candidate<'_>, named: &[Mention]) -> bool {
    named.iter().any(|mention| mention.names_message(&candidate.message))
}

fn is_read_value(candidate: &Candidate<'_>) -> bool {
    let parcel = candidate.ended.map(|ended| &ended.flight.parcel);
    matches!(parcel, Some(Parcel::Answer { reply: Reply::Outcome(Outcome::Value(_)), .. }))
}

fn is_named(endpoint: Place, named: &[Mention]) -> bool {
    match endpoint {
        Place::Server(id) => named.contains(&Mention::Server(id)),
        Place::Client(id) => named.contains(&Mention::Client(id)) || named.contains(&Mention::Clients),
    }
}
