//! The violations and problems of many runs as sentences.

use raft_core::Time;
use raft_sim_scenario::text::Text;
use raft_sim_scenario::units::length;

use super::{ProblemKind, Sample, SummedProblem, SummedViolation};
use crate::checks::linearizability::Verdict;

impl Sample {
    /// Returns a sentence and the first such seed, if the check of linearizability has given up in some runs.
    pub fn unchecked(runs: &[Sample]) -> Option<(Text, u64)> {
        let mut unchecked = runs.iter().filter(|run| run.is_unchecked);
        let count = unchecked.clone().count();
        let seed = unchecked.next()?.seed;
        let all = runs.len();
        let verdict = Verdict::GaveUp.text();
        Some((text!("In {count} of {all} runs, {verdict}. First seed: {seed}.", count, all, verdict, seed), seed))
    }
}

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
