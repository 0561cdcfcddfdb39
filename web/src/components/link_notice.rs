//! The warning that links open only on this computer, with its two ways out: a public URL, or one HTML file.

use leptos::html;
use leptos::prelude::*;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::one_file::{OneFile, OneFileButton};
use crate::dom::browser;
use crate::dom::events::on_enter;
use crate::dom::flow::{Anew, When};
use crate::dom::widgets::OuterLink;
use crate::host::scheduler;
use crate::state::page::use_page;
use crate::state::sharing::link_base;
use crate::text::language::{t, verbatim};

/// The notice for each place that hands out links. A hosted page has none.
#[component]
pub fn LinkNotice(
    /// The file that can replace the links.
    #[prop(optional, into)]
    file: Option<Callback<(), OneFile>>,
    /// True for the answers of a student. Grading reads only the fragment of their link.
    #[prop(optional)]
    is_hand_in: bool,
) -> impl IntoView {
    if !link_base::is_local() && link_base::public_url().is_none() {
        return None;
    }
    link_base::follow_other_tabs();

    // An embed has neither storage nor downloads.
    let is_embed = use_page().is_embed;
    let takes_url = !is_embed && link_base::takes_public_url();
    let is_editing = RwSignal::new(false);
    let toggle_button = NodeRef::<html::Button>::new();

    let close_form = Callback::new(move |()| {
        is_editing.set(false);
        if let Some(toggle_button) = toggle_button.get_untracked() {
            browser::focus_on(&toggle_button);
        }
    });

    let sentence = move || match link_base::public_url().map(Text::verbatim) {
        Some(url) if link_base::is_stored() => text!("Links start with {url}", url),
        Some(url) => text!("Until you reload, links start with {url}", url),
        None if is_hand_in => text!("This link opens only on your computer, but your teacher can grade it."),
        None => text!("Links work only on your computer."),
    };
    let file_button = move || {
        let file = file?;
        (link_base::is_local() && !is_embed).then(|| view! { <OneFileButton file /> })
    };
    // Only the user can see whether a playground is there, because the page sends no request to that host.
    let try_link = move || link_base::public_url().map(|href| view! { <OuterLink href>{t("Try the URL")}</OuterLink> });

    Some(view! {
        <div class="link-notice" data-local=link_base::is_local>
            <span aria-live="polite">{move || t(sentence())}</span>
            <Anew view=try_link />
            <button
                hidden=!takes_url
                aria-expanded=move || is_editing.get().to_string()
                node_ref=toggle_button
                on:click=move |_| is_editing.set(!is_editing.get_untracked())
            >
                {move || t(if link_base::is_local() { "Enter a public URL" } else { "Change the URL" })}
            </button>
            <Anew view=file_button />
            <When holds=move || is_editing.get()>
                <PublicUrlForm close=close_form />
            </When>
        </div>
    })
}

/// The field that sets, changes or removes the public URL.
#[component]
fn PublicUrlForm(close: Callback<()>) -> impl IntoView {
    let current = link_base::public_url();
    let has_url = current.is_some();
    let input = RwSignal::new(current.unwrap_or_default());
    let error = RwSignal::new(None::<Text>);
    let field = NodeRef::<html::Input>::new();

    scheduler::soon(move || {
        if let Some(field) = field.try_get_untracked().flatten() {
            browser::focus_on(&field);
        }
    });

    let remove = move || {
        link_base::remove_public_url();
        close.run(());
    };
    let submit = move || {
        let input = input.get_untracked();
        if input.trim().is_empty() {
            return remove();
        }

        match link_base::set_public_url(&input) {
            Ok(()) => close.run(()),
            Err(why) => error.set(Some(why)),
        }
    };

    view! {
        <div class="public-url">
            <input
                type="url"
                dir="ltr"
                aria-label=t("Public URL")
                aria-invalid=move || error.with(Option::is_some).to_string()
                placeholder=verbatim("https://example.org/raft/")
                prop:value=input.get_untracked()
                node_ref=field
                on:input=move |event| input.set(event_target_value(&event))
                on:keydown=on_enter(submit)
            />
            <button class="primary" on:click=move |_| submit()>
                {t("Use this URL")}
            </button>
            <button hidden=!has_url on:click=move |_| remove()>
                {t("Remove")}
            </button>
            <When holds=move || error.with(Option::is_some)>
                <small role="alert">{move || t(error.get().unwrap_or_default())}</small>
            </When>
            <small>
                {t("The URL of a hosted playground, for all links, embeds and slides. Nothing is uploaded.")} " "
                <HostingGuide />
            </small>
        </div>
    }
}

/// The link to the guide, or its file in a development build, which has no reference pages.
#[component]
fn HostingGuide() -> impl IntoView {
    match browser::root().get_attribute("data-docs") {
        Some(docs) => {
            let href = docs + "hosting.html";
            view! { <OuterLink href>{t("How to host the playground")}</OuterLink> }.into_any()
        }
        None => t("The file docs/hosting.md explains how to host one.").into_any(),
    }
}
