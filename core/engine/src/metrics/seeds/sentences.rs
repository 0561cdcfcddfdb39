//! The violations and problems of many runs as sentences.

use raft_core::Time;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::units::length;

use super::{ProblemKind, SummedProblem, SummedViolation};

impl SummedViolation {
    /// Returns the number of runs in which the property is violated, as a sentence.
    pub fn sentence(&self, all: usize) -> Text {
        let SummedViolation { property, runs, seed, is_expected, .. } = *self;
        let property = property.title();
        if is_expected {
            text!(
                "{property} is violated in {runs} of {all} runs, as the scenario expects. First seed: {seed}.",
                property,
                runs,
                all,
                seed
            )
        } else {
            text!("{property} is violated in {runs} of {all} runs. First seed: {seed}.", property, runs, all, seed)
        }
    }
}

impl SummedProblem {
    /// Returns the number of runs with the problem and its reason in the first run, as a sentence.
    pub fn sentence(&self, all: usize) -> Text {
        let what = match self.first.kind {
            ProblemKind::Step => "The step is not done",
            ProblemKind::Expectation => "The expectation fails",
            ProblemKind::Late => "The step is late",
            ProblemKind::Length => "The run is too long",
        };

        let SummedProblem { runs, seed, .. } = *self;
        let at = length(Time(self.first.at));
        let reason = &self.first.text;
        let sentence = text!(
            "{what} in {runs} of {all} runs. First seed: {seed}, at {at}: {reason}.",
            what,
            runs,
            all,
            seed,
            at = Text::verbatim(at),
            reason
        );

        match self.first.line {
            Some(line) => text!("Line {line}: {sentence}", line, sentence),
            None => sentence,
        }
    }
}
