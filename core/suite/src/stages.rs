//! The test suite: stages in the order of a course, each with fixed scenarios and a search with random faults.
//!
//! A fixed scenario expects only what every correct Raft does, whatever its timers are. Where the course of a run can
//! differ, it ends with `expect safe`, and the checks of the reports find the mistake.

use alloc::string::String;
use alloc::vec::Vec;

use raft_sim_scenario::programs::contract::Feature;
use raft_sim_scenario::{Scenario, parse};

use super::schedule::Faults;

/// A stage of the test suite.
pub struct Stage {
    /// Its name on the command line.
    pub name: &'static str,
    /// The part of Raft that it tests.
    pub about: &'static str,
    /// The section of the paper.
    pub section: &'static str,
    /// The optional inputs that it needs.
    pub needs: &'static [Feature],
    /// The title and the steps of each fixed scenario.
    tests: &'static [(&'static str, &'static str)],
    /// The faults of the search.
    pub faults: Faults,
}

/// Every fault that needs no optional input.
const ALL: Faults = Faults { crashes: true, partitions: true, delays: true, disks: true, requests: true, ..NONE };

/// No fault.
const NONE: Faults = Faults {
    crashes: false,
    partitions: false,
    delays: false,
    disks: false,
    requests: false,
    snapshots: false,
    changes: false,
    reads: false,
};

/// The stages, in their order.
pub const STAGES: &[Stage] = &[
    Stage {
        name: "election",
        about: "servers elect one leader",
        section: "§5.2",
        needs: &[],
        tests: &[
            (
                "three servers elect a leader",
                "servers 3
                when leader within 5s
                after 1s expect one leader",
            ),
            (
                "five servers elect a leader",
                "servers 5
                when leader within 5s
                after 1s expect one leader",
            ),
            (
                "a leader without faults stays leader",
                "servers 3
                at 0ms timeout S1
                when S1 is leader within 1s
                after 3s expect leader is S1",
            ),
            (
                "three candidates at the same time end with one leader",
                "servers 3
                at 0ms timeout S1
                timeout S2
                timeout S3
                when leader within 10s
                after 1s expect one leader",
            ),
            (
                "a vote of an earlier term does not count",
                "servers 3
                at 0ms isolate S3
                hold S2->S1
                timeout S1
                after 60ms cut S1->S2
                timeout S1
                release S2->S1
                after 60ms expect safe",
            ),
            (
                "a vote that arrives twice counts once",
                "servers 5
                set duplicate 100%
                at 0ms partition S1 S2 | S3 S4 S5
                timeout S1
                after 120ms expect not S1 is leader
                heal
                when leader within 10s",
            ),
        ],
        faults: Faults { delays: true, ..NONE },
    },
    Stage {
        name: "re-election",
        about: "another server replaces a leader that fails",
        section: "§5.2",
        needs: &[],
        tests: &[
            (
                "a new leader replaces a crashed leader",
                "servers 3
                at 0ms timeout S1
                when S1 is leader within 1s
                after 200ms crash S1
                when leader within 5s restart S1
                after 1s expect one leader",
            ),
            (
                "a new leader replaces an isolated leader, which steps down later",
                "servers 3
                at 0ms timeout S1
                when S1 is leader within 1s
                after 200ms isolate S1
                when S2 is leader or S3 is leader within 5s heal
                after 1s expect one leader",
            ),
            (
                "one server of three does not become leader alone",
                "servers 3
                at 0ms timeout S1
                when S1 is leader within 1s
                after 200ms crash S1
                crash S2
                after 3s expect no leader
                restart S2
                when leader within 10s",
            ),
        ],
        faults: Faults { crashes: true, partitions: true, delays: true, ..NONE },
    },
    Stage {
        name: "agreement",
        about: "all servers apply the same commands",
        section: "§5.3",
        needs: &[],
        tests: &[
            (
                "all servers apply a command",
                "servers 3
                at 0ms timeout S1
                when S1 is leader within 1s write x=1
                when C1 got ok within 5s
                after 1s expect S1 x = 1 and S2 x = 1 and S3 x = 1",
            ),
            (
                "a follower sends clients to the leader",
                "servers 3
                at 0ms timeout S3
                when S3 is leader within 1s write x=1
                when C1 got ok within 5s",
            ),
            (
                "the commands of three clients have one order",
                "servers 5
                clients 3
                when leader within 5s append x a by C1
                append x b by C2
                append x c by C3
                append x d by C1
                append x e by C2
                append x f by C3
                when C1 got ok and C2 got ok and C3 got ok within 10s read x by C1
                read x by C2
                when C1 got ok and C2 got ok within 10s",
            ),
        ],
        faults: Faults { requests: true, ..NONE },
    },
    Stage {
        name: "failures",
        about: "all servers apply the same commands, although servers and links fail",
        section: "§5.3, §5.4",
        needs: &[],
        tests: &[
            (
                "two servers of three are enough",
                "servers 3
                at 0ms timeout S1
                when S1 is leader within 1s crash S3
                write x=1
                when C1 got ok within 5s
                after 500ms restart S3
                expect S3 x = 1 within 5s",
            ),
            (
                "a leader that steps down can be elected again",
                "servers 3
                at 0ms timeout S1
                when S1 is leader within 1s
                after 100ms isolate S3
                write x=1
                when C1 got ok within 5s
                after 700ms crash S2
                heal
                after 200ms write x=2
                expect C1 got ok within 20s",
            ),
            (
                "without a majority no command is applied",
                "servers 5
                at 0ms timeout S1
                when S1 is leader within 1s crash S3
                crash S4
                crash S5
                write x=1
                after 3s expect not C1 got ok
                expect not S1 x = 1
                restart S3
                expect C1 got ok within 20s",
            ),
            (
                "the uncommitted commands of an isolated leader are replaced",
                "servers 3
                clients 2
                at 0ms timeout S1
                when S1 is leader within 1s isolate S1
                write x=1 to S1
                when S2 is leader or S3 is leader within 5s write x=2 by C2
                when C2 got ok within 10s heal
                expect S1 x = 2 within 5s",
            ),
            (
                "a longer log with an older last term gets no vote",
                "servers 3
                clients 4
                at 0ms timeout S1
                when S1 is leader within 1s
                after 100ms isolate S1
                write a=1 to S1 by C2
                write a=2 to S1 by C3
                write a=3 to S1 by C4
                when S2 is leader or S3 is leader within 5s write x=1
                when C1 got ok within 10s crash S1
                crash S2
                crash S3
                after 50ms heal
                restart S1
                restart S2
                timeout S1
                after 60ms timeout S1
                after 200ms expect safe",
            ),
            (
                "a late message does not shorten the log",
                "servers 3
                at 0ms timeout S1
                when S1 is leader within 1s
                after 100ms set latency 500ms on S1->S2
                write x=1
                when C1 got ok within 5s set latency 10ms on S1->S2
                write x=2
                when C1 got ok within 5s
                after 600ms expect safe",
            ),
            (
                "a leader does not count the copies of an entry from its earlier term",
                "servers 3
                at 0ms timeout S1
                when S1 is leader within 1s
                after 100ms isolate S1
                write x=1 to S1
                after 30ms crash S1
                pause C1
                heal
                restart S1
                timeout S1
                after 500ms expect safe",
            ),
            (
                "a reply of an earlier term is no copy of an entry",
                "servers 5
                clients 7
                at 0ms timeout S1
                when S1 is leader within 1s
                after 100ms hold S2->S1
                partition S1 S2 | S3 S4 S5
                write a=1 to S1 by C2
                write a=2 to S1 by C3
                write a=3 to S1 by C4
                write a=4 to S1 by C5
                write a=5 to S1 by C6
                after 100ms cut S1->S2
                pause S2
                when S3 is leader or S4 is leader or S5 is leader within 5s write x=1
                when C1 got ok within 10s
                after 150ms heal
                when S1 x = 1 within 10s timeout S1
                after 150ms partition S1 S2 S3 | S4 S5
                write x=2 to S1 by C7
                release S2->S1
                after 200ms expect not C7 got ok",
            ),
            (
                "commands are applied although a fifth of the messages is lost",
                "servers 3
                set loss 20%
                when leader within 10s write x=1
                write x=2
                write x=3
                write x=4
                when C1 got ok within 60s",
            ),
        ],
        faults: ALL,
    },
    Stage {
        name: "persistence",
        about: "terms, votes and entries survive a crash",
        section: "§5.1, Figure 2",
        needs: &[],
        tests: &[
            (
                "a committed command survives a crash of all servers",
                "servers 3
                at 0ms timeout S1
                when S1 is leader within 1s write x=1
                when C1 got ok within 5s crash S1
                crash S2
                crash S3
                restart S1
                restart S2
                restart S3
                read x
                when C1 got 1 within 20s",
            ),
            (
                "a follower's copy of an entry survives a crash",
                "servers 3
                at 0ms timeout S1
                when S1 is leader within 1s
                after 100ms crash S3
                write x=1
                when C1 got ok within 5s crash S1
                crash S2
                after 50ms restart S2
                restart S3
                write y=1
                when C1 got ok within 20s expect S2 x = 1 and S3 x = 1 within 5s",
            ),
            (
                "a vote survives a crash",
                "servers 3
                at 0ms cut S1-S3
                timeout S1
                when S1 is leader within 1s crash S2
                restart S2
                timeout S3
                after 1s heal
                after 2s expect one leader",
            ),
            (
                "a committed command survives a crash with slow disks",
                "servers 3
                set fsync 20ms
                at 0ms timeout S1
                when S1 is leader within 1s write x=1
                when C1 got ok within 5s crash S1
                crash S2
                crash S3
                restart S1
                restart S2
                restart S3
                read x
                when C1 got 1 within 20s",
            ),
            (
                "a vote counts only after it is on disk",
                "servers 3
                set fsync 1s on S2
                at 0ms isolate S3
                timeout S1
                after 120ms expect not S1 is leader
                set fsync 0ms on S2
                heal
                when leader within 10s",
            ),
            (
                "a follower's copy of an entry counts only after it is on disk",
                "servers 3
                at 0ms timeout S1
                when S1 is leader within 1s
                after 200ms isolate S3
                set fsync 1s on S2
                write x=1
                after 300ms expect not C1 got ok
                set fsync 0ms on S2
                heal
                when C1 got ok within 20s",
            ),
            (
                "the leader's copy of an entry counts only after it is on disk",
                "servers 3
                at 0ms timeout S1
                when S1 is leader within 1s
                after 200ms isolate S3
                set fsync 1s on S1
                write x=1
                after 300ms expect not C1 got ok
                set fsync 0ms on S1
                heal
                when C1 got ok within 20s",
            ),
            (
                "a candidacy that did not reach the disk is forgotten",
                "servers 3
                set latency 2ms
                set fsync 20ms
                at 0ms timeout S2
                at 60ms pause S2
                at 62ms timeout S3
                at 70ms
                  crash S3
                  restart S3
                at 75ms resume S2
                at 100ms crash S2
                at 255ms timeout S3
                at 400ms expect safe",
            ),
        ],
        faults: Faults { crashes: true, disks: true, requests: true, ..NONE },
    },
    Stage {
        name: "catch-up",
        about: "a leader repairs the logs of its followers",
        section: "§5.3, §5.4.2",
        needs: &[],
        tests: &[
            (
                "a follower gets the entries that it missed",
                "servers 3
                at 0ms timeout S1
                when S1 is leader within 1s isolate S3
                {20 writes}
                when C1 got ok within 20s heal
                expect S3 n = 20 within 10s",
            ),
            (
                "many conflicting entries are replaced",
                "servers 5
                clients 8
                at 0ms timeout S1
                when S1 is leader within 1s partition S1 S2 | S3 S4 S5
                write a=1 to S1 by C2
                write a=2 to S1 by C3
                write a=3 to S1 by C4
                write a=4 to S1 by C5
                write a=5 to S1 by C6
                when S3 is leader or S4 is leader or S5 is leader within 5s
                {20 writes}
                when C1 got ok within 20s heal
                expect S1 n = 20 and S2 n = 20 within 10s",
            ),
            (
                "an old message does not remove newer entries",
                "servers 3
                set latency 2ms rarely 60ms
                set slow-share 30%
                set duplicate 50%
                at 0ms timeout S1
                when leader within 10s
                {20 writes}
                when C1 got ok within 60s",
            ),
            (
                "copies of an older term do not commit an entry (Figure 8)",
                "servers 5
                clients 3
                at 0ms timeout S1
                when S1 is leader within 1s
                after 60ms partition S1 S2 | S3 S4 S5
                write x=1 to S1
                after 30ms crash S1
                isolate S2
                timeout S5
                when S5 is leader within 5s isolate S5
                write x=2 to S5 by C2
                after 40ms crash S5
                heal
                restart S1
                when leader within 20s
                after 300ms crash S1
                crash S2
                restart S5
                when leader within 20s write x=3 by C3
                when C3 got ok within 20s restart S1
                restart S2
                expect S1 x = 3 and S2 x = 3 and S3 x = 3 within 10s",
            ),
            (
                "a leader that leads again assumes nothing about the logs of its followers",
                "servers 5
                clients 6
                at 0ms timeout S1
                when S1 is leader within 1s write x=1
                when C1 got ok within 5s partition S1 S2 | S3 S4 S5
                write a=1 to S1 by C2
                write a=2 to S1 by C3
                write a=3 to S1 by C4
                write a=4 to S1 by C5
                write a=5 to S1 by C6
                when S3 is leader or S4 is leader or S5 is leader within 5s write x=2
                when C1 got ok within 20s heal
                when S1 x = 2 and S2 x = 2 within 10s timeout S1
                after 100ms partition S1 S3 | S2 S4 S5
                write x=3 to S1 by C2
                after 2s write x=4 by C3
                after 2s heal
                write x=5
                when C1 got ok within 20s",
            ),
        ],
        faults: ALL,
    },
    Stage {
        name: "snapshots",
        about: "a snapshot replaces the start of the log",
        section: "§7",
        needs: &[Feature::Snapshot],
        tests: &[
            (
                "a server restarts from its snapshot",
                "servers 3
                set snapshot-every 5
                when leader within 5s
                {20 writes}
                when C1 got ok within 20s
                after 500ms crash S1
                crash S2
                crash S3
                restart S1
                restart S2
                restart S3
                read n
                when C1 got 20 within 20s",
            ),
            (
                "a follower that needs removed entries gets the snapshot",
                "servers 3
                set snapshot-every 5
                at 0ms timeout S1
                when S1 is leader within 1s isolate S3
                {20 writes}
                when C1 got ok within 20s heal
                expect S3 n = 20 within 10s",
            ),
            (
                "an old snapshot does not replace newer entries",
                "servers 3
                set snapshot-every 3
                set latency 2ms rarely 60ms
                set slow-share 30%
                set duplicate 100%
                at 0ms timeout S1
                when leader within 10s isolate S3
                {20 writes}
                when C1 got ok within 60s heal
                {20 writes}
                when C1 got ok within 60s isolate S3
                {20 writes}
                when C1 got ok within 60s heal
                {20 writes}
                when C1 got ok within 60s
                expect S3 n = 20 within 30s",
            ),
            (
                "servers restart after a snapshot replaced the whole log",
                "servers 3
                set snapshot-every 1
                at 0ms timeout S1
                when S1 is leader within 1s write x=1
                write x=2
                when C1 got ok within 5s
                after 500ms crash S1
                crash S2
                crash S3
                restart S1
                restart S2
                restart S3
                write y=1
                when C1 got ok within 20s
                expect S1 x = 2 and S2 x = 2 and S3 x = 2 within 5s",
            ),
            (
                "a snapshot replaces conflicting entries",
                "servers 3
                clients 8
                set snapshot-every 3
                at 0ms timeout S1
                when S1 is leader within 1s isolate S1
                write a=2 to S1 by C2
                write a=3 to S1 by C3
                write a=4 to S1 by C4
                write a=5 to S1 by C5
                write a=6 to S1 by C6
                write a=7 to S1 by C7
                write a=8 to S1 by C8
                when S2 is leader or S3 is leader within 5s write x=1
                write x=2
                write x=3
                when C1 got ok within 20s
                after 100ms crash S1
                heal
                restart S1
                write y=1
                expect S1 x = 3 and S1 y = 1 within 10s",
            ),
        ],
        faults: Faults { snapshots: true, ..ALL },
    },
    Stage {
        name: "membership",
        about: "servers join and leave the cluster",
        section: "§6, thesis §4",
        needs: &[Feature::Change],
        tests: &[
            (
                "a server joins",
                "servers 3
                spares S4
                at 0ms timeout S1
                when S1 is leader within 1s write x=1
                add S4
                when S1 config = S1 S2 S3 S4 within 20s
                expect S4 x = 1 within 5s",
            ),
            (
                "the cluster does not need a server that left",
                "servers 3
                at 0ms timeout S1
                when S1 is leader within 1s write w=1
                when C1 got ok within 5s remove S3
                when S1 config = S1 S2 within 20s crash S3
                write x=1
                when C1 got ok within 10s",
            ),
            (
                "a leader leaves, and the others elect a new one",
                "servers 3
                at 0ms timeout S1
                when S1 is leader within 1s write x=1
                remove S1
                when S2 config = S2 S3 within 20s
                after 500ms write x=2
                when C1 got ok within 20s
                expect not S1 is leader within 5s",
            ),
            (
                "a server that left does not disturb the leader",
                "servers 3
                at 0ms timeout S1
                when S1 is leader within 1s write w=1
                when C1 got ok within 5s remove S3
                when S1 config = S1 S2 within 20s write x=1
                when C1 got ok within 5s
                after 3s expect leader is S1",
            ),
            (
                "a new voter votes although it does not know yet that it is a voter",
                "servers 2
                spares S3
                set latency 1s on S1->S3
                at 0ms timeout S1
                when S1 is leader within 1s write w=1
                when C1 got ok within 5s add S3
                when S1 config = S1 S2 S3 within 50s
                after 200ms crash S1
                cut S1->S3
                write x=1
                when C1 got ok within 20s",
            ),
            (
                "a restarted server uses the latest voters in its log",
                "servers 3
                spares S4 S5
                at 0ms timeout S1
                when S1 is leader within 1s write w=1
                when C1 got ok within 5s add S4
                when S1 config = S1 S2 S3 S4 within 20s add S5
                when S1 config = S1 S2 S3 S4 S5 within 20s
                after 200ms crash S1
                crash S3
                after 30ms partition S1 S3 | S2 S4 S5
                restart S1
                restart S3
                timeout S3
                timeout S2
                after 2s heal
                write x=1
                when C1 got ok within 20s",
            ),
            (
                "a change of the voters waits until the previous one is committed",
                "servers 5
                clients 3
                at 0ms timeout S1
                when S1 is leader within 1s write x=1
                when C1 got ok within 5s partition S1 S2 | S3 S4 S5
                remove S3 via S1
                remove S4 via S1
                after 2s write x=2 to S1 by C2
                after 1s write x=3 to leader by C3
                after 3s heal
                write x=4
                when C1 got ok within 20s",
            ),
            (
                "a new leader commits an entry before it changes the voters",
                "servers 4
                clients 3
                at 0ms timeout S1
                when S1 is leader within 1s write x=1
                when C1 got ok within 5s isolate S1
                remove S2 via S1
                after 50ms timeout S2
                when S2 is leader or S3 is leader or S4 is leader within 10s isolate S4
                reconfigure S2 S3 S4 via S2
                after 1s write x=2 to S2 by C2
                after 1s partition S1 S4 | S2 S3
                crash S1
                restart S1
                after 3s write x=3 to S1 by C3
                after 1s crash S2
                heal
                write x=4
                when C1 got ok within 20s",
            ),
        ],
        faults: Faults { changes: true, delays: true, ..ALL },
    },
    Stage {
        name: "reads",
        about: "reads without a log entry return the latest value",
        section: "§8, thesis §6.4",
        needs: &[Feature::Read],
        tests: &[
            (
                "a read returns the value of the last write",
                "servers 3
                set reads index
                when leader within 5s write x=1
                when C1 got ok within 5s read x
                when C1 got 1 within 5s",
            ),
            (
                "a replaced leader does not answer with an old value",
                "servers 3
                clients 2
                set reads index
                at 0ms timeout S1
                when S1 is leader within 1s write x=1
                when C1 got ok within 5s isolate S1
                when S2 is leader or S3 is leader within 5s write x=2 by C2
                when C2 got ok within 10s
                after 10ms read x from S1 by C1
                after 1s heal
                after 2s read x
                when C1 got 2 within 10s",
            ),
            (
                "a new leader does not answer with an old value",
                "servers 3
                clients 2
                set reads index
                at 0ms timeout S1
                when S1 is leader within 1s
                after 200ms write x=1
                when S1 x = 1 within 5s isolate S1
                timeout S2
                when S2 is leader or S3 is leader within 5s read x from leader by C2
                after 1s heal
                after 2s write y=1
                when C1 got ok within 10s read x
                when C1 got 1 within 10s",
            ),
            (
                "an isolated leader does not answer with an old value",
                "servers 3
                clients 2
                set reads index
                set latency 5ms
                at 0ms timeout S1
                when S1 is leader within 1s write x=1
                when C1 got ok within 5s
                after 100ms isolate S1
                timeout S2
                when S2 is leader or S3 is leader within 5s write x=2 to leader by C2
                after 40ms read x from S1 by C1
                after 1s heal
                after 2s write y=1
                when C1 got ok within 10s",
            ),
            (
                "an isolated leader stops answering reads in time",
                "servers 3
                clients 2
                set reads index
                set latency 5ms
                at 0ms timeout S1
                when S1 is leader within 1s write x=1
                when C1 got ok within 5s
                after 150ms isolate S1
                when S2 is leader or S3 is leader within 5s write x=2 to leader by C2
                after 40ms read x from S1 by C1
                after 1s heal
                after 2s write y=1
                when C1 got ok within 10s",
            ),
        ],
        faults: Faults { reads: true, ..ALL },
    },
];

impl Stage {
    /// The fixed scenarios.
    pub fn scenarios(&self) -> impl Iterator<Item = Scenario> + '_ {
        self.tests.iter().map(|(title, steps)| {
            let writes: Vec<String> = (1..=20).map(|n| alloc::format!("write n={n}")).collect();
            let steps = steps.replace("{20 writes}", &writes.join("\n"));
            let text = alloc::format!("raft 1\ntitle {title}\n{steps}\n");
            parse(&text).expect("the suite has valid scenarios").scenario
        })
    }
}

/// The stages as a Markdown table.
pub fn reference() -> String {
    let mut out = String::from("| Stage | Tests that | Needs | Paper |\n|---|---|---|---|\n");
    for Stage { name, about, section, needs, .. } in STAGES {
        let needs: Vec<String> = needs.iter().map(|feature| alloc::format!("`{}`", feature.name())).collect();
        out.push_str(&alloc::format!("| `{name}` | {about} | {} | {section} |\n", needs.join(", ")));
    }
    out
}
