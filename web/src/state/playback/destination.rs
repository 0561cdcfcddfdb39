//! The *destination* is the stop (a captioned moment) to which the viewer or a lesson moves. The messages head for
//! their positions in its picture, so that none jumps when the run comes to rest.

#[cfg(test)]
mod tests;

use raft_sim_engine::world::event_log::{Record, Trace};
use raft_sim_engine::world::run::Run;
use raft_sim_picture::motion::Motion;
use raft_sim_picture::{Moment, View};

use super::Playback;

/// Tells a motion about the coming stop, once for each stop. `adjust` makes the page's own changes to a moment.
pub fn steer(motion: &mut Motion, playback: &Playback, view: &View<'_>, adjust: &dyn Fn(&mut Moment<'_>)) {
    if !view.is_moving {
        return motion.end_heading();
    }
    let Some(destination) = destination_id(playback) else { return motion.end_heading() };
    if motion.destination() == Some(destination) {
        return;
    }

    let mut head_for = |mut moment: Moment<'_>| {
        adjust(&mut moment);
        motion.head_for(destination, &moment, view);
    };

    // A lesson has to simulate its stop, while the viewer's reader has already done so.
    if let Some(stop) = playback.next_stop() {
        let (run, records) = simulate_ahead(playback, stop.event);
        let mut moment = stop.run.moment(run.world(), &records);
        moment.sites = &playback.scenario().sites;
        head_for(moment);
    } else if let Some(moment) = playback.reader().and_then(|reader| reader.moment_at_position()) {
        head_for(moment);
    }
}

/// Returns a number that identifies the coming stop: its position in the viewer, or its event in a lesson.
fn destination_id(playback: &Playback) -> Option<u64> {
    match playback.reader() {
        Some(reader) => Some(reader.position() as u64),
        None => playback.next_stop().map(|stop| stop.event),
    }
}

/// Returns a copy of the run after a later event, with the records up to there.
fn simulate_ahead(playback: &Playback, event: u64) -> (Run, Vec<Record>) {
    let mut run = playback.run().clone();
    let mut trace = Trace::new();
    while run.world().events() < event && run.step(&mut trace) {}

    let records = playback.records().iter().cloned().chain(trace.drain()).collect();
    (run, records)
}
