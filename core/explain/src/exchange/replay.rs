//! A copy of a run that advances by a bounded number of moves. Each move delivers at most one message.

use alloc::vec::Vec;

use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Trace, What};
use raft_sim_engine::world::network::{Flight, Place};
use raft_sim_engine::world::run::Run;
use raft_sim_engine::world::run::by_move::RunByMove;

use super::Followed;
use crate::figure_2::MoveLog;

/// The limit for a replay, which runs within one click. An idle cluster makes so many moves in about half a minute.
const MAX_MOVES: usize = 5_000;

/// A run that knows its last move.
pub(super) struct Replay {
    start: Run,
    run: RunByMove,
    moves: usize,
    /// The number of messages that were sent before the last move.
    sent_earlier: u64,
    /// The records and the ended flights of the last move.
    pub log: MoveLog,
}

impl Replay {
    pub fn new(start: Run) -> Replay {
        let sent_earlier = start.world().flights_sent();
        Replay { run: RunByMove::new(start.clone()), start, moves: 0, sent_earlier, log: MoveLog::default() }
    }

    pub fn world(&self) -> &World {
        self.run.run().world()
    }

    /// Makes the next move. Returns `None` if there is none, or the replay has reached its limit.
    pub fn advance(&mut self) -> Option<()> {
        if self.moves == MAX_MOVES {
            return None;
        }

        self.sent_earlier = self.world().flights_sent();
        self.log = MoveLog::of(|trace| self.run.advance(trace).is_some())?;
        self.moves += 1;
        Some(())
    }

    /// Returns true if another copy of the run has made more moves.
    pub fn is_before(&self, other: &RunByMove) -> bool {
        self.world().events() < other.run().world().events() || self.run.next_line() < other.next_line()
    }

    /// Returns the world before the last move. A second replay is cheaper than a copy before each move.
    pub fn world_before_move(&self) -> World {
        let mut run = RunByMove::new(self.start.clone());
        let mut trace = Trace::silent();
        for _ in 1..self.moves {
            run.advance(&mut trace);
        }
        run.run().world().clone()
    }

    /// Returns the messages that the last move has sent, in their order.
    pub fn just_sent(&self) -> Vec<&Flight> {
        let mut flights = self.world().flights();
        flights.retain(|flight| flight.id > self.sent_earlier);
        flights
    }

    /// Returns true if a server has crashed in the last move.
    pub fn has_crashed(&self, server: Place) -> bool {
        self.log.records.iter().any(|record| matches!(record.what, What::Crashed(id, _) if Place::Server(id) == server))
    }

    pub fn is_script_over(&self) -> bool {
        self.run.run().is_over()
    }

    /// Returns a reference to a message that is in flight now. Inside a step of the scenario, it refers to the previous
    /// event, because the message may be gone when the step ends.
    pub fn followed(&self, flight: &Flight) -> Followed {
        Followed::new(flight.id, self.world().events() - u64::from(self.run.is_inside_step()))
    }
}
