//! The protocol of a scenario's servers.

/// The protocol that the servers run.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum Protocol {
    /// Raft.
    #[default]
    Raft,
    /// Multi-Paxos.
    MultiPaxos,
}

impl Protocol {
    /// All protocols.
    pub const ALL: [Protocol; 2] = [Protocol::Raft, Protocol::MultiPaxos];
    /// Their names in scenarios.
    pub const NAMES: [&str; 2] = ["raft", "multi-paxos"];

    /// Returns the protocol with this name.
    pub fn find(name: &str) -> Option<Protocol> {
        Protocol::ALL.into_iter().find(|protocol| protocol.name() == name)
    }

    /// Returns its name in scenarios.
    pub fn name(self) -> &'static str {
        Protocol::NAMES[self as usize]
    }

    /// Returns its name for a reader.
    pub fn title(self) -> &'static str {
        ["Raft", "Multi-Paxos"][self as usize]
    }
}
