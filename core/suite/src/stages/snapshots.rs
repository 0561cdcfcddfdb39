//! The fixed scenarios of the stage `snapshots`.

use super::FixedScenarios;

pub(super) const SCENARIOS: FixedScenarios = &[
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
        when C1 got ok within 20s
        when S1 n = 20 and S2 n = 20 within 5s heal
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
    // The new leader's snapshot ends with an entry of an older term. The leader must send that term in InstallSnapshot
    // to S5, and as `prevLogTerm` to the others.
    (
        // This title selects an extra check for labs, and must match `SnapshotTerm::TITLE` in the CLI.
        "a snapshot keeps the term of its last entry",
        "servers 5
        at 0ms timeout S1
        when S1 is leader within 1s crash S5
        write x=1
        write x=2
        when C1 got ok within 10s
        when S2 x = 2 and S3 x = 2 and S4 x = 2 within 5s crash S1
        when leader within 20s snapshot leader
        restart S5
        after 1s write y=1
        when C1 got ok within 20s
        expect S5 x = 2 and S2 y = 1 and S3 y = 1 and S4 y = 1 and S5 y = 1 within 10s",
    ),
];
