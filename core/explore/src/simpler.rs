//! Simplifications: shorter actions, and scenarios with fewer servers and settings.

use alloc::vec::Vec;

use raft_core::ServerId;
use raft_sim_engine::world::kv_store::{ClientId, Operation};
use raft_sim_scenario::Reconfiguration::{Add, Promote, Remove};
use raft_sim_scenario::{Action, End, Heal, Reconfiguration, Scenario, Scope, Select, Set, Which, Who};

use super::play::Op;

/// Returns simpler actions, the simplest first. `servers` are all servers of the cluster.
pub(crate) fn simpler(action: &Action, servers: &[ServerId]) -> Vec<Action> {
    match action {
        Action::Settle(group) => {
            let group = match group.is_empty() {
                true => servers.iter().map(|id| Who::Server(*id)).collect(),
                false => group.clone(),
            };
            match group.len() {
                0..=2 => Vec::new(),
                _ => each_left_out(&group).map(Action::Settle).collect(),
            }
        }
        Action::Deliver(select) => oldest(select).map(Action::Deliver).into_iter().collect(),
        Action::Drop(select) => oldest(select).map(Action::Drop).into_iter().collect(),
        Action::Duplicate(select) => oldest(select).map(Action::Duplicate).into_iter().collect(),
        Action::Request { operation, to, by } => {
            let asks = |operation: &Operation, by: Option<ClientId>| {
                let operation = operation.clone().by(by.unwrap_or(ClientId(1)));
                Action::Request { operation, to: *to, by }
            };
            let plain = Operation::Set { key: "x".into(), value: "1".into() };
            let same = |operation: &Operation| operation.is_read() || *operation == plain;
            let plainer = (!same(operation)).then(|| asks(&plain, *by));
            let first =
                matches!(by, Some(client) if *client != ClientId(1)).then(|| asks(operation, Some(ClientId(1))));
            let unsaid = (*by == Some(ClientId(1))).then(|| asks(operation, None));
            plainer.into_iter().chain(first).chain(unsaid).collect()
        }
        Action::Reconfigure { change: Reconfiguration::Become { voters, learners }, via } => {
            let become_ = |voters, learners| Action::Reconfigure {
                change: Reconfiguration::Become { voters, learners },
                via: *via,
            };
            let fewer = each_left_out(learners).map(|learners| become_(voters.clone(), learners));
            let fewer_voters = each_left_out(voters).filter(|voters| !voters.is_empty());
            fewer.chain(fewer_voters.map(|voters| become_(voters, learners.clone()))).collect()
        }
        Action::Partition(groups) => groups.iter().flatten().map(|who| Action::Isolate(*who)).collect(),
        _ => Vec::new(),
    }
}

fn each_left_out(all: &[Who]) -> impl Iterator<Item = Vec<Who>> {
    (0..all.len()).map(|out| [&all[..out], &all[out + 1..]].concat())
}

fn oldest(select: &Select) -> Option<Select> {
    matches!(select.which, Which::Nth(_)).then(|| Select { which: Which::Oldest, ..select.clone() })
}

/// Returns a scenario and its operations without the nth part. Returns `None` if there is no such part, and
/// `Some(None)` if the part is necessary.
#[allow(clippy::option_option)]
pub(crate) fn without(scenario: &Scenario, ops: &[Op], nth: usize) -> Option<Option<Scenario>> {
    let mut smaller = scenario.clone();
    let Some(nth) = nth.checked_sub(scenario.settings.len()) else {
        smaller.settings.remove(nth);
        return Some(Some(smaller));
    };
    let Some(nth) = nth.checked_sub(scenario.bugs.len()) else {
        if scenario.bugs.len() == 1 {
            return Some(None);
        }
        smaller.bugs.remove(nth);
        return Some(Some(smaller));
    };
    match nth {
        0 if scenario.clients > 1 => {
            smaller.clients -= 1;
            let last = ClientId(scenario.clients);
            let used = |op: &Op| match &op.action {
                Action::Request { by: Some(by), .. }
                | Action::Retry(by)
                | Action::PauseClient(by)
                | Action::ResumeClient(by) => *by == last,
                _ => false,
            };
            Some((!ops.iter().any(used)).then_some(smaller))
        }
        1 if scenario.seed != 1 => {
            smaller.seed = 1;
            Some(Some(smaller))
        }
        0 | 1 => Some(None),
        _ => None,
    }
}

/// A removed server, and the server that takes over its actions, if any.
type Leaver = (ServerId, Option<ServerId>);

/// Returns the nth way to remove servers; the smallest clusters come first. Returns `None` if there is no such way, and
/// `Some(None)` if no server would remain.
#[allow(clippy::option_option)]
pub(crate) fn fewer_servers(scenario: &Scenario, ops: &[Op], nth: usize) -> Option<Option<(Scenario, Vec<Op>)>> {
    let all: Vec<ServerId> = [&scenario.servers[..], &scenario.learners, &scenario.spares].concat();
    // A majority of three servers has one server less than a majority of five, so one server can take over the actions
    // of two.
    let stay = |gone: &[ServerId]| {
        let stay = all.iter().copied().filter(|id| !gone.contains(id)).map(Some);
        [None].into_iter().chain(stay).collect::<Vec<Option<ServerId>>>()
    };
    let alone = |one: ServerId| stay(&[one]).into_iter().map(move |into| alloc::vec![(one, into)]);
    let both = |one: ServerId, two: ServerId| {
        let stay = stay(&[one, two]);
        let second = stay.clone();
        let ways = stay.into_iter().flat_map(move |into| second.clone().into_iter().map(move |other| (into, other)));
        ways.map(move |(into, other)| alloc::vec![(one, into), (two, other)])
    };
    let pairs = all.iter().enumerate().flat_map(|(place, one)| all[..place].iter().map(move |two| (*two, *one)));
    let mut ways = pairs.flat_map(|(one, two)| both(one, two)).chain(all.iter().flat_map(|one| alone(*one)));
    ways.nth(nth).map(|leavers| without_servers(scenario, ops, &leavers))
}

/// Removes servers and renumbers the servers after them.
fn without_servers(scenario: &Scenario, ops: &[Op], leavers: &[Leaver]) -> Option<(Scenario, Vec<Op>)> {
    let goes = |id: ServerId| leavers.iter().find(|(gone, _)| *gone == id);
    let moved = |id: ServerId| ServerId(id.0 - leavers.iter().filter(|(gone, _)| *gone < id).count() as u32);
    let name = |id: ServerId| match goes(id) {
        Some((_, into)) => into.map(moved),
        None => Some(moved(id)),
    };
    let names =
        |ids: &[ServerId]| ids.iter().filter(|id| goes(**id).is_none()).map(|id| moved(*id)).collect::<Vec<_>>();
    let settings = scenario.settings.iter().filter_map(|set| match &set.on {
        Scope::Server(id) => Some(Set { on: Scope::Server(name(*id)?), ..set.clone() }),
        Scope::Link { from, to } => {
            let (from, to) = (name(*from)?, name(*to)?);
            (from != to).then(|| Set { on: Scope::Link { from, to }, ..set.clone() })
        }
        Scope::All => Some(set.clone()),
    });
    let smaller = Scenario {
        servers: names(&scenario.servers),
        learners: names(&scenario.learners),
        spares: names(&scenario.spares),
        settings: settings.collect(),
        ..scenario.clone()
    };
    let ops = ops.iter().filter_map(|op| Some(Op { wait: op.wait, action: renamed(&op.action, &name)? }));
    (!smaller.servers.is_empty()).then(|| (smaller, ops.collect()))
}

/// Returns an action with renamed servers; `None` if it concerns a removed server.
fn renamed(action: &Action, name: &dyn Fn(ServerId) -> Option<ServerId>) -> Option<Action> {
    let rename = |who: &mut Who| {
        if let Who::Server(id) = who {
            *id = name(*id)?;
        }
        Some(())
    };
    // Two servers can have the same name now.
    let rename_group = |group: &mut Vec<Who>| {
        for mut who in core::mem::take(group) {
            if rename(&mut who).is_some() && !group.contains(&who) {
                group.push(who);
            }
        }
    };
    let mut action = action.clone();
    match &mut action {
        Action::Timeout(who)
        | Action::Heartbeat(who)
        | Action::Snapshot(who)
        | Action::Crash(who)
        | Action::Restart(who)
        | Action::Pause(who)
        | Action::Resume(who)
        | Action::Clock(who, _)
        | Action::Wipe(who)
        | Action::Lose { who, .. }
        | Action::ForgetVote(who)
        | Action::Isolate(who)
        | Action::Request { to: Some(who), .. } => rename(who)?,
        Action::Transfer { to, via } => via.iter_mut().chain([to]).try_for_each(rename)?,
        Action::Reconfigure { change: Reconfiguration::Become { voters, learners }, via } => {
            rename_group(voters);
            rename_group(learners);
            if voters.is_empty() {
                return None;
            }
            via.iter_mut().try_for_each(rename)?;
        }
        Action::Reconfigure { change: Add(who) | Remove(who) | Promote(who), via } => {
            via.iter_mut().chain([who]).try_for_each(rename)?
        }
        Action::Cut { from, to, .. } | Action::Heal(Heal::Link { from, to, .. }) => rename(from).and(rename(to))?,
        Action::Partition(groups) => {
            groups.iter_mut().for_each(rename_group);
            groups.retain(|group| !group.is_empty());
            let twice = |one: &Who| groups.iter().filter(|group| group.contains(one)).count() > 1;
            if groups.is_empty() || groups.iter().flatten().any(twice) {
                return None;
            }
        }
        Action::Set(Set { on: Scope::Server(id), .. }) => *id = name(*id)?,
        Action::Settle(group) if !group.is_empty() => {
            rename_group(group);
            if group.len() < 2 {
                return None;
            }
        }
        Action::Deliver(select) | Action::Drop(select) | Action::Duplicate(select) => {
            for end in select.link.iter_mut().flat_map(|(from, to)| [from, to]) {
                if let End::Server(who) = end {
                    rename(who)?;
                }
            }
        }
        _ => {}
    }
    Some(action)
}

#[cfg(test)]
mod tests {
    use super::*;
    use alloc::vec;

    #[test]
    fn servers_after_a_removed_one_are_renumbered() {
        let op = |action| Op { wait: raft_core::Time::ZERO, action };
        let server = |n| Who::Server(ServerId(n));
        let ops = [op(Action::Crash(server(2))), op(Action::Settle(vec![server(1), server(2), server(3)]))];
        let leavers = [(ServerId(2), None)];
        let (scenario, less) = without_servers(&Scenario::default(), &ops, &leavers).expect("a smaller one");
        assert_eq!(scenario.servers, Scenario::first_servers(4));
        assert_eq!(less, [op(Action::Settle(vec![server(1), server(2)]))]);

        // Or another server takes over its actions.
        let leavers = [(ServerId(2), Some(ServerId(3))), (ServerId(4), None)];
        let (scenario, less) = without_servers(&Scenario::default(), &ops, &leavers).expect("a smaller one");
        assert_eq!(scenario.servers, Scenario::first_servers(3));
        assert_eq!(less, [op(Action::Crash(server(2))), op(Action::Settle(vec![server(1), server(2)]))]);
    }

    #[test]
    fn each_smaller_cluster_is_tried_once() {
        let scenario = |count| Scenario { servers: Scenario::first_servers(count), ..Scenario::default() };
        let count = |servers| {
            let scenario = scenario(servers);
            let ways = (0..).map_while(|nth| fewer_servers(&scenario, &[], nth));
            let left: Vec<usize> = ways.flatten().map(|(smaller, _)| smaller.servers.len()).collect();
            assert!(left.is_sorted());
            left.len()
        };
        // Five servers: ten pairs, whose two servers each have four options, and five single servers.
        assert_eq!([count(5), count(3), count(2), count(1)], [10 * 16 + 5 * 5, 3 * 4 + 3 * 3, 2 * 2, 0]);
    }
}
