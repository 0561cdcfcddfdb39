//! Answers to "why not?": a chain of facts with the events that caused them, and the steps that would change them.
//!
//! The facts come from the current world and the records of its run. Their sentences are in [`super::narration::why`].

mod ask;
mod averted;
pub(crate) mod causes;
mod commit;
mod distance;
mod fact;
mod goal;
mod leader;
mod past;
mod program_search;
mod programs;
mod repairs;
mod request;
mod takes;

use alloc::vec::Vec;

use raft_core::{Index, ServerId};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::Record;
use raft_sim_engine::world::kv_store::ClientId;

pub use self::ask::{ASKED, AskError, ask};
pub use self::ask::{ASKED_ABOUT, Asked, ask_about};
pub use self::ask::{PastEvent, ask_past};
pub use self::averted::Averting;
pub use self::causes::Cone;
pub(crate) use self::commit::tells_commit;
pub use self::fact::{Counted, Fact, Reason, Since};
pub use self::goal::Goal;
pub(crate) use self::goal::entry_at_index;
use self::past::Past;
pub use self::program_search::ProgramSearch;
pub use self::takes::{Found, Search, Step};
use crate::narration::OwnRule;

/// A question about one moment of a run.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Question {
    /// The reason why this server is not the leader.
    NotLeader(ServerId),
    /// The reason why there is no leader.
    NoLeader,
    /// The reason why the entry at this index is not committed.
    NotCommitted(Index),
    /// The reason why this server does not know that the entry is committed.
    NotKnown(ServerId, Index),
    /// The reason why this client waits for the operation with this number; `None` for its current one.
    Waits(ClientId, Option<u64>),
}

/// The answer to a question.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Answer {
    /// The question.
    pub question: Question,
    /// True if the assumption of the question is correct.
    pub so: bool,
    /// The facts; the most direct one is first.
    pub reasons: Vec<Reason>,
}

impl Answer {
    /// Answers a question about a world, given the records of its run.
    pub fn to(question: Question, world: &World, records: &[Record]) -> Answer {
        let past = Past { world, records };
        let so = !Goal::of(question, world).is_reached(world);
        let all = match question {
            Question::NotLeader(id) => past.not_leader(id),
            Question::NoLeader => past.no_leader(),
            Question::NotCommitted(index) => past.not_committed(index),
            Question::NotKnown(id, index) => past.not_known(id, index),
            Question::Waits(client, serial) => past.waits(client, serial),
        };

        // Several explanations can arrive at the same fact, which then keeps its first position.
        let mut reasons: Vec<Reason> = Vec::new();
        for reason in all {
            if !reasons.iter().any(|other| other.fact == reason.fact) {
                reasons.push(reason);
            }
        }

        // An own rule follows the first fact that rests on it.
        for rule in OwnRule::all(world.edited_rules(), world.bugs()) {
            if let Some(index) = reasons.iter().position(|reason| rule.is_behind(&reason.fact)) {
                reasons.insert(index + 1, Reason { fact: Fact::OwnRule(rule), since: None });
            }
        }
        Answer { question, so, reasons }
    }

    /// Returns true if a program does not report whether the assumption of the question is correct.
    pub fn is_unreported(&self) -> bool {
        self.reasons.iter().any(|reason| reason.fact.leaves_open(self.question))
    }
}
