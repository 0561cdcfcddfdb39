//! The parts of the frame that lessons and the viewer share: the words of a stop, the events before it, and the
//! progress.

use leptos::prelude::*;
use leptos::web_sys::{KeyboardEvent, MouseEvent};
use raft_sim_classroom::lesson::heading_and_rest;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::sentence::Words;
use super::term_view::{OpenDefinition, marks_in, open_term};
use crate::dom::flow::{Each, Repeat};
use crate::dom::signal::{SetIfNew as _, react};
use crate::state::app_state::use_page;
use crate::state::shown_moment::OtherMessages;
use crate::text::glossary::TermMark;
use crate::text::language::t;

/// The number of dashes beyond which each one stands for several stops.
const MAX_DASHES: usize = 30;

/// A translated caption, whose first sentence is its heading, and whose terms open their definitions.
#[component]
pub fn StopWords(said: Memo<String>) -> impl IntoView {
    let heading = Memo::new(move |_| said.with(|said| heading_and_rest(said).0.to_owned()));
    let rest = Memo::new(move |_| said.with(|said| heading_and_rest(said).1.to_owned()));
    let page = use_page();
    let terms = Memo::new(move |_| said.with(|said| marks_in(page, said)));
    let terms_of_rest = Memo::new(move |_| {
        let offset = said.with(String::len) - rest.with(String::len);
        let shifted = |TermMark { term, range }| {
            Some(TermMark { term, range: range.start.checked_sub(offset)?..range.end - offset })
        };
        terms.get().into_iter().filter_map(shifted).collect()
    });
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

/// The button for the messages that a stop tucks away. Its words are an attribute, so a copied caption lacks them.
#[component]
fn OtherMessagesButton(said: Memo<String>) -> impl IntoView {
    let page = use_page();
    let OtherMessages { count, are_shown } = *page.state::<OtherMessages>();
    let show = move |is_wanted| {
        are_shown.set_if_new(is_wanted);
        page.redraw_soon();
    };
    // Each stop begins with only its cause.
    react(move || {
        said.track();
        show(false);
    });
    on_cleanup(move || _ = are_shown.try_set(false));
    let words = move || t(other_messages_label(count.get(), are_shown.get()));
    view! {
        <button
            class="other-messages"
            hidden=move || count.get() == 0
            aria-live="off"
            aria-label=words
            on:click=move |_| show(!are_shown.get_untracked())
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
    let count = move || progress.get().1.min(MAX_DASHES);
    let name = move || t(text!("Stop {n} of {all}", n = progress.get().0, all = progress.get().1));
    let is_shown = move |dash: usize| dash * progress.get().1 < progress.get().0 * count();
    view! {
        <span class="dashes" role="img" aria-label=name>
            <Repeat count let:dash>
                <i class:shown=move || is_shown(dash)></i>
            </Repeat>
        </span>
    }
}
