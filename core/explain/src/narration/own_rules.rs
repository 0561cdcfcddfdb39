//! The edited rule behind a decision or a fact, in a run with its own rules.
//!
//! A sentence that rests on such a rule names it, and does not cite the paper, which says something else.

use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::{AppendRefusal, Confirmed, NoChange, NotYet, Note, Position, StepDown, VoteRefusal};
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_scenario::Scenario;
use raft_sim_scenario::bugs::Bug;
use raft_sim_scenario::rule::EditedRule;
use raft_sim_scenario::text::Text;

use super::Line;
use crate::why::{Counted, Fact};

/// A rule in which a run differs from the paper.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct OwnRule {
    name: &'static str,
    /// Its line, such as `may-vote-for = true`.
    line: String,
}

impl OwnRule {
    /// Returns the own rules of a run: the edited ones, and those of its bugs that no edit replaces.
    pub(crate) fn all(edited: &[EditedRule], bugs: &[Bug]) -> Vec<OwnRule> {
        let mut all = Vec::new();
        for rule in edited.iter().filter(|rule| !rule.is_paper()) {
            all.push(OwnRule { name: rule.rule.name(), line: rule.to_string() });
        }

        for line in Bug::deciding(bugs).filter_map(|bug| bug.row().as_rule()) {
            let name = line.split(' ').next().unwrap_or_default();
            if edited.iter().all(|rule| rule.rule.name() != name) {
                all.push(OwnRule { name, line: line.into() });
            }
        }
        all
    }

    pub(crate) fn is_among(&self, names: &[&str]) -> bool {
        names.contains(&self.name)
    }

    pub(crate) fn is_behind(&self, fact: &Fact) -> bool {
        self.is_among(rules_of_fact(fact))
    }

    pub(crate) fn sentence(&self) -> Text {
        text!("This run has its own rule: {rule}.", rule = self.line.clone())
    }
}

/// Returns the rule that decided an event, if the run has its own rule for it.
pub fn own_rule(record: &Record, scenario: &Scenario) -> Option<Text> {
    let What::Decided(_, note) = &record.what else { return None };
    let own_rules = OwnRule::all(&scenario.rules, &scenario.bugs);
    own_rules.iter().find(|rule| rule.is_among(applied_rules(note))).map(OwnRule::sentence)
}

impl Line {
    /// Returns the line of a record under the rules of its run. An own rule takes the place of the paper's section.
    #[must_use]
    pub fn under_rules(self, record: &Record, scenario: &Scenario) -> Line {
        let Some(rule) = own_rule(record, scenario) else { return self };
        Line { why: Some(Text::sentences(self.why.into_iter().chain([rule]))), section: None, ..self }
    }
}

/// Returns the rules on which a fact may rest, by their names in scenarios.
fn rules_of_fact(fact: &Fact) -> &'static [&'static str] {
    match fact {
        Fact::Decided { note, .. } => applied_rules(note),
        Fact::Told(record) if let What::Decided(_, note) = &record.what => applied_rules(note),

        Fact::Count { what: Counted::Votes | Counted::WouldVote, .. } => &[
            "majority",
            "joint-majority",
            "counts-vote",
            "election-config",
            "answers-vote-request",
            "may-vote-for",
            "grants-pre-vote",
            "up-to-date",
            "candidate-last",
        ],
        Fact::Count { what: Counted::LogsBehind(_), .. } => &["majority", "up-to-date", "candidate-last"],
        Fact::Count { what: Counted::Copies(_), .. } => &["majority", "joint-majority", "counts-for-commit"],
        Fact::Count { .. } => &["majority", "joint-majority"],
        Fact::Granted { theirs, ours, .. } => rules_of_vote(*theirs, *ours),
        Fact::Refused { reason, .. } => rules_of_refusal(reason),
        &Fact::WouldRefuse { theirs, ours, .. } => rules_of_refusal(&VoteRefusal::LogBehind { theirs, ours }),
        Fact::Ignored { .. } => &["ignores-candidates"],
        Fact::TimerRuns { .. } => &["resets-timer"],
        Fact::AsksFirst { .. } => &["pre-vote-term"],
        Fact::HandsOver { .. } => &["may-transfer"],

        Fact::OldTerm { .. } => &["counts-for-commit"],
        Fact::LogEnds { .. } | Fact::OtherEntry { .. } | Fact::Matches { .. } => &[
            "accepts-leader",
            "previous-matches",
            "conflicts",
            "stream-begins",
            "stream-follows",
            "match-after-rejection",
            "match-after-election",
            "match-after-heartbeat",
        ],
        Fact::Commit { .. } | Fact::NextWord { .. } => &["follower-commit", "heartbeat-commit"],
        Fact::ReadUnconfirmed(_) => &["majority", "may-read", "read-needs-round"],
        _ => &[],
    }
}

fn rules_of_vote(candidate: Position, voter: Position) -> &'static [&'static str] {
    if candidate < voter { &["up-to-date"] } else { &["may-vote-for", "forgets-vote", "candidate-last"] }
}

fn rules_of_refusal(reason: &VoteRefusal) -> &'static [&'static str] {
    match reason {
        VoteRefusal::AlreadyVoted { .. } => &["may-vote-for", "forgets-vote"],
        VoteRefusal::HearsLeader { .. } => &["grants-pre-vote"],
        VoteRefusal::LogBehind { theirs, ours } if ours <= theirs => &["up-to-date"],
        VoteRefusal::LogBehind { .. } => &["candidate-last"],
        VoteRefusal::StaleTerm { .. } | VoteRefusal::Removed { .. } => &[],
    }
}

/// Returns the rules that may have caused a decision, by their names in scenarios. A rule is left out if the note shows
/// that it has answered as in the paper: a vote for an up-to-date log does not list `up-to-date`.
fn applied_rules(note: &Note) -> &'static [&'static str] {
    match note {
        Note::GrantsVote { theirs, ours, .. } => rules_of_vote(*theirs, *ours),
        Note::WouldVote { .. } => &["up-to-date", "grants-pre-vote", "candidate-last"],
        Note::RefusesVote { reason, .. } | Note::HearsRefusal { reason, .. } | Note::WouldNotVote { reason, .. } => {
            rules_of_refusal(reason)
        }
        Note::CountsVote { .. } => &["majority", "counts-vote"],
        Note::CountsPreVote { .. } | Note::StepsDown { reason: StepDown::LostQuorum { .. }, .. } => &["majority"],
        Note::Leads { .. } => &["majority", "counts-vote", "election-config"],
        Note::CountsJointVote { .. }
        | Note::CountsJointCopies { .. }
        | Note::NotCommitted { why: NotYet::NoJointMajority { .. }, .. } => &["majority", "joint-majority"],

        Note::Follows { .. } | Note::RefusesAppend { reason: AppendRefusal::StaleTerm { .. }, .. } => {
            &["accepts-leader"]
        }
        Note::Stores { .. } => &["previous-matches", "accepts-leader"],
        Note::RefusesAppend { .. } => &["previous-matches"],
        Note::Truncates { from, theirs, .. } if from.term == *theirs => &["conflicts"],
        Note::Commits { .. } => &["majority", "counts-for-commit"],
        Note::NotCommitted { why: NotYet::OldTerm { .. }, .. } => &["counts-for-commit"],
        Note::NotCommitted { .. } => &["majority"],
        Note::LearnsCommit { .. } => &["follower-commit", "heartbeat-commit"],

        Note::InstallsSnapshot { .. } => &["installs-snapshot", "snapshot-base"],
        Note::IgnoresSnapshot { .. } => &["installs-snapshot"],
        Note::ChangesMembers { .. } => &["may-change-again", "may-change-in-term", "needs-joint"],
        Note::RefusesChange { why: NoChange::Pending { .. } } => &["may-change-again"],
        Note::RefusesChange { why: NoChange::TooEarly { .. } } => &["may-change-in-term"],

        Note::ReadTooEarly { .. } | Note::HoldsRead { .. } => &["may-read"],
        Note::AnswersRead { by: Confirmed::Round(0), .. } => &["read-needs-round"],
        Note::AnswersRead { by: Confirmed::Lease, .. } => &["may-read", "lease-ends"],
        Note::AnswersRead { .. } => &["majority", "may-read"],
        _ => &[],
    }
}

#[cfg(test)]
mod tests {
    use alloc::format;
    use alloc::sync::Arc;

    use super::*;
    use raft_sim_engine::world::event_log::Trace;
    use raft_sim_engine::world::run::Run;
    use raft_sim_scenario::parse;

    /// Returns the lines of the story that name an own rule.
    fn named(header: &str) -> Vec<String> {
        let text = format!(
            "raft 1\nservers 3\nset latency 10ms\n{header}at 0ms timeout S1\nat 1ms timeout S2\nat 100ms note End.\n"
        );
        let scenario = parse(&text).expect("a scenario").scenario;
        let mut trace = Trace::new();
        let mut run = Run::new(Arc::new(scenario.clone()), &mut trace);
        run.finish(10_000, &mut trace);
        trace.drain().filter_map(|record| own_rule(&record, &scenario)).map(|text| text.to_string()).collect()
    }

    #[test]
    fn each_count_of_votes_names_an_edited_majority() {
        // Neither candidate wins, so only their counts apply the rule.
        for header in ["", "set pre-vote on\n"] {
            let own = named(&format!("rule majority = voters + 1\n{header}"));
            assert!(own.iter().any(|why| why.contains("majority = voters + 1")), "{header}: {own:?}");
        }
    }

    #[test]
    fn a_second_vote_names_the_rule_that_allows_it() {
        assert!(named("").is_empty());
        let own = named("rule may-vote-for = true\n");
        assert!(own.iter().any(|why| why == "This run has its own rule: may-vote-for = true."), "{own:?}");
        assert_eq!(named("bug double-vote\n"), own);
        // Of two bugs of one rule, only the one that decides is named.
        let wider = named("bug no-uptodate-check\nstart S3 term 1 log 1\n");
        assert_eq!(named("bug uptodate-by-length\nbug no-uptodate-check\nstart S3 term 1 log 1\n"), wider);
        assert!(!wider.is_empty());
        // A rule that these decisions do not apply is not named.
        assert!(named("rule may-read = true\n").is_empty());
    }
}
