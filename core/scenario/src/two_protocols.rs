//! The statements that only one protocol has, and one scenario for both.

use raft_core::Backtrack;

use super::ast::{Action, Change, Reads, Reconfiguration, Replication, Scenario, Set, Start};
use super::protocol::Protocol;
use crate::bugs::{Bug, EDITS_MEMBERS, RETURNS_WITHOUT_DISK};

/// The reason against any change of the members.
pub(crate) const FIXED_MEMBERS: &str = "Multi-Paxos has no membership changes here, and all its servers vote";

impl Protocol {
    /// Returns the protocol that can have this bug.
    pub fn of_bug(bug: Bug) -> Protocol {
        if bug.is_of_paxos() { Protocol::MultiPaxos } else { Protocol::Raft }
    }

    /// Returns the reason why this protocol has no such setting.
    pub fn refuses_setting(self, change: &Change) -> Option<&'static str> {
        Some(match change {
            _ if self == Protocol::Raft => return None,
            Change::PreVote(true) => "Multi-Paxos has no PreVote here",
            Change::CheckQuorum(true) => "Multi-Paxos has no CheckQuorum here",
            Change::Replication(Replication::Streaming) => "Multi-Paxos has no streams here, but it has \"pipelined\"",
            Change::Reads(Reads::Lease) => "Multi-Paxos has no leases here, but it has \"reads index\"",
            Change::Backtrack(Backtrack::Term) => "a follower of Multi-Paxos names the first entry that it needs",
            Change::EagerCommit(true) => "a leader of Multi-Paxos sends its commit index with its next message",
            Change::SnapshotPiece(_) => "Multi-Paxos sends a snapshot in one message here",
            _ => return None,
        })
    }

    /// Returns the reason why this protocol, with these bugs, has no such action.
    #[inline]
    pub fn refuses(self, action: &Action, bugs: &[Bug]) -> Option<&'static str> {
        if self == Protocol::Raft { None } else { refused_by_paxos(action, bugs) }
    }
}

fn refused_by_paxos(action: &Action, bugs: &[Bug]) -> Option<&'static str> {
    let has_bug = |name| bugs.iter().any(|bug| bug.name() == name);
    match action {
        Action::Set(set) => Protocol::MultiPaxos.refuses_setting(&set.change),
        Action::Transfer { .. } => Some("Multi-Paxos needs no transfer, because any server can win after \"timeout\""),
        Action::Reconfigure { change: Reconfiguration::Remove(_), .. } if has_bug(EDITS_MEMBERS) => None,
        Action::Reconfigure { .. } | Action::ForceNewCluster(_) => Some(FIXED_MEMBERS),
        Action::Wipe(_) | Action::Lose { .. } | Action::ForgetVote(_) if !has_bug(RETURNS_WITHOUT_DISK) => {
            Some("a server of Multi-Paxos that has lost data must never return, so it can only \"crash\"")
        }
        Action::Timeout(_)
        | Action::Heartbeat(_)
        | Action::Snapshot(_)
        | Action::Crash(_)
        | Action::Restart(_)
        | Action::Pause(_)
        | Action::Resume(_)
        | Action::PauseClient(_)
        | Action::ResumeClient(_)
        | Action::Clock(..)
        | Action::Wipe(_)
        | Action::Lose { .. }
        | Action::ForgetVote(_)
        | Action::Cut { .. }
        | Action::Heal(_)
        | Action::Partition(_)
        | Action::Isolate(_)
        | Action::Hold(_)
        | Action::Release(_)
        | Action::Deliver(_)
        | Action::Drop(_)
        | Action::Duplicate(_)
        | Action::Settle(_)
        | Action::Request { .. }
        | Action::Retry(_)
        | Action::Note(_)
        | Action::Stop { .. }
        | Action::Ask(_)
        | Action::Because(_)
        | Action::Mark(_)
        | Action::PointMessages(_)
        | Action::Expect { .. }
        | Action::NewStop
        | Action::Hidden(_) => None,
    }
}

impl Scenario {
    /// Gives the initial disks the terms that Multi-Paxos would have: the leader that sent the last entry of a log has
    /// given the earlier ones its term, and no server uses a term again.
    fn start_as_paxos(&mut self) {
        let Some(highest_term) = self.starts.iter().map(|start| start.term).max() else { return };

        let raft_starts = core::mem::take(&mut self.starts);
        for &server in &self.servers {
            let given = raft_starts.iter().find(|start| start.server == server);
            let (mut log, commit) = given.map(|start| (start.log.clone(), start.commit)).unwrap_or_default();

            if let Some(&(last_term, _)) = log.last() {
                for (term, _) in &mut log {
                    *term = last_term;
                }
            }
            self.starts.push(Start { server, term: highest_term, vote: None, log, commit });
        }
    }

    /// Removes the texts, expectations and goals, which the author wrote for one protocol.
    pub fn forget_texts(&mut self) {
        self.title.clear();
        self.about.clear();
        self.goals.clear();
        self.given = None;
        self.labels.supplied.clear();
        for step in &mut self.steps {
            step.actions.retain(|action| !action.is_remark());
        }
    }

    /// Returns the same servers, network and faults with a protocol, and without the settings that only Raft has.
    pub fn with_protocol(&self, protocol: Protocol) -> Scenario {
        let mut scenario = Scenario { protocol, ..self.clone() };
        if (self.protocol, protocol) == (Protocol::Raft, Protocol::MultiPaxos) {
            scenario.start_as_paxos();
        }

        scenario.settings.retain_mut(make_common);
        for step in &mut scenario.steps {
            step.actions.retain_mut(|action| if let Action::Set(set) = action { make_common(set) } else { true });
        }
        scenario
    }
}

/// Replaces a setting by the nearest one that both protocols have. Returns false if there is none.
fn make_common(Set { change, .. }: &mut Set) -> bool {
    match change {
        Change::Reads(reads @ Reads::Lease) => *reads = Reads::Index,
        Change::Replication(mode @ Replication::Streaming) => *mode = Replication::Pipelined,
        _ => {}
    }
    Protocol::MultiPaxos.refuses_setting(change).is_none()
}
