//! Elections that do not end (§5.2, §5.4.1).

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_core::{RoleName, ServerId};
use raft_sim_engine::world::World;
use raft_sim_scenario::MessageKind;

use super::ProgramStep;

/// The number of elections with the same course that are no longer chance.
const ROUNDS: usize = 4;

/// Describes the first message of a leader after which a server is still a candidate of this leader's term.
pub(super) fn ignored_leader(steps: &[ProgramStep], server: ServerId) -> Option<String> {
    let term = steps.iter().rfind(|step| step.server == server)?.after.term?;
    let is_candidate = |step: &&ProgramStep| {
        step.server == server && step.after.role == Some(RoleName::Candidate) && step.after.term == Some(term)
    };
    let step = steps.iter().filter(is_candidate).find(|step| step.appending_leader().is_some())?;
    Some(format!(
        "at {}, {server} stays a candidate after {}, the leader of term {term}. A candidate becomes a follower when it \
         hears from the leader of its own term (§5.2)",
        step.at,
        step.input.in_words()
    ))
}

/// Describes two servers whose last elections have the same terms, and the same times between them.
pub(super) fn same_timeouts(steps: &[ProgramStep], world: &World) -> Option<String> {
    let steps = since_last_vote(steps);
    // Some servers have not started the newest election yet.
    let newest = steps.iter().map(|step| step.after.term).max()?;
    let stands = |step: &&ProgramStep| {
        let (before, after) = (step.before.term, step.after.term);
        step.sender.is_none() && before.is_some() && before < after && after < newest
    };
    let timeouts = |server: ServerId| {
        let starts: Vec<_> = steps.iter().filter(|step| step.server == server).filter(stands).collect();
        let last = starts.windows(2).rev().take(ROUNDS);
        (server, last.map(|pair| (pair[1].after.term, pair[1].at.since(pair[0].at))).collect::<Vec<_>>())
    };
    let all: Vec<_> = world.up().map(timeouts).filter(|(_, timeouts)| timeouts.len() == ROUNDS).collect();
    all.iter().find_map(|(one, ours)| {
        let (other, _) = all.iter().find(|(other, theirs)| other != one && theirs == ours)?;
        Some(format!(
            "{one} and {other} wait the same time before each election, such as {}, so the votes split again and \
             again. Each server needs a new random timeout from a range (§5.2)",
            ours[0].1
        ))
    })
}

/// Describes a server that again and again has a free vote, and does not give it to a candidate that deserves it.
pub(super) fn refused_votes(steps: &[ProgramStep]) -> Option<String> {
    const RULE: &str = "The later last term wins, and the length decides only between equal terms (§5.4.1)";
    let refusals: Vec<_> = since_last_vote(steps)
        .iter()
        .filter(|step| step.before.term < step.after.term && step.after.vote == Some(None))
        .filter(|step| step.message_kind() == Some(MessageKind::Vote))
        .filter_map(|step| Some((step, step.sender.filter(|(_, sender)| sender.term == step.after.term)?)))
        .collect();
    let repeats = |voter, candidate| {
        refusals.iter().filter(|(step, (from, _))| (step.server, *from) == (voter, candidate)).count() >= ROUNDS
    };
    refusals.iter().find_map(|(ProgramStep { at, server, after, .. }, (candidate, state))| {
        match after.log_end.zip(state.log_end) {
            _ if !repeats(*server, *candidate) => None,
            Some((ours, theirs)) if theirs == ours => Some(format!(
                "at {at}, {server} does not vote for {candidate}, although it has not voted in this term and both logs \
                 are the same (§5.2)"
            )),
            Some((ours, theirs)) if theirs > ours => Some(format!(
                "at {at}, {server} does not vote for {candidate}, although {candidate}'s log is at least as up to \
                 date: it ends at {theirs}, and {server}'s log at {ours}. {RULE}"
            )),
            None if repeats(*candidate, *server) => Some(format!(
                "since {at}, {server} and {candidate} refuse each other their votes, although one of two logs is \
                 always at least as up to date as the other. {RULE}"
            )),
            _ => None,
        }
    })
}

/// Returns the steps after the last vote of a server for another one.
fn since_last_vote<'s>(steps: &'s [ProgramStep<'s>]) -> &'s [ProgramStep<'s>] {
    let has_voted = |step: &ProgramStep| step.after.vote.flatten().is_some_and(|vote| vote != step.server);
    steps.rsplit(has_voted).next().unwrap_or_default()
}
