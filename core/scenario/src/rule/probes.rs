//! The *probes* of an edited rule: the inputs on which it is compared with the paper's rule.
//!
//! Small values come first, because they make the best examples. The *wide* values follow. They lie around each
//! constant of the expression, since `a > b + 3` first holds for 5 and 1, and far beyond all constants. At last, a
//! *sweep* tries each number in turn, since `a / 7 = 9` holds only for numbers that the expression does not name.

use alloc::vec;
use alloc::vec::Vec;
use core::ops::RangeInclusive;

use raft_core::compact;
use raft_core::{Index, Position, Term};

use super::super::MAX_NUMBER;
use super::super::message_kind::MessageKind;
use super::expression::Expression;
use super::table::Named;
use super::value::{Type, Value};

/// The small values of a server's number, and of the term and the index in a position.
const FIRST_FEW: RangeInclusive<u64> = 1..=4;

/// The distance from a constant up to which all numbers are tried.
const NEIGHBOURS: u64 = 2;

/// The factor by which the far numbers exceed the sum of all constants.
const FAR: u64 = 1_000;

/// The last number of the sweep.
const SWEEP_END: u64 = 1_000;

/// The most combinations of wide values, which two positions reach with five constants. The page compares a rule after
/// each key.
const MAX_COMBINATIONS: u64 = 500_000;

/// A prime above the number of values of any input, so that steps of this length repeat no combination.
const STRIDE: u64 = 2_654_435_761;

/// Calls a function with each small probe. There are only some thousands, whatever the expression is.
pub(super) fn for_each_small_probe(inputs: &[Named], call: &mut dyn FnMut(&[Value])) {
    // More inputs have more combinations, so each gets fewer numbers.
    let max_small = match inputs.len() {
        0 | 1 => 20,
        2 => 12,
        _ => 7,
    };
    let small: Vec<u64> = (0..=max_small).collect();
    let first_few: Vec<u64> = FIRST_FEW.collect();
    try_all(inputs, &small, &first_few, call);
}

/// Calls a function with each probe of an expression with these inputs.
pub(super) fn for_each_probe(inputs: &[Named], expression: &Expression, call: &mut dyn FnMut(&[Value])) {
    for_each_small_probe(inputs, call);

    let mut constants = Vec::new();
    collect_constants(expression, &mut constants);
    let wide = wide_numbers(&constants);
    // A 0 occurs only in the position before the first entry.
    try_all(inputs, &wide, &wide[1..], call);

    // Most rules have no constant, and so no number that is special to them.
    if !constants.is_empty() {
        for number in *FIRST_FEW.end()..=SWEEP_END {
            let numbers = [1, number, number + 1];
            try_all(inputs, &numbers, &numbers, call);
        }
    }
}

fn try_all(inputs: &[Named], numbers: &[u64], in_positions: &[u64], call: &mut dyn FnMut(&[Value])) {
    let values: Vec<Vec<Value>> = inputs.iter().map(|input| values_of(input.kind, numbers, in_positions)).collect();
    for_each_combination(&values, call);
}

/// Returns the wide numbers in ascending order, from 0.
fn wide_numbers(constants: &[u64]) -> Vec<u64> {
    let mut numbers: Vec<u64> = (0..=*FIRST_FEW.end()).collect();
    for constant in constants {
        numbers.extend(constant.saturating_sub(NEIGHBOURS)..=(constant + NEIGHBOURS).min(MAX_NUMBER));
    }
    let far = (constants.iter().sum::<u64>().max(1) * FAR).min(MAX_NUMBER - 1);
    numbers.extend([far, far + 1]);

    compact::sort(&mut numbers);
    numbers.dedup();
    numbers
}

/// Collects the numbers of the largest parts that need no input, such as 25 for `5 * 5`. Returns true if the whole
/// expression needs none.
fn collect_constants(expression: &Expression, found: &mut Vec<u64>) -> bool {
    let parts: &[Expression] = match expression {
        Expression::Input(..) => return false,
        Expression::Value(_) => &[],
        Expression::Not(operand) => core::slice::from_ref(operand),
        Expression::Pair(_, operands) | Expression::Extreme(_, operands) => &operands[..],
        Expression::If(parts) => &parts[..],
    };

    let before = found.len();
    let mut is_constant = true;
    for part in parts {
        is_constant &= collect_constants(part, found);
    }

    // The result replaces the numbers of its parts. Those of a position such as `4@2` stay.
    if is_constant && let Value::Number(number) = expression.result(&[]) {
        found.truncate(before);
        found.push(number);
    }
    is_constant
}

/// Returns the values to try for a type, in ascending order.
fn values_of(kind: Type, numbers: &[u64], in_positions: &[u64]) -> Vec<Value> {
    let numbers = numbers.iter().copied().map(Value::Number);
    match kind {
        Type::None => vec![Value::None],
        Type::Truth => vec![Value::Truth(false), Value::Truth(true)],
        Type::Number => numbers.collect(),
        // An expression can compare servers only with each other.
        Type::Server => FIRST_FEW.map(Value::Number).collect(),
        Type::MaybeNumber => core::iter::once(Value::None).chain(numbers).collect(),
        Type::MaybeServer => core::iter::once(Value::None).chain(FIRST_FEW.map(Value::Number)).collect(),
        Type::Message => MessageKind::all().map(Value::Message).collect(),
        Type::Position => {
            let at = |term: u64, index: u64| Value::Position(Position { term: Term(term), index: Index(index) });
            let all = in_positions.iter().flat_map(|term| in_positions.iter().map(|index| at(*term, *index)));
            core::iter::once(at(0, 0)).chain(all).collect()
        }
    }
}

/// Calls a function with each combination of values; the last value changes first. If there are too many, it gets a
/// sample that is spread over all of them.
fn for_each_combination(values: &[Vec<Value>], call: &mut dyn FnMut(&[Value])) {
    let count: u64 = values.iter().map(|values| values.len() as u64).product();
    let stride = if count > MAX_COMBINATIONS { STRIDE } else { 1 };

    let mut inputs = vec![Value::None; values.len()];
    for step in 0..count.min(MAX_COMBINATIONS) {
        // The number of a combination has a digit for each input.
        let mut digits = step * stride % count;
        for (input, values) in inputs.iter_mut().zip(values).rev() {
            let base = values.len() as u64;
            *input = values[(digits % base) as usize];
            digits /= base;
        }
        call(&inputs);
    }
}
