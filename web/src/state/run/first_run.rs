//! The run of the home page, and the test of whether a run still belongs there.

use raft_core::{Index, Term, Time};
use raft_sim_engine::world::kv_store::Operation;
use raft_sim_scenario::{Action, Change, Replication, Scenario, Scope, Set, Start};

use crate::drawing::history::Sign;
use crate::state::place::activity::RunKind;
use crate::state::playback::Playback;
use crate::state::scenarios;

/// A seed with which S1 wins the first election. A client asks S1 first, so its write takes no detour.
const SEED: u64 = 19;

/// The number of events in which [`opening_time`] looks for an election.
const MAX_EVENTS_TO_ELECTION: usize = 200;

/// The simulated time that a visitor sees before the first election.
const LEAD_IN: Time = Time::millis(5);

/// Returns the sandbox's cluster with a value to keep: every server has applied x=1 of term 1, and no server leads.
pub fn with_value() -> Scenario {
    let scenario = scenarios::first();
    let log = vec![(Term(1), Some(Operation::Set { key: "x".into(), value: "1".into() }))];
    let start = |id: &_| Start { server: *id, term: Term(1), vote: None, log: log.clone(), commit: Index(1) };
    let starts = scenario.servers.iter().map(start).collect();

    // With stop-and-wait, a heartbeat would repeat the visitor's write in a second wave of messages.
    let settings = vec![Set { change: Change::Replication(Replication::Pipelined), on: Scope::All }];
    Scenario { starts, settings, seed: SEED, ..scenario }
}

/// Returns a run of the home page without its logs and settings, which no program can play and which the user has not
/// chosen. Any other run stays as it is.
pub fn without_value(run: Scenario) -> Scenario {
    if fits_home_page(&run) { Scenario { starts: Vec::new(), settings: Vec::new(), ..run } } else { run }
}

/// Returns the kind of a run, which decides in which layouts it can appear.
pub fn kind_of(scenario: &Scenario) -> RunKind {
    if scenario.is_exercise() {
        RunKind::Exercise
    } else if scenario.is_drawn() {
        RunKind::DrawnStory
    } else if fits_home_page(scenario) {
        RunKind::Home
    } else {
        RunKind::Other
    }
}

/// Returns true for the home page's cluster with only faults that Raft survives, because that page promises that five
/// servers keep x safe.
fn fits_home_page(scenario: &Scenario) -> bool {
    let breaks_promise = |action: &Action| {
        use Action::{ForceNewCluster, ForgetVote, Lose, Reconfigure, Wipe};
        matches!(action, Wipe(_) | Lose { .. } | ForceNewCluster(_) | ForgetVote(_) | Reconfigure { .. })
    };
    if scenario.starts.is_empty() || scenario.actions().any(breaks_promise) {
        return false;
    }

    // The user's actions add steps and clients. Everything else must be unchanged.
    scenario.eq_without_labels(&Scenario { steps: scenario.steps.clone(), clients: scenario.clients, ..with_value() })
}

/// Returns the time at which a first visit begins: shortly before the first election, or at zero if none starts soon.
pub fn opening_time(scenario: &Scenario) -> Time {
    let mut playback = Playback::new(scenario.clone());
    for _ in 0..MAX_EVENTS_TO_ELECTION {
        if playback.history.marks.iter().any(|mark| mark.sign == Sign::Campaigns) {
            return playback.now().since(LEAD_IN);
        }
        playback.step(1);
    }
    Time::ZERO
}

#[cfg(test)]
mod tests {
    use raft_sim_scenario::{format, parse};

    use super::*;

    #[test]
    fn every_server_has_the_value_from_the_beginning_also_in_a_share_link() {
        let scenario = parse(&format(&with_value())).expect("a scenario").scenario;
        assert_eq!(scenario, with_value());
        let playback = Playback::new(scenario);
        let values: Vec<_> = playback.world().servers().iter().map(|server| server.store()?.value("x")).collect();
        assert_eq!(values, [Some("1"); 5]);
    }
}
