//! The button *Undo* of the sandbox, and the notice that offers it after an action in the past.

use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast as _;
use leptos::web_sys::KeyboardEvent;
use raft_sim_scenario::text;

use crate::dom::browser;
use crate::dom::events::on_window;
use crate::dom::flow::Anew;
use crate::dom::icons::UndoIcon;
use crate::host;
use crate::signal::{SetIfNew as _, react};
use crate::state::keymap::Command;
use crate::state::page::{Page, use_page};
use crate::state::playback::Travel;
use crate::state::run::undo::{self, Surprise, UndoState};
use crate::text::common::{self, moment};
use crate::text::language::t;

/// The button. The sandbox always has it, so that the first change moves no other button.
#[component]
pub fn UndoButton() -> impl IntoView {
    let page = use_page();
    view! {
        <button
            class="icon"
            id="undo"
            aria-label=t(common::UNDO)
            aria-keyshortcuts="Control+Z"
            aria-disabled=move || (!undo::is_possible(page, Travel::Undo)).to_string()
            title=t("Undo your last change (Ctrl+Z)")
            on:click=move |_| _ = page.command(Command::Undo)
        >
            <UndoIcon />
        </button>
    }
}

/// The notice. It lies over the picture, so that no slider moves under the user's hand.
#[component]
pub fn UndoNotice() -> impl IntoView {
    let page = use_page();
    let notice = page.state::<UndoState>().notice;
    close_on_other_input(page, notice);

    let card = move || {
        let (message, travel) = match notice.get()? {
            Surprise::Branched(at) => {
                (text!("Your change replaced the run after {time}.", time = moment(at)), Travel::Undo)
            }
            Surprise::Undone(at) => {
                (text!("Paused at {time}, before your last change.", time = moment(at)), Travel::Redo)
            }
            Surprise::Redone(at) => {
                (text!("Paused at {time}. You can redo another change.", time = moment(at)), Travel::Redo)
            }
        };
        let (label, command) = match travel {
            Travel::Undo => (t(common::UNDO), Command::Undo),
            Travel::Redo => (t("Redo"), Command::Redo),
        };
        if !untrack(|| undo::is_possible(page, travel)) {
            return None;
        }

        let press = move |_| {
            page.command(command);
            host::focus("undo");
        };
        Some(view! {
            <div class="undo-notice" role="status">
                <p>{t(message)}</p>
                <button on:click=press>{label}</button>
            </div>
        })
    };
    view! { <Anew view=card /> }
}

/// Closes the notice on another activity, a press elsewhere, or Escape.
fn close_on_other_input(page: Page, notice: RwSignal<Option<Surprise>>) {
    react(move || {
        page.visit.track();
        notice.set_if_new(None);
    });
    on_window("pointerdown", move |event| {
        let pressed_notice = browser::target(&event).and_then(|target| browser::closest(&target, ".undo-notice"));
        if pressed_notice.is_none() {
            notice.set_if_new(None);
        }
    });
    on_window("keydown", move |event| {
        if event.unchecked_ref::<KeyboardEvent>().key() == "Escape" {
            notice.set_if_new(None);
        }
    });
}
