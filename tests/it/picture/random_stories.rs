//! Random stories: short runs whose stops come right after the actions that are hardest to draw.

use raft_core::Time;
use raft_sim::explore::Chance;
use raft_sim::scenario::{MessageKind, parse};
use raft_sim::timeline::Timeline;
use raft_sim::world::World;
use raft_sim::world::network::Flight;

/// The number of actions that a story tries. An impossible one is left out.
const ATTEMPTS: usize = 24;

/// Each story has one line of each row.
const SETTINGS: [&[&str]; 10] = [
    &["set latency 10ms", "set latency 5ms..25ms", "set latency 30ms"],
    &["", "set snapshot-every 2", "set snapshot-every 3"],
    &["", "", "set pre-vote on", "set check-quorum on"],
    &["", "", "set replication pipelined", "set replication streaming"],
    &["", "", "", "set fsync 4ms", "set fsync 30ms on S2", "set duplicate 20%"],
    &["", "", "", "set loss 15%"],
    &["", "", "set election-timeout 900ms on S3"],
    &["", "", "", "", "", "", "", "set network manual"],
    &["", "", "", "", "", "", "bug double-vote", "bug no-uptodate-check", "bug commit-old-term"],
    &[
        "",
        "",
        "",
        "start S1 term 2 log 1 2\nstart S2 term 1 log 1 1 1",
        "start S1 term 1 log 1:x=1 commit 1\nstart S2 term 1 log 1:x=1",
    ],
];

/// Returns the text of the story with a seed.
pub fn text(seed: u64) -> String {
    let mut chance = Chance::new(seed);
    let voters = 3 + chance.below(3);
    let learners = if chance.once_in(3) { format!("learners S{}", voters + 1) } else { String::new() };
    let settings = SETTINGS.map(|lines| *chance.pick(lines)).join("\n");
    let header = format!("raft 1\nservers {voters}\n{learners}\nclients 4\nseed {seed}\n{settings}\n");

    // The run so far tells which actions are possible.
    let mut text = format!("{header}at 0ms timeout S1\n");
    let mut timeline = Timeline::new(parse(&text).unwrap().scenario);
    let mut millis = 30;
    for _ in 0..ATTEMPTS {
        let longest_wait = *chance.pick(&[8, 40, 160]);
        millis += 1 + chance.below(longest_wait);
        timeline.seek(Time::millis(millis));

        let Step { action, stop } = step(&mut chance, timeline.run().world());
        let line = format!("at {millis}ms {action}\n");
        let parsed = parse(&[&*text, &line].concat()).unwrap_or_else(|error| panic!("{line}{error}"));
        if timeline.act(parsed.scenario.steps.last().unwrap().actions[0].clone()).is_ok() {
            text += &[line, stop].concat();
        }
    }
    text + &format!("at {}ms stop The end.\n", millis + 300)
}

/// An action, and the lines of the stop after it, which can be empty.
struct Step {
    action: String,
    stop: String,
}

fn step(chance: &mut Chance, world: &World) -> Step {
    const STOP: &str = "stop Look.\n";

    let ids: Vec<_> = world.ids().collect();
    let one = *chance.pick(&ids);
    let others: Vec<_> = ids.iter().copied().filter(|id| *id != one).collect();
    let other = *chance.pick(&others);
    let leaders: Vec<_> = world.servers().iter().filter(|server| server.leads()).map(|server| server.id).collect();
    let leader = if leaders.is_empty() { one } else { *chance.pick(&leaders) };
    let follower = if one == leader { other } else { one };
    let idle = world.servers().iter().find(|server| !server.runs());

    let flights: Vec<&Flight> = world.flights().into_iter().filter(|flight| is_between_servers(flight)).collect();
    let is_manual = world.settings().network() == raft_sim::scenario::Network::Manual;
    let choice = if is_manual && chance.once_in(2) { 0 } else { chance.below(32) };

    let with_stop = |action| Step { action, stop: STOP.into() };
    let action = match choice {
        0..=3 if !flights.is_empty() => {
            let flight = chance.pick(&flights);
            let (from, to, kind) = (flight.from, flight.to, flight.kind());
            let stop = format!("{STOP}point messages arrived {kind} from {from} to {to}\n");
            return Step { action: format!("deliver {from}->{to} {kind}"), stop };
        }
        4 | 5 if !flights.is_empty() => {
            let flight = chance.pick(&flights);
            let verb = chance.pick(&["duplicate", "duplicate", "drop"]);
            format!("{verb} {}->{} {}", flight.from, flight.to, flight.kind())
        }
        6 => return with_stop(format!("isolate {leader}")),
        7 => return with_stop(format!("partition {one} {other}")),
        8 => return with_stop(format!("cut {leader}->{follower}")),
        9 | 10 => return with_stop(format!("snapshot {one}")),
        11 | 12 => "heal".into(),
        13 => format!("hold {follower}->{leader}"),
        14 => "release all".into(),
        15 => format!("timeout {one}"),
        16 => format!("{} {one}", chance.pick(&["crash", "pause", "pause"])),
        17 | 18 if let Some(idle) = idle => format!("{} {}", if idle.is_up() { "resume" } else { "restart" }, idle.id),
        19 | 20 => format!("remove {one} via {leader}"),
        21 => format!("clock {one} x0.5"),
        22 => format!("set never-leads on on {one}"),
        23 => format!("add S{} via {leader}", ids.len() + 1),
        24 => format!("read x from {one} by C{}", 1 + chance.below(4)),
        25 => format!("transfer to {follower}"),
        _ => format!("write x={} to {leader} by C{}", chance.below(10), 1 + chance.below(4)),
    };
    if chance.once_in(5) { with_stop(action) } else { Step { action, stop: String::new() } }
}

fn is_between_servers(flight: &Flight) -> bool {
    !matches!(flight.kind(), MessageKind::Request | MessageKind::Answer)
}
