//! The buttons and keys that move through a story.

use leptos::prelude::*;
use raft_sim_scenario::text;

use super::contents_view::read;
use crate::components::stop_view::Dashes;
use crate::dom::flow::When;
use crate::dom::icons::{PauseIcon, PlayIcon};
use crate::dom::signal::{WithSome as _, react};
use crate::dom::{browser, scheduler};
use crate::state::activity::END;
use crate::state::app_state::{Page, Selection, use_page};
use crate::state::keymap::Command;
use crate::state::playback::{Autoplay, Playback, Reader, StoryCommand};
use crate::text::language::t;

/// The id of the button that goes on.
const NEXT: &str = "story-next";

/// *Back*, *Next*, *Play all* and the progress.
#[component]
pub fn StoryControls() -> impl IntoView {
    let page = use_page();
    let progress = Memo::new(move |_| {
        page.version.track();
        (page.bookmark.with_some(|it| it.stop), read(page, |reader| reader.walk().stops().len()))
    });
    let count = move || match progress.get() {
        _ if is_at_end(page) => t("The end"),
        (0, _) => t("Beginning"),
        (n, all) => t(text!("{n} of {all}", n, all)),
    };
    let is_first = move || page.bookmark.with_some(|it| it.is_first).to_string();
    view! {
        <button class="story-back" aria-disabled=is_first on:click=move |_| _ = page.turn(StoryCommand::Back)>
            {t("← Back")}
        </button>
        <NextButton />
        <PlayAllButton />
        <div class="story-progress">
            <Dashes progress />
            <span id="story-count" aria-live="polite">
                {count}
            </span>
        </div>
    }
}

fn is_at_end(page: Page) -> bool {
    page.bookmark.with_some(|it| it.ending.is_some())
}

/// The one button that goes on. It stays the same element, so that it keeps the focus.
#[component]
fn NextButton() -> impl IntoView {
    let page = use_page();
    let is_moving = move || page.playing.get() && page.bookmark.with_some(|it| !it.has_arrived);
    let is_asking = move || page.waits.with(Option::is_some) && read(page, Reader::has_open_question);
    // The progress is full there, although the run goes on.
    let is_last_stop =
        move || page.bookmark.with_some(|it| it.stop) == read(page, |it| it.walk().stops().len()) && !is_at_end(page);
    let words = move || match () {
        () if is_at_end(page) && !page.embed_options.readonly => t("Experiment"),
        () if is_moving() => t("Skip the motion"),
        () if is_asking() && page.read(Playback::reveals_answer) => t("Show the answer"),
        () if is_last_stop() => t("To the end →"),
        () => t("Next →"),
    };
    let press = move |event: leptos::web_sys::MouseEvent| {
        // A double click that skips the last motion must not leave the story.
        if !page.turn(StoryCommand::Next) && !page.embed_options.readonly && event.detail() < 2 {
            experiment(page);
        }
    };
    // An answer removes its button, and so the focus.
    react(move || {
        page.waits.track();
        scheduler::soon(move || {
            let is_lost = browser::document().active_element().is_none_or(|at| at.tag_name() == "BODY");
            if is_lost && browser::may_take_focus(page.is_embed) {
                browser::focus(NEXT);
            }
        });
    });
    view! {
        <button
            id=NEXT
            class:primary=move || !is_moving() && !is_asking()
            aria-disabled=move || (is_at_end(page) && page.embed_options.readonly).to_string()
            on:click=press
        >
            {words}
        </button>
    }
}

/// Starts an experiment. An embed has no buttons for faults, so it opens the menu of a server, which has them.
fn experiment(page: Page) {
    page.experiment();
    if page.is_embed {
        let server = page.world(|world| world.servers().iter().min_by_key(|it| !it.leads()).map(|it| it.id));
        // The menu needs the server's place in the new picture.
        scheduler::soon(move || server.into_iter().for_each(|id| page.select_with_menu(Selection::Server(id))));
    }
}

/// The button that runs through the stops, and at the end returns to the beginning.
#[component]
fn PlayAllButton() -> impl IntoView {
    let page = use_page();
    let words = move || match () {
        () if is_at_end(page) => t("Again"),
        () if page.playing.get() => t("Pause"),
        () => t("Play all"),
    };
    let press = move |_| if read(page, Reader::is_at_end) { _ = page.turn(StoryCommand::To(0)) } else { toggle(page) };
    view! {
        <button class="story-play" aria-label=words title=words on:click=press>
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

fn toggle(page: Page) {
    page.poster.set(false);
    page.change(|playback| playback.autoplay(if playback.playing { Autoplay::Off } else { Autoplay::All }));
}

/// Executes the command of a key. Returns `None` if it has its usual effect.
pub fn command(page: Page, command: Command) -> Option<bool> {
    Some(match command {
        Command::StepForward | Command::NextSection | Command::NextListedEvent => page.turn(StoryCommand::Next),
        Command::StepBack | Command::PreviousSection => page.turn(StoryCommand::Back),
        Command::Play => {
            toggle(page);
            true
        }
        Command::Start => page.turn(StoryCommand::To(0)),
        Command::End => page.turn(StoryCommand::To(END)),
        Command::Faster | Command::Slower | Command::FindNext | Command::FindPrevious => false,
        Command::Client | Command::Link => false,
        _ => return None,
    })
}
