//! The contents of the course: its parts with the reader's progress, the extras, and the ways to practise.

use std::ops::Range;

use leptos::prelude::*;
use raft_sim_engine::share_link::route::{Overlay, Place, Route};

use super::list_view::CourseProgress;
use super::text as texts;
use crate::components::done_sign::DoneSign;
use crate::components::place_link::PlaceLink;
use crate::dom::browser;
use crate::state::learning::course::{Course, Part};
use crate::state::learning::{chapter_link, lesson_text, progress};
use crate::state::page::use_page;
use crate::text::common::TEST_YOURSELF;
use crate::text::language::{authored, t};
use crate::text::language_choice;

/// The page below its heading.
#[component]
pub fn CourseContents() -> impl IntoView {
    let course = Course::first();
    let part = |(part, number): (&Part, usize)| {
        view! {
            <section class="course">
                <h3>{t(texts::part(number, &part.title))}</h3>
                <p>{authored(&part.about)}</p>
                <ChapterList indexes=part.chapters.clone() />
            </section>
        }
    };
    let extras = course.chapter_count()..course.chapters.len();

    view! {
        <div class="course contents-head">
            <CourseProgress />
            <ReadingLinks />
        </div>
        <div class="courses contents">
            {course.parts.iter().zip(1..).map(part).collect_view()} <Practice /> <section class="course">
                <h3>{t("Extras")}</h3>
                <ChapterList indexes=extras />
            </section>
        </div>
    }
}

/// The links to some chapters. The last visited chapter is highlighted. It and the unfinished ones open where the
/// reader left them.
#[component]
fn ChapterList(indexes: Range<usize>) -> impl IntoView {
    let page = use_page();
    let course = Course::first();
    let done = progress::done();

    // The lesson or level from which the reader came takes priority over the position that the browser has stored.
    let came_from: Option<Route> = untrack(|| page.activity()).way_back().map(|back| *back);
    let latest = came_from.clone().or_else(chapter_link::unfinished);

    let item = |index: usize| {
        let chapter = &course.chapters[index];
        let place = Place::Lesson(chapter.scenario.clone());
        let resumed = came_from.clone().filter(|route| route.place == place);
        let is_current = latest.as_ref().is_some_and(|route| route.place == place);
        let number = if chapter.is_extra { "+".into() } else { (index + 1).to_string() };
        let title = authored(&chapter.title);
        let is_done = chapter.is_done(&done);

        view! {
            <li>
                <PlaceLink
                    route=resumed.unwrap_or_else(|| chapter_link::resume(index + 1))
                    class=if is_current { "button first" } else { "button" }
                    is_current=Signal::from(is_current)
                >
                    <span>{number}</span>
                    " "
                    <span>{title}</span>
                    " "
                    {is_done.then(|| view! { <DoneSign /> })}
                </PlaceLink>
            </li>
        }
    };

    view! { <ol role="list">{indexes.map(item).collect_view()}</ol> }
}

/// The ways to use what the course has taught.
#[component]
fn Practice() -> impl IntoView {
    let rules = Course::rules();
    let next_rule = &rules.chapters[rules.next(&progress::done()).unwrap_or(0)];
    let links = [
        (Overlay::Practice.into(), TEST_YOURSELF, texts::ABOUT_TEST),
        (Overlay::Map.into(), lesson_text::PLAY, texts::ABOUT_GAME),
        (Place::Demo(next_rule.scenario.clone()).into(), lesson_text::WRITE, texts::ABOUT_RULES),
    ];

    let link = |(route, name, about): (Route, &'static str, &'static str)| {
        view! {
            <PlaceLink route class="button row">
                <b>{t(name)}</b>
                " "
                <small>{t(about)}</small>
            </PlaceLink>
        }
    };

    view! {
        <section class="course">
            <h3>{t("Practise")}</h3>
            {links.map(link).collect_view()}
        </section>
    }
}

/// The links to the essay and the glossary, which only a published page has.
#[component]
fn ReadingLinks() -> impl IntoView {
    let docs = browser::root().get_attribute("data-docs")?;
    let essay = if language_choice::tag() == "zh-Hans" { "course/zh-Hans.html" } else { "course/" };

    Some(view! {
        <a href=essay target="_blank">
            {t(lesson_text::AS_PAGE)}
        </a>
        <a href=format!("{docs}glossary.html") target="_blank">
            {t("Glossary")}
        </a>
    })
}
