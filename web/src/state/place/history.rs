//! Keeps the browser's URL in step with the screen. Nothing else writes to the history.
//!
//! Going to another screen or dialog adds a history entry, while an action or a pause replaces the current one. An
//! embed does neither. `Page::visit` tells the two cases apart: it is a counter that grows with each screen that opens.
//!
//! A `Route` is a parsed URL fragment. Nothing is written while one is being opened: see `opening.rs`.

use std::cell::{Cell, RefCell};

use raft_sim_engine::share_link::route::{Overlay, Route};

use super::entry_state::{self, EntryId, EntryState};
use super::opening::{self, Arrival};
use super::screen_route::{self, Occasion, dialog_of};
use super::unwritten;
use crate::host::{self, Event, WriteMode, scheduler};
use crate::signal::*;
use crate::state::page::Page;
use crate::state::place::activity::Layout;
use crate::state::playback::Playback;
use crate::state::run::open_run::OpenRun;

/// The milliseconds of quiet after which a series of changes is written. Browsers limit the rate of these writes.
const QUIET_MILLIS: u64 = 350;

/// The milliseconds before another attempt if the browser refuses a write.
const RETRY_MILLIS: u64 = 3_000;

/// The number of runs that stay in memory after the user has left them.
const MAX_LEFT_RUNS: usize = 32;

/// The current entry of the browser's history.
#[derive(Clone, Default)]
struct Entry {
    fragment: String,
    /// `None` if the page has not written it.
    id: Option<EntryId>,
    /// The route of the screen for which the fragment stands. A link keeps its own spelling until the screen changes.
    route: Route,
    /// The value of `Page::visit`.
    visit: u32,
    /// The digest of the extras in the entry's state.
    extras: u64,
    /// True if the fragment did not open, and nothing has been written since.
    has_not_opened: bool,
    /// True if the fragment has the screen itself, although it should only stand in for it.
    lacks_stand_in: bool,
}

impl Entry {
    /// Returns false if its screen is gone already, or if its URL did not open.
    fn shows_screen(&self, page: Page) -> bool {
        self.visit == page.visit.get_untracked() && !self.has_not_opened
    }

    fn is_up_to_date(&self, page: Page, route: &Route) -> bool {
        !self.lacks_stand_in && self.route == *route && self.extras == entry_state::extras_digest(page)
    }
}

#[derive(Default)]
struct History {
    entry: RefCell<Entry>,
    /// The entry before it, if the current one has only added a dialog to the sandbox.
    behind_dialog: RefCell<Option<Entry>>,
    /// The runs that the user has left, for Back and Forward in the same tab.
    left_runs: RefCell<Vec<(EntryId, OpenRun)>>,
    /// The real time in milliseconds before which a change of the run is not written.
    quiet_at: Cell<u64>,
    /// The number of the latest timer. Earlier ones do nothing.
    latest_timer: Cell<u32>,
}

fn history(page: Page) -> &'static History {
    page.state()
}

/// Writes the URL and the title after each change of the screen.
pub fn follow(page: Page, title_of: fn(Page) -> String) {
    // A run that plays has a new moment all the time, and its URL waits for the next action or pause.
    let paused_at = Memo::new(move |_| (!page.playing.get()).then(|| page.moment.get()));
    let position = Memo::new(move |_| page.bookmark.with(|bookmark| bookmark.as_ref().map(|mark| mark.position)));
    let diagram = Memo::new(move |_| {
        // Outside the viewer, `story_diagram` subscribes to nothing.
        page.layout.track();
        page.story_diagram()
    });

    react(move || {
        let title = title_of(page);

        // Tracking alone would never compute the memo.
        paused_at.get();
        position.get();
        diagram.get();
        page.version.track();
        page.track_extras();
        page.pace.track();
        page.contrast.track();
        page.language.track();

        if !opening::is_underway(page) {
            untrack(|| update(page));
            // After the new entry, so that the last one keeps its title.
            host::set_title(&title);
        }
    });

    host::listen(Event::Hidden, move || _ = keep_unwritten(page));
}

/// Keeps the screen of the entry that the browser has just left, and brings the new entry up to date.
pub(super) fn change_entry(page: Page) {
    if keep_unwritten(page) {
        keep_run(page);
    }
    unwritten::write();
}

/// Notes what the page's entry lacks, because it can no longer be written. Returns true if the entry will bring the
/// screen back.
fn keep_unwritten(page: Page) -> bool {
    let Some(entry) = followed_entry(page).filter(|entry| entry.shows_screen(page)) else { return false };
    // A link that the page has not written opens as it does anywhere else.
    let Some(id) = entry.id else { return false };

    let route = untrack(|| screen_route::route(page, entry.route.overlay.clone(), Occasion::Leaving));
    if entry.is_up_to_date(page, &route) {
        unwritten::forget(id);
        return true;
    }
    let Contents { fragment, state, .. } = Contents::of(page, id, &route);
    unwritten::keep(id, &fragment, &state)
}

/// Takes note of the entry at which the browser is after an opening.
pub(super) fn arrive(page: Page, arrival: Arrival) {
    let mut entry = history(page).entry.borrow_mut();

    // The browser is at a URL that the page did not write. If that URL never opened, it keeps its entry: the default
    // `visit` makes the next write add another one.
    if entry.fragment != host::fragment() {
        *entry = Entry { fragment: host::fragment(), ..Entry::default() };
    }

    if arrival == Arrival::Url && !page.is_embed {
        entry.route = untrack(|| screen_route::route(page, screen_route::overlay(page), Occasion::Staying));
        let state = EntryState::current();
        entry.id = state.as_ref().and_then(|state| state.id);
        entry.lacks_stand_in =
            state.is_none_or(|state| state.link.is_none()) && screen_route::stand_in(page, &entry.route).is_some();
        entry.visit = page.visit.get_untracked();
        entry.extras = entry_state::extras_digest(page);
        entry.has_not_opened = false;
    }
}

/// Lets the current entry keep the URL that did not open, even when the user leaves it. A newer version may open it.
pub fn keep_refused_url(page: Page) {
    history(page).entry.borrow_mut().has_not_opened = true;
}

/// Returns true while the URL is one that did not open.
#[cfg(test)]
pub fn has_refused_url(page: Page) -> bool {
    history(page).entry.borrow().has_not_opened
}

/// Writes the present moment into the current entry, so that Back returns to it.
pub fn leave(page: Page) {
    let Some(entry) = writable_entry(page).filter(|entry| entry.shows_screen(page)) else { return };

    let route = untrack(|| screen_route::route(page, entry.route.overlay.clone(), Occasion::Leaving));
    if !entry.is_up_to_date(page, &route) {
        write(page, route, WriteMode::Replace);
    }
    keep_run(page);
}

/// Closes the dialog if the browser has gone back to the sandbox behind it, and then returns true. Opening that URL
/// instead would replay the run, and lose its Undo and its open panel.
pub fn return_from_dialog(page: Page) -> bool {
    let Some(behind) = history(page).behind_dialog.take() else { return false };
    let is_still_there = behind.visit == page.visit.get_untracked() && !untrack(|| opening::is_underway(page));
    if !is_still_there || behind.fragment != host::fragment() {
        return false;
    }

    keep_run(page);
    history(page).entry.replace(behind);
    page.close_dialog();
    true
}

/// Returns the run that this tab has left at an entry.
pub fn left_run(page: Page, id: EntryId) -> Option<OpenRun> {
    // A URL without a fragment can mean another run by now.
    if host::fragment().is_empty() {
        return None;
    }
    history(page).left_runs.borrow().iter().rfind(|(left, _)| *left == id).map(|(_, run)| run.clone())
}

/// Returns true if the browser has gone to another entry with the same URL, which fires no `hashchange`.
pub fn is_at_twin_entry(page: Page) -> bool {
    let entry = history(page).entry.borrow();
    entry.fragment == host::fragment() && EntryState::current().is_some_and(|state| state.id != entry.id)
}

/// Returns the entry that follows the screen; `None` while the page writes no history.
fn followed_entry(page: Page) -> Option<Entry> {
    let is_silent = page.is_embed || untrack(|| opening::is_underway(page)) || host::has_stopped();
    (!is_silent).then(|| history(page).entry.borrow().clone())
}

/// Returns the current entry, unless the browser has moved to another one that the page has not opened yet.
fn writable_entry(page: Page) -> Option<Entry> {
    followed_entry(page).filter(|entry| entry.fragment == host::fragment())
}

/// Writes the route of the screen: at once for another screen, and debounced for changes of the same run.
fn update(page: Page) {
    let Some(entry) = writable_entry(page) else { return };
    let route = screen_route::route(page, screen_route::overlay(page), Occasion::Staying);

    let dialog = |route: &Route| route.overlay.as_ref().and_then(dialog_of);
    let is_other_screen = entry.visit != page.visit.get() || dialog(&entry.route) != dialog(&route);
    if is_other_screen {
        leave(page);
        // Remember the sandbox's entry for `return_from_dialog`. `leave` may have rewritten it, so read it again.
        let adds_dialog = entry.route.overlay.is_none() && page.layout.get() == Layout::Tools;
        history(page).behind_dialog.replace(adds_dialog.then(|| history(page).entry.borrow().clone()));
        return write(page, route, WriteMode::Push);
    }

    if entry.is_up_to_date(page, &route) {
        return set_behind(false);
    }
    replace_debounced(page, route);
}

/// Writes the first change of a series at once, and the last one when the series has ended.
fn replace_debounced(page: Page, route: Route) {
    let now_millis = scheduler::clock() / 1_000;
    let is_quiet = history(page).quiet_at.get() <= now_millis;
    history(page).quiet_at.set(now_millis + QUIET_MILLIS);

    // The stops of a story, the moves of a level and the answers on a sheet come one by one, and their URLs are cheap
    // to format.
    let is_sheet = matches!(route.overlay, Some(Overlay::Sheet(_)));
    // Only an entry with an id can get its last change afterwards.
    let lacks_id = history(page).entry.borrow().id.is_none();
    if is_quiet || lacks_id || is_sheet || page.has_lesson() || page.has_level() || page.is_in_viewer() {
        write(page, route, WriteMode::Replace);
    } else {
        update_later(page, QUIET_MILLIS);
    }
}

fn update_later(page: Page, milliseconds: u64) {
    let History { latest_timer, quiet_at, .. } = history(page);
    let timer = latest_timer.get() + 1;
    latest_timer.set(timer);
    set_behind(true);

    scheduler::later(milliseconds, move || {
        if latest_timer.get() == timer {
            quiet_at.set(0);
            untrack(|| update(page));
        }
    });
}

fn write(page: Page, route: Route, mode: WriteMode) {
    let id = EntryId::random();
    let Contents { fragment, link, state } = Contents::of(page, id, &route);

    let extras = entry_state::extras_digest(page);
    let current_link = EntryState::current().and_then(|state| state.link).unwrap_or_else(host::fragment);
    let is_other_run = link != current_link || extras != history(page).entry.borrow().extras;

    // An iframe shares the history of its host, and must not add entries to it.
    let pushes = mode == WriteMode::Push && is_other_run && host::is_top();
    let mode = if pushes { WriteMode::Push } else { WriteMode::Replace };
    let is_refused = !host::write_entry(mode, &(host::url_without_fragment() + &fragment), &state);

    // A rate limit passes, but a sandboxed iframe may refuse forever, so only a top-level page retries.
    if is_refused && host::is_top() {
        return update_later(page, RETRY_MILLIS);
    }

    let visit = page.visit.get_untracked();
    let written = Entry { fragment: host::fragment(), id: Some(id), route, visit, extras, ..Entry::default() };
    if let Some(old_id) = history(page).entry.replace(written).id {
        unwritten::forget(old_id);
    }
    set_behind(false);
}

/// The things to write into an entry.
struct Contents {
    fragment: String,
    /// The link to the screen, for which the fragment may only stand in.
    link: String,
    state: String,
}

impl Contents {
    fn of(page: Page, id: EntryId, route: &Route) -> Contents {
        let (link, text) = screen_route::fitted(route.clone());
        let stand_in = screen_route::stand_in(page, route).map(|stand_in| screen_route::fitted(stand_in).0);
        let state = entry_state::of(page, id, stand_in.as_ref().map(|_| link.as_str()), &text);
        Contents { fragment: stand_in.unwrap_or_else(|| link.clone()), link, state }
    }
}

/// Remembers the open run under the id of the page's entry.
fn keep_run(page: Page) {
    let Some(id) = history(page).entry.borrow().id else { return };
    // The run behind these layouts does not belong to their URL.
    if matches!(page.layout.get_untracked(), Layout::Missing | Layout::Library) {
        return;
    }

    let mut runs = history(page).left_runs.borrow_mut();
    runs.retain(|(left, _)| *left != id);
    if runs.len() == MAX_LEFT_RUNS {
        runs.remove(0);
    }
    runs.push((id, page.read(Playback::open_run)));
}

/// Tells tests whether the URL and the screen differ. They wait until the attribute is removed.
pub(super) fn set_behind(is_behind: bool) {
    host::mark("data-url-behind", is_behind.then_some(""));
}
