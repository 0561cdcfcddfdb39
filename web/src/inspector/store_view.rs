//! The contents of a server's state machine, on its card.

use leptos::prelude::*;
use raft_core::ServerId;
use raft_sim_scenario::text::Text;

use super::clients::{self, Pending, Stage};
use super::server_view::watch_server;
use super::text as texts;
use crate::dom::flow::{Anew, When};
use crate::drawing::emphasis::Fact;
use crate::state::page::use_page;
use crate::text::language::t;

/// The keys and values of a server, and its pending writes in grey.
#[component]
pub fn StoreContents(id: ServerId) -> impl IntoView {
    let contents = watch_server(use_page(), id, |server| clients::contents(server).unwrap_or_default());

    let values = move || {
        let values = contents.with(|contents| contents.values.join("  "));
        if values.is_empty() { Text::from(texts::EMPTY) } else { Text::verbatim(values) }
    };
    let pending = move || {
        let writes = contents.with(|contents| contents.pending.clone());
        (!writes.is_empty()).then(|| view! { <PendingWrites writes /> })
    };
    let more = move || contents.with(|contents| contents.more);

    view! {
        <div>
            <p class="mono">{move || t(values())}</p>
            <Anew view=pending />
            <When holds=move || more() != 0>
                <p class="why">{move || t(texts::more(more()))}</p>
            </When>
        </div>
    }
}

/// The list of the writes that a server has not applied.
#[component]
fn PendingWrites(writes: Vec<Pending>) -> impl IntoView {
    let row = |write: &Pending| {
        let class = match write.stage {
            Stage::Committed => "committed",
            Stage::Stored => "stored",
            Stage::Written => "written",
        };
        view! {
            <li class=class data-fact=Fact::Entry(write.at).to_string()>
                <code>{t(Text::verbatim(&write.operation))}</code>
                <small>{t(texts::pending(write))}</small>
            </li>
        }
    };

    view! {
        <ul class="pending" aria-label=t(texts::PENDING)>
            {writes.iter().map(row).collect_view()}
        </ul>
    }
}
