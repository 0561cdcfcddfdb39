//! The texts about the reader's work in the storage of the browser.

use raft_sim_scenario::text;
use raft_sim_scenario::text::Text;

use crate::host::storage::Refusal;

/// The button that takes another version.
pub const RESTORE: &str = "Restore it";
/// The button that deletes another version.
pub const DISCARD: &str = "Discard it";

/// Returns the number of versions after the first.
pub fn older(count: usize) -> Text {
    text!("Older versions: {n}", n = count)
}

/// Returns the warning about changes that are not stored.
pub fn refused(why: Refusal) -> &'static str {
    match why {
        Refusal::Forbidden => {
            "This browser does not let the page store data. Copy your work before you close the page."
        }
        Refusal::Full => "The storage of this browser is full. Copy your work before you close the page.",
    }
}
