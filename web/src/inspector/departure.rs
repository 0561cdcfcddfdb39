//! The way from a card's history into the past, and back.
//!
//! The moment that the user leaves is the *departure*. Until the run is back there, the card keeps the history of that
//! moment, so that the lines after the clicked one do not vanish.

use leptos::prelude::*;
use raft_sim_explain::exchange::EventTime;
use raft_sim_explain::inspect::{Explanation, Subject};
use raft_sim_scenario::text;

use crate::dom::flow::When;
use crate::signal::{WithSome as _, react};
use crate::state::page::{Page, use_page};
use crate::state::playback::Playback;
use crate::state::selection::Selection;
use crate::text::common;
use crate::text::language::t;

/// The moment that the user has left, and the card whose history has led away.
#[derive(Clone, PartialEq)]
pub struct Departure {
    moment: EventTime,
    version: u64,
    pub subject: Subject,
    pub explanation: Explanation,
}

/// The departure outlives a card, so that the user can inspect other things in the past.
#[derive(Default)]
struct LastDeparture(RwSignal<Option<Departure>>);

/// Returns the signal of the departure.
pub fn departure(page: Page) -> RwSignal<Option<Departure>> {
    page.state::<LastDeparture>().0
}

/// Notes the present moment before a jump. After several jumps, the way back still leads to where the first one began.
pub fn depart(page: Page, subject: Subject, explanation: Explanation) {
    let present = page.world(|world| EventTime { event: world.events(), time: world.now() });
    let moment = departure(page).with_untracked(|first| first.as_ref().map_or(present, |first| first.moment));
    let version = page.read(Playback::version);

    departure(page).set(Some(Departure { moment, version, subject, explanation }));
}

/// The button that leads back to the departure, while there is one.
#[component]
pub fn ReturnButton() -> impl IntoView {
    let page = use_page();
    let time = move || departure(page).with_some(|departure| common::moment(departure.moment.time));
    react(move || forget_if_passed(page));

    view! {
        <When holds=move || departure(page).with(Option::is_some)>
            <button class="small card-return" on:click=move |_| go_back(page)>
                {move || t(text!("Back to {time}", time = time()))}
            </button>
        </When>
    }
}

fn go_back(page: Page) {
    let Some(Departure { moment, subject, .. }) = departure(page).get_untracked() else { return };
    page.change(|playback| playback.go_to_event(moment));

    // A message belongs to the past, so it gives way to the card that has led to it.
    if untrack(|| page.chosen_message()).is_some() {
        page.close_card();
        if let Some(selection) = Selection::of_subject(subject) {
            page.inspect(selection);
        }
    }
}

/// Forgets the departure once the run has reached it again, or has become another run.
fn forget_if_passed(page: Page) {
    let is_passed = departure(page).with_some(|Departure { moment, version, .. }| {
        page.watch(|playback| {
            let is_reached = (playback.world().events(), playback.now()) >= (moment.event, moment.time);
            is_reached || playback.version() != *version
        })
    });
    if is_passed {
        departure(page).set(None);
    }
}
