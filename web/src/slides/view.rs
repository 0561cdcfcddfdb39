//! The preview of slides, and the buttons that save and print them.

use leptos::prelude::*;
use raft_sim_classroom::slides::{Deck, Slide};
use raft_sim_scenario::text::Text;

use super::files::{self, Saving};
use super::print_view::PrintedSlides;
use super::text as texts;
use crate::dom::flow::Anew;
use crate::dom::take_away::url_of;
use crate::dom::widgets::NotLoaded;
use crate::text::language::{t, verbatim};

/// Slides with their preview and their buttons. `name` is the name of their files, without an ending.
#[component]
pub fn SlideDeck(deck: Deck, title: String, name: String) -> impl IntoView {
    let (count, is_cut, deck) = (deck.slides().len(), deck.is_cut(), StoredValue::new(deck));
    let (saving, prints) = (RwSignal::new(Saving::Idle), RwSignal::new(0_u32));
    let is_busy = move || matches!(saving.get(), Saving::Drawing(_));
    let save = Callback::new(move |ending| {
        if !untrack(is_busy) {
            deck.with_value(|deck| files::save(deck, &title, &name, ending, saving));
        }
    });
    let status = move || match saving.get() {
        Saving::Drawing(done) => texts::drawing(done + 1, count),
        Saving::Saved(file) => texts::saved(&file),
        Saving::Failed(why) => texts::failed(&why),
        _ if is_cut => texts::cut(),
        _ => Text::default(),
    };
    let not_loaded = move || {
        let Saving::NotLoaded(ending) = saving.get() else { return None };
        Some(view! { <NotLoaded file=files::SCRIPT again=move || save.run(ending) /> })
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
                <button on:click=move |_| prints.update(|prints| *prints += 1)>{t(texts::PRINT)}</button>
                <small role="status">{move || t(status())}</small>
                <Anew view=not_loaded />
            </div>
            <Anew view=move || (prints.get() > 0).then(|| view! { <PrintedSlides deck /> }) />
        </div>
    }
}

/// One slide, and the buttons that turn to its neighbours.
#[component]
fn SlidePreview(deck: StoredValue<Deck>, count: usize) -> impl IntoView {
    // A cover shows little of what one gets.
    let has_cover = deck.with_value(|deck| deck.slides().first().is_some_and(|slide| slide.picture().is_none()));
    let place = RwSignal::new(if has_cover { count / 2 } else { 0 });
    let of_slide =
        move |part: fn(&Slide) -> String| move || deck.with_value(|deck| deck.slides().get(place.get()).map(part));
    let turn = move |by: usize| move |_| place.update(|place| *place = (*place + by) % count.max(1));
    view! {
        <div class="slide-preview">
            <img
                src=of_slide(|slide| url_of("image/svg+xml", &slide.svg()))
                alt=of_slide(|slide| slide.heading().into())
            />
            <button class="quiet" aria-label=t(texts::EARLIER) on:click=turn(count.saturating_sub(1))>
                {verbatim("‹")}
            </button>
            <small role="status">{move || t(texts::place(place.get() + 1, count))}</small>
            <button class="quiet" aria-label=t(texts::LATER) on:click=turn(1)>
                {verbatim("›")}
            </button>
        </div>
    }
}
