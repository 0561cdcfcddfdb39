//! Effects with several possible causes.

use super::LineContext::{After, Leaderless, Near, SameLine, Then, Without};
use super::{LastResort, OUTSIDE, Problem, Sign, TROUBLE};

pub(super) const ROWS: &[Problem] = &[
    Problem {
        name: "log-not-stored",
        means: "a server cannot write to the store of its Raft log",
        advice: "The end of the line is the error of the store. Check the disk and its file system, and otherwise \
            suspect a damaged file or a bug of the store. A leader steps down after a failed write, so elections may \
            only be an effect.",
        phrases: "failed to commit logs: |failed to append to logs: |failed to persist vote: |\
            failed to clear log suffix: |failed to compact logs: ",
        ..TROUBLE
    },
    Problem {
        name: "cannot-lead",
        means: "a server wins an election, and cannot finish its setup as the leader",
        advice: "The rest of the line says why. Usually a part such as the CA provider, a configuration entry, an \
            audit device or a plugin fails, and each new leader meets the same error. If it is a timeout or a lost \
            leadership, look for a slow disk or network.",
        phrases: "failed to establish leadership|post-unseal setup failed",
        ..TROUBLE
    },
    Problem {
        name: "peers-forgotten",
        means: "a server has old data, and knows no other members",
        advice: "Probably it left the cluster when it stopped, by a leave command, leave_on_terminate, or Ctrl-C in \
            old versions. A leader adds it again. If all have left, none bootstraps again: follow the outage guide of \
            your system.",
        anchor: "no-peers",
        context: &[After("had-state"), Without("has-leader")],
        ..TROUBLE
    },
    Problem {
        name: "no-peers",
        means: "a server knows no other members, so it starts no election",
        advice: "This is normal before a server joins. In a new cluster, fewer servers than bootstrap_expect have \
            found each other, or none has this setting: check that number, the addresses to join, and the ports. If \
            the cluster worked before, its servers left it when they stopped, and do not bootstrap again.",
        phrases: "no known peers|enablesinglenode disabled",
        ..TROUBLE
    },
    Problem {
        name: "unanswered-elections",
        means: "a server repeats its election, and no line shows a winner",
        answer: Some("majority-of-all"),
        advice: "If this lasts, it probably reaches too few members: they are down, overloaded or behind a firewall, \
            or its list has old addresses or members that never started. Slow and failed requests can be an effect of \
            this. Compare its list of members with the servers that run.",
        anchor: "campaigns",
        context: &[
            Then("campaigns"),
            Near("asks-for-vote"),
            Leaderless,
            Without("vote-refused|leader-not-heard|hangs-up"),
        ],
        ..TROUBLE
    },
    Problem {
        name: "long-without-leader",
        means: "a candidate has had no entry of a leader for many terms",
        answer: Some("majority-of-all"),
        advice: "It probably reaches no majority. Usually members are down, or one was added and never started: one \
            of two is not enough. If all run, check their peer addresses and port 2380.",
        anchor: "many-terms",
        context: &[Leaderless, Without("vote-refused|leader-not-heard|hangs-up")],
        ..TROUBLE
    },
    Problem {
        name: "slow-requests",
        means: "a server needs too long for its work",
        advice: "Most often its disk is too slow: look at the durations of fsync. Otherwise it lacks processor time or \
            memory, a client reads very many keys, the store needs a defragmentation, or the network is slow. Without \
            a leader, each request takes too long. A few lines with about 100 ms are normal.",
        sign: Sign::Slow,
        phrases: "apply entries took too long|took too long to execute|took too long (|server is likely overloaded|\
            waiting for the applied index took too long|avoid queries with large range|apply request took too long|\
            range request took too long|tick missed to fire|timed out sending read state",
        ..TROUBLE
    },
    Problem {
        name: "large-state",
        means: "the snapshot of a server has more than a gigabyte",
        advice: "This alone is no fault. Each start and each new follower must load all of it, which needs time and \
            memory, and can exceed timeouts. Find out what fills the store, such as dead jobs, leases or keys that \
            nobody removes.",
        anchor: "large-snapshot",
        context: &[Without("no-majority|no-winner")],
        ..TROUBLE
    },
    Problem {
        name: "applies-late",
        means: "a server of Nomad has not yet applied the entries that its work needs",
        advice: "After a start, it still restores its snapshot and catches up. Otherwise its disk or processor is too \
            slow for the number of writes.",
        phrases: "timeout waiting for raft index|timed out after*waiting for index|sync wait timeout reached|\
            unable to catch up to last eval",
        ..TROUBLE
    },
    Problem {
        name: "no-snapshot",
        means: "the leader of JetStream has no snapshot for a follower that lacks old entries",
        advice: "Usually that server came back without its store or with another server_name. Give each server a \
            persistent volume, also for streams in memory, and a name that stays. Old versions also had bugs here.",
        phrases: "snapshot to follower*no snapshot available",
        ..TROUBLE
    },
    Problem {
        name: "snapshot-rejected",
        means: "a follower answers the snapshot of its leader with an error",
        advice: "The log of that follower says why. Usually it has an older version that cannot read the snapshot, or \
            its disk is full.",
        phrases: "installsnapshot rejected to|installsnapshot to * rejected|\
            failed to be sent out*internal server error",
        ..TROUBLE
    },
    Problem {
        name: "snapshot-fails",
        means: "a snapshot is not transferred or not installed",
        advice: "The end of the line and the log of the receiver say why. A closed connection often means that a \
            large snapshot has met a timeout, on a slow network or disk. For other errors, suspect the disk of the \
            receiver, another version or a bug.",
        phrases: "failed to install snapshot|failed to send snapshot to|failed to receive whole snapshot|\
            failed to send database snapshot|failed to copy snapshot|failed to restore snapshot|\
            snapshotting taking too long|failed to save incoming database snapshot|failed to send merged snapshot|\
            database snapshot*failed to be sent out|snapshotting is taking more than|\
            error sending snapshot to follower|raft error when restoring snapshot|\
            failed to decode raft message*i/o timeout|failed to stream snapshot",
        ..TROUBLE
    },
    Problem {
        name: "expired-messages",
        means: "JetStream discards a replica of a stream, and copies it again",
        advice: "Up to early releases of NATS 2.9, messages have usually expired while the server was down. Later \
            ones, up to 2.10.14, report this mismatch when the replica repeatedly fails to catch up. Upgrade.",
        phrases: "first sequence mismatch",
        ..TROUBLE
    },
    Problem {
        name: "replica-differs",
        means: "a replica of a stream does not match its leader, or does not catch up",
        advice: "Usually a bug of this version has put its sequence numbers or its log out of step with the leader, \
            often after a restart, a hard stop or a rejected message. Upgrade to the newest patch release. A lost \
            volume or a broken route causes this, too.",
        phrases: "last sequence mismatch|resetting stream cluster state|detected bad stream state|\
            catchup for stream*errored|expected first catchup entry|got an error loading * index|resetting wal state|\
            error storing entry to wal|error applying*entries to|stream state encountered internal inconsistency|\
            appendentry did not match|jetstream failed to store a msg|consumer create failed, could not locate stream|\
            error on store update from snapshot|error loading message for catchup|catchup for stream*resetting first|\
            jetstream cluster could not decode|got stream sequence mismatch|expected sequence does not match store|\
            requested sequence*was larger th|could not find a starting entry for catchup|\
            request from follower for*index|wrong sequence for skipped msg|error applying jetstream cluster*entries|\
            got an error applying commit|got error on apply commit",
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
        name: "stream-without-majority",
        means: "a stream or consumer of JetStream has no majority of its replicas",
        answer: Some("majority-of-all"),
        advice: "This is normal for some seconds during a restart. Otherwise too many of its servers are down or cut \
            off (one of two is too many), or came back with another server_name or without their store. If all are up \
            and it stays so, suspect a bug: many versions left replicas stuck after restarts.",
        sign: Sign::NoMajority,
        phrases: "has no quorum",
        ..TROUBLE
    },
    Problem {
        name: "no-majority",
        means: "a server does not reach a majority",
        answer: Some("majority-of-all"),
        advice: "Find out which servers are down or cut off, and bring them back: members that are gone or renamed but \
            were never removed count, too, and one of two servers is no majority. If all are up, their replies come \
            too late: look for a slow disk, an overloaded processor or a slow network, or raise the timeouts.",
        sign: Sign::NoMajority,
        phrases: "since quorum is not active|failed to contact quorum of nodes",
        ..TROUBLE
    },
    Problem {
        name: "no-route",
        means: "a server of NATS Streaming gets no reply of Raft from a member",
        advice: "Its messages travel over NATS. Either the routes do not connect all servers (name each one, and no \
            load balancer), or that member is down, or it is an old node id that still counts for the majority. Give \
            each server a fixed cluster_node_id.",
        sign: Sign::Unreachable,
        phrases: "raft: failed to*nats: timeout|raft: failed to*nats: no responders|natslog: read timeout",
        ..TROUBLE
    },
    Problem {
        name: "late-votes",
        means: "votes arrive only after the next election has begun",
        advice: "Usually a slow disk, a busy machine or the network delays them by more than the election timeout. \
            Remove this delay, or raise the timeout.",
        phrases: "ignored a msgvoteresp message with lower term",
        ..TROUBLE
    },
    Problem {
        name: "call-timeout",
        means: "an agent of Consul stops waiting for the reply to a call",
        advice: "If the servers are healthy and this began with an upgrade, the timeout of the agent probably ends \
            blocking or long queries too early: raise limits.rpc_client_timeout, or upgrade. Otherwise the server is \
            overloaded or cut off.",
        anchor: "call-times-out",
        context: &[Without("gossip|unreachable|lost-leader|no-leader|session-fails")],
        ..TROUBLE
    },
    Problem {
        name: "no-reply",
        means: "a server does not answer in time",
        advice: "It hangs or is overloaded, often by a slow disk, or the network is cut or loses packets, for example \
            with a wrong MTU. Look at its log and its load at the same time.",
        sign: Sign::Silent,
        phrases: "tcp streaming connection*i/o timeout|read tcp*i/o timeout|write tcp*i/o timeout|\
            appendentries*i/o timeout|failed to heartbeat*i/o timeout|requestvote rpc*i/o timeout|\
            i/o deadline reached|yamux: keepalive failed|router connection closed: stale connection|\
            error getting server health*deadline exceeded|failed retrieving server health|\
            last request still outstanding|connection write timeout|read tcp*connection timed out|\
            write tcp*connection timed out|conn accept failed*keepalive timeout",
        ..TROUBLE
    },
    Problem {
        name: "hangs-up",
        means: "a server closes a connection without a reply",
        advice: "Once, this is a server that stops or restarts. If it repeats, only one end uses TLS, or the other end \
            rejects the certificate or the address, often behind NAT or a proxy. The log of that server says which.",
        sign: Sign::Unreachable,
        phrases: "failed to heartbeat*eof|failed to appendentries*eof|requestvote rpc*eof|rpc error making call: eof|\
            rpc error: eof|rpc error: stream closed|could not connect: eof|rpc error*connection reset by peer|\
            rpc error*connection was forcibly closed|failed to get conn: eof",
        ..TROUBLE
    },
    Problem {
        name: "full-buffer",
        means: "a server drops messages, because their receiver does not take them in time",
        advice: "Most often that server is down or cut off, although the line blames the network. Otherwise it is \
            slow, or the network is too slow for the traffic.",
        sign: Sign::Slow,
        phrases: "sending buffer is full|receiving buffer is full|sender buffer entries to",
        ..TROUBLE
    },
    Problem {
        name: "leader-not-ready",
        means: "a leader has not finished its setup, and refuses consistent reads",
        advice: "This is normal for a moment after an election or a restore. If it lasts, the leader still applies \
            old entries, or its setup fails or hangs, which can be a bug. Look for \"failed to establish leadership\" \
            in its log, and restart it.",
        phrases: "not ready to serve consistent reads",
        ..TROUBLE
    },
    Problem {
        name: "slow-read",
        means: "a read waits too long for the leader and a majority",
        advice: "Usually the cluster has no leader or no majority, or a disk or the network is slow. Check that all \
            members are up, and then the durations of fsync and the round trips.",
        sign: Sign::Slow,
        phrases: "waiting for readindex response took too long|timed out waiting for read index response|\
            ignored out-of-date read index|agreement among raft nodes before",
        ..TROUBLE
    },
    Problem {
        name: "gossip",
        means: "a server misses the probes of the others",
        advice: "If it is up, the gossip port is often closed for UDP or TCP in one direction, or it advertises an \
            address that the others cannot reach. Otherwise it is overloaded, or the network loses packets. After the \
            restart of a container, old entries of conntrack can block UDP for minutes.",
        sign: Sign::Unreachable,
        phrases: "has failed, no acks received|as failed, suspect timeout reached|refuting a suspect message|\
            refuting a dead message|failed fallback*ping|failed tcp fallback ping|memberlist: failed ping|\
            memberlist: failed udp ping",
        ..TROUBLE
    },
    Problem {
        name: "cut-off-candidate",
        means: "a server repeats its election, while the others still have a leader",
        advice: "It gets no heartbeats. If the leader still lists it as a member, the network between the two is \
            probably cut, perhaps in one direction. If not, it has left or was removed, and still runs.",
        anchor: "leader-not-heard",
        context: &[Near("no-winner")],
        ..TROUBLE
    },
    Problem {
        name: "late-follower",
        means: "a follower does not answer the leader in time",
        advice: "If this comes and goes, its disk or processor is probably overloaded, or the latency of the network \
            is too high for the timeouts: give it more resources, or raise raft_multiplier. If the time in the lines \
            keeps growing, it is down or cut off.",
        anchor: "late-contact",
        context: &[Without("replication-fails")],
        ..TROUBLE
    },
    Problem {
        name: "peer-down-no-store",
        means: "etcd does not answer its client, and does not reach a member",
        answer: Some("majority-of-all"),
        advice: "Probably it has no majority: one of two servers is not enough. Start the members that are down. If \
            they run, check port 2380 between the servers.",
        anchor: "probe-fails",
        context: &[Near("store-not-ready|not-started|client-retries"), Without("has-leader")],
        ..TROUBLE
    },
    Problem {
        name: "unreachable",
        means: "a server cannot be reached",
        advice: "These lines do not say why. If they go on, it is down, cut off, or gone and still in the list of \
            members. If they come and go, its disk or processor is overloaded, or it is too far away for the timeouts. \
            Look at the log of that server at the same time.",
        sign: Sign::Unreachable,
        phrases: "became inactive|prober detected unhealthy status|health check for peer|failed to reach the peer|\
            failed to contact: |failed to contact * in |failed to heartbeat|failed to pipeline appendentries|\
            failed to appendentries to|failed to make requestvote rpc|error trying to connect to route|\
            failed to reach member|cannot get the version of member|failed to dial * on stream|\
            failed to get cluster response|could not get cluster response|lead thread didn't get connection|\
            did not receive all*info results|the connection to peer * is unhealthy|snapshot failed, resumed sending|\
            did not receive stream info results|did not receive consumer info results|\
            error connecting to*plicit gateway|error trying to connect as leafnode|failed to confirm peer status|\
            heartbeat time out peer|failed to get version*remote-member-id|failed to contact\",\"|\
            failed to start pipeline replication",
        ..TROUBLE
    },
    Problem {
        name: "forwarding",
        means: "a standby server of Vault cannot forward a request to the active one",
        advice: "This is normal for a moment while the active server stops or changes. If it stays so, check \
            cluster_addr of the active server, and that its port 8201 is open, with no proxy that ends TLS.",
        sign: Sign::Unreachable,
        phrases: "error during forwarding rpc|error during forwarded rpc request|error sending echo request",
        ..TROUBLE
    },
    Problem {
        name: "closed",
        means: "the connection to a server closed",
        advice: "These lines do not say why. Look at the log of that server at the same time.",
        sign: Sign::Closed,
        phrases: "lost tcp streaming connection|lost the tcp streaming connection|router connection closed",
        minor_if: &[Then("trouble-after-start")],
        ..TROUBLE
    },
    Problem {
        name: "member-readdressed",
        means: "the leader gives a member another address",
        advice: "This is normal if that server has moved. Otherwise two servers have the same node id, and replace \
            each other in the list of members.",
        phrases: "raft: updating peer: ",
        ..TROUBLE
    },
    Problem {
        name: "caller-gone",
        means: "the other end of a connection leaves in the middle of a request",
        advice: "Usually it has stopped, or has given up because this server or the network is too slow. A health \
            check at the port of Raft causes the same line.",
        phrases: "failed to decode incoming command|failed to flush response",
        ..TROUBLE
    },
    Problem {
        name: "stranger",
        means: "a member of etcd is called by a peer that is not in its list of members",
        advice: "This is normal for a moment while it starts or stops. If it stays so, it was usually added to a \
            cluster and then started without --initial-cluster-state existing, or with an old data directory. \
            Otherwise the peer was removed and still runs.",
        phrases: "failed to find member * in cluster|failed to find remote peer in cluster|fail to find sender|\
            could not recognize local member",
        ..TROUBLE
    },
    Problem {
        name: "not-a-voter",
        means: "two servers have different lists of members or voters",
        advice: "This is normal for a moment after a change. If it stays so, one of them was removed, is not yet a \
            voter, or has missed the change. Compare both lists with that of the leader.",
        phrases: "vote request since node is not a voter|failed to find local node|does not have local node|\
            cannot detect the current leader server id|unknown remote peer target",
        ..TROUBLE
    },
    Problem {
        name: "old-candidate",
        means: "a candidate is rejected, because its log is behind",
        advice: "This is normal once. If it repeats and there is no leader, the server with the newer log usually \
            starts no election: it has left the cluster, or has another list of members. Compare the lists of all \
            servers.",
        phrases: "since our last index is greater|since our last term is greater",
        ..TROUBLE
    },
    Problem {
        name: "rejects-entries",
        means: "a follower of etcd rejects the entries of its leader more than once",
        advice: "A few such lines are normal after a restart. If its last index does not grow, it has probably lost \
            its data directory, or messages to it get lost.",
        anchor: "append-rejected",
        context: &[Then("append-rejected")],
        ..TROUBLE
    },
    Problem {
        name: "conflict-after-snapshot",
        means: "a follower gets a snapshot, and has an entry that conflicts with the log of the leader",
        advice: "Once, the snapshot repairs this. If it repeats, old entries probably survive each snapshot, a bug of \
            old versions of hashicorp/raft: upgrade. Otherwise the follower has data from another cluster or from \
            before a recovery.",
        anchor: "terms-differ",
        context: &[Near("copies-snapshot|installs-snapshot")],
        ..TROUBLE
    },
    Problem {
        name: "follower-ahead",
        means: "a follower has a longer log than its leader expects, and lacks an earlier entry",
        advice: "The follower has already replaced them by a snapshot. If this repeats, it has probably kept its old \
            data while the others began a new cluster or were restored, or it meets a bug of old versions. Compare \
            the last indexes, and copy its files before any repair.",
        anchor: "longer-log",
        ..TROUBLE
    },
    Problem {
        name: "follower-behind",
        means: "a follower lacks entries that the leader expects",
        answer: Some("endless-snapshots"),
        advice: "This is normal once for a new or restarted server, which then gets older entries or a snapshot. If it \
            repeats, the follower is too slow, or a large snapshot takes longer than the leader keeps its entries: \
            raise the number of trailing logs, or write less.",
        phrases: "failed to get previous log|failed to get log*log not found|rejected, sending older logs|\
            previous log term mis-match",
        minor_if: &[After("no-winner")],
        ..TROUBLE
    },
    Problem {
        name: "higher-term",
        means: "the leader learns of a higher term, and steps down",
        answer: Some("what-is-a-term"),
        advice: "Another server has started an election: it was cut off, or the leader was. Its log says when it \
            heard the leader last.",
        phrases: "has newer term, stopping replication|new leader elected, stepping down|\
            msgappresp message with higher term|detected another leader with higher term",
        ..TROUBLE
    },
    Problem {
        name: "leader-not-heard",
        means: "a server starts an election, while another one still knows a leader",
        advice: "This is normal just after a leader fails. If it repeats, the first server gets no heartbeats: it has \
            left or was removed and still runs, or it is overloaded or cut off from the leader, or its timeouts are \
            shorter.",
        phrases: "vote request*since we have a leader|ignored msgvote*lease is not expired|\
            rejecting vote from*since we have a leader|ignored msgprevote*lease is not expired|\
            ignored vote from*lease is not expired",
        ..TROUBLE
    },
    Problem {
        name: "observer",
        means: "a server of JetStream is an observer, and knows no leader for its metadata",
        advice: "A leaf node that shares the system account waits for its hub, and starts no election. Connect the \
            hub, or give the leaf cluster its own domain and extension_hint: no_extend.",
        anchor: "observes",
        context: &[Then("no-meta-leader"), Without("has-meta-leader")],
        ..TROUBLE
    },
    Problem {
        name: "no-routes",
        means: "a server of JetStream has no route to another server",
        advice: "This is normal for some seconds after a start. One server alone elects nobody. Check the names and \
            the port of its routes, and that the others run: Kubernetes must start the pods in parallel, and publish \
            their names before they are ready.",
        phrases: "waiting for routing to be established",
        minor_if: &[Then("has-route")],
        ..TROUBLE
    },
    Problem {
        name: "no-meta-leader",
        means: "a server of JetStream knows no leader for its metadata",
        answer: Some("majority-of-all"),
        advice: "This is normal for some seconds after a start. A leader needs a majority of all servers that the \
            cluster has ever known, also renamed and retired ones, until you run peer-remove. Check that they are up \
            with JetStream, and that their routes connect all of them. One server alone elects nobody, so Kubernetes \
            must start the pods in parallel.",
        phrases: "no metadata leader|has not established contact with a meta leader|\
            jetstream system temporarily unavailable|no cluster meta leader found",
        ..TROUBLE
    },
    Problem {
        name: "consumer-gone",
        means: "the health check of JetStream asks for a consumer that does not exist",
        advice: "Once, this is a race with the creation or deletion of a consumer, and does no harm. If it stays so, \
            the metadata has a consumer that this server could not create. Newer patch releases repair bugs of both \
            kinds.",
        phrases: "is not current: consumer not found",
        ..TROUBLE
    },
    Problem {
        name: "not-current",
        means: "a server of JetStream is behind its leader",
        advice: "After a start, catching up takes long with many streams or consumers or a slow disk, so give its \
            health check enough time. If the applied index does not grow, suspect a bug of this version.",
        phrases: "falling behind in health check|jetstream*is not current|still recovering meta layer",
        ..TROUBLE
    },
    Problem {
        name: "entry-refused",
        means: "the state machine rejects a committed request",
        advice: "Once, this is usually a race with a deletion, and a restart repeats the old line. If it goes on, a \
            bug has probably left records that contradict each other. Look at the job, volume or node in the line, \
            and upgrade.",
        phrases: "nomad.fsm: * failed: |fsm: ensureregistration failed",
        minor_if: &[Near("no-winner|no-leader|lost-leader|leader-queue")],
        ..TROUBLE
    },
    Problem {
        name: "request-crashes",
        means: "the handler of a request crashes",
        advice: "This is a bug of this version, which a certain request or setting triggers. The server goes on, and \
            the client sees a closed connection. Upgrade.",
        phrases: "http: panic serving|http2: panic serving",
        overrides: Some("crashed"),
        ..TROUBLE
    },
    Problem {
        name: "unknown-error",
        means: "Raft or its state machine reports an error that is not a known problem",
        advice: "Start with this line: its last part is the innermost error. Look for these words in the notes of \
            newer versions.",
        anchor: "error-of-raft",
        ..TROUBLE
    },
    Problem {
        name: "votes-refused",
        means: "a server repeatedly gets no pre-votes, and no line shows a failed connection",
        advice: "Probably the others have a leader that does not reach this server: a firewall blocks its port of \
            Raft in one direction, or the list of members lacks its address. The log of the leader says which.",
        anchor: "pre-vote-lost",
        context: &[Then("pre-vote-lost"), Leaderless, Without("vote-request-fails|unknown-member")],
        ..TROUBLE
    },
    Problem {
        name: "no-winner",
        means: "an election ends without a leader",
        answer: Some("no-leader"),
        advice: "If this repeats, the server reaches no majority of its list of members. Usually too many of them are \
            down, were replaced without a removal, or have new addresses, or a firewall blocks them. The list comes \
            from the data directory, so an old directory brings old members. Compare that list with the servers that \
            run.",
        last_resort: Some(LastResort::Recover),
        phrases: "election timeout reached, restarting election|pre-vote campaign failed",
        ..TROUBLE
    },
    Problem {
        name: "not-started",
        means: "a server that starts does not reach its cluster",
        answer: Some("majority-of-all"),
        advice: "It waits for a majority of all members, so one of two cannot start alone. Start the others, and check \
            that a firewall leaves their peer port open (2380 in etcd), and that the data directory is not from an \
            attempt with other addresses. A very slow disk causes this, too.",
        phrases: "failed to publish local member|publish error: etcdserver|publish error: context deadline",
        ..TROUBLE
    },
    Problem {
        name: "deposed-at-once",
        means: "a server wins an election and loses its leadership, and no line shows a failed connection",
        advice: "If this repeats within a second of each election, it probably receives its own heartbeats: its list \
            of members also has it under an old or second address or id. Bind and advertise one fixed address, and \
            compare the list with it. Otherwise look for a slow disk or network.",
        anchor: "first-write-lost",
        context: &[
            After("enters-leader"),
            Without("no-majority|higher-term|unreachable|told-to-stop|leaves|transfer|removed"),
        ],
        ..TROUBLE
    },
    Problem {
        name: "flapping",
        means: "a leadership ends more than once",
        advice: "If this happens within minutes and without restarts, heartbeats usually come too late, because heavy \
            traffic, a slow disk, a busy processor or the latency of the network delays them. Reduce the load, or \
            raise the timeouts of Raft.",
        anchor: "steps-down",
        context: &[Then("steps-down"), Then("has-leader"), Without("told-to-stop|leaves|transfer")],
        ..TROUBLE
    },
    Problem {
        name: "no-second-bootstrap",
        means: "a server finds old data, begins no new cluster, and knows no leader",
        advice: "It uses its stored list of members, and not bootstrap_expect. If this lasts, most of these members \
            are probably gone or have new addresses: compare the line \"initial configuration\" with the servers that \
            run.",
        anchor: "keeps-old-data",
        context: &[Then("no-leader"), Without("has-leader")],
        ..TROUBLE
    },
    Problem {
        name: "leader-queue",
        means: "a write times out before the leader takes it",
        advice: "Usually its disk has stalled or is too slow for the writes. It can still send heartbeats, so no \
            other server takes over. Look at the latency of its disk, and at the number and size of writes.",
        phrases: "timed out enqueuing operation",
        ..TROUBLE
    },
    Problem {
        name: "no-active-vault",
        means: "a server of Vault knows no active server",
        answer: Some("no-leader"),
        advice: "Run vault status on each server: a majority must be up and unsealed. If it is, a node_id or a \
            cluster_addr probably differs from the stored list of members, after a change, a migration or a restore.",
        anchor: "no-active-server",
        ..TROUBLE
    },
    Problem {
        name: "dqlite",
        means: "dqlite has no leader, or crashes",
        advice: "It needs a majority of its servers. In k3s it was experimental, and often failed without the first \
            server: embedded etcd replaces it since 1.19.",
        phrases: "no available dqlite leader|assertion failed: db->",
        ..TROUBLE
    },
    Problem {
        name: "no-leader",
        means: "a server knows no leader",
        answer: Some("no-leader"),
        advice: "These lines show only the effect: the cause is in the lines of Raft on the servers. A new cluster \
            waits until bootstrap_expect servers with the same value have joined. An old one has usually lost its \
            majority: members are down, have left, or have new addresses. If the leader comes and goes, look for a \
            slow disk, processor or network.",
        phrases: "etcdserver: no leader|no cluster leader|no known leader|no leader at term|health false; no leader|\
            health error; no leader|active cluster node not found|node not active but active node not found|\
            etcd member * has no leader|lost contact with nomad quorum|no active vault instance|\
            message\":\"during leader election",
        ..TROUBLE
    },
    Problem {
        name: "no-rejoin",
        means: "a server that starts reaches none of the members that it knew",
        advice: "This does no harm if it is the only server, or joins later. Otherwise the others were down or cut off \
            at that moment, or have new addresses: it tries this only once, so set retry_join. The line does not say \
            why a cluster has no leader.",
        sign: Sign::Unreachable,
        phrases: "failed to re-join any previously known node",
        ..TROUBLE
    },
    Problem {
        name: "lost-leader",
        means: "a server lost its leader",
        answer: Some("leader-crashes"),
        advice: "This line does not say why. Look at the log of the old leader just before: it may have stopped, \
            handed over or been cut off. If this repeats, its disk, its processor or the network is usually too slow \
            for the timeouts.",
        phrases: "heartbeat timeout reached, starting election|heartbeat timeout from |etcdserver: leader changed|\
            cluster leadership lost|leadership lost, stopping|leadership lost while committing|node is not the leader|\
            failed to wait for barrier|possibly due to previous leader failure|server lost leadership",
        ..TROUBLE
    },
    Problem {
        name: "broker-off",
        means: "a server of Nomad asks for work, and no leader hands it out",
        advice: "This is normal for a moment while the leader changes. If it lasts, there is no stable leader, or the \
            leader has not finished its setup, which was a bug of old versions: then restart it.",
        phrases: "eval broker disabled|plan queue is disabled",
        ..TROUBLE
    },
    Problem {
        name: "timed-out",
        means: "a request was not committed in time",
        answer: Some("no-answer"),
        advice: "Usually a disk is too slow or the servers are overloaded. Otherwise the cluster had no leader or no \
            majority, as with one of two members. The logs of the servers say which.",
        phrases: "etcdserver: request timed out|raft proposal dropped",
        ..TROUBLE
    },
    Problem {
        name: "lease-lost",
        means: "a program of Kubernetes cannot renew its lease in time",
        advice: "This is not an election of Raft. Its store answered too late: usually etcd has a slow disk, too \
            little processor time, or no majority.",
        phrases: "leaderelection lost|failed to renew lease*context deadline|failed to renew lease*timed out waiting|\
            failed to update lock*context deadline|error retrieving resource lock*context deadline",
        anchor: "unreachable-code",
        context: &[Near("holds-lease")],
        ..TROUBLE
    },
    Problem {
        name: "slow-store",
        means: "requests of Kubernetes wait long for their store",
        advice: "Usually etcd or the database has a slow disk or too little processor time. A few lines below a second \
            do no harm, but after about ten seconds a controller loses its lease, and k3s exits.",
        phrases: "trace[*(total time: |trace[*s] end",
        ..TROUBLE
    },
    Problem {
        name: "etcd-not-listening",
        means: "etcd does not listen on this machine",
        advice: "This is only an effect: etcd has not started, or listens at another address. Its own earlier lines \
            say why. In k3s, it usually cannot join the other servers at ports 2379 and 2380, or was given an \
            external address that the machine does not have.",
        overrides: Some("refused"),
        phrases: "127.0.0.1:2379: connect: connection refused|127.0.0.1:2379: getsockopt: connection refused",
        ..TROUBLE
    },
    Problem {
        name: "client-rejected",
        means: "etcd closes the connection of its client",
        advice: "Usually the server expects TLS, and the client uses none. Give etcdctl an https endpoint, --cacert, \
            --cert and --key.",
        phrases: "retrying of unary invoker failed*deadlineexceeded*connection closed|error reading server preface",
        ..OUTSIDE
    },
    Problem {
        name: "store-not-ready",
        means: "etcd does not answer its client",
        advice: "Usually etcd waits for a majority of its members: check that the other servers are up (one of two is \
            not enough), and that ports 2379 and 2380 are open. Otherwise its disk is too slow, or it still loads a \
            large store. If the client is etcdctl, first check its endpoint, https and its certificates.",
        phrases: "failed to test data store connection|failed to test etcd connection|\
            failed to check local etcd status|waiting for etcd server to become|\
            retrying of unary invoker failed*context deadline exceeded|unhealthy: failed to commit proposal|\
            authentication handshake failed: context deadline|failed to get etcd status|\
            client: endpoint * exceeded header timeout|etcd cluster is unavailable|health false; range fail|\
            health false; qget fails|health error; qget failed|error creating storage factory: context deadline",
        ..TROUBLE
    },
    Problem {
        name: "lease-expired",
        means: "a lease of etcd no longer exists",
        advice: "It has expired or was revoked. Usually its client did not renew it in time, because etcd was slow or \
            had no leader, or the client hung. The client must get a new lease.",
        phrases: "requested lease not found|lease_revoke*lease not found",
        ..TROUBLE
    },
    Problem {
        name: "auth-token",
        means: "a member of etcd does not know the token of a client",
        advice: "A simple token expires, and a member that has restarted or is new does not have it. Let the client \
            log in again, or use JWT tokens.",
        phrases: "auth: invalid auth token|auth/store.go*invalid auth token|etcdserver: invalid auth token",
        ..TROUBLE
    },
    Problem {
        name: "no-consul",
        means: "a server does not reach the agent of Consul on its machine",
        advice: "This matters only if it uses Consul, as Nomad does to find its servers. Start that agent and check \
            its address and token, or name the servers in retry_join.",
        overrides: Some("refused"),
        phrases: "dial tcp 127.0.0.1:8500|unable to query consul datacenters",
        ..OUTSIDE
    },
    Problem {
        name: "no-servers",
        means: "an agent knows no server of its cluster or region",
        advice: "Check its addresses to join, the name of the datacenter or region, the ports, and the addresses that \
            the servers advertise. Another datacenter or region needs the WAN gossip or its mesh gateways. A client \
            of Nomad without a region asks for \"global\".",
        phrases: "no known consul servers|no path to region|no path to datacenter|error registering*no servers|\
            no path found to region|rpc request for region*no path found|remote dc has no server currently reachable|\
            currently failing as no path was found",
        ..TROUBLE
    },
    Problem {
        name: "gives-up",
        means: "a server exits, because a step does not finish in time",
        advice: "The line names the step. In k3s, it usually waits for its store: etcd has a slow disk or no \
            majority. The warnings before it say which.",
        anchor: "fatal",
        context: &[SameLine("waits-in-vain")],
        ..TROUBLE
    },
    Problem {
        name: "exits",
        means: "a server has exited with an error",
        advice: "This line of systemd shows only the effect. The cause is in the last lines that the server wrote \
            before it: journalctl -u NAME shows them.",
        phrases: "code=exited, status=1/failure|code=exited, status=2/|start request repeated too quickly",
        ..TROUBLE
    },
];
