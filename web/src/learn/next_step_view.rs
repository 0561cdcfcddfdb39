//! The sentence under the picture, and the button for the next deed.

use leptos::prelude::*;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Who, text};

use super::next_step::{Deed, Hint, hint, wall};
use super::{course_view, library_text};
use crate::state::activity::Layout;
use crate::state::app_state::{Dialog, Page, use_page};
use crate::state::sentence::PointingSentence;
use crate::text::common;
use crate::text::language::t;

/// Returns the hint for the present moment.
pub fn present(page: Page) -> Memo<Hint> {
    Memo::new(move |_| {
        // A sentence changes in the same frame as the roles in the picture.
        page.cluster.track();
        page.watch(|playback| hint(playback.world(), page.tried.get()))
    })
}

/// The sentence and its button in one line, for the layout with all tools.
#[component]
pub fn HintLine() -> impl IntoView {
    let hint = present(use_page());
    view! {
        <div class="hint">
            <HintSentence hint />
            <DeedButton hint is_main=false />
        </div>
    }
}

/// The sentence about the present moment.
#[component]
pub fn HintSentence(hint: Memo<Hint>) -> impl IntoView {
    let page = use_page();
    // The cards of a lens, a violation and an exercise take the place of this sentence.
    let is_shown = Memo::new(move |_| {
        let is_exercise = page.watch(|playback| !playback.scenario().goals.is_empty());
        // With all tools, a cluster in which nothing happens would be pale for good.
        let is_idle = page.layout.get() == Layout::Tools && hint.with(|hint| hint.is_quiet);
        !is_exercise
            && !is_idle
            && page.lens.with(Option::is_none)
            && page.cluster.with(|cluster| cluster.broken.is_empty())
    });
    let text = move || hint.with(|hint| hint.says.clone());
    view! {
        <p class="says">
            <PointingSentence text leads=is_shown is_modest=true />
        </p>
    }
}

/// The button for the next deed. It stays while the deed is not due, so that it keeps the focus.
#[component]
pub fn DeedButton(
    hint: Memo<Hint>,
    /// True for the filled button of a layout. In a paused run, it lets the reader continue until the deed is due.
    is_main: bool,
) -> impl IntoView {
    let page = use_page();
    // A reader with all tools can end a fault at any time.
    let is_due =
        move || hint.with(|hint| hint.is_due || !is_main && matches!(hint.deed, Deed::Heal | Deed::Restart(_)));
    let continues = move || is_main && !is_due() && !page.playing.get();
    let deed = move || hint.with(|hint| hint.deed);
    let words = move || if continues() { t(common::GO_ON) } else { t(words(page, deed())) };
    let waits = move || (!is_due() && !continues()).to_string();
    let press = move |_| {
        if untrack(is_due) {
            carry_out(page, untrack(deed), is_main);
        } else if is_main {
            page.play();
        }
    };
    view! {
        <button class=if is_main { "deed-button primary" } else { "deed-button" } aria-disabled=waits on:click=press>
            {words}
        </button>
    }
}

fn words(page: Page, deed: Deed) -> Text {
    match deed {
        Deed::Write => text!("Write x={value}", value = new_value(page)),
        Deed::CrashLeader => text!("Crash the leader"),
        Deed::Restart(id) => text!("Restart {server}", server = id),
        Deed::Wall => text!("Build a wall"),
        Deed::Heal => text!("Repair the network"),
        Deed::Course => library_text::START.into(),
        Deed::Share => text!("Share this run"),
    }
}

/// Returns a value for x that differs from the present one.
fn new_value(page: Page) -> u32 {
    let present = page.watch(|playback| playback.world().leading()?.store()?.value("x")?.parse::<u16>().ok());
    page.next_value().max(u32::from(present.unwrap_or(0)) + 1)
}

/// Carries out a deed. `plays` also lets time run, so that the reader sees its effect.
fn carry_out(page: Page, deed: Deed, plays: bool) {
    match deed {
        Deed::Write => {
            let value = new_value(page);
            page.update(|model| model.written = value - 1);
            page.write_next(None);
        }
        Deed::CrashLeader => page.crash_leader(),
        Deed::Restart(id) => _ = page.act(Action::Restart(Who::Server(id))),
        Deed::Wall => _ = page.act(page.world(wall)),
        Deed::Heal => page.heal(),
        Deed::Course => {
            page.go(course_view::next_lesson());
            return;
        }
        Deed::Share => return page.dialog.set(Some(Dialog::Share)),
    }
    if plays {
        page.play();
    }
}
