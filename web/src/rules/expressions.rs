//! The rules as expressions that the reader can edit. Plain data; `expressions_view` shows it.

use std::ops::Range;

use raft_sim_scenario::complete;
use raft_sim_scenario::rule::{Comparison, EditedRule, Rule};
use raft_sim_scenario::text::Text;

/// The most words that are offered at once.
const MAX_OFFERS: usize = 8;

/// The expression of a rule in a run: an edited one, or the paper's.
pub fn in_force(edited: &[EditedRule], rule: Rule) -> String {
    let own = edited.iter().find(|edited| edited.rule == rule);
    own.map_or_else(|| rule.row().paper.to_owned(), |own| own.expression.shown(rule).to_string())
}

/// Reads what the reader has typed for a rule.
pub fn read(rule: Rule, text: &str) -> Result<EditedRule, Text> {
    EditedRule::typed(rule, text).map_err(|error| error.text())
}

/// The edited rules with this one. The paper's rule needs no line.
pub fn with(edited: &[EditedRule], new: EditedRule) -> Vec<EditedRule> {
    let mut all: Vec<EditedRule> = edited.iter().filter(|old| old.rule != new.rule).cloned().collect();
    if new != new.rule.paper() {
        all.push(new);
    }
    all
}

/// The result for the reader: a mistake, or the comparison with the paper's rule.
pub fn verdict(rule: Rule, text: &str) -> Text {
    match read(rule, text) {
        Err(mistake) => mistake.capital(),
        Ok(new) => match new.compare() {
            Comparison::Same if new == rule.paper() => Text::default(),
            comparison => comparison.text(rule),
        },
    }
}

/// The words that fit at the cursor, and the typed word that they replace. Both places are bytes of the text.
pub fn offers(rule: Rule, text: &str, at: usize) -> (Vec<String>, Range<usize>) {
    let before = format!("raft 1\nrule {} = ", rule.name());
    let help = complete(&[&before, text].concat(), before.len() + at);
    let place = |at: usize| at.saturating_sub(before.len()).min(text.len());
    let word = place(help.word.start)..place(help.word.end);
    let typed = text.get(word.clone()).unwrap_or_default();
    let words = help.offers.into_iter().map(|offer| offer.word).filter(|word| word != typed);
    (words.take(MAX_OFFERS).collect(), word)
}

/// Returns true if a rule matches the search: all words occur in its texts, in English or in the reader's language.
pub fn is_found(rule: Rule, search: &str, said: impl Fn(&Text) -> String) -> bool {
    let row = rule.row();
    let shown = [row.means, row.why].map(Text::from);
    let translated = shown.iter().map(said).collect::<Vec<_>>().join(" ");
    let there = [row.name, row.paper, row.section, row.means, row.why, &translated].join(" ").to_lowercase();
    search.to_lowercase().split_whitespace().all(|word| there.contains(word))
}
