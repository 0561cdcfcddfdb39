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
    // The read of C3 still waits when that of C1 arrives, which must not share its heartbeats.
    (
        "a late reply to an earlier heartbeat confirms no read",
        "servers 3
        clients 3
        set reads index
        set latency 5ms
        at 0ms timeout S1
        when S1 is leader within 1s write x=1
        when C1 got ok within 5s read x
        when C1 got 1 within 5s hold S2->S1
        hold S3->S1
        read x from S1 by C3
        after 120ms isolate S1
        when S2 is leader or S3 is leader within 5s write x=2 to leader by C2
        after 40ms read x from S1 by C1
        after 10ms heal S2->S1
        heal S3->S1
        release all
        after 100ms expect safe",
    ),
    (
        "a minority does not answer with an old value",
        "servers 5
        clients 3
        set reads index
        set latency 5ms
        at 0ms timeout S1
        when S1 is leader within 1s write x=1
        when C1 got ok within 5s read x
        when C1 got 1 within 5s partition S1 S2 | S3 S4 S5
        when S3 is leader or S4 is leader or S5 is leader within 5s write x=2 to leader by C2
        after 40ms set duplicate 100%
        read x from S1 by C1
        read x from S2 by C3
        after 200ms expect safe",
    ),
    // S1 gets a read when it is already replaced. Then it stores x=2, and leads again before it learns of the commit.
    (
        "a leader that leads again forgets the reads of its earlier term",
        "servers 3
        clients 2
        set reads index
        set latency 5ms
        at 0ms timeout S1
        when S1 is leader within 1s write x=1
        when S1 x = 1 and S2 x = 1 and S3 x = 1 within 5s hold S2->S1
        hold S3->S1
        cut S1->S2
        cut S1->S3
        when S2 is leader or S3 is leader within 10s write x=2 to leader by C2
        when S2 x = 2 or S3 x = 2 or C2 got failed or C2 got unknown within 10s cut S2->S1
        cut S3->S1
        after 10ms read x from S1 by C1
        after 10ms heal
        deliver S2->S1 all
        deliver S3->S1 all
        isolate leader
        release all
        after 10ms timeout S1
        after 100ms expect safe",
    ),
    // S1 counts its heartbeats anew after the crash, and S2 answers the old ones in the new term.
    (
        "the reply to a heartbeat of an earlier term confirms no read",
        "servers 3
        clients 2
        set reads index
        set latency 2ms
        at 0ms timeout S1
        at 100ms write x=1 to S1
        at 2s hold S1->S2
        clock S2 x0.1
        after 120ms isolate S2
        crash S1
        restart S1
        timeout S1
        timeout S2
        after 20ms write x=2 to S1
        after 20ms heal S1-S2
        hold S2->S1
        release S1->S2
        after 10ms isolate S1
        heal S2-S3
        timeout S3
        after 20ms write x=3 to S3 by C2
        after 30ms read x from S1
        after 10ms heal S2->S1
        release S2->S1
        after 100ms expect safe",
    ),
    // The slow clock keeps S1 from sending a heartbeat between the two reads.
    (
        "the reply to the heartbeat just before a read does not confirm it",
        "servers 3
        clients 3
        set reads index
        set latency 2ms
        at 0ms timeout S1
        at 20ms write x=1 to S1
        at 110ms clock S1 x0.1
        hold S2->S1
        read x from S1 by C3
        after 10ms isolate S1
        timeout S2
        after 20ms write x=2 to S2 by C2
        after 30ms read x from S1
        after 10ms heal S2->S1
        release S2->S1
        after 100ms expect safe",
    ),
];
