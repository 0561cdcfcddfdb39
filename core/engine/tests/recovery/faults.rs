//! The disturbances of a run, each with its repair.

use raft_core::ServerId;
use raft_sim_engine::world::rng::Chance;
use raft_sim_scenario::settings::{TABLE, Takes};
use raft_sim_scenario::{Action, Scope, Set, format_action};

use crate::cluster::{Cluster, draw_mode, switch};
use crate::experiment::Experiment;

/// The highest factor by which a disturbance raises the load or the size of its entries.
pub const SURGE: u64 = 4;

/// Makes up to three disturbances, which can overlap, and repairs them. Meanwhile, one on/off setting has its other
/// value: the seeds take them in turn. Returns the time that this took.
pub fn disturb(run: &mut Experiment, cluster: &Cluster, seed: u64, chance: &mut Chance) -> u64 {
    let start = run.now();
    let switches: Vec<_> = switches(run).collect();
    // One turn has no switch.
    let switched = switches.get(seed as usize % (switches.len() + 1)).filter(|[other, _]| run.try_act(other));
    let mut repairs = Vec::new();
    for _ in 0..=chance.below(3) {
        for (action, repair) in draw(run, cluster, chance) {
            if run.try_act(&action) {
                repairs.extend(repair);
            }
        }
        let max_timeouts = *chance.pick(&[1, 5, 5, 20]);
        run.wait(chance.below(max_timeouts * cluster.timeout));
        if chance.once_in(2) {
            repair(run, &mut repairs);
            run.wait(chance.below(cluster.timeout));
        }
    }
    repair(run, &mut repairs);
    if let Some([_, back]) = switched {
        run.act(back);
    }
    let duration = run.now() - start;
    restore_members(run, cluster);
    duration
}

/// Returns two actions for each on/off setting: one for its other value, and one for its present value.
pub fn switches(run: &Experiment) -> impl Iterator<Item = [String; 2]> {
    TABLE.iter().filter(|setting| matches!(setting.takes, Takes::Switch(_))).map(|setting| {
        let change = run.world.settings().all().current(setting.name).expect("a setting");
        let back = format_action(&Action::Set(Set { change, on: Scope::All }));
        [format!("set {} {}", setting.name, switch(back.ends_with("off"))), back]
    })
}

fn repair(run: &mut Experiment, repairs: &mut Vec<String>) {
    for action in repairs.drain(..) {
        // A paused server that has crashed since cannot resume.
        run.try_act(&action);
    }
}

/// Adds the servers again whose removal is in any log, because it may yet be committed.
fn restore_members(run: &mut Experiment, cluster: &Cluster) {
    const MAX_ATTEMPTS: usize = 100;
    let all: Vec<String> = run.world.servers().iter().map(|server| server.id.to_string()).collect();
    for _ in 0..MAX_ATTEMPTS {
        let mut views = run.world.servers().iter().filter_map(|server| server.view());
        if views.all(|view| view.members == run.world.members_at_start()) {
            return;
        }
        if run.world.cluster() != run.world.members_at_start() {
            run.try_act(&format!("reconfigure {} via leader", all.join(" ")));
        }
        run.wait(cluster.timeout / 2);
    }
}

/// Returns the actions of one disturbance, each with its repair if it needs one.
fn draw(run: &Experiment, cluster: &Cluster, chance: &mut Chance) -> Vec<(String, Option<String>)> {
    let any = ServerId(1 + chance.below(cluster.servers) as u32);
    let server = *chance.pick(&[any, run.world.leader().unwrap_or(any)]);
    let other = ServerId(1 + server.0 % cluster.servers as u32);
    let undone_by = |action: String, repair: &str| (action, Some(repair.to_owned()));
    let crash = |id| undone_by(format!("crash {id}"), &format!("restart {id}"));
    let moved = |name: &str, value: String| {
        let (_, usual) = cluster.settings().into_iter().find(|(known, _)| *known == name).expect("a setting");
        undone_by(format!("set {name} {value}"), &format!("set {name} {usual}"))
    };
    let timeout = cluster.timeout;
    // Multi-Paxos has no transfers and no membership changes.
    match chance.below(if cluster.is_paxos { 22 } else { 25 }) {
        0 | 1 => vec![crash(server)],
        2 => vec![crash(server), crash(other)],
        3 => vec![undone_by(format!("pause {server}"), &format!("resume {server}"))],
        4 => vec![undone_by(format!("isolate {server}"), "heal")],
        5 => vec![undone_by(format!("partition {server} {other}"), "heal")],
        6 => vec![undone_by(format!("cut {server}->{other}"), "heal")],
        7 | 8 => vec![undone_by(format!("set loss {}%", chance.pick(&[1, 5, 20, 50, 100])), "set loss 0%")],
        9 => vec![undone_by("set duplicate 30%".into(), "set duplicate 0%")],
        10 => vec![moved("ordered-links", switch(false)), moved("latency", format!("0ms..{}us", 3 * cluster.latency))],
        11 => vec![crash(other), moved("snapshot-margin", "0".into()), moved("snapshot-every", "10".into())],
        12 => vec![moved("replication", draw_mode(cluster.is_paxos, chance).into())],
        13 => vec![moved("bandwidth", "10KB/s".into())],
        14 => vec![moved("latency", format!("{}us", chance.pick(&[100, timeout / 3, timeout])))],
        15 => vec![moved("fsync", format!("{}us", chance.pick(&[timeout / 10, timeout])))],
        16 => vec![moved("disk-blocks", switch(!cluster.has_group_commit))],
        17 => vec![moved(chance.pick::<&str>(&["batch", "window"]), chance.pick(&[1, 512]).to_string())],
        18 => vec![moved("heartbeat", format!("{}us", chance.pick(&[5_000, 2 * timeout])))],
        19 => vec![moved("election-timeout", format!("{}us..{}us", timeout / 15, timeout / 5))],
        20 => vec![moved("entry-size", format!("{}B", SURGE * cluster.entry_bytes))],
        21 => {
            let load = *chance.pick(&[10, SURGE * cluster.load]);
            vec![undone_by(format!("set load {load}/s"), &format!("set load {}/s", cluster.load))]
        }
        22 => vec![(format!("transfer to {other}"), None)],
        _ => vec![(format!("remove {server} via leader"), None)],
    }
}
