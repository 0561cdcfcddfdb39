//! The causes and the possible effects of an event (Lamport's happened-before), in the event list and in the space-time
//! diagram. This code runs only when a reader asks for it.

use raft_sim_scenario::text::Text;
use std::cell::RefCell;

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_engine::world::event_log::{Trip, What};
use raft_sim_explain::why::Cone;

use super::text as texts;
use super::view;
use crate::dom::browser;
use crate::drawing::emphasis::Fact;
use crate::drawing::geometry::draw;
use crate::drawing::painter::fact_of;
use crate::drawing::spacetime::Share;
use crate::state::app_state::{Model, Page, use_page};
use crate::text::language::t;

/// The maximum number of arrows in each direction of time.
const ARROWS: usize = 1_000;

/// The causes and effects of an event.
#[derive(Default)]
struct CausalCone {
    event: u64,
    /// The version of the run.
    version: u64,
    /// The start and the length of the stored records. After a change, the causes are computed again.
    of: (usize, usize),
    cone: Cone,
    /// Messages that arrived; true if they belong to the causes.
    messages: Vec<(Trip, Time, bool)>,
}

/// The causes and effects that the reader has asked for.
#[derive(Default)]
struct CausalityState {
    /// The event whose causes and effects are visible.
    led: RwSignal<Option<u64>>,
    shown: RefCell<Option<CausalCone>>,
}

fn led(page: Page) -> RwSignal<Option<u64>> {
    page.state::<CausalityState>().led
}

fn shown(page: Page) -> &'static RefCell<Option<CausalCone>> {
    &page.state::<CausalityState>().shown
}

/// Hides the causes and effects.
pub fn forget(page: Page) {
    led(page).set(None);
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
        led(page).update(|led| *led = if *led == event { None } else { event });
        page.refresh();
        if is_shown(page) {
            page.announcement.set(said(page));
        }
    };
    view! {
        <button class="small" aria-pressed=move || is_shown(page).to_string() on:click=press>
            {t(texts::LED)}
        </button>
    }
}

/// Returns true if the causes of the selected event are visible.
pub fn is_shown(page: Page) -> bool {
    led(page).get().is_some() && led(page).get() == pinned(page)
}

/// The legend of the marks.
#[component]
pub fn CausesLegend() -> impl IntoView {
    let page = use_page();
    let says = move || {
        page.moment.track();
        led(page).track();
        said(page)
    };
    view! { <p class="cone-legend">{move || t(says())}</p> }
}

fn said(page: Page) -> Text {
    shown(page).borrow().as_ref().map(|s| texts::led(s.cone.past.len(), s.cone.future.len())).unwrap_or_default()
}

/// Marks the lines of the event list, and draws the arrows of the selected event.
pub fn paint(model: &mut Model, page: Page, anew: bool) {
    let event =
        led(page).get_untracked().filter(|event| page.focus.get_untracked().pinned == Some(Fact::Event(*event)));
    let before = shown(page).borrow().as_ref().map(|shown| shown.event);
    if event.is_none() && before.is_none() {
        return;
    }
    if before != event || anew {
        look_up(page, model, event);
        shade(page);
    }
    draw_arrows(page, model);
}

fn look_up(page: Page, model: &Model, event: Option<u64>) {
    let playback = &model.playback;
    let records = playback.all_records();
    let (version, of) = (playback.version(), (playback.first_record(), records.len()));
    let mut shown = shown(page).borrow_mut();
    let Some(event) = event else { return *shown = None };
    // While time runs, new effects appear constantly. They are updated only a few times per second.
    let known = shown
        .as_ref()
        .is_some_and(|s| (s.version, s.event) == (version, event) && (s.of == of || playback.is_playing()));
    if known {
        return;
    }
    let cone = Cone::of(event, records);
    let arrivals = records.iter().filter_map(|record| match &record.what {
        What::Arrived(trip) if cone.messages.binary_search(&trip.id).is_ok() => {
            Some((*trip, record.at, record.event <= event))
        }
        _ => None,
    });
    let all: Vec<_> = arrivals.collect();
    let middle = all.partition_point(|leg| leg.2);
    let near = middle.saturating_sub(ARROWS)..all.len().min(middle + ARROWS);
    *shown = Some(CausalCone { event, version, of, messages: all[near].to_vec(), cone });
}

fn draw_arrows(page: Page, model: &mut Model) {
    let (mut past, mut future) = (String::new(), String::new());
    if let Some(frame) = view::shown_frame(page, &model.playback) {
        let shown = shown(page).borrow();
        let messages = shown.iter().flat_map(|shown| &shown.messages);
        for (trip, at, led) in messages.filter(|(_, at, _)| *at >= frame.window.start && *at <= frame.window.end) {
            if let Some((from, to)) = frame.arrow(trip, *at, Share::All) {
                let d = if *led { &mut past } else { &mut future };
                draw(d, &[("M", from.x), (" ", from.y), ("L", to.x), (" ", to.y)], "");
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
