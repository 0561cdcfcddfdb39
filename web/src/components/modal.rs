//! The frame of the dialogs. They are the browser's own, so focus and Escape work as usual.

use leptos::html;
use leptos::prelude::*;
use leptos::web_sys::MouseEvent;

use crate::dom::browser;
use crate::dom::widgets::CloseButton;
use crate::host::{self, scheduler};
use crate::state::page::{Dialog, MissingContent, use_page};
use crate::text::language::t;

/// An open dialog.
#[component]
pub fn Modal(
    title: &'static str,
    /// True if the first field takes the focus, and not the dialog itself.
    #[prop(optional)]
    has_fields: bool,
    /// A notice about the whole dialog, which stays in view while the content scrolls.
    #[prop(optional, into)]
    notice: ViewFn,
    /// Controls beside the title.
    #[prop(optional, into)]
    tools: ViewFn,
    children: Children,
) -> impl IntoView {
    let page = use_page();
    let dialog = NodeRef::<html::Dialog>::new();
    let body = NodeRef::<html::Div>::new();

    // A dialog can be opened only after it has been added to the page.
    leptos::task::spawn_local(async move {
        let Some(dialog) = dialog.try_get_untracked().flatten() else { return };
        // The dialog would cover the card of a panic.
        if host::has_stopped() {
            return;
        }

        let _ = dialog.show_modal();
        // The browser refuses `autofocus` in a frame from another site.
        if !has_fields && let Some(body) = body.get_untracked() {
            browser::focus_on(&body);
        }
    });

    let close = move || {
        if let Some(dialog) = dialog.get_untracked() {
            dialog.close();
        }
    };
    let forget_dialog = move |_| page.close_dialog();
    // A click on the backdrop has the dialog itself as its target, because the content covers the dialog.
    let close_on_backdrop = move |event: MouseEvent| {
        if event.target() == event.current_target() {
            close();
        }
    };

    let missing = page.state::<MissingContent>().0.take().map(|words| {
        view! {
            <p class="warm" role="status">
                {t(words)}
            </p>
        }
    });

    view! {
        <dialog aria-labelledby="dialog-title" node_ref=dialog on:close=forget_dialog on:click=close_on_backdrop>
            <div class="dialog-head">
                <h2 id="dialog-title">{t(title)}</h2>
                {tools.run()}
                <CloseButton name="Close" close />
            </div>
            {notice.run()}
            // `autofocus` keeps the focus from a field further down, so that the dialog opens at its top.
            <div class="dialog-body" tabindex="0" autofocus=!has_fields node_ref=body>
                {missing}
                {children()}
            </div>
        </dialog>
    }
}

/// A button that opens a dialog, also from another dialog.
#[component]
pub fn DialogButton(
    dialog: Dialog,
    words: &'static str,
    #[prop(optional)] class: Option<&'static str>,
) -> impl IntoView {
    let page = use_page();
    let open = move |_| scheduler::soon(move || page.open_dialog(dialog));

    view! {
        <button class=class aria-haspopup="dialog" on:click=open>
            {t(words)}
        </button>
    }
}

/// The button in a header that opens *Help*.
#[component]
pub fn HelpButton() -> impl IntoView {
    let page = use_page();
    let open = move |_| page.open_dialog(Dialog::Help);

    view! {
        <button class="quiet help" aria-haspopup="dialog" aria-label=t("Help: legend and keys") on:click=open>
            <span>{t("Help")}</span>
        </button>
    }
}
