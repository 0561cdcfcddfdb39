//! The card of the followed message, whose code loads at the first click on a message.

use leptos::prelude::*;

use super::chunks::DETAILS;
use crate::dom::flow::When;
use crate::state::app_state::use_page;

/// The card, while it is open. `www/styles/card-place.css` gives it its place in each layout.
#[component]
pub fn CardPlace() -> impl IntoView {
    let page = use_page();
    view! { <When holds=move || page.followed.with(Option::is_some)>{DETAILS.view(|details| (details.message)())}</When> }
}
