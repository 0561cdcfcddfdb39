//! The violations that a scenario expects, because one of its lines names them.

use super::{Action, Predicate, Scenario, Trigger};
use crate::property::SafetyProperty;

impl Scenario {
    /// Returns true if a goal, a `when` or an `expect` names the violation of a safety property, or if the scenario has
    /// a wrong rule that the reader must write.
    pub fn expects_violation(&self, property: SafetyProperty) -> bool {
        let goals = self.goals.iter().map(|goal| &goal.predicate);
        let triggers = self.steps.iter().filter_map(|step| match &step.trigger {
            Trigger::When { predicate, .. } => Some(predicate),
            _ => None,
        });
        let expected = self.actions().filter_map(|action| match action {
            Action::Expect { predicate, .. } => Some(predicate),
            _ => None,
        });

        // A rule that the reader must write is wrong at first.
        !self.rules_to_write.is_empty()
            || goals.chain(triggers).chain(expected).any(|predicate| can_cause(predicate, property, true))
    }
}

/// Returns true if a violation of `property` can give a predicate the `wanted` truth value.
fn can_cause(predicate: &Predicate, property: SafetyProperty, wanted: bool) -> bool {
    match predicate {
        Predicate::And(parts) | Predicate::Or(parts) => parts.iter().any(|part| can_cause(part, property, wanted)),
        Predicate::Not(inner) => can_cause(inner, property, !wanted),
        Predicate::Violated(named) => wanted && *named == property,
        // `safe` does not cover linearizability, which is checked only on request.
        Predicate::Safe => !wanted && property != SafetyProperty::Linearizability,
        Predicate::Linearizable => !wanted && property == SafetyProperty::Linearizability,
        _ => false,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::parse;

    #[test]
    fn a_violation_is_expected_if_a_line_names_it() {
        let two_leaders = SafetyProperty::ElectionSafety;
        for (line, expects) in [
            ("goal violated election-safety within 1s", true),
            ("when violated election-safety within 1s note x", true),
            ("after 1s expect leader and violated election-safety", true),
            ("after 1s expect not safe", true),
            ("after 1s expect safe", false),
            ("after 1s expect not violated election-safety", false),
            ("after 1s expect violated log-matching", false),
            ("after 1s expect not linearizable", false),
            ("after 1s note violated election-safety", false),
        ] {
            let scenario = parse(&alloc::format!("raft 1\n{line}\n")).expect(line).scenario;
            assert_eq!(scenario.expects_violation(two_leaders), expects, "{line}");
        }
    }
}
