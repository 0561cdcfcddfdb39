//! The choice of mechanisms. It holds for a whole run, so that the picture can reserve their room.

use raft_core::Time;
use raft_sim_engine::world::World;
use raft_sim_scenario::bugs::{self, HostMistake};
pub use raft_sim_scenario::document::Mechanism;
use raft_sim_scenario::document::PICTURE_MECHANISMS;
use raft_sim_scenario::labels::Labels;
use raft_sim_scenario::{Action, Change, Network, Protocol, Reads, Replication, Scenario, Scope, Set};

use super::keywords::mechanisms_named_in;

/// The time of a disk write from which a reader can see it.
const VISIBLE_WRITE: Time = Time::millis(5);

/// A set of mechanisms. The default is empty.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct MechanismSet {
    shown: u16,
    /// Those that the run is about. They also appear while nothing unusual happens.
    subjects: u16,
    /// True for a drawn story, whose picture has no votes.
    pub(super) is_drawn: bool,
}

impl MechanismSet {
    /// Returns the mechanisms that the lines `show` of a run name.
    pub fn named(labels: &Labels) -> MechanismSet {
        let mut set = MechanismSet::default();
        for (word, mechanism) in PICTURE_MECHANISMS {
            if labels.shows(word) {
                set.add_subject(mechanism);
            }
        }
        set
    }

    /// Returns the mechanisms that a scenario names with `show`, or else those that it uses. Its world, at any time, has
    /// the settings of its preset.
    pub fn used_by(scenario: &Scenario, is_drawn: bool, world: &World) -> MechanismSet {
        if scenario.labels.show.is_some() {
            return MechanismSet::named(&scenario.labels);
        }
        let mut set = MechanismSet { is_drawn, ..MechanismSet::default() };

        // A drawn story gets only the fixed mechanisms below, so that adding a move does not change its earlier stops.
        if !is_drawn {
            let settings = world.settings().all();
            set = MechanismSet::of_text(scenario);
            set.add(Mechanism::Votes);
            set.add(Mechanism::Sessions);
            if settings.network == Network::Auto {
                set.add(Mechanism::Waiting);
            }

            for change in [
                Change::Reads(settings.reads),
                Change::CheckQuorum(settings.check_quorum),
                Change::Replication(settings.replication),
            ] {
                set.add_setting(&Set { change, on: Scope::All }, scenario);
            }
        }

        set.add(Mechanism::Violations);
        set.add(Mechanism::NextIndex);
        set.add(Mechanism::Snapshots);
        set
    }

    /// Returns the set for the stop with a caption. A drawn story labels the indexes that this caption names, and only
    /// here, so that a new caption does not change the other stops.
    #[must_use]
    pub fn at_stop(mut self, caption: &str) -> MechanismSet {
        for mechanism in mechanisms_named_in(caption) {
            // The other mechanisms need room, which a drawn story does not reserve.
            if self.is_drawn && matches!(mechanism, Mechanism::NextIndex | Mechanism::CommitIndex) {
                self.add_subject(mechanism);
            }
        }
        self
    }

    /// Returns the mechanisms that the settings, bugs, steps and captions of a scenario ask for.
    pub fn of_text(scenario: &Scenario) -> MechanismSet {
        let mut set = MechanismSet::default();
        if !scenario.learners.is_empty() {
            set.add(Mechanism::Voters);
        }
        for setting in &scenario.settings {
            set.add_setting(setting, scenario);
        }

        for bug in &scenario.bugs {
            if bug.is_about_durability() {
                set.add(Mechanism::Durability);
            }
            if matches!(bug.row().change, bugs::Change::Host(HostMistake::OmitsCheckQuorum)) {
                set.add_subject(Mechanism::CheckQuorum);
            }
        }

        for step in &scenario.steps {
            let crashes = step.actions.iter().filter(|action| matches!(action, Action::Crash(_))).count();
            let is_power_cut = crashes >= scenario.servers.len().max(2);
            if is_power_cut {
                set.add(Mechanism::Durability);
            }
            for action in &step.actions {
                set.add_action(action, scenario);
            }
        }
        set
    }

    /// Returns the set with the mechanisms that a text calls by their names, such as `nextIndex`.
    #[must_use]
    pub fn with_subjects_of(mut self, text: &str) -> MechanismSet {
        for mechanism in mechanisms_named_in(text) {
            // A text may say that there is no snapshot, so the word alone reserves no room.
            if mechanism != Mechanism::Snapshots {
                self.add_subject(mechanism);
            }
        }
        self
    }

    fn add_action(&mut self, action: &Action, scenario: &Scenario) {
        match action {
            Action::Set(setting) => self.add_setting(setting, scenario),
            Action::Reconfigure { .. } | Action::ForceNewCluster(_) => self.add(Mechanism::Voters),
            Action::Wipe(_) | Action::Lose { .. } | Action::ForgetVote(_) => self.add(Mechanism::Durability),
            Action::Retry(_) => self.add_subject(Mechanism::Sessions),
            _ if let Some(text) = action.caption().or(action.reason()) => *self = self.with_subjects_of(text),
            _ => {}
        }
    }

    fn add_setting(&mut self, setting: &Set, scenario: &Scenario) {
        match setting.change {
            Change::Reads(Reads::Index) => self.add(Mechanism::Reads),
            Change::Reads(Reads::Lease) => {
                self.add(Mechanism::Reads);
                self.add(Mechanism::Leases);
            }
            Change::CheckQuorum(true) => self.add(Mechanism::CheckQuorum),
            Change::Fsync(time) if time >= VISIBLE_WRITE => self.add(Mechanism::Durability),
            Change::Replication(kind) if kind != Replication::StopAndWait => self.add(Mechanism::Windows),
            Change::SnapshotEvery(1..) => self.add(Mechanism::Snapshots),
            Change::Bandwidth(1..) => self.add(Mechanism::Windows),
            // Between sites, slow links are normal.
            Change::Latency(_) if setting.on != Scope::All && scenario.sites.is_empty() => self.add(Mechanism::Windows),
            _ => {}
        }
    }

    fn add(&mut self, mechanism: Mechanism) {
        self.shown |= bit(mechanism);
    }

    pub(super) fn remove(&mut self, mechanism: Mechanism) {
        self.shown &= !bit(mechanism);
    }

    fn add_subject(&mut self, mechanism: Mechanism) {
        self.add(mechanism);
        self.subjects |= bit(mechanism);
    }

    /// Leaves out the inner state of Raft for programs and Multi-Paxos, which report none.
    pub(super) fn known_in(self, world: &World) -> MechanismSet {
        if !world.has_programs() && world.protocol() == Protocol::Raft {
            return self;
        }
        let observable = bit(Mechanism::Violations) | bit(Mechanism::Waiting);
        MechanismSet { shown: self.shown & observable, subjects: self.subjects & observable, is_drawn: false }
    }

    /// Returns true if the set has a mechanism.
    pub fn has(self, mechanism: Mechanism) -> bool {
        self.shown & bit(mechanism) != 0
    }

    /// Returns true if the set has no mechanism.
    pub fn is_empty(self) -> bool {
        self.shown == 0
    }

    pub(crate) fn is_about(self, mechanism: Mechanism) -> bool {
        self.subjects & bit(mechanism) != 0
    }
}

fn bit(mechanism: Mechanism) -> u16 {
    1 << mechanism as u16
}
