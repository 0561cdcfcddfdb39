//! A follower whose log does not catch up (§5.3).

use alloc::format;
use alloc::vec::Vec;

use raft_core::ServerId;
use raft_sim_engine::programs::checks::PossibleCause;
use raft_sim_engine::world::World;

use super::ProgramStep;

/// The number of messages without an effect on the log from which a follower counts as stuck.
const MIN_ATTEMPTS: usize = 20;

/// Describes a follower whose log is behind its leader's, and stays the same through many messages of this leader.
pub(super) fn stuck_log(
    steps: &[ProgramStep],
    world: &World,
    leader: ServerId,
    follower: ServerId,
) -> Option<PossibleCause> {
    if world.is_cut(leader, follower) || world.is_cut(follower, leader) {
        return None;
    }

    // An attempt is an AppendEntries since the follower's log last changed, while the leader was ahead.
    let newest_first = steps.iter().rev().filter(|step| step.server == follower);
    let attempts: Vec<_> = newest_first
        .take_while(|step| step.before.log_end == step.after.log_end)
        .filter_map(|step| Some((step, step.appending_leader()?)))
        .take_while(|(step, (from, leader_state))| *from == leader && leader_state.log_end > step.after.log_end)
        .collect();
    let count = attempts.len();
    if count < MIN_ATTEMPTS {
        return None;
    }

    let (newest, (_, leader_state)) = attempts.first()?;
    let (oldest, _) = attempts.last()?;
    let (ours, theirs) = (newest.after.log_end?, leader_state.log_end?);
    let clause = format!(
        "since {}, {follower} got {count} messages from the leader {leader} and stored no entry: its log ends at \
         {ours}, and {leader}'s log at {theirs}. A leader sends the missing entries again, and tries an earlier \
         entry after each rejection (§5.3)",
        oldest.at
    );
    Some(PossibleCause { at: oldest.at, clause })
}
