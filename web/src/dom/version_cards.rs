//! The cards that offer the other versions of a stored text, and the warning about work that is not stored.

use std::collections::BTreeSet;

use leptos::prelude::*;

use super::flow::Anew;
use super::{browser, storage_text as texts};
use crate::host;
use crate::host::storage::Refusal;
use crate::host::versions::Versions;
use crate::text::language::t;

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
    versions.follow_storage();
    let others = Memo::new(move |_| versions.others());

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
            <StorageWarning refusal=move || versions.refusal() />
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
        host::focus_soon(field);
    };
    let discard = move |_| {
        versions.discard(&text);
        host::focus_soon(field);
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
