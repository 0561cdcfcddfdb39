//! The choice of mechanisms. It holds for a whole run, so that the picture can reserve their room.

use raft_core::Time;
use raft_sim_engine::world::World;
use raft_sim_scenario::bugs::{self, HostMistake};
pub use raft_sim_scenario::document::Mechanism;
use raft_sim_scenario::document::PICTURE_MECHANISMS;
use raft_sim_scenario::labels::Labels;
use raft_sim_scenario::{Action, Change, Network, Protocol, Reads, Replication, Scenario, Scope, Set};

/// The words with which a caption makes a mechanism its subject.
const KEYWORDS: [(&str, Mechanism); 7] = [
    ("nextIndex", Mechanism::NextIndex),
    ("matchIndex", Mechanism::NextIndex),
    ("commitIndex", Mechanism::CommitIndex),
    ("lastApplied", Mechanism::CommitIndex),
    ("serial number", Mechanism::Sessions),
    ("CheckQuorum", Mechanism::CheckQuorum),
    ("session", Mechanism::Sessions),
];

/// The time of a disk write from which a reader can see it.
const VISIBLE_WRITE: Time = Time::millis(5);

/// A set of mechanisms. The default is empty.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct MechanismSet {
    shown: u16,
    /// Those that the run is about. They also appear while nothing unusual happens.
    subjects: u16,
}

impl MechanismSet {
    /// Returns the mechanisms among the words of a lesson's `show`.
    pub fn named(words: &[&str]) -> MechanismSet {
        let mut set = MechanismSet::default();
        for (word, mechanism) in PICTURE_MECHANISMS {
            set.add_subject(mechanism, words.contains(&word));
        }
        set
    }

    /// Returns the mechanisms that a scenario uses. Its world, at any time, has the settings of its preset.
    pub fn used_by(scenario: &Scenario, labels: &Labels, world: &World) -> MechanismSet {
        use Mechanism::{NextIndex, Sessions, Snapshots, Violations, Votes, Waiting};
        let mut set = MechanismSet::default();
        // On a whiteboard, a later move must not change the earlier stops.
        if !labels.is_drawn(scenario) {
            let settings = world.settings().all();
            set = MechanismSet::of_text(scenario);
            set.add(Votes, true);
            set.add(Sessions, true);
            set.add(Waiting, settings.network == Network::Auto);
            for change in [
                Change::Reads(settings.reads),
                Change::CheckQuorum(settings.check_quorum),
                Change::Replication(settings.replication),
            ] {
                set.add_setting(&Set { change, on: Scope::All }, scenario);
            }
        }
        [Violations, NextIndex, Snapshots].into_iter().for_each(|mechanism| set.add(mechanism, true));
        set
    }

    /// Returns the mechanisms that the settings, bugs, steps and captions of a scenario ask for.
    pub fn of_text(scenario: &Scenario) -> MechanismSet {
        use Mechanism::{CheckQuorum, Durability, Sessions, Voters};
        let mut set = MechanismSet::default();
        set.add(Voters, !scenario.learners.is_empty());
        scenario.settings.iter().for_each(|setting| set.add_setting(setting, scenario));
        for bug in &scenario.bugs {
            set.add(Durability, bug.is_about_durability());
            set.add_subject(CheckQuorum, matches!(bug.row().change, bugs::Change::Host(HostMistake::OmitsCheckQuorum)));
        }
        for step in &scenario.steps {
            let crashes = step.actions.iter().filter(|action| matches!(action, Action::Crash(_))).count();
            set.add(Durability, crashes >= scenario.servers.len().max(2));
            for action in &step.actions {
                match action {
                    Action::Set(setting) => set.add_setting(setting, scenario),
                    Action::Reconfigure { .. } | Action::ForceNewCluster(_) => set.add(Voters, true),
                    Action::Wipe(_) | Action::Lose { .. } | Action::ForgetVote(_) => set.add(Durability, true),
                    Action::Retry(_) => set.add_subject(Sessions, true),
                    _ if let Some(text) = action.caption().or(action.reason()) => set = set.with_subjects_of(text),
                    _ => {}
                }
            }
        }
        set
    }

    /// Returns the set with the mechanisms that a text calls by their names, such as `nextIndex`.
    #[must_use]
    pub fn with_subjects_of(mut self, text: &str) -> MechanismSet {
        KEYWORDS.into_iter().for_each(|(word, mechanism)| self.add_subject(mechanism, text.contains(word)));
        self
    }

    fn add_setting(&mut self, setting: &Set, scenario: &Scenario) {
        match setting.change {
            Change::Reads(reads @ (Reads::Index | Reads::Lease)) => {
                self.add(Mechanism::Reads, true);
                self.add(Mechanism::Leases, reads == Reads::Lease);
            }
            Change::CheckQuorum(is_on) => self.add(Mechanism::CheckQuorum, is_on),
            Change::Fsync(time) => self.add(Mechanism::Durability, time >= VISIBLE_WRITE),
            Change::Replication(kind) => self.add(Mechanism::Windows, kind != Replication::StopAndWait),
            Change::SnapshotEvery(entries) => self.add(Mechanism::Snapshots, entries > 0),
            Change::Bandwidth(bytes) => self.add(Mechanism::Windows, bytes > 0),
            // Between sites, slow links are normal.
            Change::Latency(_) => self.add(Mechanism::Windows, setting.on != Scope::All && scenario.sites.is_empty()),
            _ => {}
        }
    }

    fn add(&mut self, mechanism: Mechanism, is_used: bool) {
        self.shown |= u16::from(is_used) << mechanism as u16;
    }

    fn add_subject(&mut self, mechanism: Mechanism, is_subject: bool) {
        self.add(mechanism, is_subject);
        self.subjects |= u16::from(is_subject) << mechanism as u16;
    }

    /// Leaves out the inner state of Raft for programs and Multi-Paxos, which report none.
    pub(super) fn known_in(self, world: &World) -> MechanismSet {
        let observed = 1 << Mechanism::Violations as u16 | 1 << Mechanism::Waiting as u16;
        let known = if world.has_programs() || world.protocol() != Protocol::Raft { observed } else { u16::MAX };
        MechanismSet { shown: self.shown & known, subjects: self.subjects & known }
    }

    /// Returns true if the set has a mechanism.
    pub fn has(self, mechanism: Mechanism) -> bool {
        self.shown & 1 << mechanism as u16 != 0
    }

    /// Returns true if the set has no mechanism.
    pub fn is_empty(self) -> bool {
        self.shown == 0
    }

    pub(crate) fn is_about(self, mechanism: Mechanism) -> bool {
        self.subjects & 1 << mechanism as u16 != 0
    }
}
