//! The answers that a leader counts: for a read, or to stay the leader.

use alloc::vec::Vec;

use raft_core::{ServerId, Timer, View};
use raft_sim_engine::world::World;
use raft_sim_engine::world::network::Place;
use raft_sim_engine::world::node_host::Server;
use raft_sim_scenario::text::Text;

use super::{Quorum, Rail, rail};
use crate::mechanisms::remark::{Remark, Topic, duration};
use crate::mechanisms::{Mechanism, MechanismSet};
use crate::wording::Wording;

/// Returns the answers for a waiting read, or else those to a leader that hears no majority.
pub fn read(world: &World, set: MechanismSet) -> Option<Quorum> {
    let leaders = || world.servers().iter().filter(|server| server.leads());
    // Leases need CheckQuorum, but have their own picture.
    let shows_check =
        set.is_about(Mechanism::CheckQuorum) || (set.has(Mechanism::CheckQuorum) && !set.has(Mechanism::Leases));

    let mut quorum = None;
    if set.has(Mechanism::Reads) {
        quorum = leaders().find_map(|leader| read_quorum(world, leader));
    }
    if quorum.is_none() && shows_check {
        quorum = leaders().find_map(|leader| lost_quorum(world, leader, set));
    }
    Some(Quorum { is_about_answers: true, ..quorum? })
}

/// Returns the voters that a leader hears; `None` in joint consensus, which would need two rails.
fn heard(world: &World, leader: &View<'_>, hears: &dyn Fn(ServerId) -> bool) -> Option<Rail> {
    let title = text!("{leader} hears", leader = leader.id);
    let agrees = |id| id == leader.id || hears(id);
    (!leader.members.is_joint()).then(|| rail(world, title, &leader.members.voters, leader.term, &agrees))
}

fn waiting_round(server: &Server) -> Option<u64> {
    server.process()?.node.raft()?.oldest_read_round()
}

/// Returns the answers to the round of heartbeats that confirms a leader's oldest read.
fn read_quorum(world: &World, leader: &Server) -> Option<Quorum> {
    let round = waiting_round(leader)?;
    let view = leader.view()?;
    let has_answered = |id| view.followers.iter().any(|follower| follower.server == id && follower.answered >= round);
    let rail = heard(world, &view, &has_answered)?;

    Some(Quorum {
        basis: Wording { long: text!("in the round for this read"), short: text!("for this read") },
        verdict: Wording::same(text!("the read needs {n}", n = rail.need?)),
        rails: [rail].into(),
        ..Quorum::default()
    })
}

/// Returns the answers to a leader that cannot hear a majority.
fn lost_quorum(world: &World, server: &Server, set: MechanismSet) -> Option<Quorum> {
    let view = server.view()?;
    let leader = server.id;

    let is_open = |from, to| !world.is_cut(from, to) && !world.is_held(Place::Server(from), Place::Server(to));
    let is_reachable = |id| world.server(id).is_some_and(Server::runs) && is_open(leader, id) && is_open(id, leader);
    let reachable = heard(world, &view, &is_reachable).filter(|rail| rail.lack() > 0)?;
    let n = reachable.need?;

    // Without CheckQuorum, no timer makes the leader step down.
    let Some((_, due)) = server.other_timers().find(|(timer, _)| *timer == Timer::Quorum) else {
        return set.is_about(Mechanism::CheckQuorum).then(|| Quorum {
            rails: [reachable].into(),
            verdict: Wording {
                long: text!("no majority, but {leader} still leads", leader),
                short: text!("no majority"),
            },
            ..Quorum::default()
        });
    };

    // A follower that has answered since the last check counts in the next one, even if it is cut off now.
    let has_answered = |id| view.followers.iter().any(|follower| follower.server == id && follower.active);
    let at_next_check = heard(world, &view, &|id| is_reachable(id) || has_answered(id))?;
    let basis = if at_next_check.lack() == 0 {
        Wording { long: text!("earlier answers still count"), short: Text::default() }
    } else {
        let time = duration(due.since(world.now()));
        Wording { long: text!("next check in {time}", time = &time), short: text!("check in {time}", time) }
    };

    Some(Quorum {
        rails: [reachable].into(),
        basis,
        verdict: Wording {
            long: text!("{leader} needs {n}, or it steps down", leader, n),
            short: text!("needs {n} to stay", n),
        },
        ..Quorum::default()
    })
}

/// Returns the servers at which a read waits, with the words for the oldest one.
pub fn waiting_reads(world: &World, remarks: &mut Vec<Remark>) -> Vec<(ServerId, Text)> {
    let mut reads = Vec::new();
    for server in world.servers() {
        let Some(key) = server.oldest_read_key() else { continue };
        reads.push((server.id, text!("read {key}", key = Text::verbatim(key))));

        let lacks_own_commit = server.log().term(server.commit()) < Some(server.term());
        if server.leads() && waiting_round(server).is_none() && lacks_own_commit {
            let mut remark = Remark::new(server.id, Topic::Request, text!("the read waits"), text!("for a commit"));
            remark.detail.long = text!("for a commit in term {term}", term = server.term());
            remarks.push(remark);
        }
    }
    reads
}
