//! The edited rule behind a decision, in a run with its own rules.

use alloc::string::{String, ToString};

use raft_core::{AppendRefusal, Confirmed, NoChange, NotYet, Note, VoteRefusal};
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_scenario::Scenario;
use raft_sim_scenario::text::Text;

/// Returns the rule that decided an event, if the run has its own rule for it.
pub fn own_rule(record: &Record, scenario: &Scenario) -> Option<Text> {
    if scenario.rules.is_empty() && scenario.bugs.is_empty() {
        return None;
    }
    let What::Decided(_, note) = &record.what else { return None };
    let applied = applied_rules(note);

    // Each of these is a text such as `may-vote-for = true`.
    let edited = scenario.rules.iter().map(ToString::to_string);
    let of_bugs = scenario.bugs.iter().filter_map(|bug| bug.row().as_rule().map(String::from));
    let rule = edited.chain(of_bugs).find(|rule| {
        let name = rule.split(" = ").next().unwrap_or_default();
        applied.contains(&name)
    })?;
    Some(text!("This run has its own rule: {rule}", rule))
}

/// Returns the rules that may have caused a decision, by their names in scenarios. A rule is left out if the note shows
/// that it has answered as in the paper: a vote for an up-to-date log does not list `up-to-date`.
fn applied_rules(note: &Note) -> &'static [&'static str] {
    match note {
        Note::GrantsVote { theirs, ours, .. } if theirs < ours => &["up-to-date"],
        Note::GrantsVote { .. } => &["may-vote-for", "forgets-vote", "candidate-last"],
        Note::WouldVote { .. } => &["up-to-date", "grants-pre-vote", "candidate-last"],
        Note::RefusesVote { reason, .. } | Note::HearsRefusal { reason, .. } | Note::WouldNotVote { reason, .. } => {
            match reason {
                VoteRefusal::AlreadyVoted { .. } => &["may-vote-for", "forgets-vote"],
                VoteRefusal::HearsLeader { .. } => &["grants-pre-vote"],
                VoteRefusal::LogBehind { theirs, ours } if ours <= theirs => &["up-to-date"],
                VoteRefusal::LogBehind { .. } => &["candidate-last"],
                VoteRefusal::StaleTerm { .. } | VoteRefusal::Removed { .. } => &[],
            }
        }
        Note::CountsVote { .. } => &["counts-vote"],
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
    use alloc::vec::Vec;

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
    fn a_second_vote_names_the_rule_that_allows_it() {
        assert!(named("").is_empty());
        let own = named("rule may-vote-for = true\n");
        assert!(own.iter().any(|why| why == "This run has its own rule: may-vote-for = true"), "{own:?}");
        assert_eq!(named("bug double-vote\n"), own);
        // A rule that these decisions do not apply is not named.
        assert!(named("rule may-read = true\n").is_empty());
    }
}
