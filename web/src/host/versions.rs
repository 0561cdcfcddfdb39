//! A stored text that several tabs edit. The storage has a list of its versions, and a tab replaces only the version
//! that it edits. If two tabs write different texts, both stay until the reader discards one.
//!
//! The latest version is stored under the name of the text, and the others as a JSON array under `NAME.others`.

use std::cell::RefCell;
use std::collections::BTreeSet;

use super::of_document;
use super::storage::{self, Refusal};
use crate::signal::*;

/// The versions that the browser has refused, each with the name of its text. Only a backup can keep them.
#[derive(Default)]
struct Unstored(RefCell<Vec<(&'static str, String)>>);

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
        storage::stored(self.name)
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

    /// Returns the versions that this tab does not edit, the latest first, and subscribes to them.
    pub fn others(self) -> Vec<String> {
        let is_other = |text: &&String| !text.trim().is_empty() && self.own.with(|own| own != *text);
        self.all.with(|all| all.iter().filter(is_other).cloned().collect())
    }

    /// Returns the reason why the text of this tab is not stored, and subscribes to it.
    pub fn refusal(self) -> Option<Refusal> {
        self.refused.with_some(|(_, why)| Some(*why))
    }

    /// Reads the versions now and after each change by another tab, while the current owner exists.
    pub fn follow_storage(self) {
        let reload = move || self.all.set_if_new(self.all_stored());
        reload();
        storage::watch(reload);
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
            of_document::<Unstored>().0.borrow_mut().insert(0, (self.name, new.to_owned()));
        }
        self.refused.set_if_new(refusal.map(|why| (new.to_owned(), why)));
    }

    fn forget_unstored(self, text: &str) {
        of_document::<Unstored>().0.borrow_mut().retain(|(name, version)| *name != self.name || version != text);
    }

    /// Deletes a version.
    pub fn discard(self, old: &str) {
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
    let others = storage::stored(&others_key(name)).and_then(|json| read_texts(&json));
    storage::stored(name).into_iter().chain(others.unwrap_or_default()).collect()
}

/// Returns the versions that the browser has refused, the latest first, each with the name of its text.
pub fn unstored() -> Vec<(&'static str, String)> {
    of_document::<Unstored>().0.borrow().clone()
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
    let new_json = if all.len() > 1 { serde_json::to_string(&all[1..]).ok() } else { None };
    let others_key = others_key(name);
    let old_json = storage::stored(&others_key);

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
    serde_json::from_str(json).ok()
}
