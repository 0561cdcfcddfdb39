//! The choice of the settings that the reader of an embed can change.

use leptos::prelude::*;
use raft_sim_scenario::settings::{Setting, TABLE};
use raft_sim_scenario::text;

use crate::text::language::t;
use crate::text::setting_text::label;

/// A folded list with a checkbox for each setting. `chosen` has their names, in the order of the clicks.
#[component]
pub fn SettingsChoice(chosen: RwSignal<Vec<&'static str>>) -> impl IntoView {
    let checkbox = move |setting: &'static Setting| {
        let toggle = move |event| {
            chosen.update(|names| {
                names.retain(|name| *name != setting.name);
                if event_target_checked(&event) {
                    names.push(setting.name);
                }
            });
        };
        view! {
            <label>
                <input type="checkbox" prop:checked=move || chosen.get().contains(&setting.name) on:change=toggle />
                {t(label(setting))}
            </label>
        }
    };

    view! {
        <details class="settings-choice">
            <summary>{move || t(text!("Settings that readers can change: {n}", n = chosen.with(Vec::len)))}</summary>
            <div>{TABLE.iter().map(checkbox).collect_view()}</div>
        </details>
    }
}
