//! The cause of a stop whose author has not chosen one. The rule is simple on purpose, because `point messages` can
//! correct it.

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

impl Candidates<'_> {
    /// Returns the most important of the latest exchanges. `caption` is the author's text and not its translation, so
    /// all languages show the same.
    pub fn guess(&self, caption: &str, has_question: bool) -> Cause {
        let named: Vec<Mention> = mentions(caption).into_iter().map(|(_, mention)| mention).collect();
        let has_named_kind = |it: &&Candidate<'_>| named.iter().any(|mention| mention.names_message(&it.message));
        let has_named_end = |it: &&Candidate<'_>| is_named(it.message.from, &named) || is_named(it.message.to, &named);

        let mut news: Vec<&Candidate<'_>> = self.all.iter().filter(|it| !it.message.is_routine).collect();
        // Its arrow would cross a wall, as if the wall were open.
        let network = self.world.network();
        news.retain(|Candidate { message, .. }| {
            !(message.has_ended && !message.is_lost && network.is_cut(message.from, message.to))
        });
        if has_question {
            // A reply in flight tells what happens next.
            news.retain(|it| it.message.has_ended || !it.message.is_reply());
        }
        let held: Vec<_> = news.iter().copied().filter(|it| it.message.is_held).filter(has_named_kind).collect();
        news.retain(|it| it.period == Period::Latest && !self.is_settled(&it.message));
        let (mut of_clients, of_servers): (Vec<_>, Vec<_>) =
            news.into_iter().partition(|it| request_of(it.message.kind) == MessageKind::Request);

        let mut exchanges = self.exchanges(&of_servers);
        prefer(&mut exchanges, &|exchange| exchange.iter().any(has_named_kind));
        prefer(&mut exchanges, &|exchange| exchange.iter().any(has_named_end));
        if !exchanges.is_empty() {
            of_clients.retain(|it| is_named(it.message.asker(), &named));
        }
        let of_client = of_clients.last().copied();
        // A duplicate travels with its original, and their token counts both.
        let link = |it: &Candidate<'_>| (it.message.from, it.message.to);
        of_clients.retain(|it| of_client.is_some_and(|latest| link(latest) == link(it)));
        let mut cause = Cause::default();
        // The value that a client has read needs no other message beside it.
        if !of_client.is_some_and(is_read_value)
            && let Some(exchange) = exchanges.first()
        {
            self.add_last_of_each_pair(exchange, &mut cause);
        }
        self.add_last_of_each_pair(&of_clients, &mut cause);
        self.add_last_of_each_pair(&held, &mut cause);
        cause
    }

    /// Returns true if a message no longer matters: its election was decided earlier, or its refusal is repaired.
    fn is_settled(&self, message: &MessageState<'_>) -> bool {
        if self.past.is_outdated(message) {
            return true;
        }
        if matches!(request_of(message.kind), MessageKind::Vote | MessageKind::PreVote) {
            let candidate = message.asker().server();
            let leads = candidate.and_then(|id| self.world.server(id)).is_some_and(Server::leads);
            return leads && self.past.winner != candidate;
        }
        let is_repair = |later: &MessageState<'_>| {
            later.id > message.id && later.from == message.from && later.acknowledged.is_some()
        };
        message.kind == MessageKind::AppendReply
            && message.has_ended
            && message.agrees == Some(false)
            && self.all.iter().any(|it| is_repair(&it.message))
    }

    /// Groups messages between servers into exchanges, the most important one first.
    fn exchanges<'c>(&self, news: &[&'c Candidate<'c>]) -> Vec<Vec<&'c Candidate<'c>>> {
        let winner = self.past.winner;
        let committer = self.past.committer;
        // A commit despite a loss is the greater news.
        let lost = news.iter().rfind(|it| it.message.is_lost && committer.is_none()).map(|it| it.message.kind);
        let ranking: [&dyn Fn(&MessageState<'_>) -> bool; 10] = [
            &|it| it.kind == MessageKind::VoteReply && it.to.server() == winner,
            &|it| request_of(it.kind) == MessageKind::Vote,
            &|it| request_of(it.kind) == MessageKind::PreVote,
            &|it| it.kind == MessageKind::Snapshot,
            &|it| it.agrees == Some(false),
            &|it| Some(it.kind) == lost,
            &|it| it.has_ended && it.agrees == Some(true) && it.to.server() == committer,
            &|it| matches!(it.kind, MessageKind::Append | MessageKind::Stream),
            &|it| !it.is_reply(),
            &|it| it.is_reply(),
        ];
        let mut exchanges = Vec::new();
        for belongs in ranking {
            let exchange: Vec<_> = news.iter().copied().filter(|it| belongs(&it.message)).collect();
            if !exchange.is_empty() {
                exchanges.push(exchange);
            }
        }
        exchanges
    }
}

fn is_read_value(candidate: &Candidate<'_>) -> bool {
    let parcel = candidate.ended.map(|ended| &ended.flight.parcel);
    matches!(parcel, Some(Parcel::Answer { reply: Reply::Outcome(Outcome::Value(_)), .. }))
}

fn is_named(place: Place, named: &[Mention]) -> bool {
    match place {
        Place::Server(id) => named.contains(&Mention::Server(id)),
        Place::Client(id) => named.contains(&Mention::Client(id)) || named.contains(&Mention::Clients),
    }
}
