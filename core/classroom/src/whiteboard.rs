//! The whiteboard: any run, moved by hand. A story is an ordinary scenario in which each move is a step, and each
//! caption a `stop`.
//!
//! - [`Editor`]: all edits. `drawing` is one version, and [`StoredStory`] its saved form.
//! - [`Setup`]: the start that an author draws. `prelude` elects its leader, because a `start` line cannot name one.
//! - [`WaitingPile`]: the messages that wait at a server. The game shows the same piles.
//! - [`Strip`]: the stops of a story. [`proposed_caption`]: the changes since the previous one.
//! - `writes`: the client of each write, which an edit can change.
//! - [`Wait`]: the things that no move can do, because they need time.

mod as_scenario;
mod drawing;
mod editor;
mod moves;
mod prelude;
mod proposal;
mod rounds;
mod setup;
mod stored;
mod strip;
mod waiting;
mod writes;

pub use as_scenario::TEMPLATES;
pub use drawing::{Cursor, Drawing};
pub use editor::Editor;
pub use moves::{has_bare_terms, move_in_words, steps_before_moves};
pub use proposal::{caption_of_last_move, proposed_caption};
pub use raft_sim_scenario::pointer::caption_of;
pub use setup::{MAX_FIRST_INDEX, Setup, SetupRole, SetupRow, read_write};
pub use stored::StoredStory;
pub use strip::{Strip, StripStop, Thumbnail, ThumbnailRow, with_caption};
pub use waiting::{Wait, WaitingMessage, WaitingPile};
