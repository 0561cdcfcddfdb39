//! The moments of a run that an embed can start at, and that a picture can show.

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_engine::share_link::View;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_explain::export::{Excerpt, Until};
use raft_sim_scenario::text::Text;

use super::text as texts;
use crate::dom::events::on_number;
use crate::dom::fields::{Choice, Labelled};
use crate::state::app_state::Page;
use crate::state::playback::{Playback, Reader};
use crate::text::language::t;

/// The maximum number of a run's `mark` actions that become moments.
const MAX_MARKS: usize = 20;

/// The maximum number of events that are simulated to find the marks and the end of a run when a form opens.
const MAX_EVENTS_AHEAD: usize = 20_000;

/// A moment of the run.
pub struct Moment {
    pub name: Text,
    pub at: Time,
    /// Its position among the events of this time.
    pub until: Until,
    /// Its place in a link.
    pub view: View,
    /// The number of its stop, if a reader is at it, or if only that addresses it.
    pub stop: Option<usize>,
}

impl Moment {
    fn present(playback: &Playback) -> Moment {
        let at = playback.goal_or_now();
        // Only a link to a stop shows its caption.
        let bookmark = playback.reader().map(Reader::bookmark);
        let read_stop = bookmark.filter(|mark| mark.stop > 0 && mark.position == mark.stop).map(|mark| mark.stop);
        let stop = read_stop.or_else(|| playback.stop_inside_step().map(|(number, _)| number));
        Moment { name: texts::present(at), at, until: playback.until_present(), view: playback.link_view(), stop }
    }

    fn of_time(name: Text, at: Time, until: Until) -> Moment {
        Moment { name, at, until, view: View { at: Some(at), ..View::default() }, stop: None }
    }

    fn of_mark(record: &Record) -> Option<Moment> {
        let What::Marks(name) = &record.what else { return None };
        Some(Moment::of_time(texts::mark(name, record.at), record.at, Until::Event(record.event)))
    }
}

/// Returns the present moment, the start of the run, its marks, and its end. Only the start is always there.
pub fn moments(page: Page) -> Vec<Moment> {
    let whole_run = Excerpt::of_story(&page.scenario(), Some(Time::ZERO), Until::End, MAX_EVENTS_AHEAD);

    page.read(|playback| {
        let mut moments = Vec::new();
        if playback.goal_or_now() > Time::ZERO || playback.is_by_hand() {
            moments.push(Moment::present(playback));
        }
        moments.push(Moment::of_time(texts::START.into(), Time::ZERO, Until::Event(0)));

        // A run that is too long for the look ahead offers the marks that the page has recorded.
        let records = whole_run.as_ref().map_or(playback.all_records(), |run| &run.records[..]);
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
