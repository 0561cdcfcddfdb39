//! The possible next events: who can win, which entries are committed, and which ones can be lost.
//!
//! The *end* of a log is the position of its last entry. A log with a greater end is *newer* (§5.4.1).

use alloc::vec::Vec;

use raft_core::compact;
use raft_core::{Position, ServerId, Term};
use raft_sim_scenario::text::Text;

use super::history::{Constraint, SearchInput};
use super::{Logs, ServerLog, end, has};

/// The future of some logs that exist.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Outlook {
    /// Each server in the next election.
    pub candidates: Vec<Candidate>,
    /// Each entry, in the order of index and term.
    pub entries: Vec<Fate>,
}

/// A server in the next election.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Candidate {
    /// The server.
    pub server: ServerId,
    /// The servers whose logs are not newer (§5.4.1), with the candidate itself. They can vote for it.
    pub voters: Vec<ServerId>,
    /// True if they are a majority.
    pub can_win: bool,
}

/// An entry: is it committed, and can it be lost?
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Fate {
    /// Its index and term.
    pub at: Position,
    /// The servers that have it.
    pub servers: Vec<ServerId>,
    /// The certainty of its commitment.
    pub committed: Committed,
    /// A server that lacks the entry and can win the next election, or else a later one. As the leader, it replaces the
    /// entry on all servers.
    pub lost_if_wins: Option<ServerId>,
}

/// The certainty with which logs show that an entry is committed: a leader has stored an entry of its own term on a
/// majority, which is this one or one after it (§5.4.2).
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Committed {
    /// In each run that leads to these logs.
    Yes,
    /// In some of these runs.
    Maybe,
    /// In none of these runs.
    No,
}

impl Committed {
    /// Returns the word for tables and JSON.
    pub fn name(self) -> &'static str {
        match self {
            Committed::Yes => "yes",
            Committed::Maybe => "maybe",
            Committed::No => "no",
        }
    }
}

impl Logs {
    /// Returns what can happen next. The logs must be possible.
    pub fn outlook(&self) -> Outlook {
        self.outlook_of(&SearchInput::new(self), &[], &self.winners(&[]))
    }

    /// Returns what can happen next while some servers stay down. `winners` is the result of [`Logs::winners`].
    pub(super) fn outlook_of(&self, input: &SearchInput, down: &[ServerId], winners: &[ServerId]) -> Outlook {
        let candidates = self.servers.iter().map(|row| self.candidate(row, down)).collect();

        let all_entries = self.servers.iter().flat_map(|row| (1..=row.log.len()).map(|length| end(&row.log[..length])));
        let mut entries: Vec<Position> = all_entries.collect();
        compact::sort_by_key(&mut entries, |entry| (entry.index, entry.term));
        entries.dedup();

        let fate = |at: Position| {
            let holders = self.servers.iter().filter(|row| has(&row.log, at));
            let lacks = |winner: &ServerId| self.servers.iter().any(|row| row.server == *winner && !has(&row.log, at));
            Fate {
                at,
                servers: holders.map(|row| row.server).collect(),
                committed: self.committed(input, at),
                lost_if_wins: winners.iter().copied().find(lacks),
            }
        };
        Outlook { entries: entries.into_iter().map(fate).collect(), candidates }
    }

    /// Returns the servers that can win the next election, and then those that can win a later one.
    pub(super) fn winners(&self, down: &[ServerId]) -> Vec<ServerId> {
        let next = self.servers.iter().filter(|row| self.candidate(row, down).can_win);
        next.map(|row| row.server).chain(self.later_winners(down)).collect()
    }

    fn running(&self, down: &[ServerId]) -> impl Iterator<Item = &ServerLog> {
        self.servers.iter().filter(|row| !down.contains(&row.server))
    }

    /// Returns the servers that cannot win the next election, but a later one with the same log.
    pub(super) fn later_winners(&self, down: &[ServerId]) -> Vec<ServerId> {
        let ends = || self.running(down).map(|row| end(&row.log));
        let loses = |last: &Position| ends().filter(|other| other <= last).count() <= self.servers.len() / 2;

        // The losers are tried from the newest log down, so all servers with newer logs are possible leaders.
        let mut winners = Vec::new();
        let mut newest_loser = ends().filter(loses).max();
        while let Some(last) = newest_loser
            && self.can_roll_back_to(last, down)
        {
            winners.extend(self.running(down).filter(|row| end(&row.log) == last).map(|row| row.server));
            newest_loser = ends().filter(|other| *other < last).max();
        }
        winners
    }

    /// Returns true if the logs that are newer than `last` can become old enough to vote for a log with this end.
    ///
    /// A log becomes older when a leader replaces its end by an older entry. This needs two possible leaders whose logs
    /// differ in an entry that is not newer than `last`: one of them copies its log to the others, and the second one
    /// replaces it only up to this entry.
    fn can_roll_back_to(&self, last: Position, down: &[ServerId]) -> bool {
        let old_prefix = |log: &[Term]| (0..=log.len()).map(|length| end(&log[..length])).rfind(|entry| *entry <= last);
        let mut prefixes = self.running(down).filter(|row| end(&row.log) > last).map(|row| old_prefix(&row.log));
        let Some(first) = prefixes.next() else { return false };
        prefixes.any(|prefix| prefix != first)
    }

    fn candidate(&self, own: &ServerLog, down: &[ServerId]) -> Candidate {
        let server = own.server;
        if down.contains(&server) {
            return Candidate { server, can_win: false, voters: Vec::new() };
        }

        let voters = self.running(down).filter(|row| end(&row.log) <= end(&own.log));
        let voters: Vec<ServerId> = voters.map(|row| row.server).collect();
        Candidate { server, can_win: voters.len() > self.servers.len() / 2, voters }
    }

    /// Searches for one history that commits an entry, and for one that does not.
    pub(super) fn committed(&self, input: &SearchInput, entry: Position) -> Committed {
        let has_history = |constraint| self.find_history(input, constraint).is_some();
        if input.commits_of(entry).is_empty() || !has_history(Constraint::Committed(entry)) {
            Committed::No
        } else if has_history(Constraint::Uncommitted(entry)) {
            Committed::Maybe
        } else {
            Committed::Yes
        }
    }
}

impl Outlook {
    /// Says whether an entry can be lost, and what has to happen for it.
    pub fn loss(&self, fate: &Fate) -> Text {
        self.loss_to(fate.lost_if_wins.as_slice())
    }

    /// Says that an entry is lost if one of these servers wins.
    pub(super) fn loss_to(&self, rivals: &[ServerId]) -> Text {
        let list = |fits: fn(&Candidate) -> bool| {
            let chosen =
                self.candidates.iter().filter(|candidate| fits(candidate) && rivals.contains(&candidate.server));
            chosen.map(|candidate| Text::from(candidate.server)).reduce(|list, s| text!("{list} or {s}", list, s))
        };
        let next_winners = list(|candidate| candidate.can_win);
        let later_winners = list(|candidate| !candidate.can_win);
        match (next_winners, later_winners) {
            (Some(server), None) => text!("yes, if {server} wins", server),
            (Some(server), Some(other)) => text!("yes, if {server} wins, or later {other}", server, other),
            (None, Some(server)) => text!("yes, if {server} wins a later election", server),
            (None, None) => "no".into(),
        }
    }
}

impl Candidate {
    /// Says whether the server can win the next election, and with which votes.
    pub fn text(&self) -> Text {
        let server = self.server;
        let others = self.voters.iter().filter(|voter| **voter != server);
        let votes = Text::list(others.clone().copied());
        match (self.can_win, others.count()) {
            (true, 0) => text!("{server} can win alone.", server),
            (true, 1) => text!("{server} can win with the vote of {votes}.", server, votes),
            (true, _) => text!("{server} can win with the votes of {votes}.", server, votes),
            (false, 0) => text!("{server} cannot win: all others have newer logs.", server),
            (false, _) => text!("{server} cannot win: only {votes} would vote for it.", server, votes),
        }
    }
}
