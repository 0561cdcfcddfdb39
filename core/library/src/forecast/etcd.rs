//! The numbers in a log of etcd, and the settings of etcd that fit a cluster.

use std::collections::BTreeSet;

use raft_core::Time;

use super::{Cluster, Numbers};

/// The messages about a slow disk, each with the words before its duration, and the heartbeat intervals that this
/// duration leaves out.
const STALLS: [(&str, &str, u64); 4] = [
    ("slow fdatasync", "took", 0),
    ("sync duration of", "sync duration of", 0),
    ("heartbeat on time", "exceeded-duration", 2),
    ("heartbeat on time", "timeout for", 2),
];

/// The longest election timeout with which etcd starts.
const LONGEST_TIMEOUT: Time = Time::seconds(50);

impl Cluster {
    /// Returns the numbers that a log of etcd contains, and the defaults of etcd for the others. `None` if it contains
    /// none.
    pub fn from_log(log: &str) -> Option<Cluster> {
        let after = |words: &str| log.match_indices(words).find_map(|(at, _)| time(&log[at + words.len()..]));
        let setting = |name: &str, old: &str| after(name).or_else(|| after(old));
        let heartbeat = setting("\"heartbeat-interval\":", "heartbeat = ");
        let election_timeout = setting("\"election-timeout\":", "election = ");
        let numbers = Numbers::default();
        let interval = heartbeat.unwrap_or(numbers.heartbeat);
        let stall = |line: &str| {
            let of = |(message, words, intervals): &(&str, &str, u64)| {
                let (_, after) = line.split_once(message).map(|_| line)?.split_once(words)?;
                Some(Time(time(after)?.0.saturating_add(interval.0.saturating_mul(*intervals))))
            };
            STALLS.iter().find_map(of)
        };
        let disk_stall = log.lines().filter_map(stall).max();
        let members = ["\"initial-cluster\":\"", "initial cluster = "].iter().find_map(|words| {
            let (_, after) = log.split_once(words)?;
            let list = after.split(['"', '\n']).next()?;
            let names: BTreeSet<&str> = list.split(',').filter_map(|member| Some(member.split_once('=')?.0)).collect();
            (!names.is_empty()).then_some(names.len() as u64)
        });
        let is_empty = heartbeat.is_none() && election_timeout.is_none() && disk_stall.is_none() && members.is_none();
        let cluster = Cluster {
            numbers: Numbers {
                servers: members.unwrap_or(numbers.servers),
                heartbeat: interval,
                election_timeout: election_timeout.unwrap_or(numbers.election_timeout),
                ..numbers
            },
            disk_stall: disk_stall.unwrap_or_default(),
        };
        (!is_empty).then(|| cluster.valid())
    }

    /// Returns the cluster with a heartbeat interval and an election timeout for etcd that its network and its disks allow:
    /// a heartbeat per round trip, and a timeout of ten round trips that is also longer than a stall of the disk.
    pub fn with_settings_for_etcd(self) -> Cluster {
        let up = |time: u64, unit: u64| Time(time.div_ceil(unit) * unit);
        let Numbers { round_trip, disk_write, .. } = self.numbers;
        let heartbeat = up(round_trip.0, 10_000).max(Time::millis(100));
        let silence = self.disk_stall.max(disk_write).0 + 2 * heartbeat.0 + round_trip.0;
        let wanted = up(silence.max(10 * round_trip.0).max(5 * heartbeat.0), 100_000);
        let election_timeout = wanted.clamp(Time::seconds(1), LONGEST_TIMEOUT);
        Cluster { numbers: Numbers { heartbeat, election_timeout, ..self.numbers }, ..self }
    }
}

/// Reads a duration as Go writes it, such as `1.25s`, `213.3ms` or `1m2.5s`, after quotes and spaces.
fn time(text: &str) -> Option<Time> {
    let mut rest = text.trim_start_matches(|c: char| " :=\"".contains(c));
    let mut sum = None;
    while let Some(end) = rest.find(|c: char| !c.is_ascii_digit() && c != '.').filter(|end| *end > 0) {
        let units = [("ms", 1e3), ("µs", 1.0), ("ns", 1e-3), ("s", 1e6), ("m", 60e6), ("h", 3600e6)];
        let (number, after) = rest.split_at(end);
        let (unit, size) = units.into_iter().find(|(unit, _)| after.starts_with(unit))?;
        sum = Some(sum.unwrap_or(0.0) + number.parse::<f64>().ok()? * size);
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
