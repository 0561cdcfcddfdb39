//! Rules of Raft as text: `rule up-to-date = candidate.index >= voter.index`.
//!
//! - [`table`]: every rule with its inputs, the paper's expression and the reason for it; [`RuleTable`]
//!   answers the core.
//! - [`expression`]: the tree of an expression, its result and its canonical text.
//! - [`compare`]: an edited rule beside the paper's.
//! - `probes`: the inputs on which they are compared.
//! - `conditions`: the settings that a rule needs.
//! - `parse`: text to expression, with its types checked.
//!
//! An expression has no loops and a limited length, so each evaluation ends after a few steps.

pub mod value;
pub mod expression;
mod parse;
pub mod table;
pub mod compare;
mod probes;
mod conditions;

#[cfg(test)]
mod small_inputs;
#[cfg(test)]
mod tests;

use alloc::format;
use core::fmt;

pub use self::compare::{Comparison, Difference};
pub use self::expression::Expression;
pub(crate) use self::parse::{edited_rule, ends_word, name, tokens};
pub use self::table::{AskedRule, WatchedRules};
pub use self::table::{Row, Rule, RuleTable, Safe};
pub use self::value::{Type, Value};

/// The maximum number of words and signs in one expression. This also limits its depth.
pub const MAX_RULE_WORDS: usize = 100;

/// A rule that a scenario redefines.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct EditedRule {
    /// The rule.
    pub rule: Rule,
    /// Its new expression.
    pub expression: Expression,
}

impl EditedRule {
    /// Reads `up-to-date = candidate.index >= voter.index`. The columns of an error are those of this text.
    pub fn parse(text: &str) -> Result<EditedRule, super::ParseError> {
        let nobody = super::lex::Roster::default();
        let mut line = super::lex::Line::new(text, 1, &nobody);
        let edited = parse::edited_rule(&mut line)?;
        line.end()?;
        Ok(edited)
    }

    /// Returns true if it only writes out the paper's expression, as the solution of an exercise can.
    pub fn is_paper(&self) -> bool {
        format!("{}", self.expression.shown(self.rule)) == self.rule.row().paper
    }

    /// Reads the expression of a rule as people type it: with or without the name of the rule.
    pub fn typed(rule: Rule, text: &str) -> Result<EditedRule, super::ParseError> {
        let after_name = text.trim_start().strip_prefix(rule.name());
        let has_name = after_name.is_some_and(|rest| rest.trim_start().starts_with('='));
        if has_name { EditedRule::parse(text) } else { EditedRule::parse(&format!("{} = {text}", rule.name())) }
    }
}

/// The canonical text, as after the word `rule`.
impl fmt::Display for EditedRule {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} = {}", self.rule.name(), self.expression.shown(self.rule))
    }
}
