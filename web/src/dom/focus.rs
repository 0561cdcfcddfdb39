//! Keeps the keyboard focus in the page when the focused element is removed, hidden or disabled.
//!
//! The browser would drop it to the body, where a screen reader loses its place. Instead, it goes to the first of:
//!
//! 1. the element that now has the same id;
//! 2. in a card, menu or dialog, its part with the class `first`, or the control that opened it if it has closed;
//! 3. the nearest region around the element, or the `main` of a new layout.
//!
//! The last two are *substitutes*. A neighbouring button would be a worse one than a region, because the next Space or
//! Enter would press it.

use std::cell::{Cell, RefCell};
use std::iter::successors;

use leptos::wasm_bindgen::JsCast;
use leptos::wasm_bindgen::closure::Closure;
use leptos::web_sys::{Element, MutationObserver, MutationObserverInit};

use super::events::on_window;
use super::{browser, js};
use crate::host::scheduler;

const CARDS: &str = "dialog, [role=dialog], .dropdown-sheet, .message-card";
const REGIONS: &str = "[tabindex], main, section, aside, nav, header, footer";
/// The elements that never inherit the focus: they would swallow the page's keys, and open a phone's keyboard.
const FIELDS: &str = "input, textarea";
/// The attribute of a region that is focusable only while it has the focus.
const TEMPORARY_TABINDEX: &str = "data-holds-focus";

#[derive(Default)]
struct Keeper {
    is_embed: Cell<bool>,
    /// The focused element and its ancestors, which a removed element no longer knows.
    path: RefCell<Vec<Element>>,
    /// The last focused element outside all cards.
    opener: RefCell<Option<Element>>,
    /// True while the focus is on a substitute that the user has not chosen. Each `focusin` clears it, so `recover`
    /// sets it only after it has moved the focus.
    is_on_substitute: Cell<bool>,
    /// Watches the elements of `path`, to notice when the focused one goes away.
    observer: RefCell<Option<MutationObserver>>,
}

thread_local! {
    static KEEPER: Keeper = Keeper::default();
}

/// Starts to keep the focus.
pub fn keep(is_embed: bool) {
    // Only Chromium fires `focusout` for a removed element.
    let on_change = Closure::<dyn FnMut()>::new(recover_soon).into_js_value();
    KEEPER.with(|keeper| {
        keeper.is_embed.set(is_embed);
        keeper.observer.replace(MutationObserver::new(on_change.unchecked_ref()).ok());
    });

    on_window("focusin", |event| KEEPER.with(|keeper| keeper.remember(browser::target(&event))));
    on_window("focusout", |_| recover_soon());
}

/// Returns true unless the focus is where the user or a view has put it.
pub fn is_vacant() -> bool {
    focused().is_none() || KEEPER.with(|keeper| keeper.is_on_substitute.get())
}

/// Focuses the next thing to do, which is about to appear, if the focus is vacant by then.
pub fn suggest(next: impl FnOnce() -> Option<Element> + 'static) {
    scheduler::soon(move || {
        KEEPER.with(Keeper::recover);
        if is_vacant()
            && KEEPER.with(Keeper::may_take_focus)
            && let Some(element) = next()
        {
            browser::focus_in_place(&element);
        }
    });
}

/// Recovers a lost focus after a frame, in which a view can move the focus itself.
fn recover_soon() {
    if focused().is_none_or(|element| matches(&element, ":disabled, [hidden]") || is_folded_away(&element)) {
        scheduler::soon(|| KEEPER.with(Keeper::recover));
    }
}

impl Keeper {
    fn may_take_focus(&self) -> bool {
        browser::may_take_focus(self.is_embed.get())
    }

    /// Records the element that has the focus now, and starts to watch it.
    fn remember(&self, element: Option<Element>) {
        let path: Vec<_> = successors(element.clone(), |part| part.parent_element()).collect();
        // Their subtrees are not observed, so that drawing the picture does not wake the observer.
        self.observe(&path, &MutationObserverInit::new());

        self.is_on_substitute.set(false);
        if !path.iter().any(|part| matches(part, CARDS)) {
            self.opener.replace(element.clone());
        }

        let previous = self.path.replace(path).into_iter().next();
        if previous != element
            && let Some(previous) = previous
        {
            release_region(&previous);
        }
    }

    /// Watches the children and attributes of these elements, instead of the earlier ones.
    fn observe(&self, elements: &[Element], options: &MutationObserverInit) {
        let Some(observer) = &*self.observer.borrow() else { return };
        observer.disconnect();

        options.set_child_list(true);
        options.set_attributes(true);
        for element in elements {
            let _ = observer.observe_with_options(element, options);
        }
    }

    /// Passes a lost focus on, in the order that the module's documentation lists.
    fn recover(&self) {
        // Moving the focus calls `remember` at once, so no borrow may be held meanwhile.
        let path = self.path.borrow().clone();
        let Some(lost) = path.first() else { return };
        if focused().as_ref().is_some_and(is_usable) {
            return;
        }

        // An element that is still there was left on purpose, for example by a click on the background.
        if is_usable(lost) || !self.may_take_focus() {
            return self.remember(None);
        }

        if try_focus(self_or_replacement(lost)) {
            return;
        }
        if self.focus_nearest_substitute(&path) {
            self.is_on_substitute.set(true);
            return;
        }

        // The new layout is still loading, so try again after any change of the page.
        let everything = MutationObserverInit::new();
        everything.set_subtree(true);
        self.observe(&[browser::root()], &everything);
    }

    fn focus_nearest_substitute(&self, path: &[Element]) -> bool {
        for ancestor in path {
            if self.focus_substitute(ancestor) {
                return true;
            }
        }
        try_focus_region(browser::find("main"))
    }

    /// Focuses the substitute that an ancestor of the lost element offers. Returns false if it has none.
    fn focus_substitute(&self, ancestor: &Element) -> bool {
        if !matches(ancestor, CARDS) {
            return matches(ancestor, REGIONS) && try_focus_region(self_or_replacement(ancestor));
        }

        let first = ancestor.query_selector(".first").ok().flatten();
        let opener = self.opener.borrow().as_ref().and_then(self_or_replacement);
        try_focus(first) || try_focus_region(self_or_replacement(ancestor)) || try_focus(opener)
    }
}

fn focused() -> Option<Element> {
    browser::document().active_element().filter(|element| element.tag_name() != "BODY")
}

fn matches(element: &Element, selector: &str) -> bool {
    element.matches(selector).unwrap_or(false)
}

/// Returns true if an element is rendered, visible and enabled.
fn is_usable(element: &Element) -> bool {
    let has_box = js::number(&js::call(element, "getClientRects", &[]), "length") > 0.0;
    let is_visible = browser::computed_style(element, "visibility") == "visible";
    has_box && is_visible && !is_folded_away(element) && !matches(element, ":disabled")
}

/// Returns true for the content of a closed `<details>`, which keeps its box in Chromium.
fn is_folded_away(element: &Element) -> bool {
    browser::closest(element, "details:not([open]) > :not(summary)").is_some()
}

/// Returns the element, or the one with its id that has replaced it.
fn self_or_replacement(element: &Element) -> Option<Element> {
    if element.is_connected() {
        return Some(element.clone());
    }
    browser::document().get_element_by_id(&element.get_attribute("id")?)
}

/// Focuses a usable element that is no field. Returns true if it then has the focus.
fn try_focus(element: Option<Element>) -> bool {
    let Some(element) = element else { return false };
    if !is_usable(&element) || matches(&element, FIELDS) {
        return false;
    }

    browser::focus_in_place(&element);
    focused() == Some(element)
}

/// Makes a region focusable if necessary, and tries to focus it.
fn try_focus_region(region: Option<Element>) -> bool {
    if let Some(region) = &region
        && is_usable(region)
        && !region.has_attribute("tabindex")
    {
        let _ = region.set_attribute("tabindex", "-1");
        let _ = region.set_attribute(TEMPORARY_TABINDEX, "");
    }
    try_focus(region)
}

/// Removes a temporary `tabindex`, with which a region would take the focus at each click on its background.
fn release_region(region: &Element) {
    if region.has_attribute(TEMPORARY_TABINDEX) {
        let _ = region.remove_attribute("tabindex");
        let _ = region.remove_attribute(TEMPORARY_TABINDEX);
    }
}
