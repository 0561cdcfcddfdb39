//! A game: a [`Level`], and the player's moves so far. Time does not pass, so nothing happens between two moves.
//!
//! - [`Move`]: what the player can do. [`MessageCard`]: a message that waits.
//! - [`Harm`]: what a win means for a client. [`Replay`]: the same moves against correct Raft.
//! - [`Hints`]: the next move of a win, or a position to go back to.
//! - [`Solutions`]: the link with all wins of a player.

mod dead_end;
mod harm;
mod hints;
mod landmarks;
mod moves;
mod news;
pub(crate) mod cards;
mod replay;
mod search;
mod solutions;

use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_core::{ServerId, Time};
use raft_sim_engine::world::World;
use raft_sim_engine::world::event_log::{Record, Trace};
use raft_sim_engine::world::run::Run;
use raft_sim_scenario::budget::Budget;
use raft_sim_scenario::{Action, Scenario, Step, Trigger};

use crate::level::Level;
pub use cards::MessageCard;
pub use harm::Harm;
pub use hints::{Hint, Hints};
pub use moves::{Handling, Move};
pub use replay::Replay;
pub use solutions::{LEVEL_LINK, Solutions};

/// The greatest number of moves in a game.
pub const MOST_MOVES: usize = 200;

/// A level with the moves so far.
#[derive(Clone, Debug)]
pub struct Game {
    level: Arc<Level>,
    /// The prepared start, and a turn for each move.
    turns: Vec<Arc<Turn>>,
}

/// The state after a move.
#[derive(Debug)]
struct Turn {
    /// The move; `None` at the start.
    made: Option<Move>,
    action: Option<Action>,
    world: World,
    /// The events of the move.
    records: Vec<Record>,
    budget: Option<Budget>,
    /// True if all moves so far are those of the guide.
    is_guided: bool,
    is_won: bool,
}

impl Game {
    /// Starts a level.
    pub fn new(level: Arc<Level>) -> Game {
        let mut trace = Trace::silent();
        let mut run = Run::new(Arc::new(level.start.clone()), &mut trace);
        run.advance(Time::ZERO, usize::MAX, &mut trace);

        let world = run.world().clone();
        let budget = level.start.allow.map(Budget::of_exercise);
        let is_won = harm::is_goal(&level, &world);
        let start = Turn { made: None, action: None, world, records: Vec::new(), budget, is_guided: true, is_won };
        Game { level, turns: Vec::from([Arc::new(start)]) }
    }

    /// Returns the game after these moves, or the number of the first impossible one, from 1.
    pub fn after(level: Arc<Level>, moves: &[Move]) -> Result<Game, usize> {
        let mut game = Game::new(level);
        for (index, next) in moves.iter().enumerate() {
            if !game.play(*next) {
                return Err(index + 1);
            }
        }
        Ok(game)
    }

    /// Returns its level.
    pub fn level(&self) -> &Arc<Level> {
        &self.level
    }

    /// Returns the present world.
    pub fn world(&self) -> &World {
        &self.turn().world
    }

    /// Returns the moves so far.
    pub fn made(&self) -> Vec<Move> {
        self.turns.iter().filter_map(|turn| turn.made).collect()
    }

    /// Returns true if the goal holds, or the player has given up a level that allows this.
    pub fn is_won(&self) -> bool {
        self.turn().is_won
    }

    /// Makes a move. Returns false, and changes nothing, if it is not possible.
    pub fn play(&mut self, next: Move) -> bool {
        self.play_into(next, Trace::new())
    }

    /// Makes a move whose events go to a trace. The search passes a silent one, which leaves the turn without records.
    fn play_into(&mut self, next: Move, mut trace: Trace) -> bool {
        if !self.allows(next) {
            return false;
        }

        let action = self.action_of(next);
        let mut world = self.world().clone();
        let mut budget = self.turn().budget;
        if let Some(action) = &action {
            if let Some(left) = &mut budget {
                // `allows` has checked that the budget suffices.
                _ = left.spend(action);
            }
            if !act(&mut world, action, &mut trace) {
                return false;
            }
        }

        let is_guided = self.guide().is_some_and(|(suggested, _)| suggested == next);
        let is_won = next == Move::GiveUp || harm::is_goal(&self.level, &world);
        let records = trace.drain().collect();
        self.turns.push(Arc::new(Turn { made: Some(next), action, world, records, budget, is_guided, is_won }));
        true
    }

    /// Lets further moves follow the goal. A stored win can have them, if its release asked for more than this one.
    fn continue_after_goal(&mut self) {
        if let Some(turn) = self.turns.last_mut().and_then(Arc::get_mut)
            && turn.made != Some(Move::GiveUp)
        {
            turn.is_won = false;
        }
    }

    /// Returns the game after its first moves.
    #[must_use]
    pub fn until(&self, moves: usize) -> Game {
        Game { level: self.level.clone(), turns: self.turns.iter().take(moves + 1).cloned().collect() }
    }

    /// Returns true if a move is possible now.
    pub fn allows(&self, next: Move) -> bool {
        let is_affordable = |action: Action| self.turn().budget.is_none_or(|mut left| left.spend(&action));
        match next {
            _ if self.is_won() => false,
            Move::GiveUp => self.level.can_give_up,
            _ => self.turns.len() <= MOST_MOVES && self.action_of(next).is_some_and(is_affordable),
        }
    }

    /// Returns all possible moves.
    pub fn moves(&self) -> Vec<Move> {
        let ids: Vec<ServerId> = self.world().ids().collect();
        let mut all = Vec::from([Move::GiveUp]);
        for to in ids.iter().copied() {
            all.extend([Move::Timer(to), Move::Crash(to), Move::Restart(to)]);
            all.extend((0..self.level.cards.len()).map(|card| Move::Give { card, to }));
            for from in ids.iter().copied() {
                if from < to {
                    all.push(Move::Talk(from, to));
                }
                for place in 0..cards::waiting(self.world(), from, to).len() {
                    all.extend(Handling::ALL.map(|how| Move::Message { how, from, to, place }));
                }
            }
        }

        all.retain(|next| self.allows(*next));
        all
    }

    /// Returns the next move of the level's guide with its sentence, as long as the player follows the guide.
    pub fn guide(&self) -> Option<(Move, &str)> {
        if !self.turn().is_guided {
            return None;
        }
        let (action, sentence) = self.level.guide.get(self.turns.len() - 1)?;
        Some((self.move_of(action)?, sentence))
    }

    /// Returns true if it has moves, and all of them are those of the guide.
    pub fn has_followed_guide(&self) -> bool {
        self.turns.len() > 1 && self.turn().is_guided
    }

    /// Returns the scenario of the game so far. All its steps are at the time 0.
    pub fn scenario(&self) -> Scenario {
        self.scenario_with(&[])
    }

    fn scenario_with(&self, more: &[Action]) -> Scenario {
        let mut scenario = self.level.start.clone();
        let actions = self.turns.iter().filter_map(|turn| turn.action.as_ref()).chain(more);
        let step = |action: &Action| Step { trigger: Trigger::At(Time::ZERO), actions: Vec::from([action.clone()]) };
        scenario.steps.extend(actions.map(step));
        scenario
    }

    fn turn(&self) -> &Turn {
        self.turns.last().expect("a game has its start")
    }
}

/// Executes an action, and what follows from it at once. Returns false if it is not possible.
fn act(world: &mut World, action: &Action, trace: &mut Trace) -> bool {
    const MAX_EVENTS: usize = 1_000;
    let is_possible = world.act(action, trace).is_ok();
    world.step_until(Time::ZERO, MAX_EVENTS, trace);
    is_possible
}
