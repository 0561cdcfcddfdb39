//! The parts of the contract for programs that keep their own time, and what a step shows to a person.
//!
//! The types of [`contract`](super::contract) are released and do not grow, so these types wrap or accompany them.
//! A wake-up is the timer [`WAKE`], and a timeout is the timer [`ELECTION`].

use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::Time;

use super::contract::{Answer, Fault, Input};

/// The timer that [`ExtendedAnswer::wake`] sets.
pub const WAKE: &str = "wake";

/// The timer that the action `timeout` of a scenario fires.
pub const ELECTION: &str = "election";

/// The extensions that a program lists under `supports` in its first answer. The optional inputs in that list (`read`,
/// `change` and `snapshot`) are stored in [`Answer::supports`].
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

/// An answer with all its fields.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct ExtendedAnswer {
    /// The effects and the report.
    pub answer: Answer,
    /// The extensions that the program supports. Only the answer to [`Input::Start`] has them.
    pub extensions: Extensions,
    /// The time of the next wake-up on the server's clock. It replaces the time of the answer before.
    pub wake: Option<Time>,
    /// The program's own log lines of this step. They may differ between two runs.
    pub printed: Vec<Arc<str>>,
    /// The program's own variables that this step has changed, each with its name and new value. No check reads them.
    pub fields: Vec<(Arc<str>, Arc<str>)>,
    /// The places in the program's code that changed a field or caused an effect, in their order. Each one follows the
    /// name of the field, or the type of the effect in parentheses.
    pub sources: Vec<(Arc<str>, Arc<str>)>,
}

impl From<Answer> for ExtendedAnswer {
    fn from(answer: Answer) -> ExtendedAnswer {
        ExtendedAnswer { answer, ..ExtendedAnswer::default() }
    }
}

/// The answer to one input with all its fields, or the reason why there is none.
pub type ExtendedReply = Result<ExtendedAnswer, Fault>;
