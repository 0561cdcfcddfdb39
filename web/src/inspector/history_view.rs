//! The history on a card. A line's time goes to its moment, and its envelope to its message.

use leptos::prelude::*;
use raft_sim_explain::exchange::EventTime;
use raft_sim_explain::inspect::{Explanation, HistoryLine, Subject};
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::departure::{ReturnButton, depart, departure};
use super::reason_view::{NameStyle, with_names};
use super::text as texts;
use crate::dom::flow::Each;
use crate::state::embed_options::Control;
use crate::state::page::use_page;
use crate::state::selection::Selection;
use crate::text::language::t;

/// The number of latest lines that fit between a server's state and its actions.
const LINES_OF_SERVER: usize = 3;

/// The history under its title, unless it is empty.
#[component]
pub fn HistoryList(subject: Subject, explanation: RwSignal<Explanation>) -> impl IntoView {
    let page = use_page();
    let shown = Memo::new(move |_| match departure(page).get() {
        Some(departure) if departure.subject == subject && !page.hides_reasons() => departure.explanation,
        _ => explanation.get(),
    });
    let is_empty = move || shown.with(|shown| shown.history.is_empty() && shown.gap.is_none());
    let has_departed = move || departure(page).with(Option::is_some);
    let before_jump = Callback::new(move |()| depart(page, subject, shown.get_untracked()));

    let shows_all = RwSignal::new(!matches!(subject, Subject::Server(_)));
    let folded_count = move || if shows_all.get() { 0 } else { shown.with(foldable_lines) };
    let lines = move || shown.get().history.into_iter().skip(folded_count()).collect::<Vec<_>>();

    view! {
        <div class="card-history" hidden=move || is_empty() && !has_departed()>
            <div class="history-head">{title(subject)} <ReturnButton /></div>
            {gap_note(shown, folded_count)}
            <button class="inspect-fold" hidden=move || folded_count() == 0 on:click=move |_| shows_all.set(true)>
                {t("Earlier events")}
            </button>
            <ol>
                <Each items=lines let:line>
                    <HistoryRow line subject before_jump />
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

#[component]
fn HistoryRow(line: HistoryLine, subject: Subject, before_jump: Callback<()>) -> impl IntoView {
    let page = use_page();
    let moment = EventTime { event: line.event, time: line.at };
    let time = texts::rounded(line.at);

    // A story moves only from stop to stop, and the author of an embed decides whether the user moves its time.
    let is_story = page.bookmark.with_untracked(Option::is_some);
    let has_time_controls = page.embed_options.has(Control::Play) || page.embed_options.has(Control::Step);
    let can_jump = has_time_controls && !is_story;

    let go_to_moment = move |_| {
        before_jump.run(());
        page.change(|playback| playback.go_to_event(moment));
    };
    let time = if can_jump {
        let label = t(text!("Go to {time}", time = time.clone()));
        view! {
            <button class="history-time" aria-label=label on:click=go_to_moment>
                {t(Text::verbatim(&time))}
            </button>
        }
        .into_any()
    } else {
        view! { <span class="history-time">{t(Text::verbatim(&time))}</span> }.into_any()
    };

    let message = if is_story { None } else { line.message };
    let open_message = move |_| {
        let Some(message) = message else { return };
        page.inspect(Selection::Message(message.id));
        if can_jump {
            before_jump.run(());
            page.change(|playback| playback.go_to_followed(moment));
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
