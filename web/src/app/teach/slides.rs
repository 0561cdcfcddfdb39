//! The slides of the course, of a chapter, of a scenario, or of what the page has open.

use std::sync::Arc;

use leptos::prelude::*;
use raft_core::Time;
use raft_sim_classroom::lesson::{LessonScript, LessonStop};
use raft_sim_classroom::slides::Deck;
use raft_sim_engine::share_link::route::{Place, Route};
use raft_sim_engine::share_link::{self, View};
use raft_sim_scenario::Scenario;
use raft_sim_scenario::text::Text;

use super::TaskCard;
use super::embed::{RunChoices, shipped_run};
use crate::app::teach_text as texts;
use crate::course::lecture;
use crate::dom::fields::Choice;
use crate::dom::flow::Anew;
use crate::drawing::translated;
use crate::slides::view::SlideDeck;
use crate::state::learning::course::Course;
use crate::state::learning::lesson_text;
use crate::state::page::{Page, use_page};
use crate::state::sharing::link_base;
use crate::text::common;
use crate::text::file_name::file_name;
use crate::text::language::{authored, t};

/// The values of three choices. A chapter has its number as its value, and a scenario its name.
const COURSE: &str = "course";
const PART_TWO: &str = "in-production";
const THIS_RUN: &str = "run";

/// The panels of Figure 8. Its scenario in the library is one run, which cannot have both (d) and (e).
pub(super) const FIGURE_8: &str = include_str!("../../../../www/course/slides/figure-8.raft");

/// The task with the choice of a subject, and its slides.
#[component]
pub fn SlidesTask() -> impl IntoView {
    let page = use_page();
    let chosen = RwSignal::new(COURSE.to_owned());

    let choice = move || {
        let course = Course::first();
        let chapter = |number: usize| {
            let name = lesson_text::title(&course, number);
            view! { <Choice value=number.to_string() name is_chosen=false /> }
        };
        let chapters = (1..=course.chapters.len()).map(chapter).collect_view();
        view! {
            <select aria-label=t(texts::SLIDES_OF) on:change=move |event| chosen.set(event_target_value(&event))>
                <Choice value=COURSE name=texts::COURSE is_chosen=true />
                <Choice value=PART_TWO name=texts::PART_TWO is_chosen=false />
                <Choice value=THIS_RUN name=texts::THIS_RUN is_chosen=false />
                <optgroup label=t(texts::RUNS)>
                    <RunChoices />
                </optgroup>
                <optgroup label=t(texts::CHAPTERS)>{chapters}</optgroup>
            </select>
        }
    };
    let deck = move || {
        let chosen = chosen.get();
        link_base::track();
        untrack(|| slides(page, &chosen))
    };

    view! {
        <TaskCard words=texts::SLIDES choice>
            <Anew view=deck />
        </TaskCard>
    }
}

/// Returns the slides of the open run or lesson.
pub fn of_page() -> AnyView {
    untrack(|| slides(use_page(), THIS_RUN))
}

/// Returns the slides of a choice.
fn slides(page: Page, chosen: &str) -> AnyView {
    let mut deck = Deck::new(translated);
    let title = authored(add_choice(page, &mut deck, chosen));
    let name = file_name(&title, "");
    view! { <SlideDeck deck title name /> }.into_any()
}

/// Adds the slides of a choice to the deck, and returns their title.
fn add_choice(page: Page, deck: &mut Deck, chosen: &str) -> String {
    let page_url = link_base::get();
    let course = Course::first();
    let open_lesson = if chosen == THIS_RUN { page.lesson.get() } else { None };

    // An open chapter of the course gets the same slides as if it were chosen from the list.
    let chapter_number = chosen.parse().ok().or(open_lesson.as_ref().and_then(|lesson| lesson.number));
    if let Some(number) = chapter_number
        && let Some(chapter) = course.chapter(number)
    {
        lecture::add_chapter(deck, number, &page_url);
        return chapter.title.clone();
    }

    if let Some((part, _)) = course.parts.iter().zip([COURSE, PART_TWO]).find(|(_, value)| *value == chosen) {
        lecture::add_part(deck, part, &page_url);
        return part.title.clone();
    }

    if let Some(scenario) = shipped_run(page, chosen) {
        let title = scenario.title.clone();
        add_library_story(deck, chosen, scenario, &page_url);
        return title;
    }

    let title = page.shared_title(common::UNTITLED);
    match open_lesson {
        Some(lesson) => add_lesson(deck, title.clone().into(), &lesson.script, &page_url),
        None => add_open_run(page, deck, &page_url),
    }
    title
}

fn add_library_story(deck: &mut Deck, name: &str, scenario: Scenario, page_url: &str) {
    if name == "figure-8" {
        let panels = LessonScript::read(FIGURE_8).expect("a test reads this lesson");
        // The whole title would answer the question of panel (c).
        add_lesson(deck, "Figure 8".into(), &panels, page_url);
    } else {
        deck.set_library_story(true);
        deck.add_run(&Arc::new(scenario), Time::ZERO, &[page_url, "#demo=", name].concat());
    }
}

/// Adds a lesson whose slides link to the run and the event of their stop.
fn add_lesson(deck: &mut Deck, title: Text, script: &LessonScript, page_url: &str) {
    let link_of_stop = |_, stop: &LessonStop| {
        let view = View { event: Some(stop.event), ..View::default() };
        [page_url, &share_link::encode(stop.run.scenario(), &view)].concat()
    };
    deck.add_lesson(title, script, &link_of_stop);
}

fn add_open_run(page: Page, deck: &mut Deck, page_url: &str) {
    let run = page.shared_scenario();
    deck.set_library_story(page.is_library_story(&run));

    let link = if page.can_open_in_viewer() {
        format!("{page_url}{}", Route::from(Place::Scenario(run.clone())))
    } else {
        page.link_at(View { at: Some(Time::ZERO), ..View::default() })
    };
    deck.add_run(&run, page.now(), if link_base::is_too_long(&link) { "" } else { &link });
}
