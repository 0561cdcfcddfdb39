//! The card of an exercise below the picture: its task, the link to hand in when the goal is reached, or an action that
//! is not allowed.

use std::cell::RefCell;

use super::exercise::{Attempt, Standing};
use super::{exercise_text as words, writing_view};
use crate::dom::element::{El, html, react};
use crate::dom::signal::{Memo, RwSignal};
use crate::dom::widgets::{COPIED, copy, text_button};
use crate::state::app_state::{Dialog, Model, Page};
use crate::state::keymap::Command;

thread_local! {
    /// The current exercise.
    static ATTEMPT: RefCell<Option<Attempt>> = const { RefCell::new(None) };
}

/// Returns the task, or the result.
pub fn standing(page: Page) -> impl Fn() -> Option<El> {
    let asks = move || !page.scenario().goals.is_empty();
    let standing = Memo::new(move || {
        page.moment.track();
        asks().then(|| page.with(look))
    });
    move || {
        let (standing, takes_marks) = standing.get().filter(|_| !page.figure.exam)?;
        let card = match standing {
            Some(standing) => card(page, &standing),
            None => task(&page.about.get()).maybe((!page.embed).then(|| for_students(page)).flatten()),
        };
        Some(card.maybe((takes_marks && !page.figure.readonly).then(|| writing_view::moment(page))))
    }
}

/// Returns the result, and true if the reader can mark moments.
fn look(model: &Model) -> (Option<Standing>, bool) {
    let (run, now) = (model.playback.scenario(), model.playback.now());
    ATTEMPT.with_borrow_mut(|attempt| {
        if !attempt.as_mut().is_some_and(|attempt| attempt.is_of(run) || attempt.look(run)) {
            *attempt = Attempt::of(run);
        }
        let Some(attempt) = attempt else { return (None, false) };
        (attempt.at(now), attempt.takes_marks(model.playback.run()))
    })
}

/// Returns what the lesson says below the task of its exercise: how to begin, or the result so far.
pub fn in_lesson(page: Page, how: &[String]) -> Option<El> {
    page.moment.track();
    if page.scenario().goals.is_empty() {
        return None;
    }
    let text = page.with(look).0.map_or_else(|| how.join(" ").into(), |standing| standing.says());
    Some(html("p").class("how").text(text))
}

/// The task. It stays visible during the whole exercise.
fn task(about: &[String]) -> El {
    html("div")
        .class("goal task")
        .child(html("b").text(words::TASK))
        .text(" ")
        .child(html("span").text(about.join(" ")))
        .text(" ")
}

/// Returns the button that copies the link of the exercise, without the reader's own steps.
fn for_students(page: Page) -> Option<El> {
    page.study.track();
    let (link, said) = (page.exercise_link()?, RwSignal::new(""));
    // Without a clipboard, the reader copies the link from the share dialog.
    react(Box::new(move || {
        if said.with(|said| !["", COPIED].contains(said)) {
            page.dialog.set(Some(Dialog::Share));
        }
    }));
    let button = html("button").class("small").click(move || copy("students-link", link.clone(), said));
    Some(button.say(move || String::from(if said.get() == COPIED { COPIED } else { words::FOR_STUDENTS })))
}

fn card(page: Page, standing: &Standing) -> El {
    let says = standing.says();
    page.live.set(says.clone());
    let reached = matches!(standing, Standing::Reached(_));
    let share = || text_button(words::SHARE, move || page.dialog.set(Some(Dialog::Share))).class("primary");
    html("div")
        .class("goal")
        .truth("data-reached", move || reached)
        .child(html("b").attr("aria-hidden", "true").text(if reached { "✓" } else { "✕" }))
        .child(html("span").text(&says))
        .maybe((reached && page.figure.allows(Command::Share)).then(share))
}
