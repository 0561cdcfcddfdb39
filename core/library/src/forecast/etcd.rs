//! The numbers in a log of etcd, and the settings of etcd that fit a cluster.
//!
//! Newer versions of etcd log JSON and older ones plain text, so each number has two labels.

use std::collections::BTreeSet;

use raft_core::Time;

use super::{Cluster, Numbers};

/// A log message about a slow disk.
struct StallMessage {
    /// The words that identify it.
    phrase: &'static str,
    /// The words before its duration.
    label: &'static str,
    /// The number of heartbeat intervals that this duration leaves out.
    omitted_intervals: u64,
}

const STALL_MESSAGES: [StallMessage; 4] = [
    StallMessage { phrase: "slow fdatasync", label: "took", omitted_intervals: 0 },
    StallMessage { phrase: "sync duration of", label: "sync duration of", omitted_intervals: 0 },
    StallMessage { phrase: "heartbeat on time", label: "exceeded-duration", omitted_intervals: 2 },
    StallMessage { phrase: "heartbeat on time", label: "timeout for", omitted_intervals: 2 },
];

/// The longest election timeout with which etcd starts.
const LONGEST_TIMEOUT: Time = Time::seconds(50);

impl Cluster {
    /// Returns the numbers that a log of etcd contains, and the defaults of etcd for the others. `None` if it contains
    /// none.
    pub fn from_log(log: &str) -> Option<Cluster> {
        let defaults = Numbers::default();
        let heartbeat = find_duration(log, ["\"heartbeat-interval\":", "heartbeat = "]);
        let election_timeout = find_duration(log, ["\"election-timeout\":", "election = "]);
        let interval = heartbeat.unwrap_or(defaults.heartbeat);
        let disk_stall = log.lines().filter_map(|line| parse_stall(line, interval)).max();
        let servers = count_members(log, "\"initial-cluster\":\"").or_else(|| count_members(log, "initial cluster = "));
        if heartbeat.is_none() && election_timeout.is_none() && disk_stall.is_none() && servers.is_none() {
            return None;
        }

        let numbers = Numbers {
            servers: servers.unwrap_or(defaults.servers),
            heartbeat: interval,
            election_timeout: election_timeout.unwrap_or(defaults.election_timeout),
            ..defaults
        };
        Some(Cluster { numbers, disk_stall: disk_stall.unwrap_or_default() }.valid())
    }

    /// Returns the cluster with a heartbeat interval and an election timeout for etcd that its network and its disks
    /// allow: a heartbeat per round trip, and a timeout of at least ten round trips and five heartbeats that is also
    /// longer than a stall of the disk. Neither is below the default of etcd, and the timeout is capped at 50 s.
    pub fn with_settings_for_etcd(self) -> Cluster {
        let round_up = |micros: u64, unit: Time| Time(micros.div_ceil(unit.0) * unit.0);
        let defaults = Numbers::default();
        let Numbers { round_trip, disk_write, .. } = self.numbers;
        let heartbeat = round_up(round_trip.0, Time::millis(10)).max(defaults.heartbeat);

        let longest_silence = self.disk_stall.max(disk_write).0 + 2 * heartbeat.0 + round_trip.0;
        let needed = longest_silence.max(10 * round_trip.0).max(5 * heartbeat.0);
        let election_timeout = round_up(needed, Time::millis(100)).clamp(defaults.election_timeout, LONGEST_TIMEOUT);

        Cluster { numbers: Numbers { heartbeat, election_timeout, ..self.numbers }, ..self }
    }
}

/// Returns the first duration that follows the first label, or else the second.
fn find_duration(log: &str, labels: [&str; 2]) -> Option<Time> {
    let mut occurrences = labels.into_iter().flat_map(|label| log.match_indices(label));
    occurrences.find_map(|(start, label)| parse_duration(&log[start + label.len()..]))
}

/// Returns the length of the stall that a line reports.
fn parse_stall(line: &str, heartbeat: Time) -> Option<Time> {
    STALL_MESSAGES.iter().filter(|message| line.contains(message.phrase)).find_map(|message| {
        let (_, after_label) = line.split_once(message.label)?;
        let omitted = heartbeat.0.saturating_mul(message.omitted_intervals);
        Some(Time(parse_duration(after_label)?.0.saturating_add(omitted)))
    })
}

/// Counts the different names in the list after a label, which has the form `a=URL,b=URL`.
fn count_members(log: &str, label: &str) -> Option<u64> {
    let (_, after_label) = log.split_once(label)?;
    let list = after_label.split(['"', '\n']).next()?;
    let names: BTreeSet<&str> = list.split(',').filter_map(|member| Some(member.split_once('=')?.0)).collect();
    (!names.is_empty()).then_some(names.len() as u64)
}

/// Reads a duration as Go writes it, such as `1.25s`, `213.3ms` or `1m2.5s`, after quotes and spaces.
fn parse_duration(text: &str) -> Option<Time> {
    // Each unit in microseconds. `ms` must come before `m`.
    let units = [("ms", 1e3), ("µs", 1.0), ("ns", 1e-3), ("s", 1e6), ("m", 60e6), ("h", 3600e6)];

    let mut rest = text.trim_start_matches(|c: char| " :=\"".contains(c));
    let mut sum = None;
    while let Some(number_length @ 1..) = rest.find(|c: char| !c.is_ascii_digit() && c != '.') {
        let (number, after) = rest.split_at(number_length);
        let (unit, micros) = units.into_iter().find(|(unit, _)| after.starts_with(unit))?;
        sum = Some(sum.unwrap_or(0.0) + number.parse::<f64>().ok()? * micros);
        rest = &after[unit.len()..];
    }
    sum.map(|micros| Time(micros as u64))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::forecast::{Fault, Forecast, RUNS};

    #[test]
    fn the_numbers_of_a_log_are_read_in_both_formats() {
        let new = r#"{"level":"info","msg":"starting an etcd server","initial-cluster":"a=http://10.0.0.1:2380,b=http://10.0.0.2:2380,c=http://10.0.0.3:2380,d=http://10.0.0.4:2380,e=http://10.0.0.5:2380","heartbeat-interval":"250ms","election-timeout":"1.25s"}
{"level":"warn","msg":"slow fdatasync","took":"1.203s","expected-duration":"1s"}
{"level":"warn","msg":"slow fdatasync","took":"2.5s","expected-duration":"1s"}"#;
        let old = "etcdserver: heartbeat = 250ms\netcdserver: election = 1250ms\netcdserver: initial cluster = a=http://10.0.0.1:2380,b=http://10.0.0.2:2380,c=http://10.0.0.3:2380,d=http://10.0.0.4:2380,e=http://10.0.0.5:2380
wal: sync duration of 2.5s, expected less than 1s
etcdserver: failed to send out heartbeat on time (exceeded the 250ms timeout for 1.1s)";
        let numbers = Numbers {
            servers: 5,
            heartbeat: Time::millis(250),
            election_timeout: Time::millis(1_250),
            ..Numbers::default()
        };
        let cluster = Some(Cluster { numbers, disk_stall: Time::millis(2_500) });
        assert_eq!((Cluster::from_log(new), Cluster::from_log(old)), (cluster, cluster));
        assert_eq!(Cluster::from_log("raft: S1 starts\nraft: took a while"), None);
    }

    #[test]
    fn a_late_heartbeat_means_a_silence_of_two_more_intervals() {
        let log = r#"{"msg":"leader failed to send out heartbeat on time","heartbeat-interval":"250ms","expected-duration":"500ms","exceeded-duration":"800ms"}"#;
        assert_eq!(Cluster::from_log(log).map(|cluster| cluster.disk_stall), Some(Time::millis(1_300)));
    }

    #[test]
    fn etcd_accepts_the_settings_for_the_slowest_network() {
        let numbers = Numbers { round_trip: Time::seconds(10), ..Numbers::default() };
        let fitting = Cluster { numbers, disk_stall: Time::ZERO }.with_settings_for_etcd().numbers;
        assert_eq!((fitting.heartbeat, fitting.election_timeout), (Time::seconds(10), Time::seconds(50)));
    }

    #[test]
    #[ignore = "long: many runs for each forecast"]
    fn a_stalling_disk_replaces_leaders_until_the_election_timeout_is_longer() {
        let changes = |cluster: Cluster| {
            let mut runs = Forecast::of(cluster);
            while !runs.go(10_000) {}
            let found = runs.summaries().into_iter().find(|summary| summary.fault == Fault::None);
            found.map_or(RUNS, |summary| summary.unsteady + summary.never)
        };
        let cluster = Cluster { numbers: Numbers::default(), disk_stall: Time::millis(2_500) };
        let fitting = cluster.with_settings_for_etcd();
        assert_eq!(fitting.numbers.election_timeout, Time::millis(2_800));
        assert!(changes(cluster) > RUNS / 2);
        assert!(changes(fitting) <= 2, "{}", changes(fitting));
    }
}
