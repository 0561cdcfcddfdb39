//! The moments of a run that an embed can start at, and that a picture can show.

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_explain::export::{Excerpt, Until};
use raft_sim_scenario::text::Text;

use super::linked_moment::LinkedMoment;
use super::{subject_view, text as texts};
use crate::dom::events::on_number;
use crate::dom::fields::{Choice, Labelled};
use crate::state::page::Page;
use crate::text::language::t;

/// The maximum number of a run's `mark` actions that become moments.
const MAX_MARKS: usize = 20;

/// The maximum number of events that are simulated to find the marks and the end of a run when a form opens.
const MAX_EVENTS_AHEAD: usize = 20_000;

/// A moment of the run.
pub struct Moment {
    pub name: Text,
    /// Its position in a picture.
    pub until: Until,
    pub linked: LinkedMoment,
}

impl Moment {
    fn of_time(name: Text, at: Time, until: Until) -> Moment {
        Moment { name, until, linked: LinkedMoment::at(at) }
    }

    fn of_mark(record: &Record) -> Option<Moment> {
        let What::Marks(name) = &record.what else { return None };
        Some(Moment::of_time(texts::mark(name, record.at), record.at, Until::Event(record.event)))
    }
}

/// Returns the present moment, the start of the run, its marks, and its end. Only the start is always there.
pub fn moments(page: Page) -> Vec<Moment> {
    let whole_run = Excerpt::of_story(&page.shared_scenario(), Some(Time::ZERO), Until::End, MAX_EVENTS_AHEAD);
    let present = subject_view::present_moment(page);

    page.read(|playback| {
        let mut moments = Vec::new();
        let now = playback.goal_or_now();
        let is_at_start = now == Time::ZERO && playback.world().events() == 0;
        let is_at_stop = matches!(present, LinkedMoment::Stop(_));
        let is_shown_run = !playback.scenario().has_sample_solution();
        if is_shown_run && (!is_at_start || is_at_stop || playback.is_by_hand()) {
            moments.push(Moment { name: texts::present(now), until: playback.until_present(), linked: present });
        }
        moments.push(Moment::of_time(texts::START.into(), Time::ZERO, Until::Event(0)));

        // A run that is too long for the look ahead offers the marks that the page has recorded.
        let recorded = if is_shown_run { playback.all_records() } else { &[] };
        let records = whole_run.as_ref().map_or(recorded, |run| &run.records[..]);
        moments.extend(records.iter().filter_map(Moment::of_mark).take(MAX_MARKS));

        if let Some(run) = &whole_run
            && !run.records.is_empty()
        {
            moments.push(Moment::of_time(texts::END.into(), run.to, Until::End));
        }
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
