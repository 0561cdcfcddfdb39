//! The *companions* of a load: the settings that a cluster needs once writes arrive steadily. The page adds them when a
//! load begins, and `raftlab` names the missing ones.
//!
//! The defaults follow the paper: they have no group commit and no snapshots, and they repair a log one entry at a
//! time. A preset cannot change, so it also keeps defaults that its real system does not have:
//!
//! | System | Stores waiting writes together | Limits on what is in flight |
//! |---|---|---|
//! | etcd | its preset says so | messages only: `raftConfig` in `server/etcdserver/bootstrap.go` sets no `MaxInflightBytes` |
//! | hashicorp/raft, Consul | `leaderLoop` in `raft.go` | messages (`net_transport.go`) and their entries (`replication.go`), but no bytes |
//! | NATS | `runAsLeader` in `server/raft.go` | no window: `sendAppendEntryLocked` in the same file never waits for a follower |
//! | TiKV | `components/raftstore/src/store/async_io/write.rs` | messages only: `src/config.rs` of raft-rs |
//!
//! A preset's disks are still the simulator's: see `group_commit_caveat`.

use raft_core::{Backtrack, Time};
use raft_sim_engine::world::load::MAX_UNCOMMITTED;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Change, Replication, Scenario, Scope, Scoped, Set, Settings, Step, text};

/// The setting that makes waiting writes share one disk write.
pub const GROUP_COMMIT: Change = Change::DiskBlocks(true);

/// The setting that keeps the logs within the simulator's memory.
pub const SNAPSHOTS: Change = Change::SnapshotEvery(10_000);

/// The highest value of a setting in bytes, which stands for no limit.
pub(crate) const UNLIMITED_BYTES: u32 = 1 << 30;

/// A setting that belongs to a load.
pub struct Companion {
    /// The setting and its value.
    pub change: Change,
    /// Its name in a sentence.
    pub name: Text,
    /// Returns true if its absence can slow down the writes of a healthy server or link with these settings.
    matters: fn(&Settings) -> bool,
}

/// Returns the companions of a scenario's preset and protocol.
pub fn all(scenario: &Scenario) -> Vec<Companion> {
    // A program decides most of this itself.
    if scenario.programs.are_needed() {
        return Vec::new();
    }

    let companion = |change, name, matters: fn(&Settings) -> bool| Companion { change, name, matters };
    let mut all = vec![
        companion(GROUP_COMMIT, text!("group commit"), has_disk_time),
        companion(Change::OrderedLinks(true), text!("ordered links"), can_reorder_entries),
        companion(Change::Backtrack(Backtrack::Term), text!("log repair by term"), |_| false),
        companion(SNAPSHOTS, text!("snapshots"), |_| false),
        companion(Change::SnapshotMargin(5_000), text!("a snapshot margin"), |_| false),
    ];

    // Lift the limits that a preset's real system does not have, as in the table above.
    if scenario.preset.is_some() {
        let change = Change::WindowBytes(UNLIMITED_BYTES);
        all.push(companion(change, text!("unlimited bytes in flight"), can_fill_window_bytes));
    }
    if is_hashicorp_raft(scenario) {
        let change = Change::BatchBytes(UNLIMITED_BYTES);
        all.push(companion(change, text!("unlimited bytes per message"), can_fill_batch_bytes));
    }
    if scenario.preset == Some("nats-2") {
        let change = Change::Window(MAX_UNCOMMITTED as u32);
        all.push(companion(change, text!("unlimited messages in flight"), can_fill_window));
    }

    all.retain(|companion| scenario.protocol.refuses_setting(&companion.change).is_none());
    all
}

/// Returns the companions to which neither the start of a scenario nor these steps give a value for the whole cluster.
pub fn unset(scenario: &Scenario, steps: &[Step]) -> Vec<Companion> {
    let sets = || scenario.settings.iter().chain(steps.iter().flat_map(sets_of));
    let mut unset = all(scenario);
    unset.retain(|companion| !sets().any(|set| set.on == Scope::All && set.change.name() == companion.change.name()));
    unset
}

/// Returns the companions whose absence can slow down the load of a scenario. A setting that has a value anywhere in
/// the scenario is its author's choice.
pub fn missing(scenario: &Scenario) -> Vec<Companion> {
    let sets = || scenario.settings.iter().chain(scenario.steps.iter().flat_map(sets_of));
    if !sets().any(|set| matches!(set.change, Change::Load(1..))) {
        return Vec::new();
    }

    let mut missing = all(scenario);
    missing.retain(|companion| {
        let is_chosen = sets().any(|set| set.change.name() == companion.change.name());
        !is_chosen && ever_holds(scenario, companion.matters)
    });
    missing
}

/// Describes how the simulator's group commit differs from that of the scenario's real system.
pub fn group_commit_caveat(scenario: &Scenario) -> Option<Text> {
    if is_hashicorp_raft(scenario) {
        // `heartbeat` in its `replication.go` has a goroutine of its own, which never waits for the disk.
        return Some(text!("Unlike in hashicorp/raft, group commit also delays heartbeats here."));
    }

    match scenario.preset? {
        // Its setting is `sync_interval`.
        "nats-2" => Some(text!("These disks are the simulator's: by default, NATS syncs only every two minutes.")),
        // Its setting is `store-io-pool-size`.
        "tikv-8" => Some(text!("These disks are the simulator's: by default, TiKV writes on another thread.")),
        _ => None,
    }
}

/// Returns the settings that a step changes.
pub fn sets_of(step: &Step) -> impl Iterator<Item = &Set> {
    step.actions.iter().filter_map(|action| if let Action::Set(set) = action { Some(set) } else { None })
}

fn is_hashicorp_raft(scenario: &Scenario) -> bool {
    matches!(scenario.preset, Some("hashicorp-raft-1.7" | "consul-1"))
}

/// Returns true if a condition holds for a server or a link, at the start or after a step.
fn ever_holds(scenario: &Scenario, condition: fn(&Settings) -> bool) -> bool {
    let holds = |settings: &Scoped| {
        scenario.servers.iter().any(|id| condition(settings.of_server(*id)))
            || settings.special_links().any(|(from, to)| condition(settings.of_link(from, to)))
    };

    let mut settings = Scoped::new(&scenario.settings);
    for step in &scenario.steps {
        if holds(&settings) {
            return true;
        }
        for set in sets_of(step) {
            settings.apply(set);
        }
    }
    holds(&settings)
}

/// Returns true if a disk write takes time.
pub(crate) fn has_disk_time(settings: &Settings) -> bool {
    settings.fsync + settings.fsync_jitter + settings.fsync_slow > Time::ZERO
}

/// Returns true if the messages of a link take different times.
pub(crate) fn has_jitter(settings: &Settings) -> bool {
    // A fixed latency is a range of one microsecond.
    settings.latency.end > settings.latency.start + Time(1) || settings.latency_slow > Time::ZERO
}

/// Returns true if a message with entries can overtake another one, which makes the follower reject it.
pub(crate) fn can_reorder_entries(settings: &Settings) -> bool {
    settings.replication == Replication::Pipelined && has_jitter(settings)
}

fn can_fill_window_bytes(settings: &Settings) -> bool {
    settings.replication != Replication::StopAndWait
        && MAX_UNCOMMITTED * u64::from(settings.entry_size) > u64::from(settings.window_bytes)
}

fn can_fill_batch_bytes(settings: &Settings) -> bool {
    u64::from(settings.batch) * u64::from(settings.entry_size) > u64::from(settings.batch_bytes)
}

/// Returns true if more writes arrive in a round trip than the window has messages.
fn can_fill_window(settings: &Settings) -> bool {
    let round_trip = 2 * (settings.latency.end + settings.fsync).0;
    settings.replication != Replication::StopAndWait
        && round_trip * u64::from(settings.load) > u64::from(settings.window) * Time::seconds(1).0
}
