//! The bugs, limits and errors of Consul alone.

use crate::problems::{OUTSIDE, Problem, TROUBLE};

pub(super) const ROWS: super::SystemRows = super::SystemRows { causes: CAUSES, symptoms: SYMPTOMS, clues: CLUES };

const CAUSES: &[Problem] = &[
    Problem {
        name: "windows-sync",
        means: "a server tries to sync a directory, which Windows does not allow",
        advice: "This is probably a bug on Windows, in the snapshots of Consul 0.9.2 and in the WAL log store. \
            Upgrade, or use BoltDB as the log store. Failed snapshots can fill the disk.",
        phrases: "sync *: the handle is invalid|sync *: access is denied",
        ..OUTSIDE
    },
    Problem {
        name: "no-pre-vote",
        means: "a server receives a request of Raft that its version does not know",
        advice: "During an upgrade, newer servers send PreVote requests, which older ones reject. This ends when all \
            servers have the new version.",
        phrases: "unknown rpc type 4|does not support pre-vote",
        ..TROUBLE
    },
];

const SYMPTOMS: &[Problem] = &[];

const CLUES: &[Problem] = &[];
