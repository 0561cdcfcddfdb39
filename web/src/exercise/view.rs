//! The card of an exercise below the picture: its task, the link to hand in when the goal is reached, or an action that
//! is not allowed.

use std::cell::RefCell;

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_scenario::text::Text;

use super::chunks::COURSE;
use super::text as texts;
use super::writing_view::MomentCaption;
use super::{Attempt, Standing};
use crate::components::link_notice::LinkNotice;
use crate::components::one_file::OneFile;
use crate::dom::direction::directed;
use crate::dom::flow::{Anew, When};
use crate::dom::signal::react;
use crate::dom::take_away::{COPIED, copy};
use crate::dom::{browser, scheduler};
use crate::state::activity::Layout;
use crate::state::app_state::{Dialog, Page, use_page};
use crate::state::keymap::Command;
use crate::state::playback::Playback;
use crate::text::language::t;

/// The current exercise.
#[derive(Default)]
struct CurrentAttempt(RefCell<Option<Attempt>>);

/// The card of the open scenario, if it is an exercise.
#[component]
pub fn ExerciseCard() -> impl IntoView {
    let page = use_page();
    view! {
        <When holds=move || {
            page.watch(|playback| !playback.scenario().goals.is_empty())
        }>{COURSE.view(|course| (course.attempt)())}</When>
    }
}

/// The card with the task of an exercise, or with its result.
#[component]
pub(super) fn AttemptCard() -> impl IntoView {
    let page = use_page();
    let standing = Memo::new(move |_| look(page));
    let card = move || {
        let (standing, takes_marks) = standing.get().filter(|_| !page.embed_options.exam)?;
        if let Some(standing) = &standing {
            page.announcement.set(result(page, standing));
        }
        let mark = (takes_marks && !page.embed_options.readonly && page.layout.get() != Layout::Whiteboard)
            .then(|| view! { <MomentCaption /> });
        Some(match standing {
            Some(standing) => view! { <ResultCard standing>{mark}</ResultCard> }.into_any(),
            None => {
                page.library_scenario.track();
                let about = page.about.get();
                view! { <TaskCard about>{mark}</TaskCard> }.into_any()
            }
        })
    };
    view! { <Anew view=card /> }
}

/// Returns the result of an exercise, and true if the reader can caption the moment. Subscribes to the present moment.
fn look(page: Page) -> Option<(Option<Standing>, bool)> {
    let CurrentAttempt(attempt) = page.state();
    page.watch(|playback| {
        let (run, mut attempt) = (playback.scenario(), attempt.borrow_mut());
        if run.goals.is_empty() {
            return None;
        }
        if !attempt.as_mut().is_some_and(|attempt| attempt.is_of(run) || attempt.look(run)) {
            *attempt = Attempt::of(run);
        }
        let Some(attempt) = &*attempt else { return Some((None, false)) };
        Some((
            attempt.at(playback.now()).or_else(|| attempt.missed(playback.world())),
            attempt.takes_marks(playback.run()),
        ))
    })
}

/// Returns the words of a result. A win also answers the question of the task.
fn result(page: Page, standing: &Standing) -> Text {
    let answer = page.state::<CurrentAttempt>().0.borrow().as_ref().and_then(Attempt::answer);
    let answer = answer.filter(|_| matches!(standing, Standing::Reached(_)));
    Text::sentences([standing.says()].into_iter().chain(answer))
}

/// The button that returns to the moment at which the reader takes over. The whiteboard has its own undo.
#[component]
fn StartOverButton(class: &'static str) -> impl IntoView {
    let page = use_page();
    let start_over = move || {
        let start = page.state::<CurrentAttempt>().0.borrow().as_ref().map(Attempt::start);
        let Some((scenario, event)) = start else { return };
        // As a new place, so that the browser's Back button returns to the attempt.
        page.enter(untrack(|| page.activity()));
        page.replace_run(page.labelled().with_scenario(scenario), Time::ZERO, false);
        page.seek_event(event);
        page.change(Playback::halt_at_event);
        browser::focus_soon("play");
    };
    (!page.embed_options.readonly && page.layout.get_untracked() != Layout::Whiteboard).then(|| {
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
        playback.halt().is_some() && attempt.borrow().as_ref().is_none_or(|it| it.is_untouched(playback.scenario()))
    };
    view! {
        <div class="goal task">
            <b>{t(texts::TASK)}</b>
            " "
            <span>{directed(t(Text::sentences(about.into_iter().map(Text::from))))}</span>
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
    let (page, said) = (use_page(), RwSignal::new(""));
    // Without a clipboard, the reader copies the link from the share dialog.
    react(move || {
        if said.with(|said| !["", COPIED].contains(said)) {
            page.dialog.set(Some(Dialog::Share));
        }
    });
    let link = move || page.exercise_link().unwrap_or_default();
    // Students see this card too, so the notice waits for a click.
    let was_clicked = RwSignal::new(false);
    let copy_link = move |_| {
        was_clicked.set(true);
        copy("students-link", link(), said);
    };
    view! {
        <button class="small" on:click=copy_link>
            {move || t(if said.get() == COPIED { COPIED } else { texts::FOR_STUDENTS })}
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
    let (page, is_reached) = (use_page(), matches!(standing, Standing::Reached(_)));
    let share = move |_| page.dialog.set(Some(Dialog::Share));
    let can_share = is_reached && page.embed_options.allows(Command::Share);
    view! {
        <div class="goal" data-reached=is_reached.to_string()>
            <b aria-hidden="true">{if is_reached { "✓" } else { "✕" }}</b>
            <span>{t(result(page, &standing))}</span>
            {can_share
                .then(|| {
                    view! {
                        <button class="primary" on:click=share>
                            {t(texts::SHARE)}
                        </button>
                    }
                })}
            <StartOverButton class=if is_reached { "" } else { "primary" } />
            {children()}
        </div>
    }
}
