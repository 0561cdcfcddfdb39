//! The run of the calm start.

use raft_core::{Index, Term};
use raft_sim_engine::world::kv_store::Operation;
use raft_sim_scenario::{Scenario, Start};

use super::scenarios;

/// Returns free play with a value to keep: every server has applied x=1 of term 1, and no server leads.
pub fn with_value() -> Scenario {
    let scenario = scenarios::first();
    let log = vec![(Term(1), Some(Operation::Set { key: "x".into(), value: "1".into() }))];
    let start = |id: &_| Start { server: *id, term: Term(1), vote: None, log: log.clone(), commit: Index(1) };
    Scenario { starts: scenario.servers.iter().map(start).collect(), ..scenario }
}

#[cfg(test)]
mod tests {
    use raft_sim_scenario::{format, parse};

    use super::*;
    use crate::state::playback::Playback;

    #[test]
    fn every_server_has_the_value_from_the_beginning_also_in_a_share_link() {
        let scenario = parse(&format(&with_value())).expect("a scenario").scenario;
        assert_eq!(scenario, with_value());
        let playback = Playback::new(scenario);
        let values: Vec<_> = playback.world().servers().iter().map(|server| server.store()?.value("x")).collect();
        assert_eq!(values, [Some("1"); 5]);
    }
}
