//! The switch *Random faults*.

use leptos::prelude::*;

use super::random_faults::{State, start, stop};
use super::text as texts;
use crate::state::page::use_page;
use crate::text::language::t;

/// The switch, with the number of faults that the cluster has survived.
#[component]
pub fn RandomFaultsSwitch() -> impl IntoView {
    let page = use_page();
    let State { is_on, status, .. } = *page.state::<State>();
    let toggle = move |event| if event_target_checked(&event) { start(page) } else { stop(page) };

    view! {
        <div class="setting random-faults">
            <label class="setting-switch" title=t(texts::ABOUT_FAULTS)>
                <input type="checkbox" prop:checked=move || is_on.get() on:change=toggle />
                {t("Random faults")}
            </label>
            <p class="setting-remark" role="status">
                {move || t(status.get())}
            </p>
        </div>
    }
}
