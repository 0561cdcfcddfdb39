//! The parser of `NAME = EXPRESSION`. It uses precedence climbing, and checks the type of each part as it reads it.
//!
//! An error can suggest a correction in its field `nearest`.

use alloc::boxed::Box;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

use super::super::MAX_NUMBER;
use super::super::error::{ParseError, Problem};
use super::super::highlighting::Class;
use super::super::keywords;
use super::super::keywords::KINDS;
use super::super::lex::{CURSOR, Line, Result, Roster, Word};
use super::super::predicate::Compare;
use super::super::units::number;
use super::expression::{Expression, Extreme, NOT_PRECEDENCE, Operator, Part};
use super::table::{Rule, TABLE};
use super::value::{Type, Value};
use super::{EditedRule, MAX_RULE_WORDS};

/// Words that can stand where a value begins.
const BEGINNINGS: [&str; 7] = ["not", "if", "min(", "max(", "true", "false", "none"];
/// Words and signs that can follow a value.
const OPERATORS: [&str; 12] = ["and", "or", "=", "!=", "<", "<=", ">", ">=", "+", "-", "*", "/"];
const EXPECTED_OPERATOR: &str = "an operator such as \"and\" or \"=\"";
/// Operators of other languages, each with the operator that it means.
const FOREIGN_OPERATORS: [(&str, &str); 8] =
    [("===", "="), ("!==", "!="), ("=>", ">="), ("=<", "<="), ("<>", "!="), ("≥", ">="), ("≤", "<="), ("≠", "!=")];
const EXPECTED_WHOLE_NUMBER: &str = "a whole number (a division rounds down)";
/// The other words of expressions.
const WORDS: [&str; 11] = ["and", "or", "not", "if", "then", "else", "true", "false", "none", "min", "max"];

/// The name of a rule.
pub(crate) fn name(line: &mut Line<'_>) -> Result<Rule> {
    let word = line.want("a rule such as up-to-date")?;
    let unknown = || line.unknown(word, Problem::Unknown("rule"), TABLE.iter().map(|row| row.name));
    Rule::find(word.text).ok_or_else(unknown)
}

/// `up-to-date = candidate.index >= voter.index`
pub(crate) fn edited_rule(line: &mut Line<'_>) -> Result<EditedRule> {
    let rule = name(line)?;
    line.want_word("=", "\"=\" after the name of the rule")?;
    let expression = read(rule, rule.row().answer, line)?;
    Ok(EditedRule { rule, expression })
}

/// A condition of a rule's inputs, from the table.
pub(super) fn condition(rule: Rule, text: &str) -> Result<Expression> {
    let nobody = Roster::default();
    read(rule, Type::Truth, &mut Line::new(text, 1, &nobody))
}

fn read(rule: Rule, answer: Type, line: &mut Line<'_>) -> Result<Expression> {
    let mut parser = ExpressionParser { line, rule, words: 0 };
    let whole = parser.operand(0)?;
    if let Some(word) = parser.peek() {
        return Err(parser.expected_operator(word, EXPECTED_OPERATOR));
    }
    parser.check_type(&whole, answer)?;
    Ok(whole.expression)
}

/// Returns the length of the first word of a text.
fn word_end(rest: &str) -> usize {
    let mut signs = FOREIGN_OPERATORS.iter().map(|(sign, _)| *sign).chain(["!=", "<=", ">=", "==", "&&", "||"]);
    if let Some(sign) = signs.find(|sign| rest.starts_with(sign)) {
        return sign.len();
    }

    let is_name_char = |c: char| c.is_alphanumeric() || c == '_';
    for (at, c) in rest.char_indices() {
        let is_in_word = match c {
            // `last-index` is one word, and `voters-1` is three.
            '-' => rest[..at].ends_with(is_name_char) && rest[at + 1..].starts_with(char::is_alphabetic),
            // `last.index` is one word, and so is `last.` while the user types it.
            '.' => rest[..at].ends_with(is_name_char),
            _ => is_name_char(c),
        };
        if !is_in_word {
            // Any other sign is a word of its own.
            return if at == 0 { c.len_utf8() } else { at };
        }
    }
    rest.len()
}

/// Returns true if the character ends a word, for the word at the cursor.
pub(crate) fn ends_word(c: char) -> bool {
    !(c.is_alphanumeric() || matches!(c, '_' | '-' | '.'))
}

/// The words of an expression, each with its meaning.
pub(crate) fn tokens<'a>(mut line: Line<'a>) -> impl Iterator<Item = (Word<'a>, Class)> {
    core::iter::from_fn(move || {
        let word = line.peek_by(word_end)?;
        line = line.from(word.at + word.text.len());

        let first = word.text.chars().next()?;
        let class = match word.text {
            text if WORDS.contains(&text) || keywords::find(KINDS, text).is_some() => Class::Word,
            text if is_input(text) => Class::Name,
            _ if first.is_ascii_digit() => Class::Number,
            _ if first.is_alphabetic() => Class::Value,
            _ => Class::Sign,
        };
        Some((word, class))
    })
}

/// Returns true if a rule has this input, or if this is a part of one.
fn is_input(text: &str) -> bool {
    let name = text.strip_suffix(".index").or_else(|| text.strip_suffix(".term")).unwrap_or(text);
    TABLE.iter().any(|row| row.inputs.iter().any(|input| input.name == name))
}

/// A parsed expression, with its type and its range of bytes in the line.
struct Operand {
    expression: Expression,
    kind: Type,
    from: usize,
    to: usize,
}

struct ExpressionParser<'r, 'a> {
    line: &'r mut Line<'a>,
    rule: Rule,
    /// The number of words and signs taken so far.
    words: usize,
}

impl<'a> ExpressionParser<'_, 'a> {
    fn peek(&self) -> Option<Word<'a>> {
        self.line.peek_by(word_end)
    }

    fn take(&mut self, word: Word<'a>) -> Result<()> {
        self.words += 1;
        if self.words > MAX_RULE_WORDS {
            return Err(self.line.error(word, Problem::TooMany("words and signs in this rule", MAX_RULE_WORDS)));
        }
        *self.line = self.line.from(word.at + word.text.len());
        Ok(())
    }

    /// Takes this word or sign and returns its end, or says that it is missing.
    fn want(&mut self, text: &str, what: &'static str) -> Result<usize> {
        match self.peek() {
            Some(word) if word.text == text => self.take(word).map(|()| word.at + text.len()),
            Some(word) => {
                self.line.looks_for(word.text, [text]);
                Err(self.expected_operator(word, what))
            }
            None => Err(self.line.error_here(Problem::Expected(what))),
        }
    }

    /// The error about a word that follows a value.
    fn expected_operator(&self, word: Word<'_>, what: &'static str) -> ParseError {
        self.line.unknown(word, Problem::Expected(what), OPERATORS)
    }

    /// Parses values and the operators between them, up to the first operator below this precedence.
    fn operand(&mut self, min_precedence: u8) -> Result<Operand> {
        let mut left = self.primary()?;
        while let Some(word) = self.peek()
            && let Some(operator) = Operator::find(word.text).filter(|operator| operator.precedence() >= min_precedence)
        {
            self.take(word)?;
            // The higher minimum makes operators group from the left: `a - b - c` is `(a - b) - c`.
            let right = self.operand(operator.precedence() + 1)?;
            left = self.pair(operator, left, right)?;
        }

        if let Some(word) = self.peek()
            && let Some((_, meant)) = FOREIGN_OPERATORS.iter().find(|(sign, _)| *sign == word.text)
        {
            return Err(ParseError {
                nearest: Some((*meant).into()),
                ..self.line.error(word, Problem::Expected(EXPECTED_OPERATOR))
            });
        }
        Ok(left)
    }

    fn pair(&self, operator: Operator, left: Operand, right: Operand) -> Result<Operand> {
        let (from, to) = (left.from, right.to);
        let both_are = |wanted| self.check_type(&left, wanted).and_then(|()| self.check_type(&right, wanted));
        let kind = match operator {
            Operator::Or | Operator::And => {
                both_are(Type::Truth)?;
                Type::Truth
            }
            Operator::Add | Operator::Subtract | Operator::Multiply | Operator::Divide => {
                both_are(Type::Number)?;
                Type::Number
            }
            Operator::At => {
                both_are(Type::Number)?;
                Type::Position
            }
            Operator::Compare(compare) => {
                self.check_comparison(compare, &left, &right)?;
                Type::Truth
            }
        };

        let operands = Box::new([left.expression, right.expression]);
        Ok(Operand { expression: Expression::Pair(operator, operands), kind, from, to })
    }

    /// Checks that two operands can be compared. Only numbers and positions have an order.
    fn check_comparison(&self, compare: Compare, left: &Operand, right: &Operand) -> Result<()> {
        let needs_order = !matches!(compare, Compare::Eq | Compare::Ne);
        for operand in [left, right] {
            if needs_order && !matches!(operand.kind, Type::Number | Type::MaybeNumber | Type::Position) {
                return Err(self.type_error(operand, Type::Number));
            }
        }

        for (one, other) in [(left, right), (right, left)] {
            if one.kind == Type::None && !other.kind.can_be_none() {
                return Err(self.type_error(one, other.kind));
            }
        }

        if left.kind.join(right.kind).is_none() {
            return Err(self.mismatch_error(left, right));
        }
        Ok(())
    }

    /// Returns the error for a comparison of different types.
    fn mismatch_error(&self, left: &Operand, right: &Operand) -> ParseError {
        // An operand that is a whole position probably lacks its `.index`, or its `.term` beside another term.
        let (wrong, other) = if left.kind == Type::Position { (left, right) } else { (right, left) };
        let mut error = self.type_error(wrong, other.kind);
        if self.is_term(&other.expression) {
            error.nearest = error.nearest.map(|suggestion| suggestion.replace(".index", ".term"));
        }
        error
    }

    /// Returns true for an input that is a term.
    fn is_term(&self, expression: &Expression) -> bool {
        match expression {
            Expression::Input(_, Part::Term) => true,
            Expression::Input(index, Part::Whole) => self.rule.row().inputs[*index].name.ends_with("term"),
            _ => false,
        }
    }

    fn check_type(&self, operand: &Operand, wanted: Type) -> Result<()> {
        if operand.kind.fits(wanted) { Ok(()) } else { Err(self.type_error(operand, wanted)) }
    }

    /// Returns the error for an operand of another type. Suggests `.index` for a position where a number is wanted.
    fn type_error(&self, operand: &Operand, wanted: Type) -> ParseError {
        let error = self.line.error(self.line.between(operand.from, operand.to), Problem::Expected(wanted.describe()));
        let is_number = matches!(wanted, Type::Number | Type::MaybeNumber);
        let nearest = match operand.expression {
            Expression::Input(index, Part::Whole) if is_number && operand.kind == Type::Position => {
                Some(String::from(self.rule.row().inputs[index].name) + ".index")
            }
            _ => None,
        };
        ParseError { nearest, ..error }
    }

    /// Parses the value at the start of an operand: a literal, an input, parentheses, `not`, `if`, `min` or `max`.
    fn primary(&mut self) -> Result<Operand> {
        let Some(word) = self.peek() else { return Err(self.expected_value(None)) };
        // Completion parses a line that ends in `CURSOR`. Building the error records the words to offer.
        if word.text == CURSOR {
            return Err(self.expected_value(Some(word)));
        }

        self.take(word)?;
        let (from, to) = (word.at, word.at + word.text.len());
        let value = |value, kind| Ok(Operand { expression: Expression::Value(value), kind, from, to });
        match word.text {
            "(" => {
                let inside = self.operand(0)?;
                let to = self.want(")", "an operator or \")\"")?;
                Ok(Operand { from, to, ..inside })
            }
            "not" | "!" => {
                let operand = self.operand(NOT_PRECEDENCE)?;
                self.check_type(&operand, Type::Truth)?;
                Ok(Operand { expression: Expression::Not(Box::new(operand.expression)), from, ..operand })
            }
            "if" => self.conditional(from),
            "min" => self.extreme(Extreme::Min, from),
            "max" => self.extreme(Extreme::Max, from),
            "true" => value(Value::Truth(true), Type::Truth),
            "false" => value(Value::Truth(false), Type::Truth),
            // `null` is the paper's word.
            "none" | "null" => value(Value::None, Type::None),
            text if text.starts_with(|c: char| c.is_ascii_digit()) => match number(text) {
                _ if text.contains('.') => Err(self.line.error(word, Problem::Expected(EXPECTED_WHOLE_NUMBER))),
                Some(number @ 0..=MAX_NUMBER) => value(Value::Number(number), Type::Number),
                _ => Err(self.line.error(word, Problem::Bounds("a number", 0, MAX_NUMBER))),
            },
            _ => self.input(word),
        }
    }

    /// `candidate`, `candidate.index`, or the kind of a message.
    fn input(&self, word: Word<'a>) -> Result<Operand> {
        let (from, to) = (word.at, word.at + word.text.len());
        let inputs = self.rule.row().inputs;
        let (name, part) = match word.text.split_once('.') {
            Some((name, "index")) => (name, Part::Index),
            Some((name, "term")) => (name, Part::Term),
            _ => (word.text, Part::Whole),
        };

        let Some(index) = inputs.iter().position(|input| input.name == name) else {
            if self.takes_message()
                && let Some(kind) = keywords::find(KINDS, word.text)
            {
                let expression = Expression::Value(Value::Message(kind));
                return Ok(Operand { expression, kind: Type::Message, from, to });
            }
            return Err(self.expected_value(Some(word)));
        };

        // Only a position has parts.
        let kind = match (part, inputs[index].kind) {
            (Part::Whole, kind) => kind,
            (_, Type::Position) => Type::Number,
            _ => return Err(ParseError { nearest: Some(name.to_string()), ..self.expected_value(Some(word)) }),
        };
        Ok(Operand { expression: Expression::Input(index, part), kind, from, to })
    }

    /// `if a then b else c`, after the `if`.
    fn conditional(&mut self, from: usize) -> Result<Operand> {
        let condition = self.operand(0)?;
        self.check_type(&condition, Type::Truth)?;
        self.want("then", "an operator or \"then\"")?;
        let yes = self.operand(0)?;
        self.want("else", "an operator or \"else\"")?;
        let no = self.operand(0)?;

        let to = no.to;
        let Some(kind) = yes.kind.join(no.kind) else { return Err(self.type_error(&no, yes.kind)) };
        let parts = Box::new([condition.expression, yes.expression, no.expression]);
        Ok(Operand { expression: Expression::If(parts), kind, from, to })
    }

    /// `(a, b)`, after `min` or `max`.
    fn extreme(&mut self, extreme: Extreme, from: usize) -> Result<Operand> {
        self.want("(", "\"(\", as in min(1, 2)")?;
        let left = self.operand(0)?;
        self.want(",", "an operator or \",\"")?;
        let right = self.operand(0)?;
        let to = self.want(")", "an operator or \")\"")?;

        self.check_type(&left, Type::Number)?;
        self.check_type(&right, Type::Number)?;
        let operands = [left.expression, right.expression];
        Ok(Operand { expression: Expression::Extreme(extreme, Box::new(operands)), kind: Type::Number, from, to })
    }

    fn takes_message(&self) -> bool {
        self.rule.row().inputs.iter().any(|input| input.kind == Type::Message)
    }

    /// Returns the error for a missing or unknown value. It lists the inputs.
    fn expected_value(&self, word: Option<Word<'_>>) -> ParseError {
        let inputs = self.rule.row().inputs;
        let mut names: Vec<String> = inputs.iter().map(|input| input.name.into()).collect();
        for input in inputs.iter().filter(|input| input.kind == Type::Position) {
            names.extend([".index", ".term"].map(|part| String::from(input.name) + part));
        }
        if self.takes_message() {
            names.extend(keywords::names(KINDS).map(String::from));
        }

        let problem = match inputs {
            [] => Problem::Expected("true or false"),
            _ if word.is_none() => Problem::Expected("a number or an input of the rule"),
            inputs => Problem::OneOf(inputs.iter().map(|input| input.name).collect()),
        };
        let words = names.iter().map(String::as_str).chain(BEGINNINGS);
        match word {
            Some(word) => self.line.unknown(word, problem, words),
            None => self.line.error_here(problem),
        }
    }
}
