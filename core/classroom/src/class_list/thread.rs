//! Threads of chats and forums. A *message* starts at a line with a time of day, and its links are its author's.
//!
//! The author is the first of these that exists:
//!
//! 1. the text between the time and a colon: `1/12/26, 9:05 - Ada: my link`;
//! 2. a full name before the time: `by Ada Example - 1 December 2026, 9:05`;
//! 3. a name on the line above;
//! 4. any other words beside the time.
//!
//! A time without any of them continues the message above it.

use alloc::string::String;
use alloc::vec::Vec;

use raft_sim_engine::share_link::find_link;

use super::doubts::Doubt;
use super::students::{MAX_NAME_WORDS, is_like_name};
use super::timestamp::has_clock;
use super::{Roster, Student, Submission, clean_name, plain};

/// Returns an entry for each message. Returns `None` unless there are several, and no link comes before the first.
pub fn read(text: &str) -> Option<Roster> {
    let mut messages: Vec<(String, String)> = Vec::new();
    let mut line_above = "";
    for line in text.lines().filter(|line| !line.trim().is_empty()) {
        let (before_link, from_link) = line.split_at(find_link(line).map_or(line.len(), |link| link.start));
        match (author(before_link, line_above), messages.last_mut()) {
            (Some(author), _) => messages.push((author, [from_link, "\n"].concat())),
            (None, Some((_, body))) => body.extend([line, "\n"]),
            (None, None) if from_link.is_empty() => {}
            (None, None) => return None,
        }
        line_above = line.trim();
    }

    let entry = |(name, body): &(String, String)| {
        let mut student = Student::new("", Submission { name: name.clone(), ..Submission::default() });
        student.take_content(&plain::read(body));
        student.doubts.push(Doubt::GuessedName);
        student
    };
    (messages.len() > 1).then(|| messages.iter().map(entry).collect())
}

/// Returns true for `1/12/26, 9:05 - Ada:`, whose comma separates no cells.
pub fn starts_message(line: &str) -> bool {
    let words: Vec<&str> = line.split_whitespace().collect();
    // In `9:05,ada@example.org,My link:`, the time is a cell.
    let is_clock = |word: &&str| has_clock(word) && !word.trim_end_matches(',').contains([',', ';']);
    words.iter().take(2).position(is_clock).is_some_and(|clock| speaker(&words[clock + 1..]).is_some())
}

fn author(line: &str, line_above: &str) -> Option<String> {
    let words: Vec<&str> = line.split_whitespace().collect();
    let clock = words.iter().position(|word| has_clock(word))?;
    let (before, after) = (&words[..clock], &words[clock + 1..]);

    let starts_with_time = !before.iter().any(|word| word.contains(char::is_alphabetic));
    let speaker = if starts_with_time { speaker(after) } else { None };
    let full_name = || before.rsplit(|word| !is_like_name(word)).find(|run| run.len() > 1).map(|run| run.join(" "));
    let above = || (is_like_name(line_above) && !starts_with_time).then(|| line_above.into());
    let other_words = || {
        let words = before.iter().chain(after).copied().filter(|word| word.contains(char::is_alphabetic));
        let words: Vec<&str> = words.filter(|word| !is_part_of_time(word)).collect();
        (!words.is_empty()).then(|| words.join(" "))
    };
    speaker.or_else(full_name).or_else(above).or_else(other_words).map(|name| clean_name(&name))
}

/// Returns the words after a time, up to a colon.
fn speaker(after_clock: &[&str]) -> Option<String> {
    let words = &after_clock[after_clock.iter().position(|word| !is_part_of_time(word))?..];
    let last = words.iter().take(MAX_NAME_WORDS).position(|word| word.ends_with(':'))?;
    Some(words[..=last].join(" ")).filter(|name| !name.contains([',', ';']))
}

fn is_part_of_time(word: &str) -> bool {
    let word: String = word.chars().filter(|c| c.is_alphanumeric()).collect();
    ["", "am", "pm"].iter().any(|known| word.eq_ignore_ascii_case(known))
}
