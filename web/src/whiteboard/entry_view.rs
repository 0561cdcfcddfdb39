//! The entries of a drawn log: a field for each term, and the tools for the selected entry.

use leptos::prelude::*;
use leptos::web_sys::{Event, FocusEvent, HtmlInputElement, KeyboardEvent};
use raft_core::Index;
use raft_sim_classroom::possible_logs::{Cell, MOST_TERMS};
use raft_sim_classroom::whiteboard::read_write;
use raft_sim_picture::marks::hue_of_eight;

use super::draft::{draft, edit, number, set_start, with_row};
use super::text as texts;
use super::verdict_view::clashes;
use crate::dom::events::select_all;
use crate::dom::flow::Anew;
use crate::dom::signal::SetIfNew as _;
use crate::dom::{browser, scheduler};
use crate::state::app_state::{Page, use_page};
use crate::text::language::{t, verbatim};

/// The position of a server in the table, and the index of one of its entries.
pub(super) type SelectedEntry = (usize, usize);

fn id_of((row, index): SelectedEntry) -> String {
    format!("entry-{}-{index}", row + 1)
}

/// Moves the focus to an entry, or to the end of a shorter log. A new field appears only after this task.
fn focus(page: Page, (row, index): SelectedEntry) {
    let first = draft(page).setup.with_untracked(|setup| setup.labels.first_index() as usize);
    let id = id_of((row, index.min(untrack(|| with_row(page, row, |_, row| row.log.len())) + 1).max(first)));
    if browser::by_id(&id).is_some() { browser::focus(&id) } else { scheduler::soon(move || browser::focus(&id)) }
}

/// Returns the commit index of a row, and subscribes to it: the typed one, or that which the start leads to.
fn commit(page: Page, row: usize) -> u64 {
    let of_run = |id| page.watch(|playback| playback.world().server(id).map(|server| server.commit()));
    with_row(page, row, |_, row| row.commit.or_else(|| of_run(row.id))).unwrap_or_default().0
}

/// Marks the log as committed up to an entry, or takes that back.
fn toggle_commit(page: Page, (row, index): SelectedEntry) {
    let is_set = untrack(|| commit(page, row)) == index as u64;
    edit(page, |setup| {
        let typed = &mut setup.rows[row].commit;
        *typed = if is_set { typed.is_none().then_some(Index(index as u64 - 1)) } else { Some(Index(index as u64)) };
        Ok(())
    });
}

/// The field with the term of an entry. The last one of a log is empty, and adds an entry.
#[component]
pub(super) fn EntryField(row: usize, index: Signal<usize>, selected: RwSignal<Option<SelectedEntry>>) -> impl IntoView {
    let page = use_page();
    let entry = Memo::new(move |_| with_row(page, row, |_, row| row.log.get(index.get() - 1).cloned()));
    // A refused text stays in its field, and the log returns to what it was: `100` must not pass for its beginning.
    let refused = RwSignal::new(None::<String>);
    let row_before = StoredValue::new(None);
    let shown = move || refused.get().or_else(|| entry.get().map(|(term, _)| term.to_string())).unwrap_or_default();
    let at = move || (row, index.get_untracked());
    let input = move |event: Event| {
        let field: HtmlInputElement = event_target(&event);
        let (typed, index) = (field.value(), index.get_untracked());
        let terms: Vec<&str> = typed.split([' ', ',']).filter(|term| !term.is_empty()).collect();
        let is_taken = edit(page, |setup| {
            if terms.is_empty() && index == setup.rows[row].log.len() {
                setup.delete_from(row, index);
            }
            let mut terms = terms.iter().zip(index..);
            terms.try_for_each(|(term, index)| setup.set_entry(row, index, number(term, 1, MOST_TERMS)?.unwrap_or(1)))
        });
        let goes_on = typed.contains([' ', ',']);
        refused.set_if_new((!is_taken).then(|| typed.clone()));
        if let Some(before) = row_before.get_value().filter(|_| !is_taken) {
            let mut start = draft(page).setup.get_untracked();
            if std::mem::replace(&mut start.rows[row], before) != start.rows[row] {
                set_start(page, &start);
            }
        }
        if goes_on {
            field.set_value(&untrack(shown));
        }
        selected.set(Some((row, index)));
        if goes_on && is_taken {
            focus(page, (row, index + terms.len()));
        }
    };
    let key = move |event: KeyboardEvent| {
        let ((_, index), is_empty) = (at(), entry.with_untracked(Option::is_none));
        match event.key().as_str() {
            // Typing on in the next row would replace the message before anybody has read it.
            "Enter" if refused.with_untracked(Option::is_some) => {}
            _ if refused.with_untracked(Option::is_some) => return,
            "ArrowLeft" => focus(page, (row, index - 1)),
            "Backspace" if is_empty => focus(page, (row, index - 1)),
            "ArrowRight" => focus(page, (row, index + 1)),
            "ArrowUp" => focus(page, (row.saturating_sub(1), index)),
            "ArrowDown" => focus(page, (row + 1, index)),
            "Enter" => focus(page, (row + 1, usize::MAX)),
            "c" if !is_empty && !event.ctrl_key() && !event.meta_key() => toggle_commit(page, at()),
            _ => return,
        }
        event.prevent_default();
    };
    let enter = move |event: FocusEvent| {
        select_all(event);
        row_before.set_value(draft(page).setup.with_untracked(|setup| setup.rows.get(row).cloned()));
        if entry.with_untracked(Option::is_some) {
            selected.set(Some(at()));
        }
    };
    let server = move || with_row(page, row, |_, row| Some(row.id));
    let clashes = clashes(page);
    let is_at_index = move |it: &Cell| Some(it.server) == server() && it.index.0 == index.get() as u64;
    let is_invalid = move || refused.with(Option::is_some) || clashes.with(|all| all.iter().any(is_at_index));
    let is_selected = move || selected.get() == Some((row, index.get()));
    let is_committed = move || entry.with(Option::is_some) && index.get() as u64 <= commit(page, row);
    // The field of a deleted entry loses the focus after its signals are gone.
    let leave = move |event: FocusEvent| {
        refused.set_if_new(None);
        let term = entry.try_get_untracked().flatten().map(|(term, _)| term.to_string());
        event_target::<HtmlInputElement>(&event).set_value(&term.unwrap_or_default());
    };
    view! {
        <span
            class=move || format!("setup-entry hue{}", entry.get().map_or(0, |(term, _)| hue_of_eight(term)))
            data-new=move || entry.with(Option::is_none)
            data-committed=is_committed
            data-selected=is_selected
        >
            <input
                id=move || id_of((row, index.get()))
                inputmode="numeric"
                autocomplete="off"
                placeholder=verbatim("+")
                tabindex=move || if entry.with(Option::is_none) || is_selected() { "0" } else { "-1" }
                aria-label=move || page.watch(|_| server().map(|server| t(texts::entry(server, index.get()))))
                aria-invalid=move || is_invalid().to_string()
                prop:value=shown
                on:input=input
                on:keydown=key
                on:focus=enter
                on:blur=leave
            />
            <small>{move || entry.get().and_then(|(_, write)| write).map(|write| write.to_string())}</small>
        </span>
    }
}

/// The tools for the selected entry.
#[component]
pub(super) fn EntryTools(selected: RwSignal<Option<SelectedEntry>>) -> impl IntoView {
    let page = use_page();
    let chosen = Memo::new(move |_| {
        let (row, index) = selected.get()?;
        with_row(page, row, |_, own| Some(((row, index), own.id, own.log.get(index - 1)?.1.clone())))
    });
    let tools = move || {
        let ((row, index), server, write) = chosen.get()?;
        let set_write = move |event| {
            edit(page, |setup| read_write(&event_target_value(&event)).map(|write| setup.set_write(row, index, write)));
        };
        let delete = move |_| {
            edit(page, |setup| {
                setup.delete_from(row, index);
                Ok(())
            });
            focus(page, (row, index));
        };
        Some(view! {
            <b>{move || page.watch(|_| t(texts::entry(server, index)))}</b>
            <button
                aria-pressed=move || (commit(page, row) == index as u64).to_string()
                on:click=move |_| toggle_commit(page, (row, index))
            >
                {t("Committed up to here")}
                <kbd aria-hidden="true">{verbatim("C")}</kbd>
            </button>
            <input
                aria-label=t("Value of the entry")
                placeholder=t("value, such as x=1")
                prop:value=write.map(|write| write.to_string()).unwrap_or_default()
                on:change=set_write
            />
            <button on:click=delete>{t("Delete from here")}</button>
        })
    };
    view! {
        <div class="entry-tools">
            <Anew view=tools />
        </div>
    }
}
