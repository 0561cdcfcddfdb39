//! The start of a story as its author draws it: servers, logs, terms and roles.
//!
//! The logs are a table with a row for each server and a column for each log index. The table can begin at an index
//! above 1. The *hidden* columns before it still have entries, because each log starts at index 1.

use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::{Index, Position, ServerId, Term};
use raft_sim_engine::world::kv_store::Operation;
use raft_sim_scenario::labels::Labels;
use raft_sim_scenario::text::Text;

use crate::possible_logs::start_lines::{WrittenLog, different_commands};
use crate::possible_logs::{
    Contradiction, LogAnswer, LogTable, Logs, MOST_ENTRIES, MOST_SERVERS, MOST_TERMS, PastedQuestion, ServerLog,
};

/// The highest index at which drawn logs can begin.
pub const MAX_FIRST_INDEX: u64 = 1_000;

/// A drawn start. It can be one that no run has, because the author may be in the middle of typing.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Setup {
    /// The servers in ascending order. At most one of them leads.
    pub rows: Vec<SetupRow>,
    /// Their names, and the first column.
    pub labels: Labels,
    /// True if a new leader appends an empty entry (§8).
    pub has_no_op: bool,
}

/// A server at the start. A value that the author has not typed follows from the rest.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct SetupRow {
    /// The server.
    pub id: ServerId,
    /// Its role.
    pub role: SetupRole,
    /// Its typed term.
    pub term: Option<Term>,
    /// Its vote in this term.
    pub vote: Option<ServerId>,
    /// Its entries from index 1, each with its write if it has one.
    pub log: Vec<(Term, Option<Operation>)>,
    /// Its typed commit index.
    pub commit: Option<Index>,
}

/// The role of a server at the start.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SetupRole {
    /// A follower.
    Follower,
    /// The leader.
    Leader,
    /// A server that has crashed.
    Down,
}

impl SetupRow {
    fn new(id: ServerId) -> SetupRow {
        SetupRow { id, role: SetupRole::Follower, term: None, vote: None, log: Vec::new(), commit: None }
    }

    /// Returns the term of its last entry.
    pub(super) fn last_term(&self) -> Term {
        self.log.last().map_or(Term(0), |(term, _)| *term)
    }

    /// The index must be at least 1.
    pub(super) fn has_entry(&self, entry: Position) -> bool {
        self.log.get(entry.index.0 as usize - 1).is_some_and(|(term, _)| *term == entry.term)
    }

    /// Returns the length of the prefix in which both logs have the same terms.
    pub(super) fn common_entries(&self, other: &SetupRow) -> usize {
        self.log.iter().zip(&other.log).take_while(|((own, _), (theirs, _))| own == theirs).count()
    }
}

impl Setup {
    /// Returns the start that a pasted table describes.
    pub fn of_table(table: &LogTable) -> Setup {
        let mut labels = Labels::default();
        labels.set_first_index(table.first().0);

        let mut rows = Vec::new();
        for ServerLog { server, log, term, vote, commit } in &table.logs.servers {
            labels.set_name(*server, &table.name(*server)).expect("a table has short, different names");
            let role = match table.leader() {
                _ if table.is_down(*server) => SetupRole::Down,
                Some((leader, _)) if leader == *server => SetupRole::Leader,
                _ => SetupRole::Follower,
            };
            let log = log.iter().map(|term| (*term, None)).collect();
            let commit = (commit.0 > 0).then_some(*commit);
            rows.push(SetupRow { id: *server, role, term: *term, vote: *vote, log, commit });
        }
        Setup { rows, labels, has_no_op: table.logs.no_op }
    }

    /// Gives the entries the writes that a pasted table prints, such as `x=1` or `x←1`. Returns the other commands,
    /// which no entry can hold.
    pub fn add_writes_of(&mut self, question: &PastedQuestion) -> Vec<String> {
        let mut others = Vec::new();
        for (entry, command) in &question.commands {
            let assignment = ["←", "<-", ":="].iter().fold(command.clone(), |text, sign| text.replace(sign, "="));
            let holder = self.rows.iter().position(|row| row.has_entry(*entry));
            match (holder, read_write(&assignment)) {
                (Some(row_index), Ok(write)) => self.set_write(row_index, entry.index.0 as usize, write),
                _ if others.contains(command) => {}
                _ => others.push(command.clone()),
            }
        }
        others
    }

    /// Returns the leader.
    pub fn leader(&self) -> Option<&SetupRow> {
        self.rows.iter().find(|row| row.role == SetupRole::Leader)
    }

    /// Returns the term of a server: the typed one, or else the newest one that has had a leader.
    pub fn term_of(&self, row: &SetupRow) -> Term {
        let of_entries = self.rows.iter().flat_map(|row| &row.log).map(|(term, _)| *term).max().unwrap_or_default();
        let leader_term = self.table().leader().map_or(Term(0), |(_, term)| term);
        row.term.unwrap_or(of_entries.max(leader_term))
    }

    /// Types the term of a server, and clears its vote. A follower's new term leaves the leader in its own.
    pub fn set_term(&mut self, row_index: usize, term: Option<Term>) {
        let before = self.table().leader();
        self.rows[row_index].term = term;
        self.rows[row_index].vote = None;

        // An untyped term of the leader follows from the other terms, so it is pinned if it would change.
        if term.is_some()
            && self.table().leader() != before
            && let Some(leader) = self.rows.iter_mut().find(|row| row.role == SetupRole::Leader)
        {
            leader.term = leader.term.or(before.map(|(_, leader_term)| leader_term));
        }
    }

    /// Returns a consequence of the leader's term that the author may not expect.
    pub fn advice(&self) -> Option<Text> {
        let leader = self.leader()?;
        let term = self.term_of(leader);
        if leader.last_term() == term {
            self.advice_on_log_repair(leader, term)
        } else {
            self.advice_on_untyped_terms(leader.id, term)
        }
    }

    /// Warns that a term that was typed for one server has spread to the servers without a typed term.
    fn advice_on_untyped_terms(&self, leader: ServerId, term: Term) -> Option<Text> {
        let untyped: Vec<ServerId> = self.rows.iter().filter(|row| row.term.is_none()).map(|row| row.id).collect();
        let is_term_typed = self.rows.iter().any(|row| row.term == Some(term));
        if untyped.is_empty() || !is_term_typed {
            return None;
        }

        Some(text!(
            "The election of {leader} also puts {servers} in term {term}. A term that you type stays.",
            leader,
            servers = Text::list(&untyped),
            term
        ))
    }

    /// Warns that a follower that lacks only entries of the leader's own term will reject no AppendEntries.
    fn advice_on_log_repair(&self, leader: &SetupRow, term: Term) -> Option<Text> {
        // nextIndex starts after the entries with which the leader was elected.
        let entries_at_election = leader.log.partition_point(|(entry_term, _)| *entry_term < term);
        let accepts = |row: &&SetupRow| {
            self.term_of(row) <= term && (entries_at_election..leader.log.len()).contains(&row.common_entries(leader))
        };
        let follower = self.rows.iter().find(accepts)?.id;

        Some(text!(
            "{follower} will accept its missing entries at once. To show a rejection and log repair, give {leader} term {next}.",
            follower,
            leader = leader.id,
            next = Term(term.0 + 1)
        ))
    }

    /// Adds a server with an empty log.
    pub fn add_server(&mut self) -> Result<(), Text> {
        if self.rows.len() >= MOST_SERVERS {
            return Err(text!("a drawn start has at most {count} servers", count = MOST_SERVERS));
        }

        let id = (1..).map(ServerId).find(|id| self.rows.iter().all(|row| row.id != *id)).expect("a name is free");
        self.rows.insert(self.rows.partition_point(|row| row.id < id), SetupRow::new(id));
        Ok(())
    }

    /// Removes a server, unless it is the last one.
    pub fn remove_server(&mut self, row_index: usize) -> Result<(), Text> {
        if self.rows.len() == 1 {
            return Err(text!("a cluster needs a server"));
        }

        let id = self.rows.remove(row_index).id;
        for row in &mut self.rows {
            row.vote.take_if(|vote| *vote == id);
        }
        self.labels.set_name(id, "")
    }

    /// Gives a server a role. A new leader replaces the old one.
    pub fn set_role(&mut self, row_index: usize, role: SetupRole) {
        if role == SetupRole::Leader {
            for row in self.rows.iter_mut().filter(|row| row.role == SetupRole::Leader) {
                row.role = SetupRole::Follower;
            }
        }
        self.rows[row_index].role = role;
    }

    /// Sets the term of an entry. Missing entries before it are copied from another log, or else get term 1.
    pub fn set_entry(&mut self, row_index: usize, index: usize, term: u64) -> Result<(), Text> {
        if index >= self.labels.first_index() as usize + MOST_ENTRIES {
            return Err(text!("a drawn log has at most {count} entries", count = MOST_ENTRIES));
        }
        if !(1..=MOST_TERMS).contains(&term) {
            return Err(text!("the term of an entry is a number from 1 to {most}", most = MOST_TERMS));
        }

        // Fill the gap from the first log that is long enough, so that the logs agree in the hidden columns.
        let model = self.rows.iter().map(|row| &row.log).find(|log| log.len() >= index).cloned().unwrap_or_default();
        let log = &mut self.rows[row_index].log;
        let old_length = log.len();
        while log.len() + 1 < index {
            log.push(model.get(log.len()).cloned().unwrap_or((Term(1), None)));
        }

        if log.len() < index {
            log.push((Term(term), None));
        }
        log[index - 1].0 = Term(term);

        for new_index in (old_length + 1).min(index)..=index {
            self.take_write_of_equal_entry(row_index, new_index);
        }
        Ok(())
    }

    /// Gives an entry the write that it has in another log: one index and one term are one entry (§5.3).
    fn take_write_of_equal_entry(&mut self, row_index: usize, index: usize) {
        let own = &self.rows[row_index];
        let entry = Position { term: own.log[index - 1].0, index: Index(index as u64) };
        if let Some(other) = self.rows.iter().find(|row| row.id != own.id && row.has_entry(entry)) {
            self.rows[row_index].log[index - 1] = other.log[index - 1].clone();
        }
    }

    /// Renumbers the logs, so that their first column has this index. The entries before it have term 1.
    pub fn renumber(&mut self, first: u64) {
        let before = self.labels.first_index();
        for row in &mut self.rows {
            // A lower first index removes hidden entries, and a higher one adds some.
            let removed = (before.saturating_sub(first) as usize).min(row.log.len());
            row.log.splice(..removed, (before..first).map(|_| (Term(1), None)));
            row.commit = row.commit.map(|commit| Index((commit.0 + first).saturating_sub(before)));
        }
        self.labels.set_first_index(first);
    }

    /// Returns false if the logs are too long for the question whether Raft can reach them.
    pub fn can_be_checked(&self) -> bool {
        self.rows.iter().all(|row| row.log.len() <= MOST_ENTRIES)
    }

    /// Returns the same logs without the facts for which a start can be refused.
    pub(super) fn only_logs(&self) -> Setup {
        let row = |row: &SetupRow| SetupRow { log: row.log.clone(), ..SetupRow::new(row.id) };
        Setup { rows: self.rows.iter().map(row).collect(), ..self.clone() }
    }

    /// Deletes an entry and all after it.
    pub fn delete_from(&mut self, row_index: usize, index: usize) {
        let row = &mut self.rows[row_index];
        row.log.truncate(index - 1);
        row.commit = row.commit.map(|commit| commit.min(Index(row.log.len() as u64)));
    }

    /// Gives an entry its write in all logs that have it: one index and one term are one entry (§5.3).
    pub fn set_write(&mut self, row_index: usize, index: usize, write: Option<Operation>) {
        let term = self.rows[row_index].log[index - 1].0;
        for row in &mut self.rows {
            if let Some((entry_term, entry_write)) = row.log.get_mut(index - 1)
                && *entry_term == term
            {
                entry_write.clone_from(&write);
            }
        }
    }

    /// Returns the past and the future of these logs, or the reason why Raft cannot reach them.
    pub fn answer(&self) -> Result<LogAnswer, Contradiction> {
        // The table has only terms. No edit gives equal entries different writes, but a stored story can have them.
        let logs: Vec<WrittenLog<'_>> = self.rows.iter().map(|row| (row.id, &row.log[..])).collect();
        let answer = self.table().answer()?;
        different_commands(&logs).map_or(Ok(answer), Err)
    }

    /// Returns the question whether Raft can reach these logs.
    pub fn table(&self) -> LogTable {
        let log = |row: &SetupRow| ServerLog {
            server: row.id,
            log: row.log.iter().map(|(term, _)| *term).collect(),
            term: row.term,
            vote: row.vote.filter(|_| row.term.is_some()),
            commit: row.commit.unwrap_or_default(),
        };

        let logs = Logs { servers: self.rows.iter().map(log).collect(), no_op: self.has_no_op, confirmed: Vec::new() };
        let down = self.rows.iter().filter(|row| row.role == SetupRole::Down).map(|row| row.id).collect();
        LogTable::drawn(logs, &self.labels, self.leader().map(|row| row.id), down)
    }
}

/// Reads a write such as `x=1` with the parser of the language; `None` for an empty text.
pub fn read_write(typed: &str) -> Result<Option<Operation>, Text> {
    if typed.trim().is_empty() {
        return Ok(None);
    }

    let parsed = raft_sim_scenario::parse(&["raft 1\nstart S1 log 1:", typed.trim()].concat()).ok();
    let log = parsed.and_then(|mut parsed| parsed.scenario.starts.pop()).map(|start| start.log).unwrap_or_default();
    match &log[..] {
        [(_, Some(write))] if write.to_string() == typed.replace(' ', "") => Ok(Some(write.clone())),
        _ => Err(text!("“{typed}” is not a write such as x=1", typed = typed.to_string())),
    }
}
