//! The card of an exercise below the picture: its task, the link to hand in when the goal is reached, or an action that
//! is not allowed.

use std::cell::RefCell;

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_scenario::Scenario;
use raft_sim_scenario::text::Text;

use super::chunks::COURSE;
use super::text as texts;
use super::writing_view::MomentCaption;
use super::{Attempt, Standing};
use crate::components::link_notice::LinkNotice;
use crate::components::one_file::OneFile;
use crate::components::reference_view::with_references;
use crate::dom::copy_and_save::{COPIED, copy};
use crate::dom::flow::{Anew, When};
use crate::dom::signal::react;
use crate::dom::{browser, scheduler};
use crate::state::activity::Layout;
use crate::state::app_state::{Dialog, Page, use_page};
use crate::state::keymap::Command;
use crate::state::playback::Playback;
use crate::text::language::t;

/// The current exercise. Only [`update_attempt`] writes it. It is no signal, so reading it subscribes to nothing.
#[derive(Default)]
struct CurrentAttempt(RefCell<Option<Attempt>>);

/// The state of the exercise at the present moment.
#[derive(Clone, PartialEq)]
struct Status {
    /// `None` while the task is open.
    standing: Option<Standing>,
    takes_caption: bool,
}

/// The card of the open scenario, if it is an exercise.
#[component]
pub fn ExerciseCard() -> impl IntoView {
    let page = use_page();
    let is_exercise = move || page.watch(|playback| !playback.scenario().goals.is_empty());
    view! { <When holds=is_exercise>{COURSE.view(|course| (course.attempt)())}</When> }
}

/// The card with the task of an exercise, or with its result.
#[component]
pub(super) fn AttemptCard() -> impl IntoView {
    let page = use_page();
    let status = Memo::new(move |_| update_attempt(page));

    let card = move || {
        let Status { standing, takes_caption } = status.get()?;
        if page.embed_options.exam {
            return None;
        }

        if let Some(standing) = &standing {
            page.announcement.set(result_text(page, standing));
        }

        let can_caption = takes_caption && !page.embed_options.readonly && page.layout.get() != Layout::Whiteboard;
        let caption = can_caption.then(|| view! { <MomentCaption /> });
        Some(match standing {
            Some(standing) => view! { <ResultCard standing>{caption}</ResultCard> }.into_any(),
            None => {
                page.library_scenario.track();
                let about = page.about.get();
                view! { <TaskCard about>{caption}</TaskCard> }.into_any()
            }
        })
    };

    view! { <Anew view=card /> }
}

/// Grades the run if it has changed, and subscribes to the present moment. Returns `None` outside an exercise.
fn update_attempt(page: Page) -> Option<Status> {
    let CurrentAttempt(attempt) = page.state();
    page.watch(|playback| {
        let run = playback.scenario();
        if run.goals.is_empty() {
            return None;
        }

        let mut attempt = attempt.borrow_mut();
        let is_same_exercise = match attempt.as_mut() {
            Some(attempt) if attempt.is_of(run) => true,
            Some(attempt) => attempt.regrade(run),
            None => false,
        };
        if !is_same_exercise {
            *attempt = Attempt::of(run);
        }

        let Some(attempt) = &*attempt else { return Some(Status { standing: None, takes_caption: false }) };
        playback.given_steps.set(attempt.given_steps());
        Some(Status {
            standing: attempt.at(playback.now()).or_else(|| attempt.missed(playback.world())),
            takes_caption: attempt.takes_caption(playback.run()),
        })
    })
}

/// Returns the words of a result. A win also answers the question of the task.
fn result_text(page: Page, standing: &Standing) -> Text {
    let answer = match standing {
        Standing::Reached(_) => page.state::<CurrentAttempt>().0.borrow().as_ref().and_then(Attempt::answer),
        Standing::Beyond(_) => None,
    };
    Text::sentences([standing.says()].into_iter().chain(answer))
}

/// The button that returns to the moment at which the reader takes over. The whiteboard has its own undo.
#[component]
fn StartOverButton(class: &'static str) -> impl IntoView {
    let page = use_page();
    let start_over = move || {
        let start = page.state::<CurrentAttempt>().0.borrow().as_ref().map(Attempt::start);
        let Some((scenario, event)) = start else { return };

        // A new history entry lets the browser's Back button return to the attempt.
        page.enter(untrack(|| page.activity()));
        page.replace_run(Scenario::clone(&scenario).with_labels_of(&page.scenario()).into(), Time::ZERO, false);
        page.seek_event(event);
        page.change(Playback::halt_at_event);
        browser::focus_soon("play");
    };

    let is_offered = !page.embed_options.readonly && page.layout.get_untracked() != Layout::Whiteboard;
    is_offered.then(|| {
        view! {
            <button class=class on:click=move |_| scheduler::soon(start_over)>
                {t(texts::START_OVER)}
            </button>
        }
    })
}

/// The task. It stays visible during the whole exercise.
#[component]
fn TaskCard(about: Vec<String>, children: Children) -> impl IntoView {
    let page = use_page();
    let has_link = !page.is_embed && page.exercise_link().is_some();
    let is_at_start = move |playback: &Playback| {
        let CurrentAttempt(attempt) = page.state();
        playback.halt().is_some()
            && attempt.borrow().as_ref().is_none_or(|attempt| attempt.is_untouched(playback.scenario()))
    };

    view! {
        <div class="goal task">
            <b>{t(texts::TASK)}</b>
            " "
            <span>{with_references(t(Text::sentences(about.into_iter().map(Text::from))))}</span>
            " "
            {has_link.then(|| view! { <StudentsLinkButton /> })}
            " "
            <When holds=move || !page.watch(is_at_start)>
                <StartOverButton class="small" />
            </When>
            {children()}
        </div>
    }
}

/// The button that copies the link of the exercise, without the reader's own steps.
#[component]
fn StudentsLinkButton() -> impl IntoView {
    let page = use_page();
    let copy_status = RwSignal::new("");
    // Without a clipboard, the reader copies the link from the share dialog.
    react(move || {
        let has_failed = copy_status.with(|status| !["", COPIED].contains(status));
        if has_failed {
            page.dialog.set(Some(Dialog::Share));
        }
    });

    let link = move || page.exercise_link().unwrap_or_default();
    // Students see this card too, so the `LinkNotice` appears only after a click on the button.
    let was_clicked = RwSignal::new(false);
    let copy_link = move |_| {
        was_clicked.set(true);
        copy("students-link", link(), copy_status);
    };

    view! {
        <button class="small" on:click=copy_link>
            {move || t(if copy_status.get() == COPIED { COPIED } else { texts::FOR_STUDENTS })}
        </button>
        <When holds=move || was_clicked.get()>
            <LinkNotice file=move || OneFile {
                title: page.shared_title(""),
                link: link(),
            } />
        </When>
    }
}

/// The result: the goal is reached, or an action is not allowed.
#[component]
fn ResultCard(standing: Standing, children: Children) -> impl IntoView {
    let page = use_page();
    let is_reached = matches!(standing, Standing::Reached(_));
    let can_share = is_reached && page.embed_options.allows(Command::Share);

    let share_button = can_share.then(|| {
        view! {
            <button class="primary" on:click=move |_| page.dialog.set(Some(Dialog::Share))>
                {t(texts::SHARE)}
            </button>
        }
    });

    view! {
        <div class="goal" data-reached=is_reached.to_string()>
            <b aria-hidden="true">{if is_reached { "✓" } else { "✕" }}</b>
            <span>{t(result_text(page, &standing))}</span>
            {share_button}
            <StartOverButton class=if is_reached { "" } else { "primary" } />
            {children()}
        </div>
    }
}
