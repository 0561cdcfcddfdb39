//! The sentences after a move: its headlines, and a remark if the move has achieved less than it seems to.

use raft_core::ServerId;
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::What;
use raft_sim_explain::narration::{headline_between, headlines};
use raft_sim_scenario::text::Text;

use super::cards::waiting;
use super::harm::{MissingWrite, missing_writes};
use super::{Game, MOST_MOVES, Move};

/// The greatest number of lines about one move.
const MAX_LINES: usize = 2;

impl Game {
    /// Returns what the last move has done; empty at the start.
    pub fn news(&self) -> Text {
        if self.turns.len() > MOST_MOVES {
            return text!("A game has at most {n} moves. Undo some, or start over.", n = MOST_MOVES);
        }
        let Some(before) = self.world_before() else { return Text::default() };

        let remark = self.near_win().or_else(|| self.held_back());
        // Violations are left out: the player looks for harm to a client, and a violation alone is no win yet.
        let records = self.turn().records.iter().filter(|record| !matches!(record.what, What::Violates(_)));
        let chosen = headlines(records, MAX_LINES - usize::from(remark.is_some()));
        Text::sentences(chosen.into_iter().map(|record| headline_between(record, before, self.world())).chain(remark))
    }

    /// Returns the world before the last move.
    fn world_before(&self) -> Option<&World> {
        Some(&self.turns.get(self.turns.len().checked_sub(2)?)?.world)
    }

    /// Returns why a leader has not sent the request of the last move to some followers (stop-and-wait).
    fn held_back(&self) -> Option<Text> {
        let Some(Move::Give { to: leader, .. }) = self.turn().made else { return None };
        let (before, world) = (self.world_before()?, self.world());
        let has_appended = world.server(leader)?.log().last() != before.server(leader)?.log().last();

        let gets_nothing =
            |id: &ServerId| *id != leader && waiting(world, leader, *id).len() == waiting(before, leader, *id).len();
        let servers = Text::list(world.ids().filter(gets_nothing));
        (has_appended && !servers.is_empty()).then(|| {
            text!(
                "{leader} does not send it to {servers} yet: it waits for the reply to an earlier message.",
                leader,
                servers
            )
        })
    }

    /// Returns why the level is not won, if a leader lacks a saved write since the last move.
    fn near_win(&self) -> Option<Text> {
        // The remarks below are about harm to a client, so they do not fit a level with a goal of its own.
        if self.is_won() || self.level.goal.is_some() {
            return None;
        }

        let world = self.world();
        let missing_before = missing_writes(self.world_before()?);
        let is_new = |missing: &MissingWrite| !missing_before.iter().any(|before| before.is_same(missing));
        let missing = missing_writes(world).into_iter().find(is_new)?;

        let leader = missing.leader;
        let write = missing.write();
        let term = world.server(leader)?.term();
        match world.servers().iter().find(|server| server.term() > term) {
            Some(newer) => Some(text!(
                "{leader} leads without {write}, but {server} is in a newer term.",
                leader,
                write,
                server = newer.id
            )),
            None => {
                Some(text!("{leader} leads without {write}, but a read does not show the loss yet.", leader, write))
            }
        }
    }
}
