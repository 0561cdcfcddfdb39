//! Two mistakes that only delay elections: keeping a vote in a new term, and restarting the timer after a refused vote.
//!
//! Every Raft avoids them, so they are named where they happen, and not when a leader is missing much later.
//!
//! A *program* is a user's own Raft server, and a *report* is the state in its answer to an input. A reported `vote` is
//! `None` if the program does not mention it, and `Some(None)` if it has not voted.

use alloc::collections::BTreeMap;

use raft_core::{RoleName, ServerId, Term};
use raft_sim_scenario::MessageKind;
use raft_sim_scenario::programs::contract::{Answer, Effect, Input, Report, kind};

use super::checks::{Problem, Promise};

/// The number of timer resets after refused votes that proves the mistake. One alone can have another reason.
const RESETS_FOR_PROOF: usize = 2;

/// The elections so far, as the programs report them.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct Elections {
    /// The highest term of each server.
    terms: BTreeMap<ServerId, Term>,
    /// The latest term in which a server voted for itself.
    last_campaigns: BTreeMap<ServerId, Term>,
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
                self.last_campaigns.insert(server, term);
            }
            return Ok(());
        };

        // In both mistakes, the server reports the vote that it had before the message.
        let Some(vote) = state.vote.flatten() else { return Ok(()) };
        if before.vote != Some(vote) {
            return Ok(());
        }

        if term > before.term {
            if self.is_impossible_vote(server, state.role, vote, term) {
                return Err(Problem::VoteKept { server, term, vote, of: before.term });
            }
            return Ok(());
        }

        let refuses_vote = vote != *from && self.is_vote_request(*from, term, body);
        if refuses_vote && answer.effects.iter().any(starts_election_timer) {
            let resets = self.resets.entry(server).or_default();
            *resets += 1;
            if *resets >= RESETS_FOR_PROOF {
                return Err(Problem::TimerReset { server, term, candidate: *from, vote });
            }
        }
        Ok(())
    }

    /// Returns true if the candidate cannot have asked for the vote in a term that the voter has just entered.
    fn is_impossible_vote(&self, voter: ServerId, role: Option<RoleName>, candidate: ServerId, term: Term) -> bool {
        if candidate == voter {
            role == Some(RoleName::Follower)
        } else {
            self.terms.get(&candidate).is_some_and(|highest| *highest < term)
        }
    }

    /// Returns true if a message is a vote request from a candidate of this term, and nothing suggests a pre-vote.
    /// Programs choose their own message formats, so this is a guess from the text.
    fn is_vote_request(&self, from: ServerId, term: Term, body: &str) -> bool {
        self.last_campaigns.get(&from) == Some(&term)
            && MessageKind::like(&kind(body)) == MessageKind::Vote
            && !body.to_ascii_lowercase().contains("pre")
            && !self.have_pre_vote
    }
}

/// Returns true if an effect starts the election timer with a random timeout.
fn starts_election_timer(effect: &Effect) -> bool {
    matches!(effect, Effect::SetTimer { timer, after } if &**timer == "election" && after.start < after.end)
}
