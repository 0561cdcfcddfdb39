//! The texts of the whiteboard.

use raft_core::ServerId;
use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

/// The name of the place.
pub const NAME: &str = "Whiteboard";
/// The title of a story without one.
pub const UNTITLED: &str = "Untitled story";
/// The advice while no card is open.
pub const HOW: &str = "The clock is paused. Time a server out, or write to the leader. Then open a waiting message.";
/// The second advice.
pub const HOW_MORE: &str = "Press a server to crash it, cut its links or take a snapshot.";
/// The heading and the advice before the last stop.
pub const HOW_TO_READ: [&str; 3] = [
    "A story in stops",
    "Step through its stops with “Next”, or with the arrow keys.",
    "Or ask “What if?”: a move here replaces the rest of the story, and Undo brings it back.",
];
/// The last line of this advice, where a move keeps the later ones.
pub const HOW_TO_INSERT: &str = "A move that you make here is inserted, and the rest of the story replays.";
/// The advice about pointers.
pub const HOW_TO_POINT: &str = "To point at an entry, a server or a waiting message in a stop, select it.";
/// The advice while the only messages are lost ones.
pub const LOST: &str = "No message waits: the last one was lost on a cut link.";
/// The advice after a write that sent nothing to some followers.
pub const NOT_SENT: &str = "The leader still waits for a reply from some followers. A heartbeat sends them the entry.";
/// The button that delivers the waiting messages, and lets their replies wait.
pub const DELIVER_ROUND: &str = "Deliver one round";
/// The button that also delivers all replies.
pub const DELIVER_ALL: &str = "Deliver until quiet";
/// The advice before the first stop.
pub const NO_STOPS: &str = "The stops that you keep become a link, an embed and slides.";
/// The advice of the start.
pub const HOW_TO_DRAW: &str = "Type the term of each entry, with a space between two terms. Then make the first move.";

/// Returns the name of a stop.
pub fn stop(number: usize, caption: &str) -> Text {
    text!("Stop {number}: {caption}", number, caption = caption.to_owned())
}

/// Returns the name of a further caption in a stop.
pub fn rest_of_stop(number: usize, caption: &str) -> Text {
    text!("Stop {number}, continued: {caption}", number, caption = caption.to_owned())
}

/// Returns the number that such a caption shows.
pub fn continued(number: usize) -> Text {
    text!("{number}, continued", number)
}

/// Returns the label of the buttons that share the story.
pub fn use_stops(count: usize) -> Text {
    if count == 1 { text!("Use this stop as") } else { text!("Use these {count} stops as", count) }
}

/// Returns the name of the field of an entry.
pub fn entry(server: ServerId, index: usize) -> Text {
    text!("{server}, entry {index}", server, index)
}

/// Returns the places of a story whose captions the run no longer has.
pub fn way_to_captions(is_saved: bool) -> Text {
    if is_saved {
        text!(
            "The version with them stays saved. Open it with “Back to the story”, or in the library under “Saved work”."
        )
    } else {
        text!("The version with them is not saved. Open it with “Back to the story”.")
    }
}
