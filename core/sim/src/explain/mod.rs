//! Explanations of a run: the story, the answers to "why not?", the knowledge of one server, and the intervals of the
//! space-time diagram.

pub mod narration;
pub mod why;
pub mod knowledge;
pub mod intervals;

pub use crate::checks::verdict;
