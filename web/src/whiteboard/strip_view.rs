//! The caption of the present moment, and the strip with the stops of the story.

use leptos::prelude::*;
use raft_sim_classroom::whiteboard::{StripStop, Thumbnail, ThumbnailRow, caption_of_last_move, proposed_caption};
use raft_sim_picture::marks::hue;
use raft_sim_scenario::{Action, Step, Trigger};

use super::story::{self, neighbour, show_stop, steps_done, story};
use super::{draft, text as words, undo};
use crate::dom::events::{on_enter, select_all};
use crate::dom::flow::{Anew, Each, When};
use crate::dom::icons::BackIcon;
use crate::dom::signal::react;
use crate::dom::{browser, js, scheduler};
use crate::state::app_state::{Dialog, Page, use_page};
use crate::state::playback::Playback;
use crate::state::share_form::Form;
use crate::text::language::{authored, t};

/// The caption and the strip.
#[component]
pub fn StoryStrip() -> impl IntoView {
    let page = use_page();
    let impossible = Memo::new(move |_| story(page).strip.with(|strip| strip.impossible.clone()));
    let warning = move || {
        let (step, says) = impossible.get()?;
        Some(view! {
            <p class="impossible-move" role="alert">
                {t(says)}
                <button hidden=page.figure.readonly on:click=move |_| story::remove_move(page, step)>
                    {t("Remove this move")}
                </button>
            </p>
        })
    };
    view! {
        <section class="story-strip" aria-label=t("Captions and stops")>
            <Anew view=warning />
            <CaptionRow />
            <When holds=move || has_stops(page)>
                <div class="stops-row">
                    <Stops />
                    {(!page.embed).then(|| view! { <UsesOfStops /> })}
                </div>
            </When>
        </section>
    }
}

/// Returns true sentences about the way to the present moment.
fn proposal(playback: &Playback, is_embedded: bool) -> String {
    // The reader of an embed keeps no stops, and needs the result of each single move.
    let caption = if is_embedded { caption_of_last_move } else { proposed_caption };
    t(caption(playback.scenario(), playback.records()))
}

/// The caption of a stop, or the field for that of the present moment, with the buttons that go through the story.
#[component]
fn CaptionRow() -> impl IntoView {
    let (page, is_edited) = (use_page(), RwSignal::new(false));
    let kept = Memo::new(move |_| page.watch(|playback| Some(playback.caption_here()?.1.to_owned())));
    let proposed =
        Memo::new(
            move |_| {
                if page.figure.exam { String::new() } else { page.watch(|playback| proposal(playback, page.embed)) }
            },
        );
    let position = Memo::new(move |_| page.watch(|playback| (playback.version(), playback.world().events())));
    react(move || {
        position.get();
        is_edited.set(false);
    });
    let content = move || match kept.get() {
        caption if page.embed => {
            let words = caption.map_or_else(|| proposed.get(), authored);
            view! {
                <p class="kept-caption" role="status" tabindex="0">
                    {words}
                </p>
            }
            .into_any()
        }
        Some(caption) if !is_edited.get() => view! { <KeptCaption caption is_edited /> }.into_any(),
        Some(caption) => view! { <CaptionField caption words="Save caption" /> }.into_any(),
        None => view! { <CaptionField caption=proposed.get() words="Keep this stop" /> }.into_any(),
    };
    view! {
        <div class="caption-row">
            <Anew view=content />
            <When holds=move || has_stops(page)>
                <TurnButton is_forward=false />
                <TurnButton is_forward=true />
            </When>
            <button
                class="undo"
                hidden=page.figure.readonly
                aria-disabled=move || (!undo::is_possible(page)).to_string()
                on:click=move |_| undo::undo(page)
            >
                {t("Undo")}
            </button>
        </div>
    }
}

#[component]
fn KeptCaption(caption: String, is_edited: RwSignal<bool>) -> impl IntoView {
    let page = use_page();
    let edit = move |_| {
        is_edited.set(true);
        browser::focus_soon("caption");
    };
    // A solution has all steps of its exercise.
    let is_given = move || page.watch(|it| !it.scenario().goals.is_empty() && it.run().steps_done() == 1);
    view! {
        <p id="kept-caption" class="kept-caption" role="status" tabindex="0">
            {authored(caption)}
        </p>
        <button class="quiet" hidden=is_given on:click=edit>
            {t("Edit caption")}
        </button>
        <button class="quiet" hidden=is_given on:click=move |_| page.change(Playback::remove_stop)>
            {t("Remove stop")}
        </button>
    }
}

#[component]
fn CaptionField(caption: String, words: &'static str) -> impl IntoView {
    let (page, typed) = (use_page(), RwSignal::new(caption.clone()));
    let is_blocked = move || {
        let draft = draft::draft(page);
        typed.with(|typed| typed.trim().is_empty()) || draft.is_open.get() && draft.problem.with(Option::is_some)
    };
    let keep = move || {
        if !untrack(is_blocked) {
            match page.change(|playback| playback.keep_stop(&typed.get_untracked())) {
                Ok(()) => browser::focus_soon("kept-caption"),
                Err(why) => page.refuse(why),
            }
        }
    };
    view! {
        <input
            id="caption"
            aria-label=t("Caption")
            autocomplete="off"
            prop:value=caption
            on:input=move |event| typed.set(event_target_value(&event))
            on:focus=select_all
            on:keydown=on_enter(keep)
        />
        <button class="primary" aria-disabled=move || is_blocked().to_string() on:click=move |_| keep()>
            {t(words)}
        </button>
    }
}

#[component]
fn TurnButton(is_forward: bool) -> impl IntoView {
    let page = use_page();
    let stop = Memo::new(move |_| neighbour(page, is_forward));
    let is_at_stop = move || page.embed || page.watch(|playback| playback.caption_here().is_some());
    view! {
        <button
            class="turn"
            class:icon=!is_forward
            class:primary=move || is_forward && stop.with(Option::is_some) && is_at_stop()
            aria-label=t(if is_forward { "Next stop" } else { "Previous stop" })
            aria-disabled=move || stop.with(Option::is_none).to_string()
            on:click=move |_| stop.get_untracked().iter().for_each(|stop| show_stop(page, stop))
        >
            {if is_forward { t("Next").into_any() } else { view! { <BackIcon /> }.into_any() }}
        </button>
    }
}

/// An item of the strip.
#[derive(Clone, PartialEq)]
enum Tile {
    /// A stop with its number.
    Stop(usize, StripStop),
    /// The present moment, which has no caption.
    Now(Thumbnail),
    /// The moves after the last stop.
    End,
}

fn tiles(page: Page) -> Vec<Tile> {
    let (done, stops) = (steps_done(page), story(page).strip.with(|strip| strip.stops.clone()));
    let (position, last) = (stops.partition_point(|stop| stop.step < done), stops.last().map_or(0, |it| it.step + 1));
    let mut tiles: Vec<Tile> = (1..).zip(stops).map(|(number, stop)| Tile::Stop(number, stop)).collect();
    page.read(|playback| {
        if playback.caption_here().is_none() {
            tiles.insert(position, Tile::Now(Thumbnail::of(playback.world())));
        }
        let is_drawn_move =
            |step: &Step| step.trigger == Trigger::At(playback.now()) && !step.actions.iter().all(Action::is_remark);
        let later = playback.scenario().steps.get(last.max(done)..).unwrap_or_default();
        tiles.extend(later.last().is_some_and(is_drawn_move).then_some(Tile::End));
    });
    tiles
}

#[component]
fn Stops() -> impl IntoView {
    let page = use_page();
    let here = Memo::new(move |_| page.watch(|playback| Some(playback.caption_here()?.0)));
    react(move || {
        page.moment.track();
        scheduler::soon(|| {
            let (list, tile) = (browser::find(".stops"), browser::find(".stops :is([aria-current], .now)"));
            if let Some((list, tile)) = list.zip(tile) {
                let middle =
                    js::number(&tile, "offsetLeft") - f64::from(list.client_width() - tile.client_width()) / 2.0;
                list.set_scroll_left(middle as i32);
            }
        });
    });
    let tile = move |tile: Tile| match tile {
        Tile::Stop(number, stop) => {
            let (step, caption, thumbnail) = (stop.step, stop.caption.clone(), stop.thumbnail.clone());
            view! {
                <button
                    aria-label=t(words::stop(number, &caption))
                    aria-current=move || (here.get() == Some(step)).then_some("step")
                    aria-disabled=stop.event.is_none().to_string()
                    on:click=move |_| show_stop(page, &stop)
                >
                    <ThumbnailPicture thumbnail />
                    <b>{number}</b>
                    <span>{authored(caption.clone())}</span>
                </button>
            }
            .into_any()
        }
        Tile::Now(thumbnail) => view! {
            <div class="now">
                <ThumbnailPicture thumbnail />
                <b>{t("Now")}</b>
                <span>{t("not kept yet")}</span>
            </div>
        }
        .into_any(),
        Tile::End => view! {
            <button class="end" on:click=move |_| story::show_end(page)>
                {t("Go to the last move")}
            </button>
        }
        .into_any(),
    };
    view! {
        <div class="stops" role="group" aria-label=t("Stops")>
            <Each items=move || tiles(page) children=tile />
        </div>
    }
}

#[component]
fn ThumbnailPicture(thumbnail: Thumbnail) -> impl IntoView {
    let row = |ThumbnailRow { leads, is_up, terms, .. }| {
        let entry = |term| view! { <i class=format!("hue{}", hue(term)) /> };
        view! {
            <span>
                <u class=leads.map(|term| format!("leads hue{}", hue(term))) data-down=!is_up />
                {terms.into_iter().map(entry).collect_view()}
            </span>
        }
    };
    let columns = thumbnail.rows.iter().map(|row| row.terms.len()).max().unwrap_or(0).max(1);
    view! {
        <span class="thumbnail" aria-hidden="true" style=("--columns", columns.to_string())>
            {thumbnail.rows.into_iter().map(row).collect_view()}
        </span>
    }
}

/// The buttons that turn the stops into a link, an embed or slides.
#[component]
fn UsesOfStops() -> impl IntoView {
    let page = use_page();
    let count = Memo::new(move |_| story(page).strip.with(|strip| strip.stops.len()));
    let button = move |words: &'static str, form: Option<Form>| {
        let open = move |_| form.map_or_else(|| page.dialog.set(Some(Dialog::Share)), |form| page.share_as(form));
        view! {
            <button aria-haspopup="dialog" on:click=open>
                {t(words)}
            </button>
        }
    };
    view! {
        <When holds=move || count.get() != 0 fallback=|| view! { <p class="no-stops">{t(words::NO_STOPS)}</p> }>
            <div class="uses-of-stops" role="group" aria-labelledby="uses-of-stops">
                <span id="uses-of-stops">{move || t(words::use_stops(count.get()))}</span>
                {button("Link", None)}
                {button("Embed", Some(Form::Frame))}
                {button("Slides", Some(Form::Slides))}
            </div>
        </When>
    }
}

/// Returns false in an embed whose stops the viewer tells. Its whiteboard is only for experiments.
fn has_stops(page: Page) -> bool {
    !page.embed || !page.figure.tells_stories
}
