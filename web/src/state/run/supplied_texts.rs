//! The line `supplied` of a story of the library. [`raft_sim_scenario::supplied`] defines the terms.
//!
//! The library's files and links lack this line, so a story gets it when it opens. From then on it is a part of the
//! scenario like any other, and only a link omits it again.

use std::sync::Arc;

use raft_library::recognition::name_by_title;
use raft_sim_scenario::{Action, Scenario, parse};

use super::library_texts::loaded_text;

/// Returns a run that lists those of its texts that the library's story with its title has in the same place. A run
/// that has a list keeps it.
pub fn with_list(run: Scenario) -> Scenario {
    if !run.labels.supplied.is_empty() {
        return run;
    }
    let Some(story) = story_with_title_of(&run) else { return run };

    let present = run.fingerprints(0);
    let mut supplied = story.fingerprints(0);
    supplied.retain(|fingerprint| present.contains(fingerprint));
    run.with_supplied(&supplied)
}

/// Returns a run for a link: without its list, if [`with_list`] brings that back.
pub fn without_needless_list(run: &Arc<Scenario>) -> Arc<Scenario> {
    if run.labels.supplied.is_empty() || run.actions().any(Action::is_hidden) {
        return run.clone();
    }

    let mut unlisted = Scenario::clone(run);
    unlisted.labels.supplied.clear();
    if with_list(unlisted.clone()) == **run { Arc::new(unlisted) } else { run.clone() }
}

/// Returns the name of the story whose text [`with_list`] needs for a run. A link waits for that text before it opens.
pub fn needed_story(run: &Scenario) -> Option<&'static str> {
    let has_texts = || run.actions().any(|action| action.revealed().is_remark());
    if run.labels.supplied.is_empty() && has_texts() { name_by_title(run) } else { None }
}

/// Returns the story of the library that has the title of a run.
fn story_with_title_of(run: &Scenario) -> Option<Scenario> {
    let name = name_by_title(run)?;
    Some(parse(&loaded_text(name)?).ok()?.scenario)
}

#[cfg(test)]
mod tests;
