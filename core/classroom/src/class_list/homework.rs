//! Levels as homework: a mark for each level and student.

use alloc::format;
use alloc::string::String;
use alloc::sync::Arc;
use alloc::vec::Vec;

use crate::game::{Move, Solutions};
use crate::level::Level;

/// The levels that a class has got, each with the heading of its column.
#[derive(Clone, PartialEq, Debug, Default)]
pub struct Homework {
    levels: Vec<(String, Arc<Level>)>,
    /// The names of the game's levels in their order, because a link can call a level by its number.
    numbered: &'static [&'static str],
}

/// The result of a student in one level.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum LevelMark {
    /// These moves win the level.
    Won(Vec<Move>),
    /// The student's moves do not win, for this reason.
    NotWon(String),
    /// The student has no moves for the level.
    Missing,
}

impl Homework {
    /// Creates an empty homework for a game with these levels.
    pub fn of_game(names: &'static [&'static str]) -> Homework {
        Homework { levels: Vec::new(), numbered: names }
    }

    /// Adds a level.
    pub fn add(&mut self, heading: String, level: Arc<Level>) {
        self.levels.push((heading, level));
    }

    /// Returns the levels, each with its heading.
    pub fn levels(&self) -> &[(String, Arc<Level>)] {
        &self.levels
    }

    /// Returns the best mark for each level, among all readable links of a student.
    pub(super) fn grade(&self, links: Vec<Solutions>) -> Vec<LevelMark> {
        let links: Vec<Solutions> = links.into_iter().map(|link| link.with_names(self.numbered)).collect();
        self.levels.iter().map(|(_, level)| LevelMark::best(level, &links)).collect()
    }

    /// Returns the marks of a student in words.
    pub(super) fn reason(&self, marks: &[LevelMark]) -> String {
        let mut reason = format!("{} of {} levels", marks.iter().filter_map(LevelMark::moves).count(), marks.len());
        for ((heading, _), mark) in self.levels.iter().zip(marks) {
            if let LevelMark::NotWon(why) = mark {
                reason += &format!("; {heading}: {why}");
            }
        }
        reason
    }
}

impl LevelMark {
    /// Returns the win with the fewest moves, or else a failed attempt. The latest of equal ones counts.
    fn best(level: &Arc<Level>, links: &[Solutions]) -> LevelMark {
        let attempts =
            links.iter().rev().filter_map(|solutions| solutions.game(level)).map(|game| game.map(|won| won.made()));
        match attempts.min_by_key(|attempt| attempt.as_ref().map_or(usize::MAX, Vec::len)) {
            Some(Ok(moves)) => LevelMark::Won(moves),
            Some(Err(why)) => LevelMark::NotWon(why.into()),
            None => LevelMark::Missing,
        }
    }

    /// Returns the number of moves of a win.
    pub fn moves(&self) -> Option<usize> {
        if let LevelMark::Won(moves) = self { Some(moves.len()) } else { None }
    }
}
