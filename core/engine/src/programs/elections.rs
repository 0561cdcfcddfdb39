//! Two mistakes that only delay elections: a vote that is kept in a new term, and a timer that a refused vote starts again.
//!
//! Every Raft avoids them, so they are named where they happen, and not when a leader is missing much later.

use alloc::collections::BTreeMap;

use raft_core::{RoleName, ServerId, Term};
use raft_sim_scenario::MessageKind;
use raft_sim_scenario::programs::contract::{Answer, Effect, Input, Report, kind};

use super::checks::{Problem, Promise};

/// The number of refused votes after which a server started its timer again. One alone can have another reason.
const PROOF: usize = 2;

/// The elections so far, as the programs report them.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct Elections {
    /// The highest term of each server.
    terms: BTreeMap<ServerId, Term>,
    /// The latest term in which a server voted for itself.
    stood: BTreeMap<ServerId, Term>,
    /// The refused votes after which a server started its timer again.
    resets: BTreeMap<ServerId, usize>,
    /// True if the programs ask before an election (thesis §9.6). Such a request changes no term and no vote.
    have_pre_vote: bool,
}

impl Elections {
    /// Checks an answer. `before` is the term and the vote before it, and `state` the state of the server with it.
    pub(crate) fn check(
        &mut self,
        server: ServerId,
        input: &Input,
        answer: &Answer,
        before: Promise,
        state: &Report,
    ) -> Result<(), Problem> {
        let Some(term) = state.term else { return Ok(()) };
        let highest = self.terms.entry(server).or_default();
        *highest = term.max(*highest);
        self.have_pre_vote |= state.role == Some(RoleName::PreCandidate);
        let Input::Message { from, body } = input else {
            if state.vote == Some(Some(server)) {
                self.stood.insert(server, term);
            }
            return Ok(());
        };
        let Some(vote) = answer.report.vote.flatten().filter(|vote| before.vote == Some(*vote)) else { return Ok(()) };
        if term > before.term {
            // Nobody can have asked for this vote in the new term.
            let is_kept = match vote == server {
                true => state.role == Some(RoleName::Follower),
                false => self.terms.get(&vote).is_some_and(|highest| *highest < term),
            };
            return match is_kept {
                true => Err(Problem::VoteKept { server, term, vote, of: before.term }),
                false => Ok(()),
            };
        }
        let starts = |effect: &Effect| matches!(effect, Effect::SetTimer { timer, after } if &**timer == "election" && after.start < after.end);
        let is_request = vote != *from
            && self.stood.get(from) == Some(&term)
            && MessageKind::like(&kind(body)) == MessageKind::Vote
            && !body.to_lowercase().contains("pre");
        if is_request && !self.have_pre_vote && answer.effects.iter().any(starts) {
            let resets = self.resets.entry(server).or_default();
            *resets += 1;
            if *resets >= PROOF {
                return Err(Problem::TimerReset { server, term, candidate: *from, vote });
            }
        }
        Ok(())
    }
}
