//! The essay at the end of a chapter. The strip has room only for its button, so it unfolds over the picture.

use leptos::prelude::*;

use super::essay::{self, Subject};
use crate::components::reference_view::with_references;
use crate::dom::browser;
use crate::dom::flow::{Anew, When};
use crate::dom::icons::DownIcon;
use crate::signal::{WithSome as _, react};
use crate::state::learning::course::Course;
use crate::state::learning::lesson_text as texts;
use crate::state::learning::open_lesson::OpenLesson;
use crate::state::page::{Page, use_page};
use crate::text::language::{authored, t, verbatim};
use crate::text::language_choice;
use crate::text::table::Table;

#[derive(Default)]
struct EssayState {
    is_open: RwSignal<bool>,
    /// The table of the essay in the page's language. It is large, so only its readers download it.
    translation: RwSignal<Option<String>>,
}

fn state(page: Page) -> &'static EssayState {
    page.state()
}

/// Loads the translation. Without it, the essay stays in English.
fn load_translation(page: Page) {
    let tag = language_choice::tag();
    state(page).translation.set(None);

    if tag != "en" && language_choice::LANGUAGES.iter().any(|(known, _)| *known == tag) {
        let url = browser::versioned(&format!("lang/{tag}.essay.txt"));
        leptos::task::spawn_local(async move { state(page).translation.set(browser::fetch(&url).await) });
    }
}

/// The button that folds and unfolds the essay, at the last stop of a chapter.
#[component]
pub fn EssayButton() -> impl IntoView {
    let page = use_page();
    let is_open = state(page).is_open;
    let ends_chapter = |lesson: &OpenLesson| lesson.number.is_some() && lesson.is_at_end() && !lesson.is_summary();

    let toggle = move |_| {
        is_open.update(|is_open| *is_open = !*is_open);
        if is_open.get_untracked() {
            load_translation(page);
        }
    };

    view! {
        <When holds=move || page.lesson.with_some(ends_chapter) && !page.is_between_stops.get()>
            <button class="essay-button" aria-expanded=move || is_open.get().to_string() on:click=toggle>
                {t(texts::ESSAY)}
                <DownIcon />
            </button>
        </When>
    }
}

/// The unfolded essay, after the rule and its place in the paper. It folds when the lesson moves.
#[component]
pub fn ChapterEssay() -> impl IntoView {
    let page = use_page();
    let EssayState { is_open, translation } = state(page);
    react(move || {
        page.lesson.track();
        page.is_between_stops.track();
        is_open.set(false);
    });

    let content = move || {
        let lesson = page.lesson.get()?;
        let table = translation.get().and_then(|text| Table::read(&text, None));

        let paragraph = |(subject, english): (Subject, &'static str)| {
            let text = match &table {
                Some(table) => table.say(&english.into()),
                None => authored(english),
            };
            let heading = heading(&lesson, subject).map(|words| view! { <h3>{verbatim(words)}</h3> });
            let is_aside = matches!(subject, Subject::Detour(_));
            view! { <div class:aside=is_aside>{heading} <p>{verbatim(text)}</p></div> }
        };

        let course = Course::first();
        let number = lesson.number?;
        let chapter = course.chapter(number)?;
        let rule = t(texts::rule(number, &chapter.rule));
        let source = t(texts::source(&course, number));
        let opening = (!chapter.paper.is_empty()).then(|| {
            view! {
                <div>
                    <h3>{rule}</h3>
                    <p>{with_references(source)}</p>
                </div>
            }
        });

        let paragraphs = essay::paragraphs(chapter).into_iter().map(paragraph).collect_view();
        Some((opening, paragraphs))
    };

    view! {
        <When holds=move || is_open.get()>
            <section class="chapter-essay" tabindex="0" aria-label=t(texts::ESSAY)>
                <Anew view=content />
            </section>
        </When>
    }
}

/// Returns the heading of a paragraph, in the page's language.
fn heading(lesson: &OpenLesson, subject: Subject) -> Option<String> {
    match subject {
        Subject::Stops => None,
        Subject::Practice => Some(t(texts::IN_PRACTICE)),
        Subject::Detour(name) => {
            let (_, detour) = lesson.script.detours().find(|(_, detour)| detour.name == name)?;
            Some(t(texts::tried(detour)))
        }
    }
}
