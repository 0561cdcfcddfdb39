//! The table of known problems, with the phrases of etcd, k3s, hashicorp/raft (Consul, Nomad, Vault) and NATS.
//!
//! The order matters: a cause stands before its effects. A sentence claims no more than the phrase shows.

use super::{Kind, Problem, Sign};

const TROUBLE: Problem =
    Problem { name: "", means: "", answer: None, advice: "", kind: Kind::Trouble, sign: Sign::None, phrases: "" };
const OUTSIDE: Problem = Problem { kind: Kind::Outside, ..TROUBLE };
const ROUTINE: Problem = Problem { kind: Kind::Routine, ..TROUBLE };
const HARMLESS: Problem = Problem { kind: Kind::Harmless, ..TROUBLE };

/// All known problems, those that explain most first.
pub static PROBLEMS: [Problem; 50] = [
    Problem {
        name: "harmless",
        // A server that stops closes its own connections.
        phrases: "tcp streaming connection*context canceled|became inactive*context canceled|\
            no longer falling behind|router connection closed: duplicate route|\
            router connection closed: server shutdown",
        ..HARMLESS
    },
    Problem {
        name: "reconnected",
        sign: Sign::Reconnected,
        phrases: "became active|established tcp streaming connection|established a tcp streaming connection",
        ..HARMLESS
    },
    Problem {
        name: "disk-full",
        means: "a disk is full",
        advice: "Make room on this disk, or enlarge it. Delete no file of the data directory: the server needs them all.",
        sign: Sign::Fails,
        phrases: "no space left on device|disk quota exceeded|not enough space on the disk",
        ..OUTSIDE
    },
    Problem {
        name: "quota",
        means: "the store has reached its size limit",
        advice: "Raise the limit, or store less. In etcd: compact, defragment each member, and then disarm the alarm.",
        phrases: "database space exceeded|alarm*nospace|exceeded backend quota|insufficient storage resources|\
            jetstream out of*resources|jetstream resource limits exceeded|insufficient memory resources|\
            no suitable peers for placement*insufficient storage",
        ..OUTSIDE
    },
    Problem {
        name: "no-memory",
        means: "a process has no memory left",
        advice: "Give the server more memory, or find out what uses it.",
        sign: Sign::Fails,
        phrases: "runtime: out of memory|out of memory: kill|cannot allocate memory|oom-kill|oomkilled",
        ..OUTSIDE
    },
    Problem {
        name: "open-files",
        means: "a process has too many open files",
        advice: "Raise its limit (ulimit -n), or find the clients that leave connections open.",
        phrases: "too many open files",
        ..OUTSIDE
    },
    Problem {
        name: "disk-error",
        means: "the operating system cannot read or write a file",
        advice: "Check the disk, its mount, and the owner of the data directory.",
        sign: Sign::Fails,
        phrases: "input/output error|read-only file system|stale nfs file handle|stale file handle|\
            open /*: permission denied|mkdir /*: permission denied|cannot access data directory",
        ..OUTSIDE
    },
    Problem {
        name: "damaged-files",
        means: "the files of a server are damaged or incomplete",
        advice: "A power failure or a full disk can cause this. Only if the other servers have a leader: copy the files, \
            remove this server from the cluster, and add it again with an empty data directory. This deletes its data. \
            Without a leader, you need a backup.",
        phrases: "crc mismatch|snapshot file doesn't exist|failed to find database snapshot file|\
            failed to get all reachable pages|invalid freelist page|mmap too large|wal: file not found|\
            wal: max entry size limit exceeded|found data inconsistency|etcdserver: corrupt cluster|alarm:corrupt|\
            failed to load any existing snapshots|panic: page*already freed|panic: invalid page type|\
            panic: assertion failed: page|corrupt state file|wal: snapshot not found|wal: snapshot mismatch|\
            wal: conflicting metadata found|failed to recover v3 backend from snapshot|\
            recovering backend from snapshot error|crc checksum failed|\
            failed to restore any of the available snapshots|cannot open database*invalid database|\
            failed to open database*invalid database",
        ..TROUBLE
    },
    Problem {
        name: "lost-entries",
        means: "a server lost entries that it had stored, for example with its data directory",
        answer: Some("empty-disk"),
        advice: "Do not start it again under its old name. Only if the other servers have a leader: remove this server \
            from the cluster, and add it again with an empty data directory. This deletes its data.",
        phrases: "tocommit*out of range|has already been bootstrapped",
        ..TROUBLE
    },
    Problem {
        name: "version",
        means: "a server meets a version or a format that it does not know",
        advice: "Compare the versions of all servers with the steps of an upgrade that their documentation allows. \
            Check that the data directory has no files of other programs.",
        phrases: "cluster cannot be downgraded|incompatible with current running cluster|version incompatibility|\
            local version is too low|unknown wal version|unsupported snapshot version|snapshot version not supported|\
            not supported with current protocol version|rpc does not have a header|\
            because protocol version(s) are wrong",
        ..OUTSIDE
    },
    Problem {
        name: "other-cluster",
        means: "two servers belong to different clusters",
        advice: "One of them began a cluster of its own, or has an old data directory: find out which one. Only if you need \
            none of its data and the others have a leader: add it to their cluster with an empty data directory. This \
            deletes its data.",
        phrases: "cluster id mismatch|part of wrong datacenter|\
            has a conflicting datacenter",
        ..OUTSIDE
    },
    Problem {
        name: "token",
        means: "the token of a server is missing, or is not the one of its cluster",
        advice: "Give it the token of the servers that already run.",
        phrases: "encrypted with different token|token ca hash does not match|token is required to join a cluster",
        ..OUTSIDE
    },
    Problem {
        name: "certificate",
        means: "a TLS certificate is rejected",
        advice: "The line says why: check the dates, the names and addresses, and the authority of the certificate.",
        phrases: "x509: |tls: bad certificate|tls: expired certificate|tls: unknown certificate|\
            tls: failed to verify|tls: certificate required|didn't provide a certificate|\
            does not match any of dnsnames|tls: private key does not match|tls: revoked certificate",
        ..OUTSIDE
    },
    Problem {
        name: "encryption",
        means: "the two ends of a connection do not agree on its encryption",
        advice: "Compare their settings: TLS on or off, http or https, and the gossip key.",
        phrases: "first record does not look like a tls handshake|server gave http response to https client|\
            tls: oversized record received|no installed keys could decrypt|remote state is not encrypted|\
            remote state is encrypted and encryption is not configured|tls: protocol version not supported|\
            tls: no cipher suite supported|client sent an http request to an https server",
        ..OUTSIDE
    },
    Problem {
        name: "same-name",
        means: "two servers have the same name, id or address",
        advice: "Each server needs its own, also on a copied machine. If this server replaces another one, the old \
            one may still be in the list of members.",
        phrases: "has conflicting node id|node name*is reserved by node|duplicate node name found|\
            remote server has a duplicate name|found duplicate id in configuration|\
            found duplicate address in configuration|peer urls already exists|member id already exist|\
            has duplicate url",
        ..OUTSIDE
    },
    Problem {
        name: "changed-address",
        means: "the address of a server is not the one in its settings or in the list of members",
        advice: "Give the server this address again, or change the address in both places. Use addresses or names that stay.",
        phrases: "bind: cannot assign requested address|not a member of the etcd cluster. found|\
            unmatched member while checking peerurls|initial-cluster has*but missing from|\
            conflicting address for",
        ..OUTSIDE
    },
    Problem {
        name: "settings-differ",
        means: "the settings of a server do not agree with those of the other servers",
        advice: "Compare them: the list of members, bootstrap_expect, and the flag that the line names. At most one \
            server may have bootstrap mode.",
        phrases: "member count is unequal|error validating peerurls|has a conflicting expect value|\
            cluster name*does not match|\
            has bootstrap mode. expect disabled|are both in bootstrap mode|critical configuration value mismatch",
        ..OUTSIDE
    },
    Problem {
        name: "bad-settings",
        means: "a server rejects its own settings",
        advice: "The line names the flag or the file. Compare it with the documentation of the version that runs.",
        phrases: "flag provided but not defined|error verifying flags|failed to verify flags|\
            error loading configuration from|conflicting environment variable|advertise urls of*do not match|\
            expected ip in url for binding|should be at least as 5 times as|cannot be larger than heartbeat timeout|\
            must be equal or greater than heartbeat timeout|jetstream cluster requires|\
            cluster address must be set when using raft|multiple private ipv4 addresses found|\
            no private ip address found",
        ..OUTSIDE
    },
    Problem {
        name: "loopback",
        means: "a server is known by an address that other machines cannot reach, such as 127.0.0.1",
        advice: "Unless all servers run on one machine, each one must advertise its address in the network.",
        phrases: "requestvote rpc*dial tcp*127.0.0.1:|failed to heartbeat to*dial tcp*127.0.0.1:|\
            dial tcp 127.0.0.1:2380:|dial tcp [::1]:2380:|node at [::]:|node at 0.0.0.0:|\
            local bind address is not advertisable",
        ..OUTSIDE
    },
    Problem {
        name: "port-in-use",
        means: "another process uses the port of a server",
        advice: "Check whether the server runs twice.",
        phrases: "bind: address already in use",
        ..OUTSIDE
    },
    Problem {
        name: "files-in-use",
        means: "another process uses the data directory of a server",
        advice: "Check whether the server runs twice.",
        phrases: "file already locked|db file is flocked by another process|another etcd process is using",
        ..OUTSIDE
    },
    Problem {
        name: "away-too-long",
        means: "a server refuses to start, because it was down for too long",
        advice: "Only if the other servers have a leader: add it again with an empty data directory. This deletes \
            its data. Otherwise keep its files, and raise server_rejoin_age_max.",
        phrases: "refusing to rejoin cluster because server has been offline",
        ..TROUBLE
    },
    Problem {
        name: "removed",
        means: "a server is not a member of the cluster: it was removed, or never added",
        advice: "Look at the list of members on the leader. Only if the cluster has a leader and this server is not in the \
            list: add it again with an empty data directory. This deletes its data.",
        phrases: "permanently removed from the cluster|the member has been removed|\
            since node is not in configuration|not part of stable configuration|not part of a stable configuration|\
            rejected stream from remote peer because it was removed|rejected the stream from peer*since it was removed",
        ..TROUBLE
    },
    Problem {
        name: "crashed",
        means: "a program stopped with an internal error",
        advice: "Keep its log and its files, and look for this error in the notes of newer versions.",
        phrases: "panic: runtime error|fatal error: concurrent map",
        ..TROUBLE
    },
    Problem {
        name: "change-refused",
        means: "a membership change is refused, because too few members are up",
        answer: Some("add-or-remove-first"),
        phrases: "not enough started members|etcdserver: unhealthy cluster|not healthy for reconfigure|\
            rejecting member add",
        ..TROUBLE
    },
    Problem {
        name: "learner-behind",
        means: "a learner has not caught up yet",
        answer: Some("new-member"),
        phrases: "can only promote a learner member|too many learner members|rpc not supported for learner",
        ..TROUBLE
    },
    Problem {
        name: "too-large",
        means: "a request or a message is larger than its limit",
        advice: "Send smaller values, or raise the limit on all servers.",
        phrases: "etcdserver: request is too large|received message larger than max|\
            put failed due to value being too large",
        ..OUTSIDE
    },
    Problem {
        name: "slow-disk",
        means: "a write to disk took too long",
        answer: Some("slow-disk"),
        sign: Sign::Slow,
        phrases: "slow fdatasync|sync duration of ",
        ..TROUBLE
    },
    Problem {
        name: "late-heartbeats",
        means: "the leader did not send its heartbeats in time, because it hung or its disk or processor is too slow",
        answer: Some("slow-disk"),
        sign: Sign::Stall,
        phrases: "failed to send out heartbeat on time",
        ..TROUBLE
    },
    Problem {
        name: "clocks",
        means: "the clocks of two servers differ",
        advice: "Elections do not depend on the time of day, but leases and logs do: synchronise the clocks. A very slow \
            connection causes the same line.",
        phrases: "high clock drift|the clock difference against peer",
        ..OUTSIDE
    },
    Problem {
        name: "told-to-stop",
        means: "a server was told to stop",
        answer: Some("restart-order"),
        advice: "If you did not stop it, look at the log of the system that did, such as systemd or Kubernetes.",
        sign: Sign::Stops,
        phrases: "received signal; shutting down|signal, shutting down|stepping down as leader before shutdown|\
            graceful shutdown completed|gracefully shutting down|initiating shutdown|entering lame duck mode|\
            vault shutdown triggered",
        ..TROUBLE
    },
    Problem {
        name: "unknown-name",
        means: "the name of a server has no address",
        advice: "Check the name and the DNS. In Kubernetes, a pod that is not ready may have no name yet.",
        sign: Sign::Unreachable,
        phrases: "no such host|server misbehaving|temporary failure in name resolution",
        ..OUTSIDE
    },
    Problem {
        name: "sealed",
        means: "a server of Vault is sealed",
        advice: "It does not vote until you unseal it. If it should unseal itself, check its key service.",
        phrases: "vault is sealed",
        ..OUTSIDE
    },
    Problem {
        name: "refused",
        means: "a server cannot be reached: its port is closed",
        advice: "The server is down, or it listens at another address, or a firewall rejects the connection.",
        sign: Sign::Refused,
        phrases: "connection refused|actively refused it",
        ..OUTSIDE
    },
    Problem {
        name: "no-connection",
        means: "a server cannot be reached: its address does not answer",
        advice: "A firewall drops the packets, or the machine is down, or the server has another address now.",
        sign: Sign::Unreachable,
        phrases: "dial tcp*i/o timeout|no route to host|network is unreachable|connect: connection timed out|\
            other probes failed, network may be misconfigured|host is down|udp probes failed",
        ..OUTSIDE
    },
    Problem {
        name: "no-peers",
        means: "a server knows no other members, so it starts no election",
        advice: "This is normal before a server joins. If it stays so, check the addresses to join and the number of servers \
            that it expects.",
        phrases: "no known peers|stored unseal keys are supported, but none were found",
        ..TROUBLE
    },
    Problem {
        name: "slow-requests",
        means: "a server needs too long for its work",
        advice: "Look at its disk, its processor, its network, and the size of the requests. A few lines with about 100 ms \
            are normal.",
        sign: Sign::Slow,
        phrases: "apply request took too long|apply entries took too long|took too long to execute|took too long (|\
            server is likely overloaded|sending buffer is full|readloop processing time|\
            falling behind in health check|waiting for readindex response took too long|\
            etcdserver: too many requests|internal subscription on*took too long|\
            handler queue full, dropping message|too many pending push/pull requests|\
            timed out waiting for read index response",
        ..TROUBLE
    },
    Problem {
        name: "snapshot-fails",
        means: "a snapshot is not transferred or not installed",
        advice: "The log of the receiver says why. Check its disk, and whether the transfer of a large snapshot \
            meets a timeout.",
        phrases: "failed to install snapshot|failed to send snapshot to|installsnapshot rejected to|\
            installsnapshot to * rejected|failed to receive whole snapshot|failed to send database snapshot",
        ..TROUBLE
    },
    Problem {
        name: "no-placement",
        means: "too few servers can store a stream of JetStream",
        advice: "Compare its replicas and tags with the servers that are up and have room.",
        phrases: "no suitable peers for placement",
        ..TROUBLE
    },
    Problem {
        name: "no-majority",
        means: "a server does not reach a majority",
        answer: Some("majority-of-all"),
        advice: "Find out which servers are down or cut off, and bring them back. The cluster continues when a majority of \
            all its members is connected.",
        sign: Sign::NoMajority,
        phrases: "since quorum is not active|failed to contact quorum of nodes|has no quorum",
        ..TROUBLE
    },
    Problem {
        name: "unreachable",
        means: "a server cannot be reached",
        advice: "These lines do not say why. Look at the log of that server at the same time.",
        sign: Sign::Unreachable,
        phrases: "tcp streaming connection*i/o timeout|became inactive|prober detected unhealthy status|\
            health check for peer|failed to reach the peer|failed to contact: |failed to contact * in |\
            failed to heartbeat|failed to pipeline appendentries|failed to appendentries to|\
            failed to make requestvote rpc|error trying to connect to route|unable to get address for server|\
            has failed, no acks received|as failed, suspect timeout reached|\
            failed to re-join any previously known node|cannot fetch cluster info from peer urls|\
            failed to confirm peer status for",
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
        means: "a server asks for votes, and another one does not count it as a voter",
        advice: "Their lists of members differ, and these lines do not say why. Compare both lists with that of the \
            leader.",
        phrases: "vote request since node is not a voter",
        ..TROUBLE
    },
    Problem {
        name: "higher-term",
        means: "the leader learns of a higher term, and steps down",
        answer: Some("what-is-a-term"),
        advice: "Another server has started an election: it was cut off, or the leader was. Its log says when it heard the \
            leader last.",
        phrases: "has newer term, stopping replication",
        ..TROUBLE
    },
    Problem {
        name: "leader-not-heard",
        means: "a server starts an election, while another one still knows a leader",
        advice: "This is normal just after a leader fails. If it repeats, check the load of the first server, its \
            connection to the leader, and whether all servers have the same timeouts.",
        phrases: "vote request*since we have a leader|ignored msgvote*lease is not expired",
        ..TROUBLE
    },
    Problem {
        name: "no-leader",
        means: "a server knows no leader",
        answer: Some("no-leader"),
        phrases: "etcdserver: no leader|no cluster leader|no known leader|no metadata leader|\
            election timeout reached, restarting election|jetstream system temporarily unavailable|no leader at term|\
            has not established contact with a meta leader",
        ..TROUBLE
    },
    Problem {
        name: "lost-leader",
        means: "a server lost its leader",
        advice: "These lines do not say why. Look at the log of the old leader just before: it may have stopped, or have a \
            slow disk, or have been cut off.",
        answer: Some("leader-crashes"),
        phrases: "heartbeat timeout reached, starting election|heartbeat timeout from |etcdserver: leader changed|\
            cluster leadership lost|leadership lost, stopping|leadership lost while committing",
        ..TROUBLE
    },
    Problem {
        name: "timed-out",
        means: "a request was not committed in time",
        answer: Some("no-answer"),
        advice: "The cluster had no leader, no majority, or a slow disk. The logs of the servers say which.",
        phrases: "etcdserver: request timed out|timed out enqueuing operation|failed to publish local member",
        ..TROUBLE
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
        advice: "One election is normal, and these lines name no cause. If elections repeat, look for a server that is down, \
            cut off or slow.",
        phrases: "is starting a new election at term|became candidate at term|entering candidate state|\
            message with higher term from|lost leader * at term",
        ..ROUTINE
    },
];
