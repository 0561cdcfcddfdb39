//! The names that methods and constants had in version 0.1: each leads to the item of today.

use alloc::string::String;

use raft_sim_scenario::{Predicate, Scenario};

use crate::checks::lemmas::BrokenLemma;
use crate::checks::liveness::Warning;
use crate::checks::safety::{Checker, SafetyProperty, Violation};
use crate::timeline::compare::{Contrast, Divergence, Knob, Pair};
use crate::world::World;
use crate::world::event_log::Trace;

/// The old names of methods.
macro_rules! renamed {
    ($($type:ty { $($old:ident(&self $(, $argument:ident: $kind:ty)*) $(-> $result:ty)? => $new:ident;)+ })*) => {
        $(
            impl $type {
                $(
                    #[doc = concat!("The old name of `", stringify!($new), "`.")]
                    #[deprecated(note = "it has another name; its documentation names it")]
                    pub fn $old(&self $(, $argument: $kind)*) $(-> $result)? {
                        self.$new($($argument),*)
                    }
                )+
            }
        )*
    };
}

renamed! {
    Violation { promise(&self) -> SafetyProperty => property; }
    Checker { slips(&self) -> &[BrokenLemma] => broken_lemmas; }
    World { standstill(&self) -> Option<Warning> => stall; }
    Pair { parting(&self) -> Option<&Divergence> => divergence; }
}

impl Trace {
    /// The old name of `silent`.
    #[deprecated(note = "`silent` is its name")]
    pub fn deaf() -> Trace {
        Trace::silent()
    }
}

impl Contrast {
    /// The old name of `default_for`.
    #[deprecated(note = "`default_for` is its name")]
    pub fn usual(knob: Knob, here: &Scenario) -> Contrast {
        Contrast::default_for(knob, here)
    }
}

impl World {
    /// Returns what is true where a predicate does not hold, in English.
    #[deprecated(note = "`finding` has it in each language")]
    pub fn found(&self, predicate: &Predicate) -> String {
        self.finding(predicate).into()
    }
}

impl Knob {
    /// Those of version 0.1; [`all`](Self::all) has every one.
    #[deprecated(note = "`Knob::all` has every setting that can be compared")]
    pub const ALL: [Knob; 4] = [Knob::REPLICATION, Knob("pre-vote"), Knob("check-quorum"), Knob::SERVERS];
}

/// Variants of version 0.1 that are constants today.
macro_rules! variants {
    ($($name:ident => $word:literal;)*) => {
        #[allow(non_upper_case_globals, reason = "they were variants of an enum")]
        impl Knob {
            $(
                #[doc = concat!("`", $word, "`")]
                #[deprecated(note = "`Knob::find` finds it by its word")]
                pub const $name: Knob = Knob($word);
            )*
        }
    };
}

variants! {
    Replication => "replication";
    PreVote => "pre-vote";
    CheckQuorum => "check-quorum";
    Servers => "servers";
}
