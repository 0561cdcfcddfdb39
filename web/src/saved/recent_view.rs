//! The list of recent work in *Saved work*.

use leptos::prelude::*;

use super::offer_view::date_of;
use super::shelf::Shelf;
use super::text as texts;
use crate::dom::flow::{Anew, When};
use crate::host;
use crate::state::recent::record::{Life, Record};
use crate::text::common;
use crate::text::language::{authored, t};

/// The number of records that show at first, so that the saved runs below them stay in reach.
const SHORT_LIST: usize = 5;

/// The records, the newest first.
#[component]
pub(super) fn RecentWork(state: Shelf) -> impl IntoView {
    let shows_all = RwSignal::new(false);
    let count = Memo::new(move |_| state.recent.with(Vec::len));

    let items = move || {
        let shown = if shows_all.get() { usize::MAX } else { SHORT_LIST };
        let records: Vec<Record> = state.recent.with(|all| all.iter().take(shown).cloned().collect());
        records
            .into_iter()
            .enumerate()
            .map(|(index, record)| view! { <RecordItem state index record /> })
            .collect_view()
    };
    let show_all = move |_| {
        shows_all.set(true);
        host::focus_soon("first-older-record");
    };

    view! {
        <When holds=move || count.get() != 0>
            <div class="field recent-work">
                <h3>{t(texts::RECENT)}</h3>
                <ul class="kept">
                    <Anew view=items />
                </ul>
                <When holds=move || !shows_all.get() && SHORT_LIST < count.get()>
                    <div class="with">
                        <button on:click=show_all>{move || t(texts::show_all(count.get()))}</button>
                    </div>
                </When>
            </div>
        </When>
    }
}

/// A record with the buttons that open and delete it.
#[component]
fn RecordItem(state: Shelf, index: usize, record: Record) -> impl IntoView {
    let name = authored(texts::name_of(&record));
    let date = date_of(record.at);
    let branch_count = record.extras.branches.len();
    let branches = (branch_count > 0).then(|| view! { <small>{t(common::other_branches(branch_count))}</small> });
    let passing = (record.life == Life::Passing).then(|| view! { <small>{t(texts::PASSING)}</small> });

    // Several records can have one name.
    let delete_label = t(texts::of(texts::DELETE, &[&*name, &date].join(", ")));
    let to_open = record.clone();
    let open = move |_| {
        to_open.open(state.page);
        state.page.leave_dialog(|| ());
    };
    let delete = move |_| {
        state.delete_record(record.clone());
        host::focus_soon("kept-undo");
    };

    view! {
        <li>
            <button class="kept-open" id=(index == SHORT_LIST).then_some("first-older-record") on:click=open>
                <bdi>{name}</bdi>
                <small>{date}</small>
                {branches}
                {passing}
            </button>
            <button aria-label=delete_label on:click=delete>
                {t(texts::DELETE)}
            </button>
        </li>
    }
}
