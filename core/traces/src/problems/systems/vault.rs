//! The bugs, limits and errors of Vault alone.

use super::{BACKGROUND, GRAVER};
use crate::problems::LineContext::{Near, NotInLine, SameLine, Then, Without};
use crate::problems::clues::clue;
use crate::problems::{OUTSIDE, Problem, TROUBLE};

pub(super) const ROWS: super::SystemRows = super::SystemRows { causes: CAUSES, symptoms: SYMPTOMS, clues: CLUES };

const CAUSES: &[Problem] = &[
    Problem {
        name: "key-too-long",
        means: "Vault cannot store a key, because its path is too long",
        advice: "Versions before 1.7.7, 1.8.6 and 1.9.1 commit such a write, and then all servers crash while they \
            apply it. Upgrade, and use shorter paths.",
        phrases: "error=\"key too large|put failed due to key being too large",
        ..TROUBLE
    },
    Problem {
        name: "reserves-space",
        means: "Vault cannot enlarge its database on Windows",
        advice: "If the disk has free space, this is probably a bug of 1.10.0, which reserves a very large file: \
            upgrade. Otherwise make room, and delete no file of the data directory.",
        phrases: "open bolt file: truncate*not enough space on the disk",
        ..OUTSIDE
    },
    Problem {
        name: "keyring-race",
        means: "a server of Vault that joins tries to write a TLS keyring of its own",
        advice: "It has not yet received the data of its leader. This is probably a bug of versions before 1.12, \
            which shows with a large or migrated store: upgrade.",
        phrases: "error writing raft tls keyring",
        ..TROUBLE
    },
    Problem {
        name: "old-tls-key",
        means: "Vault crashes while it plans the rotation of the TLS key of Raft",
        advice: "This is probably a bug of 1.8.10, 1.9.5 and 1.10.1. It shows when this key is older than a day, \
            because a server or the cluster was down. Keep the data, and upgrade to a later patch release.",
        anchor: "negative-ticker",
        context: &[Near("rotates-tls-key")],
        ..TROUBLE
    },
    Problem {
        name: "lease-metrics-crash",
        means: "Vault crashes while it counts its leases or tokens",
        advice: "This is probably a race in the metrics of 1.13.9, 1.14.5 and 1.15.1. Upgrade to a later patch \
            release.",
        anchor: "iterates-changing-map",
        context: &[Then("counts-leases")],
        ..OUTSIDE
    },
    Problem {
        name: "mlock-setting",
        means: "the setting disable_mlock does not fit this version",
        advice: "Since 1.20, Vault with integrated storage does not start without this setting, and OpenBao rejects \
            the value false. Set disable_mlock = true, and switch swap off or encrypt it.",
        phrases: "disable_mlock must be configured|dropped support for mlock",
        ..OUTSIDE
    },
    Problem {
        name: "vault-capability",
        means: "the container of Vault lacks a capability",
        advice: "Its image wants to lock memory. Give the container IPC_LOCK, or set SKIP_SETCAP and disable_mlock.",
        phrases: "unable to set cap_setfcap|exec*vault: operation not permitted",
        ..OUTSIDE
    },
    Problem {
        name: "second-ha-storage",
        means: "the settings of Vault for high availability do not fit Raft",
        advice: "Integrated storage chooses the active server itself, and needs the cluster port. With storage \
            \"raft\", remove ha_storage and disable_clustering. Old versions cannot use Raft as ha_storage alone.",
        phrases: "cannot have separate ha storage|ha storage cannot be declared when raft|raft cannot be set both as|\
            raft cannot be used as sep|disable clustering cannot be set to true",
        ..OUTSIDE
    },
    Problem {
        name: "no-storage-path",
        means: "the settings of Vault have no storage, or no path for it",
        advice: "Check that -config names the right file, and that its storage stanza has a path. Old versions need \
            this path also if VAULT_RAFT_PATH is set.",
        phrases: "storage backend must be specified|raft*'path' must be set|fsm: 'path' must be set",
        ..OUTSIDE
    },
    Problem {
        name: "other-storage",
        means: "Vault gets a request for Raft, and uses another storage",
        advice: "vault status shows the type of its storage. The Helm chart needs server.ha.raft.enabled, and -dev \
            keeps the data in memory. Existing data moves to Raft with vault operator migrate.",
        phrases: "raft storage is not in use|raft storage not in use|raft backend not in use|\
            raft backend is not in use|raft storage not configured",
        ..OUTSIDE
    },
    Problem {
        name: "migration-lock",
        means: "a migration has locked the storage of Vault",
        advice: "vault operator migrate still runs, or was interrupted. If it no longer runs, release the lock with \
            its flag -reset. The copy of an interrupted migration is incomplete.",
        phrases: "storage migration in progress",
        ..OUTSIDE
    },
    Problem {
        name: "migration-target",
        means: "the destination of a migration of Vault already has data of Raft",
        advice: "An earlier attempt or a server has used this path. Stop Vault, migrate into a new, empty directory \
            on one server, and let the others join it.",
        phrases: "could not bootstrap clustered storage*already has state",
        ..OUTSIDE
    },
    Problem {
        name: "other-seal",
        means: "the seal in the settings of Vault is not that of its data or its leader",
        advice: "Usually the seal stanza is missing or has changed, or the data is from another cluster. Use the \
            original stanza. To change the seal, keep the old one with disabled = \"true\", and unseal with -migrate.",
        phrases: "cannot seal migrate from|barrier seal type*does not match|recovery seal type*does not match|\
            mismatching seal types",
        ..OUTSIDE
    },
    Problem {
        name: "seal-migration",
        means: "Vault waits for the migration of its seal",
        advice: "Its seal stanza differs from the seal of its data, or one is disabled. If you want this change, \
            unseal each member with -migrate, the standby servers first, and add new servers only afterwards. \
            Otherwise restore the old stanza.",
        anchor: "migrates-seal",
        context: &[Without("unsealed|wrong-key|key-service|uses-key-service|crashed")],
        ..OUTSIDE
    },
    Problem {
        name: "key-service-fails",
        means: "a call of Vault to the service that holds its unseal key fails",
        advice: "The end of the line is the error of that KMS or transit Vault. Usually the credentials have expired \
            or lack a permission, the key was disabled or replaced, or the service is unreachable. Recovery keys \
            cannot replace this key.",
        anchor: "uses-key-service",
        context: &[NotInLine("key-does-not-fit|certificate|encryption|tls-versions")],
        minor_if: &[GRAVER],
        ..OUTSIDE
    },
    Problem {
        name: "audit-device",
        means: "Vault cannot open or write an audit device",
        advice: "Without a working one, it serves no requests and cannot become active. The devices are the same for \
            the whole cluster, also after a restore: each server needs the directory and the permission for the file, \
            or the socket.",
        anchor: "audit-fails",
        context: &[NotInLine("waits-in-vain"), Without("disk-full|open-files|table-unreadable")],
        minor_if: &[GRAVER],
        ..OUTSIDE
    },
    Problem {
        name: "removed-plugin",
        means: "Vault has a mount of a built-in plugin that this version no longer supports",
        advice: "Since 1.12, a mount such as app-id can stop the server after its unsealing. Disable this mount with \
            the old version, or set VAULT_ALLOW_PENDING_REMOVAL_MOUNTS while the plugin still exists.",
        phrases: "mount entry associated with pending removal|mount entry associated with removed builtin",
        ..OUTSIDE
    },
    Problem {
        name: "vault-licence",
        means: "a server of Vault Enterprise has not loaded a licence",
        advice: "Set license_path or VAULT_LICENSE on each server, or install the community edition.",
        phrases: "without an autoloaded license|no autoloaded license|while not using autoloading ourself",
        ..OUTSIDE
    },
    Problem {
        name: "half-initialised",
        means: "the storage of Vault has only a part of its keys or of the settings of its seal",
        advice: "Usually vault operator init has failed halfway, for example because the key service refused to \
            encrypt, or a copy of the storage is incomplete. Look for that earlier error. A cluster that had data \
            needs a complete copy or a backup.",
        phrases: "barrier reports initialized but no seal configuration|\
            stored keys configured but no stored keys found",
        ..OUTSIDE
    },
    Problem {
        name: "join-certificate-name",
        means: "a server of Vault joins by a name or address that is not in the certificate of the leader",
        advice: "auto_join dials IP addresses, and Kubernetes uses names such as vault-0.vault-internal. Set \
            leader_tls_servername in retry_join to a name that the certificate has, or add the dialled one to the \
            certificate.",
        anchor: "certificate-name",
        context: &[SameLine("asks-to-join"), NotInLine("cluster-certificate")],
        ..OUTSIDE
    },
    Problem {
        name: "join-authority",
        means: "a server of Vault that joins does not trust the authority of the leader's certificate",
        advice: "A join does not use the CA of the listener. Set leader_ca_cert_file in retry_join, or pass \
            -leader-ca-cert=@FILE: this flag and leader_ca_cert take the certificate itself, and no path.",
        anchor: "certificate-authority",
        context: &[SameLine("asks-to-join")],
        ..OUTSIDE
    },
    Problem {
        name: "cluster-certificate",
        means: "a connection to the cluster port of Vault meets another certificate than Vault's own",
        advice: "Vault makes the certificates named raft-… and fw-… itself, so yours need no such name. Usually \
            cluster_addr leads to the API port, to a proxy that ends TLS, or to another server. Use the server's own \
            address with port 8201.",
        phrases: "certificate is valid for*, not raft-*-*-*-*-|certificate is valid for*, not fw-*-*-*-*-|\
            wanted to match raft-*-*-*-*-|wanted to match fw-*-*-*-*-",
        ..OUTSIDE
    },
    Problem {
        name: "client-at-cluster-port",
        means: "something that is no member connects to the cluster port of Vault",
        advice: "Usually a client, a load balancer, a health check or a join uses port 8201. They need the API port, \
            by default 8200.",
        phrases: "found for alpn: alpn=[]|found for alpn*http/1.1",
        minor_if: BACKGROUND,
        ..OUTSIDE
    },
    Problem {
        name: "join-at-cluster-port",
        means: "a server of Vault sends its request to join to port 8201",
        advice: "This is usually the cluster port, which does not serve the API. leader_api_addr, auto_join_port and \
            raft join need the API port, by default 8200.",
        anchor: "joins-at-8201",
        context: &[SameLine("error-of-tls|encryption|tls-versions|join-ends-early")],
        ..OUTSIDE
    },
    Problem {
        name: "forgotten-challenge",
        means: "the leader of Vault does not know the challenge that a joining server answers",
        advice: "It keeps a challenge only in memory. Usually the leader has changed or restarted between the join \
            and the unsealing, or two servers have the same node_id. Restart the new server, join the active one, and \
            unseal at once.",
        phrases: "no expected answer for the server id",
        ..TROUBLE
    },
    Problem {
        name: "keys-replaced",
        means: "Vault seals itself, because its storage now has other keys",
        advice: "Usually a snapshot of another cluster was restored, or the cluster has become a secondary of a \
            replication. Unseal it with the keys of the cluster that the data comes from.",
        phrases: "failed to perform key upgrades, sealing|encryption keys have changed out from underneath",
        ..OUTSIDE
    },
    Problem {
        name: "redirect-fails",
        means: "a client of Vault cannot follow a redirect to the active server",
        advice: "Send the request to the active server itself: some versions cannot repeat the upload of a snapshot. \
            If the redirects form a loop, api_addr probably names a load balancer or a standby server.",
        phrases: "redirect failed*file already closed|v1/*stopped after 10 redirects",
        minor_if: BACKGROUND,
        ..OUTSIDE
    },
    Problem {
        name: "external-storage",
        means: "Vault cannot read its storage when it starts",
        advice: "This is only its first read, and no migration. Check the address and the credentials in the storage \
            stanza. In HA mode, the Helm chart expects Consul at port 8500, unless server.ha.raft.enabled is set.",
        anchor: "first-read-fails",
        context: &[NotInLine(
            "permissions|certificate|encryption|tls-versions|no-leader|no-servers|disk-error|bad-address",
        )],
        ..OUTSIDE
    },
];

const SYMPTOMS: &[Problem] = &[
    Problem {
        name: "storage-throttles",
        means: "the storage of Vault rejects requests at a limit of its rate or connections",
        advice: "Raise that limit, or lower max_parallel. The load is highest when a new active server reads all \
            leases. All servers also compete for the one object that is their lock.",
        anchor: "throttled",
        context: &[SameLine("uses-storage")],
        ..OUTSIDE
    },
    Problem {
        name: "lock-session",
        means: "Vault has no valid session for its lock in its storage",
        advice: "Usually the storage was slow or cut off for too long, or Consul takes the local agent for failed. \
            Look at their logs at the same time. If the storage is healthy and this repeats, suspect a bug that keeps \
            the old session: restart Vault.",
        anchor: "session-ends",
        context: &[SameLine("uses-storage")],
        ..TROUBLE
    },
    Problem {
        name: "storage-rejects",
        means: "the external storage of Vault answers with an error",
        advice: "The end of the line says which. Usually a table or a bucket is missing, such as the table for locks, \
            Vault lacks a permission, or the database has restarted. In Consul, the token needs to write sessions, \
            and a copied core/lock can lack the flag of a lock. If this began with an upgrade, suspect the new \
            version.",
        anchor: "backend-error",
        context: &[SameLine("uses-storage"), NotInLine("throttled|session-ends")],
        ..TROUBLE
    },
    Problem {
        name: "keyring-timeout",
        means: "Vault does not write its keyring in time",
        advice: "Usually its storage is slow or far away. Some versions allow only one second for this write, also \
            during the initialisation, which is a bug: upgrade.",
        phrases: "failed to persist keyring*deadline exceeded",
        ..TROUBLE
    },
    Problem {
        name: "ha-lock",
        means: "a server of Vault cannot get the lock that makes it the active one",
        advice: "The end of the line is the error of its storage. Check that this storage is healthy and reachable, \
            and that Vault may create locks or sessions there. If this began with an upgrade, suspect the new version.",
        phrases: "core: failed to acquire lock",
        minor_if: &[SameLine("lost-leader")],
        ..TROUBLE
    },
    Problem {
        name: "leases-not-restored",
        means: "a new active server of Vault cannot load its leases",
        advice: "It then seals itself. Usually its storage fails under the load of reading all leases at once: lower \
            max_parallel, and keep fewer leases. If the same lease fails each time, that entry is damaged.",
        phrases: "error restoring leases",
        minor_if: &[SameLine("lost-leader")],
        ..OUTSIDE
    },
    Problem {
        name: "many-leases",
        means: "Vault has more than 256,000 leases",
        advice: "Usually a client logs in for each request, and its tokens live long. Leases fill the store and the \
            memory, and each new leader loads them all. Find that client, and use shorter TTLs or batch tokens.",
        phrases: "lease count exceeds warning",
        ..OUTSIDE
    },
    Problem {
        name: "tls-key-pending",
        means: "the leader of Vault cannot finish the rotation of the TLS key of Raft",
        advice: "It waits until every member reports that it has the new key. Usually one is down, sealed, far \
            behind, or gone without a removal. Find it with raft autopilot state, and bring it back or remove it.",
        phrases: "skipping new raft tls config creation",
        minor_if: BACKGROUND,
        ..TROUBLE
    },
    Problem {
        name: "vault-mount",
        means: "Vault cannot start a secrets engine or an auth method",
        advice: "The line names its path and the error. Usually this server lacks the plugin, or has one with another \
            checksum or version. Each server that can become active needs the same files in plugin_directory.",
        anchor: "mount-fails",
        context: &[NotInLine("waits-in-vain|lost-leader")],
        ..OUTSIDE
    },
    Problem {
        name: "no-raft-configuration",
        means: "Vault returns no list of members",
        advice: "vault status shows why: its storage is not Raft, or the cluster has lost its majority and has no \
            active server.",
        phrases: "no raft cluster configuration found",
        minor_if: &[Near("no-winner|no-leader|no-majority")],
        ..TROUBLE
    },
];

const CLUES: &[Problem] = &[
    clue(
        "uses-storage",
        "core: failed to acquire lock|unlocking ha lock failed|leader advertisement*failed|\
        error restoring leases|barrier init check failed|core: failed to read|core: failed to persist|\
        periodic upgrade check failed|error initializing storage of type",
    ),
    clue(
        "backend-error",
        "pq: |sqlstate|driver: bad connection|zk: |googleapi: error|nosuchbucket|resourcenotfoundexception|\
        gocql: |existing key does not match lock use|failed to create session*403",
    ),
    clue(
        "session-ends",
        "session has been expired by the server|requested lease not found|serfhealth' is in critical|\
        missing check 'serfhealth|missing node registration|invalid session|not held by this session",
    ),
    clue(
        "throttled",
        "provisionedthroughputexceeded|googleapi: error 429|ratelimitexceeded|slowdown: please reduce|\
        too many clients already|error 1040: too many|remaining connection slots are reserved",
    ),
    clue("negative-ticker", "non-positive interval for"),
    clue("rotates-tls-key", "rafttlsrotatephased"),
    clue("iterates-changing-map", "concurrent map iteration and map write"),
    clue(
        "counts-leases",
        "expirationmanager).walk|expirationmanager).emitmetrics|expirationmanager).leaseaggregationmetrics",
    ),
    clue(
        "migrates-seal",
        "entering seal migration mode|migrate option not provided|cannot auto-unseal during seal migration|\
        seal migration while joining",
    ),
    clue(
        "uses-key-service",
        "seal backend may be unreachable|failed to encrypt keys for storage|\
        fetching stored unseal keys failed*failed to decrypt|error decrypting data encryption key|\
        seal wrapper may be unreachable",
    ),
    clue("key-does-not-fit", "message authentication failed|invalid key size|aead is not configured"),
    clue(
        "audit-fails",
        "failed to create audit entry|failed to setup audit table|no audit backend succeeded|\
        event not processed by enough",
    ),
    clue("table-unreadable", "failed to read*audit table|failed to decode*audit table|failed to persist*audit table"),
    clue("joins-at-8201", "8201/v1/sys/storage/raft/bootstrap"),
    clue("first-read-fails", "storage migration check error"),
    clue("mount-fails", "failed to create mount entry|failed to create credential entry"),
];
