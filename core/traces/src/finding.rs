//! The findings of a check, with their certainty.

use alloc::string::String;

use raft_core::{Index, Position, ServerId, Term};
use raft_sim_engine::checks::safety::SafetyProperty;
use raft_sim_scenario::text::Text;

use super::ServerNames;

/// A contradiction to Raft in a log.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Finding {
    /// The line on which it becomes visible.
    pub line: u64,
    /// The earlier line that it contradicts, if there is one.
    pub earlier: Option<u64>,
    /// The violated rule.
    pub rule: Rule,
    /// The sentence with the names of the log, in English.
    pub text: String,
    /// The same sentence, translatable.
    pub sentence: Text,
    /// Its certainty.
    pub certainty: Certainty,
}

/// The certainty of a finding.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Certainty {
    /// The two lines contradict each other, even if other lines are missing or out of order.
    Certain,
    /// The finding is valid if the log has all lines of these servers. There is no sign of a missing line.
    IfComplete(Text),
    /// A correct program can have written this log. The text explains how.
    Unclear(Text),
}

impl Certainty {
    /// Returns true if the program that wrote the log has an error.
    pub fn is_violation(&self) -> bool {
        !matches!(self, Certainty::Unclear(_))
    }

    /// Returns a sentence about the certainty; `None` if the finding is certain.
    pub fn text(&self) -> Option<Text> {
        match self {
            Certainty::Certain => None,
            Certainty::IfComplete(who) => Some(text!("Certain if the log has every line of {who}.", who)),
            Certainty::Unclear(why) => Some(text!("Not certain: {why}.", why)),
        }
    }
}

/// The rules that a log can violate.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Rule {
    /// A safety property (Figure 3).
    SafetyProperty(SafetyProperty),
    /// A server votes at most once in a term (§5.2).
    OneVote,
    /// A server's term never decreases (§5.1).
    TermGrows,
    /// Committed entries stay committed (§5.3).
    CommitGrows,
    /// Entries are stored without gaps, and are committed and applied only after they are stored (§5.3).
    NoGaps,
}

impl Rule {
    /// Returns its name.
    pub fn name(self) -> &'static str {
        match self {
            Rule::SafetyProperty(property) => property.name(),
            Rule::OneVote => "one-vote",
            Rule::TermGrows => "term-grows",
            Rule::CommitGrows => "commit-grows",
            Rule::NoGaps => "no-gaps",
        }
    }

    /// Returns the section that states it.
    pub fn section(self) -> &'static str {
        match self {
            Rule::SafetyProperty(_) => "Figure 3",
            Rule::OneVote => "§5.2",
            Rule::TermGrows => "§5.1",
            Rule::CommitGrows | Rule::NoGaps => "§5.3",
        }
    }
}

/// The two contradicting facts. [`Clash::text`] has a sentence for each variant, which explains its fields.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Clash {
    Votes { voter: ServerId, term: Term, first: ServerId, second: ServerId },
    OldVote { voter: ServerId, term: Term, now: Term },
    TermBack { server: ServerId, before: Term, now: Term },
    CommitBack { server: ServerId, before: Index, now: Index },
    Beyond { server: ServerId, commits: bool, index: Index, last: Index },
    Skips { server: ServerId, before: Index, index: Index },
    Leaders { term: Term, first: ServerId, second: ServerId },
    Rewrites { leader: ServerId, term: Term, from: Index },
    OtherEntry { at: Position, first: ServerId, second: ServerId },
    OtherBefore { at: Position, server: ServerId, first: ServerId },
    Lacks { leader: ServerId, term: Term, entry: Position, committed_in: Term, by: ServerId },
    OtherCommit { index: Index, server: ServerId, term: Term, first: ServerId, before: Term },
}

impl Clash {
    pub(crate) fn rule(&self) -> Rule {
        match self {
            Clash::Votes { .. } | Clash::OldVote { .. } => Rule::OneVote,
            Clash::TermBack { .. } => Rule::TermGrows,
            Clash::CommitBack { .. } => Rule::CommitGrows,
            Clash::Beyond { .. } | Clash::Skips { .. } => Rule::NoGaps,
            Clash::Leaders { .. } => Rule::SafetyProperty(SafetyProperty::ElectionSafety),
            Clash::Rewrites { .. } => Rule::SafetyProperty(SafetyProperty::LeaderAppendOnly),
            Clash::OtherEntry { .. } | Clash::OtherBefore { .. } => Rule::SafetyProperty(SafetyProperty::LogMatching),
            Clash::Lacks { .. } => Rule::SafetyProperty(SafetyProperty::LeaderCompleteness),
            Clash::OtherCommit { .. } => Rule::SafetyProperty(SafetyProperty::StateMachineSafety),
        }
    }

    /// Returns the rule and the server of the later fact. Unclear findings with the same topic are reported once.
    pub(crate) fn topic(&self) -> (Rule, ServerId) {
        (self.rule(), self.servers()[0])
    }

    /// Returns the servers of the finding, that of the later fact first. The last one repeats to fill the array.
    pub(crate) fn servers(&self) -> [ServerId; 3] {
        match *self {
            Clash::Votes { voter, first, second, .. } => [voter, first, second],
            Clash::Leaders { first, second, .. }
            | Clash::OtherEntry { first, second, .. }
            | Clash::OtherBefore { first, server: second, .. }
            | Clash::Lacks { by: first, leader: second, .. }
            | Clash::OtherCommit { first, server: second, .. } => [second, first, first],
            Clash::OldVote { voter: id, .. }
            | Clash::TermBack { server: id, .. }
            | Clash::CommitBack { server: id, .. }
            | Clash::Beyond { server: id, .. }
            | Clash::Skips { server: id, .. }
            | Clash::Rewrites { leader: id, .. } => [id; 3],
        }
    }

    /// Returns the sentence with the names of the log.
    pub(crate) fn text(&self, names: &ServerNames) -> Text {
        let name = |id: ServerId| Text::verbatim(names.name(id));
        match *self {
            Clash::Votes { voter, term, first, second } => text!(
                "{who} voted twice in term {term}: for {first}, then for {second}",
                who = name(voter),
                term,
                first = name(first),
                second = name(second)
            ),
            Clash::OldVote { voter, term, now } => {
                text!("{who} votes in term {term}, and was in term {now} before", who = name(voter), term, now)
            }
            Clash::TermBack { server, before, now } => {
                text!("{who} goes back from term {before} to term {now}", who = name(server), before, now)
            }
            Clash::CommitBack { server, before, now } => {
                text!("{who} goes back from commit index {before} to {now}", who = name(server), before, now)
            }
            Clash::Beyond { server, commits: true, index, last } => {
                text!("{who} commits entry {index}, and its log ends at entry {last}", who = name(server), index, last)
            }
            Clash::Beyond { server, commits: false, index, last } => {
                text!("{who} applies entry {index}, and its log ends at entry {last}", who = name(server), index, last)
            }
            Clash::Skips { server, before, index } => {
                text!("{who} goes from entry {before} to entry {index}", who = name(server), before, index)
            }
            Clash::Leaders { term, first, second } => {
                text!("{first} and {second} both lead term {term}", first = name(first), second = name(second), term)
            }
            Clash::Rewrites { leader, term, from } => {
                text!(
                    "{who} leads term {term} and removes its own entries from {from} on",
                    who = name(leader),
                    term,
                    from
                )
            }
            Clash::OtherEntry { at, first, second } => text!(
                "{first} and {second} store different entries at index {index} of term {term}",
                first = name(first),
                second = name(second),
                index = at.index,
                term = at.term
            ),
            Clash::OtherBefore { at, server, first } => text!(
                "{who} stores entry {index} of term {term} after another entry than {first}",
                who = name(server),
                index = at.index,
                term = at.term,
                first = name(first)
            ),
            Clash::Lacks { leader, term, entry, committed_in, .. } => text!(
                "{who} leads term {term} without entry {index} of term {older}, which was committed in term {committed}",
                who = name(leader),
                term,
                index = entry.index,
                older = entry.term,
                committed = committed_in
            ),
            Clash::OtherCommit { index, server, term, first, before } => text!(
                "{who} commits an entry of term {term} at index {index}, where {first} committed one of term {before}",
                who = name(server),
                term,
                index,
                first = name(first),
                before
            ),
        }
    }
}
