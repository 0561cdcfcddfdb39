//! The one rule for what a card may reveal.
//!
//! A card has up to three kinds of content. *State* is what a server, an entry or a client holds, and a *reason* says
//! how that came about. A message always has its fields, and its *checks* say what its receiver does with it.

use raft_sim_picture::moment::{RaftPart, ShownParts};

use crate::state::learning::open_lesson::OpenLesson;
use crate::state::learning::quiz::Halt;
use crate::state::playback::Playback;

/// The content that cards may have at one moment.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Reveal {
    /// False if only messages have cards.
    pub has_state: bool,
    /// The rule for reasons and histories.
    pub reasons: Reasons,
    /// The rule for a receiver's checks.
    pub checks: Checks,
}

/// The rule for reasons and histories.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Reasons {
    /// Cards have them.
    Shown,
    /// They wait for the answer to the open question.
    AfterAnswer,
    /// The activity has none.
    Never,
}

/// The rule for the checks of a message's receiver.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Checks {
    /// They appear even before the message arrives.
    Shown,
    /// The same, unless one is switched off, because its text is the rule that the reader is to find.
    UnlessBroken,
    /// They appear only once the user has delivered the message.
    AfterDelivery,
    /// A message has only its fields.
    Hidden,
}

impl Reveal {
    /// Decides what cards may reveal about a run, which may belong to a chapter.
    pub fn of(playback: &Playback, lesson: Option<&OpenLesson>, is_exam: bool) -> Reveal {
        // An exam can ask for anything, even for a server's state.
        if is_exam {
            return Reveal { has_state: false, reasons: Reasons::Never, checks: Checks::Hidden };
        }

        let (reasons, checks) = if let Some(lesson) = lesson {
            // A reason would name the next rule.
            let is_asking = lesson.stop().question.is_some() || !lesson.stop().options.is_empty();
            (Reasons::Never, if is_asking { Checks::Hidden } else { Checks::UnlessBroken })
        } else if playback.level().is_some() || playback.is_by_hand() {
            // The user is to find the next move, or lets a class predict it.
            (Reasons::Never, Checks::AfterDelivery)
        } else if playback.reader().is_some() && !ShownParts::of(playback.labels()).has(RaftPart::Names) {
            // A reason has the paper's words, which the author has left out.
            (Reasons::Never, if awaits_answer(playback) { Checks::Hidden } else { Checks::Shown })
        } else if awaits_answer(playback) {
            (Reasons::AfterAnswer, Checks::Hidden)
        } else {
            (Reasons::Shown, Checks::Shown)
        };
        Reveal { has_state: true, reasons, checks }
    }
}

fn awaits_answer(playback: &Playback) -> bool {
    match playback.reader() {
        Some(reader) => reader.has_open_question(),
        None => matches!(playback.halt(), Some(Halt::Asked(asked)) if !asked.given),
    }
}
