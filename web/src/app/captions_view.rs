//! The card that turns a run into a story: it captions the present moment, and edits or removes the other captions.

use leptos::prelude::*;
use raft_sim_explain::storyboard::Line;
use raft_sim_scenario::text;

use crate::dom::flow::{Anew, When};
use crate::dom::{browser, scheduler};
use crate::learn::writing_text::ASKS;
use crate::learn::writing_view::WritingField;
use crate::state::app_state::{Page, use_page};
use crate::state::playback::Playback;
use crate::state::popover::{Popover, PopoverCard};
use crate::text::common;
use crate::text::language::{authored, t, verbatim};

/// The card. It stays open while the user moves through time.
#[component]
pub fn CaptionsCard() -> impl IntoView {
    let page = use_page();
    page.pause();
    focus_in_card(".new-caption textarea");
    let captions = Memo::new(move |_| {
        page.version.track();
        page.read(Playback::captions)
    });
    let list = move || {
        let rows = captions.get().into_iter().map(|(line, caption)| view! { <CaptionRow line caption /> });
        view! { <ol>{rows.collect_view()}</ol> }
    };
    view! {
        <PopoverCard popover=Popover::Captions title="Captions" class="pop captions-card">
            <PresentCaption />
            <Anew view=list />
            <When holds=move || !captions.with(Vec::is_empty)>
                <button aria-haspopup="dialog" on:click=move |_| page.share_story()>
                    {t("Share the story")}
                </button>
            </When>
        </PopoverCard>
    }
}

/// The field for the caption of the present moment.
#[component]
fn PresentCaption() -> impl IntoView {
    let page = use_page();
    let here = Memo::new(move |_| {
        page.watch(|playback| {
            let (step, caption) = playback.caption_here()?;
            playback.captions().into_iter().find(|(line, text)| line.step == step && text == caption)
        })
    });
    let saved = Memo::new(move |_| here.get().map(|(_, caption)| caption).unwrap_or_default());
    let save = move |typed: &str| {
        if let Some((line, _)) = here.get_untracked() {
            return edit(page, line, typed);
        }
        match page.change(|playback| playback.keep_stop(typed)) {
            Ok(()) => page.change(Playback::halt_at_event),
            Err(why) => page.refuse(why),
        }
        focus_in_card("h3 button");
    };
    let says =
        move || text!("A caption makes the story stop here, at {now}.", now = common::moment(page.moment.get().1));
    view! {
        <div class="new-caption" on:focusin=move |_| page.pause()>
            <p>{move || t(says())}</p>
            <WritingField name="Caption" placeholder=ASKS words="Save caption" saved save />
        </div>
    }
}

/// A caption with its buttons.
#[component]
fn CaptionRow(line: Line, caption: String) -> impl IntoView {
    let page = use_page();
    let is_edited = RwSignal::new(false);
    let saved = Memo::new(move |_| authored(&caption));
    let id = move || format!("caption-{}-{}", line.step, line.action);
    let toggle = move |_| {
        is_edited.update(|is_edited| *is_edited = !*is_edited);
        focus_in_card(&format!("#{} textarea", id()));
    };
    view! {
        <li>
            <div id=id()>
                <When
                    holds=move || is_edited.get()
                    fallback=move || view! { <span>{move || verbatim(saved.get())}</span> }
                >
                    <WritingField
                        name="Edit caption"
                        words="Save caption"
                        saved
                        save=move |typed: &str| edit(page, line, typed)
                    />
                </When>
            </div>
            <button class="small quiet" aria-describedby=id() on:click=toggle>
                {move || t(if is_edited.get() { "Cancel" } else { "Edit caption" })}
            </button>
            <button class="small quiet" aria-describedby=id() on:click=move |_| edit(page, line, "")>
                {t("Remove")}
            </button>
        </li>
    }
}

fn edit(page: Page, line: Line, typed: &str) {
    let typed = typed.to_owned();
    // The click must leave its row before the list is built again.
    scheduler::soon(move || {
        let now = page.now();
        if let Err(why) = page.change(|playback| playback.edit_caption(line, &typed)) {
            page.refuse(why);
        }
        if page.now() < now {
            page.seek(now);
        }
        focus_in_card("h3 button");
    });
}

/// Moves the focus, which a removed or disabled button would lose.
fn focus_in_card(part: &str) {
    let selector = [".captions-card ", part].concat();
    scheduler::soon(move || browser::find(&selector).iter().for_each(browser::focus_on));
}
