//! The run to some logs as a scenario.
//!
//! The network has only the links that a step needs: a candidate reaches its voters, and a leader reaches the servers
//! that get entries. A server that needs a part of the log gets one entry at a time, until its link is cut.
//!
//! A server is an index into `Logs::servers`, and a log is identified by the position of its last entry.

use alloc::string::{String, ToString};
use alloc::vec::Vec;
use alloc::{format, vec};

use raft_core::compact;
use raft_core::{Index, Position, Term};
use raft_sim_scenario::text::Text;

use super::backwards::{Election, LearnedCommit, ServerSet};
use super::history::{Commitments, History};
use super::{Logs, Origin};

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
    /// The number of writes so far, which gives each one its own value.
    writes: u32,
    /// The `partition` line that is in effect; empty if none describes the network.
    links: String,
    /// The servers to which a new leader's first messages travel. `elect` sets it, and the next `send` clears it.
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

    /// Writes the run of a history. `last_steps` are lines of the scenario for the moment with the logs.
    pub(super) fn origin(&self, history: &History, last_steps: &str) -> Origin {
        let History { commitments, elections } = history;
        let mut script = ScenarioWriter {
            logs: self,
            text: self.header("How these logs arise") + CALM + "set batch 1\n\n",
            terms: vec![Term(0); self.servers.len()],
            leaders: 0,
            writes: 0,
            links: String::new(),
            reached: Vec::new(),
            is_first: true,
        };

        for election in elections {
            script.lose_elections_before(Some(election));
            script.start_step();
            script.elect(election);
            script.replicate(election, commitments);
        }
        script.lose_elections_before(None);
        script.end(last_steps);

        let leaders = elections.iter().map(|election| (election.term, self.servers[election.leader].server)).collect();
        Origin { leaders, scenario: script.text }
    }

    /// Returns the known vote of a server in a term.
    fn vote_in(&self, server: usize, term: Term) -> Option<usize> {
        let row = &self.servers[server];
        if row.term == Some(term) { self.row_of(row.vote?) } else { None }
    }

    /// Returns the other servers that vote for a leader: those with a known vote, and as many more as it needs.
    pub(super) fn voters(&self, election: &Election) -> Vec<usize> {
        let Election { term, leader, voters, .. } = *election;
        let possible = (0..self.servers.len()).filter(|server| *server != leader && voters & 1 << server != 0);
        let (mut voters, optional): (Vec<usize>, Vec<usize>) =
            possible.partition(|server| self.vote_in(*server, term) == Some(leader));
        let missing = (self.servers.len() / 2).saturating_sub(voters.len());
        voters.extend(optional.into_iter().take(missing));
        voters
    }

    /// Says who wins an election, and with which votes.
    pub(super) fn victory(&self, election: &Election) -> Text {
        let server = self.servers[election.leader].server;
        let term = election.term;
        let voters = self.voters(election);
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

/// Returns a log as a condition of a scenario writes it.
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

    /// Returns the text of the log that ends with this entry.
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

    /// Isolates all servers until the messages of the previous step are lost.
    fn start_step(&mut self) {
        if core::mem::take(&mut self.is_first) {
            return self.line("at 0ms");
        }
        // Linking one server to nobody isolates all servers. The wait equals the latency in `CALM`.
        self.link(0, &[]);
        self.line("after 10ms");
    }

    /// Lets each candidate with a known vote lose its election, except for the winner of `next`. This covers the terms
    /// up to and including that of `next`, or all remaining terms for `None`.
    fn lose_elections_before(&mut self, next: Option<&Election>) {
        let mut terms: Vec<Term> =
            self.logs.servers.iter().filter(|row| row.vote.is_some()).filter_map(|row| row.term).collect();
        compact::sort(&mut terms);
        terms.dedup();

        for term in terms.into_iter().filter(|term| next.is_none_or(|next| *term <= next.term)) {
            for candidate in 0..self.terms.len() {
                let wins = next.is_some_and(|next| next.term == term && next.leader == candidate);
                let voters = self.pending_voters(candidate, term);
                if !wins && !voters.is_empty() {
                    self.lose(candidate, term, &voters);
                }
            }
        }
    }

    /// Returns the servers that are known to vote for a candidate, and have not reached its term yet.
    fn pending_voters(&self, candidate: usize, term: Term) -> Vec<usize> {
        let is_pending =
            |voter: &usize| self.logs.vote_in(*voter, term) == Some(candidate) && self.terms[*voter] < term;
        (0..self.terms.len()).filter(is_pending).collect()
    }

    /// Writes an election in which the voters grant their votes, but their replies do not arrive.
    fn lose(&mut self, candidate: usize, term: Term, voters: &[usize]) {
        self.start_step();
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
            self.follow(voter, term);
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

    /// Records that a server becomes a follower in a term.
    fn follow(&mut self, server: usize, term: Term) {
        self.terms[server] = term;
        self.leaders &= !(1 << server);
    }

    fn elect(&mut self, election: &Election) {
        let Election { term, leader, .. } = *election;
        let name = self.name(leader);
        let voters = self.logs.voters(election);
        self.link(leader, &voters);
        self.line(&format!("note {}", self.logs.victory(election)));
        self.campaign(leader, term);

        for voter in &voters {
            self.follow(*voter, term);
        }
        self.reached = voters;
        self.line(&format!("when {name} is leader"));
        self.leaders |= 1 << leader;
    }

    /// Lets a new leader append, commit and copy the entries of its term.
    fn replicate(&mut self, election: &Election, commitments: &Commitments) {
        for (server, _) in &election.copies {
            self.follow(*server, election.term);
        }

        let mut commits: Vec<Position> =
            commitments.committed.iter().copied().filter(|entry| entry.term == election.term).collect();
        compact::sort(&mut commits);

        let mut log_length = election.start.index.0 + u64::from(self.logs.no_op);
        for Position { index, .. } in commits {
            self.commit(election, index, index.0 - log_length, &commitments.learns);
            log_length = index.0;
        }
        self.complete_logs(election, log_length);
    }

    /// Lets the leader append `writes` entries, commit up to an index, and tell the servers that must learn of it.
    fn commit(&mut self, election: &Election, index: Index, writes: u64, learns: &[LearnedCommit]) {
        let name = self.name(election.leader);
        let copies = election.copies.iter().filter(|(_, last)| last.index >= index);
        let receivers: Vec<usize> = copies.map(|(server, _)| *server).collect();
        self.send(election.leader, &receivers, writes);
        self.line(&format!("when {name} commit >= {index}"));

        for LearnedCommit { server, entry, term } in learns {
            if *term == election.term && receivers.contains(server) {
                self.line(&format!("heartbeat {name}\nwhen {} commit >= {}", self.name(*server), entry.index));
            }
        }
    }

    /// Lets a leader with `log_length` entries append the remaining ones, and give each server its part of the log.
    fn complete_logs(&mut self, election: &Election, log_length: u64) {
        let Election { leader, end, ref copies, .. } = *election;

        // The servers that need the whole log get it together. Nobody does if the leader has an empty entry after
        // `end`, which is replaced later.
        let is_whole = |last: Position| last == end && log_length <= end.index.0;
        let whole: Vec<usize> = copies.iter().filter(|(_, last)| is_whole(*last)).map(|(server, _)| *server).collect();
        let writes = end.index.0.saturating_sub(log_length);
        if !whole.is_empty() || writes > 0 {
            self.send(leader, &whole, writes);
            let log = self.log(end);
            let group = [&[leader], whole.as_slice()].concat();
            let conditions = self.names(group).into_iter().map(|name| format!("{name} log = {log}"));
            self.line(&format!("when {}", conditions.collect::<Vec<_>>().join(" and ")));
        }

        // Each other server is linked to the leader alone, until it has its part.
        for (server, last) in copies.iter().filter(|(server, _)| !whole.contains(server)) {
            self.send(leader, &[*server], 0);
            self.line(&format!("when {} log = {}", self.name(*server), self.log(*last)));
        }
    }

    /// Links a leader to some servers, and gives it new entries.
    fn send(&mut self, leader: usize, to: &[usize], writes: u64) {
        self.link(leader, to);
        let name = self.name(leader);

        // Only the voters of a new leader already have a message on its way to them.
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
        self.start_step();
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
