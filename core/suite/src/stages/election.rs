//! The fixed scenarios of the stage `election`.

use super::FixedScenarios;

pub(super) const SCENARIOS: FixedScenarios = &[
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
        watch idle-term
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
        "two votes of four are no majority",
        "servers 4
        at 0ms partition S1 S2 | S3 S4
        timeout S1
        after 300ms expect no leader
        heal
        when leader within 20s",
    ),
    // The slow clock keeps S3 from ending its candidacy with another election.
    (
        "a candidate follows the leader of its term",
        "servers 3
        at 0ms cut S3->S1
        cut S3->S2
        timeout S1
        timeout S3
        clock S3 x0.1
        when S1 is leader within 1s
        after 30ms heal
        expect not S3 is candidate within 1s",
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
    (
        "the votes of two elections do not add up",
        "servers 5
        set latency 2ms
        at 0ms partition S1 S2 | S3 S4 S5
        timeout S1
        after 30ms partition S1 S3 | S2 S4 S5
        timeout S1
        timeout S2
        after 30ms expect safe",
    ),
    // S2 learns term 2 from a reply of S3, so it has a free vote when S1's request of term 1 arrives.
    (
        "a request of an earlier term gets no vote",
        "servers 3
        set latency 2ms
        at 0ms hold S1->S2
        cut S1-S3
        cut S3->S2
        timeout S1
        timeout S3
        after 10ms timeout S3
        after 10ms heal S3->S2
        timeout S2
        after 20ms release S1->S2
        after 20ms expect safe",
    ),
];
