//! The messages of a stop: the author's choice, or else a guess.

use alloc::string::{String, ToString};
use alloc::vec::Vec;

use raft_core::Time;
use raft_sim_engine::world::event_log::Failure;
use raft_sim_picture::cause::{Candidates, Cause};
use raft_sim_scenario::text::Text;

use super::StopText;

impl StopText {
    /// Returns its cause, and adds a failure for each line `point messages` that finds no message.
    pub(super) fn cause(&self, candidates: &Candidates<'_>, at: Time, failures: &mut Vec<Failure>) -> Cause {
        if self.message_choices.is_empty() {
            return candidates.guess(&self.texts.join(" "), self.question.is_some());
        }
        let mut cause = Cause::default();
        for (line, choice) in &self.message_choices {
            if !candidates.choose(choice, &mut cause) {
                let text = text!(
                    "\"{line}\" finds no message that this stop can show: choose one that was sent before, or write \"point messages none\"",
                    line = Text::verbatim(choice.to_string())
                );
                let what = String::from(text.clone());
                failures.push(Failure {
                    step: line.step,
                    action: Some(line.action),
                    at,
                    what,
                    found: text.clone(),
                    text,
                });
            }
        }
        cause
    }
}
