//! The screen after a panic, which stops the module. It keeps the last picture visible and offers a link to the last
//! moment before the panic.

use std::cell::RefCell;
use std::sync::Arc;

use leptos::mount::mount_to;
use leptos::prelude::*;
use leptos::wasm_bindgen::JsCast;
use leptos::web_sys::Element;
use raft_core::Time;
use raft_sim_engine::timeline::Branch;
use raft_sim_scenario::Scenario;

use crate::dom::widgets::OuterLink;
use crate::dom::{browser, js};
use crate::state::sharing::links::link_to;
use crate::text::common;
use crate::text::language::t;

// The panic hook cannot reach the Leptos context, and the page's state may still be borrowed, so it needs copies.
thread_local! {
    static LAST_GOOD: RefCell<Option<(Arc<Scenario>, Time)>> = const { RefCell::new(None) };
    static BRANCHES: RefCell<Vec<Branch>> = const { RefCell::new(Vec::new()) };
}

/// Stores this run and moment as the last good ones.
pub fn remember_run(run: Arc<Scenario>, now: Time) {
    LAST_GOOD.with_borrow_mut(|last| *last = Some((run, now)));
}

/// Stores the other branches, because a link contains only one.
pub fn remember_branches(branches: &[Branch]) {
    BRANCHES.with_borrow_mut(|stored| branches.clone_into(stored));
}

/// Shows this screen after a panic from now on.
pub fn install_panic_hook() {
    std::panic::set_hook(Box::new(|info| {
        console_error_panic_hook::hook(info);
        show(&info.to_string());
    }));
}

/// Returns the last good run and moment, unless the panic occurred while they were being stored.
fn last_good() -> Option<(Arc<Scenario>, Time)> {
    LAST_GOOD.try_with(|last| last.try_borrow().ok().and_then(|last| last.clone())).ok().flatten()
}

fn show(message: &str) {
    // Otherwise `boot.js` would cover this screen with its own message.
    browser::set(&browser::root(), "data-boot", "stopped");

    let message = message.to_owned();
    let link = last_good().map(|(run, now)| link_to(&run, now));

    // An open dialog would cover this screen.
    if let Some(dialog) = browser::find("dialog[open]") {
        js::call(&dialog, "close", &[]);
    }

    let Some(body) = browser::document().body() else { return };
    mount_to(body, move || view! { <CrashCard message link /> }).forget();

    // These parts can panic again, so they are added once the card is visible.
    if let Some(card) = browser::find(".wreck > div") {
        mount_to(card.unchecked_into(), || {
            view! {
                <OtherBranches />
                <TypedTexts />
            }
        })
        .forget();
    }
}

/// The card. It has no signals: the panic may have left them in use.
#[component]
fn CrashCard(message: String, link: Option<String>) -> impl IntoView {
    let open_button = |href: String| {
        view! {
            <OuterLink href class="button primary">
                {t("Open the last valid state")}
            </OuterLink>
        }
    };

    view! {
        <div class="wreck">
            <div role="alert">
                <h1>{t("The playground stopped")}</h1>
                <p>{t("An internal error occurred. Your run is not lost: this link opens its last valid state.")}</p>
                {link.map(open_button)}
                <pre tabindex="0">{message}</pre>
            </div>
        </div>
    }
}

/// The links to the other branches.
#[component]
fn OtherBranches() -> impl IntoView {
    let branches = BRANCHES.try_with(|all| all.try_borrow().ok().map(|all| all.clone())).ok().flatten()?;
    let (run, _) = last_good()?;

    let item = |branch: &Branch| {
        // The name comes from the user and is not translated.
        let name = if branch.name.is_empty() {
            format!("{} – {}", common::moment(branch.from), common::moment(branch.end))
        } else {
            branch.name.clone()
        };
        let href = link_to(&Scenario::clone(&branch.scenario).with_labels_of(&run).into(), branch.end);
        view! {
            <li>
                <OuterLink href>{name}</OuterLink>
            </li>
        }
    };

    (!branches.is_empty()).then(|| {
        view! {
            <p>{t("Other branches")}</p>
            <ul>{branches.iter().map(item).collect_view()}</ul>
        }
    })
}

/// The texts that the user has typed, to copy.
#[component]
fn TypedTexts() -> impl IntoView {
    let field = |(name, text): (String, String)| {
        view! {
            <label>
                {name} <textarea readonly rows="2">
                    {text}
                </textarea>
            </label>
        }
    };
    typed_texts().into_iter().map(field).collect_view()
}

/// Returns the text that the user typed into the fields of the page, with the names of the fields. The page behind
/// the card no longer reacts to keys.
fn typed_texts() -> Vec<(String, String)> {
    let fields = browser::all("textarea:not([readonly]), input[type=text]:not([readonly])");
    let mut texts = Vec::new();
    for field in &fields {
        let text = js::get(field, "value").as_string().unwrap_or_default();
        if !text.trim().is_empty() {
            texts.push((accessible_name(field).unwrap_or_else(|| "Text you typed".into()), text));
        }
    }
    texts
}

fn accessible_name(field: &Element) -> Option<String> {
    let labelled_by = || browser::by_id(&field.get_attribute("aria-labelledby")?)?.text_content();
    let label = || browser::find(&["label[for=\"", &field.id(), "\"]"].concat())?.text_content();
    field.get_attribute("aria-label").or_else(labelled_by).or_else(label)
}
