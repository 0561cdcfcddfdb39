//! The progress of a long seek. A link has no checkpoints, so a late moment of a busy run can take minutes to reach.

use std::cell::Cell;

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_scenario::text;

use crate::dom::flow::When;
use crate::signal::SetIfNew as _;
use crate::state::page::{Page, use_page};
use crate::text::common::length;
use crate::text::language::t;

/// The real time after which a seek shows its progress, in microseconds.
const PATIENCE_MICROS: u64 = 1_000_000;

#[derive(Default)]
struct SeekState {
    began_micros: Cell<Option<u64>>,
    /// The target of a seek that has already taken long.
    slow_target: RwSignal<Option<Time>>,
}

/// Notes in each frame the target of the unfinished seek, if there is one, and shows it once it has taken long.
pub fn follow(page: Page, target: Option<Time>, real_micros: u64) {
    let SeekState { began_micros, slow_target } = page.state();
    let began = began_micros.get().unwrap_or(real_micros);
    began_micros.set(target.is_some().then_some(began));

    let is_slow = real_micros >= began + PATIENCE_MICROS;
    slow_target.set_if_new(if is_slow { target } else { None });
}

/// The progress, and a way to watch the run instead of waiting for it.
#[component]
pub fn SeekProgress() -> impl IntoView {
    let page = use_page();
    let slow_target = page.state::<SeekState>().slow_target;
    let target = move || slow_target.get().unwrap_or_default();
    let percent = move || {
        let (_, now) = page.moment.get();
        (now.0 * 100 / target().0.max(1)).to_string()
    };

    let restart = move |_| {
        page.seek(Time::ZERO);
        page.play();
    };

    view! {
        <When holds=move || slow_target.get().is_some()>
            <div class="seek-progress">
                <span id="seek-progress" role="status">
                    {move || t(text!("Replaying the run up to {time} …", time = length(target())))}
                </span>
                <progress max="100" value=percent aria-labelledby="seek-progress" />
                <button class="small" on:click=restart>
                    {t("Play from the start")}
                </button>
            </div>
        </When>
    }
}
