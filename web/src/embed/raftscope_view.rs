//! The first run and the keys of an embed that replaces a frame of RaftScope.

use leptos::prelude::*;
use raft_sim_engine::share_link::View;
use raft_sim_engine::world::World;
use raft_sim_engine::world::node_host::Condition;
use raft_sim_scenario::{Action, Who};

use super::raftscope;
use crate::state::app_state::Page;
use crate::state::keymap::Command;
use crate::state::tasks::Task;

/// Opens the first run.
pub fn begin(page: Page) {
    page.dispatch(Task::OpenText(raftscope::FIRST.to_owned(), View::default()));
}

/// Executes the command of a key. Returns false if it has no effect now.
pub fn command(page: Page, command: Command) -> bool {
    let leader = page.world(World::leader);
    match command {
        Command::Request => {
            leader.into_iter().for_each(|id| page.write_next(Some(id)));
            leader.is_some()
        }
        Command::RestartLeader => leader.is_some_and(|id| page.restart(id)),
        Command::OneElection => elections(page, 1),
        Command::TwoElections => elections(page, 2),
        Command::RestartAll => {
            let servers = page.roster.get_untracked().servers;
            let stopped: Vec<_> = servers.into_iter().filter(|id| page.condition(*id) != Some(Condition::Up)).collect();
            stopped.iter().for_each(|id| _ = page.restart(*id));
            !stopped.is_empty()
        }
        Command::ForgetLater => {
            page.rewrite(page.read(|playback| playback.run().scenario_until_now()));
            true
        }
        Command::Replication => {
            let at = Some(raftscope::REPLICATION_STARTS);
            page.dispatch(Task::OpenText(raftscope::replication(), View { at, ..View::default() }))
        }
        _ => false,
    }
}

/// Lets these servers start elections now.
fn elections(page: Page, count: usize) -> bool {
    let candidates = page.world(|world| raftscope::next_candidates(world, count));
    candidates.iter().for_each(|id| _ = page.act(Action::Timeout(Who::Server(*id))));
    !candidates.is_empty()
}
