//! Random faults for the searches of the test suite.
//!
//! A schedule looks at the run and chooses the next fault, often at the leader. Then it repairs everything, and the
//! cluster must make progress. The chosen steps have fixed times and servers, so the scenario repeats the run.
//!
//! A seed determines its schedule, so the order of the draws from [`Chance`] must not change.

use alloc::format;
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

/// The time between two repetitions of the final write, and their number. They end before the time limit of 25 s.
const BETWEEN_REPEATS: Time = Time::seconds(2);
const MAX_REPEATS: u32 = 10;

/// The client of the final write. The random requests use the clients before it.
const FINAL_CLIENT: ClientId = ClientId(3);

/// A random schedule.
pub struct Schedule {
    chance: Chance,
    faults: Faults,
    /// The time from which `Wait` leads to `Repair`, and no longer to another fault.
    until: Time,
    phase: SchedulePhase,
    /// A counter that gives each write a value of its own.
    last_value: u64,
}

/// The kind of the next step. `Wait` and `Act` alternate until the faults end, and the others follow in this order.
#[derive(Clone, Copy)]
enum SchedulePhase {
    Wait,
    Act,
    /// Repairs everything, and expects the final write to succeed.
    Repair,
    /// Expects all voters to apply the final write.
    CatchUp,
    /// Repeats the final write until all voters have it. Without an empty entry of a new leader (§8), an entry of an
    /// earlier term is committed only with the next write.
    Repeat {
        count: u32,
    },
    Done,
}

impl Schedule {
    /// Returns the schedule of a seed, and the scenario that it extends.
    pub fn new(title: &str, seed: u64, faults: Faults) -> (Scenario, Schedule) {
        let mut chance = Chance::new(seed);
        let until = Time::millis(1_000 + chance.below(4_000));
        let (servers, spares) = if chance.once_in(3) { (5, "spares S6 S7\n") } else { (3, "spares S4 S5\n") };

        let mut text = format!("raft 1\ntitle {title}\nservers {servers}\n");
        if faults.changes {
            text.push_str(spares);
        }
        text.push_str(&format!("clients {}\nseed {seed}\n", FINAL_CLIENT.0));
        append_settings(&mut text, faults, &mut chance);

        let schedule = Schedule { chance, faults, until, phase: SchedulePhase::Wait, last_value: 0 };
        (parse(&text).expect("a schedule writes a valid scenario").scenario, schedule)
    }

    /// Returns a running server, often the leader.
    fn victim(&mut self, world: &World) -> Option<ServerId> {
        if let Some(leader) = world.leader()
            && self.chance.once_in(2)
        {
            return Some(leader);
        }

        let up: Vec<ServerId> = world.up().filter(|id| world.voters().contains(id)).collect();
        if up.is_empty() { None } else { Some(*self.chance.pick(&up)) }
    }

    /// Returns the next action, as lines of a scenario.
    fn action(&mut self, world: &World) -> String {
        let broken: Vec<(ServerId, &str)> = world.broken().collect();
        if !broken.is_empty() && self.chance.once_in(3) {
            let (id, repair) = *self.chance.pick(&broken);
            return format!("{repair} {id}");
        }

        // An outdated leader must not answer with an old value.
        if self.faults.reads
            && let (Some(leader), Some(old)) = (world.leader(), world.outdated_leader())
            && !self.chance.once_in(4)
        {
            self.last_value += 1;
            let write = format!("write x={} to {leader} by C1", self.last_value);
            return if self.chance.once_in(2) { write } else { format!("read x from {old} by C2") };
        }

        self.fault_or_request(world).unwrap_or_else(|| String::from("heal"))
    }

    /// Draws from a table of actions, in which a fault that is switched off falls through to a request. Returns `None`
    /// if the drawn action is impossible.
    fn fault_or_request(&mut self, world: &World) -> Option<String> {
        let faults = self.faults;
        let id = self.victim(world)?;
        Some(match self.chance.below(16) {
            0 if faults.crashes => format!("crash {id}"),
            1 | 2 if faults.crashes => format!("crash {id}\nrestart {id}"),
            3 if faults.partitions => self.isolate(world, id),
            4 if faults.partitions => self.partition(world)?,
            5 if faults.partitions => String::from("heal"),
            6 if faults.partitions => self.cut(world, id)?,
            // The victim can be a leader that is already paused.
            7 if faults.delays && world.broken().any(|(broken, _)| broken == id) => return None,
            7 if faults.delays => format!("pause {id}"),
            8 if faults.delays => format!("clock {id} {}", self.chance.pick(&["x0.5", "x1", "x2"])),
            9 if world.has_timer(id, "election") => format!("timeout {id}"),
            10 if faults.changes && world.planned().is_none() => self.membership_change(world)?,
            _ if faults.requests => self.request(),
            _ => return None,
        })
    }

    /// Isolates a server, and sometimes lets another one start an election at once.
    fn isolate(&mut self, world: &World, id: ServerId) -> String {
        let successor =
            world.voters().iter().copied().find(|other| *other != id && world.has_timer(*other, "election"));
        match successor {
            Some(successor) if self.chance.once_in(2) => format!("isolate {id}\ntimeout {successor}"),
            _ => format!("isolate {id}"),
        }
    }

    fn partition(&mut self, world: &World) -> Option<String> {
        let (mut left, mut right) = (Vec::new(), Vec::new());
        for id in world.voters() {
            let side = if self.chance.once_in(2) { &mut left } else { &mut right };
            side.push(format!("{id}"));
        }

        let has_two_sides = !left.is_empty() && !right.is_empty();
        has_two_sides.then(|| format!("partition {} | {}", left.join(" "), right.join(" ")))
    }

    fn cut(&mut self, world: &World, id: ServerId) -> Option<String> {
        let others: Vec<ServerId> = world.voters().iter().copied().filter(|other| *other != id).collect();
        if others.is_empty() { None } else { Some(format!("cut {id}->{}", self.chance.pick(&others))) }
    }

    /// Adds or removes a voter. At least two voters stay.
    fn membership_change(&mut self, world: &World) -> Option<String> {
        let voters = world.voters().to_vec();
        let spares: Vec<ServerId> = world.up().filter(|id| !voters.contains(id)).collect();
        if voters.len() > 2 && (spares.is_empty() || self.chance.once_in(2)) {
            return Some(format!("remove {}", self.chance.pick(&voters)));
        }
        if spares.is_empty() { None } else { Some(format!("add {}", self.chance.pick(&spares))) }
    }

    fn request(&mut self) -> String {
        self.last_value += 1;
        let value = self.last_value;
        let key = *self.chance.pick(&["x", "y"]);
        let client = *self.chance.pick(&["C1", "C2"]);

        match self.chance.below(6) {
            0 | 1 => format!("read {key} by {client}"),
            2 => format!("append {key} .{value} by {client}"),
            3 => format!("cas {key} {} {value} by {client}", value - 1),
            _ => format!("write {key}={value} by {client}"),
        }
    }
}

impl Director for Schedule {
    fn next(&mut self, world: &World) -> Option<Step> {
        let now = world.now();
        let text = match self.phase {
            SchedulePhase::Wait => {
                self.phase = if now >= self.until { SchedulePhase::Repair } else { SchedulePhase::Act };
                let gap = *self.chance.pick(&[0, 0, 5, 20, 50, 100, 300]);
                let jitter = self.chance.below(20);
                return Some(Step { trigger: Trigger::At(now + Time::millis(gap + jitter)), actions: Vec::new() });
            }
            SchedulePhase::Act => {
                self.phase = SchedulePhase::Wait;
                format!("at {now} {}", self.action(world))
            }
            // A search without requests tests only elections, and the program may answer no client yet.
            SchedulePhase::Repair if !self.faults.requests => {
                self.phase = SchedulePhase::Done;
                repairs(world) + "expect one leader within 20s"
            }
            SchedulePhase::Repair => {
                self.phase = SchedulePhase::CatchUp;
                repairs(world) + &format!("write end=1 by {FINAL_CLIENT}\nexpect {FINAL_CLIENT} got ok within 20s")
            }
            SchedulePhase::CatchUp => {
                self.phase = SchedulePhase::Repeat { count: 0 };
                let conditions: Vec<String> = staying_voters(world).map(|id| format!("{id} end = 1")).collect();
                format!("at {now} expect {} within 25s", conditions.join(" and "))
            }
            SchedulePhase::Repeat { count } if count < MAX_REPEATS && !all_have_final_write(world) => {
                self.phase = SchedulePhase::Repeat { count: count + 1 };
                format!("at {} write end=1 by {FINAL_CLIENT}", now + BETWEEN_REPEATS)
            }
            SchedulePhase::Repeat { .. } | SchedulePhase::Done => return None,
        };
        Some(parse_step(world, &text))
    }
}

/// Appends random settings to the header of a scenario. An empty choice keeps the default.
fn append_settings(text: &mut String, faults: Faults, chance: &mut Chance) {
    let mut append_one_of = |choices: &[&str]| text.push_str(chance.pick::<&str>(choices));

    append_one_of(&["", "", "set latency 1ms..3ms\n", "set latency 1ms..60ms\n"]);
    if faults.delays {
        append_one_of(&["", "set loss 5%\n", "set loss 20%\n"]);
        append_one_of(&["", "", "set duplicate 10%\n"]);
    }
    if faults.disks {
        append_one_of(&["", "set fsync 2ms\n", "set fsync 20ms\n"]);
    }
    if faults.snapshots && faults.delays {
        // An old snapshot can arrive late.
        append_one_of(&["", "set duplicate 30%\nset latency 1ms..3ms rarely 150ms\nset slow-share 20%\n"]);
    }
    if faults.snapshots {
        append_one_of(&["set snapshot-every 2\n", "set snapshot-every 5\n"]);
    }
    if faults.reads {
        text.push_str("set reads index\n");
    }
}

/// Returns the lines of a step that repairs the network, the servers and their clocks.
fn repairs(world: &World) -> String {
    let mut text = format!("at {} heal\nset loss 0%\nset duplicate 0%\nset latency 10ms..20ms\n", world.now());
    for (id, repair) in world.broken() {
        text.push_str(&format!("{repair} {id}\n"));
    }

    // With a fast clock, a server that cannot win starts one election after another.
    for id in world.ids() {
        text.push_str(&format!("clock {id} x1\n"));
    }
    text
}

fn all_have_final_write(world: &World) -> bool {
    staying_voters(world).all(|id| {
        let store = world.server(id).and_then(Server::store);
        store.and_then(|store| store.value("end")) == Some("1")
    })
}

/// Returns the voters without those that an unfinished membership change removes.
fn staying_voters(world: &World) -> impl Iterator<Item = ServerId> + '_ {
    let stays = |id: &ServerId| world.planned().is_none_or(|planned| planned.contains(id));
    world.voters().iter().copied().filter(stays)
}

/// Parses one step, under a header that declares the servers and clients.
fn parse_step(world: &World, text: &str) -> Step {
    let ids: Vec<String> = world.ids().map(|id| format!("{id}")).collect();
    let text = format!("raft 1\nservers {}\nclients {}\n{text}\n", ids.join(" "), FINAL_CLIENT.0);
    let parsed = parse(&text).expect("a schedule writes valid steps");
    parsed.scenario.steps.into_iter().next().expect("the text has a step")
}
