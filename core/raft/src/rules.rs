//! The rules on which Raft's safety properties depend: one pure function for each, with its section.
//!
//! The core uses this table and contains no other copy of a rule. Replacing one entry creates a well-known bug.
//!
//! The list below documents each rule, and the function of the same name after it is the paper's version. Some of these
//! ignore an argument or return a constant: the argument is there for a *broken rule*, a replacement with a bug.
//!
//! A *stream* carries entries separately from the heartbeats, and its *verified* part is known to match the leader's
//! log. A server is *in touch* if it has heard from a leader within the minimum election timeout.

use crate::ids::{Index, Position, ServerId, Term};
use crate::message::Message;

/// Defines the table of functions, the trait that a server asks, and the answers of the table. The paper's rule is the
/// function of the same name below.
macro_rules! rules {
    ($($(#[$doc:meta])* $rule:ident($($input:ident: $kind:ty),*) -> $answer:ty;)+) => {
        /// The table of rules, one function each. A program that replaces an entry changes the protocol.
        #[derive(Clone, Copy, Debug)]
        pub struct Rules {
            $($(#[$doc])* pub $rule: fn($($input: $kind),*) -> $answer,)+
        }

        /// The rules that a server asks, one method each. The default of each method is the paper's rule.
        ///
        /// [`Rules`] answers with functions. Another type can answer with data, for example with a rule that its user
        /// has typed.
        ///
        /// ```
        /// use raft_core::{RuleSet, Rules};
        ///
        /// /// A majority that is set while the program runs.
        /// struct Quorum(usize);
        ///
        /// impl RuleSet for Quorum {
        ///     fn majority(&self, _voters: usize) -> usize {
        ///         self.0
        ///     }
        /// }
        ///
        /// assert_eq!(Quorum(4).majority(5), 4);
        /// assert_eq!(Quorum(4).joint_agreement(true, false), Rules::PAPER.joint_agreement(true, false));
        /// ```
        pub trait RuleSet {
            $($(#[$doc])* fn $rule(&self, $($input: $kind),*) -> $answer {
                $rule($($input),*)
            })+
        }

        impl Rules {
            /// Raft as the paper has it.
            pub const PAPER: Rules = Rules { $($rule,)+ };
        }

        impl RuleSet for Rules {
            $(#[inline(always)]
            fn $rule(&self, $($input: $kind),*) -> $answer {
                (self.$rule)($($input),*)
            })+
        }
    };
}

rules! {
    /// The size of a majority of this many voters (§5.2).
    majority(voters: usize) -> usize;
    /// True if joint consensus is reached, given the agreement of both sets of voters (§6).
    joint_agreement(new: bool, old: bool) -> bool;
    /// True if a vote may go to a candidate, given whom this server voted for in this term (§5.2).
    vote_is_free(voted_for: Option<ServerId>, candidate: ServerId) -> bool;
    /// The index of the configuration that a candidate uses to count its votes: the latest in its log, committed or not
    /// (thesis §4.1).
    electorate(latest: Index, commit: Index) -> Index;
    /// True if a server forgets its vote when it becomes a follower (§5.1).
    vote_lapses(given_in: Term, current: Term) -> bool;
    /// True if a server answers vote requests, given whether it knows that it is a voter. The candidate may know a
    /// newer configuration (§6).
    votes_when_asked(voter: bool) -> bool;
    /// True if a vote counts, given whether this voter has already been counted (§5.2).
    counts_vote(repeated: bool) -> bool;
    /// True if a server resets its election timer after a message, given whether the leader of its term has sent it,
    /// and whether the server grants its vote (§5.2, Figure 2).
    resets_timer(from_leader: bool, grants_vote: bool) -> bool;
    /// The end of the log that a candidate reports, given its previous term (§5.4.1).
    last_told(last: Position, current: Term) -> Position;
    /// True if a candidate's log is at least as up to date as the voter's (§5.4.1).
    up_to_date(candidate: Position, voter: Position) -> bool;
    /// True if a server that hears from a leader ignores candidates. This requires CheckQuorum, and does not apply to a
    /// leadership transfer (thesis §4.2.3).
    sticks_to_leader(in_touch: bool, check_quorum: bool, transfer: bool) -> bool;
    /// True if a server grants pre-votes although it hears from a leader (thesis §9.6).
    pre_vote_despite_leader(in_touch: bool) -> bool;
    /// The term of a pre-vote request (thesis §9.6).
    asks_in(current: Term) -> Term;
    /// True if a server adopts the newer term of a message (§5.1).
    adopts_term(message: &Message) -> bool;
    /// True if a server accepts entries from a leader of this term (§5.1, Figure 2).
    accepts_leader(theirs: Term, ours: Term) -> bool;
    /// True if a leader of an older term receives a reply with the newer term (§5.1).
    answers_old_leader(theirs: Term, ours: Term) -> bool;
    /// True if a leader may transfer its leadership to a follower whose log matches up to this index (thesis §3.10).
    may_hand_over(matched: Index, last: Index) -> bool;
    /// True if a server accepts entries after the previous one, given the term of its own entry there (§5.3).
    previous_matches(previous: Position, own_term: Option<Term>) -> bool;
    /// True if an existing entry conflicts with the leader's and is removed with all entries after it (§5.3).
    conflicts(own: Term, leaders: Term) -> bool;
    /// The index up to which a follower may commit: not beyond the entries that this message proved to match (§5.3).
    follower_commit(leader_commit: Index, matched: Index, own_last: Index) -> Index;
    /// The matching index after a rejection, which proves nothing (§5.3).
    refusal_proves(previous: Index) -> Index;
    /// The matching index that a new leader assumes, given its knowledge from an earlier term. It starts from the
    /// beginning (§5.3).
    match_outlives(matched: Index) -> Index;
    /// True if a leader may count copies of an entry of this term (§5.4.2).
    counts_for_commit(entry: Term, current: Term) -> bool;
    /// True if a leader starts a stream after the position that a follower names, given the term of the leader's own
    /// entry there.
    stream_begins(last: Position, own_term: Option<Term>) -> bool;
    /// True if a batch continues the verified part of a stream, given the term of the server's own entry before it.
    stream_follows(previous: Position, verified: Index, own_term: Option<Term>) -> bool;
    /// The index up to which the reply to a separate heartbeat proves a follower's log: the verified part of this
    /// leader's stream.
    heartbeat_proves(verified: Index, own_last: Index) -> Index;
    /// The index up to which a separate heartbeat can commit: the verified part of this leader's stream.
    heartbeat_commit(leader_commit: Index, verified: Index, own_last: Index) -> Index;
    /// True if a snapshot contains entries that a server does not know to be committed (§7).
    snapshot_is_news(last: Index, commit: Index) -> bool;
    /// The position before the log that remains when a snapshot is installed, given the term of the server's own entry
    /// there. A log that conflicts with the snapshot does not have it and is removed (§7).
    snapshot_base(last: Position, own_term: Option<Term>) -> Position;
    /// True if a change of the cluster is an entry in the leader's log (§6).
    changes_by_log() -> bool;
    /// True if a change of this number of voters needs joint consensus (§6, thesis §4.3).
    needs_joint(changed_voters: usize) -> bool;
    /// True if the configuration may change again, given the index of the latest one (thesis §4.1).
    may_change_again(latest: Index, commit: Index) -> bool;
    /// True if a leader that has committed an entry of this term may change the configuration. The entry must be of its
    /// own term (thesis §4.1, corrected in 2015).
    may_change_in_term(committed: Term, current: Term) -> bool;
    /// True if a leader ends joint consensus, given the term in which it started. Any leader ends it (§6).
    leaves_joint(entered: Term, current: Term) -> bool;
    /// True if a leader stays leader although it is not a voter of the committed configuration (§6).
    leads_unelectable(committed: bool) -> bool;
    /// True if a leader that has committed an entry of this term knows the commit index and may answer reads (§8,
    /// thesis §6.4).
    may_read(committed: Term, current: Term) -> bool;
    /// True if a read needs a round of heartbeats that starts after it (§8, thesis §6.4).
    read_needs_round(lease: bool) -> bool;
    /// True if a lease ends after its time, given whether a majority has confirmed it (thesis §6.4.1).
    lease_ends(confirmed: bool) -> bool;
}

fn majority(voters: usize) -> usize {
    voters / 2 + 1
}

fn joint_agreement(new: bool, old: bool) -> bool {
    new && old
}

fn vote_is_free(voted_for: Option<ServerId>, candidate: ServerId) -> bool {
    voted_for.is_none_or(|to| to == candidate)
}

fn electorate(latest: Index, _commit: Index) -> Index {
    latest
}

fn vote_lapses(given_in: Term, current: Term) -> bool {
    given_in < current
}

fn votes_when_asked(_voter: bool) -> bool {
    true
}

// Voters are counted, not messages.
fn counts_vote(repeated: bool) -> bool {
    !repeated
}

fn resets_timer(from_leader: bool, grants_vote: bool) -> bool {
    from_leader || grants_vote
}

fn last_told(last: Position, _current: Term) -> Position {
    last
}

// Positions compare by term first: the later last term wins, and with equal terms the longer log (§5.4.1).
fn up_to_date(candidate: Position, voter: Position) -> bool {
    candidate >= voter
}

fn sticks_to_leader(in_touch: bool, check_quorum: bool, transfer: bool) -> bool {
    in_touch && check_quorum && !transfer
}

fn pre_vote_despite_leader(in_touch: bool) -> bool {
    !in_touch
}

fn asks_in(current: Term) -> Term {
    current
}

fn adopts_term(_message: &Message) -> bool {
    true
}

fn accepts_leader(theirs: Term, ours: Term) -> bool {
    theirs >= ours
}

fn answers_old_leader(theirs: Term, ours: Term) -> bool {
    theirs < ours
}

fn may_hand_over(matched: Index, last: Index) -> bool {
    matched == last
}

fn previous_matches(previous: Position, own_term: Option<Term>) -> bool {
    own_term == Some(previous.term)
}

// A leader creates at most one entry per index in its term, so equal terms mean equal entries (§5.3).
fn conflicts(own: Term, leaders: Term) -> bool {
    own != leaders
}

fn follower_commit(leader_commit: Index, matched: Index, _own_last: Index) -> Index {
    leader_commit.min(matched)
}

fn refusal_proves(_previous: Index) -> Index {
    Index(0)
}

// Another leader may have overwritten the follower's entries in the meantime.
fn match_outlives(_matched: Index) -> Index {
    Index(0)
}

// Only entries of our own term are counted; older ones commit along with them (§5.4.2, Figure 8).
fn counts_for_commit(entry: Term, current: Term) -> bool {
    entry == current
}

fn stream_begins(last: Position, own_term: Option<Term>) -> bool {
    own_term == Some(last.term)
}

// A verified entry has no `own_term` if a snapshot has replaced it.
fn stream_follows(previous: Position, verified: Index, own_term: Option<Term>) -> bool {
    previous.index <= verified && own_term.is_none_or(|own| own == previous.term)
}

fn heartbeat_proves(verified: Index, _own_last: Index) -> Index {
    verified
}

fn heartbeat_commit(leader_commit: Index, verified: Index, _own_last: Index) -> Index {
    leader_commit.min(verified)
}

fn snapshot_is_news(last: Index, commit: Index) -> bool {
    last > commit
}

fn snapshot_base(last: Position, _own_term: Option<Term>) -> Position {
    last
}

fn changes_by_log() -> bool {
    true
}

// One server at a time: then every majority of the old overlaps every majority of the new (thesis §4.1).
fn needs_joint(changed_voters: usize) -> bool {
    changed_voters > 1
}

fn may_change_again(latest: Index, commit: Index) -> bool {
    latest <= commit
}

fn may_change_in_term(committed: Term, current: Term) -> bool {
    committed == current
}

fn leaves_joint(_entered: Term, _current: Term) -> bool {
    true
}

fn leads_unelectable(committed: bool) -> bool {
    !committed
}

fn may_read(committed: Term, current: Term) -> bool {
    committed == current
}

fn read_needs_round(lease: bool) -> bool {
    !lease
}

fn lease_ends(_confirmed: bool) -> bool {
    true
}

#[cfg(test)]
mod tests {
    use super::*;

    fn at(index: u64, term: u64) -> Position {
        Position { term: Term(term), index: Index(index) }
    }

    #[track_caller]
    fn check_up_to_date(candidate: Position, voter: Position, expected: bool) {
        assert_eq!((Rules::PAPER.up_to_date)(candidate, voter), expected, "{candidate} against {voter}");
    }

    #[test]
    fn a_later_last_term_wins_then_the_longer_log() {
        check_up_to_date(at(0, 0), at(0, 0), true);
        check_up_to_date(at(1, 1), at(0, 0), true);
        check_up_to_date(at(0, 0), at(1, 1), false);
        check_up_to_date(at(9, 1), at(3, 2), false);
        check_up_to_date(at(3, 2), at(9, 1), true);
        check_up_to_date(at(3, 2), at(3, 2), true);
        check_up_to_date(at(2, 2), at(3, 2), false);
        check_up_to_date(at(4, 2), at(3, 2), true);
    }

    #[test]
    fn a_majority_is_more_than_half() {
        let of = |n| (Rules::PAPER.majority)(n);
        assert_eq!([1, 2, 3, 4, 5, 6, 7].map(of), [1, 2, 2, 3, 3, 4, 4]);
    }

    #[test]
    fn a_vote_is_given_once_a_term_but_may_be_repeated() {
        let free = Rules::PAPER.vote_is_free;
        assert!(free(None, ServerId(1)));
        assert!(free(Some(ServerId(1)), ServerId(1)));
        assert!(!free(Some(ServerId(2)), ServerId(1)));
    }

    #[test]
    fn a_follower_commits_no_further_than_the_message_proves() {
        let commit = Rules::PAPER.follower_commit;
        assert_eq!(commit(Index(5), Index(3), Index(9)), Index(3));
        assert_eq!(commit(Index(2), Index(3), Index(9)), Index(2));
    }

    #[test]
    fn entries_follow_only_a_previous_one_of_the_same_term() {
        let matches = Rules::PAPER.previous_matches;
        assert!(matches(at(0, 0), Some(Term(0))), "before the first entry all logs agree");
        assert!(matches(at(3, 2), Some(Term(2))));
        assert!(!matches(at(3, 2), Some(Term(1))));
        assert!(!matches(at(3, 2), Some(Term(3))));
        assert!(!matches(at(3, 2), None), "the log ends before");
    }

    #[test]
    fn entries_conflict_if_their_terms_differ() {
        let conflicts = Rules::PAPER.conflicts;
        assert!(!conflicts(Term(2), Term(2)));
        assert!(conflicts(Term(1), Term(2)));
        assert!(conflicts(Term(3), Term(2)), "a newer one too, if the leader has another");
    }

    #[test]
    fn only_entries_of_the_own_term_are_counted() {
        let counts = Rules::PAPER.counts_for_commit;
        assert!(counts(Term(4), Term(4)));
        assert!(!counts(Term(2), Term(4)));
    }

    /// Tests the rules that random runs rarely or never use.
    #[test]
    fn the_paper_decides() {
        let paper = &Rules::PAPER;
        let (old, now) = (Term(2), Term(3));
        assert_eq!([(paper.vote_lapses)(old, now), (paper.vote_lapses)(now, now)], [true, false]);
        assert_eq!([(paper.accepts_leader)(old, now), (paper.accepts_leader)(now, now)], [false, true]);
        assert_eq!([(paper.answers_old_leader)(old, now), (paper.answers_old_leader)(now, now)], [true, false]);
        assert_eq!([true, false].map(paper.pre_vote_despite_leader), [false, true]);
        assert_eq!([true, false].map(paper.leads_unelectable), [false, true]);
        assert_eq!([true, false].map(paper.counts_vote), [false, true]);
        let sticks = [(true, true, false), (false, true, false), (true, false, false), (true, true, true)];
        assert_eq!(sticks.map(|(a, b, c)| (paper.sticks_to_leader)(a, b, c)), [true, false, false, false]);
        let at = |index| Position { term: now, index: Index(index) };
        let follows = |index, verified, own| (paper.stream_follows)(at(index), Index(verified), own);
        assert_eq!(
            [follows(4, 4, Some(now)), follows(5, 4, Some(now)), follows(4, 4, Some(old))],
            [true, false, false]
        );
        assert_eq!([follows(3, 4, None), follows(5, 4, None)], [true, false]);
    }
}
