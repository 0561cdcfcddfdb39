//! The list of completions at the cursor.

use leptos::prelude::*;
use leptos::web_sys::{KeyboardEvent, MouseEvent};
use raft_sim_scenario::Help;
use raft_sim_scenario::document::Document;
use raft_sim_scenario::text::Text;

use super::field::scroll_to;
use super::text as texts;
use super::view::Editor;
use crate::dom::{browser, scheduler};
use crate::editor::line_and_column;
use crate::text::language::t;

/// The id of the list.
pub const ID: &str = "editor-offers";

/// The possible words at the cursor, and the selected one.
#[derive(Clone, PartialEq, Default)]
pub struct Offers {
    help: Help,
    active: Option<usize>,
    /// The typed part of the word.
    typed: String,
    line: u32,
    column: usize,
}

impl Offers {
    /// Returns true if there are words or a hint to show.
    pub fn is_shown(&self) -> bool {
        self.is_open() || self.help.hint.is_some()
    }

    /// Returns true if there are words to choose from.
    pub fn is_open(&self) -> bool {
        !self.help.offers.is_empty()
    }

    /// Returns the id of the selected word.
    pub fn active_id(&self) -> Option<String> {
        self.active.map(|place| format!("{ID}-{place}"))
    }
}

/// Closes the list.
pub fn close(list: RwSignal<Offers>) {
    // The field also loses the focus when its panel is removed.
    if list.try_with_untracked(Offers::is_shown) == Some(true) {
        list.set(Offers::default());
    }
}

/// Searches for the possible words at the cursor. `asked` is true if the user has requested them, also before the first
/// letter.
pub fn look(editor: Editor, list: RwSignal<Offers>, text: &str, asked: bool) {
    let at = editor.field.cursor();
    let help = Document::complete(text, at);
    let typed = text.get(help.word.start..at).unwrap_or_default().to_owned();
    let (line, column) = line_and_column(text, help.word.start);
    let before = &text[..at];
    let goes_on =
        before.ends_with([' ', '>', '=', '|']) && !before[before.rfind('\n').unwrap_or(0)..].trim().is_empty();
    let is_whole = help.offers.first().is_some_and(|offer| offer.word == typed);
    let is_worth = asked || if typed.is_empty() { goes_on } else { !(is_whole && help.offers.len() == 1) };
    if !is_worth || typed.is_empty() && help.offers.is_empty() && help.hint.is_none() {
        return close(list);
    }
    // Enter inserts the selected word. No word is selected where Enter probably means a new line.
    let active = (!help.offers.is_empty() && !is_whole && (asked || !typed.is_empty())).then_some(0);
    let hint = help.hint.clone().filter(|_| typed.is_empty());
    list.set(Offers { help: Help { hint, ..help }, active, typed, line, column });
}

/// Handles a key in the field while the list is open.
pub fn key(editor: Editor, list: RwSignal<Offers>, event: &KeyboardEvent) {
    let key = event.key();
    if key == " " && event.ctrl_key() {
        event.prevent_default();
        return look(editor, list, &editor.field.text(), true);
    }
    if key == "z" && (event.ctrl_key() || event.meta_key()) && !event.alt_key() {
        event.prevent_default();
        close(list);
        return editor.undo();
    }
    if event.ctrl_key() || event.meta_key() || event.alt_key() {
        return;
    }
    let (open, shown, active) = list.with_untracked(|list| (list.is_open(), list.is_shown(), list.active));
    let count = list.with_untracked(|list| list.help.offers.len());
    match key.as_str() {
        "ArrowDown" if open => go(list, active.map_or(0, |place| (place + 1) % count)),
        "ArrowUp" if open => go(list, active.map_or(count - 1, |place| (place + count - 1) % count)),
        "Enter" | "Tab" if active.is_some() && !event.shift_key() => take(editor, list, active.unwrap_or_default()),
        // Closes only the list.
        "Escape" if shown => {
            event.stop_propagation();
            close(list);
        }
        // The list closes first, so that Tab does not stop at it.
        "Tab" => return close(list),
        "ArrowLeft" | "ArrowRight" | "Home" | "End" | "PageUp" | "PageDown" | "ArrowUp" | "ArrowDown" | "Enter" => {
            return close(list);
        }
        _ => return,
    }
    event.prevent_default();
}

fn go(list: RwSignal<Offers>, place: usize) {
    list.update(|list| list.active = Some(place));
    scheduler::soon(move || {
        if let Some(option) = browser::by_id(&format!("{ID}-{place}")) {
            scroll_to(&option);
        }
    });
}

/// Replaces the typed part of a word by the whole word.
fn take(editor: Editor, list: RwSignal<Offers>, place: usize) {
    let taken = list.with_untracked(|list| Some((list.help.word.clone(), list.help.offers.get(place)?.word.clone())));
    close(list);
    if let Some((at, word)) = taken {
        editor.put(at.start, at.end, &word);
        close(list);
    }
}

/// The list as it is now, below or above the line.
#[component]
pub fn CompletionList(editor: Editor, list: RwSignal<Offers>) -> impl IntoView {
    let Offers { help, active, typed, line, column } = list.get_untracked();
    let (distance, above) = editor.field.below(line);
    let options = help.offers.iter().enumerate().map(|(place, offer)| {
        let start = offer.word.get(..typed.len()).unwrap_or_default().to_owned();
        let rest = offer.word[start.len()..].to_owned();
        view! {
            <li role="option" id=format!("{ID}-{place}") aria-selected=(active == Some(place)).to_string()>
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
        let option = browser::target(&event).and_then(|target| browser::closest(&target, "[role=option]"));
        let place = option.and_then(|option| option.id().rsplit('-').next().and_then(|n| n.parse().ok()));
        if let Some(place) = place {
            take(editor, list, place);
        }
    };
    view! {
        <div
            class=if above { "editor-offers above" } else { "editor-offers" }
            style=("--at", format!("{distance}px"))
            style=("--column", column.min(60).to_string())
            on:mousedown=pick
        >
            {help.hint.as_deref().map(|hint| view! { <p>{t(Text::from(hint.to_owned()))}</p> })}
            {words}
        </div>
    }
}
