//! The words with which a caption speaks of the logs.

use raft_sim_scenario::{Action, Scenario};

use super::entries::is_about_entries;
use crate::mechanisms::{Mechanism, MechanismSet};
use crate::mentions::mentions;

/// The starts of the English words that speak of entries without naming one.
const WORDS_OF_LOGS: [&str; 5] = ["entr", "commit", "uncommit", "snapshot", "configuration"];

/// Returns true if a story has captions, and they need no rows: none speaks of an entry, and the run has no disks to
/// show.
pub fn is_told_without_logs(scenario: &Scenario) -> bool {
    let mut has_texts = false;
    for action in scenario.actions() {
        let text: &str = match action {
            Action::Note(text) | Action::Stop { caption: text, .. } => text,
            Action::Ask(quiz) => &quiz.question,
            _ => continue,
        };
        if speaks_of_entries(text) {
            return false;
        }
        has_texts = true;
    }

    has_texts && !MechanismSet::of_text(scenario).has(Mechanism::Durability)
}

fn speaks_of_entries(text: &str) -> bool {
    let is_of_logs = |word: &str| {
        let word = word.to_ascii_lowercase();
        matches!(&*word, "log" | "logs") || WORDS_OF_LOGS.iter().any(|start| word.starts_with(start))
    };
    text.split(|letter: char| !letter.is_ascii_alphabetic()).any(is_of_logs)
        || mentions(text).iter().any(|(_, mention)| is_about_entries(mention))
}
