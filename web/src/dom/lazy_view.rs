//! The views of a chunk that may not have arrived yet: see `host/loading.rs`.

use leptos::prelude::*;

use super::flow::Anew;
use crate::host::loading::Lazy;

impl<T: Sync> Lazy<T> {
    /// Starts the download if necessary, and returns a view that is empty until the chunk has arrived.
    pub fn view(&'static self, view: impl Fn(&'static T) -> AnyView + 'static) -> AnyView {
        self.with(|_| ());
        self.view_once_loaded(view)
    }

    /// Returns a view like [`Lazy::view`], but starts no download.
    pub fn view_once_loaded(&'static self, view: impl Fn(&'static T) -> AnyView + 'static) -> AnyView {
        if let Some(table) = self.get() {
            return untrack(|| view(table));
        }

        let content = move || self.track().map(|table| untrack(|| view(table)));
        view! { <Anew view=content /> }.into_any()
    }
}
