//! The bugs, limits and errors of Nomad alone.

use super::{BACKGROUND, GRAVER};
use crate::problems::LineContext::{Near, NotInLine};
use crate::problems::clues::clue;
use crate::problems::{OUTSIDE, Problem, TROUBLE};

pub(super) const ROWS: super::SystemRows = super::SystemRows { causes: CAUSES, symptoms: SYMPTOMS, clues: CLUES };

const CAUSES: &[Problem] = &[
    Problem {
        name: "server-denied",
        means: "the leader of Nomad does not accept another server as a server",
        advice: "Its certificate probably lacks the name server.REGION.nomad. Nomad 1.7.0 and 1.7.1 demand this name \
            even with verify_server_hostname = false, a bug that 1.7.2 repairs.",
        phrases: "failed to dequeue evaluation*permission denied",
        ..OUTSIDE
    },
    Problem {
        name: "other-region",
        means: "autopilot of Nomad asks a server whose certificate is for another region",
        advice: "If that server is in another region, the certificates are right: this is probably a bug of Nomad \
            1.4.0 to 1.4.2, so upgrade. Otherwise its certificate needs the name server.REGION.nomad.",
        phrases: "stats_fetcher*valid for server.*not server.*.nomad",
        ..TROUBLE
    },
    Problem {
        name: "crash-in-keyring",
        means: "Nomad crashes while it decrypts its keyring",
        advice: "Probably a key from an older version has an empty RSA part, a bug of Nomad 1.9.0 to 1.9.3 and of 1.8 \
            before 1.8.7. Keep the keystore, and use 1.9.4 or later.",
        anchor: "in-keyring",
        context: &[Near("crashed|scheduler-recovers")],
        ..OUTSIDE
    },
    Problem {
        name: "crash-in-heartbeat",
        means: "Nomad crashes while it handles the heartbeat of a client",
        advice: "Probably the node was removed at that moment, by garbage collection or a purge. Nomad 1.6.0 and \
            1.8.2 each repair such a bug: upgrade.",
        anchor: "in-node-heartbeat",
        context: &[Near("crashed|scheduler-recovers")],
        ..OUTSIDE
    },
    Problem {
        name: "crash-in-identity",
        means: "Nomad crashes while it signs the identity of a task",
        advice: "Probably a stored job has a task without a default identity, and each new leader meets it. Nomad \
            1.8.3 repairs this bug: upgrade.",
        anchor: "in-identity",
        context: &[Near("crashed|scheduler-recovers")],
        ..OUTSIDE
    },
    Problem {
        name: "crash-in-deployment",
        means: "Nomad crashes while it copies the state of a deployment",
        advice: "Probably a system job has a task group for which no node fits, a bug of the first releases of Nomad \
            1.11. Use 1.11.3 or later.",
        anchor: "in-deployment",
        context: &[Near("crashed|scheduler-recovers")],
        ..OUTSIDE
    },
    Problem {
        name: "crash-in-core-choice",
        means: "the scheduler of Nomad fails while it chooses processor cores",
        advice: "Probably a job asks for cores, and the usable cores of a client have gaps in their numbers. Nomad \
            1.10.1 repairs this bug. Until then, let the job ask for cpu.",
        anchor: "in-core-choice",
        context: &[Near("crashed|scheduler-recovers")],
        ..OUTSIDE
    },
    Problem {
        name: "crash-in-node-filter",
        means: "the scheduler of Nomad crashes on a system job",
        advice: "Probably its constraints exclude some classes of nodes, a bug that Nomad 1.2.2 repairs. Keep the \
            data, and upgrade.",
        anchor: "in-node-filter",
        context: &[Near("crashed|scheduler-recovers")],
        ..OUTSIDE
    },
    Problem {
        name: "scheduler-recovers",
        means: "the scheduler of Nomad fails on one evaluation, and the server goes on",
        advice: "A certain job triggers a bug of this version. nomad eval status with the id in the line names the \
            job: change or stop it, and upgrade.",
        phrases: "processing eval panicked scheduler",
        minor_if: BACKGROUND,
        ..OUTSIDE
    },
    Problem {
        name: "drain-token-gone",
        means: "Nomad cannot apply a drain, because it does not find its token",
        advice: "The token has expired or is a workload identity, and old versions look it up whenever they apply the \
            entry, also at a restart. Nomad 1.5.17, 1.6.10 and 1.7.7 repair this.",
        phrases: "token did not exist during node drain update",
        ..TROUBLE
    },
    Problem {
        name: "keyring-not-decrypted",
        means: "a server of Nomad cannot load a key of its keyring",
        advice: "Usually the key service cannot be used, or the keyring block that encrypted this key was changed or \
            removed: keep old blocks with active = false. Otherwise its file in the keystore is damaged. Nomad 1.10.1 \
            also repairs a race here.",
        anchor: "keyring-fails",
        context: &[NotInLine("permissions|certificate")],
        minor_if: &[GRAVER],
        ..OUTSIDE
    },
    Problem {
        name: "log-store-not-migrated",
        means: "Nomad should use the WAL log store, and finds a log in BoltDB",
        advice: "Run nomad operator raft migrate-backend while this server is stopped, or set its backend back to \
            boltdb.",
        phrases: "existing boltdb raft store found",
        ..OUTSIDE
    },
    Problem {
        name: "nomad-license",
        means: "Nomad Enterprise has no valid license",
        advice: "Since Nomad 1.1, each server needs it in license_path or NOMAD_LICENSE. Renew it, or check whether \
            the Enterprise build was installed by mistake.",
        anchor: "nomad-license-fails",
        context: &[NotInLine("permissions|certificate")],
        minor_if: &[GRAVER],
        ..OUTSIDE
    },
    Problem {
        name: "client-interface",
        means: "a client of Nomad does not find its network interface",
        advice: "It takes the interface of the default route, which is missing or not up yet. Set network_interface \
            in the block client to one that exists, and start Nomad after the network.",
        phrases: "error while detecting network interface",
        ..OUTSIDE
    },
    Problem {
        name: "empty-cluster-id",
        means: "Nomad has stored an empty cluster id, and refuses a new one",
        advice: "A snapshot was taken before the cluster had an id, usually during a slow upgrade. Nomad 0.11.3 \
            repairs this bug.",
        phrases: "refusing to set new cluster id, previous: ,",
        ..TROUBLE
    },
];

const SYMPTOMS: &[Problem] = &[
    Problem {
        name: "periodic-job-blocks",
        means: "a new leader of Nomad cannot finish its setup, because a periodic job fails to start",
        advice: "This is probably a bug that the job in the line triggers on each new leader. Nomad 0.7.1 repairs \
            one: upgrade, or stop this job.",
        phrases: "establish leadership*run non-tracked job",
        ..TROUBLE
    },
    Problem {
        name: "brief-leadership",
        means: "a server of Nomad gains and loses its leadership in quick succession",
        advice: "Usually it swaps or lacks processor time, or the network stalls. Give the servers more resources, or \
            raise raft_multiplier.",
        phrases: "lost and gained leadership immediately|gained and lost leadership immediately",
        ..TROUBLE
    },
    Problem {
        name: "not-in-consul",
        means: "an agent of Nomad finds no server in Consul",
        advice: "No server of its region has registered there yet, or its token for Consul may not read them, or \
            server_service_name differs. Check the block consul on the servers, or name them in retry_join.",
        phrases: "no nomad servers advertising|error discovering nomad servers*no nomad",
        minor_if: &[Near("has-leader|no-winner|no-majority")],
        ..OUTSIDE
    },
    Problem {
        name: "waits-for-upgrade",
        means: "a feature waits until all servers have a newer version",
        advice: "This is normal during an upgrade. If it stays so, the list of the gossip still has an old server, \
            perhaps a failed one or one of another region: upgrade it, or let it leave.",
        phrases: "until all servers are above minimum version|all servers should be running version",
        minor_if: BACKGROUND,
        ..TROUBLE
    },
    Problem {
        name: "unknown-rpc-method",
        means: "a server does not know a request of another agent",
        advice: "Usually the caller has a newer version or another edition: upgrade the servers before the clients. \
            Otherwise Nomad calls a port of Consul, or the reverse.",
        phrases: "rpc: can't find method|rpc: can't find service|unknown rpc method|nomad enterprise only endpoint",
        minor_if: BACKGROUND,
        ..OUTSIDE
    },
    Problem {
        name: "node-secret",
        means: "the servers of Nomad know the id of a client with another secret",
        advice: "Usually the client lost its data directory and derives the same id from its host, or two clients \
            share an id. Set no_host_uuid, and give each client its own client-id, or purge the old node.",
        phrases: "node secret id does not match",
        minor_if: BACKGROUND,
        ..OUTSIDE
    },
    Problem {
        name: "plan-rejected",
        means: "the leader of Nomad rejects a placement on a node",
        advice: "Now and then this is normal, because schedulers work in parallel. If it repeats for one node, it is \
            probably a bug, often with colliding ports. Drain that node, and upgrade: since 1.3.2, \
            plan_rejection_tracker can exclude such nodes.",
        phrases: "plan for node rejected|unexpected node port collision",
        minor_if: BACKGROUND,
        ..OUTSIDE
    },
    Problem {
        name: "client-state",
        means: "a client of Nomad cannot restore its local state",
        advice: "Usually a hard stop has left client/state.db incomplete, or this version cannot read a record of \
            another one. The data of the servers is separate from this file.",
        phrases: "client: failed to restore state|client setup failed: failed to restore state",
        minor_if: BACKGROUND,
        ..OUTSIDE
    },
    Problem {
        name: "no-path-to-client",
        means: "no server of Nomad has a connection to a client",
        advice: "Usually that client is down, or does not reach port 4647. If it is ready, the servers have probably \
            lost track of its connection through a bug: restart the client, and upgrade.",
        phrases: "error*no path to node|exists in node connection map without",
        minor_if: BACKGROUND,
        ..OUTSIDE
    },
    Problem {
        name: "client-silent",
        means: "the leader of Nomad misses the heartbeats of a client",
        advice: "Usually that client is down, overloaded or cut off from port 4647. If many expire at once, the \
            leader or its network was probably too slow: look at its load, or raise heartbeat_grace.",
        phrases: "node ttl expired|node '*' ttl expired",
        minor_if: BACKGROUND,
        ..TROUBLE
    },
];

const CLUES: &[Problem] = &[
    clue("in-keyring", "encrypter).decryptwrappedkeytask|encrypter).loadkeyfromstore"),
    clue("in-node-heartbeat", "nodeheartbeater).disconnectstate|node).constructnodeserverinforesponse"),
    clue("in-identity", "signallocidentities|encrypter).signclaims"),
    clue("in-deployment", "deploymentstate).copy"),
    clue("in-core-choice", "coreselector).select"),
    clue("in-node-filter", "scheduler.mergenodefiltered"),
    clue(
        "keyring-fails",
        "failed to wait for keyring decryption|keyring is not ready - waiting for keys|no such kms provider|\
        root key cannot be decrypted|could not load key file*from keystore",
    ),
    clue("nomad-license-fails", "failed to initialize enterprise licensing|nomad.licensing: license expired"),
];
