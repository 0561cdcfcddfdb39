//! The settings without which the simulator does not ask a rule, so that an edit of this rule changes no run.

use super::Rule;
use crate::settings::{Reads, Replication, Settings};
use crate::text::Text;
use crate::{Action, Scenario};

/// The settings that a rule needs.
struct Condition {
    is_met: fn(&Settings) -> bool,
    sentence: Text,
}

impl Rule {
    fn condition(self) -> Option<Condition> {
        Some(match self.name() {
            "grants-pre-vote" => Condition {
                is_met: |settings| settings.pre_vote,
                sentence: text!(
                    "The simulator applies this rule only with \"set pre-vote on\", and only while a server hears from a leader."
                ),
            },
            "pre-vote-term" => Condition {
                is_met: |settings| settings.pre_vote,
                sentence: text!("The simulator applies this rule only with \"set pre-vote on\"."),
            },
            "ignores-candidates" => Condition {
                is_met: |settings| settings.pre_vote || settings.check_quorum,
                sentence: text!(
                    "For a follower, hears-leader can be true only with \"set check-quorum on\" or \"set pre-vote on\"."
                ),
            },
            "stream-begins" | "stream-follows" | "match-after-heartbeat" | "heartbeat-commit" => Condition {
                is_met: |settings| settings.replication == Replication::Streaming,
                sentence: text!("The simulator applies this rule only with \"set replication streaming\"."),
            },
            "may-read" | "read-needs-round" => Condition {
                is_met: |settings| matches!(settings.reads, Reads::Index | Reads::Lease),
                sentence: text!(
                    "The simulator applies this rule only with \"set reads index\" or \"set reads lease\"."
                ),
            },
            "lease-ends" => Condition {
                is_met: |settings| settings.reads == Reads::Lease,
                sentence: text!("The simulator applies this rule only with \"set reads lease\"."),
            },
            _ => return None,
        })
    }

    /// Says when the simulator applies this rule; `None` if the default settings are enough.
    pub(super) fn when_applied(self) -> Option<Text> {
        self.condition().map(|condition| condition.sentence)
    }

    /// Returns true if a mistake in this rule can make a read outdated, but only with leases.
    pub fn protects_leases(self) -> bool {
        matches!(self.name(), "lease-ends" | "resets-timer" | "ignores-candidates")
    }

    /// Says that only leases make this rule a matter of safety; `None` for other rules, and for one that the simulator
    /// applies only with leases anyway.
    pub(super) fn when_unsafe(self) -> Option<Text> {
        let is_always_about_leases = self.name() == "lease-ends";
        (self.protects_leases() && !is_always_about_leases).then(|| {
            text!("Safety depends on this rule only with leases (\"set reads lease\"): a read can then be outdated.")
        })
    }

    /// Names the setting that this rule needs, if no server of the scenario ever has it.
    pub fn missing_setting(self, scenario: &Scenario) -> Option<Text> {
        let Condition { is_met, sentence } = self.condition()?;
        let actions = scenario.actions();
        let later = actions.filter_map(|action| if let Action::Set(set) = action { Some(set) } else { None });

        let mut settings = Settings::default();
        for set in scenario.settings.iter().chain(later) {
            settings.apply(&set.change);
            if is_met(&settings) {
                return None;
            }
        }
        Some(sentence)
    }
}
