//! The split points of this feature: the code that it loads on demand.

use leptos::prelude::*;

use super::search::{Offer, Opens};
use super::search_view::{self, Inquiry, SearchResults};
use crate::host::loading::split_points;
use crate::state::page::Page;

split_points! {
    /// The search in the library.
    pub(super) static TOOLS: LibraryTools in Tools {
        results: fn(RwSignal<Inquiry>, &'static str) -> AnyView =
            |inquiry, id| view! { <SearchResults inquiry id /> }.into_any();
        offers: fn(Page, &str) -> Vec<Offer> = search_view::offers_for;
        open_offer: fn(Page, RwSignal<Inquiry>, Opens) = search_view::open;
    }
}
