//! The scenario of a new cluster. Its size, sites and preset are header lines, which a running cluster cannot change.

use std::sync::Arc;

use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::presets::Preset;
use raft_sim_scenario::{Change, Scenario, Scope, Set, parse};

use crate::state::run::tuning::load;
use crate::state::scenarios;

const REGIONS: [&str; 3] = ["east", "west", "asia"];

const ONE_DATA_CENTRE: &str = "set latency 200us..500us\nset fsync 1ms\n";

const THREE_REGIONS: &str = "set latency 1ms\nset fsync 1ms\nset latency 30ms on east-west\n\
    set latency 80ms on west-asia\nset latency 100ms on east-asia\n";

/// The paper's timeouts are shorter than a round trip between regions. Those of every preset are long enough.
const LONG_LINK_SETTINGS: &str = "set election-timeout 1s..2s\nset heartbeat 100ms\nset replication pipelined\n\
    set window 512\nset ordered-links on\n";

/// The network in which the servers are.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Location {
    /// The default settings.
    Default,
    /// Short links.
    DataCentre,
    /// Three sites with long links between them.
    Regions,
}

impl Location {
    /// All locations in their order.
    pub const ALL: [Location; 3] = [Location::Default, Location::DataCentre, Location::Regions];

    /// Returns true if this many servers are enough for it.
    pub fn takes(self, servers: usize) -> bool {
        self != Location::Regions || servers >= REGIONS.len()
    }
}

/// Returns a sandbox with a load in writes per second. The location must [take](Location::takes) this many servers.
pub fn scenario(servers: usize, location: Location, preset: Option<&Preset>, load: u32) -> Scenario {
    let text = scenario_text(servers, location, preset);
    let Scenario { title, seed, .. } = scenarios::first();
    let mut scenario = Scenario { title, seed, ..parse(&text).expect("each offered cluster is valid").scenario };

    if load > 0 {
        // A load brings along the settings that suit it, unless the cluster has set them.
        let companions = load::companions(&Run::new(Arc::new(scenario.clone()), &mut Trace::silent()));
        scenario.settings.push(Set { change: Change::Load(load), on: Scope::All });
        scenario.settings.extend(companions);
    }
    scenario
}

fn scenario_text(servers: usize, location: Location, preset: Option<&Preset>) -> String {
    let mut text = format!("raft 1\nservers {servers}\n");
    if let Some(preset) = preset {
        text += &format!("preset {}\n", preset.name);
    }

    match location {
        Location::Default => {}
        Location::DataCentre => text += ONE_DATA_CENTRE,
        Location::Regions => {
            // The servers spread evenly and in order: five become S1 S2, S3 S4 and S5.
            for (region, name) in REGIONS.iter().enumerate() {
                let members = (0..servers).filter(|index| index * REGIONS.len() / servers == region);
                let names: Vec<String> = members.map(|index| format!("S{}", index + 1)).collect();
                text += &format!("site {name} {}\n", names.join(" "));
            }

            text += THREE_REGIONS;
            if preset.is_none() {
                text += LONG_LINK_SETTINGS;
            }
        }
    }
    text
}

#[cfg(test)]
mod tests {
    use raft_core::Time;
    use raft_sim_engine::timeline::Timeline;
    use raft_sim_scenario::presets::PRESETS;
    use raft_sim_scenario::{MAX_SERVERS, format};

    use super::*;

    #[test]
    fn every_new_cluster_has_a_text_and_commits_its_load() {
        assert_eq!(scenario(5, Location::Default, None, 0), scenarios::first());
        for location in Location::ALL {
            for preset in PRESETS.iter().map(Some).chain([None]) {
                for servers in (1..=MAX_SERVERS).filter(|servers| location.takes(*servers)) {
                    let new = scenario(servers, location, preset, 10);
                    assert_eq!(parse(&format(&new)).expect("a scenario").scenario, new);
                }
                let mut timeline = Timeline::new(scenario(5, location, preset, 10));
                timeline.seek(timeline.run().world().settings().all().election_timeout.end + Time::seconds(4));
                assert!(timeline.run().world().checker().committed().0 > 10, "{location:?} {preset:?}");
            }
        }
    }
}
