//! The words for each cause, with the servers and values behind it.

use raft_core::{ServerId, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::load::MAX_UNCOMMITTED;
use raft_sim_picture::text::grouped;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::units::length;
use raft_sim_scenario::{Change, Replication, Settings, text};

use super::causes::{Finding, Symptom};
use super::experiment::Outcome;
use super::factors::Cause;
use super::faults::{Fault, Incident};
use super::remedies::size;
use super::timing::{
    Timing, entries_per_message, entry_bytes, everywhere, lowest_bandwidth, times, trip_to_majority, windows, writes_in,
};
use crate::companions::can_reorder_entries;
use crate::throughput::exceeds;

/// The number of clauses about faults that fit into a sentence.
const MAX_FAULT_CLAUSES: usize = 3;

/// A finding, with the present world and the measurement that it explains.
pub(super) struct Reasons<'a> {
    pub(super) world: &'a World,
    pub(super) actual: &'a Outcome,
    pub(super) finding: &'a Finding,
}

impl Reasons<'_> {
    /// Returns the words after "because", if a cause is known.
    pub(super) fn clause(&self) -> Option<Text> {
        if self.finding.is_aftermath {
            return Some(earlier_settings());
        }
        let causes = self.finding.causes.iter().filter(|cause| **cause != Cause::Unknown);
        let mut clauses: Vec<Text> =
            causes.map(|cause| self.describe(*cause).unwrap_or_else(earlier_settings)).collect();
        clauses.dedup();
        clauses.into_iter().reduce(|reason, other| text!("{reason}, and {other}", reason, other))
    }

    /// Describes a cause. Returns `None` if the present settings no longer have it.
    fn describe(&self, cause: Cause) -> Option<Text> {
        Some(match cause {
            Cause::Faults => faults(&self.finding.incidents),
            Cause::Rules => match (self.world.bugs(), self.world.edited_rules()) {
                ([bug], []) => text!("the servers have the bug {name}", name = Text::verbatim(bug.name())),
                _ => text!("the servers follow changed rules"),
            },
            Cause::Loss => {
                let percent = everywhere(self.world).map(|it| it.loss_percent).max().filter(|percent| *percent > 0)?;
                text!(
                    "{links} lose {percent} % of their messages",
                    links = self.links(&|it| it.loss_percent == percent),
                    percent
                )
            }
            Cause::Bandwidth => {
                let lowest = lowest_bandwidth(self.world)?;
                let links = self.links(&|it| it.bandwidth == lowest);
                text!("{links} have a bandwidth of only {rate}", links, rate = size(&Change::Bandwidth(lowest)))
            }
            Cause::Disk => self.disks()?,
            Cause::Limits => self.limits(),
            Cause::Timers => self.timers(),
            Cause::Simulator if self.actual.is_full => text!("the logs fill the simulator's memory"),
            Cause::Simulator => {
                text!("the simulator allows only {count} uncommitted entries", count = grouped(MAX_UNCOMMITTED))
            }
            Cause::Latency => {
                let longest = everywhere(self.world).map(|it| it.latency.end.max(it.latency_slow)).max()?;
                text!("messages travel for up to {time}", time = length(longest))
            }
            Cause::Unknown => return None,
        })
    }

    fn links(&self, has_flaw: &dyn Fn(&Settings) -> bool) -> Text {
        if everywhere(self.world).all(has_flaw) { text!("the links") } else { text!("some links") }
    }

    fn disks(&self) -> Option<Text> {
        let settings = self.world.settings();
        let usual = |it: &Settings| it.fsync + Time(it.fsync_jitter.0 / 2);
        let stalled = |it: &Settings| Time(it.fsync_slow.0 * u64::from(it.slow_share) / 100);
        let mean = |id: &ServerId| usual(settings.of_server(*id)) + stalled(settings.of_server(*id));
        let worst = self.world.ids().max_by_key(mean).filter(|id| mean(id) > Time::ZERO)?;
        let slow: Vec<ServerId> = self.world.ids().filter(|id| times(4, mean(id)) > mean(&worst)).collect();
        let writes = if slow.len() == self.world.servers().len() {
            text!("disk writes")
        } else {
            text!("disk writes on {servers}", servers = Text::list(&slow))
        };
        let disk = settings.of_server(worst);
        let are_alike = disk.fsync_jitter == Time::ZERO && slow.iter().all(|id| settings.fsync(*id) == disk.fsync);
        let time = length(disk.fsync + disk.fsync_jitter);
        let time = if are_alike { Text::from(time) } else { text!("up to {time}", time) };
        let has_only_tail = self.finding.symptom == Symptom::Tail && disk.fsync_slow > Time::ZERO;
        Some(if has_only_tail || times(2, stalled(disk)) > usual(disk) {
            text!(
                "{percent} % of the {writes} stall for {time}",
                percent = disk.slow_share,
                writes,
                time = length(disk.fsync_slow)
            )
        } else if !disk.disk_blocks && writes_in(usual(disk), disk) > 1 {
            text!("{writes} take {time} each, without group commit", writes, time)
        } else {
            text!("{writes} take {time}", writes, time)
        })
    }

    fn limits(&self) -> Text {
        let all = self.world.settings().all();
        let batch = entries(entries_per_message(all));
        if all.replication == Replication::StopAndWait {
            return match self.finding.symptom {
                Symptom::MissingWrites => text!("stop-and-wait sends only {batch} per round trip", batch),
                _ => text!("stop-and-wait holds new entries back until the previous reply arrives"),
            };
        }
        let needed = writes_in(Timing::of(self.world).commit, all);
        let [by_messages, by_bytes] = windows(all);
        let is_reordered = everywhere(self.world).any(|it| can_reorder_entries(it) && !it.ordered_links);
        if is_reordered && by_messages.min(by_bytes) >= needed {
            return text!("pipelined messages overtake each other, and followers reject them");
        }
        let bytes = size(&Change::WindowBytes(all.window_bytes));
        let messages = match all.window {
            1 => text!("1 message of {batch}", batch),
            count => text!("{count} messages of {batch}", count = grouped(count.into()), batch),
        };
        if by_messages.max(by_bytes) < needed {
            return text!("both limits of the window are too low: {messages}, and {bytes}", messages, bytes);
        }
        let limit = if by_bytes < by_messages.min(2 * needed) { bytes } else { messages };
        text!("the window allows only {limit} in flight", limit)
    }

    fn timers(&self) -> Text {
        let timeout = self.shortest_timeout();
        let heartbeat = everywhere(self.world).map(|it| it.heartbeat).max().unwrap_or_default();
        let time = length(timeout);
        if times(2, heartbeat) > timeout {
            text!(
                "an election timeout of {time} is too short for a heartbeat every {interval}",
                time,
                interval = length(heartbeat)
            )
        } else {
            text!("an election timeout of {time} is too short for these links and disks", time)
        }
    }

    /// Returns the facts and calculations that agree with the measurement.
    pub(super) fn evidence(&self) -> Vec<Text> {
        if self.finding.is_aftermath {
            return Vec::new();
        }
        let all = self.world.settings().all();
        let of_cause = |cause: &Cause| match cause {
            Cause::Disk => self.outlasts_timeout(
                text!("A slow disk write"),
                everywhere(self.world).map(|it| it.fsync_slow.max(it.fsync)).max()?,
            ),
            _ if self.finding.symptom != Symptom::MissingWrites => None,
            Cause::Limits if all.replication == Replication::StopAndWait => {
                self.per_round_trip(entries_per_message(all))
            }
            Cause::Limits => self.per_round_trip(windows(all).into_iter().min()?),
            Cause::Simulator if self.actual.is_full => {
                Some(text!("More entries would need too much memory. Snapshots keep the log short."))
            }
            Cause::Simulator => self.per_round_trip(MAX_UNCOMMITTED),
            Cause::Faults => self.outage().or_else(|| self.disruption()),
            Cause::Latency | Cause::Timers => {
                self.outlasts_timeout(text!("The slowest round trip"), Timing::of(self.world).slowest_trip)
            }
            Cause::Bandwidth => self.link_capacity(),
            _ => None,
        };
        self.finding.causes.iter().filter_map(of_cause).collect()
    }

    /// Says why faults stop the commits, where the state of the cluster shows it.
    fn outage(&self) -> Option<Text> {
        let world = self.world;
        if !world.servers().iter().any(|server| server.runs() && trip_to_majority(world, server.id).is_some()) {
            return Some(text!("No server reaches a majority."));
        }
        let timeouts = Timing::of(world).timeouts(world.settings());
        let awaits_timeout = self.actual.leader.is_none() && self.actual.figures.writes.elections == 0;
        awaits_timeout.then(|| {
            text!(
                "There is no leader, and followers wait {low} to {high} before they start an election.",
                low = length(timeouts.start),
                high = length(timeouts.end)
            )
        })
    }

    /// Names a follower that hears no leader, but whose vote requests get through (thesis §9.6).
    fn disruption(&self) -> Option<Text> {
        let server = self.finding.incidents.iter().find_map(|incident| match incident.fault {
            Fault::Deaf(server) => Some(server),
            Fault::Crash(server) if incident.lags_since.is_some() => Some(server),
            _ => None,
        })?;
        let is_guarded = everywhere(self.world).any(|it| it.pre_vote || it.check_quorum || it.never_leads);
        (!is_guarded && self.actual.figures.writes.elections > 1)
            .then(|| text!("Whenever {server} times out, its higher term deposes the leader.", server))
    }

    fn per_round_trip(&self, count: u64) -> Option<Text> {
        let trip = self.actual.round_trip? + self.world.settings().all().fsync;
        let tenths = Time::seconds(10 * count).0.checked_div(trip.0)?;
        let measured = self.actual.figures.tenths_per_second;
        let rate = grouped((tenths + 5) / 10);
        (!exceeds(tenths, measured) && !exceeds(measured, tenths)).then(|| {
            text!(
                "At {entries} per round trip of {time}, that is {rate} per second.",
                entries = entries(count),
                time = length(trip),
                rate
            )
        })
    }

    fn link_capacity(&self) -> Option<Text> {
        let all = self.world.settings().all();
        let bandwidth = u64::from(lowest_bandwidth(self.world)?);
        let capacity = bandwidth / entry_bytes(all);
        if all.entry_size > 0 && capacity < all.load.into() {
            let size = size(&Change::EntrySize(all.entry_size));
            return Some(text!(
                "Such a link carries about {entries} of {size} per second.",
                entries = entries(capacity),
                size
            ));
        }
        let count = entries_per_message(all);
        let transmission = Time(Time::seconds(count * entry_bytes(all)).0 / bandwidth);
        self.outlasts_timeout(text!("A full message of {batch}", batch = entries(count)), transmission)
    }

    fn outlasts_timeout(&self, work: Text, time: Time) -> Option<Text> {
        let timeout = self.shortest_timeout();
        (self.actual.figures.writes.elections > 0 && time > timeout).then(|| {
            text!(
                "{work} takes {time}, but an election can start after {timeout}.",
                work,
                time = length(time),
                timeout = length(timeout)
            )
        })
    }

    fn shortest_timeout(&self) -> Time {
        Timing::of(self.world).timeouts(self.world.settings()).start
    }
}

/// Returns the condition of the replay that removes a cause.
pub(super) fn without(cause: Cause) -> Text {
    match cause {
        Cause::Faults => text!("without faults"),
        Cause::Rules => text!("with the correct rules"),
        Cause::Loss => text!("without lost messages"),
        Cause::Bandwidth => text!("with unlimited bandwidth"),
        Cause::Disk => text!("with instant disks"),
        Cause::Limits => text!("with unlimited pipelining"),
        Cause::Timers => text!("with a longer election timeout"),
        Cause::Latency => text!("with a fast network"),
        Cause::Simulator | Cause::Unknown => Text::default(),
    }
}

fn earlier_settings() -> Text {
    text!("earlier settings have left a backlog")
}

fn entries(count: u64) -> Text {
    if count == 1 { text!("1 entry") } else { text!("{n} entries", n = grouped(count)) }
}

fn faults(incidents: &[Incident]) -> Text {
    let is_one_crash = |one: &Incident, other: &Incident| {
        matches!((one.fault, other.fault), (Fault::Crash(_), Fault::Crash(_)))
            && one.times == other.times
            && one.lags_since.or(other.lags_since).is_none()
    };
    let clauses: Vec<Text> = incidents.chunk_by(is_one_crash).map(fault).collect();
    if clauses.len() <= MAX_FAULT_CLAUSES {
        return Text::list(clauses);
    }
    let count: usize = incidents.iter().map(|incident| incident.times.len().max(1)).sum();
    text!("{count} faults have hit its servers and links", count)
}

/// Describes one incident, or several crashes with the same times.
fn fault(incidents: &[Incident]) -> Text {
    let Incident { fault, times, lags_since } = &incidents[0];
    if let Some((server, time)) = fault.server().zip(*lags_since) {
        return text!("{server} has not caught up since its restart at {time}", server, time = length(time));
    }
    let event = match *fault {
        Fault::CutOff(server) if times.len() > 2 => return text!("{server} keeps being cut off", server),
        Fault::Crash(_) => {
            text!("{servers} crashed", servers = Text::list(incidents.iter().filter_map(|it| it.fault.server())))
        }
        Fault::Pause(server) => text!("{server} was paused", server),
        Fault::Clock(server) => text!("the clock of {server} changed its speed", server),
        Fault::LostData(server) => text!("{server} lost data", server),
        Fault::Election(server) => text!("{server} was made to start an election", server),
        Fault::CutOff(server) => text!("{server} was cut off", server),
        Fault::Deaf(server) => text!("the incoming links of {server} were cut", server),
        Fault::Link(from, to) => text!("the link from {from} to {to} was cut", from, to),
        Fault::Links => text!("several links were cut"),
        Fault::Held => text!("messages were held"),
        Fault::Dropped => text!("messages were dropped"),
        Fault::Manual => text!("automatic delivery was switched off"),
    };
    match times[..] {
        [] | [Time::ZERO] => event,
        [_] | [_, _] => {
            text!("{fault} at {times}", fault = event, times = Text::list(times.iter().map(|time| length(*time))))
        }
        _ => text!("{fault} {count} times", fault = event, count = times.len()),
    }
}
