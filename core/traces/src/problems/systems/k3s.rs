//! The bugs, limits and errors of k3s alone.

use super::BACKGROUND;
use crate::problems::LineContext::{After, Near, Then};
use crate::problems::{LastResort, OUTSIDE, Problem, ROUTINE, TROUBLE};

pub(super) const ROWS: super::SystemRows = super::SystemRows { causes: CAUSES, symptoms: SYMPTOMS, clues: CLUES };

const CAUSES: &[Problem] = &[
    Problem {
        name: "no-bootstrap-data",
        means: "the store of k3s lacks the certificates and keys of its cluster",
        advice: "Usually the first start or the join was interrupted before k3s stored them, or the database was \
            emptied or damaged. Check the token and the first errors in the log. A cluster that has worked before \
            needs a healthy server or a backup.",
        last_resort: Some(LastResort::Replace),
        phrases: "no bootstrap data found",
        minor_if: &[After("disk-full|disk-error")],
        ..OUTSIDE
    },
    Problem {
        name: "bootstrap-format",
        means: "k3s cannot use the stored certificates and keys of its cluster",
        advice: "Probably another version has stored them in another format, and a bug keeps this version from \
            reading them. Keep the data, and run the same, newest patch release on all servers.",
        phrases: "into go value of type bootstrap.file|failed to write to : open : no such",
        ..TROUBLE
    },
    Problem {
        name: "other-token",
        means: "k3s does not have the token with which its stored data was encrypted",
        advice: "Without --token, a new server makes a random one. Pass the content of server/token from the server \
            that created this database or backup. For a new cluster, use a database that no earlier installation has \
            used.",
        phrases: "encrypted with different token|please pass --token to complete the restoration",
        ..OUTSIDE
    },
    Problem {
        name: "token-of-other-cluster",
        means: "the token of k3s names another certificate authority than its server has",
        advice: "Usually the token is from an earlier installation, or the address leads to a server that has begun \
            its own cluster. Copy server/token from the running cluster again, and check each server behind the load \
            balancer.",
        phrases: "token ca hash does not match",
        ..OUTSIDE
    },
    Problem {
        name: "critical-flags",
        means: "a server of k3s cannot join, because its flags differ from those of the cluster",
        advice: "All servers need the same network ranges, cluster DNS, flannel settings, --secrets-encryption and \
            switches such as --disable-network-policy. Copy them from the first server, and compare the versions. \
            Newer versions name the flag in a warning.",
        phrases: "critical configuration value mismatch|critical configuration mismatch",
        ..OUTSIDE
    },
    Problem {
        name: "node-password",
        means: "the cluster of k3s has stored another password for the name of a node",
        advice: "Usually the node was installed again and has lost /etc/rancher/node/password, or two machines have \
            the same hostname. Restore that file, use another --node-name, or remove the secret \
            NAME.node-password.k3s in kube-system.",
        phrases: "node password rejected|unable to verify hash for node|\
            unable to verify password for node*hash does not match",
        minor_if: BACKGROUND,
        ..OUTSIDE
    },
    Problem {
        name: "defragment-at-start",
        means: "k3s defragments etcd at its start, and this does not finish in time",
        advice: "Probably the database is too large for the speed of the disk, so k3s tries again and again. Stop k3s \
            and run etcdutl defrag on server/db/etcd, use a faster disk, or upgrade.",
        phrases: "failed to defragment etcd database*deadline exceeded",
        minor_if: &[Near("disk-full|quota|no-leader")],
        ..OUTSIDE
    },
    Problem {
        name: "secrets-key",
        means: "Kubernetes finds encrypted secrets in its store, and has no key for them",
        advice: "Usually a server was started or restored without --secrets-encryption, or has missed a rotation of \
            the keys. Give all servers this flag and the encryption configuration that belongs to the data.",
        phrases: "identity transformer tried to read encrypted|unable to transform key*no matching",
        ..OUTSIDE
    },
    Problem {
        name: "node-address-gone",
        means: "no network interface has the address of this node of k3s",
        advice: "Usually the machine or container has got a new IP address, and the cluster still has the old one. \
            Give it the old address again, or correct --node-ip and start once with --disable-network-policy.",
        phrases: "failed to find interface with specified node ip",
        ..OUTSIDE
    },
    Problem {
        name: "address-families",
        means: "the network settings of k3s do not agree on IPv4 and IPv6",
        advice: "--cluster-cidr, --service-cidr and --node-ip need the same kinds of address. In a cluster with both \
            kinds, give each node both of its addresses.",
        phrases: "cluster-cidr*must share the same ip version",
        ..OUTSIDE
    },
    Problem {
        name: "no-cgroup",
        means: "k3s does not find the memory cgroup of the kernel",
        advice: "On a Raspberry Pi, add cgroup_memory=1 cgroup_enable=memory to cmdline.txt, and reboot. In a \
            container, the host must delegate this controller.",
        phrases: "failed to find memory cgroup",
        ..OUTSIDE
    },
    Problem {
        name: "database-unreachable",
        means: "k3s cannot connect to its external database",
        advice: "Check the host and the port in --datastore-endpoint, that the database runs and listens at this \
            address, and the DNS and the firewall.",
        phrases: "creating storage endpoint*dial tcp|failed to ping database connection*dial tcp",
        ..OUTSIDE
    },
    Problem {
        name: "database-login",
        means: "the connection string of k3s is invalid, or its external database rejects it",
        advice: "Check the user, the password and the TLS mode in --datastore-endpoint, and that this user may \
            connect from here and create tables. MySQL needs tcp(HOST:PORT), and PostgreSQL needs special characters \
            in percent-encoding.",
        phrases: "storage endpoint*access denied for user|storage endpoint*password authentication failed|\
            storage endpoint*pg_hba.conf|storage endpoint*ssl is not enabled|storage endpoint*permission denied for|\
            storage endpoint*default addr for network|failed to parse datastore dsn|invalid datastore endpoint",
        ..OUTSIDE
    },
    Problem {
        name: "database-index",
        means: "MySQL cannot create an index of k3s, because its key is too long",
        advice: "Usually the database is too old, and allows only 767 bytes. Use MySQL 5.7 or later, or a current \
            MariaDB.",
        phrases: "storage endpoint*specified key was too long",
        ..OUTSIDE
    },
    Problem {
        name: "last-revision",
        means: "the SQL database of k3s has used up its revision numbers",
        advice: "A table from before kine 0.11.5 ends at 2147483647, and then takes no more writes. Make a backup, \
            upgrade k3s, and start all servers with KINE_SCHEMA_MIGRATION=1.",
        phrases: "reached maximum value of sequence*kine_id_seq|duplicate entry '2147483647' for key 'kine",
        ..OUTSIDE
    },
    Problem {
        name: "snapshot-path-twice",
        means: "k3s puts its directory of snapshots before a path that is already complete",
        advice: "This is a bug in the restore of a compressed snapshot. Unzip the file, and restore the result.",
        phrases: "db/snapshots/*/*.zip: no such file",
        ..TROUBLE
    },
    Problem {
        name: "restore-without-secret",
        means: "k3s cannot read its settings for S3 from a secret during a restore",
        advice: "The secret is in the store that you restore. Pass the settings as flags, or restore a local file \
            with --etcd-s3=false.",
        phrases: "cannot use s3 config secret when restoring",
        ..OUTSIDE
    },
];

const SYMPTOMS: &[Problem] = &[
    Problem {
        name: "temporary-etcd",
        means: "the temporary etcd that k3s runs at its start does not answer",
        advice: "It runs alone on a copy of the data, and needs no other server. If this lasts, the database is \
            usually too large for a slow disk, or is damaged. The lines of etcd before it say more.",
        overrides: Some("refused"),
        phrases: "127.0.0.1:2399: connect: connection refused|reconcile with temporary etcd*deadline exceeded|\
            failed to test temporary data store*deadline exceeded",
        minor_if: &[Then("campaigns|unreachable|etcd-ready")],
        ..TROUBLE
    },
    Problem {
        name: "server-not-ready",
        means: "the server of k3s that a node wants to join is not ready",
        advice: "Usually its etcd waits for a majority. After a stop of all servers, those of old versions wait for \
            --server before they start their own etcd, so all wait for each other: start existing members without \
            this flag, or upgrade.",
        phrases: "cacerts*503 service unavailable",
        overrides: Some("join-fails"),
        ..TROUBLE
    },
    Problem {
        name: "server-url",
        means: "a node of k3s gets no reply from the server that it wants to join",
        advice: "127.0.0.1:6444 is only its own proxy for --server or K3S_URL. Usually that address is wrong, its \
            server is down, or a firewall closes port 6443. Fetch /cacerts from it with curl on this machine. If that \
            hangs, also check the MTU.",
        overrides: Some("join-fails"),
        phrases: "127.0.0.1:6444/cacerts*reset by peer|127.0.0.1:6444/cacerts*eof|\
            127.0.0.1:6444/cacerts*deadline exceeded",
        ..OUTSIDE
    },
    Problem {
        name: "join-waits-for-agent",
        means: "a server of k3s does not join etcd before its container runtime is ready",
        advice: "This is normal while it imports images. If it lasts, read agent/containerd/containerd.log, and the \
            lines that say why the agent gets no configuration.",
        phrases: "to become ready before joining etcd",
        minor_if: &[Then("joins-etcd|etcd-ready")],
        ..TROUBLE
    },
    Problem {
        name: "bootstrap-lock",
        means: "a server of k3s waits for another one to store the keys of a new cluster",
        advice: "This is normal for a moment if several servers start at once with an empty database. If it repeats, \
            the first one fails during its start: start one server alone, and read its log.",
        phrases: "bootstrap key is locked|bootstrap key lock timed out",
        minor_if: BACKGROUND,
        ..TROUBLE
    },
    Problem {
        name: "snapshot-bucket",
        means: "k3s cannot use the S3 bucket for its snapshots",
        advice: "The end of the line says why. Check the keys, their permission to list the bucket, the region, and \
            that --etcd-s3-endpoint has no https://. A restore needs only the name of the snapshot, and a large one a \
            longer --etcd-s3-timeout.",
        overrides: Some("refused"),
        phrases: "failed to test for existence of bucket|initialize s3 client|during snapshot upload to s3|\
            failed to download snapshot from s3",
        minor_if: BACKGROUND,
        ..OUTSIDE
    },
    Problem {
        name: "snapshot-list-full",
        means: "the list of the snapshots of k3s is too large for its ConfigMap",
        advice: "A ConfigMap holds 1 MB, so new snapshots are saved but not listed. Keep fewer snapshots, or upgrade \
            to a version that lists them as ETCDSnapshotFile.",
        phrases: "etcd-snapshots*is invalid*too long",
        minor_if: BACKGROUND,
        ..OUTSIDE
    },
    Problem {
        name: "reset-done",
        means: "k3s has reset its cluster to this one server, and exits",
        advice: "This is the normal end of a reset. Start k3s without --cluster-reset. The other servers cannot join \
            with their old data.",
        phrases: "restart without --cluster-reset flag now",
        ..ROUTINE
    },
];

const CLUES: &[Problem] = &[];
