//! The state of one server in a trace, and its changes.

use raft_core::{Index, Log, Payload, Position, ServerId, Term};

/// The known state of one server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Server {
    /// True if it runs.
    pub up: bool,
    /// Its last known term.
    pub term: Term,
    /// Its vote in that term.
    pub vote: Option<ServerId>,
    /// The term of its leadership.
    pub leads: Option<Term>,
    /// Its log.
    pub log: Log,
    /// Its commit index.
    pub commit: Index,
    /// Its last applied index.
    pub applied: Index,
    /// The lines that set its term and its commit index; 0 if none has since its start.
    pub(crate) since: u64,
    pub(crate) commit_since: u64,
    /// True from a start or a crash until the next [`Change::Term`], which may have a lower term from its disk.
    pub(crate) anew: bool,
    /// The term of the newest entry that it received. Its own term is not lower.
    newest: Term,
}

/// A change of a server.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Change {
    /// The server is in this term.
    Term(Term),
    /// The server voted in a term.
    Votes(Term, ServerId),
    /// The server is the leader of a term.
    Leads(Term),
    /// The server stored an entry. This removes another entry at the index, and all entries after it.
    Stores(Position, Payload),
    /// The entries from this index on were removed.
    Truncates(Index),
    /// The server's commit index.
    Commits(Index),
    /// The server's last applied index.
    Applies(Index),
    /// A snapshot replaced the log up to this position.
    Snapshot(Position),
    /// The server stopped.
    Crashes,
    /// The server restarted.
    Restarts,
    /// Lines are missing. The entries up to this index are unknown.
    Misses(Index),
    /// Another cluster starts, with a server of the same name.
    Begins,
}

impl Default for Server {
    fn default() -> Server {
        Server {
            up: true,
            term: Term(0),
            vote: None,
            leads: None,
            log: Log::default(),
            commit: Index(0),
            applied: Index(0),
            since: 0,
            commit_since: 0,
            anew: true,
            newest: Term(0),
        }
    }
}

impl Server {
    /// Returns the lowest term that its next line can have. After a restart, that is whatever its disk has kept.
    pub(crate) fn min_term(&self) -> Term {
        if self.anew { Term(0) } else { self.term }
    }

    /// Returns true if it restarted and its term has not been logged since.
    pub fn is_new(&self) -> bool {
        self.anew
    }

    /// Returns true if it is the leader of its current term.
    /// An entry of a later term shows that it has stepped down without a line.
    pub fn is_leader(&self) -> bool {
        self.leads == Some(self.term) && self.newest <= self.term
    }

    /// Returns its logged term, or that of its newest entry if this is higher.
    pub(crate) fn highest_term(&self) -> Term {
        self.term.max(self.newest)
    }

    /// Returns true if a line has a fact about its log.
    pub(crate) fn has_log(&self) -> bool {
        self.log.last() != Position::default()
    }

    pub(crate) fn apply(&mut self, line: u64, change: &Change) {
        self.up = !matches!(change, Change::Crashes);
        match change {
            Change::Term(term) => {
                if *term != self.term {
                    self.vote = None;
                }
                self.term = *term;
                self.since = line;
                self.leads = None;
                self.anew = false;
            }
            Change::Votes(term, to) => {
                if *term == self.term {
                    self.vote = self.vote.or(Some(*to));
                }
            }
            Change::Leads(term) => self.leads = Some(*term),
            Change::Stores(at, payload) => self.store(*at, payload),
            Change::Truncates(from) => self.log.truncate(*from),
            Change::Commits(index) => (self.commit, self.commit_since) = (*index, line),
            Change::Applies(index) => self.applied = self.applied.max(*index),
            Change::Snapshot(last) => self.install_snapshot(line, *last),
            Change::Crashes | Change::Restarts => self.forget_volatile_state(),
            Change::Misses(last) => {
                self.log = unknown_entries_up_to(*last);
                self.commit = self.commit.max(*last);
                self.applied = self.applied.max(*last);
            }
            Change::Begins => *self = Server::default(),
        }
    }

    fn store(&mut self, at: Position, payload: &Payload) {
        if !self.has_log() && at.index.0 > 1 {
            // A trace can start in the middle of a run.
            let previous = at.index.previous();
            self.log = unknown_entries_up_to(previous);
            self.commit = previous;
            self.applied = previous;
        } else if at.index <= self.log.last_index() {
            self.log.truncate(at.index);
        }

        self.newest = self.newest.max(at.term);
        self.log.append(raft_core::Entry { term: at.term, payload: payload.clone() });
    }

    fn install_snapshot(&mut self, line: u64, last: Position) {
        // After an older snapshot, the server commits and applies the later indexes again.
        if last.index < self.log.base().index {
            self.commit = last.index;
            self.applied = last.index;
        }

        if self.log.holds(last) {
            self.log.compact(last);
        } else {
            self.log = Log::after(last);
        }

        if self.commit < last.index {
            (self.commit, self.commit_since) = (last.index, line);
        }
        self.applied = self.applied.max(last.index);
    }

    fn forget_volatile_state(&mut self) {
        self.commit = self.log.base().index;
        self.applied = self.commit;
        self.leads = None;
        self.anew = true;
        self.since = 0;
        self.commit_since = 0;
    }
}

/// Returns a log that continues after `index`. Term 0 stands for the unknown term at this index.
fn unknown_entries_up_to(index: Index) -> Log {
    Log::after(Position { term: Term(0), index })
}
