//! The bugs, limits and errors of etcd alone.

use crate::problems::LineContext::After;
use crate::problems::{LastResort, Problem, TROUBLE};

pub(super) const ROWS: super::SystemRows = super::SystemRows { causes: CAUSES, symptoms: SYMPTOMS, clues: CLUES };

const CAUSES: &[Problem] = &[
    Problem {
        name: "learners-after-upgrade",
        means: "etcd finds too many learners in its list of members",
        advice: "If this stops an upgrade to 3.6, it is probably a bug of 3.5.1 to 3.5.19, which did not store the \
            promotion of a learner. Upgrade all members to 3.5.26 or later first.",
        phrases: "membership: too many learner member",
        ..TROUBLE
    },
    Problem {
        name: "v2-data",
        means: "etcd 3.6 finds data or entries of the v2 API",
        advice: "Return to the newest 3.5, switch --enable-v2 off, and move the v2 keys. Its WAL keeps old v2 \
            requests until the next snapshot, so wait for one before you upgrade.",
        phrases: "illegal v2store content|disallowed custom content in v2store|disallowed v2 wal",
        ..TROUBLE
    },
    Problem {
        name: "member-stores-differ",
        means: "the stored list of members of etcd contradicts itself",
        advice: "etcd keeps its members in a v2 store and a v3 store, and bugs let these differ: after an upgrade to \
            3.5.0 or 3.6, a restore, or a reset to one member. Use the newest patch release.",
        last_resort: Some(LastResort::Replace),
        phrases: "nodetomember should never fail|failed to nodetomember|unexpected removal of unknown remote peer|\
            failed to update; member unknown",
        ..TROUBLE
    },
    Problem {
        name: "crc-bug",
        means: "etcd 3.3.21 or 3.4.8 reports a wrong checksum in its WAL",
        advice: "These two versions also reject intact files. Keep the data, and upgrade to a later patch release.",
        anchor: "bad-crc",
        context: &[After("checks-crc-wrongly")],
        ..TROUBLE
    },
];

const SYMPTOMS: &[Problem] = &[];

const CLUES: &[Problem] = &[];
