//! The moments of a run that an embed can start at, and that a picture can show.

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_explain::export::{Excerpt, Until};
use raft_sim_scenario::text::Text;

use super::text as texts;
use crate::dom::events::on_number;
use crate::dom::fields::{Choice, Labelled};
use crate::state::app_state::Page;
use crate::text::language::t;

/// The most marks among the moments of a run.
const MARKS: usize = 20;

/// The maximum number of events for a look at the end of a run, which nobody has asked for.
const EVENTS_AHEAD: usize = 20_000;

/// A moment of the run.
pub struct Moment {
    pub name: Text,
    pub at: Time,
    /// Its place among the events of this time.
    pub until: Until,
    /// The digest of the world, for the present moment.
    pub digest: Option<u64>,
}

/// Returns the present moment, the start of the run, its marks, and its end.
pub fn moments(page: Page) -> Vec<Moment> {
    let whole = Excerpt::of_story(&page.labelled(), Some(Time::ZERO), Until::End, EVENTS_AHEAD);
    page.read(|playback| {
        let world = playback.world();
        let now = playback.now();
        let moment = |name, at, until| Moment { name, at, until, digest: None };
        let mark = |record: &Record| match &record.what {
            What::Marks(name) => Some(moment(texts::mark(name, record.at), record.at, Until::Event(record.event))),
            _ => None,
        };
        let mut moments = Vec::new();
        if now > Time::ZERO || playback.is_by_hand() {
            let is_last = playback.run().has_reached(Some(now));
            let until = if is_last { Until::Time(now) } else { Until::Event(world.events()) };
            moments.push(Moment { name: texts::present(now), at: now, until, digest: Some(world.digest()) });
        }
        moments.push(moment(texts::START.into(), Time::ZERO, Until::Event(0)));
        let records = whole.as_ref().map_or(playback.all_records(), |whole| &whole.records[..]);
        moments.extend(records.iter().filter_map(mark).take(MARKS));
        let end = whole.as_ref().filter(|whole| !whole.records.is_empty()).map(|whole| whole.to);
        moments.extend(end.map(|end| moment(texts::END.into(), end, Until::End)));
        moments
    })
}

/// The choice among moments, by their index.
#[component]
pub fn MomentField(name: &'static str, choices: Vec<Text>, chosen: RwSignal<usize>) -> impl IntoView {
    let choice = move |(index, name): (usize, Text)| {
        view! { <Choice value=index.to_string() name is_chosen=index == chosen.get_untracked() /> }
    };
    let choices = choices.into_iter().enumerate().map(choice).collect_view();
    view! {
        <Labelled name>
            <select on:change=on_number(move |index| chosen.set(index as usize))>{choices}</select>
        </Labelled>
    }
}

/// A tick box with its name.
#[component]
pub fn TickBox(#[prop(into)] name: Text, is_on: RwSignal<bool>) -> impl IntoView {
    view! {
        <label>
            <input
                type="checkbox"
                prop:checked=move || is_on.get()
                on:change=move |event| is_on.set(event_target_checked(&event))
            />
            {t(name)}
        </label>
    }
}
