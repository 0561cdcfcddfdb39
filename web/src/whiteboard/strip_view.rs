//! The caption of the present moment, and the strip with the stops of the story.

use leptos::prelude::*;
use raft_sim_classroom::whiteboard::{Thumbnail, ThumbnailRow};
use raft_sim_explain::storyboard::{StopText, stops_in};
use raft_sim_picture::marks::hue;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Trigger};

use super::caption::Caption;
use super::caption_view::StopCaption;
use super::notes_view::{StoryNotes, is_flagged};
use super::revise_view::{HistoryButtons, ReviseRow, centre_current};
use super::shown_parts_view::ShownParts;
use super::stops::{self, ListedStop};
use super::story::{self, steps_done};
use super::view::SavedWorkButton;
use super::{draft, text as texts};
use crate::components::title_field::TitleField;
use crate::dom::flow::{Each, When};
use crate::dom::icons::BackIcon;
use crate::dom::widgets::Expander;
use crate::state::page::{Dialog, Page, use_page};
use crate::state::playback::Playback;
use crate::state::sharing::share_form::Form;
use crate::text::language::{authored, t};

/// The caption and the strip of the whiteboard. `present` starts a presentation of the story.
#[component]
pub fn StoryStrip(present: fn(Page)) -> impl IntoView {
    let page = use_page();
    stops::follow(page);
    let shows_parts = RwSignal::new(false);
    // The proposed caption and the thumbnail would tell whether the start of a question is possible.
    let is_hidden = move || draft::hides_answer(page);

    view! {
        <section id="story-strip" class="story-strip" aria-label=t("Captions and stops") tabindex="-1" hidden=is_hidden>
            <StoryNotes />
            {(!page.is_embed).then(|| view! { <ReviseRow /> })}
            <CaptionRow />
            <When holds=move || has_stops(page)>
                <div class="stops-row">
                    <Stops is_sandbox=false />
                    {(!page.is_embed).then(|| view! { <UsesOfStops present shows_parts /> })}
                </div>
                <When holds=move || shows_parts.get()>
                    <ShownParts />
                </When>
            </When>
        </section>
    }
}

/// The caption alone, for its place in the sandbox.
#[component]
pub fn StoryCaption() -> impl IntoView {
    stops::follow(use_page());
    view! {
        <section id="story-strip" class="story-field" aria-label=t("Captions and stops") tabindex="-1">
            <StopCaption />
        </section>
    }
}

/// The stops with their buttons, for a tab of the sandbox.
#[component]
pub fn StoryTab(present: fn(Page)) -> impl IntoView {
    let page = use_page();
    let shows_parts = RwSignal::new(false);
    view! {
        <div class="story-tab">
            <StoryNotes />
            <div class="story-turns">
                <TurnButton is_forward=false />
                <TurnButton is_forward=true />
                <span class="space" />
                <SavedWorkButton />
            </div>
            <Stops is_sandbox=true />
            <When holds=move || !stops::listed(page).is_empty()>
                <TitleField name="Story title" />
            </When>
            <When holds=move || shows_parts.get()>
                <ShownParts />
            </When>
            <UsesOfStops present shows_parts />
        </div>
    }
}

/// The caption, with the buttons that go through the story.
#[component]
fn CaptionRow() -> impl IntoView {
    let page = use_page();
    view! {
        <div class="caption-row">
            <StopCaption />
            <When holds=move || has_stops(page)>
                <TurnButton is_forward=false />
                <TurnButton is_forward=true />
            </When>
            {(page.is_embed && !page.embed_options.readonly).then(|| view! { <HistoryButtons /> })}
        </div>
    }
}

/// The button that goes to the next or the previous stop.
#[component]
fn TurnButton(is_forward: bool) -> impl IntoView {
    let page = use_page();
    let stop = Memo::new(move |_| stops::neighbour(page, is_forward));
    let is_at_stop = move || page.is_embed || stops::current(page) != Caption::New;

    let show_stop = move |_| {
        if let Some(stop) = stop.get_untracked() {
            stops::show(page, &stop);
        }
    };

    view! {
        <button
            class="turn"
            class:icon=!is_forward
            class:primary=move || is_forward && stop.with(Option::is_some) && is_at_stop()
            aria-label=t(if is_forward { "Next stop" } else { "Previous stop" })
            aria-disabled=move || stop.with(Option::is_none).to_string()
            on:click=show_stop
        >
            {if is_forward { t("Next").into_any() } else { view! { <BackIcon /> }.into_any() }}
        </button>
    }
}

/// An item of the strip.
#[derive(Clone, PartialEq)]
enum Tile {
    /// A caption with the number of its stop. The reader gets a continued one together with the one before.
    Stop { number: usize, is_continued: bool, stop: ListedStop },
    /// A stop with its number and its words, which only the scenario's text can change, such as a question.
    Written(usize, Text),
    /// The present moment, which has no caption.
    Now(Thumbnail),
    /// The moves after the last stop.
    End,
}

/// Returns the stops as a link, an embed and slides have them, and subscribes to them.
fn readers_stops(page: Page) -> Vec<StopText> {
    page.version.track();
    stops_in(&page.scenario())
}

fn tiles(page: Page) -> Vec<Tile> {
    let done = steps_done(page);
    let is_at_stop = stops::current(page) != Caption::New;
    let listed = stops::listed(page);
    let after_last_stop = listed.last().map_or(0, |stop| stop.line.step + 1);

    let mut tiles = Vec::new();
    let mut now_index = 0;
    for (number, text) in (1..).zip(readers_stops(page)) {
        let captions = listed.iter().filter(|stop| (text.first_line..=text.line).contains(&stop.line));
        let first_tile = tiles.len();
        for (index, stop) in captions.cloned().enumerate() {
            tiles.push(Tile::Stop { number, is_continued: index > 0, stop });
        }
        if tiles.len() == first_tile {
            let question = text.question.iter().map(|quiz| Text::from(quiz.question.clone()));
            tiles.push(Tile::Written(number, Text::sentences([text.caption()].into_iter().chain(question))));
        }
        if text.first_line.step < done {
            now_index = tiles.len();
        }
    }

    page.read(|playback| {
        if !is_at_stop {
            tiles.insert(now_index, Tile::Now(Thumbnail::of(playback.world(), playback.labels().first_index())));
        }
        if ends_with_move_by_hand(playback, after_last_stop.max(done)) {
            tiles.push(Tile::End);
        }
    });
    tiles
}

/// Returns true if the story has steps from `first_step` on, and the last one is a move by hand at the present time.
fn ends_with_move_by_hand(playback: &Playback, first_step: usize) -> bool {
    let Some([.., last]) = playback.scenario().steps.get(first_step..) else { return false };
    let is_move = !last.actions.iter().all(Action::is_remark);
    playback.is_by_hand() && last.trigger == Trigger::At(playback.now()) && is_move
}

#[component]
fn Stops(is_sandbox: bool) -> impl IntoView {
    let page = use_page();
    let current_line = Memo::new(move |_| stops::current(page).line());
    centre_current(page, ".stops");

    let tile = move |tile: Tile| match tile {
        Tile::Stop { number, is_continued, stop } => {
            let line = stop.line;
            let caption = stop.caption.text().to_owned();
            let thumbnail = stop.thumbnail.clone();
            let name = if is_continued { texts::rest_of_stop(number, &caption) } else { texts::stop(number, &caption) };
            let shown_number = if is_continued { t(texts::continued(number)) } else { number.to_string() };
            let flag = move || is_flagged(page, line.step).then(|| t("Check the caption"));
            view! {
                <button
                    aria-description=flag
                    aria-label=t(name)
                    aria-current=move || (current_line.get() == Some(line)).then_some("step")
                    aria-disabled=(stop.event.is_none() && !is_sandbox).to_string()
                    on:click=move |_| stops::show(page, &stop)
                >
                    <ThumbnailPicture thumbnail />
                    <b data-flag=move || flag().map(|_| t("Changed"))>{shown_number}</b>
                    " "
                    <span>{authored(caption.clone())}</span>
                </button>
            }
            .into_any()
        }
        Tile::Written(number, words) => view! {
            <div class="written">
                <b>{number}</b>
                " "
                <span>{t(words)}</span>
            </div>
        }
        .into_any(),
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

/// The buttons that turn the stops into a link, an embed, slides, a figure or a presentation.
#[component]
fn UsesOfStops(present: fn(Page), shows_parts: RwSignal<bool>) -> impl IntoView {
    let page = use_page();
    let count = Memo::new(move |_| readers_stops(page).len());

    let button = move |words: &'static str, form: Option<Form>| {
        let open = move |_| match form {
            Some(form) => page.share_as(form),
            None => page.open_dialog(Dialog::Share),
        };
        view! {
            <button aria-haspopup="dialog" on:click=open>
                {t(words)}
            </button>
        }
    };

    view! {
        <When holds=move || count.get() != 0 fallback=|| view! { <p class="no-stops">{t(texts::NO_STOPS)}</p> }>
            <div class="uses-of-stops" role="group" aria-labelledby="uses-of-stops">
                <span id="uses-of-stops">{move || t(texts::use_stops(count.get()))}</span>
                {button("Link", None)}
                {button("Embed", Some(Form::Component))}
                {button("Slides", Some(Form::Slides))}
                {button("Figure", Some(Form::Picture))}
                <button hidden=!page.can_open_in_viewer() on:click=move |_| present(page)>
                    {t("Present")}
                </button>
                <Expander name="Parts" open=shows_parts />
            </div>
        </When>
    }
}

/// Returns false in an embed that shows its stops in the viewer, where the whiteboard is only for trying moves.
fn has_stops(page: Page) -> bool {
    !page.is_embed || !page.embed_options.uses_viewer
}
