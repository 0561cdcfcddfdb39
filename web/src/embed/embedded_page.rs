//! The page as an embed: its parts, its height, a mistake in its text, and a pause while it is not visible.

use js_sys::{Array, Function, Reflect};
use leptos::prelude::*;
use leptos::wasm_bindgen::closure::Closure;
use leptos::wasm_bindgen::{JsCast, JsValue};
use raft_sim_scenario::ParseError;

use super::post_message;
use crate::dom::events::on_window;
use crate::dom::signal::react;
use crate::dom::{browser, js, scheduler};
use crate::state::activity::Layout;
use crate::state::app_state::Page;
use crate::state::embed_options::{STAGED_HEIGHT, story_height};
use crate::text::common;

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
    react(move || {
        page.layout.track();
        browser::set(&root, "data-view", &page.fitted_embed_options().view());
        scheduler::later(0, move || report_height(page));
    });
    on_window("resize", move |_| report_height(page));
    // A browser without this observer may pause invisible frames itself.
    let _ = watch_view(page);
}

/// Starts an embed that still waits behind its poster when the reader changes the run, so that the change has an effect.
pub fn start_at_first_change(page: Page) {
    Effect::new(move || {
        page.version.track();
        if page.poster.get_untracked() && page.is_edited() && !browser::reduced_motion() {
            untrack(|| page.play());
        }
    });
}

/// Shows the mistake in the text of an embed, with the whole line for its author.
pub fn show_mistake(page: Page, text: &str, mistake: &ParseError) {
    let line = text.lines().nth((mistake.line as usize).saturating_sub(1)).unwrap_or_default();
    page.show_error("This scenario cannot be read.", common::mistake_there(mistake), line.trim());
}

/// `styles/embed.css` has the same value.
const CAPTION_HEIGHT: i32 = 72;

/// Lets the notice stand in place of an embed whose own text did not open.
pub fn set_unread(page: Page, is_unread: bool) {
    browser::set_or_remove(&browser::root(), "data-unread", (page.is_embed && is_unread).then_some(""));
}

/// Sends the preferred height. The strip with the reason for a pause adds to it, so that the picture stays whole. A
/// wide embed has room for its caption, and keeps the height of the frames that other pages have.
pub fn report_height(page: Page) {
    let width = browser::width();
    if width > 0.0 && browser::root().has_attribute("data-slide") {
        post_message::resize(page, width as i32 * 9 / 16);
    } else if width > 0.0 {
        let is_staged = page.has_lesson() || page.has_level() || page.layout.get_untracked() == Layout::Whiteboard;
        let strip = browser::find(".halt").map_or(0, |strip| js::number(&strip, "scrollHeight") as i32);
        let strip =
            if page.embed_options.has_caption && width >= 600.0 { (strip - CAPTION_HEIGHT).max(0) } else { strip };
        let notices = browser::all(".variant-notice, .view-error");
        let notices: i32 = notices.iter().map(|notice| js::number(notice, "offsetHeight") as i32).sum();
        let dashboard = browser::find(".dashboard-content").map_or(0, |content| content.scroll_height());
        let height = if is_staged {
            STAGED_HEIGHT as i32
        } else if page.is_in_viewer() {
            story_height(width as i32)
        } else {
            untrack(|| page.fitted_embed_options()).height(width as i32) + strip + notices + dashboard
        };
        post_message::resize(page, height);
    }
}

/// Pauses an embed that is scrolled out of view. `IntersectionObserver` is called by name, without its binding.
fn watch_view(page: Page) -> Result<(), JsValue> {
    let look: Closure<dyn FnMut(Array)> = Closure::new(move |seen: Array| {
        let last = seen.get(seen.length().saturating_sub(1));
        set_away(page, !js::get(&last, "isIntersecting").is_truthy());
    });
    let make: Function = Reflect::get(&browser::window(), &"IntersectionObserver".into())?.dyn_into()?;
    let observer = Reflect::construct(&make, &Array::of1(look.as_ref()))?;
    js::call(&observer, "observe", &[browser::root().into()]);
    // The observer must live as long as the page.
    look.forget();
    Ok(())
}

/// Pauses an invisible embed, and continues when it is visible again.
fn set_away(page: Page, is_away: bool) {
    page.update(|model| model.is_away = is_away);
    if !is_away {
        scheduler::wake();
    }
}
