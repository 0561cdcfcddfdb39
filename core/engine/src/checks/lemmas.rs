//! The lemmas of the proofs of the safety properties, checked from outside the servers.
//!
//! A broken lemma is not a violation: Raft guarantees lemmas to none of its users. It shows the origin of a later
//! violation. For example, a server votes twice, and then one term has two leaders.

use alloc::vec::Vec;

use raft_core::{Envelope, Index, Membership, Message, ServerId, Term, Time};

/// A broken lemma.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct BrokenLemma {
    /// The time at which it was found.
    pub at: Time,
    /// The broken lemma.
    pub what: LemmaViolation,
}

/// The violation of a lemma.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum LemmaViolation {
    /// A server's vote in a term counts for two candidates (§5.2).
    VotedTwice {
        /// The server.
        server: ServerId,
        /// The term.
        term: Term,
        /// The first candidate that it voted for.
        first: ServerId,
        /// The second candidate that it voted for.
        second: ServerId,
    },
    /// A server votes or acknowledges entries in a lower term than before (§5.1).
    TermWentBack {
        /// The server.
        server: ServerId,
        /// The earlier, higher term.
        from: Term,
        /// The later, lower term.
        to: Term,
    },
    /// The commit index of a running server decreases (§5.3).
    CommitWentBack {
        /// The server.
        server: ServerId,
        /// The earlier commit index.
        from: Index,
        /// The later commit index.
        to: Index,
    },
    /// Two configurations that were committed one after the other have majorities without a common server (§6).
    Apart {
        /// The index of the later configuration.
        index: Index,
        /// The voters of the earlier one.
        before: Vec<ServerId>,
        /// The voters of the later one.
        after: Vec<ServerId>,
    },
}

impl LemmaViolation {
    /// The names of all lemmas in machine-readable output.
    pub const NAMES: [&str; 4] = ["voted-twice", "term-went-back", "commit-went-back", "majorities-apart"];

    /// Returns its name in machine-readable output.
    pub fn name(&self) -> &'static str {
        LemmaViolation::NAMES[match self {
            LemmaViolation::VotedTwice { .. } => 0,
            LemmaViolation::TermWentBack { .. } => 1,
            LemmaViolation::CommitWentBack { .. } => 2,
            LemmaViolation::Apart { .. } => 3,
        }]
    }

    /// Returns the server that broke the lemma, if it was a single server.
    pub fn server(&self) -> Option<ServerId> {
        match self {
            LemmaViolation::VotedTwice { server, .. }
            | LemmaViolation::TermWentBack { server, .. }
            | LemmaViolation::CommitWentBack { server, .. } => Some(*server),
            LemmaViolation::Apart { .. } => None,
        }
    }
}

/// The maximum number of stored broken lemmas. The first ones matter.
const MAX_BROKEN_LEMMAS: usize = 8;

/// History variables that no server has. They contain what a server told others, because it must have that on disk.
/// Data that is not on disk yet can be lost in a restart.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct Lemmas {
    /// The statements of each server, in the order of servers.
    claims: Vec<ServerClaims>,
    /// The latest committed configuration, if there is one.
    members: Option<Membership>,
    broken: Vec<BrokenLemma>,
}

/// The statements that a server sent to others.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
struct ServerClaims {
    server: ServerId,
    /// The highest term in which it voted or acknowledged entries.
    term: Term,
    /// The candidate that it voted for in that term.
    voted: Option<ServerId>,
}

impl Lemmas {
    /// Returns the lemmas that were broken so far, in order.
    pub(crate) fn broken_lemmas(&self) -> &[BrokenLemma] {
        &self.broken
    }

    /// Returns true if a message contains no new statement, as most messages do.
    pub(crate) fn knows(&self, envelope: &Envelope) -> bool {
        if !needs_durable_state(envelope) {
            return true;
        }
        if grants_vote(envelope) {
            return false;
        }
        self.position_of(envelope.from).is_ok_and(|position| self.claims[position].term == envelope.term)
    }

    /// Records the statement of a message. Call it only if `knows` is false: other messages can have a term that is not
    /// on disk yet.
    pub(crate) fn record_message(&mut self, now: Time, envelope: &Envelope) {
        let Envelope { from: server, term, to, .. } = *envelope;
        let claims = self.claims_of(server);
        if term < claims.term {
            let from = claims.term;
            return self.report(now, LemmaViolation::TermWentBack { server, from, to: term });
        }

        if term > claims.term {
            claims.term = term;
            claims.voted = None;
        }
        if grants_vote(envelope) {
            self.record_vote(now, server, term, to);
        }
    }

    pub(crate) fn record_vote(&mut self, now: Time, server: ServerId, term: Term, candidate: ServerId) {
        let claims = self.claims_of(server);
        if let Some(first) = claims.voted
            && claims.term == term
            && first != candidate
        {
            return self.report(now, LemmaViolation::VotedTwice { server, term, first, second: candidate });
        }

        claims.term = claims.term.max(term);
        claims.voted = Some(candidate);
    }

    /// Records that the commit index of a running server decreases.
    pub(crate) fn record_commit_decrease(&mut self, now: Time, server: ServerId, from: Index, to: Index) {
        self.report(now, LemmaViolation::CommitWentBack { server, from, to });
    }

    /// Records a committed configuration. The first one follows the configuration at the start.
    pub(crate) fn reconfigured(&mut self, now: Time, index: Index, start: &Membership, members: &Membership) {
        let before = self.members.as_ref().unwrap_or(start);
        if !quorums_overlap(before, members) {
            self.report(now, LemmaViolation::Apart { index, before: before.all_voters(), after: members.all_voters() });
        }
        self.members = Some(members.clone());
    }

    fn position_of(&self, server: ServerId) -> Result<usize, usize> {
        self.claims.binary_search_by_key(&server, |claims| claims.server)
    }

    fn claims_of(&mut self, server: ServerId) -> &mut ServerClaims {
        let position = self.position_of(server).unwrap_or_else(|position| {
            self.claims.insert(position, ServerClaims { server, term: Term(0), voted: None });
            position
        });
        &mut self.claims[position]
    }

    /// Records a broken lemma, once for each kind and server.
    fn report(&mut self, at: Time, what: LemmaViolation) {
        let is_same_kind =
            |report: &BrokenLemma| report.what.name() == what.name() && report.what.server() == what.server();
        if self.broken.len() < MAX_BROKEN_LEMMAS && !self.broken.iter().any(is_same_kind) {
            self.broken.push(BrokenLemma { at, what });
        }
    }
}

/// Returns true if a server may send a message only after its content is on disk (Figure 2). Rejections and messages
/// that change nothing, such as PreVote, can be sent earlier.
fn needs_durable_state(envelope: &Envelope) -> bool {
    matches!(envelope.message, Message::RequestVote { .. } | Message::AppendAccepted { .. }) || grants_vote(envelope)
}

fn grants_vote(envelope: &Envelope) -> bool {
    matches!(envelope.message, Message::RequestVoteReply { refused: None })
}

/// Returns true if every majority of one configuration shares a server with every majority of the other. In joint
/// consensus this is enough for one of the two sets of voters (§6).
fn quorums_overlap(one: &Membership, other: &Membership) -> bool {
    let meets_other = |set: &[ServerId]| majorities_meet(set, &other.voters) || majorities_meet(set, &other.outgoing);
    meets_other(&one.voters) || meets_other(&one.outgoing)
}

/// Returns true if every majority of one set has a server of every majority of the other.
fn majorities_meet(one: &[ServerId], other: &[ServerId]) -> bool {
    if one.is_empty() || other.is_empty() {
        return false;
    }

    // A majority that avoids the other set uses all servers outside it first. For {1, 2, 3} and {2, 3, 4}, each
    // majority then needs one of the two common servers, so they need not meet.
    let common = one.iter().filter(|id| other.contains(id)).count();
    let common_needed = |size: usize| (size / 2 + 1).saturating_sub(size - common);
    common_needed(one.len()) + common_needed(other.len()) > common
}

#[cfg(test)]
mod tests {
    use super::*;

    fn set(ids: &str) -> Vec<ServerId> {
        ids.bytes().map(|id| ServerId(u32::from(id - b'0'))).collect()
    }

    fn joint(voters: &str, outgoing: &str) -> Membership {
        Membership { outgoing: set(outgoing), ..Membership::of(set(voters)) }
    }

    #[test]
    fn majorities_meet_if_they_must() {
        #[track_caller]
        fn check(one: &str, other: &str, meet: bool) {
            assert_eq!(majorities_meet(&set(one), &set(other)), meet, "{one} and {other}");
            assert_eq!(majorities_meet(&set(other), &set(one)), meet, "{other} and {one}");
        }
        check("123", "123", true);
        check("1", "1", true);
        check("123", "1234", true);
        check("1234", "2345", true);
        check("12", "13", true);
        check("12", "34", false);
        check("123", "345", false);
        check("123", "234", false);
        check("1234", "123", true);
        check("12345", "123", false);
    }

    #[test]
    fn joint_consensus_connects_disjoint_majorities() {
        let (old, both, new) = (joint("123", ""), joint("456", "123"), joint("456", ""));
        assert!(quorums_overlap(&old, &both) && quorums_overlap(&both, &new) && quorums_overlap(&both, &old));
        assert!(!quorums_overlap(&old, &new));
    }

    #[track_caller]
    fn check(happens: impl FnOnce(&mut Lemmas), names: &[&str]) {
        let mut lemmas = Lemmas::default();
        happens(&mut lemmas);
        assert_eq!(lemmas.broken_lemmas().iter().map(|report| report.what.name()).collect::<Vec<_>>(), names);
    }

    fn says(from: u32, to: u32, term: u64, refused: bool) -> Envelope {
        let why = raft_core::VoteRefusal::AlreadyVoted { to: ServerId(9) };
        let message = Message::RequestVoteReply { refused: refused.then_some(why) };
        Envelope { from: ServerId(from), to: ServerId(to), term: Term(term), message }
    }

    #[test]
    fn a_vote_is_for_one_candidate_in_a_term() {
        check(
            |lemmas| {
                [says(1, 2, 3, false), says(1, 2, 3, false)].iter().for_each(|e| lemmas.record_message(Time(1), e))
            },
            &[],
        );
        check(
            |lemmas| [says(1, 2, 3, false), says(1, 3, 3, true)].iter().for_each(|e| lemmas.record_message(Time(1), e)),
            &[],
        );
        check(
            |lemmas| {
                [says(1, 2, 3, false), says(1, 3, 4, false)].iter().for_each(|e| lemmas.record_message(Time(1), e))
            },
            &[],
        );
        let twice = [says(1, 2, 3, false), says(1, 3, 3, false), says(1, 2, 3, false)];
        check(|lemmas| twice.iter().for_each(|e| lemmas.record_message(Time(1), e)), &["voted-twice"]);
        check(
            |lemmas| {
                lemmas.record_message(Time(1), &says(1, 2, 3, false));
                lemmas.record_vote(Time(2), ServerId(1), Term(3), ServerId(1));
            },
            &["voted-twice"],
        );
    }

    #[test]
    fn each_kind_is_stored_once_for_each_server_up_to_a_limit() {
        let mut lemmas = Lemmas::default();
        for server in [1, 1, 2, 2].into_iter().chain(3..=12) {
            lemmas.record_commit_decrease(Time(1), ServerId(server), Index(4), Index(3));
        }
        lemmas.record_message(Time(2), &says(1, 2, 3, false));
        let servers: Vec<_> = lemmas.broken_lemmas().iter().filter_map(|report| report.what.server()).collect();
        assert_eq!(servers, (1..=8).map(ServerId).collect::<Vec<_>>());
        // Another kind of broken lemma on the same server is recorded separately.
        let mut lemmas = Lemmas::default();
        lemmas.record_commit_decrease(Time(1), ServerId(1), Index(4), Index(3));
        lemmas.record_message(Time(1), &says(1, 2, 3, false));
        lemmas.record_message(Time(1), &says(1, 2, 2, false));
        assert_eq!(lemmas.broken_lemmas().len(), 2);
    }

    fn asks(from: u32, term: u64) -> Envelope {
        let last = raft_core::Position::default();
        let message = Message::RequestVote { last, transfer: false };
        Envelope { from: ServerId(from), to: ServerId(9), term: Term(term), message }
    }

    fn acknowledges(from: u32, term: u64) -> Envelope {
        let message = Message::AppendAccepted { matched: Index(1), round: 0 };
        Envelope { from: ServerId(from), to: ServerId(9), term: Term(term), message }
    }

    #[test]
    fn terms_and_commit_indexes_do_not_decrease() {
        let check_messages = |all: Vec<Envelope>, names: &[&str]| {
            check(
                |lemmas| {
                    for envelope in &all {
                        if !lemmas.knows(envelope) {
                            lemmas.record_message(Time(1), envelope);
                        }
                    }
                },
                names,
            );
        };
        check_messages([asks(1, 3), acknowledges(1, 2), asks(1, 1), asks(2, 1)].into(), &["term-went-back"]);
        check_messages([acknowledges(1, 3), says(1, 2, 2, false)].into(), &["term-went-back"]);
        check_messages([acknowledges(1, 3), says(1, 2, 2, true)].into(), &[]);
        check_messages([says(1, 2, 3, true), asks(1, 2)].into(), &[]);
        check(|lemmas| lemmas.record_commit_decrease(Time(1), ServerId(1), Index(4), Index(3)), &["commit-went-back"]);
    }

    #[test]
    fn messages_without_news_are_recognised() {
        let mut lemmas = Lemmas::default();
        assert!(!lemmas.knows(&asks(1, 1)));
        lemmas.record_message(Time(1), &asks(1, 1));
        assert!(lemmas.knows(&acknowledges(1, 1)) && lemmas.knows(&says(1, 3, 2, true)));
        assert!(!lemmas.knows(&says(1, 3, 1, false)) && !lemmas.knows(&asks(1, 2)) && !lemmas.knows(&asks(1, 0)));
    }

    #[test]
    fn committed_configurations_share_a_server_of_each_majority() {
        let start = joint("123", "");
        let go = |steps: &[Membership], names: &[&str]| {
            check(
                |lemmas| steps.iter().for_each(|members| lemmas.reconfigured(Time(1), Index(2), &start, members)),
                names,
            );
        };
        go(&[joint("1234", ""), joint("234", "")], &[]);
        go(&[joint("456", "123"), joint("456", "")], &[]);
        go(&[joint("456", "")], &["majorities-apart"]);
        go(&[joint("1234", ""), joint("45", "")], &["majorities-apart"]);
    }
}
