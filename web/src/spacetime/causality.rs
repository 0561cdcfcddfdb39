//! The causes and the possible effects of an event (Lamport's happened-before), in the event list and in the space-time
//! diagram. Together they are the event's *cone*. This code runs only when a reader asks for it.

use std::cell::RefCell;

use leptos::prelude::*;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_explain::why::Cone;
use raft_sim_scenario::text::Text;

use super::{text as texts, view};
use crate::dom::browser;
use crate::drawing::emphasis::Fact;
use crate::drawing::geometry::draw;
use crate::drawing::painter::fact_of;
use crate::drawing::spacetime::{DrawnMessage, Progress};
use crate::state::page::{Model, Page, use_page};
use crate::text::language::t;

/// The maximum number of arrows in each direction of time.
const MAX_ARROWS: usize = 1_000;

/// The causes and effects of an event.
struct CausalCone {
    event: u64,
    /// The version of the run.
    version: u64,
    /// The number of the first stored record, and the count of these records, when the cone was computed.
    stored_records: (usize, usize),
    cone: Cone,
    arrows: Vec<ConeArrow>,
}

/// A message of the cone that has arrived.
struct ConeArrow {
    message: DrawnMessage,
    is_cause: bool,
}

/// The causes and effects that the reader has asked for.
#[derive(Default)]
struct CausalityState {
    /// The event whose cone the reader wants. It is visible only while that event is pinned.
    requested: RwSignal<Option<u64>>,
    /// The cone of that event while it is visible. Only [`paint`] sets and clears it, so it lags behind `requested`.
    shown: RefCell<Option<CausalCone>>,
}

fn requested(page: Page) -> RwSignal<Option<u64>> {
    page.state::<CausalityState>().requested
}

fn shown(page: Page) -> &'static RefCell<Option<CausalCone>> {
    &page.state::<CausalityState>().shown
}

/// Hides the causes and effects.
pub fn forget(page: Page) {
    requested(page).set(None);
}

/// Returns the event that a click keeps emphasized.
fn pinned(page: Page) -> Option<u64> {
    match page.focus.get().pinned {
        Some(Fact::Event(event)) => Some(event),
        _ => None,
    }
}

/// Returns true if an event is selected whose causes can be shown.
pub fn is_offered(page: Page) -> bool {
    pinned(page).is_some()
}

/// The button that shows or hides the causes and effects.
#[component]
pub fn CausesButton() -> impl IntoView {
    let page = use_page();
    let press = move |_| {
        let event = pinned(page);
        requested(page).update(|requested| *requested = if *requested == event { None } else { event });
        page.refresh();
        if is_shown(page) {
            page.announcement.set(legend(page));
        }
    };

    view! {
        <button class="small" aria-pressed=move || is_shown(page).to_string() on:click=press>
            {t(texts::CAUSES)}
        </button>
    }
}

/// Returns true if the causes of the selected event are visible.
pub fn is_shown(page: Page) -> bool {
    requested(page).get().is_some() && requested(page).get() == pinned(page)
}

/// The legend of the marks.
#[component]
pub fn CausesLegend() -> impl IntoView {
    let page = use_page();
    let current_legend = move || {
        page.moment.track();
        requested(page).track();
        legend(page)
    };
    view! { <p class="cone-legend">{move || t(current_legend())}</p> }
}

fn legend(page: Page) -> Text {
    let shown = shown(page).borrow();
    let Some(CausalCone { cone, .. }) = &*shown else { return Text::default() };
    texts::causes_legend(cone.past.len(), cone.future.len())
}

/// Marks the lines of the event list, and draws the arrows of the selected event. With `recomputes`, it checks whether
/// the run has changed.
pub fn paint(model: &mut Model, page: Page, recomputes: bool) {
    let is_pinned = |event: &u64| page.focus.get_untracked().pinned == Some(Fact::Event(*event));
    let event = requested(page).get_untracked().filter(is_pinned);
    let shown_event = shown(page).borrow().as_ref().map(|shown| shown.event);
    if event.is_none() && shown_event.is_none() {
        return;
    }

    if shown_event != event || recomputes {
        update_cone(page, model, event);
        shade(page);
    }
    draw_arrows(page, model);
}

fn update_cone(page: Page, model: &Model, event: Option<u64>) {
    let mut shown = shown(page).borrow_mut();
    let Some(event) = event else {
        *shown = None;
        return;
    };

    let playback = &model.playback;
    let records = playback.all_records();
    let version = playback.version();
    let stored_records = (playback.first_record(), records.len());
    if let Some(shown) = &*shown {
        let is_same_event = shown.version == version && shown.event == event;
        // While time runs, new effects appear constantly, so they wait for the next pause.
        let needs_new_effects = shown.stored_records != stored_records && !playback.is_playing();
        if is_same_event && !needs_new_effects {
            return;
        }
    }

    let cone = Cone::of(event, records);
    let arrows = nearest_arrows(event, &cone, records);
    *shown = Some(CausalCone { event, version, stored_records, cone, arrows });
}

/// Returns the latest messages among the causes of an event, and the earliest ones among its effects.
fn nearest_arrows(event: u64, cone: &Cone, records: &[Record]) -> Vec<ConeArrow> {
    let mut arrows = Vec::new();
    for record in records {
        if let What::Arrived(trip) = &record.what
            && cone.messages.binary_search(&trip.id).is_ok()
        {
            let message = DrawnMessage { trip: *trip, at: record.at, progress: Progress::Arrived };
            arrows.push(ConeArrow { message, is_cause: record.event <= event });
        }
    }

    let cause_count = arrows.partition_point(|arrow| arrow.is_cause);
    arrows.truncate(cause_count + MAX_ARROWS);
    arrows.split_off(cause_count.saturating_sub(MAX_ARROWS))
}

fn draw_arrows(page: Page, model: &mut Model) {
    let mut past = String::new();
    let mut future = String::new();
    if let Some(frame) = view::shown_frame(page, &model.playback)
        && let Some(shown) = &*shown(page).borrow()
    {
        for ConeArrow { message, is_cause } in &shown.arrows {
            let is_in_window = frame.window.start <= message.at && message.at <= frame.window.end;
            if is_in_window && let Some((from, to)) = frame.arrow(&message.trip, message.at, message.progress) {
                let path = if *is_cause { &mut past } else { &mut future };
                draw(path, &[("M", from.x), (" ", from.y), ("L", to.x), (" ", to.y)], "");
            }
        }
    }

    model.painter.draw_above("#st", "cone-past", past);
    model.painter.draw_above("#st", "cone-future", future);
}

/// Marks each line of the event list as a cause, an effect, or neither.
pub fn shade(page: Page) {
    let shown = shown(page).borrow();
    browser::mark_app("data-cone", Some(if shown.is_some() { "on" } else { "" }));

    for line in browser::all(".line[data-fact]") {
        let Some(Fact::Event(event)) = fact_of(&line) else { continue };
        let mark = match &*shown {
            Some(shown) if shown.event == event => "here",
            Some(shown) if shown.cone.past.binary_search(&event).is_ok() => "past",
            Some(shown) if shown.cone.future.binary_search(&event).is_ok() => "future",
            _ => "",
        };
        if line.get_attribute("data-cone").unwrap_or_default() != mark {
            browser::set(&line, "data-cone", mark);
        }
    }
}
