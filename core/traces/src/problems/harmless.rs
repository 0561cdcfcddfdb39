//! Lines that only look like a problem.

use super::{HARMLESS, Problem, Sign};

pub(super) const ROWS: &[Problem] = &[
    Problem {
        name: "harmless",
        means: "a server writes a line that only looks like a problem",
        advice: "A healthy server writes it, too, for example when it starts or stops. If something fails, look for \
            other warnings and errors.",
        // A server that stops closes its own connections, and a node of k3s first tries a server without its CA.
        phrases: "tcp streaming connection*context canceled|became inactive*context canceled|no longer falling behind|\
            router connection closed: server shutdown|cluster-http-server*bad certificate|\
            skipped leadership transfer for single|caught signal: broken pipe|failed to check for updates|\
            checkpoint-api.hashicorp.com|failed to close snapshot: write tcp*broken pipe|\
            failed to receive watch request*cancel|keepalive failed: session shutdown|\
            createtransport failed*operation was canceled",
        ..HARMLESS
    },
    Problem {
        name: "duplicate-route",
        means: "two servers of NATS have connected to each other twice, and close one connection",
        advice: "This is normal, and needs no action: each server connects to all of its routes.",
        phrases: "router connection closed: duplicate route|detected duplicate remote route",
        ..HARMLESS
    },
    Problem {
        name: "reconnected",
        sign: Sign::Reconnected,
        phrases: "became active|established tcp streaming connection|established a tcp streaming connection",
        ..HARMLESS
    },
];
