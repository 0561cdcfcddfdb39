//! Rates the findings of a cluster after its last line.
//!
//! A [`Review`] looks for an *excuse*: a way in which a correct program can have written the two lines. The first
//! excuse makes the finding unclear, and is shown to the reader. A [`Doubt`] is an excuse that was already known when
//! the line was checked. A *writer* is the program that printed a line, and a *border* the start of another cluster.

use alloc::collections::{BTreeMap, BTreeSet};
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::ServerId;
use raft_sim_scenario::text::Text;

use super::{ClusterCheck, PendingFinding, Regression};
use crate::finding::Clash;
use crate::writers::LoggedServer;
use crate::{Certainty, Finding, ServerNames};

/// If this many values of entries differ and none agree, the servers may print values in different ways.
const MIN_INCOMPARABLE_VALUES: u64 = 3;

/// The reason why a finding may not be a violation.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Doubt {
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
    /// Another line of the server, which came before this one, has a later term.
    OldTerm { line: u64, later_term_line: u64 },
    /// The line does not name its server.
    Unnamed(u64),
    /// Two programs write as this server, on these lines.
    Writers { id: ServerId, first: u64, second: u64 },
}

impl Doubt {
    /// Returns the first of two doubts, but prefers any other to `Unnamed`, which the review can still dismiss.
    pub(super) fn worse(first: Option<Doubt>, second: Option<Doubt>) -> Option<Doubt> {
        let serious = |doubt: &Doubt| !matches!(doubt, Doubt::Unnamed(_));
        first.filter(serious).or(second.filter(serious)).or(first).or(second)
    }

    /// Says why a finding with this doubt is not certain.
    fn text(self, context: &LogContext) -> Text {
        let name = |id| Text::verbatim(context.names.name(id));
        let line_name = context.line_name;
        match self {
            Doubt::Implied(line) => {
                text!("line {line} only suggests this, and does not state it", line = line_name(line))
            }
            Doubt::Guessed(line) => text!(
                "line {line} has a number without a name, which may be the term or not. Print it as \"term 5\" or \"T5\"",
                line = line_name(line)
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
                line = line_name(line)
            ),
            Doubt::Writers { id, first, second } => text!(
                "two programs write as {who}, on lines {first} and {second}, so these may be two clusters",
                who = name(id),
                first = line_name(first),
                second = line_name(second)
            ),
            Doubt::OldTerm { line, later_term_line: later } => text!(
                "line {line} has an earlier term than line {later}, so its term may not be the present one",
                line = line_name(line),
                later = line_name(later)
            ),
        }
    }
}

/// The facts about the whole log that the final certainty needs.
pub(crate) struct LogContext<'a> {
    pub names: &'a ServerNames,
    /// Names a line for the reader, with its file if there are several.
    pub line_name: &'a dyn Fn(u64) -> Text,
    /// The name of the line from which several tests run at the same time.
    pub parallel_from: Option<Text>,
    /// The first line that could not be read, with its name.
    pub cut_line: Option<(u64, Text)>,
    /// True if these facts have no Raft group, and others have one.
    pub lacks_group: bool,
    /// The lines at which another cluster may start, because a server is in an earlier term again.
    pub possible_borders: Vec<u64>,
    /// The lines that look like the heading of another run.
    pub headings: &'a [u64],
    /// The words in brackets before the server, on the lines about a leader.
    pub labels: &'a BTreeMap<u64, String>,
    pub has_several_writers: bool,
    pub are_in_one_cluster: &'a dyn Fn(LoggedServer, LoggedServer) -> bool,
}

impl ClusterCheck {
    /// Returns the findings with their final certainty. An unclear one appears once for each rule and server.
    pub(crate) fn findings(&self, context: &LogContext) -> Vec<Finding> {
        let mut unclear_topics = BTreeSet::new();
        let mut findings = Vec::new();
        for finding @ &PendingFinding { line, earlier, clash, .. } in &self.pending {
            let certainty = Review { check: self, finding, context }.certainty();
            if certainty.is_violation() || unclear_topics.insert(clash.topic()) {
                let sentence = clash.text(context.names);
                let text = sentence.to_string();
                findings.push(Finding { line, earlier, rule: clash.rule(), text, sentence, certainty });
            }
        }
        findings
    }

    /// Returns a leader for which no other server voted, and its line, if the log has such votes otherwise.
    fn leader_without_votes(&self) -> Option<(ServerId, u64)> {
        let votes_for_others = self.votes.iter().filter(|((voter, _), vote)| vote.id != *voter);
        let supported: BTreeSet<_> = votes_for_others.map(|((_, term), vote)| (*term, vote.id)).collect();
        // The simulator marks its traces as one cluster. They lack no line, but a broken rule can elect without votes.
        let expects_votes = self.servers.len() >= 3 && !supported.is_empty() && !self.is_one_cluster;
        if !expects_votes {
            return None;
        }

        let (_, leader) = self.leaders.iter().find(|(term, leader)| !supported.contains(&(**term, leader.id)))?;
        Some((leader.id, leader.line))
    }
}

/// The search for an excuse for one finding. Each method that returns an `Option<Text>` tries one kind.
struct Review<'a> {
    check: &'a ClusterCheck,
    finding: &'a PendingFinding,
    context: &'a LogContext<'a>,
}

impl Review<'_> {
    fn certainty(&self) -> Certainty {
        let excuse = self
            .doubtful_line()
            .or_else(|| self.mixed_clusters())
            .or_else(|| self.unrelated_leaders())
            .or_else(|| self.border_between_lines())
            .or_else(|| self.new_servers())
            .or_else(|| self.incomparable_values());
        if let Some(excuse) = excuse {
            return Certainty::Unclear(excuse);
        }

        // No missing line can resolve these contradictions.
        let PendingFinding { clash, is_proven, .. } = *self.finding;
        if matches!(clash, Clash::Votes { .. } | Clash::Leaders { .. } | Clash::OtherEntry { .. }) || is_proven {
            return Certainty::Certain;
        }
        if let Some(excuse) = self.missing_lines() {
            return Certainty::Unclear(excuse);
        }

        let mut servers = clash.servers().to_vec();
        servers.dedup();
        Certainty::IfComplete(Text::list(servers.into_iter().map(|id| self.name(id))))
    }

    fn doubtful_line(&self) -> Option<Text> {
        match self.finding.doubt? {
            Doubt::Unnamed(_) if self.writers_identify_servers() => None,
            doubt => Some(doubt.text(self.context)),
        }
    }

    /// Returns true if the lines need not name their servers, because each program writes as one server.
    fn writers_identify_servers(&self) -> bool {
        // A line without a name belongs to a server that is named after its writer.
        let is_writer = |id: &ServerId| self.check.unnamed.contains(id);
        match self.finding.clash {
            Clash::Leaders { term, first, second } => {
                let first_writer = self.check.leaders.get(&term).map(|leader| leader.writer);
                [first, second].iter().all(is_writer) && first_writer != Some(self.finding.writer)
            }
            // A program can call itself `node 0` and have another name outside, so one vote for itself looks like two.
            Clash::Votes { voter, first, second, .. } => {
                let candidates = [first, second];
                self.context.has_several_writers && (candidates.iter().all(is_writer) || !candidates.contains(&voter))
            }
            _ => false,
        }
    }

    fn mixed_clusters(&self) -> Option<Text> {
        if let Some(line) = &self.context.parallel_from {
            return Some(text!("several tests run at once from line {line} on, and their lines are mixed", line));
        }
        if self.context.lacks_group {
            return Some("the log has several Raft groups, and these lines do not name theirs".into());
        }

        // The writers of two votes were compared when the second vote was checked.
        if matches!(self.finding.clash, Clash::Votes { .. }) {
            return None;
        }
        let (&id, &second) = self.check.second_writer_lines.iter().next()?;
        let &(_, first) = self.check.first_writers.get(&id)?;
        Some(Doubt::Writers { id, first, second }.text(self.context))
    }

    fn unrelated_leaders(&self) -> Option<Text> {
        let Clash::Leaders { term, first, second } = self.finding.clash else { return None };
        let first_leader = self.check.leaders.get(&term)?;

        let are_in_one_cluster = (self.context.are_in_one_cluster)(
            LoggedServer { id: first, writer: first_leader.writer },
            LoggedServer { id: second, writer: self.finding.writer },
        );
        if !are_in_one_cluster {
            return Some(text!(
                "no line shows that {first} and {second} belong to the same cluster",
                first = self.name(first),
                second = self.name(second)
            ));
        }

        let first_label = self.context.labels.get(&first_leader.line)?;
        let second_label = self.context.labels.get(&self.finding.line)?;
        if first_label == second_label {
            return None;
        }
        Some(text!(
            "line {first} is about \"{one}\" and line {second} about \"{other}\", so these may be two Raft groups",
            first = self.line_name(first_leader.line),
            one = Text::verbatim(first_label),
            second = self.line_name(self.finding.line),
            other = Text::verbatim(second_label)
        ))
    }

    fn border_between_lines(&self) -> Option<Text> {
        let earlier = self.finding.earlier?;
        let is_between = |line: &&u64| earlier < **line && **line <= self.finding.line;
        if let Some(line) = self.context.possible_borders.iter().find(is_between) {
            return Some(text!(
                "a server is in an earlier term again on line {line}, so a new cluster may begin here",
                line = self.line_name(*line)
            ));
        }

        let heading = self.context.headings.iter().find(is_between)?;
        Some(text!("another run with new servers may begin on line {line}", line = self.line_name(*heading)))
    }

    fn new_servers(&self) -> Option<Text> {
        if self.check.is_one_cluster { None } else { self.replaced_server().or_else(|| self.new_cluster_at_end()) }
    }

    fn replaced_server(&self) -> Option<Text> {
        let servers = self.finding.clash.servers();
        let (&id, &(line, regression)) = servers.iter().find_map(|id| self.check.regressions.get_key_value(id))?;
        Some(match regression {
            Regression::Candidacy { vote_line, voted_for, term } => text!(
                "{who} voted for {other} in term {term} on line {voted}, and is a candidate of this term on line {line}, so a new cluster may begin here",
                who = self.name(id),
                other = self.name(voted_for),
                term,
                voted = self.line_name(vote_line),
                line = self.line_name(line)
            ),
            Regression::Term => text!(
                "{who} is in an earlier term again on line {line}, so another server may write under the same name",
                who = self.name(id),
                line = self.line_name(line)
            ),
        })
    }

    /// A server votes for itself in a term that has a leader, and no other server has a line afterwards.
    fn new_cluster_at_end(&self) -> Option<Text> {
        let Clash::Votes { voter, term, second, .. } = self.finding.clash else { return None };
        let may_be_new = second == voter
            && !self.check.has_come_back(voter, self.finding.earlier?)
            && self.check.leaders.contains_key(&term)
            && self.check.last_lines.iter().all(|(id, line)| *id == voter || *line <= self.finding.line);
        may_be_new.then(|| {
            text!("the log ends here, and {who} may be the first server of a new cluster", who = self.name(voter))
        })
    }

    fn incomparable_values(&self) -> Option<Text> {
        let is_about_values = matches!(self.finding.clash, Clash::OtherEntry { .. }) && !self.finding.is_proven;
        let all_differ = self.check.unequal_values >= MIN_INCOMPARABLE_VALUES && self.check.equal_values == 0;
        (is_about_values && all_differ)
            .then(|| "no two servers write the same value for an entry, so the values may not be comparable".into())
    }

    fn missing_lines(&self) -> Option<Text> {
        if let Some((number, line)) = &self.context.cut_line
            && *number < self.finding.line
        {
            return Some(text!("line {line} cannot be read, and this line may explain it", line));
        }

        let gap = self.check.gaps.iter().next().map(|(id, line)| (*id, *line));
        if let Some((id, line)) = gap.or_else(|| self.check.leader_without_votes()) {
            let who = self.name(id);
            return Some(text!("lines of {who} are missing before line {line}", who, line = self.line_name(line)));
        }

        let Clash::Lacks { leader, .. } = self.finding.clash else { return None };
        let is_log_unknown = self.check.servers.get(&leader).is_none_or(|server| !server.has_log());
        is_log_unknown.then(|| text!("no line says what {who} has stored", who = self.name(leader)))
    }

    fn name(&self, id: ServerId) -> Text {
        Text::verbatim(self.context.names.name(id))
    }

    fn line_name(&self, line: u64) -> Text {
        (self.context.line_name)(line)
    }
}
