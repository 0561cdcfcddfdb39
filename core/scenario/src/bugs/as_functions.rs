//! The bugs of version 0.1: a table of functions in place of the rules as text.

use alloc::vec::Vec;
use core::fmt;

use raft_core::{Message, Position, Rules};

use super::Bug;

/// The rules with some bugs. The `InForce` of a world also has edited rules.
#[derive(Clone)]
pub struct InForce {
    /// The bugs.
    pub bugs: Vec<Bug>,
    /// The table that results from them.
    pub rules: Rules,
}

impl InForce {
    /// The rules with these bugs.
    pub fn new(bugs: &[Bug]) -> InForce {
        let mut rules = Rules::PAPER;
        for bug in bugs {
            if let Some((_, change)) = CHANGES.iter().find(|(name, _)| *name == bug.name()) {
                change(&mut rules);
            }
        }
        InForce { bugs: bugs.to_vec(), rules }
    }
}

// The bugs determine the rules. The address of a function says nothing.
impl PartialEq for InForce {
    fn eq(&self, other: &InForce) -> bool {
        self.bugs == other.bugs
    }
}

impl Eq for InForce {}

impl core::hash::Hash for InForce {
    fn hash<H: core::hash::Hasher>(&self, state: &mut H) {
        self.bugs.hash(state);
    }
}

impl fmt::Debug for InForce {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_list().entries(self.bugs.iter().map(|bug| bug.name())).finish()
    }
}

/// The name of a bug, and its effect on the table.
type RuleChange = (&'static str, fn(&mut Rules));

/// The bugs that replace a rule. A function cannot contain the text of an expression, so the rules are written again.
const CHANGES: &[RuleChange] = &[
    ("double-vote", |rules| rules.vote_is_free = |_, _| true),
    ("vote-reset-same-term", |rules| rules.vote_lapses = |_, _| true),
    ("votes-counted-by-message", |rules| rules.counts_vote = |_| true),
    ("no-prev-check", |rules| rules.previous_matches = |_, own| own.is_some()),
    ("truncate-always", |rules| rules.conflicts = |_, _| true),
    ("commit-clamped-to-own-last", |rules| rules.follower_commit = |leader, _, own_last| leader.min(own_last)),
    ("nack-sets-match", |rules| rules.refusal_proves = |previous| previous),
    ("match-kept-across-terms", |rules| rules.match_outlives = |matched| matched),
    ("no-uptodate-check", |rules| rules.up_to_date = |_, _| true),
    ("last-term-is-current-on-restart", |rules| {
        rules.last_told = |last, current| Position { term: current, ..last };
    }),
    ("uptodate-by-length", |rules| rules.up_to_date = |candidate, voter| candidate.index >= voter.index),
    ("commit-old-term", |rules| rules.counts_for_commit = |_, _| true),
    ("direct-config-jump", |rules| rules.needs_joint = |_| false),
    ("joint-new-majority-only", |rules| rules.joint_agreement = |new, _| new),
    ("conf-before-current-term-commit", |rules| rules.may_change_in_term = |_, _| true),
    ("concurrent-conf-changes", |rules| rules.may_change_again = |_, _| true),
    ("campaign-with-unapplied-conf", |rules| rules.electorate = |_, commit| commit),
    ("set-peers-everywhere", |rules| rules.changes_by_log = || false),
    ("old-snapshot-installed", |rules| rules.snapshot_is_news = |_, _| true),
    ("read-before-current-term-commit", |rules| rules.may_read = |_, _| true),
    ("read-without-quorum", |rules| rules.read_needs_round = |_| false),
    ("lease-not-checked", |rules| rules.lease_ends = |confirmed| !confirmed),
    ("vote-ignores-lease", |rules| rules.sticks_to_leader = |_, _, _| false),
    ("stream-ack-unverified", |rules| rules.heartbeat_proves = |_, own_last| own_last),
    ("stream-no-handshake-check", |rules| rules.stream_begins = |_, own| own.is_some()),
    ("heartbeat-commit-unclamped", |rules| rules.heartbeat_commit = |leader, _, own_last| leader.min(own_last)),
    ("stale-leader-ignored", |rules| rules.answers_old_leader = |_, _| false),
    ("prevote-bumps-term", |rules| rules.asks_in = |current| current.next()),
    ("prevote-ignores-lease", |rules| rules.pre_vote_despite_leader = |_| true),
    ("prevote-reject-term-ignored", |rules| {
        rules.adopts_term = |message| !matches!(message, Message::RequestPreVote { .. } | Message::PreVoteReply { .. });
    }),
    ("transfer-to-lagging", |rules| rules.may_hand_over = |_, _| true),
    ("removed-leader-stays", |rules| rules.leads_unelectable = |_| true),
    ("timer-reset-without-vote", |rules| rules.resets_timer = |_, _| true),
    ("learner-never-votes", |rules| rules.votes_when_asked = |voter| voter),
    ("auto-leave-by-proposer-only", |rules| rules.leaves_joint = |entered, current| entered == current),
    ("snapshot-keeps-conflict", |rules| {
        rules.snapshot_base = |last, own| Position { term: own.unwrap_or(last.term), ..last };
    }),
];
