//! Effects with several possible causes, and the lines of a healthy cluster.

use super::{LastResort, Problem, ROUTINE, Sign, TROUBLE};

pub(super) const ROWS: &[Problem] = &[
    Problem {
        name: "two-servers",
        means: "a cluster expects two servers, and needs both of them",
        answer: Some("two-servers"),
        phrases: "a cluster with 2 servers will provide no",
        ..TROUBLE
    },
    Problem {
        name: "learner-behind",
        means: "a new member is still a learner",
        answer: Some("new-member"),
        advice: "This is normal for a short time. If it stays so, the learner does not run, or the leader cannot \
            reach its peer address, or its disk is too slow. etcd allows one learner at a time, so remove one whose \
            join has failed.",
        phrases: "can only promote a learner member|too many learner members|rpc not supported for learner|\
            learner is not ready|not yet been promoted from learner|waiting for other members to finish joining|\
            learner * stalled at",
        ..TROUBLE
    },
    Problem {
        name: "no-rejoin",
        means: "a server that starts reaches none of the members that it knew",
        advice: "They were down or cut off at that moment, or have new addresses. It tries this only once, so set \
            retry_join.",
        sign: Sign::Unreachable,
        phrases: "failed to re-join any previously known node",
        ..TROUBLE
    },
    Problem {
        name: "join-fails",
        means: "a server cannot join its cluster",
        advice: "The server that it asks must be up, have a leader, and in Vault be initialised and unsealed. Check \
            the address to join with its scheme, port and CA, and that the ports between the servers are open in both \
            directions.",
        phrases: "failed to get raft challenge|failed to retry join|failed to join raft cluster|\
            error during raft bootstrap init call|failed to send answer to raft leader|etcd cluster join failed|\
            etcd join failed|failed to get ca certs|failed to get member list from etcd|\
            cannot fetch cluster info from peer urls|could not retrieve cluster information|join cluster failed|\
            retry join failed|join failed*retrying",
        ..TROUBLE
    },
    Problem {
        name: "not-initialised",
        means: "a server of Vault is not initialised, and has not joined a cluster",
        advice: "In a new cluster, initialise and unseal exactly one server, and let the others join it. If it had \
            data before, do not initialise it: check its storage path and its volume.",
        phrases: "security barrier not initialized|stored unseal keys are supported, but none were found|\
            seal configuration missing|vault is not initialized",
        ..TROUBLE
    },
    Problem {
        name: "old-cluster",
        means: "a new server begins no cluster, because another one already has a list of members",
        advice: "It waits until a leader adds it. If there is no leader, that list probably has too many servers that \
            are gone or have other addresses.",
        last_resort: Some(LastResort::Recover),
        phrases: "existing raft peers reported by|disabling bootstrap mode because existing raft peers",
        ..TROUBLE
    },
    Problem {
        name: "no-peers",
        means: "a server knows no other members, so it starts no election",
        advice: "This is normal before a server joins. If it stays so, fewer servers than bootstrap_expect have found \
            each other, or none has this setting, or the server has left its cluster. Check that number, the \
            addresses to join, and the ports.",
        phrases: "no known peers|enablesinglenode disabled",
        ..TROUBLE
    },
    Problem {
        name: "slow-requests",
        means: "a server needs too long for its work",
        advice: "Most often its disk is too slow: look at the durations of fsync. Otherwise it lacks processor time \
            or memory, the requests or the store are large, or the network is slow. A few lines with about 100 ms are \
            normal.",
        sign: Sign::Slow,
        phrases: "apply request took too long|apply entries took too long|took too long to execute|took too long (|\
            server is likely overloaded|slow sql|waiting for the applied index took too long",
        ..TROUBLE
    },
    Problem {
        name: "snapshot-fails",
        means: "a snapshot is not transferred or not installed",
        advice: "Often a large snapshot meets a timeout, because the network or the disk of the receiver is slow. The \
            log of the receiver says more. If only the restore fails, suspect another version or a bug.",
        phrases: "failed to install snapshot|failed to send snapshot to|installsnapshot rejected to|\
            installsnapshot to * rejected|failed to receive whole snapshot|failed to send database snapshot|\
            failed to copy snapshot|failed to restore snapshot|snapshotting taking too long|\
            failed to save incoming database snapshot|failed to send merged snapshot",
        ..TROUBLE
    },
    Problem {
        name: "replica-differs",
        means: "a replica of a stream does not match its leader, or does not catch up",
        advice: "This often follows a hard stop, a lost volume or a broken route, and many versions of NATS had bugs \
            here. Upgrade to the newest patch release, and stop servers gracefully, one at a time.",
        phrases: "last sequence mismatch|first sequence mismatch|resetting stream cluster state|\
            detected bad stream state|cluster node skew|catchup for stream*stalled|catchup for stream*errored|\
            expected first catchup entry|wrong index, ae is|got an error loading * index|resetting wal state|\
            critical write error|error storing entry to wal|error applying*entries to|stream state outdated|\
            stream state encountered internal inconsistency|detected another leader with higher term",
        ..TROUBLE
    },
    Problem {
        name: "no-placement",
        means: "too few servers can store a stream of JetStream",
        advice: "Compare its replicas and tags with the servers that are up and have room.",
        phrases: "no suitable peers for placement|could not replace peer for stream|peer remap failed",
        ..TROUBLE
    },
    Problem {
        name: "cannot-lead",
        means: "a server wins an election, and cannot finish its setup as the leader",
        advice: "The rest of the line says why. If it is a timeout or a lost leadership, look for a slow disk or \
            network. Otherwise a part such as the CA provider or a plugin fails, and each new leader can meet the \
            same error.",
        phrases: "failed to establish leadership|post-unseal setup failed",
        ..TROUBLE
    },
    Problem {
        name: "no-majority",
        means: "a server does not reach a majority",
        answer: Some("majority-of-all"),
        advice: "Find out which servers are down or cut off, and bring them back: members that are gone but were \
            never removed count, too. If all are up, their replies come too late: look for a slow disk, an overloaded \
            processor or a slow network, or raise the timeouts.",
        sign: Sign::NoMajority,
        phrases: "since quorum is not active|failed to contact quorum of nodes|has no quorum",
        ..TROUBLE
    },
    Problem {
        name: "no-reply",
        means: "a server does not answer in time",
        advice: "It hangs or is overloaded, often by a slow disk, or the network is cut or loses packets, for example \
            with a wrong MTU. Look at its log and its load at the same time.",
        sign: Sign::Unreachable,
        phrases: "tcp streaming connection*i/o timeout|read tcp*i/o timeout|write tcp*i/o timeout|\
            appendentries*i/o timeout|failed to heartbeat*i/o timeout|requestvote rpc*i/o timeout|\
            i/o deadline reached|yamux: keepalive failed|router connection closed: stale connection|\
            error getting server health*deadline exceeded|failed retrieving server health",
        ..TROUBLE
    },
    Problem {
        name: "full-buffer",
        means: "a server drops messages, because their receiver does not take them in time",
        advice: "That server is down, cut off or slow, or the network is too slow for the traffic.",
        sign: Sign::Slow,
        phrases: "sending buffer is full|receiving buffer is full",
        ..TROUBLE
    },
    Problem {
        name: "slow-read",
        means: "a read waits too long for the leader and a majority",
        advice: "Either the cluster has no leader or no majority, or a disk or the network is slow. Check that all \
            members are up, and then the durations of fsync and the round trips.",
        sign: Sign::Slow,
        phrases: "waiting for readindex response took too long|timed out waiting for read index response|\
            ignored out-of-date read index",
        ..TROUBLE
    },
    Problem {
        name: "gossip",
        means: "a server misses the probes of the others",
        advice: "If it is up, the gossip port is often closed for UDP or TCP in one direction, or it advertises an \
            address that the others cannot reach. Otherwise it is overloaded, or the network loses packets.",
        sign: Sign::Unreachable,
        phrases: "has failed, no acks received|as failed, suspect timeout reached|refuting a suspect message|\
            refuting a dead message|failed fallback*ping",
        ..TROUBLE
    },
    Problem {
        name: "unreachable",
        means: "a server cannot be reached",
        advice: "These lines do not say why: it may be down, cut off, overloaded, too far away for the timeouts, or \
            gone and still in the list of members. Look at the log of that server at the same time.",
        sign: Sign::Unreachable,
        phrases: "became inactive|prober detected unhealthy status|health check for peer|failed to reach the peer|\
            failed to contact: |failed to contact * in |failed to heartbeat|failed to pipeline appendentries|\
            failed to appendentries to|failed to make requestvote rpc|error trying to connect to route|\
            failed to confirm peer status for|failed to reach member|cannot get the version of member|\
            failed to dial * on stream|error during forwarding rpc|etcd cluster is unavailable|stream is offline|\
            failed to get cluster response|error during forwarded rpc request",
        ..TROUBLE
    },
    Problem {
        name: "closed",
        means: "the connection to a server closed",
        advice: "These lines do not say why. Look at the log of that server at the same time.",
        sign: Sign::Closed,
        phrases: "lost tcp streaming connection|lost the tcp streaming connection|router connection closed",
        ..TROUBLE
    },
    Problem {
        name: "not-a-voter",
        means: "two servers have different lists of members or voters",
        advice: "This is normal for a moment after a change. If it stays so, one of them was removed, is not yet a \
            voter, or has missed the change. Compare both lists with that of the leader.",
        phrases: "vote request since node is not a voter|failed to find member * in cluster|\
            failed to find remote peer in cluster|failed to find local node|does not have local node|\
            cannot detect the current leader server id|unknown remote peer target",
        ..TROUBLE
    },
    Problem {
        name: "follower-behind",
        means: "a follower lacks entries that the leader expects",
        answer: Some("endless-snapshots"),
        advice: "This is normal once for a new or restarted server, which then gets older entries or a snapshot. If \
            it repeats, the snapshot takes longer than the leader keeps its entries: raise the number of trailing \
            logs, or write less.",
        phrases: "failed to get previous log|failed to get log*log not found|rejected, sending older logs",
        ..TROUBLE
    },
    Problem {
        name: "higher-term",
        means: "the leader learns of a higher term, and steps down",
        answer: Some("what-is-a-term"),
        advice: "Another server has started an election: it was cut off, or the leader was. Its log says when it \
            heard the leader last.",
        phrases: "has newer term, stopping replication|new leader elected, stepping down",
        ..TROUBLE
    },
    Problem {
        name: "leader-not-heard",
        means: "a server starts an election, while another one still knows a leader",
        advice: "This is normal just after a leader fails. If it repeats, the first server gets no heartbeats: it has \
            left or was removed and still runs, or it is overloaded or cut off from the leader, or its timeouts are \
            shorter.",
        phrases: "vote request*since we have a leader|ignored msgvote*lease is not expired",
        ..TROUBLE
    },
    Problem {
        name: "no-meta-leader",
        means: "a server of JetStream knows no leader for its metadata",
        answer: Some("majority-of-all"),
        advice: "This is normal for some seconds after a start. A leader needs a majority of all servers that the \
            cluster has ever known, also renamed and retired ones, until you run peer-remove. Check that they are up \
            with JetStream, and that their routes connect all of them.",
        phrases: "no metadata leader|has not established contact with a meta leader|\
            jetstream system temporarily unavailable|waiting for routing to be established",
        ..TROUBLE
    },
    Problem {
        name: "not-current",
        means: "a server of JetStream is behind its leader",
        advice: "This is normal while it catches up after a start, so give its health check enough time. If it stays \
            so, look for a slow disk, a broken route or a bug of this version.",
        phrases: "falling behind in health check|jetstream*is not current|still recovering meta layer",
        ..TROUBLE
    },
    Problem {
        name: "no-winner",
        means: "an election ends without a leader",
        answer: Some("no-leader"),
        advice: "If this repeats, the server reaches no majority of its list of members. Usually too many of them are \
            down, were replaced without a removal, or have new addresses, or a firewall blocks them. Compare that \
            list with the servers that run.",
        last_resort: Some(LastResort::Recover),
        phrases: "election timeout reached, restarting election|pre-vote campaign failed",
        ..TROUBLE
    },
    Problem {
        name: "not-started",
        means: "a server that starts does not reach its cluster",
        answer: Some("majority-of-all"),
        advice: "It waits for a majority of all members, so one of two cannot start alone. Start the others, and \
            check the peer addresses and that their port (2380 in etcd) is open. A very slow disk causes this, too.",
        phrases: "failed to publish local member|publish error: etcdserver",
        ..TROUBLE
    },
    Problem {
        name: "no-leader",
        means: "a server knows no leader",
        answer: Some("no-leader"),
        advice: "If this lasts, too many members are down, cut off, or gone and still in the list, or they all left \
            the cluster when they stopped, or a new cluster has fewer servers than it expects. If it comes and goes, \
            look for a slow disk, processor or network.",
        phrases: "etcdserver: no leader|no cluster leader|no known leader|no leader at term|health false; no leader|\
            health error; no leader|active cluster node not found",
        ..TROUBLE
    },
    Problem {
        name: "lost-leader",
        means: "a server lost its leader",
        answer: Some("leader-crashes"),
        advice: "These lines do not say why. Look at the log of the old leader just before: it may have stopped or \
            been cut off. If this repeats, its disk, its processor or the network is usually too slow for the \
            timeouts.",
        phrases: "heartbeat timeout reached, starting election|heartbeat timeout from |etcdserver: leader changed|\
            cluster leadership lost|leadership lost, stopping|leadership lost while committing|node is not the leader|\
            failed to wait for barrier|possibly due to previous leader failure",
        ..TROUBLE
    },
    Problem {
        name: "timed-out",
        means: "a request was not committed in time",
        answer: Some("no-answer"),
        advice: "Usually a disk is too slow or the servers are overloaded. Otherwise the cluster had no leader or no \
            majority. The logs of the servers say which.",
        phrases: "etcdserver: request timed out|timed out enqueuing operation|unhealthy: failed to commit proposal",
        ..TROUBLE
    },
    Problem {
        name: "lease-lost",
        means: "a program of Kubernetes cannot renew its lease in time",
        advice: "This is not an election of Raft. Its store answered too late: usually etcd has a slow disk, too \
            little processor time, or no majority.",
        phrases: "leaderelection lost|failed to renew lease*context deadline|failed to renew lease*timed out waiting",
        ..TROUBLE
    },
    Problem {
        name: "store-not-ready",
        means: "etcd does not answer its client",
        advice: "It has not started, or it waits for a majority of its members, or its disk is too slow. Look at the \
            earlier lines of etcd, and check that the other servers are up and ports 2379 and 2380 are open. A client \
            with a wrong address or certificate writes this, too.",
        overrides: Some("refused"),
        phrases: "dial tcp 127.0.0.1:2379: connect: connection refused|failed to test data store connection|\
            failed to test etcd connection|failed to check local etcd status|waiting for etcd server to become|\
            retrying of unary invoker failed*context deadline exceeded",
        ..TROUBLE
    },
    Problem {
        name: "no-servers",
        means: "an agent knows no server of its cluster or region",
        advice: "Check its addresses to join, the name of the datacenter or region, the ports, and the addresses that \
            the servers advertise.",
        phrases: "no known consul servers|no path to region|no path to datacenter|error registering*no servers",
        ..TROUBLE
    },
    Problem {
        name: "probe",
        means: "something connects to a TLS port, and closes the connection at once",
        advice: "Usually this is a health check of a load balancer, and does no harm. If the address is that of a \
            server or a client, check its certificates and its timeouts.",
        phrases: "rejected connection*eof|tls handshake error*: eof",
        ..ROUTINE
    },
    Problem {
        name: "snapshot-waits",
        means: "a snapshot waits for the next write",
        advice: "After a start or a membership change, there is no snapshot until a further entry is applied.",
        phrases: "cannot take snapshot now|nothing new to snapshot",
        ..ROUTINE
    },
    Problem {
        name: "transfer",
        means: "the leader transfers its leadership on purpose",
        answer: Some("preferred-leader"),
        sign: Sign::Transfer,
        phrases: "starts to transfer leadership to|leadership transfer starting|starts leadership transfer from|\
            received msgtimeoutnow from",
        ..ROUTINE
    },
    Problem {
        name: "election",
        means: "the servers hold an election",
        answer: Some("how-elected"),
        advice: "One election is normal, and these lines name no cause. If elections repeat, look for a server that \
            is down, cut off or slow.",
        phrases: "is starting a new election at term|became candidate at term|entering candidate state|\
            message with higher term from|lost leader * at term",
        ..ROUTINE
    },
];
