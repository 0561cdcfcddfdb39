//! The fixed scenarios of the stage `reads`.

use super::FixedScenarios;

pub(super) const SCENARIOS: FixedScenarios = &[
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
];
