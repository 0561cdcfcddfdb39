//! All small inputs of the functions of the core, with their answers.

use alloc::vec;
use alloc::vec::Vec;

use raft_core::{Index, Message, Position, ServerId, Term};

use super::Value;
use super::value::{Answer, Input};

/// Inputs of a rule, and the answer to them.
pub(crate) type Answers = Vec<(Vec<Value>, Value)>;

/// All small values of a type of the core.
trait Small: Input + Clone + 'static {
    fn all() -> Vec<Self>;
}

impl Small for usize {
    fn all() -> Vec<usize> {
        (0..10).collect()
    }
}

impl Small for bool {
    fn all() -> Vec<bool> {
        vec![false, true]
    }
}

impl Small for Index {
    fn all() -> Vec<Index> {
        (0..5).map(Index).collect()
    }
}

impl Small for Term {
    fn all() -> Vec<Term> {
        (0..5).map(Term).collect()
    }
}

impl Small for Position {
    fn all() -> Vec<Position> {
        Term::all()
            .into_iter()
            .flat_map(|term| <Index as Small>::all().into_iter().map(move |index| Position { term, index }))
            .collect()
    }
}

impl Small for ServerId {
    fn all() -> Vec<ServerId> {
        (1..4).map(ServerId).collect()
    }
}

impl<T: Small> Small for Option<T>
where
    Option<T>: Input,
{
    fn all() -> Vec<Option<T>> {
        core::iter::once(None).chain(T::all().into_iter().map(Some)).collect()
    }
}

impl Small for &'static Message {
    fn all() -> Vec<&'static Message> {
        const LAST: Position = Position { term: Term(1), index: Index(1) };
        const REQUESTS: &[Message] = &[
            Message::RequestVote { last: LAST, transfer: false },
            Message::RequestPreVote { next: Term(2), last: LAST },
        ];
        core::iter::once(&Message::TimeoutNow).chain(REQUESTS).collect()
    }
}

/// A function of the core, asked with all small inputs.
pub(super) trait Function<Inputs, Answer> {
    fn answers(self) -> Answers;
}

impl<F: Fn() -> R, R: Answer> Function<(), R> for F {
    fn answers(self) -> Answers {
        vec![(vec![], self().value())]
    }
}

impl<F: Fn(A) -> R, A: Small, R: Answer> Function<(A,), R> for F {
    fn answers(self) -> Answers {
        A::all().into_iter().map(|a| (vec![a.clone().value()], self(a).value())).collect()
    }
}

impl<F: Fn(A, B) -> R, A: Small, B: Small, R: Answer> Function<(A, B), R> for F {
    fn answers(self) -> Answers {
        let mut all = Answers::new();
        for a in A::all() {
            for b in B::all() {
                let inputs = vec![a.clone().value(), b.clone().value()];
                all.push((inputs, self(a.clone(), b).value()));
            }
        }
        all
    }
}

impl<F: Fn(A, B, C) -> R, A: Small, B: Small, C: Small, R: Answer> Function<(A, B, C), R> for F {
    fn answers(self) -> Answers {
        let mut all = Answers::new();
        for a in A::all() {
            for b in B::all() {
                for c in C::all() {
                    let inputs = vec![a.clone().value(), b.clone().value(), c.clone().value()];
                    all.push((inputs, self(a.clone(), b.clone(), c).value()));
                }
            }
        }
        all
    }
}
