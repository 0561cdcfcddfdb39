//! Lists of members that do not fit the servers that run.

use super::LineContext::{Leaderless, Near, Then, Without};
use super::{OUTSIDE, Problem, TROUBLE};

pub(super) const ROWS: &[Problem] = &[
    Problem {
        name: "stored-port",
        means: "the list of members has a port that usually belongs to the API or the gossip",
        advice: "Raft uses 8300 in Consul, 4647 in Nomad and 8201 in Vault. Unless you have changed these, the file \
            of a recovery or an advertised address has the wrong port.",
        anchor: "member-at-other-port",
        context: &[Near("recovers-peers|vote-request-fails|not-in-own-list"), Leaderless],
        ..TROUBLE
    },
    Problem {
        name: "moved",
        means: "the address of a server is not in its stored list of members",
        advice: "Usually it came back with a new IP address, as a container does, or its data directory is from \
            another machine. Raft then still uses the old addresses: give the servers their old addresses, and \
            advertise addresses that stay.",
        anchor: "unlisted-address",
        context: &[
            Near("no-leader|no-winner|vote-request-fails|no-majority|not-started|not-in-own-list"),
            Leaderless,
            Without("leaves"),
        ],
        ..TROUBLE
    },
    Problem {
        name: "new-node-id",
        means: "the node id of a server is not in its stored list of members",
        advice: "Usually its file node-id was lost or its setting has changed, while the data of Raft stayed: give it \
            the id that the list has for its address. Otherwise it has left the cluster, or was removed.",
        anchor: "unlisted-id",
        context: &[Then("no-leader|no-winner|steps-down|not-in-own-list"), Without("leaves|recovers-peers")],
        ..TROUBLE
    },
    Problem {
        name: "other-sole-voter",
        means: "a candidate needs one vote, and asks another address for it",
        advice: "Its stored list of members has one voter, and it does not recognise itself there. Usually its data \
            directory is from a start with another address or id: give it that address and id again.",
        anchor: "needs-one",
        context: &[Then("vote-request-fails"), Without("has-leader")],
        ..TROUBLE
    },
    Problem {
        name: "same-address",
        means: "two servers with different names advertise the same address",
        advice: "Usually each one advertises an address that is local to its host, such as that of a container. \
            Advertise the address in the shared network. Otherwise one server has come back with a new name.",
        anchor: "shared-address",
        ..OUTSIDE
    },
    Problem {
        name: "nat-address",
        means: "a server advertises an address that usually belongs to a local NAT interface",
        advice: "Each machine of VirtualBox has 10.0.2.15, and each host of Docker has 172.17.0.1, so other machines \
            usually cannot reach it there. If so, set the address of the shared network: advertise, bind_addr or \
            --node-ip.",
        anchor: "known-by-nat",
        context: &[
            Near("no-leader|no-winner|vote-request-fails|no-majority|not-started|no-peers|join-fails|store-not-ready"),
            Without("has-leader"),
        ],
        ..OUTSIDE
    },
    Problem {
        name: "stored-loopback",
        means: "the list of members has one server as 127.0.0.1, and another one with its address in the network",
        advice: "Other machines cannot reach the first one. Raft keeps the address of the first start, or in Vault \
            the cluster_addr of a migration, also after you change the setting.",
        anchor: "one-local-member",
        ..TROUBLE
    },
    Problem {
        name: "loopback-member",
        means: "Raft knows a server as 127.0.0.1, and a vote fails or repeats",
        advice: "Unless all servers run on one machine, each one must advertise its address in the network, in Vault \
            with cluster_addr. The data directory keeps the address of the first start, also after you change the \
            setting.",
        anchor: "known-locally",
        context: &[Near("no-winner|votes-for-itself|vote-denied"), Without("has-leader")],
        ..TROUBLE
    },
    Problem {
        name: "loopback-listener",
        means: "a server listens for its peers at 127.0.0.1, and is not ready",
        advice: "If it has peers on other machines and no second listener, set --listen-peer-urls in etcd, \
            cluster_address in Vault, or listen in the block cluster of NATS to its address in the network, and open \
            this port in the firewall.",
        anchor: "listens-locally",
        context: &[Then("not-started|not-initialised|unseal-hangs|no-routes"), Without("has-leader|has-route")],
        ..OUTSIDE
    },
    Problem {
        name: "votes-for-itself",
        means: "a server gets a vote request from a candidate that already has its vote",
        advice: "Once, this does no harm. If it repeats, the request is usually its own: its address or id has \
            changed, and the stored list of members has an old entry that leads to the same server, such as 127.0.0.1. \
            It then unseats itself again and again. Compare that list with the addresses that the servers advertise.",
        phrases: "duplicate requestvote from",
        ..TROUBLE
    },
    Problem {
        name: "forwards-in-circle",
        means: "a request is forwarded to the leader again and again",
        advice: "Probably a server takes itself for another member, because its stored list of members also has it \
            under an old address or id. Bind and advertise one fixed address, and compare the list with it.",
        phrases: "rpc error: rpc error: rpc error: rpc error|\
            rpc error making call: rpc error making call: rpc error making call: rpc error making call",
        ..TROUBLE
    },
    Problem {
        name: "wrong-recovery",
        means: "a server is no voter in its own list of members after a recovery with peers.json",
        advice: "With Raft protocol 3, each id in this file must be the node id of a server, and not its name or \
            address. All servers need the same file.",
        anchor: "recovers-peers",
        context: &[Then("not-in-own-list")],
        ..TROUBLE
    },
    Problem {
        name: "left-for-good",
        means: "a server has removed itself from the list of members",
        advice: "A graceful leave does this: the leave command, leave_on_terminate, or Ctrl-C in old versions. If all \
            servers stop like this, no majority is left after their restart, and they do not bootstrap again. Unless \
            it should leave for good, set leave_on_terminate to false, and restart one server at a time.",
        anchor: "removes-self",
        context: &[Near("leaves|told-to-stop|no-peers")],
        ..TROUBLE
    },
    Problem {
        name: "old-id",
        means: "the only voter is stored with its address as its id, and no line shows a leader",
        advice: "Such ids are from Raft protocol 2. After an upgrade to protocol 3, the default since Consul 1.0 and \
            Nomad 1.3, a single server does not find its node id there, and cannot elect itself. If so, follow the \
            upgrade guide for a single server.",
        anchor: "sole-address-as-id",
        context: &[Then("not-in-own-list|no-leader|no-rejoin"), Without("has-leader|campaigns")],
        ..TROUBLE
    },
    Problem {
        name: "regions-differ",
        means: "the servers of Nomad are in different regions, and one knows no leader",
        advice: "Each region is a cluster of its own, and bootstrap_expect counts only its servers. Servers of one \
            cluster need the same region.",
        anchor: "several-regions",
        context: &[Near("no-peers|no-leader"), Without("has-leader|campaigns")],
        ..TROUBLE
    },
];
