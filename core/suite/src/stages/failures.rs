//! The fixed scenarios of the stage `failures`.

use super::FixedScenarios;

pub(super) const SCENARIOS: FixedScenarios = &[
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
        when C2 got ok within 10s
        when S2 x = 2 and S3 x = 2 within 5s heal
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
    // Only the server with the shorter log can win, and it needs the vote of S1.
    (
        "a shorter log with a later last term gets the vote",
        "servers 3
        clients 5
        at 0ms timeout S1
        when S1 is leader within 1s
        after 100ms isolate S1
        write a=1 to S1 by C2
        write a=2 to S1 by C3
        write a=3 to S1 by C4
        write a=4 to S1 by C5
        when S2 is leader or S3 is leader within 10s write x=1
        when C1 got ok within 10s crash leader
        after 50ms heal
        write x=2
        when C1 got ok within 20s",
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
    // S3 must lack the entry: a leader may commit any entry that every server stores (§5.4.2).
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
        isolate S3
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
        when S3 x = 1 and S4 x = 1 and S5 x = 1 within 5s heal
        when S1 x = 1 within 10s timeout S1
        after 150ms partition S1 S2 S3 | S4 S5
        write x=2 to S1 by C7
        after 30ms release S2->S1
        after 200ms expect not C7 got ok",
    ),
    (
        "two copies of four are no majority",
        "servers 4
        at 0ms timeout S1
        when S1 is leader within 1s
        after 100ms partition S1 S2 | S3 S4
        write x=1
        after 500ms expect not C1 got ok
        heal
        when C1 got ok within 20s",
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
    // S3 asks the leader, and a follower that does not know yet that the entry is committed.
    (
        "a log that lacks one entry gets no vote",
        "servers 3
        set latency 2ms
        at 0ms timeout S1
        when S1 is leader within 1s write w=1
        when S3 w = 1 within 5s isolate S3
        write x=1
        when S1 x = 1 within 5s heal
        cut S1->S2
        cut S1->S3
        timeout S3
        after 20ms isolate S1
        write y=1
        when C1 got ok within 20s",
    ),
    (
        "a reply confirms only the entries of its request",
        "servers 3
        clients 2
        set latency 2ms
        at 0ms timeout S1
        when S1 is leader within 1s
        after 100ms isolate S3
        hold S2->S1
        set duplicate 100%
        write x=1
        after 60ms cut S1->S2
        write y=1 to S1 by C2
        after 10ms release S2->S1
        after 50ms expect not C2 got ok",
    ),
    (
        "a copy that is confirmed twice counts once",
        "servers 5
        set latency 2ms
        at 0ms timeout S1
        when S1 is leader within 1s
        after 100ms partition S1 S2 | S3 S4 S5
        set duplicate 100%
        write x=1 to S1
        after 200ms expect not C1 got ok",
    ),
    // The old messages arrive first. Then S1 learns the new term from a reply, and still reaches the follower.
    (
        "the entries of a replaced leader are refused",
        "servers 3
        clients 2
        set latency 2ms
        at 0ms timeout S1
        when S1 is leader within 1s
        after 100ms hold S1->S2
        hold S1->S3
        cut S2->S1
        cut S3->S1
        write a=1 to S1 by C2
        when S2 is leader or S3 is leader within 10s write x=1
        when S2 x = 1 and S3 x = 1 within 10s heal
        cut leader->S1
        release all
        after 200ms expect safe",
    ),
    // An entry of S3 would have the same index and term as one of S1.
    (
        "a candidate appends no command",
        "servers 3
        clients 2
        set latency 2ms
        at 0ms isolate S3
        timeout S1
        timeout S3
        write a=1 to S3 by C2
        when S1 is leader within 1s write x=1
        when S1 x = 1 and S2 x = 1 within 5s heal
        expect S3 x = 1 within 10s",
    ),
    // The message with x arrives after the one with y, and S2 never hears that y is committed.
    (
        "a late message does not remove an entry that the leader has counted",
        "servers 3
        clients 3
        set latency 2ms
        at 0ms timeout S1
        when S1 is leader within 1s
        after 100ms isolate S3
        hold S2->S1
        set latency 100ms on S1->S2
        write x=1
        after 10ms set latency 2ms on S1->S2
        write y=1 by C2
        after 60ms set latency 60s on S1->S2
        release S2->S1
        after 30ms crash S1
        after 50ms heal
        write z=1 by C3
        when C3 got ok within 20s",
    ),
    // S1 has a longer log of its own. A leader that sends ahead gets a rejection with an index of its own term.
    (
        "a rejection is no copy of an entry",
        "servers 3
        clients 8
        set latency 2ms
        at 0ms timeout S1
        at 100ms isolate S1
        write a=1 to S1 by C2
        write a=2 to S1 by C3
        write a=3 to S1 by C4
        write a=4 to S1 by C5
        at 110ms timeout S2
        at 130ms isolate S2
        write b=1 to S2 by C6
        write b=2 to S2 by C7
        at 140ms heal S1-S2
        write b=3 to S2 by C8
        at 200ms expect safe",
    ),
    // The entries of term 1 reach S2 when both S1 and S2 are in term 3, so the reply has the leader's term.
    (
        "a request of an earlier term is not confirmed in a later one",
        "servers 5
        clients 7
        set latency 2ms
        at 0ms timeout S1
        at 100ms partition S1 S2 | S3 S4 S5
        hold S1->S2
        clock S2 x0.1
        write a=1 to S1 by C2
        write a=2 to S1 by C3
        write a=3 to S1 by C4
        write a=4 to S1 by C5
        write a=5 to S1 by C6
        at 110ms partition S2 | S1 S3 S4 S5
        timeout S3
        timeout S2
        at 200ms timeout S1
        timeout S2
        at 230ms partition S1 S3 | S2 | S4 S5
        write x=1 to S1 by C7
        at 240ms heal S1-S2
        release S1->S2
        at 300ms expect safe",
    ),
];
