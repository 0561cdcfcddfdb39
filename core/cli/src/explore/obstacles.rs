//! The reasons why a search cannot show a bug or an edited rule. Without them, "no schedule found" would look like
//! evidence that the mistake is harmless.

use raft_sim_engine::checks::safety::SafetyProperty;
use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_explore::{Budget, Start};
use raft_sim_scenario::budget::Fault;
use raft_sim_scenario::rule::EditedRule;
use raft_sim_scenario::{Reads, Scenario, Settings};

/// The rules that apply only to a change of the members.
const RULES_OF_CHANGES: [&str; 6] =
    ["needs-joint", "joint-majority", "may-change-in-term", "may-change-again", "election-config", "changes-by-log"];

/// Returns a sentence for each bug or rule of a search that cannot violate safety in it.
pub fn of(start: &Start, budget: &Budget) -> Vec<String> {
    let (bugs, moment) = match start {
        Start::Anywhere(bugs) => (bugs, None),
        Start::Moment(scenario, world) => (&scenario.bugs, Some((&**scenario, world.settings().all()))),
    };
    let scenario = moment.map(|(scenario, _)| scenario);

    let mut obstacles = Vec::new();
    for &bug in bugs {
        let setting = || moment.and_then(|(scenario, settings)| missing_setting(bug, scenario, settings));
        let obstacle = match bug.row().breaks {
            None => Some("it only stops progress, and the search looks for a violation of safety".into()),
            Some(_) => setting().or_else(|| missing_fault(bug, scenario, budget)),
        };
        obstacles.extend(obstacle.map(|why| format!("the search cannot show the bug {}: {why}", bug.name())));
    }

    for rule in scenario.iter().flat_map(|scenario| &scenario.rules).map(|edited| edited.rule) {
        let advice = scenario.and_then(|scenario| rule.missing_setting(scenario));
        obstacles.extend(advice.map(|advice| format!("the search cannot test the rule {}. {advice}", rule.name())));
    }
    obstacles
}

/// Names a setting that a bug needs, and that the start lacks. A search does not change these settings.
fn missing_setting(bug: Bug, scenario: &Scenario, settings: &Settings) -> Option<String> {
    let needs = |lines: &str| Some(format!("it needs {lines} in the scenario of --from"));
    match bug.row().breaks? {
        SafetyProperty::ExactlyOnce if !settings.sessions => needs("\"set sessions on\""),
        SafetyProperty::ReadFreshness if rule_of(bug)?.rule.protects_leases() => {
            let has_leases = settings.reads == Reads::Lease && settings.check_quorum;
            if has_leases { None } else { needs("\"set reads lease\" and \"set check-quorum on\"") }
        }
        _ => {
            let advice = rule_of(bug)?.rule.missing_setting(scenario)?;
            Some(format!("it changes a rule that this cluster does not use. {advice}"))
        }
    }
}

/// Names a kind of step that a bug needs, and that neither the budget nor the start has.
fn missing_fault(bug: Bug, scenario: Option<&Scenario>, budget: &Budget) -> Option<String> {
    let needed = match bug.row().breaks? {
        SafetyProperty::ExactlyOnce | SafetyProperty::ReadFreshness => Fault::Request,
        _ if bug.is_about_durability() => Fault::Crash,
        _ if RULES_OF_CHANGES.contains(&rule_of(bug)?.rule.name()) => Fault::Change,
        _ => return None,
    };

    let mut earlier = scenario.iter().flat_map(|scenario| scenario.actions());
    let is_possible = budget.left(needed) > 0 || earlier.any(|action| Fault::of(action) == Some(needed));
    (!is_possible).then(|| format!("--budget allows {}: write \"{}\"", needed.counted(0), needed.counted(3)))
}

fn rule_of(bug: Bug) -> Option<EditedRule> {
    EditedRule::parse(bug.row().as_rule()?).ok()
}
