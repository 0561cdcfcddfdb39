//! Lines that only look like a problem.

use super::{HARMLESS, Problem, Sign};

pub(super) const ROWS: &[Problem] = &[
    Problem {
        name: "harmless",
        // A server that stops closes its own connections, and k3s tries its own certificate at each start.
        phrases: "tcp streaming connection*context canceled|became inactive*context canceled|no longer falling behind|\
            router connection closed: duplicate route|router connection closed: server shutdown|\
            cluster-http-server*127.0.0.1*bad certificate",
        ..HARMLESS
    },
    Problem {
        name: "reconnected",
        sign: Sign::Reconnected,
        phrases: "became active|established tcp streaming connection|established a tcp streaming connection",
        ..HARMLESS
    },
];
