//! Tests of the real page without its views, on the host in memory. Each one opens a [`Tab`].

mod tab;
mod seen;
mod steps;

mod walk;
mod reloads;
mod rule_exercises;
mod undo;
mod places;
mod released_urls;
mod moments;
mod branches;
mod supplied_texts;
mod chapters;
mod start_over;
mod teachers;
mod recent_work;
mod saved_work;
mod saved_stories;

pub use self::seen::Seen;
pub use self::tab::Tab;
