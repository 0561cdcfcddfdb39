//! The proof that a level can no longer be won. A search cannot give one, because terms grow without end.
//!
//! The proof covers the goal "a saved write is lost". Suppose that all cards are given, that each write is in the part
//! of the log that all servers have in common, and that no waiting message has another entry for this part. Each later
//! message takes its entries from a log, so it agrees with this part, too. A server removes an entry only for one that
//! conflicts with it (§5.3). So each later leader has each write.

use alloc::vec::Vec;

use raft_core::{Entry, Envelope, Index, Message};
use raft_sim_engine::world::kv_store::{Operation, Request};
use raft_sim_engine::world::network::Parcel;
use raft_sim_picture::text::value as key_value;
use raft_sim_scenario::text::Text;

use super::{Game, Move};

/// The bugs and the edited rules with which a server still removes an entry only for a conflicting one.
const KEEP_ENTRIES: [&str; 14] = [
    "double-vote",
    "votes-counted-by-message",
    "vote-not-persisted",
    "no-uptodate-check",
    "uptodate-by-length",
    "nack-sets-match",
    "commit-old-term",
    "read-without-quorum",
    "majority",
    "may-vote-for",
    "counts-vote",
    "up-to-date",
    "accepts-leader",
    "counts-for-commit",
];

impl Game {
    /// Returns the reason why no moves can win any more; `None` unless this is proved.
    pub fn dead_end(&self) -> Option<Text> {
        if self.is_won() || !self.is_covered_by_proof() || self.has_unsent_requests() {
            return None;
        }

        let common = self.common_entries();
        let mut writes = Vec::new();
        for client in self.world().clients() {
            for call in client.history() {
                let Operation::Set { key, value } = &call.operation else { continue };
                if !common.iter().any(|entry| Request::is_in(entry, client.id, call.serial)) {
                    return None;
                }
                writes.push(key_value(key, Some(value)));
            }
        }

        if writes.is_empty() {
            return None;
        }
        Some(text!("Every server has {writes}, so every leader will, too.", writes = Text::list(writes)))
    }

    fn is_covered_by_proof(&self) -> bool {
        let level = &self.level;
        let needs_lost_write = level.goal.is_none() && !level.can_give_up;
        let bugs = level.start.bugs.iter().map(|bug| bug.name());
        let rules = level.start.rules.iter().map(|edited| edited.rule.name());
        needs_lost_write && bugs.chain(rules).all(|name| KEEP_ENTRIES.contains(&name))
    }

    /// Returns true if a card or a queued request can still add an entry, which the proof does not cover.
    fn has_unsent_requests(&self) -> bool {
        let given_cards = self.made().iter().filter(|played| matches!(played, Move::Give { .. })).count();
        let has_queued_request = self.world().clients().iter().any(|client| !client.wishes.is_empty());
        given_cards < self.level.cards.len() || has_queued_request
    }

    /// Returns the first entries, as far as all logs, disks and waiting messages agree on them.
    fn common_entries(&self) -> Vec<&Entry> {
        let servers = self.world().servers();
        let flights = self.world().flights();
        let common_entry = |index: Index| {
            let entry = servers.first()?.log().entry(index)?;
            let mut logs = servers.iter().flat_map(|server| [server.log(), &server.disk().log]);
            let is_common = logs.all(|log| log.entry(index) == Some(entry))
                && !flights.iter().any(|flight| may_replace(&flight.parcel, index, entry));
            is_common.then_some(entry)
        };
        (1..).map(Index).map_while(common_entry).collect()
    }
}

/// Returns true if a message has another entry for this index, or a snapshot.
fn may_replace(parcel: &Parcel, index: Index, entry: &Entry) -> bool {
    let Parcel::Raft(Envelope { message, .. }) = parcel else { return false };
    match message {
        Message::AppendEntries { previous, entries, .. } | Message::StreamEntries { previous, entries, .. } => {
            entries.iter().zip(previous.index.0 + 1..).any(|(other, at)| at == index.0 && other != entry)
        }
        Message::InstallSnapshot { .. } => true,
        _ => false,
    }
}
