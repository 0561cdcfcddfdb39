//! The metrics of a run as CSV, one number a row, so that a spreadsheet can filter them.

use alloc::format;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

use super::report::{Report, Shape};

impl Report {
    /// Writes all numbers except histograms. A row has a table, the name of a row in it, a metric and its value.
    pub fn csv(&self) -> String {
        let mut out = String::from("table,row,metric,value\n");
        let mut add = |table: &str, row: &str, metrics: &[(&str, u64)]| {
            for (metric, value) in metrics {
                out.push_str(&format!("{table},{row},{metric},{value}\n"));
            }
        };

        add(
            "run",
            "",
            &[
                ("from", self.from),
                ("to", self.to),
                ("campaigns", self.campaigns),
                ("leaderless", self.leaderless),
                ("loadTaken", self.load_taken),
                ("loadRefused", self.load_refused),
                ("missedHeartbeats", self.missed_heartbeats),
            ],
        );

        for (from, to) in &self.leaderless_spans {
            add("leaderlessSpans", &format!("{from}"), &[("to", *to)]);
        }

        for (name, shape) in self.distributions() {
            add("distributions", name, &numbers(shape));
        }

        for server in &self.servers {
            add(
                "servers",
                &server.id,
                &[
                    ("entries", server.entries),
                    ("bytes", server.bytes),
                    ("entriesPerSecond", server.entries_per_second),
                    ("bytesPerSecond", server.bytes_per_second),
                    ("lag", server.lag.into()),
                    ("mostLag", server.most_lag.into()),
                    ("missedHeartbeats", server.missed_heartbeats),
                ],
            );
        }

        for kind in &self.messages {
            add("messages", &kind.kind, &[("sent", kind.sent), ("bytes", kind.bytes), ("lost", kind.lost)]);
        }

        for column in &self.series {
            let at = format!("{}", column.at);
            add(
                "series",
                &at,
                &[
                    ("committed", column.committed.into()),
                    ("messages", column.messages.into()),
                    ("traffic", column.traffic),
                    ("inFlight", column.in_flight.into()),
                    ("queue", column.queue),
                    ("wishes", column.wishes.into()),
                ],
            );

            for (index, server) in self.servers.iter().enumerate() {
                let of_server = [
                    ("entries", u64::from(column.entries[index])),
                    ("bytes", column.bytes[index]),
                    ("lag", column.lag[index].into()),
                    ("writes", column.writes[index].into()),
                    ("inbox", column.inbox[index].into()),
                ];
                for (metric, value) in of_server {
                    add("series", &at, &[(&format!("{metric} {}", server.id), value)]);
                }
            }
        }

        if let Some(shape) = &self.write_latency {
            add("distributions", "writeLatency", &numbers(shape));
        }
        out
    }

    /// Returns the distributions by their names in JSON.
    pub fn distributions(&self) -> [(&'static str, &Shape); 5] {
        [
            ("elections", &self.elections),
            ("commits", &self.commits),
            ("answers", &self.answers),
            ("heartbeatWays", &self.heartbeat_ways),
            ("silences", &self.silences),
        ]
    }
}

fn numbers(shape: &Shape) -> Vec<(&'static str, u64)> {
    let Shape { count, min, mean, p50, p90, p99, max, histogram: _ } = *shape;
    // The other numbers have no meaning without values.
    if count == 0 {
        return vec![("count", 0)];
    }
    vec![("count", count), ("min", min), ("mean", mean), ("p50", p50), ("p90", p90), ("p99", p99), ("max", max)]
}
