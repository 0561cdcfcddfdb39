//! The bugs, limits and errors of Nomad alone.

use crate::problems::{OUTSIDE, Problem, TROUBLE};

pub(super) const ROWS: super::SystemRows = super::SystemRows { causes: CAUSES, symptoms: SYMPTOMS, clues: CLUES };

const CAUSES: &[Problem] = &[
    Problem {
        name: "server-denied",
        means: "the leader of Nomad does not accept another server as a server",
        advice: "Check that its certificate has the name server.REGION.nomad. If this began with an upgrade to 1.7, \
            use the newest patch release.",
        phrases: "failed to dequeue evaluation*permission denied",
        ..OUTSIDE
    },
    Problem {
        name: "other-region",
        means: "autopilot of Nomad asks a server whose certificate is for another region",
        advice: "If that server is in another region, the certificates are right: this is probably a bug of the first \
            releases of Nomad 1.4, so upgrade. Otherwise its certificate needs the name server.REGION.nomad.",
        phrases: "stats_fetcher*valid for server.*not server.*.nomad",
        ..TROUBLE
    },
];

const SYMPTOMS: &[Problem] = &[];

const CLUES: &[Problem] = &[];
