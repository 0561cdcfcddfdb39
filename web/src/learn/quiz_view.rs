//! The card under the picture while the run waits: a text or a question of the scenario.

use raft_core::ServerId;

use super::{counterfactual, writing_view};
use crate::dom::element::{El, html};
use crate::dom::signal::Memo;
use crate::dom::widgets::text_button;
use crate::state::app_state::Page;
use crate::state::keymap::Command;
use crate::state::playback::Playback;
use crate::state::quiz::{Asked, Halt, Mark};
use crate::state::quiz_text as words;
use crate::state::sentence::pointing;
use crate::text::common;

/// The card with a text or a question of the scenario.
pub fn card(page: Page) -> El {
    let asked = Memo::new(move || {
        page.waits.with(|waits| match waits {
            Some(Halt::Asked(asked)) => Some(asked.clone()),
            _ => None,
        })
    });
    let said = move || {
        page.waits.with(|waits| match waits {
            Some(Halt::Said(text)) => text.clone(),
            Some(Halt::Asked(asked)) => asked.quiz.question.clone(),
            Some(Halt::Violated | Halt::Ended) | None => String::new(),
        })
    };
    let open = move || asked.with_some(|asked| !asked.given);
    let go_on = html("button")
        // The buttons with the answers come before this one.
        .follow("class", move || if open() { "quiet" } else { "primary" })
        .say(move || String::from(if open() { words::SKIP } else { common::GO_ON }))
        .click(move || page.change(Playback::skip));
    let verdict = Memo::new(move || asked.with_some(Asked::verdict));
    let reason = move || asked.with_some(Asked::reason).unwrap_or_default();
    let has_reason = move || !reason().is_empty();
    html("div")
        .class("stop-card")
        .child(html("span").attr("role", "status").attr("id", "stop-says").child(pointing(page, said)))
        .when(move || asked.with(Option::is_some), move || answers(page, asked))
        .when(move || open() && asked.with_some(Asked::wants_all), move || give(page, asked))
        .child(html("span").class("verdict").attr("role", "status").say(move || verdict.get().unwrap_or_default()))
        .child(html("span").class("reason").attr("role", "status").when(has_reason, move || pointing(page, reason)))
        .when(move || page.figure.allows(Command::Why) && missed(asked).is_some(), move || why_not(page, asked))
        .maybe((!page.figure.readonly).then(|| counterfactual::offer(page, asked)))
        .child(go_on)
}

/// The answers to choose from, or the field for a written one.
pub(super) fn answers(page: Page, asked: Memo<Option<Asked>>) -> El {
    let count = move || asked.with_some(|asked| asked.answers().len());
    let way = move || asked.with(|asked| asked.as_ref().map_or("", Asked::way).to_owned());
    html("span")
        .class("answers")
        .attr("role", "group")
        .attr("aria-labelledby", "stop-says")
        .attr("aria-describedby", "stop-how")
        .child(html("span").class("how").attr("id", "stop-how").say(way))
        .repeat(count, move |place| answer(page, asked, place))
        .slot(writing_view::answer(page, asked))
}

fn answer(page: Page, asked: Memo<Option<Asked>>, place: usize) -> El {
    let mark = move || asked.with(|asked| asked.as_ref().map_or(Mark::Open, |asked| asked.mark(place)));
    let text = move || {
        let text = asked.with_some(|asked| asked.answers().into_iter().nth(place));
        [text.unwrap_or_default().as_str(), words::sign(mark())].concat()
    };
    let turn = move || asked.with_some(|asked| asked.turn(place));
    html("button")
        .truth("data-right", move || mark() == Mark::Right)
        .truth("data-wrong", move || mark() == Mark::Wrong)
        .truth("aria-pressed", move || asked.with_some(|asked| asked.picked.contains(&place)))
        .flag("disabled", move || mark() != Mark::Open)
        .say(move || turn().map(words::turn).unwrap_or_default())
        .say(text)
        .click(move || page.answer(place))
}

/// Returns the button that submits the selected answers.
pub(super) fn give(page: Page, asked: Memo<Option<Asked>>) -> El {
    text_button(words::GIVE, move || page.change(Playback::give))
        .class("primary")
        .flag("disabled", move || asked.with(|asked| asked.as_ref().is_none_or(|asked| asked.picked.is_empty())))
}

/// Returns the server of a wrong answer to the question for the leader.
fn missed(asked: Memo<Option<Asked>>) -> Option<ServerId> {
    asked.with(|asked| asked.as_ref()?.not_leader())
}

/// Returns the button that explains why the selected server was not elected.
fn why_not(page: Page, asked: Memo<Option<Asked>>) -> El {
    html("button").say(move || missed(asked).map(words::why_not).unwrap_or_default()).click(move || {
        let missed = asked.with_untracked(|asked| asked.as_ref()?.not_leader());
        missed.into_iter().for_each(|id| page.ask_about_server(id));
    })
}
