//! The place of a tool that simulates further runs, which only the built-in servers can play.

use leptos::prelude::*;
use raft_sim_engine::world::built_in::OfProgram;

use crate::state::page::Page;
use crate::text::language::t;

/// Returns whether the servers of the open run are a program or a recording.
pub fn has_programs(page: Page) -> Memo<bool> {
    Memo::new(move |_| page.watch(|playback| playback.world().has_programs()))
}

/// The sentence that says why a tool cannot serve such a run.
#[component]
pub fn ToolRefusal() -> impl IntoView {
    view! { <p class="tool-refusal">{t(OfProgram.text())}</p> }
}
