//! The texts of fields in which the reader writes.

use raft_sim_scenario::text::Text;
use raft_sim_scenario::{MAX_TEXT, whole_clean_text};

use crate::text::common;

/// The button that saves an answer.
pub const ANSWER: &str = "Save answer";
/// The name of the field for an answer.
pub const YOUR_ANSWER: &str = "Your answer";
/// The words in an empty field for a caption.
pub const ASKS: &str = "What happens here, and why?";
/// The heading that opens this field.
pub const EXPLAIN: &str = "Explain this moment in your solution";
/// The button that saves a caption.
pub const KEEP: &str = "Keep this stop";

/// Returns the message for a text that is too long.
pub fn too_long(text: &str) -> Option<Text> {
    whole_clean_text(text, MAX_TEXT).err().map(common::error)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_limit_counts_the_characters_that_the_run_will_contain() {
        assert_eq!(too_long(&format!("  {}\n\n", "ü".repeat(2_000))), None);
        let message = too_long(&"ü".repeat(2_001));
        assert_eq!(message.as_deref(), Some("This text has 2001 characters, and 2000 are allowed."));
    }
}
