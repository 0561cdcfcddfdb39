//! The causes and the possible effects of an event (Lamport's happened-before), in the story and in the space-time
//! diagram. This code runs only when a reader asks for it.

use raft_sim_scenario::text::Text;
use std::cell::RefCell;

use raft_core::Time;
use raft_sim_engine::world::event_log::{Trip, What};
use raft_sim_explain::why::Cone;

use super::text as words;
use super::view;
use crate::dom::browser;
use crate::dom::element::{El, html};
use crate::dom::signal::RwSignal;
use crate::dom::widgets::text_button;
use crate::scene::geometry::draw;
use crate::scene::highlight::Fact;
use crate::scene::painter::fact_of;
use crate::scene::spacetime::Share;
use crate::state::app_state::{Model, Page};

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

thread_local! {
    /// The event whose causes and effects are visible.
    static LED: RwSignal<Option<u64>> = RwSignal::lasting(None);
    static SHOWN: RefCell<Option<CausalCone>> = const { RefCell::new(None) };
}

fn led() -> RwSignal<Option<u64>> {
    LED.with(|led| *led)
}

/// Hides the causes and effects.
pub fn forget() {
    led().set(None);
}

/// Returns the event that a click keeps highlighted.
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

/// Returns the button that shows or hides the causes and effects.
pub fn button(page: Page) -> El {
    let on = move || is_shown(page);
    text_button(words::LED, move || {
        let event = pinned(page);
        led().update(|led| *led = if *led == event { None } else { event });
        page.refresh(true);
        if on() {
            page.live.set(said());
        }
    })
    .class("small")
    .truth("aria-pressed", on)
}

/// Returns true if the causes of the selected event are visible.
pub fn is_shown(page: Page) -> bool {
    led().get().is_some() && led().get() == pinned(page)
}

/// The legend of the marks.
pub fn legend(page: Page) -> El {
    let says = move || {
        page.moment.track();
        led().track();
        said()
    };
    html("p").class("cone-legend").say(says)
}

fn said() -> Text {
    SHOWN.with_borrow(|shown| {
        shown.as_ref().map(|s| words::led(s.cone.past.len(), s.cone.future.len())).unwrap_or_default()
    })
}

/// Marks the lines of the story, and draws the arrows of the selected event.
pub fn paint(model: &mut Model, page: Page, anew: bool) {
    let event = led().get_untracked().filter(|event| page.focus.get_untracked().pinned == Some(Fact::Event(*event)));
    let before = SHOWN.with_borrow(|shown| shown.as_ref().map(|shown| shown.event));
    if event.is_none() && before.is_none() {
        return;
    }
    if before != event || anew {
        look_up(model, event);
        shade();
    }
    draw_arrows(model);
}

fn look_up(model: &Model, event: Option<u64>) {
    let playback = &model.playback;
    let records = playback.all_records();
    let (version, of) = (playback.version(), (playback.first_record(), records.len()));
    SHOWN.with_borrow_mut(|shown| {
        let Some(event) = event else { return *shown = None };
        // While time runs, new effects appear constantly. They are updated only a few times per second.
        let known = shown
            .as_ref()
            .is_some_and(|s| (s.version, s.event) == (version, event) && (s.of == of || playback.playing));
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
    });
}

fn draw_arrows(model: &mut Model) {
    let (mut past, mut future) = (String::new(), String::new());
    if view::is_shown() {
        let frame = view::now_in(&model.playback);
        SHOWN.with_borrow(|shown| {
            let messages = shown.iter().flat_map(|shown| &shown.messages);
            for (trip, at, led) in messages.filter(|(_, at, _)| *at >= frame.window.start && *at <= frame.window.end) {
                if let Some((from, to)) = frame.arrow(trip, *at, Share::All) {
                    let d = if *led { &mut past } else { &mut future };
                    draw(d, &[("M", from.x), (" ", from.y), ("L", to.x), (" ", to.y)], "");
                }
            }
        });
    }
    model.painter.draw_above("#st", "cone-past", past);
    model.painter.draw_above("#st", "cone-future", future);
}

/// Marks each line of the story as a cause, an effect, or neither.
pub fn shade() {
    SHOWN.with_borrow(|shown| {
        browser::mark_app("data-cone", Some(if shown.is_some() { "on" } else { "" }));
        for line in browser::all(".line[data-fact]") {
            let Some(Fact::Event(event)) = fact_of(&line) else { continue };
            let mark = match shown {
                Some(shown) if shown.event == event => "here",
                Some(shown) if shown.cone.past.binary_search(&event).is_ok() => "past",
                Some(shown) if shown.cone.future.binary_search(&event).is_ok() => "future",
                _ => "",
            };
            if line.get_attribute("data-cone").unwrap_or_default() != mark {
                browser::set(&line, "data-cone", mark);
            }
        }
    });
}
