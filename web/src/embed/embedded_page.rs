//! The page as an embed: its parts, its height, and a pause while it is not visible.

use js_sys::{Array, Function, Reflect};
use leptos::prelude::*;
use leptos::wasm_bindgen::closure::Closure;
use leptos::wasm_bindgen::{JsCast, JsValue};

use super::post_message;
use crate::dom::events::on_window;
use crate::dom::{browser, js};
use crate::host::{self, scheduler};
use crate::signal::react;
use crate::state::embed_options::{CHART_FIGURE_HEIGHT, STAGED_HEIGHT, story_height};
use crate::state::learning::open_lesson::OpenLesson;
use crate::state::page::Page;
use crate::state::place::activity::Layout;
use crate::state::playback::Playback;

/// The height of the strip with a caption. `styles/embed.css` has the same value.
const CAPTION_HEIGHT: i32 = 72;

/// The width from which an embed has room for its caption without growing.
const MIN_WIDE_WIDTH: f64 = 600.0;

/// Sends the preferred height to the embedding page, and watches whether the embed is visible.
pub fn begin(page: Page) {
    let root = browser::root();
    if page.embed_options.readonly {
        browser::set(&root, "data-readonly", "");
    }
    if page.embed_options.raftscope {
        // Buttons name the keys of the page, which this embed does not have.
        browser::set(&root, "data-like", "raftscope");
    }

    let is_seeking = Memo::new(move |_| page.watch(Playback::is_seeking));
    react(move || {
        page.layout.track();
        is_seeking.track();
        browser::set(&root, "data-view", &page.fitted_embed_options().view());
        scheduler::later(0, move || report_height(page));
    });
    on_window("resize", move |_| report_height(page));

    // A browser without this observer may pause invisible frames itself.
    let _ = watch_visibility(page);
}

/// Starts an embed that still waits behind its poster (the play button) when the reader changes the run, so that the
/// change has an effect.
pub fn start_at_first_change(page: Page) {
    Effect::new(move || {
        page.version.track();
        if page.poster.get_untracked() && page.is_edited() && !host::reduced_motion() {
            untrack(|| page.play());
        }
    });
}

/// Sends the preferred height to the embedding page.
pub fn report_height(page: Page) {
    let width = host::width();
    if width > 0.0 && (post_message::has_sent_height(page) || is_complete(page)) {
        post_message::resize(page, preferred_height(page, width));
    }
}

/// Returns true once everything that decides the height is there, so that the text under the embed moves only once.
fn is_complete(page: Page) -> bool {
    // The caption comes with the sandbox's chunk.
    if page.layout.get_untracked() == Layout::Tools && browser::find(".late-part").is_some() {
        return false;
    }

    let wants_dashboard = page.embed_options.has_dashboard() || untrack(|| page.trial()).is_some();
    if wants_dashboard && page.layout.get_untracked() == Layout::Tools {
        return browser::find(".dashboard-content").is_some() && !page.read(Playback::is_seeking) && !is_opening();
    }
    !is_opening()
}

fn is_opening() -> bool {
    browser::root().has_attribute("data-opening")
}

fn preferred_height(page: Page, width: f64) -> i32 {
    if browser::root().has_attribute("data-slide") {
        // A slide has the aspect ratio 16:9.
        width as i32 * 9 / 16
    } else if page.embed_options.is_chart_figure {
        CHART_FIGURE_HEIGHT
    } else if page.embed_options.is_inline && (page.has_lesson() || page.can_open_in_viewer()) {
        // An experiment with the story must not move the text around it either.
        page.embed_options.inline_height(width as i32)
    } else if page.lesson.with_untracked(|lesson| lesson.as_ref().is_some_and(OpenLesson::is_plain)) {
        story_height(width as i32)
    } else if page.has_lesson() || page.has_level() || page.layout.get_untracked() == Layout::Whiteboard {
        STAGED_HEIGHT as i32
    } else if page.is_in_viewer() {
        story_height(width as i32)
    } else {
        untrack(|| page.fitted_embed_options()).height(width as i32) + extra_height(page, width)
    }
}

/// Measures the parts whose height depends on their text. They add to the embed, so that the picture stays whole.
fn extra_height(page: Page, width: f64) -> i32 {
    // The strip has the caption, or the reason for a pause.
    let mut strip = browser::find(".halt").map_or(0, |strip| js::number(&strip, "scrollHeight") as i32);
    if page.embed_options.has_caption && width >= MIN_WIDE_WIDTH {
        // In a wide embed, a caption of the usual height adds nothing, so the embed still fits the iframes that
        // existing pages have for it.
        strip = (strip - CAPTION_HEIGHT).max(0);
    }

    let notices = browser::all(".variant-notice, .view-error");
    let notices: i32 = notices.iter().map(|notice| js::number(notice, "offsetHeight") as i32).sum();
    let dashboard = browser::find(".dashboard-content").map_or(0, |content| content.scroll_height());
    strip + notices + dashboard
}

/// Pauses an embed that is scrolled out of view. `IntersectionObserver` is called by name, without its binding.
fn watch_visibility(page: Page) -> Result<(), JsValue> {
    let callback: Closure<dyn FnMut(Array)> = Closure::new(move |entries: Array| {
        let last = entries.get(entries.length().saturating_sub(1));
        set_away(page, !js::get(&last, "isIntersecting").is_truthy());
    });

    let constructor: Function = Reflect::get(&browser::window(), &"IntersectionObserver".into())?.dyn_into()?;
    let observer = Reflect::construct(&constructor, &Array::of1(callback.as_ref()))?;
    js::call(&observer, "observe", &[browser::root().into()]);

    // The observer must live as long as the page.
    callback.forget();
    Ok(())
}

/// Pauses an invisible embed, and continues when it is visible again.
fn set_away(page: Page, is_away: bool) {
    page.update(|model| model.is_away = is_away);
    if !is_away {
        scheduler::wake();
    }
}
