//! The buttons that move through a story, from one stop (a captioned moment) to the next.

use leptos::prelude::*;
use raft_sim_scenario::text;

use super::contents_view::read_story;
use super::keys::toggle_autoplay;
use crate::components::stop_view::Dashes;
use crate::dom::events::on_number;
use crate::dom::flow::When;
use crate::dom::icons::{PauseIcon, PlayIcon};
use crate::dom::{browser, focus};
use crate::host::scheduler;
use crate::signal::{WithSome as _, react};
use crate::state::keymap::Command;
use crate::state::page::{Page, use_page};
use crate::state::place::activity::Layout;
use crate::state::playback::{Playback, Reader, StoryCommand};
use crate::state::selection::Selection;
use crate::state::workspace::DiagramKind;
use crate::text::language::t;

/// The id of the main button.
const NEXT: &str = "story-next";

/// *Back*, *Next*, *Play all*, the progress, the choice of a diagram and *Present*.
#[component]
pub fn StoryControls() -> impl IntoView {
    let page = use_page();
    let progress = Memo::new(move |_| {
        page.version.track();
        let stop = page.bookmark.with_some(|bookmark| bookmark.stop);
        let stop_count = read_story(page, |reader| reader.walk().stops().len());
        (stop, stop_count)
    });

    let progress_label = move || {
        let (stop, stop_count) = progress.get();
        if is_at_end(page) {
            t("The end")
        } else if page.is_covered() {
            t("Preview")
        } else if stop == 0 {
            t("Beginning")
        } else {
            t(text!("{n} of {all}", n = stop, all = stop_count))
        }
    };
    let is_first = move || page.bookmark.with_some(|bookmark| bookmark.is_first).to_string();

    view! {
        <button class="story-back" aria-disabled=is_first on:click=move |_| _ = page.turn(StoryCommand::Back)>
            {t("← Back")}
        </button>
        <NextButton />
        <PlayAllButton />
        <div class="story-progress">
            <Dashes progress />
            <span id="story-count" aria-live="polite">
                {progress_label}
            </span>
            {(!page.is_embed).then(DiagramChoice)}
            <When holds=move || !page.is_embed && page.layout.get() == Layout::Viewer>
                <button class="quiet story-present" on:click=move |_| _ = page.command(Command::Present)>
                    {t("Present")}
                </button>
            </When>
        </div>
    }
}

/// The choice between the cluster and the two diagrams.
#[component]
fn DiagramChoice() -> impl IntoView {
    const CHOICES: [(Option<DiagramKind>, &str); 3] =
        [(None, "Cluster"), (Some(DiagramKind::Roles), "Roles"), (Some(DiagramKind::SpaceTime), "Sequence")];

    let page = use_page();
    let choose = on_number(move |index| page.choose_story_diagram(CHOICES[index as usize].0));
    let option = move |(index, (kind, name)): (usize, (_, &'static str))| {
        view! {
            <option value=index.to_string() prop:selected=move || page.story_diagram() == kind>
                {t(name)}
            </option>
        }
    };

    view! {
        <select class="story-view" aria-label=t("View of the story") on:change=choose>
            {CHOICES.into_iter().enumerate().map(option).collect_view()}
        </select>
    }
    .into_any()
}

fn is_at_end(page: Page) -> bool {
    page.bookmark.with_some(|bookmark| bookmark.ending.is_some())
}

/// The main button, whose label changes with the position. It stays the same element, so that it keeps the focus.
#[component]
fn NextButton() -> impl IntoView {
    let page = use_page();

    let press = move |_| {
        let has_moved = page.turn(StoryCommand::Next);
        if !has_moved && !page.embed_options.readonly {
            experiment(page);
        }
    };
    // All other labels only move on.
    let command = move || (!is_at_end(page) && !shows_answer(page)).then_some("next");

    // Answering a question removes the focused button, so this one takes the focus.
    react(move || {
        page.halt.track();
        focus::suggest(|| browser::by_id(NEXT).map(Into::into));
    });

    view! {
        <button
            id=NEXT
            data-command=command
            class:primary=move || !is_moving(page) && !is_asking(page)
            aria-disabled=move || (is_at_end(page) && page.embed_options.readonly).to_string()
            on:click=press
        >
            {move || next_label(page)}
        </button>
    }
}

fn next_label(page: Page) -> String {
    if is_at_end(page) && !page.embed_options.readonly {
        t("Experiment")
    } else if is_moving(page) {
        t("Skip the motion")
    } else if page.is_covered() {
        t("Start →")
    } else if shows_answer(page) {
        t("Show the answer")
    } else if is_at_last_stop(page) {
        // The progress bar is full here, so the label must say that the run continues.
        t("To the end →")
    } else {
        t("Next →")
    }
}

/// Returns true if the main button gives the answer to a question away.
fn shows_answer(page: Page) -> bool {
    !is_moving(page) && !page.is_covered() && is_asking(page) && page.read(Playback::reveals_answer)
}

/// Returns true while the run plays between two stops.
fn is_moving(page: Page) -> bool {
    page.playing.get() && page.bookmark.with_some(|bookmark| !bookmark.has_arrived)
}

fn is_asking(page: Page) -> bool {
    page.halt.with(Option::is_some) && read_story(page, Reader::has_open_question)
}

fn is_at_last_stop(page: Page) -> bool {
    let stop = page.bookmark.with_some(|bookmark| bookmark.stop);
    stop == read_story(page, |reader| reader.walk().stops().len()) && !is_at_end(page)
}

/// Starts an experiment. An embed has no buttons for faults, so it opens the menu of a server, which has them.
fn experiment(page: Page) {
    page.experiment();
    if page.is_embed {
        // The leader, or else the first server.
        let server =
            page.world(|world| world.servers().iter().min_by_key(|server| !server.leads()).map(|server| server.id));
        // The menu needs the server's position in the new picture.
        scheduler::soon(move || {
            if let Some(id) = server {
                page.activate(Selection::Server(id));
            }
        });
    }
}

/// The button that runs through the stops, and at the end returns to the beginning.
#[component]
fn PlayAllButton() -> impl IntoView {
    let page = use_page();
    let words = move || {
        if is_at_end(page) {
            t("Again")
        } else if page.playing.get() {
            t("Pause")
        } else {
            t("Play all")
        }
    };
    let press = move |_| {
        if read_story(page, Reader::is_at_end) { _ = page.turn(StoryCommand::To(0)) } else { toggle_autoplay(page) }
    };

    view! {
        <button
            class="story-play"
            data-command=move || (!is_at_end(page)).then_some("play")
            aria-label=words
            title=words
            on:click=press
        >
            <When holds=move || is_at_end(page)>
                <i aria-hidden="true">"↺"</i>
            </When>
            <When holds=move || page.playing.get()>
                <PauseIcon />
            </When>
            <When holds=move || !is_at_end(page) && !page.playing.get()>
                <PlayIcon />
            </When>
            <span>{words}</span>
        </button>
    }
}
