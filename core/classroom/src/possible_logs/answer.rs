//! The whole answer for a table of logs, in sentences.
//!
//! The *winners* are the servers that can win the next election or a later one. An entry can be lost if a winner lacks
//! it. A leader is *stranded* if it runs but is no winner, because its voters are down.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_core::{Index, ServerId, Term};
use raft_sim_scenario::text::Text;

use super::contradiction::Refutation;
use super::history::{Constraint, History, SearchInput};
use super::{Candidate, Cell, Committed, Contradiction, Fate, LogTable, MOST_SERVERS, Origin, Outlook, ServerLog, end};

/// The past and the future of logs that can exist.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LogAnswer {
    /// A shortest run to the logs. A leader of this run commits each entry that is certainly committed.
    pub origin: Origin,
    /// A sentence for each election of this run.
    pub history: Vec<Text>,
    /// The future while the servers that are down stay down.
    pub outlook: Outlook,
    /// A sentence for each candidate of the outlook.
    pub candidates: Vec<Text>,
    /// The risk of each entry of the outlook.
    pub risks: Vec<EntryRisk>,
    /// The fact with which the entries that are perhaps committed are certainly so; `None` without such entries.
    pub missing_fact: Option<Text>,
}

/// The answer to "Can this entry be lost?"
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct EntryRisk {
    /// The answer with its condition.
    pub text: Text,
    /// True if no future leader has the entry, so it is never committed.
    pub is_doomed: bool,
}

impl LogTable {
    /// Returns the answer, or the reason why no run leads to the logs.
    pub fn answer(&self) -> Result<LogAnswer, Contradiction> {
        let logs = &self.logs;
        let (input, shortest) = self.search().map_err(|reason| self.with_larger_cluster(reason))?;
        let winners = logs.winners(&self.down);
        let outlook = logs.outlook_of(&input, &self.down, &winners);

        let mut history = self.committing_history(&input, &outlook).unwrap_or(shortest);
        let mut last_steps = String::new();
        if let Some((server, _)) = self.leader()
            && let Some(last) = history.elections.last_mut()
        {
            // The search gave the leader an extra entry to make it lead. The run must not append that one.
            last.end = end(&logs.servers[last.leader].log);
            last_steps += &format!("expect {server} is leader\n");
        }
        last_steps += &self.crashes();

        let after_restarts = if self.down.is_empty() { winners.clone() } else { logs.winners(&[]) };
        Ok(LogAnswer {
            origin: logs.origin(&history, &last_steps),
            history: history.elections.iter().map(|election| logs.victory(election)).collect(),
            candidates: outlook.candidates.iter().map(|candidate| self.candidate_text(candidate)).collect(),
            risks: outlook.entries.iter().map(|fate| self.risk(fate, &outlook, &winners, &after_restarts)).collect(),
            missing_fact: self.missing_fact(&outlook),
            outlook,
        })
    }

    /// Returns a remark if the logs can exist, and have no answer because another server is in a higher term than the
    /// leader. Such a table must not be called impossible.
    pub fn old_leader(&self) -> Option<Text> {
        let (_, term) = self.leader()?;
        let is_old = term < self.logs.newest_term() && self.logs.objection().is_none();
        is_old.then(|| {
            text!("An old leader beside a higher term is possible, but this check covers only the leader of the newest term.")
        })
    }

    /// Returns the shortest history that commits the last certainly committed entry; `None` without such an entry.
    fn committing_history(&self, input: &SearchInput, outlook: &Outlook) -> Option<History> {
        let certain = outlook.entries.iter().rfind(|fate| fate.committed == Committed::Yes)?;
        let commits = input.commits_of(certain.at).into_iter();
        let histories = commits.filter_map(|commit| self.logs.find_history(input, Constraint::Committed(commit)));
        histories.min_by_key(|history| history.elections.len())
    }

    /// Suggests a fact with which the last entry that is perhaps committed is certainly so.
    fn missing_fact(&self, outlook: &Outlook) -> Option<Text> {
        let is_uncertain = |fate: &&Fate| fate.committed == Committed::Maybe && fate.at.index >= self.first;
        let entry = outlook.entries.iter().rfind(is_uncertain)?.at;
        let index = entry.index;

        // It may be enough that the first server with the newest log is the leader.
        let newest = self.logs.servers.iter().rev().max_by_key(|row| end(&row.log))?;
        let with_leader = LogTable { leader: Some(newest.server), ..self.clone() };
        if self.leader.is_none()
            && let Some((server, term)) = with_leader.leader()
            && let Ok((input, _)) = with_leader.search()
            && with_leader.logs.committed(&input, entry) == Committed::Yes
        {
            return Some(text!(
                "The log of {server} is committed up to entry {index} if {server} led term {term} and no later term had a leader. If so, write \"leader\" for {server}.",
                server,
                index,
                term
            ));
        }

        Some(text!(
            "The logs do not show in which term entry {index} reached a majority. If a server knows that it is committed, write \"commit {index}\" for this server.",
            index
        ))
    }

    /// Returns the scenario that continues with these logs. Its servers start as followers.
    pub fn start(&self) -> String {
        self.logs.start() + if self.down.is_empty() { "" } else { "at 0ms\n" } + &self.crashes()
    }

    fn crashes(&self) -> String {
        self.down.iter().map(|server| format!("crash {server}\n")).collect()
    }

    /// Returns a history that ends with the table's leader, if it has one, and the input for further searches.
    pub(super) fn search(&self) -> Result<(SearchInput, History), Contradiction> {
        let history = self.logs.history().map_err(|refutation| {
            let Refutation { reason, unelected } = *refutation;
            // The reason already has one example, so only a list of two or more servers adds something.
            let refusals = unelected.and_then(|chain| self.logs.refusals(chain, 2));
            Contradiction { text: Text::sentences([reason.text].into_iter().chain(refusals)), ..reason }
        })?;
        let Some((server, term)) = self.leader() else { return Ok((SearchInput::new(&self.logs), history)) };

        let leader = self.logs.row_of(server).expect("the leader has a log");
        self.check_leader(&self.logs.servers[leader], term)?;
        let input = SearchInput::new(&self.logs).led_by(leader, term);
        if let Some(history) = self.logs.find_history(&input, Constraint::None) {
            return Ok((input, history));
        }

        let verdict = text!("No run to these logs ends with {server} as the leader of term {term}.", server, term);
        let chain = *input.chains.last().expect("the leader's term has an entry");
        let text = Text::sentences([verdict].into_iter().chain(self.logs.refusals(chain, 1)));
        Err(Contradiction { text, cells: [Cell::of_server(server); 2] })
    }

    /// Fails if the logs show without a search that a server does not lead the newest term.
    fn check_leader(&self, leader: &ServerLog, term: Term) -> Result<(), Contradiction> {
        let server = leader.server;
        let leader_end = end(&leader.log);
        let fail = |text, cell| Err(Contradiction { text, cells: [Cell::of_server(server), cell] });

        for row in &self.logs.servers {
            let other = row.server;
            let last = end(&row.log);
            let newer = last.term.max(row.term.unwrap_or_default());
            if newer > term {
                let text =
                    text!("{server} does not lead the newest term: {other} has term {newer}.", server, other, newer);
                let index = if last.term == newer { last.index } else { Index(0) };
                return fail(text, Cell { server: other, index });
            }
        }

        for row in &self.logs.servers {
            let other = row.server;
            let last = end(&row.log);
            if last.term == term && last > leader_end {
                let text = text!(
                    "{server} cannot be the leader of term {term}: it lacks entry {index} of this term, which {other} has.",
                    server,
                    term,
                    index = last.index,
                    other
                );
                return fail(text, Cell { server: other, index: last.index });
            }
        }

        let last_cell = Cell { server, index: leader_end.index };
        if term == Term(0) {
            return fail("Term 0 has no leader.".into(), last_cell);
        }
        if self.logs.no_op && leader_end.term < term {
            let text =
                text!("{server} cannot be the leader of term {term}: it lacks its own empty entry.", server, term);
            return fail(text, last_cell);
        }
        Ok(())
    }

    /// Adds a hint if more servers make the logs possible, because an exam may print only a part of its cluster.
    fn with_larger_cluster(&self, reason: Contradiction) -> Contradiction {
        let larger = self.larger_cluster().map(|count| {
            text!("A cluster of {count} servers can have these logs, if its other servers have empty logs.", count)
        });
        Contradiction { text: Text::sentences([reason.text].into_iter().chain(larger)), ..reason }
    }

    /// Returns the smallest odd number of servers with which the logs are possible, if the new servers have no entries.
    fn larger_cluster(&self) -> Option<usize> {
        let mut larger = self.clone();
        let is_new = |server: &ServerId| self.logs.servers.iter().all(|row| row.server != *server);
        for server in (1..).map(ServerId).filter(is_new).take(MOST_SERVERS - self.logs.servers.len()) {
            larger.logs.servers.push(ServerLog { server, log: Vec::new(), term: None, vote: None, commit: Index(0) });
            let count = larger.logs.servers.len();
            if count % 2 == 1 && larger.search().is_ok() {
                return Some(count);
            }
        }
        None
    }

    fn candidate_text(&self, candidate: &Candidate) -> Text {
        let server = candidate.server;
        // A running candidate is one of its own voters.
        match candidate.voters.len() {
            0 => text!("{server} is down.", server),
            1 if !candidate.can_win && !self.down.is_empty() => {
                text!("{server} cannot win: no running server would vote for it.", server)
            }
            _ => candidate.text(),
        }
    }

    /// Answers "Can this entry be lost?". `after_restarts` are the winners if the servers that are down return.
    fn risk(&self, fate: &Fate, outlook: &Outlook, winners: &[ServerId], after_restarts: &[ServerId]) -> EntryRisk {
        let has_entry = |server: &ServerId| fate.servers.contains(server);
        let stranded = self.stranded_leader(winners);

        let is_doomed = fate.lost_if_wins.is_some() && stranded.is_none() && !winners.iter().any(has_entry);
        if is_doomed {
            let text = if after_restarts.iter().any(has_entry) {
                "yes, no future leader has it, unless a server returns"
            } else {
                "yes, no future leader has it"
            };
            return EntryRisk { text: text.into(), is_doomed };
        }

        // An entry only seems safe if no winner lacks it, but it is not certainly committed: the outlook ignores
        // restarts, and that a stranded leader copies its log. The leader comes first, because it needs no restart.
        let only_seems_safe = fate.lost_if_wins.is_none() && fate.committed != Committed::Yes;
        let text = match (only_seems_safe, stranded) {
            (true, Some(server)) if !has_entry(&server) => text!("yes, the leader {server} lacks it", server),
            // The leader has the entry, but its copying can change who wins, which the outlook does not cover.
            (true, Some(_)) if !winners.is_empty() => "unknown".into(),
            // After a restart, a server without the entry can win.
            (true, _) if !after_restarts.iter().all(has_entry) => "no, unless a server returns".into(),
            // "yes, if S2 wins" if a winner lacks it. Otherwise "no": it is committed, or also survives restarts.
            _ => outlook.loss_to(&winners.iter().copied().filter(|server| !has_entry(server)).collect::<Vec<_>>()),
        };
        EntryRisk { text, is_doomed }
    }

    /// Returns the leader if it runs, but could not win an election.
    pub(super) fn stranded_leader(&self, winners: &[ServerId]) -> Option<ServerId> {
        self.leader.filter(|leader| !self.is_down(*leader) && !winners.contains(leader))
    }
}
