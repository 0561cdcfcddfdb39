//! The link from a figure of the load to the answer to "Why are writes slow?".

use leptos::prelude::*;
use raft_library::bottleneck::QUESTION;

use crate::dom::flow::When;
use crate::state::keymap::Command;
use crate::state::page::tasks::Task;
use crate::state::page::use_page;
use crate::text::language::t;

/// The link, where the page can show the answer.
#[component]
pub fn SlowWritesLink() -> impl IntoView {
    let page = use_page();
    let has_answer = move || page.embed_options.allows(Command::Why);

    view! {
        <When holds=has_answer>
            <button class="why-slow" on:click=move |_| _ = page.dispatch(Task::ExplainSlowWrites)>
                {t(QUESTION)}
            </button>
        </When>
    }
}
