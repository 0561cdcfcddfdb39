//! The language of the page. All texts pass through this module on their way to an element. English texts do not change
//! and need no table.

use std::cell::{Cell, RefCell};
use std::collections::HashMap;

use raft_sim_scenario::labels::Labels;
use raft_sim_scenario::text;
use raft_sim_scenario::text::{Form, Text};

use super::setting_text;
use super::table::{Table, mirrored};

/// The number of cached translations at which the cache is emptied.
const MAX_CACHED: usize = 4_000;

/// The write of an entry that was drawn without a value. The JSON and trace exports keep it in their sentences, so the
/// page replaces it here.
const FILLER: &str = "_=_";

thread_local! {
    /// False while the page is in English.
    static IS_TRANSLATED: Cell<bool> = const { Cell::new(false) };
    static TRANSLATOR: RefCell<Translator> = RefCell::default();
    /// The names with which [`t`] calls the servers. Like the language, they apply to every sentence of the page.
    static LABELS: RefCell<Labels> = RefCell::default();
}

#[derive(Default)]
struct Translator {
    /// The table of the language; `None` for the test language.
    table: Option<Table>,
    /// The translation of each English text that was needed lately.
    cache: HashMap<String, String>,
}

/// A text that can be translated: a literal, or a [`Text`] with its template. A `String` is none, because no table has
/// a row for words that were joined at run time.
#[diagnostic::on_unimplemented(
    message = "`{Self}` cannot be translated",
    note = "write `text!(…)` for a sentence with gaps, `authored(…)` for a text from a file, or `verbatim(…)` for a name"
)]
pub trait Say {
    /// Returns the text in the language of the page.
    fn said(self) -> String;
}

impl Say for Text {
    fn said(self) -> String {
        in_language(LABELS.with_borrow(|labels| labels.named(self)))
    }
}

impl Say for &Text {
    fn said(self) -> String {
        self.clone().said()
    }
}

impl Say for &'static str {
    fn said(self) -> String {
        Text::from(self).said()
    }
}

impl Say for &&'static str {
    fn said(self) -> String {
        (*self).said()
    }
}

/// Returns a text in the language of the page. Each word of a view passes through this function or [`verbatim`]:
/// `tests/it/views.rs` refuses others.
pub fn t(text: impl Say) -> String {
    text.said()
}

/// Returns a text from a scenario, a course or another file in the language of the page. The table has such a text as a
/// whole if we ship the file.
pub fn authored(text: impl Into<String>) -> String {
    Text::from(text.into()).said()
}

/// Returns a text that is the same in each language: a name, or code.
pub fn verbatim(text: impl Into<String>) -> String {
    text.into()
}

/// Returns a text in the language of the page, without the names of the open run.
pub fn in_language(text: Text) -> String {
    // Only scenarios and `raftlab` write an entry as `5@3`.
    let text = if text.contains('@') { text.with_positions_in_words() } else { text };

    // An author's own words and a quoted statement keep their spelling.
    let has_filler = text.contains(FILLER) && !matches!(text.form(), Form::Words) && !text.contains("\"write ");

    // `raftlab` advises a statement for the scenario, but the page has a control for it.
    let text = if text.contains("set ") { text.replacing(&setting_text::with_control) } else { text };

    let translation = if IS_TRANSLATED.get() { translated(&text) } else { text.into() };
    if has_filler { translation.replace(FILLER, &in_language(text!("a write"))) } else { translation }
}

/// Lets all sentences from now on call the servers by these names. Only `Page::follow_run` calls it.
pub fn use_names(labels: &Labels) {
    // Each picture calls this, and the names rarely change.
    if LABELS.with_borrow(|known| known != labels) {
        LABELS.set(labels.clone());
    }
}

/// Returns the names that [`use_names`] has set.
pub fn server_names() -> Labels {
    LABELS.with_borrow(Labels::clone)
}

/// Returns true if readers see or hear the value of this attribute.
pub fn is_read(attribute: &str) -> bool {
    matches!(
        attribute,
        "aria-label"
            | "title"
            | "placeholder"
            | "aria-valuetext"
            | "aria-description"
            | "aria-roledescription"
            | "label"
    )
}

/// Lets all texts from now on use a table. Without one, they are in English or else in the test language.
pub(super) fn use_table(table: Option<Table>, is_mirrored: bool) {
    IS_TRANSLATED.set(table.is_some() || is_mirrored);
    TRANSLATOR.set(Translator { table, ..Translator::default() });
}

fn translated(text: &Text) -> String {
    TRANSLATOR.with_borrow_mut(|Translator { table, cache }| {
        if let Some(cached) = cache.get(text.as_str()) {
            return cached.clone();
        }

        let translation = match table {
            Some(table) => table.say(text),
            None => mirrored(text),
        };

        if cache.len() >= MAX_CACHED {
            cache.clear();
        }
        cache.insert(text.as_str().to_owned(), translation.clone());
        translation
    })
}
