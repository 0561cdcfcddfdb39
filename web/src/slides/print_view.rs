//! Slides on paper: while they are on the page, the browser prints only them, one on each sheet.

use leptos::portal::Portal;
use leptos::prelude::*;
use raft_sim_classroom::slides::{Deck, Slide};

use crate::dom::copy_and_save::url_of;
use crate::dom::{browser, js};

/// All slides, which only a print shows. It opens the browser's dialog when they have loaded.
#[component]
pub fn PrintedSlides(deck: StoredValue<Deck>) -> impl IntoView {
    let pending_images = StoredValue::new(deck.with_value(|deck| deck.slides().len()));
    let on_load = move |_| {
        pending_images.update_value(|count| *count -= 1);
        if pending_images.get_value() == 0 {
            js::call(&browser::window(), "print", &[]);
        }
    };

    let sheet = move |slide: &Slide| {
        // In a PDF, a link that differs from the printed page only after the `#` would lead to a place in the PDF.
        let link = slide.link().replacen('#', if slide.link().contains('?') { "#" } else { "?#" }, 1);
        view! {
            <a href=(!link.is_empty()).then_some(link)>
                <img src=url_of("image/svg+xml", &slide.svg()) alt=slide.heading().to_owned() on:load=on_load />
            </a>
        }
    };

    view! {
        <Portal>
            <div class="printed-slides">{deck.with_value(|deck| deck.slides().iter().map(sheet).collect_view())}</div>
        </Portal>
    }
}
