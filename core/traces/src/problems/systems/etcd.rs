//! The bugs, limits and errors of etcd alone.

use super::BACKGROUND;
use crate::problems::LineContext::{After, Near, NotInLine, SameLine, Then, Without};
use crate::problems::clues::clue;
use crate::problems::{LastResort, OUTSIDE, Problem, ROUTINE, TROUBLE};

pub(super) const ROWS: super::SystemRows = super::SystemRows { causes: CAUSES, symptoms: SYMPTOMS, clues: CLUES };

const CAUSES: &[Problem] = &[
    Problem {
        name: "learners-after-upgrade",
        means: "etcd finds too many learners in its list of members",
        advice: "If this stops an upgrade to 3.6, it is probably a bug of 3.5.1 to 3.5.19, which did not store the \
            promotion of a learner. Upgrade all members to 3.5.26 or later first. If it rejects a join, another \
            member is still a learner.",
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
        name: "half-member",
        means: "etcd has an incomplete record of a member",
        advice: "This is probably a bug: 2.2.0, for example, stores the name of a member that was already removed. \
            The other servers can have the same record, so keep all files, and upgrade.",
        phrases: "nodetomember should never fail",
        ..TROUBLE
    },
    Problem {
        name: "member-stores-differ",
        means: "the stored list of members of etcd contradicts itself",
        advice: "etcd keeps its members in a v2 store and a v3 store, and bugs let these differ: after an upgrade to \
            3.5.0 or 3.6, a restore, or a reset to one member. Use the newest patch release.",
        last_resort: Some(LastResort::Replace),
        phrases: "unexpected removal of unknown remote peer|failed to update; member unknown|\
            error updating attributes of unknown member|unexpected removal of unknown peer|\
            failed to save member to store|failed to delete member from store|delete member should never fail|\
            create raftattributes should never fail|members in v2store doesn't match|detected member only in v3store|\
            failed to nodetomember",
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
        name: "torn-wal-record",
        means: "the last record of the WAL of etcd is longer than the rest of its file",
        advice: "Usually a power failure or a full disk has cut off a write. etcd 3.5.5 and 3.5.6 fail to repair \
            this. Copy the data directory, and start 3.5.7 or later.",
        phrases: "wal: max entry size limit exceeded, recbytes",
        ..TROUBLE
    },
    Problem {
        name: "large-wal-record",
        means: "etcd refuses to read a record of 10 MB or more from its WAL",
        advice: "If you have raised --max-request-bytes, the file is probably intact: etcd wrote an entry that it \
            cannot read again. Keep the data, because 3.5.5 and later have no such limit. Otherwise a crash or the \
            disk has damaged the WAL.",
        phrases: "wal: max entry size limit exceeded",
        ..TROUBLE
    },
    Problem {
        name: "crash-in-wal",
        means: "etcd crashes while it reads a record of its WAL",
        advice: "Probably a hard stop or the disk has damaged the record, so that its length is absurd. This member \
            then needs the data of a healthy one, or a backup.",
        anchor: "crashed",
        context: &[Then("in-wal-decoder"), Without("no-object")],
        ..TROUBLE
    },
    Problem {
        name: "wal-missing",
        means: "etcd does not find the part of its WAL that it needs to start",
        advice: "Usually files in member/wal or member/snap were deleted, damaged in a crash, or copied at different \
            times. If this began with an upgrade, suspect the new version, and keep the files. Before 3.4, lost+found \
            in a new --wal-dir causes it, too.",
        last_resort: Some(LastResort::Replace),
        phrases: "wal: file not found|wal: snapshot not found",
        minor_if: &[After("disk-full|disk-error")],
        ..TROUBLE
    },
    Problem {
        name: "index-not-stored",
        means: "etcd 3.5.3 or 3.5.4 takes its database for older than its snapshot",
        advice: "Probably this is a bug that shows after a power failure or a restart: these versions did not record \
            some entries, such as a query for alarms, as applied. 3.5.5 prevents it. This member needs the data of a \
            healthy one, or a backup.",
        anchor: "no-v3-data",
        context: &[After("skips-applied-index")],
        ..TROUBLE
    },
    Problem {
        name: "closed-backend",
        means: "etcd crashes, because it reads a database that it has closed",
        advice: "Probably this is a bug of 3.5.0 and 3.5.1, when a member starts from a snapshot that it has received \
            from the leader. Keep the data, and upgrade to the newest 3.5.",
        anchor: "closed-transaction",
        context: &[Near("recovers-backend")],
        ..TROUBLE
    },
    Problem {
        name: "crash-in-watch",
        means: "etcd crashes while it reads old events for a watch",
        advice: "Probably this is a race, as in 3.5.0 and 3.5.1, and the data is intact: restart the member, and \
            upgrade. Suspect a damaged database only if it repeats at each start.",
        phrases: "watchable_store.go*failed to unmarshal mvccpb",
        anchor: "crashed|damaged-files",
        context: &[Then("in-watch-sync")],
        ..TROUBLE
    },
    Problem {
        name: "watcher-ahead",
        means: "etcd crashes, because a watch waits for a future revision",
        advice: "This is a bug before 3.2.21 and 3.3.6, when a member that was cut off gets a snapshot of the leader. \
            Restart the member, and upgrade.",
        phrases: "watcher minimum revision*should not exceed|watcher current revision should not exceed",
        ..TROUBLE
    },
    Problem {
        name: "cancelled-read",
        means: "etcd crashes in a transaction that reads keys",
        advice: "Probably its client has cancelled it, or it has timed out, which crashes etcd 3.5.0 to 3.5.6. Keep \
            the data, and upgrade.",
        phrases: "unexpected error during txn\"*context canceled|unexpected error during txn\"*context deadline",
        anchor: "crashed",
        context: &[Then("in-read-transaction")],
        ..TROUBLE
    },
    Problem {
        name: "crash-after-defragment",
        means: "a defragmentation of etcd fails, and a crash follows",
        advice: "Usually the disk is too full for the second copy of the database that a defragmentation needs. \
            Before 3.4.35 and 3.5.17, etcd crashes after such an error. Make room, restart it, and upgrade.",
        anchor: "defragment-fails",
        context: &[Then("crashed"), NotInLine("waits-in-vain|permissions|disk-error|no-memory")],
        ..TROUBLE
    },
    Problem {
        name: "crash-on-promotion",
        means: "etcd crashes while it applies the promotion of a learner",
        advice: "Probably it replays its log at a start, and that member was removed meanwhile. Early releases of 3.6 \
            have this bug. Keep the data, and upgrade to 3.6.4 or later.",
        anchor: "panics|crashed",
        context: &[Then("in-promotion")],
        ..TROUBLE
    },
    Problem {
        name: "reset-with-learner",
        means: "etcd crashes on a kind of membership change that it does not expect",
        advice: "Usually a cluster that once had a learner is reset to one member, which crashes etcd 3.4.0 to \
            3.4.13, also inside k3s. Keep the data, and use a later version.",
        phrases: "unknown confchange type|confchange type should be either confchangeaddnode",
        ..TROUBLE
    },
    Problem {
        name: "own-id-missing",
        means: "etcd crashes, because its list of members lacks its own id",
        advice: "Usually a request for its status arrives just after its removal, or before it has applied its own \
            join. Check on the leader whether it is a member. If so, restart it, and hold back health checks until it \
            has caught up.",
        phrases: "failed to find local id",
        ..TROUBLE
    },
    Problem {
        name: "keys-contradict",
        means: "the keys, the leases and the index of etcd contradict each other",
        advice: "This is probably a bug in how etcd rebuilds them after a restart or a snapshot, as in 3.2.0. Keep \
            the files, and upgrade. If only one member fails at each start, check its database with bbolt check.",
        phrases: "unexpected error from lease attach|unexpected error from lease detach|unexpected attach error|\
            cannot tombstone an existing key|failed to tombstone an existing key|unexpected*empty keyindex|\
            cannot restore non-empty keyindex|unexpected delete failure during compaction",
        minor_if: &[Near("damaged-files|disk-error")],
        ..TROUBLE
    },
    Problem {
        name: "indexes-contradict",
        means: "the log of etcd or its Raft library does not fit what was committed or applied",
        advice: "Usually a bug has applied a snapshot and entries in the wrong order, or the members have different \
            histories after a restore or a reset of only some of them. Keep all files, and upgrade. In your own \
            program, check how it stores each Ready.",
        phrases: "conflict with committed entry [|is out of range [prevapplied|is out of range [committed|\
            first index of committed entry[|unexpected committed entry index|snapshot index [*should > appliedi|\
            unexpected leader snapshot from outdated|is out of bound lastindex(",
        minor_if: &[Near("damaged-files|disk-error|disk-full")],
        ..TROUBLE
    },
    Problem {
        name: "directory-mode",
        means: "etcd refuses a directory whose mode is not 700",
        advice: "Only 3.3.23, 3.3.24 and 3.4.10 to 3.4.12 demand this mode, and later versions just warn. Run chmod \
            700 on the directory, or upgrade. In Kubernetes, fsGroup can change the mode at each start.",
        phrases: "without desired file permission",
        ..OUTSIDE
    },
    Problem {
        name: "unsupported-processor",
        means: "etcd refuses to start on this processor architecture",
        advice: "It supports arm64 since 3.5, and no system with 32 bits. Use a supported build, or set \
            ETCD_UNSUPPORTED_ARCH to the architecture in the line at your own risk.",
        phrases: "etcd on unsupported platform|refusing to run etcd on unsupported|error\"*running etcd on unsupported",
        ..OUTSIDE
    },
    Problem {
        name: "etcd-downgraded",
        means: "etcd is older than the version that its data or its cluster already has",
        advice: "A newer etcd has run here before, perhaps inside another package or image. Start that version again. \
            A downgrade needs a backup from before the upgrade, or etcdctl downgrade while the newer version still \
            runs.",
        phrases: "cluster cannot be downgraded|invalid downgrade; server version is lower",
        ..OUTSIDE
    },
    Problem {
        name: "removed-flag",
        means: "this version of etcd does not have one of the given flags",
        advice: "Usually an upgrade or the image tag latest has brought a newer etcd: 3.4 drops --ca-file and \
            --peer-ca-file, 3.6 drops --enable-v2 and the v2 proxy, and 3.7 drops the experimental flags. Replace the \
            flag, or pin the version.",
        phrases: "not defined: -enable-v2|not defined: -peer-ca-file|not defined: -experimental-enable-v2v3|\
            not defined: -experimental-initial-corrupt|not defined: -experimental-watch-progress|\
            not defined: -experimental-compact|v2 http proxy has already been deprecated",
        ..OUTSIDE
    },
    Problem {
        name: "flag-and-variable",
        means: "etcd gets a setting both as a flag and as an environment variable",
        advice: "Since 3.4, this stops the start. Usually a unit of systemd loads an EnvironmentFile, and repeats its \
            values in ExecStart. Keep only one of the two.",
        phrases: "conflicting environment variable",
        ..OUTSIDE
    },
    Problem {
        name: "listens-at-name",
        means: "a listen URL of etcd has no IP address",
        advice: "Since 3.2, --listen-peer-urls and --listen-client-urls need an IP address, such as 0.0.0.0, or \
            localhost. Use host names only in the advertised URLs and in --initial-cluster.",
        phrases: "flags*expected ip in url for binding",
        ..OUTSIDE
    },
    Problem {
        name: "local-peer-url",
        means: "the peer URLs of etcd do not match, and one of them is localhost",
        advice: "Unless all members share a machine, one has probably started without --initial-advertise-peer-urls. \
            Set it as in --initial-cluster. The cluster keeps the URL of the first start until you run etcdctl member \
            update.",
        phrases: "error validating peerurls*://localhost:2380*unmatched member|\
            unmatched member while checking*://localhost:2380|\
            initial-cluster must include*given --initial-advertise-peer-urls=http://localhost:2380",
        ..OUTSIDE
    },
    Problem {
        name: "member-count",
        means: "--initial-cluster of a joining server has another number of members than the cluster",
        advice: "Usually etcdctl member add was not run for this server, or the flag lacks a dead member or names a \
            future one. Add one server at a time, and start it with exactly the list that member add prints.",
        phrases: "member count is unequal",
        minor_if: &[After("join-fails")],
        ..OUTSIDE
    },
    Problem {
        name: "member-and-proxy",
        means: "the data directory of etcd has files of both a member and a proxy",
        advice: "Usually etcd 2 has fallen back to a proxy because its discovery cluster was full, and a bug has left \
            the directory member behind. Otherwise its role was changed. Move the directory of the unwanted role to a \
            safe place.",
        phrases: "both member and proxy directories",
        ..TROUBLE
    },
    Problem {
        name: "discovery-url",
        means: "the discovery URL of etcd does not lead to a valid token",
        advice: "Usually the token is mistyped, has expired or was created without a size, or a proxy or another \
            service answers there. Open the URL with curl. Give all members a new token, or list them in \
            --initial-cluster instead.",
        phrases: "discovery: size key|discovery: token not found|discovery: bad discovery endpoint|\
            discovery: invalid url",
        ..OUTSIDE
    },
    Problem {
        name: "name-not-allowed",
        means: "etcd rejects a trusted certificate because of its name",
        advice: "The name differs from --peer-cert-allowed-cn, --peer-cert-allowed-hostname or \
            --client-cert-allowed-hostname. Issue the certificate with an allowed name, or correct the flag.",
        phrases: "commonname authentication failed|rejected connection*client certificate authentication failed",
        ..OUTSIDE
    },
    Problem {
        name: "own-certificate",
        means: "etcd rejects the certificate of a connection from its own machine",
        advice: "Usually its server certificate lacks the usage clientAuth, which etcd needs because it also connects \
            to itself. Issue it with serverAuth and clientAuth, from an authority in --trusted-ca-file.",
        anchor: "dials-itself",
        context: &[SameLine("certificate-refused"), Without("certificate")],
        ..OUTSIDE
    },
    Problem {
        name: "https-without-key",
        means: "etcd has an https URL, and no certificate or key for it",
        advice: "Set --cert-file and --key-file for clients, and --peer-cert-file and --peer-key-file for peers. With \
            --config-file, etcd ignores flags and environment variables.",
        phrases: "cannot listen on tls for|keyfile and certfile must both be present|tls key/cert*must be provided for",
        ..OUTSIDE
    },
    Problem {
        name: "restore-target",
        means: "etcd restores no backup into a directory that is in use",
        advice: "The target already exists, often from an earlier attempt or as a mount point. Restore into a new \
            directory with --data-dir, and start etcd with that directory.",
        phrases: "data-dir*not empty or could not be read|error: data-dir*exists|error: wal-dir*exists",
        ..OUTSIDE
    },
    Problem {
        name: "backup-endpoints",
        means: "a backup of etcd is requested from several members at once",
        advice: "Give snapshot save exactly one address, also in ETCDCTL_ENDPOINTS. Each member has all the data.",
        phrases: "snapshot must be requested to one selected node",
        ..OUTSIDE
    },
];

const SYMPTOMS: &[Problem] = &[
    Problem {
        name: "no-cluster-version",
        means: "a member of etcd does not serve the v3 API yet",
        advice: "The cluster has not agreed on a version of 3.0 or later. Usually a member still runs etcd 2, or has \
            not started since the cluster began. Start or upgrade all members.",
        phrases: "etcdserver: not capable",
        ..TROUBLE
    },
    Problem {
        name: "many-pings",
        means: "a server closes a connection of gRPC, because its client pings too often",
        advice: "The keepalive time of the client is below the limit of the server (--grpc-keepalive-min-time in \
            etcd), or it pings without an open request. The client connects again.",
        phrases: "too_many_pings|goaway with http2.errcodeenhanceyourcalm",
        minor_if: BACKGROUND,
        ..OUTSIDE
    },
    Problem {
        name: "etcd-login",
        means: "etcd rejects the user of a request",
        advice: "Authentication is on, and the client sends no user or a wrong password, or its role lacks the \
            permission. Check --user, or the common name of its certificate. Backups and membership changes need the \
            role root.",
        phrases: "etcdserver: user name is empty|etcdserver: permission denied|authentication failed, invalid user id",
        minor_if: BACKGROUND,
        ..OUTSIDE
    },
    Problem {
        name: "wal-kept",
        means: "etcd keeps an old file of its WAL, because the file is still locked",
        advice: "This is normal: etcd itself holds the lock until its next snapshot. If the WAL grows too large, \
            lower --snapshot-count.",
        overrides: Some("files-in-use"),
        phrases: "failed to lock file*.wal*file already locked",
        ..ROUTINE
    },
    Problem {
        name: "no-storage-version",
        means: "etcd cannot tell the version of its database yet",
        advice: "This is normal for a moment in a new cluster. If it lasts or stops a migration, the data is probably \
            from 3.4 or older: run 3.5 until it has written a snapshot, and upgrade then.",
        phrases: "cannot detect storage schema version|failed to detect storage schema version",
        ..ROUTINE
    },
];

const CLUES: &[Problem] = &[
    clue("skips-applied-index", "etcd-version\":\"3.5.3\"|etcd-version\":\"3.5.4\""),
    clue("closed-transaction", "assertion failed: tx closed"),
    clue("recovers-backend", "recovered v3 backend from snapshot|etcdserver/cindex."),
    clue("in-read-transaction", "warnofexpensivereadonlytxnrequest("),
    clue("defragment-fails", "failed to defragment"),
    clue("in-promotion", "raftcluster).promotemember("),
    clue("in-watch-sync", "mvcc.kvstoevents"),
    clue("in-wal-decoder", "wal.(*decoder).decode"),
    clue("dials-itself", "failed to dial 127.0.0.1:2379|failed to dial 0.0.0.0:2379"),
];
