//! The two courses in the library, each with the reader's progress and its chapters.

use leptos::prelude::*;
use raft_sim_engine::share_link::route::Place;
use raft_sim_scenario::text::Text;

use super::practice_view::PracticeRow;
use super::{rule_course_text, rule_course_view, text as texts};
use crate::components::done_sign::DoneSign;
use crate::dom::browser;
use crate::state::app_state::{Page, use_page};
use crate::state::course::Course;
use crate::state::progress;
use crate::state::{chapter_link, lesson_text};
use crate::text::language::{self, authored, t};

/// Both courses.
#[component]
pub fn Courses() -> impl IntoView {
    view! {
        <div class="courses">
            <CourseCard course=Course::first() of=&CHAPTERS>
                <CoursePageLink />
                <PracticeRow />
            </CourseCard>
            <CourseCard course=Course::rules() of=&RULES />
        </div>
    }
}

/// The link to the course as one page, which only a published page has.
#[component]
fn CoursePageLink() -> impl IntoView {
    let file = if language::tag() == "zh-Hans" { "course/zh-Hans.html" } else { "course/" };
    browser::root().has_attribute("data-docs").then(|| {
        view! {
            <a href=file target="_blank">
                {t(lesson_text::AS_PAGE)}
            </a>
        }
    })
}

/// The words of a course, and the function that opens a lesson of it.
struct CourseWords {
    start: &'static str,
    continue_with: fn(usize) -> Text,
    progress: fn(usize, usize) -> Text,
    all: &'static str,
    go: fn(Page, usize),
}

/// The words of the first course.
const CHAPTERS: CourseWords = CourseWords {
    start: texts::START,
    continue_with: texts::continue_with,
    progress: texts::progress,
    all: texts::CHAPTERS,
    go: chapter_link::go,
};

/// The words of the course in which the reader writes rules.
const RULES: CourseWords = CourseWords {
    start: rule_course_text::START,
    continue_with: rule_course_text::continue_with,
    progress: rule_course_text::progress,
    all: rule_course_text::STEPS,
    go: rule_course_view::go,
};

/// A course with the reader's progress and all lessons.
#[component]
fn CourseCard(course: Course, of: &'static CourseWords, #[prop(optional)] children: Option<Children>) -> impl IntoView {
    let (page, done) = (use_page(), progress::done());
    let (count, through) = (course.chapter_count(), course.chapters_done(&done));
    let next = course.next(&done).map_or(1, |place| place + 1);
    let say = match through {
        0 => of.start.into(),
        _ if through == count => texts::AGAIN.into(),
        _ => (of.continue_with)(next),
    };
    let go = move |lesson: usize| (of.go)(page, lesson);
    let open_name = match untrack(|| page.activity()).way_back().map(|back| back.place) {
        Some(Place::Lesson(name)) => name,
        _ => String::new(),
    };
    let current = course.chapters.iter().position(|lesson| lesson.scenario == open_name).map(|index| index + 1);
    let items = course.chapters.iter().zip(1..).map(|(lesson, number)| {
        // The first part has the course's own heading.
        let part = course.parts.iter().skip(1).find(|part| part.chapters.start + 1 == number);
        view! {
            <li>
                {part.map(|part| view! { <h4>{authored(&part.title)}</h4> })}
                <button
                    class="quiet"
                    class:first=current == Some(number)
                    aria-current=(current == Some(number)).to_string()
                    on:click=move |_| go(number)
                >
                    <span>{if lesson.is_extra { "+".into() } else { number.to_string() }}</span>
                    " "
                    <span>{authored(&lesson.title)}</span>
                    " "
                    {lesson.is_done(&done).then(|| view! { <DoneSign /> })}
                </button>
            </li>
        }
    });
    let part_two = course.parts.get(1).map(|part| {
        let (first, name) = (part.chapters.start + 1, texts::part_two(&part.title));
        view! {
            <div class="why-row">
                <button on:click=move |_| go(first)>{t(name)}</button>
            </div>
        }
    });
    view! {
        <section class="course" aria-label=authored(&course.title)>
            <h3>{authored(&course.title)}</h3>
            <p>{authored(&course.about)}</p>
            <div class="why-row">
                <button class="primary" on:click=move |_| go(next)>
                    {t(say)}
                </button>
                <span class="until">
                    <progress max=count.to_string() value=through.to_string() aria-hidden="true" />
                    <span>{t((of.progress)(through, count))}</span>
                </span>
            </div>
            {part_two}
            {children.map(|children| children())}
            <details open=current.is_some()>
                <summary>{t(of.all)}</summary>
                <ol role="list">{items.collect_view()}</ol>
            </details>
        </section>
    }
}
