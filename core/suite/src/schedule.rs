//! Random faults for the searches of the test suite.
//!
//! A schedule looks at the run and chooses the next fault, often at the leader. Then it repairs everything, and the
//! cluster must make progress. The chosen steps have fixed times and servers, so the scenario repeats the run.

use alloc::string::String;
use alloc::vec::Vec;

use raft_core::{ServerId, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::kv_store::ClientId;
use raft_sim_engine::world::node_host::Server;
use raft_sim_engine::world::rng::Chance;
use raft_sim_scenario::{Scenario, Step, Trigger, parse};

use super::run::Director;

/// The kinds of faults in a search.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Faults {
    /// Servers crash and restart.
    pub crashes: bool,
    /// Links are cut.
    pub partitions: bool,
    /// Messages get lost, arrive twice and are slow; servers pause; clocks differ.
    pub delays: bool,
    /// Disk writes take time.
    pub disks: bool,
    /// Servers take snapshots.
    pub snapshots: bool,
    /// Servers join and leave.
    pub changes: bool,
    /// Reads have no entry in the log.
    pub reads: bool,
    /// Clients send requests.
    pub requests: bool,
}

/// The time between two repetitions of the last write, and their number. They end before the time limit.
const BETWEEN_REPEATS: Time = Time::seconds(2);
const MOST_REPEATS: u32 = 10;

/// The client of the last requests. The schedule does not use it before.
const LAST: ClientId = ClientId(3);

/// A random schedule.
pub struct Schedule {
    chance: Chance,
    faults: Faults,
    /// The time of the last fault.
    until: Time,
    phase: SchedulePhase,
    written: u64,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum SchedulePhase {
    Wait,
    Act,
    Progress,
    CatchUp,
    /// The last write is repeated until all servers have it. Without an empty entry of a new leader (§8), an entry of an
    /// earlier term is committed only with the next write.
    Repeat(u32),
}

impl Schedule {
    /// Returns the schedule of a seed, and the scenario that it extends.
    pub fn new(title: &str, seed: u64, faults: Faults) -> (Scenario, Schedule) {
        let mut chance = Chance::new(seed);
        let until = Time::millis(1_000 + chance.below(4_000));
        let five = chance.once_in(3);
        let mut text = alloc::format!("raft 1\ntitle {title}\nservers {}\n", if five { 5 } else { 3 });
        if faults.changes {
            text.push_str(if five { "spares S6 S7\n" } else { "spares S4 S5\n" });
        }
        text.push_str(&alloc::format!("clients {}\nseed {seed}\n", LAST.0));
        text.push_str(chance.pick::<&str>(&["", "", "set latency 1ms..3ms\n", "set latency 1ms..60ms\n"]));
        if faults.delays {
            text.push_str(chance.pick::<&str>(&["", "set loss 5%\n", "set loss 20%\n"]));
            text.push_str(chance.pick::<&str>(&["", "", "set duplicate 10%\n"]));
        }
        if faults.disks {
            text.push_str(chance.pick::<&str>(&["", "set fsync 2ms\n", "set fsync 20ms\n"]));
        }
        if faults.snapshots && faults.delays {
            // An old snapshot can arrive late.
            text.push_str(
                chance
                    .pick::<&str>(&["", "set duplicate 30%\nset latency 1ms..3ms rarely 150ms\nset slow-share 20%\n"]),
            );
        }
        if faults.snapshots {
            text.push_str(chance.pick::<&str>(&["set snapshot-every 2\n", "set snapshot-every 5\n"]));
        }
        if faults.reads {
            text.push_str("set reads index\n");
        }
        let schedule = Schedule { chance, faults, until, phase: SchedulePhase::Wait, written: 0 };
        (parse(&text).expect("a schedule writes a valid scenario").scenario, schedule)
    }

    /// Returns a running server, often the leader.
    fn victim(&mut self, world: &World) -> Option<ServerId> {
        let up: Vec<ServerId> = world.up().filter(|id| world.voters().contains(id)).collect();
        let leader = world.leader().filter(|_| self.chance.once_in(2));
        leader.or_else(|| (!up.is_empty()).then(|| *self.chance.pick(&up)))
    }

    /// Returns the next action, as lines of a scenario.
    fn action(&mut self, world: &World) -> String {
        let faults = self.faults;
        let broken: Vec<(ServerId, &str)> = world.broken().collect();
        if !broken.is_empty() && self.chance.once_in(3) {
            let (id, repair) = *self.chance.pick(&broken);
            return alloc::format!("{repair} {id}");
        }
        if faults.reads
            && let (Some(leader), Some(old)) = (world.leader(), world.outdated_leader())
            && self.chance.below(4) > 0
        {
            // An outdated leader must not answer with an old value.
            self.written += 1;
            let write = alloc::format!("write x={} to {leader} by C1", self.written);
            return if self.chance.once_in(2) { write } else { alloc::format!("read x from {old} by C2") };
        }
        let Some(id) = self.victim(world) else { return String::from("heal") };
        match self.chance.below(16) {
            0 if faults.crashes => alloc::format!("crash {id}"),
            1 | 2 if faults.crashes => alloc::format!("crash {id}\nrestart {id}"),
            3 if faults.partitions => {
                // Another server can take over at once.
                let next =
                    world.voters().iter().copied().find(|other| *other != id && world.has_timer(*other, "election"));
                match next.filter(|_| self.chance.once_in(2)) {
                    Some(next) => alloc::format!("isolate {id}\ntimeout {next}"),
                    None => alloc::format!("isolate {id}"),
                }
            }
            4 if faults.partitions => {
                let names = world.voters().iter().map(|id| alloc::format!("{id}"));
                let (group, rest): (Vec<String>, Vec<String>) = names.partition(|_| self.chance.once_in(2));
                match group.is_empty() || rest.is_empty() {
                    true => String::from("heal"),
                    false => alloc::format!("partition {} | {}", group.join(" "), rest.join(" ")),
                }
            }
            5 if faults.partitions => String::from("heal"),
            6 if faults.partitions => {
                let others: Vec<ServerId> = world.voters().iter().copied().filter(|other| *other != id).collect();
                match others.is_empty() {
                    true => String::from("heal"),
                    false => alloc::format!("cut {id}->{}", self.chance.pick(&others)),
                }
            }
            7 if faults.delays => alloc::format!("pause {id}"),
            8 if faults.delays => alloc::format!("clock {id} {}", self.chance.pick(&["x0.5", "x1", "x2"])),
            9 if world.has_timer(id, "election") => alloc::format!("timeout {id}"),
            10 if faults.changes && world.planned().is_none() => self.change(world),
            _ if faults.requests => self.request(),
            _ => String::from("heal"),
        }
    }

    fn change(&mut self, world: &World) -> String {
        let voters = world.voters().to_vec();
        let others: Vec<ServerId> = world.up().filter(|id| !voters.contains(id)).collect();
        if voters.len() > 2 && (others.is_empty() || self.chance.once_in(2)) {
            let id = *self.chance.pick(&voters);
            return alloc::format!("remove {id}");
        }
        match others.is_empty() {
            true => String::from("heal"),
            false => alloc::format!("add {}", self.chance.pick(&others)),
        }
    }

    fn request(&mut self) -> String {
        self.written += 1;
        let (key, value) = (*self.chance.pick(&["x", "y"]), self.written);
        let client = *self.chance.pick(&["C1", "C2"]);
        match self.chance.below(6) {
            0 | 1 => alloc::format!("read {key} by {client}"),
            2 => alloc::format!("append {key} .{value} by {client}"),
            3 => alloc::format!("cas {key} {} {value} by {client}", value - 1),
            _ => alloc::format!("write {key}={value} by {client}"),
        }
    }
}

impl Director for Schedule {
    fn next(&mut self, world: &World) -> Option<Step> {
        let now = world.now();
        match self.phase {
            SchedulePhase::Wait => {
                let gap = *self.chance.pick(&[0, 0, 5, 20, 50, 100, 300]);
                self.phase = if now >= self.until { SchedulePhase::Progress } else { SchedulePhase::Act };
                Some(Step {
                    trigger: Trigger::At(now + Time::millis(gap + self.chance.below(20))),
                    actions: Vec::new(),
                })
            }
            SchedulePhase::Act => {
                self.phase = SchedulePhase::Wait;
                let action = self.action(world);
                Some(step(world, &alloc::format!("at {now} {action}")))
            }
            SchedulePhase::Progress => {
                self.phase = SchedulePhase::CatchUp;
                let mut text = alloc::format!("at {now} heal\nset loss 0%\nset duplicate 0%\nset latency 10ms..20ms\n");
                for (id, repair) in world.broken() {
                    text.push_str(&alloc::format!("{repair} {id}\n"));
                }
                // With a fast clock, a server that cannot win starts one election after another.
                for id in world.ids() {
                    text.push_str(&alloc::format!("clock {id} x1\n"));
                }
                if !self.faults.requests {
                    // Elections come before the log: such a program answers no client yet.
                    self.phase = SchedulePhase::Repeat(MOST_REPEATS);
                    text.push_str("expect one leader within 20s");
                    return Some(step(world, &text));
                }
                text.push_str(&alloc::format!("write end=1 by {LAST}\nexpect {LAST} got ok within 20s"));
                Some(step(world, &text))
            }
            SchedulePhase::CatchUp => {
                self.phase = SchedulePhase::Repeat(0);
                let voters: Vec<String> = staying(world).map(|id| alloc::format!("{id} end = 1")).collect();
                Some(step(world, &alloc::format!("at {now} expect {} within 25s", voters.join(" and "))))
            }
            SchedulePhase::Repeat(MOST_REPEATS) => None,
            SchedulePhase::Repeat(times) => {
                let has =
                    |id| world.server(id).and_then(Server::store).and_then(|store| store.value("end")) == Some("1");
                if staying(world).all(has) {
                    return None;
                }
                self.phase = SchedulePhase::Repeat(times + 1);
                Some(step(world, &alloc::format!("at {} write end=1 by {LAST}", now + BETWEEN_REPEATS)))
            }
        }
    }
}

/// Returns the voters that stay. A change of the voters can still be on its way.
fn staying(world: &World) -> impl Iterator<Item = ServerId> + '_ {
    let stays = |id: &ServerId| world.planned().is_none_or(|planned| planned.contains(id));
    world.voters().iter().copied().filter(stays)
}

/// Reads one step.
fn step(world: &World, text: &str) -> Step {
    let ids: Vec<String> = world.ids().map(|id| alloc::format!("{id}")).collect();
    let text = alloc::format!("raft 1\nservers {}\nclients {}\n{text}\n", ids.join(" "), LAST.0);
    let parsed = parse(&text).expect("a schedule writes valid steps");
    parsed.scenario.steps.into_iter().next().expect("the text has a step")
}
