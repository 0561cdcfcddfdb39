//! Short random runs with crashes, partitions, loss, retries, snapshots and membership changes.

use std::collections::BTreeSet;

use raft_core::{Index, Position, Term, Time};
use raft_sim::explain::inspect::Subject;
use raft_sim::explore::Chance;
use raft_sim::scenario::{self, parse};
use raft_sim::timeline::Timeline;
use raft_sim::world::World;

const STEPS: u64 = 24;

/// Plays the run of a seed, and shows it after each step. The last moment comes long after all faults have ended.
pub fn play(seed: u64, mut look: impl FnMut(&Timeline)) {
    let mut chance = Chance::new(seed);
    let servers = *chance.pick(&[3, 4, 5, 5]);
    let mut header = format!("servers {servers}\nclients 2\nseed {seed}\n");
    for (setting, rarity) in [
        ("no-op off", 2),
        ("loss 15%", 4),
        ("fsync 8ms", 4),
        ("pre-vote on", 5),
        ("check-quorum on", 5),
        ("replication pipelined", 4),
        ("replication streaming", 10),
        ("reads index", 2),
    ] {
        if chance.once_in(rarity) {
            header += &format!("set {setting}\n");
        }
    }
    let mut timeline = super::at(&header, 300);
    for step in 0..STEPS {
        act(&mut timeline, &action(&mut chance, servers, step));
        let longest = *chance.pick(&[40_000, 80_000, 400_000]);
        timeline.seek(timeline.now() + Time(chance.below(longest)));
        look(&timeline);
    }
    act(&mut timeline, "heal");
    for server in 1..=servers {
        act(&mut timeline, &format!("restart S{server}"));
        act(&mut timeline, &format!("resume S{server}"));
    }
    act(&mut timeline, "write end=1");
    timeline.seek(timeline.now() + Time::seconds(2));
    look(&timeline);
}

fn action(chance: &mut Chance, servers: u64, step: u64) -> String {
    let server = 1 + chance.below(servers);
    let other = 1 + server % servers;
    let client = 1 + chance.below(2);
    match chance.below(28) {
        0 => "crash leader".into(),
        1 => format!("crash S{server}"),
        2..=6 => format!("restart S{server}"),
        7 => "isolate leader".into(),
        8 => format!("partition S{server} S{other}"),
        9 => format!("cut S{server}->S{other}"),
        10..=12 => "heal".into(),
        13 => format!("timeout S{server}"),
        14 => format!("retry C{client}"),
        15 => "snapshot leader".into(),
        16 if chance.once_in(2) => format!("add S{}", servers + 1),
        16 => format!("remove S{server}"),
        17 if chance.once_in(2) => format!("reconfigure S{server} S{other} S{}", servers + 1),
        17 => format!("pause S{server}"),
        18 => format!("resume S{server}"),
        19 => format!("read x by C{client}"),
        20..=22 => format!("write x={step} to leader by C{client}"),
        _ => format!("write x={step} by C{client}"),
    }
}

/// Executes a line of a scenario, and returns false if that is impossible.
pub fn act(timeline: &mut Timeline, line: &str) -> bool {
    let servers = timeline.run().world().servers().len();
    let mut parsed = parse(&format!("raft 1\nservers {servers}\nclients 2\nat 0ms {line}\n")).expect(line).scenario;
    timeline.act(parsed.steps.remove(0).actions.remove(0)).is_ok()
}

/// Returns all subjects of a world, with the entries that no log has any more.
pub fn subjects(world: &World) -> Vec<Subject> {
    let newest = world.servers().iter().map(|server| server.term().0).max().unwrap();
    let mut entries = BTreeSet::new();
    for index in Index::all(Index(1)..=world.checker().stored_up_to()) {
        let all = (1..=newest).map(|term| Position { term: Term(term), index });
        entries.extend(all.filter(|entry| world.checker().created_payload(*entry).is_some()));
    }
    let mut subjects = vec![Subject::Cluster];
    subjects.extend(world.ids().map(Subject::Server));
    subjects.extend(world.clients().iter().map(|client| Subject::Client(client.id)));
    subjects.extend(entries.into_iter().map(Subject::Entry));
    subjects
}

/// Returns the text that reproduces a moment.
pub fn replay(timeline: &Timeline) -> String {
    format!("at {} of\n{}", timeline.now(), scenario::format(timeline.scenario()))
}
