//! The scenarios with which [`Trials::for_stall`](crate::Trials::for_stall) tests edited rules.

/// The title and the text of each scenario, from simple to complex. With the paper's rules, each one meets all its
/// expectations. Each must end with a write by C1, because the check for a stall waits for its answer.
pub(crate) const LIVENESS_SCENARIOS: [(&str, &str); 21] = [
    ("A cluster starts", "servers 3\nat 1s write x=1\n"),
    ("The leader crashes", "servers 5\nat 1s write x=1\nat 2s crash leader\nat 4s write x=2\n"),
    (
        "Two servers crash and restart",
        "servers 5\nat 1s crash S1\nat 1s crash S2\nat 2s write x=1\nat 3s restart S1\nat 3s restart S2\nat 4s crash S3\nat 4s crash S4\nat 5s write x=2\n",
    ),
    (
        "A partition heals",
        "servers 5\nset pre-vote on\nset check-quorum on\nat 1s partition S1 S2 | S3 S4 S5\nat 2s write x=1\nat 4s heal\nat 5s write x=2\n",
    ),
    (
        "A partition heals, with streams",
        "servers 3\nset replication streaming\nat 1s write x=1\nat 2s partition S1 | S2 S3\nat 3s write x=2\nat 4s heal\nat 5s write x=3\n",
    ),
    (
        "A server is added and another one removed",
        "servers 3\nspares S4\nat 1s add S4\nat 3s remove S1\nat 5s write x=1\n",
    ),
    (
        "A follower needs a snapshot",
        "servers 3\nset snapshot-every 3\nat 1s crash S3\nat 2s write x=1\nat 2100ms write x=2\nat 2200ms write x=3\nat 2300ms write x=4\nat 2400ms write x=5\nat 3s restart S3\nat 4s write x=6\n",
    ),
    (
        "The leader transfers its leadership",
        "servers 3\nat 1s write x=1\nat 2s transfer to S2\nat 4s transfer to S3\nat 5s write x=2\n",
    ),
    (
        "One server is down, and one of the others has an entry more",
        "servers 3\nstart S1 log 1 1:x=1\nstart S2 log 1\nat 0ms crash S3\nat 1s write x=2\n",
    ),
    (
        "One server is down, and one of the others has an entry of a later term",
        "servers 3\nstart S1 log 1 2:x=1\nstart S2 log 1\nat 0ms crash S3\nat 1s write x=2\n",
    ),
    (
        "One server is down, one has the longer log, and one has an entry of a later term",
        "servers 3\nstart S1 log 1 1:x=1 1:x=2\nstart S2 log 1 2:x=3\nat 0ms crash S3\nat 1s write x=4\n",
    ),
    (
        "The server that times out first lacks an entry",
        "servers 3\nset election-timeout 300ms..400ms\nset election-timeout 100ms..110ms on S3\nstart S1 log 1 1:x=1\nstart S2 log 1 1:x=1\nstart S3 log 1\nat 0ms crash S1\nat 1s write x=2\n",
    ),
    (
        "A follower lacks one entry, which is in the snapshot",
        "servers 3\nset snapshot-every 1\nat 0ms timeout S1\nat 1s write x=1\nat 2s crash S3\nat 3s write x=2\nat 4s restart S3\nat 5s crash S2\nat 6s write x=3\n",
    ),
    (
        "A server with a later term returns, and another one crashes",
        "servers 3\nset pre-vote on\nstart S3 term 5\nat 0ms crash S3\nat 0ms timeout S1\nat 1s write x=1\nat 2s restart S3\nat 2s crash S2\nat 3s write x=2\n",
    ),
    (
        "A server with a later term returns that never starts an election, and another one crashes",
        "servers 3\nset never-leads on on S3\nstart S3 term 2\nat 0ms crash S3\nat 0ms timeout S1\nat 1s write x=1\nat 2s restart S3\nat 2s crash S2\nat 3s write x=2\n",
    ),
    (
        "A disconnected server returns, and the leader stays",
        "servers 3\nset pre-vote on\nat 0ms timeout S1\nat 1s partition S1 S2 | S3\nat 3s heal\nat 4s expect S1 term = 1\nat 5s write x=1\n",
    ),
    (
        "The leader transfers its leadership to each follower",
        "servers 3\nset check-quorum on\nat 0ms timeout S1\nat 1s write x=1\nat 2s transfer to S2\nat 3s expect leader is S2\nat 3s transfer to S3\nat 4s expect leader is S3\nat 5s write x=2\n",
    ),
    (
        "The leader transfers its leadership to a server that lacks entries",
        "servers 3\nset pre-vote on\nat 0ms timeout S1\nat 1s partition S1 S2 | S3\nat 2s write x=1\nat 2100ms write x=2\nat 3s heal\nat 3s transfer to S3\nat 4s expect leader is S3\nat 5s write x=3\n",
    ),
    (
        "The leader adds a server, and removes itself",
        "servers 3\nspares S4\nat 0ms timeout S1\nat 1s add S4\nat 2s expect S1 config = S1 S2 S3 S4\nat 3s remove S1\nat 4s expect S2 config = S2 S3 S4\nat 4s expect not S1 is leader\nat 5s write x=1\n",
    ),
    (
        "Two servers replace two others",
        "servers 3\nspares S4 S5\nat 0ms timeout S1\nat 1s reconfigure S1 S4 S5\nat 3s expect S1 config = S1 S4 S5\nat 5s write x=1\n",
    ),
    (
        "A client reads",
        "servers 3\nset reads index\nat 1s write x=1\nat 2s read x\nat 3s expect C1 got 1\nat 5s write x=2\n",
    ),
];
