//! Presentation mode: sections that a clicker can reach, full screen, large type, and no controls for the presenter.
//! Also the sign for runs with fixed times.

use std::cell::RefCell;

use js_sys::Promise;
use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast;
use raft_core::Time;
use raft_sim_engine::timeline::go_to::{Goal, Stop};
use raft_sim_engine::world::World;
use wasm_bindgen_futures::JsFuture;

use super::text as texts;
use crate::dom::signal::react;
use crate::dom::{browser, js, scheduler};
use crate::embed::post_message;
use crate::state::activity::{Activity, Layout};
use crate::state::app_state::{Page, use_page};
use crate::state::fixed_times::sections_ahead;
use crate::text::language::t;
use crate::timeline::go_to::{Find, start_search};
use crate::timeline::text as timeline_text;

/// The simulated time in which the next section must start.
const FAR: Time = Time::seconds(600);

/// The theme to which the page returns after the presentation.
#[derive(Default)]
struct ThemeAfterwards(RefCell<Option<String>>);

/// The sandbox whose run is presented as a story, with the visit of this story.
#[derive(Default)]
struct SandboxAfterwards(RefCell<Option<(Activity, u32)>>);

/// Goes to the next or previous section and pauses there. Before the first section is the start.
pub fn section(page: Page, forward: bool) {
    page.pause();
    let what = timeline_text::kind(Stop::Section);
    let is_last = forward && !page.read(|playback| sections_ahead(playback.run()));
    if page.is_embed && (is_last || !forward && page.now() == Time::ZERO) {
        return post_message::turn_slide(page, forward);
    }
    if is_last {
        return page.inform(texts::NO_SECTION, texts::SECTIONS_ARE);
    }
    let goal = if forward { Goal::Next(Stop::Section) } else { Goal::Previous(Stop::Section) };
    let back = forward.then(|| page.world(World::events));
    let failing = timeline_text::none_after(what.into(), timeline_text::limit(FAR.0 / 1_000_000));
    start_search(page, goal, FAR, Find::Looks { what: what.into(), failing, back });
}

/// Starts or ends presentation mode. A run with stops is presented in the viewer, unless it is an experiment.
pub fn toggle(page: Page) {
    let starts = page.layout.get_untracked() != Layout::Present;
    let activity = untrack(|| page.activity());
    let afterwards = &page.state::<SandboxAfterwards>().0;
    if starts
        && activity.sandbox().is_some_and(|it| !it.is_in_viewer() && it.back.is_none())
        && page.can_open_in_viewer()
    {
        page.open_in_viewer(page.read(|playback| playback.stops_passed()));
        afterwards.replace(Some((activity, page.visit.get_untracked())));
    } else if let Some((sandbox, _)) = afterwards.take().filter(|(_, visit)| *visit == page.visit.get_untracked()) {
        page.leave_viewer_for(sandbox);
    }
    page.present(starts);
}

/// Gives the layout of a presentation the whole screen and the theme for projectors.
pub fn follow(page: Page) {
    react(move || {
        let root = browser::root();
        let starts = page.layout.get() == Layout::Present;
        if starts == root.has_attribute("data-present") {
            return;
        }
        let afterwards = page.state::<ThemeAfterwards>().0.replace(root.get_attribute("data-theme"));
        browser::set_or_remove(&root, "data-present", starts.then_some(""));
        browser::set_or_remove(&root, "data-theme", if starts { Some("projector") } else { afterwards.as_deref() });
        match (starts, is_full()) {
            (true, false) => enter_full(None),
            (false, true) => leave_full(),
            _ => {}
        }
        scheduler::soon(move || page.repaint());
    });
}

/// Keeps the theme that was chosen during the presentation.
pub fn keep_theme(page: Page) {
    page.state::<ThemeAfterwards>().0.replace(browser::root().get_attribute("data-theme"));
}

/// Switches between full screen and the window.
pub fn full_screen(page: Page) {
    if is_full() { leave_full() } else { enter_full(Some(page)) }
}

/// The two buttons of the help dialog: presentation mode and full screen.
#[component]
pub fn PresentationButtons() -> impl IntoView {
    let page = use_page();
    // The click must leave the dialog first.
    let close = move || page.leave_dialog(|| ());
    let presents = browser::root().has_attribute("data-present");
    let present = move |_| {
        close();
        toggle(page);
    };
    let full = move |_| {
        close();
        full_screen(page);
    };
    view! {
        <button aria-pressed=presents.to_string() on:click=present>
            {t(texts::PRESENT)}
        </button>
        <button aria-pressed=is_full().to_string() on:click=full>
            {t(texts::FULL_SCREEN)}
        </button>
    }
}

fn is_full() -> bool {
    js::get(&browser::document(), "fullscreenElement").is_truthy()
}

fn leave_full() {
    js::call(&browser::document(), "exitFullscreen", &[]);
}

/// Asks the browser for full screen. If the browser refuses, as in an embedded frame, a notice appears on the given
/// page.
fn enter_full(tells: Option<Page>) {
    let asked = js::call(&browser::root(), "requestFullscreen", &[]).dyn_into::<Promise>().ok();
    leptos::task::spawn_local(async move {
        let given = match asked {
            Some(asked) => JsFuture::from(asked).await.is_ok(),
            None => false,
        };
        if let (false, Some(page)) = (given, tells) {
            page.inform(texts::NO_FULL_SCREEN, "");
        }
    });
}
