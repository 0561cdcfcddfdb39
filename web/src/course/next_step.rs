//! The tour of the home page: its sentence, and the next action. The actions lead through a write, a crash and a wall,
//! and then to the course.
//!
//! While something happens, the sentence is the run's caption. Otherwise it leads to the next action, in at most 15
//! words.
//!
//! A *wall* is a network partition.

use raft_core::ServerId;
use raft_sim_engine::world::World;
use raft_sim_engine::world::node_host::Server;
use raft_sim_explain::situation::{Caption, Cluster, Situation};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Who, text};

use crate::drawing::partition;
use crate::state::learning::progress::Tried;
use crate::state::playback::Playback;

/// The action of the button under the sentence.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TourAction {
    /// Write a value.
    Write,
    /// Crash the leader.
    CrashLeader,
    /// Restart a server.
    Restart(ServerId),
    /// Partition the network, with the leader in a minority.
    Wall,
    /// Heal the network.
    Heal,
    /// Start the course.
    Course,
    /// Open the share dialog.
    Share,
}

/// The present situation, and what to do next.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Hint {
    /// The situation.
    pub says: Text,
    /// The next action.
    pub tour_action: TourAction,
    /// False while the action is impossible, or would cut short what the reader is watching.
    pub is_due: bool,
}

impl Hint {
    /// Returns the hint for the time in which the logs appear, and the first write waits.
    pub fn introducing_logs(self) -> Hint {
        Hint { says: text!("Each server keeps a log of the writes."), is_due: false, ..self }
    }
}

/// The visitor's main pointer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Pointer {
    /// A drag across the picture draws a wall.
    Mouse,
    /// A drag scrolls the page.
    Finger,
}

/// Returns the hint for the present moment.
pub fn hint(playback: &Playback, tried: Tried, pointer: Pointer) -> Hint {
    let Caption { text: says, situation, .. } = playback.caption();
    let world = playback.world();
    let cluster = Cluster::of(world);
    let tour_action = next_action(&cluster, tried);

    match (situation, cluster.down, world.leading()) {
        (Situation::TooFewUp, Some(server), _) => Hint { says, tour_action: TourAction::Restart(server), is_due: true },
        (Situation::NeedsHealing, ..) => Hint { says, tour_action: TourAction::Heal, is_due: true },
        // `Elected` lasts until the new leader commits an entry. A restart waits for that, so that the reader first
        // sees that the value has survived the crash.
        (Situation::Elected, ..) if tour_action != TourAction::Wall => {
            Hint { says, tour_action, is_due: !matches!(tour_action, TourAction::Restart(_)) }
        }
        (Situation::Elected | Situation::Calm | Situation::Measured, _, Some(leader)) => {
            // The sentence is about a server that is down, even if the button first offers a write.
            let subject = match cluster.down {
                Some(server) if !cluster.has_cuts => TourAction::Restart(server),
                _ => tour_action,
            };
            Hint { says: lead_in(world, leader, subject, pointer), tour_action, is_due: true }
        }
        // The action is not due while the caption describes an event. A note of the author does not delay it.
        _ => Hint { says, tour_action, is_due: situation == Situation::Note },
    }
}

fn next_action(cluster: &Cluster<'_>, tried: Tried) -> TourAction {
    match cluster.down {
        _ if cluster.has_cuts => TourAction::Heal,
        _ if !tried.write => TourAction::Write,
        Some(server) => TourAction::Restart(server),
        None if !tried.crash => TourAction::CrashLeader,
        None if !tried.wall => TourAction::Wall,
        None if !tried.course => TourAction::Course,
        None => TourAction::Share,
    }
}

/// Describes a cluster that works, in a way that leads to the action.
fn lead_in(world: &World, leader: &Server, tour_action: TourAction, pointer: Pointer) -> Text {
    let cluster = Cluster::of(world);
    let id = leader.id;
    let sentence = match (tour_action, leader.store().and_then(|store| store.value("x"))) {
        (TourAction::Write, _) => None,
        (TourAction::CrashLeader, _) => cluster.saved_write(leader).map(|(client, write)| {
            text!("{client} hears “saved”. Does {write} survive a crash of {leader}?", client, write, leader = id)
        }),
        (TourAction::Restart(_), Some(value)) => Some(surviving_value(world, id, value)),
        (TourAction::Restart(_) | TourAction::Heal, _) => cluster.fault(leader),
        (TourAction::Wall, _) if pointer == Pointer::Finger => Some("What if the network splits?".into()),
        (TourAction::Wall, _) => {
            Some("What if the network splits? Press the button, or draw a line through the cluster.".into())
        }
        (TourAction::Course, _) => Some("A majority decides, so a minority may fail. The course shows why.".into()),
        (TourAction::Share, _) => Some("Click any server or message for details.".into()),
    };

    sentence.unwrap_or_else(|| text!("{leader} leads: every write goes through it.", leader = id))
}

/// Names all servers that are down, and the value of x that the leader has without them.
fn surviving_value(world: &World, leader: ServerId, value: &str) -> Text {
    let write = Text::verbatim(["x=", value].concat());
    let down: Vec<ServerId> = world.servers().iter().filter(|server| !server.is_up()).map(|server| server.id).collect();
    if let [server] = down[..] {
        return text!("{server} is down, but the leader {leader} still has {write}.", server, leader, write);
    }
    text!("{servers} are down, but the leader {leader} still has {write}.", servers = Text::list(down), leader, write)
}

/// Returns the action of [`TourAction::Wall`].
pub fn wall(world: &World) -> Action {
    let servers: Vec<ServerId> = world.ids().collect();
    let minority = partition::minority(world.leader(), &servers);
    let side = |is_minority| {
        servers.iter().filter(|id| minority.contains(id) == is_minority).map(|id| Who::Server(*id)).collect()
    };
    Action::Partition(vec![side(true), side(false)])
}

#[cfg(test)]
mod tests;
