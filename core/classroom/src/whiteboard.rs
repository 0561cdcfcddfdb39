//! The whiteboard: any run, moved by hand. A story is an ordinary scenario in which each move is a step, and each
//! caption a `stop`.
//!
//! - [`Setup`]: the start that an author draws. `prelude` elects its leader, because a `start` line cannot name one.
//! - [`WaitingPile`]: the messages that wait at a server. The game shows the same piles.
//! - [`Strip`]: the stops of a story. [`proposed_caption`]: the changes since the previous one.
//! - [`Wait`]: the things that no move can do, because they need time.

mod as_scenario;
mod prelude;
mod proposal;
mod setup;
mod strip;
mod waiting;

pub use as_scenario::TEMPLATES;
pub use proposal::{caption_of_last_move, proposed_caption};
pub use setup::{Setup, SetupRole, SetupRow};
pub use strip::{Strip, StripStop, Thumbnail, ThumbnailRow, caption_of, with_caption};
pub use waiting::{Wait, WaitingMessage, WaitingPile};
