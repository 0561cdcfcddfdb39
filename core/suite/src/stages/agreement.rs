//! The fixed scenarios of the stage `agreement`.

use super::FixedScenarios;

pub(super) const SCENARIOS: FixedScenarios = &[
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
];
