//! The values and types of expressions, and the types of the core that they stand for.

use raft_core::{Index, Message, Position, ServerId, Term};

use super::super::MAX_NUMBER;
use super::super::message_kind::MessageKind;

/// A value in an expression.
///
/// The order of the variants matters: comparisons in expressions use the derived `Ord`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Value {
    /// No value, such as the term of an entry that a log does not have. Smaller than every number.
    None,
    /// `true` or `false`.
    Truth(bool),
    /// A term, an index or a count, at most [`MAX_NUMBER`]. The name of a server is its number.
    Number(u64),
    /// The index and the term of an entry. The order compares terms first.
    Position(Position),
    /// The kind of a message.
    Message(MessageKind),
}

impl Value {
    /// A number within the limit.
    pub(super) fn number(number: u64) -> Value {
        Value::Number(number.min(MAX_NUMBER))
    }

    /// The number, where one is needed: `none` counts as 0.
    pub(super) fn as_number(self) -> u64 {
        if let Value::Number(number) = self { number } else { 0 }
    }

    pub(super) fn as_truth(self) -> bool {
        self == Value::Truth(true)
    }

    pub(super) fn as_position(self) -> Position {
        if let Value::Position(position) = self { position } else { Position::default() }
    }
}

/// The type of a value.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Type {
    /// Only `none`.
    None,
    /// `true` or `false`.
    Truth,
    /// A number.
    Number,
    /// A number or `none`.
    MaybeNumber,
    /// A server.
    Server,
    /// A server or `none`.
    MaybeServer,
    /// A position.
    Position,
    /// A kind of message.
    Message,
}

impl Type {
    /// The type in words, with an example, for errors and the reference.
    pub fn describe(self) -> &'static str {
        match self {
            Type::None => "none",
            Type::Truth => "true or false",
            Type::Number => "a number",
            Type::MaybeNumber => "a number or none",
            Type::Server => "a server",
            Type::MaybeServer => "a server or none",
            Type::Position => "a position such as 4@2",
            Type::Message => "a kind of message",
        }
    }

    /// Returns the type that includes the values of both, if there is one.
    pub(super) fn join(self, other: Type) -> Option<Type> {
        use Type::{MaybeNumber, MaybeServer, None as Nothing, Number, Server};
        Some(match (self, other) {
            (one, other) if one == other => one,
            (Nothing | Number | MaybeNumber, Nothing | Number | MaybeNumber) => MaybeNumber,
            (Nothing | Server | MaybeServer, Nothing | Server | MaybeServer) => MaybeServer,
            _ => return None,
        })
    }

    /// Returns true if this value can be used as the other type. Where a number is needed, `none` counts as 0.
    pub(super) fn fits(self, wanted: Type) -> bool {
        self == wanted || self.join(wanted) == Some(wanted) || (self, wanted) == (Type::MaybeNumber, Type::Number)
    }

    /// Returns true if a value of this type can be `none`.
    pub(super) fn can_be_none(self) -> bool {
        matches!(self, Type::None | Type::MaybeNumber | Type::MaybeServer)
    }
}

/// A type of the core that a rule takes.
pub(super) trait Input {
    const TYPE: Type;

    fn value(self) -> Value;
}

/// A type of the core that a rule returns.
pub(super) trait Answer: Input {
    /// Reads the result of an expression; the parser has checked its type.
    fn read(result: Value) -> Self;
}

/// Implements [`Input`] and [`Answer`] for types that wrap a number.
macro_rules! numbers {
    ($($kind:ident)+) => {
        $(impl Input for $kind {
            const TYPE: Type = Type::Number;

            fn value(self) -> Value {
                Value::number(self.0)
            }
        }

        impl Answer for $kind {
            fn read(result: Value) -> $kind {
                $kind(result.as_number())
            }
        })+
    };
}

numbers! { Index Term }

impl Input for usize {
    const TYPE: Type = Type::Number;

    fn value(self) -> Value {
        Value::number(self as u64)
    }
}

impl Answer for usize {
    fn read(result: Value) -> usize {
        result.as_number().try_into().unwrap_or(usize::MAX)
    }
}

impl Input for bool {
    const TYPE: Type = Type::Truth;

    fn value(self) -> Value {
        Value::Truth(self)
    }
}

impl Answer for bool {
    fn read(result: Value) -> bool {
        result.as_truth()
    }
}

impl Input for Position {
    const TYPE: Type = Type::Position;

    fn value(self) -> Value {
        Value::Position(self)
    }
}

impl Answer for Position {
    fn read(result: Value) -> Position {
        result.as_position()
    }
}

impl Input for Option<Term> {
    const TYPE: Type = Type::MaybeNumber;

    fn value(self) -> Value {
        self.map_or(Value::None, Input::value)
    }
}

impl Input for ServerId {
    const TYPE: Type = Type::Server;

    fn value(self) -> Value {
        Value::number(self.0.into())
    }
}

impl Input for Option<ServerId> {
    const TYPE: Type = Type::MaybeServer;

    fn value(self) -> Value {
        self.map_or(Value::None, Input::value)
    }
}

impl Input for &Message {
    const TYPE: Type = Type::Message;

    fn value(self) -> Value {
        Value::Message(self.kind().into())
    }
}
