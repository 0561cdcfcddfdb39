//! The tree of an expression, its result for given inputs, and its canonical text.

use alloc::boxed::Box;
use core::fmt;

use raft_core::{Index, Position, Term};

use super::super::keywords;
use super::super::keywords::COMPARISONS;
use super::super::predicate::Compare;
use super::table::Rule;
use super::value::Value;

/// An expression of a rule's inputs.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Expression {
    /// A value that does not depend on the inputs.
    Value(Value),
    /// An input, by its index in the list of inputs, or a part of it.
    Input(usize, Part),
    /// `not a`
    Not(Box<Expression>),
    /// Two expressions with an operator between them.
    Pair(Operator, Box<[Expression; 2]>),
    /// `min(a, b)` or `max(a, b)`
    Extreme(Extreme, Box<[Expression; 2]>),
    /// `if a then b else c`
    If(Box<[Expression; 3]>),
}

/// The part of an input that is used.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Part {
    /// All of it.
    Whole,
    /// The index of a position.
    Index,
    /// The term of a position.
    Term,
}

/// The smaller or the larger of two numbers.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Extreme {
    /// `min`
    Min,
    /// `max`
    Max,
}

/// An operator between two expressions.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Operator {
    /// `or`
    Or,
    /// `and`
    And,
    /// `= != < <= > >=`
    Compare(Compare),
    /// `+`: at most [`MAX_NUMBER`](super::super::MAX_NUMBER).
    Add,
    /// `-`: at least 0.
    Subtract,
    /// `*`: at most [`MAX_NUMBER`](super::super::MAX_NUMBER).
    Multiply,
    /// `/`: rounded down. A division by 0 gives 0.
    Divide,
    /// `INDEX@TERM`
    At,
}

impl Operator {
    /// The operator of a word or sign.
    pub(super) fn find(text: &str) -> Option<Operator> {
        Some(match text {
            "or" => Operator::Or,
            "and" => Operator::And,
            "+" => Operator::Add,
            "-" => Operator::Subtract,
            "*" => Operator::Multiply,
            "/" => Operator::Divide,
            "@" => Operator::At,
            // As in most programming languages.
            "==" => Operator::Compare(Compare::Eq),
            "&&" => Operator::And,
            "||" => Operator::Or,
            _ => Operator::Compare(keywords::find(COMPARISONS, text)?),
        })
    }

    fn sign(self) -> &'static str {
        match self {
            Operator::Or => "or",
            Operator::And => "and",
            Operator::Compare(compare) => keywords::name(COMPARISONS, compare),
            Operator::Add => "+",
            Operator::Subtract => "-",
            Operator::Multiply => "*",
            Operator::Divide => "/",
            Operator::At => "@",
        }
    }

    /// The operator with the higher number binds its operands first.
    pub(super) fn precedence(self) -> u8 {
        match self {
            Operator::Or => 1,
            Operator::And => 2,
            Operator::Compare(_) => 4,
            Operator::Add | Operator::Subtract => 5,
            Operator::Multiply | Operator::Divide => 6,
            Operator::At => 7,
        }
    }

    fn result(self, a: Value, b: Value) -> Value {
        let (left, right) = (a.as_number(), b.as_number());
        match self {
            Operator::Or => Value::Truth(a.as_truth() || b.as_truth()),
            Operator::And => Value::Truth(a.as_truth() && b.as_truth()),
            Operator::Compare(compare) => Value::Truth(compare.holds(&a, &b)),
            Operator::Add => Value::number(left.saturating_add(right)),
            Operator::Subtract => Value::number(left.saturating_sub(right)),
            Operator::Multiply => Value::number(left.saturating_mul(right)),
            Operator::Divide => Value::number(left.checked_div(right).unwrap_or(0)),
            Operator::At => Value::Position(Position { term: Term(right), index: Index(left) }),
        }
    }
}

/// Between `and` and the comparisons: `not a = b` means `not (a = b)`.
pub(super) const NOT_PRECEDENCE: u8 = 3;

impl Expression {
    /// The result for these inputs.
    pub fn result(&self, inputs: &[Value]) -> Value {
        match self {
            Expression::Value(value) => *value,
            Expression::Input(index, part) => {
                let input = inputs.get(*index).copied().unwrap_or(Value::None);
                match part {
                    Part::Whole => input,
                    Part::Index => Value::number(input.as_position().index.0),
                    Part::Term => Value::number(input.as_position().term.0),
                }
            }
            Expression::Not(operand) => Value::Truth(!operand.result(inputs).as_truth()),
            Expression::Pair(operator, operands) => {
                let [a, b] = &**operands;
                operator.result(a.result(inputs), b.result(inputs))
            }
            Expression::Extreme(extreme, operands) => {
                let [a, b] = &**operands;
                let (a, b) = (a.result(inputs).as_number(), b.result(inputs).as_number());
                Value::Number(if *extreme == Extreme::Min { a.min(b) } else { a.max(b) })
            }
            Expression::If(parts) => {
                let [condition, yes, no] = &**parts;
                if condition.result(inputs).as_truth() { yes.result(inputs) } else { no.result(inputs) }
            }
        }
    }

    /// The canonical text, with the names of this rule's inputs.
    pub fn shown(&self, rule: Rule) -> impl fmt::Display + '_ {
        ExpressionText { expression: self, rule, min_precedence: 0 }
    }

    /// The precedence of its outermost operator.
    fn precedence(&self) -> u8 {
        match self {
            Expression::If(_) => 0,
            Expression::Not(_) => NOT_PRECEDENCE,
            Expression::Pair(operator, _) => operator.precedence(),
            Expression::Value(Value::Position(_)) => Operator::At.precedence(),
            Expression::Value(_) | Expression::Input(..) | Expression::Extreme(..) => u8::MAX,
        }
    }
}

/// An expression as text. It stands in parentheses if its operator binds less than `min_precedence`.
struct ExpressionText<'a> {
    expression: &'a Expression,
    rule: Rule,
    min_precedence: u8,
}

impl ExpressionText<'_> {
    fn part<'b>(&self, expression: &'b Expression, min_precedence: u8) -> ExpressionText<'b> {
        ExpressionText { expression, rule: self.rule, min_precedence }
    }
}

impl fmt::Display for ExpressionText<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let precedence = self.expression.precedence();
        if precedence < self.min_precedence {
            return write!(f, "({})", self.part(self.expression, 0));
        }

        match self.expression {
            Expression::Value(value) => write!(f, "{value}"),
            Expression::Input(index, part) => {
                f.write_str(self.rule.row().inputs.get(*index).map_or("", |input| input.name))?;
                f.write_str(match part {
                    Part::Whole => "",
                    Part::Index => ".index",
                    Part::Term => ".term",
                })
            }
            Expression::Not(operand) => write!(f, "not {}", self.part(operand, precedence)),
            Expression::Pair(operator, operands) => {
                let [a, b] = &**operands;
                let space = if *operator == Operator::At { "" } else { " " };
                // Operators group from the left, so `a - (b - c)` keeps its parentheses.
                let (a, b) = (self.part(a, precedence), self.part(b, precedence + 1));
                write!(f, "{a}{space}{}{space}{b}", operator.sign())
            }
            Expression::Extreme(extreme, operands) => {
                let name = if *extreme == Extreme::Min { "min" } else { "max" };
                let [a, b] = &**operands;
                write!(f, "{name}({}, {})", self.part(a, 0), self.part(b, 0))
            }
            Expression::If(parts) => {
                let [condition, yes, no] = &**parts;
                let [condition, yes, no] = [condition, yes, no].map(|part| self.part(part, 0));
                write!(f, "if {condition} then {yes} else {no}")
            }
        }
    }
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Value::None => f.write_str("none"),
            Value::Truth(truth) => write!(f, "{truth}"),
            Value::Number(number) => write!(f, "{number}"),
            Value::Position(position) => write!(f, "{position}"),
            Value::Message(kind) => write!(f, "{kind}"),
        }
    }
}
