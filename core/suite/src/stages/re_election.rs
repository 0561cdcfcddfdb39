//! The fixed scenarios of the stage `re-election`.

use super::FixedScenarios;

pub(super) const SCENARIOS: FixedScenarios = &[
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
];
