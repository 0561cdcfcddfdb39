//! The rules as expressions that the reader can edit. Plain data; `expressions_view` shows it.

use std::ops::Range;

use raft_sim_scenario::rule::{Comparison, EditedRule, Rule};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Scenario, complete};

/// The most words that are offered at once.
const MAX_OFFERS: usize = 8;

/// Returns the expression of a rule in a run: an edited one, or the paper's.
pub fn in_force(edited: &[EditedRule], rule: Rule) -> String {
    match edited.iter().find(|edit| edit.rule == rule) {
        Some(edit) => edit.expression.shown(rule).to_string(),
        None => rule.row().paper.to_owned(),
    }
}

/// Parses what the reader has typed for a rule.
pub fn parse(rule: Rule, text: &str) -> Result<EditedRule, Text> {
    EditedRule::typed(rule, text).map_err(|error| error.text())
}

/// Returns the edited rules of a run after one more edit. A rule that is the paper's again leaves the list, unless it
/// is the answer to an exercise.
pub fn with_edit(run: &Scenario, new: EditedRule) -> Vec<EditedRule> {
    let mut all: Vec<EditedRule> = run.rules.iter().filter(|old| old.rule != new.rule).cloned().collect();
    if new != new.rule.paper() || run.rules_to_write.contains(&new.rule) {
        all.push(new);
    }
    all
}

/// Returns the feedback on a typed rule: an error, or the comparison with the paper's rule.
pub fn verdict(rule: Rule, text: &str) -> Text {
    match parse(rule, text) {
        Err(error) => error.capital(),
        Ok(new) => match new.compare() {
            Comparison::Same if new == rule.paper() => Text::default(),
            comparison => comparison.text(rule),
        },
    }
}

/// Returns the words that fit at the cursor, and the range of the typed word that they replace. Positions are in bytes.
pub fn offers(rule: Rule, text: &str, cursor: usize) -> (Vec<String>, Range<usize>) {
    // Completion works on scenarios, so the expression is wrapped in one.
    let prefix = format!("raft 1\nrule {} = ", rule.name());
    let help = complete(&[&prefix, text].concat(), prefix.len() + cursor);

    let without_prefix = |offset: usize| offset.saturating_sub(prefix.len()).min(text.len());
    let range = without_prefix(help.word.start)..without_prefix(help.word.end);

    let typed = text.get(range.clone()).unwrap_or_default();
    let words = help.offers.into_iter().map(|offer| offer.word).filter(|word| word != typed);
    (words.take(MAX_OFFERS).collect(), range)
}

/// Returns true if a rule matches the search: all words occur in its texts, in English or in the reader's language.
pub fn is_found(rule: Rule, search: &str, translate: impl Fn(&Text) -> String) -> bool {
    let row = rule.row();
    let shown = [row.means, row.why].map(Text::from);
    let translated = shown.iter().map(translate).collect::<Vec<_>>().join(" ");
    let haystack = [row.name, row.paper, row.section, row.means, row.why, &translated].join(" ").to_lowercase();

    search.to_lowercase().split_whitespace().all(|word| haystack.contains(word))
}
