//! A stored text that several tabs edit. The storage has a list of its versions, and a tab replaces only the version
//! that it edits. If two tabs write different texts, both stay until the reader discards one.
//!
//! The latest version is stored under the name of the text, and the others as a JSON array under `NAME.others`.

use std::cell::RefCell;
use std::collections::BTreeSet;

use js_sys::{Array, JSON};
use leptos::prelude::*;
use leptos::wasm_bindgen::{JsCast, JsValue};

use super::flow::Anew;
use super::signal::{SetIfNew as _, WithSome as _};
use super::storage::{self, Refusal};
use super::{browser, storage_text as texts};
use crate::text::language::t;

thread_local! {
    /// The versions that the browser has refused, each with the name of its text. Only a backup can keep them.
    static UNSTORED: RefCell<Vec<(&'static str, String)>> = const { RefCell::new(Vec::new()) };
}

/// The versions of a text, as this tab knows them.
#[derive(Clone, Copy)]
pub struct Versions {
    name: &'static str,
    /// The stored versions, the latest first.
    all: RwSignal<Vec<String>>,
    /// The version that this tab edits. A version has no id, so this is its text at the last `edit` or stored write.
    own: RwSignal<String>,
    /// The text of this tab while the browser refuses it. Each `replace` sets or clears it.
    refused: RwSignal<Option<(String, Refusal)>>,
}

impl Versions {
    /// Creates the versions of a text. The tab edits none of them yet.
    pub fn new(name: &'static str) -> Versions {
        Versions {
            name,
            own: RwSignal::new(String::new()),
            refused: RwSignal::new(None),
            all: RwSignal::new(Vec::new()),
        }
    }

    /// Returns the latest version.
    pub fn latest(self) -> Option<String> {
        browser::stored(self.name)
    }

    /// Returns true if a text is a stored version.
    pub fn has(self, text: &str) -> bool {
        self.all_stored().iter().any(|version| version == text)
    }

    /// Lets this tab edit a version.
    pub fn edit(self, version: &str) {
        self.own.set_if_new(version.to_owned());
    }

    /// Notes that the page shows a text that the user has not typed. If it lacks lines of this tab's version, that
    /// version stays, and its card offers it.
    pub fn follow(self, text: &str) {
        let lines: BTreeSet<&str> = text.lines().map(str::trim).collect();
        let is_kept = |line: &str| line.is_empty() || lines.contains(line);

        if self.has(text) {
            self.edit(text);
        } else if !self.own.with_untracked(|own| own.lines().map(str::trim).all(is_kept)) {
            self.edit("");
        }
    }

    /// Replaces the version of this tab.
    pub fn write(self, text: &str) {
        let own = self.own.get_untracked();
        if text != own || self.refused.with_untracked(Option::is_some) {
            if let Some((replaced, _)) = self.refused.get_untracked() {
                self.forget_unstored(&replaced);
            }
            self.replace(&own, text);
        }
    }

    /// Makes a text the latest version, and lets this tab edit it. The earlier version of this tab stays.
    pub fn add(self, text: &str) {
        self.replace(text, text);
    }

    /// Returns the latest version if another tab has replaced the version of this tab, and subscribes to this.
    pub fn successor(self) -> Option<String> {
        let own = self.own.get();
        let has_unsaved_text = self.refused.with(Option::is_some);

        self.all.with(|all| {
            let (latest, others) = all.split_first()?;
            if has_unsaved_text || all.contains(&own) {
                return None;
            }

            // While another tab has written only the first of the two keys, the latest version is also among the
            // others.
            let is_half_written = others.contains(latest);
            if is_half_written { None } else { Some(latest.clone()) }
        })
    }

    /// Stores `new` as the latest version instead of `old`, and drops the other versions that are blank.
    fn replace(self, old: &str, new: &str) {
        let mut all = self.all_stored();
        // Remove only one copy of `old`, because an equal version can belong to another tab.
        if let Some(index) = all.iter().position(|text| text == old) {
            all.remove(index);
        }
        all.retain(|text| !text.trim().is_empty());
        all.insert(0, new.to_owned());

        let refusal = self.store(all).err();
        self.forget_unstored(new);
        if refusal.is_none() {
            self.own.set_if_new(new.to_owned());
        } else {
            UNSTORED.with_borrow_mut(|all| all.insert(0, (self.name, new.to_owned())));
        }
        self.refused.set_if_new(refusal.map(|why| (new.to_owned(), why)));
    }

    fn forget_unstored(self, text: &str) {
        UNSTORED.with_borrow_mut(|all| all.retain(|(name, version)| *name != self.name || version != text));
    }

    fn discard(self, old: &str) {
        // If the browser refuses, the card stays.
        let _ = self.store(self.all_stored().into_iter().filter(|text| text != old).collect());

        // There may be room for a refused text now.
        if let Some((text, _)) = self.refused.get_untracked() {
            self.write(&text);
        }
    }

    /// Reads all versions from the storage, the latest first.
    pub fn all_stored(self) -> Vec<String> {
        all_of(self.name)
    }

    /// Stores all versions, or changes nothing.
    fn store(self, all: Vec<String>) -> Result<(), Refusal> {
        store_all(self.name, &all)?;
        self.all.set(all);
        Ok(())
    }
}

/// Reads all versions of a text from the storage, the latest first.
pub fn all_of(name: &str) -> Vec<String> {
    let others = browser::stored(&others_key(name)).and_then(|json| read_texts(&json));
    browser::stored(name).into_iter().chain(others.unwrap_or_default()).collect()
}

/// Returns the versions that the browser has refused, the latest first, each with the name of its text.
pub fn unstored() -> Vec<(&'static str, String)> {
    UNSTORED.with_borrow(Clone::clone)
}

/// Adds the versions of another browser behind the stored ones, or changes nothing.
pub fn join(name: &str, versions: &[String]) -> Result<(), Refusal> {
    let mut all = all_of(name);
    all.retain(|text| !text.trim().is_empty());
    for version in versions {
        if !all.contains(version) {
            all.push(version.clone());
        }
    }
    store_all(name, &all)
}

fn store_all(name: &str, all: &[String]) -> Result<(), Refusal> {
    let others: Array = all.iter().skip(1).map(JsValue::from).collect();
    let new_json = if all.len() > 1 { JSON::stringify(&others).ok().map(String::from) } else { None };
    let others_key = others_key(name);
    let old_json = browser::stored(&others_key);

    // If the second write fails, roll back the first.
    storage::set(&others_key, new_json.as_deref())?;
    if let Err(refusal) = storage::set(name, all.first().map(String::as_str)) {
        storage::set(&others_key, old_json.as_deref())?;
        return Err(refusal);
    }
    Ok(())
}

fn others_key(name: &str) -> String {
    storage::usable_name(&[name, ".others"].concat(), |json| read_texts(json).is_some())
}

/// Reads a JSON array of texts.
fn read_texts(json: &str) -> Option<Vec<String>> {
    texts_in(JSON::parse(json).ok()?)
}

/// Returns the items of an array of texts.
pub fn texts_in(array: JsValue) -> Option<Vec<String>> {
    array.dyn_into::<Array>().ok()?.iter().map(|item| item.as_string()).collect()
}

/// The cards with the other versions of a text, and the warning about a text that is not stored.
#[component]
pub fn VersionCards(
    versions: Versions,
    /// The sentence above the other versions.
    about: &'static str,
    /// The id of the element that edits the text.
    field: &'static str,
    /// Returns the text of this tab.
    shown: impl Fn() -> String + 'static,
    /// Replaces the text of this tab.
    show: impl Fn(&str) + Copy + 'static,
) -> impl IntoView {
    let reload = move || versions.all.set_if_new(versions.all_stored());
    reload();
    storage::watch(reload);

    let others = Memo::new(move |_| {
        let is_other = |text: &&String| !text.trim().is_empty() && versions.own.with(|own| own != *text);
        versions.all.with(|all| all.iter().filter(is_other).cloned().collect::<Vec<_>>())
    });

    let card = move || {
        let others = others.get();
        let shown = untrack(&shown);
        let mut rows = others.iter().map(|text| {
            let line = distinctive_line(text, &shown, &others).to_owned();
            view! { <VersionRow versions text=text.clone() line field show /> }
        });

        // The latest of them is in view, and the older ones are folded.
        let first = rows.next()?;
        let older_count = rows.len();
        let older = (older_count > 0).then(|| {
            view! {
                <details>
                    <summary>{t(texts::older(older_count))}</summary>
                    {rows.collect_view()}
                </details>
            }
        });

        Some(view! {
            <div class="editor-card" role="status">
                <p>{t(about)}</p>
                {first}
                {older}
            </div>
        })
    };

    view! {
        <div class="versions">
            <Anew view=card />
            <StorageWarning refusal=move || versions.refused.with_some(|(_, why)| Some(*why)) />
        </div>
    }
}

/// A line of a version, with the buttons for this version.
#[component]
fn VersionRow(
    versions: Versions,
    text: String,
    line: String,
    field: &'static str,
    show: impl Fn(&str) + 'static,
) -> impl IntoView {
    let restored = text.clone();
    let restore = move |_| {
        versions.add(&restored);
        show(&restored);
        browser::focus_soon(field);
    };
    let discard = move |_| {
        versions.discard(&text);
        browser::focus_soon(field);
    };

    view! {
        <div class="with">
            <code dir="ltr">{line}</code>
            <button on:click=restore>{t(texts::RESTORE)}</button>
            <button on:click=discard>{t(texts::DISCARD)}</button>
        </div>
    }
}

/// Returns the first line that only this version has, or else the first one that this tab does not show.
fn distinctive_line<'a>(text: &'a str, shown: &str, all: &[String]) -> &'a str {
    let shown: BTreeSet<&str> = shown.lines().collect();
    let elsewhere: BTreeSet<&str> = all.iter().filter(|other| *other != text).flat_map(|other| other.lines()).collect();

    // `false` sorts before `true`, and the first of equal lines wins.
    let lines = text.lines().filter(|line| !line.trim().is_empty());
    lines.min_by_key(|line| (shown.contains(line), elsewhere.contains(line))).unwrap_or_default()
}

/// The warning about work that the browser does not store. An embed has none: it rarely has a storage.
#[component]
pub fn StorageWarning(refusal: impl Fn() -> Option<Refusal> + Send + Sync + 'static) -> impl IntoView {
    let is_embed = browser::root().has_attribute("data-embed");
    let why = Memo::new(move |_| if is_embed { None } else { refusal() });

    let card = |why| {
        view! {
            <p class="editor-card warm" role="alert">
                {t(texts::refused(why))}
            </p>
        }
    };

    view! {
        <div class="versions">
            <Anew view=move || why.get().map(card) />
        </div>
    }
}
