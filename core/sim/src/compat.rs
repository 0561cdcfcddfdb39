//! The deprecated paths of version 0.1, as re-exports and thin wrappers of the current items.

/// Re-exports modules under their old paths: `old_module => new::path { OldType => NewType };`.
macro_rules! moved {
    ($($old:ident => $($new:ident)::+ $({ $($alias:ident => $name:ident),+ })?;)*) => {
        $(
            #[doc = concat!("Moved to `raft_sim::", stringify!($($new)::+), "`.")]
            #[deprecated(note = "this module has moved; its documentation names the new path")]
            pub mod $old {
                pub use crate::$($new)::+::*;
                $($(
                    #[doc = concat!("The old name of `", stringify!($name), "`.")]
                    pub type $alias = $name;
                )+)?
            }
        )*
    };
}

/// Moved to `raft_sim::world::broken_rules` and `raft_sim::world::rules_in_force`.
#[deprecated(note = "this module has moved; its documentation names the new paths")]
pub mod bugs {
    pub use crate::scenario::bugs::as_functions::InForce;
    pub use crate::world::broken_rules::*;
}

moved! {
    dice => world::rng { Dice => Random };
    digest => world::digest;
    machine => world::kv_store;
    image => world::kv_snapshot;
    network => world::network;
    host => world::node_host;
    client => world::client;
    footing => checks::lemmas { Slip => BrokenLemma, Lapse => LemmaViolation };
    liveness => checks::liveness { Standstill => Stall };
    checker => checks::safety { Promise => SafetyProperty, Clash => Conflict };
    record => world::event_log { Gist => MessageSummary };
    act => world::actions;
    fault => world::clock_and_disk_faults;
    linearize => checks::linearizability;
    run => world::run;
    compare => timeline::compare { Parting => Divergence };
    elections => timeline::election_sampling;
    knowledge => explain::knowledge;
    why => explain::why;
    state => formats::state;
    link => formats::share_link;
    exercise => scenario::exercise;
    lanes => explain::intervals { Lanes => Intervals };
    export => formats::export;
    traces => formats::foreign_traces;
}

/// Moved to `raft_sim::scenario::prediction`.
#[deprecated(note = "this module has moved; its documentation names the new path")]
pub mod foretell {
    pub use crate::scenario::prediction::{Prediction as Foretold, predict as foretell};
}

/// Moved to `raft_sim::programs`.
#[deprecated(note = "this module has moved; its documentation names the new path")]
pub mod foreign {
    pub use crate::programs::*;

    /// Moved to `raft_sim::world`, because programs run in the same world as the built-in servers.
    pub mod world {
        pub use crate::world::World;
        pub use crate::world::outside::MOST_INPUTS;
    }

    /// The statements that need the Raft of this project.
    pub mod actions {
        pub use crate::programs::{Refusal, refused};
    }
}

/// Defines functions of version 0.1 that return a `String`, where the current ones return a
/// [`Text`](crate::text::Text): `old_name(argument: Type) => new::path;`.
macro_rules! strings {
    ($($name:ident($($argument:ident: $kind:ty),*) => $new:path;)*) => {
        $(
            #[doc = concat!("The English text of `", stringify!($new), "`.")]
            pub fn $name($($argument: $kind),*) -> String {
                $new($($argument),*).into()
            }
        )*
    };
}

/// Moved to `raft_sim::explain::narration`, whose sentences are in each language.
#[deprecated(note = "`raft_sim::explain::narration` has the sentences in each language")]
pub mod words {
    use alloc::string::String;

    use raft_core::{Membership, ServerId, VoteRefusal};

    use crate::checks::safety::Conflict;
    use crate::explain::narration;
    pub use crate::explain::narration::{Weight, kind, title};
    use crate::world::event_log::{Record, Trip};

    /// One line of the story, in English.
    #[derive(Clone, PartialEq, Eq, Debug)]
    pub struct Line {
        /// The event.
        pub text: String,
        /// The reason or the consequence.
        pub why: Option<String>,
        /// The section of the paper (`§5.2`) or of the thesis.
        pub section: Option<&'static str>,
        /// The server that the line is about, if it is about one.
        pub server: Option<ServerId>,
        /// The importance of the line.
        pub weight: Weight,
    }

    /// Returns the line of a record.
    pub fn line(record: &Record) -> Line {
        let narration::Line { text, why, section, server, weight } = narration::line(record);
        Line { text: text.into(), why: why.map(String::from), section, server, weight }
    }

    /// Returns the reason why a server rejects a vote request, and its section.
    pub fn vote_refusal(voter: ServerId, reason: &VoteRefusal) -> (String, &'static str) {
        let (reason, section) = narration::vote_refusal(voter, reason);
        (reason.into(), section)
    }

    strings! {
        clash(conflict: &Conflict) => narration::violations::conflict;
        message(trip: &Trip) => narration::message;
        names(servers: &[ServerId]) => narration::names;
        members(membership: &Membership) => narration::members;
    }

    /// Moved to `raft_sim::explain::narration::violations`.
    pub mod footing {
        use alloc::string::String;

        use crate::checks::lemmas::LemmaViolation;
        use crate::explain::narration::violations;
        pub use crate::explain::narration::violations::lemma_section as section;

        strings! { lapse(violation: &LemmaViolation) => violations::lemma; }
    }

    /// Moved to `raft_sim::explain::narration::stalls`.
    pub mod standstill {
        use alloc::format;
        use alloc::string::String;

        use crate::checks::liveness::{Stall, Warning};
        use crate::explain::narration::{duration, names};

        /// Returns a warning in a sentence, with the time at which the stall began.
        pub fn warning(warning: &Warning) -> String {
            let what = match warning.what {
                Stall::NoLeader => String::from("No leader"),
                Stall::NoCommit { leader, first } => format!("{leader} has not committed entry {first}"),
                Stall::LeftBehind { server, .. } => format!("{server} has received no committed entry"),
            };
            let since = duration(warning.since);
            let servers = names(&warning.connected);
            format!("{what} since {since}, although {servers} are up and connected.")
        }
    }

    /// Moved to `raft_sim::explain::narration::why`.
    pub mod why {
        use alloc::string::String;

        use raft_core::{ServerId, VoteRefusal};

        use crate::explain::narration::why;
        use crate::explain::why::{Fact, Found, Question, Step};
        use crate::world::World;

        /// A sentence, and the section of the paper.
        pub type Said = (String, Option<&'static str>);

        fn english((text, section): why::Said) -> Said {
            (text.into(), section)
        }

        /// Returns a fact in a sentence.
        pub fn fact(fact: &Fact) -> Said {
            english(why::fact(fact))
        }

        /// Returns the sentence about a rejected vote request.
        pub fn refused(voter: ServerId, candidate: ServerId, reason: &VoteRefusal) -> Said {
            english(why::refused(voter, candidate, reason))
        }

        /// Returns the sentence that corrects a question about something that is not so.
        pub fn premise(question: Question, so: bool) -> Option<String> {
            why::premise(question, so).map(String::from)
        }

        strings! {
            step(world: &World, step: &Step) => why::step;
            found(found: &Found) => why::found;
        }
    }
}
