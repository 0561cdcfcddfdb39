//! The sentences of the viewer around the captions of a story.

use raft_sim_classroom::lesson::heading_and_rest;
use raft_sim_engine::world::event_log::{Record, What};
use raft_sim_explain::narration::line;
use raft_sim_explain::storyboard::{Ending, StopText, Walk};
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use crate::state::playback::Reader;
use crate::text::common;

/// Splits the first paragraph of an introduction into the question with which it opens, if any, and the rest.
pub fn question_and_rest(paragraph: &str) -> (&str, &str) {
    let (first_sentence, _) = heading_and_rest(paragraph);
    paragraph.split_at(if first_sentence.ends_with(['?', '？']) { first_sentence.len() } else { 0 })
}

/// Returns the caption of a stop. After a stop that has only a question, it is the reason for the answer.
pub fn caption(stop: &StopText, is_past: bool) -> Text {
    if is_past && stop.texts.is_empty() && stop.condition().is_none() {
        stop.reason.clone().into()
    } else {
        stop.caption()
    }
}

pub fn open_guess(answer: String) -> Text {
    text!("You answered “{answer}”. The result comes later.", answer = Text::verbatim(answer))
}

/// Sums up the events between the last stop and the end.
pub fn epilogue(reader: &Reader) -> Option<Text> {
    let events = reader.epilogue();
    (!events.is_empty()).then(|| text!("Since then: {events}", events))
}

/// Describes the first violation so far, in the words of the event list.
pub fn violation(walk: &Walk) -> Option<Text> {
    let first = walk.world().checker().violations().first().filter(|_| walk.story().labels.shows_violations())?;
    Some(line(&Record { at: first.at, event: 0, what: What::Violates(Box::new(first.clone())) }).text)
}

/// Explains why the story ends before its last step, if it does.
pub fn early_end(reader: &Reader) -> Option<Text> {
    let (ending, _) = reader.ending()?;
    match (ending, reader.failure()) {
        (Ending::Complete, _) => None,
        (Ending::Halted, Some(failure)) => Some(text!("The story ends early: {reason}.", reason = &failure.text)),
        _ => Some(text!(
            "The story ends early: its next step has not happened by {time}.",
            time = common::moment(reader.positions().last()?.world().now())
        )),
    }
}
