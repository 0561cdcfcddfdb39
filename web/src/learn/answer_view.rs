//! The answer to a question of the reader: beside the run that shows it, or as a notice if the reader works with all
//! tools.

use raft_library::answers::{Answer, answers};
use raft_library::scenarios::{EXERCISES, Shipped};
use raft_sim_engine::world::World;

use super::course::Course;
use super::{course_view, lesson_text, library_text, question_text, quiz_view};
use crate::dom::element::{El, html};
use crate::dom::signal::Memo;
use crate::dom::widgets::{close_button, text_button};
use crate::state::app_state::{Page, Told};
use crate::state::layout::Layout;
use crate::state::sentence::pointing_while;
use crate::state::tasks::Task;
use crate::text::common;

/// Opens the run of an answer at the moment that shows it. The answer stays until the reader closes it.
pub fn open(page: Page, answer: &Answer) {
    let told = told(page, answer.question, answer.text, answer.moment.scenario);
    page.dispatch(Task::OpenMoment(answer.moment.scenario, answer.moment.at));
    show(page, told);
}

/// Opens a run of the library. Without all tools, its description stands beside it.
pub fn open_scenario(page: Page, shipped: &'static Shipped) {
    let said = |word| shipped.text.lines().find_map(|line| line.strip_prefix(word)).unwrap_or_default();
    let told = told(page, said("title "), said("about "), shipped.name);
    let is_exercise = EXERCISES.iter().any(|exercise| exercise.name == shipped.name);
    page.dispatch(Task::OpenShipped(shipped));
    if !is_exercise && Layout::after_lesson() != Layout::Tools {
        show(page, told);
    } else if told.lesson.is_some() {
        page.answer.set(Some(Told { question: question_text::WAITS, text: "", ..told }));
    }
}

/// Opens the run that refutes what many people think.
fn refute(page: Page, answer: &Answer) {
    let told = told(page, answer.question, answer.correction, answer.moment.scenario);
    page.dispatch(Task::OpenMoment(answer.refuted.scenario, answer.refuted.at));
    show(page, told);
}

fn told(page: Page, question: &'static str, text: &'static str, scenario: &str) -> Told {
    Told { question, text, lesson: left(page), taught: Course::first().number(scenario) }
}

fn show(page: Page, told: Told) {
    page.answer.set(Some(told));
    if Layout::after_lesson() != Layout::Tools {
        page.layout.set_if_new(Layout::Answer);
    }
}

/// Returns the lesson that the reader is about to leave, or has left for another answer, and the number of its last event.
fn left(page: Page) -> Option<(usize, u64)> {
    let lesson = page.study.get_untracked().and_then(|study| study.lesson);
    let earlier = || page.answer.with_untracked(|told| told.as_ref()?.lesson);
    let event = || page.world(World::events);
    lesson.map(|lesson| (lesson, event())).or_else(earlier)
}

/// Returns the strip under the picture, with the answer or with a question of the run. `steps` creates the buttons for
/// time.
pub fn strip(page: Page, steps: fn(Page, El) -> El) -> El {
    let waits = Memo::new(move || page.waits.with(Option::is_some));
    let said = move || {
        let told = page.answer.get()?;
        Some(match waits.get() {
            true => quiz_view::card(page),
            false => html("div")
                .class("talk-text")
                .attr("tabindex", "0")
                .child(html("h2").attr("id", "stop-says").text(told.question))
                .child(html("p").child(pointing_while(page, move || !page.playing.get(), move || told.text)))
                .maybe(doubt(page, &told)),
        })
    };
    let tools = text_button(common::ALL_TOOLS, move || page.show_tools()).class("quiet");
    let close = close_button(library_text::CLOSE_ANSWER, move || {
        page.layout.set_if_new(Layout::after_lesson());
        page.load_first();
    });
    let buttons = html("div").class("talk-buttons").slot(move || back(page, &page.answer.get()?));
    let controls = html("div").class("talk-progress").child(steps(page, tools)).child(close);
    let body = html("div").class("talk-body").slot(said).child(buttons).child(controls);
    html("section").class("talk").attr("id", "answer").attr("aria-label", library_text::ANSWER).child(body)
}

/// Returns what many people think instead, and the button that shows why this is wrong.
fn doubt(page: Page, told: &Told) -> Option<El> {
    let answer = answers().into_iter().find(|answer| answer.text == told.text && !answer.belief.is_empty())?;
    let thought = html("span").text(library_text::many_think(answer.belief));
    let why = text_button(library_text::WHY_NOT, move || refute(page, &answer)).class("small");
    Some(html("p").class("doubt").child(thought).child(why))
}

/// Returns the button that leads back to the lesson, or to the lesson that explains the answer.
fn back(page: Page, told: &Told) -> Option<El> {
    if let Some(left) = told.lesson {
        return Some(text_button(lesson_text::BACK, move || course_view::go_back(page, left)).class("primary"));
    }
    let lesson = told.taught?;
    Some(text_button(lesson_text::open(lesson), move || course_view::go(page, lesson)).class("primary"))
}

/// Returns the answer as a notice.
pub fn notice(page: Page) -> Option<El> {
    let told = page.answer.get().filter(|_| page.layout.get() == Layout::Tools)?;
    let close = close_button("Dismiss", move || page.answer.set(None));
    let text = pointing_while(page, move || !page.playing.get(), move || told.text);
    let card = html("div").class("notice calm").attr("role", "status").child(html("b").text(told.question));
    Some(card.child(close).child(html("p").child(text)).maybe(back(page, &told)))
}
