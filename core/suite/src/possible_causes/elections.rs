//! Elections that do not end (§5.2, §5.4.1).

use alloc::format;
use alloc::vec::Vec;

use raft_core::{Position, RoleName, ServerId, Term, Time};
use raft_sim_engine::programs::checks::PossibleCause;
use raft_sim_engine::world::World;
use raft_sim_scenario::MessageKind;

use super::ProgramStep;

/// The number of similar elections that is no longer taken for chance.
const ROUNDS: usize = 4;

/// Describes the first message of a leader after which a server is still a candidate of this leader's term.
pub(super) fn ignored_leader(steps: &[ProgramStep], server: ServerId) -> Option<PossibleCause> {
    let term = steps.iter().rfind(|step| step.server == server)?.after.term?;
    let is_candidate = |step: &&ProgramStep| {
        step.server == server && step.after.role == Some(RoleName::Candidate) && step.after.term == Some(term)
    };
    let step = steps.iter().filter(is_candidate).find(|step| step.appending_leader().is_some())?;

    let clause = format!(
        "at {}, {server} stays a candidate after {}, the leader of term {term}. A candidate becomes a follower when it \
         hears from the leader of its own term (§5.2)",
        step.at,
        step.input.in_words()
    );
    Some(PossibleCause { at: step.at, clause })
}

/// Describes two servers whose last elections have the same terms, and the same times between them.
pub(super) fn same_timeouts(steps: &[ProgramStep], world: &World) -> Option<PossibleCause> {
    let steps = since_last_vote(steps);
    let newest_term = steps.iter().map(|step| step.after.term).max()?;
    let servers: Vec<_> = world
        .up()
        .map(|server| (server, last_timeouts(steps, server, newest_term)))
        .filter(|(_, timeouts)| timeouts.len() == ROUNDS)
        .collect();

    servers.iter().find_map(|(one, ours)| {
        let (other, _) = servers.iter().find(|(other, theirs)| other != one && theirs == ours)?;
        let (_, timeout) = ours[0];
        let clause = format!(
            "{one} and {other} wait the same time before each election, such as {timeout}, so the votes split again \
             and again. Each server needs a new random timeout from a range (§5.2)"
        );
        // No single step shows this, but the last election does.
        Some(PossibleCause { at: steps.last()?.at, clause })
    })
}

/// Returns a server's last elections, the latest first: each one's term, and the time since the election before.
/// The newest term is left out, because some servers have not started its election yet.
fn last_timeouts(steps: &[ProgramStep], server: ServerId, newest_term: Option<Term>) -> Vec<(Option<Term>, Time)> {
    // A term that grows without a message shows an election.
    let starts_election =
        |step: &ProgramStep| step.sender.is_none() && step.before.term.is_some() && step.before.term < step.after.term;
    let elections: Vec<_> = steps
        .iter()
        .filter(|step| step.server == server && starts_election(step) && step.after.term < newest_term)
        .collect();

    elections.windows(2).rev().take(ROUNDS).map(|pair| (pair[1].after.term, pair[1].at.since(pair[0].at))).collect()
}

/// Describes a server that repeatedly has a free vote, and does not give it to a candidate that deserves it.
pub(super) fn refused_votes(steps: &[ProgramStep]) -> Option<PossibleCause> {
    const RULE: &str = "The later last term wins, and the length decides only between equal terms (§5.4.1)";
    let refusals: Vec<_> = since_last_vote(steps).iter().filter_map(RefusedVote::of).collect();
    let keeps_refusing = |voter, candidate| {
        refusals.iter().filter(|refusal| refusal.voter == voter && refusal.candidate == candidate).count() >= ROUNDS
    };

    let mut repeated = refusals.iter().filter(|refusal| keeps_refusing(refusal.voter, refusal.candidate));
    repeated.find_map(|&RefusedVote { at, voter, candidate, log_ends }| {
        let clause = match log_ends {
            Some((ours, theirs)) if theirs == ours => format!(
                "at {at}, {voter} does not vote for {candidate}, although it has not voted in this term and both logs \
             are the same (§5.2)"
            ),
            Some((ours, theirs)) if theirs > ours => format!(
                "at {at}, {voter} does not vote for {candidate}, although {candidate}'s log is at least as up to \
             date: it ends at {theirs}, and {voter}'s log at {ours}. {RULE}"
            ),
            None if keeps_refusing(candidate, voter) => format!(
                "since {at}, {voter} and {candidate} refuse each other their votes, although one of two logs is \
             always at least as up to date as the other. {RULE}"
            ),
            _ => return None,
        };
        Some(PossibleCause { at, clause })
    })
}

/// A vote request whose receiver adopts the candidate's term, but votes for nobody.
struct RefusedVote {
    at: Time,
    voter: ServerId,
    candidate: ServerId,
    /// The ends of the voter's and the candidate's log, if both are known.
    log_ends: Option<(Position, Position)>,
}

impl RefusedVote {
    fn of(step: &ProgramStep) -> Option<RefusedVote> {
        let (candidate, candidate_state) = step.sender?;
        let adopts_term = step.before.term < step.after.term && step.after.term == candidate_state.term;
        let has_free_vote = step.after.vote == Some(None);
        let is_refusal = adopts_term && has_free_vote && step.message_kind() == Some(MessageKind::Vote);

        let log_ends = step.after.log_end.zip(candidate_state.log_end);
        is_refusal.then_some(RefusedVote { at: step.at, voter: step.server, candidate, log_ends })
    }
}

/// Returns the steps after the last vote of a server for another one.
fn since_last_vote<'s>(steps: &'s [ProgramStep<'s>]) -> &'s [ProgramStep<'s>] {
    let has_voted = |step: &ProgramStep| step.after.vote.flatten().is_some_and(|vote| vote != step.server);
    steps.rsplit(has_voted).next().unwrap_or_default()
}
