//! The rules that the reader has found: a list beside the picture, and at the end a table with the paper's names.

use leptos::prelude::*;
use leptos::web_sys::KeyboardEvent;
use raft_sim_engine::share_link::route::Overlay;

use crate::components::reference_view::with_references;
use crate::dom::flow::Anew;
use crate::dom::icons::DownIcon;
use crate::signal::{SetIfNew as _, WithSome as _, react};
use crate::state::learning::course::Course;
use crate::state::learning::open_lesson::OpenLesson;
use crate::state::learning::{chapter_link, lesson_text as texts, progress, rule_step};
use crate::state::page::use_page;
use crate::text::common::TEST_YOURSELF;
use crate::text::language::{authored, t};

/// The open chapter, and the rule that the reader has chosen in it so far.
#[derive(Clone, PartialEq)]
struct ChapterProgress {
    /// The chapter's number, from 1.
    number: usize,
    chosen_rule: Option<String>,
}

/// The rules so far in this part of the course, if the open lesson is a chapter.
#[component]
pub fn FoundRules() -> impl IntoView {
    let page = use_page();
    let progress = Memo::new(move |_| page.lesson.with_some(chapter_progress));
    let summary_after =
        Memo::new(move |_| page.lesson.with_some(|lesson| if lesson.is_summary() { lesson.number } else { None }));

    let rules = move || match summary_after.get() {
        Some(number) => view! { <CourseSummary number /> }.into_any(),
        None => progress.get().and_then(rule_list).into_any(),
    };

    view! { <Anew view=rules /> }
}

/// Returns `None` for an extra, and for a lesson of the user.
fn chapter_progress(lesson: &OpenLesson) -> Option<ChapterProgress> {
    let number = lesson.number.filter(|number| *number <= Course::first().chapter_count())?;
    Some(ChapterProgress { number, chosen_rule: chosen_rule(lesson, number) })
}

fn chosen_rule(lesson: &OpenLesson, number: usize) -> Option<String> {
    if let Some(tried) = lesson.rule_in_detour() {
        return Some(tried.into());
    }
    if !lesson.has_rule() {
        return None;
    }

    // Until the chapter ends, the right rule is worded as on its button, so that the list does not reveal the answer.
    if !lesson.is_at_end()
        && let Some((last_choice, _)) = lesson.script.detours().last()
        && let Some(words) = lesson.script.stops()[last_choice].switch()
    {
        return Some(words.into());
    }

    Some(Course::first().chapter(number)?.rule.clone())
}

/// Lists the chosen rule among the known ones of its part. Part one builds on its earlier chapters, but later chapters
/// can be taken in any order, so only the completed ones count there.
fn rule_list(ChapterProgress { number, chosen_rule }: ChapterProgress) -> Option<impl IntoView> {
    let course = Course::first();
    let part = course.part_of(number)?.chapters.clone();
    let done = progress::done();

    let item = |index: usize| {
        let chapter = &course.chapters[index];
        let is_open = index + 1 == number;
        let is_known = if part.start == 0 { index < number } else { chapter.is_done(&done) };
        let rule = if is_open { chosen_rule.as_ref()? } else { is_known.then_some(&chapter.rule)? };
        Some(view! {
            <li class:new=is_open value=(index + 1).to_string()>
                {authored(rule)}
            </li>
        })
    };
    let items: Vec<_> = part.clone().filter_map(item).collect();
    let is_empty = items.is_empty();

    Some(view! {
        <RulesButton />
        <section class="found-rules" tabindex="0" aria-labelledby="found-rules">
            <h2 id="found-rules">{t(texts::RULES)}</h2>
            {is_empty.then(|| view! { <p>{t(texts::NO_RULES)}</p> })}
            <ol>{items}</ol>
        </section>
    })
}

/// The button that lays the list over the picture where there is no margin for it. The list's style follows its state.
#[component]
fn RulesButton() -> impl IntoView {
    let page = use_page();
    let is_open = RwSignal::new(false);

    // The next stop needs the picture again.
    react(move || {
        page.lesson.track();
        page.is_between_stops.track();
        is_open.set_if_new(false);
    });

    let toggle = move |_| is_open.set(!is_open.get_untracked());
    let close_on_escape = move |event: KeyboardEvent| {
        if event.key() == "Escape" && is_open.get_untracked() {
            event.stop_propagation();
            is_open.set(false);
        }
    };

    view! {
        <button
            class="rules-button"
            aria-expanded=move || is_open.get().to_string()
            on:click=toggle
            on:keydown=close_on_escape
        >
            {t(texts::RULES)}
            <DownIcon />
        </button>
    }
}

/// The rules of the part that ends with a chapter, beside their sources, and what to do next. It covers the picture.
#[component]
fn CourseSummary(number: usize) -> impl IntoView {
    let page = use_page();
    let course = Course::first();
    let chapters = course.part_of(number).map(|part| part.chapters.clone()).unwrap_or_default();
    let is_first_part = chapters.start == 0;
    let sources = if is_first_part { texts::IN_PAPER } else { texts::IN_THESIS };

    let rows = course.chapters[chapters].iter().map(|chapter| {
        view! {
            <tr>
                <th scope="row">{authored(&chapter.rule)}</th>
                <td>{with_references(authored(&chapter.paper))}</td>
            </tr>
        }
    });

    let extras = course.chapters.iter().zip(1..).skip(course.chapter_count()).map(|(chapter, number)| {
        view! { <button on:click=move |_| chapter_link::go(page, number)>{authored(&chapter.title)}</button> }
    });
    let practice_buttons = move || {
        view! {
            <button aria-haspopup="dialog" on:click=move |_| _ = page.go(Overlay::Practice)>
                {t(TEST_YOURSELF)}
            </button>
            <button on:click=move |_| _ = page.go(Overlay::Map)>{t(texts::PLAY)}</button>
            <button on:click=move |_| rule_step::go(page, 1)>{t(texts::WRITE)}</button>
        }
    };

    view! {
        <section class="course-summary" tabindex="0" aria-label=t(texts::RULES)>
            <table>
                <thead>
                    <tr>
                        <th scope="col">{t(texts::RULES)}</th>
                        <th scope="col">{t(sources)}</th>
                    </tr>
                </thead>
                <tbody>{rows.collect_view()}</tbody>
            </table>
            <nav aria-label=t(texts::WHAT_NEXT)>
                <b>{t(texts::WHAT_NEXT)}</b>
                {extras.collect_view()}
                {(!page.is_embed).then(practice_buttons)}
            </nav>
        </section>
    }
}
