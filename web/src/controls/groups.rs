//! The place of each setting in the Settings panel.

use raft_sim_scenario::settings::{Setting, TABLE};

/// The settings that are always in view, in blocks.
pub const ON_TOP: [&[&str]; 3] =
    [&["load"], &["latency", "loss", "fsync", "election-timeout"], &["replication", "batch", "window"]];

/// A folded group of the panel.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Group {
    /// The settings of one server and its links.
    OneServer,
    /// Elections, and their histogram.
    Elections,
    /// Replication and snapshots.
    Replication,
    /// The network, with the latency between sites, and the disks.
    Network,
    /// Clients and reads.
    Clients,
}

impl Group {
    /// All groups in the order of their declaration, because the panel uses `group as usize` as an index.
    pub const ALL: [Group; 5] =
        [Group::OneServer, Group::Elections, Group::Replication, Group::Network, Group::Clients];

    /// Returns its rows of the table. Each row is in exactly one group, unless it is on top or in the control bar.
    pub fn settings(self) -> impl Iterator<Item = &'static Setting> {
        let is_elsewhere = |name| name == "speed" || ON_TOP.iter().any(|block| block.contains(&name));
        TABLE.iter().filter(move |setting| !is_elsewhere(setting.name) && Group::of(setting) == self)
    }

    fn of(setting: &Setting) -> Group {
        match setting.name {
            "heartbeat" | "no-op" | "pre-vote" | "check-quorum" | "never-leads" => Group::Elections,
            "entry-size" | "client-timeout" | "sessions" | "sessions-kept" | "reads" | "clock-drift" => Group::Clients,
            // The other settings of Raft itself are about replication, and the rest describes its surroundings.
            name if setting.is_own || name == "snapshot-every" => Group::Replication,
            _ => Group::Network,
        }
    }
}
