//! The stops of a story, and the moves between them. Lessons, slides, the whiteboard and exports replay a run with this
//! module, so they agree on its beginning, its stops and its end.
//!
//! ```
//! use std::sync::Arc;
//!
//! use raft_sim_explain::storyboard::Storyboard;
//! use raft_sim_scenario::parse;
//!
//! let text = "raft 1\nset network manual\nat 0ms timeout S1\nsettle\nnote S1 leads.\ncrash S1\n";
//! let board = Storyboard::of(&Arc::new(parse(text).expect("a scenario").scenario));
//! // A stop shows the world where its line stands, even inside a step.
//! assert!(board.stops[0].at.world().leader().is_some());
//! assert!(board.end.world().leader().is_none());
//! ```
//!
//! - [`stops_in`] finds the stops in the text, without a simulation.
//! - A [`Walk`] is a position in the story, and advances move by move or within a budget.
//! - A [`Storyboard`] is the result of a whole walk.
//!
//! Consecutive texts share a stop until an action, a delay, a question or `new-stop` ends it. A move is a queue event,
//! an action or one delivery, so a walk can pause inside a step, while event numbers and digests stay the same. A
//! timeline can show such a position ([`Walk::show_in`]). Chapters and the whiteboard address a stop by its event
//! instead, so they show the end of its step.
//!
//! A story begins after the whiteboard's set-up, and ends after its last step. An automatic network first finishes its
//! pending work, for at most 3 s, unless the story says `ends-at-stop`. At a stop, the walk chooses the `Cause`: the
//! messages that the picture shows. An author's `point messages` overrides its guess.

mod script;
mod walk;
mod cause;
mod aftermath;
mod picture;

use alloc::sync::Arc;
use alloc::vec::Vec;

use raft_sim_scenario::Scenario;

pub use raft_sim_engine::world::run::by_move::Line;

pub use aftermath::has_aftermath;
pub use cause::{point_at_flights, unmet_choices, without_stale_choices};
pub use raft_sim_picture::setup::prelude_of;
pub use script::{StopText, first_shown_event, followed_in, hidden_steps, keep_stops_apart, stops_in, without_setup};
pub use walk::{Ending, MAX_STORY_EVENTS, Move, Reached, Walk};

/// Returns the first stop of a story that no reader reaches, because the viewer ends after [`MAX_STORY_EVENTS`].
pub fn late_stop(story: &Arc<Scenario>) -> Option<Line> {
    if !is_story(story) {
        return None;
    }

    let walk = Walk::at_stop(story, stops_in(story).len());
    let stop = walk.next_stop()?;
    (walk.ending() == Some(Ending::TooLong)).then_some(stop.line)
}

/// Returns true if the viewer can tell a run: it has stops, no task, and needs no program.
pub fn is_story(run: &Scenario) -> bool {
    !run.is_exercise() && !run.programs.are_needed() && !stops_in(run).is_empty()
}

/// A story from its beginning to its end.
#[derive(Clone, Debug)]
pub struct Storyboard {
    /// The position after the hidden set-up.
    pub beginning: Walk,
    /// The stops that the run reaches.
    pub stops: Vec<Stop>,
    /// The position after all moves.
    pub end: Walk,
    /// The reason why the story ends there.
    pub ending: Ending,
}

/// A captioned moment.
#[derive(Clone, Debug)]
pub struct Stop {
    /// Its caption and its question.
    pub text: StopText,
    /// The moves since the previous stop, or since the beginning.
    pub moves: Vec<Move>,
    /// Its position, with the world, the card and the highlight.
    pub at: Walk,
}

impl Storyboard {
    /// Plays a story to its end.
    pub fn of(story: &Arc<Scenario>) -> Storyboard {
        let beginning = Walk::new(story);
        let mut walk = beginning.clone();
        let mut stops = Vec::new();
        let mut moves = Vec::new();

        loop {
            match walk.advance(usize::MAX, &mut moves) {
                Reached::Stop(index) => {
                    let text = walk.stops()[index].clone();
                    stops.push(Stop { text, moves: core::mem::take(&mut moves), at: walk.clone() });
                }
                Reached::End(ending) => return Storyboard { beginning, stops, end: walk, ending },
                Reached::Budget => {}
            }
        }
    }

    /// Returns the position of the first picture: the first stop of a drawn story or of one that opens there, or else
    /// the beginning.
    pub fn opening(&self) -> &Walk {
        let story = self.beginning.story();
        let skips_beginning = story.is_drawn() || story.opens_at_first_stop();
        match self.stops.first() {
            Some(stop) if skips_beginning => &stop.at,
            _ => &self.beginning,
        }
    }
}
