//! The moves of a win against correct Raft, up to the move at which the rule makes a difference.
//!
//! In this file, `right` belongs to the game against correct Raft, and `wrong` to the player's game.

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
        level.start.bugs.clear();
        level.start.rules.clear();

        let mut correct = Game::new(Arc::new(level));
        for (n, turn) in self.turns.iter().enumerate() {
            let is_possible = match turn.made {
                Some(next) => correct.play(next),
                None => true,
            };
            let difference = if is_possible {
                difference(correct.world(), &turn.world)
            } else {
                Some(text!("In correct Raft, your move {n} is not possible: the servers have sent other messages.", n))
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
        for (n, (right, wrong)) in correct.turns.iter().zip(&self.turns).enumerate().rev() {
            let is_in_both = |record: &Record| wrong.records.iter().any(|other| other.what == record.what);
            if let Some(refusal) = right.records.iter().find(|record| is_refusal(record) && !is_in_both(record)) {
                let sentence = headline(refusal, right.world.protocol());
                let is_last_move = n + 1 == correct.turns.len();
                return Some(if is_last_move { sentence } else { text!("In move {n}: {sentence}", n, sentence) });
            }
        }
        None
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
    // Both worlds are described in pairs of phrases, the most important first: answers, roles, logs, commit indexes.
    let clients = right.clients().iter().zip(wrong.clients());
    let mut pairs: Vec<(Text, Text)> = clients.map(|(right, wrong)| (answer(right), answer(wrong))).collect();

    if let Some((right, wrong)) = server_with_other_role(right, wrong) {
        pairs.push((role(right), role(wrong)));
    }

    // The terms of entries are only mentioned if all logs have the same writes.
    let servers = || right.servers().iter().zip(wrong.servers());
    for has_terms in [false, true] {
        pairs.extend(servers().map(|(right, wrong)| (log(right, has_terms), log(wrong, has_terms))));
    }
    pairs.extend(servers().map(|(right, wrong)| (commit(right.id, right.commit()), commit(wrong.id, wrong.commit()))));

    let (right, wrong) = pairs.into_iter().find(|(right, wrong)| right != wrong)?;
    Some(text!("In correct Raft, {right}. In your game, {wrong}.", right, wrong))
}

/// Finds a server whose role differs, also in words. One that leads in either world is preferred.
fn server_with_other_role<'a>(right: &'a World, wrong: &'a World) -> Option<(&'a Server, &'a Server)> {
    let role_name = |server: &Server| server.view().map(|view| view.role);
    let servers = right.servers().iter().zip(wrong.servers());
    let mut changed =
        servers.filter(|(right, wrong)| role_name(right) != role_name(wrong) && role(right) != role(wrong));

    let leader = changed.clone().find(|(right, wrong)| right.leads() || wrong.leads());
    leader.or_else(|| changed.next())
}

fn answer(client: &Client) -> Text {
    let Some(call) = client.last_call() else { return Text::default() };
    let client = client.id;
    let Some((_, verdict)) = &call.result else { return text!("{client} still waits", client) };

    let key: &str = call.operation.key();
    match verdict {
        Verdict::Ok(Outcome::Done) => text!("{client} hears “saved”", client),
        Verdict::Ok(Outcome::Value(None)) => {
            text!("{client} finds no value for {key}", client, key = Text::verbatim(key))
        }
        Verdict::Ok(Outcome::Value(Some(value))) => {
            text!("{client} reads {value}", client, value = key_value(key, Some(value)))
        }
        _ => text!("{client} gets another answer", client),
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
