//! The margin of a story: its list of stops, and the card of the message that the present stop is about.
//!
//! Without room for a margin, a button selects that message, whose card then opens like any other.

use leptos::prelude::*;

use super::contents_view::{StopList, read_story};
use crate::components::board::mark_deciding;
use crate::components::message_card::MessageCard;
use crate::dom::flow::When;
use crate::host::{self, scheduler};
use crate::signal::{WithSome as _, react};
use crate::state::page::{Page, use_page};
use crate::state::selection::Selection;
use crate::state::selection::facts::Facts;
use crate::text::language::t;

/// The margin. `www/styles/viewer.css` shows either its card or its button.
#[component]
pub fn StoryMargin() -> impl IntoView {
    let page = use_page();
    let message = Memo::new(move |_| page.paused_message());
    let facts = Memo::new(move |_| message.get().unwrap_or_default());
    let offers_card = move || message.with(Option::is_some) && !page.card().is_some_and(Selection::is_message);
    let has_checks = move || facts.with(|facts| !facts.checks.is_empty());

    mark_deciding(page, move || message.with_some(|facts| facts.deciding));
    if page.is_embed {
        open_followed_messages(page, message);
    }

    view! {
        <div class="story-margin">
            <StopList />
            <When holds=offers_card>
                <button
                    id="show-checks"
                    class="small show-checks"
                    on:click=move |_| page.inspect(Selection::StopMessage)
                >
                    {move || if has_checks() { t("Show the checks") } else { t("Show the message") }}
                </button>
                <MessageCard facts />
            </When>
        </div>
    }
}

/// Opens the card at each stop that follows a message, because its caption is written about that card.
fn open_followed_messages(page: Page, message: Memo<Option<Facts>>) {
    let following_stop = Memo::new(move |_| {
        let position = page.bookmark.with_some(|bookmark| bookmark.position);
        let is_following = read_story(page, |reader| reader.walk().followed_message().is_some());
        (is_following && message.with(Option::is_some)).then_some((page.visit.get(), position))
    });

    let open = move || {
        let is_still_there = following_stop.try_get_untracked().flatten().is_some();
        if is_still_there && page.selection.get_untracked().is_none() && !host::has_card_column() {
            page.select(Selection::StopMessage);
        }
    };

    react(move || {
        if following_stop.get().is_some() {
            // Only a layout that is on the page can tell whether it has a margin.
            scheduler::soon(open);
        }
    });
}
