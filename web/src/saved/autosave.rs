//! The one run that the next visit offers to continue. Only an edit replaces edited work.

use leptos::prelude::*;
use raft_sim_engine::share_link::route::Place;

use crate::dom::{browser, storage};
use crate::state::app_state::Page;

const LAST: &str = "last";
/// A copy of the link if its run was only watched. Earlier releases store none, so their runs count as edited.
const WATCHED: &str = "last.watched";

/// Returns the stored link.
pub(super) fn link() -> Option<String> {
    browser::stored(LAST)
}

/// Stores the run if it is edited, because the user goes to another place.
pub fn store_edits(page: Page) {
    if page.is_edited() {
        store(page);
    }
}

/// Stores the run, unless the stored one is worth more. The library stores the run behind it when it opens.
pub fn store(page: Page) {
    let has_own_run = !page.is_embed && !page.has_level() && untrack(|| page.activity()).library().is_none();
    if !has_own_run || page.with(|model| model.is_untouched || model.playback.is_recording) {
        return;
    }
    // The bare run of a lesson has rules that only its captions explain.
    let mut new = match page.lesson.get_untracked() {
        Some(lesson) if lesson.number.is_some() => lesson.route().to_string(),
        Some(_) => return,
        None => fragment(page),
    };
    if let Some(id) = untrack(|| page.saved_story()) {
        new.extend(["&story=", &id]);
    }
    let mut is_edited = page.is_edited();
    if let Some(old) = link() {
        let was_edited = browser::stored(WATCHED).as_ref() != Some(&old);
        // Release 0.1.4 kept a drawing only here, and a saved story does not need this place.
        if old.contains("&in=board") && story_of(&old).is_none() && story_of(&new).is_some() && was_edited {
            return;
        }
        let is_same_run = old.split('&').next() == new.split('&').next() && story_of(&old) == story_of(&new);
        if is_same_run {
            is_edited |= was_edited;
        } else if !is_edited && (was_edited || is_default_run(page)) {
            return;
        }
    }
    // If this fails, the next visit starts like the first one.
    browser::store(LAST, &new);
    _ = storage::set(WATCHED, (!is_edited).then_some(&new));
}

fn story_of(link: &str) -> Option<&str> {
    link.split('&').find_map(|part| part.strip_prefix("story="))
}

/// Returns true for the run of the home page or of a new sandbox, which also waits behind dialogs.
fn is_default_run(page: Page) -> bool {
    page.with(|model| model.origin.as_ref().is_some_and(|it| matches!(it.route.place, Place::Home | Place::FreePlay)))
}

/// Returns the link to the present moment, from `#` on.
pub(super) fn fragment(page: Page) -> String {
    let link = page.link();
    link.find('#').map_or_else(String::new, |at| link[at..].to_owned())
}
