//! The preview of slides, and the buttons that save and print them.

use leptos::prelude::*;
use raft_sim_classroom::slides::{Deck, Slide};
use raft_sim_scenario::text::Text;

use super::files::{self, Saving};
use super::print_view::PrintedSlides;
use super::text as texts;
use crate::dom::copy_and_save::url_of;
use crate::dom::flow::Anew;
use crate::dom::widgets::NotLoaded;
use crate::text::language::{t, verbatim};

/// Slides with their preview and their buttons. `name` is the name of their files, without an extension.
#[component]
pub fn SlideDeck(deck: Deck, title: String, name: String) -> impl IntoView {
    let count = deck.slides().len();
    let lacks_links = deck.slides().iter().any(|slide| slide.link().is_empty());
    let warnings =
        [deck.failure().cloned(), deck.is_cut().then(texts::cut), lacks_links.then(|| Text::from(texts::NO_LINKS))];
    let warning = Text::sentences(warnings.into_iter().flatten());
    let deck = StoredValue::new(deck);
    let saving = RwSignal::new(Saving::Idle);
    // Each request builds `PrintedSlides` again, which opens the browser's dialog.
    let print_requests = RwSignal::new(0_u32);

    let is_busy = move || matches!(saving.get(), Saving::Drawing(_));
    let save = Callback::new(move |extension| {
        if !untrack(is_busy) {
            deck.with_value(|deck| files::save(deck, &title, &name, extension, saving));
        }
    });
    let print = move |_| print_requests.update(|requests| *requests += 1);

    let status = move || match saving.get() {
        Saving::Drawing(done) => texts::drawing(done + 1, count),
        Saving::Saved(file) => texts::saved(&file),
        Saving::Failed(why) => texts::failed(&why),
        _ => warning.clone(),
    };
    let not_loaded = move || {
        let Saving::NotLoaded(extension) = saving.get() else { return None };
        Some(view! { <NotLoaded file=files::SCRIPT again=move || save.run(extension) /> })
    };

    view! {
        <div class="offer">
            <SlidePreview deck count />
            <div class="offer-buttons">
                <button class="primary" aria-disabled=move || is_busy().to_string() on:click=move |_| save.run("pptx")>
                    {t(texts::PPTX)}
                </button>
                <button aria-disabled=move || is_busy().to_string() on:click=move |_| save.run("zip")>
                    {t(texts::PICTURES)}
                </button>
                <button on:click=print>{t(texts::PRINT)}</button>
                <small role="status">{move || t(status())}</small>
                <Anew view=not_loaded />
            </div>
            <Anew view=move || (print_requests.get() > 0).then(|| view! { <PrintedSlides deck /> }) />
        </div>
    }
}

/// One slide, and the buttons that turn to its neighbours.
#[component]
fn SlidePreview(deck: StoredValue<Deck>, count: usize) -> impl IntoView {
    // A cover says little about the other slides, so such a deck opens in its middle.
    let has_cover = deck.with_value(|deck| deck.slides().first().is_some_and(|slide| slide.picture().is_none()));
    let index = RwSignal::new(if has_cover { count / 2 } else { 0 });

    let read_slide = move |read: fn(&Slide) -> String| deck.with_value(|deck| deck.slides().get(index.get()).map(read));
    let image_url = move || read_slide(|slide| url_of("image/svg+xml", &slide.svg()));
    let heading = move || read_slide(|slide| slide.heading().into());

    // The index wraps around, so `count - 1` steps forward are one step back.
    let advance = move |steps: usize| move |_| index.update(|index| *index = (*index + steps) % count.max(1));

    view! {
        <div class="slide-preview">
            <img src=image_url alt=heading />
            <button class="quiet" aria-label=t(texts::EARLIER) on:click=advance(count.saturating_sub(1))>
                {verbatim("‹")}
            </button>
            <small role="status">{move || t(texts::position(index.get() + 1, count))}</small>
            <button class="quiet" aria-label=t(texts::LATER) on:click=advance(1)>
                {verbatim("›")}
            </button>
        </div>
    }
}
