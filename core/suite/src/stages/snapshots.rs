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
        "a snapshot keeps the term of its last entry",
        "servers 5
        watch snapshot-term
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
    // S3 lacks an entry. It asks for votes with its log, with a snapshot that it takes in a later term, and after a
    // restart.
    (
        "a vote compares the last entry of a snapshot",
        "servers 3
        set latency 2ms
        at 0ms timeout S1
        when S1 is leader within 1s write x=1
        when S3 x = 1 within 5s isolate S3
        write x=2
        when S1 x = 2 and S2 x = 2 within 5s snapshot S1
        snapshot S2
        after 50ms crash S2
        restart S2
        heal
        cut S1->S2
        cut S1->S3
        timeout S3
        after 10ms snapshot S3
        after 10ms timeout S3
        after 10ms crash S3
        restart S3
        timeout S3
        after 10ms isolate S1
        write y=1
        when C1 got ok within 20s",
    ),
    (
        "a server keeps the entries after its own snapshot",
        "servers 3
        clients 2
        set latency 2ms
        at 0ms timeout S1
        when S1 is leader within 1s write x=1
        when S2 x = 1 and S3 x = 1 within 5s isolate S3
        write y=1
        when S1 y = 1 within 5s isolate S1
        snapshot S2
        after 50ms crash S2
        restart S2
        heal S2-S3
        write z=1 by C2
        when C2 got ok within 20s",
    ),
    // The replies of S3 are late, so S1 sends it a snapshot of entries that it has. Then S1 counts its copy of y.
    (
        "a follower keeps the entries after a snapshot that matches its log",
        "servers 3
        clients 2
        set latency 2ms
        at 0ms timeout S1
        when S1 is leader within 1s
        after 100ms hold S3->S1
        write x=1
        when S1 x = 1 within 5s cut S1->S2
        clock S2 x0.1
        write y=1
        after 20ms crash S3
        restart S3
        snapshot S1
        after 120ms cut S1->S3
        release S3->S1
        after 20ms isolate S1
        clock S2 x1
        write z=1 by C2
        when C2 got ok within 20s",
    ),
    (
        "the reply to a snapshot confirms no later entry",
        "servers 3
        clients 2
        set latency 2ms
        at 0ms timeout S1
        when S1 is leader within 1s isolate S3
        write x=1
        when S1 x = 1 within 5s snapshot S1
        isolate S2
        write y=1 to S1 by C2
        after 40ms heal S1-S3
        after 200ms expect safe",
    ),
    // S1 has entries of its own after those of the snapshot. S3 sends it if a rejection skips a whole term.
    (
        "the reply to a snapshot does not confirm the follower's own entries",
        "servers 3
        clients 7
        set latency 2ms
        at 0ms timeout S1
        at 20ms write a=1 to S1
        at 100ms snapshot S3
        isolate S1
        write b=1 to S1 by C2
        write b=2 to S1 by C3
        write b=3 to S1 by C6
        write b=4 to S1 by C7
        at 110ms timeout S2
        at 120ms write d=1 to S2 by C4
        at 130ms timeout S3
        at 140ms partition S2 | S1 S3
        write e=1 to S3 by C5
        at 250ms crash S3
        heal
        at 260ms timeout S2
        at 300ms write f=1 to S2 by C1
        at 1s expect safe",
    ),
    // The same, but S1 has the snapshot, and gets entries that begin inside it.
    (
        "a follower with a snapshot does not confirm its own entries",
        "servers 3
        clients 7
        set latency 2ms
        at 0ms timeout S1
        at 20ms write a=1 to S1
        at 100ms snapshot S1
        isolate S1
        write b=1 to S1 by C2
        write b=2 to S1 by C3
        write b=3 to S1 by C6
        write b=4 to S1 by C7
        at 110ms timeout S2
        at 120ms write d=1 to S2 by C4
        at 130ms timeout S3
        at 140ms partition S2 | S1 S3
        write e=1 to S3 by C5
        at 250ms crash S3
        heal
        at 260ms timeout S2
        at 300ms write f=1 to S2 by C1
        at 1s expect safe",
    ),
    (
        "the snapshot of a replaced leader is refused",
        "servers 3
        set latency 2ms
        at 0ms timeout S1
        when S1 is leader within 1s isolate S3
        write x=1
        when S1 x = 1 within 5s snapshot S1
        after 40ms heal
        hold S1->S3
        after 120ms crash S1
        write x=2
        when S3 x = 2 within 20s release S1->S3
        after 50ms expect safe",
    ),
    // A snapshot in chunks must not mix those of two snapshots.
    (
        "a snapshot arrives whole although messages are lost",
        "servers 3
        set snapshot-every 1
        set latency 1ms..10ms
        set loss 50% on S1->S3
        at 0ms timeout S1
        clock S3 x0.1
        when S1 is leader within 1s
        {20 writes}
        when S1 n = 20 and S2 n = 20 within 60s set loss 0% on S1->S3
        clock S3 x1
        expect S3 n = 20 within 10s",
    ),
    // The crash comes after the first write, and before a second one ends.
    (
        "a crash during a snapshot loses no entry",
        "servers 3
        set latency 2ms
        at 0ms timeout S1
        when S1 is leader within 1s write x=1
        when S1 x = 1 and S2 x = 1 and S3 x = 1 within 5s set fsync 20ms
        snapshot S1
        snapshot S2
        snapshot S3
        after 30ms crash S1
        crash S2
        crash S3
        set fsync 0ms
        restart S1
        restart S2
        restart S3
        write y=1
        when C1 got ok within 20s",
    ),
    // S1 has wrong entries beyond the snapshot. It restarts with the snapshot alone, and again when its copy of y has
    // counted.
    (
        "a snapshot from the leader survives a crash",
        "servers 3
        clients 2
        set latency 2ms
        at 0ms timeout S1
        when S1 is leader within 1s isolate S1
        set client-timeout 1ms
        {8 writes} to S1 by C2
        after 20ms set client-timeout 500ms
        when S2 is leader or S3 is leader within 10s write x=1
        when S2 x = 1 and S3 x = 1 within 10s snapshot S2
        snapshot S3
        after 50ms heal
        when S1 x = 1 within 10s crash S1
        isolate follower
        restart S1
        write y=1
        when C1 got ok within 20s heal
        isolate leader
        crash S1
        restart S1
        write z=1
        when C1 got ok within 20s",
    ),
    (
        "conflicting entries after a snapshot are replaced",
        "servers 3
        clients 2
        set latency 2ms
        at 0ms timeout S1
        when S1 is leader within 1s write w=1
        when S1 w = 1 and S2 w = 1 and S3 w = 1 within 5s isolate S1
        snapshot S1
        write a=1 to S1 by C2
        when S2 is leader or S3 is leader within 10s write x=1
        when S2 x = 1 and S3 x = 1 within 10s heal
        expect S1 x = 1 within 10s",
    ),
    // The replies of S3 are late, so S1 sends it a snapshot. The entries after the snapshot overtake it.
    (
        "a late snapshot does not undo applied entries",
        "servers 3
        set latency 2ms
        at 0ms timeout S1
        when S1 is leader within 1s
        after 100ms hold S3->S1
        write x=1
        when S1 x = 1 within 5s snapshot S1
        clock S3 x0.1
        set latency 300ms on S1->S3
        after 120ms set latency 2ms on S1->S3
        release S3->S1
        write x=2
        after 400ms expect safe",
    ),
    // A server that stores its snapshot a little later has applied another entry by then.
    (
        "a snapshot keeps the index of its data",
        "servers 3
        set latency 2ms
        at 0ms timeout S1
        when S1 is leader within 1s write x=1
        when S1 x = 1 within 5s snapshot S1
        write x=2
        after 200ms crash S1
        restart S1
        write y=1
        expect S1 x = 2 and S1 y = 1 within 20s",
    ),
];
