//! The bugs, limits and errors of NATS alone.

use super::{BACKGROUND, GRAVER};
use crate::problems::LineContext::{Near, NotInLine, Then, Without};
use crate::problems::clues::clue;
use crate::problems::{OUTSIDE, Problem, TROUBLE};

pub(super) const ROWS: super::SystemRows = super::SystemRows { causes: CAUSES, symptoms: SYMPTOMS, clues: CLUES };

const CAUSES: &[Problem] = &[
    Problem {
        name: "route-pools",
        means: "two servers of NATS have different pools of routes",
        advice: "Give pool_size and accounts in the block cluster the same values on all servers.",
        phrases: "mismatch route pool size|invalid route pool index|no route for account",
        ..OUTSIDE
    },
    Problem {
        name: "name-with-spaces",
        means: "the name of a server, cluster or gateway of NATS has a space",
        advice: "NATS rejects such names since 2.11, and for a leaf since 2.10.19. JetStream takes a renamed server \
            for a new member, so rename one at a time, and remove its old name with peer-remove.",
        phrases: "server name cannot contain spaces|cluster name cannot contain spaces|\
            gateway name cannot contain spaces",
        ..OUTSIDE
    },
    Problem {
        name: "renamed-server",
        means: "a server of JetStream seems to restart with its old store and another name",
        advice: "If both starts are of one server, it is now a new member. Its old name still counts for the \
            majority, and its streams belong to that name. Copy its store, return to the old server_name, and remove \
            the new name with peer-remove.",
        anchor: "other-name",
        context: &[Then("has-metadata")],
        minor_if: &[GRAVER],
        ..TROUBLE
    },
    Problem {
        name: "needs-restart",
        means: "NATS cannot change a setting by a reload",
        advice: "It keeps its old settings. Restart the servers, one at a time. If you did not change the setting in \
            the line, it probably comes from a flag or a default: write it into the file.",
        phrases: "config reload not supported for|config reload does not support",
        minor_if: BACKGROUND,
        ..OUTSIDE
    },
    Problem {
        name: "system-account",
        means: "JetStream is switched on for the system account",
        advice: "This account is only for the servers and their monitoring. Remove jetstream from it, and use another \
            account for streams.",
        phrases: "enable jetstream on the system account|jetstream can not be enabled on the system account",
        ..OUTSIDE
    },
    Problem {
        name: "leaf-loop",
        means: "the leaf connections of NATS form a loop, or join clusters of the same name",
        advice: "Connect each account once and in one direction, with all addresses of the hub in one remote. The \
            servers of a leaf cluster need one cluster name, which differs from that of the hub.",
        phrases: "loop detected for leafnode|leafnode loop detected|leafnode has same cluster name|\
            dropped with same cluster name",
        minor_if: BACKGROUND,
        ..OUTSIDE
    },
    Problem {
        name: "wrong-gateway",
        means: "a gateway of NATS answers with another name than expected",
        advice: "Each entry of gateways needs the name of the cluster at its address. Behind NAT or a load balancer, \
            also set advertise.",
        phrases: "failing connection to gateway*remote gateway name|rejected, wanted to connect to",
        minor_if: &[GRAVER],
        ..OUTSIDE
    },
    Problem {
        name: "consumer-replicas",
        means: "the number of replicas of a consumer does not fit its stream",
        advice: "It cannot have more than its stream, and needs the same number with interest or work-queue \
            retention. Set its replicas to 0, so that it follows the stream.",
        phrases: "must match replication|replica count exceeds parent stream|replicas must match interest retention",
        minor_if: &[GRAVER],
        ..OUTSIDE
    },
    Problem {
        name: "streaming-store",
        means: "the store or the channels of NATS Streaming do not fit its mode",
        advice: "Clustering and fault tolerance need a file or SQL store, and the default is memory. A cluster cannot \
            partition its channels or take over the store of a single server: give each member a new directory.",
        phrases: "clustering mode not supported with|partitioning in clustering mode is not|\
            if it was not previously clustered|stores supported in ft mode",
        ..OUTSIDE
    },
    Problem {
        name: "streaming-cluster-id",
        means: "the store of NATS Streaming has another cluster id than its settings",
        advice: "Usually the id was changed, or two clusters share a directory or database. Use the recovered id of \
            the line, or give this server a store of its own.",
        phrases: "does not match recovered value of",
        ..OUTSIDE
    },
    Problem {
        name: "peers-as-text",
        means: "NATS Streaming takes its list of peers for one name",
        advice: "This member does not exist, and counts for the majority. Write peers as an array with one string for \
            each node id.",
        phrases: "peer name contains ','",
        ..OUTSIDE
    },
    Problem {
        name: "shared-database",
        means: "the database of NATS Streaming already has a message that this server stores",
        advice: "Usually several members of a cluster use one database: each needs its own. Otherwise the server \
            repeats an entry after a restart, which is a bug.",
        phrases: "failed to store replicated message*duplicate key|failed to store replicated message*duplicate entry",
        ..TROUBLE
    },
    Problem {
        name: "store-lock",
        means: "NATS Streaming loses or does not get the lock of its shared store",
        advice: "Usually its database is unreachable, slow or out of connections. An active server then stops on \
            purpose, so that a standby can take over. Check the database and the network to it.",
        phrases: "lost store lock|error getting the store lock|unable to update store lock",
        ..OUTSIDE
    },
    Problem {
        name: "two-active",
        means: "two servers of NATS Streaming are active in one fault-tolerance group",
        advice: "Only the lock of a shared store keeps the second one waiting. Usually they have separate stores, or \
            their network file system has lost the lock. Give them one store whose locks work.",
        phrases: "serverid * claims to be active",
        ..OUTSIDE
    },
    Problem {
        name: "group-removed",
        means: "Raft still runs for a stream or consumer of JetStream whose files are gone",
        advice: "Usually it or its account was deleted, moved or reset, and a bug has left its group running. Restart \
            this server, and upgrade. If all streams are affected, check the volume.",
        anchor: "group-file-missing",
        context: &[Without("temporary-store|damaged-files|disk-full|disk-error")],
        ..TROUBLE
    },
    Problem {
        name: "wrong-index",
        means: "JetStream stores an entry at another index of its log than Raft expects",
        advice: "This is usually a bug of old versions, after a restart, a truncation or a snapshot. Up to NATS 2.8 \
            the server can panic, and later versions truncate or reset this log. Upgrade to the newest patch release.",
        phrases: "wrong index, ae is|placed an entry at the wrong index",
        minor_if: &[Near("disk-full|disk-error|jetstream-disabled|missing-file|temporary-store|open-files")],
        ..TROUBLE
    },
    Problem {
        name: "full-raft-queue",
        means: "an internal queue of Raft in JetStream is full",
        advice: "Entries arrive faster than this replica takes them, under load or while it catches up. Before NATS \
            2.7, it then drops them and can stay behind for good. Upgrade, and let publishers wait for their \
            acknowledgements.",
        anchor: "drops-entry",
        context: &[NotInLine("corrupt-entry"), Without("disk-full|no-memory|jetstream-disabled")],
        ..TROUBLE
    },
    Problem {
        name: "unawaited-publishes",
        means: "messages arrive faster than a stream of JetStream stores and replicates them",
        advice: "Usually publishers do not wait for acknowledgements: they use core NATS, or too many asynchronous \
            calls. Limit their pending messages. Otherwise a disk or a replica is slow or stuck. Since 2.11, a stream \
            drops what exceeds max_buffered_msgs or max_buffered_size.",
        anchor: "stream-lags",
        context: &[Without("stream-limits|jetstream-disabled")],
        minor_if: &[GRAVER],
        ..TROUBLE
    },
    Problem {
        name: "busy-metadata",
        means: "the API or the metadata of JetStream does not keep up with its requests",
        advice: "Usually there are very many consumers, or clients create them or ask for their info too often, also \
            when all reconnect at once. Reuse consumers, and poll less. Otherwise a slow disk or processor holds up \
            the requests.",
        anchor: "api-lags",
        context: &[Without("stream-limits|jetstream-disabled")],
        minor_if: &[GRAVER],
        ..TROUBLE
    },
];

const SYMPTOMS: &[Problem] = &[
    Problem {
        name: "no-nats",
        means: "NATS Streaming cannot connect to its server of NATS",
        advice: "Check the address in nats_server_url, and that this server is up before it.",
        phrases: "failed to start: nats: no servers available",
        ..OUTSIDE
    },
    Problem {
        name: "unknown-account",
        means: "a server of NATS cannot look up an account",
        advice: "Each server needs the same accounts, also for the streams that it has stored. Usually one was \
            renamed or removed, or its JWT has not reached the resolver: run nsc push, and keep the directory of the \
            resolver on a persistent volume.",
        phrases: "account fetch failed|jetstream cluster failed to lookup a|could not retrieve account for stream|\
            jetstream account*could not be resolved|jetstream can not lookup account|error resolving system account|\
            unknown account*for remote subject|jetstream failed to lookup account",
        minor_if: BACKGROUND,
        ..OUTSIDE
    },
    Problem {
        name: "account-without-jetstream",
        means: "an account may not use JetStream, or not with this number of replicas",
        advice: "Switch jetstream on in this account on each server, or give its JWT storage limits for this tier, \
            such as R3. A user of the system account cannot use streams.",
        phrases: "jetstream not enabled for account|no jetstream default or applicable tiered limit",
        minor_if: BACKGROUND,
        ..OUTSIDE
    },
    Problem {
        name: "consumer-ahead",
        means: "a consumer of JetStream is ahead of the last message of its stream",
        advice: "Just after a change of the leader, the replica may only be behind. Otherwise the stream has lost \
            messages or restarted its numbers, after a hard stop, in memory storage or by a bug. Upgrade, and use a \
            new consumer: this one can skip messages.",
        phrases: "is ahead of stream's last sequence|past last stream sequence of",
        ..TROUBLE
    },
    Problem {
        name: "two-groups",
        means: "JetStream has two groups of Raft for one stream or consumer",
        advice: "Usually it was created twice at once, or deleted and created again or scaled while a server was \
            away. Many versions had races here. If it stays unhealthy, restart this server, and upgrade.",
        phrases: "cluster node skew|cluster detected*remapping|detected duplicate assignment",
        ..TROUBLE
    },
    Problem {
        name: "write-error",
        means: "a replica of JetStream stops, because a write to its store fails",
        advice: "The end of the line says why. Check the disk and its mount, and restart the server: the replica does \
            not resume by itself. On a healthy local disk, suspect a bug of this version.",
        phrases: "critical write error|jetstream meta layer write error|jetstream stream*write error: ",
        ..TROUBLE
    },
    Problem {
        name: "stream-full",
        means: "a stream of JetStream rejects messages at its own limit",
        advice: "With the discard policy new, a full stream takes no more. Raise its max_msgs, max_bytes or \
            max_msgs_per_subject, or find the consumer that does not acknowledge.",
        phrases: "maximum messages exceeded|maximum bytes exceeded|maximum messages per subject exceeded",
        minor_if: BACKGROUND,
        ..OUTSIDE
    },
    Problem {
        name: "stream-not-loaded",
        means: "JetStream has the directory of a stream, and has not loaded this stream",
        advice: "The warnings of its start say why. Usually a limit of storage is now too low, this version rejects \
            the settings of the stream, or a hard stop has left incomplete files. Keep the directory.",
        phrases: "stream*could not be recovered|error recreating stream",
        ..TROUBLE
    },
    Problem {
        name: "catchup-stalls",
        means: "a replica of JetStream does not get the messages that it lacks from its leader",
        advice: "Usually it has restarted, and the leader is busy or gone, or the route is too slow: lower \
            max_outstanding_catchup. If it repeats on a healthy network, upgrade: many versions had bugs that leave a \
            replica stuck or different.",
        phrases: "catchup for stream*stalled|catchup failed, too many retries|catchup aborted, no leader|\
            catchup for stream*aborted on the remote|catchup may be stalled",
        minor_if: &[Near("expired-messages|no-snapshot|sequences-differ")],
        ..TROUBLE
    },
    Problem {
        name: "stale-index",
        means: "the index of a stream does not match its message files, so JetStream rebuilds it",
        advice: "Usually the server was killed before it wrote index.db, or was downgraded. The rebuild makes the \
            start slow, so give the shutdown and the startup probe more time. Before 2.10.21, a bug could recover a \
            wrong state from an old index.",
        phrases: "stream state outdated|stream state detected prior state|recovering stream state from index errored|\
            stream state checksum did not match|stream state magic and version mismatch|stream state too short|\
            stream state block does not exist|ttl state is outdated|stream state bad subject len|\
            stream state corrupt subject|stream state error decoding|scheduling state is outdated",
        overrides: Some("damaged-files"),
        minor_if: &[Near("replica-differs|stream-without-majority")],
        ..TROUBLE
    },
    Problem {
        name: "streaming-index",
        means: "the index of a channel of NATS Streaming does not match its messages",
        advice: "Usually a hard stop or a bug of an older release has left a gap in the sequence numbers. Copy the \
            store, and upgrade: later releases skip such gaps or rebuild the index.",
        phrases: "wrong sequence, wanted|skip expiration of missing sequence|last message sequence in index is|\
            error with index file",
        ..TROUBLE
    },
    Problem {
        name: "block-cache",
        means: "JetStream does not find a message in the cache of its file",
        advice: "This is usually a race with the expiry of the cache or a compaction, which is a bug: upgrade to the \
            newest patch release. If it stays after a restart, the file may be damaged.",
        phrases: "unexpected partial cache error|cache lookup*detected no cache|detected partial cache|\
            partial cache: |looking up message*no message cache",
        ..TROUBLE
    },
    Problem {
        name: "large-index",
        means: "JetStream needs long for the index of a stream",
        advice: "Usually the stream has millions of subjects, or of deleted messages between the others. It waits \
            during this work. Split the stream, use fewer subjects, or give the server more processor time.",
        phrases: "writefullstate took|enforcemsgpersubjectlimit took",
        ..TROUBLE
    },
    Problem {
        name: "consumer-not-removed",
        means: "JetStream repeats the removal of an inactive consumer",
        advice: "The leader of the metadata has not confirmed it. Usually there is no such leader, or very many \
            short-lived consumers, such as watchers of keys, overload it. Reuse consumers, and upgrade if it stays so.",
        phrases: "consumer assignment*not cleaned up",
        minor_if: BACKGROUND,
        ..TROUBLE
    },
    Problem {
        name: "stream-offline",
        means: "no server that has a stream or consumer of JetStream offers it",
        advice: "Usually it has one replica, whose server is down or came back with another server_name. Start that \
            server with its old name and store. After a downgrade, it may need a feature of the newer version.",
        phrases: "stream is offline|consumer is offline",
        ..TROUBLE
    },
    Problem {
        name: "unknown-field",
        means: "a request to JetStream has a field that this server does not know",
        advice: "Usually a client sends a wrong field, or a client or another server is newer. NATS 2.11 only warns, \
            and 2.12 rejects the request. Use matching versions, or set strict: false in the block jetstream.",
        phrases: "invalid jetstream request*unknown field",
        minor_if: BACKGROUND,
        ..OUTSIDE
    },
    Problem {
        name: "streaming-client-gone",
        means: "NATS Streaming drops a client, or rejects its message",
        advice: "Usually the client has missed its heartbeats, or the server has restarted without its store and \
            forgotten it. The client must open a new streaming connection. Otherwise the name of its channel is \
            invalid.",
        phrases: "timed out on heartbeats|received invalid client publish message|stan: invalid publish request",
        minor_if: BACKGROUND,
        ..TROUBLE
    },
];

const CLUES: &[Problem] = &[
    clue("has-metadata", "jetstream cluster recovering state"),
    clue("own-store", "store directory: "),
    clue("own-name", "inf]   name: "),
    clue("drops-entry", "failed to be placed on internal channel|failed to place*onto*channel"),
    clue("corrupt-entry", "channel: corrupt entry"),
    clue("stream-lags", "has high message lag|excessive stream ingest rate"),
    clue("api-lags", "api*queue limit reached|jetstream api limit exceeded|metalayer*snapshot*took"),
    clue("sequences-differ", "last sequence mismatch"),
];
