//! The entry point of "Test yourself" beside the course.

use leptos::prelude::*;
use raft_sim_engine::share_link::route::Overlay;

use crate::dom::scheduler;
use crate::state::app_state::use_page;
use crate::text::common::TEST_YOURSELF;
use crate::text::language::t;

/// The row that opens the questions.
#[component]
pub fn PracticeRow() -> impl IntoView {
    let page = use_page();
    let open = move |_| scheduler::soon(move || _ = page.go(Overlay::Practice));
    view! {
        <button class="row" aria-haspopup="dialog" on:click=open>
            <b>{t(TEST_YOURSELF)}</b>
            " "
            <small>{t("Ten exam questions, each with its reason and its proof.")}</small>
        </button>
    }
}
