//! The moves of a win against correct Raft, up to the move at which the rule makes a difference.

use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{Index, Note, RoleName, ServerId};
use raft_sim_engine::world::World;
use raft_sim_engine::world::client::{Client, Verdict};
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_engine::world::kv_store::{Outcome, caption};
use raft_sim_engine::world::node_host::Server;
use raft_sim_explain::narration::headline;
use raft_sim_picture::text::value as key_value;
use raft_sim_scenario::text::Text;

use super::Game;
use crate::level::Level;

/// The comparison of a game with the same moves against correct Raft.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Replay {
    /// The game against correct Raft, up to the first move after which a role, a log, a commit index or a client's
    /// answer differs. It also ends before a move that is not possible there.
    pub correct: Game,
    /// A server's refusal there that the player's game lacks; empty if there is none.
    pub refusal: Text,
    /// The difference between both games.
    pub difference: Text,
}

impl Game {
    /// Plays the same moves against correct Raft. Returns `None` if the level breaks no rule.
    pub fn replay(&self) -> Option<Replay> {
        self.level.broken_rule()?;
        let mut level = Level::clone(&self.level);
        (level.start.bugs, level.start.rules) = (Vec::new(), Vec::new());
        let mut correct = Game::new(Arc::new(level));
        for (turn, n) in self.turns.iter().zip(0_usize..) {
            let difference = match turn.made {
                Some(next) if !correct.play(next) => Some(text!(
                    "In correct Raft, your move {n} is not possible: the servers have sent other messages.",
                    n
                )),
                _ => difference(correct.world(), &turn.world),
            };
            if let Some(difference) = difference {
                return Some(Replay { refusal: self.refusal(&correct).unwrap_or_default(), correct, difference });
            }
        }
        let difference = text!("In correct Raft, your moves lead to the same roles, logs and answers.");
        Some(Replay { correct, refusal: Text::default(), difference })
    }

    /// Returns the first refusal that only the correct game has, in the last move with such a refusal.
    fn refusal(&self, correct: &Game) -> Option<Text> {
        correct.turns.iter().zip(&self.turns).enumerate().rev().find_map(|(n, (right, wrong))| {
            let is_own = |record: &&Record| !wrong.records.iter().any(|other| other.what == record.what);
            let refusal = right.records.iter().filter(|record| is_refusal(record)).find(is_own)?;
            let sentence = headline(refusal, right.world.protocol());
            Some(if n + 1 == correct.turns.len() { sentence } else { text!("In move {n}: {sentence}", n, sentence) })
        })
    }
}

fn is_refusal(record: &Record) -> bool {
    let What::Decided(_, note) = &record.what else { return false };
    matches!(
        note,
        Note::RefusesVote { .. }
            | Note::RefusesAppend { .. }
            | Note::IgnoresStale { .. }
            | Note::NotCommitted { .. }
            | Note::HoldsRead { .. }
    )
}

/// Returns the difference between two worlds that matters most to a client.
fn difference(right: &World, wrong: &World) -> Option<Text> {
    let clients = right.clients().iter().zip(wrong.clients()).map(|(right, wrong)| (answer(right), answer(wrong)));
    let mut pairs: Vec<(Text, Text)> = clients.collect();
    let servers = || right.servers().iter().zip(wrong.servers());
    let role_of = |server: &Server| server.view().map(|view| view.role);
    for is_of_leader in [true, false] {
        let differs = |(right, wrong): &(&Server, &Server)| {
            role_of(right) != role_of(wrong) && is_of_leader == (right.leads() || wrong.leads())
        };
        pairs.extend(servers().filter(differs).map(|(right, wrong)| (role(right), role(wrong))));
    }
    for has_terms in [false, true] {
        pairs.extend(servers().map(|(right, wrong)| (log(right, has_terms), log(wrong, has_terms))));
    }
    pairs.extend(servers().map(|(right, wrong)| (commit(right.id, right.commit()), commit(wrong.id, wrong.commit()))));
    let (right, wrong) = pairs.into_iter().find(|(right, wrong)| right != wrong)?;
    Some(text!("In correct Raft, {right}. In your game, {wrong}.", right, wrong))
}

fn answer(client: &Client) -> Text {
    let (call, client) = (client.last_call(), client.id);
    let key = call.map_or("", |call| call.operation.key());
    match call.map(|call| call.result.as_ref().map(|(_, verdict)| verdict)) {
        None => Text::default(),
        Some(None) => text!("{client} still waits", client),
        Some(Some(Verdict::Ok(Outcome::Done))) => text!("{client} hears “saved”", client),
        Some(Some(Verdict::Ok(Outcome::Value(None)))) => {
            text!("{client} finds no value for {key}", client, key = Text::verbatim(key))
        }
        Some(Some(Verdict::Ok(Outcome::Value(Some(value))))) => {
            text!("{client} reads {value}", client, value = key_value(key, Some(value)))
        }
        Some(Some(_)) => text!("{client} gets another answer", client),
    }
}

fn role(server: &Server) -> Text {
    match server.view() {
        None => text!("{server} is down", server = server.id),
        Some(view) if view.role == RoleName::Leader => text!("{server} is a leader", server = server.id),
        Some(view) if view.role == RoleName::Follower => text!("{server} is a follower", server = server.id),
        Some(view) => text!(
            "{server} is a candidate with {votes} of {all} votes",
            server = server.id,
            votes = view.votes.len(),
            all = view.members.voters.len()
        ),
    }
}

fn log(server: &Server, has_terms: bool) -> Text {
    let entries = server.log().iter().map(|entry| match (Text::verbatim(caption(&entry.payload)), has_terms) {
        (write, true) => text!("{write} of term {term}", write, term = entry.term),
        (write, false) => write,
    });
    match Text::list(entries) {
        entries if entries.is_empty() => text!("the log of {server} is empty", server = server.id),
        entries => text!("the log of {server} has {entries}", server = server.id, entries),
    }
}

fn commit(server: ServerId, index: Index) -> Text {
    match index {
        Index(0) => text!("{server} counts no entry as committed", server),
        index => text!("{server} counts entry {index} as committed", server, index),
    }
}
