//! The parts of the [contract](super::contract) for programs that keep their own time.
//!
//! A wake-up is the timer [`WAKE`], and a timeout is the timer [`ELECTION`].

use raft_core::Time;

use super::contract::Input;

/// The timer that [`Answer::wake`](super::contract::Answer::wake) sets.
pub const WAKE: &str = "wake";

/// The timer that the action `timeout` of a scenario fires.
pub const ELECTION: &str = "election";

/// The extensions that a program lists under `supports` in its first answer. The optional inputs in that list (`read`,
/// `change` and `snapshot`) are stored in [`Answer::supports`](super::contract::Answer::supports).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Extensions {
    /// True if each input has the time, and an answer can ask for a wake-up.
    pub clock: bool,
    /// True if the program starts an election on request, without a running timer.
    pub timeout: bool,
    /// True if the program is the adapter around the Raft of a Go lab. The student never sees this contract, so
    /// problems are reported in the terms of the lab.
    pub lab: bool,
}

impl Extensions {
    /// Returns true if such a program gets an input as `wake`.
    pub fn is_wake(self, input: &Input) -> bool {
        self.clock && matches!(input, Input::Timer(timer) if &**timer == WAKE)
    }

    /// Returns true if such a program gets an input as `timeout`.
    pub fn is_timeout(self, input: &Input) -> bool {
        self.timeout && matches!(input, Input::Timer(timer) if &**timer == ELECTION)
    }
}

/// The facts that a program gets with an input.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct InputContext {
    /// The extensions that the program supports. It has none before its first answer.
    pub extensions: Extensions,
    /// The time on the server's clock since its start; zero for a program without [`Extensions::clock`].
    pub now: Time,
    /// The seed of the scenario.
    pub seed: u64,
    /// The number of starts of this server, from 1.
    pub starts: u64,
}
