//! The changes that are worth an experiment in a given cluster. None of them weakens a safety property.
//!
//! A *remedy* is one such change, such as "512 entries per message", and its *subject* is the thing that it changes,
//! here the batch size. This file only proposes remedies, and `cures.rs` measures them.

use std::ops::Range;

use raft_core::{Backtrack, ServerId, Time, compact};
use raft_sim_engine::world::World;
use raft_sim_engine::world::load::MAX_UNCOMMITTED;
use raft_sim_engine::world::node_host::Server;
use raft_sim_engine::world::run::Run;
use raft_sim_picture::text::grouped;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::units::length;
use raft_sim_scenario::{Action, Change, Protocol, Replication, Scope, Set, Settings, Who, text};

use super::cluster::{
    entries_per_message, entry_bytes, everywhere, lowest_bandwidth, times, trip_to_majority, writes_in,
};
use super::faults::{self, Fault};
use super::suspects::lacks_candidate;
use super::timing::Timing;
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

/// The thing that a change touches.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Subject {
    Mode,
    Batch,
    Window,
    AdaptiveBatch,
    GroupCommit,
    LinkOrder,
    Heartbeat,
    LongerTimeout,
    ShorterTimeout,
    PreVote,
    CheckQuorum,
    Elections,
    LogRepair,
    Leader,
    Latency,
    Disk,
    Bandwidth,
    Loss,
    Faults,
}

impl Subject {
    /// Returns true if an operator can simply choose it. A better environment costs money, or is not available at all.
    pub(super) fn is_setting(self) -> bool {
        !matches!(self, Subject::Latency | Subject::Disk | Subject::Bandwidth | Subject::Loss | Subject::Faults)
    }

    /// Returns its name in the list of changes that do not help.
    pub(super) fn name(self) -> Text {
        match self {
            Subject::Mode => text!("replication mode"),
            Subject::Batch => text!("batch size"),
            Subject::Window => text!("window size"),
            Subject::AdaptiveBatch => text!("adaptive batching"),
            Subject::Elections => text!("allowing elections"),
            Subject::GroupCommit => text!("group commit"),
            Subject::LinkOrder => text!("ordered links"),
            Subject::Heartbeat => text!("heartbeat interval"),
            Subject::LongerTimeout => text!("a longer election timeout"),
            Subject::ShorterTimeout => text!("a shorter election timeout"),
            Subject::PreVote => text!("PreVote"),
            Subject::CheckQuorum => text!("CheckQuorum"),
            Subject::LogRepair => text!("log repair by term"),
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
    /// The step that makes it.
    pub(super) actions: Vec<Action>,
    /// The server that it makes the leader.
    pub(super) new_leader: Option<ServerId>,
}

impl Remedy {
    /// Returns true if both change the same thing, so that an answer needs only the better one. Repairs of different
    /// faults are real alternatives, because an operator may be able to make only one of them.
    pub(super) fn is_variant_of(&self, other: &Remedy) -> bool {
        let shares_action = self.actions.iter().any(|action| other.actions.contains(action));
        self.subject == other.subject && (self.subject != Subject::Faults || shares_action)
    }

    /// Returns its name in the list of further changes that help, which can have several repairs.
    pub(super) fn name_in_list(&self) -> Text {
        if self.subject == Subject::Faults { self.name.clone() } else { self.subject.name() }
    }
}

/// Returns the remedies that apply. The simpler ones come first, because the earlier of two equal results wins. Those
/// of one subject must be adjacent, or the answer can name that subject twice.
pub(super) fn all(run: &Run) -> Vec<Remedy> {
    let mut list = RemedyList { world: run.world(), timing: Timing::of(run.world()), remedies: Vec::new() };
    list.set(Subject::PreVote, text!("PreVote"), Change::PreVote(true));
    list.add_modes();
    list.add_batches();
    list.add_windows();
    list.add_switches();
    list.add_timers();
    list.add_leaders();
    list.add_environment();
    list.add_repairs(run);
    list.remedies
}

struct RemedyList<'a> {
    world: &'a World,
    timing: Timing,
    remedies: Vec<Remedy>,
}

impl RemedyList<'_> {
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

        // A long message delays the heartbeats behind it, so try a smaller batch that takes half a timeout at most.
        if let Some(bandwidth) = lowest_bandwidth(self.world) {
            let half_timeout = half(self.timing.timeouts(self.world.settings()).start);
            let fitting = u64::from(bandwidth) * half_timeout.0 / Time::seconds(1).0 / entry_bytes(all);
            let step_smaller = smaller(entries_per_message(self.world) as u32);
            counts.push(fitting.clamp(1, step_smaller.into()) as u32);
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

    /// Varies the window, which limits both the messages and the bytes in flight to one follower.
    fn add_windows(&mut self) {
        let all = self.world.settings().all();
        if all.replication == Replication::StopAndWait {
            return;
        }

        // At worst, each write travels in a message of its own.
        let needed = self.writes_per_commit();
        let is_full = needed > all.window.into();
        // Exceed the end of the slider if the load needs it, because a user can also type a value.
        let max_messages = if needed > MAX_WINDOW.into() { MAX_UNCOMMITTED as u32 } else { MAX_WINDOW };
        let more_messages = larger(all.window, needed, max_messages);
        let can_grow = more_messages > all.window;
        self.add_message_window(more_messages);
        // If a full window cannot grow, trying only a smaller one would suggest that its size does not matter.
        if can_grow || !is_full {
            self.add_message_window(smaller(all.window));
        }

        let more_bytes = larger(all.window_bytes, 2 * needed * entry_bytes(all), MAX_BYTES);
        let can_fill_bytes = u64::from(all.window_bytes) < MAX_UNCOMMITTED * entry_bytes(all);
        if can_fill_bytes {
            self.add_byte_window(more_bytes);
        }
        if self.has_narrow_link() {
            self.add_byte_window(smaller(all.window_bytes));
        }

        // Each of the two limits can hide the effect of raising the other.
        if can_fill_bytes && can_grow && more_bytes > all.window_bytes {
            self.add_both_windows(more_messages, more_bytes);
        }

        if is_full && all.window > 1 && all.batch > 1 {
            self.set(Subject::AdaptiveBatch, Subject::AdaptiveBatch.name().capital(), Change::AdaptiveBatch(true));
        }
    }

    fn add_message_window(&mut self, count: u32) {
        let name = match count {
            1 => text!("1 message in flight"),
            _ => text!("{count} messages in flight", count = grouped(count.into())),
        };
        self.set(Subject::Window, name, Change::Window(count));
    }

    fn add_byte_window(&mut self, bytes: u32) {
        let change = Change::WindowBytes(bytes);
        self.set(Subject::Window, text!("{size} in flight", size = size(&change)), change);
    }

    fn add_both_windows(&mut self, count: u32, bytes: u32) {
        let size = size(&Change::WindowBytes(bytes));
        let name = text!("{count} messages and {size} in flight", count = grouped(count.into()), size);
        let mut actions = set_everywhere(self.world, &|_| Change::Window(count));
        actions.extend(set_everywhere(self.world, &|_| Change::WindowBytes(bytes)));
        self.add(Subject::Window, name, actions);
    }

    fn add_switches(&mut self) {
        // The heartbeats of a leader that gets too few replies keep the others from replacing it (thesis §6.2).
        let has_dead_link =
            !self.world.network().cuts.is_empty() || everywhere(self.world).any(|link| link.loss_percent >= 100);
        if has_dead_link {
            self.set(Subject::CheckQuorum, Subject::CheckQuorum.name(), Change::CheckQuorum(true));
        }
        if lacks_candidate(self.world) {
            self.set(Subject::Elections, text!("Allow elections"), Change::NeverLeads(false));
        }
        self.set(Subject::LogRepair, Subject::LogRepair.name().capital(), Change::Backtrack(Backtrack::Term));
        if everywhere(self.world).any(has_disk_time) {
            self.set(Subject::GroupCommit, text!("Group commit"), GROUP_COMMIT);
            self.set(Subject::GroupCommit, text!("Non-blocking disks, no group commit"), Change::DiskBlocks(false));
        }
        if everywhere(self.world).any(can_reorder_entries) {
            self.set(Subject::LinkOrder, text!("Ordered links"), Change::OrderedLinks(true));
        }
    }

    fn add_timers(&mut self) {
        let settings = self.world.settings();
        let timeout = self.timing.timeouts(settings).start;
        let heartbeat = settings.heartbeat(self.world.leader().unwrap_or(self.world.servers()[0].id));

        // Try twice as many heartbeats, and at least the usual three per timeout.
        let usual = whole_milliseconds(Time(timeout.0 / 3));
        let mut intervals = vec![whole_milliseconds(half(heartbeat)).min(usual)];
        // On a narrow link, also try fewer, because a heartbeat can repeat a whole batch.
        if times(2, heartbeat) <= usual && self.has_narrow_link() {
            intervals.push(usual);
        }
        for interval in intervals {
            let name = text!("A heartbeat every {time}", time = length(interval));
            self.set(Subject::Heartbeat, name, Change::Heartbeat(interval));
        }

        let name = |range: &Range<Time>| {
            text!("Election timeout of {low} to {high}", low = length(range.start), high = length(range.end))
        };
        let longer = self.timing.generous_timeout(settings);
        self.set(Subject::LongerTimeout, name(&longer), Change::ElectionTimeout(longer));
        let shorter = whole_milliseconds(half(timeout))..timeout;
        // It must leave room for a lost heartbeat.
        if shorter.start > times(2, heartbeat) + self.timing.longest_silence() + self.timing.stall {
            self.set(Subject::ShorterTimeout, name(&shorter), Change::ElectionTimeout(shorter));
        }
    }

    fn add_leaders(&mut self) {
        let world = self.world;
        let settings = world.settings();
        let leader = world.leading().filter(|leader| leader.runs()).map(|leader| leader.id);

        // Rank the other voters by the time that a commit would take under them.
        let can_lead = |id: &ServerId| {
            Some(*id) != leader && world.server(*id).is_some_and(Server::runs) && !settings.of_server(*id).never_leads
        };
        let voters = world.latest_members().voters.iter().copied().filter(can_lead);
        let mut nearest: Vec<(Time, ServerId)> =
            voters.filter_map(|id| Some((trip_to_majority(world, id)? + settings.fsync(id), id))).collect();
        compact::sort(&mut nearest);

        let are_alike = everywhere(world).all(|local| local == settings.all()) && world.network().cuts.is_empty();
        let count = if are_alike { 1 } else { MAX_LEADERS };
        // Multi-Paxos has no transfer, because any server can win an election.
        let can_transfer = leader.is_some() && world.protocol() == Protocol::Raft;
        for (_, id) in nearest.into_iter().take(count) {
            let to = Who::Server(id);
            let action = if can_transfer { Action::Transfer { to, via: None } } else { Action::Timeout(to) };
            let name = text!("{server} as the leader", server = id);
            self.remedies.push(Remedy { subject: Subject::Leader, name, actions: vec![action], new_leader: Some(id) });
        }
    }

    fn add_environment(&mut self) {
        let latency = self.scaled(&[
            |link| Change::Latency(half_range(&link.latency)),
            |link| Change::LatencySlow(half(link.latency_slow)),
        ]);
        self.add(Subject::Latency, text!("Half the network latency"), latency);

        let disk = self.scaled(&[
            |disk| Change::Fsync(half(disk.fsync)),
            |disk| Change::FsyncJitter(half(disk.fsync_jitter)),
            |disk| Change::FsyncSlow(half(disk.fsync_slow)),
        ]);
        self.add(Subject::Disk, text!("Half the disk time"), disk);

        let bandwidth = self.scaled(&[|link| {
            Change::Bandwidth(if link.bandwidth <= MAX_BANDWIDTH / 2 { 2 * link.bandwidth } else { link.bandwidth })
        }]);
        self.add(Subject::Bandwidth, text!("Twice the bandwidth"), bandwidth);

        self.set(Subject::Loss, text!("No lost messages"), Change::Loss(0));
    }

    fn add_repairs(&mut self, run: &Run) {
        let world = self.world;
        let mut active = faults::active(world);
        active.retain(|fault| !matches!(fault, Fault::Crash(id) if may_have_lost_data(run, *id)));

        let first_repair = self.remedies.len();
        for same_kind in active.chunk_by(|one, other| one.is_same_kind(*other)) {
            let servers = Text::list(same_kind.iter().filter_map(|fault| fault.server()));
            let name = match same_kind[0] {
                Fault::Crash(_) => text!("Restart {servers}", servers),
                Fault::Pause(_) => text!("Resume {servers}", servers),
                Fault::Clock(_) => text!("Correct the clocks"),
                Fault::Held => text!("Release all messages"),
                Fault::Manual => text!("Automatic delivery"),
                Fault::CutOff(_) | Fault::Deaf(_) | Fault::Link(..) | Fault::Links => text!("Heal all links"),
                // These do not last, so they are never active.
                Fault::LostData(_) | Fault::Election(_) | Fault::Dropped => continue,
            };
            self.add(Subject::Faults, name, same_kind.iter().filter_map(|fault| fault.repair()).collect());
        }

        // A majority can need several repairs.
        let repairs = &self.remedies[first_repair..];
        if repairs.len() > 1 {
            let actions = repairs.iter().flat_map(|repair| repair.actions.clone()).collect();
            self.add(Subject::Faults, text!("Repair all faults"), actions);
        }

        // The repaired cluster may be too slow to elect a leader. The last repair is the complete one.
        if let Some(repair) = self.remedies[first_repair..].last()
            && self.timing.longest_silence() > self.timing.timeouts(world.settings()).start
        {
            let name = text!("{repair}, with a longer election timeout", repair = &repair.name);
            let timeout = Change::ElectionTimeout(self.timing.generous_timeout(world.settings()));
            let actions = [set_everywhere(world, &|_| timeout.clone()), repair.actions.clone()].concat();
            self.add(Subject::Faults, name, actions);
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

    /// Returns the number of writes that arrive while one batch is being committed.
    fn writes_per_commit(&self) -> u64 {
        writes_in(self.timing.commit, self.world.settings().all())
    }

    fn has_narrow_link(&self) -> bool {
        lowest_bandwidth(self.world).is_some()
    }
}

/// Returns the fewest actions that change a setting for all servers and links, including those with their own value.
/// `change` derives the new value from the old settings of each.
pub(super) fn set_everywhere(world: &World, change: &dyn Fn(&Settings) -> Change) -> Vec<Action> {
    let old = world.settings();
    let mut new = old.clone();
    let links = old.special_links().map(|(from, to)| Scope::Link { from, to });
    let scopes = [Scope::All].into_iter().chain(world.ids().map(Scope::Server)).chain(links);

    let mut actions = Vec::new();
    for on in scopes {
        let [before, so_far] = [old, &new].map(|settings| match on {
            Scope::All => settings.all(),
            Scope::Server(id) => settings.of_server(id),
            Scope::Link { from, to } => settings.of_link(from, to),
        });
        let set = Set { change: change(before), on };

        // A scope needs no action if it has the value already, or has inherited it from an earlier action.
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
            // The scenario does not say which server had that role.
            Who::Leader | Who::Follower => true,
        },
        _ => false,
    })
}

/// Returns a limit that is [`STEP`] times larger and at least `needed`, as far as `max` allows. It never shrinks.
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

/// Returns the value of a setting in bytes: `8 MiB`.
pub(super) fn size(change: &Change) -> Text {
    let mut written = change.to_string();
    written.insert(written.find(char::is_alphabetic).unwrap_or_default(), ' ');
    Text::verbatim(written)
}
