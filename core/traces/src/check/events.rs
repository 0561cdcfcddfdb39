//! Replays one event on its server, and reports what contradicts earlier lines.
//!
//! The replay goes on after a contradiction. It also notes *gaps* (lines of the server must be missing) and
//! *regressions* (the server is in an earlier state again), because they make other findings unclear.
//!
//! The *basis* of a line says how reliable it is. The *checker* is that of the simulator, with line numbers as its
//! times. The caller copies its violations after each event.

use raft_core::{Index, Log, Payload, Position, ServerId, Term, Time};

use super::{AppliedEntry, ChosenServer, ClusterCheck, Doubt, Regression, StoredEntry};
use crate::finding::Clash;
use crate::{Basis, Change, Event, Replay, Server, Step};

/// The highest index at which a log can start.
const MAX_FIRST_INDEX: u64 = u32::MAX as u64;

/// A server at a line of the log.
pub(super) struct ServerAtLine<'a> {
    pub check: &'a mut ClusterCheck,
    pub replay: &'a mut Option<Replay>,
    pub line: u64,
    pub id: ServerId,
    pub basis: Basis,
}

impl ServerAtLine<'_> {
    pub(super) fn check_event(&mut self, event: &Event) {
        match event {
            Event::Term(term) => self.enter_term(*term),
            Event::Vote(term, candidate) => self.vote(*term, *candidate),
            Event::Leads(term) => self.lead(*term),
            Event::Append(position, payload) => self.append(*position, payload.as_ref()),
            Event::Truncate(from) => self.truncate(*from),
            Event::Commit(index) => self.commit(*index),
            Event::Apply(index, term) => self.apply(*index, *term),
            Event::Snapshot(last) => self.snapshot(*last),
            Event::OlderSnapshot(last) => self.return_to_snapshot(*last),
            Event::Crash => self.restart(Change::Crashes),
            Event::Restart => self.restart(Change::Restarts),
            Event::Comeback => {
                self.check.comebacks.insert(self.id, self.line);
                self.restart(Change::Restarts);
            }
            Event::EntriesHidden => self.check.ignore_entries(),
            Event::Follows => self.follow(),
            Event::Mentions(_) | Event::Campaigns(_) | Event::OneCluster => {}
            Event::Announced | Event::NoLeader | Event::Led { .. } => {}
        }
    }

    fn server(&mut self) -> &mut Server {
        self.check.servers.entry(self.id).or_default()
    }

    /// Changes the server and records the change.
    fn change(&mut self, change: Change) {
        if let Some(replay) = self.replay {
            replay.write(Step { line: self.line, server: self.id, change: change.clone() }, &self.check.servers);
        }
        let line = self.line;
        self.server().apply(line, &change);
    }

    fn report(&mut self, earlier: Option<u64>, clash: Clash, doubt: Option<Doubt>) {
        self.check.report(self.line, earlier, clash, doubt);
    }

    /// Reports a contradiction that a missing line of the server explains.
    fn report_gap(&mut self, clash: Clash) {
        self.check.gaps.entry(self.id).or_insert(self.line);
        self.report(None, clash, Some(Doubt::Gap(self.id)));
    }

    /// Notes that the server is in an earlier term again. Debug output and messages can be late, so only a stated
    /// change is a finding.
    fn report_earlier_term(&mut self, earlier: u64, clash: Clash) {
        if !self.basis.is_in_order() {
            return;
        }
        self.check.regressions.entry(self.id).or_insert((self.line, Regression::Term));
        if self.basis == Basis::Stated {
            self.report(Some(earlier), clash, Some(Doubt::Order(self.id)));
        }
    }

    /// Returns the reason why this line does not prove an event in `term`.
    fn doubt(&self, term: Term) -> Option<Doubt> {
        let line = self.line;
        let later_term = self.check.mentions.get(&self.id).filter(|(highest, _)| *highest > term);
        let old_term = later_term.map(|&(_, later_term_line)| Doubt::OldTerm { line, later_term_line });
        match self.basis {
            Basis::Stated | Basis::Unsynced | Basis::Sent => None,
            Basis::Printed => old_term,
            Basis::Unnamed => old_term.or(Some(Doubt::Unnamed(line))),
            Basis::Guessed => Some(Doubt::Guessed(line)),
            Basis::Implied => Some(Doubt::Implied(line)),
        }
    }

    fn restart(&mut self, change: Change) {
        self.check.restarts.insert(self.id, self.line);
        self.change(change);
    }

    fn enter_term(&mut self, term: Term) {
        let before = self.server().min_term();
        if term > before {
            self.change(Change::Term(term));
        } else if term < before {
            let term_line = self.server().since;
            self.report_earlier_term(term_line, Clash::TermBack { server: self.id, before, now: term });
        }
    }

    fn vote(&mut self, term: Term, candidate: ServerId) {
        let voter = self.id;
        let current_term = self.server().min_term();
        if term < current_term {
            let term_line = self.server().since;
            self.report_earlier_term(term_line, Clash::OldVote { voter, term, now: current_term });
        } else {
            self.enter_term(term);
        }
        self.check_candidate(candidate, term);

        let vote = ChosenServer { id: candidate, line: self.line, writer: self.check.writer, doubt: self.doubt(term) };
        match self.check.votes.get(&(voter, term)) {
            Some(&first) if first.id != candidate => {
                self.report_second_vote(term, first, vote);
                self.change(Change::Votes(term, candidate));
            }
            Some(_) => {}
            None => {
                self.check.votes.insert((voter, term), vote);
                if term >= current_term {
                    self.change(Change::Votes(term, candidate));
                }
            }
        }
    }

    /// Notes a regression of the server that gets this vote, if it cannot be a candidate in the term.
    fn check_candidate(&mut self, candidate: ServerId, term: Term) {
        let Some(regression) = self.impossible_candidacy(candidate, term) else { return };

        // If the log states every vote, two voters must contradict the candidate, because one could be at fault itself.
        let first_voter = *self.check.contradicting_voters.entry((candidate, term)).or_insert(self.id);
        let is_one_voter_enough = self.basis != Basis::Stated && candidate != self.id;
        if first_voter != self.id || is_one_voter_enough {
            self.check.regressions.entry(candidate).or_insert((self.line, regression));
        }
    }

    /// Returns a regression if the candidate has voted for another server in the term, unless this line may be late, or
    /// the candidate has restarted since.
    fn impossible_candidacy(&self, candidate: ServerId, term: Term) -> Option<Regression> {
        let vote = self.check.votes.get(&(candidate, term))?;
        let is_impossible =
            vote.id != candidate && self.basis.is_in_order() && !self.check.has_come_back(candidate, vote.line);
        is_impossible.then_some(Regression::Candidacy { vote_line: vote.line, voted_for: vote.id, term })
    }

    fn report_second_vote(&mut self, term: Term, first: ChosenServer, second: ChosenServer) {
        let voter = self.id;
        let has_two_writers = first.writer != second.writer && self.basis.is_own_output();
        let two_writers =
            has_two_writers.then_some(Doubt::Writers { id: voter, first: first.line, second: second.line });

        let has_restarted = self.check.restarts.get(&voter).is_some_and(|restart| *restart > first.line);
        let lost_vote = (has_restarted && self.basis == Basis::Unsynced).then_some(Doubt::NotOnDisk(voter));

        let doubt = Doubt::worse(first.doubt, Doubt::worse(second.doubt, two_writers)).or(lost_vote);
        self.report(Some(first.line), Clash::Votes { voter, term, first: first.id, second: second.id }, doubt);
    }

    /// Ends a leadership by entering the same term again.
    fn follow(&mut self) {
        if self.server().leads.is_some() {
            let term = self.server().term;
            self.change(Change::Term(term));
        }
    }

    fn lead(&mut self, term: Option<Term>) {
        let Self { line, id, .. } = *self;
        let term = term.unwrap_or(self.server().term);
        // No line has named a term of this server.
        if term == Term(0) {
            return;
        }
        self.enter_term(term);

        // Many lines can name the same leader, and only the first one is its election.
        if self.server().leads == Some(term) {
            return;
        }
        if self.check.leaders.get(&term).is_some_and(|known| known.id == id) {
            if term == self.server().term {
                self.change(Change::Leads(term));
            }
            return;
        }

        if let Some(regression) = self.impossible_candidacy(id, term) {
            self.check.regressions.entry(id).or_insert((line, regression));
        }
        if term >= self.server().term {
            self.change(Change::Leads(term));
        }

        let log = if self.check.ignores_entries { Log::default() } else { self.server().log.clone() };
        let doubt = self.doubt(term);
        self.check.last_leader_doubt = doubt;
        self.check.checker.elected(Time(line), term, id, &log);
        self.check.leaders.entry(term).or_insert(ChosenServer { id, line, writer: self.check.writer, doubt });
    }

    fn append(&mut self, at: Position, payload: Option<&Payload>) {
        let last_index = self.server().log.last_index();
        let is_invalid = at.index == Index(0);

        if !self.server().has_log() && self.can_start_midway_at(at.index) {
            // The earlier entries count as committed. The checker ignores this if it already has a start.
            self.check.checker.begin_after(at.index.previous());
            self.check.starts_midway = true;
        } else if at.index > last_index.next() || is_invalid {
            self.report_gap(Clash::Skips { server: self.id, before: last_index, index: at.index });
            if is_invalid || !self.try_skip_to(at.index) {
                return;
            }
            self.change(Change::Misses(at.index.previous()));
        } else if at.index <= self.server().log.base().index {
            // The entry is in the snapshot, or from before the start of the log.
            return;
        } else if self.server().log.term(at.index) == Some(at.term) {
            // The server already has the entry.
            self.compare_payload(at, payload);
            return;
        } else if at.index <= last_index {
            // The entry replaces one of another term.
            self.truncate(at.index);
        }

        self.store(at, payload);
    }

    /// Returns true if the first entry of a server can have this index above 1. A log can start in the middle of a run,
    /// and later for some servers.
    fn can_start_midway_at(&self, index: Index) -> bool {
        if self.check.has_no_entries() {
            return (2..=MAX_FIRST_INDEX).contains(&index.0);
        }
        self.check.starts_midway && (2..=self.check.checker.stored_up_to().0 + 1).contains(&index.0)
    }

    /// Adds an entry at the end of the server's log, and checks Log Matching.
    fn store(&mut self, at: Position, logged_payload: Option<&Payload>) {
        let Self { line, id, .. } = *self;
        let payload = self.compare_payload(at, logged_payload);
        self.change(Change::Stores(at, payload.clone()));

        // If a log starts midway without a snapshot, the term before its first entry is unknown.
        let previous_term = self.server().log.term(at.index.previous()).unwrap_or_default();
        let knows_previous = previous_term != Term(0) || at.index == Index(1);

        // The payloads are already compared, so the checker gets only the terms.
        let entry = StoredEntry { by: id, line, payload: logged_payload.cloned() };
        let first = self.check.stored.entry(at).or_insert(entry);
        let is_same_entry = first.by == id || first.payload.as_ref().is_none_or(|first| are_equal(first, &payload));
        if is_same_entry && knows_previous {
            self.check.checker.stored(Time(line), id, at, previous_term, &Payload::Noop);
        }
    }

    /// Reports a payload that differs from the first one at its position. Returns the payload to store, which is that
    /// first one unless this line has another.
    fn compare_payload(&mut self, at: Position, payload: Option<&Payload>) -> Payload {
        let Some(stored) = self.check.stored.get_mut(&at) else {
            return payload.cloned().unwrap_or(Payload::Noop);
        };

        match (&stored.payload, payload) {
            (Some(first), Some(second)) if !are_equal(first, second) => {
                let StoredEntry { by, line, .. } = *stored;
                self.check.unequal_values += 1;
                self.report(Some(line), Clash::OtherEntry { at, first: by, second: self.id }, None);
                second.clone()
            }
            (Some(first), second) => {
                self.check.equal_values += u64::from(second.is_some() && stored.by != self.id);
                first.clone()
            }
            (None, Some(second)) => {
                stored.payload = Some(second.clone());
                second.clone()
            }
            (None, None) => Payload::Noop,
        }
    }

    fn truncate(&mut self, from: Index) {
        let server = self.server();
        let from = from.max(server.log.base().index.next());
        if from > server.log.last_index() {
            return;
        }

        let is_leader = server.is_leader();
        let Server { term, since: term_line, .. } = *server;
        self.change(Change::Truncates(from));
        if is_leader {
            let leader = self.id;
            self.report(Some(term_line), Clash::Rewrites { leader, term, from }, Some(Doubt::SteppedDown(leader)));
        }
    }

    /// Returns true if the lines show the entries of this server. Some programs log only commits.
    fn knows_entries(&mut self) -> bool {
        !self.check.stored.is_empty() && self.server().has_log()
    }

    fn commit(&mut self, index: Index) {
        let id = self.id;
        let Server { commit: before, commit_since: commit_line, .. } = *self.server();
        if index < before {
            let clash = Clash::CommitBack { server: id, before, now: index };
            return self.report(Some(commit_line), clash, Some(Doubt::Order(id)));
        }
        if !self.knows_entries() {
            return;
        }

        let last = self.server().log.last_index();
        if index > last {
            self.report_gap(Clash::Beyond { server: id, commits: true, index, last });
        } else if index > before {
            self.change(Change::Commits(index));
            self.check_committed_entries(before, index);
        }
    }

    /// Passes the newly committed entries to the checker, which compares them with those of other servers.
    fn check_committed_entries(&mut self, old_commit: Index, new_commit: Index) {
        let term = self.server().highest_term();
        if self.server().is_leader() {
            self.check.leader_commits.push((term, new_commit));
        }

        let log = self.server().log.clone();
        let checker = &mut self.check.checker;
        let first = old_commit.max(log.base().index).next();
        for index in (first.0..=new_commit.0).map(Index) {
            // The checker gets entries without gaps, from the first commit in the log on.
            if checker.committed() == Index(0) {
                checker.begin_after(index.previous());
            }
            if let Some(entry) = log.entry(index)
                && index <= checker.committed().next()
            {
                checker.applied(Time(self.line), self.id, term, index, entry);
                self.check.committed.entry(index).or_insert((self.id, self.line));
            }
        }
    }

    /// Applies an entry. Applied entries are committed, and applied in the order of the log.
    fn apply(&mut self, index: Index, term: Option<Term>) {
        let id = self.id;
        let knows_entries = self.knows_entries();
        let last = self.server().log.last_index();
        if knows_entries && index > last {
            return self.report_gap(Clash::Beyond { server: id, commits: false, index, last });
        }

        let before = self.server().applied;
        // The first applied entry can have any index.
        if before > Index(0) && index > before.next() {
            self.report(None, Clash::Skips { server: id, before, index }, Some(Doubt::Gap(id)));
        }
        if index > before {
            self.change(Change::Applies(index));
        }

        if let Some(term) = term {
            self.compare_applied(index, term);
        }
        if knows_entries && index > self.server().commit {
            self.commit(index);
        }
    }

    /// Compares the term of an applied entry with the first one applied at its index, and with the server's own log.
    fn compare_applied(&mut self, index: Index, term: Term) {
        let Self { line, id, .. } = *self;
        let first = *self.check.applied.entry(index).or_insert(AppliedEntry { by: id, line, term });
        if first.term != term {
            self.report_proven(first, Position { term, index });
        } else if self.server().log.term(index).is_some_and(|stored| stored != term) {
            // The line on which the server replaced the entry is missing.
            self.check.gaps.entry(id).or_insert(line);
        }
    }

    /// Charges the budget for the entries up to `index` that no server has stored. Returns false if it is too small.
    fn try_skip_to(&mut self, index: Index) -> bool {
        let skipped = index.0.saturating_sub(self.check.checker.stored_up_to().0);
        let Some(remaining) = self.check.skip_budget.checked_sub(skipped) else { return false };
        self.check.skip_budget = remaining;
        true
    }

    fn return_to_snapshot(&mut self, last: Position) {
        if last.index < self.server().log.base().index {
            self.change(Change::Snapshot(last));
        }
    }

    /// Compares the last entry of a snapshot, which is committed, with the other committed entries at its index.
    fn compare_snapshot(&mut self, last: Position) {
        let Self { line, id, .. } = *self;
        let Position { index, term } = last;
        let first = *self.check.snapshots.entry(index).or_insert(AppliedEntry { by: id, line, term });
        if first.term != term {
            return self.report_proven(first, last);
        }

        let committed = self.check.checker.committed_term(index).zip(self.check.committed.get(&index).copied());
        if let Some((before, (first, first_line))) = committed
            && before != term
        {
            self.report(Some(first_line), Clash::OtherCommit { index, server: id, term, first, before }, None);
        }
    }

    /// Reports an entry that contradicts the first one at its index. Both lines have the term, so they prove it.
    fn report_proven(&mut self, first: AppliedEntry, Position { index, term }: Position) {
        let clash = Clash::OtherCommit { index, server: self.id, term, first: first.by, before: first.term };
        self.report(Some(first.line), clash, None);
        if let Some(finding) = self.check.pending.last_mut() {
            finding.is_proven = true;
        }
    }

    fn snapshot(&mut self, last: Position) {
        self.compare_snapshot(last);
        if last.index <= self.server().log.base().index {
            return;
        }

        let starts_log = self.check.has_no_entries();
        let is_in_limits = if starts_log { last.index.0 <= MAX_FIRST_INDEX } else { self.try_skip_to(last.index) };
        if !is_in_limits {
            return;
        }

        self.change(Change::Snapshot(last));
        if starts_log {
            self.check.checker.begin_after(last.index);
            self.check.starts_midway = true;
        }
    }
}

/// Compares two payloads without their white space, because a wrapped line can have lost a space.
fn are_equal(first: &Payload, second: &Payload) -> bool {
    match (first, second) {
        (Payload::Command(first), Payload::Command(second)) if first != second => {
            let is_visible = |byte: &&u8| !byte.is_ascii_whitespace();
            first.bytes().iter().filter(is_visible).eq(second.bytes().iter().filter(is_visible))
        }
        _ => first == second,
    }
}
