//! Rules of Raft that a scenario can switch off, one by one: `bug NAME` in its header.
//!
//! A bug is another expression for one rule, or a host with one wrong behaviour. The core contains no code for bugs.
//! Each row has the rule of the paper, the behaviour without it, and the safety property that is violated.
//!
//! A new bug needs a row here, a title in `web/src/rules/title_text.rs`, and a scenario in
//! `core/library/scenarios/bugs`. If it replaces the same rule as another bug, it also needs a row in `INCLUSIONS`.

mod paxos_bugs;

use alloc::format;
use alloc::string::String;

pub(crate) use self::paxos_bugs::{EDITS_MEMBERS, RETURNS_WITHOUT_DISK};
use super::markdown::rows;
use super::property::SafetyProperty;

/// A bug of [`TABLE`], by its index there. The bugs of Multi-Paxos follow.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Bug(u8);

/// One rule that a bug switches off.
#[derive(Clone, Copy, Debug)]
pub struct Row {
    /// Its name in scenarios.
    pub name: &'static str,
    /// The rule, as the paper states it.
    pub rule: &'static str,
    /// The behaviour without the rule. It names its subject, because it also appears alone.
    pub instead: &'static str,
    /// The safety property that is violated. `None` if the cluster only stops making progress: Raft's safety properties
    /// do not cover progress.
    pub breaks: Option<SafetyProperty>,
    /// The section of the rule.
    pub section: &'static str,
    /// The real systems that had this bug, each as `repository#issue` or `repository@commit`; empty if none is known.
    pub seen: &'static str,
    pub change: Change,
}

/// The difference between a bug and the paper.
#[derive(Clone, Copy, Debug)]
pub enum Change {
    /// Another expression for a rule.
    Rule(&'static str),
    /// A mistake of the host.
    Host(HostMistake),
    /// A statement that a scenario can only have with this bug.
    Statement,
    /// Another function for a rule of Multi-Paxos.
    Paxos(fn(&mut raft_paxos::Rules)),
}

/// A wrong behaviour of the host around a server. The world applies it.
#[derive(Clone, Copy, Debug)]
pub enum HostMistake {
    /// It does not store the vote.
    ForgetsVote,
    /// It stores neither the term nor the vote.
    ForgetsTerm,
    /// It reports a term or a vote as stored before it is on disk.
    ConfirmsVoteEarly,
    /// It reports a follower's entries as stored before they are on disk.
    ConfirmsFollowerEarly,
    /// It reports a leader's entries as stored before they are on disk.
    ConfirmsLeaderEarly,
    /// A crash removes the entries after the commit index.
    LosesUncommitted,
    /// A snapshot has no client sessions.
    OmitsSessions,
    /// It applies a repeated command again.
    AppliesRepeats,
    /// A new leader appends no empty entry.
    OmitsNoOp,
    /// CheckQuorum is off, whatever the scenario says.
    OmitsCheckQuorum,
}

impl Row {
    /// Returns the line that has the same effect, as after the word `rule`. A mistake of the host has none.
    pub fn as_rule(&self) -> Option<&'static str> {
        match self.change {
            Change::Rule(line) => Some(line),
            Change::Host(_) | Change::Statement | Change::Paxos(_) => None,
        }
    }
}

/// All bugs, in the order of the paper.
pub const TABLE: &[Row] = &[
    Row {
        name: "double-vote",
        rule: "A server votes for at most one candidate in a term, first come, first served.",
        instead: "A server votes for every candidate that asks.",
        breaks: Some(SafetyProperty::ElectionSafety),
        section: "§5.2",
        seen: "",
        change: Change::Rule("may-vote-for = true"),
    },
    Row {
        name: "vote-reset-same-term",
        rule: "A server forgets its vote only when its term increases.",
        instead: "A server forgets its vote when it becomes a follower in the same term.",
        breaks: Some(SafetyProperty::ElectionSafety),
        section: "§5.1, §5.2",
        seen: "camunda#5356, redpanda#19",
        change: Change::Rule("forgets-vote = true"),
    },
    Row {
        name: "votes-counted-by-message",
        rule: "A candidate counts the servers that voted for it.",
        instead: "A candidate counts the messages with a vote, so a duplicate counts twice.",
        breaks: Some(SafetyProperty::ElectionSafety),
        section: "§5.2",
        seen: "akka-raft#45",
        change: Change::Rule("counts-vote = true"),
    },
    Row {
        name: "vote-not-persisted",
        rule: "A server writes its vote to disk before it sends the vote. The vote survives a restart.",
        instead: "A server stores its term on disk, but not its vote.",
        breaks: Some(SafetyProperty::ElectionSafety),
        section: "§5.2, Figure 2",
        seen: "PySyncObj#84, influxdb@3bbe35f8",
        change: Change::Host(HostMistake::ForgetsVote),
    },
    Row {
        name: "term-not-persisted",
        rule: "A server writes its current term to disk before it acts in this term. The term survives a restart.",
        instead: "A server stores neither its term nor its vote on disk.",
        breaks: Some(SafetyProperty::ElectionSafety),
        section: "§5.1, Figure 2",
        seen: "PySyncObj#201",
        change: Change::Host(HostMistake::ForgetsTerm),
    },
    Row {
        name: "send-before-fsync",
        rule: "A server sends a vote only after the vote is on disk.",
        instead: "A server sends its vote before the vote is on disk.",
        breaks: Some(SafetyProperty::ElectionSafety),
        section: "Figure 2",
        seen: "",
        change: Change::Host(HostMistake::ConfirmsVoteEarly),
    },
    Row {
        name: "ack-before-fsync",
        rule: "A follower acknowledges entries only after they are on disk.",
        instead: "A follower acknowledges entries before they are on disk.",
        breaks: Some(SafetyProperty::LeaderCompleteness),
        section: "§5.3, Figure 2",
        seen: "nats-server#7564, PySyncObj#84",
        change: Change::Host(HostMistake::ConfirmsFollowerEarly),
    },
    Row {
        name: "self-ack-before-fsync",
        rule: "A leader's own copy of an entry counts only after it is on disk.",
        instead: "A leader counts its own copy of an entry before the copy is on disk.",
        breaks: Some(SafetyProperty::LeaderCompleteness),
        section: "thesis §10.2.1",
        seen: "etcd#14370",
        change: Change::Host(HostMistake::ConfirmsLeaderEarly),
    },
    Row {
        name: "no-prev-check",
        rule: "A follower rejects entries unless its log contains the entry before them, with the same term.",
        instead: "A follower checks only that the previous entry exists, and not its term.",
        breaks: Some(SafetyProperty::LogMatching),
        section: "§5.3",
        seen: "",
        change: Change::Rule("previous-matches = own-term != none"),
    },
    Row {
        name: "truncate-always",
        rule: "A follower deletes entries only if one of them conflicts with the leader's: same index, different term.",
        instead: "A follower deletes all its entries after the start of a message, even without a conflict.",
        breaks: Some(SafetyProperty::LeaderCompleteness),
        section: "§5.3",
        seen: "hashicorp/raft#113, openraft@9540c904",
        change: Change::Rule("conflicts = true"),
    },
    Row {
        name: "commit-clamped-to-own-last",
        rule: "A message from the leader proves that the two logs match up to the last entry of the message. The follower commits no entry after that entry.",
        instead: "A follower commits up to the end of its own log, beyond the entries of the message.",
        breaks: Some(SafetyProperty::StateMachineSafety),
        section: "§5.3",
        seen: "copycat#265, scylladb#9965",
        change: Change::Rule("follower-commit = min(leader-commit, last-index)"),
    },
    Row {
        name: "nack-sets-match",
        rule: "A leader counts an entry as stored on a follower only after the follower has acknowledged it.",
        instead: "A leader counts the index in a rejection as acknowledged.",
        breaks: Some(SafetyProperty::LeaderCompleteness),
        section: "§5.3",
        seen: "CCF#2835",
        change: Change::Rule("match-after-rejection = previous"),
    },
    Row {
        name: "match-kept-across-terms",
        rule: "A new leader knows nothing about the other logs, even if it was leader in an earlier term.",
        instead: "A new leader trusts what it knew about the other logs in an earlier term.",
        breaks: Some(SafetyProperty::LeaderCompleteness),
        section: "§5.3, Figure 2",
        seen: "",
        change: Change::Rule("match-after-election = match-index"),
    },
    Row {
        name: "crash-truncates-to-commit",
        rule: "All entries that a server has acknowledged survive its crash.",
        instead: "After a restart, a server has only the entries that it knew to be committed.",
        breaks: Some(SafetyProperty::LeaderCompleteness),
        section: "Figure 2",
        seen: "",
        change: Change::Host(HostMistake::LosesUncommitted),
    },
    Row {
        name: "no-uptodate-check",
        rule: "A server denies its vote to a candidate whose log is less up to date than its own.",
        instead: "A server votes without comparing the logs.",
        breaks: Some(SafetyProperty::LeaderCompleteness),
        section: "§5.4.1",
        seen: "akka-raft#30",
        change: Change::Rule("up-to-date = true"),
    },
    Row {
        name: "last-term-is-current-on-restart",
        rule: "The last term of a log is the term of its last entry.",
        instead: "A candidate reports its term before the election as the term of its last entry.",
        breaks: Some(SafetyProperty::LeaderCompleteness),
        section: "§5.4.1",
        seen: "influxdb@3bbe35f8",
        change: Change::Rule("candidate-last = last.index@term"),
    },
    Row {
        name: "uptodate-by-length",
        rule: "The log with the later last term is more up to date. If the last terms are equal, the longer log is more up to date.",
        instead: "The longer log counts as more up to date, whatever its terms are.",
        breaks: Some(SafetyProperty::LeaderCompleteness),
        section: "§5.4.1",
        seen: "",
        change: Change::Rule("up-to-date = candidate.index >= voter.index"),
    },
    Row {
        name: "commit-old-term",
        rule: "A leader counts copies only for entries of its own term. Older entries are committed together with them.",
        instead: "A leader also commits entries of older terms by counting their copies.",
        breaks: Some(SafetyProperty::LeaderCompleteness),
        section: "§5.4.2",
        seen: "logcabin#44, canonical/raft#220, PySyncObj#169",
        change: Change::Rule("counts-for-commit = true"),
    },
    Row {
        name: "direct-config-jump",
        rule: "A change of more than one voter uses joint consensus.",
        instead: "The cluster changes several voters at once, without joint consensus.",
        breaks: Some(SafetyProperty::LeaderCompleteness),
        section: "§6",
        seen: "",
        change: Change::Rule("needs-joint = false"),
    },
    Row {
        name: "joint-new-majority-only",
        rule: "Joint consensus needs a majority of the old voters and a majority of the new ones.",
        instead: "In joint consensus, a majority of the new voters is enough.",
        breaks: Some(SafetyProperty::LeaderCompleteness),
        section: "§6",
        seen: "",
        change: Change::Rule("joint-majority = new"),
    },
    Row {
        name: "conf-before-current-term-commit",
        rule: "A leader changes the configuration only after it has committed an entry of its own term. This is the 2015 erratum to the thesis.",
        instead: "A new leader changes the configuration before it commits an entry of its term.",
        breaks: Some(SafetyProperty::LeaderCompleteness),
        section: "thesis §4.1",
        seen: "copycat#23",
        change: Change::Rule("may-change-in-term = true"),
    },
    Row {
        name: "concurrent-conf-changes",
        rule: "A configuration can change only after the previous change is committed.",
        instead: "Several membership changes can run at the same time.",
        breaks: Some(SafetyProperty::LeaderCompleteness),
        section: "thesis §4.1",
        seen: "redisraft#17",
        change: Change::Rule("may-change-again = true"),
    },
    Row {
        name: "campaign-with-unapplied-conf",
        rule: "A server uses the latest configuration in its log, committed or not.",
        instead: "A candidate ignores the configurations that it has not applied yet.",
        breaks: Some(SafetyProperty::ElectionSafety),
        section: "thesis §4.1",
        seen: "raft-rs#221, etcd#12134",
        change: Change::Rule("election-config = commit"),
    },
    Row {
        name: "set-peers-everywhere",
        rule: "A membership change is an entry of the log.",
        instead: "Each server learns the new members separately, without a log entry.",
        breaks: Some(SafetyProperty::LeaderCompleteness),
        section: "§6",
        seen: "",
        change: Change::Rule("changes-by-log = false"),
    },
    Row {
        name: "old-snapshot-installed",
        rule: "A server ignores a snapshot that ends at or before its commit index.",
        instead: "A server installs every snapshot, even an old one.",
        breaks: Some(SafetyProperty::LeaderCompleteness),
        section: "§7",
        seen: "openraft#543",
        change: Change::Rule("installs-snapshot = true"),
    },
    Row {
        name: "snapshot-without-sessions",
        rule: "A snapshot contains the whole state machine, client sessions included.",
        instead: "A snapshot contains only keys and values, and no client sessions.",
        breaks: Some(SafetyProperty::ExactlyOnce),
        section: "§8, thesis §6.3",
        seen: "",
        change: Change::Host(HostMistake::OmitsSessions),
    },
    Row {
        name: "no-dedup",
        rule: "The state machine recognises a retried command and applies it once.",
        instead: "The state machine applies a retried command again.",
        breaks: Some(SafetyProperty::ExactlyOnce),
        section: "§8, thesis §6.3",
        seen: "",
        change: Change::Host(HostMistake::AppliesRepeats),
    },
    Row {
        name: "read-before-current-term-commit",
        rule: "A leader answers reads only after it has committed an entry of its own term.",
        instead: "A new leader answers reads before it commits an entry of its term.",
        breaks: Some(SafetyProperty::ReadFreshness),
        section: "§8, thesis §6.4",
        seen: "etcd#7331, consul#2644",
        change: Change::Rule("may-read = true"),
    },
    Row {
        name: "read-without-quorum",
        rule: "Before a leader answers a read, it checks with a round of heartbeats that it is still the leader.",
        instead: "A leader answers reads without checking that it is still the leader.",
        breaks: Some(SafetyProperty::ReadFreshness),
        section: "§8, thesis §6.4",
        seen: "etcd#741, consul#68",
        change: Change::Rule("read-needs-round = false"),
    },
    Row {
        name: "lease-not-checked",
        rule: "A leader's lease lasts for the minimum election timeout, shortened by the bound on clock drift, and counted from sending the heartbeats that confirmed it.",
        instead: "A confirmed lease lasts as long as the server believes that it is the leader.",
        breaks: Some(SafetyProperty::ReadFreshness),
        section: "thesis §6.4.1",
        seen: "sofa-jraft#34",
        change: Change::Rule("lease-ends = not confirmed"),
    },
    Row {
        name: "vote-ignores-lease",
        rule: "If leaders have leases, a server that hears from a leader ignores vote requests.",
        instead: "A server grants votes while its leader still has a lease.",
        breaks: Some(SafetyProperty::ReadFreshness),
        section: "§6, thesis §4.2.3, §6.4.1",
        seen: "sofa-jraft#25, canonical/raft#137",
        change: Change::Rule("ignores-candidates = false"),
    },
    Row {
        name: "stream-ack-unverified",
        rule: "With streams, a heartbeat reply acknowledges only entries that this leader's stream has shown to be the same in both logs.",
        instead: "A heartbeat reply acknowledges the follower's whole log, even unverified entries.",
        breaks: Some(SafetyProperty::LeaderCompleteness),
        section: "§5.3",
        seen: "influxdb@3bbe35f8",
        change: Change::Rule("match-after-heartbeat = last-index"),
    },
    Row {
        name: "stream-no-handshake-check",
        rule: "A follower names the last entry of its log. The leader starts a stream after this entry only if its own log has the same entry.",
        instead: "A leader starts a stream after any index that the follower names, without a check.",
        breaks: Some(SafetyProperty::LeaderCompleteness),
        section: "§5.3",
        seen: "",
        change: Change::Rule("stream-begins = own-term != none"),
    },
    Row {
        name: "heartbeat-commit-unclamped",
        rule: "A heartbeat commits only entries that are verified to be in both logs.",
        instead: "A heartbeat commits a follower's entries, even unverified ones.",
        breaks: Some(SafetyProperty::StateMachineSafety),
        section: "§5.3",
        seen: "etcd#1203",
        change: Change::Rule("heartbeat-commit = min(leader-commit, last-index)"),
    },
    Row {
        name: "no-noop",
        rule: "A new leader appends an empty entry at once, so that it can commit an entry of its own term.",
        instead: "A new leader appends no empty entry, and waits for the entry of a client.",
        breaks: None,
        section: "§8",
        seen: "redisraft#22, adjoint-io/raft#54",
        change: Change::Host(HostMistake::OmitsNoOp),
    },
    Row {
        name: "no-check-quorum",
        rule: "A leader steps down if a majority does not answer.",
        instead: "A leader without a majority stays leader, and its clients wait.",
        breaks: None,
        section: "thesis §6.2",
        seen: "etcd-io/raft@65b78dc",
        change: Change::Host(HostMistake::OmitsCheckQuorum),
    },
    Row {
        name: "timer-reset-without-vote",
        rule: "A server resets its election timer when it receives AppendEntries from the current leader, when it grants a vote, and when it starts an election.",
        instead: "A server resets its election timer even when it rejects a vote request or an old leader.",
        breaks: None,
        section: "§5.2, Figure 2",
        seen: "",
        change: Change::Rule("resets-timer = true"),
    },
    Row {
        name: "stale-leader-ignored",
        rule: "A leader of an older term gets a reply with the newer term.",
        instead: "A leader of an older term gets no reply.",
        breaks: None,
        section: "§5.1",
        seen: "cockroach#131767",
        change: Change::Rule("answers-old-leader = false"),
    },
    Row {
        name: "prevote-bumps-term",
        rule: "A server does not increase its term when it asks for pre-votes.",
        instead: "A server increases its term when it asks for pre-votes.",
        breaks: None,
        section: "thesis §9.6",
        seen: "",
        change: Change::Rule("pre-vote-term = term + 1"),
    },
    Row {
        name: "prevote-ignores-lease",
        rule: "A server that hears from a leader refuses pre-votes.",
        instead: "A server grants pre-votes even while it hears from a leader.",
        breaks: None,
        section: "thesis §9.6",
        seen: "sofa-jraft#15",
        change: Change::Rule("grants-pre-vote = true"),
    },
    Row {
        name: "prevote-reject-term-ignored",
        rule: "A server adopts every newer term that it learns, also from the rejection of a pre-vote. Here the request counts too, because it carries the sender's current term, and not the next one as in etcd.",
        instead: "A server ignores the newer term in a pre-vote request or its rejection.",
        breaks: None,
        section: "§5.1, thesis §9.6",
        seen: "openraft#1796, canonical/raft#280",
        change: Change::Rule("adopts-term = message != pre-vote and message != pre-vote-reply"),
    },
    Row {
        name: "transfer-to-lagging",
        rule: "A leader transfers its leadership only to a server that has its complete log.",
        instead: "A leader transfers its leadership even to a server that lacks entries.",
        breaks: None,
        section: "thesis §3.10",
        seen: "openraft#1805, hashicorp/raft#581",
        change: Change::Rule("may-transfer = true"),
    },
    Row {
        name: "removed-leader-stays",
        rule: "A leader that is no longer a voter steps down when this change is committed.",
        instead: "A leader that is no longer a voter stays leader.",
        breaks: None,
        section: "§6",
        seen: "etcd-io/raft@72d62a1",
        change: Change::Rule("leads-after-removal = true"),
    },
    Row {
        name: "learner-never-votes",
        rule: "A server answers vote requests even if it does not know yet that it is a voter.",
        instead: "A server votes only if it already knows that it is a voter.",
        breaks: None,
        section: "thesis §4.1",
        seen: "raft-rs#58, etcd-io/raft@abb533c",
        change: Change::Rule("answers-vote-request = voter"),
    },
    Row {
        name: "auto-leave-by-proposer-only",
        rule: "If the leader fails during joint consensus, the next leader completes it.",
        instead: "Only the leader that started joint consensus completes it.",
        breaks: None,
        section: "§6",
        seen: "etcd#12136",
        change: Change::Rule("leaves-joint = entered-term = term"),
    },
    Row {
        name: "snapshot-keeps-conflict",
        rule: "A server compares its log with the last entry of a new snapshot. If they conflict, the server deletes its whole log.",
        instead: "A server that installs a snapshot keeps the entries that conflict with it.",
        breaks: None,
        section: "§7",
        seen: "hashicorp/raft#697",
        change: Change::Rule("snapshot-base = last.index@(if own-term = none then last.term else own-term)"),
    },
];

/// The pairs of bugs that replace the same rule. The first one makes every mistake of the second one.
const INCLUSIONS: [[&str; 2]; 3] = [
    ["term-not-persisted", "vote-not-persisted"],
    ["no-uptodate-check", "uptodate-by-length"],
    ["paxos-shared-terms", "paxos-terms-by-size"],
];

impl Bug {
    /// Returns all bugs of Raft.
    pub fn all() -> impl Iterator<Item = Bug> {
        (0..TABLE.len() as u8).map(Bug)
    }

    /// Returns the bugs of Raft, and then those of Multi-Paxos.
    pub fn of_both_protocols() -> impl Iterator<Item = Bug> {
        (0..(TABLE.len() + paxos_bugs::TABLE.len()) as u8).map(Bug)
    }

    /// Returns the bugs of a list that no other one of them includes. These replace different rules, so their order
    /// does not matter.
    pub fn deciding(bugs: &[Bug]) -> impl Iterator<Item = Bug> {
        let includes = |wider: Bug, bug: Bug| wider != bug && INCLUSIONS.contains(&[wider.name(), bug.name()]);
        bugs.iter().copied().filter(move |bug| !bugs.iter().any(|wider| includes(*wider, *bug)))
    }

    /// Returns true for a bug of Multi-Paxos.
    pub fn is_of_paxos(self) -> bool {
        usize::from(self.0) >= TABLE.len()
    }

    /// Returns true if a server with this bug relies on state that its disk does not keep, or does not have yet.
    pub fn is_about_durability(self) -> bool {
        use HostMistake as H;
        match self.row().change {
            Change::Host(H::ForgetsVote | H::ForgetsTerm | H::LosesUncommitted) => true,
            Change::Host(H::ConfirmsVoteEarly | H::ConfirmsFollowerEarly | H::ConfirmsLeaderEarly) => true,
            Change::Host(H::OmitsSessions | H::AppliesRepeats | H::OmitsNoOp | H::OmitsCheckQuorum) => false,
            Change::Rule(_) | Change::Statement => false,
            // In Multi-Paxos, a rule decides whether a candidate waits for its disk.
            Change::Paxos(change) => {
                let mut rules = raft_paxos::Rules::PAPER;
                change(&mut rules);
                let term_is_on_disk = false;
                (rules.may_ask)(term_is_on_disk)
            }
        }
    }

    /// Returns the bug with this name.
    pub fn find(name: &str) -> Option<Bug> {
        Bug::of_both_protocols().find(|bug| bug.name() == name)
    }

    /// Returns its row in the table.
    pub fn row(self) -> &'static Row {
        TABLE.iter().chain(paxos_bugs::TABLE).nth(self.0.into()).expect("a bug is a place in the tables")
    }

    /// Returns its name in scenarios.
    pub fn name(self) -> &'static str {
        self.row().name
    }
}

/// Returns the table as Markdown.
pub fn reference() -> String {
    let cells = |row: &Row| {
        let Row { name, rule, instead, breaks, section, seen, .. } = *row;
        let line = row.as_rule().map_or(String::new(), |line| format!("`{line}`"));
        let violates = breaks.map_or("liveness", SafetyProperty::name);
        [format!("`{name}`"), rule.into(), instead.into(), line, violates.into(), section.into(), seen.into()]
    };

    let head = ["`bug`", "The rule", "Instead", "The same as a `rule`", "Violates", "Paper", "Known from"];
    rows(head, TABLE.iter().map(cells))
}
