//! The parts of an answer that follow what a line proves. None of them tells the reader to change the cluster: a
//! phrase cannot show which server has the good data.

use alloc::vec::Vec;

use raft_sim_scenario::text::Text;

use super::evidence::LineDetails;
use super::recovery::LaterNews;
use super::{Kind, Problem, Subject};

/// The explanation of a problem in one log.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Advice {
    /// The sentence that says which server the line is about.
    pub about: Text,
    /// The possible causes that later lines have not cancelled.
    pub causes: Vec<Text>,
    /// Read-only checks that tell the causes apart.
    pub checks: Vec<Text>,
    /// The name of the scenario in the library that shows the mechanism.
    pub scenario: Option<&'static str>,
    /// The guides of the systems in the log, if a repair can lose data. The list is empty for an unknown system.
    pub guides: Option<Vec<&'static RecoveryGuide>>,
}

/// A system's own instructions for repairs that can lose data.
#[derive(PartialEq, Eq, Debug)]
pub struct RecoveryGuide {
    /// The name of the system.
    pub system: &'static str,
    /// The URL of the guide.
    pub url: &'static str,
    /// Words that identify the system in a line.
    marks: &'static [&'static str],
}

/// A system comes before those that it builds on, because its lines name them too.
static GUIDES: [RecoveryGuide; 6] = [
    RecoveryGuide { system: "k3s", url: "https://docs.k3s.io/datastore/backup-restore", marks: &["k3s"] },
    RecoveryGuide {
        system: "Vault",
        url: "https://developer.hashicorp.com/vault/tutorials/raft/raft-lost-quorum",
        marks: &["vault", "storage.raft"],
    },
    RecoveryGuide {
        system: "Nomad",
        url: "https://developer.hashicorp.com/nomad/docs/manage/outage-recovery",
        marks: &["nomad"],
    },
    RecoveryGuide {
        system: "Consul",
        url: "https://developer.hashicorp.com/consul/docs/manage/disaster-recovery/backup-restore",
        marks: &["consul", "agent.server"],
    },
    RecoveryGuide {
        system: "NATS",
        url: "https://docs.nats.io/running-a-nats-service/nats_admin/jetstream_admin/disaster_recovery",
        marks: &["JetStream", "jetstream", "RAFT ["],
    },
    RecoveryGuide {
        system: "etcd",
        url: "https://etcd.io/docs/v3.6/op-guide/recovery/",
        marks: &["etcd", "rafthttp", "local-member-id"],
    },
];

impl RecoveryGuide {
    pub(super) fn of_line(line: &str) -> Option<&'static RecoveryGuide> {
        GUIDES.iter().find(|guide| guide.marks.iter().any(|mark| line.contains(mark)))
    }

    /// Returns the guides for the system of a row, or else for the systems in its log.
    fn choose(system: &str, in_log: &[&'static RecoveryGuide]) -> Vec<&'static RecoveryGuide> {
        // k3s manages the members and files of its etcd, so etcd's own steps do not apply.
        let is_k3s = in_log.iter().any(|guide| guide.system == "k3s");
        let fits = |guide: &&RecoveryGuide| match system {
            "etcd" | "any" if is_k3s => guide.system == "k3s",
            "any" => in_log.contains(guide),
            _ => guide.system.eq_ignore_ascii_case(system),
        };
        GUIDES.iter().filter(fits).collect()
    }
}

impl Advice {
    pub(super) fn new(
        problem: &Problem,
        about: Text,
        news: Option<LaterNews>,
        systems: &[&'static RecoveryGuide],
    ) -> Advice {
        let texts = |all: &[&'static str]| all.iter().copied().map(Text::from).collect();
        let (causes, checks) = match news {
            None => (texts(problem.causes), texts(problem.checks)),
            Some(LaterNews::PeerIsBack) => (
                Vec::from([text!("The peer was stopped, overloaded or cut off for a while.")]),
                Vec::from([text!("Read the log of the other server at the same time.")]),
            ),
            Some(LaterNews::Ended | LaterNews::PeerRemoved) => (Vec::new(), Vec::new()),
        };

        let outside = (problem.kind == Kind::Outside).then(|| text!("This is no fault of Raft."));
        // Trouble that is over needs no repair.
        let system = if news.is_none() { problem.recovery_guide } else { None };
        Advice {
            about: Text::sentences([about].into_iter().chain(outside)),
            causes,
            checks,
            scenario: problem.scenario,
            guides: system.map(|system| RecoveryGuide::choose(system, systems)),
        }
    }

    /// Returns the causes and the checks with their labels, without an empty list.
    pub fn lists(&self) -> impl Iterator<Item = (Text, &[Text])> {
        let lists = [(text!("Possible causes"), &*self.causes), (text!("Read-only checks"), &*self.checks)];
        lists.into_iter().filter(|(_, items)| !items.is_empty())
    }

    /// Returns the sentence before the recovery guides.
    pub fn warning(&self) -> Option<Text> {
        let warning = || text!("A repair can lose data: read the recovery guide of your system first.");
        self.guides.is_some().then(warning)
    }
}

impl Subject {
    /// Returns the sentence about the server that a line concerns. `name` turns an ID into the name to show.
    pub(super) fn sentence(self, line: &LineDetails, name: impl Fn(&str) -> Text) -> Text {
        let writer = line.writer.as_deref().map(&name);
        let peer = line.peers.first().map(|peer| name(peer));
        // The writer may only quote the error of another server.
        let subject = if self == Subject::Writer && line.is_relayed { Subject::Either } else { self };

        match (subject, writer, peer) {
            (Subject::Writer, Some(writer), _) => text!("This is about {writer}, which wrote the line.", writer),
            (Subject::Writer, None, _) => text!("This is about the server that wrote the line."),
            (Subject::Peer, _, Some(peer)) => {
                text!("This is about the peer {peer}, as seen by the server that wrote the line.", peer)
            }
            (Subject::Peer, _, None) => text!("This is about another server, as seen by the one that wrote the line."),
            (Subject::Either, _, Some(peer)) => {
                text!("The line does not show which side is at fault: its writer or {peer}.", peer)
            }
            (Subject::Either, _, None) => {
                text!("The line does not show which side is at fault: its writer or the other end.")
            }
            (Subject::Named, ..) => text!("This is about the server that the line names, which can be its writer."),
            (Subject::Client, ..) => text!("This is about a client or its request."),
            (Subject::Cluster, ..) => text!("This is about the cluster: the line singles out no faulty server."),
        }
    }
}
