//! The variables of the reader's own program, on the card of a server.

use leptos::prelude::*;
use raft_core::ServerId;
use raft_sim_engine::world::World;
use raft_sim_scenario::text::Text;

use super::program_fields::{self, VariableRow, VariableTable};
use crate::dom::flow::{Repeat, When};
use crate::state::page::use_page;
use crate::text::language::t;

/// The values that the latest restart of the selected server lost, and its variables now.
#[component]
pub fn ProgramVariables(id: ServerId) -> impl IntoView {
    let page = use_page();
    let table = move |read: fn(&World, ServerId) -> VariableTable| {
        Memo::new(move |_| page.watch(|playback| read(playback.world(), id)))
    };

    view! {
        <Variables table=table(program_fields::lost) />
        <Variables table=table(program_fields::variables) />
    }
}

/// A list of variables under its heading, unless it is empty.
#[component]
fn Variables(table: Memo<VariableTable>) -> impl IntoView {
    let heading = move || t(table.with(|table| table.heading.clone()));

    // The elements stay while the values change, so each part looks its row up again.
    let variable = move |index: usize| {
        let text_of = move |read: fn(&VariableRow) -> Text| {
            t(table.with(|table| table.rows.get(index).map(read).unwrap_or_default()))
        };
        let row_matches =
            move |test: fn(&VariableRow) -> bool| table.with(|table| table.rows.get(index).is_some_and(test));

        view! {
            <dt>{move || text_of(|row| row.name.clone())}</dt>
            <dd>
                {move || text_of(|row| row.value.clone())} <When holds=move || row_matches(|row| row.is_new)>
                    <mark>{t("just changed")}</mark>
                </When>
            </dd>
            <When holds=move || row_matches(|row| row.change != Text::default())>
                <dd class="why">{move || text_of(|row| row.change.clone())}</dd>
            </When>
        }
    };

    view! {
        <When holds=move || table.with(|table| !table.rows.is_empty())>
            <section aria-label=heading>
                <h4>{heading}</h4>
                <dl class="facts variables">
                    <Repeat count=move || table.with(|table| table.rows.len()) children=variable />
                </dl>
            </section>
        </When>
    }
}
