//! The list of Raft's rules, each of which a [`Bug`] switches off. Plain data; `view` shows it.

pub(crate) mod panel;
pub mod expressions;
#[cfg(target_arch = "wasm32")]
mod expressions_view;
pub(crate) mod first_difference;
mod violation;
#[cfg(target_arch = "wasm32")]
pub(crate) mod violation_card;
#[cfg(target_arch = "wasm32")]
pub(crate) mod view;
pub mod text;
pub mod title_text;

use raft_sim_engine::world::broken_rules::Bug;
use raft_sim_explain::narration::title;
use raft_sim_scenario::text::Text;

pub use self::violation::{Side, ViolationFacts};
use crate::state::rule_topics::TOPICS;

/// Returns the rules of the topic at this index of [`TOPICS`].
pub fn rules_of(topic: usize) -> impl Iterator<Item = Bug> {
    TOPICS.get(topic).into_iter().flat_map(|(_, names)| names.iter()).filter_map(|name| Bug::find(name))
}

/// Returns the effect of a missing rule.
pub fn effect(bug: Bug) -> Text {
    match bug.row().breaks {
        Some(property) => raft_sim_scenario::text!("{property} can be violated.", property = title(property)),
        None => "The cluster can stop making progress.".into(),
    }
}

/// Returns true if a rule matches the search: all words occur in its texts, in English or in the reader's language.
pub fn is_found(bug: Bug, topic: &'static str, search: &str, translate: impl Fn(&Text) -> String) -> bool {
    let row = bug.row();
    let shown = [title_text::title(bug).into(), row.rule.into(), row.instead.into(), effect(bug), topic.into()];

    let translated = shown.iter().map(translate);
    let untranslated = [row.name, row.section, row.seen].map(str::to_owned);
    let english = shown.iter().map(Text::to_string);
    let haystack = translated.chain(untranslated).chain(english).collect::<Vec<_>>().join(" ").to_lowercase();

    search.to_lowercase().split_whitespace().all(|word| haystack.contains(word))
}

/// Returns the switched-off rules after one of them was switched.
pub fn switched(off: &[Bug], bug: Bug) -> Vec<Bug> {
    let mut all = off.to_vec();
    crate::state::toggle(&mut all, bug);
    all
}

#[cfg(test)]
mod tests;
#[cfg(target_arch = "wasm32")]
pub(crate) mod first_difference_view;
