//! The run to some logs as a scenario.
//!
//! The network has only the links that a step needs: a candidate reaches its voters, and a leader reaches the servers
//! that get entries. A server that needs a part of the log gets one entry at a time, until its link is cut.

use alloc::string::{String, ToString};
use alloc::vec::Vec;
use alloc::{format, vec};

use raft_core::compact;
use raft_core::{Index, Position, Term};
use raft_sim_scenario::text::Text;

use super::{Commitments, Election, LearnedCommit, Logs, Origin, ServerSet};

/// The settings with which nothing happens without a step, and each message takes the same time.
pub(super) const CALM: &str =
    "set election-timeout 60s..61s\nset heartbeat 30s\nset latency 10ms\nset client-timeout 10ms\n";

/// The text of a scenario, and what it has done so far.
struct ScenarioWriter<'a> {
    logs: &'a Logs,
    text: String,
    /// The current term of each server.
    terms: Vec<Term>,
    /// The servers that consider themselves leaders.
    leaders: ServerSet,
    writes: u32,
    /// The last `partition` line.
    links: String,
    /// The servers to which the first messages of a new leader travel.
    reached: Vec<usize>,
    /// No step is written yet.
    is_first: bool,
}

impl Logs {
    /// Returns the scenario that continues with these logs.
    pub fn start(&self) -> String {
        self.start_as("The cluster continues with these logs")
    }

    pub(super) fn start_as(&self, title: &str) -> String {
        let mut text = self.header(title);
        // No server may win a term that already had a leader.
        let newest = self.newest_term();
        for row in self.servers.iter() {
            let term = row.term.unwrap_or(newest);
            text += &format!("start {} term {term}", row.server);
            if let Some(vote) = row.vote {
                text += &format!(" vote {vote}");
            }
            if !row.log.is_empty() {
                text += &format!(" log {}", words(&row.log));
            }
            if row.commit > Index(0) {
                text += &format!(" commit {}", row.commit);
            }
            text.push('\n');
        }
        text
    }

    fn header(&self, title: &str) -> String {
        let rows = self.servers.iter().map(|row| format!("{}: {}", row.server, shown(&row.log)));
        let names: Vec<String> = self.servers.iter().map(|row| row.server.to_string()).collect();
        let no_op = if self.no_op { "" } else { "set no-op off\n" };
        let about = rows.collect::<Vec<_>>().join(" | ");
        format!("raft 1\ntitle {title}\nabout {about}\nservers {}\n{no_op}", names.join(" "))
    }

    /// Returns the run with these elections. `last_steps` are lines of the scenario for the moment with the logs.
    pub(super) fn origin(&self, facts: &Commitments, elections: &[Election], last_steps: &str) -> Origin {
        let text = self.header("How these logs arise") + CALM + "set batch 1\n\n";
        let terms = vec![Term(0); self.servers.len()];
        let (links, reached) = (String::new(), Vec::new());
        let mut script =
            ScenarioWriter { logs: self, text, terms, leaders: 0, writes: 0, links, reached, is_first: true };
        for election in elections {
            script.lose_until(election.term, Some(election));
            script.separate();
            script.elect(election);
            script.replicate(election, facts);
        }
        script.lose_until(Term(u64::MAX), None);
        script.end(last_steps);
        let leaders = elections.iter().map(|election| (election.term, self.servers[election.leader].server)).collect();
        Origin { leaders, scenario: script.text }
    }

    /// Returns the known vote of a server in a term, as a place in the list of servers.
    fn vote_in(&self, server: usize, term: Term) -> Option<usize> {
        let row = &self.servers[server];
        let vote = row.vote.filter(|_| row.term == Some(term))?;
        self.servers.iter().position(|row| row.server == vote)
    }

    /// Returns the other servers that vote for a leader: those with a known vote, and as many more as it needs.
    pub(super) fn voters(&self, election: &Election) -> Vec<usize> {
        let Election { term, leader, voters, .. } = *election;
        let others = (0..self.servers.len()).filter(|server| *server != leader && voters & 1 << server != 0);
        let (mut voters, others): (Vec<usize>, Vec<usize>) =
            others.partition(|server| self.vote_in(*server, term) == Some(leader));
        voters.extend(others.into_iter().take((self.servers.len() / 2).saturating_sub(voters.len())));
        voters
    }

    /// Says who wins an election, and with which votes.
    pub(super) fn victory(&self, election: &Election) -> Text {
        let (server, term, voters) = (self.servers[election.leader].server, election.term, self.voters(election));
        let votes = Text::list(voters.iter().map(|voter| self.servers[*voter].server));
        match voters.len() {
            0 => text!("{server} wins term {term}.", server, term),
            1 => text!("{server} wins term {term} with the vote of {votes}.", server, term, votes),
            _ => text!("{server} wins term {term} with the votes of {votes}.", server, term, votes),
        }
    }
}

fn words(log: &[Term]) -> String {
    log.iter().map(Term::to_string).collect::<Vec<_>>().join(" ")
}

pub(super) fn shown(log: &[Term]) -> String {
    if log.is_empty() { "none".into() } else { words(log) }
}

impl ScenarioWriter<'_> {
    fn line(&mut self, line: &str) {
        self.text += line;
        self.text.push('\n');
    }

    fn name(&self, server: usize) -> String {
        self.logs.servers[server].server.to_string()
    }

    fn names(&self, servers: impl IntoIterator<Item = usize>) -> Vec<String> {
        servers.into_iter().map(|server| self.name(server)).collect()
    }

    /// Returns the first entries of a log, as a condition needs them.
    fn log(&self, last: Position) -> String {
        let row = self.logs.servers.iter().find(|row| super::has(&row.log, last));
        shown(row.map_or(&[], |row| &row.log[..last.index.0 as usize]))
    }

    /// Links a server and some others, and isolates the rest.
    fn link(&mut self, first: usize, others: &[usize]) {
        let group = [&[first], others].concat();
        let mut groups = vec![self.names(group.iter().copied()).join(" ")];
        groups.extend(self.names((0..self.terms.len()).filter(|server| !group.contains(server))));
        let links = format!("partition {}", groups.join(" | "));
        if self.terms.len() > 1 && links != self.links {
            self.line(&links);
            self.links = links;
        }
    }

    /// Starts a step. Before, all servers are isolated until the messages in flight are lost.
    fn separate(&mut self) {
        if core::mem::take(&mut self.is_first) {
            return self.line("at 0ms");
        }
        self.link(0, &[]);
        self.line("after 10ms");
    }

    /// Lets each candidate with a known vote lose its election, in all terms up to this one.
    fn lose_until(&mut self, last: Term, winner: Option<&Election>) {
        let mut terms: Vec<Term> =
            self.logs.servers.iter().filter(|row| row.vote.is_some()).filter_map(|row| row.term).collect();
        compact::sort(&mut terms);
        terms.dedup();
        for term in terms.into_iter().filter(|term| *term <= last) {
            let wins = |candidate| winner.is_some_and(|winner| winner.term == term && winner.leader == candidate);
            for candidate in 0..self.terms.len() {
                let votes_for =
                    |voter: &usize| self.logs.vote_in(*voter, term) == Some(candidate) && self.terms[*voter] < term;
                let voters: Vec<usize> = (0..self.terms.len()).filter(votes_for).collect();
                if !voters.is_empty() && !wins(candidate) {
                    self.lose(candidate, term, &voters);
                }
            }
        }
    }

    /// The votes for this candidate do not arrive.
    fn lose(&mut self, candidate: usize, term: Term, voters: &[usize]) {
        self.separate();
        let others: Vec<usize> = voters.iter().copied().filter(|voter| *voter != candidate).collect();
        self.link(candidate, &others);
        let name = self.name(candidate);
        for voter in self.names(others.iter().copied()) {
            self.line(&format!("cut {voter}->{name}"));
            self.links.clear();
        }
        self.line(&format!("note {name} starts an election for term {term}, and does not win."));
        self.campaign(candidate, term);
        for voter in others {
            self.joins(voter, term);
            self.line(&format!("when {} vote = {name} and {} term = {term}", self.name(voter), self.name(voter)));
        }
    }

    /// Starts elections on a server until it reaches a term.
    fn campaign(&mut self, server: usize, term: Term) {
        let name = self.name(server);
        if self.leaders & 1 << server != 0 {
            // A leader starts no election.
            self.line(&format!("crash {name}\nrestart {name}"));
            self.leaders &= !(1 << server);
        }
        for _ in self.terms[server].0..term.0 {
            self.line(&format!("timeout {name}"));
        }
        self.terms[server] = term;
    }

    fn joins(&mut self, server: usize, term: Term) {
        self.terms[server] = term;
        self.leaders &= !(1 << server);
    }

    fn elect(&mut self, election: &Election) {
        let Election { term, leader, .. } = *election;
        let (name, voters) = (self.name(leader), self.logs.voters(election));
        self.link(leader, &voters);
        self.line(&format!("note {}", self.logs.victory(election)));
        self.campaign(leader, term);
        for voter in &voters {
            self.joins(*voter, term);
        }
        self.reached = voters;
        self.line(&format!("when {name} is leader"));
        self.leaders |= 1 << leader;
    }

    fn replicate(&mut self, election: &Election, facts: &Commitments) {
        let Election { term, leader, start, end, ref copies, .. } = *election;
        for (server, _) in copies {
            self.joins(*server, term);
        }
        let name = self.name(leader);
        let no_op = u64::from(self.logs.no_op);
        let mut length = start.index.0 + no_op;
        let mut commits: Vec<Position> = facts.committed.iter().copied().filter(|entry| entry.term == term).collect();
        compact::sort(&mut commits);
        for commit in commits {
            let has_it = copies.iter().filter(|(_, last)| last.index >= commit.index);
            let group: Vec<usize> = has_it.map(|(server, _)| *server).collect();
            self.send(leader, &group, commit.index.0 - length);
            length = commit.index.0;
            self.line(&format!("when {name} commit >= {}", commit.index));
            let is_due = |learned: &&LearnedCommit| learned.term == term && group.contains(&learned.server);
            for LearnedCommit { server, entry, .. } in facts.learns.iter().filter(is_due) {
                self.line(&format!("heartbeat {name}\nwhen {} commit >= {}", self.name(*server), entry.index));
            }
        }
        // An empty entry that is replaced later is not in `end`.
        let is_whole = |last: Position| last == end && length <= end.index.0;
        let whole: Vec<usize> = copies.iter().filter(|(_, last)| is_whole(*last)).map(|(server, _)| *server).collect();
        if !whole.is_empty() || length < end.index.0 {
            self.send(leader, &whole, end.index.0.saturating_sub(length));
            let log = self.log(end);
            let group = [&[leader], whole.as_slice()].concat();
            let conditions = self.names(group).into_iter().map(|name| format!("{name} log = {log}"));
            self.line(&format!("when {}", conditions.collect::<Vec<_>>().join(" and ")));
        }
        for (server, last) in copies.iter().filter(|(server, _)| !whole.contains(server)) {
            self.send(leader, &[*server], 0);
            self.line(&format!("when {} log = {}", self.name(*server), self.log(*last)));
        }
    }

    /// Links a leader to some servers, and gives it new entries.
    fn send(&mut self, leader: usize, to: &[usize], writes: u64) {
        self.link(leader, to);
        let name = self.name(leader);
        let reached = core::mem::take(&mut self.reached);
        if !to.iter().all(|server| reached.contains(server)) {
            self.line(&format!("heartbeat {name}"));
        }
        for _ in 0..writes {
            self.writes += 1;
            self.line(&format!("write x={} to {name}", self.writes));
        }
    }

    /// Isolates all servers, so that nothing changes any more, and checks the logs.
    fn end(&mut self, last_steps: &str) {
        self.separate();
        for server in 0..self.terms.len() {
            if let Some(term) = self.logs.servers[server].term
                && term > self.terms[server]
            {
                self.campaign(server, term);
            }
        }
        for row in &self.logs.servers {
            self.text += &format!("expect {} log = {}\n", row.server, shown(&row.log));
            if let Some(term) = row.term {
                self.text += &format!("expect {} term = {term}\n", row.server);
            }
            if let Some(vote) = row.vote {
                self.text += &format!("expect {} vote = {vote}\n", row.server);
            }
        }
        self.text += last_steps;
        self.line("stop These are the logs.");
    }
}
