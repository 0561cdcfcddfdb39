//! The first run and the keys of an embed that replaces an iframe of RaftScope, an earlier visualization of Raft.

use raft_sim_engine::share_link::View;
use raft_sim_engine::world::World;
use raft_sim_engine::world::node_host::Condition;
use raft_sim_scenario::{Action, Who};

use super::raftscope;
use crate::signal::*;
use crate::state::keymap::Command;
use crate::state::page::Page;
use crate::state::page::tasks::Task;
use crate::state::playback::Edit;

/// Opens the first run.
pub fn begin(page: Page) {
    page.dispatch(Task::OpenText(raftscope::FIRST.to_owned(), View::default()));
}

/// Executes the command of a key. Returns false if it has no effect now.
pub fn command(page: Page, command: Command) -> bool {
    let leader = page.world(World::leader);
    match command {
        Command::Request => {
            let Some(id) = leader else { return false };
            page.write_next(Some(id));
            true
        }
        Command::RestartLeader => leader.is_some_and(|id| page.restart(id)),
        Command::OneElection => start_elections(page, 1),
        Command::TwoElections => start_elections(page, 2),
        Command::RestartAll => {
            let servers = page.roster.get_untracked().servers;
            let stopped: Vec<_> = servers.into_iter().filter(|id| page.condition(*id) != Some(Condition::Up)).collect();
            for id in &stopped {
                page.restart(*id);
            }
            !stopped.is_empty()
        }
        Command::ForgetLater => {
            let past = page.read(|playback| playback.run().scenario_until_now());
            page.apply(Edit::Replace(Box::new(past)))
        }
        Command::Replication => {
            let at = Some(raftscope::REPLICATION_STARTS);
            page.dispatch(Task::OpenText(raftscope::replication(), View { at, ..View::default() }))
        }
        _ => false,
    }
}

/// Expires the next `count` election timers now. Returns false if there is a leader, or no timer runs.
fn start_elections(page: Page, count: usize) -> bool {
    let candidates = page.world(|world| raftscope::next_candidates(world, count));
    for id in &candidates {
        page.act(Action::Timeout(Who::Server(*id)));
    }
    !candidates.is_empty()
}
