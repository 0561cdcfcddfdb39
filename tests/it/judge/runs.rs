//! Random runs in which much happens: both protocols, each bug, edited rules, and changes of the settings.

use raft_core::ServerId;
use raft_sim::explore::Chance;
use raft_sim::explore::draw::{self, Idle};
use raft_sim::scenario::rule::EditedRule;
use raft_sim::scenario::{Action, Protocol, Scenario, Who, parse};
use raft_sim::world::World;
use raft_sim::world::broken_rules::Bug;
use raft_sim::world::node_host::Condition;

use crate::rules::random;

/// The rules that the first chapters of a course lack, and stricter ones that no bug has.
const EDITS: [&str; 12] = [
    "majority = 1",
    "accepts-leader = true",
    "previous-matches = true",
    "counts-for-commit = true",
    "up-to-date = candidate > voter",
    "accepts-leader = false",
    "previous-matches = previous.index < 2",
    "counts-for-commit = false",
    "installs-snapshot = false",
    "may-read = false",
    "may-change-again = false",
    "may-change-in-term = false",
];

/// The settings that change in a run: the name, the values, and a link or server that can have its own value.
const SLIDERS: [(&str, &[&str], &str); 14] = [
    ("load", &["off", "2/s", "10/s", "50/s", "200/s"], ""),
    ("latency", &["1ms", "10ms..20ms", "70ms", "200ms", "500ms"], "on S1-S2"),
    ("loss", &["0%", "0%", "10%", "100%"], "on S2->S1"),
    ("bandwidth", &["unlimited", "10KB/s"], "on S1->S2"),
    ("entry-size", &["0B", "2000B"], ""),
    ("fsync", &["0ms", "2ms", "70ms", "200ms", "1s"], "on S1"),
    ("disk-blocks", &["on", "off"], ""),
    ("election-timeout", &["50ms..100ms", "150ms..300ms", "100ms", "1s..2s"], "on S2"),
    ("heartbeat", &["20ms", "50ms", "300ms"], ""),
    ("pre-vote", &["on", "off"], ""),
    ("replication", &["stop-and-wait", "pipelined", "streaming"], ""),
    ("batch", &["1", "8", "64"], ""),
    ("window", &["1", "16"], ""),
    ("snapshot-every", &["0", "10"], ""),
];

/// A function that returns a random action, which can be impossible.
pub type Draw = fn(&World, &mut Chance) -> Option<Action>;

/// Returns the header of a run. Of eight runs, two have no broken rule, four have a bug, and two have edited rules.
pub fn header(seed: u64, chance: &mut Chance) -> Scenario {
    let voters = *chance.pick(&[1, 2, 3, 3, 3, 3, 4, 5, 5]);
    let bugs: Vec<Bug> = Bug::of_both_protocols().collect();
    let bug = (seed % 8 >= 4).then(|| bugs[(seed / 8 * 4 + seed % 4) as usize % bugs.len()]);
    let protocol = bug.map_or(if seed % 8 == 1 { Protocol::MultiPaxos } else { Protocol::Raft }, Protocol::of_bug);
    let mut lines = vec![format!("raft 1\nservers {voters}\nclients 4\nseed {seed}")];
    lines.extend(draw::settings(draw::PROMISES, chance));
    lines.extend(draw::settings(draw::SETTINGS, chance));
    if protocol == Protocol::Raft && chance.once_in(2) {
        lines.push(format!("learners S{}\nspares S{}", voters + 1, voters + 2));
    }
    for rare in ["set never-leads on on S1", "set disk-blocks on\nset fsync 60ms on S1", "set client-timeout 60ms"] {
        lines.extend(chance.once_in(10).then(|| rare.into()));
    }
    let text = lines.join("\n");
    let mut scenario = parse(&text).unwrap_or_else(|error| panic!("{text}\n{error}")).scenario;
    if protocol == Protocol::MultiPaxos {
        scenario = scenario.with_protocol(protocol);
    }
    scenario.bugs.extend(bug);
    scenario.rules = match seed % 8 {
        2 => vec![random::rule(chance)],
        3 => (0..=chance.below(2)).map(|_| EditedRule::parse(chance.pick::<&str>(&EDITS)).unwrap()).collect(),
        _ => Vec::new(),
    };
    scenario
}

/// Returns a random action, which can be impossible. It changes one server or one message.
pub fn action(world: &World, chance: &mut Chance) -> Option<Action> {
    let count = world.servers().len() as u64;
    let [one, other] = [(); 2].map(|()| ServerId(1 + chance.below(count) as u32));
    let leader = world.leader().unwrap_or(one);
    let flights = world.flights();
    let mut message = || world.select(flights.get(chance.below(flights.len().max(1) as u64) as usize)?.id);
    let message = message();
    Some(match chance.below(40) {
        0..=13 => {
            let are = |it| {
                world
                    .servers()
                    .iter()
                    .filter(|server| server.condition() == it)
                    .map(|server| server.id.0.into())
                    .collect()
            };
            draw::fault(
                chance,
                count,
                &["x0.5", "x1", "x2"],
                &mut Idle { down: are(Condition::Down), paused: are(Condition::Paused) },
            )
        }
        14..=19 => draw::request(chance, count),
        20..=22 => Action::Timeout(Who::Server(one)),
        23 | 24 => Action::Deliver(message?),
        25 => Action::Drop(message?),
        26 => Action::Duplicate(message?),
        27 => Action::Hold(message?),
        28 => Action::Release(world.select(world.network().held.first()?.id)?),
        29 => Action::Restart(Who::Server(one)),
        30..=33 => {
            let via = if chance.once_in(8) { one } else { leader };
            Action::Reconfigure { change: draw::change(chance, count), via: Some(Who::Server(via)) }
        }
        choice => {
            let usual = [
                format!("isolate {leader}"),
                format!("crash {leader}"),
                format!("transfer to {one}"),
                format!("snapshot {one}"),
                "heal".into(),
            ];
            let rare = [
                format!("wipe {one}"),
                format!("lose {one} last 2"),
                format!("forget-vote {one}"),
                format!("force-new-cluster {one}"),
                format!("cut {one}-{other}"),
                format!("heal {one}-{other}"),
                format!("heal {one}->{other}"),
                format!("hold {one}->{other}"),
                format!("release {one}->{other}"),
                format!("heartbeat {leader}"),
                "pause C1".into(),
                "resume C1".into(),
                "lock job ttl 100ms by C2".into(),
                "write x=1 token job by C2".into(),
            ];
            let line = if choice < 38 { chance.pick(&usual) } else { chance.pick(&rare) };
            let parsed = parse(&format!("raft 1\nservers {count}\nclients 4\nat 0ms {line}"));
            assert!(parsed.is_ok() || one == other, "{line}: {parsed:?}");
            parsed.ok()?.scenario.steps.remove(0).actions.remove(0)
        }
    })
}

/// Returns the header of a long run without a broken rule. Each eighth one has Multi-Paxos.
pub fn long_header(seed: u64, chance: &mut Chance) -> Scenario {
    let servers = chance.pick(&[3, 3, 5]);
    let load = chance.pick(&["off", "10/s", "50/s"]);
    let blocks = chance.pick(&["on", "off"]);
    let timing = chance.pick(&["", "set election-timeout 50ms..100ms\nset heartbeat 20ms\nset latency 5ms"]);
    let text = format!("raft 1\nservers {servers}\nseed {seed}\nset load {load}\nset disk-blocks {blocks}\n{timing}");
    let protocol = if seed % 8 == 1 { Protocol::MultiPaxos } else { Protocol::Raft };
    parse(&text).unwrap().scenario.with_protocol(protocol)
}

/// Returns the change of a setting, for the whole cluster or for a part of it.
pub fn setting(world: &World, chance: &mut Chance) -> Option<Action> {
    let (name, values, part) = *chance.pick(&SLIDERS);
    let scope = if world.servers().len() > 1 && chance.once_in(4) { part } else { "" };
    let action = parse_action(world, &format!("set {name} {} {scope}", chance.pick(values)));
    let is_refused = matches!(&action, Action::Set(set) if world.protocol().refuses_setting(&set.change).is_some());
    (!is_refused).then_some(action)
}

pub fn action_or_setting(world: &World, chance: &mut Chance) -> Option<Action> {
    if chance.once_in(2) { action(world, chance) } else { setting(world, chance) }
}

/// Returns a fault that the protocols tolerate, its repair, or a write.
pub fn fault(world: &World, chance: &mut Chance) -> Option<Action> {
    let server = ServerId(1 + chance.below(world.servers().len() as u64) as u32);
    let leader = world.leader().unwrap_or(server);
    let lines = [
        format!("crash {leader}"),
        format!("crash {server}"),
        format!("restart {server}"),
        format!("isolate {leader}"),
        "heal".into(),
        "write x=1".into(),
    ];
    Some(parse_action(world, chance.pick::<String>(&lines)))
}

fn parse_action(world: &World, line: &str) -> Action {
    let parsed = parse(&format!("raft 1\nservers {}\nat 0ms {line}", world.servers().len()));
    parsed.unwrap_or_else(|error| panic!("{line}: {error}")).scenario.steps.remove(0).actions.remove(0)
}

/// Returns an action that silences a server or a link without a crash or a cut, or that ends such a silence.
pub fn silence(world: &World, chance: &mut Chance) -> Option<Action> {
    let count = world.servers().len() as u64;
    let [one, other] = [(); 2].map(|()| ServerId(1 + chance.below(count) as u32));
    let leader = world.leader().unwrap_or(other);
    let lines = [
        format!("pause {one}"),
        format!("resume {one}"),
        format!("set loss 100% on {one}->{leader}"),
        format!("set loss 100% on {leader}->{one}"),
        format!("set loss {}%", chance.pick(&[0, 0, 90, 100])),
    ];
    let parsed = parse(&format!("raft 1\nservers {count}\nat 0ms {}", chance.pick(&lines)));
    assert!(parsed.is_ok() || one == leader, "{parsed:?}");
    Some(parsed.ok()?.scenario.steps.remove(0).actions.remove(0))
}
