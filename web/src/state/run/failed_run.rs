//! Opens the recording of a failed test where the user can see the mistake.

use raft_core::Time;
use raft_sim_engine::programs::checks::cause_sentence;
use raft_sim_suite::recording;
use raft_sim_suite::run::Played;

use super::open_run::{OpenRun, Servers};
use crate::state::learning::quiz::Halt;
use crate::state::page::Page;
use crate::state::playback::Edit;

/// The part of a run that plays before its failure.
const LEAD_IN: Time = Time::millis(50);

/// Waits at the possible cause of a missed expectation, and otherwise plays up to the failure.
pub fn open(page: Page, played: Played, servers: Servers) {
    let cause = played.possible_cause().cloned();
    let at = cause.as_ref().map_or(played.end.since(LEAD_IN), |cause| cause.at);
    let scenario = recording::shown(played);
    let answers = scenario.programs.clone();

    page.enter_run(OpenRun::new(scenario).on(servers), at, cause.is_none());
    if servers == Servers::Program {
        page.apply(Edit::NewProgram(answers));
    }
    if cause.is_some() {
        let sentence = cause_sentence(cause.as_ref()).trim_start().to_owned();
        page.change(|playback| playback.halt_with(Halt::Said(sentence)));
    }
}
