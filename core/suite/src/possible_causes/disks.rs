//! A vote or a stored entry that counts before its write is on disk (Figure 2).

use alloc::format;

use raft_core::ServerId;
use raft_sim_engine::programs::checks::PossibleCause;
use raft_sim_engine::world::World;
use raft_sim_scenario::programs::contract::{Effect, Input};

use super::ProgramStep;

/// Describes a reply that left before the write of its step was finished.
pub(super) fn early_reply(steps: &[ProgramStep], world: &World) -> Option<PossibleCause> {
    world.up().find_map(|server| {
        let (step, write) = unfinished_write(steps, world, server)?;
        let (from, _) = step.sender?;
        let (before, after) = step.effects.split_at(write);

        let replies = |effect: &Effect| matches!(effect, Effect::Send { to, .. } if *to == from);
        // A write without an ID makes the server wait for the disk, so a reply after it is not early.
        let is_nonblocking = |effect: &&Effect| !matches!(effect, Effect::Write { id: None, .. });
        let rule = if before.iter().any(replies) {
            "A server writes first, and then sends its reply"
        } else if after.iter().take_while(is_nonblocking).any(replies) {
            "After a write with an \"id\", the reply waits for the input \"written\""
        } else {
            return None;
        };
        let at = step.at;
        let clause = format!("at {at}, {server} answers {from} before its write is on disk. {rule} (Figure 2)");
        Some(PossibleCause { at, clause })
    })
}

/// Describes a command that its leader applied, although the leader is still writing it.
pub(super) fn early_commit(steps: &[ProgramStep], world: &World) -> Option<PossibleCause> {
    world.up().find_map(|server| {
        let (write_step, _) = unfinished_write(steps, world, server)?;
        let Input::Command { command: written, .. } = write_step.input else { return None };

        let later = steps.iter().filter(|step| step.server == server && step.at > write_step.at);
        let mut effects = later.flat_map(|step| step.effects.iter().map(|effect| (step.at, effect)));
        effects.find_map(|(at, effect)| match effect {
            Effect::Apply { index, command } if command == written => Some(PossibleCause {
                at,
                clause: format!(
                    "at {at}, {server} applies index {index} before its own write of this command is on disk. A leader \
                 counts its own copy only after the input \"written\" (thesis §10.2.1)"
                ),
            }),
            _ => None,
        })
    })
}

/// Returns the oldest write of a server that is not on disk at the end: its step, and its index among the effects.
fn unfinished_write<'s>(
    steps: &'s [ProgramStep<'s>],
    world: &World,
    server: ServerId,
) -> Option<(&'s ProgramStep<'s>, usize)> {
    // `first_unfinished_write` counts the writes since the server's last start, from 0.
    let start = steps.iter().rposition(|step| step.server == server && matches!(step.input, Input::Start(_)))?;
    let since_start = steps[start..].iter().filter(|step| step.server == server);
    since_start
        .flat_map(|step| (0..step.effects.len()).map(move |index| (step, index)))
        .filter(|(step, index)| matches!(step.effects[*index], Effect::Write { .. }))
        .nth(world.first_unfinished_write(server)?)
}
