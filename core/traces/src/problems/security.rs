//! Keys, tokens and certificates.

use super::LineContext::SameLine;
use super::{LastResort, OUTSIDE, Problem, TROUBLE};

pub(super) const ROWS: &[Problem] = &[
    Problem {
        name: "token",
        means: "the token or password of a server is missing, or is not accepted",
        advice: "Give it the server token of the servers that already run, and not that of an agent. Data from a \
            backup, an earlier installation or another cluster in the same database needs the token of that data.",
        phrases: "token is required to join a cluster|failed to normalize*token|invalid token format|\
            failed to validate token*401|v1-k3s/*401 unauthorized|v1-k3s/*not authorized|\
            found multiple bootstrap keys|v1-rke2/*401 unauthorized|\
            failed to authenticate request*invalid username/password",
        ..OUTSIDE
    },
    Problem {
        name: "route-password",
        means: "a route of NATS fails its authentication",
        advice: "Usually its user or password differs: compare the addresses of the routes and the authorization of \
            the block cluster, on all servers. An address needs the password itself, and not its hash. A server \
            without TLS also logs this when the others use TLS.",
        phrases: "router connection closed: authentication|rid:*authentication error|rid:*authorization violation|\
            rid:*authorization error",
        ..OUTSIDE
    },
    Problem {
        name: "route-protocol",
        means: "a server of NATS does not understand what comes over a route",
        advice: "Compare the versions: servers before 2.0 and later ones cannot form one cluster. Also check that \
            each route names the port of the cluster, and not that for clients. A health check at this port causes \
            such a line, too. If the route worked before, suspect a bug that garbles its data under load.",
        phrases: "route error*unknown protocol operation|router parser error|route error*parser error",
        ..TROUBLE
    },
    Problem {
        name: "no-etcd",
        means: "a server of k3s is refused by the server that it wants to join",
        advice: "Usually the first server was started without --cluster-init, so that it has SQLite and no etcd, or \
            the token is not its server token.",
        overrides: Some("token"),
        phrases: "server-bootstrap: 401|server-bootstrap: 403|server-bootstrap: 400|preparing server*etcd disabled",
        ..OUTSIDE
    },
    Problem {
        name: "sqlite",
        means: "k3s runs without etcd",
        advice: "It uses SQLite or an external database. Snapshots and further members of etcd need a first server \
            with --cluster-init.",
        phrases: "etcd datastore disabled|managed etcd database has not been initialized|\
            etcd snapshot on non-etcd system",
        ..OUTSIDE
    },
    Problem {
        name: "wrong-key",
        means: "a server cannot decrypt data with its key",
        advice: "The data was probably encrypted with another key. Give all servers the same seal, key or token as \
            when the cluster began, also after a restore, and use the unseal keys of this cluster. If the key is \
            right, the data is damaged or only partly copied, or this server has missed a rotation of the key.",
        phrases: "cipher: message authentication failed|failed to decrypt encrypted stored keys|\
            error decrypting challenge|invalid answer given|unseal failed, invalid key|\
            recovery key does not match submitted|neither the old nor new seal can read|\
            no decryption key available for term",
        ..TROUBLE
    },
    Problem {
        name: "key-service",
        means: "Vault cannot use the service that holds its unseal key",
        advice: "Check the credentials, the permissions and the key in the seal stanza. The token of a transit seal \
            can expire.",
        phrases: "error parsing seal configuration|error configuring seal|error fetching aws kms",
        ..OUTSIDE
    },
    Problem {
        name: "no-keyring",
        means: "the leader of Nomad has not created its keyring",
        advice: "This is normal for a moment in a new cluster. During an upgrade, it waits until all servers have \
            version 1.4 or later, in Nomad 1.4.1 also those of other regions.",
        phrases: "keyring has not been initialized",
        ..TROUBLE
    },
    Problem {
        name: "missing-key",
        means: "a server of Nomad lacks a key of its keyring",
        advice: "This is normal for a moment after a start. If it stays so, a snapshot from before Nomad 1.9 was \
            restored without the keystore: restore that directory. Otherwise a bug has lost the key or stopped its \
            replication, as in 1.4.0 to 1.4.2: upgrade, and rotate the key.",
        phrases: "failed to fetch key from|no such key * in keyring",
        ..TROUBLE
    },
    Problem {
        name: "cluster-key",
        means: "two servers of Vault do not have the same key for their cluster port",
        advice: "Vault makes this certificate itself. Usually a snapshot of another cluster was restored, or the \
            server was away while the key changed, or it was initialised on its own.",
        last_resort: Some(LastResort::Replace),
        phrases: "storage.raft*tls: unrecognized name|8201*tls: unrecognized name",
        ..TROUBLE
    },
    Problem {
        name: "peer-source",
        means: "a peer connects from an address that is not in its certificate",
        advice: "etcd checks the source address of each peer. Usually the connection passes NAT or leaves by another \
            interface, such as a VPN, or the reverse lookup of the address fails. Add this address to the \
            certificate, or correct the route or --node-ip.",
        phrases: "does not match any of dnsnames",
        ..OUTSIDE
    },
    Problem {
        name: "certificate-name",
        means: "a TLS certificate is not valid for the name or address in use",
        advice: "Add the name or address of the line to the subject alternative names of the certificate, or connect \
            by a name that it has. Consul and Nomad need server.DATACENTER.consul and server.REGION.nomad. A server \
            that is known by a name can be dialled by its IP address, or come through NAT.",
        phrases: "certificate is valid for|doesn't contain any ip sans|not valid for any names|\
            relies on legacy common name|invalid role or region for certificate|certificate is only valid for|\
            unauthorized raft connection|certificate with a commonname of|failed certificate validation|\
            invalid certificate*not in *.nomad",
        ..OUTSIDE
    },
    Problem {
        name: "certificate-form",
        means: "Go does not accept the algorithm or a field of a TLS certificate",
        advice: "The line names the reason, such as SHA-1, or a CA without the right to sign. Newer versions are \
            stricter, so this can begin with an upgrade. Issue this certificate again.",
        phrases: "cannot verify signature: insecure algorithm|cannot verify signature: algorithm unimplemented|\
            parent certificate cannot sign|x509: unhandled critical extension|x509: negative serial number|\
            not authorized to sign other certificates|x509: unsupported elliptic curve",
        minor_if: &[SameLine("of-client|side-traffic")],
        ..OUTSIDE
    },
    Problem {
        name: "authority-replaced",
        means: "a TLS certificate is from another authority with the same name as the trusted one",
        advice: "Probably the CA was generated twice: on each server, or again by a new installation. Compare the \
            fingerprints of the CA files at both ends, issue all certificates from one CA, and restart the servers.",
        phrases: "possibly because of*rsa: verification error|possibly because of*ecdsa verification failure",
        minor_if: &[SameLine("of-client|side-traffic")],
        ..OUTSIDE
    },
    Problem {
        name: "certificate-authority",
        means: "a TLS certificate is from an authority that the other end does not trust",
        advice: "Give both ends the same CA file, with its intermediate certificates. A server that made its own CA, \
            or kept one of an earlier installation, causes this, too.",
        phrases: "signed by unknown authority|tls: unknown certificate authority",
        minor_if: &[SameLine("of-client|side-traffic")],
        ..OUTSIDE
    },
    Problem {
        name: "certificate-usage",
        means: "a TLS certificate is not allowed for this use",
        advice: "A server also connects to others, so its certificate needs both serverAuth and clientAuth.",
        phrases: "incompatible key usage|extended key usage doesn't permit",
        ..OUTSIDE
    },
    Problem {
        name: "certificate-time",
        means: "a TLS certificate has expired, or is not yet valid",
        advice: "Renew it, and restart the server. If the current time is before its start, a clock is wrong, or was \
            wrong when the certificate was made.",
        phrases: "tls: expired certificate|certificate has expired",
        minor_if: &[SameLine("side-traffic")],
        ..OUTSIDE
    },
    Problem {
        name: "certificate-files",
        means: "a server cannot load a certificate with its key",
        advice: "Usually a setting is empty, names the wrong file, or has a path where it needs the text in PEM \
            format, or the key belongs to another certificate. In a chain, the certificate of the server comes first. \
            A key with a password fails, too.",
        phrases: "tls: private key does not match|tls: failed to find*pem |error loading tls cert: open : |\
            tls: failed to parse private key|tls: private key type does not match|\
            tls: found a certificate rather than a key",
        ..OUTSIDE
    },
    Problem {
        name: "certificate",
        means: "a TLS certificate is rejected",
        advice: "The end of the line says why. openssl x509 -text shows the fields of the certificate.",
        phrases: "x509: |tls: failed to verify|tls: revoked certificate|tls: failed to parse|\
            transport: certificate serial*revoked",
        minor_if: &[SameLine("side-traffic")],
        ..OUTSIDE
    },
    Problem {
        name: "no-certificate",
        means: "a server gets a TLS connection, and has no certificate",
        advice: "Give it cert_file and key_file. In Consul, a ca_file alone can switch TLS on between the servers.",
        phrases: "tls: no certificates configured",
        ..OUTSIDE
    },
    Problem {
        name: "certificate-refused",
        means: "a TLS connection fails, because a certificate is missing or not accepted",
        advice: "If the line gives no reason, the log of the other end does. Usually the certificate lacks the name \
            or address in use, is from another authority, lacks the usage clientAuth or has expired, or the client \
            sends none. openssl x509 -text shows these fields.",
        phrases: "tls: bad certificate|tls: unknown certificate|tls: certificate required|\
            didn't provide a certificate|remote error: bad certificate",
        minor_if: &[SameLine("of-client|side-traffic")],
        ..OUTSIDE
    },
    Problem {
        name: "gossip-key",
        means: "the agents do not have the same gossip key",
        advice: "Give all of them the same encrypt setting. An agent reads it only at its first start, and then uses \
            the keyring file in its data directory.",
        phrases: "no installed keys could decrypt|remote state is not encrypted|\
            remote state is encrypted and encryption is not configured|encryption is configured but|\
            encrypted and secretkey is not configured",
        ..OUTSIDE
    },
    Problem {
        name: "tls-versions",
        means: "the two ends of a connection have no version or cipher of TLS in common",
        advice: "Compare their lowest versions and their lists of ciphers, which must also fit the kind of key: RSA \
            or ECDSA. An old client or a security scanner causes the same line.",
        phrases: "tls: protocol version not supported|tls: no cipher suite supported|\
            tls: client offered only unsupported versions|tls: unsupported sslv2 handshake",
        minor_if: &[SameLine("of-client|side-traffic")],
        ..OUTSIDE
    },
    Problem {
        name: "encryption",
        means: "the two ends of a connection do not agree on its encryption",
        advice: "Usually one end uses TLS and the other does not. Compare http and https in all addresses, also in \
            the stored list of members, which a changed setting does not update. Otherwise compare the versions and \
            ciphers of TLS.",
        phrases: "first record does not look like a tls handshake|server gave http response to https client|\
            tls: oversized record received|client sent an http request to an https server|malformed http response|\
            non-tls connection attempted|server not configured for tls",
        minor_if: &[SameLine("of-client|side-traffic")],
        ..OUTSIDE
    },
];
