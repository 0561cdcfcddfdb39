//! The clock of a user's program that supports the `clock` extension. Such a program gets its local time with each
//! input, and answers with the time of its next *wake-up*: a timer input that lets it check its own deadlines.
//!
//! *True time* is the world's time, and a clock's *pace* is its speed relative to that.

use raft_core::{ServerId, Time};
use raft_sim_scenario::clock::Pace;
use raft_sim_scenario::programs::contract::{Fault, Input};
use raft_sim_scenario::programs::extensions::{InputContext, WAKE};

use crate::programs::checks::Problem;
use crate::world::World;
use crate::world::node_host::Server;
use crate::world::participant::Program;

/// The shortest time between two wake-ups. It limits the inputs of a program that polls.
const MIN_WAKE_INTERVAL: Time = Time::millis(1);

/// The clock of a program. It shows zero at the start of the program.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct ProgramClock {
    /// The true time since which it has its pace.
    since: Time,
    /// Its local time then.
    showed: Time,
    /// The local time of the next wake-up.
    wake: Option<Time>,
    /// The earliest local time that the next wake-up may have.
    earliest_wake: Time,
}

impl ProgramClock {
    /// Returns a clock that starts at a true time.
    pub(crate) fn new(now: Time) -> ProgramClock {
        ProgramClock { since: now, ..ProgramClock::default() }
    }

    fn local_time(&self, now: Time, pace: Pace) -> Time {
        self.showed + pace.instead_of(Pace::TRUE, now.since(self.since))
    }

    /// Counts the time until `now` at the old `pace`, so that another pace can apply from now on.
    pub(crate) fn end_pace(&mut self, now: Time, pace: Pace) {
        self.showed = self.local_time(now, pace);
        self.since = now;
    }
}

impl Program {
    /// Takes the next input that waits, and sets its context.
    pub(super) fn next_input(&mut self, now: Time, pace: Pace) -> Option<(Input, InputContext)> {
        let extensions = self.context.extensions;
        // A forced election timeout is outdated once the program leads.
        if self.leads() {
            self.inputs.retain(|input| !extensions.is_timeout(input));
        }

        let mut input = self.inputs.pop_front()?;
        if !extensions.clock {
            return Some((input, self.context));
        }

        // The previous input's time can be rounded up (see below), and the clock must not go backwards.
        let mut local_time = self.clock.local_time(now, pace).max(self.context.now);

        // A wake-up that is due comes first, so that its effects do not look like those of another input. It does so
        // only once: with a slow disk, the next wake-up can always be due.
        let is_wake_due = self.clock.wake.is_some_and(|wake| wake <= local_time);
        let has_just_woken = self.last.as_ref().is_some_and(|last| extensions.is_wake(last));
        if is_wake_due && !has_just_woken && !extensions.is_wake(&input) {
            self.inputs.push_front(input);
            input = Input::Timer(WAKE.into());
        }

        if extensions.is_wake(&input) {
            // The timer of a fast or slow clock is rounded down, so it can fire just before the wake-up's time.
            local_time = local_time.max(self.clock.wake.unwrap_or_default());
            self.clock.earliest_wake = local_time + MIN_WAKE_INTERVAL;
        }
        self.context.now = local_time;
        Some((input, self.context))
    }
}

impl World {
    /// Replaces the next wake-up of a program that has just answered.
    pub(super) fn set_wake_up(&mut self, id: ServerId, wake: Option<Time>) -> Result<(), Problem> {
        let now = self.now;
        let pace = self.server(id).map_or(Pace::TRUE, Server::pace);
        let Some(program) = self.program_mut(id).filter(|program| program.context.extensions.clock) else {
            if wake.is_none() {
                return Ok(());
            }
            let text = "The answer has the field \"wake\". Add \"clock\" to \"supports\" in the answer to \"start\".";
            let fault = Fault { kind: "wake without a clock", text: text.into() };
            return Err(Problem::Program { server: id, fault });
        };

        let clock = &mut program.clock;
        clock.wake = wake.map(|wake| wake.max(clock.earliest_wake));
        let delay = clock.wake.map(|wake| wake.since(clock.local_time(now, pace)));

        let alarm = self.stop_timer(id, &WAKE.into());
        if let Some(delay) = delay {
            self.arm(id, alarm, &(delay..delay));
        }
        Ok(())
    }
}
