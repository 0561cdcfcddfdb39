//! The choice of the page's language, and the download of its tables.

use std::cell::RefCell;

use leptos::wasm_bindgen::JsValue;

use super::language::use_table;
use super::table::Table;
use crate::dom::{browser, js};
use crate::host::storage;

/// The languages with their tags and their own names.
pub const LANGUAGES: [(&str, &str); 2] = [("en", "English"), ("zh-Hans", "简体中文")];

/// A right-to-left language for tests.
const MIRRORED: &str = "ar-XB";

thread_local! {
    /// The tag of the wanted language and its table that did not load.
    static MISSING: RefCell<Option<(String, String)>> = const { RefCell::new(None) };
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
    use_table(table, tag == MIRRORED);

    let root = browser::root();
    browser::set(&root, "lang", if is_translated { tag } else { "en" });
    browser::set(&root, "dir", if tag == MIRRORED { "rtl" } else { "ltr" });
}

/// Returns the plural category of a number in the language of the page, as the browser knows it.
fn plural(number: u64) -> String {
    let rules = js_sys::Intl::PluralRules::new(&js_sys::Array::of1(&JsValue::from_str(&tag())), &js_sys::Object::new());
    rules.select(number as f64).as_string().unwrap_or_default()
}
