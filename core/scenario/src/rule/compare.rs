//! The comparison of an edited rule with the paper's rule, for all small inputs.
//!
//! Both expressions are evaluated for each combination of small values. The directions in which their answers differ,
//! and the rule's [`Safe`] direction, decide whether the edited rule is stricter or weaker.

use alloc::format;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

use raft_core::compact;
use raft_core::{Index, Position, Term};

use super::super::message_kind::MessageKind;
use super::expression::Expression;
use super::table::{Named, Row, Safe};
use super::value::{Type, Value};
use super::{EditedRule, Rule};
use crate::text::Text;

/// The relation of an edited rule to the paper's.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Comparison {
    /// The same answers.
    Same,
    /// Some answers differ, and all of them are safe. The cluster can stop making progress.
    Stricter(Difference),
    /// Some answers differ, and all of them are on the side that may violate safety.
    Weaker(Difference),
    /// Some answers differ in another way.
    Different(Difference),
}

/// The smallest usual inputs with another answer than the paper's.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Difference {
    /// The inputs.
    pub inputs: Vec<Value>,
    /// The paper's answer.
    pub paper: Value,
    /// The answer of the edited rule.
    pub edited: Value,
}

impl Comparison {
    /// The first difference, if there is one.
    pub fn difference(&self) -> Option<&Difference> {
        match self {
            Comparison::Same => None,
            Comparison::Stricter(first) | Comparison::Weaker(first) | Comparison::Different(first) => Some(first),
        }
    }

    /// Its name, for programs.
    pub fn name(&self) -> &'static str {
        match self {
            Comparison::Same => "same",
            Comparison::Stricter(_) => "stricter",
            Comparison::Weaker(_) => "weaker",
            Comparison::Different(_) => "different",
        }
    }

    /// The result in words, with the first difference and the settings that a run needs to show it.
    pub fn text(&self, rule: Rule) -> Text {
        match self.difference().and_then(|_| rule.when_applied()) {
            Some(condition) => Text::sentences([self.verdict(rule), condition]),
            None => self.verdict(rule),
        }
    }

    fn verdict(&self, rule: Rule) -> Text {
        let difference = self.difference().map_or_else(Text::default, |first| first.text(rule));
        match self {
            Comparison::Same => "This rule gives the paper's answer for all small inputs.".into(),
            Comparison::Stricter(_) if rule.row().safe == Safe::All => text!(
                "This rule differs from the paper's. {difference} No answer of this rule violates safety, but the cluster can stop making progress.",
                difference
            ),
            Comparison::Stricter(_) => text!(
                "This rule is stricter than the paper's. {difference} It cannot violate safety, but the cluster can stop making progress.",
                difference
            ),
            // Only a run shows that a rule violates safety.
            Comparison::Weaker(_) => text!("This rule is weaker than the paper's. {difference}", difference),
            Comparison::Different(_) => text!("This rule differs from the paper's. {difference}", difference),
        }
    }

    /// Returns true if the differences cannot violate safety. If it is false, only a run can show a violation.
    pub fn is_safe(&self) -> bool {
        matches!(self, Comparison::Same | Comparison::Stricter(_))
    }
}

/// The maximum number of values that are tried besides the small ones: four numbers of the expression, each with its
/// two neighbours.
const MAX_EXTRA_NUMBERS: usize = 12;

/// The small values of a server's number, and of the term and the index in a position.
const FIRST_FEW: core::ops::RangeInclusive<u64> = 1..=4;

impl Difference {
    fn text(&self, rule: Rule) -> Text {
        let Difference { inputs, paper, edited } = self;
        let [paper, edited] = [paper, edited].map(Text::verbatim);

        let shown = |(input, value): (&Named, &Value)| match (input.kind, value) {
            (Type::Server | Type::MaybeServer, Value::Number(server)) => format!("{} = S{server}", input.name),
            _ => format!("{} = {value}", input.name),
        };
        let inputs: Vec<String> = rule.row().inputs.iter().zip(inputs).map(shown).collect();
        if inputs.is_empty() {
            return text!("Its answer is {edited} instead of {paper}.", edited, paper);
        }

        let inputs = Text::verbatim(inputs.join(", "));
        text!("For {inputs}, its answer is {edited} instead of {paper}.", inputs, edited, paper)
    }
}

impl EditedRule {
    /// Compares the rule with the paper's, for all small inputs and for the numbers in its expression. Inputs that no
    /// server can have are left out.
    pub fn compare(&self) -> Comparison {
        let Differences { first, first_usual, has_lower, has_higher } = self.differences();
        let Some(example) = first_usual.or(first) else { return Comparison::Same };

        // `Lower` means that answers below the paper's are safe, where `false` is below `true`.
        match self.rule.row().safe {
            Safe::All => Comparison::Stricter(example),
            Safe::Lower if !has_higher => Comparison::Stricter(example),
            Safe::Higher if !has_lower => Comparison::Stricter(example),
            Safe::Lower if !has_lower => Comparison::Weaker(example),
            Safe::Higher if !has_higher => Comparison::Weaker(example),
            _ => Comparison::Different(example),
        }
    }

    fn differences(&self) -> Differences {
        let Row { inputs, possible, .. } = self.rule.row();
        let paper_expression = self.rule.paper().expression;
        let possible = super::parse::condition(self.rule, possible).expect("the table has valid expressions");

        let mut extra_numbers = Vec::new();
        collect_numbers(&self.expression, &mut extra_numbers);
        let values: Vec<Vec<Value>> =
            inputs.iter().map(|input| small_values(input.kind, inputs.len(), &extra_numbers)).collect();

        let mut found = Differences::default();
        for_each_combination(&values, |inputs| {
            let paper = paper_expression.result(inputs);
            let edited = self.expression.result(inputs);
            if paper != edited && possible.result(inputs).as_truth() {
                found.add(inputs, paper, edited);
            }
        });
        found
    }
}

/// A summary of the answers of an edited rule that differ from the paper's.
#[derive(Default)]
struct Differences {
    first: Option<Difference>,
    /// The first one whose inputs all pass [`is_usual`].
    first_usual: Option<Difference>,
    has_lower: bool,
    has_higher: bool,
}

impl Differences {
    fn add(&mut self, inputs: &[Value], paper: Value, edited: Value) {
        self.has_lower |= edited < paper;
        self.has_higher |= edited > paper;

        let difference = || Difference { inputs: inputs.to_vec(), paper, edited };
        self.first.get_or_insert_with(difference);
        if inputs.iter().all(is_usual) {
            self.first_usual.get_or_insert_with(difference);
        }
    }
}

/// Returns false for the numbers before the first election and the first entry. Another example is easier to imagine.
fn is_usual(value: &Value) -> bool {
    !matches!(value, Value::Number(0)) && *value != Value::Position(Position::default())
}

/// Collects the numbers that an expression mentions, and their neighbours.
fn collect_numbers(expression: &Expression, found: &mut Vec<u64>) {
    match expression {
        Expression::Value(Value::Number(number)) if found.len() < MAX_EXTRA_NUMBERS => {
            found.extend([number.saturating_sub(1), *number, number + 1]);
        }
        Expression::Value(_) | Expression::Input(..) => {}
        Expression::Not(operand) => collect_numbers(operand, found),
        Expression::Pair(_, operands) | Expression::Extreme(_, operands) => {
            for operand in operands.iter() {
                collect_numbers(operand, found);
            }
        }
        Expression::If(parts) => {
            for part in parts.iter() {
                collect_numbers(part, found);
            }
        }
    }
}

/// Returns the values to try for a type, in ascending order.
fn small_values(kind: Type, input_count: usize, extra_numbers: &[u64]) -> Vec<Value> {
    // More inputs have more combinations, so each gets fewer numbers.
    let max_number = match input_count {
        0 | 1 => 20,
        2 => 12,
        _ => 7,
    };
    let mut numbers: Vec<u64> = (0..=max_number).chain(extra_numbers.iter().copied()).collect();
    compact::sort(&mut numbers);
    numbers.dedup();

    match kind {
        Type::None => vec![Value::None],
        Type::Truth => vec![Value::Truth(false), Value::Truth(true)],
        Type::Number => numbers.into_iter().map(Value::number).collect(),
        Type::Server => FIRST_FEW.map(Value::Number).collect(),
        Type::MaybeNumber => core::iter::once(Value::None).chain(numbers.into_iter().map(Value::number)).collect(),
        Type::MaybeServer => core::iter::once(Value::None).chain(FIRST_FEW.map(Value::Number)).collect(),
        Type::Message => MessageKind::all().map(Value::Message).collect(),
        Type::Position => {
            // A 0 occurs only in the position before the first entry, where both numbers are 0.
            numbers.retain(|number| FIRST_FEW.contains(number) || (extra_numbers.contains(number) && *number > 0));
            let at = |term: u64, index: u64| Value::Position(Position { term: Term(term), index: Index(index) });
            let all = numbers.iter().flat_map(|term| numbers.iter().map(|index| at(*term, *index)));
            core::iter::once(at(0, 0)).chain(all).collect()
        }
    }
}

/// Calls a function with each combination of values; the last value changes first.
fn for_each_combination(values: &[Vec<Value>], mut call: impl FnMut(&[Value])) {
    let mut indexes = vec![0; values.len()];
    let mut inputs: Vec<Value> = values.iter().map(|values| values[0]).collect();
    loop {
        call(&inputs);

        // Count like an odometer: advance the last input that has another value, and reset those after it.
        let Some(next) = (0..values.len()).rfind(|input| indexes[*input] + 1 < values[*input].len()) else { return };
        indexes[next] += 1;
        indexes[next + 1..].fill(0);
        for input in next..values.len() {
            inputs[input] = values[input][indexes[input]];
        }
    }
}
