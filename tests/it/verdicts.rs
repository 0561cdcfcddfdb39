//! Verdicts on edited rules: the paper's rules in another form, and mutations of them that a program makes.
//!
//! `SEARCHES=100` searches a violation for more mutations, and `--nocapture` prints the table.

use std::collections::BTreeSet;
use std::sync::Mutex;
use std::sync::atomic::{AtomicUsize, Ordering};

use raft_core::{Index, Position, Term, Time};
use raft_library::counterexamples::known_runs;
use raft_sim::explore::{Budget, Explorer, PHASE, Start};
use raft_sim::scenario::rule::expression::{Expression, Extreme, Operator, Part};
use raft_sim::scenario::rule::{Comparison, EditedRule, Rule, Safe, Type, Value};
use raft_sim::scenario::{Compare, MessageKind};
use raft_sim::world::rng::{Purpose, Random};

/// The number of searches, if `SEARCHES` does not set another one.
const SEARCHES: usize = 14;
/// The events of one search. A browser needs less than a minute for them.
const MOST_EVENTS: u64 = 3_000_000;
/// The random inputs for each rule.
const SAMPLES: u64 = 4_000;

fn pair(operator: Operator, a: Expression, b: Expression) -> Expression {
    Expression::Pair(operator, Box::new([a, b]))
}

fn not(operand: Expression) -> Expression {
    Expression::Not(Box::new(operand))
}

fn choose(condition: Expression, yes: Expression, no: Expression) -> Expression {
    Expression::If(Box::new([condition, yes, no]))
}

/// Writes an expression in another form with the same results: comparisons are turned around, `and` becomes `or`, and
/// `min` becomes a condition.
fn another_form(expression: &Expression) -> Expression {
    match expression {
        Expression::Value(Value::Truth(truth)) => not(Expression::Value(Value::Truth(!truth))),
        Expression::Value(Value::Number(number)) => {
            pair(Operator::Subtract, Expression::Value(Value::Number(number + 2)), Expression::Value(Value::Number(2)))
        }
        Expression::Value(_) | Expression::Input(..) => expression.clone(),
        Expression::Not(operand) => {
            choose(another_form(operand), Expression::Value(Value::Truth(false)), Expression::Value(Value::Truth(true)))
        }
        Expression::Pair(operator, operands) => {
            let [a, b] = [&operands[0], &operands[1]].map(another_form);
            match operator {
                Operator::And => not(pair(Operator::Or, not(b), not(a))),
                Operator::Or => not(pair(Operator::And, not(b), not(a))),
                Operator::Compare(Compare::Eq) => not(pair(Operator::Compare(Compare::Ne), b, a)),
                Operator::Compare(Compare::Ne) => not(pair(Operator::Compare(Compare::Eq), b, a)),
                Operator::Compare(Compare::Lt) => pair(Operator::Compare(Compare::Gt), b, a),
                Operator::Compare(Compare::Gt) => not(pair(Operator::Compare(Compare::Ge), b, a)),
                Operator::Compare(Compare::Le) => not(pair(Operator::Compare(Compare::Lt), b, a)),
                Operator::Compare(Compare::Ge) => pair(Operator::Compare(Compare::Le), b, a),
                _ => pair(*operator, a, b),
            }
        }
        Expression::Extreme(extreme, operands) => {
            let [a, b] = [&operands[0], &operands[1]].map(another_form);
            let compare = if *extreme == Extreme::Min { Compare::Le } else { Compare::Ge };
            choose(pair(Operator::Compare(compare), a.clone(), b.clone()), a, b)
        }
        Expression::If(parts) => {
            let [condition, yes, no] = [&parts[0], &parts[1], &parts[2]].map(another_form);
            choose(not(condition), no, yes)
        }
    }
}

/// Returns the expressions with one small mistake.
fn mutations(rule: Rule, expression: &Expression) -> Vec<Expression> {
    let mut found = match expression {
        Expression::Value(Value::Truth(truth)) => vec![Expression::Value(Value::Truth(!truth))],
        Expression::Value(Value::Number(number)) => {
            [number + 1, number.saturating_sub(1)].map(|number| Expression::Value(Value::Number(number))).into()
        }
        Expression::Value(_) => vec![],
        Expression::Input(place, part) => other_inputs(rule, *place, *part),
        Expression::Not(operand) => vec![(**operand).clone()],
        Expression::Pair(operator, operands) => {
            let [a, b] = (**operands).clone();
            let swapped = |operator| pair(operator, a.clone(), b.clone());
            match operator {
                // A condition is dropped.
                Operator::And => vec![a.clone(), b.clone(), swapped(Operator::Or)],
                Operator::Or => vec![a.clone(), b.clone(), swapped(Operator::And)],
                Operator::Compare(compare) => {
                    let others = match compare {
                        Compare::Eq => [Compare::Ne, Compare::Le, Compare::Ge],
                        Compare::Ne => [Compare::Eq, Compare::Lt, Compare::Gt],
                        Compare::Lt => [Compare::Le, Compare::Ge, Compare::Ne],
                        Compare::Le => [Compare::Lt, Compare::Gt, Compare::Eq],
                        Compare::Gt => [Compare::Ge, Compare::Le, Compare::Ne],
                        Compare::Ge => [Compare::Gt, Compare::Lt, Compare::Eq],
                    };
                    others.map(|other| swapped(Operator::Compare(other))).into()
                }
                Operator::Add => vec![a.clone(), swapped(Operator::Subtract)],
                Operator::Divide => vec![a.clone()],
                _ => vec![],
            }
        }
        Expression::Extreme(extreme, operands) => {
            let other = if *extreme == Extreme::Min { Extreme::Max } else { Extreme::Min };
            vec![operands[0].clone(), operands[1].clone(), Expression::Extreme(other, operands.clone())]
        }
        Expression::If(parts) => vec![parts[1].clone(), parts[2].clone()],
    };
    // The same mistakes in each part.
    match expression {
        Expression::Not(operand) => found.extend(mutations(rule, operand).into_iter().map(not)),
        Expression::Pair(operator, operands) => {
            for place in 0..2 {
                found.extend(mutations(rule, &operands[place]).into_iter().map(|part| {
                    let mut operands = operands.clone();
                    operands[place] = part;
                    Expression::Pair(*operator, operands)
                }));
            }
        }
        Expression::Extreme(extreme, operands) => {
            for place in 0..2 {
                found.extend(mutations(rule, &operands[place]).into_iter().map(|part| {
                    let mut operands = operands.clone();
                    operands[place] = part;
                    Expression::Extreme(*extreme, operands)
                }));
            }
        }
        _ => {}
    }
    found
}

/// Returns the next number, the previous one, and the other inputs of the same type.
fn other_inputs(rule: Rule, place: usize, part: Part) -> Vec<Expression> {
    let inputs = rule.row().inputs;
    let kind = inputs[place].kind;
    let same = (0..inputs.len()).filter(|other| *other != place && inputs[*other].kind == kind);
    let mut found: Vec<Expression> = same.map(|other| Expression::Input(other, part)).collect();
    if part != Part::Whole || kind == Type::Number {
        let one = || Expression::Value(Value::Number(1));
        let input = || Expression::Input(place, part);
        found.extend([pair(Operator::Add, input(), one()), pair(Operator::Subtract, input(), one())]);
    }
    found
}

/// Returns the rules with one mistake, without those whose text is not a valid rule.
fn mutated() -> Vec<EditedRule> {
    let mut seen = BTreeSet::new();
    let mut all = Vec::new();
    for rule in Rule::all() {
        let paper = rule.paper();
        for expression in mutations(rule, &paper.expression) {
            let text = EditedRule { rule, expression }.to_string();
            all.extend(EditedRule::parse(&text).ok().filter(|edited| *edited != paper && seen.insert(text)));
        }
    }
    all
}

/// Random numbers for the inputs of a rule.
struct Chance(Random, u64);

impl Chance {
    fn below(&mut self, most: u64) -> u64 {
        self.1 += 1;
        self.0.roll(Purpose::Schedule, [7, 0], Time::ZERO, self.1) % most
    }

    /// Small numbers are frequent, because rules compare their inputs.
    fn number(&mut self) -> u64 {
        let most = [3, 10, 1_000][self.below(3) as usize];
        self.below(most)
    }

    fn value(&mut self, kind: Type) -> Value {
        match kind {
            Type::None => Value::None,
            Type::Truth => Value::Truth(self.below(2) == 1),
            Type::MaybeNumber | Type::MaybeServer if self.below(4) == 0 => Value::None,
            Type::Number | Type::MaybeNumber => Value::Number(self.number()),
            Type::Server | Type::MaybeServer => Value::Number(1 + self.below(9)),
            Type::Message => Value::Message(MessageKind::all().nth(self.below(5) as usize).expect("a kind")),
            Type::Position => match self.below(8) {
                0 => Value::Position(Position::default()),
                _ => Value::Position(Position { term: Term(1 + self.number()), index: Index(1 + self.number()) }),
            },
        }
    }
}

/// Compares the verdict with the answers to random inputs. Returns an error if they contradict each other.
fn check_verdict(edited: &EditedRule, comparison: &Comparison) -> Result<(), String> {
    let (rule, paper) = (edited.rule, edited.rule.paper());
    let row = rule.row();
    // The condition as an expression of this rule.
    let [yes, no] = match row.answer {
        Type::Truth => ["true", "false"],
        Type::Position => ["1@1", "0@0"],
        _ => ["1", "0"],
    };
    let read = |text: &str| EditedRule::parse(&format!("{} = {text}", rule.name())).expect("a rule").expression;
    let (condition, yes) = (read(&format!("if {} then {yes} else {no}", row.possible)), read(yes));
    let (mut lower, mut higher) = (false, false);
    let mut chance = Chance(Random::new(1), 0);
    for _ in 0..SAMPLES {
        let inputs: Vec<Value> = row.inputs.iter().map(|input| chance.value(input.kind)).collect();
        if condition.result(&inputs) != yes.result(&inputs) {
            continue;
        }
        let [right, answer] = [&paper, edited].map(|rule| rule.expression.result(&inputs));
        lower |= answer < right;
        higher |= answer > right;
    }
    let fits = match comparison {
        Comparison::Same => !lower && !higher,
        Comparison::Stricter(_) => match row.safe {
            Safe::All => true,
            Safe::Lower => !higher,
            Safe::Higher => !lower,
            Safe::Paper => false,
        },
        Comparison::Weaker(_) => match row.safe {
            Safe::Lower => !lower,
            Safe::Higher => !higher,
            Safe::All | Safe::Paper => false,
        },
        Comparison::Different(_) => row.safe != Safe::All,
    };
    let first = comparison.difference().is_none_or(|first| {
        let answers = [&paper, edited].map(|rule| rule.expression.result(&first.inputs));
        answers == [first.paper, first.edited] && first.paper != first.edited
    });
    let state = format!("lower {lower}, higher {higher}, {comparison:?}");
    if fits && first { Ok(()) } else { Err(format!("{edited}: {state}")) }
}

#[test]
fn a_rule_in_another_form_is_the_same_rule() {
    for rule in Rule::all() {
        let paper = rule.paper().expression;
        let truth = || Expression::Value(Value::Truth(true));
        // A single input has no other form.
        let once = match another_form(&paper) {
            same if same == paper => choose(truth(), paper.clone(), paper),
            other => other,
        };
        for expression in [another_form(&once), once] {
            let text = EditedRule { rule, expression }.to_string();
            let edited = EditedRule::parse(&text).unwrap_or_else(|error| panic!("{text}: {error}"));
            assert_ne!(text, rule.paper().to_string());
            assert_eq!(edited.compare(), Comparison::Same, "{text}");
            check_verdict(&edited, &Comparison::Same).expect("the answers are the paper's");
        }
    }
}

/// A rule of the table, with the verdict on it.
struct Verdict {
    edited: EditedRule,
    comparison: Comparison,
    /// The violation in a known run.
    is_known: bool,
    /// The events of the search that found a violation.
    found: Option<u64>,
}

fn search(edited: &EditedRule) -> Option<u64> {
    let mut events = 0;
    for seed in 0.. {
        let start = Start::Anywhere(Vec::new());
        let mut explorer = Explorer::new(start, Budget::default(), seed).under(vec![edited.clone()]);
        let progress = explorer.run(PHASE);
        events += progress.events;
        if progress.found {
            return Some(events);
        }
        if events >= MOST_EVENTS {
            break;
        }
    }
    None
}

#[test]
#[ignore = "long: each mutation of each rule"]
fn mutated_rules_get_the_right_verdict() {
    let all = mutated();
    let wrong: Vec<String> = all.iter().filter_map(|edited| check_verdict(edited, &edited.compare()).err()).collect();
    assert!(wrong.is_empty(), "{} of {} verdicts are wrong:\n{}", wrong.len(), all.len(), wrong.join("\n"));
}

/// The search gets no known run: it finds the violation itself.
#[test]
#[ignore = "long: searches with millions of events"]
fn the_search_finds_the_violations_of_mutated_rules() {
    let row = |edited: EditedRule| {
        let comparison = edited.compare();
        let is_known = !comparison.is_safe() && known_runs(std::slice::from_ref(&edited)).finish().is_some();
        Verdict { edited, comparison, is_known, found: None }
    };
    let mut rows: Vec<Verdict> = mutated().into_iter().map(row).collect();
    assert!(rows.len() >= 100, "{} mutations", rows.len());
    let known = rows.iter().filter(|row| row.is_known).count();
    let wanted = std::env::var("SEARCHES").ok().and_then(|number| number.parse().ok()).unwrap_or(SEARCHES);
    // Every nth of them, so that different rules have some.
    let searched = rows.iter_mut().filter(|row| row.is_known).step_by(known.div_ceil(wanted));
    let searched = Mutex::new(searched);
    let (tried, found) = (AtomicUsize::new(0), AtomicUsize::new(0));
    std::thread::scope(|scope| {
        for _ in 0..2 {
            scope.spawn(|| {
                let next = || searched.lock().expect("no thread fails").next();
                while let Some(row) = next() {
                    row.found = search(&row.edited);
                    tried.fetch_add(1, Ordering::Relaxed);
                    found.fetch_add(usize::from(row.found.is_some()), Ordering::Relaxed);
                }
            });
        }
    });
    for Verdict { edited, comparison, is_known, found } in &rows {
        let found = found.map(|events| format!("found after {events} events")).unwrap_or_default();
        let known = if *is_known { "known" } else { "" };
        println!("| `{edited}` | {} | {known} | {found} |", comparison.name());
    }
    let (tried, found) = (tried.into_inner(), found.into_inner());
    println!("{} mutations, {known} with a known violation; found {found} of {tried}", rows.len());
    assert!(tried >= 10 && found * 10 >= tried * 9, "{found} of {tried} violations found");
}
