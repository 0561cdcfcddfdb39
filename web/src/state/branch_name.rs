//! The name of a branch that the user has not named: its first difference from the open run.

use raft_core::Time;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Scenario, Trigger, format_action, text};

/// Returns the first thing that happens in only one of two branches, as a name for the other one.
pub fn first_difference(here: &Scenario, other: &Scenario) -> Text {
    if here.bugs != other.bugs || here.rules != other.rules {
        return text!("other rules");
    }
    if here.seed != other.seed || here.settings != other.settings || here.servers != other.servers {
        return text!("other settings");
    }
    let shared = actions(here).zip(actions(other)).take_while(|(ours, theirs)| ours == theirs).count();
    let words = |action| Text::verbatim(format_action(action));
    let without = |action| text!("without “{action}”", action = words(action));
    match [here, other].map(|scenario| actions(scenario).nth(shared)) {
        [Some((ours, action)), Some((theirs, _))] if time(ours) < time(theirs) => without(action),
        [_, Some((_, action))] => words(action),
        [Some((_, action)), None] => without(action),
        [None, None] => text!("the same actions"),
    }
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
    fn a_branch_is_named_after_the_earliest_action_that_only_one_side_has() {
        check_name("at 2s crash S1", "at 5s set replication pipelined", "without “crash S1”");
        check_name("at 5s set replication pipelined", "at 2s crash S1", "crash S1");
        check_name("at 2s crash S1", "at 2s crash S2", "crash S2");
        check_name("at 2s crash S1", "when leader crash S2", "without “crash S1”");
        check_name("at 1s heal\nat 2s crash S1", "at 1s heal\nat 1.5s stop Look.", "without “crash S1”");
        check_name("at 2s crash S1", "seed 9\nat 2s crash S1", "other settings");
        check_name("at 1s stop Look.", "", "the same actions");
    }
}
