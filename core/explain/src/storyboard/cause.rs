//! The *cause* of a stop: the messages that its picture shows.
//!
//! An author selects them with `point messages` lines, each of which is a *choice*. A choice that finds no message is
//! *unmet*. A stop without any choice gets a guess.

use alloc::string::{String, ToString};
use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::Failure;
use raft_sim_picture::cause::{Candidates, Cause};
use raft_sim_scenario::text::Text;
use raft_sim_scenario::{Action, Fate, MessageChoice, MessageKind, Scenario};

use super::{Line, StopText, Walk};

impl StopText {
    /// Returns its cause, and adds a failure for each unmet choice. The caller looks for the message of
    /// `point messages followed`, and says whether it has found one.
    ///
    /// A choice whose messages the line `show` only hides is met, because they return with their part.
    pub(super) fn cause<'c>(
        &self,
        candidates: &Candidates<'_>,
        with_all_parts: impl Fn() -> Candidates<'c>,
        found_followed: bool,
        at: Time,
        failures: &mut Vec<Failure>,
    ) -> Cause {
        if self.message_choices.is_empty() {
            return candidates.guess(&self.texts.join(" "), self.question.is_some());
        }

        let mut cause = Cause::default();
        for (line, choice) in &self.message_choices {
            let is_met = if choice.followed.is_some() {
                found_followed
            } else {
                candidates.choose(choice, &mut cause) || with_all_parts().choose(choice, &mut Cause::default())
            };
            if !is_met {
                failures.push(unmet_choice(*line, choice, at));
            }
        }
        cause
    }
}

fn unmet_choice(line: Line, choice: &MessageChoice, at: Time) -> Failure {
    let text = text!(
        "\"{line}\" finds no message that this stop can show: choose one that was sent before, or write \"point messages none\"",
        line = Text::verbatim(choice.to_string())
    );
    let what = String::from(text.clone());
    Failure { step: line.step, action: Some(line.action), at, what, found: text.clone(), text }
}

/// Returns the lines `point messages` with which a stop shows the messages that are in flight in a world.
pub fn point_at_flights(world: &World) -> Vec<Action> {
    let flights = world.flights();
    let kinds = MessageKind::all().filter(|kind| flights.iter().any(|flight| flight.kind() == *kind));
    let mut choices: Vec<MessageChoice> = kinds.map(MessageChoice::in_flight).collect();
    if choices.is_empty() {
        // This is `point messages none`.
        choices.push(MessageChoice::default());
    }
    choices.into_iter().map(|choice| Action::PointMessages(choice.into())).collect()
}

/// Returns the lines `point messages` of a story that find no message.
pub fn unmet_choices(story: &Arc<Scenario>) -> Vec<Failure> {
    if !story.actions().any(Action::chooses_messages) {
        return Vec::new();
    }

    // The walk collects them on its way to the last stop.
    let mut walk = Walk::new(story);
    while walk.next_stop().is_some() && walk.next().is_some() {}
    walk.unmet_choices().to_vec()
}

/// Returns an edited scenario without the lines `in-flight` and `followed` whose messages have left their stop.
/// Any other line is an author's own, and stays for `raftlab check` to report.
pub fn without_stale_choices(mut edited: Scenario) -> Scenario {
    let is_removable = |action: &Action| match action {
        Action::PointMessages(choice) => choice.fate == Some(Fate::InFlight) || choice.followed.is_some(),
        _ => false,
    };
    if !edited.actions().any(is_removable) {
        return edited;
    }

    // Removing from the end keeps the earlier indexes valid.
    let unmet = unmet_choices(&Arc::new(edited.clone()));
    for failure in unmet.iter().rev() {
        let actions = &mut edited.steps[failure.step].actions;
        if let Some(index) = failure.action
            && is_removable(&actions[index])
        {
            actions.remove(index);
        }
    }
    edited
}
