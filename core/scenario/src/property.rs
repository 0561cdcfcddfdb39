//! The safety properties, as a scenario names them.

/// A safety property of Raft, with the name that scenarios use.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum SafetyProperty {
    /// At most one leader in a term (§5.2).
    ElectionSafety,
    /// A leader never overwrites or deletes entries of its log (§5.3).
    LeaderAppendOnly,
    /// If two logs contain an entry with the same index and term, they are identical up to that entry (§5.3).
    LogMatching,
    /// A committed entry is in the log of every later leader (§5.4).
    LeaderCompleteness,
    /// No two servers apply different commands at the same index (§5.4.3).
    StateMachineSafety,
    /// A request takes effect once, even if the client retries it (§8, thesis §6.3).
    ExactlyOnce,
    /// The answers to clients fit one order of all requests, in which each request takes effect at one moment between
    /// its start and its answer (§8). It is checked where a scenario asks for it, not continuously.
    Linearizability,
    /// A read sees every write that a client knew before the request (§8).
    ReadFreshness,
}

impl SafetyProperty {
    /// All safety properties, with their names in scenarios.
    pub const ALL: [(SafetyProperty, &str); 8] = [
        (SafetyProperty::ElectionSafety, "election-safety"),
        (SafetyProperty::LeaderAppendOnly, "leader-append-only"),
        (SafetyProperty::LogMatching, "log-matching"),
        (SafetyProperty::LeaderCompleteness, "leader-completeness"),
        (SafetyProperty::StateMachineSafety, "state-machine-safety"),
        (SafetyProperty::ExactlyOnce, "exactly-once"),
        (SafetyProperty::Linearizability, "linearizability"),
        (SafetyProperty::ReadFreshness, "read-freshness"),
    ];

    /// Returns its name in scenarios.
    pub fn name(self) -> &'static str {
        SafetyProperty::ALL.iter().find(|(property, _)| *property == self).map_or("", |(_, name)| name)
    }

    pub(crate) fn find(name: &str) -> Option<SafetyProperty> {
        SafetyProperty::ALL.iter().find(|(_, known)| *known == name).map(|(property, _)| *property)
    }

    /// Returns its name in the paper.
    pub fn title(self) -> &'static str {
        match self {
            SafetyProperty::ElectionSafety => "Election Safety",
            SafetyProperty::LeaderAppendOnly => "Leader Append-Only",
            SafetyProperty::LogMatching => "Log Matching",
            SafetyProperty::LeaderCompleteness => "Leader Completeness",
            SafetyProperty::StateMachineSafety => "State Machine Safety",
            SafetyProperty::ExactlyOnce => "Exactly Once",
            SafetyProperty::Linearizability => "Linearizability",
            SafetyProperty::ReadFreshness => "Read Freshness",
        }
    }
}
