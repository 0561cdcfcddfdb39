//! The words for each cause, with the servers and values behind it.
//!
//! A cause gets a *clause* for the headline ("… because disk writes take 20 ms"), and can get a sentence of *evidence*.
//! Both quote the present settings, so a function returns `None` if those do not support its words.

use raft_core::{ServerId, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::load::MAX_UNCOMMITTED;
use raft_sim_picture::text::grouped;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::units::length;
use raft_sim_scenario::{Change, Settings, text};

use super::causes::Finding;
use super::cluster::{WindowCapacity, entries_per_message, entry_bytes, everywhere, mean_round_trip, times, writes_in};
use super::experiment::Outcome;
use super::factors::{Cause, Symptom};
use super::faults::{Fault, Incident};
use super::quorum::{Parts, Quorum, mean_write, usual_write};
use super::remedies::size;
use super::suspects::{Limit, Suspects, TimerFlaw, candidates, has_stretched_timer, lacks_candidate};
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
        let parts = self.suspects().parts(cause);
        Some(match cause {
            Cause::Faults => faults(&self.finding.incidents),
            Cause::Rules => match (self.world.bugs(), self.world.edited_rules()) {
                ([bug], []) => text!("the servers have the bug {name}", name = Text::verbatim(bug.name())),
                _ => text!("the servers follow changed rules"),
            },
            Cause::Loss => {
                let percent = parts.loss_percent();
                if percent == 0 {
                    return None;
                }
                let links = self.links(&|link| link.loss_percent == percent);
                text!("{links} lose {percent} % of their messages", links, percent)
            }
            Cause::Bandwidth => {
                let lowest = parts.bandwidth()?;
                let links = self.links(&|link| link.bandwidth == lowest);
                text!("{links} have a bandwidth of only {rate}", links, rate = size(&Change::Bandwidth(lowest)))
            }
            Cause::Disk => self.disks(&parts)?,
            Cause::Limits => self.limits()?,
            Cause::Timers => self.timers()?,
            Cause::Simulator if self.actual.is_full => text!("the logs fill the simulator's memory"),
            Cause::Simulator => {
                text!("the simulator allows only {count} uncommitted entries", count = grouped(MAX_UNCOMMITTED))
            }
            Cause::Latency => self.latency(&parts)?,
            Cause::Unknown => return None,
        })
    }

    pub(super) fn suspects(&self) -> Suspects<'_> {
        Suspects { world: self.world, actual: self.actual, symptom: self.finding.symptom }
    }

    /// Names the links that have a flaw.
    fn links(&self, has_flaw: &dyn Fn(&Settings) -> bool) -> Text {
        if everywhere(self.world).all(has_flaw) {
            text!("the links")
        } else if self.suspects().commit_parts().link_settings().all(has_flaw) {
            text!("the links to the quickest majority")
        } else {
            text!("some links")
        }
    }

    fn latency(&self, parts: &Parts) -> Option<Text> {
        let has_stalls = parts.link_settings().any(|link| link.latency_slow > Time::ZERO);
        if has_stalls || self.suspects().lacks_leader() || self.actual.round_trip.is_none() {
            let longest = parts.link_settings().map(|link| link.latency.end.max(link.latency_slow)).max()?;
            return Some(text!("messages travel for up to {time}", time = length(longest)));
        }

        let trip = parts.round_trip();
        let time = length(trip);
        let mut farthest =
            parts.links.iter().filter(|(from, to)| mean_round_trip(self.world.settings(), *from, *to) == trip);
        let (leader, server) = *farthest.next()?;
        // Name the farthest follower only if no other is as far.
        Some(match farthest.next() {
            None => text!(
                "the leader {leader} needs {server} for a majority, at a round trip of {time}",
                leader,
                server,
                time
            ),
            Some(_) => text!("the leader {leader} needs a round trip of {time} to reach a majority", leader, time),
        })
    }

    /// Describes the slowest disk among the parts. Returns `None` if its writes take no time.
    fn disks(&self, parts: &Parts) -> Option<Text> {
        let settings = self.world.settings();
        let mean = |id: &ServerId| mean_write(settings.of_server(*id));
        let slowest = parts.disks.iter().copied().max_by_key(mean).filter(|id| mean(id) > Time::ZERO)?;
        let disk = settings.of_server(slowest);

        // Name the servers whose disks take over a quarter of its time, unless the whole cluster is slow.
        let slow: Vec<_> = parts.disks.iter().copied().filter(|id| times(4, mean(id)) > mean(&slowest)).collect();
        let is_uniform = self.world.ids().all(|id| mean(&id) == mean(&slowest));
        let writes = if is_uniform || slow.len() == self.world.servers().len() {
            text!("disk writes")
        } else {
            text!("disk writes on {servers}", servers = Text::list(&slow))
        };

        let is_exact = disk.fsync_jitter == Time::ZERO && slow.iter().all(|id| settings.fsync(*id) == disk.fsync);
        let time = length(disk.fsync + disk.fsync_jitter);
        let time = if is_exact { Text::from(time) } else { text!("up to {time}", time) };

        let stalls_explain_tail = self.finding.symptom == Symptom::Tail && disk.fsync_slow > Time::ZERO;
        let stalls_raise_mean_by_half = times(2, mean_write(disk)) > times(3, usual_write(disk));
        // `disk_blocks` is the setting for group commit. It matters if several entries arrive during one disk write.
        let lacks_group_commit = !disk.disk_blocks && writes_in(usual_write(disk), disk) > 1;
        Some(if stalls_explain_tail || stalls_raise_mean_by_half {
            text!(
                "{percent} % of the {writes} stall for {time}",
                percent = disk.slow_share,
                writes,
                time = length(disk.fsync_slow)
            )
        } else if lacks_group_commit {
            text!("{writes} take {time} each, without group commit", writes, time)
        } else {
            text!("{writes} take {time}", writes, time)
        })
    }

    fn limits(&self) -> Option<Text> {
        let all = self.world.settings().all();
        let batch = self.full_batch();
        let bytes = size(&Change::WindowBytes(all.window_bytes));
        let count = grouped(all.window.into());
        let messages = match all.window {
            1 => text!("1 message of {batch}", batch = &batch),
            _ => text!("{count} messages of {batch}", count = count.clone(), batch = &batch),
        };
        let window = |limit: Text| text!("the window allows only {limit} in flight", limit);

        Some(match self.suspects().limit()? {
            Limit::Batch => text!("stop-and-wait sends only {batch} per round trip", batch),
            Limit::Reply => text!("stop-and-wait holds new entries back until the previous reply arrives"),
            Limit::Reordering => text!("pipelined messages overtake each other, and followers reject them"),
            Limit::BothWindows => {
                text!("both limits of the window are too low: {messages}, and {bytes}", messages, bytes)
            }
            Limit::Entries => window(messages),
            Limit::Bytes => window(bytes),
            Limit::Messages if all.window == 1 => window(text!("1 message")),
            Limit::Messages => window(text!("{count} messages", count)),
        })
    }

    /// Counts the entries of a full message, and names the limit in bytes if that is the lower one.
    fn full_batch(&self) -> Text {
        let all = self.world.settings().all();
        let count = entries_per_message(self.world);
        if count == u64::from(all.batch) {
            return entries(count);
        }

        let size = size(&Change::BatchBytes(all.batch_bytes));
        text!("{entries} (the batch limit of {size})", entries = entries(count), size)
    }

    fn timers(&self) -> Option<Text> {
        let shortest = self.suspects().timeouts().start;
        let all = candidates(self.world);
        let with_shortest: Vec<_> =
            all.iter().filter(|id| self.world.settings().election_timeout(**id).start == shortest).collect();
        let time = length(shortest);
        let time = if with_shortest.len() == all.len() {
            Text::from(time)
        } else {
            text!("{time} on {servers}", time, servers = Text::list(with_shortest))
        };

        Some(match self.suspects().timer_flaw()? {
            TimerFlaw::NoCandidate => text!("no server that reaches a majority may start an election"),
            TimerFlaw::Stretched => text!("the election timers still run with an earlier, longer timeout"),
            TimerFlaw::BelowHeartbeat(interval) => text!(
                "an election timeout of {time} is too short for a heartbeat every {interval}",
                time,
                interval = length(interval)
            ),
            TimerFlaw::BelowDelays => {
                text!("an election timeout of {time} is too short for these links and disks", time)
            }
            TimerFlaw::TooAlike => text!("the election timeouts are too alike, so candidates split the votes"),
        })
    }

    /// Returns the facts and calculations that agree with the measurement.
    pub(super) fn evidence(&self) -> Vec<Text> {
        if self.finding.is_aftermath {
            return Vec::new();
        }

        let mut sentences: Vec<Text> =
            self.finding.causes.iter().filter_map(|cause| self.evidence_for(*cause)).collect();
        sentences.dedup();
        sentences
    }

    fn evidence_for(&self, cause: Cause) -> Option<Text> {
        match cause {
            Cause::Disk => {
                self.outlasts_timeout(text!("A slow disk write"), self.suspects().parts(cause).slowest_write())
            }
            // All other evidence is about throughput.
            _ if self.finding.symptom != Symptom::MissingWrites => None,
            Cause::Limits => match self.suspects().limit()? {
                Limit::Batch => self.per_round_trip(entries_per_message(self.world)),
                Limit::Messages => Some(text!(
                    "The messages are not full. Writes wait for room in the window, until the simulator refuses more than {count} uncommitted entries.",
                    count = grouped(MAX_UNCOMMITTED)
                )),
                _ => self.per_round_trip(WindowCapacity::of(self.world).entries()),
            },
            Cause::Simulator if self.actual.is_full => {
                Some(text!("More entries would need too much memory. Snapshots keep the log short."))
            }
            Cause::Simulator => self.per_round_trip(MAX_UNCOMMITTED),
            Cause::Faults => self.outage().or_else(|| self.disruption()),
            Cause::Latency | Cause::Timers => {
                self.outlasts_timeout(text!("A round trip to a majority"), self.suspects().commit_parts().round_trip())
            }
            Cause::Bandwidth => self.link_capacity(),
            Cause::Rules | Cause::Loss | Cause::Unknown => None,
        }
    }

    /// Says why faults stop the commits, where the state of the cluster shows it.
    fn outage(&self) -> Option<Text> {
        let world = self.world;
        if Quorum::of(world, None).is_none() {
            return Some(text!("No server reaches a majority."));
        }

        let timeouts = self.suspects().timeouts();
        let awaits_timeout = self.actual.leader.is_none() && self.actual.figures.writes.elections == 0;
        if awaits_timeout && has_stretched_timer(world) {
            let timers = candidates(world).into_iter().filter_map(|id| world.server(id)?.election_timer());
            let time = length(timers.map(|(_, due)| due).min()?);
            return Some(text!("There is no leader, and the first election timer expires at {time}.", time));
        }

        (awaits_timeout && !lacks_candidate(world)).then(|| {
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

        let is_guarded =
            everywhere(self.world).any(|settings| settings.pre_vote || settings.check_quorum || settings.never_leads);
        (!is_guarded && self.actual.figures.writes.elections > 1)
            .then(|| text!("Whenever {server} times out, its higher term deposes the leader.", server))
    }

    /// Calculates the throughput of `count` entries per round trip, if that agrees with the measurement.
    fn per_round_trip(&self, count: u64) -> Option<Text> {
        let trip = self.actual.round_trip? + self.suspects().commit_parts().disk_write();
        // Both rates are in tenths of writes per second.
        let calculated = Time::seconds(10 * count).0.checked_div(trip.0)?;
        let measured = self.actual.figures.tenths_per_second;
        let is_tie = !exceeds(calculated, measured) && !exceeds(measured, calculated);

        let rate = grouped((calculated + 5) / 10);
        is_tie.then(|| {
            text!(
                "At {entries} per round trip of {time}, that is {rate} per second.",
                entries = entries(count),
                time = length(trip),
                rate
            )
        })
    }

    /// Says that the narrowest link cannot carry the load, or else that one message outlasts the election timeout.
    fn link_capacity(&self) -> Option<Text> {
        let all = self.world.settings().all();
        let bandwidth = u64::from(self.suspects().parts(Cause::Bandwidth).bandwidth()?);
        let capacity = bandwidth / entry_bytes(all);
        if all.entry_size > 0 && capacity < all.load.into() {
            let size = size(&Change::EntrySize(all.entry_size));
            return Some(text!(
                "Such a link carries about {entries} of {size} per second.",
                entries = entries(capacity),
                size
            ));
        }

        let count = entries_per_message(self.world);
        let transmission = Time(Time::seconds(count * entry_bytes(all)).0 / bandwidth);
        self.outlasts_timeout(text!("A full message of {batch}", batch = entries(count)), transmission)
    }

    /// Says that some work takes longer than the election timeout, if it does and there were elections.
    fn outlasts_timeout(&self, work: Text, time: Time) -> Option<Text> {
        let timeout = self.suspects().timeouts().start;
        (self.actual.figures.writes.elections > 0 && time > timeout).then(|| {
            text!(
                "{work} takes {time}, but an election can start after {timeout}.",
                work,
                time = length(time),
                timeout = length(timeout)
            )
        })
    }

    /// Returns the condition of the replay that removes a cause.
    pub(super) fn without(&self, cause: Cause) -> Text {
        match cause {
            Cause::Faults => text!("without faults"),
            Cause::Rules => text!("with the correct rules"),
            Cause::Loss => text!("without lost messages"),
            Cause::Bandwidth => text!("with unlimited bandwidth"),
            Cause::Disk => text!("with instant disks"),
            Cause::Limits => text!("with unlimited pipelining"),
            Cause::Timers => match self.suspects().timer_flaw() {
                Some(TimerFlaw::NoCandidate) => text!("with elections allowed"),
                Some(TimerFlaw::Stretched) => text!("with restarted timers"),
                Some(TimerFlaw::TooAlike) => text!("with a wider range of timeouts"),
                _ => text!("with a longer election timeout"),
            },
            Cause::Latency => text!("with a fast network"),
            Cause::Simulator | Cause::Unknown => Text::default(),
        }
    }
}

fn earlier_settings() -> Text {
    text!("earlier settings have left a backlog")
}

fn entries(count: u64) -> Text {
    if count == 1 { text!("1 entry") } else { text!("{n} entries", n = grouped(count)) }
}

/// Lists the faults, or only counts them if they are too many.
fn faults(incidents: &[Incident]) -> Text {
    let crashed_together = |one: &Incident, other: &Incident| {
        matches!((one.fault, other.fault), (Fault::Crash(_), Fault::Crash(_)))
            && one.times == other.times
            && one.lags_since.or(other.lags_since).is_none()
    };
    let clauses: Vec<Text> = incidents.chunk_by(crashed_together).map(fault).collect();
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
            text!(
                "{servers} crashed",
                servers = Text::list(incidents.iter().filter_map(|incident| incident.fault.server()))
            )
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
        // The fault began before the replayed past, or with the run.
        [] | [Time::ZERO] => event,
        [_] | [_, _] => {
            text!("{fault} at {times}", fault = event, times = Text::list(times.iter().map(|time| length(*time))))
        }
        _ => text!("{fault} {count} times", fault = event, count = times.len()),
    }
}
