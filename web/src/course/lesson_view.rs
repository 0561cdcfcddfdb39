//! The strip of a lesson under the picture: the text of a stop, and the button or the answers that continue.
//!
//! A stop can offer a choice of rules. A wrong one leads into a *detour*, which may end with a *control run*: the same
//! faults with the right rule. While the run moves between two stops, the strip shows its latest events instead.

use leptos::prelude::*;
use raft_library::trials::{TRIALS, Trial};
use raft_sim_classroom::lesson::{Button, Detour, LessonStop};
use raft_sim_engine::share_link::route::{Overlay, Place, Route};
use raft_sim_scenario::Quiz;
use raft_sim_scenario::text::Text;

use super::essay_view::{ChapterEssay, EssayButton};
use super::motion_view::MotionButton;
use super::navigation::{advance, asks, go_back, try_rule, watch_control_run};
use super::text as course_text;
use crate::components::place_link::PlaceLink;
use crate::components::sentence::lead_while;
use crate::components::stop_view::{Dashes, LatestEvents, StopWords};
use crate::dom::direction::directed;
use crate::dom::flow::{Anew, When};
use crate::dom::icons::DownIcon;
use crate::dom::widgets::CloseButton;
use crate::dom::{browser, focus};
use crate::host::{self, scheduler};
use crate::signal::{WithSome as _, react};
use crate::state::learning::course::Course;
use crate::state::learning::open_lesson::OpenLesson;
use crate::state::learning::{chapter_link, lesson_text as texts};
use crate::state::page::{Page, use_page};
use crate::state::place::activity::Layout;
use crate::text::common;
use crate::text::language::{authored, t};

/// The id of the button that continues.
const CONTINUE: &str = "lesson-go-on";

/// The id of the button that shows the right rule.
const TO_CONTROL_RUN: &str = "to-control-run";

/// The id of the group of answers, which replaces the button that continues.
const ANSWERS: &str = "lesson-answers";

/// The text and the controls of the open lesson, which take their places in the viewer's grid.
#[component]
pub fn LessonStrip() -> impl IntoView {
    let page = use_page();
    // The layout of a lesson has the name in its header.
    let has_head = page.layout.get_untracked() != Layout::Lesson;
    // While the run moves between two stops, the text of neither describes the picture.
    let stop = Memo::new(move |_| {
        let stop = page.lesson.with_some(|lesson| Some(lesson.stop().clone()))?;
        (!page.is_between_stops.get()).then_some(stop)
    });
    let is_asking = Memo::new(move |_| stop.with_some(asks));

    react(move || {
        page.lesson.track();
        let main_button = if offers_control_run(page) { TO_CONTROL_RUN } else { CONTINUE };
        let next = if is_asking.get() { ANSWERS } else { main_button };
        scheduler::soon(move || reset_scroll_and_focus(page, next));
    });

    view! {
        <section id="lesson" aria-labelledby="lesson-name">
            {has_head.then(|| view! { <LessonHead /> })}
            <StopText stop />
            <ChapterEssay />
            <div class="talk-buttons">
                <ControlRunButton />
                <When holds=move || is_asking.get() fallback=move || view! { <ContinueButton /> }>
                    <Answers stop />
                </When>
                <ChapterEndLink />
            </div>
            <LessonProgress />
        </section>
    }
}

/// The name of the open lesson, and the ways out of it.
#[component]
pub fn LessonHead() -> impl IntoView {
    let page = use_page();
    let name = move || {
        let of_course = page.lesson.with_some(|lesson| lesson.number.map(|_| lesson.title.clone()));
        directed(t(of_course.unwrap_or_else(|| page.title_or(common::UNTITLED_STORY).into())))
    };

    if page.is_embed {
        return view! {
            <h2
                class:unseen=page.embed_options.exam
                    || (page.embed_options.is_inline && !page.embed_options.has_story_title)
                id="lesson-name"
            >
                {name}
            </h2>
        }
        .into_any();
    }

    view! {
        <div class="talk-head">
            <h2>
                <button class="chooser" on:click=move |_| _ = page.go(chapter_link::contents())>
                    <span id="lesson-name">{name}</span>
                    <DownIcon />
                </button>
            </h2>
            <button class="small quiet with-tools" on:click=move |_| page.experiment()>
                {t(common::TO_SANDBOX)}
            </button>
            <CloseButton name=course_text::LEAVE close=move || _ = page.go(Place::Start) />
        </div>
    }
    .into_any()
}

/// The sentences of a stop, with the verdict on the last prediction and the rule of a chapter that ends.
#[component]
fn StopText(stop: Memo<Option<LessonStop>>) -> impl IntoView {
    let page = use_page();
    let said = Memo::new(move |_| {
        authored(page.lesson.with_some(summary).unwrap_or_else(|| stop.with_some(|stop| stop.text.clone())))
    });
    let is_still = Memo::new(move |_| !page.is_between_stops.get());
    lead_while(page, is_still, said);

    // Each of these lines is empty while the run moves.
    let at_stop = move |line: fn(&OpenLesson) -> Option<Text>| {
        move || match page.lesson.with_some(line) {
            Some(text) if is_still.get() => t(text),
            _ => t(Text::default()),
        }
    };

    view! {
        <div class="talk-text" tabindex="0" role="status">
            <When holds=move || !is_still.get()>
                <EventCaptions />
            </When>
            <p class="stop-control">{at_stop(right_rule)}</p>
            <p class="stop-verdict">{at_stop(verdict)}</p>
            <div id="stop-says">
                <StopWords said />
            </div>
            <div class="chapter-end">
                <p class="stop-rule">{at_stop(rule)}</p>
                <EssayButton />
            </div>
            <p class="stop-price">{at_stop(price)}</p>
            {(!page.is_embed).then(|| view! { <TrialLinks /> })}
            {(!page.is_embed).then(|| view! { <ProofLink /> })}
            {page.is_embed.then(|| view! { <TextCopies /> })}
        </div>
    }
}

/// Invisible copies of the texts. With them, an embed that fits its texts has room for the longest one at each stop.
#[component]
fn TextCopies() -> impl IntoView {
    let page = use_page();
    let texts = Memo::new(move |_| {
        page.lesson.with_some(|lesson| Vec::from_iter(lesson.script.stops().iter().map(|stop| stop.text.clone())))
    });

    let copy = |text: String| {
        view! {
            <div class="text-room" aria-hidden="true">
                <p class="room-caption">
                    <b data-words=authored(text) />
                </p>
            </div>
        }
    };
    view! { <Anew view=move || texts.get().into_iter().map(copy).collect_view() /> }
}

/// Returns the open lesson while it waits at its last stop, and subscribes to it.
fn finished_lesson(page: Page) -> Option<OpenLesson> {
    let lesson = page.lesson.get()?;
    (is_at_last_stop(&lesson) && !page.is_between_stops.get()).then_some(lesson)
}

fn is_at_last_stop(lesson: &OpenLesson) -> bool {
    lesson.is_at_end() && !lesson.is_summary()
}

/// The links from the end of a chapter to the trials on its topic.
#[component]
fn TrialLinks() -> impl IntoView {
    let page = use_page();

    let link = |trial: &'static Trial| {
        view! {
            <PlaceLink route=Place::Trial(trial.name.into()).into() class="related">
                {t(trial.title)}
            </PlaceLink>
        }
    };

    let links = move || {
        let lesson = finished_lesson(page)?;
        let course = Course::first();
        let chapter = course.chapter(lesson.number?)?;
        let links: Vec<_> = TRIALS.iter().filter(|trial| trial.lesson == chapter.scenario).map(link).collect();
        (!links.is_empty()).then(|| view! { <p class="chapter-trials">{t("Try this:")} {links}</p> })
    };

    view! { <Anew view=links /> }
}

/// The link from the end of a chapter to the story that shows why its rule is enough.
#[component]
fn ProofLink() -> impl IntoView {
    let page = use_page();

    let link = move || {
        let number = finished_lesson(page)?.number?;
        let story = Course::first().chapter(number)?.proof.clone();
        if story.is_empty() {
            return None;
        }

        Some(view! {
            <p class="chapter-trials">
                <PlaceLink route=Place::Demo(story).into() class="related">
                    {t("See why no hole is left")}
                </PlaceLink>
            </p>
        })
    };

    view! { <Anew view=link /> }
}

/// The latest events on the way to the next stop.
#[component]
fn EventCaptions() -> impl IntoView {
    const MAX_CAPTIONS: usize = 4;
    let page = use_page();
    let captions = move || {
        let start = page.lesson.with_some(|lesson| lesson.previous().map(|stop| (stop.run.clone(), stop.event)));
        let Some((run, start_event)) = start else { return Vec::new() };

        let mut all = page.watch(|playback| {
            let records = playback.records();
            let first_new = records.partition_point(|record| record.event <= start_event);
            run.captions(&records[first_new..])
        });
        all.split_off(all.len().saturating_sub(MAX_CAPTIONS))
    };

    view! { <LatestEvents captions /> }
}

/// Returns the verdict on the answer to the question of the stop before, and the reason for the right one.
fn verdict(lesson: &OpenLesson) -> Option<Text> {
    let asked = lesson.previous()?;
    let answers = asked.question.as_ref()?.answers.listed();
    let given = answers.get(lesson.answer?)?;
    let right = answers.iter().find(|answer| answer.right)?;
    Some(Text::sentences([texts::verdict(given, right), asked.reason.clone().into()]))
}

/// Returns the rule of a chapter at its last stop.
fn rule(lesson: &OpenLesson) -> Option<Text> {
    let number = lesson.number?;
    if !is_at_last_stop(lesson) {
        return None;
    }

    let course = Course::first();
    let rule = &course.chapter(number)?.rule;
    (!rule.is_empty()).then(|| texts::rule(number, rule))
}

/// Returns the price of a trade-off at its last stop.
fn price(lesson: &OpenLesson) -> Option<Text> {
    lesson.finished_rule()?.verdict()
}

/// Returns the rule of a control run at each of its stops.
fn right_rule(lesson: &OpenLesson) -> Option<Text> {
    let rule = lesson.rule_in_detour()?;
    lesson.is_in_control_run().then(|| texts::right_rule(rule))
}

/// Returns the text under the summary of a part.
fn summary(lesson: &OpenLesson) -> Option<String> {
    if !lesson.is_summary() {
        return None;
    }
    let number = lesson.number?;
    Some(Course::first().part_of(number)?.end.clone())
}

/// The button that continues. It names the action or the rule of its stop.
#[component]
fn ContinueButton() -> impl IntoView {
    let page = use_page();
    let button = move || {
        let button = page.lesson.with_some(|lesson| lesson.stop().button.clone())?;
        (!page.is_between_stops.get()).then_some(button)
    };

    // A switch opens another run. Outside a detour, that run has a new rule, and inside one only another fault.
    let adds_rule =
        move || matches!(button(), Some(Button::Switch(_))) && page.lesson.with_some(|lesson| lesson.detour.is_none());
    let words = move || match button() {
        _ if page.is_between_stops.get() => t(texts::SKIP),
        Some(Button::Deed(words) | Button::Switch(words)) => authored(words),
        _ => t(page.lesson.with_some(|lesson| continue_label(lesson, page.is_embed))),
    };
    let is_primary = move || !page.is_between_stops.get() && !offers_control_run(page);
    // Skipping the motion and continuing both only move on.
    let command = move || (page.is_between_stops.get() || words() == t(common::CONTINUE)).then_some("next");

    view! {
        <button id=CONTINUE data-command=command class:primary=is_primary on:click=move |_| advance(page, None)>
            <When holds=adds_rule>
                <small>{t(texts::NEW_RULE)}</small>
                " "
            </When>
            <span>{move || directed(words())}</span>
        </button>
    }
}

/// Returns the label of the button at a stop without an action. It must describe what [`advance`] does there.
///
/// `course.chapters` ends with the extras, which `chapter_count` leaves out.
fn continue_label(lesson: &OpenLesson, is_embed: bool) -> &'static str {
    let course = Course::first();
    match lesson.number {
        _ if lesson.ends_detour() && lesson.is_in_control_run() => texts::BACK_TO_CHOICE,
        _ if lesson.ends_detour() => texts::CHOOSE_AGAIN,
        _ if !lesson.is_at_end() => common::CONTINUE,
        Some(number) if course.ends_part(number) && !lesson.is_summary() => texts::TO_SUMMARY,
        Some(number) if number < course.chapter_count() && lesson.is_summary() => texts::TO_PART_TWO,
        Some(number) if number < course.chapter_count() => texts::NEXT_CHAPTER,
        Some(number) if number == course.chapter_count() && number < course.chapters.len() => texts::TO_EXTRAS,
        Some(number) if number < course.chapters.len() => texts::NEXT_EXTRA,
        Some(_) if !is_embed => texts::PLAY,
        _ => texts::AGAIN,
    }
}

fn offers_control_run(page: Page) -> bool {
    page.lesson.with_some(OpenLesson::offers_control_run) && !page.is_between_stops.get()
}

/// The way from a wrong rule to its control run. It is the main button, because that run proves the right rule.
#[component]
fn ControlRunButton() -> impl IntoView {
    let page = use_page();
    view! {
        <When holds=move || offers_control_run(page)>
            <button id=TO_CONTROL_RUN class="primary" on:click=move |_| watch_control_run(page)>
                {t(texts::TO_CONTROL_RUN)}
            </button>
        </When>
    }
}

/// The link from the end of a chapter to the level that breaks its rule, or to a comparison. Both lead back to this
/// stop.
#[component]
fn ChapterEndLink() -> impl IntoView {
    let page = use_page();
    let link = move || {
        let lesson = finished_lesson(page)?;
        let course = Course::first();
        let chapter = course.chapter(lesson.number?)?;

        let (route, label) = match chapter.comparison {
            Some(load) => (Route { overlay: Some(Overlay::CompareModes(load)), ..lesson.route() }, texts::COMPARE),
            None if chapter.level.is_empty() => return None,
            None => {
                let back = Some(Box::new(lesson.route()));
                (Route { back, ..Place::Level(chapter.level.clone()).into() }, common::TO_LEVEL)
            }
        };

        (!page.is_embed).then(|| {
            view! {
                <PlaceLink route class="button break-it">
                    {t(label)}
                </PlaceLink>
            }
        })
    };

    view! { <Anew view=link /> }
}

/// The question of a stop, or its choice of a rule.
#[component]
fn Answers(stop: Memo<Option<LessonStop>>) -> impl IntoView {
    let answers = move || {
        stop.get().map(|stop| match stop.question.clone() {
            Some(quiz) => view! { <Prediction quiz /> }.into_any(),
            None => view! { <RuleChoice stop /> }.into_any(),
        })
    };

    view! {
        <div id=ANSWERS class="prediction" role="group" tabindex="-1" aria-labelledby="stop-asks">
            <Anew view=answers />
        </div>
    }
}

/// The rules among which the reader chooses. They all look the same, until one has been tried.
#[component]
fn RuleChoice(stop: LessonStop) -> impl IntoView {
    let page = use_page();
    let tried = untrack(|| page.lesson.with_some(|lesson| lesson.tried.clone()));

    // The right rule is the one without a detour.
    let button = |(rule, detour): (&str, Option<&Detour>)| {
        let name = detour.map(|detour| detour.name.clone());
        let outcome = detour.filter(|detour| tried.contains(&detour.name)).map(texts::tried);
        let is_tried = outcome.is_some();
        let choose = move |_| match &name {
            Some(name) => try_rule(page, name),
            None => advance(page, None),
        };

        view! {
            <button disabled=is_tried on:click=choose>
                {directed(outcome.map_or_else(|| authored(rule), t))}
            </button>
        }
    };

    view! {
        <p id="stop-asks">
            <b>{t(texts::CHOOSE)}</b>
        </p>
        <div class="answers rule-choice">{stop.choices().into_iter().map(button).collect_view()}</div>
    }
}

/// A question. An answer lets the run go on, and the next stop says if it was right.
#[component]
fn Prediction(quiz: Quiz) -> impl IntoView {
    let page = use_page();
    let answer = |(index, answer): (usize, &raft_sim_scenario::Answer)| {
        view! { <button on:click=move |_| advance(page, Some(index))>{directed(authored(&answer.text))}</button> }
    };

    view! {
        <p id="stop-asks">
            <b>{t(texts::PREDICT)}</b>
            " "
            <span>{directed(authored(&quiz.question))}</span>
        </p>
        <div class="answers">{quiz.answers.listed().iter().enumerate().map(answer).collect_view()}</div>
    }
}

/// The way back, the pause button, and a dash for each stop. A detour stays at the dash of its choice.
#[component]
fn LessonProgress() -> impl IntoView {
    let page = use_page();
    let index = move || {
        page.lesson.with_some(|lesson| match lesson.detour.as_deref() {
            Some((choice_index, _)) => *choice_index,
            None => lesson.stop_index,
        })
    };
    let count = move || page.lesson.with_some(|lesson| lesson.script.stops().len());
    let is_first = move || {
        page.lesson.with_some(|lesson| {
            let has_previous_chapter = lesson.number.is_some_and(|number| number != 1);
            lesson.stop_index == 0 && lesson.detour.is_none() && !has_previous_chapter
        })
    };

    view! {
        <button class="story-back" disabled=is_first on:click=move |_| go_back(page)>
            {t(texts::EARLIER)}
        </button>
        <MotionButton />
        <div class="story-progress">
            <Dashes progress=Memo::new(move |_| ((index() + 1).min(count()), count())) />
        </div>
    }
}

/// Shows the start of the text, and moves the focus to the next thing to do, unless the reader is elsewhere.
fn reset_scroll_and_focus(page: Page, next: &'static str) {
    if let Some(text) = browser::find(".talk-text") {
        text.set_scroll_top(0);
    }

    let is_free = focus::is_vacant() || browser::find(":is(.talk-buttons, dialog:not([open])) :focus").is_some();
    if is_free && browser::may_take_focus(page.is_embed) {
        host::focus(next);
    }
}
