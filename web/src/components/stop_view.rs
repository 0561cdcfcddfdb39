//! The parts that chapters and the viewer share: the caption of a stop, the events before it, and the progress.

use leptos::prelude::*;
use leptos::web_sys::{KeyboardEvent, MouseEvent};
use raft_sim_classroom::lesson::heading_and_rest;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::sentence::Words;
use super::term_view::{OpenDefinition, marks_in, open_term};
use crate::dom::flow::{Each, Repeat};
use crate::signal::{SetIfNew as _, react};
use crate::state::page::use_page;
use crate::state::run::shown_moment::OtherMessages;
use crate::text::glossary::TermMark;
use crate::text::language::t;

/// The number of dashes beyond which each one stands for several stops.
const MAX_DASHES: usize = 30;

/// A translated caption, whose first sentence is its heading, and whose terms open their definitions.
#[component]
pub fn StopWords(said: Memo<String>) -> impl IntoView {
    let page = use_page();
    let heading = Memo::new(move |_| said.with(|caption| heading_and_rest(caption).0.to_owned()));
    let rest = Memo::new(move |_| said.with(|caption| heading_and_rest(caption).1.to_owned()));
    let terms = Memo::new(move |_| said.with(|caption| marks_in(page, caption)));
    let terms_of_rest = Memo::new(move |_| {
        let rest_start = said.with(String::len) - rest.with(String::len);
        marks_from(rest_start, terms.get())
    });

    // The term whose definition is open, until the caption changes.
    let open = RwSignal::new(None);
    react(move || {
        said.track();
        open.set_if_new(None);
    });

    let click = move |event: MouseEvent| open_term(page, open, &event);
    let key = move |event: KeyboardEvent| open_term(page, open, &event);

    view! {
        <p class="stop-heading" on:click=click on:keydown=key>
            <Words said=heading terms />
        </p>
        <p on:click=click on:keydown=key>
            <Words said=rest terms=terms_of_rest />
            <OtherMessagesButton said />
        </p>
        <OpenDefinition open />
    }
}

/// Returns the marks from a byte offset on, with ranges that count from there.
fn marks_from(offset: usize, mut marks: Vec<TermMark>) -> Vec<TermMark> {
    marks.retain(|mark| mark.range.start >= offset);
    for TermMark { range, .. } in &mut marks {
        *range = range.start - offset..range.end - offset;
    }
    marks
}

/// The button for the messages that a stop hides. Its words are an attribute, so a copied caption lacks them.
#[component]
fn OtherMessagesButton(said: Memo<String>) -> impl IntoView {
    let page = use_page();
    let OtherMessages { count, are_shown } = *page.state::<OtherMessages>();

    let set_shown = move |is_wanted| {
        are_shown.set_if_new(is_wanted);
        page.redraw_soon();
    };
    // A new caption means a new stop, which starts with its other messages hidden.
    react(move || {
        said.track();
        set_shown(false);
    });
    on_cleanup(move || _ = are_shown.try_set(false));

    let label = move || t(other_messages_label(count.get(), are_shown.get()));

    view! {
        <button
            class="other-messages"
            hidden=move || count.get() == 0
            aria-live="off"
            aria-label=label
            on:click=move |_| set_shown(!are_shown.get_untracked())
        />
    }
}

/// Returns the words of the button for the other messages.
pub fn other_messages_label(count: usize, are_shown: bool) -> Text {
    if are_shown {
        text!("Hide other messages")
    } else if count == 1 {
        text!("Show 1 other message")
    } else {
        text!("Show {count} other messages", count)
    }
}

/// The latest events on the way to a stop. They follow each other too fast for a screen reader, which gets the stop.
#[component]
pub fn LatestEvents(captions: impl Fn() -> Vec<Text> + 'static) -> impl IntoView {
    view! {
        <ol id="lesson-events" aria-live="off">
            <Each items=captions let:caption>
                <li>{t(caption)}</li>
            </Each>
        </ol>
    }
}

/// A dash for each stop. `progress` is the number of reached stops, and that of all.
#[component]
pub fn Dashes(progress: Memo<(usize, usize)>) -> impl IntoView {
    let reached = move || progress.get().0;
    let stops = move || progress.get().1;
    let count = move || stops().min(MAX_DASHES);

    let name = move || t(text!("Stop {n} of {all}", n = reached(), all = stops()));
    // This is `dash / count < reached / stops` without rounding.
    let is_shown = move |dash: usize| dash * stops() < reached() * count();

    view! {
        <span class="dashes" role="img" aria-label=name>
            <Repeat count let:dash>
                <i class:shown=move || is_shown(dash)></i>
            </Repeat>
        </span>
    }
}
