//! The parts of Raft that a picture shows. An author leaves out those that its reader does not know yet.

use alloc::string::String;

use raft_core::{RoleName, Term};
use raft_sim_scenario::MessageKind;
use raft_sim_scenario::labels::Labels;
use raft_sim_scenario::text::Text;

use super::{MessageState, Moment, request_of};

/// A part of Raft that a picture can leave out. Servers, their values, clients and walls are always there.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RaftPart {
    /// The values on the disk of each server, where the picture has no logs.
    Disks,
    /// The messages with entries.
    Copies,
    /// The leader and its followers.
    Roles,
    /// The logs, and the replies that reject an entry.
    Logs,
    /// The election timers and the heartbeats.
    Timers,
    /// The count of copies, and all requests and replies that are counted.
    Counts,
    /// The words that say if a side of a partition is a majority.
    Majorities,
    /// The candidates, their votes, and the terms of the servers.
    Terms,
    /// The terms of the entries.
    EntryTerms,
    /// The word "committed". Without it, the picture says "saved".
    Commits,
    /// The paper's names of the messages, the signs of the consistency check, and the word "stale".
    Names,
}

impl RaftPart {
    /// All parts, each with its word after `show`.
    pub const ALL: [(RaftPart, &str); 11] = [
        (RaftPart::Disks, "disks"),
        (RaftPart::Copies, "copies"),
        (RaftPart::Roles, "roles"),
        (RaftPart::Logs, "logs"),
        (RaftPart::Timers, "timers"),
        (RaftPart::Counts, "counts"),
        (RaftPart::Majorities, "majorities"),
        (RaftPart::Terms, "terms"),
        (RaftPart::EntryTerms, "entry-terms"),
        (RaftPart::Commits, "commits"),
        (RaftPart::Names, "names"),
    ];
}

/// A set of parts. The default has all of them.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct ShownParts {
    hidden: u16,
}

impl ShownParts {
    /// The empty set.
    pub const NONE: ShownParts = ShownParts { hidden: (1 << RaftPart::ALL.len()) - 1 };

    /// Returns the parts that the lines `show` of a run name. If they name only mechanisms, these add to all parts.
    pub fn of(labels: &Labels) -> ShownParts {
        let Some(words) = &labels.show else { return ShownParts::default() };
        let named = RaftPart::ALL.into_iter().filter(|(_, word)| words.contains(word));
        let parts = named.fold(ShownParts::NONE, |parts, (part, _)| parts.with(part));
        if parts == ShownParts::NONE && !words.is_empty() { ShownParts::default() } else { parts }
    }

    /// Returns the set with one more part.
    #[must_use]
    pub fn with(self, part: RaftPart) -> ShownParts {
        ShownParts { hidden: self.hidden & !(1 << part as u16) }
    }

    /// Returns true if the set has a part.
    pub fn has(self, part: RaftPart) -> bool {
        self.hidden & (1 << part as u16) == 0
    }

    /// Returns the term whose colour an entry of this term has.
    pub fn term_of_entry(self, term: Term) -> Term {
        match (self.has(RaftPart::EntryTerms), self.has(RaftPart::Terms)) {
            (true, _) => term,
            // Colours mean terms by now, so an entry without a visible term is grey.
            (false, true) => Term(0),
            (false, false) => ONE_COLOUR,
        }
    }

    /// Returns true if a text of the product has no word that only a hidden part explains.
    pub fn explains(self, text: &Text) -> bool {
        const NEEDS: [(&str, RaftPart); 4] = [
            ("term", RaftPart::Terms),
            ("vote", RaftPart::Terms),
            ("commit", RaftPart::Commits),
            ("committed", RaftPart::Commits),
        ];
        if self == ShownParts::default() {
            return true;
        }

        // An author's key can be called "term".
        let own_words = text.with_verbatim(&|_| Some(String::new()));
        let mut words = own_words.split(|letter: char| !letter.is_ascii_alphabetic());
        words.all(|word| NEEDS.iter().all(|(special, part)| word != *special || self.has(*part)))
    }

    /// Returns true if servers send each other any visible message, apart from the rare one that rejects an entry.
    pub(crate) fn has_messages_of_servers(self) -> bool {
        [RaftPart::Copies, RaftPart::Counts, RaftPart::Timers].into_iter().any(|part| self.has(part))
    }

    pub(crate) fn has_message(self, message: &MessageState<'_>) -> bool {
        let is_between_servers = message.from.server().and(message.to.server()).is_some();
        if !is_between_servers {
            return true;
        }

        let needed_part = match (request_of(message.kind), message.agrees) {
            (MessageKind::Vote | MessageKind::PreVote, _) => RaftPart::Counts,
            (_, Some(false)) => RaftPart::Logs,
            _ if message.is_routine => RaftPart::Timers,
            (_, Some(true)) => RaftPart::Counts,
            (_, None) => RaftPart::Copies,
        };
        self.has(needed_part)
    }
}

/// The term whose colour everything has while the picture shows no terms.
const ONE_COLOUR: Term = Term(1);

impl Moment<'_> {
    /// Leaves out what the lines `show` of a run do not name. It is the last step, since the others add messages.
    pub fn obey_show(&mut self, labels: &Labels) {
        if labels.show.is_some() {
            self.show_only(ShownParts::of(labels));
        }
    }

    /// Leaves out all parts but these.
    pub fn show_only(&mut self, parts: ShownParts) {
        self.parts = parts;
        self.has_chosen_parts = true;
        // No part introduces bars or flows.
        self.is_heavy_load = false;

        if let Some(world) = self.world {
            // A server with a bug can believe that it has written more than its disk has.
            for (shown, server) in self.servers.iter_mut().zip(world.servers()) {
                shown.durable = shown.durable.min(server.disk().log.last_index());
            }
            // Votes explain terms, and make way for the terms of entries.
            if parts.has(RaftPart::Terms) && !parts.has(RaftPart::EntryTerms) {
                self.show_votes(world);
            }
        }

        // Only `point messages` makes a hidden refusal the cause of a stop.
        self.messages
            .retain(|message| parts.has_message(message) || (message.is_cause && message.agrees == Some(false)));
        self.latest_request.take_if(|request| !parts.has_message(request));
        if !parts.has(RaftPart::Names) {
            self.checks.clear();
        }
        self.tucked_away.retain(|message| parts.has_message(message));
        self.other_messages = self.tucked_away.len();

        for server in &mut self.servers {
            if !parts.has(RaftPart::Timers) {
                server.timer = None;
            }
            let part_of_role = if server.role == RoleName::Leader { RaftPart::Roles } else { RaftPart::Terms };
            if !parts.has(part_of_role) {
                server.role = RoleName::Follower;
                server.votes = None;
            }
        }

        self.mechanisms.keep_words_of(parts);
        if !parts.has(RaftPart::Terms) {
            self.hide_terms();
        }
    }

    fn hide_terms(&mut self) {
        for server in &mut self.servers {
            server.term = ONE_COLOUR;
        }
        for message in self.messages.iter_mut().chain(&mut self.tucked_away).chain(&mut self.latest_request) {
            // The messages of clients have no term, and keep their colour.
            if message.term > Term(0) {
                message.term = ONE_COLOUR;
            }
        }
    }
}
