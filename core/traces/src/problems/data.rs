//! The data of a server: damaged, lost, outdated or of another cluster.

use super::LineContext::{Near, Then, Without};
use super::{LastResort, OUTSIDE, Problem, TROUBLE};

pub(super) const ROWS: &[Problem] = &[
    Problem {
        name: "stray-files",
        means: "etcd 2.0 does not recognise its data directory",
        advice: "Usually the directory has other files, such as lost+found, a hidden file or the folder of a proxy. \
            Give etcd a directory of its own, or upgrade. Otherwise another version wrote the data.",
        phrases: "unknown wal version",
        ..OUTSIDE
    },
    Problem {
        name: "version",
        means: "a server meets a version or a format that it does not know",
        advice: "Usually a server was downgraded, skipped a version, or is older than the others. Compare the \
            versions of all servers with the steps of an upgrade that their documentation allows. Check that the data \
            directory has no files of other programs. If all versions are the same, suspect a damaged entry or a bug.",
        phrases: "incompatible with current running cluster|version incompatibility|local version is too low|\
            unsupported snapshot version|snapshot version not supported|rpc does not have a header|\
            remote version is too low|version of remote member is not compatible|invalid downgrade|\
            cannot downgrade storage|downgrading raft is not supported|failed version compatibility check|\
            unrecognized log type|unrecognized msg type|panic: failed to apply request|detected unsupported stream|\
            incompatible protocol version|raft_protocol*not supported|panic: not implemented|\
            failed to restore snapshot*msgpack decode|unsupported raft protocol|unrecognized snapshot type|\
            ignoring unknown message type|detected unsupported consumer|unsupported protocol version|\
            raft protocol version*not supported|version bytes mis-match|incomptible with current|\
            server version incompatible|running cluster version*cluster version*supported|unsupported storage version|\
            cannot create migration plan|is not a supported transaction operation|unsupported transaction operation|\
            unknown meta entry op type|unknown group entry op type|stopping unsupported stream|\
            raft_protocol must be 3|protocol version (*) is incompatible|deprecated data folder found|\
            must have raft_protocol set to 3|snapshot version for * not supported|unsupported file version: ",
        ..TROUBLE
    },
    Problem {
        name: "backup-too-large",
        means: "the upload of a backup meets a limit of time or size",
        advice: "The snapshot is probably too large for the settings or for a slow disk. In Vault, raise \
            http_read_timeout, max_request_duration, max_request_size and VAULT_CLIENT_TIMEOUT. A proxy has its own \
            limits.",
        phrases: "failed to read snapshot file*timeout|failed to read snapshot file*too large|\
            restoring snapshot*timed out enqueuing|error installing the snapshot*deadline exceeded",
        ..OUTSIDE
    },
    Problem {
        name: "backup-of-other-cluster",
        means: "Vault cannot verify a backup with its keys",
        advice: "Probably it comes from another cluster, or from the time before a change of the seal. After its \
            restore, you need the unseal keys or the key service of that cluster.",
        phrases: "could not verify hash file",
        ..OUTSIDE
    },
    Problem {
        name: "copied-store",
        means: "a backup of etcd has no checksum",
        advice: "Usually it is a copy of member/snap/db, or its download was cut off. Use etcdctl snapshot save. A \
            complete copy can be restored with --skip-hash-check, but may lack the last writes.",
        phrases: "snapshot missing hash|sha256 checksum not found",
        ..OUTSIDE
    },
    Problem {
        name: "bad-backup",
        means: "a backup cannot be restored",
        advice: "Usually the file is incomplete, because its creation or download was cut off, or it is compressed or \
            at another path. The line says which check failed.",
        phrases: "expected sha256|failed to read snapshot file|failed to decompress snapshot|\
            snapshot path does not exist|snapshot file integrity check failed|snapshot path must be a file|\
            failed checking integrity of snapshot|unread uncompressed bytes remain",
        ..OUTSIDE
    },
    Problem {
        name: "backup-fails",
        means: "a backup of Vault is incomplete",
        advice: "Usually the request went to a standby server: send it to the active one. Otherwise the seal cannot \
            encrypt, for example because its token has expired. Do not rely on this file.",
        phrases: "unable to read sha256sums.sealed",
        ..OUTSIDE
    },
    Problem {
        name: "peers-json",
        means: "a recovery with peers.json fails",
        advice: "Check its format: Raft protocol 3 needs objects with id and address, and older ones a list of \
            addresses. The server also needs its old data, and the list needs a voter.",
        phrases: "failed to parse peers.json|refused to recover cluster|recovery failed: need at least one voter|\
            failed to start raft: json: cannot unmarshal|failed to start raft: invalid character|raft recovery failed",
        ..OUTSIDE
    },
    Problem {
        name: "empty-file",
        means: "a server cannot use a small file of its data directory",
        advice: "Usually the server was killed, lost its power or had a full disk while it wrote this file. Look for \
            files of size 0, such as server_metadata.json or node-id, and move only these to a safe place. With a new \
            node-id, the server counts as a new member.",
        phrases: "error reading server metadata|failed to setup node id|error starting agent*unexpected end of json|\
            failed decoding*unexpected end of json|failed to decode state: unexpected end of json",
        ..OUTSIDE
    },
    Problem {
        name: "database-behind",
        means: "the database of etcd is older than its snapshot of Raft",
        advice: "On a member that has just joined, this is probably a bug: in 3.1.6, a membership change does not \
            advance the index of the database. Upgrade. After an upgrade from etcd 2, the cluster had no v3 data: \
            write one v3 key with 3.0 or 3.1 first. Otherwise suspect a hard stop or an incomplete copy.",
        phrases: "database file*does not match with snapshot",
        last_resort: Some(LastResort::Replace),
        ..TROUBLE
    },
    Problem {
        name: "no-v3-data",
        means: "etcd has a snapshot of Raft, but not the database that belongs to it",
        advice: "The file member/snap/db is missing or older than the snapshot. Usually a power failure, a hard stop \
            or an incomplete copy has damaged the data directory: without a healthy member, you need a backup. After \
            an upgrade from etcd 2, the cluster had no v3 data: write one v3 key with 3.0 or 3.1 first.",
        last_resort: Some(LastResort::Replace),
        phrases: "snapshot file doesn't exist|failed to find database snapshot file|\
            failed to recover v3 backend from snapshot|recovering backend from snapshot error|\
            database file*is missing|failed to find [snapshot-index]|database snapshot file path error",
        ..TROUBLE
    },
    Problem {
        name: "store-key",
        means: "JetStream cannot decrypt its files",
        advice: "Probably its encryption key or cipher has changed, so the files only look damaged. Start the server \
            with the old key, or give that key as prev_key. If only one stream fails, a hard stop has probably \
            damaged its files.",
        phrases: "unable to recover keys|error decrypting our|encrypted store encountered with no main key",
        ..OUTSIDE
    },
    Problem {
        name: "pointer-check",
        means: "a pointer check of Go stops BoltDB",
        advice: "A build with -race checks pointers, and old versions of BoltDB fail this check even with an intact \
            file. Build with a current bbolt, or without -race.",
        anchor: "checks-pointers",
        context: &[Then("in-store")],
        ..OUTSIDE
    },
    Problem {
        name: "damaged-files",
        means: "a server cannot read its stored data",
        advice: "Usually its files are damaged or incomplete, after a power failure, a hard stop, a full or faulty \
            disk, or a copy. If this began with an upgrade, or on all servers at once, suspect the new version \
            instead, and keep the files. If no healthy server is left, you need a backup.",
        last_resort: Some(LastResort::Replace),
        phrases: "crc mismatch|failed to get all reachable pages|invalid freelist page|panic: page*already freed|\
            panic: assertion failed: page|corrupt state file|wal: snapshot mismatch|wal: conflicting metadata found|\
            crc checksum failed|cannot open database*invalid database|failed to open database*invalid database|\
            failed to read wal|read wal error|wal: slice bounds out of range|do not increase continuously|\
            bolt file: invalid database|bolt file: checksum error|start raft: invalid database|but self identifies as|\
            invalid page type|freelist.go:|start raft: log not found|put with unexpected smaller revision|\
            message block data missing|failed to get last log at index|failed to load current term|missing log entry|\
            database disk image is malformed|corrupt wal|misaligned wal|snapshot corrupt|\
            metafile*checksums do not match|need non-empty snapshot|malformed or corrupt message|\
            indexcachebuf corrupt|could not load * from wal|bbolt.(*db).loadfreelist|bbolt.(*db).freepages|\
            bbolt.(*freelist).read|sequence numbers for cache load did not match|snap.broken|\
            failed to read a snap file|corrupted snapshot file|load closed segment|mdb_corrupted|mdb_page_notfound|\
            missing consumer metafile|missing stream metafile|failed to repair wal|wal: corrupt|\
            verification checksum failed|failed to unmarshal mvccpb|unmarshal should never fail|\
            proto: illegal wiretype|failed to start: log not found|bolt file: file size too small|\
            unable to recover message store|failed to restore from snapshot*unexpected eof|\
            error unmarshalling*metafile|data corruption detected|wal] max entry size limit exceeded|\
            wal error*cannot be repaired|unexpected block type|snap file is corrupt|failed to read empty snapshot|\
            unexpected empty snapshot|failed to unmarshal snappb|put' with an unexpected smaller revision|\
            cannot unmarshal event|failed to unmarshal lease proto|pgid*above high water mark|invalid meta pages|\
            cannot free page 0 or 1|invalid page allocation|misplaced bucket header|put: zero-length old key|\
            inline bucket non-zero page|page*unreachable unfreed|page*: multiple references|\
            open database*checksum error|open database*file size too small|storage endpoint*file is not a database|\
            corrupted data, expected crc|unexpected eof for file|corrupted record in file|\
            unable to verify file version|unable to recover * file*eof|raft: corrupt peer state|\
            missing stream checksum|missing consumer checksum|error proto unmarshaling log data|wal is corrupt|\
            unsealed segment is not at tail|sealed segment has no index block|failed to get last log: log not found|\
            recovery failed: failed to get log at index|mdb_page_full|store for*unexpected record type|\
            has unexpected type/flags|unexpected bucket header flag|leading element count*overflows|\
            page *: reachable freed|page *: already freed|open database*version mismatch|snap: empty snapshot|\
            bad.snapshot.file|miss heading checksum|raft.log: unable to recover|\
            unable to recover subscription store*eof|server file * corrupted: |stream assignment corrupt|\
            bad stream encryption key length",
        ..TROUBLE
    },
    Problem {
        name: "closed-store",
        means: "a server crashes, probably because it uses its BoltDB file after closing it",
        advice: "This is usually a bug of this version, and the file is intact: a request meets a stop, a \
            defragmentation or a snapshot of the leader. Keep the data, restart the server, and upgrade.",
        anchor: "no-object|closed-transaction",
        context: &[Near("enters-store"), Without("reads-page")],
        ..TROUBLE
    },
    Problem {
        name: "log-has-gap",
        means: "the log of a server lacks an entry that it needs after its snapshot",
        advice: "Usually its newest snapshot is missing or was not loaded, while the log is already compacted: look \
            for an error of a snapshot before this line. Otherwise a hard stop, a partial copy or a bug has left a \
            gap in the log.",
        phrases: "panic: log not found",
        last_resort: Some(LastResort::Replace),
        ..TROUBLE
    },
    Problem {
        name: "crash-in-store",
        means: "a server crashes while it uses its BoltDB file",
        advice: "Usually the file is damaged, by a power failure, a faulty disk or a copy of a running server. If \
            bbolt check finds no damage, it is a bug of this version.",
        anchor: "crashed",
        context: &[Then("in-store")],
        ..TROUBLE
    },
    Problem {
        name: "mapped-file",
        means: "a server crashes with a bus error",
        advice: "Usually the file of its store, which is mapped into memory, is cut off or damaged, or its disk has \
            failed. Look at the log of the kernel, and check the file with bbolt check.",
        anchor: "bus-error",
        ..OUTSIDE
    },
    Problem {
        name: "unreadable-snapshot",
        means: "a server cannot load its own snapshots",
        advice: "The line before it says why. After an upgrade or a downgrade, this version usually cannot read them: \
            return to the version that wrote them. Otherwise a hard stop or a full disk may have damaged them.",
        last_resort: Some(LastResort::Replace),
        phrases: "failed to load any existing snapshots|failed to restore any of the available snapshots",
        minor_if: &[Near("missing-messages")],
        ..TROUBLE
    },
    Problem {
        name: "data-differs",
        means: "the members seem to have different data for the same revision",
        advice: "etcd 3.5.0 to 3.5.5 can cause this when a member is killed, also during a defragmentation, and so can \
            older versions with authentication, a damaged disk or a restore of only some members. Upgrade, and compare \
            the hashes of all members to find the one that differs.",
        last_resort: Some(LastResort::Replace),
        phrases: "found data inconsistency|etcdserver: corrupt cluster|alarm:corrupt|found different hash values|\
            detected compaction hash mismatch|range failed to find revision pair|range cannot find rev|\
            failed to apply request*is a future revision|failed to apply request*revision in header is old|\
            found hash mismatch|mismatched hashes * for revision|same compact revision then hashes must match|\
            alarm corrupt raised|alarm\":\"corrupt|alarm on etcd member*corrupt|auth revision is less than current|\
            hash * at revision * from member*expected hash",
        ..TROUBLE
    },
    Problem {
        name: "no-raft-log",
        means: "NATS Streaming has its messages, but no log of Raft",
        advice: "Usually cluster_log_path is not on a persistent volume, or the store is from a server that ran \
            without clustering, or is shared. Each server needs its own store and log, and both must survive a \
            restart.",
        last_resort: Some(LastResort::Replace),
        phrases: "streaming state was recovered but",
        ..TROUBLE
    },
    Problem {
        name: "missing-messages",
        means: "the snapshot of NATS Streaming names messages that its store lacks",
        advice: "The server must fetch them from a leader, and cannot start without one. This follows a lost, shared \
            or in-memory store. Start the servers with complete stores first, and check their routes.",
        phrases: "unable to restore messages|was not able to restore from the leader",
        ..TROUBLE
    },
    Problem {
        name: "log-behind-snapshot",
        means: "the log and the snapshot of a member of etcd do not fit each other",
        advice: "The end of its WAL is lost or older than its snapshot, usually after a crash, a power failure or a \
            full disk. Old versions wrote the two in an unsafe order.",
        last_resort: Some(LastResort::Replace),
        phrases: "state.commit*out of range",
        ..TROUBLE
    },
    Problem {
        name: "few-entries-missing",
        means: "a server lacks the last few entries that a leader takes for stored",
        advice: "After a crash, its disk has probably lost writes that it had confirmed: check its cache and the \
            settings for fsync. Without a crash, it may have got a message for another member, which newer patch \
            releases ignore.",
        anchor: "small-gap",
        ..TROUBLE
    },
    Problem {
        name: "lost-entries",
        means: "a server lost entries that it had stored, for example with its data directory",
        answer: Some("empty-disk"),
        advice: "Usually it started with an empty or older data directory, or was restored alone from a backup, while \
            the cluster still knows it. If only a few entries are missing, its disk has lost writes in a crash. Check \
            that its volume is persistent.",
        last_resort: Some(LastResort::Replace),
        phrases: "tocommit*out of range",
        ..TROUBLE
    },
    Problem {
        name: "registered-before",
        means: "a member of etcd has used its discovery token before, and has no data",
        advice: "If the cluster never formed, for example because this member restarted while it waited for the \
            others, give all members a new token. Otherwise look for its old data directory.",
        phrases: "has previously registered with discovery|member has been registered with discovery|\
            discovery: found duplicate id",
        ..TROUBLE
    },
    Problem {
        name: "known-member",
        means: "a server starts as a new one, but the cluster already knows it",
        answer: Some("empty-disk"),
        advice: "Usually its data directory is empty or is another one than before, and --initial-cluster-state is \
            new. Look for its old directory, and check that its volume is persistent.",
        last_resort: Some(LastResort::Replace),
        phrases: "has already been bootstrapped",
        ..TROUBLE
    },
    Problem {
        name: "other-cluster",
        means: "two servers belong to different clusters",
        advice: "Usually one of them began a cluster of its own, has an old data directory, or is a member of an old \
            cluster that still runs and knows this address: find out which one. A server begins its own cluster if it \
            joins with --initial-cluster-state new, if --initial-cluster or its token differ, and after a restore or \
            reset of only some servers.",
        last_resort: Some(LastResort::Replace),
        phrases: "cluster id mismatch",
        ..OUTSIDE
    },
    Problem {
        name: "has-data",
        means: "a server cannot join or begin a cluster, because it already has data",
        advice: "If it is already a member, this does no harm. Otherwise it was initialised on its own, or was \
            removed and has kept its data, or its volume is from an earlier attempt. Initialise only one server, and \
            let the others join it.",
        last_resort: Some(LastResort::Replace),
        phrases: "cluster already has state|raft is already initialized|bootstrap only works on new clusters|\
            tls keyring already present|raft storage is already initialized",
        ..OUTSIDE
    },
    Problem {
        name: "newer-files",
        means: "certificates or passwords on a server's disk differ from those in the store",
        advice: "Usually the files were changed or restored, the token has changed, or this server once began a \
            cluster of its own. The store can be the wrong side, so compare the files with those of a working server \
            or a backup. If the files are wrong: move the files that the line names to a safe place, and k3s takes \
            them from the store.",
        phrases: "newer than datastore",
        ..OUTSIDE
    },
    Problem {
        name: "away-too-long",
        means: "a server refuses to start, because it was down for too long",
        advice: "If the whole cluster was down, keep its files, and raise server_rejoin_age_max. If it was not down \
            for so long, the time in server_metadata.json is stale, or the clock is wrong.",
        last_resort: Some(LastResort::Replace),
        phrases: "refusing to rejoin cluster because server has been offline",
        ..TROUBLE
    },
    Problem {
        name: "jetstream-disabled",
        means: "JetStream switches itself off, because it cannot store data",
        advice: "Usually its disk is full, or max_file_store or max_memory_store is reached. Any other failed write \
            causes the same line, so read the error before it. Restart the server after the repair.",
        phrases: "jetstream out of*resources|not switching to candidate, no resources|\
            not processing inbound, no resources|jetstream out of space",
        minor_if: &[Near("write-error|block-cache")],
        ..TROUBLE
    },
    Problem {
        name: "orphaned",
        means: "JetStream deletes a stream that its cluster does not know",
        advice: "This is right for a stream that was deleted meanwhile. Otherwise servers have lost their metadata or \
            have damaged snapshots of it, a single server has become a cluster, or a server or the cluster was \
            renamed. Copy the store of each server before the next restart.",
        phrases: "detected orphaned stream",
        ..TROUBLE
    },
];
