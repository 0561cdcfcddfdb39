//! The card that turns a run into a story: it captions the present moment, and edits or removes the other captions.

use leptos::prelude::*;
use raft_sim_scenario::text;

use super::whiteboard_frame::STORE;
use crate::components::popover::PopoverCard;
use crate::dom::flow::{Anew, When};
use crate::dom::{browser, scheduler};
use crate::exercise::writing_text::ASKS;
use crate::exercise::writing_view::DraftField;
use crate::state::app_state::{Dialog, Page, use_page};
use crate::state::playback::undo::Travel;
use crate::state::popover::Popover;
use crate::state::share_form::AsksForStory;
use crate::state::undo;
use crate::text::common;
use crate::text::language::{authored, t};
use crate::whiteboard::notes_view::UnsavedNote;
use crate::whiteboard::sandbox::{self, Caption};
use crate::whiteboard::view::SavedWorkButton;

/// Saves each change of the sandbox's story, also while the card is closed. It shows nothing.
#[component]
pub fn StorySession() -> impl IntoView {
    sandbox::follow(use_page(), STORE);
}

/// The card. It stays open while the user moves through time.
#[component]
pub fn CaptionsCard() -> impl IntoView {
    let page = use_page();
    page.pause();
    focus_in_card(".new-caption textarea");
    let here = Memo::new(move |_| page.watch(Caption::here));
    let captions = Memo::new(move |_| {
        page.version.track();
        page.read(Caption::all)
    });
    let list = move || {
        let row = |(index, caption)| view! { <CaptionRow index caption here /> };
        view! { <ol>{captions.get().into_iter().enumerate().map(row).collect_view()}</ol> }
    };
    let hint =
        move || text!("A caption makes the story stop here, at {now}.", now = common::moment(page.moment.get().1));
    view! {
        <PopoverCard popover=Popover::Captions title="Captions" class="pop captions-card">
            <UnsavedNote />
            <div class="new-caption" on:focusin=move |_| page.pause()>
                <p>{move || t(hint())}</p>
                <CaptionField name="Caption" placeholder=ASKS caption=here />
            </div>
            <Anew view=list />
            <HistoryRow />
            <When holds=move || !captions.with(Vec::is_empty)>
                <button aria-haspopup="dialog" on:click=move |_| share_story(page)>
                    {t("Share the story")}
                </button>
            </When>
        </PopoverCard>
    }
}

/// The field for a caption. Its draft belongs to the story, and so outlives the card.
#[component]
fn CaptionField(
    name: &'static str,
    #[prop(optional)] placeholder: Option<&'static str>,
    caption: Memo<Caption>,
) -> impl IntoView {
    let page = use_page();
    let saved = Memo::new(move |_| authored(caption.get().text()));
    let typed = Memo::new(move |_| caption.get().draft(page).unwrap_or_else(|| saved.get()));
    let input = move |typed| caption.get_untracked().set_draft(page, Some(typed));
    let save = move |typed| save(page, caption.get_untracked(), typed);
    view! { <DraftField name placeholder words="Save caption" typed saved input save /> }
}

/// A caption with its buttons. `here` is the caption of the present moment, which the card's first field edits.
#[component]
fn CaptionRow(index: usize, caption: Caption, here: Memo<Caption>) -> impl IntoView {
    let page = use_page();
    let caption = Memo::new(move |_| caption.clone());
    let is_opened = RwSignal::new(false);
    // An unsaved draft keeps the row's field open, unless the first field shows that draft already.
    let has_own_draft = move || caption.get() != here.get() && caption.get().draft(page).is_some();
    let is_edited = move || is_opened.get() || has_own_draft();
    let id = move || format!("caption-{index}");
    let toggle = move |_| {
        let cancels = untrack(is_edited);
        if cancels {
            caption.get_untracked().set_draft(page, None);
        }
        is_opened.set(!cancels);
        focus_in_card(&format!("#{} textarea", id()));
    };
    let remove = move |_| save(page, caption.get_untracked(), String::new());
    view! {
        <li>
            <div id=id()>
                <When holds=is_edited fallback=move || view! { <span>{move || authored(caption.get().text())}</span> }>
                    <CaptionField name="Edit caption" caption />
                </When>
            </div>
            <button class="small quiet" aria-describedby=id() on:click=toggle>
                {move || t(if is_edited() { "Cancel" } else { "Edit caption" })}
            </button>
            <button class="small quiet" aria-describedby=id() on:click=remove>
                {t("Remove")}
            </button>
        </li>
    }
}

/// Undo and Redo, and the sign that the story is saved.
#[component]
fn HistoryRow() -> impl IntoView {
    let page = use_page();
    let button = move |words: String, travel: Travel| {
        let is_disabled = move || (!undo::is_possible(page, travel)).to_string();
        view! {
            <button class="small quiet" aria-disabled=is_disabled on:click=move |_| sandbox::travel(page, travel)>
                {words}
            </button>
        }
    };
    view! {
        <div class="caption-history">
            {button(t(common::UNDO), Travel::Undo)} {button(t("Redo"), Travel::Redo)} <SavedWorkButton />
        </div>
    }
}

/// Saves a caption, or removes it if the text is empty.
fn save(page: Page, caption: Caption, typed: String) {
    // Saving rebuilds the list, so it waits until the click in one of the rows has been handled.
    scheduler::soon(move || {
        caption.save(page, &typed);
        // After a removal, the focus scrolls Undo into view.
        focus_in_card(if typed.trim().is_empty() { ".caption-history button" } else { "h3 button" });
    });
}

/// Moves the focus, which a removed or disabled button would lose.
fn focus_in_card(part: &str) {
    let selector = [".captions-card ", part].concat();
    scheduler::soon(move || browser::find(&selector).iter().for_each(browser::focus_on));
}

/// Opens the share dialog with the link to the story.
fn share_story(page: Page) {
    page.state::<AsksForStory>().0.set(true);
    page.dialog.set(Some(Dialog::Share));
}
