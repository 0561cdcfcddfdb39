//! The warning that accompanies the export of a story that does not go as it is written.

use alloc::sync::Arc;

use raft_sim_engine::world::event_log::{Failure, Trace};
use raft_sim_engine::world::run::Run;
use raft_sim_engine::world::run::by_move::RunByMove;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::text::Text;

use super::Until;

/// Returns a warning if a scenario fails before the end of its export, or exceeds the budget of events.
pub fn shortfall(scenario: Arc<Scenario>, until: Until, budget: usize) -> Option<Text> {
    let mut trace = Trace::silent();
    let mut position = RunByMove::new(Run::new(scenario.clone(), &mut trace));

    loop {
        let run = position.run();
        let events = run.world().events();
        let is_between_events = !position.is_inside_step();
        let is_reached = match until {
            Until::Stop(line) => position.next_line() > line,
            Until::Event(last) | Until::Moment { event: last, .. } => is_between_events && events >= last,
            _ => is_between_events && run.has_reached(until.time()),
        };

        if is_reached || position.next_due().is_none() || !run.failures().is_empty() {
            let warning = failure_warning(run.failures()).or_else(|| unanswered_warning(run, until));
            return warning.map(|warning| scenario.labels.named(warning));
        }
        if events >= budget as u64 {
            return Some(text!("The run is too long, so the export ends before it does."));
        }
        position.advance(&mut trace);
    }
}

/// Returns a warning if the answers of a program end before the time at which the export should.
fn unanswered_warning(run: &Run, until: Until) -> Option<Text> {
    let now = run.world().now();
    let ends_early = run.world().question().is_some() && until.time().is_some_and(|end| end > now);
    ends_early
        .then(|| text!("The answers of the program end at {time}, and so does the export.", time = Text::verbatim(now)))
}

/// Returns the warning about the first failure of a story.
pub fn failure_warning(failures: &[Failure]) -> Option<Text> {
    let failure = failures.first()?;
    Some(text!(
        "The story fails at {time}, so later stops can be missing or untrue: {reason}.",
        time = Text::verbatim(failure.at),
        reason = &failure.text
    ))
}
