//! Random clusters within the ranges of the page's sliders, and their capacity. Times are in microseconds.

use raft_sim_engine::world::rng::Chance;

pub const MILLISECOND: u64 = 1_000;
pub const SECOND: u64 = 1_000_000;

/// An upper limit for the bytes that a message with one entry has besides its command.
const OVERHEAD_BYTES: u64 = 100;

/// The most bytes of the entries that a heartbeat repeats.
const REPEATED_BYTES: u64 = 2_048;

/// The default of `window-bytes` and `batch-bytes`.
const WINDOW_BYTES: u64 = 1 << 20;

pub struct Cluster {
    pub is_paxos: bool,
    pub servers: u64,
    pub mode: &'static str,
    /// The writes per second.
    pub load: u64,
    /// The shortest election timeout.
    pub timeout: u64,
    pub heartbeat: u64,
    pub latency: u64,
    pub jitter: u64,
    pub fsync: u64,
    pub has_group_commit: bool,
    pub has_check_quorum: bool,
    pub batch: u64,
    pub window: u64,
    pub entry_bytes: u64,
    /// The bytes per second of a link, if they are limited.
    pub bandwidth: Option<u64>,
    /// The settings that no formula needs.
    others: Vec<(&'static str, String)>,
}

impl Cluster {
    /// Draws a cluster whose load is at most half of its capacity.
    pub fn draw(chance: &mut Chance) -> Cluster {
        loop {
            let mut cluster = Cluster::draw_unloaded(chance);
            // Most runs have few writes, because these decide how long the test takes.
            let writes_per_timeout = if chance.once_in(40) { 1_000 } else { *chance.pick(&[20, 50, 100, 200]) };
            let affordable = writes_per_timeout * SECOND / cluster.timeout;
            cluster.load = affordable.min(cluster.capacity() / chance.pick(&[2, 3, 5]));
            if chance.once_in(3) {
                let repeated = REPEATED_BYTES * SECOND / cluster.heartbeat;
                let needed = cluster.load * (cluster.entry_bytes + OVERHEAD_BYTES) + repeated;
                cluster.bandwidth = Some(needed * chance.pick(&[2, 3, 10, 30]));
            }
            let is_measurable = cluster.load >= 10 && cluster.load * cluster.timeout >= 10 * SECOND;
            if is_measurable && 2 * cluster.load <= cluster.capacity() {
                cluster.draw_others(chance);
                return cluster;
            }
        }
    }

    fn draw_unloaded(chance: &mut Chance) -> Cluster {
        let is_paxos = chance.once_in(4);
        let latency = chance.pick(&[1, 2, 5, 10, 20, 30, 50, 100, 200]) * MILLISECOND;
        let mut cluster = Cluster {
            is_paxos,
            servers: *chance.pick(&[3, 3, 3, 4, 5, 5, 7]),
            mode: draw_mode(is_paxos, chance),
            load: 0,
            timeout: 0,
            heartbeat: chance.pick(&[5, 20, 20, 50, 50, 50, 100, 200]) * MILLISECOND,
            latency,
            jitter: *chance.pick(&[0, 0, latency / 5, latency]),
            fsync: *chance.pick(&[0, 0, 0, 200, 1_000, 5_000]),
            has_group_commit: chance.once_in(2),
            has_check_quorum: !is_paxos && chance.once_in(2),
            batch: *chance.pick(&[1, 2, 4, 8, 16, 32, 64, 64, 512, 4_096]),
            window: *chance.pick(&[1, 2, 4, 16, 16, 64, 512]),
            entry_bytes: *chance.pick(&[32, 32, 128, 1_024, 4_096]),
            bandwidth: None,
            others: Vec::new(),
        };
        // A round trip must be far shorter than an election timeout (§5.6).
        cluster.timeout = (5 * cluster.round_trip()).max(3 * cluster.heartbeat).max(150 * MILLISECOND);
        cluster
    }

    fn draw_others(&mut self, chance: &mut Chance) {
        // The page keeps 5,000 entries, which few of these short runs would exceed.
        let margin = *chance.pick(&[5_000, 2 * self.load * self.timeout / SECOND]);
        // A pipeline whose messages overtake each other is disturbed all the time.
        let needs_order = self.mode == "pipelined" && self.jitter > 0;
        self.others = vec![
            ("ordered-links", switch(needs_order || !chance.once_in(4))),
            ("snapshot-every", (2 * margin).to_string()),
            ("snapshot-margin", margin.to_string()),
            ("adaptive-batch", switch(chance.once_in(6))),
            ("pre-vote", switch(!self.is_paxos && chance.once_in(2))),
            ("eager-commit", switch(!self.is_paxos && chance.once_in(6))),
            ("backtrack", if self.is_paxos { "entry" } else { "term" }.into()),
        ];
    }

    /// Returns the longest time from sending an entry to handling its acknowledgement.
    pub fn round_trip(&self) -> u64 {
        // With group commit, the request and the reply can each find their receiver in the middle of a write.
        let disk_writes = if self.has_group_commit { 3 } else { 1 };
        let without_link = 2 * (self.latency + self.jitter) + disk_writes * self.fsync;
        without_link + self.transmission(1 + 2 * self.load * without_link / SECOND)
    }

    /// Returns the time for which entries occupy a link.
    pub fn transmission(&self, entries: u64) -> u64 {
        self.bandwidth.map_or(0, |rate| entries * (self.entry_bytes + OVERHEAD_BYTES) * SECOND / rate)
    }

    fn messages_in_flight(&self) -> u64 {
        if self.mode == "stop-and-wait" { 1 } else { self.window }
    }

    /// Returns true if the writes of one round trip would fill the window, with one message each.
    pub fn fills_window(&self) -> bool {
        self.load * self.round_trip() >= self.messages_in_flight() * SECOND
    }

    /// Returns the most writes per second: window × batch per round trip, unless a link or a disk allows fewer.
    pub fn capacity(&self) -> u64 {
        let entries_in_flight = (self.messages_in_flight() * self.batch).min(WINDOW_BYTES / self.entry_bytes);
        let of_window = entries_in_flight * SECOND / self.round_trip();
        let of_link = SECOND / self.transmission(1).max(1);
        let of_disk = if self.has_group_commit { u64::MAX } else { SECOND / self.fsync.max(1) };
        of_window.min(of_link).min(of_disk)
    }

    /// Returns each setting but the load, with its value.
    pub fn settings(&self) -> Vec<(&'static str, String)> {
        let mut settings = vec![
            ("replication", self.mode.into()),
            ("election-timeout", format!("{}us..{}us", self.timeout, 2 * self.timeout)),
            ("heartbeat", format!("{}us", self.heartbeat)),
            ("latency", format!("{}us..{}us", self.latency, self.latency + self.jitter + 1)),
            ("fsync", format!("{}us", self.fsync)),
            ("disk-blocks", switch(self.has_group_commit)),
            ("check-quorum", switch(self.has_check_quorum)),
            ("batch", self.batch.to_string()),
            ("window", self.window.to_string()),
            ("entry-size", format!("{}B", self.entry_bytes)),
            ("bandwidth", self.bandwidth.map_or("unlimited".into(), |rate| format!("{rate}B/s"))),
        ];
        settings.extend(self.others.clone());
        settings
    }

    /// Returns the lines of a scenario before its steps.
    pub fn header(&self) -> String {
        let protocol = if self.is_paxos { "multi-paxos" } else { "raft" };
        let mut lines = vec![format!("protocol {protocol}"), format!("servers {}", self.servers)];
        lines.extend(self.settings().iter().map(|(name, value)| format!("set {name} {value}")));
        lines.join("\n")
    }
}

/// Draws a replication mode that the protocol has.
pub fn draw_mode(is_paxos: bool, chance: &mut Chance) -> &'static str {
    let modes = ["stop-and-wait", "pipelined", "streaming"];
    modes[chance.below(if is_paxos { 2 } else { 3 }) as usize]
}

pub fn switch(is_on: bool) -> String {
    if is_on { "on" } else { "off" }.into()
}
