//! Conditions about a world, and their normal form.

use alloc::boxed::Box;
use alloc::sync::Arc;
use alloc::vec;
use alloc::vec::Vec;

use raft_core::{Index, Position, Term};

use super::nodes::Who;
use crate::operation::ClientId;
use crate::property::SafetyProperty;

/// A condition about a world.
///
/// [`parse`](super::parse()) returns conditions in normal form: an [`Or`](Predicate::Or) of [`And`](Predicate::And)s of
/// simple conditions, which can be inside a [`Not`](Predicate::Not). The language has no parentheses, so
/// [`Predicate::normal`] converts other conditions to this form.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Predicate {
    /// All of them hold; two or more.
    And(Vec<Predicate>),
    /// At least one of them holds; two or more.
    Or(Vec<Predicate>),
    /// The condition does not hold.
    Not(Box<Predicate>),
    /// `S1 is leader`
    Is(Who, State),
    /// `leader`: there is a leader.
    SomeLeader,
    /// `no leader`
    NoLeader,
    /// `one leader`
    OneLeader,
    /// `leader is S1`. The server is always a [`Who::Server`], because `leader is follower` asks for a state.
    LeaderIs(Who),
    /// `S1 follows S2`
    Follows(Who, Who),
    /// `S1 term = 3`
    Number {
        /// The server.
        who: Who,
        /// The number to compare.
        field: Field,
        /// The comparison.
        compare: Compare,
        /// The value to compare with.
        value: u64,
    },
    /// `S1 vote = S2`, `S1 vote = none`; `=` or `!=`.
    Vote(Who, Compare, Option<Who>),
    /// `votes = 2 1`: the votes of each candidate in the newest term, the most first; `=` or `!=`.
    Votes(Compare, Vec<u64>),
    /// `S1 log = 1 1 2`, `S1 log = none`. The first term that differs decides a comparison.
    Log(Who, Compare, Vec<Term>),
    /// `S1 last = 4@2`: the index and term of the last entry. The comparison starts with the term (§5.4.1).
    Last(Who, Compare, Position),
    /// `S1 config = S1 S2 S3 + S3 S4 S5`: the voters in a server's configuration, and in joint consensus those of the
    /// old configuration; `=` or `!=`.
    Config {
        /// The server.
        who: Who,
        /// The comparison.
        compare: Compare,
        /// The voters; one or more.
        voters: Vec<Who>,
        /// Those of the old configuration; none outside joint consensus.
        outgoing: Vec<Who>,
    },
    /// `joint`: the leader uses a joint configuration.
    Joint,
    /// `commit >= 4 on majority`
    CommitOn {
        /// The comparison of the commit index.
        compare: Compare,
        /// The index to compare with.
        index: Index,
        /// The servers.
        on: On,
    },
    /// `S1 x = 1`: the value of a key in a server's store; `=` or `!=`.
    Value {
        /// The server.
        who: Who,
        /// The key.
        key: Arc<str>,
        /// The comparison of the value.
        compare: Compare,
        /// The value to compare with.
        value: Arc<str>,
    },
    /// `C1 got ok`: the outcome of a client's last operation.
    Got(ClientId, Got),
    /// `C1 holds job`: the client believes that it has this lock.
    Holds(ClientId, Arc<str>),
    /// `quiet`: no message is in flight.
    Quiet,
    /// `safe`: no safety property has been violated.
    Safe,
    /// `linearizable`: one order of all requests explains all answers so far (§8).
    Linearizable,
    /// `violated election-safety`
    Violated(SafetyProperty),
}

/// The state of a server.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum State {
    /// The leader.
    Leader,
    /// A follower.
    Follower,
    /// A server that asks for pre-votes (thesis §9.6).
    PreCandidate,
    /// A candidate.
    Candidate,
    /// A learner in the server's own configuration.
    Learner,
    /// The server is down.
    Down,
    /// The server is paused.
    Paused,
}

/// A number of a server.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Field {
    /// Its current term.
    Term,
    /// Its commit index.
    Commit,
    /// Its last applied index.
    Applied,
}

/// A comparison of two values.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Compare {
    /// `=`
    Eq,
    /// `!=`
    Ne,
    /// `<`
    Lt,
    /// `<=`
    Le,
    /// `>`
    Gt,
    /// `>=`
    Ge,
}

impl Compare {
    /// Returns true if `a` compares like this with `b`.
    pub fn holds<T: Ord>(self, a: &T, b: &T) -> bool {
        match self {
            Compare::Eq => a == b,
            Compare::Ne => a != b,
            Compare::Lt => a < b,
            Compare::Le => a <= b,
            Compare::Gt => a > b,
            Compare::Ge => a >= b,
        }
    }
}

/// The servers on which a condition must hold.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum On {
    /// All servers.
    All,
    /// More than half of the servers.
    Majority,
    /// These servers; one or more.
    Servers(Vec<Who>),
}

/// The result of a client's last operation.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Got {
    /// The operation was applied.
    Ok,
    /// The operation was refused and certainly not applied.
    Failed,
    /// The operation was refused because the session expired.
    Expired,
    /// The client timed out. The operation may or may not be applied.
    Unknown,
    /// The read returned this value.
    Value(Arc<str>),
}

impl Predicate {
    /// Joins two predicates by `and`.
    #[must_use]
    pub fn and(self, other: Predicate) -> Predicate {
        Predicate::And(vec![self, other]).normal()
    }

    /// Joins two predicates by `or`.
    #[must_use]
    pub fn or(self, other: Predicate) -> Predicate {
        Predicate::Or(vec![self, other]).normal()
    }

    /// Returns true if its check needs the whole history. Such a check is too slow for every event.
    pub fn looks_back(&self) -> bool {
        match self {
            Predicate::And(parts) | Predicate::Or(parts) => parts.iter().any(Predicate::looks_back),
            Predicate::Not(inner) => inner.looks_back(),
            Predicate::Linearizable | Predicate::Violated(SafetyProperty::Linearizability) => true,
            _ => false,
        }
    }

    /// Returns the predicate in the normal form of the language: `not` binds before `and`, and `and` before `or`.
    #[must_use]
    pub fn normal(&self) -> Predicate {
        any_of(alternatives(self, false).into_iter().map(all_of).collect())
    }
}

/// Returns the disjunctive normal form: a list of alternatives, each a list of conditions that must all hold.
/// `negated` asks for that of `not predicate`, in which `and` and `or` swap their roles (De Morgan's laws).
fn alternatives(predicate: &Predicate, negated: bool) -> Vec<Vec<Predicate>> {
    match predicate {
        Predicate::Not(inner) => alternatives(inner, !negated),
        Predicate::And(parts) if !negated => product(parts, negated),
        Predicate::Or(parts) if negated => product(parts, negated),
        Predicate::And(parts) | Predicate::Or(parts) => {
            parts.iter().flat_map(|part| alternatives(part, negated)).collect()
        }
        condition if negated => vec![vec![Predicate::Not(Box::new(condition.clone()))]],
        condition => vec![vec![condition.clone()]],
    }
}

/// Distributes `and` over `or`: `(a or b) and c` becomes `a and c or b and c`.
fn product(parts: &[Predicate], negated: bool) -> Vec<Vec<Predicate>> {
    let mut combinations: Vec<Vec<Predicate>> = vec![vec![]];
    for part in parts {
        let choices = alternatives(part, negated);
        for combination in core::mem::take(&mut combinations) {
            for choice in &choices {
                combinations.push([combination.as_slice(), choice.as_slice()].concat());
            }
        }
    }
    combinations
}

/// Joins predicates by `and`. Without predicates, the result always holds.
pub(crate) fn all_of(mut parts: Vec<Predicate>) -> Predicate {
    match parts.len() {
        // The language has no constants, so `true` is `quiet or not quiet`.
        0 => Predicate::Or(vec![Predicate::Quiet, Predicate::Not(Box::new(Predicate::Quiet))]),
        1 => parts.remove(0),
        _ => Predicate::And(parts),
    }
}

/// Joins predicates by `or`. Without predicates, the result never holds.
pub(crate) fn any_of(mut parts: Vec<Predicate>) -> Predicate {
    match parts.len() {
        0 => Predicate::And(vec![Predicate::Quiet, Predicate::Not(Box::new(Predicate::Quiet))]),
        1 => parts.remove(0),
        _ => Predicate::Or(parts),
    }
}
