//! Carries the origin of a run's texts through a change, so that those of the library or a search are hidden while the
//! run differs. [`raft_sim_scenario::supplied`] defines the terms.
//!
//! The result of a search lists its fingerprints from the start. A story of the library needs no list as long as its
//! title leads to the library, and the library's fingerprints fit. So its text and its link stay as they are until then.

use raft_library::recognition::name_by_title;
use raft_sim_scenario::supplied::Fingerprint;
use raft_sim_scenario::{Action, Scenario, parse};

/// Returns the fingerprints of a run's supplied texts.
pub fn of(run: &Scenario) -> Vec<Fingerprint> {
    let mut supplied = run.labels.supplied.clone();
    if let Some(story) = story_with_title_of(run) {
        let present = run.fingerprints(0);
        supplied.extend(story.fingerprints(0).into_iter().filter(|fingerprint| present.contains(fingerprint)));
    }
    supplied
}

/// Returns a changed run with the supplied texts of the version before it. The outdated ones are hidden.
pub fn after_change(before: &Scenario, changed: Scenario) -> Scenario {
    without_needless_list(changed.with_supplied(&of(before)))
}

/// Returns true if a run replaces another one, and is no version of it. A line such as `expect safe` can be in both,
/// and then says nothing about its origin.
pub fn is_other_story(old: &Scenario, new: &Scenario) -> bool {
    let has_same_steps = || {
        let [old, new] = [old, new].map(Scenario::without_labels);
        old.steps.len() == new.steps.len() && old.common_steps(&new) == old.steps.len()
    };
    old.title != new.title && (old.servers != new.servers || !has_same_steps())
}

/// Like [`after_change`], for a run that has only got another stop.
pub fn after_new_stop(before: &Scenario, annotated: Scenario) -> Scenario {
    let before = before.clone().with_supplied(&of(before));
    if before.labels.supplied.is_empty() {
        return annotated;
    }
    without_needless_list(annotated.with_supplied_of_same_run(&before))
}

/// Removes the list of fingerprints if [`of`] finds all of them in the library.
fn without_needless_list(mut run: Scenario) -> Scenario {
    if !run.labels.supplied.is_empty()
        && !run.actions().any(Action::is_hidden)
        && let Some(story) = story_with_title_of(&run)
    {
        let of_library = story.fingerprints(0);
        if run.labels.supplied.iter().all(|fingerprint| of_library.contains(fingerprint)) {
            run.labels.supplied.clear();
        }
    }
    run
}

/// Returns the story of the library that has the title of a run. The page has its text if the story was opened by its
/// name, or once the tools have loaded, without which nobody changes a rule or a setting.
fn story_with_title_of(run: &Scenario) -> Option<Scenario> {
    let name = name_by_title(run)?;
    #[cfg(target_arch = "wasm32")]
    let text = &super::library_texts::loaded_text(name)?;
    #[cfg(not(target_arch = "wasm32"))]
    let text = super::scenarios::find(name)?.text;
    Some(parse(text).ok()?.scenario)
}

#[cfg(test)]
mod tests;
