//! The fixed scenarios of the stage `catch-up`.

use super::FixedScenarios;

pub(super) const SCENARIOS: FixedScenarios = &[
    (
        "a follower gets the entries that it missed",
        "servers 3
        at 0ms timeout S1
        when S1 is leader within 1s isolate S3
        {20 writes}
        when C1 got ok within 20s
        when S1 n = 20 and S2 n = 20 within 5s heal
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
        when C1 got ok within 20s
        when S3 n = 20 and S4 n = 20 and S5 n = 20 within 5s heal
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
        when C1 got ok within 20s
        when S3 x = 2 and S4 x = 2 and S5 x = 2 within 5s heal
        when S1 x = 2 and S2 x = 2 within 10s timeout S1
        after 100ms partition S1 S3 | S2 S4 S5
        write x=3 to S1 by C2
        after 2s write x=4 by C3
        after 2s heal
        write x=5
        when C1 got ok within 20s",
    ),
];
