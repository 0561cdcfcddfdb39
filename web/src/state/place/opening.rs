//! The opening of a route, which can take several downloads. The states in between get no entry in the history.
//!
//! ```text
//!         begin                suspend
//! Done ──────────▶ Underway ────────────▶ Suspended
//!      ◀──────────          ◀────────────
//!          end                 resume
//! ```
//!
//! [`begin`] works in every state, and replaces the request before it. `app/url.rs` makes the transitions.

use std::cell::Cell;

use super::history;
use crate::signal::*;
use crate::state::page::Page;

/// The way in which the user comes to a route.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Arrival {
    /// The browser is there already: after a load, Back, Forward or a typed URL.
    Url,
    /// By an action on the page, which the URL has to follow.
    Action,
}

/// A request to open a route. They count from 1.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RequestId(u32);

impl RequestId {
    /// Returns true for the request with which the page has started.
    pub fn is_first(self) -> bool {
        self.0 == 1
    }
}

/// The state of the latest request.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
enum Opening {
    /// It has ended, and the URL follows the screen.
    #[default]
    Done,
    /// Its route is on the way to the screen, and the URL waits for it.
    Underway(RequestId),
    /// An action waits for a download. The user can go on working in its place, so the URL follows the screen.
    Suspended {
        request: RequestId,
        /// The value of `Page::visit`. The request has ended if the user has left this place.
        visit: u32,
    },
}

#[derive(Default)]
struct Requests {
    opening: RwSignal<Opening>,
    count: Cell<u32>,
}

fn opening(page: Page) -> RwSignal<Opening> {
    page.state::<Requests>().opening
}

/// Begins a request, and stops writing the history until it ends.
pub fn begin(page: Page, arrival: Arrival) -> RequestId {
    let count = &page.state::<Requests>().count;
    count.update(|count| count + 1);
    let request = RequestId(count.get());

    match arrival {
        Arrival::Action => history::leave(page),
        Arrival::Url => history::change_entry(page),
    }
    set_underway(page, request);
    request
}

/// Lets the URL follow the screen while an action waits for a download.
pub fn suspend(page: Page, request: RequestId) {
    history::arrive(page, Arrival::Action);
    opening(page).set(Opening::Suspended { request, visit: page.visit.get_untracked() });
}

/// Continues a request. Returns false if it has ended, or if the user has gone to another place.
pub fn resume(page: Page, request: RequestId) -> bool {
    let waits_here = Opening::Suspended { request, visit: page.visit.get_untracked() };
    if opening(page).get_untracked() == waits_here {
        history::leave(page);
        set_underway(page, request);
    }
    is_on_its_way(page, request)
}

/// Ends the request that is underway, and lets the URL follow the screen again.
pub fn end(page: Page, arrival: Arrival) {
    history::arrive(page, arrival);
    opening(page).set(Opening::Done);
}

fn set_underway(page: Page, request: RequestId) {
    history::set_behind(true);
    opening(page).set(Opening::Underway(request));
}

/// Returns true if this request is underway.
pub fn is_on_its_way(page: Page, request: RequestId) -> bool {
    opening(page).get_untracked() == Opening::Underway(request)
}

/// Returns true if any request is underway, and subscribes to that.
pub fn is_underway(page: Page) -> bool {
    matches!(opening(page).get(), Opening::Underway(_))
}
