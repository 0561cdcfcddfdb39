//! The lines above the caption that wait for a decision of the author.

use leptos::prelude::*;
use raft_sim_classroom::possible_logs::start_lines;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use super::story::{self, steps_done};
use super::{draft, sandbox, session};
use crate::components::place_link::PlaceLink;
use crate::dom::copy_and_save::save_file;
use crate::dom::flow::Anew;
use crate::host;
use crate::state::page::{Page, use_page};
use crate::state::story::mode::ByHand;
use crate::text::language::t;

#[component]
pub(super) fn StoryNotes() -> impl IntoView {
    let page = use_page();
    view! {
        {unsaved_note(page)}
        {failed_move_note(page)}
        {start_note(page)}
        {changed_picture_note(page)}
        {played_copy_note(page)}
    }
}

/// Returns true if the picture of the stop in a step has changed under its typed caption, and subscribes to this.
pub(super) fn is_flagged(page: Page, step: usize) -> bool {
    let has_flag = session::read(page, |session| {
        session.editor.strip().stops.iter().any(|stop| stop.step == step && session.editor.drawing().is_flagged(stop))
    });
    has_flag && !page.is_embed
}

/// Returns the warning about a story that is not saved.
fn unsaved_note(page: Page) -> impl IntoView {
    let failure = Memo::new(move |_| session::read(page, session::Session::why_unsaved));

    let note = move || {
        let why = failure.get()?;
        let download = move |_| {
            let name = page.file_name(".raft");
            let content = untrack(|| session::read(page, |session| session.editor.drawing().as_file()));
            save_file(&name, &content)
        };
        Some(view! {
            <p class="board-note" role="alert">
                <span>{t("This story is not saved.")} " " {t(why)}</span>
                <button
                    hidden=move || !session::read(page, |session| session.is_deleted)
                    on:click=move |_| session::save_again(page)
                >
                    {t("Save it again")}
                </button>
                <button on:click=download>{t("Save it as a file")}</button>
            </p>
        })
    };
    view! { <Anew view=note /> }
}

/// Returns the warning about a move that the story cannot replay.
fn failed_move_note(page: Page) -> impl IntoView {
    // A refused start and a failed step in the sandbox each have their own message, so this note stays hidden.
    let failed_move = Memo::new(move |_| {
        if sandbox::is_open(page) || draft::draft(page).problem.with(Option::is_some) {
            return None;
        }
        session::read(page, |session| session.editor.strip().impossible.clone())
    });

    let note = move || {
        let (step, why) = failed_move.get()?;
        Some(view! {
            <p class="board-note" role="alert">
                <span>{t(why)}</span>
                <button hidden=move || steps_done(page) == step on:click=move |_| story::show_steps(page, step)>
                    {t("Go to this move")}
                </button>
                <button hidden=page.embed_options.readonly on:click=move |_| story::remove_move(page, step)>
                    {t("Remove this move")}
                </button>
            </p>
        })
    };
    view! { <Anew view=note /> }
}

/// Returns the note that names the start as the cause of a violation. The table and the sandbox have their own.
fn start_note(page: Page) -> impl IntoView {
    let cause = Memo::new(move |_| {
        let is_violated = page.cluster.with(|cluster| !cluster.broken.is_empty());
        if !is_violated || sandbox::is_open(page) || draft::draft(page).is_open.get() || page.embed_options.exam {
            return None;
        }

        page.version.track();
        let scenario = page.scenario();
        let Some(objection) = start_lines::objection(&scenario) else { return start_lines::missing_votes(&scenario) };
        let blame = text!("The start can be the cause of this violation, because Raft never produces its logs.");
        Some(Text::sentences([blame, objection.text]))
    });

    let note = move || {
        let cause = cause.get()?;
        Some(view! {
            <p class="board-note" role="status">
                <span>{t(cause)}</span>
            </p>
        })
    };
    view! { <Anew view=note /> }
}

/// Returns the request to check the caption of the present stop.
fn changed_picture_note(page: Page) -> impl IntoView {
    let flagged_stop = Memo::new(move |_| {
        let step = page.watch(|playback| playback.caption_here().map(|(step, _)| step));
        let shows_picture = sandbox::is_open(page) || !draft::draft(page).is_open.get();
        step.filter(|step| is_flagged(page, *step) && shows_picture)
    });

    let note = move || {
        let step = flagged_stop.get()?;
        let confirm = move |_| {
            session::edit(page, |editor| editor.confirm_caption(step));
            host::focus("kept-caption");
        };
        Some(view! {
            <p class="board-note" role="status">
                <span>{t("This picture has changed since its caption was typed.")}</span>
                <button on:click=confirm>{t("The caption still fits")}</button>
            </p>
        })
    };
    view! { <Anew view=note /> }
}

/// Returns the offer to continue the copy of the story that the sandbox (*Auto*) has played.
fn played_copy_note(page: Page) -> impl IntoView {
    let note = move || {
        let reached = page.state::<ByHand>().reached.get()?;
        if reached.visit != page.visit.get() || page.is_embed {
            return None;
        }

        let route = reached.route;
        Some(view! {
            <p class="board-note" role="status">
                <span>{t("Auto has played a copy, so the story is unchanged.")}</span>
                <PlaceLink route class="button">
                    {t("Continue that copy by hand")}
                </PlaceLink>
            </p>
        })
    };
    view! { <Anew view=note /> }
}
