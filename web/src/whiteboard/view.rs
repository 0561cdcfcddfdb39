//! The whiteboard itself: the card of a message beside the picture, the moves over it, and those for all messages.

use leptos::prelude::*;

use super::decision_view::LineToEntry;
use super::moves_view::{ServerButtons, WhiteboardMoves};
use super::panel_view::MessagePanel;
use super::revise_view::leave_field;
use super::setup_view::{SetupPanel, SetupTable};
use super::{draft, session, text as texts};
use crate::components::board::{Board, BoardRows, PileActions};
use crate::components::modal::DialogButton;
use crate::dom::events::on_window;
use crate::dom::flow::When;
use crate::dom::{browser, focus};
use crate::signal::react;
use crate::state::page::{Dialog, Page, use_page};
use crate::state::selection::Selection;
use crate::text::language::t;

/// The number of entries that fit beside a wide card.
const LONG_LOG: usize = 8;

const PILES: PileActions = PileActions {
    press: |page, pile| {
        if let Some(latest) = pile.messages.last() {
            page.inspect(Selection::Message(latest.id));
        }
    },
    is_open: |page, pile| pile.messages.iter().any(|message| page.chosen_message() == Some(message.id)),
    is_suggested: |_, _| false,
};

/// The whiteboard. `picture` creates the picture, and `tools` the buttons that other features add under it.
/// `stories` lists the saved stories.
#[component]
pub fn Whiteboard(
    #[prop(into)] picture: ViewFn,
    #[prop(into)] tools: ViewFn,
    #[prop(into)] stories: ViewFn,
) -> impl IntoView {
    let page = use_page();
    // Apply a half-typed name or title before the page closes.
    on_window("pagehide", |_| _ = leave_field());
    keep_focus(page);

    let shows_table = draft::draft(page).is_open;
    // Only the initial logs count, so that no move resizes the card.
    let has_long_log = move || {
        page.version.track();
        let end = page.labels().first_index() as usize + LONG_LOG;
        page.scenario().starts.iter().any(|start| start.log.len() >= end)
    };

    let run_view = move || {
        let tools = tools.clone();
        view! {
            <MessagePanel />
            <div class="stage">
                {picture.run()} <Board>
                    <BoardRows actions=PILES buttons=|id| view! { <ServerButtons id has_menu=true /> }.into_any() />
                </Board>
            </div>
            {(!page.embed_options.readonly).then(|| view! { <WhiteboardMoves>{tools.run()}</WhiteboardMoves> })}
            <LineToEntry />
        }
    };

    view! {
        <main class="whiteboard" aria-label=t(texts::NAME) data-start=move || shows_table.get() data-long=has_long_log>
            <h2 class="unseen">{t(texts::NAME)}</h2>
            <When holds=move || shows_table.get() fallback=run_view>
                <SetupPanel stories=stories.clone() />
                <SetupTable />
            </When>
        </main>
    }
}

/// Gives the focus to the card or to the first row, when a move has removed the button that had it.
fn keep_focus(page: Page) {
    let mut is_first_run = true;
    react(move || {
        page.version.track();
        if !std::mem::take(&mut is_first_run) {
            focus::suggest(|| {
                browser::find(".message-panel .first").or_else(|| browser::find(".board-row, .setup-row"))
            });
        }
    });
}

/// The title of the story, which its author can type.
#[component]
pub fn StoryTitle() -> impl IntoView {
    let page = use_page();
    let rename = move |event| {
        if let Err(why) = page.set_title(&event_target_value(&event)) {
            page.refuse(why);
        }
    };

    view! {
        <input
            class="story-title"
            aria-label=t("Title of the story")
            placeholder=t(texts::UNTITLED)
            readonly=move || page.watch(|playback| !playback.scenario().goals.is_empty())
            prop:value=move || page.title.get()
            on:change=rename
        />
    }
}

/// The way to all saved stories, and the sign that the open one is among them.
#[component]
pub fn SavedWorkButton() -> impl IntoView {
    let page = use_page();
    let is_saved = move || session::read(page, session::Session::is_saved) && session::can_save(page);
    view! {
        <span class="my-stories">
            <small hidden=move || !is_saved()>{t("Saved")}</small>
            <DialogButton dialog=Dialog::SavedWork words="Saved work" class="quiet" />
        </span>
    }
}
