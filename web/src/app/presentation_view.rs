//! The look of a presentation: full screen, the zoom and the theme for projectors. Its buttons are here too.

use std::cell::RefCell;

use js_sys::Promise;
use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;

use super::presentation::{present_story, toggle};
use super::text as texts;
use crate::dom::{browser, js};
use crate::host::scheduler;
use crate::signal::react;
use crate::state::page::{Page, use_page};
use crate::state::place::activity::Layout;
use crate::text::language::t;

/// The size at which a presentation is laid out. The zoom enlarges it until it fills the screen.
const LAYOUT_WIDTH: f64 = 960.0;

const LAYOUT_HEIGHT: f64 = 540.0;

/// The zoom is rounded down to this many steps per unit, which a float represents exactly.
const ZOOM_STEPS: f64 = 64.0;

/// The theme to which the page returns after the presentation; `None` for the system's theme.
#[derive(Default)]
struct ThemeAfterwards(RefCell<Option<String>>);

/// Gives the layout of a presentation the whole screen and the theme for projectors.
pub fn follow(page: Page) {
    react(move || {
        if page.layout.get() == Layout::Present {
            let workspace = page.workspace.get();
            set_zoom(workspace.width, workspace.height);
        }
    });

    react(move || {
        let root = browser::root();
        let is_presenting = page.layout.get() == Layout::Present;
        if is_presenting == root.has_attribute("data-present") {
            return;
        }

        // At the start this saves the user's theme, and at the end it returns the saved one.
        // The check above lets only a start or an end get here, so the two alternate.
        let afterwards = page.state::<ThemeAfterwards>().0.replace(root.get_attribute("data-theme"));
        browser::set_or_remove(&root, "data-present", is_presenting.then_some(""));
        browser::set_or_remove(
            &root,
            "data-theme",
            if is_presenting { Some("projector") } else { afterwards.as_deref() },
        );

        if is_presenting && !is_full_screen() {
            // A presentation also works in a window, so a refusal needs no notice.
            enter_full_screen(None);
        } else if !is_presenting && is_full_screen() {
            exit_full_screen();
        }
        scheduler::soon(move || page.repaint());
    });
}

/// Gives `www/styles/presentation.css` the zoom for a window.
fn set_zoom(width: f64, height: f64) {
    let fitting = (width / LAYOUT_WIDTH).min(height / LAYOUT_HEIGHT);
    // A rounding error must not leave the layout a fraction of a pixel less than its size.
    let zoom = ((fitting * ZOOM_STEPS).floor() / ZOOM_STEPS).max(1.0);
    js::call(&js::get(&browser::root(), "style"), "setProperty", &["--present-zoom".into(), zoom.into()]);
}

/// Keeps the theme that was chosen during the presentation.
pub fn keep_theme(page: Page) {
    page.state::<ThemeAfterwards>().0.replace(browser::root().get_attribute("data-theme"));
}

/// Switches between full screen and the window.
pub fn toggle_full_screen(page: Page) {
    if is_full_screen() { exit_full_screen() } else { enter_full_screen(Some(page)) }
}

/// The button in the sandbox's header. Beside the story editor, it starts at the story's beginning.
#[component]
pub fn PresentButton() -> impl IntoView {
    let page = use_page();
    let present = move |_| {
        if untrack(|| page.shows_story_editor()) && page.can_open_in_viewer() {
            present_story(page);
        } else {
            toggle(page);
        }
    };

    view! {
        <button class="quiet start-presentation" on:click=present>
            {t(texts::PRESENT)}
        </button>
    }
}

/// The two buttons of the help dialog: presentation mode and full screen.
#[component]
pub fn PresentationButtons() -> impl IntoView {
    let page = use_page();
    // `leave_dialog` removes the dialog only after this click has been handled.
    let close = move || page.leave_dialog(|| ());

    let is_presenting = browser::root().has_attribute("data-present");
    let present = move |_| {
        close();
        toggle(page);
    };
    let switch_full_screen = move |_| {
        close();
        toggle_full_screen(page);
    };

    view! {
        <button aria-pressed=is_presenting.to_string() hidden=page.has_level() on:click=present>
            {t(texts::PRESENT)}
        </button>
        <button aria-pressed=is_full_screen().to_string() on:click=switch_full_screen>
            {t(texts::FULL_SCREEN)}
        </button>
    }
}

fn is_full_screen() -> bool {
    js::get(&browser::document(), "fullscreenElement").is_truthy()
}

fn exit_full_screen() {
    js::call(&browser::document(), "exitFullscreen", &[]);
}

/// Asks the browser for full screen. If it refuses, as it may in an iframe, `page_to_notify` shows a notice.
fn enter_full_screen(page_to_notify: Option<Page>) {
    let request = js::call(&browser::root(), "requestFullscreen", &[]).dyn_into::<Promise>().ok();
    leptos::task::spawn_local(async move {
        let is_granted = match request {
            Some(request) => JsFuture::from(request).await.is_ok(),
            None => false,
        };
        if !is_granted && let Some(page) = page_to_notify {
            page.inform(texts::NO_FULL_SCREEN, "");
        }
    });
}
