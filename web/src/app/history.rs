//! Keeps the browser's URL in step with the screen. Nothing else writes to the history.
//!
//! Another place adds an entry, and an action or a pause replaces the current one. An embed does neither.

use std::cell::{Cell, RefCell};

use leptos::prelude::*;
use leptos::wasm_bindgen::JsValue;
use raft_sim_engine::share_link::MAX_LINK;
use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_engine::timeline::Branch;
use raft_sim_scenario::labels::Labelled;

use super::screen_route::{self, dialog_of};
use crate::dom::signal::react;
use crate::dom::{browser, js, scheduler};
use crate::state::activity::Layout;
use crate::state::app_state::Page;
use crate::state::playback::Playback;

/// The milliseconds of quiet after which a series of changes is written. Browsers limit the rate of these writes.
const QUIET_TIME: u64 = 350;

/// The milliseconds before another attempt if the browser refuses a write.
const RETRY_TIME: u64 = 3_000;

/// The number of left runs that stay in memory.
const MAX_LEFT_RUNS: usize = 32;

/// The way in which the user comes to a route.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Arrival {
    /// The browser is there already: after a load, Back, Forward or a typed URL.
    Url,
    /// By an action on the page, which the URL has to follow.
    Action,
}

/// The current entry of the browser's history.
#[derive(Clone, Default)]
struct Entry {
    fragment: String,
    /// The route of the screen for which the fragment stands. A link keeps its own spelling until the screen changes.
    route: Route,
    /// The value of `Page::visit`.
    visit: u32,
}

/// The parts of a run that no URL contains. Back and Forward restore them while the tab stays open.
#[derive(Clone)]
pub struct LeftRun {
    fragment: String,
    /// The run, with the answers of a program or a recording.
    pub run: Labelled,
    branch_name: String,
    branches: Vec<Branch>,
    is_live: bool,
    is_recording: bool,
}

impl LeftRun {
    /// Adds these parts to the reopened run.
    pub fn restore(&self, page: Page) {
        page.update(|model| {
            (model.playback.has_live_program, model.playback.is_recording) = (self.is_live, self.is_recording)
        });
        page.restore_branches(&self.branch_name, self.branches.iter().cloned());
    }
}

#[derive(Default)]
struct History {
    entry: RefCell<Entry>,
    left_runs: RefCell<Vec<LeftRun>>,
    /// The number of the latest request to open a route.
    requests: Cell<u32>,
    /// True until this request is on the screen. The states in between get no entry.
    is_opening: RwSignal<bool>,
    /// The value of `Page::visit` at which this request was suspended.
    suspended_at: Cell<Option<u32>>,
    /// The real time in milliseconds before which a change of the run is not written.
    quiet_at: Cell<u64>,
    /// The number of the latest timer. Earlier ones do nothing.
    timers: Cell<u32>,
}

fn history(page: Page) -> &'static History {
    page.state()
}

/// Writes the URL and the title after each change of the screen.
pub fn follow(page: Page) {
    // A run that plays has a new moment all the time, and its URL waits for the next action or pause.
    let paused_at = Memo::new(move |_| (!page.playing.get()).then(|| page.moment.get()));
    let position = Memo::new(move |_| page.bookmark.with(|it| it.as_ref().map(|it| it.position)));
    react(move || {
        let title = screen_route::title(page);
        // Tracking alone would never compute the memo.
        paused_at.get();
        position.get();
        page.version.track();
        page.pace.track();
        page.contrast.track();
        page.language.track();
        if !history(page).is_opening.get() {
            untrack(|| update(page));
            // After the new entry, so that the last one keeps its title.
            browser::document().set_title(&title);
        }
    });
}

/// Stops writing until [`end_opening`]. Returns the number of the request.
pub fn begin_opening(page: Page, arrival: Arrival) -> u32 {
    let history = history(page);
    match arrival {
        Arrival::Action => leave(page),
        Arrival::Url if history.requests.get() > 0 && !is_behind() => keep_run(page),
        Arrival::Url => {}
    }
    mark_behind(true);
    history.is_opening.set(true);
    history.suspended_at.set(None);
    history.requests.set(history.requests.get() + 1);
    history.requests.get()
}

/// Returns true if this is the latest request, and has not ended.
pub fn is_opening(page: Page, request: u32) -> bool {
    history(page).is_opening.get_untracked() && history(page).requests.get() == request
}

/// Lets the URL follow the screen while an action waits for a download.
pub fn suspend_opening(page: Page) {
    history(page).suspended_at.set(Some(page.visit.get_untracked()));
    end_opening(page, Arrival::Action);
}

/// Continues a request. Returns false if it has ended, or if the user has gone to another place.
pub fn resume_opening(page: Page, request: u32) -> bool {
    let history = history(page);
    if history.requests.get() == request && history.suspended_at.take() == Some(page.visit.get_untracked()) {
        leave(page);
        mark_behind(true);
        history.is_opening.set(true);
    }
    is_opening(page, request)
}

/// Lets the URL follow the screen again.
pub fn end_opening(page: Page, arrival: Arrival) {
    let mut entry = history(page).entry.borrow_mut();
    // A URL that was overtaken or given up keeps its entry, so the screen needs a new one.
    if entry.fragment != browser::fragment() {
        *entry = Entry { fragment: browser::fragment(), ..Entry::default() };
    }
    if arrival == Arrival::Url && !page.is_embed {
        entry.route = untrack(|| screen_route::route(page, screen_route::overlay(page), false));
        entry.visit = page.visit.get_untracked();
    }
    history(page).is_opening.set(false);
}

/// Writes the present moment into the current entry, so that Back returns to it.
pub fn leave(page: Page) {
    let Some(entry) = writable_entry(page).filter(|entry| entry.visit == page.visit.get_untracked()) else { return };
    let route = untrack(|| screen_route::route(page, entry.route.overlay.clone(), true));
    if route != entry.route {
        write(page, route, false);
    }
    keep_run(page);
}

/// Returns the run that this tab has left at the current entry.
pub fn left_run(page: Page) -> Option<LeftRun> {
    let fragment = browser::fragment();
    // A URL without a place can mean another run by now.
    let is_run = is_own_entry() && !fragment.is_empty();
    history(page).left_runs.borrow().iter().rfind(|left| is_run && left.fragment == fragment).cloned()
}

/// Returns true if this tab has written the current entry, also before a reload.
pub fn is_own_entry() -> bool {
    js::get(&browser_history(), "state").is_string()
}

/// Returns the text that was too large for the URL. The browser stores it with the entry, and deletes both together.
pub fn stored_text() -> Option<String> {
    js::get(&browser_history(), "state").as_string().filter(|text| !text.is_empty())
}

/// Returns the current entry, unless the browser has moved to another one that the page has not opened yet.
fn writable_entry(page: Page) -> Option<Entry> {
    let is_held = page.is_embed || history(page).is_opening.get_untracked() || browser::has_stopped();
    Some(history(page).entry.borrow().clone()).filter(|entry| !is_held && entry.fragment == browser::fragment())
}

fn update(page: Page) {
    let Some(entry) = writable_entry(page) else { return };
    let route = screen_route::route(page, screen_route::overlay(page), false);
    let dialog = |route: &Route| route.overlay.as_ref().and_then(dialog_of);
    if entry.visit != page.visit.get() || dialog(&entry.route) != dialog(&route) {
        leave(page);
        return write(page, route, true);
    }
    // A run that waits for a program has not reached its moment yet.
    if route == entry.route || page.read(Playback::needs_program) {
        return mark_behind(false);
    }
    let now = scheduler::clock() / 1_000;
    let is_quiet = history(page).quiet_at.replace(now + QUIET_TIME) <= now;
    // Stops and moves come one by one, and are quick to print.
    if is_quiet || page.has_lesson() || page.has_level() || page.is_in_viewer() {
        write(page, route, false);
    } else {
        update_later(page, QUIET_TIME);
    }
}

fn update_later(page: Page, milliseconds: u64) {
    let History { timers, quiet_at, .. } = history(page);
    let timer = timers.get() + 1;
    timers.set(timer);
    mark_behind(true);
    scheduler::later(milliseconds, move || {
        if timers.get() == timer {
            quiet_at.set(0);
            untrack(|| update(page));
        }
    });
}

fn write(page: Page, route: Route, is_new_place: bool) {
    let href = browser::window().location().href().unwrap_or_default();
    let base = href.split('#').next().unwrap_or_default();
    let (fragment, stored) = fitted(route.clone(), MAX_LINK.saturating_sub(base.len()));
    // An iframe shares the history of its host.
    let adds = is_new_place && fragment != browser::fragment() && browser::is_top();
    let arguments = js_sys::Array::of3(&stored.into(), &"".into(), &[base, &fragment].concat().into());
    let method = js::function(&browser_history(), if adds { "pushState" } else { "replaceState" });
    let is_refused = method.is_none_or(|method| method.apply(&browser_history(), &arguments).is_err());
    // A sandboxed iframe may refuse for good.
    if is_refused && browser::is_top() {
        return update_later(page, RETRY_TIME);
    }
    history(page).entry.replace(Entry { fragment: browser::fragment(), route, visit: page.visit.get_untracked() });
    mark_behind(false);
}

/// Returns a fragment of at most this many bytes, and the text that it leaves out.
fn fitted(mut route: Route, max_bytes: usize) -> (String, String) {
    let fragment = route.to_string();
    let text = match &route.place {
        _ if fragment.len() <= max_bytes => return (fragment, String::new()),
        // A whole run is worth more than a second one as its way back.
        _ if route.back.take_if(|back| matches!(back.place, Place::Scenario(_) | Place::Text(_))).is_some() => {
            return fitted(route, max_bytes);
        }
        Place::Scenario(run) => run.format(),
        Place::Text(text) => text.clone(),
        _ => return (fragment, String::new()),
    };
    (Route { place: Place::Large(screen_route::id_of(&text)), ..route }.to_string(), text)
}

fn keep_run(page: Page) {
    let left = page.read(|playback| LeftRun {
        fragment: history(page).entry.borrow().fragment.clone(),
        run: playback.labelled(),
        branch_name: playback.name().into(),
        branches: playback.branches().into(),
        is_live: playback.has_live_program,
        is_recording: playback.is_recording,
    });
    let mut runs = history(page).left_runs.borrow_mut();
    if runs.len() == MAX_LEFT_RUNS {
        runs.remove(0);
    }
    // The run behind these layouts does not belong to their URL.
    if !matches!(page.layout.get_untracked(), Layout::Missing | Layout::Library) {
        runs.push(left);
    }
}

/// The attribute of the element `html` while the URL and the screen differ. Browser tests wait for its end.
const BEHIND: &str = "data-url-behind";

fn mark_behind(is_behind: bool) {
    browser::set_or_remove(&browser::root(), BEHIND, is_behind.then_some(""));
}

fn is_behind() -> bool {
    browser::root().has_attribute(BEHIND)
}

fn browser_history() -> JsValue {
    js::get(&browser::window(), "history")
}
