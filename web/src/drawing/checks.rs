//! The checks of Figure 2 on the card of a message.

use leptos::prelude::*;
use raft_sim_picture::card::Check;

use crate::text::language::t;

/// The steps of a receiver, each with its answer. The sign of a step says what the server did.
#[component]
pub fn CheckList(checks: Vec<Check>) -> impl IntoView {
    let row = |check: Check| {
        let (sign, words) = match check.passes {
            Some(true) => ("✓", "passed"),
            Some(false) => ("✕", "failed"),
            None => ("", "not reached"),
        };
        view! {
            <li
                class="check"
                class:decides=check.decides
                data-broken=check.is_broken
                data-reached=check.passes.is_some()
            >
                <span>{t(check.question)}</span>
                " "
                <b>{t(check.answer)}</b>
                <i role="img" aria-label=t(words)>
                    {sign}
                </i>
            </li>
        }
    };
    view! { <ol class="checks">{checks.into_iter().map(row).collect_view()}</ol> }
}
