//! The fields in which the reader writes texts for the teacher: the answer to a question, and the explanation of a
//! marked moment. The texts become part of the run, and its link contains them.

use raft_sim_scenario::{Action, MAX_TEXT, clean_text};

use super::writing_text as words;
use crate::dom::browser;
use crate::dom::element::{El, html, react};
use crate::dom::signal::{Memo, RwSignal};
use crate::dom::widgets::text_button;
use crate::state::app_state::Page;
use crate::state::playback::Playback;
use crate::state::quiz::Asked;
use crate::text::language::Say;

/// The id of the field for an explanation.
const EXPLANATION: &str = "explanation";

/// Returns a text field with its button, which is active while the text differs from the saved one.
fn field(area: El, button: &'static str, saved: Memo<String>, save: impl Fn(&str) + 'static) -> El {
    let (typed, kept) = (RwSignal::new(String::new()), RwSignal::new(String::new()));
    // Another branch can have another text at the same place.
    react(Box::new(move || {
        let saved = saved.get();
        if kept.with_untracked(|kept| clean_text(kept, MAX_TEXT) != saved) {
            typed.set(saved.clone());
            kept.set(saved);
        }
    }));
    let too_long = Memo::new(move || typed.with(|typed| words::too_long(typed)));
    let is_saved = move || typed.with(|typed| kept.with(|kept| typed.trim() == kept.trim()));
    let press = move || {
        let text = typed.get_untracked();
        save(&text);
        kept.set(text);
    };
    let area = area.attr("rows", "2").edits(typed);
    let button = text_button(button, press)
        .class("primary")
        .flag("disabled", move || is_saved() || too_long.with(Option::is_some));
    html("div")
        .class("writing")
        .child(area)
        .child(button)
        .child(html("small").class("warm").attr("role", "status").say(move || too_long.get().unwrap_or_default()))
}

/// Returns the field for the answer to the current question, if the reader writes it.
pub fn answer(page: Page, asked: Memo<Option<Asked>>) -> impl Fn() -> Option<El> {
    // An answer does not build the field again, because the reader can go on writing.
    let question = Memo::new(move || {
        let is_written = |asked: &Asked| asked.written().map(|_| asked.quiz.question.clone());
        asked.with_some(is_written)
    });
    move || {
        question.get()?;
        let saved = Memo::new(move || asked.with_some(|asked| asked.written().unwrap_or_default().to_owned()));
        let area = html("textarea").attr("aria-label", words::YOUR_ANSWER);
        Some(field(area, words::ANSWER, saved, move |text| page.change(|playback| playback.write_answer(text))))
    }
}

/// Returns the button that marks the present moment, or the explanation of the mark.
pub fn moment(page: Page) -> El {
    let marked = Memo::new(move || page.watch(|playback| Some((playback.marked()?.name, playback.now()))));
    html("div").class("moment").slot(move || {
        Some(match marked.get() {
            Some((name, _)) => explanation(page, &name),
            None => text_button(words::MARK, move || mark(page)),
        })
    })
}

fn mark(page: Page) {
    let is_new = |name: &String| {
        let is_mark = |action: &Action| matches!(action, Action::Mark(known) if known == name);
        !page.read(|playback| playback.scenario().steps.iter().flat_map(|step| &step.actions).any(is_mark))
    };
    let name = (1..).map(|number| words::moment(number).said()).find(is_new).unwrap_or_default();
    match page.change(|playback| playback.mark(&name)) {
        Ok(()) => browser::focus_soon(EXPLANATION),
        Err(why) => page.refuse(why),
    }
}

fn explanation(page: Page, name: &str) -> El {
    let saved = Memo::new(move || page.watch(Playback::marked).map(|marked| marked.explanation).unwrap_or_default());
    let area = html("textarea")
        .attr("id", EXPLANATION)
        .attr("aria-label", words::explanation(name))
        .attr("placeholder", words::ASKS);
    let remove = text_button(words::UNMARK, move || page.change(|playback| playback.unmark()));
    html("div").child(html("div").class("marked").child(html("b").verbatim(name)).child(remove)).child(field(
        area,
        words::EXPLAIN,
        saved,
        move |text| page.change(|playback| playback.explain(text)),
    ))
}
