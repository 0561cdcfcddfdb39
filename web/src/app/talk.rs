//! The layout of lessons and presentations: the picture, and under it one strip that says one thing at a time.

use super::presentation;
use super::stage::picture_area;
use crate::dom::element::{El, html};
use crate::dom::signal::Memo;
use crate::dom::widgets::close_button;
use crate::learn::{answer_view, lesson_view, own_cluster_view, quiz_view};
use crate::state::app_state::Page;
use crate::state::layout::Layout;
use crate::state::sentence::pointing;
use crate::timeline::transport;

/// Adds the picture and the strip to the page.
pub fn talk(page: Page, app: El) -> El {
    let is_answer = page.layout.get_untracked() == Layout::Answer;
    let is_lesson = move || page.study.get().is_some_and(|study| study.lesson.is_some());
    // The run of an answer can have a fix, and a form for the numbers of the reader's own cluster.
    let own_cluster = move || own_cluster_view::card(page, page.study.get().filter(|_| is_answer)?);
    let stage = html("main").class("stage").attr("aria-label", "The cluster").slot(own_cluster);
    app.child(stage.child(picture_area(page))).when(is_lesson, move || lesson_view::strip(page)).when(
        move || !is_lesson(),
        move || if is_answer { answer_view::strip(page, transport::steps) } else { speech(page) },
    )
}

/// The strip of a presentation: a text or question of the scenario, otherwise the last thing that happened.
fn speech(page: Page) -> El {
    let waits = Memo::new(move || page.waits.with(Option::is_some));
    let last = Memo::new(move || page.story.with(|story| story.last_news().map(|line| line.title.clone())));
    let end = close_button("End the presentation", move || presentation::toggle(page));
    html("section")
        .class("talk speech")
        .attr("aria-label", "What happens")
        .slot(move || {
            Some(match waits.get() {
                true => quiz_view::card(page),
                false => html("p").child(pointing(page, move || last.get().unwrap_or_default())),
            })
        })
        .child(transport::steps(page, end))
}
