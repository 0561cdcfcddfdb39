//! The entries that a picture is about. They keep their columns when the logs fold, and only they are counted.

use alloc::vec::Vec;

use raft_core::{Entry, Index, Position, Term};

use super::Subjects;
use crate::mentions::Mention;
use crate::moment::{ClientState, ServerState, Wait};
use crate::text;

/// The number of latest entries among which a value is looked for.
pub(super) const SEARCHED_ENTRIES: u64 = 32;

/// The mention of a lesson's stop that names no single entry. The page builds the same value in its `paint.rs`.
pub(super) const WHOLE_LOGS: Mention = Mention::Entries(1, u64::MAX, None);

/// An entry in the log of a server.
#[derive(Clone, Copy)]
pub struct Held<'s> {
    pub holder: &'s ServerState<'s>,
    pub at: Position,
    pub entry: &'s Entry,
}

impl<'s> Held<'s> {
    /// Returns the entry of a server at an index, unless that is a hole of Multi-Paxos.
    pub fn of(holder: &'s ServerState<'s>, index: u64) -> Option<Held<'s>> {
        let entry = holder.entry(index).filter(|entry| entry.term > Term(0))?;
        Some(Held { holder, at: Position { term: entry.term, index: Index(index) }, entry })
    }
}

/// Returns the latest entry of a server that a mention names.
fn latest_named<'s>(server: &'s ServerState<'s>, mention: &Mention) -> Option<Held<'s>> {
    let (from, to) = match *mention {
        Mention::Entries(from, to, _) => (from, to),
        _ => (0, u64::MAX),
    };
    let last = server.last().index.0.min(to);
    let first = last.saturating_sub(SEARCHED_ENTRIES).max(from);

    let mut entries = (first..=last).rev().filter_map(|index| Held::of(server, index));
    entries.find(|held| mention.names_entry(held.at, &text::caption(held.entry)))
}

pub(super) fn is_about_entries(mention: &Mention) -> bool {
    matches!(mention, Mention::Value(_) | Mention::Entries(..)) && *mention != WHOLE_LOGS
}

impl<'s> Subjects<'s> {
    /// Returns true if only the entries that the caption names may be counted. In a sandbox, the sentence is a
    /// running commentary, and the counts stay.
    pub fn limits_counts(self) -> bool {
        let view = self.view;
        if view.mentions.is_empty() || view.mentions.contains(&WHOLE_LOGS) || view.has_progress || view.is_sandbox {
            return false;
        }

        let is_stop_of_story = (view.extent.is_known() || view.is_slide) && !view.is_moving;
        is_stop_of_story || view.mentions.iter().any(is_about_entries)
    }

    /// Returns the entries that the caption names, one for each mention and in their order. If it names no entry, they
    /// are the writes of the clients that it names.
    pub fn named_entries(self) -> Vec<Held<'s>> {
        let mentions = self.view.mentions;
        if !mentions.iter().any(is_about_entries) {
            return self.writes_of_named_clients();
        }
        mentions
            .iter()
            .filter(|mention| is_about_entries(mention))
            .filter_map(|mention| self.resolve(mention))
            .collect()
    }

    fn writes_of_named_clients(self) -> Vec<Held<'s>> {
        let mentions = self.view.mentions;
        let is_waiting = |client: &ClientState<'_>| client.operation.is_some() && client.verdict.is_none();
        let are_all_done = !self.moment.clients.iter().any(is_waiting);

        let mut writes = Vec::new();
        for client in &self.moment.clients {
            // "Several clients wait" is not about those that have their answers.
            let is_in_named_group = mentions.contains(&Mention::Clients) && (are_all_done || is_waiting(client));
            if !is_in_named_group && !mentions.contains(&Mention::Client(client.id)) {
                continue;
            }

            // Skip a client that waits for a crashed server: its write may have been committed long ago, and would look
            // like the latest commit.
            let waits_in_vain = self.view.is_sandbox && self.moment.wait_of(client) == Some(Wait::Timeout);
            if !waits_in_vain && let Some(operation) = client.operation {
                writes.extend(self.resolve(&Mention::Value(alloc::format!("{}", operation))));
            }
        }
        writes
    }

    /// Returns the first of some named entries. If that is committed, it returns the latest committed one instead.
    pub fn most_important(self, mut named: impl Iterator<Item = Held<'s>>) -> Option<Held<'s>> {
        let is_committed = |held: &Held<'_>| self.moment.is_committed(held.at.index, held.entry);
        let first = named.next()?;
        if !is_committed(&first) {
            return Some(first);
        }
        named.filter(is_committed).chain([first]).max_by_key(|held| held.at.index)
    }

    /// Returns the entry that a mention means. Where logs differ, "entry 2" is that of a named server, or of the
    /// leader.
    fn resolve(self, mention: &Mention) -> Option<Held<'s>> {
        let candidates: Vec<_> =
            self.moment.servers.iter().filter_map(|server| latest_named(server, mention)).collect();
        candidates.iter().copied().max_by_key(|held| {
            let is_named = self.view.mentions.contains(&Mention::Server(held.holder.id));
            let led_term = held.holder.leads().then_some(held.holder.term);
            let copies = candidates.iter().filter(|other| other.at == held.at).count();
            (held.at.index, is_named, led_term, copies)
        })
    }

    /// Returns the index of the entry that has a ring around it.
    pub fn ringed_index(self) -> Option<u64> {
        let pointed = self.moment.pointed.and_then(|pointed| Some(pointed.entry()?.index.0));
        pointed.or(self.view.deciding.map(|entry| entry.index.0))
    }

    /// Returns the indexes that should have a column, the most important one first. `named` are those that the
    /// texts of the stop name.
    pub fn indexes(self, named: &[u64]) -> Vec<u64> {
        let moment = self.moment;
        let mut indexes = Vec::from_iter(self.ringed_index());
        // The sentences change while time runs, and the columns would jump with them.
        if self.view.is_moving {
            return indexes;
        }

        let of_violation = moment.indexes_of_violation();
        // In "A write is lost: C2 hears x=1", the subject is the lost entry, and not the one with x=1.
        if moment.clients.iter().any(|client| client.is_wronged) {
            indexes.extend(&of_violation);
        }
        if self.limits_counts() {
            indexes.extend(self.named_entries().iter().map(|held| held.at.index.0));
        }

        indexes.extend(of_violation);
        indexes.extend(named);
        indexes.extend(moment.servers.iter().filter_map(|server| Some(server.replaced?.at.index.0)));
        indexes.extend(moment.checks.iter().map(|check| check.index.0));
        indexes
    }
}
