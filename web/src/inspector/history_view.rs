//! The history on a card. A line's time goes to its moment, and one button returns from there.
//!
//! The moment that the user leaves in this way is the *departure*. Until the run is back there, the card keeps the
//! history of that moment, so that the lines after the clicked one do not vanish.

use leptos::prelude::*;
use raft_sim_explain::exchange::EventTime;
use raft_sim_explain::inspect::{Explanation, HistoryLine, Subject};
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::reason_view::{NameStyle, with_names};
use super::text as texts;
use crate::dom::flow::{Each, When};
use crate::dom::signal::{WithSome as _, react};
use crate::state::app_state::{Page, Selection, use_page};
use crate::state::embed_options::Control;
use crate::state::playback::Playback;
use crate::text::common;
use crate::text::language::t;

/// The number of latest lines that fit between a server's state and its actions.
const LINES_OF_SERVER: usize = 3;

#[derive(Clone, PartialEq)]
struct Departure {
    moment: EventTime,
    version: u64,
    subject: Subject,
    explanation: Explanation,
}

/// The departure outlives a card, so that the user can inspect other things in the past.
#[derive(Default)]
struct LastDeparture(RwSignal<Option<Departure>>);

fn departure(page: Page) -> RwSignal<Option<Departure>> {
    page.state::<LastDeparture>().0
}

/// The history under its title, unless it is empty.
#[component]
pub fn HistoryList(subject: Subject, explanation: RwSignal<Explanation>) -> impl IntoView {
    let page = use_page();
    react(move || forget_passed_departure(page));

    let shown = Memo::new(move |_| match departure(page).get() {
        Some(departure) if departure.subject == subject && !page.hides_reasons() => departure.explanation,
        _ => explanation.get(),
    });
    let is_empty = move || shown.with(|shown| shown.history.is_empty() && shown.gap.is_none());
    let has_departed = move || departure(page).with(Option::is_some);
    let go_to = Callback::new(move |target| depart(page, target, subject, shown.get_untracked()));

    let shows_all = RwSignal::new(!matches!(subject, Subject::Server(_)));
    let folded_count = move || if shows_all.get() { 0 } else { shown.with(foldable_lines) };
    let lines = move || shown.get().history.into_iter().skip(folded_count()).collect::<Vec<_>>();

    view! {
        <div class="card-history" hidden=move || is_empty() && !has_departed()>
            <div class="history-head">
                {title(subject)} <When holds=has_departed>
                    <ReturnButton />
                </When>
            </div>
            {gap_note(shown, folded_count)}
            <button class="inspect-fold" hidden=move || folded_count() == 0 on:click=move |_| shows_all.set(true)>
                {t("Earlier events")}
            </button>
            <ol>
                <Each items=lines let:line>
                    <HistoryRow line subject go_to />
                </Each>
            </ol>
        </div>
    }
}

fn title(subject: Subject) -> AnyView {
    if subject == Subject::Cluster {
        view! { <h3>{t("What happened")}</h3> }.into_any()
    } else {
        view! { <h4>{t("History")}</h4> }.into_any()
    }
}

/// Returns the note about events that the history lacks. It folds away with the earliest lines.
fn gap_note(shown: Memo<Explanation>, folded_count: impl Fn() -> usize + Copy + Send + 'static) -> impl IntoView {
    let gap = move || if folded_count() == 0 { shown.with(|shown| shown.gap.clone()) } else { None };
    view! {
        <p class="history-gap" hidden=move || gap().is_none()>
            {move || gap().map(t)}
        </p>
    }
}

/// Returns the number of early lines that a server's card folds away.
fn foldable_lines(explanation: &Explanation) -> usize {
    match explanation.history.len().saturating_sub(LINES_OF_SERVER) {
        // The button that unfolds them takes the room of one line.
        1 => 0,
        excess => excess,
    }
}

/// Goes to the moment of a line. After several such jumps, the way back still leads to where the first one began.
fn depart(page: Page, target: EventTime, subject: Subject, explanation: Explanation) {
    let present = page.world(|world| EventTime { event: world.events(), time: world.now() });
    let moment = departure(page).with_untracked(|first| first.as_ref().map_or(present, |first| first.moment));
    let version = page.read(Playback::version);

    departure(page).set(Some(Departure { moment, version, subject, explanation }));
    page.change(|playback| playback.go_to_event(target));
}

/// Forgets the departure once the run has reached it again, or has become another run.
fn forget_passed_departure(page: Page) {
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

#[component]
fn ReturnButton() -> impl IntoView {
    let page = use_page();
    let moment = move || departure(page).with(|departure| Some(departure.as_ref()?.moment));

    let go_back = move |_| {
        if let Some(moment) = untrack(moment) {
            page.change(|playback| playback.go_to_event(moment));
        }
    };

    view! {
        <button class="small" on:click=go_back>
            {move || moment().map(|moment| t(text!("Back to {time}", time = common::moment(moment.time))))}
        </button>
    }
}

#[component]
fn HistoryRow(line: HistoryLine, subject: Subject, go_to: Callback<EventTime>) -> impl IntoView {
    let page = use_page();
    let moment = EventTime { event: line.event, time: line.at };
    let time = texts::rounded(line.at);

    // A story moves only from stop to stop, and the author of an embed decides whether the user moves its time.
    let is_story = page.bookmark.with_untracked(Option::is_some);
    let has_time_controls = page.embed_options.has(Control::Play) || page.embed_options.has(Control::Step);
    let time = if has_time_controls && !is_story {
        let label = t(text!("Go to {time}", time = time.clone()));
        view! {
            <button class="history-time" aria-label=label on:click=move |_| go_to.run(moment)>
                {t(Text::verbatim(&time))}
            </button>
        }
        .into_any()
    } else {
        view! { <span class="history-time">{t(Text::verbatim(&time))}</span> }.into_any()
    };

    let message = if is_story { None } else { line.message };
    let open_message = move |_| {
        if let Some(message) = message {
            page.inspect(Selection::Message(message.id));
        }
    };
    let message_link = message.is_some().then(|| {
        let label = t(text!("Show the message: {event}", event = line.text.clone()));
        view! {
            " "
            <button class="history-message" aria-label=label title=t("Show the message")>
                <svg aria-hidden="true" viewBox="0 0 16 12">
                    <path d="M1 1h14v10H1zM1 1l7 6 7-6" />
                </svg>
            </button>
        }
    });

    let current_event = move || page.moment.get().0;
    let is_later = move || departure(page).with(Option::is_some) && current_event() < moment.event;

    view! {
        <li class:by-user=line.is_action class:later=is_later>
            {time}
            // The click on the message's button bubbles up to here.
            <p class:has-message=message.is_some() on:click=open_message>
                {with_names(line.text, &line.entries, subject, NameStyle::Plain)}
                {message_link}
            </p>
        </li>
    }
}
