//! The rules that the reader has found: a list beside the picture, and at the end a table with the paper's names.

use leptos::prelude::*;
use raft_sim_engine::share_link::route::Overlay;

use super::rule_course_view;
use crate::dom::flow::Anew;
use crate::dom::signal::WithSome as _;
use crate::state::app_state::use_page;
use crate::state::course::Course;
use crate::state::{chapter_link, lesson_text as texts};
use crate::text::common::TEST_YOURSELF;
use crate::text::language::{authored, t};

/// The rules of its part so far, if the open lesson is a chapter.
#[component]
pub fn FoundRules() -> impl IntoView {
    let page = use_page();
    // The number of earlier rules, and the rule that the reader has chosen in the open chapter.
    let found = Memo::new(move |_| {
        page.lesson.with_some(|lesson| {
            let number = lesson.number.filter(|number| *number <= Course::first().chapter_count())?;
            let tried = lesson.rule_in_detour().map(String::from);
            let chosen =
                || Some(lesson.script.detours().last()?.0).and_then(|choice| lesson.script.stops()[choice].switch());
            // Until the end, the right rule looks like a wrong one.
            let right = chosen().filter(|_| !lesson.is_at_end()).map(String::from);
            let right = right.or_else(|| Some(Course::first().chapter(number)?.rule.clone()));
            Some((number - 1, tried.or(right.filter(|_| lesson.has_rule()))))
        })
    });
    let list = move || {
        let ((count, new), course) = (found.get()?, Course::first());
        let start = course.part_of(count + 1)?.chapters.start;
        let items = course.chapters[start..count]
            .iter()
            .map(|lesson| view! { <li>{authored(&lesson.rule)}</li> })
            .collect_view();
        Some(view! {
            <section class="found-rules" tabindex="0" aria-labelledby="found-rules">
                <h2 id="found-rules">{t(texts::RULES)}</h2>
                {(count == start && new.is_none()).then(|| view! { <p>{t(texts::NO_RULES)}</p> })}
                <ol start=(start + 1)
                    .to_string()>{items} {new.map(|rule| view! { <li class="new">{authored(rule)}</li> })}</ol>
            </section>
        })
    };
    let ended = Memo::new(move |_| page.lesson.with_some(|lesson| lesson.number.filter(|_| lesson.is_summary())));
    let rules = move || match ended.get() {
        Some(number) => view! { <CourseSummary number /> }.into_any(),
        None => list().into_any(),
    };
    view! { <Anew view=rules /> }
}

/// The rules of the part that ends with a chapter, beside their sources, and the ways on. It covers the picture.
#[component]
fn CourseSummary(number: usize) -> impl IntoView {
    let (page, course) = (use_page(), Course::first());
    let chapters = course.part_of(number).map(|part| part.chapters.clone()).unwrap_or_default();
    let sources = if chapters.start == 0 { texts::IN_PAPER } else { texts::IN_THESIS };
    let rows = course.chapters[chapters].iter().map(|lesson| {
        view! {
            <tr>
                <th scope="row">{authored(&lesson.rule)}</th>
                <td>{authored(&lesson.paper)}</td>
            </tr>
        }
    });
    let extras = course.chapters.iter().zip(1..).skip(course.chapter_count()).map(|(lesson, number)| {
        view! { <button on:click=move |_| chapter_link::go(page, number)>{authored(&lesson.title)}</button> }
    });
    let tools = move || {
        view! {
            <button aria-haspopup="dialog" on:click=move |_| _ = page.go(Overlay::Practice)>
                {t(TEST_YOURSELF)}
            </button>
            <button on:click=move |_| {
                page.go(Overlay::Map);
            }>{t(texts::PLAY)}</button>
            <button on:click=move |_| rule_course_view::go(page, 1)>{t(texts::WRITE)}</button>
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
                {(!page.is_embed).then(tools)}
            </nav>
        </section>
    }
}
