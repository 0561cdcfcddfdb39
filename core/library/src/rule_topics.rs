//! The topics of the rules that a scenario can switch off.

/// A topic, spelled as in [`ABOUT`](crate::catalogue::ABOUT), and the names of the bugs that switch its rules off.
pub type Topic = (&'static str, &'static [&'static str]);

/// All rules by topic. The rules of a topic are in the order of the paper.
pub const TOPICS: &[Topic] = &[
    (
        "Elections",
        &[
            "double-vote",
            "vote-reset-same-term",
            "votes-counted-by-message",
            "no-uptodate-check",
            "last-term-is-current-on-restart",
            "uptodate-by-length",
            "timer-reset-without-vote",
            "stale-leader-ignored",
            "no-check-quorum",
            "prevote-bumps-term",
            "prevote-ignores-lease",
            "prevote-reject-term-ignored",
            "transfer-to-lagging",
        ],
    ),
    (
        "Persistence",
        &[
            "vote-not-persisted",
            "term-not-persisted",
            "send-before-fsync",
            "ack-before-fsync",
            "self-ack-before-fsync",
            "crash-truncates-to-commit",
        ],
    ),
    (
        "Log consistency",
        &[
            "no-prev-check",
            "truncate-always",
            "nack-sets-match",
            "match-kept-across-terms",
            "stream-ack-unverified",
            "stream-no-handshake-check",
        ],
    ),
    ("Commitment", &["commit-clamped-to-own-last", "commit-old-term", "heartbeat-commit-unclamped", "no-noop"]),
    (
        "Membership changes",
        &[
            "direct-config-jump",
            "joint-new-majority-only",
            "conf-before-current-term-commit",
            "concurrent-conf-changes",
            "campaign-with-unapplied-conf",
            "set-peers-everywhere",
            "removed-leader-stays",
            "learner-never-votes",
            "auto-leave-by-proposer-only",
        ],
    ),
    ("Snapshots", &["old-snapshot-installed", "snapshot-without-sessions", "snapshot-keeps-conflict"]),
    (
        "Clients and reads",
        &[
            "no-dedup",
            "read-before-current-term-commit",
            "read-without-quorum",
            "lease-not-checked",
            "vote-ignores-lease",
        ],
    ),
];
