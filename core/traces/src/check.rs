//! The check of the facts about one cluster: Raft's safety properties, and the rules for a single server.
//!
//! A log of a correct program must have no certain finding. Lines can be missing everywhere, and debug output of
//! several threads can be out of order. Each finding therefore has a certainty: two lines prove it, it is valid if the
//! log is complete, or there is another explanation.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::{Index, Log, Payload, Position, ServerId, Term, Time};
use raft_sim_engine::checks::safety::{Checker, Conflict};
use raft_sim_scenario::text::Text;

use super::finding::Clash;
use super::{
    Basis, Certainty, Change, Event, Fact, Finding, MOST_AHEAD, MOST_FIRST, Replay, Server, ServerNames, Step,
};

/// The maximum number of findings. The first one matters most.
pub(crate) const MOST_FINDINGS: usize = 50;

/// A finding without its final certainty. Later lines can make it doubtful.
struct PendingFinding {
    line: u64,
    earlier: Option<u64>,
    what: Clash,
    /// The reason for doubt, if there is one already.
    doubt: Option<Doubt>,
    /// True if the two lines prove it.
    proven: bool,
    /// The program that wrote the line.
    origin: usize,
}

/// The reason why a finding may not be a violation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Doubt {
    /// A fact follows from this line only if the program follows the paper.
    Implied(u64),
    /// The line has a number without a name, which may be the term.
    Guessed(u64),
    /// The server restarted between the two lines, and logs events before they are on disk.
    NotOnDisk(ServerId),
    /// The order is unclear: the server may have restarted or been replaced, or a line may be out of order.
    Order(ServerId),
    /// A line is missing.
    Gap(ServerId),
    /// The leader may have stepped down without a line.
    SteppedDown(ServerId),
    /// An earlier line of the server has a later term. The values are the line and the term.
    OldTerm(u64, u64),
    /// The line does not name its server.
    Unnamed(u64),
    /// Two programs write as this server, on these lines.
    Writers(ServerId, u64, u64),
}

impl Doubt {
    /// Returns the more serious one of two doubts. A line without a name can still be certain.
    fn worse(first: Option<Doubt>, second: Option<Doubt>) -> Option<Doubt> {
        let serious = |doubt: &Doubt| !matches!(doubt, Doubt::Unnamed(_));
        first.filter(serious).or(second.filter(serious)).or(first).or(second)
    }

    /// Says why a finding with this doubt is not certain.
    fn text(self, context: &LogContext) -> Text {
        let (name, shown) = (|id| Text::verbatim(context.names.name(id)), context.line);
        match self {
            Doubt::Implied(line) => text!("line {line} only suggests this, and does not state it", line = shown(line)),
            Doubt::Guessed(line) => text!(
                "line {line} has a number without a name, which may be the term or not. Print it as \"term 5\" or \"T5\"",
                line = shown(line)
            ),
            Doubt::NotOnDisk(id) => text!(
                "{who} restarted between these lines, and it may have lost data that was not on its disk",
                who = name(id)
            ),
            Doubt::Order(id) => {
                text!("a line of {who} may be missing or out of order, or a new cluster may begin here", who = name(id))
            }
            Doubt::Gap(id) => text!("a line of {who} seems to be missing", who = name(id)),
            Doubt::SteppedDown(id) => {
                text!("{who} may have stepped down before, without a line that says so", who = name(id))
            }
            Doubt::Unnamed(line) => text!(
                "line {line} does not name its server, so several servers may write such lines",
                line = shown(line)
            ),
            Doubt::Writers(id, first, second) => text!(
                "two programs write as {who}, on lines {first} and {second}, so these may be two clusters",
                who = name(id),
                first = shown(first),
                second = shown(second)
            ),
            Doubt::OldTerm(line, later) => text!(
                "line {line} has an earlier term than line {later}, so its term may not be the present one",
                line = shown(line),
                later = shown(later)
            ),
        }
    }
}

/// The earlier state to which a server returns.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum EarlierState {
    /// An earlier term.
    Term,
    /// A candidacy after a vote for another server in the same term, with the line of this vote.
    Stands { voted: u64, to: ServerId, term: Term },
}

/// A line that says that a server is the leader, or gets a vote.
struct ChosenServer {
    id: ServerId,
    line: u64,
    origin: usize,
    doubt: Option<Doubt>,
}

struct StoredEntry {
    by: ServerId,
    line: u64,
    payload: Option<Payload>,
}

/// The facts about one cluster so far.
#[derive(Default)]
pub(crate) struct ClusterCheck {
    pub(crate) servers: BTreeMap<ServerId, Server>,
    /// The votes, with their lines.
    votes: BTreeMap<(ServerId, Term), ChosenServer>,
    checker: Checker,
    leaders: BTreeMap<Term, ChosenServer>,
    /// The reason why the last line with a leader proves nothing.
    second: Option<Doubt>,
    /// The first entry at each position, and the line of its commit.
    stored: BTreeMap<Position, StoredEntry>,
    committed: BTreeMap<Index, (ServerId, u64)>,
    /// The applied entries that servers logged themselves.
    applied: BTreeMap<Index, (Term, ServerId, u64)>,
    /// For each term, the commit index that its leader logged.
    led_commits: Vec<(Term, Index)>,
    /// The numbers of entries with equal values and with different values on several servers.
    alike: u64,
    unlike: u64,
    /// True if logs can start in the middle.
    midway: bool,
    /// The remaining number of entries that can be skipped without a line. Each of them needs memory.
    ahead: u64,
    /// True if the log does not contain all changes of the servers' logs.
    blind: bool,
    /// The number of violations that were copied from the checker.
    seen: usize,
    found: Vec<PendingFinding>,
    /// The program that wrote the current line.
    origin: usize,
    /// The servers of lines that do not name them.
    unnamed: BTreeSet<ServerId>,
    /// The first program that writes as each server, with its line, and the first line of another one.
    writers: BTreeMap<ServerId, (usize, u64)>,
    others: BTreeMap<ServerId, u64>,
    /// The lines on which a server returns to an earlier state without a restart in the log.
    back: BTreeMap<ServerId, (u64, EarlierState)>,
    /// For each candidate and term, the first server that voted for it although the candidate voted for another server.
    stands: BTreeMap<(ServerId, Term), ServerId>,
    /// The lines before which lines of the server are missing.
    gaps: BTreeMap<ServerId, u64>,
    /// The lines of the last restarts.
    restarts: BTreeMap<ServerId, u64>,
    /// The last line of each server.
    last: BTreeMap<ServerId, u64>,
    /// For each server, the highest term in its lines, and the line.
    mentions: BTreeMap<ServerId, (Term, u64)>,
}

/// The facts about the whole log that the final certainty needs.
pub(crate) struct LogContext<'a> {
    pub names: &'a ServerNames,
    /// The statement that several tests run at the same time, from a line on.
    pub parallel: Option<Text>,
    /// The first line that could not be read, with its name.
    pub unread: Option<(u64, Text)>,
    /// The function that names a line.
    pub line: &'a dyn Fn(u64) -> Text,
    /// True if these facts have no Raft group, and others have one.
    pub no_group: bool,
    /// The lines at which another cluster may start.
    pub possible: Vec<u64>,
    /// The lines on which another run can begin.
    pub headings: &'a [u64],
    /// The words in brackets before the server, on the lines about a leader.
    pub labels: &'a BTreeMap<u64, String>,
    /// True if several programs wrote the log.
    pub several: bool,
    /// The function that returns true if two servers belong to one cluster. It also gets the programs that wrote the
    /// two lines.
    pub are_peers: &'a dyn Fn((ServerId, usize), (ServerId, usize)) -> bool,
}

impl ClusterCheck {
    /// Starts the check of a cluster after another one.
    pub(crate) fn after(before: Option<&ClusterCheck>) -> ClusterCheck {
        ClusterCheck { ahead: before.map_or(MOST_AHEAD, |before| before.ahead), ..ClusterCheck::default() }
    }

    /// Returns true if no line contains a fact about a log.
    fn has_no_entries(&self) -> bool {
        self.stored.is_empty() && self.checker.stored_up_to() == Index(0)
    }

    /// Stops the check of logs, because not all their changes follow. Votes, terms and leaders are still checked.
    fn look_away(&mut self) {
        if core::mem::replace(&mut self.blind, true) {
            return;
        }
        (self.checker, self.seen) = (Checker::default(), 0);
        for (term, leader) in &self.leaders {
            self.checker.elected(Time(leader.line), *term, leader.id, &Log::default());
        }
    }

    /// Adds a fact.
    pub(crate) fn take(&mut self, fact: &Fact, replay: &mut Option<Replay>) {
        let Fact { line, server: id, ref event, basis, origin, .. } = *fact;
        let of_log = matches!(
            event,
            Event::Append(..) | Event::Truncate(_) | Event::Commit(_) | Event::Apply(..) | Event::Snapshot(_)
        );
        if self.blind && of_log || matches!(event, Event::Campaigns(_) | Event::NoLeader) {
            return;
        }
        if let Event::Mentions(term) = event {
            let latest = self.mentions.entry(id).or_default();
            *latest = (*latest).max((*term, line));
            return;
        }
        if basis.is_in_order() && basis != Basis::Said && self.writers.entry(id).or_insert((origin, line)).0 != origin {
            self.others.entry(id).or_insert(line);
        }
        if basis == Basis::Unnamed {
            self.unnamed.insert(id);
        }
        self.last.insert(id, line);
        self.origin = origin;
        let stopped = self.servers.get(&id).is_some_and(|server| !server.up);
        if stopped && !matches!(event, Event::Restart | Event::Crash) {
            self.gaps.entry(id).or_insert(line);
        }
        let mut at = ServerAtLine { check: self, replay, line, id, basis };
        match event {
            Event::Term(term) => at.term(*term),
            Event::Vote(term, to) => at.vote(*term, *to),
            Event::Leads(term) => at.leads(*term),
            Event::Append(position, payload) => at.append(*position, payload.as_ref()),
            Event::Truncate(from) => at.truncate(*from),
            Event::Commit(index) => at.commit(*index),
            Event::Apply(index, term) => at.apply(*index, *term),
            Event::Snapshot(last) => at.snapshot(*last),
            Event::Crash => at.restart(Change::Crashes),
            Event::Restart => at.restart(Change::Restarts),
            Event::LookAway => self.look_away(),
            Event::Follows => at.follows(),
            Event::Mentions(_) | Event::Campaigns(_) | Event::NoLeader => {}
        }
        self.copy_violations(line);
    }

    /// Returns the reason why a line about a server and a term proves nothing.
    fn doubt(&self, line: u64, id: ServerId, term: Term, basis: Basis) -> Option<Doubt> {
        let is_printed = matches!(basis, Basis::Printed | Basis::Unnamed);
        let old = self.mentions.get(&id).filter(|(latest, _)| *latest > term && is_printed);
        let old = old.map(|(_, later)| Doubt::OldTerm(line, *later));
        match basis {
            Basis::Said | Basis::Printed | Basis::Early | Basis::Sent => old,
            Basis::Unnamed => old.or(Some(Doubt::Unnamed(line))),
            Basis::Guessed => Some(Doubt::Guessed(line)),
            Basis::Implied => Some(Doubt::Implied(line)),
        }
    }

    /// Copies the violations that the simulator's checker found.
    fn copy_violations(&mut self, line: u64) {
        let new: Vec<Conflict> =
            self.checker.violations().iter().skip(self.seen).map(|found| found.clash.clone()).collect();
        self.seen += new.len();
        for conflict in new {
            let (earlier, what) = match conflict {
                Conflict::TwoLeaders { term, first, second } => {
                    (self.leaders.get(&term).map(|leader| leader.line), Clash::Leaders { term, first, second })
                }
                Conflict::LogsDisagree { at, server } => {
                    let (first, line) = self.stored.get(&at).map_or((server, 0), |stored| (stored.by, stored.line));
                    (Some(line), Clash::OtherBefore { at, server, first })
                }
                Conflict::LeaderLacks { leader, term, entry, committed_in } => {
                    let (by, line) = self.committed.get(&entry.index).copied().unwrap_or((leader, 0));
                    (Some(line), Clash::Lacks { leader, term, entry, committed_in, by })
                }
                Conflict::AppliedDifferently { index, server, first: before, second: term } if before != term => {
                    let (first, line) = self.committed.get(&index).copied().unwrap_or((server, 0));
                    (Some(line), Clash::OtherCommit { index, server, term, first, before })
                }
                // An entry with two values is found when it is stored.
                _ => continue,
            };
            let doubt = match what {
                Clash::Leaders { term, .. } => {
                    Doubt::worse(self.second, self.leaders.get(&term).and_then(|leader| leader.doubt))
                }
                Clash::Lacks { leader, entry, committed_in, .. } => {
                    // A follower can be in a later term than its lines show.
                    let told = |(term, index): &(Term, Index)| *term <= committed_in && *index >= entry.index;
                    self.second.or((!self.led_commits.iter().any(told)).then_some(Doubt::Order(leader)))
                }
                _ => None,
            };
            self.find(line, earlier, what, doubt);
        }
    }

    fn find(&mut self, line: u64, earlier: Option<u64>, what: Clash, doubt: Option<Doubt>) {
        // An uncertain finding is reported once for each server.
        let again = |found: &PendingFinding| {
            found.what.rule() == what.rule() && found.what.servers()[0] == what.servers()[0] && found.doubt.is_some()
        };
        if self.found.len() <= MOST_FINDINGS && !(doubt.is_some() && self.found.iter().any(again)) {
            let earlier = earlier.filter(|earlier| *earlier > 0);
            self.found.push(PendingFinding { line, earlier, what, doubt, proven: false, origin: self.origin });
        }
    }

    /// Returns the highest term, the number of terms with a leader, and the highest commit index.
    pub(crate) fn extent(&self) -> (Term, usize, Index) {
        let term = self.servers.values().map(|server| server.term).max().unwrap_or_default();
        // A crashed server has forgotten its commit index, and its entries are still committed.
        let commit = self.servers.values().map(|server| server.commit).fold(self.checker.committed(), Index::max);
        (term, self.leaders.len(), commit)
    }

    /// Returns the findings with their final certainty, after the last line.
    pub(crate) fn findings(&self, context: &LogContext) -> Vec<Finding> {
        let mut told = BTreeSet::new();
        let mut findings = Vec::new();
        for found in &self.found {
            let certainty = self.certainty(found, context);
            let rule = found.what.rule();
            if certainty.is_violation() || told.insert((rule, found.what.servers()[0])) {
                let sentence = found.what.text(context.names);
                let text = sentence.to_string();
                findings.push(Finding { line: found.line, earlier: found.earlier, rule, text, sentence, certainty });
            }
        }
        findings
    }

    fn certainty(&self, found: &PendingFinding, context: &LogContext) -> Certainty {
        let name = |id: ServerId| Text::verbatim(context.names.name(id));
        let (unclear, shown) = (Certainty::Unclear, context.line);
        let is_settled =
            |doubt: &Doubt| matches!(doubt, Doubt::Unnamed(_)) && self.is_named_by_program(found, context.several);
        if let Some(doubt) = found.doubt.filter(|doubt| !is_settled(doubt)) {
            return unclear(doubt.text(context));
        }
        if let Some(line) = &context.parallel {
            return unclear(text!("several tests run at once from line {line} on, and their lines are mixed", line));
        }
        if context.no_group {
            return unclear("the log has several Raft groups, and these lines do not name theirs".into());
        }
        let servers = found.what.servers();
        let is_vote = matches!(found.what, Clash::Votes { .. });
        let other = self.others.iter().find_map(|(id, line)| Some((*id, self.writers.get(id)?.1, *line)));
        if let Some((id, first, second)) = other.filter(|_| !is_vote) {
            return unclear(Doubt::Writers(id, first, second).text(context));
        }
        if let Clash::Leaders { term, first, second } = found.what
            && let Some(leader) = self.leaders.get(&term)
            && !(context.are_peers)((first, leader.origin), (second, found.origin))
        {
            return unclear(text!(
                "no line shows that {first} and {second} belong to the same cluster",
                first = name(first),
                second = name(second)
            ));
        }
        if let Clash::Leaders { term, .. } = found.what
            && let Some(leader) = self.leaders.get(&term)
            && let (Some(first), Some(second)) = (context.labels.get(&leader.line), context.labels.get(&found.line))
            && first != second
        {
            return unclear(text!(
                "line {first} is about \"{one}\" and line {second} about \"{other}\", so these may be two Raft groups",
                first = shown(leader.line),
                one = Text::verbatim(first),
                second = shown(found.line),
                other = Text::verbatim(second)
            ));
        }
        let crossed = |line: &&u64| found.earlier.is_some_and(|earlier| earlier < **line) && **line <= found.line;
        if let Some(line) = context.possible.iter().find(crossed) {
            return unclear(text!(
                "a server is in an earlier term again on line {line}, so a new cluster may begin here",
                line = shown(*line)
            ));
        }
        if let Some(line) = context.headings.iter().find(crossed) {
            return unclear(text!("another run with new servers may begin on line {line}", line = shown(*line)));
        }
        match servers.iter().find_map(|id| Some((*id, *self.back.get(id)?))) {
            Some((id, (line, EarlierState::Stands { voted, to, term }))) => {
                return unclear(text!(
                    "{who} voted for {other} in term {term} on line {voted}, and is a candidate of this term on line {line}, so a new cluster may begin here",
                    who = name(id),
                    other = name(to),
                    term,
                    voted = shown(voted),
                    line = shown(line)
                ));
            }
            Some((id, (line, EarlierState::Term))) => {
                return unclear(text!(
                    "{who} is in an earlier term again on line {line}, so another server may write under the same name",
                    who = name(id),
                    line = shown(line)
                ));
            }
            None => {}
        }
        if let Clash::Votes { voter, term, second, .. } = found.what
            && second == voter
            && self.leaders.contains_key(&term)
            && self.last.iter().all(|(id, line)| *id == voter || *line <= found.line)
        {
            return unclear(text!(
                "the log ends here, and {who} may be the first server of a new cluster",
                who = name(voter)
            ));
        }
        if matches!(found.what, Clash::OtherEntry { .. }) && !found.proven && self.unlike > 2 && self.alike == 0 {
            return unclear(
                "no two servers write the same value for an entry, so the values may not be comparable".into(),
            );
        }
        if matches!(found.what, Clash::Votes { .. } | Clash::Leaders { .. } | Clash::OtherEntry { .. }) || found.proven
        {
            return Certainty::Certain;
        }
        if let Some((_, line)) = context.unread.as_ref().filter(|(unread, _)| *unread < found.line) {
            return unclear(text!("line {line} cannot be read, and this line may explain it", line));
        }
        let leader = self.leader_without_votes();
        if let Some((id, line)) = self.gaps.iter().next().map(|(id, line)| (*id, *line)).or(leader) {
            return unclear(text!("lines of {who} are missing before line {line}", who = name(id), line = shown(line)));
        }
        if let Clash::Lacks { leader, .. } = found.what
            && self.servers.get(&leader).is_none_or(|server| !server.has_log())
        {
            return unclear(text!("no line says what {who} has stored", who = name(leader)));
        }
        let mut who = servers.to_vec();
        who.dedup();
        Certainty::IfComplete(Text::list(who.into_iter().map(name)))
    }

    /// Returns true if the servers of a finding are known without their names in the lines, because each program writes
    /// as one server.
    fn is_named_by_program(&self, found: &PendingFinding, several: bool) -> bool {
        let is_program = |id: &ServerId| self.unnamed.contains(id);
        match found.what {
            Clash::Leaders { term, first, second } => {
                let origin = self.leaders.get(&term).map(|leader| leader.origin);
                [first, second].iter().all(is_program) && origin != Some(found.origin)
            }
            // A program can call itself `node 0`, and have another name outside.
            Clash::Votes { voter, first, second, .. } => {
                several && ([first, second].iter().all(is_program) || ![first, second].contains(&voter))
            }
            _ => false,
        }
    }

    /// Returns a leader without a vote in a log that contains votes for others: lines before it are missing.
    fn leader_without_votes(&self) -> Option<(ServerId, u64)> {
        let votes = self.votes.iter().filter(|((voter, _), vote)| vote.id != *voter);
        let elected: BTreeSet<_> = votes.map(|((_, term), vote)| (*term, vote.id)).collect();
        let alone = self.servers.len() < 3 || elected.is_empty();
        let missing = self.leaders.iter().find(|(term, leader)| !alone && !elected.contains(&(**term, leader.id)));
        missing.map(|(_, leader)| (leader.id, leader.line))
    }
}

/// A server at a line of the log.
struct ServerAtLine<'a> {
    check: &'a mut ClusterCheck,
    replay: &'a mut Option<Replay>,
    line: u64,
    id: ServerId,
    basis: Basis,
}

impl ServerAtLine<'_> {
    fn server(&mut self) -> &mut Server {
        self.check.servers.entry(self.id).or_default()
    }

    /// Changes the server and records the change.
    fn change(&mut self, change: Change) {
        if let Some(replay) = self.replay {
            replay.write(Step { line: self.line, server: self.id, change: change.clone() }, &self.check.servers);
        }
        let line = self.line;
        self.server().take(line, &change);
    }

    fn find(&mut self, earlier: Option<u64>, what: Clash, doubt: Option<Doubt>) {
        self.check.find(self.line, earlier, what, doubt);
    }

    /// Reports that the server returned to an earlier state. Debug output and messages can be out of order.
    fn report_earlier_state(&mut self, earlier: u64, what: Clash) {
        if !self.basis.is_in_order() {
            return;
        }
        self.check.back.entry(self.id).or_insert((self.line, EarlierState::Term));
        if self.basis == Basis::Said {
            self.find(Some(earlier), what, Some(Doubt::Order(self.id)));
        }
    }

    fn restart(&mut self, change: Change) {
        self.check.restarts.insert(self.id, self.line);
        self.change(change);
    }

    fn term(&mut self, term: Term) {
        let server = self.id;
        let (before, since) = (self.server().floor(), self.server().since);
        if term > before {
            self.change(Change::Term(term));
        } else if term < before {
            self.report_earlier_state(since, Clash::TermBack { server, before, now: term });
        }
    }

    fn vote(&mut self, term: Term, to: ServerId) {
        let (line, voter, basis) = (self.line, self.id, self.basis);
        let (now, since) = (self.server().floor(), self.server().since);
        if term < now {
            self.report_earlier_state(since, Clash::OldVote { voter, term, now });
        } else {
            self.term(term);
        }
        // A server that voted for another one is not a candidate in that term. If the log contains every vote, two
        // servers must contradict it, because a single one could be the wrong one.
        let other = self.check.votes.get(&(to, term)).filter(|other| other.id != to && basis.is_in_order());
        if let Some(voted) = other.map(|other| EarlierState::Stands { voted: other.line, to: other.id, term }) {
            let first = *self.check.stands.entry((to, term)).or_insert(voter);
            if first != voter || basis != Basis::Said && to != voter {
                self.check.back.entry(to).or_insert((line, voted));
            }
        }
        let doubt = self.check.doubt(line, voter, term, basis);
        match self.check.votes.get(&(voter, term)) {
            Some(first) if first.id != to => {
                let (earlier, other) = (first.line, first.id);
                let writers = (first.origin != self.check.origin && basis.is_in_order() && basis != Basis::Said)
                    .then_some(Doubt::Writers(voter, earlier, line));
                let doubt = Doubt::worse(first.doubt, Doubt::worse(doubt, writers));
                let restarted = self.check.restarts.get(&voter).is_some_and(|restart| *restart > earlier);
                let early = (restarted && basis == Basis::Early).then_some(Doubt::NotOnDisk(voter));
                self.find(Some(earlier), Clash::Votes { voter, term, first: other, second: to }, doubt.or(early));
                self.change(Change::Votes(term, to));
            }
            Some(_) => {}
            None => {
                self.check.votes.insert((voter, term), ChosenServer { id: to, line, origin: self.check.origin, doubt });
                if term >= now {
                    self.change(Change::Votes(term, to));
                }
            }
        }
    }

    fn follows(&mut self) {
        if self.server().leads.is_some() {
            let term = self.server().term;
            self.change(Change::Term(term));
        }
    }

    fn leads(&mut self, term: Option<Term>) {
        let (line, id, basis) = (self.line, self.id, self.basis);
        let term = term.unwrap_or(self.server().term);
        if term == Term(0) {
            return;
        }
        self.term(term);
        if self.server().leads == Some(term) || self.check.leaders.get(&term).is_some_and(|known| known.id == id) {
            if term == self.server().term && self.server().leads != Some(term) {
                self.change(Change::Leads(term));
            }
            return;
        }
        if let Some(vote) = self.check.votes.get(&(id, term)).filter(|vote| vote.id != id && basis.is_in_order()) {
            let voted = EarlierState::Stands { voted: vote.line, to: vote.id, term };
            self.check.back.entry(id).or_insert((line, voted));
        }
        if term >= self.server().term {
            self.change(Change::Leads(term));
        }
        let log = if self.check.blind { Log::default() } else { self.server().log.clone() };
        let doubt = self.check.doubt(line, id, term, basis);
        self.check.second = doubt;
        self.check.checker.elected(Time(line), term, id, &log);
        self.check.leaders.entry(term).or_insert(ChosenServer { id, line, origin: self.check.origin, doubt });
    }

    /// Returns the payload that the first server logged, unless this one logs another.
    fn payload(&mut self, at: Position, payload: Option<&Payload>) -> Payload {
        let Some(stored) = self.check.stored.get_mut(&at) else {
            return payload.cloned().unwrap_or(Payload::Noop);
        };
        match (&stored.payload, payload) {
            (Some(first), Some(second)) if !alike(first, second) => {
                let (earlier, first, second, own) = (stored.line, stored.by, self.id, second.clone());
                self.check.unlike += 1;
                self.find(Some(earlier), Clash::OtherEntry { at, first, second }, None);
                own
            }
            (Some(first), second) => {
                let first = first.clone();
                self.check.alike += u64::from(second.is_some() && stored.by != self.id);
                first
            }
            (None, Some(second)) => {
                stored.payload = Some(second.clone());
                second.clone()
            }
            (None, None) => Payload::Noop,
        }
    }

    fn append(&mut self, at: Position, payload: Option<&Payload>) {
        // A log can start in the middle of a run, and later for some servers.
        let begins = self.check.has_no_entries();
        let most = if begins { MOST_FIRST } else { self.check.checker.stored_up_to().0 + 1 };
        let midway = begins || self.check.midway;
        let last = self.server().log.last();
        if last == Position::default() && (2..=most).contains(&at.index.0) && midway {
            self.check.checker.begin_after(at.index.previous());
            self.check.midway = true;
        } else if at.index.0 > last.index.0 + 1 || at.index.0 == 0 {
            let (server, before) = (self.id, last.index);
            self.check.gaps.entry(server).or_insert(self.line);
            self.find(None, Clash::Skips { server, before, index: at.index }, Some(Doubt::Gap(server)));
            if at.index.0 == 0 || !self.may_skip_to(at.index) {
                return;
            }
            self.change(Change::Misses(at.index.previous()));
        } else if at.index <= self.server().log.base().index {
            return;
        } else if self.server().log.term(at.index) == Some(at.term) {
            self.payload(at, payload);
            return;
        } else if at.index <= last.index {
            self.truncate(at.index);
        }
        let told = payload.cloned();
        let payload = self.payload(at, payload);
        self.change(Change::Stores(at, payload.clone()));
        let previous = self.server().log.term(at.index.previous()).unwrap_or_default();
        let (line, by) = (self.line, self.id);
        let first = self.check.stored.entry(at).or_insert(StoredEntry { by, line, payload: told });
        let same = first.by == by || first.payload.as_ref().is_none_or(|first| alike(first, &payload));
        // If a log starts without a snapshot, the previous term is unknown.
        if same && (previous != Term(0) || at.index == Index(1)) {
            self.check.checker.stored(Time(line), by, at, previous, &Payload::Noop);
        }
    }

    fn truncate(&mut self, from: Index) {
        let server = self.server();
        let from = from.max(server.log.base().index.next());
        if from > server.log.last_index() {
            return;
        }
        let (leads, term, since) = (server.is_leader(), server.term, server.since);
        self.change(Change::Truncates(from));
        if leads {
            let leader = self.id;
            self.find(Some(since), Clash::Rewrites { leader, term, from }, Some(Doubt::SteppedDown(leader)));
        }
    }

    fn commit(&mut self, index: Index) {
        let (id, line) = (self.id, self.line);
        let known = !self.check.stored.is_empty() && self.server().has_log();
        let server = self.server();
        let (before, since, last) = (server.commit, server.commit_since, server.log.last_index());
        if index < before {
            return self.find(
                Some(since),
                Clash::CommitBack { server: id, before, now: index },
                Some(Doubt::Order(id)),
            );
        }
        if index > last && known {
            self.check.gaps.entry(id).or_insert(line);
            return self.find(None, Clash::Beyond { server: id, commits: true, index, last }, Some(Doubt::Gap(id)));
        }
        if index == before || !known {
            return;
        }
        self.change(Change::Commits(index));
        let server = self.server();
        let (term, log, leads) = (server.reached(), server.log.clone(), server.is_leader());
        if leads {
            self.check.led_commits.push((term, index));
        }
        for n in before.0.max(log.base().index.0) + 1..=index.0 {
            let at = Index(n);
            if self.check.checker.committed() == Index(0) {
                self.check.checker.begin_after(at.previous());
            }
            if let Some(entry) = log.entry(at).filter(|_| at <= self.check.checker.committed().next()) {
                self.check.checker.applied(Time(line), id, term, at, entry);
                self.check.committed.entry(at).or_insert((id, line));
            }
        }
    }

    /// Applies an entry. Applied entries are committed, and applied in the order of the log.
    fn apply(&mut self, index: Index, term: Option<Term>) {
        let (id, line) = (self.id, self.line);
        let known = !self.check.stored.is_empty() && self.server().has_log();
        let server = self.server();
        let (before, last, own) = (server.applied, server.log.last_index(), server.log.term(index));
        if known && index > last {
            self.check.gaps.entry(id).or_insert(line);
            return self.find(None, Clash::Beyond { server: id, commits: false, index, last }, Some(Doubt::Gap(id)));
        }
        if before > Index(0) && index > before.next() {
            self.find(None, Clash::Skips { server: id, before, index }, Some(Doubt::Gap(id)));
        }
        if index > before {
            self.change(Change::Applies(index));
        }
        if let Some(term) = term {
            let (before, first, earlier) = *self.check.applied.entry(index).or_insert((term, id, line));
            if before != term {
                self.find(Some(earlier), Clash::OtherCommit { index, server: id, term, first, before }, None);
                if let Some(found) = self.check.found.last_mut() {
                    found.proven = true;
                }
            } else if own.is_some_and(|own| own != term) {
                // The server applied another entry than its lines contain.
                self.check.gaps.entry(id).or_insert(line);
            }
        }
        if known && index > self.server().commit {
            self.commit(index);
        }
    }

    /// Returns true if a server can continue at an index beyond all stored entries.
    fn may_skip_to(&mut self, index: Index) -> bool {
        let ahead = index.0.saturating_sub(self.check.checker.stored_up_to().0);
        let passes = ahead <= self.check.ahead;
        self.check.ahead -= if passes { ahead } else { 0 };
        passes
    }

    fn snapshot(&mut self, last: Position) {
        let begins = self.check.has_no_entries();
        let fits = last.index > self.server().log.base().index;
        if !fits || begins && last.index.0 > MOST_FIRST || !begins && !self.may_skip_to(last.index) {
            return;
        }
        self.change(Change::Snapshot(last));
        if begins {
            self.check.checker.begin_after(last.index);
            self.check.midway = true;
        }
    }
}

/// Returns true if two values are equal. A broken line can have lost a space.
fn alike(first: &Payload, second: &Payload) -> bool {
    match (first, second) {
        (Payload::Command(first), Payload::Command(second)) if first != second => {
            let is_letter = |byte: &&u8| !byte.is_ascii_whitespace();
            first.bytes().iter().filter(is_letter).eq(second.bytes().iter().filter(is_letter))
        }
        _ => first == second,
    }
}
