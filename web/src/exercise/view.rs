//! The card of an exercise below the picture: its task, the link to hand in when the goal is reached, or an action that
//! is not allowed.

use leptos::prelude::*;
use raft_core::Time;
use raft_library::recognition::exercise_by_title;
use raft_sim_scenario::parse;
use raft_sim_scenario::text::Text;

use super::current::{built_in, has_card, is_edited_copy, open_question, start_over, with_attempt};
use super::view_chunks::CARDS;
use super::writing_view::MomentCaption;
use super::{Attempt, Standing, text as texts};
use crate::components::link_notice::LinkNotice;
use crate::components::one_file::OneFile;
use crate::components::reference_view::with_references;
use crate::dom::copy_and_save::{COPIED, copy};
use crate::dom::flow::{Anew, When};
use crate::host::{self, loading, scheduler};
use crate::signal::react;
use crate::state::keymap::Command;
use crate::state::page::{Dialog, Page, use_page};
use crate::state::place::activity::Layout;
use crate::state::playback::Playback;
use crate::state::run::open_run::Role;
use crate::state::sharing::link_base;
use crate::text::language::t;

/// The state of the exercise at the present moment.
#[derive(Clone, PartialEq)]
struct Status {
    /// `None` while the task is open.
    standing: Option<Standing>,
    /// The time at which the goal is reached, if that is later and no news to the reader.
    reached_later: Option<Time>,
    /// True if the reader has received an attempt that does not reach the goal.
    is_received_in_vain: bool,
    /// The sentence about a rule that the reader has yet to correct.
    wrong_rule: Option<Text>,
    takes_caption: bool,
    can_start_over: bool,
}

/// The card of the open scenario, if it is an exercise.
#[component]
pub fn ExerciseCard() -> impl IntoView {
    let page = use_page();
    view! { <When holds=move || has_card(page)>{CARDS.view(|course| (course.attempt)())}</When> }
}

/// The card with the task of an exercise, or with its result.
#[component]
pub(super) fn AttemptCard() -> impl IntoView {
    let page = use_page();
    let status = Memo::new(move |_| watch_status(page));

    let card = move || {
        let Status { standing, reached_later, is_received_in_vain, wrong_rule, takes_caption, can_start_over } =
            status.get()?;
        if page.embed_options.exam {
            return None;
        }

        if let Some(standing) = &standing {
            page.announcement.set(result_text(page, standing));
        }

        let can_caption = takes_caption && !page.embed_options.readonly && page.layout.get() != Layout::Whiteboard;
        let caption = can_caption.then(|| view! { <MomentCaption /> });
        Some(match standing {
            Some(standing) => view! {
                <ResultCard standing can_start_over>
                    {caption}
                </ResultCard>
            }
            .into_any(),
            None => {
                page.library_scenario.track();
                let about = page.about.get();
                view! {
                    <TaskCard about wrong_rule reached_later is_received_in_vain>
                        {caption}
                    </TaskCard>
                }
                .into_any()
            }
        })
    };

    view! { <Anew view=card /> }
}

/// Returns the state of the exercise, and subscribes to the present moment.
fn watch_status(page: Page) -> Option<Status> {
    page.moment.track();
    with_attempt(page, |attempt| {
        page.read(|playback| {
            // A student finds out by letting time run, but the recipient of their link gets the verdict at once.
            let is_received = playback.scenario().is_attempt() && *playback.role() == Role::Reader;
            Status {
                standing: attempt.at(playback.now()).or_else(|| attempt.missed(playback.world())),
                reached_later: attempt.reached_after(playback.now()).filter(|at| is_received || *at <= playback.end()),
                is_received_in_vain: is_received && attempt.misses_goal(),
                wrong_rule: attempt.wrong_rule(),
                takes_caption: attempt.takes_caption(playback.run()),
                can_start_over: attempt.start().is_some(),
            }
        })
    })
}

/// Returns the words of a result. A win also answers the question of the task.
fn result_text(page: Page, standing: &Standing) -> Text {
    let answer = match standing {
        Standing::Reached(_) => with_attempt(page, Attempt::answer).flatten(),
        Standing::Beyond(_) => None,
    };
    Text::sentences([standing.says()].into_iter().chain(answer))
}

/// The button that returns to the moment at which the reader takes over.
#[component]
pub(super) fn StartOverButton(class: &'static str) -> impl IntoView {
    let page = use_page();
    let is_offered = !page.embed_options.readonly && page.layout.get_untracked() != Layout::Whiteboard;
    is_offered.then(|| {
        view! {
            <button class=class on:click=move |_| scheduler::soon(move || start_over(page))>
                {t(texts::START_OVER)}
            </button>
        }
    })
}

/// The task. It stays visible during the whole exercise.
#[component]
fn TaskCard(
    about: Vec<String>,
    wrong_rule: Option<Text>,
    reached_later: Option<Time>,
    is_received_in_vain: bool,
    children: Children,
) -> impl IntoView {
    let page = use_page();
    let is_at_start = move |playback: &Playback| {
        let run = playback.scenario();
        let has_given_rules = playback.role().exercise().is_none_or(|exercise| exercise.rules == run.rules);
        has_given_rules
            && run.steps.len() == run.given_steps()
            && (playback.halt().is_some() || playback.now() == Time::ZERO)
    };
    let later_line = reached_later.map(|at| {
        view! {
            <b>{t(texts::reached_later(at))}</b>
            <button class="small" on:click=move |_| page.seek(at)>
                {t(texts::GO_THERE)}
            </button>
            " "
        }
    });

    view! {
        <div class="goal task">
            <b>{t(texts::TASK)}</b>
            " "
            <span>{with_references(t(Text::sentences(about.into_iter().map(Text::from))))}</span>
            " "
            <EditedNote />
            {wrong_rule.map(|sentence| view! { <span>{t(sentence)} " "</span> })}
            {is_received_in_vain.then(|| view! { <b data-right="false">{t(texts::NOT_REACHED)} " "</b> })}
            {later_line}
            <StudentsLinkButton />
            " "
            <When holds=move || !page.watch(is_at_start)>
                <StartOverButton class="small" />
            </When>
            {children()}
        </div>
    }
}

/// The note that the user has edited a built-in exercise, of which the run only has the title.
#[component]
fn EditedNote() -> impl IntoView {
    let page = use_page();
    let name = Memo::new(move |_| {
        page.version.track();
        exercise_by_title(&page.scenario())
    });

    let arrival = Trigger::new();
    react(move || {
        if let Some(name) = name.get().filter(|name| page.shipped(name).is_none()) {
            loading::load_scenario(name, move || arrival.notify());
        }
    });

    let is_edited = Memo::new(move |_| {
        page.version.track();
        arrival.track();
        let original = name.get().and_then(|name| parse(page.shipped(name)?.text).ok());
        original.is_some_and(|original| is_edited_copy(page, &original.scenario))
    });
    view! {
        <When holds=move || is_edited.get()>
            <b>{t(texts::EDITED)}</b>
            " "
        </When>
    }
}

/// The reminder of a question that the reader has yet to answer, with the way there.
#[component]
pub(super) fn OpenQuestion() -> impl IntoView {
    let page = use_page();
    let question = Memo::new(move |_| {
        page.version.track();
        open_question(page).filter(|_| page.scenario().is_intact() && page.layout.get() != Layout::Whiteboard)
    });

    let line = move || {
        let (step, words) = question.get()?;
        // The button can disappear with its card.
        let go_there = move |_| {
            scheduler::soon(move || {
                page.change(|playback| playback.wait_after_steps(step + 1));
                scheduler::soon(|| host::focus_found(".answers textarea"));
            });
        };
        Some(view! {
            <span class="open-question">
                {t(texts::unanswered(&words))} " " <button class="small" on:click=go_there>
                    {t(texts::ANSWER_IT)}
                </button>
            </span>
        })
    };
    view! { <Anew view=line /> }
}

/// The button that copies the link of the exercise, without the reader's own steps and rules.
#[component]
pub(super) fn StudentsLinkButton() -> impl IntoView {
    let page = use_page();
    let route = Memo::new(move |_| {
        page.version.track();
        let route = with_attempt(page, |attempt| attempt.students_route(built_in(page).as_ref()));
        route.flatten().map(|route| route.to_string())
    });
    let copy_status = RwSignal::new("");
    // Without a clipboard, the reader copies the link from the share dialog.
    react(move || {
        let has_failed = copy_status.with(|status| !["", COPIED].contains(status));
        if has_failed {
            page.open_dialog(Dialog::Share);
        }
    });

    let link = move || link_base::get() + &route.get().unwrap_or_default();
    // Students see this card too, so the `LinkNotice` appears only after a click on the button.
    let was_clicked = RwSignal::new(false);
    let copy_link = move |_| {
        was_clicked.set(true);
        copy("students-link", link(), copy_status);
    };

    view! {
        <button class="small" hidden=move || page.is_embed || route.with(Option::is_none) on:click=copy_link>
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
fn ResultCard(standing: Standing, can_start_over: bool, children: Children) -> impl IntoView {
    let page = use_page();
    let is_reached = matches!(standing, Standing::Reached(_));
    // A sample solution is not for handing in.
    let is_sample = page.scenario().has_sample_solution();
    let can_share = is_reached && !is_sample && page.embed_options.allows(Command::Share);

    let share_button = can_share.then(|| {
        view! {
            <button class="primary" on:click=move |_| page.open_dialog(Dialog::Share)>
                {t(texts::SHARE)}
            </button>
        }
    });

    let start_over = if can_start_over {
        view! { <StartOverButton class=if is_reached { "" } else { "primary" } /> }.into_any()
    } else {
        view! { <span>{t(texts::OPEN_AGAIN)}</span> }.into_any()
    };

    view! {
        <div class="goal" data-reached=is_reached.to_string()>
            <b aria-hidden="true">{if is_reached { "✓" } else { "✕" }}</b>
            <span>{t(result_text(page, &standing))}</span>
            <EditedNote />
            {can_share.then(|| view! { <OpenQuestion /> })}
            {share_button}
            {is_sample.then(|| view! { <StudentsLinkButton /> })}
            {start_over}
            {children()}
        </div>
    }
}
