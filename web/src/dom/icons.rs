//! The icons of the buttons. Screen readers ignore them.

use leptos::prelude::*;

/// A filled shape.
#[component]
fn FullIcon(d: &'static str) -> impl IntoView {
    view! {
        <svg viewBox="0 0 16 16" aria-hidden="true">
            <path d=d />
        </svg>
    }
}

/// Play.
#[component]
pub fn PlayIcon() -> impl IntoView {
    view! { <FullIcon d="M4 2.2v11.6a.6.6 0 0 0 .9.5l9.4-5.8a.6.6 0 0 0 0-1L4.9 1.7a.6.6 0 0 0-.9.5z" /> }
}

/// Pause.
#[component]
pub fn PauseIcon() -> impl IntoView {
    view! { <FullIcon d="M3.5 2h3v12h-3zM9.5 2h3v12h-3z" /> }
}

/// One step back.
#[component]
pub fn BackIcon() -> impl IntoView {
    view! { <FullIcon d="M12.5 2v12h-2V2zM8.5 2.9v10.2L1.5 8z" /> }
}

/// One step forward.
#[component]
pub fn ForwardIcon() -> impl IntoView {
    view! { <FullIcon d="M3.5 2v12h2V2zM7.5 2.9v10.2l7-5.1z" /> }
}

/// Close.
#[component]
pub fn CloseIcon() -> impl IntoView {
    view! {
        <svg viewBox="0 0 16 16" aria-hidden="true" width="12" height="12">
            <path
                d="M2.5 2.5l11 11m0-11l-11 11"
                fill="none"
                stroke="currentColor"
                stroke-width="1.8"
                stroke-linecap="round"
            />
        </svg>
    }
}

/// The sign of a button that opens a list.
#[component]
pub fn DownIcon() -> impl IntoView {
    view! {
        <svg viewBox="0 0 10 6" aria-hidden="true" width="10" height="6">
            <path d="M1 1l4 4 4-4" fill="none" stroke="currentColor" stroke-width="1.5" />
        </svg>
    }
}

/// A branch.
#[component]
pub fn ForkIcon() -> impl IntoView {
    view! {
        <svg viewBox="0 0 16 16" aria-hidden="true">
            <path d="M4 15V1m0 9c0-5 8-3 8-9" fill="none" stroke="currentColor" stroke-width="2" />
        </svg>
    }
}

/// Undo.
#[component]
pub fn UndoIcon() -> impl IntoView {
    view! { <FullIcon d="M6 1v3.5h4a5 5 0 0 1 0 10H5v-2h5a3 3 0 0 0 0-6H6V10L.5 5.5z" /> }
}

/// A pencil.
#[component]
pub fn PencilIcon() -> impl IntoView {
    view! { <FullIcon d="M1 15l1-4 7.5-7.5 3 3L5 14zM10.5 2.5L12 1l3 3-1.5 1.5z" /> }
}

const HAND: &str = "M5 9V4.2a1.1 1.1 0 012.2 0V8m0-.5V2.6a1.1 1.1 0 012.2 0V8m0-.4V3.4a1.1 1.1 0 012.2 0V9\
                    m0-3.4a1.1 1.1 0 012.2 0V10c0 3-1.6 5-4.6 5-2.6 0-3.6-1.2-4.7-3L3 9.3a1.1 1.1 0 011.8-1.2z";

/// An open hand.
#[component]
pub fn HandIcon() -> impl IntoView {
    view! {
        <svg aria-hidden="true" viewBox="0 0 16 16">
            <path d=HAND />
        </svg>
    }
}
