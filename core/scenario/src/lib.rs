//! Scenarios: the text of a run. People can write it, diffs can show it, and links can contain it.
//! [`parse`]`(`[`format`]`(s))` returns `s`.
//!
//! - [`ast`]: the syntax tree; [`text`](mod@text): sentences that other languages can translate.
//! - [`settings`]: the table of settings; [`effective`]: the current settings.
//! - [`rule`]: rules of Raft that a scenario redefines, as expressions.
//! - [`error`]: errors with their place and a correction.
//! - [`parse`](mod@parse): from text to scenario, in linear time. A text with an error is refused completely.
//! - [`labels`] and [`pointer`](mod@pointer): the names and the look, which change no event.
//! - [`exercise`]: the given steps of an exercise, and the demands of its goals.
//! - `same_run`: the parts of a scenario that count for each comparison and stored hash.
//! - [`document`]: a scenario, a lesson or a level.
//! - [`repair`]: text as people save, type and paste it.
//! - [`format`](mod@format): from scenario to its canonical text.
//! - [`highlighting`]: the class of each word in a line; [`complete`](parse::complete): the completion at the cursor.
//! - [`grammar`]: the language for other editors. [`reference`]: the tables of the language reference.
//!
//! ```
//! use raft_sim_scenario::{format, parse};
//!
//! let text = "raft 1\ntitle S1 leads, then fails\nat 0ms timeout S1\nwhen leader crash leader\n";
//! let parsed = parse(text).expect("a scenario");
//! assert_eq!(parsed.scenario.steps.len(), 2);
//! assert_eq!(format(&parsed.scenario), text);
//! assert_eq!(
//!     parse("raft 1\nat 0ms crsh S1").expect_err("a slip").to_string(),
//!     r#"2:8: unknown action "crsh"; did you mean "crash"?"#,
//! );
//! ```
//!
//! This crate is internal: programs depend on `raft-sim`.
#![no_std]

extern crate alloc;

#[macro_use]
pub mod text;
pub mod value;
pub mod hasher;
pub mod characters;
pub mod units;
pub mod message_kind;
pub mod clock;
pub mod network_limits;
pub mod operation;
pub mod property;
pub mod nodes;
pub mod protocol;
pub mod predicate;
pub mod quiz;
pub mod budget;
pub mod rule;
pub mod bugs;
pub mod programs;
pub mod ast;
pub mod settings;
pub mod presets;
mod two_protocols;
pub mod effective;
pub(crate) mod defaults;
pub mod error;
pub(crate) mod keywords;
pub(crate) mod spelling;
pub(crate) mod lex;
pub(crate) mod sites;
pub mod parse;
pub mod document;
pub mod labels;
pub mod exercise;
pub mod pointer;
pub mod message_choice;
mod remark;
pub mod supplied;
mod same_run;
pub mod repair;
pub mod format;
pub mod highlighting;
mod expected;
pub mod grammar;
pub(crate) mod markdown;
pub mod reference;

#[cfg(test)]
mod tests;

use raft_core::Time;

pub use self::effective::{Scoped, Settings};
pub use self::highlighting::{Class, Token, tokens};
pub use ast::*;
pub use error::{ParseError, Problem};
pub use format::{clean_text, format, format_action, format_predicate, format_step, whole_clean_text};
pub use message_choice::{Fate, MessageChoice};
pub use parse::{Help, Lines, MAX_MISTAKES, Offer, Parsed, complete, mistakes, parse, parse_condition};
pub use protocol::Protocol;
pub use quiz::{Answer, Answers, Quiz};
pub use repair::{has_opening, read, read_condition};
pub use spelling::distance;
pub use units::Speed;

/// Parses a time of the language: `250us`, `20ms`, `1.5s`.
pub fn parse_time(text: &str) -> Option<Time> {
    units::time(text).ok()
}

/// The maximum size of a scenario's text in bytes.
pub const MAX_BYTES: usize = 64 * 1024;
/// The maximum number of servers.
pub const MAX_SERVERS: usize = 15;
/// The largest number in a server's name: `S99`.
pub const MAX_SERVER_NUMBER: u32 = 99;
/// The maximum number of clients.
pub const MAX_CLIENTS: u32 = 8;
/// The maximum number of steps.
pub const MAX_STEPS: usize = 2_000;
/// The maximum number of actions in all steps.
pub const MAX_ACTIONS: usize = 4_000;
/// The maximum number of characters in a title, an author or the name of a mark.
pub const MAX_TITLE: usize = 280;
/// The maximum number of characters in any other text.
pub const MAX_TEXT: usize = 2_000;
/// The maximum number of characters in an answer to a question.
pub const MAX_ANSWER: usize = 80;
/// The maximum number of answers to a question.
pub const MAX_ANSWERS: usize = 15;
/// The maximum number of characters in a key or a value.
pub const MAX_WORD: usize = 64;
/// The maximum number of entries in all initial logs.
pub const MAX_LOG: usize = 10_000;
/// The maximum number of goals in an exercise.
pub const MAX_GOALS: usize = 16;
/// The maximum number of conditions in a predicate.
pub const MAX_CONDITIONS: usize = 64;
/// The highest term, index or count. A seed can be any 64-bit number.
pub const MAX_NUMBER: u64 = 1_000_000_000_000;
/// The maximum simulated time.
pub const MAX_TIME: Time = Time::seconds(24 * 60 * 60);
