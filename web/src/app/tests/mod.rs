//! Tests of the real page without its views, on the host in memory. Each one opens a [`Tab`].

mod tab;
mod seen;

mod walk;
mod reloads;
mod rule_exercises;
mod undo;

pub use self::seen::Seen;
pub use self::tab::Tab;
