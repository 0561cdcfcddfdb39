//! Waiting for the user's program, whose *answers* to the inputs of the servers are known only up to some time.
//!
//! The run stands still at the first input without an answer, which is not its end. The page then asks the program, and
//! applies the reply as `Edit::Answers`. Meanwhile:
//!
//! - play, a seek and a search stay unfinished, and go on with the new answers;
//! - a move that looks ahead on a copy of the run does not happen, and is tried again as a [`Retry`].
//!
//! A recording has no program to ask, and the run of a program ends at a failed step. There the move ends with a halt.

#[cfg(test)]
mod tests;

use raft_core::Time;
use raft_sim_engine::world::event_log::Trace;
use raft_sim_engine::world::run::Run;

use super::Playback;
use super::moves::Move;
use crate::state::learning::quiz::{Halt, ProgramHalt};
use crate::state::run::open_run::Servers;

/// The time that the program plays ahead of the user.
pub const LOOKAHEAD: Time = Time::seconds(5);

/// The state of the answers for one version of the run.
#[derive(Default)]
pub(super) struct ProgramWait {
    /// The answers that are missing later than the present moment.
    gap: Option<Gap>,
    /// True if the user's latest action has become a step, which cannot happen before the present event is complete.
    pub has_delayed_action: bool,
    /// True if the program was asked, and its run went no further.
    is_exhausted: bool,
}

/// A part of the run for which the program must be asked.
#[derive(Clone, Copy, Debug)]
pub(super) struct Gap {
    /// The time of the first input without an answer.
    from: Time,
    to: Time,
}

/// The state of a wait from before its answers arrived.
pub(super) struct InterruptedWait {
    first_missing: Time,
    has_delayed_action: bool,
    /// The number of the first record that the waiting event lacked.
    first_new_record: usize,
}

/// A move that is tried again with the next answers.
#[derive(Clone, Copy, Debug)]
pub(super) enum Retry {
    /// This many events forward.
    Steps(i64),
    NextChange,
    NextListedEvent,
    NextTurningPoint,
    /// To the outcome of the prediction that the user has made.
    Outcome,
}

impl Playback {
    /// Returns true if the user's program is the servers of the open branch, and is asked for the answers that it lacks.
    pub fn has_live_program(&self) -> bool {
        self.servers() == Servers::Program && self.scenario().programs.are_needed()
    }

    /// Returns true if the run waits at its start for the user's program.
    pub fn lacks_first_answers(&self) -> bool {
        self.now() == Time::ZERO && self.waits_here()
    }

    /// Returns true if the run, or a look at its future, waits for the user's program.
    pub fn needs_program(&self) -> bool {
        self.waits_here() || (self.can_ask_program() && self.program.gap.is_some())
    }

    /// Returns the time up to which the program should play. It plays from the start for each request, so a far goal is
    /// approached by doubling: a search can end early, and the user can cancel it.
    pub fn time_to_ask_for(&self) -> Time {
        let first_missing = self.first_missing_answer();
        let goals = [self.seek_goal(), self.search_limit(), self.program.gap.map(|gap| gap.to)];
        let goal = goals.into_iter().flatten().fold(first_missing, Time::max);

        // The user has already been at the moment at which a run opens.
        let limit = if self.is_starting() { goal } else { first_missing + first_missing };
        goal.min(limit).max(self.end()) + LOOKAHEAD
    }

    /// Returns what [`Playback::resume_after_answers`] needs to know of the run without them.
    pub(super) fn interrupted_wait(&self) -> InterruptedWait {
        InterruptedWait {
            first_missing: self.first_missing_answer(),
            has_delayed_action: self.program.has_delayed_action,
            first_new_record: self.record_count(),
        }
    }

    /// Forgets all that is known about missing answers, because the run or its answers have changed.
    pub(super) fn forget_wait(&mut self) {
        self.program = ProgramWait::default();
    }

    /// Lets the program play the run although its answers are known.
    pub(super) fn ask_program_again(&mut self) {
        self.program.gap.get_or_insert(Gap { from: self.now(), to: self.now() });
    }

    /// Goes on with the move that has waited for the answers, in a run that has been shown up to `end`.
    pub(super) fn resume_after_answers(&mut self, wait: InterruptedWait, end: Time) {
        self.program.is_exhausted = self.gap_until(wait.first_missing, usize::MAX).is_some();
        self.keep_end(end);

        match self.unfinished.take() {
            Some(Move::Search(search)) => self.resume_search(search),
            Some(Move::Seek(seek) | Move::Start(seek)) => self.unfinished = Some(Move::Seek(seek)),
            Some(Move::Retry(retry)) => self.finish_waiting_event(&wait, Some(retry)),
            None => self.finish_waiting_event(&wait, None),
        }
    }

    fn finish_waiting_event(&mut self, wait: &InterruptedWait, retry: Option<Retry>) {
        if wait.has_delayed_action {
            self.timeline.finish_given(usize::MAX);
            self.sync_history();
        }

        // The event that has waited is complete now, and can have ended with a halt.
        let had_halt = self.halt().is_some();
        if !had_halt {
            self.halt_if_due(wait.first_new_record);
        }
        if let Some(retry) = retry
            && (had_halt || self.halt().is_none())
        {
            self.try_again(retry);
        }
    }

    /// Returns true if the answers end before a time, and then lets the program play up to there. The version of the
    /// run changes when it has answered. A run that needs more than `budget` events is not asked for.
    pub fn asks_program_until(&mut self, time: Time, budget: usize) -> bool {
        let Some(gap) = self.gap_until(time, budget) else { return false };
        self.program.gap = Some(gap);
        true
    }

    /// Returns true if the present event is unfinished, and the program will finish it.
    pub(super) fn waits_here(&self) -> bool {
        self.check_answered(self.run()).is_err()
    }

    /// Fails if a copy of the run has stopped at an input that the program can still answer.
    pub(super) fn check_answered(&self, run: &Run) -> Result<(), Gap> {
        if self.can_ask_program() && run.world().question().is_some() {
            let at = run.world().now();
            return Err(Gap { from: at, to: at });
        }
        Ok(())
    }

    /// Pauses until the program has filled a gap.
    pub(super) fn wait_for(&mut self, gap: Gap, retry: Retry) {
        self.stand_still();
        self.program.gap = Some(gap);
        self.unfinished = Some(Move::Retry(retry));
    }

    /// Halts with the reason if a program has made a mistake, or if a server needs an answer that no program will give.
    pub(super) fn halt_if_answers_end(&mut self) {
        if self.world().problem().is_some() {
            return self.halt_with(Halt::Program(ProgramHalt::Mistake));
        }
        if self.can_ask_program() {
            return;
        }
        let Some(question) = self.run().world().question() else { return };

        let reason = match self.run().failures().first() {
            Some(failure) if self.has_live_program() => ProgramHalt::Failed(Box::new(failure.clone())),
            _ => ProgramHalt::Unanswered(question.clone()),
        };
        self.halt_with(Halt::Program(reason));
    }

    /// Returns true if nothing can follow the present event.
    pub fn has_program_ended(&self) -> bool {
        self.world().is_stopped() && !self.waits_here()
    }

    pub(super) fn can_ask_program(&self) -> bool {
        self.has_live_program() && !self.program.is_exhausted
    }

    fn first_missing_answer(&self) -> Time {
        self.program.gap.map_or(self.now(), |gap| gap.from)
    }

    fn gap_until(&self, time: Time, budget: usize) -> Option<Gap> {
        if !self.can_ask_program() {
            return None;
        }

        let mut run = self.timeline.furthest().clone();
        let events_left = budget.saturating_sub(run.world().events() as usize);
        run.advance(time, events_left, &mut Trace::silent());

        let Gap { from, .. } = self.check_answered(&run).err()?;
        (from <= time).then_some(Gap { from, to: time })
    }

    fn try_again(&mut self, retry: Retry) {
        match retry {
            Retry::Steps(events) => _ = self.step(events),
            Retry::NextChange => self.next_change(),
            Retry::NextListedEvent => self.next_listed_event(),
            Retry::NextTurningPoint => self.go_to_next_turning_point(),
            Retry::Outcome => self.continue_after_answer(),
        }
    }
}
