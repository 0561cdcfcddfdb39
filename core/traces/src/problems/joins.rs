//! Servers that do not finish their join.

use super::LineContext::{SameLine, Then};
use super::{Problem, Sign, TROUBLE};

pub(super) const ROWS: &[Problem] = &[
    Problem {
        name: "two-servers",
        means: "a cluster expects two servers, and needs both of them",
        answer: Some("two-servers"),
        phrases: "a cluster with 2 servers will provide no",
        minor_if: &[Then("has-leader")],
        ..TROUBLE
    },
    Problem {
        name: "second-learner",
        means: "a server cannot join, because etcd allows only one learner at a time",
        advice: "Several servers join at once, or an earlier join has failed and left its learner in the list. Join \
            one server at a time, and remove a learner that never starts.",
        phrases: "too many learner members|waiting for other members to finish joining",
        ..TROUBLE
    },
    Problem {
        name: "learner-behind",
        means: "a new member is still a learner",
        answer: Some("new-member"),
        advice: "A learner serves almost no requests, and cannot be promoted until it has caught up. If it stays so, \
            the learner does not run, or the leader cannot reach its peer address, or its disk or network is too slow \
            for the snapshot.",
        phrases: "can only promote a learner member|rpc not supported for learner|learner is not ready|\
            not yet been promoted from learner|learner * stalled at|removed learner * from etcd cluster|\
            snapshot: not supported for learner",
        ..TROUBLE
    },
    Problem {
        name: "join-rejected",
        means: "a member of etcd closes the connection of a server that wants to join",
        advice: "Usually it rejects the peer certificate, because the source address is not in it or has no reverse \
            lookup, often behind NAT. Otherwise only one end uses TLS. Its log says why, in a line with \"rejected \
            connection\".",
        sign: Sign::Unreachable,
        phrases: "get cluster response*eof|get cluster response*reset by peer",
        ..TROUBLE
    },
    Problem {
        name: "vault-join-timeout",
        means: "the request of a server of Vault to join times out",
        advice: "Run vault status against its leader_api_addr, from this machine. If that hangs, a firewall or a \
            proxy is in between. If it answers, the leader is too slow, often because its store has gigabytes: raise \
            VAULT_CLIENT_TIMEOUT.",
        anchor: "vault-join-fails",
        context: &[SameLine("waits-in-vain")],
        ..TROUBLE
    },
    Problem {
        name: "vault-join-fails",
        means: "a server of Vault cannot join its cluster",
        advice: "Run vault status against its leader_api_addr, from this machine. Usually the server there is not yet \
            initialised and unsealed, or the scheme, the port or the CA in retry_join is wrong. If it answers as \
            active, check that it reaches port 8201 of this server.",
        phrases: "failed to get raft challenge|failed to retry join|failed to join raft cluster|\
            error during raft bootstrap init call|failed to send answer to raft leader|failed to join any raft leader|\
            join attempt failed",
        ..TROUBLE
    },
    Problem {
        name: "no-seed",
        means: "a server of NATS Streaming finds no leader that it can join",
        advice: "It has no state of Raft, and no leader answers over NATS. Check that the routes connect it to the \
            others, that they have the same cluster id and a leader, and that one began with -cluster_bootstrap or \
            all with -cluster_peers.",
        phrases: "failed to join raft group",
        ..TROUBLE
    },
    Problem {
        name: "join-fails",
        means: "a server cannot join its cluster",
        advice: "Connect from this machine to the address to join. Usually a port is closed in one direction (2379, \
            2380 and 6443 in k3s), or a server advertises the wrong network interface, or NAT or a proxy is in \
            between. If it answers, check that its cluster has a leader.",
        phrases: "etcd cluster join failed|etcd join failed|failed to get ca certs|\
            failed to get member list from etcd|cannot fetch cluster info from peer urls|\
            could not retrieve cluster information|join cluster failed|retry join failed|join failed*retrying|\
            failed to get bootstrap data|failed to bootstrap cluster data|failed to get memberlist|\
            waiting to retrieve etcd cluster member list|failed to get raft cluster member|max join retry exhausted|\
            joiner: join failed|cannot join the cluster via given peers|fail on join request|\
            cannot connect to existing peers|cannot connect to previous cluster",
        ..TROUBLE
    },
    Problem {
        name: "unseal-hangs",
        means: "a server of Vault does not finish its unsealing",
        advice: "Usually the leader cannot connect back to it: port 8201 is closed, or cluster_addr is wrong or \
            127.0.0.1. After a join or a migration, a large store can also need longer than this timeout.",
        phrases: "error unsealing: context deadline exceeded|failed to create cipher*invalid key size",
        ..TROUBLE
    },
    Problem {
        name: "not-initialised",
        means: "a server of Vault is not initialised, and has not joined a cluster",
        advice: "In a new cluster, initialise and unseal exactly one server, and let the others join it. If this one \
            should have joined, check retry_join, and that the leader reaches its port 8201. If it had data before, do \
            not initialise it: check its storage path and its volume.",
        phrases: "security barrier not initialized|stored unseal keys are supported, but none were found|\
            seal configuration missing|vault is not initialized",
        ..TROUBLE
    },
    Problem {
        name: "old-cluster",
        means: "a new server begins no cluster, because another one already has a list of members",
        advice: "This is normal until a leader adds it. If there is no leader, that list probably has too many servers \
            that are gone or have other addresses.",
        phrases: "existing raft peers reported by|disabling bootstrap mode because existing raft peers",
        ..TROUBLE
    },
];
