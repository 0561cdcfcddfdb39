//! The faults of a button, as things in the picture that the reader can press instead.

use alloc::vec::Vec;

use raft_core::ServerId;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_scenario::Action;

use super::{Button, LessonStop};

/// A fault, or the repair of one, with its place in the picture.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PictureFault {
    /// A server crashes.
    Crash(ServerId),
    /// A server is destroyed with its disk.
    Destroy(ServerId),
    /// The election timer of a server runs out.
    Timeout(ServerId),
    /// A message is lost, by its number.
    Lose(u64),
    /// A link is cut.
    Cut(ServerId, ServerId),
    /// A link is healed.
    Heal(ServerId, ServerId),
}

impl LessonStop {
    /// Returns the faults with which its button begins. `world` is the one at this stop.
    pub fn faults(&self, world: &World) -> Vec<PictureFault> {
        let Some(Button::Deed(_)) = self.button else { return Vec::new() };
        let Some(next_step) = self.run.scenario.steps.get(self.step + 1) else { return Vec::new() };
        let actions = &next_step.actions;

        let server_fault = |action: &Action| match action {
            Action::Crash(who) => world.resolve(*who).ok().map(PictureFault::Crash),
            Action::Wipe(who) => world.resolve(*who).ok().map(PictureFault::Destroy),
            Action::Timeout(who) => world.resolve(*who).ok().map(PictureFault::Timeout),
            _ => None,
        };
        let faults: Vec<_> = actions.iter().filter_map(server_fault).collect();
        if faults.is_empty() { network_faults(world, actions) } else { faults }
    }
}

/// Returns the links that some actions change, and the messages that they drop.
fn network_faults(before: &World, actions: &[Action]) -> Vec<PictureFault> {
    // The actions run on a copy of the world, and the differences show what they do.
    let mut after = before.clone();
    let mut faults = Vec::new();
    for action in actions {
        if let Action::Drop(_) = action {
            faults.extend(lost_messages(before, action));
        } else {
            _ = after.act(action, &mut Trace::silent());
        }
    }

    for (a, b) in before.ids().flat_map(|a| before.ids().map(move |b| (a, b))) {
        match (before.is_cut(a, b), after.is_cut(a, b)) {
            (false, true) => faults.push(PictureFault::Cut(a, b)),
            (true, false) => faults.push(PictureFault::Heal(a, b)),
            _ => {}
        }
    }
    faults
}

fn lost_messages(before: &World, drop: &Action) -> Vec<PictureFault> {
    let mut after = before.clone();
    _ = after.act(drop, &mut Trace::silent());

    let survives = |id| after.flights().iter().any(|flight| flight.id == id && flight.lost.is_none());
    let lost = before.flights().into_iter().filter(|flight| flight.lost.is_none() && !survives(flight.id));
    lost.map(|flight| PictureFault::Lose(flight.id)).collect()
}
