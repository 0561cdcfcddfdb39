//! Bugs and limits of certain versions, whose lines look like another problem.

use super::LineContext::After;
use super::{LastResort, OUTSIDE, Problem, TROUBLE};

pub(super) const ROWS: &[Problem] = &[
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
    Problem {
        name: "key-too-long",
        means: "Vault cannot store a key, because its path is too long",
        advice: "Versions up to 1.9.0 commit such a write, and then all servers crash while they apply it. Upgrade, \
            and use shorter paths.",
        phrases: "error=\"key too large|put failed due to key being too large",
        ..TROUBLE
    },
    Problem {
        name: "keyring-race",
        means: "a server of Vault that joins tries to write a TLS keyring of its own",
        advice: "It has not yet received the data of its leader. This is probably a bug of versions before 1.12, \
            which shows with a large or migrated store: upgrade.",
        phrases: "error writing raft tls keyring",
        ..TROUBLE
    },
    Problem {
        name: "windows-sync",
        means: "a server tries to sync a directory, which Windows does not allow",
        advice: "This is probably a bug on Windows, in the snapshots of Consul 0.9.2 and in the WAL log store. \
            Upgrade, or use BoltDB as the log store. Failed snapshots can fill the disk.",
        phrases: "sync *: the handle is invalid|sync *: access is denied",
        ..OUTSIDE
    },
    Problem {
        name: "32-bits",
        means: "a server meets a limit of its processor architecture",
        advice: "On 32 bits, as on older ARM systems, the store cannot grow beyond 2 GB, and some versions crash in \
            an unaligned atomic operation. Use a supported 64-bit system and build.",
        phrases: "panic: unaligned|etcd on unsupported platform|etcd on unsupported architecture|atomic/asm_386.s|\
            atomic/asm_arm.s|atomic.goload64|atomic.gostore64|atomic.goxadd64",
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
    Problem {
        name: "server-denied",
        means: "the leader of Nomad does not accept another server as a server",
        advice: "Check that its certificate has the name server.REGION.nomad. If this began with an upgrade to 1.7, \
            use the newest patch release.",
        phrases: "failed to dequeue evaluation*permission denied",
        ..OUTSIDE
    },
    Problem {
        name: "other-region",
        means: "autopilot of Nomad asks a server whose certificate is for another region",
        advice: "If that server is in another region, the certificates are right: this is probably a bug of the first \
            releases of Nomad 1.4, so upgrade. Otherwise its certificate needs the name server.REGION.nomad.",
        phrases: "stats_fetcher*valid for server.*not server.*.nomad",
        ..TROUBLE
    },
];
