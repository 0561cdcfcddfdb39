//! Presets: the default settings of real systems.
//!
//! A preset never changes its meaning, because shared scenarios contain only its name. A new version of a system gets a
//! new name.

use alloc::vec::Vec;

use super::ast::{Scenario, Set};
use super::lex::{Line, Roster};
use super::settings::parse::parse_set;

/// The default settings of a real system.
#[derive(Debug)]
pub struct Preset {
    /// Its name in a scenario.
    pub name: &'static str,
    /// The system and its version.
    pub system: &'static str,
    /// The settings, as a scenario writes them after `set`.
    pub settings: &'static [&'static str],
    /// The files or pages with these values.
    pub source: &'static str,
}

/// Every preset.
pub const PRESETS: &[Preset] = &[
    Preset {
        name: "etcd-3.6",
        system: "etcd 3.6",
        settings: &[
            "election-timeout 1s..2s",
            "heartbeat 100ms",
            "pre-vote on",
            "check-quorum on",
            "replication pipelined",
            "window 512",
            "backtrack term",
            "reads index",
            "snapshot-every 10000",
            "snapshot-margin 5000",
            "disk-blocks on",
            "ordered-links on",
        ],
        source: "`server/embed/config.go`, `server/etcdserver/server.go` and `raft.go` of etcd",
    },
    Preset {
        name: "hashicorp-raft-1.7",
        system: "hashicorp/raft 1.7, as in Nomad. Vault multiplies the timeouts by 5",
        settings: &[
            "election-timeout 1s..2s",
            "heartbeat 150ms",
            "pre-vote on",
            "check-quorum on",
            "replication pipelined",
            "window 2",
            "snapshot-every 8192",
            "snapshot-margin 10240",
            "ordered-links on",
        ],
        source: "`config.go`, `net_transport.go`, `raft.go` and `replication.go` of hashicorp/raft; heartbeats are sent every 100 to 200 ms. There, a leader without a majority steps down after 0.5 s, and here after about 1.8 s",
    },
    Preset {
        name: "consul-1",
        system: "Consul 1.20 and later",
        settings: &[
            "election-timeout 5s..10s",
            "heartbeat 750ms",
            "pre-vote on",
            "check-quorum on",
            "replication pipelined",
            "window 2",
            "snapshot-every 16384",
            "snapshot-margin 10240",
            "ordered-links on",
        ],
        source: "`agent/consul/config.go` of Consul: the timeouts of hashicorp/raft, multiplied by 5. There, a leader without a majority steps down after 2.5 s, and here after about 9.2 s",
    },
    Preset {
        name: "nats-2",
        system: "NATS JetStream 2",
        settings: &["election-timeout 4s..9s", "heartbeat 1s", "replication pipelined", "ordered-links on"],
        source: "`server/raft.go` of nats-server. There, a leader checks every 10 s that it has a majority, and here it does not",
    },
    Preset {
        name: "tikv-8",
        system: "TiKV 8",
        settings: &[
            "election-timeout 10s..20s",
            "heartbeat 2s",
            "pre-vote on",
            "check-quorum on",
            "replication pipelined",
            "window 256",
            "backtrack term",
            "reads lease",
            "clock-drift 10%",
            "ordered-links on",
        ],
        source: "`components/raftstore/src/store/config.rs` of TiKV",
    },
];

impl Preset {
    /// Returns the preset with this name.
    pub fn find(name: &str) -> Option<&'static Preset> {
        PRESETS.iter().find(|preset| preset.name == name)
    }

    /// Returns its settings.
    pub fn sets(&self) -> Vec<Set> {
        let empty_roster = Roster::default();
        let read =
            |text: &&str| parse_set(&mut Line::new(text, 1, &empty_roster)).expect("a preset has valid settings");
        self.settings.iter().flat_map(read).collect()
    }
}

impl Scenario {
    /// Returns the preset and the settings after its own. If the settings no longer start with those of the preset,
    /// returns no preset and all settings.
    pub(crate) fn beside_preset(&self) -> (Option<&'static Preset>, &[Set]) {
        if let Some(preset) = self.preset.and_then(Preset::find)
            && let Some(added) = self.settings.strip_prefix(preset.sets().as_slice())
        {
            return (Some(preset), added);
        }
        (None, &self.settings)
    }
}

#[cfg(test)]
mod tests {
    use super::super::{format, parse};
    use super::*;

    #[test]
    fn a_preset_sets_what_it_lists_and_a_scenario_overrides_it_in_any_order() {
        for preset in PRESETS {
            assert_eq!(preset.sets().len(), preset.settings.len(), "{}", preset.name);
            let text = alloc::format!("raft 1\nset heartbeat 33ms\npreset {}\n", preset.name);
            let scenario = parse(&text).expect("a scenario").scenario;
            let set = scenario.settings.last().expect("a setting");
            assert_eq!(alloc::format!("{set}"), "heartbeat 33ms");
            assert_eq!(format(&scenario), alloc::format!("raft 1\npreset {}\nset heartbeat 33ms\n", preset.name));
        }
    }
}
