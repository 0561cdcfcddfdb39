//! The whole answer for a table of logs, in sentences.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_core::{Index, ServerId, Term};
use raft_sim_scenario::text::Text;

use super::{
    Candidate, Cell, Commitments, Committed, Contradiction, Election, Fate, LogTable, MOST_SERVERS, Origin, Outlook,
    SearchInput, ServerLog, end,
};

/// The past and the future of logs that can exist.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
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
#[non_exhaustive]
pub struct EntryRisk {
    /// The answer with its condition.
    pub text: Text,
    /// True if no future leader has the entry, so it is never committed.
    pub is_doomed: bool,
}

impl LogTable {
    /// Returns the answer, or the reason why no run leads to the logs.
    pub fn answer(&self) -> Result<LogAnswer, Contradiction> {
        let (view, facts, elections) = self.search().map_err(|reason| self.explained(reason))?;
        let logs = &self.logs;
        let winners = logs.winners(&self.down);
        let outlook = logs.outlook_of(&view, &self.down, &winners);
        let certain = outlook.entries.iter().rfind(|fate| fate.committed == Committed::Yes);
        let commits = certain.map(|fate| view.commits_of(fate.at)).unwrap_or_default();
        let committing = commits.into_iter().filter_map(|entry| logs.find(&view, Some(entry), None));
        let (facts, mut elections) = committing.min_by_key(|(_, run)| run.len()).unwrap_or((facts, elections));
        let mut last_steps = String::new();
        if let Some((server, _)) = self.leader()
            && let Some(last) = elections.last_mut()
        {
            last.end = end(&logs.servers[last.leader].log);
            last_steps += &format!("expect {server} is leader\n");
        }
        last_steps += &self.crashes();
        let after_restarts = if self.down.is_empty() { winners.clone() } else { logs.winners(&[]) };
        Ok(LogAnswer {
            origin: logs.origin(&facts, &elections, &last_steps),
            history: elections.iter().map(|election| logs.victory(election)).collect(),
            candidates: outlook.candidates.iter().map(|candidate| self.chance(candidate)).collect(),
            risks: outlook.entries.iter().map(|fate| self.risk(fate, &outlook, &winners, &after_restarts)).collect(),
            missing_fact: self.missing_fact(&outlook),
            outlook,
        })
    }

    /// Names the last leader if a search confirms that this fact is enough, and else a commit index.
    fn missing_fact(&self, outlook: &Outlook) -> Option<Text> {
        let open = outlook.entries.iter().rfind(|it| it.committed == Committed::Maybe && it.at.index >= self.first)?.at;
        let newest = self.logs.servers.iter().rev().max_by_key(|row| end(&row.log))?;
        let (led, index) = (LogTable { leader: Some(newest.server), ..self.clone() }, open.index);
        let decides = || led.search().is_ok_and(|(view, ..)| led.logs.committed(&view, open) == Committed::Yes);
        Some(match led.leader().filter(|_| self.leader.is_none() && decides()) {
            Some((server, term)) => text!(
                "The log of {server} is committed up to entry {index} if {server} led term {term} and no later term had a leader. If so, write \"leader\" for {server}.",
                server,
                index,
                term
            ),
            None => text!(
                "The logs do not show in which term entry {index} reached a majority. If a server knows that it is committed, write \"commit {index}\" for this server.",
                index
            ),
        })
    }

    /// Returns the scenario that continues with these logs. Its servers start as followers.
    pub fn start(&self) -> String {
        self.logs.start() + if self.down.is_empty() { "" } else { "at 0ms\n" } + &self.crashes()
    }

    fn crashes(&self) -> String {
        self.down.iter().map(|server| format!("crash {server}\n")).collect()
    }

    pub(super) fn search(&self) -> Result<(SearchInput, Commitments, Vec<Election>), Contradiction> {
        let (facts, elections) = self.logs.elections_or_unelected().map_err(|error| {
            let (reason, unelected) = *error;
            let refusals = unelected.and_then(|chain| self.logs.refusals(chain, 2));
            Contradiction { text: Text::sentences([reason.text].into_iter().chain(refusals)), ..reason }
        })?;
        let Some((server, term)) = self.leader() else { return Ok((SearchInput::new(&self.logs), facts, elections)) };
        let place = self.logs.servers.iter().position(|row| row.server == server).expect("the leader has a log");
        self.check_leader(&self.logs.servers[place], term)?;
        let view = SearchInput::new(&self.logs).led_by(place, term);
        if let Some((facts, elections)) = self.logs.find(&view, None, None) {
            return Ok((view, facts, elections));
        }
        let verdict = text!("No run to these logs ends with {server} as the leader of term {term}.", server, term);
        let chain = *view.chains.last().expect("the leader's term has an entry");
        let text = Text::sentences([verdict].into_iter().chain(self.logs.refusals(chain, 1)));
        Err(Contradiction { text, cells: [Cell { server, index: Index(0) }; 2] })
    }

    /// Fails if the logs show without a search that a server does not lead the newest term.
    fn check_leader(&self, leader: &ServerLog, term: Term) -> Result<(), Contradiction> {
        let (server, own) = (leader.server, end(&leader.log));
        let fail = |text, other, index| {
            Err(Contradiction { text, cells: [Cell { server, index: Index(0) }, Cell { server: other, index }] })
        };
        for row in &self.logs.servers {
            let (other, last) = (row.server, end(&row.log));
            let newer = last.term.max(row.term.unwrap_or_default());
            if newer > term {
                let text =
                    text!("{server} does not lead the newest term: {other} has term {newer}.", server, other, newer);
                return fail(text, other, if last.term == newer { last.index } else { Index(0) });
            }
            if last.term == term && last > own {
                let text = text!(
                    "{server} cannot be the leader of term {term}: it lacks entry {index} of this term, which {other} has.",
                    server,
                    term,
                    index = last.index,
                    other
                );
                return fail(text, other, last.index);
            }
        }
        if term == Term(0) || self.logs.no_op && own.term < term {
            let text = match term {
                Term(0) => "Term 0 has no leader.".into(),
                _ => text!("{server} cannot be the leader of term {term}: it lacks its own empty entry.", server, term),
            };
            return fail(text, server, own.index);
        }
        Ok(())
    }

    /// Adds the larger cluster that an exam can mean.
    fn explained(&self, reason: Contradiction) -> Contradiction {
        let larger = self.larger_cluster().map(|count| {
            text!("A cluster of {count} servers can have these logs, if its other servers have empty logs.", count)
        });
        Contradiction { text: Text::sentences([reason.text].into_iter().chain(larger)), ..reason }
    }

    /// Returns the smallest odd number of servers with which the logs are possible, if the new servers have no entries.
    fn larger_cluster(&self) -> Option<usize> {
        let mut larger = self.clone();
        let is_new = |server: &ServerId| self.logs.servers.iter().all(|row| row.server != *server);
        (1..).map(ServerId).filter(is_new).take(MOST_SERVERS - self.logs.servers.len()).find_map(|server| {
            larger.logs.servers.push(ServerLog { server, log: Vec::new(), term: None, vote: None, commit: Index(0) });
            Some(larger.logs.servers.len()).filter(|count| count % 2 == 1 && larger.search().is_ok())
        })
    }

    fn chance(&self, candidate: &Candidate) -> Text {
        let server = candidate.server;
        match candidate.voters.len() {
            0 => text!("{server} is down.", server),
            1 if !candidate.can_win && !self.down.is_empty() => {
                text!("{server} cannot win: no running server would vote for it.", server)
            }
            _ => candidate.text(),
        }
    }

    /// `after_restarts` are the winners if the servers that are down return.
    fn risk(&self, fate: &Fate, outlook: &Outlook, winners: &[ServerId], after_restarts: &[ServerId]) -> EntryRisk {
        let has_it = |server: &ServerId| fate.servers.contains(server);
        // A leader whose voters are down wins no election, but it still copies its log. The outlook leaves this out.
        let stranded = self.leader.filter(|leader| !self.is_down(*leader) && !winners.contains(leader));
        let is_doomed = fate.lost_if_wins.is_some() && stranded.is_none() && !winners.iter().any(has_it);
        let is_open = fate.lost_if_wins.is_none() && fate.committed != Committed::Yes;
        let text = match stranded.filter(|_| is_open) {
            _ if is_doomed && after_restarts.iter().any(has_it) => {
                "yes, no future leader has it, unless a server returns".into()
            }
            _ if is_doomed => "yes, no future leader has it".into(),
            Some(server) if !has_it(&server) => text!("yes, the leader {server} lacks it", server),
            Some(_) if !winners.is_empty() => "unknown".into(),
            _ if is_open && !after_restarts.iter().all(has_it) => "no, unless a server returns".into(),
            _ => outlook.loss_to(&winners.iter().copied().filter(|server| !has_it(server)).collect::<Vec<_>>()),
        };
        EntryRisk { text, is_doomed }
    }
}
