//! The language of the page. All texts pass through this module on their way to an element. English texts do not change
//! and need no table.

use std::cell::{Cell, RefCell};
use std::collections::HashMap;

use leptos::wasm_bindgen::JsValue;
use raft_sim_scenario::labels::Labels;
use raft_sim_scenario::text;
use raft_sim_scenario::text::{Form, Text};

use super::setting_text;
use super::table::{Table, mirrored};
use crate::dom::{browser, js};
use crate::host::storage;

/// The languages with their tags and their own names.
pub const LANGUAGES: [(&str, &str); 2] = [("en", "English"), ("zh-Hans", "简体中文")];

/// A right-to-left language for tests.
const MIRRORED: &str = "ar-XB";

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
    /// The tag of the wanted language and its table that did not load.
    static MISSING: RefCell<Option<(String, String)>> = const { RefCell::new(None) };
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

/// Returns the tag of the page's language.
pub fn tag() -> String {
    browser::root().get_attribute("lang").unwrap_or_default()
}

/// Sets the language that `boot.js` has chosen, with its table.
pub fn begin() {
    let tag = tag();
    if tag != "en" {
        let table = js::get(&browser::window(), "raftWords").as_string();
        activate(&tag, table.as_deref());
        MISSING.set(js::get(&browser::window(), "raftMissingTable").as_string().map(|file| (tag, file)));
    }
}

/// Returns the tag of the wanted language and the name of a file, if this table of the language did not load.
pub fn missing() -> Option<(String, String)> {
    MISSING.with_borrow(Clone::clone)
}

/// Forgets the table that did not load, because the reader does without it.
pub fn forget_missing() {
    MISSING.set(None);
}

/// Changes the language. The existing texts of the page must then be written again.
pub async fn choose(tag: &str) {
    storage::store("language", tag);
    forget_missing();

    let table = match tag {
        "en" | MIRRORED => None,
        tag => load_tables(tag).await,
    };
    activate(tag, table.as_deref());
}

/// Loads the tables of the page and of its scenarios. Without the second table, only the scenarios stay in English.
async fn load_tables(tag: &str) -> Option<String> {
    let load = async |file: String| {
        let table = browser::fetch(&browser::versioned(&file)).await;
        if table.is_none() {
            MISSING.set(Some((tag.to_owned(), file)));
        }
        table
    };

    let page = load(format!("lang/{tag}.txt")).await?;
    let scenarios = load(format!("lang/{tag}.scenarios.txt")).await.unwrap_or_default();
    Some([page, scenarios].join("\n"))
}

/// Switches to a language with the text of its table. One that lacks a valid table falls back to English.
fn activate(tag: &str, table: Option<&str>) {
    let table = table.and_then(|text| Table::read(text, Some(plural)));
    let is_translated = table.is_some() || tag == MIRRORED;
    IS_TRANSLATED.set(is_translated);
    TRANSLATOR.set(Translator { table, ..Translator::default() });

    let root = browser::root();
    browser::set(&root, "lang", if is_translated { tag } else { "en" });
    browser::set(&root, "dir", if tag == MIRRORED { "rtl" } else { "ltr" });
}

/// Returns the plural category of a number in the language of the page, as the browser knows it.
fn plural(number: u64) -> String {
    let rules = js_sys::Intl::PluralRules::new(&js_sys::Array::of1(&JsValue::from_str(&tag())), &js_sys::Object::new());
    rules.select(number as f64).as_string().unwrap_or_default()
}
