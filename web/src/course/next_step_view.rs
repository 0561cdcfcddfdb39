//! The sentence under the picture, and the button for the next deed.

use leptos::prelude::*;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Who, text};

use super::next_step::{Deed, Hint, hint, wall};
use super::text as course_text;
use crate::components::sentence::PointingSentence;
use crate::state::app_state::{Dialog, Page, use_page};
use crate::state::chapter_link;
use crate::text::common;
use crate::text::language::t;

/// Returns the hint for the present moment.
pub fn present(page: Page) -> Memo<Hint> {
    Memo::new(move |_| {
        // A sentence changes in the same frame as the roles in the picture.
        page.cluster.track();
        page.watch(|playback| hint(playback, page.tried.get()))
    })
}

/// The sentence about the present moment.
#[component]
pub fn HintSentence(hint: Memo<Hint>) -> impl IntoView {
    let text = move || hint.with(|hint| hint.says.clone());
    view! {
        <p class="says">
            <PointingSentence text is_modest=true />
        </p>
    }
}

/// The button for the next deed. It stays while the deed is not due, so that it keeps the focus.
#[component]
pub fn DeedButton(hint: Memo<Hint>) -> impl IntoView {
    let page = use_page();
    let is_due = move || hint.with(|hint| hint.is_due);
    // In a paused run, it lets the reader continue until the deed is due.
    let continues = move || !is_due() && !page.playing.get();
    let deed = move || hint.with(|hint| hint.deed);
    let words = move || if continues() { t(common::GO_ON) } else { t(words(page, deed())) };
    let waits = move || (!is_due() && !continues()).to_string();
    let press = move |_| {
        if untrack(is_due) {
            carry_out(page, untrack(deed));
        } else {
            page.play();
        }
    };
    view! {
        <button class="deed-button primary" aria-disabled=waits on:click=press>
            {words}
        </button>
    }
}

fn words(page: Page, deed: Deed) -> Text {
    match deed {
        Deed::Write => page.write_label(),
        Deed::CrashLeader => text!("Crash the leader"),
        Deed::Restart(id) => text!("Restart {server}", server = id),
        Deed::Wall => text!("Partition the network"),
        Deed::Heal => text!("Heal the network"),
        Deed::Course => course_text::START.into(),
        Deed::Share => text!("Share this run"),
    }
}

/// Carries out a deed and lets time run, so that the reader sees its effect.
fn carry_out(page: Page, deed: Deed) {
    match deed {
        Deed::Write => page.write_next(None),
        Deed::CrashLeader => page.crash_leader(),
        Deed::Restart(id) => _ = page.act(Action::Restart(Who::Server(id))),
        Deed::Wall => _ = page.act(page.world(wall)),
        Deed::Heal => page.heal(),
        Deed::Course => {
            page.go(chapter_link::next_lesson());
            return;
        }
        Deed::Share => return page.dialog.set(Some(Dialog::Share)),
    }
    page.play();
}
