//! The levels of the game "You are the network". A release of the page also has each one as a file.
//!
//! A new level needs its name here, its group in `web/src/game/text.rs`, a solution in its file and in
//! `tests/levels/best.txt`, and a row in `docs/game.md`.

use std::ops::RangeInclusive;
use std::sync::Arc;

use raft_sim_classroom::class_list::Homework;
use raft_sim_classroom::level::Level;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

macro_rules! levels {
    ($($name:literal)*) => {
        /// The names of the levels in their order, as in `#level=NAME`.
        pub const NAMES: &[&str] = &[$($name),*];
        // A separate table, so that a program that needs only the names contains no text.
        const TEXTS: &[&str] = &[$(include_str!(concat!("../levels/", $name, ".raft"))),*];
    };
}

levels! {
    "first-write" "never-promised"
    "half" "two-votes" "echo" "forgotten-vote"
    "anyone" "longer-log" "short-memory" "no-means-yes"
    "late-message" "second-copy" "leftover" "old-news"
    "figure-8" "raft"
}

/// Returns the number of a level, from 1, given its name or this number. A link can have either.
pub fn number(name: &str) -> Option<usize> {
    let numbered = name.parse().ok().filter(|number| (1..=NAMES.len()).contains(number));
    numbered.or_else(|| Some(NAMES.iter().position(|known| *known == name)? + 1))
}

/// Returns the text of a level.
pub fn source(name: &str) -> Option<&'static str> {
    Some(TEXTS[number(name)? - 1])
}

/// Returns all levels in their order.
pub fn all() -> Vec<Arc<Level>> {
    TEXTS.iter().map(|text| Arc::new(Level::read(text).expect("a shipped level is valid"))).collect()
}

/// Returns the levels of a list such as `1-6, 9`.
pub fn homework(list: &str) -> Result<Homework, Text> {
    let mut numbers = Vec::new();
    for part in list.split(',').map(str::trim) {
        let range = parse_range(part).ok_or_else(|| {
            let found = Text::verbatim(raft_sim_scenario::characters::shown(part));
            let all = NAMES.len();
            text!("\"{found}\" names no levels: write numbers from 1 to {all}, such as \"1-6,9\"", found, all)
        })?;
        numbers.extend(range);
    }

    let mut homework = Homework::of_game(NAMES);
    for (level, number) in all().into_iter().zip(1..).filter(|(_, number)| numbers.contains(number)) {
        homework.add(format!("{number} {}", level.title()), level);
    }
    Ok(homework)
}

/// Returns the numbers of one level, or of a range such as `1-6`.
fn parse_range(text: &str) -> Option<RangeInclusive<usize>> {
    // A name such as `two-votes` has a hyphen too, so it is tried first.
    if let Some(only) = number(text) {
        return Some(only..=only);
    }

    let (first, last) = text.split_once(['-', '–'])?;
    let first = number(first.trim())?;
    let last = number(last.trim())?;
    (first <= last).then_some(first..=last)
}
