//! Keys, tokens and certificates.

use super::{LastResort, OUTSIDE, Problem, TROUBLE};

pub(super) const ROWS: &[Problem] = &[
    Problem {
        name: "token",
        means: "the token or password of a server is missing, or is not accepted",
        advice: "Give it the server token of the servers that already run, and not that of an agent. Data from a \
            backup, an earlier installation or another cluster in the same database needs the token of that data.",
        phrases: "encrypted with different token|token ca hash does not match|token is required to join a cluster|\
            failed to normalize*token|invalid token format|failed to validate token*401|v1-k3s/*401 unauthorized|\
            v1-k3s/*not authorized|router connection closed: authentication|rid:*authentication error|\
            rid:*authorization violation|rid:*authorization error|bootstrap data encrypted with empty string|\
            found multiple bootstrap keys",
        ..OUTSIDE
    },
    Problem {
        name: "no-etcd",
        means: "a server of k3s is refused by the server that it wants to join",
        advice: "Either the first server was started without --cluster-init, so that it has SQLite and no etcd, or the \
            token is not its server token.",
        overrides: Some("token"),
        phrases: "server-bootstrap: 401|server-bootstrap: 403|server-bootstrap: 400|preparing server*etcd disabled",
        ..OUTSIDE
    },
    Problem {
        name: "wrong-key",
        means: "a server cannot decrypt data with its key",
        advice: "The data was encrypted with another key. Give all servers the same seal, key or token as when the \
            cluster began, also after a restore, and use the unseal keys of this cluster.",
        phrases: "cipher: message authentication failed|failed to decrypt encrypted stored keys|\
            error decrypting challenge|mismatching seal types|invalid answer given|unseal failed, invalid key|\
            unable to recover keys|failed to create cipher*invalid key size",
        ..OUTSIDE
    },
    Problem {
        name: "missing-key",
        means: "a server of Nomad lacks a key of its keyring",
        advice: "This is normal for a moment after a start. If it stays so, no server may have its file: a snapshot \
            was restored without the keystore, or the key was rotated away or lost in an upgrade. Restore that \
            directory, and look for this bug in the notes of newer versions.",
        phrases: "failed to fetch key from|no such key * in keyring|keyring has not been initialized",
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
        name: "certificate-name",
        means: "a TLS certificate is not valid for the name or address in use",
        advice: "Add the name or address of the line to the subject alternative names of the certificate, or connect \
            by a name that it has. Consul and Nomad need server.DATACENTER.consul and server.REGION.nomad. A server \
            that is known by a name can be dialled by its IP address, or come through NAT.",
        phrases: "certificate is valid for|doesn't contain any ip sans|not valid for any names|\
            does not match any of dnsnames|relies on legacy common name|invalid role or region for certificate|\
            certificate is only valid for|unauthorized raft connection",
        ..OUTSIDE
    },
    Problem {
        name: "certificate-authority",
        means: "a TLS certificate is from an authority that the other end does not trust",
        advice: "Give both ends the same CA file, with its intermediate certificates. A server that made its own CA, \
            or kept one of an earlier installation, causes this, too.",
        phrases: "signed by unknown authority|tls: unknown certificate authority",
        ..OUTSIDE
    },
    Problem {
        name: "certificate-usage",
        means: "a TLS certificate is not allowed for this use",
        advice: "A server also connects to others, so its certificate needs both serverAuth and clientAuth.",
        phrases: "incompatible key usage",
        ..OUTSIDE
    },
    Problem {
        name: "certificate",
        means: "a TLS certificate is rejected",
        advice: "If it has expired or is not yet valid, check the clock, renew it, and restart the server. If the \
            line gives no reason, the log of the other end does: often another authority, a missing name, or no \
            client certificate.",
        phrases: "x509: |tls: bad certificate|tls: expired certificate|tls: unknown certificate|tls: failed to verify|\
            tls: certificate required|didn't provide a certificate|tls: private key does not match|\
            tls: revoked certificate|certificate has expired|tls: failed to find any pem data|tls: failed to parse",
        ..OUTSIDE
    },
    Problem {
        name: "encryption",
        means: "the two ends of a connection do not agree on its encryption",
        advice: "Compare their settings: TLS on or off, http or https, and the gossip key.",
        phrases: "first record does not look like a tls handshake|server gave http response to https client|\
            tls: oversized record received|no installed keys could decrypt|remote state is not encrypted|\
            remote state is encrypted and encryption is not configured|tls: protocol version not supported|\
            tls: no cipher suite supported|client sent an http request to an https server|malformed http response|\
            non-tls connection attempted|server not configured for tls|encryption is configured but|\
            packet with unacceptable label",
        ..OUTSIDE
    },
];
