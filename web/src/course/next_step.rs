//! The tour of the home page: its sentence, and the next deed. The deeds lead through a write, a crash and a wall, and
//! then to the course.
//!
//! While something happens, the sentence is the run's caption. Otherwise it leads to the next deed, in at most 15 words.

use raft_core::ServerId;
use raft_sim_engine::world::World;
use raft_sim_engine::world::node_host::Server;
use raft_sim_explain::situation::{Caption, Cluster, Situation};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Who, text};

use crate::drawing::partition;
use crate::state::playback::Playback;
use crate::state::progress::Tried;

/// The action of the button under the sentence.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Deed {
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
    /// The next deed.
    pub deed: Deed,
    /// False while the deed is impossible, or would cut short what the reader is watching.
    pub is_due: bool,
}

/// Returns the hint for the present moment.
pub fn hint(playback: &Playback, tried: Tried) -> Hint {
    let (Caption { text: says, situation, .. }, world) = (playback.caption(), playback.world());
    let cluster = Cluster::of(world);
    let deed = next_deed(&cluster, tried);
    match (situation, cluster.down, world.leading()) {
        (Situation::TooFewUp, Some(server), _) => Hint { says, deed: Deed::Restart(server), is_due: true },
        (Situation::NeedsHealing, ..) => Hint { says, deed: Deed::Heal, is_due: true },
        // The reader first sees that the value has survived the crash.
        (Situation::Elected, ..) if deed != Deed::Wall => {
            Hint { says, deed, is_due: !matches!(deed, Deed::Restart(_)) }
        }
        (Situation::Elected | Situation::Calm, _, Some(leader)) => {
            let subject = cluster.down.filter(|_| !cluster.has_cuts).map_or(deed, Deed::Restart);
            Hint { says: lead_in(&cluster, leader, subject), deed, is_due: true }
        }
        _ => Hint { says, deed, is_due: situation == Situation::Note },
    }
}

fn next_deed(cluster: &Cluster<'_>, tried: Tried) -> Deed {
    match cluster.down {
        _ if cluster.has_cuts => Deed::Heal,
        _ if !tried.write => Deed::Write,
        Some(server) => Deed::Restart(server),
        None if !tried.crash => Deed::CrashLeader,
        None if !tried.wall => Deed::Wall,
        None if !tried.course => Deed::Course,
        None => Deed::Share,
    }
}

/// Describes a cluster that works, in a way that leads to the deed.
fn lead_in(cluster: &Cluster<'_>, leader: &Server, deed: Deed) -> Text {
    let id = leader.id;
    let said = match (deed, leader.store().and_then(|store| store.value("x"))) {
        (Deed::Write, _) => None,
        (Deed::CrashLeader, _) => cluster.saved_write(leader).map(|(client, write)| {
            text!("{client} hears “saved”. Does {write} survive a crash of {leader}?", client, write, leader = id)
        }),
        (Deed::Restart(server), Some(value)) => {
            let write = Text::verbatim(["x=", value].concat());
            Some(text!("{server} is down, but the leader {leader} still has {write}.", server, leader = id, write))
        }
        (Deed::Restart(_) | Deed::Heal, _) => cluster.fault(leader),
        (Deed::Wall, _) => {
            Some("What if the network splits? Press the button, or draw a line through the cluster.".into())
        }
        (Deed::Course, _) => Some("A majority decides, so a minority may fail. The course shows why.".into()),
        (Deed::Share, _) => Some("Click any server or message for details.".into()),
    };
    said.unwrap_or_else(|| text!("{leader} leads: every write goes through it.", leader = id))
}

/// Returns the action of [`Deed::Wall`].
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
