//! Tests of the real page without its views, on the host in memory. Each one opens a [`Tab`].

mod tab;
mod seen;

mod reloads;

pub use self::seen::Seen;
pub use self::tab::Tab;
