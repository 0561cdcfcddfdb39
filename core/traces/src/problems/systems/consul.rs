//! The bugs, limits and errors of Consul, and of the libraries for Raft and gossip that Nomad shares with it.

use super::{BACKGROUND, GRAVER};
use crate::problems::LineContext::{NotInLine, SameLine, Without};
use crate::problems::clues::clue;
use crate::problems::{OUTSIDE, Problem, TROUBLE};

pub(super) const ROWS: super::SystemRows = super::SystemRows { causes: CAUSES, symptoms: SYMPTOMS, clues: CLUES };

const CAUSES: &[Problem] = &[
    Problem {
        name: "windows-sync",
        means: "a server tries to sync a directory, which Windows does not allow",
        advice: "This is probably a bug on Windows: in the snapshots of Consul 0.9.1 and 0.9.2 and of Vault before \
            1.7.4 and 1.8.2, and in the WAL log store. Upgrade, or use BoltDB as the log store. Failed snapshots can \
            fill the disk.",
        phrases: "sync *: the handle is invalid|sync *: access is denied",
        anchor: "syncs-on-windows",
        context: &[NotInLine("windows-sync|disk-full|disk-error")],
        ..OUTSIDE
    },
    Problem {
        name: "no-pre-vote",
        means: "a server receives a request of Raft that its version does not know",
        advice: "During an upgrade, newer servers send PreVote requests, which older ones reject. This ends when all \
            servers have the new version.",
        phrases: "unknown rpc type 4|does not support pre-vote",
        minor_if: &[GRAVER],
        ..TROUBLE
    },
    Problem {
        name: "unknown-entry-type",
        means: "a server stops at an entry whose type it does not know",
        advice: "A newer version or another edition wrote it: this server was downgraded, or an upgraded one became \
            the leader first, a bug of Consul 0.8.0 and of Nomad 1.1.0 to 1.1.2 and 1.4.0. Keep its data, and give it \
            the version of that leader.",
        phrases: "panic: failed to apply request: []byte",
        ..OUTSIDE
    },
    Problem {
        name: "data-among-settings",
        means: "Consul reads a file of its own data as settings",
        advice: "Probably data_dir is also its directory of settings. Move the settings to a directory of their own.",
        phrases: "invalid config key last_seen_unix",
        ..OUTSIDE
    },
    Problem {
        name: "entry-not-decoded",
        means: "a server stops at an entry that it cannot decode",
        advice: "After an upgrade, this is probably a bug: two versions encode the request differently. Keep the \
            data, and use the version that wrote the entry, or a newer patch release. If no version has changed and \
            only this server fails, its log may be damaged.",
        phrases: "panic: failed to decode request",
        ..TROUBLE
    },
    Problem {
        name: "enterprise-snapshot",
        means: "the community edition of Consul meets data of Consul Enterprise",
        advice: "An Enterprise server wrote this snapshot. Restore it with Enterprise, and follow the guide for a \
            downgrade to the community edition.",
        phrases: "is a consul enterprise log entry",
        ..OUTSIDE
    },
    Problem {
        name: "record-without-key",
        means: "a snapshot has a record whose key this version does not find",
        advice: "After an upgrade to Consul 1.13.0, this is its bug with older snapshots that have proxies of the \
            service mesh: keep the data, and use 1.13.1 or later. Otherwise return to the version that wrote the \
            snapshot.",
        phrases: "restore snapshot*object missing primary index",
        ..TROUBLE
    },
    Problem {
        name: "catalog-not-restored",
        means: "Consul rejects a node, service or check of a snapshot",
        advice: "The catalog has records that contradict each other or the rules of this version, often node names \
            that differ only in case. Keep the files. While there is a leader, correct the registration that the line \
            names, take a new snapshot, and upgrade.",
        phrases: "restore snapshot*failed inserting node|restore snapshot*failed inserting service|\
            restore snapshot*failed inserting check|restore snapshot*does not match node",
        ..TROUBLE
    },
    Problem {
        name: "backup-scratch-file",
        means: "a server cannot write the temporary copy of a backup",
        advice: "Saving and restoring go through /tmp on the server, which is full or not writable. Set TMPDIR of the \
            server to a writable directory with room for the whole snapshot. A minimal container may have no /tmp.",
        phrases: "write /tmp/snapshot*no space left|snapshot file: open /tmp/snapshot*read-only|\
            snapshot file: open /tmp/snapshot*permission denied|snapshot file: open /tmp/snapshot*no such file",
        ..OUTSIDE
    },
    Problem {
        name: "lmdb-limit",
        means: "the LMDB store of an early version of Consul reaches a fixed limit",
        advice: "It has too much data or too many readers at once, even if the disk has room. Upgrade: newer versions \
            do not use LMDB.",
        phrases: "mdb_map_full|mdb_readers_full",
        ..OUTSIDE
    },
    Problem {
        name: "wal-index-gap",
        means: "the WAL log store rejects an entry that does not follow its last one",
        advice: "Its first releases had bugs here after the restore of a snapshot and after a failed write. Look for \
            such an event before this line, and upgrade to the newest patch release.",
        anchor: "appends-with-gap",
        minor_if: &[GRAVER],
        ..TROUBLE
    },
    Problem {
        name: "changed-in-flight",
        means: "the entries that a follower received differ from the checksum of the leader",
        advice: "They differed before this server wrote them, so its disk is not the cause. Suspect a bug of this \
            version, the network, the memory or the store of the leader. Compare the logs of all servers, and keep \
            their files.",
        phrases: "checksum failed: in-flight corruption",
        ..TROUBLE
    },
    Problem {
        name: "recovery-file-ignored",
        means: "a server deletes peers.json without using it",
        advice: "It does so if raft/peers.info is missing: in an emptied data directory, and once after an upgrade \
            from a very old version. If you wanted a recovery, none took place. Follow the outage guide again, and \
            leave peers.info in place.",
        anchor: "drops-peers-file",
        context: &[Without("has-leader")],
        minor_if: &[GRAVER],
        ..TROUBLE
    },
    Problem {
        name: "shared-node-id",
        means: "two names of agents have the same node id",
        advice: "Usually the file node-id was copied with an image, or ids come from a shared host (set \
            disable_host_node_id, the default since Consul 0.8.5), or an agent was renamed and kept its data. Give \
            each copy its own id, or let the old name leave.",
        anchor: "node-id-conflicts",
        minor_if: &[GRAVER],
        ..OUTSIDE
    },
    Problem {
        name: "node-name-reserved",
        means: "the catalog of Consul has the name of an agent under another node id",
        advice: "Usually the agent was installed again or lost its data directory, and got a new id. Give it the old \
            node-id, or stop it until the old entry fails, which frees the name since Consul 1.5.1. Otherwise two \
            machines have one name.",
        anchor: "reserves-name",
        context: &[Without("changed-address|name-in-use")],
        minor_if: &[GRAVER],
        ..OUTSIDE
    },
    Problem {
        name: "voter-with-new-id",
        means: "a server has the address of a voter with another id, and cannot replace it",
        advice: "Usually both advertise the same address, such as a cluster_addr with 127.0.0.1 or a load balancer, \
            or this server has lost its node id or its data, or the Raft protocol changed to 3. Give each server its \
            own address and its old id. With one or two voters, the leader cannot spare the old entry.",
        phrases: "would require removal of too many servers|duplicate address*need at least one voter",
        ..TROUBLE
    },
    Problem {
        name: "other-gossip-pool",
        means: "an agent meets members of another gossip pool",
        advice: "Usually the datacenter settings differ, or an address to join has the wrong port or cluster. Consul \
            uses 8301 within a datacenter, and retry_join_wan with 8302 between them. Nomad uses 4648. An old cluster \
            may also still call a reused address.",
        anchor: "foreign-member",
        minor_if: &[GRAVER],
        ..OUTSIDE
    },
    Problem {
        name: "gossip-versions-lost",
        means: "the gossip has a member with an impossible range of protocol versions",
        advice: "Before Consul 1.4.3, such a record can spread through the cluster and block each join, although the \
            real versions fit. Upgrade all agents.",
        phrases: "protocol version*is incompatible: [1, 0]|protocol version*is incompatible: [2, 0]|\
            protocol version (0) is incompatible|because protocol version(s) are wrong",
        ..OUTSIDE
    },
    Problem {
        name: "bound-to-loopback",
        means: "an agent that is bound to 127.0.0.1 tries to reach another machine",
        advice: "The system sends nothing from this address to the network. Set bind_addr to the address of the \
            machine, and do not start the agent with -dev.",
        phrases: "write udp 127.0.0.1:*sendto: invalid argument|dial tcp 127.0.0.1:0->*connect: invalid argument",
        ..OUTSIDE
    },
    Problem {
        name: "http-at-rpc-port",
        means: "something sends HTTP to the port for RPC or gossip",
        advice: "Usually a health check, a collector of metrics or a client has the wrong port. HTTP belongs at 8500 \
            in Consul, and 4646 in Nomad.",
        phrases: "rpc byte: 71|rpc byte: 72|rpc byte: 80|rpc byte: byte=71|rpc byte: byte=72|rpc byte: byte=80|\
            invalid msgtype (71)|invalid msgtype (72)",
        minor_if: BACKGROUND,
        ..OUTSIDE
    },
    Problem {
        name: "wan-port",
        means: "a server of Consul does not reach another one at the port of the WAN gossip",
        advice: "If that server is up, a firewall probably blocks port 8302, or its advertise_addr_wan is wrong. All \
            servers need this port for TCP and UDP, since Consul 0.8 also within one datacenter.",
        anchor: "no-connection|refused",
        context: &[SameLine("dials-wan"), Without("dials-lan|leaves|told-to-stop")],
        minor_if: BACKGROUND,
        ..OUTSIDE
    },
    Problem {
        name: "gossip-without-rpc",
        means: "a new server knows another one by gossip, and does not reach its port for RPC",
        advice: "Probably a firewall blocks this port (8300 in Consul, 4647 in Nomad), or that server advertises an \
            address for RPC at which it does not listen. Raft needs this port between all servers.",
        anchor: "no-connection|refused",
        context: &[SameLine("confirms-peer"), Without("has-leader|known-by-nat|known-locally|shared-address")],
        minor_if: &[GRAVER],
        ..OUTSIDE
    },
    Problem {
        name: "call-of-other-protocol",
        means: "an operation does not fit the version of the Raft protocol",
        advice: "With protocol 3, a server is removed by its id, which old versions of remove-peer -address get \
            wrong: use -id, or upgrade. Otherwise the servers mix protocols 2 and 3: compare raft_protocol.",
        phrases: "operation not supported with current protocol version",
        ..TROUBLE
    },
    Problem {
        name: "grpc-tls-port",
        means: "Consul has TLS settings for a gRPC port without TLS",
        advice: "Since Consul 1.14, only ports.grpc_tls has TLS. Move the port there, or set ports.grpc_tls to -1.",
        phrases: "listener no longer supports tls",
        ..OUTSIDE
    },
    Problem {
        name: "malformed-gossip-key",
        means: "the gossip key of an agent has the wrong form",
        advice: "The setting encrypt needs 16, 24 or 32 bytes in Base64. Look for a placeholder, quotes or a second \
            encoding, and give all agents the same key.",
        phrases: "key size must be 16, 24 or 32 bytes|encrypt has invalid key|invalid encryption key: illegal base64",
        ..OUTSIDE
    },
    Problem {
        name: "verify-without-files",
        means: "an agent should verify TLS connections, and lacks a CA or its certificate",
        advice: "Set ca_file, cert_file and key_file to files in PEM format. A client of Consul with auto_encrypt \
            needs only the CA, and verify_incoming false.",
        phrases: "verifyincoming set, and no|verifyoutgoing set, and no|\
            failed to parse any valid certificates in ca file",
        ..OUTSIDE
    },
    Problem {
        name: "dotted-node-name",
        means: "Consul cannot split the name of a server into node and datacenter",
        advice: "Federation through mesh gateways needs node names without a dot, and the default is the hostname. \
            Set node_name on each server.",
        phrases: "node name does not encode a datacenter",
        ..OUTSIDE
    },
];

const SYMPTOMS: &[Problem] = &[
    Problem {
        name: "gossip-address-denied",
        means: "the gossip rejects an address outside its allowed networks",
        advice: "Add this network to the allowed CIDRs of Serf, or let that agent advertise an address within them.",
        phrases: "memberlist: rejected node*is not allowed|rejected ip update from",
        ..OUTSIDE
    },
    Problem {
        name: "join-closed",
        means: "an agent closes the connection of another one that wants to join",
        advice: "Before Consul 0.8.5, this is how another gossip key shows: compare encrypt and the keyring files. \
            Otherwise the address is no gossip port (8301 in Consul, 4648 in Nomad). The log of the other agent says \
            which.",
        phrases: "failed to join *.*.*.*: eof|reading remote state failed: eof|joined: 0 err: eof|\
            failed to join *.*.*.*: read tcp*reset by peer",
        ..OUTSIDE
    },
    Problem {
        name: "gossip-garbled",
        means: "an agent cannot read a packet of the gossip",
        advice: "If the sender is no agent, it is usually a scanner or a health check. Otherwise only one of the two \
            has a gossip key, or the network cuts or damages packets: check the MTU.",
        phrases: "invalid checksum for udp packet|memberlist: failed to decode|memberlist: failed to decompress|\
            udp packet too short|compound request had*truncated|memberlist: decrypt packet failed|\
            remote node state is larger than limit",
        minor_if: BACKGROUND,
        ..OUTSIDE
    },
    Problem {
        name: "gossip-file",
        means: "an agent cannot update the file with its known members of the gossip",
        advice: "This file in the directory serf only helps it to join again. Usually the disk was full, or the \
            directory is gone. Consul before 0.9.0 needs a restart after such an error, and before 0.4.1 has a bug \
            here on Windows.",
        phrases: "serf: failed to update snapshot|serf: compaction failed|serf: failed to flush snapshot|\
            serf: failed to sync snapshot",
        minor_if: BACKGROUND,
        ..OUTSIDE
    },
    Problem {
        name: "bad-coordinates",
        means: "the gossip has an invalid estimate of a network distance",
        advice: "These estimates only sort nodes by distance. Before Consul 0.8.4, a bug lets an invalid value \
            spread: upgrade. An invalid round trip usually comes from a coarse or jumping clock, or a paused machine.",
        phrases: "coordinate*unsupported value: nan|err] serf: rejected coordinate",
        minor_if: BACKGROUND,
        ..OUTSIDE
    },
    Problem {
        name: "lock-delay",
        means: "Consul refuses a lock, because the session of its last holder was just invalidated",
        advice: "Usually the agent of that holder has failed in the gossip, or missed its TTL. The lock is free again \
            after its delay, by default 15 s.",
        phrases: "due to lock-delay",
        minor_if: BACKGROUND,
        ..OUTSIDE
    },
    Problem {
        name: "no-such-peer",
        means: "a command names a server that is not in the list of Raft",
        advice: "Copy the id, or the address with the port of Raft, from raft list-peers. If the server is only in \
            the list of the gossip, Raft has already removed it.",
        phrases: "was not found in the raft configuration",
        minor_if: BACKGROUND,
        ..TROUBLE
    },
    Problem {
        name: "mesh-ca",
        means: "Consul cannot set up the CA of the service mesh",
        advice: "With Vault as the provider, check its token, its policy and its PKI paths: Consul 1.14.10, 1.15.6 \
            and 1.16.2 also have a bug with its namespaces. A secondary datacenter needs the primary one and a \
            replication token.",
        anchor: "mesh-ca-fails",
        context: &[Without("no-servers")],
        minor_if: BACKGROUND,
        ..OUTSIDE
    },
    Problem {
        name: "replication-token",
        means: "the primary datacenter or region does not accept the token for replication",
        advice: "Usually the token is missing, unknown there, or has too few rights. Set acl.tokens.replication in \
            Consul, or a management token as replication_token in Nomad, on all servers.",
        phrases: "failed to retrieve remote*acl not found|failed to retrieve remote*permission denied|\
            from authoritative region*permission denied|from authoritative region*acl token not found|\
            deletenamespaces failed*default namespace can not",
        minor_if: BACKGROUND,
        ..OUTSIDE
    },
    Problem {
        name: "agent-token",
        means: "Consul does not accept the ACL token of a request",
        advice: "Usually the agent has no token with node:write for its name: set acl.tokens.agent. If the token is \
            not found, it was deleted, is not replicated yet, or the servers have lost their data or were restored.",
        phrases: "blocked by acls|acl not found",
        minor_if: BACKGROUND,
        ..OUTSIDE
    },
    Problem {
        name: "acl-bootstrapped",
        means: "the ACL system of a cluster already has its first token",
        advice: "Use that token. In a new installation, the servers probably have the volumes of an earlier one. If \
            the token is lost, follow the guide for a reset of the ACL system.",
        phrases: "acl bootstrap no longer allowed|acl bootstrap already done",
        minor_if: BACKGROUND,
        ..OUTSIDE
    },
    Problem {
        name: "legacy-acls",
        means: "Consul has not yet switched to its new ACL system",
        advice: "This is normal until there is a leader. If it stays so, a server is older than 1.4 or has ACLs off, \
            or the primary datacenter cannot be reached.",
        phrases: "acl system is currently in legacy mode",
        minor_if: BACKGROUND,
        ..TROUBLE
    },
];

const CLUES: &[Problem] = &[
    clue("appends-with-gap", "non-monotonic log entries|non-monotonic append to segment"),
    clue("drops-peers-file", "deleted peers.json file (see peers.info"),
    clue("node-id-conflicts", "has conflicting node id|aliases existing node"),
    clue("reserves-name", "is reserved by node"),
    clue("foreign-member", "member '*' is not a server|non-server in gossip pool|part of wrong datacenter"),
    clue("dials-wan", "dial tcp*:8302: "),
    clue("dials-lan", "dial tcp*:8301: |dial tcp*:8300: "),
    clue("confirms-peer", "failed to confirm peer status"),
    clue("mesh-ca-fails", "failed to initialize connect ca"),
];
