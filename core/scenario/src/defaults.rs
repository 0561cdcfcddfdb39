//! The default values of a scenario. They are frozen for version 1.

use alloc::string::String;
use alloc::vec::Vec;

use raft_core::ServerId;

use super::ast::Scenario;
use super::protocol::Protocol;
use crate::labels::Labels;
use crate::programs::answers::Answers;

impl Default for Scenario {
    fn default() -> Self {
        Scenario {
            title: String::new(),
            about: Vec::new(),
            author: None,
            lang: None,
            protocol: Protocol::Raft,
            servers: Scenario::first_servers(5),
            learners: Vec::new(),
            spares: Vec::new(),
            sites: Vec::new(),
            clients: 1,
            seed: 1,
            preset: None,
            settings: Vec::new(),
            bugs: Vec::new(),
            rules: Vec::new(),
            starts: Vec::new(),
            goals: Vec::new(),
            rules_to_write: Vec::new(),
            allow: None,
            given: None,
            watch: None,
            labels: Labels::default(),
            steps: Vec::new(),
            programs: Answers::default(),
        }
    }
}

impl Scenario {
    /// Returns S1 to S`count`.
    pub fn first_servers(count: u32) -> Vec<ServerId> {
        (1..=count).map(ServerId).collect()
    }
}
