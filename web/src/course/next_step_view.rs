//! The sentence under the picture, and the button for the next action.

use leptos::prelude::*;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Who, text};

use super::next_step::{Hint, Pointer, TourAction, hint, wall};
use super::text as course_text;
use crate::components::sentence::PointingSentence;
use crate::dom::browser;
use crate::state::learning::chapter_link;
use crate::state::page::{Dialog, Page, use_page};
use crate::text::common;
use crate::text::language::t;

/// Returns the hint for the present moment.
pub fn present(page: Page) -> Memo<Hint> {
    let pointer = if browser::has_coarse_pointer() { Pointer::Finger } else { Pointer::Mouse };
    Memo::new(move |_| {
        // A sentence changes in the same frame as the roles in the picture.
        page.cluster.track();
        page.watch(|playback| {
            let hint = hint(playback, page.tried.get(), pointer);
            if page.is_introducing_logs(playback.world()) { hint.introducing_logs() } else { hint }
        })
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

/// The button for the next action. It stays while the action is not due, so that it keeps the focus.
#[component]
pub fn TourButton(hint: Memo<Hint>) -> impl IntoView {
    let page = use_page();
    let is_due = move || hint.with(|hint| hint.is_due);
    // In a paused run, it lets the reader continue until the action is due.
    let continues = move || !is_due() && !page.playing.get();
    let tour_action = move || hint.with(|hint| hint.tour_action);
    let label = move || if continues() { t(common::CONTINUE) } else { t(action_label(page, tour_action())) };
    let is_disabled = move || (!is_due() && !continues()).to_string();

    let press = move |_| {
        if untrack(is_due) {
            carry_out(page, untrack(tour_action));
        } else {
            page.play();
        }
    };

    view! {
        <button class="deed-button primary" aria-disabled=is_disabled on:click=press>
            {label}
        </button>
    }
}

fn action_label(page: Page, tour_action: TourAction) -> Text {
    match tour_action {
        TourAction::Write => page.write_label(),
        TourAction::CrashLeader => text!("Crash the leader"),
        TourAction::Restart(id) => text!("Restart {server}", server = id),
        TourAction::Wall => text!("Partition the network"),
        TourAction::Heal => text!("Heal the network"),
        TourAction::Course => course_text::START.into(),
        TourAction::Share => text!("Share this run"),
    }
}

/// Carries out an action and lets time run, so that the reader sees its effect.
fn carry_out(page: Page, tour_action: TourAction) {
    match tour_action {
        TourAction::Write => page.write_next(None),
        TourAction::CrashLeader => page.crash_leader(),
        TourAction::Restart(id) => _ = page.act(Action::Restart(Who::Server(id))),
        TourAction::Wall => _ = page.act(page.world(wall)),
        TourAction::Heal => page.heal(),
        TourAction::Course => {
            page.go(chapter_link::next_chapter());
            return;
        }
        TourAction::Share => return page.open_dialog(Dialog::Share),
    }

    page.play();
}
