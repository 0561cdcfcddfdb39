//! The checks of servers that are programs. They use only what a program does and reports.

pub mod checks;
pub(crate) mod majority;
pub(crate) mod elections;
pub mod fields;
pub mod lab_words;
pub mod storm;
mod unfinished_writes;
