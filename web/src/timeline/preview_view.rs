//! The preview above the scrub bar, for the time at the pointer or the keyboard focus. Screen readers hear the value of
//! the bar.

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_picture::Picture;
use raft_sim_picture::geometry::bounded;

use super::preview::{self, Preview};
use crate::dom::flow::Anew;
use crate::drawing::geometry::tenths;
use crate::drawing::still::StillPicture;
use crate::drawing::translated;
use crate::signal::WithSome as _;
use crate::state::page::use_page;
use crate::text::common;
use crate::text::language::{t, verbatim};

/// The maximum width of the card.
const CARD_WIDTH: f64 = 376.0;

/// A time with its position on a bar of this width. The bar passes these values, because reading them from the browser
/// during a drag would lay out the whole page.
#[derive(Clone, Copy, PartialEq)]
pub struct Spot {
    pub at: Time,
    pub x: f64,
    pub bar_width: f64,
}

impl Spot {
    /// Returns the left edge of a card that is centred above this spot, but stays within the bar.
    fn card_left(&self) -> f64 {
        bounded(self.x - CARD_WIDTH / 2.0, 0.0, self.bar_width - CARD_WIDTH)
    }
}

/// The preview of a time, above its position on the bar.
#[component]
pub fn PreviewCard(spot: RwSignal<Option<Spot>>) -> impl IntoView {
    let page = use_page();
    let preview = Memo::new(move |_| {
        let Spot { at, .. } = spot.get()?;
        Some(page.read(|playback| Preview::of(playback, at)))
    });

    let picture = move || {
        let Some(Spot { at, .. }) = spot.get() else { return Picture::default() };
        page.read(|playback| preview::picture(playback, at, translated)).unwrap_or_default()
    };
    let left = move || spot.with_some(Spot::card_left);
    let lines =
        move || preview.with_some(Preview::lines).into_iter().map(|line| view! { <p>{t(line)}</p> }).collect_view();

    view! {
        <div class="peek" id="peek" aria-hidden="true" style=("left", move || tenths(left()) + "px")>
            <StillPicture picture=Box::new(picture) />
            <div>
                <b class="mono">{move || preview.with_some(|preview| verbatim(common::moment(preview.at)))}</b>
                <Anew view=lines />
            </div>
            <small>{move || preview.with_some(|preview| preview.last.as_ref().map(t))}</small>
        </div>
    }
}
