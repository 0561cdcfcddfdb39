//! The changes that are worth an experiment in a given cluster. None of them weakens a safety property.

use std::ops::Range;

use raft_core::{ServerId, Time, compact};
use raft_sim_engine::world::World;
use raft_sim_engine::world::load::MAX_UNCOMMITTED;
use raft_sim_engine::world::node_host::{Condition, Server};
use raft_sim_engine::world::run::Run;
use raft_sim_picture::text::grouped;
use raft_sim_scenario::clock::Pace;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::units::length;
use raft_sim_scenario::{
    Action, Change, Heal, Network, Protocol, Replication, Scope, Select, Set, Settings, Which, Who, text,
};

use super::restart::{established_leader, members};
use super::timing::{Timing, entry_bytes, everywhere, times, trip_to_majority, writes_in};
use crate::companions::{GROUP_COMMIT, can_reorder_entries, has_disk_time};

/// The factor by which a batch or a window grows or shrinks. A smaller step could leave the limit where it is.
const STEP: u32 = 8;

// The upper ends of the sliders.
const MAX_BATCH: u32 = 4_096;
const MAX_WINDOW: u32 = 512;
const MAX_BYTES: u32 = 1 << 24;
const MAX_BANDWIDTH: u32 = 1_000_000_000;

/// The number of other leaders that are tried where the servers differ.
const MAX_LEADERS: usize = 4;

/// The thing that a change touches. An answer has only the best change of each.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Subject {
    Mode,
    Batch,
    Window,
    GroupCommit,
    LinkOrder,
    Heartbeat,
    ElectionTimeout,
    Leader,
    Latency,
    Disk,
    Bandwidth,
    Loss,
    Faults,
}

impl Subject {
    /// Returns true if an operator can simply choose it. The surroundings cost money, or cannot be changed at all.
    pub(super) fn is_setting(self) -> bool {
        !matches!(self, Subject::Latency | Subject::Disk | Subject::Bandwidth | Subject::Loss | Subject::Faults)
    }

    /// Returns its name in the list of changes that do not help.
    pub(super) fn name(self) -> Text {
        match self {
            Subject::Mode => text!("replication mode"),
            Subject::Batch => text!("batch size"),
            Subject::Window => text!("window size"),
            Subject::GroupCommit => text!("group commit"),
            Subject::LinkOrder => text!("ordered links"),
            Subject::Heartbeat => text!("heartbeat interval"),
            Subject::ElectionTimeout => text!("a longer election timeout"),
            Subject::Leader => text!("another leader"),
            Subject::Latency => text!("half the network latency"),
            Subject::Disk => text!("half the disk time"),
            Subject::Bandwidth => text!("twice the bandwidth"),
            Subject::Loss => text!("no lost messages"),
            Subject::Faults => text!("repairing the faults"),
        }
    }
}

/// One change.
pub(super) struct Remedy {
    pub(super) subject: Subject,
    pub(super) name: Text,
    /// The step that makes it, in the restarted cluster as in the present one.
    pub(super) actions: Vec<Action>,
    /// The server that it makes the leader.
    pub(super) new_leader: Option<ServerId>,
}

/// Returns the changes that apply. Of two with the same result, the earlier one is the simpler.
pub(super) fn all(run: &Run, timing: &Timing) -> Vec<Remedy> {
    let mut list = List { world: run.world(), timing, remedies: Vec::new() };
    list.add_modes();
    list.add_batches();
    list.add_windows();
    list.add_switches();
    list.add_timers();
    list.add_leaders();
    list.add_surroundings();
    list.add_repairs(run);
    list.remedies
}

struct List<'a> {
    world: &'a World,
    timing: &'a Timing,
    remedies: Vec<Remedy>,
}

impl List<'_> {
    fn add_modes(&mut self) {
        for (mode, name) in [
            (Replication::Pipelined, text!("Pipelined")),
            (Replication::Streaming, text!("Streaming")),
            (Replication::StopAndWait, text!("Stop-and-wait")),
        ] {
            self.set(Subject::Mode, name, Change::Replication(mode));
        }
    }

    fn add_batches(&mut self) {
        let all = self.world.settings().all();
        let mut counts = vec![larger(all.batch, 2 * self.writes_per_commit(), MAX_BATCH)];
        // A long message delays the heartbeats behind it.
        if self.has_narrow_link() {
            counts.push(smaller(all.batch));
        }
        for count in counts {
            let name = match count {
                1 => text!("1 entry per message"),
                _ => text!("{count} entries per message", count = grouped(count.into())),
            };
            self.set(Subject::Batch, name, Change::Batch(count));
        }
        let full_batch = u64::from(all.batch) * entry_bytes(all);
        if u64::from(all.batch_bytes) < full_batch {
            let change = Change::BatchBytes(larger(all.batch_bytes, full_batch, MAX_BYTES));
            self.set(Subject::Batch, text!("{size} per message", size = size(&change)), change);
        }
    }

    fn add_windows(&mut self) {
        let all = self.world.settings().all();
        if all.replication == Replication::StopAndWait {
            return;
        }
        for count in [larger(all.window, self.writes_per_commit(), MAX_WINDOW), smaller(all.window)] {
            let name = match count {
                1 => text!("1 message in flight"),
                _ => text!("{count} messages in flight", count = grouped(count.into())),
            };
            self.set(Subject::Window, name, Change::Window(count));
        }
        let mut limits = Vec::new();
        if u64::from(all.window_bytes) < MAX_UNCOMMITTED * entry_bytes(all) {
            limits.push(larger(all.window_bytes, 2 * self.writes_per_commit() * entry_bytes(all), MAX_BYTES));
        }
        if self.has_narrow_link() {
            limits.push(smaller(all.window_bytes));
        }
        for change in limits.into_iter().map(Change::WindowBytes) {
            self.set(Subject::Window, text!("{size} in flight", size = size(&change)), change);
        }
    }

    fn add_switches(&mut self) {
        if everywhere(self.world).any(has_disk_time) {
            self.set(Subject::GroupCommit, text!("Group commit"), GROUP_COMMIT);
            self.set(Subject::GroupCommit, text!("No group commit"), Change::DiskBlocks(false));
        }
        if everywhere(self.world).any(can_reorder_entries) {
            self.set(Subject::LinkOrder, text!("Ordered links"), Change::OrderedLinks(true));
        }
    }

    fn add_timers(&mut self) {
        let settings = self.world.settings();
        let timeout = self.timing.timeouts(settings).start;
        let heartbeat = settings.heartbeat(self.world.leader().unwrap_or(self.world.servers()[0].id));
        let usual = whole_milliseconds(Time(timeout.0 / 3));
        let mut intervals = vec![whole_milliseconds(Time(heartbeat.0 / 2)).min(usual)];
        // A heartbeat can repeat a whole batch.
        if times(2, heartbeat) <= usual && self.has_narrow_link() {
            intervals.push(usual);
        }
        for interval in intervals {
            let name = text!("A heartbeat every {time}", time = length(interval));
            self.set(Subject::Heartbeat, name, Change::Heartbeat(interval));
        }

        let longer = round_up(times(2, timeout.max(self.timing.longest_silence() + heartbeat)));
        let range = longer..times(2, longer);
        let name = text!("Election timeout of {low} to {high}", low = length(range.start), high = length(range.end));
        self.set(Subject::ElectionTimeout, name, Change::ElectionTimeout(range));
    }

    fn add_leaders(&mut self) {
        let world = self.world;
        let settings = world.settings();
        let Some(leader) = established_leader(world).filter(|id| world.server(*id).is_some_and(Server::runs)) else {
            return;
        };
        let can_lead = |id: &ServerId| {
            *id != leader && world.server(*id).is_some_and(Server::runs) && !settings.of_server(*id).never_leads
        };
        let voters = members(world).voters.iter().copied().filter(can_lead);
        let mut nearest: Vec<(Time, ServerId)> =
            voters.filter_map(|id| Some((trip_to_majority(world, id)? + settings.fsync(id), id))).collect();
        compact::sort(&mut nearest);
        let are_alike = everywhere(world).all(|it| it == settings.all()) && world.network().cuts.is_empty();
        for (_, id) in nearest.into_iter().take(if are_alike { 1 } else { MAX_LEADERS }) {
            let to = Who::Server(id);
            // Multi-Paxos has no transfer, because any server can win an election.
            let is_raft = world.protocol() == Protocol::Raft;
            let action = if is_raft { Action::Transfer { to, via: None } } else { Action::Timeout(to) };
            let name = text!("{server} as the leader", server = id);
            self.remedies.push(Remedy { subject: Subject::Leader, name, actions: vec![action], new_leader: Some(id) });
        }
    }

    fn add_surroundings(&mut self) {
        let latency = self
            .scaled(&[|it| Change::Latency(half_range(&it.latency)), |it| Change::LatencySlow(half(it.latency_slow))]);
        self.add(Subject::Latency, text!("Half the network latency"), latency);
        let disk = self.scaled(&[
            |it| Change::Fsync(half(it.fsync)),
            |it| Change::FsyncJitter(half(it.fsync_jitter)),
            |it| Change::FsyncSlow(half(it.fsync_slow)),
        ]);
        self.add(Subject::Disk, text!("Half the disk time"), disk);
        let bandwidth = self.scaled(&[|it| {
            Change::Bandwidth(if it.bandwidth <= MAX_BANDWIDTH / 2 { 2 * it.bandwidth } else { it.bandwidth })
        }]);
        self.add(Subject::Bandwidth, text!("Twice the bandwidth"), bandwidth);
        self.set(Subject::Loss, text!("No lost messages"), Change::Loss(0));
    }

    fn add_repairs(&mut self, run: &Run) {
        let world = self.world;
        let servers = || world.servers().iter().filter(|server| members(world).contains(server.id));
        let those = |fits: &dyn Fn(&Server) -> bool| -> Vec<ServerId> {
            servers().filter(|server| fits(server)).map(|server| server.id).collect()
        };
        let each =
            |ids: &[ServerId], action: fn(Who) -> Action| ids.iter().map(|id| action(Who::Server(*id))).collect();
        let first = self.remedies.len();

        let down = those(&|server| !server.is_up() && !may_have_lost_data(run, server.id));
        self.add(
            Subject::Faults,
            text!("Restart {servers}", servers = Text::list(&down)),
            each(&down, Action::Restart),
        );
        let paused = those(&|server| server.condition() == Condition::Paused);
        let name = text!("Resume {servers}", servers = Text::list(&paused));
        self.add(Subject::Faults, name, each(&paused, Action::Resume));
        let drifting = those(&|server| server.pace() != Pace::TRUE);
        self.add(Subject::Faults, text!("Correct the clocks"), each(&drifting, |who| Action::Clock(who, Pace::TRUE)));
        if !world.network().cuts.is_empty() {
            self.add(Subject::Faults, text!("Heal all links"), vec![Action::Heal(Heal::All)]);
        }
        if !world.network().holds.is_empty() {
            let release = Action::Release(Select { link: None, kind: None, which: Which::All });
            self.add(Subject::Faults, text!("Release all messages"), vec![release]);
        }
        self.set(Subject::Faults, text!("Automatic delivery"), Change::Network(Network::Auto));

        // A majority can need several repairs.
        if let repairs @ [_, _, ..] = &self.remedies[first..] {
            let actions = repairs.iter().flat_map(|repair| repair.actions.clone()).collect();
            self.add(Subject::Faults, text!("Repair all faults"), actions);
        }
    }

    /// Adds a change, unless it changes nothing or the protocol lacks it.
    fn add(&mut self, subject: Subject, name: Text, actions: Vec<Action>) {
        let is_possible = |action| self.world.protocol().refuses(action, self.world.bugs()).is_none();
        if !actions.is_empty() && actions.iter().all(is_possible) {
            self.remedies.push(Remedy { subject, name, actions, new_leader: None });
        }
    }

    /// Adds the change of a setting to one value for all servers and links.
    fn set(&mut self, subject: Subject, name: Text, change: Change) {
        self.add(subject, name, set_everywhere(self.world, &|_| change.clone()));
    }

    /// Returns the actions that derive new values from the present ones of each server and link.
    fn scaled(&self, changes: &[fn(&Settings) -> Change]) -> Vec<Action> {
        changes.iter().flat_map(|change| set_everywhere(self.world, change)).collect()
    }

    fn writes_per_commit(&self) -> u64 {
        writes_in(self.timing.commit, self.world.settings().all())
    }

    fn has_narrow_link(&self) -> bool {
        everywhere(self.world).any(|it| it.bandwidth > 0)
    }
}

/// Returns the fewest actions that change a setting globally, and for the servers and links with a value of their own.
fn set_everywhere(world: &World, change: &dyn Fn(&Settings) -> Change) -> Vec<Action> {
    let old = world.settings();
    let mut new = old.clone();
    let links = old.special_links().map(|(from, to)| Scope::Link { from, to });
    let mut actions = Vec::new();
    for on in [Scope::All].into_iter().chain(world.ids().map(Scope::Server)).chain(links) {
        let [before, so_far] = [old, &new].map(|settings| match on {
            Scope::All => settings.all(),
            Scope::Server(id) => settings.of_server(id),
            Scope::Link { from, to } => settings.of_link(from, to),
        });
        let set = Set { change: change(before), on };
        if so_far.current(set.change.name()).as_ref() != Some(&set.change) {
            new.apply(&set);
            actions.push(Action::Set(set));
        }
    }
    actions
}

/// Returns true if a step may have damaged a server's disk. Raft is not safe if such a server returns.
fn may_have_lost_data(run: &Run, server: ServerId) -> bool {
    let mut actions = run.scenario().steps.iter().take(run.steps_done()).flat_map(|step| &step.actions);
    actions.any(|action| match action {
        Action::Wipe(who) | Action::Lose { who, .. } | Action::ForgetVote(who) => match who {
            Who::Server(id) => *id == server,
            Who::Leader | Who::Follower => true,
        },
        _ => false,
    })
}

/// Returns a limit that is a step larger, and at least what the load needs.
fn larger(present: u32, needed: u64, max: u32) -> u32 {
    let needed = u32::try_from(needed.next_power_of_two()).unwrap_or(max);
    present.saturating_mul(STEP).max(needed).min(max).max(present)
}

fn smaller(present: u32) -> u32 {
    (present / STEP).max(1)
}

fn half(time: Time) -> Time {
    Time(time.0 / 2)
}

fn half_range(range: &Range<Time>) -> Range<Time> {
    // A single value is a range of one microsecond.
    half(range.start)..half(range.end).max(half(range.start) + Time(1))
}

fn whole_milliseconds(time: Time) -> Time {
    Time::millis((time.0 / 1_000).max(1))
}

/// Returns the next of 1 ms, 2 ms, 5 ms, 10 ms and so on, up to 500 s.
fn round_up(time: Time) -> Time {
    let mut round = (0..6).flat_map(|exponent| [1, 2, 5].map(|digit| Time::millis(digit * 10_u64.pow(exponent))));
    round.find(|round| *round >= time).unwrap_or(Time::seconds(500))
}

/// Returns the value of a setting in bytes: `8 MiB`.
fn size(change: &Change) -> Text {
    let mut written = change.to_string();
    written.insert(written.find(char::is_alphabetic).unwrap_or_default(), ' ');
    Text::verbatim(written)
}
