//! The bugs, limits and errors of Vault alone.

use crate::problems::{Problem, TROUBLE};

pub(super) const ROWS: super::SystemRows = super::SystemRows { causes: CAUSES, symptoms: SYMPTOMS, clues: CLUES };

const CAUSES: &[Problem] = &[
    Problem {
        name: "key-too-long",
        means: "Vault cannot store a key, because its path is too long",
        advice: "Versions up to 1.9.0 commit such a write, and then all servers crash while they apply it. Upgrade, \
            and use shorter paths.",
        phrases: "error=\"key too large|put failed due to key being too large",
        ..TROUBLE
    },
    Problem {
        name: "keyring-race",
        means: "a server of Vault that joins tries to write a TLS keyring of its own",
        advice: "It has not yet received the data of its leader. This is probably a bug of versions before 1.12, \
            which shows with a large or migrated store: upgrade.",
        phrases: "error writing raft tls keyring",
        ..TROUBLE
    },
];

const SYMPTOMS: &[Problem] = &[];

const CLUES: &[Problem] = &[];
