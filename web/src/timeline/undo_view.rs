//! The button *Undo* of the sandbox, and the notice that offers it after an action in the past.

use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast as _;
use leptos::web_sys::KeyboardEvent;
use raft_sim_scenario::text;

use crate::dom::browser;
use crate::dom::events::on_window;
use crate::dom::flow::Anew;
use crate::dom::icons::UndoIcon;
use crate::dom::signal::{SetIfNew as _, react};
use crate::state::app_state::use_page;
use crate::state::keymap::Command;
use crate::state::playback::undo::Travel;
use crate::state::undo::{self, Surprise, UndoState};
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

/// The notice. It lies over the picture so that no slider moves under the user's hand, and any press elsewhere closes it.
#[component]
pub fn UndoNotice() -> impl IntoView {
    let page = use_page();
    let notice = page.state::<UndoState>().notice;
    react(move || {
        page.visit.track();
        notice.set_if_new(None);
    });
    on_window("pointerdown", move |event| {
        if browser::target(&event).is_none_or(|target| browser::closest(&target, ".undo-notice").is_none()) {
            notice.set_if_new(None);
        }
    });
    on_window("keydown", move |event| {
        if event.unchecked_ref::<KeyboardEvent>().key() == "Escape" {
            notice.set_if_new(None);
        }
    });
    let card = move || {
        let (says, label, command, travel) = match notice.get()? {
            Surprise::Branched(at) => {
                let says = text!("Your change replaced the run after {time}.", time = moment(at));
                (says, t(common::UNDO), Command::Undo, Travel::Undo)
            }
            Surprise::Undone(at) => {
                let says = text!("Paused at {time}, before your last change.", time = moment(at));
                (says, t("Redo"), Command::Redo, Travel::Redo)
            }
        };
        let press = move |_| {
            page.command(command);
            browser::focus("undo");
        };
        untrack(|| undo::is_possible(page, travel)).then(|| {
            view! {
                <div class="undo-notice" role="status">
                    <p>{t(says)}</p>
                    <button on:click=press>{label}</button>
                </div>
            }
        })
    };
    view! { <Anew view=card /> }
}
