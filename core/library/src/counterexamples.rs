//! Known runs for a wrong rule: those of the course "Write Raft", and those of the bugs that replace the same rule.
//!
//! A wrong rule mostly fails in one of these runs, which are short and scripted. A search is necessary only if it does
//! not.

use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_explore::Trials;
use raft_sim_scenario::rule::{EditedRule, Rule};
use raft_sim_scenario::{Action, Scenario, parse};

use crate::scenarios::{BROKEN, RULES};

/// The largest cluster that is split into two halves to test the rule `majority`.
const MAX_SERVERS: usize = 9;

/// Runs for mistakes that neither the course nor a bug covers: the name of a rule, and the text of a scenario.
const EXTRA_RUNS: &[(&str, &str)] = &[
    // (e) of Figure 8: the new leader S1 replaces an entry of a later term than its own one.
    (
        "conflicts",
        "raft 1\nservers 3\nset network manual\nset election-timeout 5s..6s\n\
         start S1 term 3 log 1 2:x=2 commit 1\nstart S2 term 3 log 1 2:x=2 commit 1\nstart S3 term 3 log 1 3:x=3 commit 1\n\
         at 0ms timeout S1\nsettle\nafter 10ms heartbeat S1\nsettle\nafter 10ms note S1 has sent its log to S3.\n",
    ),
    // S1 believes that S2 has the entry before the rejected one, x=1, and commits it.
    (
        "match-after-rejection",
        "raft 1\nservers 3\nclients 3\nset network manual\nset election-timeout 5s..6s\nset replication pipelined\n\
         at 0ms timeout S1\nsettle\nheartbeat S1\nsettle\nafter 10ms write x=1 to S1 by C1\ndrop all\n\
         after 10ms write x=2 to S1 by C2\ndrop all\nafter 10ms write x=3 to S1 by C3\ndeliver S1->S2 append\n\
         note S2 has received only the last of three entries.\nafter 10ms deliver S2->S1 append-reply\ndrop all\ncrash S1\n\
         after 10ms timeout S2\ndeliver S2->S3 vote\ndeliver S3->S2 vote-reply\n",
    ),
    // S2 has acknowledged entries 2 to 4 of S1, and S3 has replaced them since.
    (
        "match-after-election",
        "raft 1\nservers 3\nset network manual\nset election-timeout 5s..6s\nset no-op off\n\
         start S1 term 2 log 1 1:x=1 1:x=2 1:x=3 commit 1\nstart S2 term 2 log 1 commit 1\n\
         start S3 term 2 log 1 2:x=4 commit 1\nat 0ms timeout S1\nafter 10ms settle S1 S2\ndrop all\n\
         after 10ms timeout S3\ndrop all\ntimeout S3\nsettle S2 S3\ndeliver S3->S1 vote\nsettle\n\
         note S3 leads term 4, and all servers have its entry 2.\ndrop all\nafter 10ms timeout S1\ndeliver S1->S2 vote\n\
         deliver S2->S1 vote-reply\ndrop all\nafter 0ms write x=5 to S1\ndrop all\n\
         note S1 leads term 5. No other server has its new entry.\ncrash S1\nafter 10ms timeout S2\ndeliver S2->S3 vote\n\
         deliver S3->S2 vote-reply\n",
    ),
    // The new leader S2 knows an earlier commit of the term before its own one, and not the last one.
    (
        "may-read",
        "raft 1\nservers 3\nclients 2\nset network manual\nset election-timeout 5s..6s\nset reads index\nset no-op off\n\
         at 0ms timeout S1\nsettle\nwrite x=1 to S1 by C1\nafter 10ms settle S1 S2\nheartbeat S1\nsettle S1 S2\n\
         after 50ms write x=2 to S1 by C1\nafter 10ms settle S1 S2\nafter 50ms drop all\n\
         note S1 has committed x=2, and C1 knows it. S1 crashes.\ncrash S1\nafter 10ms timeout S2\nsettle S2 S3\ndrop all\n\
         read x from S2 by C2\nafter 20ms\nheartbeat S2\nsettle S2 S3\nafter 50ms note S2 has had the time to answer.\n",
    ),
    // The mistake of 2015, by leaders of two successive terms.
    (
        "may-change-in-term",
        "raft 1\nservers 4\nspares S5\nset network manual\nset election-timeout 5s..6s\nset no-op off\n\
         at 0ms timeout S1\nsettle S1 S2 S3 S4\nwrite x=1 to S1\nsettle S1 S2 S3 S4\nheartbeat S1\nsettle S1 S2 S3 S4\n\
         reconfigure S1 S2 S3 S4 S5\nafter 10ms settle S1 S5\ndrop all\n\
         note S1 has committed x=1. Only S5 has received the change that adds S5.\nafter 20ms timeout S2\n\
         deliver S2->S3 vote\ndeliver S2->S4 vote\ndeliver S3->S2 vote-reply\ndeliver S4->S2 vote-reply\ndrop all\n\
         remove S1 via S2\nafter 10ms settle S2 S3\nnote S2 leads term 2. It has received the request to remove S1.\n\
         drop all\ncrash S1\nrestart S1\nafter 20ms timeout S1\ndrop all\nafter 20ms timeout S1\nsettle S1 S4 S5\n\
         note S1 has requested votes with the members that it knows.\n",
    ),
    // S2 times out although it hears from S1, and wins with the vote of S3 during the lease that it has confirmed.
    (
        "resets-timer",
        "raft 1\nservers 3\nclients 2\nset latency 2ms\nset check-quorum on\nset reads lease\n\
         set election-timeout 400ms..410ms\nset never-leads on on S3\nat 0ms cut S1-S3\ntimeout S1\n\
         at 100ms write x=1 to S1 by C1\nat 380ms isolate S1\nnote S1 is cut off. S2 has just confirmed its lease.\n\
         at 450ms write x=2 to S2 by C1\nat 500ms read x from S1 by C2\nat 520ms note S1 has answered the read.\n",
    ),
    // The answer to a heartbeat confirms its lease after the time of the lease.
    (
        "lease-ends",
        "raft 1\nservers 3\nclients 2\nset latency 10ms\nset heartbeat 20ms\nset election-timeout 150ms..200ms\n\
         set check-quorum on\nset reads lease\nat 0ms timeout S1\nat 200ms write x=1 to S1 by C1\n\
         at 409ms\nhold S2->S1\nhold S3->S1\nat 458ms\ncut S1->S2\ncut S1->S3\nnote S1 gets no more answers.\n\
         at 612ms deliver S3->S1 append-reply #1\nat 615ms timeout S2\nat 640ms write x=2 to S2 by C1\n\
         at 690ms deliver S2->S1 append-reply #1\nnote The answer to an old heartbeat arrives.\n\
         at 691ms read x from S1 by C2\nat 720ms note S1 has answered the read.\n",
    ),
];

/// Returns the search for a violation in the known runs of these rules.
pub fn known_runs(rules: &[EditedRule]) -> Trials {
    Trials::for_violation(rules.iter().flat_map(|edited| runs_of(edited, rules)))
}

/// Returns the search for a run without a violation in which the cluster does worse than with the paper's rules: first
/// the runs of the bugs that replace the same rules, then simple runs.
pub fn worse_runs(rules: &[EditedRule]) -> Trials {
    let bugs = rules.iter().flat_map(|edited| bugs_of(edited.rule));
    let without_violation = bugs.filter(|(bug, _)| bug.row().breaks.is_none());
    // These runs keep their expectations, which describe the harm that the search looks for.
    let runs = without_violation.map(|(bug, text)| with_rules(text, bug.row().as_rule(), rules));
    Trials::for_stall(rules).after_effects(runs)
}

/// Returns the known runs of one rule, with all edited rules.
fn runs_of(edited: &EditedRule, rules: &[EditedRule]) -> Vec<Scenario> {
    let name = edited.rule.name();
    let mut runs = Vec::new();
    let mut add = |text: &str, bug_rule| runs.push(without_expectations(with_rules(text, bug_rule, rules)));

    for exercise in RULES.iter().filter(|exercise| exercise.name == name) {
        add(exercise.text, None);
    }
    for (bug, text) in bugs_of(edited.rule) {
        add(text, bug.row().as_rule());
    }
    for (_, text) in EXTRA_RUNS.iter().filter(|(rule, _)| *rule == name) {
        add(text, None);
    }
    if name == "majority" {
        for servers in 2..=MAX_SERVERS {
            add(&two_halves(servers), None);
        }
    }
    runs
}

/// Returns the bugs that replace a rule, each with the text of its run.
fn bugs_of(rule: Rule) -> impl Iterator<Item = (Bug, &'static str)> {
    // The rule of a bug is a line such as `may-vote-for = true`.
    let defines_rule = move |line: &str| line.split(" = ").next() == Some(rule.name());
    let bugs = BROKEN.iter().filter_map(|shipped| Some((Bug::find(shipped.name)?, shipped.text)));
    bugs.filter(move |(bug, _)| bug.row().as_rule().is_some_and(defines_rule))
}

/// Returns the text of a run with a partition into two halves, and an election in each half.
fn two_halves(servers: usize) -> String {
    let names = |part: std::ops::RangeInclusive<usize>| part.map(|n| format!(" S{n}")).collect::<String>();
    let next = servers / 2 + 1;
    let first = names(1..=servers / 2);
    let second = names(next..=servers);
    format!(
        "raft 1\nservers {servers}\nset latency 10ms\nset election-timeout 5s..6s\n\
         at 0ms\npartition{first} |{second}\ntimeout S1\ntimeout S{next}\nafter 100ms note Both elections are over.\n"
    )
}

/// Returns a run with these rules instead of its own rule or bug. For the run of a bug, `bug_rule` is that bug written
/// as a rule.
fn with_rules(text: &str, bug_rule: Option<&str>, rules: &[EditedRule]) -> Scenario {
    let names: Vec<&str> = rules.iter().map(|edited| edited.rule.name()).collect();
    let run = parse(text).expect("the runs are valid").scenario;
    let mut run = Scenario {
        title: format!("Counterexample: {}", names.join(", ")),
        about: Vec::new(),
        bugs: Vec::new(),
        rules: rules.to_vec(),
        rules_to_write: Vec::new(),
        ..run
    };

    // Remove the questions, which are about the run's own rule. A bug's notes are true only with exactly its rule.
    let keeps_notes = bug_rule.is_none_or(|bug_rule| matches!(rules, [only] if only.to_string() == bug_rule));
    for step in &mut run.steps {
        step.actions.retain(|action| match action {
            Action::Mark(_) | Action::Expect { .. } => true,
            Action::Note(_) => keeps_notes,
            _ => !action.is_remark(),
        });
    }
    run
}

/// Returns the run without its expectations, which can differ with another rule.
fn without_expectations(mut run: Scenario) -> Scenario {
    for step in &mut run.steps {
        step.actions.retain(|action| !matches!(action, Action::Expect { .. }));
    }
    run
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use raft_sim_classroom::exercise::{Exercise, Verdict};
    use raft_sim_engine::checks::safety::SafetyProperty::{
        self, ElectionSafety, LeaderCompleteness, LogMatching, ReadFreshness, StateMachineSafety,
    };
    use raft_sim_engine::world::event_log::Trace;
    use raft_sim_engine::world::run::Run;
    use raft_sim_scenario::format;

    use super::*;

    fn finished(scenario: &Scenario) -> Run {
        let mut run = Run::new(Arc::new(scenario.clone()), &mut Trace::silent());
        assert!(run.finish(100_000, &mut Trace::silent()));
        run
    }

    fn violated(run: &Run) -> Option<SafetyProperty> {
        run.world().checker().violations().first().map(|violation| violation.property())
    }

    /// Checks that a wrong rule fails in a known run. The run has these words.
    #[track_caller]
    fn check(rule: &str, property: SafetyProperty, words: &str) {
        let edited = EditedRule::parse(rule).expect("a rule");
        let found = known_runs(&[edited]).finish().unwrap_or_else(|| panic!("{rule}: no known run"));
        let text = format(&found);
        assert!(text.contains(words), "{rule}:\n{text}");
        // The text is a scenario that people can open, and `raftlab check` accepts it.
        let run = finished(&parse(&text).expect("a scenario").scenario);
        assert_eq!((violated(&run), run.failures()), (Some(property), &[][..]), "{rule}:\n{text}");
        assert_eq!(run.unexpected_violations(), [], "{rule}:\n{text}");
    }

    /// The answers that people often give first, each with the run that is known for it.
    #[test]
    fn a_common_wrong_answer_leads_to_its_classic_counterexample() {
        // Half of the voters are a majority.
        check("majority = voters / 2", ElectionSafety, "partition S1 S2 | S3 S4");
        // Three servers are always a majority.
        check("majority = 3", ElectionSafety, "partition S1 S2 S3 | S4 S5 S6");
        // A server votes for each candidate.
        check("may-vote-for = true", ElectionSafety, "timeout S3");
        // Each message with a vote counts.
        check("counts-vote = true", ElectionSafety, "duplicate S2->S1 vote-reply");
        // The longer log wins.
        check("up-to-date = candidate.index >= voter.index", LeaderCompleteness, "log 1 1:x=1 1:x=2 1:x=3");
        // Only the last term counts.
        check("up-to-date = candidate.term >= voter.term", LeaderCompleteness, "crash S1");
        // A message of an old leader is as good as any other.
        check("accepts-leader = true", LeaderCompleteness, "deliver S1->S2 append");
        // Entries are stored without a check of the previous entry.
        check("previous-matches = true", LogMatching, "deliver S2->S1 append");
        // A follower replaces everything after the previous entry.
        check("conflicts = true", LeaderCompleteness, "duplicate S1->S2 append");
        // Only entries of older terms are replaced.
        check("conflicts = own-term < leader-term", LogMatching, "3:x=3");
        // A follower keeps all its entries.
        check("conflicts = false", LogMatching, "3:x=3");
        // A follower commits what its leader has committed.
        check("follower-commit = leader-commit", StateMachineSafety, "heartbeat S2");
        // An entry on a majority is committed, whatever its term is: Figure 8.
        check("counts-for-commit = true", LeaderCompleteness, "(c) of Figure 8");
        // A leader answers reads from its own state.
        check("read-needs-round = false", ReadFreshness, "partition S1 | S2 S3");
        // A lease that nobody confirmed in time lasts until somebody does.
        check("lease-ends = confirmed", ReadFreshness, "hold S2->S1");
        // Only a vote resets the timer, so a follower starts an election during a lease.
        check("resets-timer = grants-vote", ReadFreshness, "set reads lease");
        // Rules that are wrong by one.
        check("match-after-rejection = previous - 1", LeaderCompleteness, "write x=3");
        check("match-after-election = match-index - 1", LeaderCompleteness, "write x=5");
        check("may-read = committed-term + 1 >= term", ReadFreshness, "write x=2");
        check("may-change-in-term = committed-term + 1 >= term", LeaderCompleteness, "remove S1 via S2");
        // A new leader can change the members at once: the mistake of 2015.
        check("may-change-in-term = true", LeaderCompleteness, "remove S1 via S2");
    }

    /// Each bug without a violation makes the cluster worse, and so does another rule with the same effect.
    #[test]
    fn a_rule_without_a_violation_fails_in_the_run_of_its_bug() {
        let of_bugs = Bug::all().filter(|bug| bug.row().breaks.is_none()).filter_map(|bug| bug.row().as_rule());
        let others = ["answers-vote-request = voter and true", "snapshot-base = last.index@own-term"];
        for rule in of_bugs.chain(others) {
            let found = worse_runs(&[EditedRule::parse(rule).expect("a rule")]).finish();
            let text = format(&found.unwrap_or_else(|| panic!("{rule}: no run")));
            let run = finished(&parse(&text).expect("a scenario").scenario);
            assert_eq!((violated(&run), run.failures()), (None, &[][..]), "{rule}:\n{text}");
            assert!(text.trim_end().lines().next_back().is_some_and(|end| end.contains("stop ")), "{rule}:\n{text}");
        }
    }

    #[test]
    fn the_papers_rules_fail_in_no_known_run() {
        let papers: Vec<EditedRule> = Rule::all().map(Rule::paper).collect();
        assert_eq!((known_runs(&papers).finish(), worse_runs(&papers).finish()), (None, None));
    }

    /// The run of each step fails with the given rule and passes with the paper's.
    #[test]
    fn each_exercise_has_a_wrong_rule_and_accepts_the_papers() {
        for shipped in RULES {
            let parsed = parse(shipped.text).expect("a scenario");
            let scenario = &parsed.scenario;
            let [rule] = scenario.rules_to_write[..] else { panic!("{} has one rule", shipped.name) };
            assert_eq!(rule.name(), shipped.name);
            assert!(violated(&finished(scenario)).is_some(), "{} fails at first", shipped.name);
            let exercise = Exercise::new(scenario.clone()).expect("an exercise");
            let given = exercise.grade_text(shipped.text).verdict;
            assert!(matches!(given, Verdict::RuleWrong { .. }), "{}: {given}", shipped.name);
            let right = Scenario { rules: vec![rule.paper()], ..scenario.clone() };
            let run = finished(&right);
            assert_eq!((violated(&run), run.failures()), (None, &[][..]), "{}", shipped.name);
            assert_eq!(exercise.grade_text(&format(&right)).verdict, Verdict::RulesRight, "{}", shipped.name);
            // Release 0.2.0 has left the paper's own text out of a student's link.
            let without = Scenario { rules: Vec::new(), ..scenario.clone() };
            assert_eq!(exercise.grade_text(&format(&without)).verdict, Verdict::RulesLeftOut, "{}", shipped.name);
        }
    }
}
