//! Servers that cannot be reached, and why.

use super::LineContext::{After, Leaderless, Near, NotInLine, SameLine, Then, Without};
use super::{OUTSIDE, Problem, Sign, TROUBLE};

pub(super) const ROWS: &[Problem] = &[
    Problem {
        name: "long-join",
        means: "a server of Vault is not initialised, and receives a snapshot",
        advice: "It calls itself not initialised until the transfer ends, so do not initialise it. A large snapshot \
            can take longer than autopilot waits: raise server_stabilization_time and \
            dead_server_last_contact_threshold.",
        anchor: "receives-snapshot",
        context: &[Near("not-initialised"), Without("unsealed")],
        ..TROUBLE
    },
    Problem {
        name: "no-way-back",
        means: "a server of Vault has joined, and has no data from its leader yet",
        advice: "This is normal until it is unsealed and has copied the store. If it lasts, the leader probably cannot \
            connect back to it: a firewall closes port 8201, or cluster_addr is wrong.",
        anchor: "joined-vault",
        context: &[Then("not-initialised|unseal-hangs|not-in-own-list"), Without("unsealed")],
        ..TROUBLE
    },
    Problem {
        name: "etcd-join-hangs",
        means: "a server of k3s begins to join etcd, and is not ready yet",
        advice: "The servers must reach each other directly at the addresses in this line, at ports 2379 and 2380. If \
            the join hangs, a firewall probably closes these, or etcd has chosen the wrong interface, or a private \
            address behind NAT: set --node-ip.",
        anchor: "joins-etcd",
        context: &[
            Then("store-not-ready|etcd-not-listening|join-fails"),
            Without("learner-behind|second-learner|has-leader|etcd-ready"),
        ],
        ..TROUBLE
    },
    Problem {
        name: "snapshot-timeout",
        means: "the transfer of a snapshot runs into a timeout",
        advice: "If the receiver is up and this repeats, the snapshot is probably too large for the network or its \
            disk: make the store smaller, or the link faster. If a small one hangs too, check the MTU.",
        anchor: "snapshot-fails",
        context: &[SameLine("no-reply"), Without("no-connection")],
        ..TROUBLE
    },
    Problem {
        name: "killed",
        means: "a process was killed, or failed the check that keeps it running",
        advice: "Usually it reached its memory limit, or a liveness probe or a timeout of systemd gave it too little \
            time. The events of Kubernetes or the log of the kernel say which.",
        phrases: "status=9/kill|exit code 137|failed liveness probe",
        ..OUTSIDE
    },
    Problem {
        name: "leaves",
        means: "a server leaves the list of members",
        answer: Some("restart-order"),
        advice: "With leave_on_terminate, a leave command, or Ctrl-C in old versions, a server that stops also \
            leaves. If several or all do so, no majority is left after their restart, and they do not bootstrap \
            again. Restart one at a time, without leaving.",
        phrases: "server starting leave|failed to remove ourself as raft peer|failed to leave raft configuration|\
            ignoring previous leave in snapshot",
        minor_if: &[After("no-winner|no-peers")],
        ..TROUBLE
    },
    Problem {
        name: "told-to-stop",
        means: "a server was told to stop",
        answer: Some("restart-order"),
        advice: "If you did not stop it, look at the log of the system that did, such as systemd or Kubernetes: a \
            failed health check is a frequent reason.",
        sign: Sign::Stops,
        phrases: "received signal; shutting down|signal, shutting down|stepping down as leader before shutdown|\
            graceful shutdown completed|gracefully shutting down|initiating shutdown|entering lame duck mode|\
            vault shutdown triggered|caught signal: terminated|caught: signal=terminated",
        minor_if: &[
            Then("trouble-after-start"),
            After("no-winner|no-peers|no-route|not-started|join-fails|vault-join-fails|no-meta-leader|not-initialised"),
        ],
        ..TROUBLE
    },
    Problem {
        name: "other-server",
        means: "another server answers at the address of a member",
        advice: "Usually servers came back with other addresses, names or ids, and the list of members still has the \
            old ones. Remove the old members, and use addresses and data directories that stay.",
        phrases: "got ping for unexpected node|streaming request; id mismatch|message to mismatch member|\
            streaming request ignored (id mismatch",
        ..OUTSIDE
    },
    Problem {
        name: "member-without-name",
        means: "the name of a member does not resolve",
        advice: "In Kubernetes, this usually means that its pod is down, restarts or is not ready: look at that pod \
            first, and set publishNotReadyAddresses in the headless service. If the name has never worked, compare it \
            with the real service, namespace and domain.",
        anchor: "unknown-name",
        context: &[SameLine("replication-fails|vote-request-fails")],
        ..TROUBLE
    },
    Problem {
        name: "unknown-name",
        means: "the name of a server cannot be resolved",
        advice: "Compare the name in the settings with the real one, with its service, namespace and domain, and \
            check the DNS. In Kubernetes, a pod that restarts or is not ready has no name, unless its headless \
            service has publishNotReadyAddresses. The server may also no longer exist.",
        sign: Sign::Unreachable,
        phrases: "no such host|server misbehaving|temporary failure in name resolution|dial tcp: lookup|\
            lookup * on *:53|name does not resolve|failed to resolve*to match --initial|failed to resolve url host|\
            failed resolving host|could not resolve host",
        minor_if: &[SameLine("side-traffic"), Then("has-meta-leader")],
        ..OUTSIDE
    },
    Problem {
        name: "sealed",
        means: "a server of Vault is sealed",
        advice: "It does not vote, and no server can join it, until you unseal it. Each server needs this after each \
            start, and the first one must be initialised before. If it should unseal itself, check its key service.",
        phrases: "vault is sealed|waiting for unseal keys|raft storage is sealed|raft storage backend is sealed",
        minor_if: &[After("leases-not-restored|cannot-lead|told-to-stop")],
        ..OUTSIDE
    },
    Problem {
        name: "unknown-member",
        means: "the list of members has a server whose address is not known",
        advice: "This is normal for some seconds after a start. If it stays so, that server is usually gone, or came \
            back with a new id or address, and the old one still counts for the majority: with a leader, remove it. \
            If it still runs, keep it, and check the gossip port. A server with a new name and its old id can be \
            removed and added again and again: give it its old name.",
        sign: Sign::Unreachable,
        phrases: "unable to get address for server|could not find address for server|unable to get address for sever",
        ..TROUBLE
    },
    Problem {
        name: "leader-not-in-gossip",
        means: "Raft has a leader, but the gossip takes that server for failed or gone",
        advice: "Usually some agent cannot reach the gossip port of the leader, and reports it as failed. Otherwise a \
            server came back with a new name at its old address: then restart the servers, one at a time.",
        phrases: "leader not found in server lookup|raft has a leader but other tracking",
        ..TROUBLE
    },
    Problem {
        name: "blocked-locally",
        means: "the machine of a server blocks or drops its packets",
        advice: "If this always happens, a local firewall or a policy such as SELinux forbids them. If it comes and \
            goes, a table or buffer of the kernel is probably full: look at dmesg, and raise nf_conntrack_max or \
            gc_thresh3.",
        phrases: "write udp*operation not permitted|dial tcp*connect: operation not permitted|\
            dial tcp*connect: permission denied|connectex: an attempt was made to access a socket|\
            nf_conntrack: table full|neighbor table overflow|write udp*no buffer space available|\
            dial tcp*no buffer space available",
        sign: Sign::Unreachable,
        minor_if: &[SameLine("side-traffic")],
        ..OUTSIDE
    },
    Problem {
        name: "udp-not-sent",
        means: "the operating system refuses to send a packet of the gossip",
        advice: "Usually the agent is bound to 127.0.0.1 or to an address that the machine has lost. With about a \
            thousand neighbours, the ARP table may be full instead: raise gc_thresh3.",
        phrases: "sendto: invalid argument",
        ..OUTSIDE
    },
    Problem {
        name: "udp",
        means: "a server answers over TCP, but not over UDP",
        advice: "Open the gossip port for UDP in both directions (8301 in Consul, 4648 in Nomad), also in the port \
            mapping of a container. If it is open, one of the two servers may advertise an address that the other \
            cannot reach, or the network loses packets.",
        sign: Sign::Unreachable,
        phrases: "udp probes failed|other probes failed, network may be misconfigured|via tcp but not udp",
        ..OUTSIDE
    },
    Problem {
        name: "often-suspected",
        means: "a running server is repeatedly suspected to have failed, and connections time out",
        advice: "Probably it is overloaded: look at its processor and memory first. Otherwise the network loses \
            packets.",
        anchor: "suspected",
        context: &[Then("suspected"), Near("no-reply"), Without("no-connection")],
        ..TROUBLE
    },
    Problem {
        name: "needs-three-votes",
        means: "a candidate has four or five voters in its list, needs three votes, and does not reach a voter",
        advice: "If you run only three servers, the list has an old or extra id that counts for the majority. Start \
            the servers that are down, and compare the ids in the lines with theirs.",
        anchor: "needs-three",
        context: &[Near("vote-request-fails"), Without("has-leader")],
        ..TROUBLE
    },
    Problem {
        name: "join-without-leader",
        means: "a server of Vault cannot join: the server that it asks knows no leader",
        advice: "A join needs a leader, so it cannot restore a lost majority. If this lasts, start and unseal the old \
            members first.",
        anchor: "asks-to-join",
        context: &[Near("no-active-server")],
        ..TROUBLE
    },
    Problem {
        name: "voter-gone",
        means: "a candidate asks for a vote at an address that does not answer",
        advice: "Usually its stored list of members has an old address: that server got a new IP address, was \
            replaced without a removal, or is down. It still counts for the majority. If a server runs at this \
            address, check the firewall.",
        anchor: "vote-request-fails",
        context: &[SameLine("no-connection"), Leaderless, Without("no-winner|no-majority")],
        ..TROUBLE
    },
    Problem {
        name: "follower-gone",
        means: "the leader cannot connect to the address of a member",
        advice: "Usually that server is down, has left or has a new IP address, and its old entry is still in the \
            list of members: start it, or remove the entry. If it runs at this address, check the firewall, its \
            listen address, and in Vault that it is unsealed. If several running members fail at once, check the load \
            and the limits of the leader.",
        anchor: "replication-fails|asks-health",
        context: &[SameLine("no-connection|refused")],
        ..TROUBLE
    },
    Problem {
        name: "source-address",
        means: "a server gets no local address or port for a connection",
        advice: "Usually very many short connections have used up the local ports: limit or reuse them. Otherwise the \
            target is an IPv6 address, and IPv6 is off.",
        phrases: "connect: cannot assign requested address|dial tcp*bind: address already in use|\
            connectex: only one usage of each socket address|system lacked sufficient buffer space|\
            connect: can't assign requested address",
        minor_if: &[SameLine("side-traffic")],
        overrides: Some("port-in-use"),
        ..OUTSIDE
    },
    Problem {
        name: "refused",
        means: "a server cannot be reached: its port is closed",
        advice: "Usually the server is down or still starts: look at its log. Otherwise the list of members has an old \
            address or a server whose join has failed, or the server listens at another address such as 127.0.0.1, or \
            a firewall rejects the connection. Without a majority of all members, there is no leader.",
        sign: Sign::Refused,
        phrases: "connection refused|actively refused it",
        minor_if: &[SameLine("side-traffic"), Then("has-meta-leader")],
        ..OUTSIDE
    },
    Problem {
        name: "no-connection",
        means: "a server cannot be reached: its address does not answer",
        advice: "Usually a firewall drops the packets, or the machine is down or gone, or the server advertises a \
            wrong address or has a new one. Open the ports between all servers, and compare the list of members with \
            the real addresses: an old member still counts for the majority.",
        sign: Sign::Unreachable,
        phrases: "dial tcp*i/o timeout|no route to host|network is unreachable|connect: connection timed out|\
            host is down|dial tcp*operation timed out|connected party did not properly respond|\
            operation was attempted to an unreachable|dial tcp*connection timed out",
        minor_if: &[SameLine("side-traffic")],
        ..OUTSIDE
    },
    Problem {
        name: "cluster-port",
        means: "a server of Vault does not accept a connection at its cluster port",
        advice: "Usually it is sealed, has not finished its join, or is not the active server. Otherwise cluster_addr \
            names the wrong server, an old address or a load balancer: each server needs its own address, with port \
            8201 and no proxy that ends TLS.",
        phrases: "no tls config found for alpn|no tls certs found for alpn|cluster connection*unsupported protocol|\
            8201*tls: internal error|storage.raft*tls: internal error|core: *tls: internal error",
        ..TROUBLE
    },
    Problem {
        name: "handshake",
        means: "a TLS handshake fails",
        advice: "The end of the line and the log of the other end say why. Compare the TLS settings of both. A \
            timeout points to a busy server, or to one without TLS.",
        anchor: "error-of-tls",
        context: &[NotInLine(
            "of-client|side-traffic|certificate|certificate-usage|certificate-time|certificate-refused|encryption|\
            tls-versions|cluster-port",
        )],
        ..OUTSIDE
    },
    Problem {
        name: "autopilot",
        means: "autopilot removes a server that it takes for dead or replaced",
        advice: "Find out why that server was away or has a new id. If servers often return, set min_quorum, or \
            switch cleanup_dead_servers off.",
        phrases: "attempting removal of failed server|attempting removal of stale|removing dead server from raft",
        ..TROUBLE
    },
];
