//! The cards of the two courses on the library's first page, each with the reader's progress.

use leptos::prelude::*;
use raft_sim_scenario::text::Text;

use super::{rule_course_text, text as texts};
use crate::components::done_sign::DoneSign;
use crate::components::place_link::PlaceLink;
use crate::state::learning::course::Course;
use crate::state::learning::{chapter_link, progress, rule_step};
use crate::state::page::use_page;
use crate::text::language::{authored, t};

/// Both courses.
#[component]
pub fn Courses() -> impl IntoView {
    view! {
        <div class="courses">
            <CourseCard course=Course::first()>
                <CourseProgress />
                <PlaceLink route=chapter_link::contents() class="to-contents">
                    {t(texts::CONTENTS)}
                </PlaceLink>
            </CourseCard>
            <CourseCard course=Course::rules()>
                <RuleSteps />
            </CourseCard>
        </div>
    }
}

#[component]
fn CourseCard(course: Course, children: Children) -> impl IntoView {
    view! {
        <section class="course" aria-label=authored(&course.title)>
            <h3>{authored(&course.title)}</h3>
            <p>{authored(&course.about)}</p>
            {children()}
        </section>
    }
}

/// The button that starts or continues the chapters, and the number of completed ones.
#[component]
pub fn CourseProgress() -> impl IntoView {
    let page = use_page();
    let course = Course::first();
    let route = chapter_link::next_chapter();
    let number = chapter_link::number_of(&route);
    let done = course.chapters_done(&progress::done());

    let is_untouched = done == 0 && route.stop.is_none() && route.detour.is_none();
    let words = match number {
        None => texts::AGAIN.into(),
        Some(1) if is_untouched => texts::START.into(),
        Some(number) => texts::continue_with(number),
    };
    let go = Callback::new(move |()| match number {
        Some(_) => _ = page.go(route.clone()),
        None => chapter_link::go(page, 1),
    });

    view! { <ProgressRow words go done count=course.chapter_count() describe=texts::progress /> }
}

/// The progress in "Write Raft", and its steps.
#[component]
fn RuleSteps() -> impl IntoView {
    let page = use_page();
    let course = Course::rules();
    let completed = progress::done();
    let done = course.chapters_done(&completed);
    let next = course.next(&completed).map(|index| index + 1);

    let words = match next {
        None => texts::AGAIN.into(),
        Some(_) if done == 0 => rule_course_text::START.into(),
        Some(number) => rule_course_text::continue_with(number),
    };
    let go = Callback::new(move |()| rule_step::go(page, next.unwrap_or(1)));

    let items = course.chapters.iter().zip(1_usize..).map(|(step, number)| {
        view! {
            <li>
                <button class="quiet" on:click=move |_| rule_step::go(page, number)>
                    <span>{number.to_string()}</span>
                    " "
                    <span>{authored(&step.title)}</span>
                    " "
                    {step.is_done(&completed).then(|| view! { <DoneSign /> })}
                </button>
            </li>
        }
    });

    view! {
        <ProgressRow words go done count=course.chapter_count() describe=rule_course_text::progress />
        <details>
            <summary>{t(rule_course_text::STEPS)}</summary>
            <ol role="list">{items.collect_view()}</ol>
        </details>
    }
}

#[component]
fn ProgressRow(
    words: Text,
    go: Callback<()>,
    done: usize,
    count: usize,
    describe: fn(usize, usize) -> Text,
) -> impl IntoView {
    view! {
        <div class="why-row">
            <button class="primary" on:click=move |_| go.run(())>
                {t(words)}
            </button>
            <span class="until">
                <progress max=count.to_string() value=done.to_string() aria-hidden="true" />
                <span>{t(describe(done, count))}</span>
            </span>
        </div>
    }
}
