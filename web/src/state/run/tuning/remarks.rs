//! The remarks under a control, which say why moving it may not have the expected effect.
//!
//! A control changes one setting in some *scopes*: the whole cluster, single servers, or directions of links.

use raft_core::{ServerId, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::settings::{Scopes, Setting};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Change, Network, Reads, Replication, Scope, Settings, text};

use super::{load, value_in};
use crate::text::{common, setting_text};

/// The shortest extra wait that counts as a queue. Shorter ones come and go too fast to read.
const MIN_QUEUE: Time = Time::millis(100);

/// The most links or servers that a remark lists by name. For a larger group, it gives only their number.
const MAX_NAMED: usize = 4;

/// Returns all remarks for the control that changes a setting in these scopes.
pub fn all(run: &Run, setting: &Setting, scopes: &[Scope]) -> Text {
    let world = run.world();
    let mut remarks = Vec::from_iter(no_effect(world, setting));
    remarks.extend(other_values(world, setting, scopes));
    if scopes == [Scope::All] {
        remarks.extend(queue(world, setting));
    }
    if setting.name == "load" {
        remarks.extend(load::remark(run));
    }
    Text::sentences(remarks)
}

/// Returns the reason why the protocol of the run allows no other value.
pub fn refusal(world: &World, setting: &Setting) -> Option<&'static str> {
    // A switch is tried as "on", and a list of words with its second word. A number is tried with its present value.
    let other = setting.choice(1).unwrap_or_else(|| value_in(world.settings(), setting, Scope::All));
    world.protocol().refuses_setting(&other)
}

/// Returns the reason why a setting makes no difference in this world.
fn no_effect(world: &World, setting: &Setting) -> Option<Text> {
    if let Some(reason) = refusal(world, setting) {
        return Some(common::error(reason.into()));
    }

    let settings = world.settings();
    let cluster = settings.all();
    let anywhere = |holds: fn(&Settings) -> bool| {
        world.ids().any(|id| holds(settings.of_server(id)))
            || settings.special_links().any(|(from, to)| holds(settings.of_link(from, to)))
    };

    Some(match setting.name {
        _ if setting.is_own && world.has_programs() => text!("No effect: the program decides this itself."),
        "window" | "window-bytes" | "adaptive-batch" if cluster.replication == Replication::StopAndWait => {
            text!("No effect with stop-and-wait.")
        }
        "latency" | "latency-slow" | "bandwidth" if cluster.network == Network::Manual => {
            text!("No effect on messages that are delivered by hand.")
        }
        "snapshot-margin" | "snapshot-piece" if !anywhere(|local| local.snapshot_every > 0) => {
            text!("No effect until a server takes a snapshot.")
        }
        "slow-share" if !anywhere(|local| local.fsync_slow + local.latency_slow > Time::ZERO) => {
            text!("No effect until a slow disk write or a slow message has a duration.")
        }
        "fsync-slow" | "latency-slow" if cluster.slow_share == 0 => text!("No effect while their share is 0 %."),
        "disk-blocks" if !anywhere(|local| local.fsync + local.fsync_jitter + local.fsync_slow > Time::ZERO) => {
            text!("No effect while disk writes take no time.")
        }
        "sessions-kept" if !cluster.sessions => text!("No effect without client sessions."),
        "clock-drift" if cluster.reads != Reads::Lease => text!("No effect unless reads use a leader lease."),
        "reads" if cluster.reads == Reads::Lease && !anywhere(|local| local.check_quorum) => {
            text!("A lease needs CheckQuorum.")
        }
        _ => return None,
    })
}

/// Lists the servers or links whose value differs from the one that the control shows.
fn other_values(world: &World, setting: &Setting, scopes: &[Scope]) -> Option<Text> {
    let groups = differing_values(world, setting, scopes)?;
    let descriptions = groups.into_iter().map(|group| group.describe(setting));
    let values = descriptions.reduce(|first, second| text!("{first}; {second}", first, second))?;

    if scopes != [Scope::All] {
        return Some(text!("A change also replaces these values: {values}.", values));
    }
    Some(text!("Set separately: {values}.", values))
}

/// The servers or links that share a value of a setting.
struct ValueGroup {
    value: Change,
    names: Vec<Text>,
}

impl ValueGroup {
    fn describe(self, setting: &Setting) -> Text {
        let names = match self.names.len() {
            ..=MAX_NAMED => Text::list(self.names),
            count if setting.scopes == Scopes::Links => text!("{count} links", count),
            count => common::servers(count),
        };
        text!("{value} for {places}", value = setting_text::value(&self.value), places = names)
    }
}

/// Groups the servers or links of a control by their value. It leaves out the value that the control shows, which is
/// that of its first scope.
fn differing_values(world: &World, setting: &Setting, scopes: &[Scope]) -> Option<Vec<ValueGroup>> {
    let value_of = |scope| value_in(world.settings(), setting, scope);
    let shown = value_of(*scopes.first()?);

    let mut groups: Vec<ValueGroup> = Vec::new();
    for scope in expand_scopes(world, setting, scopes) {
        let value = value_of(scope);
        if value == shown {
            continue;
        }

        let name = match scope {
            Scope::Server(id) => id.into(),
            Scope::Link { from, to } if value_of(Scope::Link { from: to, to: from }) != value => {
                text!("{from}→{to}", from, to)
            }
            // A link with the same value in both directions is named once.
            Scope::Link { from, to } if from < to => text!("{from}–{to}", from, to),
            _ => continue,
        };

        match groups.iter_mut().find(|group| group.value == value) {
            Some(group) => group.names.push(name),
            None => groups.push(ValueGroup { value, names: vec![name] }),
        }
    }
    Some(groups)
}

/// Replaces the scope of the whole cluster by the servers or links that can have a value of their own.
fn expand_scopes(world: &World, setting: &Setting, scopes: &[Scope]) -> Vec<Scope> {
    match (scopes, setting.scopes) {
        ([Scope::All], Scopes::Servers) => world.ids().map(Scope::Server).collect(),
        ([Scope::All], Scopes::Links) => {
            world.settings().special_links().map(|(from, to)| Scope::Link { from, to }).collect()
        }
        _ => scopes.to_vec(),
    }
}

/// Describes the queued work, which delays the effect of a change.
fn queue(world: &World, setting: &Setting) -> Option<Text> {
    match setting.name {
        "fsync" => {
            let (server, wait) = disk_queue(world)?;
            let time = common::length(wait);
            Some(text!("The disk of {server} is busy for another {time}.", server, time))
        }
        "bandwidth" => {
            let time = common::length(network_queue(world)?);
            Some(text!("Queued messages need up to {time} more.", time))
        }
        "latency" => {
            let time = common::length(network_queue(world)?);
            Some(text!("Queued messages need up to {time} more. A change affects only new messages.", time))
        }
        _ => None,
    }
}

/// Returns the server whose disk is busy for longest, if that is much longer than a write takes now.
fn disk_queue(world: &World) -> Option<(ServerId, Time)> {
    let queues = world.servers().iter().filter_map(|server| {
        let wait = server.process()?.disk.unsynced.back()?.due.since(world.now());
        let settings = world.settings().of_server(server.id);
        let one_write = settings.fsync_slow.max(settings.fsync + settings.fsync_jitter);
        (wait > one_write + MIN_QUEUE).then_some((server.id, wait))
    });
    queues.max_by_key(|(_, wait)| *wait)
}

/// Returns the longest wait for a message, if that is much longer than the latency of its link is now.
fn network_queue(world: &World) -> Option<Time> {
    let waits = world.arrivals().filter_map(|flight| {
        let link = world.settings().of_link(flight.from.server()?, flight.to.server()?);
        let wait = flight.due.since(world.now());
        (wait > link.latency.end.max(link.latency_slow) + MIN_QUEUE).then_some(wait)
    });
    waits.max()
}
