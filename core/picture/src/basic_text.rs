//! The words for roles, terms and entries. They need no moment, so a moment and its mechanisms can use them.

use alloc::format;
use alloc::string::String;

use raft_core::{Entry, Membership, Payload, RoleName, RuleSet as _, ServerId, Term};
use raft_sim_engine::world::kv_store;
use raft_sim_engine::world::node_host::Condition;
use raft_sim_scenario::rule::RuleTable;
use raft_sim_scenario::text::Text;

pub(crate) const NO_OP: &str = "no-op";

pub(crate) const GONE: &str = "gone";

/// Returns the word for a server's role, or for its fault.
pub fn role(role: RoleName, condition: Condition) -> &'static str {
    match (condition, role) {
        (Condition::Down, _) => "crashed",
        (Condition::Paused, _) => "paused",
        (Condition::Up, RoleName::Leader) => "leader",
        (Condition::Up, RoleName::PreCandidate) => "pre-vote",
        (Condition::Up, RoleName::Candidate) => "candidate",
        (Condition::Up, RoleName::Follower) => "follower",
    }
}

/// Returns the words for the vote of a server in its term.
pub(crate) fn vote(candidate: Option<ServerId>) -> Text {
    candidate.map_or("not voted".into(), |candidate| text!("voted {candidate}", candidate))
}

pub(crate) fn term(term: Term) -> Text {
    text!("term {term}", term)
}

/// Returns the text of an entry's content; it is empty if the content is unknown.
pub fn payload(payload: &Payload) -> Text {
    match payload {
        Payload::Noop => NO_OP.into(),
        Payload::Membership(members) if members.is_joint() => "old + new".into(),
        Payload::Membership(members) if members.voters.len() == 1 => "1 voter".into(),
        Payload::Membership(members) => text!("{n} voters", n = members.voters.len()),
        Payload::Command(_) => match kv_store::caption(payload) {
            // "?" is a command that cannot be decoded, and "_=_" a filler write, which only makes a log longer.
            unknown if unknown == "?" || unknown == "_=_" => Text::default(),
            caption => Text::verbatim(caption),
        },
    }
}

/// Returns the text of an entry under the rules of its run; `None` stands for those of the paper.
pub fn caption_under(entry: &Entry, rules: Option<&RuleTable>) -> Text {
    if only_announces_change(entry, rules) { text!("plan") } else { caption(entry) }
}

/// Returns true for the first entry of a change if a rule lets only the old voters count, so that nothing is joint.
pub(crate) fn only_announces_change(entry: &Entry, rules: Option<&RuleTable>) -> bool {
    let is_joint = matches!(&entry.payload, Payload::Membership(members) if members.is_joint());
    let is_enough = |new_agree, old_agree| rules.is_some_and(|rules| rules.joint_agreement(new_agree, old_agree));
    // The old voters alone are enough, and the new ones alone are not.
    is_joint && is_enough(false, true) && !is_enough(true, false)
}

/// Returns the text of an entry. In Multi-Paxos, a log has term 0 where its server has accepted nothing yet.
pub fn caption(entry: &Entry) -> Text {
    match &entry.payload {
        Payload::Noop if entry.term == Term(0) => "hole".into(),
        // Otherwise the entry that adds a learner would look like no change.
        Payload::Membership(members) if shows_learner(members) => {
            text!("{n} voters + {learner}", n = members.voters.len(), learner = members.learners[0])
        }
        other => payload(other),
    }
}

fn shows_learner(members: &Membership) -> bool {
    !members.is_joint() && members.voters.len() > 1 && members.learners.len() == 1
}

pub(crate) fn entry(index: u64) -> Text {
    text!("entry {index}", index)
}

/// Returns a number with its thousands separated: `14,084`.
pub fn grouped(number: u64) -> String {
    if number < 1_000 { format!("{number}") } else { format!("{},{:03}", grouped(number / 1_000), number % 1_000) }
}
