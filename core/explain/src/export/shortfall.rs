//! The warning that accompanies the export of a story that does not go as it is written.

use alloc::sync::Arc;

use raft_core::Time;
use raft_sim_engine::world::event_log::{Failure, Trace};
use raft_sim_engine::world::run::Run;
use raft_sim_engine::world::run::by_move::RunByMove;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::text::Text;

use super::Until;

/// Returns a warning if a scenario fails before the end of its export, or exceeds the budget of events.
pub fn shortfall(scenario: Arc<Scenario>, until: Until, budget: usize) -> Option<Text> {
    ShortfallCheck::new(scenario, until, budget).finish()
}

/// The work of [`shortfall()`], one move at a time, for a caller that must not block.
#[derive(Debug)]
pub struct ShortfallCheck {
    scenario: Arc<Scenario>,
    position: RunByMove,
    trace: Trace,
    until: Until,
    budget: usize,
}

impl ShortfallCheck {
    /// Begins a check, with the arguments of [`shortfall()`].
    pub fn new(scenario: Arc<Scenario>, until: Until, budget: usize) -> ShortfallCheck {
        let mut trace = Trace::silent();
        let position = RunByMove::new(Run::new(scenario.clone(), &mut trace));
        ShortfallCheck { scenario, position, trace, until, budget }
    }

    /// Makes the next move. Returns its time, or `None` at the end.
    pub fn step(&mut self) -> Option<Time> {
        if self.is_decided() || self.position.run().world().events() >= self.budget as u64 {
            return None;
        }
        self.position.advance(&mut self.trace);
        Some(self.position.run().world().now())
    }

    /// Makes the remaining steps, and returns the warning.
    pub fn finish(mut self) -> Option<Text> {
        while self.step().is_some() {}

        if !self.is_decided() {
            return Some(text!("The run is too long, so the export ends before it does."));
        }
        let run = self.position.run();
        let warning = failure_warning(run.failures()).or_else(|| unanswered_warning(run, self.until));
        warning.map(|warning| self.scenario.labels.named(warning))
    }

    /// Returns true if the run has failed, or has reached its own end or that of the export.
    fn is_decided(&self) -> bool {
        let run = self.position.run();
        let is_between_events = !self.position.is_inside_step();
        let is_reached = match self.until {
            Until::Stop(line) => self.position.next_line() > line,
            Until::Event(last) | Until::Moment { event: last, .. } => is_between_events && run.world().events() >= last,
            _ => is_between_events && run.has_reached(self.until.time()),
        };
        is_reached || self.position.next_due().is_none() || !run.failures().is_empty()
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
