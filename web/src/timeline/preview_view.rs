//! The preview above the scrub bar, for the time at the pointer or the keyboard focus. Screen readers hear the value of
//! the bar.

use std::cell::{Cell, RefCell};

use leptos::prelude::*;
use leptos::web_sys::{Element, PointerEvent};
use raft_core::Time;
use raft_sim_picture::Picture;

use super::preview::{self, Preview};
use crate::dom::element::El;
use crate::dom::signal::RwSignal;
use crate::scene::geometry::tenths;
use crate::scene::still::StillPicture;
use crate::scene::translated;
use crate::state::app_state::Page;
use crate::text::common;

thread_local! {
    /// True while the scrub bar has the focus.
    pub static READ: Cell<bool> = const { Cell::new(false) };
    /// The visible card: the owner of its signals, its element, and its content.
    static CARD: RefCell<Option<(Owner, Element, RwSignal<Content>)>> = const { RefCell::new(None) };
}

/// The maximum width of the card.
const WIDE: f64 = 376.0;

/// The content of the card, and its distance from the left end of the bar.
struct Content {
    preview: Preview,
    picture: Option<Picture>,
    left: f64,
}

/// A time with its position on a bar of this width. The bar passes these values, because reading them from the browser
/// during a drag would lay out the whole page.
#[derive(Clone, Copy)]
pub struct Spot {
    pub at: Time,
    pub x: f64,
    pub wide: f64,
}

/// Shows the preview at a pointer. A finger shows it only during a drag.
pub fn point(page: Page, bar: &Element, event: &PointerEvent, drags: bool, spot: Spot) {
    match event.pointer_type() == "touch" && !drags {
        true => _ = hide(),
        false => show(page, bar, spot),
    }
}

/// Shows the preview of a time above its position on the bar.
pub fn show(page: Page, bar: &Element, Spot { at, x, wide }: Spot) {
    let (preview, picture) =
        page.read(|playback| (Preview::of(playback, at), preview::picture(playback, at, translated)));
    let content = Content { preview, picture, left: (x - WIDE / 2.0).clamp(0.0, (wide - WIDE).max(0.0)) };
    if let Some(shown) = CARD.with_borrow(|card| card.as_ref().filter(|it| it.1.is_connected()).map(|it| it.2)) {
        return shown.set(content);
    }
    hide();
    let owner = Owner::default();
    let content = owner.with(|| RwSignal::new(content));
    let card = owner.with(|| El::of(view! { <PreviewCard content /> })).node().clone();
    let _ = bar.append_child(&card);
    CARD.set(Some((owner, card, content)));
}

/// Hides the preview. Returns true if it was visible.
pub fn hide() -> bool {
    let Some((owner, card, _)) = CARD.take() else { return false };
    card.remove();
    owner.cleanup();
    true
}

#[component]
fn PreviewCard(content: RwSignal<Content>) -> impl IntoView {
    let picture = move || content.with(|it| it.picture.clone().unwrap_or_default());
    let lines = move || {
        let lines = content.with(|it| it.preview.lines());
        lines.into_iter().map(|line| view! { <p>{translated(line)}</p> }).collect_view()
    };
    view! {
        <div class="peek" id="peek" aria-hidden="true" style:left=move || content.with(|it| tenths(it.left) + "px")>
            <StillPicture picture=Box::new(picture) />
            <div>
                <b class="mono">{move || content.with(|it| common::moment(it.preview.at))}</b>
                {lines}
            </div>
            <small>{move || content.with(|it| it.preview.last.clone().map(translated))}</small>
        </div>
    }
}
