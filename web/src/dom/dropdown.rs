//! A button with a sheet that opens under it.

use leptos::html;
use leptos::prelude::*;
use leptos::web_sys::{Event, KeyboardEvent};
use raft_sim_scenario::text::Text;

use super::browser;
use super::events::on_window;
use super::flow::Anew;
use super::icons::DownIcon;
use crate::signal::SetIfNew as _;
use crate::text::language::t;

/// A button that opens its children in a sheet. Escape closes it, and so does a click or the focus elsewhere.
#[component]
pub fn Dropdown(#[prop(into)] name: Text, open: RwSignal<bool>, children: ChildrenFn) -> impl IntoView {
    let root = NodeRef::<html::Div>::new();

    let close_outside = move |event: Event| {
        let (Some(root), Some(target)) = (root.get_untracked(), browser::target(&event)) else { return };
        // A click on plain text in the sheet gives the focus to the scrolling element around it.
        let is_focus_around = event.type_() == "focusin" && target.contains(Some(&root));
        if !root.contains(Some(&target)) && !is_focus_around {
            open.set_if_new(false);
        }
    };
    on_window("pointerdown", close_outside);
    on_window("focusin", close_outside);

    let close_on_escape = move |event: KeyboardEvent| {
        if event.key() == "Escape" && open.get_untracked() {
            event.stop_propagation();
            open.set(false);
        }
    };

    let label = t(&name);
    let sheet = move || {
        open.get().then(|| {
            view! {
                <div class="dropdown-sheet" role="group" aria-label=t(&name)>
                    {untrack(|| children())}
                </div>
            }
        })
    };

    view! {
        <div class="dropdown" node_ref=root on:keydown=close_on_escape>
            <button aria-expanded=move || open.get().to_string() on:click=move |_| open.update(|open| *open = !*open)>
                {label}
                <DownIcon />
            </button>
            <Anew view=sheet />
        </div>
    }
}
