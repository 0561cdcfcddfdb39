//! The entries of a drawn log: a field for each term, and the tools for the selected entry.
//!
//! Each keystroke edits the log at once. A space or a comma goes on to the next entry, so the author can type or paste
//! a whole log, such as `1 1 2`, into one field. Rows count from 0, and log indexes from 1.

use leptos::prelude::*;
use leptos::web_sys::{Event, FocusEvent, HtmlInputElement, KeyboardEvent};
use raft_core::{Index, ServerId, Term};
use raft_sim_classroom::possible_logs::{Cell, MOST_TERMS};
use raft_sim_classroom::whiteboard::{SetupRow, read_write};
use raft_sim_engine::world::kv_store::Operation;
use raft_sim_picture::marks::hue;

use super::draft::{draft, edit, hides_answer, parse_number, set_start, with_row};
use super::text as texts;
use super::verdict_view::clashes;
use crate::dom::browser;
use crate::dom::events::select_all;
use crate::dom::flow::Anew;
use crate::host::{self, scheduler};
use crate::signal::SetIfNew as _;
use crate::state::page::{Page, use_page};
use crate::text::language::{t, verbatim};

const SEPARATORS: [char; 2] = [' ', ','];

/// The position of a server in the table, and the index of one of its entries.
pub(super) type SelectedEntry = (usize, usize);

fn field_id((row, index): SelectedEntry) -> String {
    format!("entry-{}-{index}", row + 1)
}

/// Moves the focus to an entry, or to the end of a shorter log. A new field appears only after this task.
fn focus(page: Page, (row, index): SelectedEntry) {
    let first_index = draft(page).setup.with_untracked(|setup| setup.labels.first_index() as usize);
    let log_length = untrack(|| with_row(page, row, |_, row| row.log.len()));

    let id = field_id((row, index.min(log_length + 1).max(first_index)));
    if browser::by_id(&id).is_some() { host::focus(&id) } else { scheduler::soon(move || host::focus(&id)) }
}

/// Returns the commit index of a row, and subscribes to it: the typed one, or that which the start leads to.
fn commit_index(page: Page, row: usize) -> u64 {
    let of_run = |id| page.watch(|playback| playback.world().server(id).map(|server| server.commit()));
    // A question asks which entries are committed.
    let shown_of_run = |id| if hides_answer(page) { None } else { of_run(id) };
    with_row(page, row, |_, row| row.commit.or_else(|| shown_of_run(row.id))).unwrap_or_default().0
}

/// Marks the log as committed up to an entry, or takes that back.
fn toggle_commit(page: Page, (row, index): SelectedEntry) {
    let is_marked = untrack(|| commit_index(page, row)) == index as u64;
    edit(page, |setup| {
        let typed = &mut setup.rows[row].commit;
        *typed = match *typed {
            _ if !is_marked => Some(Index(index as u64)),
            Some(_) => None,
            // The mark comes from the run, so only a lower typed index takes it back.
            None => Some(Index(index as u64 - 1)),
        };
        Ok(())
    });
}

/// Writes typed terms into a log, from an entry on. Without a term, deletes that entry if it is the last one. Returns
/// false if a term is refused.
fn set_terms(page: Page, (row, start): SelectedEntry, terms: &[&str]) -> bool {
    edit(page, |setup| {
        if terms.is_empty() && start == setup.rows[row].log.len() {
            setup.delete_from(row, start);
        }
        for (typed, index) in terms.iter().zip(start..) {
            let term = parse_number(typed, 1, MOST_TERMS)?.unwrap_or(1);
            setup.set_entry(row, index, term)?;
        }
        Ok(())
    })
}

/// The signals and event handlers of an [`EntryField`].
#[derive(Clone, Copy)]
struct FieldState {
    page: Page,
    row: usize,
    index: Signal<usize>,
    selected: RwSignal<Option<SelectedEntry>>,
    /// The term and the value; `None` in the empty field after the log.
    entry: Memo<Option<(Term, Option<Operation>)>>,
    /// A text that was refused, and stays in the field.
    refused: RwSignal<Option<String>>,
    /// The row as it was when this field got the focus, for [`FieldState::restore_row`].
    row_at_focus: StoredValue<Option<SetupRow>>,
}

impl FieldState {
    fn text(self) -> String {
        self.refused.get().or_else(|| self.entry.get().map(|(term, _)| term.to_string())).unwrap_or_default()
    }

    fn on_focus(self, event: FocusEvent) {
        select_all(event);
        self.row_at_focus.set_value(draft(self.page).setup.with_untracked(|setup| setup.rows.get(self.row).cloned()));
        if self.entry.with_untracked(Option::is_some) {
            self.selected.set(Some((self.row, self.index.get_untracked())));
        }
    }

    fn on_input(self, event: Event) {
        let FieldState { page, row, .. } = self;
        let index = self.index.get_untracked();
        let field: HtmlInputElement = event_target(&event);
        let typed = field.value();

        let terms: Vec<&str> = typed.split(SEPARATORS).filter(|term| !term.is_empty()).collect();
        let is_accepted = set_terms(page, (row, index), &terms);
        if is_accepted {
            self.refused.set_if_new(None);
        } else {
            self.refused.set_if_new(Some(typed.clone()));
            self.restore_row();
        }

        // After `1 1 2`, this field keeps only its own term, and the focus goes to the entry after the `2`.
        let has_separator = typed.contains(SEPARATORS);
        if has_separator {
            field.set_value(&untrack(|| self.text()));
        }
        self.selected.set(Some((row, index)));
        if has_separator && is_accepted {
            focus(page, (row, index + terms.len()));
        }
    }

    /// Takes back the keystrokes since the field got the focus: a refused `100` must not leave `10` in the log.
    fn restore_row(self) {
        let Some(old_row) = self.row_at_focus.get_value() else { return };
        let mut start = draft(self.page).setup.get_untracked();
        if start.rows[self.row] != old_row {
            start.rows[self.row] = old_row;
            set_start(self.page, &start);
        }
    }

    fn on_key(self, event: KeyboardEvent) {
        let FieldState { page, row, .. } = self;
        let index = self.index.get_untracked();
        let is_empty = self.entry.with_untracked(Option::is_none);
        let is_refused = self.refused.with_untracked(Option::is_some);

        match event.key().as_str() {
            // Typing on in the next row would replace the error before anybody has read it.
            "Enter" if is_refused => {}
            _ if is_refused => return,
            "ArrowLeft" => focus(page, (row, index - 1)),
            "Backspace" if is_empty => focus(page, (row, index - 1)),
            "ArrowRight" => focus(page, (row, index + 1)),
            "ArrowUp" => focus(page, (row.saturating_sub(1), index)),
            "ArrowDown" => focus(page, (row + 1, index)),
            // `focus` limits the index, so this goes to the empty field after the next log.
            "Enter" => focus(page, (row + 1, usize::MAX)),
            "c" if !is_empty && !event.ctrl_key() && !event.meta_key() => toggle_commit(page, (row, index)),
            _ => return,
        }
        event.prevent_default();
    }

    fn on_blur(self, event: FocusEvent) {
        self.refused.set_if_new(None);
        // The field of a deleted entry loses the focus after its signals are gone.
        let term = self.entry.try_get_untracked().flatten().map(|(term, _)| term.to_string());
        event_target::<HtmlInputElement>(&event).set_value(&term.unwrap_or_default());
    }
}

/// The field with the term of an entry. The last one of a log is empty, and adds an entry.
#[component]
pub(super) fn EntryField(row: usize, index: Signal<usize>, selected: RwSignal<Option<SelectedEntry>>) -> impl IntoView {
    let page = use_page();
    let entry = Memo::new(move |_| with_row(page, row, |_, row| row.log.get(index.get() - 1).cloned()));
    let refused = RwSignal::new(None);
    let state = FieldState { page, row, index, selected, entry, refused, row_at_focus: StoredValue::new(None) };
    let clashes = clashes(page);

    let server = move || with_row(page, row, |_, row| Some(row.id));
    let is_this_entry = move |cell: &Cell| Some(cell.server) == server() && cell.index.0 == index.get() as u64;
    let is_invalid = move || refused.with(Option::is_some) || clashes.with(|cells| cells.iter().any(is_this_entry));
    let is_selected = move || selected.get() == Some((row, index.get()));
    let is_committed = move || entry.with(Option::is_some) && index.get() as u64 <= commit_index(page, row);

    view! {
        <span
            class=move || format!("setup-entry hue{}", entry.get().map_or(0, |(term, _)| hue(term)))
            data-new=move || entry.with(Option::is_none)
            data-committed=is_committed
            data-selected=is_selected
        >
            <input
                id=move || field_id((row, index.get()))
                inputmode="numeric"
                autocomplete="off"
                placeholder=verbatim("+")
                tabindex=move || if entry.with(Option::is_none) || is_selected() { "0" } else { "-1" }
                aria-label=move || page.watch(|_| server().map(|server| t(texts::entry(server, index.get()))))
                aria-invalid=move || is_invalid().to_string()
                prop:value=move || state.text()
                on:input=move |event| state.on_input(event)
                on:keydown=move |event| state.on_key(event)
                on:focus=move |event| state.on_focus(event)
                on:blur=move |event| state.on_blur(event)
            />
            <small>{move || entry.get().and_then(|(_, write)| write).map(|write| write.to_string())}</small>
        </span>
    }
}

/// The selected entry, as its tools show it.
#[derive(Clone, PartialEq)]
struct EntryDetails {
    row: usize,
    index: usize,
    server: ServerId,
    write: Option<Operation>,
}

/// The tools for the selected entry.
#[component]
pub(super) fn EntryTools(selected: RwSignal<Option<SelectedEntry>>) -> impl IntoView {
    let page = use_page();
    let details = Memo::new(move |_| {
        let (row, index) = selected.get()?;
        with_row(page, row, |_, server| {
            let (_, write) = server.log.get(index - 1)?;
            Some(EntryDetails { row, index, server: server.id, write: write.clone() })
        })
    });

    let tools = move || {
        let EntryDetails { row, index, server, write } = details.get()?;
        let set_write = move |event| {
            edit(page, |setup| {
                setup.set_write(row, index, read_write(&event_target_value(&event))?);
                Ok(())
            });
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
                aria-pressed=move || (commit_index(page, row) == index as u64).to_string()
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
