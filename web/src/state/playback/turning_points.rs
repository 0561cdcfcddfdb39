//! The moments between which a clicker moves a run without sections: those that get a slide, such as a crash or a new
//! leader, and those with a text.

use raft_core::Time;
use raft_sim_classroom::slides::is_turning_point;
use raft_sim_engine::world::event_log::{Record, Trace};

use super::program::{Gap, Retry};
use super::{MAX_EVENTS_PER_SEEK, Playback};

/// The simulated time after the last step in which the cluster can still come to a turning point.
const MAX_AFTERMATH: Time = Time::seconds(10);

fn is_worth_a_pause(record: &Record) -> bool {
    is_turning_point(&record.what) || record.what.is_text()
}

impl Playback {
    /// Goes to the next turning point, and pauses. After the last one, the run plays on.
    pub fn go_to_next_turning_point(&mut self) {
        match self.next_turning_point() {
            Ok(Some(event)) => self.seek_event(event),
            Ok(None) => self.play(),
            Err(gap) => self.wait_for(gap, Retry::NextTurningPoint),
        }
    }

    /// Returns the event of the next turning point. It simulates a copy, so that a search in vain changes nothing.
    fn next_turning_point(&self) -> Result<Option<u64>, Gap> {
        let mut run = self.run().clone();
        let mut trace = Trace::new();
        let mut deadline = self.now() + MAX_AFTERMATH;

        for _ in 0..MAX_EVENTS_PER_SEEK {
            let has_steps_left = run.steps_done() < run.scenario().steps.len();
            let has_moved = run.step(&mut trace);
            self.check_answered(&run)?;
            if !has_moved {
                break;
            }
            if has_steps_left {
                deadline = run.world().now() + MAX_AFTERMATH;
            } else if run.world().now() > deadline {
                break;
            }

            if trace.drain().any(|record| is_worth_a_pause(&record)) {
                return Ok(Some(run.world().events()));
            }
        }
        Ok(None)
    }

    /// Returns the event of the latest turning point before the present event.
    pub fn previous_turning_point(&self) -> Option<u64> {
        let mut records = self.history.listed.iter().map(|item| &item.record);
        records
            .rfind(|record| record.event < self.world().events() && is_worth_a_pause(record))
            .map(|record| record.event)
    }
}
