//! The rules of a run: those of the paper, except for the bugs and the edited rules of its scenario.

use alloc::string::ToString;
use alloc::vec::Vec;
use core::fmt;
use core::hash::{Hash, Hasher};

use raft_sim_scenario::bugs::{Bug, Change};
use raft_sim_scenario::rule::{EditedRule, RuleTable};

use super::broken_rules::Habits;

/// The rules of a run: the paper's, except for the bugs and the edited rules.
#[derive(Clone)]
pub struct InForce {
    /// The bugs, as the scenario lists them.
    pub bugs: Vec<Bug>,
    /// The edited rules, as the scenario lists them.
    pub edited: Vec<EditedRule>,
    /// The protocol's rules after both are applied.
    pub rules: RuleTable,
    /// The behaviour of the hosts.
    pub habits: Habits,
}

impl InForce {
    /// The rules with these bugs.
    pub fn new(bugs: &[Bug]) -> InForce {
        InForce::with_edits(bugs, &[])
    }

    /// The rules with these bugs and edits. An edited rule has priority over a bug.
    pub fn with_edits(bugs: &[Bug], edited: &[EditedRule]) -> InForce {
        let mut rules = RuleTable::default();
        let mut habits = Habits::default();
        for bug in Bug::deciding(bugs) {
            match bug.row().change {
                Change::Rule(line) => rules.edit(EditedRule::parse(line).expect("the rule of a bug is valid")),
                Change::Host(mistake) => habits.adopt(mistake),
                Change::Statement | Change::Paxos(_) => {}
            }
        }

        for rule in edited {
            rules.edit(rule.clone());
        }
        InForce { bugs: bugs.to_vec(), edited: edited.to_vec(), rules, habits }
    }

    /// Returns the rules of Multi-Paxos with these bugs.
    pub(crate) fn paxos(&self) -> raft_paxos::Rules {
        let mut rules = raft_paxos::Rules::PAPER;
        for bug in Bug::deciding(&self.bugs) {
            if let Change::Paxos(change) = bug.row().change {
                change(&mut rules);
            }
        }
        rules
    }
}

// The two lists determine the other fields.
impl PartialEq for InForce {
    fn eq(&self, other: &InForce) -> bool {
        (&self.bugs, &self.edited) == (&other.bugs, &other.edited)
    }
}

impl Eq for InForce {}

impl Hash for InForce {
    fn hash<H: Hasher>(&self, state: &mut H) {
        (&self.bugs, &self.edited).hash(state);
    }
}

impl fmt::Debug for InForce {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let bugs = self.bugs.iter().map(|bug| bug.name().to_string());
        f.debug_list().entries(bugs.chain(self.edited.iter().map(ToString::to_string))).finish()
    }
}
