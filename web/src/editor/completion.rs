//! The list of completions at the cursor.
//!
//! The parser knows what can follow: words to choose from (its *offers*), or a *hint* such as "a time". This file
//! decides when they appear, and handles the keys of the field.

use leptos::prelude::*;
use leptos::web_sys::{KeyboardEvent, MouseEvent};
use raft_sim_scenario::Help;
use raft_sim_scenario::document::Document;
use raft_sim_scenario::text::Text;

use super::field::Placement;
use super::text as texts;
use super::view::Editor;
use crate::dom::browser;
use crate::editor::line_and_column;
use crate::host::scheduler;
use crate::text::language::t;

/// The id of the list.
pub const ID: &str = "editor-offers";

/// The list follows the word to the right up to this column.
const MAX_COLUMN: usize = 60;

/// The content of the list. The default is a closed list.
#[derive(Clone, PartialEq, Default)]
pub struct Completions {
    help: Help,
    /// The index of the selected offer.
    active: Option<usize>,
    /// The typed part of the word, which starts at `line` and `column`.
    typed: String,
    line: u32,
    column: usize,
}

impl Completions {
    /// Returns true if there are words or a hint to show.
    pub fn is_shown(&self) -> bool {
        self.has_offers() || self.help.hint.is_some()
    }

    /// Returns true if there are words to choose from.
    pub fn has_offers(&self) -> bool {
        !self.help.offers.is_empty()
    }

    /// Returns the id of the selected word.
    pub fn active_id(&self) -> Option<String> {
        self.active.map(option_id)
    }
}

fn option_id(index: usize) -> String {
    format!("{ID}-{index}")
}

/// The reason for updating the list.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Cause {
    Typing,
    /// Ctrl+Space, which also opens the list where typing would not.
    Shortcut,
}

pub fn close(list: RwSignal<Completions>) {
    // Removing the panel blurs the field and so calls this function, when `list` may already be disposed.
    if list.try_with_untracked(Completions::is_shown) == Some(true) {
        list.set(Completions::default());
    }
}

/// Shows the completions at the cursor, or closes the list if they would not help.
pub fn update(editor: Editor, list: RwSignal<Completions>, text: &str, cause: Cause) {
    let cursor = editor.field.cursor();
    let mut help = raft_sim_scenario::complete(text, cursor);
    let typed = text.get(help.word.start..cursor).unwrap_or_default().to_owned();
    let is_word_complete = help.offers.first().is_some_and(|offer| offer.word == typed);

    let is_wanted = match cause {
        Cause::Shortcut => true,
        Cause::Typing if typed.is_empty() => expects_word(&text[..cursor]),
        Cause::Typing => !is_word_complete || help.offers.len() > 1,
    };
    let has_nothing = typed.is_empty() && help.offers.is_empty() && help.hint.is_none();
    if !is_wanted || has_nothing {
        return close(list);
    }

    // Enter inserts the selected word, so none is selected where Enter probably means a new line.
    // In a valid line, `150ms` is what the user means, and not the beginning of `150ms..300ms`.
    let (line, column) = line_and_column(text, help.word.start);
    let is_line_valid =
        || Document::read(text).err().is_none_or(|errors| errors.iter().all(|error| error.line != line));
    let may_end_line = || is_word_complete || (cause == Cause::Typing && (typed.is_empty() || is_line_valid()));
    let active = if help.offers.is_empty() || may_end_line() { None } else { Some(0) };

    if !typed.is_empty() {
        help.hint = None;
    }
    list.set(Completions { help, active, typed, line, column });
}

/// Returns true after a separator, as in `crash ` or `cut S1->`, but not after mere indentation.
fn expects_word(before_cursor: &str) -> bool {
    let line = &before_cursor[before_cursor.rfind('\n').unwrap_or(0)..];
    line.ends_with([' ', '>', '=', '|']) && !line.trim().is_empty()
}

/// Handles a key in the field: Ctrl+Space, undo, and the keys of the list.
pub fn on_key(editor: Editor, list: RwSignal<Completions>, event: &KeyboardEvent) {
    let has_ctrl_or_meta = event.ctrl_key() || event.meta_key();
    match event.key().as_str() {
        " " if event.ctrl_key() => {
            event.prevent_default();
            update(editor, list, &editor.field.text(), Cause::Shortcut);
        }
        "z" if has_ctrl_or_meta && !event.alt_key() => {
            event.prevent_default();
            close(list);
            editor.undo();
        }
        _ if has_ctrl_or_meta || event.alt_key() => {}
        _ => on_list_key(editor, list, event),
    }
}

/// Operates the list. A key that the list does not consume keeps its default action.
fn on_list_key(editor: Editor, list: RwSignal<Completions>, event: &KeyboardEvent) {
    let (active, count) = list.with_untracked(|list| (list.active, list.help.offers.len()));

    match (event.key().as_str(), active) {
        ("ArrowDown", Some(index)) => select(list, (index + 1) % count),
        ("ArrowUp", Some(index)) => select(list, (index + count - 1) % count),
        ("ArrowDown", None) if count > 0 => select(list, 0),
        ("ArrowUp", None) if count > 0 => select(list, count - 1),
        ("Enter" | "Tab", Some(index)) if !event.shift_key() => accept(editor, list, index),
        // Closes only the list.
        ("Escape", _) if list.with_untracked(Completions::is_shown) => {
            event.stop_propagation();
            close(list);
        }

        // The list closes first, so that Tab does not stop at it.
        ("Tab", _) => return close(list),
        // These keys move the cursor.
        ("ArrowLeft" | "ArrowRight" | "ArrowUp" | "ArrowDown", _)
        | ("Home" | "End" | "PageUp" | "PageDown" | "Enter", _) => return close(list),
        _ => return,
    }
    event.prevent_default();
}

fn select(list: RwSignal<Completions>, index: usize) {
    list.update(|list| list.active = Some(index));
    scheduler::soon(move || {
        if let Some(option) = browser::by_id(&option_id(index)) {
            browser::scroll_to(&option);
        }
    });
}

/// Replaces the word at the cursor by an offer.
fn accept(editor: Editor, list: RwSignal<Completions>, index: usize) {
    let edit = list.with_untracked(|list| Some((list.help.word.clone(), list.help.offers.get(index)?.word.clone())));
    close(list);

    if let Some((range, word)) = edit {
        editor.replace(range, &word);
        // The insertion counts as typing, which can open the list again.
        close(list);
    }
}

/// The list as it is now, below or above the line.
#[component]
pub fn CompletionList(editor: Editor, list: RwSignal<Completions>) -> impl IntoView {
    let Completions { help, active, typed, line, column } = list.get_untracked();
    let Placement { distance, is_above } = editor.field.list_placement(line);

    let options = help.offers.iter().enumerate().map(|(index, offer)| {
        let start = offer.word.get(..typed.len()).unwrap_or_default().to_owned();
        let rest = offer.word[start.len()..].to_owned();
        view! {
            <li role="option" id=option_id(index) aria-selected=(active == Some(index)).to_string()>
                <code>
                    <b>{start}</b>
                    <span>{rest}</span>
                </code>
                {(!offer.means.is_empty()).then(|| view! { <small>{t(offer.means)}</small> })}
            </li>
        }
    });
    let words = (!help.offers.is_empty()).then(|| {
        view! {
            <ul role="listbox" id=ID tabindex="0" aria-label=t(texts::OFFERS)>
                {options.collect_view()}
            </ul>
        }
    });

    let pick = move |event: MouseEvent| {
        // The field keeps the focus.
        event.prevent_default();
        if let Some(index) = clicked_index(&event) {
            accept(editor, list, index);
        }
    };

    view! {
        <div
            class=if is_above { "editor-offers above" } else { "editor-offers" }
            style=("--at", format!("{distance}px"))
            style=("--column", column.min(MAX_COLUMN).to_string())
            on:mousedown=pick
        >
            {help.hint.as_deref().map(|hint| view! { <p>{t(Text::from(hint.to_owned()))}</p> })}
            {words}
        </div>
    }
}

/// Reads the index of the clicked offer from its [`option_id`].
fn clicked_index(event: &MouseEvent) -> Option<usize> {
    let option = browser::closest(&browser::target(event)?, "[role=option]")?;
    option.id().rsplit('-').next()?.parse().ok()
}
