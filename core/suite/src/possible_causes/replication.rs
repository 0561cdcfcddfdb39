//! A follower whose log does not catch up (§5.3).

use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

use raft_core::ServerId;
use raft_sim_engine::world::World;

use super::ProgramStep;

/// The number of messages without an effect on the log from which a follower counts as stuck.
const ATTEMPTS: usize = 20;

/// Describes a follower whose log differs from its leader's, and stays the same through many messages of this leader.
pub(super) fn stuck_log(steps: &[ProgramStep], world: &World, leader: ServerId, follower: ServerId) -> Option<String> {
    if world.is_cut(leader, follower) || world.is_cut(follower, leader) {
        return None;
    }
    let own = steps.iter().rev().filter(|step| step.server == follower);
    let attempts: Vec<_> = own
        .take_while(|step| step.before.log_end == step.after.log_end)
        .filter_map(|step| Some((step, step.appending_leader()?)))
        .take_while(|(step, (from, state))| *from == leader && state.log_end > step.after.log_end)
        .collect();
    let [(last, (_, state)), .., (first, _)] = attempts[..] else { return None };
    let (ours, theirs, count) = (last.after.log_end?, state.log_end?, attempts.len());
    (count >= ATTEMPTS).then(|| {
        format!(
            "since {}, {follower} got {count} messages from the leader {leader} and stored no entry: its log ends at \
             {ours}, and {leader}'s log at {theirs}. A leader sends the missing entries again, and tries an earlier \
             entry after each rejection (§5.3)",
            first.at
        )
    })
}
