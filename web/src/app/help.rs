//! The dialog with the legend and the keys.

use leptos::prelude::*;

use super::preferences::Preferences;
use super::presentation_view::PresentationButtons;
use super::shortcut_switch::ShortcutSwitch;
use crate::about_simulation::text as about_simulation_text;
use crate::components::modal::{DialogButton, Modal};
use crate::dom::browser;
use crate::dom::widgets::OuterLink;
use crate::drawing::spacetime::Stroke;
use crate::drawing::still::SampleSign;
use crate::spacetime::event_marks::Kind;
use crate::state::keymap::keys;
use crate::state::page::{Dialog, use_page};
use crate::text::language::{t, verbatim};
use crate::text::references::Work;

/// The preferences, the links to the docs and the sources, the legends of both pictures, and the keys.
#[component]
pub fn HelpDialog() -> impl IntoView {
    let sample = |(marks, meaning)| {
        view! {
            <li>
                <SampleSign marks />
                {t(meaning)}
            </li>
        }
    };

    view! {
        <Modal title="Legend and keys">
            <Preferences />
            <div class="with">
                <DialogButton dialog=Dialog::Model words=about_simulation_text::TITLE />
                <ReleaseLink attribute="data-docs" words="Reference pages" />
                <ReleaseLink attribute="data-licences" words="Licences" />
                <PresentationButtons />
            </div>
            <h3>{t("Sources")}</h3>
            <Sources />
            <h3>{t("Legend")}</h3>
            <ul class="signs">{raft_sim_picture::samples().into_iter().map(sample).collect_view()}</ul>
            <h3>{t("Marks in the space-time diagram")}</h3>
            <DiagramSigns />
            <h3>{t("Keys")}</h3>
            <ShortcutSwitch />
            <KeyList />
            <p>
                {t(
                    "The picture shows simulated time: you can pause it and step back. An action in the past starts a new branch.",
                )}
            </p>
        </Modal>
    }
}

/// A link to files that a release has, and a development build does not. An attribute of `html` has its URL.
#[component]
fn ReleaseLink(attribute: &'static str, words: &'static str) -> impl IntoView {
    browser::root().get_attribute(attribute).map(|href| {
        view! {
            <OuterLink href class="button">
                {t(words)}
            </OuterLink>
        }
    })
}

/// The two texts that the page cites.
#[component]
fn Sources() -> impl IntoView {
    let has_links = use_page().embed_options.links;
    let title = |work: Work, title: String| {
        let title = view! { <cite lang="en">{title}</cite> }.into_any();
        if has_links {
            view! {
                <OuterLink href=work.url() class="reference">
                    {title}
                </OuterLink>
            }
            .into_any()
        } else {
            title
        }
    };

    view! {
        <p>
            {t(
                "A reference such as “§5.3” or “Figure 2” means the extended Raft paper by Diego Ongaro and John Ousterhout:",
            )} " " {title(Work::Paper, verbatim("In Search of an Understandable Consensus Algorithm"))}
        </p>
        <p>
            {t("A reference such as “thesis §4.1” means Diego Ongaro's thesis:")} " "
            {title(Work::Thesis, verbatim("Consensus: Bridging Theory and Practice"))}
        </p>
    }
}

/// The arrows, bands and marks of the space-time diagram.
#[component]
fn DiagramSigns() -> impl IntoView {
    let arrow = |stroke: Stroke| {
        view! {
            <li>
                <svg viewBox="0 0 30 30" aria-hidden="true">
                    <path class=stroke.class() d="M4 26L26 4" />
                </svg>
                {t(stroke.words())}
            </li>
        }
    };

    let band = |class: &'static str, words: String| {
        view! {
            <li>
                <svg viewBox="0 0 30 30" aria-hidden="true">
                    <path class=class d="M1 15h28" />
                </svg>
                {words}
            </li>
        }
    };

    let mark = |kind: Kind| {
        let mut path = String::new();
        // The centre of the `viewBox`.
        kind.press(&mut path, 15.0, 15.0);
        view! {
            <li>
                <svg viewBox="0 0 30 30" aria-hidden="true">
                    <path class="line" d="M1 15h28" />
                    <path class=kind.class() d=path />
                </svg>
                {t(kind.words())}
            </li>
        }
    };

    view! {
        <ul class="signs space-time-signs">
            {Stroke::ALL.map(arrow).collect_view()}
            {band("heartbeats", t("heartbeats reach this server; zoom in to see each one"))}
            {band("lost-heartbeats", t("heartbeats to this server, or its replies, are lost"))}
            {Kind::ALL.map(mark).collect_view()}
        </ul>
    }
}

/// The keys with their effects.
#[component]
fn KeyList() -> impl IntoView {
    let key_cap = |label| {
        view! {
            <kbd>{t(label)}</kbd>
            " "
        }
    };
    let rows = keys(use_page().embed_options.raftscope).map(|key| {
        let shown = key.shown.iter().map(key_cap).collect_view();
        view! {
            <div>
                <dt>{shown}</dt>
                <dd>{t(key.words)}</dd>
            </div>
        }
    });

    view! { <dl class="keys">{rows.collect_view()}</dl> }
}
