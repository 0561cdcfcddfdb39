//! The differences between a branch and the open run. The first one names a branch that the user has not named.

use raft_core::Time;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Scenario, Trigger, format_action, text};

use crate::text::common::moment;

/// The number of steps that a list of differences names for each run.
const MAX_NAMED_STEPS: usize = 3;

/// Returns the first thing that happens in only one of two branches, as a name for the other one.
pub fn first_difference(here: &Scenario, other: &Scenario) -> Text {
    if let Some(first) = setup_differences(here, other).into_iter().next() {
        return first;
    }

    let shared_count = actions(here).zip(actions(other)).take_while(|(ours, theirs)| ours == theirs).count();
    let our_next = actions(here).nth(shared_count);
    let their_next = actions(other).nth(shared_count);

    // The earlier of the two actions names the other branch, which either has it or lacks it.
    let with = |action| Text::verbatim(format_action(action));
    let without = |action| text!("without “{action}”", action = with(action));
    match (our_next, their_next) {
        (Some((our_trigger, ours)), Some((their_trigger, _))) if time(our_trigger) < time(their_trigger) => {
            without(ours)
        }
        (_, Some((_, theirs))) => with(theirs),
        (Some((_, ours)), None) => without(ours),
        (None, None) => text!("the same actions"),
    }
}

/// Lists the differences of two branches if there are several, so that nobody credits the first with the result.
pub fn all_differences(here: &Scenario, other: &Scenario) -> Option<Text> {
    let ours = own_steps(here, other);
    let theirs = [setup_differences(here, other), own_steps(other, here)].concat();
    if ours.len() + theirs.len() < 2 {
        return None;
    }

    let mut sentences = vec![text!("The runs differ in more than one change.")];
    if !ours.is_empty() {
        sentences.push(text!("Only this run has {changes}.", changes = Text::list(ours)));
    }
    if !theirs.is_empty() {
        sentences.push(text!("Only the other branch has {changes}.", changes = Text::list(theirs)));
    }
    Some(Text::sentences(sentences))
}

fn setup_differences(here: &Scenario, other: &Scenario) -> Vec<Text> {
    let mut differences = Vec::new();
    if !here.has_same_rules(other) {
        differences.push(other_rules(here, other));
    }
    if !here.has_same_settings(other) {
        differences.push(text!("other settings"));
    }
    differences
}

/// Names an expression that only one of two runs has, so that the branches of several edits differ in their names.
fn other_rules(here: &Scenario, other: &Scenario) -> Text {
    let only_in = |run: &Scenario, lacking: &Scenario| {
        run.rules.iter().find(|rule| !lacking.rules.contains(rule)).map(|rule| Text::verbatim(format!("rule {rule}")))
    };
    match (only_in(other, here), only_in(here, other)) {
        (Some(theirs), _) => theirs,
        (None, Some(ours)) => text!("without “{action}”", action = ours),
        (None, None) => text!("other rules"),
    }
}

/// Names the steps that another run lacks. One click can make several actions, and the first stands for them.
fn own_steps(run: &Scenario, other: &Scenario) -> Vec<Text> {
    let mut names = Vec::new();
    for step in run.steps.iter().filter(|step| !other.steps.contains(step)) {
        let Some(action) = step.actions.iter().find(|action| !action.is_remark()) else { continue };
        let action = Text::verbatim(format_action(action));
        names.push(match step.trigger {
            Trigger::At(time) => text!("“{action}” at {time}", action, time = moment(time)),
            _ => text!("“{action}”", action),
        });
    }

    if names.len() > MAX_NAMED_STEPS {
        let count = names.split_off(MAX_NAMED_STEPS).len();
        names.push(text!("{count} more", count));
    }
    names
}

/// Returns the actions that change the cluster, each with the trigger of its step.
fn actions(scenario: &Scenario) -> impl Iterator<Item = (&Trigger, &Action)> {
    let all = scenario.steps.iter().flat_map(|step| step.actions.iter().map(|action| (&step.trigger, action)));
    all.filter(|(_, action)| !action.is_remark())
}

/// Returns the time of a step. One without a time was still waiting when the user acted, so it counts as later.
fn time(trigger: &Trigger) -> Time {
    if let Trigger::At(time) = trigger { *time } else { Time(u64::MAX) }
}

#[cfg(test)]
mod tests {
    use raft_sim_scenario::parse;

    use super::*;

    #[track_caller]
    fn check_name(here: &str, other: &str, expected: &str) {
        let [here, other] = [here, other].map(|text| parse(&format!("raft 1\n{text}")).expect("a scenario").scenario);
        assert_eq!(first_difference(&here, &other), expected);
    }

    #[test]
    fn a_later_change_of_the_other_branch_is_named_too() {
        let read = |steps: &str| parse(&format!("raft 1\nat 1s heal\n{steps}")).expect("a scenario").scenario;
        let here = read("at 2s set batch 128");
        assert_eq!(all_differences(&here, &read("at 3s stop Look.")), None);
        let said = all_differences(&here, &read("at 5s set window 8")).expect("two changes");
        assert!(said.contains("this run has “set batch 128”") && said.contains("branch has “set window 8”"), "{said}");
    }

    #[test]
    fn a_branch_is_named_after_the_earliest_action_that_only_one_side_has() {
        check_name("at 2s crash S1", "at 5s set replication pipelined", "without “crash S1”");
        check_name("at 5s set replication pipelined", "at 2s crash S1", "crash S1");
        check_name("at 2s crash S1", "at 2s crash S2", "crash S2");
        check_name("at 2s crash S1", "when leader crash S2", "without “crash S1”");
        check_name("at 1s heal\nat 2s crash S1", "at 1s heal\nat 1.5s stop Look.", "without “crash S1”");
        check_name("at 2s crash S1", "seed 9\nat 2s crash S1", "other settings");
        check_name("rule majority = 2", "rule majority = 1", "rule majority = 1");
        check_name("rule majority = 2", "", "without “rule majority = 2”");
        check_name("at 1s stop Look.", "", "the same actions");
    }
}
