//! The comparison of an edited rule with the paper's rule.
//!
//! Both expressions are evaluated for the inputs of `probes`. The directions in which their answers differ, and the
//! rule's [`Safe`] direction, decide whether the edited rule is stricter or weaker.

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_core::Position;

use super::probes::{for_each_probe, for_each_small_probe};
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
        let leases = if self.is_safe() { None } else { rule.when_unsafe() };
        let condition = self.difference().and_then(|_| rule.when_applied());
        if leases.is_none() && condition.is_none() {
            return self.verdict(rule);
        }
        Text::sentences([Some(self.verdict(rule)), leases, condition].into_iter().flatten())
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
    /// Compares the rule with the paper's: for all small inputs, around each number of its expression, far beyond
    /// these numbers, and for a sweep up to 1,000. Inputs that no server can have are left out.
    pub fn compare(&self) -> Comparison {
        self.compare_on(Probes::All)
    }

    /// Returns true if small inputs show an answer that may violate safety. Unlike [`compare`](Self::compare), it is
    /// quick enough for each frame.
    pub fn is_unsafe_for_small_inputs(&self) -> bool {
        !self.compare_on(Probes::Small).is_safe()
    }

    fn compare_on(&self, probes: Probes) -> Comparison {
        let Differences { first, first_usual, has_lower, has_higher } = self.differences(probes);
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

    fn differences(&self, probes: Probes) -> Differences {
        let Row { inputs, possible, .. } = self.rule.row();
        let paper_expression = self.rule.paper().expression;
        let possible = super::parse::condition(self.rule, possible).expect("the table has valid expressions");

        let mut found = Differences::default();
        let mut try_probe = |inputs: &[Value]| {
            let paper = paper_expression.result(inputs);
            let edited = self.expression.result(inputs);
            if paper != edited && possible.result(inputs).as_truth() {
                found.add(inputs, paper, edited);
            }
        };
        match probes {
            Probes::Small => for_each_small_probe(inputs, &mut try_probe),
            Probes::All => for_each_probe(inputs, &self.expression, &mut try_probe),
        }
        found
    }
}

/// The inputs on which two rules are compared.
#[derive(Clone, Copy)]
enum Probes {
    Small,
    All,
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
