//! The switch "Auto | By hand".

use leptos::prelude::*;
use raft_sim_scenario::text;

use crate::dom::icons::HandIcon;
use crate::state::page::use_page;
use crate::state::place::activity::Layout;
use crate::state::run::open_run::Servers;
use crate::text::language::t;

/// The switch. With a recording, it only says why it is disabled.
#[component]
pub fn ModeSwitch() -> impl IntoView {
    let page = use_page();
    let is_by_hand = page.layout.get_untracked() == Layout::Whiteboard;

    let is_recording = move || page.watch(|playback| playback.servers() == Servers::Recording);

    let switch = move |_| {
        if is_by_hand {
            page.go_auto();
        } else if untrack(is_recording) {
            page.refuse(text!("a recording has no answers to moves by hand"));
        } else {
            page.go_by_hand();
        }
    };

    view! {
        <button
            id="mode"
            class="mode"
            role="switch"
            aria-checked=is_by_hand.to_string()
            aria-label=t("By hand")
            title=t("By hand, the clock stops and you deliver each message")
            aria-disabled=move || is_recording().to_string()
            on:click=switch
        >
            <span>{t("Auto")}</span>
            <span>
                <HandIcon />
                <i>{t("By hand")}</i>
            </span>
        </button>
    }
}
