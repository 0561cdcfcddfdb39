//! The fixed scenarios of the stage `membership`.

use super::FixedScenarios;

pub(super) const SCENARIOS: FixedScenarios = &[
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
];
