//! The stop to which the viewer or a chapter moves. The messages head for their places in its picture, so that none
//! jumps when the run comes to rest.

#[cfg(test)]
mod tests;

use raft_sim_engine::world::event_log::Trace;
use raft_sim_picture::motion::Motion;
use raft_sim_picture::{Moment, View};

use super::Playback;

/// Tells a motion about the coming stop, once for each stop. `adjust` makes the page's own changes to a moment.
pub fn steer(motion: &mut Motion, playback: &Playback, view: &View<'_>, adjust: &dyn Fn(&mut Moment<'_>)) {
    if !view.is_moving {
        return motion.end_heading();
    }
    let position = playback.reader().map(|reader| reader.position() as u64);
    let coming = position.or(playback.next_stop().map(|stop| stop.event));
    let Some(destination) = coming else { return motion.end_heading() };
    if motion.destination() == Some(destination) {
        return;
    }
    let mut head_for = |mut moment: Moment<'_>| {
        adjust(&mut moment);
        motion.head_for(destination, &moment, view);
    };
    if let Some(stop) = playback.next_stop() {
        let mut run = playback.run().clone();
        let mut trace = Trace::new();
        while run.world().events() < stop.event && run.step(&mut trace) {}
        let records: Vec<_> = playback.records().iter().cloned().chain(trace.drain()).collect();
        let mut moment = stop.run.moment(run.world(), &records);
        moment.sites = &playback.scenario().sites;
        head_for(moment);
    } else if let Some(moment) = playback.reader().and_then(|reader| reader.moment_at_position()) {
        head_for(moment);
    }
}
