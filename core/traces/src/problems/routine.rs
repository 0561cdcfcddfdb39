//! The lines of a healthy cluster.

use super::{Problem, ROUTINE, Sign};

pub(super) const ROWS: &[Problem] = &[
    Problem {
        name: "probe",
        means: "something connects to a port, and closes the connection at once",
        advice: "Usually this is a health check of a load balancer, and does no harm. If the address is that of a \
            server or a client, check its certificates and its timeouts.",
        phrases: "rejected connection*eof|tls handshake error*: eof|failed to receive remote state: eof|\
            memberlist: failed to receive: eof",
        ..ROUTINE
    },
    Problem {
        name: "joins",
        means: "a server begins to join a cluster",
        advice: "These lines are normal. If the join hangs after them, the servers usually do not reach each other at \
            the port of Raft (8201 in Vault, 2380 in etcd): a firewall closes it, or a server uses 127.0.0.1 or the \
            wrong network interface.",
        phrases: "attempting to join possible raft leader|adding * to etcd cluster|starting etcd to join cluster",
        ..ROUTINE
    },
    Problem {
        name: "initialised",
        means: "Vault was initialised, and restarts its Raft when it is unsealed",
        advice: "This is normal once for a whole cluster. A second server that is initialised begins a cluster of its \
            own, with other keys.",
        phrases: "core: root token generated",
        sign: Sign::Stops,
        ..ROUTINE
    },
    Problem {
        name: "temporary-directory",
        means: "JetStream keeps its data in a temporary directory",
        advice: "A reboot, a new container or a cleaner of /tmp loses the streams and the log of Raft. Set store_dir \
            to a persistent volume.",
        phrases: "temporary storage directory used|store directory:*/tmp/",
        ..ROUTINE
    },
    Problem {
        name: "adds-server",
        means: "the leader adds a server to its cluster",
        advice: "This is normal. If trouble begins here, check that the leader reaches the address in the line, and \
            that the server brings no data of another cluster: such data can replace that of this cluster.",
        phrases: "updating configuration*addnonvoter|updating configuration*addvoter|updating configuration*addstaging",
        ..ROUTINE
    },
    Problem {
        name: "api-not-ready",
        means: "the API server of k3s is not ready",
        advice: "This is normal during a start. If it stays so, its store does not answer: etcd usually waits for a \
            majority or for its join, or has a slow disk. Look at the lines of etcd.",
        overrides: Some("refused"),
        phrases: "dial tcp 127.0.0.1:6444: connect: connection refused|\
            dial tcp 127.0.0.1:6443: connect: connection refused|v1-k3s/readyz: 500|runtime core not ready|\
            apiserver not ready|waiting to retrieve agent configuration",
        ..ROUTINE
    },
    Problem {
        name: "snapshot-waits",
        means: "a snapshot waits for the next write",
        advice: "After a start or a membership change, there is no snapshot until a further entry is applied.",
        phrases: "cannot take snapshot now|nothing new to snapshot|cannot restore snapshot now",
        ..ROUTINE
    },
    Problem {
        name: "compacted",
        means: "a client asks for a revision that etcd has already compacted",
        advice: "This is normal now and then: the client must read the current state, and watch from there. If it is \
            frequent, the client is slow or the compaction keeps too little.",
        phrases: "required revision has been compacted",
        ..ROUTINE
    },
    Problem {
        name: "leads-alone",
        means: "a server elects itself as the only voter of its cluster",
        advice: "This is normal for a single server, and for the first one. If it should have joined others, it was \
            initialised or bootstrapped on its own, and such clusters do not merge.",
        phrases: "election won*tally=1|election won. tally: 1",
        ..ROUTINE
    },
    Problem {
        name: "transfer",
        means: "the leader transfers its leadership on purpose",
        answer: Some("preferred-leader"),
        sign: Sign::Transfer,
        phrases: "starts to transfer leadership to|leadership transfer starting|starts leadership transfer from|\
            received msgtimeoutnow from|successfully transferred leadership|\
            stepping down from active operation to standby",
        ..ROUTINE
    },
    Problem {
        name: "starts-empty",
        means: "a server has an empty log, and gets the leader's snapshot",
        advice: "This is normal for a new member. An old one has lost its data directory: check that it is on a \
            volume that stays.",
        phrases: "lastindex: 0, lastterm: 0] starts to restore snapshot",
        ..ROUTINE
    },
    Problem {
        name: "first-election",
        means: "a server that knows no leader starts an election",
        advice: "This is normal after a start. If no line shows a winner, too many members are down or cut off.",
        overrides: Some("lost-leader"),
        phrases: "heartbeat timeout from \"\" reached|starting election: last-leader-addr= last|\
            starting election: last-leader=$",
        ..ROUTINE
    },
    Problem {
        name: "election",
        means: "the servers hold an election",
        answer: Some("how-elected"),
        advice: "These lines name no cause. One election is normal: a follower has missed heartbeats, because the \
            leader stopped, or its disk or the network stalled. If the leader changes often, look at the durations of \
            fsync and at the timeouts. If nobody wins, too many members are down or cut off.",
        phrases: "is starting a new election at term|became candidate at term|entering candidate state|\
            lost leader * at term|became pre-candidate at term",
        ..ROUTINE
    },
];
