//! The caption under the picture.

use leptos::prelude::*;
use raft_sim_explain::situation::{Caption, Situation};

use crate::components::sentence::{PointingSentence, Sentence};
use crate::components::slow_writes_link::SlowWritesLink;
use crate::dom::flow::When;
use crate::state::page::{Page, use_page};
use crate::state::playback::Playback;

/// Returns the caption of the present moment.
pub fn present(page: Page) -> Memo<Caption> {
    Memo::new(move |_| {
        // A caption changes in the same frame as the roles in the picture.
        page.cluster.track();
        page.selection.track();
        let mut caption = page.watch(Playback::caption_beside_card);

        // The author of a stop sees the same things stressed as its reader.
        if page.shows_story_editor()
            && let Some(stop_caption) = page.read(|playback| Some(playback.caption_here()?.1.to_owned()))
        {
            caption.text = stop_caption.into();
            caption.situation = Situation::Note;
        }
        caption
    })
}

/// The caption. The things that it names keep their colour in the picture.
#[component]
pub fn CaptionLine() -> impl IntoView {
    let page = use_page();
    let caption = present(page);

    // A caption that *leads* dims everything in the picture that it does not name. The caption of a steady cluster
    // would dim the picture forever.
    let is_steady = move || caption.with(|caption| matches!(caption.situation, Situation::Calm | Situation::Measured));
    let leads = Memo::new(move |_| !is_steady() && !is_replaced_by_card(page));
    let is_note = move || caption.with(|caption| caption.situation == Situation::Note);

    view! {
        <div class="hint">
            <p class=move || if is_note() { "says by-author" } else { "says" }>
                <PointingSentence text=move || caption.get().text leads is_modest=true />
            </p>
            <When holds=move || caption.with(|caption| caption.is_overloaded)>
                <SlowWritesLink />
            </When>
        </div>
    }
}

/// Returns true during an exercise, a highlight or a violation, and subscribes to that.
fn is_replaced_by_card(page: Page) -> bool {
    page.watch(|playback| !playback.scenario().goals.is_empty())
        || page.highlight.with(Option::is_some)
        || page.cluster.with(|cluster| !cluster.broken.is_empty())
}

/// The note of the step at which the run waits. A question often refers to it.
#[component]
pub fn NoteBeforeHalt() -> impl IntoView {
    let page = use_page();
    let caption = present(page);

    view! {
        <When holds=move || page.watch(Playback::has_note_at_halt)>
            <p class="note-before">
                <Sentence text=move || caption.get().text />
            </p>
        </When>
    }
}
